/* What a node shows to its peers, and what it demands of them (docs/peers.md). */
#ifndef WB_RAFT_PEER_TRUST_H
#define WB_RAFT_PEER_TRUST_H

#include "proto/base/bytes.h"
#include "proto/tls/tls_context.h"

enum {
    PEER_SECRETS_MAX = 2, /* the old and the new one */
    PEER_SECRET_BYTES_MIN = 32,
    PEER_SECRET_BYTES_MAX = 1024,
    PEER_KEY_BYTES = 32,
    PEER_NAME_BYTES_MAX = 255,
};

enum peer_proof { PEER_PROOF_NONE, PEER_PROOF_SECRET, PEER_PROOF_CERTIFICATE };

/* What comes before the hello. */
enum peer_way {
    PEER_WAY_BARE,   /* nothing: every release understands this */
    PEER_WAY_SECRET, /* the exchange of proofs */
    PEER_WAY_TLS,    /* a TLS handshake, and that exchange */
};

/* Zeroed: no TLS, and anybody is a peer. */
struct peer_trust {
    bool requires_proof;
    bool accepts_secret, accepts_certificate;
    unsigned n_keys;
    uint8_t keys[PEER_SECRETS_MAX][PEER_KEY_BYTES]; /* hashes of the secrets */

    struct tls_context *tls; /* a reference; NULL: off */
    bool requires_tls;
    char certificate_name[PEER_NAME_BYTES_MAX + 1]; /* in each node's certificate; "": the node's host */
};

/* There must be room for it. */
void peer_trust_add_secret(struct peer_trust *trust, struct bytes secret);
void peer_trust_copy(struct peer_trust *to, const struct peer_trust *from);
void peer_trust_deinit(struct peer_trust *trust);
bool peer_trust_equal(const struct peer_trust *a, const struct peer_trust *b);

/* The name that the certificate of the node at @address (HOST:PORT) must have; "" if that is no address. */
void peer_trust_name_of(
    const struct peer_trust *trust, const char *address, char out[PEER_NAME_BYTES_MAX + 1]);

/* Would nodes that are configured like the node at @address accept its certificate? True without TLS.
 * @address NULL: it is not known yet, and no name is checked. False: @why has the cause and the way out. */
bool peer_trust_accepts_itself(const struct peer_trust *trust, const char *address, char *why, size_t len);
/* Can the node at @address change from @old to @fresh, and stay connected to peers that still have @old? The
 * node's old certificate stands in for theirs. False: @why has the cause. */
bool peer_trust_may_follow(
    const struct peer_trust *old, const struct peer_trust *fresh, const char *address, char *why, size_t len);

/* How to dial first. */
enum peer_way peer_trust_best_way(const struct peer_trust *trust);
/* Set @way to the next one that this node would accept itself. False: there is none. */
bool peer_trust_weaker_way(const struct peer_trust *trust, enum peer_way *way);

/* "none", "secret" or "certificate". */
const char *peer_proof_name(enum peer_proof proof);

#endif
