#include "node/group/key_lookup.h"

static bool view_is_leaders(enum key_view view)
{
    return view == VIEW_NEWEST || view == VIEW_WRITER;
}

/* Does @e show what the database has, or will have after the flush? */
static bool entry_is_current(const struct group_context *g, const struct state_entry *e)
{
    if (e == g->absence) {
        return true;
    }
    if (group_doubts_entry(g, e)) {
        return false; /* another program may have written the row: see database/invalidation.h */
    }
    if (state_entry_outdated(&g->state, e)) {
        return false; /* the copy was made under earlier mappings */
    }
    if (state_entry_needs_reload(e)) {
        /* PostgreSQL stored the row differently than it was sent. While it cannot be reloaded, a complete
         * copy is better than an error. */
        return !state_entry_row(e)->incomplete && group_table_is_away(g, state_entry_row(e)->map);
    }
    return true;
}

/* Will the flush overwrite the expiry that the row of @e has in the database? */
static bool entry_has_unflushed_expiry(const struct state_entry *e)
{
    const struct state_row *row = state_entry_row(e);
    return row != NULL &&
           ((row->changed | row->batched) & (CHANGED_EXPIRY | CHANGED_DELETED | CHANGED_EXPIRED)) != 0;
}

/* The state of a key whose expiry, in @k->now, has passed. */
static enum key_state state_of_expired(
    const struct group_context *g, struct bytes key, const struct key_lookup *k)
{
    if (k->pending == NULL && k->entry->mapped && !entry_has_unflushed_expiry(k->entry)) {
        return KEY_MAYBE_EXPIRED;
    }
    /* A mapped key always needs the delete, or its next value would inherit the columns of the expired row.
     * Any other key is gone for all future leaders once a committed timestamp is past its expiry. */
    if (maps_find(g->state.maps, key) != NULL || k->now.expires_at_ms > g->state.stamp_ms) {
        return KEY_EXPIRED;
    }
    return KEY_ABSENT;
}

static struct transaction_value value_of_pending(const struct state *s, const struct pending_write *w)
{
    struct transaction_value v = {.value = w->value, .type = w->type, .expires_at_ms = w->expires_at_ms};
    if (w->proposal->index != 0) {
        v.version_known = true;
        v.version = state_version(s, w->proposal->index, w->ordinal);
    }
    return v;
}

static struct transaction_value value_of_entry(const struct state_entry *e)
{
    return (struct transaction_value){.value = state_entry_value(e),
        .type = e->type,
        .expires_at_ms = state_entry_expires_at_ms(e),
        .version_known = true,
        .version = e->version};
}

/* Is the value of the key in @k known? */
static bool lookup_knows_value(const struct group_context *g, const struct key_lookup *k, enum key_view view)
{
    if (k->pending != NULL) {
        return !k->pending->blind;
    }
    if (k->entry == NULL) {
        return false;
    }
    return view == VIEW_STALE ? !state_entry_blind(k->entry) : entry_is_current(g, k->entry);
}

static void lookup_collection(
    const struct group_context *g, struct bytes key, enum key_view view, struct key_lookup *out)
{
    enum { TERM_SHIFT = 42, GROUP_SHIFT = 34 };
    struct collection *c = view_is_leaders(view) ? collections_find(&g->collections, key) : NULL;
    *out = (struct key_lookup){.state = KEY_NOT_LOADED, .now.version_known = true, .entry = g->absence};
    if (c != NULL && c->state == COLLECTION_READY) {
        out->state = c->value != NULL ? KEY_PRESENT : KEY_ABSENT;
        out->collection = c;
        out->now.value = c->value;
        out->now.type = c->map->kind->key_type;
        /* A client can WATCH under one leader, and EXEC under the next, or in an offshoot, whose terms begin
         * again. */
        uint64_t leader = (g->term << TERM_SHIFT) + ((uint64_t)g->state.slots.group << GROUP_SHIFT);
        out->now.version = UINT64_C(1) << 62 | (leader + c->version) % (UINT64_C(1) << 62);
    }
}

void key_lookup(const struct group_context *g, struct bytes key, enum key_view view, uint64_t stamp_ms,
    struct key_lookup *out)
{
    const struct maps *maps = g->state.maps;
    if (maps_is_stream_or_event(maps, key)) {
        *out = (struct key_lookup){.state = KEY_ABSENT, .now.version_known = true, .entry = g->absence};
        return;
    }
    if (maps != NULL && maps->any_collections && maps_find_collection(maps, key) != NULL) {
        lookup_collection(g, key, view, out);
        return;
    }
    out->collection = NULL;
    out->entry = state_find(&g->state, key);
    out->pending = view_is_leaders(view) ? overlay_find(&g->overlay, key) : NULL;
    /* A key that is being loaded stays unknown: else a request could overtake one that waits for the load. */
    if (out->entry == NULL && out->pending == NULL &&
        ((group_filter_lacks(g, key) && loads_find(&g->loads, key) == NULL) ||
            key_is_inner_of(key, INNER_TREE))) {
        out->entry = g->absence;
    }
    if (!lookup_knows_value(g, out, view)) {
        out->state = out->pending == NULL && state_entry_lacks_row(out->entry) ? KEY_ABSENT : KEY_NOT_LOADED;
        out->now = (struct transaction_value){.version_known = true};
        return;
    }
    out->now = out->pending != NULL ? value_of_pending(&g->state, out->pending) : value_of_entry(out->entry);

    bool expired = out->now.expires_at_ms != 0 && out->now.expires_at_ms <= stamp_ms;
    if (out->now.value != NULL && !expired) {
        out->state = KEY_PRESENT;
        return;
    }
    out->state = KEY_ABSENT;
    if (out->now.value != NULL && view != VIEW_STALE) {
        out->state = state_of_expired(g, key, out);
    }
    /* A missing key keeps the version of its last write, by which WATCH notices a delete. */
    out->now =
        (struct transaction_value){.version_known = out->now.version_known, .version = out->now.version};
    if (out->pending == NULL && out->entry->null_row) {
        const uint64_t expires_at_ms = state_entry_row_expires_at_ms(out->entry);
        out->now.null_row = expires_at_ms == 0 || expires_at_ms > stamp_ms;
        out->state = !out->now.null_row && view == VIEW_WRITER ? KEY_MAYBE_EXPIRED : KEY_ABSENT;
    }
}
