/* Finds each command in the table and passes it to the part that runs it. A command that must not run yet is
 * held, and so are all later commands of its connection. They are tried again, in order, in the turn after
 * redis_conn_resume.
 *
 * A GET, for example: the dispatcher finds its row in the table, redis_dispatch_keyed finds its key, slot and
 * group, and the group evaluates it, which composes the reply. The group calls back when the reply may be
 * sent. */
#ifndef WB_NODE_REDIS_PORT_DISPATCHER_H
#define WB_NODE_REDIS_PORT_DISPATCHER_H

#include "node/redis_port/relay/front.h"
#include "node/redis_port/job.h"
#include "node/redis_port/relay/share.h"
#include "node/redis_port/walk.h"

enum { REDIS_RECENT_COMMANDS = 61 };

struct redis_dispatcher {
    /* The parts that commands are passed to; set by the owner. */
    struct redis_context *context;
    struct redis_conns *conns;
    struct redis_view *view;
    struct redis_meter *meter;
    struct redis_pendings *pendings;
    struct redis_jobs *jobs;
    struct redis_walks *walks;
    struct redis_front *front;
    struct redis_share *share;

    struct list held_conns; /* of redis_conn.link: the connections with held commands; the owner inits it */
    const struct redis_command *recent[REDIS_RECENT_COMMANDS]; /* a cache of rows, by a hash of the name */
};

/* Run, queue or hold the command in @request. */
void redis_dispatcher_on_request(struct redis_dispatcher *dispatcher, struct resp_request *request);
/* The server has refused a command of @c, so the transaction that the command belongs to must fail. */
void redis_dispatcher_on_refused(struct redis_conn *c);
/* @c has closed: drop its held commands without running them, and the reference of its socket. */
void redis_dispatcher_on_close(struct redis_dispatcher *dispatcher, struct redis_conn *c);
/* The client of @c has stopped waiting, and may send its commands again: begin none of them. Call
 * redis_dispatcher_on_close next. */
void redis_dispatcher_on_abandoned(struct redis_dispatcher *dispatcher, struct redis_conn *c);
/* Try the held commands of the resumed connections again. */
void redis_dispatcher_turn(struct redis_dispatcher *dispatcher);
/* Fail all held commands and close their connections, because the node is stopping. A front goes on: it
 * needs no leadership. */
void redis_dispatcher_stop(struct redis_dispatcher *dispatcher);

#endif
