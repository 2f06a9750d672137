/* The parts of a group. Only group.c, group_apply.c and group_host.c, which connect the parts, and tests
 * include this. README.md shows the layers. */
#ifndef WB_NODE_GROUP_PRIVATE_H
#define WB_NODE_GROUP_PRIVATE_H

#include "node/group/admin/admin.h"
#include "node/group/admin/replica_compare.h"
#include "node/group/admin/split.h"
#include "node/group/collections/corrections.h"
#include "node/group/collections/large_repair.h"
#include "node/group/collections/large_sweep.h"
#include "node/group/collections/large_trees.h"
#include "node/group/collections/preload.h"
#include "node/group/database/flush_driver.h"
#include "node/group/database/invalidation.h"
#include "node/group/database/read_through.h"
#include "node/group/database/reload.h"
#include "node/group/group_host.h"
#include "node/group/requests/evaluator.h"
#include "node/group/requests/listing/scan.h"

struct group {
    struct group_context context;

    struct request_queue queue;
    struct request_order order;
    struct flush_waiters flush_waiters;
    struct flush_rounds rounds;
    struct open_entry entry;
    struct evaluator evaluator;
    struct scans scans;

    struct flush_driver flush;
    struct read_through read_through;
    struct reloads reloads;
    struct invalidation invalidation;
    struct expiry expiry;
    struct collection_loads collection_loads;
    struct corrections corrections;
    struct preload preload;
    struct large_trees trees;
    struct large_repair repair;
    struct large_sweep sweep;

    struct admin admin;
    struct cluster_commands cluster;
    struct replica_compare compare;
    struct splitter splitter;

    struct state_restore *restoring; /* reads a snapshot; NULL: none does */
    struct state_restore *restored;  /* holds a replaced state until it is freed; NULL: none does */

    struct group_host *host;           /* NULL: the group has none, as in unit tests */
    uint64_t memory_counted;           /* its part of host->memory */
    struct arena apply_arena;          /* the decoded entry that applies */
    uint32_t limits_proposed_at_level; /* in this term; 0: not yet */
    uint64_t clock_wait_end_ms;
    uint64_t writes_applied, evicted;
};

/* Bring the group's part of host->memory up to date. */
void group_count_memory(struct group *group);
/* Apply a Rewind to a batch that outruns a recovered group: see state_recovery.h. */
void group_drop_outrun_keys(struct group *group, uint64_t last_batch);

#endif
