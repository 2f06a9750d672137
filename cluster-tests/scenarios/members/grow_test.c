/* A cluster grows from three nodes to five and shrinks to three others, while clients of both ports write. */
#include <stdio.h>
#include <string.h>

#include "cluster-tests/harness/members.h"

enum { ABSENT_FIRST = 100, ABSENT_NODES = 40, DEADLINE_MS = 30000 };

static bool redis_writer_writes(struct cluster *c, void *data)
{
    struct wbcache_key_state key;
    return wbcache_key_status(data, "redis:0", 7, &key) == WBCACHE_OK && key.present;
}

static FILE *start_redis_writer(struct cluster *c, struct wbcache *cache)
{
    char command[1024];
    struct wbcache_status *status = cluster_status(c);
    assert_non_null(status);
    snprintf(command, sizeof command, "/usr/bin/python3 -B '%s' %s", REDIS_WRITER,
        wbcache_member(status, 2)->redis_address);
    wbcache_status_free(status);
    FILE *writer = popen(command, "we");
    assert_non_null(writer);
    cluster_wait(c, "the Redis client writes", DEADLINE_MS, redis_writer_writes, cache);
    return writer;
}

static void what_cannot_work_is_refused(struct cluster *c)
{
    say("refusals change nothing");
    members_expect(c, 4, "*3 replicas need 3 nodes, 2 would be left*", "node drain 3");
    members_expect(c, 4, "{\"error\":\"INVALID\"*is running*", "node replace 3 4 --json");
    members_expect(c, 4, "*needs --redis*", "node add 4 --peer a:1 --client a:2");
    members_expect(c, 4, "*not in the cluster*", "ready 4");
    members_expect(c, 2, "*usage: node add*", "node add 4 --peer a:1 --client a");
    members_expect(c, 2, "*usage: node drain*", "node drain");
    members_expect(c, 0, "{\"version\":0,*", "node list --json");
    for (unsigned node = 1; node <= 3; node++) {
        assert_true(cluster_log_find(c, node, 0, WORDS("member-change")) < 0);
    }
}

static bool handle_knows_four_nodes(struct cluster *c, void *data)
{
    struct wbcache_status *status;
    bool knows = wbcache_status(data, &status) == WBCACHE_OK && status->n_nodes == 4;
    wbcache_status_free(status);
    return knows;
}

static void more_nodes_come_and_go_than_a_handle_has_places(struct cluster *c, struct wbcache *cache)
{
    say("%d nodes are added and removed in turn", ABSENT_NODES);
    for (unsigned id = ABSENT_FIRST; id < ABSENT_FIRST + ABSENT_NODES; id++) {
        members_add_absent(c, id);
        cluster_wait(c, "the old handle knows the new node", DEADLINE_MS, handle_knows_four_nodes, cache);
        struct wbcache_node_change removal = {.action = WBCACHE_NODE_REMOVE, .id = id};
        assert_int_equal(wbcache_change_node(cache, &removal, NULL), WBCACHE_OK);
    }
    members_await(c, "1 2 3", "");
}

static void grow_to_five(struct scenario *s)
{
    struct cluster *c = &s->cluster;
    say("node 4 joins as a standby, without an election");
    long place = cluster_log_place(c, 1);
    members_join(c, 0);
    members_await(c, "1 2 3", "4");
    assert_true(cluster_log_find(c, 1, place, WORDS(" role=")) < 0);
    members_expect(c, 0, "*\n4 *standby\n*\n0     standby   4 *", "status --all");
    members_expect(c, 0, "*\n4    standby *", "top --count 1 --interval 0.1");
    members_await_writes(s);

    say("node 5 joins, though node 99 was added and never starts");
    members_add_absent(c, 99);
    members_join(c, 0);
    members_expect(c, 0, "*\n5 *up *voter*node 99 was added*", "node list");
    members_expect(c, 0, "*99 is gone*", "node remove 99");
    members_await(c, "1 2 3 4 5", "");
    members_await_writes(s);
}

static void restart_a_node(struct scenario *s)
{
    struct cluster *c = &s->cluster;
    say("no node is ready while a voter is away");
    cluster_stop_node(c, 4);
    members_expect(c, 4, "*not ready: *", "ready 5 --timeout 1");
    say("it comes back at another address");
    struct wbcache_status *status = cluster_status(c);
    assert_non_null(status);
    members_expect(c, 0, "*has the new addresses*", "node move 4 --peer 127.0.0.2%s",
        strchr(wbcache_member(status, 3)->peer_address, ':'));
    wbcache_status_free(status);
    cluster_restart(c, 4);
    members_expect(c, 0, "{\"ok\":true,\"id\":4,\"role\":\"voter\"}\n", "ready 4 --json");
    members_await_writes(s);
}

static void shrink_to_three(struct scenario *s)
{
    struct cluster *c = &s->cluster;
    say("nodes 1 and 2 leave");
    members_expect(c, 0, "*is drained; the voters are 2, 3, 4\n", "node drain 1");
    members_expect(c, 0, "*is up; the voters are 1, 2, 3, 4, 5\n", "node undrain 1");
    members_expect(c, 0, "*is drained*", "node drain 1 --no-wait");
    members_expect(c, 0, "*the voters are 3, 4, 5\n", "node drain 2");
    members_await(c, "3 4 5", "1 2");
    members_await_writes(s);
    for (unsigned node = 1; node <= 2; node++) {
        members_expect(c, 0, "*is gone*", "node remove %u", node);
        members_expect(c, 0, "*\"state\":\"gone\"*", "node remove %u --json", node);
        cluster_log_wait(c, node, 0, WORDS(" refused reason=GONE"));
    }
    members_await(c, "3 4 5", "");
    members_await_writes(s);
}

SCENARIO_DEFAULTS(.rounds = 1, .groups = "3");

SCENARIO(three_nodes_become_five_and_three_again)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    /* Neither a busy machine nor the spreading of leaders may cause an election. */
    cluster_start(c, &(struct cluster_options){.settings = {"raft.spread_stable_ms=0"}});
    members_expect(c, 0, "*", "upgrade go");
    struct wbcache *old = cluster_open_cache(c, DEADLINE_MS);
    FILE *redis_writer = start_redis_writer(c, old);
    members_start_load(s);
    what_cannot_work_is_refused(c);
    more_nodes_come_and_go_than_a_handle_has_places(c, old);
    grow_to_five(s);
    restart_a_node(s);
    shrink_to_three(s);
    assert_int_equal(pclose(redis_writer), 0);

    say("the handle from the start finds the new nodes, and then needs none of the first three");
    struct wbcache_status *status;
    assert_int_equal(wbcache_status(old, &status), WBCACHE_OK);
    assert_int_equal(status->n_nodes, 3);
    wbcache_status_free(status);
    members_verify_load(s);
    cluster_stop_node(c, 3);
    assert_int_equal(wbcache_set(old, "key", 3, "value", 5, NULL), WBCACHE_OK);
    wbcache_close(old);
    for (unsigned node = 1; node <= c->nodes; node++) { /* four of them have stopped with idle clients */
        assert_true(cluster_log_find(c, node, 0, WORDS("Sanitizer")) < 0);
    }
    s->passed = true;
}
