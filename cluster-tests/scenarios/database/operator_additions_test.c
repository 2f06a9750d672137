/* The operator's tools with counters and events: status, quarantine, verify, export, import and rescue. */
#include "cluster-tests/harness/tables/app.h"

#include <fnmatch.h>

#include "cluster-tests/harness/postgres/pg_copy.h"
#include "cluster-tests/harness/program.h"

#define IN_CLUSTER(name) TEXT("%s/%s", a->cluster->dir, name)
#define RESCUE(node)     WBNODE, "--config", IN_CLUSTER("node-" node ".conf"), "--rescue"
#define CLIENT           WBCLIENT, "--cluster", a->cluster->addresses

static void expect_run(const char *const *argv, int status, const char *pattern)
{
    char output[16384];
    int found = program_run(argv, output, sizeof output);
    say("%s", output);
    if (found != status || fnmatch(pattern, output, FNM_NOESCAPE) != 0) {
        fail_msg("expected %d and \"%s\", found %d", status, pattern, found);
    }
}

static void map_tables(struct app *a)
{
    app_change(a,
        "CREATE TABLE page (id int PRIMARY KEY, title text DEFAULT 'new', likes int NOT NULL DEFAULT 0, "
        "visits bigint NOT NULL DEFAULT 0 CONSTRAINT few CHECK (visits < 1000)); "
        "CREATE TABLE view (site int, path text CONSTRAINT good CHECK (path <> 'bad'), at timestamptz); "
        "INSERT INTO page SELECT id, 'old', 0, 100 FROM generate_series(1, 9) id; "
        "SELECT wb.map('page:<id>', 'page', fields => '{title, likes}', adds => '{visits}', listed => true), "
        "wb.map('views:<site>', 'view', appends => '{path}', stamps => 'at')");
}

/* Append an event that the table refuses, and put its key into @key. */
static void refuse_event(struct app *a, char key[APP_TEXT_BYTES])
{
    cache(a, "XADD views:3 * path bad", "*-*");
    transcript_format(key, "{views:3}:%s", a->answer);
    quarantined(a, key, "23514 *");
}

SCENARIO_DEFAULTS(.rounds = 1, .groups = "3");

APP_TEST(the_status_shows_the_mappings_and_advises_adds)
{
    struct app *a = *state;
    map_tables(a);
    expect_run(WORDS(CLIENT, "maps"), 0, "*\n  adds     visits: *");
    expect_run(
        WORDS(CLIENT, "maps"), 0, "*: streams in public.view\n*  appends  path: text\n  stamps   *at*");
    expect_run(WORDS(CLIENT, "--json", "maps"), 0, "*\"adds\":[[]\"visits\"]*");
    expect_run(WORDS(CLIENT, "--json", "maps"), 0, "*\"appends\":[[]\"path\"],\"stamps\":*");
    expect_run(WORDS(CLIENT, "key-status", "views:3"), 4, "*is a stream*");
    cache(a, "HINCRBY page:1 visits 1", "101");
    cache(a, "HINCRBY page:1 likes 1", "1");
    expect_run(WORDS(CLIENT, "status"), 0, "*batches  covers\n*NOT IN ADDS*public.page: likes]*");
    expect_run(WORDS(CLIENT, "--json", "status"), 0, "*\"retention_covers_ms\":[1-9]*");
}

APP_TEST(the_quarantine_shows_sums_and_events_and_gives_them_up)
{
    struct app *a = *state;
    char event[APP_TEXT_BYTES];
    map_tables(a);
    cache(a, "WB.ADD page:1 visits 900", "OK");
    quarantined(a, "page:1", "23514 *");
    cache(a, "WB.ADD page:1 visits 50 title set", "OK");
    expect_run(WORDS(CLIENT, "quarantine", "list"), 0, "*\"page:1\": (visits +950) *few*");
    expect_run(WORDS(CLIENT, "quarantine", "show", "page:1"), 0,
        "*to be added   visits +950\n*a hash:\n\"id\" \"1\"\n\"title\" \"set\"\n");
    expect_run(WORDS(CLIENT, "--json", "key-status", "page:1"), 0, "*\"sums\":{\"visits\":\"950\"}*");
    sql_soon(a, "SELECT sums ->> 'visits', fields ->> 'title', fields ->> 'visits' FROM wb.quarantine",
        "950|set|NULL");
    expect_run(WORDS(CLIENT, "quarantine", "drop", "page:1", "--field", "visits", "--yes"), 0, "1 dropped*");
    sql_soon(a, "SELECT title, visits FROM page WHERE id = 1", "set|100");
    cache(a, "HINCRBY page:2 visits 900", "1000");
    quarantined(a, "page:2", "23514 *");
    expect_run(WORDS(CLIENT, "quarantine", "drop", "page:2", "--yes"), 0, "1 dropped*");
    cache(a, "HGET page:2 visits", "100");

    refuse_event(a, event);
    expect_run(WORDS(CLIENT, "quarantine", "show", event), 0, "*\"site\" \"3\"\n\"path\" \"bad\"\n");
    expect_run(WORDS(CLIENT, "quarantine", "drop", event, "--field", "path", "--yes"), 0, "1 dropped*");
    refuse_event(a, event);
    expect_run(WORDS(CLIENT, "quarantine", "drop", event, "--yes"), 0, "1 dropped*");

    refuse_event(a, event);
    cache(a, "WB.ADD page:3 visits 900", "OK");
    quarantined(a, "page:3", "23514 *");
    expect_run(WORDS(CLIENT, "quarantine", "retry", "--all"), 7, "*refused again*");
    sql(a, "ALTER TABLE page DROP CONSTRAINT few; ALTER TABLE view DROP CONSTRAINT good", "");
    all_flushed(a);
    sql(a, "SELECT visits FROM page WHERE id <= 3 ORDER BY id", "100 100 1000");
    sql(a, "SELECT path FROM view ORDER BY at", "NULL bad");
}

APP_TEST(verify_passes_over_what_is_only_retained_and_an_export_has_true_counts)
{
    struct app *a = *state;
    map_tables(a);
    cache(a, "WB.ADD page:1 visits 5", "OK");
    cache(a, "XADD views:3 * path /", "*-*");
    all_flushed(a);
    expect_run(WORDS(CLIENT, "--json", "verify", "--repair"), 0, "*\"dirty\":0,\"differences\":0*");
    cache(a, "WB.ADD page:2 visits 7", "OK");
    expect_run(WORDS(CLIENT, "export", IN_CLUSTER("all.jsonl")), 0, "9 exported to *jsonl\n");
    expect_run(WORDS("sort", IN_CLUSTER("all.jsonl")), 0, "*\"visits\":\"105\"*\"visits\":\"107\"*");
    cache(a, "WB.ADD page:1 visits 20", "OK");
    expect_run(WORDS(CLIENT, "import", IN_CLUSTER("all.jsonl")), 0, "*9 reached the table*");
    sql(a, "SELECT sum(visits), (SELECT count(*) FROM view) FROM page", "912|1");
}

/* ---- Rescue ---- */

#define TOTALS "SELECT sum(visits), (SELECT count(*) FROM view), max(title) FROM page"

static void add_to_each_group(struct app *a)
{
    for (unsigned id = 2; id <= 9; id++) {
        cache(a, TEXT("WB.ADD page:%u visits 1", id), "OK");
        cache(a, TEXT("XADD views:%u * path /", id), "*-*");
    }
}

/* Kill the nodes while the batches of all three groups wait in COMMIT. Then two batches commit. The gate
 * switches off the check by which PostgreSQL would notice the killed nodes, and abort all three. */
static void kill_nodes_with_batches_in_flight(struct app *a)
{
    static const char waiting[] = "FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
    sql(a,
        "CREATE TABLE gate (); INSERT INTO gate DEFAULT VALUES; "
        "CREATE FUNCTION wait_at_gate() RETURNS trigger LANGUAGE plpgsql "
        "SET client_connection_check_interval = 0 AS 'BEGIN "
        "WHILE EXISTS (SELECT FROM public.gate) LOOP PERFORM pg_sleep(0.05); END LOOP; RETURN NULL; END'; "
        "CREATE CONSTRAINT TRIGGER gate AFTER UPDATE ON wb.flush_state INITIALLY DEFERRED FOR EACH ROW "
        "WHEN (NEW.last_batch <> OLD.last_batch) EXECUTE FUNCTION wait_at_gate()",
        "");
    app_pause_flush(a, true);
    add_to_each_group(a);
    app_pause_flush(a, false);
    sql_soon(a, TEXT("SELECT count(*) %s", waiting), "3");
    add_to_each_group(a);
    cache(a, "WB.ADD page:1 visits 900 title set", "OK");
    cache(a, "XADD views:1 * path bad", "*-*");
    for (unsigned node = 1; node <= 3; node++) {
        cluster_wait_caught_up(a->cluster, node);
    }
    for (unsigned node = 1; node <= 3; node++) {
        cluster_kill(a->cluster, node);
    }
    sql_soon(a, TEXT("SELECT pg_terminate_backend(min(pid), 10000) %s", waiting), "t");
    sql(a, "DELETE FROM gate", "");
    /* A rescue takes a late commit for a cluster that runs. */
    sql_soon(a, "SELECT count(*) FROM pg_stat_activity WHERE application_name LIKE 'wbcache%'", "0");
    sql(a, "SELECT count(*) BETWEEN 9 AND 15 FROM view", "t");
}

/* The last test: the cluster does not run after it. */
APP_TEST(a_rescue_adds_each_sum_and_event_once)
{
    struct app *a = *state;
    map_tables(a);
    pg_copy_create(a->cluster, "backup");
    app_reconnect(a);
    add_to_each_group(a);
    all_flushed(a);
    kill_nodes_with_batches_in_flight(a);
    expect_run(WORDS(RESCUE("1")), 4, "*2 keys were NOT written*");
    sql(a, TOTALS, "924|24|old");
    expect_run(WORDS("cp", IN_CLUSTER("node-1/not-written.jsonl"), a->cluster->dir), 0, "");
    expect_run(WORDS("sort", IN_CLUSTER("not-written.jsonl")), 0,
        "*\"fields\":{\"id\":\"1\",\"title\":\"set\"},\"sums\":{\"visits\":\"900\"}*"
        "\"fields\":{\"site\":\"1\",\"path\":\"bad\"},\"stamp_ms\":1*");

    say("another folder would write nothing, and the same folder only what is left");
    expect_run(WORDS(RESCUE("2"), "--dry-run"), 4, "*is ahead*is ahead*is ahead*");
    expect_run(WORDS(RESCUE("1"), "--dry-run"), 0, "*keys: 1.*keys: 1.*keys: 0.*");
    expect_run(WORDS(CLIENT, "import", "--dry-run", IN_CLUSTER("not-written.jsonl")), 4, "*2 refused*");

    say("the other folder fills a database that has gone back in time");
    cluster_pg_stop(a->cluster, true);
    pg_copy_swap(a->cluster, "after-backup", "backup");
    cluster_pg_start(a->cluster);
    app_reconnect(a);
    sql(a, "ALTER TABLE page DROP CONSTRAINT few; ALTER TABLE view DROP CONSTRAINT good", "");
    expect_run(WORDS(RESCUE("2")), 0, "*gone back in time*");
    sql(a, TOTALS, "1824|25|set");
}

int main(int argc, char **argv)
{
    /* With one batch in flight, the test of the rescue knows which batches can commit. */
    struct app a = {.settings = {"flush.note_ms=200", "flush.in_flight=1"}};
    return app_main(&a, argc, argv);
}
