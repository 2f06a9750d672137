/* Values: immutable bytes with a reference count. To keep one beyond the call that gave it, take a
 * reference. */
#ifndef WB_NODE_VALUE_H
#define WB_NODE_VALUE_H

#include <stdint.h>

#include "node/state/values/tree.h"
#include "proto/base/bytes.h"
#include "proto/base/check.h"
#include "proto/inner_key.h"
#include "proto/value_type.h"

/* Keep this header small: it adds to the memory of every key (see state_entry.h). */
struct value {
    uint32_t refs : 23;
    uint32_t is_tree : 1; /* `data` is a struct value_trees, and `len` is 0 */
    uint32_t offset : 8;  /* from the start of its record, in units of VALUE_ALIGN; 0: it is from malloc */
    uint32_t len;
    uint8_t data[];
};
enum { VALUE_ALIGN = _Alignof(struct value), VALUE_REFS_MAX = (1 << 23) - 1 };

/* Create a value with a copy of @content, or of @head followed by @tail. The caller owns its one
 * reference. */
struct value *value_create(struct bytes content);
struct value *value_create_joined(struct bytes head, struct bytes tail);
/* Create a value @offset bytes into @record, which is from a pool and has room for the value. The record is
 * freed with the value. @offset is a positive multiple of VALUE_ALIGN, below 1,024. */
void value_embed(void *record, size_t offset, struct bytes content);
/* Add or remove a reference; removing the last one frees the value. Use the result of value_ref: it is a copy
 * if @v already has VALUE_REFS_MAX references. */
struct value *value_ref(struct value *v);
void value_unref(struct value *v); /* NULL is allowed */
/* Are two values of @type equal? The fields of a hash and the members of a set may be in any order. */
bool value_same(uint8_t type, struct bytes a, struct bytes b);
/* The bytes of @v, which is no tree. They are valid as long as a reference exists. */
static inline struct bytes value_bytes(const struct value *v)
{
    CHECK(!v->is_tree);
    return bytes_of(v->data, v->len);
}

/* What a value in the form of a tree has instead of bytes; see value_form.h. */
struct value_trees {
    struct tree by_hash, by_score;
    uint64_t flat_bytes; /* the length of the flat form */
    /* The head of the large value from which the tree derives (large_value.h); `serial` is 0 if none. */
    struct large_id id;
    uint64_t serial;
};
/* Create a value that shares the nodes of @trees. */
struct value *value_create_tree(const struct value_trees *trees);
static inline struct value_trees *value_trees(const struct value *v)
{
    CHECK(v->is_tree);
    return (struct value_trees *)(uintptr_t)v->data;
}

/* @v may be NULL, or of any type. */
static inline bool value_is_tree(const struct value *v)
{
    return v != NULL && v->is_tree;
}
/* The number of fields, members or items of @v, which is no string. NULL has none. */
uint32_t value_count(const struct value *v);
/* The length that @v, which may be NULL, has in the flat form. */
static inline uint64_t value_flat_bytes(const struct value *v)
{
    if (v == NULL) {
        return 0;
    }
    return v->is_tree ? value_trees(v)->flat_bytes : v->len;
}

/* A splice replaces `removed` bytes from the offset `at` on by `inserted`. The splices of a list are ordered
 * by offset, and do not overlap. */
struct splice {
    size_t at, removed;
    struct bytes inserted;
};
/* Create a value from a copy of @old with @splices applied. */
struct value *value_create_spliced(struct bytes old, const struct splice *splices, size_t n);
/* Like value_create_spliced, but if the caller has the only reference to @old, this may change @old in place,
 * and return a second reference to it. So the caller must replace @old by the result. */
struct value *value_splice(struct value *old, const struct splice *splices, size_t n);

/* From this length on, a value has a little room to grow, and behind that a trailer for value_hash.c. */
enum { VALUE_TRAILER_FROM_BYTES = 1024 };
struct value_trailer {
    struct hash_index *index; /* owned, one allocation; NULL: none */
    /* Counts reads, to decide when an index is worth building. */
    uint32_t reads;
};
static inline bool value_has_trailer(const struct value *v)
{
    return v != NULL && v->len >= VALUE_TRAILER_FROM_BYTES;
}
struct value_trailer *value_trailer(struct value *v);
/* The size of the allocation for a value of @len bytes. */
size_t value_alloc_bytes(size_t len);

#endif
