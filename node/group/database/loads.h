/* Loads under way: one for each missing key, however many requests wait for it, combined into one SELECT for
 * each table. Pure.
 *
 * A load is dead when its key was written meanwhile: the row may be older than that write, so it is ignored,
 * and the requests are evaluated again. All loads are cancelled when leadership ends.
 *
 * A load is invalidated when another program may have changed the row meanwhile. The requests that wait for
 * it still get the row, as a row that changes all the time could not be read otherwise; then the copy is
 * dropped.
 *
 * A load is held when its row differs from a retained copy in memory: its requests wait until a log entry has
 * removed or replaced that copy. */
#ifndef WB_NODE_LOADS_H
#define WB_NODE_LOADS_H

#include "flush/loader.h"
#include "node/group/request.h"
#include "proto/base/hash_table.h"

/* When a load was sent. Its row has all commits before that. */
struct load_time {
    uint64_t ms;
    uint64_t last_request; /* the number of the last request that had arrived */
};

struct load {
    struct list link;          /* in load_batch.loads, or in one of the lists in `struct loads` */
    struct list waits;         /* of load_wait.of_load */
    struct hash_link in_table; /* of loads.by_key */
    struct load_time sent;
    bool dead;
    bool written; /* dead because of a write; the key is known now, but requests may still wait */
    bool invalidated;
    uint64_t heard_ms;           /* siblings.heard_ms when it was invalidated first */
    bool unusable;               /* dead, and its row cannot even be merged into a dirty copy */
    bool reloads;                /* held until a Reload with its row has applied */
    uint64_t held_for_index;     /* of the Reload or Forget for which it is held */
    bool confirms_delete;        /* it is repeated because it found no row; writes of the key wait */
    bool collects;               /* in loads.collecting */
    uint8_t postponed;           /* how often it was postponed */
    const struct load_row *row;  /* set only while the answer is handled; NULL: there is no row */
    bool null_row;               /* set like `row`: the row exists, but its mapped value is NULL */
    uint64_t null_expires_at_ms; /* of such a row, also if it has expired, and so is no `null_row` */
    uint8_t absence;             /* likewise: ABSENCE_*, if the row is marked as deleted; else 0 */
    struct bytes hidden_value;   /* likewise: the value of that row, if some of it survives an undelete */
    bool differs;                /* the row differs from the entry in memory */
    uint64_t old_version;        /* version of that entry */
    struct bytes key;
    uint8_t key_data[];
};

/* Has @load found a row whose value is NULL, expired or not? */
static inline bool load_found_null_value(const struct load *load)
{
    return load->null_row || load->null_expires_at_ms != 0;
}

/* A request that waits for a load. */
struct load_wait {
    struct list of_load;
    struct list of_request; /* in request->load_waits */
    struct load *load;
    struct group_request *request;
};

/* The loads of one SELECT. */
struct load_batch {
    struct list link; /* in loads.sent */
    uint64_t token;
    /* state.flush.last_batch at the time of sending; the database must have that batch */
    uint64_t last_batch;
    uint64_t rewinds;      /* state.rewinds.n at the time of sending */
    uint32_t maps_changes; /* group_context.maps_changes at the time of sending */
    const struct map *map; /* of all its keys, or NULL; valid as long as the mappings have not changed */
    struct list loads;
    uint32_t n;
};

struct loads {
    struct hash_table by_key;
    uint32_t n;
    uint64_t hash_seed;
    struct list fresh; /* not sent yet */
    uint32_t fresh_n;
    struct list sent;
    struct list held;
    struct list postponed;
    struct list collecting;  /* of mapped collections: see collections/collection_loads.h */
    struct list invalidated; /* finished loads, no longer in by_key, whose copies must be invalidated */
    uint64_t last_token;
};

void loads_init(struct loads *l, uint64_t hash_seed);
void loads_deinit(struct loads *l);
/* Let @request wait for the load of @key; start it unless it is under way. */
void loads_wait(struct loads *l, struct bytes key, struct group_request *request);
/* Start the load of @key, unless it is under way, without a request that waits for it. */
void loads_start(struct loads *l, struct bytes key);
/* Remove all waits of @request. */
void loads_forget_request(struct group_request *request);
/* Find the load under way for @key, or NULL. */
struct load *loads_find(const struct loads *l, struct bytes key);
/* Mark the load of @key as dead: a write to the key was proposed or applied. */
void loads_key_written(struct loads *l, struct bytes key);
/* Mark the load of @key as unusable: a batch with the key was flushed, perhaps after the row was read. */
void loads_key_flushed(struct loads *l, struct bytes key);
/* Invalidate the load of @key, or all loads that were sent: another program may have changed the rows. */
void loads_invalidate_key(struct loads *l, struct bytes key, uint64_t heard_ms);
void loads_invalidate_all(struct loads *l, uint64_t heard_ms);
/* The earliest heard_ms of an invalidated load whose row may still answer requests; UINT64_MAX if none. */
uint64_t loads_heard_ms(const struct loads *l);
/* Move up to @max fresh loads of one table to a new batch, to send it; NULL: there are none. */
struct load_batch *loads_next_batch(struct loads *l, uint32_t max, const struct maps *maps);
/* Whether the batch that was made last still waits for its answer. */
bool loads_last_batch_is_pending(const struct loads *l);
/* Whether any batch of @map does. */
bool loads_table_is_pending(const struct loads *l, const struct map *map);
/* Take the answered batch of @token out of `sent`: the "removed batch" below. NULL: it was cancelled. */
struct load_batch *loads_remove_batch(struct loads *l, uint64_t token);
/* Finish a load of a removed batch, or a held one. Requests that wait for nothing else are moved to
 * @ready. */
void loads_finish(struct loads *l, struct load *load, struct list *ready);
/* Hold a load of a removed batch; loads_finish finishes it later. */
void loads_hold(struct loads *l, struct load *load);
/* Take a fresh load out of those that are sent by key; loads_finish or loads_restart ends that. */
void loads_collect(struct loads *l, struct load *load);
/* Remove an invalidated load that has finished, for the caller to free; NULL: there is none. */
struct load *loads_next_invalidated(struct loads *l);
/* Send a load of a removed batch again. */
void loads_restart(struct loads *l, struct load *load);
/* Like loads_restart, but the load is not sent before loads_resume. */
void loads_postpone(struct loads *l, struct load *load);
void loads_resume(struct loads *l);
/* Free a removed batch that has no loads any more. */
void loads_batch_free(struct load_batch *batch);
/* Cancel all loads; no request may wait for one. */
void loads_cancel_all(struct loads *l);

#endif
