/* The leader's clock for the timestamps of log entries, here called stamps. Pure.
 *
 * The next stamp is the last one plus the monotonic time since. It is corrected towards the wall clock by at
 * most an eighth of that time, and not at all if the two differ by more than STAMP_BOUND_MS: a jump of the
 * wall clock must neither expire keys nor stop time. A replica that does not know the monotonic time since
 * the last stamp, because it has just started, uses the wall clock if that is ahead. */
#ifndef WB_NODE_STAMP_H
#define WB_NODE_STAMP_H

#include <stdbool.h>
#include <stdint.h>

enum { STAMP_BOUND_MS = 60 * 1000 };

struct stamp_clock {
    uint64_t stamp_ms;  /* the clock's base: a stamp that was issued here, or a later one that applied */
    uint64_t seen_ms;   /* monotonic time at that moment */
    uint64_t newest_ms; /* the newest stamp applied: no later stamp is lower */
    bool live;          /* seen_ms is valid: this process has measured it */
};

/* Note that a log entry with @stamp_ms was applied at @now_ms. The clock moves only forward, as the stamp is
 * from some time before @now_ms. @replaying: the entry comes from disk or a snapshot, so its age is
 * unknown. */
void stamp_observe(struct stamp_clock *c, uint64_t stamp_ms, uint64_t now_ms, bool replaying);
/* Move the clock to @wall_ms if that is ahead, however far. */
void stamp_advance(struct stamp_clock *c, uint64_t now_ms, uint64_t wall_ms);
/* Issue the stamp for now; never lower than one issued or applied before. */
uint64_t stamp_now(struct stamp_clock *c, uint64_t now_ms, uint64_t wall_ms);
/* The newest stamp plus the time since, for queries. Changes nothing. */
uint64_t stamp_uncorrected(const struct stamp_clock *c, uint64_t now_ms);
/* How far the wall clock is ahead of the stamps (negative: behind); beyond STAMP_BOUND_MS the nodes' clocks
 * need attention. */
int64_t stamp_offset_ms(const struct stamp_clock *c, uint64_t now_ms, uint64_t wall_ms);

#endif
