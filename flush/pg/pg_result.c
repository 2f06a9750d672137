#include "flush/pg/pg_result.h"

#include <string.h>

#include "flush/flush_error.h"
#include "proto/base/buf.h"

static const char *error_field(const PGresult *result, int field)
{
    const char *text = PQresultErrorField(result, field);
    return text == NULL ? "" : text;
}

void pg_result_error(const PGresult *result, const char *what, struct flush_error *error)
{
    const char *sqlstate = error_field(result, PG_DIAG_SQLSTATE);
    const char *primary = error_field(result, PG_DIAG_MESSAGE_PRIMARY);
    const char *detail = error_field(result, PG_DIAG_MESSAGE_DETAIL);
    if (primary[0] == '\0') { /* from libpq, not from the server */
        primary = PQresultErrorMessage(result);
    }
    if (primary[0] == '\0') {
        primary = PQresStatus(PQresultStatus(result));
    }
    flush_error_set(error, flush_error_classify(sqlstate), sqlstate, "%s%s%s%s%s", what == NULL ? "" : what,
        what == NULL ? "" : ": ", primary, detail[0] == '\0' ? "" : "; ", detail);
}

void pg_result_trigger_error(const PGresult *result, const char *what, struct flush_error *error)
{
    pg_result_error(result, what, error);
    bool session_goes_on = strcmp(error_field(result, PG_DIAG_SEVERITY_NONLOCALIZED), "ERROR") == 0;
    if (session_goes_on && flush_error_is_refusal(error->sqlstate)) {
        error->class = FLUSH_ERROR_ROW;
    }
}

/* Whether a RAISE in a PL/pgSQL function produced the error. Its message can quote any value, whatever its
 * SQLSTATE is. */
static bool error_is_raised(const PGresult *result)
{
    return strcmp(error_field(result, PG_DIAG_SOURCE_FUNCTION), "exec_stmt_raise") == 0;
}

/* Whether a function could not reach another server, as by dblink or postgres_fdw. Our session goes on. */
static bool error_is_of_remote_server(const PGresult *result)
{
    return strncmp(error_field(result, PG_DIAG_SQLSTATE), "0800", 4) == 0 &&
           strcmp(error_field(result, PG_DIAG_SEVERITY_NONLOCALIZED), "ERROR") == 0 &&
           error_field(result, PG_DIAG_CONTEXT)[0] != '\0';
}

bool pg_result_blame_raise(const PGresult *result, bool mapped, struct flush_error *error)
{
    if (error->class == FLUSH_ERROR_ROW || (error->class == FLUSH_ERROR_HALT && !mapped) ||
        !(error_is_raised(result) || error_is_of_remote_server(result))) {
        return false;
    }
    const struct flush_error was = *error;
    flush_error_set(
        error, FLUSH_ERROR_ROW, SQLSTATE_RAISED, "%s (raised as SQLSTATE %s)", was.message, was.sqlstate);
    error->in_rows = was.in_rows;
    error->hidden = was.hidden;
    return true;
}

void pg_result_write_error(const PGresult *result, const char *what, struct flush_error *error)
{
    pg_result_trigger_error(result, what, error);
    const char *sqlstate = error_field(result, PG_DIAG_SQLSTATE);
    if (flush_error_is_ours(sqlstate) || !(flush_error_is_refusal(sqlstate) || error_is_raised(result))) {
        return;
    }
    const char *constraint = error_field(result, PG_DIAG_CONSTRAINT_NAME);
    const char *column = error_field(result, PG_DIAG_COLUMN_NAME);
    bool by_constraint = constraint[0] != '\0';
    char summary[FLUSH_SUMMARY_BYTES];
    flush_error_summary(sqlstate, by_constraint ? "constraint" : "column",
        bytes_from_text(by_constraint ? constraint : column), summary);
    flush_error_set(
        error, error->class, sqlstate, "%s%s%s", what == NULL ? "" : what, what == NULL ? "" : ": ", summary);
}

void pg_result_refusal(const PGresult *result, bool mapped, struct flush_error *error)
{
    pg_result_trigger_error(result, NULL, error);
    const char *sqlstate = error_field(result, PG_DIAG_SQLSTATE);
    if (!mapped || sqlstate[0] == '\0') {
        return;
    }
    uint64_t hidden = bytes_hash(bytes_from_text(error->message), 0);
    /* A data error (class 22) inside a function may quote the value of any column, so its message is
     * withheld. The exception is map_from_utc_text, which sees only what a client has sent. */
    const char *context = error_field(result, PG_DIAG_CONTEXT);
    bool in_function = strstr(context, "SQL") != NULL && strstr(context, "map_from_utc_text(") == NULL;
    if (strncmp(sqlstate, "22", 2) == 0 && in_function && !error_is_raised(result)) {
        flush_error_set(error, error->class, sqlstate,
            "a trigger or another function fails for this row; PostgreSQL's log has its message");
    } else {
        flush_error_set(error, error->class, sqlstate, "%s", error_field(result, PG_DIAG_MESSAGE_PRIMARY));
    }
    error->hidden = hidden;
}

bool pg_result_ok(const PGresult *result)
{
    ExecStatusType status = PQresultStatus(result);
    return status == PGRES_COMMAND_OK || status == PGRES_TUPLES_OK;
}

bool pg_result_tag_is(const PGresult *result, const char *tag)
{
    /* PQcmdStatus's parameter is not const, but it changes nothing. */
    return PQresultStatus(result) == PGRES_COMMAND_OK &&
           strcmp(PQcmdStatus((PGresult *)(uintptr_t)result), tag) == 0;
}

static bool has_column(const PGresult *result, int row, int column)
{
    return row >= 0 && row < PQntuples(result) && column >= 0 && column < PQnfields(result);
}

bool pg_result_is_null(const PGresult *result, int row, int column)
{
    return !has_column(result, row, column) || PQgetisnull(result, row, column) != 0;
}

bool pg_result_bytes(const PGresult *result, int row, int column, struct bytes *out)
{
    if (pg_result_is_null(result, row, column) || PQfformat(result, column) != 1) {
        return false;
    }
    *out = bytes_of(PQgetvalue(result, row, column), (size_t)PQgetlength(result, row, column));
    return true;
}

static const uint8_t *column_of_size(const PGresult *result, int row, int column, size_t len)
{
    struct bytes b;
    return pg_result_bytes(result, row, column, &b) && b.len == len ? b.data : NULL;
}

bool pg_result_bool(const PGresult *result, int row, int column, bool *out)
{
    const uint8_t *p = column_of_size(result, row, column, 1);
    if (p != NULL) {
        *out = *p != 0;
    }
    return p != NULL;
}

bool pg_result_int4(const PGresult *result, int row, int column, int32_t *out)
{
    const uint8_t *p = column_of_size(result, row, column, 4);
    if (p != NULL) {
        *out = (int32_t)load_be32(p);
    }
    return p != NULL;
}

bool pg_result_int8(const PGresult *result, int row, int column, int64_t *out)
{
    const uint8_t *p = column_of_size(result, row, column, 8);
    if (p != NULL) {
        *out = (int64_t)load_be64(p);
    }
    return p != NULL;
}

bool pg_result_uuid(const PGresult *result, int row, int column, uint8_t out[CLUSTER_ID_BYTES])
{
    const uint8_t *p = column_of_size(result, row, column, CLUSTER_ID_BYTES);
    if (p != NULL) {
        memcpy(out, p, CLUSTER_ID_BYTES);
    }
    return p != NULL;
}
