/* An intrusive hash table: elements embed a struct hash_link, and the caller compares keys.
 *
 *     for (struct hash_link *l = hash_table_first(&t, hash); l != NULL; l = hash_table_next(l)) {
 *         struct thing *thing = list_entry(l, struct thing, in_table);
 *         if (thing->id == id) { ... }
 *     }
 *
 * The table grows and shrinks by one bucket at a time (linear hashing, Litwin 1980), so no single insert pays
 * for moving every element. Memory is proportional to the number of elements, except that an emptied table
 * keeps room for up to 2048 buckets. */
#ifndef WB_PROTO_BASE_HASH_TABLE_H
#define WB_PROTO_BASE_HASH_TABLE_H

#include <stddef.h>
#include <stdint.h>

struct hash_link {
    struct hash_link *next; /* in its bucket */
    uint64_t hash;
};

/* A zeroed struct is an empty table that holds no memory. */
struct hash_table {
    struct hash_link **buckets;
    size_t links; /* the number of elements */
    size_t used;  /* buckets in use; `cap` buckets are allocated */
    size_t cap;
};

/* Free the buckets; the elements are the caller's. The table is empty then. */
void hash_table_deinit(struct hash_table *t);

/* The first element with @hash, and the next one with the same hash; NULL: there is none. */
struct hash_link *hash_table_first(const struct hash_table *t, uint64_t hash);
struct hash_link *hash_table_next(const struct hash_link *link);

void hash_table_insert(struct hash_table *t, struct hash_link *link, uint64_t hash);
/* @link must be in @t. */
void hash_table_remove(struct hash_table *t, struct hash_link *link);
/* Replace the element @from by @to, which takes over its hash. */
void hash_table_replace(struct hash_table *t, struct hash_link *from, struct hash_link *to);

/* Abort unless every element is in its bucket and the counts are right. Costs a pass over everything. For
 * tests. */
void hash_table_check(const struct hash_table *t);

#endif
