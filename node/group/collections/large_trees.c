/* Nothing writes the buckets while their tree is assembled, because a write needs the tree. A step checks
 * that the head is still the same, and the steps go from the last bucket to the first. A step waits for only
 * one bucket, and ends at the next that is not in memory: a full memory may never hold them all at once.
 *
 * No tree becomes ready that is not whole (large_value.h). If the buckets do not fit the head:
 *
 * - A withheld value is given up: see large_repair.h.
 * - Below level 7 a restore could lose a split, so the steps go on through the numbers of the buckets that
 *   were split. Such a bucket is split again; but a part of it that exists is newer, and stays.
 * - Then the loss is logged, and a last step makes the head count what is left. */
#include "node/group/collections/large_trees.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/group/collections/large_repair.h"
#include "node/group/requests/large_read.h"
#include "node/group/requests/large_write.h"
#include "node/state/state_large.h"
#include "proto/base/alloc.h"

enum {
    STEPS_MAX = 8,
    STEP_BUCKETS_MAX = 512,
    STEPS_READ_AHEAD = 2,
    STEP_TIMEOUT_MS = 30000,
};

struct tree_step {
    struct group_request r;
    struct list link;              /* in large_trees.steps */
    struct collection *collection; /* NULL: dropped */
    struct large_head head;
    bool stages;
    bool in_memory;          /* the database is away: the buckets in memory may still be all that there are */
    bool mends;              /* the last step of a value that is not whole */
    uint32_t members_before; /* in the tree, before this step */
    uint32_t checksum;       /* of the buckets of the finished steps */
    uint32_t first, end;     /* the numbers of its buckets */
    uint32_t last;           /* the number at which the steps end */
    struct value
        *repaired; /* a reference to the tree with the members of lost splits, until they are written */
    bool done;
    char message[LIMIT_REFUSAL_BYTES + 1];
    struct bytes keys[2]; /* the owner, and the bucket with which the step begins */
    struct inner_key room;
    uint8_t owner[LIMIT_KEY_BYTES];
};

void large_trees_init(struct large_trees *l, struct request_queue *queue)
{
    *l = (struct large_trees){.context = queue->context, .queue = queue, .last_conn_id = GROUP_OWN_CONN_ID};
    list_init(&l->steps);
}

static void tree_step_destroy(struct large_trees *l, struct tree_step *step)
{
    if (step->collection != NULL) {
        step->collection->load->slot = NULL;
    }
    l->n_steps--;
    list_remove(&step->link);
    value_unref(step->repaired);
    free(step);
}

void large_trees_deinit(struct large_trees *l)
{
    list_for_each (it, next, &l->steps) {
        tree_step_destroy(l, list_entry(it, struct tree_step, link));
    }
}

/* ---- The function of a step ---- */

static uint32_t bucket_of_field(const struct large_head *head, struct field field)
{
    return large_bucket_of(head, member_name_hash(field.name));
}

/* Repeat the lost split of the @bucket with @number, and add its members to step->repaired. */
static void split_again(
    struct tree_step *step, struct transaction *t, uint32_t number, const struct value *bucket)
{
    const struct large_head *head = &step->head;
    struct value *before = step->repaired != NULL ? step->repaired : value_ref(step->collection->value);
    step->repaired = value_create_tree(value_trees(before));
    struct field field;
    for (size_t at = FIELDS_HEADER_BYTES, end = at; fields_next(value_bytes(bucket), &end, &field);
        at = end) {
        if (!large_bucket_has_members(head, bucket_of_field(head, field), before)) {
            value_trees_add(
                value_trees(step->repaired), head->type, field, bytes_of(bucket->data + at, end - at));
        }
    }
    for (size_t at = 0; fields_next(value_bytes(bucket), &at, &field);) {
        if (!large_bucket_has_members(head, bucket_of_field(head, field), before)) {
            large_write_bucket(t, head, bucket_of_field(head, field), step->repaired, true);
        }
    }
    large_write_inner(t, INNER_BUCKET, head->id, number, VALUE_STRING, NULL);
    value_unref(before);
}

static enum status assemble_buckets(struct tree_step *step, struct transaction *t)
{
    struct transaction_value owner;
    struct large_head head;
    transaction_get(t, step->keys[0], &owner);
    if (!value_type_is_large(owner.type) || !large_head_decode(owner.type, owner.value, &head) ||
        !large_id_equal(head.id, step->head.id) || head.serial != step->head.serial) {
        return STATUS_CONDITION_FAILED;
    }
    if (step->mends) {
        head.members = value_count(step->collection->value);
        head.flat_bytes = value_flat_bytes(step->collection->value);
        head.checksum = step->checksum;
        if (head.members > 0) {
            write_set_put(
                &t->writes, step->keys[0], large_head_encode(&head), owner.type, owner.expires_at_ms);
        } else {
            transaction_delete(t, step->keys[0]);
        }
    }
    for (uint32_t number = step->end; number-- > step->first;) {
        const struct value *bucket;
        if (!large_read_bucket(t, &head, number, &bucket) && !step->in_memory) {
            step->first = number + 1;
            break;
        }
        if (bucket != NULL && number >= head.first) {
            large_bucket_add_to(&head, number, bucket, step->collection->value);
        } else if (bucket != NULL) {
            split_again(step, t, number, bucket);
        }
        if (transaction_written_bytes(t) > LIMIT_VALUE_BYTES) {
            step->first = number;
        }
    }
    return STATUS_OK;
}

static enum status stage_buckets(struct tree_step *step, struct transaction *t)
{
    const struct large_head *head = &step->head;
    if (step->end == head->end) {
        struct inner_key room;
        large_write_anchor(
            t, head, head->is_old ? step->keys[0] : inner_key_make(INNER_ANCHOR, head->id, 0, &room));
    }
    for (uint32_t number = step->end; number-- > step->first;) {
        if (large_bucket_has_members(head, number, step->collection->value)) {
            large_write_bucket(t, head, number, step->collection->value, true);
        }
        if (transaction_written_bytes(t) > LIMIT_VALUE_BYTES) {
            step->first = number;
        }
    }
    return STATUS_OK;
}

static enum status evaluate_tree_step(struct group_request *r, struct transaction *t)
{
    struct tree_step *step = list_entry(r, struct tree_step, r);
    value_unref(step->repaired);
    step->repaired = NULL;
    if (step->collection == NULL) {
        return STATUS_CONDITION_FAILED;
    }
    return step->stages ? stage_buckets(step, t) : assemble_buckets(step, t);
}

/* ---- From step to step ---- */

/* Only notes the end: the caller may be walking over the requests that wait for the tree. */
static void tree_step_done(struct group_request *r)
{
    struct tree_step *step = list_entry(r, struct tree_step, r);
    step->done = true;
    if (r->status != STATUS_OK) {
        snprintf(step->message, sizeof step->message, "%s", r->message != NULL ? r->message : "");
    }
    group_wake(r->progress.queue->context);
}

/* A step is patient only to wait for the dirty budget. Nothing else knows its deadline. */
static void tree_step_renewed(struct group_request *r)
{
}

/* Submit @step for the buckets before those that it has had. */
static void submit_tree_step(struct large_trees *l, struct tree_step *step)
{
    struct group_context *g = l->context;
    uint32_t most = g->config.collection_page_rows != 0 ? g->config.collection_page_rows : STEP_BUCKETS_MAX;
    CHECK(most <= STEP_BUCKETS_MAX);
    step->end = step->first;
    step->first = step->end - step->last > most ? step->end - most : step->last;
    step->r.n = 1;
    step->members_before = value_count(step->collection->value);
    if (!step->stages && !step->in_memory && step->first < step->end) {
        const uint32_t ahead = STEPS_READ_AHEAD * most;
        step->keys[step->r.n++] = inner_key_make(INNER_BUCKET, step->head.id, step->end - 1, &step->room);
        large_load_buckets(
            g, step->head.id, step->first - step->last > ahead ? step->first - ahead : step->last, step->end);
    }
    step->done = false;
    step->r.deadline_ms = g->now_ms + STEP_TIMEOUT_MS;
    request_queue_submit(l->queue, &step->r);
    group_wake_at(g, g->now_ms);
}

static void begin_tree_steps(struct large_trees *l, struct collection *c)
{
    static const bool blind[] = {true};
    struct tree_step *step = xcalloc(1, sizeof *step);
    step->collection = c;
    step->head = c->large->head;
    step->stages = c->large->is_staged;
    step->first = step->head.end;
    step->last = step->head.first;
    step->keys[0] = bytes_of(step->owner, c->large->owner.len);
    if (c->large->owner.len > 0) {
        memcpy(step->owner, c->large->owner.data, c->large->owner.len);
    }
    step->r = (struct group_request){.op = GROUP_TRANSACTION,
        .own = true,
        .conn_id = ++l->last_conn_id,
        .patience_ms = STEP_TIMEOUT_MS,
        .keys = step->keys,
        .transaction = {.evaluate = evaluate_tree_step, .blind = step->stages ? blind : NULL},
        .done = tree_step_done,
        .renewed = tree_step_renewed};
    c->load->slot = &step->collection;
    list_push_back(&l->steps, &step->link);
    l->n_steps++;
    submit_tree_step(l, step);
}

/* The steps have ended, and the tree is not whole. Returns like next_tree_step. */
static enum status handle_incomplete_tree(struct group_context *g, struct tree_step *step)
{
    if (step->in_memory) {
        return STATUS_DATABASE_DOWN;
    }
    if (g->state.quarantine.withheld > 0) {
        return STATUS_CORRUPT;
    }
    if (step->head.is_old && step->head.type != VALUE_LIST && step->last > 1) {
        step->last = 1;
        return STATUS_AGAIN;
    }
    char detail[LIMIT_REFUSAL_BYTES] = "PostgreSQL had members of this value in another state than written";
    if (value_count(step->collection->value) != step->head.members) {
        snprintf(detail, sizeof detail, "PostgreSQL had %u members of this value, and should have had %u",
            value_count(step->collection->value), step->head.members);
    }
    step->mends = g->state.level < LEVEL_WHOLE_VALUES ||
                  large_repair_propose_loss(g, step->keys[0], 0, detail) == STATUS_OK;
    return step->mends ? STATUS_AGAIN : STATUS_UNAVAILABLE;
}

/* Decide on what follows the finished @step. AGAIN: another step. OK: the tree is ready. */
static enum status next_tree_step(struct group_context *g, struct tree_step *step)
{
    struct collection *c = step->collection;
    if (step->r.status == STATUS_DATABASE_DOWN && !step->stages && !step->in_memory && !step->mends) {
        step->in_memory = true;
        step->first = step->end;
        return STATUS_AGAIN;
    }
    if (step->r.status != STATUS_OK) {
        return step->r.status;
    }
    collection_replace(&g->collections, c, value_ref(step->repaired != NULL ? step->repaired : c->value));
    value_unref(step->repaired);
    step->repaired = NULL;
    const bool has_checksum = !step->stages && !step->head.is_old;
    if (has_checksum) {
        step->checksum += large_buckets_checksum(&step->head, step->first, step->end, c->value);
    }
    if (step->first > step->last) {
        const bool is_hopeless = step->in_memory && value_count(c->value) == step->members_before &&
                                 step->head.members >= step->head.end - step->head.first;
        return is_hopeless ? STATUS_DATABASE_DOWN : STATUS_AGAIN;
    }
    const bool is_whole = large_head_has_tree(&step->head, c->value) &&
                          (!has_checksum || step->checksum == step->head.checksum);
    return step->mends || is_whole ? STATUS_OK : handle_incomplete_tree(g, step);
}

static void touch_tree(struct group_context *g, struct large_id id)
{
    struct collection *c = collections_find_large(&g->collections, id);
    if (c != NULL && c->state == COLLECTION_READY) {
        collection_touch(&g->collections, c, g->now_ms);
    }
}

/* The first request that waits for @c will need its other trees and staged values, too. Keep them from
 * eviction. */
static void touch_trees_of_waiter(struct group_context *g, const struct collection *c)
{
    const struct load *load = loads_find(&g->loads, c->key);
    if (load == NULL || list_empty(&load->waits)) {
        return;
    }
    const struct group_request *r = list_entry(load->waits.next, struct load_wait, of_load)->request;
    for (uint32_t i = 0; i < r->n && i < STEP_BUCKETS_MAX; i++) {
        const struct state_entry *e = state_find(&g->state, request_key(r, i));
        struct large_head head;
        if (e != NULL && state_entry_is_head(e) && large_head_decode(e->type, state_entry_value(e), &head)) {
            touch_tree(g, head.id);
        }
    }
    list_for_each (it, next, &g->collections.staged) {
        const struct collection_large *staged = list_entry(it, struct collection_large, staged_link);
        if (staged->request == r->progress.number) {
            touch_tree(g, staged->head.id);
        }
    }
}

static void end_tree_step(struct large_trees *l, struct tree_step *step)
{
    struct collections *collections = &l->context->collections;
    struct collection *c = step->collection;
    const enum status status = c != NULL ? next_tree_step(l->context, step) : STATUS_CONDITION_FAILED;
    if (status == STATUS_AGAIN) {
        request_queue_renew_collecting(l->queue, c->key);
        touch_trees_of_waiter(l->context, c);
        submit_tree_step(l, step);
        return;
    }
    if (status == STATUS_OK) {
        collection_end_load(collections, c, COLLECTION_READY, l->context->now_ms);
        request_queue_end_collecting(l->queue, c->key, STATUS_OK, NULL);
    } else if (c != NULL) {
        /* The waiting requests have not run. After these two they find out for themselves what is new. */
        bool run_again = status == STATUS_CONDITION_FAILED || status == STATUS_UNKNOWN;
        request_queue_end_collecting(l->queue, c->key, run_again ? STATUS_OK : status,
            step->message[0] != '\0' ? step->message : NULL);
        collection_drop(collections, c);
    }
    tree_step_destroy(l, step);
}

/* Keep the loads of trees from the database. */
static void collect_new_loads(struct large_trees *l)
{
    struct group_context *g = l->context;
    list_for_each (it, next, &g->loads.fresh) {
        struct load *load = list_entry(it, struct load, link);
        if (key_is_inner_of(load->key, INNER_TREE)) {
            const struct collection *c = collections_find(&g->collections, load->key);
            loads_collect(&g->loads, load);
            if (c == NULL || c->state == COLLECTION_READY) {
                request_queue_end_collecting(l->queue, load->key, STATUS_OK, NULL);
            }
        }
    }
}

void large_trees_turn(struct large_trees *l)
{
    struct list *wanted = &l->context->collections.wanted;
    collect_new_loads(l);
    list_for_each (it, next, &l->steps) {
        struct tree_step *step = list_entry(it, struct tree_step, link);
        if (step->done && !group_requests_are_held(l->context)) {
            end_tree_step(l, step);
            request_queue_review_database_waits(l->queue); /* for admin/verify.c */
        }
    }
    while (l->n_steps < STEPS_MAX && !list_empty(wanted)) {
        begin_tree_steps(l, list_entry(list_pop_front(wanted), struct collection, link));
    }
}

struct bytes large_trees_owner(struct group_context *g, struct bytes key)
{
    const struct bytes owner = state_large_owner(&g->state, key);
    if (!key_is_part(owner)) {
        return owner;
    }
    struct inner_key room;
    struct key_lookup k;
    const struct bytes anchor = inner_key_make(INNER_ANCHOR, inner_key_id(key), 0, &room);
    key_lookup(g, anchor, VIEW_NEWEST, g->state.stamp_ms, &k);
    if (key_must_load(&k) && !g->config.flush_only) {
        loads_start(&g->loads, anchor);
        group_wake_at(g, g->now_ms);
    }
    const struct collection *c = collections_find_large(&g->collections, inner_key_id(key));
    return c != NULL ? collection_owner(c) : key;
}
