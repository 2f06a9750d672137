#include "node/state/state_recovery.h"

#include <string.h>

#include "node/state/state_internal.h"
#include "node/state/snapshots/state_snapshot.h"
#include "node/state/state_split.h"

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
    empty->lost = s->lost;
    empty->lost_stamp_ms = s->lost_stamp_ms;
    empty->lost_causes = s->lost_causes;
}

static void put_with_members(
    const struct state *s, uint64_t index, const struct cluster_nodes *members, struct buf *out)
{
    struct state scalars = *s;
    scalars.applied_index = index;
    scalars.unproven = true;
    scalars.members = (struct cluster_nodes *)(uintptr_t)members;
    snapshot_put_whole(s, &(struct snapshot_draft){.out = out, .has_values = true, .child = &scalars});
}

void state_snapshot_recovered(
    const struct state *s, const struct cluster_nodes *list, uint32_t group, uint32_t groups, struct buf *out)
{
    const struct placement *p = &list->placement;
    uint64_t index = p->replica_sets[group].floor.index;
    const struct cluster_nodes *members = group == 0 ? list : NULL;
    if (p->replica_sets[group].keeps_log && s->claimed && s->level >= LEVEL_RECOVERY &&
        state_next_child(s, group) >= groups) {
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
    return s->unproven && last_batch > s->newest_batch && last_batch < s->applied_index;
}

void state_snapshot_outrun(const struct state *s, uint64_t last_batch, struct buf *out)
{
    struct state empty;
    init_without_keys(&empty, s);
    empty.last_batch = empty.newest_batch = last_batch;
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
