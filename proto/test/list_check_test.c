/* Each rule of list_check.h, broken in a list that otherwise keeps them all. That the real changes keep the
 * rules is shown by every other test that makes a list. */
#include "proto/cluster/list_check.h"

#include <string.h>

#include "proto/test/test.h"

static struct cluster_nodes before, next;
static struct replica_set *const origin = &next.placement.replica_sets[0];
static struct replica_set *const offshoot = &next.placement.replica_sets[1];

/* Make `next` the present list, and prepare an unchanged next one. */
static void accept_next(void)
{
    before = next;
    next.version++;
}

/* Nodes 1 to 4 are UP, node 5 is JOINING, node 6 is gone. The one group has settled on nodes 1, 2 and 3. */
static int setup(void **state)
{
    next =
        (struct cluster_nodes){.version = 10, .placement = {.replicas = 3, .born = 1, .n_replica_sets = 1}};
    for (uint64_t id = 1; id <= 6; id++) {
        cluster_nodes_insert(&next, id, "host:1", "host:2", NULL);
    }
    cluster_nodes_erase(&next, 6);
    next.nodes[4].state = NODE_JOINING;
    next.nodes[4].voter = false;
    *origin = (struct replica_set){{1, 2, 3}, 3, 3, .version = 5, .floor = {2, 50}};
    accept_next();
    return 0;
}

#define LIST_TEST(name) TEST_WITH(name, setup, NULL)

static void assert_allowed(void)
{
    assert_null(list_broken_step(&before, &next, LIST_STEP_ORDINARY));
    accept_next();
}

/* Also takes the change back. */
static void assert_breaks(const char *words)
{
    const char *broken = list_broken_step(&before, &next, LIST_STEP_ORDINARY);
    if (broken == NULL || strstr(broken, words) == NULL) {
        fail_msg("expected \"%s\", got \"%s\"", words, broken != NULL ? broken : "nothing");
    }
    next = before;
    next.version++;
}

/* Node @id takes the place of node 3. */
static void begin_move_to(uint32_t id)
{
    *origin = (struct replica_set){{1, 2, id, 3}, 3, 4, true, next.version, .floor = origin->floor};
}

static void count_offshoot(void)
{
    next.placement.n_replica_sets = 2;
    *offshoot = *origin;
    offshoot->moving = true;
    offshoot->floor = (struct log_floor){0, 0};
}

LIST_TEST(a_list_keeps_its_invariants)
{
    next.nodes[1].id = 1;
    assert_breaks("ascend");
    next.nodes[0].state = NODE_DRAINED;
    assert_breaks("only an UP node");
    next.gone[0] = 4;
    assert_breaks("not listed");
    next.placement.n_replica_sets = 0;
    assert_breaks("from `born`");
    origin->n_voters = 0;
    assert_breaks("has a voter");
    origin->nodes[2] = 1;
    assert_breaks("names a node once");
    origin->n_voters = 2;
    assert_breaks("is moving");
    origin->floor.index = 0;
    assert_breaks("has an index");
    origin->version = next.version + 1;
    assert_breaks("not newer");
}

LIST_TEST(versions_and_modes_only_go_on)
{
    next.version--;
    assert_breaks("version");
    next.version++;
    assert_null(list_broken_step(&before, &next, LIST_STEP_RECOVERY));
    assert_breaks("version");
    memset(&next.placement, 0, sizeof next.placement);
    assert_breaks("mode");
}

LIST_TEST(nodes_come_and_go_along_the_arrows)
{
    cluster_nodes_insert(&next, 7, "host:1", "host:2", NULL);
    assert_breaks("is JOINING");
    next.nodes[4].state = NODE_DRAINED;
    assert_breaks("arrow");
    next.n_nodes--;
    assert_breaks("remembered");
    next.n_gone = 0;
    next.nodes[next.n_nodes++] = (struct cluster_node){.id = 6, .state = NODE_JOINING};
    assert_breaks("never used");
}

LIST_TEST(a_node_keeps_its_replica_until_a_move_ends_with_a_floor)
{
    *origin = (struct replica_set){{1, 2, 4}, 3, 3, true, next.version, .floor = origin->floor};
    assert_breaks("loses its replica");
    begin_move_to(5);
    assert_breaks("new voter is UP");
    begin_move_to(4);
    origin->version--;
    assert_breaks("begins a move");
    begin_move_to(4);
    assert_allowed();

    origin->n_nodes = 3;
    assert_breaks("loses its replica");
    *origin = (struct replica_set){{1, 2, 4}, 3, 3, .floor = {1, 90}};
    assert_breaks("never falls");
    *origin = (struct replica_set){{1, 2, 4}, 3, 3, .floor = {2, 90}};
    assert_allowed();
}

LIST_TEST(the_first_placement_drops_no_replica)
{
    memset(&before.placement, 0, sizeof before.placement);
    assert_breaks("first placement");
}

LIST_TEST(an_offshoot_begins_and_settles_on_the_nodes_of_its_origin)
{
    count_offshoot();
    offshoot->nodes[2] = 4;
    assert_breaks("nodes of its origin");
    begin_move_to(4);
    next.placement.splitting = true;
    assert_breaks("not asked to split");
    count_offshoot();
    assert_allowed();

    next.placement.n_replica_sets = 1;
    assert_breaks("never merge");
    offshoot->moving = false;
    assert_breaks("ends with a floor");
    begin_move_to(4);
    assert_allowed();
    *origin = (struct replica_set){{1, 2, 4}, 3, 3, .floor = {2, 90}};
    assert_breaks("offshoot has settled");
}

LIST_TEST(only_a_recovery_puts_a_group_on_other_nodes_at_once)
{
    *origin = (struct replica_set){{3, 4}, 2, 2, true, next.version, .floor = {1, 900}, .seeder = 3};
    assert_string_equal(list_broken_step(&before, &next, LIST_STEP_RECOVERY), "a floor never falls");
    origin->floor.term = 9;
    assert_null(list_broken_step(&before, &next, LIST_STEP_RECOVERY));
    assert_breaks("loses its replica");
}

LIST_TEST(a_list_that_arrives_broken_aborts_nothing)
{
    before.placement.replica_sets[0].version = origin->version = 99;
    assert_non_null(list_broken_step(&before, &next, LIST_STEP_ORDINARY));
    list_check_step(&before, &next, LIST_STEP_ORDINARY);
}
