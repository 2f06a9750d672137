/* Definitions for logging in, shared by the client library, the servers and node/access. */
#ifndef WB_PROTO_LOGIN_H
#define WB_PROTO_LOGIN_H

#include "proto/base/bytes.h"

enum { USER_NAME_BYTES_MAX = 64, USER_PASSWORD_BYTES_MAX = 256, PASSWORD_TEXT_BYTES_MAX = 1024 };

/* The user of a connection that has not logged in, and of a login without a name. */
#define USER_DEFAULT "default"

/* The user that a connection is logged in as; all zero if none. Only node/access reads the fields. */
struct login {
    uint64_t account_id;
    unsigned place; /* a hint for the next look-up: the account's last position in the list of accounts */
};

/* Extract the password from @text, which is the content of a file or a typed line. A byte-order mark and
 * surrounding white space are dropped. Returns NULL on success, else a sentence that says what is wrong. */
const char *login_parse_password(struct bytes text, char out[USER_PASSWORD_BYTES_MAX + 1]);

#endif
