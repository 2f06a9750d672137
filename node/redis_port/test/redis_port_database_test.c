/* The databases of SELECT on the plain port, and its walks, which visit one group each. */
#include <string.h>

#include "node/group/group_private.h"
#include "node/redis_port/commands/command.h"
#include "node/redis_port/clear.h"
#include "node/redis_port/parts.h"
#include "node/redis_port/scan.h"
#include "node/redis_port/test/redis_port_test_help.h"
#include "node/state/test/state_check.h"

#define OK                 "+OK\r\n"
#define TRANSCRIPT(b, ...) assert_transcript(b, (const char *const[]){__VA_ARGS__, NULL})

/* Make `conn` a connection of the plain port. */
static void init_plain(struct redis_bench *b, uint32_t groups)
{
    redis_bench_init(b, groups);
    b->port->context.config.allow_flushdb = true;
    b->spread.groups = groups > 1 ? groups : 0;
    redis_bench_disconnect(b, b->conn);
    b->conn = redis_port_on_open_plain(b->port, NULL, 8, "127.0.0.1:5000", "127.0.0.1:6379");
    redis_bench_turn(b);
}

static const char *await_call(struct redis_bench *b, const struct redis_call_of_test *call)
{
    for (unsigned i = 0; i < 100 && !call->done; i++) {
        redis_bench_settle(b);
    }
    assert_true(call->done);
    return (const char *)call->reply.data;
}

static void assert_cleared(struct redis_bench *b, const char *words)
{
    assert_string_equal(await_call(b, redis_bench_send(b, b->conn, words)), OK);
    state_check_invariants(group_state(b->f.group));
}

static void set_keys(struct redis_bench *b, unsigned n)
{
    for (unsigned i = 0; i < n; i++) {
        char words[32];
        snprintf(words, sizeof words, "SET k%u v", i);
        assert_asked(b, words, OK);
        redis_bench_forget(b);
    }
}

/* Database 0 has a and z; 1 has a and b; 10 has c. The connection is left in database 1. */
static void init_with_three_databases(struct redis_bench *b)
{
    init_plain(b, 1);
    TRANSCRIPT(
        b, "MSET a 0 z 0", OK, "SELECT 10", OK, "SET c 10 EX 100", OK, "SELECT 1", OK, "MSET a 1 b 1", OK);
}

TEST(databases_are_separate_and_the_cluster_port_sees_stored_names)
{
    struct redis_bench b;
    init_with_three_databases(&b);
    TRANSCRIPT(&b, "MGET a z", "*2\r\n$1\r\n1\r\n$-1\r\n", "RESET", "+RESET\r\n", "GET a", "$1\r\n0\r\n");
    assert_begins(redis_bench_ask(&b, b.conn, "GET ~db1:a"), "-ERR keys that begin with ~db1: to ~db15: ");
    void *cluster = redis_bench_connect(&b, 9);
    assert_string_equal(redis_bench_ask(&b, cluster, "GET ~db1:a"), "$1\r\n1\r\n");
    assert_string_equal(redis_bench_ask(&b, cluster, "DBSIZE"), ":5\r\n");
    assert_string_equal(redis_bench_ask(&b, cluster, "KEYS *c"), "*1\r\n$7\r\n~db10:c\r\n");
    assert_begins(redis_bench_ask(&b, cluster, "SELECT 1"), "-ERR SELECT is not allowed in cluster mode");
    assert_begins(redis_bench_ask(&b, cluster, "COPY a {a}b DB 1"), "-ERR Copying to another database");
    redis_bench_disconnect(&b, cluster);
    redis_bench_deinit(&b);
}

TEST(listings_show_one_database_without_its_prefix)
{
    struct redis_bench b;
    init_with_three_databases(&b);
    TRANSCRIPT(&b, "KEYS *", "*2\r\n$1\r\na\r\n$1\r\nb\r\n", "KEYS ~*", "*0\r\n", "DBSIZE", ":2\r\n",
        "SCAN 0 MATCH [b-z]", "*2\r\n$1\r\n0\r\n*1\r\n$1\r\nb\r\n", "MULTI", OK, "KEYS [b-z]", "+QUEUED\r\n",
        "SCAN 0 MATCH a COUNT 100", "+QUEUED\r\n", "EXEC",
        "*2\r\n*1\r\n$1\r\nb\r\n*2\r\n$1\r\n0\r\n*1\r\n$1\r\na\r\n", "SELECT 10", OK, "RANDOMKEY",
        "$1\r\nc\r\n", "SELECT 2", OK, "RANDOMKEY", "$-1\r\n", "DBSIZE", ":0\r\n", "SELECT 0", OK, "KEYS *",
        "*2\r\n$1\r\na\r\n$1\r\nz\r\n", "KEYS ~db1:*", "*0\r\n", "DBSIZE", ":2\r\n");
    const char *info = redis_bench_ask(&b, b.conn, "INFO keyspace");
    assert_non_null(strstr(info, "\ndb0:keys=2,expires=0,avg_ttl=0\r\ndb1:keys=2,expires=0,avg_ttl=0\r\n"
                                 "db10:keys=1,expires=1,avg_ttl="));
    assert_null(strstr(strstr(info, "db10:"), "avg_ttl=0"));
    redis_bench_deinit(&b);
}

TEST(flushdb_takes_one_database_and_flushall_takes_all)
{
    struct redis_bench b;
    init_with_three_databases(&b);
    assert_cleared(&b, "FLUSHDB");
    assert_true(bytes_equal(buf_bytes(&b.f.load_asked), bytes_from_text("~db1:")));
    TRANSCRIPT(&b, "DBSIZE", ":0\r\n", "SET a 1", OK, "SELECT 0", OK, "DBSIZE", ":2\r\n");
    assert_cleared(&b, "FLUSHDB");
    assert_asked(&b, "DBSIZE", ":0\r\n");
    assert_cleared(&b, "FLUSHDB"); /* now the listing has only the keys of others */
    TRANSCRIPT(&b, "SELECT 10", OK, "DBSIZE", ":1\r\n", "SELECT 1", OK, "DBSIZE", ":1\r\n");
    assert_cleared(&b, "FLUSHALL");
    assert_null(strstr(redis_bench_ask(&b, b.conn, "INFO keyspace"), "db"));
    redis_bench_deinit(&b);
}

TEST(copy_goes_to_the_database_that_it_names)
{
    struct redis_bench b;
    init_with_three_databases(&b);
    TRANSCRIPT(&b, "COPY a a DB 1", "-ERR source and destination objects are the same\r\n", "COPY a a DB 16",
        "-ERR DB index is out of range\r\n", "COPY a a DB 0", ":0\r\n", "COPY a a DB 0 REPLACE", ":1\r\n",
        "SELECT 0", OK, "COPY a n DB 10", ":1\r\n", "GET n", "$-1\r\n", "SELECT 10", OK, "GET n",
        "$1\r\n1\r\n");
    redis_bench_deinit(&b);
}

TEST(script_sees_no_prefix_and_its_select_ends_with_it)
{
    struct redis_bench b;
    init_with_three_databases(&b);
    TRANSCRIPT(&b, "EVAL return{KEYS[1],ARGV[1],redis.call('get',KEYS[1])} 1 a ~db1:x",
        "*3\r\n$1\r\na\r\n$6\r\n~db1:x\r\n$1\r\n1\r\n",
        "EVAL redis.call('select',10);return(redis.call('get','c')) 0", "$2\r\n10\r\n",
        "EVAL return(redis.call('get','a')) 0", "$1\r\n1\r\n", "GET a", "$1\r\n1\r\n",
        "EVAL return(redis.pcall('select',16)) 0", "-ERR DB index is out of range\r\n",
        "EVAL return(redis.pcall('cluster','keyslot','a')) 0",
        "-ERR This instance has cluster support disabled\r\n");
    assert_begins(redis_bench_ask(&b, b.conn, "EVAL redis.call('select',0);redis.call('del','~db1:a') 0"),
        "-ERR keys that begin with ~db1: to ~db15: ");
    redis_bench_deinit(&b);
}

TEST(prefixes_of_a_user_apply_to_stored_names)
{
    static char name[] = USER_DEFAULT, prefix[] = "~db1:b";
    const struct user user = {.name = name, .rights = RIGHT_READ, .prefixes = {prefix}, .n_prefixes = 1};
    struct redis_bench b;
    uv_loop_t loop;
    init_with_three_databases(&b);
    assert_int_equal(uv_loop_init(&loop), 0);
    struct access *access = b.port->context.config.access = access_create(&loop, NULL);
    access_set_users(access, &user, 1);
    TRANSCRIPT(&b, "GET b", "$1\r\n1\r\n", "KEYS *", "*1\r\n$1\r\nb\r\n",
        "EVAL_RO return(redis.call('get','b')) 0", "$1\r\n1\r\n",
        "EVAL_RO return{redis.acl_check_cmd('get','b'),redis.acl_check_cmd('get','a')} 0",
        "*2\r\n:1\r\n$-1\r\n");
    assert_begins(redis_bench_ask(&b, b.conn, "GET a"), "-NOPERM ");
    TRANSCRIPT(&b, "SELECT 0", OK, "KEYS *", "*0\r\n");
    assert_begins(redis_bench_ask(&b, b.conn, "GET b"), "-NOPERM ");
    assert_begins(redis_bench_ask(&b, b.conn, "EVAL_RO return(redis.call('get','b')) 0"), "-ERR The user ");
    redis_bench_deinit(&b);
    access_close(access);
    uv_run(&loop, UV_RUN_DEFAULT);
    assert_int_equal(uv_loop_close(&loop), 0);
}

/* ---- Walks, as the relay starts them on a leader ---- */

/* Start SCAN @cursor COUNT 2 in @group, or FLUSHDB if @cursor is NULL. */
static void start_walk(
    struct redis_bench *b, struct redis_call_of_test *call, uint32_t group, const char *cursor)
{
    struct redis_port *port = b->port;
    struct redis_conn *conn = b->conn; /* it serves as a connection of the back from now on */
    *call = (struct redis_call_of_test){.request = {.n = cursor != NULL ? 4 : 1, .client = conn}};
    call->request.received_ms = b->f.now_ms;
    call->request.received_us = b->f.now_ms * 1000;
    struct bytes *args = call->request.args = arena_alloc(&call->request.arena, 4 * sizeof *args);
    args[0] = bytes_from_text(cursor != NULL ? "SCAN" : "FLUSHDB");
    args[1] = bytes_from_text(cursor != NULL ? cursor : "");
    args[2] = bytes_from_text("COUNT");
    args[3] = bytes_from_text("2");
    conn->client->group = group;
    conn->client->groups = b->port->context.map.groups;
    conn->client->relayed = true;
    struct redis_dispatch d = {.context = &port->context,
        .view = &port->view,
        .meter = &port->meter,
        .conn = conn,
        .request = &call->request,
        .command = redis_command_find(args[0])};
    if (cursor != NULL) {
        redis_dispatch_scan(&port->walks, &d);
    } else {
        redis_dispatch_flushdb(&port->walks, &d);
    }
    conn->client->group = 0; /* the walk has its own copy */
}

static void assert_not_run(struct redis_bench *b, struct redis_call_of_test *call)
{
    assert_begins(await_call(b, call), "-CLUSTERDOWN ");
    assert_true(call->request.not_run);
    assert_false(call->close_after);
    buf_deinit(&call->reply);
}

/* The groups of the bench are one real group, so each of them lists all keys. */
TEST(cursors_lead_through_the_groups_in_order)
{
    struct redis_bench b;
    struct redis_call_of_test call;
    char cursor[24] = "0";
    unsigned keys[3] = {0}, steps[3] = {0};
    uint32_t last = 0;
    init_plain(&b, 3);
    set_keys(&b, 20);
    do {
        uint32_t group = redis_scan_group(bytes_from_text(cursor), 3);
        assert_in_range(group, last, last + 1);
        last = group;
        start_walk(&b, &call, group, cursor);
        const char *reply = await_call(&b, &call);
        assert_int_equal(sscanf(reply, "*2\r\n$%*[0-9]\r\n%23[0-9]", cursor), 1);
        assert_true(strtoull(cursor, NULL, 10) < UINT64_C(1) << 53);
        keys[group] += (unsigned)strtoul(strchr(reply + 1, '*') + 1, NULL, 10);
        assert_true(++steps[group] < 100);
        buf_deinit(&call.reply);
    } while (strcmp(cursor, "0") != 0);
    for (unsigned group = 0; group < 3; group++) {
        assert_int_equal(keys[group], 20);
        assert_true(steps[group] > 1);
    }
    redis_bench_deinit(&b);
}

TEST(garbage_is_an_invalid_cursor_of_group_0)
{
    static const char *const cursors[] = {"x", "12345", "844424930131971", "600000000000000"};
    struct redis_bench b;
    struct redis_call_of_test call;
    init_plain(&b, 3);
    for (size_t i = 0; i < sizeof cursors / sizeof cursors[0]; i++) {
        assert_int_equal(redis_scan_group(bytes_from_text(cursors[i]), 3), 0);
        start_walk(&b, &call, 0, cursors[i]);
        assert_begins(await_call(&b, &call), "-ERR invalid cursor");
        buf_deinit(&call.reply);
    }
    redis_bench_deinit(&b);
}

TEST(walk_needs_to_lead_its_own_group_only)
{
    struct redis_bench b;
    struct redis_call_of_test call;
    init_plain(&b, 3);
    b.spread.leader[0] = 1;
    b.spread.electing[2] = true;
    redis_bench_turn(&b);
    start_walk(&b, &call, 1, NULL);
    assert_string_equal(await_call(&b, &call), OK);
    assert_false(call.request.not_run);
    buf_deinit(&call.reply);

    start_walk(&b, &call, 0, NULL);
    assert_not_run(&b, &call);
    start_walk(&b, &call, 0, "0");
    assert_not_run(&b, &call);
    start_walk(&b, &call, 2, NULL);
    redis_bench_settle(&b);
    assert_false(call.done);
    redis_bench_pass(&b, LEADER_WAIT_MS);
    assert_not_run(&b, &call);
    redis_bench_deinit(&b);
}

TEST(walk_is_not_run_if_the_leader_changes_or_stops)
{
    struct redis_bench b;
    struct redis_call_of_test call;
    init_plain(&b, 1);
    set_keys(&b, 3);
    start_walk(&b, &call, 0, NULL);
    redis_bench_turn(&b);
    fixture_depose(&b.f);
    b.leader = 1;
    assert_not_run(&b, &call);

    start_walk(&b, &call, 0, "0");
    redis_port_stop(b.port);
    assert_true(call.done);
    assert_true(call.request.not_run);
    assert_false(call.close_after);
    buf_deinit(&call.reply);
    redis_bench_deinit(&b);
}

TEST(flushdb_ends_when_its_connection_closes)
{
    struct redis_bench b;
    struct redis_call_of_test call;
    init_plain(&b, 1);
    set_keys(&b, 3);
    start_walk(&b, &call, 0, NULL);
    redis_bench_disconnect(&b, b.conn);
    b.conn = redis_bench_connect(&b, 9);
    assert_string_equal(await_call(&b, &call), "");
    buf_deinit(&call.reply);
    assert_asked(&b, "DBSIZE", ":3\r\n");
    redis_bench_deinit(&b);
}

TEST(slots_that_share_a_group_do_not_fit_together)
{
    struct redis_bench b;
    init_plain(&b, 3);
    assert_int_equal(
        slot_group(slot_of(bytes_from_text("a")), 3), slot_group(slot_of(bytes_from_text("d")), 3));
    assert_begins(redis_bench_ask(&b, b.conn, "MSETNX a 1 d 1"), "-ERR the keys are in different slots");
    assert_asked(&b, "MSET a 1 d 1", OK);
    redis_bench_deinit(&b);
}

/* ---- A small database beside a large one ---- */

/* Return the turns that @words takes while the selected database has one dirty key. */
static unsigned count_turns(struct redis_bench *b, const char *words, const char *reply)
{
    assert_asked(b, "SET page x", OK);
    const struct redis_call_of_test *call = redis_bench_send(b, b->conn, words);
    unsigned turns = 0;
    for (; !call->done; turns++) {
        assert_true(turns < 1000);
        redis_bench_turn(b);
        fixture_commit(&b->f, UINT32_MAX);
        loader_answer_pages(&b->f, &(struct load_result){.fence_found = true});
    }
    assert_reply(call, reply);
    return turns;
}

TEST(walks_pass_no_keys_of_other_databases_in_memory)
{
    static const char *const commands[][2] = {{"FLUSHDB", OK}, {"KEYS *", "*1\r\n$4\r\npage\r\n"},
        {"SCAN 0", "*2\r\n$1\r\n0\r\n*1\r\n$4\r\npage\r\n"}, {"RANDOMKEY", "$4\r\npage\r\n"}};
    for (unsigned small = 0; small < 2; small++) {
        struct redis_bench b;
        unsigned turns[4];
        init_plain(&b, 1);
        assert_asked(&b, small == 0 ? "SELECT 0" : "SELECT 1", OK);
        for (unsigned i = 0; i < 4; i++) {
            turns[i] = count_turns(&b, commands[i][0], commands[i][1]);
        }
        for (unsigned i = 0; i < 30000; i++) {
            char key[32];
            snprintf(key, sizeof key, "%s%u", small == 0 ? "~db1:" : "", i);
            state_put_clean(&b.f.group->context.state, bytes_from_text(key), VALUE_STRING,
                value_create(bytes_from_text("v")), 1, 0);
        }
        for (unsigned i = 0; i < 4; i++) {
            assert_int_equal(count_turns(&b, commands[i][0], commands[i][1]), turns[i]);
        }
        redis_bench_deinit(&b);
    }
}

TEST(a_walk_of_database_0_leaps_over_the_rows_of_another)
{
    static struct load_row rows[LIMIT_SCAN_LOOKS];
    struct redis_bench b;
    init_plain(&b, 1);
    b.answer_loads = false;
    const struct redis_call_of_test *keys = redis_bench_send(&b, b.conn, "KEYS *");
    redis_bench_settle(&b);
    for (unsigned i = 0; i < LIMIT_SCAN_LOOKS; i++) {
        rows[i].key = bytes_from_text(i == 0 ? "a" : "~db12:k:1");
    }
    loader_answer_pages(
        &b.f, &(struct load_result){.fence_found = true, .rows = rows, .n = LIMIT_SCAN_LOOKS});
    redis_bench_settle(&b);
    assert_true(bytes_equal(buf_bytes(&b.f.load_asked), bytes_from_text("~db12;")));
    rows[0].key = bytes_from_text("~db12;");
    loader_answer_pages(&b.f, &(struct load_result){.fence_found = true, .rows = rows, .n = 1});
    assert_string_equal(await_call(&b, keys), "*2\r\n$1\r\na\r\n$6\r\n~db12;\r\n");
    redis_bench_deinit(&b);
}
