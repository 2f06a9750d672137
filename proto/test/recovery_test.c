/* The rules of a recovery. Nodes 1 to 6 are in the zones a, b, c, a, b, c. Group 0 is on the nodes 1 to 3,
 * and group 1 on the nodes 4 to 6; all logs end at index 100 of term 5. */
#include "proto/cluster/recovery.h"

#include <stdio.h>
#include <string.h>

#include "proto/level.h"
#include "proto/cluster/placement.h"
#include "proto/test/test.h"

enum { NODES = 6, TERM = 5, INDEX = 100, VERSION = 20 };

static struct {
    struct cluster_nodes list;
    struct group_report reports[NODES + 1]; /* by node */
    struct recovery_view view;
    struct recovery plan;
} world;

static int create_world(void **state)
{
    memset(&world, 0, sizeof world);
    struct placement *p = &world.list.placement;
    *p = (struct placement){.replicas = 3, .born = 2, .n_replica_sets = 2, .groups_wanted = 2};
    world.list.version = VERSION;
    world.view = (struct recovery_view){.groups = 2, .cluster_id = {7}, .version_base = 9};
    for (uint32_t id = 1; id <= NODES; id++) {
        char peer[16], client[16];
        snprintf(peer, sizeof peer, "%c:%u", 'a' + (id - 1) % 3, id);
        snprintf(client, sizeof client, "client:%u", id);
        cluster_nodes_insert(&world.list, id, peer, client, NULL);
        uint32_t g = (id - 1) / 3, first = 3 * g + 1;
        p->replica_sets[g] = (struct replica_set){
            .nodes = {first, first + 1, first + 2}, .n_voters = 3, .n_nodes = 3, .floor = {2, 10}};
        world.reports[id] = (struct group_report){.group = g,
            .term = TERM,
            .last = {TERM, INDEX},
            .groups_known = 2,
            .servers = {first, first + 1, first + 2},
            .n_voters = 3,
            .n_servers = 3};
        world.view.nodes[world.view.n_nodes++] = (struct recovery_node){
            .id = id, .able = true, .list_version = VERSION, .held = &world.reports[id], .n_held = 1};
        world.view.fences[g] =
            (struct recovery_fence){.term = TERM, .last_batch = 90, .fresh_as_of_ms = 1000 + g};
    }
    world.reports[1].leader_id = 1;
    world.view.self_id = 1;
    return 0;
}

#define RULE(name) TEST_WITH(name, create_world, NULL)

static struct recovery_node *node_of(uint64_t id)
{
    struct recovery_node *node = world.view.nodes;
    while (node->id != id) {
        node++;
    }
    return node;
}

/* @digits: one for each node. */
static void silence(const char *digits)
{
    for (; *digits != '\0'; digits++) {
        struct recovery_node *node = node_of((uint64_t)(*digits - '0'));
        *node = world.view.nodes[--world.view.n_nodes];
    }
}

static enum cluster_nodes_verdict recover(const char *digits)
{
    struct node_ids lost = {0};
    for (; *digits != '\0'; digits++) {
        node_ids_add(&lost, (uint64_t)(*digits - '0'));
    }
    return recovery_plan(&world.list, &lost, &world.view, &world.plan);
}

static void assert_denied(const char *lost, enum cluster_nodes_verdict verdict, const char *words)
{
    assert_int_equal(recover(lost), verdict);
    assert_non_null(strstr(world.plan.why, words));
}

/* Lose the nodes, and put the plan in force as another node would read it. */
static void lose(const char *digits)
{
    silence(digits);
    assert_int_equal(recover(digits), NODES_CHANGED);
    struct buf encoded = {0};
    cluster_nodes_encode(&world.plan.next, &encoded);
    assert_true(cluster_nodes_decode(buf_bytes(&encoded), &world.list));
    buf_deinit(&encoded);
}

static const struct replica_set *assert_set(uint32_t g, const char *digits)
{
    const struct replica_set *set = &world.list.placement.replica_sets[g];
    char found[LIMIT_REPLICAS + 1] = "";
    for (unsigned i = 0; i < set->n_voters; i++) {
        found[i] = (char)('0' + set->nodes[i]);
    }
    assert_string_equal(found, digits);
    return set;
}

RULE(the_survivor_seeds_a_set_in_three_zones_above_all_that_is_known)
{
    world.view.fences[0].last_batch = UINT64_C(1) << 40;
    world.reports[3].term = 1 << 30;
    lose("45");
    const struct replica_set *set = assert_set(1, "612");
    assert_true(set->seeder == 6 && set->keeps_log && set->moving && set->version == VERSION + 1);
    assert_true(set->floor.term > (1 << 30) + (1 << 21) && set->floor.index > (UINT64_C(257) << 32));
    assert_false(assert_set(0, "123")->moving);
    assert_true(cluster_nodes_is_gone(&world.list, 4) && cluster_nodes_is_gone(&world.list, 5));
    assert_true(world.list.placement.cluster_id[0] == 7 && world.list.placement.version_base == 9);
    assert_true(world.plan.n_groups == 1 && world.plan.groups[0].fresh_as_of_ms == 1001);
    assert_int_equal(world.list.version, VERSION + 1);
}

RULE(without_group_0_the_lowest_node_makes_a_much_later_list)
{
    silence("12");
    world.view.self_id = 4;
    assert_int_equal(recover("12"), NODES_UNCHANGED);
    assert_int_equal(world.plan.ask_id, 3);
    world.view.self_id = 3;
    assert_int_equal(recover("12"), NODES_CHANGED);
    assert_true(recovery_restarts_first_group(&world.plan) && world.plan.next.version > 1 << 20);
}

RULE(a_log_that_is_behind_is_kept_if_the_last_batch_has_a_record)
{
    silence("45");
    world.view.fences[1] =
        (struct recovery_fence){.term = TERM + 1, .last_batch = INDEX + 1, .has_progress = true};
    assert_true(recover("45") == NODES_CHANGED && world.plan.groups[0].keeps_log);
    assert_true(world.plan.groups[0].is_behind);
    world.view.fences[1].last_batch = UINT64_C(1) << 32; /* of a rescue */
    assert_true(recover("45") == NODES_CHANGED && !world.plan.groups[0].keeps_log);
}

RULE(a_log_is_dropped_if_the_fence_row_has_a_later_term_or_batch)
{
    silence("45");
    world.view.fences[1].term = TERM + 1;
    assert_true(recover("45") == NODES_CHANGED && !world.plan.groups[0].keeps_log);
    world.view.fences[1] = (struct recovery_fence){.term = TERM, .last_batch = INDEX + 1};
    assert_true(recover("45") == NODES_CHANGED && !world.plan.groups[0].keeps_log);
    world.view.fences[1].last_batch = INDEX;
    assert_true(recover("45") == NODES_CHANGED && world.plan.groups[0].keeps_log);
}

RULE(a_survivor_that_has_not_applied_a_split_is_told)
{
    const struct recovered_group *origin = &world.plan.groups[0];
    silence("45");
    world.view.groups = 3; /* group 2 is the offshoot of group 0 */
    assert_true(recover("45") == NODES_CHANGED && origin->keeps_log && !origin->may_lack_split);
    world.view.groups = 4; /* group 3 is the offshoot of group 1 */
    world.reports[6].applied_index = INDEX - 1;
    assert_true(recover("45") == NODES_CHANGED && origin->keeps_log && origin->may_lack_split);
    world.reports[6].applied_index = INDEX;
    assert_true(recover("45") == NODES_CHANGED && !origin->keeps_log && !origin->may_lack_split);
    world.reports[6].groups_known = 4;
    assert_true(recover("45") == NODES_CHANGED && origin->keeps_log && !origin->may_lack_split);
}

RULE(a_group_without_survivors_and_an_uncounted_offshoot_begin_empty)
{
    world.view.groups = 4; /* group 2 is the offshoot of group 0, and group 3 that of group 1 */
    lose("456");
    assert_true(world.plan.n_groups == 2 && world.plan.groups[1].group == 3);
    assert_int_equal(world.plan.groups[0].survivor_id, 0);
    const struct replica_set *replica_sets = world.list.placement.replica_sets;
    assert_true(replica_sets[1].seeder != 0 && !replica_sets[1].keeps_log && replica_sets[3].seeder != 0 &&
                !replica_sets[3].keeps_log);
    assert_true(assert_set(2, "123")->seeder == 0 && replica_sets[2].floor.index == 0);
}

RULE(the_best_log_wins_but_not_that_of_a_node_without_a_vote)
{
    world.reports[4].last.index = INDEX + 2;
    node_of(4)->able = false;
    world.reports[5].n_voters = world.reports[6].n_voters = 5;
    world.reports[6].last.index = INDEX + 1;
    lose("");
    assert_int_equal(assert_set(1, "651")->seeder, 6);
}

RULE(a_group_is_recovered_if_its_logs_are_below_the_floor)
{
    world.list.placement.replica_sets[1].floor = (struct log_floor){TERM, INDEX + 1};
    lose("4");
    assert_int_equal(world.plan.groups[0].group, 1);
}

RULE(a_repeated_recovery_changes_nothing_unless_the_seeder_is_lost_too)
{
    lose("45");
    struct log_floor first = world.list.placement.replica_sets[1].floor;
    assert_int_equal(recover("45"), NODES_UNCHANGED);
    lose("6");
    assert_true(log_floor_is_below(first, world.list.placement.replica_sets[1].floor));
    assert_false(world.list.placement.replica_sets[1].keeps_log);
}

RULE(a_split_at_the_end_of_the_survivors_log_makes_a_recovered_offshoot)
{
    world.list.placement.replica_sets[2] = world.list.placement.replica_sets[0];
    world.list.placement.n_replica_sets = world.view.groups = 3;
    world.list.placement.replica_sets[2].floor.index = 0;
    lose("45");
    placement_count_offshoot(&world.list);
    const struct replica_set *replica_sets = world.list.placement.replica_sets;
    assert_true(replica_sets[3].seeder == 6 && replica_sets[3].floor.index == replica_sets[1].floor.index);
}

RULE(what_is_unsafe_or_needless_is_refused)
{
    assert_denied("4", NODES_REFUSED, "node 4 is running");
    assert_denied("9", NODES_REFUSED, "there is no node 9");
    silence("4");
    assert_denied("4", NODES_REFUSED, "every group has a majority");
    silence("53");
    assert_denied("4", NODES_REFUSED, "from node 5:");
    assert_int_equal(recover("45"), NODES_CHANGED); /* node 3 does not matter */
    world.view.fences[1].use = RECOVERY_FENCE_WATCHED;
    assert_denied("45", NODES_NOT_NOW, "group 1 must not write to PostgreSQL");
    world.view.fences[1].use = RECOVERY_FENCE_IN_USE;
    assert_denied("45", NODES_REFUSED, "group 1 still writes to PostgreSQL");
    world.reports[1].leader_id = 0;
    assert_denied("45", NODES_NOT_NOW, "group 0 is electing");
    node_of(2)->is_fresh = true;
    assert_denied("45", NODES_NOT_NOW, "node 2 has just connected");
    node_of(2)->list_version++;
    assert_denied("45", NODES_NOT_NOW, "has just changed");
    silence("26");
    assert_denied("2345", NODES_REFUSED, "from node 6:");
    assert_denied("25", NODES_REFUSED, "from node 3,4,6:");
    assert_denied("23456", NODES_REFUSED, "only cut off");
    world.view.fences[1].use = RECOVERY_FENCE_SILENT;
    assert_denied("23456", NODES_REFUSED, "only one node");
    node_of(1)->able = false;
    assert_denied("23456", NODES_REFUSED, "no node that answers has kept");
}

/* ---- Without a placement: one group, whose voters are the nodes 1 to 3 ---- */

static void unplace_world(void)
{
    memset(&world.list.placement, 0, sizeof world.list.placement);
    world.view.born = world.view.groups = 1;
    world.view.level = LEVEL_RECOVERY;
    world.reports[1].leader_id = 0;
    for (uint32_t id = 4; id <= NODES; id++) {
        world.reports[id] = world.reports[1];
        world.list.nodes[id - 1].voter = false;
    }
}

static void keep_only_the_file(void)
{
    unplace_world();
    world.list.n_nodes = world.view.n_nodes = 3;
    world.list.version = 0;
    for (uint32_t id = 1; id <= 3; id++) {
        node_of(id)->list_version = 0;
    }
}

RULE(nodes_from_a_file_get_replica_sets_until_the_group_is_above_its_floor)
{
    keep_only_the_file();
    node_of(1)->able = false;
    assert_true(recover("") == NODES_UNCHANGED && world.plan.ask_id == 2);
    world.view.self_id = 3;
    lose("2");
    const struct replica_set *set = assert_set(0, "31");
    assert_true(set->seeder == 3 && set->keeps_log && world.list.placement.cluster_id[0] == 7);
    assert_true(cluster_nodes_are_recovering(&world.list) && !cluster_nodes_are_placed(&world.list));

    static struct cluster_nodes next;
    struct cluster_nodes_group group = {.applied_index = set->floor.index};
    const struct cluster_nodes_view view = {.groups = &group, .group_count = 1};
    assert_true(cluster_nodes_in_transition(&world.list));
    assert_false(cluster_nodes_advance(&world.list, &view, &next));
    group.applied_index++;
    assert_true(cluster_nodes_advance(&world.list, &view, &next));
    assert_false(cluster_nodes_in_transition(&next) || cluster_nodes_are_placed(&next));
}

RULE(a_standby_can_be_the_survivor_and_takes_a_lost_vote)
{
    unplace_world();
    world.reports[5].last.index++;
    lose("23");
    assert_int_equal(assert_set(0, "516")->seeder, 5);
    uint64_t voters[LIMIT_NODES];
    assert_int_equal(cluster_nodes_target_voters(&world.list, voters), 3);

    static struct cluster_nodes next;
    char why[LIMIT_REFUSAL_BYTES];
    assert_int_equal(cluster_nodes_change(&world.list, &(struct cluster_nodes_change){.action = NODES_SCALE},
                         &(struct cluster_nodes_view){.group_count = 1}, &next, why),
        NODES_NOT_NOW);
}

RULE(what_a_cluster_without_a_placement_cannot_recover_from_is_refused)
{
    keep_only_the_file();
    node_of(1)->able = node_of(2)->able = false;
    world.view.self_id = 3;
    assert_int_equal(recover(""), NODES_CHANGED);
    world.reports[3].servers[1] = 7;
    assert_denied("", NODES_REFUSED, "the file of node 3 lacks the section of node 7");
    world.view.groups = 2;
    assert_denied("", NODES_REFUSED, "the cluster was scaled");
    world.view.level = LEVEL_NODES;
    assert_denied("", NODES_REFUSED, "feature level 5");
    world.view.old_id = 2;
    assert_denied("", NODES_REFUSED, "node 2 runs a release before 0.4");
}
