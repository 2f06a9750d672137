#include "node/redis_port/test/relay_cluster.h"

#include "node/redis_port/parts.h"

void *relay_cluster_connect(struct relay_cluster *c, unsigned node)
{
    return redis_port_on_open_plain(c->nodes[node].port, NULL, 1, "127.0.0.1:5000", "127.0.0.1:6379");
}

void relay_cluster_init(struct relay_cluster *c)
{
    relay_cluster_init_prepared(c, NULL);
}

void relay_cluster_init_prepared(struct relay_cluster *c, void (*prepare)(struct redis_bench *b))
{
    *c = (struct relay_cluster){.term = 1};
    for (unsigned i = 0; i < RELAY_NODES; i++) {
        /* Each fixture begins with the same entries. Later leaders never take the fence, so nothing is
         * flushed. */
        struct redis_bench *b = &c->nodes[i];
        redis_bench_init_node(b, 1, i);
        b->port->context.config.allow_flushdb = true;
        b->port->context.config.client_bytes = 4 * 1024 * 1024;
        if (prepare != NULL) {
            prepare(b);
        }
        fixture_depose(&b->f);
        redis_bench_disconnect(b, b->conn);
        b->conn = relay_cluster_connect(c, i);
    }
    relay_cluster_elect(c, 0, 0);
    for (unsigned i = 0; i < RELAY_NODES; i++) {
        relay_cluster_inform(c, i);
        relay_cluster_reopen(c, i, (i + 1) % RELAY_NODES);
        relay_cluster_reopen(c, i, (i + 2) % RELAY_NODES);
    }
}

static void free_logged(struct logged *entry)
{
    buf_deinit(&entry->raw);
    free(entry);
}

void relay_cluster_deinit(struct relay_cluster *c)
{
    for (unsigned i = 0; i < RELAY_NODES; i++) {
        redis_bench_deinit(&c->nodes[i]);
    }
    for (unsigned i = 0; i < c->log_n; i++) {
        free_logged(c->log[i]);
    }
}

/* ---- The network ---- */

static struct bench_frame *take_frame(
    struct relay_cluster *c, unsigned from, unsigned to, enum relay_side side)
{
    list_for_each (it, next, &c->nodes[from].frames) {
        struct bench_frame *frame = list_entry(it, struct bench_frame, link);
        if (frame->node_id == to + 1 && frame->side == side) {
            list_remove(it);
            return frame;
        }
    }
    return NULL;
}

bool relay_cluster_deliver(struct relay_cluster *c, unsigned from, unsigned to, enum relay_side side)
{
    struct bench_frame *frame = take_frame(c, from, to, side);
    if (frame == NULL) {
        return false;
    }
    if (side == RELAY_FRONT || c->nodes[to].relay_states[from] == RELAY_OPEN) {
        assert_true(redis_port_on_relay_frame(c->nodes[to].port, from + 1,
            side == RELAY_FRONT ? RELAY_BACK : RELAY_FRONT, bytes_of(frame->data, frame->len)));
    }
    free(frame);
    return true;
}

void relay_cluster_break(struct relay_cluster *c, unsigned front, unsigned back)
{
    c->nodes[front].relay_states[back] = RELAY_CLOSED;
    redis_port_on_relay_closed(c->nodes[front].port, back + 1, RELAY_FRONT);
}

void relay_cluster_reopen(struct relay_cluster *c, unsigned front, unsigned back)
{
    struct bench_frame *frame;
    while ((frame = take_frame(c, front, back, RELAY_FRONT)) != NULL ||
           (frame = take_frame(c, back, front, RELAY_BACK)) != NULL) {
        free(frame);
    }
    redis_port_on_relay_closed(c->nodes[back].port, front + 1, RELAY_BACK);
    c->nodes[front].relay_states[back] = RELAY_OPEN;
    redis_port_on_relay_opened(c->nodes[front].port, back + 1);
}

/* ---- Raft ---- */

static void commit_without_applying(struct relay_cluster *c, unsigned n)
{
    struct list *in_flight = &c->nodes[c->leader].f.log;
    for (unsigned i = 0; i < n && !list_empty(in_flight); i++) {
        assert_true(c->log_n < RELAY_LOG_MAX);
        c->log[c->log_n++] = list_entry(list_pop_front(in_flight), struct logged, link);
    }
}

void relay_cluster_catch_up(struct relay_cluster *c, unsigned node)
{
    struct fixture *f = &c->nodes[node].f;
    while (!c->outdated[node] && c->applied[node] < c->log_n) {
        const struct logged *entry = c->log[c->applied[node]++];
        group_on_apply(f->group, entry->index, buf_bytes(&entry->raw), f->now_ms);
    }
}

void relay_cluster_commit(struct relay_cluster *c, unsigned n)
{
    commit_without_applying(c, n);
    relay_cluster_catch_up(c, c->leader);
}

void relay_cluster_inform(struct relay_cluster *c, unsigned node)
{
    struct redis_bench *b = &c->nodes[node];
    if (c->outdated[node]) {
        c->outdated[node] = false;
        group_on_leader_ended(b->f.group);
        list_for_each (it, next, &b->f.log) {
            list_remove(it);
            free_logged(list_entry(it, struct logged, link));
        }
    }
    b->leader = c->leader;
    b->leader_known = true;
}

void relay_cluster_elect(struct relay_cluster *c, unsigned node, unsigned survivors)
{
    commit_without_applying(c, survivors);
    c->outdated[c->leader] = true;
    c->nodes[c->leader].f.lease = false;
    c->leader = node;
    relay_cluster_inform(c, node);
    relay_cluster_catch_up(c, node);
    struct fixture *f = &c->nodes[node].f;
    f->last_index = group_state(f->group)->applied_index;
    f->lease = true;
    group_on_leader_ready(f->group, ++c->term, f->now_ms);
}

/* ---- Time ---- */

void relay_cluster_pass(struct relay_cluster *c, uint64_t ms)
{
    for (unsigned i = 0; i < RELAY_NODES; i++) {
        c->nodes[i].f.now_ms += ms;
    }
}

void relay_cluster_exchange(struct relay_cluster *c)
{
    for (unsigned round = 0; round < 4; round++) {
        for (unsigned from = 0; from < RELAY_NODES; from++) {
            redis_bench_turn(&c->nodes[from]);
            for (unsigned to = 0; to < RELAY_NODES; to++) {
                while (relay_cluster_deliver(c, from, to, RELAY_FRONT) ||
                       relay_cluster_deliver(c, from, to, RELAY_BACK)) {
                }
            }
        }
    }
}

void relay_cluster_settle(struct relay_cluster *c)
{
    for (unsigned round = 0; round < 12; round++) {
        relay_cluster_exchange(c);
        relay_cluster_commit(c, UINT32_MAX);
        relay_cluster_pass(c, 4);
    }
}

void relay_cluster_assert(struct relay_cluster *c, unsigned node, const char *words, const char *reply)
{
    const struct redis_call_of_test *call = redis_bench_send(&c->nodes[node], c->nodes[node].conn, words);
    relay_cluster_settle(c);
    if (!call->done) {
        fail_msg("no reply to: %s", words);
    }
    assert_begins((const char *)call->reply.data, reply);
}
