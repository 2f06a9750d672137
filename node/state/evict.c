/* S3-FIFO: Yang et al., "FIFO Queues are All You Need for Cache Eviction", SOSP 2023, section 4.
 *
 *                    used once or more
 *   new --> small ----------------------> main <--+ used: stays, with one hit less
 *             |  \                         |  \___/
 *             |   not used: evicted,       not used: evicted
 *             v   hash recorded
 *           ghosts:  a new entry whose hash is here enters main at once
 *
 * Both queues are FIFO; a use only increments a counter in the entry, up to 3. `small` holds a tenth of the
 * bytes: while it has more, its oldest entry is examined, else that of `main`. The paper moves an entry to
 * `main` if it was used more than once; here once is enough, which gave more hits in our measurements.
 *
 * A ghost is the hash of an entry that was evicted from `small`. There are about as many ghosts as entries,
 * in buckets of 16 hashes (one cache line). A bucket drops its oldest hash for a new one, so the table is
 * nearly a FIFO queue. When the table is too large or too small for the number of entries, it is replaced by
 * an empty one. That costs a few hits, but copying millions of ghosts would stall the event loop. */
#include "node/state/evict.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/state.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum { QUEUE_NONE, QUEUE_SMALL, QUEUE_MAIN }; /* state_entry.evict_queue; kept while dirty */

enum { HITS_MAX = 3, SMALL_SHARE = 10 /* 1/10 of the bytes */, GHOSTS_PER_BUCKET = 16 };

struct queue {
    struct list entries; /* of state_entry.link, the oldest first */
    uint64_t bytes;
};

struct ghost_bucket {
    uint32_t marks[GHOSTS_PER_BUCKET]; /* hashes, the newest first; 0: none */
};

struct evict {
    struct queue small, main;
    uint64_t held; /* entries in both */
    struct ghost_bucket *ghosts;
    uint64_t ghost_buckets; /* 0: ghosts is NULL */
};

struct evict *evict_create(void)
{
    struct evict *v = xcalloc(1, sizeof *v);
    list_init(&v->small.entries);
    list_init(&v->main.entries);
    return v;
}

void evict_destroy(struct evict *v)
{
    free(v->ghosts);
    free(v);
}

/* ---- Ghosts ---- */

static void ghosts_drop(struct evict *v)
{
    free(v->ghosts);
    v->ghosts = NULL;
    v->ghost_buckets = 0;
}

static struct ghost_bucket *ghosts_bucket(const struct evict *v, uint32_t hash)
{
    return &v->ghosts[hash * v->ghost_buckets >> 32];
}

/* 0 marks an empty slot, so the hash 0 is stored as 1. */
static uint32_t ghosts_mark(uint32_t hash)
{
    return hash != 0 ? hash : 1;
}

/* Insert @mark at the head of @b. The marks before @place move back by one, and the mark at @place is
 * lost. */
static void ghosts_shift(struct ghost_bucket *b, uint32_t place, uint32_t mark)
{
    memmove(&b->marks[1], &b->marks[0], place * sizeof b->marks[0]);
    b->marks[0] = mark;
}

static void ghosts_add(struct evict *v, uint32_t hash)
{
    uint64_t slots = v->ghost_buckets * GHOSTS_PER_BUCKET;
    if (v->held > slots + slots / 3) {
        ghosts_drop(v);
        v->ghost_buckets = v->held / GHOSTS_PER_BUCKET;
        if (v->ghost_buckets == 0) {
            return; /* too few entries to need ghosts */
        }
        v->ghosts = xcalloc(v->ghost_buckets, sizeof *v->ghosts);
    }
    if (v->ghost_buckets != 0) {
        ghosts_shift(ghosts_bucket(v, hash), GHOSTS_PER_BUCKET - 1, ghosts_mark(hash));
    }
}

/* Is @hash among the ghosts? If so, remove it. */
static bool ghosts_remove(struct evict *v, uint32_t hash)
{
    if (v->ghost_buckets == 0) {
        return false;
    }
    struct ghost_bucket *b = ghosts_bucket(v, hash);
    uint32_t mark = ghosts_mark(hash);
    for (uint32_t i = 0; i < GHOSTS_PER_BUCKET; i++) {
        if (b->marks[i] == mark) {
            memmove(&b->marks[i], &b->marks[i + 1], (GHOSTS_PER_BUCKET - 1 - i) * sizeof mark);
            b->marks[GHOSTS_PER_BUCKET - 1] = 0;
            return true;
        }
    }
    return false;
}

/* Drop the ghosts if they take more than EVICT_ENTRY_BYTES_MAX for each entry. */
static void ghosts_bound(struct evict *v)
{
    if (v->ghost_buckets * sizeof *v->ghosts > v->held * EVICT_ENTRY_BYTES_MAX) {
        ghosts_drop(v);
    }
}

uint64_t evict_bytes(const struct evict *v)
{
    return sizeof *v + v->ghost_buckets * sizeof *v->ghosts;
}

/* ---- Queues ---- */

static struct queue *queue_of(struct evict *v, const struct state_entry *e)
{
    CHECK(e->evict_queue == QUEUE_SMALL || e->evict_queue == QUEUE_MAIN);
    return e->evict_queue == QUEUE_SMALL ? &v->small : &v->main;
}

static void queue_push(struct evict *v, struct state_entry *e, uint64_t bytes)
{
    struct queue *q = queue_of(v, e);
    list_push_back(&q->entries, &e->link);
    q->bytes += bytes;
    v->held++;
}

static void queue_remove(struct evict *v, struct state_entry *e, uint64_t bytes)
{
    struct queue *q = queue_of(v, e);
    CHECK(q->bytes >= bytes && v->held > 0);
    list_remove(&e->link);
    q->bytes -= bytes;
    v->held--;
}

void evict_add(struct evict *v, struct state_entry *e, uint64_t bytes)
{
    if (e->evict_queue == QUEUE_NONE) {
        bool evicted_lately = ghosts_remove(v, e->hash);
        e->evict_queue = evicted_lately ? QUEUE_MAIN : QUEUE_SMALL;
    }
    queue_push(v, e, bytes);
}

void evict_remove(struct evict *v, struct state_entry *e, uint64_t bytes)
{
    queue_remove(v, e, bytes);
    ghosts_bound(v);
}

void evict_touch(struct state_entry *e)
{
    if (e->evict_hits < HITS_MAX) {
        e->evict_hits++;
    }
}

/* The queue whose oldest entry is examined next; NULL: both are empty. */
static struct queue *queue_to_examine(struct evict *v)
{
    bool small_is_due = v->small.bytes * SMALL_SHARE >= v->small.bytes + v->main.bytes;
    if (!list_empty(&v->small.entries) && (small_is_due || list_empty(&v->main.entries))) {
        return &v->small;
    }
    return list_empty(&v->main.entries) ? NULL : &v->main;
}

/* Keep @e, which was used, as the newest entry of the main queue. */
static void queue_requeue(struct evict *v, struct state_entry *e, uint64_t bytes)
{
    queue_remove(v, e, bytes);
    if (e->evict_queue == QUEUE_SMALL) {
        e->evict_hits = 0;
    } else {
        e->evict_hits--;
    }
    e->evict_queue = QUEUE_MAIN;
    queue_push(v, e, bytes);
}

struct state_entry *evict_choose(struct evict *v, uint64_t (*bytes_of_entry)(const struct state_entry *e))
{
    struct queue *q;
    for (uint32_t examined = 1; (q = queue_to_examine(v)) != NULL; examined++) {
        struct state_entry *e = list_entry(q->entries.next, struct state_entry, link);
        if (e->evict_hits == 0 || examined >= EVICT_EXAMINED_MAX) {
            if (q == &v->small) {
                ghosts_add(v, e->hash);
            }
            return e;
        }
        queue_requeue(v, e, bytes_of_entry(e));
    }
    return NULL;
}
