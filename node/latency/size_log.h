/* Logs the requests of one port that were refused for their size. Applications often hide such errors, so the
 * log must name the key. It has as few lines as the slow log, so that clients cannot flood it. */
#ifndef WB_NODE_SIZE_LOG_H
#define WB_NODE_SIZE_LOG_H

#include "proto/base/bytes.h"
#include "proto/base/log.h"

/* To initialise the struct, zero it and set the first two fields. */
struct size_log {
    const struct logger *logger;
    const char *port;
    /* private */
    uint64_t period_end_ms;
    unsigned lines;   /* of the current period */
    uint64_t skipped; /* since the last line */
};

/* Log that @command got the error @text. @key is one of its keys, or empty. @now_ms is the boot time. */
void size_log_add(
    struct size_log *log, const char *command, struct bytes key, struct bytes text, uint64_t now_ms);

#endif
