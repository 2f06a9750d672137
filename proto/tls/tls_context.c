#include <stdlib.h>
#include <time.h>

#include "proto/tls/tls_private.h"

enum {
    SECURITY_LEVEL_MIN = 2,      /* RSA of 2048 bits, no SHA-1 */
    CHAIN_BYTES_MAX = 32 * 1024, /* of the certificates that a peer sends */
};

const char *tls_mode_name(enum tls_mode mode)
{
    if (mode == TLS_REQUIRED) {
        return "required";
    }
    return mode == TLS_OPTIONAL ? "optional" : "off";
}

int64_t tls_time_seconds(const ASN1_TIME *time)
{
    struct tm tm = {0};
    return ASN1_TIME_to_tm(time, &tm) == 1 ? timegm(&tm) : 0;
}

const char *tls_time_text(int64_t time_s, char out[TLS_TIME_BYTES])
{
    time_t time = time_s;
    struct tm tm;
    if (gmtime_r(&time, &tm) == NULL || strftime(out, TLS_TIME_BYTES, "%Y-%m-%dT%H:%M:%SZ", &tm) == 0) {
        out[0] = '\0';
    }
    return out;
}

static bool tls_certificate_has_name(X509 *certificate, const char *host, unsigned flags)
{
    enum { NO_IP_ADDRESS = -2 };
    int found = certificate != NULL ? X509_check_ip_asc(certificate, host, 0) : 0;
    if (found == NO_IP_ADDRESS) {
        found = X509_check_host(certificate, host, 0, TLS_HOST_FLAGS | flags, NULL);
    }
    ERR_clear_error();
    return found == 1;
}

bool tls_certificate_is_node(X509 *certificate, const char *host)
{
    const uint32_t both = XKU_SSL_SERVER | XKU_SSL_CLIENT;
    return tls_certificate_has_name(certificate, host, X509_CHECK_FLAG_NO_WILDCARDS) &&
           (X509_get_extended_key_usage(certificate) & both) == both;
}

/* Set our minimum version and security level. Stricter settings from the system's openssl.cnf are kept. */
static bool configure_protocol(SSL_CTX *ssl)
{
    if (SSL_CTX_get_security_level(ssl) < SECURITY_LEVEL_MIN) {
        SSL_CTX_set_security_level(ssl, SECURITY_LEVEL_MIN);
    }
    SSL_CTX_set_options(ssl, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_TICKET | SSL_OP_NO_COMPRESSION);
    SSL_CTX_set_session_cache_mode(ssl, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_num_tickets(ssl, 0);
    SSL_CTX_set_mode(ssl, SSL_MODE_RELEASE_BUFFERS);
    SSL_CTX_set_max_cert_list(ssl, CHAIN_BYTES_MAX);
    /* An intermediate CA can be trusted without its root. */
    X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(ssl), X509_V_FLAG_PARTIAL_CHAIN);
    X509_VERIFY_PARAM_set_hostflags(SSL_CTX_get0_param(ssl), TLS_HOST_FLAGS);
    /* Allow only elliptic curves. Otherwise a client could choose a finite-field group, which costs us many
     * times more processor time. */
    return SSL_CTX_set1_groups_list(ssl, "X25519:P-256:P-384:P-521") == 1 &&
           SSL_CTX_set_cipher_list(ssl, "ECDHE+AESGCM:ECDHE+CHACHA20") == 1 &&
           (SSL_CTX_get_min_proto_version(ssl) >= TLS1_2_VERSION ||
               SSL_CTX_set_min_proto_version(ssl, TLS1_2_VERSION) == 1);
}

/* Find the period in which our certificate and all of its known issuers are valid. */
static bool find_validity(SSL_CTX *ssl, struct tls_validity *out)
{
    X509 *own = SSL_CTX_get0_certificate(ssl);
    if (own == NULL) {
        return true;
    }
    STACK_OF(X509) *chain = NULL;
    SSL_CTX_get0_chain_certs(ssl, &chain);
    X509_STORE_CTX *check = X509_STORE_CTX_new();
    bool ok = check != NULL && X509_STORE_CTX_init(check, SSL_CTX_get_cert_store(ssl), own, chain) == 1;
    if (ok) {
        (void)X509_verify_cert(check); /* only to find the issuers */
        chain = X509_STORE_CTX_get0_chain(check);
        *out = (struct tls_validity){.until_s = INT64_MAX};
        for (int i = 0; i < sk_X509_num(chain); i++) {
            int64_t from_s = tls_time_seconds(X509_get0_notBefore(sk_X509_value(chain, i)));
            int64_t until_s = tls_time_seconds(X509_get0_notAfter(sk_X509_value(chain, i)));
            if (from_s > out->from_s) {
                out->from_s = from_s;
            }
            if (until_s < out->until_s) {
                out->until_s = until_s;
            }
        }
    }
    X509_STORE_CTX_free(check);
    return ok;
}

struct tls_context *tls_context_create(const struct tls_files *files, char *errmsg, size_t errmsg_len)
{
    snprintf(errmsg, errmsg_len, "out of memory");
    struct tls_context *context = calloc(1, sizeof *context);
    if (context == NULL) {
        return NULL;
    }
    ERR_clear_error();
    atomic_init(&context->references, 1);
    context->ssl = SSL_CTX_new(TLS_method());
    context->transport = tls_transport_create();
    bool ok = context->ssl != NULL && context->transport != NULL && configure_protocol(context->ssl);
    if (!ok) {
        snprintf(errmsg, errmsg_len, "OpenSSL cannot be set up: %s", tls_reason(ERR_peek_error()));
    }
    ok = ok && tls_files_load(context, files, errmsg, errmsg_len) &&
         find_validity(context->ssl, &context->validity);
    ERR_clear_error();
    if (!ok) {
        tls_context_unref(context);
        return NULL;
    }
    snprintf(errmsg, errmsg_len, "%s", "");
    return context;
}

struct tls_context *tls_context_ref(struct tls_context *context)
{
    if (context != NULL) {
        atomic_fetch_add(&context->references, 1);
    }
    return context;
}

void tls_context_unref(struct tls_context *context)
{
    if (context != NULL && atomic_fetch_sub(&context->references, 1) == 1) {
        SSL_CTX_free(context->ssl);
        BIO_meth_free(context->transport);
        free(context);
    }
}

struct tls_validity tls_context_validity(const struct tls_context *context)
{
    return context->validity;
}

bool tls_context_has_name(const struct tls_context *context, const char *host)
{
    return tls_certificate_has_name(SSL_CTX_get0_certificate(context->ssl), host, 0);
}

bool tls_context_is_node(const struct tls_context *context, const char *host)
{
    return tls_certificate_is_node(SSL_CTX_get0_certificate(context->ssl), host);
}

bool tls_context_equal(const struct tls_context *a, const struct tls_context *b)
{
    return a != NULL && b != NULL ? a->files_hash == b->files_hash : a == b;
}
