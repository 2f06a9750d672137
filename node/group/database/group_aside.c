#include "node/group/database/group_aside.h"

#include <stdlib.h>

#include "node/group/group_internal.h"
#include "proto/base/alloc.h"
#include "proto/pb.h"

/* Between two attempts, unless the last one took long: others get the flush for most of the time. */
enum { RESUME_PAUSE_MS = 200, RESUME_PAUSE_PER_ATTEMPT = 4 };
/* Keys of one table in an attempt. After a lock so few that the search tries each (table_write_search.h). */
enum { RESUME_KEYS = 4096, RESUME_KEYS_AFTER_LOCK = 32, RESUME_BYTES_MAX = 256 * 1024 };
/* How often the fence is acquired again, while rows wait for a group that has not noticed a rewind. */
enum { REFRESH_MS = 400 };

/* ---- The other groups ---- */

static uint32_t count_groups(const struct group *g)
{
    return g->host != NULL ? g->host->n : 1;
}

static const struct group *group_at(const struct group *g, uint32_t i)
{
    return g->host != NULL ? g->host->groups[i] : g;
}

void group_note_acquisition(struct group *g)
{
    struct group_aside *a = &g->aside;
    if (g->host == NULL || a->acquisitions == g->session.acquisitions) {
        return;
    }
    a->acquisitions = g->session.acquisitions;
    a->refresh_at_ms = g->now_ms + REFRESH_MS;
    a->last_batches = xrealloc(a->last_batches, g->host->n * sizeof *a->last_batches);
    for (uint32_t i = 0; i < g->host->n; i++) {
        const struct group *other = g->host->groups[i];
        bool current =
            other->leader_ready || other->env.keeps_up == NULL || other->env.keeps_up(other->env.data);
        /* Rewrites in flight may have reached a database that is gone, and will still count as flushed. */
        bool rewrites = !list_empty(&other->state.rewrites) || !list_empty(&other->state.remakes);
        uint64_t known = rewrites ? other->state.newest_batch : other->state.last_batch;
        a->last_batches[i] = current ? known : UINT64_MAX;
    }
}

/* May another group have more to write again than its replica on this node shows? So it is if the database
 * lacked a batch that the replica knew as flushed. A rewind ends every connection, so one look is enough. */
static bool others_may_be_unaware(const struct group *g)
{
    const uint64_t *stored = g->session.last_batches, *known = g->aside.last_batches;
    for (uint32_t i = 0; stored != NULL && known != NULL && i < count_groups(g); i++) {
        if (i != g->config.group && stored[i] < known[i]) {
            return true;
        }
    }
    return false;
}

struct state_order group_find_order(const struct group *g)
{
    struct state_order order = {UINT64_MAX, UINT64_MAX};
    if (!state_order_matters(&g->state)) {
        return order;
    }
    if (others_may_be_unaware(g)) {
        return (struct state_order){0};
    }
    bool exact = !list_empty(&g->state.remakes);
    for (uint32_t i = 0; i < count_groups(g); i++) {
        state_order_add(&group_at(g, i)->state, exact, &order);
    }
    return order;
}

/* ---- Resuming ---- */

void group_note_locked(struct group *g, struct bytes key, uint64_t took_ms)
{
    const struct state_entry *e = state_find(&g->state, key);
    if (e == NULL || state_entry_batch(e) == NULL) {
        return;
    }
    struct aside_table *table = &g->aside.tables[state_entry_table(e)];
    uint64_t pause_ms = took_ms * RESUME_PAUSE_PER_ATTEMPT;
    pause_ms = pause_ms > RESUME_PAUSE_MS ? pause_ms : RESUME_PAUSE_MS;
    /* Keys that are locked for the first time must not put off those that wait already. */
    if (table->resume_at_ms <= g->now_ms || state_entry_aside(e) != NULL) {
        table->resume_at_ms = g->now_ms + pause_ms;
    }
    table->locked = table->locked || state_entry_aside(e) != NULL;
}

/* How many keys of table @i are to be resumed now. */
static uint32_t count_due_keys(struct group *g, uint32_t i)
{
    struct aside_table *table = &g->aside.tables[i];
    uint32_t waiting = g->state.waiting_rows[i];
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

/* Those that have waited longest. */
static void propose_resume(struct group *g, uint32_t *due, size_t n)
{
    Wblog__Resume resume = WBLOG__RESUME__INIT;
    resume.keys = xmalloc(n * sizeof *resume.keys);
    size_t bytes = 0;
    list_for_each (it, next, &g->state.waiting) {
        const struct state_entry *e = list_entry(it, struct state_aside, waiting)->pin->entry;
        if (resume.n_keys == n || bytes >= RESUME_BYTES_MAX) {
            break;
        }
        if (due[state_entry_table(e)] > 0) {
            due[state_entry_table(e)]--;
            resume.keys[resume.n_keys++] = pb_borrow(state_entry_key(e));
            bytes += e->key_len + 4;
        }
    }
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_RESUME;
    entry.resume = &resume;
    if (group_propose_entry(g, &entry, 0, true, &g->aside.resume_index) == STATUS_OK) {
        g->aside.resume_term = g->term;
    }
    group_wake_at(g, g->now_ms + RESUME_PAUSE_MS);
    free(resume.keys);
}

uint64_t group_resumed_index(const struct group *g)
{
    return g->aside.resume_term == g->term ? g->aside.resume_index : 0;
}

void group_drive_aside(struct group *g, const struct flush_view *view)
{
    struct group_aside *a = &g->aside;
    if (g->state.aside_entries == 0 && g->state.quarantined == 0) { /* retries wait for the order, too */
        return;
    }
    if (state_order_matters(&g->state) && others_may_be_unaware(g)) {
        if (g->now_ms >= a->refresh_at_ms) {
            flush_session_refresh(&g->session, view);
        }
        group_wake_at(g, a->refresh_at_ms > g->now_ms ? a->refresh_at_ms : g->now_ms + 10);
    }
    if (state_passed_index(&g->state) < group_resumed_index(g)) {
        return; /* the last attempt has not ended */
    }
    uint32_t due[STATE_TABLES];
    size_t n = 0;
    for (uint32_t i = 0; i < STATE_TABLES; i++) {
        due[i] = count_due_keys(g, i);
        n += due[i];
    }
    if (n > 0) {
        propose_resume(g, due, n);
    }
}
