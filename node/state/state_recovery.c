#include "node/state/state_recovery.h"

#include <string.h>

#include "node/state/state_internal.h"
#include "node/state/snapshots/state_snapshot.h"
#include "node/state/state_split.h"
#include "proto/base/check.h"
#include "proto/cluster/recovery.h"

/* Initialise @empty with the settings and the reported loss of @s, but without keys, batches, sessions and
 * mappings. */
static void init_without_keys(struct state *empty, const struct state *s)
{
    state_init(empty, 0);
    empty->born = empty->claimed = empty->unproven = true;
    memcpy(empty->cluster_id, s->cluster_id, CLUSTER_ID_BYTES);
    empty->group_count = s->group_count;
    empty->version_base = s->version_base;
    empty->slots = s->slots;
    empty->applied_index = s->applied_index;
    empty->stamp_ms = s->stamp_ms;
    empty->level = s->level > LEVEL_RECOVERY ? s->level : LEVEL_RECOVERY;
    empty->level_held = s->level_held;
    empty->control = s->control;
    empty->servers = s->servers;
    empty->lost.rows = s->lost.rows;
    empty->lost.stamp_ms = s->lost.stamp_ms;
    empty->lost.causes = s->lost.causes;
    empty->lost.incomplete = s->lost.incomplete;
}

static void put_with_members(
    const struct state *s, uint64_t index, const struct cluster_nodes *members, struct buf *out)
{
    struct state scalars = *s;
    scalars.applied_index = index;
    scalars.unproven = true;
    scalars.members = (struct cluster_nodes *)(uintptr_t)members;
    snapshot_put_whole(s, &(struct snapshot_draft){.out = out, .has_values = true, .offshoot = &scalars});
}

void state_snapshot_recovered(
    const struct state *s, const struct cluster_nodes *list, uint32_t group, uint32_t groups, struct buf *out)
{
    const struct placement *p = &list->placement;
    uint64_t index = p->replica_sets[group].floor.index;
    const struct cluster_nodes *members = group == 0 ? list : NULL;
    if (p->replica_sets[group].keeps_log && s->claimed && s->level >= LEVEL_RECOVERY &&
        state_next_offshoot(s, group) >= groups) {
        put_with_members(s, index, members, out);
        return;
    }
    struct state empty;
    init_without_keys(&empty, s);
    memcpy(empty.cluster_id, p->cluster_id, CLUSTER_ID_BYTES);
    empty.group_count = p->born;
    empty.version_base = p->version_base;
    if (groups > p->born) {
        empty.slots = state_slots_of(&empty, group, groups, index);
    }
    put_with_members(&empty, index, members, out);
    state_deinit(&empty);
}

bool state_is_outrun(const struct state *s, uint64_t last_batch)
{
    return s->unproven && last_batch > s->flush.newest_batch && last_batch < s->applied_index;
}

void state_snapshot_outrun(const struct state *s, uint64_t last_batch, struct buf *out)
{
    INVARIANT(s->unproven && "a group that has served keeps its keys");
    struct state empty;
    init_without_keys(&empty, s);
    empty.flush.last_batch = empty.flush.newest_batch = last_batch;
    /* One record stands for all earlier batches. If the database goes back to before it, a loss is reported,
     * although its size is not known. */
    if (last_batch > 1) {
        struct retained_batch *earlier = state_flushed_add(&empty, last_batch, 1, 0, s->stamp_ms);
        state_count_trimmed(&empty, earlier, 1, LOSS_RETENTION);
        earlier->ancestor = true;
    }
    put_with_members(&empty, s->applied_index, s->members, out);
    state_deinit(&empty);
}

/* A recovery leaves no trace but a gap in the indexes, into which the lost nodes may have gone a little. As
 * many billions of real entries look the same, which errs on the safe side. */
static bool may_span_recovery(uint64_t from, uint64_t to)
{
    return to > from && to - from > RECOVERY_FLOOR_INDEX_GAP / 4 * 3;
}

bool state_may_have_lost(const struct state *s, uint64_t index)
{
    const struct timeline *t = &s->timeline;
    if (may_span_recovery(index, s->applied_index)) {
        return true;
    }
    /* A rewind loses only writes that were in a batch by then. Other losses have no known place. */
    return s->lost.rows > 0 &&
           (t->n == 0 || (s->lost.causes & LOSS_MAPPING) != 0 || index <= t->newest[t->n - 1]);
}

bool state_database_may_be_restored(const struct state *s)
{
    return s->rewinds.n > 0 || s->version_base > 0 || may_span_recovery(0, s->applied_index);
}

/* A recovered group may not know the rows of earlier batches. And a batch that is undone for the second time
 * is not counted again, although its first loss may have been acknowledged. */
static bool rewinds_may_have_missed_rows(const struct state *s)
{
    const struct timeline *t = &s->timeline;
    for (size_t i = 0; i < t->n; i++) {
        uint64_t until = i + 1 < t->n ? t->newest[i + 1] : s->applied_index;
        if (may_span_recovery(t->resumed[i], until) || (i > 0 && t->resumed[i] <= t->newest[i - 1])) {
            return true;
        }
    }
    /* Without a recorded rewind, the loss may be one that a recovery has carried over. */
    return (s->rewinds.n > 1 && s->rewinds.n > t->n) || (t->n == 0 && may_span_recovery(0, s->applied_index));
}

uint32_t state_loss_causes(const struct state *s)
{
    return s->lost.rows > 0 && rewinds_may_have_missed_rows(s) ? s->lost.causes | LOSS_UNCOUNTED
                                                               : s->lost.causes;
}
