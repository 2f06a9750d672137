/* What the files of proto/tls share. */
#ifndef WB_PROTO_TLS_PRIVATE_H
#define WB_PROTO_TLS_PRIVATE_H

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <stdatomic.h>

#include "proto/tls/tls_stream.h"

/* Host names are matched against subjectAltName only, because the common name of a client certificate is a
 * user's name. */
#define TLS_HOST_FLAGS (X509_CHECK_FLAG_NEVER_CHECK_SUBJECT | X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS)

struct tls_context {
    atomic_uint references;
    SSL_CTX *ssl;
    BIO_METHOD *transport;
    struct tls_validity validity;
    uint64_t files_hash;
};

/* ---- tls_context.c ---- */

bool tls_certificate_is_node(X509 *certificate, const char *host);
int64_t tls_time_seconds(const ASN1_TIME *time);

/* ---- tls_files.c ---- */

bool tls_files_load(
    struct tls_context *context, const struct tls_files *files, char *errmsg, size_t errmsg_len);

/* ---- tls_stream.c ---- */

/* Create the BIO type through which OpenSSL reads and writes the buffers of a stream's caller. NULL: no
 * memory. */
BIO_METHOD *tls_transport_create(void);

/* ---- tls_explain.c ---- */

/* Why this end refuses the peer's certificate. */
void tls_explain_certificate(const SSL *ssl, X509_STORE_CTX *check, char out[TLS_ERROR_BYTES]);
/* Describe @error, which is from OpenSSL's queue. Returns INVALID or IO, as tls_stream_receive does. */
enum status tls_explain_error(const SSL *ssl, unsigned long error, char out[TLS_ERROR_BYTES]);
/* OpenSSL's own words; never NULL. */
const char *tls_reason(unsigned long error);

#endif
