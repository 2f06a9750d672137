/* wbclient's upgrade and status, and the library below them, against fake nodes: the states that a healthy
 * cluster of one version does not show. */
#include <fnmatch.h>
#include <stdio.h>
#include <sys/wait.h>

#include "proto/base/status.h"
#include "proto/test/test.h"
#include "rpc/client/test/fake_node.h"

enum { GROUPS = 2 };

/* The nodes can run levels 1 and 2. Group 0, led by node 1, is at level 2; group 1, led by node 2, at 1. */
struct plan {
    const char *state; /* of the upgrade; NULL: the nodes do not know feature levels */
    const char *schema_error;
    const char *flush_error;
    bool refuses_status;
    bool held;
    unsigned rises_at; /* group 1 rises with this Upgrade request, counted from 1; 0: never */
    unsigned requests;
    bool leader_moves; /* node 1 loses group 0 and the connection instead of answering Upgrade */
    bool third_down;
    unsigned emptied;                  /* the nodes up to this id have no vote */
    uint64_t differs_from[FAKE_NODES]; /* in group 1 */
};

/* The answer is static: the nodes answer one at a time, under the cluster's lock. */
static Wbrpc__StatusReply *answer_status(const struct fake_node *node, const struct plan *plan)
{
    static Wbrpc__StatusReply reply;
    static Wbrpc__UpgradeStatus upgrade;
    static Wbrpc__GroupStatus groups[GROUPS], *list[GROUPS] = {&groups[0], &groups[1]};
    bool risen = plan->rises_at != 0 && plan->requests >= plan->rises_at;
    wbrpc__status_reply__init(&reply);
    reply.node_id = node->id;
    reply.version = fake_text("1.2.3");
    reply.n_groups = reply.group_count = GROUPS;
    reply.groups = list;
    for (unsigned i = 0; i < GROUPS; i++) {
        Wbrpc__GroupStatus *g = &groups[i];
        wbrpc__group_status__init(g);
        g->group = i;
        g->ready = node->cluster->leaders[i] == node->id && plan->emptied < 2;
        g->role = fake_text(g->ready ? "leader" : "follower");
        g->has_level = g->has_checked_index = g->has_differs_from = plan->state != NULL;
        g->level = i == 0 || risen ? 2 : 1;
        g->flush_error = fake_text(plan->flush_error);
        g->checked_index = 9;
        g->differs_from = i == 1 ? plan->differs_from[node->id - 1] : 0;
    }
    if (plan->state == NULL) {
        return &reply;
    }
    reply.has_level_min = reply.has_level_max = reply.has_folder_id = reply.has_majority_emptied = 1;
    reply.level_min = 1;
    reply.level_max = 2;
    reply.folder_id = UINT64_MAX;
    reply.standing = fake_text(node->id <= plan->emptied ? "new" : "voter");
    reply.standing_detail = fake_text("empty");
    reply.majority_emptied = plan->emptied >= 2;
    wbrpc__upgrade_status__init(&upgrade);
    upgrade.state = fake_text(risen ? "current" : plan->state);
    upgrade.detail = fake_text("why");
    upgrade.held = plan->held;
    upgrade.schema_version = 7;
    upgrade.schema_error = fake_text(plan->schema_error);
    reply.upgrade = groups[0].ready ? &upgrade : NULL;
    return &reply;
}

static enum fake_action script(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response)
{
    struct plan *plan = node->cluster->data;
    if (request->op_case == WBRPC__REQUEST__OP_STATUS && !plan->refuses_status) {
        response->node = answer_status(node, plan);
    } else if (plan->state == NULL) {
        response->status = STATUS_INVALID;
    } else if (node->id != node->cluster->leaders[0]) {
        response->status = STATUS_NOT_LEADER;
    } else if (plan->leader_moves && node->id == 1) {
        node->cluster->leaders[0] = 3;
        return FAKE_DROP;
    } else {
        plan->held = request->upgrade->hold;
        plan->requests++;
    }
    return FAKE_ANSWER;
}

/* Run wbclient against new nodes. @pattern is a pattern of the shell's for all that it prints. */
static void expect(struct plan plan, const char *arguments, int exit_code, const char *pattern)
{
    struct fake_cluster cluster;
    char command[4096], out[16384];
    fake_cluster_start(&cluster, GROUPS, script, &plan);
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
    if (!WIFEXITED(ended) || WEXITSTATUS(ended) != exit_code || fnmatch(pattern, out, FNM_NOESCAPE) != 0) {
        fail_msg("wbclient %s: wait status %#x, printed:\n%s", arguments, (unsigned)ended, out);
    }
}

TEST(the_lowest_level_and_every_node_are_shown)
{
    struct plan plan = {.state = "blocked", .third_down = true};
    expect(plan, "upgrade", 0, "level   1\n*blocked: why*version 7*1.2.3 *1 to 2\n3 *does not answer*");
    expect(plan, "--json upgrade", 0, "{?level?:1,?state?:?blocked?,*?level_max?:2},{?id?:3,*:0}]}\n");
}

TEST(a_hold_is_retried_at_the_next_leader)
{
    struct plan plan = {.state = "current", .leader_moves = true};
    expect(plan, "upgrade hold", 0, "*held    yes*");
}

TEST(go_asks_again_while_the_leader_waits)
{
    struct plan plan = {.state = "waiting", .held = true, .rises_at = 2};
    expect(plan, "upgrade go --timeout 30", 0, "level   2\n*held    no*");
}

TEST(go_fails_while_a_group_is_behind)
{
    struct plan plan = {.state = "blocked", .held = true};
    expect(plan, "upgrade go --timeout 1", 4, "*blocked: why*released all the same*");
    plan.state = "current";
    expect(plan, "--json upgrade go --timeout 1", 4, "{?level?:1,*?held?:false,*?error?:?TIMEOUT?*");
}

TEST(old_nodes_are_voters_at_level_one)
{
    struct plan plan = {0};
    expect(plan, "upgrade", 0, "level   1\n*without feature levels*1.2.3 * 1\n");
    expect(plan, "upgrade hold", 4, "wbclient: INVALID: the leader*without feature levels*first\n");
    expect(plan, "--json status", 0, "*?level_min?:1,?level_max?:1,*?standing?:?voter?*");
}

TEST(control_characters_from_a_node_are_quoted)
{
    struct plan plan = {.state = "migrating", .schema_error = "\033c"};
    expect(plan, "upgrade", 0, "*failed: \"\\x1bc\"*");
    expect(plan, "status", 0, "*MIGRATION FAILED*\\x1bc*upgrade is migrating*why*");
    plan.flush_error = "\033c";
    expect(plan, "status", 0, "*FLUSH FAILS*\\x1bc*");
}

/* Under the sanitizers a leak changes the exit code. */
TEST(a_status_that_no_node_gives_is_freed)
{
    struct plan plan = {.refuses_status = true};
    expect(plan, "status", 4, "wbclient: UNAVAILABLE*");
    expect(plan, "lag", 4, "wbclient: UNAVAILABLE*");
}

TEST(emptied_folders_are_shown_even_without_a_leader)
{
    struct plan plan = {.state = "current", .emptied = 1};
    expect(plan, "status", 0, "*0  -\n\nNO VOTE: node 1 is new.*one more failure*empty*");
    plan.emptied = 2;
    expect(plan, "status", 4, "*no leader*MAJORITY EMPTIED*Emptied: nodes 1, 2*docs/operate/recovery.md.\n");
    expect(plan, "--json status", 4, "*?folder_id?:?ffffffffffffffff?,*?majority_emptied?:true*");
    expect(plan, "upgrade", 0, "*unknown: group 0 has no ready leader*");
}

TEST(replicas_that_differ_are_shown_with_the_odd_node)
{
    struct plan plan = {.state = "current", .differs_from = {2, 0, 0}};
    expect(plan, "status", 0, "*group 1 at index 9, reported by node 1 against leader 2.*Node 1 is*aside*");
    expect(plan, "--json status", 0, "*?level?:1,?checked_index?:9,?differs_from?:2*");
    plan.differs_from[2] = 2;
    expect(plan, "status", 0, "*by nodes 1, 3 against leader 2.*Node 2 is the odd one*");
    plan.third_down = true;
    expect(plan, "status", 0, "*cannot be told yet*");
}
