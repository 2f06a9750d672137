/* Gathers the refusals and latencies of both ports, for the status and the metrics. */
#include "node/process/node_internal.h"

struct outcomes node_client_outcomes(const struct node *n)
{
    struct outcomes outcomes = n->client_port.outcomes;
    outcomes_add_errors(&outcomes, STATUS_OVERLOADED, rpc_server_connections_refused(n->server));
    return outcomes;
}

struct outcomes node_redis_outcomes(const struct node *n)
{
    struct outcomes outcomes = {0};
    if (n->redis.port != NULL) {
        outcomes = *redis_port_outcomes(n->redis.port);
    }
    if (n->redis.server != NULL) {
        outcomes_add_errors(
            &outcomes, STATUS_OVERLOADED, resp_server_traffic(n->redis.server).connections_refused);
    }
    return outcomes;
}

void node_fill_outcomes_status(const struct node *n, struct arena *arena, Wbrpc__StatusReply *out)
{
    const struct outcomes client = node_client_outcomes(n), redis = node_redis_outcomes(n);
    out->refusals = arena_alloc(arena, REFUSAL_CAUSES * sizeof(Wbrpc__RefusalCount *));
    for (unsigned i = 0; i < REFUSAL_CAUSES; i++) {
        uint64_t count = client.refusals[i] + redis.refusals[i];
        if (count > 0) {
            Wbrpc__RefusalCount *refusal = arena_alloc(arena, sizeof *refusal);
            wbrpc__refusal_count__init(refusal);
            refusal->cause = (char *)(uintptr_t)status_name(refusal_causes[i]);
            refusal->count = count;
            out->refusals[out->n_refusals++] = refusal;
        }
    }
    out->n_latency_buckets = LATENCY_BUCKETS;
    out->latency_buckets = arena_alloc(arena, LATENCY_BUCKETS * sizeof *out->latency_buckets);
    for (unsigned i = 0; i < LATENCY_BUCKETS; i++) {
        out->latency_buckets[i] = client.keyed.buckets[i] + redis.keyed.buckets[i];
    }
}
