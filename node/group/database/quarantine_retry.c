/* When a row of the quarantine is tried again. The first line that fits the row decides:
 *
 *   an operator asks for it                   at once
 *   a foreign key's parent has arrived        at once, with the descendants that wait for nothing else
 *   it was written since the refusal          soon; counters in a sample, if their table refuses all rows
 *   a parent is still to be inserted          rarely, in a sample, in case that parent never arrives
 *   its table has begun to accept rows again  at once
 *   its table refuses all rows                in a sample: soon the first time, then at a random time
 *   any other                                 with growing pauses
 *
 * If it is discardable, a row is also tried when it has waited for DISCARD_WAIT_MS. It is given up when
 * it is refused after that time, or earlier if its table uses up its share of the dirty budget; an event that
 * is a duplicate at once. A row whose parent is still to be inserted is never given up.
 *
 * A *parent* is the row that a foreign key references. A *sample* is a small batch followed by a pause: it
 * limits the load on the database, where each refused row costs a failed statement.
 *
 * The quarantine can be large. So a row is scheduled when it is refused, and when a parent arrives. All other
 * changes, and the passing of time, are found by a sweep over the rows, which visits a limited number in each
 * turn. */
#include "node/group/database/quarantine_retry.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/pb.h"

enum {
    SOON_MS = 250,
    PAUSE_MIN_MS = 1000,
    PAUSE_MAX_MS = 300000,
    DISCARD_WAIT_MS = 30000,
    /* A row that a foreign key refuses is retried soon this many times, as a parent that this node does not
     * know of may be about to be flushed. */
    FOREIGN_KEY_ATTEMPTS = 8,
    /* Added to the attempts of a row that waits for a parent, so that its back-off starts with long
     * pauses. */
    WAITING_ATTEMPTS = 5,
    /* Longer cycles of references are not noticed, and wait like rows whose parent never arrives. */
    CYCLE_ROWS_MAX = 8,
    BATCH_ROWS_MAX = 256,
    DISCARD_ROWS_MAX = 512,
    /* A table counts as refusing all rows after this many refusals with one SQLSTATE, if more than
     * BATCH_ROWS_MAX of its rows are in quarantine. */
    REFUSALS_MIN = 32,
    SAMPLE_ROWS_MAX = 32,
    SAMPLE_PAUSE_MS = 100,
    SWEEP_ROWS_MAX = 2048, /* in one turn */
    SWEEP_ROWS_PER_MS = 256,
    PARENT_BUCKETS = 4096,
};

/* A row that a quarantined row references, and that the database may lack. */
struct parent {
    struct list link; /* in retry_plan.parents; empty once it has arrived */
    struct parent *next;
    struct retry *child;
    const struct state *state; /* this node's replica of the parent's group */
    size_t key_len;
    uint8_t key[];
};

/* A row of the quarantine. */
struct retry {
    struct state_quarantine *q; /* see state_quarantine.holder; NULL: the row has left the quarantine */
    struct list link;           /* in retry_plan.rows */
    struct list due_link;
    struct list *due_in;     /* retry_plan.due or `given_up`, or the `due` of its table; NULL: none */
    uint64_t since_stamp_ms; /* when the plan first saw it refused */
    struct parent *parents;
    uint32_t attempts; /* q->attempts at the time when `parents` were found */
    bool waits;        /* a parent is still to be inserted, and does not wait for this row itself */
    bool in_cycle;     /* its chain of missing parents leads back to this row */
    bool woken;        /* a parent has arrived since the last refused attempt began */
    bool sent;         /* an attempt has begun since `woken` was set */
    bool chosen;       /* for the batch that is being put together */
    bool given_up;     /* its last refusal is final, as far as retry_is_given_up agrees */
};

struct retry_table {
    struct list due; /* due rows that may go only in a sample */
    /* The table's most frequent SQLSTATE, by majority vote: each refusal with this code adds one to
     * `refusals`, each other one subtracts one. The count restarts when a row that was refused with this code
     * is accepted. */
    char sqlstate[6];
    uint32_t refusals;
    bool passed; /* such a row was accepted: reset `refusals` once its batch's refusals are counted */
    uint64_t mended_stamp_ms; /* when the table last stopped refusing all rows */
};

struct retry_plan {
    uint32_t maps_changes; /* group_context.maps_changes; new mappings end the plan */
    struct list rows;      /* the sweep takes the first, and makes it the last */
    uint64_t n_rows;
    struct list due;      /* due rows that may go in a full-size batch */
    struct list given_up; /* rows to discard */
    bool fresh;           /* its refusals are older than the plan, and may be outdated */

    uint64_t changes;     /* state.quarantine_changes when the sweep began */
    bool outdated;        /* another sweep is needed */
    uint64_t unswept;     /* rows that the sweep has yet to visit */
    uint64_t sweep_at_ms; /* when the sweep may go on */
    uint64_t next_ms;     /* the earliest due time of the rows scheduled since the sweep began */

    bool sampling; /* the last batch was a sample */
    uint64_t sample_at_ms;
    uint32_t sampled_table;
    struct retry_table tables[MAPS_MAX];
    struct list parents[PARENT_BUCKETS]; /* by their keys */
};

static struct retry *retry_of(const struct state_quarantine *q)
{
    return q == NULL || q->holder == NULL ? NULL : list_entry(q->holder, struct retry, q);
}

/* ---- Parents ---- */

static struct bytes parent_key(const struct parent *p)
{
    return bytes_of(p->key, p->key_len);
}

static struct list *parent_bucket(const struct quarantine_retries *rs, struct bytes key)
{
    return &rs->plan->parents[bytes_hash(key, rs->context->config.random_seed) % PARENT_BUCKETS];
}

/* May the @changed_columns of @row insert it? An addition may, unless the row is known from an earlier flush:
 * else a busy counter would make its refused children due with each of its batches. */
static bool row_may_insert(const struct state_row *row, uint64_t changed_columns)
{
    return (changed_columns & CHANGED_MADE) != 0 ||
           ((changed_columns & CHANGED_BARE) != 0 && state_entry_flushed(row->entry) == NULL);
}

static bool entry_is_to_be_inserted(const struct state_entry *e)
{
    const struct state_row *row = state_entry_present(e) ? state_entry_row(e) : NULL;
    return row != NULL && row_may_insert(row, row->changed | row->batched);
}

/* The first parent of @r that is still to be inserted, and not by the batch that is being put together. */
static const struct state_entry *retry_missing_parent(const struct retry *r)
{
    for (const struct parent *p = r->parents; p != NULL; p = p->next) {
        const struct state_entry *e = list_empty(&p->link) ? NULL : state_find(p->state, parent_key(p));
        if (entry_is_to_be_inserted(e)) {
            const struct retry *other = retry_of(state_entry_quarantine(e));
            if (other == NULL || !other->chosen) {
                return e;
            }
        }
    }
    return NULL;
}

static void retry_check_parents(struct retry *r)
{
    const struct state_entry *parent = retry_missing_parent(r), *e = parent;
    for (int i = 1; i < CYCLE_ROWS_MAX && e != NULL && e != r->q->entry; i++) {
        const struct retry *ancestor = retry_of(state_entry_quarantine(e));
        e = ancestor == NULL ? NULL : retry_missing_parent(ancestor);
    }
    r->in_cycle = e == r->q->entry;
    r->waits = parent != NULL && !r->in_cycle;
}

static void retry_free_parents(struct retry *r)
{
    while (r->parents != NULL) {
        struct parent *p = r->parents;
        r->parents = p->next;
        list_remove(&p->link);
        free(p);
    }
}

static void retry_add_parent(struct quarantine_retries *rs, struct retry *r, struct bytes key)
{
    /* A group that this node does not hold is empty, so its rows count as parents that may be missing. */
    const struct group_context *owner = group_of_key(rs->context, key);
    const struct state_entry *e = state_find(&owner->state, key);
    if (e == r->q->entry || (state_entry_present(e) && !entry_is_to_be_inserted(e))) {
        return;
    }
    struct parent *p = xmalloc(sizeof *p + key.len);
    *p = (struct parent){.next = r->parents, .child = r, .state = &owner->state, .key_len = key.len};
    memcpy(p->key, key.data, key.len);
    list_push_back(parent_bucket(rs, key), &p->link);
    r->parents = p;
}

static bool quarantine_is_orphan(const struct state_quarantine *q)
{
    return state_entry_row(q->entry) != NULL && strcmp(q->sqlstate, SQLSTATE_ORPHAN) == 0;
}

static void retry_find_parents(struct quarantine_retries *rs, struct retry *r)
{
    const struct state_entry *e = r->q->entry;
    if (!quarantine_is_orphan(r->q) || !e->has_value || e->type != state_entry_row(e)->map->kind->row_type) {
        return;
    }
    const struct map *map = state_entry_row(e)->map;
    struct bytes texts[MAP_FIELDS_MAX];
    struct buf key = {0};
    bool references = false;
    map_split_value(map, state_entry_key(e), value_bytes(state_entry_value(e)), texts);
    for (size_t i = 0; i < map->def->n_references; i++) {
        if (map_parent_key(map, i, texts, &key)) {
            references = true;
            retry_add_parent(rs, r, buf_bytes(&key));
        }
    }
    buf_deinit(&key);
    /* All parents exist by now. They were flushed during the row's first attempt, or the search for bad rows
     * gave up before it tried this row. So the row is retried at once. */
    if (references && r->parents == NULL && r->q->attempts == 1) {
        r->woken = true;
    }
}

/* ---- When a row is due ---- */

static uint64_t retry_pause_min_ms(const struct quarantine_retries *rs)
{
    return rs->context->config.quarantine_retry_min_ms != 0 ? rs->context->config.quarantine_retry_min_ms
                                                            : PAUSE_MIN_MS;
}

static uint64_t retry_limit_pause_ms(const struct quarantine_retries *rs, uint64_t ms)
{
    uint64_t max = rs->context->config.quarantine_retry_max_ms != 0
                       ? rs->context->config.quarantine_retry_max_ms
                       : PAUSE_MAX_MS;
    return ms < max ? ms : max;
}

static uint64_t retry_discard_wait_ms(const struct quarantine_retries *rs)
{
    return retry_limit_pause_ms(rs, DISCARD_WAIT_MS);
}

static uint64_t retry_growing_pause_ms(const struct quarantine_retries *rs, uint32_t attempts)
{
    return retry_limit_pause_ms(rs, retry_pause_min_ms(rs) << (attempts < 32 ? attempts - 1 : 31));
}

/* The table of @q; NULL if it is no mapped row, or if there is no plan. */
static struct retry_table *retry_table_of(
    const struct quarantine_retries *rs, const struct state_quarantine *q)
{
    const struct state_row *row = state_entry_row(q->entry);
    return row == NULL || rs->plan == NULL ? NULL : &rs->plan->tables[row->map->index];
}

/* Is @q one of many rows that its @table (may be NULL) refuses for the same reason? */
static bool table_refuses_all(
    const struct quarantine_retries *rs, const struct retry_table *table, const struct state_quarantine *q)
{
    return table != NULL && strcmp(table->sqlstate, q->sqlstate) == 0 && table->refusals >= REFUSALS_MIN &&
           rs->context->state.quarantined_rows[state_entry_row(q->entry)->map->index] > BATCH_ROWS_MAX;
}

/* Has @q sums? Then a write since its refusal is most likely one more increment, which mends nothing. */
static bool quarantine_has_sums(const struct state_quarantine *q)
{
    const struct state_row *row = state_entry_row(q->entry);
    return row != NULL && row->map->sum_bits != 0 && state_row_has_due_addition(row);
}

/* How long after its refusal @q is due. Sets *@in_sample if the row may be retried only in a sample. */
static uint64_t retry_pause_ms(
    const struct quarantine_retries *rs, const struct state_quarantine *q, bool *in_sample)
{
    const struct retry *r = retry_of(q);
    const struct retry_table *table = retry_table_of(rs, q);
    bool waits = r != NULL && r->waits;
    if (q->retry_now || (r != NULL && r->woken && !waits)) {
        return 0;
    }
    if (q->refused_version != q->entry->version) {
        *in_sample = quarantine_has_sums(q) && table_refuses_all(rs, table, q);
        return SOON_MS;
    }
    if (waits) {
        *in_sample = true;
        return retry_growing_pause_ms(rs, q->attempts + WAITING_ATTEMPTS);
    }
    if (table_refuses_all(rs, table, q)) {
        /* A row's first refusal may only mean that its whole batch was given up, so it is tried soon. Later
         * attempts are spread at random, so that one or two rows of the table are due per minimum pause (1 s
         * by default). That is enough to notice a repair soon. */
        uint64_t rows = rs->context->state.quarantined_rows[state_entry_row(q->entry)->map->index];
        *in_sample = true;
        return q->attempts == 1 ? SOON_MS
                                : bytes_hash(state_entry_key(q->entry), q->refused_stamp_ms) %
                                      retry_limit_pause_ms(rs, rows * retry_pause_min_ms(rs));
    }
    if (table != NULL && strcmp(table->sqlstate, q->sqlstate) == 0 &&
        q->refused_stamp_ms < table->mended_stamp_ms) {
        return 0;
    }
    uint32_t early = quarantine_is_orphan(q) ? FOREIGN_KEY_ATTEMPTS : 0;
    return q->attempts <= early ? SOON_MS : retry_growing_pause_ms(rs, q->attempts - early);
}

static uint64_t retry_due_in_ms(
    struct quarantine_retries *rs, const struct state_quarantine *q, bool *in_sample)
{
    uint64_t at = q->refused_stamp_ms + retry_pause_ms(rs, q, in_sample), stamp = group_stamp(rs->context);
    const struct retry *r = retry_of(q);
    uint64_t last_at = r != NULL ? r->since_stamp_ms + retry_discard_wait_ms(rs) : 0;
    if (q->discardable && r != NULL && !r->waits && q->refused_stamp_ms < last_at) {
        at = last_at < at ? last_at : at;
        *in_sample = *in_sample && stamp < last_at;
    }
    return at > stamp ? at - stamp : 0;
}

uint64_t quarantine_retry_in_ms(struct quarantine_retries *rs, const struct state_quarantine *q)
{
    bool in_sample = false;
    return retry_due_in_ms(rs, q, &in_sample);
}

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

/* May @r be discarded with its writes up to @version? A write since the refusal may have mended the row. But
 * a hot row always has such writes, so they protect it only for a third of the wait more. */
static bool retry_is_given_up(const struct quarantine_retries *rs, const struct retry *r, uint64_t version)
{
    const struct state_quarantine *q = r->q;
    if (!r->given_up || !q->discardable || r->woken || r->attempts != q->attempts) {
        return false;
    }
    return q->refused_version == version ||
           (rs->context->state.level >= LEVEL_NARROW_DISCARDS && !q->retry_now && q->entry->has_value &&
               q->refused_stamp_ms >= r->since_stamp_ms + retry_discard_wait_ms(rs) * 4 / 3 &&
               group_stamp(rs->context) < q->refused_stamp_ms + SOON_MS);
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

static void retry_table_count(struct retry_table *table, const char *sqlstate)
{
    if (table->refusals == 0 && strcmp(table->sqlstate, sqlstate) != 0) {
        memcpy(table->sqlstate, sqlstate, sizeof table->sqlstate);
        table->mended_stamp_ms = 0;
    }
    if (strcmp(table->sqlstate, sqlstate) != 0) {
        table->refusals--;
    } else if (table->refusals < 2 * REFUSALS_MIN) {
        table->refusals++;
    }
}

/* Is the last refusal of @r final? See the top of this file. */
static bool retry_gives_up(const struct quarantine_retries *rs, const struct retry *r)
{
    const struct state_quarantine *q = r->q;
    if (!q->discardable || q->postponed || r->waits || rs->plan->fresh ||
        state_recovering(&rs->context->state)) {
        return false;
    }
    const struct map *map = state_entry_row(q->entry)->map;
    return (map->kind->appended && !quarantine_is_orphan(q)) ||
           q->refused_stamp_ms >= r->since_stamp_ms + retry_discard_wait_ms(rs) ||
           group_table_exceeds_share(rs->context, map, q->entry->key_len + state_entry_value_len(q->entry));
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
    struct list *head = &rs->context->state.quarantine, *link = head->prev;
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
    bool needed = plan->outdated || plan->changes != rs->context->state.quarantine_changes ||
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
        plan->changes = rs->context->state.quarantine_changes;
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
    if (rs->context->state.quarantined == 0 || rs->plan->maps_changes != rs->context->maps_changes) {
        quarantine_retries_end(rs);
    }
}

void quarantine_retries_force(struct quarantine_retries *rs)
{
    list_for_each (it, next, &rs->context->state.quarantine) {
        struct state_quarantine *q = list_entry(it, struct state_quarantine, link);
        q->retry_now = !q->withheld;
    }
    quarantine_retries_review(rs);
    group_wake(rs->context);
}

/* ---- Arrivals ---- */

static void retry_wake_children(struct quarantine_retries *rs, struct bytes key)
{
    list_for_each (it, next, parent_bucket(rs, key)) {
        struct parent *p = list_entry(it, struct parent, link);
        if (p->child->q != NULL && bytes_equal(parent_key(p), key)) {
            group_wake(rs->context);
            list_remove(&p->link);
            p->child->woken = true;
            p->child->sent = false;
            retry_check_parents(p->child);
            retry_schedule(rs, p->child);
        }
    }
}

/* If the database accepts a refused row although neither the row nor its parents have changed, the table must
 * have been repaired. */
static void retry_note_passed(struct quarantine_retries *rs, const struct state_quarantine *q)
{
    const struct retry *r = retry_of(q);
    struct retry_table *table = r == NULL ? NULL : retry_table_of(rs, q);
    if (table != NULL && !r->woken && !r->waits &&
        (q->refused_version == q->entry->version || quarantine_has_sums(q)) &&
        strcmp(table->sqlstate, q->sqlstate) == 0) {
        table->passed = true;
        if (table->refusals >= REFUSALS_MIN) {
            table->mended_stamp_ms = rs->context->state.stamp_ms;
        }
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
        if (state_entry_row(e) != NULL && row_may_insert(state_entry_row(e), state_entry_row(e)->batched)) {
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
    struct retry *rows[BATCH_ROWS_MAX];
    uint32_t n, rows_max;
    uint64_t bytes, bytes_max;
};

/* False: the batch is full. */
static bool retry_batch_add(struct retry_batch *b, struct retry *r)
{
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
    list_for_each (it, next, parent_bucket(rs, key)) {
        const struct parent *p = list_entry(it, struct parent, link);
        struct retry *child = p->child;
        if (child->q != NULL && !child->chosen && bytes_equal(parent_key(p), key) &&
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
    struct retry_batch b = {.rows_max = rows_max < BATCH_ROWS_MAX ? rows_max : BATCH_ROWS_MAX,
        .bytes_max = rs->context->flush.settings.batch_bytes};
    ProtobufCBinaryData keys[BATCH_ROWS_MAX];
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
