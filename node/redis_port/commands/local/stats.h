/* What the port counts for INFO, SLOWLOG and LATENCY. The memory for this is bounded, whatever clients send.
 * Pure: ../../meter.c reads the clock. */
#ifndef WB_NODE_REDIS_STATS_H
#define WB_NODE_REDIS_STATS_H

#include "node/latency/latency.h"
#include "node/redis_port/commands/command_rows.h"

enum {
    REDIS_ERROR_CODES_MAX = 64, /* far more codes than the port itself uses */
    /* As in Redis: */
    REDIS_SLOWLOG_ENTRIES = 128,
    REDIS_SLOWLOG_ARGS_MAX = 32,
    REDIS_SLOWLOG_ARG_BYTES_MAX = 128,
    REDIS_LATENCY_SAMPLES = 160,
};

struct redis_command_stats {
    struct latency_histogram calls;
    uint64_t failed;   /* calls whose reply was an error */
    uint64_t rejected; /* commands that were not run; they are not in `calls` */
};

struct redis_error_stats {
    char code[24];
    uint64_t count;
};

/* An event of LATENCY: for each second that had a slow command, the longest duration. */
struct redis_latency_event {
    struct redis_latency_sample {
        uint64_t time_s, duration_ms;
    } samples[REDIS_LATENCY_SAMPLES]; /* a ring */
    uint64_t n;                       /* samples ever added */
    uint64_t max_ms;
};

enum { REDIS_EVENT_COMMAND, REDIS_EVENT_FAST_COMMAND, REDIS_EVENTS };

/* Counters that the server and the groups keep, and never reset. */
struct redis_totals {
    uint64_t connections, connections_rejected, commands, input_bytes, output_bytes;
    uint64_t expired, evicted, hits, misses;
};

struct redis_rate {
    uint64_t total, per_s; /* the total at the last sample; the rate between the last two */
};

struct redis_stats {
    uint64_t slow_us;                     /* a command that takes this long is slow */
    struct redis_command_stats *commands; /* owned; one for each row of the table */
    struct redis_error_stats errors[REDIS_ERROR_CODES_MAX];
    unsigned errors_n;
    uint64_t errors_total;
    struct redis_totals at_reset; /* the totals at the last CONFIG RESETSTAT, which INFO subtracts */
    uint64_t sampled_ms;
    struct redis_rate command_rate, input_rate, output_rate;
    /* A ring, indexed by the id of the entry. Each entry is stored as its part of the reply to SLOWLOG GET,
     * which is the same in RESP2 and RESP3. */
    struct buf slowlog[REDIS_SLOWLOG_ENTRIES];
    uint64_t slowlog_next_id;
    unsigned slowlog_n;
    struct redis_latency_event events[REDIS_EVENTS];
};

/* A slow command; all pointers are borrowed. */
struct redis_slow_call {
    const struct redis_command *command;
    const struct bytes *args;
    uint32_t n;
    const struct redis_client *client;
    uint64_t time_s; /* since 1970 */
    uint64_t duration_us;
};

void redis_stats_init(struct redis_stats *s, unsigned slow_ms);
void redis_stats_deinit(struct redis_stats *s);
/* Count from zero again. As in Redis, the slow log and the latency events stay. */
void redis_stats_reset(struct redis_stats *s, const struct redis_totals *now);
/* Count the error that @reply begins with, as in "-CODE text". */
void redis_stats_add_error(struct redis_stats *s, struct bytes reply);
/* Add to the slow log and to a latency event. */
void redis_stats_add_slow(struct redis_stats *s, const struct redis_slow_call *call);
/* Compute the rates since the last sample. @now_ms is monotonic, and after sampled_ms. */
void redis_stats_sample(struct redis_stats *s, const struct redis_node_view *view, uint64_t now_ms);

static inline struct redis_command_stats *redis_stats_of(
    struct redis_stats *s, const struct redis_command *command)
{
    return &s->commands[command - redis_command_rows];
}

#endif
