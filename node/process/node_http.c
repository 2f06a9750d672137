/* Starts the HTTP port, and collects what the port shows. The node asks all peers for their
 * status as often as overview.h says; it answers the peers' requests even if it has no HTTP port itself. */
#include <stdlib.h>
#include <time.h>

#include "node/http_port/http_port.h"
#include "node/http_port/metrics.h"
#include "node/http_port/settled.h"
#include "node/process/listen.h"
#include "node/process/log_queue.h"
#include "node/process/node_internal.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"
#include "proto/pb.h"
#include "raft/peer/links.h"

/* A node stays ready for LEADERLESS_MS plus LEADERLESS_TIMEOUTS election timeouts after it last knew a leader
 * of any group. That is longer than an election takes. */
enum { LEADERLESS_MS = 2000, LEADERLESS_TIMEOUTS = 3 };

struct node_http {
    struct http_server *server;
    struct http_port port;
    struct overview overview;
    struct settled settled;
    uv_timer_t timer;
    uint64_t led_ms; /* when a group last had a leader; 0: never */
    bool address_lost;
    void (*close_cb)(void *node);
};

/* ---- The status of all nodes ---- */

static void node_pack_status(void *data, struct buf *out)
{
    struct node *n = data;
    if (n->server == NULL || node_ports_are_closing(n)) {
        return;
    }
    struct arena arena;
    arena_init(&arena);
    Wbrpc__StatusReply status = WBRPC__STATUS_REPLY__INIT;
    node_fill_cheap_status(n, &arena, &status);
    status.has_maps = status.has_members =
        0; /* the mappings and the list are large, and the asker has its own */
    pb_pack(&status.base, out);
    arena_deinit(&arena);
}

static void node_on_status(void *data, uint64_t node_id, struct bytes status)
{
    struct node *n = data;
    if (n->http != NULL) {
        overview_on_status(&n->http->overview, node_id, status, clock_boot_ms());
        const struct cluster_node *sender = cluster_nodes_find(&n->members, node_id);
        if (sender != NULL) {
            n->http->overview.nodes[sender - n->members.nodes].process =
                links_peer_process(raft_host_links(n->raft), node_id);
        }
    }
}

/* Collect the input of settled.h. A peer's status is left out if the process that sent it is no longer
 * connected: the peer may have stopped or restarted since. */
static struct settled_view node_settled_view(const struct node *n)
{
    const struct overview *o = &n->http->overview;
    struct settled_view view = {
        .list = &n->members, .self = o->self, .group_count = o->group_count, .now_ms = clock_boot_ms()};
    for (unsigned i = 0; i < o->n_nodes; i++) {
        uint64_t process = links_peer_process(raft_host_links(n->raft), o->nodes[i].id);
        if (i == o->self || (process != 0 && process == o->nodes[i].process)) {
            view.nodes[i] = (struct settled_node){o->nodes[i].status, o->nodes[i].heard_ms};
        }
    }
    return view;
}

static void node_ask_peer(struct node *n, struct overview_node *node)
{
    enum status asked = links_request_status(raft_host_links(n->raft), node->id);
    node->link = asked == STATUS_OK ? OVERVIEW_LINKED : OVERVIEW_UNLINKED;
    const struct roster *roster = raft_host_roster(n->raft);
    for (unsigned i = 0; i < roster->n_peers; i++) {
        if (roster->peers[i].node_id == node->id) {
            node->disk_low = roster->peers[i].disk_low;
        }
    }
}

static bool knows_leader_of(const struct node_group *g)
{
    struct replica *replica = node_group_replica(g);
    if (replica == NULL) {
        return raft_host_leader(g->node->raft, g->index) != 0;
    }
    struct replica_info info;
    replica_info(replica, &info);
    return info.leader_id != 0 && group_state(g->group)->claimed;
}

static void node_note_any_leader(struct node *n)
{
    for (uint32_t g = 0; g < n->slot_map.groups; g++) {
        if (knows_leader_of(&n->groups[g])) {
            n->http->led_ms = clock_boot_ms();
            return;
        }
    }
}

static void node_show_groups(const struct node *n, struct overview *o)
{
    for (; o->group_count < n->slot_map.groups; o->group_count++) {
        o->states[o->group_count] = group_state(n->groups[o->group_count].group);
    }
}

static void node_on_http_tick(uv_timer_t *timer)
{
    struct node *n = timer->data;
    struct overview *o = &n->http->overview;
    node_show_groups(n, o);
    node_note_any_leader(n);
    if (!overview_tick(o, clock_boot_ms())) {
        return;
    }
    const struct settled_view view = node_settled_view(n);
    settled_tick(&n->http->settled, &view);
    for (unsigned i = 0; i < o->n_nodes; i++) {
        if (i != o->self) {
            node_ask_peer(n, &o->nodes[i]);
        }
    }
    o->nodes[o->self].disk_low = raft_host_roster(n->raft)->disk_low;
    struct buf status;
    buf_init(&status);
    node_pack_status(n, &status);
    node_on_status(n, n->config->node_id, buf_bytes(&status));
    buf_deinit(&status);
}

/* ---- What the port can ask ---- */

static bool node_has_its_addresses(struct node *n)
{
    char lost[ADDRESS_TEXT_BYTES];
    bool was_lost = n->http->address_lost;
    n->http->address_lost = listen_address_is_lost(raft_host_listener(n->raft), lost) ||
                            listen_address_is_lost(rpc_server_info(n->server).listener, lost);
    if (n->http->address_lost && !was_lost) {
        log_warn(n->logger, "address-lost",
            "bound=%s detail=\"this machine no longer has the address: restart the node, and set "
            "peer_listen, client_listen and redis_listen to 0.0.0.0:PORT if the address may change again\"",
            lost);
    }
    return !n->http->address_lost;
}

/* Decide the probe /ready: the node is not stopping, may vote, has recently known a leader of some group, and
 * can be reached where it listens. */
static bool node_is_ready(void *data)
{
    struct node *n = data;
    node_note_any_leader(n);
    uint64_t grace_ms = LEADERLESS_MS + LEADERLESS_TIMEOUTS * (uint64_t)n->config->raft.election_timeout_ms;
    return !n->stopping && raft_host_roster(n->raft)->identity.standing == STANDING_VOTER &&
           n->http->led_ms != 0 && clock_boot_ms() - n->http->led_ms < grace_ms && node_has_its_addresses(n);
}

static bool node_passes(struct node *n,
    bool (*check)(const struct settled *s, const struct settled_view *view, struct buf *why), struct buf *why)
{
    if (n->stopping) {
        buf_printf(why, "this node is stopping");
        return false;
    }
    if (!overview_watch(&n->http->overview)) {
        buf_printf(why, "this node is asking the others; ask again in 3 seconds");
        return false;
    }
    node_show_groups(n, &n->http->overview);
    const struct settled_view view = node_settled_view(n);
    return check(&n->http->settled, &view, why);
}

static bool node_is_settled(void *data, struct buf *why)
{
    return node_passes(data, settled_check, why);
}

static bool node_is_caught_up(void *data, struct buf *why)
{
    return node_passes(data, settled_check_self, why);
}

static struct metric_extras node_metric_extras(struct node *n, const Wbrpc__StatusReply *status)
{
    const struct overview *o = &n->http->overview;
    const struct maps *maps = overview_maps(o);
    const struct placement *placement = &n->members.placement;
    struct metric_extras extras = {
        .ready = node_is_ready(n),
        .reload_failed = n->reload_error[0] != '\0',
        .disk_low = raft_host_roster(n->raft)->disk_low,
        .nodes = o->n_nodes,
        .nodes_connected = 1,
        .groups_held = status->n_groups,
        .groups_wanted =
            placement->groups_wanted > status->group_count ? placement->groups_wanted : status->group_count,
        .dirty_bytes_max = status->dirty_bytes_max,
        .dirty_entries_max = status->dirty_entries_max,
        .mappings = maps_count(maps),
        .connections_max = n->config->limits.connections,
        .cpu_ms = (uint64_t)clock() / (CLOCKS_PER_SEC / 1000),
        .log_lines_dropped = log_queue_dropped(),
        .login_failures = access_failures(n->access),
        .client = node_client_outcomes(n),
        .redis = node_redis_outcomes(n),
    };
    for (size_t i = 0; i < status->n_peers; i++) {
        if (status->peers[i]->heard) {
            extras.nodes_connected++;
        }
    }
    for (uint32_t g = 0; g < placement->n_replica_sets; g++) {
        if (placement->replica_sets[g].moving) {
            extras.groups_moving++;
        }
    }
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        if (maps->all[i].def->broken != NULL) {
            extras.mappings_broken++;
        }
    }
    extras.redis_connections = node_redis_totals(n).connections;
    extras.redis_requests = node_redis_totals(n).requests;
    return extras;
}

static void node_write_metrics(void *data, struct buf *out)
{
    struct node *n = data;
    struct arena arena;
    arena_init(&arena);
    Wbrpc__StatusReply status = WBRPC__STATUS_REPLY__INIT;
    node_fill_cheap_status(n, &arena, &status);
    struct metric_extras extras = node_metric_extras(n, &status);
    overview_write_problem_metrics(&n->http->overview, clock_boot_ms(), out);
    metrics_write(&status, &extras, out);
    arena_deinit(&arena);
    client_port_visit_latencies(
        &n->client_port, metrics_write_latency, &(struct metrics_port){"client", out});
    redis_port_visit_latencies(n->redis.port, metrics_write_latency, &(struct metrics_port){"redis", out});
}

static void node_write_overview(void *data, const struct overview_viewer *viewer, struct buf *out)
{
    struct overview *o = &((struct node *)data)->http->overview;
    overview_watch(o);
    overview_write_json(o, viewer, clock_boot_ms(), out);
}

/* ---- Start and stop ---- */

enum status node_start_http(struct node *n, char *errmsg, size_t len)
{
    static const struct links_status_ops status_ops = {.write = node_pack_status, .receive = node_on_status};
    static const struct http_port_ops ops = {.ready = node_is_ready,
        .settled = node_is_settled,
        .caught_up = node_is_caught_up,
        .write_metrics = node_write_metrics,
        .write_overview = node_write_overview};
    links_serve_status(raft_host_links(n->raft), &status_ops, n);
    const char *address = config_listen_address(n->config, CONFIG_HTTP);
    if (address == NULL) {
        return STATUS_OK;
    }
    const struct config_node *self = config_self(n->config);
    struct node_http *http = xcalloc(1, sizeof *http);
    http->port = (struct http_port){.ops = &ops,
        .data = n,
        .access = n->access,
        .addresses = {address, self->peer, self->client, self->redis}};
    const struct http_server_config server = {
        .address = address,
        .tls = &n->tls,
        .logger = n->logger,
        .on_request = http_port_on_request,
        .on_abandoned = http_port_on_abandoned,
        .data = &http->port,
    };
    enum status status = http_server_start(n->loop, &server, &http->server, errmsg, len);
    if (status != STATUS_OK) {
        free(http);
        return status;
    }
    n->http = http;
    http->overview.cluster = n->config->cluster;
    node_http_follow_nodes(n);
    uv_timer_init(n->loop, &http->timer);
    http->timer.data = n;
    uv_timer_start(&http->timer, node_on_http_tick, OVERVIEW_TICK_MS, OVERVIEW_TICK_MS);
    node_on_http_tick(&http->timer);
    return STATUS_OK;
}

void node_http_follow_nodes(struct node *n)
{
    overview_set_nodes(&n->http->overview, &n->members, n->config->node_id);
}

int node_http_listener(const struct node *n)
{
    return http_server_listener(n->http->server);
}

static void node_on_http_timer_closed(uv_handle_t *timer)
{
    struct node *n = timer->data;
    void (*cb)(void *node) = n->http->close_cb;
    overview_deinit(&n->http->overview);
    free(n->http);
    n->http = NULL;
    cb(n);
}

static void node_on_http_server_closed(void *data)
{
    uv_close((uv_handle_t *)&((struct node *)data)->http->timer, node_on_http_timer_closed);
}

void node_close_http(struct node *n, void (*cb)(void *node))
{
    n->http->close_cb = cb;
    uv_timer_stop(&n->http->timer);
    http_server_close(n->http->server, node_on_http_server_closed, n);
}
