/* Runs with a placement and splits. They have the member changes of sim_members.h, and the operator also
 * scales the cluster. The product's roster, survey and planner then move replicas and split groups. In other
 * runs these functions do nothing. */
#ifndef WB_SIM_SCALE_H
#define WB_SIM_SCALE_H

#include "cluster-tests/sim/workloads/sim_members.h"

enum { SIM_TERMS_KEPT = 64 };

/* The connection on which two nodes report to each other. */
struct sim_link {
    uint64_t number;         /* a new one for each connection; 0: there is none */
    uint64_t process_ids[2]; /* of the node with the lower index, and of the other */
};

struct sim_scale {
    struct sim *sim;
    uint32_t groups; /* to which the operator grows the cluster; 0: it is never scaled */
    unsigned replicas;
    unsigned zones; /* of the nodes that are added; 0: each has its own */
    unsigned strike_permille, sleep_permille, deaf_permille;
    struct sim_scale_group {
        struct log_floor committed; /* the newest committed entry */
        struct sim_election {
            uint64_t term;
            unsigned node;
        } elections[SIM_TERMS_KEPT]; /* by term */
        uint64_t split_index;        /* at which it has split off; 0: it is as old as the cluster */
        uint64_t split_us;
        uint64_t last_process; /* the newest of any node when the group's replica set last changed */
        uint32_t left;         /* nodes, as bits, that have dropped a replica */
    } of[SIM_GROUPS_MAX];
    uint64_t plan_us;                      /* the planner does not run before this time */
    struct cluster_nodes old_list;         /* an earlier list, as a node that lags could pass it on */
    uint64_t deaf_until_us[SIM_NODES_MAX]; /* reports to the node arrive only then */
    bool loses_seeds;                      /* no seed reaches its disk before such a strike */
    bool slow_seeds; /* replicas of the offshoot that open before the strike have slow disks */
    struct sim_event strike, sleep;
    struct sim_node *sleeper; /* the node that was last kept down for long */
    uint32_t struck;          /* the offshoot of the split at which it strikes */

    struct sim_link links[SIM_NODES_MAX][SIM_NODES_MAX]; /* [lower index][higher index] */
    uint64_t links_opened;
    struct list reports; /* on their way */
    struct sim_event connecting;
};

/* ---- sim_scale.c: what happens ---- */

/* Call it after sim_members_start. */
void sim_scale_start(struct sim *sim);
void sim_scale_deinit(struct sim *sim);
/* False: the operator changes nodes this time. */
bool sim_scale_draw_change(struct sim *sim, struct cluster_nodes_change *out);
/* The zone of the new node @id; NULL: its own. */
const char *sim_scale_zone(const struct sim *sim, uint64_t id);
/* Does the leader of group 0 run the planner in this turn? */
bool sim_scale_plans_now(struct sim *sim);
/* @list is about to replace sim_members.list. */
void sim_scale_list_applied(struct sim *sim, const struct cluster_nodes *list);
/* Tell the groups of @n which of them should split. */
void sim_scale_want_splits(struct sim_node *n);
/* @origin was the first to apply a split. */
void sim_scale_split(const struct sim_replica *origin);
/* @origin has made the seed of @offshoot. */
void sim_scale_seeded(struct sim_replica *origin, uint32_t offshoot);

/* @s has opened in a running node. */
void sim_scale_opened(struct sim_replica *s);
/* Perhaps replace the list that the empty folder of @n has fetched by an older one. */
void sim_scale_age_list(struct sim_node *n);
/* For the defect SIM_SEEDS_AGAIN: will the start of the node of @offshoot seed it again? */
bool sim_scale_seed_replaces_log(const struct sim_replica *offshoot);

/* ---- sim_links.c: reports ---- */

void sim_links_start(struct sim *sim);
void sim_links_deinit(struct sim *sim);
/* roster_ops.send_report; @node is a sim_node. */
void sim_links_send_report(void *node, uint64_t node_id, struct bytes report);

/* ---- sim_check_scale.c: what must hold ---- */

/* The end of the log on @d. */
struct log_floor sim_disk_end(const struct sim_disk *d);
/* Check the open replica @s after a turn. */
void sim_scale_check_replica(struct sim_replica *s);
/* Check the end of the move of @group, after which its replica set is @set. */
void sim_scale_check_move(struct sim *sim, uint32_t group, const struct replica_set *set);
/* Check that the node of @s may delete it. */
void sim_scale_check_drop(const struct sim_replica *s);
/* Add the state of each open replica to the trace, to explain a failure. */
void sim_scale_trace_replicas(struct sim *sim);
/* What has not yet followed the placement, or NULL. */
const char *sim_scale_find_unsettled(struct sim *sim);

#endif
