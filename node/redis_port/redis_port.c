/* Puts the parts of the Redis port together, and passes the events of the server and of the node to them.
 * README.md lists the parts. Everything runs on the thread of the event loop. */
#include "node/redis_port/redis_port.h"

#include <stdlib.h>

#include "node/redis_port/oversize.h"
#include "node/redis_port/parts.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"

enum { RATE_SAMPLE_MS = 1000 };

/* ---- Relay messages. Those between this node's own front and back are passed without a connection. ---- */

static void send_relay_frame(
    struct redis_port *port, uint64_t node_id, enum relay_side side, const struct relay_message *m)
{
    const struct redis_port_config *config = &port->context.config;
    buf_clear(&port->head);
    relay_message_encode_head(m, &port->head);
    config->ops->relay_send(config->data, node_id, side, buf_bytes(&port->head), m->body);
}

static void send_to_back(void *data, uint64_t node_id, const struct relay_message *m)
{
    struct redis_port *port = data;
    if (node_id == port->context.config.node_id) {
        bool accepted = redis_back_receive(&port->back, node_id, m);
        CHECK(accepted);
    } else {
        send_relay_frame(port, node_id, RELAY_FRONT, m);
    }
}

static void send_to_front(void *data, uint64_t node_id, const struct relay_message *answer)
{
    struct redis_port *port = data;
    if (node_id == port->context.config.node_id) {
        redis_lanes_on_answer(&port->front.lanes, node_id, answer);
    } else {
        send_relay_frame(port, node_id, RELAY_BACK, answer);
    }
}

void redis_port_on_relay_opened(void *data, uint64_t node_id)
{
    struct redis_port *port = data;
    redis_discovery_greet(&port->discovery, node_id);
    redis_share_on_opened(&port->share, node_id);
}

bool redis_port_on_relay_frame(void *data, uint64_t node_id, enum relay_side side, struct bytes frame)
{
    struct redis_port *port = data;
    struct relay_message m;
    if (!relay_message_decode(frame, &m) || relay_message_is_for_front(&m) != (side == RELAY_FRONT)) {
        return false;
    }
    redis_announce_work(&port->context, frame.len);
    if (side == RELAY_FRONT) {
        redis_lanes_on_answer(&port->front.lanes, node_id, &m);
    } else if (m.kind == RELAY_SCRIPT || m.kind == RELAY_SCRIPT_FLUSH) {
        redis_share_receive(&port->share, &m);
    } else if (m.kind == RELAY_PLAIN_ADDRESS) {
        return redis_discovery_receive(&port->discovery, node_id, &m);
    } else {
        return redis_back_receive(&port->back, node_id, &m);
    }
    return true;
}

void redis_port_on_relay_closed(void *data, uint64_t node_id, enum relay_side side)
{
    struct redis_port *port = data;
    if (side == RELAY_FRONT) {
        redis_share_on_closed(&port->share, node_id);
        redis_lanes_on_broken(&port->front.lanes, node_id);
    } else {
        redis_back_on_closed(&port->back, node_id);
        redis_discovery_on_closed(&port->discovery, node_id);
    }
}

/* ---- Start and stop ---- */

struct redis_port *redis_port_create(const struct redis_port_config *config)
{
    struct redis_port *port = xcalloc(1, sizeof *port);
    struct redis_context *context = &port->context;
    *context =
        (struct redis_context){.config = *config, .now_ms = clock_boot_ms(), .random = config->random_seed};
    context->map = (struct slot_map){config->group_count, config->group_count};
    script_store_init(&context->scripts, redis_next_random(context));
    if (config->script_store_bytes > 0) {
        context->scripts.bytes_max = config->script_store_bytes;
    }
    redis_meter_init(&port->meter, context);
    port->view = (struct redis_view){.context = context,
        .conns = &port->conns,
        .stats = &port->meter.stats,
        .plain_nodes = &port->discovery.nodes,
        .kill_scripts = redis_jobs_kill,
        .kill_data = &port->jobs};
    redis_discovery_init(&port->discovery, &port->view, send_to_back, port);
    redis_pendings_init(&port->pendings, context, &port->view);
    redis_jobs_init(&port->jobs, context, &port->walks);
    redis_walks_init(&port->walks, context, &port->view);
    port->share = (struct redis_share){.context = context, .send = send_to_back, .data = port};
    redis_lanes_init(&port->front.lanes, context);
    port->front.lanes.send = send_to_back;
    port->front.lanes.data = port;
    port->dispatcher = (struct redis_dispatcher){.context = context,
        .conns = &port->conns,
        .view = &port->view,
        .meter = &port->meter,
        .pendings = &port->pendings,
        .jobs = &port->jobs,
        .walks = &port->walks,
        .front = &port->front,
        .share = &port->share};
    list_init(&port->dispatcher.held_conns);
    redis_back_init(&port->back, &port->dispatcher);
    port->back.answer = send_to_front;
    port->back.data = port;
    return port;
}

void redis_port_destroy(struct redis_port *port)
{
    redis_back_deinit(&port->back);
    CHECK(list_empty(&port->dispatcher.held_conns));
    redis_lanes_deinit(&port->front.lanes);
    buf_deinit(&port->head);
    redis_pendings_deinit(&port->pendings);
    redis_meter_deinit(&port->meter);
    script_store_clear(&port->context.scripts);
    redis_jobs_deinit(&port->jobs);
    redis_walks_deinit(&port->walks);
    free(port);
}

void redis_port_set_server(
    struct redis_port *port, enum redis_listener listener, const struct resp_server *server)
{
    port->conns.servers[listener] = server;
}

void redis_port_renumber_nodes(struct redis_port *port, unsigned new_index[LIMIT_NODES])
{
    redis_view_invalidate(&port->view);
    redis_conns_renumber_nodes(&port->conns, new_index);
    redis_discovery_forget_down(&port->discovery);
}

void redis_port_stop(struct redis_port *port)
{
    port->context.closing = true;
    redis_pendings_stop(&port->pendings);
    redis_walks_stop(&port->walks);
    redis_jobs_stop(&port->jobs);
    redis_dispatcher_stop(&port->dispatcher);
}

void redis_port_end_relays(struct redis_port *port, uint64_t end_ms)
{
    port->front.lanes.end_ms = end_ms;
    redis_discovery_update(&port->discovery); /* tell the subscribers of the new leader before they go */
}

/* ---- Events of the server ---- */

static struct redis_conn *open_client(
    struct redis_port *port, struct resp_conn *conn, uint64_t id, const char *peer, const char *local)
{
    /* Each server numbers its own connections, but CLIENT LIST shows those of both. */
    port->conns.last_id = id > port->conns.last_id ? id : port->conns.last_id + 1;
    struct redis_conn *c = redis_conn_create(&port->conns, port->conns.last_id, peer, local);
    c->socket = conn;
    return c;
}

void *redis_port_on_open_plain(
    void *data, struct resp_conn *conn, uint64_t id, const char *peer, const char *local)
{
    struct redis_port *port = data;
    struct redis_conn *c = open_client(port, conn, id, peer, local);
    c->client->plain = true;
    return c;
}

void *redis_port_on_open(void *data, struct resp_conn *conn, uint64_t id, const char *peer, const char *local)
{
    struct redis_port *port = data;
    struct redis_conn *c = open_client(port, conn, id, peer, local);
    c->client->map = cluster_view_client_map(redis_view_get(&port->view));
    return c;
}

void redis_port_on_request(void *data, struct resp_request *request)
{
    struct redis_port *port = data;
    redis_dispatcher_on_request(&port->dispatcher, request);
}

void redis_port_on_refused(void *data, void *client)
{
    redis_dispatcher_on_refused(client);
}

void redis_port_on_too_big(void *data, struct resp_request *request)
{
    struct redis_port *port = data;
    if (redis_refuse_oversize(&port->meter, request)) {
        redis_dispatcher_on_request(&port->dispatcher, request);
    }
}

void redis_port_on_error(void *data, struct bytes reply)
{
    struct redis_port *port = data;
    redis_meter_count_rejected(&port->meter, NULL, reply);
}

void redis_port_on_abandoned(void *data, void *client)
{
    struct redis_port *port = data;
    redis_dispatcher_on_abandoned(&port->dispatcher, client);
}

void redis_port_on_close(void *data, void *client)
{
    struct redis_port *port = data;
    redis_dispatcher_on_close(&port->dispatcher, client);
}

/* ---- The turn ---- */

void redis_port_set_size(struct redis_port *port, uint32_t groups, unsigned nodes)
{
    port->context.n_nodes = nodes;
    while (port->context.map.groups < groups) {
        port->context.map.groups++;
        redis_view_invalidate(&port->view);
        redis_pendings_on_split(&port->pendings);
    }
}

void redis_port_answer_early(struct redis_port *port)
{
    if (redis_back_has_only_written(&port->back)) {
        redis_back_send_answers(&port->back);
    }
}

void redis_port_turn(struct redis_port *port, uint64_t now_ms)
{
    port->context.now_ms = now_ms;
    port->context.local_work = 0;
    redis_view_invalidate(&port->view);
    redis_meter_drop_reading(&port->meter);
    redis_discovery_update(&port->discovery);
    redis_lanes_turn(&port->front.lanes);
    redis_dispatcher_turn(&port->dispatcher);
    redis_pendings_turn(&port->pendings);
    redis_walks_turn(&port->walks);
    redis_jobs_turn(&port->jobs);
}

void redis_port_end_turn(struct redis_port *port)
{
    redis_back_send_answers(&port->back);
    struct redis_stats *stats = &port->meter.stats;
    if (port->context.now_ms >= stats->sampled_ms + RATE_SAMPLE_MS) {
        redis_stats_sample(stats, redis_view_get(&port->view), port->context.now_ms);
    }
    /* The loop may sleep now, so the next command needs a new reading of the clock and a new view. */
    redis_meter_drop_reading(&port->meter);
    redis_view_invalidate(&port->view);
}

uint64_t redis_port_wake_ms(const struct redis_port *port)
{
    if (port->conns.resume || redis_back_has_answers(&port->back)) {
        return port->context.now_ms;
    }
    uint64_t pendings_ms = redis_pendings_wake_ms(&port->pendings);
    uint64_t walks_ms = redis_walks_wake_ms(&port->walks);
    uint64_t jobs_ms = redis_jobs_wake_ms(&port->jobs);
    uint64_t wake_ms = pendings_ms < walks_ms ? pendings_ms : walks_ms;
    uint64_t lanes_ms = redis_lanes_wake_ms(&port->front.lanes);
    wake_ms = lanes_ms < wake_ms ? lanes_ms : wake_ms;
    return jobs_ms < wake_ms ? jobs_ms : wake_ms;
}

/* ---- Statistics ---- */

void redis_port_set_slowlog_us(struct redis_port *port, uint64_t threshold_us)
{
    port->meter.stats.slow_us = threshold_us;
}

void redis_port_add_slow(struct redis_port *port, const struct slow_request *request)
{
    redis_meter_add_slow(&port->meter, request);
}

const struct outcomes *redis_port_outcomes(const struct redis_port *port)
{
    return &port->meter.outcomes;
}

const struct hot_sampler *redis_port_hot_sampler(const struct redis_port *port)
{
    return &port->meter.hot;
}

struct recent_clients *redis_port_cross_slot_clients(struct redis_port *port)
{
    return &port->meter.cross_slot;
}

void redis_port_visit_latencies(const struct redis_port *port, latency_visit *visit, void *data)
{
    for (uint32_t i = 0; i < redis_command_rows_n; i++) {
        const struct latency_histogram *calls = &port->meter.stats.commands[i].calls;
        if (calls->count > 0) {
            visit(data, redis_command_rows[i].name, calls);
        }
    }
}
