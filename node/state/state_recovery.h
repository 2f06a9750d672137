/* The state of a group that `wbclient recover` has given a new start (proto/cluster/recovery.h).
 *
 * Its seed is *unproven*: the database may have newer rows than the seed, so the group serves no request.
 * Its leader acquires the fence, and then proposes
 *
 *   Rewind    if the fence row has a batch that the state has not flushed. The state takes that batch as its
 *             last one, and keeps the keys that the batch's record shows to be unwritten (state_progress.h).
 *             Without a record that fits, it drops all keys and sessions. No old value overwrites a newer
 *             row, and nothing is added to a counter twice
 *   Claimed   when the batches in flight are settled, and the state has the database's mappings */
#ifndef WB_NODE_STATE_RECOVERY_H
#define WB_NODE_STATE_RECOVERY_H

#include "node/state/state.h"

/* Append the seed of @group, whose row in @list names this node as the seeder, to @out. @groups groups exist.
 * If the row keeps the log, @s has applied all of it. The seed has no keys nevertheless if @s has missed a
 * split: the offshoot may have written them since. */
void state_snapshot_recovered(const struct state *s, const struct cluster_nodes *list, uint32_t group,
    uint32_t groups, struct buf *out);

/* Must @s drop its keys, if the fence row names @last_batch? */
bool state_is_outrun(const struct state *s, uint64_t last_batch);
/* Append what is left of @s then to @out. */
void state_snapshot_outrun(const struct state *s, uint64_t last_batch, struct buf *out);

/* May the write at @index be lost, although the flush has passed it? A loss of rows counts until an operator
 * acknowledges it; a recovery counts for ever. */
bool state_may_have_lost(const struct state *s, uint64_t index);
/* May the database ever have been restored? The time before an adoption or a recovery is not known. */
bool state_database_may_be_restored(const struct state *s);
/* state.lost.causes, with LOSS_UNCOUNTED if state.lost.rows is no upper bound. */
uint32_t state_loss_causes(const struct state *s);

#endif
