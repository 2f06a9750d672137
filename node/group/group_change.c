/* Writes that go into the log as a change (value_change.h) instead of a whole value.
 *
 * Requests and the overlay know whole values only. The leader chooses the form at the moment when it proposes
 * the entry. Then all that will apply before the entry is known: it has applied, or this leader has proposed
 * it. The base is the key's newest write among these. Every replica has it as long as the key is dirty or
 * retained, also after a snapshot. So a write is whole if a command in flight could end that:
 *
 *   in flight                      the base is pending or queued    only batched, quarantined or retained
 *   Flushed, Trim, Forget, Reload  change                           whole
 *   QuarantineDrop, Maps           whole                            whole
 *
 * Mapped keys are always whole: Reload and Maps alter their values. */
#include "node/group/group_internal.h"
#include "node/state/value_change.h"
#include "proto/pb.h"

void group_change_note_proposed(struct group *g, const Wblog__Entry *entry, uint64_t index)
{
    switch (entry->command_case) {
    case WBLOG__ENTRY__COMMAND_WRITES:
    case WBLOG__ENTRY__COMMAND_FLUSH_BEGIN:
    case WBLOG__ENTRY__COMMAND_SET_ASIDE:
    case WBLOG__ENTRY__COMMAND_RESUME:
    case WBLOG__ENTRY__COMMAND_STATE_CHECK:
    case WBLOG__ENTRY__COMMAND_STATE_DIGEST:
        break;
    case WBLOG__ENTRY__COMMAND_FLUSHED: /* its FlushBegin has applied: what is queued now is not in it */
    case WBLOG__ENTRY__COMMAND_TRIM:
    case WBLOG__ENTRY__COMMAND_FORGET:
    case WBLOG__ENTRY__COMMAND_RELOAD:
        g->unqueued_unsafe_index = index;
        break;
    default: /* also rare commands that are harmless, and future ones */
        g->all_unsafe_index = index;
    }
}

static bool may_be_change(const struct group *g, struct bytes key, const struct value *value)
{
    unsigned bytes_min = g->config.change_bytes_min != 0 ? g->config.change_bytes_min : VALUE_LARGE_BYTES;
    return value != NULL && value->len >= bytes_min && g->state.level >= LEVEL_TABLES &&
           maps_find(g->state.maps, key) == NULL;
}

size_t group_change_spared_bytes(const struct group *g, struct bytes key, const struct value *old)
{
    return may_be_change(g, key, old) ? old->len : 0;
}

/* The value of @e (may be NULL), if all replicas have it. */
static struct value_base replicated_base(const struct state_entry *e)
{
    if (e == NULL || state_entry_evictable(e)) {
        return (struct value_base){0};
    }
    return (struct value_base){.value = state_entry_value(e), .version = e->version};
}

/* What the key of @w will have on every replica when @w applies, if that is certain. */
static struct value_base certain_base(const struct group *g, const struct pending_write *w)
{
    const struct state *s = &g->state;
    if (g->all_unsafe_index > s->applied_index) {
        return (struct value_base){0};
    }
    const struct pending_write *older = overlay_older(&g->overlay, w);
    if (older != NULL) {
        uint64_t index = older->proposal->index;
        return (struct value_base){.value = older->value,
            .version = index == 0 ? older->ordinal : s->version_base + (index << 16 | older->ordinal)};
    }
    const struct state_entry *e = state_find(s, w->key);
    if (e != NULL && !state_entry_queued(e) && g->unqueued_unsafe_index > s->applied_index) {
        return (struct value_base){0};
    }
    return replicated_base(e);
}

bool group_change_encode(const struct group *g, const struct pending_write *w, struct bytes *out)
{
    if (!may_be_change(g, w->key, w->value)) {
        return false;
    }
    struct value_base base = certain_base(g, w);
    return base.value != NULL && value_change_encode(base, w->value, w->type, &w->proposal->arena, out);
}

struct value *group_change_apply(struct state *s, const Wblog__Write *w, struct value *proposed)
{
    struct value_base base = replicated_base(state_find(s, pb_bytes(w->key)));
    uint64_t version_of_first = s->version_base + (s->applied_index << 16);
    if (base.version >= version_of_first && base.version - version_of_first <= UINT16_MAX) {
        base.version -= version_of_first; /* see Write.change in log.proto */
    }
    struct value_change change;
    if (!value_change_decode(base, pb_bytes(w->change), &change)) {
        return NULL;
    }
    return proposed != NULL ? value_ref(proposed) : value_splice(base.value, change.splices, change.n);
}
