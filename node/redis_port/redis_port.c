/* Puts the parts of the Redis port together, and passes the events of the server and of the node to them.
 * README.md lists the parts. Everything runs on the thread of the event loop. */
#include "node/redis_port/redis_port.h"

#include <stdlib.h>

#include "node/redis_port/redis_port_access.h"
#include "node/redis_port/redis_port_parts.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"

enum { RATE_SAMPLE_MS = 1000 };

struct redis_port *redis_port_create(const struct redis_port_config *config)
{
    struct redis_port *port = xcalloc(1, sizeof *port);
    struct redis_context *context = &port->context;
    *context =
        (struct redis_context){.config = *config, .now_ms = clock_boot_ms(), .random = config->random_seed};
    script_store_init(&context->scripts, redis_next_random(context));
    redis_meter_init(&port->meter, context);
    port->view = (struct redis_view){.context = context,
        .conns = &port->conns,
        .stats = &port->meter.stats,
        .kill_scripts = redis_jobs_kill,
        .kill_data = &port->jobs};
    redis_pendings_init(&port->pendings, context, &port->view);
    redis_jobs_init(&port->jobs, context);
    redis_walks_init(&port->walks, context, &port->view);
    port->dispatcher = (struct redis_dispatcher){.context = context,
        .conns = &port->conns,
        .view = &port->view,
        .meter = &port->meter,
        .pendings = &port->pendings,
        .jobs = &port->jobs,
        .walks = &port->walks};
    list_init(&port->dispatcher.held_conns);
    return port;
}

void redis_port_destroy(struct redis_port *port)
{
    CHECK(list_empty(&port->dispatcher.held_conns));
    redis_pendings_deinit(&port->pendings);
    redis_meter_deinit(&port->meter);
    script_store_clear(&port->context.scripts);
    redis_jobs_deinit(&port->jobs);
    redis_walks_deinit(&port->walks);
    free(port);
}

void redis_port_set_server(struct redis_port *port, const struct resp_server *server)
{
    port->conns.server = server;
}

void redis_port_renumber_nodes(struct redis_port *port, uint32_t new_bits[LIMIT_NODES])
{
    redis_view_invalidate(&port->view);
    redis_conns_renumber_nodes(&port->conns, new_bits);
}

void redis_port_stop(struct redis_port *port)
{
    port->context.closing = true;
    redis_pendings_stop(&port->pendings);
    redis_walks_stop(&port->walks);
    redis_jobs_stop(&port->jobs);
    redis_dispatcher_stop(&port->dispatcher);
}

/* ---- Events of the server ---- */

void *redis_port_on_open(void *data, struct resp_conn *conn, uint64_t id, const char *peer, const char *local)
{
    struct redis_port *port = data;
    struct redis_conn *c = redis_conn_create(&port->conns, id, peer, local);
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

void redis_port_on_error(void *data, struct bytes reply)
{
    struct redis_port *port = data;
    redis_meter_count_rejected(&port->meter, NULL, reply);
}

void redis_port_on_close(void *data, void *client)
{
    struct redis_port *port = data;
    struct redis_conn *c = client;
    c->closed = true;
    redis_pendings_cancel_flush_waits(&port->pendings, c);
    redis_dispatcher_on_close(c);
    redis_cancel_login(c);
    redis_conn_release_multi_bytes(c);
    redis_conn_unref(c);
}

/* ---- The turn ---- */

void redis_port_turn(struct redis_port *port, uint64_t now_ms)
{
    port->context.now_ms = now_ms;
    port->context.local_work = 0;
    redis_view_invalidate(&port->view);
    redis_meter_drop_reading(&port->meter);
    redis_dispatcher_turn(&port->dispatcher);
    redis_pendings_turn(&port->pendings);
    redis_walks_turn(&port->walks);
    redis_jobs_turn(&port->jobs);
}

void redis_port_end_turn(struct redis_port *port)
{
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
    if (port->conns.resume) {
        return port->context.now_ms;
    }
    uint64_t pendings_ms = redis_pendings_wake_ms(&port->pendings);
    uint64_t walks_ms = redis_walks_wake_ms(&port->walks);
    uint64_t jobs_ms = redis_jobs_wake_ms(&port->jobs);
    uint64_t wake_ms = pendings_ms < walks_ms ? pendings_ms : walks_ms;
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

void redis_port_visit_latencies(const struct redis_port *port, latency_visit *visit, void *data)
{
    for (uint32_t i = 0; i < redis_command_rows_n; i++) {
        const struct latency_histogram *calls = &port->meter.stats.commands[i].calls;
        if (calls->count > 0) {
            visit(data, redis_command_rows[i].name, calls);
        }
    }
}
