/* PostgreSQL and a cluster that grows from 3 groups on 3 nodes to 12 groups on 6: a restore to before the
 * splits, expired rows, and a rescue. The tests build on each other. */
#include "cluster-tests/harness/tables/app.h"

#include <fnmatch.h>
#include <string.h>

#include "cluster-tests/harness/group_sums.h"
#include "cluster-tests/harness/guardian.h"
#include "cluster-tests/harness/postgres/pg_copy.h"
#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/tables/visitors.h"

#define IN_CLUSTER(...) TEXT("%s/%s", a->cluster->dir, TEXT(__VA_ARGS__))

enum { NODES = 6, GROUPS = 12, KEYS = 120, PAGES = 40, VISITS = 400 };

SCENARIO_DEFAULTS(.rounds = 1, .groups = "3");

static void set_key(struct app *a, const char *key, const char *value)
{
    assert_int_equal(wbcache_set(a->library, key, strlen(key), value, strlen(value), NULL), WBCACHE_OK);
}

/* Give each plain key and each user the value @round. The key and the user with that number are deleted. */
static void write_round(struct app *a, unsigned round)
{
    for (unsigned i = round; i < KEYS; i++) {
        set_key(a, TEXT("plain:%u", i), TEXT("%u", round));
        set_key(a, TEXT("name:%u", i), TEXT("%u", round));
    }
    for (const char *const *kind = WORDS("plain", "name"); *kind != NULL; kind++) {
        const char *key = TEXT("%s:%u", *kind, round);
        assert_int_equal(wbcache_del(a->library, key, strlen(key), NULL), WBCACHE_OK);
    }
    assert_int_equal(wbcache_flush(a->library), WBCACHE_OK);
}

/* a->answer is a time after the last write. As soon as the database claims to be that fresh, the same
 * snapshot must have all writes. */
static bool is_fresh_and_whole(struct cluster *c, void *data)
{
    struct app *a = data;
    int64_t missing = sql_number_or_fail(a->conn,
        "SELECT CASE WHEN fresh_as_of > '%s' THEN %d - (SELECT count(*) FROM wb.entry WHERE value = '2')"
        " - (SELECT count(*) FROM names WHERE name = '2') - (SELECT sum(visits) FROM page)"
        " - (SELECT count(*) FROM page_view) ELSE -1000000 END::bigint FROM wb.freshness",
        a->answer, 2 * (KEYS - 3) + 2 * 4 * VISITS);
    assert_true(missing == 0 || missing == -1000000);
    return missing == 0;
}

APP_TEST(a_restore_to_before_the_splits_loses_nothing)
{
    struct app *a = *state;
    app_change(a,
        VISITORS_TABLES "; " VISITORS_MAPS "; CREATE TABLE names (id int PRIMARY KEY, name text);"
                        "CREATE TABLE pet (id int PRIMARY KEY, owner int REFERENCES names ON DELETE CASCADE);"
                        "SELECT wb.map('name:<id>', 'names', value => 'name');"
                        "SELECT wb.map('pet:<id>', 'pet', value => 'owner')");
    struct visitors *v =
        visitors_start(a->cluster, &(struct visitors_options){.pages = PAGES, .visits_max = 4 * VISITS});
    write_round(a, 0);
    for (unsigned i = 0; i < KEYS; i++) {
        set_key(a, TEXT("pet:%u", i), "2");
    }
    visitors_flush(v, VISITS);
    pg_copy_create(a->cluster, "three-groups");
    write_round(a, 1);
    visitors_flush(v, VISITS);

    cluster_grow(a->cluster, NODES);
    visitors_admit(v, VISITS);
    cluster_scale(a->cluster, GROUPS);
    say("the pets leave an owner, whose delete would take them along if it were written again too early");
    for (unsigned i = 0; i < KEYS; i++) {
        set_key(a, TEXT("pet:%u", i), "3");
    }
    visitors_flush(v, VISITS);
    write_round(a, 2);
    sql(a, "SELECT clock_timestamp()", "2*");
    const char *written_at = TEXT("%s", a->answer);

    cluster_pg_stop(a->cluster, true);
    pg_copy_swap(a->cluster, "twelve-groups", "three-groups");
    cluster_pg_start(a->cluster);
    app_reconnect(a);
    snprintf(a->answer, sizeof a->answer, "%s", written_at);
    cluster_wait(a->cluster, "the database is fresh again", VISITORS_WAIT_MS, is_fresh_and_whole, a);
    sql(a, "SELECT groups, lost, quarantined, recovering FROM wb.freshness", "12|0|0|f");
    sql(a,
        "SELECT count(*), (SELECT count(*) FROM names), (SELECT count(*) FROM pet WHERE owner = 3)"
        " FROM wb.entry",
        TEXT("%d|%d|%d", KEYS - 3, KEYS - 3, KEYS));
    visitors_expect_exact(v, a->conn, 0);
    visitors_stop(v);
    pg_copy_wait_loads(a->cluster);
    program_wbclient_or_fail(a->cluster, WORDS("verify"), a->answer, sizeof a->answer);
}

/* The rows of the paused group are the oldest, and fill several pages. */
APP_TEST(the_expired_rows_of_one_group_hide_no_others)
{
    struct app *a = *state;
    const struct wbcache_flush_settings pause = {.has_paused = true, .paused = true};
    unsigned group = app_group_of(a, "{stays}"), groups;
    /* Without this call, the pause would include the groups that have split off. */
    assert_int_equal(wbcache_group_count(a->library, &groups), WBCACHE_OK);
    assert_int_equal(wbcache_flush_control(a->library, group, &pause, false, NULL), WBCACHE_OK);
    sql(a,
        "INSERT INTO wb.entry SELECT convert_to('{stays}' || i, 'UTF8'), 'v', 1, '2001-01-01'"
        " FROM generate_series(1, 5000) AS i;"
        "INSERT INTO wb.entry SELECT convert_to('old:' || i, 'UTF8'), 'v', 1, '2001-01-01'"
        " FROM generate_series(1, 1200) AS i",
        "");
    unsigned staying = 5000;
    for (unsigned i = 1; i <= 1200; i++) {
        if (app_group_of(a, TEXT("old:%u", i)) == group) {
            staying++;
        }
    }
    sql_soon(a, "SELECT count(*) FROM wb.entry", TEXT("%u", staying));
    assert_int_equal(wbcache_flush_control(a->library, group, NULL, true, NULL), WBCACHE_OK);
    sql_soon(a, "SELECT count(*) FROM wb.entry", "0");
}

static void expect_rescue(struct app *a, const unsigned *nodes, unsigned n, const char *pattern)
{
    char folders[NODES][APP_TEXT_BYTES], output[8192];
    const char *argv[5 + NODES] = {WBNODE, "--config", IN_CLUSTER("node-1.conf"), "--rescue"};
    for (unsigned i = 0; i < n; i++) {
        argv[4 + i] = transcript_format(folders[i], "%s/node-%u", a->cluster->dir, nodes[i]);
    }
    int status = program_run(argv, output, sizeof output);
    say("%s", output);
    assert_int_equal(status, 0);
    assert_int_equal(fnmatch(pattern, output, 0), 0);
}

/* @data says of each group whether it has lost its majority. */
static bool only_sound_groups_flush(struct cluster *c, void *data)
{
    const bool *lost = data;
    struct wbcache_status *status = cluster_status(c);
    bool settled = status != NULL;
    for (unsigned group = 0; settled && group < GROUPS; group++) {
        settled = (cluster_leader_of(status, group, NULL) == NULL) == lost[group];
    }
    wbcache_status_free(status);
    return settled;
}

/* A survivor that led a lost group may have appended entries after the others died. A later rescue would
 * report such a log as not written, which rescue_test covers. */
static void remove_replicas(struct app *a, unsigned node, const bool *lost)
{
    for (unsigned group = 0; group < GROUPS; group++) {
        if (lost[group]) {
            guardian_remove_folder(TEXT("%s/node-%u/group-%u", a->cluster->dir, node, group));
        }
    }
}

APP_TEST(a_rescue_writes_the_groups_without_a_majority_and_skips_the_others)
{
    struct app *a = *state;
    app_pause_flush(a, true);
    for (unsigned i = 0; i < KEYS; i++) {
        set_key(a, TEXT("dirty:%u", i), "v");
    }
    unsigned dead[NODES], n_dead = 0, lost_keys = 0;
    bool lost[GROUPS];
    struct wbcache_status *status = cluster_status(a->cluster);
    for (unsigned node = 1; n_dead < 2; node++) {
        if (cluster_group(status, node, GROUPS - 1) != NULL) {
            dead[n_dead++] = node;
        }
    }
    for (unsigned group = 0; group < GROUPS; group++) {
        lost[group] =
            cluster_group(status, dead[0], group) != NULL && cluster_group(status, dead[1], group) != NULL;
    }
    wbcache_status_free(status);
    for (unsigned i = 0; i < KEYS; i++) {
        if (lost[app_group_of(a, TEXT("dirty:%u", i))]) {
            lost_keys++;
        }
    }
    cluster_kill(a->cluster, dead[0]);
    cluster_kill(a->cluster, dead[1]);
    cluster_wait(a->cluster, "the other groups have leaders", APP_WAIT_MS, only_sound_groups_flush, lost);
    expect_rescue(
        a, dead, 2, TEXT("*is running, and is skipped*Group 11: /*\n%u keys were written*", lost_keys));
    sql(a, "SELECT count(*) FROM wb.entry", TEXT("%u", lost_keys));

    say("all folders together have the rest");
    for (unsigned node = 1; node <= NODES; node++) {
        if (node != dead[0] && node != dead[1]) {
            cluster_kill(a->cluster, node);
            dead[n_dead++] = node;
            remove_replicas(a, node, lost);
        }
    }
    expect_rescue(a, dead, NODES, TEXT("*\n%u keys were written*--begin-again*", KEYS - lost_keys));
    sql(a, "SELECT count(*) FROM wb.entry", TEXT("%d", KEYS));
}

int main(int argc, char **argv)
{
    static struct app a = {.settings = {SQL_WRITES_ENTRY, "flush.expiry_sweep_ms=200"}};
    return app_main(&a, argc, argv);
}
