/* The database as the flush's core sees it: libpq in a node (flush/pg/flush/pg_flusher.h), a fake in the
 * simulator. One flusher serves one group, and has at most one connection.
 *
 * Each call except disconnect, release and wanted is answered by exactly one event (`stored` and `timed` are
 * extras), never from within the call. After disconnect, no event of an earlier call follows. After `failed`
 * the connection is closed, and every pending call has failed with it; only inspect, claim or acquire may
 * follow. */
#ifndef WB_FLUSH_FLUSHER_H
#define WB_FLUSH_FLUSHER_H

#include "flush/flush.h"

struct flusher_events {
    void (*inspected)(void *data, const struct flush_inspected *found);
    void (*claimed)(void *data);
    void (*acquired)(void *data, const struct fence_row *row);
    /* Fires before `committed` for a batch with rows of mapped tables. A row's bit in outcome.exact is set if
     * a load would now return exactly the value and expiry that were sent, or no row after a delete, and if
     * isolation has not needed several tries. The other rows need a reload. */
    void (*stored)(void *data, uint64_t batch, struct flush_outcome outcome);
    /* Fires before `committed` for a batch that is not isolating, and has written @rows (not 0) of mapped
     * tables, events aside. @held_us is the time from its fence check to its COMMIT, by the server's
     * clock. */
    void (*timed)(void *data, uint32_t rows, int64_t held_us);
    /* The server has answered the batch's COMMIT with the tag COMMIT. Fires in the order of the batches.
     * @clock_us is the server's clock_timestamp() during the transaction, since 1970. */
    void (*committed)(void *data, uint64_t batch, int64_t clock_us);
    /* The database refused these @n rows of an isolating batch, and has written the other rows. The
     * transaction stays open until finish or disconnect. Exception: if a batch that yields has a locked row,
     * its other rows may be untried, and the batch must be sent again. */
    void (*isolated)(void *data, uint64_t batch, const struct flush_fault *faults, uint32_t n);
    void (*heartbeat_done)(void *data, int64_t clock_us);
    void (*failed)(void *data, const struct flush_error *error);
};

struct flusher_ops {
    /* Connect, and find out whose fence rows the database has: those of @cluster_id (which may be all
     * zero), those of another cluster, or none. */
    void (*inspect)(void *flusher, const uint8_t cluster_id[CLUSTER_ID_BYTES]);
    /* In one transaction: create the schema if it is missing, check that the fence rows are still those of
     * @expected, and replace them by @id->group_count rows of this cluster with last_batch 0. If the rows
     * already belong to this cluster, keep them. */
    void (*claim)(void *flusher, const struct flush_identity *id, const struct flush_inspected *expected);
    /* Acquire the fence on a new connection: lock the group's fence row, set its term to @term, and increment
     * its epoch. Fails if the row has a newer term, another cluster or another group count. If an older
     * connection of the same group keeps the row locked for too long, its backend is terminated. */
    void (*acquire)(void *flusher, const struct flush_identity *id, uint64_t term);
    /* Send one transaction after those already sent: check and advance the fence row, upsert, delete, COMMIT.
     * The fence must be held. Takes over the content of @batch, which is empty afterwards.
     * A batch with `isolate` may be sent only while nothing else is pending, and is followed by `isolated`.
     * If that batch yields, the caller may then send it again, with the same id and fewer rows, instead of
     * calling finish. The open transaction undoes the earlier rows and writes the new ones, and `isolated`
     * fires again. */
    void (*send)(void *flusher, struct flush_batch *batch);
    /* After isolated: write @heartbeat and @copy (NULL: no change), and COMMIT. Followed by committed. */
    void (*finish)(
        void *flusher, const struct flush_heartbeat *heartbeat, const struct flush_quarantine *copy);
    /* Send a transaction without rows after the batches already sent: check that the fence is held and that
     * its last batch is @last_batch, and write @heartbeat and @copy (NULL: no change). The fence must be
     * held, and no other heartbeat may be pending. Followed by heartbeat_done. */
    void (*heartbeat)(void *flusher, const struct flush_heartbeat *heartbeat,
        const struct flush_quarantine *copy, uint64_t last_batch);
    void (*disconnect)(void *flusher);
    /* Disconnect while nothing is pending, so that another group may connect (flush_slots.h). */
    void (*release)(void *flusher);
    /* Does another group wait for a connection? */
    bool (*wanted)(void *flusher);
};

#endif
