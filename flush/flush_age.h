/* The flush age in force, which follows the load between flush_settings.age_ms and age_max_ms. Pure.
 *
 * The measure is the share of **late** rows: those whose key was written again in the second half of their
 * wait. With half the age each of them would have been two rows, so doubling the age will probably save rows,
 * too. The ratio of writes to rows would not do: a few hot keys raise it, and gain nothing from a longer age.
 *
 *   the flush is idle        the age returns to age_ms
 *   few rows are late        the age halves
 *   busy, and rows are late  the age doubles, if the dirty budget has room for that */
#ifndef WB_FLUSH_FLUSH_AGE_H
#define WB_FLUSH_FLUSH_AGE_H

#include "flush/flush_plan.h"

/* From this many rows a second on, the flush is busy: it takes PostgreSQL about 2 % of a core. */
enum { FLUSH_BUSY_ROWS_PER_SECOND = 1000 };

/* All zero: the age is age_ms. */
struct flush_age {
    unsigned doublings;
    uint64_t since_ms;        /* the begin of the measurement; 0: there is none. It may be in the future */
    uint64_t rows, late_rows; /* of the batches in this measurement */
};

unsigned flush_age_ms(const struct flush_age *age, const struct flush_settings *settings);

/* Is a row late, which has waited from the log index @first_dirty to @batch, and was last written at
 * @written? Under a steady load the indexes are as good as a clock. */
static inline bool flush_age_row_is_late(uint64_t first_dirty, uint64_t written, uint64_t batch)
{
    return written > first_dirty && 2 * written >= first_dirty + batch;
}

/* Change the age if the measurement has lasted long enough. Call this in each turn of the leader. */
void flush_age_adapt(struct flush_age *age, const struct flush_settings *settings,
    const struct flush_demand *demand, uint64_t now_ms);

#endif
