/* Sets and sorted sets. The flat form is in value_set_flat.c. The other form is one or two trees:
 *
 *   by_hash    finds a member, and has the order of scans. Key: member_name_hash. Extra: the score, if sorted
 *   by_score   only in a sorted set: has the order of ranks. Key: the score
 *
 * Names with equal hashes are ordered by their bytes, so colliding names cost only more comparisons. */
#include "node/state/values/value_set.h"

#include "node/state/values/value_set_flat.h"
#include "proto/base/check.h"

static bool trees_are_sorted(const struct value_trees *trees)
{
    return trees->by_hash.has_extras;
}

static struct tree_item item_by_hash(struct set_member m)
{
    return (struct tree_item){.key = member_name_hash(m.name), .name = m.name, .extra = m.score};
}

/* ---- Reading ---- */

double set_find(struct value *set, struct bytes name)
{
    if (!value_is_tree(set)) {
        return flat_set_find(set, name);
    }
    double score;
    bool found =
        tree_find(&value_trees(set)->by_hash, item_by_hash((struct set_member){.name = name}), &score);
    return found ? score : SET_ABSENT;
}

void set_find_all(struct value *set, const struct bytes *names, uint32_t n, double *scores)
{
    if (!value_is_tree(set)) {
        flat_set_find_all(set, names, n, scores);
        return;
    }
    for (uint32_t i = 0; i < n; i++) {
        scores[i] = set_find(set, names[i]);
    }
}

uint32_t set_rank(struct value *set, struct set_member m, bool inclusive)
{
    if (!value_is_tree(set)) {
        return flat_set_rank(set, m, inclusive);
    }
    struct tree_bound bound = {
        .key = m.score, .name = m.name, .by_name = m.name.data != NULL, .inclusive = inclusive};
    return tree_rank(&value_trees(set)->by_score, bound);
}

/* Passes the items of a tree on as members. */
struct member_visitor {
    bool by_score;
    void (*visit)(void *data, struct set_member m);
    void *data;
};

static void visit_as_member(void *data, struct tree_item item)
{
    const struct member_visitor *v = data;
    v->visit(v->data, (struct set_member){.name = item.name, .score = v->by_score ? item.key : item.extra});
}

static void trees_visit_ranks(const struct value_trees *trees, uint32_t first, uint32_t n,
    void (*visit)(void *data, struct set_member m), void *data)
{
    struct member_visitor v = {.by_score = trees_are_sorted(trees), .visit = visit, .data = data};
    tree_visit(v.by_score ? &trees->by_score : &trees->by_hash, first, n, visit_as_member, &v);
}

static void store_next_member(void *data, struct set_member m)
{
    struct set_member **next = data;
    *(*next)++ = m;
}

void set_range(struct value *set, uint32_t first, uint32_t n, struct set_member *out)
{
    CHECK((uint64_t)first + n <= set_count(set));
    if (value_is_tree(set)) {
        trees_visit_ranks(value_trees(set), first, n, store_next_member, (void *)&out);
    } else {
        flat_set_range(set, first, n, out);
    }
}

static void store_item_key(void *data, struct tree_item item)
{
    *(double *)data = item.key;
}

uint64_t set_scan(struct value *set, uint64_t cursor, uint32_t steps,
    void (*visit)(void *data, struct set_member m), void *data)
{
    if (set == NULL || cursor > UINT32_MAX) {
        return 0;
    }
    steps = steps > 0 ? steps : 1;
    if (!set->is_tree) {
        return flat_set_scan(set, (uint32_t)cursor, steps, visit, data);
    }
    const struct tree *tree = &value_trees(set)->by_hash;
    uint32_t first = tree_rank(tree, (struct tree_bound){.key = (double)cursor}), end = tree->count;
    double last_hash = 0;
    if (steps < end - first) { /* a cursor cannot point between members with the same hash */
        tree_visit(tree, first + steps - 1, 1, store_item_key, &last_hash);
        end = tree_rank(tree, (struct tree_bound){.key = last_hash, .inclusive = true});
    }
    tree_visit(
        tree, first, end - first, visit_as_member, &(struct member_visitor){.visit = visit, .data = data});
    return end < tree->count ? (uint64_t)last_hash + 1 : 0;
}

/* ---- Writing ---- */

void set_trees_change(struct value_trees *trees, uint8_t type, struct set_member m)
{
    bool stays = !isnan(m.score);
    double old = 0, unused;
    bool existed = stays ? tree_put(&trees->by_hash, item_by_hash(m), &old)
                         : tree_remove(&trees->by_hash, item_by_hash(m), &old);
    if (stays && !existed) {
        trees->flat_bytes += flat_set_member_bytes(type, m.name);
    } else if (existed && !stays) {
        trees->flat_bytes -= flat_set_member_bytes(type, m.name);
    }
    if (type != VALUE_ZSET || (existed && score_is_same(old, m.score))) {
        return;
    }
    if (existed) {
        CHECK(tree_remove(&trees->by_score, (struct tree_item){.key = old, .name = m.name}, &unused));
    }
    if (stays) {
        tree_put(&trees->by_score, (struct tree_item){.key = m.score, .name = m.name}, &unused);
    }
}

/* Change @set in place. It is a tree, and the caller hands over the only reference. */
static struct value *tree_set_change(
    struct value *set, uint8_t type, const struct set_member *changes, uint32_t n)
{
    struct value_trees *trees = value_trees(set);
    CHECK(trees_are_sorted(trees) == (type == VALUE_ZSET));
    for (uint32_t i = 0; i < n; i++) {
        set_trees_change(trees, type, changes[i]);
    }
    if (trees->by_hash.count == 0) {
        value_unref(set);
        return NULL;
    }
    return set;
}

struct value *set_change(struct value *set, uint8_t type, const struct set_member *changes, uint32_t n)
{
    if (!value_is_tree(set)) {
        return flat_set_change(set, type, changes, n);
    }
    return tree_set_change(value_create_tree(value_trees(set)), type, changes, n);
}

struct value *set_change_owned(struct value *set, uint8_t type, const struct set_member *changes, uint32_t n)
{
    if (value_is_tree(set) && set->refs == 1) {
        return tree_set_change(set, type, changes, n);
    }
    struct value *result = set_change(set, type, changes, n);
    value_unref(set);
    return result;
}
