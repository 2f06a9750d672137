/* An ordered set of items that knows their ranks: a B+tree whose nodes have reference counts. Copies of a
 * tree share their nodes, and a change copies only the shared nodes on its path. Pure. */
#ifndef WB_NODE_TREE_H
#define WB_NODE_TREE_H

#include "proto/base/bytes.h"

/* Items are ordered by key, then by the bytes of the name. An item that a tree returns borrows its name from
 * that tree, until the tree changes. */
struct tree_item {
    double key; /* not NaN */
    struct bytes name;
    double extra; /* 0 unless the tree has extras */
};

/* An empty tree is all zeros, apart from its two options. */
struct tree {
    bool short_keys; /* all keys are values of uint32_t, which saves memory */
    bool has_extras;
    uint32_t count;
    uint64_t memory; /* of all nodes, shared or not, with the overhead of malloc */
    struct tree_node *root;
};

/* A place between items: before those that equal the bound, or behind them if it is `inclusive`. */
struct tree_bound {
    double key;
    struct bytes name;
    bool by_name; /* false: only keys are compared */
    bool inclusive;
};

/* Return a copy of @tree, in O(1). Both must be released. */
struct tree tree_share(const struct tree *tree);
/* Release up to about @nodes nodes. True: all are released, and @tree is empty. Until then, @tree is good
 * only for more such calls. */
bool tree_release(struct tree *tree, size_t nodes);

/* Get the extra of the item with the key and name of @item. False: there is no such item. */
bool tree_find(const struct tree *tree, struct tree_item item, double *extra);
/* The number of items before @bound. */
uint32_t tree_rank(const struct tree *tree, struct tree_bound bound);
/* Visit the @n items from the rank @first on, which must exist. */
void tree_visit(const struct tree *tree, uint32_t first, uint32_t n,
    void (*visit)(void *data, struct tree_item item), void *data);

/* A place in a tree, from which items are read in their order. Valid until the tree changes. */
enum { TREE_HEIGHT_MAX = 13 };
struct tree_cursor {
    const struct tree *tree;
    uint32_t depth; /* the used elements of `path`; 0: at the end */
    struct tree_place {
        struct tree_node *node;
        size_t at; /* in a leaf the offset of the next item, else the index of the next slot */
    } path[TREE_HEIGHT_MAX];
};
/* Put @cursor before the item with @rank, which is at most the count. */
void tree_seek(const struct tree *tree, uint32_t rank, struct tree_cursor *cursor);
/* Read the next item. False: there is none. */
bool tree_next(struct tree_cursor *cursor, struct tree_item *out);
/* Visit, in ascending order, the keys of the items that are not equal in @a and @b. A key may be visited more
 * than once. Nodes that the trees share are skipped, so the time follows the changes since they were one. */
void tree_compare(
    const struct tree *a, const struct tree *b, void (*visit)(void *data, double key), void *data);

/* Add or replace @item; remove the item with its key and name. Both return whether there was such an item,
 * and then set *@old_extra. The name must not be borrowed from @tree, unless a copy of @tree keeps it
 * alive. */
bool tree_put(struct tree *tree, struct tree_item item, double *old_extra);
bool tree_remove(struct tree *tree, struct tree_item item, double *old_extra);

/* For tests: abort unless all invariants hold. */
void tree_check(const struct tree *tree);

#endif
