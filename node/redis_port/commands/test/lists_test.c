/* Commands on lists: their limits, and when they write. cluster-tests/redis-conformance compares their
 * replies with those of Redis. */
#include <stdlib.h>
#include <string.h>

#include "node/redis_port/commands/test/transaction_fake.h"
#include "proto/base/alloc.h"
#include "proto/fields.h"
#include "proto/limits.h"
#include "proto/test/test.h"

#define NOW_MS UINT64_C(1700000000000)

enum { EMPTY_ITEMS_MAX = (LIMIT_VALUE_BYTES - FIELDS_HEADER_BYTES) / 2 };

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

/* Push @n items of @len bytes to the list l. */
static void push_many(struct transaction *t, uint32_t n, size_t len)
{
    uint8_t *item = xcalloc(len + 1, 1);
    struct bytes *args = xmalloc((2 + n) * sizeof *args);
    args[0] = bytes_from_text("RPUSH");
    args[1] = bytes_from_text("l");
    for (uint32_t i = 0; i < n; i++) {
        args[2 + i] = bytes_of(item, len);
    }
    assert_int_equal(fake_run_args(t, 2, args, 2 + n).data[0], ':');
    free(args);
    free(item);
}

/* Run the words of a command, and check how its reply begins. */
static void assert_reply_begins(struct transaction *t, const char *const words[5], const char *want)
{
    struct bytes args[5];
    uint32_t n = 0;
    for (; n < 5 && words[n] != NULL; n++) {
        args[n] = bytes_from_text(words[n]);
    }
    struct bytes reply = fake_run_args(t, 2, args, n);
    assert_true(reply.len >= strlen(want));
    assert_memory_equal(reply.data, want, strlen(want));
}
#define assert_begins(t, want, ...) assert_reply_begins(t, (const char *[5]){__VA_ARGS__}, want)

TEST_WITH(a_list_is_encoded_like_a_hash_with_empty_values, begin, end)
{
    struct transaction *t = *state;
    static const size_t lengths[] = {0, 1, 127, 128, 16383, 16384, 0};
    static const uint8_t zeros[16384];
    struct buf want = {0};
    fields_begin(&want);
    for (size_t i = 0; i < 7; i++) {
        push_many(t, 1, lengths[i]);
        fields_add(&want, bytes_of(zeros, lengths[i]), bytes_of(NULL, 0));
    }
    fields_end(&want, 7);
    assert_int_equal(t->keys[0].type, VALUE_LIST);
    assert_true(bytes_equal(value_bytes(t->keys[0].value), buf_bytes(&want)));
    assert_says(t, "LPOS l \"\" COUNT 0", "*2 :0 :6");
    assert_begins(t, "$16384\r\n", "LINDEX", "l", "-2");
    buf_deinit(&want);
}

TEST_WITH(the_longest_flat_list_can_be_read_and_popped_at_once, begin, end)
{
    struct transaction *t = *state;
    push_many(t, EMPTY_ITEMS_MAX, 0);
    assert_begins(t, "*524286\r\n$0\r\n", "LRANGE", "l", "0", "-1");
    assert_begins(t, "*524286\r\n", "LPOS", "l", "", "COUNT", "0");
    assert_says(t, "LPOS l \"\" RANK -524286", ":0");
    assert_begins(t, "*524286\r\n$0\r\n", "RPOP", "l", "600000");
    assert_says(t, "EXISTS l", ":0");
}

TEST_WITH(the_work_follows_the_items_that_are_walked, begin, end)
{
    struct transaction *t = *state;
    push_many(t, 10000, 0);
    t->work = 0;
    assert_says(t, "RPUSH l x", ":10001");
    assert_says(t, "LPOP l", "$0 ");
    assert_in_range(t->work, 0, 1000);
    assert_says(t, "LINDEX l -1", "$1 x");
    assert_in_range(t->work, 100000, 200000);
    assert_says(t, "LPOS l x", ":9999");
    assert_in_range(t->work, 200000, 400000);
}

TEST_WITH(a_command_without_effect_writes_only_if_watch_notices_it_in_redis, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "RPUSH l a b", ":2");
    const uint64_t writes = t->writes;
    assert_says(t, "LPOP l 0", "*0");
    assert_says(t, "LREM l 0 x", ":0");
    assert_says(t, "LINSERT l BEFORE x y", ":-1");
    assert_says(t, "LPUSHX none a", ":0");
    assert_says(t, "LTRIM none 0 1", "+OK");
    assert_says(t, "LMOVE none l LEFT LEFT", "$-1");
    assert_says(t, "LMPOP 1 none LEFT", "*-1");
    assert_int_equal(t->writes, writes);
    assert_says(t, "LTRIM l 0 -1", "+OK");
    assert_says(t, "LSET l 0 a", "+OK");
    assert_says(t, "LMOVE l l LEFT LEFT", "$1 a");
    assert_int_equal(t->writes, writes + 3);
}

/* Redis 7.0 overflows here, and takes the rank for -1. */
TEST_WITH(the_lowest_rank_finds_nothing, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "RPUSH l a a", ":2");
    assert_says(t, "LPOS l a RANK -9223372036854775808", "$-1");
    assert_says(t, "LREM l -9223372036854775808 a", ":2");
}
