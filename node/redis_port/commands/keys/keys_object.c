/* OBJECT and MEMORY USAGE. Values are not stored as in Redis, but clients and people judge the size of a key
 * by its encoding. So the reply names the encoding that Redis would choose if the value were written in one
 * piece. */
#include "node/redis_port/commands/sets/container.h"
#include "node/redis_port/commands/number.h"

enum {
    EMBEDDED_BYTES_MAX = 44,
    LISTPACK_FIELDS_MAX = 512,
    LISTPACK_SCORES_MAX = 128,
    LISTPACK_BYTES_MAX = 64,
    INTSET_MEMBERS_MAX = 512,
    SHARED_INTEGERS = 10000,     /* Redis shares one object for each integer below this */
    SHARED_REFCOUNT = INT32_MAX, /* what Redis reports as the references to a shared object */
};

/* Read the key args[2]. Returns false after replying with null if it does not exist. */
static bool get_object(struct redis_call *c, struct transaction_value *out)
{
    transaction_get(c->t, c->args[2], out);
    if (out->value == NULL) {
        resp_null(c->out);
        return false;
    }
    return true;
}

static const char *string_encoding(struct bytes text)
{
    int64_t number;
    if (redis_parse_integer(text, &number)) {
        return "int";
    }
    return text.len <= EMBEDDED_BYTES_MAX ? "embstr" : "raw";
}

static const char *hash_encoding(struct bytes fields)
{
    if (fields_count(fields) > LISTPACK_FIELDS_MAX) {
        return "hashtable";
    }
    size_t at = 0;
    struct field f;
    while (fields_next(fields, &at, &f)) {
        if (f.name.len > LISTPACK_BYTES_MAX || f.value.len > LISTPACK_BYTES_MAX) {
            return "hashtable";
        }
    }
    return "listpack";
}

static const char *set_encoding(struct value *set)
{
    struct set_member members[INTSET_MEMBERS_MAX];
    if (set_count(set) > INTSET_MEMBERS_MAX) {
        return "hashtable";
    }
    set_range(set, 0, set_count(set), members);
    for (uint32_t i = 0; i < set_count(set); i++) {
        int64_t number;
        if (!redis_parse_integer(members[i].name, &number)) {
            return "hashtable";
        }
    }
    return "intset";
}

static const char *zset_encoding(struct value *set)
{
    struct set_member members[LISTPACK_SCORES_MAX];
    if (set_count(set) > LISTPACK_SCORES_MAX) {
        return "skiplist";
    }
    set_range(set, 0, set_count(set), members);
    for (uint32_t i = 0; i < set_count(set); i++) {
        if (members[i].name.len > LISTPACK_BYTES_MAX) {
            return "skiplist";
        }
    }
    return "listpack";
}

static const char *object_encoding(uint8_t type, struct value *value)
{
    switch (type) {
    case VALUE_HASH:
        return value_is_tree(value) ? "hashtable" : hash_encoding(value_bytes(value));
    case VALUE_SET:
        return set_encoding(value);
    case VALUE_ZSET:
        return zset_encoding(value);
    case VALUE_LARGE_HASH:
    case VALUE_LARGE_SET:
        return "hashtable";
    case VALUE_LARGE_ZSET:
        return "skiplist";
    case VALUE_LIST:
    case VALUE_LARGE_LIST:
        return "quicklist";
    default:
        return string_encoding(value_bytes(value));
    }
}

void redis_object_encoding(struct redis_call *c)
{
    struct transaction_value now;
    if (get_object(c, &now)) {
        resp_text(c->out, object_encoding(now.type, now.value));
    }
}

void redis_object_refcount(struct redis_call *c)
{
    struct transaction_value now;
    int64_t number;
    if (get_object(c, &now)) {
        bool shared = now.type == VALUE_STRING && redis_parse_integer(value_bytes(now.value), &number) &&
                      number >= 0 && number < SHARED_INTEGERS;
        resp_integer(c->out, shared ? SHARED_REFCOUNT : 1);
    }
}

/* Eviction does not record when a key was last used. */
void redis_object_idletime(struct redis_call *c)
{
    struct transaction_value now;
    if (get_object(c, &now)) {
        resp_error(c->out, "ERR the idle time of keys is not tracked: eviction here does not go by it");
    }
}

void redis_object_freq(struct redis_call *c)
{
    struct transaction_value now;
    if (get_object(c, &now)) {
        resp_error(c->out,
            "ERR An LFU maxmemory policy is not selected, access frequency not tracked. Please note that "
            "when switching between policies at runtime LRU and LFU data will take some time to adjust.");
    }
}

/* Check SAMPLES, which has no effect here, because the size of a value is known. Returns false after
 * replying with an error. */
static bool check_samples(struct redis_call *c)
{
    for (uint32_t i = 3; i < c->n; i += 2) {
        int64_t samples;
        if (!redis_word_is(c->args[i], "samples") || i + 1 == c->n) {
            resp_error(c->out, redis_error_syntax);
            return false;
        }
        if (!redis_parse_integer(c->args[i + 1], &samples)) {
            resp_error(c->out, redis_error_integer);
            return false;
        }
        if (samples < 0) {
            resp_error(c->out, redis_error_syntax);
            return false;
        }
    }
    return true;
}

/* Reply with the memory of the key's entry, as it counts for memory_max. */
void redis_memory_usage(struct redis_call *c)
{
    struct transaction_value now;
    if (check_samples(c) && get_object(c, &now)) {
        uint64_t bytes = value_is_tree(now.value) ? c->args[2].len + value_memory(now.value)
                                                  : transaction_entry_bytes(c->args[2], now.value);
        if (value_type_is_large(now.type)) {
            bytes += large_flat_bytes(now.type, now.value); /* the size of its tree would take a load */
        }
        resp_integer(c->out, (int64_t)bytes);
    }
}
