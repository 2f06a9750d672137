#include "flush/pg/test/test_database.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <libpq-fe.h>

#include "proto/test/test.h"

struct pg_test_server server;

int start_server(void **state)
{
    return pg_test_server_start(&server);
}

int destroy_server(void **state)
{
    pg_test_server_destroy(&server);
    return 0;
}

static void ignore_notice(void *data, const char *message)
{
    (void)data;
    (void)message;
}

char *query_in(const char *database, const char *sql)
{
    char dsn[sizeof server.dsn + 128];
    snprintf(dsn, sizeof dsn, "%s dbname=%s client_encoding=UTF8", server.dsn, database);
    PGconn *conn = PQconnectdb(dsn);
    PQsetNoticeProcessor(conn, ignore_notice, NULL);
    PGresult *result = PQexec(conn, sql);
    ExecStatusType status = PQresultStatus(result);
    if (status != PGRES_TUPLES_OK && status != PGRES_COMMAND_OK) {
        fail_msg("%s in: %s", PQerrorMessage(conn), sql);
    }
    char *text = strdup(PQntuples(result) > 0 && PQnfields(result) > 0 ? PQgetvalue(result, 0, 0) : "");
    assert_non_null(text);
    PQclear(result);
    PQfinish(conn);
    return text;
}

char *query(const char *sql)
{
    return query_in("postgres", sql);
}

void execute(const char *sql)
{
    free(query(sql));
}

int64_t number(const char *sql)
{
    char *text = query(sql), *end;
    int64_t n = strtoll(text, &end, 10);
    if (end == text || *end != '\0') {
        fail_msg("%s: not a number: '%s'", sql, text);
    }
    free(text);
    return n;
}

void assert_text(const char *sql, const char *expected)
{
    char *text = query(sql);
    assert_string_equal(text, expected);
    free(text);
}

/* Polls: before PostgreSQL 14, pg_terminate_backend cannot wait. */
int64_t end_backends(const char *pattern)
{
    char sql[1024];
    snprintf(sql, sizeof sql,
        "SELECT array_agg(pid) FILTER (WHERE pg_terminate_backend(pid)) FROM pg_stat_activity"
        " WHERE application_name LIKE '%s'",
        pattern);
    char *pids = query(sql);
    const char *array = pids == NULL || pids[0] == '\0' ? "{}" : pids;
    snprintf(sql, sizeof sql, "SELECT count(*) FROM pg_stat_activity WHERE pid = ANY ('%s')", array);
    while (number(sql) > 0) {
    }
    snprintf(sql, sizeof sql, "SELECT cardinality('%s'::int[])", array);
    free(pids);
    return number(sql);
}
