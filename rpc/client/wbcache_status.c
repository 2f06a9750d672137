/* libwbcache: asks all nodes for their status, and copies the answers into one piece of memory, which the
 * application releases with one call. */
#include <stdlib.h>
#include <string.h>

#include "proto/group_counters.h"
#include "proto/members.pb-c.h"
#include "proto/pb.h"
#include "rpc/client/client.h"

enum { STATUS_DEADLINE_MS = 1000, STATUS_ROUNDS_MAX = 3 };

struct status_details {
    struct wbcache_node_details node;
    struct wbcache_upgrade_status upgrade;
    struct wbcache_group_details groups[];
};

/* The start of the allocation that wbcache_status returns. Applications index the arrays in `status`, so the
 * structs in these arrays can never grow. Fields added in later versions are stored separately, and reached
 * through functions such as wbcache_node_details. */
struct status_head {
    struct wbcache_status status;
    struct wbcache_maps maps;
    uint64_t members_version;
    struct bytes members_encoded;
    const struct wbcache_member *members;
    size_t n_members;
    struct wbcache_placement placement;
    const struct wbcache_group_nodes *rows;                      /* placement.groups of them */
    const struct status_details *details[CLUSTER_MAP_NODES_MAX]; /* NULL: the node did not answer */
};

/* The answers of the nodes, by their indexes in the map. Too large for the application's stack. */
struct status_answers {
    struct call *calls[CLUSTER_MAP_NODES_MAX];
    bool asked[CLUSTER_MAP_NODES_MAX];
    uint64_t versions[CLUSTER_MAP_NODES_MAX]; /* of each node's list of members */
    struct cluster_nodes list;                /* the newest; it has no nodes if no answer has a list */
    struct bytes encoded_list;                /* borrowed from an answer */
};

/* The memory of a status. status_fill runs twice: first without memory, to count the bytes, and then with
 * memory, to fill it. During the first run, piece_reserve and so all `to` pointers below are NULL. */
struct piece {
    char *base; /* NULL while counting */
    size_t used;
};

static void *piece_reserve(struct piece *p, size_t size, size_t align)
{
    p->used = (p->used + align - 1) / align * align;
    void *at = p->base == NULL ? NULL : p->base + p->used;
    p->used += size;
    return at;
}

/* The copy ends with a 0 byte. */
static const char *piece_copy_bytes(struct piece *p, struct bytes bytes)
{
    char *at = piece_reserve(p, bytes.len + 1, 1);
    if (at == NULL || bytes.len == 0) {
        return "";
    }
    at[bytes.len] = '\0';
    return memcpy(at, bytes.data, bytes.len);
}

static const char *piece_copy_text(struct piece *p, const char *text)
{
    return piece_copy_bytes(p, bytes_from_text(text != NULL ? text : ""));
}

static struct wbcache_texts piece_copy_texts(struct piece *p, char *const *texts, size_t n)
{
    const char **at = piece_reserve(p, n * sizeof *at, _Alignof(const char *));
    for (size_t i = 0; i < n; i++) {
        const char *text = piece_copy_text(p, texts[i]);
        if (at != NULL) {
            at[i] = text;
        }
    }
    return (struct wbcache_texts){at, n};
}

static void status_fill_group(
    struct piece *p, const Wbrpc__GroupStatus *from, struct wbcache_group_status *to)
{
    struct wbcache_group_status g = {
        .group = from->group,
        .role = piece_copy_text(p, from->role),
        .ready = from->ready,
        .flush_state = piece_copy_text(p, from->flush_state),
        .flush_error = piece_copy_text(p, from->flush_error),
        .state_hash = from->state_hash,
        .flush_error_class = piece_copy_text(p, from->flush_error_class),
        .flush_error_sqlstate = piece_copy_text(p, from->flush_error_sqlstate),
        .recovering = from->recovering,
        .settings = client_settings(from->flush_settings),
        .watched = from->watched,
    };
#define COPY(field, metric, help) g.field = from->field;
    GROUP_COUNTERS(COPY, COPY, SKIP_COUNTER)
#undef COPY
    if (to != NULL) {
        *to = g;
    }
}

static struct wbcache_node_ids piece_copy_ids(struct piece *p, const uint64_t *ids, size_t n)
{
    uint64_t *at = piece_reserve(p, n * sizeof *ids, _Alignof(uint64_t));
    if (at != NULL && n > 0) {
        memcpy(at, ids, n * sizeof *ids);
    }
    return (struct wbcache_node_ids){at, n};
}

static struct wbcache_group_details status_group_details(struct piece *p, const Wbrpc__GroupStatus *g)
{
    struct wbcache_group_details details = {
        .level = g->has_level ? g->level : 1,
        .checked_index = g->checked_index,
        .differs_from = g->differs_from,
        .changing = g->changing,
        .change_node = g->change_node,
        .held = true,
    };
#define COPY(field, metric, help) details.field = g->field;
    GROUP_COUNTERS(SKIP_COUNTER, SKIP_COUNTER, COPY)
#undef COPY
    details.voters = piece_copy_ids(p, g->voters, g->n_voters);
    details.standbys = piece_copy_ids(p, g->standbys, g->n_standbys);
    details.silent = piece_copy_ids(p, g->silent, g->n_silent);
    details.change_waits_for = piece_copy_text(p, g->change_waits_for);
    details.split_waits_for = piece_copy_text(p, g->split_waits_for);
    return details;
}

/* The replicas of a node, by the numbers of their groups. */
struct held_groups {
    const Wbrpc__GroupStatus *by_group[LIMIT_GROUPS]; /* NULL: not held */
    uint32_t n, n_held;
};

static void status_index_groups(const Wbrpc__StatusReply *from, struct held_groups *out)
{
    *out = (struct held_groups){.n = from->group_count < LIMIT_GROUPS ? from->group_count : LIMIT_GROUPS};
    for (size_t i = 0; i < from->n_groups; i++) {
        uint32_t group = from->groups[i]->group;
        if (group < LIMIT_GROUPS && out->by_group[group] == NULL) {
            out->by_group[group] = from->groups[i];
            out->n = group < out->n ? out->n : group + 1;
            out->n_held++;
        }
    }
}

static const struct status_details *status_fill_details(
    struct piece *p, const Wbrpc__StatusReply *from, const struct held_groups *held, uint64_t members_version)
{
    struct wbcache_node_details node = {
        .level_min = from->has_level_min ? from->level_min : 1,
        .level_max = from->has_level_max ? from->level_max : 1,
        .folder_id = from->folder_id,
        .standing = piece_copy_text(p, from->standing != NULL ? from->standing : "voter"),
        .standing_detail = piece_copy_text(p, from->standing_detail),
        .majority_emptied = from->majority_emptied,
        .tables_watched = from->tables_watched,
        .unprotected = from->unprotected,
        .tls_mode = piece_copy_text(p, from->tls_mode != NULL ? from->tls_mode : "off"),
        .tls_client_certificates =
            piece_copy_text(p, from->tls_client_certificates != NULL ? from->tls_client_certificates : "off"),
        .certificate_expires_at_ms = from->certificate_expires_at_ms,
        .certificate_expires_soon = from->certificate_expires_soon,
        .tls_connections = from->tls_connections,
        .plain_connections = from->plain_connections,
        .members_version = members_version,
        .encoded_len = wbrpc__status_reply__get_packed_size(from),
        .old_clients = piece_copy_texts(p, from->old_clients, from->n_old_clients),
        .cross_slot_clients = piece_copy_texts(p, from->cross_slot_clients, from->n_cross_slot_clients),
        .database_max_connections = from->database_max_connections,
        .groups_held = held->n_held,
    };
    uint8_t *encoded = piece_reserve(p, node.encoded_len, 1);
    if (encoded != NULL) {
        wbrpc__status_reply__pack(from, encoded);
    }
    node.encoded = encoded;
    struct wbcache_upgrade_status upgrade = {0};
    if (from->upgrade != NULL) {
        upgrade.state = piece_copy_text(p, from->upgrade->state);
        upgrade.detail = piece_copy_text(p, from->upgrade->detail);
        upgrade.held = from->upgrade->held;
        upgrade.schema_version = from->upgrade->schema_version;
        upgrade.schema_error = piece_copy_text(p, from->upgrade->schema_error);
    }
    struct status_details *to =
        piece_reserve(p, sizeof *to + held->n * sizeof *to->groups, _Alignof(struct status_details));
    for (uint32_t i = 0; i < held->n; i++) {
        struct wbcache_group_details group = {.change_waits_for = "", .split_waits_for = ""};
        if (held->by_group[i] != NULL) {
            group = status_group_details(p, held->by_group[i]);
        }
        if (to != NULL) {
            to->groups[i] = group;
        }
    }
    if (to == NULL) {
        return NULL;
    }
    to->node = node;
    to->upgrade = upgrade;
    to->node.upgrade = from->upgrade != NULL ? &to->upgrade : NULL;
    return to;
}

/* Programs from before placements take an index for a group's number, so no group is left out. */
static const struct wbcache_group_status *status_fill_groups(struct piece *p, const struct held_groups *held)
{
    Wbrpc__GroupStatus absent = WBRPC__GROUP_STATUS__INIT;
    absent.role = (char *)(uintptr_t)"unavailable";
    absent.flush_state = (char *)(uintptr_t)"off";
    struct wbcache_group_status *groups =
        piece_reserve(p, held->n * sizeof *groups, _Alignof(struct wbcache_group_status));
    for (uint32_t i = 0; i < held->n; i++) {
        absent.group = i;
        status_fill_group(
            p, held->by_group[i] != NULL ? held->by_group[i] : &absent, groups == NULL ? NULL : &groups[i]);
    }
    return groups;
}

static void status_fill_node(struct piece *p, const struct known_node *known, const struct call *call,
    uint64_t members_version, struct wbcache_node_status *to, const struct status_details **details)
{
    struct wbcache_node_status n = {
        .node_id = known->id,
        .client_address = piece_copy_text(p, known->address),
        .peer_address = piece_copy_text(p, known->peer_address),
        .code = call == NULL ? WBCACHE_NOMEM : call->code,
        .version = "",
        .cluster_id = "",
    };
    const Wbrpc__StatusReply *from = n.code == WBCACHE_OK && call != NULL ? call->response->node : NULL;
    if (call != NULL && call->port_full) {
        n.code = WBCACHE_OVERLOADED;
    }
    if (n.code == WBCACHE_OK && from == NULL) {
        n.code = WBCACHE_INTERNAL; /* the node answered OK, but sent no status */
    }
    if (from != NULL) {
        n.node_id = from->node_id;
        n.version = piece_copy_text(p, from->version);
        n.uptime_ms = from->uptime_ms;
        n.connections = from->connections;
        n.memory_bytes = from->memory_bytes;
        n.requests = from->requests;
        n.cache_bytes = from->cache_bytes;
        n.memory_max_bytes = from->memory_max_bytes;
        n.cluster_id = piece_copy_text(p, from->cluster_id);
        n.group_count = from->group_count;
        n.database_connections = from->database_connections;
        n.database_connections_used = from->database_connections_used;
        struct held_groups held;
        status_index_groups(from, &held);
        n.n_groups = held.n;
        n.groups = status_fill_groups(p, &held);
        *details = status_fill_details(p, from, &held, members_version);
    }
    if (to != NULL) {
        *to = n;
    }
}

static bool status_has_leader(const Wbrpc__StatusReply *node)
{
    for (size_t i = 0; i < node->n_groups; i++) {
        if (node->groups[i]->ready) {
            return true;
        }
    }
    return false;
}

/* Copy the newest mappings that any node has reported. Within one generation a mapping can break or be
 * repaired, and a leader learns that first, so among equal generations a node that leads a group is
 * preferred. */
static struct wbcache_maps status_fill_maps(struct piece *p, struct call *const *calls, unsigned n)
{
    const Wbrpc__StatusReply none = WBRPC__STATUS_REPLY__INIT, *best = &none;
    for (unsigned i = 0; i < n; i++) {
        const Wbrpc__StatusReply *node =
            calls[i] != NULL && calls[i]->code == WBCACHE_OK ? calls[i]->response->node : NULL;
        if (node != NULL &&
            (node->maps_generation > best->maps_generation ||
                (node->maps_generation == best->maps_generation && !status_has_leader(best)))) {
            best = node;
        }
    }
    void *encoded = piece_reserve(p, best->maps.len, 1);
    if (encoded != NULL && best->maps.len > 0) {
        memcpy(encoded, best->maps.data, best->maps.len);
    }
    return (struct wbcache_maps){.generation = best->maps_generation,
        .schema = piece_copy_text(p, best->schema),
        .encoded = encoded,
        .encoded_len = best->maps.len};
}

static uint64_t status_list_version(struct bytes encoded)
{
    Wbmembers__Members *list = wbmembers__members__unpack(NULL, encoded.len, encoded.data);
    uint64_t version = list != NULL ? list->version : 0;
    wbmembers__members__free_unpacked(list, NULL);
    return version;
}

/* Find the newest list of members in the answers. */
static void status_find_list(struct status_answers *a, unsigned n)
{
    a->list.version = a->list.n_nodes = 0;
    a->encoded_list = (struct bytes){0};
    for (unsigned i = 0; i < n; i++) {
        const struct call *call = a->calls[i];
        if (call == NULL || call->code != WBCACHE_OK || call->response->node == NULL) {
            continue;
        }
        struct bytes encoded = pb_bytes(call->response->node->members);
        a->versions[i] = status_list_version(encoded);
        if ((a->list.n_nodes == 0 || a->versions[i] > a->list.version) &&
            cluster_nodes_decode(encoded, &a->list)) {
            a->encoded_list = encoded;
        }
    }
}

static void status_fill_members(struct piece *p, const struct cluster_nodes *list, struct status_head *head)
{
    struct wbcache_member *members =
        piece_reserve(p, list->n_nodes * sizeof *members, _Alignof(struct wbcache_member));
    for (unsigned i = 0; i < list->n_nodes; i++) {
        const struct cluster_node *m = &list->nodes[i];
        struct wbcache_member member = {m->id, cluster_node_state_name(m->state), m->voter,
            piece_copy_text(p, m->peer), piece_copy_text(p, m->client), piece_copy_text(p, m->redis),
            piece_copy_bytes(p, cluster_node_zone(m))};
        if (members != NULL) {
            members[i] = member;
        }
    }
    head->members = members;
    head->n_members = list->n_nodes;
    head->members_version = list->version;
}

static void status_fill_placement(struct piece *p, const struct placement *from, struct status_head *head)
{
    struct wbcache_group_nodes *rows =
        piece_reserve(p, from->n_replica_sets * sizeof *rows, _Alignof(struct wbcache_group_nodes));
    for (uint32_t g = 0; g < from->n_replica_sets; g++) {
        const struct replica_set *set = &from->replica_sets[g];
        uint64_t ids[LIMIT_REPLICAS];
        for (unsigned i = 0; i < set->n_nodes; i++) {
            ids[i] = set->nodes[i];
        }
        struct wbcache_group_nodes nodes = {piece_copy_ids(p, ids, set->n_voters),
            piece_copy_ids(p, ids + set->n_voters, set->n_nodes - set->n_voters), set->moving};
        if (rows != NULL) {
            rows[g] = nodes;
        }
    }
    head->rows = rows;
    head->placement = (struct wbcache_placement){
        from->replicas, from->born, from->n_replica_sets, from->groups_wanted, from->splitting, from->paused};
}

static struct wbcache_status *status_fill(
    struct piece *p, const struct wbcache *cache, const struct status_answers *a)
{
    struct status_head *to = piece_reserve(p, sizeof *to, _Alignof(struct status_head));
    size_t n = 0;
    for (unsigned i = 0; i < cache->map.n_nodes; i++) {
        if (a->asked[i]) {
            n++;
        }
    }
    struct wbcache_node_status *nodes =
        piece_reserve(p, n * sizeof *nodes, _Alignof(struct wbcache_node_status));
    struct status_head head = {.status = {.nodes = nodes, .n_nodes = n}};
    head.maps = status_fill_maps(p, a->calls, cache->map.n_nodes);
    size_t at = 0;
    for (unsigned i = 0; i < cache->map.n_nodes; i++) {
        if (a->asked[i]) {
            status_fill_node(p, &cache->map.nodes[i], a->calls[i], a->versions[i],
                nodes == NULL ? NULL : &nodes[at], &head.details[at]);
            at++;
        }
    }
    if (a->list.n_nodes > 0) {
        head.members_encoded = bytes_of(piece_copy_bytes(p, a->encoded_list), a->encoded_list.len);
        status_fill_members(p, &a->list, &head);
        status_fill_placement(p, &a->list.placement, &head);
    }
    if (to == NULL) {
        return NULL;
    }
    *to = head;
    return &to->status;
}

static struct call *status_begin_call(struct wbcache *cache, int node, uint64_t now_ms)
{
    struct call *call = client_call_new(cache, CALL_STATUS, CALL_OF_BLOCKING);
    if (call == NULL) {
        return NULL;
    }
    Wbrpc__NodeStatus question = WBRPC__NODE_STATUS__INIT;
    unsigned deadline_ms = cache->options.deadline_ms;
    request_body(&call->body, WBRPC__REQUEST__OP_STATUS, &question.base);
    call->node = node;
    call->deadline_ms = now_ms + (deadline_ms < STATUS_DEADLINE_MS ? deadline_ms : STATUS_DEADLINE_MS);
    if (client_call_begin(cache, call, now_ms) != WBCACHE_OK) {
        client_call_free(cache, call);
        return NULL;
    }
    return call;
}

/* Ask all members of the cluster or, while they are unknown, the addresses that the application gave. If the
 * answers contain a newer list of members, ask again with that list. */
static void status_ask_nodes(struct wbcache *cache, struct status_answers *a)
{
    struct call **calls = a->calls;
    for (unsigned round = 0; round < STATUS_ROUNDS_MAX; round++) {
        uint64_t version = cache->map.members_version;
        for (unsigned i = 0; i < cache->map.n_nodes; i++) {
            if (calls[i] != NULL) {
                client_call_free(cache, calls[i]);
            }
            a->asked[i] = cache->map.group_count == 0 || cache->map.nodes[i].member;
            calls[i] = NULL;
            if (a->asked[i]) {
                calls[i] = status_begin_call(cache, (int)i, client_now_ms());
            }
        }
        client_run_blocking(cache);
        status_find_list(a, cache->map.n_nodes);
        cluster_map_learn_members(&cache->map, &a->list);
        client_sync_conns(cache);
        if (cache->map.members_version == version) {
            return;
        }
    }
}

int wbcache_status(struct wbcache *cache, struct wbcache_status **out)
{
    client_enter(cache);
    if (out == NULL) {
        return client_fail(cache, WBCACHE_INVALID, "status: no place for the answer is given");
    }
    *out = NULL;
    struct status_answers *a = calloc(1, sizeof *a);
    if (a == NULL) {
        return client_no_memory(cache, "status");
    }
    struct call **calls = a->calls;
    status_ask_nodes(cache, a);

    struct piece counted = {0};
    status_fill(&counted, cache, a);
    struct piece filled = {.base = malloc(counted.used)};
    int code = WBCACHE_NOMEM;
    if (filled.base != NULL) {
        *out = status_fill(&filled, cache, a);
        code = WBCACHE_UNAVAILABLE;
    }
    for (unsigned i = 0; i < cache->map.n_nodes; i++) {
        if (calls[i] != NULL) {
            int said = client_outcome(cache, "status", calls[i]);
            if (said == WBCACHE_OK && code != WBCACHE_NOMEM) {
                code = WBCACHE_OK;
            }
            client_call_free(cache, calls[i]);
        }
    }
    free(a);
    if (code == WBCACHE_NOMEM) {
        return client_fail(cache, code, "status: out of memory");
    }
    if (code == WBCACHE_OK) {
        cache->errmsg[0] = '\0'; /* nodes that did not answer have their own codes */
    } else if (cache->errmsg[0] == '\0') {
        client_fail(cache, code, "status: no node is known");
    }
    return code;
}

static const struct status_details *status_details_of(const struct wbcache_status *status, size_t node)
{
    return node < status->n_nodes ? ((const struct status_head *)status)->details[node] : NULL;
}

const struct wbcache_node_details *wbcache_node_details(const struct wbcache_status *status, size_t node)
{
    const struct status_details *details = status_details_of(status, node);
    return details != NULL ? &details->node : NULL;
}

const struct wbcache_group_details *wbcache_group_details(
    const struct wbcache_status *status, size_t node, size_t group)
{
    const struct status_details *details = status_details_of(status, node);
    return details != NULL && group < status->nodes[node].n_groups ? &details->groups[group] : NULL;
}

const struct wbcache_maps *wbcache_maps(const struct wbcache_status *status)
{
    return &((const struct status_head *)status)->maps;
}

const struct wbcache_member *wbcache_member(const struct wbcache_status *status, size_t i)
{
    const struct status_head *head = (const struct status_head *)status;
    return i < head->n_members ? &head->members[i] : NULL;
}

uint64_t wbcache_members_version(const struct wbcache_status *status)
{
    return ((const struct status_head *)status)->members_version;
}

const void *wbcache_members_encoded(const struct wbcache_status *status, size_t *len)
{
    const struct status_head *head = (const struct status_head *)status;
    *len = head->members_encoded.len;
    return head->members_encoded.data;
}

const struct wbcache_placement *wbcache_placement(const struct wbcache_status *status)
{
    const struct status_head *head = (const struct status_head *)status;
    return head->placement.replicas != 0 ? &head->placement : NULL;
}

const struct wbcache_group_nodes *wbcache_group_nodes(const struct wbcache_status *status, unsigned group)
{
    const struct status_head *head = (const struct status_head *)status;
    return group < head->placement.groups ? &head->rows[group] : NULL;
}

void wbcache_status_free(struct wbcache_status *status)
{
    free(status); /* @status is the start of the one allocation: see struct status_head */
}
