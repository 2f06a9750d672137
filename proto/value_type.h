/* The types of values in the cache. The numbers are stored in the log and in snapshots. */
#ifndef WB_PROTO_VALUE_TYPE_H
#define WB_PROTO_VALUE_TYPE_H

#include <stdbool.h>
#include <stdint.h>

/* All types but strings are encoded as in fields.h, and a key whose value has no fields does not exist. */
enum value_type {
    VALUE_STRING = 0,
    VALUE_HASH = 1,
    /* The following from level 5 on. */
    VALUE_SET = 2,  /* the names are the members, in any order; the values are empty */
    VALUE_ZSET = 3, /* the names are the members, in the order of scores.h; the values are their scores */
    VALUE_LIST = 4, /* the names are the items, and may repeat; the values are empty */
    /* From level 6 on: the head of a large value (node/state/values/large_value.h), encoded like a hash. */
    VALUE_LARGE_HASH = 5,
    VALUE_LARGE_SET = 6,
    VALUE_LARGE_ZSET = 7,
    VALUE_LARGE_LIST = 8,
};

static inline bool value_type_is_large(uint32_t type)
{
    return type >= VALUE_LARGE_HASH && type <= VALUE_LARGE_LIST;
}

/* The type of the head of a large value of @type, which is no string. */
static inline uint8_t value_type_of_head(uint8_t type)
{
    return (uint8_t)(type + VALUE_LARGE_HASH - VALUE_HASH);
}

/* The type that clients see in a key that is stored with @type. */
static inline uint8_t value_type_seen(uint8_t type)
{
    return value_type_is_large(type) ? (uint8_t)(type - VALUE_LARGE_HASH + VALUE_HASH) : type;
}

static inline bool value_type_is_set(uint8_t type)
{
    return type == VALUE_SET || type == VALUE_ZSET;
}

/* Is @type a set, a sorted set or a list? */
static inline bool value_type_has_members(uint32_t type)
{
    return type >= VALUE_SET && type <= VALUE_LIST;
}

/* The name of @type in the column wb.entry.type. */
static inline const char *value_type_stored_name(uint32_t type)
{
    static const char *const names[] = {
        "string", "hash", "set", "zset", "list", "large hash", "large set", "large zset", "large list"};
    return type <= VALUE_LARGE_LIST ? names[type] : "unknown";
}

/* The name of @type, as the Redis command TYPE has it. */
static inline const char *value_type_name(uint32_t type)
{
    return value_type_stored_name(value_type_is_large(type) ? value_type_seen((uint8_t)type) : type);
}

#endif
