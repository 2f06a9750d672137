/* Transactions as Lua scripts, on the product's engine and commands. A script names only its first key, and
 * finds the others while it runs. Some are long: their request pauses, and they run on a draft, a key at a
 * time, while everything else goes on.
 *
 * The checks need to know what a transaction has read, so the linker shows this file each transaction_get. */
#include <inttypes.h>
#include <stdio.h>

#include "cluster-tests/sim/sim_internal.h"
#include "node/redis_port/fiber.h"
#include "node/redis_port/scripts/script.h"
#include "proto/base/check.h"

enum { SCRIPT_PERMILLE = 600, LONG_PERMILLE = 400, SLICE_PAUSE_MAX_US = 8000, WORDS_PER_KEY = 4 };

/* ARGV has for each key: its name, the act, and two arguments. The loop lets the engine poll. */
static const char source[] =
    "local acts = {\n"
    "  read = function() end,\n"
    "  put = function(key, text, ms)\n"
    "    if ms == '0' then redis.call('set', key, text) else redis.call('set', key, text, 'px', ms) end\n"
    "  end,\n"
    "  remove = function(key) redis.call('del', key) end,\n"
    "  add = function(key, _, delta) redis.call('incrby', key, delta) end,\n"
    "  append = function(key, text) redis.call('append', key, text) end,\n"
    "  set_field = function(key, text, field) redis.call('hset', key, 'field' .. field, text) end,\n"
    "  remove_field = function(key, _, field) redis.call('hdel', key, 'field' .. field) end,\n"
    "  move = function(key, serial, delta)\n"
    "    local amount = (redis.call('get', key) or '0/'):match('^(.-)/')\n"
    "    redis.call('set', key, amount + delta .. '/' .. serial)\n"
    "  end}\n"
    "for i = 1, #ARGV, 4 do\n"
    "  local key, blind, act = ARGV[i], ARGV[i + 1]:match('^(!?)(.*)')\n"
    "  if blind == '' then redis.call('exists', key) end\n"
    "  acts[act](key, ARGV[i + 2], ARGV[i + 3])\n"
    "  for _ = 1, 200 do end\n"
    "end\n"
    "return 1";

/* ---- What a script has read and written ---- */

/* The attempt whose reads are noted now. */
static struct sim_attempt *observed;

void __real_transaction_get(struct transaction *tx, struct bytes key, struct transaction_value *out);
void __wrap_transaction_get(struct transaction *tx, struct bytes key, struct transaction_value *out);
void __wrap_transaction_get(struct transaction *tx, struct bytes key, struct transaction_value *out)
{
    __real_transaction_get(tx, key, out);
    for (unsigned i = 0; observed != NULL && i < observed->op->n; i++) {
        if (!observed->seen[i].was_read && bytes_equal(key, observed->op->names[i])) {
            sim_transaction_note_read(observed, i, out);
        }
    }
}

static void note_script_writes(struct sim_attempt *t, struct transaction *tx)
{
    for (unsigned i = 0; i < t->op->n; i++) {
        struct sim_seen *seen = &t->seen[i];
        enum sim_act act = t->op->acts[i];
        struct transaction_value now;
        if (act == SIM_READ) {
            continue;
        }
        transaction_get(tx, t->op->names[i], &now);
        bool removes = act == SIM_REMOVE || act == SIM_REMOVE_FIELD;
        seen->wrote =
            !removes || (seen->before != NULL && (now.value == NULL || now.value->len != seen->before->len));
        seen->after = seen->wrote && now.value != NULL ? value_ref(now.value) : NULL;
        seen->expired = now.expires_at_ms != 0 && now.expires_at_ms <= transaction_now_ms(tx);
        struct bytes after = seen->after != NULL ? value_bytes(seen->after) : bytes_of(NULL, 0);
        t->results[i].has_number = act == SIM_ADD;
        t->results[i].number = act == SIM_ADD ? sim_history_number(after) : 0;
        t->results[i].has_length = act == SIM_APPEND;
        t->results[i].length = act == SIM_APPEND ? (uint32_t)after.len : 0;
    }
}

/* ---- Running it ---- */

static bool poll_script(void *data)
{
    struct sim_attempt *t = data;
    if (t->script.fiber != NULL && t->submitted) {
        fiber_yield(t->script.fiber);
    }
    return t->submitted;
}

static const struct user *script_user(void *data)
{
    return &user_unrestricted;
}

static void describe_act(
    const struct sim_op *op, unsigned i, char texts[][SIM_VALUE_BYTES], struct bytes *out)
{
    static const char *const names[] = {[SIM_READ] = "read",
        [SIM_PUT] = "put",
        [SIM_REMOVE] = "remove",
        [SIM_ADD] = "add",
        [SIM_APPEND] = "append",
        [SIM_SET_FIELD] = "set_field",
        [SIM_REMOVE_FIELD] = "remove_field",
        [SIM_MOVE] = "move"};
    const struct operation *o = &op->operations[i];
    snprintf(texts[0], SIM_VALUE_BYTES, "%s%s", op->blind[i] ? "!" : "", names[op->acts[i]]);
    snprintf(texts[1], SIM_VALUE_BYTES, "%" PRIu64, op->serials[i]);
    snprintf(
        texts[2], SIM_VALUE_BYTES, "%" PRId64, op->acts[i] == SIM_PUT ? (int64_t)o->expire_ms : o->delta);
    out[0] = op->names[i];
    out[1] = bytes_from_text(texts[0]);
    out[2] = op->acts[i] == SIM_MOVE ? bytes_from_text(texts[1]) : o->value;
    out[3] = bytes_from_text(texts[2]);
}

static void run_script(struct sim_attempt *t, struct transaction *tx, struct script_engine *engine)
{
    static const struct script_host host = {.poll = poll_script, .user = script_user};
    struct script script = {.sha = "simulated", .code = bytes_from_text(source)};
    char texts[SIM_OP_KEYS_MAX][WORDS_PER_KEY - 1][SIM_VALUE_BYTES];
    struct bytes argv[SIM_OP_KEYS_MAX * WORDS_PER_KEY];
    struct buf reply = {0};
    for (unsigned i = 0; i < t->op->n; i++) {
        describe_act(t->op, i, texts[i], &argv[i * WORDS_PER_KEY]);
    }
    enum script_end end = script_run(engine, &(struct script_call){.script = &script,
                                                 .read_only = t->request.transaction.read_only,
                                                 .argv = argv,
                                                 .n_argv = t->op->n * WORDS_PER_KEY,
                                                 .t = tx,
                                                 .slot = SCRIPT_ANY_SLOT,
                                                 .out = &(struct resp_writer){.out = &reply, .protocol = 2},
                                                 .host = &host,
                                                 .data = t});
    if (t->submitted && (end != SCRIPT_DONE || !bytes_equal(buf_bytes(&reply), bytes_from_text(":1\r\n")))) {
        sim_history_fail(&t->op->sim->history, "a script ended with %d: %.*s", (int)end, (int)reply.len,
            (const char *)reply.data);
    }
    buf_deinit(&reply);
}

static struct script_engine *create_engine(void)
{
    return script_engine_create(SCRIPT_MEMORY_BYTES, SCRIPT_BLOCK_BYTES);
}

static void run_long_script(void *data)
{
    struct sim_attempt *t = data;
    struct script_engine *engine = create_engine();
    run_script(t, t->script.draft, engine);
    script_engine_destroy(engine);
}

static void on_slice_due(struct sim_event *event)
{
    struct sim_attempt *t = list_entry(event, struct sim_attempt, script.slice);
    struct sim *sim = t->op->sim;
    if (t->script.draft == NULL) {
        t->script.draft = transaction_draft_create(&t->request);
        t->script.fiber = fiber_create(run_long_script, t);
    }
    if (fiber_run(t->script.fiber)) {
        t->script.fiber = NULL;
        group_resume(&t->request);
    } else {
        sim_schedule(&sim->clock, event, &sim->nodes[t->node].process,
            sim_random(&sim->clock, SLICE_PAUSE_MAX_US), on_slice_due);
    }
}

static enum status evaluate_script(struct group_request *request, struct transaction *tx)
{
    struct sim_attempt *t = list_entry(request, struct sim_attempt, request);
    struct sim *sim = t->op->sim;
    if (t->script.is_long && (t->script.draft == NULL || t->script.fiber != NULL)) {
        if (!sim_scheduled(&t->script.slice)) {
            sim_schedule(&sim->clock, &t->script.slice, &sim->nodes[t->node].process, 0, on_slice_due);
        }
        return transaction_pause(tx);
    }
    sim_transaction_clear(t);
    observed = t;
    if (t->script.is_long && transaction_adopt(tx, t->script.draft)) {
        sim->result->drafts_adopted++;
    } else {
        sim->result->drafts_outdated += t->script.is_long;
        t->script.is_long = false;
        sim->scripts = sim->scripts != NULL ? sim->scripts : create_engine();
        sim_transaction_clear(t);
        run_script(t, tx, sim->scripts);
    }
    observed = NULL;
    sim->result->scripts++;
    sim->result->scripts_lacking += transaction_lacks_keys(tx);
    note_script_writes(t, tx);
    return STATUS_OK;
}

/* ---- Attempts ---- */

void sim_script_choose(struct sim_attempt *t)
{
    struct sim *sim = t->op->sim;
    if (sim->config->scripts && t->op->kind == SIM_TRANSACTION && !t->op->watches &&
        sim_chance(&sim->clock, SCRIPT_PERMILLE)) {
        t->script.is_long = sim_chance(&sim->clock, LONG_PERMILLE);
        t->request.transaction.evaluate = evaluate_script;
        t->request.transaction.open_keys = true;
        t->request.n = 1;
    }
}

void sim_script_end(struct sim_attempt *t)
{
    sim_cancel(&t->op->sim->clock, &t->script.slice);
    CHECK(t->script.fiber == NULL || fiber_run(t->script.fiber));
    transaction_draft_destroy(t->script.draft);
    t->script = (struct sim_script){0};
}

void sim_scripts_deinit(struct sim *sim)
{
    script_engine_destroy(sim->scripts);
}
