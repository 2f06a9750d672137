/* The trust: the secrets and the certificate with which a node authenticates itself to its peers, and the
 * authentication and encryption that it demands of them. docs/operate/peers.md describes the settings. */
#ifndef WB_RAFT_PEER_TRUST_H
#define WB_RAFT_PEER_TRUST_H

#include "proto/base/bytes.h"
#include "proto/tls/tls_context.h"

enum {
    PEER_SECRETS_MAX = 2, /* the old and the new secret, while one replaces the other */
    PEER_SECRET_BYTES_MIN = 32,
    PEER_SECRET_BYTES_MAX = 1024,
    PEER_KEY_BYTES = 32,
    PEER_NAME_BYTES_MAX = 255,
};

/* How a peer has authenticated itself. */
enum peer_proof { PEER_PROOF_NONE, PEER_PROOF_SECRET, PEER_PROOF_CERTIFICATE };

/* The security mode of a connection: what comes before the hello. */
enum peer_security {
    PEER_SECURITY_NONE,   /* nothing */
    PEER_SECURITY_SECRET, /* the exchange of nonces and MACs in peer_setup.h */
    PEER_SECURITY_TLS,    /* a TLS handshake, and then that exchange */
};

/* A zeroed struct means no TLS and no authentication. */
struct peer_trust {
    /* Refuse a peer that has not authenticated itself in one of the two accepted ways. */
    bool requires_proof;
    bool accepts_secret, accepts_certificate;
    unsigned n_keys;
    uint8_t keys[PEER_SECRETS_MAX][PEER_KEY_BYTES]; /* hashes of the secrets */

    struct tls_context *tls; /* holds a reference; NULL: TLS is off */
    bool requires_tls;
    /* The name that every node's certificate has; "": each certificate has its node's host. */
    char certificate_name[PEER_NAME_BYTES_MAX + 1];
};

/* @trust must have fewer than PEER_SECRETS_MAX secrets. */
void peer_trust_add_secret(struct peer_trust *trust, struct bytes secret);
void peer_trust_copy(struct peer_trust *to, const struct peer_trust *from);
void peer_trust_deinit(struct peer_trust *trust);
bool peer_trust_equal(const struct peer_trust *a, const struct peer_trust *b);

/* Write the name that the certificate of the node at @address (HOST:PORT) must have. It is "" if no common
 * name is configured and @address is malformed. */
void peer_trust_name_of(
    const struct peer_trust *trust, const char *address, char out[PEER_NAME_BYTES_MAX + 1]);

/* Would peers with the same settings accept the certificate of this node, whose address is @address? True
 * without TLS. If @address is NULL because it is not known yet, no name is checked. False: @why has the cause
 * and says what to do. */
bool peer_trust_accepts_itself(const struct peer_trust *trust, const char *address, char *why, size_t len);
/* Can the node at @address change from @old to @fresh, and stay connected to peers that still have @old? The
 * peers' certificates are not known here, so the check uses this node's old certificate in their place.
 * False: @why has the cause. */
bool peer_trust_may_follow(
    const struct peer_trust *old, const struct peer_trust *fresh, const char *address, char *why, size_t len);

/* The strongest security mode that @trust allows. A dial tries it first. */
enum peer_security peer_trust_best_security(const struct peer_trust *trust);
/* Set @security to the next weaker mode that this node would accept from a peer too. False: there is none. */
bool peer_trust_weaker_security(const struct peer_trust *trust, enum peer_security *security);

/* "none", "secret" or "certificate". */
const char *peer_proof_name(enum peer_proof proof);

#endif
