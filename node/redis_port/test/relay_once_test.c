/* Commands that their client sends again: with an id, and after it has stopped waiting. Node 0 leads at
 * first. */
#include <string.h>

#include "node/group/group_private.h"
#include "node/redis_port/commands/write_id.h"
#include "node/redis_port/parts.h"
#include "node/redis_port/test/relay_cluster.h"

#define INCR_LUA "return(redis.call('incr',KEYS[1]))"
#define OTHER    "-ERR the id belongs to another command"

#define ONCE_TEST(name)                                                                                      \
    static void name##_body(struct relay_cluster *c);                                                        \
    TEST(name)                                                                                               \
    {                                                                                                        \
        static struct relay_cluster c;                                                                       \
        relay_cluster_init_prepared(&c, raise_level);                                                        \
        relay_cluster_assert(&c, 1, "MSET n 0 k 0", "+OK");                                                  \
        relay_cluster_assert(&c, 2, "SET k 0", "+OK");                                                       \
        name##_body(&c);                                                                                     \
        relay_cluster_deinit(&c);                                                                            \
    }                                                                                                        \
    static void name##_body(struct relay_cluster *c)

static void raise_level(struct redis_bench *b)
{
    group_raise_level(b->f.group, LEVEL_WRITE_IDS);
    redis_bench_settle(b);
}

static struct redis_call_of_test *send_at(struct relay_cluster *c, unsigned node, const char *words)
{
    return redis_bench_send(&c->nodes[node], c->nodes[node].conn, words);
}

/* Send MULTI, @first, @second and @exec, and check the last reply. */
static void assert_exec(
    struct relay_cluster *c, const char *first, const char *second, const char *exec, const char *reply)
{
    relay_cluster_assert(c, 1, "MULTI", "+OK");
    relay_cluster_assert(c, 1, first, "+QUEUED");
    relay_cluster_assert(c, 1, second, "+QUEUED");
    relay_cluster_assert(c, 1, exec, reply);
}

/* ---- Ids ---- */

ONCE_TEST(a_repeat_at_any_node_gets_the_first_reply)
{
    relay_cluster_assert(c, 1, "WB.ONCE a INCRBY n 5", ":5");
    relay_cluster_assert(c, 1, "WB.ONCE b INCRBY n 5", ":10");
    for (unsigned node = 0; node < RELAY_NODES; node++) {
        relay_cluster_assert(c, node, "wb.once a incrby n 5", ":5");
    }
    relay_cluster_assert(c, 1, "WB.ONCE a INCRBY n 6", OTHER);
    relay_cluster_assert(c, 1, "WB.ONCE a DECRBY n 5", OTHER);
    relay_cluster_assert(c, 1, "WB.ONCE a GET n", "$2\r\n10\r\n");
}

ONCE_TEST(a_repeat_waits_for_a_first_try_in_flight_and_keeps_its_place)
{
    const struct redis_call_of_test *first = send_at(c, 1, "WB.ONCE a INCR n");
    relay_cluster_exchange(c);
    const struct redis_call_of_test *repeat = send_at(c, 2, "WB.ONCE a INCR n"),
                                    *read = send_at(c, 2, "GET n");
    relay_cluster_exchange(c);
    assert_false(first->done || repeat->done || read->done);
    relay_cluster_settle(c);
    assert_reply(first, ":1\r\n");
    assert_reply(repeat, ":1\r\n");
    assert_reply(read, "$1\r\n1\r\n");
}

ONCE_TEST(both_tries_count_once_through_a_failover)
{
    for (unsigned survivors = 0; survivors < 2; survivors++) {
        const char *words = survivors == 0 ? "WB.ONCE a INCR n" : "WB.ONCE b INCR n";
        const struct redis_call_of_test *first = send_at(c, 1, words), *repeat = send_at(c, 2, words);
        relay_cluster_exchange(c);
        relay_cluster_elect(c, c->leader + 1, survivors);
        for (unsigned i = 0; i < RELAY_NODES; i++) {
            relay_cluster_inform(c, i);
        }
        relay_cluster_settle(c);
        assert_reply(first, survivors == 0 ? ":1\r\n" : ":2\r\n");
        assert_reply(repeat, (const char *)first->reply.data);
    }
}

static void pass_a_window(struct relay_cluster *c)
{
    relay_cluster_pass(c, WRITE_IDS_WINDOW_MS_DEFAULT + 2000);
}

ONCE_TEST(the_time_without_a_leader_is_no_part_of_the_window)
{
    relay_cluster_assert(c, 1, "WB.ONCE a INCR n", ":1");
    pass_a_window(c);
    relay_cluster_elect(c, 1, 0);
    for (unsigned i = 0; i < RELAY_NODES; i++) {
        relay_cluster_inform(c, i);
    }
    relay_cluster_assert(c, 2, "WB.ONCE a INCR n", ":1");
    relay_cluster_assert(c, 2, "INCR n", ":2");
    relay_cluster_assert(c, 2, "WB.ONCE a INCR n", ":1");
    pass_a_window(c);
    relay_cluster_assert(c, 2, "WB.ONCE a INCR n", ":3");
}

ONCE_TEST(a_write_that_has_changed_nothing_stays_so)
{
    relay_cluster_assert(c, 1, "WB.ONCE a SETNX k 1", ":0");
    relay_cluster_assert(c, 1, "WB.ONCE b LPUSH k 1", "-WRONGTYPE");
    relay_cluster_assert(c, 1, "DEL k", ":1");
    relay_cluster_assert(c, 2, "WB.ONCE a SETNX k 1", ":0");
    relay_cluster_assert(c, 2, "WB.ONCE b LPUSH k 1", "-WRONGTYPE");
    relay_cluster_assert(c, 1, "EXISTS k", ":0");
}

ONCE_TEST(a_script_is_the_same_by_its_text_and_its_sha)
{
    char sha[SCRIPT_SHA_CHARS + 1], words[128];
    script_sha(bytes_from_text(INCR_LUA), sha);
    snprintf(words, sizeof words, "WB.ONCE a EVALSHA %s 1 n", sha);
    relay_cluster_assert(c, 1, words, "-NOSCRIPT");
    relay_cluster_assert(c, 1, "WB.ONCE a EVAL " INCR_LUA " 1 n", ":1");
    relay_cluster_assert(c, 2, words, ":1");
    relay_cluster_assert(c, 1, "WB.ONCE a EVAL return(1) 1 n", OTHER);
    for (int i = 0; i < 2; i++) {
        relay_cluster_assert(c, 1, "WB.ONCE b EVAL return(redis.call('incr','n')) 0", ":2");
    }
    relay_cluster_assert(c, 1, "EVAL return(redis.call('wb.once','c','incr','n')) 0", "-ERR");
}

ONCE_TEST(any_id_in_a_transaction_stands_for_all_of_it)
{
    for (int i = 0; i < 2; i++) {
        assert_exec(c, "INCR n", "WB.ONCE a INCR n", "EXEC", "*2\r\n:1\r\n:2\r\n");
        assert_exec(c, "WB.ONCE b INCR n", "WB.ONCE c INCR n", "EXEC", "*2\r\n:3\r\n:4\r\n");
        assert_exec(c, "WB.ONCE d INCR n", "WB.ONCE d INCR n", "EXEC", "*2\r\n:5\r\n:6\r\n");
        assert_exec(c, "INCR n", "INCR n", "WB.ONCE e EXEC", "*2\r\n:7\r\n:8\r\n");
    }
    relay_cluster_assert(c, 1, "WB.ONCE b INCR n", OTHER);
    relay_cluster_assert(c, 1, "WB.ONCE c INCR n", OTHER);
    assert_exec(c, "INCR k", "WB.ONCE a INCR n", "EXEC", OTHER);
    relay_cluster_assert(c, 1, "MGET n k", "*2\r\n$1\r\n8\r\n$1\r\n0\r\n");
}

ONCE_TEST(a_changed_watched_key_leaves_the_id_free)
{
    relay_cluster_assert(c, 1, "WATCH k", "+OK");
    relay_cluster_assert(c, 2, "SET k 1", "+OK");
    assert_exec(c, "WB.ONCE a SET k 1", "INCR n", "EXEC", "*-1");
    assert_exec(c, "WB.ONCE a SET k 2", "INCR n", "EXEC", "*2\r\n+OK\r\n:1\r\n");
}

ONCE_TEST(a_held_command_keeps_its_id)
{
    send_at(c, 1, "WATCH k");
    const struct redis_call_of_test *first = send_at(c, 1, "WB.ONCE a INCR n"),
                                    *repeat = send_at(c, 1, "WB.ONCE a INCR n");
    relay_cluster_settle(c);
    assert_reply(first, ":1\r\n");
    assert_reply(repeat, ":1\r\n");
}

ONCE_TEST(a_reply_that_cannot_be_repeated_says_that_the_command_has_run)
{
    relay_cluster_assert(c, 1, "SETRANGE k 70000 x", ":70001");
    relay_cluster_assert(c, 1, "WB.ONCE a GETSET k 1", "$70001");
    relay_cluster_assert(c, 1, "WB.ONCE a GETSET k 1", "-EXECUTED");
    relay_cluster_assert(c, 2, "HELLO 3", "%");
    relay_cluster_assert(c, 2, "WB.ONCE b SET k 2 NX", "_");
    relay_cluster_assert(c, 2, "WB.ONCE c INCR n", ":1");
    relay_cluster_assert(c, 1, "WB.ONCE b SET k 2 NX", "-EXECUTED");
    relay_cluster_assert(c, 1, "WB.ONCE c INCR n", ":1");
    relay_cluster_assert(c, 1, "WB.ONCE d SET k 2 NX", "$-1");
    relay_cluster_assert(c, 2, "WB.ONCE d SET k 2 NX", "-EXECUTED");
}

ONCE_TEST(an_exec_with_a_bad_id_ends_the_transaction)
{
    char words[300];
    snprintf(words, sizeof words, "WB.ONCE %0257d EXEC", 1);
    assert_exec(c, "INCR n", "INCR n", words, "-EXECABORT");
    relay_cluster_assert(c, 1, "INCR n", ":1");
}

ONCE_TEST(only_commands_with_keys_take_an_id)
{
    relay_cluster_assert(c, 1, "WB.ONCE a", "-ERR wrong number of arguments for 'wb.once'");
    relay_cluster_assert(c, 1, "WB.ONCE a INCR", "-ERR wrong number of arguments for 'incr'");
    relay_cluster_assert(c, 1, "WB.ONCE INCR n", "-ERR unknown command 'n'");
    relay_cluster_assert(c, 1, "WB.ONCE a FLUSHDB", "-ERR WB.ONCE takes");
    relay_cluster_assert(c, 1, "WB.ONCE a WB.ONCE b INCR n", "-ERR WB.ONCE takes");
    relay_cluster_assert(c, 1, "COMMAND GETKEYS WB.ONCE a EVAL x 1 k", "*1\r\n$1\r\nk\r\n");
    relay_cluster_assert(c, 1, "COMMAND GETKEYS WB.ONCE a MSET k 1 n 2", "*2\r\n$1\r\nk\r\n$1\r\nn\r\n");
}

TEST(an_id_is_refused_until_all_nodes_know_ids)
{
    static struct redis_bench b;
    redis_bench_init(&b, 1);
    assert_begins(redis_bench_ask(&b, b.conn, "WB.ONCE a INCR n"), "-ERR write ids need feature level 8");
    redis_bench_deinit(&b);
}

/* The hashes are in logs and snapshots. */
TEST(an_id_belongs_to_its_user_and_its_hash_never_changes)
{
    struct bytes words[] = {bytes_from_text("a"), bytes_from_text("INCR"), bytes_from_text("n")};
    const struct redis_queued q = {
        .command = redis_command_find(words[1]), .args = words + 1, .n = 2, .has_id = true};
    struct arena arena = {0};
    struct group_write_ids ann, bob;
    assert_null(redis_find_write_ids(&q, "ann", 2, &arena, &ann));
    assert_null(redis_find_write_ids(&q, "bob", 2, &arena, &bob));
    assert_int_not_equal(ann.ids->session >> 32, bob.ids->session >> 32);
    assert_int_equal(ann.ids->session ^ ann.ids->sequence ^ ann.fingerprint, 0x226ce58ce8990f5a);
    arena_deinit(&arena);
}

/* ---- Clients that have stopped waiting ---- */

/* The client of @node sends INCR of a key that must be loaded, and then closes. Returns the key's value. */
static const char *leave_during_load(struct relay_cluster *c, unsigned node, bool abandons)
{
    struct redis_bench *b = &c->nodes[node], *leader = &c->nodes[0];
    relay_cluster_assert(c, node, "SET k 0", "+OK"); /* opens the session */
    leader->answer_loads = false;
    send_at(c, node, "INCR cold");
    relay_cluster_exchange(c);
    if (abandons) {
        redis_port_on_abandoned(b->port, b->conn);
    }
    redis_bench_disconnect(b, b->conn);
    b->conn = relay_cluster_connect(c, node);
    relay_cluster_exchange(c);
    loader_answer(&leader->f, NULL, NULL, 0);
    relay_cluster_settle(c);
    const struct redis_call_of_test *read = send_at(c, 2, "GET cold");
    relay_cluster_settle(c);
    return (const char *)read->reply.data;
}

ONCE_TEST(a_command_is_not_begun_after_its_client_has_stopped_waiting)
{
    assert_string_equal(leave_during_load(c, 1, true), "$-1\r\n");
}

ONCE_TEST(nor_at_the_leader_itself)
{
    assert_string_equal(leave_during_load(c, 0, true), "$-1\r\n");
}

ONCE_TEST(a_client_that_closes_at_once_is_served)
{
    assert_string_equal(leave_during_load(c, 1, false), "$1\r\n1\r\n");
}

ONCE_TEST(a_command_is_not_begun_after_its_front_has_died)
{
    c->nodes[0].answer_loads = false;
    send_at(c, 1, "INCR cold");
    relay_cluster_exchange(c);
    redis_port_on_relay_closed(c->nodes[0].port, 2, RELAY_BACK);
    loader_answer(&c->nodes[0].f, NULL, NULL, 0);
    relay_cluster_assert(c, 2, "INCR cold", ":1");
    relay_cluster_break(c, 1, 0);
    relay_cluster_pass(c, TIMEOUT_MS);
    relay_cluster_settle(c);
}

ONCE_TEST(an_abandoned_command_is_not_sent_to_the_next_leader)
{
    struct redis_bench *b = &c->nodes[1];
    relay_cluster_break(c, 1, 0);
    send_at(c, 1, "INCR n");
    redis_port_on_abandoned(b->port, b->conn);
    redis_bench_disconnect(b, b->conn);
    b->conn = relay_cluster_connect(c, 1);
    relay_cluster_reopen(c, 1, 0);
    relay_cluster_assert(c, 1, "GET n", "$1\r\n0\r\n");
}
