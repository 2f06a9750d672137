/* Measures and counts each command when its reply is ready. Its duration begins when the server took it from
 * the input, so it includes the wait for a quorum or for PostgreSQL.
 *
 * The server reads the clock once for all commands that arrive together. Those of them that are also answered
 * together share the reading at their end: a pipeline needs few readings, and cannot flood the slow log. */
#include <string.h>

#include "node/redis_port/redis_port_internal.h"
#include "proto/base/clock.h"

enum { COMMANDS_PER_READING_MAX = 32, RATE_SAMPLE_MS = 1000 };

static bool is_error(struct bytes reply)
{
    return reply.len > 0 && reply.data[0] == '-';
}

/* Return whether this is one of the errors that Redis gives before it calls a command. */
static bool is_rejection(struct bytes reply)
{
    static const char *const codes[] = {"-MOVED ", "-CLUSTERDOWN ", "-CROSSSLOT ", "-OOM "};
    for (size_t i = 0; i < sizeof codes / sizeof codes[0]; i++) {
        if (reply.len >= strlen(codes[i]) && memcmp(reply.data, codes[i], strlen(codes[i])) == 0) {
            return true;
        }
    }
    return false;
}

/* Return the status that the client port has for the error @reply, or OK if there is none. */
static enum status status_of_error(struct bytes reply)
{
    static const struct {
        const char *beginning;
        enum status status;
    } rows[] = {
        {"-MOVED ", STATUS_NOT_LEADER}, {"-CLUSTERDOWN ", STATUS_UNAVAILABLE}, {"-OOM ", STATUS_OVERLOADED},
        {"-CROSSSLOT ", STATUS_CROSS_GROUP}, {"-NOAUTH ", STATUS_NO_AUTH},
        {"-WRONGPASS ", STATUS_WRONG_PASSWORD}, {"-NOPERM ", STATUS_NO_PERMISSION},
        {"-EXECABORT Transaction discarded because of: NOAUTH ", STATUS_NO_AUTH},
        {"-EXECABORT Transaction discarded because of: NOPERM ", STATUS_NO_PERMISSION},
        {"-ERR key is too long", STATUS_TOO_BIG}, {"-ERR too many keys", STATUS_TOO_BIG},
        {"-ERR command '", STATUS_TOO_BIG}, /* ...' is too long */
        {"-ERR ", STATUS_OK},               /* mostly about a value, or a client that tries a command out */
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        if (bytes_begin_with(reply, bytes_from_text(rows[i].beginning))) {
            return rows[i].status;
        }
    }
    for (unsigned i = 0; i < REFUSAL_CAUSES; i++) {
        char code[REDIS_ERROR_CODE_BYTES];
        redis_error_code(refusal_causes[i], code);
        if (bytes_begin_with(bytes_of(reply.data + 1, reply.len - 1), bytes_from_text(code))) {
            return refusal_causes[i];
        }
    }
    return STATUS_OK;
}

/* The same for a command that may have a @result. The result counts, as a script can return any error. */
static enum status status_of_failed_command(const struct group_request *result, struct bytes reply)
{
    if (result == NULL || result->status == STATUS_NOT_LEADER) { /* a redirect, or CLUSTERDOWN */
        return status_of_error(reply);
    }
    if (bytes_begin_with(reply, bytes_from_text("-ERR The user executing the script can't "))) {
        return STATUS_NO_PERMISSION;
    }
    return result->status;
}

uint64_t redis_elapsed_us(const struct redis_port *port, const struct resp_request *request)
{
    return port->config.ops->now_us(port->config.data) - request->received_us;
}

struct redis_pause redis_pause_begin(const struct redis_port *port, bool led, struct group_request *r)
{
    return (struct redis_pause){.since_us = port->config.ops->now_us(port->config.data),
        .sum_us = led ? &r->waits.database_us : &r->waits.quorum_us};
}

void redis_pause_end(const struct redis_port *port, struct redis_pause *pause)
{
    if (pause->sum_us != NULL) {
        *pause->sum_us += port->config.ops->now_us(port->config.data) - pause->since_us;
        pause->sum_us = NULL;
    }
}

static void log_slow_command(const struct redis_dispatch *d, uint64_t duration_us)
{
    const struct resp_request *request = d->request;
    struct bytes reply = buf_bytes(&request->reply);
    char code[REDIS_ERROR_CODE_BYTES] = ""; /* the rest of an error may quote a value */
    for (size_t i = 1; is_error(reply) && i < reply.len && i < sizeof code && reply.data[i] > ' '; i++) {
        code[i - 1] = (char)reply.data[i];
    }
    bool has_key = d->command->first_key > 0 && d->command->script == REDIS_NO_SCRIPT;
    struct slow_request slow = {.port = "redis",
        .command = d->command->name,
        .result = is_error(reply) ? code : "OK",
        .key = has_key ? &request->args[d->command->first_key] : d->key,
        .received_us = request->received_us,
        .duration_us = duration_us,
        .waits = d->waits != NULL ? *d->waits : (struct latency_waits){0}};
    slow_log_add(d->port->config.slow_log, &slow);
}

static void measure_command(const struct redis_dispatch *d)
{
    struct redis_port *port = d->port;
    uint64_t duration_us = redis_elapsed_us(port, d->request);
    port->reading = (struct redis_reading){.received_us = d->request->received_us,
        .duration_us = duration_us,
        .uses_left = COMMANDS_PER_READING_MAX};
    bool listed = duration_us >= port->stats.slow_us;
    bool logged = duration_us >= port->config.slow_log->threshold_us;
    /* Waiting is the purpose of WB.WAITFLUSH. */
    if ((!listed && !logged) || strcmp(d->command->name, "wb.waitflush") == 0) {
        return;
    }
    /* Wrong passwords are slow on purpose, and must not push the real entries out. */
    if (redis_user(port, d->conn->client) == NULL ||
        bytes_begin_with(buf_bytes(&d->request->reply), bytes_from_text("-WRONGPASS"))) {
        return;
    }
    if (listed) {
        struct redis_slow_call call = {.command = d->command,
            .args = d->request->args,
            .n = d->request->n,
            .client = d->conn->client,
            .time_s = clock_wall_ms() / 1000,
            .duration_us = duration_us};
        redis_stats_add_slow(&port->stats, &call);
    }
    /* Logins are slow on purpose, and a stranger must not use up the lines of the log. */
    if (logged && strcmp(d->command->name, "auth") != 0 && strcmp(d->command->name, "hello") != 0) {
        log_slow_command(d, duration_us);
    }
}

void redis_port_set_slowlog_us(struct redis_port *port, uint64_t threshold_us)
{
    port->stats.slow_us = threshold_us;
}

void redis_port_add_slow(struct redis_port *port, const struct slow_request *request)
{
    if (request->duration_us < port->stats.slow_us) {
        return;
    }
    char name[] = "libwbcache";
    struct bytes args[] = {
        bytes_from_text(request->command), request->key != NULL ? *request->key : bytes_of(NULL, 0)};
    struct redis_slow_call call = {
        .command = &(struct redis_command){.name = request->command, .first_key = 1},
        .args = args,
        .n = request->key != NULL ? 2 : 1,
        .client = &(struct redis_client){.peer = "?:0", .name = name}, /* tools expect HOST:PORT */
        .time_s = clock_wall_ms() / 1000,
        .duration_us = request->duration_us};
    redis_stats_add_slow(&port->stats, &call);
}

static void count_not_run(struct redis_port *port, const struct redis_command *command, struct bytes reply)
{
    if (is_error(reply)) {
        redis_stats_add_error(&port->stats, reply);
    }
    if (command != NULL) {
        redis_stats_of(&port->stats, command)->rejected++;
    }
}

void redis_count_rejected(struct redis_port *port, const struct redis_command *command, struct bytes reply)
{
    if (is_error(reply)) {
        outcomes_add_errors(&port->outcomes, status_of_error(reply), 1);
    }
    count_not_run(port, command, reply);
}

void redis_count_call(
    struct redis_port *port, const struct redis_command *command, struct bytes reply, uint64_t duration_us)
{
    struct redis_command_stats *stats = redis_stats_of(&port->stats, command);
    latency_add(&stats->calls, duration_us);
    if (is_error(reply)) {
        stats->failed++;
        redis_stats_add_error(&port->stats, reply);
    }
}

void redis_count_request(const struct redis_dispatch *d)
{
    struct redis_port *port = d->port;
    const struct redis_command *command = d->command;
    const struct resp_request *request = d->request;
    struct bytes reply = buf_bytes(&request->reply);
    if (is_error(reply)) {
        outcomes_add_errors(&port->outcomes, status_of_failed_command(d->result, reply), 1);
    }
    if (is_error(reply) && is_rejection(reply)) {
        if (d->waits != NULL && d->waits->quorum_us + d->waits->database_us > 0) {
            measure_command(d);
        }
        count_not_run(port, command, reply);
        return;
    }
    /* Any other command may have worked for long since the last reply. A write did so before its commit. */
    bool prompt = (command->flags & (REDIS_FAST | REDIS_WRITE)) != 0;
    if (!prompt || port->reading.uses_left == 0 || port->reading.received_us != request->received_us) {
        measure_command(d);
    }
    port->reading.uses_left--;
    redis_count_call(port, command, reply, port->reading.duration_us);
    if (d->result != NULL && d->result->op == GROUP_TRANSACTION && d->result->n > 0) {
        latency_add(&port->outcomes.keyed, port->reading.duration_us);
    }
}

void redis_port_on_error(void *port, struct bytes reply)
{
    redis_count_rejected(port, NULL, reply);
}

void redis_port_end_turn(struct redis_port *port)
{
    if (port->now_ms >= port->stats.sampled_ms + RATE_SAMPLE_MS) {
        redis_stats_sample(&port->stats, redis_view(port), port->now_ms);
    }
    /* The loop may sleep now. */
    port->reading.uses_left = 0;
    port->view_fresh = false;
}

const struct outcomes *redis_port_outcomes(const struct redis_port *port)
{
    return &port->outcomes;
}

void redis_port_visit_latencies(const struct redis_port *port, latency_visit *visit, void *data)
{
    for (uint32_t i = 0; i < redis_command_rows_n; i++) {
        if (port->stats.commands[i].calls.count > 0) {
            visit(data, redis_command_rows[i].name, &port->stats.commands[i].calls);
        }
    }
}
