/* The front: passes a plain client's commands that need a group to the groups' leaders, and their replies
 * back to the client. Most commands are one leg (relay/lane.h); relay/split.h makes several of some. */
#ifndef WB_NODE_REDIS_PORT_FRONT_H
#define WB_NODE_REDIS_PORT_FRONT_H

#include "node/redis_port/relay/lane.h"
#include "node/redis_port/relay/split.h"

/* What all relayed commands share. */
struct redis_front {
    struct redis_lanes lanes;
    size_t piece_bytes; /* the replies of pieces that wait for other pieces */
};

/* A command from its dispatch to its reply. Lives in the request's arena. */
struct redis_relay {
    struct redis_dispatch d; /* holds a reference to d.conn */
    /* The creator may change these before redis_relay_start. */
    struct redis_leg leg; /* of a command that is not split */
    bool runs_alone;      /* later commands of the connection wait for the reply */
    void *data;
    /* Called when the reply is in the request, before it is sent. May be NULL. */
    void (*end)(struct redis_relay *relay, const struct relay_message *answer);

    /* private */
    struct redis_front *front;
    bool awaited; /* counted in redis_conn.relays */
};

/* Is @d a command that this node takes as the front? */
static inline bool redis_is_at_front(const struct redis_dispatch *d)
{
    return d->conn->client->plain && !d->conn->client->relayed;
}

/* Create a relay of the command as one leg for @group, with the @n sorted and distinct @keys, which must
 * live as long as the request. */
struct redis_relay *redis_relay_create(struct redis_front *front, const struct redis_dispatch *d,
    uint32_t group, const struct redis_key_use *keys, uint32_t n);
void redis_relay_start(struct redis_relay *relay);
/* Remember that the client of @relay has sent a command that a cluster of several groups would refuse. */
void redis_relay_note_cross_slot(const struct redis_relay *relay);

/* Relay a command with keys or a script; WB.FORGET; WB.WAITFLUSH. */
void redis_relay_keyed(struct redis_front *front, struct redis_dispatch *d);
void redis_relay_forget(struct redis_front *front, struct redis_dispatch *d);
void redis_relay_flush_wait(struct redis_front *front, struct redis_dispatch *d);
/* Relay a SCAN to the leader of @group. */
void redis_relay_scan(struct redis_front *front, struct redis_dispatch *d, uint32_t group);
/* Relay a command to the leaders of all groups; see relay_split_groups. */
void redis_relay_to_all(struct redis_front *front, struct redis_dispatch *d);

#endif
