#include "node/group/requests/large_read.h"

#include "node/group/requests/waits/young_id_wait.h"
#include "proto/base/alloc.h"

bool large_read_head(struct transaction *t, uint8_t type, const struct value *value, struct large_head *out)
{
    if (large_head_decode(type, value, out)) {
        return true;
    }
    transaction_refuse(t, "another program has changed the row of this large %s in wb.entry: delete the key",
        value_type_name(type));
    return false;
}

void large_await_tree(struct transaction *t, struct large_id id)
{
    t->request->progress.awaits_tree = t->lacks_keys = true;
    t->request->progress.awaited_tree = id;
    t->request->progress.awaited_first = t->request->progress.awaited_end = 0;
}

bool large_await_repair(struct transaction *t)
{
    if (t->context->state.quarantine.withheld == 0 || t->request->own) {
        return false;
    }
    large_await_tree(t, (struct large_id){0});
    return true;
}

/* Begin to assemble the tree for @wanted. The head is in one of the request's keys, though not always in the
 * one that @t has read: @t may have renamed it. It is in none if @t is a draft that a write has overtaken. */
static void assemble_tree(struct transaction *t, const struct large_head *wanted)
{
    struct collections *collections = &t->context->collections;
    t->lacks_keys = true;
    for (uint32_t i = 0; i < t->request->n; i++) {
        struct key_lookup k;
        struct large_head head;
        key_lookup(t->context, request_key(t->request, i), VIEW_NEWEST, t->stamp_ms, &k);
        if (!value_type_is_large(k.now.type) || !large_head_decode(k.now.type, k.now.value, &head) ||
            !large_id_equal(head.id, wanted->id) || head.serial != wanted->serial) {
            continue;
        }
        struct collection *c = collections_find_large(collections, head.id);
        if (c != NULL && c->state == COLLECTION_READY) {
            collection_drop(collections, c);
            c = NULL;
        }
        if (c == NULL) {
            c = collections_add_large(collections, &head, request_key(t->request, i), NULL);
            c->large->is_assembled = true;
        }
        large_await_tree(t, head.id);
        return;
    }
}

struct collection *large_find_tree(struct transaction *t, const struct large_head *head)
{
    struct collections *collections = &t->context->collections;
    if (t->request->stale) {
        t->request->progress.awaits_tree = t->lacks_keys = true; /* only the leader has trees */
        return NULL;
    }
    struct collection *c = collections_find_tree(collections, head);
    if (c != NULL) {
        collection_touch(collections, c, t->context->now_ms);
    } else if (head->flat_bytes > collections_tree_bytes_max(collections)) {
        transaction_refuse_size(t, "the value has too many bytes for this command", head->flat_bytes,
            collections_tree_bytes_max(collections), ", half of limits.memory_max: scan or export it");
    } else if (!large_await_repair(t)) {
        assemble_tree(t, head);
    }
    return c;
}

static struct transaction_write *find_view(struct transaction *t, struct bytes key, uint8_t type)
{
    if (t->views == NULL) {
        t->views = xmalloc(sizeof *t->views);
        write_set_init(t->views, t->context->config.hash_seed);
    }
    struct transaction_write *view = write_set_find(t->views, key);
    return view != NULL ? view : write_set_put(t->views, write_set_copy_key(t->views, key), NULL, type, 0);
}

/* Each command on a flat value walks or copies it. So a transaction that has done much work gets a tree for
 * @key, once the value's @flat form has cost about as much as the conversion does. */
static void view_as_tree(struct transaction *t, struct bytes key, struct transaction_value *flat)
{
    struct transaction_write *view = find_view(t, key, flat->type);
    const uint64_t conversion = (uint64_t)value_count(flat->value) * LARGE_CONVERSION_WORK_BYTES;
    if (view->value != NULL && !flat->own) {
        t->work -= flat->value->len; /* transaction_get has counted a walk */
        flat->value = view->value;
        return;
    }
    view->work += flat->value->len;
    if (view->work <= conversion) {
        return;
    }
    transaction_add_work(t, conversion);
    flat->value = value_to_tree(flat->value, flat->type);
    write_set_replace(t->views, view, flat->value, flat->type);
    if (flat->own) {
        t->has_trees = true;
        write_set_replace(&t->writes, write_set_find(&t->writes, key), value_ref(flat->value), flat->type);
    }
}

/* Turn what transaction_get has given into the result of transaction_get_members. */
static void resolve_members(struct transaction *t, struct bytes key, struct transaction_value *out)
{
    enum { MUCH_WORK_BYTES = 48 << 20 };
    if (value_type_is_large(out->type)) {
        struct large_head head;
        const struct collection *c =
            large_read_head(t, out->type, out->value, &head) ? large_find_tree(t, &head) : NULL;
        out->type = value_type_seen(out->type);
        out->value = c != NULL ? c->value : NULL;
    } else if (t->work > MUCH_WORK_BYTES && out->type != VALUE_STRING && value_has_trailer(out->value) &&
               transaction_map(t, key) == NULL) {
        view_as_tree(t, key, out);
    }
}

void transaction_get_members(struct transaction *t, struct bytes key, struct transaction_value *out)
{
    transaction_get(t, key, out);
    resolve_members(t, key, out);
}

/* ---- Without the tree ---- */

void large_load_buckets(struct group_context *g, struct large_id id, uint32_t first, uint32_t end)
{
    for (uint32_t number = end; number-- > first;) {
        struct inner_key room;
        struct key_lookup k;
        const struct bytes key = inner_key_make(INNER_BUCKET, id, number, &room);
        key_lookup(g, key, VIEW_NEWEST, group_stamp(g), &k);
        if (key_must_load(&k)) {
            loads_start(&g->loads, key);
        }
    }
}

bool large_read_bucket(
    struct transaction *t, const struct large_head *head, uint32_t number, const struct value **out)
{
    struct inner_key room;
    struct key_lookup k;
    key_lookup(
        t->context, inner_key_make(INNER_BUCKET, head->id, number, &room), VIEW_NEWEST, t->stamp_ms, &k);
    *out = !key_must_load(&k) && k.now.type == head->type ? k.now.value : NULL;
    transaction_add_work(
        t, value_flat_bytes(*out) + (uint64_t)value_count(*out) * 2 * LARGE_CONVERSION_WORK_BYTES);
    return !key_must_load(&k);
}

/* Is @found a *@head that can be taken at its word? An old one must pass the check of an assembly first. */
static bool read_trusted_head(
    const struct transaction *t, const struct transaction_value *found, struct large_head *head)
{
    return value_type_is_large(found->type) && large_head_decode(found->type, found->value, head) &&
           (!head->is_old || head->flat_bytes > collections_tree_bytes_max(&t->context->collections));
}

uint32_t transaction_count_members(struct transaction *t, struct bytes key, uint8_t *type)
{
    struct transaction_value found;
    struct large_head head;
    transaction_get(t, key, &found);
    transaction_show_fields(t, key, NULL, 0, 0);
    *type = value_type_seen(found.type);
    if (read_trusted_head(t, &found, &head)) {
        return head.members;
    }
    resolve_members(t, key, &found);
    return found.value != NULL && found.type == VALUE_STRING ? 1 : value_count(found.value);
}

/* Should @t read single buckets of @found? Not in a draft, whose head may be outdated. */
static bool prefers_buckets(
    const struct transaction *t, const struct transaction_value *found, struct large_head *head)
{
    const struct group_context *g = t->context;
    return read_trusted_head(t, found, head) && head->type != VALUE_LIST && !t->request->stale &&
           t->reads == NULL && t->request->progress.large_waits < LARGE_TRIES_MAX / 2 &&
           g->state.quarantine.withheld == 0 && collections_find_tree(&g->collections, head) == NULL;
}

/* Give @out a tree without members, which lives until the next such read of the value. */
static void begin_partial_tree(
    struct transaction *t, const struct large_head *head, struct transaction_value *out)
{
    struct inner_key room;
    struct transaction_write *view = find_view(t, inner_key_make(INNER_TREE, head->id, 0, &room), head->type);
    out->type = head->type;
    out->value = value_create_empty_tree(head->type);
    write_set_replace(t->views, view, out->value, head->type);
}

/* Add the buckets from @first to @end to @tree, or let @t wait for them. */
static void read_buckets(
    struct transaction *t, const struct large_head *head, uint32_t first, uint32_t end, struct value *tree)
{
    struct group_context *g = t->context;
    for (uint32_t number = first; number < end; number++) {
        struct inner_key room;
        const struct bytes key = inner_key_make(INNER_BUCKET, head->id, number, &room);
        struct key_lookup k;
        key_lookup(g, key, VIEW_NEWEST, t->stamp_ms, &k);
        transaction_add_work(t, LARGE_CONVERSION_WORK_BYTES + 4 * value_flat_bytes(k.now.value));
        if (key_must_load(&k) && group_flush_error(g) != NULL &&
            head->flat_bytes <= collections_tree_bytes_max(&g->collections)) {
            assemble_tree(t, head); /* during an outage, only that can tell whether the bucket is empty */
            return;
        }
        if (key_must_load(&k)) {
            loads_start(&g->loads, key);
            large_await_tree(t, head->id);
            t->request->progress.awaited_first = first;
            t->request->progress.awaited_end = end;
        } else if (k.now.value != NULL && k.now.type == head->type) {
            large_bucket_add_to(head, number, k.now.value, tree);
            if (k.pending == NULL && t->request->progress.loads == 0) {
                state_touch(k.entry);
            }
        }
    }
}

void transaction_get_named(struct transaction *t, struct bytes key, const struct bytes *names, size_t n,
    struct transaction_value *out)
{
    enum { NAMES_MAX = 1024 };
    struct large_head head;
    transaction_get(t, key, out);
    transaction_show_fields(t, key, names, n, 1);
    young_id_wait_note_names(t, key, names, n);
    if (n > NAMES_MAX || !prefers_buckets(t, out, &head)) {
        resolve_members(t, key, out);
        return;
    }
    begin_partial_tree(t, &head, out);
    for (size_t i = 0; i < n; i++) {
        const uint32_t number = large_bucket_of(&head, member_name_hash(names[i]));
        if (!large_bucket_has_members(&head, number, out->value)) {
            read_buckets(t, &head, number, number + 1, out->value);
        }
    }
}

uint32_t transaction_get_page(
    struct transaction *t, struct bytes key, uint64_t from, uint32_t members, struct transaction_value *out)
{
    enum { PAGE_BUCKETS_MAX = 1024 };
    struct large_head head;
    transaction_get(t, key, out);
    transaction_show_fields(t, key, NULL, 0, 0);
    if (!prefers_buckets(t, out, &head)) {
        resolve_members(t, key, out);
        return 0;
    }
    begin_partial_tree(t, &head, out);
    if (from > UINT32_MAX) {
        return 0;
    }
    const uint64_t n = 1 + (uint64_t)members * head.first / (head.members + UINT64_C(1));
    const uint32_t first = large_bucket_of(&head, (double)from);
    uint32_t end = first + 1;
    while (end - first < n && end - first < PAGE_BUCKETS_MAX && end < head.end &&
           large_bucket_end(&head, end - 1) <= UINT32_MAX) {
        end++;
    }
    read_buckets(t, &head, first, end, out->value);
    return (uint32_t)(uint64_t)large_bucket_end(&head, end - 1); /* the last bucket ends at 2^32 */
}
