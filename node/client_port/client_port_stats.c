/* Measures each request when its response is ready, and counts the refusals. */
#include "node/client_port/client_port_internal.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"

static const char *name_of_op_case(unsigned op_case)
{
    return protobuf_c_message_descriptor_get_field(&wbrpc__request__descriptor, op_case)->name;
}

static void report_slow_request(
    struct client_port *port, const struct rpc_request *rpc, enum status status, uint64_t duration_us)
{
    const struct group_request *r = rpc->context;
    struct slow_request slow = {.port = "client",
        .command = name_of_op_case(rpc->msg->op_case),
        .result = status_name(status),
        .received_us = rpc->received_us,
        .duration_us = duration_us};
    if (rpc->msg->op_case == WBRPC__REQUEST__OP_AUTH || (r != NULL && r->op == GROUP_WAIT)) {
        return; /* logins and waits for the flush are slow by design */
    }
    if (r != NULL) {
        slow.key = client_port_first_key(r);
        slow.waits = r->waits;
    }
    port->ops->slow(port->data, &slow);
}

void client_port_on_reply(void *data, const struct rpc_request *rpc, enum status status)
{
    struct client_port *port = data;
    unsigned op_case = rpc->msg->op_case;
    uint64_t duration_us = clock_boot_ns() / 1000 - rpc->received_us;
    CHECK(op_case < CLIENT_PORT_OPERATIONS);
    if (status != STATUS_NOT_LEADER) { /* a redirected request is measured only at the leader */
        latency_add(&port->latencies[op_case], duration_us);
        const struct group_request *r = rpc->context;
        if (r != NULL && (r->op == GROUP_READ || r->op == GROUP_UPDATE)) {
            latency_add(&port->outcomes.keyed, duration_us);
        }
    }
    if (duration_us >= port->slow_us) {
        report_slow_request(port, rpc, status, duration_us);
    }
}

void client_port_on_error(void *data, const Wbrpc__Response *response)
{
    struct client_port *port = data;
    enum status status = (enum status)response->status;
    if (response->id == 0 && status != STATUS_OVERLOADED) {
        /* No request was refused: the server closes a connection that is idle or breaks the protocol. */
        return;
    }
    if (status == STATUS_NOT_LEADER && response->leader == NULL) {
        status = STATUS_UNAVAILABLE; /* there is nowhere to send the client */
    }
    outcomes_add_errors(&port->outcomes, status, 1);
}

void client_port_visit_latencies(const struct client_port *port, latency_visit *visit, void *data)
{
    for (unsigned i = 0; i < CLIENT_PORT_OPERATIONS; i++) {
        if (port->latencies[i].count > 0) {
            visit(data, name_of_op_case(i), &port->latencies[i]);
        }
    }
}
