/* Which problems the statuses of a cluster with a placement give. Node i is in zone (i - 1) % 3; group g is
 * on the nodes g + 1, g + 2 and g + 3, counted in a circle, and the first of them leads it. */
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "proto/problems/problems.h"
#include "proto/test/test.h"

#define TEXT(literal) ((char *)(uintptr_t)(literal))

enum { NODES = 48, BORN = 3, CLIENT = 0, HELD_MAX = 5 };

static struct world {
    unsigned n;
    struct cluster_nodes list;
    uint64_t voters[LIMIT_GROUPS][3];
    struct world_node {
        bool down;
        Wbrpc__StatusReply status;
        Wbrpc__GroupStatus groups[HELD_MAX], *group_list[HELD_MAX];
        Wbrpc__PeerStatus peers[LIMIT_NODES + 1], *peer_list[LIMIT_NODES];
    } nodes[LIMIT_NODES + 1]; /* by id, and so are their peers */
} w;
static struct placement *const placement = &w.list.placement;

static Wbrpc__GroupStatus *replica(unsigned id, uint32_t group)
{
    return (Wbrpc__GroupStatus *)(uintptr_t)status_reply_group(&w.nodes[id].status, group);
}

/* @group must be higher than those that node @id has. */
static Wbrpc__GroupStatus *give_replica(unsigned id, uint32_t group)
{
    struct world_node *node = &w.nodes[id];
    Wbrpc__GroupStatus *g = &node->groups[node->status.n_groups];
    node->group_list[node->status.n_groups++] = g;
    *g = (Wbrpc__GroupStatus){.group = group, .role = TEXT("follower"), .flush_state = TEXT("off")};
    return g;
}

static void add_group(uint32_t group)
{
    struct replica_set *set = &placement->replica_sets[placement->n_replica_sets++];
    *set = (struct replica_set){.n_voters = 3, .n_nodes = 3, .version = 1, .floor = {1, 1}};
    for (unsigned i = 0; i < 3; i++) {
        w.voters[group][i] = set->nodes[i] = (group + i) % w.n + 1;
        Wbrpc__GroupStatus *g = give_replica(set->nodes[i], group);
        g->role = TEXT(i == 0 ? "leader" : "follower");
        g->ready = i == 0;
        g->leader_id = set->nodes[0];
        g->term = 2;
        g->commit_index = g->applied_index = 50000;
        g->voters = w.voters[group];
        g->n_voters = 3;
    }
}

static void begin(unsigned nodes, uint32_t groups)
{
    memset(&w, 0, sizeof w);
    w.n = nodes;
    for (unsigned id = 1; id <= nodes; id++) {
        struct world_node *node = &w.nodes[id];
        snprintf(cluster_nodes_insert(&w.list, id, "peer:1", "client:1", NULL)->zone, NODE_ZONE_BYTES, "z%u",
            (id - 1) % 3);
        node->status =
            (Wbrpc__StatusReply){.group_count = groups, .groups = node->group_list, .peers = node->peer_list};
        for (unsigned peer = 1; peer <= nodes; peer++) {
            node->peers[peer] = (Wbrpc__PeerStatus){.node_id = peer, .heard = 1};
            if (peer != id) {
                node->peer_list[node->status.n_peers++] = &node->peers[peer];
            }
        }
    }
    w.list.version = 1;
    *placement = (struct placement){.replicas = 3, .born = BORN, .groups_wanted = groups};
    for (uint32_t group = 0; group < groups; group++) {
        add_group(group);
    }
}

static void cut(unsigned a, unsigned b)
{
    w.nodes[a].peers[b].heard = w.nodes[b].peers[a].heard = 0;
}

/* The other nodes of its groups elect no successor. */
static void kill_node(unsigned id)
{
    w.nodes[id].down = true;
    for (unsigned other = 1; other <= w.n; other++) {
        cut(id, other);
    }
}

static void elect(unsigned id, uint32_t group)
{
    replica(id, group)->role = TEXT("leader");
    replica(id, group)->ready = 1;
    replica(id, group)->term++;
}

/* @words: all problems. @pattern, as of the shell: their titles, texts, quotes and advice. */
static void expect(unsigned asker, const char *words, const char *pattern)
{
    struct problems_input in = {.asker_id = asker, .members = &w.list};
    for (unsigned id = 1; id <= w.n; id++) {
        bool answers =
            !w.nodes[id].down && (asker == CLIENT || w.nodes[asker].peers[id].heard || id == asker);
        in.nodes[in.n_nodes++] = (struct problems_node){.id = id,
            .address = "client:1",
            .status = answers ? &w.nodes[id].status : NULL,
            .code = answers ? STATUS_OK : STATUS_UNAVAILABLE};
    }
    struct problems problems;
    problems_find(&in, &problems);
    struct buf found = {0}, texts = {0};
    buf_printf(&found, "%s", "");
    buf_printf(&texts, "%s", "");
    for (size_t i = 0; i < problems.n; i++) {
        const struct problem *p = &problems.items[i];
        buf_printf(&found, "%s%s", i > 0 ? ", " : "", problem_word(p->kind));
        buf_printf(&texts, "%s|%s|%s|%s\n", (char *)p->title.data, (char *)p->text.data,
            (char *)p->quote.data, (char *)p->todo.data);
    }
    if (strcmp((char *)found.data, words) != 0 || fnmatch(pattern, (char *)texts.data, FNM_NOESCAPE) != 0) {
        fail_msg("not %s, %s, but %s:\n%s", words, pattern, (char *)found.data, (char *)texts.data);
    }
    buf_deinit(&found);
    buf_deinit(&texts);
    problems_deinit(&problems);
}

/* As a client sees it, and as the last node does. */
static void expect_both(const char *words, const char *pattern)
{
    expect(CLIENT, words, pattern);
    expect(w.n, words, pattern);
}

TEST(a_dead_node_endangers_only_its_own_groups)
{
    begin(NODES, NODES);
    expect_both("", "");
    kill_node(7);
    expect_both("no-leader, no-answer, no-spare",
        "*missing in group 6|*missing in groups 4, 5, 6.*stop groups 4, 5|*");
    elect(8, 6);
    expect_both("no-answer, no-spare", "node 7 does not answer*stop groups 4, 5, 6|*");
}

TEST(a_group_without_a_majority_or_any_node_is_critical)
{
    begin(NODES, NODES);
    kill_node(7);
    kill_node(8);
    kill_node(9);
    replica(6, 5)->role = TEXT("candidate");
    elect(10, 8);
    expect_both("no-majority, no-majority, no-answer, no-answer, no-answer, no-spare",
        "no node of group 6 answers*Start nodes 7, 8, 9.*voters is missing in groups 5, 7|*");
    give_replica(1, 6); /* a copy that node 1 has yet to delete */
    w.nodes[1].group_list[1] = &w.nodes[1].groups[3];
    w.nodes[1].status.n_groups = 2;
    expect(
        CLIENT, "no-majority, no-majority, no-answer, no-answer, no-answer, no-spare", "no node of group 6*");
}

TEST(a_lost_zone_is_summed_up)
{
    begin(LIMIT_NODES - 2, LIMIT_NODES - 2);
    placement->born = w.n;
    for (unsigned id = 1; id <= w.n; id += 3) {
        kill_node(id);
        elect(id + 1, id - 1);
    }
    expect_both("no-answer, no-spare",
        "42 nodes do not answer, all in zone z0|This concerns all groups.*stop all groups*");
}

TEST(a_node_that_hears_nobody_blames_no_group)
{
    begin(NODES, NODES);
    for (unsigned id = 1; id < NODES; id++) {
        cut(id, NODES);
    }
    expect(NODES, "no-majority, no-answer, no-spare",
        "node 48 hears no majority*47 nodes (1-47) do not answer*");
}

TEST(a_partition_is_one_problem_and_not_one_for_each_link)
{
    begin(NODES, NODES);
    cut(1, 20);
    cut(1, 30);
    expect(CLIENT, "link-cut", "node 1 and nodes 20, 30 do not hear each other*");
    for (unsigned a = 1; a <= 10; a++) {
        for (unsigned b = 20; b <= 30; b++) {
            cut(a, b);
        }
    }
    expect(CLIENT, "link-cut", "21 nodes (1-10, 20-30) do not all hear each other*");
}

TEST(a_move_is_a_problem_only_when_it_lasts)
{
    begin(NODES, NODES);
    placement->replica_sets[20] = (struct replica_set){
        .nodes = {21, 22, 5, 23}, .n_voters = 3, .n_nodes = 4, .moving = true, .floor = {1, 1}};
    give_replica(5, 20)->contact_age_ms = 9000; /* waits for a snapshot */
    Wbrpc__GroupStatus *leader = replica(21, 20);
    leader->change_waits_for = TEXT("behind");
    leader->change_node = 5;
    leader->moving_ms = 60000;
    expect_both("scaling", "*group 20*");
    leader->moving_ms = 360000;
    expect_both(
        "move-stuck, scaling", "the move of group 20 has not ended for 6 min|Node 5 is catching up.*");
    kill_node(5);
    elect(6, 4);
    leader->moving_ms = 2000;
    expect_both("no-answer, no-spare, scaling", "*");
    leader->moving_ms = 11000;
    expect_both("no-answer, move-stuck, no-spare, scaling", "*Group 20 waits for node 5.*");
}

TEST(a_new_group_has_a_moment_for_its_first_election)
{
    begin(NODES, 24);
    placement->groups_wanted = NODES;
    placement->splitting = true;
    w.nodes[1].status.group_count = 25; /* only the leader of group 0 has applied the split */
    expect_both("leader-starting, scaling", "*24 of 48 groups*");
    Wbrpc__GroupStatus *offshoot = give_replica(1, 24);
    expect_both("leader-starting, scaling", "*");
    offshoot->contact_age_ms = 4000;
    expect_both("no-leader, scaling", "a leader is missing in group 24|*");
}

TEST(a_change_of_leaders_is_only_a_note_while_all_voters_answer)
{
    begin(NODES, NODES);
    replica(7, 6)->role = TEXT("follower");
    replica(7, 6)->ready = 0;
    expect_both("leader-starting", "*group 6|*");
    replica(9, 6)->contact_age_ms = 4000;
    expect_both("no-leader", "*group 6|*");
}

TEST(only_the_group_that_splits_next_can_be_stuck)
{
    begin(NODES, 30);
    placement->groups_wanted = NODES;
    replica(6, 5)->split_waits_for = TEXT("its flush is paused");
    expect_both("scaling", "30 of 48 groups*");
    replica(7, 6)->split_waits_for = TEXT("its flush is paused");
    expect_both("split-stuck, scaling", "group 6 cannot split|*|its flush is paused|*");
    placement->paused = true;
    expect_both("scaling", "*`wbclient scale resume`*");
    placement->paused = false;
    replica(7, 6)->split_waits_for = NULL;
    kill_node(9);
    elect(10, 8);
    expect_both("no-answer, split-stuck, no-spare, scaling", "*cannot split|It waits for node 9.*");
}

TEST(a_split_waits_for_disk_space_on_the_nodes_of_its_group)
{
    begin(NODES, 30);
    placement->groups_wanted = NODES;
    w.nodes[9].status.disk_low = 1;
    expect_both(
        "disk-low, split-stuck, scaling", "*It waits for disk space on node 9.*No group goes to node 9*");
}

TEST(a_crowded_zone_is_named_while_its_repair_waits_for_disk_space)
{
    begin(NODES, NODES);
    snprintf(w.list.nodes[0].zone, NODE_ZONE_BYTES, "z1");
    expect_both("scaling", "*");
    w.nodes[4].status.disk_low = 1;
    expect_both("disk-low, scaling, few-zones", "*one zone has a majority*have disk space*");
}

TEST(joining_nodes_are_one_note)
{
    begin(NODES, BORN);
    for (unsigned id = 6; id <= NODES; id++) {
        w.list.nodes[id - 1].state = NODE_JOINING;
        if (id > 30) {
            kill_node(id);
        }
    }
    expect(CLIENT, "scaling, node-change, node-change",
        "*25 nodes (6-30) are joining*18 nodes (31-48) were added*");
}

TEST(the_shape_of_a_cluster_gets_only_notes)
{
    begin(NODES, NODES);
    for (unsigned i = 0; i < NODES; i++) {
        w.list.nodes[i].zone[0] = '\0';
    }
    expect_both("few-zones", "the nodes are in only 1 zone|*stop all groups.*");
    begin(3, 3);
    placement->born = placement->n_replica_sets = placement->groups_wanted = 1;
    for (unsigned id = 1; id <= 3; id++) {
        w.nodes[id].status.group_count = w.nodes[id].status.n_groups = 1;
    }
    expect_both("few-groups", "3 nodes share 1 group|*--groups 3 --dry-run*");
    assert_int_equal(problem_severity(PROBLEM_FEW_ZONES), PROBLEM_NOTE);
    assert_int_equal(problem_severity(PROBLEM_FEW_GROUPS), PROBLEM_NOTE);
}

TEST(the_odd_node_is_found_among_the_nodes_of_its_group)
{
    begin(NODES, NODES);
    replica(12, 10)->checked_index = replica(13, 10)->checked_index = 9;
    replica(13, 10)->differs_from = 11;
    expect_both("replicas-differ", "group 10 at index 9*Node 13 is the odd one*");
}
