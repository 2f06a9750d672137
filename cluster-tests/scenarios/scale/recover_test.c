/* `wbclient recover`, as docs/operate/recovery.md has it. The usual run has only the tests named usual_*. */
#include <fnmatch.h>
#include <inttypes.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/netns.h"
#include "cluster-tests/harness/postgres/row_watch.h"
#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/scaling.h"
#include "cluster-tests/harness/sql.h"
#include "cluster-tests/harness/verify.h"
#include "proto/base/clock.h"
#include "proto/limits.h"
#include "proto/slot.h"

enum { BORN = 3, NODES = 12, ZONES = 6, KEYS = 600, WRITES = 30, AWAIT_MS = 90000 };

SCENARIO_DEFAULTS(.rounds = 1, .groups = "3", .elections = true);

/* @folder may be NULL. */
static void expect_wbnode(
    struct cluster *c, unsigned node, const char *flag, const char *folder, int code, const char *pattern)
{
    char file[192], output[8192];
    snprintf(file, sizeof file, "%s/node-%u.conf", c->dir, node);
    int ended = program_run(WORDS(WBNODE, "--config", file, flag, folder), output, sizeof output);
    if (ended != code || fnmatch(pattern, output, 0) != 0) {
        fail_msg("expected %d and '%s', got %d and: %s", code, pattern, ended, output);
    }
}

static bool counters_are_mapped(struct cluster *c, void *conn)
{
    return sql_number_or_fail(conn, "SELECT count(*) FROM wb.maps WHERE acquired") == 2;
}

/* The cascade makes each group ask the others in which order it may write its counters. `highest` needs a
 * higher level than a group without a survivor begins with. */
static PGconn *map_counters(struct cluster *c)
{
    PGconn *conn = sql_connect_or_fail(c->database);
    sql_run_or_fail(conn, "CREATE TABLE site (id int PRIMARY KEY, name text);"
                          "CREATE TABLE counter (id int PRIMARY KEY, n bigint NOT NULL DEFAULT 0,"
                          "  top int, site int REFERENCES site ON DELETE CASCADE);"
                          "SELECT wb.map('site:<id>', 'site', fields => '{name}');"
                          "SELECT wb.map('counter:<id>', 'counter', adds => '{n}', highest => '{top}')");
    cluster_wait(c, "all groups have the mapping", AWAIT_MS, counters_are_mapped, conn);
    members_expect(c, 0, "*", "flush");
    return conn;
}

static int add_to_counter(struct wbcache *cache, unsigned id)
{
    char key[32];
    const struct wbcache_field one = {.name = "n", .name_len = 1, .value = "1", .value_len = 1};
    return wbcache_add(cache, key, (size_t)snprintf(key, sizeof key, "counter:%u", id), &one, 1, NULL);
}

/* ---- Three nodes ---- */

static PGconn *start_three_placed(struct scenario *s)
{
    scaling_start(&s->cluster, "3");
    cluster_scale(&s->cluster, 3);
    s->ledger = ledger_create("key", WRITES);
    return map_counters(&s->cluster);
}

/* Add 1 to WRITES fields, in different buckets, of a large hash. The first call makes the hash. */
static void count_in_large_hash(struct wbcache *cache)
{
    static char padding[LIMIT_VALUE_BYTES / (WRITES - 5)];
    memset(padding, 'x', sizeof padding);
    for (unsigned id = 0; id < WRITES; id++) {
        char name[32];
        size_t len = (size_t)snprintf(name, sizeof name, "%u-", id);
        const struct wbcache_field field = {
            .name = name, .name_len = len, .value = padding, .value_len = sizeof padding};
        int64_t sum;
        assert_int_equal(wbcache_hincr(cache, "large", 5, name, len - 1, 1, &sum, NULL), WBCACHE_OK);
        if (sum == 1) {
            assert_int_equal(wbcache_hset(cache, "large", 5, &field, 1, NULL, NULL), WBCACHE_OK);
        }
    }
}

static void verify_large_hash(PGconn *conn, unsigned rounds)
{
    static const char members[] = "SELECT count(*) FROM wb.entry_member WHERE key = 'large'";
    assert_int_equal(sql_number_or_fail(conn, "SELECT count(*) FROM wb.entry WHERE type = 'large hash'"), 1);
    assert_int_equal(sql_number_or_fail(conn, "%s", members), 2 * WRITES);
    assert_int_equal(sql_number_or_fail(conn, "%s AND value = '%u'", members, rounds), WRITES);
}

/* Write each key, and add 1 to each of WRITES counters, and to as many fields of a large hash. */
static void write_keys_and_counters(struct scenario *s)
{
    struct wbcache *cache = cluster_open_cache(&s->cluster, AWAIT_MS);
    write_each(&s->cluster, s->ledger, AWAIT_MS);
    for (unsigned id = 0; id < WRITES; id++) {
        assert_int_equal(add_to_counter(cache, id), WBCACHE_OK);
    }
    count_in_large_hash(cache);
    wbcache_close(cache);
}

static void verify_keys_and_counters(struct scenario *s, PGconn *conn, unsigned rounds)
{
    verify_all(&s->cluster, s->ledger);
    assert_int_equal(sql_number_or_fail(conn, "SELECT count(*) FROM counter WHERE n = %u", rounds), WRITES);
    verify_large_hash(conn, rounds);
    assert_string_equal(ledger_violation(s->ledger), "");
}

static void lose_two_folders(struct cluster *c)
{
    cluster_kill(c, 2);
    cluster_kill(c, 3);
    cluster_empty_folder(c, 3);
}

/* The seed raises the version of the list by much, and the end of the recovery by 1. */
static bool recovery_has_ended(struct cluster *c, void *data)
{
    return scaling_list_version(c) % 2 == 0;
}

SCENARIO(usual_a_cluster_from_a_file_keeps_what_its_survivor_has_and_stays_unscaled)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    scaling_start(c, "3");
    s->ledger = ledger_create("key", WRITES);
    PGconn *conn = map_counters(c);
    members_expect(c, 0, "*", "flush pause");
    write_keys_and_counters(s);
    cluster_wait_caught_up(c, 3);
    for (unsigned node = 1; node <= 2; node++) {
        cluster_kill(c, node);
        cluster_empty_folder(c, node);
    }
    cluster_start_node(c, 1, NULL);
    cluster_start_node(c, 2, NULL);
    members_expect(c, 0, "Group 0: goes on from the log of node 3.*Group 2: *all groups serve*",
        "recover --accept-loss");
    cluster_wait_standing(c, 1, "voter");
    cluster_wait_standing(c, 2, "voter");
    cluster_wait(c, "the recovery has ended", AWAIT_MS, recovery_has_ended, NULL);
    struct wbcache_status *status = cluster_status(c);
    assert_null(wbcache_placement(status));
    wbcache_status_free(status);
    cluster_kill(c, 3);
    members_expect(c, 0, "*", "flush resume");
    write_keys_and_counters(s);
    cluster_start_node(c, 3, NULL);
    verify_keys_and_counters(s, conn, 2);
    cluster_wait_compared(c);
    PQfinish(conn);
    s->passed = true;
}

SCENARIO(long_one_survivor_and_an_emptied_node_go_on)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    PGconn *conn = start_three_placed(s);
    members_expect(c, 4, "*node 2 is running*", "recover --lost 2 --dry-run");
    members_expect(c, 0, "*", "flush pause");
    write_keys_and_counters(s);
    cluster_wait_caught_up(c, 1);
    lose_two_folders(c);
    members_expect(c, 4, "*no answer from node 3:*", "recover --lost 2 --accept-loss");
    cluster_start_node(c, 3, NULL);
    program_wbclient_wait(c, "status", WORDS("wbclient recover"));
    members_expect(c, 0, "Group 0: goes on from the log of node 1.*Group 2: *all groups serve*",
        "recover --lost 2 --accept-loss");
    cluster_wait_standing(c, 3, "voter");
    members_expect(c, 0, "*no group needs a new start*", "recover --lost 2 --accept-loss");
    members_expect(c, 0, "*", "flush resume");
    write_keys_and_counters(s);
    verify_keys_and_counters(s, conn, 2);
    expect_wbnode(c, 2, NULL, NULL, 3, "*GONE*");
    PQfinish(conn);
    s->passed = true;
}

SCENARIO(long_a_seeder_that_dies_seeds_again)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    PGconn *conn = start_three_placed(s);
    members_expect(c, 0, "*", "flush pause");
    write_keys_and_counters(s);
    cluster_wait_caught_up(c, 1);
    lose_two_folders(c);
    members_expect(c, 4, "*only one node would be left*", "recover --lost 2,3 --accept-loss");
    cluster_empty_folder(c, 2);
    cluster_start_node(c, 2, NULL);
    cluster_start_node(c, 3, NULL);
    members_expect(c, 0, "Group 0: *Group 2: *Nothing was changed*", "recover --dry-run");
    scaling_doom_leader(c, "recovery-seeded", false);
    char output[4096];
    (void)program_wbclient(
        c, WORDS("--deadline", "1000", "recover", "--accept-loss", "--no-wait"), output, sizeof output);
    assert_int_equal(scaling_await_death(c), 1);
    cluster_start_node(c, 1, NULL);
    cluster_wait_standing(c, 2, "voter");
    cluster_wait_standing(c, 3, "voter");
    members_expect(c, 0, "*", "flush resume");
    verify_keys_and_counters(s, conn, 1);
    scaling_await_rest(c);
    cluster_wait_compared(c);
    PQfinish(conn);
    s->passed = true;
}

/* Node 1 has dirty keys and sums that the database gets without it, followed by newer ones. */
static void leave_survivor_behind(struct scenario *s)
{
    struct cluster *c = &s->cluster;
    members_expect(c, 0, "*", "flush pause");
    write_keys_and_counters(s);
    cluster_wait_caught_up(c, 1);
    cluster_stop_node(c, 1);
    write_keys_and_counters(s);
}

static void recover_from_old_survivor(struct scenario *s, PGconn *conn)
{
    struct cluster *c = &s->cluster;
    cluster_start_node(c, 1, NULL);
    cluster_start_node(c, 3, NULL);
    members_expect(c, 0, "Group 0: node 1 is behind*Group 1: node 1 is behind*Group 2: node 1 is behind*",
        "recover --lost 2 --accept-loss");
    members_expect(c, 0, "*", "flush resume");
    verify_keys_and_counters(s, conn, 2);
    write_keys_and_counters(s);
    verify_keys_and_counters(s, conn, 3);
    PQfinish(conn);
}

SCENARIO(usual_an_old_survivor_overwrites_nothing)
{
    struct scenario *s = *state;
    PGconn *conn = start_three_placed(s);
    leave_survivor_behind(s);
    members_expect(&s->cluster, 0, "*", "flush resume");
    members_expect(&s->cluster, 0, "*", "flush");
    lose_two_folders(&s->cluster);
    recover_from_old_survivor(s, conn);
    expect_wbnode(&s->cluster, 2, NULL, NULL, 3, "*GONE*");
    s->passed = true;
}

SCENARIO(long_a_recovery_follows_a_rescue)
{
    struct scenario *s = *state;
    PGconn *conn = start_three_placed(s);
    leave_survivor_behind(s);
    lose_two_folders(&s->cluster);
    expect_wbnode(&s->cluster, 2, "--rescue", NULL, 0, "*keys were written*");
    recover_from_old_survivor(s, conn);
    s->passed = true;
}

/* Until it steps down, a leader without a majority sends heartbeats, and a rescue skips its group. */
static bool survivor_leads_nothing(struct cluster *c, void *data)
{
    struct wbcache_status *status = cluster_status(c);
    bool none = status != NULL && cluster_node(status, 1) != NULL;
    for (unsigned group = 0; none && group < BORN; group++) {
        none = cluster_leader_of(status, group, NULL) == NULL;
    }
    wbcache_status_free(status);
    return none;
}

/* The copy lacks group 1, as the folder of a node does that holds only some groups. */
SCENARIO(long_a_copy_of_a_running_survivor_is_rescued)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    PGconn *conn = start_three_placed(s);
    members_expect(c, 0, "*", "flush pause");
    write_keys_and_counters(s);
    cluster_wait_caught_up(c, 1);
    lose_two_folders(c);
    cluster_start_node(c, 3, NULL);
    cluster_wait(c, "node 1 has stepped down", AWAIT_MS, survivor_leads_nothing, NULL);
    char copy[192], output[1024];
    snprintf(copy, sizeof copy, "%s/copy", c->dir);
    static const char script[] = "cp -a \"$0/node-1\" \"$1\" && rm -r \"$1/group-1\"";
    assert_int_equal(program_run(WORDS("sh", "-c", script, c->dir, copy), output, sizeof output), 0);
    expect_wbnode(c, 1, "--rescue", copy, 0, "*Group 1: no folder has its log*keys were written*");
    members_expect(c, 0, "Group 0: node 1 is behind*Group 1: goes on from*Group 2: node 1 is behind*",
        "recover --lost 2 --accept-loss");
    members_expect(c, 0, "*", "flush resume");
    verify_keys_and_counters(s, conn, 1);
    PQfinish(conn);
    s->passed = true;
}

static int leave_netns_and_tear_down(void **state)
{
    netns_leave();
    return scenario_teardown(state);
}

static bool node_1_misses_its_peers(struct cluster *c, void *data)
{
    char output[1024];
    (void)program_wbclient(c, WORDS("recover", "--lost", "2,3", "--dry-run"), output, sizeof output);
    return strstr(output, "so it is not lost") == NULL;
}

/* The dirty key keeps fresh_as_of from advancing. */
TEST_WITH(
    long_a_cut_off_group_is_noticed_although_its_flush_is_paused, scenario_setup, leave_netns_and_tear_down)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    char why[160];
    if (!netns_available(why, sizeof why)) {
        print_message("skipped: %s\n", why);
        skip();
    }
    cluster_start(c, &(struct cluster_options){.groups = "1", .netns = true});
    netns_enter(c->netns);
    members_expect(c, 0, "*", "upgrade go");
    cluster_scale(c, 1);
    members_expect(c, 0, "*", "flush pause");
    members_expect(c, 0, "*", "set dirty 1");
    cluster_cut(c, 1);
    cluster_other_leader(c, 0, 1);
    cluster_wait(c, "node 1 misses its peers", AWAIT_MS, node_1_misses_its_peers, NULL);
    members_expect(c, 4, "*only cut off*", "recover --lost 2,3 --accept-loss");
    s->passed = true;
}

/* ---- Twelve nodes under load ---- */

/* Adds 1 to each counter once, so that any other value in the table was added twice. */
struct adder {
    struct wbcache *cache;
    pthread_t thread;
    atomic_bool stop;
};

static void *adder_run(void *data)
{
    struct adder *a = data;
    for (unsigned id = 0; !atomic_load(&a->stop); id++) {
        (void)add_to_counter(a->cache, id);
    }
    return NULL;
}

struct disaster {
    struct scenario *s;
    PGconn *conn;
    bool gone[NODES + 1];
    uint64_t lost[NODES];
    size_t n_lost;
    uint64_t fresh_as_of_ms[NODES]; /* by group; 0: it has a majority */
    uint64_t versions[KEYS];        /* of the rows */
};

static unsigned group_of_key(const struct scenario *s, uint32_t key)
{
    char name[LEDGER_KEY_BYTES];
    return slot_map_group(
        (struct slot_map){BORN, NODES}, slot_of(bytes_of(name, ledger_key(s->ledger, key, name))));
}

static void note_row_version(void *data, const struct sql_entry *row)
{
    struct disaster *d = data;
    d->versions[ledger_key_number(d->s->ledger, row->key)] = row->version;
}

static void check_rows_are_as_fresh_as_told(struct disaster *d)
{
    assert_true(sql_entries(d->conn, note_row_version, d));
    uint64_t boot_to_wall_ms = clock_wall_ms() - clock_boot_ms();
    for (uint32_t key = 0; key < KEYS; key++) {
        uint64_t missing_ms = ledger_oldest_missing_ms(d->s->ledger, key, d->versions[key]);
        if (missing_ms != 0) { /* 2 ms for the rounding of three clocks */
            assert_true(missing_ms + boot_to_wall_ms + 2 >= d->fresh_as_of_ms[group_of_key(d->s, key)]);
        }
    }
}

static unsigned count_voters_left(
    const struct disaster *d, const struct wbcache_status *status, unsigned group)
{
    struct wbcache_node_ids voters = wbcache_group_nodes(status, group)->voters;
    unsigned left = 0;
    for (size_t i = 0; i < voters.n; i++) {
        if (!d->gone[voters.ids[i]]) {
            left++;
        }
    }
    return left;
}

/* The dry run names exactly the groups that had too few voters left by @before. */
static void check_dry_run(struct disaster *d, const struct wbcache_status *before)
{
    struct wbcache *cache = cluster_open_cache(&d->s->cluster, AWAIT_MS);
    const struct wbcache_recovered_group *named;
    size_t n_named, at = 0;
    assert_int_equal(wbcache_recover(cache, d->lost, d->n_lost, false, &named, &n_named, NULL), WBCACHE_OK);
    for (unsigned group = 0; group < NODES; group++) {
        unsigned left = count_voters_left(d, before, group);
        d->fresh_as_of_ms[group] = 0;
        if (left < 2) {
            assert_true(at < n_named && named[at].group == group && named[at].fresh_as_of_ms != 0);
            assert_int_equal(named[at].survivor_id != 0, left);
            d->fresh_as_of_ms[group] = named[at++].fresh_as_of_ms;
        }
    }
    assert_int_equal(at, n_named);
    wbcache_close(cache);
}

static void await_writes_of_sound_groups(struct disaster *d)
{
    uint64_t gap_ms = 0;
    for (unsigned group = 0; group < NODES; group++) {
        if (d->fresh_as_of_ms[group] == 0) {
            assert_true(load_await(d->s->load, (int)group, WRITES, AWAIT_MS));
            gap_ms = load_gap_ms(d->s->load, group) > gap_ms ? load_gap_ms(d->s->load, group) : gap_ms;
        }
    }
    say("  longest time without a write in the other groups: %" PRIu64 " ms", gap_ms);
    load_watch_gaps(d->s->load);
}

/* Kill the nodes that d->gone has beyond those that are dead, and recover. */
static void strike_and_recover(struct disaster *d, struct wbcache_status *before)
{
    struct cluster *c = &d->s->cluster;
    char ids[64] = "";
    load_watch_gaps(d->s->load);
    d->n_lost = 0;
    for (unsigned node = 1; node <= NODES; node++) {
        if (d->gone[node] && c->pids[node] != 0) {
            assert_int_equal(kill(c->pids[node], SIGKILL), 0);
            snprintf(ids + strlen(ids), sizeof ids - strlen(ids), "%s%u", d->n_lost > 0 ? "," : "", node);
            d->lost[d->n_lost++] = node;
        }
    }
    for (size_t i = 0; i < d->n_lost; i++) {
        cluster_kill(c, (unsigned)d->lost[i]);
    }
    check_dry_run(d, before);
    wbcache_status_free(before);
    check_rows_are_as_fresh_as_told(d);
    await_writes_of_sound_groups(d);
    uint64_t began_ms = clock_boot_ms();
    members_expect(c, 0, "Group *all groups serve*", "recover --lost %s --accept-loss", ids);
    say("  all groups serve after %" PRIu64 " ms", clock_boot_ms() - began_ms);
    assert_true(load_await(d->s->load, -1, WRITES, AWAIT_MS));
    await_writes_of_sound_groups(d);
    expect_wbnode(c, (unsigned)d->lost[0], NULL, NULL, 3, "*GONE*");
    scaling_await_rest(c);
}

static void lose_two_zones_of_first_group(struct disaster *d)
{
    struct wbcache_status *status = cluster_status(&d->s->cluster);
    struct wbcache_node_ids voters = wbcache_group_nodes(status, 0)->voters;
    for (unsigned node = 1; node <= NODES; node++) {
        d->gone[node] = node % ZONES == voters.ids[0] % ZONES || node % ZONES == voters.ids[1] % ZONES;
    }
    strike_and_recover(d, status);
}

static void lose_all_replicas_of_another_group(struct disaster *d)
{
    struct wbcache_status *status = cluster_status(&d->s->cluster);
    for (unsigned group = 1; group < NODES; group++) {
        struct disaster trial = *d;
        struct wbcache_node_ids voters = wbcache_group_nodes(status, group)->voters;
        for (size_t i = 0; i < voters.n; i++) {
            trial.gone[voters.ids[i]] = true;
        }
        if (count_voters_left(&trial, status, 0) >= 2) {
            *d = trial;
            strike_and_recover(d, status);
            return;
        }
    }
    fail_msg("each group shares two nodes with group 0");
}

SCENARIO(long_twelve_nodes_lose_two_zones_and_then_a_whole_group)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(c, &(struct cluster_options){.zones = "6", .settings = {"raft.state_check_ms=500"}});
    cluster_grow(c, NODES);
    cluster_scale(c, NODES);
    struct disaster d = {.s = s, .conn = map_counters(c)};
    s->ledger = ledger_create("key", KEYS);
    ledger_keep_history(s->ledger);
    s->load = load_start(&(struct load_config){.cluster = c->addresses,
        .ledger = s->ledger,
        .groups = NODES,
        .born = BORN,
        .threads = NODES,
        .deadline_ms = AWAIT_MS,
        .writes_per_second = 600});
    assert_true(load_await(s->load, -1, WRITES, AWAIT_MS));
    struct row_watch *rows = row_watch_start(c->database, s->ledger, 50, false);
    static struct adder adder; /* a failure leaves this function while the thread runs */
    adder.cache = cluster_open_cache(c, AWAIT_MS);
    assert_int_equal(pthread_create(&adder.thread, NULL, adder_run, &adder), 0);

    lose_two_zones_of_first_group(&d);
    lose_all_replicas_of_another_group(&d);

    atomic_store(&adder.stop, true);
    assert_int_equal(pthread_join(adder.thread, NULL), 0);
    wbcache_close(adder.cache);
    scenario_stop_load(s);
    for (uint32_t key = 0; key < KEYS; key++) {
        if (d.fresh_as_of_ms[group_of_key(s, key)] != 0) { /* its last write may be lost */
            assert_int_equal(write_one(c, s->ledger, key, AWAIT_MS, NULL, 0), WBCACHE_OK);
        }
    }
    verify_all(c, s->ledger);
    assert_int_equal(sql_number_or_fail(d.conn, "SELECT max(n) FROM counter"), 1);
    assert_int_equal(row_watch_stop(rows).went_back, 0);
    cluster_wait_compared(c);
    PQfinish(d.conn);
    s->passed = true;
}
