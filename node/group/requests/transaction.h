/* A transaction: what one request reads and writes, evaluated as one step by the leader. Redis commands are
 * functions on this interface (group_evaluate in group.h). All writes of a transaction are in one log entry,
 * or none is done. Pure.
 *
 * The function is called when all keys that it may read are known. It sees the newest proposed values and its
 * own writes. It may be called again for the same request, when its result could not be proposed: so each
 * call begins its answer anew, and the answer may be sent only when the request is done. */
#ifndef WB_NODE_TRANSACTION_H
#define WB_NODE_TRANSACTION_H

#include "node/state/value_hash.h"
#include "proto/base/status.h"

struct group_request;
struct map;
struct transaction;

/* The present state of a key. */
struct transaction_value {
    /* NULL: the key does not exist. Borrowed until the transaction writes this key, or its function
     * returns. */
    struct value *value;
    uint8_t type;           /* enum value_type */
    uint64_t expires_at_ms; /* 0: never */
    /* The version of the value, or of a remembered delete; 0 when there is neither. Each write changes it. A
     * write that has no log index yet has no version: version_known is false. */
    bool version_known;
    uint64_t version;
};

/* Read @key, one of the request's keys that is not blind. */
void transaction_get(struct transaction *t, struct bytes key, struct transaction_value *out);
/* The memory that @key takes in the cache with @value, which may be NULL, as counted for memory_max. */
uint64_t transaction_entry_bytes(struct bytes key, const struct value *value);
/* Write @key, one of the request's keys. Takes over the reference to @value, which has at most
 * LIMIT_VALUE_BYTES. An expiry that is not after transaction_now_ms makes it a delete. Only the last write of
 * a key is logged. Not allowed in a stale or read-only request. */
void transaction_put(
    struct transaction *t, struct bytes key, uint8_t type, struct value *value, uint64_t expires_at_ms);
void transaction_delete(struct transaction *t, struct bytes key);

/* The parts of a key that a command names. Of a mapped row, only these are written to the table. */
struct transaction_change {
    bool string, expiry;
    const struct bytes *fields; /* names, each `step` behind the one before */
    size_t n_fields, step;
};
/* Like transaction_put, for a command that changes a part of what it has read. @value NULL deletes. If a
 * mapping forbids any write of a transaction, none is done, and the request ends with INVALID. */
void transaction_update(struct transaction *t, struct bytes key, uint8_t type, struct value *value,
    uint64_t expires_at_ms, const struct transaction_change *change);
/* Say that the write of @key, if there was one, depended on what the key was. If it has made a mapped row, it
 * will not overwrite one that others insert before the flush. */
void transaction_expect_absent(struct transaction *t, struct bytes key);
/* The mapping of @key, or NULL. */
const struct map *transaction_map(const struct transaction *t, struct bytes key);

/* The time by which keys expire: the leader's stamp, in milliseconds since 1970. It never goes back. */
uint64_t transaction_now_ms(const struct transaction *t);
/* The work so far, in bytes read or written: a group limits the work of one turn. The function adds what it
 * does besides. */
uint64_t transaction_work(const struct transaction *t);
void transaction_add_work(struct transaction *t, uint64_t bytes);
/* The size of the values that it would log now. */
uint64_t transaction_written_bytes(const struct transaction *t);

/* ---- For requests with open_keys ---- */

/* Make *@key, a key of this group, one of the request's keys, and replace it by a copy that lives as long as
 * the request. @blind as in group_request. False: the request, or all of the group, have too many keys. */
bool transaction_use_key(struct transaction *t, struct bytes *key, bool blind);
/* Was such a key not ready, because it must be loaded first, for example? The function may go on to find more
 * of them, but what it reads may be wrong: its result is dropped, and it is called again. */
bool transaction_lacks_keys(const struct transaction *t);

/* The function returns this to let its request, and later ones of its connection, wait for group_resume. */
enum status transaction_pause(struct transaction *t);
/* Begin a draft for the paused @r: a transaction that is used between the turns, and changes nothing. It
 * knows no versions. When @r is done, it can only be destroyed. */
struct transaction *transaction_draft_create(struct group_request *r);
void transaction_draft_destroy(struct transaction *draft); /* NULL is allowed */
/* If all that @draft has read is still so, give its writes to @t, which has none yet, and return true. */
bool transaction_adopt(struct transaction *t, const struct transaction *draft);

#endif
