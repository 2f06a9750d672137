/* The quarantine can be large. So a row is scheduled when it is refused, and when a parent arrives. All other
 * changes, and the passing of time, are found by a sweep over the rows, which visits a limited number in each
 * turn. */
#include "node/group/database/quarantine_retry.h"

#include <stdlib.h>

#include "node/group/database/retry_plan.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/pb.h"

enum {
    DISCARD_ROWS_MAX = 512,
    SAMPLE_ROWS_MAX = 32,
    SAMPLE_PAUSE_MS = 100,
    SWEEP_ROWS_MAX = 2048, /* in one turn */
    SWEEP_ROWS_PER_MS = 256,
};

/* ---- Scheduling ---- */

static void retry_move(struct retry *r, struct list *due_in)
{
    if (due_in != r->due_in) {
        list_remove(&r->due_link);
        if (due_in != NULL) {
            list_push_back(due_in, &r->due_link);
        }
        r->due_in = due_in;
    }
}

/* Put @r into the list of due rows where it belongs now, or into none. */
static void retry_schedule(struct quarantine_retries *rs, struct retry *r)
{
    struct retry_plan *plan = rs->plan;
    if (r->q == NULL || r->q->withheld || state_entry_batch(r->q->entry) != NULL) {
        retry_move(r, NULL);
        return;
    }
    if (retry_is_given_up(rs, r, r->q->entry->version)) {
        retry_move(r, &plan->given_up);
        return;
    }
    bool in_sample = false;
    uint64_t in_ms = retry_due_in_ms(rs, r->q, &in_sample);
    if (in_ms == 0) {
        retry_move(r, in_sample ? &retry_table_of(rs, r->q)->due : &plan->due);
        return;
    }
    retry_move(r, NULL);
    if (rs->context->now_ms + in_ms < plan->next_ms) {
        plan->next_ms = rs->context->now_ms + in_ms;
    }
}

static void retry_free(struct retry_plan *plan, struct retry *r)
{
    if (r->q != NULL) {
        r->q->holder = NULL;
    }
    retry_free_parents(r);
    list_remove(&r->due_link);
    list_remove(&r->link);
    plan->n_rows--;
    free(r);
}

static void retry_on_refusal(struct quarantine_retries *rs, struct state_quarantine *q)
{
    struct retry *r = retry_of(q);
    if (r == NULL) {
        r = xcalloc(1, sizeof *r);
        r->q = q;
        r->since_stamp_ms = group_stamp(rs->context);
        q->holder = &r->q;
        list_init(&r->due_link);
        list_push_back(&rs->plan->rows, &r->link);
        rs->plan->n_rows++;
    }
    r->attempts = q->attempts;
    r->woken = r->woken && !r->sent;
    r->sent = false;
    retry_free_parents(r);
    retry_find_parents(rs, r);
    retry_check_parents(r);
    r->given_up = retry_gives_up(rs, r);
    struct retry_table *table = retry_table_of(rs, q);
    if (table != NULL && !r->waits) {
        retry_table_count(table, q->sqlstate);
    }
    retry_schedule(rs, r);
}

/* Schedule the rows that were refused since the last call. They are at the end of the quarantine's list. */
static void retry_note_refusals(struct quarantine_retries *rs)
{
    struct list *head = &rs->context->state.quarantine.rows, *link = head->prev;
    for (; link != head; link = link->prev) {
        const struct retry *r = retry_of(list_entry(link, struct state_quarantine, link));
        if (r != NULL && r->attempts == r->q->attempts) {
            break;
        }
    }
    for (link = link->next; link != head; link = link->next) {
        retry_on_refusal(rs, list_entry(link, struct state_quarantine, link));
    }
    for (uint32_t i = 0; i < maps_count(rs->context->state.maps); i++) {
        struct retry_table *table = &rs->plan->tables[i];
        if (table->passed) {
            table->refusals = 0;
            table->passed = false;
        }
    }
}

static void retry_sweep(struct quarantine_retries *rs)
{
    struct retry_plan *plan = rs->plan;
    bool needed = plan->outdated || plan->changes != rs->context->state.quarantine.changes ||
                  rs->context->now_ms >= plan->next_ms;
    if (plan->unswept == 0 && !needed) {
        group_wake_at(rs->context, plan->next_ms);
        return;
    }
    if (rs->context->now_ms < plan->sweep_at_ms) {
        group_wake_at(rs->context, plan->sweep_at_ms);
        return;
    }
    if (plan->unswept == 0) {
        plan->unswept = plan->n_rows;
        plan->changes = rs->context->state.quarantine.changes;
        plan->outdated = false;
        plan->next_ms = UINT64_MAX;
    }
    uint64_t rows = plan->unswept < SWEEP_ROWS_MAX ? plan->unswept : SWEEP_ROWS_MAX;
    for (uint64_t i = 0; i < rows; i++) {
        struct retry *r = list_entry(list_pop_front(&plan->rows), struct retry, link);
        list_push_back(&plan->rows, &r->link);
        if (r->q == NULL) {
            retry_free(plan, r);
        } else {
            retry_schedule(rs, r);
        }
    }
    plan->unswept -= rows;
    plan->sweep_at_ms = rs->context->now_ms + rows / SWEEP_ROWS_PER_MS;
    group_wake_at(
        rs->context, plan->sweep_at_ms > rs->context->now_ms ? plan->sweep_at_ms : rs->context->now_ms + 1);
}

/* ---- The plan ---- */

static void retry_update_plan(struct quarantine_retries *rs)
{
    struct retry_plan *plan = rs->plan;
    if (plan == NULL) {
        plan = rs->plan = xcalloc(1, sizeof *plan);
        plan->maps_changes = rs->context->maps_changes;
        list_init(&plan->rows);
        plan->fresh = true;
        list_init(&plan->due);
        list_init(&plan->given_up);
        for (int i = 0; i < MAPS_MAX; i++) {
            list_init(&plan->tables[i].due);
        }
        for (int i = 0; i < PARENT_BUCKETS; i++) {
            list_init(&plan->parents[i]);
        }
    }
    retry_note_refusals(rs);
    plan->fresh = false;
    retry_sweep(rs);
}

void quarantine_retries_end(struct quarantine_retries *rs)
{
    if (rs->plan != NULL) {
        list_for_each (it, next, &rs->plan->rows) {
            retry_free(rs->plan, list_entry(it, struct retry, link));
        }
        free(rs->plan);
        rs->plan = NULL;
    }
}

void quarantine_retries_review(struct quarantine_retries *rs)
{
    if (rs->plan == NULL) {
        return;
    }
    rs->plan->outdated = true;
    if (rs->context->state.quarantine.n == 0 || rs->plan->maps_changes != rs->context->maps_changes) {
        quarantine_retries_end(rs);
    }
}

void quarantine_retries_force(struct quarantine_retries *rs)
{
    list_for_each (it, next, &rs->context->state.quarantine.rows) {
        struct state_quarantine *q = list_entry(it, struct state_quarantine, link);
        q->retry_now = !q->withheld;
    }
    quarantine_retries_review(rs);
    group_wake(rs->context);
}

/* ---- Arrivals ---- */

static void retry_wake_children(struct quarantine_retries *rs, struct bytes key)
{
    list_for_each (it, next, retry_parent_bucket(rs, key)) {
        struct parent *p = list_entry(it, struct parent, link);
        if (p->child->q != NULL && bytes_equal(retry_parent_key(p), key)) {
            group_wake(rs->context);
            list_remove(&p->link);
            p->child->woken = true;
            p->child->sent = false;
            retry_check_parents(p->child);
            retry_schedule(rs, p->child);
        }
    }
}

/* @q (may be NULL), of any group, has passed. If it was a duplicate, other duplicates may have waited for the
 * value that its row had. */
static void retry_note_freed_value(struct quarantine_retries *rs, const struct state_quarantine *q)
{
    struct retry_table *table = q != NULL ? retry_table_of(rs, q) : NULL;
    if (table != NULL && strcmp(q->sqlstate, SQLSTATE_DUPLICATE) == 0 &&
        strcmp(table->sqlstate, SQLSTATE_DUPLICATE) == 0) {
        table->mended_stamp_ms = group_stamp(rs->context) + 1;
        rs->plan->outdated = true;
        group_wake(rs->context);
    }
}

void quarantine_retries_on_flushed(struct quarantine_retries *rs, const struct state_batch *batch, bool own)
{
    if (rs->plan == NULL) {
        return;
    }
    list_for_each (it, next, &batch->places) {
        const struct state_entry *e = state_batch_entry(it);
        if (own) {
            retry_note_passed(rs, state_entry_quarantine(e));
        }
        retry_note_freed_value(rs, state_entry_quarantine(e));
        if (state_entry_row(e) != NULL &&
            state_row_may_insert(state_entry_row(e), state_entry_row(e)->batched)) {
            retry_wake_children(rs, state_entry_key(e));
        }
    }
}

/* ---- Batches ---- */

/* The first row of @due that still belongs there, or NULL. */
static struct retry *retry_first(struct quarantine_retries *rs, struct list *due)
{
    while (!list_empty(due)) {
        struct retry *r = list_entry(due->next, struct retry, due_link);
        if (r->q != NULL && !r->waits) {
            retry_check_parents(r); /* a parent may have been written since the last check */
        }
        retry_schedule(rs, r);
        if (r->due_in == due) {
            return r;
        }
    }
    return NULL;
}

/* The table whose sample is due, or NULL. Tables take turns. */
static struct retry_table *retry_next_sample(struct quarantine_retries *rs)
{
    struct retry_plan *plan = rs->plan;
    uint32_t n = maps_count(rs->context->state.maps);
    for (uint32_t i = 1; i <= n; i++) {
        struct retry_table *table = &plan->tables[(plan->sampled_table + i) % n];
        if (retry_first(rs, &table->due) == NULL) {
            continue;
        }
        if (rs->context->now_ms >= plan->sample_at_ms) {
            return table;
        }
        group_wake_at(rs->context, plan->sample_at_ms);
    }
    return NULL;
}

bool quarantine_retries_due(struct quarantine_retries *rs)
{
    retry_update_plan(rs);
    struct retry_plan *plan = rs->plan;
    if (plan->sampling) { /* a batch can begin, so the last sample has ended */
        plan->sampling = false;
        plan->sample_at_ms = rs->context->now_ms + SAMPLE_PAUSE_MS;
    }
    if (retry_first(rs, &plan->due) != NULL || retry_next_sample(rs) != NULL || !list_empty(&plan->due)) {
        return true;
    }
    if (plan->next_ms > rs->context->now_ms) {
        group_wake_at(rs->context, plan->next_ms);
    }
    return false;
}

struct retry_batch {
    struct retry *rows[RETRY_ROWS_MAX];
    uint32_t n, rows_max;
    uint64_t bytes, bytes_max;
};

/* False: the batch is full. */
static bool retry_batch_add(struct retry_batch *b, struct retry *r)
{
    INVARIANT(!r->chosen && state_entry_quarantine(r->q->entry) == r->q);
    b->bytes += (uint64_t)r->q->entry->key_len + state_entry_value_len(r->q->entry);
    if (b->n == b->rows_max || (b->n > 0 && b->bytes > b->bytes_max)) {
        return false;
    }
    b->rows[b->n++] = r;
    r->chosen = true;
    retry_move(r, NULL);
    return true;
}

/* Add the children of @parent that wait for nothing but rows of the batch. False: the batch is full. */
static bool retry_batch_add_children(
    struct quarantine_retries *rs, struct retry_batch *b, const struct retry *parent)
{
    struct bytes key = state_entry_key(parent->q->entry);
    list_for_each (it, next, retry_parent_bucket(rs, key)) {
        const struct parent *p = list_entry(it, struct parent, link);
        struct retry *child = p->child;
        if (child->q != NULL && !child->chosen && bytes_equal(retry_parent_key(p), key) &&
            retry_missing_parent(child) == NULL && !retry_batch_add(b, child)) {
            return false;
        }
    }
    return true;
}

static void retry_batch_fill(struct quarantine_retries *rs, struct retry_batch *b)
{
    struct retry_plan *plan = rs->plan;
    struct retry_table *table = retry_next_sample(rs);
    if (table != NULL) {
        plan->sampling = true;
        plan->sampled_table = (uint32_t)(table - plan->tables);
        b->rows_max = b->rows_max < SAMPLE_ROWS_MAX ? b->rows_max : SAMPLE_ROWS_MAX;
    }
    for (struct retry *r; (r = retry_first(rs, table != NULL ? &table->due : &plan->due)) != NULL;) {
        if (!retry_batch_add(b, r)) {
            return;
        }
    }
    /* Add the descendants of rows that are likely to be accepted. A row that only a timer has made due is
     * likely to be refused again, and its descendants with it. */
    for (uint32_t i = 0, due = b->n; i < b->n; i++) {
        const struct retry *r = b->rows[i];
        bool hopeful = i >= due || r->in_cycle || (r->woken && !r->waits);
        if (hopeful && !retry_batch_add_children(rs, b, r)) {
            return;
        }
    }
}

/* The keys are chosen only now: the set of due keys may have changed since the session asked for a retry. */
enum status quarantine_retries_propose(struct quarantine_retries *rs, struct aside *aside, uint32_t rows_max)
{
    struct retry_batch b = {.rows_max = rows_max < RETRY_ROWS_MAX ? rows_max : RETRY_ROWS_MAX,
        .bytes_max = rs->context->flush.settings.batch_bytes};
    ProtobufCBinaryData keys[RETRY_ROWS_MAX];
    retry_update_plan(rs);
    retry_batch_fill(rs, &b);
    for (uint32_t i = 0; i < b.n; i++) {
        keys[i] = pb_borrow(state_entry_key(b.rows[i]->q->entry));
        b.rows[i]->chosen = false;
        b.rows[i]->sent = true;
    }
    Wblog__FlushBegin begin = WBLOG__FLUSH_BEGIN__INIT;
    begin.n_quarantined = b.n;
    begin.quarantined = keys;
    enum status status = aside_propose_begin(aside, &begin);
    for (uint32_t i = 0; status != STATUS_OK && i < b.n; i++) {
        retry_schedule(rs, b.rows[i]);
    }
    return status;
}

/* ---- Discards ---- */

/* A write of a mapped key builds on the columns that earlier writes have changed. So a row with a write in
 * the open entry stays, and no request is evaluated while the Discard is in flight. */
void quarantine_retries_discard(struct quarantine_retries *rs)
{
    struct group_context *g = rs->context;
    Wblog__ForgetKey keys[DISCARD_ROWS_MAX], *list[DISCARD_ROWS_MAX];
    Wblog__Discard discard = WBLOG__DISCARD__INIT;
    discard.keys = list;
    if (rs->plan == NULL || group_requests_are_held(g)) {
        return;
    }
    for (struct retry *r;
        discard.n_keys < DISCARD_ROWS_MAX && (r = retry_first(rs, &rs->plan->given_up)) != NULL;) {
        struct bytes key = state_entry_key(r->q->entry);
        const struct pending_write *w = overlay_find(&g->overlay, key);
        uint64_t version =
            w != NULL ? state_version(&g->state, w->proposal->index, w->ordinal) : r->q->entry->version;
        if ((w != NULL && w->proposal->index == 0) || r->waits || !retry_is_given_up(rs, r, version)) {
            r->given_up = false;
            retry_schedule(rs, r);
            continue;
        }
        INVARIANT(state_entry_batch(r->q->entry) == NULL && "a row that may yet be stored is not given up");
        retry_move(r, NULL); /* if the Discard fails, a sweep brings the row back */
        Wblog__ForgetKey *listed = list[discard.n_keys] = &keys[discard.n_keys];
        wblog__forget_key__init(listed);
        listed->key = pb_borrow(key);
        listed->version = version;
        discard.n_keys++;
    }
    if (discard.n_keys > 0 &&
        group_propose(g, LOG_COMMAND(DISCARD, discard, &discard), LOG_ESSENTIAL, &g->hold) != STATUS_OK) {
        rs->plan->outdated = true;
    }
}
