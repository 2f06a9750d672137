/* Drives the flush of one group. In each turn it shows the flush session (flush/flush_session.h) the state,
 * and proposes the commands that the session wants in the log. When they apply, it tells the session.
 * Pure. */
#ifndef WB_NODE_FLUSH_DRIVER_H
#define WB_NODE_FLUSH_DRIVER_H

#include "node/group/database/flush_due.h"
#include "node/group/database/sent_batch.h"

/* How many writes become one row, for the status. A row counts as soon as its key is dirty. */
struct coalescing {
    uint64_t until_ms;            /* the end of the present measurement; 0: there is none */
    uint64_t writes, rows;        /* the totals at its begin */
    uint64_t writes_per_100_rows; /* in the last measurement; 0: it had no row */
};

struct flush_driver {
    struct group_context *context;
    struct flush_due due;
    struct aside aside;
    struct quarantine_retries retries;
    struct sent_batch batch;
    uint32_t commands_in_flight; /* of the session: proposed in this term, and not applied */
    /* Set by each turn: the session has read the database's clock for fresh_as_of, and may use that time only
     * under a valid lease, which this leader lacks now. */
    bool needs_lease;
    uint64_t rows_flushed, batches_flushed;
    struct coalescing coalescing;
};

void flush_driver_init(struct flush_driver *d, struct group_context *g);
void flush_driver_deinit(struct flush_driver *d);
void flush_driver_on_leader_ready(struct flush_driver *d);
void flush_driver_on_leader_ended(struct flush_driver *d);
/* @awaited_index is the highest log index whose flush a request waits for. */
void flush_driver_turn(struct flush_driver *d, uint64_t awaited_index);

/* ---- Log entries that apply. Only the proposer calls these, except for flush_driver_on_flushed. ---- */

/* @batch has begun; NULL: there was nothing to flush. */
void flush_driver_on_begun(struct flush_driver *d, struct state_batch *batch);
/* A batch of @rows is in the database. */
void flush_driver_on_flushed(struct flush_driver *d, uint32_t rows);
/* @key, whose row is locked, is about to leave its batch. */
void flush_driver_on_locked(struct flush_driver *d, struct bytes key);
/* @n_keys have left @batch. */
void flush_driver_on_set_aside(struct flush_driver *d, uint64_t batch, uint32_t n_keys);
/* Call this last, for each entry. */
void flush_driver_on_applied(struct flush_driver *d, const Wblog__Entry *entry);

#endif
