/* Values: immutable bytes with a reference count. The count is not atomic: a value stays on the thread of its
 * event loop. */
#include "node/state/values/value.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/pool.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/fields.h"

size_t value_alloc_bytes(size_t len)
{
    enum { STEPS_LOG2 = 6 }; /* 64 sizes between two powers of two: at most 1.6 % is unused */
    if (len < VALUE_TRAILER_FROM_BYTES) {
        return sizeof(struct value) + len;
    }
    size_t step = (size_t)1 << (63 - __builtin_clzll(len) - STEPS_LOG2);
    return sizeof(struct value) + ((len + step - 1) & ~(step - 1)) + sizeof(struct value_trailer);
}

struct value_trailer *value_trailer(struct value *v)
{
    return (void *)((uint8_t *)v + value_alloc_bytes(v->len) - sizeof(struct value_trailer));
}

static struct value *value_alloc(size_t len)
{
    CHECK(len <= UINT32_MAX);
    struct value *v = xmalloc(value_alloc_bytes(len));
    *v = (struct value){.refs = 1, .len = (uint32_t)len};
    if (value_has_trailer(v)) {
        *value_trailer(v) = (struct value_trailer){0};
    }
    return v;
}

/* Copy the bytes of @source from offset @from up to offset @to into @out. Returns the end of the copy. */
static uint8_t *copy_range(uint8_t *out, struct bytes source, size_t from, size_t to)
{
    if (to > from) {
        memcpy(out, source.data + from, to - from);
    }
    return out + (to - from);
}

struct value *value_create_joined(struct bytes head, struct bytes tail)
{
    struct value *v = value_alloc(head.len + tail.len);
    copy_range(copy_range(v->data, head, 0, head.len), tail, 0, tail.len);
    return v;
}

struct value *value_create(struct bytes content)
{
    return value_create_joined(content, bytes_of(NULL, 0));
}

struct value *value_create_tree(const struct value_trees *trees)
{
    _Static_assert(sizeof(struct value) % _Alignof(struct value_trees) == 0, "the trees must be aligned");
    struct value *v = xmalloc(sizeof *v + sizeof *trees);
    *v = (struct value){.refs = 1, .is_tree = true};
    *value_trees(v) = *trees;
    value_trees(v)->by_hash = tree_share(&trees->by_hash);
    value_trees(v)->by_score = tree_share(&trees->by_score);
    return v;
}

uint32_t value_count(const struct value *v)
{
    if (v == NULL) {
        return 0;
    }
    return v->is_tree ? value_trees(v)->by_hash.count : fields_count(value_bytes(v));
}

void value_embed(void *record, size_t offset, struct bytes content)
{
    CHECK(offset % VALUE_ALIGN == 0 && offset / VALUE_ALIGN <= UINT8_MAX &&
          content.len < VALUE_TRAILER_FROM_BYTES);
    struct value *v = (void *)((uint8_t *)record + offset);
    *v = (struct value){.refs = 1, .offset = (uint8_t)(offset / VALUE_ALIGN), .len = (uint32_t)content.len};
    if (content.len > 0) {
        memcpy(v->data, content.data, content.len);
    }
}

struct value *value_ref(struct value *v)
{
    CHECK(v->refs > 0);
    if (v->refs == VALUE_REFS_MAX) {
        return v->is_tree ? value_create_tree(value_trees(v)) : value_create(value_bytes(v));
    }
    v->refs++;
    return v;
}

void value_unref(struct value *v)
{
    if (v == NULL) {
        return;
    }
    CHECK(v->refs > 0);
    if (--v->refs > 0) {
        return;
    }
    if (v->offset != 0) {
        pool_free((uint8_t *)v - (size_t)v->offset * VALUE_ALIGN);
        return;
    }
    if (v->is_tree) {
        tree_release(&value_trees(v)->by_hash, SIZE_MAX);
        tree_release(&value_trees(v)->by_score, SIZE_MAX);
    } else if (value_has_trailer(v)) {
        free(value_trailer(v)->index);
    }
    free(v);
}

static size_t spliced_len(size_t len, const struct splice *splices, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        len = len - splices[i].removed + splices[i].inserted.len;
    }
    return len;
}

struct value *value_create_spliced(struct bytes old, const struct splice *splices, size_t n)
{
    struct value *v = value_alloc(spliced_len(old.len, splices, n));
    uint8_t *out = v->data;
    size_t passed = 0;
    for (size_t i = 0; i < n; i++) {
        out = copy_range(out, old, passed, splices[i].at);
        out = copy_range(out, splices[i].inserted, 0, splices[i].inserted.len);
        passed = splices[i].at + splices[i].removed;
    }
    copy_range(out, old, passed, old.len);
    return v;
}

/* Can @v be changed in place? The result must fit the same allocation. Only the last splice may change the
 * length, because several moves of the rest would cost more than one copy. */
static bool splices_fit_in_place(const struct value *v, const struct splice *splices, size_t n)
{
    for (size_t i = 0; i + 1 < n; i++) {
        if (splices[i].removed != splices[i].inserted.len) {
            return false;
        }
    }
    return value_has_trailer(v) &&
           value_alloc_bytes(spliced_len(v->len, splices, n)) == value_alloc_bytes(v->len);
}

struct value *value_splice(struct value *old, const struct splice *splices, size_t n)
{
    if (n == 0) {
        return value_ref(old);
    }
    if (old->refs > 1 || !splices_fit_in_place(old, splices, n)) {
        return value_create_spliced(value_bytes(old), splices, n);
    }
    const struct splice *last = &splices[n - 1];
    if (last->removed != last->inserted.len) {
        uint8_t *at = old->data + last->at;
        memmove(at + last->inserted.len, at + last->removed, old->len - last->at - last->removed);
        old->len = (uint32_t)spliced_len(old->len, last, 1);
    }
    for (size_t i = 0; i < n; i++) {
        copy_range(old->data + splices[i].at, splices[i].inserted, 0, splices[i].inserted.len);
    }
    free(value_trailer(old)->index);
    *value_trailer(old) = (struct value_trailer){0};
    return value_ref(old);
}

bool value_same(uint8_t type, struct bytes a, struct bytes b)
{
    const bool unordered = type == VALUE_HASH || type == VALUE_SET || value_type_is_large(type);
    return bytes_equal(a, b) || (unordered && fields_equal(a, b));
}
