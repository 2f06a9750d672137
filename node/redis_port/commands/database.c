#include "node/redis_port/commands/database.h"

#include <string.h>

#include "node/redis_port/commands/number.h"
#include "proto/base/check.h"

struct bytes redis_database_prefix(unsigned database)
{
    static const char *const prefixes[REDIS_DATABASES] = {"", "~db1:", "~db2:", "~db3:", "~db4:", "~db5:",
        "~db6:", "~db7:", "~db8:", "~db9:", "~db10:", "~db11:", "~db12:", "~db13:", "~db14:", "~db15:"};
    CHECK(database < REDIS_DATABASES);
    return bytes_from_text(prefixes[database]);
}

struct bytes redis_database_stored_name(unsigned database, struct bytes key, struct arena *arena)
{
    if (database == 0) {
        return key;
    }
    struct bytes prefix = redis_database_prefix(database);
    uint8_t *name = arena_alloc(arena, prefix.len + key.len);
    memcpy(name, prefix.data, prefix.len);
    if (key.len > 0) {
        memcpy(name + prefix.len, key.data, key.len);
    }
    return bytes_of(name, prefix.len + key.len);
}

struct bytes redis_database_strip(struct bytes stored)
{
    return key_without_database(stored);
}

const char *redis_database_parse(struct bytes text, unsigned *out)
{
    int64_t number;
    if (!redis_parse_integer(text, &number)) {
        return redis_error_integer;
    }
    if (number < INT32_MIN || number > INT32_MAX) {
        return "ERR value is out of range, value must between -2147483648 and 2147483647";
    }
    if (number < 0 || number >= REDIS_DATABASES) {
        return "ERR DB index is out of range";
    }
    *out = (unsigned)number;
    return NULL;
}

static const char *database_store_key(unsigned database, struct bytes *key, struct arena *arena)
{
    if (database == 0) {
        if (key_database(*key) != 0) {
            return "ERR keys that begin with ~db1: to ~db15: belong to the databases 1 to 15: SELECT the "
                   "database, and leave the prefix out";
        }
        return NULL;
    }
    if (redis_database_prefix(database).len + key->len > LIMIT_KEY_BYTES) {
        return "ERR key is too long: at most 1024 bytes are possible, including the prefix of its database, "
               "such as ~db1:";
    }
    *key = redis_database_stored_name(database, *key, arena);
    return NULL;
}

/* Return the database that COPY writes to, and turn each option DB into DB 0. An invalid number stays, so
 * that redis_copy refuses the command. */
static unsigned take_copy_database(unsigned database, struct bytes *args, uint32_t n)
{
    for (uint32_t i = 3; i + 1 < n; i++) {
        if (redis_word_is(args[i], "db") && redis_database_parse(args[i + 1], &database) == NULL) {
            args[i + 1] = bytes_from_text("0");
        }
    }
    return database;
}

const char *redis_database_store_keys(unsigned database, const struct redis_command *command,
    struct bytes *args, uint32_t n, struct arena *arena)
{
    uint32_t keys = redis_command_keys(command, args, n, NULL, 0);
    for (uint32_t i = 0; i < keys; i++) {
        if (command->run == redis_copy && i == 1) {
            database = take_copy_database(database, args, n);
        }
        struct bytes *key = &args[redis_command_key_at(command, i)];
        const char *error = database_store_key(database, key, arena);
        if (error != NULL) {
            return error;
        }
    }
    return NULL;
}
