#include "tools/wbdev/maps_file.h"

#include <errno.h>
#include <stdarg.h>
#include <string.h>
#include <sys/stat.h>

#include "tools/wbdev/child.h"

enum { FILE_BYTES_MAX = 16 * 1024 * 1024, GUARD_PAUSE_MS = 20 };

/* Returns false. */
__attribute__((format(printf, 2, 3))) static bool note_file_error(
    struct maps_file *file, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(file->error, sizeof file->error, format, arguments);
    va_end(arguments);
    return false;
}

bool maps_file_read(struct maps_file *file)
{
    const char *path = file->path;
    struct buf *sql = &file->sql;
    struct stat status;
    if (file->was_read && (stat(path, &status) != 0 || !S_ISREG(status.st_mode))) {
        return true;
    }
    file->was_read = false;
    buf_clear(sql);
    file->may_fit_later = false;
    FILE *stream = fopen(path, "re");
    if (stream == NULL) {
        return note_file_error(file, "cannot read %s: %s", path, strerror(errno));
    }
    char part[4096];
    for (size_t n; sql->len <= FILE_BYTES_MAX && (n = fread(part, 1, sizeof part, stream)) > 0;) {
        size_t mark = sql->len == 0 && n >= 3 && memcmp(part, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
        buf_append(sql, part + mark, n - mark);
    }
    int error = ferror(stream) ? errno : 0;
    fclose(stream);
    if (error != 0) {
        return note_file_error(file, "cannot read %s: %s", path, strerror(error));
    }
    if (sql->len > FILE_BYTES_MAX) {
        return note_file_error(
            file, "%s has more than 16 MiB: load data with psql, and give --maps only the mappings", path);
    }
    buf_append_u8(sql, 0);
    file->was_read = strlen((const char *)sql->data) + 1 == sql->len;
    return file->was_read || note_file_error(file, "%s is not UTF-8: save it as that", path);
}

/* Cancel the statement of @connection if it waits for one session while it blocks another. In a deadlock,
 * PostgreSQL would end the migration instead, because wb.map waits for longer than deadlock_timeout. */
static void give_way(PGconn *guard, const PGconn *connection)
{
    char pid[16];
    snprintf(pid, sizeof pid, "%d", PQbackendPID(connection));
    PQclear(PQexecParams(guard,
        "SELECT pg_cancel_backend($1) WHERE pg_blocking_pids($1) <> '{}' "
        "AND EXISTS (SELECT FROM pg_locks WHERE NOT granted AND $1 = ANY (pg_blocking_pids(pid)))",
        1, NULL, (const char *[]){pid}, NULL, NULL, 0));
}

/* Wait until the next result has come, or the connection has failed. */
static bool await_result(struct maps_file *file, PGconn *connection, PGconn *guard)
{
    while (PQconsumeInput(connection) && PQisBusy(connection)) {
        if (child_await_signal(guard != NULL ? GUARD_PAUSE_MS : 2, NULL)) {
            return note_file_error(file, "interrupted");
        }
        if (guard != NULL) {
            give_way(guard, connection);
        }
    }
    return true;
}

static bool check_result(struct maps_file *file, unsigned statement, const PGresult *result)
{
    const char *path = file->path;
    ExecStatusType status = PQresultStatus(result);
    if (status == PGRES_TUPLES_OK || status == PGRES_COMMAND_OK || status == PGRES_EMPTY_QUERY) {
        return true;
    }
    const char *message = PQresultErrorMessage(result);
    if (status != PGRES_FATAL_ERROR || strstr(message, "\"\\\"") != NULL) {
        return note_file_error(
            file, "%s: %s--maps takes plain SQL, without COPY or commands of psql", path, message);
    }
    const char *state = PQresultErrorField(result, PG_DIAG_SQLSTATE);
    file->may_fit_later = state == NULL || strcmp(state, "42601") != 0;
    int len = (int)strlen(message) - 1;                                   /* without its newline */
    if (PQresultErrorField(result, PG_DIAG_STATEMENT_POSITION) != NULL) { /* the message has the line */
        return note_file_error(file, "%s: %.*s", path, len, message);
    }
    return note_file_error(file, "%s, statement %u: %.*s", path, statement, len, message);
}

bool maps_file_run(struct maps_file *file, PGconn *connection, unsigned lock_timeout_ms, PGconn *guard)
{
    const char *path = file->path;
    file->may_fit_later = false;
    char settings[80];
    snprintf(settings, sizeof settings, "SET client_min_messages = warning; SET lock_timeout = %u",
        lock_timeout_ms);
    PQclear(PQexec(connection, settings));
    PQsetErrorContextVisibility(connection, PQSHOW_CONTEXT_NEVER);
    if (PQsetClientEncoding(connection, "UTF8") != 0 ||
        !PQsendQuery(connection, (const char *)file->sql.data)) {
        file->may_fit_later = true;
        return note_file_error(file, "cannot run %s: %s", path, PQerrorMessage(connection));
    }
    for (unsigned statement = 1; await_result(file, connection, guard); statement++) {
        PGresult *result = PQgetResult(connection);
        if (result == NULL) {
            return PQtransactionStatus(connection) == PQTRANS_IDLE ||
                   note_file_error(file, "%s lacks a COMMIT", path);
        }
        bool ok = check_result(file, statement, result);
        PQclear(result);
        if (!ok) {
            break;
        }
    }
    return false;
}
