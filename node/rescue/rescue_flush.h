/* Run the flushes of a rescue's groups, until PostgreSQL has every key or refuses it. This blocks. */
#ifndef WB_NODE_RESCUE_FLUSH_H
#define WB_NODE_RESCUE_FLUSH_H

#include "flush/pg/flush/pg_flusher.h"
#include "node/group/group_host.h"
#include "node/rescue/rescue_log.h"

/* Flush the @n groups of @logs, and print the progress. @flusher is the configuration for all their flushers,
 * except for `group` and `slots`. False: the rescue gave up, and @errmsg says why. The groups are added to
 * the empty @host, which must outlive them. */
bool rescue_flush(struct group_host *host, struct rescue_log **logs, uint32_t n,
    const struct fence_survey *survey, struct pg_flusher_config flusher, unsigned connections, char *errmsg,
    size_t len);
/* Will rescue_flush lead the group of @log, and so fence its old nodes? */
bool rescue_flush_is_needed(const struct rescue_log *log, const struct fence_survey *survey);

#endif
