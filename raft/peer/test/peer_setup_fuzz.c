/* A libFuzzer target for all that comes before a link's frames. Build and run with tools/fuzz.
 *
 * The first byte chooses the secrets of two ends, and whether they use TLS. The rest is given to each end as
 * it is, and is also taken as changes to what they send each other. An end that requires a secret which the
 * other lacks must never get as far as a hello, or a greeting in an ack. */
#include "proto/base/check.h"
#include "proto/tls/test/certificates.h"
#include "raft/peer/test/test_setups.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static struct tls_context *context(void)
{
    static struct tls_context *made;
    if (made == NULL) {
        char *dir = test_certificates_create();
        test_certificate_write(
            dir, (struct test_certificate){.name = "n2", .issuer = "ca", .hosts = "DNS:n2.wb.test"});
        made = test_certificate_context(dir, "n2", "ca");
        test_certificates_destroy(dir);
    }
    return made;
}

/* Each change has three bytes: the turn, the position, the bits. */
static void change_output(struct buf *output, unsigned turn, struct bytes changes)
{
    for (size_t i = 0; i + 3 <= changes.len && output->len > 0; i += 3) {
        if (changes.data[i] % 16 == turn) {
            output->data[(changes.data[i] / 16 * 256u + changes.data[i + 1]) % output->len] ^=
                changes.data[i + 2];
        }
    }
}

static void run(const struct peer_trust trusts[2], bool may_succeed, bool raw, struct bytes input)
{
    struct peer_setup ends[2];
    peer_setup_dial(&ends[0], &test_selves[1], &trusts[0], 2, peer_trust_best_security(&trusts[0]));
    peer_setup_accept(&ends[1], &test_selves[2], &trusts[1]);
    for (unsigned turn = 0; turn < 2 * TEST_ROUND_TRIPS; turn++) {
        if (raw) {
            test_feed(&ends[turn % 2], input);
        } else {
            change_output(&ends[turn % 2].output, turn, input);
            test_pass(&ends[turn % 2], &ends[1 - turn % 2]);
        }
    }
    for (unsigned i = 0; i < 2; i++) {
        if (trusts[i].requires_proof && !may_succeed) {
            CHECK(ends[i].hello.sender_id == 0 && ends[i].state != PEER_SETUP_HAS_HELLO);
            CHECK(
                ends[i].state != PEER_SETUP_HAS_ACK || !handshake_verdict_has_greeting(ends[i].ack.verdict));
        }
        peer_setup_deinit(&ends[i]);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char *const secrets[] = {"", "a", "b", "ab"};
    if (size == 0) {
        return 0;
    }
    struct peer_trust trusts[2];
    for (unsigned i = 0; i < 2; i++) {
        unsigned bits = data[0] >> 4 * i;
        trusts[i] = test_secrets(secrets[bits & 3]);
        trusts[i].requires_proof = trusts[i].n_keys > 0 && (bits & 4) != 0;
        trusts[i].tls = (bits & 8) != 0 ? context() : NULL;
    }
    run(trusts, false, true, bytes_of(data + 1, size - 1));
    run(trusts, (data[0] & data[0] >> 4 & 3) != 0, false, bytes_of(data + 1, size - 1));
    return 0;
}
