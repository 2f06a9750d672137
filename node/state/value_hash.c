/* The index of a large hash divides the fields, in their order, into blocks. A block has the offset of its
 * first field, and a tag for each field: 16 bits of the hash of its name. A search compares all tags, with
 * vector instructions, and walks only the blocks with a match.
 *
 * Such a search takes linear time, unlike a hash table. But every write copies the index and shifts its
 * offsets, so the index must be small: it takes about two bytes a field. Also, names that a client chooses to
 * collide cost no more than one walk over the hash.
 *
 * The tags of removed fields stay. When they are a third of all tags, the index is dropped, and built anew on
 * demand. */
#include "node/state/value_hash.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    BLOCK_TAGS = 32,
    INDEX_FIELDS_MIN = 2 * BLOCK_TAGS,
    WALKS_BEFORE_INDEX = 3, /* building an index costs several walks, which one read would not repay */
    NAMES_MAX = 32,         /* a call with more names does without the index, and walks the hash once */
};

struct hash_block {
    uint16_t tags[BLOCK_TAGS];
    uint32_t at;
};

struct hash_index {
    size_t tags;
    struct hash_block blocks[];
};

/* ---- The index ---- */

static size_t blocks_for(size_t tags)
{
    return (tags + BLOCK_TAGS - 1) / BLOCK_TAGS;
}

static size_t hash_index_bytes(size_t tags)
{
    return sizeof(struct hash_index) + blocks_for(tags) * sizeof(struct hash_block);
}

static uint16_t name_tag(struct bytes name)
{
    return (uint16_t)bytes_hash(name, 0);
}

/* Add the @n fields of @hash from the offset @at on. */
static void hash_index_extend(struct hash_index *index, struct bytes hash, size_t at, uint32_t n)
{
    struct field field;
    for (size_t end = at; n > 0 && fields_next(hash, &end, &field); at = end, n--) {
        struct hash_block *block = &index->blocks[index->tags / BLOCK_TAGS];
        if (index->tags % BLOCK_TAGS == 0) {
            *block = (struct hash_block){.at = (uint32_t)at};
        }
        block->tags[index->tags++ % BLOCK_TAGS] = name_tag(field.name);
    }
}

static const struct hash_index *hash_index_of(struct value *hash)
{
    return value_is_large(hash) ? value_trailer(hash)->index : NULL;
}

/* Give the large @hash an index, if it has enough fields. */
static void hash_index_build(struct value *hash)
{
    uint32_t count = fields_count(value_bytes(hash));
    if (hash_index_of(hash) == NULL && count >= INDEX_FIELDS_MIN) {
        struct hash_index *index = xmalloc(hash_index_bytes(count));
        index->tags = 0;
        hash_index_extend(index, value_bytes(hash), FIELDS_HEADER_BYTES, count);
        value_trailer(hash)->index = index;
    }
}

/* Copy the index @old, with its offsets shifted by @splices, and with room for @added more fields. */
static struct hash_index *hash_index_shifted(
    const struct hash_index *old, const struct splice *splices, size_t n, uint32_t added)
{
    struct hash_index *index = xmalloc(hash_index_bytes(old->tags + added));
    memcpy(index, old, hash_index_bytes(old->tags));
    uint32_t shift = 0; /* modulo 2^32 */
    for (size_t i = 0, passed = 0; i < blocks_for(old->tags); i++) {
        for (; passed < n && splices[passed].at < index->blocks[i].at; passed++) {
            shift += (uint32_t)(splices[passed].inserted.len - splices[passed].removed);
        }
        index->blocks[i].at += shift;
    }
    return index;
}

/* The loop has no branch, so that the compiler can use vector instructions. */
static bool block_has_tag(const struct hash_block *block, uint16_t tag)
{
    uint16_t matches = 0;
    for (size_t i = 0; i < BLOCK_TAGS; i++) {
        matches |= block->tags[i] == tag ? UINT16_MAX : 0;
    }
    return matches != 0;
}

/* ---- Reading ---- */

/* A field, with the offsets at which it begins and ends. */
struct located {
    size_t at, end;
    struct field field;
};

static bool locate_between(struct value *hash, size_t from, size_t to, struct bytes name, struct located *out)
{
    struct bytes part = bytes_of(hash->data, to);
    for (out->at = out->end = from; fields_next(part, &out->end, &out->field); out->at = out->end) {
        if (bytes_equal(out->field.name, name)) {
            return true;
        }
    }
    return false;
}

static bool locate_field(struct value *hash, struct bytes name, struct located *out)
{
    const struct hash_index *index = hash_index_of(hash);
    if (index == NULL) {
        return locate_between(hash, FIELDS_HEADER_BYTES, hash->len, name, out);
    }
    uint16_t tag = name_tag(name);
    const struct hash_block *end = index->blocks + blocks_for(index->tags);
    for (const struct hash_block *b = index->blocks; b < end; b++) {
        if (block_has_tag(b, tag) &&
            locate_between(hash, b->at, b + 1 < end ? b[1].at : hash->len, name, out)) {
            return true;
        }
    }
    return false;
}

static struct bytes hash_bytes(const struct value *hash)
{
    return hash != NULL ? value_bytes(hash) : bytes_of(NULL, 0);
}

/* Count a read of @hash, and build its index after a few reads. Returns whether @hash has an index. */
static bool hash_prepare_read(struct value *hash)
{
    if (value_is_large(hash) && value_trailer(hash)->reads++ == WALKS_BEFORE_INDEX) {
        hash_index_build(hash);
    }
    return hash_index_of(hash) != NULL;
}

bool value_hash_find(struct value *hash, struct bytes name, struct bytes *value)
{
    struct located found;
    if (!hash_prepare_read(hash)) {
        return fields_find(hash_bytes(hash), name, value);
    }
    if (!locate_field(hash, name, &found)) {
        return false;
    }
    *value = found.field.value;
    return true;
}

void value_hash_find_all(struct value *hash, const struct bytes *names, uint32_t n, struct bytes *values)
{
    if (n > NAMES_MAX || !hash_prepare_read(hash)) {
        fields_find_all(hash_bytes(hash), names, n, values);
        return;
    }
    for (uint32_t i = 0; i < n; i++) {
        struct located found;
        values[i] = locate_field(hash, names[i], &found) ? found.field.value : bytes_of(NULL, 0);
    }
}

size_t value_hash_field_start(struct value *hash, size_t from, size_t at)
{
    const struct hash_index *index = hash_index_of(hash);
    /* With an index, first skip to the last block that begins at or before @at, by binary search. */
    size_t low = 0, high = 0;
    if (index != NULL && from < at) {
        high = blocks_for(index->tags);
    }
    while (low < high) {
        size_t middle = low + (high - low) / 2, start = index->blocks[middle].at;
        if (start <= at) {
            from = start > from ? start : from;
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    struct field field;
    for (size_t end = from; fields_next(value_bytes(hash), &end, &field) && end <= at;) {
        from = end;
    }
    return from;
}

/* ---- Writing ---- */

/* What one call does to a large hash. */
struct hash_edit {
    struct splice splices[NAMES_MAX]; /* by offset */
    size_t n;
    uint32_t added, removed;
    size_t added_bytes;
};

/* Insert a splice in the order of offsets. New fields all have the same offset, and stay in the order in
 * which they are added. */
static void hash_edit_add(struct hash_edit *edit, size_t at, size_t end, struct bytes inserted)
{
    size_t i = edit->n++;
    for (; i > 0 && edit->splices[i - 1].at > at; i--) {
        edit->splices[i] = edit->splices[i - 1];
    }
    edit->splices[i] = (struct splice){.at = at, .removed = end - at, .inserted = inserted};
}

static struct value *hash_edit_finish(struct hash_edit *edit, struct value *old)
{
    uint32_t count = fields_count(value_bytes(old)) + edit->added - edit->removed;
    if (count == 0) {
        return NULL;
    }
    struct value *hash = value_create_spliced(value_bytes(old), edit->splices, edit->n);
    store_le32(hash->data, count);
    const struct hash_index *before = hash_index_of(old);
    if (before != NULL && value_is_large(hash) && before->tags < (size_t)count + count / 2) {
        struct hash_index *index = hash_index_shifted(before, edit->splices, edit->n, edit->added);
        hash_index_extend(index, value_bytes(hash), hash->len - edit->added_bytes, edit->added);
        value_trailer(hash)->index = index;
    }
    return hash;
}

static struct value *hash_take_buf(struct buf *encoded)
{
    CHECK(!encoded->failed);
    struct value *hash = encoded->len > 0 ? value_create(buf_bytes(encoded)) : NULL;
    buf_deinit(encoded);
    return hash;
}

struct value *value_hash_set(struct value *hash, const struct field *fields, uint32_t n, uint32_t *added)
{
    struct buf encoded = {0};
    if (!value_is_large(hash) || n > NAMES_MAX) {
        *added = fields_set(hash_bytes(hash), fields, n, &encoded);
        return hash_take_buf(&encoded);
    }
    hash_index_build(hash);
    fields_set(bytes_of(NULL, 0), fields, n, &encoded); /* each name once, with its last value */
    CHECK(!encoded.failed);
    struct hash_edit edit = {0};
    struct field field;
    for (size_t at = FIELDS_HEADER_BYTES, end = at; fields_next(buf_bytes(&encoded), &end, &field);
         at = end) {
        struct located old;
        if (!locate_field(hash, field.name, &old)) {
            old.at = old.end = hash->len;
            edit.added++;
            edit.added_bytes += end - at;
        }
        hash_edit_add(&edit, old.at, old.end, bytes_of(encoded.data + at, end - at));
    }
    struct value *result = hash_edit_finish(&edit, hash);
    buf_deinit(&encoded);
    *added = edit.added;
    return result;
}

static bool name_is_among(struct bytes name, const struct bytes *names, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        if (bytes_equal(names[i], name)) {
            return true;
        }
    }
    return false;
}

struct value *value_hash_remove(struct value *hash, const struct bytes *names, uint32_t n, uint32_t *removed)
{
    if (!value_is_large(hash) || n > NAMES_MAX) {
        struct buf encoded = {0};
        *removed = fields_remove(hash_bytes(hash), names, n, &encoded);
        return hash_take_buf(&encoded);
    }
    hash_index_build(hash);
    struct hash_edit edit = {0};
    for (uint32_t i = 0; i < n; i++) {
        struct located old;
        if (!name_is_among(names[i], names, i) && locate_field(hash, names[i], &old)) {
            hash_edit_add(&edit, old.at, old.end, bytes_of(NULL, 0));
            edit.removed++;
        }
    }
    *removed = edit.removed;
    if (edit.removed == 0) {
        return value_ref(hash);
    }
    return hash_edit_finish(&edit, hash);
}
