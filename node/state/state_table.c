/* The hash table of entries: see state_table.h. The end of this file explains why a scan survives a
 * resize. */
#include "node/state/state_table.h"

#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* For a large array, calloc returns untouched zero pages, so a resize starts without a pass over it. */
static struct state_buckets buckets_create(size_t count)
{
    return (struct state_buckets){.heads = xcalloc(count, sizeof(struct state_entry *)), .count = count};
}

static void buckets_free(struct state_buckets *b)
{
    free(b->heads);
    *b = (struct state_buckets){0};
}

static struct state_entry **bucket_at(const struct state_buckets *b, uint32_t hash)
{
    return &b->heads[hash & (b->count - 1)];
}

static void bucket_push(struct state_buckets *b, struct state_entry *e)
{
    struct state_entry **head = bucket_at(b, e->hash);
    e->next_in_bucket = *head;
    *head = e;
    b->used++;
}

struct state_table *state_table_create(uint64_t seed)
{
    struct state_table *t = xcalloc(1, sizeof *t);
    t->seed = seed;
    t->main = buckets_create(STATE_TABLE_BUCKETS_MIN);
    return t;
}

static unsigned table_count(const struct state_table *t)
{
    return t->others == NULL ? 1 : KEY_DATABASES;
}

/* The table of @database, which is below table_count. Like strchr, this drops the const. */
static struct state_table *table_at(const struct state_table *t, unsigned database)
{
    return database == 0 ? (struct state_table *)(uintptr_t)t : &t->others[database - 1];
}

/* The table that has @key, if any has. */
static struct state_table *table_of(const struct state_table *t, struct bytes key)
{
    return table_at(t, t->others == NULL ? 0 : key_database(key));
}

static void create_other_tables(struct state_table *t)
{
    t->others = xcalloc(KEY_DATABASES - 1, sizeof *t->others);
    for (unsigned i = 1; i < KEY_DATABASES; i++) {
        table_at(t, i)->main = buckets_create(STATE_TABLE_BUCKETS_MIN);
    }
}

void state_table_destroy(struct state_table *t)
{
    for (unsigned i = 0; i < table_count(t); i++) {
        buckets_free(&table_at(t, i)->main);
        buckets_free(&table_at(t, i)->old);
    }
    free(t->others);
    free(t);
}

uint32_t state_table_hash(const struct state_table *t, struct bytes key)
{
    return (uint32_t)bytes_hash(key, t->seed);
}

static struct state_entry *buckets_find(const struct state_buckets *b, struct bytes key, uint32_t hash)
{
    for (struct state_entry *e = *bucket_at(b, hash); e != NULL; e = e->next_in_bucket) {
        if (e->hash == hash && bytes_equal(state_entry_key(e), key)) {
            return e;
        }
    }
    return NULL;
}

struct state_entry *state_table_find(const struct state_table *t, struct bytes key, uint32_t hash)
{
    t = table_of(t, key);
    struct state_entry *found = buckets_find(&t->main, key, hash);
    if (found == NULL && t->old.heads != NULL && (hash & (t->old.count - 1)) >= t->old_next) {
        found = buckets_find(&t->old, key, hash);
    }
    return found;
}

void state_table_fetch_bucket(const struct state_table *t, struct bytes key, uint32_t hash)
{
    __builtin_prefetch(bucket_at(&table_of(t, key)->main, hash));
}

struct state_entry *state_table_head(const struct state_table *t, struct bytes key, uint32_t hash)
{
    return *bucket_at(&table_of(t, key)->main, hash);
}

static void resize_move_chain(struct state_table *t, struct state_entry **head)
{
    while (*head != NULL) {
        struct state_entry *e = *head;
        *head = e->next_in_bucket;
        t->old.used--;
        bucket_push(&t->main, e);
    }
}

/* Prefetch the first entry of a bucket that is moved later, and the second entry of a nearer bucket. */
static void resize_fetch_ahead(const struct state_table *t)
{
    enum { FIRST_AHEAD = 32, SECOND_AHEAD = 16 };
    if (t->old_next + FIRST_AHEAD >= t->old.count) {
        return;
    }
    struct state_entry *const *heads = &t->old.heads[t->old_next];
    state_prefetch((uintptr_t)heads[FIRST_AHEAD], offsetof(struct state_entry, key));
    if (heads[SECOND_AHEAD] != NULL) {
        state_prefetch((uintptr_t)heads[SECOND_AHEAD]->next_in_bucket, offsetof(struct state_entry, key));
    }
}

/* Do the next bounded part of a resize, if one is under way. */
static void resize_step(struct state_table *t)
{
    if (t->old.heads == NULL) {
        return;
    }
    size_t chains = 0;
    size_t empty = 0;
    while (t->old.used > 0 && chains < STATE_TABLE_STEP_CHAINS && empty < STATE_TABLE_STEP_EMPTY) {
        resize_fetch_ahead(t);
        struct state_entry **head = &t->old.heads[t->old_next++];
        if (*head == NULL) {
            empty++;
        } else {
            chains++;
            resize_move_chain(t, head);
        }
    }
    if (t->old.used == 0) {
        buckets_free(&t->old);
    }
}

static void resize_start(struct state_table *t, size_t count)
{
    t->old = t->main;
    t->old_next = 0;
    t->main = buckets_create(count);
}

void state_table_insert(struct state_table *t, struct state_entry *e)
{
    if (t->others == NULL && state_entry_database(e) != 0) {
        create_other_tables(t);
    }
    t = table_of(t, state_entry_key(e));
    resize_step(t);
    if (t->old.heads == NULL && t->main.used >= t->main.count) {
        resize_start(t, t->main.count * 2);
    }
    bucket_push(&t->main, e);
}

/* The pointer in @b that points to @e; NULL: @e is not in @b. */
static struct state_entry **buckets_link_to(const struct state_buckets *b, const struct state_entry *e)
{
    if (b->heads == NULL) {
        return NULL;
    }
    struct state_entry **at = bucket_at(b, e->hash);
    while (*at != NULL && *at != e) {
        at = &(*at)->next_in_bucket;
    }
    return *at != NULL ? at : NULL;
}

bool state_table_has(const struct state_table *t, const struct state_entry *e)
{
    for (unsigned i = 0; i < table_count(t); i++) {
        if (buckets_link_to(&table_at(t, i)->main, e) != NULL ||
            buckets_link_to(&table_at(t, i)->old, e) != NULL) {
            return true;
        }
    }
    return false;
}

void state_table_replace(struct state_table *t, const struct state_entry *e, struct state_entry *copy)
{
    t = table_of(t, state_entry_key(e));
    struct state_entry **at = buckets_link_to(&t->main, e);
    if (at == NULL) {
        at = buckets_link_to(&t->old, e);
    }
    CHECK(at != NULL);
    *at = copy;
}

static bool buckets_unlink(struct state_buckets *b, struct state_entry *e)
{
    struct state_entry **at = buckets_link_to(b, e);
    if (at == NULL) {
        return false;
    }
    *at = e->next_in_bucket;
    e->next_in_bucket = NULL;
    b->used--;
    return true;
}

void state_table_remove(struct state_table *t, struct state_entry *e)
{
    t = table_of(t, state_entry_key(e));
    bool found = buckets_unlink(&t->main, e) || buckets_unlink(&t->old, e);
    CHECK(found);
    resize_step(t);
    if (t->old.heads == NULL && t->main.count > STATE_TABLE_BUCKETS_MIN && t->main.used < t->main.count / 8) {
        /* Shrink to a quarter. The load factor is then about 1/2, far from both thresholds for a resize. */
        size_t count = t->main.count / 4;
        resize_start(t, count < STATE_TABLE_BUCKETS_MIN ? STATE_TABLE_BUCKETS_MIN : count);
    }
}

size_t state_table_bytes(const struct state_table *t)
{
    size_t bytes = 0;
    for (unsigned i = 0; i < table_count(t); i++) {
        bytes += sizeof *t +
                 (table_at(t, i)->main.count + table_at(t, i)->old.count) * sizeof(struct state_entry *);
    }
    return bytes;
}

static void buckets_each(
    const struct state_buckets *b, void (*visit)(void *data, struct state_entry *e), void *data)
{
    for (size_t i = 0; i < b->count; i++) {
        struct state_entry *e = b->heads[i];
        while (e != NULL) {
            struct state_entry *next = e->next_in_bucket;
            visit(data, e);
            e = next;
        }
    }
}

void state_table_each(
    const struct state_table *t, void (*visit)(void *data, struct state_entry *e), void *data)
{
    for (unsigned i = 0; i < table_count(t); i++) {
        buckets_each(&table_at(t, i)->main, visit, data);
        buckets_each(&table_at(t, i)->old, visit, data);
    }
}

bool state_table_drain(
    struct state_table *t, size_t n, void (*visit)(void *data, struct state_entry *e), void *data)
{
    unsigned database = table_count(t) - 1; /* database 0 goes last */
    while (database > 0 && table_at(t, database)->main.count == 0) {
        database--;
    }
    struct state_table *table = table_at(t, database);
    struct state_buckets *b = table->old.count > 0 ? &table->old : &table->main;
    struct state_buckets last = {.count = n < b->count ? n : b->count};
    b->count -= last.count;
    last.heads = b->heads + b->count;
    buckets_each(&last, visit, data);
    return t->main.count == 0;
}

/* ---- Scanning in parts, while the table is resized between them ----
 *
 * Entries are visited in the order of their ranks: an entry's rank is its hash, extended to 64 bits, with the
 * bits reversed. Bucket b of an array with 2^k buckets holds the entries whose hashes end in the k bits of b,
 * that is, those whose ranks begin with these bits in reverse order. So each bucket holds one interval of
 * ranks, and the 2^k intervals cover all ranks without a gap. (Pieter Noordhuis' dictScan in Redis walks the
 * buckets in this order, too.)
 *
 * The cursor is a rank: all lower ranks were visited. One step looks at the bucket of the cursor in the
 * larger array, and at the bucket of the smaller array that covers the same ranks. It visits the entries
 * there whose rank lies between the cursor and the end of the larger array's bucket.
 *
 * Why each entry that stays is visited exactly once:
 * - an entry is in exactly one bucket, that of its hash in one of the two arrays, and a step looks at both.
 *   So it does not matter how far a resize has come, or in which order it moves buckets;
 * - ranks never change, and the intervals of all steps cover all ranks without overlap, whatever the sizes of
 *   the arrays are at each step.
 * dictScan promises less: its cursor names whole buckets, and it visits some entries twice when a table
 * shrinks.
 *
 * With several databases, the largest table sets the interval of a call, and the others visit that
 * interval. */

static uint64_t bits_reversed(uint64_t bits)
{
    bits = (bits & UINT64_C(0x5555555555555555)) << 1 | (bits >> 1 & UINT64_C(0x5555555555555555));
    bits = (bits & UINT64_C(0x3333333333333333)) << 2 | (bits >> 2 & UINT64_C(0x3333333333333333));
    bits = (bits & UINT64_C(0x0f0f0f0f0f0f0f0f)) << 4 | (bits >> 4 & UINT64_C(0x0f0f0f0f0f0f0f0f));
    return __builtin_bswap64(bits);
}

struct scan {
    uint64_t first, last; /* ranks, inclusive */
    void (*visit)(void *data, const struct state_entry *e);
    void *data;
};

/* Visit the entries of one bucket whose ranks are in @scan. Returns the number of entries examined, but at
 * least 1. */
static uint64_t scan_bucket(const struct state_buckets *b, const struct scan *scan)
{
    uint64_t steps = 0;
    for (const struct state_entry *e = *bucket_at(b, (uint32_t)bits_reversed(scan->first)); e != NULL;
        e = e->next_in_bucket) {
        uint64_t rank = bits_reversed(e->hash);
        if (rank >= scan->first && rank <= scan->last) {
            scan->visit(scan->data, e);
        }
        steps++;
    }
    return steps > 0 ? steps : 1;
}

static size_t table_buckets(const struct state_table *t)
{
    return t->main.count > t->old.count ? t->main.count : t->old.count;
}

/* Visit the ranks of @whole in @t alone, but stop after about @steps. Returns the last rank that was
 * covered. */
static uint64_t scan_table(const struct state_table *t, struct scan whole, uint64_t steps)
{
    /* A bucket's last rank minus its first rank. */
    uint64_t span = UINT64_MAX / table_buckets(t);
    uint64_t done = 0;
    for (struct scan scan = whole;; scan.first = scan.last + 1) {
        scan.last = (scan.first | span) < whole.last ? scan.first | span : whole.last;
        done += scan_bucket(&t->main, &scan);
        if (t->old.heads != NULL) {
            done += scan_bucket(&t->old, &scan);
        }
        if (scan.last == whole.last || done >= steps) {
            return scan.last;
        }
    }
}

uint64_t state_table_scan_databases(const struct state_table *t, uint32_t skipped, uint64_t cursor,
    uint32_t steps, void (*visit)(void *data, const struct state_entry *e), void *data)
{
    const struct state_table *tables[KEY_DATABASES], *largest = NULL;
    unsigned n = 0;
    uint64_t buckets = 0;
    for (unsigned i = 0; i < table_count(t); i++) {
        const struct state_table *table = table_at(t, i);
        if ((skipped >> i & 1) == 0 && (i == 0 || table->main.used + table->old.used > 0)) {
            tables[n++] = table;
            buckets += table_buckets(table);
            if (largest == NULL || table_buckets(table) > table_buckets(largest)) {
                largest = table;
            }
        }
    }
    if (largest == NULL) {
        return 0;
    }
    struct scan scan = {.first = cursor, .last = UINT64_MAX, .visit = visit, .data = data};
    scan.last = scan_table(largest, scan, steps * table_buckets(largest) / buckets);
    for (unsigned i = 0; i < n; i++) {
        if (tables[i] != largest) {
            scan_table(tables[i], scan, UINT64_MAX);
        }
    }
    return scan.last + 1; /* 0 after the highest rank */
}

uint64_t state_table_scan(const struct state_table *t, uint64_t cursor, uint32_t steps,
    void (*visit)(void *data, const struct state_entry *e), void *data)
{
    return state_table_scan_databases(t, 0, cursor, steps, visit, data);
}
