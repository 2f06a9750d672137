#include "cluster-tests/harness/scaling.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "proto/slot.h"

enum { AWAIT_MS = 180000 };

static char die_stem[64];
static char doom_path[96]; /* the file that the next leader will delete */

void scaling_start(struct cluster *c, const char *groups)
{
    snprintf(die_stem, sizeof die_stem, "/tmp/wbcache-test-die-%d", (int)getpid());
    assert_int_equal(setenv("WBCACHE_TEST_DIE", die_stem, 1), 0);
    cluster_start(c, &(struct cluster_options){.groups = groups,
                         .zones = "3",
                         .wbnode = WBNODE_DYING,
                         .settings = {"raft.snapshot_log_bytes=65536", "raft.snapshot_trailing=64",
                             "raft.state_check_ms=500", "raft.spread_stable_ms=1000"}});
    members_expect(c, 0, "*", "upgrade go");
}

void scaling_doom_leader(struct cluster *c, const char *step, bool all)
{
    char pids[12 * CLUSTER_NODES_MAX] = "0";
    cluster_refresh(c);
    for (unsigned node = 1; all && node <= c->nodes; node++) {
        snprintf(pids + strlen(pids), sizeof pids - strlen(pids), " %d", (int)c->pids[node]);
    }
    snprintf(doom_path, sizeof doom_path, "%s.%s", die_stem, step);
    assert_int_equal(symlink(pids, doom_path), 0);
}

static bool doom_is_taken(struct cluster *c, void *data)
{
    char target[1];
    return readlink(doom_path, target, sizeof target) < 0;
}

static bool a_node_has_died(struct cluster *c, void *data)
{
    cluster_refresh(c);
    for (unsigned node = 1; node <= c->nodes; node++) {
        if (c->pids[node] == 0) {
            *(unsigned *)data = node;
            return true;
        }
    }
    return false;
}

unsigned scaling_await_death(struct cluster *c)
{
    unsigned dead = 0;
    cluster_wait(c, "a leader has reached the step", AWAIT_MS, doom_is_taken, NULL);
    cluster_wait(c, "that leader has died", AWAIT_MS, a_node_has_died, &dead);
    say("  node %u has died", dead);
    return dead;
}

static bool node_ids_include(struct wbcache_node_ids set, uint64_t id)
{
    for (size_t i = 0; i < set.n; i++) {
        if (set.ids[i] == id) {
            return true;
        }
    }
    return false;
}

static bool replica_follows_row(
    const struct cluster *c, const struct wbcache_status *status, unsigned node, unsigned group)
{
    const struct wbcache_group_nodes *row = wbcache_group_nodes(status, group);
    const struct wbcache_node_status *n = cluster_node(status, node);
    const struct wbcache_group_status *g = cluster_group(status, node, group);
    if (row == NULL || row->moving || n == NULL) {
        return false;
    }
    if (!node_ids_include(row->voters, node)) {
        char folder[192];
        snprintf(folder, sizeof folder, "%s/node-%u/group-%u", c->dir, node, group);
        return g == NULL && access(folder, F_OK) != 0;
    }
    if (g == NULL) {
        return false;
    }
    const struct wbcache_group_details *replica =
        wbcache_group_details(status, (size_t)(n - status->nodes), (size_t)(g - n->groups));
    bool same = !replica->changing && replica->standbys.n == 0 && replica->voters.n == row->voters.n;
    for (size_t i = 0; i < row->voters.n; i++) {
        same = same && node_ids_include(replica->voters, row->voters.ids[i]);
    }
    return same;
}

static bool replicas_follow_rows(struct cluster *c, void *data)
{
    struct wbcache_status *status = cluster_status(c);
    bool all = status != NULL;
    const struct wbcache_member *m;
    for (size_t i = 0; all && (m = wbcache_member(status, i)) != NULL; i++) {
        for (unsigned group = 0; group < c->groups; group++) {
            all = all && replica_follows_row(c, status, (unsigned)m->id, group);
        }
    }
    wbcache_status_free(status);
    return all;
}

void scaling_await_rest(struct cluster *c)
{
    members_expect(c, 0, "*OK: *", "scale --groups %u", c->groups);
    cluster_wait(c, "replicas and folders follow the rows", AWAIT_MS, replicas_follow_rows, NULL);
}

/* The slots of @group, in units of the smallest group's. Ranges of one size may differ by a slot. */
static unsigned weight_of(const struct wbcache_placement *placement, unsigned group)
{
    struct slot_map map = {placement->groups_at_birth, placement->groups};
    struct slot_range own = slot_map_range(map, group), last = slot_map_range(map, map.groups - 1);
    unsigned unit = last.end - last.first;
    return (own.end - own.first + unit / 2) / unit;
}

static bool shares_are(struct cluster *c, void *data)
{
    const unsigned *holds = data;
    struct wbcache_status *status = cluster_status(c);
    const struct wbcache_placement *placement = status != NULL ? wbcache_placement(status) : NULL;
    unsigned leads[CLUSTER_NODES_MAX + 1] = {0}, least = UINT_MAX, most = 0;
    bool all = placement != NULL && placement->groups == c->groups;
    for (unsigned group = 0, node = 0; all && group < c->groups; group++) {
        all = cluster_leader_of(status, group, &node) != NULL;
        leads[node] += weight_of(placement, group);
    }
    const struct wbcache_member *m;
    for (size_t i = 0; all && (m = wbcache_member(status, i)) != NULL; i++) {
        if (strcmp(m->state, "up") != 0) {
            continue;
        }
        const struct wbcache_node_status *n = cluster_node(status, (unsigned)m->id);
        all = n != NULL && wbcache_node_details(status, (size_t)(n - status->nodes))->groups_held == *holds;
        least = leads[m->id] < least ? leads[m->id] : least;
        most = leads[m->id] > most ? leads[m->id] : most;
    }
    wbcache_status_free(status);
    return all && least > 0 && most - least <= 1;
}

void scaling_await_shares(struct cluster *c, unsigned holds)
{
    char what[96];
    snprintf(what, sizeof what, "each node holds %u groups and leads its share of the slots", holds);
    cluster_wait(c, what, AWAIT_MS, shares_are, &holds);
    say("  %s", what);
}

uint64_t scaling_list_version(struct cluster *c)
{
    struct wbcache_status *status = cluster_status(c);
    assert_non_null(status);
    uint64_t version = wbcache_members_version(status);
    wbcache_status_free(status);
    return version;
}
