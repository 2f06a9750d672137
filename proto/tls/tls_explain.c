/* Why a TLS connection has failed, in words that say what to do. */
#include <string.h>

#include "proto/tls/tls_private.h"

enum { NAMES_BYTES = 200 };

const char *tls_reason(unsigned long error)
{
    const char *reason = ERR_reason_error_string(error);
    return reason != NULL ? reason : "no reason is given";
}

static const char *other_end(const SSL *ssl)
{
    return SSL_is_server(ssl) ? "client" : "server";
}

static void explain_wrong_name(X509_STORE_CTX *check, char out[TLS_ERROR_BYTES])
{
    char names[NAMES_BYTES] = "";
    const X509 *certificate = X509_STORE_CTX_get0_cert(check);
    X509_EXTENSION *list =
        X509_get_ext(certificate, X509_get_ext_by_NID(certificate, NID_subject_alt_name, -1));
    BIO *text = BIO_new(BIO_s_mem());
    if (list != NULL && text != NULL && X509V3_EXT_print(text, list, 0, 0) == 1) {
        BIO_read(text, names, sizeof names - 1);
    }
    BIO_free(text);
    X509_VERIFY_PARAM *wanted = X509_STORE_CTX_get0_param(check);
    char *ip = X509_VERIFY_PARAM_get1_ip_asc(wanted);
    const char *host = ip != NULL ? ip : X509_VERIFY_PARAM_get0_host(wanted, 0);
    snprintf(out, TLS_ERROR_BYTES,
        "the server's certificate is not for %s: add that to its subjectAltName, or use a name that it has "
        "(it names %s)",
        host != NULL ? host : "this host", names[0] != '\0' ? names : "no host");
    OPENSSL_free(ip);
}

void tls_explain_certificate(const SSL *ssl, X509_STORE_CTX *check, char out[TLS_ERROR_BYTES])
{
    char text[NAMES_BYTES] = "";
    const char *who = other_end(ssl);
    const char *what = X509_STORE_CTX_get_error_depth(check) == 0 ? "certificate" : "CA certificate";
    const X509 *certificate = X509_STORE_CTX_get_current_cert(check);
    int error = X509_STORE_CTX_get_error(check);
    switch (error) {
    case X509_V_ERR_HOSTNAME_MISMATCH:
    case X509_V_ERR_IP_ADDRESS_MISMATCH:
        explain_wrong_name(check, out);
        break;
    case X509_V_ERR_CERT_HAS_EXPIRED:
        snprintf(out, TLS_ERROR_BYTES, "the %s's %s expired at %s: renew it", who, what,
            tls_time_text(tls_time_seconds(X509_get0_notAfter(certificate)), text));
        break;
    case X509_V_ERR_CERT_NOT_YET_VALID:
        snprintf(out, TLS_ERROR_BYTES, "the %s's %s is not valid before %s: check the clocks", who, what,
            tls_time_text(tls_time_seconds(X509_get0_notBefore(certificate)), text));
        break;
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
        X509_NAME_oneline(X509_get_issuer_name(certificate), text, sizeof text);
        snprintf(out, TLS_ERROR_BYTES,
            "the %s's certificate is from a CA that is not trusted here (%s): give a CA file that has it, "
            "or append the intermediate CAs to the %s's certificate file",
            who, text, who);
        break;
    case X509_V_ERR_INVALID_PURPOSE:
        snprintf(out, TLS_ERROR_BYTES, "the %s's %s is not for a %s: add %sAuth to its extendedKeyUsage", who,
            what, who, who);
        break;
    default:
        snprintf(out, TLS_ERROR_BYTES, "the %s's %s is refused: %s", who, what,
            X509_verify_cert_error_string(error));
    }
    for (char *c = out; *c != '\0'; c++) { /* the peer chose the names, so make them printable */
        if (*c < ' ' || *c > '~') {
            *c = '?';
        }
    }
}

/* If @reason shows a mistake in the configuration, return a sentence without its subject, which is "the
 * client" or "the server". Otherwise return NULL. */
static const char *refusal_words(const SSL *ssl, int reason)
{
    switch (reason) {
    case SSL_R_WRONG_VERSION_NUMBER:
    case SSL_R_PACKET_LENGTH_TOO_LONG:
        /* Once a cipher is agreed, the peer does speak TLS, and these errors mean damaged data. */
        return SSL_get_current_cipher(ssl) != NULL
                   ? NULL
                   : "does not speak TLS on this port: set its tls mode, or connect without TLS";
    case SSL_R_UNSUPPORTED_PROTOCOL:
    case SSL_R_TLSV1_ALERT_PROTOCOL_VERSION:
        return "has no version of TLS in common with this end: use TLS 1.2 or newer";
    case SSL_R_NO_SHARED_CIPHER:
        return "has no cipher in common with this end: use ECDHE with AES-GCM or ChaCha20";
    case SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE:
        return "has sent no certificate, and one is required: give it a certificate and key";
    case SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED:
        return "requires a client certificate: give a certificate and its key";
    case SSL_R_SSLV3_ALERT_HANDSHAKE_FAILURE:
        return "refuses the handshake: it requires a certificate, or other ciphers";
    case SSL_R_TLSV1_ALERT_UNKNOWN_CA:
    case SSL_R_TLSV1_ALERT_DECRYPT_ERROR:
        return "does not trust the CA of our certificate: add that CA to its CA file, or use another "
               "certificate";
    case SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED:
        return "says that our certificate has expired: renew it";
    case SSL_R_SSLV3_ALERT_BAD_CERTIFICATE:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_UNKNOWN:
    case SSL_R_SSLV3_ALERT_UNSUPPORTED_CERTIFICATE:
        return "refuses our certificate: check its subjectAltName, extendedKeyUsage and dates";
    default:
        return NULL;
    }
}

enum status tls_explain_error(const SSL *ssl, unsigned long error, char out[TLS_ERROR_BYTES])
{
    const char *words = ERR_GET_LIB(error) == ERR_LIB_SSL ? refusal_words(ssl, ERR_GET_REASON(error)) : NULL;
    if (words == NULL) {
        snprintf(out, TLS_ERROR_BYTES, "TLS has failed: %s", tls_reason(error));
        return STATUS_IO;
    }
    snprintf(out, TLS_ERROR_BYTES, "the %s %s", other_end(ssl), words);
    return STATUS_INVALID;
}
