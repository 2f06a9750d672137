/* In a tree, the keys of a list's items rise from left to right. The key of a pushed item is as far from its
 * neighbour's as the left one of the two has bytes, so a stretch of keys holds about as many bytes as it is
 * wide. An inserted item gets the mean of its neighbours' keys. */
#include "node/state/values/value_list.h"

void value_seek(const struct value *value, uint32_t index, struct value_cursor *cursor)
{
    CHECK(index <= value_count(value));
    cursor->value = value;
    cursor->index = index;
    cursor->at = FIELDS_HEADER_BYTES;
    if (value_is_tree(value)) {
        tree_seek(&value_trees(value)->by_hash, index, &cursor->in_tree);
    } else if (value != NULL && index == value_count(value)) {
        cursor->at = value->len;
    } else {
        for (cursor->index = 0; cursor->index < index;) {
            value_next(cursor);
        }
    }
}

/* The offset in a flat list that is @n items behind @place. */
static size_t flat_list_offset(const struct value_cursor *place, uint32_t n)
{
    CHECK(n == 0 || place->value != NULL);
    if (n > 0 && place->index + n == value_count(place->value)) {
        return place->value->len;
    }
    struct value_cursor end = {.value = place->value, .at = place->at};
    while (end.index < n) {
        value_next(&end);
    }
    return end.at;
}

/* ---- Trees ---- */

void list_trees_put(struct value_trees *trees, double key, struct bytes encoded)
{
    double unused;
    CHECK(!tree_put(&trees->by_hash, (struct tree_item){.key = key, .name = encoded}, &unused));
    trees->flat_bytes += encoded.len;
}

struct tree_item list_trees_item(const struct value_trees *trees, uint32_t index)
{
    struct tree_cursor cursor;
    struct tree_item item;
    tree_seek(&trees->by_hash, index, &cursor);
    CHECK(tree_next(&cursor, &item));
    return item;
}

/* Remove from @trees the @n items from the index @first on in @source, another tree that has them. */
static void list_trees_remove(
    struct value_trees *trees, const struct value *source, uint32_t first, uint32_t n)
{
    struct tree_cursor cursor;
    struct tree_item item;
    double unused;
    tree_seek(&value_trees(source)->by_hash, first, &cursor);
    for (uint32_t i = 0; i < n; i++) {
        CHECK(tree_next(&cursor, &item) && tree_remove(&trees->by_hash, item, &unused));
        trees->flat_bytes -= item.name.len;
    }
}

void list_trees_fill_stretch(struct value_trees *trees, double from, const struct value *items)
{
    const uint32_t n = value_count(items);
    struct value_cursor cursor;
    for (value_seek(items, 0, &cursor); cursor.index < n;) {
        const double key = from + (cursor.index + 0.5) * LIST_STRETCH_WIDTH / n;
        const size_t at = cursor.at;
        value_next(&cursor);
        list_trees_put(trees, key, bytes_of(items->data + at, cursor.at - at));
    }
}

/* Give the items in the stretch of @key evenly spaced keys. */
static void list_trees_spread(struct value_trees *trees, double key)
{
    const double from = (double)list_stretch_of(key) * LIST_STRETCH_WIDTH;
    struct value *before = value_create_tree(trees);
    const uint32_t first = tree_rank(&trees->by_hash, (struct tree_bound){.key = from});
    const uint32_t n =
        tree_rank(&trees->by_hash, (struct tree_bound){.key = from + LIST_STRETCH_WIDTH}) - first;
    list_trees_remove(trees, before, first, n);
    for (uint32_t i = 0; i < n; i++) {
        list_trees_put(trees, from + (i + 0.5) * LIST_STRETCH_WIDTH / n,
            list_trees_item(value_trees(before), first + i).name);
    }
    value_unref(before);
}

/* Choose the key of an item of @bytes that will have @index. */
static double list_trees_new_key(struct value_trees *trees, uint32_t index, size_t bytes)
{
    if (index == 0) {
        return trees->by_hash.count > 0 ? list_trees_item(trees, 0).key - (double)bytes : 0;
    }
    const struct tree_item left = list_trees_item(trees, index - 1);
    if (index == trees->by_hash.count) {
        return left.key + (double)left.name.len;
    }
    const double right = list_trees_item(trees, index).key, mean = (left.key + right) / 2;
    if (mean > left.key && mean < right) {
        return mean;
    }
    list_trees_spread(trees, left.key);
    return (list_trees_item(trees, index - 1).key + list_trees_item(trees, index).key) / 2;
}

static struct value *list_tree_or_null(struct value *list)
{
    if (value_count(list) == 0) {
        value_unref(list);
        return NULL;
    }
    return list;
}

static struct value *list_tree_replace(
    const struct value_cursor *place, uint32_t removed, const struct bytes *items, uint32_t n, bool reversed)
{
    struct value *list = value_create_tree(value_trees(place->value));
    struct value_trees *trees = value_trees(list);
    list_trees_remove(trees, place->value, place->index, removed);
    /* At the left end the items are added from right to left, so that each is pushed, and not inserted. */
    const bool at_left = place->index == 0;
    struct buf encoded = {0};
    for (uint32_t i = 0; i < n; i++) {
        buf_clear(&encoded);
        fields_add(&encoded, items[reversed != at_left ? n - 1 - i : i], bytes_of(NULL, 0));
        CHECK(!encoded.failed);
        double key = list_trees_new_key(trees, at_left ? 0 : place->index + i, encoded.len);
        list_trees_put(trees, key, buf_bytes(&encoded));
    }
    buf_deinit(&encoded);
    return list_tree_or_null(list);
}

static struct value *list_tree_keep(const struct value_cursor *place, uint32_t n)
{
    const struct value *old = place->value;
    const uint32_t end = place->index + n, count = value_count(old);
    if (n >= count - n) {
        struct value *list = value_create_tree(value_trees(old));
        list_trees_remove(value_trees(list), old, 0, place->index);
        list_trees_remove(value_trees(list), old, end, count - end);
        return list;
    }
    struct value *list = value_create_empty_tree(VALUE_LIST);
    struct tree_cursor cursor = place->in_tree;
    for (struct tree_item item; value_count(list) < n && tree_next(&cursor, &item);) {
        list_trees_put(value_trees(list), item.key, item.name);
    }
    return list;
}

/* ---- Both forms ---- */

struct value *list_replace(
    const struct value_cursor *place, uint32_t removed, const struct bytes *items, uint32_t n, bool reversed)
{
    const struct value *old = place->value;
    if (value_is_tree(old)) {
        return list_tree_replace(place, removed, items, n, reversed);
    }
    const uint32_t count = value_count(old) - removed + n;
    if (count == 0) {
        return NULL;
    }
    uint8_t header[FIELDS_HEADER_BYTES];
    store_le32(header, count);
    struct buf encoded = {0};
    for (uint32_t i = 0; i < n; i++) {
        fields_add(&encoded, items[reversed ? n - 1 - i : i], bytes_of(NULL, 0));
    }
    CHECK(!encoded.failed);
    const struct splice splices[] = {
        {.at = 0, .removed = sizeof header, .inserted = bytes_of(header, sizeof header)},
        {.at = place->at,
            .removed = flat_list_offset(place, removed) - place->at,
            .inserted = buf_bytes(&encoded)},
    };
    struct value *list =
        value_create_spliced(old != NULL ? value_bytes(old) : bytes_of(header, sizeof header), splices, 2);
    buf_deinit(&encoded);
    return list;
}

struct value *list_keep(const struct value_cursor *place, uint32_t n)
{
    if (n == 0) {
        return NULL;
    }
    if (place->value->is_tree) {
        return list_tree_keep(place, n);
    }
    uint8_t header[FIELDS_HEADER_BYTES];
    store_le32(header, n);
    return value_create_joined(bytes_of(header, sizeof header),
        bytes_of(place->value->data + place->at, flat_list_offset(place, n) - place->at));
}

struct value *list_remove_items(const struct value *list, const uint32_t *indexes, uint32_t n)
{
    if (n == value_count(list)) {
        return NULL;
    }
    if (value_is_tree(list)) {
        struct value *result = value_create_tree(value_trees(list));
        for (uint32_t i = 0; i < n; i++) {
            list_trees_remove(value_trees(result), list, indexes[i], 1);
        }
        return result;
    }
    struct buf kept = {0};
    struct value_cursor cursor;
    size_t from = FIELDS_HEADER_BYTES;
    fields_begin(&kept);
    value_seek(list, 0, &cursor);
    for (uint32_t i = 0; i < n; i++) {
        while (cursor.index < indexes[i]) {
            value_next(&cursor);
        }
        buf_append(&kept, list->data + from, cursor.at - from);
        value_next(&cursor);
        from = cursor.at;
    }
    buf_append(&kept, list->data + from, list->len - from);
    fields_end(&kept, value_count(list) - n);
    CHECK(!kept.failed);
    struct value *result = value_create(buf_bytes(&kept));
    buf_deinit(&kept);
    return result;
}
