#include "node/latency/slow_log.h"

#include <inttypes.h>

#include "proto/slot.h"

/* Percent-encoding is used because the log's own quoting already uses backslashes. */
void slow_log_encode_key(struct bytes key, char text[SLOW_LOG_KEY_TEXT_BYTES])
{
    size_t len = 0;
    for (size_t i = 0; i < key.len && i < SLOW_LOG_KEY_BYTES; i++) {
        uint8_t c = key.data[i];
        bool plain = c >= ' ' && c <= '~' && c != '%';
        len += (size_t)snprintf(text + len, SLOW_LOG_KEY_TEXT_BYTES - len, plain ? "%c" : "%%%02X", c);
    }
    snprintf(text + len, SLOW_LOG_KEY_TEXT_BYTES - len, "%s", key.len > SLOW_LOG_KEY_BYTES ? "..." : "");
}

static double us_to_ms(uint64_t us)
{
    return (double)us / 1000;
}

static void write_slow_request(const struct slow_log *log, const struct slow_request *r)
{
    char key[SLOW_LOG_KEY_TEXT_BYTES] = "", group[16] = "-";
    if (r->key != NULL) {
        slow_log_encode_key(*r->key, key);
        snprintf(group, sizeof group, "%" PRIu32, slot_map_group(log->map, slot_of(*r->key)));
    }
    const struct latency_waits *w = &r->waits;
    uint64_t waited_us = w->disk_us + w->quorum_us + w->database_us;
    log_warn(log->logger, "slow-request",
        "port=%s command=%s key=\"%s\" group=%s result=%s total_ms=%.3f queue_ms=%.3f disk_ms=%.3f "
        "quorum_ms=%.3f database_ms=%.3f",
        r->port, r->command, key, group, r->result, us_to_ms(r->duration_us),
        us_to_ms(r->duration_us - waited_us), us_to_ms(w->disk_us), us_to_ms(w->quorum_us),
        us_to_ms(w->database_us));
}

void slow_log_turn(struct slow_log *log, uint64_t now_ms)
{
    if (log->lines == 0 || now_ms < log->period_end_ms) {
        return;
    }
    if (log->skipped > 0) {
        log_warn(log->logger, "slow-requests-skipped", "count=%" PRIu64 " longest_ms=%.3f", log->skipped,
            us_to_ms(log->skipped_max_us));
    }
    log->lines = 0;
    log->skipped = log->skipped_max_us = 0;
}

void slow_log_add(struct slow_log *log, const struct slow_request *request)
{
    if (request->duration_us < log->threshold_us) {
        return;
    }
    uint64_t now_ms = (request->received_us + request->duration_us) / 1000;
    slow_log_turn(log, now_ms);
    if (log->lines == SLOW_LOG_LINES_PER_PERIOD) {
        log->skipped++;
        if (request->duration_us > log->skipped_max_us) {
            log->skipped_max_us = request->duration_us;
        }
        return;
    }
    if (log->lines == 0) {
        log->period_end_ms = now_ms + SLOW_LOG_PERIOD_MS;
    }
    log->lines++;
    write_slow_request(log, request);
}
