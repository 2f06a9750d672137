/* What a group can see of the other groups of its node. The host (group_host.h) owns it. */
#ifndef WB_NODE_GROUP_SIBLINGS_H
#define WB_NODE_GROUP_SIBLINGS_H

#include <stdint.h>

#include "node/group/database/key_filter.h"
#include "proto/base/list.h"
#include "proto/limits.h"
#include "proto/maps/table_counts.h"
#include "proto/servers.h"

struct group_siblings {
    struct group_context *all[LIMIT_GROUPS]; /* by the number of the group */
    uint32_t n;               /* the present number of groups, also those that the node does not hold */
    struct list awake;        /* of group_context.awake_link: the groups that the next turn visits */
    bool woken;               /* a group has woken since the turn began its visits */
    uint64_t now_ms, wall_ms; /* of the last turn */
    uint64_t heartbeat_at_ms; /* when a connected group next sends the resting groups' heartbeats */
    uint64_t heard_ms;        /* see change_watch.h; 0: the node does not watch */
    uint64_t used_ms;         /* when a group last had a request for keys */
    bool watch_rests;         /* such requests must wait */
    bool lag_grew;            /* a group has found that its copies may be older than the lag says */
    /* Requests that have used a copy beyond its maximum age (age_wait.h), and the time of the last one. */
    uint64_t old_copies_used, old_copy_used_ms;
    const struct id_marks *young_ids; /* borrowed; see young_id_wait.h. NULL: all are young */
    struct key_filter filter;
    struct table_counts tables;
    struct servers servers; /* the node's list: what its replicas, flushes and peers know */
};

/* How many of the groups this node holds. */
uint32_t group_siblings_held(const struct group_siblings *groups);
/* The group of @key, by the groups that this node knows. */
uint32_t group_siblings_group_of(const struct group_siblings *groups, struct bytes key);
/* A group in whose name the node can ask the database; NULL: the node holds none that knows the cluster. */
struct group_context *group_siblings_claimed(const struct group_siblings *groups);
/* Stop using the key filter for all groups, or for those whose mappings are not of @generation. */
void group_siblings_uncover(struct group_siblings *groups);
void group_siblings_uncover_other_maps(struct group_siblings *groups, uint64_t generation);

#endif
