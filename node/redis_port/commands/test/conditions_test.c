/* SET with IFEQ or IFNE, DELEX, DELIFEQ and MSETEX, which the reference servers of the comparison with Redis
 * do not have. The replies are those that the manuals of Redis 8.4 and Valkey 9 describe. */
#include "node/redis_port/commands/rights.h"
#include "node/redis_port/commands/test/transaction_fake.h"
#include "proto/test/test.h"

#define WRONGTYPE "-WRONGTYPE Operation against a key holding the wrong kind of value"
#define SYNTAX    "-ERR syntax error"

static int begin(void **state)
{
    static struct transaction t;
    fake_transaction_init(&t, UINT64_C(1700000000000));
    *state = &t;
    assert_says(&t, "RPUSH list a", ":1");
    return 0;
}

static int end(void **state)
{
    fake_transaction_deinit(*state);
    return 0;
}

TEST_WITH(set_compares_the_old_string, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "SET k a IFEQ \"\"", "$-1");
    assert_says(t, "SET k a IFNE \"\"", "+OK");
    assert_says(t, "SET k b IFNE a", "$-1");
    assert_says(t, "SET k b IFEQ A GET", "$1 a");
    assert_says(t, "SET k nx EX 10 ifeq a GET", "$1 a");
    assert_says(t, "SET k c IFEQ nx KEEPTTL", "+OK");
    assert_says(t, "TTL k", ":10");
    assert_says(t, "SET k d IFNE ex", "+OK");
    assert_says(t, "TTL k", ":-1");
    assert_says(t, "SET list a IFNE b", WRONGTYPE);
    assert_says(t, "SET k a IFEQ", SYNTAX);
    assert_says(t, "SET k a IFEQ d NX", SYNTAX);
    assert_says(t, "SET k a XX IFEQ d", SYNTAX);
    assert_says(t, "SET k a IFEQ d IFNE e", SYNTAX);
    assert_says(t, "GETEX k IFEQ d", SYNTAX);
    assert_says(t, "SET k a IFDEQ 0123456789abcdef", SYNTAX ": there are no digests; use IFEQ or IFNE");
    assert_says(t, "GET k", "$1 d");
}

TEST_WITH(deletes_compare_the_old_string, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "DELIFEQ a \"\"", ":0");
    assert_says(t, "DELEX a IFNE x", ":0");
    assert_says(t, "MSET a 1 b 2 c 3", "+OK");
    assert_says(t, "DELIFEQ a 2", ":0");
    assert_says(t, "DELEX b IFEQ 1", ":0");
    assert_says(t, "DELEX c IFNE 3", ":0");
    assert_says(t, "DELEX c NX 3", "-ERR Invalid condition. Use IFEQ or IFNE");
    assert_says(t, "DELEX c IFEQ", "-ERR wrong number of arguments for 'delex' command");
    assert_says(t, "DELIFEQ list a", WRONGTYPE);
    assert_says(t, "DELEX list IFEQ a", "-ERR Key should be of string type if conditions are specified");
    assert_says(t, "DELIFEQ a 1", ":1");
    assert_says(t, "DELEX b ifeq 2", ":1");
    assert_says(t, "DELEX c IFNE 4", ":1");
    assert_says(t, "DELEX list", ":1");
    assert_says(t, "EXISTS a b c list", ":0");
}

TEST_WITH(msetex_writes_all_keys_or_none, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "MSETEX 2 a 1 list 2 NX", ":0");
    assert_says(t, "MSETEX 2 list 2 a 1 XX", ":0");
    assert_says(t, "MSETEX 3 a 0 nx xx a 1 PX 5000 NX", ":1");
    assert_says(t, "MSETEX 2 a 2 list 3 KEEPTTL XX", ":1");
    assert_says(t, "MGET a nx list", "*3 $1 2 $2 xx $1 3");
    assert_says(t, "TTL a", ":5");
    assert_says(t, "TTL list", ":-1");
    assert_says(t, "MSETEX 1 nx get", ":1");
    assert_says(t, "TTL nx", ":-1");
    assert_says(t, "MSETEX 0 a 1", "-ERR invalid numkeys value");
    assert_says(t, "MSETEX 2 a 1 b", "-ERR wrong number of key-value pairs");
    assert_says(t, "MSETEX 1 a 1 GET", SYNTAX);
    assert_says(t, "MSETEX 1 a 1 IFEQ 2", SYNTAX);
    assert_says(t, "MSETEX 1 a 1 EX 0", "-ERR invalid expire time in 'msetex' command");
}

TEST(a_comparison_needs_the_right_to_read)
{
    const struct user writer = {.rights = RIGHT_LOGIN | RIGHT_WRITE};
    const struct bytes set[] = {bytes_from_text("set"), bytes_from_text("k"), bytes_from_text("v"),
        bytes_from_text("IFNE"), bytes_from_text("guess")};
    const struct bytes delex[] = {bytes_from_text("delex"), set[1], set[3], set[4]};
    assert_true(redis_may_run(&writer, redis_command_find(set[0]), set, 3));
    assert_false(redis_may_run(&writer, redis_command_find(set[0]), set, 5));
    assert_true(redis_may_run(&writer, redis_command_find(delex[0]), delex, 2));
    assert_false(redis_may_run(&writer, redis_command_find(delex[0]), delex, 4));
}
