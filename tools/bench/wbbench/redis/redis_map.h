/* Which node of a Redis cluster owns which slot, and which of the load's keys each node therefore has. Pure.
 * Source: the Redis Cluster specification (CLUSTER SLOTS, MOVED). */
#ifndef WB_TOOLS_WBBENCH_REDIS_MAP_H
#define WB_TOOLS_WBBENCH_REDIS_MAP_H

#include "tools/bench/wbbench/node_list.h"
#include "tools/bench/wbbench/redis/redis_reply.h"

struct redis_map {
    struct node_list nodes;
    int8_t owners[SLOT_COUNT]; /* an index in nodes, or NODE_NONE */
};

/* Start with the nodes in @servers and no owners. Returns false if node_list_init refuses the list. */
bool redis_map_init(struct redis_map *m, const char *servers);
/* Give all slots to @node. For a single server that is not a cluster. */
void redis_map_give_all(struct redis_map *m, int node);
/* Replace the map by the answer of node @asked to CLUSTER SLOTS. A master without a host name is on the same
 * host as @asked. Returns false, and changes nothing, if the answer is malformed or leaves a slot without an
 * owner. */
bool redis_map_learn(struct redis_map *m, int asked, const struct redis_reply *slots);
/* If @error from node @asked is a valid MOVED, record the slot's new owner, store it in *@node, and return
 * true. */
bool redis_map_moved(struct redis_map *m, int asked, struct bytes error, int *node);

/* The key numbers 0 to count - 1, grouped by the node that owns their slots. */
struct redis_keys {
    uint32_t count;
    uint16_t *slots;                 /* the slot of each key; NULL: all keys are in slot 0 */
    uint32_t *by_node;               /* NULL if slots is NULL */
    uint32_t first[LIMIT_NODES + 1]; /* node n has by_node[first[n]] to by_node[first[n + 1] - 1] */
};

/* @slots is NULL or a malloc'd array of @count elements, which @k takes over. Call redis_keys_sort before
 * using the keys. */
void redis_keys_init(struct redis_keys *k, uint32_t count, uint16_t *slots);
void redis_keys_deinit(struct redis_keys *k);
/* Group the keys by their owners in @map. Every slot must have an owner. */
void redis_keys_sort(struct redis_keys *k, const struct redis_map *map);
/* The number of keys that @node owns. */
uint32_t redis_keys_of(const struct redis_keys *k, int node);
/* Key number @i among the keys that @node owns. */
uint32_t redis_keys_at(const struct redis_keys *k, int node, uint32_t i);

#endif
