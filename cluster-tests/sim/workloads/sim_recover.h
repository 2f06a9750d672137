/* Runs with `wbclient recover`. They begin like those of sim_scale.h; a third of them never scale, and
 * another third never get a list of nodes. When that part has settled, a group loses its majority, and an
 * operator recovers the cluster with the product's rules.
 *
 * Acknowledged writes may then be lost, which sim_history.h does not allow. So this part has its own keys and
 * checks, and the others rest. In other runs these functions do nothing. */
#ifndef WB_SIM_RECOVER_H
#define WB_SIM_RECOVER_H

#include "cluster-tests/sim/workloads/sim_scale.h"
#include "raft/roster/roster_recovery.h"

enum { SIM_RECOVER_KEYS = 24, SIM_RESTARTS_MAX = 256, SIM_RECOVER_POINTS = 1024 };

struct sim_recover_write {
    struct list link; /* in sim_recover.writes */
    struct sim *sim;
    unsigned key;
    uint32_t group;
    struct log_floor at;      /* the index is 0 until the write is acknowledged */
    uint64_t earlier_version; /* the highest that was acknowledged for the key when this write began */
    struct group_request request;
    struct operation operation;
    struct operation_result result;
};

/* The new start of one group, judged by the disks and the database rather than by the plan. */
struct sim_restart {
    uint32_t group;
    uint64_t seeder_id;
    struct log_floor floor;
    struct log_floor kept; /* the writes up to here must survive; zero: none */
};

struct sim_recover {
    bool begun;
    struct node_ids lost;

    /* sim_recover.c */
    struct cluster_nodes file;                /* the founders */
    uint64_t planned_version;                 /* of the list that the last plan has made */
    unsigned key_step;                        /* 2: half of the keys rest, so that a loss stays visible */
    uint64_t changed_us[SIM_GROUPS_MAX];      /* when the fence row last changed */
    uint64_t seeded_versions[SIM_NODES_MAX];  /* as node_recovery.seeded_version ... */
    uint64_t seeded_processes[SIM_NODES_MAX]; /* ... of this process */

    /* sim_recover_check.c */
    char names[SIM_RECOVER_KEYS][SIM_KEY_BYTES];
    uint64_t acknowledged[SIM_RECOVER_KEYS], flushed[SIM_RECOVER_KEYS]; /* the highest versions */
    struct list writes;
    struct sim_restart restarts[SIM_RESTARTS_MAX];
    unsigned n_restarts;
    struct log_floor splits[SIM_GROUPS_MAX];           /* the entry at which each offshoot has split off */
    uint64_t forgotten[SIM_NODES_MAX][SIM_GROUPS_MAX]; /* the last index of a folder lost since the plan */
    uint64_t list_version;                             /* the newest before the first recovery */
    bool was_placed;
    struct sim_recover_point {
        uint64_t index, state_hash;
    } points[SIM_GROUPS_MAX][SIM_RECOVER_POINTS]; /* by index */
};

/* ---- sim_recover.c: what happens ---- */

/* Call it after sim_scale_start. */
void sim_recover_start(struct sim *sim);
/* Call it when the cluster has settled. */
void sim_recover_run(struct sim *sim);
void sim_recover_deinit(struct sim *sim);
static inline bool sim_recover_has_begun(const struct sim *sim)
{
    return sim->recover != NULL && sim->recover->begun;
}
/* Once it has begun, these take the place of the node's own functions. */
void sim_recover_apply(struct sim_replica *s, uint64_t index, struct bytes entry);
void sim_recover_turn(struct sim_node *n);

/* ---- sim_recover_check.c: what must hold ---- */

/* Write @key at the leader @s. */
void sim_recover_write(struct sim_replica *s, unsigned key);
/* fake_db.on_commit; @data is the sim. */
void sim_recover_check_commit(void *data, const struct fake_commit *commit);
/* The fence row of @group has changed. */
void sim_recover_note_fence(struct sim *sim, uint32_t group);
/* The folder of @n is about to be wiped. */
void sim_recover_note_wipe(struct sim_node *n);
/* @plan is about to be accepted. */
void sim_recover_check_plan(struct sim *sim, const struct recovery *plan);
/* @s has applied an entry. */
void sim_recover_check_state(const struct sim_replica *s);
/* @n, which is not lost, has a new list. */
void sim_recover_check_list(const struct sim_node *n);
/* Check @n after a turn. */
void sim_recover_check_node(const struct sim_node *n);
/* What has not yet recovered, or NULL. */
const char *sim_recover_find_unsettled(struct sim *sim);
void sim_recover_compare(struct sim *sim);

/* ---- sim_recover_defects.c: each breaks one rule of a recovery ---- */

void sim_recover_set_defect(enum sim_defect defect);
void sim_recover_spoil_view(
    const struct cluster_nodes *list, const struct node_ids *lost, struct recovery_view *view);
void sim_recover_spoil_plan(const struct recovery_view *view, struct recovery *plan);
/* The number of groups by which the seed of @group is made from @state, if @groups exist. */
uint32_t sim_recover_spoil_groups(const struct state *state, uint32_t group, uint32_t groups);

#endif
