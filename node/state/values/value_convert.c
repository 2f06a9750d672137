/* Converts between the flat form and the tree: see value_form.h. */
#include "node/state/values/value_hash_tree.h"
#include "node/state/values/value_list.h"
#include "node/state/values/value_set.h"
#include "node/state/values/value_set_flat.h"

void value_trees_add(struct value_trees *trees, uint8_t type, struct field field, struct bytes encoded)
{
    if (type == VALUE_HASH) {
        hash_trees_change(trees, field.name, encoded);
    } else {
        set_trees_change(trees, type, flat_set_member(field));
    }
}

struct value *value_to_tree(struct value *v, uint8_t type)
{
    if (v->is_tree) {
        return value_ref(v);
    }
    struct value *tree = value_create_empty_tree(type);
    struct field field;
    for (size_t at = FIELDS_HEADER_BYTES, end = at; fields_next(value_bytes(v), &end, &field); at = end) {
        struct bytes encoded = bytes_of(v->data + at, end - at);
        if (type == VALUE_LIST) {
            list_trees_put(value_trees(tree), (double)(at - FIELDS_HEADER_BYTES), encoded);
        } else {
            value_trees_add(value_trees(tree), type, field, encoded);
        }
    }
    return tree;
}

struct value *value_flatten_keys(const struct value *tree, uint8_t type, double from, double to)
{
    const struct tree *by_hash = &value_trees(tree)->by_hash;
    struct tree_cursor cursor;
    struct buf out = {0};
    uint32_t n = 0;
    tree_seek(by_hash, tree_rank(by_hash, (struct tree_bound){.key = from}), &cursor);
    for (struct tree_item item; tree_next(&cursor, &item) && item.key < to; n++) {
        if (n == 0) {
            fields_begin(&out);
        }
        if (value_type_is_set(type)) {
            flat_set_add(&out, type, (struct set_member){.name = item.name, .score = item.extra});
        } else {
            buf_append(&out, item.name.data, item.name.len);
        }
    }
    if (n == 0) {
        return NULL;
    }
    fields_end(&out, n);
    if (type == VALUE_ZSET && !out.failed) {
        fields_sort_by_score(&out);
    }
    CHECK(!out.failed);
    struct value *flat = value_create(buf_bytes(&out));
    buf_deinit(&out);
    return flat;
}

struct value *value_to_flat(struct value *v, uint8_t type)
{
    if (!v->is_tree) {
        return value_ref(v);
    }
    struct value *flat = value_flatten_keys(v, type, -HUGE_VAL, HUGE_VAL);
    CHECK(flat != NULL && flat->len == value_trees(v)->flat_bytes);
    return flat;
}
