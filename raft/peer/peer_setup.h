/* The connection setup at one end of a connection between nodes, from the first byte to the ack: TLS,
 * authentication, and the handshake. This module has no socket: the caller moves the bytes.
 *
 *     dialer                                          acceptor                 in which security modes
 *     TLS handshake                         <---->                             TLS
 *     magic (8), its id (8), nonce (32)      ---->                             TLS, SECRET
 *                                           <----     magic, nonce             TLS, SECRET
 *     magic, a MAC (32) for each of 2 keys   ---->                             TLS, SECRET
 *                                           <----     magic, a MAC, 32 zeros   TLS, SECRET
 *     hello (handshake.h)                    ---->                             all
 *                                           <----     ack                      all
 *
 * In place of any of its messages, the acceptor may send an ack that refuses and has no greeting.
 *
 * A MAC is an HMAC-SHA-256 over these parts, or zeros if its sender has no key for it:
 * - the sender's role, so that a MAC cannot be reflected to its sender
 * - the cluster and both ids, so that it cannot be relayed to another node
 * - both nonces, so that it cannot be replayed
 * - the channel binding of the TLS session, so that it is useless to a party in the middle
 *
 * The acceptor sends a MAC only for a key that the dialer has shown to have. So an unauthenticated client
 * gets no MAC against which it could test guessed secrets. Neither end sends or decodes a greeting before it
 * has accepted the other's authentication.
 *
 * A dialer that only asks for the list of members uses HANDSHAKE_ANY_NODE as the acceptor's id. */
#ifndef WB_RAFT_PEER_SETUP_H
#define WB_RAFT_PEER_SETUP_H

#include "proto/tls/tls_stream.h"
#include "raft/peer/handshake.h"
#include "raft/peer/peer_trust.h"

enum {
    PEER_SETUP_BYTES_MAX = 48 * 1024, /* the most that is received: enough for certificates and a hello */
    PEER_SETUP_READ_BYTES = 4096,     /* a good size for the caller's reads */
    PEER_SETUP_DETAIL_BYTES = TLS_ERROR_BYTES,
    PEER_NONCE_BYTES = 32,
};

enum peer_setup_state {
    /* Waiting for bytes: */
    PEER_SETUP_AWAITS_FIRST, /* acceptor only: the first message, a nonce or a hello */
    PEER_SETUP_AWAITS_TLS,   /* dialer only: the end of the TLS handshake */
    PEER_SETUP_AWAITS_NONCE, /* dialer only: the acceptor's nonce */
    PEER_SETUP_AWAITS_MACS,
    PEER_SETUP_AWAITS_HELLO,
    PEER_SETUP_AWAITS_ACK,
    /* The caller's turn: */
    PEER_SETUP_NEEDS_HELLO, /* set `hello`, and call peer_setup_say_hello */
    PEER_SETUP_HAS_HELLO,   /* set `ack`, and call peer_setup_answer */
    PEER_SETUP_HAS_ACK,     /* the ack may be a refusal */
    PEER_SETUP_REFUSED,     /* this end has refused the peer: see `ack.verdict` and `detail` */
};

struct peer_setup {
    const struct handshake_self *self;
    const struct peer_trust *trust;
    /* True for the dialer, false for the acceptor. */
    bool dials;
    enum peer_setup_state state;
    enum peer_security security;
    uint64_t peer_id;
    /* The acceptor's node id for the MACs, or HANDSHAKE_ANY_NODE if the dialer does not know it. */
    uint64_t acceptor_id;
    enum peer_proof proof; /* how the peer has authenticated itself */
    struct tls_stream *tls;
    uint8_t dialer_nonce[PEER_NONCE_BYTES], acceptor_nonce[PEER_NONCE_BYTES];
    size_t received_bytes;
    struct buf input;  /* decrypted, and not used yet */
    struct buf output; /* the caller sends and clears this after each call */
    struct handshake_hello hello;
    struct handshake_ack ack;
    char detail[PEER_SETUP_DETAIL_BYTES]; /* the reason for a refusal, without quotes or backslashes */
};

/* @self and @trust are borrowed until deinit. */
void peer_setup_accept(
    struct peer_setup *o, const struct handshake_self *self, const struct peer_trust *trust);
void peer_setup_dial(struct peer_setup *o, const struct handshake_self *self, const struct peer_trust *trust,
    uint64_t peer_id, enum peer_security security);
/* May also be called on a zeroed struct. */
void peer_setup_deinit(struct peer_setup *o);

/* Process @received, which has at least one byte. Call this only in the states AWAITS_*. Returns the new
 * state. */
enum peer_setup_state peer_setup_receive(struct peer_setup *o, struct bytes received);
void peer_setup_say_hello(struct peer_setup *o);
void peer_setup_answer(struct peer_setup *o);

#endif
