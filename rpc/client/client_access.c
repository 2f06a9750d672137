#include "rpc/client/client_access.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The setting, or else the environment variable unless it is empty, or else NULL. */
static const char *setting_or_variable(const char *setting, const char *variable)
{
    if (setting != NULL) {
        return setting;
    }
    const char *text = secure_getenv(variable);
    return text != NULL && text[0] != '\0' ? text : NULL;
}

static bool access_read_password(struct client_access *a, const char *path, char *errmsg, size_t len)
{
    char text[PASSWORD_TEXT_BYTES_MAX + 1];
    FILE *file = fopen(path, "re");
    size_t n = file != NULL ? fread(text, 1, sizeof text, file) : 0;
    const char *error;
    if (file == NULL || ferror(file)) {
        error = strerror(errno);
    } else {
        error = login_parse_password(bytes_of(text, n), a->password);
    }
    if (file != NULL) {
        fclose(file);
    }
    explicit_bzero(text, sizeof text);
    if (error != NULL) {
        snprintf(errmsg, len, "password file %s: %s", path, error);
    }
    return error == NULL;
}

static bool access_init_login(
    struct client_access *a, const struct wbcache_settings *settings, char *errmsg, size_t len)
{
    const char *user = setting_or_variable(settings->texts[CLIENT_SETTING_USER], "WBCACHE_USER");
    const char *password = settings->texts[CLIENT_SETTING_PASSWORD];
    const char *path = settings->texts[CLIENT_SETTING_PASSWORD_FILE];
    if (password == NULL && path == NULL) {
        password = setting_or_variable(NULL, "WBCACHE_PASSWORD");
        path = setting_or_variable(NULL, "WBCACHE_PASSWORD_FILE");
    }
    if (password != NULL && path != NULL) {
        snprintf(errmsg, len, "both a password and a password file are given: remove one");
        return false;
    }
    if ((user != NULL && strlen(user) > USER_NAME_BYTES_MAX) ||
        (password != NULL && strlen(password) > USER_PASSWORD_BYTES_MAX)) {
        snprintf(errmsg, len, "a user's name has at most %d bytes, a password %d", USER_NAME_BYTES_MAX,
            USER_PASSWORD_BYTES_MAX);
        return false;
    }
    a->logs_in = user != NULL || password != NULL || path != NULL;
    snprintf(a->user, sizeof a->user, "%s", user != NULL ? user : USER_DEFAULT);
    snprintf(a->password, sizeof a->password, "%s", password != NULL ? password : "");
    return path == NULL || access_read_password(a, path, errmsg, len);
}

static bool access_init_tls(
    struct client_access *a, const struct wbcache_settings *settings, char *errmsg, size_t len)
{
    const char *on = setting_or_variable(settings->tls ? "1" : NULL, "WBCACHE_TLS");
    if (on != NULL && strcmp(on, "0") != 0 && strcmp(on, "1") != 0) {
        snprintf(errmsg, len, "WBCACHE_TLS must be 1 or 0");
        return false;
    }
    const char *name =
        setting_or_variable(settings->texts[CLIENT_SETTING_TLS_SERVER_NAME], "WBCACHE_TLS_SERVER_NAME");
    struct tls_files files = {
        .ca = setting_or_variable(settings->texts[CLIENT_SETTING_TLS_CA], "WBCACHE_TLS_CA"),
        .certificate =
            setting_or_variable(settings->texts[CLIENT_SETTING_TLS_CERTIFICATE], "WBCACHE_TLS_CERT"),
        .key = setting_or_variable(settings->texts[CLIENT_SETTING_TLS_KEY], "WBCACHE_TLS_KEY"),
        .system_ca = true,
    };
    if ((on == NULL || on[0] == '0') && name == NULL && files.ca == NULL && files.certificate == NULL &&
        files.key == NULL) {
        return true;
    }
    if (name != NULL && (name[0] == '\0' || strlen(name) > CLIENT_SERVER_NAME_BYTES_MAX)) {
        snprintf(errmsg, len, "the TLS server name must have 1 to %d bytes", CLIENT_SERVER_NAME_BYTES_MAX);
        return false;
    }
    snprintf(a->tls_server_name, sizeof a->tls_server_name, "%s", name != NULL ? name : "");
    a->tls = tls_context_create(&files, errmsg, len);
    return a->tls != NULL;
}

bool client_access_init(
    struct client_access *a, const struct wbcache_settings *settings, char *errmsg, size_t errmsg_len)
{
    *a = (struct client_access){0};
    return access_init_login(a, settings, errmsg, errmsg_len) &&
           access_init_tls(a, settings, errmsg, errmsg_len);
}

void client_access_deinit(struct client_access *a)
{
    tls_context_unref(a->tls);
    explicit_bzero(a, sizeof *a);
}

const char *client_access_server_name(const struct client_access *a, const char *host)
{
    return a->tls_server_name[0] != '\0' ? a->tls_server_name : host;
}
