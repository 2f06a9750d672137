/* Splits: the upper half of a group's slots becomes a new group, the offshoot (proto/slot.h has the order). A
 * group splits only while PostgreSQL has all of its writes, except for those in quarantine.
 *
 *   both sides inherit   the log index, the records of batches, sessions, write ids, mappings, settings and
 *                        the level
 *   each side keeps      its own retained and quarantined keys, with their additions
 *   the origin keeps     the list of nodes, level_held, `lost`, and the clean copies
 *
 * A record of a batch counts its trimmed rows on both sides, so `lost` stays an upper bound. The origin's
 * clean copies of the offshoot's keys are *foreign*: they count as outdated (state_rows.h) until they are
 * dropped. */
#ifndef WB_NODE_STATE_SPLIT_H
#define WB_NODE_STATE_SPLIT_H

#include "node/state/state.h"

/* After a split, one log entry opens at most this many sessions. */
enum { STATE_SPLIT_SESSIONS_MAX = 256 };

/* Has the group split, or is it an offshoot? */
static inline bool state_has_split(const struct state *s)
{
    return s->slots.groups != 0;
}
/* Is @key in the slots of @s? Always true unless state_has_split: the keys of other groups never reach @s. */
bool state_owns_key(const struct state *s, struct bytes key);
/* The next offshoot of @group, whose state is @s. It may be LIMIT_GROUPS or more. */
uint32_t state_next_offshoot(const struct state *s, uint32_t group);
/* Would a Split of @group into @offshoot take effect now? The next two functions require that. */
bool state_may_split(const struct state *s, uint32_t group, uint32_t offshoot);
/* Append the first snapshot of @offshoot to @out. Call this between state_apply_begin and
 * state_apply_split. */
void state_snapshot_offshoot(const struct state *s, uint32_t offshoot, struct buf *out);
/* Give up the slots of @offshoot. Then call state_drop_outdated, from cursor 0 on. */
void state_apply_split(struct state *s, uint32_t group, uint32_t offshoot);

/* The low 16 bits in the id of the @ordinal'th session of a log entry. Both sides of a split go on from one
 * log index, so these bits then contain the group. */
uint32_t state_session_ordinal(const struct state *s, uint32_t ordinal);

#endif
