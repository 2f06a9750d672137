/* Release ea859f7, which has no counters and events, is upgraded node by node under load. A mapping with
 * `adds` that is made too early stops the flush of old and new nodes until the level rises. From then on,
 * counters and events are exact. Skipped if the clone lacks that commit. */
#include "cluster-tests/harness/tables/app.h"

#include <stdio.h>
#include <string.h>

#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/tables/visitors.h"
#include "cluster-tests/harness/verify.h"

#define RELEASE        "ea859f7"
#define RELEASE_FOLDER WB_BUILD_DIR "/released/" RELEASE

enum { PAGES = 10, WRITES = 100, VISITS = 1000, OUTPUT_BYTES = 1 << 20, SKIPPED = 77 };

static char output[OUTPUT_BYTES];

static void run_wbclient(struct app *a, const char *const *words)
{
    program_wbclient_or_fail(a->cluster, words, output, sizeof output);
}

static void count_pages(struct app *a, unsigned pages)
{
    for (unsigned page = 0; page < pages; page++) {
        const char *key = TEXT("page:{%u}", page);
        assert_int_equal(wbcache_hincr(a->library, key, strlen(key), "visits", 6, 1, NULL, NULL), WBCACHE_OK);
    }
}

static void upgrade_node(struct app *a, unsigned node)
{
    cluster_stop_node(a->cluster, node);
    assert_true(load_await(a->scenario->load, -1, WRITES, VISITORS_WAIT_MS));
    cluster_start_node(a->cluster, node, &(struct cluster_options){.wbnode = WBNODE});
    cluster_wait_compared(a->cluster);
    say("node %u is upgraded", node);
}

static bool no_group_flushes(struct cluster *c, void *data)
{
    (void)data;
    struct wbcache_status *status = cluster_status(c);
    bool all = status != NULL;
    for (unsigned group = 0; all && group < c->groups; group++) {
        const struct wbcache_group_status *g = cluster_leader_of(status, group, NULL);
        all = g != NULL && g->dirty_entries > 0 &&
              (strstr(g->flush_error, "level") != NULL || strstr(g->flush_error, "version") != NULL);
    }
    wbcache_status_free(status);
    return all;
}

static void expect_stopped_flush(struct app *a)
{
    cluster_wait(
        a->cluster, "each group says why it does not flush", VISITORS_WAIT_MS, no_group_flushes, NULL);
    sql(a, "SELECT min(visits), max(visits) FROM page", "1002|1002");
}

static void start_release(struct app *a)
{
    struct scenario *s = a->scenario;
    cluster_start(a->cluster, &(struct cluster_options){.wbnode = RELEASE_FOLDER "/wbnode",
                                  .settings = {"raft.upgrade_wait_ms=500", "raft.state_check_ms=200",
                                      "raft.spread_stable_ms=500", "raft.election_timeout_ms=1000",
                                      "flush.note_ms=100", "flush.age_ms=20", "flush.retry_max_ms=500"}});
    a->library = cluster_open_cache(a->cluster, VISITORS_WAIT_MS);
    run_wbclient(a, WORDS("upgrade", "go"));
    run_wbclient(a, WORDS("upgrade", "hold"));
    app_reconnect(a);
    app_change(a, VISITORS_TABLES "; SELECT wb.map('page:{<id>}', 'page', fields => '{visits}')");
    s->ledger = ledger_create("upgrade", WRITES);
    s->load = load_start(&(struct load_config){.cluster = a->cluster->addresses,
        .ledger = s->ledger,
        .groups = a->cluster->groups,
        .deadline_ms = VISITORS_WAIT_MS,
        .writes_per_second = load_rate(600)});
}

#define MAP_COUNTERS "SELECT wb.map('page:{<id>}', 'page', adds => '{visits, audited}', replaces => true)"

static void map_too_early(struct app *a)
{
    sql(a, MAP_COUNTERS, "ERROR 42883 *"); /* the old schema has no such argument */
    say("the owner migrates the schema, and maps counters and events, while node 3 has the old release");
    cluster_wait(a->cluster, "each node leads a group", VISITORS_WAIT_MS, cluster_each_node_leads, NULL);
    app_migrate(a, WBNODE);
    sql(a, MAP_COUNTERS, "page:*");
    sql(a, "SELECT wb.map('views:{<page>}', 'page_view', appends => '{visit, audit}', stamps => 'at')",
        "*views:*");
    sql(a, "UPDATE page SET visits = visits + 1000", "");
    count_pages(a, PAGES / 2);
    expect_stopped_flush(a);
}

SCENARIO_DEFAULTS(.groups = "3", .old_release = true);

SCENARIO(counters_and_events_begin_after_a_rolling_upgrade)
{
    struct scenario *s = *state;
    struct app app = {.scenario = s, .cluster = &s->cluster}, *a = &app;
    start_release(a);
    count_pages(a, PAGES);
    upgrade_node(a, 1);
    count_pages(a, PAGES);
    upgrade_node(a, 2);
    assert_int_equal(wbcache_flush(a->library), WBCACHE_OK);
    sql(a, "SELECT count(*), min(visits), max(visits) FROM page", "10|2|2");
    map_too_early(a);
    upgrade_node(a, 3);
    count_pages(a, PAGES / 2);
    expect_stopped_flush(a);
    const struct wbcache_field one = {"visits", 6, "1", 1};
    assert_int_equal(wbcache_add(a->library, "page:{0}", 8, &one, 1, NULL), WBCACHE_INVALID);

    say("the level rises");
    run_wbclient(a, WORDS("upgrade", "go"));
    sql_soon(a, "SELECT count(*) FROM wb.maps WHERE acquired", "2");
    assert_int_equal(wbcache_flush(a->library), WBCACHE_OK);
    /* The other rows were written while the nodes still had the mapping without `adds`. */
    sql(a, TEXT("SELECT min(visits), max(visits) FROM page WHERE id >= %d", PAGES / 2), "1002|1002");
    sql(a, "UPDATE page SET visits = 5000", "");
    struct visitors *v = visitors_start(
        a->cluster, &(struct visitors_options){.pages = PAGES, .visits_max = VISITS, .also_in_sql = true});
    visitors_admit(v, VISITS);
    visitors_await(v, 0);
    assert_int_equal(wbcache_flush(a->library), WBCACHE_OK);
    visitors_expect_exact(v, a->conn, 5000);
    visitors_stop(v);
    cluster_wait_compared(a->cluster);
    scenario_stop_load(s);
    assert_int_equal(ledger_totals(s->ledger).unknown + ledger_totals(s->ledger).refused, 0);
    verify_all(a->cluster, s->ledger);
    wbcache_close(a->library);
    PQfinish(a->conn);
    s->passed = true;
}

int main(int argc, char **argv)
{
    int code = program_run(WORDS(BUILD_RELEASE, RELEASE, RELEASE_FOLDER, "wbnode"), output, sizeof output);
    fputs(output, stdout);
    if (code != 0) {
        return code == SKIPPED ? SKIPPED : 1;
    }
    return scenario_main(argc, argv);
}
