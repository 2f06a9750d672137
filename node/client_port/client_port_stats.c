/* Measures each request when its response is ready, and counts the refusals. */
#include <string.h>

#include "node/client_port/client_port_internal.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "proto/pb.h"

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

static void sample_request(struct client_port *port, const struct rpc_request *rpc, uint64_t now_us)
{
    if (hot_sampler_wants(&port->hot, now_us)) {
        const struct user *user = client_port_user(port, rpc);
        hot_sampler_add(&port->hot, client_port_first_key(rpc->context), rpc->gate->peer,
            user != NULL ? user->name : "", "", now_us);
    }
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
            sample_request(port, rpc, rpc->received_us + duration_us);
        }
    }
    if (duration_us >= port->slow_us) {
        report_slow_request(port, rpc, status, duration_us);
    }
}

/* Find the key in @message that is the likeliest cause of a refusal for size: the longest, and in a batch
 * that of the largest write. Operations name their keys `key` or `keys`. The result may be empty. */
static struct bytes find_refused_key(const ProtobufCMessage *message)
{
    struct bytes key = bytes_of(NULL, 0);
    while (message != NULL && key.len == 0) {
        const char *base = (const char *)message;
        const ProtobufCMessageDescriptor *type = message->descriptor;
        size_t largest = 0;
        message = NULL;
        for (const ProtobufCFieldDescriptor *f = type->fields; f < type->fields + type->n_fields; f++) {
            const void *quantifier = base + f->quantifier_offset, *items = base + f->offset;
            size_t n = 1;
            if (f->label == PROTOBUF_C_LABEL_REPEATED) {
                n = *(const size_t *)quantifier;
                items = *(const void *const *)items;
            } else if ((f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0 &&
                       *(const uint32_t *)quantifier != f->id) {
                n = 0;
            }
            bool has_keys = f->type == PROTOBUF_C_TYPE_BYTES &&
                            (strcmp(f->name, "key") == 0 || strcmp(f->name, "keys") == 0);
            for (size_t i = 0; has_keys && i < n; i++) {
                struct bytes other = pb_bytes(((const ProtobufCBinaryData *)items)[i]);
                key = other.len > key.len ? other : key;
            }
            for (size_t i = 0;
                f->type == PROTOBUF_C_TYPE_MESSAGE && f->descriptor != &wbrpc__once__descriptor && i < n;
                i++) {
                const ProtobufCMessage *inner = ((const ProtobufCMessage *const *)items)[i];
                size_t size = inner != NULL ? protobuf_c_message_get_packed_size(inner) : 0;
                if (size > largest) {
                    largest = size;
                    message = inner;
                }
            }
        }
    }
    return key;
}

static void log_too_big(struct client_port *port, const Wbrpc__Request *request, const char *message)
{
    size_log_add(&port->size_log, request != NULL ? name_of_op_case(request->op_case) : "-",
        find_refused_key(request != NULL ? &request->base : NULL),
        bytes_from_text(message != NULL ? message : status_text(STATUS_TOO_BIG)), clock_boot_ms());
}

void client_port_on_error(void *data, const Wbrpc__Request *request, const Wbrpc__Response *response)
{
    struct client_port *port = data;
    enum status status = (enum status)response->status;
    if (status == STATUS_TOO_BIG) {
        log_too_big(port, request, response->message);
    } else if (response->id == 0 && status != STATUS_OVERLOADED) {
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
