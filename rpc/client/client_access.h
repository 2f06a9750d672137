/* How a client gets access to a cluster: its user, password and TLS, from its settings and the environment
 * (wbcache.h has the rules). For the library, and for wbbench, which has connections of its own. */
#ifndef WB_RPC_CLIENT_ACCESS_H
#define WB_RPC_CLIENT_ACCESS_H

#include "proto/login.h"
#include "proto/tls/tls_context.h"

enum { CLIENT_SERVER_NAME_BYTES_MAX = 253 };

enum client_setting {
    CLIENT_SETTING_USER,
    CLIENT_SETTING_PASSWORD,
    CLIENT_SETTING_PASSWORD_FILE,
    CLIENT_SETTING_TLS_CA,
    CLIENT_SETTING_TLS_CERTIFICATE,
    CLIENT_SETTING_TLS_KEY,
    CLIENT_SETTING_TLS_SERVER_NAME,
    CLIENT_SETTINGS,
};

struct wbcache_settings {
    char *texts[CLIENT_SETTINGS]; /* owned; NULL: not set */
    bool failed;                  /* a setter had no memory */
    bool tls;
};

/* Zeroed: no login and no TLS. */
struct client_access {
    bool logs_in;
    char user[USER_NAME_BYTES_MAX + 1];
    char password[USER_PASSWORD_BYTES_MAX + 1];
    struct tls_context *tls;                                /* NULL without TLS */
    char tls_server_name[CLIENT_SERVER_NAME_BYTES_MAX + 1]; /* "": the host of each address */
};

/* Read the files that @settings or the environment name. Returns false with @errmsg set on failure. Call
 * client_access_deinit in either case. */
bool client_access_init(
    struct client_access *a, const struct wbcache_settings *settings, char *errmsg, size_t errmsg_len);
void client_access_deinit(struct client_access *a);

/* The name that the certificate of the node at @host must have. */
const char *client_access_server_name(const struct client_access *a, const char *host);

#endif
