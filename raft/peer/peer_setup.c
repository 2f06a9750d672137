#include "raft/peer/peer_setup.h"

#include <string.h>

#include <openssl/crypto.h>
#include <openssl/hmac.h>

#include "proto/base/check.h"
#include "proto/base/clock.h"

enum { MAC_BYTES = 32, ID_BYTES = 8 };

static const uint8_t proof_magic[8] = {0x89, 'W', 'B', 'K', 'E', 'Y', '\r', '\n'};

/* ---- Messages ---- */

/* Append @message to the output, encrypted if there is TLS, and free it. A failure of TLS is noticed at the
 * next receive. */
static void setup_send(struct peer_setup *o, struct buf *message)
{
    CHECK(!message->failed);
    if (o->tls != NULL) {
        (void)tls_stream_send(o->tls, buf_bytes(message), &o->output);
    } else {
        buf_append(&o->output, message->data, message->len);
    }
    buf_deinit(message);
}

void peer_setup_say_hello(struct peer_setup *o)
{
    CHECK(o->state == PEER_SETUP_NEEDS_HELLO);
    struct buf message = {0};
    handshake_hello_encode(&o->hello, &message);
    setup_send(o, &message);
    o->state = PEER_SETUP_AWAITS_ACK;
}

void peer_setup_answer(struct peer_setup *o)
{
    struct buf message = {0};
    handshake_ack_encode(&o->ack, &message);
    setup_send(o, &message);
}

static void setup_refuse(struct peer_setup *o, enum handshake_verdict verdict, const char *detail)
{
    o->state = PEER_SETUP_REFUSED;
    o->ack.verdict = verdict;
    snprintf(o->detail, sizeof o->detail, "%s", detail);
    for (char *c = o->detail; (c = strpbrk(c, "\"\\")) != NULL;) {
        /* The detail may quote a certificate, and is logged in quotes. */
        *c = '?';
    }
    /* A client that speaks another protocol, or whose TLS has failed, could not read an ack. */
    if (!o->dials && verdict != HANDSHAKE_GARBAGE && verdict != HANDSHAKE_TLS) {
        peer_setup_answer(o);
    }
}

static bool input_may_be_proof(const struct peer_setup *o)
{
    size_t len = o->input.len < sizeof proof_magic ? o->input.len : sizeof proof_magic;
    return len == 0 || memcmp(o->input.data, proof_magic, len) == 0;
}

/* The name that the peer's certificate must have. False: no name is known for the peer's id. If all nodes
 * share one certificate name, that name also authenticates a node that is not in this node's list yet. */
static bool expected_name(const struct peer_setup *o, char out[PEER_NAME_BYTES_MAX + 1])
{
    const struct handshake_node *node = handshake_find_node(o->self, o->peer_id);
    peer_trust_name_of(o->trust, node != NULL ? node->address : "", out);
    return out[0] != '\0';
}

static bool is_certified(const struct peer_setup *o)
{
    char name[PEER_NAME_BYTES_MAX + 1];
    return o->trust->accepts_certificate && o->tls != NULL && tls_stream_established(o->tls) &&
           expected_name(o, name) && tls_stream_peer_is_node(o->tls, name);
}

/* The acceptor has sent an ack in place of an authentication message, so it is unauthenticated. Replace the
 * verdicts on which the roster would act: those with a greeting become GARBAGE, and GONE (this node was
 * removed) becomes PROOF unless the acceptor has a node's certificate. */
static void take_early_refusal(struct peer_setup *o)
{
    if (o->input.len >= HANDSHAKE_ACK_HEAD_BYTES) {
        handshake_ack_parse(bytes_of(o->input.data, HANDSHAKE_ACK_HEAD_BYTES), &o->ack);
        if (handshake_verdict_has_greeting(o->ack.verdict)) {
            o->ack.verdict = HANDSHAKE_GARBAGE;
        } else if (o->ack.verdict == HANDSHAKE_GONE && !is_certified(o)) {
            o->ack.verdict = HANDSHAKE_PROOF;
        }
        o->state = PEER_SETUP_HAS_ACK;
    }
}

/* Take an authentication message with a body of @len bytes from the input. False: the message is not complete
 * yet, or something else has arrived and has ended the setup. */
static bool take_proof_message(struct peer_setup *o, void *body, size_t len)
{
    if (!input_may_be_proof(o)) {
        if (o->dials) {
            take_early_refusal(o);
        } else {
            setup_refuse(o, HANDSHAKE_GARBAGE, "");
        }
        return false;
    }
    if (o->input.len < sizeof proof_magic + len) {
        return false;
    }
    memcpy(body, o->input.data + sizeof proof_magic, len);
    buf_consume(&o->input, sizeof proof_magic + len);
    return true;
}

static void send_nonce(struct peer_setup *o)
{
    uint8_t *nonce = o->dials ? o->dialer_nonce : o->acceptor_nonce;
    random_bytes(nonce, PEER_NONCE_BYTES);
    struct buf message = {0};
    buf_append(&message, proof_magic, sizeof proof_magic);
    if (o->dials) {
        buf_append_be64(&message, o->self->node_id);
    }
    buf_append(&message, nonce, PEER_NONCE_BYTES);
    setup_send(o, &message);
    o->state = o->dials ? PEER_SETUP_AWAITS_NONCE : PEER_SETUP_AWAITS_MACS;
}

/* ---- Authentication ---- */

/* Compute the MAC of the dialer or of the acceptor with key number @key. False: the peer has brought the TLS
 * session into a state in which it has no channel binding. */
static bool compute_mac(const struct peer_setup *o, unsigned key, bool of_dialer, uint8_t out[MAC_BYTES])
{
    uint8_t binding[TLS_BINDING_BYTES] = {0};
    if (o->tls != NULL && !tls_stream_binding(o->tls, binding)) {
        return false;
    }
    struct buf text = {0};
    buf_append(&text, proof_magic, sizeof proof_magic);
    buf_append_u8(&text, of_dialer);
    buf_append_be64(&text, o->self->cluster_hash);
    buf_append_be64(&text, o->dials ? o->self->node_id : o->peer_id);
    buf_append_be64(&text, o->acceptor_id);
    buf_append(&text, o->dialer_nonce, PEER_NONCE_BYTES);
    buf_append(&text, o->acceptor_nonce, PEER_NONCE_BYTES);
    buf_append(&text, binding, sizeof binding);
    CHECK(!text.failed);
    CHECK(HMAC(EVP_sha256(), o->trust->keys[key], PEER_KEY_BYTES, text.data, text.len, out, NULL) != NULL);
    buf_deinit(&text);
    return true;
}

static void send_macs(struct peer_setup *o, unsigned first_key, unsigned count)
{
    uint8_t macs[PEER_SECRETS_MAX][MAC_BYTES] = {0};
    for (unsigned i = 0; i < count; i++) {
        (void)compute_mac(o, first_key + i, o->dials, macs[i]);
    }
    struct buf message = {0};
    buf_append(&message, proof_magic, sizeof proof_magic);
    buf_append(&message, macs, sizeof macs);
    setup_send(o, &message);
}

/* Find a key of this node with which the peer has computed one of its @macs. */
static bool find_shared_key(const struct peer_setup *o, const uint8_t *macs, unsigned *key)
{
    uint8_t expected[MAC_BYTES];
    for (*key = 0; *key < o->trust->n_keys && compute_mac(o, *key, !o->dials, expected); ++*key) {
        for (size_t i = 0; i < PEER_SECRETS_MAX; i++) {
            if (CRYPTO_memcmp(expected, macs + i * MAC_BYTES, MAC_BYTES) == 0) {
                return true;
            }
        }
    }
    return false;
}

/* Like find_shared_key, for a dialer that only queries the list of members and does not know our id. */
static bool find_key_of_question(struct peer_setup *o, const uint8_t *macs, unsigned *key)
{
    o->acceptor_id = HANDSHAKE_ANY_NODE;
    if (find_shared_key(o, macs, key)) {
        return true;
    }
    o->acceptor_id = o->self->node_id;
    return false;
}

static void refuse_for_proof(struct peer_setup *o)
{
    /* Tell a removed node that it was removed, not that its proof failed. Its certificate cannot be checked
     * any more, because the list of members no longer has its host name. */
    if (!o->dials && o->self->members != NULL && cluster_nodes_is_gone(o->self->members, o->peer_id)) {
        setup_refuse(o, HANDSHAKE_GONE, "");
        return;
    }
    char name[PEER_NAME_BYTES_MAX + 1];
    bool listed = expected_name(o, name);
    struct buf detail = {0};
    buf_printf(&detail, "the peer shows");
    if (o->trust->accepts_secret) {
        buf_printf(&detail, " no secret of this node (or the cluster names or node addresses differ)%s",
            o->trust->accepts_certificate ? ", and" : "");
    }
    if (o->trust->accepts_certificate && !listed) {
        buf_printf(&detail, " no certificate of a node: its id is not in the list of nodes here");
    } else if (o->trust->accepts_certificate) {
        buf_printf(&detail, " no certificate with serverAuth, clientAuth and the exact name '%s'", name);
    }
    CHECK(!detail.failed);
    setup_refuse(o, HANDSHAKE_PROOF, (const char *)detail.data);
    buf_deinit(&detail);
}

/* ---- A function for each state ---- */

static void await_first(struct peer_setup *o)
{
    uint8_t body[ID_BYTES + PEER_NONCE_BYTES];
    bool is_bare = o->tls == NULL && !input_may_be_proof(o);
    bool may_be_peer = input_may_be_proof(o) || (is_bare && handshake_may_be_hello(buf_bytes(&o->input)));
    if (!may_be_peer) {
        setup_refuse(o, HANDSHAKE_GARBAGE, "");
    } else if (o->tls == NULL && o->trust->requires_tls) {
        setup_refuse(o, HANDSHAKE_TLS_REQUIRED, "");
    } else if (is_bare && o->trust->requires_proof) {
        setup_refuse(o, HANDSHAKE_PROOF, "the peer uses neither a secret nor TLS");
    } else if (is_bare) {
        o->state = PEER_SETUP_AWAITS_HELLO;
    } else if (take_proof_message(o, body, sizeof body)) {
        o->security = o->tls != NULL ? PEER_SECURITY_TLS : PEER_SECURITY_SECRET;
        o->peer_id = load_be64(body);
        memcpy(o->dialer_nonce, body + ID_BYTES, PEER_NONCE_BYTES);
        send_nonce(o);
    }
}

static void await_tls(struct peer_setup *o)
{
    if (tls_stream_established(o->tls)) {
        send_nonce(o);
    }
}

static void await_nonce(struct peer_setup *o)
{
    if (take_proof_message(o, o->acceptor_nonce, PEER_NONCE_BYTES)) {
        send_macs(o, 0, o->trust->n_keys);
        o->state = PEER_SETUP_AWAITS_MACS;
    }
}

static void await_macs(struct peer_setup *o)
{
    uint8_t macs[PEER_SECRETS_MAX * MAC_BYTES];
    if (!take_proof_message(o, macs, sizeof macs)) {
        return;
    }
    unsigned key;
    bool shares_key = find_shared_key(o, macs, &key) || (!o->dials && find_key_of_question(o, macs, &key));
    if (shares_key && o->trust->accepts_secret) {
        o->proof = PEER_PROOF_SECRET;
    } else if (is_certified(o)) {
        o->proof = PEER_PROOF_CERTIFICATE;
    } else {
        o->proof = PEER_PROOF_NONE;
    }
    if (o->proof == PEER_PROOF_NONE && o->trust->requires_proof) {
        refuse_for_proof(o);
    } else if (o->dials) {
        o->state = PEER_SETUP_NEEDS_HELLO;
    } else {
        send_macs(o, key, shares_key ? 1 : 0);
        o->state = PEER_SETUP_AWAITS_HELLO;
    }
}

static void await_hello(struct peer_setup *o)
{
    size_t size;
    enum handshake_verdict verdict = HANDSHAKE_GARBAGE;
    enum status status = handshake_hello_parse(buf_bytes(&o->input), &o->hello, &size, &verdict);
    if (status == STATUS_AGAIN) {
        return;
    }
    if (status != STATUS_OK) {
        setup_refuse(o, verdict, "");
    } else if (o->security != PEER_SECURITY_NONE && o->hello.sender_id != o->peer_id) {
        setup_refuse(o, HANDSHAKE_PROOF, "the hello is from another node than the proof");
    } else if (o->acceptor_id == HANDSHAKE_ANY_NODE && o->hello.target_id != HANDSHAKE_ANY_NODE) {
        setup_refuse(o, HANDSHAKE_PROOF, "the proof is only for a question");
    } else {
        buf_consume(&o->input, size);
        o->peer_id = o->hello.sender_id;
        o->state = PEER_SETUP_HAS_HELLO;
    }
}

static void await_ack(struct peer_setup *o)
{
    size_t size = handshake_ack_parse(buf_bytes(&o->input), &o->ack);
    if (o->input.len >= size) {
        buf_consume(&o->input, size);
        o->state = PEER_SETUP_HAS_ACK;
    }
}

/* ---- Bytes ---- */

static void setup_take_bytes(struct peer_setup *o, struct bytes received)
{
    if (!o->dials && o->received_bytes == 0 && received.data[0] == TLS_FIRST_BYTE) {
        if (o->trust->tls == NULL) {
            setup_refuse(o, HANDSHAKE_TLS, "TLS between nodes is off here");
            return;
        }
        o->tls = tls_stream_accept(o->trust->tls, o->trust->accepts_certificate ? TLS_OPTIONAL : TLS_OFF);
        CHECK(o->tls != NULL);
    }
    o->received_bytes += received.len;
    if (o->received_bytes > PEER_SETUP_BYTES_MAX) {
        setup_refuse(o, HANDSHAKE_GARBAGE, "the handshake is longer than 48 KiB");
    } else if (o->tls == NULL) {
        buf_append(&o->input, received.data, received.len);
    } else if (tls_stream_receive(o->tls, received, &o->input, &o->output) != STATUS_OK) {
        setup_refuse(o, HANDSHAKE_TLS, tls_stream_error(o->tls));
    }
}

enum peer_setup_state peer_setup_receive(struct peer_setup *o, struct bytes received)
{
    static void (*const waits[PEER_SETUP_REFUSED + 1])(struct peer_setup *) = {
        [PEER_SETUP_AWAITS_FIRST] = await_first,
        [PEER_SETUP_AWAITS_TLS] = await_tls,
        [PEER_SETUP_AWAITS_NONCE] = await_nonce,
        [PEER_SETUP_AWAITS_MACS] = await_macs,
        [PEER_SETUP_AWAITS_HELLO] = await_hello,
        [PEER_SETUP_AWAITS_ACK] = await_ack,
    };
    CHECK(waits[o->state] != NULL && received.len > 0);
    setup_take_bytes(o, received);
    for (bool moved = true; moved && waits[o->state] != NULL;) {
        enum peer_setup_state before = o->state;
        waits[before](o);
        moved = o->state != before;
    }
    return o->state;
}

/* ---- Beginning and end ---- */

void peer_setup_accept(
    struct peer_setup *o, const struct handshake_self *self, const struct peer_trust *trust)
{
    *o = (struct peer_setup){.self = self, .trust = trust, .acceptor_id = self->node_id};
}

void peer_setup_dial(struct peer_setup *o, const struct handshake_self *self, const struct peer_trust *trust,
    uint64_t peer_id, enum peer_security security)
{
    *o = (struct peer_setup){.self = self,
        .trust = trust,
        .dials = true,
        .peer_id = peer_id,
        .acceptor_id = peer_id,
        .security = security};
    if (security == PEER_SECURITY_NONE) {
        CHECK(!trust->requires_proof && !trust->requires_tls);
        o->state = PEER_SETUP_NEEDS_HELLO;
    } else if (security == PEER_SECURITY_SECRET) {
        send_nonce(o);
    } else {
        char name[PEER_NAME_BYTES_MAX + 1];
        o->state = PEER_SETUP_AWAITS_TLS;
        if (expected_name(o, name)) {
            o->tls = tls_stream_connect(trust->tls, name, &o->output);
        }
        if (o->tls == NULL) {
            setup_refuse(o, HANDSHAKE_TLS, "the peer has no name that a certificate could have");
        }
    }
}

void peer_setup_deinit(struct peer_setup *o)
{
    tls_stream_destroy(o->tls);
    buf_deinit(&o->input);
    buf_deinit(&o->output);
}
