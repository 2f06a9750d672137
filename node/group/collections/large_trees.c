/* Nothing writes the buckets while their tree is assembled, because a write needs the tree. A step checks
 * that the head is still the same, and the steps go from the last bucket to the first.
 *
 * A database that was restored beyond the retention may lack a split that the head has. The tree then has
 * other members than the head says, and the steps go on through the numbers of the buckets that were split.
 * Such a bucket is split again; but where one of its parts exists, that part is newer, and stays. */
#include "node/group/collections/large_trees.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/group/requests/large_write.h"
#include "node/state/values/value_list.h"
#include "proto/base/alloc.h"

enum {
    STEPS_MAX = 8,
    STEP_BUCKETS_MAX = 512,
    STEPS_READ_AHEAD = 2,
    STEP_TIMEOUT_MS = 30000,
    MEMBER_WORK_BYTES = 512, /* see transaction_work */
};

struct tree_step {
    struct group_request r;
    struct list link;              /* in large_trees.steps */
    struct collection *collection; /* NULL: dropped */
    struct large_head head;
    bool copies;
    uint32_t first, end; /* the numbers of its buckets */
    uint32_t last;       /* the number at which the steps end */
    struct value
        *repaired; /* a reference to the tree with the members of lost splits, until they are written */
    bool done;
    char message[LIMIT_REFUSAL_BYTES + 1];
    struct bytes keys[1 + STEP_BUCKETS_MAX]; /* the owner, and then the buckets */
    struct inner_key rooms[STEP_BUCKETS_MAX];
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

/* Add to @tree the members of the @bucket with @number. */
static void add_bucket(
    const struct large_head *head, uint32_t number, const struct value *bucket, struct value *tree)
{
    if (head->type == VALUE_LIST) {
        if (!large_bucket_has_members(head, number, tree)) { /* the function may run twice */
            list_trees_fill_stretch(value_trees(tree), large_bucket_start(head, number), bucket);
        }
        return;
    }
    struct field field;
    for (size_t at = FIELDS_HEADER_BYTES, end = at; fields_next(value_bytes(bucket), &end, &field);
        at = end) {
        if (bucket_of_field(head, field) == number) {
            value_trees_add(value_trees(tree), head->type, field, bytes_of(bucket->data + at, end - at));
        }
    }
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
            large_write_bucket(t, head, bucket_of_field(head, field), step->repaired);
        }
    }
    large_write_inner(t, INNER_BUCKET, head->id, number, VALUE_STRING, NULL);
    value_unref(before);
}

/* The @i'th bucket of @step from the end, or NULL. */
static const struct value *read_bucket(const struct tree_step *step, struct transaction *t, uint32_t i)
{
    struct transaction_value bucket;
    transaction_get(t, step->keys[1 + i], &bucket);
    return bucket.type == step->head.type ? bucket.value : NULL;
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
    for (uint32_t number = step->end; number-- > step->first;) {
        const struct value *bucket = read_bucket(step, t, step->end - 1 - number);
        transaction_add_work(t, (uint64_t)value_count(bucket) * MEMBER_WORK_BYTES);
        if (bucket != NULL && number >= head.first) {
            add_bucket(&head, number, bucket, step->collection->value);
        } else if (bucket != NULL) {
            split_again(step, t, number, bucket);
        }
        if (transaction_written_bytes(t) > LIMIT_VALUE_BYTES) {
            step->first = number;
        }
    }
    return STATUS_OK;
}

static enum status copy_buckets(struct tree_step *step, struct transaction *t)
{
    const struct large_head *head = &step->head;
    if (step->end == head->end) {
        large_write_inner(t, INNER_ANCHOR, head->id, 0, VALUE_STRING,
            large_anchor_encode(large_anchor_of(head, step->keys[0])));
    }
    for (uint32_t number = step->end; number-- > step->first;) {
        if (large_bucket_has_members(head, number, step->collection->value)) {
            large_write_bucket(t, head, number, step->collection->value);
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
    return step->copies ? copy_buckets(step, t) : assemble_buckets(step, t);
}

/* ---- From step to step ---- */

/* Only notes the end: the caller may be walking over the requests that wait for the tree. */
static void tree_step_done(struct group_request *r)
{
    struct tree_step *step = list_entry(r, struct tree_step, r);
    step->done = true;
    snprintf(step->message, sizeof step->message, "%s", r->message != NULL ? r->message : "");
    group_wake(r->progress.queue->context);
}

/* A step is patient only to wait for the dirty budget. Nothing else knows its deadline. */
static void tree_step_renewed(struct group_request *r)
{
}

/* Begin the loads of the @n buckets before those of @step. */
static void read_ahead(struct group_context *g, const struct tree_step *step, uint32_t n)
{
    for (uint32_t number = step->first; number > step->last && n > 0; n--) {
        struct inner_key room;
        struct key_lookup k;
        struct bytes key = inner_key_make(INNER_BUCKET, step->head.id, --number, &room);
        key_lookup(g, key, VIEW_NEWEST, group_stamp(g), &k);
        if (key_must_load(&k)) {
            loads_start(&g->loads, key);
        }
    }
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
    for (uint32_t i = 0; !step->copies && i < step->end - step->first; i++) {
        step->keys[step->r.n++] =
            inner_key_make(INNER_BUCKET, step->head.id, step->end - 1 - i, &step->rooms[i]);
    }
    if (!step->copies) {
        read_ahead(g, step, STEPS_READ_AHEAD * most);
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
    step->copies = c->large->is_copy;
    step->first = step->head.end;
    step->last = step->head.first;
    step->keys[0] = bytes_of(step->owner, c->load->after.len);
    if (c->load->after.len > 0) {
        memcpy(step->owner, c->load->after.data, c->load->after.len);
    }
    step->r = (struct group_request){.op = GROUP_TRANSACTION,
        .conn_id = ++l->last_conn_id,
        .patience_ms = STEP_TIMEOUT_MS,
        .keys = step->keys,
        .transaction = {.evaluate = evaluate_tree_step, .blind = step->copies ? blind : NULL},
        .done = tree_step_done,
        .renewed = tree_step_renewed};
    c->load->slot = &step->collection;
    list_push_back(&l->steps, &step->link);
    l->n_steps++;
    submit_tree_step(l, step);
}

static void end_tree_step(struct large_trees *l, struct tree_step *step)
{
    struct collections *collections = &l->context->collections;
    struct collection *c = step->collection;
    enum status status = step->r.status;
    if (c != NULL && status == STATUS_OK) {
        collection_replace(collections, c, value_ref(step->repaired != NULL ? step->repaired : c->value));
        value_unref(step->repaired);
        step->repaired = NULL;
        if (step->first == step->head.first && step->head.type != VALUE_LIST &&
            (value_count(c->value) != step->head.members ||
                value_flat_bytes(c->value) != step->head.flat_bytes)) {
            step->last = 1;
        }
        if (step->first > step->last) {
            request_queue_renew_collecting(l->queue, c->key);
            submit_tree_step(l, step);
            return;
        }
        collection_end_load(collections, c, COLLECTION_READY, l->context->now_ms);
        request_queue_end_collecting(l->queue, c->key, STATUS_OK, NULL);
    } else if (c != NULL) {
        /* The waiting requests have not run. After these three they find out for themselves what is new. */
        bool run_again =
            status == STATUS_CONDITION_FAILED || status == STATUS_NOT_LEADER || status == STATUS_UNKNOWN;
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
        if (step->done) {
            end_tree_step(l, step);
        }
    }
    while (l->n_steps < STEPS_MAX && !list_empty(wanted)) {
        begin_tree_steps(l, list_entry(list_pop_front(wanted), struct collection, link));
    }
}
