/* Two streams in memory, and the files that contexts are made of. Runs in the certificates' folder. */
#include <string.h>
#include <unistd.h>

#include "proto/test/test.h"
#include "proto/tls/test/certificates.h"
#include "proto/tls/tls_private.h"

struct end {
    struct tls_stream *stream;
    struct buf plain, wire;
    enum status status;
};

struct pair {
    struct end client, server;
};

static void assert_says(const char *text, const char *words)
{
    if (strstr(text, words) == NULL) {
        fail_msg("\"%s\" lacks \"%s\"", text, words);
    }
}

static void deliver(struct end *from, struct end *to, size_t len)
{
    to->status = tls_stream_receive(to->stream, bytes_of(from->wire.data, len), &to->plain, &to->wire);
    buf_consume(&from->wire, len);
    assert_int_equal(ERR_peek_error(), 0);
}

/* Takes both contexts. */
static void shake_hands(struct pair *p, struct tls_context *client, const char *host,
    struct tls_context *server, enum tls_mode client_certificates)
{
    *p = (struct pair){.server.stream = tls_stream_accept(server, client_certificates)};
    p->client.stream = tls_stream_connect(client, host, &p->client.wire);
    assert_non_null(p->client.stream);
    tls_context_unref(client);
    tls_context_unref(server);
    while (p->client.wire.len > 0) {
        deliver(&p->client, &p->server, p->client.wire.len);
        deliver(&p->server, &p->client, p->server.wire.len);
    }
}

static void pair_deinit(struct pair *p)
{
    struct end *ends[] = {&p->client, &p->server};
    for (size_t i = 0; i < 2; i++) {
        tls_stream_destroy(ends[i]->stream);
        buf_deinit(&ends[i]->plain);
        buf_deinit(&ends[i]->wire);
    }
}

static struct tls_context *context_of(const char *name)
{
    return test_certificate_context(".", name, "ca");
}

TEST(carries_bytes_however_they_are_cut)
{
    static uint8_t text[2 * TLS_RECORD_BYTES + 7];
    for (size_t i = 0; i < sizeof text; i++) {
        text[i] = (uint8_t)(i % 251);
    }
    struct pair p;
    shake_hands(&p, context_of(NULL), "localhost", context_of("node"), TLS_OFF);
    assert_int_equal(tls_stream_send(p.client.stream, bytes_of(text, sizeof text), &p.client.wire), 0);
    while (p.client.wire.len > 0) {
        size_t before = p.server.plain.len;
        ERR_raise(ERR_LIB_USER, 1); /* left by another user of OpenSSL */
        deliver(&p.client, &p.server, 1);
        assert_int_equal(p.server.status, STATUS_OK);
        assert_int_equal(tls_stream_record_begun(p.server.stream), p.server.plain.len == before);
    }
    assert_int_equal(tls_stream_send(p.server.stream, buf_bytes(&p.server.plain), &p.server.wire), 0);
    tls_stream_shutdown(p.server.stream, &p.server.wire);
    deliver(&p.server, &p.client, p.server.wire.len);
    assert_int_equal(p.client.status, STATUS_CLOSED);
    assert_int_equal(p.client.plain.len, sizeof text);
    assert_memory_equal(p.client.plain.data, text, sizeof text);
    pair_deinit(&p);
}

TEST(both_ends_learn_why_a_handshake_fails)
{
    static const struct {
        const char *client, *host, *server;
        enum tls_mode client_certificates;
        const char *client_reads, *server_reads; /* NULL: it works */
    } cases[] = {
        {NULL, "127.0.0.1", "node", TLS_OPTIONAL, NULL, NULL},
        {"client", "::1", "node", TLS_REQUIRED, NULL, NULL},
        {NULL, "127.0.0.2", "node", TLS_OFF, "(it names DNS:localhost", "refuses our"},
        {NULL, "node", "node", TLS_OFF, "not for node", "refuses our"},
        {NULL, "ca", "ca", TLS_OFF, "it names no host", "refuses our"},
        {NULL, "localhost", "expired", TLS_OFF, "server's certificate expired at 2", "has expired"},
        {NULL, "localhost", "stranger", TLS_OFF, "not trusted here (/CN=other-ca)", "does not trust"},
        {NULL, "localhost", "node", TLS_REQUIRED, "requires a client certificate", "sent no certificate"},
        {"stranger", "localhost", "node", TLS_OPTIONAL, "does not trust", "not trusted here"},
        {"expired", "localhost", "node", TLS_REQUIRED, "has expired", "client's certificate expired"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct pair p;
        shake_hands(&p, context_of(cases[i].client), cases[i].host, context_of(cases[i].server),
            cases[i].client_certificates);
        bool works = cases[i].client_reads == NULL;
        if (!works) {
            assert_says(tls_stream_error(p.client.stream), cases[i].client_reads);
            assert_says(tls_stream_error(p.server.stream), cases[i].server_reads);
        }
        assert_int_equal(p.client.status, works ? STATUS_OK : STATUS_INVALID);
        assert_int_equal(tls_stream_established(p.server.stream), works);
        assert_int_equal(
            tls_stream_peer_is_node(p.server.stream, "client.example"), works && cases[i].client != NULL);
        pair_deinit(&p);
    }
}

TEST(accepts_tls_1_2_and_nothing_older)
{
    for (int version = TLS1_1_VERSION; version <= TLS1_2_VERSION; version++) {
        struct tls_context *old = context_of(NULL);
        SSL_CTX_set_cipher_list(old->ssl, "ALL:@SECLEVEL=0");
        SSL_CTX_set_min_proto_version(old->ssl, version);
        SSL_CTX_set_max_proto_version(old->ssl, version);
        struct pair p;
        shake_hands(&p, old, "localhost", context_of("node"), TLS_OFF);
        assert_int_equal(tls_stream_established(p.client.stream), version == TLS1_2_VERSION);
        if (version < TLS1_2_VERSION) {
            assert_says(tls_stream_error(p.server.stream), "TLS 1.2 or newer");
        }
        pair_deinit(&p);
    }
}

static SSL *last_client;

static void note_client(const SSL *ssl, int where, int result)
{
    last_client = (SSL *)ssl;
}

TEST(key_updates_are_limited)
{
    struct pair p;
    struct tls_context *client = context_of(NULL);
    SSL_CTX_set_info_callback(client->ssl, note_client);
    shake_hands(&p, client, "localhost", context_of("node"), TLS_OFF);
    for (int i = 1; i <= 33; i++) {
        SSL_key_update(last_client, SSL_KEY_UPDATE_NOT_REQUESTED);
        tls_stream_send(p.client.stream, bytes_from_text("x"), &p.client.wire);
        deliver(&p.client, &p.server, p.client.wire.len);
        assert_int_equal(p.server.status, i <= 32 ? STATUS_OK : STATUS_IO);
    }
    pair_deinit(&p);
}

/* Write the file @path: the file @first, the text @between, the file @second. */
static void join_files(const char *path, const char *first, const char *between, const char *second)
{
    FILE *out = fopen(path, "w");
    for (int i = 0; i < 2; i++) {
        char text[4096];
        FILE *in = fopen(i == 0 ? first : second, "r");
        fwrite(text, 1, fread(text, 1, sizeof text, in), out);
        fputs(i == 0 ? between : "", out);
        fclose(in);
    }
    fclose(out);
}

TEST(a_chain_is_sent_and_expires_with_its_first_part)
{
    char error[TLS_ERROR_BYTES];
    test_certificate_write(".", (struct test_certificate){.name = "middle", .issuer = "ca", .days = 2});
    test_certificate_write(".", (struct test_certificate){.name = "a", .issuer = "middle", .hosts = "DNS:a"});
    join_files("chain", "a.crt", "a remark\r", "middle.crt");
    join_files("all", "a.key", "", "chain");
    struct tls_context *server =
        tls_context_create(&(struct tls_files){.certificate = "all"}, error, sizeof error);
    assert_non_null(server);
    assert_in_range(tls_context_validity(server).until_s - time(NULL), 86400, 2 * 86400);
    struct pair p;
    shake_hands(&p, context_of(NULL), "a", server, TLS_OFF);
    assert_true(tls_stream_established(p.server.stream));
    pair_deinit(&p);
}

TEST(names_what_is_wrong_with_a_file)
{
    static const struct {
        struct tls_files files;
        const char *words;
    } cases[] = {
        {{.ca = "missing"}, "the CA file missing cannot be read: No such file"},
        {{.ca = "."}, "is a folder"},
        {{.ca = "empty"}, "is empty"},
        {{.ca = "long"}, "longer than 1 MiB"},
        {{.ca = "words"}, "not in PEM format"},
        {{.ca = "cut"}, "damaged certificate"},
        {{.certificate = "node.key", .key = "node.crt"}, "swapped"},
        {{.certificate = "node.crt"}, "has no private key"},
        {{.key = "node.key"}, "without its certificate"},
        {{.certificate = "node.crt", .key = "client.key"}, "client.key does not match"},
        {{.certificate = "locked.crt", .key = "locked.key"}, "has a passphrase"},
        {{.certificate = "node.crt", .key = "-----BEGIN secret"}, "the key file setting must be the path"},
    };
    test_certificate_write(
        ".", (struct test_certificate){.name = "locked", .issuer = "ca", .passphrase = "secret"});
    join_files("empty", "/dev/null", "", "/dev/null");
    join_files("words", "/dev/null", "words", "/dev/null");
    join_files("cut", "ca.crt", "-----BEGIN CERTIFICATE-----\nMIIB", "/dev/null");
    join_files("long", "ca.crt", "", "/dev/null");
    assert_int_equal(truncate("long", TLS_FILE_BYTES_MAX + 1), 0);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char error[TLS_ERROR_BYTES];
        assert_null(tls_context_create(&cases[i].files, error, sizeof error));
        assert_says(error, cases[i].words);
        assert_int_equal(ERR_peek_error(), 0);
    }
}

int main(void)
{
    char *dir = test_certificates_create();
    int failed = chdir(dir) != 0 || test_run_all(NULL, NULL) != 0;
    test_certificates_destroy(dir);
    return failed;
}
