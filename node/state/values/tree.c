/* A node is a row of entries, in an allocation that just fits them. So a node that is half full wastes
 * little, and leaves and inner nodes are split and joined by the same code.
 *
 *   entry of a leaf          key (4 or 8 bytes), length of the name (a varint), name, extra (0 or 8 bytes)
 *   entry of an inner node   struct slot
 *
 * Inner nodes have no names. Where keys are equal, a search reads the name from the first leaf below a slot.
 *
 * A function that takes a node and returns one takes over the caller's reference. */
#include "node/state/values/tree.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/varint.h"

enum {
    ENTRIES_MAX = 32,
    ENTRIES_MIN = ENTRIES_MAX / 4, /* of all nodes but the root, and leaves beside long names */
    /* A change copies its leaf. So a larger leaf is split, unless it has only one item. */
    LEAF_BYTES_MAX = 8192,
    /* With the header of malloc, nodes take multiples of NODE_STEP_BYTES. So most changes need no new
     * allocation, and freed nodes fit others. */
    NODE_STEP_BYTES = 64,
    MALLOC_HEADER_BYTES = 8,
    CACHE_LINE_BYTES = 64,
    PREFETCH_BYTES = 640,
};

struct tree_node {
    uint32_t refs;
    uint32_t len; /* of data */
    uint32_t n;
    uint32_t height; /* 0: a leaf */
    _Alignas(8) uint8_t data[];
};

struct slot {
    double key; /* of the first item below */
    struct tree_node *child;
    uint32_t count; /* of the items below */
};

/* ---- Entries ---- */

static struct slot *node_slots(struct tree_node *node)
{
    return (void *)node->data;
}

static size_t tree_key_bytes(const struct tree *tree)
{
    return tree->short_keys ? sizeof(uint32_t) : sizeof(double);
}

static size_t tree_extra_bytes(const struct tree *tree)
{
    return tree->has_extras ? sizeof(double) : 0;
}

/* Read the item at the offset @at of @leaf. Returns the offset of the next. */
static inline size_t leaf_read(
    const struct tree *tree, const struct tree_node *leaf, size_t at, struct tree_item *out)
{
    if (tree->short_keys) {
        uint32_t key;
        memcpy(&key, leaf->data + at, sizeof key);
        out->key = key;
    } else {
        memcpy(&out->key, leaf->data + at, sizeof out->key);
    }
    at += tree_key_bytes(tree);
    struct bytes rest = bytes_of(leaf->data + at, leaf->len - at);
    uint64_t len = 0;
    CHECK(varint_read(&rest, &len));
    out->name = bytes_of(rest.data, len);
    out->extra = 0;
    if (tree->has_extras) {
        memcpy(&out->extra, rest.data + len, sizeof out->extra);
    }
    return leaf->len - rest.len + len + tree_extra_bytes(tree);
}

static size_t tree_item_bytes(const struct tree *tree, struct tree_item item)
{
    return tree_key_bytes(tree) + varint_size(item.name.len) + item.name.len + tree_extra_bytes(tree);
}

static void tree_item_write(const struct tree *tree, struct tree_item item, uint8_t *out)
{
    if (tree->short_keys) {
        uint32_t key = (uint32_t)item.key;
        memcpy(out, &key, sizeof key);
    } else {
        memcpy(out, &item.key, sizeof item.key);
    }
    out = varint_write(out + tree_key_bytes(tree), item.name.len);
    if (item.name.len > 0) {
        memcpy(out, item.name.data, item.name.len);
    }
    if (tree->has_extras) {
        memcpy(out + item.name.len, &item.extra, sizeof item.extra);
    }
}

static size_t node_entry_offset(const struct tree *tree, const struct tree_node *node, uint32_t i)
{
    if (node->height > 0) {
        return i * sizeof(struct slot);
    }
    struct tree_item item;
    size_t at = 0;
    for (; i > 0; i--) {
        at = leaf_read(tree, node, at, &item);
    }
    return at;
}

static struct tree_item node_first_item(const struct tree *tree, struct tree_node *node)
{
    while (node->height > 0) {
        node = node_slots(node)[0].child;
    }
    struct tree_item item;
    leaf_read(tree, node, 0, &item);
    return item;
}

static double node_first_key(const struct tree *tree, struct tree_node *node)
{
    return node->height > 0 ? node_slots(node)[0].key : node_first_item(tree, node).key;
}

static struct slot slot_for(const struct tree *tree, struct tree_node *child)
{
    struct slot slot = {.key = node_first_key(tree, child), .child = child};
    for (uint32_t i = 0; i < child->n; i++) {
        slot.count += child->height > 0 ? node_slots(child)[i].count : 1;
    }
    return slot;
}

/* ---- Memory ---- */

static size_t node_memory_for(size_t len)
{
    size_t bytes = MALLOC_HEADER_BYTES + sizeof(struct tree_node) + len;
    return (bytes + NODE_STEP_BYTES - 1) / NODE_STEP_BYTES * NODE_STEP_BYTES;
}

static struct tree_node *tree_node_create(struct tree *tree, uint32_t height, uint32_t n, size_t len)
{
    CHECK(len <= UINT32_MAX);
    struct tree_node *node = xmalloc(node_memory_for(len) - MALLOC_HEADER_BYTES);
    *node = (struct tree_node){.refs = 1, .len = (uint32_t)len, .n = n, .height = height};
    tree->memory += node_memory_for(len);
    return node;
}

/* Free @node, which is not shared, but not its children. */
static void tree_node_free(struct tree *tree, struct tree_node *node)
{
    tree->memory -= node_memory_for(node->len);
    free(node);
}

/* Return @node, or a copy if it is shared. */
static struct tree_node *node_unshare(struct tree *tree, struct tree_node *node)
{
    if (node->refs == 1) {
        return node;
    }
    struct tree_node *copy = tree_node_create(tree, node->height, node->n, node->len);
    memcpy(copy->data, node->data, node->len);
    for (uint32_t i = 0; node->height > 0 && i < node->n; i++) {
        node_slots(node)[i].child->refs++;
    }
    tree->memory -= node_memory_for(node->len);
    node->refs--;
    return copy;
}

/* Replace @removed bytes at the offset @at of @node, which is not shared, by room for @inserted bytes. */
static struct tree_node *node_resize(
    struct tree *tree, struct tree_node *node, size_t at, size_t removed, size_t inserted)
{
    size_t len = node->len - removed + inserted, rest = node->len - at - removed;
    if (node_memory_for(len) == node_memory_for(node->len)) {
        memmove(node->data + at + inserted, node->data + at + removed, rest);
        node->len = (uint32_t)len;
        return node;
    }
    struct tree_node *resized = tree_node_create(tree, node->height, node->n, len);
    memcpy(resized->data, node->data, at);
    memcpy(resized->data + at + inserted, node->data + at + removed, rest);
    tree_node_free(tree, node);
    return resized;
}

/* Give up a reference to @node. False: *@budget ran out first; the children that are left are the first. */
static bool node_release(struct tree_node *node, size_t *budget)
{
    if (node->refs > 1) {
        node->refs--;
        return true;
    }
    for (; node->height > 0 && node->n > 0; node->n--) {
        if (*budget == 0 || !node_release(node_slots(node)[node->n - 1].child, budget)) {
            return false;
        }
        if (*budget > 0) {
            --*budget;
        }
    }
    free(node);
    return true;
}

struct tree tree_share(const struct tree *tree)
{
    if (tree->root != NULL) {
        CHECK(tree->root->refs < UINT32_MAX);
        tree->root->refs++;
    }
    return *tree;
}

bool tree_release(struct tree *tree, size_t nodes)
{
    if (tree->root != NULL && !node_release(tree->root, &nodes)) {
        return false;
    }
    *tree = (struct tree){.short_keys = tree->short_keys, .has_extras = tree->has_extras};
    return true;
}

/* ---- Searching ---- */

static bool name_is_before(struct bytes name, const struct tree_bound *bound)
{
    int order = bound->by_name ? bytes_compare(name, bound->name) : 0;
    return order < 0 || (order == 0 && bound->inclusive);
}

static bool item_is_before(const struct tree_item *item, const struct tree_bound *bound)
{
    return item->key != bound->key ? item->key < bound->key : name_is_before(item->name, bound);
}

/* The last slot of @node whose first item is before @bound, or else the first slot. */
static uint32_t node_search(const struct tree *tree, struct tree_node *node, const struct tree_bound *bound)
{
    const struct slot *slots = node_slots(node);
    uint32_t low = 1; /* the slots before `low` begin before @bound, and those from `high` on do not */
    while (low < node->n && slots[low].key < bound->key) {
        low++;
    }
    uint32_t high = low;
    while (high < node->n && slots[high].key == bound->key) {
        high++;
    }
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (name_is_before(node_first_item(tree, slots[middle].child).name, bound)) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    /* In a large tree the child is rarely in the cache. Fetch its lines together, not one after the other. */
    for (size_t at = 0; at < PREFETCH_BYTES; at += CACHE_LINE_BYTES) {
        __builtin_prefetch((const void *)((uintptr_t)slots[low - 1].child + at));
    }
    return low - 1;
}

/* Where an item is in a leaf, or belongs. */
struct leaf_place {
    size_t at, len; /* len 0: the item is not there */
    double extra;
};

static struct leaf_place leaf_search(
    const struct tree *tree, const struct tree_node *leaf, struct tree_item wanted)
{
    const struct tree_bound bound = {.key = wanted.key, .name = wanted.name, .by_name = true};
    for (size_t at = 0, end; at < leaf->len; at = end) {
        struct tree_item item;
        end = leaf_read(tree, leaf, at, &item);
        if (!item_is_before(&item, &bound)) {
            bool found = item.key == wanted.key && bytes_equal(item.name, wanted.name);
            return (struct leaf_place){.at = at, .len = found ? end - at : 0, .extra = item.extra};
        }
    }
    return (struct leaf_place){.at = leaf->len};
}

static struct tree_bound bound_behind(struct tree_item item)
{
    return (struct tree_bound){.key = item.key, .name = item.name, .by_name = true, .inclusive = true};
}

bool tree_find(const struct tree *tree, struct tree_item item, double *extra)
{
    const struct tree_bound bound = bound_behind(item);
    struct tree_node *node = tree->root;
    if (node == NULL) {
        return false;
    }
    while (node->height > 0) {
        node = node_slots(node)[node_search(tree, node, &bound)].child;
    }
    struct leaf_place place = leaf_search(tree, node, item);
    if (place.len > 0) {
        *extra = place.extra;
    }
    return place.len > 0;
}

uint32_t tree_rank(const struct tree *tree, struct tree_bound bound)
{
    struct tree_node *node = tree->root;
    uint32_t rank = 0;
    if (node == NULL) {
        return 0;
    }
    while (node->height > 0) {
        uint32_t found = node_search(tree, node, &bound);
        for (uint32_t i = 0; i < found; i++) {
            rank += node_slots(node)[i].count;
        }
        node = node_slots(node)[found].child;
    }
    for (size_t at = 0; at < node->len; rank++) {
        struct tree_item item;
        at = leaf_read(tree, node, at, &item);
        if (!item_is_before(&item, &bound)) {
            break;
        }
    }
    return rank;
}

/* ---- Reading in order ---- */

static void cursor_enter(struct tree_cursor *cursor, struct tree_node *node)
{
    CHECK(cursor->depth < TREE_HEIGHT_MAX);
    cursor->path[cursor->depth++] = (struct tree_place){.node = node};
}

/* Leave the nodes that were read to their end. Returns the place in the node that has the next item, or NULL
 * if there is no such item. */
static inline struct tree_place *cursor_settle(struct tree_cursor *cursor)
{
    for (; cursor->depth > 0; cursor->depth--) {
        struct tree_place *place = &cursor->path[cursor->depth - 1];
        if (place->at < (place->node->height == 0 ? place->node->len : place->node->n)) {
            return place;
        }
    }
    return NULL;
}

static void cursor_descend(struct tree_cursor *cursor, struct tree_place *place)
{
    cursor_enter(cursor, node_slots(place->node)[place->at++].child);
}

void tree_seek(const struct tree *tree, uint32_t rank, struct tree_cursor *cursor)
{
    CHECK(rank <= tree->count);
    cursor->tree = tree;
    cursor->depth = 0;
    if (rank == tree->count) {
        return;
    }
    cursor_enter(cursor, tree->root);
    struct tree_place *place = cursor->path;
    for (; place->node->height > 0; place++) {
        for (; rank >= node_slots(place->node)[place->at].count; place->at++) {
            rank -= node_slots(place->node)[place->at].count;
        }
        cursor_descend(cursor, place);
    }
    place->at = node_entry_offset(tree, place->node, rank);
}

bool tree_next(struct tree_cursor *cursor, struct tree_item *out)
{
    struct tree_place *place = cursor_settle(cursor);
    if (place == NULL) {
        return false;
    }
    for (; place->node->height > 0; place++) {
        cursor_descend(cursor, place);
    }
    place->at = leaf_read(cursor->tree, place->node, place->at, out);
    return true;
}

void tree_visit(const struct tree *tree, uint32_t first, uint32_t n,
    void (*visit)(void *data, struct tree_item item), void *data)
{
    struct tree_cursor cursor;
    struct tree_item item;
    tree_seek(tree, first, &cursor);
    for (uint32_t i = 0; i < n; i++) {
        CHECK(tree_next(&cursor, &item));
        visit(data, item);
    }
}

/* ---- Comparing ---- */

/* The key of the next item below @place. */
static double place_next_key(const struct tree *tree, const struct tree_place *place)
{
    struct tree_item item;
    if (place->node->height > 0) {
        return node_slots(place->node)[place->at].key;
    }
    leaf_read(tree, place->node, place->at, &item);
    return item.key;
}

/* Both places are in leaves. Pass the smaller of their next items, or both if these have the same key and
 * name. Returns whether they were equal, and sets *@key to the key that was passed. */
static bool places_pass_item(const struct tree *tree, struct tree_place *a, struct tree_place *b, double *key)
{
    struct tree_item x, y;
    size_t x_end = leaf_read(tree, a->node, a->at, &x), y_end = leaf_read(tree, b->node, b->at, &y);
    int order = x.key != y.key ? (x.key > y.key) - (x.key < y.key) : bytes_compare(x.name, y.name);
    if (order <= 0) {
        a->at = x_end;
    }
    if (order >= 0) {
        b->at = y_end;
    }
    *key = order <= 0 ? x.key : y.key;
    return order == 0 && x.extra == y.extra && signbit(x.extra) == signbit(y.extra);
}

void tree_compare(
    const struct tree *a, const struct tree *b, void (*visit)(void *data, double key), void *data)
{
    struct tree_cursor in_a, in_b;
    tree_seek(a, 0, &in_a);
    tree_seek(b, 0, &in_b);
    for (struct tree_place *x, *y;
        (x = cursor_settle(&in_a)) != NULL && (y = cursor_settle(&in_b)) != NULL;) {
        uint32_t x_height = x->node->height, y_height = y->node->height;
        double key;
        if (x_height == 0 && y_height == 0) {
            if (!places_pass_item(a, x, y, &key)) {
                visit(data, key);
            }
        } else if (x_height == y_height &&
                   node_slots(x->node)[x->at].child == node_slots(y->node)[y->at].child) {
            x->at++;
            y->at++;
        } else if (x_height == 0 && place_next_key(a, x) < place_next_key(b, y)) {
            struct tree_item item; /* do not enter the other side's node: it may be shared */
            x->at = leaf_read(a, x->node, x->at, &item);
            visit(data, item.key);
        } else if (y_height == 0 && place_next_key(b, y) < place_next_key(a, x)) {
            struct tree_item item;
            y->at = leaf_read(b, y->node, y->at, &item);
            visit(data, item.key);
        } else if (x_height > y_height) {
            cursor_descend(&in_a, x);
        } else {
            cursor_descend(&in_b, y);
        }
    }
    for (struct tree_item item; tree_next(&in_a, &item) || tree_next(&in_b, &item);) {
        visit(data, item.key);
    }
}

/* ---- Changing ---- */

/* Divide child @i of @parent into two. Neither node is shared. */
static struct tree_node *node_split_child(struct tree *tree, struct tree_node *parent, uint32_t i)
{
    struct tree_node *left = node_slots(parent)[i].child;
    uint32_t half = left->n / 2;
    size_t at = node_entry_offset(tree, left, half);
    struct tree_node *right = tree_node_create(tree, left->height, left->n - half, left->len - at);
    memcpy(right->data, left->data + at, right->len);
    left = node_resize(tree, left, at, right->len, 0);
    left->n = half;

    parent = node_resize(tree, parent, i * sizeof(struct slot), 0, sizeof(struct slot));
    parent->n++;
    node_slots(parent)[i] = slot_for(tree, left);
    node_slots(parent)[i + 1] = slot_for(tree, right);
    return parent;
}

/* Make one child of the children @i and @i + 1 of @parent, which is not shared. */
static struct tree_node *node_join_children(struct tree *tree, struct tree_node *parent, uint32_t i)
{
    struct tree_node *left = node_unshare(tree, node_slots(parent)[i].child);
    struct tree_node *right = node_unshare(tree, node_slots(parent)[i + 1].child);
    size_t at = left->len;
    left = node_resize(tree, left, at, 0, right->len);
    memcpy(left->data + at, right->data, right->len);
    left->n += right->n;
    tree_node_free(tree, right);

    parent = node_resize(tree, parent, i * sizeof(struct slot), sizeof(struct slot), 0);
    parent->n--;
    node_slots(parent)[i] = slot_for(tree, left);
    return parent;
}

struct tree_change {
    struct tree_item item;
    struct tree_bound bound;
    bool remove;
    struct leaf_place old; /* the result */
};

static struct tree_node *leaf_change(struct tree *tree, struct tree_node *leaf, struct tree_change *change)
{
    change->old = leaf_search(tree, leaf, change->item);
    size_t inserted = change->remove ? 0 : tree_item_bytes(tree, change->item);
    leaf = node_resize(tree, leaf, change->old.at, change->old.len, inserted);
    if (change->old.len > 0) {
        leaf->n--;
        tree->count--;
    }
    if (!change->remove) {
        CHECK(tree->count < UINT32_MAX);
        tree_item_write(tree, change->item, leaf->data + change->old.at);
        leaf->n++;
        tree->count++;
    }
    return leaf;
}

static bool node_is_too_large(const struct tree_node *node)
{
    return node->n > ENTRIES_MAX || (node->height == 0 && node->n > 1 && node->len > LEAF_BYTES_MAX);
}

/* Make @change below @node. The result is not shared, and may have one entry too many or too few. */
static struct tree_node *subtree_change(struct tree *tree, struct tree_node *node, struct tree_change *change)
{
    node = node_unshare(tree, node);
    if (node->height == 0) {
        return leaf_change(tree, node, change);
    }
    uint32_t i = node_search(tree, node, &change->bound), count_before = tree->count;
    struct slot *slot = &node_slots(node)[i];
    slot->child = subtree_change(tree, slot->child, change);
    if (slot->child->n == 0) {
        tree_node_free(tree, slot->child);
        node = node_resize(tree, node, i * sizeof *slot, sizeof *slot, 0);
        node->n--;
        return node;
    }
    slot->count += tree->count - count_before; /* modulo 2^32 */
    slot->key = node_first_key(tree, slot->child);
    uint32_t left = i > 0 ? i - 1 : 0;
    if (slot->child->n < ENTRIES_MIN &&
        node_slots(node)[left].child->len + node_slots(node)[left + 1].child->len <= LEAF_BYTES_MAX) {
        i = left;
        node = node_join_children(tree, node, i);
    }
    if (node_is_too_large(node_slots(node)[i].child)) {
        node = node_split_child(tree, node, i);
    }
    return node;
}

static bool tree_apply(struct tree *tree, struct tree_item item, bool remove, double *old_extra)
{
    struct tree_change change = {.item = item, .bound = bound_behind(item), .remove = remove};
    struct tree_node *root = tree->root != NULL ? tree->root : tree_node_create(tree, 0, 0, 0);
    root = subtree_change(tree, root, &change);
    tree->root = root;
    if (node_is_too_large(root)) {
        struct tree_node *parent = tree_node_create(tree, root->height + 1, 1, sizeof(struct slot));
        node_slots(parent)[0] = slot_for(tree, root);
        tree->root = node_split_child(tree, parent, 0);
    } else if (root->n == 0 || (root->n == 1 && root->height > 0)) {
        tree->root = root->n == 1 ? node_slots(root)[0].child : NULL;
        tree_node_free(tree, root);
    }
    if (change.old.len > 0) {
        *old_extra = change.old.extra;
    }
    return change.old.len > 0;
}

bool tree_put(struct tree *tree, struct tree_item item, double *old_extra)
{
    return tree_apply(tree, item, false, old_extra);
}

bool tree_remove(struct tree *tree, struct tree_item item, double *old_extra)
{
    return tree_apply(tree, item, true, old_extra);
}

/* ---- Invariants ---- */

/* Returns the memory of @node and the nodes below. */
static uint64_t tree_node_check(const struct tree *tree, struct tree_node *node)
{
    uint32_t inner_min = node == tree->root ? 2 : ENTRIES_MIN;
    CHECK(node->refs > 0 && node->n >= (node->height > 0 ? inner_min : 1) && node->n <= ENTRIES_MAX);
    CHECK(node_entry_offset(tree, node, node->n) == node->len);
    uint64_t memory = node_memory_for(node->len);
    for (uint32_t i = 0; node->height > 0 && i < node->n; i++) {
        struct slot slot = node_slots(node)[i], right = slot_for(tree, slot.child);
        CHECK(slot.child->height + 1 == node->height && slot.key == right.key && slot.count == right.count);
        memory += tree_node_check(tree, slot.child);
    }
    return memory;
}

void tree_check(const struct tree *tree)
{
    CHECK(tree->count == (tree->root != NULL ? slot_for(tree, tree->root).count : 0));
    CHECK(tree->memory == (tree->root != NULL ? tree_node_check(tree, tree->root) : 0));
}
