/* Much work is slowed down, not dropped. Node 0 of a relay_cluster leads. */
#include <string.h>

#include "node/group/group_private.h"
#include "node/redis_port/parts.h"
#include "node/redis_port/test/relay_cluster.h"

#define OK "+OK\r\n"

#define FLOW_TEST(name)                                                                                      \
    static void name##_body(struct relay_cluster *c);                                                        \
    TEST(name)                                                                                               \
    {                                                                                                        \
        static struct relay_cluster c;                                                                       \
        relay_cluster_init(&c);                                                                              \
        for (unsigned i = 0; i < RELAY_NODES; i++) {                                                         \
            relay_cluster_assert(&c, i, "SET n 0", OK); /* opens the session */                              \
        }                                                                                                    \
        name##_body(&c);                                                                                     \
        relay_cluster_deinit(&c);                                                                            \
    }                                                                                                        \
    static void name##_body(struct relay_cluster *c)

/* A value that fills a log entry. */
enum { LARGE_BYTES = 70 * 1024, LOAD = 24 };

static struct redis_call_of_test *send_large_set(struct redis_bench *b, void *conn, const char *key)
{
    static char value[LARGE_BYTES];
    memset(value, 'v', sizeof value);
    const struct bytes args[] = {bytes_from_text("SET"), bytes_from_text(key), bytes_of(value, sizeof value)};
    return redis_bench_send_args(b, conn, args, 3);
}

static bool all_are_done(const struct redis_bench *b)
{
    for (unsigned i = 0; i < b->calls_n; i++) {
        if (!b->calls[i]->done) {
            return false;
        }
    }
    return true;
}

static void assert_no_error(const struct redis_bench *b)
{
    assert_true(all_are_done(b));
    for (unsigned i = 0; i < b->calls_n; i++) {
        if (b->calls[i]->reply.data[0] == '-') {
            fail_msg("command %u: %s", i, (const char *)b->calls[i]->reply.data);
        }
    }
}

static void pass_in_steps(struct relay_cluster *c, unsigned ms)
{
    enum { STEP_MS = 50 };
    for (unsigned i = 0; i < ms / STEP_MS; i++) {
        relay_cluster_pass(c, STEP_MS);
        relay_cluster_exchange(c);
    }
}

/* ---- Commands that wait behind others ---- */

/* The log commits one entry a second. */
static void commit_slowly(struct relay_cluster *c, unsigned entries)
{
    for (unsigned i = 0; i < entries; i++) {
        pass_in_steps(c, 1000);
        relay_cluster_commit(c, 1);
    }
    relay_cluster_exchange(c);
}

static void send_load(struct redis_bench *b, void *conn, unsigned commands)
{
    for (unsigned i = 0; i < commands; i++) {
        send_large_set(b, conn, i % 2 == 0 ? "a" : "b");
    }
}

static void assert_load_arrives(struct relay_cluster *c, unsigned node, void *conn)
{
    struct redis_bench *b = &c->nodes[node];
    send_load(b, conn, LOAD);
    redis_bench_send(b, conn, "WATCH a");
    redis_bench_send(b, conn, "INCR n"); /* is held until WATCH has its reply */
    commit_slowly(c, LOAD + 4);
    assert_no_error(b);
}

FLOW_TEST(a_bulk_load_at_a_follower_outlasts_the_timeout)
{
    assert_load_arrives(c, 1, c->nodes[1].conn);
}

FLOW_TEST(a_bulk_load_at_the_leader_outlasts_the_timeout)
{
    assert_load_arrives(c, 0, c->nodes[0].conn);
}

FLOW_TEST(a_bulk_load_on_the_cluster_port_outlasts_the_timeout)
{
    void *conn = redis_bench_connect(&c->nodes[0], 9);
    assert_load_arrives(c, 0, conn);
    redis_bench_disconnect(&c->nodes[0], conn);
}

FLOW_TEST(commands_wait_behind_the_load_of_another_front)
{
    struct redis_bench *other = &c->nodes[2];
    c->nodes[1].port->context.config.client_bytes *= 8; /* all of the load is sent at once */
    send_load(&c->nodes[1], c->nodes[1].conn, LOAD / 2);
    relay_cluster_exchange(c);
    redis_bench_send(other, other->conn, "MULTI");
    send_large_set(other, other->conn, "c");
    redis_bench_send(other, other->conn, "PING"); /* so the back holds the commands behind EXEC */
    redis_bench_send(other, other->conn, "EXEC");
    redis_bench_send(other, other->conn, "INCR n");
    commit_slowly(c, LOAD / 2 + 4);
    assert_no_error(other);
}

FLOW_TEST(a_bulk_load_ends_in_time_when_the_log_stops)
{
    void *conn = redis_bench_connect(&c->nodes[0], 9);
    send_load(&c->nodes[0], conn, LOAD / 2);
    send_load(&c->nodes[1], c->nodes[1].conn, LOAD);
    commit_slowly(c, 7);
    assert_false(all_are_done(&c->nodes[0]) || all_are_done(&c->nodes[1]));
    pass_in_steps(c, TIMEOUT_MS + 200);
    assert_true(all_are_done(&c->nodes[0]) && all_are_done(&c->nodes[1]));
    redis_bench_disconnect(&c->nodes[0], conn);
}

/* ---- Large replies ---- */

enum { READS = 200, ROUND_READS = REDIS_ROUND_BYTES / LARGE_BYTES + 1 };

/* Let the client of @node send READS large reads, and stop reading. Returns the first of them. */
static struct redis_call_of_test *const *send_unread_reads(struct relay_cluster *c, unsigned node)
{
    struct redis_bench *b = &c->nodes[node];
    send_large_set(b, b->conn, "a");
    relay_cluster_settle(c);
    redis_bench_forget(b);
    for (unsigned i = 0; i < READS; i++) {
        redis_bench_send(b, b->conn, "GET a");
    }
    b->unread_conn = b->conn;
    return b->calls;
}

static void assert_replies_follow_the_reader(struct relay_cluster *c, unsigned node)
{
    struct redis_bench *b = &c->nodes[node];
    struct redis_call_of_test *const *reads = send_unread_reads(c, node);
    redis_bench_send(b, b->conn, "SET a short");
    const struct redis_call_of_test *last = redis_bench_send(b, b->conn, "GET a");
    pass_in_steps(c, 2 * TIMEOUT_MS);
    assert_true(reads[ROUND_READS - 1]->done && !reads[ROUND_READS]->done);

    void *other = relay_cluster_connect(c, node);
    const struct redis_call_of_test *length = redis_bench_send(b, other, "STRLEN a");
    relay_cluster_exchange(c);
    assert_reply(length, ":71680\r\n");
    redis_bench_disconnect(b, other);

    b->unread_conn = NULL;
    relay_cluster_settle(c);
    assert_no_error(b);
    assert_true(reads[READS - 1]->reply.len > LARGE_BYTES);
    assert_reply(last, "$5\r\nshort\r\n");
}

FLOW_TEST(large_replies_at_a_follower_wait_for_their_reader)
{
    assert_replies_follow_the_reader(c, 1);
}

FLOW_TEST(large_replies_at_the_leader_wait_for_their_reader)
{
    assert_replies_follow_the_reader(c, 0);
}

FLOW_TEST(after_a_wait_for_the_leader_the_front_checks_the_order_of_commands_beyond_the_round)
{
    struct redis_bench *front = &c->nodes[1], *back = &c->nodes[0];
    struct redis_call_of_test *const *reads = send_unread_reads(c, 1);
    fixture_depose(&back->f);
    back->leader_known = false;
    relay_cluster_exchange(c);
    relay_cluster_elect(c, 0, 0);
    c->outdated[0] = false;
    redis_bench_turn(back);
    redis_bench_turn(back);
    unsigned returned = 0;
    list_for_each (it, next, &back->frames) {
        const struct bench_frame *frame = list_entry(it, struct bench_frame, link);
        struct relay_message m;
        assert_true(relay_message_decode(bytes_of(frame->data, frame->len), &m));
        returned += m.kind == RELAY_NOT_RUN && m.deferred == 0;
    }
    assert_int_equal(returned, READS - ROUND_READS);
    pass_in_steps(c, 200);
    assert_false(reads[ROUND_READS]->done);
    front->unread_conn = NULL;
    relay_cluster_settle(c);
    assert_no_error(front);
}

/* During a hand-over, the log refuses entries. That rejects a script without a result, if it waits for a
 * Reload. The INCR is rejected after its evaluation, which ends the round. Then the hand-over fails. */
FLOW_TEST(a_script_does_not_run_behind_a_later_write_after_a_failed_hand_over)
{
    struct redis_bench *front = &c->nodes[1], *back = &c->nodes[0];
    back->answer_loads = false;
    front->port->context.config.round_bytes = 1;
    back->f.propose_status = STATUS_NOT_LEADER;
    const struct redis_call_of_test *script =
        redis_bench_send(front, front->conn, "EVAL return(redis.call('set','n',10)) 2 n uncached");
    const struct redis_call_of_test *incr = redis_bench_send(front, front->conn, "INCR n");
    redis_bench_turn(front);
    while (relay_cluster_deliver(c, 1, 0, RELAY_FRONT)) {
    }
    redis_bench_turn(back);
    struct load *load = loads_find(&back->f.group->context.loads, bytes_from_text("uncached"));
    assert_non_null(load);
    back->answer_loads = true;
    struct group_request *waiting = list_entry(load->waits.next, struct load_wait, of_load)->request;
    request_finish(waiting, STATUS_NOT_LEADER, NULL);
    loader_answer(&back->f, NULL, NULL, 0);
    fixture_turn(&back->f);
    back->f.propose_status = STATUS_OK;
    relay_cluster_settle(c);
    assert_reply(incr, ":1\r\n");
    assert_true(script->done && bytes_begin_with(buf_bytes(&script->reply), bytes_from_text("-TRYAGAIN ")));
    relay_cluster_assert(c, 1, "GET n", "$1\r\n1\r\n");
}

FLOW_TEST(parked_commands_end_in_time_without_a_leader)
{
    struct redis_bench *b = &c->nodes[1];
    send_unread_reads(c, 1);
    pass_in_steps(c, 100);
    b->leader_known = false;
    b->unread_conn = NULL;
    pass_in_steps(c, TIMEOUT_MS + 300);
    assert_true(all_are_done(b));
    assert_begins((const char *)b->calls[READS - 1]->reply.data, "-CLUSTERDOWN ");
}

FLOW_TEST(parked_commands_end_when_their_node_stops)
{
    struct redis_bench *b = &c->nodes[1];
    send_unread_reads(c, 1);
    pass_in_steps(c, 100);
    redis_port_end_relays(b->port, b->f.now_ms);
    redis_bench_turn(b);
    assert_true(all_are_done(b));
}

/* Deliver the frames of node 1 to node 0 without the numbers that release 0.3 lacks. */
static void deliver_as_released_front(struct relay_cluster *c)
{
    list_for_each (it, next, &c->nodes[1].frames) {
        struct bench_frame *frame = list_entry(it, struct bench_frame, link);
        struct relay_message m;
        assert_true(relay_message_decode(bytes_of(frame->data, frame->len), &m));
        m.patience_ms = m.round_bytes = 0;
        assert_true(redis_back_receive(&c->nodes[0].port->back, 2, &m));
        list_remove(it);
        free(frame);
    }
}

FLOW_TEST(a_released_front_gets_neither_deferrals_nor_renewals)
{
    struct redis_bench *b = &c->nodes[1];
    struct redis_call_of_test *const *reads = send_unread_reads(c, 1);
    deliver_as_released_front(c);
    relay_cluster_exchange(c);
    assert_true(reads[READS - 1]->done);

    b->unread_conn = NULL;
    send_load(b, b->conn, 4);
    deliver_as_released_front(c);
    for (unsigned i = 0; i < 4; i++) {
        redis_bench_pass(&c->nodes[0], 1000);
        relay_cluster_commit(c, 1);
    }
    list_for_each (it, next, &c->nodes[0].frames) {
        assert_int_equal(list_entry(it, struct bench_frame, link)->data[1], RELAY_DONE);
    }
    relay_cluster_settle(c);
    assert_no_error(b);
}

/* ---- The dirty budget ---- */

/* Fill the dirty budget of 1 MiB, and send more. Returns the last command. */
static const struct redis_call_of_test *overfill_budget(struct redis_bench *b)
{
    redis_bench_init(b, 1);
    for (unsigned i = 0; i < 2 * LOAD; i++) {
        char key[16];
        snprintf(key, sizeof key, "k%u", i);
        send_large_set(b, b->conn, key);
    }
    const struct redis_call_of_test *last = redis_bench_send(b, b->conn, "STRLEN k0");
    redis_bench_settle(b);
    assert_false(last->done);
    return last;
}

TEST(writes_wait_for_a_slow_flush)
{
    struct redis_bench b;
    const struct redis_call_of_test *last = overfill_budget(&b);
    for (unsigned i = 0; !last->done; i++) {
        redis_bench_pass(&b, TIMEOUT_MS / 2);
        assert_true(i < b.f.sent_n);
        db_committed(&b.f, b.f.sent[i].id);
        redis_bench_settle(&b);
        redis_bench_pass(&b, 50);
    }
    assert_no_error(&b);
    redis_bench_deinit(&b);
}

TEST(writes_stop_waiting_when_the_flush_fails)
{
    struct redis_bench b;
    const struct redis_call_of_test *last = overfill_budget(&b);
    db_failed(&b.f, FLUSH_ERROR_OUTAGE, "connection refused");
    redis_bench_settle(&b);
    assert_true(last->done);
    assert_begins((const char *)b.calls[b.calls_n - 2]->reply.data, "-OOM ");
    redis_bench_deinit(&b);
}

TEST(writes_stop_waiting_when_the_database_is_silent)
{
    struct redis_bench b;
    overfill_budget(&b);
    redis_bench_pass(&b, 50);
    redis_bench_pass(&b, TIMEOUT_MS);
    assert_true(all_are_done(&b));
    const struct redis_call_of_test *set = send_large_set(&b, b.conn, "late");
    redis_bench_turn(&b);
    assert_true(set->done);
    assert_begins((const char *)set->reply.data, "-OOM ");
    redis_bench_deinit(&b);
}

FLOW_TEST(a_write_is_answered_before_the_turn_unless_another_command_runs)
{
    struct redis_bench *b = &c->nodes[0];
    const struct redis_call_of_test *alone = redis_bench_send(b, b->conn, "SET n 1");
    relay_cluster_exchange(c);
    relay_cluster_commit(c, 1);
    assert_false(alone->done);
    redis_port_answer_early(b->port);
    assert_reply(alone, OK);

    const struct redis_call_of_test *first = redis_bench_send(b, b->conn, "SET n 2");
    relay_cluster_exchange(c);
    const struct redis_call_of_test *second = redis_bench_send(b, b->conn, "GET n");
    relay_cluster_commit(c, 1);
    redis_port_answer_early(b->port);
    assert_false(first->done);
    relay_cluster_settle(c);
    assert_reply(first, OK);
    assert_reply(second, "$1\r\n2\r\n");
}
