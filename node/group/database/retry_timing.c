/* When a row of the quarantine is tried again. The first line that fits the row decides:
 *
 *   an operator asks for it                   at once
 *   a foreign key's parent has arrived        at once, with the descendants that wait for nothing else
 *   it was written since the refusal          soon; counters in a sample, if their table refuses all rows
 *   a parent is still to be inserted          rarely, in a sample, in case that parent never arrives
 *   its table has begun to accept rows again  at once
 *   its table refuses all rows                in a sample: soon the first time, then at a random time
 *   any other                                 with growing pauses
 *
 * A row for which deletes wait after a rewind (state_order.h) is tried at least every AWAITED_PAUSE_MS.
 * If it is discardable, a row is also tried when it has waited for DISCARD_WAIT_MS. It is given up when
 * it is refused after that time, or earlier if its table is stuck (dirty_budget.h); an event that
 * is a duplicate at once. A row whose parent is still to be inserted is never given up.
 *
 * A *parent* is the row that a foreign key references. A *sample* is a small batch followed by a pause: it
 * limits the load on the database, where each refused row costs a failed statement. */
#include <string.h>

#include "node/group/database/retry_plan.h"
#include "node/group/dirty_budget.h"
#include "proto/base/check.h"

enum {
    SOON_MS = 250,
    PAUSE_MIN_MS = 1000,
    PAUSE_MAX_MS = 300000,
    AWAITED_PAUSE_MS = 2500,
    DISCARD_WAIT_MS = 30000,
    /* A row that a foreign key refuses is retried soon this many times, as a parent that this node does not
     * know of may be about to be flushed. */
    FOREIGN_KEY_ATTEMPTS = 8,
    /* Added to the attempts of a row that waits for a parent, so that its back-off starts with long
     * pauses. */
    WAITING_ATTEMPTS = 5,
    /* A table counts as refusing all rows after this many refusals with one SQLSTATE, if more than
     * RETRY_ROWS_MAX of its rows are in quarantine. */
    REFUSALS_MIN = 32,
};

static uint64_t retry_pause_min_ms(const struct quarantine_retries *rs)
{
    return rs->context->config.quarantine_retry_min_ms != 0 ? rs->context->config.quarantine_retry_min_ms
                                                            : PAUSE_MIN_MS;
}

static uint64_t retry_limit_pause_ms(const struct quarantine_retries *rs, uint64_t ms)
{
    uint64_t max = rs->context->config.quarantine_retry_max_ms != 0
                       ? rs->context->config.quarantine_retry_max_ms
                       : PAUSE_MAX_MS;
    return ms < max ? ms : max;
}

static uint64_t retry_discard_wait_ms(const struct quarantine_retries *rs)
{
    return retry_limit_pause_ms(rs, DISCARD_WAIT_MS);
}

static uint64_t retry_growing_pause_ms(const struct quarantine_retries *rs, uint32_t attempts)
{
    INVARIANT(attempts > 0);
    return retry_limit_pause_ms(rs, retry_pause_min_ms(rs) << (attempts < 32 ? attempts - 1 : 31));
}

struct retry_table *retry_table_of(const struct quarantine_retries *rs, const struct state_quarantine *q)
{
    const struct state_row *row = state_entry_row(q->entry);
    return row == NULL || rs->plan == NULL ? NULL : &rs->plan->tables[row->map->index];
}

/* Is @q one of many rows that its @table (may be NULL) refuses for the same reason? */
static bool table_refuses_all(
    const struct quarantine_retries *rs, const struct retry_table *table, const struct state_quarantine *q)
{
    return table != NULL && strcmp(table->sqlstate, q->sqlstate) == 0 && table->refusals >= REFUSALS_MIN &&
           rs->context->state.quarantine.of_table[state_entry_row(q->entry)->map->index] > RETRY_ROWS_MAX;
}

/* Has @q sums? Then a write since its refusal is most likely one more increment, which mends nothing. */
static bool quarantine_has_sums(const struct state_quarantine *q)
{
    const struct state_row *row = state_entry_row(q->entry);
    return row != NULL && row->map->sum_bits != 0 && state_row_has_due_addition(row);
}

/* How long after its refusal @q is due. Sets *@in_sample if the row may be retried only in a sample. */
static uint64_t retry_pause_ms(
    const struct quarantine_retries *rs, const struct state_quarantine *q, bool *in_sample)
{
    const struct retry *r = retry_of(q);
    const struct retry_table *table = retry_table_of(rs, q);
    bool waits = r != NULL && r->waits;
    if (q->retry_now || (r != NULL && r->woken && !waits)) {
        return 0;
    }
    if (q->refused_version != q->entry->version) {
        *in_sample = quarantine_has_sums(q) && table_refuses_all(rs, table, q);
        return SOON_MS;
    }
    if (waits) {
        *in_sample = true;
        return retry_growing_pause_ms(rs, q->attempts + WAITING_ATTEMPTS);
    }
    if (table_refuses_all(rs, table, q)) {
        /* A row's first refusal may only mean that its whole batch was given up, so it is tried soon. Later
         * attempts are spread at random, so that one or two rows of the table are due per minimum pause (1 s
         * by default). That is enough to notice a repair soon. */
        uint64_t rows = rs->context->state.quarantine.of_table[state_entry_row(q->entry)->map->index];
        *in_sample = true;
        return q->attempts == 1 ? SOON_MS
                                : bytes_hash(state_entry_key(q->entry), q->refused_stamp_ms) %
                                      retry_limit_pause_ms(rs, rows * retry_pause_min_ms(rs));
    }
    if (table != NULL && strcmp(table->sqlstate, q->sqlstate) == 0 &&
        q->refused_stamp_ms < table->mended_stamp_ms) {
        return 0;
    }
    bool by_foreign_key = quarantine_is_orphan(q) || strcmp(q->sqlstate, SQLSTATE_RESTRICT) == 0;
    uint32_t early = by_foreign_key ? FOREIGN_KEY_ATTEMPTS : 0;
    return q->attempts <= early ? SOON_MS : retry_growing_pause_ms(rs, q->attempts - early);
}

uint64_t retry_due_in_ms(struct quarantine_retries *rs, const struct state_quarantine *q, bool *in_sample)
{
    uint64_t at = q->refused_stamp_ms + retry_pause_ms(rs, q, in_sample), stamp = group_stamp(rs->context);
    const struct state_row *row = state_entry_row(q->entry);
    if (row != NULL && state_row_is_awaited(row) && at > q->refused_stamp_ms + AWAITED_PAUSE_MS) {
        at = q->refused_stamp_ms + AWAITED_PAUSE_MS;
    }
    const struct retry *r = retry_of(q);
    uint64_t last_at = r != NULL ? r->since_stamp_ms + retry_discard_wait_ms(rs) : 0;
    if (q->discardable && r != NULL && !r->waits && q->refused_stamp_ms < last_at) {
        at = last_at < at ? last_at : at;
        *in_sample = *in_sample && stamp < last_at;
    }
    return at > stamp ? at - stamp : 0;
}

uint64_t quarantine_retry_in_ms(struct quarantine_retries *rs, const struct state_quarantine *q)
{
    bool in_sample = false;
    return retry_due_in_ms(rs, q, &in_sample);
}

bool retry_is_given_up(const struct quarantine_retries *rs, const struct retry *r, uint64_t version)
{
    const struct state_quarantine *q = r->q;
    if (!r->given_up || !q->discardable || r->woken || r->attempts != q->attempts) {
        return false;
    }
    return q->refused_version == version ||
           (rs->context->state.level >= LEVEL_NARROW_DISCARDS && !q->retry_now && q->entry->has_value &&
               q->refused_stamp_ms >= r->since_stamp_ms + retry_discard_wait_ms(rs) * 4 / 3 &&
               group_stamp(rs->context) < q->refused_stamp_ms + SOON_MS);
}

void retry_table_count(struct retry_table *table, const char *sqlstate)
{
    if (table->refusals == 0 && strcmp(table->sqlstate, sqlstate) != 0) {
        memcpy(table->sqlstate, sqlstate, sizeof table->sqlstate);
        table->mended_stamp_ms = 0;
    }
    if (strcmp(table->sqlstate, sqlstate) != 0) {
        table->refusals--;
    } else if (table->refusals < 2 * REFUSALS_MIN) {
        table->refusals++;
    }
}

bool retry_gives_up(const struct quarantine_retries *rs, const struct retry *r)
{
    const struct state_quarantine *q = r->q;
    if (!q->discardable || q->postponed || r->waits || rs->plan->fresh ||
        state_recovering(&rs->context->state)) {
        return false;
    }
    const struct map *map = state_entry_row(q->entry)->map;
    return (map->kind->appended && !quarantine_is_orphan(q)) ||
           q->refused_stamp_ms >= r->since_stamp_ms + retry_discard_wait_ms(rs) ||
           dirty_budget_table_is_stuck(rs->context, map);
}

void retry_note_passed(struct quarantine_retries *rs, const struct state_quarantine *q)
{
    const struct retry *r = retry_of(q);
    struct retry_table *table = r == NULL ? NULL : retry_table_of(rs, q);
    if (table != NULL && !r->woken && !r->waits &&
        (q->refused_version == q->entry->version || quarantine_has_sums(q)) &&
        strcmp(table->sqlstate, q->sqlstate) == 0) {
        table->passed = true;
        if (table->refusals >= REFUSALS_MIN) {
            table->mended_stamp_ms = rs->context->state.stamp_ms;
        }
    }
}
