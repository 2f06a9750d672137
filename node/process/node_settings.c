/* The settings that can change while a node runs: users, the authentication of peers, TLS, the thresholds
 * for slow requests, and the database's password. Each but the last has a function node_set_..., which the
 * start and every reload call, and which warns the operator of a risk, such as a port that needs no password.
 *
 * A reload is all or nothing: every step that can fail belongs in reload_prepare, and reload_commit cannot
 * fail. node.config remains the configuration of the start, so each node_set_... copies what it needs. */
#include <stdlib.h>
#include <string.h>

#include "flush/pg/pg_dsn.h"
#include "node/process/listen.h"
#include "node/process/node_internal.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"
#include "proto/tls/tls_stream.h"
#include "proto/address.h"
#include "raft/peer/links.h"

/* ---- Users ---- */

static bool asks_for_passwords(const struct config *config)
{
    for (unsigned i = 0; i < config->n_users; i++) {
        if (!user_has_password(&config->users[i])) {
            return false;
        }
    }
    return config->n_users > 0;
}

static bool listens_beyond_loopback(const struct node *n)
{
    for (enum redis_listener i = 0; i < REDIS_LISTENERS; i++) {
        if (n->redis.servers[i] != NULL &&
            !listen_is_loopback(resp_server_info(n->redis.servers[i]).listener)) {
            return true;
        }
    }
    return !listen_is_loopback(rpc_server_info(n->server).listener) ||
           (n->http != NULL && !listen_is_loopback(node_http_listener(n)));
}

static bool login_is_missing(void *access, struct login *login)
{
    return access_user(access, login) == NULL;
}

struct gate_keeper node_gate_keeper(const struct node *n)
{
    return (struct gate_keeper){.is_unauthenticated = login_is_missing, .data = n->access};
}

void node_set_users(struct node *n, const struct config *config)
{
    access_set_users(n->access, config->users, config->n_users);
    rpc_server_recheck_logins(n->server);
    for (enum redis_listener i = 0; i < REDIS_LISTENERS; i++) {
        if (n->redis.servers[i] != NULL) {
            resp_server_recheck_logins(n->redis.servers[i]);
        }
    }
    n->unprotected = !asks_for_passwords(config) && listens_beyond_loopback(n);
    if (n->unprotected) {
        log_warn(n->logger, "unprotected",
            "detail=\"this node listens beyond loopback and %s: any client can connect without a "
            "password (docs/operate/access.md)\"",
            config->n_users == 0 ? "has no users" : "has a user with nopass");
    }
}

/* ---- Authentication of peers ---- */

void node_set_peers(struct node *n, const struct config *config)
{
    raft_host_set_trust(n->raft, &config->peers);
    peer_trust_deinit(&n->peers);
    peer_trust_copy(&n->peers, &config->peers);
    bool is_wholly_open = config->n_users == 0 && listens_beyond_loopback(n); /* logged as "unprotected" */
    if (!is_wholly_open && !config->peers.requires_proof &&
        !listen_is_loopback(raft_host_listener(n->raft))) {
        log_warn(n->logger, "peer-port-unprotected",
            "detail=\"the peer port listens beyond loopback and asks for no proof: any host can "
            "read and change all keys without a password (docs/operate/peers.md)\"");
    }
}

/* ---- TLS ---- */

enum { DAY_S = 24 * 60 * 60, EXPIRY_WARNING_S = 30 * DAY_S };

/* A certificate expires soon in its last 30 days, but only within the last quarter of its lifetime. Otherwise
 * a certificate that lives for a week, and that a program renews after two thirds of that time, would always
 * cause a warning. */
static bool expires_soon(struct tls_validity valid, int64_t now_s)
{
    int64_t left_s = valid.until_s - now_s;
    return left_s < EXPIRY_WARNING_S && left_s < (valid.until_s - valid.from_s) / 4;
}

/* Find the validity of the certificate that expires first; the peer port may have a certificate of its own.
 * Returns false if no port has a certificate. */
static bool first_to_expire(const struct node *n, struct tls_validity *out)
{
    *out = n->peers.tls != NULL ? tls_context_validity(n->peers.tls) : (struct tls_validity){0};
    if (n->tls.policy.context != NULL) {
        struct tls_validity valid = tls_context_validity(n->tls.policy.context);
        if (out->until_s == 0 || valid.until_s < out->until_s) {
            *out = valid;
        }
    }
    return out->until_s != 0;
}

void node_check_certificate(struct node *n)
{
    struct tls_validity valid;
    if (!first_to_expire(n, &valid)) {
        return;
    }
    int64_t now_s = (int64_t)(clock_wall_ms() / 1000);
    if (now_s < n->certificate_event_s || !expires_soon(valid, now_s)) {
        return;
    }
    char time[TLS_TIME_BYTES];
    bool expired = now_s >= valid.until_s;
    n->certificate_event_s = now_s + DAY_S;
    if (!expired && valid.until_s < n->certificate_event_s) {
        n->certificate_event_s = valid.until_s; /* the expiry itself is logged without delay */
    }
    log_line(n->logger, expired ? LOG_ERROR : LOG_WARN,
        expired ? "certificate-expired" : "certificate-expires",
        "at=%s detail=\"renew this node's certificate, or its CA's, and send SIGHUP;"
        " see docs/operate/tls.md\"",
        tls_time_text(valid.until_s, time));
}

/* Warn if the certificate lacks the host name that clients are given for @port. Without the warning, the
 * mistake would show only when a client is first redirected to this node. */
static void check_announced_name(const struct node *n, enum config_port port)
{
    const char *text = config_announced(config_self(n->config), port);
    struct address address;
    if (text != NULL && address_parse(bytes_of(text, strlen(text)), &address) == STATUS_OK &&
        !tls_context_has_name(n->tls.policy.context, address.host)) {
        log_warn(n->logger, "certificate-lacks-name",
            "port=%s host=%s detail=\"clients are sent to this host: add it to the subjectAltName\"",
            config_port_name(port), address.host);
    }
}

void node_set_tls(struct node *n, const struct tls_policy *policy)
{
    if (policy->mode != TLS_OFF || n->tls.policy.mode != TLS_OFF) {
        char time[TLS_TIME_BYTES];
        log_info(n->logger, "tls", "mode=%s client_certificates=%s expires=%s plain_connections=%u",
            tls_mode_name(policy->mode), tls_mode_name(policy->client_certificates),
            policy->context != NULL ? tls_time_text(tls_context_validity(policy->context).until_s, time)
                                    : "-",
            n->tls.plain_connections);
    }
    tls_context_ref(policy->context);
    tls_context_unref(n->tls.policy.context);
    n->tls.policy = *policy;
    n->certificate_event_s = 0;
    if (policy->context != NULL) {
        check_announced_name(n, CONFIG_CLIENT);
        check_announced_name(n, CONFIG_REDIS);
        node_check_certificate(n);
    }
}

void node_fill_tls_status(const struct node *n, Wbrpc__StatusReply *out)
{
    const struct tls_policy *policy = &n->tls.policy;
    out->tls_mode = (char *)(uintptr_t)tls_mode_name(policy->mode);
    out->tls_client_certificates = (char *)(uintptr_t)tls_mode_name(policy->client_certificates);
    out->has_plain_connections = out->has_tls_connections = 1;
    out->plain_connections = n->tls.plain_connections;
    out->tls_connections = n->tls.tls_connections;
    struct tls_validity valid;
    if (first_to_expire(n, &valid)) {
        out->has_certificate_expires_at_ms = out->has_certificate_expires_soon = 1;
        out->certificate_expires_at_ms = (uint64_t)valid.until_s * 1000;
        out->certificate_expires_soon = expires_soon(valid, (int64_t)(clock_wall_ms() / 1000));
    }
}

/* ---- Slow requests ---- */

void node_set_slow_thresholds(struct node *n, const struct config *config)
{
    uint64_t log_us = config->slow_request_ms == 0 ? UINT64_MAX : (uint64_t)config->slow_request_ms * 1000;
    uint64_t slowlog_us = (uint64_t)config->redis.slowlog_ms * 1000;
    redis_port_set_slowlog_us(n->redis.port, slowlog_us);
    n->slow_log.threshold_us = log_us;
    /* The client port reports to both the log and SLOWLOG, and each applies its own threshold. */
    n->client_port.slow_us = log_us < slowlog_us ? log_us : slowlog_us;
}

/* ---- Reloading ---- */

/* Prefixes of the configuration keys that reload_commit applies. A change of any other key needs a
 * restart. */
static const char *const reloadable_keys[] = {
    "database", /* see log_keys_that_need_restart */
    "redis.slowlog_ms",
    "slow_request_ms",
    "peers.",
    "user.",
    "tls.",
};

/* The new configuration, between reload_prepare and reload_commit. */
struct reload {
    struct config config;
    char error[1024];
};

static bool hears_majority(const struct node *n)
{
    const struct roster *roster = raft_host_roster(n->raft);
    unsigned heard = 1;
    for (unsigned i = 0; i < roster->n_peers; i++) {
        if (links_failure(raft_host_links(n->raft), roster->peers[i].node_id) == NULL) {
            heard++;
        }
    }
    return heard > 1 && 2 * heard > roster->n_peers + 1;
}

/* Is this node in contact with the cluster? It is if at least one of its replicas keeps up with a leader, or
 * if it is told of the leader of a group that it does not hold. An idle leader, whose lease has run out, and
 * a node in an election can tell only by their links. */
static bool works_with_peers(const struct node *n)
{
    for (uint32_t i = 0; i < n->slot_map.groups; i++) {
        struct replica *replica = node_group_replica(&n->groups[i]);
        if (replica != NULL ? replica_keeps_up(replica) : raft_host_leader(n->raft, i) != 0) {
            return true;
        }
    }
    return hears_majority(n);
}

/* Refuse new `peers` settings that would cut this node off. The check assumes that the other nodes have the
 * settings that are now in force here. It is skipped for a node that is cut off already: there the assumption
 * may be wrong, and the reload may be the repair. */
static bool check_peers_accept(const struct node *n, struct reload *r)
{
    const struct peer_trust *fresh = &r->config.peers;
    const struct cluster_node *self = cluster_nodes_find(&n->members, n->config->node_id);
    if (self == NULL || peer_trust_equal(&n->peers, fresh)) {
        return true;
    }
    char why[TLS_ERROR_BYTES + 32];
    /* Check the new certificate against this node's peer address. config_load could not do that for a file
     * without node sections, because the address is then only in the list of members. */
    if (!peer_trust_accepts_itself(fresh, self->peer, why, sizeof why)) {
        snprintf(r->error, sizeof r->error, "%s: peers: " CONFIG_PEERS_REFUSE, n->config->path, why);
        return false;
    }
    if (works_with_peers(n) && !peer_trust_may_follow(&n->peers, fresh, self->peer, why, sizeof why)) {
        snprintf(r->error, sizeof r->error,
            "%s: peers: the new settings would cut this node off from nodes with the present ones: %s. "
            "Change them in the rounds of docs/operate/peers.md, or restart all nodes",
            n->config->path, why);
        return false;
    }
    return true;
}

/* Refuse a new certificate that clients would probably reject. If the configured CA file (`ca`) verifies the
 * present certificate, clients probably trust only those CAs. So `ca` must verify the new certificate,
 * too. */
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
    if (config_load_again(n->config, &r->config, r->error, sizeof r->error) != STATUS_OK) {
        return false;
    }
    if (r->config.warning != NULL) { /* refuse: an unclosed comment, for example, may hide users */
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
    /* Open connections stay, so any other change could leave the node on two servers, or with two roles. */
    if (pg_dsn_same_but_password(n->site.dsn, r->config.database)) {
        free(n->site.dsn);
        n->site.dsn = xstrdup(r->config.database);
    }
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
    if (strcmp(n->site.dsn, fresh->database) != 0) {
        buf_printf(&names, "%s", config_find_key(fresh, "database") != NULL ? "database" : "database_file");
    }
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

/* Keep @error for the status, which is sent over the network. The text is cut at its first quotation from the
 * file, because a misplaced password could be quoted there. */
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
                "the node for a new one, or take secrets from files (docs/operate/access.md)\"",
                r.config.variable_line);
        }
        log_info(n->logger, "reloaded", "file=%s users=%u", n->config->path, r.config.n_users);
    } else {
        set_reload_error(n, r.error);
        log_error(n->logger, "reload-failed",
            "error=\"%s\" detail=\"nothing was changed; ${NAME} is as it was at the start\"", r.error);
    }
    config_deinit(&r.config);
}
