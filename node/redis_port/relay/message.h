/* The messages between a front and a back (README.md), and their encoding. Pure.
 *
 *   message   count of numbers; the numbers, in the order of struct relay_message; user; versions; body
 *   body      of RELAY_RUN: count of commands; for each its database, its count of arguments, the arguments;
 *             count of watched keys; for each the key and its version
 *
 * Counts and numbers are varints. Bytes follow their length, except that the body is the rest of the message.
 * Missing numbers are 0 and further numbers are ignored, so a later release can add some. */
#ifndef WB_NODE_RELAY_MESSAGE_H
#define WB_NODE_RELAY_MESSAGE_H

#include "node/redis_port/commands/client.h"
#include "proto/base/buf.h"

enum relay_kind {
    /* From the back. */
    RELAY_DONE,     /* the body is the reply for the client */
    RELAY_NOT_RUN,  /* the command has written nothing, and never will; it may be sent again */
    RELAY_IN_DOUBT, /* the back cannot tell whether the command will take effect */
    /* From the front, which gets one of the answers above. */
    RELAY_RUN,
    RELAY_QUESTION, /* what has become of the RELAY_RUN with this session and sequence? */
    RELAY_OPEN_SESSION,
    /* From the front, without an answer. */
    RELAY_CLIENT_GONE,  /* end the walks and the waits for the flush of this client; see `is_abandoned` */
    RELAY_SCRIPT,       /* store the script in the body */
    RELAY_SCRIPT_FLUSH, /* drop all scripts */
    /* From the back, before the answer, and only about a RELAY_RUN with `patience_ms`. */
    RELAY_RENEWED, /* the command waits behind others that are being served, and its time starts again */
    /* From the front, without an answer, and only to a node that can run LEVEL_PLAIN_ADDRESSES. */
    RELAY_PLAIN_ADDRESS, /* the body is HOST:PORT */
    RELAY_KINDS,
};

struct relay_message {
    uint64_t kind; /* enum relay_kind */
    uint64_t id;   /* chosen by the front; an answer repeats it */
    /* One number on the wire, whose meaning depends on `kind`. */
    union {
        uint64_t wrote;            /* RELAY_DONE: the command has written */
        uint64_t refused_by_split; /* RELAY_NOT_RUN: see `groups` */
        uint64_t user_is_limited;  /* RELAY_RUN: the user may not read and write all keys */
        uint64_t script_is_loaded; /* RELAY_SCRIPT: it is from SCRIPT LOAD */
        uint64_t sentinel_is_used; /* RELAY_PLAIN_ADDRESS: see redis_plain_nodes.is_used */
        uint64_t is_abandoned;     /* RELAY_CLIENT_GONE: begin none of its commands */
    };
    /* Answers. `status` is the enum status of the group, and means nothing unless `decided`. */
    uint64_t status, disk_us, quorum_us, database_us;
    uint64_t results_max; /* the answer to a write: see redis_session_results_max */
    /* Exactly once, see struct group_once; session 0: the command writes nothing. An answer to
     * RELAY_OPEN_SESSION has the new session. */
    uint64_t session, sequence, first_awaited;
    /* Requests. */
    uint64_t group, timeout_ms;
    /* By which the front has chosen `group`. RELAY_NOT_RUN: not 0, with `refused_by_split`, if that group has
     * split since and the command has not begun (redis_envelope.begun). Release 0.3 never sets
     * `refused_by_split`, and sets `groups` also for a command that has begun. */
    uint64_t groups;
    uint64_t client;      /* the id of the connection at the front */
    uint64_t protocol;    /* 2 or 3 */
    uint64_t waited_ms;   /* since the front took the command */
    uint64_t cross_slot;  /* RELAY_DONE: a script has used keys that it could not use with several groups */
    uint64_t adds_keys;   /* RELAY_DONE: see redis_conn.adds_keys */
    uint64_t patience_ms; /* RELAY_RUN: see struct group_request; 0 from a front of release 0.3 */
    uint64_t too_big;     /* RELAY_DONE: see struct redis_answered */
    /* Rounds: see lane.h. A back defers only commands with `patience_ms`. */
    union {
        uint64_t round_bytes; /* RELAY_RUN: not 0 if the command opens a round */
        uint64_t deferred;    /* RELAY_NOT_RUN: the round has no room for further replies */
    };
    struct bytes user;     /* empty: the client has not logged in, or the front has no users */
    struct bytes versions; /* an answer to WATCH: 8 bytes, little endian, for each key in sorted order */
    struct bytes body;
    /* Answers: a group has decided the reply, and not a port or a lane. On the wire, an answer that no group
     * has decided has the status NOT_LEADER. */
    bool decided;
};

static inline bool relay_message_is_for_front(const struct relay_message *m)
{
    return m->kind < RELAY_RUN || m->kind == RELAY_RENEWED;
}

/* Append all of @m but its body, which must follow. */
void relay_message_encode_head(const struct relay_message *m, struct buf *out);
/* *@out borrows from @frame. False: @frame is malformed, or has an unknown kind. */
bool relay_message_decode(struct bytes frame, struct relay_message *out);

typedef void relay_send_function(void *data, uint64_t node_id, const struct relay_message *m);

/* The body of RELAY_RUN. Keys have the prefix of their database. `redis_queued.command` is not used. A
 * decoded command still begins with its WB.ONCE. */
struct relay_commands {
    struct redis_queued command;
    /* Only for EXEC. */
    struct redis_queued *queue;
    struct redis_watched *watched;
};

void relay_commands_encode(const struct relay_commands *commands, struct buf *out);
/* *@out borrows from @body and lives in @arena. False: @body is malformed. */
bool relay_commands_decode(struct bytes body, struct arena *arena, struct relay_commands *out);

#endif
