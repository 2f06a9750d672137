/* Clients that send no Request.groups_known. They assume that each node holds every group, and that groups
 * never split, so their flushes and scans would leave groups out. Under a placement they are refused. The
 * status names the recent ones, so that an operator can upgrade them first. */
#include <stdio.h>
#include <string.h>

#include "node/client_port/client_port_internal.h"

bool client_port_is_too_old(const struct client_port *port, const struct rpc_request *rpc)
{
    return !rpc->msg->has_groups_known &&
           (port->placement->replicas != 0 || port->slot_map->groups > port->slot_map->born);
}

/* Connections of one user from one host count as one client. A new client replaces the least recent one. */
static void remember_old_client(struct client_port *port, const struct rpc_request *rpc, const char *user)
{
    const char *peer = rpc->gate->peer, *colon = strrchr(peer, ':');
    size_t host_len = colon != NULL ? (size_t)(colon - peer) : strlen(peer);
    struct old_client *oldest = &port->old_clients[0];
    for (struct old_client *c = port->old_clients; c < port->old_clients + OLD_CLIENTS_MAX; c++) {
        if (strncmp(c->host, peer, host_len) == 0 && c->host[host_len] == '\0' &&
            strcmp(c->user, user) == 0) {
            c->seen_ms = rpc->received_ms;
            return;
        }
        if (c->seen_ms < oldest->seen_ms) {
            oldest = c;
        }
    }
    snprintf(oldest->host, sizeof oldest->host, "%.*s", (int)host_len, peer);
    snprintf(oldest->user, sizeof oldest->user, "%s", user);
    oldest->seen_ms = rpc->received_ms;
}

bool client_port_check_old_client(struct client_port *port, struct rpc_request *rpc)
{
    const struct user *user = client_port_user(port, rpc);
    if (user != NULL) {
        remember_old_client(port, rpc, user->name);
    }
    /* The topology is answered, for the reason given at client_port_hide_topology. */
    if (!client_port_is_too_old(port, rpc) || rpc->msg->op_case == WBRPC__REQUEST__OP_TOPOLOGY) {
        return true;
    }
    /* INVALID would deny that an earlier attempt was executed. SESSION_EXPIRED makes a retry UNKNOWN. */
    bool retry = rpc->msg->once != NULL && rpc->msg->once->retry;
    Wbrpc__Response response = WBRPC__RESPONSE__INIT;
    response.status = retry ? STATUS_SESSION_EXPIRED : STATUS_INVALID;
    response.message =
        (char *)(uintptr_t) "this client is too old for a cluster that has been scaled: upgrade libwbcache";
    response.has_group = 1; /* without it, libraries report that the node is too old */
    rpc_reply(rpc, &response);
    return false;
}

void client_port_list_old_clients(
    const struct client_port *port, struct rpc_request *rpc, Wbrpc__StatusReply *status)
{
    status->old_clients = arena_alloc(&rpc->arena, OLD_CLIENTS_MAX * sizeof(char *));
    for (unsigned i = 0; i < OLD_CLIENTS_MAX; i++) {
        const struct old_client *c = &port->old_clients[i];
        if (c->seen_ms != 0 && c->seen_ms + OLD_CLIENT_MS > rpc->received_ms) {
            size_t size = sizeof c->host + sizeof c->user + sizeof " (user )";
            char *text = arena_alloc(&rpc->arena, size);
            snprintf(text, size, "%s (user %s)", c->host, c->user);
            status->old_clients[status->n_old_clients++] = text;
        }
    }
}
