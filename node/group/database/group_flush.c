/* How a group drives its flush: it gives the session a view of the state, proposes the session's commands,
 * and builds the heartbeats and quarantine copies that the session sends. */
#include <stdlib.h>
#include <string.h>

#include "node/group/group_internal.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/pb.h"

/* How often to count the due rows while a batch is in flight. */
enum { DUE_COUNT_MS = 5 };
/* A row that is older than twice the flush age and this is overdue: it coalesces few more writes. */
enum { OVERDUE_MS = 100 };
/* Keys whose retention one heartbeat ends, at most: a few milliseconds on every replica. */
enum { TRIM_ROWS_MAX = 32768 };
/* A quarantine of up to this size is copied with each batch that changes it, a larger one after a pause. */
enum { SMALL_COPY_ROWS = 64 };
/* The largest burst under the rate limit: one second's rows, divided by this. */
enum { TOKENS_BURST_DIVISOR = 10 };

struct flush_settings group_flush_settings(const struct group *g)
{
    const struct state_control *c = &g->state.control;
    struct flush_settings settings = g->config.flush;
    settings.batch_rows = c->has_batch_rows ? c->batch_rows : settings.batch_rows;
    settings.batch_bytes = c->has_batch_bytes ? c->batch_bytes : settings.batch_bytes;
    settings.age_ms = c->has_age_ms ? c->age_ms : settings.age_ms;
    return settings;
}

/* ---- Due rows ---- */

/* How many rows of a batch the operators' rate limit allows now. */
static uint32_t group_allowed_rows(struct group *g, uint32_t batch_rows)
{
    const struct state_control *c = &g->state.control;
    if (!c->has_rows_per_second || c->rows_per_second == 0) {
        g->tokens_ms = 0;
        return batch_rows;
    }
    double burst = (double)c->rows_per_second / TOKENS_BURST_DIVISOR;
    burst = burst < 1 ? 1 : burst;
    if (g->tokens_ms == 0) {
        g->tokens_ms = g->now_ms;
        g->flush_tokens = 0;
    }
    g->flush_tokens += (double)c->rows_per_second * (double)(g->now_ms - g->tokens_ms) / 1000.0;
    g->flush_tokens = g->flush_tokens > burst ? burst : g->flush_tokens;
    g->tokens_ms = g->now_ms;
    if (g->flush_tokens < 1) {
        group_wake_at(g, g->now_ms + 1 + (uint64_t)((1 - g->flush_tokens) * 1000.0 / c->rows_per_second));
        return 0;
    }
    return g->flush_tokens < batch_rows ? (uint32_t)g->flush_tokens : batch_rows;
}

static struct flush_demand group_flush_demand(const struct group *g)
{
    uint64_t resumed = group_resumed_index(g);
    return (struct flush_demand){
        .upto_index = g->flush_upto > resumed ? g->flush_upto : resumed,
        .dirty_bytes = g->state.dirty_bytes,
        .dirty_bytes_max = g->config.dirty_bytes_max,
        .dirty_entries = state_unflushed_entries(&g->state),
        .dirty_entries_max = g->config.dirty_entries_max,
    };
}

/* Would the session begin a batch now if rows were due? */
static bool group_can_begin_batch(const struct group *g, const struct flush_view *view)
{
    const struct flush_session *s = &g->session;
    return (s->state == FLUSH_ACTIVE || s->state == FLUSH_RESTING) && !g->state.control.paused &&
           !s->pacing.begin_pending && s->isolation.batch == 0 && view->n_in_flight < s->settings.in_flight &&
           (view->n_in_flight == 0 ||
               g->state.tied == 0); /* rows of a transaction wait for the batches before */
}

/* Count the due rows at the front of the queue, up to one batch. If there are none, wake the group when
 * the first one becomes due. */
static void group_count_due_rows(struct group *g, struct flush_view *view)
{
    const struct flush_settings *settings = &g->session.settings;
    if (!group_can_begin_batch(g, view)) {
        return;
    }
    if (view->n_in_flight > 0 && g->now_ms < g->due_counted_ms + DUE_COUNT_MS) {
        group_wake_at(g, g->due_counted_ms + DUE_COUNT_MS);
        return;
    }
    g->due_counted_ms = g->now_ms;
    view->retries_due = g->state.quarantined > 0 && group_any_retry_due(g) ? 1 : 0;
    struct flush_demand demand = group_flush_demand(g);
    uint64_t stamp = group_stamp(g);
    uint64_t bytes = 0;
    uint32_t rows_max = settings->batch_rows, table_rows = 0;
    if (!list_empty(&g->state.queue)) {
        rows_max = group_allowed_rows(g, rows_max);
    }
    view->rate_limited = rows_max == 0;
    struct flush_settings younger = *settings; /* for the rows behind one that is due by its age */
    list_for_each (it, next, &g->state.queue) {
        const struct state_entry *e = state_queue_entry(it);
        state_entry_fetch_ahead(e);
        if (state_entry_batch(e) != NULL || rows_max == 0) {
            return;
        }
        if (view->rows_due == 0 && stamp >= state_entry_pin(e)->queued.dirty_stamp_ms + settings->age_ms) {
            younger.age_ms = (unsigned)flush_plan_along_ms(settings);
        }
        if (!flush_plan_row_due(&younger, &demand, state_entry_pin(e)->queued.first_dirty,
                state_entry_pin(e)->queued.dirty_stamp_ms, stamp)) {
            uint64_t due_ms = state_entry_pin(e)->queued.dirty_stamp_ms + settings->age_ms;
            uint64_t in_ms = due_ms > stamp ? due_ms - stamp : 1;
            if (view->n_in_flight == 0) {
                group_wake_at(g, g->now_ms + in_ms);
            }
            return;
        }
        if (view->rows_due++ == 0) {
            view->overdue = stamp > state_entry_pin(e)->queued.dirty_stamp_ms +
                                        2 * (uint64_t)settings->age_ms + OVERDUE_MS;
        }
        bytes += (uint64_t)e->key_len + state_entry_value_len(e);
        if (view->rows_due >= rows_max || bytes >= settings->batch_bytes ||
            (state_entry_row(e) != NULL && ++table_rows == g->config.table_batch_rows)) {
            view->due_full = true;
            return;
        }
    }
}

static void group_make_flush_view(struct group *g, struct flush_view *view)
{
    const struct state *s = &g->state;
    *view = (struct flush_view){.born = s->born,
        .claimed = s->claimed,
        .last_batch = s->last_batch,
        .newest_batch = s->newest_batch,
        .newest_flushed = state_newest_flushed(s),
        .maps = s->maps,
        .level = s->level,
        .applied_index = s->applied_index,
        .flushed_index = state_flushed_index(s),
        .quarantine_changes = s->quarantine_changes};
    if (s->born) {
        memcpy(view->identity.cluster_id, s->cluster_id, CLUSTER_ID_BYTES);
        view->identity.group = g->config.group;
        view->identity.group_count = s->group_count;
        view->identity.version_base = s->version_base;
    }
    view->commands_pending = g->flush_pending;
    list_for_each (it, next, &s->batches) {
        if (view->n_in_flight < FLUSH_IN_FLIGHT_MAX) {
            view->in_flight[view->n_in_flight++] = list_entry(it, struct state_batch, link)->id;
        }
    }
    if (!s->claimed || g->session.freshness.clock_us != 0) {
        view->lease_valid = g->env.lease_valid(g->env.data);
    }
    if (g->session.freshness.clock_us != 0 && !view->lease_valid && !g->barrier_pending) {
        g->barrier_wanted = true; /* an idle group has nothing else that renews its lease */
        group_wake_at(g, g->now_ms);
    }
    if (!s->claimed) {
        view->group0_known = g->config.group != 0 && g->env.group0_identity(g->env.data, &view->group0);
    }
    group_count_due_rows(g, view);
}

/* ---- Commands for the log ---- */

/* List the session's faults that @command names, or, if it names none, all rows that the batch has sent,
 * with the last error. */
static uint32_t group_list_faults(
    struct group *g, const struct flush_command *command, struct arena *arena, Wblog__Fault ***out)
{
    const struct state_batch *b = state_batch_find(&g->state, command->batch);
    uint32_t n = command->n != 0 ? command->n : b == NULL ? 0 : b->rows;
    Wblog__Fault **list = arena_alloc(arena, (n + 1) * sizeof *list);
    struct list *link = b == NULL ? NULL : b->places.next;
    uint32_t listed = 0;
    for (uint32_t i = 0; i < n; i++) {
        Wblog__Fault *fault = arena_alloc(arena, sizeof *fault);
        wblog__fault__init(fault);
        if (command->n != 0) {
            struct flush_session_fault *f = &g->session.isolation.faults[command->first + i];
            fault->key = pb_borrow(bytes_of(f->key, f->key_len));
            fault->sqlstate = f->sqlstate;
            fault->message = f->message;
        } else {
            const struct state_entry *e = state_batch_entry(link);
            link = link->next;
            if (state_entry_sends_nothing(&g->state, e)) {
                continue;
            }
            fault->key = pb_borrow(state_entry_key(e));
            fault->sqlstate = g->session.last_error.sqlstate;
            fault->message = g->session.last_error.message;
        }
        list[listed++] = fault;
    }
    *out = list;
    return listed;
}

static bool group_propose_quarantine(struct group *g, const struct flush_command *command)
{
    struct arena arena;
    arena_init(&arena);
    Wblog__Quarantine quarantine = WBLOG__QUARANTINE__INIT;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    quarantine.batch = command->batch;
    quarantine.n_faults = group_list_faults(g, command, &arena, &quarantine.faults);
    entry.command_case = WBLOG__ENTRY__COMMAND_QUARANTINE;
    entry.quarantine = &quarantine;
    uint64_t index;
    bool proposed = group_propose_entry(g, &entry, 0, true, &index) == STATUS_OK;
    arena_deinit(&arena);
    return proposed;
}

static bool group_propose_set_aside(struct group *g, const struct flush_command *command)
{
    Wblog__SetAside aside = WBLOG__SET_ASIDE__INIT;
    aside.batch = command->batch;
    aside.n_keys = command->n;
    aside.keys = xmalloc(command->n * sizeof *aside.keys);
    for (uint32_t i = 0; i < command->n; i++) {
        const struct flush_session_fault *f = &g->session.isolation.faults[command->first + i];
        aside.keys[i] = pb_borrow(bytes_of(f->key, f->key_len));
    }
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_SET_ASIDE;
    entry.set_aside = &aside;
    uint64_t index;
    bool proposed = group_propose_entry(g, &entry, 0, true, &index) == STATUS_OK;
    free(aside.keys);
    return proposed;
}

enum status group_propose_begin(struct group *g, Wblog__FlushBegin *begin)
{
    struct state_order order = group_find_order(g);
    begin->has_rewrites_us = order.rewrites_us != UINT64_MAX;
    begin->rewrites_us = order.rewrites_us;
    begin->has_remakes_us = order.remakes_us != UINT64_MAX;
    begin->remakes_us = order.remakes_us;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_FLUSH_BEGIN;
    entry.flush_begin = begin;
    uint64_t index;
    return group_propose_entry(g, &entry, 0, true, &index);
}

static bool group_propose_flush_command(struct group *g, const struct flush_command *command)
{
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    Wblog__Genesis genesis = WBLOG__GENESIS__INIT;
    Wblog__Claimed claimed = WBLOG__CLAIMED__INIT;
    Wblog__FlushBegin begin = WBLOG__FLUSH_BEGIN__INIT;
    Wblog__Flushed flushed = WBLOG__FLUSHED__INIT;
    Wblog__FlushAbort abort_ = WBLOG__FLUSH_ABORT__INIT;
    Wblog__Rewind rewind = WBLOG__REWIND__INIT;
    switch (command->kind) {
    case FLUSH_COMMAND_GENESIS:
        genesis.cluster_id = pb_borrow(bytes_of(command->identity.cluster_id, CLUSTER_ID_BYTES));
        genesis.group_count = command->identity.group_count;
        genesis.version_base = command->identity.version_base;
        genesis.has_level = g->config.genesis_level > LEVEL_MIN;
        genesis.level = g->config.genesis_level;
        entry.command_case = WBLOG__ENTRY__COMMAND_GENESIS;
        entry.genesis = &genesis;
        break;
    case FLUSH_COMMAND_CLAIMED:
        entry.command_case = WBLOG__ENTRY__COMMAND_CLAIMED;
        entry.claimed = &claimed;
        break;
    case FLUSH_COMMAND_BEGIN:
        begin.rows_max = command->rows_max;
        begin.bytes_max = command->bytes_max;
        begin.has_cut = begin.cut = command->cut;
        return group_propose_begin(g, &begin) == STATUS_OK;
    case FLUSH_COMMAND_FLUSHED:
        flushed.batch = command->batch;
        flushed.predecessor = command->predecessor;
        flushed.exact = pb_borrow(flush_session_exact(&g->session, command->batch));
        flushed.has_exact = flushed.exact.len > 0;
        flushed.has_clock_us = g->state.level >= LEVEL_SHARED_TABLES;
        flushed.clock_us = (uint64_t)command->clock_us;
        entry.command_case = WBLOG__ENTRY__COMMAND_FLUSHED;
        entry.flushed = &flushed;
        break;
    case FLUSH_COMMAND_ABORT:
        abort_.from_batch = command->batch;
        entry.command_case = WBLOG__ENTRY__COMMAND_FLUSH_ABORT;
        entry.flush_abort = &abort_;
        break;
    case FLUSH_COMMAND_REWIND:
        rewind.last_batch = command->batch;
        entry.command_case = WBLOG__ENTRY__COMMAND_REWIND;
        entry.rewind = &rewind;
        break;
    case FLUSH_COMMAND_MAPS:
        return group_propose_maps(g);
    case FLUSH_COMMAND_RETRY:
        return group_propose_retry(g, command->rows_max);
    case FLUSH_COMMAND_QUARANTINE:
        return group_propose_quarantine(g, command);
    case FLUSH_COMMAND_SET_ASIDE:
        return group_propose_set_aside(g, command);
    }
    uint64_t index;
    return group_propose_entry(g, &entry, 0, true, &index) == STATUS_OK;
}

/* ---- Heartbeat and quarantine copy ---- */

struct flush_heartbeat group_make_heartbeat(struct group *g)
{
    const struct state *s = &g->state;
    uint64_t then = state_flushed_index_after_batches(s);
    return (struct flush_heartbeat){
        .fresh_as_of_us = flush_session_fresh(&g->session, then),
        .quarantined = s->quarantined - state_retried(s),
        .lost = s->lost,
        .recovering = then < s->recover_index,
    };
}

/* Copy the quarantine, except the keys that are in a batch. The caller frees the rows. */
static struct flush_quarantine group_copy_quarantine(const struct group *g)
{
    const struct state *s = &g->state;
    uint64_t room = s->quarantined < FLUSH_QUARANTINE_ROWS_MAX ? s->quarantined : FLUSH_QUARANTINE_ROWS_MAX;
    struct flush_quarantined *rows = xcalloc(room + 1, sizeof *rows);
    uint32_t n = 0;
    list_for_each (it, next, &s->quarantine) {
        const struct state_quarantine *q = list_entry(it, struct state_quarantine, link);
        const struct state_entry *e = q->entry;
        if (n == room) {
            break;
        }
        if (state_entry_batch(e) != NULL) {
            continue;
        }
        rows[n++] = (struct flush_quarantined){
            .key = state_entry_key(e),
            .value = !e->has_value ? bytes_of(NULL, 0) : value_bytes(state_entry_value(e)),
            .type = e->type,
            .deleted = !e->has_value,
            .version = e->version,
            .since_ms = q->dirty_stamp_ms,
            .refused_ms = q->refused_stamp_ms,
            .attempts = q->attempts,
            .sqlstate = q->sqlstate,
            .message = q->message,
        };
    }
    return (struct flush_quarantine){.rows = rows, .n = n};
}

static void group_send_heartbeat(struct group *g, const struct flush_view *view)
{
    bool finish = flush_session_finish_due(&g->session);
    if (!finish && !flush_session_heartbeat_due(&g->session, view)) {
        return;
    }
    struct flush_heartbeat heartbeat = group_make_heartbeat(g);
    heartbeat.shared = finish ? NULL : group_collect_resting(g);
    struct flush_quarantine copy = {0};
    bool with_copy =
        flush_session_copy_outdated(&g->session, g->state.quarantine_changes) &&
        (g->state.quarantined <= SMALL_COPY_ROWS || g->now_ms >= g->session.heartbeat.copy_after_ms);
    if (with_copy) {
        copy = group_copy_quarantine(g);
    }
    (finish ? flush_session_finish : flush_session_heartbeat)(
        &g->session, &heartbeat, with_copy ? &copy : NULL, g->state.quarantine_changes);
    free((void *)(uintptr_t)copy.rows);
}

/* A flushed batch ends the retention of old keys. A group without batches does so after a heartbeat, which
 * has shown that the database still has its last batch. */
static void group_propose_trim(struct group *g)
{
    const struct state *s = &g->state;
    bool answered = g->session.heartbeat.answered;
    g->session.heartbeat.answered = false;
    if (!answered || s->level < LEVEL_TABLES || s->queued_entries + s->batched_entries > 0 ||
        !state_trim_due(s, group_stamp(g))) {
        return;
    }
    Wblog__Trim trim = WBLOG__TRIM__INIT;
    trim.last_batch = s->last_batch;
    trim.rows_max = TRIM_ROWS_MAX;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_TRIM;
    entry.trim = &trim;
    uint64_t index;
    (void)!group_propose_entry(g, &entry, 0, true, &index); /* else after the next heartbeat */
}

/* ---- The turn ---- */

void group_drive_flush(struct group *g)
{
    if (!g->leader_ready) {
        return;
    }
    group_propose_trim(g);
    group_answer_resting(g);
    g->session.settings = group_flush_settings(g);
    struct flush_view view;
    for (;;) {
        group_make_flush_view(g, &view);
        enum flush_session_state before = g->session.state;
        group_drive_aside(g, &view);
        uint64_t at = flush_session_turn(&g->session, &view, g->now_ms);
        group_wake_at(g, at);
        group_note_acquisition(g);
        if (g->session.state == before) {
            break;
        }
    }
    const struct flush_command *command;
    while ((command = flush_session_command(&g->session)) != NULL) {
        if (!group_propose_flush_command(g, command)) {
            group_wake_at(g, g->now_ms + 10);
            return; /* the command stays the next one */
        }
        g->flush_pending++;
        flush_session_pop(&g->session);
    }
    group_send_heartbeat(g, &view);
}
