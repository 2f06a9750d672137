#include "flush/pg/test/catalog_probe.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/pg_result.h"
#include "proto/test/test.h"

PGconn *catalog_session;
struct probe catalog_flusher;
static PGconn *recorder; /* reads table change, whatever the role of catalog_session is */
static char transcript[8192];

static void append(const char *text)
{
    size_t len = strlen(transcript);
    snprintf(transcript + len, sizeof transcript - len, "%s", text);
}

static void on_notice(void *data, const char *message)
{
    (void)data;
    append(message);
}

int catalog_start(void **state)
{
    assert_int_equal(start_server(state), 0);
    execute("CREATE ROLE nodes LOGIN; CREATE ROLE app; GRANT CREATE ON DATABASE postgres TO nodes");
    char dsn[256];
    snprintf(dsn, sizeof dsn, "%s user=nodes options='-cTimeZone=Asia/Tokyo -cDateStyle=German'", server.dsn);
    probe_open_fresh(&catalog_flusher, dsn, 0, NULL);
    assert_null(catalog_flusher.row.maps);
    catalog_session = PQconnectdb(server.dsn);
    PQsetNoticeProcessor(catalog_session, on_notice, NULL);
    recorder = PQconnectdb(server.dsn);
    PQclear(PQexec(recorder, "SET client_encoding = UTF8; SELECT setval('wb.change_lease', 99999999999)"));
    catalog_run("LISTEN wbcache_wb; ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO nodes, app");
    return 0;
}

int catalog_stop(void **state)
{
    PQfinish(recorder);
    PQfinish(catalog_session);
    probe_close(&catalog_flusher);
    return destroy_server(state);
}

int catalog_reset(void **state)
{
    catalog_run("ROLLBACK; RESET ROLE; RESET ALL; SET client_encoding = UTF8;"
                "SELECT wb.unmap(pattern) FROM wb.mapping; DELETE FROM wb.entry;"
                "DROP SCHEMA public CASCADE; CREATE SCHEMA public; GRANT ALL ON SCHEMA public TO nodes, app;"
                "CREATE TABLE users (id bigint PRIMARY KEY, name text, n int, big bigint, at timestamptz);"
                "CREATE TABLE line (owner bigint, no int, PRIMARY KEY (owner, no))");
    catalog_reported();
    return 0;
}

const char *catalog_try(const char *sql)
{
    transcript[0] = '\0';
    PGresult *result = PQexec(catalog_session, sql);
    assert_int_equal(PQstatus(catalog_session), CONNECTION_OK);
    if (!pg_result_ok(result)) {
        append("ERROR ");
        append(PQresultErrorField(result, PG_DIAG_SQLSTATE));
        append(" ");
        append(PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY));
    } else if (PQntuples(result) > 0 && PQnfields(result) > 0) {
        append(PQgetvalue(result, 0, 0));
    }
    PQclear(result);
    return transcript;
}

const char *catalog_run(const char *sql)
{
    if (strstr(catalog_try(sql), "ERROR ") != NULL) {
        fail_msg("%s: %s", sql, PQerrorMessage(catalog_session));
    }
    return transcript;
}

void catalog_expect(const char *sql, const char *words)
{
    if (strstr(catalog_try(sql), words) == NULL) {
        fail_msg("%s: \"%s\" lacks \"%s\"", sql, transcript, words);
    }
}

void catalog_check_calls(const struct map_call *calls, size_t n, const char *level)
{
    for (const struct map_call *call = calls; call < calls + n; call++) {
        char sql[1024];
        snprintf(sql, sizeof sql, "BEGIN; %s", call->before);
        catalog_run(sql);
        snprintf(sql, sizeof sql, "SELECT wb.map(%s)", call->arguments);
        const char *said = catalog_try(sql);
        if (strstr(said, call->words) == NULL ||
            (level == NULL ? strstr(said, "WARNING") != NULL : strstr(said, level) == NULL)) {
            fail_msg("%s; %s: %s", call->before, sql, said);
        }
        if (level == NULL || strcmp(level, "ERROR") != 0) {
            maps_unref(catalog_read());
        }
        if (level != NULL && strcmp(level, "WARNING") == 0) {
            catalog_expect("SELECT string_agg(message, ' ') FROM wb.check_maps()", call->words);
        }
        catalog_run("ROLLBACK");
    }
}

void catalog_check_shown_calls(void)
{
    const char *sql = "SELECT string_agg(m::text, ' ' ORDER BY id) FROM wb.mapping AS m";
    char *before = query(sql), *calls = query("SELECT string_agg(call, ' ') FROM wb.maps");
    catalog_run("SELECT wb.unmap(pattern) FROM wb.mapping");
    catalog_run(calls);
    assert_text(sql, before);
    free(before);
    free(calls);
}

const char *catalog_reported(void)
{
    catalog_run("SELECT");
    for (PGnotify *note; (note = PQnotifies(catalog_session)) != NULL; PQfreemem(note)) {
        if (note->extra[0] == '*') { /* the id of a mapping may follow */
            append("* ");
            continue;
        }
        for (const char *at = note->extra; at[0] != '\0' && at[1] != '\0'; at += 2) {
            append((char[]){(char)strtol((char[]){at[0], at[1], '\0'}, NULL, 16), '\0'});
        }
        append(" ");
    }
    PGresult *keys = PQexec(recorder,
        "SELECT string_agg(coalesce(convert_from(key, 'UTF8'), '*') || ' ', '' ORDER BY xact, first)"
        " FROM"
        " (SELECT key, min(cmin::text::int) AS first, xact FROM wb.change GROUP BY xact, key) AS once");
    assert_true(pg_result_ok(keys));
    append(PQgetvalue(keys, 0, 0));
    PQclear(keys);
    PQclear(PQexec(recorder, "DELETE FROM wb.change"));
    return transcript;
}

struct maps *catalog_acquire(void)
{
    struct flush_identity id = probe_cluster(1, 0, 0);
    catalog_flusher.events = catalog_flusher.seen = 0; /* it has room for only a few */
    probe_acquire(&catalog_flusher, &id, 1);
    return catalog_flusher.row.maps;
}

struct maps *catalog_read(void)
{
    if (PQtransactionStatus(catalog_session) == PQTRANS_INTRANS) { /* raise the generation, as COMMIT would */
        PQclear(PQexec(catalog_session, "SET CONSTRAINTS ALL IMMEDIATE"));
    }
    PGresult *result =
        PQexecParams(catalog_session, "SELECT wb.map_encode_all()", 0, NULL, NULL, NULL, NULL, 1);
    struct bytes encoded = {0};
    assert_string_equal(PQresultErrorMessage(result), "");
    assert_true(pg_result_bytes(result, 0, 0, &encoded));
    struct maps *maps = maps_decode(encoded);
    assert_non_null(maps);
    PQclear(result);
    return maps;
}
