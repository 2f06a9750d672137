/* SQL writers change a mapped table beside readers of the cache, while leaders are killed, and PostgreSQL is
 * restarted, crashes, and is replaced by a standby. No read is staler than the promise, unless its node says
 * that it is late. */
#include "cluster-tests/harness/tables/app.h"

#include "cluster-tests/harness/postgres/pg_copy.h"
#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/tables/staleness.h"
#include "cluster-tests/harness/tables/watch_status.h"

enum { COMMITS = 200 }; /* that are judged after each fault */

enum database_fault { RESTART, CRASH, FAILOVER, DATABASE_FAULTS };

static void run_program(const char *const *words)
{
    char output[APP_TEXT_BYTES];
    if (program_run(words, output, sizeof output) != 0) {
        fail_msg("%s: %s", words[0], output);
    }
}

/* The standby gets all WAL of the crashed primary, so it lacks no commit. */
static void promote_standby(struct app *a)
{
    const char *folder = TEXT("%s/pg", a->cluster->dir);
    pg_copy_create(a->cluster, "standby");
    cluster_pg_stop(a->cluster, true);
    run_program(WORDS("cp", "-a", TEXT("%s/data/pg_wal", folder), TEXT("%s/standby", folder)));
    run_program(WORDS("touch", TEXT("%s/standby/standby.signal", folder)));
    pg_copy_swap(a->cluster, "primary", "standby");
    cluster_pg_start(a->cluster);
    app_reconnect(a);
    sql(a, "SELECT pg_promote()", "t");
    run_program(WORDS("rm", "-r", TEXT("%s/primary", folder)));
}

/* A prepared transaction outlives the fault, but after a crash its row in wb.change is gone. */
static void cause_database_fault(struct app *a, struct staleness *s, enum database_fault fault)
{
    sql(a, "UPDATE users SET city = 'Oslo'", "");
    sql(a, "BEGIN; UPDATE users SET city = 'Bergen'; PREPARE TRANSACTION 'move'", "");
    if (fault == FAILOVER) {
        say("PostgreSQL crashes, and a standby is promoted");
        promote_standby(a);
    } else {
        say("PostgreSQL %s", fault == CRASH ? "crashes" : "is restarted");
        cluster_pg_restart(a->cluster, fault == CRASH);
        app_reconnect(a);
    }
    watch_status_wait_heard(a->cluster);
    staleness_await(s, COMMITS);
    cache_soon(a, "HGET user:42 city", "Oslo");
    sql(a, "COMMIT PREPARED 'move'", "");
    watch_status_wait_heard(a->cluster);
    cache(a, "HGET user:42 city", "Bergen");
}

static void kill_leader(struct app *a, struct staleness *s)
{
    unsigned group = scenario_random(a->scenario, a->cluster->groups);
    unsigned leader = cluster_leader(a->cluster, group);
    say("node %u, the leader of group %u, is killed", leader, group);
    cluster_kill(a->cluster, leader);
    cluster_wait_ready(a->cluster);
    staleness_await(s, COMMITS);
    cluster_restart(a->cluster, leader);
    cluster_wait_caught_up(a->cluster, leader);
}

SCENARIO_DEFAULTS(.rounds = DATABASE_FAULTS, .groups = "3");

APP_TEST(no_read_is_staler_than_the_promise)
{
    struct app *a = *state;
    sql(a, "ALTER SYSTEM SET max_prepared_transactions = 40", "");
    sql(a, "ALTER SYSTEM SET wal_keep_size = '64MB'", "");
    sql(a, "ALTER SYSTEM SET wal_retrieve_retry_interval = 100", ""); /* pg_promote waits that long */
    cluster_pg_restart(a->cluster, false);
    app_reconnect(a);
    app_map_users(a);
    struct staleness *s = staleness_start(a);
    staleness_await(s, COMMITS);
    for (unsigned round = 0; round < a->scenario->options.rounds; round++) {
        cause_database_fault(a, s, (enum database_fault)(round % DATABASE_FAULTS));
        if (round % 2 == 0) {
            kill_leader(a, s);
        }
    }
    staleness_stop(s);
}

int main(int argc, char **argv)
{
    struct app app = {.settings = {"raft.election_timeout_ms=600"}};
    return app_main(&app, argc, argv);
}
