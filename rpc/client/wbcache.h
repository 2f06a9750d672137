/* libwbcache: the client library of the wbcache write-behind cache.
 *
 *     struct wbcache *cache;
 *     if (wbcache_open(&cache, "10.0.0.1:7101,10.0.0.2:7101", NULL) != WBCACHE_OK) { ... }
 *     if (wbcache_set(cache, "cart:17", 7, "3 apples", 8, NULL) != WBCACHE_OK) {
 *         fprintf(stderr, "%s\n", wbcache_errmsg(cache));
 *     }
 *     wbcache_close(cache);
 *
 * Keys are spread over groups; each group is replicated on several nodes and has one leader. A handle
 * connects to any of the given nodes, learns the leaders, follows redirects, and retries with a growing pause
 * until the call's deadline. Keys have 0 to 1024 bytes, values 0 to 16 MiB; any byte is allowed in both.
 *
 * A write is executed at most once, even if the library sends it several times: the handle opens a session
 * with each group that it writes to, and a node that receives a write again returns the result of the first
 * attempt. When a call returns, its write is therefore either
 *
 *   - acknowledged: a quorum of nodes has it on disk;
 *   - certainly not done;
 *   - or, when this is not known at the deadline, WBCACHE_UNKNOWN: it may have happened, or may still
 *     happen.
 *
 * An acknowledged write reaches PostgreSQL later, in a batch. Until then the key is "dirty", afterwards
 * "clean".
 *
 * Threading: a handle must be used by one thread at a time; different handles are independent. The library
 * raises no signals (SIGPIPE is suppressed).
 *
 * The library starts no threads if the nodes have IP addresses. A host name is resolved on a short-lived
 * thread with all signals blocked, so that deadlines hold even if the name server is silent. Nothing waits
 * for that thread, so its code must stay loaded: dlclose leaves libwbcache.so in memory, and a plugin that
 * contains libwbcache.a must be linked with -z nodelete. */
#ifndef WBCACHE_H
#define WBCACHE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

#define WBCACHE_API __attribute__((visibility("default")))

/* Results of calls. The numbers are those of the protocol and never change. */
enum wbcache_result_code {
    WBCACHE_OK = 0,
    WBCACHE_NOT_FOUND = 1,      /* get: no such key */
    WBCACHE_NOT_LEADER = 2,     /* handled by the library; returned only if the deadline passes meanwhile */
    WBCACHE_UNAVAILABLE = 3,    /* no leader could be reached by the deadline; nothing was done */
    WBCACHE_UNKNOWN = 4,        /* the write may or may not have happened */
    WBCACHE_TIMEOUT = 5,        /* the deadline passed; if the call was a write, nothing was done */
    WBCACHE_OVERLOADED = 6,     /* too many unflushed writes, or no memory for clients; nothing was done */
    WBCACHE_INVALID = 7,        /* an argument is not valid */
    WBCACHE_TOO_BIG = 8,        /* a key, a value or a request exceeds a limit */
    WBCACHE_CROSS_GROUP = 9,    /* the keys of one request belong to different groups */
    WBCACHE_DATABASE_DOWN = 10, /* the key is not in memory, and the database cannot be reached */
    WBCACHE_HALTED = 11,        /* the group needs an operator */
    WBCACHE_SHUTTING_DOWN = 12, /* the node is stopping; nothing was done */
    WBCACHE_CLOSED = 13,
    WBCACHE_CORRUPT = 14, /* stored data is damaged */
    WBCACHE_IO = 15,
    WBCACHE_NOMEM = 16,
    WBCACHE_INTERNAL = 17,
    WBCACHE_AGAIN = 18,    /* pipelining: no reply yet, or too many pending calls */
    WBCACHE_NO_SPACE = 19, /* the node's disk is nearly full; nothing was done */
    /* The write is done and replicated, but was not in PostgreSQL by the deadline. Nothing is lost. */
    WBCACHE_NOT_FLUSHED = 20,
    WBCACHE_CONDITION_FAILED = 21, /* the condition does not hold; nothing was done */
    WBCACHE_NOT_A_NUMBER = 22,     /* incr: the value is not a 64-bit integer; nothing was done */
    WBCACHE_OUT_OF_RANGE = 23,     /* incr: the sum does not fit into 64 bits; nothing was done */
    WBCACHE_WRONG_TYPE = 24,       /* the operation is for another type of value; nothing was done */
    WBCACHE_SESSION_EXPIRED = 25,  /* handled by the library, which retries the write or returns UNKNOWN */
    WBCACHE_QUARANTINED = 26,      /* level FLUSHED: done and replicated, but PostgreSQL refuses the row */
    WBCACHE_NO_AUTH = 27,          /* the node wants a user and a password; nothing was done */
    WBCACHE_WRONG_PASSWORD = 28,   /* wrong password, or no such user; nothing was done */
    WBCACHE_NO_PERMISSION = 29,    /* the user lacks a right, or may not use a key; nothing was done */
    WBCACHE_TLS_REFUSED = 30,      /* a certificate is refused, or only one end wants TLS; nothing was done */
    WBCACHE_LOST = 31,             /* wbcache_wait: the write may be lost */
};

struct wbcache;

/* Zero the struct; a field that is 0 gets its default. */
struct wbcache_options {
    unsigned deadline_ms;        /* time limit of each call; default 5000 */
    unsigned connect_timeout_ms; /* time limit of one connection attempt; default 1000 */
    unsigned pipeline_max;       /* most pipelined calls pending at once; default 1024 */
    bool no_sessions;            /* do not retry a write whose answer is lost: it is UNKNOWN at once */
};

/* Open a handle, and connect to one node to learn about the cluster. @cluster is "HOST:PORT,HOST:PORT,...",
 * where HOST is a name, an IPv4 address, or an IPv6 address in brackets. If @cluster is NULL, the environment
 * variable WBCACHE_CLUSTER is used. @options may be NULL.
 *
 * *@out is set even on failure, so that you can call wbcache_errmsg, and must always be closed. It is NULL
 * only when there is no memory. */
WBCACHE_API int wbcache_open(
    struct wbcache **out, const char *cluster, const struct wbcache_options *options);

/* The login and TLS settings for wbcache_open_with. Each setter copies its text, and returns OK or NOMEM;
 * NULL unsets the setting. After a NOMEM, wbcache_open_with fails too, so you need not check each setter. But
 * do check wbcache_settings_create: wbcache_open_with takes NULL for "no settings". */
struct wbcache_settings;
WBCACHE_API struct wbcache_settings *wbcache_settings_create(void); /* NULL: no memory */
WBCACHE_API void wbcache_settings_destroy(struct wbcache_settings *settings);
/* A user's name has at most 64 bytes, a password at most 256. A password without a name logs in the user
 * "default". Settings that you leave unset come from the environment, also with wbcache_open: WBCACHE_USER,
 * and WBCACHE_PASSWORD or WBCACHE_PASSWORD_FILE. */
WBCACHE_API int wbcache_settings_set_user(struct wbcache_settings *settings, const char *user);
WBCACHE_API int wbcache_settings_set_password(struct wbcache_settings *settings, const char *password);
/* An alternative to the password: a file whose only line is the password. It is read when a handle is
 * opened. */
WBCACHE_API int wbcache_settings_set_password_file(struct wbcache_settings *settings, const char *path);
/* TLS (docs/operate/tls.md) is used if you turn it on here, or set any of the four TLS settings below. The
 * nodes' certificates are always verified. Settings that you leave unset come from the environment, also with
 * wbcache_open: WBCACHE_TLS=1, WBCACHE_TLS_CA, WBCACHE_TLS_CERT, WBCACHE_TLS_KEY, WBCACHE_TLS_SERVER_NAME. */
WBCACHE_API int wbcache_settings_set_tls(struct wbcache_settings *settings, bool on);
/* Paths of PEM files, which wbcache_open_with reads: the CAs to trust (default: the system's), this client's
 * certificate, and the certificate's key (default: in the certificate's file). */
WBCACHE_API int wbcache_settings_set_tls_ca(struct wbcache_settings *settings, const char *path);
WBCACHE_API int wbcache_settings_set_tls_certificate(struct wbcache_settings *settings, const char *path);
WBCACHE_API int wbcache_settings_set_tls_key(struct wbcache_settings *settings, const char *path);
/* The name that every node's certificate must have (default: the host of its address). */
WBCACHE_API int wbcache_settings_set_tls_server_name(struct wbcache_settings *settings, const char *name);
/* Like wbcache_open, with @settings, which may be NULL. You may destroy @settings as soon as this returns. */
WBCACHE_API int wbcache_open_with(struct wbcache **out, const char *cluster,
    const struct wbcache_options *options, const struct wbcache_settings *settings);

/* Free the handle; NULL is allowed. Pipelined calls whose replies were not received are dropped. */
WBCACHE_API void wbcache_close(struct wbcache *cache);
/* Set the time limit of later calls; 0 restores the default. */
WBCACHE_API void wbcache_set_deadline(struct wbcache *cache, unsigned deadline_ms);
/* Interrupt the handle, or end the interruption. While it is interrupted, running and new calls end as if
 * their deadline had passed; a write that was already sent is UNKNOWN.
 *
 * This is the only function that a signal handler may call. That works even while wbcache_open waits, because
 * wbcache_open sets *@out first. @cache may be NULL. */
WBCACHE_API void wbcache_set_interrupted(struct wbcache *cache, bool interrupted);

/* A message that describes the last error of this handle; valid until the next call on the handle. */
WBCACHE_API const char *wbcache_errmsg(const struct wbcache *cache);
/* The name ("OVERLOADED") and the general meaning of a result code. Never NULL. */
WBCACHE_API const char *wbcache_code_name(int code);
WBCACHE_API const char *wbcache_strerror(int code);

/* ---- Blocking calls. Each returns a result code, at the latest when its deadline passes. ---- */

/* Set @key to @value. *@version (may be NULL) gets the version of the write, which is higher than that of any
 * earlier write of this key. */
WBCACHE_API int wbcache_set(struct wbcache *cache, const void *key, size_t key_len, const void *value,
    size_t value_len, uint64_t *version);
/* Get the value of @key, or NOT_FOUND. On OK you must free() *@value. It is never NULL, and is followed by a
 * 0 byte that *@value_len does not count. @version may be NULL. */
WBCACHE_API int wbcache_get(struct wbcache *cache, const void *key, size_t key_len, void **value,
    size_t *value_len, uint64_t *version);
/* Delete @key. Returns OK even if it did not exist; *@existed (may be NULL) says whether it did. */
WBCACHE_API int wbcache_del(struct wbcache *cache, const void *key, size_t key_len, bool *existed);
WBCACHE_API int wbcache_exists(struct wbcache *cache, const void *key, size_t key_len, bool *exists);

struct wbcache_item {
    const void *key; /* owned by you */
    size_t key_len;
    /* For mset: your value, which is only read. For mget: the result, to free(); NULL unless `code` is OK. */
    void *value;
    size_t value_len;
    uint64_t version; /* mget: the version of the value; mset, mdel: that of the write */
    int code;         /* the result for this key; for mget it can be NOT_FOUND */
};
/* Read or write many keys. For mset, the keys of one group form one request, which is executed entirely or
 * not at all, and may have at most 4096 items and 16 MiB of keys and values. Requests to different groups run
 * in parallel and succeed or fail independently, so check each item's code. Returns OK if every code is OK or
 * NOT_FOUND, else the first other code. After a split, only keys with one hash tag still share a group. */
WBCACHE_API int wbcache_mget(struct wbcache *cache, struct wbcache_item *items, size_t n);
WBCACHE_API int wbcache_mset(struct wbcache *cache, struct wbcache_item *items, size_t n);

/* Delete many keys, with the rules of wbcache_mset. Sets each item's code and version; version 0 means that
 * the key did not exist. */
WBCACHE_API int wbcache_mdel(struct wbcache *cache, struct wbcache_item *items, size_t n);

/* Like wbcache_mset and wbcache_mdel, but wait until the writes are in PostgreSQL. An item whose code is
 * NOT_FLUSHED or QUARANTINED was written, too. All items of a group get QUARANTINED if PostgreSQL refuses one
 * of their rows; wbcache_key_status tells which. */
WBCACHE_API int wbcache_mset_flushed(struct wbcache *cache, struct wbcache_item *items, size_t n);
WBCACHE_API int wbcache_mdel_flushed(struct wbcache *cache, struct wbcache_item *items, size_t n);

/* Add @delta to the integer stored at @key; a missing key counts as 0. @sum and @version may be NULL. With
 * NOT_A_NUMBER and OUT_OF_RANGE, nothing was changed. */
WBCACHE_API int wbcache_incr(
    struct wbcache *cache, const void *key, size_t key_len, int64_t delta, int64_t *sum, uint64_t *version);

/* Wait until every write that the cluster acknowledged before this call is in PostgreSQL. Returns NOT_FLUSHED
 * if the deadline passes first; the writes are not lost, only not flushed yet. Earlier losses are not
 * reported here, but by wbcache_wait and the status. Neither function waits for quarantined writes. */
WBCACHE_API int wbcache_flush(struct wbcache *cache);
/* Wait until the writes of @group up to the log index @index are in PostgreSQL. Take both numbers from the
 * wbcache_result of a write. *@flushed_index (may be NULL) gets the index up to which the group is flushed,
 * also with NOT_FLUSHED; it is 0 if no node answered. Returns LOST if the write is older than a recovery of
 * the group, or than a loss of rows that no operator has acknowledged. */
WBCACHE_API int wbcache_wait(struct wbcache *cache, unsigned group, uint64_t index, uint64_t *flushed_index);

/* ---- All operations on one key, with all options ---- */

enum wbcache_op_kind {
    WBCACHE_OP_GET,
    WBCACHE_OP_EXISTS,
    WBCACHE_OP_INSPECT, /* type, length, expiry, version; not the value */
    WBCACHE_OP_SET,
    WBCACHE_OP_DEL,
    WBCACHE_OP_INCR,
    WBCACHE_OP_APPEND,
    WBCACHE_OP_EXPIRE, /* set the expiry; if the operation has none, remove the key's expiry */
    /* On hashes: see wbcache_do_fields. */
    WBCACHE_OP_HGET,
    WBCACHE_OP_HGETALL,
    WBCACHE_OP_HSET,
    WBCACHE_OP_HREPLACE,
    WBCACHE_OP_HDEL,
    WBCACHE_OP_HINCR,
    /* On counters and events of mapped tables: see wbcache_do_fields. */
    WBCACHE_OP_ADD,
    WBCACHE_OP_APPEND_ROW,
    /* On sets, sorted sets and lists: see there. */
    WBCACHE_OP_MEMBERS,
    WBCACHE_OP_SREPLACE,
    WBCACHE_OP_ZREPLACE,
    WBCACHE_OP_LREPLACE,
    WBCACHE_OP_PAGE,
    WBCACHE_OP_SADD,
    WBCACHE_OP_ZADD,
    WBCACHE_OP_RPUSH,
};
/* A write with a condition happens only if the condition holds; otherwise the result is CONDITION_FAILED. */
enum wbcache_condition {
    WBCACHE_IF_ANY,
    WBCACHE_IF_ABSENT,
    WBCACHE_IF_PRESENT,
    WBCACHE_IF_VERSION, /* the key's version is if_version; 0 means that the key does not exist */
};
/* The condition of WBCACHE_OP_EXPIRE, or an option of another write. */
enum wbcache_expire_if {
    WBCACHE_EXPIRE_ALWAYS,
    WBCACHE_EXPIRE_IF_NONE,  /* the key has no expiry */
    WBCACHE_EXPIRE_IF_ANY,   /* the key has an expiry */
    WBCACHE_EXPIRE_IF_LATER, /* the new expiry is later; a key without one counts as expiring last */
    WBCACHE_EXPIRE_IF_EARLIER,
    /* For set, hset and hreplace of a mapped row: if the write removes the expiry, or creates the row without
     * one, the expiry's column does not get its computed DEFAULT. Nodes before 0.6 ignore this. */
    WBCACHE_EXPIRE_NO_DEFAULT,
};
/* When a write is acknowledged: once a quorum of nodes has it on disk, or only once it is in PostgreSQL
 * too. */
enum wbcache_level { WBCACHE_REPLICATED, WBCACHE_FLUSHED };

/* An operation for wbcache_do and wbcache_send. Zero the struct, then set the fields that you need. */
struct wbcache_op {
    enum wbcache_op_kind kind;
    const void *key;
    size_t key_len;
    const void *value; /* set, append */
    size_t value_len;
    int64_t delta;                    /* incr; page: the cursor */
    enum wbcache_condition condition; /* set, del */
    uint64_t if_version;
    bool return_old;          /* set, del: the result has the previous value, if there was one */
    bool keep_expiry;         /* set: keep the key's expiry, which a set otherwise removes */
    uint64_t expire_after_ms; /* set, expire; 0: not given */
    uint64_t expire_at_ms;    /* since 1970, by the leader's clock; 0: not given */
    enum wbcache_expire_if expire_if;
    /* For writes only. With FLUSHED the result can be NOT_FLUSHED (the deadline passed first) or QUARANTINED
     * (PostgreSQL refuses the row); the write is done in both cases. */
    enum wbcache_level level;
    bool stale; /* reads: let any node answer, preferably a follower; the value may be out of date */
};

/* The result of an operation. */
struct wbcache_result {
    int code;
    /* Reads and CONDITION_FAILED: the key exists. Del and expire: the key existed. Add: see
     * wbcache_do_fields. Other writes: true. */
    bool found;
    const void *value; /* get, return_old: NULL if there is none; valid until the next call on this handle */
    size_t value_len;
    /* Reads and CONDITION_FAILED: the key's current version. Writes: the new version; 0 if nothing was
     * written. */
    uint64_t version;
    uint64_t index; /* writes: the log index, for wbcache_wait; 0 when nothing was written */
    unsigned group;
    int64_t number;         /* incr: the sum; page: the next cursor */
    const char *type;       /* inspect, members: "string", "hash", "set", "zset" or "list" */
    size_t length;          /* inspect, append: the length of the value */
    uint64_t expires_at_ms; /* inspect, expire: since 1970; 0: never */
    uint64_t ttl_ms;        /* inspect: the time until the expiry */
    uint64_t age_ms;        /* stale: how long ago the node last heard from its leader */
};
/* Execute @op. Returns the result's code, which for a get is NOT_FOUND when the key does not exist. @result
 * may be NULL. */
WBCACHE_API int wbcache_do(struct wbcache *cache, const struct wbcache_op *op, struct wbcache_result *result);

/* ---- Hashes ----
 *
 * A hash has one version and one expiry. One write has at most 1 MiB of names and values, or one field of
 * 16 MiB. Reading all of a hash above 16 MiB is TOO_BIG: use WBCACHE_OP_PAGE.
 *
 * Setting the first field creates the key, and deleting the last field deletes the key. These calls
 * return WRONG_TYPE if the key has another type, and INVALID if the node is too old to know hashes. @added,
 * @removed, @sum and @version may be NULL. */

struct wbcache_field {
    const void *name;
    size_t name_len;
    const void *value; /* ignored where only names are needed */
    size_t value_len;
};
/* Set @n fields atomically; other fields keep their values. *@added gets the number of new fields. */
WBCACHE_API int wbcache_hset(struct wbcache *cache, const void *key, size_t key_len,
    const struct wbcache_field *fields, size_t n, size_t *added, uint64_t *version);
/* Get one field, as wbcache_get does. NOT_FOUND: there is no such key, or no such field. */
WBCACHE_API int wbcache_hget(struct wbcache *cache, const void *key, size_t key_len, const void *name,
    size_t name_len, void **value, size_t *value_len, uint64_t *version);
/* Get all fields, in no particular order, or NOT_FOUND. On OK you must free() *@fields. That one allocation
 * also holds the names and values, each followed by a 0 byte. */
WBCACHE_API int wbcache_hgetall(struct wbcache *cache, const void *key, size_t key_len,
    struct wbcache_field **fields, size_t *n, uint64_t *version);
/* Delete @n fields. *@removed gets the number of those that existed. */
WBCACHE_API int wbcache_hdel(struct wbcache *cache, const void *key, size_t key_len,
    const struct wbcache_field *fields, size_t n, size_t *removed);
/* Add @delta to one field, as wbcache_incr does. */
WBCACHE_API int wbcache_hincr(struct wbcache *cache, const void *key, size_t key_len, const void *name,
    size_t name_len, int64_t delta, int64_t *sum, uint64_t *version);

/* wbcache_do with @n @fields:
 *
 *   kind       fields   result
 *   HGET       one      found and value of the field; version, expires_at_ms and ttl_ms of the key
 *   HGETALL    none     found, version and expiry of the key; read the value with wbcache_next_field
 *   HSET       some     number: how many fields are new
 *   HREPLACE   some     number: how many fields. They replace the whole value and its expiry, as a set does
 *   HDEL       some     number: how many fields existed. If none did, index is 0 and the version is unchanged
 *   HINCR      one      number: the sum with `delta`
 *   ADD        some     found: false if the row is known to be missing, and may not be created
 *   APPEND_ROW some     value: the event's id, also with NOT_FLUSHED and QUARANTINED
 *
 * A new mapped row may lack fields until PostgreSQL has filled in their DEFAULTs. HGETALL sets number to 1 if
 * the key is a mapped row whose absent fields are known to be NULL.
 *
 * In @op, reads may set `stale`, and writes `level`. The four writes of hashes may set a condition on the key
 * and, except for HDEL, an expiry. */
WBCACHE_API int wbcache_do_fields(struct wbcache *cache, const struct wbcache_op *op,
    const struct wbcache_field *fields, size_t n, struct wbcache_result *result);
/* Get the next field from the @result of an HGETALL; @field points into the result's value. Begin with *@at
 * set to 0. Returns false after the last field. */
WBCACHE_API bool wbcache_next_field(
    const struct wbcache_result *result, size_t *at, struct wbcache_field *field);

/* ---- Sets, sorted sets and lists ----
 *
 * The library reads, replaces and extends them, with wbcache_do_fields; the Redis port has the other
 * commands. Each member is the name of a field. The field's value is the score in a sorted set, and is
 * otherwise ignored. The size is limited as for a hash.
 *
 *   kind       fields   result
 *   MEMBERS    none     like HGETALL, and the type. Sorted sets and lists come in their order
 *   SREPLACE   some     like HREPLACE, for a set. A member that is given twice counts once
 *   ZREPLACE   some     ... for a sorted set, in any order. A member's last score counts; NaN is INVALID
 *   LREPLACE   some     ... for a list
 *   SADD, ZADD some     like HSET, for a set or a sorted set
 *   RPUSH      some     ... for a list, which gets the items at its end
 *   PAGE       none     like MEMBERS, but only some members, or none; also of a hash. A list comes whole
 *
 * To read a value of any size, begin with `delta` 0, and repeat PAGE with the result's number as `delta`
 * until that is 0. A member that is there from the first page to the last is returned exactly once. If the
 * result's `length` differs from that of the first page, the value may have been replaced: begin again.
 *
 * They return INVALID if the node is too old, or for a mapped collection; the writes also below feature
 * level 5. */

enum { WBCACHE_SCORE_BYTES = 8 };
/* Write @score into @value, which becomes the value of a field for ZREPLACE. */
WBCACHE_API void wbcache_encode_score(double score, unsigned char value[WBCACHE_SCORE_BYTES]);
/* The score of a @member that MEMBERS has returned; 0 in a set or a list. */
WBCACHE_API double wbcache_field_score(const struct wbcache_field *member);

/* ---- Counters and events of mapped tables (docs/guides/counters.md, docs/guides/events.md) ----
 *
 * An acknowledged call reaches PostgreSQL exactly once, however often the library has sent it. If you repeat
 * a call yourself after UNKNOWN, it may count twice. Values are the texts of their columns. The calls return
 * INVALID if the key's mapping does not allow the write, or if the node is too old. To wait for PostgreSQL,
 * use wbcache_do_fields; to pipeline, use wbcache_send_fields. */

/* Write @fields to the row @key of any mapping, atomically. The value for a field of `adds` is a decimal
 * number, such as "1" or "-0.25", which is rounded as the column rounds, and added. Other fields are set, as
 * far as `highest`, `lowest` and `once` allow. A missing row is inserted if the mapping creates rows; a row
 * that is marked as deleted stays as it is. The row is not read, unless its mapping has `expires`, so the
 * call works while PostgreSQL is away. But the key of a member, such as "{cart:7}:apple", needs its
 * collection loaded. @version may be NULL. */
WBCACHE_API int wbcache_add(struct wbcache *cache, const void *key, size_t key_len,
    const struct wbcache_field *fields, size_t n, uint64_t *version);

enum { WBCACHE_EVENT_ID_BYTES = 42 };
/* Append one row with @n @fields to the table of the stream @key, whose mapping has `appends`. The values
 * have at most 1 MiB together. @id is NULL, or has room for WBCACHE_EVENT_ID_BYTES and gets the event's id,
 * such as "1798236000123-4000001", with a 0 byte. */
WBCACHE_API int wbcache_append_row(struct wbcache *cache, const void *key, size_t key_len,
    const struct wbcache_field *fields, size_t n, char *id);

/* ---- Scanning keys ---- */

struct wbcache_key {
    const void *key;
    size_t key_len;
};
/* To begin, zero it and set prefix, count and stale as needed. */
struct wbcache_scan {
    const void *prefix; /* owned by the caller; NULL: all keys */
    size_t prefix_len;
    unsigned count; /* keys to examine in one step; 0: 1000 */
    bool stale;     /* any node may answer */
    /* the result of a step: owned by the library, valid until the next call on this handle */
    const struct wbcache_key *keys;
    size_t n;
    bool done; /* there is no next step */
    /* used by the library */
    unsigned group;
    uint64_t cursor;
    unsigned node;
};
/* Execute one step of a scan over the keys in memory; repeat until @scan->done. A step may return no keys
 * although more follow. A key that is in memory from the first step to the last is returned at least once,
 * and may be returned twice. The scan of a group starts over, and repeats keys, if the group's leader changes
 * or, with `stale`, if the node that was asked is lost. A split repeats the keys of its group, too. */
WBCACHE_API int wbcache_scan(struct wbcache *cache, struct wbcache_scan *scan);
/* Like wbcache_scan, but includes the keys that are only in PostgreSQL. A key that exists from the first step
 * to the last is returned. It is returned twice only if it is written during the scan or just before, or if
 * its group starts over or splits. While PostgreSQL is unreachable, a step returns DATABASE_DOWN and can be
 * repeated. Do not mix the two functions in one scan. */
WBCACHE_API int wbcache_scan_all(struct wbcache *cache, struct wbcache_scan *scan);

/* ---- Pipelined calls: many at the same time on one handle, from one thread ---- */

/* The result of a pipelined call. */
struct wbcache_reply {
    void *tag; /* as given when the call was sent */
    struct wbcache_result result;
};
/* Send a call without waiting for its result. Keys, values and fields are copied. The call has the handle's
 * deadline, and is redirected and retried like a blocking one. The library does not reorder calls on the
 * same key unless one of them had to be retried. OK: wbcache_receive will return one reply with @tag.
 * AGAIN: pipeline_max calls are pending; receive replies first. */
WBCACHE_API int wbcache_send_set(
    struct wbcache *cache, const void *key, size_t key_len, const void *value, size_t value_len, void *tag);
WBCACHE_API int wbcache_send_get(struct wbcache *cache, const void *key, size_t key_len, void *tag);
WBCACHE_API int wbcache_send_del(struct wbcache *cache, const void *key, size_t key_len, void *tag);
WBCACHE_API int wbcache_send(struct wbcache *cache, const struct wbcache_op *op, void *tag);
WBCACHE_API int wbcache_send_fields(struct wbcache *cache, const struct wbcache_op *op,
    const struct wbcache_field *fields, size_t n, void *tag);
/* Receive one reply. Waits at most @wait_ms; with 0 it only sends queued calls and checks for a reply.
 * AGAIN: there is no reply yet, or no call is pending. */
WBCACHE_API int wbcache_receive(struct wbcache *cache, struct wbcache_reply *reply, unsigned wait_ms);
/* How many calls were sent whose replies are not received yet. */
WBCACHE_API size_t wbcache_pending(const struct wbcache *cache);

/* ---- The state of the cluster ---- */

/* Find the slot and the group of a key. */
WBCACHE_API int wbcache_locate(
    struct wbcache *cache, const void *key, size_t key_len, unsigned *slot, unsigned *group);
/* How many groups the cluster has: they are numbered from 0. The number rises when groups split. A loop over
 * the groups still misses nothing: wbcache_flush_control, wbcache_acknowledge_loss and wbcache_verify_step
 * include all groups that have split off from the named one since this call, or else since wbcache_open. */
WBCACHE_API int wbcache_group_count(struct wbcache *cache, unsigned *count);

/* How a group flushes. A field has a meaning only if its has_... flag is true. */
struct wbcache_flush_settings {
    bool has_paused, has_rows_per_second, has_batch_rows, has_batch_bytes, has_age_ms;
    bool paused;
    uint32_t rows_per_second; /* 0: no limit */
    uint32_t batch_rows;      /* the most rows in one transaction */
    uint64_t batch_bytes;
    uint32_t age_ms; /* how long a write may wait so that later writes can share its transaction */
};

/* One replica of a group. The fields are explained at GroupStatus in proto/client.proto. */
struct wbcache_group_status {
    uint32_t group;
    const char *role;
    bool ready;
    uint64_t leader_id, term, last_index, commit_index, applied_index, flushed_index, last_batch;
    uint64_t dirty_entries, dirty_bytes, oldest_dirty_ms, batches_in_flight, entries, bytes;
    const char *flush_state;
    const char *flush_error; /* "" when none */
    uint64_t rows_flushed, batches_flushed, writes_applied, loads, state_hash, epoch, hits, misses,
        flush_failures, fenced;
    uint64_t evicted, expired, expiring, sessions, session_results, session_bytes, contact_age_ms;
    /* The kind of flush_error: outage, transient, row, fenced, predecessor or halt; "": no error. The
     * SQLSTATE is PostgreSQL's; "" when the connection itself failed. */
    const char *flush_error_class;
    const char *flush_error_sqlstate;
    uint64_t flush_error_ms; /* how long the error has lasted */
    uint64_t quarantined;    /* rows that PostgreSQL refuses */
    /* flushed keys that are kept in memory, in case PostgreSQL is restored to an earlier state */
    uint64_t retained, retained_bytes, retained_batches;
    bool recovering;  /* PostgreSQL was restored, and retained keys are being written again */
    uint64_t rewinds; /* how often PostgreSQL was restored */
    /* Rows lost in a restore because they were no longer retained; see wbcache_acknowledge_loss. */
    uint64_t lost;
    uint64_t lost_ms; /* time since that loss */
    /* The settings in force. All has_... flags are false if the node did not report them. */
    struct wbcache_flush_settings settings;
    /* Every write that was acknowledged before this time is in PostgreSQL, unless it is in quarantine. In
     * milliseconds since 1970, by PostgreSQL's clock; 0 if not known yet. */
    uint64_t fresh_as_of_ms;
    bool watched; /* the group is notified of changes that others make in PostgreSQL (wb.watch) */
};
struct wbcache_node_status {
    uint64_t node_id; /* 0 when the node could not be asked and its id is not known */
    const char *client_address;
    const char *peer_address; /* "" when not known */
    int code;                 /* OK when the node answered; only then the following fields are set */
    const char *version;
    uint64_t uptime_ms, connections, memory_bytes, requests, cache_bytes, memory_max_bytes;
    const char *cluster_id; /* hex, "" when not known yet */
    uint32_t group_count;
    /* Indexed by the group's number. After `wbclient scale` a node holds only some groups. The others have
     * the role "unavailable", and zeros for all numbers: see also wbcache_group_details.held. */
    const struct wbcache_group_status *groups;
    size_t n_groups;
    uint32_t database_connections; /* the most connections that the node uses for flushing; 0: not reported */
    uint32_t database_connections_used;
};
struct wbcache_status {
    const struct wbcache_node_status *nodes;
    size_t n_nodes;
};
/* Ask every known node. OK when at least one answered. Free *@out with wbcache_status_free,
 * also after a failure. */
WBCACHE_API int wbcache_status(struct wbcache *cache, struct wbcache_status **out);
WBCACHE_API void wbcache_status_free(struct wbcache_status *status);

/* Details of a status: wbcache_upgrade_status, wbcache_node_details and wbcache_group_details. Never allocate
 * these structs yourself, because later versions add fields at their ends. Texts are never NULL. A node that
 * is too old for feature levels is reported as a voter at level 1. */
struct wbcache_upgrade_status {
    const char *state;        /* current, held, blocked, waiting, migrating or rising */
    const char *detail;       /* a sentence: what the upgrade waits for, and what to do */
    bool held;                /* an operator keeps the level from rising: see wbcache_upgrade_control */
    uint32_t schema_version;  /* of the database; 0: not known */
    const char *schema_error; /* why the last migration failed; "" when none */
};
struct wbcache_texts {
    const char *const *texts;
    size_t n;
};
struct wbcache_node_details {
    uint32_t level_min, level_max;                /* the feature levels that the node can run */
    const struct wbcache_upgrade_status *upgrade; /* from the leader of group 0; else NULL */
    uint64_t folder_id;          /* the random id of the node's data folder; 0: not reported */
    const char *standing;        /* "voter"; or "new" or "catching-up", which may not vote */
    const char *standing_detail; /* an explanation, if the node has no vote or majority_emptied is set */
    bool majority_emptied;       /* so many nodes have lost their data that no leader can be elected */
    bool tables_watched;         /* the node is notified of changes that others make in mapped tables */
    bool unprotected;            /* the node listens beyond loopback, and needs no password */
    const char *tls_mode, *tls_client_certificates; /* off, optional or required */
    uint64_t certificate_expires_at_ms;             /* since 1970; 0: the node has no certificate */
    bool certificate_expires_soon;                  /* also true if it has expired */
    uint32_t tls_connections, plain_connections;    /* on all ports but the peer port */
    uint64_t members_version;                       /* the version of the node's list of nodes */
    const void *encoded;                            /* the whole answer: a StatusReply of client.proto */
    size_t encoded_len;
    /* Clients of the last ten minutes that scaling would break: those with an old copy of this library, and
     * those that ran a transaction over several slots. */
    struct wbcache_texts old_clients, cross_slot_clients;
    uint32_t database_max_connections; /* how many connections PostgreSQL allows; 0: not known */
    uint32_t groups_held;              /* how many groups the node has a replica of */
};
struct wbcache_node_ids {
    const uint64_t *ids;
    size_t n;
};
struct wbcache_group_details {
    uint32_t level;         /* the feature level at applied_index */
    uint64_t checked_index; /* log index of the last comparison with the leader's state; 0: none yet */
    uint64_t differs_from;  /* that leader's node id, if the states differed; else 0 */
    /* The group's Raft configuration in this replica's log. A standby receives the log but has no vote. Older
     * nodes report both lists as empty. */
    struct wbcache_node_ids voters, standbys;
    bool changing; /* this configuration is not known to be committed yet */
    /* The following fields are reported by the leader only. */
    struct wbcache_node_ids silent; /* nodes that do not answer the leader */
    /* Why the voters do not match the list of nodes yet, such as "silent" or "behind"; else "". */
    const char *change_waits_for;
    uint64_t change_node; /* the node that change_waits_for is about, or 0 */
    uint64_t set_aside;   /* dirty keys that wait, mostly because others have locked their rows */
    /* For how long flushed rows are to be retained, and how much of that time fits into the retention's bytes
     * at the present rate of writes. Older nodes report both as 0. */
    uint64_t retention_ms, retention_covers_ms;
    uint64_t key_filter;         /* 1: the node knows new keys of the group without asking PostgreSQL */
    const char *split_waits_for; /* from the leader: a sentence that says why it cannot split; else "" */
    bool held;               /* false: the node has no replica of the group, and the other fields are empty */
    uint64_t clock_ahead_ms; /* how far the group's time is ahead of most nodes' clocks; 0 up to 5 s */
    /* Rows that the `discards` of mappings have given up, since the group began. */
    uint64_t discarded_orphans, discarded_duplicates;
    uint64_t quarantined_to_discard; /* those of wbcache_group_status.quarantined that wait for that */
    uint64_t writes_per_100_rows;    /* from the leader, of the last seconds; 0: there were no rows */
    /* The ids of WB.ONCE that are remembered, their memory, for how long they are to be remembered, and how
     * much of that time fits into their memory. Older nodes report all as 0. */
    uint64_t write_ids, write_id_bytes, write_id_ms, write_id_covers_ms;
    /* The writes that the node has accepted as the leader. Unlike writes_applied, it counts each of several
     * writes of a key that share a log entry. Older nodes report 0. */
    uint64_t table_writes;
};
/* Get the details of status->nodes[@node], or of that node's groups[@group]. Returns NULL if there is no such
 * element, or the node did not answer. @status must be the pointer that wbcache_status gave, and owns the
 * result. */
WBCACHE_API const struct wbcache_node_details *wbcache_node_details(
    const struct wbcache_status *status, size_t node);
WBCACHE_API const struct wbcache_group_details *wbcache_group_details(
    const struct wbcache_status *status, size_t node, size_t group);

/* A node in the cluster's list (docs/operate/nodes.md). Later versions may add fields at the end. */
struct wbcache_member {
    uint64_t id;
    const char *state;                                         /* joining, up, drained or leaving */
    bool voter;                                                /* it should vote in the groups it holds */
    const char *peer_address, *client_address, *redis_address; /* the last may be "" */
    const char *zone; /* as it was given, or the host of peer_address */
};
/* Get member number @i, in the order of ids, from the newest list of nodes in @status. @status owns the
 * result. Returns NULL after the last member; older nodes report no members. */
WBCACHE_API const struct wbcache_member *wbcache_member(const struct wbcache_status *status, size_t i);
/* The version of that list. 0 means that the nodes have never been changed, and are those of the
 * configuration file. */
WBCACHE_API uint64_t wbcache_members_version(const struct wbcache_status *status);
/* That list as the protobuf message wbmembers.Members (proto/members.proto); *@len is 0 if there is none. */
WBCACHE_API const void *wbcache_members_encoded(const struct wbcache_status *status, size_t *len);

/* Which nodes hold which groups (docs/operate/scaling.md). Later versions may add fields at the ends. */
struct wbcache_placement {
    uint32_t replicas;                               /* the voters of each group */
    uint32_t groups_at_birth, groups, groups_wanted; /* `groups` lags behind a split for a moment */
    bool splitting;                                  /* the next split has been asked for */
    bool paused;                                     /* see wbcache_scale_pause */
};
struct wbcache_group_nodes {
    struct wbcache_node_ids voters; /* the nodes that should vote; the first should lead */
    struct wbcache_node_ids leaving;
    bool moving; /* the group's configuration may still differ from `voters` */
};
/* The placement in the newest list of nodes in @status, which owns the results. Both return NULL if the
 * cluster was never scaled, so that each node holds every group; the second also for an unknown @group. */
WBCACHE_API const struct wbcache_placement *wbcache_placement(const struct wbcache_status *status);
WBCACHE_API const struct wbcache_group_nodes *wbcache_group_nodes(
    const struct wbcache_status *status, unsigned group);

/* The mappings of keys to tables (docs/guides/tables.md). Later versions may add fields at the end. */
struct wbcache_maps {
    uint64_t generation; /* rises with each wb.map and wb.unmap; 0: there was none */
    const char *schema;  /* the nodes' SQL schema; "" if they are too old to map tables */
    const void *encoded; /* the protobuf message wbmap.Maps (proto/maps.proto), unless generation is 0 */
    size_t encoded_len;
};
/* The newest mappings that a node in @status has replicated. Never NULL; @status owns the result. */
WBCACHE_API const struct wbcache_maps *wbcache_maps(const struct wbcache_status *status);

/* ---- For operators: the state of a key, rows that PostgreSQL refuses, settings of the flush ----
 *
 * Each call is sent to the leader of its group. Pointers in the results are owned by the library, and valid
 * until the next call on this handle. */

/* A row that PostgreSQL refuses, and that is therefore in quarantine. Reads of the key still return its
 * newest value. */
struct wbcache_quarantined {
    unsigned group;
    const void *key;
    size_t key_len;
    uint64_t version;         /* of the newest value */
    uint64_t refused_version; /* of the refused value; below `version` if the key was written since */
    const char *sqlstate;
    const char *message; /* PostgreSQL's */
    uint32_t attempts;
    uint64_t since_ms;    /* age of its oldest write that PostgreSQL does not have */
    uint64_t refused_ms;  /* time since the last attempt */
    uint64_t retry_in_ms; /* time until the next attempt */
    bool deleted;         /* the refused write is a delete */
    size_t length;        /* of the value */
    const void *value;    /* NULL unless asked for */
    size_t value_len;
};

/* Whether a key is in PostgreSQL yet. */
struct wbcache_key_state {
    unsigned group;
    bool in_memory; /* if false, only `group` is set, and PostgreSQL has the current value */
    bool present;   /* false: deleted, or known to be absent */
    uint64_t version;
    size_t length;
    /* Log index of the oldest write that PostgreSQL does not have; 0: the key is clean. */
    uint64_t dirty_index;
    uint64_t dirty_ms;  /* age of that write */
    uint64_t in_flight; /* the id of the batch that is writing the key now; 0: none */
    bool queued;        /* the newest value waits for a batch */
    const struct wbcache_quarantined *quarantined; /* or NULL */
    /* The id of the batch that last wrote the key; 0 unless the key is still retained. */
    uint64_t flushed_in;
    bool evictable;         /* the key may be evicted at any time */
    uint64_t expires_at_ms; /* since 1970; 0: never */
};
WBCACHE_API int wbcache_key_status(
    struct wbcache *cache, const void *key, size_t key_len, struct wbcache_key_state *state);

/* To begin, zero it and set values and count as needed. */
struct wbcache_quarantine {
    bool values;    /* return the values as well; a step then has fewer rows */
    unsigned count; /* rows in a step; 0: 100 */
    /* the result of a step: rows of one group, the oldest first */
    const struct wbcache_quarantined *rows;
    size_t n;
    bool done;
    /* used by the library */
    unsigned group;
    uint64_t skip;
};
/* Execute one step of listing the rows in quarantine; repeat until @list->done. A row that is in quarantine
 * all the time is returned, twice only after a split. Nodes before 0.6 can miss rows that are retried. */
WBCACHE_API int wbcache_quarantine_list(struct wbcache *cache, struct wbcache_quarantine *list);
/* Get one row with its value. NOT_FOUND: the key is not in quarantine. */
WBCACHE_API int wbcache_quarantine_get(
    struct wbcache *cache, const void *key, size_t key_len, struct wbcache_quarantined *row);
/* What waits to be added to the counters of @row, which the last call on @cache has returned: a list of
 * fields, each with a counter's name and its sum in decimal. *@len is 0 if nothing waits. To read the list,
 * make it the value of a wbcache_result for wbcache_next_field. It is valid as long as @row. */
WBCACHE_API const void *wbcache_quarantined_sums(
    const struct wbcache *cache, const struct wbcache_quarantined *row, size_t *len);
/* Likewise, the bounds that wait for columns of @row, and hold after the sums are added. A column is raised
 * to its lower bound, which comes from `highest` or `nonnegative`. With @upper, get those of `lowest`. */
WBCACHE_API const void *wbcache_quarantined_bounds(
    const struct wbcache *cache, const struct wbcache_quarantined *row, bool upper, size_t *len);
/* Is such a @row an orphan or a duplicate that the `discards` of its mapping give up, if it stays refused? */
WBCACHE_API bool wbcache_quarantined_to_discard(
    const struct wbcache *cache, const struct wbcache_quarantined *row);
/* The type of the value of such a @row, as in wbcache_result. NULL for a delete, or from an older node.
 * With a type like "large hash", the row's value only describes where the members are. */
WBCACHE_API const char *wbcache_quarantined_type(
    const struct wbcache *cache, const struct wbcache_quarantined *row);
/* Write these keys to PostgreSQL again at the next opportunity; with @n 0, all keys in quarantine. Does not
 * wait for the result. *@count (may be NULL) gets how many of the keys are in quarantine. Without this call
 * the rows are retried too, but with growing pauses. */
WBCACHE_API int wbcache_quarantine_retry(
    struct wbcache *cache, const struct wbcache_key *keys, size_t n, uint64_t *count);
/* Discard the refused writes of these keys, so that each key has the value from PostgreSQL again. *@count
 * (may be NULL) gets how many keys were discarded. Keys that are not in quarantine, or are being retried just
 * now, are skipped. With UNKNOWN, more keys than *@count may have been discarded. */
WBCACHE_API int wbcache_quarantine_drop(
    struct wbcache *cache, const struct wbcache_key *keys, size_t n, uint64_t *count);
/* Like wbcache_quarantine_drop for rows of mapped tables, but discards only the change of @field. The row's
 * other changes are retried at once. Keys without a change of @field are not counted. Returns INVALID until
 * the cluster has feature level 5. */
WBCACHE_API int wbcache_quarantine_drop_field(struct wbcache *cache, const struct wbcache_key *keys, size_t n,
    const void *field, size_t field_len, uint64_t *count);
/* Let the next flush delete the records of wb.dropped that concern these keys, as `wbclient erase` does. Safe
 * to repeat. Returns INVALID until the cluster has feature level 8. */
WBCACHE_API int wbcache_erase_records(struct wbcache *cache, const struct wbcache_key *keys, size_t n);

struct wbcache_flush_state {
    struct wbcache_flush_settings settings; /* the settings in force, complete */
    struct wbcache_flush_settings set;      /* only the settings that operators have overridden */
};
/* Change how @group flushes; the change outlasts changes of the leader. With @reset, first return to the
 * configured settings and end a pause. Then apply @change, unless it is NULL. @state (may be NULL) gets the
 * resulting settings. */
WBCACHE_API int wbcache_flush_control(struct wbcache *cache, unsigned group,
    const struct wbcache_flush_settings *change, bool reset, struct wbcache_flush_state *state);
/* Acknowledge the rows that @group lost when PostgreSQL was restored to an earlier state, so that the status
 * no longer shows them. *@rows (may be NULL) gets their number. After UNKNOWN, the status shows whether it
 * was done. */
WBCACHE_API int wbcache_acknowledge_loss(struct wbcache *cache, unsigned group, uint64_t *rows);
/* Set how many connections to PostgreSQL the node @node_id uses for flushing; 0 stands for every node. The
 * setting lasts until the node restarts. */
WBCACHE_API int wbcache_database_connections(struct wbcache *cache, uint64_t node_id, unsigned connections);
/* Make the node @node_id (0: every node) count PostgreSQL's free connections. Does not wait: the node's
 * status has the result a moment later. `wbclient scale` uses this. */
WBCACHE_API int wbcache_probe_database(struct wbcache *cache, uint64_t node_id);
/* Let the cluster return to a PostgreSQL server that it has left, and leave the present one: read
 * docs/operate/backup.md. @server is the id in the flush's error. Does not wait for the flush, and is safe to
 * repeat. INVALID: the cluster has not left that server. */
WBCACHE_API int wbcache_use_server(struct wbcache *cache, const char *server);
/* With @hold, keep the cluster at its feature level, also under later leaders. Without @hold, let the level
 * rise, which begins at once if all nodes can run a higher one. Does not wait: see struct
 * wbcache_upgrade_status for the progress. After a failure the change may have been made; it is safe to
 * repeat the call. INVALID means that the leader of group 0 is too old. */
WBCACHE_API int wbcache_upgrade_control(struct wbcache *cache, bool hold);

enum wbcache_node_action {
    WBCACHE_NODE_ADD = 1,
    WBCACHE_NODE_DRAIN = 2,
    WBCACHE_NODE_UNDRAIN = 3,
    WBCACHE_NODE_REMOVE = 4,
    WBCACHE_NODE_REPLACE = 5,
    WBCACHE_NODE_MOVE = 6,
};
struct wbcache_node_change {
    enum wbcache_node_action action;
    uint64_t id;
    uint64_t new_id; /* REPLACE */
    /* For ADD, REPLACE and MOVE: HOST:PORT, or NULL to keep the address of node `id`. */
    const char *peer_address, *client_address, *redis_address;
};
/* Change the list of nodes. Does not wait until the groups have changed their voters. *@version (may be NULL)
 * gets the version of a list that contains the change. INVALID means that the change is refused;
 * wbcache_errmsg says why. After another failure the change may have been made; it is safe to repeat the
 * call. */
WBCACHE_API int wbcache_change_node(
    struct wbcache *cache, const struct wbcache_node_change *change, uint64_t *version);
/* Like wbcache_change_node, and give the node a @zone, for ADD, REPLACE and MOVE. NULL: as without a zone. */
WBCACHE_API int wbcache_change_node_in_zone(
    struct wbcache *cache, const struct wbcache_node_change *change, const char *zone, uint64_t *version);
/* Ask for @groups groups on @replicas nodes each; 0 leaves a number as it is. This cannot be undone: read
 * docs/operate/scaling.md. Unlike `wbclient scale`, it does not look for clients that it breaks. Does not
 * wait; results are as for wbcache_change_node. */
WBCACHE_API int wbcache_scale(struct wbcache *cache, unsigned groups, unsigned replicas, uint64_t *version);
/* Like wbcache_scale, but the split of a cluster's only group waits while any node has seen a transaction
 * over several slots in the last ten minutes. A call of wbcache_scale with @groups ends that waiting. Below
 * feature level 6 the two functions are the same. */
WBCACHE_API int wbcache_scale_guarded(
    struct wbcache *cache, unsigned groups, unsigned replicas, uint64_t *version);
/* Stop splits, and moves that only balance the nodes, or let them go on. */
WBCACHE_API int wbcache_scale_pause(struct wbcache *cache, bool paused, uint64_t *version);

/* A group without a majority. */
struct wbcache_recovered_group {
    uint32_t group;
    uint64_t survivor_id;    /* the node with the best log; 0: no node has one */
    bool keeps_log;          /* false: the group begins with what PostgreSQL has */
    bool may_lack_split;     /* if the log proves to lack a split of the group, it is not kept after all */
    bool is_behind;          /* of the log, only the keys are kept that PostgreSQL is known to lack */
    uint64_t fresh_as_of_ms; /* PostgreSQL has the writes that were acknowledged before; 0: not known */
};
/* List the groups that have no majority without the @n_lost nodes @lost. With @accept_loss, also remove these
 * nodes for ever, and give those groups a new start, which can lose acknowledged writes: read
 * docs/operate/recovery.md. Does not wait; *@version and results are as for wbcache_change_node. A node first
 * watches PostgreSQL for about 6 s: allow for that in the deadline.
 * *@groups is valid until the next call on the handle. If the result is an error and *@n_groups is not 0, the
 * loss may have been accepted. */
WBCACHE_API int wbcache_recover(struct wbcache *cache, const uint64_t *lost, size_t n_lost, bool accept_loss,
    const struct wbcache_recovered_group **groups, size_t *n_groups, uint64_t *version);

/* The cluster that a database belongs to. */
struct wbcache_owner {
    unsigned char cluster_id[16];
    bool is_ours; /* it is the cluster that was asked; the other members are then 0 */
    uint32_t groups;
    uint64_t fresh_as_of_ms; /* PostgreSQL has the writes that were acknowledged before; 0: not known */
    uint64_t quarantined;    /* keys in wb.quarantine, which a takeover empties */
};
/* Ask nodes that have started with empty data folders whose database they have found. If @cluster_id (16
 * bytes, or NULL) is that owner's, they take the database over, and the owner can never write to it again:
 * read docs/operate/recovery.md. Does not wait: repeat the call until owner->is_ours. WBCACHE_INVALID if the
 * owner still writes. A node first watches PostgreSQL for about 6 s: allow for that in the deadline. */
WBCACHE_API int wbcache_begin_again(
    struct wbcache *cache, const unsigned char *cluster_id, struct wbcache_owner *owner);

enum wbcache_difference_kind {
    WBCACHE_MISSING = 1,    /* there is no row */
    WBCACHE_OLDER = 2,      /* the row has an older version than memory */
    WBCACHE_CHANGED = 3,    /* the row has another value or expiry, or a version that is not the cluster's */
    WBCACHE_UNEXPECTED = 4, /* there is a row, but memory knows that the key does not exist */
};
struct wbcache_difference {
    enum wbcache_difference_kind kind;
    unsigned group;
    const void *key;
    size_t key_len;
    uint64_t version;     /* in memory; 0: none */
    uint64_t row_version; /* 0: none */
};
/* To begin, zero it and set the first fields as needed. */
struct wbcache_verify {
    const void *prefix; /* owned by the caller; NULL: all keys */
    size_t prefix_len;
    unsigned count;  /* keys to examine in one step; 0: 1000 */
    uint32_t one_in; /* compare one key in this many, chosen by its hash; 0: every key */
    bool one_group;  /* compare only `group` */
    unsigned group;  /* set this only with one_group; otherwise the library advances it */
    /* the result of a step */
    const struct wbcache_difference *differences;
    size_t n;
    uint64_t looked;   /* keys that were examined */
    uint64_t compared; /* examined keys that were compared with their rows */
    uint64_t dirty;    /* examined keys that were skipped because they are dirty */
    unsigned of_group; /* the group of this step */
    bool anew;         /* the next step begins this group again, because its leader has changed */
    bool done;         /* there is no next step */
    /* used by the library */
    uint64_t cursor;
};
/* Execute one step of comparing clean keys in memory with their rows in PostgreSQL; repeat until
 * @verify->done. A key that is dirty, or is written meanwhile, is never reported. Returns DATABASE_DOWN if
 * PostgreSQL cannot be reached. */
WBCACHE_API int wbcache_verify_step(struct wbcache *cache, struct wbcache_verify *verify);
/* Execute all steps, and call @on_step (may be NULL) after each. The callback may use @cache, but that frees
 * the step's differences. If the callback returns anything but OK, the comparison ends with that result.
 * Afterwards looked, compared and dirty are the totals; steps that were repeated after a change of leaders
 * count only once. */
WBCACHE_API int wbcache_verify_all(struct wbcache *cache, struct wbcache_verify *verify,
    int (*on_step)(void *data, const struct wbcache_verify *step), void *data);
/* Is differences[@i] a row of a mapped table? Call this right after the step, before any other call on
 * @cache. For such a row the copy in memory may be the outdated side, and writing it again would undo what
 * the application did in PostgreSQL. */
WBCACHE_API bool wbcache_difference_is_mapped(const struct wbcache *cache, size_t i);

struct wbcache_key_version {
    const void *key;
    size_t key_len;
    uint64_t version; /* in memory; 0: memory knows that the key does not exist */
};
/* Remove clean copies of these keys from the memory of every node, so that the next read asks PostgreSQL. A
 * key that is dirty, or has another version, is not removed. */
WBCACHE_API int wbcache_forget(struct wbcache *cache, const struct wbcache_key_version *keys, size_t n);
/* Like wbcache_forget for one key, whatever its version. *@forgotten (may be NULL) is false if the key stays
 * because it is dirty. */
WBCACHE_API int wbcache_forget_key(struct wbcache *cache, const void *key, size_t key_len, bool *forgotten);

#ifdef __cplusplus
}
#endif

#endif
