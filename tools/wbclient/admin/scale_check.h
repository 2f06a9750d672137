/* What speaks against scaling a cluster, judged by the statuses of its nodes. No node sees the clients of all
 * nodes, so wbclient makes these checks, not the leader of group 0. */
#ifndef WB_TOOLS_WBCLIENT_SCALE_CHECK_H
#define WB_TOOLS_WBCLIENT_SCALE_CHECK_H

#include "tools/wbclient/session.h"

struct scale_connections {
    uint32_t needed;
    uint32_t allowed; /* by PostgreSQL; 0: not known */
};
/* The connections to PostgreSQL, once the cluster has @groups groups and @new_nodes more nodes. */
struct scale_connections scale_check_connections(
    const struct wbcache_status *status, uint32_t groups, unsigned new_nodes);

/* Return the reasons against a placement with @groups groups and @new_nodes more nodes, as a JSON array of
 * sentences that the caller releases. With @force, only those that an operator cannot override. */
json_t *scale_check(const struct wbcache_status *status, uint32_t groups, unsigned new_nodes, bool force);
/* Print @reasons as one error. Returns the exit code, which is EXIT_DONE if there are none. */
int scale_check_report(struct session *s, const json_t *reasons);

#endif
