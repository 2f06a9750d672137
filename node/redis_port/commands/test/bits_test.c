/* Commands on the bits of strings: their limits, and when they write. cluster-tests/redis-conformance
 * compares their replies with those of Redis. */
#include <stdlib.h>

#include "node/redis_port/commands/test/transaction_fake.h"
#include "proto/base/alloc.h"
#include "proto/limits.h"
#include "proto/test/test.h"

#define NOW_MS UINT64_C(1700000000000)
#define TOO_LARGE                                                                                            \
    "-ERR string exceeds maximum allowed size (16777216 bytes): the last bit offset is 134217727, not "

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

/* Run the words of @head, followed by @times repetitions of those of @tail. Both have up to four words, and
 * end with NULL. Returns the first byte of the reply. */
static char run_repeated(
    struct transaction *t, const char *const *head, const char *const *tail, uint32_t times)
{
    struct bytes *args = xmalloc(4 * (1 + times) * sizeof *args);
    uint32_t n = 0;
    for (uint32_t i = 0; i <= times; i++) {
        for (const char *const *word = i == 0 ? head : tail; *word != NULL; word++) {
            args[n++] = bytes_from_text(*word);
        }
    }
    const char first = (char)fake_run_args(t, 2, args, n).data[0];
    free(args);
    return first;
}

TEST_WITH(writes_end_with_the_largest_string_and_reads_do_not, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "SETBIT s 134217728 0", TOO_LARGE "134217728");
    assert_says(t, "SETBIT s 4294967295 1", TOO_LARGE "4294967295");
    assert_says(t, "BITFIELD s SET u8 0 1 INCRBY u2 134217727 1", TOO_LARGE "134217728");
    assert_says(t, "SETBIT s 134217727 1", ":0");
    assert_says(t, "STRLEN s", ":16777216");
    assert_says(t, "BITFIELD s INCRBY i64 #2097151 2 GET u4 134217726 GET i64 4294967295", "*3 :3 :12 :0");
    assert_says(t, "GETBIT s 4294967295", ":0");
    assert_says(t, "BITPOS s 1", ":134217726");
    assert_says(t, "BITOP NOT d s", ":16777216");
    assert_says(t, "BITCOUNT d", ":134217726");
}

TEST_WITH(bitop_reads_at_most_32_mib, begin, end)
{
    struct transaction *t = *state;
    static const char *const head[] = {"BITOP", "XOR", "d", NULL}, *const tail[] = {"s", NULL};
    assert_says(t, "SETBIT s 8388607 1", ":0");
    assert_int_equal(run_repeated(t, head, tail, 33), '-');
    t->work = 0;
    assert_int_equal(run_repeated(t, head, tail, 32), ':');
    assert_true(t->work >= 32 * LIMIT_VALUE_BYTES);
    assert_says(t, "BITCOUNT d", ":0");
}

TEST_WITH(bitfield_has_at_most_10000_operations, begin, end)
{
    struct transaction *t = *state;
    static const char *const head[] = {"BITFIELD", "s", NULL};
    static const char *const tail[] = {"INCRBY", "u16", "0", "1", NULL};
    assert_int_equal(run_repeated(t, head, tail, 10001), '-');
    assert_int_equal(run_repeated(t, head, tail, 10000), '*');
    assert_says(t, "BITFIELD_RO s GET u16 0", "*1 :10000");
}

TEST_WITH(a_command_that_changes_no_bit_writes_nothing, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "SETBIT s 0 1", ":0");
    const uint64_t writes = t->writes;
    assert_says(t, "SETBIT s 0 1", ":1");
    assert_says(t, "SETBIT s 7 0", ":0");
    assert_says(
        t, "BITFIELD s SET u8 0 128 INCRBY u8 0 256 OVERFLOW FAIL INCRBY u8 0 200", "*3 :128 :128 $-1");
    assert_says(t, "BITFIELD none GET u8 0", "*1 :0");
    assert_says(t, "BITOP OR none none", ":0");
    assert_int_equal(t->writes, writes);
    assert_says(t, "SETBIT s 8 0", ":0");
    assert_says(t, "STRLEN s", ":2");
}

/* Redis 7.0 overflows here: it sets the largest number, and reads the offset 0. */
TEST_WITH(extreme_arguments_do_not_overflow, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "BITFIELD s OVERFLOW SAT SET i8 0 -9223372036854775808 GET i8 0", "*2 :0 :-128");
    assert_says(
        t, "BITFIELD s GET i8 #2305843009213693952", "-ERR bit offset is not an integer or out of range");
}
