/* Run the flushes of a rescue's groups, until PostgreSQL has every key or refuses it. A shell: it blocks. */
#ifndef WB_NODE_RESCUE_FLUSH_H
#define WB_NODE_RESCUE_FLUSH_H

#include "flush/pg/flush/pg_flusher.h"
#include "node/rescue/rescue_log.h"

/* @logs has one for each of the @n groups. @flusher is the configuration of each one's flusher, but for
 * `group` and `slots`. Prints its progress. False: it gave up, and @errmsg says why. */
bool rescue_flush(struct rescue_log **logs, uint32_t n, const struct fence_survey *survey,
    struct pg_flusher_config flusher, unsigned connections, char *errmsg, size_t len);

#endif
