/* Log lines for people and programs: time, level, node, event, then key=value pairs. */
#ifndef WB_PROTO_BASE_LOG_H
#define WB_PROTO_BASE_LOG_H

#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>

enum log_level { LOG_ERROR, LOG_WARN, LOG_INFO, LOG_DEBUG };

struct logger {
    FILE *out;            /* borrowed; flushed after each line */
    enum log_level level; /* less important lines are dropped */
    uint64_t node_id;
};

/* Write "TIME LEVEL node=N EVENT key=value ...". Nothing is written if @logger is NULL. @event is one word,
 * or a few joined with '-'. @format gives the key=value pairs, which are truncated at 2 KiB. A value written
 * as key=%s or key="...%s..." is quoted and escaped as needed, so it remains one logfmt value whatever the
 * argument contains. */
void log_line(const struct logger *logger, enum log_level level, const char *event, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
void log_vline(const struct logger *logger, enum log_level level, const char *event, const char *format,
    va_list args) __attribute__((format(printf, 4, 0)));

/* The level named "error", "warn", "info" or "debug"; -1 for another word. */
int log_level_parse(const char *word);

#define log_error(logger, event, ...) log_line(logger, LOG_ERROR, event, __VA_ARGS__)
#define log_warn(logger, event, ...)  log_line(logger, LOG_WARN, event, __VA_ARGS__)
#define log_info(logger, event, ...)  log_line(logger, LOG_INFO, event, __VA_ARGS__)
#define log_debug(logger, event, ...) log_line(logger, LOG_DEBUG, event, __VA_ARGS__)

#endif
