/* Makes and checks password hashes with libxcrypt. New hashes are yescrypt; sha512crypt is accepted, too. */
#include "node/access/password.h"

#include <crypt.h>
#include <openssl/crypto.h>
#include <stdio.h>
#include <string.h>

#define YESCRYPT    "$y$"
#define SHA512CRYPT "$6$"
enum { YESCRYPT_DIGITS = 43, SHA512CRYPT_DIGITS = 86 };

static bool is_hash_of_method(const char *text, const char *method, size_t digits)
{
    return strncmp(text, method, strlen(method)) == 0 && strlen(strrchr(text, '$') + 1) == digits;
}

/* bcrypt is not accepted: it ignores the end of a long password, so several passwords match one hash.
 * access.c remembers only one right password for each user. */
bool password_is_hash(const char *text)
{
    return strlen(text) < PASSWORD_HASH_BYTES && crypt_checksalt(text) != CRYPT_SALT_INVALID &&
           (is_hash_of_method(text, YESCRYPT, YESCRYPT_DIGITS) ||
               is_hash_of_method(text, SHA512CRYPT, SHA512CRYPT_DIGITS));
}

static bool hash_with_salt(const char *password, const char *salt, char out[PASSWORD_HASH_BYTES])
{
    struct crypt_data data = {0};
    const char *hash = crypt_rn(password, salt, &data, sizeof data);
    if (hash != NULL) {
        snprintf(out, PASSWORD_HASH_BYTES, "%s", hash);
    }
    return hash != NULL;
}

bool password_hash(const char *password, char out[PASSWORD_HASH_BYTES])
{
    char salt[CRYPT_GENSALT_OUTPUT_SIZE];
    return crypt_gensalt_rn(YESCRYPT, 0, NULL, 0, salt, sizeof salt) != NULL &&
           hash_with_salt(password, salt, out);
}

bool password_matches(const char *password, const char *hash)
{
    char found[PASSWORD_HASH_BYTES];
    return hash_with_salt(password, hash, found) && strlen(found) == strlen(hash) &&
           CRYPTO_memcmp(found, hash, strlen(hash)) == 0;
}

bool password_hash_is_usable(const char *hash)
{
    char found[PASSWORD_HASH_BYTES];
    size_t setting_len = (size_t)(strrchr(hash, '$') - hash) + 1;
    return hash_with_salt("any", hash, found) && strlen(found) == strlen(hash) &&
           strncmp(found, hash, setting_len) == 0;
}
