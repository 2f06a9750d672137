/* Masters and replicas, as clients of Redis Cluster see them. */
#include "node/redis_port/commands/cluster_view.h"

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

unsigned cluster_view_groups_led(const struct redis_node_view *view, unsigned node)
{
    unsigned n = 0;
    for (uint32_t g = 0; g < view->group_count; g++) {
        if (view->leader[g] == node) {
            n++;
        }
    }
    return n;
}

int cluster_view_advance_slot(const struct redis_node_view *view, unsigned node)
{
    uint32_t groups = view->group_count;
    if (groups == 1 || node >= groups || !view->nodes[node].returning ||
        cluster_view_groups_led(view, node) > 0) {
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
    for (uint32_t g = 0; g < view->group_count; g++) {
        int first = (int)slot_first(g, view->group_count);
        int advance = g < view->n_nodes ? cluster_view_advance_slot(view, g) : -1;
        if (advance >= 0) {
            n = add_range(out, n, view->leader[g], first, advance);
            n = add_range(out, n, g, advance, advance + 1);
            first = advance + 1;
        }
        n = add_range(out, n, view->leader[g], first, (int)slot_first(g + 1, view->group_count));
    }
    return n;
}

unsigned cluster_view_master(const struct redis_node_view *view, unsigned node)
{
    bool master[LIMIT_NODES] = {false};
    for (uint32_t g = 0; g < view->group_count; g++) {
        master[view->leader[g]] = true;
    }
    if (master[node] || cluster_view_advance_slot(view, node) >= 0) {
        return node;
    }
    unsigned masters[LIMIT_NODES], n = 0, replicas_before = 0;
    for (unsigned i = 0; i < view->n_nodes; i++) {
        if (master[i]) {
            masters[n++] = i;
        } else if (i < node) {
            replicas_before++;
        }
    }
    return masters[replicas_before % n];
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
    struct client_map map = {0};
    for (unsigned i = 0; i < view->n_nodes; i++) {
        if (cluster_view_master(view, i) == i) {
            map.masters |= UINT32_C(1) << i;
        }
    }
    for (uint32_t g = 0; g < view->group_count; g++) {
        if (view->leader_known[g] && view->leader[g] == view->self) {
            group_set_add(&map.here, g);
        }
    }
    return map;
}

bool cluster_view_shows(const struct redis_node_view *view, uint32_t group, bool readonly)
{
    if (view->group_count == 1) {
        return true;
    }
    unsigned master = readonly ? cluster_view_master(view, view->self) : view->self;
    return view->leader[group] == master;
}

bool cluster_view_expected_here(
    const struct redis_node_view *view, const struct client_map *map, uint32_t group)
{
    return group_set_has(&map->here, group) && (map->masters >> view->leader[group] & 1) == 0;
}
