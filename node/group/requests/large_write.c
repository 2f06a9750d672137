/* The buckets of an id belong to one head. A key keeps the id of the head that it had. It takes over the id
 * of another key of its slot that the transaction overwrites, so a RENAME writes no bucket. Any other tree
 * gets a new id, and all its buckets are written: in this transaction if they are few, else beforehand, as a
 * *copy* that has no head yet (collections/large_trees.h). */
#include "node/group/requests/large_write.h"

#include <stdlib.h>

#include "node/group/requests/large_read.h"
#include "proto/base/alloc.h"
#include "proto/slot.h"

enum {
    /* A write copies its whole bucket into the log, and a load pays for each bucket. With 1 MiB as the line,
     * the mean bucket has 256 bytes. */
    BUCKETS_AT_LINE = 4096,
    BUCKET_BYTES_MIN = 64,
    /* Of one value in one transaction. Later writes make up for the rest. */
    SPLITS_MAX = 2048,
    NEW_BUCKETS_MAX = LIMIT_TRANSACTION_KEYS / 2,
    LINES_WITHOUT_COPY = 2,
    BUCKET_WORK_BYTES = 2048, /* see transaction_work */
};

/* ---- The limits ---- */

/* May @key get @tree, which is above the line? A value above its limit may still shrink. */
static bool tree_has_room(struct transaction *t, struct bytes key, uint8_t type, const struct value *tree)
{
    const struct collections *collections = &t->context->collections;
    if (type == VALUE_LIST && value_flat_bytes(tree) > LIMIT_LARGE_VALUE_BYTES) {
        transaction_refuse_size(
            t, "the list has too many bytes", value_flat_bytes(tree), LIMIT_LARGE_VALUE_BYTES, ": use LTRIM");
        return false;
    }
    struct transaction_value now;
    transaction_get(t, key, &now);
    if (type != VALUE_LIST &&
        !collections_has_room(collections, large_flat_bytes(now.type, now.value), tree)) {
        transaction_refuse_size(t, "the value takes too many bytes of memory", value_memory(tree),
            collections->bytes_max, collections_limit_cause);
        return false;
    }
    return true;
}

struct value *large_shape(
    struct transaction *t, const struct map *map, struct bytes key, uint8_t type, struct value *value)
{
    const bool may_be_large = map == NULL && t->context->state.level >= LEVEL_LARGE_VALUES;
    const uint32_t line = may_be_large ? t->context->collections.line_bytes : LIMIT_VALUE_BYTES;
    const uint64_t bytes = large_flat_bytes(type, value);
    if (!value->is_tree && !value_type_is_large(type) && bytes <= line) {
        return value;
    }
    struct value *shaped = NULL;
    if (may_be_large) {
        t->has_trees = true;
        if (value_type_is_large(type)) {
            return value;
        }
        transaction_add_work(
            t, value->is_tree ? 0 : (uint64_t)value_count(value) * LARGE_CONVERSION_WORK_BYTES);
        shaped = value_to_tree(value, type);
        if (bytes > line && !tree_has_room(t, key, type, shaped)) {
            value_unref(shaped);
            shaped = NULL;
        }
    } else if (!value_type_is_large(type) && bytes <= line) {
        shaped = value_to_flat(value, type);
    } else {
        transaction_refuse_size(
            t, "the value has too many bytes", bytes, line, transaction_string_limit_cause(t, key));
    }
    value_unref(value);
    return shaped;
}

/* ---- Inner keys ---- */

void large_write_inner(struct transaction *t, enum inner_kind kind, struct large_id id, uint32_t number,
    uint8_t type, struct value *value)
{
    struct inner_key room;
    struct bytes key = write_set_copy_key(&t->writes, inner_key_make(kind, id, number, &room));
    if (value != NULL && value->len > LIMIT_LARGE_VALUE_BYTES) {
        transaction_refuse_size(t, "a member, with those that are stored beside it, has too many bytes",
            value->len, LIMIT_LARGE_VALUE_BYTES, "");
    }
    t->has_one_key = t->lookup_cached = false;
    transaction_add_work(t, BUCKET_WORK_BYTES + value_flat_bytes(value));
    write_set_put(&t->writes, key, value, value != NULL ? type : VALUE_STRING, 0);
}

void large_write_bucket(
    struct transaction *t, const struct large_head *head, uint32_t number, const struct value *tree)
{
    struct inner_key room;
    if (!transaction_is_refused(t) && transaction_check_written_bytes(t) &&
        write_set_find(&t->writes, inner_key_make(INNER_BUCKET, head->id, number, &room)) == NULL) {
        large_write_inner(
            t, INNER_BUCKET, head->id, number, head->type, large_bucket_create(head, number, tree));
    }
}

/* ---- One value ---- */

/* A write of t->writes that has a tree or a head, and what it builds on. */
struct large_write {
    struct transaction *t;
    struct bytes key;
    struct large_head head; /* at first the one that the written value has, or derives from */
    struct value *tree;     /* a reference; NULL: the members stay as they are */
    struct large_head base; /* what is stored; `serial` is 0 if nothing is */
    const struct value *base_tree;
    bool anchored; /* the anchor is known to be that of `base` in `key` */
};

/* Give w->head, which is no list's, as many buckets as w->tree should have, but from @least to @most. */
static void choose_buckets(struct large_write *w, uint32_t least, uint32_t most)
{
    uint32_t bucket_bytes = w->t->context->collections.line_bytes / BUCKETS_AT_LINE;
    uint64_t n =
        value_flat_bytes(w->tree) / (bucket_bytes > BUCKET_BYTES_MIN ? bucket_bytes : BUCKET_BYTES_MIN);
    most = most < LARGE_BUCKETS_MAX / 2 ? most : LARGE_BUCKETS_MAX / 2;
    n = n > least ? n : least;
    w->head.first = n < most ? (uint32_t)n : most;
    w->head.end = 2 * w->head.first;
}

/* Make w->head describe w->tree, and the tree know its head. */
static void describe_tree(struct large_write *w)
{
    uint64_t number = collections_next_number(&w->t->context->collections, w->t->stamp_ms);
    w->head.serial = number > w->base.serial ? number : w->base.serial + 1;
    w->head.members = value_count(w->tree);
    w->head.flat_bytes = value_flat_bytes(w->tree);
    struct value *shared = w->tree;
    w->tree = value_create_tree(value_trees(shared));
    value_trees(w->tree)->id = w->head.id;
    value_trees(w->tree)->serial = w->head.serial;
    value_unref(shared);
}

/* Give @w a new id, and at most @buckets_max buckets unless it is a list. */
static void begin_new_value(struct large_write *w, uint32_t buckets_max)
{
    struct group_context *g = w->t->context;
    w->head.id =
        large_id_make(slot_of(w->key), g->term, collections_next_number(&g->collections, w->t->stamp_ms));
    w->base = (struct large_head){0};
    if (w->head.type != VALUE_LIST) {
        choose_buckets(w, 1, buckets_max);
    } else if (!large_head_span_list(&w->head, w->tree)) {
        struct value *flat = value_to_flat(w->tree, VALUE_LIST);
        value_unref(w->tree);
        w->tree = value_to_tree(flat, VALUE_LIST);
        value_unref(flat);
        CHECK(large_head_span_list(&w->head, w->tree));
    }
    describe_tree(w);
}

/* Write those of the buckets from @first to @end that have members in w->tree. */
static void write_new_buckets(struct large_write *w, uint32_t first, uint32_t end)
{
    for (uint32_t number = first; number < end; number++) {
        if (large_bucket_has_members(&w->head, number, w->tree)) {
            large_write_bucket(w->t, &w->head, number, w->tree);
        }
    }
}

static void write_all_buckets(struct large_write *w)
{
    begin_new_value(w, NEW_BUCKETS_MAX);
    write_new_buckets(w, w->head.first, w->head.end);
}

static void write_bucket_of_key(void *data, double key)
{
    struct large_write *w = data;
    large_write_bucket(w->t, &w->head, large_bucket_of(&w->head, key), w->tree);
}

/* Replace the buckets that w->base has, and w->head has not, by their parts. */
static void write_splits(struct large_write *w)
{
    for (uint32_t number = w->base.first; number < w->head.first && number < w->base.end; number++) {
        if (large_bucket_has_members(&w->base, number, w->base_tree)) {
            large_write_inner(w->t, INNER_BUCKET, w->head.id, number, VALUE_STRING, NULL);
        }
    }
    write_new_buckets(w, w->base.end > w->head.first ? w->base.end : w->head.first, w->head.end);
}

static void write_changed_buckets(struct large_write *w)
{
    w->head = w->base;
    if (w->head.type != VALUE_LIST) {
        choose_buckets(w, w->base.first, w->base.first + SPLITS_MAX);
    } else if (!large_head_span_list(&w->head, w->tree)) {
        write_all_buckets(w);
        return;
    }
    describe_tree(w);
    tree_compare(&value_trees(w->base_tree)->by_hash, &value_trees(w->tree)->by_hash, write_bucket_of_key, w);
    if (w->head.type != VALUE_LIST) {
        write_splits(w);
    }
}

/* Build on a finished copy of the value from which w->tree derives. False: the transaction must wait. */
static bool build_on_copy(struct large_write *w)
{
    struct transaction *t = w->t;
    struct collections *collections = &t->context->collections;
    struct collection *source = large_find_tree(t, &w->head);
    if (source == NULL) {
        return false;
    }
    struct collection *copy = collections_find_large(collections, source->large->copy);
    if (copy == NULL || !copy->large->is_copy || large_id_slot(copy->large->head.id) != slot_of(w->key)) {
        begin_new_value(w, LARGE_BUCKETS_MAX);
        copy = collections_add_large(collections, &w->head, w->key, value_ref(w->tree));
        source->large->copy = w->head.id;
    }
    if (copy->state != COLLECTION_READY) {
        large_await_tree(t, copy->large->head.id);
        return false;
    }
    w->base = copy->large->head;
    w->base_tree = copy->value;
    return true;
}

/* Write the buckets of w->tree. False: the transaction must wait, or is refused. */
static bool write_buckets(struct large_write *w, bool *copied)
{
    struct transaction *t = w->t;
    uint64_t bytes_max = (uint64_t)LINES_WITHOUT_COPY * t->context->collections.line_bytes;
    if (w->base.serial != 0) {
        const struct collection *stored = large_find_tree(t, &w->base);
        if (stored == NULL) {
            return false;
        }
        w->base_tree = stored->value;
        /* A database restore may have lost the anchor, or its change by a RENAME. */
        w->anchored = w->anchored && stored->large->was_written;
    } else if (w->head.serial != 0 && value_flat_bytes(w->tree) > bytes_max && !*copied) {
        *copied = true; /* a value has one copy at a time, so a second would replace the first for ever */
        if (!build_on_copy(w)) {
            return false;
        }
    } else if (value_flat_bytes(w->tree) > transaction_bytes_max(t)) {
        transaction_refuse_size(t, "the command or transaction writes too many bytes",
            value_flat_bytes(w->tree), transaction_bytes_max(t), "");
        return false;
    }
    if (w->base.serial != 0) {
        write_changed_buckets(w);
    } else {
        write_all_buckets(w);
    }
    return true;
}

static void write_anchor_if_changed(struct large_write *w)
{
    const struct large_anchor anchor = large_anchor_of(&w->head, w->key),
                              old = large_anchor_of(&w->base, w->key);
    if (!w->anchored || w->base.serial == 0 || anchor.first != old.first || anchor.end != old.end) {
        large_write_inner(w->t, INNER_ANCHOR, w->head.id, 0, VALUE_STRING, large_anchor_encode(anchor));
    }
}

/* Give the newest write of @key the @value, whose reference is taken over. */
static void replace_written_value(struct transaction *t, struct bytes key, uint8_t type, struct value *value)
{
    struct transaction_write *write = write_set_find(&t->writes, key);
    write_set_replace(&t->writes, write, value, type);
    write->partial = false;
}

static void store_large_value(struct large_write *w, bool *copied)
{
    struct transaction *t = w->t;
    if (w->tree == NULL && w->base.serial == 0) {
        const struct collection *source = large_find_tree(t, &w->head);
        if (source == NULL || value_count(source->value) == 0) {
            replace_written_value(t, w->key, VALUE_STRING, NULL);
            return;
        }
        w->tree = value_ref(source->value);
    }
    if (w->tree != NULL) {
        if (!write_buckets(w, copied)) {
            return;
        }
        struct inner_key room;
        struct bytes name =
            write_set_copy_key(&t->collections, inner_key_make(INNER_TREE, w->head.id, 0, &room));
        write_set_put(&t->collections, name, value_ref(w->tree), w->head.type, 0);
        replace_written_value(t, w->key, value_type_of_head(w->head.type), large_head_encode(&w->head));
    }
    write_anchor_if_changed(w);
}

/* ---- All writes ---- */

/* Fill in @out if @write is to be a large value. A tree that is too small for that becomes flat. A value
 * stays large down to three quarters of the line, so that no series of writes converts it back and forth. */
static bool begin_large_write(struct transaction *t, struct transaction_write *write, struct large_write *out)
{
    *out = (struct large_write){.t = t, .key = write->key, .head.type = write->type};
    if (value_type_is_large(write->type)) {
        return large_read_head(t, write->type, write->value, &out->head);
    }
    if (!value_is_tree(write->value)) {
        return false;
    }
    const struct value_trees *trees = value_trees(write->value);
    const uint32_t line = t->context->collections.line_bytes;
    if (trees->flat_bytes <= (trees->serial != 0 ? line / 4 * 3 : line)) {
        transaction_add_work(t, trees->flat_bytes);
        write_set_replace(&t->writes, write, value_to_flat(write->value, write->type), write->type);
        return false;
    }
    out->head.id = trees->id;
    out->head.serial = trees->serial;
    out->tree = value_ref(write->value);
    return true;
}

/* The write of @key replaces the @stored head. Let one of the @n @writes keep its id. */
static void pass_on_id(
    struct large_write *writes, uint32_t n, struct bytes key, const struct large_head *stored)
{
    struct large_write *heir = NULL;
    for (struct large_write *w = writes; w < writes + n; w++) {
        if (w->head.serial == stored->serial && large_id_equal(w->head.id, stored->id) &&
            slot_of(w->key) == large_id_slot(stored->id) && (heir == NULL || bytes_equal(w->key, key))) {
            heir = w;
        }
    }
    if (heir != NULL) {
        heir->base = *stored;
        heir->anchored = bytes_equal(heir->key, key);
    }
}

static bool write_is_newest(const struct transaction *t, const struct transaction_write *write)
{
    return !write->pinned || write_set_find(&t->writes, write->key) == write;
}

/* A write that a later one of the same key overrides is logged only for its version. It must not show a tree,
 * or a head whose buckets are not written. */
static void hide_overridden_writes(struct transaction *t)
{
    for (struct transaction_write *w = t->writes.all; w < t->writes.all + t->writes.n; w++) {
        if ((value_is_tree(w->value) || value_type_is_large(w->type)) && !write_is_newest(t, w)) {
            write_set_replace(&t->writes, w, NULL, VALUE_STRING);
        }
    }
}

void large_writes_finish(struct transaction *t)
{
    hide_overridden_writes(t);
    const uint32_t n_writes = t->writes.n;
    struct large_write *writes = NULL, next;
    uint32_t n = 0;
    for (uint32_t i = 0; i < n_writes; i++) {
        if (begin_large_write(t, &t->writes.all[i], &next)) {
            writes = xrealloc(writes, (n + 1) * sizeof *writes);
            writes[n++] = next;
        }
    }
    for (uint32_t i = 0; i < n_writes && n > 0; i++) {
        const struct transaction_write *write = &t->writes.all[i];
        const struct transaction_value *old = &transaction_lookup(t, write->key)->now;
        struct large_head stored;
        if (value_type_is_large(old->type) && large_head_decode(old->type, old->value, &stored)) {
            pass_on_id(writes, n, write->key, &stored);
        }
    }
    bool copied = false;
    for (uint32_t i = 0; i < n; i++) {
        if (!transaction_is_refused(t) && !t->lacks_keys) {
            store_large_value(&writes[i], &copied);
        }
        value_unref(writes[i].tree);
    }
    free(writes);
}
