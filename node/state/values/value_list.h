/* Reading a hash or a list in order, and changing a list, in both forms (value_form.h). In all functions a
 * value that is NULL is empty. What is read is borrowed from the value. Pure. */
#ifndef WB_NODE_VALUE_LIST_H
#define WB_NODE_VALUE_LIST_H

#include "node/state/values/value_form.h"

/* The place before a field of a hash, or before an item of a list. */
struct value_cursor {
    const struct value *value;
    uint32_t index;
    size_t at; /* in the flat form: the offset */
    struct tree_cursor in_tree;
};

/* Put @cursor before the field or item @index, which is at most the count. In the flat form this takes a
 * walk, unless @index is the count. */
void value_seek(const struct value *value, uint32_t index, struct value_cursor *cursor);
/* Read the next field, which must exist. An item of a list is the name of a field. */
static inline struct field value_next(struct value_cursor *cursor)
{
    const struct value *v = cursor->value;
    struct field field;
    cursor->index++;
    if (v->is_tree) {
        struct tree_item item;
        CHECK(tree_next(&cursor->in_tree, &item));
        return field_of_item(item);
    }
    const uint8_t *at = v->data + cursor->at;
    if (at[0] < 0x80 && at[1 + at[0]] == 0) { /* a short item: several times faster than fields_next */
        cursor->at += at[0] + (size_t)2;
        return (struct field){.name = bytes_of(at + 1, at[0]), .value = bytes_of(at, 0)};
    }
    CHECK(fields_next(bytes_of(v->data, v->len), &cursor->at, &field));
    return field;
}

/* The next three functions return a reference to the changed list, which has the form of the old one (flat
 * for NULL), or NULL if no item is left. The old list keeps its content. */

/* Replace the @removed items from @place on by the @n @items, or if @reversed, by these in reverse order. */
struct value *list_replace(
    const struct value_cursor *place, uint32_t removed, const struct bytes *items, uint32_t n, bool reversed);
/* Keep only the @n items from @place on. The time for a tree follows the kept or the removed items, whichever
 * are fewer. */
struct value *list_keep(const struct value_cursor *place, uint32_t n);
/* Remove the items with the @n ascending @indexes. */
struct value *list_remove_items(const struct value *list, const uint32_t *indexes, uint32_t n);

/* ---- For trees that are not shared with another value ---- */

/* The keys of a list are divided into stretches of this width, and an item never leaves its stretch. A
 * stretch is a bucket of a large list (large_value.h). */
enum { LIST_STRETCH_WIDTH = 512 };
/* The stretch that has @key. The stretch 0 begins at the key 0. */
static inline int64_t list_stretch_of(double key)
{
    int64_t stretch = (int64_t)(key / LIST_STRETCH_WIDTH);
    return (double)stretch * LIST_STRETCH_WIDTH > key ? stretch - 1 : stretch;
}
struct tree_item list_trees_item(const struct value_trees *trees, uint32_t index);
/* Add an item with the flat encoding @encoded, and with a @key that no item has. */
void list_trees_put(struct value_trees *trees, double key, struct bytes encoded);
/* Add the items of the flat list @items to the empty stretch that begins at the key @from. */
void list_trees_fill_stretch(struct value_trees *trees, double from, const struct value *items);

#endif
