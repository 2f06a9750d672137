#include "node/group/database/read_through.h"

#include "node/group/database/database_reads.h"
#include "node/group/database/expiry.h"
#include "node/group/database/invalidation.h"
#include "node/group/database/reload.h"
#include "node/group/requests/rows/revived_rows.h"
#include "proto/base/check.h"

enum {
    LOAD_KEYS_MAX = 1000, /* in one SELECT */
    GATHER_MS = 2,        /* see loads_may_gather */
    /* After a failed load, further loads from the table are expected to fail this long. */
    TABLE_AWAY_MS = 1000,
};

/* Finish the held loads whose outdated copy has been removed or replaced. Their requests are evaluated
 * again. */
static void loads_finish_held(struct read_through *t)
{
    struct group_context *g = t->context;
    struct list ready;
    list_init(&ready);
    list_for_each (it, next, &g->loads.held) {
        struct load *load = list_entry(it, struct load, link);
        const struct state_entry *e = state_find(&g->state, load->key);
        /* A load that ended before its Reload would invalidate the copy too early: the Reload would then put
         * the outdated row in, for good. */
        bool done = load->reloads ? g->state.applied_index >= load->held_for_index
                                  : e == NULL || !e->maybe_changed || e->version != load->old_version;
        if (done) {
            changed_members_wake(&g->changed_members, load->key);
            loads_finish(&g->loads, load, &ready);
        }
    }
    request_queue_end_loads(t->queue, &ready);
}

static void load_batch_finish(struct read_through *t, struct load_batch *batch)
{
    struct group_context *g = t->context;
    struct list ready;
    list_init(&ready);
    if (batch->map != NULL && batch->maps_changes == g->maps_changes) {
        copy_ages_on_loads_ended(g, batch->map);
    }
    list_for_each (it, next, &batch->loads) {
        changed_members_wake(&g->changed_members, list_entry(it, struct load, link)->key);
        loads_finish(&g->loads, list_entry(it, struct load, link), &ready);
    }
    request_queue_end_loads(t->queue, &ready);
    loads_batch_free(batch);
}

/* The load of @key has failed. Can its requests be answered by the key filter, or from the leader's copy? */
static bool copy_stands_in(struct group_context *g, struct bytes key)
{
    if (group_filter_lacks(g, key) && state_find(&g->state, key) == NULL) {
        return true;
    }
    if (!g->leader_ready) {
        return false;
    }
    struct key_lookup k;
    key_lookup(g, key, VIEW_APPLIED, group_stamp(g), &k);
    return !key_must_load(&k) && state_entry_needs_reload(k.entry);
}

static void load_batch_fail(
    struct read_through *t, struct load_batch *batch, enum status status, const char *message)
{
    struct group_context *g = t->context;
    if (batch->map != NULL && batch->maps_changes == g->maps_changes) {
        g->table_away_until_ms[batch->map->index] = g->now_ms + TABLE_AWAY_MS;
    }
    list_for_each (it, next, &batch->loads) {
        struct load *load = list_entry(it, struct load, link);
        if (!copy_stands_in(g, load->key)) {
            request_queue_fail_load(t->queue, load, status, message);
        }
    }
    load_batch_finish(t, batch);
}

/* The database has other mappings, tables or batches than the state. Send the loads again a little later,
 * when the log may have caught up. Loads that were postponed too often fail with @message. */
static void load_batch_postpone(struct read_through *t, struct load_batch *batch, const char *message)
{
    struct group_context *g = t->context;
    if (list_empty(&g->loads.postponed) && batch->maps_changes == g->maps_changes) {
        t->resume_at_ms = g->now_ms + LOAD_POSTPONE_MS;
    }
    list_for_each (it, next, &batch->loads) {
        struct load *load = list_entry(it, struct load, link);
        if (load->postponed < LOAD_POSTPONED_MAX) {
            loads_postpone(&g->loads, load);
        }
    }
    if (list_empty(&batch->loads)) {
        loads_batch_free(batch);
    } else {
        load_batch_fail(t, batch, STATUS_DATABASE_DOWN, message);
    }
}

static void load_batch_send(struct read_through *t, struct load_batch *batch)
{
    struct group_context *g = t->context;
    struct bytes keys[LOAD_KEYS_MAX];
    uint32_t n = 0;
    batch->last_batch = g->state.flush.last_batch;
    batch->rewinds = g->state.rewinds.n;
    batch->maps_changes = g->maps_changes;
    if (batch->map != NULL &&
        !batch->map->kind->read_back) { /* the loads began under other mappings; nothing reads this table */
        load_batch_finish(t, batch);
        return;
    }
    if (batch->map != NULL && batch->map->def->broken != NULL) {
        load_batch_fail(t, batch, STATUS_DATABASE_DOWN, batch->map->def->broken);
        return;
    }
    if (batch->map != NULL) {
        copy_ages_on_loads_sent(g, batch->map);
    }
    list_for_each (it, next, &batch->loads) {
        struct load *load = list_entry(it, struct load, link);
        load->sent = (struct load_time){g->now_ms, t->queue->last_number};
        keys[n++] = load->key;
    }
    t->selects++;
    t->gather_until_ms = g->now_ms + GATHER_MS;
    database_load_keys(g, batch->token, batch->map, keys, n);
}

/* Whether the fresh loads should wait for more. A SELECT costs the database as much as ten keys, and would
 * only queue behind the previous SELECT. The wait is short, because the previous SELECT may be for a locked
 * table, or the database may be far away. */
static bool loads_may_gather(const struct read_through *t)
{
    const struct loads *l = &t->context->loads;
    return l->fresh_n > 0 && l->fresh_n < LOAD_KEYS_MAX && loads_last_batch_is_pending(l) &&
           t->context->now_ms < t->gather_until_ms;
}

void read_through_turn(struct read_through *t)
{
    struct group_context *g = t->context;
    struct load_batch *batch;
    loads_finish_held(t);
    if (g->now_ms >= t->resume_at_ms) {
        loads_resume(&g->loads);
    } else {
        group_wake_at(g, t->resume_at_ms);
    }
    collection_loads_turn(t->collection_loads);
    if (loads_may_gather(t)) {
        group_wake_at(g, t->gather_until_ms);
        return;
    }
    while (g->state.claimed && (batch = loads_next_batch(&g->loads, LOAD_KEYS_MAX, g->state.maps)) != NULL) {
        load_batch_send(t, batch);
    }
}

/* Handle the keys in @result without a usable row: `later` did not fit into the answer, and are loaded again;
 * `bad` are rows that this cache cannot hold. */
static void handle_unusable_rows(struct read_through *t, const struct load_result *result, bool mapped)
{
    struct group_context *g = t->context;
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
            request_queue_fail_load(t->queue, load, STATUS_CORRUPT,
                mapped ? "the mapped columns of this row are larger than 1 MiB, or are no UTF-8"
                       : "the database holds a row for this key that the cache cannot have written");
            load->dead = load->unusable = true;
        }
        struct bytes member;
        struct collection *copy =
            collections_find_of_row(&g->collections, g->state.maps, result->bad[i], &member);
        if (copy != NULL) {
            collection_drop(&g->collections, copy); /* it cannot be corrected; its next load says why */
        }
        struct state_entry *e = state_find(&g->state, result->bad[i]);
        if (e != NULL && state_entry_row(e) != NULL) {
            list_remove(&state_entry_row(e)->reload);
        } else if (e != NULL && map_has_max_age(maps_find(g->state.maps, result->bad[i]))) {
            state_forget(&g->state, e); /* it cannot be confirmed; the next load says why */
        }
    }
}

/* Has a load that only checks the age of the clean copy @e (may be NULL) found it unchanged? Then the copy
 * keeps its version, which a client may WATCH, and its rank for the eviction. */
static bool copy_is_confirmed(
    const struct group_context *g, const struct state_entry *e, const struct load_row *row)
{
    return row != NULL && state_entry_present(e) && !state_entry_outdated(&g->state, e) &&
           map_has_max_age(maps_find(g->state.maps, row->key)) && database_row_equals_entry(row, e);
}

/* Update the state with @row (NULL: there is none), the database's row for the key of @load. */
static void apply_loaded_row(struct group_context *g, struct load *load, const struct load_row *row)
{
    if (!state_owns_key(&g->state, load->key)) {
        return;
    }
    invalidation_before_loaded(g, load->key);
    struct state_entry *e = state_find(&g->state, load->key);
    if (e != NULL && state_entry_row(e) != NULL) {
        return; /* a dirty or retained copy of a mapped row: see reload.h */
    }
    if (overlay_find(&g->overlay, load->key) == NULL) {
        copy_ages_confirm(g, load);
    }
    if (copy_is_confirmed(g, e, row)) {
        return;
    }
    if (e != NULL && (e->mapped || state_entry_outdated(&g->state, e))) {
        INVARIANT(!state_entry_dirty(e) && state_entry_flushed(e) == NULL && "a load replaces only a copy");
        state_forget(&g->state, e);
        e = NULL;
    }
    if (e != NULL && e->maybe_changed) {
        e->maybe_changed = !database_row_equals_entry(row, e);
        load->differs = e->maybe_changed;
        load->old_version = e->version;
    } else if (row != NULL) {
        state_put_clean(&g->state, row->key, row->type, value_create(row->value), database_row_version(row),
            row->expires_at_ms);
    } else if (e == NULL && load_found_null_value(load)) {
        state_put_null_row(&g->state, load->key, load->null_expires_at_ms);
    } else if (e == NULL) {
        state_put_absent(&g->state, load->key);
        state_find(&g->state, load->key)->type = load->absence;
    }
}

/* Mark the loads of keys that do not exist although their row does, because its mapped value is NULL, or
 * because it is marked as deleted. */
static void note_null_rows(
    struct group_context *g, struct load_batch *batch, const struct load_result *result)
{
    list_for_each (it, next, &batch->loads) {
        struct load *load = list_entry(it, struct load, link);
        load->null_row = false;
        load->null_expires_at_ms = 0;
        load->absence = 0;
        load->hidden_value = bytes_of(NULL, 0);
    }
    for (uint32_t i = 0; i < result->null_rows_n; i++) {
        const struct load_row *row = &result->null_rows[i];
        struct load *load = loads_find(&g->loads, row->key);
        const bool has_expired = row->expires_at_ms != 0 && row->expires_at_ms <= g->wall_ms;
        if (load != NULL && row->hidden) {
            load->hidden_value = row->value;
            load->absence = has_expired ? ABSENCE_LAPSED : ABSENCE_HIDDEN;
        } else if (load != NULL) {
            load->null_row = !has_expired;
            load->null_expires_at_ms = row->expires_at_ms;
        }
    }
}

static void store_loaded_rows(
    struct read_through *t, struct load_batch *batch, const struct load_result *result)
{
    struct group_context *g = t->context;
    INVARIANT(
        result->last_batch >= batch->last_batch && "the rows have all that was flushed before the load");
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
    handle_unusable_rows(t, result, batch->map != NULL);
    list_for_each (it, next, &batch->loads) {
        struct load *load = list_entry(it, struct load, link);
        revived_rows_on_load(g, load);
        if (!load->dead && load->row == NULL) {
            apply_loaded_row(g, load, NULL);
        }
    }
}

/* ---- Events of the loader ---- */

void read_through_on_loaded(struct read_through *t, uint64_t token, const struct load_result *result)
{
    struct group_context *g = t->context;
    struct load_batch *batch = loads_remove_batch(&g->loads, token);
    if (batch == NULL) {
        return; /* cancelled when its term ended */
    }
    if (result->in_recovery) {
        group_filter_note_outage(g);
    }
    const char *unusable = database_check_result(g, result, batch->last_batch);
    if (unusable != NULL) {
        load_batch_fail(t, batch, STATUS_DATABASE_DOWN, unusable);
        return;
    }
    /* A follower that is behind the database would first show these rows, and then apply older writes over
     * them: its readers would see time go back. A batch's id is a log index, and none of its rows is
     * newer. */
    if (!g->leader_ready && result->last_batch > g->state.applied_index) {
        load_batch_fail(t, batch, STATUS_UNAVAILABLE, "this replica is behind the database; ask the leader");
        return;
    }
    if (!database_check_maps(g, result, batch->maps_changes) || group_requests_are_held(g)) {
        load_batch_postpone(
            t, batch, "the database has other mappings than the cluster: see `wbclient status`");
        return;
    }
    /* Such rows may be gone, and the leader cannot tell which additions they contain. */
    if (batch->rewinds != g->state.rewinds.n || (batch->map != NULL && database_is_ahead(g, result))) {
        load_batch_postpone(t, batch, DATABASE_AHEAD_MESSAGE);
        return;
    }
    store_loaded_rows(t, batch, result);
    if (batch->map != NULL && g->leader_ready) {
        expiry_on_loaded(t->entry, batch);
        reload_rows(t->entry, batch, result->last_batch);
    }
    if (g->leader_ready) {
        reload_forget_differing(t->queue, batch);
    }
    load_batch_finish(t, batch);
}

void read_through_on_failed(struct read_through *t, uint64_t token, const struct flush_error *error)
{
    struct group_context *g = t->context;
    struct load_batch *batch = loads_remove_batch(&g->loads, token);
    if (batch != NULL && error->class == FLUSH_ERROR_MAPS) {
        if (batch->map != NULL && batch->maps_changes == g->maps_changes) {
            g->ages.misfit_maps |= UINT64_C(1) << batch->map->index;
        }
        flush_session_check_maps(&g->flush);
        load_batch_postpone(t, batch, error->message);
    } else if (batch != NULL) {
        if (batch->map == NULL && error->class != FLUSH_ERROR_ROW) {
            group_filter_note_outage(g);
        }
        load_batch_fail(t, batch, STATUS_DATABASE_DOWN, error->message);
    }
}
