/* Runs with member changes: an operator adds, drains, removes and replaces nodes through the product's list,
 * roster and member step. Node i of sim.nodes has the id i + 1, and keeps its place when it is gone. In other
 * runs these functions do nothing, and all nodes are members. */
#ifndef WB_SIM_MEMBERS_H
#define WB_SIM_MEMBERS_H

#include "cluster-tests/sim/sim_internal.h"

enum { SIM_CONFIGURATIONS_MAX = 64 };

/* Nodes are bits. */
struct sim_configuration {
    uint64_t index; /* 0: there is none */
    uint32_t voters, standbys;
};

struct sim_members {
    struct sim *sim;
    struct cluster_nodes list; /* the newest that has applied */
    struct sim_committed {
        uint64_t scanned_index;
        struct sim_configuration newest;
        uint64_t indexes[SIM_CONFIGURATIONS_MAX]; /* a ring */
        unsigned n;
    } committed[SIM_GROUPS_MAX];
    uint32_t doomed; /* nodes that the next list may replace */
    unsigned size;   /* around which the operator keeps the cluster */
    unsigned strike_permille;
    struct sim_event operator_, strike;
    struct sim_replica *struck; /* a leader that has just changed its configuration */
    uint64_t struck_us;
};

/* ---- sim_members.c: what happens ---- */

/* Call it before the nodes start. */
void sim_members_start(struct sim *sim);
void sim_members_stop(struct sim *sim);
/* The operator may have removed a replacement while it joined. With fewer nodes than replicas, a move cannot
 * end until the operator undrains or adds a node. */
void sim_members_supply_node(struct sim *sim);
bool sim_node_is_member(const struct sim_node *n);
/* The index of a node that has not ended for good. */
unsigned sim_draw_node(struct sim *sim);
/* Let an empty folder fetch the list. False: @n does not start now. */
bool sim_members_prepare_start(struct sim_node *n);
/* The nodes in the configuration file of @n; returns their number. */
unsigned sim_members_draw_file(const struct sim_node *n, struct replica_peer out[LIMIT_REPLICAS]);
/* @s was the first to apply an entry. */
void sim_members_applied(const struct sim_replica *s);
/* Pass the list that group 0 has applied to the roster. */
void sim_members_follow_list(struct sim_node *n);
void sim_members_turn(struct sim_node *n, uint64_t now_ms);

/* ---- sim_check_members.c: what must hold ---- */

void sim_members_check_replica(struct sim_replica *s);
struct sim_configuration sim_configuration_on_disk(const struct sim_disk *d);
/* Does the node of @s vote in the group's committed configuration? */
bool sim_members_is_voter(const struct sim_replica *s);
/* Has each configuration that may be in force a majority of members that vote, also @without one? */
bool sim_members_have_quorums(const struct sim *sim, const struct sim_node *without);
/* Have two lost folders ended a quorum? No node is wiped if that is certain, but a leader that has not yet
 * noticed the loss may go on to an even number of voters. */
bool sim_members_majority_is_lost(const struct sim *sim);
/* What has not yet followed the list, or NULL. */
const char *sim_members_find_unsettled(struct sim *sim);

#endif
