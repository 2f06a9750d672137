/* wbnode --rescue, as docs/operate/rescue.md has it. Each test ends with a new cluster that adopts the
 * database. */
#include "cluster-tests/harness/tables/app.h"

#include <fnmatch.h>
#include <glob.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster-tests/harness/postgres/pg_copy.h"
#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/verify.h"

#define IN_CLUSTER(name) TEXT("%s/%s", a->cluster->dir, name)
#define RESCUE           WBNODE, "--config", IN_CLUSTER("node-1.conf"), "--rescue"

static void expect_run(const char *const *argv, int status, const char *pattern)
{
    char output[8192];
    int found = program_run(argv, output, sizeof output);
    say("%s", output);
    if (found != status || fnmatch(pattern, output, 0) != 0) {
        fail_msg("expected %d and \"%s\", found %d", status, pattern, found);
    }
}

static void kill_all_nodes(struct app *a)
{
    for (unsigned node = 1; node <= 3; node++) {
        cluster_wait_caught_up(a->cluster, node);
    }
    for (unsigned node = 1; node <= 3; node++) {
        cluster_kill(a->cluster, node);
    }
}

static void adopt(struct app *a)
{
    for (unsigned node = 1; node <= 3; node++) {
        cluster_empty_folder(a->cluster, node);
    }
    /* As if the old nodes had run without the flag. `recover --begin-again` would take six seconds. */
    sql(a, "UPDATE wb.flush_state SET adopting_nodes = '{}'", "");
    cluster_start_again(a->cluster, &(struct cluster_options){.adopt = true});
    app_settle(a);
}

/* Enough for a snapshot in each group. */
static void write_many_keys(struct app *a)
{
    for (unsigned i = 0; i < 300; i++) {
        cache(a, TEXT("SET many:%u %01000u", i, i), "OK");
    }
    cluster_log_wait(a->cluster, 1, 0, WORDS(" snapshot "));
}

/* The rescue writes all rows but a locked one, and is killed while it waits for that. */
static void interrupt_a_rescue(struct app *a)
{
    PGconn *locker = sql_connect_or_fail(a->cluster->database);
    sql_run_or_fail(locker, "BEGIN; SELECT FROM users WHERE id = 42 FOR UPDATE");
    pid_t pid;
    assert_int_equal(
        posix_spawn(&pid, WBNODE, NULL, NULL, (char *const *)(uintptr_t)WORDS(RESCUE), environ), 0);
    sql_soon(a, "SELECT count(*), (SELECT count(*) FROM orders), (SELECT count(*) FROM users) FROM wb.entry",
        "300|20|21");
    assert_int_equal(kill(pid, SIGKILL), 0);
    assert_int_equal(waitpid(pid, NULL, 0), pid);
    PQfinish(locker);
}

SCENARIO_DEFAULTS(.rounds = 1, .groups = "3");

APP_TEST(one_folder_saves_keys_and_rows)
{
    struct app *a = *state;
    app_map_users(a);
    app_change(a,
        "CREATE TABLE orders (id int PRIMARY KEY, usr bigint REFERENCES users, n int CHECK (n > 0)); "
        "SELECT wb.map('order:<id>', 'orders', fields => '{usr, n}')");
    cache(a, "SET gone 1", "OK");
    all_flushed(a);
    app_pause_flush(a, true);
    write_many_keys(a);
    cache(a, "DEL gone", "1");
    cache(a, "HINCRBY user:42 visits 1", "4");
    cache(a, "HSET order:99 usr 42 n 0", "2");
    for (unsigned id = 100; id < 120; id++) {
        cache(a, TEXT("HSET order:%u usr %u n 1", id, id), "2");
        cache(a, TEXT("HSET user:%u name New", id), "1");
    }

    say("a cluster that runs is left alone");
    expect_run(WORDS(RESCUE), 1, "*is in use*");
    cluster_wait_caught_up(a->cluster, 1);
    cluster_stop_node(a->cluster, 1);
    expect_run(WORDS(RESCUE), 1, "*a cluster is running*");
    cluster_kill(a->cluster, 2);
    cluster_kill(a->cluster, 3);
    sql(a, "SELECT fresh_as_of FROM wb.freshness", "2*");
    const char *fresh = TEXT("%s", a->answer);
    expect_run(WORDS(RESCUE, "--dry-run"), 0, "*Group 2: *nothing was changed*");
    sql(a, "SELECT convert_from(key, 'UTF8') FROM wb.entry", "gone");

    interrupt_a_rescue(a);
    sql_soon(a, "SELECT count(*) FROM pg_stat_activity WHERE application_name LIKE 'wbcache node=%'", "0");
    sql(a, "UPDATE users SET name = 'Later' WHERE id = 100", "");
    expect_run(WORDS(RESCUE), 4,
        "*\n1 key was written*1 key was NOT written*not-written.jsonl*acknowledged from 20*--begin-again*");
    sql(a, "SELECT count(*), sum(convert_from(value, 'UTF8')::numeric) FROM wb.entry", "300|44850");
    sql(a, "SELECT name, visits FROM users WHERE id IN (42, 100, 119) ORDER BY id", "Ann|4 Later|0 New|0");
    sql(a, "SELECT fresh_as_of FROM wb.freshness", fresh);
    expect_run(
        WORDS(WBNODE, "--config", IN_CLUSTER("node-1.conf")), 1, "*start-failed*--rescue*wbclient recover*");

    say("the refused row is imported into the new cluster");
    expect_run(WORDS("cp", IN_CLUSTER("node-1/not-written.jsonl"), a->cluster->dir), 0, "");
    expect_run(WORDS("cat", IN_CLUSTER("not-written.jsonl")), 0, "*order:99*check constraint*");
    adopt(a);
    app_change(a, "ALTER TABLE orders DROP CONSTRAINT orders_n_check");
    program_wbclient_or_fail(a->cluster, WORDS("--flushed", "import", IN_CLUSTER("not-written.jsonl")),
        a->answer, sizeof a->answer);
    sql(a, "SELECT usr, n FROM orders WHERE id = 99", "42|0");
}

APP_TEST(an_older_folder_never_overwrites_newer_rows)
{
    struct app *a = *state;
    app_pause_flush(a, true);
    cache(a, "MSET {k}changed old {k}deleted old", "OK");
    cluster_wait_caught_up(a->cluster, 1);
    cluster_stop_node(a->cluster, 1);
    a->redis.node = cluster_other_leader(a->cluster, app_group_of(a, "{k}"), 1) - 1;
    cache_soon(a, "SET {k}changed new", "OK");
    cache(a, "DEL {k}deleted", "1");
    app_pause_flush(a, false);
    flushed(a, "{k}changed");
    app_pause_flush(a, true);
    cache(a, "SET {k}last newest", "OK");
    cluster_stop_node(a->cluster, 2);
    expect_run(WORDS("cp", "-a", IN_CLUSTER("node-2"), IN_CLUSTER("copy")), 0, "");
    cluster_start_node(a->cluster, 2, NULL);
    cache_soon(a, "SET {k}late too", "OK");
    cluster_kill(a->cluster, 2);
    cluster_kill(a->cluster, 3);

    static const char values[] = "SELECT convert_from(value, 'UTF8') FROM wb.entry ORDER BY key";
    expect_run(WORDS(RESCUE, "--dry-run"), 0, "*keys: 0.*keys: 0.*keys: 0.*");
    say("an older release records no progress");
    sql(a, "UPDATE wb.flush_state SET progress = NULL", "");
    expect_run(WORDS(RESCUE, "--dry-run"), 4, "*unflushed keys: 2. PostgreSQL is ahead*");
    say("of two folders, the newer one is taken");
    expect_run(WORDS("touch", IN_CLUSTER("node-1/not-written.jsonl")), 0, ""); /* as of an earlier run */
    expect_run(WORDS(RESCUE, IN_CLUSTER("node-1"), IN_CLUSTER("copy")), 0, "*1 key was written*");
    sql(a, values, "new newest");
    assert_int_equal(access(IN_CLUSTER("node-1/not-written.jsonl"), F_OK), -1);
    say("no node starts with the older folder either");
    expect_run(
        WORDS("timeout", "20", WBNODE, "--config", IN_CLUSTER("node-1.conf")), 1, "*start-failed*--rescue*");
    expect_run(WORDS(RESCUE, "--dry-run", IN_CLUSTER("node-1"), IN_CLUSTER("copy")), 0,
        "*keys: 0.*keys: 0.*keys: 0.*");
    say("a folder that turns up later, and goes further, is not passed over");
    expect_run(WORDS(RESCUE, "--dry-run", IN_CLUSTER("copy"), IN_CLUSTER("node-3")), 4,
        "*copy has*node-3 has*PostgreSQL is ahead*");
    adopt(a);
}

/* Let each group commit one more batch, of six rows. */
static void flush_one_batch(struct app *a)
{
    sql(a,
        "CREATE TABLE passed (group_id int); "
        "CREATE FUNCTION pass_once() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN "
        "IF EXISTS (SELECT FROM public.passed WHERE group_id = NEW.group_id) THEN "
        "RAISE EXCEPTION USING ERRCODE = ''57P03''; END IF; "
        "INSERT INTO public.passed VALUES (NEW.group_id); RETURN NEW; END'; "
        "CREATE TRIGGER once BEFORE UPDATE ON wb.flush_state FOR EACH ROW "
        "WHEN (NEW.last_batch <> OLD.last_batch) EXECUTE FUNCTION pass_once()",
        "");
    program_wbclient_or_fail(a->cluster, WORDS("flush", "set", "batch-rows=6"), a->answer, sizeof a->answer);
    program_wbclient_or_fail(a->cluster, WORDS("flush", "resume"), a->answer, sizeof a->answer);
    sql_soon(a, "SELECT count(*) FROM passed", "3");
}

APP_TEST(a_folder_that_lacks_batches_writes_the_rest_once)
{
    static const char totals[] = "SELECT (SELECT sum(visits) FROM page), (SELECT count(*) FROM view), "
                                 "(SELECT sum(score) FROM board), (SELECT count(*) FROM wb.entry)";
    struct app *a = *state;
    app_change(a,
        "CREATE TABLE page (id int PRIMARY KEY, visits bigint NOT NULL DEFAULT 0); "
        "CREATE TABLE view (site int, path text); "
        "CREATE TABLE board (id int, player text, score float8 NOT NULL, PRIMARY KEY (id, player)); "
        "SELECT wb.map('page:<id>', 'page', adds => '{visits}'), "
        "wb.map('views:<site>', 'view', appends => '{path}'), "
        "wb.map('board:<id>', 'board', members => 'player', score => 'score')");
    app_pause_flush(a, true);
    cache(a, "MSET {k}changed old {k}deleted old", "OK");
    for (unsigned id = 1; id <= 30; id++) {
        cache(a, TEXT("WB.ADD page:%u visits 1", id), "OK");
        cache(a, TEXT("XADD views:%u * path /", id), "*-*");
        cache(a, TEXT("ZADD board:%u 1 ann", id), "1");
    }
    cluster_wait_caught_up(a->cluster, 1);
    cluster_stop_node(a->cluster, 1);
    a->redis.node = cluster_other_leader(a->cluster, app_group_of(a, "{k}"), 1) - 1;
    cache_soon(a, "SET {k}changed new", "OK");
    cache(a, "DEL {k}deleted", "1");
    flush_one_batch(a);
    cluster_kill(a->cluster, 2);
    cluster_kill(a->cluster, 3);
    sql(a, "DROP FUNCTION pass_once CASCADE", "");
    sql(a, "SELECT count(*) BETWEEN 1 AND 29 FROM view", "t");

    expect_run(WORDS(RESCUE), 0, "*keys were written*");
    sql(a, totals, "30|30|30|1");
    sql(a, "SELECT convert_from(value, 'UTF8') FROM wb.entry", "new");
    expect_run(WORDS(RESCUE, "--dry-run"), 0, "*keys: 0.*keys: 0.*keys: 0.*");
    adopt(a);
}

/* Overwrite each open segment of @node with zeros, from @text on. */
static void tear_log(struct app *a, unsigned node, const char *text)
{
    glob_t found;
    unsigned torn = 0;
    assert_int_equal(glob(TEXT("%s/node-%u/group-*/open-*", a->cluster->dir, node), 0, NULL, &found), 0);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        FILE *file = fopen(found.gl_pathv[i], "r+e");
        struct stat st;
        assert_int_equal(fstat(fileno(file), &st), 0);
        size_t len = (size_t)st.st_size;
        char *content = mmap(NULL, len, PROT_READ | PROT_WRITE, MAP_SHARED, fileno(file), 0);
        char *at = content == MAP_FAILED ? NULL : memmem(content, len, text, strlen(text));
        if (at != NULL) {
            memset(at, 0, len - (size_t)(at - content));
            torn++;
        }
        munmap(content, len);
        fclose(file);
    }
    globfree(&found);
    assert_int_equal(torn, 1);
}

APP_TEST(logs_that_are_torn_everywhere_fill_a_restored_database)
{
    struct app *a = *state;
    pg_copy_create(a->cluster, "backup");
    cache(a, "SET {k}flushed 1", "OK");
    all_flushed(a);
    app_pause_flush(a, true);
    cache(a, "SET {k}whole 2", "OK");
    cache(a, "SET {k}torn the-last-value", "OK");
    kill_all_nodes(a);
    for (unsigned node = 1; node <= 3; node++) {
        tear_log(a, node, "the-last-value");
    }
    cluster_pg_stop(a->cluster, true);
    expect_run(WORDS(RESCUE), 1, "wbnode: *refused*");
    pg_copy_swap(a->cluster, "after-backup", "backup");
    cluster_pg_start(a->cluster);
    app_reconnect(a);

    expect_run(WORDS(RESCUE), 0, "*is torn*gone back in time*2 keys were written*");
    sql(a, "SELECT convert_from(key, 'UTF8') FROM wb.entry ORDER BY key", "{k}flushed {k}whole");
    expect_run(WORDS(RESCUE, "--dry-run"), 0, "*keys: 0.*keys: 0.*keys: 0.*");
    adopt(a);
    cache_soon(a, "INCR {k}whole", "3");
    flushed(a, "{k}whole");
}

/* Each acknowledged write is in at least one of any two folders. */
APP_TEST(two_folders_lose_nothing_of_a_load)
{
    struct app *a = *state;
    struct scenario *s = a->scenario;
    s->ledger = ledger_create("load", 300);
    for (unsigned round = 0; round < a->scenario->options.rounds; round++) {
        s->load = load_start(&(struct load_config){.cluster = a->cluster->addresses,
            .ledger = s->ledger,
            .groups = a->cluster->groups,
            .pipeline = 8,
            .deadline_ms = 1000});
        assert_true(load_await(s->load, -1, 1000 + scenario_random(s, 10000), APP_WAIT_MS));
        cluster_kill_everything(a->cluster);
        scenario_stop_load(s);
        cluster_pg_start(a->cluster);
        app_reconnect(a);
        const char *other = TEXT("%s/node-%u", a->cluster->dir, 2 + scenario_random(s, 2));
        expect_run(WORDS(RESCUE, IN_CLUSTER("node-1"), other), 0, "*written to PostgreSQL*");
        adopt(a);
        verify_all(a->cluster, s->ledger);
    }
}

int main(int argc, char **argv)
{
    struct app a = {.settings = {"raft.snapshot_log_bytes=65536", "flush.note_ms=200"}};
    return app_main(&a, argc, argv);
}
