/* Test isolating batches against a real server: they find the rows that it refuses, in few tries, and
 * write the others. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "flush/pg/test/flusher_probe.h"
#include "flush/pg/test/pg_proxy.h"
#include "flush/pg/test/test_database.h"
#include "proto/base/alloc.h"
#include "proto/test/test.h"

static const struct flush_heartbeat empty_heartbeat;

static int64_t fence_batch(void)
{
    return number("SELECT last_batch FROM wb.flush_state WHERE group_id = 0");
}

/* Open a flusher of an empty database that refuses values that begin with "bad". */
static struct flush_identity open_fresh(struct probe *p, const char *dsn)
{
    struct flush_identity id = probe_open_fresh(p, dsn, 0, NULL);
    execute("ALTER TABLE wb.entry ADD CONSTRAINT no_bad CHECK (substr(value, 1, 3) <> 'bad')");
    return id;
}

static void finish(struct probe *p, uint64_t batch)
{
    probe_finish(p, &empty_heartbeat, NULL);
    probe_assert_committed(p, batch);
    assert_int_equal(fence_batch(), batch);
}

static void assert_fault(
    const struct probe *p, uint32_t i, const char *key, const char *sqlstate, const char *words)
{
    const struct probe_fault *fault = &p->faults[i];
    if (strcmp(fault->key, key) != 0 || strcmp(fault->sqlstate, sqlstate) != 0 ||
        strstr(fault->message, words) == NULL) {
        fail_msg("%s %s: %s", fault->key, fault->sqlstate, fault->message);
    }
}

TEST(a_trigger_may_refuse_a_row_with_any_unknown_code)
{
    struct probe p;
    open_fresh(&p, server.dsn);
    execute("CREATE FUNCTION wb.own() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
            " RAISE 'no' USING ERRCODE = encode(NEW.value, 'escape'); END $$;"
            "CREATE TRIGGER own BEFORE INSERT ON wb.entry FOR EACH ROW WHEN (NEW.value <> 'good')"
            " EXECUTE FUNCTION wb.own()");
    struct flush_row rows[] = {probe_row("a", "MY001", 1), probe_row("b", "good", 2),
        probe_row("c", "55000", 3), probe_row("d", "40404", 4)};
    probe_isolate(&p, 2, 0, rows, 4, 3);
    assert_string_equal(p.faults[0].sqlstate, "MY001");
    probe_close(&p);
}

TEST(a_trigger_may_refuse_a_row_with_the_code_of_an_outage)
{
    struct probe p;
    struct flush_identity id = open_fresh(&p, server.dsn);
    execute("CREATE FUNCTION wb.own() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
            " RAISE 'no' USING ERRCODE = encode(NEW.value, 'escape'); END $$;"
            "CREATE TRIGGER own BEFORE INSERT ON wb.entry FOR EACH ROW WHEN (NEW.value <> 'good')"
            " EXECUTE FUNCTION wb.own()");
    struct flush_row rows[] = {
        probe_row("a", "53400", 1), probe_row("b", "good", 2), probe_row("c", "57014", 3)};
    probe_send(&p, 2, 0, rows, 3);
    probe_assert_failed(&p, FLUSH_ERROR_ROW, "raised as SQLSTATE 53400");
    probe_acquire(&p, &id, 1);
    probe_isolate(&p, 3, 0, rows, 3, 2);
    assert_fault(&p, 0, "a", "P0001", "no (raised as SQLSTATE 53400)");
    assert_fault(&p, 1, "c", "P0001", "no (raised as SQLSTATE 57014)");
    finish(&p, 3);
    assert_int_equal(number("SELECT count(*) FROM wb.entry"), 1);
    probe_close(&p);
}

/* ---- the number of tries ---- */

/* Return the number of tries for rows i = 1 to @n, of which those are bad that meet the SQL condition
 * @bad. Checks that exactly these are found, and rolls back. */
static int64_t tries(unsigned n, const char *bad)
{
    char sql[2048];
    char *pattern = flush_error_row_pattern();
    snprintf(sql, sizeof sql,
        "BEGIN;"
        "CREATE TEMP TABLE r ON COMMIT DROP AS SELECT i, int4send(i) AS key, %s AS bad"
        " FROM generate_series(1, %u) AS i;"
        "CREATE TEMP TABLE found ON COMMIT DROP AS SELECT f.* FROM (SELECT array_agg(key ORDER BY i) AS keys,"
        " array_agg(CASE WHEN bad THEN 'bad'::bytea ELSE '' END ORDER BY i) AS vals,"
        " array_agg(i::bigint ORDER BY i) AS versions, array_agg(NULL::timestamptz) AS expires FROM r) AS a,"
        " wb.flush_isolate(a.keys, a.vals, a.versions, a.expires, '{}', '{}', '%s', false, 4) AS f;"
        "SELECT CASE WHEN (SELECT coalesce(array_agg(key ORDER BY i), '{}') FROM r WHERE bad) = bad_keys"
        " AND (SELECT count(*) FROM r WHERE NOT bad) = (SELECT count(*) FROM wb.entry) THEN tries ELSE -1 END"
        " FROM found",
        bad, n, pattern);
    free(pattern);
    int64_t t = number(sql);
    assert_true(t > 0);
    return t;
}

TEST(one_bad_row_of_a_thousand_needs_at_most_20_more_tries)
{
    struct probe p;
    open_fresh(&p, server.dsn);
    int64_t most = 0;
    for (unsigned at = 1; at <= 1000; at += 27) {
        char bad[32];
        snprintf(bad, sizeof bad, "i = %u", at);
        int64_t t = tries(1000, bad);
        most = t > most ? t : most;
    }
    assert_true(most <= 1 + 20);
    /* Each left half succeeds, down to the last three rows. */
    assert_int_equal(tries(1000, "i = 1000"), 1 + 8 + 3);
    assert_int_equal(tries(1000, "i = 1"), 1 + 20);
    assert_int_equal(tries(1000, "false"), 1);
    assert_int_equal(tries(1, "true"), 1);
    probe_close(&p);
}

/* Each bad row needs a bisection of its own, but shares the first steps with others. */
TEST(the_number_of_tries_depends_on_the_number_of_bad_rows)
{
    struct probe p;
    open_fresh(&p, server.dsn);
    assert_true(tries(1000, "i IN (250, 750)") <= 1 + 2 * 20);
    assert_true(tries(1000, "i % 100 = 50") <= 1 + 10 * 2 * 7 + 2 * 10);
    /* Bisection down to the first few rows, then one try for each row. */
    assert_int_equal(tries(1000, "true"), 1 + 8 + 1000);
    assert_true(tries(1000, "i % 10 = 5") <= 1 + 3 * 20 + 1000);
    probe_close(&p);
}

/* ---- refused rows ---- */

TEST(bad_rows_are_reported_with_their_errors_and_the_others_are_written)
{
    struct probe p;
    open_fresh(&p, server.dsn);
    struct flush_row rows[] = {probe_row("a", "fine", 1), probe_row("b", "bad", 2), probe_row("c", "fine", 3),
        probe_row("d", "bad", 4)};
    probe_isolate(&p, 5, 0, rows, 4, 2);
    assert_fault(&p, 0, "b", "23514", "violates check constraint \"no_bad\"; Failing row contains (\\x62");
    assert_fault(&p, 1, "d", "23514", "violates check constraint");
    assert_int_equal(number("SELECT count(*) FROM wb.entry"), 0); /* not committed yet */
    finish(&p, 5);
    assert_int_equal(number("SELECT count(*) FROM wb.entry WHERE value = 'fine'"), 2);
    /* The next batch is an ordinary one. */
    struct flush_row row = probe_row("b", "better", 6);
    probe_send(&p, 6, 5, &row, 1);
    probe_assert_committed(&p, 6);
    probe_close(&p);
}

/* The trigger names a table without its schema, so the function flush_isolate must not change the
 * search_path. */
TEST(a_users_trigger_finds_its_tables_in_every_batch)
{
    struct probe p;
    open_fresh(&p, server.dsn);
    execute("DROP TABLE IF EXISTS public.audit; CREATE TABLE public.audit (key bytea);"
            "CREATE FUNCTION wb.note_it() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
            " INSERT INTO audit VALUES (NEW.key); RETURN NULL; END $$;"
            "CREATE TRIGGER note_it AFTER INSERT ON wb.entry FOR EACH ROW EXECUTE FUNCTION wb.note_it()");
    struct flush_row ordinary = probe_row("a", "fine", 1);
    probe_send(&p, 2, 0, &ordinary, 1);
    probe_assert_committed(&p, 2);
    struct flush_row rows[] = {probe_row("b", "bad", 2), probe_row("c", "fine", 3)};
    probe_isolate(&p, 5, 2, rows, 2, 1);
    finish(&p, 5);
    assert_int_equal(number("SELECT count(*) FROM public.audit"), 2);
    execute("DROP TABLE public.audit");
    probe_close(&p);
}

TEST(refused_deletions_are_isolated_too)
{
    struct probe p;
    open_fresh(&p, server.dsn);
    struct flush_row rows[] = {probe_row("a", "1", 1), probe_row("b", "2", 2), probe_row("c", "3", 3),
        probe_row("d", "4", 4), probe_row("e", "5", 5)};
    probe_send(&p, 2, 0, rows, 5);
    probe_assert_committed(&p, 2);
    execute(
        "CREATE TABLE wb.child (parent bytea REFERENCES wb.entry); INSERT INTO wb.child VALUES ('b'), ('d')");
    for (int i = 0; i < 5; i++) {
        rows[i].deleted = i != 2;
        rows[i].value = bytes_from_text(i == 2 ? "bad" : "");
    }
    probe_isolate(&p, 3, 2, rows, 5, 3);
    assert_fault(&p, 0, "c", "23514", "no_bad");
    assert_fault(&p, 1, "b", "23503", "still referenced from table \"child\"");
    assert_fault(&p, 2, "d", "23503", "still referenced");
    finish(&p, 3);
    assert_int_equal(number("SELECT count(*) FROM wb.entry WHERE key IN ('b', 'c', 'd')"), 3);
    assert_int_equal(number("SELECT count(*) FROM wb.entry"), 3);
    /* A batch of deletions only, and one without rows. */
    for (int i = 0; i < 5; i++) {
        rows[i].deleted = true;
    }
    probe_isolate(&p, 4, 3, rows, 5, 2);
    finish(&p, 4);
    assert_int_equal(number("SELECT count(*) FROM wb.entry"), 2);
    probe_isolate(&p, 5, 4, NULL, 0, 0);
    finish(&p, 5);
    probe_close(&p);
}

TEST(an_isolating_batch_checks_deferred_constraints_before_the_commit)
{
    struct probe p;
    struct flush_identity id = open_fresh(&p, server.dsn);
    execute(
        "CREATE FUNCTION wb.refuse() RETURNS trigger LANGUAGE plpgsql AS"
        " $$ BEGIN RAISE EXCEPTION 'late: %', NEW.value; END $$;"
        "CREATE CONSTRAINT TRIGGER refuse AFTER INSERT OR UPDATE ON wb.entry DEFERRABLE INITIALLY DEFERRED"
        " FOR EACH ROW WHEN (NEW.value = 'late') EXECUTE FUNCTION wb.refuse()");
    struct flush_row rows[] = {probe_row("a", "late", 1), probe_row("b", "fine", 2)};
    probe_send(&p, 2, 0, rows, 2);
    probe_assert_failed(&p, FLUSH_ERROR_ROW, "the message is left out");
    assert_string_equal(p.error.sqlstate, "P0001");
    probe_acquire(&p, &id, 1);
    probe_isolate(&p, 2, 0, rows, 2, 1);
    assert_fault(&p, 0, "a", "P0001", "late: ");
    finish(&p, 2);
    assert_int_equal(number("SELECT count(*) FROM wb.entry WHERE key = 'b'"), 1);
    assert_int_equal(number("SELECT count(*) FROM wb.entry"), 1);
    probe_close(&p);
}

/* Of two rows that exclude each other, only one is refused. */
TEST(each_row_is_checked_against_those_already_written)
{
    struct probe p;
    open_fresh(&p, server.dsn);
    execute("CREATE UNIQUE INDEX ON wb.entry (value)");
    struct flush_row rows[] = {
        probe_row("a", "same", 1), probe_row("b", "other", 2), probe_row("c", "same", 3)};
    probe_isolate(&p, 2, 0, rows, 3, 1);
    assert_fault(&p, 0, "c", "23505", "duplicate key value violates unique constraint");
    finish(&p, 2);
    assert_int_equal(number("SELECT count(*) FROM wb.entry"), 2);
    probe_close(&p);
}

/* The statement fails as a whole, but none of its rows is bad. */
TEST(rows_that_are_accepted_one_by_one_are_not_refused)
{
    struct probe p;
    open_fresh(&p, server.dsn);
    execute("CREATE FUNCTION wb.few() RETURNS trigger LANGUAGE plpgsql AS"
            " $$ BEGIN IF (SELECT count(*) FROM new_rows) > 1 THEN RAISE EXCEPTION 'one at a time'; END IF;"
            " RETURN NULL; END $$;"
            "CREATE TRIGGER few AFTER INSERT ON wb.entry REFERENCING NEW TABLE AS new_rows FOR EACH STATEMENT"
            " EXECUTE FUNCTION wb.few()");
    struct flush_row rows[] = {probe_row("a", "1", 1), probe_row("b", "2", 2), probe_row("c", "3", 3)};
    probe_isolate(&p, 2, 0, rows, 3, 0);
    finish(&p, 2);
    assert_int_equal(number("SELECT count(*) FROM wb.entry"), 3);
    probe_close(&p);
}

/* WHEN OTHERS does not catch a failed ASSERT, so flush_isolate must name it. */
TEST(a_failed_plpgsql_assertion_refuses_the_row)
{
    struct probe p;
    open_fresh(&p, server.dsn);
    execute("CREATE FUNCTION wb.check() RETURNS trigger LANGUAGE plpgsql AS"
            " $$ BEGIN ASSERT NEW.value <> 'odd', 'value is odd'; RETURN NULL; END $$;"
            "CREATE TRIGGER c AFTER INSERT ON wb.entry FOR EACH ROW EXECUTE FUNCTION wb.check()");
    struct flush_row rows[] = {probe_row("a", "odd", 1), probe_row("b", "2", 2)};
    probe_isolate(&p, 2, 0, rows, 2, 1);
    assert_fault(&p, 0, "a", "P0004", "value is odd");
    finish(&p, 2);
    probe_close(&p);
}

/* ---- errors that no row causes ---- */

TEST(an_error_that_no_row_causes_fails_the_batch)
{
    static const struct {
        const char *body, *sqlstate, *words;
        enum flush_error_class class;
    } cases[] = {{"TRUNCATE wb.entry", "55006", "active queries", FLUSH_ERROR_TRANSIENT},
        {"SET temp_file_limit = 0; PERFORM FROM generate_series(1, 1000000)", "53400", "temp_file_limit",
            FLUSH_ERROR_OUTAGE},
        {"RAISE insufficient_privilege", "42501", "the message is left out", FLUSH_ERROR_HALT}};
    struct probe p;
    struct flush_identity id = open_fresh(&p, server.dsn);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char sql[512];
        snprintf(sql, sizeof sql,
            "CREATE OR REPLACE FUNCTION wb.fail() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
            " %s; END $$;"
            "DROP TRIGGER IF EXISTS fail ON wb.entry;"
            "CREATE TRIGGER fail BEFORE INSERT ON wb.entry FOR EACH ROW WHEN (NEW.key = 'b')"
            " EXECUTE FUNCTION wb.fail()",
            cases[i].body);
        execute(sql);
        struct flush_row rows[] = {probe_row("a", "bad", 1), probe_row("b", "2", 2), probe_row("c", "3", 3)};
        struct flush_batch batch;
        flush_batch_init(&batch);
        flush_batch_build(&batch, 2, 0, rows, 3);
        batch.isolate = true;
        pg_flusher_ops.send(p.flusher, &batch);
        flush_batch_deinit(&batch);
        probe_assert_failed(&p, cases[i].class, cases[i].words);
        assert_string_equal(p.error.sqlstate, cases[i].sqlstate);
        assert_int_equal(number("SELECT count(*) FROM wb.entry"), 0);
        assert_int_equal(fence_batch(), 0);
        probe_acquire(&p, &id, 1);
    }
    probe_close(&p);
}

/* Isolating would never find a row. */
TEST(a_constraint_error_that_no_row_causes_halts)
{
    struct probe p;
    struct flush_identity id = open_fresh(&p, server.dsn);
    execute("ALTER TABLE wb.flush_state ADD CONSTRAINT mine CHECK (last_batch < 3)");
    struct flush_row row = probe_row("a", "1", 1);
    probe_send(&p, 3, 0, &row, 1);
    probe_assert_failed(&p, FLUSH_ERROR_HALT, "no row of the batch is at fault");
    assert_string_equal(p.error.sqlstate, "23514");
    execute("ALTER TABLE wb.flush_state DROP CONSTRAINT mine;"
            " ALTER TABLE wb.quarantine ADD CHECK (attempts > 5)");
    probe_acquire(&p, &id, 1);
    row = probe_row("a", "bad", 1);
    probe_isolate(&p, 3, 0, &row, 1, 1);
    struct flush_quarantined shown = {
        .key = row.key, .value = row.value, .sqlstate = "23514", .message = "no"};
    probe_finish(&p, &empty_heartbeat, &(struct flush_quarantine){.rows = &shown, .n = 1});
    probe_assert_failed(&p, FLUSH_ERROR_HALT, "batch 3: ");
    assert_int_equal(fence_batch(), 0);
    execute("ALTER TABLE wb.quarantine DROP CONSTRAINT quarantine_attempts_check");
    probe_acquire(&p, &id, 1);
    probe_isolate(&p, 3, 0, &row, 1, 1);
    probe_finish(&p, &empty_heartbeat, &(struct flush_quarantine){.rows = &shown, .n = 1});
    probe_assert_committed(&p, 3);
    assert_int_equal(number("SELECT count(*) FROM wb.quarantine WHERE key = 'a' AND value = 'bad'"), 1);
    probe_close(&p);
}

/* ---- the outcome of an isolating batch ---- */

TEST(an_isolated_batch_that_is_not_finished_writes_nothing)
{
    struct probe p;
    struct flush_identity id = open_fresh(&p, server.dsn);
    struct flush_row rows[] = {probe_row("a", "1", 1), probe_row("b", "bad", 2)};
    probe_isolate(&p, 2, 0, rows, 2, 1);
    probe_disconnect(&p);
    probe_start_acquire(&p, &id, 1); /* waits until the old transaction has ended */
    assert_int_equal(probe_next(&p), PROBE_ACQUIRED);
    assert_int_equal(p.row.last_batch, 0);
    assert_int_equal(number("SELECT count(*) FROM wb.entry"), 0);
    /* The same inside the event. */
    p.disconnect_in_next = true;
    probe_isolate(&p, 2, 0, rows, 2, 1);
    probe_acquire(&p, &id, 1);
    assert_int_equal(p.row.last_batch, 0);
    probe_close(&p);
}

/* The old leader loses its connection during the bisection, or before its `finish`. */
TEST(the_next_leader_isolates_from_the_beginning)
{
    struct probe old, new;
    struct flush_identity id = open_fresh(&old, server.dsn);
    struct flush_row rows[] = {probe_row("a", "1", 1), probe_row("b", "bad", 2), probe_row("c", "3", 3)};
    execute("CREATE FUNCTION wb.wait() RETURNS trigger LANGUAGE plpgsql AS"
            " $$ BEGIN PERFORM pg_advisory_xact_lock(77); RETURN NEW; END $$;"
            "CREATE TRIGGER wait BEFORE INSERT ON wb.entry FOR EACH ROW WHEN (NEW.key = 'c')"
            " EXECUTE FUNCTION wb.wait()");
    PGconn *holder = PQconnectdb(server.dsn);
    PQclear(PQexec(holder, "SELECT pg_advisory_lock(77)"));
    struct flush_batch batch;
    flush_batch_init(&batch);
    flush_batch_build(&batch, 2, 0, rows, 3);
    batch.isolate = true;
    pg_flusher_ops.send(old.flusher, &batch);
    flush_batch_deinit(&batch);
    probe_run_until_blocked(&old, 1);
    assert_true(end_backends("wbcache%") >= 1);
    probe_assert_failed(&old, FLUSH_ERROR_OUTAGE, "terminating connection");
    PQfinish(holder);
    probe_open(&new, server.dsn, 0, NULL);
    probe_acquire(&new, &id, 2);
    assert_int_equal(new.row.last_batch, 0);
    assert_int_equal(number("SELECT count(*) FROM wb.entry"), 0);
    probe_isolate(&new, 4, 0, rows, 3, 1);
    assert_fault(&new, 0, "b", "23514", "no_bad");
    finish(&new, 4);
    probe_close(&old);
    probe_close(&new);
}

TEST(a_row_is_written_once_the_constraint_is_gone)
{
    struct probe p;
    open_fresh(&p, server.dsn);
    struct flush_row row = probe_row("a", "bad", 1);
    probe_isolate(&p, 2, 0, &row, 1, 1);
    finish(&p, 2);
    execute("ALTER TABLE wb.entry DROP CONSTRAINT no_bad");
    probe_isolate(&p, 3, 2, &row, 1, 0);
    finish(&p, 3);
    assert_int_equal(number("SELECT count(*) FROM wb.entry WHERE value = 'bad'"), 1);
    probe_close(&p);
}

TEST(an_isolating_batch_cut_anywhere_is_committed_completely_or_not_at_all)
{
    char dsn[PG_PROXY_DSN_BYTES];
    struct pg_proxy *proxy = pg_proxy_start(server.dir, 5432);
    assert_non_null(proxy);
    pg_proxy_dsn(proxy, dsn);
    struct probe p;
    struct flush_identity id = open_fresh(&p, dsn);
    uint64_t last = 0;
    unsigned isolated = 0, committed = 0, lost = 0;
    for (int side = PG_CLIENT; side <= PG_SERVER; side++) {
        bool fired = true;
        struct pg_fault fault = {.place = PG_FAULT_AFTER_MESSAGE, .from = side, .cut = true};
        for (fault.position = 1; fired; fault.position++) {
            struct flush_row rows[] = {probe_row("a", "1", last + 1), probe_row("b", "bad", last + 1)};
            struct flush_quarantined shown = {.key = rows[1].key,
                .value = rows[1].value,
                .version = last + 1,
                .sqlstate = "23514",
                .message = ""};
            struct flush_batch batch;
            flush_batch_init(&batch);
            flush_batch_build(&batch, last + 1, last, rows, 2);
            batch.isolate = true;
            pg_proxy_arm(proxy, &fault);
            pg_flusher_ops.send(p.flusher, &batch);
            flush_batch_deinit(&batch);
            enum probe_event event = probe_next(&p);
            bool was_committed = false;
            if (event == PROBE_ISOLATED) {
                isolated++;
                assert_int_equal(p.n_faults, 1);
                if (p.seen == p.events) { /* not cut yet */
                    probe_finish(&p, &empty_heartbeat, &(struct flush_quarantine){.rows = &shown, .n = 1});
                }
                event = probe_next(&p);
                was_committed = event == PROBE_COMMITTED;
            }
            assert_true(was_committed || event == PROBE_FAILED);
            if (p.seen < p.events) { /* committed, and then the connection was lost */
                assert_int_equal(probe_next(&p), PROBE_FAILED);
            }
            committed += was_committed;
            fired = pg_proxy_status(proxy).fired;
            probe_acquire(&p, &id, 1);
            assert_true(p.row.last_batch == last + 1 || (p.row.last_batch == last && !was_committed));
            lost += p.row.last_batch > last && !was_committed;
            last = p.row.last_batch;
            char sql[256];
            snprintf(sql, sizeof sql,
                "SELECT count(*) FROM wb.entry AS e, wb.quarantine AS q WHERE e.key = 'a' AND q.key = 'b'"
                " AND e.version = %llu AND q.version = %llu",
                (unsigned long long)last, (unsigned long long)last);
            assert_int_equal(number(sql), last == 0 ? 0 : 1);
            p.events = p.seen = 0;
        }
    }
    /* There were cuts before the isolation, between it and the COMMIT, and between the COMMIT and its
     * answer. */
    assert_true(isolated > committed && committed >= 2 && lost >= 1);
    probe_close(&p);
    pg_proxy_stop(proxy);
}

int main(void)
{
    return test_run_all(start_server, destroy_server);
}
