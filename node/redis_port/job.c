#include "node/redis_port/job.h"

#include <string.h>

#include "node/redis_port/relay/envelope.h"
#include "node/redis_port/fiber.h"
#include "node/redis_port/scan.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"

enum {
    /* The limits of a QUICK run. Most of the memory is for compiled scripts. */
    QUICK_US = 500,
    QUICK_MEMORY_BYTES = 8 * 1024 * 1024,
    QUICK_BLOCK_BYTES = 256 * 1024,
    LITTLE_WORK_POLLS = 200, /* see job_has_failed_late */
    SLICE_US = 200,
    /* Until a job has used EAGER_US of processor time, it may have a slice in every turn. After that it must
     * rest between slices, so that all such jobs together get 1 / REST_FACTOR of the time. */
    EAGER_US = 20 * 1000,
    REST_FACTOR = 20,
    REPEATED_FAILURE_FACTOR = 16, /* see delay_failed_job */
    /* If a job's draft has read a key that has changed since, and the job took at most this long, the job
     * runs again in one piece, with a budget of 2 * SHORT_US. */
    SHORT_US = 5 * 1000,
    RUNNING_MAX = 4,
    /* What a microsecond of a script adds to transaction_work or, without keys, to local_work. */
    WORK_BYTES_PER_US = 4096,
    LOCAL_WORK_PER_US = 10,
    LOG_BYTES_MAX = 16 * 1024,
    LOG_LINES_PER_SECOND = 100,
};

enum redis_job_state { JOB_QUICK, JOB_QUEUED, JOB_RUNNING, JOB_FINISHED };

/* Lives in the request's arena. */
struct redis_job {
    struct redis_jobs *all;
    struct redis_pending *p;
    redis_job_function *function;
    enum redis_job_state state;
    struct list link;      /* in redis_jobs.queued or redis_jobs.running */
    bool holds_connection; /* the job is counted in redis_conn.run_alone */
    bool holds_place;      /* the job is counted in redis_jobs.running_n */
    /* Why the script must stop at its next poll: KILLED by SCRIPT KILL, or DROPPED by redis_job_reset. */
    enum { JOB_GOES_ON, JOB_KILLED, JOB_DROPPED } stop;
    uint32_t declared_keys;
    uint64_t first_time_us; /* the reply to the first TIME; 0: no script has asked */

    /* The newest run. */
    struct script_engine *engine;
    enum script_end end;
    enum status status;
    bool time_read;
    uint64_t polls;
    uint64_t began_cpu_us; /* the thread's processor time at the start of the run, or of the slice */
    uint64_t budget_us;    /* the processor time that is allowed after began_cpu_us */
    uint64_t check_us;     /* by job_clock_us, the earliest that the budget can run out; 0: no poll yet */
    struct buf log;        /* the lines of redis.log, each as a byte with the level, the text, and a NUL */
    struct job_refusals {  /* the commands that were refused for their size, of which the first is logged */
        uint32_t n;
        const struct redis_command *command;
        struct buf key, reply;
    } too_big;

    /* From RUNNING on. */
    struct fiber *fiber; /* NULL once the job's function has returned */
    struct transaction *draft;
    struct user user;  /* a copy, because a reload must not change the rights in the middle of a script */
    uint64_t cpu_us;   /* the sum of all slices */
    uint64_t pause_ms; /* how long the script has asked to wait after this slice */
    uint64_t due_ms;   /* when the next slice may run, or the result may be delivered */
};

static void job_move(struct redis_job *job, enum redis_job_state from, enum redis_job_state to)
{
    CHECK(job->state == from);
    job->state = to;
}

static bool job_has_keys(const struct redis_job *job)
{
    return redis_pending_key_count(job->p) > 0;
}

static uint64_t job_clock_us(void)
{
    return clock_boot_ns() / 1000;
}

static uint64_t job_cpu_clock_us(void)
{
    return clock_thread_ns() / 1000;
}

/* ---- What scripts see of the port ---- */

/* The budget is in processor time, so that a quick script is not queued behind long ones merely because the
 * process was descheduled. The processor clock is slow to read, so it is read only when the boot clock says
 * that the budget may be spent. */
static bool job_budget_is_spent(struct redis_job *job)
{
    uint64_t now_us = job_clock_us();
    if (job->check_us == 0) { /* start measuring at the first poll: most scripts end before it */
        job->began_cpu_us = job_cpu_clock_us();
        job->check_us = now_us + job->budget_us;
    }
    if (now_us < job->check_us) {
        return false;
    }
    uint64_t used_us = job_cpu_clock_us() - job->began_cpu_us;
    job->check_us = now_us + (used_us < job->budget_us ? job->budget_us - used_us : 0);
    return used_us >= job->budget_us;
}

/* End the slice, and wait for the next one, at least @pause_ms. Returns whether the script may go on. */
static bool suspend_job(struct redis_job *job, uint64_t pause_ms)
{
    job->pause_ms = pause_ms;
    fiber_yield(job->fiber);
    return job->stop == JOB_GOES_ON && job->cpu_us < job->all->context->config.script_ms * UINT64_C(1000);
}

/* Return whether the script may go on. When the budget is spent, a run in one piece is interrupted, and a run
 * in slices is suspended here until its next slice. */
static bool poll_job(void *data)
{
    struct redis_job *job = data;
    job->polls++;
    if (!job_budget_is_spent(job)) {
        return true;
    }
    return job->fiber != NULL && suspend_job(job, 0);
}

static const struct user *job_user(void *data)
{
    struct redis_job *job = data;
    return job->fiber != NULL ? &job->user : redis_user(job->all->context, job->p->d.conn->client);
}

/* The time for TIME. A script may build a key name from the time. If that key must be loaded, the script runs
 * again; with a new time, it would ask for yet another key, and so on for ever. So once the job has added a
 * key, the first TIME of each run repeats the earlier reply. */
static uint64_t job_wall_us(void *data)
{
    struct redis_job *job = data;
    uint64_t now_us = redis_view_get(job->p->d.view)->now_us;
    if (job->time_read) {
        return now_us;
    }
    job->time_read = true;
    if (job->first_time_us == 0 || redis_pending_key_count(job->p) == job->declared_keys) {
        job->first_time_us = now_us;
    }
    return job->first_time_us;
}

/* Keep a line of redis.log until the job ends. Writing it now would repeat it whenever a run is dropped. */
static void keep_job_log_line(void *data, enum script_log_level level, struct bytes text)
{
    struct buf *log = &((struct redis_job *)data)->log;
    if (log->len < LOG_BYTES_MAX) {
        buf_append_u8(log, (uint8_t)level);
        buf_append(log, text.data, text.len);
        buf_append_u8(log, '\0');
    }
}

/* Like the lines of redis.log, refusals count only if their run is the last one. */
static void note_job_refusal(
    void *data, const struct redis_command *command, struct bytes key, struct bytes reply)
{
    struct job_refusals *refusals = &((struct redis_job *)data)->too_big;
    if (refusals->n++ == 0) {
        refusals->command = command;
        buf_clear(&refusals->key);
        buf_append(&refusals->key, key.data, key.len < LIMIT_KEY_BYTES ? key.len : LIMIT_KEY_BYTES);
        buf_clear(&refusals->reply);
        buf_append(&refusals->reply, reply.data, reply.len);
    }
}

static void note_first_job_key(void *data, struct bytes key)
{
    struct redis_pending *p = ((struct redis_job *)data)->p;
    p->key = bytes_of(memcpy(arena_alloc(&p->d.request->arena, key.len + 1), key.data, key.len), key.len);
}

static void begin_running_job(struct redis_jobs *jobs, struct redis_job *job);

/* A listing has only writes that have applied, so it must wait for the earlier commands of the connection.
 * Returns whether the script may go on. */
static bool await_earlier_commands(struct redis_job *job)
{
    struct redis_conn *c = job->p->d.conn;
    while (c->walking || c->pending.next != &job->p->conn_link) {
        struct redis_job *first = list_entry(c->pending.next, struct redis_pending, conn_link)->job;
        if (first != NULL && first->state == JOB_QUEUED) {
            begin_running_job(job->all, first); /* all places may belong to jobs that wait here */
        }
        if (!suspend_job(job, 1)) {
            return false;
        }
    }
    return true;
}

/* A listing waits for the database, so only a run in slices can have one. */
static bool list_keys_for_job(void *data, const struct redis_queued *command, struct resp_writer *out)
{
    struct redis_job *job = data;
    const struct redis_dispatch *d = &job->p->d;
    if (d->context->map.groups > 1) {
        resp_error(
            out, "ERR This Redis command is not allowed from script, except in a cluster with groups = 1");
        return true;
    }
    if (job->fiber == NULL || !await_earlier_commands(job)) {
        return false;
    }
    if (!job_has_keys(job) && redis_defer_if_round_is_over(d)) { /* an earlier write may be deferred */
        d->request->not_run = true;
        return false;
    }
    struct redis_script_listing *listing =
        redis_script_listing_start(job->all->walks, d, command, job->draft, &job->due_ms);
    bool goes_on = true;
    while (goes_on && !listing->done) {
        goes_on = suspend_job(job, d->context->config.request_timeout_ms);
    }
    if (listing->request.not_run && !job_has_keys(job)) {
        d->request->not_run = true; /* no group would notice that this node has ceased to lead */
    }
    buf_append(out->out, listing->request.reply.data, listing->request.reply.len);
    goes_on = goes_on && listing->request.reply.len > 0 && !d->request->not_run;
    redis_script_listing_release(listing);
    return goes_on;
}

static const struct script_host job_host = {.poll = poll_job,
    .user = job_user,
    .now_us = job_wall_us,
    .log = keep_job_log_line,
    .needs_group = note_first_job_key,
    .list_keys = list_keys_for_job,
    .too_big = note_job_refusal};

static enum log_level job_log_level(enum script_log_level level)
{
    switch (level) {
    case SCRIPT_LOG_WARNING:
        return LOG_WARN;
    case SCRIPT_LOG_NOTICE:
        return LOG_INFO;
    default:
        return LOG_DEBUG;
    }
}

static void write_job_log(struct redis_job *job)
{
    struct redis_jobs *jobs = job->all;
    const struct redis_context *context = jobs->context;
    if (context->now_ms >= jobs->log_second_ms + 1000) {
        jobs->log_second_ms = context->now_ms;
        jobs->log_lines = 0;
    }
    for (size_t at = 0; at < job->log.len && jobs->log_lines < LOG_LINES_PER_SECOND;) {
        const char *text = (const char *)job->log.data + at + 1;
        log_line(context->config.logger, job_log_level(job->log.data[at]), "script-log", "text=\"%s\"", text);
        jobs->log_lines++;
        at += strlen(text) + 2;
    }
}

/* ---- One run ---- */

static size_t job_memory_bytes(const struct redis_job *job)
{
    size_t most = job->all->context->config.script_bytes_max;
    return most > 0 ? most : SCRIPT_MEMORY_BYTES;
}

static const char *explain_job_end(const struct redis_job *job)
{
    switch (job->end) {
    case SCRIPT_INTERRUPTED:
        return job->stop == JOB_KILLED
                   ? "ERR Script killed by user with SCRIPT KILL; nothing was done"
                   : "ERR the script ran for longer than redis.script_ms allows; nothing was done";
    case SCRIPT_NO_MEMORY:
        if (job_memory_bytes(job) < SCRIPT_MEMORY_BYTES) {
            return "ERR the script needs too much memory: a third of limits.client_bytes is possible, which "
                   "follows the node's memory; nothing was done";
        }
        return "ERR the script needs too much memory: at most 64 MiB are possible, 16 MiB in one string, "
               "table or command; nothing was done";
    case SCRIPT_TOO_MANY_KEYS:
        return "ERR the script uses too many keys: at most 65536 are possible, and 32 MiB of keys outside "
               "KEYS in all scripts of a group; nothing was done";
    default:
        return NULL;
    }
}

enum script_end redis_job_run_script(struct redis_job *job, struct script_call *call)
{
    call->host = &job_host;
    call->data = job;
    call->slot =
        redis_any_keys_fit(job->all->context, job->p->d.conn->client) ? SCRIPT_ANY_SLOT : job->p->slot;
    /* An EXEC may have thousands of scripts that are each too short to poll, so poll between them. */
    bool in_exec = job->p->d.command->script == REDIS_NO_SCRIPT;
    if (in_exec && !poll_job(job)) {
        job->end = SCRIPT_INTERRUPTED;
    } else {
        job->end = script_run(job->engine, call);
    }
    return job->end;
}

/* Run the job's function. If @engine is NULL, the run gets an engine of its own, with the full limits. */
static void run_job(struct redis_job *job, struct transaction *t, struct script_engine *engine)
{
    struct script_engine *own = NULL;
    if (engine == NULL) {
        own = script_engine_create(job_memory_bytes(job), SCRIPT_BLOCK_BYTES);
        engine = own;
    }
    job->engine = engine;
    job->end = SCRIPT_DONE;
    job->p->error = NULL;
    job->time_read = false;
    job->polls = 0;
    job->too_big.n = 0;
    buf_clear(&job->log);
    job->status = job->function(job->p, t);
    script_engine_destroy(own);
}

/* Run the job in one piece. Returns false if it needs more than @budget_us, or more memory than it has. */
static bool try_job_at_once(
    struct redis_job *job, struct transaction *t, struct script_engine *engine, uint64_t budget_us)
{
    job->check_us = 0;
    job->budget_us = budget_us;
    run_job(job, t, engine);
    uint64_t used_us = 1;
    if (job->check_us != 0) {
        used_us += job_cpu_clock_us() - job->began_cpu_us;
    }
    if (t != NULL) {
        transaction_add_work(t, used_us * WORK_BYTES_PER_US);
    } else {
        job->all->context->local_work += used_us * LOCAL_WORK_PER_US;
    }
    return job->end != SCRIPT_INTERRUPTED && job->end != SCRIPT_NO_MEMORY;
}

/* Return whether the job has replied with an error after much work. An error after little work is an ordinary
 * reply. The work is measured in polls, which unlike the time do not depend on the machine's load. */
static bool job_has_failed_late(const struct redis_job *job)
{
    return job->polls > LITTLE_WORK_POLLS &&
           bytes_begin_with(buf_bytes(&job->p->d.request->reply), bytes_from_text("-"));
}

static bool try_job_quickly(struct redis_job *job, struct transaction *t)
{
    const struct resp_request *request = job->p->d.request;
    for (uint32_t i = 0; i < request->n; i++) {
        if (request->args[i].len > QUICK_BLOCK_BYTES / 2) {
            return false; /* the shared engine could run out of memory, and lose its compiled scripts */
        }
    }
    /* Do not accept a late failure, such as the stack overflow of an endless recursion, even within the
     * budget. The job then runs again in slices, where delay_failed_job slows its client down. */
    return try_job_at_once(job, t, job->all->engine, QUICK_US) && !job_has_failed_late(job);
}

/* Has a script used keys that it could not use in a cluster of several groups? The front checks only the
 * declared keys. */
static bool job_has_added_other_slots(const struct redis_job *job)
{
    const struct group_request *r = &job->p->r;
    if (r->n == job->declared_keys) {
        return false;
    }
    uint16_t slot = slot_of(r->keys[0]);
    for (uint32_t i = 1; i < r->n; i++) {
        if (slot_of(r->keys[i]) != slot) {
            return true;
        }
    }
    return job->declared_keys == 0;
}

static enum status job_result(struct redis_job *job)
{
    struct redis_envelope *envelope = redis_envelope_of(&job->p->d);
    if (envelope != NULL && redis_any_keys_fit(job->all->context, job->p->d.conn->client)) {
        envelope->cross_slot = job_has_added_other_slots(job);
    }
    if (job->p->r.n != job->declared_keys) {
        job->p->d.conn->adds_keys = true;
    }
    if (explain_job_end(job) != NULL) {
        job->p->error = explain_job_end(job);
    }
    job->status = redis_pending_count_reply(job->p, job->status); /* this may drop the reply */
    return job->status;
}

static void queue_job(struct redis_job *job)
{
    buf_clear(&job->log);
    buf_deinit(&job->p->d.request->reply);
    job_move(job, JOB_QUICK, JOB_QUEUED);
    list_push_back(&job->all->queued, &job->link);
}

static void release_job_place(struct redis_job *job)
{
    if (job->holds_place) {
        job->holds_place = false;
        job->all->running_n--;
    }
}

static void release_job_connection(struct redis_job *job)
{
    if (job->holds_connection) {
        job->holds_connection = false;
        job->p->d.conn->run_alone--;
    }
}

void redis_job_reset(struct redis_job *job)
{
    if (job->state != JOB_QUICK) {
        job->stop = JOB_DROPPED;
        if (job->fiber != NULL) {
            /* Resume the suspended script: its poll sees JOB_DROPPED, and the fiber ends. */
            bool returned = fiber_run(job->fiber);
            CHECK(returned);
        }
        transaction_draft_destroy(job->draft);
        user_deinit(&job->user);
        release_job_place(job);
        list_remove(&job->link);
        job->fiber = NULL;
        job->draft = NULL;
        job->user = (struct user){0};
        job->stop = JOB_GOES_ON;
        job->state = JOB_QUICK;
    }
    job->too_big.n = 0;
    buf_clear(&job->log);
}

static void end_job(struct redis_job *job)
{
    struct redis_pending *p = job->p;
    /* Write the lines of redis.log only if the last run is complete, and the command ends with that run's
     * status (and not with a timeout, for example). */
    if (job->log.len > 0 && job->state != JOB_RUNNING && p->r.status == job->status) {
        write_job_log(job);
    }
    struct job_refusals *refusals = &job->too_big;
    if (refusals->n > 0 && (p->r.status == STATUS_OK || job->end == SCRIPT_REFUSED)) {
        p->too_big += p->r.status == STATUS_OK ? refusals->n : 0;
        redis_meter_log_too_big(
            p->d.meter, refusals->command, buf_bytes(&refusals->key), buf_bytes(&refusals->reply));
    }
    redis_job_reset(job);
    buf_deinit(&refusals->key);
    buf_deinit(&refusals->reply);
    buf_deinit(&job->log);
    release_job_connection(job);
    p->d.conn->jobs--;
}

/* ---- Jobs with keys ---- */

enum status redis_job_evaluate(struct group_request *r, struct transaction *t)
{
    struct redis_job *job = redis_pending_of(r)->job;
    bool done = false;
    if (job->state == JOB_FINISHED) {
        release_job_place(job);
        /* Check the draft's reads even if the script has hit a limit. Wrong values, such as those of keys
         * that were not loaded yet, may be the cause, and then the job must run again. */
        bool killed = job->stop == JOB_KILLED && job->end == SCRIPT_INTERRUPTED;
        if (killed || transaction_adopt(t, job->draft)) {
            return job_result(job);
        }
        bool is_short = job->cpu_us <= SHORT_US;
        redis_job_reset(job);
        if (is_short) {
            done = try_job_at_once(job, t, NULL, 2 * SHORT_US);
        }
    } else if (job->state == JOB_QUICK) {
        done = try_job_quickly(job, t);
    }
    if (done || transaction_lacks_keys(t)) {
        return job_result(job);
    }
    if (job->all->context->closing) {
        return STATUS_SHUTTING_DOWN;
    }
    if (job->state == JOB_QUICK) {
        queue_job(job);
    }
    return transaction_pause(t);
}

/* ---- Jobs without keys ---- */

/* Reply, or, if a script has used a key, start again in the group of that key. */
static void conclude_keyless_job(struct redis_job *job)
{
    struct redis_pending *p = job->p;
    if (job->end != SCRIPT_NEEDS_GROUP) {
        redis_pending_finish(p, job_result(job), NULL);
        return;
    }
    if (p->d.conn->client->plain && p->d.context->map.groups > 1) {
        p->error = "ERR the script uses a key, but names none in KEYS: name one of the same slot, or use a "
                   "cluster with groups = 1; nothing was done";
        redis_pending_finish(p, STATUS_TOO_BIG, NULL);
        return;
    }
    redis_job_reset(job);
    release_job_connection(job);
    redis_conn_resume(p->d.conn);
    redis_pending_set_keys(p, &(struct redis_key_use){.key = p->key, .blind = true}, 1);
    p->slot = slot_of(p->key);
    p->group = slot_map_group(p->d.context->map, p->slot);
    p->logged_key = &p->key;
    redis_pending_start(p);
}

static void time_out_keyless_job(struct redis_job *job)
{
    redis_pending_finish(job->p, STATUS_TIMEOUT, group_paused_too_long);
}

void redis_job_start(struct redis_jobs *jobs, struct redis_pending *p, redis_job_function *function)
{
    static const struct redis_job_events events = {.rejected = redis_job_reset, .ended = end_job};
    struct redis_job *job = arena_alloc(&p->d.request->arena, sizeof *job);
    *job = (struct redis_job){
        .all = jobs, .p = p, .function = function, .declared_keys = redis_pending_key_count(p)};
    list_init(&job->link);
    p->d.conn->jobs++;
    redis_pending_set_job(p, job, &events);
    if (job_has_keys(job)) {
        redis_pending_start(p);
    } else if (p->d.context->closing) {
        redis_pending_finish(p, STATUS_SHUTTING_DOWN, NULL);
    } else if (p->r.deadline_ms <= p->d.context->now_ms) {
        time_out_keyless_job(job);
    } else if (try_job_quickly(job, NULL)) {
        conclude_keyless_job(job);
    } else {
        job->holds_connection = true;
        p->d.conn->run_alone++;
        queue_job(job);
    }
}

/* ---- Slices ---- */

static void run_job_in_fiber(void *data)
{
    struct redis_job *job = data;
    job->end = SCRIPT_INTERRUPTED;
    job->status = STATUS_TOO_BIG;
    if (job->stop == JOB_GOES_ON) {
        run_job(job, job->draft, NULL);
    }
}

static void begin_running_job(struct redis_jobs *jobs, struct redis_job *job)
{
    list_remove(&job->link);
    list_push_back(&jobs->running, &job->link);
    jobs->running_n++;
    job->holds_place = true;
    const struct user *user = job_user(job);
    if (user != NULL) {
        user_copy(&job->user, user);
    }
    job_move(job, JOB_QUEUED, JOB_RUNNING);
    if (job_has_keys(job)) {
        job->draft = transaction_draft_create(&job->p->r);
    }
    job->fiber = fiber_create(run_job_in_fiber, job);
    job->cpu_us = 0;
    job->due_ms = 0;
}

/* Return how long a job must rest after @cpu_us of work. */
static uint64_t job_rest_ms(const struct redis_jobs *jobs, uint64_t cpu_us)
{
    return (cpu_us * REST_FACTOR * jobs->running_n + 999) / 1000;
}

/* Hold back the error of a failed job, for longer if the connection's previous job has failed too. This keeps
 * a client that retries a bad script in a loop from using much processor time. */
static void delay_failed_job(struct redis_job *job)
{
    struct redis_conn *c = job->p->d.conn;
    bool failed = job->stop != JOB_KILLED && job->end != SCRIPT_NEEDS_GROUP &&
                  (job->status != STATUS_OK || job_has_failed_late(job)) &&
                  (job->draft == NULL || !transaction_draft_lacks_rows(job->draft));
    if (failed) {
        uint64_t rest_ms = job_rest_ms(job->all, job->cpu_us < EAGER_US ? job->cpu_us : EAGER_US);
        if (c->script_failed) {
            rest_ms *= REPEATED_FAILURE_FACTOR;
        }
        uint64_t due_ms = job->due_ms + rest_ms;
        /* End the delay before the deadline, so that the client gets the script's error, not a timeout. */
        uint64_t latest_ms = job->p->r.deadline_ms - job->all->context->config.request_timeout_ms / 10;
        job->due_ms = due_ms < latest_ms ? due_ms : latest_ms;
    } else {
        job->due_ms = 0;
    }
    c->script_failed = failed;
}

static void run_job_slice(struct redis_job *job)
{
    job->began_cpu_us = job_cpu_clock_us();
    job->budget_us = SLICE_US;
    job->check_us = job_clock_us() + SLICE_US;
    bool returned = fiber_run(job->fiber);
    uint64_t used_us = job_cpu_clock_us() - job->began_cpu_us + 1;
    job->due_ms = job->all->context->now_ms + (returned ? 0 : job->pause_ms);
    if (job->cpu_us >= EAGER_US) {
        job->due_ms += job_rest_ms(job->all, used_us);
    }
    job->cpu_us += used_us;
    if (returned) {
        job->fiber = NULL;
        delay_failed_job(job);
        if (job->status != STATUS_OK) {
            buf_deinit(&job->p->d.request->reply);
        }
    }
}

static void finish_running_job(struct redis_job *job)
{
    list_remove(&job->link);
    job_move(job, JOB_RUNNING, JOB_FINISHED);
    if (job_has_keys(job)) {
        group_resume(&job->p->r);
    } else {
        conclude_keyless_job(job);
    }
}

/* Fail the jobs without keys that are past their deadline. For jobs with keys, the group does that. */
static void time_out_keyless_jobs(struct redis_jobs *jobs, struct list *list)
{
    list_for_each (it, next, list) {
        struct redis_job *job = list_entry(it, struct redis_job, link);
        if (!job_has_keys(job) && job->p->r.deadline_ms <= jobs->context->now_ms) {
            time_out_keyless_job(job);
        }
    }
}

void redis_jobs_turn(struct redis_jobs *jobs)
{
    enum { DEADLINE_CHECK_MS = 25 };
    if (jobs->context->now_ms >= jobs->deadline_check_ms) {
        jobs->deadline_check_ms = jobs->context->now_ms + DEADLINE_CHECK_MS;
        time_out_keyless_jobs(jobs, &jobs->queued);
        time_out_keyless_jobs(jobs, &jobs->running);
    }
    while (jobs->running_n < RUNNING_MAX && !list_empty(&jobs->queued)) {
        begin_running_job(jobs, list_entry(jobs->queued.next, struct redis_job, link));
    }
    /* Round robin: the first job that is due gets this turn's slice, and moves to the end. */
    list_for_each (it, next, &jobs->running) {
        struct redis_job *job = list_entry(it, struct redis_job, link);
        if (job->due_ms <= jobs->context->now_ms) {
            list_remove(it);
            list_push_back(&jobs->running, it);
            if (job->fiber != NULL) {
                run_job_slice(job);
            }
            if (job->fiber == NULL && job->due_ms <= jobs->context->now_ms) {
                finish_running_job(job);
            }
            return;
        }
    }
}

uint64_t redis_jobs_wake_ms(const struct redis_jobs *jobs)
{
    if (jobs->running_n < RUNNING_MAX && !list_empty(&jobs->queued)) {
        return jobs->context->now_ms;
    }
    uint64_t wake_ms = jobs->running_n > 0 ? jobs->deadline_check_ms : UINT64_MAX;
    list_for_each (it, next, &jobs->running) {
        uint64_t due_ms = list_entry(it, struct redis_job, link)->due_ms;
        wake_ms = due_ms < wake_ms ? due_ms : wake_ms;
    }
    return wake_ms;
}

/* ---- All jobs ---- */

bool redis_jobs_kill(void *data)
{
    struct redis_jobs *jobs = data;
    bool found = false;
    list_for_each (it, next, &jobs->running) {
        struct redis_job *job = list_entry(it, struct redis_job, link);
        if (job->fiber != NULL) {
            found = true;
            job->stop = JOB_KILLED;
            job->due_ms = 0;
        }
    }
    return found;
}

void redis_jobs_stop(struct redis_jobs *jobs)
{
    struct list *lists[] = {&jobs->queued, &jobs->running};
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        while (!list_empty(lists[i])) {
            struct redis_job *job = list_entry(lists[i]->next, struct redis_job, link);
            redis_job_reset(job);
            if (job_has_keys(job)) {
                group_resume(&job->p->r);
            } else {
                redis_pending_finish(job->p, STATUS_SHUTTING_DOWN, NULL);
            }
        }
    }
}

void redis_jobs_init(struct redis_jobs *jobs, struct redis_context *context, struct redis_walks *walks)
{
    *jobs = (struct redis_jobs){.context = context,
        .walks = walks,
        .engine = script_engine_create(QUICK_MEMORY_BYTES, QUICK_BLOCK_BYTES)};
    list_init(&jobs->queued);
    list_init(&jobs->running);
}

void redis_jobs_deinit(struct redis_jobs *jobs)
{
    script_engine_destroy(jobs->engine);
}
