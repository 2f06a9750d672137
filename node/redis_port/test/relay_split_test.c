#include <stdio.h>
#include <string.h>

#include "node/redis_port/relay/split.h"
#include "proto/slot.h"
#include "proto/test/test.h"

struct splitting {
    struct arena arena;
    struct relay_split split;
    struct buf reply;
};

/* Split @words, which are separated by one space. With three groups, the key b is in group 0, c in group 1,
 * and a and d are in group 2. */
static const char *split_words(struct splitting *s, const char *words)
{
    *s = (struct splitting){0};
    struct bytes *args = arena_alloc(&s->arena, 16 * sizeof *args);
    uint32_t n = 0;
    for (const char *at = words; *at != 0; at += strspn(at, " ")) {
        args[n] = bytes_of(at, strcspn(at, " "));
        at += args[n++].len;
    }
    const struct redis_command *command = redis_command_sub(redis_command_find(args[0]), args, n);
    if (relay_splits_keys(command)) {
        return relay_split_keys(command, args, n, (struct slot_map){3, 3}, &s->arena, &s->split);
    }
    relay_split_groups(command, args, n, 3, &s->arena, &s->split);
    return NULL;
}

/* @replies has one for each piece. */
static void assert_merged(
    const char *words, unsigned protocol, const char *const *replies, const char *beginning)
{
    struct splitting s;
    assert_null(split_words(&s, words));
    for (uint32_t i = 0; i < 3 && replies[i] != NULL; i++) {
        assert_true(i < s.split.n);
        buf_printf(&s.split.pieces[i].reply, "%s", replies[i]);
    }
    relay_merge(&s.split, 1, &(struct resp_writer){.out = &s.reply, .protocol = protocol});
    if (!bytes_begin_with(buf_bytes(&s.reply), bytes_from_text(beginning))) {
        fail_msg("%s: %.*s", words, (int)s.reply.len, s.reply.data);
    }
    for (uint32_t i = 0; i < s.split.n; i++) {
        buf_deinit(&s.split.pieces[i].reply);
    }
    buf_deinit(&s.reply);
    arena_deinit(&s.arena);
}

#define REPLIES(...) ((const char *const[3]){__VA_ARGS__})

TEST(a_piece_has_the_keys_of_one_group_with_their_values)
{
    struct splitting s;
    assert_null(split_words(&s, "MSET a 1 b 2 d 3 a 4"));
    assert_int_equal(s.split.n, 2);
    assert_false(s.split.in_turn);
    const struct relay_piece *first = &s.split.pieces[0];
    assert_int_equal(first->group, 2);
    assert_int_equal(first->n, 7);
    for (uint32_t i = 1; i < 7; i++) {
        assert_int_equal(first->args[i].data[0], "a1d3a4"[i - 1]);
    }
    assert_int_equal(s.split.pieces[1].group, 0);
    arena_deinit(&s.arena);
    assert_non_null(strstr(split_words(&s, "MSET a 1 b"), "wrong number of arguments"));
    arena_deinit(&s.arena);
}

TEST(replies_merge_by_the_kind_of_command)
{
    assert_merged("MGET a b d c", 2,
        REPLIES("*2\r\n$1\r\nA\r\n$-1\r\n", "*1\r\n$0\r\n\r\n", "*1\r\n$2\r\n\r\n\r\n"),
        "*4\r\n$1\r\nA\r\n$0\r\n\r\n$-1\r\n$2\r\n\r\n\r\n");
    assert_merged("MGET a b", 3, REPLIES("*1\r\n_\r\n", "*1\r\n$1\r\nB\r\n"), "*2\r\n_\r\n$1\r\nB\r\n");
    assert_merged("EXISTS a b a", 2, REPLIES(":2\r\n", ":1\r\n"), ":3\r\n");
    assert_merged("MSET a 1 b 2", 2, REPLIES("+OK\r\n", "+OK\r\n"), "+OK\r\n");
    assert_merged("DBSIZE", 2, REPLIES(":1\r\n", ":0\r\n", ":5\r\n"), ":6\r\n");
    assert_merged("KEYS *", 2, REPLIES("*1\r\n$1\r\nb\r\n", "*0\r\n", "*1\r\n$1\r\na\r\n"),
        "*2\r\n$1\r\nb\r\n$1\r\na\r\n");
    assert_merged("RANDOMKEY", 2, REPLIES("$1\r\nb\r\n", "$-1\r\n", "$-1\r\n"), "$1\r\nb\r\n");
    assert_merged("RANDOMKEY", 2, REPLIES("$-1\r\n", "$-1\r\n", "-CLUSTERDOWN x\r\n"), "-CLUSTERDOWN x\r\n");
    assert_merged("SCRIPT KILL", 2, REPLIES("+OK\r\n", "-NOTBUSY\r\n", "-NOTBUSY\r\n"), "+OK\r\n");
}

TEST(only_unknown_stands_for_a_write_that_ran_in_part)
{
    assert_merged(
        "DEL a b", 2, REPLIES(":1\r\n", "-OOM full\r\n"), "-UNKNOWN the command was executed for only");
    assert_merged("FLUSHDB", 2, REPLIES("-ERR off\r\n", "+OK\r\n", "+OK\r\n"), "-UNKNOWN ");
    assert_merged("MSET a 1 b 2", 2, REPLIES("-OOM full\r\n", "-UNKNOWN late\r\n"), "-UNKNOWN late\r\n");
    assert_merged("MSET a 1 b 2", 2, REPLIES("-OOM full\r\n", "-OOM also\r\n"), "-OOM full\r\n");
    assert_merged("DEL a b", 2, REPLIES("-OOM full\r\n", ""), "-OOM full\r\n");
    assert_merged("MGET a b", 2, REPLIES("*1\r\n$-1\r\n", "-OOM full\r\n"), "-OOM full\r\n");
}

TEST(a_malformed_reply_is_an_error)
{
    static const char *const bad[] = {
        "*1\r\n$5\r\nab\r\n", "*2\r\n$-1\r\n$-1\r\n", "*1\r", ":1\r\n", "*1\r\n$-2\r\n"};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_merged("MGET a b", 2, REPLIES("*1\r\n$-1\r\n", bad[i]), "-UNKNOWN another node");
    }
    assert_merged("DEL a b", 2, REPLIES(":9223372036854775807\r\n", ":1\r\n"), "-UNKNOWN another node");
}

/* Split @name with @n keys of @key_bytes, for one group. */
static const char *split_many(struct splitting *s, const char *name, uint32_t n, size_t key_bytes)
{
    static uint8_t key[LIMIT_KEY_BYTES + 1];
    *s = (struct splitting){0};
    struct bytes *args = arena_alloc(&s->arena, (1 + n) * sizeof *args);
    args[0] = bytes_from_text(name);
    for (uint32_t i = 1; i <= n; i++) {
        args[i] = bytes_of(key, key_bytes);
    }
    return relay_split_keys(
        redis_command_find(args[0]), args, 1 + n, (struct slot_map){1, 1}, &s->arena, &s->split);
}

TEST(only_a_delete_may_be_larger_than_one_request)
{
    static const struct {
        uint32_t keys, key_bytes, pieces;
    } cases[] = {{4096, 8, 1}, {4097, 8, 2}, {10000, 8, 3}, {512, 1024, 1}, {513, 1024, 2}};
    struct splitting s;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_null(split_many(&s, "UNLINK", cases[i].keys, cases[i].key_bytes));
        assert_int_equal(s.split.n, cases[i].pieces);
        assert_int_equal(s.split.in_turn, cases[i].pieces > 1);
        arena_deinit(&s.arena);
    }
    assert_null(split_many(&s, "MGET", 65536, 8));
    assert_false(s.split.in_turn);
    arena_deinit(&s.arena);
    assert_string_equal(split_many(&s, "MGET", 65537, 8),
        "ERR too many keys: at most 65536 are possible in one command, not 65537");
    arena_deinit(&s.arena);
    assert_string_equal(split_many(&s, "DEL", 2, LIMIT_KEY_BYTES + 1),
        "ERR key is too long: at most 1024 bytes are possible, not 1025");
    arena_deinit(&s.arena);
}
