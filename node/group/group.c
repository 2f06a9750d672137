/* Connects the parts of a group: creates them, gives each request and each event to its part, and drives them
 * all in the turn. group_apply.c does the same for committed log entries. */
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "node/group/database/database_reads.h"
#include "node/group/group_private.h"
#include "node/group/requests/queue/foreign.h"
#include "node/state/snapshots/snapshot_writer.h"
#include "node/state/state_recovery.h"
#include "node/state/snapshots/state_restore.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum { CLOCK_WAIT_MS = 3000 }; /* enough for three greetings to each peer */

struct group *group_create(const struct group_config *config, const struct group_env *env)
{
    struct group *group = xcalloc(1, sizeof *group);
    struct group_context *g = &group->context;
    struct request_queue *queue = &group->queue;
    group_context_init(g, config, env);
    copy_ages_init(&g->ages);

    request_queue_init(queue, g);
    request_order_init(&group->order, queue);
    flush_waiters_init(&group->flush_waiters, &g->state);
    flush_rounds_init(&group->rounds, &group->order, &group->flush_waiters);
    group->entry = (struct open_entry){.context = g,
        .order = &group->order,
        .flush_waiters = &group->flush_waiters,
        .rounds = &group->rounds};
    evaluator_init(&group->evaluator, &group->entry);
    group->scans = (struct scans){.context = g, .queue = queue};

    flush_driver_init(&group->flush, g);
    collection_loads_init(&group->collection_loads, queue);
    group->collection_loads.invalidation = &group->invalidation;
    group->preload = (struct preload){.loads = &group->collection_loads};
    large_trees_init(&group->trees, queue);
    group->sweep = (struct large_sweep){.context = g, .queue = queue};
    group->repair.queue = queue;
    group->corrections = (struct corrections){.context = g, .invalidation = &group->invalidation};
    group->read_through = (struct read_through){
        .context = g, .queue = queue, .entry = &group->entry, .collection_loads = &group->collection_loads};
    group->reloads = (struct reloads){.context = g};
    group->invalidation = (struct invalidation){.context = g};
    group->expiry = (struct expiry){.entry = &group->entry};

    group->cluster = (struct cluster_commands){.context = g};
    group->compare = (struct replica_compare){.context = g};
    group->splitter = (struct splitter){.context = g, .flush = &group->flush};
    group->admin = (struct admin){.context = g,
        .queue = queue,
        .retries = &group->flush.retries,
        .cluster = &group->cluster,
        .verifier = {.context = g, .queue = queue}};
    arena_init(&group->apply_arena);
    return group;
}

void group_destroy(struct group *group)
{
    CHECK(!group->context.leader_ready);
    request_queue_deinit(&group->queue);
    large_repair_deinit(&group->repair);
    large_trees_deinit(&group->trees);
    evaluator_deinit(&group->evaluator);
    flush_driver_deinit(&group->flush);
    collection_loads_deinit(&group->collection_loads);
    invalidation_deinit(&group->invalidation);
    copy_ages_deinit(&group->context.ages);
    group_context_deinit(&group->context);
    arena_deinit(&group->apply_arena);
    state_restore_destroy(group->restoring);
    state_restore_destroy(group->restored);
    free(group);
}

/* ---- Requests ---- */

void group_submit(struct group *group, struct group_request *request)
{
    group_wake(&group->context);
    request_queue_submit(&group->queue, request);
}

/* Refuse @r, which needs a leader, with the reason why this node does not serve. */
static void refuse_unserved(const struct group_context *g, struct group_request *r)
{
    const char *error = group_flush_error(g);
    if (!g->leader_ready) {
        request_abort(r, STATUS_NOT_LEADER, NULL);
    } else if (error == NULL) {
        request_abort(r, STATUS_UNAVAILABLE, "the cluster is being set up in the database");
    } else {
        /* Tell HALTED by the error's class, not by the session's state: a halted session leaves that state
         * for each new attempt, but keeps its error. */
        request_abort(
            r, g->flush.last_error.class == FLUSH_ERROR_HALT ? STATUS_HALTED : STATUS_UNAVAILABLE, error);
    }
}

/* Send the answer that an earlier evaluation of @r has computed, or let @r wait for the lease. */
static void send_held_answer(struct group *group, struct group_request *r)
{
    /* Count the values against the turn's work limit: a barrier can release thousands of reads at once. */
    for (uint32_t i = 0; r->op == GROUP_READ && i < r->n; i++) {
        if (r->results[i].value != NULL) {
            group->queue.ready.turn_work += r->results[i].value->len;
        }
    }
    if (!request_wait_for_lease(r)) {
        request_finish(r, r->status, r->message);
    }
}

/* Tell the watch that the node is in use. If it rests, it must first ask (change_watch.h). */
static bool request_awaits_watch(const struct group_context *g, const struct group_request *r)
{
    if (g->siblings == NULL || r->op == GROUP_ADMIN || r->op == GROUP_WAIT) {
        return false;
    }
    g->siblings->used_ms = g->now_ms;
    return g->siblings->watch_rests;
}

/* A node that has just started may lead before it knows a peer's clock. Its stamps are then as old as its
 * log, and a TTL would end when they jump. The wait is limited: the peers that count may all be down. */
static bool request_awaits_clock(struct group *group, const struct group_request *r)
{
    struct group_context *g = &group->context;
    if (g->wall_ms != 0 || g->stamps.was_set || g->now_ms >= group->clock_wait_end_ms ||
        r->op == GROUP_ADMIN) {
        return false;
    }
    group_wake_at(g, group->clock_wait_end_ms);
    return true;
}

static enum evaluated evaluate_request(void *data, struct group_request *r)
{
    struct group *group = data;
    struct group_context *g = &group->context;
    if (group_requests_are_held(g)) {
        return NO_ROOM;
    }
    request_order_begin_evaluation(&group->order, r);
    bool needs_leader = !r->stale || !(request_is_read_only(r) || r->op == GROUP_SCAN);
    if (!g->held || g->state.unproven || (needs_leader && !group_serves(g))) {
        refuse_unserved(g, r);
        return EVALUATED;
    }
    if (r->progress.answered) {
        send_held_answer(group, r);
        return EVALUATED;
    }
    if (r->is_withdrawn) {
        request_abort(r, STATUS_TIMEOUT, "the client has stopped waiting");
        return EVALUATED;
    }
    if (state_has_split(&g->state) && request_is_foreign(&g->state, r)) {
        retries_refuse_foreign(&group->evaluator.retries, r);
        return EVALUATED;
    }
    if (request_awaits_watch(g, r) || request_awaits_clock(group, r)) {
        return NO_ROOM;
    }
    switch (r->op) {
    case GROUP_READ:
    case GROUP_UPDATE:
    case GROUP_TRANSACTION:
        return evaluator_run(&group->evaluator, r);
    case GROUP_OPEN_SESSION:
        return open_entry_add_session(&group->entry, r);
    case GROUP_SCAN:
        scans_evaluate(&group->scans, r);
        break;
    case GROUP_WAIT:
        flush_waiters_evaluate(&group->flush_waiters, r);
        break;
    case GROUP_ADMIN:
        admin_evaluate(&group->admin, r);
        break;
    }
    return EVALUATED;
}

/* ---- The turn ---- */

/* The writes up to this index are flushed at once, because something waits for them. */
static uint64_t find_urgent_index(const struct group *group)
{
    if (!list_empty(&group->queue.over_budget)) {
        return group->context.state.applied_index;
    }
    uint64_t index = group->flush_waiters.upto_index;
    if (group->splitter.urgent_index > index) {
        index = group->splitter.urgent_index;
    }
    return group->queue.urgent_index > index ? group->queue.urgent_index : index;
}

/* The limits of sessions, write ids and the retention are replicated, so that all replicas drop the same
 * data. A new leader proposes those of its configuration, unless the log has them already. */
static void propose_limits(struct group *group)
{
    struct group_context *g = &group->context;
    const struct group_config *c = &g->config;
    const struct state *s = &g->state;
    if (group->limits_proposed_at_level == s->level || c->sessions_max == 0 || !group_serves(g)) {
        return;
    }
    const bool limits_ids = s->level >= LEVEL_WRITE_IDS && c->write_id_ms != 0;
    const bool has_id_limits =
        s->write_ids.window_ms == c->write_id_ms && s->write_ids.bytes_max == c->write_id_bytes;
    if ((!limits_ids || has_id_limits) && s->sessions.limits_set &&
        s->sessions.sessions_max == c->sessions_max && s->sessions.bytes_max == c->session_bytes_max &&
        s->retained.has_limits && s->retained.max_ms == c->retention_ms &&
        s->retained.max_bytes == c->retention_bytes) {
        return;
    }
    Wblog__Limits limits = WBLOG__LIMITS__INIT;
    limits.has_retention_ms = limits.has_retention_bytes = 1;
    limits.retention_ms = c->retention_ms;
    limits.retention_bytes = c->retention_bytes;
    limits.sessions_max = c->sessions_max;
    limits.session_bytes_max = c->session_bytes_max;
    limits.has_write_id_ms = limits.has_write_id_bytes = limits_ids;
    limits.write_id_ms = c->write_id_ms;
    limits.write_id_bytes = c->write_id_bytes;
    if (group_propose(g, LOG_COMMAND(LIMITS, limits, &limits), LOG_ESSENTIAL, NULL) == STATUS_OK) {
        group->limits_proposed_at_level = s->level;
    }
}

/* Free a slice of the state that the last restore has replaced. */
static void free_replaced_state(struct group *group)
{
    if (group->restored != NULL && state_restore_release(group->restored)) {
        state_restore_destroy(group->restored);
        group->restored = NULL;
    }
}

uint64_t group_turn(struct group *group, uint64_t now_ms, uint64_t wall_ms)
{
    struct group_context *g = &group->context;
    struct request_queue *queue = &group->queue;
    g->now_ms = now_ms;
    g->wall_ms = wall_ms;
    g->wake_ms = UINT64_MAX;
    queue->stopwatches.fresh = false;
    if (!g->leader_ready) {
        flush_session_stop(&g->flush);
    }
    propose_limits(group);
    invalidation_drop_outdated(&group->invalidation);

    age_wait_review(&group->evaluator.age_wait);
    budget_wait_turn(&group->evaluator.budget_wait);
    ready_queue_run(&queue->ready, g, evaluate_request, group);
    if (!group_requests_are_held(g)) {
        if (!g->config.flush_only) {
            expiry_turn(&group->expiry);
            reloads_start(&group->reloads);
            large_sweep_turn(&group->sweep);
        }
        large_repair_turn(&group->repair);
    }
    open_entry_propose_when_due(&group->entry);
    request_queue_propose_barrier(queue);
    invalidation_turn(&group->invalidation);
    copy_ages_turn(g);
    preload_turn(&group->preload);
    corrections_turn(&group->corrections);
    large_trees_turn(&group->trees);
    read_through_turn(&group->read_through);

    flush_rounds_turn(&group->rounds, group->host != NULL ? &group->host->watch : NULL);
    flush_waiters_answer(&group->flush_waiters, &group->rounds);
    splitter_turn(&group->splitter);
    flush_driver_turn(&group->flush, find_urgent_index(group));
    if (group->flush.needs_lease) {
        request_queue_want_barrier(queue); /* an idle group has nothing else that renews its lease */
    }
    replica_compare_turn(&group->compare);
    request_queue_end_turn(queue);
    free_replaced_state(group);
    if (group->restored != NULL) {
        group_wake_at(g, now_ms);
    }
    return g->wake_ms;
}

/* ---- Events of the replica ---- */

void group_on_leader_ready(struct group *group, uint64_t term, uint64_t now_ms)
{
    struct group_context *g = &group->context;
    group_wake(g);
    CHECK(!g->leader_ready);
    flush_session_stop(&g->flush); /* group_turn stops the last term's session, but may not have run yet */
    /* Cancel the loads sent as a follower: they would accept a database that lacks the newest batches. */
    request_queue_cancel_loads(&group->queue);
    copy_ages_forget(&g->ages); /* the log may have brought older copies since */
    g->leader_ready = true;
    g->term = term;
    g->ready_index = g->state.applied_index;
    g->now_ms = now_ms;
    group->limits_proposed_at_level = 0;
    group->clock_wait_end_ms = g->config.flush_only ? 0 : now_ms + CLOCK_WAIT_MS;
    large_sweep_need(&group->sweep, g->state.applied_index);
    flush_driver_on_leader_ready(&group->flush);
}

void group_on_leader_ended(struct group *group)
{
    struct group_context *g = &group->context;
    group_wake(g);
    if (!g->leader_ready) {
        return;
    }
    g->leader_ready = false;
    flush_driver_on_leader_ended(&group->flush);
    splitter_on_leader_ended(&group->splitter);
    if (g->overlay.open != NULL) { /* it was never proposed, so its writes are certainly not executed */
        list_for_each (it, next, &g->overlay.open->writers) {
            request_finish(list_entry(it, struct group_request, link), STATUS_NOT_LEADER, NULL);
        }
    }
    request_queue_on_leader_ended(&group->queue);
    flush_rounds_on_leader_ended(&group->rounds);
    collections_drop_all(&g->collections);
    copy_ages_forget(&g->ages);
    struct proposal *p;
    while ((p = overlay_abandon(&g->overlay)) != NULL) {
        proposal_destroy(p);
    }
    group->flush_waiters.upto_index = 0;
}

void group_on_barrier(struct group *group, uint64_t token)
{
    group_wake(&group->context);
    request_queue_on_barrier(&group->queue, token);
}

void group_begin_snapshot(struct group *group, struct snapshot_writer *writer, struct buf *out)
{
    snapshot_writer_begin(writer, &group->context.state, out);
}

bool group_prepare_restore(struct group *group, struct bytes snapshot, uint64_t work)
{
    if (group->restored != NULL) { /* never hold three states */
        free_replaced_state(group);
        return false;
    }
    if (group->restoring == NULL) {
        group->restoring = state_restore_begin(&group->context.state, snapshot);
    }
    return state_restore_step(group->restoring, work);
}

/* Put the state of @successor in the place of the present one, which later turns free. */
static enum status replace_state(struct group *group, struct state_restore *successor)
{
    struct group_context *g = &group->context;
    request_queue_cancel_loads(&group->queue);
    collections_drop_all(&g->collections);
    copy_ages_forget(&g->ages);
    struct state_drops drops = g->state.drops;
    uint32_t groups = g->state.slots.groups;
    enum status status = state_restore_finish(successor, &g->state);
    group->restored = successor;
    group->restoring = NULL;
    g->state.drops = drops;
    group_share_servers(g);
    if (g->state.slots.groups != groups) {
        g->cursor_epoch++;
    }
    group_filter_uncover(g);
    g->maps_changes++;
    copy_ages_on_remapped(g);
    memset(g->incremented_fields, 0, sizeof g->incremented_fields);
    return status;
}

void group_drop_outrun_keys(struct group *group, uint64_t last_batch)
{
    struct state *s = &group->context.state;
    struct buf rest = {0};
    state_snapshot_outrun(s, last_batch, &rest);
    quarantine_retries_end(&group->flush.retries);
    state_restore_destroy(group->restored);
    CHECK(group->restoring == NULL);
    CHECK(replace_state(group, state_restore_begin(s, buf_bytes(&rest))) == STATUS_OK);
    buf_deinit(&rest);
}

enum status group_on_restore(struct group *group, struct bytes snapshot)
{
    struct group_context *g = &group->context;
    group_on_leader_ended(group);
    while (!group_prepare_restore(group, snapshot, UINT64_MAX)) {
    }
    enum status status = replace_state(group, group->restoring);
    if (status == STATUS_OK) {
        stamp_observe(&g->stamps, g->state.stamp_ms, 0, true);
    }
    return status;
}

void group_set_held(struct group *group, bool held)
{
    struct group_context *g = &group->context;
    if (held == g->held) {
        return;
    }
    g->held = held;
    group_on_leader_ended(group);
    group_filter_uncover(g);
    if (held) {
        return;
    }
    flush_session_stop(&g->flush);
    state_restore_destroy(group->restoring);
    state_restore_destroy(group->restored);
    (void)replace_state(group, state_restore_begin_empty(&g->state));
    sent_batch_deinit(&group->flush.batch);
    invalidation_deinit(&group->invalidation);
    group->invalidation = (struct invalidation){.context = g};
    group->compare = (struct replica_compare){.context = g};
    group->preload.index = 0;
    g->cursor_epoch++;
    g->stamps = (struct stamp_clock){0};
    g->flush.last_error = (struct flush_error){0};
    buf_deinit(&g->encode_buf);
    arena_deinit(&group->apply_arena);
    arena_init(&group->apply_arena);
}

/* ---- Events of the database ---- */

static void group_on_loaded(void *data, uint64_t token, const struct load_result *result)
{
    struct group *group = data;
    if (token == CHANGES_TOKEN) {
        change_watch_on_answer(&group->host->watch, result->changes);
        return;
    }
    group_wake(&group->context);
    if (token == KEY_SCAN_TOKEN) {
        key_scan_on_answer(&group->host->key_scan, result);
    } else if (token == SWEEP_TOKEN) {
        large_sweep_on_listed(&group->sweep, result);
    } else if ((token & VERIFY_TOKEN) != 0) {
        verifier_on_loaded(&group->admin.verifier, token, result);
    } else if ((token & COLLECTION_TOKEN) != 0) {
        collection_loads_on_loaded(&group->collection_loads, token, result);
    } else if ((token & LISTING_TOKEN) != 0) {
        scans_on_page(&group->scans, token, result);
    } else {
        read_through_on_loaded(&group->read_through, token, result);
    }
}

static void group_on_load_failed(void *data, uint64_t token, const struct flush_error *error)
{
    struct group *group = data;
    group_wake(&group->context);
    if (strcmp(error->sqlstate, SQLSTATE_SERVER_NEW) == 0) {
        flush_session_suspect(&group->context.flush, "new connections reach another server");
    }
    if (token == CHANGES_TOKEN) {
        change_watch_on_answer(&group->host->watch, NULL);
    } else if (token == KEY_SCAN_TOKEN) {
        key_scan_on_answer(&group->host->key_scan, NULL);
    } else if (token == SWEEP_TOKEN) {
        large_sweep_on_listed(&group->sweep, NULL);
    } else if ((token & VERIFY_TOKEN) != 0) {
        verifier_on_failed(&group->admin.verifier, token, error);
    } else if ((token & COLLECTION_TOKEN) != 0) {
        collection_loads_on_failed(&group->collection_loads, token, error);
    } else if ((token & LISTING_TOKEN) != 0) {
        scans_on_page_failed(&group->scans, token, error);
    } else {
        read_through_on_failed(&group->read_through, token, error);
    }
}

static void group_on_expired_found(void *data, uint64_t token, const struct bytes *keys, uint32_t n)
{
    struct group *group = data;
    expiry_search_on_found(&group->host->expiry_search, token, keys, n);
}

const struct loader_events group_loader_events = {
    .loaded = group_on_loaded, .load_failed = group_on_load_failed, .expired_found = group_on_expired_found};

void group_set_flusher(struct group *group, void *flusher_data)
{
    CHECK(!group->context.leader_ready);
    group->context.flush.flusher_data = flusher_data;
}

void group_set_loader(struct group *group, void *loader_data)
{
    CHECK(!group->context.leader_ready);
    group->context.env.loader_data = loader_data;
}

const struct flusher_events *group_flusher_events(void)
{
    return &flush_session_events;
}

void *group_flusher_events_data(struct group *group)
{
    return &group->context.flush;
}

void group_invalidate_key(struct group *group, struct bytes key)
{
    invalidation_add_key(&group->invalidation, key);
}

void group_invalidate_all(struct group *group)
{
    collections_drop_copies_of_rows(&group->context.collections);
    invalidation_add_all(&group->invalidation);
}

void group_invalidate_table(struct group *group, uint64_t map_id)
{
    list_for_each (it, next, &group->context.collections.all) {
        struct collection *c = list_entry(it, struct collection, all);
        if ((c->map != NULL ? c->map->def->id : 0) == map_id) {
            collection_drop(&group->context.collections, c);
        }
    }
    invalidation_add_table(&group->invalidation, map_id);
}

void group_doubt_copies(struct group *group)
{
    invalidation_doubt_all(&group->invalidation);
}

/* ---- Calls of the node ---- */

void group_set_budgets(struct group *group, const struct group_config *budgets)
{
    struct group_config *c = &group->context.config;
    c->dirty_bytes_max = budgets->dirty_bytes_max;
    c->dirty_entries_max = budgets->dirty_entries_max;
    c->retention_bytes = budgets->retention_bytes;
    c->sessions_max = budgets->sessions_max;
    c->session_bytes_max = budgets->session_bytes_max;
    c->write_id_bytes = budgets->write_id_bytes;
    group->limits_proposed_at_level = 0;
    if (group->context.leader_ready) {
        group_wake(&group->context);
    }
}

void group_want_split(struct group *group, const struct group_split *split)
{
    splitter_want(&group->splitter, split);
}

void group_raise_level(struct group *group, uint32_t level)
{
    cluster_commands_raise_level(&group->cluster, level);
}

void group_propose_nodes(struct group *group, const struct cluster_nodes *next)
{
    cluster_commands_offer_nodes(&group->cluster, next);
}

void group_retry_all(struct group *group)
{
    quarantine_retries_force(&group->flush.retries);
}

void group_advance_clock(struct group *group, uint64_t now_ms, uint64_t wall_ms)
{
    group_wake(&group->context);
    stamp_advance(&group->context.stamps, now_ms, wall_ms);
}

uint64_t group_memory(const struct group *group)
{
    enum { LOAD_BYTES = 256 };
    const struct group_context *g = &group->context;
    return g->state.memory.bytes + g->state.sessions.bytes + g->state.write_ids.bytes + g->overlay.bytes +
           (uint64_t)g->loads.n * LOAD_BYTES + g->collections.bytes + g->changed_members.bytes +
           g->ages.bytes;
}

void group_count_memory(struct group *group)
{
    if (group->host != NULL) {
        group->host->memory -= group->memory_counted;
        const struct state *s = &group->context.state;
        group->memory_counted = group_memory(group) + pool_spare_bytes(s->memory.rows) +
                                pool_spare_bytes(s->memory.small_additions);
        group->host->memory += group->memory_counted;
    }
}

/* Evict collections that were not used for @idle_ms, until they take at most @keep_bytes or @bytes are free.
 * Returns what is left of @bytes. */
static uint64_t evict_idle_collections(
    struct group *group, uint64_t bytes, uint64_t idle_ms, uint64_t keep_bytes)
{
    struct group_context *g = &group->context;
    uint64_t freed;
    while (bytes > 0 && g->now_ms >= idle_ms && g->collections.ready_bytes > keep_bytes &&
           (freed = collections_evict_one(&g->collections, g->now_ms - idle_ms)) > 0) {
        bytes -= freed < bytes ? freed : bytes;
        group->evicted++;
        group_wake(g); /* to free it */
    }
    return bytes;
}

void group_evict(struct group *group, uint64_t bytes)
{
    enum { UNUSED_MS = 60000, IDLE_MS = 1000 };
    struct state *s = &group->context.state;
    bytes = evict_idle_collections(group, bytes, UNUSED_MS, 0);
    bytes = evict_idle_collections(group, bytes, IDLE_MS, s->memory.clean_bytes);
    group->evicted += state_evict(s, bytes);
    group_count_memory(group);
}

void group_evict_collections(struct group *group, uint64_t bytes)
{
    /* Spare a collection that has just been loaded, until its requests have had their turn. */
    evict_idle_collections(group, bytes, ready_queue_is_empty(&group->queue.ready) ? 0 : 1, 0);
    group_count_memory(group);
}

uint64_t group_prepare_transfer(struct group *group, uint64_t node_id)
{
    group_wake(&group->context);
    return preload_propose(&group->preload, node_id);
}

uint64_t group_prepared_index(const struct group *group)
{
    return preload_done_index(&group->preload);
}

bool group_finish_requests(struct group *group, bool give_up)
{
    group_wake(&group->context);
    return request_queue_finish_begun(&group->queue, give_up || !group->context.leader_ready);
}

/* ---- Queries ---- */

bool group_awaits_other(const struct group *group, uint32_t *other)
{
    return aside_awaits_other(&group->flush.aside, other);
}

uint32_t group_groups_known(const struct group *group)
{
    return state_groups_known(&group->context.state);
}

uint32_t group_cursor_epoch(const struct group *group)
{
    return group->context.cursor_epoch;
}

bool group_is_held(const struct group *group)
{
    return group->context.held;
}

bool group_identity(const struct group *group, struct flush_identity *out)
{
    return group_claimed_identity(&group->context, out);
}

void group_allow_takeover(struct group *group, const uint8_t cluster_id[CLUSTER_ID_BYTES], uint64_t until_ms)
{
    flush_session_allow_takeover(&group->context.flush, cluster_id, until_ms);
    group_wake(&group->context);
}

int group_schema_version(const struct group *group, uint64_t *epoch)
{
    const struct flush_session *s = &group->context.flush;
    *epoch = s->state == FLUSH_RESTING ? s->rest.epoch : s->epoch;
    return s->schema_version;
}

bool group_upgrade_is_urgent(const struct group *group)
{
    return cluster_commands_upgrade_is_urgent(&group->cluster);
}

const struct group_comparison *group_comparison(const struct group *group)
{
    return &group->compare.last;
}

bool group_flushes(const struct group *group)
{
    return group->context.flush.state == FLUSH_ACTIVE;
}

bool group_budget_is_short(const struct group *group)
{
    const struct group_context *g = &group->context;
    return group_over_budget(g, g->config.dirty_bytes_max / 4, g->config.dirty_entries_max / 4);
}

bool group_leads(const struct group *group)
{
    return group->context.leader_ready;
}

const struct state *group_state(const struct group *group)
{
    return &group->context.state;
}
