#include "node/group/collections/large_sweep.h"

#include "node/group/database/database_reads.h"
#include "node/group/requests/large_write.h"
#include "proto/slot.h"

enum {
    PASS_PAUSE_MS = 5000,
    ANCHOR_PAUSE_MS = 10,   /* so many large values cost the database little */
    STAGED_KEPT_MS = 60000, /* for the next try of the command that has timed out */
};

void large_sweep_need(struct large_sweep *s, uint64_t index)
{
    if (s->needed_index == 0 && s->state == SWEEP_RESTING) {
        s->due_ms = 0;
    }
    s->needed_index = index > 0 ? index : 1; /* a new cluster may adopt a database that has anchors */
}

/* ---- One anchor ---- */

/* Is @id a staged value that is being written, or that a command may still claim? */
static bool staged_value_is_in_use(const struct group_context *g, struct large_id id)
{
    const struct collection *c = collections_find_large(&g->collections, id);
    return c != NULL && c->large->is_staged && (c->load != NULL || g->now_ms < c->used_ms + STAGED_KEPT_MS);
}

/* Can @owner still get its head back? Dropping a refused write shows the row that PostgreSQL has, and
 * wb.unmap shows a dirty head that a mapping hides. */
static bool head_may_return(const struct state *s, struct bytes owner)
{
    const struct state_entry *e = state_find(s, owner);
    return e != NULL && (state_entry_quarantine(e) != NULL || (e->mapped && state_entry_is_head(e)));
}

/* Get the buckets of @id that the key with @value names. False: the key has a head that cannot be read. */
static bool read_named_buckets(
    uint8_t type, const struct value *value, struct large_id id, struct named_buckets *out)
{
    struct large_head head;
    *out = (struct named_buckets){0};
    if (!value_type_is_large(type)) {
        return true;
    }
    if (!large_head_decode(type, value, &head)) {
        return false;
    }
    if (large_id_equal(head.id, id)) {
        *out = (struct named_buckets){.has_head = true, .first = head.first, .end = head.end};
    }
    return true;
}

static bool bucket_is_named(struct named_buckets named, uint32_t number)
{
    return number >= named.first && number < named.end;
}

/* Get the buckets of @id that the key @owner names in the cache. False: that is not certain. */
static bool find_named_buckets(
    struct transaction *t, struct bytes owner, struct large_id id, struct named_buckets *out)
{
    const struct state *s = &t->context->state;
    if (!state_owns_key(s, owner) || head_may_return(s, owner) || !transaction_use_key(t, &owner, false) ||
        transaction_lacks_keys(t)) {
        return false;
    }
    struct transaction_value now;
    transaction_get(t, owner, &now);
    return read_named_buckets(now.type, now.value, id, out);
}

/* Can no unflushed write need a bucket that the stored head does not name? The cache names the buckets
 * @named. A value that has lost its head since the first walk may have unflushed buckets. */
static bool listed_buckets_are_settled(const struct large_sweep *s, struct named_buckets named)
{
    if (!named.has_head) {
        return (s->dead >> s->at & 1) != 0;
    }
    return s->stored.has_head && named.first == s->stored.first && named.end == s->stored.end;
}

static void delete_listed_buckets(struct large_sweep *s, struct transaction *t, struct large_id id)
{
    for (uint32_t i = 0; i < s->n_buckets; i++) {
        if (!bucket_is_named(s->stored, s->buckets[i])) {
            large_write_inner(t, INNER_BUCKET, id, s->buckets[i], VALUE_STRING, NULL);
        }
    }
    s->step = s->n_buckets > 0 ? STEP_HAS_MORE : STEP_DONE;
    if (s->step == STEP_DONE && !s->stored.has_head) {
        large_write_inner(t, INNER_ANCHOR, id, 0, VALUE_STRING, NULL);
    }
}

static enum status evaluate_sweep_step(struct group_request *r, struct transaction *t)
{
    struct large_sweep *s = list_entry(r, struct large_sweep, r);
    struct group_context *g = s->context;
    const struct large_id id = inner_key_id(s->key);
    struct transaction_value stored;
    struct large_anchor anchor;
    struct named_buckets named;
    s->step = STEP_UNCERTAIN;
    transaction_get(t, s->key, &stored);
    if (g->state.quarantine.withheld > 0 || g->state.rewinds.stamp_ms != s->rewound_stamp_ms ||
        stored.value == NULL || !large_anchor_decode(value_bytes(stored.value), &anchor) ||
        staged_value_is_in_use(g, id) || !find_named_buckets(t, anchor.owner, id, &named)) {
        return STATUS_OK;
    }
    struct collection *c = collections_find_large(&g->collections, id);
    if (c != NULL && !named.has_head) {
        collection_drop(&g->collections, c);
    }
    if (!s->second_walk) {
        s->step = STEP_DONE;
        if (!named.has_head) {
            s->dead |= UINT64_C(1) << s->at;
            /* A staged value may have buckets on their way through the log. awaited_index must cover them. */
            t->seen = overlay_newest_upto(&g->overlay, UINT64_MAX);
        }
        if (!named.has_head || s->tidied_stamp_ms != s->rewound_stamp_ms) {
            s->due |= UINT64_C(1) << s->at;
        }
    } else if (s->owner_state != OWNER_LOADED) {
        s->owner = bytes_of(memcpy(s->room, anchor.owner.data, anchor.owner.len), anchor.owner.len);
        s->owner_state = OWNER_KNOWN;
        s->step = STEP_HAS_MORE;
    } else if (listed_buckets_are_settled(s, named)) {
        delete_listed_buckets(s, t, id);
    }
    return STATUS_OK;
}

static void go_to_next_anchor(struct large_sweep *s)
{
    s->next_bucket = 0;
    s->owner_state = OWNER_UNKNOWN;
    if (!s->second_walk && ++s->at == s->n) {
        s->second_walk = true;
        s->awaited_index = s->context->state.applied_index;
    }
    if (s->second_walk) {
        s->at = s->due != 0 ? (uint32_t)__builtin_ctzll(s->due) : s->n;
        s->due &= s->due - 1;
    }
}

static void sweep_step_done(struct group_request *r)
{
    struct large_sweep *s = list_entry(r, struct large_sweep, r);
    s->state = SWEEP_BETWEEN_STEPS;
    if (r->status != STATUS_OK || s->step == STEP_UNCERTAIN) { /* the next pass makes up for that */
        s->due &= ~(UINT64_C(1) << s->at);
        s->tidies_stamp_ms = s->tidied_stamp_ms;
    }
    if (r->status != STATUS_OK || s->step != STEP_HAS_MORE) {
        go_to_next_anchor(s);
        s->due_ms = s->context->now_ms + ANCHOR_PAUSE_MS;
    }
    group_wake(s->context);
}

static void submit_sweep_step(struct large_sweep *s)
{
    s->key = bytes_of(s->page[s->at].data, INNER_KEY_BYTES);
    s->r = (struct group_request){.op = GROUP_TRANSACTION,
        .conn_id = GROUP_OWN_CONN_ID,
        .n = 1,
        .keys = &s->key,
        .transaction = {.evaluate = evaluate_sweep_step, .open_keys = true},
        .done = sweep_step_done};
    s->state = SWEEP_IN_STEP;
    request_queue_submit(s->queue, &s->r);
    group_wake_at(s->context, s->context->now_ms);
}

/* ---- A pass ---- */

/* A key before the anchors of @slot, and behind those of the slots before. */
static struct bytes key_before_anchors(uint32_t slot, struct inner_key *room)
{
    return inner_key_make(INNER_ANCHOR, large_id_make(slot, 0, 0), 0, room);
}

static void list_parts(struct large_sweep *s, const struct load_range *range)
{
    struct group_context *g = s->context;
    struct flush_identity id;
    CHECK(group_claimed_identity(g, &id));
    s->state = SWEEP_LISTING;
    s->last_batch = g->state.flush.last_batch;
    g->env.loader->list(g->env.loader_data, SWEEP_TOKEN, &id, range);
}

/* Ask for the first page of anchors, or for the one behind s->page. */
static void list_anchors(struct large_sweep *s)
{
    struct group_context *g = s->context;
    const struct slot_range slots = slot_map_range(
        (struct slot_map){g->config.group_count, state_groups_known(&g->state)}, g->config.group);
    struct inner_key first, last;
    struct load_range range = {.first = key_before_anchors(slots.first, &first),
        .last = key_before_anchors(slots.end, &last),
        .rows_max = SWEEP_PAGE_ANCHORS};
    if (s->state == SWEEP_RESTING) {
        /* The quarantine may hold an anchor. */
        s->flushed_index = g->state.quarantine.n == 0 ? state_flushed_index(&g->state) : 0;
        s->found = 0;
        s->tidies_stamp_ms = g->state.rewinds.stamp_ms;
    } else {
        range.first = inner_key_make(
            INNER_ANCHOR, inner_key_id(bytes_of(s->page[s->n - 1].data, INNER_KEY_BYTES)), 1, &first);
    }
    s->second_walk = false;
    s->rewound_stamp_ms = g->state.rewinds.stamp_ms;
    list_parts(s, &range);
}

/* Refused buckets are in no listing, but may reach the database later. False: there are none. */
static bool take_refused_buckets(struct large_sweep *s, struct large_id id)
{
    s->n_buckets = 0;
    list_for_each (it, next, &s->context->state.quarantine.rows) {
        const struct state_entry *e = list_entry(it, struct state_quarantine, link)->entry;
        const struct bytes key = state_entry_key(e);
        if (e->has_value && key_is_inner_of(key, INNER_BUCKET) && large_id_equal(inner_key_id(key), id) &&
            s->n_buckets < SWEEP_STEP_BUCKETS) {
            s->buckets[s->n_buckets++] = inner_key_number(key);
        }
    }
    return s->n_buckets > 0;
}

static void list_buckets(struct large_sweep *s)
{
    const struct large_id id = inner_key_id(bytes_of(s->page[s->at].data, INNER_KEY_BYTES));
    const uint64_t share = s->context->config.dirty_entries_max / 4 + 1; /* leave the rest to clients */
    struct inner_key first, last;
    const struct load_range range = {.first = inner_key_make(INNER_BUCKET, id, s->next_bucket, &first),
        .last = inner_key_make(INNER_BUCKET, id, LARGE_BUCKETS_MAX, &last),
        .rows_max = share < SWEEP_STEP_BUCKETS ? (uint32_t)share : SWEEP_STEP_BUCKETS};
    if (!s->stored.has_head && take_refused_buckets(s, id)) {
        submit_sweep_step(s);
    } else {
        list_parts(s, &range);
    }
}

static void take_listed_buckets(struct large_sweep *s, const struct load_result *result)
{
    s->n_buckets = 0;
    for (uint32_t i = 0; i < result->n && i < SWEEP_STEP_BUCKETS; i++) {
        if (key_is_inner_of(result->rows[i].key, INNER_BUCKET)) {
            s->buckets[s->n_buckets] = inner_key_number(result->rows[i].key);
            s->next_bucket = s->buckets[s->n_buckets++] + 1;
            group_filter_add(s->context, result->rows[i].key);
        }
    }
    if (bucket_is_named(s->stored, s->next_bucket)) {
        s->next_bucket = s->stored.end;
    }
    submit_sweep_step(s);
}

static void take_row_of_owner(struct large_sweep *s, const struct load_row *row)
{
    s->state = SWEEP_BETWEEN_STEPS;
    s->owner_state = OWNER_LOADED;
    s->stored = (struct named_buckets){0};
    if (row == NULL || !value_type_is_large(row->type) ||
        (row->expires_at_ms != 0 && row->expires_at_ms <= s->context->state.stamp_ms)) {
        return;
    }
    struct value *value = value_create(row->value);
    if (!read_named_buckets(row->type, value, inner_key_id(s->key), &s->stored)) {
        go_to_next_anchor(s);
    }
    value_unref(value);
}

static void continue_second_walk(struct large_sweep *s)
{
    if (s->owner_state == OWNER_UNKNOWN) {
        submit_sweep_step(s);
    } else if (s->owner_state == OWNER_KNOWN) {
        s->state = SWEEP_LISTING;
        s->last_batch = s->context->state.flush.last_batch;
        database_load_keys(s->context, SWEEP_TOKEN, NULL, &s->owner, 1);
    } else {
        list_buckets(s);
    }
}

static void end_pass(struct large_sweep *s, bool complete)
{
    if (complete && s->found == 0 && s->flushed_index >= s->needed_index) {
        s->needed_index = 0;
    }
    if (complete) {
        s->tidied_stamp_ms = s->tidies_stamp_ms;
    }
    s->state = SWEEP_RESTING;
    s->due_ms = 0;
}

void large_sweep_on_listed(struct large_sweep *s, const struct load_result *result)
{
    CHECK(s->state == SWEEP_LISTING);
    if (result == NULL || result->in_recovery || !result->fence_found || result->last_batch < s->last_batch ||
        !group_serves(s->context)) {
        end_pass(s, false);
        return;
    }
    if (s->second_walk && s->owner_state == OWNER_KNOWN) {
        take_row_of_owner(s, result->n > 0 ? result->rows : NULL);
        return;
    }
    if (s->second_walk) {
        take_listed_buckets(s, result);
        return;
    }
    s->n = s->at = s->next_bucket = 0;
    s->dead = s->due = 0;
    for (uint32_t i = 0; i < result->n && i < SWEEP_PAGE_ANCHORS; i++) {
        if (key_is_inner_of(result->rows[i].key, INNER_ANCHOR)) {
            memcpy(s->page[s->n++].data, result->rows[i].key.data, INNER_KEY_BYTES);
            group_filter_add(s->context, result->rows[i].key); /* wb.anchor_parts may have inserted it */
        }
    }
    s->found += s->n;
    s->state = SWEEP_BETWEEN_STEPS;
}

void large_sweep_turn(struct large_sweep *s)
{
    struct group_context *g = s->context;
    if (s->needed_index == 0 || s->state == SWEEP_LISTING || s->state == SWEEP_IN_STEP || !group_serves(g) ||
        g->state.level < LEVEL_LARGE_VALUES) {
        return;
    }
    if (s->state == SWEEP_BETWEEN_STEPS && s->at == s->n && s->n < SWEEP_PAGE_ANCHORS) {
        end_pass(s, true);
    }
    if (s->state == SWEEP_RESTING && s->due_ms == 0) {
        s->due_ms = g->now_ms + PASS_PAUSE_MS;
    }
    if (s->needed_index == 0) {
        return;
    }
    if (g->now_ms < s->due_ms) {
        group_wake_at(g, s->due_ms);
    } else if (s->state == SWEEP_RESTING || s->at == s->n) {
        list_anchors(s);
    } else if (group_over_budget(g, g->config.dirty_bytes_max / 2, g->config.dirty_entries_max / 2)) {
        group_wake_at(g, g->now_ms + ANCHOR_PAUSE_MS);
    } else if (!s->second_walk) {
        submit_sweep_step(s);
    } else if (state_flushed_index(&g->state) >= s->awaited_index) {
        continue_second_walk(s);
    }
}
