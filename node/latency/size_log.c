#include "node/latency/size_log.h"

#include <inttypes.h>

#include "node/latency/slow_log.h"

void size_log_add(
    struct size_log *log, const char *command, struct bytes key, struct bytes text, uint64_t now_ms)
{
    if (now_ms >= log->period_end_ms) {
        log->period_end_ms = now_ms + SLOW_LOG_PERIOD_MS;
        log->lines = 0;
    }
    if (log->lines == SLOW_LOG_LINES_PER_PERIOD) {
        log->skipped++;
        return;
    }
    char key_text[SLOW_LOG_KEY_TEXT_BYTES];
    slow_log_encode_key(key, key_text);
    log_warn(log->logger, "too-big", "port=%s command=%s key=\"%s\" skipped=%" PRIu64 " error=\"%.*s\"",
        log->port, command, key_text, log->skipped, (int)text.len, (const char *)text.data);
    log->lines++;
    log->skipped = 0;
}
