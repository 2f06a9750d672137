/* The leader's way to a split (node/state/state_split.h). Pure. proto/cluster/README.md has all
 * conditions of a split, from the planner's request on.
 *
 *   IDLE       no split is wanted, or something is in its way
 *   FLUSHING   all that is dirty is flushed without delay, while requests go on; up to three rounds
 *   DRAINING   requests are held, and the rest is flushed. Then the Split is proposed. After a second without
 *              that, the attempt is given up for some seconds
 *
 * The flush is off while the Split is in flight, and then acquires the fence again, which gives the offshoot
 * its fence row. That row is a copy of the origin's, so the origin must not write a batch or a fresh_as_of
 * before. */
#ifndef WB_NODE_SPLIT_H
#define WB_NODE_SPLIT_H

#include "node/group/database/flush_driver.h"

struct splitter {
    struct group_context *context;
    struct flush_driver *flush;
    bool wanted;
    struct group_split split;
    enum { SPLITTER_IDLE, SPLITTER_FLUSHING, SPLITTER_DRAINING } phase;
    unsigned rounds;       /* of FLUSHING, that have begun */
    uint64_t since_ms;     /* when the round or DRAINING began */
    uint64_t urgent_index; /* writes up to this index are flushed without delay; 0 while IDLE */
    uint64_t retry_at_ms;  /* until this time, the last attempt counts as SPLIT_FLUSH_SLOW */
};

/* See group_want_split. */
void splitter_want(struct splitter *s, const struct group_split *split);
/* Call this after the turn's writes were proposed, and before the turn of the flush. */
void splitter_turn(struct splitter *s);
void splitter_on_leader_ended(struct splitter *s);
enum split_obstacle splitter_obstacle(const struct splitter *s);

#endif
