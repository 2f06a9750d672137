/* With only the link between nodes 1 and 2 cut, node 1 sends clients on to node 2, which still leads group 1.
 * When that group has no leader any more, the redirects end. Needs root for network namespaces. */
#include <stdio.h>
#include <string.h>

#include "cluster-tests/harness/clients/raw_client.h"
#include "cluster-tests/harness/clients/redis_ask.h"
#include "cluster-tests/harness/netns.h"
#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/scenario.h"
#include "proto/base/status.h"
#include "proto/pb.h"

enum { WAIT_MS = 30000, EXIT_SKIPPED = 77 };

#define KEY "c" /* slot 7365, of group 1 */

static struct reply ask_node_1(struct redis_ask *a, const char *command)
{
    struct reply reply = {0};
    assert_true(redis_client_connect(&a->client, 0) &&
                redis_client_send(&a->client, 0, bytes_from_text(command)) &&
                redis_client_receive(&a->client, 0, WAIT_MS, &reply));
    return reply;
}

static bool is_at_home(struct cluster *c, void *data)
{
    return cluster_leader(c, 0) == 1 && cluster_leader(c, 1) == 2;
}

static bool says_cluster_down(struct cluster *c, void *data)
{
    struct reply reply = ask_node_1(data, "GET " KEY "\r\n");
    return reply_is_error_of(&reply, "CLUSTERDOWN");
}

static bool names_node_2(struct cluster *c, void *data)
{
    struct redis_ask *a = data;
    struct reply reply = ask_node_1(a, "GET " KEY "\r\n");
    return redis_client_moved_to(&a->client, &reply) == 1;
}

static void cut_link_from_1_to_2(const struct cluster *c)
{
    char netns[sizeof c->netns], output[256];
    snprintf(netns, sizeof netns, "%.*s1", (int)(strlen(c->netns) - strlen("hub")), c->netns);
    assert_int_equal(program_run(WORDS("ip", "-n", netns, "route", "add", "blackhole", "10.83.2.2"), output,
                         sizeof output),
        0);
}

static void expect_native_redirect(const struct cluster *c)
{
    char first[sizeof c->addresses];
    snprintf(first, sizeof first, "%.*s", (int)strcspn(c->addresses, ","), c->addresses);
    struct raw_client client = {.fd = -1};
    assert_true(raw_client_open(&client, first, WAIT_MS));
    ProtobufCBinaryData key = pb_borrow(bytes_from_text(KEY));
    Wbrpc__Keys keys = WBRPC__KEYS__INIT;
    keys.n_keys = 1;
    keys.keys = &key;
    Wbrpc__Request request = WBRPC__REQUEST__INIT;
    request.op_case = WBRPC__REQUEST__OP_GET;
    request.get = &keys;
    const Wbrpc__Response *response = raw_client_ask(&client, &request, WAIT_MS);
    assert_non_null(response);
    assert_int_equal(response->status, STATUS_NOT_LEADER);
    assert_non_null(response->leader);
    assert_non_null(strstr(response->leader, "10.83.1.2:"));
    raw_client_close(&client);

    struct wbcache *cache;
    assert_int_equal(wbcache_open(&cache, first, NULL), WBCACHE_OK);
    assert_int_equal(wbcache_set(cache, KEY, strlen(KEY), "v", 1, NULL), WBCACHE_OK);
    wbcache_close(cache);
}

static int leave_and_tear_down(void **state)
{
    netns_leave();
    return scenario_teardown(state);
}

SCENARIO_DEFAULTS(.rounds = 1, .groups = "3", .elections = true);

TEST_WITH(clients_are_sent_on_while_the_group_has_a_leader, scenario_setup, leave_and_tear_down)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(
        c, &(const struct cluster_options){.netns = true, .settings = {"redis.leader_wait_ms=100"}});
    netns_enter(c->netns);
    cluster_wait(c, "the groups are at home", WAIT_MS, is_at_home, NULL);
    struct redis_ask a;
    redis_ask_init(&a, c);

    say("the link between nodes 1 and 2 is cut");
    long place = cluster_log_place(c, 1);
    cut_link_from_1_to_2(c);
    cluster_log_wait(c, 1, place, WORDS("role group=1", "leader=0"));
    cluster_wait(c, "node 1 answers MOVED", WAIT_MS, names_node_2, &a);
    struct reply nodes = ask_node_1(&a, "CLUSTER NODES\r\n");
    assert_true(nodes.text.len > 0 && !memmem(nodes.text.data, nodes.text.len, "fail", strlen("fail")));
    expect_native_redirect(c);

    say("node 3 is killed, so no group has a leader");
    cluster_kill(c, 3);
    cluster_wait(c, "node 1 answers CLUSTERDOWN", WAIT_MS, says_cluster_down, &a);
    redis_ask_deinit(&a);
    s->passed = true;
}

int main(int argc, char **argv)
{
    char why[160];
    if (!netns_available(why, sizeof why)) {
        printf("skipped: %s\n", why);
        return EXIT_SKIPPED;
    }
    return scenario_main(argc, argv);
}
