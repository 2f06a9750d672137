#include "flush/flush_age.h"

enum {
    /* If one row in this many is late, twice the age saves about one row in 16. */
    LATE_DIVISOR = 32,
    /* Doubling the age at most halves the rows, so a busy flush never becomes idle by that. */
    IDLE_DIVISOR = 3,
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
    if (settings->age_max_ms <= settings->age_ms || settings->age_ms == 0 || age->since_ms == 0) {
        *age = (struct flush_age){.since_ms = now_ms};
        return;
    }
    /* Under a steady load, batches begin at least four times per age. */
    unsigned before_ms = flush_age_ms(age, settings);
    if (now_ms < age->since_ms + (age->doublings == 0 ? before_ms : before_ms / 2)) {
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
