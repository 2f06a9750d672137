/* Proposes the commands that concern the cluster as a whole: a higher feature level, and a new list of nodes.
 * upgrade.h decides when the level rises, and proto/cluster/cluster_nodes_change.h what the list contains.
 * Pure. */
#ifndef WB_NODE_CLUSTER_COMMANDS_H
#define WB_NODE_CLUSTER_COMMANDS_H

#include "node/group/group_context.h"

struct cluster_commands {
    struct group_context *context;
    struct log_mark level, members; /* the newest of each command */
    uint64_t urgent_until_ms;
};

/* See group_raise_level and group_propose_nodes. */
void cluster_commands_raise_level(struct cluster_commands *c, uint32_t level);
void cluster_commands_offer_nodes(struct cluster_commands *c, const struct cluster_nodes *next);
/* Propose @next, even if another list is in flight. If OK, c->members is its place. */
enum status cluster_commands_propose_nodes(struct cluster_commands *c, const struct cluster_nodes *next);

/* Let the level rise without the usual wait, if that is possible within the next seconds. */
void cluster_commands_urge_upgrade(struct cluster_commands *c);
bool cluster_commands_upgrade_is_urgent(const struct cluster_commands *c);

#endif
