/* The cluster's status as JSON: everything that the library returns. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "proto/group_counters.h"
#include "tools/wbclient/admin/advice.h"
#include "tools/wbclient/maps.h"
#include "tools/wbclient/admin/node_view.h"
#include "tools/wbclient/output.h"
#include "tools/wbclient/admin/status_view.h"
#include "tools/wbclient/tls.h"

void json_set_u64(json_t *object, const char *name, uint64_t value)
{
    json_object_set_new(object, name, json_integer((json_int_t)value));
}

json_t *settings_json(const struct wbcache_flush_settings *settings)
{
    json_t *o = json_object();
    if (settings->has_paused) {
        json_object_set_new(o, "paused", json_boolean(settings->paused));
    }
#define SETTING(name)                                                                                        \
    if (settings->has_##name) {                                                                              \
        json_set_u64(o, #name, settings->name);                                                              \
    }
    SETTING(rows_per_second)
    SETTING(batch_rows)
    SETTING(batch_bytes)
    SETTING(age_ms)
#undef SETTING
    return o;
}

/* Write a number that uses all 64 bits as a hexadecimal string, because Jansson's integers are signed. */
static void json_set_hex(json_t *object, const char *name, uint64_t value)
{
    json_object_set_new(object, name, json_sprintf("%016" PRIx64, value));
}

static json_t *node_ids_json(struct wbcache_node_ids set)
{
    json_t *ids = json_array();
    for (size_t i = 0; i < set.n; i++) {
        json_array_append_new(ids, json_integer((json_int_t)set.ids[i]));
    }
    return ids;
}

static void json_set_group_details(json_t *o, const struct wbcache_group_details *details)
{
    json_set_u64(o, "level", details->level);
    json_set_u64(o, "checked_index", details->checked_index);
    json_set_u64(o, "differs_from", details->differs_from);
    json_object_set_new(o, "voters", node_ids_json(details->voters));
    json_object_set_new(o, "standbys", node_ids_json(details->standbys));
    json_object_set_new(o, "silent", node_ids_json(details->silent));
    json_object_set_new(o, "changing", json_boolean(details->changing));
    json_object_set_new(o, "change_waits_for", json_string(details->change_waits_for));
    output_set_bytes(o, "split_waits_for", bytes_from_text(details->split_waits_for));
    json_set_u64(o, "change_node", details->change_node);
#define SET(field, metric, help) json_set_u64(o, #field, details->field);
    GROUP_COUNTERS(SKIP_COUNTER, SKIP_COUNTER, SET)
#undef SET
}

static json_t *group_status_json(
    const struct wbcache_group_status *g, const struct wbcache_group_details *details)
{
    json_t *o = json_object();
    json_set_u64(o, "group", g->group);
    json_object_set_new(o, "role", json_string(g->role));
    json_object_set_new(o, "ready", json_boolean(g->ready));
    json_object_set_new(o, "flush_state", json_string(g->flush_state));
    json_object_set_new(o, "flush_error", json_string(g->flush_error));
    json_object_set_new(o, "flush_error_class", json_string(g->flush_error_class));
    json_object_set_new(o, "flush_error_sqlstate", json_string(g->flush_error_sqlstate));
    json_object_set_new(o, "recovering", json_boolean(g->recovering));
    json_object_set_new(o, "watched", json_boolean(g->watched));
    json_object_set_new(o, "paused", json_boolean(g->settings.paused));
    json_object_set_new(o, "flush_settings", settings_json(&g->settings));
    json_set_u64(o, "lag_entries", status_lag(g));
#define SET(field, metric, help) json_set_u64(o, #field, g->field);
    GROUP_COUNTERS(SET, SET, SKIP_COUNTER)
#undef SET
    json_set_hex(o, "state_hash", g->state_hash);
    json_set_group_details(o, details);
    return o;
}

/* Return which other nodes @node is connected to. The array is empty for nodes of older releases. */
static json_t *peers_json(const struct wbcache_status *status, size_t node)
{
    struct arena arena;
    arena_init(&arena);
    const Wbrpc__StatusReply *reply = advice_reply(status, node, &arena);
    json_t *peers = json_array();
    for (size_t i = 0; reply != NULL && i < reply->n_peers; i++) {
        const Wbrpc__PeerStatus *peer = reply->peers[i];
        json_t *o = json_pack("{s:I, s:b}", "id", (json_int_t)peer->node_id, "heard", peer->heard);
        output_set_bytes(o, "failure", bytes_from_text(peer->failure != NULL ? peer->failure : ""));
        json_array_append_new(peers, o);
    }
    arena_deinit(&arena);
    return peers;
}

/* null if the node does not watch, or is of release 0.3 or earlier. */
static json_t *watch_json(const struct wbcache_status *status, size_t node)
{
    struct arena arena;
    arena_init(&arena);
    const Wbrpc__StatusReply *reply = advice_reply(status, node, &arena);
    json_t *o = json_null();
    if (reply != NULL && reply->has_watch_lag_ms) {
        o = json_pack("{s:b}", "tables", reply->tables_watched);
        json_set_u64(o, "lag_ms", reply->watch_lag_ms);
        json_set_u64(o, "late_ms", reply->watch_late_ms);
    }
    arena_deinit(&arena);
    return o;
}

/* Of an older node, "ports" is empty, "old_copies_used" is 0, and "folder_in_memory" is null. */
static void set_fields_of_reply(json_t *o, const struct wbcache_status *status, size_t node)
{
    struct arena arena;
    arena_init(&arena);
    const Wbrpc__StatusReply *reply = advice_reply(status, node, &arena);
    json_t *ports = json_object();
    for (size_t i = 0; reply != NULL && i < reply->n_ports; i++) {
        const Wbrpc__PortStatus *port = reply->ports[i];
        json_object_set_new(ports, port->name,
            json_pack("{s:I, s:b}", "connections", (json_int_t)port->connections, "full", port->full));
    }
    json_object_set_new(o, "ports", ports);
    json_set_u64(o, "old_copies_used", reply != NULL ? reply->old_copies_used : 0);
    bool known = reply != NULL && reply->has_folder_in_memory;
    json_object_set_new(o, "folder_in_memory", known ? json_boolean(reply->folder_in_memory) : json_null());
    arena_deinit(&arena);
}

static json_t *node_status_json(const struct wbcache_status *status, size_t node)
{
    const struct wbcache_node_status *n = &status->nodes[node];
    bool up = n->code == WBCACHE_OK;
    json_t *o = json_object();
    json_set_u64(o, "id", n->node_id);
    json_object_set_new(o, "address", json_string(n->client_address));
    json_object_set_new(o, "up", json_boolean(up));
    json_object_set_new(o, "peer_address", json_string(n->peer_address));
    json_object_set_new(o, "role", json_string(node_view_role(status, n->node_id)));
    if (!up) {
        json_object_set_new(o, "error", json_string(wbcache_code_name(n->code)));
        return o;
    }
    json_object_set_new(o, "version", json_string(n->version));
    json_object_set_new(o, "cluster_id", json_string(n->cluster_id));
    json_set_u64(o, "group_count", n->group_count);
    json_set_u64(o, "uptime_ms", n->uptime_ms);
    json_set_u64(o, "connections", n->connections);
    json_set_u64(o, "memory_bytes", n->memory_bytes);
    json_set_u64(o, "cache_bytes", n->cache_bytes);
    json_set_u64(o, "memory_max_bytes", n->memory_max_bytes);
    json_set_u64(o, "requests", n->requests);
    json_set_u64(o, "database_connections", n->database_connections);
    json_set_u64(o, "database_connections_used", n->database_connections_used);
    const struct wbcache_node_details *details = wbcache_node_details(status, node);
    json_set_u64(o, "members_version", details->members_version);
    json_set_u64(o, "level_min", details->level_min);
    json_set_u64(o, "level_max", details->level_max);
    json_object_set_new(o, "tls", tls_status_json(details));
    json_set_hex(o, "folder_id", details->folder_id);
    json_object_set_new(o, "standing", json_string(details->standing));
    json_object_set_new(o, "standing_detail", json_string(details->standing_detail));
    json_object_set_new(o, "unprotected", json_boolean(details->unprotected));
    json_object_set_new(o, "majority_emptied", json_boolean(details->majority_emptied));
    json_object_set_new(o, "watch", watch_json(status, node));
    json_object_set_new(o, "peers", peers_json(status, node));
    set_fields_of_reply(o, status, node);
    json_t *groups = json_array();
    for (uint32_t group = 0; group < n->n_groups; group++) {
        const struct wbcache_group_details *replica = status_replica(status, node, group);
        if (replica != NULL) {
            json_array_append_new(groups, group_status_json(&n->groups[group], replica));
        }
    }
    json_object_set_new(o, "groups", groups);
    return o;
}

/* null if the cluster has no placement. */
static json_t *placement_json(const struct wbcache_status *status)
{
    const struct wbcache_placement *placement = wbcache_placement(status);
    if (placement == NULL) {
        return json_null();
    }
    json_t *groups = json_array();
    for (uint32_t group = 0; group < placement->groups; group++) {
        const struct wbcache_group_nodes *row = wbcache_group_nodes(status, group);
        json_array_append_new(groups,
            json_pack("{s:i, s:o, s:o, s:b}", "group", (int)group, "voters", node_ids_json(row->voters),
                "leaving", node_ids_json(row->leaving), "moving", row->moving));
    }
    return json_pack("{s:i, s:i, s:i, s:b, s:b, s:o}", "replicas", (int)placement->replicas,
        "groups_at_birth", (int)placement->groups_at_birth, "groups_wanted", (int)placement->groups_wanted,
        "splitting", placement->splitting, "paused", placement->paused, "groups", groups);
}

json_t *status_json(const struct wbcache_status *status)
{
    uint32_t count = status_group_count(status);
    uint32_t ready = 0;
    json_t *groups = json_array();
    for (uint32_t group = 0; group < count; group++) {
        struct view leader = status_leader(status, group);
        json_t *g;
        if (leader.group != NULL) {
            size_t node = (size_t)(leader.node - status->nodes);
            g = group_status_json(leader.group, status_replica(status, node, group));
            json_object_set_new(g, "leader_address", json_string(leader.node->client_address));
            if (leader.group->ready) {
                ready++;
            }
        } else {
            g = json_pack("{s:i, s:i, s:b}", "group", (int)group, "leader_id", 0, "ready", 0);
        }
        json_array_append_new(groups, g);
    }
    json_t *nodes = json_array();
    for (size_t i = 0; i < status->n_nodes; i++) {
        json_array_append_new(nodes, node_status_json(status, i));
    }
    json_t *o = json_pack("{s:i, s:i, s:o, s:o}", "group_count", (int)count, "ready_groups", (int)ready,
        "groups", groups, "nodes", nodes);
    json_object_set_new(o, "placement", placement_json(status));
    struct dropped_counts counts = status_dropped(status);
    json_object_set_new(o, "dropped", counts.known ? json_integer((json_int_t)counts.dropped) : json_null());
    json_object_set_new(
        o, "in_doubt", counts.known ? json_integer((json_int_t)counts.in_doubt) : json_null());
    maps_add_to_status_json(status, o);
    json_object_set_new(o, "problems", advice_json(status));
    return o;
}
