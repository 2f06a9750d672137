/* A relayed command at the back: the request without a socket that the back (relay/back.h) gives to the
 * dispatcher. Each request of a connection with redis_client.relayed is in an envelope. */
#ifndef WB_NODE_REDIS_PORT_ENVELOPE_H
#define WB_NODE_REDIS_PORT_ENVELOPE_H

#include "node/redis_port/reply.h"
#include "node/redis_port/relay/message.h"

struct redis_envelope {
    struct resp_request request;

    /* What the front has sent. The dispatcher gives the connection these settings when the command's turn
     * has come. */
    struct relay_commands commands;
    struct login login;
    unsigned protocol;
    uint32_t group, groups;
    uint64_t deadline_ms, waited_ms;
    uint32_t patience_ms;    /* see struct group_request */
    struct group_once once;  /* session 0: none */
    struct redis_flow *flow; /* NULL: the front knows no rounds */
    uint64_t round;          /* of `flow`, when the command arrived */
    /* Move the deadline, here and at the front. Only with `patience_ms`. */
    void (*renew)(struct redis_envelope *envelope, uint64_t deadline_ms);

    /* What the answer says beside the reply; see struct relay_message. */
    enum status status; /* STATUS_OK unless `decided` */
    bool decided, wrote, cross_slot, adds_keys, deferred;
    /* The group has evaluated the command, or has refused it for another reason than a split. Later commands
     * of the client may then have run on its keys. */
    bool begun;
    uint32_t too_big;
    struct latency_waits waits;
    struct bytes versions;
};

/* Return the envelope of a relayed command, or NULL if the command is from a client of this node. */
static inline struct redis_envelope *redis_envelope_of(const struct redis_dispatch *d)
{
    return d->conn->client->relayed ? list_entry(d->request, struct redis_envelope, request) : NULL;
}

#endif
