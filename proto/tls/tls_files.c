/* Loads PEM files into OpenSSL. We do not use OpenSSL's file functions: they ask the terminal for a
 * passphrase, block on a pipe, skip a certificate whose first line is damaged, and report most mistakes as
 * "PEM lib". */
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "proto/tls/tls_private.h"

struct pem_file {
    const char *role, *path;
    char *text;
    size_t len;
    BIO *reader; /* of text */
    char *errmsg;
    size_t errmsg_len;
};

__attribute__((format(printf, 2, 3))) static bool pem_refuse(struct pem_file *file, const char *format, ...)
{
    char why[TLS_ERROR_BYTES];
    va_list args;
    va_start(args, format);
    vsnprintf(why, sizeof why, format, args);
    va_end(args);
    snprintf(file->errmsg, file->errmsg_len, "the %s file %s %s", file->role, file->path, why);
    return false;
}

static int pem_count(const struct pem_file *file, const char *words)
{
    int n = 0;
    const char *end = file->text + file->len;
    for (const char *at = file->text; (at = memmem(at, (size_t)(end - at), words, strlen(words))); at++) {
        n++;
    }
    return n;
}

static bool pem_read(struct pem_file *file, int fd)
{
    struct stat st;
    if (fd < 0 || fstat(fd, &st) != 0) {
        return pem_refuse(file, "cannot be read: %s", strerror(errno));
    }
    if (!S_ISREG(st.st_mode)) {
        return pem_refuse(file, "is a folder, pipe or device: name a regular file");
    }
    if (st.st_size == 0 || st.st_size > TLS_FILE_BYTES_MAX) {
        return pem_refuse(file, "is %s", st.st_size == 0 ? "empty" : "longer than 1 MiB");
    }
    file->text = OPENSSL_malloc((size_t)st.st_size);
    ssize_t n = file->text != NULL ? read(fd, file->text, (size_t)st.st_size) : -1;
    if (n < 0) {
        return pem_refuse(file, "cannot be read: %s", strerror(errno));
    }
    file->len = (size_t)n;
    if (memmem(file->text, file->len, "B\0E\0G\0I\0N", 9) != NULL) {
        return pem_refuse(file, "is in UTF-16: save it as ASCII or UTF-8");
    }
    if (pem_count(file, "BEGIN") == 0) {
        return pem_refuse(file, "is not in PEM format, which has a line -----BEGIN ...-----: convert DER "
                                "with openssl x509 or openssl pkey, PKCS#12 with openssl pkcs12 -noenc");
    }
    for (size_t i = 0; i + 1 < file->len; i++) { /* OpenSSL knows LF and CR LF only */
        if (file->text[i] == '\r' && file->text[i + 1] != '\n') {
            file->text[i] = '\n';
        }
    }
    file->reader = BIO_new_mem_buf(file->text, (int)n);
    return file->reader != NULL;
}

static bool pem_refuse_damaged(struct pem_file *file, const char *what)
{
    return pem_refuse(file,
        "has a damaged %s: copy it again, whole, with -----BEGIN and -----END each at the start of a line, "
        "and only base64 between them",
        what);
}

static int deny_passphrase(char *out, int size, int writing, void *asked)
{
    *(bool *)asked = true;
    return -1;
}

/* Call @use for each certificate. */
static bool pem_use_certificates(struct pem_file *file, SSL_CTX *ssl, bool (*use)(SSL_CTX *, X509 *))
{
    int n = (pem_count(file, "CERTIFICATE--") + 1) / 2; /* occurs in each BEGIN and each END line */
    if (n == 0) {
        const char *hint = "";
        if (pem_count(file, "PRIVATE KEY") > 0) {
            hint = ": it is a key; are the files swapped?";
        } else if (pem_count(file, "REQUEST") > 0) {
            hint = ": it is a request, which a CA has yet to sign";
        }
        return pem_refuse(file, "has no line -----BEGIN CERTIFICATE-----%s", hint);
    }
    for (int i = 0; i < n; i++) {
        bool asked = false;
        X509 *certificate = PEM_read_bio_X509_AUX(file->reader, NULL, deny_passphrase, &asked);
        if (certificate == NULL) {
            return pem_refuse_damaged(file, "certificate");
        }
        bool used = use(ssl, certificate);
        X509_free(certificate);
        if (!used) {
            return pem_refuse(file, "cannot be used (%s): use P-256 or RSA of 2048 bits or more, and SHA-256",
                tls_reason(ERR_peek_last_error()));
        }
    }
    return true;
}

static bool add_to_own_chain(SSL_CTX *ssl, X509 *certificate)
{
    if (SSL_CTX_get0_certificate(ssl) == NULL) { /* the first certificate of the file is our own */
        return SSL_CTX_use_certificate(ssl, certificate) == 1;
    }
    return SSL_CTX_add1_chain_cert(ssl, certificate) == 1;
}

static bool add_to_trusted(SSL_CTX *ssl, X509 *certificate)
{
    return X509_STORE_add_cert(SSL_CTX_get_cert_store(ssl), certificate) == 1;
}

static bool pem_use_chain(struct pem_file *file, SSL_CTX *ssl)
{
    return pem_use_certificates(file, ssl, add_to_own_chain);
}

static bool pem_use_ca(struct pem_file *file, SSL_CTX *ssl)
{
    return pem_use_certificates(file, ssl, add_to_trusted);
}

static bool pem_use_key(struct pem_file *file, SSL_CTX *ssl)
{
    if (pem_count(file, "PRIVATE") == 0) {
        return pem_refuse(file, "has no private key: name the file with a line -----BEGIN PRIVATE KEY-----");
    }
    bool asked = false;
    EVP_PKEY *key = PEM_read_bio_PrivateKey(file->reader, NULL, deny_passphrase, &asked);
    if (key == NULL && asked) {
        return pem_refuse(file, "has a passphrase: remove it with openssl pkey -in FILE -out NEW");
    }
    if (key == NULL) {
        return pem_refuse_damaged(file, "key");
    }
    bool matches = X509_check_private_key(SSL_CTX_get0_certificate(ssl), key) == 1 &&
                   SSL_CTX_use_PrivateKey(ssl, key) == 1;
    EVP_PKEY_free(key);
    if (!matches) {
        return pem_refuse(file, "does not match the certificate: use the key that the certificate "
                                "was made for, and put the certificate before those of its CAs");
    }
    return true;
}

static bool pem_load(
    struct pem_file *file, struct tls_context *context, bool (*use)(struct pem_file *, SSL_CTX *))
{
    if (strstr(file->path, "-----") != NULL || strchr(file->path, '\n') != NULL) {
        file->path = "setting"; /* the text may be a private key, which must not appear in the message */
        return pem_refuse(file, "must be the path of a file, not its content");
    }
    int fd = open(file->path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    bool ok = pem_read(file, fd) && use(file, context->ssl);
    if (ok) {
        context->files_hash = bytes_hash(bytes_of(file->text, file->len), context->files_hash);
    }
    BIO_free(file->reader);
    OPENSSL_clear_free(file->text, file->len);
    if (fd >= 0) {
        close(fd);
    }
    return ok;
}

bool tls_files_load(
    struct tls_context *context, const struct tls_files *files, char *errmsg, size_t errmsg_len)
{
    if (files->key != NULL && files->certificate == NULL) {
        snprintf(errmsg, errmsg_len, "a key is given without its certificate: give both");
        return false;
    }
    const struct {
        const char *role, *path;
        bool (*use)(struct pem_file *, SSL_CTX *);
    } parts[] = {
        {"certificate", files->certificate, pem_use_chain},
        {"key", files->key != NULL ? files->key : files->certificate, pem_use_key},
        {"CA", files->ca, pem_use_ca},
    };
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        struct pem_file file = {
            .role = parts[i].role, .path = parts[i].path, .errmsg = errmsg, .errmsg_len = errmsg_len};
        if (file.path != NULL && !pem_load(&file, context, parts[i].use)) {
            return false;
        }
    }
    return files->ca != NULL || !files->system_ca || SSL_CTX_set_default_verify_paths(context->ssl) == 1;
}
