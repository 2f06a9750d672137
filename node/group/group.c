/* The life of a group and of its requests: submitting, waiting, finishing, deadlines; the turn, which drives
 * everything else; the start and the end of leadership. */
#include "node/group/group.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "node/group/group_internal.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/pb.h"

/* libraft has at most 32 entries in flight to a follower, and slows down beyond that: leave space for
 * barriers and for the flush's commands. */
enum { DEADLINE_CHECK_MS = 25, ENTRIES_IN_FLIGHT = 8 };

struct group *group_create(const struct group_config *config, const struct group_env *env)
{
    struct group *g = xcalloc(1, sizeof *g);
    g->config = *config;
    g->env = *env;
    if (g->config.entry_target_bytes == 0) {
        g->config.entry_target_bytes = LIMIT_ENTRY_TARGET_BYTES;
    }
    if (g->config.entries_in_flight == 0) {
        g->config.entries_in_flight = ENTRIES_IN_FLIGHT;
    }
    state_init(&g->state, config->hash_seed);
    overlay_init(&g->overlay, config->hash_seed);
    loads_init(&g->loads, config->hash_seed);
    flush_session_init(&g->session, &config->flush, config->group, config->group_count, config->adopt,
        config->random_seed, env->flusher, env->flusher_data);
    arena_init(&g->apply_arena);
    buf_init(&g->encode_buf);
    buf_init(&g->outcome_buf);
    list_init(&g->live);
    list_init(&g->ready);
    list_init(&g->ready_expensive);
    list_init(&g->loading);
    list_init(&g->paused);
    list_init(&g->listing);
    for (int i = 0; i < GROUP_BLOCKER_LISTS; i++) {
        list_init(&g->blockers[i]);
    }
    list_init(&g->lease_next);
    list_init(&g->lease_now);
    list_init(&g->flush_waiters);
    list_init(&g->admin_waiters);
    return g;
}

void group_destroy(struct group *g)
{
    group_cancel_loads(g);
    list_for_each (it, next, &g->paused) {
        group_finish(g, list_entry(it, struct group_request, link), STATUS_SHUTTING_DOWN, NULL);
    }
    CHECK(!g->leader_ready && list_empty(&g->live));
    flush_session_stop(&g->session);
    flush_session_deinit(&g->session);
    group_batch_deinit(&g->batch);
    free(g->aside.last_batches);
    loads_deinit(&g->loads);
    group_invalidation_deinit(g);
    overlay_deinit(&g->overlay);
    state_deinit(&g->state);
    arena_deinit(&g->apply_arena);
    buf_deinit(&g->encode_buf);
    buf_deinit(&g->outcome_buf);
    free(g);
}

/* ---- The states of a request ---- */

void group_move(struct group_request *r, enum request_where where, struct list *list)
{
    group_set_where(r, where);
    list_remove(&r->link);
    list_push_back(list, &r->link);
}

void group_explain_refusal(struct group_request *r, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    r->refusal = xrealloc(r->refusal, LIMIT_REFUSAL_BYTES + 1);
    vsnprintf(r->refusal, LIMIT_REFUSAL_BYTES + 1, format, args);
    va_end(args);
}

void group_finish(struct group *g, struct group_request *r, enum status status, const char *message)
{
    group_set_where(r, AT_READY);
    list_remove(&r->link);
    list_remove(&r->live);
    list_remove(&r->blockers);
    loads_forget_request(r);
    group_drop_added_keys(g, r);
    if (status != STATUS_OK && status != STATUS_NOT_FLUSHED && status != STATUS_CONDITION_FAILED &&
        status != STATUS_QUARANTINED) {
        group_clear_results(r);
    }
    char *refusal = r->refusal; /* `done` may free @r */
    r->status = status;
    r->message = status == STATUS_INVALID && message == NULL ? refusal : message;
    if (status == STATUS_UNAVAILABLE || status == STATUS_OVERLOADED) {
        r->retry_after_ms = status == STATUS_OVERLOADED ? g->config.flush.age_ms / 4 + 10 : 50;
    }
    r->done(r);
    free(refusal);
}

void group_submit(struct group *g, struct group_request *r)
{
    group_wake(g);
    r->group = g;
    r->where = AT_READY;
    r->status = STATUS_OK;
    r->message = NULL;
    r->refusal = NULL;
    r->added = NULL;
    r->index = 0;
    r->retry_after_ms = 0;
    r->age_ms = 0;
    r->answered = false;
    r->loaded = false;
    r->missed = false;
    r->load_for_order = false;
    r->lease_proved = false;
    r->refused = false;
    list_init(&r->link);
    list_init(&r->load_waits);
    list_init(&r->blockers);
    r->number = ++g->last_number;
    list_push_back(&g->live, &r->live);
    group_move(r, AT_READY, &g->ready);
}

void group_wake_at(struct group *g, uint64_t at_ms)
{
    if (at_ms < g->wake_ms) {
        g->wake_ms = at_ms;
    }
}

void group_wait_flush(struct group *g, struct group_request *r, uint64_t index)
{
    r->flush_index = index;
    if (index > g->flush_upto) {
        g->flush_upto = index;
    }
    group_move(r, AT_WAIT_FLUSH, &g->flush_waiters); /* answered in this turn if nothing is dirty */
}

/* Fail @r, which waits for the flush: its write is replicated, but may not be in the database. */
static void request_fail_not_flushed(struct group *g, struct group_request *r)
{
    if (r->op == GROUP_WAIT) {
        r->index = state_flushed_index(&g->state);
    }
    group_finish(g, r, STATUS_NOT_FLUSHED,
        g->state.control.paused ? "the flush is paused: `wbclient flush resume` continues it"
        : g->session.last_error.message[0] != '\0' ? g->session.last_error.message
                                                   : NULL);
}

/* Fail @r: its deadline has passed. A write in the log becomes UNKNOWN. */
static void request_time_out(struct group *g, struct group_request *r)
{
    if (r->op == GROUP_ADMIN) {
        group_admin_end(g, r, STATUS_TIMEOUT, "the group did not answer in time");
        return;
    }
    switch ((enum request_where)r->where) {
    case AT_WAIT_APPLY:
        group_finish(
            g, r, STATUS_UNKNOWN, "no quorum acknowledged the write in time; it may still be executed");
        return;
    case AT_WAIT_FLUSH:
        request_fail_not_flushed(g, r);
        return;
    case AT_WAIT_LOAD:
        group_finish(g, r, STATUS_TIMEOUT, "the database did not answer in time");
        return;
    case AT_PAUSED:
        group_resume(r); /* those behind it */
        group_finish(g, r, STATUS_TIMEOUT, group_paused_too_long);
        return;
    default:
        group_finish(g, r, STATUS_TIMEOUT, "the group did not answer in time");
    }
}

static void check_deadlines(struct group *g)
{
    if (list_empty(&g->live)) {
        return;
    }
    if (g->now_ms >= g->deadline_check_at_ms) {
        g->deadline_check_at_ms = g->now_ms + DEADLINE_CHECK_MS;
        list_for_each (it, next, &g->live) {
            struct group_request *r = list_entry(it, struct group_request, live);
            if (r->deadline_ms != 0 && r->deadline_ms <= g->now_ms) {
                request_time_out(g, r);
            }
        }
    }
    group_wake_at(g, g->deadline_check_at_ms);
}

/* ---- Proposing ---- */

uint64_t group_stamp(struct group *g)
{
    return stamp_now(&g->stamps, g->now_ms, g->wall_ms);
}

enum status group_propose_entry(
    struct group *g, Wblog__Entry *entry, uint64_t seq, bool essential, uint64_t *index)
{
    entry->node_id = g->config.node_id;
    entry->term = g->term;
    entry->proposal = seq;
    entry->stamp_ms = group_stamp(g);
    buf_clear(&g->encode_buf);
    log_entry_encode(entry, &g->encode_buf);
    enum status status = g->env.propose(g->env.data, buf_bytes(&g->encode_buf), essential, index);
    if (status == STATUS_OK) {
        group_change_note_proposed(g, entry, *index);
    }
    if (g->encode_buf.cap > 4 * LIMIT_ENTRY_TARGET_BYTES) {
        buf_deinit(&g->encode_buf);
    }
    return status;
}

/* ---- The turn ---- */

/* Propose a barrier for the answers that were computed before. Later ones use the lease that it renews. */
static void propose_barrier(struct group *g)
{
    if (g->barrier_pending || (list_empty(&g->lease_next) && !g->barrier_wanted) || !g->leader_ready) {
        return;
    }
    g->barrier_wanted = false;
    if (group_lease_proves_reads(g)) {
        list_for_each (it, next, &g->lease_next) {
            group_move(list_entry(it, struct group_request, link), AT_READY, &g->ready);
        }
        group_wake_at(g, g->now_ms); /* there may be no other event soon */
        return;
    }
    uint64_t token = g->barrier_token + 1;
    if (g->env.barrier(g->env.data, token) != STATUS_OK) {
        return;
    }
    g->barrier_token = token;
    g->barrier_pending = true;
    list_splice_back(&g->lease_now, &g->lease_next);
}

void group_on_barrier(struct group *g, uint64_t token)
{
    group_wake(g);
    if (!g->leader_ready || token != g->barrier_token) {
        return;
    }
    g->barrier_pending = false;
    struct list *node;
    while ((node = list_pop_front(&g->lease_now)) != NULL) {
        struct group_request *r = list_entry(node, struct group_request, link);
        r->lease_proved = true; /* it committed in our term after the read: we still led then */
        group_move(r, AT_READY, &g->ready);
    }
}

/* Find a write of @r that the database refuses; NULL: there is none. Set *@again if the key will be retried,
 * with what was written since. */
static const struct state_quarantine *request_find_refused(
    const struct group *g, const struct group_request *r, bool *again)
{
    if (r->op != GROUP_UPDATE || g->state.quarantined == 0) {
        return NULL;
    }
    const struct state_quarantine *refused = NULL;
    *again = false;
    for (uint32_t i = 0; i < r->n; i++) {
        const struct state_entry *e = state_find(&g->state, r->operations[i].key);
        if (e != NULL && state_entry_quarantine(e) != NULL) {
            refused = state_entry_quarantine(e);
            *again = *again || state_entry_batch(e) != NULL || refused->refused_version != e->version;
        }
    }
    return refused;
}

/* Is a write set aside that @r waits for? An update waits only for its own keys. */
static bool request_waits_for_aside(const struct group *g, const struct group_request *r)
{
    if (r->flush_index <= state_flushed_index(&g->state)) {
        return false;
    }
    for (uint32_t i = 0; r->op == GROUP_UPDATE && i < r->n; i++) {
        const struct state_entry *e = state_find(&g->state, r->operations[i].key);
        if (e != NULL && state_entry_aside(e) != NULL && e->pin->aside->first_dirty <= r->flush_index) {
            return true;
        }
    }
    return r->op != GROUP_UPDATE;
}

static void answer_flush_waiters(struct group *g)
{
    if (list_empty(&g->flush_waiters)) {
        return;
    }
    uint64_t flushed = state_flushed_index(&g->state), passed = state_passed_index(&g->state);
    uint64_t upto = 0;
    list_for_each (it, next, &g->flush_waiters) {
        struct group_request *r = list_entry(it, struct group_request, link);
        if (r->flush_index <= passed) {
            if ((r->refused && r->refused_changes == g->state.quarantine_changes) ||
                request_waits_for_aside(g, r)) {
                continue;
            }
            bool again = false;
            const struct state_quarantine *refused = request_find_refused(g, r, &again);
            r->refused = again;
            r->refused_changes = g->state.quarantine_changes;
            if (again) {
                continue; /* checked again when the quarantine changes; the deadline ends it */
            }
            r->index = r->op == GROUP_WAIT ? flushed : r->index;
            group_finish(g, r, refused == NULL ? STATUS_OK : STATUS_QUARANTINED,
                refused == NULL ? NULL : refused->message);
        } else if (r->flush_index > upto) {
            upto = r->flush_index;
        }
    }
    g->flush_upto = upto;
}

/* Does the log have the limits of this node's configuration? They are replicated so that all replicas forget
 * the same. */
static bool limits_are_set(const struct group *g)
{
    const struct state *s = &g->state;
    return s->sessions.limits_set && s->sessions.sessions_max == g->config.sessions_max &&
           s->sessions.bytes_max == g->config.session_bytes_max && s->retention_set &&
           s->retention_ms == g->config.retention_ms && s->retention_bytes == g->config.retention_bytes;
}

static void propose_limits(struct group *g)
{
    enum status status;
    const char *message;
    if (g->limits_proposed || g->config.sessions_max == 0 || !group_serves(g, &status, &message) ||
        limits_are_set(g)) {
        return;
    }
    Wblog__Limits limits = WBLOG__LIMITS__INIT;
    limits.has_retention_ms = limits.has_retention_bytes = 1;
    limits.retention_ms = g->config.retention_ms;
    limits.retention_bytes = g->config.retention_bytes;
    limits.sessions_max = g->config.sessions_max;
    limits.session_bytes_max = g->config.session_bytes_max;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_LIMITS;
    entry.limits = &limits;
    uint64_t index;
    g->limits_proposed = group_propose_entry(g, &entry, 0, true, &index) == STATUS_OK;
}

static void propose_when_gathered(struct group *g)
{
    const struct proposal *open = g->overlay.open;
    if (open == NULL || proposal_empty(open) || g->overlay.in_flight_count > 0) {
        return;
    }
    uint64_t until_ms =
        gather_until_ms(&g->gather, open->clients, open->n_writes, g->now_ms, g->config.gather_ms);
    if (until_ms != 0) {
        group_wake_at(g, until_ms);
    } else {
        group_propose_open(g);
    }
}

uint64_t group_turn(struct group *g, uint64_t now_ms, uint64_t wall_ms)
{
    g->now_ms = now_ms;
    g->wall_ms = wall_ms;
    g->wake_ms = UINT64_MAX;
    g->stopwatches.fresh = false;
    if (!g->leader_ready) {
        flush_session_stop(&g->session);
    }
    propose_limits(g);
    group_drop_outdated(g);
    group_evaluate_ready(g);
    if (!g->config.flush_only && !group_writes_are_held(g)) {
        group_drive_expiry(g);
        group_start_reloads(g);
    }
    propose_when_gathered(g);
    propose_barrier(g);
    group_send_loads(g);
    answer_flush_waiters(g);
    group_drive_flush(g);
    group_drive_state_check(g);
    check_deadlines(g);
    if (group_has_ready(g)) {
        group_wake_at(g, now_ms + 1);
    }
    group_stopwatches_end_turn(g);
    return g->wake_ms;
}

/* ---- Snapshots ---- */

enum status group_on_restore(struct group *g, struct bytes snapshot)
{
    group_on_leader_ended(g);
    group_cancel_loads(g);
    enum status status = state_restore(&g->state, snapshot);
    g->tables.changes++;
    if (status == STATUS_OK) {
        stamp_observe(&g->stamps, g->state.stamp_ms, 0, true);
    }
    return status;
}

/* ---- Leadership ---- */

void group_on_leader_ready(struct group *g, uint64_t term, uint64_t now_ms)
{
    group_wake(g);
    CHECK(!g->leader_ready);
    flush_session_stop(&g->session); /* in case there was no turn since the last leadership */
    /* a follower compares the database with an older batch than a leader must */
    group_cancel_loads(g);
    uint8_t new_cluster_id[CLUSTER_ID_BYTES];
    g->leader_ready = true;
    g->limits_proposed = false;
    g->flush_pending = 0;
    g->term = term;
    g->now_ms = now_ms;
    g->env.random(g->env.data, new_cluster_id, sizeof new_cluster_id);
    flush_session_start(&g->session, term, new_cluster_id, now_ms);
}

void group_on_leader_ended(struct group *g)
{
    group_wake(g);
    if (!g->leader_ready) {
        return;
    }
    /* The next turn stops the flush session: an event that has arrived still counts. */
    g->leader_ready = false;
    group_retry_end(g);
    if (g->overlay.open != NULL) { /* never proposed, so certainly not executed */
        list_for_each (it, next, &g->overlay.open->writers) {
            group_finish(g, list_entry(it, struct group_request, link), STATUS_NOT_LEADER, NULL);
        }
    }
    list_for_each (it, next, &g->live) {
        struct group_request *r = list_entry(it, struct group_request, live);
        if (r->where == AT_WAIT_APPLY) {
            group_finish(g, r, STATUS_UNKNOWN,
                "leadership ended before the write was acknowledged; it may still be executed");
        } else if (r->where == AT_WAIT_FLUSH && r->op == GROUP_UPDATE) {
            request_fail_not_flushed(g, r);
        } else if (r->op == GROUP_ADMIN && r->where != AT_READY) {
            group_admin_end(g, r, STATUS_NOT_LEADER, NULL);
        } else if (r->where != AT_READY && r->where != AT_WAIT_LOAD) {
            group_finish(g, r, STATUS_NOT_LEADER, NULL);
        }
    }
    struct proposal *p;
    while ((p = overlay_abandon(&g->overlay)) != NULL) {
        proposal_destroy(p);
    }
    group_cancel_loads(g);
    g->barrier_pending = false;
    g->barrier_token++; /* ignore a barrier of the old term */
    g->flush_upto = 0;
}

/* ---- Memory ---- */

uint64_t group_memory(const struct group *g)
{
    enum { LOAD_BYTES = 256 };
    return g->state.bytes + g->state.sessions.bytes + g->overlay.bytes + (uint64_t)g->loads.n * LOAD_BYTES;
}

void group_evict(struct group *g, uint64_t bytes)
{
    g->evicted += state_evict(&g->state, bytes);
    group_count_memory(g);
}

/* ---- Queries ---- */

bool group_identity(const struct group *g, struct flush_identity *out)
{
    const struct state *s = &g->state;
    if (!s->born || !s->claimed) {
        return false;
    }
    out->group = g->config.group;
    out->group_count = s->group_count;
    out->version_base = s->version_base;
    memcpy(out->cluster_id, s->cluster_id, CLUSTER_ID_BYTES);
    return true;
}

void group_info(const struct group *g, uint64_t now_ms, struct group_info *out)
{
    const struct state *s = &g->state;
    uint64_t oldest = state_oldest_dirty_stamp_ms(s);
    uint64_t stamp = stamp_uncorrected(&g->stamps, now_ms);
    const struct flush_error *error = &g->session.last_error;
    *out = (struct group_info){
        .leader_ready = g->leader_ready,
        .born = s->born,
        .claimed = s->claimed,
        .applied_index = s->applied_index,
        .flushed_index = state_flushed_index(s),
        .last_batch = s->last_batch,
        .dirty_entries = state_unflushed_entries(s),
        .dirty_bytes = s->dirty_bytes,
        .oldest_dirty_ms = oldest == 0 || stamp < oldest ? 0 : stamp - oldest,
        .batches_in_flight = s->batch_count,
        .entries = s->entries,
        .bytes = s->bytes,
        .flush_state = flush_session_state_name(g->session.state),
        .flush_error = error->message,
        .flush_error_class = error->message[0] == '\0' ? "" : flush_error_class_name(error->class),
        .flush_error_sqlstate = error->message[0] == '\0' ? "" : error->sqlstate,
        .flush_error_ms = error->message[0] == '\0' || now_ms < g->session.error_since_ms
                              ? 0
                              : now_ms - g->session.error_since_ms,
        .settings = group_flush_settings(g),
        .rows_per_second = s->control.has_rows_per_second ? s->control.rows_per_second : 0,
        .paused = s->control.paused,
        .recovering = state_recovering(s),
        .quarantined = s->quarantined,
        .retained = s->retained,
        .retained_bytes = s->retained_bytes,
        .retained_batches = s->flushed_count,
        .rewinds = s->rewinds,
        .lost = s->lost,
        .lost_ms = s->lost == 0 || stamp < s->lost_stamp_ms ? 0 : stamp - s->lost_stamp_ms,
        .fresh_as_of_us = g->leader_ready ? g->session.published_us : 0,
        .rows_flushed = g->rows_flushed,
        .batches_flushed = g->batches_flushed,
        .writes_applied = g->writes_applied,
        .loads = g->load_selects,
        .hits = g->hits,
        .misses = g->misses,
        .flush_failures = g->session.failures,
        .fenced = g->session.fenced_count,
        .epoch = g->session.epoch,
        .evicted = g->evicted,
        .expired = g->expired,
        .expiring = s->expiring_n,
        .sessions = s->sessions.count,
        .session_results = s->sessions.result_count,
        .session_bytes = s->sessions.bytes,
        .clean_bytes = s->clean_bytes,
    };
}

void group_advance_clock(struct group *g, uint64_t now_ms, uint64_t wall_ms)
{
    group_wake(g);
    stamp_advance(&g->stamps, now_ms, wall_ms);
}

bool group_clock_is_off(const struct group *g, uint64_t now_ms, uint64_t wall_ms, int64_t *offset_ms)
{
    *offset_ms = stamp_offset_ms(&g->stamps, now_ms, wall_ms);
    return g->stamps.live && (*offset_ms > STAMP_BOUND_MS || *offset_ms < -STAMP_BOUND_MS);
}

bool group_flushes(const struct group *g)
{
    return g->session.state == FLUSH_ACTIVE;
}

bool group_budget_is_short(const struct group *g)
{
    return group_over_budget(g, g->config.dirty_bytes_max / 4, g->config.dirty_entries_max / 4);
}

bool group_leads(const struct group *g)
{
    return g->leader_ready;
}

const struct state *group_state(const struct group *g)
{
    return &g->state;
}

void group_set_flusher(struct group *g, void *flusher_data)
{
    CHECK(!g->leader_ready);
    g->session.flusher_data = flusher_data;
}

const struct flusher_events *group_flusher_events(void)
{
    return &flush_session_events;
}

void *group_flusher_events_data(struct group *g)
{
    return &g->session;
}
