/* A head is encoded as a hash of texts, so that SQL can read it. From level 7 on the names begin with a
 * tilde, which keeps them out of queries about users' fields. An anchor is `first` and `end`, written like
 * the number in an inner key, and then the owner. */
#include "node/state/values/large_value.h"

#include <endian.h>
#include <inttypes.h>
#include <stdio.h>

#include "node/state/values/value_list.h"
#include "proto/base/integer.h"

enum {
    LIST_ORIGIN = LARGE_BUCKETS_MAX / 2, /* the number of the stretch that begins at the key 0 */
    ANCHOR_STEP = 1024,
    ANCHOR_HEADER_BYTES = 2 * INNER_NUMBER_DIGITS,
};

/* ---- Heads ---- */

static const char *head_name(const struct large_head *head, const char *name)
{
    return head->is_old ? name + 1 : name;
}

static bool head_read_number(struct bytes fields, const char *name, uint64_t max, uint64_t *out)
{
    struct bytes text;
    return fields_find(fields, bytes_from_text(name), &text) && integer_parse_digits(text, max, out);
}

static bool head_read_id(struct bytes fields, const char *name, struct large_id *out)
{
    struct bytes text;
    if (!fields_find(fields, bytes_from_text(name), &text) || text.len != sizeof out->data) {
        return false;
    }
    memcpy(out->data, text.data, text.len);
    return true;
}

bool large_head_decode(uint8_t type, const struct value *value, struct large_head *out)
{
    CHECK(value_type_is_large(type));
    const struct bytes fields = value_bytes(value);
    uint64_t first, end, members, checksum = 0;
    out->type = value_type_seen(type);
    out->is_old = !head_read_id(fields, "~id", &out->id);
    if ((out->is_old && !head_read_id(fields, "id", &out->id)) ||
        (!out->is_old && !head_read_number(fields, "~checksum", UINT32_MAX, &checksum)) ||
        !head_read_number(fields, head_name(out, "~serial"), INT64_MAX, &out->serial) ||
        !head_read_number(fields, head_name(out, "~first"), LARGE_BUCKETS_MAX, &first) ||
        !head_read_number(fields, head_name(out, "~end"), LARGE_BUCKETS_MAX, &end) ||
        !head_read_number(fields, head_name(out, "~members"), UINT32_MAX, &members) ||
        !head_read_number(fields, head_name(out, "~bytes"), INT64_MAX, &out->flat_bytes)) {
        return false;
    }
    out->first = (uint32_t)first;
    out->end = (uint32_t)end;
    out->members = (uint32_t)members;
    out->checksum = (uint32_t)checksum;
    return out->serial != 0 && first < end && (type == VALUE_LARGE_LIST || end == 2 * first);
}

bool large_head_has_tree(const struct large_head *head, const struct value *tree)
{
    return tree != NULL && value_trees(tree)->serial == head->serial &&
           large_id_equal(value_trees(tree)->id, head->id) && value_count(tree) == head->members &&
           value_flat_bytes(tree) == head->flat_bytes;
}

uint64_t large_flat_bytes(uint8_t type, const struct value *value)
{
    struct large_head head;
    if (value_type_is_large(type) && large_head_decode(type, value, &head)) {
        return head.flat_bytes;
    }
    return value_flat_bytes(value);
}

static void head_add_number(struct buf *out, const char *name, uint64_t number)
{
    char text[INTEGER_CHARS_MAX + 1];
    snprintf(text, sizeof text, "%" PRIu64, number);
    fields_add(out, bytes_from_text(name), bytes_from_text(text));
}

struct value *large_head_encode(const struct large_head *head)
{
    enum { OLD_HEAD_FIELDS = 6 };
    struct buf out = {0};
    fields_begin(&out);
    fields_add(&out, bytes_from_text(head_name(head, "~id")), bytes_of(head->id.data, sizeof head->id.data));
    head_add_number(&out, head_name(head, "~serial"), head->serial);
    head_add_number(&out, head_name(head, "~first"), head->first);
    head_add_number(&out, head_name(head, "~end"), head->end);
    head_add_number(&out, head_name(head, "~members"), head->members);
    head_add_number(&out, head_name(head, "~bytes"), head->flat_bytes);
    if (!head->is_old) {
        head_add_number(&out, "~checksum", head->checksum);
    }
    fields_end(&out, OLD_HEAD_FIELDS + !head->is_old);
    CHECK(!out.failed);
    struct value *value = value_create(buf_bytes(&out));
    buf_deinit(&out);
    return value;
}

bool large_head_span_list(struct large_head *head, const struct value *list)
{
    enum { SPARSENESS_MAX = 8 };
    const struct value_trees *trees = value_trees(list);
    int64_t first = LIST_ORIGIN + list_stretch_of(list_trees_item(trees, 0).key);
    int64_t end = LIST_ORIGIN + list_stretch_of(list_trees_item(trees, value_count(list) - 1).key) + 1;
    head->first = (uint32_t)first;
    head->end = (uint32_t)end;
    return first >= 0 && end <= LARGE_BUCKETS_MAX &&
           (uint64_t)(end - first) <= SPARSENESS_MAX * (trees->flat_bytes / LIST_STRETCH_WIDTH + 1);
}

/* ---- Buckets ---- */

/* How often the range of all hashes was halved for the bucket @number, which is not 0. */
static int bucket_depth(uint32_t number)
{
    return 31 - __builtin_clz(number);
}

uint32_t large_bucket_of(const struct large_head *head, double key)
{
    if (head->type == VALUE_LIST) {
        return (uint32_t)(LIST_ORIGIN + list_stretch_of(key));
    }
    const uint32_t number = (uint32_t)((uint64_t)(key + 0x1p32) >> (32 - bucket_depth(head->end - 1)));
    return number < head->end ? number : number / 2;
}

static double bucket_width(const struct large_head *head, uint32_t number)
{
    return head->type == VALUE_LIST ? LIST_STRETCH_WIDTH
                                    : (double)(UINT64_C(1) << (32 - bucket_depth(number)));
}

double large_bucket_start(const struct large_head *head, uint32_t number)
{
    if (head->type == VALUE_LIST) {
        return ((double)number - LIST_ORIGIN) * LIST_STRETCH_WIDTH;
    }
    return number * bucket_width(head, number) - 0x1p32;
}

double large_bucket_end(const struct large_head *head, uint32_t number)
{
    return large_bucket_start(head, number) + bucket_width(head, number);
}

bool large_bucket_has_members(const struct large_head *head, uint32_t number, const struct value *tree)
{
    const struct tree *by_hash = &value_trees(tree)->by_hash;
    return tree_rank(by_hash, (struct tree_bound){.key = large_bucket_start(head, number)}) !=
           tree_rank(by_hash, (struct tree_bound){.key = large_bucket_end(head, number)});
}

void large_bucket_add_to(
    const struct large_head *head, uint32_t number, const struct value *bucket, struct value *tree)
{
    if (head->type == VALUE_LIST) {
        if (!large_bucket_has_members(head, number, tree)) {
            list_trees_fill_stretch(value_trees(tree), large_bucket_start(head, number), bucket);
        }
        return;
    }
    struct field field;
    for (size_t at = FIELDS_HEADER_BYTES, end = at; fields_next(value_bytes(bucket), &end, &field);
        at = end) {
        if (large_bucket_of(head, member_name_hash(field.name)) == number) {
            value_trees_add(value_trees(tree), head->type, field, bytes_of(bucket->data + at, end - at));
        }
    }
}

/* Put @cursor before the members of the bucket @number, and return the key at which they end. */
static double seek_bucket(
    const struct large_head *head, uint32_t number, const struct value *tree, struct tree_cursor *cursor)
{
    const struct tree *by_hash = &value_trees(tree)->by_hash;
    tree_seek(
        by_hash, tree_rank(by_hash, (struct tree_bound){.key = large_bucket_start(head, number)}), cursor);
    return large_bucket_end(head, number);
}

/* A member is hashed with its score, or with its place in a list. So a split leaves the sum as it is. */
uint32_t large_buckets_checksum(
    const struct large_head *head, uint32_t first, uint32_t end, const struct value *tree)
{
    uint32_t sum = 0;
    for (uint32_t number = first; number < end; number++) {
        struct tree_cursor cursor;
        const double end_key = seek_bucket(head, number, tree, &cursor);
        uint64_t seed = (uint64_t)number << 32;
        for (struct tree_item item; tree_next(&cursor, &item) && item.key < end_key; seed++) {
            if (head->type != VALUE_LIST) {
                const double score = item.extra != 0 ? item.extra : 0; /* not -0 */
                memcpy(&seed, &score, sizeof seed);
            }
            const uint64_t both[] = {htole64(bytes_hash(item.name, 0)), htole64(seed)};
            sum += (uint32_t)bytes_hash(bytes_of(both, sizeof both), 0);
        }
    }
    return sum;
}

uint64_t large_bucket_bytes(const struct large_head *head, uint32_t number, const struct value *tree)
{
    uint64_t bytes = 0;
    struct tree_cursor cursor;
    const double end_key = seek_bucket(head, number, tree, &cursor);
    for (struct tree_item item; tree_next(&cursor, &item) && item.key < end_key;) {
        bytes += item.name.len;
    }
    return bytes;
}

struct value *large_bucket_create(const struct large_head *head, uint32_t number, const struct value *tree)
{
    return value_flatten_keys(
        tree, head->type, large_bucket_start(head, number), large_bucket_end(head, number));
}

/* ---- Anchors ---- */

struct large_anchor large_anchor_of(const struct large_head *head, struct bytes owner)
{
    return (struct large_anchor){.first = head->first / ANCHOR_STEP * ANCHOR_STEP,
        .end = (head->end + ANCHOR_STEP - 1) / ANCHOR_STEP * ANCHOR_STEP,
        .owner = owner};
}

struct value *large_anchor_encode(struct large_anchor anchor)
{
    uint8_t header[ANCHOR_HEADER_BYTES];
    inner_number_write(anchor.first, INNER_NUMBER_DIGITS, header);
    inner_number_write(anchor.end, INNER_NUMBER_DIGITS, header + INNER_NUMBER_DIGITS);
    return value_create_joined(bytes_of(header, sizeof header), anchor.owner);
}

bool large_anchor_decode(struct bytes encoded, struct large_anchor *out)
{
    if (encoded.len < ANCHOR_HEADER_BYTES || encoded.len > ANCHOR_HEADER_BYTES + LIMIT_KEY_BYTES) {
        return false;
    }
    *out = (struct large_anchor){.first = inner_number_read(encoded.data, INNER_NUMBER_DIGITS),
        .end = inner_number_read(encoded.data + INNER_NUMBER_DIGITS, INNER_NUMBER_DIGITS),
        .owner = bytes_of(encoded.data + ANCHOR_HEADER_BYTES, encoded.len - ANCHOR_HEADER_BYTES)};
    return out->first < out->end && out->end <= LARGE_BUCKETS_MAX;
}
