/* The buckets of an id belong to one head. A key keeps the id of the head that it had. It takes over the id
 * of another key of its slot that the transaction overwrites, so a RENAME writes no bucket. Any other tree
 * gets a new id, and all its buckets are written.
 *
 * If those are many, or a transaction changes too many for one log entry, the tree is written beforehand, as
 * a *staged* value that has no head yet (collections/large_trees.h). The transaction then runs again, and
 * writes only the buckets in which its new result differs from the staged value. */
#include "node/group/requests/large_write.h"

#include <stdlib.h>

#include "node/group/requests/large_read.h"
#include "node/state/state_recovery.h"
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
    /* Of a value that derives from a stored one, and of one whose computation would have to be repeated. */
    LINES_UNSTAGED = 2,
    NEW_LINES_UNSTAGED = 8,
    LINE_BYTES_PER_CHANGE = 32, /* so 32,768 buckets may change without staging */
    BUCKET_WORK_BYTES = 2048,   /* see transaction_work */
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

struct transaction_write *large_write_inner(struct transaction *t, enum inner_kind kind, struct large_id id,
    uint32_t number, uint8_t type, struct value *value)
{
    struct inner_key room;
    struct bytes key = write_set_copy_key(&t->writes, inner_key_make(kind, id, number, &room));
    if (value != NULL && value->len > LIMIT_LARGE_VALUE_BYTES) {
        transaction_refuse_size(t, "a member, with those that are stored beside it, has too many bytes",
            value->len, LIMIT_LARGE_VALUE_BYTES, "");
    }
    transaction_add_work(t, BUCKET_WORK_BYTES + value_flat_bytes(value));
    return write_set_put(&t->writes, key, value, value != NULL ? type : VALUE_STRING, 0);
}

/* A cut batch takes such a row before its head: see state_large.h. */
static void mark_new_part(const struct transaction *t, struct transaction_write *w)
{
    if (w->value != NULL && t->context->state.level >= LEVEL_WHOLE_VALUES) {
        w->changed_columns = CHANGED_NEW;
    }
}

void large_write_anchor(struct transaction *t, const struct large_head *head, struct bytes owner)
{
    mark_new_part(t, large_write_inner(t, INNER_ANCHOR, head->id, 0, VALUE_STRING,
                         large_anchor_encode(large_anchor_of(head, owner))));
}

void large_write_bucket(struct transaction *t, const struct large_head *head, uint32_t number,
    const struct value *tree, bool is_new)
{
    struct inner_key room;
    if (!transaction_is_refused(t) && transaction_check_written_bytes(t) &&
        write_set_find(&t->writes, inner_key_make(INNER_BUCKET, head->id, number, &room)) == NULL) {
        struct transaction_write *w = large_write_inner(
            t, INNER_BUCKET, head->id, number, head->type, large_bucket_create(head, number, tree));
        if (is_new) {
            mark_new_part(t, w);
        }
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
    uint32_t last_changed; /* 1 + the number of the bucket that write_bucket_of_key has had last */
    bool on_staged;        /* `base` is a staged value, which no head has named yet */
    bool anchored;         /* the anchor is known to be that of `base` in `key` */
    bool may_have_strays;  /* see delete_stray_buckets */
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
    w->head.is_old = w->t->context->state.level < LEVEL_WHOLE_VALUES;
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
    w->head.checksum = large_buckets_checksum(&w->head, w->head.first, w->head.end, w->tree);
}

/* Write those of the buckets from @first to @end that have members in w->tree. */
static void write_new_buckets(struct large_write *w, uint32_t first, uint32_t end)
{
    for (uint32_t number = first; number < end; number++) {
        if (large_bucket_has_members(&w->head, number, w->tree)) {
            large_write_bucket(w->t, &w->head, number, w->tree, true);
        }
    }
}

static void write_all_buckets(struct large_write *w)
{
    begin_new_value(w, NEW_BUCKETS_MAX);
    large_write_anchor(w->t, &w->head, w->key); /* first, so that no batch leaves buckets without it */
    write_new_buckets(w, w->head.first, w->head.end);
}

static void write_bucket_of_key(void *data, double key)
{
    struct large_write *w = data;
    const uint32_t number = large_bucket_of(&w->head, key);
    if (w->last_changed == number + 1) {
        return;
    }
    w->last_changed = number + 1;
    w->head.checksum += large_buckets_checksum(&w->head, number, number + 1, w->tree) -
                        large_buckets_checksum(&w->head, number, number + 1, w->base_tree);
    large_write_bucket(
        w->t, &w->head, number, w->tree, w->on_staged || number < w->base.first || number >= w->base.end);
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

struct change_count {
    const struct large_head *head;
    const struct value *tree;
    uint32_t last, n;
    uint64_t bytes;
};

static void count_bucket_of_key(void *data, double key)
{
    struct change_count *count = data;
    const uint32_t number = large_bucket_of(count->head, key);
    if (number != count->last) {
        count->n++;
        count->bytes += large_bucket_bytes(count->head, number, count->tree);
    }
    count->last = number;
}

/* The buckets of @head in which w->tree differs from its @stored tree. */
static struct change_count count_changes(
    const struct large_write *w, const struct large_head *head, const struct value *stored)
{
    struct change_count count = {.head = head, .tree = w->tree};
    tree_compare(&value_trees(stored)->by_hash, &value_trees(w->tree)->by_hash, count_bucket_of_key, &count);
    return count;
}

/* Do those buckets fit into one log entry? */
static bool changes_are_few(
    const struct large_write *w, const struct large_head *head, const struct value *stored)
{
    const uint32_t most = w->t->context->collections.line_bytes / LINE_BYTES_PER_CHANGE;
    if (head->end - head->first <= most && value_flat_bytes(w->tree) <= LIMIT_LARGE_VALUE_BYTES) {
        return true;
    }
    const struct change_count count = count_changes(w, head, stored);
    return count.n <= most && count.bytes <= LIMIT_LARGE_VALUE_BYTES;
}

/* A split rewrites members that have not changed. If the log entry has no room, a later write splits. */
static void choose_splits(struct large_write *w)
{
    choose_buckets(w, w->base.first, w->base.first + SPLITS_MAX);
    if (w->head.first == w->base.first) {
        return;
    }
    uint64_t bytes = w->t->writes.value_bytes + count_changes(w, &w->base, w->base_tree).bytes;
    for (uint32_t number = w->base.first; number < w->head.first && number < w->base.end; number++) {
        bytes += large_bucket_bytes(&w->base, number, w->tree);
        if (bytes > LIMIT_LARGE_VALUE_BYTES) {
            choose_buckets(w, number, number);
        }
    }
}

/* A backup from between two cut batches can have *stray* buckets, which their head does not name. If the
 * value grows over such a number and has no member there, the stray's members would join the value. */
static void delete_stray_buckets(struct large_write *w, uint32_t first, uint32_t end)
{
    first = first > w->head.first ? first : w->head.first;
    for (uint32_t number = first; number < end && number < w->head.end; number++) {
        if (!large_bucket_has_members(&w->head, number, w->tree)) {
            large_write_bucket(w->t, &w->head, number, w->tree, false);
        }
    }
}

static void write_changed_buckets(struct large_write *w)
{
    CHECK(large_head_has_tree(&w->base, w->base_tree) && "a write builds on a whole value");
    w->head = w->base;
    if (w->base.is_old && w->t->context->state.level >= LEVEL_WHOLE_VALUES) {
        transaction_add_work(w->t, w->base.flat_bytes);
        w->head.checksum = large_buckets_checksum(&w->base, w->base.first, w->base.end, w->base_tree);
    }
    if (w->head.type != VALUE_LIST) {
        choose_splits(w);
    } else if (!large_head_span_list(&w->head, w->tree)) {
        write_all_buckets(w);
        return;
    }
    describe_tree(w);
    tree_compare(&value_trees(w->base_tree)->by_hash, &value_trees(w->tree)->by_hash, write_bucket_of_key, w);
    if (w->head.type != VALUE_LIST) {
        write_splits(w);
    }
    if (w->may_have_strays && !w->on_staged) {
        delete_stray_buckets(w, 0, w->base.first);
        delete_stray_buckets(w, w->base.end, LARGE_BUCKETS_MAX);
    }
}

/* The staged value for w->key that this request has begun. Else one that may serve as well, as after a
 * timeout. */
static struct collection *find_staged(const struct large_write *w)
{
    struct collection *found = NULL;
    const struct collections *collections = &w->t->context->collections;
    list_for_each (it, next, &collections->staged) {
        struct collection *c = collections_find_large(
            collections, list_entry(it, struct collection_large, staged_link)->head.id);
        if (c->large->head.type != w->head.type || !bytes_equal(collection_owner(c), w->key)) {
            continue;
        }
        if (c->large->request == w->t->request->progress.number) {
            return c;
        }
        if (found == NULL &&
            (c->state != COLLECTION_READY || changes_are_few(w, &c->large->head, c->value))) {
            found = c;
        }
    }
    return found;
}

/* Build on a finished staged value of w->tree. False: the transaction must wait, or is refused. */
static bool build_on_staged(struct large_write *w)
{
    struct transaction *t = w->t;
    struct request_progress *progress = &t->request->progress;
    transaction_add_work(t, value_flat_bytes(w->tree));
    struct collection *staged = find_staged(w);
    if (staged == NULL && progress->stagings >= LARGE_TRIES_MAX) {
        transaction_refuse_size(t, "the command or transaction has staged too many large values",
            LARGE_TRIES_MAX + 1, LARGE_TRIES_MAX, ": they must fit into limits.memory_max together");
        return false;
    }
    if (staged == NULL) {
        begin_new_value(w, LARGE_BUCKETS_MAX);
        staged = collections_add_large(&t->context->collections, &w->head, w->key, value_ref(w->tree));
        staged->large->request = progress->number;
        progress->stagings++;
    }
    if (staged->state != COLLECTION_READY) {
        large_await_tree(t, staged->large->head.id);
        return false;
    }
    w->base = staged->large->head;
    w->base_tree = staged->value;
    w->anchored = false;
    w->on_staged = true;
    return true;
}

/* Write the buckets of w->tree. False: the transaction must wait, or is refused. */
static bool write_buckets(struct large_write *w)
{
    struct transaction *t = w->t;
    const uint64_t lines = w->head.serial != 0 ? LINES_UNSTAGED : NEW_LINES_UNSTAGED;
    if (w->base.serial != 0) {
        const struct collection *stored = large_find_tree(t, &w->base);
        if (stored == NULL) {
            return false;
        }
        w->base_tree = stored->value;
        /* Below level 7, a restore may have lost the anchor, or its change by a RENAME. */
        w->anchored = w->anchored && stored->large->was_written;
        w->may_have_strays =
            stored->large->is_assembled && state_database_may_be_restored(&t->context->state);
    }
    if (w->base.serial != 0 && changes_are_few(w, &w->base, w->base_tree)) {
        write_changed_buckets(w);
    } else if (value_flat_bytes(w->tree) <= lines * t->context->collections.line_bytes) {
        write_all_buckets(w);
    } else if (build_on_staged(w)) {
        write_changed_buckets(w);
    } else {
        return false;
    }
    return true;
}

static void write_anchor_if_changed(struct large_write *w)
{
    const struct large_anchor anchor = large_anchor_of(&w->head, w->key),
                              old = large_anchor_of(&w->base, w->key);
    if (!w->anchored || w->base.serial == 0 || anchor.first != old.first || anchor.end != old.end) {
        large_write_anchor(w->t, &w->head, w->key);
    }
}

/* Give the newest write of @key the @value, whose reference is taken over. */
static void replace_written_value(struct transaction *t, struct bytes key, uint8_t type, struct value *value)
{
    struct transaction_write *write = write_set_find(&t->writes, key);
    write_set_replace(&t->writes, write, value, type);
    write->partial = false;
}

static void store_large_value(struct large_write *w)
{
    struct transaction *t = w->t;
    if (w->tree == NULL && w->base.serial == 0) {
        const struct collection *source = large_find_tree(t, &w->head);
        if (source == NULL) {
            return;
        }
        w->tree = value_ref(source->value);
    }
    if (w->tree != NULL) {
        if (!write_buckets(w)) {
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
    for (uint32_t i = 0; i < n_writes && n > 0 && t->context->state.quarantine.withheld == 0; i++) {
        const struct transaction_write *write = &t->writes.all[i];
        const struct transaction_value *old = &transaction_lookup(t, write->key)->now;
        struct large_head stored;
        if (value_type_is_large(old->type) && large_head_decode(old->type, old->value, &stored)) {
            pass_on_id(writes, n, write->key, &stored);
        }
    }
    for (uint32_t i = 0; i < n; i++) {
        if (!transaction_is_refused(t) && !t->lacks_keys && !large_await_repair(t)) {
            store_large_value(&writes[i]);
        }
        value_unref(writes[i].tree);
    }
    free(writes);
}
