/* Inner keys hold the parts of large values (node/state/values/large_value.h). For the log, the flush and
 * wb.entry they are ordinary keys. Clients can neither write nor list them. An inner key is
 *
 *   INNER_KEY_PREFIX, its kind (1 byte), the value's id, a bucket's number (4 bytes, big endian)
 *
 * The id begins with the key's slot (2 bytes, big endian). flush/sql/current/entry_text.sql knows this format,
 * too. Pure. */
#ifndef WB_PROTO_INNER_KEY_H
#define WB_PROTO_INNER_KEY_H

#include <string.h>

#include "proto/base/buf.h"
#include "proto/limits.h"

/* It is no UTF-8, so no pattern of a mapping begins with it. */
#define INNER_KEY_PREFIX "\xff\xfewb:"

enum {
    LARGE_ID_BYTES = 12,
    INNER_KEY_KIND_AT = sizeof INNER_KEY_PREFIX - 1,
    INNER_KEY_ID_AT = INNER_KEY_KIND_AT + 1,
    INNER_KEY_BYTES = INNER_KEY_ID_AT + LARGE_ID_BYTES + 4,
};

enum inner_kind {
    INNER_ANCHOR = 'a',
    INNER_BUCKET = 'b',
    INNER_TREE = 't', /* never stored: it names the assembled value in a leader's memory */
};

struct large_id {
    uint8_t data[LARGE_ID_BYTES];
};

struct inner_key {
    uint8_t data[INNER_KEY_BYTES];
};

static inline bool key_is_inner(struct bytes key)
{
    return key.len == INNER_KEY_BYTES && memcmp(key.data, INNER_KEY_PREFIX, INNER_KEY_KIND_AT) == 0;
}

static inline bool key_is_inner_of(struct bytes key, enum inner_kind kind)
{
    return key_is_inner(key) && key.data[INNER_KEY_KIND_AT] == kind;
}

/* Make an inner key in @room. @number is 0 unless @kind is INNER_BUCKET. */
static inline struct bytes inner_key_make(
    enum inner_kind kind, struct large_id id, uint32_t number, struct inner_key *room)
{
    memcpy(room->data, INNER_KEY_PREFIX, INNER_KEY_KIND_AT);
    room->data[INNER_KEY_KIND_AT] = (uint8_t)kind;
    memcpy(room->data + INNER_KEY_ID_AT, id.data, sizeof id.data);
    store_be32(room->data + INNER_KEY_ID_AT + LARGE_ID_BYTES, number);
    return bytes_of(room->data, sizeof room->data);
}

static inline struct large_id inner_key_id(struct bytes key)
{
    struct large_id id;
    memcpy(id.data, key.data + INNER_KEY_ID_AT, sizeof id.data);
    return id;
}

static inline uint16_t large_id_slot(struct large_id id)
{
    return (uint16_t)((id.data[0] << 8 | id.data[1]) % SLOT_COUNT);
}

static inline bool large_id_equal(struct large_id a, struct large_id b)
{
    return memcmp(a.data, b.data, sizeof a.data) == 0;
}

#endif
