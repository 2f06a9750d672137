/* Times and counts each command when its reply is ready, for INFO, SLOWLOG, the log and the metrics. A
 * duration starts when the server takes the command from its input, so it includes the wait for a quorum or
 * for PostgreSQL.
 *
 * The server reads the clock once for all commands that arrive together. If such commands are also answered
 * together, they share one reading of the clock at their end. Only the command that takes the reading can
 * enter the slow log. So a pipeline needs few readings, and cannot flood that log. */
#ifndef WB_NODE_REDIS_PORT_METER_H
#define WB_NODE_REDIS_PORT_METER_H

#include "node/access/recent_clients.h"
#include "node/latency/hot_sampler.h"
#include "node/latency/size_log.h"
#include "node/redis_port/commands/local/stats.h"
#include "node/redis_port/context.h"

/* The last duration that was measured, which commands with the same arrival time may share. */
struct redis_reading {
    uint64_t received_us, duration_us;
    unsigned uses_left;
};

struct redis_meter {
    const struct redis_context *context;
    struct redis_stats stats; /* CONFIG RESETSTAT resets these counters */
    struct outcomes outcomes; /* for the metrics; never reset */
    struct size_log size_log;
    struct hot_sampler hot;
    struct redis_reading reading;
    struct recent_clients cross_slot; /* whose commands need a cluster of one group */
};

/* A command whose reply has been composed. All pointers are borrowed. */
struct redis_answered {
    const struct resp_request *request;
    const struct redis_command *command;
    struct redis_client *client;
    const struct latency_waits *waits; /* NULL if the command has not waited for a group */
    bool decided;                      /* a group has decided the reply, with `status` */
    enum status status;
    bool keyed;              /* the command was a transaction with keys */
    const struct bytes *key; /* for the slow log of EXEC and scripts, which have no fixed key; or NULL */
    uint64_t too_big; /* how many commands inside its transaction or script were refused for their size */
};

void redis_meter_init(struct redis_meter *meter, const struct redis_context *context);
void redis_meter_deinit(struct redis_meter *meter);
/* Make the next command read the clock again, because time may pass before it is answered. */
void redis_meter_drop_reading(struct redis_meter *meter);

/* Time and count a command. A relayed command is left to its front. */
void redis_meter_count(struct redis_meter *meter, const struct redis_answered *a);
/* @client has sent a command that needs a cluster of one group. */
void redis_meter_note_cross_slot(struct redis_meter *meter, struct redis_client *client, uint64_t now_ms);
/* If the error in @request's reply is one that the split of a single group has brought, count it, and note
 * @client. redis_meter_count does this itself. */
void redis_meter_count_cross_slot(
    struct redis_meter *meter, struct redis_client *client, const struct resp_request *request);
/* Count a command that was not run. @command is NULL if the command is unknown. */
void redis_meter_count_rejected(
    struct redis_meter *meter, const struct redis_command *command, struct bytes reply);
/* Log the command if @reply begins with a refusal for size, and return whether it does. @command may be NULL.
 * redis_meter_count does this itself. */
bool redis_meter_log_refused(struct redis_meter *meter, const struct redis_command *command,
    const struct bytes *args, uint32_t n, struct bytes reply);
/* Log that @command with @key got the error @reply for its size. */
void redis_meter_log_too_big(
    struct redis_meter *meter, const struct redis_command *command, struct bytes key, struct bytes reply);
/* Count a command that has run and that the caller has timed. Only the beginning of @reply is read. */
void redis_meter_count_call(
    struct redis_meter *meter, const struct redis_command *command, struct bytes reply, uint64_t duration_us);
/* Add a request of the client port to SLOWLOG, if the request has reached the threshold. */
void redis_meter_add_slow(struct redis_meter *meter, const struct slow_request *request);

/* Times a command's wait inside the port, between two submissions to its group. */
struct redis_pause {
    uint64_t since_us;
    uint64_t *sum_us; /* the member of struct latency_waits that the wait is added to; NULL: no wait */
};

/* Begin a wait. It counts as @waits->database_us if @has_leader, and otherwise as @waits->quorum_us. */
struct redis_pause redis_pause_begin(
    const struct redis_context *context, bool has_leader, struct latency_waits *waits);
/* Does nothing if no wait was begun. */
void redis_pause_end(const struct redis_context *context, struct redis_pause *pause);

#endif
