#include "flush/flush_age.h"

enum {
    /* If one row in this many is late, twice the age saves about one row in 16. */
    LATE_DIVISOR = 32,
    /* Doubling the age may halve the rows, and a measurement may have one burst of batches instead of two. A
     * busy flush must not become idle by that. */
    IDLE_DIVISOR = 5,
    /* Twice the age may take twice the dirty budget, and from a half on all rows are due at once. */
    BUDGET_DIVISOR = 4,
};

unsigned flush_age_ms(const struct flush_age *age, const struct flush_settings *settings)
{
    if (settings->age_max_ms <= settings->age_ms) {
        return settings->age_ms;
    }
    uint64_t ms = (uint64_t)settings->age_ms << age->doublings;
    return ms < settings->age_max_ms ? (unsigned)ms : settings->age_max_ms;
}

static bool budget_has_room(const struct flush_demand *d)
{
    return d->dirty_bytes <= d->dirty_bytes_max / BUDGET_DIVISOR &&
           d->dirty_entries <= d->dirty_entries_max / BUDGET_DIVISOR;
}

void flush_age_adapt(struct flush_age *age, const struct flush_settings *settings,
    const struct flush_demand *demand, uint64_t now_ms)
{
    bool awaits_first_batch = age->since_ms == 0 || (age->doublings == 0 && age->rows == 0);
    if (settings->age_max_ms <= settings->age_ms || settings->age_ms == 0 || awaits_first_batch) {
        *age = (struct flush_age){.since_ms = now_ms};
        return;
    }
    /* Hot keys are dirty again at once, so their batches may come in one burst per age. */
    unsigned before_ms = flush_age_ms(age, settings);
    if (now_ms < age->since_ms + before_ms + before_ms / 4) {
        return;
    }
    uint64_t rows_per_second = age->rows * 1000 / (now_ms - age->since_ms);
    uint64_t busy =
        settings->busy_rows_per_second != 0 ? settings->busy_rows_per_second : FLUSH_BUSY_ROWS_PER_SECOND;
    if (rows_per_second * IDLE_DIVISOR < busy) {
        age->doublings = 0;
    } else if (age->late_rows * LATE_DIVISOR < age->rows) {
        age->doublings -= age->doublings > 0;
    } else if (rows_per_second >= busy && before_ms < settings->age_max_ms && budget_has_room(demand)) {
        age->doublings++;
    }
    /* No row is due for as long as the age has grown. */
    unsigned after_ms = flush_age_ms(age, settings);
    age->since_ms = now_ms + (after_ms > before_ms ? after_ms - before_ms : 0);
    age->rows = age->late_rows = 0;
}
