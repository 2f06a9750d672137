/* The rules of `wbclient recover`: they make a list of members (cluster_nodes.h) without the lost nodes, in
 * which each group that cannot elect a leader any more has a new replica set.
 *
 * Such a replica set has a floor far above all known terms and indexes, so no version, session or batch id is
 * used twice, and the fence shuts old leaders out. The replica set names a seeder: the node with the best
 * log. The seeder gives its replica a snapshot at the floor (node/state/state_recovery.h). By the floor, only
 * the seeder can then be elected, and the other voters get the snapshot from it.
 *
 * The list goes through the log of group 0 if that group has a leader. If group 0 needs a new start itself,
 * the list gets a much higher version, spreads with the nodes' reports, and becomes part of the seed.
 *
 * A cluster that was never scaled stays so: its list has replica sets only until the recovery has ended. If
 * its nodes came from their configuration files, this is its first list. Pure. */
#ifndef WB_PROTO_RECOVERY_H
#define WB_PROTO_RECOVERY_H

#include "proto/cluster/cluster_nodes_change.h"
#include "proto/cluster/report.h"

/* How far a new floor and a new list are above all that is known. The lost nodes may have gone further, and
 * so may a rescue (node/rescue/rescue_log.c) that has begun since the fence rows were read. */
#define RECOVERY_FLOOR_INDEX_GAP (UINT64_C(1) << 33)
enum { RECOVERY_FLOOR_TERM_GAP = 1 << 22, RECOVERY_LIST_VERSION_GAP = 1 << 20 };

/* A node that answers. */
struct recovery_node {
    uint64_t id;
    bool able;     /* it may vote: its folder was not emptied */
    bool is_fresh; /* it may have started a moment ago, and not all nodes may have met it yet */
    uint64_t list_version;
    const struct group_report *held;
    uint32_t n_held;
};

enum recovery_fence_use {
    RECOVERY_FENCE_SILENT,  /* the row has stayed the same for recovery_view.silence_ms */
    RECOVERY_FENCE_WATCHED, /* it is too early to tell */
    RECOVERY_FENCE_IN_USE,  /* a leader writes to the row */
};

/* A group's fence row in the database. */
struct recovery_fence {
    uint64_t term, last_batch;
    uint64_t fresh_as_of_ms; /* 0: not known */
    bool has_progress;       /* the replica set has the record of last_batch (progress.h) */
    enum recovery_fence_use use;
};

struct recovery_view {
    uint64_t self_id;
    struct recovery_node nodes[LIMIT_NODES]; /* including self_id */
    unsigned n_nodes;
    uint32_t born;   /* the number of groups at the cluster's birth */
    uint32_t level;  /* the highest feature level that a node has reached */
    uint64_t old_id; /* a node that answers, but cannot run LEVEL_UNPLACED_RECOVERY; 0: none */
    uint32_t groups; /* the highest number that the list, a node or the database knows */
    struct recovery_fence fences[LIMIT_GROUPS];
    /* Any leader changes its fence row within this time. It must be longer than a node's report counts (3 s),
     * so that the reports are from after the last write. */
    uint64_t silence_ms;
    uint8_t cluster_id[CLUSTER_ID_BYTES];
    uint64_t version_base;
};

struct recovered_group {
    uint32_t group;
    uint64_t survivor_id; /* the node with the best log; 0: no node that may vote has one */
    bool keeps_log;       /* false: there is none, or the database may have newer rows than that log */
    /* The survivor has not applied a split of the group, but may have it later in its log. If not, the seed
     * has no keys. */
    bool may_lack_split;
    bool is_behind; /* of the log, only the keys are kept that the database is known to lack */
    uint64_t fresh_as_of_ms;
};

struct recovery {
    uint64_t ask_id; /* not 0: only that node may decide, so that two nodes never make different lists */
    struct recovered_group groups[LIMIT_GROUPS]; /* in ascending order */
    uint32_t n_groups;
    struct cluster_nodes next;
    char why[LIMIT_REFUSAL_BYTES];
};

/* Decide on the loss of the nodes @lost, which is unchecked input. UNCHANGED: the request was repeated, or
 * out->ask_id is set. */
enum cluster_nodes_verdict recovery_plan(const struct cluster_nodes *m, const struct node_ids *lost,
    const struct recovery_view *view, struct recovery *out);

extern const char recovery_no_folder_text[];

static inline bool recovery_restarts_first_group(const struct recovery *plan)
{
    return plan->n_groups > 0 && plan->groups[0].group == 0;
}

#endif
