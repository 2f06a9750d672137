#include "node/group/requests/large_read.h"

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
            collections_add_large(collections, &head, request_key(t->request, i), NULL);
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
    struct collection *c = collections_find_large(collections, head->id);
    if (c != NULL && c->state == COLLECTION_READY && c->value != NULL &&
        value_trees(c->value)->serial == head->serial) {
        collection_touch(collections, c, t->context->now_ms);
        return c;
    }
    uint64_t bytes_max =
        collections->bytes_max > LIMIT_LARGE_VALUE_BYTES ? collections->bytes_max : LIMIT_LARGE_VALUE_BYTES;
    if (head->flat_bytes > bytes_max) {
        transaction_refuse_size(t, "the value has too many bytes to be read", head->flat_bytes, bytes_max,
            collections_limit_cause);
    } else {
        assemble_tree(t, head);
    }
    return NULL;
}

/* Each command on a flat value walks or copies it. So a transaction that has done much work gets a tree for
 * @key, once the value's @flat form has cost about as much as the conversion does. */
static void view_as_tree(struct transaction *t, struct bytes key, struct transaction_value *flat)
{
    if (t->views == NULL) {
        t->views = xmalloc(sizeof *t->views);
        write_set_init(t->views, t->context->config.hash_seed);
    }
    struct transaction_write *view = write_set_find(t->views, key);
    if (view == NULL) {
        view = write_set_put(t->views, write_set_copy_key(t->views, key), NULL, flat->type, 0);
    }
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

void transaction_get_members(struct transaction *t, struct bytes key, struct transaction_value *out)
{
    enum { MUCH_WORK_BYTES = 48 << 20 };
    transaction_get(t, key, out);
    if (value_type_is_large(out->type)) {
        struct large_head head;
        const struct collection *c =
            large_read_head(t, out->type, out->value, &head) ? large_find_tree(t, &head) : NULL;
        out->type = value_type_seen(out->type);
        out->value = c != NULL && value_count(c->value) > 0 ? c->value : NULL;
    } else if (t->work > MUCH_WORK_BYTES && out->type != VALUE_STRING && value_is_large(out->value) &&
               transaction_map(t, key) == NULL) {
        view_as_tree(t, key, out);
    }
}
