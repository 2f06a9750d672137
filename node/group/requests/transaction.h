/* A transaction: what one request reads and writes, evaluated as one step. Redis commands, scripts, and the
 * reads and updates of the native protocol are functions on this interface (group_evaluate in
 * node/group/request.h). All writes of a transaction are in one log entry, or none is done. Pure.
 *
 * The function is called when all keys that it may read are known. It sees the newest proposed values and its
 * own writes. If its result cannot be proposed, the function is called again for the same request. So each
 * call must begin its answer anew, and the answer may be sent only when the request is done. */
#ifndef WB_NODE_TRANSACTION_H
#define WB_NODE_TRANSACTION_H

#include "node/state/values/large_value.h"
#include "node/state/values/value_hash.h"
#include "node/state/values/value_list.h"
#include "node/state/values/value_set.h"
#include "proto/base/status.h"
#include "proto/maps/maps.h"

struct group_request;
struct transaction;

/* The present state of a key. */
struct transaction_value {
    /* NULL: the key does not exist. Borrowed until the transaction writes this key, or its function
     * returns. */
    struct value *value;
    uint8_t type;           /* enum value_type */
    uint64_t expires_at_ms; /* 0: never */
    /* The version of the key's last write, even if that was a delete, as long as the key is in memory; else
     * 0. A write that has no log index yet has no version: version_known is false. */
    bool version_known;
    uint64_t version;
    bool own;      /* this transaction has written the key */
    bool null_row; /* the key does not exist, but has a row, whose value is NULL */
};

/* Read @key, one of the request's keys. It must not be declared as `blind` (only written). Of a large value
 * (node/state/values/large_value.h) this returns the head, with the head's type; it can be written to any key
 * like other values. A hash, a set, a sorted set or a list may also be a tree (value_form.h). */
void transaction_get(struct transaction *t, struct bytes key, struct transaction_value *out);
/* The same, for a function that looks at the members: it gets a tree with the ordinary type in place of a
 * head. If the tree must be assembled first, the key seems not to exist, and transaction_lacks_keys holds. */
void transaction_get_members(struct transaction *t, struct bytes key, struct transaction_value *out);
/* The next three need no tree. The value that they give may lack all other members, and must not be written.
 * Get the @n members @names. */
void transaction_get_named(struct transaction *t, struct bytes key, const struct bytes *names, size_t n,
    struct transaction_value *out);
/* Get some @members whose member_name_hash is at least @from. Returns the hash from which on the value lacks
 * members, or 0. */
uint32_t transaction_get_page(
    struct transaction *t, struct bytes key, uint64_t from, uint32_t members, struct transaction_value *out);
/* Count the members, and set *@type unless there are none. A string counts as one. */
uint32_t transaction_count_members(struct transaction *t, struct bytes key, uint8_t *type);
/* For a key whose version is not known: return the ordinal (position) that its newest write has, or will
 * have, in the open log entry. This *pins* the write: it is not coalesced with later ones, because a client
 * will get its version. A function that pins one of its own writes must pin all of them: coalescing the
 * others would shift the ordinals. */
uint32_t transaction_pin_version(struct transaction *t, struct bytes key);
/* The memory that @key takes in the cache with @value, which may be NULL, as counted for memory_max. */
uint64_t transaction_entry_bytes(struct bytes key, const struct value *value);
/* The longest string that @key may get now. It depends on the key's mapping, and on the feature level. */
size_t transaction_string_bytes_max(const struct transaction *t, struct bytes key);
/* Why that limit is below LIMIT_LARGE_VALUE_BYTES, as words to follow the number; else "". */
const char *transaction_string_limit_cause(const struct transaction *t, struct bytes key);
/* May the transaction change @n members of mapped collections in all? If not, none of its writes is done, and
 * the request ends with TOO_BIG. */
bool transaction_check_members(struct transaction *t, uint64_t n);
/* Has a write of @t been refused? Then none is done, and the function should return at once. */
bool transaction_is_refused(const struct transaction *t);
/* Write @key, one of the request's keys. Takes over the reference to @value. An expiry that is not after
 * transaction_now_ms makes it a delete. Only the last write of a key is logged, unless
 * transaction_pin_version was called for an earlier one. Not allowed in a stale or read-only request. */
void transaction_put(
    struct transaction *t, struct bytes key, uint8_t type, struct value *value, uint64_t expires_at_ms);
void transaction_delete(struct transaction *t, struct bytes key);

/* The parts of a key that a command changes. Of a mapped row, only these columns are written to the table. */
struct transaction_change {
    bool whole; /* the value is replaced as a whole; then only `expiry` counts */
    bool string, expiry;
    bool if_absent; /* the fields are set only because the copy lacks them */
    bool persists;  /* with `expiry`: no expiry means none, and not the DEFAULT of the column */
    /* The names of hash fields: fields[0], fields[step], fields[2 * step], ... */
    const struct bytes *fields;
    size_t n_fields, step;
    /* For an increment of the string or of the one field: the number that was added. The flush adds it to a
     * counter, instead of writing the counter's new text. data is NULL for other commands. */
    struct bytes increment;
};
static inline bool transaction_change_is_partial(const struct transaction_change *change)
{
    return change != NULL && !change->whole;
}
/* Like transaction_put, for a command that changes a part of what it has read. @value NULL deletes. Returns
 * false if a mapping forbids the write; then no write of the transaction is done, and the request ends with
 * INVALID. */
bool transaction_update(struct transaction *t, struct bytes key, uint8_t type, struct value *value,
    uint64_t expires_at_ms, const struct transaction_change *change);
/* Add to the counters of the mapped row @key, and write its other fields. @pairs are @n names, each followed
 * by its text. The key may be declared as `blind`; the function must then not read it. Returns false like
 * transaction_update. */
bool transaction_add(struct transaction *t, struct bytes key, const struct bytes *pairs, size_t n);
/* Append an event with the @n fields in @pairs to the stream @key, and set @id. Returns false like
 * transaction_update. */
bool transaction_append_row(struct transaction *t, struct bytes key, const struct bytes *pairs, size_t n,
    char id[MAP_EVENT_ID_BYTES]);
/* Has @t written a value for @key? */
bool transaction_has_value(const struct transaction *t, struct bytes key);
/* Call this after a conditional write of @key, such as SET NX. If the write has created a mapped row, the
 * flush will not overwrite a row that another program inserts meanwhile. */
void transaction_expect_absent(struct transaction *t, struct bytes key);
/* Call this if a command might write more to @key if the copy had the newest changes by SQL. For a mapped key
 * the function may then be called again: see watch_wait.h and age_wait.h. */
void transaction_rely_on_copy(struct transaction *t, struct bytes key);
/* Call this if a command might write something else if the copy of @key had the newest changes by SQL. That
 * matters for a mapping with a maximum age: see age_wait.h. */
void transaction_go_by_copy(struct transaction *t, struct bytes key);
/* False: that call can have no effect on @t. */
bool transaction_may_go_by_copies(const struct transaction *t);
/* A number that changes with each write of a key or a member. */
uint32_t transaction_writes_made(const struct transaction *t);
/* Is @key, which @t has only read, a mapped row whose absent fields are known to be NULL? */
bool transaction_row_has_defaults(struct transaction *t, struct bytes key);
/* Call this if the reply tells of the fields names[0], names[step], ... of @key; with @names NULL, of all. If
 * one is known only to a table that is away, the request ends with DATABASE_DOWN. transaction_await_fields
 * and the functions that need no tree do this themselves. */
void transaction_show_fields(
    struct transaction *t, struct bytes key, const struct bytes *names, size_t n, size_t step);
/* A new row lacks the DEFAULTs that PostgreSQL computes. Call this before deciding on the fields names[0],
 * names[step], ... of @key: on their values if @needs_values, and else on whether they exist. If the copy
 * cannot tell, the function is called again after the flush. Returns how many of the fields the row will have
 * although the copy lacks them, for the case that it cannot wait. */
uint32_t transaction_await_fields(struct transaction *t, struct bytes key, const struct bytes *names,
    size_t n, size_t step, bool needs_values);
/* Likewise for the expiry in *@now, which becomes the latest possible time if it is not known. */
void transaction_await_expiry(struct transaction *t, struct bytes key, struct transaction_value *now);
/* The function has rounded a value as its column's type would (type_wait.h). */
void transaction_rely_on_type(struct transaction *t);
/* The mapping of @key, or NULL. */
const struct map *transaction_map(const struct transaction *t, struct bytes key);

/* The time by which keys expire: the leader's log timestamp, in milliseconds since 1970. It never goes
 * back, and stands still while a function runs: a short TTL may end before the script that has set it. */
uint64_t transaction_now_ms(const struct transaction *t);
/* The work so far, in bytes read or written. A group limits the work of one turn. Reads and writes are
 * counted automatically; the function adds its other work, such as the time of a script. */
uint64_t transaction_work(const struct transaction *t);
void transaction_add_work(struct transaction *t, uint64_t bytes);
/* The size of the values that the transaction has written so far. */
uint64_t transaction_written_bytes(const struct transaction *t);
/* Do these values fit into a log entry? Otherwise like transaction_check_members. Asking is optional: it
 * lets a function stop early. */
bool transaction_check_written_bytes(struct transaction *t);
/* If the group would refuse the writes so far with TOO_BIG, drop them, so that the function can write
 * something else, and return the reason. Otherwise return NULL. Only for strings, and not in a draft. */
const char *transaction_undo_if_too_big(struct transaction *t);

/* ---- For requests with open_keys ---- */

/* Make *@key, a key of this group, one of the request's keys, and replace it by a copy that lives as long as
 * the request. @blind: the key is only written. False: the request, or all requests of the group together,
 * have too many keys. */
bool transaction_use_key(struct transaction *t, struct bytes *key, bool blind);
/* Was a key of transaction_use_key not ready, for example because it must be loaded first? The function may
 * go on to find more keys, but what it reads may be wrong. Its result is dropped, and it is called again. */
bool transaction_lacks_keys(const struct transaction *t);

/* Pause the request, and later ones of its connection, until group_resume. The request's function must return
 * the result of this call. */
enum status transaction_pause(struct transaction *t);
/* Begin a draft for the paused @r: a transaction that lasts over many turns, and whose writes have no effect
 * until they are adopted. A draft knows no versions. Once @r is done, the draft can only be destroyed. */
struct transaction *transaction_draft_create(struct group_request *r);
void transaction_draft_destroy(struct transaction *draft); /* NULL is allowed */
/* Has @draft used a mapped row before its load? That may be the only cause of its error, and it will not be
 * adopted. A blind write needs no load. */
bool transaction_draft_lacks_rows(struct transaction *draft);
/* If no key that @draft has read has changed, give its writes to @t, which has none yet, and return true. */
bool transaction_adopt(struct transaction *t, const struct transaction *draft);

#endif
