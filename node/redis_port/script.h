/* EVAL, EVALSHA, their read-only variants, and SCRIPT LOAD: finds the script, its keys and its arguments, and
 * runs it as a job. */
#ifndef WB_NODE_REDIS_PORT_SCRIPT_H
#define WB_NODE_REDIS_PORT_SCRIPT_H

#include "node/redis_port/job.h"

void redis_dispatch_script(
    struct redis_pendings *pendings, struct redis_jobs *jobs, struct redis_dispatch *d);
/* Run the script command @q, which MULTI has queued, from within the job of the EXEC @p. */
enum status redis_run_queued_script(
    struct redis_pending *p, const struct redis_queued *q, struct transaction *t, struct resp_writer *w);

#endif
