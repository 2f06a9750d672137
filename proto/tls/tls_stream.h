/* One end of a TLS connection, version 1.2 or newer, without a socket: the caller moves the bytes.
 *
 * Each call appends to @wire what must be sent to the peer. Send those bytes even after a failure: they are
 * the alert that tells the peer why. A stream buffers nothing but an incomplete record, so it needs a call
 * only when the socket has input. Sessions are never resumed, so each connection is verified against the
 * current certificate files. Threading: one thread at a time. */
#ifndef WB_PROTO_TLS_STREAM_H
#define WB_PROTO_TLS_STREAM_H

#include "proto/base/buf.h"
#include "proto/base/status.h"
#include "proto/tls/tls_context.h"

enum {
    TLS_FIRST_BYTE = 0x16,        /* the first byte that a TLS client sends */
    TLS_RECORD_BYTES = 16 * 1024, /* of plain text in a record, at most */
    TLS_BINDING_BYTES = 32,
};

struct tls_stream;

/* Create the server's end. With TLS_OPTIONAL, a client need not send a certificate, but one that it sends is
 * verified. NULL: no memory. */
struct tls_stream *tls_stream_accept(struct tls_context *context, enum tls_mode client_certificates);
/* The client's end. The server's certificate must be for @host, a DNS name or an IP address without brackets.
 * NULL: no memory, or @host is empty or longer than 255 bytes. */
struct tls_stream *tls_stream_connect(struct tls_context *context, const char *host, struct buf *wire);
/* Accepts NULL. */
void tls_stream_destroy(struct tls_stream *stream);

/* Process all of @received: continue the handshake, and append the plain text of complete records to @plain,
 * even if the call then fails. Returns OK; CLOSED if the peer has ended its side; INVALID if one end does not
 * accept the other, so that reconnecting is useless; or IO for another failure. A failure is final. */
enum status tls_stream_receive(
    struct tls_stream *stream, struct bytes received, struct buf *plain, struct buf *wire);
/* Has the handshake ended? Even then, a client may still be told that its certificate is refused. */
bool tls_stream_established(const struct tls_stream *stream);
/* Encrypt all of @plain. Only when established. OK, or a failure. */
enum status tls_stream_send(struct tls_stream *stream, struct bytes plain, struct buf *wire);
/* Tell the peer that nothing follows. Does nothing the second time, in the handshake, or after a failure. */
void tls_stream_shutdown(struct tls_stream *stream, struct buf *wire);

/* The cause of the failure and what to do, in printable ASCII. Lives as long as the stream. */
const char *tls_stream_error(const struct tls_stream *stream);
/* Has a part of a record been received? */
bool tls_stream_record_begun(const struct tls_stream *stream);
/* An estimate of the memory that the stream holds now. */
size_t tls_stream_bytes(const struct tls_stream *stream);

/* Test two contexts with a handshake in memory. Each end verifies the other as on a real connection, except
 * that no host name is checked. On failure, @why has the message of the end that refused. */
bool tls_stream_rehearse(struct tls_context *client, struct tls_context *server,
    enum tls_mode client_certificates, char why[TLS_ERROR_BYTES]);

/* ---- When established ---- */

/* Has the peer shown a certificate from a trusted CA? */
bool tls_stream_peer_certified(const struct tls_stream *stream);
/* Has the peer shown the certificate of the node at @host? See tls_context_is_node. */
bool tls_stream_peer_is_node(const struct tls_stream *stream, const char *host);
/* Get the channel binding: a value that only the two ends of this connection know. A proof of identity that
 * includes this value cannot be relayed to another connection. Returns false if memory runs out. */
bool tls_stream_binding(const struct tls_stream *stream, uint8_t out[TLS_BINDING_BYTES]);

#endif
