/* Inner keys hold the parts of large values (node/state/values/large_value.h). For the log, the flush and
 * wb.entry they are ordinary keys. Clients can neither write nor list them. An inner key is
 *
 *   INNER_KEY_PREFIX, its kind, the value's id, a bucket's number
 *
 * It is text, so that queries, indexes and triggers that read the keys of wb.entry as UTF-8 go on working.
 * Numbers are hexadecimal. The id begins with the key's slot. flush/sql/current/entry_text.sql knows this
 * format, too. Pure. */
#ifndef WB_PROTO_INNER_KEY_H
#define WB_PROTO_INNER_KEY_H

#include <string.h>

#include "proto/base/bytes.h"
#include "proto/limits.h"

#define INNER_KEY_PREFIX "~part~:"

enum {
    LARGE_ID_BYTES = 20,
    LARGE_ID_SLOT_DIGITS = 4,
    LARGE_ID_NUMBER_AT = 6, /* behind the slot and the term */
    INNER_NUMBER_DIGITS = 8,
    INNER_KEY_KIND_AT = sizeof INNER_KEY_PREFIX - 1,
    INNER_KEY_ID_AT = INNER_KEY_KIND_AT + 1,
    INNER_KEY_NUMBER_AT = INNER_KEY_ID_AT + LARGE_ID_BYTES,
    INNER_KEY_BYTES = INNER_KEY_NUMBER_AT + INNER_NUMBER_DIGITS,
};

enum inner_kind {
    INNER_ANCHOR = 'a',
    INNER_BUCKET = 'b',
    INNER_DROPPED = 'd', /* no part of a value, and stored in wb.dropped: see node/state/state_dropped.h */
    INNER_TREE = 't',    /* never stored: it names the assembled value in a leader's memory */
};

struct large_id {
    uint8_t data[LARGE_ID_BYTES];
};

struct inner_key {
    uint8_t data[INNER_KEY_BYTES];
};

/* Only keys that the cache could have made are reserved: with a slot, a time since 2004 in the id, and a
 * number below 2^28. Clients of releases may have written any other. */
static inline bool key_is_inner(struct bytes key)
{
    if (key.len != INNER_KEY_BYTES || memcmp(key.data, INNER_KEY_PREFIX, INNER_KEY_KIND_AT) != 0 ||
        key.data[INNER_KEY_ID_AT] > '3' || key.data[INNER_KEY_ID_AT + LARGE_ID_NUMBER_AT] < '4' ||
        key.data[INNER_KEY_NUMBER_AT] != '0') {
        return false;
    }
    for (const uint8_t *c = key.data + INNER_KEY_ID_AT; c < key.data + key.len; c++) {
        if ((*c < '0' || *c > '9') && (*c < 'a' || *c > 'f')) {
            return false;
        }
    }
    const uint8_t kind = key.data[INNER_KEY_KIND_AT];
    return kind == INNER_ANCHOR || kind == INNER_BUCKET || kind == INNER_DROPPED || kind == INNER_TREE;
}

static inline bool key_is_inner_of(struct bytes key, enum inner_kind kind)
{
    return key_is_inner(key) && key.data[INNER_KEY_KIND_AT] == kind;
}

static inline bool key_is_part(struct bytes key)
{
    return key_is_inner_of(key, INNER_BUCKET) || key_is_inner_of(key, INNER_ANCHOR);
}

/* Write the lowest @n digits of @number. */
static inline void inner_number_write(uint64_t number, size_t n, uint8_t *out)
{
    for (; n > 0; number >>= 4) {
        out[--n] = (uint8_t)"0123456789abcdef"[number & 15];
    }
}

/* Read at most 8 digits. Any other byte counts as some digit. */
static inline uint32_t inner_number_read(const uint8_t *digits, size_t n)
{
    uint32_t number = 0;
    for (size_t i = 0; i < n; i++) {
        number = number << 4 | ((digits[i] >= 'a' ? digits[i] + 9u : digits[i]) & 15);
    }
    return number;
}

/* Make an inner key in @room. @number is 0 unless @kind is INNER_BUCKET. */
static inline struct bytes inner_key_make(
    enum inner_kind kind, struct large_id id, uint32_t number, struct inner_key *room)
{
    memcpy(room->data, INNER_KEY_PREFIX, INNER_KEY_KIND_AT);
    room->data[INNER_KEY_KIND_AT] = (uint8_t)kind;
    memcpy(room->data + INNER_KEY_ID_AT, id.data, sizeof id.data);
    inner_number_write(number, INNER_NUMBER_DIGITS, room->data + INNER_KEY_NUMBER_AT);
    return bytes_of(room->data, sizeof room->data);
}

static inline struct large_id inner_key_id(struct bytes key)
{
    struct large_id id;
    memcpy(id.data, key.data + INNER_KEY_ID_AT, sizeof id.data);
    return id;
}

static inline uint32_t inner_key_number(struct bytes key)
{
    return inner_number_read(key.data + INNER_KEY_NUMBER_AT, INNER_NUMBER_DIGITS);
}

/* @number must be new among the leaders of @slot whose terms have the same lowest byte as @term. */
static inline struct large_id large_id_make(uint32_t slot, uint64_t term, uint64_t number)
{
    enum { NUMBER_AT = LARGE_ID_NUMBER_AT, TERM_DIGITS = NUMBER_AT - LARGE_ID_SLOT_DIGITS };
    struct large_id id;
    number |= (uint64_t)((number >> 54 & 3) == 0) << 54; /* see key_is_inner */
    inner_number_write(slot, LARGE_ID_SLOT_DIGITS, id.data);
    inner_number_write(term, TERM_DIGITS, id.data + LARGE_ID_SLOT_DIGITS);
    inner_number_write(number, LARGE_ID_BYTES - NUMBER_AT, id.data + NUMBER_AT);
    return id;
}

static inline uint16_t large_id_slot(struct large_id id)
{
    return (uint16_t)(inner_number_read(id.data, LARGE_ID_SLOT_DIGITS) % SLOT_COUNT);
}

static inline bool large_id_equal(struct large_id a, struct large_id b)
{
    return memcmp(a.data, b.data, sizeof a.data) == 0;
}

#endif
