/* Commands on sorted sets: what the comparison with Redis (cluster-tests/redis-conformance) cannot see. That is
 * what a command writes, its limits, large mapped collections, and the printing of all kinds of scores. */
#include <stdio.h>
#include <stdlib.h>

#include "node/redis_port/commands/collection.h"
#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/test/transaction_fake.h"
#include "proto/base/alloc.h"
#include "proto/map_types.h"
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
    struct bytes got = collection_score_text(score, room);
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
    for (int exponent = -6; exponent < 40; exponent++) {
        char text[16];
        snprintf(text, sizeof text, "1e%d", exponent);
        for (int near = -2; near <= 2; near++) {
            assert_printed_like_printf(strtod(text, NULL) * (1 + near * 0x1p-53));
        }
    }
    uint64_t seed = 1;
    for (int i = 0; i < 100000; i++) {
        uint64_t bits = redis_random_next(&seed) >> (11 + i % 50); /* short ones end in exact halves */
        assert_printed_like_printf(ldexp((double)bits, (int)(redis_random_next(&seed) % 200) - 80));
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
