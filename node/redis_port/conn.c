#include "node/redis_port/conn.h"

#include <stdlib.h>

#include "proto/base/alloc.h"

/* Set in the connection ids that this port gives to groups, so that they differ from the client port's. */
#define GROUP_CONN_BIT (UINT64_C(1) << 63)

struct redis_conn *redis_conn_create(
    struct redis_conns *all, uint64_t id, const char *peer, const char *local)
{
    struct redis_conn *c = xcalloc(1, sizeof *c);
    c->all = all;
    c->client = redis_client_create(id, peer, local);
    c->refs = 1;
    c->group_conn = GROUP_CONN_BIT | id;
    list_init(&c->pending);
    list_init(&c->flush_waits);
    list_init(&c->held);
    list_init(&c->link);
    return c;
}

void redis_conn_unref(struct redis_conn *c)
{
    if (--c->refs == 0) {
        redis_client_free(c->client);
        for (uint32_t i = 0; i < c->flows_n; i++) {
            free(c->flows[i]);
        }
        free(c->flows);
        free(c->unique_keys);
        free(c);
    }
}

struct redis_flow *redis_conn_flow(struct redis_conn *c, uint32_t group)
{
    if (group >= c->flows_n) {
        c->flows = xrealloc(c->flows, (group + (size_t)1) * sizeof(struct redis_flow *));
        while (c->flows_n <= group) {
            c->flows[c->flows_n++] = NULL;
        }
    }
    if (c->flows[group] == NULL) {
        struct redis_flow *flow = c->flows[group] = xcalloc(1, sizeof *flow);
        list_init(&flow->legs);
        list_init(&flow->link);
    }
    return c->flows[group];
}

void redis_conn_resume(struct redis_conn *c)
{
    if (!list_empty(&c->held)) {
        c->resume = true;
        c->all->resume = true;
    }
}

void redis_conn_quit_after(struct redis_conn *c, struct resp_request *request)
{
    if (c->client->relayed) {
        request->not_run = true;
        return;
    }
    request->close_after = true;
    c->quitting = true;
}

void redis_conn_update_multi_bytes(struct redis_conn *c)
{
    c->all->multi_bytes -= c->multi_bytes;
    c->multi_bytes = c->client->multi_arena.bytes + c->client->watch_arena.bytes;
    c->all->multi_bytes += c->multi_bytes;
}

void redis_conn_release_multi_bytes(struct redis_conn *c)
{
    c->all->multi_bytes -= c->multi_bytes;
    c->multi_bytes = 0;
}

static void renumber_masters(void *data, const struct resp_conn_info *info)
{
    const unsigned *new_index = data;
    struct client_map *map = &((const struct redis_conn *)info->client)->client->map;
    struct node_set masters = {0};
    for (unsigned i = 0; i < LIMIT_NODES; i++) {
        if (node_set_has(&map->masters, i) && new_index[i] < LIMIT_NODES) {
            node_set_add(&masters, new_index[i]);
        }
    }
    map->masters = masters;
}

void redis_conns_renumber_nodes(struct redis_conns *all, unsigned new_index[LIMIT_NODES])
{
    if (all->servers[REDIS_CLUSTER_LISTENER] != NULL) {
        resp_server_each(all->servers[REDIS_CLUSTER_LISTENER], renumber_masters, new_index);
    }
}
