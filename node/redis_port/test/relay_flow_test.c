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
