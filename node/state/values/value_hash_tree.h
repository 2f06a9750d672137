/* A hash in the form of a tree, behind the functions of the same names in value_hash.h. Pure. */
#ifndef WB_NODE_VALUE_HASH_TREE_H
#define WB_NODE_VALUE_HASH_TREE_H

#include "node/state/values/value_hash.h"

bool hash_tree_find(const struct value *hash, struct bytes name, struct bytes *value);
struct value *hash_tree_set(
    const struct value *hash, const struct field *fields, uint32_t n, uint32_t *added);
struct value *hash_tree_remove(
    const struct value *hash, const struct bytes *names, uint32_t n, uint32_t *removed);
/* Give the field @name the flat encoding @encoded, or remove it if that is empty. @trees are not shared with
 * another value. */
void hash_trees_change(struct value_trees *trees, struct bytes name, struct bytes encoded);

#endif
