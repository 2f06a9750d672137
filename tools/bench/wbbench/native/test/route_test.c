#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/test/test.h"
#include "tools/bench/wbbench/native/route.h"

static struct route route;

/* Teach the route @group_count groups on nodes a:1, b:1, c:1 with ids 1 to 3; @leaders are ids. */
static bool learn(uint32_t group_count, const uint64_t *leaders, size_t n)
{
    Wbrpc__Node nodes[3];
    Wbrpc__Node *node_list[3];
    Wbrpc__GroupLeader groups[8];
    Wbrpc__GroupLeader *group_list[8];
    static const char *const names[] = {"a:1", "b:1", "c:1"};
    for (size_t i = 0; i < 3; i++) {
        wbrpc__node__init(&nodes[i]);
        nodes[i].id = i + 1;
        nodes[i].client_address = (char *)(uintptr_t)names[i];
        node_list[i] = &nodes[i];
    }
    for (size_t i = 0; i < n; i++) {
        wbrpc__group_leader__init(&groups[i]);
        groups[i].group = (uint32_t)i;
        groups[i].leader_id = leaders[i];
        group_list[i] = &groups[i];
    }
    Wbrpc__TopologyReply reply = WBRPC__TOPOLOGY_REPLY__INIT;
    reply.group_count = group_count;
    reply.n_nodes = 3;
    reply.nodes = node_list;
    reply.n_groups = n;
    reply.groups = group_list;
    return route_learn(&route, &reply);
}

TEST(takes_a_list_of_nodes_and_each_once)
{
    assert_true(route_init(&route, "a:1,b:1,,a:1,"));
    assert_int_equal(route.nodes.n, 2);
    assert_string_equal(route.nodes.addresses[1], "b:1");
    assert_false(route_init(&route, ""));
    assert_false(route_init(&route, ",,"));
    char many[(LIMIT_NODES + 1) * 8] = "";
    for (unsigned i = 0; i <= LIMIT_NODES; i++) {
        snprintf(many + strlen(many), sizeof many - strlen(many), "h:%u,", i + 1);
        assert_int_equal(route_init(&route, many), i < LIMIT_NODES);
    }
}

TEST(learns_leaders_and_new_nodes)
{
    assert_true(route_init(&route, "b:1"));
    assert_true(learn(3, (const uint64_t[]){1, 2, 3}, 3));
    assert_string_equal(route.nodes.addresses[route.leaders[0]], "a:1");
    assert_int_equal(route.leaders[1], 0);
    assert_string_equal(route.nodes.addresses[route.leaders[2]], "c:1");
    assert_int_equal(route.nodes.n, 3);
}

TEST(an_unknown_leader_does_not_erase_a_known_one)
{
    assert_true(route_init(&route, "a:1"));
    assert_true(learn(3, (const uint64_t[]){1, 2, 3}, 3));
    int known = route.leaders[1];
    assert_true(learn(3, (const uint64_t[]){1, 0, 3}, 3));
    assert_int_equal(route.leaders[1], known);
}

TEST(a_node_that_is_gone_leads_nothing)
{
    assert_true(route_init(&route, "a:1,b:1"));
    assert_true(learn(3, (const uint64_t[]){1, 2, 1}, 3));
    route_forget_node(&route, 0);
    assert_int_equal(route.leaders[0], ROUTE_NONE);
    assert_int_equal(route.leaders[1], 1);
    assert_int_equal(route.leaders[2], ROUTE_NONE);
}

TEST(nonsense_is_refused)
{
    assert_true(route_init(&route, "a:1"));
    assert_false(learn(0, NULL, 0));
    assert_false(learn(LIMIT_GROUPS + 1, NULL, 0));
    /* A leader of a group beyond the count is skipped. */
    assert_true(learn(2, (const uint64_t[]){1, 1, 1}, 3));
    assert_int_equal(route.leaders[2], ROUTE_NONE);
    assert_false(learn(3, NULL, 0)); /* the count at birth never changes */
    assert_int_equal(node_list_add(&route.nodes, bytes_of("x\0y", 3)), ROUTE_NONE);
    assert_int_equal(node_list_add(&route.nodes, bytes_of(NULL, 0)), ROUTE_NONE);
}

TEST(keys_map_to_groups_by_their_slots)
{
    assert_true(route_init(&route, "a:1"));
    assert_true(learn(3, NULL, 0));
    /* Slot of "123456789" is 12739 (the check value of CRC16/XMODEM, 0x31c3): the last third of 16384. */
    assert_int_equal(route_group(&route, bytes_from_text("123456789")), 2);
    assert_int_equal(route_group(&route, bytes_from_text("{123456789}x")), 2);
}

TEST(group_that_splits_off_begins_at_the_leader_of_its_parent)
{
    assert_true(route_init(&route, "a:1"));
    assert_true(learn(3, (const uint64_t[]){1, 1, 2}, 3));
    route_grow(&route, 6);
    assert_int_equal(route.leaders[5], route.leaders[2]);
    assert_int_not_equal(route.leaders[5], route.leaders[4]);
    assert_int_equal(route_group(&route, bytes_from_text("a")), 5); /* slot 15495 */
    assert_true(learn(3, NULL, 0));                                 /* from a node that lags */
    assert_int_equal(route.group_count, 6);
}
