/* The messages of rounds (node/group/requests/rounds/flush_rounds.h) between simulated nodes. Unlike on the
 * product's links, they can overtake each other. */
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/sim_internal.h"
#include "node/group/requests/rounds/flush_rounds.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

struct sim_round {
    struct list link; /* in sim->rounds */
    struct sim_event travel;
    struct sim_node *from, *to;
    uint8_t message[ROUND_MESSAGE_BYTES];
};

static void round_free(struct sim_round *r)
{
    list_remove(&r->link);
    free(r);
}

static void on_round_arrived(struct sim_event *event)
{
    struct sim_round *r = list_entry(event, struct sim_round, travel);
    if (sim_node_runs(r->to) && !r->to->sim->net.cut[r->from->index][r->to->index]) {
        r->to->sim->result->round_messages++;
        group_host_on_round(&r->to->host, r->from->index + 1, bytes_of(r->message, sizeof r->message));
        sim_node_schedule_turn(r->to);
    }
    round_free(r);
}

void sim_rounds_send(void *replica, uint64_t node_id, struct bytes message)
{
    struct sim_node *from = ((struct sim_replica *)replica)->node;
    struct sim *sim = from->sim;
    CHECK(message.len == ROUND_MESSAGE_BYTES);
    for (struct sim_node *to = sim->nodes; to < sim->nodes + sim->n_nodes && sim_node_runs(from); to++) {
        uint64_t delay_us;
        if (node_id != 0 && node_id != to->index + 1) {
            continue;
        }
        if (to == from) {
            group_host_on_round(&to->host, from->index + 1, message);
        } else if (sim_net_delay(&sim->net, from->index, to->index, &delay_us)) {
            struct sim_round *r = xmalloc(sizeof *r);
            *r = (struct sim_round){.from = from, .to = to};
            memcpy(r->message, message.data, message.len);
            list_push_back(&sim->rounds, &r->link);
            sim_schedule(&sim->clock, &r->travel, &to->process, delay_us, on_round_arrived);
        }
    }
}

void sim_rounds_deinit(struct sim *sim)
{
    list_for_each (link, tmp, &sim->rounds) {
        struct sim_round *r = list_entry(link, struct sim_round, link);
        sim_cancel(&sim->clock, &r->travel);
        round_free(r);
    }
}
