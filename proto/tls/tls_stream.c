/* OpenSSL reads and writes the caller's buffers through a BIO of our own. A socket BIO would raise SIGPIPE.
 * Memory BIOs would copy all data once more, and would never shrink. */
#include <stdlib.h>
#include <string.h>

#include "proto/tls/tls_private.h"

/* The memory that OpenSSL 3.0 holds for one connection, measured and rounded up. */
enum {
    ESTABLISHED_BYTES = 16 * 1024,
    CERTIFIED_BYTES = 26 * 1024, /* with a certificate of the peer */
    HANDSHAKE_BYTES = 64 * 1024,
    RECORD_BUFFER_BYTES = TLS_RECORD_BYTES + 1024,
};

/* Handshake messages that arrive after the handshake, such as key updates, are cheap to send and costly to
 * process. A peer may send LATE_MESSAGES_FREE of them, and one more for each LATE_MESSAGE_TEXT_BYTES of
 * data. */
enum { LATE_MESSAGES_FREE = 32, LATE_MESSAGE_TEXT_BYTES = 64 * 1024 };

struct tls_stream {
    struct tls_context *context;
    SSL *ssl;
    struct bytes received; /* during a call: what OpenSSL has yet to read */
    struct buf *wire;      /* during a call: where OpenSSL appends what must be sent */
    bool established;
    uint64_t text_bytes; /* in both directions */
    uint64_t late_messages;
    enum status failure;
    char error[TLS_ERROR_BYTES];
};

/* ---- The BIO ---- */

static int transport_read(BIO *bio, char *out, size_t room, size_t *n)
{
    struct tls_stream *stream = BIO_get_data(bio);
    BIO_clear_retry_flags(bio);
    *n = room < stream->received.len ? room : stream->received.len;
    if (*n == 0) {
        BIO_set_retry_read(bio);
        return 0;
    }
    memcpy(out, stream->received.data, *n);
    stream->received = bytes_of(stream->received.data + *n, stream->received.len - *n);
    return 1;
}

static int transport_write(BIO *bio, const char *data, size_t len, size_t *n)
{
    struct tls_stream *stream = BIO_get_data(bio);
    BIO_clear_retry_flags(bio);
    buf_append(stream->wire, data, len);
    *n = stream->wire->failed ? 0 : len;
    return !stream->wire->failed;
}

static long transport_control(BIO *bio, int command, long number, void *pointer)
{
    return command == BIO_CTRL_FLUSH;
}

BIO_METHOD *tls_transport_create(void)
{
    BIO_METHOD *method = BIO_meth_new(BIO_TYPE_SOURCE_SINK, "wbcache");
    if (method != NULL) {
        BIO_meth_set_read_ex(method, transport_read);
        BIO_meth_set_write_ex(method, transport_write);
        BIO_meth_set_ctrl(method, transport_control);
    }
    return method;
}

/* ---- Calls of OpenSSL ---- */

/* Clear OpenSSL's error queue, or SSL_get_error would take errors that the application left there for ours.
 * Peeking first is faster than always clearing. */
static void empty_error_queue(void)
{
    if (ERR_peek_error() != 0) {
        ERR_clear_error();
    }
}

static enum status tls_stream_out_of_memory(struct tls_stream *stream)
{
    snprintf(stream->error, sizeof stream->error, "out of memory");
    return stream->failure = STATUS_IO;
}

/* Turn the result @rc of an OpenSSL call into a status. A call that only needs more input counts as OK. */
static enum status tls_stream_result(struct tls_stream *stream, int rc)
{
    int error = SSL_get_error(stream->ssl, rc);
    if (stream->wire->failed) {
        tls_stream_out_of_memory(stream);
    } else if (stream->failure == STATUS_OK && error != SSL_ERROR_NONE && error != SSL_ERROR_WANT_READ &&
               error != SSL_ERROR_ZERO_RETURN) {
        stream->failure = tls_explain_error(stream->ssl, ERR_peek_error(), stream->error);
    }
    empty_error_queue();
    return error == SSL_ERROR_ZERO_RETURN ? STATUS_CLOSED : stream->failure;
}

/* OpenSSL shows a refused certificate only to this callback, so the error message is made here. */
static int tls_stream_on_verified(int ok, X509_STORE_CTX *check)
{
    if (!ok) {
        const SSL *ssl = X509_STORE_CTX_get_ex_data(check, SSL_get_ex_data_X509_STORE_CTX_idx());
        struct tls_stream *stream = BIO_get_data(SSL_get_rbio(ssl));
        tls_explain_certificate(ssl, check, stream->error);
        stream->failure = STATUS_INVALID;
    }
    return ok;
}

static void tls_stream_on_message(
    int written, int version, int type, const void *message, size_t len, SSL *ssl, void *data)
{
    struct tls_stream *stream = data;
    if (type == SSL3_RT_HANDSHAKE && !written && stream->established &&
        ++stream->late_messages > LATE_MESSAGES_FREE + stream->text_bytes / LATE_MESSAGE_TEXT_BYTES) {
        snprintf(stream->error, sizeof stream->error, "TLS has failed: too many key updates");
        stream->failure = STATUS_IO;
        stream->received.len = 0;
    }
}

/* ---- Beginning and end ---- */

static struct tls_stream *tls_stream_create(struct tls_context *context, int verify)
{
    struct tls_stream *stream = calloc(1, sizeof *stream);
    if (stream == NULL) {
        return NULL;
    }
    stream->context = tls_context_ref(context);
    stream->ssl = SSL_new(context->ssl);
    BIO *bio = stream->ssl != NULL ? BIO_new(context->transport) : NULL;
    empty_error_queue();
    if (bio == NULL) {
        tls_stream_destroy(stream);
        return NULL;
    }
    BIO_set_data(bio, stream);
    BIO_set_init(bio, 1);
    SSL_set_bio(stream->ssl, bio, bio);
    SSL_set_verify(stream->ssl, verify, tls_stream_on_verified);
    SSL_set_msg_callback(stream->ssl, tls_stream_on_message);
    SSL_set_msg_callback_arg(stream->ssl, stream);
    return stream;
}

struct tls_stream *tls_stream_accept(struct tls_context *context, enum tls_mode client_certificates)
{
    static const int verify[] = {
        [TLS_OFF] = SSL_VERIFY_NONE,
        [TLS_OPTIONAL] = SSL_VERIFY_PEER,
        [TLS_REQUIRED] = SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT,
    };
    struct tls_stream *stream = tls_stream_create(context, verify[client_certificates]);
    if (stream != NULL) {
        SSL_set_accept_state(stream->ssl);
    }
    return stream;
}

/* Make OpenSSL verify that the certificate is for @host. An empty name is refused, because it would switch
 * the check off. A DNS name is also sent to the server (SNI); an IP address is not. */
static bool expect_host(SSL *ssl, const char *host)
{
    bool ok = X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), host) == 1 ||
              (host[0] != '\0' && SSL_set1_host(ssl, host) == 1 && SSL_set_tlsext_host_name(ssl, host) == 1);
    empty_error_queue();
    return ok;
}

struct tls_stream *tls_stream_connect(struct tls_context *context, const char *host, struct buf *wire)
{
    struct tls_stream *stream = tls_stream_create(context, SSL_VERIFY_PEER);
    if (stream == NULL) {
        return NULL;
    }
    stream->wire = wire;
    if (!expect_host(stream->ssl, host) || tls_stream_result(stream, SSL_connect(stream->ssl)) != STATUS_OK) {
        tls_stream_destroy(stream);
        return NULL;
    }
    return stream;
}

void tls_stream_shutdown(struct tls_stream *stream, struct buf *wire)
{
    if (stream->established && stream->failure == STATUS_OK &&
        (SSL_get_shutdown(stream->ssl) & SSL_SENT_SHUTDOWN) == 0) {
        stream->wire = wire;
        SSL_shutdown(stream->ssl);
        empty_error_queue();
    }
}

void tls_stream_destroy(struct tls_stream *stream)
{
    if (stream != NULL) {
        SSL_free(stream->ssl);
        tls_context_unref(stream->context);
        free(stream);
    }
}

/* ---- Bytes ---- */

enum status tls_stream_receive(
    struct tls_stream *stream, struct bytes received, struct buf *plain, struct buf *wire)
{
    enum status status = stream->failure;
    stream->received = received;
    stream->wire = wire;
    empty_error_queue();
    /* No decrypted data stays inside OpenSSL: it does not read ahead, and `text` has room for a whole
     * record. */
    while (status == STATUS_OK && stream->received.len > 0) {
        int rc;
        if (stream->established) {
            uint8_t text[TLS_RECORD_BYTES];
            rc = SSL_read(stream->ssl, text, sizeof text);
            if (rc > 0) {
                buf_append(plain, text, (size_t)rc);
                stream->text_bytes += (size_t)rc;
            }
        } else {
            rc = SSL_do_handshake(stream->ssl);
            stream->established = rc == 1;
        }
        status = tls_stream_result(stream, rc);
    }
    stream->received = bytes_of(NULL, 0);
    if (plain->failed) {
        return tls_stream_out_of_memory(stream);
    }
    return status;
}

enum status tls_stream_send(struct tls_stream *stream, struct bytes plain, struct buf *wire)
{
    size_t written;
    if (stream->failure != STATUS_OK || plain.len == 0) {
        return stream->failure;
    }
    stream->wire = wire;
    empty_error_queue();
    stream->text_bytes += plain.len;
    if (SSL_write_ex(stream->ssl, plain.data, plain.len, &written) != 1) {
        tls_stream_result(stream, 0);
        if (stream->failure == STATUS_OK) { /* OpenSSL wants a retry, which our interface does not offer */
            snprintf(stream->error, sizeof stream->error, "TLS has failed: a handshake is unfinished");
            stream->failure = STATUS_IO;
        }
    }
    return stream->failure;
}

/* ---- Questions ---- */

bool tls_stream_established(const struct tls_stream *stream)
{
    return stream->established;
}

const char *tls_stream_error(const struct tls_stream *stream)
{
    return stream->failure != STATUS_OK ? stream->error : "the other end has closed the connection";
}

bool tls_stream_record_begun(const struct tls_stream *stream)
{
    /* SSL_has_pending misses a record of which only the header has arrived. The read state is then "RB". */
    return SSL_has_pending(stream->ssl) == 1 || strcmp(SSL_rstate_string(stream->ssl), "RB") == 0;
}

size_t tls_stream_bytes(const struct tls_stream *stream)
{
    size_t bytes = ESTABLISHED_BYTES;
    if (SSL_in_init(stream->ssl)) {
        bytes = HANDSHAKE_BYTES;
    } else if (tls_stream_peer_certified(stream)) {
        bytes = CERTIFIED_BYTES;
    }
    if (tls_stream_record_begun(stream)) {
        bytes += RECORD_BUFFER_BYTES;
    }
    return bytes;
}

bool tls_stream_peer_certified(const struct tls_stream *stream)
{
    return stream->established && SSL_get0_peer_certificate(stream->ssl) != NULL;
}

bool tls_stream_peer_is_node(const struct tls_stream *stream, const char *host)
{
    return stream->established && tls_certificate_is_node(SSL_get0_peer_certificate(stream->ssl), host);
}

bool tls_stream_binding(const struct tls_stream *stream, uint8_t out[TLS_BINDING_BYTES])
{
    static const char label[] = "EXPORTER-Channel-Binding";
    int rc =
        SSL_export_keying_material(stream->ssl, out, TLS_BINDING_BYTES, label, sizeof label - 1, NULL, 0, 0);
    empty_error_queue();
    return rc == 1;
}

/* ---- Both ends in memory ---- */

/* Returns the end that has failed, or NULL. */
static const struct tls_stream *shake_hands(struct tls_stream *client, struct tls_stream *server)
{
    struct tls_stream *ends[2] = {client, server};
    struct buf sent[2] = {0}, plain = {0};
    client->wire = &sent[0];
    const struct tls_stream *failed =
        tls_stream_result(client, SSL_connect(client->ssl)) != STATUS_OK ? client : NULL;
    for (size_t from = 0; failed == NULL && sent[from].len > 0; from = 1 - from) {
        size_t to = 1 - from;
        if (tls_stream_receive(ends[to], buf_bytes(&sent[from]), &plain, &sent[to]) != STATUS_OK) {
            failed = ends[to];
        }
        sent[from].len = 0;
    }
    client->wire = server->wire = NULL;
    buf_deinit(&sent[0]);
    buf_deinit(&sent[1]);
    buf_deinit(&plain);
    return failed;
}

bool tls_stream_rehearse(struct tls_context *client, struct tls_context *server,
    enum tls_mode client_certificates, char why[TLS_ERROR_BYTES])
{
    struct tls_stream *dialer = tls_stream_create(client, SSL_VERIFY_PEER);
    struct tls_stream *acceptor = tls_stream_accept(server, client_certificates);
    bool ok = false;
    if (dialer == NULL || acceptor == NULL) {
        snprintf(why, TLS_ERROR_BYTES, "out of memory");
    } else {
        const struct tls_stream *failed = shake_hands(dialer, acceptor);
        ok = failed == NULL;
        snprintf(why, TLS_ERROR_BYTES, "%s", ok ? "" : failed->error);
    }
    tls_stream_destroy(dialer);
    tls_stream_destroy(acceptor);
    return ok;
}
