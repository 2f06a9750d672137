/* The modes of a cluster, as the real changes of a list go through them. */
#include <stdio.h>

#include "proto/cluster/mode.h"
#include "proto/cluster/placement.h"
#include "proto/test/test.h"

static struct cluster_nodes list, next;
static struct cluster_nodes_group group;
static struct cluster_nodes_view view;
static char why[LIMIT_REFUSAL_BYTES];

/* A healthy cluster of one group, whose @n nodes come from the configuration file. */
static void begin_with_file(unsigned n)
{
    list = (struct cluster_nodes){0};
    group = (struct cluster_nodes_group){.current = true};
    for (unsigned id = 1; id <= n; id++) {
        char peer[32], client[32];
        snprintf(peer, sizeof peer, "host%u:1", id);
        snprintf(client, sizeof client, "host%u:2", id);
        cluster_nodes_insert(&list, id, peer, client, NULL);
        node_ids_add(&group.voters, id);
    }
    view = (struct cluster_nodes_view){
        .answering = group.voters, .able = group.voters, .groups = &group, .group_count = 1};
}

static enum cluster_nodes_verdict change(struct cluster_nodes_change c)
{
    enum cluster_nodes_verdict verdict = cluster_nodes_change(&list, &c, &view, &next, why);
    if (verdict == NODES_CHANGED) {
        list = next;
    }
    return verdict;
}

static const struct cluster_nodes_change add = {NODES_ADD, .id = 20, .peer = "new:1", .client = "new:2"};

TEST(the_first_change_ends_the_file_and_the_first_scale_ends_the_list)
{
    begin_with_file(3);
    assert_int_equal(cluster_mode_of(&list), CLUSTER_MODE_FILE);
    assert_false(cluster_rules(&list)->nodes_from_list);

    assert_int_equal(change(add), NODES_CHANGED);
    assert_int_equal(cluster_mode_of(&list), CLUSTER_MODE_LIST);
    assert_true(cluster_rules(&list)->nodes_from_list && cluster_rules(&list)->serves_old_clients);
    assert_int_equal(change((struct cluster_nodes_change){.action = NODES_PAUSE}), NODES_REFUSED);

    assert_int_equal(change((struct cluster_nodes_change){.action = NODES_SCALE}), NODES_CHANGED);
    assert_int_equal(cluster_mode_of(&list), CLUSTER_MODE_PLACEMENT);
    assert_false(cluster_rules(&list)->serves_old_clients || cluster_rules(&list)->honours_accept_loss);
    assert_int_equal(change((struct cluster_nodes_change){.action = NODES_PAUSE}), NODES_CHANGED);
}

TEST(a_recovery_without_a_placement_holds_scale_back_and_ends_as_a_list)
{
    begin_with_file(3);
    list.version = 7;
    list.placement.born = 1;
    list.placement.replica_sets[0] =
        (struct replica_set){{1, 2}, 2, 2, .moving = true, .floor = {5, 100}, .seeder = 1};
    assert_int_equal(cluster_mode_of(&list), CLUSTER_MODE_RECOVERY);
    assert_true(cluster_rules(&list)->each_node_holds_all && cluster_node_holds(&list, 3, 0));
    assert_int_equal(change((struct cluster_nodes_change){.action = NODES_SCALE}), NODES_NOT_NOW);

    group.applied_index = 101;
    assert_true(placement_advance(&list, &view, &(struct placement_pace){0}, 1, &next));
    assert_int_equal(cluster_mode_of(&next), CLUSTER_MODE_LIST);
}

TEST(only_a_placement_has_room_for_a_tenth_node)
{
    begin_with_file(9);
    assert_int_equal(change(add), NODES_REFUSED);
    assert_int_equal(change((struct cluster_nodes_change){.action = NODES_SCALE}), NODES_CHANGED);
    assert_int_equal(change(add), NODES_CHANGED);
}

TEST(the_number_of_voters_follows_the_nodes_until_the_operator_sets_it)
{
    begin_with_file(4);
    assert_int_equal(cluster_voters_wanted(&list), 3);
    begin_with_file(5);
    assert_int_equal(cluster_voters_wanted(&list), 5);
    assert_int_equal(cluster_up_nodes_min(&list), 3);

    assert_int_equal(change((struct cluster_nodes_change){.action = NODES_SCALE}), NODES_CHANGED);
    assert_int_equal(cluster_voters_wanted(&list), 3);
    assert_int_equal(change((struct cluster_nodes_change){NODES_SCALE, .replicas = 5}), NODES_CHANGED);
    assert_int_equal(cluster_voters_wanted(&list), 5);
    assert_int_equal(cluster_up_nodes_min(&list), 5);
}
