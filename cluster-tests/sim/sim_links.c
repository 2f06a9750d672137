/* The links on which nodes report to each other under a placement, as raft/peer/links.c has them. Reports
 * arrive in order. A lost one ends its link, and neither node notices that until they have a new link.
 * Unlike in the product, Raft's messages go on meanwhile, and may overtake reports. */
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/workloads/sim_recover.h"
#include "proto/base/alloc.h"

enum { CONNECT_MAX_US = 40 * 1000 };

struct sim_report {
    struct list link; /* in sim_scale.reports */
    struct sim_event travel;
    struct sim_node *from, *to;
    uint64_t link_number;
    size_t len;
    uint8_t data[];
};

/* The link between @a and @b. It has ended if one of them has started again. */
static struct sim_link *link_between(const struct sim_node *a, const struct sim_node *b)
{
    const struct sim_node *low = a < b ? a : b, *high = a < b ? b : a;
    struct sim_link *link = &a->sim->scale->links[low->index][high->index];
    if (link->process_ids[0] != low->process_id || link->process_ids[1] != high->process_id) {
        *link = (struct sim_link){.process_ids = {low->process_id, high->process_id}};
    }
    return link;
}

static bool can_connect(const struct sim_node *from, const struct sim_node *to)
{
    return sim_node_runs(from) && !from->process.paused && !from->sim->net.cut[from->index][to->index] &&
           roster_find_peer(&from->roster, to->index + 1) != NULL;
}

static void tell_of_link(struct sim_node *n, const struct sim_node *peer)
{
    roster_on_link(&n->roster, peer->index + 1);
    sim_node_schedule_turn(n);
}

static void on_connecting(struct sim_event *event)
{
    struct sim_scale *scale = list_entry(event, struct sim_scale, connecting);
    struct sim *sim = scale->sim;
    for (struct sim_node *a = sim->nodes; a < sim->nodes + sim->n_nodes; a++) {
        for (struct sim_node *b = sim->nodes; b < a; b++) {
            struct sim_link *link = link_between(a, b);
            if (link->number == 0 && can_connect(a, b) && can_connect(b, a)) {
                link->number = ++scale->links_opened;
                tell_of_link(a, b);
                tell_of_link(b, a);
            }
        }
    }
    sim_schedule(&sim->clock, event, NULL, sim_random(&sim->clock, CONNECT_MAX_US), on_connecting);
}

static void report_free(struct sim_report *r)
{
    list_remove(&r->link);
    free(r);
}

static void on_report_arrived(struct sim_event *event)
{
    struct sim_report *r = list_entry(event, struct sim_report, travel);
    struct sim_node *n = r->to;
    struct sim *sim = n->sim;
    uint64_t sender_id = r->from->index + 1;
    struct sim_link *link = link_between(r->from, n);
    if (link->number != r->link_number) {
        report_free(r);
        return;
    }
    if (!sim_node_runs(n) || sim->net.cut[r->from->index][n->index] ||
        roster_find_peer(&n->roster, sender_id) == NULL) {
        link->number = 0;
    } else if (roster_on_report(&n->roster, sender_id, bytes_of(r->data, r->len), sim_node_now_ms(n))) {
        sim->result->reports++;
    } else {
        sim_history_fail(&sim->history, "node %u cannot read a report of node %u", n->index, r->from->index);
    }
    report_free(r);
}

void sim_links_send_report(void *node, uint64_t node_id, struct bytes report)
{
    struct sim_node *from = node, *to = &from->sim->nodes[node_id - 1];
    struct sim *sim = from->sim;
    if (!cluster_nodes_are_placed(&from->roster.copy.members) && !sim_recover_has_begun(sim)) {
        return;
    }
    struct sim_link *link = link_between(from, to);
    uint64_t delay_us;
    if (link->number == 0 || !sim_node_runs(from)) {
        return;
    }
    if (!sim_net_arrival(&sim->net, SIM_GROUPS_MAX, from->index, to->index, &delay_us)) {
        link->number = 0;
        return;
    }
    uint64_t deaf_us = sim->scale->deaf_until_us[to->index];
    if (deaf_us > sim->clock.now_us + delay_us) {
        delay_us = deaf_us - sim->clock.now_us;
    }
    struct sim_report *r = xmalloc(sizeof *r + report.len);
    *r = (struct sim_report){.from = from, .to = to, .link_number = link->number, .len = report.len};
    memcpy(r->data, report.data, report.len);
    list_push_back(&sim->scale->reports, &r->link);
    sim_schedule(&sim->clock, &r->travel, &to->process, delay_us, on_report_arrived);
}

void sim_links_start(struct sim *sim)
{
    list_init(&sim->scale->reports);
    sim_schedule(&sim->clock, &sim->scale->connecting, NULL, 0, on_connecting);
}

void sim_links_deinit(struct sim *sim)
{
    sim_cancel(&sim->clock, &sim->scale->connecting);
    list_for_each (link, tmp, &sim->scale->reports) {
        struct sim_report *r = list_entry(link, struct sim_report, link);
        sim_cancel(&sim->clock, &r->travel);
        report_free(r);
    }
}
