/* A hash, a set, a sorted set or a list has one of two forms:
 *
 *   flat   the encoding of proto/value_type.h. Only this form is logged, stored in an entry, or flushed
 *   tree   for a large value or a mapped collection: a change copies only what it touches. It has no
 *          value_bytes
 *
 * In a tree, `by_hash` has all members:
 *
 *   type              key of an item      name of an item
 *   set, sorted set   member_name_hash    the member; a sorted set also has `by_score`: see value_set.c
 *   hash              member_name_hash    the whole field, in its flat encoding
 *   list              see value_list.c    likewise
 *
 * Pure. */
#ifndef WB_NODE_VALUE_FORM_H
#define WB_NODE_VALUE_FORM_H

#include "node/state/values/value.h"
#include "proto/base/varint.h"
#include "proto/fields.h"

/* Scans of both forms go by this hash of the names, and so do the stored buckets of large values. So the
 * function must never change. */
static inline uint32_t member_name_hash(struct bytes name)
{
    return (uint32_t)(bytes_hash(name, 0) >> 32);
}

/* The field in an @item of a hash or a list. */
static inline struct field field_of_item(struct tree_item item)
{
    struct bytes rest = item.name;
    uint64_t name_len = 0, value_len = 0;
    CHECK(varint_read(&rest, &name_len));
    struct bytes name = bytes_of(rest.data, name_len);
    rest = bytes_of(rest.data + name_len, rest.len - name_len);
    CHECK(varint_read(&rest, &value_len));
    return (struct field){.name = name, .value = rest};
}

/* Create a tree of @type without members. Unlike other values it may be empty, while it is being filled. */
struct value *value_create_empty_tree(uint8_t type);
/* The memory that @v takes, as if it shared none with other values. @v may be NULL, or of any type. O(1). */
uint64_t value_memory(const struct value *v);
/* Give up a reference to @v, which may be of any type, over several calls that each take about a millisecond.
 * True: the reference is gone. Until then, @v is good only for more such calls. */
bool value_unref_gradually(struct value *v);

/* ---- value_convert.c ---- */

/* Return a reference to the members of @v, which is not NULL, as a tree; in the flat form. */
struct value *value_to_tree(struct value *v, uint8_t type);
struct value *value_to_flat(struct value *v, uint8_t type);
/* Add @field, whose flat encoding is @encoded, to the @trees of a hash, a set or a sorted set. It replaces a
 * member of the same name. */
void value_trees_add(struct value_trees *trees, uint8_t type, struct field field, struct bytes encoded);
/* Create a flat value of the members of @tree whose keys in `by_hash` are at least @from and below @to.
 * Returns NULL if there are none. */
struct value *value_flatten_keys(const struct value *tree, uint8_t type, double from, double to);

#endif
