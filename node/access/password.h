/* Password hashes in the format of crypt(5). Any thread. */
#ifndef WB_NODE_ACCESS_PASSWORD_H
#define WB_NODE_ACCESS_PASSWORD_H

#include <stdbool.h>

enum { PASSWORD_HASH_BYTES = 384 }; /* with the terminator */

/* Does @text have the form of a yescrypt or sha512crypt hash? */
bool password_is_hash(const char *text);
/* The next three functions are slow on purpose. password_hash sets errno if it fails. */
bool password_hash(const char *password, char out[PASSWORD_HASH_BYTES]);
bool password_matches(const char *password, const char *hash);
/* Can any password match @hash, which password_is_hash accepts? None can if its salt or cost is damaged. */
bool password_hash_is_usable(const char *hash);

#endif
