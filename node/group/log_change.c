#include "node/group/log_change.h"

#include "node/state/values/value_change.h"
#include "proto/maps/maps.h"
#include "proto/pb.h"

void log_changes_init(
    struct log_changes *c, const struct state *state, const struct overlay *overlay, unsigned bytes_min)
{
    *c = (struct log_changes){.state = state,
        .overlay = overlay,
        .bytes_min = bytes_min != 0 ? bytes_min : VALUE_TRAILER_FROM_BYTES};
}

void log_changes_note_proposed(struct log_changes *c, const Wblog__Entry *entry, uint64_t index)
{
    switch (entry->command_case) {
    case WBLOG__ENTRY__COMMAND_WRITES:
    case WBLOG__ENTRY__COMMAND_FLUSH_BEGIN:
    case WBLOG__ENTRY__COMMAND_SET_ASIDE:
    case WBLOG__ENTRY__COMMAND_RESUME:
    case WBLOG__ENTRY__COMMAND_PRELOAD:
    case WBLOG__ENTRY__COMMAND_STATE_CHECK:
    case WBLOG__ENTRY__COMMAND_STATE_DIGEST:
        break;
    case WBLOG__ENTRY__COMMAND_FLUSHED: /* its batch has begun already, so queued keys stay dirty */
    case WBLOG__ENTRY__COMMAND_TRIM:
    case WBLOG__ENTRY__COMMAND_FORGET:
    case WBLOG__ENTRY__COMMAND_RELOAD:
        c->unqueued_unsafe_index = index;
        break;
    default: /* to be safe, also rare commands that remove no base, and future commands */
        c->all_unsafe_index = index;
    }
}

bool log_changes_may_encode(const struct log_changes *c, struct bytes key, const struct value *value)
{
    return value != NULL && value->len >= c->bytes_min && c->state->level >= LEVEL_LOG_CHANGES &&
           maps_find(c->state->maps, key) == NULL;
}

/* The value of @e (may be NULL), if all replicas have it. */
static struct value_base replicated_base(const struct state_entry *e)
{
    if (e == NULL || state_entry_evictable(e)) {
        return (struct value_base){0};
    }
    return (struct value_base){.value = state_entry_value(e), .version = e->version};
}

/* The value that the key of @w has on every replica just before @w applies; empty if that is not certain. */
static struct value_base certain_base(const struct log_changes *c, const struct pending_write *w)
{
    const struct state *s = c->state;
    if (c->all_unsafe_index > s->applied_index) {
        return (struct value_base){0};
    }
    const struct pending_write *older = overlay_older(c->overlay, w);
    if (older != NULL) {
        uint64_t index = older->proposal->index;
        return (struct value_base){.value = older->value,
            .version = index == 0 ? older->ordinal : state_version(s, index, older->ordinal)};
    }
    const struct state_entry *e = state_find(s, w->key);
    if (e != NULL && !state_entry_queued(e) && c->unqueued_unsafe_index > s->applied_index) {
        return (struct value_base){0};
    }
    return replicated_base(e);
}

bool log_changes_encode(const struct log_changes *c, const struct pending_write *w, struct bytes *out)
{
    if (!log_changes_may_encode(c, w->key, w->value)) {
        return false;
    }
    struct value_base base = certain_base(c, w);
    return base.value != NULL && value_change_encode(base, w->value, w->type, &w->proposal->arena, out);
}

struct value *log_change_apply(struct state *s, const Wblog__Write *w, struct value *proposed)
{
    struct value_base base = replicated_base(state_find(s, pb_bytes(w->key)));
    uint64_t version_of_first = state_version(s, s->applied_index, 0);
    if (base.version >= version_of_first && base.version - version_of_first <= UINT16_MAX) {
        base.version -= version_of_first; /* a base in the same entry is named by its ordinal */
    }
    struct value_change change;
    if (!value_change_decode(base, pb_bytes(w->change), &change)) {
        return NULL;
    }
    return proposed != NULL ? value_ref(proposed) : value_splice(base.value, change.splices, change.n);
}
