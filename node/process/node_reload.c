/* A reload reads the configuration file again. All that can be reloaded takes effect, or nothing does: what
 * can fail belongs in reload_prepare, and reload_commit cannot fail. node.config stays the configuration of
 * the start, so each part copies what it needs. */
#include <string.h>

#include "node/process/node_internal.h"

/* The beginnings of the names of the keys that reload_commit applies. */
static const char *const reloadable_keys[] = {
    "redis.slowlog_ms",
    "slow_request_ms",
    "peers.",
    "user.",
    "tls.",
};

/* What is prepared, and not yet in force. */
struct reload {
    struct config config;
    char error[1024];
};

static bool reload_prepare(const struct node *n, struct reload *r)
{
    if (config_load(n->config->path, &r->config, r->error, sizeof r->error) != STATUS_OK) {
        return false;
    }
    if (r->config.warning != NULL) { /* such as an open comment, which hides the users behind it */
        snprintf(r->error, sizeof r->error, "%s", r->config.warning);
        return false;
    }
    return true;
}

static void reload_commit(struct node *n, struct reload *r)
{
    node_set_slow_thresholds(n, &r->config);
    node_set_peers(n, &r->config);
    node_set_users(n, &r->config);
    node_set_tls(n, &r->config.tls);
}

static void reload_deinit(struct reload *r)
{
    config_deinit(&r->config);
}

static void add_unless_reloadable(struct buf *names, const char *name)
{
    for (size_t i = 0; i < sizeof reloadable_keys / sizeof reloadable_keys[0]; i++) {
        if (strncmp(name, reloadable_keys[i], strlen(reloadable_keys[i])) == 0) {
            return;
        }
    }
    buf_printf(names, "%s%s", names->len > 0 ? "," : "", name);
}

static void log_keys_that_need_restart(const struct node *n, const struct config *fresh)
{
    struct buf names = {0};
    for (unsigned i = 0; i < fresh->n_keys; i++) {
        const struct config_key *old = config_find_key(n->config, fresh->keys[i].name);
        if (old == NULL || old->hash != fresh->keys[i].hash) {
            add_unless_reloadable(&names, fresh->keys[i].name);
        }
    }
    for (unsigned i = 0; i < n->config->n_keys; i++) {
        if (config_find_key(fresh, n->config->keys[i].name) == NULL) {
            add_unless_reloadable(&names, n->config->keys[i].name);
        }
    }
    if (names.len > 0) {
        log_warn(n->logger, "restart-needed",
            "keys=%s detail=\"these changes take effect at the next start\"", (const char *)names.data);
    }
    buf_deinit(&names);
}

void node_reload(struct node *n)
{
    struct reload r = {0};
    if (reload_prepare(n, &r)) {
        reload_commit(n, &r);
        n->reload_error[0] = '\0';
        log_keys_that_need_restart(n, &r.config);
        log_info(n->logger, "reloaded", "file=%s users=%u", n->config->path, r.config.n_users);
    } else {
        snprintf(n->reload_error, sizeof n->reload_error, "%s", r.error);
        log_error(n->logger, "reload-failed",
            "error=\"%s\" detail=\"nothing was changed; ${NAME} is as it was at the start\"", r.error);
    }
    reload_deinit(&r);
}
