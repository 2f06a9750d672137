/* Read-through: the misses of one turn are sent as one SELECT; the rows become clean entries, missing rows
 * absences. */
#include <stdlib.h>
#include <string.h>

#include "node/group/group_internal.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/pb.h"

enum { LOAD_KEYS_MAX = 1000, FORGET_KEYS_MAX = 256 };
/* How loads wait for new mappings to reach the log. */
enum { POSTPONE_MS = 20, POSTPONED_MAX = 150 };
/* For how long after a failed load a table's restated copies are used as they are. */
enum { TABLE_AWAY_MS = 1000 };

static int compare_request_numbers(const void *a, const void *b)
{
    const struct group_request *const *one = a, *const *two = b;
    return (*one)->number < (*two)->number ? -1 : (*one)->number > (*two)->number;
}

/* Move @requests to the ready list, before ready requests that came later: those may be of the same
 * connection and use the same keys. Requests that hold up later ones go to the end of the list, behind any
 * earlier ones. */
static void requests_make_ready(struct group *g, struct list *requests)
{
    size_t n = 0, i = 0;
    for (const struct list *it = requests->next; it != requests; it = it->next, n++) {
        if (group_is_of_expensive_connection(g, list_entry(it, const struct group_request, link))) {
            list_splice_front(&g->ready, &g->ready_expensive);
        }
    }
    if (n == 0) {
        return;
    }
    struct group_request **sorted = xmalloc(n * sizeof(struct group_request *));
    for (struct list *it = requests->next; it != requests; it = it->next) {
        sorted[i++] = list_entry(it, struct group_request, link);
    }
    qsort(sorted, n, sizeof(struct group_request *), compare_request_numbers);
    struct list *place = g->ready.next;
    for (i = 0; i < n; i++) {
        while (place != &g->ready &&
               list_entry(place, const struct group_request, link)->number < sorted[i]->number) {
            place = place->next;
        }
        list_remove(&sorted[i]->link);
        list_insert_before(&sorted[i]->link, list_empty(&sorted[i]->blockers) ? place : &g->ready);
        group_set_where(sorted[i], AT_READY);
    }
    free(sorted);
}

/* Finish held loads whose changed entry has left memory or is no longer stale: their requests are evaluated
 * again. */
static void loads_finish_held(struct group *g)
{
    struct list ready;
    list_init(&ready);
    list_for_each (it, next, &g->loads.held) {
        struct load *load = list_entry(it, struct load, link);
        const struct state_entry *e = state_find(&g->state, load->key);
        if (e == NULL || !e->maybe_changed || e->version != load->old_version ||
            (load->reloads && load->written)) {
            loads_finish(&g->loads, load, &ready);
        }
    }
    requests_make_ready(g, &ready);
}

static void load_batch_finish(struct group *g, struct load_batch *batch)
{
    struct list ready;
    list_init(&ready);
    list_for_each (it, next, &batch->loads) {
        loads_finish(&g->loads, list_entry(it, struct load, link), &ready);
    }
    requests_make_ready(g, &ready);
    loads_batch_free(batch);
}

/* Fail the requests that must know the key of @load. Those that only waited to keep their order become
 * ready. */
static void load_fail(struct group *g, struct load *load, enum status status, const char *message)
{
    struct list ready;
    list_init(&ready);
    while (!list_empty(&load->waits)) {
        struct load_wait *wait = list_entry(load->waits.next, struct load_wait, of_load);
        struct group_request *r = wait->request;
        if (r->load_for_order) {
            loads_forget_request(r);
            group_move(r, AT_READY, &ready);
        } else {
            group_finish(g, r, status, message); /* also removes its other waits */
        }
    }
    requests_make_ready(g, &ready);
}

static void load_batch_fail(
    struct group *g, struct load_batch *batch, enum status status, const char *message)
{
    if (batch->map != NULL && batch->maps_changes == g->tables.changes) {
        g->tables.away_until_ms[batch->map->index] = g->now_ms + TABLE_AWAY_MS;
    }
    list_for_each (it, next, &batch->loads) {
        struct load *load = list_entry(it, struct load, link);
        const struct state_entry *e = state_find(&g->state, load->key);
        if (e == NULL || !state_entry_restated(e) || !g->leader_ready ||
            !group_entry_is_usable(g, load->key)) {
            load_fail(g, load, status, message);
        }
    }
    load_batch_finish(g, batch);
}

/* The mappings or a table have changed. Ask again when the log has the new mappings. */
static void load_batch_postpone(struct group *g, struct load_batch *batch, const char *message)
{
    if (list_empty(&g->loads.postponed) && batch->maps_changes == g->tables.changes) {
        g->tables.resume_loads_at_ms = g->now_ms + POSTPONE_MS;
    }
    list_for_each (it, next, &batch->loads) {
        struct load *load = list_entry(it, struct load, link);
        if (load->postponed < POSTPONED_MAX) {
            loads_postpone(&g->loads, load);
        }
    }
    if (list_empty(&batch->loads)) {
        loads_batch_free(batch);
    } else {
        load_batch_fail(g, batch, STATUS_DATABASE_DOWN, message);
    }
}

void group_load_keys(
    struct group *g, uint64_t token, const struct map *map, const struct bytes *keys, uint32_t n)
{
    struct flush_identity id;
    CHECK(group_identity(g, &id));
    if (map == NULL) {
        g->env.loader->load(g->env.loader_data, token, &id, keys, n);
    } else {
        g->env.loader->load_table(g->env.loader_data, token, &id, map, keys, n);
    }
}

static void load_batch_send(struct group *g, struct load_batch *batch)
{
    struct bytes keys[LOAD_KEYS_MAX];
    uint32_t n = 0;
    batch->last_batch = g->state.last_batch;
    batch->maps_changes = g->tables.changes;
    if (batch->map != NULL && batch->map->def->broken != NULL) {
        load_batch_fail(g, batch, STATUS_DATABASE_DOWN, batch->map->def->broken);
        return;
    }
    list_for_each (it, next, &batch->loads) {
        keys[n++] = list_entry(it, struct load, link)->key;
    }
    g->load_selects++;
    group_load_keys(g, batch->token, batch->map, keys, n);
}

void group_send_loads(struct group *g)
{
    struct load_batch *batch;
    group_drive_invalidation(g);
    loads_finish_held(g);
    if (g->now_ms >= g->tables.resume_loads_at_ms) {
        loads_resume(&g->loads);
    } else {
        group_wake_at(g, g->tables.resume_loads_at_ms);
    }
    while (g->state.claimed && (batch = loads_next_batch(&g->loads, LOAD_KEYS_MAX, g->state.maps)) != NULL) {
        load_batch_send(g, batch);
    }
}

void group_cancel_loads(struct group *g)
{
    list_splice_back(&g->loading, &g->listing);
    list_for_each (it, next, &g->loading) {
        struct group_request *r = list_entry(it, struct group_request, link);
        group_finish(g, r, r->stale ? STATUS_UNAVAILABLE : STATUS_NOT_LEADER, NULL);
    }
    loads_cancel_all(&g->loads);
}

/* Handle the keys in @result without a usable row: those that must be loaded again, and rows that this cache
 * cannot have written. */
static void handle_unusable_rows(struct group *g, const struct load_result *result, bool mapped)
{
    for (uint32_t i = 0; i < result->later_n; i++) {
        struct load *load = loads_find(&g->loads, result->later[i]);
        if (load != NULL && list_empty(&load->waits) && !mapped) {
            load->dead = true; /* no request waits for it any more */
        } else if (load != NULL) {
            loads_restart(&g->loads, load);
        }
    }
    for (uint32_t i = 0; i < result->bad_n; i++) {
        struct load *load = loads_find(&g->loads, result->bad[i]);
        if (load != NULL) {
            load_fail(g, load, STATUS_CORRUPT,
                mapped ? "the mapped columns of this row are larger than 1 MiB, or are no UTF-8"
                       : "the database holds a row for this key that the cache cannot have written");
            load->dead = load->unusable = true;
        }
        const struct state_entry *e = state_find(&g->state, result->bad[i]);
        if (e != NULL && state_entry_row(e) != NULL) {
            list_remove(&state_entry_row(e)->reload);
        }
    }
}

/* ---- Rows that other programs changed ---- */

bool group_entry_equals_row(const struct state_entry *e, const struct load_row *row)
{
    if (row == NULL || !e->has_value) {
        return row == NULL && !e->has_value;
    }
    return (row->version == 0 || e->version == row->version) &&
           state_entry_expires_at_ms(e) == row->expires_at_ms && e->type == row->type &&
           value_same(row->type, value_bytes(state_entry_value(e)), row->value);
}

/* Update the state with @row (NULL: there is none), the database's row for the key of @load. */
static void apply_loaded_row(struct group *g, struct load *load, const struct load_row *row)
{
    struct state_entry *e = state_find(&g->state, load->key);
    if (e != NULL && state_entry_row(e) != NULL) {
        return; /* see group_reload.c */
    }
    if (e != NULL && (e->mapped || state_entry_outdated(&g->state, e))) {
        state_forget(&g->state, e);
        e = NULL;
    }
    if (e != NULL && e->maybe_changed) {
        e->maybe_changed = !group_entry_equals_row(e, row);
        load->differs = e->maybe_changed;
        load->old_version = e->version;
    } else if (row != NULL) {
        state_put_clean(&g->state, row->key, row->type, value_create(row->value), group_row_version(row),
            row->expires_at_ms);
    } else if (e == NULL) {
        state_put_absent(&g->state, load->key);
        state_find(&g->state, load->key)->null_row = load->null_row;
    }
}

/* A row that has expired is no row. */
static void note_null_rows(struct group *g, struct load_batch *batch, const struct load_result *result)
{
    list_for_each (it, next, &batch->loads) {
        list_entry(it, struct load, link)->null_row = false;
    }
    for (uint32_t i = 0; i < result->null_rows_n; i++) {
        const struct load_row *row = &result->null_rows[i];
        struct load *load = loads_find(&g->loads, row->key);
        if (load != NULL) {
            load->null_row = row->expires_at_ms == 0 || row->expires_at_ms > g->wall_ms;
        }
    }
}

/* Propose that all replicas forget their retained copies of these keys. */
static enum status propose_forget_retained(struct group *g, struct load *const *loads, uint32_t n)
{
    Wblog__ForgetKey keys[FORGET_KEYS_MAX], *list[FORGET_KEYS_MAX];
    for (uint32_t i = 0; i < n; i++) {
        wblog__forget_key__init(&keys[i]);
        keys[i].key = pb_borrow(loads[i]->key);
        keys[i].version = loads[i]->old_version;
        list[i] = &keys[i];
    }
    Wblog__Forget forget = WBLOG__FORGET__INIT;
    forget.n_keys = n;
    forget.keys = list;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_FORGET;
    entry.forget = &forget;
    uint64_t index;
    return group_propose_entry(g, &entry, 0, true, &index);
}

void group_hold_loads(struct group *g, struct load *const *loads, uint32_t n, enum status proposed)
{
    for (uint32_t i = 0; i < n; i++) {
        if (proposed == STATUS_OK) {
            loads_hold(&g->loads, loads[i]);
        } else {
            load_fail(g, loads[i], proposed, NULL);
        }
    }
}

static void forget_and_hold(struct group *g, struct load *const *loads, uint32_t n)
{
    group_hold_loads(g, loads, n, n == 0 ? STATUS_OK : propose_forget_retained(g, loads, n));
}

/* Hold loads whose row differs from the retained copy. That copy is replicated, so only a log entry can
 * remove it; the requests wait until it has applied. A follower leaves this to the leader. */
static void hold_changed_loads(struct group *g, struct load_batch *batch)
{
    struct load *loads[FORGET_KEYS_MAX];
    uint32_t n = 0;
    list_for_each (it, next, &batch->loads) {
        struct load *load = list_entry(it, struct load, link);
        if (load->differs && !load->dead && g->leader_ready) {
            loads[n++] = load;
        }
        if (n == FORGET_KEYS_MAX) {
            forget_and_hold(g, loads, n);
            n = 0;
        }
    }
    forget_and_hold(g, loads, n);
}

/* ---- Events of the loader ---- */

const char *group_check_database(struct group *g, const struct load_result *result, uint64_t last_batch)
{
    if (result->in_recovery) {
        return "the database is a standby: connect its primary";
    }
    if (result->fence_found && result->last_batch >= last_batch) {
        return NULL;
    }
    const char *why = result->fence_found ? "the database is behind what this cluster has written to it"
                                          : "the database has no fence row of this cluster";
    if (g->leader_ready) {
        flush_session_suspect(&g->session, why);
    }
    return why;
}

bool group_maps_fit_result(struct group *g, const struct load_result *result, uint32_t changes)
{
    bool same = result->maps_generation == maps_generation(g->state.maps);
    if (!same) {
        flush_session_check_maps(&g->session);
    }
    return same && changes == g->tables.changes;
}

static void group_on_loaded(void *data, uint64_t token, const struct load_result *result)
{
    struct group *g = data;
    group_wake(g);
    if ((token & ADMIN_TOKEN) != 0) {
        group_admin_loaded(g, token, result);
        return;
    }
    if ((token & LISTING_TOKEN) != 0) {
        group_listing_loaded(g, token, result);
        return;
    }
    struct load_batch *batch = loads_remove_batch(&g->loads, token);
    if (batch == NULL) {
        return; /* cancelled when its term ended */
    }
    const char *unusable = group_check_database(g, result, batch->last_batch);
    if (unusable != NULL) {
        load_batch_fail(g, batch, STATUS_DATABASE_DOWN, unusable);
        return;
    }
    /* This replica may still have to apply writes older than these rows: its readers would see time go back.
     * The rows of a batch are at most as new as the log index that is the batch's id. */
    if (!g->leader_ready && result->last_batch > g->state.applied_index) {
        load_batch_fail(g, batch, STATUS_UNAVAILABLE, "this replica is behind the database; ask the leader");
        return;
    }
    if (!group_maps_fit_result(g, result, batch->maps_changes) || group_writes_are_held(g)) {
        load_batch_postpone(
            g, batch, "the database has other mappings than the cluster: see `wbclient status`");
        return;
    }
    for (uint32_t i = 0; i < result->n; i++) {
        const struct load_row *row = &result->rows[i];
        struct load *load = loads_find(&g->loads, row->key);
        if (load != NULL) {
            load->row = row;
        }
        if (load != NULL && !load->dead) {
            apply_loaded_row(g, load, row);
        }
    }
    note_null_rows(g, batch, result);
    handle_unusable_rows(g, result, batch->map != NULL);
    list_for_each (it, next, &batch->loads) {
        struct load *load = list_entry(it, struct load, link);
        if (!load->dead && load->row == NULL) {
            apply_loaded_row(g, load, NULL);
        }
    }
    if (batch->map != NULL && g->leader_ready) {
        group_expire_loaded(g, batch);
        group_reload_rows(g, batch);
    }
    hold_changed_loads(g, batch);
    load_batch_finish(g, batch);
}

static void group_on_load_failed(void *data, uint64_t token, const struct flush_error *error)
{
    struct group *g = data;
    group_wake(g);
    if ((token & ADMIN_TOKEN) != 0) {
        group_admin_load_failed(g, token, error);
        return;
    }
    if ((token & LISTING_TOKEN) != 0) {
        group_listing_load_failed(g, token, error);
        return;
    }
    struct load_batch *batch = loads_remove_batch(&g->loads, token);
    if (batch != NULL && error->class == FLUSH_ERROR_MAPS) {
        flush_session_check_maps(&g->session);
        load_batch_postpone(g, batch, error->message);
    } else if (batch != NULL) {
        load_batch_fail(g, batch, STATUS_DATABASE_DOWN, error->message);
    }
}

const struct loader_events group_loader_events = {
    .loaded = group_on_loaded, .load_failed = group_on_load_failed, .expired_found = group_expired_found};
