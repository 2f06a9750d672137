#include "proto/cluster/cluster_nodes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/address.h"
#include "proto/base/check.h"
#include "proto/members.pb-c.h"
#include "proto/pb.h"

struct cluster_node *cluster_nodes_insert(
    struct cluster_nodes *m, uint64_t id, const char *peer, const char *client, const char *redis)
{
    CHECK(m->n_nodes < LIMIT_NODES && cluster_nodes_find(m, id) == NULL);
    unsigned at = m->n_nodes++;
    for (; at > 0 && m->nodes[at - 1].id > id; at--) {
        m->nodes[at] = m->nodes[at - 1];
    }
    struct cluster_node *node = &m->nodes[at];
    *node = (struct cluster_node){.id = id, .state = NODE_UP, .voter = true};
    snprintf(node->peer, sizeof node->peer, "%s", peer);
    snprintf(node->client, sizeof node->client, "%s", client);
    snprintf(node->redis, sizeof node->redis, "%s", redis != NULL ? redis : "");
    return node;
}

/* Add @id to the sorted list of removed ids. If the list is full, its lowest id becomes gone_floor. */
static void remember_gone(struct cluster_nodes *m, uint32_t id)
{
    if (id > m->gone_floor && m->n_gone == NODES_GONE_MAX) {
        m->gone_floor = m->gone[0];
        memmove(m->gone, m->gone + 1, --m->n_gone * sizeof m->gone[0]);
    }
    if (id > m->gone_floor) {
        unsigned at = m->n_gone++;
        for (; at > 0 && m->gone[at - 1] > id; at--) {
            m->gone[at] = m->gone[at - 1];
        }
        m->gone[at] = id;
    }
}

void cluster_nodes_erase(struct cluster_nodes *m, uint64_t id)
{
    const struct cluster_node *node = cluster_nodes_find(m, id);
    CHECK(node != NULL);
    size_t at = (size_t)(node - m->nodes);
    memmove(m->nodes + at, m->nodes + at + 1, (--m->n_nodes - at) * sizeof *node);
    remember_gone(m, (uint32_t)id);
}

const struct cluster_node *cluster_nodes_find(const struct cluster_nodes *m, uint64_t id)
{
    for (unsigned i = 0; i < m->n_nodes; i++) {
        if (m->nodes[i].id == id) {
            return &m->nodes[i];
        }
    }
    return NULL;
}

bool cluster_nodes_is_gone(const struct cluster_nodes *m, uint64_t id)
{
    for (unsigned i = 0; i < m->n_gone; i++) {
        if (m->gone[i] == id) {
            return true;
        }
    }
    return id != 0 && id <= m->gone_floor && cluster_nodes_find(m, id) == NULL;
}

uint64_t cluster_nodes_next_id(const struct cluster_nodes *m)
{
    uint64_t gone = m->n_gone > 0 ? m->gone[m->n_gone - 1] : m->gone_floor;
    uint64_t listed = m->n_nodes > 0 ? m->nodes[m->n_nodes - 1].id : 0;
    return (gone > listed ? gone : listed) + 1;
}

unsigned cluster_nodes_target_voters(const struct cluster_nodes *m, uint64_t out[LIMIT_NODES])
{
    unsigned n = 0;
    for (unsigned i = 0; i < m->n_nodes; i++) {
        if (m->nodes[i].voter) {
            out[n++] = m->nodes[i].id;
        }
    }
    return n;
}

bool replica_set_names(const struct replica_set *set, uint64_t id)
{
    for (unsigned i = 0; i < set->n_nodes; i++) {
        if (set->nodes[i] == id) {
            return true;
        }
    }
    return false;
}

bool cluster_node_holds(const struct cluster_nodes *m, uint64_t id, uint32_t group)
{
    const struct placement *p = &m->placement;
    return !cluster_nodes_are_placed(m) ||
           (group < p->n_replica_sets && replica_set_names(&p->replica_sets[group], id));
}

struct bytes cluster_node_zone(const struct cluster_node *node)
{
    if (node->zone[0] != '\0') {
        return bytes_from_text(node->zone);
    }
    const char *colon = strrchr(node->peer, ':');
    return bytes_of(node->peer, colon != NULL ? (size_t)(colon - node->peer) : strlen(node->peer));
}

bool cluster_node_same_zone(const struct cluster_node *a, const struct cluster_node *b)
{
    return bytes_equal(cluster_node_zone(a), cluster_node_zone(b));
}

const char *cluster_node_state_name(enum cluster_node_state state)
{
    static const char *const names[] = {"joining", "up", "drained", "leaving"};
    return names[state];
}

#define ALPHANUMERIC "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

/* Applying a log entry depends on the result, so every release must accept exactly these addresses. */
bool node_address_is_valid(const char *text)
{
    struct address address;
    if (address_parse(bytes_from_text(text), &address) != STATUS_OK || address.port[0] == '0') {
        return false;
    }
    size_t host_len = strlen(address.host);
    if (text[0] == '[') { /* the brackets count towards the limit */
        return host_len + 2 <= LIMIT_HOST_BYTES && strchr(address.host, ':') != NULL &&
               strspn(address.host, ALPHANUMERIC ":.%") == host_len;
    }
    return host_len > 0 && host_len <= LIMIT_HOST_BYTES &&
           strspn(address.host, ALPHANUMERIC ".-_") == host_len;
}

bool node_zone_is_valid(const char *text)
{
    size_t len = strlen(text);
    return len > 0 && len < NODE_ZONE_BYTES && strspn(text, ALPHANUMERIC ".-_") == len;
}

/* The messages of a placement, while it is encoded. */
struct placement_message {
    Wbmembers__Placement placement;
    Wbmembers__Row replica_sets[LIMIT_GROUPS], *pointers[LIMIT_GROUPS];
};

static Wbmembers__Placement *fill_placement(const struct cluster_nodes *m, struct placement_message *out)
{
    const struct placement *p = &m->placement;
    for (uint32_t g = 0; g < cluster_nodes_count_sets(m); g++) {
        const struct replica_set *set = &p->replica_sets[g];
        Wbmembers__Row *to = out->pointers[g] = &out->replica_sets[g];
        wbmembers__row__init(to);
        to->nodes = (uint32_t *)(uintptr_t)set->nodes;
        to->n_nodes = set->n_nodes;
        to->n_voters = set->n_voters;
        to->moving = set->moving;
        to->version = set->version;
        to->floor_term = set->floor.term;
        to->floor_index = set->floor.index;
        to->has_seeder = to->has_keeps_log = set->seeder != 0;
        to->seeder = set->seeder;
        to->keeps_log = set->keeps_log;
    }
    wbmembers__placement__init(&out->placement);
    out->placement.replicas = p->replicas;
    out->placement.born = p->born;
    out->placement.groups_wanted = p->groups_wanted;
    out->placement.splitting = p->splitting;
    out->placement.paused = p->paused;
    out->placement.n_rows = cluster_nodes_count_sets(m);
    out->placement.has_guarded = out->placement.guarded = p->guarded;
    out->placement.rows = out->pointers;
    static const uint8_t no_id[CLUSTER_ID_BYTES];
    out->placement.has_cluster_id = memcmp(p->cluster_id, no_id, CLUSTER_ID_BYTES) != 0;
    out->placement.cluster_id = pb_borrow(bytes_of(p->cluster_id, CLUSTER_ID_BYTES));
    out->placement.has_version_base = p->version_base != 0;
    out->placement.version_base = p->version_base;
    return &out->placement;
}

void cluster_nodes_encode(const struct cluster_nodes *m, struct buf *out)
{
    struct placement_message placement;
    Wbmembers__Member nodes[LIMIT_NODES], *pointers[LIMIT_NODES];
    for (unsigned i = 0; i < m->n_nodes; i++) {
        wbmembers__member__init(&nodes[i]);
        nodes[i].id = (uint32_t)m->nodes[i].id;
        nodes[i].state = m->nodes[i].state;
        nodes[i].voter = m->nodes[i].voter;
        nodes[i].peer = (char *)(uintptr_t)m->nodes[i].peer;
        nodes[i].client = (char *)(uintptr_t)m->nodes[i].client;
        nodes[i].redis = (char *)(uintptr_t)m->nodes[i].redis;
        nodes[i].zone = m->nodes[i].zone[0] != '\0' ? (char *)(uintptr_t)m->nodes[i].zone : NULL;
        pointers[i] = &nodes[i];
    }
    Wbmembers__Members list = WBMEMBERS__MEMBERS__INIT;
    list.version = m->version;
    list.n_nodes = m->n_nodes;
    list.nodes = pointers;
    list.n_gone = m->n_gone;
    list.gone = (uint32_t *)(uintptr_t)m->gone;
    list.gone_floor = m->gone_floor;
    if (cluster_nodes_are_placed(m)) {
        list.placement = fill_placement(m, &placement);
    } else if (cluster_nodes_are_recovering(m)) {
        list.recovery = fill_placement(m, &placement);
    }
    pb_pack(&list.base, out);
}

static bool read_member(const Wbmembers__Member *node, struct cluster_nodes *m)
{
    bool has_redis = node->redis[0] != '\0';
    if (node->id < cluster_nodes_next_id(m) || node->state > NODE_LEAVING ||
        (node->voter && node->state != NODE_UP) || !node_address_is_valid(node->peer) ||
        !node_address_is_valid(node->client) || (has_redis && !node_address_is_valid(node->redis)) ||
        (node->zone != NULL && !node_zone_is_valid(node->zone))) {
        return false;
    }
    struct cluster_node *added = cluster_nodes_insert(m, node->id, node->peer, node->client, node->redis);
    added->state = (enum cluster_node_state)node->state;
    added->voter = node->voter;
    snprintf(added->zone, sizeof added->zone, "%s", node->zone != NULL ? node->zone : "");
    return true;
}

static bool read_replica_set(const Wbmembers__Row *from, struct replica_set *set)
{
    if (from->n_voters == 0 || from->n_voters > from->n_nodes || from->n_nodes > LIMIT_REPLICAS ||
        ((from->n_nodes > from->n_voters || from->seeder != 0) && !from->moving)) {
        return false;
    }
    *set = (struct replica_set){.n_voters = from->n_voters,
        .moving = from->moving,
        .version = from->version,
        .floor = {from->floor_term, from->floor_index},
        .seeder = from->seeder,
        .keeps_log = from->seeder != 0 && from->keeps_log};
    for (size_t i = 0; i < from->n_nodes; i++) {
        if (from->nodes[i] == 0 || replica_set_names(set, from->nodes[i])) {
            return false;
        }
        set->nodes[set->n_nodes++] = from->nodes[i];
    }
    return true;
}

/* Read what a placement and a recovery have in common. */
static bool read_birth(const Wbmembers__Placement *from, struct placement *p)
{
    if (from->born == 0 || from->n_rows < from->born || from->n_rows > LIMIT_GROUPS ||
        (from->has_cluster_id && from->cluster_id.len != CLUSTER_ID_BYTES)) {
        return false;
    }
    if (from->has_cluster_id) {
        memcpy(p->cluster_id, from->cluster_id.data, CLUSTER_ID_BYTES);
    }
    p->version_base = from->version_base;
    p->born = from->born;
    return true;
}

static bool read_recovery(const Wbmembers__Placement *from, struct placement *p)
{
    if (!read_birth(from, p)) {
        return false;
    }
    for (uint32_t g = 0; g < p->born; g++) {
        if (from->rows[g]->n_nodes > 0 && !read_replica_set(from->rows[g], &p->replica_sets[g])) {
            return false;
        }
    }
    return true;
}

static bool read_placement(const Wbmembers__Placement *from, struct placement *p)
{
    if ((from->replicas != 3 && from->replicas != 5) || from->groups_wanted > LIMIT_GROUPS ||
        (from->splitting && from->n_rows == LIMIT_GROUPS) || !read_birth(from, p)) {
        return false;
    }
    p->replicas = from->replicas;
    p->groups_wanted = from->groups_wanted;
    p->splitting = from->splitting;
    p->paused = from->paused;
    p->guarded = from->guarded;
    for (; p->n_replica_sets < from->n_rows; p->n_replica_sets++) {
        if (!read_replica_set(from->rows[p->n_replica_sets], &p->replica_sets[p->n_replica_sets])) {
            return false;
        }
    }
    return true;
}

static bool read_members(const Wbmembers__Members *list, struct cluster_nodes *m)
{
    size_t nodes_max = list->placement != NULL ? LIMIT_NODES : LIMIT_REPLICAS;
    if (list->n_nodes == 0 || list->n_nodes > nodes_max || list->n_gone > NODES_GONE_MAX) {
        return false;
    }
    for (size_t i = 0; i < list->n_nodes; i++) {
        if (!read_member(list->nodes[i], m)) {
            return false;
        }
    }
    for (size_t i = 0; i < list->n_gone; i++) {
        uint32_t id = list->gone[i];
        if (id <= (i > 0 ? list->gone[i - 1] : list->gone_floor) || cluster_nodes_find(m, id) != NULL) {
            return false;
        }
        m->gone[m->n_gone++] = id;
    }
    m->gone_floor = list->gone_floor;
    m->version = list->version;
    if (list->placement != NULL) {
        return read_placement(list->placement, &m->placement);
    }
    return list->recovery == NULL || read_recovery(list->recovery, &m->placement);
}

bool cluster_nodes_decode(struct bytes encoded, struct cluster_nodes *out)
{
    if (encoded.len > NODES_ENCODED_BYTES_MAX) {
        return false;
    }
    /* pb_unpack is avoided because an arena aborts without memory, and the client library calls this
     * function. */
    Wbmembers__Members *list = wbmembers__members__unpack(NULL, encoded.len, encoded.data);
    struct cluster_nodes *m = calloc(1, sizeof *m);
    bool valid = list != NULL && m != NULL && read_members(list, m);
    wbmembers__members__free_unpacked(list, NULL);
    if (valid) {
        *out = *m;
    }
    free(m);
    return valid;
}
