/* A job is a pending command that runs scripts: EVAL and its variants, SCRIPT LOAD, or an EXEC that contains
 * one of them. Nobody knows in advance how long a script takes, and the event loop must not wait for it. So a
 * job is first tried with a small budget, and otherwise runs again from the start, in time slices.
 *
 *   QUICK ---it ends within half a millisecond, inside the group's evaluation--------------------> result
 *     |
 *     v too slow, too large, or it lists keys: the run is dropped, and the request pauses in its group
 *   QUEUED --> RUNNING: one slice in each turn, on a draft of the transaction
 *     ^          |
 *     |          v
 *     |        FINISHED ---nothing that the draft has read has changed: the group adopts it------> result
 *     |          |   \-----something has, but the job is short: it runs again without a pause----> result
 *     +----------+ something has, and the job is long
 *
 * redis_job_reset takes a job from any state back to QUICK. A job without keys has no group and no
 * transaction. If one of its scripts uses a key after all, the job starts again in the group of that key. */
#ifndef WB_NODE_REDIS_PORT_JOB_H
#define WB_NODE_REDIS_PORT_JOB_H

#include "node/redis_port/pending.h"
#include "node/redis_port/scripts/script.h"
#include "node/redis_port/walk.h"

/* What all jobs share. */
struct redis_jobs {
    struct redis_context *context;
    struct redis_walks *walks;    /* for SCAN and KEYS in scripts */
    struct script_engine *engine; /* for QUICK runs; it keeps their compiled scripts */
    struct list queued, running;  /* the jobs in these two states */
    unsigned running_n; /* RUNNING jobs, and FINISHED jobs whose draft is not yet adopted or dropped */
    uint64_t deadline_check_ms; /* when to check the deadlines of jobs without keys next */
    uint64_t log_second_ms;     /* rate limit of redis.log: log_lines are counted since this time */
    unsigned log_lines;
};

void redis_jobs_init(struct redis_jobs *jobs, struct redis_context *context, struct redis_walks *walks);
void redis_jobs_deinit(struct redis_jobs *jobs);
/* Start queued jobs, and run one slice of one job. */
void redis_jobs_turn(struct redis_jobs *jobs);
/* Return when the next turn is due, or UINT64_MAX. */
uint64_t redis_jobs_wake_ms(const struct redis_jobs *jobs);
/* End all queued and running jobs, because the node is stopping. */
void redis_jobs_stop(struct redis_jobs *jobs);
/* SCRIPT KILL: interrupt all running jobs of the struct redis_jobs @data. Returns false if none runs. */
bool redis_jobs_kill(void *data);

/* One run of a job, which composes the whole reply from the start. @t is NULL if the job has no keys. */
typedef enum status redis_job_function(struct redis_pending *p, struct transaction *t);

/* Start the transaction @p as a job. Call this instead of redis_pending_start, after setting the keys. */
void redis_job_start(struct redis_jobs *jobs, struct redis_pending *p, redis_job_function *function);
/* The group_evaluate function for a job. If a command has its own such function, as EXEC does, that function
 * must call either this one or redis_job_reset. */
enum status redis_job_evaluate(struct group_request *r, struct transaction *t);
/* Drop what @job has done so far. */
void redis_job_reset(struct redis_job *job);
/* Run one script, from within the job's function. If the script is cut off (see enum script_end), that
 * function must return STATUS_TOO_BIG at once. */
enum script_end redis_job_run_script(struct redis_job *job, struct script_call *call);

#endif
