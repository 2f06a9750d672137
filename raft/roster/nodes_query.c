#include "raft/roster/nodes_query.h"

#include "proto/base/check.h"
#include "proto/level.h"
#include "raft/peer/peer_port.h"

enum { LATE_ANSWER_MS = 200 };

struct question {
    struct query_round *round;
    struct handshake_node target;
    struct handshake_self self;
    struct peer_connect *connect; /* NULL: the question has been answered, or has failed */
};

struct query_round {
    struct cluster_nodes_query *query;
    struct question questions[NODES_QUERY_ADDRESSES_MAX];
    uv_timer_t timer;
    unsigned open; /* the number of running questions, plus 1 until the timer is closed */
};

/* The address and the folder id are dummies. This node may have neither yet, and the peer ignores both in a
 * query. */
static void question_make_hello(void *data, struct handshake_hello *hello)
{
    const struct cluster_nodes_query *query = ((struct question *)data)->round->query;
    *hello = (struct handshake_hello){
        .cluster_hash = query->self.cluster_hash,
        .sender_id = query->self.node_id,
        .target_id = HANDSHAKE_ANY_NODE,
        .group_count = query->self.group_count,
        .group = HANDSHAKE_NO_GROUP,
        .election_timeout_ms = query->self.election_timeout_ms,
        .address = "-",
        .greeting = {.folder_id = UINT64_MAX,
            .level = LEVEL_MIN,
            .level_min = LEVEL_MIN,
            .level_max = LEVEL_MIN,
            .cluster_tag = query->copy->cluster_tag},
    };
}

static void round_timeout_cb(uv_timer_t *timer)
{
    struct query_round *round = timer->data;
    for (unsigned i = 0; i < round->query->n_addresses; i++) {
        if (round->questions[i].connect != NULL) {
            peer_connect_cancel(round->questions[i].connect);
        }
    }
}

static void round_closed_cb(uv_handle_t *timer)
{
    ((struct query_round *)timer->data)->open--;
}

static void round_take_answer(struct query_round *round, const struct handshake_ack *ack)
{
    struct stored_nodes *copy = round->query->copy;
    const struct cluster_nodes *list = &ack->greeting.members;
    if (ack->verdict == HANDSHAKE_GONE) {
        copy->removed = true;
    } else if (ack->verdict != HANDSHAKE_ACCEPTED) {
        return;
    } else if (list->version > copy->members.version &&
               cluster_nodes_find(list, round->query->self.node_id) != NULL) {
        copy->members = *list;
        copy->cluster_tag = ack->greeting.cluster_tag;
    }
    CHECK(uv_timer_start(&round->timer, round_timeout_cb, LATE_ANSWER_MS, 0) == 0);
}

static void question_done_cb(void *data, struct peer_connect_result *result)
{
    struct question *q = data;
    struct query_round *round = q->round;
    q->connect = NULL;
    if (result->socket.stream != NULL) {
        peer_socket_close(&result->socket);
    }
    if (q == &round->questions[0]) {
        snprintf(round->query->error, sizeof round->query->error, "%s", result->error);
        round->query->verdict = result->ack.verdict;
    }
    if (result->error[0] == '\0') {
        round_take_answer(round, &result->ack);
    }
    if (--round->open == 1) {
        uv_close((uv_handle_t *)&round->timer, round_closed_cb);
    }
}

void cluster_nodes_query_run(struct cluster_nodes_query *query, uv_loop_t *loop)
{
    CHECK(query->n_addresses > 0);
    struct query_round round = {.query = query, .open = query->n_addresses + 1};
    uv_update_time(loop);
    CHECK(uv_timer_init(loop, &round.timer) == 0);
    round.timer.data = &round;
    for (unsigned i = 0; i < query->n_addresses; i++) {
        struct question *q = &round.questions[i];
        *q = (struct question){
            .round = &round, .target = {HANDSHAKE_ANY_NODE, query->addresses[i]}, .self = query->self};
        q->self.nodes = &q->target;
        q->self.n_nodes = 1;
        const struct peer_connect_config config = {
            .loop = loop,
            .self = &q->self,
            .trust = query->trust,
            .peer_id = HANDSHAKE_ANY_NODE,
            .timeout_ms = PEER_PORT_CONNECT_TIMEOUT_MS,
            .make_hello = question_make_hello,
            .done = question_done_cb,
            .data = q,
        };
        q->connect = peer_connect_start(&config, q->target.address);
    }
    while (round.open > 0) {
        uv_run(loop, UV_RUN_ONCE);
    }
}
