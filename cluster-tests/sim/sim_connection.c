#include "cluster-tests/sim/sim_connection.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/workloads/sim_members.h"
#include "cluster-tests/sim/workloads/sim_relay.h"
#include "node/redis_port/commands/client.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum { WORDS_MAX = 16 + REDIS_ID_ARGS };

/* ---- Commands ---- */

static void sim_resp_free(struct sim_resp *request)
{
    arena_deinit(&request->resp.arena);
    buf_deinit(&request->resp.reply);
    free(request);
}

static void on_port_reply(struct resp_request *resp)
{
    struct sim_resp *request = list_entry(resp, struct sim_resp, resp);
    struct sim_connection *c = request->connection;
    CHECK(!request->answered);
    request->answered = true;
    if (c == NULL) {
        sim_resp_free(request);
        return;
    }
    while (sim_node_runs(c->node) && !list_empty(&c->requests)) {
        struct sim_resp *first = list_entry(c->requests.next, struct sim_resp, link);
        if (!first->answered) {
            break;
        }
        CHECK(first->resp.reply.len > 0);
        c->on_reply(first, buf_bytes(&first->resp.reply));
        list_remove(&first->link);
        c->n_requests--;
        sim_resp_free(first);
    }
}

struct sim_resp *sim_resp_create(struct sim_connection *c)
{
    struct sim_resp *request = xcalloc(1, sizeof *request);
    uint64_t now_ms = sim_node_now_ms(c->node);
    request->connection = c;
    request->resp = (struct resp_request){.on_reply = on_port_reply,
        .received_ms = now_ms,
        .received_us = now_ms * 1000,
        .client = c->conn,
        .gate = &request->gate};
    request->resp.args = arena_alloc(&request->resp.arena, WORDS_MAX * sizeof *request->resp.args);
    return request;
}

void sim_resp_add(struct sim_resp *request, struct bytes word)
{
    struct resp_request *r = &request->resp;
    CHECK(r->n < WORDS_MAX);
    r->args[r->n++] = bytes_of(memcpy(arena_alloc(&r->arena, word.len + 1), word.data, word.len), word.len);
}

void sim_resp_send(struct sim_resp *request)
{
    struct sim_connection *c = request->connection;
    list_push_back(&c->requests, &request->link);
    c->n_requests++;
    redis_port_on_request(sim_relay_awake_port(c->node), &request->resp);
    sim_node_schedule_turn(c->node);
}

/* ---- Connections ---- */

void sim_connection_init(
    struct sim_connection *c, struct sim *sim, void (*on_reply)(struct sim_resp *, struct bytes))
{
    *c = (struct sim_connection){.sim = sim, .place = sim->relay->n_connections++, .on_reply = on_reply};
    CHECK(c->place < SIM_CONNECTIONS_MAX);
    sim->relay->connections[c->place] = c;
    list_init(&c->requests);
}

void sim_connection_open(struct sim_connection *c)
{
    struct sim_node *n = &c->sim->nodes[sim_draw_node(c->sim)];
    struct redis_port *port = sim_relay_awake_port(n);
    if (port != NULL && (!c->sim->faults_over || sim_node_is_member(n))) {
        c->node = n;
        c->id = ++c->sim->relay->opened * SIM_CONNECTIONS_MAX + c->place;
        c->conn = redis_port_on_open_plain(port, NULL, c->id, "127.0.0.1:5000", "127.0.0.1:6379");
        sim_trace(c->sim, "connection %" PRIu64 ": opens at node %u", c->id, n->index);
    }
}

void sim_connection_close(struct sim_connection *c)
{
    struct sim_node *n = c->node;
    sim_trace(c->sim, "connection %" PRIu64 ": closes", c->id);
    list_for_each (it, next, &c->requests) {
        struct sim_resp *request = list_entry(it, struct sim_resp, link);
        c->on_reply(request, (struct bytes){0});
        list_remove(it);
        request->connection = request->resp.client = NULL;
        if (request->answered) {
            sim_resp_free(request);
        }
    }
    c->n_requests = 0;
    c->node = NULL;
    if (c->sim->config->ids && sim_chance(&c->sim->clock, 500) && sim_relay_awake_port(n) != NULL) {
        redis_port_on_abandoned(c->sim->relay->nodes[n->index].port, c->conn);
    }
    redis_port_on_close(c->sim->relay->nodes[n->index].port, c->conn);
    sim_node_schedule_turn(n);
}

bool sim_connection_is_usable(const struct sim_connection *c)
{
    return c->node != NULL && sim_relay_awake_port(c->node) != NULL;
}

/* ---- Replies ---- */

struct sim_reply sim_reply_take(struct bytes *reply)
{
    const uint8_t *end = memchr(reply->data, '\n', reply->len);
    CHECK(end != NULL);
    size_t len = (size_t)(end + 1 - reply->data);
    struct sim_reply result = {.text = bytes_of(reply->data, 0),
        .type = (char)reply->data[0],
        .number = sim_history_number(bytes_of(reply->data + 1, len - 1))};
    if (result.type == '$' && result.number >= 0) {
        result.text = bytes_of(reply->data + len, (size_t)result.number);
        len += result.text.len + 2;
    }
    CHECK(len <= reply->len);
    *reply = bytes_of(reply->data + len, reply->len - len);
    return result;
}

enum sim_reply_kind sim_reply_kind(struct bytes reply)
{
    static const char *const refusals[] = {"-TRYAGAIN ", "-CLUSTERDOWN ", "-TIMEOUT ", "-OOM ", "-NOSPACE ",
        "-DATABASEDOWN ", "-EXECABORT ", "*-1\r\n", "-ERR a transaction cannot ", "-ERR write ids need "};
    if (reply.len == 0 || bytes_begin_with(reply, bytes_from_text("-UNKNOWN "))) {
        return SIM_REPLY_UNKNOWN;
    }
    for (size_t i = 0; i < sizeof refusals / sizeof *refusals; i++) {
        if (bytes_begin_with(reply, bytes_from_text(refusals[i]))) {
            return SIM_REPLY_REFUSED;
        }
    }
    return SIM_REPLY_DONE;
}

struct fake_description sim_reply_describe(struct bytes reply)
{
    struct fake_description text = {"no reply"};
    for (size_t len = 0; reply.len > 0 && len < sizeof text.chars;) {
        const uint8_t *start = reply.data;
        struct sim_reply part = sim_reply_take(&reply);
        struct bytes shown = bytes_of(start + 1, (size_t)(reply.data - start) - 3);
        if (part.type == '$' || (part.type == '*' && part.number < 0)) {
            shown = part.number < 0 ? bytes_from_text("nil") : part.text;
        }
        len += (size_t)snprintf(text.chars + len, sizeof text.chars - len,
            part.type == '*' ? "[%.*s] " : "%.*s ", (int)shown.len, shown.data);
    }
    return text;
}
