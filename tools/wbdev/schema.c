/* The queries about the owner of the cache's schema, the calls of calls.sql, and the table of --demo. */
#include "tools/wbdev/schema.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/buf.h"
#include "proto/base/clock.h"
#include "tools/wbdev/child.h"
#include "tools/wbdev/wbdev.h"

/* A restore, or a copy from a template, changes one of these object ids. wbdev notes them in a comment. */
#define PLACE                                                                                                \
    "(SELECT oid || '/' || to_regclass('@.wbdev_calls')::oid FROM pg_database "                              \
    "WHERE datname = current_database())"
#define IS_COPY "coalesce(obj_description(to_regclass('@.wbdev_calls'), 'pg_class') <> " PLACE ", false)"
#define CREATE_MARKS                                                                                         \
    "SET client_min_messages = warning; CREATE TABLE IF NOT EXISTS @.wbdev (cluster_id uuid PRIMARY KEY);"

/* @sql with the schema's name in place of each '@', and a NUL. */
static struct buf text_in_schema(const struct schema *schema, const char *sql)
{
    struct buf text = {0};
    for (const char *c = sql; *c != '\0'; c++) {
        if (*c == '@') {
            buf_printf(&text, "\"%s\"", schema->name);
        } else {
            buf_append_u8(&text, (uint8_t)*c);
        }
    }
    buf_append_u8(&text, 0);
    return text;
}

/* The caller owns the last statement's result. */
static PGresult *run_in_schema(struct schema *schema, const char *sql)
{
    struct buf text = text_in_schema(schema, sql);
    PGresult *result = PQexec(schema->connection, (const char *)text.data);
    buf_deinit(&text);
    return result;
}

/* Run @sql, and copy the last statement's value to @out. */
static bool read_from_schema(struct schema *schema, const char *sql, char *out, size_t len)
{
    PGresult *result = run_in_schema(schema, sql);
    bool ok = PQresultStatus(result) == PGRES_TUPLES_OK;
    snprintf(out, len, "%s", ok ? PQgetvalue(result, 0, 0) : "");
    PQclear(result);
    return ok || complain("cannot use the schema %s: %sChoose another with --schema, or another --database",
                     schema->name, PQerrorMessage(schema->connection));
}

/* *@yes: the last statement of @sql has returned true. */
static bool ask_about_schema(struct schema *schema, const char *sql, bool *yes)
{
    char answer[2];
    bool ok = read_from_schema(schema, sql, answer, sizeof answer);
    *yes = answer[0] == 't';
    return ok;
}

PGconn *schema_connect(const struct schema *schema)
{
    return PQconnectdbParams((const char *[]){"connect_timeout", "application_name", "dbname", NULL},
        (const char *[]){"5", "wbdev", schema->database, NULL}, 1);
}

static bool try_to_connect(struct schema *schema)
{
    PQfinish(schema->connection);
    schema->connection = schema_connect(schema);
    return PQstatus(schema->connection) == CONNECTION_OK;
}

/* Has the server refused the login? libpq has no SQLSTATE for a failed connection, so the server's English is
 * read. In another language, a wrong password is retried like an absent database. */
static bool login_is_refused(const PGconn *connection)
{
    const char *message = PQerrorMessage(connection);
    return PQconnectionNeedsPassword(connection) || strstr(message, "authentication failed") != NULL ||
           strstr(message, "pg_hba.conf") != NULL;
}

static bool connect_to_given_database(struct schema *schema, unsigned wait_s)
{
    /* libpq's message about the syntax could quote a part of the password. */
    PQconninfoOption *options = PQconninfoParse(schema->database, NULL);
    if (options == NULL) {
        return complain("--database wants a connection string, such as postgresql://USER:PASSWORD@HOST/NAME "
                        "or 'host=HOST dbname=NAME'");
    }
    PQconninfoFree(options);
    uint64_t deadline_ms = clock_boot_ms() + wait_s * UINT64_C(1000);
    char reason[1024] = "";
    while (!try_to_connect(schema)) {
        const char *message = PQerrorMessage(schema->connection);
        if (login_is_refused(schema->connection) || clock_boot_ms() >= deadline_ms) {
            return complain(
                "cannot connect to PostgreSQL: %sCorrect --database, or leave it out to get a private "
                "PostgreSQL. --wait sets how long to wait for a database that comes later",
                message);
        }
        if (strncmp(reason, message, sizeof reason - 1) != 0) {
            snprintf(reason, sizeof reason, "%s", message);
            complain("waiting up to %u s for the database: %.*s", wait_s, (int)strcspn(reason, "\n"), reason);
        }
        if (child_await_signal(200, NULL)) {
            return complain("interrupted");
        }
    }
    return true;
}

/* The session of a wbdev that has just ended may still have the lock. */
static bool lock_schema(struct schema *schema)
{
    PGresult *result = run_in_schema(
        schema, "SET LOCAL lock_timeout = '3s'; SELECT pg_advisory_lock(hashtextextended('wbdev @', 0))");
    const char *state = PQresultErrorField(result, PG_DIAG_SQLSTATE);
    bool locked = PQresultStatus(result) == PGRES_TUPLES_OK,
         taken = state != NULL && strcmp(state, "55P03") == 0;
    PQclear(result);
    if (taken) {
        return complain(
            "another wbdev uses the schema %s. Stop that one, or choose another --schema", schema->name);
    }
    return locked ||
           complain("cannot lock the schema %s: %s", schema->name, PQerrorMessage(schema->connection));
}

bool schema_open(struct schema *schema, const char *database, const char *name, unsigned wait_s)
{
    *schema = (struct schema){.name = name, .database = database, .owner = SCHEMA_UNUSED};
    bool used, marked = false;
    if (!connect_to_given_database(schema, wait_s) || !lock_schema(schema)) {
        return false;
    }
    if (!ask_about_schema(schema, "SELECT to_regclass('@.flush_state') IS NOT NULL", &used) ||
        (used && !ask_about_schema(schema, "SELECT EXISTS (SELECT FROM @.flush_state)", &used)) ||
        (used && !ask_about_schema(schema, "SELECT to_regclass('@.wbdev') IS NOT NULL", &marked)) ||
        (marked &&
            !ask_about_schema(schema,
                "SELECT bool_and(cluster_id IN (SELECT w.cluster_id FROM @.wbdev w)) FROM @.flush_state",
                &marked)) ||
        !ask_about_schema(
            schema, "SELECT to_regclass('@.wbdev_unflushed') IS NOT NULL", &schema->was_left_unflushed) ||
        !ask_about_schema(schema, "SELECT " IS_COPY, &schema->is_copy)) {
        return false;
    }
    if (used) {
        schema->owner = marked ? SCHEMA_OF_WBDEV : SCHEMA_OF_ANOTHER;
    }
    return !marked || read_from_schema(schema, "SELECT min(cluster_id::text) FROM @.flush_state",
                          schema->owner_id, sizeof schema->owner_id);
}

/* CREATE SCHEMA IF NOT EXISTS would need the right to create one, also if the schema is there. */
bool schema_draw_cluster_id(struct schema *schema)
{
    return read_from_schema(schema,
        "DO $$ BEGIN IF to_regnamespace('@') IS NULL THEN CREATE SCHEMA @; END IF; END $$;" CREATE_MARKS
        "INSERT INTO @.wbdev VALUES (gen_random_uuid()) RETURNING cluster_id",
        schema->new_id, sizeof schema->new_id);
}

bool schema_mark(struct schema *schema, const char *cluster_id)
{
    char sql[256];
    snprintf(sql, sizeof sql, "SELECT bool_and(cluster_id = '%s') FROM @.flush_state", cluster_id);
    bool own;
    if (!ask_about_schema(schema, sql, &own)) {
        return false;
    }
    if (!own) {
        return complain("the schema %s is not that of the nodes in --data: delete the folders node-* there, "
                        "or the container's volume",
            schema->name);
    }
    snprintf(sql, sizeof sql,
        CREATE_MARKS "DELETE FROM @.wbdev; INSERT INTO @.wbdev VALUES ('%s') RETURNING true", cluster_id);
    snprintf(schema->mark, sizeof schema->mark, "%s", cluster_id);
    static const char calls_sql[] =
#include "tools/wbdev/calls_sql.inc"
        "DO $$ BEGIN EXECUTE format('COMMENT ON TABLE @.wbdev_calls IS %L', " PLACE "); END $$; SELECT true";
    return ask_about_schema(schema, sql, &own) && ask_about_schema(schema, calls_sql, &own);
}

bool schema_watch(struct schema *schema, uint64_t *call)
{
    *call = 0;
    if (PQstatus(schema->connection) != CONNECTION_OK) {
        /* The lost session may still have the lock. A wbdev that has come meanwhile has changed the mark. */
        if (try_to_connect(schema)) {
            PQclear(run_in_schema(schema, "SELECT pg_try_advisory_lock(hashtextextended('wbdev @', 0))"));
        }
        return true;
    }
    if (PQtransactionStatus(schema->connection) == PQTRANS_IDLE) {
        char sql[512];
        snprintf(sql, sizeof sql,
            "SELECT (SELECT min(id) FROM @.wbdev_calls WHERE error IS NULL) FROM @.wbdev "
            "WHERE cluster_id = '%s' AND NOT " IS_COPY,
            schema->mark);
        struct buf text = text_in_schema(schema, sql);
        PQsendQuery(schema->connection, (const char *)text.data);
        buf_deinit(&text);
    }
    bool is_gone = false;
    PGresult *result;
    while (PQconsumeInput(schema->connection) && !PQisBusy(schema->connection) &&
           (result = PQgetResult(schema->connection)) != NULL) {
        const char *state = PQresultErrorField(result, PG_DIAG_SQLSTATE);
        if (PQntuples(result) > 0) {
            *call = strtoull(PQgetvalue(result, 0, 0), NULL, 10);
        } else if (PQresultStatus(result) == PGRES_TUPLES_OK ||
                   (state != NULL && strcmp(state, "42P01") == 0)) {
            is_gone = true;
        }
        PQclear(result);
    }
    return !is_gone ||
           complain(
               "the database or its schema %s was dropped, emptied or replaced while wbdev ran, or another "
               "wbdev has taken it. Start wbdev again, with a new --data or volume. Let your test runner "
               "keep the database, or create it before wbdev starts",
               schema->name);
}

void schema_answer(struct schema *schema, uint64_t call, const char *error)
{
    char sql[192];
    snprintf(
        sql, sizeof sql, "UPDATE \"%s\".wbdev_calls SET error = $1 WHERE id = %" PRIu64, schema->name, call);
    PGresult *result = PQexecParams(schema->connection, sql, 1, NULL, &error, NULL, NULL, 0);
    if (PQresultStatus(result) != PGRES_COMMAND_OK &&
        error[0] != '\0') { /* as for a text in another encoding */
        complain("%s", error);
        error = "the mappings have failed: see the output of wbdev";
        PQclear(PQexecParams(schema->connection, sql, 1, NULL, &error, NULL, NULL, 0));
    }
    PQclear(result);
}

bool schema_add_demo(struct schema *schema)
{
    static const char sql[] =
#include "tools/wbdev/demo_sql.inc"
        ;
    PGresult *result = run_in_schema(schema, sql);
    bool ok = PQresultStatus(result) == PGRES_COMMAND_OK;
    PQclear(result);
    return ok || complain("cannot create and map demo.users: %sLeave out --demo, or choose another --data",
                     PQerrorMessage(schema->connection));
}

bool schema_read_generation(struct schema *schema, uint64_t *generation)
{
    char text[24];
    bool ok =
        read_from_schema(schema, "SELECT (SELECT to_jsonb(m) ->> 'maps' FROM @.meta m)", text, sizeof text);
    *generation = strtoull(text, NULL, 10);
    return ok;
}

void schema_note_unflushed(struct schema *schema, bool unflushed)
{
    PQclear(run_in_schema(schema, unflushed ? "CREATE TABLE IF NOT EXISTS @.wbdev_unflushed ()"
                                            : "SET LOCAL lock_timeout = '1s'; DROP TABLE @.wbdev_unflushed"));
}

void schema_close(struct schema *schema)
{
    PQfinish(schema->connection);
}
