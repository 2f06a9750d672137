/* The functions of value_hash.h for a hash in the form of a tree, and the scan of both forms. */
#include "node/state/values/value_hash_tree.h"

#include "proto/limits.h"

/* Find the item of the field @name. */
static bool hash_tree_locate(const struct tree *tree, struct bytes name, struct tree_item *out)
{
    const double key = member_name_hash(name);
    struct tree_cursor cursor;
    tree_seek(tree, tree_rank(tree, (struct tree_bound){.key = key}), &cursor);
    while (tree_next(&cursor, out) && out->key == key) {
        if (bytes_equal(field_of_item(*out).name, name)) {
            return true;
        }
    }
    return false;
}

bool hash_tree_find(const struct value *hash, struct bytes name, struct bytes *value)
{
    struct tree_item item;
    if (!hash_tree_locate(&value_trees(hash)->by_hash, name, &item)) {
        return false;
    }
    *value = field_of_item(item).value;
    return true;
}

void hash_trees_change(struct value_trees *trees, struct bytes name, struct bytes encoded)
{
    struct tree_item old;
    double unused;
    if (hash_tree_locate(&trees->by_hash, name, &old)) {
        struct value *copy = value_create(old.name); /* the removal frees what `old` borrows */
        old.name = value_bytes(copy);
        CHECK(tree_remove(&trees->by_hash, old, &unused));
        trees->flat_bytes -= old.name.len;
        value_unref(copy);
    }
    if (encoded.len > 0) {
        tree_put(
            &trees->by_hash, (struct tree_item){.key = member_name_hash(name), .name = encoded}, &unused);
        trees->flat_bytes += encoded.len;
    }
}

struct value *hash_tree_set(const struct value *hash, const struct field *fields, uint32_t n, uint32_t *added)
{
    struct value *result = value_create_tree(value_trees(hash));
    struct buf encoded = {0};
    for (uint32_t i = 0; i < n; i++) {
        buf_clear(&encoded);
        fields_add(&encoded, fields[i].name, fields[i].value);
        CHECK(!encoded.failed);
        hash_trees_change(value_trees(result), fields[i].name, buf_bytes(&encoded));
    }
    buf_deinit(&encoded);
    *added = value_count(result) - value_count(hash);
    return result;
}

struct value *hash_tree_remove(
    const struct value *hash, const struct bytes *names, uint32_t n, uint32_t *removed)
{
    struct value *result = value_create_tree(value_trees(hash));
    for (uint32_t i = 0; i < n; i++) {
        hash_trees_change(value_trees(result), names[i], bytes_of(NULL, 0));
    }
    *removed = value_count(hash) - value_count(result);
    if (value_count(result) == 0) {
        value_unref(result);
        return NULL;
    }
    return result;
}

/* ---- Scans ----
 *
 * A field's position cannot be the cursor, because positions change when a field is removed. So a scan goes
 * by member_name_hash. The cursor of a tree is TREE_CURSOR plus the lowest hash that was not visited.
 *
 * A step over a flat hash reads the whole value. Its cursor is the first of SCAN_RANGES ranges of hashes that
 * was not visited, and a step is large enough for the scan to take at most about SCAN_STEPS_MAX steps. A hash
 * of at most SCAN_WHOLE_MAX fields is visited in one step, as Redis does with small ones. */

#define TREE_CURSOR (UINT64_C(1) << 32)
enum { SCAN_WHOLE_MAX = 512, SCAN_STEPS_MAX = 64, RANGE_SHIFT = 20, SCAN_RANGES = 1 << (32 - RANGE_SHIFT) };

/* Return the end of the step that begins at the range @from, which is the first range of the next step. */
static uint32_t flat_scan_step_end(struct bytes fields, uint32_t from, uint32_t steps)
{
    uint32_t in_range[SCAN_RANGES] = {0};
    struct field field;
    for (size_t at = 0; fields_next(fields, &at, &field);) {
        in_range[member_name_hash(field.name) >> RANGE_SHIFT]++;
    }
    uint32_t least = fields_count(fields) / SCAN_STEPS_MAX, visited = 0, end = from;
    while (end < SCAN_RANGES && visited < (steps > least ? steps : least)) {
        visited += in_range[end++];
    }
    while (end < SCAN_RANGES && in_range[end] == 0) {
        end++; /* skip empty ranges, so that the last step is not empty */
    }
    return end;
}

static uint64_t flat_hash_scan(
    struct bytes fields, uint64_t lowest, uint32_t steps, field_visit_fn *visit, void *data)
{
    bool whole = fields_count(fields) <= SCAN_WHOLE_MAX;
    uint32_t from = (uint32_t)(lowest >> RANGE_SHIFT);
    uint32_t end = whole ? SCAN_RANGES : flat_scan_step_end(fields, from, steps);
    struct field field;
    for (size_t at = 0; fields_next(fields, &at, &field);) {
        uint32_t range = whole ? from : member_name_hash(field.name) >> RANGE_SHIFT;
        if (whole || (range >= from && range < end)) {
            visit(data, field);
        }
    }
    return end == SCAN_RANGES ? 0 : end;
}

static uint64_t tree_hash_scan(
    const struct tree *tree, uint64_t lowest, uint32_t steps, field_visit_fn *visit, void *data)
{
    struct tree_cursor cursor;
    tree_seek(tree, tree_rank(tree, (struct tree_bound){.key = (double)lowest}), &cursor);
    size_t bytes = 0;
    double last = -1;
    struct tree_item item;
    for (uint32_t n = 0; tree_next(&cursor, &item); n++) {
        bytes += item.name.len;
        bool enough = n >= steps || bytes > LIMIT_VALUE_BYTES;
        if (enough && n > 0 && item.key != last) { /* a cursor cannot point between equal hashes */
            return TREE_CURSOR + (uint64_t)item.key;
        }
        visit(data, field_of_item(item));
        last = item.key;
    }
    return 0;
}

uint64_t value_hash_scan_start(uint64_t cursor)
{
    if (cursor < SCAN_RANGES) {
        return cursor << RANGE_SHIFT;
    }
    return cursor >= TREE_CURSOR && cursor < 2 * TREE_CURSOR ? cursor - TREE_CURSOR : TREE_CURSOR;
}

uint64_t value_hash_scan_cursor(uint32_t start)
{
    return start != 0 ? TREE_CURSOR + start : 0;
}

uint64_t value_hash_scan(
    const struct value *hash, uint64_t cursor, uint32_t steps, field_visit_fn *visit, void *data)
{
    const uint64_t lowest = value_hash_scan_start(cursor);
    if (hash == NULL) {
        return 0;
    }
    steps = steps > 0 ? steps : 1;
    return hash->is_tree ? tree_hash_scan(&value_trees(hash)->by_hash, lowest, steps, visit, data)
                         : flat_hash_scan(value_bytes(hash), lowest, steps, visit, data);
}
