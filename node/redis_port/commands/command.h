/* The commands of the Redis port: a table with one row each. The dispatcher, COMMAND and
 * docs/reference/commands.md are made from it. There are four kinds of commands:
 *
 *   keyed    `run` evaluates it inside a transaction of its keys' group (see transaction.h)
 *   local    `local` replies from what the node knows, without any group
 *   script   `script` says how it names a script, which runs as a transaction (../scripts/script.h)
 *   session  none of these: the dispatcher (../dispatcher.c) has a route for it, as for MULTI
 *
 * Pure. */
#ifndef WB_NODE_REDIS_COMMAND_H
#define WB_NODE_REDIS_COMMAND_H

#include "node/redis_port/commands/client.h"
#include "node/redis_port/commands/local/node_view.h"
#include "node/group/requests/transaction.h"
#include "rpc/codec/resp_writer.h"

struct redis_command;

/* The size of the largest reply. A reply is held in memory as a whole. */
enum { REDIS_REPLY_BYTES_MAX = 32 * 1024 * 1024 };
/* The most work that an EXEC or a script may do; see transaction_work. */
enum { REDIS_WORK_MAX_BYTES = LIMIT_TRANSACTION_WORK_BYTES };

/* One evaluation of a keyed command. Errors are written as replies, and a command that replies with an error
 * must not have written anything. The group may evaluate the same request again, starting with an empty
 * reply, so a command must change nothing but the transaction. */
struct redis_call {
    const struct redis_command *command;
    const struct bytes *args; /* args[0] is the command's name as the client wrote it */
    uint32_t n;
    struct transaction *t;
    struct resp_writer *out;
    uint64_t random;      /* a seed that differs for each request */
    bool plain;           /* from the plain port: the keys in `args` have their database's prefix */
    bool deletes_refused; /* the setting delete_on_refused_set */
    bool of_script;
    uint64_t reply_bytes_max; /* 0: REDIS_REPLY_BYTES_MAX */
    uint64_t reply_bytes;     /* out: the size of the reply, if redis_command_run returns false */
};

/* One call of a local command, which may change its client's settings. */
struct redis_local_call {
    const struct redis_command *command; /* the subcommand, if there is one */
    const struct bytes *args;
    uint32_t n;
    struct redis_client *client;
    const struct user *user; /* NULL only in a command with RIGHT_PUBLIC */
    const struct redis_node_view *view;
    struct resp_writer *out;
    uint64_t random;
};

typedef void redis_keyed_function(struct redis_call *call);
typedef void redis_local_function(struct redis_local_call *call);

/* The flags that COMMAND INFO reports, with the meanings that they have in Redis. */
enum redis_flag {
    REDIS_WRITE = 1 << 0,
    REDIS_READONLY = 1 << 1,
    REDIS_DENYOOM = 1 << 2,
    REDIS_FAST = 1 << 3,
    REDIS_LOADING = 1 << 4,
    REDIS_STALE = 1 << 5,
    REDIS_NO_MULTI = 1 << 6,
    REDIS_NO_AUTH = 1 << 7,
    REDIS_ADMIN = 1 << 8,
    REDIS_BLOCKING = 1 << 9,
    REDIS_NOSCRIPT = 1 << 10,
    REDIS_SKIP_MONITOR = 1 << 11,
    REDIS_SKIP_SLOWLOG = 1 << 12,
    REDIS_SENTINEL = 1 << 13,
    REDIS_MOVABLEKEYS = 1 << 14,
    REDIS_NO_ASYNC_LOADING = 1 << 15,
    REDIS_ALLOW_BUSY = 1 << 16,
    REDIS_PUBSUB = 1 << 17,
    REDIS_NO_MANDATORY_KEYS = 1 << 18,
    /* Another command follows after REDIS_ID_ARGS arguments. Reported as `movablekeys`; the row's key is that
     * of most commands. */
    REDIS_WRAPS = 1 << 19,
};

/* How a command names its script: by its text (EVAL), by its SHA-1 (EVALSHA), or by a text that is only
 * stored (SCRIPT LOAD). */
enum redis_script_use { REDIS_NO_SCRIPT, REDIS_SCRIPT_TEXT, REDIS_SCRIPT_SHA, REDIS_SCRIPT_LOAD };

struct redis_command {
    const char *name; /* in lower case; a subcommand is "client|setname" */
    /* The number of arguments including the name, as in Redis. A negative number -n means at least n. */
    int arity;
    uint32_t flags;  /* enum redis_flag */
    unsigned rights; /* enum right; if 0, nobody may run the command */
    /* The positions of the keys among the arguments, as in Redis. first_key 0 means no keys, and a negative
     * last_key counts from the end. With REDIS_MOVABLEKEYS, the argument before first_key gives the number of
     * keys, and last_key is ignored. */
    int first_key, last_key, key_step;
    bool has_destination; /* with REDIS_MOVABLEKEYS: argument 1 is a key, too, as in ZUNIONSTORE */
    enum redis_script_use script;
    redis_keyed_function *run;
    redis_local_function *local;
    /* Return whether a keyed command with these arguments writes its keys without reading them, so that they
     * need not be loaded from the database. If NULL, the command always reads its keys. */
    bool (*blind)(const struct bytes *args, uint32_t n);
    const char *since; /* the version of Redis that introduced the command; of wbcache for WB.* */
    /* One of string, hash, stream, generic, transactions, scripting, connection, server, cluster and
     * wbcache. */
    const char *group;
    const char *summary; /* one sentence, for COMMAND DOCS and docs/reference/commands.md */
    const char *acl;     /* its ACL categories as in Redis, separated by spaces: "@read @string @fast" */
    const char *note;    /* how it differs from Redis, or why it is not supported; may be NULL */
    const char *syntax;  /* its arguments in the grammar of local_docs.c; NULL: none */
    const char *tips;    /* its tips in COMMAND INFO, separated by spaces; may be NULL */
    /* The flags of its key specification, such as "RO access". If the keys after the first have other flags,
     * those follow a ';'. */
    const char *key_flags;
};

/* ---- command_table.c ---- */

/* Return the row of this command, in upper or lower case, or NULL. Does not find subcommands. */
const struct redis_command *redis_command_find(struct bytes name);
/* Like redis_command_find, but also finds subcommands by their full name, such as "client|id". */
const struct redis_command *redis_command_named(struct bytes name);
/* If @command is a container (CLIENT, CLUSTER, CONFIG and so on), return the subcommand that @args name, and
 * otherwise @command. Returns NULL if the subcommand is missing (@n is 1) or unknown. The exception is
 * COMMAND, which also works without a subcommand. */
const struct redis_command *redis_command_sub(
    const struct redis_command *command, const struct bytes *args, uint32_t n);
/* Return whether the command accepts @n arguments, its name included. */
bool redis_command_arity_fits(const struct redis_command *command, uint32_t n);
/* Find the keys of a command whose arity fits. Returns their number; the indexes of the first @max go to
 * @out. A keyed command whose number of keys is wrong counts as having one key, so that it reaches a group,
 * where its function replies with the error. */
uint32_t redis_command_keys(
    const struct redis_command *command, const struct bytes *args, uint32_t n, uint32_t *out, uint32_t max);
/* Return the index among the arguments of key @i, counted from 0. */
uint32_t redis_command_key_at(const struct redis_command *command, uint32_t i);
/* For REDIS_MOVABLEKEYS: return the number of keys that @args state, or 0 if that is no number, is negative,
 * or exceeds the arguments that follow it. */
uint32_t redis_command_stated_keys(const struct redis_command *command, const struct bytes *args, uint32_t n);
bool redis_command_may_write(const struct redis_command *command);
/* Run a keyed command. Returns false, without running it, if the reply would grow too large. With
 * `deletes_refused`, a command that overwrites its keys and is refused for its size deletes them. */
bool redis_command_run(struct redis_call *call);
/* Return the key that a refusal of the command for its size is most likely about; empty if it has no keys. */
struct bytes redis_command_refused_key(
    const struct redis_command *command, const struct bytes *args, uint32_t n);
/* Return whether the plain port refuses @command, as a Redis without cluster support does. */
bool redis_command_needs_cluster(const struct redis_command *command);
/* Run a local command, or refuse it if its client is plain and the command needs a cluster. */
void redis_command_run_local(struct redis_local_call *call);
/* Return all rows, sorted by name, so that subcommands follow their container. */
const struct redis_command *redis_commands(uint32_t *n);
/* A subcommand has a name like "client|id", and its container is then the row "client". */
bool redis_command_is_sub(const struct redis_command *command);
bool redis_command_is_container(const struct redis_command *command);
/* Return whether @command is a subcommand of Redis that is not supported. COMMAND does not list such rows,
 * but docs/reference/commands.md does. */
bool redis_command_is_refused(const struct redis_command *command);
/* Return why the Redis command @name is not supported, or NULL if it is not among the refused commands. */
const char *redis_refusal(struct bytes name);
/* Unsupported commands are listed in sets with a common reason. Return the names in set @i, separated by
 * spaces, and set *@why to the reason. Returns NULL if @i is past the last set. */
const char *redis_refused_names(uint32_t i, const char **why);

/* ---- errors.c: common errors, in the exact words of Redis ---- */

/* "ERR wrong number of arguments for 'x' command" */
void redis_error_arity(struct resp_writer *w, const struct redis_command *command);
/* "ERR unknown command 'x', with args beginning with: 'a' 'b' " */
void redis_error_unknown(struct resp_writer *w, const struct bytes *args, uint32_t n);
/* "ERR unknown subcommand 'x'. Try CONTAINER HELP." */
void redis_error_unknown_sub(struct resp_writer *w, const struct bytes *args, uint32_t n);
/* "ERR Unsupported option x" */
void redis_error_option(struct resp_writer *w, struct bytes option);
/* Parse an integer argument. Returns false after replying with redis_error_integer. */
bool redis_parse_argument(struct resp_writer *w, struct bytes text, int64_t *out);
/* Parse an integer argument of at least @min. Returns false after replying with @error. */
bool redis_parse_at_least(
    struct resp_writer *w, struct bytes text, int64_t min, const char *error, int64_t *out);
/* Parse a timeout in milliseconds. Returns false after replying with an error. */
bool redis_parse_timeout(struct resp_writer *w, struct bytes text, int64_t *timeout_ms);
/* "ERR syntax error" */
extern const char redis_error_syntax[];
/* "WRONGTYPE Operation against a key holding the wrong kind of value" */
extern const char redis_error_wrongtype[];
/* "ERR value is not an integer or out of range" */
extern const char redis_error_integer[];
/* "ERR value is not a valid float" */
extern const char redis_error_float[];
/* "CROSSSLOT Keys in request don't hash to the same slot" */
extern const char redis_error_crossslot[];
/* "ERR key is too long", with the limit */
extern const char redis_error_long_key[];
/* For a string that Redis refuses, too */
extern const char redis_error_string_limit[];
/* "ERR too many keys", with the limit */
extern const char redis_error_many_keys[];
/* Return @error, which names a limit, followed by the @size that exceeds it. */
const char *redis_error_with_size(struct arena *arena, const char *error, size_t size);
/* "UNKNOWN the command was executed for only some of the keys", which the error for the others follows */
extern const char redis_error_some_keys[];
/* "CLUSTERDOWN The cluster is down" */
extern const char redis_error_cluster_down[];
/* "ERR This instance has cluster support disabled" */
extern const char redis_error_no_cluster[];
/* Does @reply begin with an error that refuses a command for a size? Such errors have several codes, so they
 * are told by their beginnings: a new one must begin with TOOBIG, or get a row in errors.c. */
bool redis_error_is_too_big(struct bytes reply);
/* Does the @reply of a command refuse its whole transaction or script? A limit does so that Redis lacks: the
 * other commands rely on this one. The exception is a SET that has deleted its key instead. @t may be
 * NULL. */
bool redis_command_refuses_all(const struct transaction *t, const struct redis_command *command,
    const struct bytes *args, uint32_t n, struct bytes reply, bool deletes_refused);
/* The text of the error with which @reply begins, without the "-" and the line end. */
struct bytes redis_error_text(struct bytes reply);
/* Write the first word of the error for @status: its name without underscores, such as "TOOBIG". */
enum { REDIS_ERROR_CODE_BYTES = 32 };
void redis_error_code(enum status status, char code[REDIS_ERROR_CODE_BYTES]);

/* ---- The commands, by file ---- */
/* strings.c, strings_set.c, strings_number.c, strings_range.c */
redis_keyed_function redis_get, redis_set, redis_mget, redis_mset, redis_msetnx, redis_getdel, redis_getex,
    redis_setex, redis_psetex, redis_setnx, redis_getset, redis_incr, redis_decr, redis_incrby, redis_decrby,
    redis_incrbyfloat, redis_append, redis_strlen, redis_getrange, redis_setrange, redis_substr, redis_msetex,
    redis_delex, redis_delifeq, redis_wb_unset;
/* Has this SET an option with which its reply tells of the old string? */
bool redis_set_reads(const struct bytes *args, uint32_t n);
/* Is this a SET, SETEX, PSETEX or MSET that replaces the old values of its keys, whatever these are? */
bool redis_command_overwrites(const struct redis_command *command, const struct bytes *args, uint32_t n);
/* Delete the command's keys, except mapped ones. Writes no reply. */
void redis_unset_keys(struct redis_call *c);
bool redis_set_blind(const struct bytes *args, uint32_t n);
bool redis_msetex_blind(const struct bytes *args, uint32_t n);
bool redis_always_blind(const struct bytes *args, uint32_t n);
/* keys.c, keys_expire.c, keys_object.c */
redis_keyed_function redis_del, redis_exists, redis_type, redis_expire, redis_pexpire, redis_expireat,
    redis_pexpireat, redis_ttl, redis_pttl, redis_expiretime, redis_pexpiretime, redis_persist, redis_touch,
    redis_rename, redis_renamenx, redis_copy, redis_object_encoding, redis_object_refcount,
    redis_object_idletime, redis_object_freq, redis_memory_usage;
/* hashes.c, hashes_number.c, hashes_scan.c */
redis_keyed_function redis_hset, redis_hmset, redis_hsetnx, redis_hget, redis_hmget, redis_hgetall,
    redis_hdel, redis_hexists, redis_hlen, redis_hkeys, redis_hvals, redis_hstrlen, redis_hincrby,
    redis_hincrbyfloat, redis_hscan, redis_hrandfield;
/* sets.c, sets_combine.c, sets_random.c, sets_scan.c */
redis_keyed_function redis_sadd, redis_srem, redis_smove, redis_scard, redis_sismember, redis_smismember,
    redis_smembers, redis_sinter, redis_sunion, redis_sdiff, redis_sinterstore, redis_sunionstore,
    redis_sdiffstore, redis_sintercard, redis_srandmember, redis_zrandmember, redis_spop, redis_sscan,
    redis_zscan;
/* zsets.c, zsets_range.c, zsets_combine.c */
redis_keyed_function redis_zadd, redis_zcard, redis_zcount, redis_zdiff, redis_zdiffstore, redis_zincrby,
    redis_zinter, redis_zintercard, redis_zinterstore, redis_zlexcount, redis_zmpop, redis_zmscore,
    redis_zpopmax, redis_zpopmin, redis_zrange, redis_zrangebylex, redis_zrangebyscore, redis_zrangestore,
    redis_zrank, redis_zrem, redis_zremrangebylex, redis_zremrangebyrank, redis_zremrangebyscore,
    redis_zrevrange, redis_zrevrangebylex, redis_zrevrangebyscore, redis_zrevrank, redis_zscore, redis_zunion,
    redis_zunionstore;
/* Has this ZADD the option INCR, with which it returns a score? */
bool redis_zadd_increments(const struct bytes *args, uint32_t n);
/* lists.c, lists_index.c, lists_search.c */
redis_keyed_function redis_lpush, redis_rpush, redis_lpushx, redis_rpushx, redis_lpop, redis_rpop,
    redis_lmpop, redis_lmove, redis_rpoplpush, redis_llen, redis_lindex, redis_lset, redis_lrange,
    redis_ltrim, redis_linsert, redis_lrem, redis_lpos;
/* bits.c, bits_field.c */
redis_keyed_function redis_bitcount, redis_bitpos, redis_bitop, redis_getbit, redis_setbit, redis_bitfield;
/* strings_sketch.c */
redis_keyed_function redis_pfadd, redis_pfcount, redis_pfmerge;
/* additions.c */
redis_keyed_function redis_wb_add, redis_xadd;
/* The option IDMP or IDMPAUTO of an XADD. */
struct redis_producer {
    struct bytes name, id;
    bool is_automatic;    /* the fields stand for `id` */
    uint32_t first_field; /* among the arguments */
};
/* False: the XADD has no such option, or is malformed. */
bool redis_xadd_find_producer(const struct bytes *args, uint32_t n, struct redis_producer *out);
/* local.h has the local commands. */

#endif
