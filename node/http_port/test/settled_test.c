/* The probes /settled and /caught-up, as node 1 answers them. Node 2 leads both groups. */
#include "node/http_port/settled.h"
#include "proto/test/test.h"

#define TEXT(literal) ((char *)(uintptr_t)(literal))

enum { GROUPS = 2, NODES_MAX = 5, LEADER = 1, TICK_MS = 1000 };

struct cluster {
    struct cluster_nodes list;
    struct settled settled;
    struct settled_view view;
    uint64_t ids[NODES_MAX];
    Wbrpc__StatusReply statuses[NODES_MAX];
    Wbrpc__GroupStatus replicas[NODES_MAX][GROUPS], *pointers[NODES_MAX][GROUPS];
};

static void tick(struct cluster *c)
{
    c->view.now_ms += TICK_MS;
    settled_tick(&c->settled, &c->view);
}

/* The node answers, and is at @index in all groups: a follower knows of no higher commit index. */
static void hear(struct cluster *c, unsigned node, uint64_t index)
{
    for (unsigned g = 0; g < GROUPS; g++) {
        c->replicas[node][g].commit_index = c->replicas[node][g].applied_index = index;
    }
    c->view.nodes[node] = (struct settled_node){&c->statuses[node], c->view.now_ms};
}

static void run_round(struct cluster *c, uint64_t leader_index, uint64_t follower_index)
{
    tick(c);
    for (unsigned i = 0; i < c->list.n_nodes; i++) {
        hear(c, i, i == LEADER ? leader_index : follower_index);
    }
}

/* Nothing has been heard yet. The nodes with the lowest ids vote. */
static void start(struct cluster *c, unsigned nodes, unsigned voters)
{
    *c = (struct cluster){.view = {.list = &c->list, .group_count = GROUPS}};
    for (unsigned i = 0; i < nodes; i++) {
        c->ids[i] = i + 1;
        cluster_nodes_insert(&c->list, i + 1, "a:1", "a:2", NULL)->voter = i < voters;
        c->statuses[i] =
            (Wbrpc__StatusReply){.standing = TEXT("voter"), .groups = c->pointers[i], .n_groups = GROUPS};
        for (unsigned g = 0; g < GROUPS; g++) {
            c->pointers[i][g] = &c->replicas[i][g];
            c->replicas[i][g] = (Wbrpc__GroupStatus){.group = g,
                .ready = i == LEADER,
                .leader_id = 2,
                .term = 5,
                .voters = c->ids,
                .n_voters = voters};
        }
    }
}

/* @reason "": the check passes. */
static void assert_check(const struct cluster *c, __typeof__(settled_check) *check, const char *reason)
{
    struct buf why = {0};
    bool passes = check(&c->settled, &c->view, &why);
    assert_string_equal(passes ? "" : (const char *)why.data, reason);
    buf_deinit(&why);
}

static void assert_reason(const struct cluster *c, const char *reason)
{
    assert_check(c, settled_check, reason);
}

static void start_settled(struct cluster *c, unsigned nodes, unsigned voters)
{
    start(c, nodes, voters);
    run_round(c, 100, 100);
    run_round(c, 100, 100);
    assert_reason(c, "");
}

TEST(a_restarted_node_must_reach_the_commit_index_of_the_leader)
{
    struct cluster c;
    start(&c, 3, 3);
    assert_reason(&c, "this node hears no ready leader of group 0");
    run_round(&c, 2000, 100);
    assert_reason(&c, "this node has only just heard from the leader of group 0");
    run_round(&c, 2000, 100);
    assert_reason(&c, "node 1 is 1900 log entries behind in group 0");
    hear(&c, 0, 2000);
    c.replicas[0][1].applied_index--;
    assert_reason(&c, "node 1 is 1 log entries behind in group 1");
    hear(&c, 0, 2000);
    assert_reason(&c, "node 3 is 1900 log entries behind in group 0");
    hear(&c, 2, 2000);
    assert_reason(&c, "");
}

TEST(a_node_catches_up_without_the_other_followers)
{
    struct cluster c;
    start(&c, 3, 3);
    hear(&c, 0, 100);
    assert_check(&c, settled_check_self, "this node hears no ready leader of group 0");
    hear(&c, LEADER, 2000);
    tick(&c);
    hear(&c, 0, 100);
    assert_check(&c, settled_check_self, "node 1 is 1900 log entries behind in group 0");
    hear(&c, 0, 2000);
    c.replicas[LEADER][0].changing = true;
    assert_check(&c, settled_check_self, "");
    c.statuses[0].standing = TEXT("catching-up");
    assert_check(&c, settled_check_self, "node 1 began with an empty folder, and may not vote yet");
}

TEST(followers_of_a_busy_leader_may_be_a_round_behind_and_no_more)
{
    struct cluster c;
    start_settled(&c, 3, 3);
    for (uint64_t index = 1000; index <= 5000; index += 1000) {
        tick(&c);
        assert_reason(&c, ""); /* also while the answers are under way */
        for (unsigned i = 0; i < 3; i++) {
            hear(&c, i, i == LEADER ? index : index - 500);
            assert_reason(&c, "");
        }
    }
    run_round(&c, 6000, 4990);
    assert_reason(&c, "node 1 is 10 log entries behind in group 0");
}

TEST(an_old_status_proves_nothing)
{
    struct cluster c;
    start_settled(&c, 3, 3);
    c.view.now_ms += SETTLED_STATUS_AGE_MAX_MS;
    hear(&c, 0, 100);
    assert_reason(&c, "this node hears no ready leader of group 0");
    hear(&c, LEADER, 100);
    assert_reason(&c, "node 3 does not answer");
}

TEST(every_voter_must_follow_the_leader_and_have_its_vote)
{
    struct cluster c;
    start_settled(&c, 5, 5);
    c.statuses[4].standing = TEXT("catching-up");
    assert_reason(&c, "node 5 began with an empty folder, and may not vote yet");
    c.replicas[LEADER][1].silent = &c.ids[3];
    c.replicas[LEADER][1].n_silent = 1;
    assert_reason(&c, "node 4 has no contact with the leader of group 1");
    c.replicas[2][0].term++;
    assert_reason(&c, "node 3 has no contact with the leader of group 0");
    c.replicas[0][1].leader_id = 0;
    assert_reason(&c, "node 1 has no contact with the leader of group 1");
}

TEST(a_standby_counts_only_for_its_own_probe)
{
    struct cluster c;
    start_settled(&c, 4, 3);
    hear(&c, 3, 99);
    assert_reason(&c, "");
    c.view.self = 3;
    assert_reason(&c, "node 4 is 1 log entries behind in group 0");
    hear(&c, 3, 100);
    assert_reason(&c, "");
    c.list.nodes[3].state = NODE_JOINING;
    assert_reason(&c, "node 4 began with an empty folder, and may not vote yet");
}

TEST(the_voters_must_be_final_and_able_to_spare_one)
{
    struct cluster c;
    start_settled(&c, 4, 3);
    c.replicas[LEADER][1].changing = 1;
    assert_reason(&c, "group 1 is changing its voters");
    c.list.nodes[3].voter = true;
    assert_reason(&c, "group 0 is changing its voters");
    start(&c, 2, 2);
    run_round(&c, 100, 100);
    assert_reason(&c, "group 0 has only 2 voters, and needs them all");
}

TEST(under_a_placement_each_group_is_judged_by_its_row)
{
    static struct cluster c;
    start_settled(&c, 5, 3);
    c.list.nodes[3].voter = c.list.nodes[4].voter = true;
    c.list.placement = (struct placement){.replicas = 3, .born = 1, .n_replica_sets = GROUPS};
    c.list.placement.replica_sets[0] = (struct replica_set){.nodes = {2, 1, 3}, .n_voters = 3, .n_nodes = 3};
    c.list.placement.replica_sets[1] = (struct replica_set){.nodes = {2, 3, 4}, .n_voters = 3, .n_nodes = 3};
    assert_reason(&c, "group 1 is changing its voters");
    c.replicas[LEADER][1].voters = &c.ids[1];
    c.statuses[0].n_groups = c.statuses[3].n_groups = 1;
    assert_reason(&c, "node 4 has no contact with the leader of group 1");
    c.statuses[3].groups++;
    c.view.nodes[4].status = NULL; /* node 5 holds no group */
    assert_reason(&c, "");
    c.list.placement.replica_sets[1].moving = true;
    assert_reason(&c, "group 1 is changing its voters");
}
