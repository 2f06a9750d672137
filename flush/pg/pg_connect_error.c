/* In verbose mode libpq writes, for each address that it has tried (src/interfaces/libpq/fe-protocol3.c,
 * pqBuildErrorMessage3; fe-connect.c, emitHostIdentityInfo):
 *
 *     connection to server at "db1" (10.0.0.1), port 5432 failed: FATAL:  28P01: password ... failed
 *     DETAIL:  ...
 *     LOCATION:  auth_failed, auth.c:334
 *
 * The severity is in the server's language. An error of libpq itself has no SQLSTATE. */
#include "flush/pg/pg_connect_error.h"

#include <string.h>

#include "flush/flush_error.h"
#include "proto/base/buf.h"

#define ATTEMPT_PREFIX "connection to server "
enum { SQLSTATE_LEN = 5 };

static bool is_sqlstate(const char *text, size_t len)
{
    if (len < SQLSTATE_LEN + 2 || text[SQLSTATE_LEN] != ':' || text[SQLSTATE_LEN + 1] != ' ') {
        return false;
    }
    for (size_t i = 0; i < SQLSTATE_LEN; i++) {
        if (!(text[i] >= '0' && text[i] <= '9') && !(text[i] >= 'A' && text[i] <= 'Z')) {
            return false;
        }
    }
    return true;
}

/* Find the SQLSTATE in @line: it follows the severity, a colon and two blanks. NULL if there is none. */
static const char *find_sqlstate(const char *line, size_t len)
{
    for (size_t i = 1; i + 3 <= len; i++) {
        if (memcmp(line + i, ":  ", 3) == 0) {
            return is_sqlstate(line + i + 3, len - i - 3) ? line + i + 3 : NULL;
        }
    }
    return NULL;
}

/* Whether the line is like "LOCATION:  auth_failed, auth.c:334". The first word is in the server's
 * language. */
static bool is_location(const char *line, size_t len)
{
    size_t digits = 0;
    while (digits < len && line[len - 1 - digits] >= '0' && line[len - 1 - digits] <= '9') {
        digits++;
    }
    size_t name_end = len - digits;
    return digits > 0 && name_end > 3 && memcmp(line + name_end - 3, ".c:", 3) == 0 &&
           memmem(line, len, ":  ", 3) != NULL && memmem(line, len, ", ", 2) != NULL;
}

static bool begins_attempt(const char *line, size_t len)
{
    return len >= strlen(ATTEMPT_PREFIX) && memcmp(line, ATTEMPT_PREFIX, strlen(ATTEMPT_PREFIX)) == 0;
}

/* Append @line without its SQLSTATE, to which @code points (NULL: the line has none). A line that only gives
 * a source location is left out. */
static void append_message_line(struct buf *out, const char *line, size_t len, const char *code)
{
    if (code != NULL) {
        size_t before = (size_t)(code - line);
        buf_append(out, line, before);
        buf_append(out, code + SQLSTATE_LEN + 2, len - before - SQLSTATE_LEN - 2);
    } else if (!is_location(line, len)) {
        buf_append(out, line, len);
    }
    buf_append_u8(out, '\n');
}

void pg_connect_error(const char *text, bool password_missing, struct flush_error *error)
{
    char sqlstate[SQLSTATE_LEN + 1] = "";
    struct buf message;
    buf_init(&message);
    for (const char *line = text; *line != '\0';) {
        size_t len = strcspn(line, "\n");
        if (begins_attempt(line, len)) {
            sqlstate[0] = '\0';
        }
        const char *code = sqlstate[0] == '\0' ? find_sqlstate(line, len) : NULL;
        if (code != NULL) {
            memcpy(sqlstate, code, SQLSTATE_LEN);
            sqlstate[SQLSTATE_LEN] = '\0';
        }
        append_message_line(&message, line, len, code);
        line += len;
        if (*line == '\n') {
            line++;
        }
    }
    buf_append_u8(&message, '\0');
    enum flush_error_class class = flush_error_classify(sqlstate);
    if (password_missing || class == FLUSH_ERROR_ROW) {
        class = FLUSH_ERROR_HALT; /* the DSN is wrong: for example, it gives a setting an invalid value */
    }
    flush_error_set(error, class, sqlstate, "%s",
        message.failed || message.len < 2 ? "the connection is gone" : (const char *)message.data);
    buf_deinit(&message);
}
