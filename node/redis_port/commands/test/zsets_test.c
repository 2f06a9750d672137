/* Commands on sorted sets: what the comparison with Redis (cluster-tests/redis-conformance) cannot see. That
 * is what a command writes, its limits, large mapped collections, and the printing of all kinds of scores. */
#include <stdio.h>
#include <stdlib.h>

#include "node/redis_port/commands/sets/container.h"
#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/test/transaction_fake.h"
#include "node/redis_port/commands/rights.h"
#include "proto/base/alloc.h"
#include "proto/maps/map_types.h"
#include "proto/test/test.h"

#define NOW_MS UINT64_C(1700000000000)

static int begin(void **state)
{
    static struct transaction t;
    fake_transaction_init(&t, NOW_MS);
    *state = &t;
    return 0;
}

static int end(void **state)
{
    fake_transaction_deinit(*state);
    return 0;
}

static void assert_printed_like_printf(double score)
{
    char want[SCORE_TEXT_BYTES], room[SCORE_TEXT_BYTES];
    snprintf(want, sizeof want, "%.17g", score);
    struct bytes got = score_print_17(score, room);
    if (!bytes_equal(got, bytes_from_text(want))) {
        fail_msg("%s was printed as %.*s", want, (int)got.len, (const char *)got.data);
    }
}

TEST(scores_are_printed_like_printf)
{
    static const double edges[] = {0, -0.0, INFINITY, -INFINITY, 5e-324, 0x1p53, 0x1p63, 0x1p64, 1.5, -0.1};
    for (size_t i = 0; i < sizeof edges / sizeof edges[0]; i++) {
        assert_printed_like_printf(edges[i]);
    }
    for (int exponent = -17; exponent < 44; exponent++) {
        char text[16];
        snprintf(text, sizeof text, "1e%d", exponent);
        for (int near = -2; near <= 2; near++) {
            assert_printed_like_printf(strtod(text, NULL) * (1 + near * 0x1p-53));
        }
    }
    uint64_t seed = 1;
    for (int i = 0; i < 100000; i++) {
        uint64_t bits = redis_random_next(&seed) >> (11 + i % 50); /* short ones end in exact halves */
        assert_printed_like_printf(ldexp((double)bits, (int)(redis_random_next(&seed) % 240) - 100));
    }
}

TEST_WITH(a_command_that_changes_nothing_writes_nothing, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "ZADD z 1 a 2 b", ":2");
    uint64_t writes = t->writes;
    assert_says(t, "ZADD z CH 1 a 2 b", ":0");
    assert_says(t, "ZADD z CH 5 a 1 a", ":2");
    assert_says(t, "ZADD z GT 0 a", ":0");
    assert_says(t, "ZADD none XX 1 a", ":0");
    assert_says(t, "ZINCRBY z 0 b", "$1 2");
    assert_says(t, "ZREM z c", ":0");
    assert_says(t, "ZREMRANGEBYSCORE z 3 4", ":0");
    assert_says(t, "ZPOPMIN z 0", "*0");
    assert_says(t, "ZMPOP 1 none MIN", "*-1");
    assert_says(t, "ZINTERSTORE none 2 z other", ":0");
    assert_int_equal(t->writes, writes);
}

TEST_WITH(a_write_names_only_the_members_that_change, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "ZADD z 1 a 2 b 3 c 4 d", ":4");
    assert_says(t, "ZADD z 1 a 5 b 6 b 3 c", ":0");
    assert_int_equal(t->changed_fields, 1);
    assert_string_equal(t->increment, "");
    assert_says(t, "ZINCRBY z 0x10 a", "$2 17");
    assert_string_equal(t->increment, "16");
    assert_says(t, "ZADD z INCR +0.10 new", "$19 0.10000000000000001");
    assert_string_equal(t->increment, "0.1");
    assert_says(t, "ZREM z a a none c", ":2");
    assert_int_equal(t->changed_fields, 2);
}

TEST_WITH(a_counter_gets_the_sum_that_its_column_gets, begin, end)
{
    struct transaction *t = *state;
    Wbmap__Field column = {.type_oid = MAP_TYPE_NUMERIC, .adds = true};
    Wbmap__Map def = {.collection = VALUE_ZSET};
    struct map_merge merge = {0};
    struct map_field fields[] = {{0}, {.def = &column, .merge = &merge}};
    struct map map = {.def = &def, .kind = map_kind_of(&def), .fields = fields, .n_keys = 1};
    t->map = &map;
    assert_says(t, "ZADD z 0.1 a 0.1 b 16777216 c", ":3");
    assert_says(t, "ZINCRBY z 0.2 a", "$19 0.30000000000000004");
    merge.adds = true;
    assert_says(t, "ZINCRBY z 0.2 b", "$19 0.29999999999999999"); /* the double next to 0.3 */
    assert_says(t, "ZRANGEBYSCORE z 0.3 0.3", "*1 $1 b");
    column.type_oid = MAP_TYPE_FLOAT4;
    assert_says(t, "ZINCRBY z 1 c", "$8 16777216");
}

TEST_WITH(an_empty_result_deletes_no_rows, begin, end)
{
    struct transaction *t = *state;
    Wbmap__Map def = {.collection = VALUE_ZSET};
    assert_says(t, "ZADD z 1 a", ":1");
    t->map = &(struct map){.def = &def, .kind = map_kind_of(&def)};
    const char *refusal = "-ERR the destination is mapped to a table, and cannot be replaced by this command";
    assert_says(t, "ZUNIONSTORE z 1 none", refusal);
    assert_says(t, "ZRANGESTORE z z 1 0", refusal);
    assert_says(t, "SINTERSTORE z none", refusal);
    assert_says(t, "BITOP OR z none", refusal);
    def = (Wbmap__Map){.is_string = true}; /* BITOP may replace such a key, so also by nothing */
    t->map = &(struct map){.def = &def, .kind = map_kind_of(&def)};
    assert_says(t, "SINTERSTORE z none", refusal);
    assert_says(t, "BITOP OR z none", ":0");
    assert_says(t, "EXISTS z", ":0");
}

TEST(zadd_with_incr_needs_the_right_to_read)
{
    const struct user writer = {.rights = RIGHT_LOGIN | RIGHT_WRITE};
    struct bytes args[] = {bytes_from_text("zadd"), bytes_from_text("incr"), bytes_from_text("xx"),
        bytes_from_text("ch"), bytes_from_text("0"), bytes_from_text("incr")};
    const struct redis_command *zadd = redis_command_find(args[0]);
    assert_true(redis_may_run(&writer, zadd, args, 6));
    args[3] = bytes_from_text("Incr");
    assert_false(redis_may_run(&writer, zadd, args, 6));
}

/* ---- Large values ---- */

/* Create a flat sorted set of @n members. Member i has the score i, and that number with @digits as its
 * name. */
static struct value *numbered_zset(uint32_t n, int digits)
{
    struct set_member *members = xmalloc(n * sizeof *members);
    char *names = xmalloc((size_t)n * (size_t)digits + 1), *name = names;
    for (uint32_t i = 0; i < n; i++, name += digits) {
        snprintf(name, (size_t)digits + 1, "%0*u", digits, i);
        members[i] = (struct set_member){.name = bytes_of(name, (size_t)digits), .score = i};
    }
    struct value *set = set_change(NULL, VALUE_ZSET, members, n);
    free(names);
    free(members);
    return set;
}

static void put_zset(struct transaction *t, const char *key, struct value *set)
{
    transaction_put(t, bytes_from_text(key), VALUE_ZSET, set, 0);
}

static void put_tree(struct transaction *t, const char *key, uint32_t n, int digits)
{
    struct value *flat = numbered_zset(n, digits);
    put_zset(t, key, value_to_tree(flat, VALUE_ZSET));
    value_unref(flat);
}

/* Check the beginning of the reply to @line, whose words are separated by spaces. */
static void assert_reply_begins(struct transaction *t, const char *line, const char *want)
{
    struct bytes args[16];
    uint32_t n = 0;
    for (const char *at = line; *at != '\0'; at += strspn(at, " ")) {
        args[n] = bytes_of(at, strcspn(at, " "));
        at += args[n++].len;
    }
    struct bytes reply = fake_run_args(t, 2, args, n);
    if (!bytes_begin_with(reply, bytes_from_text(want))) {
        fail_msg("%s said %.*s", line, reply.len < 100 ? (int)reply.len : 100, (const char *)reply.data);
    }
}

#define TOO_MANY_READ    "-TOOBIG one command can read at most"
#define TOO_MANY_CHANGED "-TOOBIG one command can name, store or remove at most"

TEST_WITH(a_large_tree_is_served_in_parts_and_refused_as_a_whole, begin, end)
{
    struct transaction *t = *state;
    put_tree(t, "z", 250001, 6);
    assert_says(t, "ZADD few 1 000007 2 none", ":2");
    t->work = 0;
    assert_says(t, "ZINCRBY z 150000.5 000007", "$8 150007.5");
    assert_says(t, "ZREVRANK z 000007", ":99993");
    assert_says(t, "ZCOUNT z (10 150008", ":149999");
    assert_says(t, "ZRANGE z +inf -inf BYSCORE REV LIMIT 99993 2", "*2 $6 000007 $6 150007");
    assert_says(t, "ZINTER 2 z few WITHSCORES", "*2 $6 000007 $8 150008.5");
    assert_says(t, "ZDIFF 2 few z", "*1 $4 none");
    assert_true(t->work < 10000);

    assert_reply_begins(t, "ZRANGESTORE d z 0 -1", TOO_MANY_CHANGED);
    assert_reply_begins(t, "ZPOPMAX z 250001", TOO_MANY_CHANGED);
    assert_reply_begins(t, "ZUNION 4 z z z z", TOO_MANY_READ);
    assert_reply_begins(t, "ZINTERCARD 5 z z z z z", TOO_MANY_READ);
    assert_reply_begins(t, "ZDIFF 5 z few few few few", TOO_MANY_READ);
    assert_true(t->work < 10000); /* each was refused before its work */

    assert_reply_begins(t, "ZREVRANGE z 0 -1 WITHSCORES", "*500002\r\n$6\r\n250000\r\n");
    assert_true(t->work > 200000);
    assert_says(t, "ZRANGESTORE d z 1 -1", ":250000");
    assert_says(t, "ZUNIONSTORE d 1 d", ":250000");
    assert_reply_begins(t, "ZUNIONSTORE d 2 d few", TOO_MANY_CHANGED);
    assert_says(t, "ZPOPMIN z", "*2 $6 000000 $1 0");
    assert_says(t, "ZREMRANGEBYSCORE z 5 (1005", ":999");
    assert_int_equal(t->changed_fields, 999);
    assert_says(t, "ZRANGE z 3 4", "*2 $6 000004 $6 001005");
}

TEST_WITH(long_names_meet_the_limits_of_bytes, begin, end)
{
    struct transaction *t = *state;
    put_tree(t, "z", 32769, 1024);
    assert_reply_begins(t, "ZRANGE z 1 -1", "*32768\r\n");
    assert_reply_begins(t, "ZRANGE z 0 -1", TOO_MANY_READ);
    assert_reply_begins(t, "ZUNION 1 z", TOO_MANY_READ);
    assert_says(t, "ZRANGESTORE d z 0 1100", ":1101");
}

TEST_WITH(a_range_of_names_is_found_in_a_tree, begin, end)
{
    struct transaction *t = *state;
    struct transaction_value level;
    put_tree(t, "z", 2000, 4);
    assert_says(t, "ZUNIONSTORE z 1 z WEIGHTS 0", ":2000");
    transaction_get(t, bytes_from_text("z"), &level);
    put_zset(t, "z", value_to_tree(level.value, VALUE_ZSET));
    assert_says(t, "ZLEXCOUNT z (0100 [1500", ":1400");
    assert_says(t, "ZLEXCOUNT z [ (1", ":1000");
    assert_says(t, "ZREVRANGEBYLEX z (17 - LIMIT 1 2", "*2 $4 1698 $4 1697");
}

TEST_WITH(a_range_of_names_is_found_among_scores_in_the_same_order, begin, end)
{
    struct transaction *t = *state;
    put_tree(t, "z", 2000, 4);
    assert_says(t, "ZLEXCOUNT z (0100 [1500", ":1400");
    assert_says(t, "ZREVRANGEBYLEX z (17 - LIMIT 1 2", "*2 $4 1698 $4 1697");
    assert_says(t, "ZADD z 300.5 out-of-order", ":1");
    assert_says(t, "ZREMRANGEBYLEX z [0001 [1500", ":300");
    assert_says(t, "ZRANGE z 0 2", "*3 $4 0000 $12 out-of-order $4 0301");
}

TEST_WITH(the_largest_flat_value_can_be_read_and_trimmed, begin, end)
{
    struct transaction *t = *state;
    put_zset(t, "z", numbered_zset(69904, 5));
    assert_reply_begins(t, "ZRANGE z 0 -1 WITHSCORES", "*139808\r\n");
    assert_says(t, "ZREMRANGEBYRANK z 2 66001", ":66000");
    assert_says(t, "ZRANGE z 1 2 WITHSCORES", "*4 $5 00001 $1 1 $5 66002 $5 66002");
    assert_says(t, "ZREVRANK z 00000", ":3903");
    assert_reply_begins(t, "ZPOPMAX z 100000", "*7808\r\n$5\r\n69903\r\n");
    assert_says(t, "EXISTS z", ":0");
}

TEST_WITH(a_command_names_a_limited_number_of_members, begin, end)
{
    static const char *const commands[] = {"ZADD", "ZREM", "ZMSCORE"};
    struct bytes *args = xmalloc((4 + 2 * LIMIT_CHANGED_MEMBERS) * sizeof *args);
    for (uint32_t i = 1; i < 4 + 2 * LIMIT_CHANGED_MEMBERS; i++) {
        args[i] = bytes_from_text("1");
    }
    for (uint32_t i = 0; i < 3; i++) {
        uint32_t step = i == 0 ? 2 : 1, n = 2 + step * LIMIT_CHANGED_MEMBERS;
        args[0] = bytes_from_text(commands[i]);
        assert_int_not_equal(fake_run_args(*state, 2, args, n).data[0], '-');
        assert_true(
            bytes_begin_with(fake_run_args(*state, 2, args, n + step), bytes_from_text(TOO_MANY_CHANGED)));
    }
    free(args);
}
