/* The settings of wbcache_open_with. */
#include <stdlib.h>
#include <string.h>

#include "rpc/client/client.h"

struct wbcache_settings *wbcache_settings_create(void)
{
    return calloc(1, sizeof(struct wbcache_settings));
}

static void free_secret(char *text)
{
    if (text != NULL) {
        explicit_bzero(text, strlen(text));
        free(text);
    }
}

void wbcache_settings_destroy(struct wbcache_settings *settings)
{
    for (unsigned i = 0; settings != NULL && i < CLIENT_SETTINGS; i++) {
        free_secret(settings->texts[i]);
    }
    free(settings);
}

static int settings_set_text(struct wbcache_settings *settings, enum client_setting which, const char *text)
{
    if (settings == NULL) {
        return WBCACHE_NOMEM;
    }
    free_secret(settings->texts[which]);
    settings->texts[which] = text != NULL ? strdup(text) : NULL;
    if (text != NULL && settings->texts[which] == NULL) {
        settings->failed = true;
    }
    return settings->failed ? WBCACHE_NOMEM : WBCACHE_OK;
}

int wbcache_settings_set_user(struct wbcache_settings *settings, const char *user)
{
    return settings_set_text(settings, CLIENT_SETTING_USER, user);
}

int wbcache_settings_set_password_file(struct wbcache_settings *settings, const char *path)
{
    return settings_set_text(settings, CLIENT_SETTING_PASSWORD_FILE, path);
}

int wbcache_settings_set_password(struct wbcache_settings *settings, const char *password)
{
    return settings_set_text(settings, CLIENT_SETTING_PASSWORD, password);
}

int wbcache_settings_set_tls(struct wbcache_settings *settings, bool on)
{
    if (settings == NULL) {
        return WBCACHE_NOMEM;
    }
    settings->tls = on;
    return WBCACHE_OK;
}

int wbcache_settings_set_tls_ca(struct wbcache_settings *settings, const char *path)
{
    return settings_set_text(settings, CLIENT_SETTING_TLS_CA, path);
}

int wbcache_settings_set_tls_certificate(struct wbcache_settings *settings, const char *path)
{
    return settings_set_text(settings, CLIENT_SETTING_TLS_CERTIFICATE, path);
}

int wbcache_settings_set_tls_key(struct wbcache_settings *settings, const char *path)
{
    return settings_set_text(settings, CLIENT_SETTING_TLS_KEY, path);
}

int wbcache_settings_set_tls_server_name(struct wbcache_settings *settings, const char *name)
{
    return settings_set_text(settings, CLIENT_SETTING_TLS_SERVER_NAME, name);
}
