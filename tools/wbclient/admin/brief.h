/* The brief form of `status`, `top` and `upgrade` for a large cluster: only nodes and groups with a problem
 * get a line, and the others are summed up. */
#ifndef WB_TOOLS_WBCLIENT_BRIEF_H
#define WB_TOOLS_WBCLIENT_BRIEF_H

#include "proto/problems/problems.h"
#include "rpc/client/wbcache.h"

/* What gets no line. Zero hides nothing. */
struct brief {
    bool hides_node[LIMIT_NODES]; /* by index into status->nodes */
    bool hides_group[LIMIT_GROUPS];
    unsigned hidden_nodes, hidden_groups;
};

/* Is the cluster large enough for the brief form? */
bool brief_suits(const struct wbcache_status *status);
/* Hide all but a few nodes and groups, those with the worst of @problems. Notes do not count. */
void brief_choose(const struct wbcache_status *status, const struct problems *problems, struct brief *out);

static inline bool brief_hides_node(const struct brief *b, size_t node)
{
    return node < LIMIT_NODES && b->hides_node[node];
}

static inline bool brief_hides_group(const struct brief *b, uint32_t group)
{
    return group < LIMIT_GROUPS && b->hides_group[group];
}

/* Append a sentence that sums up the hidden nodes, or the hidden groups. At least one must be hidden. */
void brief_write_nodes(const struct brief *b, const struct wbcache_status *status, struct buf *out);
void brief_write_groups(const struct brief *b, const struct wbcache_status *status, struct buf *out);

#endif
