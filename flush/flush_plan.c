#include "flush/flush_plan.h"

enum { GROWTH_MAX = 4 }; /* a few rows say little about the time of many */

bool flush_plan_budget_is_half_used(const struct flush_demand *d)
{
    return d->dirty_bytes > d->dirty_bytes_max / 2 || d->dirty_entries > d->dirty_entries_max / 2;
}

bool flush_plan_row_due(const struct flush_settings *settings, const struct flush_demand *demand,
    uint64_t first_dirty, uint64_t dirty_stamp_ms, uint64_t now_stamp_ms)
{
    return first_dirty <= demand->upto_index || flush_plan_budget_is_half_used(demand) ||
           (now_stamp_ms >= dirty_stamp_ms && now_stamp_ms - dirty_stamp_ms >= settings->age_ms);
}

uint64_t flush_plan_along_ms(const struct flush_settings *settings, const struct flush_demand *demand)
{
    if (demand->dirty_entries < settings->few_rows) {
        return 0;
    }
    return settings->age_ms - settings->age_ms / 4;
}

uint32_t flush_plan_locked_rows(uint32_t rows, int64_t held_us, unsigned most_ms)
{
    const uint64_t target_us = (uint64_t)most_ms * 1000;
    if (held_us <= 0) { /* the server's clock was set back */
        return FLUSH_LOCKED_ROWS_MIN;
    }
    uint64_t next = rows * target_us / (uint64_t)held_us;
    if (next > (uint64_t)rows * GROWTH_MAX) {
        next = (uint64_t)rows * GROWTH_MAX;
    }
    return next < FLUSH_LOCKED_ROWS_MIN ? FLUSH_LOCKED_ROWS_MIN : (uint32_t)next;
}
