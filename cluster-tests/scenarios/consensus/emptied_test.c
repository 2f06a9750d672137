/* A node whose data folder was emptied has no vote until it is up to date, so nothing acknowledged is lost.
 * A majority of emptied nodes is refused, and --accept-loss is a way out. */
#include "cluster-tests/harness/scenario.h"

#include <signal.h>
#include <stdio.h>

#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/verify.h"

enum {
    KEYS = 60,
    ORDERS = 6,
    AWAIT_MS = 60000,
    REFUSAL_MS = 1000, /* more than an election takes */
    WRITES = 200,      /* in each group: more than the log keeps */
    VALUE_BYTES = 4096,
    KILL_TRIES = 30,
};

/* Nothing is flushed unasked: PostgreSQL would hide a loss. */
#define NO_FLUSH "flush.age_ms=3600000"

static void expect_no_service(struct scenario *s, uint32_t key)
{
    struct cluster *c = &s->cluster;
    int written = write_one(c, s->ledger, key, REFUSAL_MS, NULL, 0);
    int read = read_one(c, s->ledger, key, REFUSAL_MS, NULL);
    say("  a write ends with %s, a read with %s", wbcache_code_name(written), wbcache_code_name(read));
    assert_true(written != WBCACHE_OK && read != WBCACHE_OK && read != WBCACHE_NOT_FOUND);
    struct wbcache_status *status = cluster_status(c);
    for (unsigned group = 0; status != NULL && group < c->groups; group++) {
        assert_null(cluster_leader_of(status, group, NULL));
    }
    wbcache_status_free(status);
}

/* ---- The only other copy is on a node that is down ---- */

static void lose_one_of_two_copies(struct scenario *s, uint32_t first_key, const unsigned order[3])
{
    struct cluster *c = &s->cluster;
    say("node 3 misses writes, node 2 loses them; they start in the order %u, %u, %u", order[0], order[1],
        order[2]);
    cluster_kill(c, 3);
    for (uint32_t key = first_key; key < first_key + KEYS; key++) {
        assert_int_equal(write_one(c, s->ledger, key, AWAIT_MS, NULL, 0), WBCACHE_OK);
    }
    cluster_kill(c, 1);
    cluster_kill(c, 2);
    cluster_empty_folder(c, 2);
    long place = cluster_log_place(c, 2);
    cluster_start_node(c, order[0], NULL);
    cluster_start_node(c, order[1], NULL);
    if (order[2] == 2) {
        verify_cache(c, s->ledger);
    } else {
        expect_no_service(s, first_key);
        const char *awaited = order[2] == 1 ? "no answer from node 1" : "no answer from node 3";
        cluster_log_wait(c, 2, place, WORDS(" no-vote ", "its data folder was emptied", awaited));
        program_wbclient_wait(c, "status",
            WORDS("NO MAJORITY", "node 2 is catching-up", order[2] == 1 ? "Start node 1." : "Start node 3."));
    }
    cluster_start_again(c, NULL);
    cluster_log_wait(c, 2, place, WORDS(" voter ", "reason=caught-up"));
    cluster_wait_compared(c);
    verify_cache(c, s->ledger);
}

SCENARIO_DEFAULTS(.rounds = 1, .groups = "3", .elections = true);

SCENARIO(no_order_of_starts_loses_a_write)
{
    static const unsigned orders[ORDERS][3] = {
        {2, 3, 1}, {3, 2, 1}, {1, 2, 3}, {2, 1, 3}, {1, 3, 2}, {3, 1, 2}};
    struct scenario *s = *state;
    cluster_start(&s->cluster, &(struct cluster_options){.settings = {NO_FLUSH, "raft.state_check_ms=200"}});
    s->ledger = ledger_create("order", ORDERS * KEYS);
    for (unsigned i = 0; i < ORDERS; i++) {
        lose_one_of_two_copies(s, i * KEYS, orders[i]);
    }
    verify_all(&s->cluster, s->ledger);
    s->passed = true;
}

/* ---- Under load ---- */

/* Returns, with the earlier end of its log, as soon as @node has received the first snapshot. */
static long restart_emptied(struct cluster *c, unsigned node)
{
    cluster_kill(c, node);
    cluster_empty_folder(c, node);
    long place = cluster_log_place(c, node);
    cluster_start_node(c, node, &(struct cluster_options){.no_wait = true});
    cluster_log_wait(c, node, place, WORDS(" restored "));
    return place;
}

/* Returns false if @node had caught up before the signal came. */
static bool kill_while_catching_up(struct cluster *c, unsigned node)
{
    long place = restart_emptied(c, node);
    assert_true(c->pids[node] > 0);
    kill(c->pids[node], SIGKILL); /* sooner than the tool would */
    cluster_kill(c, node);
    long killed = cluster_log_place(c, node);
    cluster_start_again(c, NULL);
    return cluster_log_find(c, node, place, WORDS(" voter ", "reason=caught-up")) > killed;
}

/* Stop another node, so that every write needs @node. Returns that one, which then leads nothing. */
static unsigned rely_on(struct scenario *s, unsigned node)
{
    struct cluster *c = &s->cluster;
    cluster_wait_standing(c, node, "voter");
    unsigned other = 1 + (node + scenario_random(s, 2)) % c->nodes;
    say("  node %u votes again; node %u is stopped", node, other);
    cluster_stop_node(c, other);
    assert_true(load_await(s->load, -1, WRITES, AWAIT_MS));
    cluster_start_node(c, other, NULL);
    cluster_wait_compared(c);
    return other;
}

SCENARIO(an_emptied_node_catches_up_under_load)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(
        c, &(struct cluster_options){.settings = {NO_FLUSH, "raft.state_check_ms=200",
                                         "raft.snapshot_log_bytes=262144", "raft.snapshot_trailing=64"}});
    s->ledger = ledger_create("load", KEYS);
    struct ledger *early = ledger_create("early", KEYS); /* never overwritten: only snapshots have them */
    write_each(c, early, AWAIT_MS);
    s->load = load_start(&(struct load_config){.cluster = c->addresses,
        .ledger = s->ledger,
        .groups = c->groups,
        .value_bytes = VALUE_BYTES,
        .deadline_ms = AWAIT_MS,
        .writes_per_second = load_rate(900)});
    assert_true(load_await(s->load, -1, 2 * (uint64_t)WRITES, AWAIT_MS));
    for (unsigned round = 0; round < s->options.rounds; round++) {
        unsigned node = cluster_leader(c, 0);
        say("node %u, leader of group 0, is emptied", node);
        restart_emptied(c, node);
        node = rely_on(s, node);
        say("node %u, a follower, is emptied", node);
        restart_emptied(c, node);
        node = rely_on(s, node);
        say("node %u is emptied, and killed while it catches up", node);
        for (unsigned tries = 1; !kill_while_catching_up(c, node); tries++) {
            assert_true(tries < KILL_TRIES);
        }
        rely_on(s, node);
    }
    scenario_stop_load(s);
    assert_int_equal(ledger_totals(s->ledger).unknown + ledger_totals(s->ledger).refused, 0);
    verify_all(c, early);
    verify_all(c, s->ledger);
    ledger_destroy(early);
    s->passed = true;
}

/* ---- A majority ---- */

SCENARIO(an_emptied_majority_is_refused_until_the_loss_is_accepted)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(c, &(struct cluster_options){.settings = {NO_FLUSH}});
    s->ledger = ledger_create("majority", KEYS);
    write_each(c, s->ledger, AWAIT_MS);
    verify_all(c, s->ledger);
    write_each(c, s->ledger, AWAIT_MS);
    cluster_wait_caught_up(c, 1);

    say("nodes 2 and 3 are emptied; node 1 has writes that PostgreSQL lacks");
    for (unsigned node = 2; node <= 3; node++) {
        cluster_kill(c, node);
        cluster_empty_folder(c, node);
    }
    cluster_start_again(c, &(struct cluster_options){.no_wait = true});
    for (unsigned node = 1; node <= 3; node++) {
        cluster_log_wait(
            c, node, 0, WORDS(" majority-emptied ", "node 2", "node 3", "docs/operate/recovery.md"));
    }
    program_wbclient_wait(c, "status", WORDS("MAJORITY EMPTIED", "Emptied: nodes 2, 3", "recover --dry-run"));
    expect_no_service(s, 0);

    say("they are started with --accept-loss, and all is flushed");
    cluster_stop_node(c, 2);
    cluster_stop_node(c, 3);
    cluster_start_again(c, &(struct cluster_options){.accept_loss = true});
    assert_true(cluster_log_find(c, 2, 0, WORDS(" loss-accepted ")) >= 0 ||
                cluster_log_find(c, 3, 0, WORDS(" loss-accepted ")) >= 0);
    char output[4096];
    program_wbclient_or_fail(c, WORDS("flush"), output, sizeof output);

    say("a new cluster adopts the database");
    for (unsigned node = 1; node <= 3; node++) {
        cluster_stop_node(c, node);
        cluster_empty_folder(c, node);
    }
    cluster_start_again(c, &(struct cluster_options){.adopt = true});
    verify_all(c, s->ledger);
    write_each(c, s->ledger, AWAIT_MS);
    verify_all(c, s->ledger);
    s->passed = true;
}

/* ---- An older copy that is noticed too late ---- */

static void run_in_cluster_folder(const struct cluster *c, const char *command)
{
    char output[1024];
    assert_int_equal(
        program_run(WORDS("sh", "-ec", "cd \"$0\"; eval \"$1\"", c->dir, command), output, sizeof output), 0);
}

SCENARIO(a_node_that_was_cut_off_reports_the_writes_that_an_older_copy_has_lost)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    /* No election may raise the term between the copy and the writes. */
    cluster_start(c, &(struct cluster_options){.groups = "1",
                         .settings = {NO_FLUSH, "raft.spread_stable_ms=0", "raft.election_timeout_ms=1000"}});
    unsigned leader = cluster_leader(c, 0), restored = 1 + leader % 3, absent = 1 + restored % 3;
    cluster_pause(c, restored);
    char command[64];
    snprintf(command, sizeof command, "cp -a node-%u copy", restored);
    run_in_cluster_folder(c, command);
    kill(c->pids[absent], SIGKILL);
    kill(c->pids[restored], SIGCONT);
    cluster_kill(c, absent);
    s->ledger = ledger_create("lost", KEYS);
    write_each(c, s->ledger, AWAIT_MS);

    say("node %u is put back, and elects a leader with node %u", restored, absent);
    cluster_pause(c, leader);
    cluster_kill(c, restored);
    snprintf(command, sizeof command, "rm -r node-%u; mv copy node-%u", restored, restored);
    run_in_cluster_folder(c, command);
    cluster_start_node(c, restored, NULL);
    cluster_start_node(c, absent, NULL);
    cluster_other_leader(c, 0, leader);
    cluster_resume(c, leader);
    cluster_log_wait(c, leader, 0, WORDS(" writes-in-doubt ", "Start this node again"));
    cluster_restart(c, leader);
    program_wbclient_wait(c, "status", WORDS("WRITES IN DOUBT"));
    s->passed = true;
}
