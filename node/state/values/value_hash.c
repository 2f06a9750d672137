/* The index of a long hash divides the fields, in their order, into blocks. A block has the offset of its
 * first field, that field's rank, and a tag for each field: 16 bits of the hash of its name. A search
 * compares all tags, with vector instructions, and walks only the blocks with a match.
 *
 * Such a search takes linear time, unlike a hash table. But every write copies the index and shifts its
 * offsets, so the index must be small: it takes about two bytes a field. Also, names that a client chooses to
 * collide cost no more than one walk over the hash.
 *
 * A block that gains or loses a field is made anew, and split if necessary. When the blocks are less than a
 * third full, the index is dropped, and built anew on demand. */
#include "node/state/values/value_hash.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/values/value_hash_tree.h"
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
    uint32_t at, rank;
};

struct hash_index {
    size_t n;
    struct hash_block blocks[]; /* none is empty */
};

/* ---- The index ---- */

static struct hash_index *hash_index_create(size_t blocks_max)
{
    struct hash_index *index = xmalloc(sizeof *index + blocks_max * sizeof(struct hash_block));
    index->n = 0;
    return index;
}

static uint16_t name_tag(struct bytes name)
{
    return (uint16_t)bytes_hash(name, 0);
}

/* Add blocks for the fields of @hash from @from on. Returns the rank behind the last of them. */
static uint32_t hash_index_extend(struct hash_index *index, struct bytes hash, struct field_place from)
{
    struct field field;
    for (size_t i = 0, end = from.at; fields_next(hash, &end, &field); i++, from.at = end, from.rank++) {
        if (i % BLOCK_TAGS == 0) {
            index->blocks[index->n++] = (struct hash_block){.at = (uint32_t)from.at, .rank = from.rank};
        }
        index->blocks[index->n - 1].tags[i % BLOCK_TAGS] = name_tag(field.name);
    }
    return from.rank;
}

static const struct hash_index *hash_index_of(struct value *hash)
{
    return value_has_trailer(hash) ? value_trailer(hash)->index : NULL;
}

/* Give the long @hash an index, if it has enough fields. */
static void hash_index_build(struct value *hash)
{
    uint32_t count = fields_count(value_bytes(hash));
    if (hash_index_of(hash) == NULL && count >= INDEX_FIELDS_MIN) {
        struct hash_index *index = hash_index_create(count / BLOCK_TAGS + 1);
        hash_index_extend(index, value_bytes(hash), FIELD_PLACE_FIRST);
        value_trailer(hash)->index = index;
    }
}

/* Like hash_index_extend for a block in the middle. More fields than fit into one block are divided evenly:
 * else each further field at that place would get a block of its own. */
static uint32_t hash_index_extend_evenly(struct hash_index *index, struct bytes part, struct field_place from)
{
    size_t first = index->n;
    uint32_t end_rank = hash_index_extend(index, part, from);
    if (index->n != first + 2) {
        return end_rank;
    }
    struct field_place half = from;
    struct field field;
    while (half.rank < from.rank + (end_rank - from.rank) / 2 && fields_next(part, &half.at, &field)) {
        half.rank++;
    }
    index->n = first;
    hash_index_extend(index, bytes_of(part.data, half.at), from);
    return hash_index_extend(index, part, half);
}

/* Make the index of @hash, which resulted from @splices, from the index @old. Each splice adds at most one
 * field. */
static struct hash_index *hash_index_spliced(
    const struct hash_index *old, struct bytes hash, const struct splice *splices, size_t n)
{
    struct hash_index *index = hash_index_create(old->n + n);
    uint32_t shift = 0, rank_shift = 0; /* modulo 2^32 */
    for (size_t i = 0, passed = 0; i < old->n; i++) {
        const struct hash_block *block = &old->blocks[i];
        struct field_place from = {.at = block->at + shift, .rank = block->rank + rank_shift};
        bool last = i + 1 == old->n, same_names = true;
        for (; passed < n && (last || splices[passed].at < block[1].at); passed++) {
            shift += (uint32_t)(splices[passed].inserted.len - splices[passed].removed);
            same_names = same_names && splices[passed].inserted.len > 0 && splices[passed].removed > 0;
        }
        if (same_names) {
            struct hash_block *copy = &index->blocks[index->n++];
            *copy = *block;
            copy->at = (uint32_t)from.at;
            copy->rank = from.rank;
        } else if (last) {
            hash_index_extend(index, hash, from);
        } else {
            struct bytes part = bytes_of(hash.data, block[1].at + shift);
            rank_shift = hash_index_extend_evenly(index, part, from) - block[1].rank;
        }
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
    const struct hash_block *end = index->blocks + index->n;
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
    if (value_has_trailer(hash) && value_trailer(hash)->reads++ == WALKS_BEFORE_INDEX) {
        hash_index_build(hash);
    }
    return hash_index_of(hash) != NULL;
}

bool value_hash_find(struct value *hash, struct bytes name, struct bytes *value)
{
    struct located found;
    if (value_is_tree(hash)) {
        return hash_tree_find(hash, name, value);
    }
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
    if (!value_is_tree(hash) && (n > NAMES_MAX || !hash_prepare_read(hash))) {
        fields_find_all(hash_bytes(hash), names, n, values);
        return;
    }
    for (uint32_t i = 0; i < n; i++) {
        if (!value_hash_find(hash, names[i], &values[i])) {
            values[i] = bytes_of(NULL, 0);
        }
    }
}

/* Skip from @from to the last block whose first field is @before, by binary search. */
static struct field_place skip_blocks(
    struct value *hash, struct field_place from, field_before_fn *before, const void *target)
{
    const struct hash_index *index = hash_index_of(hash);
    for (size_t low = 0, high = index != NULL ? index->n : 0; low < high;) {
        size_t middle = low + (high - low) / 2, end = index->blocks[middle].at;
        struct field_place start = {.at = end, .rank = index->blocks[middle].rank};
        struct field field;
        if (start.at <= from.at) {
            low = middle + 1;
        } else if (fields_next(value_bytes(hash), &end, &field) && before(target, start, field)) {
            from = start;
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return from;
}

struct field_place value_hash_seek(
    struct value *hash, struct field_place from, field_before_fn *before, const void *target)
{
    enum { NEAR_FIELDS = 4 }; /* a caller with many targets finds most of them within these */
    struct field field;
    for (size_t walked = 1, end = from.at;
        fields_next(hash_bytes(hash), &end, &field) && before(target, from, field); walked++) {
        from = (struct field_place){.at = end, .rank = from.rank + 1};
        if (walked == NEAR_FIELDS && hash_prepare_read(hash)) {
            from = skip_blocks(hash, from, before, target);
            end = from.at;
        }
    }
    return from;
}

size_t value_hash_field_start(struct value *hash, size_t from, size_t at)
{
    const struct hash_index *index = hash_index_of(hash);
    /* With an index, first skip to the last block that begins at or before @at, by binary search. */
    for (size_t low = 0, high = index != NULL && from < at ? index->n : 0; low < high;) {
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

void value_hash_prepare_write(struct value *hash, uint32_t n)
{
    if (value_has_trailer(hash) && n <= NAMES_MAX) {
        hash_index_build(hash);
    }
}

struct value *value_hash_splice(struct value *old, const struct splice *splices, size_t n, uint32_t count)
{
    if (count == 0) {
        return NULL;
    }
    static const uint8_t no_fields[FIELDS_HEADER_BYTES];
    struct value *hash = value_create_spliced(
        old != NULL ? value_bytes(old) : bytes_of(no_fields, sizeof no_fields), splices, n);
    store_le32(hash->data, count);
    const struct hash_index *before = hash_index_of(old);
    if (before != NULL && value_has_trailer(hash) && n <= (size_t)2 * NAMES_MAX &&
        before->n * BLOCK_TAGS < (size_t)3 * count) {
        value_trailer(hash)->index = hash_index_spliced(before, value_bytes(hash), splices, n);
    }
    return hash;
}

/* What one call does to a long hash. */
struct hash_edit {
    struct splice splices[NAMES_MAX]; /* by offset */
    size_t n;
    uint32_t added, removed;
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
    return value_hash_splice(old, edit->splices, edit->n, count);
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
    if (value_is_tree(hash)) {
        return hash_tree_set(hash, fields, n, added);
    }
    struct located same;
    if (hash != NULL && !value_has_trailer(hash) && n == 1 && locate_field(hash, fields->name, &same) &&
        same.field.value.len == fields->value.len) { /* as for most increments */
        *added = 0;
        struct splice splice = {same.end - fields->value.len, fields->value.len, fields->value};
        return value_create_spliced(value_bytes(hash), &splice, 1);
    }
    struct buf encoded = {0};
    if (!value_has_trailer(hash) || n > NAMES_MAX) {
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
    if (value_is_tree(hash)) {
        return hash_tree_remove(hash, names, n, removed);
    }
    if (!value_has_trailer(hash) || n > NAMES_MAX) {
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
