#include "raft/roster/cluster_clock.h"

#include "proto/base/check.h"

void cluster_clock_sample(
    struct cluster_clock *c, uint64_t node_id, uint64_t wall_ms, uint64_t asked_ms, uint64_t now_ms)
{
    unsigned i = 0;
    while (i < c->n_peers && c->node_ids[i] != node_id) {
        i++;
    }
    if (i == c->n_peers) {
        CHECK(c->n_peers < LIMIT_NODES - 1);
        c->node_ids[c->n_peers++] = node_id;
    } else if (now_ms - asked_ms > CLUSTER_CLOCK_TOLERANCE_MS / 2) {
        return; /* the answer took long, so the previous sample is more exact */
    }
    /* A delayed answer makes the peer's clock seem behind, never ahead. */
    c->offsets_ms[i] = wall_ms - now_ms;
}

void cluster_clock_forget(struct cluster_clock *c, uint64_t node_id)
{
    for (unsigned i = 0; i < c->n_peers; i++) {
        if (c->node_ids[i] == node_id) {
            c->n_peers--;
            c->node_ids[i] = c->node_ids[c->n_peers];
            c->offsets_ms[i] = c->offsets_ms[c->n_peers];
        }
    }
}

/* Is the median within the tolerance of @own_wall_ms? That is the usual case, and needs no sorting. */
static bool median_is_near(const struct cluster_clock *c, uint64_t own_wall_ms, uint64_t now_ms)
{
    unsigned behind = 0, ahead = 0;
    for (unsigned i = 0; i < c->n_peers; i++) {
        uint64_t wall_ms = now_ms + c->offsets_ms[i];
        if (wall_ms + CLUSTER_CLOCK_TOLERANCE_MS < own_wall_ms) {
            behind++;
        } else if (wall_ms > own_wall_ms + CLUSTER_CLOCK_TOLERANCE_MS) {
            ahead++;
        }
    }
    return behind <= c->n_peers / 2 && ahead <= c->n_peers - c->n_peers / 2;
}

uint64_t cluster_clock_wall_ms(const struct cluster_clock *c, uint64_t own_wall_ms, uint64_t now_ms)
{
    if (c->n_peers == 0) {
        return 0;
    }
    if (median_is_near(c, own_wall_ms, now_ms)) {
        return own_wall_ms;
    }
    uint64_t sorted[LIMIT_NODES] = {own_wall_ms};
    for (unsigned i = 0; i < c->n_peers; i++) {
        uint64_t wall_ms = now_ms + c->offsets_ms[i];
        unsigned at = i + 1;
        for (; at > 0 && sorted[at - 1] > wall_ms; at--) {
            sorted[at] = sorted[at - 1];
        }
        sorted[at] = wall_ms;
    }
    return sorted[c->n_peers / 2];
}
