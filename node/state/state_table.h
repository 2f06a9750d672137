/* The hash table of a cache state: chained buckets with incremental rehashing, so that no single operation
 * moves ten million keys. The table links entries; it neither creates nor frees them.
 *
 * During a resize there are two arrays of buckets. Each insert and removal moves some entries from `old` to
 * `main`, bucket by bucket in rising order. New entries always go to `main`. Look-ups move nothing, so they
 * work on a const table.
 *
 * The keys of the databases 1 to 15 (key_database.h) are in tables of their own, so that a scan of one
 * database does not pass the keys of the others. The functions below cover those tables, too. */
#ifndef WB_NODE_STATE_TABLE_H
#define WB_NODE_STATE_TABLE_H

#include "node/state/state.h"

enum {
    STATE_TABLE_BUCKETS_MIN = 64,
    /* During a resize, each insert or removal moves at most this many chains, and skips at most this many
     * empty buckets. That is enough to finish one resize before the next is due. */
    STATE_TABLE_STEP_CHAINS = 4,
    STATE_TABLE_STEP_EMPTY = 32,
};

struct state_buckets {
    struct state_entry **heads; /* `count` of them; NULL when there is no such array */
    size_t count;               /* a power of two, or 0 */
    size_t used;                /* entries in these buckets */
};

struct state_table {
    uint64_t seed;
    struct state_buckets main;
    struct state_buckets old;   /* being emptied by a resize */
    size_t old_next;            /* buckets of `old` below this are empty */
    struct state_table *others; /* of the databases from 1 on; owned; NULL until one of them has a key */
};

/* Create an empty table; never NULL. The hash of its keys is the lower half of XXH3 with @seed. */
struct state_table *state_table_create(uint64_t seed);
/* Free the table, but not its entries; see state_table_each. */
void state_table_destroy(struct state_table *t);

/* Hash @key, for state_table_find and state_entry.hash. */
uint32_t state_table_hash(const struct state_table *t, struct bytes key);
/* Find the entry of @key, whose hash is @hash, or NULL. */
struct state_entry *state_table_find(const struct state_table *t, struct bytes key, uint32_t hash);
/* For prefetching: the first function prefetches the bucket of @key, the second returns that bucket's first
 * entry (NULL: none). Both ignore `old`, so during a resize they may miss the key. */
void state_table_fetch_bucket(const struct state_table *t, struct bytes key, uint32_t hash);
struct state_entry *state_table_head(const struct state_table *t, struct bytes key, uint32_t hash);
/* Link @e, whose hash is set and whose key is not in the table. */
void state_table_insert(struct state_table *t, struct state_entry *e);
/* Unlink @e, which must be in the table. */
void state_table_remove(struct state_table *t, struct state_entry *e);
/* Is @e, of which only the hash is read, in the table? */
bool state_table_has(const struct state_table *t, const struct state_entry *e);
/* Link @copy, which has the hash and next_in_bucket of @e, in the place of @e. */
void state_table_replace(struct state_table *t, const struct state_entry *e, struct state_entry *copy);

/* Memory of the table, without its entries. */
size_t state_table_bytes(const struct state_table *t);
/* Visit every entry, in no particular order. @visit may free the entry if the table is destroyed next. */
void state_table_each(
    const struct state_table *t, void (*visit)(void *data, struct state_entry *e), void *data);
/* Take the entries out of the last @n buckets, and visit them; @visit may free them. The table is then only
 * good for more such calls, and to be visited and destroyed. True: the table is empty. */
bool state_table_drain(
    struct state_table *t, size_t n, void (*visit)(void *data, struct state_entry *e), void *data);
/* Visit a part of the entries, from @cursor on: 0 at first, then what the previous call returned. Returns 0
 * after the last part. Each call examines at least one bucket, and stops after about @steps entries (an empty
 * bucket counts as one). The number of calls is bounded as long as the table does not grow. An entry that is
 * in the table from the first call to the last is visited exactly once, whatever is inserted, removed or
 * resized between the calls. Any number is a valid cursor. @visit must not change the table. */
uint64_t state_table_scan(const struct state_table *t, uint64_t cursor, uint32_t steps,
    void (*visit)(void *data, const struct state_entry *e), void *data);
/* The same without the databases whose bits are set in @skipped. */
uint64_t state_table_scan_databases(const struct state_table *t, uint32_t skipped, uint64_t cursor,
    uint32_t steps, void (*visit)(void *data, const struct state_entry *e), void *data);

#endif
