#include "rpc/client/cluster_map.h"

#include <string.h>

#include "proto/base/check.h"
#include "proto/slot.h"

void cluster_map_init(struct cluster_map *map)
{
    memset(map, 0, offsetof(struct cluster_map, nodes)); /* most of `nodes` is never touched */
    for (unsigned i = 0; i < LIMIT_GROUPS; i++) {
        map->leaders[i] = CLUSTER_MAP_NO_NODE;
    }
}

static bool cluster_map_accepts_address(struct bytes text)
{
    struct address a;
    return text.len < ADDRESS_TEXT_BYTES && address_parse(text, &a) == STATUS_OK && a.host[0] != '\0' &&
           a.port_number != 0;
}

int cluster_map_add(struct cluster_map *map, struct bytes address)
{
    if (!cluster_map_accepts_address(address)) {
        return CLUSTER_MAP_NO_NODE;
    }
    for (unsigned i = 0; i < map->n_nodes; i++) {
        const char *known = map->nodes[i].address;
        if (strlen(known) == address.len && memcmp(known, address.data, address.len) == 0) {
            return (int)i;
        }
    }
    unsigned at = 0;
    while (at < map->n_nodes && map->nodes[at].address[0] != '\0') {
        at++;
    }
    if (at == CLUSTER_MAP_NODES_MAX) {
        return CLUSTER_MAP_NO_NODE;
    }
    if (at == map->n_nodes) {
        map->n_nodes++;
    }
    map->nodes[at] = (struct known_node){0};
    memcpy(map->nodes[at].address, address.data, address.len);
    return (int)at;
}

bool cluster_map_has_left(const struct cluster_map *map, int node)
{
    const struct known_node *n = &map->nodes[node];
    bool left = map->members_version > 0 && !n->member && !n->seed && n->address[0] != '\0';
    for (uint32_t group = 0; left && group < map->group_count; group++) {
        left = map->leaders[group] != node; /* an unlisted leader may have joined after our list was made */
    }
    return left;
}

void cluster_map_drop(struct cluster_map *map, int node)
{
    map->nodes[node] = (struct known_node){0};
}

static const Wbrpc__Node *topology_node_by_id(const Wbrpc__TopologyReply *reply, uint64_t id)
{
    for (size_t i = 0; i < reply->n_nodes; i++) {
        if (reply->nodes[i]->id == id) {
            return reply->nodes[i];
        }
    }
    return NULL;
}

static uint32_t topology_groups_at_birth(const Wbrpc__TopologyReply *reply)
{
    return reply->has_groups_at_birth ? reply->groups_at_birth : reply->group_count;
}

static bool topology_is_consistent(const struct cluster_map *map, const Wbrpc__TopologyReply *reply)
{
    uint32_t born = topology_groups_at_birth(reply);
    if (born == 0 || born > reply->group_count || reply->group_count > LIMIT_GROUPS || reply->n_nodes == 0 ||
        reply->n_nodes > LIMIT_NODES || (map->group_count != 0 && map->groups_at_birth != born)) {
        return false;
    }
    for (size_t i = 0; i < reply->n_nodes; i++) {
        if (!cluster_map_accepts_address(bytes_from_text(reply->nodes[i]->client_address))) {
            return false;
        }
    }
    for (size_t i = 0; i < reply->n_groups; i++) {
        const Wbrpc__GroupLeader *g = reply->groups[i];
        if (g->group >= reply->group_count || g->n_holders > LIMIT_REPLICAS ||
            (g->leader_id != 0 && topology_node_by_id(reply, g->leader_id) == NULL)) {
            return false;
        }
    }
    return true;
}

static void cluster_map_begin_list(struct cluster_map *map)
{
    for (unsigned i = 0; i < map->n_nodes; i++) {
        map->nodes[i].member = false;
    }
}

static void cluster_map_add_member(struct cluster_map *map, uint64_t id, const char *client, const char *peer)
{
    int at = cluster_map_add(map, bytes_from_text(client));
    if (at == CLUSTER_MAP_NO_NODE) {
        return;
    }
    struct known_node *node = &map->nodes[at];
    node->id = id;
    node->member = true;
    if (strlen(peer) < sizeof node->peer_address) {
        memcpy(node->peer_address, peer, strlen(peer) + 1);
    }
}

/* Finish learning a list of nodes. If the list is newer, forget leaders that it does not contain. */
static void cluster_map_end_list(struct cluster_map *map, uint64_t version)
{
    for (uint32_t group = 0; version > map->members_version && group < map->group_count; group++) {
        if (map->leaders[group] != CLUSTER_MAP_NO_NODE && !map->nodes[map->leaders[group]].member) {
            map->leaders[group] = CLUSTER_MAP_NO_NODE;
        }
    }
    map->members_version = version;
}

static void cluster_map_learn_groups(struct cluster_map *map, const Wbrpc__TopologyReply *reply)
{
    bool first = map->group_count == 0;
    if (reply->has_cluster_tag && reply->cluster_tag != map->cluster_tag) {
        if (map->cluster_tag != 0) { /* another cluster: its versions and splits are not ours */
            map->members_version = 0;
            first = true;
        }
        map->cluster_tag = reply->cluster_tag;
    }
    if (first) {
        map->group_count = map->groups_at_birth = topology_groups_at_birth(reply);
    }
    cluster_map_grow(map, reply->group_count);
}

void cluster_map_grow(struct cluster_map *map, uint32_t group_count)
{
    if (map->group_count == 0 || group_count > LIMIT_GROUPS) {
        return;
    }
    while (map->group_count < group_count) {
        uint32_t offshoot = map->group_count++, origin = slot_origin(map->groups_at_birth, offshoot);
        map->leaders[offshoot] = map->leaders[origin];
        map->confirmed[offshoot] = false;
        memcpy(map->holders[offshoot], map->holders[origin], sizeof map->holders[offshoot]);
        map->placed = true;
    }
}

static void cluster_map_learn_nodes(struct cluster_map *map, const Wbrpc__TopologyReply *reply)
{
    if (reply->members_version < map->members_version) {
        return;
    }
    cluster_map_begin_list(map);
    for (size_t i = 0; i < reply->n_nodes; i++) {
        const Wbrpc__Node *said = reply->nodes[i];
        cluster_map_add_member(map, said->id, said->client_address, said->peer_address);
    }
    cluster_map_end_list(map, reply->members_version);
    for (size_t i = 0; i < reply->n_groups; i++) {
        const Wbrpc__GroupLeader *g = reply->groups[i];
        for (size_t k = 0; k < LIMIT_REPLICAS; k++) {
            map->holders[g->group][k] = k < g->n_holders ? g->holders[k] : 0;
        }
    }
    map->placed = map->holders[0][0] != 0;
}

void cluster_map_learn_members(struct cluster_map *map, const struct cluster_nodes *list)
{
    if (list->version <= map->members_version) {
        return;
    }
    cluster_map_begin_list(map);
    for (unsigned i = 0; i < list->n_nodes; i++) {
        cluster_map_add_member(map, list->nodes[i].id, list->nodes[i].client, list->nodes[i].peer);
    }
    cluster_map_end_list(map, list->version);
}

static void cluster_map_learn_leader(struct cluster_map *map, uint32_t group, int said)
{
    int known = map->leaders[group];
    if (said == CLUSTER_MAP_NO_NODE) {
        return; /* the answering node does not know: keep what another node said */
    }
    bool reachable = known != CLUSTER_MAP_NO_NODE && !map->nodes[known].unreachable;
    if (said == known || (reachable && (map->confirmed[group] || map->nodes[said].unreachable))) {
        return;
    }
    map->leaders[group] = (int16_t)said;
    map->confirmed[group] = false;
}

enum status cluster_map_learn(struct cluster_map *map, const Wbrpc__TopologyReply *reply)
{
    if (!topology_is_consistent(map, reply)) {
        return STATUS_CORRUPT;
    }
    cluster_map_learn_groups(map, reply);
    cluster_map_learn_nodes(map, reply);
    for (size_t i = 0; i < reply->n_groups; i++) {
        const Wbrpc__Node *leader = topology_node_by_id(reply, reply->groups[i]->leader_id);
        if (reply->groups[i]->leader_id != 0 && leader != NULL) {
            cluster_map_learn_leader(
                map, reply->groups[i]->group, cluster_map_add(map, bytes_from_text(leader->client_address)));
        }
    }
    return STATUS_OK;
}

int cluster_map_leader(const struct cluster_map *map, uint32_t group)
{
    CHECK(group < LIMIT_GROUPS);
    return map->leaders[group];
}

bool cluster_map_holds(const struct cluster_map *map, uint32_t group, int node)
{
    CHECK(group < LIMIT_GROUPS);
    const uint32_t *holders = map->holders[group];
    for (unsigned i = 0; i < LIMIT_REPLICAS && holders[i] != 0; i++) {
        if (holders[i] == map->nodes[node].id) {
            return true;
        }
    }
    return holders[0] == 0;
}

int cluster_map_redirect(struct cluster_map *map, uint32_t group, const char *address)
{
    CHECK(group < LIMIT_GROUPS);
    int node = cluster_map_add(map, bytes_from_text(address));
    map->leaders[group] = (int16_t)node;
    map->confirmed[group] = true;
    return node;
}

void cluster_map_forget(struct cluster_map *map, uint32_t group, int node)
{
    CHECK(group < LIMIT_GROUPS);
    if (map->leaders[group] == node) {
        map->leaders[group] = CLUSTER_MAP_NO_NODE;
    }
}

void cluster_map_unconfirm(struct cluster_map *map, uint32_t group, int node)
{
    CHECK(group < LIMIT_GROUPS);
    if (map->leaders[group] == node) {
        map->confirmed[group] = false;
    }
}

void cluster_map_set_unreachable(struct cluster_map *map, int node, bool unreachable)
{
    CHECK(node >= 0 && (unsigned)node < map->n_nodes);
    map->nodes[node].unreachable = unreachable;
}

uint32_t cluster_map_group(const struct cluster_map *map, uint16_t slot)
{
    CHECK(map->group_count > 0);
    return slot_map_group((struct slot_map){map->groups_at_birth, map->group_count}, slot);
}

uint32_t cluster_map_next_part(
    const struct cluster_map *map, uint32_t group, uint32_t count_then, uint32_t after)
{
    for (uint32_t part = after < count_then ? count_then : after + 1; part < map->group_count; part++) {
        uint32_t ancestor = part;
        while (ancestor > group && ancestor >= count_then && ancestor >= map->groups_at_birth) {
            ancestor = slot_origin(map->groups_at_birth, ancestor);
        }
        if (ancestor == group) {
            return part;
        }
    }
    return map->group_count;
}
