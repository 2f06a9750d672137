/* Runs Lua scripts as Redis 7.0 does, as functions of a transaction (node/group/requests/transaction.h).
 * Pure: how long a script may run is for its host to say. */
#ifndef WB_NODE_SCRIPT_H
#define WB_NODE_SCRIPT_H

#include "node/redis_port/commands/command.h"
#include "node/redis_port/commands/script_store.h"

enum {
    SCRIPT_MEMORY_BYTES = 32 * 1024 * 1024,
    SCRIPT_BLOCK_BYTES = 4 * 1024 * 1024 + 1024, /* one string or table */
    SCRIPT_ANY_SLOT = UINT16_MAX,                /* for a caller that knows that all keys are of the group */
};

/* After SCRIPT_INVALID come the ways in which a script is cut off. Its writes and its reply must be dropped
 * then. */
enum script_end {
    SCRIPT_DONE,    /* its reply may be an error: as in Redis, what it wrote before stays */
    SCRIPT_INVALID, /* it does not compile; the reply says why */
    SCRIPT_INTERRUPTED,
    SCRIPT_NO_MEMORY,
    SCRIPT_TOO_BIG, /* its reply, or what its commands read or write */
    SCRIPT_TOO_MANY_KEYS,
    SCRIPT_NEEDS_GROUP, /* it has no transaction, and names a key */
};

/* redis.LOG_* */
enum script_log_level { SCRIPT_LOG_DEBUG, SCRIPT_LOG_VERBOSE, SCRIPT_LOG_NOTICE, SCRIPT_LOG_WARNING };

struct script_host {
    /* Called after each few microseconds of work. False interrupts the script. Meanwhile the host may do
     * anything but use the same engine. */
    bool (*poll)(void *data);
    const struct user *(*user)(void *data);
    uint64_t (*now_us)(void *data); /* since 1970, for TIME */
    void (*log)(void *data, enum script_log_level level, struct bytes text);
    /* Gets the key before SCRIPT_NEEDS_GROUP. */
    void (*needs_group)(void *data, struct bytes key);
};

struct script_call {
    const struct script *script;
    bool compile_only; /* the reply is its SHA-1 */
    bool read_only;
    const struct bytes *keys, *argv;
    uint32_t n_keys, n_argv;
    struct transaction *t; /* of a request with open_keys; NULL: there is none */
    uint16_t slot;         /* of all its keys */
    struct resp_writer *out;
    uint64_t random;
    const struct script_host *host;
    void *data;
};

/* A Lua state, and the scripts that it has compiled. It holds at most @memory_bytes, and no string or table
 * above @block_bytes. */
struct script_engine;
struct script_engine *script_engine_create(size_t memory_bytes, size_t block_bytes);
void script_engine_destroy(struct script_engine *e); /* NULL is allowed */

/* Run a script and append its reply. It leaves nothing in @e that another script can see. */
enum script_end script_run(struct script_engine *e, const struct script_call *call);

#endif
