#include "node/state/state_split.h"

#include "node/state/state_internal.h"
#include "proto/base/check.h"

_Static_assert(LIMIT_GROUPS *STATE_SPLIT_SESSIONS_MAX <= 1 << 16, "a session's id has room for its group");

struct state_slots state_slots_of(const struct state *s, uint32_t group, uint32_t groups, uint64_t index)
{
    return (struct state_slots){.group = group,
        .groups = groups,
        .index = index,
        .range = slot_map_range((struct slot_map){s->group_count, groups}, group)};
}

bool state_owns_key(const struct state *s, struct bytes key)
{
    return !state_has_split(s) || state_slots_have(&s->slots, key);
}

uint32_t state_next_offshoot(const struct state *s, uint32_t group)
{
    CHECK(s->born);
    uint32_t width = s->group_count;
    while (width <= group || group + width < state_groups_known(s)) {
        width *= 2;
    }
    return group + width;
}

bool state_may_split(const struct state *s, uint32_t group, uint32_t offshoot)
{
    return s->claimed && s->level >= LEVEL_SPLITS && offshoot < LIMIT_GROUPS &&
           offshoot == state_next_offshoot(s, group) && state_is_flushed(s);
}

/* What both sides of a split rest on. A batch in flight would be answered to the origin alone. */
static void assert_splittable(const struct state *s, uint32_t group, uint32_t offshoot)
{
    CHECK(s->claimed && s->flush.batch_count == 0);
    CHECK(offshoot < LIMIT_GROUPS && offshoot == state_next_offshoot(s, group));
}

void state_snapshot_offshoot(const struct state *s, uint32_t offshoot, struct buf *out)
{
    assert_splittable(s, slot_origin(s->group_count, offshoot), offshoot);
    struct state scalars = *s;
    scalars.slots = state_slots_of(s, offshoot, offshoot + 1, s->applied_index);
    scalars.members = NULL;
    scalars.level_held = false;
    scalars.lost.rows = scalars.lost.stamp_ms = 0;
    scalars.lost.causes = 0;
    scalars.discarded.orphans = scalars.discarded.duplicates = 0;
    /* The id of an event is its timestamp and the leader's term. The offshoot's terms begin again, so its
     * timestamps must be later than all of the origin. */
    scalars.stamp_ms++;
    snapshot_put_whole(s, &(struct snapshot_draft){.out = out, .has_values = true, .offshoot = &scalars});
}

/* Turn @e, which is retained or in quarantine, into a foreign copy. It does not count as trimmed: the
 * offshoot has it. */
static void hand_over_entry(struct state *s, struct state_entry *e)
{
    if (state_entry_quarantine(e) != NULL) {
        state_quarantine_leave(s, e);
    }
    if (state_entry_flushed(e) != NULL) {
        state_unretain(s, e);
    }
    if (e->pin->row != NULL) {
        state_additions_release_stored(s, e->pin->row);
    }
    state_release_if_clean(s, e);
}

void state_apply_split(struct state *s, uint32_t group, uint32_t offshoot)
{
    assert_splittable(s, group, offshoot);
    struct slot_range whole = state_slots_of(s, group, offshoot, 0).range;
    struct slot_range given = state_slots_of(s, offshoot, offshoot + 1, 0).range;
    s->slots = state_slots_of(s, group, offshoot + 1, s->applied_index);
    CHECK(s->slots.range.first == whole.first && s->slots.range.end == given.first &&
          given.end == whole.end && "each slot stays with exactly one side");
    s->has_foreign = true;
    list_for_each (link, tmp, &s->quarantine.rows) {
        struct state_entry *e = list_entry(link, struct state_quarantine, link)->entry;
        if (!state_slots_have(&s->slots, state_entry_key(e))) {
            hand_over_entry(s, e);
        }
    }
    list_for_each (record, next_record, &s->retained.batches) {
        list_for_each (link, tmp, &list_entry(record, struct retained_batch, link)->places) {
            struct state_entry *e = state_retained_entry(link);
            state_entry_fetch_ahead(e);
            if (!state_slots_have(&s->slots, state_entry_key(e))) {
                hand_over_entry(s, e);
            }
        }
    }
}

uint32_t state_session_ordinal(const struct state *s, uint32_t ordinal)
{
    return s->slots.group * STATE_SPLIT_SESSIONS_MAX + ordinal;
}
