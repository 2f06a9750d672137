/* What a client knows about its cluster: the nodes, and which of them leads each group. Pure.
 *
 * There are three sources: the addresses that the user gave (seeds), Topology answers, and the address in a
 * NOT_LEADER answer. None of them is certain, because an answer can be older than the last election.
 * Therefore
 *
 *   - the caller marks nodes that it cannot reach. A Topology answer that names such a node as leader does
 *     not replace a leader that can be reached;
 *   - a leader named by a NOT_LEADER answer is confirmed. Topology answers do not replace that leader until
 *     it refuses a request too, or cannot be reached;
 *   - an older list of nodes never replaces a newer one. A node that the list has dropped is forgotten,
 *     unless it is a seed: a seed may be a host name that leads to another node later;
 *   - the number of groups never falls, unless another cluster answers. */
#ifndef WB_RPC_CLUSTER_MAP_H
#define WB_RPC_CLUSTER_MAP_H

#include "proto/address.h"
#include "proto/client.pb-c.h"
#include "proto/cluster/cluster_nodes.h"

/* Beside the members, the map has room for seeds that are aliases, and for nodes that have just left. */
enum { CLUSTER_MAP_NODES_MAX = LIMIT_NODES + 64, CLUSTER_MAP_NO_NODE = -1 };

struct known_node {
    char address[ADDRESS_TEXT_BYTES];      /* HOST:PORT, as it was given; "": this element is unused */
    char peer_address[ADDRESS_TEXT_BYTES]; /* "" when not known */
    uint64_t id;                           /* 0 when not known */
    /* `address` is in the newest list of nodes. False for a seed that is only an alias of a listed node. */
    bool member;
    bool unreachable; /* set by the caller */
    bool seed;        /* the application gave this address; set by the caller */
};

struct cluster_map {
    unsigned n_nodes;
    uint64_t cluster_tag, members_version; /* see TopologyReply */
    uint32_t group_count;                  /* 0: nothing is known yet */
    uint32_t groups_at_birth;
    bool placed;                                    /* the cluster has a placement, so its groups may split */
    int16_t leaders[LIMIT_GROUPS];                  /* node index, or CLUSTER_MAP_NO_NODE */
    bool confirmed[LIMIT_GROUPS];                   /* learned from a NOT_LEADER answer */
    uint32_t holders[LIMIT_GROUPS][LIMIT_REPLICAS]; /* node ids, up to the first 0; none: all nodes */
    struct known_node nodes[CLUSTER_MAP_NODES_MAX]; /* a node keeps its index while it is known */
};

void cluster_map_init(struct cluster_map *map);

/* Add the node at @address (HOST:PORT, with a host and a port above 0), unless it is known. Returns its
 * index, or CLUSTER_MAP_NO_NODE when the address is not valid or the map is full. */
int cluster_map_add(struct cluster_map *map, struct bytes address);

/* Learn from a Topology answer. Returns CORRUPT, and changes nothing, if the answer is malformed (no or too
 * many groups, a group beyond the count, an unlisted leader, an invalid address) or has another number of
 * groups at birth than before. */
enum status cluster_map_learn(struct cluster_map *map, const Wbrpc__TopologyReply *reply);
/* A node has said that there are @group_count groups. A new group is assumed to be where its origin is. */
void cluster_map_grow(struct cluster_map *map, uint32_t group_count);

/* Adopt the @list of nodes from a status answer, if it is newer than the map's. */
void cluster_map_learn_members(struct cluster_map *map, const struct cluster_nodes *list);
/* Has @node left the cluster? If so, call cluster_map_drop as soon as no call needs the node. */
bool cluster_map_has_left(const struct cluster_map *map, int node);
void cluster_map_drop(struct cluster_map *map, int node);

/* The node that leads @group, or CLUSTER_MAP_NO_NODE. */
int cluster_map_leader(const struct cluster_map *map, uint32_t group);
/* Is @node expected to have a replica of @group? */
bool cluster_map_holds(const struct cluster_map *map, uint32_t group, int node);
/* A NOT_LEADER answer for @group named the leader's @address. Returns the node's index, or
 * CLUSTER_MAP_NO_NODE when the address is not valid; then the leader is not known. */
int cluster_map_redirect(struct cluster_map *map, uint32_t group, const char *address);
/* If the map has @node as the leader of @group, mark the leader as unknown. */
void cluster_map_forget(struct cluster_map *map, uint32_t group, int node);

/* @node has refused a request: if it is the leader of @group, let Topology answers replace it again. */
void cluster_map_unconfirm(struct cluster_map *map, uint32_t group, int node);

void cluster_map_set_unreachable(struct cluster_map *map, int node, bool unreachable);

/* The group of @slot. group_count must be known. */
uint32_t cluster_map_group(const struct cluster_map *map, uint16_t slot);
/* Of the groups that have split off from @group since there were @count_then, return the first above
 * @after; group_count if there is none. */
uint32_t cluster_map_next_part(
    const struct cluster_map *map, uint32_t group, uint32_t count_then, uint32_t after);

#endif
