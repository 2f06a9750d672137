/* What a port must know about splits to route a request. Pure. */
#ifndef WB_NODE_GROUP_SLOTS_H
#define WB_NODE_GROUP_SLOTS_H

#include "node/group/group.h"
#include "proto/slot.h"

/* The map as far as it concerns @group, which knows of its own split a moment before the node does. */
static inline struct slot_map group_slot_map(const struct group *group, struct slot_map of_node)
{
    uint32_t known = group_groups_known(group);
    return (struct slot_map){of_node.born, known > of_node.groups ? known : of_node.groups};
}

/* By @map, has @group split since the cluster had @groups_then groups? */
static inline bool group_has_split_since(struct slot_map map, uint32_t group, uint32_t groups_then)
{
    for (uint32_t offshoot = groups_then > map.born ? groups_then : map.born; offshoot < map.groups;
        offshoot++) {
        if (slot_origin(map.born, offshoot) == group) {
            return true;
        }
    }
    return false;
}

#endif
