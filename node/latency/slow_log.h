/* Logs slow requests. At most SLOW_LOG_LINES_PER_PERIOD are logged in a period, and the others are only
 * counted, so that clients cannot flood the log. */
#ifndef WB_NODE_SLOW_LOG_H
#define WB_NODE_SLOW_LOG_H

#include "node/latency/latency.h"
#include "proto/base/bytes.h"
#include "proto/base/log.h"
#include "proto/slot.h"

enum { SLOW_LOG_PERIOD_MS = 10 * 1000, SLOW_LOG_LINES_PER_PERIOD = 10, SLOW_LOG_KEY_BYTES = 128 };

/* Write @key as the log shows it: percent-encoded, and cut after SLOW_LOG_KEY_BYTES. */
enum { SLOW_LOG_KEY_TEXT_BYTES = 3 * SLOW_LOG_KEY_BYTES + sizeof "..." };
void slow_log_encode_key(struct bytes key, char text[SLOW_LOG_KEY_TEXT_BYTES]);

/* A finished request. All pointers are borrowed. */
struct slow_request {
    const char *port, *command;
    const char *result;      /* a status word, or the code of a Redis error */
    const struct bytes *key; /* one of the request's keys; NULL: it has none */
    uint64_t received_us, duration_us;
    struct latency_waits waits;
};

/* To initialise the struct, zero it and set the first three fields. */
struct slow_log {
    const struct logger *logger;
    struct slot_map map;
    uint64_t threshold_us; /* UINT64_MAX: nothing is logged */
    /* Private: the current period, which begins with its first line. */
    uint64_t period_end_ms;
    unsigned lines;
    uint64_t skipped, skipped_max_us;
};

/* Log @request if it took at least threshold_us. If the period's lines are used up, only count it. */
void slow_log_add(struct slow_log *log, const struct slow_request *request);
/* When the period has ended, log how many slow requests were skipped. @now_ms is on the clock of
 * received_us. */
void slow_log_turn(struct slow_log *log, uint64_t now_ms);

#endif
