/* One group on three nodes grows to six on six under load, and shrinks to three nodes again. A leader is
 * killed in a split, and one in a move. */
#include <stdio.h>
#include <string.h>

#include "cluster-tests/harness/clients/redis_ask.h"
#include "cluster-tests/harness/clients/witnesses.h"
#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/scaling.h"

enum { AWAIT_MS = 90000 };

/* On node 1. Returns whether the transaction has run. */
static bool run_transaction_over_two_slots(struct cluster *c)
{
    char addresses[REDIS_ASK_ADDRESSES_BYTES];
    redis_ask_plain_addresses(c, addresses);
    addresses[strcspn(addresses, ",")] = '\0';
    struct wire wire = {.fd = -1};
    struct reply reply;
    assert_true(wire_open(&wire, addresses));
    assert_true(wire_send(&wire, bytes_from_text("MULTI\r\nSET a 1\r\nSET b 1\r\nEXEC\r\n")));
    for (int i = 0; i < 4; i++) {
        assert_true(wire_receive(&wire, &reply));
    }
    bool ran = reply.children == 2;
    wire_close(&wire);
    return ran;
}

static void look_before_scaling(struct cluster *c)
{
    say("dry runs and refusals change nothing");
    uint64_t version = scaling_list_version(c);
    members_expect(c, 0, "never scaled: 1 group*", "scale");
    members_expect(c, 0,
        "5 splits*6 nodes in 3 zones holds 3 of 6 groups, and leads 1.*12 connections*4 or 8*",
        "scale --groups 6 --dry-run");
    members_expect(c, 0, "{\"ok\":true,*\"splits\":5,*", "scale --groups 6 --dry-run --json");
    members_expect(c, 2, "*usage: scale*", "scale --groups 257");
    members_expect(c, 4, "*not begun to scale*", "scale pause");
    members_expect(c, 4, "*3 replicas need 3 nodes, 2 would be left*", "node remove 3-6");
    members_expect(c, 4, "*there is no node 7*", "node drain 6-7");
    cluster_wait_flush_state(c, 0, "active", AWAIT_MS); /* the flush has asked how many are allowed */
    members_expect(c, 0, "*", "flush connections 64");
    members_expect(c, 4, "*need 206 connections, and PostgreSQL allows 97*", "scale --groups 200");
    assert_true(run_transaction_over_two_slots(c));
    members_expect(c, 4, "*transactions over several slots*127.0.0.1*--force*", "scale --groups 6");
    assert_int_equal(scaling_list_version(c), version);
}

static void grow_to_six_groups(struct cluster *c, struct witnesses *w)
{
    say("the group splits, and no client of a plain port notices");
    members_expect(c, 0, "*OK: 2 groups with 3 replicas on 6 nodes\n", "scale --groups 2 --force");
    witnesses_await(w);
    assert_int_equal(witnesses_plain_failures(w), 0);

    say("while scaling is paused, nothing splits");
    members_expect(c, 0, "*paused*", "scale pause");
    members_expect(c, 4, "*2 of 6 groups*scale resume*", "scale --groups 6");

    say("a drain warns if it empties one of three zones");
    members_expect(c, 0, "OK: node 3 is drained\n", "node drain 3 --no-wait");
    members_expect(c, 0, "*fewer than three zones are left*", "node drain 6 --no-wait");
    members_expect(c, 0, "*", "node undrain 3,6 --no-wait");

    say("a leader dies in the next split");
    scaling_doom_leader(c, "split-applied", false);
    members_expect(c, 0, "*", "scale resume");
    unsigned dead = scaling_await_death(c);
    witnesses_await(w);
    cluster_restart(c, dead);
    c->groups = 6;
    scaling_await_rest(c);
    scaling_await_shares(c, 3);
    witnesses_await(w);
    members_expect(c, 0, "*zone *holds*\n6 *up *voter *yes *127.0.0.3 *3 *3 *", "node list");
    members_expect(c, 0, "*node 1 is a voter*node 6 is a voter*", "ready 1-6");
    members_expect(c, 4, "*never merge*", "scale --groups 3");
}

static void shrink_to_three_nodes(struct cluster *c, struct witnesses *w)
{
    say("three nodes are drained, and a leader dies in a move");
    scaling_doom_leader(c, "voter", false);
    members_expect(c, 0, "*node 2 is drained*node 6 is drained*", "node drain 2,4,6 --no-wait");
    unsigned dead = scaling_await_death(c);
    witnesses_await(w);
    cluster_restart(c, dead);
    members_expect(c, 0, "*node 2 is gone*node 4 is gone*node 6 is gone*", "node remove 2,4,6");
    for (unsigned node = 2; node <= 6; node += 2) {
        cluster_log_wait(c, node, 0, WORDS(" refused reason=GONE"));
    }
    scaling_await_rest(c);
    scaling_await_shares(c, 6);
    witnesses_await(w);
    cluster_wait_compared(c);
}

static void other_commands_reach_all_groups(struct cluster *c)
{
    say("the operator's other commands reach all groups");
    members_expect(c, 0, "*\n5 *", "flush status");
    members_expect(c, 0, "*all equal*", "verify");
    members_expect(c, 0, "*", "quarantine list");
    members_expect(c, 0, "*1,000 *", "export %s/keys.jsonl --prefix scale:", c->dir);
    members_expect(c, 0, "*1,000 *", "import %s/keys.jsonl", c->dir);
}

static void tenth_node_is_added_with_a_range(struct cluster *c)
{
    /* These nodes never start. Their ports are below those that any test is given. */
    members_expect(c, 4, "*127.1.0.1:4, which is in use*",
        "node add 7-13 --peer 127.1.0.1:2 --client 127.1.0.1:4 --redis 127.1.0.3:2");
    members_expect(c, 0, "*each group is on three*nodes 7-13 are joining*",
        "node add 7-13 --peer 127.1.0.1:2 --client 127.1.0.2:2 --redis 127.1.0.3:2 --zone far");
    members_expect(c, 0, "*\n13 *joining *far *0 *127.1.0.1:8 *127.1.0.2:8 *127.1.0.3:8\n*", "node list");
}

static void first_split_asks_for_clients_again(struct cluster *c)
{
    say("a transaction over two slots comes while the first split waits, and its node restarts");
    members_expect(c, 0, "*paused*", "scale pause");
    members_expect(c, 4, "*scale resume*", "scale --groups 2");
    assert_true(run_transaction_over_two_slots(c));
    cluster_restart(c, 1);
    members_expect(c, 0, "*up to date*", "ready 1");
    members_expect(c, 0, "*", "scale resume");
    program_wbclient_wait(c, "status", WORDS("SPLIT STUCK", "several slots"));
    members_expect(c, 4, "*transactions over several slots*127.0.0.1*--force*", "scale --groups 2");
    assert_true(run_transaction_over_two_slots(c));

    say("the split is forced, and the status names the refused client");
    members_expect(c, 0, "*", "scale --groups 2 --force --no-wait");
    cluster_log_wait(c, 1, 0, WORDS(" role group=1 "));
    assert_false(run_transaction_over_two_slots(c));
    program_wbclient_wait(c, "status", WORDS("groups ready: 2/2"));
    members_expect(c, 0, "*CLIENTS REFUSED: node 1 refused 1 request*127.0.0.1*", "status");
}

SCENARIO_DEFAULTS(.elections = true);

SCENARIO(one_group_on_three_nodes_becomes_six_on_six_and_shrinks_to_three_nodes)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    scaling_start(c, "1");
    struct witnesses *w = witnesses_start(s, 6);
    say("nodes 4 to 6 join");
    cluster_grow(c, 6);
    look_before_scaling(c);
    grow_to_six_groups(c, w);
    shrink_to_three_nodes(c, w);
    witnesses_end(w);
    other_commands_reach_all_groups(c);
    s->passed = true;
}

SCENARIO(a_tenth_node_begins_the_placement_and_nodes_start_with_that_list)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    scaling_start(c, "1");
    tenth_node_is_added_with_a_range(c);
    cluster_restart(c, 2);
    members_expect(c, 0, "*up to date*", "ready 2");
    first_split_asks_for_clients_again(c);
    s->passed = true;
}
