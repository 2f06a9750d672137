/* Applies committed log entries to the cache state, on every replica. On the leader that proposed an entry,
 * it also tells the part that waits for it, such as the requests with writes in the entry. */
#include <string.h>

#include "node/group/group_private.h"
#include "node/group/requests/queue/foreign.h"
#include "node/state/state_dropped.h"
#include "node/state/snapshots/snapshot_writer.h"
#include "node/state/rows/state_order.h"
#include "node/state/state_large.h"
#include "node/state/state_progress.h"
#include "node/state/state_recovery.h"
#include "node/state/rows/state_doubt.h"
#include "proto/base/check.h"
#include "proto/pb.h"

/* Did this node propose @entry in its present leadership? */
static bool entry_is_ours(const struct group_context *g, const Wblog__Entry *entry)
{
    return g->leader_ready && entry->node_id == g->config.node_id && entry->term == g->term;
}

static void apply_sessions(struct state *s, uint64_t index, const Wblog__Writes *writes)
{
    for (uint32_t i = 0; i < writes->sessions_opened; i++) {
        sessions_apply_open(&s->sessions, state_session_id(s, i));
    }
    for (size_t i = 0; i < writes->n_outcomes; i++) {
        const Wblog__Outcome *o = writes->outcomes[i];
        const struct bytes results = o->has_results ? pb_bytes(o->results) : bytes_of(NULL, 0);
        if (outcome_is_of_write_id(o->session) && s->level >= LEVEL_WRITE_IDS) {
            const struct write_id_record record = {
                {o->session, o->sequence}, (uint32_t)o->first_awaited, results};
            write_ids_apply_record(&s->write_ids, &record, s->stamp_ms);
        } else {
            sessions_apply_result(
                &s->sessions, o->session, o->sequence, o->first_awaited, index, o->status, results);
        }
    }
}

/* Prefetch the key entries of the next writes, from the @i'th on. On the proposer, prefetch their values too:
 * @ours is the pending write that belongs to the @i'th, or NULL on other nodes. */
static void prefetch_written(
    const struct state *s, const Wblog__Writes *writes, uint32_t i, const struct pending_write *ours)
{
    struct bytes keys[STATE_FETCH_MAX];
    uint32_t n = 0;
    for (; n < STATE_FETCH_MAX && i + n < writes->n_writes; n++) {
        keys[n] = pb_bytes(writes->writes[i + n]->key);
        if (ours != NULL) {
            __builtin_prefetch(ours->value, 1);
            ours = ours->next;
        }
    }
    state_fetch(s, keys, n);
}

static void apply_writes(struct group *group, uint64_t index, const Wblog__Entry *entry)
{
    struct group_context *g = &group->context;
    struct proposal *p = NULL;
    if (entry_is_ours(g, entry)) {
        p = overlay_applied(&g->overlay, entry->proposal);
        /* p is NULL if leadership has ended and begun again, in the same term, since the entry was proposed.
         * The entry's requests were then answered UNKNOWN. */
        CHECK(p == NULL || p->n_writes == entry->writes->n_writes);
    }
    const struct pending_write *ours = p == NULL ? NULL : p->first;
    for (uint32_t i = 0; i < entry->writes->n_writes; i++) {
        if (i % STATE_FETCH_MAX == 0) {
            prefetch_written(&g->state, entry->writes, i, ours);
        }
        const Wblog__Write *w = entry->writes->writes[i];
        if (g->state.writer != NULL) {
            snapshot_writer_save(g->state.writer, state_find(&g->state, pb_bytes(w->key)));
        }
        struct value *value = NULL;
        if (w->has_value) {
            value = ours != NULL ? value_ref(ours->value) : value_create(pb_bytes(w->value));
        } else if (w->has_change) {
            value = log_change_apply(&g->state, w, ours != NULL ? ours->value : NULL);
            CHECK(value != NULL && "a committed change fits the value that its key has");
        }
        struct bytes key = pb_bytes(w->key);
        const bool is_reload = (w->changed_columns & ~CHANGED_CLEARS) == 0 && !w->has_sums && !w->blind &&
                               maps_find(g->state.maps, key) != NULL;
        if (value == NULL && !w->has_changed_columns && g->state.maps != NULL) {
            /* For a mapped key, a delete without changed columns comes from a reload: another program has
             * deleted the row. */
            state_apply_row_gone(&g->state, key);
        } else if (value == NULL && g->state.maps != NULL) {
            state_apply_last_copy(&g->state, key, w->changed_columns);
        } else if (is_reload) {
            state_apply_own_copy(&g->state, key);
        }
        collections_on_row_applied(&g->collections, g->state.maps, key, value, (uint8_t)w->type, p != NULL);
        if (value != NULL && value_type_is_large(w->type)) {
            collections_on_head_applied(&g->collections, key, (uint8_t)w->type, value);
        }
        bool may_be_near_limit =
            value != NULL && (value->len >= NEAR_LIMITS_STRING_BYTES_MIN || value_type_is_large(w->type));
        state_apply_write(
            &g->state, i, key, (uint8_t)w->type, value, w->has_expires_at_ms ? w->expires_at_ms : 0);
        if (w->has_tied && w->tied) {
            state_apply_tie(&g->state, key);
        }
        if (w->spans_slots) {
            state_apply_span(&g->state, key);
        }
        if (w->has_changed_columns) {
            state_apply_changed_columns(&g->state, key, w->changed_columns);
        }
        if (w->revived) {
            state_apply_revived(&g->state, key);
        }
        if (w->has_sums || w->blind) {
            state_apply_sums(&g->state, key, pb_bytes(w->sums), w->blind);
        } else if (is_reload && !w->has_changed_columns) {
            state_apply_merged_row(&g->state, key);
        }
        loads_key_written(&g->loads, key);
        if (may_be_near_limit) {
            near_limits_note_written(g, key);
        }
        if (key_is_inner_of(key, INNER_ANCHOR)) {
            large_sweep_need(&group->sweep, index);
        }
        if (ours != NULL) {
            ours = ours->next;
        }
    }
    group->writes_applied += entry->writes->n_writes;
    apply_sessions(&g->state, index, entry->writes);
    if (p != NULL) {
        open_entry_on_applied(&group->entry, p, index);
    }
}

/* Begin a batch with the head of the queue, or with keys of the quarantine. */
static void apply_flush_begin(struct group *group, const Wblog__Entry *entry)
{
    struct group_context *g = &group->context;
    const Wblog__FlushBegin *begin = entry->flush_begin;
    struct state_batch *batch;
    if (begin->n_quarantined > 0) {
        struct bytes *keys = arena_alloc(&group->apply_arena, begin->n_quarantined * sizeof *keys);
        for (size_t i = 0; i < begin->n_quarantined; i++) {
            keys[i] = pb_bytes(begin->quarantined[i]);
        }
        batch = state_apply_flush_retry(&g->state, keys, (uint32_t)begin->n_quarantined);
    } else if (begin->has_cut && begin->cut) {
        batch = state_apply_flush_begin_cut(&g->state, begin->rows_max, begin->bytes_max);
    } else {
        batch = state_apply_flush_begin(&g->state, begin->rows_max, begin->bytes_max);
    }
    if (batch != NULL) {
        batch->term = g->state.level >= LEVEL_FLUSH_PROGRESS ? entry->term : 0;
        state_apply_order(&g->state, batch,
            &(struct state_order){.rewrites_us = begin->has_rewrites_us ? begin->rewrites_us : UINT64_MAX,
                .redeletes_us = begin->has_redeletes_us ? begin->redeletes_us : UINT64_MAX});
    }
    if (entry_is_ours(g, entry)) {
        flush_driver_on_begun(&group->flush, batch);
    }
}

/* @batch is in the database. Mark running loads of its keys as unusable, and tell the quarantines of all
 * groups, whose rows may wait for a parent row in @batch. */
static void note_flushed_rows(struct group *group, const struct state_batch *batch)
{
    struct loads *loads = &group->context.loads;
    if (loads->n > 0) {
        list_for_each (it, next, &batch->places) {
            loads_key_flushed(loads, state_entry_key(state_batch_entry(it)));
        }
    }
    if (group->host == NULL) {
        quarantine_retries_on_flushed(&group->flush.retries, batch, true);
        return;
    }
    for (uint32_t i = 0; i < group->host->siblings.n; i++) {
        struct group *other = group->host->groups[i];
        quarantine_retries_on_flushed(&other->flush.retries, batch, other == group);
    }
}

/* A row of @batch may differ from its member in the copy of a collection: if the database has not stored the
 * row @exact-ly as it was sent, or had the batch before a follower loaded the copy. */
static void note_changed_members(struct group_context *g, const struct state_batch *batch, struct bytes exact)
{
    size_t place = 0;
    list_for_each (it, next, &batch->places) {
        struct bytes key = state_entry_key(state_batch_entry(it)), member;
        const struct collection *c = collections_find_of_row(&g->collections, g->state.maps, key, &member);
        if (c != NULL && (!state_row_is_exact(exact, place) || batch->id <= c->ahead_batch)) {
            changed_members_add(&g->changed_members, g->state.maps, key);
        }
        place++;
    }
    for (const struct state_quarantine *q = NULL;
        (q = state_next_outlived_orphan(&g->state, batch, q)) != NULL;) {
        changed_members_add(&g->changed_members, g->state.maps, state_entry_key(q->entry));
    }
}

static void count_rows_written(struct group_context *g, const struct state_batch *batch)
{
    list_for_each (it, next, &batch->places) {
        const struct state_entry *e = state_batch_entry(it);
        state_entry_fetch_ahead(e);
        if (state_entry_row(e) != NULL) {
            group_table_work(g, state_entry_row(e)->map)->rows_written++;
        } else if (!key_is_inner_of(state_entry_key(e), INNER_DROPPED)) {
            group_table_work(g, NULL)->rows_written++;
        }
    }
}

static void apply_flushed(struct group *group, const Wblog__Flushed *flushed)
{
    struct group_context *g = &group->context;
    const struct state_batch *batch = state_batch_find(&g->state, flushed->batch);
    uint32_t rows = batch == NULL ? 0 : batch->rows;
    if (batch != NULL && maps_count(g->state.maps) > 0) {
        note_flushed_rows(group, batch);
    }
    if (batch != NULL && !list_empty(&g->collections.all)) {
        note_changed_members(g, batch, pb_bytes(flushed->exact));
    }
    if (batch != NULL && g->leader_ready) {
        count_rows_written(g, batch);
    }
    g->state.flush.database_clock_us = flushed->clock_us;
    if (state_apply_flushed(&g->state, flushed->batch, flushed->predecessor, pb_bytes(flushed->exact))) {
        g->state.discarded.duplicates += flushed->duplicates;
        flush_driver_on_flushed(&group->flush, rows);
    }
}

static void apply_quarantine(struct group_context *g, const Wblog__Entry *entry)
{
    const Wblog__Quarantine *q = entry->quarantine;
    for (size_t i = 0; i < q->n_faults; i++) {
        state_apply_quarantine(
            &g->state, q->batch, pb_bytes(q->faults[i]->key), q->faults[i]->sqlstate, q->faults[i]->message);
    }
    if (entry_is_ours(g, entry)) {
        flush_session_quarantined(&g->flush, q->batch, (uint32_t)q->n_faults);
    }
}

static void apply_set_aside(struct group *group, const Wblog__Entry *entry)
{
    struct group_context *g = &group->context;
    const Wblog__SetAside *aside = entry->set_aside;
    struct bytes *keys = arena_alloc(&group->apply_arena, (aside->n_keys + 1) * sizeof *keys);
    for (size_t i = 0; i < aside->n_keys; i++) {
        keys[i] = pb_bytes(aside->keys[i]);
        if (entry_is_ours(g, entry)) {
            flush_driver_on_locked(&group->flush, keys[i]);
        }
    }
    state_apply_set_aside(&g->state, aside->batch, keys, aside->n_keys);
    if (entry_is_ours(g, entry)) {
        flush_driver_on_set_aside(&group->flush, aside->batch, (uint32_t)aside->n_keys);
    }
}

static void apply_resume(struct state *s, const Wblog__Resume *resume)
{
    for (size_t i = 0; i < resume->n_keys; i++) {
        state_apply_resume(s, pb_bytes(resume->keys[i]));
    }
}

static void apply_rewind(struct group *group, const Wblog__Rewind *rewind)
{
    struct group_context *g = &group->context;
    uint64_t last_batch = rewind->last_batch;
    for (uint32_t i = 0; i < rewind->n_heads; i++) {
        const Wblog__Write *w = rewind->heads[i];
        state_apply_write(&g->state, i, pb_bytes(w->key), (uint8_t)w->type, value_create(pb_bytes(w->value)),
            w->expires_at_ms);
        loads_key_written(&g->loads, pb_bytes(w->key));
    }
    struct progress progress;
    bool recorded = last_batch < g->state.applied_index &&
                    progress_decode(pb_bytes(rewind->progress), last_batch, &progress);
    if (recorded && state_progress_fits(&g->state, &progress)) {
        state_apply_progress(&g->state, &progress);
    } else if ((recorded && g->state.unproven) || state_is_outrun(&g->state, last_batch)) {
        group_drop_outrun_keys(group, last_batch);
        return;
    } else if (state_apply_rewind(&g->state, last_batch) &&
               (maps_count(g->state.maps) > 0 || g->state.level >= LEVEL_LARGE_VALUES)) {
        state_outdate_copies(&g->state);
        invalidation_on_outdated(&group->invalidation);
    }
    if (g->state.level >= LEVEL_WHOLE_VALUES) {
        collections_drop_copies_of_rows(&g->collections);
    } else {
        collections_drop_all(&g->collections);
    }
    large_sweep_need(&group->sweep, g->state.applied_index);
    group_filter_uncover(g);
}

static void apply_control(struct state *s, const Wblog__FlushControl *c)
{
    struct state_control control = {
        .paused = c->has_paused && c->paused,
        .has_rows_per_second = c->has_rows_per_second,
        .rows_per_second = c->rows_per_second,
        .has_batch_rows = c->has_batch_rows,
        .batch_rows = c->batch_rows,
        .has_batch_bytes = c->has_batch_bytes,
        .batch_bytes = c->batch_bytes,
        .has_age_ms = c->has_age_ms,
        .age_ms = c->age_ms,
    };
    state_apply_control(s, &control);
}

/* The tree of a large value is a copy of its buckets. It must not hide what the database has instead. */
static void forget_tree_of_bucket(struct group_context *g, struct bytes key)
{
    struct collection *c = collections_find_large(&g->collections, inner_key_id(key));
    if (c != NULL && !c->large->is_staged) {
        collection_drop(&g->collections, c);
    }
}

static bool apply_forget(struct group_context *g, const Wblog__Forget *forget)
{
    bool effect = false;
    if (forget->write_ids) {
        write_ids_apply_forget(&g->state.write_ids);
    }
    for (size_t i = 0; i < forget->n_keys; i++) {
        struct bytes key = pb_bytes(forget->keys[i]->key);
        if (state_apply_forget(&g->state, key, forget->keys[i]->version)) {
            effect = true;
        }
        struct state_entry *e = state_find(&g->state, key);
        if (forget->keys[i]->version == FORGET_ANY_VERSION && e != NULL && state_entry_evictable(e)) {
            state_forget(&g->state, e);
        }
        if (key_is_inner_of(key, INNER_BUCKET)) {
            forget_tree_of_bucket(g, key);
        }
        group_filter_add(g, key);
        group_drop_copy(g, key);
        changed_members_add(&g->changed_members, g->state.maps, key);
        loads_key_written(&g->loads, key);
    }
    return effect;
}

static void apply_limits(struct state *s, const Wblog__Limits *limits)
{
    sessions_apply_limits(&s->sessions, limits->sessions_max, limits->session_bytes_max);
    if (limits->has_retention_ms && limits->has_retention_bytes) {
        state_apply_retention(s, limits->retention_ms, limits->retention_bytes);
    }
    if (limits->has_write_id_ms && s->level >= LEVEL_WRITE_IDS) {
        write_ids_apply_limits(&s->write_ids, limits->write_id_ms, limits->write_id_bytes);
    }
}

/* The writes of @key were given up, if @effect. */
static void note_dropped(struct group *group, struct bytes key, bool effect)
{
    struct group_context *g = &group->context;
    loads_key_written(&g->loads, key);
    if (effect) {
        changed_members_add(&g->changed_members, g->state.maps, key);
        flush_waiters_fail_key(&group->flush_waiters, key);
    }
}

static void apply_discard(struct group *group, const Wblog__Discard *discard)
{
    for (size_t i = 0; i < discard->n_keys; i++) {
        struct bytes key = pb_bytes(discard->keys[i]->key);
        note_dropped(group, key, state_apply_discard(&group->context.state, key, discard->keys[i]->version));
    }
}

static void note_doubted(void *group, struct bytes key)
{
    note_dropped(group, key, true);
}

static void apply_id_marks(struct group *group, const Wblog__IdMarks *ids)
{
    struct group_context *g = &group->context;
    CHECK(id_marks_decode(pb_bytes(ids->marks), &g->state.id_marks));
    if (ids->doubt != ID_DOUBT_NONE) {
        state_apply_doubt(&g->state, (enum id_doubt)ids->doubt, ids->fresh_after, note_doubted, group);
        state_outdate_copies(&g->state);
        invalidation_on_outdated(&group->invalidation);
        collections_drop_copies_of_rows(&g->collections);
        g->maps_changes++; /* a load that is under way may come from the old server */
    }
}

static void note_released(void *group, struct bytes key)
{
    note_dropped(group, key, false);
}

static void apply_incomplete(struct group *group, const Wblog__Incomplete *loss)
{
    state_apply_incomplete(
        &group->context.state, pb_bytes(loss->key), loss->version, loss->detail, note_released, group);
    note_dropped(group, pb_bytes(loss->key), loss->version != 0);
}

static bool apply_quarantine_drop(struct group *group, const Wblog__QuarantineDrop *drop)
{
    struct group_context *g = &group->context;
    struct bytes key = pb_bytes(drop->key);
    bool effect;
    if (drop->erases_records) {
        return state_apply_erasure(&g->state, key);
    }
    if (drop->has_field) {
        effect = state_apply_quarantine_drop_field(&g->state, key, drop->version, pb_bytes(drop->field));
    } else {
        effect = state_apply_quarantine_drop(&g->state, key, drop->version);
    }
    note_dropped(group, key, effect);
    return effect;
}

static void apply_maps(struct group *group, struct bytes encoded)
{
    struct group_context *g = &group->context;
    struct maps *maps = maps_decode(encoded);
    CHECK(maps != NULL || encoded.len == 0);
    if (maps_generation(maps) != maps_generation(g->state.maps)) {
        group_filter_uncover(g);
    }
    invalidation_before_remapped(&group->invalidation, maps);
    collections_remap(&g->collections, maps);
    state_apply_maps(&g->state, maps);
    /* Reset the timers that belong to the old mappings. */
    g->maps_changes++;
    copy_ages_on_remapped(g);
    memset(g->table_away_until_ms, 0, sizeof g->table_away_until_ms);
    memset(g->incremented_fields, 0, sizeof g->incremented_fields);
    group->reloads.next_at_ms = 0;
    group->read_through.resume_at_ms = 0;
    invalidation_on_outdated(&group->invalidation);
}

static void apply_reload(struct group_context *g, const Wblog__Reload *reload)
{
    for (size_t i = 0; i < reload->n_rows; i++) {
        const Wblog__ReloadedRow *row = reload->rows[i];
        const struct bytes key = pb_bytes(row->key);
        const struct state_entry *e = state_find(&g->state, key);
        struct value *value = row->has_value ? value_create(pb_bytes(row->value)) : NULL;
        /* A follower corrects no members, and the row may have left its memory when it becomes leader. */
        if (!g->leader_ready && e != NULL && state_entry_row(e) != NULL && !state_entry_dirty(e) &&
            e->version == row->old_version) {
            const uint8_t type = state_entry_row(e)->map->kind->row_type;
            collections_on_row_applied(&g->collections, g->state.maps, key, value, type, false);
        }
        state_apply_reload(&g->state, key, row->old_version, value, row->version, row->expires_at_ms);
        loads_key_written(&g->loads, key);
        changed_members_add(&g->changed_members, g->state.maps, key);
    }
}

static void apply_genesis(struct group *group, const Wblog__Entry *entry)
{
    struct group_context *g = &group->context;
    const Wblog__Genesis *genesis = entry->genesis;
    CHECK(genesis->cluster_id.len == CLUSTER_ID_BYTES);
    if (state_apply_genesis(
            &g->state, genesis->cluster_id.data, genesis->group_count, genesis->version_base)) {
        state_apply_level(&g->state, genesis->level);
    }
    if (entry_is_ours(g, entry) && level_max() > g->state.level) {
        /* The level is about to rise, so commands that need a higher one are to be repeated. */
        cluster_commands_urge_upgrade(&group->cluster);
    }
}

/* Hand the node the first snapshot of the offshoot, if it wants one. */
static void seed_offshoot(struct group_context *g, const Wblog__Split *m)
{
    struct group_split split = {.offshoot = m->offshoot, .n_voters = (unsigned)m->n_voters};
    memcpy(split.voters, m->voters, m->n_voters * sizeof *m->voters);
    if (g->env.wants_seed != NULL && g->env.wants_seed(g->env.data, &split)) {
        struct buf snapshot = {0};
        state_snapshot_offshoot(&g->state, split.offshoot, &snapshot);
        g->env.seed(g->env.data, &split, g->state.applied_index, &snapshot, g->leader_ready);
    }
}

static void apply_split(struct group *group, const Wblog__Split *split)
{
    struct group_context *g = &group->context;
    if (split->n_voters == 0 || split->n_voters > LIMIT_REPLICAS ||
        !state_may_split(&g->state, g->config.group, split->offshoot)) {
        return;
    }
    seed_offshoot(g, split);
    flush_waiters_answer(&group->flush_waiters, NULL); /* while the quarantine is whole */
    state_apply_split(&g->state, g->config.group, split->offshoot);
    foreign_requests_refuse(&group->queue);
    list_for_each (it, next, &g->collections.all) {
        struct collection *c = list_entry(it, struct collection, all);
        if (!state_owns_key(&g->state, c->key)) {
            collection_drop(&g->collections, c);
        }
    }
    invalidation_on_outdated(&group->invalidation);
    group_filter_uncover(g);
    g->cursor_epoch++;
    flush_session_stop(&g->flush); /* see admin/split.h */
}

/* The commands that concern neither keys nor the flush. */
static bool apply_cluster_command(struct group *group, const Wblog__Entry *entry, uint64_t now_ms)
{
    struct group_context *g = &group->context;
    switch (entry->command_case) {
    case WBLOG__ENTRY__COMMAND_MEMBERS:
        return state_apply_nodes(&g->state, pb_bytes(entry->members));
    case WBLOG__ENTRY__COMMAND_LEVEL:
        state_apply_level(&g->state, entry->level->level);
        break;
    case WBLOG__ENTRY__COMMAND_LEVEL_HOLD:
        state_apply_level_hold(&g->state, entry->level_hold->held);
        break;
    case WBLOG__ENTRY__COMMAND_PRELOAD:
        preload_on_applied(&group->preload, entry);
        break;
    case WBLOG__ENTRY__COMMAND_STATE_CHECK:
        replica_compare_on_check(&group->compare, entry_is_ours(g, entry), now_ms);
        break;
    case WBLOG__ENTRY__COMMAND_STATE_DIGEST:
        replica_compare_on_digest(&group->compare, entry);
        break;
    default:
        check_failed("a committed log entry has a command of a newer version", __FILE__, __LINE__);
    }
    return false;
}

/* Returns true if an operator's command has changed the state: see admin_on_applied. */
static bool apply_command(struct group *group, uint64_t index, const Wblog__Entry *entry, uint64_t now_ms)
{
    struct group_context *g = &group->context;
    bool effect = false;
    switch (entry->command_case) {
    case WBLOG__ENTRY__COMMAND_WRITES:
        apply_writes(group, index, entry);
        break;
    case WBLOG__ENTRY__COMMAND_GENESIS:
        apply_genesis(group, entry);
        break;
    case WBLOG__ENTRY__COMMAND_CLAIMED:
        state_apply_claimed(&g->state);
        break;
    case WBLOG__ENTRY__COMMAND_FLUSH_BEGIN:
        apply_flush_begin(group, entry);
        break;
    case WBLOG__ENTRY__COMMAND_FLUSHED:
        apply_flushed(group, entry->flushed);
        break;
    case WBLOG__ENTRY__COMMAND_FLUSH_ABORT:
        state_apply_flush_abort(&g->state, entry->flush_abort->from_batch);
        break;
    case WBLOG__ENTRY__COMMAND_LIMITS:
        apply_limits(&g->state, entry->limits);
        break;
    case WBLOG__ENTRY__COMMAND_QUARANTINE:
        apply_quarantine(g, entry);
        break;
    case WBLOG__ENTRY__COMMAND_SET_ASIDE:
        apply_set_aside(group, entry);
        break;
    case WBLOG__ENTRY__COMMAND_RESUME:
        apply_resume(&g->state, entry->resume);
        break;
    case WBLOG__ENTRY__COMMAND_QUARANTINE_DROP:
        effect = apply_quarantine_drop(group, entry->quarantine_drop);
        break;
    case WBLOG__ENTRY__COMMAND_DISCARD:
        apply_discard(group, entry->discard);
        break;
    case WBLOG__ENTRY__COMMAND_REWIND:
        apply_rewind(group, entry->rewind);
        if (entry->rewind->id_marks != NULL) {
            apply_id_marks(group, entry->rewind->id_marks);
        }
        break;
    case WBLOG__ENTRY__COMMAND_ID_MARKS:
        apply_id_marks(group, entry->id_marks);
        break;
    case WBLOG__ENTRY__COMMAND_INCOMPLETE:
        apply_incomplete(group, entry->incomplete);
        break;
    case WBLOG__ENTRY__COMMAND_RELEASE:
        state_apply_release(&g->state, note_released, group);
        break;
    case WBLOG__ENTRY__COMMAND_SERVERS:
        state_apply_servers(&g->state, pb_bytes(entry->servers));
        group_share_servers(g);
        break;
    case WBLOG__ENTRY__COMMAND_TRIM:
        state_apply_trim(&g->state, entry->trim->last_batch, entry->trim->rows_max);
        break;
    case WBLOG__ENTRY__COMMAND_FLUSH_CONTROL:
        apply_control(&g->state, entry->flush_control);
        break;
    case WBLOG__ENTRY__COMMAND_LOSS_ACKNOWLEDGED:
        effect = g->state.lost.rows > 0;
        state_apply_loss_acknowledged(&g->state, entry->loss_acknowledged->rows);
        break;
    case WBLOG__ENTRY__COMMAND_FORGET:
        effect = apply_forget(g, entry->forget);
        break;
    case WBLOG__ENTRY__COMMAND_MAPS:
        apply_maps(group, pb_bytes(entry->maps));
        break;
    case WBLOG__ENTRY__COMMAND_RELOAD:
        apply_reload(g, entry->reload);
        break;
    case WBLOG__ENTRY__COMMAND_SPLIT:
        apply_split(group, entry->split);
        break;
    default:
        effect = apply_cluster_command(group, entry, now_ms);
    }
    return effect;
}

bool group_may_apply(struct group *group, struct bytes raw)
{
    const struct snapshot_writer *writer = group->context.state.writer;
    if (writer == NULL) {
        return true;
    }
    Wblog__Entry *entry;
    arena_reset(&group->apply_arena);
    if (snapshot_writer_holds_all(writer) ||
        log_entry_decode(raw, &group->apply_arena, &entry) != STATUS_OK) {
        return false;
    }
    /* The frequent commands keep the rules of snapshot_writer.h. Any other waits until the queue is
     * encoded. */
    switch (entry->command_case) {
    case WBLOG__ENTRY__COMMAND_FLUSH_BEGIN:
        return !state_flush_begin_reorders(&group->context.state, entry->flush_begin->rows_max,
            entry->flush_begin->bytes_max, entry->flush_begin->cut);
    case WBLOG__ENTRY__COMMAND_WRITES:
    case WBLOG__ENTRY__COMMAND_FLUSHED:
    case WBLOG__ENTRY__COMMAND_TRIM:
    case WBLOG__ENTRY__COMMAND_RESUME:
    case WBLOG__ENTRY__COMMAND_PRELOAD:
    case WBLOG__ENTRY__COMMAND_RELOAD:
    case WBLOG__ENTRY__COMMAND_FORGET:
    case WBLOG__ENTRY__COMMAND_STATE_CHECK:
    case WBLOG__ENTRY__COMMAND_STATE_DIGEST:
        return true;
    default:
        return false;
    }
}

void group_on_apply(struct group *group, uint64_t index, struct bytes raw, uint64_t now_ms)
{
    struct group_context *g = &group->context;
    group_wake(g);
    Wblog__Entry *entry = NULL;
    arena_reset(&group->apply_arena);
    if (log_entry_decode(raw, &group->apply_arena, &entry) != STATUS_OK) {
        check_failed(
            "a committed log entry cannot be decoded: it was written by a newer version, or it is corrupt",
            __FILE__, __LINE__);
    }
    write_ids_apply_term(&g->state.write_ids, entry->term, entry->stamp_ms);
    state_apply_begin(&g->state, index, entry->stamp_ms);
    state_apply_hash(&g->state, raw);
    stamp_observe(&g->stamps, entry->stamp_ms, now_ms, now_ms == 0);
    bool effect = apply_command(group, index, entry, now_ms);
    if (entry->command_case != WBLOG__ENTRY__COMMAND_WRITES) {
        quarantine_retries_review(&group->flush.retries);
        request_queue_review_database_waits(&group->queue);
    }
    if (entry_is_ours(g, entry)) {
        flush_driver_on_applied(&group->flush, entry);
        admin_on_applied(&group->admin, index, effect);
    }
}
