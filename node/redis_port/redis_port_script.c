/* EVAL, EVALSHA, their read-only forms, and SCRIPT LOAD: finds the script, its keys and its arguments. */
#include "node/redis_port/commands/number.h"
#include "node/redis_port/redis_port_job.h"

static const char no_script_error[] = "NOSCRIPT No matching script. Please use EVAL.";

/* Check `numkeys`. Returns false after writing an error. */
static bool check_script_arguments(
    const struct redis_command *command, const struct bytes *args, uint32_t n, struct resp_writer *w)
{
    int64_t keys;
    const char *error = command->script == REDIS_SCRIPT_LOAD ? NULL
                        : command->script == REDIS_SCRIPT_SHA && args[1].len != SCRIPT_SHA_CHARS
                            ? no_script_error
                        : !redis_parse_integer(args[2], &keys) ? redis_error_integer
                        : keys > n - 3 ? "ERR Number of keys can't be greater than number of args"
                        : keys < 0     ? "ERR Number of keys can't be negative"
                                       : NULL;
    if (error != NULL) {
        resp_error(w, error);
    }
    return error == NULL;
}

/* Return a reference to the script of a command, or NULL after writing an error. */
static struct script *find_script(struct redis_port *port, const struct redis_command *command,
    const struct bytes *args, struct resp_writer *w)
{
    if (command->script != REDIS_SCRIPT_SHA) {
        bool load = command->script == REDIS_SCRIPT_LOAD;
        return script_store_add(&port->scripts, args[load ? 2 : 1], load, w);
    }
    struct script *script = script_store_find(&port->scripts, args[1]);
    if (script == NULL) {
        resp_error(w, no_script_error);
    }
    return script;
}

/* @script NULL: it is looked up now. */
static enum status run_script_command(struct redis_pending *p, const struct redis_queued *q,
    struct script *script, struct transaction *t, struct resp_writer *w)
{
    script = script != NULL ? script_ref(script) : find_script(p->port, q->command, q->args, w);
    if (script == NULL) {
        return STATUS_OK;
    }
    struct script_call call = {.script = script,
        .compile_only = q->command->script == REDIS_SCRIPT_LOAD,
        .read_only = p->r.transaction.read_only || script->no_writes || !redis_command_may_write(q->command),
        .n_keys = redis_command_keys(q->command, q->args, q->n, NULL, 0),
        .t = t,
        .out = w,
        .random = p->random + w->out->len}; /* differs for the scripts of an EXEC */
    call.keys = q->args + 3;
    call.argv = call.keys + call.n_keys;
    call.n_argv = q->n - 3 - call.n_keys;
    enum status status = STATUS_OK;
    if (script->no_cluster && !call.compile_only) {
        resp_error(w, "ERR Can not run script on cluster, 'no-cluster' flag is set.");
    } else {
        status = redis_job_run_script(p, &call);
        if (p->job->end == SCRIPT_INVALID) {
            script_store_remove(&p->port->scripts, script);
        }
    }
    script_unref(script);
    return status;
}

enum status redis_run_queued_script(
    struct redis_pending *p, const struct redis_queued *q, struct transaction *t, struct resp_writer *w)
{
    return check_script_arguments(q->command, q->args, q->n, w) ? run_script_command(p, q, NULL, t, w)
                                                                : STATUS_OK;
}

static enum status run_script_request(struct redis_pending *p, struct transaction *t)
{
    struct redis_queued q = {.command = p->command, .args = p->request->args, .n = p->request->n};
    struct resp_writer w = {.out = &p->request->reply, .protocol = p->protocol};
    buf_clear(w.out);
    return run_script_command(p, &q, p->data, t, &w);
}

static bool end_script_request(struct redis_pending *p, struct resp_writer *w)
{
    script_unref(p->data);
    return false;
}

/* The script is stored at once, for an EVALSHA that follows in a pipeline. An unknown SHA-1 is no error yet:
 * MOVED goes first, and an earlier EXEC may still bring the script. */
void redis_dispatch_script(struct redis_dispatch *d)
{
    const struct resp_request *request = d->request;
    struct resp_writer w = redis_writer(d);
    if (!check_script_arguments(d->command, request->args, request->n, &w)) {
        redis_reply(d);
        return;
    }
    struct redis_key_use few[REDIS_FEW_KEYS], *uses = few;
    uint16_t slot = 0;
    uint32_t n = redis_command_keys(d->command, request->args, request->n, NULL, 0);
    if (n > 0 && (n = redis_find_key_uses(d, &uses, &slot)) == 0) {
        return;
    }
    struct script *script = find_script(d->port, d->command, request->args, &w);
    if (script == NULL && d->command->script != REDIS_SCRIPT_SHA) {
        redis_reply(d);
        return;
    }
    struct redis_pending *p = redis_pending_create(d, slot, GROUP_TRANSACTION);
    p->data = script;
    p->end = end_script_request;
    p->r.transaction.evaluate = redis_job_evaluate;
    p->r.transaction.read_only =
        !redis_command_may_write(d->command) || (script != NULL && script->no_writes);
    if (n > 0) {
        redis_set_keys(p, uses, n);
        p->logged_key = &request->args[3];
    }
    redis_job_start(p, run_script_request);
}
