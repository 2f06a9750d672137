#include "node/group/database/invalidation.h"

#include <stdlib.h>
#include <string.h>

#include "node/group/database/reload.h"
#include "node/state/state_table.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    SWEEP_STEPS = 4096,   /* of state_table_scan, in one turn */
    DEFERRED_MAX = 65536, /* deferred keys; with more, all keys are swept */
    HEARD_UNKNOWN_MS = 1, /* the earliest time; 0 would mean that the node does not watch */
};

struct deferred_key {
    struct deferred_key *next;
    /* the applied index when it was deferred; once the flush passes that, its batch has ended */
    uint64_t index;
    uint32_t len;
    uint8_t data[];
};

static struct deferred_key *deferred_pop(struct invalidation *inv)
{
    struct deferred_key *k = inv->first;
    inv->first = k->next;
    if (inv->first == NULL) {
        inv->last = NULL;
    }
    inv->n--;
    return k;
}

static void deferred_clear(struct invalidation *inv)
{
    while (inv->first != NULL) {
        free(deferred_pop(inv));
    }
}

static void sweep_after_flush(struct invalidation *inv)
{
    struct group_context *g = inv->context;
    for (const struct deferred_key *k = inv->first; k != NULL; k = k->next) {
        changed_members_add(
            &g->changed_members, g->state.maps, bytes_of(k->data, k->len)); /* a sweep does not do this */
    }
    if (inv->first != NULL) {
        inv->one_table = false;
    }
    deferred_clear(inv); /* the sweep includes the deferred keys */
    inv->sweep_later = true;
    inv->later_index = g->state.applied_index;
}

static void deferred_push(struct invalidation *inv, const struct state_entry *e)
{
    INVARIANT(state_entry_batch(e) != NULL);
    struct group_context *g = inv->context;
    if (inv->sweep_later && !inv->one_table && inv->later_index == g->state.applied_index) {
        return;
    }
    if (inv->n == DEFERRED_MAX) {
        sweep_after_flush(inv);
        return;
    }
    struct deferred_key *k = xmalloc(sizeof *k + e->key_len);
    *k = (struct deferred_key){.index = g->state.applied_index, .len = e->key_len};
    if (e->key_len > 0) {
        memcpy(k->data, e->key, e->key_len);
    }
    if (inv->last == NULL) {
        inv->first = k;
    } else {
        inv->last->next = k;
    }
    inv->last = k;
    inv->n++;
}

/* The change may be the insert for which @q (may be NULL) waits. */
static void retry_if_row_was_missing(struct group_context *g, struct state_quarantine *q)
{
    if (q != NULL && g->leader_ready && strcmp(q->sqlstate, SQLSTATE_MISSING) == 0) {
        q->retry_now = true;
        g->state.quarantine.changes++;
    }
}

static void invalidate_entry(struct group_context *g, struct state_entry *e)
{
    if (state_entry_evictable(e)) {
        state_forget(&g->state, e);
    } else if (!state_entry_dirty(e)) {
        e->maybe_changed = true;
    } else if (state_entry_row(e) != NULL) {
        state_entry_row(e)->missing = false;
        retry_if_row_was_missing(g, state_entry_quarantine(e));
    }
}

static void invalidate_key(struct invalidation *inv, struct bytes key)
{
    struct group_context *g = inv->context;
    struct state_entry *e = state_find(&g->state, key);
    changed_members_add(&g->changed_members, g->state.maps, key);
    if (e != NULL && state_entry_batch(e) != NULL) {
        deferred_push(inv, e);
    } else if (e != NULL) {
        invalidate_entry(g, e);
    }
}

static bool sweep_spares(const struct invalidation *inv, struct bytes key)
{
    if (!inv->one_table) {
        return false;
    }
    const struct map *map = maps_find(inv->context->state.maps, key);
    return inv->map_id != (map != NULL ? map->def->id : 0);
}

/* Keys in a normal batch are left to the second sweep, which runs once state_passed_index has passed the
 * batch. That index does not wait for retries of the quarantine, so their keys are deferred one by one. */
static void sweep_invalidate_entry(struct invalidation *inv, struct state_entry *e)
{
    struct group_context *g = inv->context;
    if (!group_entry_is_swept(g, e) || sweep_spares(inv, state_entry_key(e))) {
        return;
    }
    if (inv->heard_ms != UINT64_MAX) {
        refreshes_add(g, state_entry_key(e), inv->heard_ms);
    }
    if (state_entry_batch(e) != NULL && state_entry_batch(e)->retry) {
        deferred_push(inv, e);
    } else {
        invalidate_entry(g, e);
    }
}

/* Refresh the rows in @p that the scan cannot find: the copy on which a write has built may be gone. */
static void sweep_refresh_proposal(struct invalidation *inv, const struct proposal *p)
{
    for (const struct pending_write *w = p->first; w != NULL; w = w->next) {
        if (state_find(&inv->context->state, w->key) == NULL && !sweep_spares(inv, w->key)) {
            refreshes_add(inv->context, w->key, inv->heard_ms);
        }
    }
}

static void sweep_refresh_pending(struct invalidation *inv)
{
    const struct overlay *overlay = &inv->context->overlay;
    list_for_each (it, next, &overlay->in_flight) {
        sweep_refresh_proposal(inv, list_entry(it, struct proposal, link));
    }
    if (overlay->open != NULL) {
        sweep_refresh_proposal(inv, overlay->open);
    }
}

static uint64_t node_heard_ms(const struct group_context *g)
{
    return g->siblings != NULL ? g->siblings->heard_ms : 0;
}

static void sweep_begin(struct invalidation *inv, uint64_t heard_ms)
{
    if (!inv->sweeping) {
        inv->sweeping = true;
        inv->cursor = 0;
        inv->heard_ms = heard_ms;
    } else if (!inv->again || heard_ms < inv->again_heard_ms) {
        /* Start again only after the end, or frequent calls would never let a sweep finish. */
        inv->again = true;
        inv->again_heard_ms = heard_ms;
    }
    INVARIANT(invalidation_heard_ms(inv) <= heard_ms && "the lag includes this sweep");
}

void invalidation_add_key(struct invalidation *inv, struct bytes key)
{
    struct group_context *g = inv->context;
    if (!g->held) {
        return;
    }
    group_wake(g);
    loads_invalidate_key(&g->loads, key, node_heard_ms(g));
    if (g->siblings != NULL && g->siblings->filter.watched) {
        group_filter_add(g, key);
    }
    group_drop_copy(g, key);
    changed_members_add_reported(&g->changed_members, g->state.maps, key, node_heard_ms(g));
    invalidate_key(inv, key);
    refreshes_add(g, key, node_heard_ms(g));
    reload_reported_key(g, key);
}

static void sweep_add(struct invalidation *inv, bool one_table, uint64_t map_id, uint64_t heard_ms)
{
    struct group_context *g = inv->context;
    if (!g->held) {
        return;
    }
    bool pending = inv->sweeping || inv->sweep_later;
    inv->one_table = one_table && (!pending || (inv->one_table && inv->map_id == map_id));
    inv->map_id = map_id;
    group_wake(g);
    loads_invalidate_all(&g->loads, node_heard_ms(g));
    sweep_begin(inv, heard_ms);
    if (g->state.flush.batch_count > 0) {
        sweep_after_flush(inv);
    }
}

void invalidation_add_table(struct invalidation *inv, uint64_t map_id)
{
    sweep_add(inv, true, map_id, node_heard_ms(inv->context));
}

void invalidation_add_all(struct invalidation *inv)
{
    sweep_add(inv, false, 0, node_heard_ms(inv->context));
}

/* Dirty rows may lack changes of any age. False: there are none that this node must refresh. */
static bool sweep_for_dirty_rows(struct invalidation *inv)
{
    struct group_context *g = inv->context;
    if (!g->leader_ready || node_heard_ms(g) == 0 || maps_count(g->state.maps) == 0 ||
        state_unflushed_entries(&g->state) + g->state.quarantine.n == 0) {
        return false;
    }
    sweep_add(inv, false, 0, HEARD_UNKNOWN_MS);
    g->siblings->lag_grew = true;
    return true;
}

void invalidation_doubt_all(struct invalidation *inv)
{
    inv->context->state.doubt_epoch++;
    inv->context->doubts_copies = true;
    /* A follower lays the writes of its log over a preloaded collection, even if SQL's change is newer. */
    changed_members_report_all(&inv->context->changed_members, HEARD_UNKNOWN_MS);
    if (inv->context->siblings != NULL) {
        inv->context->siblings->lag_grew = true; /* by the changed members of preloaded collections */
    }
    if (!sweep_for_dirty_rows(inv)) {
        sweep_add(inv, false, 0, UINT64_MAX);
    }
}

/* See invalidation_heard_ms. */
static uint64_t sweeps_heard_ms(const struct invalidation *inv)
{
    const uint64_t heard_ms = inv->sweeping ? inv->heard_ms : UINT64_MAX;
    return inv->again && inv->again_heard_ms < heard_ms ? inv->again_heard_ms : heard_ms;
}

uint64_t invalidation_heard_ms(const struct invalidation *inv)
{
    uint64_t heard_ms = loads_heard_ms(&inv->context->loads);
    if (refreshes_heard_ms(&inv->context->refreshes) < heard_ms) {
        heard_ms = refreshes_heard_ms(&inv->context->refreshes);
    }
    if (changed_members_heard_ms(&inv->context->changed_members) < heard_ms) {
        heard_ms = changed_members_heard_ms(&inv->context->changed_members);
    }
    return sweeps_heard_ms(inv) < heard_ms ? sweeps_heard_ms(inv) : heard_ms;
}

void invalidation_before_copied(const struct invalidation *inv, struct bytes key)
{
    if (sweeps_heard_ms(inv) != UINT64_MAX && !sweep_spares(inv, key)) {
        refreshes_add(inv->context, key, sweeps_heard_ms(inv));
    }
}

void invalidation_before_loaded(struct group_context *g, struct bytes key)
{
    struct state_entry *e = g->doubts_copies ? state_find(&g->state, key) : NULL;
    if (e != NULL && group_doubts_entry(g, e)) {
        e->doubt_epoch = g->state.doubt_epoch;
        invalidate_entry(g, e);
    }
}

/* ---- In each turn ---- */

/* Invalidate the copies whose rows may have changed during their load. This comes after the turn's requests,
 * so that those that waited for the load could still use the copy. */
static void invalidate_finished_loads(struct invalidation *inv)
{
    struct group_context *g = inv->context;
    struct load *load;
    while ((load = loads_next_invalidated(&g->loads)) != NULL) {
        changed_members_add_reported(&g->changed_members, g->state.maps, load->key, load->heard_ms);
        invalidate_key(inv, load->key);
        refreshes_add(g, load->key, load->heard_ms);
        free(load);
    }
}

/* Invalidate deferred keys whose batch has ended. A key that is in a batch even so, such as a retry of the
 * quarantine, is deferred again. */
static void invalidate_deferred(struct invalidation *inv)
{
    struct group_context *g = inv->context;
    uint64_t flushed = inv->n == 0 ? 0 : state_passed_index(&g->state);
    for (uint32_t n = inv->n; n > 0 && inv->n > 0 && inv->first->index <= flushed; n--) {
        struct deferred_key *k = deferred_pop(inv);
        invalidate_key(inv, bytes_of(k->data, k->len));
        free(k);
    }
}

/* The entries of one step of a sweep. They are collected first, as the table must not change during its
 * scan. */
struct found {
    struct state_entry **entries;
    uint32_t n, cap;
};

static void found_add(void *data, const struct state_entry *e)
{
    struct found *found = data;
    if (found->n == found->cap) {
        found->cap = found->cap == 0 ? SWEEP_STEPS : 2 * found->cap;
        found->entries = xrealloc(found->entries, found->cap * sizeof *found->entries);
    }
    /* The scan passes const entries, but they belong to this group's state, which may be changed after the
     * scan. */
    found->entries[found->n++] = (struct state_entry *)(uintptr_t)e;
}

static void sweep_continue(struct invalidation *inv)
{
    struct group_context *g = inv->context;
    if (inv->sweep_later && state_passed_index(&g->state) >= inv->later_index) {
        inv->sweep_later = false;
        sweep_begin(inv, UINT64_MAX);
    }
    if (!inv->sweeping) {
        return;
    }
    if (inv->heard_ms != UINT64_MAX) {
        sweep_refresh_pending(inv);
    }
    struct found found = {0};
    inv->cursor = state_table_scan(g->state.table, inv->cursor, SWEEP_STEPS, found_add, &found);
    for (uint32_t i = 0; i < found.n; i++) {
        sweep_invalidate_entry(inv, found.entries[i]);
    }
    free(found.entries);
    if (inv->cursor == 0) {
        inv->sweeping = inv->again;
        inv->again = false;
        inv->heard_ms = inv->again_heard_ms;
    }
    if (inv->sweeping) {
        group_wake_at(g, g->now_ms + 1);
    }
}

static void invalidate_refreshed_key(struct group_context *g, struct bytes key)
{
    struct state_entry *e = state_find(&g->state, key);
    if (e != NULL) {
        invalidate_entry(g, e);
    }
}

void invalidation_turn(struct invalidation *inv)
{
    invalidate_finished_loads(inv);
    invalidate_deferred(inv);
    refreshes_turn(inv->context, invalidate_refreshed_key);
    sweep_continue(inv);
    if (!inv->sweeping && !inv->sweep_later) {
        inv->context->doubts_copies = false;
    }
}

void invalidation_deinit(struct invalidation *inv)
{
    deferred_clear(inv);
    refreshes_deinit(&inv->context->refreshes);
}

/* ---- Copies of earlier mappings, and of keys that have gone to an offshoot ---- */

void invalidation_before_remapped(struct invalidation *inv, const struct maps *maps)
{
    if (refreshes_begin_for_a_table(inv->context->state.maps, maps)) {
        sweep_for_dirty_rows(inv);
    }
}

void invalidation_on_outdated(struct invalidation *inv)
{
    copy_ages_forget(&inv->context->ages); /* with the loads that were planned for them */
    inv->drops_outdated = true;
    inv->outdated_cursor = 0;
    if (inv->rewinds != inv->context->state.rewinds.n) {
        inv->rewinds = inv->context->state.rewinds.n;
        sweep_for_dirty_rows(inv); /* retained copies are dirty again, with columns of the lost time */
    }
}

void invalidation_drop_outdated(struct invalidation *inv)
{
    struct group_context *g = inv->context;
    if (inv->drops_outdated) {
        inv->outdated_cursor = state_drop_outdated(&g->state, inv->outdated_cursor, SWEEP_STEPS);
        inv->drops_outdated = inv->outdated_cursor != 0;
        group_wake_at(g, g->now_ms + 1);
    }
}
