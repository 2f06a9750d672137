/* The settings of one connection of the Redis port: its protocol, its names, and the transaction that it is
 * queueing. Pure. */
#ifndef WB_NODE_REDIS_CLIENT_H
#define WB_NODE_REDIS_CLIENT_H

#include <stdbool.h>
#include <stdint.h>

#include "node/redis_port/commands/local/cluster_view.h"
#include "proto/base/arena.h"
#include "proto/base/bytes.h"
#include "proto/limits.h"
#include "proto/login.h"

struct redis_command;

enum redis_reply_mode { REDIS_REPLY_ON, REDIS_REPLY_OFF };

/* The limits for one connection. */
enum {
    REDIS_MULTI_BYTES_MAX = 32 * 1024 * 1024, /* of multi_arena */
    REDIS_MULTI_COMMANDS_MAX = 2 * LIMIT_TRANSACTION_KEYS,
    REDIS_WATCHED_MAX = 1024,
    REDIS_SUBSCRIPTIONS_MAX = 32,
    REDIS_SUBSCRIPTION_BYTES_MAX = 62,
};

/* WB.ONCE and its id are taken off the front of a command's arguments. They stay before them in memory. */
enum { REDIS_ID_ARGS = 2 };

/* A command queued between MULTI and EXEC, in the client's multi_arena. */
struct redis_queued {
    const struct redis_command *command;
    struct bytes *args;
    uint32_t n;
    unsigned database; /* the client's database when the command was queued */
    bool has_id;       /* it came with WB.ONCE, and args[-1] is the id */
    size_t reply_at;   /* the offset of its reply within the reply of EXEC */
    struct redis_queued *next;
};

/* The memory of the arguments of @q. */
static inline size_t redis_queued_bytes(const struct redis_queued *q)
{
    size_t bytes = q->n * sizeof *q->args;
    for (uint32_t i = 0; i < q->n; i++) {
        bytes += q->args[i].len;
    }
    return bytes;
}

/* A watched key, with the version that WATCH has read. Lives in the client's watch_arena. */
struct redis_watched {
    struct bytes key;
    uint64_t version;
    struct redis_watched *next;
};

/* A channel of Sentinel, or a pattern that matches one. */
struct redis_subscription {
    bool is_pattern;
    uint8_t len;
    uint8_t name[REDIS_SUBSCRIPTION_BYTES_MAX];
};

struct redis_client {
    uint64_t id;
    struct login login;
    char peer[64], local[64];            /* HOST:PORT */
    unsigned protocol;                   /* 2 or 3 */
    char *name, *lib_name, *lib_version; /* owned; NULL: not set */
    bool plain;                          /* of the plain port, which looks like one server */
    unsigned database;                   /* chosen by SELECT; always 0 unless `plain` */
    uint32_t group;  /* if `plain`: the only group whose keys DBSIZE, SCAN, FLUSHDB and the like see */
    uint32_t groups; /* if `relayed`: the number of groups by which the front has chosen `group` */
    bool readonly;   /* after READONLY: followers answer its reads */
    bool asking;     /* after ASKING, for one command or transaction; has no effect */
    bool no_evict, no_touch; /* only shown by CLIENT INFO */
    enum redis_reply_mode reply_mode;
    bool skip_next;                   /* the last command was CLIENT REPLY SKIP */
    const struct redis_command *last; /* the last command, for CLIENT LIST; NULL: none yet */
    struct client_map map;
    bool relayed;      /* it stands for a `plain` client of a front, and has no socket */
    bool has_given_up; /* see redis_dispatcher_on_abandoned */
    /* MULTI */
    bool in_multi;
    bool multi_failed;     /* a command could not be queued, so EXEC will fail */
    bool multi_lists_keys; /* a queued command, such as KEYS, sees only the writes that are applied */
    struct arena multi_arena;
    struct redis_queued *queue, *queue_last;
    uint32_t queued;
    /* WATCH */
    struct arena watch_arena;
    struct redis_watched *watched;
    uint32_t watched_n;
    /* SUBSCRIBE */
    unsigned n_subscriptions;
    struct redis_subscription *subscriptions; /* owned */
};

struct redis_client *redis_client_create(uint64_t id, const char *peer, const char *local);
void redis_client_free(struct redis_client *client);
/* Replace one of the client's owned texts, such as its name. An empty @to unsets the text. */
void redis_client_set_text(char **text, struct bytes to);

/* MULTI. The client must not be in a transaction. */
void redis_client_begin_multi(struct redis_client *client);
/* Copy a command to the end of the queue. The client must be in a transaction. */
void redis_client_queue(
    struct redis_client *client, const struct redis_command *command, const struct bytes *args, uint32_t n);
/* If the client is in a transaction, make its EXEC fail. */
void redis_client_fail_multi(struct redis_client *client);
/* Leave the transaction, if there is one, and drop its queue. The watched keys stay. */
void redis_client_end_multi(struct redis_client *client);
/* Watch a copy of @key. If the key is watched already, its first version counts. */
void redis_client_watch(struct redis_client *client, struct bytes key, uint64_t version);
void redis_client_unwatch(struct redis_client *client);
/* Add a subscription, which must be new and within the limits. */
void redis_client_subscribe(struct redis_client *client, struct bytes name, bool is_pattern);
/* RESET: restore the settings of a new connection. The library's name and version stay. */
void redis_client_reset(struct redis_client *client);

#endif
