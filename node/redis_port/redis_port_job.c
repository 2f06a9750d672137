/* When the scripts of a request run, and for how long: see the drawing in redis_port_job.h. */
#include "node/redis_port/redis_port_job.h"

#include <string.h>

#include "node/redis_port/fiber.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "proto/slot.h"

enum {
    QUICK_US = 500,
    QUICK_MEMORY_BYTES = 8 * 1024 * 1024, /* most of it is for compiled scripts */
    QUICK_BLOCK_BYTES = 256 * 1024,
    LITTLE_WORK_POLLS = 200,
    SLICE_US = 200,
    /* A job gets a slice in each turn for so long. After that it must rest between its slices, and so must
     * one that has failed before it is answered. All that rest together get 1 / REST_FACTOR of the time. */
    EAGER_US = 20 * 1000,
    REST_FACTOR = 20,
    REPEATED_FAILURE_FACTOR = 16,
    SHORT_US = 5 * 1000, /* may run in one piece, for twice as long at most */
    RUNNING_MAX = 4,
    /* What a microsecond counts for in the work of a turn: in a group, and without one. */
    WORK_BYTES_PER_US = 4096,
    LOCAL_WORK_PER_US = 10,
    LOG_BYTES_MAX = 16 * 1024,
    LOG_LINES_PER_SECOND = 100,
};

static uint64_t job_clock_us(void)
{
    return clock_boot_ns() / 1000;
}

static uint64_t job_cpu_clock_us(void)
{
    return clock_thread_ns() / 1000;
}

/* ---- What scripts see of the port ---- */

/* The budget is in processor time: a quick script must not queue behind long ones because the process was
 * held up. That clock is slow to read, so it is asked only when the other one says that the time is up. */
static bool job_budget_is_spent(struct redis_job *job)
{
    uint64_t now_us = job_clock_us();
    if (job->check_us == 0) { /* most scripts end before any poll */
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

static bool poll_job(void *data)
{
    struct redis_job *job = data;
    job->polls++;
    if (!job_budget_is_spent(job)) {
        return true;
    }
    if (job->fiber == NULL) {
        return false;
    }
    fiber_yield(job->fiber);
    return job->stop == JOB_GOES_ON && job->cpu_us < job->p->port->config.script_ms * UINT64_C(1000);
}

static const struct user *job_user(void *data)
{
    struct redis_job *job = data;
    return job->fiber != NULL ? &job->user : redis_user(job->p->port, job->p->conn->client);
}

/* A script that makes a key of the time must get the same time again when that key is loaded. */
static uint64_t job_wall_us(void *data)
{
    struct redis_job *job = data;
    uint64_t now_us = redis_view(job->p->port)->now_us;
    if (job->time_read) {
        return now_us;
    }
    job->time_read = true;
    if (job->first_time_us == 0 || job->p->r.n == job->declared_keys) {
        job->first_time_us = now_us;
    }
    return job->first_time_us;
}

/* Lines are kept until the job ends, because a run may be dropped. */
static void keep_job_log_line(void *data, enum script_log_level level, struct bytes text)
{
    struct buf *log = &((struct redis_job *)data)->log;
    if (log->len < LOG_BYTES_MAX) {
        buf_append_u8(log, (uint8_t)level);
        buf_append(log, text.data, text.len);
        buf_append_u8(log, '\0');
    }
}

static void note_first_job_key(void *data, struct bytes key)
{
    struct redis_pending *p = ((struct redis_job *)data)->p;
    p->key = bytes_of(memcpy(arena_alloc(&p->request->arena, key.len + 1), key.data, key.len), key.len);
}

static const struct script_host job_host = {.poll = poll_job,
    .user = job_user,
    .now_us = job_wall_us,
    .log = keep_job_log_line,
    .needs_group = note_first_job_key};

static void write_job_log(struct redis_job *job)
{
    struct redis_port *port = job->p->port;
    struct redis_jobs *jobs = &port->jobs;
    if (port->now_ms >= jobs->log_second_ms + 1000) {
        jobs->log_second_ms = port->now_ms;
        jobs->log_lines = 0;
    }
    for (size_t at = 0; at < job->log.len && jobs->log_lines < LOG_LINES_PER_SECOND;) {
        const char *text = (const char *)job->log.data + at + 1;
        enum script_log_level level = job->log.data[at];
        log_line(port->config.logger,
            level == SCRIPT_LOG_WARNING  ? LOG_WARN
            : level == SCRIPT_LOG_NOTICE ? LOG_INFO
                                         : LOG_DEBUG,
            "script-log", "text=\"%s\"", text);
        jobs->log_lines++;
        at += strlen(text) + 2;
    }
}

/* ---- One run ---- */

static const char *explain_job_end(const struct redis_job *job)
{
    switch (job->end) {
    case SCRIPT_INTERRUPTED:
        return job->stop == JOB_KILLED
                   ? "ERR Script killed by user with SCRIPT KILL; nothing was done"
                   : "ERR the script ran for longer than redis.script_ms allows; nothing was done";
    case SCRIPT_NO_MEMORY:
        return "ERR the script needs too much memory: at most 32 MiB are possible, 4 MiB in one string, "
               "table or command; nothing was done";
    case SCRIPT_TOO_MANY_KEYS:
        return "ERR the script uses too many keys: at most 4096 are possible, and 32 MiB of keys outside "
               "KEYS in all scripts of a group; nothing was done";
    default:
        return NULL;
    }
}

enum status redis_job_run_script(struct redis_pending *p, struct script_call *call)
{
    struct redis_job *job = p->job;
    call->host = &job_host;
    call->data = job;
    call->slot = p->slot;
    /* An EXEC may have thousands of scripts, of which none is polled. */
    bool may_run = p->command->script != REDIS_NO_SCRIPT || poll_job(job);
    job->end = may_run ? script_run(job->engine, call) : SCRIPT_INTERRUPTED;
    return job->end <= SCRIPT_INVALID ? STATUS_OK : STATUS_TOO_BIG;
}

/* @engine NULL: it gets one of its own, with the full limits. */
static void run_job(struct redis_job *job, struct transaction *t, struct script_engine *engine)
{
    struct script_engine *own =
        engine == NULL ? script_engine_create(SCRIPT_MEMORY_BYTES, SCRIPT_BLOCK_BYTES) : NULL;
    job->engine = engine != NULL ? engine : own;
    job->end = SCRIPT_DONE;
    job->time_read = false;
    job->polls = 0;
    buf_clear(&job->log);
    job->status = job->function(job->p, t);
    script_engine_destroy(own);
}

/* Run it without a pause. False: it needs more than @budget_us, or more memory. */
static bool try_job_at_once(
    struct redis_job *job, struct transaction *t, struct script_engine *engine, uint64_t budget_us)
{
    job->check_us = 0;
    job->budget_us = budget_us;
    run_job(job, t, engine);
    uint64_t used_us = 1 + (job->check_us != 0 ? job_cpu_clock_us() - job->began_cpu_us : 0);
    if (t != NULL) {
        transaction_add_work(t, used_us * WORK_BYTES_PER_US);
    } else {
        job->p->port->local_work += used_us * LOCAL_WORK_PER_US;
    }
    return job->end != SCRIPT_INTERRUPTED && job->end != SCRIPT_NO_MEMORY;
}

/* Errors of scripts with little work are ordinary answers. Polls tell that better than the time does. */
static bool job_has_failed_late(const struct redis_job *job)
{
    return job->polls > LITTLE_WORK_POLLS &&
           bytes_begin_with(buf_bytes(&job->p->request->reply), bytes_from_text("-"));
}

static bool try_job_quickly(struct redis_job *job, struct transaction *t)
{
    const struct resp_request *request = job->p->request;
    for (uint32_t i = 0; i < request->n; i++) {
        if (request->args[i].len > QUICK_BLOCK_BYTES / 2) {
            return false; /* to fail would cost all compiled scripts */
        }
    }
    /* An endless recursion may end in time. As a long job it gets its error late. */
    return try_job_at_once(job, t, job->p->port->jobs.engine, QUICK_US) && !job_has_failed_late(job);
}

static enum status job_result(struct redis_job *job)
{
    job->p->error = explain_job_end(job);
    job->status = redis_pending_count_reply(job->p, job->status); /* that may drop the reply */
    return job->status;
}

static void queue_job(struct redis_job *job)
{
    buf_clear(&job->log);
    buf_deinit(&job->p->request->reply);
    job->state = JOB_QUEUED;
    list_push_back(&job->p->port->jobs.queued, &job->link);
}

static void release_job_place(struct redis_job *job)
{
    job->p->port->jobs.running_n -= job->holds_place;
    job->holds_place = false;
}

void redis_job_reset(struct redis_job *job)
{
    if (job->state != JOB_QUICK) {
        job->stop = JOB_DROPPED;
        CHECK(job->fiber == NULL || fiber_run(job->fiber));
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
    buf_clear(&job->log);
}

void redis_job_end(struct redis_job *job)
{
    struct redis_pending *p = job->p;
    if (job->log.len > 0 && job->state != JOB_RUNNING && p->r.status == job->status) {
        write_job_log(job);
    }
    redis_job_reset(job);
    buf_deinit(&job->log);
    p->conn->run_alone -= job->holds_connection;
    p->conn->jobs--;
}

/* ---- Jobs with keys ---- */

enum status redis_job_evaluate(struct group_request *r, struct transaction *t)
{
    struct redis_job *job = list_entry(r, struct redis_pending, r)->job;
    bool done = false;
    if (job->state == JOB_FINISHED) {
        release_job_place(job);
        /* Even a limit counts only if the job has read right values: it may have found unloaded keys. */
        bool killed = job->stop == JOB_KILLED && job->end == SCRIPT_INTERRUPTED;
        if (killed || transaction_adopt(t, job->draft)) {
            return job_result(job);
        }
        bool is_short = job->cpu_us <= SHORT_US;
        redis_job_reset(job);
        done = is_short && try_job_at_once(job, t, NULL, 2 * SHORT_US);
    } else if (job->state == JOB_QUICK) {
        done = try_job_quickly(job, t);
    }
    if (done || transaction_lacks_keys(t)) {
        return job_result(job);
    }
    if (job->p->port->closing) {
        return STATUS_SHUTTING_DOWN;
    }
    if (job->state == JOB_QUICK) {
        queue_job(job);
    }
    return transaction_pause(t);
}

/* ---- Jobs without keys ---- */

/* Reply, or go on in the group of the key that a script has named. */
static void conclude_keyless_job(struct redis_job *job)
{
    struct redis_pending *p = job->p;
    if (job->end != SCRIPT_NEEDS_GROUP) {
        redis_pending_finish(p, job_result(job), NULL);
        return;
    }
    redis_job_reset(job);
    p->conn->run_alone -= job->holds_connection;
    job->holds_connection = false;
    redis_release_held(p->port, p->conn);
    redis_set_keys(p, &(struct redis_key_use){.key = p->key, .blind = true}, 1);
    p->slot = slot_of(p->key);
    p->group = slot_group(p->slot, p->port->config.group_count);
    p->logged_key = &p->key;
    redis_pending_start(p);
}

static void time_out_keyless_job(struct redis_job *job)
{
    redis_pending_finish(job->p, STATUS_TIMEOUT, group_paused_too_long);
}

void redis_job_start(struct redis_pending *p, redis_job_function *function)
{
    struct redis_job *job = p->job = arena_alloc(&p->request->arena, sizeof *job);
    *job = (struct redis_job){.p = p, .function = function, .declared_keys = p->r.n};
    p->conn->jobs++;
    list_init(&job->link);
    p->r.transaction.open_keys = true;
    if (p->r.n > 0) {
        redis_pending_start(p);
    } else if (p->port->closing) {
        redis_pending_finish(p, STATUS_SHUTTING_DOWN, NULL);
    } else if (p->r.deadline_ms <= p->port->now_ms) {
        time_out_keyless_job(job);
    } else if (try_job_quickly(job, NULL)) {
        conclude_keyless_job(job);
    } else {
        job->holds_connection = true;
        p->conn->run_alone++;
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
    job->state = JOB_RUNNING;
    job->draft = job->p->r.n > 0 ? transaction_draft_create(&job->p->r) : NULL;
    job->fiber = fiber_create(run_job_in_fiber, job);
    job->cpu_us = 0;
    job->due_ms = 0;
}

/* How long to rest after @cpu_us of work. */
static uint64_t job_rest_ms(const struct redis_port *port, uint64_t cpu_us)
{
    return (cpu_us * REST_FACTOR * port->jobs.running_n + 999) / 1000;
}

/* A client that gets its error late cannot send the same script again at once. */
static void delay_failed_job(struct redis_port *port, struct redis_job *job)
{
    struct redis_conn *c = job->p->conn;
    bool failed = job->stop != JOB_KILLED && job->end != SCRIPT_NEEDS_GROUP &&
                  (job->status != STATUS_OK || job_has_failed_late(job));
    if (failed) {
        uint64_t rest_ms = job_rest_ms(port, job->cpu_us < EAGER_US ? job->cpu_us : EAGER_US);
        uint64_t due_ms = job->due_ms + (c->script_failed ? REPEATED_FAILURE_FACTOR : 1) * rest_ms;
        uint64_t latest_ms = job->p->r.deadline_ms - port->config.request_timeout_ms / 10;
        job->due_ms = due_ms < latest_ms ? due_ms : latest_ms;
    } else {
        job->due_ms = 0;
    }
    c->script_failed = failed;
}

static void run_job_slice(struct redis_port *port, struct redis_job *job)
{
    job->began_cpu_us = job_cpu_clock_us();
    job->budget_us = SLICE_US;
    job->check_us = job_clock_us() + SLICE_US;
    bool returned = fiber_run(job->fiber);
    uint64_t used_us = job_cpu_clock_us() - job->began_cpu_us + 1;
    job->due_ms = port->now_ms + (job->cpu_us < EAGER_US ? 0 : job_rest_ms(port, used_us));
    job->cpu_us += used_us;
    if (returned) {
        job->fiber = NULL;
        delay_failed_job(port, job);
        if (job->status != STATUS_OK) {
            buf_deinit(&job->p->request->reply);
        }
    }
}

static void finish_running_job(struct redis_job *job)
{
    list_remove(&job->link);
    job->state = JOB_FINISHED;
    if (job->p->r.n > 0) {
        group_resume(&job->p->r);
    } else {
        conclude_keyless_job(job);
    }
}

/* Groups see to the deadlines of their requests. */
static void time_out_keyless_jobs(struct redis_port *port, struct list *jobs)
{
    list_for_each (it, next, jobs) {
        struct redis_job *job = list_entry(it, struct redis_job, link);
        if (job->p->r.n == 0 && job->p->r.deadline_ms <= port->now_ms) {
            time_out_keyless_job(job);
        }
    }
}

void redis_process_jobs(struct redis_port *port)
{
    enum { DEADLINE_CHECK_MS = 25 };
    struct redis_jobs *jobs = &port->jobs;
    if (port->now_ms >= jobs->deadline_check_ms) {
        jobs->deadline_check_ms = port->now_ms + DEADLINE_CHECK_MS;
        time_out_keyless_jobs(port, &jobs->queued);
        time_out_keyless_jobs(port, &jobs->running);
    }
    while (jobs->running_n < RUNNING_MAX && !list_empty(&jobs->queued)) {
        begin_running_job(jobs, list_entry(jobs->queued.next, struct redis_job, link));
    }
    list_for_each (it, next, &jobs->running) { /* one slice in a turn */
        struct redis_job *job = list_entry(it, struct redis_job, link);
        if (job->due_ms <= port->now_ms) {
            list_remove(it);
            list_push_back(&jobs->running, it);
            if (job->fiber != NULL) {
                run_job_slice(port, job);
            }
            if (job->fiber == NULL && job->due_ms <= port->now_ms) {
                finish_running_job(job);
            }
            return;
        }
    }
}

uint64_t redis_jobs_wake_ms(const struct redis_port *port)
{
    const struct redis_jobs *jobs = &port->jobs;
    if (jobs->running_n < RUNNING_MAX && !list_empty(&jobs->queued)) {
        return port->now_ms;
    }
    uint64_t wake_ms = jobs->running_n > 0 ? jobs->deadline_check_ms : UINT64_MAX;
    list_for_each (it, next, &jobs->running) {
        uint64_t due_ms = list_entry(it, struct redis_job, link)->due_ms;
        wake_ms = due_ms < wake_ms ? due_ms : wake_ms;
    }
    return wake_ms;
}

/* ---- All jobs ---- */

bool redis_kill_jobs(void *data)
{
    struct redis_port *port = data;
    bool found = false;
    list_for_each (it, next, &port->jobs.running) {
        struct redis_job *job = list_entry(it, struct redis_job, link);
        if (job->fiber != NULL) {
            found = true;
            job->stop = JOB_KILLED;
            job->due_ms = 0;
        }
    }
    return found;
}

void redis_end_jobs(struct redis_port *port)
{
    struct list *lists[] = {&port->jobs.queued, &port->jobs.running};
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        while (!list_empty(lists[i])) {
            struct redis_job *job = list_entry(lists[i]->next, struct redis_job, link);
            redis_job_reset(job);
            if (job->p->r.n > 0) {
                group_resume(&job->p->r);
            } else {
                redis_pending_finish(job->p, STATUS_SHUTTING_DOWN, NULL);
            }
        }
    }
}

void redis_jobs_init(struct redis_jobs *jobs)
{
    *jobs = (struct redis_jobs){.engine = script_engine_create(QUICK_MEMORY_BYTES, QUICK_BLOCK_BYTES)};
    list_init(&jobs->queued);
    list_init(&jobs->running);
}

void redis_jobs_deinit(struct redis_jobs *jobs)
{
    script_engine_destroy(jobs->engine);
}
