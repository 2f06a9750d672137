/* The status of the nodes, and waiting for a status. */
#include "cluster-tests/harness/cluster.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cluster-tests/harness/scenario.h"
#include "proto/base/clock.h"

enum { READY_MS = 90000, POLL_MS = 20 };

struct wbcache *cluster_open_cache(const struct cluster *c, unsigned deadline_ms)
{
    const struct wbcache_options options = {.deadline_ms = deadline_ms};
    struct wbcache *cache = NULL;
    int code = wbcache_open_with(&cache, c->addresses, deadline_ms == 0 ? NULL : &options, c->settings);
    if (code != WBCACHE_OK) {
        fail_msg("no connection to the cluster: %s", cache == NULL ? "no memory" : wbcache_errmsg(cache));
    }
    return cache;
}

struct wbcache_status *cluster_status(struct cluster *c)
{
    if (c->control == NULL) {
        const struct wbcache_options options = {.deadline_ms = 2000, .connect_timeout_ms = 500};
        if (wbcache_open_with(&c->control, c->addresses, &options, c->settings) != WBCACHE_OK) {
            wbcache_close(c->control);
            c->control = NULL;
            return NULL;
        }
    }
    struct wbcache_status *status = NULL;
    return wbcache_status(c->control, &status) == WBCACHE_OK ? status : NULL;
}

const struct wbcache_node_status *cluster_node(const struct wbcache_status *status, unsigned node)
{
    for (size_t i = 0; i < status->n_nodes; i++) {
        if (status->nodes[i].code == WBCACHE_OK && status->nodes[i].node_id == node) {
            return &status->nodes[i];
        }
    }
    return NULL;
}

const struct wbcache_group_status *cluster_group(
    const struct wbcache_status *status, unsigned node, unsigned group)
{
    const struct wbcache_node_status *n = cluster_node(status, node);
    bool held = n != NULL && group < n->n_groups &&
                wbcache_group_details(status, (size_t)(n - status->nodes), group)->held;
    return held ? &n->groups[group] : NULL;
}

/* Find the leader of @group. Of two, return the one with the higher term: the other does not know it yet. */
static const struct wbcache_group_status *find_leader(
    const struct wbcache_status *status, unsigned group, bool need_ready, unsigned *node)
{
    const struct wbcache_group_status *best = NULL;
    for (unsigned n = 1; n <= CLUSTER_NODES_MAX; n++) {
        const struct wbcache_group_status *g = cluster_group(status, n, group);
        if (g != NULL && strcmp(g->role, "leader") == 0 && (g->ready || !need_ready) &&
            (best == NULL || g->term > best->term)) {
            best = g;
            if (node != NULL) {
                *node = n;
            }
        }
    }
    return best;
}

const struct wbcache_group_status *cluster_leader_of(
    const struct wbcache_status *status, unsigned group, unsigned *node)
{
    return find_leader(status, group, true, node);
}

static bool node_holds_group(const struct wbcache_status *status, unsigned node, unsigned group)
{
    const struct wbcache_group_nodes *row = wbcache_group_nodes(status, group);
    bool holds = wbcache_placement(status) == NULL;
    for (size_t i = 0; row != NULL && i < row->voters.n; i++) {
        holds = holds || row->voters.ids[i] == node;
    }
    return holds;
}

static void show_status(struct cluster *c)
{
    struct wbcache_status *status = cluster_status(c);
    if (status == NULL) {
        say("  no node answers");
        return;
    }
    for (unsigned node = 1; node <= c->nodes; node++) {
        for (unsigned group = 0; group < c->groups; group++) {
            const struct wbcache_group_status *g = cluster_group(status, node, group);
            if (g == NULL) {
                if (node_holds_group(status, node, group)) {
                    say("  node %u group %u: no answer", node, group);
                }
                continue;
            }
            say("  node %u group %u: %s%s term %" PRIu64 " applied %" PRIu64 " commit %" PRIu64
                " flushed %" PRIu64 " dirty %" PRIu64 " flush %s %s",
                node, group, g->role, g->ready ? " ready" : "", g->term, g->applied_index, g->commit_index,
                g->flushed_index, g->dirty_entries, g->flush_state, g->flush_error);
        }
    }
    wbcache_status_free(status);
}

void cluster_wait(struct cluster *c, const char *what, unsigned timeout_ms,
    bool (*condition)(struct cluster *c, void *data), void *data)
{
    uint64_t until_ms = clock_boot_ms() + timeout_ms;
    while (!condition(c, data)) {
        if (clock_boot_ms() >= until_ms) {
            show_status(c);
            fail_msg("not within %u ms: %s", timeout_ms, what);
        }
        pass_ms(POLL_MS);
    }
}

/* A condition on the leader of one group, or on those of all groups (group < 0). */
struct leader_condition {
    int group;
    unsigned not_node;
    unsigned node;           /* out: the leader */
    const char *flush_state; /* NULL: any, but the leader must be ready */
    bool clean;
};

static bool leaders_are(struct cluster *c, void *data)
{
    struct leader_condition *wanted = data;
    struct wbcache_status *status = cluster_status(c);
    if (status == NULL) {
        return false;
    }
    bool all = true;
    unsigned first = wanted->group < 0 ? 0 : (unsigned)wanted->group;
    unsigned last = wanted->group < 0 ? c->groups - 1 : (unsigned)wanted->group;
    for (unsigned group = first; group <= last; group++) {
        const struct wbcache_group_status *g =
            find_leader(status, group, wanted->flush_state == NULL, &wanted->node);
        all = all && g != NULL && wanted->node != wanted->not_node &&
              (wanted->flush_state == NULL || strcmp(g->flush_state, wanted->flush_state) == 0) &&
              (!wanted->clean || (g->dirty_entries == 0 && g->flushed_index == g->applied_index));
    }
    wbcache_status_free(status);
    return all;
}

unsigned cluster_leader(struct cluster *c, unsigned group)
{
    return cluster_other_leader(c, group, 0);
}

bool cluster_each_node_leads(struct cluster *c, void *data)
{
    (void)data;
    unsigned leaders = 0;
    for (unsigned group = 0; group < c->groups; group++) {
        leaders |= 1U << cluster_leader(c, group);
    }
    return leaders == (1U << 1 | 1U << 2 | 1U << 3);
}

unsigned cluster_other_leader(struct cluster *c, unsigned group, unsigned not_node)
{
    struct leader_condition wanted = {.group = (int)group, .not_node = not_node};
    cluster_wait(c, "the group has a ready leader", READY_MS, leaders_are, &wanted);
    return wanted.node;
}

void cluster_wait_ready(struct cluster *c)
{
    struct leader_condition wanted = {.group = -1};
    cluster_wait(c, "every group has a ready leader", READY_MS, leaders_are, &wanted);
}

void cluster_wait_clean(struct cluster *c, unsigned timeout_ms)
{
    struct leader_condition wanted = {.group = -1, .clean = true};
    cluster_wait(c, "everything is flushed", timeout_ms, leaders_are, &wanted);
}

void cluster_wait_flush_state(struct cluster *c, unsigned group, const char *state, unsigned timeout_ms)
{
    struct leader_condition wanted = {.group = (int)group, .flush_state = state};
    char what[96];
    snprintf(what, sizeof what, "the leader of group %u reports the flush state %s", group, state);
    cluster_wait(c, what, timeout_ms, leaders_are, &wanted);
}

struct catch_up {
    unsigned node;
    uint64_t applied[LOAD_GROUPS_MAX]; /* by group, the leader's */
};

static bool leaders_known(struct cluster *c, void *data)
{
    struct catch_up *wanted = data;
    struct wbcache_status *status = cluster_status(c);
    bool all = status != NULL;
    for (unsigned group = 0; all && group < c->groups; group++) {
        const struct wbcache_group_status *g = cluster_leader_of(status, group, NULL);
        all = g != NULL;
        if (all) {
            wanted->applied[group] = g->applied_index;
        }
    }
    wbcache_status_free(status);
    return all;
}

static bool caught_up(struct cluster *c, void *data)
{
    const struct catch_up *wanted = data;
    struct wbcache_status *status = cluster_status(c);
    bool all = status != NULL;
    for (unsigned group = 0; all && group < c->groups; group++) {
        const struct wbcache_group_status *g = cluster_group(status, wanted->node, group);
        all = !node_holds_group(status, wanted->node, group) ||
              (g != NULL && g->applied_index >= wanted->applied[group]);
    }
    wbcache_status_free(status);
    return all;
}

void cluster_wait_caught_up(struct cluster *c, unsigned node)
{
    struct catch_up wanted = {.node = node};
    cluster_wait(c, "every group has a ready leader", READY_MS, leaders_known, &wanted);
    cluster_wait(c, "the node has applied what the leaders had applied", READY_MS, caught_up, &wanted);
}

static bool all_compared(struct cluster *c, void *data)
{
    const struct catch_up *wanted = data;
    struct wbcache_status *status = cluster_status(c);
    unsigned compared = 0;
    for (size_t i = 0; status != NULL && i < status->n_nodes; i++) {
        const struct wbcache_node_status *node = &status->nodes[i];
        for (size_t g = 0; g < node->n_groups; g++) {
            const struct wbcache_group_details *replica = wbcache_group_details(status, i, g);
            if (replica->checked_index <= wanted->applied[node->groups[g].group]) {
                continue;
            }
            if (replica->differs_from != 0) {
                fail_msg("group %" PRIu32 " at index %" PRIu64 ": node %" PRIu64
                         " differs from node %" PRIu64,
                    node->groups[g].group, replica->checked_index, node->node_id, replica->differs_from);
            }
            compared++;
        }
    }
    const struct wbcache_placement *placement = status != NULL ? wbcache_placement(status) : NULL;
    unsigned replicas = placement != NULL ? placement->replicas : c->nodes;
    wbcache_status_free(status);
    return compared == replicas * c->groups;
}

void cluster_wait_compared(struct cluster *c)
{
    struct catch_up wanted = {0};
    cluster_wait(c, "every group has a ready leader", READY_MS, leaders_known, &wanted);
    cluster_wait(c, "all replicas have compared their states", READY_MS, all_compared, &wanted);
}

struct standing_condition {
    unsigned node;
    const char *standing;
};

static bool standing_is(struct cluster *c, void *data)
{
    const struct standing_condition *wanted = data;
    struct wbcache_status *status = cluster_status(c);
    const struct wbcache_node_status *node = status == NULL ? NULL : cluster_node(status, wanted->node);
    bool is = node != NULL && strcmp(wbcache_node_details(status, (size_t)(node - status->nodes))->standing,
                                  wanted->standing) == 0;
    wbcache_status_free(status);
    return is;
}

void cluster_wait_standing(struct cluster *c, unsigned node, const char *standing)
{
    char what[96];
    snprintf(what, sizeof what, "node %u reports the standing %s", node, standing);
    cluster_wait(c, what, READY_MS, standing_is, &(struct standing_condition){node, standing});
}
