/* The leader's clock for the timestamps of log entries, here called stamps. Pure.
 *
 * The next stamp is the last one plus the monotonic time since, corrected towards the wall clock by at most
 * an eighth of that time. The wall clock is that of most nodes (cluster_clock.h); 0 means unknown.
 *
 * Stamps jump to a wall clock that is more than STAMP_STEP_MS ahead, and after a start to any that is ahead.
 * They never go back: expired keys must stay expired, and the ids of events must rise. So after a step back
 * they run at seven eighths of the speed, until the wall clock has caught up. */
#ifndef WB_NODE_STAMP_H
#define WB_NODE_STAMP_H

#include <stdbool.h>
#include <stdint.h>

enum { STAMP_STEP_MS = 5000 };

struct stamp_clock {
    uint64_t stamp_ms;  /* the clock's base: a stamp that was issued here, or a later one that applied */
    uint64_t seen_ms;   /* monotonic time at that moment */
    uint64_t newest_ms; /* the newest stamp applied: no later stamp is lower */
    bool live;          /* seen_ms is valid: this process has measured it */
    bool was_set;       /* this process has advanced it to a known wall clock */
};

/* Note that a log entry with @stamp_ms was applied at @now_ms. The clock moves only forward, as the stamp is
 * from some time before @now_ms. @replaying: the entry comes from disk or a snapshot, so its age is
 * unknown. */
void stamp_observe(struct stamp_clock *c, uint64_t stamp_ms, uint64_t now_ms, bool replaying);
/* Move the clock to @wall_ms if that is ahead, however far. */
void stamp_advance(struct stamp_clock *c, uint64_t now_ms, uint64_t wall_ms);
/* Issue the stamp for now; never lower than one issued or applied before. */
uint64_t stamp_now(struct stamp_clock *c, uint64_t now_ms, uint64_t wall_ms);
/* What stamp_now would return, for queries. */
uint64_t stamp_peek(const struct stamp_clock *c, uint64_t now_ms, uint64_t wall_ms);
/* How far the stamps are ahead of the wall clock; 0 up to STAMP_STEP_MS. */
uint64_t stamp_ahead_ms(const struct stamp_clock *c, uint64_t now_ms, uint64_t wall_ms);

#endif
