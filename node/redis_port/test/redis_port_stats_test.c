/* What the port counts and measures, as INFO, SLOWLOG and LATENCY show it. The clock is the test's. */
#include "node/redis_port/test/redis_port_test_help.h"

#include <string.h>

static char log_text[8192];
static struct logger logger = {.level = LOG_INFO};

static int set_up(void **state)
{
    *state = malloc(sizeof(struct redis_bench));
    redis_bench_init(*state, 1);
    logger.out = fmemopen(log_text, sizeof log_text, "w+");
    ((struct redis_bench *)*state)->slow_log.logger = &logger;
    return 0;
}

static int tear_down(void **state)
{
    redis_bench_deinit(*state);
    fclose(logger.out);
    free(*state);
    return 0;
}

static const char *ask(struct redis_bench *b, const char *words)
{
    return redis_bench_ask(b, b->conn, words);
}

static void ask_each(struct redis_bench *b, const char *const *commands)
{
    for (; *commands != NULL; commands++) {
        ask(b, *commands);
    }
}

#define ASK(b, ...) ask_each(b, (const char *const[]){__VA_ARGS__, NULL})

static void assert_has(const char *reply, const char *part)
{
    if (strstr(reply, part) == NULL) {
        fail_msg("\"%s\" is not in \"%s\"", part, reply);
    }
}

static void assert_counted(struct redis_bench *b, const char *name, int calls, int rejected, int failed)
{
    char line[160];
    snprintf(line, sizeof line,
        "cmdstat_%s:calls=%d,usec=0,usec_per_call=0.00,rejected_calls=%d,failed_calls=%d\r\n", name, calls,
        rejected, failed);
    assert_has(ask(b, "INFO commandstats"), line);
}

TEST_WITH(calls_failures_and_rejections_are_counted_until_a_reset, set_up, tear_down)
{
    struct redis_bench *b = *state;
    ASK(b, "SET s a", "GET s", "GET", "CLIENT REPLY SKIP", "HGET s f", "MGET a b", "NOSUCH", "CLIENT NOSUCH");
    fixture_depose(&b->f);
    b->leader = 1;
    assert_begins(ask(b, "GET s"), "-MOVED");
    assert_counted(b, "set", 1, 0, 0);
    assert_counted(b, "get", 1, 2, 0);
    assert_counted(b, "hget", 1, 0, 1);
    assert_counted(b, "mget", 0, 1, 0);
    assert_counted(b, "client|reply", 1, 0, 0);
    assert_has(ask(b, "INFO"), "errorstat_ERR:count=3\r\nerrorstat_WRONGTYPE:count=1\r\n"
                               "errorstat_CROSSSLOT:count=1\r\nerrorstat_MOVED:count=1\r\n");
    assert_has(ask(b, "INFO"), "total_error_replies:6\r\n");

    assert_asked(b, "CONFIG RESETSTAT", "+OK\r\n");
    const char *info = ask(b, "INFO all");
    assert_has(info, "total_commands_processed:1\r\n");
    assert_has(info, "keyspace_hits:0\r\n");
    assert_has(info, "total_error_replies:0\r\n");
    assert_null(strstr(info, "errorstat_"));
    assert_null(strstr(info, "cmdstat_get"));
}

TEST_WITH(queued_commands_count_once_and_only_if_they_ran, set_up, tear_down)
{
    struct redis_bench *b = *state;
    ASK(b, "MULTI", "APPEND s a", "HGET s f", "PING", "EXEC");
    ASK(b, "MULTI", "PING", "EXEC");
    ASK(b, "MULTI", "APPEND s a", "DISCARD");
    ASK(b, "MULTI", "APPEND s a", "APPEND", "EXEC");
    ASK(b, "WATCH s", "SET s b", "MULTI", "APPEND s a", "EXEC");
    assert_counted(b, "append", 1, 1, 0);
    assert_counted(b, "hget", 1, 0, 1);
    assert_counted(b, "ping", 2, 0, 0);
    assert_counted(b, "exec", 4, 0, 1);
    assert_has(ask(b, "INFO"), "errorstat_WRONGTYPE:count=1\r\n");
}

TEST_WITH(read_that_needs_a_load_is_no_hit, set_up, tear_down)
{
    struct redis_bench *b = *state;
    ASK(b, "SET a 1", "GET a", "GET b");
    assert_has(ask(b, "INFO stats"), "keyspace_hits:1\r\nkeyspace_misses:1\r\n");
}

TEST_WITH(error_codes_are_bounded, set_up, tear_down)
{
    struct redis_bench *b = *state;
    for (int i = 0; i < 100; i++) {
        char error[64];
        snprintf(error, sizeof error, "-E%d_%040d text\r\n", i, 0);
        redis_port_on_error(b->port, bytes_from_text(error));
    }
    const char *info = ask(b, "INFO");
    assert_has(info, "total_error_replies:100\r\n");
    assert_has(info, "errorstat_E63_");
    assert_null(strstr(info, "errorstat_E64_"));
}

TEST_WITH(write_that_waits_for_its_quorum_is_slow, set_up, tear_down)
{
    struct redis_bench *b = *state;
    ASK(b, "CLIENT SETNAME me", "SET a 1");
    redis_bench_send(b, b->conn, "GET a"); /* received with the write, but answered before the loop sleeps */
    redis_bench_send(b, b->conn, "SET b 2");
    redis_bench_turn(b);
    b->f.now_ms += 25;
    fixture_commit(&b->f, UINT32_MAX);
    assert_asked(b, "SLOWLOG LEN", ":1\r\n");
    assert_has(ask(b, "SLOWLOG GET"),
        ":25000\r\n*3\r\n$3\r\nSET\r\n$1\r\nb\r\n$1\r\n2\r\n$14\r\n127.0.0.1:5000\r\n$2\r\nme\r\n");
    assert_has(ask(b, "INFO all"), "cmdstat_set:calls=2,usec=25000,usec_per_call=12500.00,");
    assert_asked(b, "LATENCY HISTOGRAM SET set del nosuch",
        "*2\r\n$3\r\nset\r\n*4\r\n$5\r\ncalls\r\n:2\r\n"
        "$14\r\nhistogram_usec\r\n*4\r\n:1\r\n:1\r\n:32768\r\n:2\r\n");
    assert_begins(ask(b, "LATENCY HISTOGRAM client"), "*2\r\n$14\r\nclient|setname\r\n");
    assert_begins(ask(b, "LATENCY LATEST"), "*1\r\n*4\r\n$7\r\ncommand\r\n");
}

static void store_and_commit(struct redis_bench *b, unsigned disk_ms, unsigned quorum_ms)
{
    b->f.stored_index = b->f.last_index;
    redis_bench_pass(b, disk_ms);
    b->f.now_ms += quorum_ms; /* an event comes between turns */
    fixture_commit(&b->f, 1);
    redis_bench_turn(b);
}

TEST_WITH(log_divides_the_time_of_a_write, set_up, tear_down)
{
    struct redis_bench *b = *state;
    b->answer_loads = false;
    redis_bench_send(b, b->conn, "INCR n");
    redis_bench_pass(b, 3);
    b->f.now_ms += 40;
    loader_answer(&b->f, NULL, NULL, 0);
    store_and_commit(b, 10, 20);
    assert_has(log_text, "port=redis command=incr key=\"n\" group=0 result=OK total_ms=73.000 "
                         "queue_ms=3.000 disk_ms=10.000 quorum_ms=20.000 database_ms=40.000\n");
}

TEST_WITH(write_behind_an_entry_waits_for_what_that_waits_for, set_up, tear_down)
{
    struct redis_bench *b = *state;
    redis_bench_send(b, b->conn, "SET a 1");
    redis_bench_turn(b);
    b->f.now_ms += 100;
    redis_bench_send(b, b->conn, "SET b 1");
    redis_bench_turn(b);
    store_and_commit(b, 10, 20);
    store_and_commit(b, 1, 2);
    assert_has(log_text, "total_ms=130.000 queue_ms=0.000 disk_ms=110.000 quorum_ms=20.000 ");
    assert_has(log_text, "total_ms=33.000 queue_ms=0.000 disk_ms=11.000 quorum_ms=22.000 ");
}

TEST_WITH(wait_for_a_leader_counts_as_quorum, set_up, tear_down)
{
    struct redis_bench *b = *state;
    fixture_depose(&b->f);
    b->leader_known = false;
    redis_bench_send(b, b->conn, "GET a");
    redis_bench_pass(b, LEADER_WAIT_MS);
    redis_bench_send(b, b->conn, "SCAN 0");
    redis_bench_turn(b);
    redis_bench_pass(b, 2000);
    assert_has(log_text, "CLUSTERDOWN total_ms=1500.000 queue_ms=0.000 disk_ms=0.000 quorum_ms=1500.000 ");
    assert_has(log_text, "CLUSTERDOWN total_ms=2000.000 queue_ms=0.000 disk_ms=0.000 quorum_ms=2000.000 ");
}

TEST_WITH(log_has_the_key_of_exec_and_no_other_argument, set_up, tear_down)
{
    struct redis_bench *b = *state;
    b->age_ms = SLOWLOG_MS;
    ASK(b, "MULTI", "SET k secret", "EXEC", "HSET k secret secret", "ECHO secret", "AUTH secret secret");
    assert_has(log_text, "command=exec key=\"k\" ");
    assert_has(log_text, "command=hset key=\"k\" group=0 result=WRONGTYPE ");
    assert_null(strstr(log_text, "secret"));
    assert_null(strstr(log_text, "command=auth"));
}

TEST_WITH(pipeline_shares_readings_of_the_clock, set_up, tear_down)
{
    struct redis_bench *b = *state;
    ask(b, "SET a 1");
    b->clock_readings = b->f.progress_readings = 0;
    for (int i = 0; i < 64; i++) {
        redis_bench_send(b, b->conn, "GET a");
    }
    redis_bench_settle(b);
    assert_int_equal(b->clock_readings, 2);
    assert_int_equal(b->f.progress_readings, 0);
    assert_counted(b, "get", 64, 0, 0);
}

TEST_WITH(slow_log_has_no_passwords, set_up, tear_down)
{
    struct redis_bench *b = *state;
    b->age_ms = SLOWLOG_MS;
    ASK(b, "AUTH secret", "AUTH default secret", "HELLO 2 AUTH default secret", "HELLO 9 AUTH secret",
        "CONFIG SET requirepass secret", "ACL SETUSER u >secret", "ACL DRYRUN default AUTH secret",
        "COMMAND GETKEYS AUTH secret");
    assert_asked(b, "SLOWLOG LEN", ":8\r\n");
    ASK(b, "MIGRATE h 1 k 0 1 AUTH secret", "AUHT secret", "ACL secret", "MULTI", "AUTH secret", "EXEC");
    const char *log = ask(b, "SLOWLOG GET -1");
    assert_has(log, "*2\r\n$4\r\nAUTH\r\n$10\r\n(redacted)\r\n");
    assert_null(strstr(log, "secret"));
}

TEST_WITH(slow_log_is_bounded, set_up, tear_down)
{
    struct redis_bench *b = *state;
    char key[130];
    struct bytes args[40] = {bytes_from_text("MGET")};
    memset(key, 'k', sizeof key);
    for (int i = 1; i < 40; i++) {
        args[i] = bytes_of(key, sizeof key);
    }
    b->age_ms = SLOWLOG_MS;
    for (int i = 0; i < 200; i++) {
        redis_bench_send_args(b, b->conn, args, 40);
        redis_bench_settle(b);
    }
    b->age_ms = SLOWLOG_MS - 1;
    assert_asked(b, "SLOWLOG LEN", ":128\r\n");
    assert_begins(ask(b, "SLOWLOG GET"), "*10\r\n*6\r\n:199\r\n");
    assert_begins(ask(b, "SLOWLOG GET 1000"), "*128\r\n");
    assert_has(ask(b, "SLOWLOG GET 1"), "*32\r\n$4\r\nMGET\r\n$146\r\nk");
    assert_has(ask(b, "SLOWLOG GET 1"), "k... (2 more bytes)\r\n$22\r\n... (9 more arguments)\r\n");
    assert_asked(b, "SLOWLOG RESET", "+OK\r\n");
    assert_asked(b, "SLOWLOG GET", "*0\r\n");
}

TEST_WITH(avg_ttl_is_the_mean_of_the_keys_that_expire, set_up, tear_down)
{
    struct redis_bench *b = *state;
    b->wall_ms = 4000000000000;
    ASK(b, "SET a 1 PXAT 4000000001000", "SET b 1 PXAT 4000000003000", "SET c 1");
    assert_has(ask(b, "INFO keyspace"), "keys=3,expires=2,avg_ttl=2000\r\n");
    for (int i = 0; i < 400; i++) {
        char command[64];
        snprintf(command, sizeof command, "SET k%d 1 EXAT 4000000%03d", i, i);
        ask(b, command);
    }
    assert_in_range(strtoul(strrchr(ask(b, "INFO keyspace"), '=') + 1, NULL, 10), 190000, 210000);
}

TEST_WITH(rate_is_that_between_the_last_two_samples, set_up, tear_down)
{
    struct redis_bench *b = *state;
    redis_bench_pass(b, 1000);
    ASK(b, "PING", "PING", "PING", "PING");
    redis_bench_pass(b, 2000);
    assert_has(ask(b, "INFO stats"), "instantaneous_ops_per_sec:2\r\n");
}

/* Check that there were @n refusals since @before, all with @cause, and update @before. */
static void assert_refused(struct redis_bench *b, struct outcomes *before, enum status cause, unsigned n)
{
    const struct outcomes *now = redis_port_outcomes(b->port);
    for (unsigned i = 0; i < REFUSAL_CAUSES; i++) {
        assert_int_equal(now->refusals[i] - before->refusals[i], refusal_causes[i] == cause ? n : 0);
    }
    *before = *now;
}

static const char *eval(struct redis_bench *b, const char *script)
{
    const struct bytes args[] = {
        bytes_from_text("EVAL"), bytes_from_text(script), bytes_from_text("1"), bytes_from_text("s")};
    struct redis_call_of_test *call = redis_bench_send_args(b, b->conn, args, 4);
    redis_bench_settle(b);
    return (const char *)call->reply.data;
}

TEST_WITH(refusals_are_counted_once_by_their_cause, set_up, tear_down)
{
    struct redis_bench *b = *state;
    struct outcomes seen = {0};
    ASK(b, "SET s a", "GET absent", "INCR s", "HGET s f", "NOSUCH", "WB.WAITFLUSH s x");
    assert_begins(eval(b, "return redis.error_reply('OOM says the script')"), "-OOM");
    assert_refused(b, &seen, STATUS_OK, 0);
    ASK(b, "MGET a b", "MULTI", "MGET a b", "EXEC", "CONFIG RESETSTAT");
    assert_refused(b, &seen, STATUS_CROSS_GROUP, 2);
    redis_port_on_error(b->port, bytes_from_text("-UNKNOWN the outcome is unknown: too long\r\n"));
    assert_refused(b, &seen, STATUS_UNKNOWN, 1);

    b->answer_loads = false;
    ASK(b, "MULTI", "INCR new", "INCR new");
    redis_bench_send(b, b->conn, "EXEC");
    redis_bench_turn(b);
    loader_fail(&b->f, "connection refused");
    redis_bench_turn(b);
    assert_refused(b, &seen, STATUS_DATABASE_DOWN, 1);

    fixture_depose(&b->f);
    b->leader = 1;
    assert_begins(ask(b, "GET s"), "-MOVED");
    b->leader_known = false;
    redis_bench_send(b, b->conn, "GET s");
    redis_bench_turn(b);
    redis_bench_pass(b, LEADER_WAIT_MS + 1);
    assert_refused(b, &seen, STATUS_UNAVAILABLE, 1);
}

TEST_WITH(latency_of_keys_has_a_transaction_once_and_outlasts_a_reset, set_up, tear_down)
{
    struct redis_bench *b = *state;
    ASK(b, "SET s a", "PING", "MULTI", "GET s", "GET s", "EXEC", "MULTI", "PING", "EXEC", "CONFIG RESETSTAT");
    eval(b, "return redis.call('GET', KEYS[1])");
    assert_int_equal(redis_port_outcomes(b->port)->keyed.count, 3);
}
