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
};

static inline bool value_type_is_set(uint8_t type)
{
    return type == VALUE_SET || type == VALUE_ZSET;
}

/* Is @type a set, a sorted set or a list? */
static inline bool value_type_has_members(uint32_t type)
{
    return type >= VALUE_SET && type <= VALUE_LIST;
}

/* The name of @type, as the Redis command TYPE and the column wb.entry.type have it. */
static inline const char *value_type_name(uint32_t type)
{
    static const char *const names[] = {"string", "hash", "set", "zset", "list"};
    return type <= VALUE_LIST ? names[type] : "unknown";
}

#endif
