/* The commands that a script calls: which it may call, on which keys, and running them in its transaction. */
#include "node/redis_port/commands/database.h"
#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/rights.h"
#include "node/redis_port/scripts/engine.h"
#include "proto/limits.h"
#include "proto/slot.h"

enum {
    COMMAND_STEPS = 64,
    /* A running script may have written this much at any feature level: it may still delete a part. */
    WRITTEN_BYTES_FREE = 4 * LIMIT_VALUE_BYTES,
};

const struct redis_command *script_find_command(const struct bytes *args, uint32_t n)
{
    const struct redis_command *command = redis_command_find(args[0]);
    return command != NULL && n > 1 ? redis_command_sub(command, args, n) : command;
}

/* Scripts may call all keyed commands, and the local commands that need nothing from the node but the
 * time. */
static bool is_for_scripts(const struct redis_command *command)
{
    redis_local_function *local = command->local;
    return command->run != NULL || local == redis_local_time || local == redis_local_ping ||
           local == redis_local_echo || local == redis_local_select || local == redis_local_cluster_keyslot;
}

static bool lists_keys(const struct redis_command *command)
{
    return command->local == redis_local_scan || command->local == redis_local_keys;
}

const char *script_use_database(
    struct script_engine *e, const struct redis_command *command, struct bytes *args, uint32_t n)
{
    arena_reset(&e->stored_keys);
    if (!e->call->plain) {
        return NULL;
    }
    return redis_database_store_keys(e->database, command, args, n, &e->stored_keys);
}

/* Give the keys in @args their stored names. Returns why the script may not call @command like this, or
 * NULL. */
static const char *admit_script_command(
    struct script_engine *e, const struct redis_command *command, struct bytes *args, uint32_t n)
{
    const struct script_call *call = e->call;
    const struct user *user = call->host->user(call->data);
    if (!redis_command_arity_fits(command, n)) {
        return "ERR Wrong number of args calling Redis command from script";
    }
    if (call->plain && (command->flags & REDIS_NOSCRIPT) == 0 && redis_command_needs_cluster(command)) {
        return redis_error_no_cluster;
    }
    if (lists_keys(command) ? call->host->list_keys == NULL : !is_for_scripts(command)) {
        return "ERR This Redis command is not allowed from script";
    }
    if (!redis_may_run(user, command, args, n)) {
        return "ERR The user executing the script can't run this command or subcommand";
    }
    const char *error = script_use_database(e, command, args, n);
    if (error != NULL) {
        return error;
    }
    if (redis_forbidden_key(user, command, args, n) != NULL) {
        return "ERR The user executing the script can't access at least one of the keys mentioned in the "
               "command arguments";
    }
    if (call->read_only && (command->flags & REDIS_WRITE) != 0) {
        return "ERR Write commands are not allowed from read-only scripts.";
    }
    return NULL;
}

/* Add the keys in @args to the transaction. Returns NULL, or the error if a key cannot be used. */
static const char *use_command_keys(
    struct script_engine *e, const struct redis_command *command, struct bytes *args, uint32_t n)
{
    const struct script_call *call = e->call;
    bool blind = command->blind != NULL && command->blind(args, n);
    uint32_t keys = redis_command_keys(command, args, n, NULL, 0);
    for (uint32_t i = 0; i < keys; i++) {
        struct bytes *key = &args[redis_command_key_at(command, i)];
        if (key->len > LIMIT_KEY_BYTES) {
            return redis_error_with_size(&e->stored_keys, redis_error_long_key, key->len);
        }
        if (call->t == NULL) {
            call->host->needs_group(call->data, *key);
            engine_exit(e, SCRIPT_NEEDS_GROUP);
        }
        if (call->slot != SCRIPT_ANY_SLOT && slot_of(*key) != call->slot) {
            return call->plain
                       ? "ERR Script attempted to access keys that do not hash to the same slot: give them "
                         "a common hash tag, or use a cluster with groups = 1"
                       : "ERR Script attempted to access keys that do not hash to the same slot";
        }
        if (!transaction_use_key(call->t, key, blind)) {
            engine_exit(e, SCRIPT_TOO_MANY_KEYS);
        }
        engine_work(e, COMMAND_STEPS);
    }
    return NULL;
}

static void run_keyed_for_script(struct script_engine *e, struct redis_call *call)
{
    struct transaction *t = call->t;
    uint64_t work = transaction_work(t);
    if (!redis_command_run(call) || transaction_work(t) > REDIS_WORK_MAX_BYTES || transaction_is_refused(t) ||
        (transaction_written_bytes(t) > WRITTEN_BYTES_FREE && !transaction_check_written_bytes(t))) {
        engine_exit(e, SCRIPT_TOO_BIG);
    }
    engine_work(e, (transaction_work(t) - work) / ENGINE_STEP_BYTES);
}

/* The command gets a client of its own, so that SELECT holds only for the rest of the script. */
static void run_local_for_script(struct script_engine *e, struct redis_local_call *call)
{
    struct redis_node_view view = {.now_us = e->call->host->now_us(e->call->data)};
    struct redis_client client = {.plain = e->call->plain, .database = e->database};
    call->view = &view;
    call->client = &client;
    call->command->local(call);
    call->view = NULL;
    call->client = NULL;
    e->database = client.database;
}

void script_dispatch(struct script_engine *e, struct bytes *args, uint32_t n)
{
    const struct script_call *call = e->call;
    struct resp_writer w = {.out = &e->reply, .protocol = e->protocol};
    const struct redis_command *command = script_find_command(args, n);
    buf_clear(w.out);
    if (command == NULL) {
        const char *why = redis_refusal(args[0]);
        resp_error_of(
            &w, "ERR Unknown Redis command called from script%s%s", why != NULL ? ": " : "", why ? why : "");
        return;
    }
    const char *refusal = admit_script_command(e, command, args, n);
    if (refusal == NULL) {
        refusal = use_command_keys(e, command, args, n);
    }
    if (refusal != NULL) {
        resp_error(&w, refusal);
    } else if (command->run != NULL) {
        run_keyed_for_script(e, &(struct redis_call){.command = command,
                                    .args = args,
                                    .n = n,
                                    .t = call->t,
                                    .out = &w,
                                    .random = redis_random_next(&e->command_random),
                                    .plain = call->plain,
                                    .of_script = true,
                                    .deletes_refused = call->deletes_refused});
    } else if (lists_keys(command)) {
        const struct redis_queued listing = {
            .command = command, .args = args, .n = n, .database = e->database};
        if (!call->host->list_keys(call->data, &listing, &w)) {
            engine_exit(e, SCRIPT_INTERRUPTED);
        }
    } else {
        run_local_for_script(
            e, &(struct redis_local_call){.command = command, .args = args, .n = n, .out = &w});
    }
    if (call->host->too_big != NULL && redis_error_is_too_big(buf_bytes(w.out))) {
        call->host->too_big(
            call->data, command, redis_command_refused_key(command, args, n), buf_bytes(w.out));
    }
    if (redis_command_refuses_all(call->t, command, args, n, buf_bytes(w.out), call->deletes_refused)) {
        buf_append(call->out->out, w.out->data, w.out->len);
        engine_exit(e, SCRIPT_REFUSED);
    }
}
