#include "node/group/database/flush_driver.h"

#include <stdlib.h>
#include <string.h>

#include "node/group/collections/large_repair.h"
#include "node/group/database/heartbeat.h"
#include "node/state/rows/state_order.h"
#include "node/state/rows/state_doubt.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/pb.h"

enum { PROPOSE_AGAIN_MS = 10 }; /* after the log has refused a command */
enum { COALESCING_MS = 5000 };

void flush_driver_init(struct flush_driver *d, struct group_context *g)
{
    *d = (struct flush_driver){.context = g,
        .due = {.context = g, .retries = &d->retries},
        .aside.context = g,
        .retries.context = g};
}

void flush_driver_deinit(struct flush_driver *d)
{
    sent_batch_deinit(&d->batch);
    aside_deinit(&d->aside);
}

void flush_driver_on_leader_ready(struct flush_driver *d)
{
    struct group_context *g = d->context;
    uint8_t new_cluster_id[CLUSTER_ID_BYTES]; /* used only if the cluster turns out to be new */
    d->commands_in_flight = 0;
    g->env.random(g->env.data, new_cluster_id, sizeof new_cluster_id);
    const uint8_t *given = g->config.new_cluster_id;
    flush_session_start(&g->flush, g->term, given != NULL ? given : new_cluster_id, g->now_ms);
}

/* The session is stopped only in the next turn, so that an event that has arrived already still counts. */
void flush_driver_on_leader_ended(struct flush_driver *d)
{
    if (d->batch.encoding != NULL) {
        sent_batch_deinit(&d->batch);
    }
    quarantine_retries_end(&d->retries);
    d->context->age = (struct flush_age){0};
    d->coalescing = (struct coalescing){0};
}

/* ---- The session's commands ---- */

static enum status propose_genesis(struct group_context *g, const struct flush_identity *identity)
{
    Wblog__Genesis genesis = WBLOG__GENESIS__INIT;
    genesis.cluster_id = pb_borrow(bytes_of(identity->cluster_id, CLUSTER_ID_BYTES));
    genesis.group_count = identity->group_count;
    genesis.version_base = identity->version_base;
    genesis.has_level = g->config.genesis_level > LEVEL_MIN;
    genesis.level = g->config.genesis_level;
    return group_propose(g, LOG_COMMAND(GENESIS, genesis, &genesis), LOG_ESSENTIAL, NULL);
}

static enum status propose_flushed(struct group_context *g, const struct flush_command *command)
{
    Wblog__Flushed flushed = WBLOG__FLUSHED__INIT;
    flushed.batch = command->batch;
    flushed.predecessor = command->predecessor;
    struct flush_outcome outcome = flush_session_outcome(&g->flush, command->batch);
    flushed.has_duplicates = outcome.duplicates > 0;
    flushed.duplicates = outcome.duplicates;
    flushed.exact = pb_borrow(outcome.exact);
    flushed.has_exact = flushed.exact.len > 0;
    flushed.has_clock_us = g->state.level >= LEVEL_DELETE_ORDER;
    flushed.clock_us = (uint64_t)command->clock_us;
    return group_propose(g, LOG_COMMAND(FLUSHED, flushed, &flushed), LOG_ESSENTIAL, NULL);
}

/* Propose the mappings that the session has read from the database. */
static enum status propose_maps(struct group_context *g)
{
    if (overlay_has_open_entry(&g->overlay)) {
        return STATUS_AGAIN; /* its writes were checked under the old mappings, so they must apply first */
    }
    struct bytes encoded = g->flush.maps != NULL ? g->flush.maps->encoded : bytes_from_text("");
    return group_propose(g, LOG_COMMAND(MAPS, maps, pb_borrow(encoded)), LOG_ESSENTIAL, &g->hold);
}

/* Propose a REWIND or ID_MARKS. */
static enum status propose_new_database(struct group_context *g, const struct flush_command *command)
{
    struct log_mark *hold = group_rewind_holds_requests(g) ? &g->hold : NULL;
    if (hold != NULL && overlay_has_open_entry(&g->overlay)) {
        return STATUS_AGAIN; /* its writes may build on rows that are gone, which the rewind must insert */
    }
    bool rewinds = command->kind == FLUSH_COMMAND_REWIND;
    struct id_marks marks = g->state.id_marks;
    struct buf encoded = {0};
    Wblog__IdMarks ids = WBLOG__ID_MARKS__INIT;
    ids.doubt = id_marks_follow(&marks, &g->flush.ids, rewinds);
    ids.has_fresh_after = ids.doubt == ID_DOUBT_NEW_ROWS && !rewinds && g->state.level >= LEVEL_FRESH_IDS;
    ids.fresh_after = g->fresh_after;
    id_marks_encode(&marks, &encoded);
    CHECK(!encoded.failed);
    ids.marks = pb_borrow(buf_bytes(&encoded));
    Wblog__Rewind rewind = WBLOG__REWIND__INIT;
    uint8_t room[PROGRESS_BYTES_MAX];
    rewind.last_batch = command->batch;
    rewind.has_progress = command->with_progress;
    rewind.progress = pb_borrow(progress_encode(&g->flush.progress, room));
    rewind.id_marks = state_guards_ids(&g->state, g->flush.maps) && encoded.len > 0 && !command->with_progress
                          ? &ids
                          : NULL;
    struct arena arena;
    arena_init(&arena);
    if (rewinds && !g->state.unproven) {
        large_repair_add_heads(g, &arena, &rewind);
    }
    enum status status = group_propose(g,
        rewinds ? LOG_COMMAND(REWIND, rewind, &rewind) : LOG_COMMAND(ID_MARKS, id_marks, &ids), LOG_ESSENTIAL,
        hold);
    arena_deinit(&arena);
    buf_deinit(&encoded);
    return status;
}

static enum status propose_servers(struct group_context *g)
{
    struct buf encoded = {0};
    servers_encode(&g->siblings->servers, &encoded);
    CHECK(!encoded.failed);
    enum status status =
        group_propose(g, LOG_COMMAND(SERVERS, servers, pb_borrow(buf_bytes(&encoded))), LOG_ESSENTIAL, NULL);
    buf_deinit(&encoded);
    return status;
}

static void add_fault(
    Wblog__Quarantine *quarantine, struct arena *arena, struct bytes key, char *sqlstate, char *message)
{
    Wblog__Fault *fault = arena_alloc(arena, sizeof *fault);
    wblog__fault__init(fault);
    fault->key = pb_borrow(key);
    fault->sqlstate = sqlstate;
    fault->message = message;
    quarantine->faults[quarantine->n_faults++] = fault;
}

/* @command names a range of the session's faults. If it names none, the whole batch was refused: then all
 * rows that were sent go into quarantine, with the error of that refusal. */
static enum status propose_quarantine(struct group_context *g, const struct flush_command *command)
{
    struct state_batch *refused = command->n == 0 ? state_batch_find(&g->state, command->batch) : NULL;
    struct arena arena;
    arena_init(&arena);
    Wblog__Quarantine quarantine = WBLOG__QUARANTINE__INIT;
    quarantine.batch = command->batch;
    size_t faults_max = refused != NULL ? refused->rows : command->n;
    quarantine.faults = arena_alloc(&arena, (faults_max + 1) * sizeof(Wblog__Fault *));
    for (uint32_t i = 0; i < command->n; i++) {
        struct flush_session_fault *f = &g->flush.isolation.faults[command->first + i];
        add_fault(&quarantine, &arena, bytes_of(f->key, f->key_len), f->sqlstate, f->message);
    }
    if (refused != NULL) {
        struct flush_error *error = &g->flush.limits.condemned_by;
        list_for_each (it, next, &refused->places) {
            const struct state_entry *e = state_batch_entry(it);
            if (!state_entry_sends_nothing(&g->state, e)) {
                add_fault(&quarantine, &arena, state_entry_key(e), error->sqlstate, error->message);
            }
        }
    }
    enum status status =
        group_propose(g, LOG_COMMAND(QUARANTINE, quarantine, &quarantine), LOG_ESSENTIAL, NULL);
    arena_deinit(&arena);
    return status;
}

static enum status propose_set_aside(struct group_context *g, const struct flush_command *command)
{
    Wblog__SetAside aside = WBLOG__SET_ASIDE__INIT;
    aside.batch = command->batch;
    aside.n_keys = command->n;
    aside.keys = xmalloc(command->n * sizeof *aside.keys);
    for (uint32_t i = 0; i < command->n; i++) {
        const struct flush_session_fault *f = &g->flush.isolation.faults[command->first + i];
        aside.keys[i] = pb_borrow(bytes_of(f->key, f->key_len));
    }
    enum status status = group_propose(g, LOG_COMMAND(SET_ASIDE, set_aside, &aside), LOG_ESSENTIAL, NULL);
    free(aside.keys);
    return status;
}

static enum status propose_flush_command(struct flush_driver *d, const struct flush_command *command)
{
    struct group_context *g = d->context;
    switch (command->kind) {
    case FLUSH_COMMAND_GENESIS:
        return propose_genesis(g, &command->identity);
    case FLUSH_COMMAND_CLAIMED: {
        Wblog__Claimed claimed = WBLOG__CLAIMED__INIT;
        return group_propose(g, LOG_COMMAND(CLAIMED, claimed, &claimed), LOG_ESSENTIAL, NULL);
    }
    case FLUSH_COMMAND_BEGIN: {
        Wblog__FlushBegin begin = WBLOG__FLUSH_BEGIN__INIT;
        begin.rows_max = command->rows_max;
        begin.bytes_max = command->bytes_max;
        begin.has_cut = begin.cut = command->cut;
        return aside_propose_begin(&d->aside, &begin);
    }
    case FLUSH_COMMAND_FLUSHED:
        return propose_flushed(g, command);
    case FLUSH_COMMAND_ABORT: {
        Wblog__FlushAbort aborted = WBLOG__FLUSH_ABORT__INIT;
        aborted.from_batch = command->batch;
        return group_propose(g, LOG_COMMAND(FLUSH_ABORT, flush_abort, &aborted), LOG_ESSENTIAL, NULL);
    }
    case FLUSH_COMMAND_REWIND:
    case FLUSH_COMMAND_ID_MARKS:
        return propose_new_database(g, command);
    case FLUSH_COMMAND_MAPS:
        return propose_maps(g);
    case FLUSH_COMMAND_SERVERS:
        return propose_servers(g);
    case FLUSH_COMMAND_RETRY:
        return quarantine_retries_propose(&d->retries, &d->aside, command->rows_max);
    case FLUSH_COMMAND_QUARANTINE:
        return propose_quarantine(g, command);
    case FLUSH_COMMAND_SET_ASIDE:
        return propose_set_aside(g, command);
    }
    CHECK(!"a kind of flush command");
    return STATUS_INTERNAL;
}

/* ---- The turn ---- */

static void make_flush_view(struct flush_driver *d, uint64_t awaited_index, struct flush_view *view)
{
    struct group_context *g = d->context;
    const struct state *s = &g->state;
    *view = (struct flush_view){.born = s->born,
        .claimed = s->claimed,
        .unproven = s->unproven,
        .last_batch = s->flush.last_batch,
        .newest_batch = s->flush.newest_batch,
        .newest_flushed = state_newest_flushed(s),
        .maps = s->maps,
        .level = s->level,
        .applied_index = s->applied_index,
        .flushed_index = state_flushed_index(s),
        .quarantine_changes = s->quarantine.changes,
        .servers = g->siblings != NULL ? &g->siblings->servers : NULL,
        .logged_servers = &s->servers,
        .id_marks = state_guards_ids(s, g->flush.maps) ? &s->id_marks : NULL,
        .commands_pending = d->commands_in_flight};
    if (s->born) {
        memcpy(view->identity.cluster_id, s->cluster_id, CLUSTER_ID_BYTES);
        view->identity.group = g->config.group;
        view->identity.group_count = s->group_count;
        view->identity.groups_known = state_groups_known(s);
        view->identity.version_base = s->version_base;
    }
    list_for_each (it, next, &s->flush.batches) {
        if (view->n_in_flight < FLUSH_IN_FLIGHT_MAX) {
            view->in_flight[view->n_in_flight++] = list_entry(it, struct state_batch, link)->id;
        }
    }
    bool has_clock_reading = g->flush.freshness.clock_us != 0;
    if (!s->claimed || has_clock_reading) {
        view->lease_valid = g->env.lease_valid(g->env.data);
    }
    if (has_clock_reading && !view->lease_valid) {
        d->needs_lease = true;
    }
    if (!s->claimed) {
        view->group0_known = g->config.group != 0 && g->env.group0_identity(g->env.data, &view->group0);
    }
    uint64_t resumed_index = aside_resumed_index(&d->aside);
    flush_due_count(&d->due, awaited_index > resumed_index ? awaited_index : resumed_index, view);
}

static void measure_coalescing(struct flush_driver *d)
{
    const struct group_context *g = d->context;
    struct coalescing *c = &d->coalescing;
    if (g->now_ms < c->until_ms) {
        return;
    }
    uint64_t rows = d->rows_flushed + state_unflushed_entries(&g->state);
    bool known = c->until_ms != 0 && rows > c->rows;
    *c = (struct coalescing){.until_ms = g->now_ms + COALESCING_MS,
        .writes = g->writes_accepted,
        .rows = rows,
        .writes_per_100_rows = known ? (g->writes_accepted - c->writes) * 100 / (rows - c->rows) : 0};
}

static void encode_batch(struct flush_driver *d)
{
    const uint32_t rows = sent_batch_step(&d->batch, d->context);
    if (rows > 0) {
        flush_due_on_sent(&d->due, rows);
    }
}

void flush_driver_turn(struct flush_driver *d, uint64_t awaited_index)
{
    struct group_context *g = d->context;
    d->needs_lease = false;
    if (!g->leader_ready) {
        return;
    }
    encode_batch(d);
    heartbeat_handle_answer(g);
    const struct flush_demand demand = flush_due_demand(g, 0);
    flush_age_adapt(&g->age, &g->config.flush, &demand, g->now_ms);
    measure_coalescing(d);
    g->flush.settings = group_flush_settings(g);
    struct flush_view view;
    enum flush_session_state before;
    do { /* the view depends on the session's state */
        make_flush_view(d, awaited_index, &view);
        before = g->flush.state;
        aside_turn(&d->aside, &view);
        group_wake_at(g, flush_session_turn(&g->flush, &view, g->now_ms));
        aside_note_acquisition(&d->aside);
    } while (g->flush.state != before);

    const struct flush_command *command;
    while ((command = flush_session_command(&g->flush)) != NULL) {
        if (propose_flush_command(d, command) != STATUS_OK) {
            group_wake_at(g, g->now_ms + PROPOSE_AGAIN_MS);
            return; /* the command stays the session's next one */
        }
        d->commands_in_flight++;
        flush_session_pop(&g->flush);
    }
    quarantine_retries_discard(&d->retries);
    heartbeat_send_if_due(g, &view);
}

/* ---- Log entries that apply ---- */

void flush_driver_on_begun(struct flush_driver *d, struct state_batch *batch)
{
    sent_batch_begin(&d->batch, d->context, batch);
    encode_batch(d);
}

void flush_driver_on_flushed(struct flush_driver *d, uint32_t rows)
{
    if (!d->context->leader_ready) {
        return;
    }
    d->rows_flushed += rows;
    d->batches_flushed++;
    if (d->context->state.flush.batch_count == 0) {
        sent_batch_deinit(&d->batch);
    }
}

void flush_driver_on_locked(struct flush_driver *d, struct bytes key)
{
    if (d->batch.rows != NULL) {
        aside_note_locked(&d->aside, key, d->context->now_ms - d->batch.sent_ms);
    }
}

void flush_driver_on_set_aside(struct flush_driver *d, uint64_t batch, uint32_t n_keys)
{
    struct group_context *g = d->context;
    if (flush_session_set_aside(&g->flush, batch, n_keys)) {
        sent_batch_repeat(&d->batch, g, state_batch_find(&g->state, batch));
    }
}

void flush_driver_on_applied(struct flush_driver *d, const Wblog__Entry *entry)
{
    switch (entry->command_case) { /* the commands that propose_flush_command makes */
    case WBLOG__ENTRY__COMMAND_GENESIS:
    case WBLOG__ENTRY__COMMAND_CLAIMED:
    case WBLOG__ENTRY__COMMAND_FLUSH_BEGIN:
    case WBLOG__ENTRY__COMMAND_FLUSHED:
    case WBLOG__ENTRY__COMMAND_FLUSH_ABORT:
    case WBLOG__ENTRY__COMMAND_QUARANTINE:
    case WBLOG__ENTRY__COMMAND_SET_ASIDE:
    case WBLOG__ENTRY__COMMAND_REWIND:
    case WBLOG__ENTRY__COMMAND_ID_MARKS:
    case WBLOG__ENTRY__COMMAND_SERVERS:
    case WBLOG__ENTRY__COMMAND_MAPS:
        if (d->commands_in_flight > 0) {
            d->commands_in_flight--;
        }
        break;
    case WBLOG__ENTRY__COMMAND_LEVEL: /* the schema was migrated first, perhaps after the last acquire */
        flush_session_note_schema(&d->context->flush, level_schema_version(d->context->state.level));
        break;
    default:
        break;
    }
}
