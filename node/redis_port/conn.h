/* The port's state for each connection: which of its commands are in progress, and why later commands must
 * wait. The settings that commands can see and change are in struct redis_client. */
#ifndef WB_NODE_REDIS_PORT_CONN_H
#define WB_NODE_REDIS_PORT_CONN_H

#include "node/redis_port/commands/client.h"
#include "node/redis_port/redis_port.h"
#include "proto/base/list.h"

struct redis_login;

/* What all connections share. */
struct redis_conns {
    const struct resp_server *servers[REDIS_LISTENERS]; /* they list the connections; NULL: not listening */
    uint64_t last_id;                                   /* of the newest client, of either server */
    bool resume;                                        /* at least one connection has `resume` set */
    size_t multi_bytes; /* the memory of all queued commands and watched keys */
};

/* The relayed commands of one connection for one group. relay/lane.h explains rounds. */
struct redis_flow {
    /* At the front. The counts leave out long legs. */
    struct list legs; /* of redis_leg.flow_link, oldest first */
    struct list link; /* in its lane, while legs are parked */
    uint32_t n, sent, parked;
    uint32_t answered;   /* legs of this round */
    uint32_t released;   /* the legs that were last released for a round; 0: none ever were */
    bool stopped;        /* the round has ended: no further leg is sent */
    bool deferred;       /* the back has ended it */
    uint64_t blocked_ms; /* when the client last had no room for a round */

    /* At the back. */
    uint64_t round;
    size_t round_bytes, reply_bytes; /* what the large replies of this round may take, and have taken */
};

/* A connection lives until its client has disconnected and all of its commands have ended. */
struct redis_conn {
    struct redis_conns *all;
    struct redis_client *client; /* owned */
    struct resp_conn *socket;    /* borrowed until `closed`; NULL for a relayed client */
    unsigned refs;               /* one while the socket is open, and one for each pending command or walk */
    bool closed;
    bool quitting;       /* the connection closes after an earlier reply, so later commands are not run */
    uint64_t group_conn; /* identifies the connection in requests to groups */

    /* Pending commands, as lists of redis_pending.conn_link, oldest first. */
    struct list pending;     /* all but WB.WAITFLUSH */
    struct list flush_waits; /* WB.WAITFLUSH, which no later command has to wait for */
    uint64_t last_run;       /* the highest redis_pending.sequence that has run at the leader, or may have */
    bool adds_keys;          /* one of its scripts has used a key that it has not declared */

    struct redis_flow **flows; /* of a plain client, by group; owned; see redis_conn_flow */
    uint32_t flows_n;

    /* At the front, instead of pending commands. */
    unsigned relays;                /* the relayed commands without a reply, except WB.WAITFLUSH */
    unsigned database_before_multi; /* SELECT inside MULTI takes effect for good only if EXEC runs */

    /* Reasons for later commands to wait. */
    struct redis_login *login; /* not NULL while a password is being checked */
    /* The number of pending commands that no later command may overtake: WB.FORGET, a long script without
     * keys, and an EXEC with local commands, which may read or change the connection's settings. */
    unsigned run_alone;
    unsigned jobs;         /* pending commands with scripts; the user must not change until they have run */
    unsigned order_class;  /* of the commands without a reply: see pipeline_order.h */
    uint64_t *unique_keys; /* likewise; may be NULL */
    bool is_retry;         /* the next command has had to wait */
    bool runs_alone;       /* at its first try, it had ORDER_ALONE */
    bool walking;          /* SCAN, KEYS or FLUSHDB is in progress */
    bool watching;         /* a WATCH has no reply yet */

    /* Held commands: the first command that must wait, and all that arrived after it. */
    struct list held; /* of the dispatcher's struct held_request */
    struct list link; /* in redis_dispatcher.held_conns while `held` is not empty */
    bool resume;      /* try the held commands again in the next turn */
    bool refused;     /* the server refused a command that arrived behind held commands */

    bool script_failed; /* the last long script failed */
    uint64_t
        served_ms; /* when a walk last ended, or a command succeeded: a held command's time starts then */
    uint64_t watch_epoch; /* rises whenever the watched keys are dropped */
    size_t multi_bytes;   /* this connection's share of redis_conns.multi_bytes */
};

/* The new connection has one reference. @peer and @local are HOST:PORT. */
struct redis_conn *redis_conn_create(
    struct redis_conns *all, uint64_t id, const char *peer, const char *local);
void redis_conn_unref(struct redis_conn *c);
/* The flow lives as long as @c. */
struct redis_flow *redis_conn_flow(struct redis_conn *c, uint32_t group);

/* Let the next turn try the held commands of @c again. Call this when a reason to wait has ended. */
void redis_conn_resume(struct redis_conn *c);
/* Close @c after the reply to @request, and run none of its later commands. A relayed command, which must
 * not have run, goes back to its front instead. */
void redis_conn_quit_after(struct redis_conn *c, struct resp_request *request);

/* Update redis_conns.multi_bytes after the queued commands or the watched keys of @c have changed. */
void redis_conn_update_multi_bytes(struct redis_conn *c);
/* Subtract the share of @c from redis_conns.multi_bytes, because the connection has closed. */
void redis_conn_release_multi_bytes(struct redis_conn *c);

/* Renumber the nodes in each client's `map.masters`; see redis_port_renumber_nodes. */
void redis_conns_renumber_nodes(struct redis_conns *all, unsigned new_index[LIMIT_NODES]);

#endif
