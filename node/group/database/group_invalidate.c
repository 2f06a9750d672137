/* Invalidation: another program may have changed a row, or any row, so this replica's copies of it must not
 * answer reads any more.
 *
 * - A clean copy is dropped.
 * - A retained copy is replicated state. It is marked stale, which counts as not in memory, until a load has
 *   compared it with the row (group_load.c).
 * - A queued key is left alone: the flush will overwrite the other program's change.
 * - A key in a batch in flight may already be committed, before that change, and would then become clean with
 *   an old value. So its invalidation is deferred until the batch has ended.
 *
 * To invalidate all rows, a sweep visits the whole table, a part in each turn, and a second time when the
 * batches in flight have ended. */
#include <stdlib.h>
#include <string.h>

#include "node/group/group_internal.h"
#include "node/state/state_table.h"
#include "proto/base/alloc.h"

enum {
    SWEEP_STEPS = 4096,   /* in one turn */
    DEFERRED_MAX = 65536, /* deferred keys; with more, all keys are swept */
};

struct deferred_key {
    struct deferred_key *next;
    uint64_t index; /* applied when the key was invalidated: once F is here, the batch has ended */
    uint32_t len;
    uint8_t data[];
};

struct state_entry *group_find_fresh(const struct group *g, struct bytes key)
{
    struct state_entry *e = state_find(&g->state, key);
    if (e == NULL || e->maybe_changed || state_entry_outdated(&g->state, e)) {
        return NULL;
    }
    return state_entry_restated(e) &&
                   (state_entry_row(e)->incomplete || !group_table_is_away(g, state_entry_row(e)->map))
               ? NULL
               : e;
}

static struct deferred_key *deferred_pop(struct invalidation *inv)
{
    struct deferred_key *k = inv->first;
    inv->first = k->next;
    inv->last = inv->first == NULL ? NULL : inv->last;
    inv->n--;
    return k;
}

static void deferred_clear(struct invalidation *inv)
{
    while (inv->first != NULL) {
        free(deferred_pop(inv));
    }
}

static void sweep_after_flush(struct group *g)
{
    deferred_clear(&g->invalidation); /* the sweep includes them */
    g->invalidation.sweep_later = true;
    g->invalidation.later_index = g->state.applied_index;
}

static void deferred_push(struct group *g, const struct state_entry *e)
{
    struct invalidation *inv = &g->invalidation;
    if (inv->sweep_later && inv->later_index == g->state.applied_index) {
        return;
    }
    if (inv->n == DEFERRED_MAX) {
        sweep_after_flush(g);
        return;
    }
    struct deferred_key *k = xmalloc(sizeof *k + e->key_len);
    *k = (struct deferred_key){.index = g->state.applied_index, .len = e->key_len};
    if (e->key_len > 0) {
        memcpy(k->data, e->key, e->key_len);
    }
    *(inv->last == NULL ? &inv->first : &inv->last->next) = k;
    inv->last = k;
    inv->n++;
}

static void invalidate_entry(struct group *g, struct state_entry *e)
{
    if (state_entry_evictable(e)) {
        state_forget(&g->state, e);
    } else if (!state_entry_dirty(e)) {
        e->maybe_changed = true;
    }
}

static void invalidate_key(struct group *g, struct bytes key)
{
    struct state_entry *e = state_find(&g->state, key);
    if (e != NULL && state_entry_batch(e) != NULL) {
        deferred_push(g, e);
    } else if (e != NULL) {
        invalidate_entry(g, e);
    }
}

/* Keys in a normal batch are left to the sweep that follows when F has come. F does not wait for retries of
 * the quarantine, so their keys are deferred one by one. */
static void sweep_invalidate_entry(struct group *g, struct state_entry *e)
{
    if (state_entry_batch(e) != NULL && state_entry_batch(e)->retry) {
        deferred_push(g, e);
    } else {
        invalidate_entry(g, e);
    }
}

static void sweep_begin(struct invalidation *inv)
{
    if (inv->sweeping) {
        /* Start again only after the end, or frequent calls would never let a sweep finish. */
        inv->again = true;
    } else {
        inv->sweeping = true;
        inv->cursor = 0;
    }
}

void group_invalidate_key(struct group *g, struct bytes key)
{
    group_wake(g);
    loads_invalidate_key(&g->loads, key);
    invalidate_key(g, key);
}

void group_invalidate_all(struct group *g)
{
    group_wake(g);
    loads_invalidate_all(&g->loads);
    sweep_begin(&g->invalidation);
    if (g->state.batch_count > 0) {
        sweep_after_flush(g);
    }
}

/* ---- In each turn ---- */

/* Invalidate keys that were invalidated during their load, now that their requests have been answered. */
static void invalidate_finished_loads(struct group *g)
{
    struct load *load;
    while ((load = loads_next_invalidated(&g->loads)) != NULL) {
        invalidate_key(g, load->key);
        free(load);
    }
}

/* Invalidate deferred keys whose batch has ended. If F has passed but the key is still in a batch, that is a
 * retry of the quarantine: the key is deferred again. */
static void invalidate_deferred(struct group *g)
{
    struct invalidation *inv = &g->invalidation;
    uint64_t flushed = inv->n == 0 ? 0 : state_passed_index(&g->state);
    for (uint32_t n = inv->n; n > 0 && inv->n > 0 && inv->first->index <= flushed; n--) {
        struct deferred_key *k = deferred_pop(inv);
        invalidate_key(g, bytes_of(k->data, k->len));
        free(k);
    }
}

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
    /* The state is ours, so its entries may be changed. */
    found->entries[found->n++] = (struct state_entry *)(uintptr_t)e;
}

static void sweep_continue(struct group *g)
{
    struct invalidation *inv = &g->invalidation;
    if (inv->sweep_later && state_passed_index(&g->state) >= inv->later_index) {
        inv->sweep_later = false;
        sweep_begin(inv);
    }
    if (!inv->sweeping) {
        return;
    }
    struct found found = {0};
    inv->cursor = state_table_scan(g->state.table, inv->cursor, SWEEP_STEPS, found_add, &found);
    for (uint32_t i = 0; i < found.n; i++) {
        sweep_invalidate_entry(g, found.entries[i]);
    }
    free(found.entries);
    if (inv->cursor == 0) {
        inv->sweeping = inv->again;
        inv->again = false;
    }
    if (inv->sweeping) {
        group_wake_at(g, g->now_ms + 1);
    }
}

void group_drive_invalidation(struct group *g)
{
    invalidate_finished_loads(g);
    invalidate_deferred(g);
    sweep_continue(g);
}

void group_invalidation_deinit(struct group *g)
{
    deferred_clear(&g->invalidation);
}
