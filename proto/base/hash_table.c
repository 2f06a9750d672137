#include "proto/base/hash_table.h"

#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    CAP_MIN = 16,
    /* Buckets that a table keeps when it empties: some tables fill and empty thousands of times a second. */
    USED_KEPT = 1024,
};

/* The smallest mask of the form 2^n - 1 that covers the numbers of all @used buckets: 7 for 5 to 8
 * buckets. */
static size_t hash_table_mask(size_t used)
{
    return used <= 1 ? 0 : SIZE_MAX >> __builtin_clzl(used - 1);
}

/* The bucket of @hash. If the masked hash names a bucket that does not exist yet, the highest bit of the mask
 * is dropped. With 6 buckets, for example, hashes that end in binary 110 are still in bucket 010. */
static struct hash_link **hash_table_bucket(const struct hash_table *t, uint64_t hash)
{
    size_t mask = hash_table_mask(t->used);
    size_t i = hash & mask;
    return &t->buckets[i < t->used ? i : i & mask >> 1];
}

static void hash_table_push(struct hash_table *t, struct hash_link *link)
{
    struct hash_link **bucket = hash_table_bucket(t, link->hash);
    link->next = *bucket;
    *bucket = link;
}

static void hash_table_resize(struct hash_table *t, size_t cap)
{
    t->buckets = xrealloc(t->buckets, cap * sizeof(struct hash_link *));
    t->cap = cap;
}

/* Add one bucket, and move the elements that belong into it out of the bucket that held them so far. */
static void hash_table_split_bucket(struct hash_table *t)
{
    if (t->used == t->cap) {
        hash_table_resize(t, t->cap == 0 ? CAP_MIN : 2 * t->cap);
    }
    size_t added = t->used++;
    t->buckets[added] = NULL;
    if (added == 0) {
        return;
    }
    struct hash_link **partner = &t->buckets[added & hash_table_mask(t->used) >> 1];
    struct hash_link *link = *partner;
    *partner = NULL;
    while (link != NULL) {
        struct hash_link *next = link->next;
        hash_table_push(t, link);
        link = next;
    }
}

/* The reverse of hash_table_split_bucket: remove the last bucket. */
static void hash_table_merge_bucket(struct hash_table *t)
{
    size_t last = t->used - 1;
    struct hash_link **end = &t->buckets[last & hash_table_mask(t->used) >> 1];
    while (*end != NULL) {
        end = &(*end)->next;
    }
    *end = t->buckets[last];
    t->used = last;
    if (t->cap > CAP_MIN && t->used <= t->cap / 4) {
        hash_table_resize(t, t->cap / 2);
    }
}

void hash_table_deinit(struct hash_table *t)
{
    free(t->buckets);
    *t = (struct hash_table){0};
}

static struct hash_link *hash_link_find(struct hash_link *link, uint64_t hash)
{
    while (link != NULL && link->hash != hash) {
        link = link->next;
    }
    return link;
}

struct hash_link *hash_table_first(const struct hash_table *t, uint64_t hash)
{
    return t->links == 0 ? NULL : hash_link_find(*hash_table_bucket(t, hash), hash);
}

struct hash_link *hash_table_next(const struct hash_link *link)
{
    return hash_link_find(link->next, link->hash);
}

void hash_table_insert(struct hash_table *t, struct hash_link *link, uint64_t hash)
{
    if (t->links >= t->used) {
        hash_table_split_bucket(t);
    }
    link->hash = hash;
    hash_table_push(t, link);
    t->links++;
}

/* Find the pointer to @link, which is either the head of its bucket or `next` of the previous element. */
static struct hash_link **hash_table_pointer_to(struct hash_table *t, const struct hash_link *link)
{
    struct hash_link **at = hash_table_bucket(t, link->hash);
    while (*at != link) {
        CHECK(*at != NULL && "the element is in the table");
        at = &(*at)->next;
    }
    return at;
}

void hash_table_remove(struct hash_table *t, struct hash_link *link)
{
    *hash_table_pointer_to(t, link) = link->next;
    t->links--;
    /* The table may have two buckets for each element, so one removal can require two merges. */
    for (int i = 0; i < 2 && t->used > 2 * t->links + USED_KEPT; i++) {
        hash_table_merge_bucket(t);
    }
}

void hash_table_replace(struct hash_table *t, struct hash_link *from, struct hash_link *to)
{
    *hash_table_pointer_to(t, from) = to;
    *to = *from;
}

void hash_table_check(const struct hash_table *t)
{
    size_t links = 0;
    for (size_t i = 0; i < t->used; i++) {
        for (struct hash_link *link = t->buckets[i]; link != NULL; link = link->next) {
            CHECK(hash_table_bucket(t, link->hash) == &t->buckets[i] && "an element is in its bucket");
            links++;
        }
    }
    CHECK(links == t->links && "a table counts its elements");
    CHECK(t->used <= t->cap && t->links <= t->used && t->used <= 2 * t->links + USED_KEPT &&
          "a table is neither too full nor too empty");
}
