/* A reload reads the configuration file again. All that can be reloaded takes effect, or nothing does: what
 * can fail belongs in reload_prepare, and reload_commit cannot fail. node.config stays the configuration of
 * the start, so each part copies what it needs. */
#include <string.h>

#include "node/process/node_internal.h"
#include "proto/tls/tls_stream.h"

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

static bool works_with_peers(const struct node *n)
{
    for (uint32_t i = 0; i < n->config->groups; i++) {
        if (replica_keeps_up(node_group_replica(&n->groups[i]))) {
            return true;
        }
    }
    return false;
}

/* The peers are taken to have the settings that are in force here. That is not so for a node that is cut off,
 * which the reload may be meant to repair. */
static bool check_peers_accept(const struct node *n, struct reload *r)
{
    const struct peer_trust *fresh = &r->config.peers;
    const struct member *self = members_find(node_members(n), n->config->node_id);
    if (self == NULL || peer_trust_equal(&n->peers, fresh)) {
        return true;
    }
    char why[TLS_ERROR_BYTES + 32];
    if (!peer_trust_accepts_itself(fresh, self->peer, why, sizeof why)) { /* the file may lack the address */
        snprintf(r->error, sizeof r->error, "%s: peers: " CONFIG_PEERS_REFUSE, n->config->path, why);
        return false;
    }
    if (works_with_peers(n) && !peer_trust_may_follow(&n->peers, fresh, self->peer, why, sizeof why)) {
        snprintf(r->error, sizeof r->error,
            "%s: peers: the new settings would cut this node off from nodes with the present ones: %s. "
            "Change them in the rounds of docs/peers.md, or restart all nodes",
            n->config->path, why);
        return false;
    }
    return true;
}

/* If the present certificate leads to `ca`, clients are likely to trust no more than that file. */
static bool check_clients_accept(const struct node *n, struct reload *r)
{
    struct tls_context *old = n->tls.policy.context, *fresh = r->config.tls.context;
    char why[TLS_ERROR_BYTES], unused[TLS_ERROR_BYTES];
    if (old == NULL || fresh == NULL || tls_stream_rehearse(fresh, fresh, TLS_OFF, why) ||
        !tls_stream_rehearse(old, old, TLS_OFF, unused)) {
        return true;
    }
    snprintf(r->error, sizeof r->error,
        "%s: tls: clients that trust ca accept the present certificate, but would refuse the new one: %s. If "
        "the clients trust another CA, restart the node",
        n->config->path, why);
    return false;
}

static bool reload_prepare(const struct node *n, struct reload *r)
{
    if (config_load(n->config->path, &r->config, r->error, sizeof r->error) != STATUS_OK) {
        return false;
    }
    if (r->config.warning != NULL) { /* such as an open comment, which hides the users behind it */
        snprintf(r->error, sizeof r->error, "%s", r->config.warning);
        return false;
    }
    return check_peers_accept(n, r) && check_clients_accept(n, r);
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

/* The error goes into the status, and so over the network. Cut it where it begins to quote the file, in which
 * a password may stand in the wrong place. */
static void set_reload_error(struct node *n, const char *error)
{
    size_t len = 0;
    while (error[len] != '\0' && !(error[len] == ' ' && (error[len + 1] == '"' || error[len + 1] == '\''))) {
        len++;
    }
    snprintf(n->reload_error, sizeof n->reload_error, "%.*s%s", (int)len, error,
        error[len] != '\0' ? " ... (the node's log has the rest)" : "");
}

void node_reload(struct node *n)
{
    struct reload r = {0};
    if (reload_prepare(n, &r)) {
        reload_commit(n, &r);
        n->reload_error[0] = '\0';
        log_keys_that_need_restart(n, &r.config);
        config_log_advice(&r.config, n->logger);
        if (r.config.variable_line != 0) {
            log_warn(n->logger, "environment-not-reloaded",
                "line=%d detail=\"each ${NAME} in the file keeps the value that it had at the start: restart "
                "the node for a new one, or take secrets from files (docs/access.md)\"",
                r.config.variable_line);
        }
        log_info(n->logger, "reloaded", "file=%s users=%u", n->config->path, r.config.n_users);
    } else {
        set_reload_error(n, r.error);
        log_error(n->logger, "reload-failed",
            "error=\"%s\" detail=\"nothing was changed; ${NAME} is as it was at the start\"", r.error);
    }
    reload_deinit(&r);
}
