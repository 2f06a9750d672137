/* Clients that send no Request.groups_known. They assume that each node holds every group, and that groups
 * never split, so their flushes and scans would leave groups out. Under a placement they are refused. The
 * status names the recent ones, so that an operator can upgrade them first. */
#include "node/client_port/client_port_internal.h"
#include "proto/cluster/mode.h"

bool client_port_is_too_old(const struct client_port *port, const struct rpc_request *rpc)
{
    return !rpc->msg->has_groups_known &&
           (!cluster_rules(port->list)->serves_old_clients || port->slot_map->groups > port->slot_map->born);
}

bool client_port_check_old_client(struct client_port *port, struct rpc_request *rpc)
{
    /* The topology is answered, for the reason given at client_port_hide_topology. */
    bool refused = client_port_is_too_old(port, rpc) && rpc->msg->op_case != WBRPC__REQUEST__OP_TOPOLOGY;
    const struct user *user = client_port_user(port, rpc);
    if (user != NULL) {
        if (refused) {
            recent_clients_count_refusal(&port->old_clients);
        }
        recent_clients_add(&port->old_clients, rpc->gate->peer, user->name, "", rpc->received_ms);
    }
    if (!refused) {
        return true;
    }
    /* INVALID would deny that an earlier attempt was executed. SESSION_EXPIRED makes a retry UNKNOWN. */
    bool retry = rpc->msg->once != NULL && rpc->msg->once->retry;
    Wbrpc__Response response = WBRPC__RESPONSE__INIT;
    response.status = retry ? STATUS_SESSION_EXPIRED : STATUS_INVALID;
    response.message =
        (char *)(uintptr_t)"this client is too old for a cluster that has been scaled: upgrade libwbcache";
    response.has_group = 1; /* without it, libraries report that the node is too old */
    rpc_reply(rpc, &response);
    return false;
}

void client_port_list_old_clients(
    const struct client_port *port, uint64_t now_ms, struct arena *arena, Wbrpc__StatusReply *status)
{
    status->old_clients = arena_alloc(arena, RECENT_CLIENTS_MAX * sizeof(char *));
    status->n_old_clients = recent_clients_list(&port->old_clients, now_ms, arena, status->old_clients);
    status->has_old_client_refusals = 1;
    status->old_client_refusals = port->old_clients.refusals;
}
