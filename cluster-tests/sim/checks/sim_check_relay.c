/* Checks the replies that plain clients get.
 *
 * A list has one client, so each reply must be that of a server that runs the client's commands one by one.
 * A write with an unknown outcome puts the client's lists in doubt, and does so again whenever a group
 * evaluates it. A later SET or DEL ends the doubt about its list. The log's check of lists (sim_history.c)
 * finds a text that was written twice, or although its command was refused, at all times.
 *
 * A counter is shared, and only rises by one. So a value tells where in the order its command ran. */
#include <inttypes.h>
#include <string.h>

#include "cluster-tests/sim/tables/sim_tables.h"
#include "cluster-tests/sim/workloads/sim_relay.h"
#include "node/redis_port/pending.h"
#include "proto/base/check.h"

enum { FINISH_US = 30 * 1000 * 1000, FINISH_STEP_US = 50 * 1000 };

static enum sim_reply_kind judge_reply(struct sim *sim, struct bytes reply)
{
    enum sim_reply_kind kind = sim_reply_kind(reply);
    sim->result->plain_done += kind == SIM_REPLY_DONE;
    sim->result->plain_refused += kind == SIM_REPLY_REFUSED;
    sim->result->plain_unknown += kind == SIM_REPLY_UNKNOWN;
    sim->result->plain_overtaken += bytes_begin_with(reply, bytes_from_text("-TRYAGAIN "));
    return kind;
}

void sim_relay_note_step(struct plain_client *c, struct plain_step *step)
{
    struct sim_relay *relay = c->relay;
    step->doubts = c->doubts;
    if (step->key < PLAIN_COUNTERS) {
        step->floor = relay->counters[step->key].seen;
        relay->counters[step->key].possible += step->act == PLAIN_INCR;
    } else if (step->act != PLAIN_GET && step->act != PLAIN_APPEND) {
        sim_relay_key(relay, step->key)->deletes_asked++; /* a new list is like a delete and an append */
    }
}

/* ---- Counters ---- */

static int64_t counter_value(const struct sim_reply *result)
{
    if (result->type == ':') {
        return result->number;
    }
    return result->number < 0 ? 0 : sim_history_number(result->text);
}

/* Note that an increment has returned @value. False: another one has, too. */
static bool claim_value(struct plain_counter *counter, int64_t value)
{
    while (counter->answered.len <= (size_t)value) {
        buf_append_u8(&counter->answered, 0);
    }
    return counter->answered.data[value]++ == 0;
}

static void check_counter(struct plain_client *c, const struct plain_step *step, int64_t value)
{
    struct sim_history *h = &c->relay->sim->history;
    struct plain_counter *counter = &c->relay->counters[step->key];
    const char *name = sim_relay_key(c->relay, step->key)->name;
    int64_t found = step->act == PLAIN_INCR ? value - 1 : value;
    if (found < step->floor) {
        sim_history_fail(h, "%s: client %u finds %" PRId64 ", but %" PRId64 " was seen before it asked", name,
            c->index, found, step->floor);
    } else if (found < c->seen[step->key]) {
        sim_history_fail(h, "%s: client %u finds %" PRId64 " after %" PRId64 ": its pipeline is out of order",
            name, c->index, found, c->seen[step->key]);
    } else if (value > counter->possible) {
        sim_history_fail(h, "%s is %" PRId64 " after %" PRId64 " increments: one was executed twice", name,
            value, counter->possible);
    } else if (step->act == PLAIN_INCR && !claim_value(counter, value)) {
        sim_history_fail(h, "%s: two increments return %" PRId64, name, value);
    }
    c->seen[step->key] = value;
    counter->seen = value > counter->seen ? value : counter->seen;
}

/* ---- Lists ---- */

static void doubt_lists(struct plain_client *c)
{
    c->doubts++;
    for (unsigned i = 0; i < PLAIN_OWN_KEYS; i++) {
        c->lists[i].known = false;
    }
}

/* The port calls this function at the end of each evaluation. */
__typeof__(redis_pending_count_reply) __real_redis_pending_count_reply, __wrap_redis_pending_count_reply;
enum status __wrap_redis_pending_count_reply(struct redis_pending *p, enum status status)
{
    const struct sim_node *n = p->d.context->config.data;
    uint64_t conn_id = p->d.conn->client->id;
    struct sim_relay *relay = n->sim->relay;
    unsigned place = conn_id % SIM_CONNECTIONS_MAX;
    if (place >= relay->n_clients) {
        sim_tables_evaluated(n, p);
    } else if (!p->r.transaction.read_only && conn_id <= relay->clients[place].doubtful_conn_id) {
        doubt_lists(&relay->clients[place]);
    }
    return __real_redis_pending_count_reply(p, status);
}

/* Run @step on @list, which is empty if the key is absent, and return the result that it must have. The text
 * of the result is borrowed from @list. */
static struct sim_reply run_on_list(struct buf *list, const struct plain_step *step)
{
    static const struct sim_reply nil = {.type = '$', .number = -1};
    int64_t len = (int64_t)list->len;
    if (step->act == PLAIN_GET) {
        return len == 0 ? nil : (struct sim_reply){'$', len, buf_bytes(list)};
    }
    if ((step->act == PLAIN_SET_NX && len > 0) || (step->act == PLAIN_SET_XX && len == 0)) {
        return nil;
    }
    if (step->act != PLAIN_APPEND) {
        buf_clear(list);
    }
    if (step->act == PLAIN_DEL) {
        return (struct sim_reply){.type = ':', .number = len > 0};
    }
    char text[SIM_VALUE_BYTES];
    buf_append(list, text, sim_value_text(SIM_LIST, step->serial, text));
    if (step->act == PLAIN_APPEND) {
        return (struct sim_reply){.type = ':', .number = (int64_t)list->len};
    }
    return (struct sim_reply){.type = '+'};
}

static void check_list(struct plain_client *c, const struct plain_step *step, const struct sim_reply *got)
{
    struct sim *sim = c->relay->sim;
    struct plain_list *list = &c->lists[(step->key - PLAIN_COUNTERS) % PLAIN_OWN_KEYS];
    struct sim_reply wanted = run_on_list(&list->value, step);
    if (step->serial != 0 && got->type == '$') {
        sim_history_value_refused(&sim->history, sim->n_keys + step->key, step->serial);
    }
    if (!list->known) {
        sim->result->plain_doubted++;
        list->known = (step->act == PLAIN_SET || step->act == PLAIN_DEL) && step->doubts == c->doubts;
    } else if (got->type != wanted.type || got->number != wanted.number ||
               !bytes_equal(got->text, wanted.text)) {
        sim_history_fail(&sim->history,
            "%s: its commands have not run one by one, in order: client %u gets %c%" PRId64
            " %.*s, not %c%" PRId64 " %.*s",
            sim_relay_key(c->relay, step->key)->name, c->index, got->type, got->number, (int)got->text.len,
            (const char *)got->text.data, wanted.type, wanted.number, (int)wanted.text.len,
            (const char *)wanted.text.data);
    }
}

/* ---- Replies ---- */

static void note_failed_step(
    struct plain_client *c, const struct plain_step *step, enum sim_reply_kind outcome)
{
    struct sim *sim = c->relay->sim;
    if (outcome == SIM_REPLY_UNKNOWN && step->key >= PLAIN_COUNTERS && step->act != PLAIN_GET) {
        c->doubtful_conn_id = c->connection.id;
        doubt_lists(c);
    } else if (outcome == SIM_REPLY_REFUSED && step->act == PLAIN_INCR) {
        c->relay->counters[step->key].possible--;
    } else if (outcome == SIM_REPLY_REFUSED && step->serial != 0) {
        sim_history_value_refused(&sim->history, sim->n_keys + step->key, step->serial);
    }
}

static void check_results(struct plain_client *c, const struct plain_call *call, struct bytes reply)
{
    struct sim_history *h = &c->relay->sim->history;
    struct bytes rest = reply;
    struct sim_reply head = sim_reply_take(&rest);
    bool has_lost = false;
    int64_t values[PLAIN_STEPS_MAX] = {0};
    for (unsigned i = 0; i < call->n; i++) {
        struct sim_reply result = head.type == '*' ? sim_reply_take(&rest) : head; /* MSET has one for all */
        if (result.type == '-') {
            sim_history_fail(
                h, "plain client %u gets %.*s", c->index, (int)reply.len, (const char *)reply.data);
        } else if (sim_relay_key(c->relay, call->steps[i].key)->lost) {
            has_lost = true; /* the key may have gone back to an older value */
        } else if (call->steps[i].key < PLAIN_COUNTERS) {
            values[i] = counter_value(&result);
            check_counter(c, &call->steps[i], values[i]);
        } else {
            check_list(c, &call->steps[i], &result);
        }
    }
    if (call->n == 2 && call->steps[0].key / 2 == PLAIN_TWINS / 2 && values[0] != values[1] && !has_lost) {
        sim_history_fail(h, "plain client %u sees half of a transaction: %" PRId64 " and %" PRId64, c->index,
            values[0], values[1]);
    }
}

static void trace_reply(const struct plain_client *c, const struct plain_call *call, struct bytes reply)
{
    static const char *const acts[] = {"get", "set", "set-nx", "set-xx", "append", "del", "incr"};
    char steps[SIM_TRACE_BYTES] = "";
    size_t at = 0;
    for (const struct plain_step *s = call->steps; s < call->steps + call->n; s++) {
        at += (size_t)snprintf(steps + at, sizeof steps - at, " %s %s %.0" PRIu64, acts[s->act],
            sim_relay_key(c->relay, s->key)->name, s->serial);
    }
    sim_trace(c->relay->sim, "plain client %u:%s -> %s", c->index, steps, sim_reply_describe(reply).chars);
}

bool sim_relay_check_reply(struct plain_client *c, const struct plain_call *call, struct bytes reply)
{
    trace_reply(c, call, reply);
    enum sim_reply_kind outcome = judge_reply(c->relay->sim, reply);
    if (outcome == SIM_REPLY_DONE) {
        check_results(c, call, reply);
        return true;
    }
    for (unsigned i = 0; i < call->n; i++) {
        note_failed_step(c, &call->steps[i], outcome);
    }
    return false;
}

/* ---- The end ---- */

void sim_relay_finish(struct sim *sim)
{
    uint64_t end_us = sim->clock.now_us + FINISH_US, until_us = sim->clock.now_us;
    for (unsigned i = 0; sim->relay != NULL && i < sim->relay->n_clients; i++) {
        while (!sim->relay->clients[i].finished && until_us < end_us && !sim->history.failed) {
            until_us += FINISH_STEP_US;
            sim_run_until(sim, until_us);
        }
        if (!sim->relay->clients[i].finished) {
            sim_history_fail(&sim->history, "plain client %u is not served long after the last fault", i);
        }
    }
}
