/* The Redis port with a real group: results of commands, redirections, and waiting for a leader. */
#include "node/group/test/group_admin_test_help.h"
#include "node/redis_port/test/redis_port_test_help.h"

#include <string.h>

#include "proto/log_entry.h"

#define CROSSSLOT "-CROSSSLOT Keys in request don't hash to the same slot\r\n"
#define DOWN      "-CLUSTERDOWN The cluster is down\r\n"
/* For the key "a". */
#define MOVED_A "-MOVED 15495 10.0.0.2:7002\r\n"

/* ---- Commands ---- */

TEST(write_is_answered_after_it_was_applied)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    struct redis_call_of_test *set = redis_bench_send(&b, b.conn, "SET a 1");
    redis_bench_turn(&b);
    assert_false(set->done);
    fixture_commit(&b.f, UINT32_MAX);
    assert_reply(set, "+OK\r\n");
    assert_asked(&b, "get a", "$1\r\n1\r\n");
    redis_bench_deinit(&b);
}

TEST(command_sees_earlier_writes_of_its_connection)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    struct redis_call_of_test *set = redis_bench_send(&b, b.conn, "SET a 1");
    struct redis_call_of_test *incr = redis_bench_send(&b, b.conn, "INCR a");
    struct redis_call_of_test *get = redis_bench_send(&b, b.conn, "GET a");
    struct redis_call_of_test *count = redis_bench_send(&b, b.conn, "DBSIZE");
    struct redis_call_of_test *ping = redis_bench_send(&b, b.conn, "PING");
    assert_false(ping->done); /* after DBSIZE, which waits for the writes before it */
    redis_bench_settle(&b);
    assert_reply(set, "+OK\r\n");
    assert_reply(incr, ":2\r\n");
    assert_reply(get, "$1\r\n2\r\n");
    assert_reply(count, ":1\r\n");
    assert_reply(ping, "+PONG\r\n");
    redis_bench_deinit(&b);
}

TEST(invalid_commands_get_the_errors_of_redis)
{
    /* clang-format off */
    static const char *const lines[] = {
        "NOSUCH x y", "-ERR unknown command 'NOSUCH', with args beginning with: 'x' 'y' \r\n",
        "GET", "-ERR wrong number of arguments for 'get' command\r\n",
        "GET a b", "-ERR wrong number of arguments for 'get' command\r\n",
        "CLIENT", "-ERR wrong number of arguments for 'client' command\r\n",
        "CLIENT nosuch", "-ERR unknown subcommand 'nosuch'. Try CLIENT HELP.\r\n",
        "CLIENT REPLY", "-ERR wrong number of arguments for 'client|reply' command\r\n",
        "MGET a b", CROSSSLOT,
        "MSET a 1 b", CROSSSLOT,
        "MSET a 1 a", "-ERR wrong number of arguments for 'mset' command\r\n",
        "MGET {a}b {a}c {a}b", "*3\r\n$-1\r\n$-1\r\n$-1\r\n",
        NULL,
    };
    /* clang-format on */
    struct redis_bench b;
    redis_bench_init(&b, 1);
    assert_transcript(&b, lines);
    redis_bench_deinit(&b);
}

TEST(unsupported_command_gets_the_reason)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    const char *reply = redis_bench_ask(&b, b.conn, "BLPOP list 0");
    assert_begins(reply, "-ERR unknown command 'BLPOP': ");
    assert_int_equal(b.f.proposals, b.f.last_index - b.f.barriers);
    redis_bench_deinit(&b);
}

TEST(keys_can_be_empty_but_not_too_long_or_too_many)
{
    enum { MANY = LIMIT_TRANSACTION_KEYS + 2 };
    static char key[LIMIT_KEY_BYTES + 1];
    static struct bytes args[MANY];
    struct redis_bench b;
    redis_bench_init(&b, 1);
    memset(key, 'k', sizeof key);
    struct bytes get[] = {bytes_from_text("GET"), bytes_of(key, LIMIT_KEY_BYTES + 1)};
    assert_begins(
        (const char *)redis_bench_send_args(&b, b.conn, get, 2)->reply.data, "-ERR key is too long");
    get[1].len = LIMIT_KEY_BYTES;
    struct redis_call_of_test *call = redis_bench_send_args(&b, b.conn, get, 2);
    redis_bench_settle(&b);
    assert_reply(call, "$-1\r\n");
    assert_asked(&b, "SET  empty", "+OK\r\n");
    assert_asked(&b, "GET ", "$5\r\nempty\r\n");
    args[0] = bytes_from_text("EXISTS");
    for (int i = 1; i < MANY; i++) {
        args[i] = bytes_from_text("");
    }
    assert_begins(
        (const char *)redis_bench_send_args(&b, b.conn, args, MANY)->reply.data, "-ERR too many keys");
    call = redis_bench_send_args(&b, b.conn, args, MANY - 1);
    redis_bench_settle(&b);
    assert_reply(call, ":65536\r\n");
    redis_bench_deinit(&b);
}

TEST(too_large_reply_is_an_error)
{
    enum { BIG = 500 * 1024, TIMES = 100 };
    static char value[BIG];
    struct bytes args[TIMES + 1] = {bytes_from_text("SET"), bytes_from_text("a"), bytes_of(value, BIG)};
    struct redis_bench b;
    redis_bench_init(&b, 1);
    struct redis_call_of_test *set = redis_bench_send_args(&b, b.conn, args, 3);
    redis_bench_settle(&b);
    assert_reply(set, "+OK\r\n");
    args[0] = bytes_from_text("MGET");
    for (int i = 1; i <= TIMES; i++) {
        args[i] = bytes_from_text("a");
    }
    struct redis_call_of_test *get = redis_bench_send_args(&b, b.conn, args, TIMES + 1);
    redis_bench_settle(&b);
    assert_begins((const char *)get->reply.data, "-TOOBIG ");
    get = redis_bench_send_args(&b, b.conn, args, 10);
    redis_bench_settle(&b);
    assert_true(get->done && get->reply.len > (size_t)9 * BIG);
    assert_asked(&b, "HSET h f v", ":1\r\n");
    assert_asked(&b, "HRANDFIELD h -2", "*2\r\n$1\r\nf\r\n$1\r\nf\r\n");
    assert_begins(redis_bench_ask(&b, b.conn, "HRANDFIELD h -10000000"), "-ERR the reply would be");
    assert_begins(
        redis_bench_ask(&b, b.conn, "HRANDFIELD h -4000000000000000000"), "-ERR the reply would be");
    redis_bench_deinit(&b);
}

/* ---- Outcomes ---- */

TEST(write_over_the_dirty_limit_is_oom)
{
    enum { BIG = 600 * 1024 };
    static char value[BIG];
    struct bytes args[] = {bytes_from_text("SET"), bytes_from_text("a"), bytes_of(value, BIG)};
    struct redis_bench b;
    redis_bench_init(&b, 1);
    struct redis_call_of_test *set = redis_bench_send_args(&b, b.conn, args, 3);
    redis_bench_settle(&b);
    assert_reply(set, "+OK\r\n");
    args[1] = bytes_from_text("b");
    set = redis_bench_send_args(&b, b.conn, args, 3);
    redis_bench_settle(&b);
    redis_bench_pass(&b, TIMEOUT_MS); /* the database is silent */
    assert_begins((const char *)set->reply.data, "-OOM command not allowed");
    assert_asked(&b, "STRLEN a", ":614400\r\n");
    redis_bench_deinit(&b);
}

TEST(miss_without_the_database_is_an_error)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    b.answer_loads = false;
    struct redis_call_of_test *get = redis_bench_send(&b, b.conn, "GET a");
    redis_bench_turn(&b);
    loader_fail(&b.f, "connection refused");
    redis_bench_turn(&b);
    assert_true(get->done);
    assert_begins((const char *)get->reply.data, "-DATABASEDOWN ");
    assert_asked(&b, "SET a blindly", "+OK\r\n");
    redis_bench_deinit(&b);
}

TEST(slow_command_ends_as_timeout_or_unknown)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    b.answer_loads = false;
    struct redis_call_of_test *get = redis_bench_send(&b, b.conn, "GET a");
    struct redis_call_of_test *set = redis_bench_send(&b, b.conn, "SET b 1");
    redis_bench_turn(&b);
    redis_bench_pass(&b, TIMEOUT_MS + SWEEP_MS);
    assert_true(get->done && set->done);
    assert_begins((const char *)get->reply.data, "-TIMEOUT ");
    assert_begins((const char *)set->reply.data, "-UNKNOWN the outcome is unknown");
    assert_false(set->close_after);
    redis_bench_deinit(&b);
}

TEST(write_is_unknown_if_its_leader_loses_leadership)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    struct redis_call_of_test *set = redis_bench_send(&b, b.conn, "SET a 1");
    redis_bench_turn(&b);
    fixture_depose(&b.f);
    assert_true(set->done && !set->close_after);
    assert_begins((const char *)set->reply.data, "-UNKNOWN the outcome is unknown");
    redis_bench_deinit(&b);
}

TEST(write_on_a_full_disk_is_nospace)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    b.f.propose_status = STATUS_NO_SPACE;
    assert_begins(redis_bench_ask(&b, b.conn, "SET a 1"), "-NOSPACE ");
    redis_bench_deinit(&b);
}

TEST(transaction_larger_than_a_log_entry_is_too_big)
{
    enum { BIG = 600 * 1024 };
    static char value[BIG];
    struct bytes v = bytes_of(value, BIG);
    struct bytes args[] = {bytes_from_text("MSET"), bytes_from_text("{a}1"), v, bytes_from_text("{a}2"), v};
    struct redis_bench b;
    redis_bench_init(&b, 1);
    struct redis_call_of_test *set = redis_bench_send_args(&b, b.conn, args, 5);
    redis_bench_settle(&b);
    assert_begins((const char *)set->reply.data, "-TOOBIG ");
    assert_asked(&b, "EXISTS {a}1 {a}2", ":0\r\n");
    redis_bench_deinit(&b);
}

/* ---- Another leader ---- */

TEST(follower_redirects_to_the_leader_but_reads_after_readonly)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    assert_asked(&b, "SET a 1", "+OK\r\n");
    fixture_depose(&b.f);
    b.leader = 1;
    assert_asked(&b, "GET a", MOVED_A);
    assert_asked(&b, "SET a 2", MOVED_A);
    assert_asked(&b, "READONLY", "+OK\r\n");
    assert_asked(&b, "GET a", "$1\r\n1\r\n");
    assert_asked(&b, "SET a 2", MOVED_A);
    assert_asked(&b, "WB.LAG a", MOVED_A);
    assert_asked(&b, "MULTI", "+OK\r\n");
    assert_asked(&b, "GET a", "+QUEUED\r\n");
    assert_asked(&b, "EXEC", "*1\r\n$1\r\n1\r\n");
    assert_asked(&b, "MULTI", "+OK\r\n");
    assert_asked(&b, "SET a 2", MOVED_A);
    assert_asked(&b, "EXEC", "-EXECABORT Transaction discarded because of previous errors.\r\n");
    assert_asked(&b, "READWRITE", "+OK\r\n");
    assert_asked(&b, "GET a", MOVED_A);
    redis_bench_deinit(&b);
}

TEST(lost_leadership_before_the_reply_is_moved)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    struct redis_call_of_test *get = redis_bench_send(&b, b.conn, "GET a");
    b.leader = 1;
    fixture_depose(&b.f);
    assert_reply(get, MOVED_A);
    redis_bench_deinit(&b);
}

TEST(commands_wait_for_a_leader_and_run_in_order)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    b.leader_known = false;
    struct redis_call_of_test *first = redis_bench_send(&b, b.conn, "APPEND a 1");
    fixture_depose(&b.f); /* the group has it, and rejects it */
    struct redis_call_of_test *second = redis_bench_send(&b, b.conn, "APPEND a 2");
    struct redis_call_of_test *get = redis_bench_send(&b, b.conn, "GET a");
    redis_bench_pass(&b, LEADER_WAIT_MS - 1);
    assert_false(first->done || second->done || get->done);
    assert_int_equal(redis_port_wake_ms(b.port), b.f.now_ms + 1);
    b.leader_known = true; /* this node, which is not ready yet */
    redis_bench_turn(&b);
    assert_false(first->done);
    fixture_elect(&b.f, 2, 0);
    redis_bench_settle(&b);
    assert_reply(first, ":1\r\n");
    assert_reply(second, ":2\r\n");
    assert_reply(get, "$2\r\n12\r\n");
    assert_int_equal(redis_port_wake_ms(b.port), UINT64_MAX);
    redis_bench_deinit(&b);
}

TEST(waiting_commands_are_redirected_to_a_new_leader)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    fixture_depose(&b.f);
    b.leader_known = false;
    struct redis_call_of_test *get = redis_bench_send(&b, b.conn, "GET a");
    redis_bench_turn(&b);
    assert_false(get->done);
    b.leader = 1;
    b.leader_known = true;
    redis_bench_turn(&b);
    assert_reply(get, MOVED_A);
    redis_bench_deinit(&b);
}

TEST(commands_wait_for_a_leader_for_a_limited_time)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    fixture_depose(&b.f);
    b.leader_known = false;
    struct redis_call_of_test *get = redis_bench_send(&b, b.conn, "GET a");
    redis_bench_pass(&b, LEADER_WAIT_MS);
    assert_reply(get, DOWN);
    assert_false(get->close_after);
    redis_bench_deinit(&b);
}

TEST(commands_wait_until_a_new_group_is_ready)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    fixture_deinit(&b.f);
    fixture_init(&b.f, 0, false, false);
    struct redis_call_of_test *get = redis_bench_send(&b, b.conn, "GET a");
    redis_bench_turn(&b);
    redis_bench_pass(&b, 100);
    assert_false(get->done);
    assert_true(redis_port_wake_ms(b.port) <= b.f.now_ms + 100);
    fixture_make_ready(&b.f);
    redis_bench_pass(&b, 100);
    redis_bench_settle(&b);
    assert_reply(get, "$-1\r\n");
    redis_bench_deinit(&b);
}

/* The log rejects the write, while a later read of the same connection waits for the database. */
TEST(overtaken_write_is_not_retried)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    b.answer_loads = false;
    struct redis_call_of_test *set = redis_bench_send(&b, b.conn, "SET a 1");
    struct redis_call_of_test *get = redis_bench_send(&b, b.conn, "GET b");
    b.f.propose_status = STATUS_NOT_LEADER;
    redis_bench_turn(&b);
    b.f.propose_status = STATUS_OK;
    redis_bench_turn(&b);
    fixture_commit(&b.f, UINT32_MAX);
    assert_false(set->done || get->done);
    loader_answer(&b.f, NULL, NULL, 0);
    redis_bench_turn(&b);
    assert_reply(get, "$-1\r\n");
    assert_reply(set, DOWN);
    assert_asked(&b, "STRLEN b", ":0\r\n");
    redis_bench_deinit(&b);
}

TEST(write_that_was_not_overtaken_is_retried)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    struct redis_call_of_test *set = redis_bench_send(&b, b.conn, "SET a 1");
    b.f.propose_status = STATUS_NOT_LEADER;
    redis_bench_turn(&b);
    assert_false(set->done);
    b.f.propose_status = STATUS_OK;
    redis_bench_settle(&b);
    assert_reply(set, "+OK\r\n");
    redis_bench_deinit(&b);
}

/* ---- Connections ---- */

TEST(replies_can_be_switched_off)
{
    /* clang-format off */
    static const char *const lines[] = {
        "CLIENT REPLY OFF", "",
        "PING", "",
        "SET a 1", "",
        "NOSUCH", "",
        "CLIENT REPLY SKIP", "",
        "CLIENT REPLY ON", "+OK\r\n",
        "GET a", "$1\r\n1\r\n",
        "CLIENT REPLY SKIP", "",
        "GET a", "",
        "GET a", "$1\r\n1\r\n",
        "CLIENT REPLY nosuch", "-ERR syntax error\r\n",
        "CLIENT REPLY OFF", "",
        "RESET", "+RESET\r\n",
        "PING", "+PONG\r\n",
        NULL,
    };
    /* clang-format on */
    struct redis_bench b;
    redis_bench_init(&b, 1);
    assert_transcript(&b, lines);
    redis_bench_deinit(&b);
}

TEST(commands_after_quit_are_not_run)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    struct redis_call_of_test *set = redis_bench_send(&b, b.conn, "SET a 1");
    struct redis_call_of_test *quit = redis_bench_send(&b, b.conn, "quit now");
    struct redis_call_of_test *late = redis_bench_send(&b, b.conn, "SET a 2");
    redis_bench_settle(&b);
    assert_reply(set, "+OK\r\n");
    assert_reply(quit, "+OK\r\n");
    assert_true(quit->close_after);
    assert_reply(late, "");
    void *other = redis_bench_connect(&b, 8);
    assert_string_equal(redis_bench_ask(&b, other, "GET a"), "$1\r\n1\r\n");
    redis_bench_disconnect(&b, other);
    redis_bench_deinit(&b);
}

TEST(connection_can_close_with_pending_commands)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    void *other = redis_bench_connect(&b, 8);
    struct redis_call_of_test *watch = redis_bench_send(&b, other, "WATCH a");
    struct redis_call_of_test *multi = redis_bench_send(&b, other, "MULTI");
    struct redis_call_of_test *queued = redis_bench_send(&b, other, "SET a 1");
    struct redis_call_of_test *exec = redis_bench_send(&b, other, "EXEC");
    struct redis_call_of_test *later = redis_bench_send(&b, other, "PING");
    assert_true(multi->done && queued->done && !exec->done && !later->done);
    redis_bench_disconnect(&b, other);
    assert_true(exec->done && later->done); /* not run, and without a client */
    redis_bench_settle(&b);
    assert_true(watch->done);
    assert_asked(&b, "EXISTS a", ":0\r\n");

    other = redis_bench_connect(&b, 9);
    fixture_depose(&b.f);
    b.leader_known = false;
    struct redis_call_of_test *waiting = redis_bench_send(&b, other, "SET a 1");
    redis_bench_disconnect(&b, other);
    redis_bench_pass(&b, LEADER_WAIT_MS);
    assert_true(waiting->done);
    redis_bench_deinit(&b);
}

TEST(stopping_node_closes_its_connections)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    void *other = redis_bench_connect(&b, 8), *third = redis_bench_connect(&b, 9);
    struct redis_call_of_test *watch = redis_bench_send(&b, other, "WATCH a");
    redis_bench_send(&b, other, "MULTI");
    struct redis_call_of_test *held = redis_bench_send(&b, other, "EXEC");
    redis_port_stop(b.port);
    assert_reply(held, DOWN);
    assert_true(held->close_after);
    redis_bench_settle(&b);
    assert_reply(watch, "+OK\r\n"); /* the group finishes what it has */
    struct redis_call_of_test *get = redis_bench_send(&b, b.conn, "GET a");
    assert_reply(get, DOWN);
    assert_true(get->close_after);
    assert_string_equal(redis_bench_ask(&b, third, "PING"), "+PONG\r\n");
    fixture_depose(&b.f);
    b.leader = 1;
    get = redis_bench_send(&b, third, "GET a");
    assert_reply(get, MOVED_A);
    assert_false(get->close_after);
    redis_bench_disconnect(&b, other);
    redis_bench_disconnect(&b, third);
    redis_bench_deinit(&b);
}

TEST(commands_waiting_for_a_leader_fail_when_the_node_stops)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    fixture_depose(&b.f);
    b.leader_known = false;
    struct redis_call_of_test *get = redis_bench_send(&b, b.conn, "GET a");
    assert_false(get->done);
    redis_port_stop(b.port);
    assert_reply(get, DOWN);
    assert_true(get->close_after);
    redis_bench_deinit(&b);
}

/* ---- Keys in memory ---- */

TEST(scan_returns_every_key_once)
{
    enum { N = 200 };
    struct redis_bench b;
    char words[64];
    bool seen[N] = {false};
    unsigned n = 0, steps = 0;
    redis_bench_init(&b, 1);
    for (int i = 0; i < N; i++) {
        snprintf(words, sizeof words, "SET key:%d v", i);
        assert_asked(&b, words, "+OK\r\n");
    }
    assert_asked(&b, "DEL key:0", ":1\r\n");
    assert_asked(&b, "DBSIZE", ":199\r\n");
    unsigned long long cursor = 0;
    do {
        snprintf(words, sizeof words, "SCAN %llu COUNT 10", cursor);
        const char *reply = redis_bench_ask(&b, b.conn, words);
        assert_begins(reply, "*2\r\n$");
        cursor = strtoull(strstr(reply + 4, "\r\n") + 2, NULL, 10);
        for (const char *key = strstr(reply, "key:"); key != NULL; key = strstr(key + 4, "key:")) {
            assert_false(seen[atoi(key + 4)]);
            seen[atoi(key + 4)] = true;
            n++;
        }
        assert_true(++steps <= N);
        assert_true(cursor < (1ULL << 53));
    } while (cursor != 0);
    assert_int_equal(n, N - 1);
    assert_false(seen[0]);
    assert_true(steps > 5);
    redis_bench_deinit(&b);
}

/* ---- Commands of wbcache ---- */

TEST(wb_flushed_returns_whether_the_database_has_a_key)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    struct redis_call_of_test *set = redis_bench_send(&b, b.conn, "SET a 1");
    struct redis_call_of_test *flushed = redis_bench_send(&b, b.conn, "WB.FLUSHED a");
    redis_bench_settle(&b);
    assert_reply(set, "+OK\r\n");
    assert_true(flushed->done);
    const char *reply = (const char *)flushed->reply.data;
    assert_begins(reply, "*18\r\n$7\r\nversion\r\n:");
    assert_non_null(strstr(reply, "$5\r\ndirty\r\n:1\r\n"));
    assert_non_null(strstr(reply, "$11\r\nquarantined\r\n:0\r\n$8\r\nsqlstate\r\n$-1\r\n"));
    redis_bench_pass(&b, 200);
    redis_bench_settle(&b);
    assert_int_equal(b.f.sent_n, 1);
    db_committed(&b.f, b.f.sent[0].id);
    redis_bench_settle(&b);
    assert_asked(&b, "HELLO 3 NOSUCH", "-ERR Syntax error in HELLO option 'NOSUCH'\r\n");
    reply = redis_bench_ask(&b, b.conn, "wb.flushed a");
    assert_non_null(strstr(reply, "$5\r\ndirty\r\n:0\r\n"));
    redis_bench_deinit(&b);
}

TEST(wb_waitflush_waits_for_the_database_or_the_timeout)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    assert_asked(&b, "SET a 1", "+OK\r\n");
    struct redis_call_of_test *wait = redis_bench_send(&b, b.conn, "WB.WAITFLUSH a 60000");
    struct redis_call_of_test *get = redis_bench_send(&b, b.conn, "GET a");
    redis_bench_settle(&b);
    assert_reply(get, "$1\r\n1\r\n"); /* the connection goes on */
    assert_false(wait->done);
    redis_bench_pass(&b, 200);
    redis_bench_settle(&b);
    assert_int_equal(b.f.sent_n, 1);
    db_committed(&b.f, b.f.sent[0].id);
    redis_bench_settle(&b);
    assert_reply(wait, ":1\r\n");
    assert_asked(&b, "WB.WAITFLUSH a 0", ":1\r\n"); /* nothing is dirty */

    assert_asked(&b, "SET a 2", "+OK\r\n");
    wait = redis_bench_send(&b, b.conn, "WB.WAITFLUSH a 50");
    redis_bench_settle(&b);
    redis_bench_pass(&b, 50 + SWEEP_MS);
    assert_reply(wait, ":0\r\n");
    assert_asked(&b, "WB.WAITFLUSH a x", "-ERR timeout is not an integer or out of range\r\n");
    assert_asked(&b, "WB.WAITFLUSH a -1", "-ERR timeout is negative\r\n");
    redis_bench_deinit(&b);
}

static void set_and_flush(struct redis_bench *b, const char *command, uint64_t retention_bytes)
{
    retain(&b->f, 60000, retention_bytes);
    assert_asked(b, command, "+OK\r\n");
    flush_now(&b->f);
}

TEST(wb_waitflush_does_not_confirm_a_lost_write)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    set_and_flush(&b, "SET lost 1", 0);
    assert_asked(&b, "WB.WAITFLUSH lost 0", ":1\r\n");
    fixture_depose(&b.f);
    fixture_elect(&b.f, 9, 0);
    redis_bench_settle(&b);
    set_and_flush(&b, "SET later 1", 1 << 20);
    assert_begins(redis_bench_ask(&b, b.conn, "WB.WAITFLUSH lost 0"), "-LOST ");
    assert_asked(&b, "WB.WAITFLUSH later 0", ":1\r\n");
    redis_bench_deinit(&b);
}

TEST(wb_waitflush_ends_with_its_connection)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    assert_asked(&b, "SET a 1", "+OK\r\n");
    void *conn = redis_bench_connect(&b, 77);
    struct redis_call_of_test *wait = redis_bench_send(&b, conn, "WB.WAITFLUSH a 0");
    struct redis_call_of_test *stays = redis_bench_send(&b, b.conn, "WB.WAITFLUSH a 0");
    redis_bench_settle(&b);
    assert_false(wait->done);
    redis_bench_disconnect(&b, conn);
    redis_bench_pass(&b, SWEEP_MS + 1);
    assert_true(wait->done); /* its reply does not matter without a client */
    assert_false(stays->done);
    redis_bench_pass(&b, 200);
    redis_bench_settle(&b);
    db_committed(&b.f, b.f.sent[b.f.sent_n - 1].id);
    redis_bench_settle(&b);
    assert_reply(stays, ":1\r\n");
    redis_bench_deinit(&b);
}

TEST(wb_lag_returns_how_far_the_group_is_behind)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    assert_asked(&b, "SET a 1", "+OK\r\n");
    const char *reply = redis_bench_ask(&b, b.conn, "WB.LAG a");
    assert_begins(
        reply, "*20\r\n$5\r\ngroup\r\n:0\r\n$13\r\ndirty-entries\r\n:1\r\n$11\r\ndirty-bytes\r\n:2\r\n");
    assert_asked(&b, "MULTI", "+OK\r\n");
    assert_asked(&b, "WB.LAG a", "-ERR Command not allowed inside a transaction\r\n");
    redis_bench_deinit(&b);
}

TEST(http_request_closes_the_connection_before_its_body_is_read)
{
    static const char *const heads[] = {"POST / HTTP/1.1", "post /", "Host: example"};
    for (size_t i = 0; i < 3; i++) {
        struct redis_bench b;
        redis_bench_init(&b, 1);
        struct redis_call_of_test *head = redis_bench_send(&b, b.conn, heads[i]);
        struct redis_call_of_test *body = redis_bench_send(&b, b.conn, "SET k v");
        redis_bench_settle(&b);
        assert_true(head->done && head->close_after);
        assert_reply(head, "");
        assert_reply(body, "");
        void *other = redis_bench_connect(&b, 77);
        assert_string_equal(redis_bench_ask(&b, other, "GET k"), "$-1\r\n");
        redis_bench_disconnect(&b, other);
        redis_bench_deinit(&b);
    }
}

TEST(a_read_is_not_repeated_after_a_later_write_that_ended_before_it)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    redis_bench_send(&b, b.conn, "SET k 1");
    const struct redis_call_of_test *read = redis_bench_send(&b, b.conn, "GET k");
    redis_bench_send(&b, b.conn, "SET k 2");
    redis_bench_turn(&b);
    struct logged *entry = list_entry(list_pop_front(&b.f.log), struct logged, link);
    group_on_apply(b.f.group, entry->index, buf_bytes(&entry->raw), b.f.now_ms); /* without a turn */
    buf_deinit(&entry->raw);
    free(entry);
    fixture_depose(&b.f);
    fixture_elect(&b.f, 2, 0);
    redis_bench_settle(&b);
    assert_reply(read, "-CLUSTERDOWN The cluster is down\r\n");
    redis_bench_deinit(&b);
}
