/* One end of a connection between nodes, from its first byte to the ack. No socket: the caller moves the
 * bytes.
 *
 *     dialer                                          acceptor
 *     TLS handshake                         <---->                             only PEER_WAY_TLS
 *     magic (8), its id (8), nonce (32)      ---->                             not PEER_WAY_BARE
 *                                           <----     magic, nonce             "
 *     magic, a MAC (32) for each of 2 keys   ---->                             "
 *                                           <----     magic, a MAC, 32 zeros   "
 *     hello                                  ---->                             see handshake.h
 *                                           <----     ack
 *
 * In place of any message the acceptor may send an ack that refuses, without a greeting.
 *
 * A MAC is HMAC-SHA-256 of its sender's role (against reflection), the cluster and both ids (against relay to
 * another node), both nonces (against replay), and a value of the TLS session (against a party in the
 * middle). It is zeros without a key. The acceptor uses only a key that the dialer has proven, so that a
 * stranger gets nothing to try guesses on. Neither end sends or decodes a greeting before it has accepted the
 * other.
 *
 * A dialer that only asks for the list of members uses HANDSHAKE_ANY_NODE as the acceptor's id. */
#ifndef WB_RAFT_PEER_OPENING_H
#define WB_RAFT_PEER_OPENING_H

#include "proto/tls/tls_stream.h"
#include "raft/peer/handshake.h"
#include "raft/peer/peer_trust.h"

enum {
    PEER_OPENING_BYTES_MAX = 48 * 1024, /* received: certificates and a hello */
    PEER_OPENING_READ_BYTES = 4096,     /* a good size for the caller's reads */
    PEER_OPENING_DETAIL_BYTES = TLS_ERROR_BYTES,
    PEER_NONCE_BYTES = 32,
};

enum peer_opening_state {
    /* Waiting for bytes: */
    PEER_OPENING_AWAITS_FIRST, /* the acceptor, for a nonce or a hello */
    PEER_OPENING_AWAITS_TLS,   /* the dialer */
    PEER_OPENING_AWAITS_NONCE, /* the dialer */
    PEER_OPENING_AWAITS_MACS,
    PEER_OPENING_AWAITS_HELLO,
    PEER_OPENING_AWAITS_ACK,
    /* The caller's turn: */
    PEER_OPENING_NEEDS_HELLO, /* set `hello`, and call peer_opening_say_hello */
    PEER_OPENING_HAS_HELLO,   /* set `ack`, and call peer_opening_answer */
    PEER_OPENING_HAS_ACK,     /* it may be a refusal */
    PEER_OPENING_REFUSED,     /* by this end: see `ack.verdict` and `detail` */
};

struct peer_opening {
    const struct handshake_self *self;
    const struct peer_trust *trust;
    bool dials;
    enum peer_opening_state state;
    enum peer_way way;
    uint64_t peer_id;
    uint64_t acceptor_id;  /* in the MACs */
    enum peer_proof proof; /* that the peer has given */
    struct tls_stream *tls;
    uint8_t dialer_nonce[PEER_NONCE_BYTES], acceptor_nonce[PEER_NONCE_BYTES];
    size_t received_bytes;
    struct buf input;  /* decrypted, and not used yet */
    struct buf output; /* after each call: send and clear it */
    struct handshake_hello hello;
    struct handshake_ack ack;
    char detail[PEER_OPENING_DETAIL_BYTES]; /* fit for a quoted field of the log */
};

/* @self and @trust are borrowed until deinit. */
void peer_opening_accept(
    struct peer_opening *o, const struct handshake_self *self, const struct peer_trust *trust);
void peer_opening_dial(struct peer_opening *o, const struct handshake_self *self,
    const struct peer_trust *trust, uint64_t peer_id, enum peer_way way);
/* Also of a zeroed one. */
void peer_opening_deinit(struct peer_opening *o);

/* Only while it waits, with one byte or more. Returns the new state. */
enum peer_opening_state peer_opening_receive(struct peer_opening *o, struct bytes received);
void peer_opening_say_hello(struct peer_opening *o);
void peer_opening_answer(struct peer_opening *o);

#endif
