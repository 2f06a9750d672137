#include "tools/wbdev/maps_file.h"

#include <errno.h>
#include <string.h>

#include "tools/wbdev/child.h"
#include "tools/wbdev/wbdev.h"

enum { FILE_BYTES_MAX = 16 * 1024 * 1024 };

bool maps_file_read(const char *path, struct buf *sql)
{
    FILE *file = fopen(path, "re");
    if (file == NULL) {
        return complain("cannot read %s: %s", path, strerror(errno));
    }
    char part[4096];
    for (size_t n; sql->len <= FILE_BYTES_MAX && (n = fread(part, 1, sizeof part, file)) > 0;) {
        size_t mark = sql->len == 0 && n >= 3 && memcmp(part, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
        buf_append(sql, part + mark, n - mark);
    }
    int error = ferror(file) ? errno : 0;
    fclose(file);
    if (error != 0) {
        return complain("cannot read %s: %s", path, strerror(error));
    }
    if (sql->len > FILE_BYTES_MAX) {
        return complain(
            "%s has more than 16 MiB: load data with psql, and give --maps only the mappings", path);
    }
    buf_append_u8(sql, 0);
    return strlen((const char *)sql->data) + 1 == sql->len ||
           complain("%s is not UTF-8: save it as that", path);
}

/* Wait until the next result has come, or the connection has failed. */
static bool await_result(PGconn *connection)
{
    while (PQconsumeInput(connection) && PQisBusy(connection)) {
        if (child_await_signal(2, NULL)) {
            return complain("interrupted");
        }
    }
    return true;
}

static bool check_result(const char *path, unsigned statement, const PGresult *result)
{
    ExecStatusType status = PQresultStatus(result);
    if (status == PGRES_TUPLES_OK || status == PGRES_COMMAND_OK || status == PGRES_EMPTY_QUERY) {
        return true;
    }
    const char *message = PQresultErrorMessage(result);
    if (status != PGRES_FATAL_ERROR || strstr(message, "\"\\\"") != NULL) {
        return complain("%s: %s--maps takes plain SQL, without COPY or commands of psql", path, message);
    }
    int len = (int)strlen(message) - 1;                                   /* without its newline */
    if (PQresultErrorField(result, PG_DIAG_STATEMENT_POSITION) != NULL) { /* the message has the line */
        return complain("%s: %.*s", path, len, message);
    }
    return complain("%s, statement %u: %.*s", path, statement, len, message);
}

bool maps_file_run(const char *path, const struct buf *sql, PGconn *connection)
{
    PQsetErrorContextVisibility(connection, PQSHOW_CONTEXT_NEVER);
    if (PQsetClientEncoding(connection, "UTF8") != 0 || !PQsendQuery(connection, (const char *)sql->data)) {
        return complain("cannot run %s: %s", path, PQerrorMessage(connection));
    }
    for (unsigned statement = 1; await_result(connection); statement++) {
        PGresult *result = PQgetResult(connection);
        if (result == NULL) {
            return PQtransactionStatus(connection) == PQTRANS_IDLE || complain("%s lacks a COMMIT", path);
        }
        bool ok = check_result(path, statement, result);
        PQclear(result);
        if (!ok) {
            break;
        }
    }
    return false;
}
