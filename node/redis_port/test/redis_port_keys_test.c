/* Commands on all keys: SCAN, KEYS, FLUSHDB, RANDOMKEY. */
#include "node/group/group_private.h"
#include "node/group/test/group_admin_test_help.h"
#include "node/redis_port/parts.h"
#include "node/redis_port/test/redis_port_test_help.h"

static void for_keys(struct redis_bench *b, unsigned n, bool set)
{
    for (unsigned i = 0; i < n; i++) {
        char words[32];
        snprintf(words, sizeof words, set ? "SET k%u v" : "DEL k%u", i);
        assert_asked(b, words, set ? "+OK\r\n" : ":1\r\n");
        redis_bench_forget(b);
    }
}

TEST(randomkey_is_even_among_many_deleted_keys)
{
    struct redis_bench b;
    unsigned seen[3] = {0};
    redis_bench_init(&b, 1);
    for_keys(&b, 3000, true);
    for_keys(&b, 3000, false);
    assert_asked(&b, "RANDOMKEY", "$-1\r\n");
    for_keys(&b, 3, true);
    for (unsigned i = 0; i < 300; i++) {
        const char *reply = redis_bench_ask(&b, b.conn, "RANDOMKEY");
        assert_begins(reply, "$2\r\nk");
        seen[reply[5] - '0']++;
    }
    for (unsigned i = 0; i < 3; i++) {
        assert_in_range(seen[i], 60, 140);
    }
    redis_bench_deinit(&b);
}

TEST(database_is_asked_for_the_prefix_and_later_commands_wait)
{
    struct redis_bench b;
    const struct load_row rows[] = {{.key = bytes_from_text("a*b1"), .type = VALUE_HASH},
        {.key = bytes_from_text("a*b2")}, {.key = bytes_from_text("a*b33")}};
    redis_bench_init(&b, 1);
    b.answer_loads = false;
    const struct redis_call_of_test *scan = redis_bench_send(&b, b.conn, "SCAN 0 MATCH a\\*b? TYPE string");
    const struct redis_call_of_test *set = redis_bench_send(&b, b.conn, "SET x 1");
    redis_bench_settle(&b);
    assert_false(set->done);
    assert_true(bytes_equal(buf_bytes(&b.f.load_asked), bytes_from_text("a*b")));
    loader_answer_pages(&b.f, &(struct load_result){.rows = rows, .n = 3, .fence_found = true});
    redis_bench_settle(&b);
    assert_reply(scan, "*2\r\n$1\r\n0\r\n*1\r\n$4\r\na*b2\r\n");
    assert_reply(set, "+OK\r\n");
    assert_begins(redis_bench_ask(&b, b.conn, "SCAN 600000000000000"), "-ERR invalid cursor: ");
    redis_bench_deinit(&b);
}

TEST(old_leader_lists_its_keys_once_there_is_a_new_one)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    for_keys(&b, 1, true);
    fixture_depose(&b.f);
    b.leader_known = false;
    const struct redis_call_of_test *keys = redis_bench_send(&b, b.conn, "KEYS *");
    redis_bench_pass(&b, LEADER_WAIT_MS);
    assert_reply(keys, "-CLUSTERDOWN The cluster is down\r\n");
    b.leader_known = true;
    b.leader = 1;
    assert_asked(&b, "KEYS *", "*1\r\n$2\r\nk0\r\n");
    redis_bench_send(&b, b.conn, "KEYS *"); /* it must end when the port stops */
    redis_bench_deinit(&b);
}

TEST(flushdb_needs_its_setting)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    for_keys(&b, 5, true);
    assert_non_null(strstr(redis_bench_ask(&b, b.conn, "FLUSHALL"), "allow_flushdb = true"));
    assert_non_null(strstr(redis_bench_ask(&b, b.conn, "WB.RESET"), "allow_flushdb = true"));
    b.port->context.config.allow_flushdb = true;
    assert_begins(redis_bench_ask(&b, b.conn, "WB.RESET"), "-ERR send WB.RESET to the plain port");
    assert_asked(&b, "FLUSHDB now", "-ERR syntax error\r\n");
    assert_asked(&b, "DBSIZE", ":5\r\n");
    assert_asked(&b, "FLUSHDB async", "+OK\r\n");
    assert_asked(&b, "DBSIZE", ":0\r\n");
    redis_bench_deinit(&b);
}

TEST(flushdb_says_when_it_could_not_finish)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    b.port->context.config.allow_flushdb = true;
    for_keys(&b, 5, true);
    flush_now(&b.f);
    b.f.group->context.config.dirty_entries_max = 2; /* and the database commits nothing more */
    const struct redis_call_of_test *clear = redis_bench_send(&b, b.conn, "FLUSHDB");
    for (unsigned ms = 0; ms < 3 * TIMEOUT_MS; ms += 100) {
        redis_bench_pass(&b, 100);
        redis_bench_settle(&b);
    }
    assert_true(clear->done);
    assert_begins((const char *)clear->reply.data, "-OOM not all keys were deleted");
    assert_asked(&b, "DBSIZE", ":3\r\n");

    clear = redis_bench_send(&b, b.conn, "FLUSHDB");
    fixture_depose(&b.f);
    b.leader = 1;
    redis_bench_settle(&b);
    assert_reply(clear, "-MOVED 0 10.0.0.2:7002\r\n");
    assert_begins(redis_bench_ask(&b, b.conn, "FLUSHDB"), "-READONLY ");
    redis_bench_deinit(&b);
}

/* This node leads groups 0 and 1, the next node group 2, and the client knows that. */
static void init_with_two_masters(struct redis_bench *b)
{
    redis_bench_init(b, 3);
    b->port->context.config.allow_flushdb = true;
    b->spread.groups = 3;
    b->spread.leader[2] = 1;
    redis_bench_turn(b);
    redis_bench_ask(b, b->conn, "CLUSTER SLOTS");
}

TEST(flushdb_reports_once_that_a_group_went_to_a_known_master)
{
    struct redis_bench b;
    init_with_two_masters(&b);
    for (unsigned round = 0; round < 2; round++) {
        b.spread.leader[1] = 1;
        /* Not MOVED, because the one real group of the bench still leads. */
        assert_begins(redis_bench_ask(&b, b.conn, "FLUSHDB"), "-ERR not all keys were deleted");
        assert_asked(&b, "FLUSHDB", "+OK\r\n");
        b.spread.leader[1] = 0;
        assert_asked(&b, "FLUSHDB", "+OK\r\n");
    }
    redis_bench_deinit(&b);
}

TEST(write_behind_a_long_walk_has_its_full_time)
{
    struct redis_bench b;
    init_with_two_masters(&b);
    b.answer_loads = false;
    const struct redis_call_of_test *keys = redis_bench_send(&b, b.conn, "KEYS *");
    const struct redis_call_of_test *set = redis_bench_send(&b, b.conn, "SET x 1");
    for (unsigned group = 0; group < 2; group++) {
        redis_bench_settle(&b);
        redis_bench_pass(&b, TIMEOUT_MS - 1);
        loader_answer_pages(&b.f, &(struct load_result){.fence_found = true});
    }
    for (unsigned i = 0; i < 4; i++) {
        redis_bench_pass(&b, SWEEP_MS);
    }
    redis_bench_settle(&b);
    assert_reply(keys, "*0\r\n");
    assert_reply(set, "+OK\r\n");
    redis_bench_deinit(&b);
}

/* Return the reply of a FLUSHDB that waits for room in group 0 when @group loses its leader. */
static const char *flushdb_during_election(struct redis_bench *b, uint32_t group)
{
    init_with_two_masters(b);
    for_keys(b, 5, true);
    b->f.group->context.config.dirty_entries_max = 5;
    const struct redis_call_of_test *clear = redis_bench_send(b, b->conn, "FLUSHDB");
    redis_bench_settle(b);
    assert_false(clear->done);
    b->spread.electing[group] = true;
    b->f.group->context.config.dirty_entries_max = 1000;
    for (unsigned ms = 0; ms < TIMEOUT_MS && !clear->done; ms += 100) {
        redis_bench_pass(b, 100);
        redis_bench_settle(b);
    }
    assert_true(clear->done);
    return (const char *)clear->reply.data;
}

TEST(walk_goes_on_while_another_group_has_no_leader)
{
    struct redis_bench b;
    assert_string_equal(flushdb_during_election(&b, 2), "+OK\r\n");
    redis_bench_deinit(&b);
}

TEST(walk_that_comes_to_a_group_without_a_leader_says_it_is_unfinished)
{
    struct redis_bench b;
    assert_begins(
        flushdb_during_election(&b, 1), "-CLUSTERDOWN The cluster is down: not all keys were deleted");
    redis_bench_deinit(&b);
}

TEST(a_read_behind_forget_loads_the_row)
{
    struct redis_bench b;
    redis_bench_init(&b, 1);
    assert_asked(&b, "GET k", "$-1\r\n");
    unsigned loads = b.f.loads;
    struct redis_call_of_test *forget = redis_bench_send(&b, b.conn, "WB.FORGET k");
    assert_asked(&b, "GET k", "$-1\r\n");
    assert_reply(forget, ":1\r\n");
    assert_int_equal(b.f.loads, loads + 1);
    assert_asked(&b, "SET k v", "+OK\r\n");
    assert_asked(&b, "WB.FORGET k", ":0\r\n");
    assert_asked(&b, "GET k", "$1\r\nv\r\n");
    redis_bench_deinit(&b);
}
