/* Scripts in the port: loads, order, long scripts and all that can happen while they run. */
#include "node/group/group_private.h"
#include "node/redis_port/parts.h"
#include "node/redis_port/test/redis_port_test_help.h"

/* Runs until the test calls let_scripts_go. */
#define HOLD " while redis.call('time')[1] == '0' do end "
#define INCR " local n = redis.call('incr', KEYS[1]) "

static struct redis_bench bench, *const b = &bench;
static void *other;

/* The clocks that the port reads while a script runs (linked with --wrap). Each reading, about one for each
 * poll of the script, takes the same time, so the speed of the machine decides no result. */
enum { READING_NS = 10 * 1000 };
static uint64_t script_clock_ns;
uint64_t __wrap_clock_boot_ns(void);
uint64_t __wrap_clock_thread_ns(void);

uint64_t __wrap_clock_boot_ns(void)
{
    script_clock_ns += READING_NS;
    return script_clock_ns;
}

uint64_t __wrap_clock_thread_ns(void)
{
    return script_clock_ns;
}

static int begin(void **state)
{
    redis_bench_init(b, 1);
    other = redis_bench_connect(b, 8);
    return 0;
}

static int end(void **state)
{
    redis_bench_disconnect(b, other);
    redis_bench_deinit(b);
    return 0;
}

/* @key NULL: it has none. */
static struct redis_call_of_test *send_script(void *conn, const char *code, const char *key)
{
    struct bytes args[] = {bytes_from_text("eval"), bytes_from_text(code), bytes_from_text(key ? "1" : "0"),
        bytes_from_text(key ? key : "")};
    return redis_bench_send_args(b, conn, args, 4);
}

/* Time passes only while the port rests. */
static const char *await_reply(const struct redis_call_of_test *call)
{
    while (!call->done) {
        redis_bench_settle(b);
        uint64_t wake_ms = redis_port_wake_ms(b->port);
        b->f.now_ms = call->done || wake_ms < b->f.now_ms || wake_ms == UINT64_MAX ? b->f.now_ms : wake_ms;
    }
    return (const char *)call->reply.data;
}

static void let_scripts_go(void)
{
    b->wall_ms = 1000;
}

static void await_load(unsigned loads)
{
    while (b->f.loads < loads) {
        redis_bench_turn(b);
    }
}

TEST_WITH(a_script_runs_again_when_the_keys_it_found_are_loaded, begin, end)
{
    assert_asked(b, "set {a} 0", "+OK\r\n");
    b->answer_loads = false;
    unsigned loads = b->f.loads;
    struct redis_call_of_test *call = send_script(
        b->conn, INCR "return {n, redis.call('incr', '{a}1'), redis.call('incr', '{a}2')}", "{a}");
    struct redis_call_of_test *later = redis_bench_send(b, b->conn, "set {a}2 7");
    await_load(loads + 1);
    assert_int_equal(b->f.load_keys, 2); /* both at once */
    assert_string_equal(redis_bench_ask(b, other, "get {a}"), "$1\r\n0\r\n");
    assert_false(later->done);
    loader_answer(&b->f, "{a}1", "41", 0);
    assert_string_equal(await_reply(call), "*3\r\n:1\r\n:42\r\n:1\r\n");
    assert_string_equal(await_reply(later), "+OK\r\n");
    assert_asked(b, "mget {a} {a}2", "*2\r\n$1\r\n1\r\n$1\r\n7\r\n");
}

TEST_WITH(a_script_that_waits_for_a_load_is_not_overtaken_on_other_keys, begin, end)
{
    assert_asked(b, "set {a}1 before", "+OK\r\n");
    b->answer_loads = false;
    struct redis_call_of_test *call = send_script(b->conn, "return redis.call('get', '{a}1')", "{a}");
    struct redis_call_of_test *later = redis_bench_send(b, b->conn, "set {a}1 after");
    redis_bench_settle(b);
    loader_answer(&b->f, NULL, NULL, 0);
    assert_string_equal(await_reply(call), "$6\r\nbefore\r\n");
    await_reply(later);
}

TEST_WITH(others_go_on_while_a_long_script_runs_and_see_nothing_of_it, begin, end)
{
    struct redis_call_of_test *call = send_script(b->conn, INCR HOLD "return n", "a");
    struct redis_call_of_test *later = redis_bench_send(b, b->conn, "get a");
    assert_string_equal(redis_bench_ask(b, other, "get a"), "$-1\r\n");
    assert_string_equal(await_reply(send_script(other, INCR "return n", "b")), ":1\r\n");
    assert_false(call->done || later->done);
    let_scripts_go();
    assert_string_equal(await_reply(call), ":1\r\n");
    assert_string_equal(await_reply(later), "$1\r\n1\r\n");
}

TEST_WITH(a_long_script_runs_again_if_its_key_has_changed, begin, end)
{
    for (int turns = 1; turns <= 10; turns += 9) { /* at once, and in slices */
        b->wall_ms = 0;
        assert_asked(b, "set a 1", "+OK\r\n");
        struct redis_call_of_test *call = send_script(b->conn, INCR HOLD "return n", "a");
        for (int i = 0; i < turns; i++) {
            redis_bench_settle(b);
        }
        assert_string_equal(redis_bench_ask(b, other, "incrby a 10"), ":11\r\n");
        let_scripts_go();
        assert_string_equal(await_reply(call), ":12\r\n");
    }
}

TEST_WITH(a_script_uses_at_most_65536_keys, begin, end)
{
    static const char script[] = INCR "local t = {} for i = 0, 65535 do t[i % 2048 * 2 + 1] = '{a}' .. i "
                                      "t[i % 2048 * 2 + 2] = '' "
                                      "if i % 2048 == 2047 then redis.call('mset', unpack(t)) end end";
    b->port->context.config.script_ms = 60 * 1000;
    b->port->context.config.request_timeout_ms = 3600 * 1000;
    assert_asked(b, "set a 1", "+OK\r\n");
    assert_begins(await_reply(send_script(b->conn, script, "a")), "-ERR the script uses too many keys");
    assert_asked(b, "mget a {a}1", "*2\r\n$1\r\n1\r\n$-1\r\n");
}

TEST_WITH(a_script_that_is_cut_off_has_done_nothing, begin, end)
{
    static const char *const cases[][2] = {
        {INCR "while true do end", "-ERR the script ran for longer than redis.script_ms"},
        {INCR "return ('x'):rep(2e7)", "-ERR the script needs too much memory"},
        {INCR "local t = {} t[1] = t return t", "-TOOBIG"},
        {INCR "for i = 1, 9 do redis.call('setrange', '{a}' .. i, 1e6, 'x') end", "-TOOBIG"},
        {INCR "for i = 1, 2 do redis.call('setrange', '{a}' .. i, 1e6, 'x') end", "-TOOBIG"},
    };
    assert_asked(b, "set a 1", "+OK\r\n");
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_begins(await_reply(send_script(b->conn, cases[i][0], "a")), cases[i][1]);
        assert_asked(b, "mget a {a}1", "*2\r\n$1\r\n1\r\n$-1\r\n");
    }
    assert_asked(b, "multi", "+OK\r\n");
    assert_asked(b, "incr a", "+QUEUED\r\n");
    send_script(b->conn, "return ('x'):rep(2e7)", NULL);
    assert_begins(await_reply(redis_bench_send(b, b->conn, "exec")), "-ERR the script needs too much memory");
    assert_asked(b, "get a", "$1\r\n1\r\n");
}

TEST_WITH(an_endless_script_gets_a_small_share_of_the_time, begin, end)
{
    uint64_t began_ms = b->f.now_ms;
    await_reply(send_script(b->conn, "while true do end", NULL));
    assert_true(b->f.now_ms - began_ms >= 15 * SCRIPT_MS);
    began_ms = b->f.now_ms;
    assert_begins(await_reply(send_script(b->conn, "while true do end", NULL)), "-ERR the script ran");
    assert_true(b->f.now_ms - began_ms >= TIMEOUT_MS * 3 / 4);
}

TEST_WITH(only_errors_after_much_work_come_late, begin, end)
{
    uint64_t began_ms = b->f.now_ms;
    assert_begins(await_reply(send_script(b->conn, "error('at once')", NULL)), "-ERR");
    assert_int_equal(b->f.now_ms, began_ms);
    assert_begins(await_reply(send_script(b->conn, "local function f() f() end f()", NULL)), "-ERR");
    assert_true(b->f.now_ms > began_ms);
}

TEST_WITH(script_kill_ends_long_scripts, begin, end)
{
    struct redis_call_of_test *call = send_script(b->conn, INCR HOLD, "a");
    redis_bench_settle(b);
    assert_string_equal(redis_bench_ask(b, other, "script kill"), "+OK\r\n");
    assert_begins(await_reply(call), "-ERR Script killed by user");
    assert_asked(b, "get a", "$-1\r\n");
    assert_asked(b, "script kill", "-NOTBUSY No scripts in execution right now.\r\n");
}

TEST_WITH(long_scripts_end_at_their_deadline, begin, end)
{
    enum { N = 6 }; /* more than run at once */
    void *conns[N];
    struct redis_call_of_test *calls[N];
    for (unsigned i = 0; i < N; i++) {
        conns[i] = redis_bench_connect(b, 20 + i);
        calls[i] = send_script(conns[i], HOLD, i % 2 == 0 ? "a" : NULL);
    }
    redis_bench_settle(b);
    redis_bench_pass(b, 100);
    struct redis_call_of_test *behind = redis_bench_send(b, conns[0], "incr a");
    redis_bench_pass(b, TIMEOUT_MS - 100);
    for (unsigned i = 0; i < N; i++) {
        assert_true(calls[i]->done);
        assert_begins(await_reply(calls[i]), "-TIMEOUT a long script");
        redis_bench_disconnect(b, conns[i]);
    }
    assert_string_equal(await_reply(behind), ":1\r\n");
}

TEST_WITH(a_long_script_follows_the_leader, begin, end)
{
    struct redis_call_of_test *call = send_script(b->conn, INCR HOLD "return n", "a");
    redis_bench_settle(b);
    b->leader_known = false;
    fixture_depose(&b->f);
    redis_bench_turn(b);
    fixture_elect(&b->f, 2, 0);
    let_scripts_go();
    assert_string_equal(await_reply(call), ":1\r\n");
    b->wall_ms = 0;
    call = send_script(b->conn, INCR HOLD "return n", "a");
    redis_bench_settle(b);
    b->leader_known = true;
    b->leader = 1;
    fixture_depose(&b->f);
    assert_reply(call, "-MOVED 15495 10.0.0.2:7002\r\n");
}

TEST_WITH(a_follower_redirects_by_the_first_key_and_runs_what_has_none, begin, end)
{
    assert_asked(b, "set a 1", "+OK\r\n");
    b->leader = 1;
    fixture_depose(&b->f);
    assert_string_equal(await_reply(send_script(b->conn, "return 1", NULL)), ":1\r\n");
    assert_begins(await_reply(send_script(b->conn, "return redis.call('get', 'a')", NULL)), "-MOVED 15495");
    assert_asked(b, "evalsha 0123456789012345678901234567890123456789 1 a", "-MOVED 15495 10.0.0.2:7002\r\n");
    assert_asked(b, "readonly", "+OK\r\n");
    assert_begins(await_reply(send_script(b->conn, "return 1", "a")), "-MOVED 15495");
    const char *reads = "#!lua flags=no-writes\nfor i = 1, 5e5 do end return redis.call('mget', 'a', '{a}1')";
    assert_string_equal(await_reply(send_script(b->conn, reads, "a")), "*2\r\n$1\r\n1\r\n$-1\r\n");
}

TEST_WITH(a_long_script_without_keys_keeps_its_place, begin, end)
{
    struct redis_call_of_test *call = send_script(b->conn, HOLD "return redis.call('incr', 'a')", NULL);
    struct redis_call_of_test *later = redis_bench_send(b, b->conn, "set a 5");
    redis_bench_settle(b);
    let_scripts_go();
    assert_string_equal(await_reply(call), ":1\r\n");
    assert_string_equal(await_reply(later), "+OK\r\n");
}

TEST_WITH(a_watched_key_that_changes_during_a_long_script_fails_its_transaction, begin, end)
{
    assert_asked(b, "watch {a}1", "+OK\r\n");
    assert_asked(b, "multi", "+OK\r\n");
    send_script(b->conn, INCR HOLD, "a");
    struct redis_call_of_test *exec = redis_bench_send(b, b->conn, "exec");
    redis_bench_settle(b);
    assert_string_equal(redis_bench_ask(b, other, "set {a}1 x"), "+OK\r\n");
    let_scripts_go();
    assert_string_equal(await_reply(exec), "*-1\r\n");
    assert_asked(b, "get a", "$-1\r\n");
}

/* The key that the script finds is freed with its request. Only AddressSanitizer sees a later use of it. */
TEST_WITH(a_watched_transaction_with_a_long_script_ends_with_the_leadership, begin, end)
{
    assert_asked(b, "watch {a}w", "+OK\r\n");
    assert_asked(b, "multi", "+OK\r\n");
    send_script(b->conn, "redis.call('set', '{a}x', 1)" HOLD, "a");
    struct redis_call_of_test *exec = redis_bench_send(b, b->conn, "exec");
    redis_bench_settle(b);
    b->leader = 1;
    fixture_depose(&b->f);
    assert_begins(await_reply(exec), "-MOVED");
}

TEST_WITH(a_transaction_cannot_kill_itself, begin, end)
{
    assert_asked(b, "multi", "+OK\r\n");
    assert_asked(b, "script kill", "-ERR Command not allowed inside a transaction\r\n");
}

TEST_WITH(a_change_of_the_user_waits_for_earlier_scripts, begin, end)
{
    struct redis_call_of_test *call = send_script(b->conn, INCR HOLD, "a");
    struct redis_call_of_test *reset = redis_bench_send(b, b->conn, "reset");
    redis_bench_settle(b);
    assert_false(reset->done);
    let_scripts_go();
    await_reply(call);
    assert_string_equal(await_reply(reset), "+RESET\r\n");
}

TEST_WITH(a_read_on_a_follower_waits_behind_a_long_script, begin, end)
{
    assert_asked(b, "set a 1", "+OK\r\n");
    assert_asked(b, "readonly", "+OK\r\n");
    b->leader = 1;
    fixture_depose(&b->f);
    send_script(b->conn, "#!lua flags=no-writes\n" HOLD, "a");
    struct redis_call_of_test *later = redis_bench_send(b, b->conn, "get a");
    redis_bench_settle(b);
    assert_false(later->done);
    let_scripts_go();
    assert_string_equal(await_reply(later), "$1\r\n1\r\n");
}

TEST_WITH(a_key_that_is_made_of_the_time_is_loaded_once, begin, end)
{
    assert_asked(b, "set a 1", "+OK\r\n");
    unsigned loads = b->f.loads;
    b->wall_ms = 1000;
    struct redis_call_of_test *call =
        send_script(b->conn, "return redis.call('incr', '{a}' .. redis.call('time')[1])", "a");
    while (!call->done && b->f.loads <= loads + 1) {
        redis_bench_turn(b);
        fixture_commit(&b->f, UINT32_MAX);
        b->wall_ms += b->f.loads > loads ? 1000 : 0;
    }
    assert_reply(call, ":1\r\n");
}

TEST_WITH(a_node_that_stops_ends_its_long_scripts, begin, end)
{
    struct redis_call_of_test *keyed = send_script(b->conn, INCR HOLD, "a");
    struct redis_call_of_test *keyless = send_script(other, HOLD, NULL);
    redis_bench_settle(b);
    redis_port_stop(b->port);
    assert_begins(await_reply(keyed), "-CLUSTERDOWN");
    assert_begins(await_reply(keyless), "-CLUSTERDOWN");
}

/* ---- SCAN and KEYS ---- */

#define SCAN_ALL                                                                                             \
    " local all, cursor = {}, '0' repeat local step = redis.call('scan', cursor, 'match', '{a}*') "          \
    " for _, key in ipairs(step[2]) do all[#all + 1] = key end cursor = step[1] until cursor == '0' "        \
    " table.sort(all) "

static void await_page(void)
{
    while (list_empty(&b->f.group->queue.listing)) {
        redis_bench_settle(b);
        b->f.now_ms++;
    }
}

TEST_WITH(a_script_lists_rows_earlier_writes_and_its_own, begin, end)
{
    const struct load_row rows[] = {{.key = bytes_from_text("{a}gone")}, {.key = bytes_from_text("{a}row")}};
    assert_asked(b, "set {a}gone 1", "+OK\r\n");
    b->answer_loads = false;
    redis_bench_send(b, b->conn, "set {a}earlier 1");
    struct redis_call_of_test *call = send_script(b->conn,
        "redis.call('set', '{a}own', 1) redis.call('del', KEYS[1])" SCAN_ALL "return table.concat(all, ' ')",
        "{a}gone");
    for (int i = 0; i < 10; i++) {
        redis_bench_turn(b); /* the earlier SET is not committed yet */
    }
    await_page();
    loader_answer_pages(&b->f, &(struct load_result){.rows = rows, .n = 2, .fence_found = true});
    assert_string_equal(await_reply(call), "$24\r\n{a}earlier {a}own {a}row\r\n");
}

TEST_WITH(a_script_without_keys_deletes_what_it_lists, begin, end)
{
    assert_asked(b, "mset {a}1 1 {a}2 2 {a}other 3", "+OK\r\n");
    const char *code = "return redis.call('del', unpack(redis.call('keys', '{a}?')))";
    assert_string_equal(await_reply(send_script(b->conn, code, NULL)), ":2\r\n");
    assert_string_equal(
        await_reply(send_script(b->conn, SCAN_ALL "return all", NULL)), "*1\r\n$8\r\n{a}other\r\n");
    assert_begins(
        await_reply(send_script(b->conn, "return redis.call('scan', 7)", NULL)), "-ERR invalid cursor");
}

TEST_WITH(a_script_can_end_before_its_listing, begin, end)
{
    b->answer_loads = false;
    struct redis_call_of_test *call = send_script(b->conn, SCAN_ALL, NULL);
    await_page();
    assert_string_equal(redis_bench_ask(b, other, "script kill"), "+OK\r\n");
    assert_begins(await_reply(call), "-ERR Script killed");
    loader_answer_pages(&b->f, &(struct load_result){.fence_found = true});
    assert_asked(b, "ping", "+PONG\r\n");
    send_script(b->conn, SCAN_ALL, NULL); /* it must end when the port stops */
    await_page();
}

TEST(a_script_cannot_list_the_keys_of_several_groups)
{
    redis_bench_init(b, 3);
    assert_begins(await_reply(send_script(b->conn, SCAN_ALL, NULL)),
        "-ERR This Redis command is not allowed from script, except in a cluster with groups = 1");
    redis_bench_deinit(b);
}
