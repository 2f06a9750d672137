/* The URL of a Redis server: redis[s]://[[USER]:PASSWORD@]HOST[:PORT][/DATABASE]. Pure. */
#ifndef WB_TOOLS_WBCLIENT_SOURCE_URL_H
#define WB_TOOLS_WBCLIENT_SOURCE_URL_H

#include "proto/address.h"

enum { SOURCE_LOGIN_BYTES = 4096, SOURCE_ALL_DATABASES = -1 };

struct source_url {
    struct address address;
    bool tls;
    int database;
    char user[SOURCE_LOGIN_BYTES], password[SOURCE_LOGIN_BYTES]; /* "": not given */
    /* `password` had no colon in front. redis-cli reads such a word as a password, other clients as a
     * user. */
    bool may_be_user;
};

/* Whether @text begins with a scheme that source_url_parse knows. */
bool source_url_has_scheme(struct bytes text);
/* Returns NULL, or a constant sentence that says what is wrong. No sentence shows a part of @text, which may
 * have a password. */
const char *source_url_parse(struct bytes text, struct source_url *out);

#endif
