#include "node/group/stamp.h"

enum { SLEW_DIVISOR = 8 };

/* Monotonic time since the clock's base; 0 if that came from disk. */
static uint64_t passed_ms(const struct stamp_clock *c, uint64_t now_ms)
{
    return c->live && now_ms > c->seen_ms ? now_ms - c->seen_ms : 0;
}

void stamp_observe(struct stamp_clock *c, uint64_t stamp_ms, uint64_t now_ms, bool replaying)
{
    c->newest_ms = stamp_ms > c->newest_ms ? stamp_ms : c->newest_ms;
    if (stamp_ms < c->stamp_ms + passed_ms(c, now_ms)) {
        return;
    }
    c->stamp_ms = stamp_ms;
    c->seen_ms = now_ms;
    c->live = !replaying;
}

uint64_t stamp_peek(const struct stamp_clock *c, uint64_t now_ms, uint64_t wall_ms)
{
    uint64_t passed = passed_ms(c, now_ms), slew = passed / SLEW_DIVISOR;
    uint64_t stamp = c->stamp_ms + passed;
    if (wall_ms > stamp) {
        bool jumps = !c->live || wall_ms - stamp > STAMP_STEP_MS;
        stamp = jumps || wall_ms < stamp + slew ? wall_ms : stamp + slew;
    } else if (wall_ms != 0) {
        stamp = wall_ms > stamp - slew ? wall_ms : stamp - slew;
    }
    /* After a long time as a follower, the correction could go below the newest stamp that has applied. */
    return stamp < c->newest_ms ? c->newest_ms : stamp;
}

static void stamp_rebase(struct stamp_clock *c, uint64_t stamp_ms, uint64_t now_ms)
{
    c->stamp_ms = stamp_ms;
    c->seen_ms = now_ms;
    c->live = true;
}

void stamp_advance(struct stamp_clock *c, uint64_t now_ms, uint64_t wall_ms)
{
    uint64_t stamp = stamp_peek(c, now_ms, wall_ms);
    stamp_rebase(c, wall_ms > stamp ? wall_ms : stamp, now_ms);
    c->was_set = c->was_set || wall_ms != 0;
}

uint64_t stamp_now(struct stamp_clock *c, uint64_t now_ms, uint64_t wall_ms)
{
    uint64_t stamp = stamp_peek(c, now_ms, wall_ms), passed = passed_ms(c, now_ms);
    /* While the correction rounds to 0, keep the base, so that the time adds up. */
    if (!c->live || passed >= SLEW_DIVISOR || stamp != c->stamp_ms + passed) {
        stamp_rebase(c, stamp, now_ms);
    }
    return stamp;
}

uint64_t stamp_ahead_ms(const struct stamp_clock *c, uint64_t now_ms, uint64_t wall_ms)
{
    uint64_t stamp = stamp_peek(c, now_ms, wall_ms);
    return wall_ms != 0 && stamp > wall_ms + STAMP_STEP_MS ? stamp - wall_ms : 0;
}
