/* Requests arrive through the ports in the poll phase of the loop, and committed log entries are applied
 * there. Before the loop blocks again, its prepare handle runs node_turn: it sends what need not wait, polls
 * the replicas, lets the groups do what is due, and sets the timer to the next time at which something is
 * due. So all requests that arrived in one turn of the loop go into one log entry.
 *
 * A stop goes through these steps, each started by the callback of the one before:
 *
 *    hand leadership over -> close the ports, after their last replies -> close raft
 *                         -> close the database connections -> free the node */
#include "node/process/node.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/process/listen.h"
#include "node/process/log_queue.h"
#include "node/process/node_internal.h"
#include "node/rescue/rescue_log.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"
#include "proto/cluster/mode.h"
#include "raft/disk/data_dir.h"
#include "raft/peer/links.h"

enum {
    HAND_OVER_MS = 2000,
    CLOSE_GRACE_MS = 500,
    EXIT_REMOVED = 3,
};

/* ---- The turn ---- */

static void node_on_timer(uv_timer_t *timer)
{
    /* The timer only wakes the loop; node_on_prepare then does the work. */
}

/* Return whether the process was suspended for longer than an election timeout. The caller then lets the loop
 * poll the sockets once before any timer is handled. Otherwise the overdue timers would end the leadership
 * first, and answers that wait in the sockets would be dropped, such as the database's refusal of the last
 * flush. */
static bool node_was_stopped(struct node *n, uint64_t now)
{
    bool stopped = n->turned_ms != 0 && now > n->turned_ms + n->config->raft.election_timeout_ms;
    n->turned_ms = now;
    return stopped;
}

/* Send the answers that are complete before the turn does its work, because with few clients each of them is
 * on the path of the next write. Answers that the turn could add to stay, so that they share a write. */
static void node_send_early(struct node *n)
{
    if (n->stopping) {
        return; /* the servers may be gone */
    }
    if (n->slot_map.groups == 1) {
        raft_host_flush(n->raft); /* a follower's answer; with more groups, entries would join it */
    }
    redis_port_answer_early(n->redis.port);
    relays_flush(raft_host_relays(n->raft));
    rpc_server_write_early(n->server);
    for (enum redis_listener i = 0; i < REDIS_LISTENERS; i++) {
        if (n->redis.servers[i] != NULL) {
            resp_server_write_early(n->redis.servers[i]);
        }
    }
}

static void node_turn(struct node *n)
{
    uint64_t now = clock_boot_ms();
    if (node_was_stopped(n, now)) {
        log_warn(n->logger, "stalled", "detail=\"nothing ran for longer than an election timeout\"");
        uv_timer_start(&n->timer, node_on_timer, 0, 0);
        return;
    }
    node_send_early(n);
    raft_host_roster(n->raft)->cross_slot =
        n->slot_map.groups == 1 && recent_clients_any(n->clients.lists[CLIENTS_CROSS_SLOT], now);
    raft_host_poll(n->raft);
    node_follow_nodes(n, now);
    node_seed_recovered(n);
    uint64_t wall = node_wall_ms(n);
    uint64_t wake = now + raft_host_poll_due_ms(n->raft);
    node_redis_note_leaders(n, now);
    redis_port_turn(n->redis.port, now);
    node_drive_split(n);
    uint64_t groups_at = group_host_turn(&n->host, now, wall);
    wake = groups_at < wake ? groups_at : wake;
    raft_host_flush(n->raft); /* now, so that the followers work while this node answers its clients */
    redis_port_end_turn(n->redis.port);
    relays_flush(raft_host_relays(n->raft));
    uint64_t redis_at = redis_port_wake_ms(n->redis.port);
    wake = redis_at < wake ? redis_at : wake;
    node_drive_upgrade(n, now);
    node_advance_nodes(n, now);
    node_follow_servers(n);
    node_probe_database(n, now);
    node_note_adopt_flag(n, now);
    slow_log_turn(&n->slow_log, now);
    node_release_memory(n, now);
    node_turn_table_counts(n, now);
    node_age_refusals(n, now);
    client_watch_turn(&n->clients, now);
    node_check_certificate(n);
    if (node_evict(n)) {
        wake = now + 1;
    }
    uv_update_time(n->loop);
    uv_timer_start(&n->timer, node_on_timer, wake > now ? wake - now : 0, 0);
}

static void node_on_prepare(uv_prepare_t *prepare)
{
    node_turn(prepare->data);
}

/* ---- Start ---- */

static void node_on_round(void *data, uint64_t node_id, struct bytes message)
{
    group_host_on_round(&((struct node *)data)->host, node_id, message);
}

/* The cluster has refused this node. The process ends at once, as in a crash, because it must neither apply
 * another entry nor take a snapshot. */
static void node_on_refused(void *data, const char *why)
{
    log_error(((struct node *)data)->logger, "refused", "error=\"%s\"", why);
    log_queue_drain();
    _Exit(EXIT_FAILURE);
}

void node_exit_removed(const struct logger *logger)
{
    log_error(logger, "refused", "reason=GONE error=\"%s\"", roster_removed_text);
    log_queue_drain();
    _Exit(EXIT_REMOVED);
}

static void node_on_removed(void *data, const char *why)
{
    node_exit_removed(((struct node *)data)->logger);
}

/* The process ends at once, as in a crash: a clean stop would write to the folder, and acknowledge more. */
static void node_on_folder_lost(void *data, const char *what)
{
    const struct node *n = data;
    log_error(n->logger, "folder-lost",
        "folder=%s error=\"%s: the data folder or a part of it was deleted, moved or unmounted\" "
        "action=\"the node stops, because a restart would not find what it acknowledges. If the folder is "
        "whole elsewhere, put it back. Otherwise move what is left aside, and start the node: the others "
        "bring it up to date. If most nodes are hit, see docs/operate/recovery.md\"",
        n->config->data_dir, what);
    log_queue_drain();
    _Exit(EXIT_FAILURE);
}

static enum status node_start_raft(struct node *n, struct node_flags flags, char *errmsg, size_t len)
{
    const struct config *config = n->config;
    struct replica_peer peers[LIMIT_NODES];
    for (unsigned i = 0; i < config->n_nodes; i++) {
        peers[i] = (struct replica_peer){.id = config->nodes[i].id, .address = config->nodes[i].peer};
    }
    struct raft_host_config host = {
        .loop = n->loop,
        .data_dir = config->data_dir,
        .cluster = config->cluster,
        .node_id = config->node_id,
        .peers = peers,
        .n_peers = config->n_nodes,
        .listen_address = config_listen_address(config, CONFIG_PEER),
        .trust = &config->peers,
        .group_count = config->groups,
        .election_timeout_ms = config->raft.election_timeout_ms,
        .heartbeat_ms = config->raft.heartbeat_ms,
        .snapshot_log_bytes = config->raft.snapshot_log_bytes,
        .short_log = config->bounds.memory_is_short,
        .snapshot_trailing = config->raft.snapshot_trailing,
        .disk_free_min_bytes = config->limits.disk_free_min_bytes,
        .spread_stable_ms = config->raft.spread_stable_ms,
        .level_max = level_max(),
        .accept_loss = flags.accept_loss,
        .copy = flags.copy,
        .logger = n->logger,
        .ops = &node_group_replica_ops,
        .group_data = node_on_replica_opens,
        .group_dropped = node_on_replica_dropped,
        .refused = node_on_refused,
        .removed = node_on_removed,
        .folder_lost = node_on_folder_lost,
        .data = n,
    };
    enum status status = raft_host_create(&host, &n->raft, errmsg, len);
    if (status != STATUS_OK) {
        n->raft = NULL;
        return status;
    }
    links_serve_rounds(raft_host_links(n->raft), node_on_round, n);
    n->replaying = true;
    status = raft_host_start(n->raft, errmsg, len);
    n->replaying = false;
    for (uint32_t i = 0; status == STATUS_OK && i < n->slot_map.groups; i++) {
        struct replica_info info = {0};
        if (raft_host_replica(n->raft, i) != NULL) {
            replica_info(raft_host_replica(n->raft, i), &info);
        }
        n->groups[i].replay_until = info.last_index;
    }
    if (status == STATUS_OK) {
        config_nodes(config, &n->members);
        node_follow_nodes(n, clock_boot_ms());
    }
    if (status == STATUS_OK && flags.adopts_one) {
        group_allow_takeover(n->groups[0].group, flags.adopt_id, UINT64_MAX);
    }
    if (flags.accept_loss && !cluster_rules(&n->members)->honours_accept_loss) {
        log_warn(n->logger, "flag-ignored",
            "flag=--accept-loss detail=\"it has no effect in a scaled cluster: use wbclient recover\"");
    }
    return status;
}

static enum status node_start_client_port(struct node *n, char *errmsg, size_t len)
{
    const struct config *config = n->config;
    struct rpc_server_config server = {
        .address = config_listen_address(config, CONFIG_CLIENT),
        .connections_max = config->limits.connections,
        .requests_max = config->limits.requests_per_connection,
        .output_max = config->limits.output_bytes,
        .client_bytes_max = config->limits.client_bytes,
        .request_bytes_max = config->bounds.request_bytes,
        .short_memory_bytes = config->bounds.limit_bytes,
        .few_files = config->few_files,
        .idle_timeout_ms = config->limits.idle_timeout_ms,
        .frame_timeout_ms = config->limits.frame_timeout_ms,
        .tls = &n->tls,
        .logger = n->logger,
        .keeper = node_gate_keeper(n),
        .on_close = client_port_on_close,
        .on_request = client_port_on_request,
        .on_reply = client_port_on_reply,
        .on_error = client_port_on_error,
        .data = &n->client_port,
    };
    return rpc_server_start(n->loop, &server, &n->server, errmsg, len);
}

static void node_log_listeners(const struct node *n)
{
    listen_log(n->config, CONFIG_PEER, raft_host_listener(n->raft), n->logger);
    listen_log(n->config, CONFIG_CLIENT, rpc_server_info(n->server).listener, n->logger);
    for (enum redis_listener i = 0; i < REDIS_LISTENERS; i++) {
        if (n->redis.servers[i] != NULL) {
            listen_log(n->config, node_redis_config_port(i), resp_server_info(n->redis.servers[i]).listener,
                n->logger);
        }
    }
    if (n->http != NULL) {
        listen_log(n->config, CONFIG_HTTP, node_http_listener(n), n->logger);
    }
}

static void node_close_raft(void *data);
static void node_close_servers(void *data);

enum status node_start(uv_loop_t *loop, const struct config *config, struct node_flags flags,
    const struct logger *logger, struct node **out, char *errmsg, size_t len)
{
    if (rescue_log_exists(config->data_dir)) {
        snprintf(errmsg, len,
            "%s was used for wbnode --rescue, which has shut its groups out of the database. Move it aside, "
            "and go on with `wbclient recover`; see docs/operate/recovery.md",
            config->data_dir);
        return STATUS_INVALID;
    }
    struct node *n = xcalloc(1, sizeof *n);
    n->loop = loop;
    n->config = config;
    n->logger = logger;
    n->slot_map = (struct slot_map){.born = config->groups};
    n->adopt = flags.adopt;
    n->new_cluster_id = flags.new_cluster_id;
    n->started_ms = clock_boot_ms();
    n->access = access_create(loop, logger);
    n->client_port = (struct client_port){.ops = &node_client_port_ops,
        .size_log = {.logger = logger, .port = "client"},
        .access = n->access,
        .node_id = config->node_id,
        .data = n,
        .slot_map = &n->slot_map,
        .list = &n->members};
    random_bytes(&n->client_port.scan_tag, sizeof n->client_port.scan_tag);
    random_bytes(&n->client_port.cursor_serial, sizeof n->client_port.cursor_serial);
    n->slow_log = (struct slow_log){.logger = logger, .map = n->slot_map};
    uv_prepare_init(loop, &n->prepare);
    uv_timer_init(loop, &n->timer);
    n->prepare.data = n;
    n->timer.data = n;
    n->closing = 2; /* these two handles */

    if (!node_create_groups(n)) {
        snprintf(errmsg, len, "schema \"%s\" is not a valid name in PostgreSQL", config->schema);
        n->stopping = true;
        node_close_raft(n);
        return STATUS_INVALID;
    }
    node_set_tls(n, &config->tls);
    node_create_migrator(n);
    enum status status = node_start_raft(n, flags, errmsg, len);
    if (status == STATUS_OK) {
        raft_host_roster(n->raft)->servers = node_servers(n);
        status = node_start_client_port(n, errmsg, len);
    }
    if (status == STATUS_OK) {
        status = node_start_redis(n, errmsg, len);
    }
    if (status == STATUS_OK) {
        n->clients.lists[CLIENTS_OLD] = &n->client_port.old_clients;
        n->clients.lists[CLIENTS_CROSS_SLOT] = redis_port_cross_slot_clients(n->redis.port);
        client_watch_start(&n->clients, config->data_dir,
            raft_host_roster(n->raft)->identity.standing == STANDING_NEW, clock_boot_ms());
        status = node_start_http(n, errmsg, len);
    }
    if (status != STATUS_OK) {
        n->stopping = true;
        if (n->server != NULL) {
            n->hurried = true;
            node_close_servers(n);
        } else {
            node_close_raft(n);
        }
        return status;
    }
    node_set_slow_thresholds(n, config);
    /* libuv runs prepare handles in the reverse order of their starts. This handle is started after those of
     * the servers, so node_turn runs first, and the servers then send the turn's replies before the loop
     * blocks. */
    uv_prepare_start(&n->prepare, node_on_prepare);
    node_log_listeners(n);
    node_set_users(n, config);
    node_set_peers(n, config);
    n->folder_in_memory = data_dir_is_in_memory(config->data_dir);
    if (n->folder_in_memory) {
        log_info(logger, "folder-in-memory",
            "folder=%s detail=\"unflushed writes can be lost if a majority loses power or reboots "
            "(docs/operate/in-memory.md)\"",
            config->data_dir);
    }
    log_info(logger, "started", "version=%s groups=%u nodes=%u data=%s", WB_VERSION, config->groups,
        config->n_nodes, config->data_dir);
    *out = n;
    return STATUS_OK;
}

/* ---- Stop ---- */

/* Called for each closed handle and database connection. The last call frees the node. */
static void node_part_closed(struct node *n)
{
    if (--n->closing > 0) {
        return;
    }
    for (uint32_t i = 0; n->groups != NULL && i < n->slot_map.groups; i++) {
        group_destroy(n->groups[i].group);
        maps_unref(n->groups[i].logged.maps);
    }
    if (n->groups != NULL) {
        group_host_deinit(&n->host);
    }
    if (n->redis.port != NULL) {
        redis_port_destroy(n->redis.port);
    }
    cursors_deinit(&n->client_port.cursors);
    access_close(n->access);
    tls_context_unref(n->tls.policy.context);
    peer_trust_deinit(&n->peers);
    free(n->groups);
    pg_site_deinit(&n->site);
    free(n);
}

static void node_on_database_closed(void *data)
{
    node_part_closed(data);
}

static void node_on_handle_closed(uv_handle_t *handle)
{
    node_part_closed(handle->data);
}

static void node_on_raft_closed(void *data)
{
    struct node *n = data;
    /* A last turn rejects the requests that arrived after leadership had ended. */
    for (uint32_t i = 0; n->groups != NULL && i < n->slot_map.groups; i++) {
        group_on_leader_ended(n->groups[i].group);
        group_turn(n->groups[i].group, clock_boot_ms(), clock_wall_ms());
        n->closing++;
        pg_flusher_close(n->groups[i].flusher, node_on_database_closed, n);
    }
    node_cancel_probe(n);
    node_cancel_flag_note(n);
    node_close_recovery(n);
    if (n->loader != NULL) {
        n->closing++;
        pg_loader_close(n->loader, node_on_database_closed, n);
    }
    if (n->schema.migrator != NULL) {
        n->closing++;
        pg_migrator_close(n->schema.migrator, node_on_database_closed, n);
    }
    uv_close((uv_handle_t *)&n->prepare, node_on_handle_closed);
    uv_close((uv_handle_t *)&n->timer, node_on_handle_closed);
}

static void node_close_raft(void *data)
{
    struct node *n = data;
    uv_prepare_stop(&n->prepare);
    uv_timer_stop(&n->timer);
    n->server = NULL;
    if (n->raft == NULL) {
        node_on_raft_closed(n);
        return;
    }
    raft_host_close(n->raft, node_on_raft_closed, n);
}

static void node_on_server_closed(void *data)
{
    struct node *n = data;
    if (--n->servers == 0) {
        node_close_raft(n);
    }
}

static void node_close_servers(void *data)
{
    struct node *n = data;
    /* End the leadership of groups that no other node has taken over, so that their pending requests are
     * answered. */
    for (uint32_t i = 0; i < n->slot_map.groups; i++) {
        group_on_leader_ended(n->groups[i].group);
    }
    unsigned grace_ms = n->hurried ? 0 : CLOSE_GRACE_MS;
    n->servers = 1;
    if (n->http != NULL) {
        n->servers++;
        node_close_http(n, node_on_server_closed);
    }
    n->servers += node_close_redis(n, grace_ms, node_on_server_closed);
    rpc_server_close(n->server, grace_ms, node_on_server_closed, n);
}

static void node_hand_over(void *data)
{
    struct node *n = data;
    n->client_port.closing = true;
    redis_port_stop(n->redis.port);
    raft_host_hand_over(n->raft, HAND_OVER_MS, node_close_servers, n);
}

void node_stop(struct node *n)
{
    if (!n->stopping) {
        n->stopping = true;
        raft_host_prepare_hand_over(n->raft, node_hand_over, n);
        return;
    }
    n->hurried = true;
    if (!n->client_port.closing) {
        node_hand_over(n); /* without waiting any longer for the next leaders to prepare */
    }
}
