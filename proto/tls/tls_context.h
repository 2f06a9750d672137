/* What TLS connections share: a certificate, its key, and the trusted CAs. A context never changes. A reload
 * makes a new context, and each stream (tls_stream.h) keeps the context that it began with.
 *
 * No function in proto/tls aborts when memory runs out, or leaves anything in OpenSSL's error queue, because
 * the client library runs in programs that use OpenSSL themselves. Threading: any thread. */
#ifndef WB_PROTO_TLS_CONTEXT_H
#define WB_PROTO_TLS_CONTEXT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { TLS_FILE_BYTES_MAX = 1024 * 1024, TLS_ERROR_BYTES = 512 };

/* Whether a port uses TLS, and whether it asks for client certificates. */
enum tls_mode { TLS_OFF, TLS_OPTIONAL, TLS_REQUIRED };

/* "off", "optional" or "required". */
const char *tls_mode_name(enum tls_mode mode);

struct tls_context;

/* What a port accepts. Zeroed: no TLS. */
struct tls_policy {
    enum tls_mode mode;
    enum tls_mode client_certificates;
    struct tls_context *context; /* NULL if the mode is off */
};

/* Paths of PEM files; NULL: none. */
struct tls_files {
    const char *certificate; /* the own certificate, followed by those of intermediate CAs */
    const char *key;         /* NULL: the key is in the certificate's file */
    const char *ca;
    bool system_ca; /* only if `ca` is NULL: true trusts the system's CAs, false trusts none */
};

/* Read the files. The result has one reference, and serves for both ends of a connection. Returns NULL on
 * failure; @errmsg then names the file and the cause, and says what to do. */
struct tls_context *tls_context_create(const struct tls_files *files, char *errmsg, size_t errmsg_len);
/* Both accept NULL. */
struct tls_context *tls_context_ref(struct tls_context *context);
void tls_context_unref(struct tls_context *context);

/* The period in which the certificate and all of its known issuers are valid, in seconds since 1970. Both are
 * 0 if the context has no certificate. */
struct tls_validity {
    int64_t from_s, until_s;
};
struct tls_validity tls_context_validity(const struct tls_context *context);
/* Is the certificate for @host, a DNS name or an IP address without brackets? */
bool tls_context_has_name(const struct tls_context *context, const char *host);
/* Is this the certificate of the node at @host? It must name @host without a wildcard, and must be valid for
 * both server and client authentication, which keeps an ordinary client certificate from passing. */
bool tls_context_is_node(const struct tls_context *context, const char *host);
/* Were both contexts made from files with the same content? Accepts NULL. */
bool tls_context_equal(const struct tls_context *a, const struct tls_context *b);

/* Write @time_s to @out as "2030-01-31T12:00:00Z", and return @out. */
enum { TLS_TIME_BYTES = 32 };
const char *tls_time_text(int64_t time_s, char out[TLS_TIME_BYTES]);

#endif
