#include "node/redis_port/script.h"

#include "node/redis_port/keyed.h"

static const char no_script_error[] = "NOSCRIPT No matching script. Please use EVAL.";

/* Return the error for a malformed SHA-1 or a wrong `numkeys`, or NULL if the arguments are valid. */
static const char *script_arguments_error(
    const struct redis_command *command, const struct bytes *args, uint32_t n)
{
    int64_t keys;
    if (command->script == REDIS_SCRIPT_LOAD) {
        return NULL;
    }
    if (command->script == REDIS_SCRIPT_SHA && args[1].len != SCRIPT_SHA_CHARS) {
        return no_script_error;
    }
    if (!redis_parse_integer(args[2], &keys)) {
        return redis_error_integer;
    }
    if (keys > n - 3) {
        return "ERR Number of keys can't be greater than number of args";
    }
    if (keys < 0) {
        return "ERR Number of keys can't be negative";
    }
    return NULL;
}

/* Return a reference to the script of a command, or NULL after writing an error. */
static struct script *find_script(struct redis_context *context, const struct redis_command *command,
    const struct bytes *args, struct resp_writer *w)
{
    if (command->script != REDIS_SCRIPT_SHA) {
        bool load = command->script == REDIS_SCRIPT_LOAD;
        return script_store_add(&context->scripts, args[load ? 2 : 1], load, w);
    }
    struct script *script = script_store_find(&context->scripts, args[1]);
    if (script == NULL) {
        resp_error(w, no_script_error);
    }
    return script;
}

/* Run the command @q. If @script is NULL, the script is looked up now. */
static enum status run_script_command(struct redis_pending *p, const struct redis_queued *q,
    struct script *script, struct transaction *t, struct resp_writer *w)
{
    if (script != NULL) {
        script_ref(script);
    } else {
        script = find_script(p->d.context, q->command, q->args, w);
    }
    if (script == NULL) {
        return STATUS_OK;
    }
    struct script_call call = {.script = script,
        .compile_only = q->command->script == REDIS_SCRIPT_LOAD,
        .read_only = p->r.transaction.read_only || script->no_writes || !redis_command_may_write(q->command),
        .n_keys = redis_command_keys(q->command, q->args, q->n, NULL, 0),
        .t = t,
        .plain = p->d.conn->client->plain,
        .database = q->database,
        .deletes_refused = p->d.context->config.delete_on_refused_set,
        .out = w,
        .random = p->random + w->out->len}; /* each script of an EXEC gets a different seed */
    call.keys = q->args + 3;
    call.argv = call.keys + call.n_keys;
    call.n_argv = q->n - 3 - call.n_keys;
    enum status status = STATUS_OK;
    if (script->no_cluster && !call.plain && !call.compile_only) {
        resp_error(w, "ERR Can not run script on cluster, 'no-cluster' flag is set.");
    } else {
        const size_t begin = w->out->len;
        enum script_end end = redis_job_run_script(p->job, &call);
        if (end == SCRIPT_INVALID) {
            script_store_remove(&p->d.context->scripts, script);
        } else if (end == SCRIPT_TOO_BIG && t != NULL && transaction_work(t) > REDIS_WORK_MAX_BYTES) {
            status = redis_pending_exceeds(
                p, "the script reads and writes", transaction_work(t), REDIS_WORK_MAX_BYTES);
        } else if (end == SCRIPT_TOO_BIG) {
            p->exceeded = "a reply has more than 32 MiB, or is nested too deeply";
            status = STATUS_TOO_BIG;
        } else if (end == SCRIPT_REFUSED) {
            status = redis_pending_refuse(p, bytes_of(w->out->data + begin, w->out->len - begin));
        } else if (end != SCRIPT_DONE) {
            status = STATUS_TOO_BIG;
        }
    }
    script_unref(script);
    return status;
}

enum status redis_run_queued_script(
    struct redis_pending *p, const struct redis_queued *q, struct transaction *t, struct resp_writer *w)
{
    const char *error = script_arguments_error(q->command, q->args, q->n);
    if (error != NULL) {
        resp_error(w, error);
        return STATUS_OK;
    }
    return run_script_command(p, q, NULL, t, w);
}

static enum status run_script_request(struct redis_pending *p, struct transaction *t)
{
    struct redis_queued q = {
        .command = p->d.command, .args = p->d.request->args, .n = p->d.request->n, .database = p->database};
    struct resp_writer w = redis_pending_writer(p);
    buf_clear(w.out);
    return run_script_command(p, &q, p->data, t, &w);
}

static bool end_script_request(struct redis_pending *p, struct resp_writer *w)
{
    script_unref(p->data);
    return false;
}

void redis_dispatch_script(struct redis_pendings *pendings, struct redis_jobs *jobs, struct redis_dispatch *d)
{
    const struct resp_request *request = d->request;
    const char *error = script_arguments_error(d->command, request->args, request->n);
    if (error != NULL) {
        redis_reply_error(d, error);
        return;
    }
    struct redis_key_use few[REDIS_FEW_KEYS], *uses = few;
    uint16_t slot = 0;
    uint32_t n = redis_command_keys(d->command, request->args, request->n, NULL, 0);
    if (n > 0) {
        n = redis_find_key_uses(d, &uses, &slot);
        if (n == 0) {
            return;
        }
    }
    /* The script is stored now, for an EVALSHA that follows in the pipeline. An unknown SHA-1 is not an error
     * yet: MOVED takes precedence, and an earlier EXEC that is still pending may store the script. */
    struct resp_writer w = redis_writer(d);
    struct script *script = find_script(d->context, d->command, request->args, &w);
    if (script == NULL && d->command->script != REDIS_SCRIPT_SHA) {
        redis_reply(d);
        return;
    }
    bool read_only = !redis_command_may_write(d->command) || (script != NULL && script->no_writes);
    struct redis_pending *p =
        redis_pending_create_transaction(pendings, d, slot, redis_job_evaluate, read_only);
    p->data = script;
    p->end = end_script_request;
    if (n > 0) {
        redis_pending_set_keys(p, uses, n);
        p->logged_key = &request->args[3];
    }
    if (!d->has_id || redis_pending_set_write_ids(p, NULL)) {
        redis_job_start(jobs, p, run_script_request);
    }
}
