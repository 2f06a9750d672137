/* Connection setups between the nodes 1, 2 and 3 of a cluster, without sockets. */
#ifndef WB_RAFT_TEST_SETUPS_H
#define WB_RAFT_TEST_SETUPS_H

#include "raft/peer/peer_setup.h"

static const struct handshake_node test_nodes[] = {
    {1, "n1.wb.test:1"}, {2, "n2.wb.test:1"}, {3, "n3.wb.test:1"}};
/* By id; the first is node 2 of another cluster. */
static const struct handshake_self test_selves[] = {{8, 2, 1, 300, test_nodes, 3, NULL},
    {7, 1, 1, 300, test_nodes, 3, NULL}, {7, 2, 1, 300, test_nodes, 3, NULL},
    {7, 3, 1, 300, test_nodes, 3, NULL}};
static const struct greeting test_greeting = {.folder_id = 77, .level = 1, .level_min = 1, .level_max = 2};

/* It requires one of @secrets, a letter each. */
static inline struct peer_trust test_secrets(const char *secrets)
{
    struct peer_trust trust = {.requires_proof = true, .accepts_secret = true};
    for (; *secrets != '\0'; secrets++) {
        peer_trust_add_secret(&trust, bytes_of(secrets, 1));
    }
    return trust;
}

/* Give @o the bytes, without TLS one by one, and do what its caller would. */
static inline void test_feed(struct peer_setup *o, struct bytes received)
{
    for (size_t i = 0, len; i < received.len && o->state < PEER_SETUP_NEEDS_HELLO; i += len) {
        len = o->tls != NULL ? received.len - i : 1;
        if (peer_setup_receive(o, bytes_of(received.data + i, len)) == PEER_SETUP_HAS_HELLO) {
            o->ack = (struct handshake_ack){HANDSHAKE_ACCEPTED, test_greeting};
            peer_setup_answer(o);
        }
    }
    if (o->state == PEER_SETUP_NEEDS_HELLO) {
        o->hello = (struct handshake_hello){
            .sender_id = o->self->node_id, .address = "x:1", .greeting = test_greeting};
        peer_setup_say_hello(o);
    }
}

static inline void test_pass(struct peer_setup *from, struct peer_setup *to)
{
    test_feed(to, buf_bytes(&from->output));
    buf_clear(&from->output);
}

enum { TEST_ROUND_TRIPS = 6 }; /* enough for any setup */

#endif
