/* When the keys of the quarantine are tried again. The first line that fits a row decides:
 *
 *   an operator asks for it                   at once
 *   a foreign key's parent has arrived        at once, with the descendants that wait for nothing else
 *   it was written since the refusal          soon
 *   a parent is still to be inserted          in a sample, and rarely: that parent may never arrive
 *   its table has begun to accept rows again  at once
 *   its table refuses all rows                in a sample: soon the first time, then at a random time
 *   any other                                 with growing pauses
 *
 * A sample is a small batch with a pause behind it: each refused row costs a failed statement.
 *
 * The quarantine can be large. So a row is filed when it is refused, and when a parent arrives. All other
 * changes, and the passing of time, are found by a sweep over the rows, which has a budget. */
#include <stdlib.h>
#include <string.h>

#include "node/group/group_host.h"
#include "node/group/group_internal.h"
#include "proto/base/alloc.h"
#include "proto/pb.h"
#include "proto/slot.h"

#define FOREIGN_KEY_VIOLATION "23503"

enum {
    SOON_MS = 250,
    PAUSE_MIN_MS = 1000,
    PAUSE_MAX_MS = 300000,
    /* How often a row is retried soon if a foreign key refuses it: an unknown parent may be on its way. */
    FOREIGN_KEY_ATTEMPTS = 8,
    /* The pauses of a row that waits for a parent begin as if it had been refused this much more often. */
    WAITING_ATTEMPTS = 5,
    /* Longer cycles of references are not noticed, and wait like rows whose parent never arrives. */
    CYCLE_ROWS_MAX = 8,
    BATCH_ROWS_MAX = 256,
    /* A table refuses all rows after this many refusals, if more than a batch of them is in quarantine. */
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
    const struct state *state; /* this node's replica of its group */
    size_t key_len;
    uint8_t key[];
};

/* A row of the quarantine. */
struct retry {
    struct state_quarantine *q; /* see state_quarantine.holder; NULL: it has left */
    struct list link;           /* in retry_plan.rows */
    struct list due_link;
    struct list *due_in; /* retry_plan.due, or the `due` of its table; NULL: it is not due */
    struct parent *parents;
    uint32_t attempts; /* of the refusal for which `parents` were found */
    bool waits;        /* a parent is still to be inserted, and does not wait for this row itself */
    bool in_cycle;
    bool woken;  /* a parent has arrived since the last refused attempt began */
    bool sent;   /* an attempt has begun since */
    bool chosen; /* for the batch that is being put together */
};

struct retry_table {
    struct list due; /* rows for samples */
    /* The refusals with this code, less those with others, since a row that it had refused has passed. */
    char sqlstate[6];
    uint32_t refusals;
    bool passed;              /* such a row has passed; the other refusals of its batch are not filed yet */
    uint64_t mended_stamp_ms; /* when it last stopped refusing all rows */
};

struct retry_plan {
    uint32_t maps_changes; /* group_tables.changes: the plan ends with its mappings */
    struct list rows;      /* the sweep takes the first, and makes it the last */
    uint64_t n_rows;
    struct list due; /* rows for whole batches */

    uint64_t changes;     /* state.quarantine_changes when the sweep began */
    bool outdated;        /* another sweep is needed */
    uint64_t unswept;     /* rows that the sweep has yet to visit */
    uint64_t sweep_at_ms; /* when it may go on */
    uint64_t next_ms;     /* when the next row becomes due, of those filed since the sweep began */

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

static struct list *parent_bucket(const struct group *g, struct bytes key)
{
    return &g->retry_plan->parents[bytes_hash(key, g->config.random_seed) % PARENT_BUCKETS];
}

static bool entry_is_to_be_inserted(const struct state_entry *e)
{
    const struct state_row *row = state_entry_present(e) ? state_entry_row(e) : NULL;
    return row != NULL && ((row->changed | row->batched) & NAMED_MADE) != 0;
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

/* Get the key that a row of @map, whose fields have @texts, references. False: there is none. */
static bool reference_key(
    const struct map *map, const Wbmap__Reference *reference, const struct bytes *texts, struct buf *key)
{
    const struct map *parent = NULL;
    for (uint32_t i = 0; i < map->owner->n; i++) {
        if (map->owner->all[i].def->id == reference->parent) {
            parent = &map->owner->all[i];
        }
    }
    if (parent == NULL || reference->n_fields != parent->n_keys) {
        return false;
    }
    struct bytes parts[MAP_KEY_FIELDS_MAX];
    for (uint32_t i = 0; i < parent->n_keys; i++) {
        if (reference->fields[i] >= map->n_fields || texts[reference->fields[i]].data == NULL) {
            return false;
        }
        parts[i] = texts[reference->fields[i]];
    }
    return map_join_key(parent, parts, key);
}

static void retry_add_parent(struct group *g, struct retry *r, struct bytes key)
{
    const struct group *owner = g->host == NULL ? g : g->host->groups[slot_group(slot_of(key), g->host->n)];
    const struct state_entry *e = state_find(&owner->state, key);
    if (e == r->q->entry || (state_entry_present(e) && !entry_is_to_be_inserted(e))) {
        return;
    }
    struct parent *p = xmalloc(sizeof *p + key.len);
    *p = (struct parent){.next = r->parents, .child = r, .state = &owner->state, .key_len = key.len};
    memcpy(p->key, key.data, key.len);
    list_push_back(parent_bucket(g, key), &p->link);
    r->parents = p;
}

static bool quarantine_is_orphan(const struct state_quarantine *q)
{
    return state_entry_row(q->entry) != NULL && strcmp(q->sqlstate, FOREIGN_KEY_VIOLATION) == 0;
}

static void retry_find_parents(struct group *g, struct retry *r)
{
    const struct state_entry *e = r->q->entry;
    if (!quarantine_is_orphan(r->q) || !e->has_value || e->type != map_value_type(state_entry_row(e)->map)) {
        return;
    }
    const struct map *map = state_entry_row(e)->map;
    struct bytes texts[MAP_FIELDS_MAX];
    struct buf key = {0};
    bool references = false;
    map_split_value(map, state_entry_key(e), value_bytes(state_entry_value(e)), texts);
    for (size_t i = 0; i < map->def->n_references; i++) {
        if (reference_key(map, map->def->references[i], texts, &key)) {
            references = true;
            retry_add_parent(g, r, buf_bytes(&key));
        }
    }
    buf_deinit(&key);
    /* All are there: they have arrived during the first attempt, or the search did not try this row. */
    if (references && r->parents == NULL && r->q->attempts == 1) {
        r->woken = true;
    }
}

/* ---- When a row is due ---- */

static uint64_t retry_pause_min_ms(const struct group *g)
{
    return g->config.quarantine_retry_min_ms != 0 ? g->config.quarantine_retry_min_ms : PAUSE_MIN_MS;
}

static uint64_t retry_limit_pause_ms(const struct group *g, uint64_t ms)
{
    uint64_t max = g->config.quarantine_retry_max_ms != 0 ? g->config.quarantine_retry_max_ms : PAUSE_MAX_MS;
    return ms < max ? ms : max;
}

static uint64_t retry_growing_pause_ms(const struct group *g, uint32_t attempts)
{
    return retry_limit_pause_ms(g, retry_pause_min_ms(g) << (attempts < 32 ? attempts - 1 : 31));
}

/* The table of @q; NULL if it is no mapped row, or if there is no plan. */
static struct retry_table *retry_table_of(const struct group *g, const struct state_quarantine *q)
{
    const struct state_row *row = state_entry_row(q->entry);
    return row == NULL || g->retry_plan == NULL ? NULL : &g->retry_plan->tables[row->map->index];
}

/* How long after its refusal @q is due. *@in_sample is set if it then has to wait for a sample. */
static uint64_t retry_pause_ms(const struct group *g, const struct state_quarantine *q, bool *in_sample)
{
    const struct retry *r = retry_of(q);
    const struct retry_table *table = retry_table_of(g, q);
    bool waits = r != NULL && r->waits;
    if (q->retry_now || (r != NULL && r->woken && !waits)) {
        return 0;
    }
    if (q->refused_version != q->entry->version) {
        return SOON_MS;
    }
    if (waits) {
        *in_sample = true;
        return retry_growing_pause_ms(g, q->attempts + WAITING_ATTEMPTS);
    }
    if (table != NULL && strcmp(table->sqlstate, q->sqlstate) == 0) {
        uint64_t rows = g->state.quarantined_rows[state_entry_row(q->entry)->map->index];
        if (table->refusals >= REFUSALS_MIN && rows > BATCH_ROWS_MAX) {
            /* After its first refusal a row may be untried. Later, one or two rows are due in the shortest
             * pause, so that a repair is noticed soon. */
            *in_sample = true;
            return q->attempts == 1 ? SOON_MS
                                    : bytes_hash(state_entry_key(q->entry), q->refused_stamp_ms) %
                                          retry_limit_pause_ms(g, rows * retry_pause_min_ms(g));
        }
        if (q->refused_stamp_ms < table->mended_stamp_ms) {
            return 0;
        }
    }
    uint32_t early = quarantine_is_orphan(q) ? FOREIGN_KEY_ATTEMPTS : 0;
    return q->attempts <= early ? SOON_MS : retry_growing_pause_ms(g, q->attempts - early);
}

static uint64_t retry_due_in_ms(struct group *g, const struct state_quarantine *q, bool *in_sample)
{
    uint64_t at = q->refused_stamp_ms + retry_pause_ms(g, q, in_sample), stamp = group_stamp(g);
    return at > stamp ? at - stamp : 0;
}

uint64_t group_retry_in_ms(struct group *g, const struct state_quarantine *q)
{
    bool in_sample = false;
    return retry_due_in_ms(g, q, &in_sample);
}

/* ---- Filing ---- */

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
static void retry_file(struct group *g, struct retry *r)
{
    struct retry_plan *plan = g->retry_plan;
    if (r->q == NULL || state_entry_batch(r->q->entry) != NULL) {
        retry_move(r, NULL);
        return;
    }
    bool in_sample = false;
    uint64_t in_ms = retry_due_in_ms(g, r->q, &in_sample);
    if (in_ms == 0) {
        retry_move(r, in_sample ? &retry_table_of(g, r->q)->due : &plan->due);
        return;
    }
    retry_move(r, NULL);
    if (g->now_ms + in_ms < plan->next_ms) {
        plan->next_ms = g->now_ms + in_ms;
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

static void retry_on_refusal(struct group *g, struct state_quarantine *q)
{
    struct retry *r = retry_of(q);
    if (r == NULL) {
        r = xcalloc(1, sizeof *r);
        r->q = q;
        q->holder = &r->q;
        list_init(&r->due_link);
        list_push_back(&g->retry_plan->rows, &r->link);
        g->retry_plan->n_rows++;
    }
    r->attempts = q->attempts;
    r->woken = r->woken && !r->sent;
    r->sent = false;
    retry_free_parents(r);
    retry_find_parents(g, r);
    retry_check_parents(r);
    struct retry_table *table = retry_table_of(g, q);
    if (table != NULL && !r->waits) {
        retry_table_count(table, q->sqlstate);
    }
    retry_file(g, r);
}

/* File the rows that were refused since the last call: they are the last ones of the quarantine. */
static void retry_file_refusals(struct group *g)
{
    struct list *head = &g->state.quarantine, *link = head->prev;
    for (; link != head; link = link->prev) {
        const struct retry *r = retry_of(list_entry(link, struct state_quarantine, link));
        if (r != NULL && r->attempts == r->q->attempts) {
            break;
        }
    }
    for (link = link->next; link != head; link = link->next) {
        retry_on_refusal(g, list_entry(link, struct state_quarantine, link));
    }
    for (uint32_t i = 0; i < maps_count(g->state.maps); i++) {
        struct retry_table *table = &g->retry_plan->tables[i];
        table->refusals = table->passed ? 0 : table->refusals;
        table->passed = false;
    }
}

static void retry_sweep(struct group *g)
{
    struct retry_plan *plan = g->retry_plan;
    bool needed =
        plan->outdated || plan->changes != g->state.quarantine_changes || g->now_ms >= plan->next_ms;
    if (plan->unswept == 0 && !needed) {
        group_wake_at(g, plan->next_ms);
        return;
    }
    if (g->now_ms < plan->sweep_at_ms) {
        group_wake_at(g, plan->sweep_at_ms);
        return;
    }
    if (plan->unswept == 0) {
        plan->unswept = plan->n_rows;
        plan->changes = g->state.quarantine_changes;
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
            retry_file(g, r);
        }
    }
    plan->unswept -= rows;
    plan->sweep_at_ms = g->now_ms + rows / SWEEP_ROWS_PER_MS;
    group_wake_at(g, plan->sweep_at_ms > g->now_ms ? plan->sweep_at_ms : g->now_ms + 1);
}

/* ---- The plan ---- */

static void retry_update_plan(struct group *g)
{
    struct retry_plan *plan = g->retry_plan;
    if (plan == NULL) {
        plan = g->retry_plan = xcalloc(1, sizeof *plan);
        plan->maps_changes = g->tables.changes;
        list_init(&plan->rows);
        list_init(&plan->due);
        for (int i = 0; i < MAPS_MAX; i++) {
            list_init(&plan->tables[i].due);
        }
        for (int i = 0; i < PARENT_BUCKETS; i++) {
            list_init(&plan->parents[i]);
        }
    }
    retry_file_refusals(g);
    retry_sweep(g);
}

void group_retry_end(struct group *g)
{
    if (g->retry_plan != NULL) {
        list_for_each (it, next, &g->retry_plan->rows) {
            retry_free(g->retry_plan, list_entry(it, struct retry, link));
        }
        free(g->retry_plan);
        g->retry_plan = NULL;
    }
}

void group_retry_review(struct group *g)
{
    if (g->retry_plan == NULL) {
        return;
    }
    g->retry_plan->outdated = true;
    if (g->state.quarantined == 0 || g->retry_plan->maps_changes != g->tables.changes) {
        group_retry_end(g);
    }
}

void group_retry_all(struct group *g)
{
    list_for_each (it, next, &g->state.quarantine) {
        list_entry(it, struct state_quarantine, link)->retry_now = true;
    }
    group_retry_review(g);
    group_wake(g);
}

/* ---- Arrivals ---- */

static void retry_wake_children(struct group *g, struct bytes key)
{
    list_for_each (it, next, parent_bucket(g, key)) {
        struct parent *p = list_entry(it, struct parent, link);
        if (p->child->q != NULL && bytes_equal(parent_key(p), key)) {
            group_wake(g);
            list_remove(&p->link);
            p->child->woken = true;
            p->child->sent = false;
            retry_check_parents(p->child);
            retry_file(g, p->child);
        }
    }
}

/* A row that has passed as it was, and without a new parent, shows that its table has changed. */
static void retry_note_passed(struct group *g, const struct state_quarantine *q)
{
    const struct retry *r = retry_of(q);
    struct retry_table *table = r == NULL ? NULL : retry_table_of(g, q);
    if (table != NULL && !r->woken && !r->waits && q->refused_version == q->entry->version &&
        strcmp(table->sqlstate, q->sqlstate) == 0) {
        table->passed = true;
        if (table->refusals >= REFUSALS_MIN) {
            table->mended_stamp_ms = g->state.stamp_ms;
        }
    }
}

void group_retry_note_flushed(struct group *g, const struct state_batch *batch)
{
    if (maps_count(g->state.maps) == 0) {
        return;
    }
    for (uint32_t i = 0; i < (g->host == NULL ? 1 : g->host->n); i++) {
        struct group *other = g->host == NULL ? g : g->host->groups[i];
        if (other->retry_plan == NULL) {
            continue;
        }
        list_for_each (it, next, &batch->places) {
            const struct state_entry *e = state_batch_entry(it);
            if (other == g) {
                retry_note_passed(g, state_entry_quarantine(e));
            }
            if (state_entry_row(e) != NULL && (state_entry_row(e)->batched & NAMED_MADE) != 0) {
                retry_wake_children(other, state_entry_key(e));
            }
        }
    }
}

/* ---- Batches ---- */

/* The first row of @due that still belongs there, or NULL. */
static struct retry *retry_first(struct group *g, struct list *due)
{
    while (!list_empty(due)) {
        struct retry *r = list_entry(due->next, struct retry, due_link);
        if (r->q != NULL && !r->waits) {
            retry_check_parents(r); /* one may have been written since */
        }
        retry_file(g, r);
        if (r->due_in == due) {
            return r;
        }
    }
    return NULL;
}

/* The table whose sample is due, or NULL. Tables take turns. */
static struct retry_table *retry_next_sample(struct group *g)
{
    struct retry_plan *plan = g->retry_plan;
    uint32_t n = maps_count(g->state.maps);
    for (uint32_t i = 1; i <= n; i++) {
        struct retry_table *table = &plan->tables[(plan->sampled_table + i) % n];
        if (retry_first(g, &table->due) == NULL) {
            continue;
        }
        if (g->now_ms >= plan->sample_at_ms) {
            return table;
        }
        group_wake_at(g, plan->sample_at_ms);
    }
    return NULL;
}

/* This is asked only when a batch can begin, so the last sample has ended. */
bool group_any_retry_due(struct group *g)
{
    retry_update_plan(g);
    struct retry_plan *plan = g->retry_plan;
    if (plan->sampling) {
        plan->sampling = false;
        plan->sample_at_ms = g->now_ms + SAMPLE_PAUSE_MS;
    }
    if (retry_first(g, &plan->due) != NULL || retry_next_sample(g) != NULL || !list_empty(&plan->due)) {
        return true;
    }
    if (plan->next_ms > g->now_ms) {
        group_wake_at(g, plan->next_ms);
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
static bool retry_batch_add_children(struct group *g, struct retry_batch *b, const struct retry *parent)
{
    struct bytes key = state_entry_key(parent->q->entry);
    list_for_each (it, next, parent_bucket(g, key)) {
        const struct parent *p = list_entry(it, struct parent, link);
        struct retry *child = p->child;
        if (child->q != NULL && !child->chosen && bytes_equal(parent_key(p), key) &&
            retry_missing_parent(child) == NULL && !retry_batch_add(b, child)) {
            return false;
        }
    }
    return true;
}

static void retry_batch_fill(struct group *g, struct retry_batch *b)
{
    struct retry_plan *plan = g->retry_plan;
    struct retry_table *table = retry_next_sample(g);
    if (table != NULL) {
        plan->sampling = true;
        plan->sampled_table = (uint32_t)(table - plan->tables);
        b->rows_max = b->rows_max < SAMPLE_ROWS_MAX ? b->rows_max : SAMPLE_ROWS_MAX;
    }
    for (struct retry *r; (r = retry_first(g, table != NULL ? &table->due : &plan->due)) != NULL;) {
        if (!retry_batch_add(b, r)) {
            return;
        }
    }
    /* A row that only a timer has made due is likely to be refused again, and its descendants with it. */
    for (uint32_t i = 0, due = b->n; i < b->n; i++) {
        const struct retry *r = b->rows[i];
        bool hopeful = i >= due || r->in_cycle || (r->woken && !r->waits);
        if (hopeful && !retry_batch_add_children(g, b, r)) {
            return;
        }
    }
}

/* Choose the keys now: others may be due than when the session decided. */
bool group_propose_retry(struct group *g, uint32_t rows_max)
{
    struct retry_batch b = {.rows_max = rows_max < BATCH_ROWS_MAX ? rows_max : BATCH_ROWS_MAX,
        .bytes_max = g->session.settings.batch_bytes};
    ProtobufCBinaryData keys[BATCH_ROWS_MAX];
    retry_update_plan(g);
    retry_batch_fill(g, &b);
    for (uint32_t i = 0; i < b.n; i++) {
        keys[i] = pb_borrow(state_entry_key(b.rows[i]->q->entry));
        b.rows[i]->chosen = false;
        b.rows[i]->sent = true;
    }
    Wblog__FlushBegin begin = WBLOG__FLUSH_BEGIN__INIT;
    begin.n_quarantined = b.n;
    begin.quarantined = keys;
    if (group_propose_begin(g, &begin) == STATUS_OK) {
        return true;
    }
    for (uint32_t i = 0; i < b.n; i++) {
        retry_file(g, b.rows[i]);
    }
    return false;
}
