/* What counts as a proof between two nodes. Node 1 dials node 2. */
#include <string.h>

#include "proto/test/test.h"
#include "proto/tls/test/certificates.h"
#include "raft/peer/test/test_setups.h"

enum { NONCE_MESSAGE_BYTES = 40 };

static char *dir;
static struct peer_trust dialer_trust, acceptor_trust;
static struct peer_setup dialer, acceptor;
static struct buf dialer_sent, acceptor_sent;

static struct peer_trust with_tls(struct peer_trust trust, const char *certificate)
{
    trust.tls = test_certificate_context(dir, certificate, "ca");
    trust.requires_tls = true;
    return trust;
}

static struct peer_trust certified(const char *certificate)
{
    return with_tls((struct peer_trust){.requires_proof = true, .accepts_certificate = true}, certificate);
}

/* Takes both, and frees the pair before. */
static void begin(struct peer_trust of_dialer, struct peer_trust of_acceptor)
{
    peer_setup_deinit(&dialer);
    peer_setup_deinit(&acceptor);
    peer_trust_deinit(&dialer_trust);
    peer_trust_deinit(&acceptor_trust);
    dialer_trust = of_dialer;
    acceptor_trust = of_acceptor;
    peer_setup_dial(&dialer, &test_selves[1], &dialer_trust, 2, peer_trust_best_security(&dialer_trust));
    peer_setup_accept(&acceptor, &test_selves[2], &acceptor_trust);
}

static void talk(unsigned round_trips)
{
    buf_clear(&dialer_sent);
    buf_clear(&acceptor_sent);
    for (unsigned i = 0; i < round_trips; i++) {
        buf_append(&dialer_sent, dialer.output.data, dialer.output.len);
        test_pass(&dialer, &acceptor);
        buf_append(&acceptor_sent, acceptor.output.data, acceptor.output.len);
        test_pass(&acceptor, &dialer);
    }
}

static void expect_proof(enum peer_proof proof)
{
    talk(TEST_ROUND_TRIPS);
    assert_true(dialer.state == PEER_SETUP_HAS_ACK && dialer.ack.verdict == HANDSHAKE_ACCEPTED);
    assert_true(dialer.proof == proof && acceptor.proof == proof);
}

static void assert_refused(const struct peer_setup *o, enum handshake_verdict verdict)
{
    assert_int_equal(o->state, PEER_SETUP_REFUSED);
    assert_int_equal(o->ack.verdict, verdict);
    assert_int_equal(o->hello.sender_id, 0); /* none was made or decoded */
}

static void expect_refusal_by(const struct peer_setup *o, enum handshake_verdict verdict)
{
    talk(TEST_ROUND_TRIPS);
    assert_refused(o, verdict);
}

TEST(one_shared_secret_is_enough)
{
    static const char *const pairs[][2] = {{"a", "a"}, {"ab", "b"}, {"b", "ab"}, {"ab", "ca"}};
    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        begin(test_secrets(pairs[i][0]), test_secrets(pairs[i][1]));
        expect_proof(PEER_PROOF_SECRET);
    }
    begin(with_tls(test_secrets("a"), NULL), with_tls(test_secrets("a"), "wildcard"));
    expect_proof(PEER_PROOF_SECRET);
}

TEST(a_dialer_without_the_secret_gets_a_nonce_and_a_verdict)
{
    begin(test_secrets("ab"), test_secrets("cd"));
    expect_refusal_by(&acceptor, HANDSHAKE_PROOF);
    assert_int_equal(acceptor_sent.len, NONCE_MESSAGE_BYTES + HANDSHAKE_ACK_HEAD_BYTES);
    assert_int_equal(dialer.ack.verdict, HANDSHAKE_PROOF);
    begin((struct peer_trust){0}, test_secrets("a"));
    expect_refusal_by(&acceptor, HANDSHAKE_PROOF);
    begin(certified("n1"), with_tls(test_secrets("a"), "n2"));
    expect_refusal_by(&acceptor, HANDSHAKE_PROOF);
}

TEST(an_acceptor_without_the_secret_gets_no_hello_and_is_not_believed)
{
    begin(test_secrets("a"), (struct peer_trust){0});
    expect_refusal_by(&dialer, HANDSHAKE_PROOF);
    static const enum handshake_verdict verdicts[] = {HANDSHAKE_ACCEPTED, HANDSHAKE_LEVEL, HANDSHAKE_FOLDER};
    for (size_t i = 0; i < 3; i++) {
        begin(test_secrets("a"), (struct peer_trust){0});
        handshake_ack_encode(&(struct handshake_ack){verdicts[i], test_greeting}, &acceptor.output);
        peer_setup_receive(&dialer, buf_bytes(&acceptor.output));
        assert_int_equal(dialer.ack.verdict, HANDSHAKE_GARBAGE);
    }
}

TEST(a_replay_proves_nothing)
{
    begin(test_secrets("a"), test_secrets("a"));
    expect_proof(PEER_PROOF_SECRET);
    begin(test_secrets("a"), test_secrets("a"));
    test_feed(&acceptor, buf_bytes(&dialer_sent));
    assert_refused(&acceptor, HANDSHAKE_PROOF);
    test_feed(&dialer, buf_bytes(&acceptor_sent));
    assert_refused(&dialer, HANDSHAKE_PROOF);
}

TEST(a_reflection_proves_nothing)
{
    begin(test_secrets("a"), (struct peer_trust){0});
    talk(1);
    buf_append(&acceptor.output, dialer.output.data, dialer.output.len);
    test_pass(&acceptor, &dialer);
    assert_refused(&dialer, HANDSHAKE_PROOF);
}

TEST(a_proof_is_for_one_pair_of_one_cluster)
{
    static const unsigned others[] = {0, 1, 3};
    for (size_t i = 0; i < 3; i++) {
        begin(test_secrets("a"), test_secrets("a"));
        peer_setup_accept(&acceptor, &test_selves[others[i]], &acceptor_trust);
        expect_refusal_by(&acceptor, HANDSHAKE_PROOF);
    }
    begin(test_secrets("a"), test_secrets("a"));
    dialer.output.data[15] = 3; /* its id */
    expect_refusal_by(&acceptor, HANDSHAKE_PROOF);
    begin(test_secrets("a"), test_secrets("a"));
    talk(2);
    dialer.output.data[39] = 3; /* the sender in the hello */
    talk(1);
    assert_int_equal(dialer.ack.verdict, HANDSHAKE_PROOF);
}

static void forward(
    struct peer_setup *from, struct tls_stream *in, struct tls_stream *out, struct peer_setup *to)
{
    struct buf plain = {0}, back = {0}, on = {0};
    assert_int_equal(tls_stream_receive(in, buf_bytes(&from->output), &plain, &back), STATUS_OK);
    buf_clear(&from->output);
    assert_int_equal(tls_stream_send(out, buf_bytes(&plain), &on), STATUS_OK);
    test_feed(from, buf_bytes(&back));
    test_feed(to, buf_bytes(&on));
    buf_deinit(&plain);
    buf_deinit(&back);
    buf_deinit(&on);
}

TEST(a_proof_does_not_pass_from_one_tls_session_to_another)
{
    begin(with_tls(test_secrets("a"), "n1"), with_tls(test_secrets("a"), "n2"));
    struct buf first = {0};
    struct tls_stream *left = tls_stream_accept(acceptor_trust.tls, TLS_OFF);
    struct tls_stream *right = tls_stream_connect(dialer_trust.tls, "n2.wb.test", &first);
    test_feed(&acceptor, buf_bytes(&first));
    for (unsigned i = 0; i < TEST_ROUND_TRIPS; i++) {
        forward(&acceptor, right, left, &dialer);
        forward(&dialer, left, right, &acceptor);
    }
    assert_refused(&acceptor, HANDSHAKE_PROOF);
    tls_stream_destroy(left);
    tls_stream_destroy(right);
    buf_deinit(&first);
}

TEST(only_the_nodes_own_certificate_proves_it)
{
    begin(certified("n1"), certified("n2"));
    expect_proof(PEER_PROOF_CERTIFICATE);
    static const char *const unfit[] = {NULL, "client", "n2", "wildcard", "client-on-n1", "n1.wb.test"};
    for (size_t i = 0; i < sizeof unfit / sizeof unfit[0]; i++) {
        begin(certified(unfit[i]), certified("n2"));
        expect_refusal_by(&acceptor, HANDSHAKE_PROOF);
    }
    begin(certified("foreign-n1"), certified("n2"));
    expect_refusal_by(&acceptor, HANDSHAKE_TLS);
    begin(certified("n1"), certified("client"));
    expect_refusal_by(&dialer, HANDSHAKE_TLS);
    begin(certified("n1"), certified("wildcard"));
    expect_refusal_by(&dialer, HANDSHAKE_PROOF);
}

TEST(a_configured_name_takes_the_place_of_the_hosts)
{
    struct peer_trust a = certified("node"), b = certified("node");
    strcpy(a.certificate_name, "localhost");
    strcpy(b.certificate_name, "localhost");
    begin(a, b);
    expect_proof(PEER_PROOF_CERTIFICATE);
}

TEST(neither_end_goes_below_what_it_requires)
{
    begin(test_secrets("a"), with_tls(test_secrets("a"), "n2"));
    expect_refusal_by(&acceptor, HANDSHAKE_TLS_REQUIRED);
    enum peer_security security = PEER_SECURITY_TLS;
    assert_false(peer_trust_weaker_security(&acceptor_trust, &security));
    acceptor_trust.requires_tls = false;
    assert_true(peer_trust_weaker_security(&acceptor_trust, &security) && security == PEER_SECURITY_SECRET);
    assert_false(peer_trust_weaker_security(&acceptor_trust, &security));
    acceptor_trust.requires_proof = false;
    assert_true(peer_trust_weaker_security(&acceptor_trust, &security) && security == PEER_SECURITY_NONE);
}

TEST(an_endless_tls_handshake_is_refused)
{
    begin((struct peer_trust){0}, certified("n2"));
    static const uint8_t head[] = {TLS_FIRST_BYTE, 3, 1, 0, 4, 1, 1, 0, 0}; /* a ClientHello of 64 KiB */
    static const uint8_t record[5 + 256] = {TLS_FIRST_BYTE, 3, 1, 1, 0};
    test_feed(&acceptor, bytes_of(head, sizeof head));
    for (size_t n = 0; n < PEER_SETUP_BYTES_MAX; n += sizeof record) {
        test_feed(&acceptor, bytes_of(record, sizeof record));
    }
    assert_refused(&acceptor, HANDSHAKE_GARBAGE);
}

TEST(a_proof_for_any_node_is_only_for_a_question)
{
    begin(test_secrets("a"), test_secrets("a"));
    dialer.acceptor_id = HANDSHAKE_ANY_NODE;
    expect_proof(PEER_PROOF_SECRET);
    begin(test_secrets("a"), test_secrets("a"));
    dialer.acceptor_id = HANDSHAKE_ANY_NODE;
    talk(2);
    dialer.output.data[47] = 2; /* the target in the hello */
    talk(1);
    assert_int_equal(dialer.ack.verdict, HANDSHAKE_PROOF);
}

TEST(a_removal_is_believed_only_of_a_proven_node)
{
    static const struct cluster_nodes list = {.gone = {1}, .n_gone = 1};
    const struct handshake_self without_dialer = {7, 2, 1, 300, test_nodes + 1, 2, &list};
    for (unsigned i = 0; i < 3; i++) {
        begin(i < 2 ? certified("n1") : test_secrets("a"),
            i < 2 ? certified(i == 0 ? "n2" : "wildcard") : test_secrets("b"));
        peer_setup_accept(&acceptor, &without_dialer, &acceptor_trust);
        expect_refusal_by(&acceptor, HANDSHAKE_GONE);
        assert_int_equal(dialer.ack.verdict, i == 0 ? HANDSHAKE_GONE : HANDSHAKE_PROOF);
    }
}

int main(void)
{
    static const struct test_certificate certificates[] = {
        {.name = "n1", .issuer = "ca", .hosts = "DNS:n1.wb.test", .usage = "serverAuth,clientAuth"},
        {.name = "n2", .issuer = "ca", .hosts = "DNS:n2.wb.test"},
        {.name = "wildcard", .issuer = "ca", .hosts = "DNS:*.wb.test"},
        {.name = "client-on-n1", .issuer = "ca", .hosts = "DNS:n1.wb.test", .usage = "clientAuth"},
        {.name = "n1.wb.test", .issuer = "ca", .hosts = "email:user@wb.test"},
        {.name = "foreign-n1", .issuer = "other-ca", .hosts = "DNS:n1.wb.test"},
    };
    dir = test_certificates_create();
    for (size_t i = 0; i < sizeof certificates / sizeof certificates[0]; i++) {
        test_certificate_write(dir, certificates[i]);
    }
    int failed = test_run_all(NULL, NULL);
    begin((struct peer_trust){0}, (struct peer_trust){0});
    buf_deinit(&dialer_sent);
    buf_deinit(&acceptor_sent);
    test_certificates_destroy(dir);
    return failed;
}
