/* Commands on strings: transcripts of Redis 7.0. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/redis_port/commands/test/transaction_fake.h"
#include "proto/fields.h"
#include "proto/limits.h"
#include "proto/test/test.h"

#define NOW_MS         UINT64_C(1700000000000)
#define WRONGTYPE      "-WRONGTYPE Operation against a key holding the wrong kind of value"
#define NOT_AN_INTEGER "-ERR value is not an integer or out of range"
#define TOO_LONG(bytes)                                                                                      \
    "-ERR string exceeds maximum allowed size (proto-max-bulk-len): " #bytes                                 \
    " bytes, and the limit is 16777216"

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

/* Write a hash with one field and an expiry to the key `hash`. */
static void put_hash(struct transaction *t)
{
    struct buf fields;
    buf_init(&fields);
    fields_begin(&fields);
    fields_add(&fields, bytes_from_text("f"), bytes_from_text("v"));
    fields_end(&fields, 1);
    transaction_put(t, bytes_from_text("hash"), VALUE_HASH, value_create(buf_bytes(&fields)), NOW_MS + 5000);
    buf_deinit(&fields);
}

/* ---- SET ---- */

TEST_WITH(set_replaces_the_value_and_removes_the_expiry, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "SET k v", "+OK");
    assert_says(t, "GET k", "$1 v");
    assert_says(t, "SET k v PX 5000", "+OK");
    assert_says(t, "PTTL k", ":5000");
    assert_says(t, "SET k \"\"", "+OK");
    assert_says(t, "GET k", "$0 ");
    assert_says(t, "PTTL k", ":-1");
    put_hash(t);
    assert_says(t, "SET hash now-a-string", "+OK");
    assert_says(t, "GET hash", "$12 now-a-string");
    assert_says(t, "PTTL hash", ":-1");
}

TEST_WITH(set_accepts_four_forms_of_expiry, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "SET k v EX 7", "+OK");
    assert_says(t, "PTTL k", ":7000");
    assert_says(t, "SET k v pX 1", "+OK");
    assert_says(t, "PTTL k", ":1");
    assert_says(t, "SET k v exAT 1700000003", "+OK");
    assert_says(t, "PTTL k", ":3000");
    assert_says(t, "SET k v PXAT 1700000000004", "+OK");
    assert_says(t, "PTTL k", ":4");
    assert_says(t, "SET k v EX 10 ex 20", "+OK"); /* the last of several equal options counts */
    assert_says(t, "TTL k", ":20");
}

TEST_WITH(set_with_a_past_expiry_deletes_the_key, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "SET k v", "+OK");
    assert_says(t, "SET k v PXAT 1700000000000", "+OK");
    assert_says(t, "EXISTS k", ":0");
    assert_says(t, "SET k v EXAT 1", "+OK");
    assert_says(t, "EXISTS k", ":0");
}

TEST_WITH(set_rejects_invalid_expiries, begin, end)
{
    struct transaction *t = *state;
    static const char *const times[] = {"EX 0", "EX -1", "PX 0", "PX -9223372036854775808", "EXAT 0",
        "PXAT -1", "EX 9223372036854775", "EX 9223372036854776", "EX 9223372036854775807",
        "PX 9223372036854775807", "EXAT 9223372036854776"};
    for (size_t i = 0; i < sizeof times / sizeof times[0]; i++) {
        char line[128];
        snprintf(line, sizeof line, "SET k v %s", times[i]);
        assert_says(t, line, "-ERR invalid expire time in 'set' command");
    }
    assert_says(t, "SET k v EX x", NOT_AN_INTEGER);
    assert_says(t, "SET k v PX 1.5", NOT_AN_INTEGER);
    assert_says(t, "SET k v EX NX", NOT_AN_INTEGER); /* the word is parsed as the time */
    assert_says(t, "EXISTS k", ":0");
}

TEST_WITH(times_beyond_the_year_9999_are_taken_as_its_end, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "SET k v PXAT 9223372036854775807", "+OK");
    assert_says(t, "PEXPIRETIME k", ":253402300799999");
    assert_says(t, "SET k v PXAT 253402300799998", "+OK");
    assert_says(t, "PEXPIRETIME k", ":253402300799998");
    assert_says(t, "PSETEX k 9000000000000000000 v", "+OK");
    assert_says(t, "PEXPIRETIME k", ":253402300799999");
    assert_says(t, "GETEX k EXAT 9223372036854775", "$1 v");
    assert_says(t, "PEXPIRETIME k", ":253402300799999");
}

TEST_WITH(nx_and_xx_depend_on_the_existence_of_the_key, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "SET k 1 XX", "$-1");
    assert_says(t, "EXISTS k", ":0");
    assert_says(t, "SET k 1 NX PX 5", "+OK");
    assert_says(t, "SET k 2 nx", "$-1");
    assert_says(t, "GET k", "$1 1");
    assert_says(t, "SET k 2 xx XX", "+OK");
    assert_says(t, "GET k", "$1 2");
    assert_says(t, "SET k 3 PX 5", "+OK");
    t->now_ms += 5; /* an expired key does not exist */
    assert_says(t, "SET k 4 XX", "$-1");
    assert_says(t, "SET k 4 NX", "+OK");
    assert_string_equal(fake_run(t, 3, "SET", "k", "5", "NX", NULL), "_\r\n");
}

TEST_WITH(get_option_returns_the_old_value_in_any_case, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "SET k 1 GET", "$-1");
    assert_says(t, "SET k 2 GET", "$1 1");
    assert_says(t, "SET k 3 NX GET", "$1 2");
    assert_says(t, "GET k", "$1 2");
    assert_says(t, "SET none 3 XX GET", "$-1");
    assert_says(t, "EXISTS none", ":0");
    assert_says(t, "SET none 3 GET NX", "$-1");
    assert_says(t, "GET none", "$1 3");
    put_hash(t);
    assert_says(t, "SET hash v GET", WRONGTYPE);
    assert_says(t, "SET hash v GET NX", WRONGTYPE);
    assert_says(t, "TYPE hash", "+hash");
    assert_says(t, "SET hash v NX", "$-1");
}

TEST_WITH(keepttl_keeps_the_expiry, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "SET k 1 KEEPTTL", "+OK");
    assert_says(t, "PTTL k", ":-1");
    assert_says(t, "SET k 1 PX 500", "+OK");
    assert_says(t, "SET k 2 KEEPTTL GET", "$1 1");
    assert_says(t, "PTTL k", ":500");
    put_hash(t);
    assert_says(t, "SET hash v KEEPTTL", "+OK");
    assert_says(t, "PTTL hash", ":5000");
}

TEST_WITH(options_that_exclude_each_other_are_a_syntax_error, begin, end)
{
    struct transaction *t = *state;
    static const char *const options[] = {"NX XX", "XX NX", "EX 1 PX 1", "PX 1 EXAT 1", "EX 1 KEEPTTL",
        "KEEPTTL EX 1", "EX", "NX PX", "PERSIST", "bogus", "EX 1 bogus", "EX 0 bogus", "EX x bogus", "7",
        "\"\"", "GET KEEPTTL PXAT 1"};
    for (size_t i = 0; i < sizeof options / sizeof options[0]; i++) {
        char line[128];
        snprintf(line, sizeof line, "SET k v %s", options[i]);
        assert_says(t, line, "-ERR syntax error");
    }
    assert_int_equal(t->writes, 0);
}

static bool blind(const char *a, const char *b)
{
    struct bytes args[] = {bytes_from_text("set"), bytes_from_text("nx"), bytes_from_text("get"),
        bytes_from_text(a), bytes_from_text(b)};
    return redis_set_blind(args, 5);
}

TEST_WITH(set_is_blind_without_conditions_get_and_keepttl, begin, end)
{
    assert_true(redis_set_blind((struct bytes[3]){{0}}, 3));
    assert_true(blind("EX", "10"));
    assert_false(blind("EX", "get")); /* an error, so it does not matter what it reads */
    assert_false(blind("nx", "keepttl"));
    assert_false(blind("bogus", "XX"));
    assert_false(blind("GeT", "x"));
    assert_false(blind("KEEPTTL", ""));
    assert_true(redis_always_blind(NULL, 0));
}

TEST_WITH(older_variants_of_set, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "SETEX k 5 v", "+OK");
    assert_says(t, "PTTL k", ":5000");
    assert_says(t, "PSETEX k 5 v", "+OK");
    assert_says(t, "PTTL k", ":5");
    assert_says(t, "SETEX k 0 v", "-ERR invalid expire time in 'setex' command");
    assert_says(t, "PSETEX k -1 v", "-ERR invalid expire time in 'psetex' command");
    assert_says(t, "PSETEX k v 1", NOT_AN_INTEGER);
    assert_says(t, "SETNX k w", ":0");
    assert_says(t, "SETNX new w", ":1");
    assert_says(t, "GETSET k w", "$1 v");
    assert_says(t, "PTTL k", ":-1");
    assert_says(t, "GETSET newer w", "$-1");
    put_hash(t);
    assert_says(t, "GETSET hash w", WRONGTYPE);
    assert_says(t, "SETNX hash w", ":0");
}

/* ---- GETEX and GETDEL ---- */

TEST_WITH(getex_changes_only_the_expiry, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "SET k v", "+OK");
    assert_says(t, "GETEX k EX 5", "$1 v");
    assert_says(t, "PTTL k", ":5000");
    assert_says(t, "GETEX k", "$1 v");
    assert_says(t, "PTTL k", ":5000");
    assert_says(t, "GETEX k PERSIST", "$1 v");
    assert_says(t, "PTTL k", ":-1");
    uint64_t writes = t->writes;
    assert_says(t, "GETEX k", "$1 v");
    assert_says(t, "GETEX k persist PERSIST", "$1 v");
    assert_int_equal(t->writes, writes); /* there was nothing to change */
    assert_says(t, "GETEX k PXAT 1700000000000", "$1 v");
    assert_says(t, "EXISTS k", ":0");
}

TEST_WITH(getex_checks_options_then_the_key_then_the_expiry, begin, end)
{
    struct transaction *t = *state;
    put_hash(t);
    assert_says(t, "SET k v", "+OK");
    assert_says(t, "GETEX hash EX 0 bogus", "-ERR syntax error");
    assert_says(t, "GETEX hash EX 0", WRONGTYPE);
    assert_says(t, "GETEX none EX x", "$-1");
    assert_says(t, "GETEX k EX x", NOT_AN_INTEGER);
    assert_says(t, "GETEX k EXAT 0", "-ERR invalid expire time in 'getex' command");
    assert_says(t, "GETEX k PX 1 PERSIST", "-ERR syntax error");
    assert_says(t, "GETEX k PERSIST EX 1", "-ERR syntax error");
    assert_says(t, "GETEX k KEEPTTL", "-ERR syntax error");
    assert_says(t, "GETEX k NX", "-ERR syntax error");
    assert_says(t, "PTTL k", ":-1");
}

TEST_WITH(getdel_deletes_the_key, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "SET k v", "+OK");
    assert_says(t, "GETDEL k", "$1 v");
    assert_says(t, "GETDEL k", "$-1");
    put_hash(t);
    assert_says(t, "GETDEL hash", WRONGTYPE);
    assert_says(t, "EXISTS hash", ":1");
}

/* ---- Several keys ---- */

TEST_WITH(mget_returns_null_for_other_types, begin, end)
{
    struct transaction *t = *state;
    put_hash(t);
    assert_says(t, "MSET a 1 b 2 a 3", "+OK");
    assert_says(t, "MGET a none hash b a", "*5 $1 3 $-1 $-1 $1 2 $1 3");
    assert_string_equal(fake_run(t, 3, "MGET", "none", NULL), "*1\r\n_\r\n");
    assert_says(t, "GET hash", WRONGTYPE);
    assert_says(t, "STRLEN hash", WRONGTYPE);
    assert_says(t, "STRLEN a", ":1");
    assert_says(t, "STRLEN none", ":0");
}

TEST_WITH(msetnx_sets_all_or_nothing, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "MSETNX a 1 b 2 a 3", ":1");
    assert_says(t, "MGET a b", "*2 $1 3 $1 2");
    assert_says(t, "MSETNX c 1 a 4", ":0");
    assert_says(t, "EXISTS c", ":0");
    put_hash(t);
    assert_says(t, "MSETNX c 1 hash 4", ":0");
    assert_says(t, "MSETNX c 1 d", "-ERR wrong number of arguments for 'msetnx' command");
    assert_says(t, "MSET c 1 d", "-ERR wrong number of arguments for 'mset' command");
    assert_says(t, "EXISTS c d", ":0");
}

/* ---- Numbers ---- */

TEST_WITH(incr_and_decr_keep_the_expiry, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "INCR k", ":1");
    assert_says(t, "PTTL k", ":-1");
    assert_says(t, "SET k 10 PX 100", "+OK");
    assert_says(t, "INCR k", ":11");
    assert_says(t, "INCRBY k 31", ":42");
    assert_says(t, "DECR k", ":41");
    assert_says(t, "DECRBY k -1", ":42");
    assert_says(t, "INCRBYFLOAT k 0.5", "$4 42.5");
    assert_says(t, "PTTL k", ":100");
    assert_says(t, "DECR none", ":-1");
}

TEST_WITH(incr_of_a_text_is_an_error, begin, end)
{
    struct transaction *t = *state;
    put_hash(t);
    assert_says(t, "SET k x", "+OK");
    assert_says(t, "INCR k", NOT_AN_INTEGER);
    assert_says(t, "SET k 01", "+OK");
    assert_says(t, "DECR k", NOT_AN_INTEGER);
    assert_says(t, "INCR hash", WRONGTYPE);
    assert_says(t, "INCRBY hash x", NOT_AN_INTEGER); /* the argument is checked first */
    assert_says(t, "INCRBYFLOAT hash x", WRONGTYPE); /* here the type is checked first */
    assert_says(t, "INCRBYFLOAT none x", "-ERR value is not a valid float");
    assert_says(t, "SET k x", "+OK");
    assert_says(t, "INCRBYFLOAT k 1", "-ERR value is not a valid float");
}

TEST_WITH(incr_beyond_64_bits_is_an_error, begin, end)
{
    struct transaction *t = *state;
    const char *overflow = "-ERR increment or decrement would overflow";
    assert_says(t, "SET k 9223372036854775807", "+OK");
    assert_says(t, "INCR k", overflow);
    assert_says(t, "INCRBY k 9223372036854775807", overflow);
    assert_says(t, "INCRBY k -9223372036854775808", ":-1");
    assert_says(t, "DECRBY k 9223372036854775807", ":-9223372036854775808");
    assert_says(t, "DECR k", overflow);
    assert_says(t, "INCRBY k -1", overflow);
    assert_says(t, "DECRBY k -9223372036854775808", "-ERR decrement would overflow");
    assert_says(t, "INCRBYFLOAT k inf", "-ERR increment would produce NaN or Infinity");
    assert_says(t, "SET k -inf", "+OK");
    assert_says(t, "INCRBYFLOAT k inf", "-ERR increment would produce NaN or Infinity");
    assert_says(t, "GET k", "$4 -inf");
}

TEST_WITH(floats_are_added_as_long_doubles, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "SET k 0.1", "+OK");
    assert_says(t, "INCRBYFLOAT k 0.2", "$3 0.3");
    assert_says(t, "INCRBYFLOAT k -0.3", "$1 0");
    assert_says(t, "INCRBYFLOAT k 5.0e3", "$4 5000");
    assert_says(t, "INCRBYFLOAT k 1e17", "$18 100000000000005000");
    assert_says(t, "GET k", "$18 100000000000005000");
}

/* ---- Ranges ---- */

TEST_WITH(getrange_accepts_offsets_from_both_ends, begin, end)
{
    struct transaction *t = *state;
    put_hash(t);
    assert_says(t, "SET k hello", "+OK");
    static const struct {
        const char *range, *want;
    } rows[] = {{"0 0", "$1 h"}, {"0 -1", "$5 hello"}, {"1 3", "$3 ell"}, {"-3 -2", "$2 ll"},
        {"-100 1", "$2 he"}, {"3 100", "$2 lo"}, {"4 3", "$0 "}, {"5 9", "$0 "}, {"-1 -3", "$0 "},
        {"-100 -99", "$1 h"}, {"-99 -100", "$0 "}, {"-9223372036854775808 9223372036854775807", "$5 hello"},
        {"9223372036854775807 -9223372036854775808", "$0 "}, {"x 1", NOT_AN_INTEGER},
        {"0 9223372036854775808", NOT_AN_INTEGER}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char line[128];
        snprintf(line, sizeof line, "GETRANGE k %s", rows[i].range);
        assert_says(t, line, rows[i].want);
        snprintf(line, sizeof line, "SUBSTR k %s", rows[i].range);
        assert_says(t, line, rows[i].want);
    }
    assert_says(t, "GETRANGE none 0 -1", "$0 ");
    assert_says(t, "SET empty \"\"", "+OK");
    assert_says(t, "GETRANGE empty 0 -1", "$0 ");
    assert_says(t, "GETRANGE empty -100 -99", "$0 ");
    assert_says(t, "GETRANGE hash x 0", NOT_AN_INTEGER);
    assert_says(t, "GETRANGE hash 0 0", WRONGTYPE);
}

TEST_WITH(setrange_overwrites_and_pads_with_zeros, begin, end)
{
    struct transaction *t = *state;
    assert_says(t, "SET k hello PX 100", "+OK");
    assert_says(t, "SETRANGE k 1 a", ":5");
    assert_says(t, "GET k", "$5 hallo");
    assert_says(t, "SETRANGE k 3 -there", ":9");
    assert_says(t, "GET k", "$9 hal-there");
    assert_says(t, "PTTL k", ":100");
    assert_says(t, "SETRANGE k 11 x", ":12");
    struct bytes get[] = {bytes_from_text("get"), bytes_from_text("k")};
    assert_true(bytes_equal(fake_run_args(t, 2, get, 2), bytes_of("$12\r\nhal-there\0\0x\r\n", 19)));
    assert_says(t, "SETRANGE new 0 x", ":1");
    assert_says(t, "GET new", "$1 x");
}

TEST_WITH(setrange_checks_offset_then_type_then_length, begin, end)
{
    struct transaction *t = *state;
    put_hash(t);
    assert_says(t, "SETRANGE hash x v", NOT_AN_INTEGER);
    assert_says(t, "SETRANGE hash -1 v", "-ERR offset is out of range");
    assert_says(t, "SETRANGE hash 9223372036854775807 \"\"", WRONGTYPE);
    assert_says(t, "SETRANGE none 9223372036854775807 \"\"", ":0"); /* writes nothing, whatever the offset */
    assert_says(t, "EXISTS none", ":0");
    assert_says(t, "SETRANGE none 9223372036854775807 v",
        "-ERR string exceeds maximum allowed size (proto-max-bulk-len)");
    assert_says(t, "SET k abc", "+OK");
    assert_says(t, "SETRANGE k 9223372036854775807 \"\"", ":3");
}

TEST_WITH(append_extends_the_string, begin, end)
{
    struct transaction *t = *state;
    put_hash(t);
    assert_says(t, "APPEND k ab", ":2");
    assert_says(t, "PEXPIRE k 100", ":1");
    assert_says(t, "APPEND k \"\"", ":2");
    assert_says(t, "APPEND k c", ":3");
    assert_says(t, "GET k", "$3 abc");
    assert_says(t, "PTTL k", ":100");
    assert_says(t, "APPEND empty \"\"", ":0");
    assert_says(t, "EXISTS empty", ":1");
    assert_says(t, "APPEND hash x", WRONGTYPE);
}

/* Run the words with a last argument of @len bytes. Returns whether the reply is TOO_LONG. */
static bool too_long(struct transaction *t, const char *const *words, uint32_t n, size_t len)
{
    struct bytes args[8];
    char *last = calloc(len + 1, 1);
    assert_non_null(last);
    for (uint32_t i = 0; i < n; i++) {
        args[i] = bytes_from_text(words[i]);
    }
    args[n] = bytes_of(last, len);
    struct bytes reply = fake_run_args(t, 2, args, n + 1);
    bool refused = bytes_equal(reply, bytes_from_text(TOO_LONG(16777217) "\r\n"));
    assert_true(refused || reply.data[0] != '-');
    free(last);
    return refused;
}

TEST_WITH(strings_cannot_exceed_the_maximum_length, begin, end)
{
    struct transaction *t = *state;
    static const char *const lines[][4] = {{"set", "k"}, {"setnx", "k"}, {"getset", "k"},
        {"setex", "k", "10"}, {"psetex", "k", "10"}, {"mset", "a", "1", "k"}, {"msetnx", "a", "1", "k"},
        {"append", "k"}, {"setrange", "k", "0"}};
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        uint32_t n = 2;
        while (n < 4 && lines[i][n] != NULL) {
            n++;
        }
        fake_run(t, 2, "DEL", "k", "a", NULL);
        assert_true(too_long(t, lines[i], n, LIMIT_LARGE_VALUE_BYTES + 1));
        assert_says(t, "EXISTS k a", ":0");
        assert_false(too_long(t, lines[i], n, LIMIT_LARGE_VALUE_BYTES));
        assert_says(t, "STRLEN k", ":16777216");
    }
    assert_says(t, "APPEND k x", TOO_LONG(16777217));
    assert_says(t, "SETRANGE k 16777216 x", TOO_LONG(16777217));
    assert_says(t, "SETRANGE k 16777217 x", TOO_LONG(16777218));
    assert_says(t, "SETRANGE k 16777215 x", ":16777216");
    assert_says(t, "GETRANGE k -1 -1", "$1 x");
    assert_says(t, "SETRANGE none 16777215 x", ":16777216");
}
