/* Masters and replicas, as clients of Redis Cluster see them. */
#include "node/redis_port/commands/local/cluster_view.h"

#include <string.h>
#include <xxhash.h>

#include "proto/base/buf.h"
#include "proto/slot.h"

void cluster_view_node_id(const char *cluster_name, uint64_t node_id, char out[REDIS_NODE_ID_CHARS + 1])
{
    /* The id has 160 bits: a hash of 128 bits, and a part of a second one with another seed. */
    uint8_t number[8], digest[2 * sizeof(XXH128_canonical_t)];
    store_le64(number, node_id);
    for (unsigned i = 0; i < 2; i++) {
        XXH64_hash_t seed = XXH3_64bits_withSeed(number, sizeof(number), i);
        XXH128_canonical_t canonical;
        XXH128_canonicalFromHash(&canonical, XXH3_128bits_withSeed(cluster_name, strlen(cluster_name), seed));
        memcpy(digest + i * sizeof(canonical), &canonical, sizeof(canonical));
    }
    bytes_to_hex(bytes_of(digest, REDIS_NODE_ID_CHARS / 2), out);
}

static unsigned count_groups_led(const struct redis_node_view *view, unsigned node)
{
    unsigned n = 0;
    for (uint32_t g = 0; g < view->map.groups; g++) {
        if (view->leader[g] == node) {
            n++;
        }
    }
    return n;
}

int cluster_view_advance_slot(const struct redis_node_view *view, unsigned node)
{
    uint32_t groups = view->map.groups;
    if (view->placed || groups == 1 || node >= groups || !view->nodes[node].returning ||
        count_groups_led(view, node) > 0) {
        return -1;
    }
    /* Take a slot of the group that @node will get: leader balancing gives group i to the node at index i. */
    unsigned first = slot_first(node, groups), slots = slot_first(node + 1, groups) - first;
    return (int)(first + (node == view->self ? view->slot_shift % slots : 0));
}

/* Add the slots from @first up to, but not including, @end to the @n ranges in @out. Returns the new number
 * of ranges. */
static unsigned add_range(struct cluster_range *out, unsigned n, unsigned master, int first, int end)
{
    if (first == end) {
        return n;
    }
    if (n == 0 || out[n - 1].master != master) {
        out[n++] = (struct cluster_range){.master = master, .first = (uint16_t)first};
    }
    out[n - 1].last = (uint16_t)(end - 1);
    return n;
}

unsigned cluster_view_ranges(const struct redis_node_view *view, struct cluster_range *out)
{
    unsigned n = 0;
    for (struct slot_range range = {0}; range.end < SLOT_COUNT;) {
        uint32_t g = slot_map_group(view->map, (uint16_t)range.end);
        range = slot_map_range(view->map, g);
        int first = (int)range.first;
        int advance = g < view->n_nodes ? cluster_view_advance_slot(view, g) : -1;
        if (advance >= 0) {
            n = add_range(out, n, view->leader[g], first, advance);
            n = add_range(out, n, g, advance, advance + 1);
            first = advance + 1;
        }
        n = add_range(out, n, view->leader[g], first, (int)range.end);
    }
    return n;
}

bool cluster_view_holds(const struct redis_node_view *view, unsigned node, uint32_t group)
{
    return !view->placed || group_set_has(&view->nodes[node].holds, group);
}

/* Of the nodes that lead groups, and all of whose groups @node holds, return the one with the number @turn,
 * counting in rotation. Returns @node if there is none. */
static unsigned choose_master(
    const struct redis_node_view *view, const struct cluster_roles *roles, unsigned node, unsigned turn)
{
    unsigned held[LIMIT_NODES] = {0}, masters[LIMIT_NODES], n = 0;
    for (uint32_t g = 0; g < view->map.groups; g++) {
        if (cluster_view_holds(view, node, g)) {
            held[view->leader[g]]++;
        }
    }
    for (unsigned i = 0; i < view->n_nodes; i++) {
        if (roles->led[i] > 0 && held[i] == roles->led[i]) {
            masters[n++] = i;
        }
    }
    return n > 0 ? masters[turn % n] : node;
}

void cluster_view_roles(const struct redis_node_view *view, struct cluster_roles *out)
{
    memset(out->led, 0, view->n_nodes * sizeof *out->led);
    for (uint32_t g = 0; g < view->map.groups; g++) {
        out->led[view->leader[g]]++;
    }
    unsigned turn = 0;
    for (unsigned i = 0; i < view->n_nodes; i++) {
        out->has_slots[i] = out->led[i] > 0 || cluster_view_advance_slot(view, i) >= 0;
        out->master[i] = out->has_slots[i] ? i : choose_master(view, out, i, turn);
        if (out->led[i] == 0) {
            turn++;
        }
    }
}

unsigned cluster_view_master(const struct redis_node_view *view, unsigned node)
{
    struct cluster_roles roles;
    cluster_view_roles(view, &roles);
    return roles.master[node];
}

unsigned cluster_view_find(const struct redis_node_view *view, struct bytes id)
{
    for (unsigned i = 0; i < view->n_nodes; i++) {
        if (bytes_equal(id, bytes_from_text(view->nodes[i].id))) {
            return i;
        }
    }
    return view->n_nodes;
}

bool cluster_view_majority(const struct redis_node_view *view)
{
    unsigned voters = 0, heard = 0;
    for (unsigned i = 0; i < view->n_nodes; i++) {
        if (view->nodes[i].standby) {
            continue;
        }
        voters++;
        if (i == view->self || view->nodes[i].heard) {
            heard++;
        }
    }
    return heard * 2 > voters;
}

struct client_map cluster_view_client_map(const struct redis_node_view *view)
{
    struct client_map map = {.groups = view->map.groups};
    struct cluster_roles roles;
    cluster_view_roles(view, &roles);
    for (unsigned i = 0; i < view->n_nodes; i++) {
        if (roles.has_slots[i]) {
            node_set_add(&map.masters, i);
        }
    }
    for (uint32_t g = 0; g < view->map.groups; g++) {
        if (view->leader_known[g] && view->leader[g] == view->self) {
            group_set_add(&map.here, g);
        }
    }
    return map;
}

bool cluster_view_shows(const struct redis_node_view *view, uint32_t group, bool readonly)
{
    if (view->map.groups == 1) {
        return cluster_view_holds(view, view->self, group);
    }
    unsigned master = readonly ? cluster_view_master(view, view->self) : view->self;
    return view->leader[group] == master;
}

bool cluster_view_expected_here(
    const struct redis_node_view *view, const struct client_map *map, uint32_t group)
{
    return group_set_has(&map->here, group) && !node_set_has(&map->masters, view->leader[group]);
}
