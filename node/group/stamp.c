#include "node/group/stamp.h"

/* Monotonic time since the newest stamp; 0 if that came from disk. */
static uint64_t passed_ms(const struct stamp_clock *c, uint64_t now_ms)
{
    return c->live && now_ms > c->seen_ms ? now_ms - c->seen_ms : 0;
}

uint64_t stamp_uncorrected(const struct stamp_clock *c, uint64_t now_ms)
{
    return c->stamp_ms + passed_ms(c, now_ms);
}

void stamp_observe(struct stamp_clock *c, uint64_t stamp_ms, uint64_t now_ms, bool replaying)
{
    c->newest_ms = stamp_ms > c->newest_ms ? stamp_ms : c->newest_ms;
    if (stamp_ms < c->stamp_ms || (c->live && stamp_ms < stamp_uncorrected(c, now_ms))) {
        return;
    }
    c->stamp_ms = stamp_ms;
    c->seen_ms = now_ms;
    c->live = !replaying;
}

void stamp_advance(struct stamp_clock *c, uint64_t now_ms, uint64_t wall_ms)
{
    uint64_t stamp = stamp_uncorrected(c, now_ms);
    c->stamp_ms = wall_ms > stamp ? wall_ms : stamp;
    c->seen_ms = now_ms;
    c->live = true;
}

int64_t stamp_offset_ms(const struct stamp_clock *c, uint64_t now_ms, uint64_t wall_ms)
{
    return (int64_t)(wall_ms - stamp_uncorrected(c, now_ms));
}

uint64_t stamp_now(struct stamp_clock *c, uint64_t now_ms, uint64_t wall_ms)
{
    if (!c->live) {
        stamp_advance(c, now_ms, wall_ms);
    }
    uint64_t passed = passed_ms(c, now_ms);
    uint64_t stamp = c->stamp_ms + passed;
    if (passed >= 8) {
        int64_t offset = (int64_t)(wall_ms - stamp);
        int64_t step = (int64_t)(passed / 8);
        if (offset > 0 && offset <= STAMP_BOUND_MS) {
            stamp += (uint64_t)(offset < step ? offset : step);
        } else if (offset < 0 && -offset <= STAMP_BOUND_MS) {
            stamp -= (uint64_t)(-offset < step ? -offset : step);
        }
        /* After a long time as a follower, the correction could go below the newest stamp that has
         * applied. */
        stamp = stamp < c->newest_ms ? c->newest_ms : stamp;
        c->seen_ms = now_ms;
    } else {
        return stamp; /* an eighth of `passed` rounds to 0: keep the base, so that the time adds up */
    }
    c->stamp_ms = stamp;
    return stamp;
}
