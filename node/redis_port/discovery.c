#include "node/redis_port/discovery.h"

#include "node/redis_port/commands/local/local.h"
#include "proto/base/check.h"
#include "proto/level.h"

static struct redis_plain_node *find_plain_node(struct redis_plain_nodes *nodes, uint64_t id)
{
    for (unsigned i = 0; i < nodes->n; i++) {
        if (nodes->all[i].id == id) {
            return &nodes->all[i];
        }
    }
    return NULL;
}

/* ---- Announcements ---- */

struct announcement {
    struct buf down, switched; /* the messages of +sdown (may be empty) and +switch-master */
    struct buf frames;
};

static void announce_to_client(void *data, const struct resp_conn_info *info)
{
    struct announcement *a = data;
    const struct redis_conn *c = info->client;
    buf_clear(&a->frames);
    if (a->down.len > 0) {
        redis_write_published(c->client, "+sdown", (const char *)a->down.data, &a->frames);
    }
    redis_write_published(c->client, "+switch-master", (const char *)a->switched.data, &a->frames);
    if (a->frames.len > 0) {
        resp_conn_push(c->socket, buf_bytes(&a->frames));
    }
}

static void announce_master(struct redis_discovery *d, const struct redis_plain_node *master)
{
    const struct resp_server *server = d->view->conns->servers[REDIS_PLAIN_LISTENER];
    const struct address *old = d->announced.id != 0 ? &d->announced.address : &master->address;
    struct announcement a = {0};
    if (d->announced.id != 0) { /* node-redis listens only to this channel */
        buf_printf(&a.down, "master " REDIS_MASTER_NAME " %s %u", old->host, old->port_number);
    }
    buf_printf(&a.switched, REDIS_MASTER_NAME " %s %u %s %u", old->host, old->port_number,
        master->address.host, master->address.port_number);
    if (server != NULL) {
        resp_server_each(server, announce_to_client, &a);
    }
    buf_deinit(&a.down);
    buf_deinit(&a.switched);
    buf_deinit(&a.frames);
    d->announced = *master;
}

/* ---- The master ---- */

static bool knows_any_leader(const struct redis_context *context)
{
    for (uint32_t group = 0; group < context->map.groups; group++) {
        if (context->config.ops->leader_id(context->config.data, group) != 0) {
            return true;
        }
    }
    return false;
}

static void dismiss_client(void *data, const struct resp_conn_info *info)
{
    (void)data;
    resp_conn_close(((struct redis_conn *)info->client)->socket, true);
}

/* A node without a leader looks for one all the time, so no timer is needed. */
static void dismiss_clients_if_cut_off(struct redis_discovery *d, bool has_leader)
{
    const struct redis_context *context = d->view->context;
    const struct resp_server *server = d->view->conns->servers[REDIS_PLAIN_LISTENER];
    if (has_leader) {
        d->dismissal_ms = 0;
        d->nodes.is_cut_off = false;
    } else if (d->dismissal_ms == 0) {
        d->dismissal_ms = context->now_ms + context->config.request_timeout_ms;
    } else if (context->now_ms >= d->dismissal_ms && d->nodes.is_used && !d->nodes.is_cut_off &&
               server != NULL) {
        d->nodes.is_cut_off = true;
        resp_server_each(server, dismiss_client, NULL);
    }
}

void redis_discovery_update(struct redis_discovery *d)
{
    if (d->nodes.n == 0) {
        return;
    }
    const struct redis_context *context = d->view->context;
    const uint64_t leader_id = context->config.ops->leader_id(context->config.data, 0);
    const bool has_leader = leader_id != 0 || knows_any_leader(context);
    const struct redis_plain_node *self = &d->nodes.all[0], *master = find_plain_node(&d->nodes, leader_id);
    if (master != NULL && master->is_down &&
        context->now_ms < master->down_ms + context->config.leader_wait_ms) {
        master = NULL; /* an election will follow */
    } else if (master == NULL || master->is_down) {
        /* The leader has no plain port, or only other groups have leaders. */
        master = !context->closing && has_leader ? self : NULL;
    }
    d->nodes.master = master;
    if (master != NULL && leader_id != 0 && master->id != d->announced.id) {
        announce_master(d, master);
    }
    dismiss_clients_if_cut_off(d, has_leader);
    for (unsigned i = 1; d->nodes.is_used && !d->has_told_use && i < d->nodes.n; i++) {
        redis_discovery_greet(d, d->nodes.all[i].id);
    }
    d->has_told_use = d->nodes.is_used;
}

/* ---- The other nodes ---- */

void redis_discovery_greet(const struct redis_discovery *d, uint64_t node_id)
{
    const struct redis_port_config *config = &d->view->context->config;
    if (d->nodes.n > 0 && config->ops->can_run_level(config->data, node_id, LEVEL_PLAIN_ADDRESSES)) {
        d->send(d->data, node_id,
            &(struct relay_message){.kind = RELAY_PLAIN_ADDRESS,
                .sentinel_is_used = d->nodes.is_used,
                .body = bytes_from_text(config->plain_address)});
    }
}

bool redis_discovery_receive(struct redis_discovery *d, uint64_t node_id, const struct relay_message *m)
{
    struct redis_plain_node node = {.id = node_id}, *known = find_plain_node(&d->nodes, node_id);
    if (address_parse(m->body, &node.address) != STATUS_OK) {
        return false;
    }
    d->nodes.is_used = d->nodes.is_used || m->sentinel_is_used != 0;
    if (known != NULL) {
        *known = node;
    } else if (d->nodes.n > 0 && d->nodes.n < LIMIT_NODES) {
        d->nodes.all[d->nodes.n++] = node;
    }
    redis_discovery_update(d);
    return true;
}

void redis_discovery_on_closed(struct redis_discovery *d, uint64_t node_id)
{
    struct redis_plain_node *node = find_plain_node(&d->nodes, node_id);
    if (node != NULL) {
        node->is_down = true;
        node->down_ms = d->view->context->now_ms;
        redis_discovery_update(d);
    }
}

void redis_discovery_forget_down(struct redis_discovery *d)
{
    for (unsigned i = d->nodes.n; i-- > 1;) {
        if (d->nodes.all[i].is_down) {
            d->nodes.all[i] = d->nodes.all[--d->nodes.n];
        }
    }
    d->nodes.master = NULL; /* until the next turn */
}

void redis_discovery_init(
    struct redis_discovery *d, struct redis_view *view, relay_send_function *send, void *data)
{
    const struct redis_port_config *config = &view->context->config;
    *d = (struct redis_discovery){.view = view, .send = send, .data = data};
    if (config->plain_address != NULL) {
        struct redis_plain_node *self = &d->nodes.all[d->nodes.n++];
        self->id = config->node_id;
        CHECK(address_parse(bytes_from_text(config->plain_address), &self->address) == STATUS_OK);
    }
}
