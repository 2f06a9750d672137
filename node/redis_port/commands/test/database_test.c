/* The stored names of keys in the databases of SELECT. */
#include "node/redis_port/commands/database.h"

#include <stdio.h>
#include <string.h>

#include "proto/test/test.h"

/* Return the words of @line with their stored names in @database, or the error. */
static const char *stored(unsigned database, const char *line)
{
    static char words[2048], text[2048];
    struct bytes args[16] = {0};
    uint32_t n = 0;
    snprintf(words, sizeof words, "%s", line);
    for (char *word = strtok(words, " "); word != NULL; word = strtok(NULL, " ")) {
        args[n++] = bytes_from_text(word);
    }
    struct arena arena;
    arena_init(&arena);
    const struct redis_command *command = redis_command_sub(redis_command_find(args[0]), args, n);
    const char *error = redis_database_store_keys(database, command, args, n, &arena);
    for (size_t i = 0, at = 0; i < n; i++) {
        at += (size_t)snprintf(text + at, sizeof text - at, "%s%.*s", i > 0 ? " " : "", (int)args[i].len,
            (const char *)args[i].data);
    }
    arena_deinit(&arena);
    return error != NULL ? error : text;
}

TEST(only_keys_get_the_prefix)
{
    assert_string_equal(stored(0, "MSET a 1 b 2"), "MSET a 1 b 2");
    assert_string_equal(stored(1, "MSET a 1 b 2"), "MSET ~db1:a 1 ~db1:b 2");
    assert_string_equal(stored(15, "EVAL x 2 a b c"), "EVAL x 2 ~db15:a ~db15:b c");
    assert_string_equal(stored(2, "EVAL x 3 a b"), "EVAL x 3 a b");
    assert_string_equal(stored(2, "OBJECT ENCODING a"), "OBJECT ENCODING ~db2:a");
    assert_string_equal(stored(2, "WB.WAITFLUSH a 5"), "WB.WAITFLUSH ~db2:a 5");
    assert_string_equal(stored(2, "KEYS a"), "KEYS a");
    assert_string_equal(stored(2, "GET ~db1:a"), "GET ~db2:~db1:a");
}

TEST(each_database_gets_its_keys_back)
{
    static const char *const names[] = {"", "a", "~db1:a", "0:"};
    struct arena arena;
    arena_init(&arena);
    for (unsigned database = 1; database < REDIS_DATABASES; database++) {
        for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
            struct bytes name = bytes_from_text(names[i]);
            struct bytes key = redis_database_stored_name(database, name, &arena);
            assert_int_equal(key_database(key), database);
            assert_true(bytes_equal(redis_database_strip(key), name));
        }
    }
    arena_deinit(&arena);
}

TEST(database_0_refuses_only_the_fifteen_prefixes)
{
    const char *free_names = "DEL ~db0:a ~db16:a ~db01:a ~db20:a ~db100:a ~db1 ~db15 ~db: ~DB1:a a~db1:";
    assert_string_equal(stored(0, free_names), free_names);
    assert_non_null(strstr(stored(0, "DEL a ~db1:"), "belong to the databases 1 to 15"));
    assert_non_null(strstr(stored(0, "GET ~db15:a"), "belong to the databases 1 to 15"));
    assert_string_equal(stored(0, "SET a ~db1:a"), "SET a ~db1:a");
}

TEST(the_prefix_counts_for_the_length)
{
    char line[1100];
    snprintf(line, sizeof line, "GET %01019d", 0);
    assert_int_equal(strlen(stored(9, line)), strlen("GET ") + LIMIT_KEY_BYTES);
    assert_non_null(strstr(stored(10, line), "ERR key is too long"));
}

TEST(copy_names_the_database_of_its_destination)
{
    assert_string_equal(stored(1, "COPY a b"), "COPY ~db1:a ~db1:b");
    assert_string_equal(stored(1, "COPY a b DB 0"), "COPY ~db1:a b DB 0");
    assert_string_equal(stored(0, "COPY a b db 3 REPLACE DB 4"), "COPY a ~db4:b db 0 REPLACE DB 0");
    assert_string_equal(stored(0, "COPY a b DB 16"), "COPY a b DB 16");
    assert_string_equal(stored(1, "COPY db 2 DB"), "COPY ~db1:db ~db1:2 DB");
    assert_non_null(strstr(stored(1, "COPY a ~db2:b DB 0"), "belong to the databases 1 to 15"));
}
