/* Runs Lua scripts as Redis 7.0 does, within a transaction (node/group/requests/transaction.h). Pure: the
 * engine reads no clock, and its host decides how long a script may run. */
#ifndef WB_NODE_SCRIPT_H
#define WB_NODE_SCRIPT_H

#include "node/redis_port/commands/command.h"
#include "node/redis_port/commands/local/script_store.h"

enum {
    SCRIPT_MEMORY_BYTES = 64 * 1024 * 1024,
    SCRIPT_BLOCK_BYTES = 16 * 1024 * 1024 + 4096, /* the limit for one string or table */
    SCRIPT_ANY_SLOT = UINT16_MAX,                 /* as script_call.slot: do not check the slots of keys */
};

/* How a script has ended. All values after SCRIPT_INVALID mean that the script was cut off, and then the
 * caller must drop its writes and its reply. */
enum script_end {
    SCRIPT_DONE,    /* the reply may be an error; as in Redis, earlier writes stay even then */
    SCRIPT_INVALID, /* the script does not compile, and the reply says why */
    SCRIPT_INTERRUPTED,
    SCRIPT_NO_MEMORY,
    SCRIPT_TOO_BIG, /* the reply, or the data that the commands read or write, is too large */
    SCRIPT_REFUSED, /* see redis_command_refuses_all; the reply is the error of that command */
    SCRIPT_TOO_MANY_KEYS,
    SCRIPT_NEEDS_GROUP, /* the script has used a key, but was run without a transaction */
};

/* redis.LOG_* */
enum script_log_level { SCRIPT_LOG_DEBUG, SCRIPT_LOG_VERBOSE, SCRIPT_LOG_NOTICE, SCRIPT_LOG_WARNING };

struct script_host {
    /* Called after every few microseconds of work. Returning false interrupts the script. During the call the
     * host may do anything, except use the same engine. */
    bool (*poll)(void *data);
    const struct user *(*user)(void *data);
    uint64_t (*now_us)(void *data); /* since 1970, for TIME */
    void (*log)(void *data, enum script_log_level level, struct bytes text);
    /* Receives the key that has caused SCRIPT_NEEDS_GROUP, just before the script is cut off. */
    void (*needs_group)(void *data, struct bytes key);
    /* Run SCAN or KEYS, and write its reply. Otherwise like `poll`. NULL: scripts may not call these. */
    bool (*list_keys)(void *data, const struct redis_queued *command, struct resp_writer *out);
    /* A command of the script has got the error @reply for its size. May be NULL. */
    void (*too_big)(void *data, const struct redis_command *command, struct bytes key, struct bytes reply);
};

struct script_call {
    const struct script *script;
    bool compile_only; /* do not run the script, and reply with its SHA-1 */
    bool read_only;
    const struct bytes *keys, *argv;
    uint32_t n_keys, n_argv;
    struct transaction *t; /* its request must have open_keys; NULL: no transaction */
    uint16_t slot;         /* all keys of the script must be in this slot */
    bool plain;            /* the client is one of the plain port */
    unsigned database;     /* the script begins in this database; `keys` have its prefix */
    bool deletes_refused;  /* see struct redis_call */
    struct resp_writer *out;
    uint64_t random;
    const struct script_host *host;
    void *data;
};

/* An engine is a Lua state with the scripts that it has compiled. It may use at most @memory_bytes, and at
 * most @block_bytes for one string or table. */
struct script_engine;
struct script_engine *script_engine_create(size_t memory_bytes, size_t block_bytes);
void script_engine_destroy(struct script_engine *e); /* NULL is allowed */

/* Run a script and append its reply. It leaves nothing in @e that another script can see. */
enum script_end script_run(struct script_engine *e, const struct script_call *call);

#endif
