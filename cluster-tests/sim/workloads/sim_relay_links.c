/* Relay connections, as raft/peer/relays.h describes them. Frames arrive in order. After a lost frame, none
 * arrives in that direction, and each end notices at a time of its own. Raft's messages go on meanwhile. */
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/workloads/sim_relay.h"
#include "proto/base/alloc.h"

enum { RETRANSMIT_MAX_US = 50 * 1000 };

struct relay_frame {
    struct list link; /* in sim_relay.frames */
    struct sim_event travel;
    struct sim_node *from, *to;
    enum relay_side side; /* of the receiver */
    uint64_t link_number;
    size_t len;
    uint8_t data[];
};

static enum relay_side other_side(enum relay_side side)
{
    return side == RELAY_FRONT ? RELAY_BACK : RELAY_FRONT;
}

/* The connection to @peer of which @n has the end @side. */
static struct relay_link *link_of_end(
    const struct sim_node *n, enum relay_side side, const struct sim_node *peer)
{
    struct sim_relay *relay = n->sim->relay;
    return side == RELAY_FRONT ? &relay->links[n->index][peer->index] : &relay->links[peer->index][n->index];
}

/* ---- Frames ---- */

static void frame_free(struct relay_frame *f)
{
    list_remove(&f->link);
    free(f);
}

static void on_frame_arrived(struct sim_event *event)
{
    struct relay_frame *f = list_entry(event, struct relay_frame, travel);
    struct sim *sim = f->to->sim;
    struct relay_link *link = link_of_end(f->to, f->side, f->from);
    struct redis_port *port = sim_relay_awake_port(f->to);
    if (link->number != f->link_number || !link->open[f->side] || link->deaf[f->side] || port == NULL) {
        frame_free(f);
        return;
    }
    if (sim->net.cut[f->from->index][f->to->index] ||
        (sim_scheduled(&sim->fault) && sim_chance(&sim->clock, sim->relay->break_permille))) {
        sim_trace(sim, "relay: frames from node %u to the %s of node %u are lost", f->from->index,
            f->side == RELAY_FRONT ? "front" : "back", f->to->index);
        sim->result->relays_broken++;
        link->deaf[f->side] = true;
    } else if (!redis_port_on_relay_frame(port, f->from->index + 1, f->side, bytes_of(f->data, f->len))) {
        sim_history_fail(
            &sim->history, "node %u cannot read a frame of node %u", f->to->index, f->from->index);
    }
    frame_free(f);
}

void sim_relay_links_send(
    struct sim_node *from, struct sim_node *to, enum relay_side side, struct bytes head, struct bytes body)
{
    struct sim *sim = from->sim;
    struct relay_link *link = link_of_end(from, side, to);
    if (!link->open[side] || !sim_node_runs(from)) {
        return;
    }
    struct relay_frame *f = xmalloc(sizeof *f + head.len + body.len);
    *f = (struct relay_frame){.from = from,
        .to = to,
        .side = other_side(side),
        .link_number = link->number,
        .len = head.len + body.len};
    memcpy(f->data, head.data, head.len);
    if (body.len > 0) {
        memcpy(f->data + head.len, body.data, body.len);
    }
    uint64_t delay_us;
    if (!sim_net_delay(&sim->net, from->index, to->index, &delay_us)) {
        delay_us = sim_random(&sim->clock, RETRANSMIT_MAX_US);
    }
    uint64_t *arrival_us = &link->arrival_us[f->side];
    if (*arrival_us < sim->clock.now_us + delay_us) {
        *arrival_us = sim->clock.now_us + delay_us;
    }
    list_push_back(&sim->relay->frames, &f->link);
    sim_schedule(&sim->clock, &f->travel, &to->process, *arrival_us - sim->clock.now_us, on_frame_arrived);
}

/* ---- Connections ---- */

static void close_end(struct sim_node *n, enum relay_side side, const struct sim_node *peer)
{
    struct relay_link *link = link_of_end(n, side, peer);
    if (link->open[side]) {
        link->open[side] = false;
        redis_port_on_relay_closed(sim_relay_awake_port(n), peer->index + 1, side);
        sim_node_schedule_turn(n);
    }
}

static bool reaches(const struct sim_node *from, const struct sim_node *to)
{
    return sim_relay_awake_port(from) != NULL && !from->sim->net.cut[from->index][to->index] &&
           roster_find_peer(&from->roster, to->index + 1) != NULL;
}

static void dial(struct sim_node *front, struct sim_node *back)
{
    struct relay_link *link = link_of_end(front, RELAY_FRONT, back);
    struct sim_clock *c = &front->sim->clock;
    close_end(back, RELAY_BACK, front);
    *link = (struct relay_link){
        .number = link->number + 1, .open = {true, true}, .notice_permille = sim_chance(c, 700) ? 800 : 80};
    redis_port_on_relay_opened(sim_relay_awake_port(front), back->index + 1);
    sim_node_schedule_turn(front);
}

static void notice_if_broken(struct sim_node *n, enum relay_side side, const struct sim_node *peer)
{
    const struct relay_link *link = link_of_end(n, side, peer);
    bool broken = link->deaf[RELAY_FRONT] || link->deaf[RELAY_BACK] || !link->open[other_side(side)];
    if (link->open[side] && broken && sim_relay_awake_port(n) != NULL &&
        sim_chance(&n->sim->clock, link->notice_permille)) {
        close_end(n, side, peer);
    }
}

void sim_relay_links_tick(struct sim_relay *relay)
{
    struct sim_node *first = relay->sim->nodes, *end = first + relay->sim->n_nodes;
    for (struct sim_node *front = first; front < end; front++) {
        for (struct sim_node *back = first; back < end; back++) {
            if (front != back && !link_of_end(front, RELAY_FRONT, back)->open[RELAY_FRONT] &&
                reaches(front, back) && reaches(back, front)) {
                dial(front, back);
            }
            notice_if_broken(front, RELAY_FRONT, back);
            notice_if_broken(back, RELAY_BACK, front);
        }
    }
}

void sim_relay_links_crashed(struct sim_node *n)
{
    for (struct sim_node *peer = n->sim->nodes; peer < n->sim->nodes + n->sim->n_nodes; peer++) {
        link_of_end(n, RELAY_FRONT, peer)->open[RELAY_FRONT] = false;
        link_of_end(n, RELAY_BACK, peer)->open[RELAY_BACK] = false;
    }
}

void sim_relay_links_deinit(struct sim_relay *relay)
{
    list_for_each (link, tmp, &relay->frames) {
        struct relay_frame *f = list_entry(link, struct relay_frame, link);
        sim_cancel(&relay->sim->clock, &f->travel);
        frame_free(f);
    }
}
