#include "node/redis_port/meter.h"

#include <string.h>

#include "proto/base/clock.h"

enum { COMMANDS_PER_READING_MAX = 32 };

void redis_meter_init(struct redis_meter *meter, const struct redis_context *context)
{
    *meter = (struct redis_meter){
        .context = context, .size_log = {.logger = context->config.logger, .port = "redis"}};
    redis_stats_init(&meter->stats, context->config.slowlog_ms);
}

void redis_meter_deinit(struct redis_meter *meter)
{
    redis_stats_deinit(&meter->stats);
}

void redis_meter_drop_reading(struct redis_meter *meter)
{
    meter->reading.uses_left = 0;
}

static bool is_error(struct bytes reply)
{
    return reply.len > 0 && reply.data[0] == '-';
}

/* Return whether Redis would give this error before calling the command, and so count it as rejected. */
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

/* Translate the error @reply into the status that the client port would return, so that the metrics count
 * the errors of both ports alike. Returns OK for errors that the metrics leave out. */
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
        {"-ERR ", STATUS_OK}, /* mostly a wrong value, or a client probing for a command */
    };
    if (redis_error_is_too_big(reply)) {
        return STATUS_TOO_BIG;
    }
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

/* Like status_of_error, but prefer the group's status if there is one: a script can return any error text,
 * so the text proves nothing. */
static enum status status_of_failed_command(const struct redis_answered *a, struct bytes reply)
{
    if (!a->decided) {
        return status_of_error(reply);
    }
    if (bytes_begin_with(reply, bytes_from_text("-ERR The user executing the script can't "))) {
        return STATUS_NO_PERMISSION;
    }
    bool own_words = a->status == STATUS_OK && a->command->run != NULL;
    return own_words && redis_error_is_too_big(reply) ? STATUS_TOO_BIG : a->status;
}

void redis_meter_log_too_big(
    struct redis_meter *meter, const struct redis_command *command, struct bytes key, struct bytes reply)
{
    size_log_add(&meter->size_log, command != NULL ? command->name : "-", key, redis_error_text(reply),
        redis_now_us(meter->context) / 1000);
}

bool redis_meter_log_refused(struct redis_meter *meter, const struct redis_command *command,
    const struct bytes *args, uint32_t n, struct bytes reply)
{
    if (!redis_error_is_too_big(reply)) {
        return false;
    }
    struct bytes key = command != NULL ? redis_command_refused_key(command, args, n) : bytes_of(NULL, 0);
    redis_meter_log_too_big(meter, command, key, reply);
    return true;
}

static void count_failed_command(
    struct redis_meter *meter, const struct redis_answered *a, struct bytes reply)
{
    enum status status = status_of_failed_command(a, reply);
    outcomes_add_errors(&meter->outcomes, status, 1);
    redis_meter_count_cross_slot(meter, a->client, a->request);
    if (status == STATUS_TOO_BIG) {
        struct bytes key = redis_command_refused_key(a->command, a->request->args, a->request->n);
        redis_meter_log_too_big(meter, a->command, key.data == NULL && a->key != NULL ? *a->key : key, reply);
    }
}

/* NULL: the command has no key. */
static const struct bytes *answered_first_key(const struct redis_answered *a)
{
    bool has_key = a->command->first_key > 0 && a->command->script == REDIS_NO_SCRIPT;
    return has_key ? &a->request->args[redis_command_key_at(a->command, 0)] : a->key;
}

static void sample_command(struct redis_meter *meter, const struct redis_answered *a, uint64_t now_us)
{
    const struct user *user = redis_user(meter->context, a->client);
    hot_sampler_add(&meter->hot, answered_first_key(a), a->client->peer, user != NULL ? user->name : "",
        a->client->name != NULL ? a->client->name : "", now_us);
}

static void log_slow_command(struct redis_meter *meter, const struct redis_answered *a, uint64_t duration_us)
{
    const struct resp_request *request = a->request;
    struct bytes reply = buf_bytes(&request->reply);
    char code[REDIS_ERROR_CODE_BYTES] = ""; /* only the first word is logged: the rest may quote a value */
    for (size_t i = 1; is_error(reply) && i < reply.len && i < sizeof code && reply.data[i] > ' '; i++) {
        code[i - 1] = (char)reply.data[i];
    }
    struct slow_request slow = {.port = "redis",
        .command = a->command->name,
        .result = is_error(reply) ? code : "OK",
        .key = answered_first_key(a),
        .received_us = request->received_us,
        .duration_us = duration_us,
        .waits = a->waits != NULL ? *a->waits : (struct latency_waits){0}};
    slow_log_add(meter->context->config.slow_log, &slow);
}

/* Take a new reading, and report the command to SLOWLOG and to the log if it was slow. */
static void measure_command(struct redis_meter *meter, const struct redis_answered *a)
{
    uint64_t duration_us = redis_now_us(meter->context) - a->request->received_us;
    meter->reading = (struct redis_reading){.received_us = a->request->received_us,
        .duration_us = duration_us,
        .uses_left = COMMANDS_PER_READING_MAX};
    bool listed = duration_us >= meter->stats.slow_us;
    bool logged = duration_us >= meter->context->config.slow_log->threshold_us;
    /* WB.WAITFLUSH is never reported as slow: waiting is its purpose. */
    if ((!listed && !logged) || strcmp(a->command->name, "wb.waitflush") == 0) {
        return;
    }
    /* Skip unauthenticated clients and wrong passwords. The latter are answered slowly on purpose, and would
     * push real entries out of SLOWLOG. */
    if (redis_user(meter->context, a->client) == NULL ||
        bytes_begin_with(buf_bytes(&a->request->reply), bytes_from_text("-WRONGPASS"))) {
        return;
    }
    if (listed) {
        struct redis_slow_call call = {.command = a->command,
            .args = a->request->args,
            .n = a->request->n,
            .client = a->client,
            .time_s = clock_wall_ms() / 1000,
            .duration_us = duration_us};
        redis_stats_add_slow(&meter->stats, &call);
    }
    /* Logins are slow on purpose, and must not use up the rate limit of the log. */
    if (logged && strcmp(a->command->name, "auth") != 0 && strcmp(a->command->name, "hello") != 0) {
        log_slow_command(meter, a, duration_us);
    }
}

void redis_meter_add_slow(struct redis_meter *meter, const struct slow_request *request)
{
    if (request->duration_us < meter->stats.slow_us) {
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
    redis_stats_add_slow(&meter->stats, &call);
}

static void count_not_run(struct redis_meter *meter, const struct redis_command *command, struct bytes reply)
{
    if (is_error(reply)) {
        redis_stats_add_error(&meter->stats, reply);
    }
    if (command != NULL) {
        redis_stats_of(&meter->stats, command)->rejected++;
    }
}

void redis_meter_count_rejected(
    struct redis_meter *meter, const struct redis_command *command, struct bytes reply)
{
    if (is_error(reply)) {
        outcomes_add_errors(&meter->outcomes, status_of_error(reply), 1);
    }
    count_not_run(meter, command, reply);
}

void redis_meter_count_call(
    struct redis_meter *meter, const struct redis_command *command, struct bytes reply, uint64_t duration_us)
{
    struct redis_command_stats *stats = redis_stats_of(&meter->stats, command);
    latency_add(&stats->calls, duration_us);
    if (is_error(reply)) {
        stats->failed++;
        redis_stats_add_error(&meter->stats, reply);
    }
}

void redis_meter_note_cross_slot(struct redis_meter *meter, struct redis_client *client, uint64_t now_ms)
{
    const struct user *user = redis_user(meter->context, client);
    recent_clients_add(&meter->cross_slot, client->peer, user != NULL ? user->name : "",
        client->name != NULL ? client->name : "", now_ms);
}

void redis_meter_count_cross_slot(
    struct redis_meter *meter, struct redis_client *client, const struct resp_request *request)
{
    static const char advice[] = "cluster with groups = 1"; /* ends the errors of scripts */
    struct bytes reply = buf_bytes(&request->reply);
    struct slot_map map = meter->context->map;
    if (client->plain && map.born == 1 && map.groups > 1 && is_error(reply) &&
        (status_of_error(reply) == STATUS_CROSS_GROUP ||
            memmem(reply.data, reply.len, advice, sizeof advice - 1) != NULL)) {
        recent_clients_count_refusal(&meter->cross_slot);
        redis_meter_note_cross_slot(meter, client, meter->context->now_ms);
    }
}

void redis_meter_count(struct redis_meter *meter, const struct redis_answered *a)
{
    if (a->client->relayed) {
        return;
    }
    const struct redis_command *command = a->command;
    const struct resp_request *request = a->request;
    struct bytes reply = buf_bytes(&request->reply);
    if (is_error(reply) && !a->client->has_given_up) {
        count_failed_command(meter, a, reply);
    }
    if (a->too_big > 0) {
        outcomes_add_errors(&meter->outcomes, STATUS_TOO_BIG, a->too_big);
    }
    if (is_error(reply) && is_rejection(reply)) {
        if (a->waits != NULL && a->waits->quorum_us + a->waits->database_us > 0) {
            measure_command(meter, a);
        }
        count_not_run(meter, command, reply);
        return;
    }
    /* Reuse the last reading only if little time can have passed since: for a fast command, or for a write,
     * which did its work before the commit. Other commands may have worked long just now. */
    bool prompt = (command->flags & (REDIS_FAST | REDIS_WRITE)) != 0;
    if (!prompt || meter->reading.uses_left == 0 || meter->reading.received_us != request->received_us) {
        measure_command(meter, a);
    }
    meter->reading.uses_left--;
    redis_meter_count_call(meter, command, reply, meter->reading.duration_us);
    if (a->keyed) {
        latency_add(&meter->outcomes.keyed, meter->reading.duration_us);
        uint64_t now_us = request->received_us + meter->reading.duration_us;
        if (hot_sampler_wants(&meter->hot, now_us)) {
            sample_command(meter, a, now_us);
        }
    }
}

struct redis_pause redis_pause_begin(
    const struct redis_context *context, bool has_leader, struct latency_waits *waits)
{
    return (struct redis_pause){
        .since_us = redis_now_us(context), .sum_us = has_leader ? &waits->database_us : &waits->quorum_us};
}

void redis_pause_end(const struct redis_context *context, struct redis_pause *pause)
{
    if (pause->sum_us != NULL) {
        *pause->sum_us += redis_now_us(context) - pause->since_us;
        pause->sum_us = NULL;
    }
}
