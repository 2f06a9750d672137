#include "proto/base/log.h"

#include <inttypes.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum { PAIRS_BYTES = 2048 };

static const char *const level_names[] = {"error", "warn", "info", "debug"};

/* The state of escaping a line's key=value pairs: `raw` is the output of printf, and is copied to `escaped`.
 * A value may contain any character, so only the format string tells where the value ends. Nothing is
 * allocated, because the line may report a lack of memory. */
struct log_pairs {
    char format[PAIRS_BYTES];
    va_list args;
    char raw[PAIRS_BYTES];
    size_t raw_len, copied;
    char escaped[3 * PAIRS_BYTES]; /* enough for a backslash before each byte and quotes around each value */
    size_t len;
};

/* Return how many bytes of p->raw come from the part of p->format before @end. */
static size_t log_offset(struct log_pairs *p, char *end)
{
    char kept = *end;
    *end = '\0';
    va_list args;
    va_copy(args, p->args);
    size_t len = (size_t)vsnprintf(NULL, 0, p->format, args);
    va_end(args);
    *end = kept;
    return len < p->raw_len ? len : p->raw_len;
}

static void log_copy(struct log_pairs *p, size_t end, bool in_quotes)
{
    for (; p->copied < end; p->copied++) {
        char c = p->raw[p->copied];
        if (in_quotes && (c == '"' || c == '\\')) {
            p->escaped[p->len++] = '\\';
        }
        p->escaped[p->len++] = c;
    }
}

/* Copy one value, in quotes if the format has them or the value needs them. @value is where the value begins
 * in p->format; returns where it ends in p->format. */
static char *log_copy_value(struct log_pairs *p, char *value)
{
    bool quoted = *value == '"';
    char *end = strchrnul(value + quoted, quoted ? '"' : ' ');
    size_t raw_end = log_offset(p, end);
    if (!quoted && p->copied + strcspn(p->raw + p->copied, " \"=") >= raw_end) {
        log_copy(p, raw_end, false);
        return end;
    }
    if (quoted) {
        p->copied++; /* skip the format's own opening quote */
    }
    p->escaped[p->len++] = '"';
    log_copy(p, raw_end, true);
    p->escaped[p->len++] = '"'; /* closes the value even if the line was truncated */
    if (quoted) {
        p->copied++;
    }
    return end;
}

static void log_escape_pairs(struct log_pairs *p)
{
    for (; p->raw[p->raw_len] != '\0'; p->raw_len++) {
        if ((unsigned char)p->raw[p->raw_len] < ' ') { /* a database's message may span lines */
            p->raw[p->raw_len] = ' ';
        }
    }
    for (char *at = strchr(p->format, '='); at != NULL; at = strchr(at, '=')) {
        log_copy(p, log_offset(p, at + 1), false);
        if (p->copied >= p->raw_len) {
            return;
        }
        at = log_copy_value(p, at + 1);
    }
    log_copy(p, p->raw_len, false);
}

/* systemd's journal reads a line's priority from a prefix such as "<3>". JOURNAL_STREAM holds the device and
 * inode of the journal's stream. We compare them with @out, because a process can inherit the variable
 * although its output is redirected. */
static const char *log_journal_prefix(FILE *out, enum log_level level)
{
    static const char *const prefixes[] = {"<3>", "<4>", "<6>", "<7>"};
    const char *journal = getenv("JOURNAL_STREAM");
    struct stat file;
    int fd = out == stderr ? STDERR_FILENO : fileno(out); /* a node's `stderr` may be a queue before it */
    if (journal == NULL || fstat(fd, &file) != 0) {
        return "";
    }
    char stream[48];
    snprintf(stream, sizeof stream, "%ju:%ju", (uintmax_t)file.st_dev, (uintmax_t)file.st_ino);
    return strcmp(stream, journal) == 0 ? prefixes[level] : "";
}

void log_vline(
    const struct logger *logger, enum log_level level, const char *event, const char *format, va_list args)
{
    if (logger == NULL || level > logger->level) {
        return;
    }
    struct timespec now;
    struct tm utc;
    char stamp[32];
    clock_gettime(CLOCK_REALTIME, &now);
    gmtime_r(&now.tv_sec, &utc);
    strftime(stamp, sizeof stamp, "%Y-%m-%dT%H:%M:%S", &utc);

    struct log_pairs pairs = {0};
    snprintf(pairs.format, sizeof pairs.format, "%s", format);
    va_copy(pairs.args, args);
    vsnprintf(pairs.raw, sizeof pairs.raw, format, args);
    log_escape_pairs(&pairs);
    va_end(pairs.args);
    fprintf(logger->out, "%s%s.%03ldZ %-5s node=%" PRIu64 " %s %s\n", log_journal_prefix(logger->out, level),
        stamp, now.tv_nsec / 1000000, level_names[level], logger->node_id, event, pairs.escaped);
    fflush(logger->out);
}

void log_line(const struct logger *logger, enum log_level level, const char *event, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    log_vline(logger, level, event, format, args);
    va_end(args);
}

int log_level_parse(const char *word)
{
    for (int i = 0; i < (int)(sizeof level_names / sizeof level_names[0]); i++) {
        if (strcmp(word, level_names[i]) == 0) {
            return i;
        }
    }
    return -1;
}
