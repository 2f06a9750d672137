#include "raft/peer/peer_trust.h"

#include <string.h>

#include <openssl/crypto.h>
#include <openssl/sha.h>

#include "proto/base/check.h"
#include "proto/tls/tls_stream.h"
#include "raft/peer/peer_address.h"

void peer_trust_add_secret(struct peer_trust *trust, struct bytes secret)
{
    CHECK(trust->n_keys < PEER_SECRETS_MAX);
    CHECK(SHA256(secret.data, secret.len, trust->keys[trust->n_keys]) != NULL);
    trust->n_keys++;
}

void peer_trust_copy(struct peer_trust *to, const struct peer_trust *from)
{
    *to = *from;
    tls_context_ref(to->tls);
}

void peer_trust_deinit(struct peer_trust *trust)
{
    tls_context_unref(trust->tls);
    OPENSSL_cleanse(trust, sizeof *trust);
}

bool peer_trust_equal(const struct peer_trust *a, const struct peer_trust *b)
{
    return a->requires_proof == b->requires_proof && a->accepts_secret == b->accepts_secret &&
           a->accepts_certificate == b->accepts_certificate && a->n_keys == b->n_keys &&
           memcmp(a->keys, b->keys, sizeof a->keys) == 0 && tls_context_equal(a->tls, b->tls) &&
           a->requires_tls == b->requires_tls && strcmp(a->certificate_name, b->certificate_name) == 0;
}

void peer_trust_name_of(
    const struct peer_trust *trust, const char *address, char out[PEER_NAME_BYTES_MAX + 1])
{
    struct address parsed;
    const char *name = trust->certificate_name;
    if (name[0] == '\0' && peer_address_parse(address, &parsed)) {
        name = parsed.host;
    }
    snprintf(out, PEER_NAME_BYTES_MAX + 1, "%s", name);
}

/* Run in memory the TLS handshake that peer_setup.c would run between the two. */
static bool rehearse_tls(
    const struct peer_trust *dialer, const struct peer_trust *acceptor, char why[TLS_ERROR_BYTES])
{
    return tls_stream_rehearse(
        dialer->tls, acceptor->tls, acceptor->accepts_certificate ? TLS_OPTIONAL : TLS_OFF, why);
}

/* Does the certificate in @shown have the name that @judge demands of a node at @address? With @as_proof the
 * certificate must also be fit to authenticate a node. */
static bool has_demanded_name(const struct peer_trust *judge, const struct peer_trust *shown,
    const char *address, bool as_proof, char *why, size_t len)
{
    char name[PEER_NAME_BYTES_MAX + 1];
    peer_trust_name_of(judge, address, name);
    if (!tls_context_has_name(shown->tls, name)) {
        snprintf(why, len,
            "the certificate is not for %s: add that to its subjectAltName, or set peers.certificate_name",
            name);
        return false;
    }
    if (as_proof && !tls_context_is_node(shown->tls, name)) {
        snprintf(why, len,
            "to prove a node, the certificate needs the name %s without a wildcard, and both serverAuth and "
            "clientAuth; or set peers.secret",
            name);
        return false;
    }
    return true;
}

bool peer_trust_accepts_itself(const struct peer_trust *trust, const char *address, char *why, size_t len)
{
    if (trust->tls == NULL) {
        return true;
    }
    if (address != NULL && !has_demanded_name(trust, trust, address, trust->accepts_certificate, why, len)) {
        return false;
    }
    char refusal[TLS_ERROR_BYTES];
    bool ok = rehearse_tls(trust, trust, refusal);
    snprintf(why, len, "%s", refusal);
    return ok;
}

static bool have_common_secret(const struct peer_trust *a, const struct peer_trust *b)
{
    for (unsigned i = 0; i < a->n_keys; i++) {
        for (unsigned j = 0; j < b->n_keys; j++) {
            if (memcmp(a->keys[i], b->keys[j], PEER_KEY_BYTES) == 0) {
                return true;
            }
        }
    }
    return false;
}

/* Can @dialer connect to @acceptor, and would it accept the acceptor's authentication? */
static bool dialer_accepts(const struct peer_trust *dialer, const struct peer_trust *acceptor,
    const char *address, char *why, size_t len)
{
    char no_tls[TLS_ERROR_BYTES] = "one side has no TLS";
    bool tls = dialer->tls != NULL && acceptor->tls != NULL && rehearse_tls(dialer, acceptor, no_tls) &&
               has_demanded_name(dialer, acceptor, address, false, no_tls, sizeof no_tls);
    if (!tls && (dialer->requires_tls || acceptor->requires_tls)) {
        snprintf(why, len, "TLS is required, but %s", no_tls);
        return false;
    }
    if (!dialer->requires_proof || (dialer->accepts_secret && have_common_secret(dialer, acceptor))) {
        return true;
    }
    if (tls && dialer->accepts_certificate) {
        return has_demanded_name(dialer, acceptor, address, true, why, len);
    }
    snprintf(why, len, "a proof is required, but %s",
        dialer->accepts_secret ? "the two have no secret in common" : no_tls);
    return false;
}

bool peer_trust_may_follow(
    const struct peer_trust *old, const struct peer_trust *fresh, const char *address, char *why, size_t len)
{
    /* Assume that the peers have the settings @old. But if the old certificate is no longer accepted, for
     * example because it has expired, assume that they have the new one. Otherwise an expired certificate
     * would block its own replacement. */
    struct peer_trust peers = *old;
    if (fresh->tls != NULL && !peer_trust_accepts_itself(old, address, why, len)) {
        peers.tls = fresh->tls;
    }
    return dialer_accepts(&peers, fresh, address, why, len) &&
           dialer_accepts(fresh, &peers, address, why, len);
}

enum peer_security peer_trust_best_security(const struct peer_trust *trust)
{
    if (trust->tls != NULL) {
        return PEER_SECURITY_TLS;
    }
    return trust->n_keys > 0 ? PEER_SECURITY_SECRET : PEER_SECURITY_NONE;
}

bool peer_trust_weaker_security(const struct peer_trust *trust, enum peer_security *security)
{
    bool by_secret = *security == PEER_SECURITY_TLS && trust->n_keys > 0;
    bool proves = by_secret && trust->accepts_secret;
    if (*security == PEER_SECURITY_NONE || trust->requires_tls || (trust->requires_proof && !proves)) {
        return false;
    }
    *security = by_secret ? PEER_SECURITY_SECRET : PEER_SECURITY_NONE;
    return true;
}

const char *peer_proof_name(enum peer_proof proof)
{
    switch (proof) {
    case PEER_PROOF_CERTIFICATE:
        return "certificate";
    case PEER_PROOF_SECRET:
        return "secret";
    default:
        return "none";
    }
}
