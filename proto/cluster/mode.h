/* The modes of a cluster, and all that differs between them. The list of nodes (cluster_nodes.h) alone
 * determines the mode. Code asks for the rule that it obeys, and does not test the mode; mode.c has the
 * table. Pure.
 *
 *   FILE --(any change of nodes)--> LIST <--(all groups serve again)-- RECOVERY
 *   FILE, LIST --(wbclient recover)--> RECOVERY
 *   FILE, LIST --(wbclient scale)--> PLACEMENT, for ever; a recovery then stays in that mode */
#ifndef WB_PROTO_MODE_H
#define WB_PROTO_MODE_H

#include "proto/cluster/cluster_nodes.h"

enum cluster_mode {
    CLUSTER_MODE_FILE,      /* the configuration files name the nodes, and all of them vote */
    CLUSTER_MODE_LIST,      /* group 0 has a list of nodes */
    CLUSTER_MODE_RECOVERY,  /* a list without a placement, whose replica sets only give seeds and floors */
    CLUSTER_MODE_PLACEMENT, /* "scaled": a replica set names the nodes of each group */
    CLUSTER_MODES,
};

enum { VOTERS_FEW = 3, VOTERS_MANY = 5 };

struct cluster_rules {
    /* The replicated list says who belongs to the cluster. Otherwise the configuration file does, and no
     * group changes its voters. */
    bool nodes_from_list;
    /* Each node has a replica of each group, from its start on. Otherwise a node opens and deletes replicas
     * as the replica sets say (raft/roster/roster_groups.c). */
    bool each_node_holds_all;
    /* A group's replica set names its voters. Otherwise all groups have the nodes that are marked `voter`. */
    bool voters_from_set;
    /* The first node of a group's replica set should lead it. Otherwise group g belongs to voter g % n. */
    bool homes_from_set;
    /* The planner (placement.h) moves replicas, and splits groups. */
    bool runs_planner;
    /* Nodes learn leaders and newer lists from each other's reports, and so greet each other sparingly.
     * Otherwise they rely on their own replicas and on greetings, and reports serve only a recovery. */
    bool relies_on_reports;
    /* A node that has lost its folder votes again only after the leader of group 0 has confirmed its list. An
     * older list could lack a group in which the node has acknowledged writes. */
    bool vote_needs_confirmed_list;
    /* A node can tell from the list that most voters have lost their folders, and `wbnode --accept-loss` then
     * lets it vote. */
    bool honours_accept_loss;
    /* A libwbcache before release 0.3 is served. It assumes that each node holds every group. */
    bool serves_old_clients;
    /* `wbclient scale` is accepted. */
    bool may_scale;
    unsigned nodes_max;
    unsigned next_modes; /* the modes that the next list may have, as bits: 1 << mode */
};

enum cluster_mode cluster_mode_of(const struct cluster_nodes *m);
/* The rules of the mode of @m; they live for ever. */
const struct cluster_rules *cluster_rules(const struct cluster_nodes *m);

unsigned cluster_count_up(const struct cluster_nodes *m);
/* How many voters each group should have: the operator's number under a placement; otherwise 5 if that many
 * nodes are UP, else 3. */
unsigned cluster_voters_wanted(const struct cluster_nodes *m);
/* How many nodes must stay UP when one is drained or removed: the operator's number of replicas under a
 * placement, otherwise 3. */
unsigned cluster_up_nodes_min(const struct cluster_nodes *m);

#endif
