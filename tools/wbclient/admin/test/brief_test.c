/* The brief form of status, top and upgrade, against three fake nodes that have 48 groups. */
#include <fnmatch.h>
#include <stdio.h>
#include <sys/wait.h>

#include "proto/cluster/cluster_nodes.h"
#include "proto/pb.h"
#include "proto/test/test.h"
#include "rpc/client/test/fake_node.h"

enum { GROUPS = 48 };

struct plan {
    bool third_down;
    bool moving;          /* group 1 */
    uint64_t quarantined; /* in group 40 */
    struct buf list;
};

static void encode_list(const struct fake_cluster *cluster, struct plan *plan)
{
    static struct cluster_nodes list;
    list = (struct cluster_nodes){
        .version = 1, .placement = {.replicas = 3, .born = 3, .n_replica_sets = GROUPS}};
    for (unsigned i = 0; i < FAKE_NODES; i++) {
        cluster_nodes_insert(&list, i + 1, "peer:1", cluster->nodes[i].address, NULL)->zone[0] =
            (char)('a' + i);
    }
    for (uint32_t g = 0; g < GROUPS; g++) {
        list.placement.replica_sets[g] =
            (struct replica_set){.nodes = {g % 3 + 1, (g + 1) % 3 + 1, (g + 2) % 3 + 1},
                .n_voters = 3,
                .n_nodes = 3,
                .floor = {1, 1}};
    }
    list.placement.replica_sets[1].moving = plan->moving;
    cluster_nodes_encode(&list, &plan->list);
}

/* The answer is static: the nodes answer one at a time, under the cluster's lock. */
static enum fake_action answer_with_all_groups(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response)
{
    static Wbrpc__StatusReply reply;
    static Wbrpc__GroupStatus groups[GROUPS], *list[GROUPS];
    struct plan *plan = node->cluster->data;
    if (plan->list.len == 0) {
        encode_list(node->cluster, plan);
    }
    wbrpc__status_reply__init(&reply);
    reply.node_id = node->id;
    reply.version = fake_text(node->id == 2 ? "2.0" : "1.0");
    reply.has_members = 1;
    reply.members = pb_borrow(buf_bytes(&plan->list));
    reply.n_groups = reply.group_count = GROUPS;
    reply.groups = list;
    for (unsigned i = 0; i < GROUPS; i++) {
        Wbrpc__GroupStatus *g = list[i] = &groups[i];
        wbrpc__group_status__init(g);
        g->group = i;
        g->ready = i % 3 + 1 == node->id;
        g->role = fake_text(g->ready ? "leader" : "follower");
        g->flush_state = fake_text(g->ready ? "active" : "off");
        g->dirty_entries = 2;
        g->oldest_dirty_ms = i;
        g->has_quarantined = 1;
        g->quarantined = i == 40 ? plan->quarantined : 0;
    }
    response->node = &reply;
    return FAKE_ANSWER;
}

/* Run wbclient against new nodes. @pattern is a pattern of the shell's for all that it prints. Returns the
 * number of lines. */
static unsigned expect_output(struct plan plan, const char *arguments, int exit_code, const char *pattern)
{
    struct fake_cluster cluster;
    static char command[4096], out[65536];
    fake_cluster_start(&cluster, 3, answer_with_all_groups, &plan);
    if (plan.third_down) {
        fake_node_kill(&cluster.nodes[2]);
    }
    snprintf(
        command, sizeof command, "'%s' --cluster %s %s 2>&1", WBCLIENT, cluster.nodes[0].address, arguments);
    FILE *client = popen(command, "r");
    assert_non_null(client);
    out[fread(out, 1, sizeof out - 1, client)] = '\0';
    int ended = pclose(client);
    fake_cluster_stop(&cluster);
    buf_deinit(&plan.list);
    if (!WIFEXITED(ended) || WEXITSTATUS(ended) != exit_code || fnmatch(pattern, out, FNM_NOESCAPE) != 0) {
        fail_msg("wbclient %s: wait status %#x, printed:\n%s", arguments, (unsigned)ended, out);
    }
    unsigned lines = 0;
    for (const char *c = out; *c != '\0'; c++) {
        if (*c == '\n') {
            lines++;
        }
    }
    return lines;
}

TEST(a_healthy_cluster_is_only_summed_up)
{
    expect_output((struct plan){0}, "status", 0,
        "nodes up: 3/3  groups ready: 48/48  no problems\n\n"
        "3 nodes: each holds 48 of the groups and leads 16;*\n"
        "48 groups: 96 dirty keys, PostgreSQL is up to 47 ms behind\n*");
    assert_in_range(
        expect_output((struct plan){0}, "status --all", 0, "node *\n47 *follower*"), 4 * GROUPS, 5 * GROUPS);
}

TEST(problems_come_first_and_only_their_groups_get_a_line)
{
    expect_output((struct plan){.quarantined = 1}, "status", 0,
        "nodes up*\nQUARANTINE: *  flush\n40    leader *active\n\n"
        "3 nodes: *\n47 other groups: 94 dirty keys*");
    unsigned lines = expect_output((struct plan){.third_down = true}, "status", 4,
        "*32/48\n\nNO LEADER: *\n3 * no  *\n2     no leader answers\n*\n2 other nodes: *\n"
        "42 other groups, 10 of them without a ready leader: *");
    assert_in_range(lines, 20, 40);
}

TEST(top_and_upgrade_are_brief_too)
{
    struct plan plan = {.third_down = true};
    assert_in_range(
        expect_output(plan, "top --count 1 --interval 0.1", 4, "*NO LEADER*\n42 other groups*"), 20, 30);
    assert_in_range(
        expect_output(plan, "top --count 1 --all --interval 0.1", 4, "*\n47 *"), GROUPS, 2 * GROUPS);
    expect_output((struct plan){0}, "upgrade", 0, "*\n1.0 * 1 to 1 * 1, 3\n2.0 * 2\n");
}

TEST(scale_status_names_the_dead_node_that_holds_up_a_move)
{
    expect_output((struct plan){.third_down = true, .moving = true}, "scale status", 0,
        "*; node 3 does not answer: start, drain or replace it\n");
}
