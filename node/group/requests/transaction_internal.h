/* A transaction as the evaluator (evaluator.c) sees it. The functions of requests use only transaction.h. */
#ifndef WB_NODE_TRANSACTION_INTERNAL_H
#define WB_NODE_TRANSACTION_INTERNAL_H

#include "node/group/requests/queue/request_order.h"
#include "node/group/requests/write_set.h"

struct transaction {
    struct group_context *context;
    struct group_request *request;
    uint64_t stamp_ms;
    uint64_t work;
    uint32_t n_reads;      /* calls of transaction_get */
    uint32_t n_old_reads;  /* of them, those of named members without young ids: see young_id_wait.h */
    bool sees_all_pending; /* false: it may read the applied value of a key that others are writing */
    bool refused;          /* a mapping has forbidden one of its writes */
    const char *too_big;   /* why one of its writes exceeds a limit, or NULL */
    bool lacks_keys;       /* see transaction_lacks_keys */
    bool paused;           /* see transaction_pause */
    const struct map *unread_table; /* or NULL: its reply needs kept columns that were not loaded from it */
    struct proposal *seen;          /* the newest unapplied log entry that it has read from, or NULL */
    /* The last result of transaction_lookup. Most requests have one key, which is then looked up once. */
    struct key_lookup lookup;
    bool lookup_cached;         /* `lookup` is that of only_key */
    bool has_one_key;           /* the request has; it may still write others, such as members and records */
    struct bytes only_key;      /* with has_one_key */
    const struct map *only_map; /* likewise: the mapping of that key, or NULL */
    struct write_set *reads;    /* what a draft has read; NULL: this is no draft */
    struct write_set writes;
    struct write_set collections; /* the new values of collections, whose rows or buckets are in `writes` */
    bool has_trees;               /* `writes` may have trees or heads: see large_write.h */
    struct write_set *views;      /* owned, or NULL: trees for flat values that it reads again and again */
};

static inline bool transaction_is_only_key(const struct transaction *t, struct bytes key)
{
    return t->has_one_key && key.len == t->only_key.len &&
           (key.data == t->only_key.data || bytes_equal(key, t->only_key));
}

void transaction_begin(struct transaction *t, struct group_request *r);
void transaction_deinit(struct transaction *t);
/* Look up @key without regard to the transaction's own writes. The result is valid until the next call.
 * Clear t->lookup_cached when a pending write of the key is added or removed. */
const struct key_lookup *transaction_lookup(struct transaction *t, struct bytes key);
/* Note that the answer of @t depends on the pending write @w (NULL: none). */
void transaction_note_read(struct transaction *t, struct pending_write *w);
/* May a read leave out the pending write of @key? Then *@applied is what it sees instead. */
bool transaction_may_skip_pending(const struct transaction *t, struct bytes key,
    const struct pending_write *w, struct transaction_value *applied);
/* The masks of the logged and the pending writes of the mapped @key that are not flushed. */
uint64_t transaction_unflushed_marks(struct transaction *t, struct bytes key);
/* May the unflushed writes of the mapped @key be going to insert its row? */
bool transaction_row_is_unborn(struct transaction *t, struct bytes key);
/* Have the function called again when its rows are flushed and loaded, if that is possible now. */
void transaction_need_stored_row(struct transaction *t, struct bytes key);
/* The same for the columns that a revived row has kept. A load finds them even if the flush has stopped. */
void transaction_need_kept_columns(struct transaction *t, struct bytes key);
/* What a write of a key without a value depends on. A key without a mapping has ROW_ORDINARY. */
enum row_state { ROW_ORDINARY, ROW_UNKNOWN, ROW_WITH_NULL, ROW_HIDDEN };
enum row_state transaction_row_state(struct transaction *t, struct bytes key);
/* Read @key as it was when the draft @t first read it. */
void transaction_read_in_draft(struct transaction *t, struct bytes key, struct transaction_value *out);
/* Get the newest copy of the mapped row @key, for a write that builds on it without reading the key. Returns
 * whether the row is known. If not, the copy is blind or outdated, or there is none. */
bool transaction_find_copy(struct transaction *t, struct bytes key, struct transaction_value *out);
/* The same without the writes of @t. */
bool transaction_find_logged_copy(struct transaction *t, struct bytes key, struct transaction_value *out);
/* See group_env.announce_work. */
void transaction_announce_work(const struct transaction *t);
/* Refuse all writes of @t. The first reason is told to the client. */
void transaction_refuse(struct transaction *t, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Refuse all writes of @t with TOO_BIG, in the words "@what: @size, and the limit is @limit@cause". */
void transaction_refuse_size(
    struct transaction *t, const char *what, uint64_t size, uint64_t limit, const char *cause);
/* The present limit of all that @t writes: keys, values, and their framing in the log entry. */
size_t transaction_bytes_max(const struct transaction *t);
/* Why the limit is no higher, for transaction_refuse_size. */
const char *transaction_bytes_cause(const struct transaction *t);
static inline bool transaction_may_be_large(const struct transaction *t)
{
    return t->context->state.level >= LEVEL_LARGE_WRITES;
}
/* The cause for transaction_refuse_size of a limit that LEVEL_LARGE_WRITES raises. */
static inline const char *transaction_level_cause(const struct transaction *t)
{
    return transaction_may_be_large(t) ? "" : " below feature level 6: see `wbclient upgrade`";
}
/* The row @key is about to be deleted. If the delete is a soft one, have the write that @t has made to the
 * row logged before it, instead of being replaced. Returns whether there is such a write. */
bool transaction_keep_before_delete(struct transaction *t, const struct map *map, struct bytes key);
/* Add the mask of one command, which has sums for the columns @summed, to @w. Returns what was added. */
uint64_t transaction_join_marks(
    struct transaction *t, struct transaction_write *w, uint64_t changed_columns, uint64_t summed);

/* ---- row_defaults.c ---- */

/* Like transaction_join_marks, with the @sums of a write to a mapped row. Sets sums->inserted. */
void transaction_join_changes(
    struct transaction *t, struct transaction_write *w, uint64_t changed_columns, struct sums *sums);
/* Like transaction_await_fields, for the columns that @row compares or adds to. This may refuse @t. */
struct row_write;
void transaction_await_merge(struct transaction *t, const struct row_write *row);

/* ---- member_write.c ---- */

/* transaction_update for the collection @key of @map. */
bool transaction_update_collection(struct transaction *t, const struct map *map, struct bytes key,
    struct value *old, const struct transaction_value *to, const struct transaction_change *change);
/* A command has written @row (NULL: a delete) to @key, the key of a member. Change its collection alike.
 * Returns false like transaction_update. */
bool transaction_follow_member(
    struct transaction *t, const struct map *map, struct bytes key, const struct value *row);
/* Return the row of the member @key as far as its collection knows it, with the other fields of @copy (may be
 * NULL). NULL: there is no row. The caller gets a reference. */
struct value *transaction_member_row(
    struct transaction *t, const struct map *map, struct bytes key, const struct value *copy);

/* The marks of the unflushed and the retained writes of the key of @k. */
uint64_t lookup_marks(const struct transaction *t, const struct key_lookup *k);
/* Is the key of @k absent because its row of @map is marked as deleted, other than by its expiry? A delete
 * without marks says only that others have removed the row in some way, until it is reloaded. */
bool lookup_shows_hidden_row(const struct transaction *t, const struct map *map, const struct key_lookup *k);
/* What the draft @t has read of @key, if the row was loaded; else NULL. A draft must go by that, and not by a
 * lookup, because the key may have been evicted since. */
const struct transaction_write *transaction_known_read(const struct transaction *t, struct bytes key);
/* Was @key known not to exist before the writes of @t? */
bool transaction_found_absent(struct transaction *t, struct bytes key);

/* May the copy of the row @key, whose fields have @texts, be older than a flushed delete of its parent? */
bool transaction_row_follows_cascade(
    const struct transaction *t, const struct map *map, struct bytes key, const struct bytes *texts);

#endif
