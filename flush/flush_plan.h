/* Which rows of the dirty queue are due, and how many of them a batch may lock. Pure.
 *
 * A row is due
 *   - once it has been dirty for the flush age,
 *   - at once if a request waits until its log index is flushed,
 *   - at once if more than half of the dirty budget is used.
 * Other rows stay in the queue, so that later writes to their keys can be coalesced with them.
 *
 * But if a row is due by its age, slightly younger rows join its batch. Under a steady load some row becomes
 * due in every millisecond, and a transaction for every few rows would cost the database, its disk and
 * the log (two entries for each batch) far more than the rows do. */
#ifndef WB_FLUSH_FLUSH_PLAN_H
#define WB_FLUSH_FLUSH_PLAN_H

#include <stdbool.h>
#include <stdint.h>

enum { FLUSH_IN_FLIGHT_MAX = 16, FLUSH_FEW_ROWS = 1000 };

struct flush_settings {
    unsigned age_ms;       /* how long a row may wait for more writes */
    unsigned age_max_ms;   /* if above age_ms: the age follows the load up to this (flush_age.h) */
    uint32_t batch_rows;   /* in one transaction at most, unless that would cut a client's transaction */
    uint32_t few_rows;     /* see flush_plan_along_ms; nodes have FLUSH_FEW_ROWS */
    uint64_t batch_bytes;  /* keys and values in one transaction; a single row may exceed it */
    unsigned in_flight;    /* batches that have begun and are not settled, 1 to FLUSH_IN_FLIGHT_MAX */
    unsigned retry_min_ms; /* back-off after a failure, doubled up to the maximum, with jitter */
    unsigned retry_max_ms;
    unsigned note_ms;              /* interval of the fence heartbeat while no batch is written; 0: 1,000 */
    unsigned busy_rows_per_second; /* for the simulator; 0: FLUSH_BUSY_ROWS_PER_SECOND */
};

/* What makes rows due before they reach the flush age: a waiting request, or the use of the dirty budget. */
struct flush_demand {
    uint64_t upto_index; /* a request waits until this log index is flushed; 0: none */
    uint64_t dirty_bytes;
    uint64_t dirty_bytes_max;
    uint64_t dirty_entries;
    uint64_t dirty_entries_max;
};

bool flush_plan_budget_is_half_used(const struct flush_demand *demand);

/* Whether a row is due. The log entry with the index @first_dirty made the row dirty, at the log timestamp
 * @dirty_stamp_ms. @now_stamp_ms is the leader's current log timestamp. The queue is ordered by first_dirty,
 * so the due rows are at its front. */
bool flush_plan_row_due(const struct flush_settings *settings, const struct flush_demand *demand,
    uint64_t first_dirty, uint64_t dirty_stamp_ms, uint64_t now_stamp_ms);

/* How long a row must have been dirty to join the batch of an older row that is due: three quarters of the
 * flush age. So under a steady load a batch begins four times per flush age. (A shorter time would make
 * larger batches, but coalesce fewer writes to each row.) But few rows all go at once: three more batches
 * would cost more than the rows that they save. */
uint64_t flush_plan_along_ms(const struct flush_settings *settings, const struct flush_demand *demand);

/* Large batches cost PostgreSQL a third less for each row, mostly because their rows share pages. But the
 * application waits for the rows that a batch has locked. So batches lock FLUSH_LOCKED_ROWS_MIN rows of
 * mapped tables at first, and more while that takes less than FLUSH_LOCKED_MS. That time is below the lock
 * timeout of a batch, because triggers can make one group's batch wait for another's.
 *
 * That rule gives an overloaded server small batches, which cost it most. So a flush that has fallen behind
 * may lock rows for FLUSH_LOCKED_BEHIND_MS, except those of tables with AFTER triggers. This needs
 * age_max_ms: applications with an older configuration may rely on the shorter time. */
enum { FLUSH_LOCKED_ROWS_MIN = 500, FLUSH_LOCKED_MS = 40, FLUSH_LOCKED_BEHIND_MS = 160 };

/* How many rows of mapped tables the next batch may lock for @most_ms, after a batch has locked @rows for
 * @held_us. */
uint32_t flush_plan_locked_rows(uint32_t rows, int64_t held_us, unsigned most_ms);

#endif
