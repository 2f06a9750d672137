#include "node/group/database/aside.h"

#include <stdlib.h>

#include "node/state/rows/state_order.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/pb.h"

/* The pause after an attempt that met a lock or made no progress: at least 200 ms, and four times as long as
 * the last attempt took. So other rows get the flush for most of the time. */
enum { RESUME_PAUSE_MS = 200, RESUME_PAUSE_PER_ATTEMPT = 4 };
/* The most keys of one table in a Resume. After an attempt that met a lock, the limit is so low that the
 * search for locked rows can try each row (table_write_search.h). */
enum { RESUME_KEYS = 4096, RESUME_KEYS_AFTER_LOCK = 32, RESUME_BYTES_MAX = 256 * 1024 };
/* How often the fence is acquired again, while rows wait for a group that has not noticed a rewind. */
enum { REFRESH_MS = 400 };
enum { NO_GROUP = LIMIT_GROUPS };

void aside_deinit(struct aside *a)
{
    free(a->last_batches);
}

/* ---- The other groups ---- */

static uint32_t count_groups(const struct group_context *g)
{
    return g->siblings != NULL ? g->siblings->n : 1;
}

/* This node's replica of group @i; NULL: it has none, or one that is still empty. */
static const struct group_context *replica_of(const struct group_context *g, uint32_t i)
{
    const struct group_context *other = g->siblings != NULL ? g->siblings->all[i] : g;
    return other->state.claimed ? other : NULL;
}

/* What the leader of group @i has reported; NULL: nothing. */
static const struct group_report *report_of(const struct group_context *g, uint32_t i)
{
    return g->env.leader_report != NULL ? g->env.leader_report(g->env.data, i) : NULL;
}

uint64_t aside_expected_batch(const struct state *s)
{
    /* While a group writes rows again after a rewind, expect its batches in flight in the database, too. Such
     * a batch may have committed just before a second rewind, and would still count as flushed. */
    bool rewrites = !list_empty(&s->rewinds.rewrites) || !list_empty(&s->rewinds.redeletes);
    return rewrites ? s->flush.newest_batch : s->flush.last_batch;
}

uint64_t aside_settled_in(const struct group_context *g)
{
    /* Without the lease, a newer leader may have flushed batches that this one does not miss. */
    bool settled = g->leader_ready && (g->flush.state == FLUSH_ACTIVE || g->flush.state == FLUSH_RESTING) &&
                   list_empty(&g->state.rewinds.rewrites) && list_empty(&g->state.rewinds.redeletes) &&
                   g->env.lease_valid(g->env.data);
    return settled ? g->flush.incarnation : 0;
}

static struct last_heard last_heard_of(const struct group_context *g, uint32_t i)
{
    return g->env.last_heard != NULL ? g->env.last_heard(g->env.data, i) : (struct last_heard){0};
}

/* Is it known without its leader that group @i has nothing to write again? */
static bool has_settled(const struct group_context *g, uint32_t i)
{
    return g->flush.incarnation != 0 && last_heard_of(g, i).settled_in == g->flush.incarnation;
}

/* The aside_expected_batch of group @i. */
static struct aside_known expected_batch_of(const struct group_context *g, uint32_t i)
{
    const struct group_context *other = replica_of(g, i);
    const struct group_report *report = other == NULL ? report_of(g, i) : NULL;
    if (report != NULL) {
        return (struct aside_known){.batch = report->last_batch};
    }
    if (other != NULL &&
        (other->leader_ready || other->env.keeps_up == NULL || other->env.keeps_up(other->env.data))) {
        const struct state *s = &other->state;
        return (struct aside_known){.batch = aside_expected_batch(s),
            .in_flight = s->flush.batch_count > 0 ? s->flush.newest_batch : 0};
    }
    return (struct aside_known){.batch = last_heard_of(g, i).last_batch, .outdated = true};
}

/* Is a batch of another group still in flight that was so at the last acquisition? */
static bool earlier_batch_is_in_flight(const struct aside *a)
{
    for (uint32_t i = 0; i < a->n_last_batches; i++) {
        const struct group_context *other = replica_of(a->context, i);
        if (other != NULL && other != a->context &&
            state_batch_find(&other->state, a->last_batches[i].in_flight) != NULL) {
            return true;
        }
    }
    return false;
}

/* Has group @i lost batches in the database, which it may still take for flushed? That group may have rows to
 * write again that this node cannot see yet. Comparing once for each acquisition of the fence is enough,
 * because a database that goes back in time ends every connection. */
static bool is_unaware(const struct aside *a, uint32_t i)
{
    const struct group_context *g = a->context;
    struct aside_known known = a->last_batches[i];
    uint64_t needed = known.outdated && !has_settled(g, i) ? UINT64_MAX : known.batch;
    /* A batch in flight may have committed on the server before this one, and be reported later. */
    if (a->incarnation != g->flush.incarnation && !has_settled(g, i) && known.in_flight > needed) {
        needed = known.in_flight;
    }
    return i != g->config.group && g->flush.last_batches[i] < needed;
}

/* The batch that a replica or report of group @i must have reached, or it may be from before a rewind. */
static uint64_t batch_to_reach(const struct aside *a, uint32_t i)
{
    const uint64_t *stored = a->context->flush.last_batches;
    if (stored == NULL) {
        return 0;
    }
    return i < a->n_last_batches && a->last_batches[i].aware_at < stored[i] ? a->last_batches[i].aware_at
                                                                            : stored[i];
}

/* The aside_known.aware_at of group @i for the next acquisition. */
static uint64_t find_aware_at(const struct aside *a, uint32_t i)
{
    const uint64_t *stored = a->context->flush.last_batches;
    if (stored == NULL || i >= a->n_last_batches || a->found_incarnation != a->context->flush.incarnation) {
        return UINT64_MAX;
    }
    if (a->last_batches[i].aware_at <= stored[i]) {
        return a->last_batches[i].aware_at;
    }
    return is_unaware(a, i) ? UINT64_MAX : stored[i];
}

void aside_note_acquisition(struct aside *a)
{
    struct group_context *g = a->context;
    /* An acquisition can wait long for a connection, and then reach another incarnation than the one to which
     * the other groups have flushed meanwhile. So note their batches again when a new incarnation is found.
     * If they are ahead only because they flush to the new one, the next acquisition shows that. */
    bool began = a->acquisitions != g->flush.acquisitions;
    if (g->siblings == NULL || (!began && a->found_incarnation == g->flush.incarnation)) {
        return;
    }
    struct aside_known *known = xmalloc(g->siblings->n * sizeof *known);
    for (uint32_t i = 0; i < g->siblings->n; i++) {
        known[i] = expected_batch_of(g, i);
        known[i].aware_at = find_aware_at(a, i);
    }
    if (began && !earlier_batch_is_in_flight(a)) {
        a->incarnation = g->flush.incarnation;
    }
    free(a->last_batches);
    a->last_batches = known;
    a->n_last_batches = g->siblings->n;
    a->acquisitions = g->flush.acquisitions;
    a->found_incarnation = g->flush.incarnation;
    a->refresh_at_ms = g->now_ms + REFRESH_MS;
}

/* Find a group of which is_unaware holds, or of which this node knows nothing. */
static uint32_t find_unaware_group(const struct aside *a)
{
    struct group_context *g = a->context;
    if (g->flush.last_batches == NULL || a->last_batches == NULL) {
        return NO_GROUP;
    }
    if (g->flush.n_last_batches > a->n_last_batches) {
        return a->n_last_batches; /* the database has the row of a child that this node had not heard of */
    }
    for (uint32_t i = 0; i < a->n_last_batches; i++) {
        if (is_unaware(a, i)) {
            return i;
        }
    }
    return NO_GROUP;
}

/* Lower *@order to the times of group @i. */
static void add_order_of(const struct aside *a, uint32_t i, struct state_order *order)
{
    const struct group_context *g = a->context;
    const struct group_context *other = replica_of(g, i);
    const struct group_report *report = other == NULL ? report_of(g, i) : NULL;
    uint64_t batch = batch_to_reach(a, i);
    bool current =
        other != NULL ? other->state.applied_index >= batch : report != NULL && report->last_batch >= batch;
    if (!current && !has_settled(g, i)) {
        *order = (struct state_order){0};
    } else if (other != NULL) {
        state_order_add(&other->state, !list_empty(&g->state.rewinds.redeletes), order);
    } else if (report != NULL) {
        order->rewrites_us =
            report->rewrites_us < order->rewrites_us ? report->rewrites_us : order->rewrites_us;
        order->redeletes_us =
            report->redeletes_us < order->redeletes_us ? report->redeletes_us : order->redeletes_us;
    }
}

/* Find the times of the earliest rewrite and redelete (state_order.h) that any group has yet to flush. They
 * decide which rows of the next batch must wait. */
static struct state_order find_rewrite_order(const struct aside *a)
{
    struct group_context *g = a->context;
    struct state_order order = {UINT64_MAX, UINT64_MAX};
    if (!state_order_matters(&g->state)) {
        return order;
    }
    if (find_unaware_group(a) != NO_GROUP) {
        return (struct state_order){0};
    }
    for (uint32_t i = 0; i < count_groups(g); i++) {
        add_order_of(a, i, &order);
    }
    if (g->cascades_wait && order.rewrites_us == UINT64_MAX) {
        order.rewrites_us = g->cascades_wait_alone ? ORDER_DELETES_WAIT_ALONE : ORDER_DELETES_WAIT;
    }
    return order;
}

bool aside_awaits_other(const struct aside *a, uint32_t *other)
{
    const struct group_context *g = a->context;
    if (!g->leader_ready || g->state.aside.n == 0 || !state_order_matters(&g->state)) {
        return false;
    }
    *other = find_unaware_group(a);
    for (uint32_t i = 0; *other == NO_GROUP && i < count_groups(g); i++) {
        struct state_order order = {UINT64_MAX, UINT64_MAX};
        add_order_of(a, i, &order);
        if (i != g->config.group && (order.rewrites_us != UINT64_MAX || order.redeletes_us != UINT64_MAX)) {
            *other = i;
        }
    }
    if (*other == NO_GROUP && g->cascades_wait && g->cascades_awaited_group != g->config.group) {
        *other = g->cascades_awaited_group;
    }
    return *other != NO_GROUP;
}

enum status aside_propose_begin(struct aside *a, Wblog__FlushBegin *begin)
{
    struct state_order order = find_rewrite_order(a);
    begin->has_rewrites_us = order.rewrites_us != UINT64_MAX;
    begin->rewrites_us = order.rewrites_us;
    begin->has_redeletes_us = order.redeletes_us != UINT64_MAX;
    begin->redeletes_us = order.redeletes_us;
    return group_propose(a->context, LOG_COMMAND(FLUSH_BEGIN, flush_begin, begin), LOG_ESSENTIAL, NULL);
}

/* ---- Resuming ---- */

void aside_note_locked(struct aside *a, struct bytes key, uint64_t took_ms)
{
    struct group_context *g = a->context;
    const struct state_entry *e = state_find(&g->state, key);
    if (e == NULL || state_entry_batch(e) == NULL) {
        return;
    }
    struct aside_table *table = &a->tables[state_entry_table(e)];
    uint64_t pause_ms = took_ms * RESUME_PAUSE_PER_ATTEMPT;
    pause_ms = pause_ms > RESUME_PAUSE_MS ? pause_ms : RESUME_PAUSE_MS;
    /* Keys that are locked for the first time must not delay those that wait already. */
    if (table->resume_at_ms <= g->now_ms || state_entry_aside(e) != NULL) {
        table->resume_at_ms = g->now_ms + pause_ms;
    }
    if (state_entry_aside(e) != NULL) {
        table->locked = true;
        if (g->siblings != NULL) {
            const struct state_row *row = state_entry_row(e);
            table_counts_note_lock(
                &g->siblings->tables, row != NULL ? row->map : NULL, state_entry_key(e), g->now_ms);
        }
    }
}

/* How many keys of table @i are to be resumed now. */
static uint32_t count_due_keys(struct aside *a, uint32_t i)
{
    struct group_context *g = a->context;
    struct aside_table *table = &a->tables[i];
    uint32_t waiting = g->state.aside.waiting_rows[i];
    bool progress = waiting < table->waited && !table->locked;
    table->waited = 0;
    if (waiting == 0) {
        table->locked = false;
        return 0;
    }
    if (!progress && g->now_ms < table->resume_at_ms) {
        group_wake_at(g, table->resume_at_ms);
        return 0;
    }
    uint32_t most = table->locked ? RESUME_KEYS_AFTER_LOCK : RESUME_KEYS;
    *table = (struct aside_table){.resume_at_ms = g->now_ms + RESUME_PAUSE_MS, .waited = waiting};
    return waiting < most ? waiting : most;
}

/* The keys of a Resume, while they are chosen. */
struct resumed_keys {
    Wblog__Resume resume;
    uint32_t due[STATE_TABLES]; /* how many more of each table */
    size_t rows, events;        /* their totals */
    size_t bytes;
};

static void take_key_if_due(struct resumed_keys *r, const struct state_entry *e, bool events)
{
    INVARIANT(state_entry_waiting(e) && state_entry_batch(e) == NULL);
    if (r->due[state_entry_table(e)] > 0 && state_entry_is_event(e) == events) {
        r->due[state_entry_table(e)]--;
        size_t *total = events ? &r->events : &r->rows;
        (*total)--;
        r->resume.keys[r->resume.n_keys++] = pb_borrow(state_entry_key(e));
        r->bytes += e->key_len + 4;
    }
}

/* Propose to resume the keys that @r counts. Of rows, those that have waited longest come first, so that all
 * get their turn. Of events, the oldest come first, because the others would only wait for these again. */
static void propose_resume(struct aside *a, struct resumed_keys *r)
{
    struct group_context *g = a->context;
    r->resume.keys = xmalloc((r->rows + r->events) * sizeof *r->resume.keys);
    list_for_each (it, next, &g->state.aside.waiting) {
        if (r->rows == 0 || r->bytes >= RESUME_BYTES_MAX) {
            break;
        }
        take_key_if_due(r, list_entry(it, struct state_aside, waiting)->pin->entry, false);
    }
    list_for_each (it, next, &g->state.aside.all) {
        const struct state_entry *e = list_entry(it, struct state_aside, link)->pin->entry;
        if (r->events == 0 || r->bytes >= RESUME_BYTES_MAX) {
            break;
        }
        if (state_entry_waiting(e)) {
            take_key_if_due(r, e, true);
        }
    }
    (void)group_propose(g, LOG_COMMAND(RESUME, resume, &r->resume), LOG_ESSENTIAL, &a->resume);
    group_wake_at(g, g->now_ms + RESUME_PAUSE_MS);
    free(r->resume.keys);
}

uint64_t aside_resumed_index(const struct aside *a)
{
    return a->resume.term == a->context->term ? a->resume.index : 0;
}

void aside_turn(struct aside *a, const struct flush_view *view)
{
    struct group_context *g = a->context;
    /* Go on for quarantined keys, too: their retries also wait for the other groups' rewrites. */
    if (g->state.aside.n == 0 && g->state.quarantine.n == 0) {
        return;
    }
    if (state_order_matters(&g->state) && find_unaware_group(a) != NO_GROUP) {
        if (g->now_ms >= a->refresh_at_ms) {
            flush_session_refresh(&g->flush, view);
        }
        group_wake_at(g, a->refresh_at_ms > g->now_ms ? a->refresh_at_ms : g->now_ms + 10);
    }
    if (state_passed_index(&g->state) < aside_resumed_index(a)) {
        return; /* the last attempt has not ended */
    }
    struct resumed_keys r = {.resume = WBLOG__RESUME__INIT};
    for (uint32_t i = 0; i < STATE_TABLES; i++) {
        r.due[i] = count_due_keys(a, i);
        if (i < maps_count(g->state.maps) && g->state.maps->all[i].kind->appended) {
            r.events += r.due[i];
        } else {
            r.rows += r.due[i];
        }
    }
    if (r.rows + r.events > 0) {
        propose_resume(a, &r);
    }
}
