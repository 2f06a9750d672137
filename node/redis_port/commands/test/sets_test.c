/* Tests of what the comparison with a real Redis cannot see: writes, limits, random choices, and trees. */
#include <stdio.h>
#include <stdlib.h>

#include "node/redis_port/commands/sets/sets.h"
#include "node/redis_port/commands/test/transaction_fake.h"
#include "proto/base/alloc.h"
#include "proto/test/test.h"

enum { NAME_BYTES = 12 };

/* Give @key the @n members from the number @first on. In a sorted set each is its own score. */
static void put_numbers(
    struct transaction *t, const char *key, uint8_t type, uint32_t first, uint32_t n, bool tree)
{
    char(*names)[NAME_BYTES] = xmalloc(n * sizeof *names);
    struct set_member *members = xmalloc(n * sizeof *members);
    for (uint32_t i = 0; i < n; i++) {
        snprintf(names[i], NAME_BYTES, "%u", first + i);
        members[i] = (struct set_member){bytes_from_text(names[i]), type == VALUE_ZSET ? first + i : 0};
    }
    struct value *flat = set_change(NULL, type, members, n);
    transaction_put(t, bytes_from_text(key), type, tree ? value_to_tree(flat, type) : value_ref(flat), 0);
    value_unref(flat);
    free(members);
    free(names);
}

/* Count in @seen the numbers below @n that the bulk strings of @reply have. Returns how many there are. */
static unsigned tally_numbers(const char *reply, unsigned *seen, unsigned n)
{
    unsigned found = 0;
    for (const char *at = strchr(reply, '$'); at != NULL; at = strchr(at + 1, '$')) {
        unsigned long number = strtoul(strchr(at, '\n') + 1, NULL, 10);
        assert_true(number < n);
        seen[number]++;
        found++;
    }
    return found;
}

static void assert_too_big(const char *reply)
{
    assert_memory_equal(reply, "-TOOBIG ", 8);
}

TEST(a_command_that_changes_nothing_writes_nothing)
{
    struct transaction t;
    fake_transaction_init(&t, 1000);
    assert_says(&t, "SADD a x y x", ":2");
    assert_says(&t, "SADD b x", ":1");
    const uint64_t writes = t.writes;
    assert_says(&t, "SADD a y x", ":0");
    assert_says(&t, "SREM a z", ":0");
    assert_says(&t, "SREM missing z", ":0");
    assert_says(&t, "SPOP a 0", "*0");
    assert_says(&t, "SMOVE a a x", ":1");
    assert_says(&t, "SMOVE a b z", ":0");
    assert_says(&t, "SDIFFSTORE missing b a", ":0");
    assert_int_equal(t.writes, writes);
    assert_says(&t, "SMOVE a b x", ":1");
    assert_int_equal(t.writes, writes + 1);
    fake_transaction_deinit(&t);
}

TEST(draws_of_a_long_name_meet_the_limit_of_bytes)
{
    struct transaction t;
    fake_transaction_init(&t, 1000);
    char *name = xcalloc(LIMIT_VALUE_BYTES / 2 + 1, 1);
    assert_string_equal(
        fake_run(&t, 2, "SADD", "a", memset(name, 'a', LIMIT_VALUE_BYTES / 2), NULL), ":1\r\n");
    assert_too_big(fake_run(&t, 2, "SRANDMEMBER", "a", "-100", NULL));
    free(name);
    fake_transaction_deinit(&t);
}

TEST(draws_are_distinct_and_even)
{
    enum { COUNT = 100, ROUNDS = 2000 };
    static const struct {
        const char *count;
        unsigned n;
    } draws[] = {{"5", 5}, {"60", 60}, {"-5", 5}};
    for (unsigned i = 0; i < 6; i++) {
        struct transaction t;
        fake_transaction_init(&t, 1000);
        put_numbers(&t, "a", VALUE_SET, 0, COUNT, i >= 3);
        unsigned seen[COUNT] = {0};
        const unsigned n = draws[i % 3].n, mean = ROUNDS * n / COUNT;
        for (unsigned round = 0; round < ROUNDS; round++) {
            unsigned once[COUNT] = {0};
            t.writes++; /* changes the seed */
            assert_int_equal(
                tally_numbers(fake_run(&t, 2, "SRANDMEMBER", "a", draws[i % 3].count, NULL), once, COUNT), n);
            for (unsigned m = 0; m < COUNT; m++) {
                assert_true(once[m] <= 1 || draws[i % 3].count[0] == '-');
                seen[m] += once[m];
            }
        }
        for (unsigned m = 0; m < COUNT; m++) {
            assert_in_range(seen[m], mean / 2, mean * 3 / 2);
        }
        fake_transaction_deinit(&t);
    }
}

TEST(pops_return_each_member_once)
{
    enum { COUNT = 1000 };
    for (unsigned tree = 0; tree < 2; tree++) {
        struct transaction t;
        fake_transaction_init(&t, 1000);
        put_numbers(&t, "a", VALUE_SET, 0, COUNT, tree);
        unsigned seen[COUNT] = {0};
        while (tally_numbers(fake_run(&t, 2, "SPOP", "a", "7", NULL), seen, COUNT) > 0) {
            tally_numbers(fake_run(&t, 3, "SPOP", "a", NULL), seen, COUNT);
        }
        for (unsigned m = 0; m < COUNT; m++) {
            assert_int_equal(seen[m], 1);
        }
        assert_says(&t, "EXISTS a", ":0");
        fake_transaction_deinit(&t);
    }
}

TEST(a_scan_returns_each_member)
{
    enum { COUNT = 2000 };
    for (unsigned tree = 0; tree < 2; tree++) {
        struct transaction t;
        fake_transaction_init(&t, 1000);
        put_numbers(&t, "a", VALUE_SET, 0, COUNT, tree);
        unsigned seen[COUNT] = {0}, steps = 0;
        char cursor[24] = "0";
        do {
            const char *reply = fake_run(&t, 2, "SSCAN", "a", cursor, "COUNT", "100", NULL);
            assert_int_equal(sscanf(reply, "*2 $%*s %23s", cursor), 1);
            tally_numbers(strchr(reply + 1, '*'), seen, COUNT);
            steps++;
        } while (strcmp(cursor, "0") != 0);
        assert_in_range(steps, 10, 40);
        for (unsigned m = 0; m < COUNT; m++) {
            assert_int_equal(seen[m], 1);
        }
        fake_transaction_deinit(&t);
    }
}

TEST(sets_are_combined_up_to_the_stated_limit)
{
    struct transaction t;
    fake_transaction_init(&t, 1000);
    put_numbers(&t, "a", VALUE_SET, 0, LIMIT_CHANGED_MEMBERS, false);
    assert_says(&t, "SADD b 7 x", ":2");
    assert_says(&t, "SUNIONSTORE c a a a a", ":250000");
    assert_says(&t, "SINTERCARD 5 a c c c c", ":250000");
    assert_says(&t, "SDIFFSTORE d a b", ":249999");
    assert_says(&t, "SINTER a c d b", "*0");
    assert_too_big(fake_run(&t, 2, "SUNIONSTORE", "c", "a", "b", NULL));
    assert_too_big(fake_run(&t, 2, "SUNION", "a", "a", "a", "a", "b", NULL));
    assert_too_big(fake_run(&t, 2, "SINTER", "a", "c", "c", "c", "c", "d", NULL));
    assert_too_big(fake_run(&t, 2, "SDIFF", "a", "c", "c", "c", "c", "b", NULL));
    fake_transaction_deinit(&t);
}

TEST(a_huge_tree_serves_small_commands_and_refuses_large_ones)
{
    struct transaction t;
    fake_transaction_init(&t, 1000);
    put_numbers(&t, "huge", VALUE_SET, 0, LIMIT_READ_MEMBERS + 1, true);
    assert_says(&t, "SADD small 7 x", ":2");
    t.work = 0;
    assert_says(&t, "SINTER huge small", "*1 $1 7");
    assert_says(&t, "SDIFF small huge", "*1 $1 x");
    assert_says(&t, "SADD huge 7 y", ":1");
    assert_says(&t, "SMISMEMBER huge x y", "*2 :0 :1");
    assert_memory_equal(fake_run(&t, 2, "SRANDMEMBER", "huge", "3", NULL), "*3\r\n", 4);
    assert_memory_equal(fake_run(&t, 2, "SSCAN", "huge", "0", NULL), "*2\r\n", 4);
    assert_int_equal(fake_run(&t, 2, "SPOP", "huge", NULL)[0], '$');
    assert_true(t.work < 20000);
    assert_says(&t, "OBJECT ENCODING huge", "$9 hashtable");
    assert_true(strtol(fake_run(&t, 2, "MEMORY", "USAGE", "huge", NULL) + 1, NULL, 10) > LIMIT_READ_MEMBERS);

    assert_too_big(fake_run(&t, 2, "SMEMBERS", "huge", NULL));
    assert_too_big(fake_run(&t, 2, "SUNION", "small", "huge", NULL));
    assert_too_big(fake_run(&t, 2, "SINTERCARD", "2", "huge", "huge", NULL));
    assert_too_big(fake_run(&t, 2, "SDIFFSTORE", "small", "huge", "small", NULL));
    assert_too_big(fake_run(&t, 2, "SPOP", "huge", "250001", NULL));
    assert_too_big(fake_run(&t, 2, "SRANDMEMBER", "small", "-9223372036854775807", NULL));
    fake_transaction_deinit(&t);
}
