/* What the leader has proposed and not applied yet: the log entries in flight, and the one that is being
 * filled. Finds the newest proposed write of a key, against which the next request is evaluated. Also finds
 * the outcome (status and results) of a request with a session, so that a retry gets the same answer. Pure.
 * Emptied when the leader's term ends. */
#ifndef WB_NODE_OVERLAY_H
#define WB_NODE_OVERLAY_H

#include "node/group/requests/commit_delay.h"
#include "node/state/state.h"
#include "proto/base/arena.h"
#include "proto/base/hash_table.h"
#include "proto/base/list.h"
#include "proto/maps/sums.h"

struct proposal;

/* One write in a log entry in flight (or in the open one). */
struct pending_write {
    struct bytes key;    /* in the proposal's arena */
    struct value *value; /* a reference; NULL: delete */
    uint64_t expires_at_ms;
    uint64_t changed_columns; /* of a mapped row: CHANGED_* and field bits (proto/maps/maps.h) */
    struct bytes sums;        /* what it adds to counters (proto/maps/sums.h); in the proposal's arena */
    bool blind;               /* see state_row.blind */
    bool counted;             /* see state_pin.counted */
    bool revived;             /* see state_row.revived */
    uint8_t type;
    uint32_t ordinal; /* its place in the entry */
    uint64_t conn_id;
    /* Another connection has seen this write, or made or seen an older pending write of the key. So every
     * read must see this write. */
    bool shared;
    bool replaceable; /* no client will know its version: see overlay_replace */
    bool tied;        /* written by a transaction that wrote other keys, too */
    bool spans_slots; /* and some of those are of other slots */
    struct proposal *proposal;
    struct pending_write *next; /* in the proposal */
    /* private */
    struct hash_link in_table;   /* if it is the newest write of its key */
    struct pending_write *older; /* the previous pending write of the key, which this one hides */
    uint64_t older_seq;          /* `seq` of the proposal of `older`, which is freed when it applies */
};

/* The outcome of a request with a session. */
struct pending_outcome {
    uint64_t session, sequence, first_awaited;
    enum status status;
    struct bytes results; /* see outcome.h; in the proposal's arena */
    struct proposal *proposal;
    struct pending_outcome *next; /* in the proposal */
    struct hash_link in_table;
};

/* One log entry of writes. */
struct proposal {
    struct list link; /* in overlay.in_flight */
    uint64_t seq;     /* rises with each proposal */
    uint64_t index;   /* its log index; 0 while it is open */
    struct arena arena;
    struct pending_write *first, *last;
    uint32_t n_writes;
    uint32_t
        rows_sealed;  /* the writes up to the last delete of a mapped row: see find_replaced in evaluator.c */
    uint64_t clients; /* the set of connections that wrote: see commit_delay_client_bit */
    struct pending_outcome *first_outcome, *last_outcome;
    uint32_t n_outcomes;
    uint32_t sessions_opened;
    size_t bytes;        /* the approximate size of the entry, if all values are logged whole */
    size_t spared_bytes; /* see struct entry_need */
    struct list writers; /* requests that its apply answers */
    struct list readers; /* requests that are ready again when it has applied */
};

struct overlay {
    struct hash_table newest_writes; /* by key */
    struct hash_table outcomes;      /* by session and sequence */
    uint64_t hash_seed;
    struct list in_flight; /* proposals, oldest first */
    uint32_t in_flight_count;
    struct proposal *open; /* being filled, or NULL */
    uint64_t last_seq;
    uint64_t applied_seq; /* the newest proposal that has applied */
    uint64_t bytes;       /* the sum of all proposals' `bytes` */
};

/* The approximate size of one write in a log entry. */
size_t overlay_write_bytes(size_t key_len, size_t value_len);

void overlay_init(struct overlay *o, uint64_t hash_seed);
void overlay_deinit(struct overlay *o); /* it must be empty */

/* The newest proposed write of @key, or NULL. */
struct pending_write *overlay_find(const struct overlay *o, struct bytes key);
/* The previous write of the key of @w, unless it has applied; else NULL. */
const struct pending_write *overlay_older(const struct overlay *o, const struct pending_write *w);
/* The columns that @w (may be NULL) and the older pending writes of its key have changed. */
uint64_t overlay_changed_columns(const struct overlay *o, const struct pending_write *w);
/* Does @w, whose key is mapped, only bring a loaded row into the copy? */
bool pending_write_is_reload(const struct pending_write *w);
/* False if the connection @conn_id surely has no pending write. */
bool overlay_may_have_client(const struct overlay *o, uint64_t conn_id);
/* Are @w (may be NULL) and the older pending writes of its mapped key all commands that keep the row? */
bool overlay_only_updates_row(const struct overlay *o, const struct pending_write *w);
/* Add to @sums what @w (may be NULL) and the older pending writes of its key add, back to the last delete.
 * False: there is such a delete, so what was applied before no longer counts. */
bool overlay_add_pending_sums(const struct overlay *o, const struct pending_write *w, struct sums *sums);
/* The newest proposal up to @seq that has writes or outcomes, and has not applied; or NULL. */
struct proposal *overlay_newest_upto(const struct overlay *o, uint64_t seq);
/* The open proposal; created if there is none. */
struct proposal *overlay_open(struct overlay *o);
/* The number of writes, outcomes and new sessions in @p. */
static inline uint32_t proposal_items(const struct proposal *p)
{
    return p->n_writes + p->n_outcomes + p->sessions_opened;
}
/* Is there an open proposal that has something to log? */
static inline bool overlay_has_open_entry(const struct overlay *o)
{
    return o->open != NULL && proposal_items(o->open) > 0;
}
/* Note that the connection @conn_id has seen @w, so that its later reads see @w, too. */
static inline void pending_write_show(struct pending_write *w, uint64_t conn_id)
{
    if (w->conn_id != conn_id) {
        w->shared = true;
    }
}
/* Add a write to the open proposal: copies @key, takes over the reference to @value (NULL: delete). */
struct pending_write *overlay_add(struct overlay *o, struct bytes key, uint8_t type, struct value *value,
    uint64_t expires_at_ms, uint64_t conn_id);
/* Coalesce a new write of the same key into @w (takes over the reference to @value), so that a hot key is in
 * the log entry only once. @w must be replaceable, the newest write of its key, and in the open proposal.
 * Requests that have read the replaced value are answered when the entry has applied, as if both writes were
 * in it. */
void overlay_replace(struct overlay *o, struct pending_write *w, uint8_t type, struct value *value,
    uint64_t expires_at_ms, uint64_t conn_id);
/* Add the encoded @sums to those of @w, which is in the open proposal. */
void overlay_join_sums(struct overlay *o, struct pending_write *w, struct bytes sums);
/* Add the outcome of request @sequence of @session to the open proposal. There must be none yet. Copies
 * @results. */
void overlay_add_outcome(struct overlay *o, uint64_t session, uint64_t sequence, uint64_t first_awaited,
    enum status status, struct bytes results);
struct pending_outcome *overlay_find_outcome(const struct overlay *o, uint64_t session, uint64_t sequence);
/* The log has accepted the open proposal as entry @index: it is in flight now. */
void overlay_proposed(struct overlay *o, uint64_t index);
/* Each of the next three functions removes a proposal with its writes from the overlay, and returns it. Free
 * it with proposal_destroy. */
/* The log has refused the open proposal. */
struct proposal *overlay_refused(struct overlay *o);
/* The proposal @seq has applied. Returns NULL unless it is the oldest one in flight. */
struct proposal *overlay_applied(struct overlay *o, uint64_t seq);
/* The term has ended: any proposal, in flight or open, oldest first; NULL when none is left. */
struct proposal *overlay_abandon(struct overlay *o);
/* Its lists of requests must be empty. */
void proposal_destroy(struct proposal *p);

#endif
