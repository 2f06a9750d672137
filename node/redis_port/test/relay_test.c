/* The relay between the nodes of a relay_cluster, step by step. Node 0 leads at first; clients are at node
 * 1. */
#include <string.h>

#include "node/group/group_private.h"
#include "node/redis_port/parts.h"
#include "node/redis_port/test/relay_cluster.h"

#define OK       "+OK\r\n"
#define INCR_LUA "return(redis.call('incr',KEYS[1]))"

#define RELAY_TEST(name)                                                                                     \
    static void name##_body(struct relay_cluster *c);                                                        \
    TEST(name)                                                                                               \
    {                                                                                                        \
        static struct relay_cluster c;                                                                       \
        relay_cluster_init(&c);                                                                              \
        relay_cluster_assert(&c, 1, "MSET n 0 k 0", OK); /* opens the session */                             \
        name##_body(&c);                                                                                     \
        relay_cluster_deinit(&c);                                                                            \
    }                                                                                                        \
    static void name##_body(struct relay_cluster *c)

static struct redis_call_of_test *send_at_1(struct relay_cluster *c, const char *words)
{
    return redis_bench_send(&c->nodes[1], c->nodes[1].conn, words);
}

static void deliver_all(struct relay_cluster *c, unsigned from, unsigned to, enum relay_side side)
{
    while (relay_cluster_deliver(c, from, to, side)) {
    }
}

/* Let node 0 evaluate and propose what node 1 has sent, and lose all answers. */
static void run_without_answers(struct relay_cluster *c)
{
    deliver_all(c, 1, 0, RELAY_FRONT);
    redis_bench_turn(&c->nodes[0]);
    relay_cluster_break(c, 1, 0);
}

static void fail_over(struct relay_cluster *c, unsigned to, unsigned survivors)
{
    relay_cluster_elect(c, to, survivors);
    for (unsigned i = 0; i < RELAY_NODES; i++) {
        relay_cluster_inform(c, i);
    }
    relay_cluster_settle(c);
}

static void assert_error(const struct redis_call_of_test *call, const char *beginning)
{
    assert_true(call->done);
    assert_begins((const char *)call->reply.data, beginning);
}

/* ---- Exactly once ---- */

RELAY_TEST(a_committed_write_gets_its_kept_reply)
{
    const struct redis_call_of_test *incr = send_at_1(c, "INCR n"),
                                    *script = send_at_1(c, "EVAL " INCR_LUA " 1 n");
    send_at_1(c, "MULTI");
    send_at_1(c, "INCR n");
    send_at_1(c, "GET k");
    const struct redis_call_of_test *exec = send_at_1(c, "EXEC");
    run_without_answers(c);
    fail_over(c, 2, 1);
    assert_reply(incr, ":1\r\n");
    assert_reply(script, ":2\r\n");
    assert_reply(exec, "*2\r\n:3\r\n$1\r\n0\r\n");
    relay_cluster_assert(c, 1, "GET n", "$1\r\n3\r\n");
}

RELAY_TEST(lost_writes_run_again_in_their_order)
{
    const struct redis_call_of_test *first = send_at_1(c, "INCR n"), *read = send_at_1(c, "GET n");
    run_without_answers(c);
    const struct redis_call_of_test *second = send_at_1(c, "INCR n");
    fail_over(c, 1, 0);
    assert_reply(first, ":1\r\n");
    assert_reply(read, "$1\r\n1\r\n");
    assert_reply(second, ":2\r\n");
}

RELAY_TEST(a_question_cancels_a_try_that_arrives_after_another_election)
{
    const struct redis_call_of_test *incr = send_at_1(c, "INCR n");
    struct list delayed;
    list_init(&delayed);
    list_splice_back(&delayed, &c->nodes[1].frames);
    fail_over(c, 2, 0);
    assert_reply(incr, ":1\r\n");
    fail_over(c, 0, 0);
    list_splice_back(&c->nodes[1].frames, &delayed);
    relay_cluster_settle(c);
    relay_cluster_assert(c, 1, "GET n", "$1\r\n1\r\n");
}

RELAY_TEST(a_question_waits_for_the_entry_of_its_write)
{
    const struct redis_call_of_test *incr = send_at_1(c, "INCR n");
    run_without_answers(c);
    relay_cluster_reopen(c, 1, 0);
    relay_cluster_exchange(c);
    assert_false(incr->done);
    relay_cluster_settle(c);
    assert_reply(incr, ":1\r\n");
    relay_cluster_assert(c, 1, "GET n", "$1\r\n1\r\n");
}

RELAY_TEST(only_a_read_of_the_same_key_is_overtaken)
{
    const struct redis_call_of_test *one = send_at_1(c, "SET k 1"), *same = send_at_1(c, "GET k"),
                                    *other = send_at_1(c, "GET n"), *two = send_at_1(c, "SET k 2");
    run_without_answers(c);
    fail_over(c, 2, 1);
    assert_reply(one, OK);
    assert_error(same, "-TRYAGAIN ");
    assert_reply(other, "$1\r\n0\r\n");
    assert_reply(two, OK);
}

RELAY_TEST(a_script_overtakes_a_read_of_a_key_that_it_does_not_declare)
{
    const struct redis_call_of_test *read = send_at_1(c, "GET n");
    const struct redis_call_of_test *script = send_at_1(c, "EVAL return(redis.call('incr','n')) 1 k");
    run_without_answers(c);
    fail_over(c, 2, 1);
    assert_error(read, "-TRYAGAIN ");
    assert_reply(script, ":1\r\n");
}

RELAY_TEST(no_answer_goes_to_a_later_connection_of_its_front)
{
    send_at_1(c, "INCR n");
    run_without_answers(c);
    relay_cluster_reopen(c, 1, 0); /* the front could be a new process */
    relay_cluster_commit(c, 1);
    redis_bench_turn(&c->nodes[0]);
    assert_true(list_empty(&c->nodes[0].frames));
    relay_cluster_settle(c);
}

RELAY_TEST(a_write_that_had_no_effect_is_not_repeated_behind_a_later_one)
{
    const struct redis_call_of_test *add = send_at_1(c, "SET k 1 NX"), *del = send_at_1(c, "DEL k");
    run_without_answers(c);
    fail_over(c, 2, 1);
    assert_error(add, "-TRYAGAIN ");
    assert_reply(del, ":1\r\n");
    relay_cluster_assert(c, 1, "EXISTS k", ":0\r\n");
}

RELAY_TEST(an_answered_read_does_not_overtake_a_script_on_another_key)
{
    const struct redis_call_of_test *script = send_at_1(c, "EVAL " INCR_LUA " 1 n"),
                                    *read = send_at_1(c, "GET k");
    relay_cluster_exchange(c);
    assert_true(read->done);
    fail_over(c, 2, 0);
    assert_reply(script, ":1\r\n");
}

/* Let the reply to @first wait for the lease, while node 0 answers @later, which reads k. Then let @to lead,
 * and another client delete k. */
static const struct redis_call_of_test *overtake_by_read(
    struct relay_cluster *c, const char *first, const char *later, unsigned to)
{
    c->nodes[0].f.lease = false;
    const struct redis_call_of_test *call = send_at_1(c, first);
    relay_cluster_exchange(c);
    c->nodes[0].f.lease = true;
    relay_cluster_assert(c, 1, later, "$1\r\n0\r\n");
    assert_false(call->done);
    relay_cluster_elect(c, to, 0);
    relay_cluster_inform(c, 2);
    relay_cluster_assert(c, 2, "DEL k", ":1");
    relay_cluster_inform(c, 1);
    relay_cluster_inform(c, 0);
    relay_cluster_settle(c);
    return call;
}

RELAY_TEST(a_write_that_had_no_effect_is_not_repeated_behind_a_later_read)
{
    assert_error(overtake_by_read(c, "SETNX k 1", "GET k", 2), "-TRYAGAIN ");
}

RELAY_TEST(a_read_is_not_repeated_behind_a_later_read)
{
    assert_error(overtake_by_read(c, "GET k", "GET k", 2), "-TRYAGAIN ");
}

RELAY_TEST(a_read_overtakes_a_script_that_does_not_declare_its_key)
{
    assert_error(overtake_by_read(c, "EVAL return(redis.call('get','k')) 1 n", "GET k", 2), "-TRYAGAIN ");
}

RELAY_TEST(a_script_overtakes_by_reading_a_key_that_it_does_not_declare)
{
    assert_error(overtake_by_read(c, "GET k", "EVAL return(redis.call('get','k')) 1 n", 2), "-TRYAGAIN ");
}

RELAY_TEST(a_leader_that_is_elected_again_repeats_nothing_behind_a_later_read)
{
    assert_error(overtake_by_read(c, "SETNX k 1", "GET k", 0), "-TRYAGAIN ");
}

RELAY_TEST(a_read_between_two_writes_is_answered_before_the_second)
{
    send_at_1(c, "SET k 1");
    const struct redis_call_of_test *read = send_at_1(c, "GET k");
    send_at_1(c, "SET k 2");
    relay_cluster_exchange(c);
    relay_cluster_commit(c, 1);
    redis_bench_turn(&c->nodes[0]);
    relay_cluster_deliver(c, 0, 1, RELAY_BACK);
    relay_cluster_deliver(c, 0, 1, RELAY_BACK);
    relay_cluster_break(c, 1, 0);
    fail_over(c, 2, 0);
    assert_reply(read, "$1\r\n1\r\n");
}

RELAY_TEST(a_late_answer_to_a_read_counts_if_the_earlier_writes_have_run)
{
    send_at_1(c, "SET k 1");
    const struct redis_call_of_test *read = send_at_1(c, "GET k"), *nothing = send_at_1(c, "SETNX k 3");
    send_at_1(c, "SET k 2");
    relay_cluster_exchange(c);
    relay_cluster_commit(c, 1);
    redis_bench_turn(&c->nodes[0]);
    relay_cluster_elect(c, 2, 0);
    relay_cluster_inform(c, 1);
    redis_bench_turn(&c->nodes[1]); /* the front hears of the hand-over before the answers */
    relay_cluster_inform(c, 0);
    relay_cluster_settle(c);
    assert_reply(read, "$1\r\n1\r\n");
    assert_reply(nothing, ":0\r\n");
}

/* Let node 0 work as long as a transfer would, then make node 2 the leader. */
static void hand_over_to_2(struct relay_cluster *c)
{
    struct fixture *f = &c->nodes[0].f;
    for (unsigned turn = 0; !group_finish_requests(f->group, false); turn++) {
        assert_true(turn < 10);
        relay_cluster_commit(c, UINT32_MAX);
        redis_bench_turn(&c->nodes[0]);
    }
    fail_over(c, 2, 0);
}

RELAY_TEST(a_hand_over_waits_for_a_read_that_needs_the_lease)
{
    send_at_1(c, "SET k 1");
    const struct redis_call_of_test *read = send_at_1(c, "GET k");
    send_at_1(c, "SET k 2");
    relay_cluster_exchange(c);
    c->nodes[0].f.lease = false;
    relay_cluster_commit(c, 1);
    redis_bench_turn(&c->nodes[0]);
    relay_cluster_commit(c, UINT32_MAX);
    struct group *group = c->nodes[0].f.group;
    assert_false(group_finish_requests(group, false));
    group_on_barrier(group, group->queue.barrier.token);
    hand_over_to_2(c);
    assert_reply(read, "$1\r\n1\r\n");
}

RELAY_TEST(a_hand_over_waits_for_a_load_that_a_script_has_passed_and_begins_nothing_new)
{
    c->nodes[0].answer_loads = false;
    const struct redis_call_of_test *cold = send_at_1(c, "INCR cold");
    send_at_1(c, "EVAL " INCR_LUA " 1 n");
    relay_cluster_settle(c);
    assert_false(group_finish_requests(c->nodes[0].f.group, false));
    const struct redis_call_of_test *late = send_at_1(c, "INCR n");
    relay_cluster_settle(c);
    assert_false(cold->done || late->done);
    loader_answer(&c->nodes[0].f, NULL, NULL, 0);
    hand_over_to_2(c);
    assert_reply(cold, ":1\r\n");
    assert_reply(late, ":2\r\n");
}

RELAY_TEST(requests_that_a_hand_over_has_held_go_on_if_it_gives_up_or_leadership_ends)
{
    c->nodes[0].answer_loads = false;
    redis_bench_send(&c->nodes[2], c->nodes[2].conn, "GET cold");
    relay_cluster_exchange(c);
    assert_false(group_finish_requests(c->nodes[0].f.group, false));
    const struct redis_call_of_test *first = send_at_1(c, "INCR n");
    relay_cluster_exchange(c);
    assert_true(group_finish_requests(c->nodes[0].f.group, true));
    relay_cluster_settle(c);
    assert_reply(first, ":1\r\n");

    assert_false(group_finish_requests(c->nodes[0].f.group, false));
    const struct redis_call_of_test *second = redis_bench_send(&c->nodes[0], c->nodes[0].conn, "GET n");
    fail_over(c, 2, 0);
    assert_reply(second, "$1\r\n1\r\n");
    fail_over(c, 0, 0);
    relay_cluster_assert(c, 1, "INCR n", ":2\r\n");
}

RELAY_TEST(a_lost_long_reply_is_unknown)
{
    relay_cluster_assert(c, 1, "SETRANGE k 5000 x", ":5001\r\n");
    const struct redis_call_of_test *swap = send_at_1(c, "GETSET k new");
    run_without_answers(c);
    fail_over(c, 2, 1);
    assert_error(swap, "-UNKNOWN the write was executed");
    relay_cluster_assert(c, 1, "GET k", "$3\r\nnew\r\n");
}

RELAY_TEST(the_largest_value_fits_beside_its_outcome)
{
    static uint8_t value[LIMIT_VALUE_BYTES], key[LIMIT_KEY_BYTES];
    memset(key, 'k', sizeof key);
    struct bytes args[] = {bytes_from_text("GETSET"), bytes_of(key, sizeof key), bytes_of(value, 4000)};
    struct redis_bench *b = &c->nodes[1];
    c->nodes[0].f.group->context.config.dirty_bytes_max = 4 * sizeof value;
    redis_bench_send_args(b, b->conn, args, 3);
    args[2].len = sizeof value;
    const struct redis_call_of_test *swap = redis_bench_send_args(b, b->conn, args, 3);
    relay_cluster_settle(c);
    assert_error(swap, "$4000\r\n");
}

/* ---- Sessions ---- */

/* Leave room for only one session, and let node 2 take it. */
static void displace_session(struct relay_cluster *c)
{
    for (unsigned i = 0; i < RELAY_NODES; i++) {
        relay_cluster_catch_up(c, i);
        sessions_apply_limits(&c->nodes[i].f.group->context.state.sessions, 1, 1 << 20);
    }
    relay_cluster_assert(c, 2, "SET other 1", OK);
}

RELAY_TEST(a_write_that_meets_an_expired_session_gets_a_new_one)
{
    displace_session(c);
    relay_cluster_assert(c, 1, "INCR n", ":1\r\n");
}

RELAY_TEST(a_write_ends_although_each_of_its_sessions_is_displaced)
{
    struct state *state = &c->nodes[0].f.group->context.state;
    c->nodes[0].answer_loads = false;
    const struct redis_call_of_test *slow = send_at_1(c, "INCR cold");
    for (unsigned tries = 0; tries < 10 && !slow->done; tries++) {
        relay_cluster_settle(c);
        relay_cluster_pass(c, TIMEOUT_MS / 4);
        c->nodes[0].f.group->queue.first_served = 0; /* as on a busy leader, which renews the write's time */
        displace_session(c);
        loader_answer(&c->nodes[0].f, NULL, NULL, 0);
        relay_cluster_exchange(c);
        state_forget(state, state_find(state, bytes_from_text("cold")));
    }
    assert_error(slow, "-TRYAGAIN the leader keeps too few sessions");
    c->nodes[0].answer_loads = true;
    relay_cluster_assert(c, 1, "INCR cold", ":1\r\n");
}

RELAY_TEST(a_read_runs_again_behind_a_write_that_was_refused)
{
    displace_session(c);
    send_at_1(c, "EVAL return(redis.call('incr','n')) 0");
    relay_cluster_assert(c, 1, "GET n", "$1\r\n1\r\n");
}

RELAY_TEST(a_slow_write_does_not_expire_under_the_results_of_later_ones)
{
    for (unsigned i = 0; i < RELAY_NODES; i++) {
        relay_cluster_catch_up(c, i);
        sessions_apply_limits(&c->nodes[i].f.group->context.state.sessions, 100, 8192);
    }
    c->nodes[0].answer_loads = false;
    const struct redis_call_of_test *slow = send_at_1(c, "INCR cold");
    for (unsigned i = 0; i < 100; i++) {
        send_at_1(c, "INCR n");
        relay_cluster_exchange(c);
        relay_cluster_commit(c, UINT32_MAX);
        relay_cluster_catch_up(c, 1);
        relay_cluster_exchange(c);
    }
    loader_answer(&c->nodes[0].f, NULL, NULL, 0);
    for (unsigned i = 0; i < 4; i++) { /* no time passes, so nothing is sent again */
        relay_cluster_exchange(c);
        relay_cluster_commit(c, UINT32_MAX);
    }
    assert_reply(slow, ":1\r\n");
    relay_cluster_assert(c, 1, "GET n", "$3\r\n100\r\n");
}

RELAY_TEST(a_write_whose_session_expires_before_the_question_is_unknown)
{
    const struct redis_call_of_test *incr = send_at_1(c, "INCR n");
    run_without_answers(c);
    relay_cluster_commit(c, 1);
    displace_session(c);
    relay_cluster_reopen(c, 1, 0);
    relay_cluster_settle(c);
    assert_error(incr, "-UNKNOWN ");
    relay_cluster_assert(c, 1, "INCR n", ":2\r\n");
}

RELAY_TEST(answered_writes_leave_no_results_behind)
{
    for (unsigned i = 0; i < 5; i++) {
        relay_cluster_assert(c, 1, "INCR n", ":");
    }
    assert_int_equal(group_state(c->nodes[0].f.group)->sessions.result_count, 1);
}

RELAY_TEST(reads_go_on_if_no_session_can_be_opened)
{
    c->nodes[0].f.propose_status = STATUS_NO_SPACE;
    struct redis_bench *b = &c->nodes[2];
    const struct redis_call_of_test *write = redis_bench_send(b, b->conn, "INCR n");
    relay_cluster_assert(c, 2, "GET k", "$1\r\n0\r\n");
    assert_error(write, "-NOSPACE ");
}

/* ---- No leader ---- */

RELAY_TEST(without_a_leader_only_a_write_that_was_sent_is_unknown)
{
    const struct redis_call_of_test *sent = send_at_1(c, "INCR n"), *read = send_at_1(c, "GET k");
    run_without_answers(c);
    const struct redis_call_of_test *unsent = send_at_1(c, "INCR k"), *keys = send_at_1(c, "KEYS *");
    c->nodes[1].leader_known = false;
    redis_bench_pass(&c->nodes[1], TIMEOUT_MS - 1);
    assert_false(sent->done || read->done || unsent->done);
    redis_bench_pass(&c->nodes[1], 30);
    assert_error(sent, "-UNKNOWN ");
    assert_error(read, "-CLUSTERDOWN ");
    assert_error(unsent, "-CLUSTERDOWN ");
    redis_bench_pass(&c->nodes[1], 30);
    assert_error(keys, "-CLUSTERDOWN ");
}

RELAY_TEST(a_listing_that_the_leader_cannot_serve_ends)
{
    c->nodes[0].f.group->context.state.claimed = false;
    const struct redis_call_of_test *keys = send_at_1(c, "KEYS *");
    relay_cluster_settle(c);
    relay_cluster_pass(c, TIMEOUT_MS);
    relay_cluster_settle(c);
    assert_error(keys, "-CLUSTERDOWN ");
}

RELAY_TEST(a_stopping_front_answers_all_that_waits)
{
    struct redis_bench *b = &c->nodes[1];
    const struct redis_call_of_test *wait = send_at_1(c, "WB.WAITFLUSH k 0"), *sent = send_at_1(c, "INCR n");
    const struct redis_call_of_test *keys = send_at_1(c, "KEYS *"), *held = send_at_1(c, "INCR k");
    redis_port_stop(b->port);
    redis_port_end_relays(b->port, b->f.now_ms + 100);
    redis_bench_pass(b, 99);
    assert_false(sent->done);
    for (unsigned i = 0; i < 4; i++) {
        redis_bench_pass(b, 1);
    }
    assert_error(wait, "-CLUSTERDOWN ");
    assert_error(sent, "-UNKNOWN ");
    assert_error(keys, "-CLUSTERDOWN ");
    assert_error(held, "-CLUSTERDOWN ");
}

RELAY_TEST(a_stopped_back_does_not_ask_who_leads)
{
    const struct redis_call_of_test *read = send_at_1(c, "GET k");
    deliver_all(c, 1, 0, RELAY_FRONT);
    struct redis_port_config *config = &c->nodes[0].port->context.config;
    const struct redis_port_ops *ops = config->ops;
    redis_port_stop(c->nodes[0].port);
    config->ops = &(struct redis_port_ops){0}; /* the node has closed its replicas */
    fixture_depose(&c->nodes[0].f);
    config->ops = ops;
    fail_over(c, 2, 0);
    assert_reply(read, "$1\r\n0\r\n");
}

RELAY_TEST(an_older_leader_is_named_as_the_cause)
{
    c->nodes[1].relay_states[0] = RELAY_UNSUPPORTED;
    relay_cluster_assert(c, 1, "GET k", "-CLUSTERDOWN the leader runs an older release");
}

RELAY_TEST(a_follower_does_not_answer_from_its_own_memory)
{
    static const char *const commands[] = {"DBSIZE", "RANDOMKEY", "KEYS *", "SCAN 0", "GET k", "MULTI"};
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        c->nodes[1].leader = 2;
        const struct redis_call_of_test *call = send_at_1(c, commands[i]);
        if (call->done) {
            send_at_1(c, "DBSIZE");
            call = send_at_1(c, "EXEC");
        }
        relay_cluster_settle(c);
        assert_false(call->done);
        relay_cluster_inform(c, 1);
        relay_cluster_settle(c);
        assert_true(call->done);
        assert_int_not_equal(call->reply.data[0], '-');
    }
}

RELAY_TEST(a_stopping_leader_serves_its_own_clients_through_the_next)
{
    struct redis_bench *b = &c->nodes[0];
    const struct redis_call_of_test *watch = redis_bench_send(b, b->conn, "WATCH k");
    const struct redis_call_of_test *held = redis_bench_send(b, b->conn, "INCR n");
    redis_port_stop(b->port);
    const struct redis_call_of_test *relayed = send_at_1(c, "INCR k");
    relay_cluster_settle(c);
    assert_false(held->done || relayed->done);
    fail_over(c, 2, 0);
    assert_reply(watch, OK);
    assert_reply(held, ":1\r\n");
    assert_reply(relayed, ":1\r\n");
    assert_false(held->close_after);
}

/* ---- What a connection keeps ---- */

static void assert_exec_after_failover(struct relay_cluster *c, const char *between, const char *reply)
{
    relay_cluster_assert(c, 1, "WATCH k absent", OK);
    fail_over(c, 2, 0);
    relay_cluster_assert(c, 0, between, ":");
    send_at_1(c, "MULTI");
    send_at_1(c, "SET k 7");
    relay_cluster_assert(c, 1, "EXEC", reply);
}

RELAY_TEST(a_watch_outlives_its_leader)
{
    assert_exec_after_failover(c, "INCR n", "*1\r\n" OK);
}

RELAY_TEST(a_watch_sees_a_write_under_the_next_leader)
{
    assert_exec_after_failover(c, "INCR k", "*-1\r\n");
}

RELAY_TEST(select_in_a_transaction_counts_only_if_exec_runs)
{
    send_at_1(c, "MULTI");
    send_at_1(c, "SELECT 3");
    send_at_1(c, "DISCARD");
    relay_cluster_assert(c, 1, "GET k", "$1\r\n0\r\n");
    send_at_1(c, "MULTI");
    send_at_1(c, "DBSIZE");
    send_at_1(c, "SELECT 3");
    send_at_1(c, "SET k 3");
    send_at_1(c, "DBSIZE");
    const struct redis_call_of_test *exec = send_at_1(c, "EXEC");
    relay_cluster_assert(c, 1, "GET k", "$1\r\n3\r\n");
    assert_error(exec, "*4\r\n:2\r\n" OK OK);
    relay_cluster_assert(c, 2, "GET k", "$1\r\n0\r\n");

    relay_cluster_assert(c, 1, "WATCH k", OK);
    relay_cluster_assert(c, 1, "INCR k", ":4\r\n");
    send_at_1(c, "MULTI");
    send_at_1(c, "SELECT 0");
    relay_cluster_assert(c, 1, "EXEC", "*-1\r\n");
    relay_cluster_assert(c, 1, "GET k", "$1\r\n4\r\n");
}

RELAY_TEST(commands_about_the_connection_are_not_queued)
{
    send_at_1(c, "MULTI");
    assert_error(send_at_1(c, "CLIENT SETNAME a"), "-ERR Command not allowed inside a transaction");
    assert_error(send_at_1(c, "HELLO 3"), "-ERR Command not allowed inside a transaction");
    relay_cluster_assert(c, 1, "EXEC", "-EXECABORT ");
}

RELAY_TEST(a_listing_and_a_change_of_the_user_wait_for_earlier_commands)
{
    send_at_1(c, "SET new 1");
    const struct redis_call_of_test *size = send_at_1(c, "DBSIZE");
    assert_int_equal(c->nodes[1].port->front.lanes.totals.legs_n, 1); /* after a failover it could overtake */
    relay_cluster_settle(c);
    assert_reply(size, ":3\r\n");
    send_at_1(c, "INCR n");
    const struct redis_call_of_test *reset = send_at_1(c, "RESET");
    assert_false(reset->done);
    relay_cluster_settle(c);
    assert_reply(reset, "+RESET\r\n");
}

RELAY_TEST(each_reply_has_the_protocol_of_its_command)
{
    const struct redis_call_of_test *before = send_at_1(c, "GET none");
    send_at_1(c, "HELLO 3");
    relay_cluster_assert(c, 1, "GET none", "_\r\n");
    assert_reply(before, "$-1\r\n");
}

/* ---- Scripts ---- */

static const char *evalsha_words(void)
{
    static char words[100];
    char sha[SCRIPT_SHA_CHARS + 1];
    script_sha(bytes_from_text(INCR_LUA), sha);
    snprintf(words, sizeof words, "EVALSHA %s 1 n", sha);
    return words;
}

RELAY_TEST(a_script_reaches_all_nodes_and_one_that_was_away)
{
    relay_cluster_break(c, 1, 2);
    relay_cluster_assert(c, 1, "SCRIPT LOAD " INCR_LUA, "$40\r\n");
    relay_cluster_assert(c, 2, evalsha_words(), ":1\r\n");
    relay_cluster_reopen(c, 1, 2);
    fail_over(c, 2, 0);
    relay_cluster_assert(c, 2, evalsha_words(), ":2\r\n");
    relay_cluster_assert(c, 0, "SCRIPT FLUSH", OK);
    relay_cluster_assert(c, 1, evalsha_words(), "-NOSCRIPT ");
}

RELAY_TEST(a_script_of_a_transaction_is_known_to_the_next_leader)
{
    send_at_1(c, "MULTI");
    send_at_1(c, "EVAL " INCR_LUA " 1 n");
    relay_cluster_assert(c, 1, "EXEC", "*1\r\n:1\r\n");
    fail_over(c, 2, 0);
    relay_cluster_assert(c, 0, evalsha_words(), ":2\r\n");
}

/* ---- Limits ---- */

RELAY_TEST(a_front_that_does_not_read_gets_no_long_replies)
{
    relay_cluster_assert(c, 1, "SETRANGE k 5000 x", ":5001\r\n");
    c->nodes[0].unsent_bytes = SIZE_MAX;
    relay_cluster_assert(c, 1, "GET k", "-OOM ");
    relay_cluster_assert(c, 1, "GETSET k 1", "-UNKNOWN the write was executed");
    relay_cluster_assert(c, 1, "GET k", "$1\r\n1\r\n");
}

RELAY_TEST(commands_wait_at_the_front_while_its_connection_is_full)
{
    c->nodes[1].unsent_bytes = LIMIT_FRAME_BYTES + 1;
    const struct redis_call_of_test *incr = send_at_1(c, "INCR n");
    redis_bench_turn(&c->nodes[1]);
    assert_true(list_empty(&c->nodes[1].frames));
    c->nodes[1].unsent_bytes = 0;
    relay_cluster_settle(c);
    assert_reply(incr, ":1\r\n");
}

RELAY_TEST(a_leader_of_an_older_release_gets_no_frame_above_its_limit)
{
    static uint8_t value[LIMIT_LARGE_VALUE_BYTES];
    const struct bytes args[] = {bytes_from_text("SET"), bytes_from_text("k"), bytes_of(value, sizeof value)};
    c->nodes[1].peers_are_old = true;
    const struct redis_call_of_test *set = redis_bench_send_args(&c->nodes[1], c->nodes[1].conn, args, 3);
    relay_cluster_settle(c);
    assert_begins((const char *)set->reply.data, "-TOOBIG the leader runs an older release");
}

RELAY_TEST(a_flood_waits_at_the_front_instead_of_being_refused)
{
    const struct redis_call_of_test *last = NULL;
    c->nodes[0].port->context.config.client_bytes = c->nodes[1].port->context.config.client_bytes =
        256 * 1024;
    for (unsigned i = 0; i < 200; i++) {
        last = send_at_1(c, "INCR n");
    }
    relay_cluster_settle(c);
    relay_cluster_settle(c);
    assert_reply(last, ":200\r\n");
}

RELAY_TEST(a_wait_for_the_flush_keeps_its_timeout_over_a_failover)
{
    const struct redis_call_of_test *wait = send_at_1(c, "WB.WAITFLUSH k 1000");
    relay_cluster_exchange(c);
    relay_cluster_pass(c, 900);
    fail_over(c, 2, 0);
    assert_false(wait->done);
    relay_cluster_pass(c, 100);
    relay_cluster_settle(c);
    assert_reply(wait, ":0\r\n");
}

RELAY_TEST(the_leader_refuses_commands_beyond_its_memory_for_clients)
{
    c->nodes[0].port->context.config.client_bytes = 100;
    const struct redis_call_of_test *first = send_at_1(c, "INCR n"), *second = send_at_1(c, "INCR n");
    relay_cluster_settle(c);
    assert_reply(first, ":1\r\n");
    assert_error(second, "-OOM ");
    relay_cluster_assert(c, 1, "INCR n", ":2\r\n");
}

RELAY_TEST(a_wait_for_the_flush_has_no_deadline_and_ends_with_its_client)
{
    struct redis_bench *b = &c->nodes[1];
    void *conn = relay_cluster_connect(c, 1);
    const struct redis_call_of_test *wait = redis_bench_send(b, conn, "WB.WAITFLUSH k 0");
    relay_cluster_settle(c);
    relay_cluster_pass(c, 2 * TIMEOUT_MS);
    relay_cluster_settle(c);
    assert_false(wait->done);
    redis_bench_disconnect(b, conn);
    relay_cluster_settle(c);
    relay_cluster_settle(c);
    assert_true(wait->done);
    assert_true(list_empty(&c->nodes[0].port->back.running));
}

RELAY_TEST(a_write_runs_although_its_client_has_gone)
{
    struct redis_bench *b = &c->nodes[1];
    void *conn = relay_cluster_connect(c, 1);
    redis_bench_send(b, conn, "INCR n");
    run_without_answers(c);
    redis_bench_disconnect(b, conn);
    fail_over(c, 2, 0);
    relay_cluster_assert(c, 1, "GET n", "$1\r\n1\r\n");
}

RELAY_TEST(the_back_forgets_idle_clients)
{
    for (unsigned i = 0; i < 2; i++) {
        assert_false(list_empty(&c->nodes[0].port->back.clients));
        redis_bench_pass(&c->nodes[0], 1000);
    }
    assert_true(list_empty(&c->nodes[0].port->back.clients));
}

RELAY_TEST(a_command_is_counted_at_its_front_only)
{
    relay_cluster_assert(c, 1, "HGET k f", "-WRONGTYPE ");
    const struct redis_command *hget = redis_command_find(bytes_from_text("hget"));
    assert_int_equal(redis_stats_of(&c->nodes[1].port->meter.stats, hget)->failed, 1);
    assert_int_equal(redis_stats_of(&c->nodes[0].port->meter.stats, hget)->calls.count, 0);
    assert_int_equal(redis_port_outcomes(c->nodes[1].port)->keyed.count, 2);
}

/* ---- Messages that no front sends ---- */

/* Send node 0 a RELAY_RUN of @name without arguments, and return whether it is accepted. */
static bool send_forged(
    struct relay_cluster *c, struct relay_message m, const char *name, enum relay_side side)
{
    struct bytes arg = bytes_from_text(name);
    struct buf frame = {0};
    relay_message_encode_head(&m, &frame);
    relay_commands_encode(&(struct relay_commands){.command = {.args = &arg, .n = 1}}, &frame);
    bool accepted = redis_port_on_relay_frame(c->nodes[0].port, 3, side, buf_bytes(&frame));
    buf_deinit(&frame);
    return accepted;
}

RELAY_TEST(a_message_with_impossible_fields_is_malformed)
{
    const struct relay_message good = {.kind = RELAY_RUN, .groups = 1, .protocol = 2, .timeout_ms = 100};
    struct relay_message m = good;
    assert_true(send_forged(c, m, "DBSIZE", RELAY_BACK));
    assert_false(send_forged(c, m, "DBSIZE", RELAY_FRONT));
    m.group = 1;
    assert_false(send_forged(c, m, "DBSIZE", RELAY_BACK));
    m = good;
    m.protocol = 4;
    assert_false(send_forged(c, m, "DBSIZE", RELAY_BACK));
    m = good;
    m.kind = RELAY_DONE;
    assert_false(send_forged(c, m, "DBSIZE", RELAY_BACK));
}

TEST(an_undecided_answer_has_the_released_bytes)
{
    const uint8_t released[] = {4, RELAY_DONE, 7, 1, STATUS_NOT_LEADER, 0, 0};
    struct buf frame = {0};
    relay_message_encode_head(&(struct relay_message){.kind = RELAY_DONE, .id = 7, .wrote = true}, &frame);
    assert_true(bytes_equal(buf_bytes(&frame), bytes_of(released, sizeof released)));
    struct relay_message m;
    assert_true(relay_message_decode(buf_bytes(&frame), &m));
    assert_false(m.decided);

    buf_clear(&frame);
    relay_message_encode_head(&(struct relay_message){.kind = RELAY_DONE, .decided = true}, &frame);
    assert_true(relay_message_decode(buf_bytes(&frame), &m));
    assert_true(m.decided);
    assert_int_equal(m.status, STATUS_OK);
    buf_deinit(&frame);
}

RELAY_TEST(the_back_runs_no_command_about_a_connection)
{
    static const char *const names[] = {"QUIT", "RESET", "MULTI", "HELLO", "POST"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        assert_true(send_forged(
            c, (struct relay_message){.kind = RELAY_RUN, .groups = 1, .protocol = 2}, names[i], RELAY_BACK));
        redis_bench_turn(&c->nodes[0]);
        struct bench_frame *frame = list_entry(list_pop_front(&c->nodes[0].frames), struct bench_frame, link);
        struct relay_message answer;
        assert_true(relay_message_decode(bytes_of(frame->data, frame->len), &answer));
        assert_true(answer.kind == RELAY_NOT_RUN || bytes_begin_with(answer.body, bytes_from_text("-ERR ")));
        free(frame);
    }
}
