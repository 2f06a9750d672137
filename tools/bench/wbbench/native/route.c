#include "tools/bench/wbbench/native/route.h"

#include <string.h>

#include "proto/slot.h"

bool route_init(struct route *r, const char *cluster)
{
    memset(r, 0, sizeof *r);
    memset(r->leaders, ROUTE_NONE, sizeof r->leaders);
    return node_list_init(&r->nodes, cluster);
}

static const char *address_of(const Wbrpc__TopologyReply *reply, uint64_t id)
{
    for (size_t i = 0; i < reply->n_nodes; i++) {
        if (reply->nodes[i]->id == id) {
            return reply->nodes[i]->client_address;
        }
    }
    return NULL;
}

void route_grow(struct route *r, uint32_t group_count)
{
    for (; r->group_count < group_count && group_count <= LIMIT_GROUPS; r->group_count++) {
        r->leaders[r->group_count] = r->leaders[slot_origin(r->groups_at_birth, r->group_count)];
    }
}

bool route_learn(struct route *r, const Wbrpc__TopologyReply *reply)
{
    uint32_t born = reply->has_groups_at_birth ? reply->groups_at_birth : reply->group_count;
    if (born == 0 || born > reply->group_count || reply->group_count > LIMIT_GROUPS ||
        (r->group_count != 0 && r->groups_at_birth != born)) {
        return false;
    }
    if (r->group_count == 0) {
        r->group_count = r->groups_at_birth = born;
    }
    route_grow(r, reply->group_count);
    for (size_t i = 0; i < reply->n_groups; i++) {
        const char *address = address_of(reply, reply->groups[i]->leader_id);
        if (address != NULL && reply->groups[i]->group < r->group_count) {
            r->leaders[reply->groups[i]->group] = (int8_t)node_list_add(&r->nodes, bytes_from_text(address));
        }
    }
    return true;
}

uint32_t route_group(const struct route *r, struct bytes key)
{
    return slot_map_group((struct slot_map){r->groups_at_birth, r->group_count}, slot_of(key));
}

void route_forget_node(struct route *r, int node)
{
    for (uint32_t i = 0; i < r->group_count; i++) {
        if (r->leaders[i] == node) {
            r->leaders[i] = ROUTE_NONE;
        }
    }
}
