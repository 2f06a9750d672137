/* The wrong database is refused with a clear error, and nothing acknowledged is lost; --adopt takes a
 * database over once, and `recover --begin-again` whenever its owner is gone. */
#include "cluster-tests/harness/scenario.h"

#include <fnmatch.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/sql.h"
#include "cluster-tests/harness/verify.h"
#include "proto/slot.h"

enum { KEYS = 300, WAIT_MS = 30000, DEADLINE_MS = 10000, MESSAGE_BYTES = 600 };

/* Rename database @name to @away, and put @back in its place; NULL: a new, empty one. */
static void swap_databases(struct cluster *c, const char *name, const char *away, const char *back)
{
    char maintenance[700];
    sql_other_database(c->database, "postgres", maintenance, sizeof maintenance);
    PGconn *conn = sql_connect_or_fail(maintenance);
    sql_run_or_fail(conn, "ALTER DATABASE %s ALLOW_CONNECTIONS false", name);
    while (sql_number_or_fail(conn,
               "SELECT count(pg_terminate_backend(pid, 5000)) FROM pg_stat_activity WHERE datname = '%s'",
               name) > 0) {
    }
    sql_run_or_fail(conn, "ALTER DATABASE %s RENAME TO %s", name, away);
    if (back == NULL) {
        sql_run_or_fail(conn, "CREATE DATABASE %s TEMPLATE template0", name);
    } else {
        sql_run_or_fail(conn, "ALTER DATABASE %s RENAME TO %s", back, name);
        sql_run_or_fail(conn, "ALTER DATABASE %s ALLOW_CONNECTIONS true", name);
    }
    PQfinish(conn);
}

/* Wait until the flush of every group has halted, and expect that there is an error. */
static void expect_halted(struct cluster *c)
{
    for (unsigned group = 0; group < c->groups; group++) {
        cluster_wait_flush_state(c, group, "halted", WAIT_MS);
    }
    struct wbcache_status *status = cluster_status(c);
    assert_non_null(status);
    const struct wbcache_group_status *g = cluster_leader_of(status, 0, NULL);
    assert_non_null(g);
    say("  halted: %s", g->flush_error);
    assert_string_not_equal(g->flush_error, "");
    wbcache_status_free(status);
}

SCENARIO_DEFAULTS(.groups = "3");

SCENARIO(a_running_cluster_refuses_an_empty_database)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(c, NULL);
    s->ledger = ledger_create("swap", KEYS);
    write_each(c, s->ledger, DEADLINE_MS);
    verify_all(c, s->ledger);
    PGconn *conn = sql_connect_or_fail(c->database);
    char name[64];
    snprintf(name, sizeof name, "%s", PQdb(conn));
    PQfinish(conn);

    say("the database is replaced by a new, empty one");
    swap_databases(c, name, "moved_away", NULL);
    expect_halted(c);
    write_each(c, s->ledger, DEADLINE_MS);
    verify_cache(c, s->ledger);
    conn = sql_connect_or_fail(c->database);
    int64_t tables =
        sql_number_or_fail(conn, "SELECT count(*) FROM pg_class WHERE relnamespace = to_regnamespace('wb')");
    PQfinish(conn);
    say("  writes are acknowledged and read back; nothing was put into the empty database");
    assert_int_equal(tables, 0);

    say("the old database is back");
    swap_databases(c, name, "empty_one", "moved_away");
    for (unsigned group = 0; group < c->groups; group++) {
        cluster_wait_flush_state(c, group, "active", WAIT_MS);
    }
    verify_all(c, s->ledger);
    s->passed = true;
}

static bool is_fenced_out(struct cluster *c, void *data)
{
    (void)data;
    struct wbcache_status *status = cluster_status(c);
    bool all = status != NULL;
    for (unsigned group = 0; all && group < c->groups; group++) {
        const struct wbcache_group_status *g = cluster_leader_of(status, group, NULL);
        all = g != NULL && (strcmp(g->flush_state, "fenced") == 0 || strcmp(g->flush_state, "halted") == 0);
    }
    wbcache_status_free(status);
    return all;
}

/* Write to each group once, and expect that none acknowledges it. Group 0 connects to the database for all:
 * its error says what to do. */
static void expect_refused_writes(struct cluster *c, struct ledger *l)
{
    bool tried[LOAD_GROUPS_MAX] = {false};
    unsigned n = 0;
    for (uint32_t key = 0; n < c->groups; key++) {
        char name[LEDGER_KEY_BYTES];
        size_t len = ledger_key(l, key, name);
        unsigned group = slot_group(slot_of(bytes_of(name, len)), c->groups);
        if (tried[group]) {
            continue;
        }
        char message[MESSAGE_BYTES];
        int code = write_one(c, l, key, DEADLINE_MS, message, sizeof message);
        say("  a write to group %u is answered with %s: %s", group, wbcache_code_name(code), message);
        assert_true(code == WBCACHE_HALTED || code == WBCACHE_UNAVAILABLE);
        if (group == 0) {
            assert_int_equal(code, WBCACHE_HALTED);
            assert_non_null(strstr(message, "recover --begin-again"));
        }
        tried[group] = true;
        n++;
    }
}

static void expect_wbclient(struct cluster *c, const char *const *words, int status, const char *pattern)
{
    char output[4096];
    int found = program_wbclient(c, words, output, sizeof output);
    say("%s", output);
    if (found != status || fnmatch(pattern, output, 0) != 0) {
        fail_msg("expected %d and \"%s\", found %d", status, pattern, found);
    }
}

/* The nodes of @c run with --adopt. */
static void forget_the_flag_and_begin_again(struct cluster *c, struct ledger *l)
{
    say("the flag stays on, and the nodes start without their folders");
    for (unsigned node = 1; node <= c->nodes; node++) {
        cluster_log_wait(c, node, 0, WORDS(" flag-ignored "));
    }
    for (unsigned node = 1; node <= c->nodes; node++) {
        cluster_kill(c, node);
        cluster_empty_folder(c, node);
    }
    cluster_start_again(c, &(struct cluster_options){.adopt = true, .no_wait = true});
    cluster_wait_flush_state(c, 0, "halted", WAIT_MS);
    expect_wbclient(c, WORDS("status"), 4, "*--adopt is ignored*recover --begin-again --dry-run*");
    expect_wbclient(c, WORDS("recover", "--begin-again"), 2, "*usage*");
    expect_wbclient(c, WORDS("--json", "recover", "--begin-again", "--dry-run"), 0, "*\"is_ours\":*false*");
    expect_wbclient(c, WORDS("recover", "--begin-again", "--accept-loss"), 0,
        "*PostgreSQL has its writes up to 20*has taken the database over*");
    expect_wbclient(c, WORDS("recover", "--begin-again", "--accept-loss"), 0, "*nothing to take over*");
    write_each(c, l, DEADLINE_MS);
    verify_all(c, l);
}

SCENARIO(a_foreign_database_is_refused_until_it_is_adopted)
{
    struct scenario *s = *state;
    struct cluster *old = &s->cluster;
    struct cluster *new = &s->other;
    cluster_start(old, NULL);
    s->ledger = ledger_create("adopt", KEYS);
    write_each(old, s->ledger, DEADLINE_MS);
    verify_all(old, s->ledger);

    say("a new cluster is started on the database that another one filled");
    cluster_start(new, &(struct cluster_options){.database = old->database, .no_wait = true});
    cluster_wait_flush_state(new, 0, "halted", WAIT_MS);
    expect_refused_writes(new, s->ledger);
    program_wbclient_wait(new, "status", WORDS("the flush of all groups has been halted", "--begin-again"));
    expect_wbclient(new, WORDS("recover", "--begin-again", "--accept-loss"), 4, "*still writes*");
    write_each(old, s->ledger, DEADLINE_MS);
    verify_all(old, s->ledger);
    say("  the old cluster continues as before");

    say("the new cluster is started with --adopt, the old one runs on");
    for (unsigned node = 1; node <= new->nodes; node++) {
        cluster_stop_node(new, node);
    }
    cluster_start_again(new, &(struct cluster_options){.adopt = true});
    for (unsigned group = 0; group < new->groups; group++) {
        cluster_wait_flush_state(new, group, "active", WAIT_MS);
    }
    verify_cache(new, s->ledger);
    say("  it reads the old rows");
    write_each(new, s->ledger, DEADLINE_MS);
    verify_all(new, s->ledger);
    say("  it writes over them with higher versions");

    struct ledger *late = ledger_create("late", KEYS);
    write_each(old, late, DEADLINE_MS);
    cluster_wait(old, "the old cluster is fenced out of the database", WAIT_MS, is_fenced_out, NULL);
    struct wbcache_status *status = cluster_status(old);
    assert_non_null(status);
    const struct wbcache_group_status *g = cluster_leader_of(status, 0, NULL);
    say("  the old cluster is fenced out: %s: %s", g == NULL ? "?" : g->flush_state,
        g == NULL ? "?" : g->flush_error);
    wbcache_status_free(status);
    PGconn *conn = sql_connect_or_fail(new->database);
    int64_t rows =
        sql_number_or_fail(conn, "SELECT count(*) FROM wb.entry WHERE key >= 'late:' AND key < 'late;'");
    PQfinish(conn);
    assert_int_equal(rows, 0);
    verify_cache(old, late);
    ledger_destroy(late);
    verify_all(new, s->ledger);
    expect_wbclient(old, WORDS("status"), 0, "*can never flush into this database*");
    expect_wbclient(old, WORDS("recover", "--begin-again", "--accept-loss"), 4, "*have data folders*");
    bool logged = false;
    for (unsigned node = 1; node <= new->nodes; node++) {
        logged = logged || cluster_log_find(new, node, 0, WORDS(" database-taken-over ")) >= 0;
    }
    assert_true(logged);
    forget_the_flag_and_begin_again(new, s->ledger);
    s->passed = true;
}
