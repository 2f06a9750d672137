/* What small changes of large lists, sorted sets and bitmaps put into the log: from the command through a
 * real group to a follower, which must get the leader's value. */
#include <stdarg.h>

#include "node/group/group_private.h"
#include "node/redis_port/test/redis_port_test_help.h"

enum { ITEMS = 10000, ROUNDS = 20, CHANGE_BYTES_MAX = 200 };

struct log_bench {
    struct redis_bench b;
    struct fixture follower;
};

static const struct bytes key = {(const uint8_t *)"k", 1};

static int begin(void **state)
{
    static struct log_bench t;
    struct buf snapshot = {0};
    redis_bench_init(&t.b, 1);
    t.b.f.group->context.config.dirty_bytes_max = 1 << 30;
    state_apply_level(&t.b.f.group->context.state, LEVEL_RELEASE_0_3);
    fixture_init(&t.follower, 0, false, false);
    state_snapshot(group_state(t.b.f.group), &snapshot);
    assert_int_equal(group_on_restore(t.follower.group, buf_bytes(&snapshot)), STATUS_OK);
    buf_deinit(&snapshot);
    *state = &t;
    return 0;
}

static int end(void **state)
{
    struct log_bench *t = *state;
    fixture_deinit(&t->follower);
    redis_bench_deinit(&t->b);
    return 0;
}

__attribute__((format(printf, 2, 3))) static void send_command(struct log_bench *t, const char *format, ...)
{
    char words[100];
    va_list args;
    va_start(args, format);
    vsnprintf(words, sizeof words, format, args);
    va_end(args);
    redis_bench_send(&t->b, t->b.conn, words);
}

static struct bytes applied_value(const struct fixture *f)
{
    const struct state_entry *entry = state_find(group_state(f->group), key);
    assert_non_null(entry);
    return value_bytes(state_entry_value(entry));
}

/* Run the commands that were sent, and apply their log entries on both replicas. Returns the size of those
 * entries. */
static size_t replicate(struct log_bench *t)
{
    struct fixture *leader = &t->b.f;
    size_t bytes = 0;
    for (unsigned turn = 0; turn < 6; turn++) {
        for (redis_bench_turn(&t->b); !list_empty(&leader->log); fixture_commit(leader, 1)) {
            const struct logged *l = list_entry(leader->log.next, struct logged, link);
            bytes += l->raw.len;
            group_on_apply(t->follower.group, l->index, buf_bytes(&l->raw), leader->now_ms);
        }
    }
    for (unsigned i = 0; i < t->b.calls_n; i++) {
        assert_true(t->b.calls[i]->done);
        assert_int_not_equal(t->b.calls[i]->reply.data[0], '-');
    }
    redis_bench_forget(&t->b);
    assert_true(bytes_equal(applied_value(leader), applied_value(&t->follower)));
    return bytes;
}

/* Create the key with one @command that has ITEMS names, each after its number if @with_scores. */
static void fill(struct log_bench *t, const char *command, bool with_scores)
{
    static char names[ITEMS][16];
    static struct bytes args[2 + 2 * ITEMS];
    uint32_t n = 0;
    args[n++] = bytes_from_text(command);
    args[n++] = key;
    for (unsigned i = 0; i < ITEMS; i++) {
        snprintf(names[i], sizeof names[i], "name-%u", i);
        if (with_scores) {
            args[n++] = bytes_from_text(names[i] + strlen("name-"));
        }
        args[n++] = bytes_from_text(names[i]);
    }
    redis_bench_send_args(&t->b, t->b.conn, args, n);
    assert_true(replicate(t) > 100000);
}

static void assert_logs_little(struct log_bench *t)
{
    assert_in_range(replicate(t), 1, CHANGE_BYTES_MAX);
}

TEST_WITH(lpush_with_ltrim_logs_the_change, begin, end)
{
    struct log_bench *t = *state;
    fill(t, "LPUSH", false);
    for (unsigned i = 0; i < ROUNDS; i++) {
        send_command(t, "LPUSH k alone-%u", i);
        size_t pushed = replicate(t);
        send_command(t, "LTRIM k 0 %d", ITEMS - 1);
        assert_in_range(pushed + replicate(t), 1, CHANGE_BYTES_MAX);

        send_command(t, "LPUSH k pipelined-%u", i);
        send_command(t, "LTRIM k 0 %d", ITEMS - 1);
        assert_logs_little(t);

        send_command(t, "MULTI");
        send_command(t, "LPUSH k transaction-%u", i);
        send_command(t, "LTRIM k 0 %d", ITEMS - 1);
        send_command(t, "EXEC");
        assert_logs_little(t);
    }
    assert_asked(&t->b, "LINDEX k 0", "$14\r\ntransaction-19\r\n");
    assert_asked(&t->b, "LINDEX k -1", "$7\r\nname-60\r\n");
}

TEST_WITH(other_commands_on_a_list_log_the_change, begin, end)
{
    static const char *const commands[] = {"RPUSH k x", "LPOP k", "RPOP k 500", "LSET k 5000 y",
        "LINSERT k AFTER name-3000 y", "LREM k 0 y", "RPOPLPUSH k k", "LTRIM k 100 -100", "LTRIM k 0 -1"};
    struct log_bench *t = *state;
    fill(t, "LPUSH", false);
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        send_command(t, "%s", commands[i]);
        assert_logs_little(t);
    }
}

TEST_WITH(zincrby_logs_the_change, begin, end)
{
    struct log_bench *t = *state;
    fill(t, "ZADD", true);
    for (unsigned i = 0; i < ROUNDS; i++) { /* up and down, by no place and by thousands */
        send_command(t, "ZINCRBY k %s%u.25 name-%u", i % 2 == 0 ? "" : "-", i * i * 30, i * 499);
        assert_logs_little(t);
    }
    assert_asked(&t->b, "ZRANK k name-9481", ":0\r\n");
}

TEST_WITH(setbit_and_bitfield_log_the_change, begin, end)
{
    struct log_bench *t = *state;
    send_command(t, "SETBIT k 800000 1");
    assert_true(replicate(t) > 100000);
    send_command(t, "SETBIT k 400000 1");
    assert_logs_little(t);
    send_command(t, "BITFIELD k INCRBY u16 #100 7");
    assert_logs_little(t);
}
