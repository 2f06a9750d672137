/* libwbcache against nodes that redirect, refuse, fall silent and die: what is retried, and what is
 * UNKNOWN. Without sessions; see wbcache_session_test.c for those. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "proto/test/test.h"
#include "rpc/client/test/fake_node.h"
#include "rpc/client/wbcache.h"

/* Opening has time enough even on a busy machine; what is tested then has its own deadline. */
enum { OPEN_MS = 10000 };

/* What the nodes do and count. Protected by the cluster's lock once the nodes run. */
struct plan {
    unsigned tries;
    unsigned fail_first; /* how many requests get `action` and `status` first */
    int status;
    uint32_t retry_after_ms;
    enum fake_action action;
    unsigned leader; /* the true one's id */
    bool name_leader;
    unsigned redirects;
    uint64_t first_ms, last_ms; /* of tries */
};

static uint64_t now_ms(void)
{
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return (uint64_t)t.tv_sec * 1000 + (uint64_t)t.tv_nsec / 1000000;
}

static void refuse(Wbrpc__Response *response, int status)
{
    response->status = (uint32_t)status;
    response->n_results = 0;
}

/* The first plan->fail_first requests get plan->action with plan->status; the others are served. */
static enum fake_action fail_then_serve(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response)
{
    struct plan *plan = node->cluster->data;
    plan->last_ms = now_ms();
    plan->first_ms = plan->tries == 0 ? plan->last_ms : plan->first_ms;
    if (plan->tries++ >= plan->fail_first) {
        return FAKE_ANSWER;
    }
    if (plan->status != WBCACHE_OK) {
        refuse(response, plan->status);
    }
    if (plan->retry_after_ms > 0) {
        response->has_retry_after_ms = true;
        response->retry_after_ms = plan->retry_after_ms;
    }
    return plan->action;
}

/* Every node but the leader answers NOT_LEADER, and names it when plan->name_leader. */
static enum fake_action leader_only(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response)
{
    struct plan *plan = node->cluster->data;
    unsigned leader = plan->leader;
    if (node->id == leader) {
        return FAKE_ANSWER;
    }
    refuse(response, WBCACHE_NOT_LEADER);
    plan->redirects++;
    if (plan->name_leader) {
        response->leader = node->cluster->nodes[leader - 1].address;
    }
    return FAKE_ANSWER;
}

/* Nodes 1 and 2 point at each other, until the group is given to node 3. */
static enum fake_action ping_pong(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response)
{
    struct plan *plan = node->cluster->data;
    if (node->id == 3) {
        return FAKE_ANSWER;
    }
    refuse(response, WBCACHE_NOT_LEADER);
    response->leader = node->cluster->nodes[node->id == 1 ? 1 : 0].address;
    plan->redirects++;
    if (plan->redirects == plan->fail_first) {
        node->cluster->leaders[0] = 3;
    }
    return FAKE_ANSWER;
}

struct fixture {
    struct fake_cluster cluster;
    struct plan plan;
    struct wbcache *cache;
};

static void start(struct fixture *f, fake_script script, unsigned deadline_ms)
{
    char addresses[128];
    struct wbcache_options options = {.deadline_ms = OPEN_MS, .no_sessions = true};
    fake_cluster_start(&f->cluster, 1, script, &f->plan);
    assert_int_equal(
        wbcache_open(&f->cache, fake_cluster_addresses(&f->cluster, addresses), &options), WBCACHE_OK);
    wbcache_set_deadline(f->cache, deadline_ms);
}

static void stop(struct fixture *f)
{
    wbcache_close(f->cache);
    fake_cluster_stop(&f->cluster);
}

static struct plan seen(struct fixture *f)
{
    pthread_mutex_lock(&f->cluster.lock);
    struct plan plan = f->plan;
    pthread_mutex_unlock(&f->cluster.lock);
    return plan;
}

static int set(struct fixture *f)
{
    return wbcache_set(f->cache, "k", 1, "v", 1, NULL);
}

static int get(struct fixture *f)
{
    void *value = NULL;
    size_t len;
    int code = wbcache_get(f->cache, "k", 1, &value, &len, NULL);
    free(value);
    return code;
}

TEST(a_redirect_is_followed_at_once_and_remembered)
{
    struct fixture f = {.plan = {.leader = 2, .name_leader = true}};
    start(&f, leader_only, 10000);
    assert_int_equal(set(&f), WBCACHE_OK);
    assert_int_equal(set(&f), WBCACHE_OK);
    assert_int_equal(seen(&f).redirects, 1);
    assert_int_equal(fake_node_requests(&f.cluster.nodes[1]), 2);
    stop(&f);
}

/* leader_only, and the first refusal starts an election that node 3 wins. */
static enum fake_action abdicate(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response)
{
    if (node->id == 1) {
        node->cluster->leaders[0] = 3;
    }
    return leader_only(node, request, response);
}

TEST(after_a_redirect_without_a_leader_the_topology_is_asked)
{
    struct fixture f = {.plan = {.leader = 3}};
    start(&f, abdicate, 10000);
    assert_int_equal(set(&f), WBCACHE_OK);
    assert_int_equal(seen(&f).redirects, 1);
    assert_int_equal(fake_node_requests(&f.cluster.nodes[2]), 1);
    stop(&f);
}

TEST(nodes_that_redirect_to_each_other_are_not_asked_without_pauses)
{
    struct fixture f = {.plan = {.fail_first = 1000000}};
    start(&f, ping_pong, 1500);
    int code = set(&f);
    /* Unknown: the deadline came in mid-try. */
    assert_true(code == WBCACHE_NOT_LEADER || code == WBCACHE_UNKNOWN);
    assert_true(seen(&f).redirects >= 4);
    assert_true(seen(&f).redirects < 1000); /* a pause of 5 ms at least after each 4 */
    stop(&f);

    struct fixture g = {.plan = {.fail_first = 10}};
    start(&g, ping_pong, 10000);
    assert_int_equal(set(&g), WBCACHE_OK); /* the circle is left when the topology names another */
    stop(&g);
}

TEST(calls_wait_until_a_leader_is_known)
{
    struct fixture f = {.plan = {.fail_first = 0}};
    char addresses[128];
    struct wbcache_options options = {.deadline_ms = OPEN_MS, .no_sessions = true};
    fake_cluster_start(&f.cluster, 1, fail_then_serve, &f.plan);
    fake_cluster_lead(&f.cluster, 0, 0);
    assert_int_equal(
        wbcache_open(&f.cache, fake_cluster_addresses(&f.cluster, addresses), &options), WBCACHE_OK);
    wbcache_set_deadline(f.cache, 200);
    assert_int_equal(set(&f), WBCACHE_UNAVAILABLE);
    assert_int_equal(seen(&f).tries, 0);
    wbcache_set_deadline(f.cache, 10000);
    assert_int_equal(wbcache_send_set(f.cache, "k", 1, "v", 1, NULL), WBCACHE_OK);
    struct wbcache_reply reply;
    assert_int_equal(wbcache_receive(f.cache, &reply, 50), WBCACHE_AGAIN);
    fake_cluster_lead(&f.cluster, 0, 2);
    assert_int_equal(wbcache_receive(f.cache, &reply, 10000), WBCACHE_OK);
    assert_int_equal(reply.result.code, WBCACHE_OK);
    assert_int_equal(fake_node_requests(&f.cluster.nodes[1]), 1);
    stop(&f);
}

TEST(refused_writes_are_retried)
{
    const int rows[] = {WBCACHE_UNAVAILABLE, WBCACHE_OVERLOADED, WBCACHE_SHUTTING_DOWN, WBCACHE_NO_SPACE};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fixture f = {.plan = {.fail_first = 3, .status = rows[i]}};
        start(&f, fail_then_serve, 10000);
        assert_int_equal(set(&f), WBCACHE_OK);
        assert_int_equal(seen(&f).tries, 4);
        stop(&f);
    }
}

TEST(an_overloaded_node_gets_the_pause_that_it_asks_for)
{
    struct fixture f = {.plan = {.fail_first = 1, .status = WBCACHE_OVERLOADED, .retry_after_ms = 150}};
    start(&f, fail_then_serve, 10000);
    assert_int_equal(set(&f), WBCACHE_OK);
    assert_true(seen(&f).last_ms - seen(&f).first_ms >= 149); /* the clocks' milliseconds round differently */
    stop(&f);

    struct fixture g = {.plan = {.fail_first = 1, .status = WBCACHE_OVERLOADED, .retry_after_ms = 60000}};
    start(&g, fail_then_serve, 5000);
    assert_int_equal(set(&g), WBCACHE_OVERLOADED); /* at once: another try would come after the deadline */
    assert_non_null(strstr(wbcache_errmsg(g.cache), "OVERLOADED"));
    stop(&g);
}

TEST(permanent_errors_are_not_retried)
{
    const int rows[] = {
        WBCACHE_HALTED, WBCACHE_DATABASE_DOWN, WBCACHE_INVALID, WBCACHE_TOO_BIG, WBCACHE_UNKNOWN};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fixture f = {.plan = {.fail_first = 1, .status = rows[i]}};
        start(&f, fail_then_serve, 10000);
        assert_int_equal(set(&f), rows[i]);
        assert_int_equal(seen(&f).tries, 1);
        stop(&f);
    }
}

TEST(after_a_lost_connection_a_write_is_unknown_and_a_read_is_retried)
{
    for (int garbage = 0; garbage < 2; garbage++) {
        enum fake_action action = garbage ? FAKE_GARBAGE : FAKE_DROP;
        struct fixture f = {.plan = {.fail_first = 1, .action = action}};
        start(&f, fail_then_serve, 10000);
        assert_int_equal(set(&f), WBCACHE_UNKNOWN);
        assert_int_equal(seen(&f).tries, 1);
        assert_int_equal(set(&f), WBCACHE_OK);
        stop(&f);

        struct fixture g = {.plan = {.fail_first = 2, .action = action}};
        start(&g, fail_then_serve, 10000);
        assert_int_equal(get(&g), WBCACHE_OK);
        assert_int_equal(seen(&g).tries, 3);
        stop(&g);
    }
}

TEST(writes_without_an_answer_before_a_goodbye_are_retried)
{
    enum { WRITES = 20 };
    struct fixture f = {.plan = {.fail_first = 1, .action = FAKE_GOODBYE}};
    start(&f, fail_then_serve, 10000);
    assert_int_equal(set(&f), WBCACHE_OK);
    assert_int_equal(seen(&f).tries, 2);
    assert_true(seen(&f).last_ms - seen(&f).first_ms >= 49); /* the node is left alone for a moment */
    stop(&f);

    /* Many on their way: the first is met by the goodbye, the others come after it. */
    struct fixture g = {.plan = {.fail_first = 1, .action = FAKE_GOODBYE}};
    start(&g, fail_then_serve, 10000);
    for (int i = 0; i < WRITES; i++) {
        assert_int_equal(wbcache_send_set(g.cache, "k", 1, "v", 1, NULL), WBCACHE_OK);
    }
    for (int i = 0; i < WRITES; i++) {
        struct wbcache_reply reply;
        assert_int_equal(wbcache_receive(g.cache, &reply, 10000), WBCACHE_OK);
        assert_int_equal(reply.result.code, WBCACHE_OK);
    }
    assert_int_equal(seen(&g).tries, WRITES + 1);
    stop(&g);
}

/* Node 1 leaves at its first request, and node 2 leads from then on. */
static enum fake_action leave(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response)
{
    if (node->id != 1) {
        return FAKE_ANSWER;
    }
    node->cluster->leaders[0] = 2;
    return FAKE_GOODBYE;
}

TEST(after_a_goodbye_the_client_finds_the_next_leader)
{
    struct fixture f = {0};
    start(&f, leave, 10000);
    assert_int_equal(set(&f), WBCACHE_OK);
    assert_int_equal(set(&f), WBCACHE_OK);
    assert_int_equal(fake_node_requests(&f.cluster.nodes[0]), 1);
    assert_int_equal(fake_node_requests(&f.cluster.nodes[1]), 2);
    stop(&f);
}

TEST(a_goodbye_on_an_idle_connection_does_not_disturb_the_next_write)
{
    struct fixture f = {.plan = {.fail_first = 0}};
    start(&f, fail_then_serve, 10000);
    assert_int_equal(set(&f), WBCACHE_OK);
    fake_node_goodbye(&f.cluster.nodes[0]);
    struct timespec rest = {.tv_nsec = 20000000};
    nanosleep(&rest, NULL); /* as below */
    assert_int_equal(set(&f), WBCACHE_OK);
    assert_int_equal(seen(&f).tries, 2);
    pthread_mutex_lock(&f.cluster.lock);
    assert_int_equal(f.cluster.nodes[0].discarded, 0); /* it was seen before the write was sent */
    pthread_mutex_unlock(&f.cluster.lock);
    stop(&f);
}

TEST(a_read_with_an_unknown_result_is_retried)
{
    struct fixture f = {.plan = {.fail_first = 2, .status = WBCACHE_UNKNOWN}};
    start(&f, fail_then_serve, 10000);
    assert_int_equal(get(&f), WBCACHE_OK);
    assert_int_equal(seen(&f).tries, 3);
    stop(&f);
}

TEST(a_connection_closed_while_idle_does_not_disturb_the_next_write)
{
    struct fixture f = {.plan = {.fail_first = 0}};
    start(&f, fail_then_serve, 10000);
    assert_int_equal(set(&f), WBCACHE_OK);
    /* The handle still believes that node 1 leads. It must notice the closed connection before it sends the
     * write, which would be unknown otherwise. */
    fake_node_kill(&f.cluster.nodes[0]);
    struct timespec rest = {.tv_nsec = 20000000};
    nanosleep(&rest, NULL); /* the handle looks at a connection only after it rested for some milliseconds */
    fake_cluster_lead(&f.cluster, 0, 2);
    assert_int_equal(set(&f), WBCACHE_OK);
    assert_int_equal(fake_node_requests(&f.cluster.nodes[1]), 1);
    stop(&f);
}

static enum fake_action silence(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response)
{
    return node->id == 1 ? FAKE_SILENCE : FAKE_ANSWER;
}

TEST(a_deadline_is_kept_and_sent_to_the_node)
{
    struct fixture f = {0};
    start(&f, silence, 1200);
    for (int write = 0; write < 2; write++) {
        uint64_t begin = now_ms();
        int code = write ? set(&f) : get(&f);
        /* UNAVAILABLE: on a busy machine even the answer to Topology is late, and the node is suspect. */
        assert_true(write ? code == WBCACHE_UNKNOWN : code == WBCACHE_TIMEOUT || code == WBCACHE_UNAVAILABLE);
        assert_true(now_ms() - begin >= 1199);
        assert_timed(now_ms() - begin < 5000);
    }
    assert_true(f.cluster.nodes[0].last_deadline_ms > 0 && f.cluster.nodes[0].last_deadline_ms <= 1200);
    stop(&f);
}

TEST(a_paused_leader_blocks_neither_reads_nor_new_writes)
{
    struct fixture f = {0};
    struct wbcache_reply reply;
    char before, after;
    start(&f, silence, 3000);
    fake_cluster_lead(&f.cluster, 0, 1);
    assert_int_equal(wbcache_send_set(f.cache, "k", 1, "v", 1, &before), WBCACHE_OK);
    assert_int_equal(wbcache_receive(f.cache, &reply, 10), WBCACHE_AGAIN);
    fake_node_pause(&f.cluster.nodes[0], true);
    fake_cluster_lead(&f.cluster, 0, 2);
    /* The read goes to the paused node too, and moves; a later write goes to the new leader directly. */
    assert_int_equal(get(&f), WBCACHE_OK);
    assert_int_equal(wbcache_send_set(f.cache, "k", 1, "v", 1, &after), WBCACHE_OK);
    assert_int_equal(wbcache_receive(f.cache, &reply, 10000), WBCACHE_OK);
    assert_ptr_equal(reply.tag, &after);
    assert_int_equal(reply.result.code, WBCACHE_OK);
    /* The first write may have been done. */
    assert_int_equal(wbcache_receive(f.cache, &reply, 10000), WBCACHE_OK);
    assert_ptr_equal(reply.tag, &before);
    assert_int_equal(reply.result.code, WBCACHE_UNKNOWN);
    stop(&f);
}

TEST(one_slow_call_does_not_make_a_node_suspect)
{
    struct fixture f = {0};
    struct wbcache_reply reply;
    start(&f, silence, 3000);
    assert_int_equal(wbcache_send_get(f.cache, "k", 1, NULL), WBCACHE_OK);
    assert_int_equal(wbcache_receive(f.cache, &reply, 10000), WBCACHE_OK);
    assert_int_equal(reply.result.code, WBCACHE_TIMEOUT);
    /* Topology was answered meanwhile. (Once more is for a machine so busy that even this came late.) */
    assert_true(fake_node_requests(&f.cluster.nodes[0]) <= 2);
    stop(&f);
}

/* Answers with a value of 1 MiB. */
static enum fake_action answer_big(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response)
{
    static uint8_t value[1024 * 1024];
    response->results[0]->value = (ProtobufCBinaryData){.data = value, .len = sizeof value};
    return FAKE_ANSWER;
}

TEST(an_answer_that_comes_slowly_is_requested_only_once)
{
    struct fixture f = {0};
    start(&f, answer_big, 10000);
    f.cluster.nodes[0].slow = true;
    int code = get(&f);
    stop(&f);
    if (f.cluster.nodes[0].longest_pause_ms < 100) { /* else the machine is so busy that it was suspect */
        assert_int_equal(code, WBCACHE_OK);
        assert_int_equal(f.cluster.nodes[0].requests, 1);
    }
}

/* Of this thread, which is all that the library uses. */
static uint64_t processor_ms(void)
{
    struct timespec t;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t);
    return (uint64_t)t.tv_sec * 1000 + (uint64_t)t.tv_nsec / 1000000;
}

TEST(waiting_costs_no_processor_time)
{
    struct fixture f = {0};
    struct wbcache_reply reply;
    start(&f, silence, 600);
    /* A reply that is not received, a silent node, a dead one, and no leader: none of them may make the
     * loop spin. */
    assert_int_equal(wbcache_send_get(f.cache, "k", 1, NULL), WBCACHE_OK);
    uint64_t begin = processor_ms();
    assert_int_equal(get(&f), WBCACHE_TIMEOUT);
    assert_int_equal(wbcache_receive(f.cache, &reply, 10000), WBCACHE_OK);
    assert_int_equal(wbcache_send_get(f.cache, "k", 1, NULL), WBCACHE_OK);
    fake_node_kill(&f.cluster.nodes[0]);
    fake_cluster_lead(&f.cluster, 0, 0);
    assert_int_equal(set(&f), WBCACHE_UNAVAILABLE);
    assert_int_equal(wbcache_receive(f.cache, &reply, 10000), WBCACHE_OK);
    assert_true(processor_ms() - begin < 400); /* of 1200 that passed; it needs some 20 */
    stop(&f);
}

TEST(a_stopped_seed_does_not_prevent_opening)
{
    struct fixture f = {.plan = {.fail_first = 0}};
    char addresses[128];
    fake_cluster_start(&f.cluster, 1, fail_then_serve, &f.plan);
    fake_node_pause(&f.cluster.nodes[0], true);
    fake_node_kill(&f.cluster.nodes[1]);
    fake_cluster_lead(&f.cluster, 0, 3);
    assert_int_equal(wbcache_open(&f.cache, fake_cluster_addresses(&f.cluster, addresses), NULL), WBCACHE_OK);
    assert_int_equal(set(&f), WBCACHE_OK);
    stop(&f);
}

TEST(no_node_at_all_is_unavailable_by_the_deadline)
{
    struct fixture f = {.plan = {.fail_first = 0}};
    start(&f, fail_then_serve, 300);
    for (int i = 0; i < FAKE_NODES; i++) {
        fake_node_kill(&f.cluster.nodes[i]);
    }
    assert_int_equal(get(&f), WBCACHE_UNAVAILABLE);
    assert_true(wbcache_errmsg(f.cache)[0] != '\0');
    struct wbcache *cache;
    char addresses[128];
    struct wbcache_options options = {.deadline_ms = 100};
    assert_int_equal(
        wbcache_open(&cache, fake_cluster_addresses(&f.cluster, addresses), &options), WBCACHE_UNAVAILABLE);
    assert_non_null(strstr(wbcache_errmsg(cache), "refused"));
    wbcache_close(cache);
    stop(&f);
}

/* Failover: the leader dies with writes under way; the next ones must not wait longer than for a new leader.
 */
TEST(after_a_leader_dies_writes_continue_at_the_next_one)
{
    struct fixture f = {.plan = {.fail_first = 0}};
    start(&f, fail_then_serve, 10000);
    for (int i = 0; i < 100; i++) {
        assert_int_equal(set(&f), WBCACHE_OK);
    }
    fake_node_kill(&f.cluster.nodes[0]);
    assert_int_equal(wbcache_send_set(f.cache, "k", 1, "v", 1, NULL), WBCACHE_OK);
    struct wbcache_reply reply;
    int code = wbcache_receive(f.cache, &reply, 100); /* UNKNOWN when it was sent to the dead node */
    assert_true(code == WBCACHE_AGAIN || reply.result.code == WBCACHE_UNKNOWN);
    uint64_t begin = now_ms();
    fake_cluster_lead(&f.cluster, 0, 3);
    assert_int_equal(set(&f), WBCACHE_OK);
    print_message("failover seen by the client after %llu ms\n", (unsigned long long)(now_ms() - begin));
    stop(&f);
}
