/* Builds this node's StatusReply, which wbclient, the metrics and the other nodes read, and supplies the
 * client port's other callbacks. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "node/process/node_internal.h"
#include "node/state/rows/state_rows.h"
#include "node/state/state_recovery.h"
#include "proto/base/clock.h"
#include "proto/cluster/mode.h"
#include "proto/group_counters.h"
#include "proto/maps/map_types.h"
#include "proto/pb.h"
#include "proto/cluster/placement.h"
#include "raft/peer/links.h"

enum { REFUSALS_PERIOD_MS = 10 * 1000 }; /* see StatusReply.recent_refusals */
enum { INCREMENTED_MAX = 8 };            /* of a group; the others appear when these are mended */
enum { REFUSALS_EXAMINED = 100 };        /* of a group's quarantine, for each status */

/* ---- The parts of the status ---- */

uint64_t node_resident_bytes(void)
{
    unsigned long long pages = 0;
    FILE *f = fopen("/proc/self/statm", "re");
    if (f != NULL) {
        if (fscanf(f, "%*s %llu", &pages) != 1) {
            pages = 0;
        }
        fclose(f);
    }
    return pages * (uint64_t)sysconf(_SC_PAGESIZE);
}

/* Complete @info with the counters that group_info cannot know, because a group does not see its replica. */
static void add_replica_counters(
    const struct node_group *g, const struct replica_info *raft, struct group_info *info)
{
    info->leader_id = raft->leader_id;
    info->term = raft->term;
    info->last_index = raft->last_index;
    info->commit_index = raft->commit_index;
    info->contact_age_ms = replica_contact_age_ms(node_group_replica(g));
    /* Use the replica's applied index. The group's can be lower, because the group never sees barriers and
     * configuration changes. */
    info->applied_index = raft->applied_index;
    if (info->dirty_entries == 0) {
        info->flushed_index = raft->applied_index;
    }
}

static bool type_is_numeric(uint32_t oid)
{
    return oid == MAP_TYPE_INT2 || oid == MAP_TYPE_INT4 || oid == MAP_TYPE_INT8 || oid == MAP_TYPE_NUMERIC ||
           oid == MAP_TYPE_FLOAT4 || oid == MAP_TYPE_FLOAT8;
}

/* Report the numeric fields among the bits of @incremented, which has a mask for each of @maps. */
static void fill_incremented(
    const struct maps *maps, const uint64_t *incremented, struct arena *arena, Wbrpc__GroupStatus *out)
{
    out->incremented = arena_alloc(arena, INCREMENTED_MAX * sizeof(Wbrpc__IncrementedField *));
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        const struct map *map = &maps->all[i];
        for (uint32_t k = 0; incremented[i] != 0 && k < map->n_fields; k++) {
            if ((incremented[i] & map->fields[k].bit) != 0 && type_is_numeric(map->fields[k].def->type_oid) &&
                out->n_incremented < INCREMENTED_MAX) {
                Wbrpc__IncrementedField *field = arena_alloc(arena, sizeof *field);
                wbrpc__incremented_field__init(field);
                field->map = map->def->id;
                field->field = map->fields[k].def->name;
                out->incremented[out->n_incremented++] = field;
            }
        }
    }
}

static void fill_incomplete_key(const struct state *s, struct arena *arena, Wbrpc__GroupStatus *out)
{
    if ((s->lost.causes & LOSS_INCOMPLETE) != 0) {
        out->incomplete_key = arena_alloc(arena, SLOW_LOG_KEY_TEXT_BYTES);
        slow_log_encode_key(
            bytes_of(s->lost.incomplete.key, s->lost.incomplete.key_len), out->incomplete_key);
    }
}

static void fill_near_limits(const struct group_info *info, struct arena *arena, Wbrpc__GroupStatus *out)
{
    out->n_near_limits = info->n_near_limits;
    out->near_limits = arena_alloc(arena, NEAR_LIMITS_MAX * sizeof(Wbrpc__NearLimit *));
    for (uint32_t i = 0; i < info->n_near_limits; i++) {
        Wbrpc__NearLimit *near = arena_alloc(arena, sizeof *near);
        wbrpc__near_limit__init(near);
        near->key = arena_alloc(arena, SLOW_LOG_KEY_TEXT_BYTES);
        slow_log_encode_key(info->near_limits[i].key, near->key);
        near->bytes = info->near_limits[i].bytes;
        near->limit = info->near_limits[i].limit;
        near->unit = (char *)(uintptr_t)info->near_limits[i].unit;
        out->near_limits[i] = near;
    }
}

void node_note_moves(struct node *n, uint64_t now_ms)
{
    const struct placement *placement = &n->members.placement;
    for (uint32_t i = 0; i < n->slot_map.groups && i < placement->n_replica_sets; i++) {
        uint64_t version = placement->replica_sets[i].moving ? placement->replica_sets[i].version : 0;
        if (version != n->groups[i].move_version) {
            n->groups[i].move_version = version;
            n->groups[i].move_began_ms = version != 0 ? now_ms : 0;
        }
    }
}

/* NULL: there is no obstacle. */
static const char *split_obstacle_text(enum split_obstacle obstacle)
{
    switch (obstacle) {
    case SPLIT_POSSIBLE:
        break;
    case SPLIT_FLUSH_PAUSED:
        return "its flush is paused";
    case SPLIT_FLUSH_FAILS:
        return "its flush fails";
    case SPLIT_RECOVERING:
        return "it writes again what PostgreSQL has lost";
    case SPLIT_ROWS_LOCKED:
        return "some of its rows are set aside";
    case SPLIT_FLUSH_SLOW:
        return "its flush did not end in time";
    }
    return NULL;
}

static void fill_scaling_status(const struct node_group *g, Wbrpc__GroupStatus *out)
{
    out->has_awaited_group = group_awaits_other(g->group, &out->awaited_group);
    if (g->move_version != 0) {
        out->has_moving_ms = 1;
        out->moving_ms = clock_boot_ms() - g->move_began_ms;
    }
    if (cluster_rules(&g->node->members)->runs_planner && group_leads(g->group)) {
        struct group_report report = {0};
        group_report(g->group, &report);
        out->split_waits_for = (char *)(uintptr_t)split_obstacle_text(report.split_obstacle);
        if (placement_awaits_clients(
                &g->node->members.placement, roster_sees_cross_slot(raft_host_roster(g->node->raft)))) {
            out->split_waits_for =
                (char *)(uintptr_t)"clients ran transactions over several slots in the "
                                   "last ten minutes: repeat `wbclient scale` to name them";
        }
    }
}

static bool quarantine_lacks_discards(const struct state *s)
{
    const struct list *it = s->quarantine.rows.next;
    for (unsigned n = 0; n < REFUSALS_EXAMINED && it != &s->quarantine.rows; n++, it = it->next) {
        const struct state_quarantine *q = list_entry(it, struct state_quarantine, link);
        if (!q->discardable && state_entry_present(q->entry) && state_entry_row(q->entry) != NULL &&
            (strcmp(q->sqlstate, SQLSTATE_ORPHAN) == 0 || strcmp(q->sqlstate, SQLSTATE_DUPLICATE) == 0)) {
            return true;
        }
    }
    return false;
}

static Wbrpc__GroupStatus *pack_group_status(const struct node_group *g, struct arena *arena)
{
    struct replica_info raft;
    struct group_info info;
    replica_info(node_group_replica(g), &raft);
    group_info(g->group, clock_boot_ms(), &info);
    add_replica_counters(g, &raft, &info);
    Wbrpc__GroupStatus *out = arena_alloc(arena, sizeof *out);
    wbrpc__group_status__init(out);
#define SET(field, metric, help)          out->field = info.field;
#define SET_OPTIONAL(field, metric, help) out->has_##field = 1, out->field = info.field;
    GROUP_COUNTERS(SET, SET_OPTIONAL, SET_OPTIONAL)
#undef SET
#undef SET_OPTIONAL
    out->group = g->index;
    out->role = (char *)(uintptr_t)raft.role;
    out->ready = raft.leader_ready && info.claimed;
    out->flush_state = (char *)(uintptr_t)info.flush_state;
    if (info.flush_error[0] != '\0') {
        out->flush_error = (char *)(uintptr_t)info.flush_error;
        out->flush_error_class = (char *)(uintptr_t)info.flush_error_class;
        out->flush_error_sqlstate = (char *)(uintptr_t)info.flush_error_sqlstate;
    }
    if (info.server.started_s != 0) {
        out->server = arena_alloc(arena, SERVER_ID_TEXT_BYTES);
        server_id_text(info.server.id, out->server);
        out->has_server_started_s = 1;
        out->server_started_s = info.server.started_s;
    }
    out->has_lost_causes = info.lost > 0;
    out->lost_causes = state_loss_causes(group_state(g->group));
    out->has_skipped_waits = 1;
    out->skipped_waits = info.skipped_waits;
    out->has_discards_would_help = out->discards_would_help =
        quarantine_lacks_discards(group_state(g->group));
    out->flush_settings =
        client_port_pack_flush_settings(arena, &info.settings, info.paused, info.rows_per_second);
    out->has_recovering = out->has_watched = out->has_level = 1;
    out->recovering = info.recovering;
    out->watched = change_watch_hears_tables(&g->node->host.watch) && g->node->host.watch.triggers.on_entry;
    out->level = group_state(g->group)->level;
    const struct group_comparison *compared = group_comparison(g->group);
    out->has_checked_index = out->has_differs_from = 1;
    out->checked_index = compared->index;
    out->differs_from = compared->digest != compared->leader_digest ? compared->leader_id : 0;
    fill_incremented(group_state(g->group)->maps, info.incremented_fields, arena, out);
    fill_near_limits(&info, arena, out);
    fill_incomplete_key(group_state(g->group), arena, out);
    fill_scaling_status(g, out);
    return out;
}

bool node_cluster_id(const struct node *n, char out[2 * CLUSTER_ID_BYTES + 1])
{
    for (const struct node_group *g = n->groups; g < n->groups + n->slot_map.groups; g++) {
        struct flush_identity id;
        if (node_group_replica(g) != NULL && group_identity(g->group, &id)) {
            bytes_to_hex(bytes_of(id.cluster_id, CLUSTER_ID_BYTES), out);
            return true;
        }
    }
    return false;
}

static void fill_held_groups(const struct node *n, struct arena *arena, Wbrpc__StatusReply *out)
{
    out->groups = arena_alloc(arena, n->slot_map.groups * sizeof(Wbrpc__GroupStatus *));
    for (const struct node_group *g = n->groups; g < n->groups + n->slot_map.groups; g++) {
        if (node_group_replica(g) == NULL) {
            continue;
        }
        out->groups[out->n_groups++] = pack_group_status(g, arena);
    }
    char *id = arena_alloc(arena, 2 * CLUSTER_ID_BYTES + 1);
    out->cluster_id = node_cluster_id(n, id) ? id : NULL;
}

static void fill_roster_status(const struct roster *roster, struct arena *arena, Wbrpc__StatusReply *out)
{
    out->has_disk_low = out->has_database_unreachable = 1;
    out->disk_low = roster->disk_low;
    out->database_unreachable = roster->database.lost_ms != 0;
    out->doubt = roster->doubt[0] != '\0' ? (char *)(uintptr_t)roster->doubt : NULL;
    out->has_level_min = out->has_level_max = out->has_folder_id = out->has_majority_emptied = 1;
    out->level_min = LEVEL_MIN;
    out->level_max = roster->config.level_max;
    out->folder_id = roster->identity.folder_id;
    out->majority_emptied = roster->majority_emptied;
    out->standing = (char *)(uintptr_t)standing_name(roster->identity.standing);
    char *detail = arena_alloc(arena, ROSTER_TEXT_BYTES);
    roster_explain(roster, detail);
    out->standing_detail = detail[0] != '\0' ? detail : NULL;
}

/* Report the newest mappings of all groups. Within one generation a mapping can break or be repaired, and a
 * leader learns that first, so among equal generations a group that this node leads is preferred. */
static void fill_maps_status(const struct node *n, struct arena *arena, Wbrpc__StatusReply *out)
{
    out->schema = n->config->schema;
    out->has_watch = out->has_tables_watched = 1;
    out->watch = n->config->watch;
    const struct change_watch *watch = &n->host.watch;
    out->tables_watched = n->holds_nothing || change_watch_hears_tables(watch);
    out->has_watch_lag_ms = out->has_watch_late_ms = n->config->watch;
    out->watch_lag_ms = change_watch_lag_ms(watch, clock_boot_ms());
    out->watch_late_ms = change_watch_late_ms(watch, clock_boot_ms());
    out->has_old_copies_used = 1;
    out->old_copies_used = n->host.siblings.old_copies_used;
    out->has_old_copy_used_ago_ms = out->old_copies_used > 0;
    out->old_copy_used_ago_ms = clock_boot_ms() - n->host.siblings.old_copy_used_ms;
    out->has_old_triggers = 1;
    out->old_triggers = change_watch_sees_old_triggers(watch);
    const struct maps *newest = NULL;
    for (uint32_t i = 0; i < n->slot_map.groups; i++) {
        const struct maps *maps = group_state(n->groups[i].group)->maps;
        if (maps != NULL &&
            (maps->generation > out->maps_generation ||
                (maps->generation == out->maps_generation && group_leads(n->groups[i].group)))) {
            out->has_maps = out->has_maps_generation = 1;
            out->maps = pb_borrow(maps->encoded);
            out->maps_generation = maps->generation;
            newest = maps;
        }
    }
    node_fill_tables_status(n, newest, arena, out);
}

static void fill_peers_status(const struct node *n, struct arena *arena, Wbrpc__StatusReply *out)
{
    const struct roster *roster = raft_host_roster(n->raft);
    out->n_peers = roster->n_peers;
    out->peers = arena_alloc(arena, (roster->n_peers + 1) * sizeof(Wbrpc__PeerStatus *));
    for (unsigned i = 0; i < roster->n_peers; i++) {
        Wbrpc__PeerStatus *peer = out->peers[i] = arena_alloc(arena, sizeof *peer);
        wbrpc__peer_status__init(peer);
        peer->node_id = roster->peers[i].node_id;
        const struct peer_failure *failure = links_failure(raft_host_links(n->raft), peer->node_id);
        peer->heard = failure == NULL;
        if (failure != NULL && failure->text[0] != '\0') {
            peer->failure = (char *)(uintptr_t)failure->text;
            peer->has_refused = peer->refused = failure->refused;
        }
    }
}

static void add_port_status(
    enum config_port which, struct server_info info, struct arena *arena, Wbrpc__StatusReply *out)
{
    Wbrpc__PortStatus *port = out->ports[out->n_ports++] = arena_alloc(arena, sizeof *port);
    wbrpc__port_status__init(port);
    port->name = (char *)(uintptr_t)config_port_name(which);
    port->connections = info.counts.connections;
    port->full = info.full;
    port->has_few_files = 1;
    port->few_files = info.few_files;
    port->has_full_of_tls = 1;
    port->full_of_tls = info.full_of_tls;
}

static void fill_ports_status(const struct node *n, struct arena *arena, Wbrpc__StatusReply *out)
{
    out->ports = arena_alloc(arena, CONFIG_PORTS * sizeof(Wbrpc__PortStatus *));
    add_port_status(CONFIG_CLIENT, rpc_server_info(n->server), arena, out);
    for (enum redis_listener i = 0; i < REDIS_LISTENERS; i++) {
        if (n->redis.servers[i] != NULL) {
            add_port_status(node_redis_config_port(i), resp_server_info(n->redis.servers[i]), arena, out);
        }
    }
}

/* ---- Refusals and latencies of both ports ---- */

struct outcomes node_client_outcomes(const struct node *n)
{
    struct outcomes outcomes = n->client_port.outcomes;
    outcomes_add_errors(&outcomes, STATUS_OVERLOADED, rpc_server_info(n->server).counts.connections_refused);
    return outcomes;
}

struct outcomes node_redis_outcomes(const struct node *n)
{
    struct outcomes outcomes = *redis_port_outcomes(n->redis.port);
    outcomes_add_errors(&outcomes, STATUS_OVERLOADED, node_redis_totals(n).connections_refused);
    return outcomes;
}

static void fill_outcomes_status(const struct node *n, struct arena *arena, Wbrpc__StatusReply *out)
{
    const struct outcomes client = node_client_outcomes(n), redis = node_redis_outcomes(n);
    out->refusals = arena_alloc(arena, REFUSAL_CAUSES * sizeof(Wbrpc__RefusalCount *));
    for (unsigned i = 0; i < REFUSAL_CAUSES; i++) {
        uint64_t count = client.refusals[i] + redis.refusals[i];
        if (count > 0) {
            Wbrpc__RefusalCount *refusal = arena_alloc(arena, sizeof *refusal);
            wbrpc__refusal_count__init(refusal);
            refusal->cause = (char *)(uintptr_t)status_name(refusal_causes[i]);
            refusal->count = count;
            out->refusals[out->n_refusals++] = refusal;
        }
    }
    out->n_latency_buckets = LATENCY_BUCKETS;
    out->latency_buckets = arena_alloc(arena, LATENCY_BUCKETS * sizeof *out->latency_buckets);
    for (unsigned i = 0; i < LATENCY_BUCKETS; i++) {
        out->latency_buckets[i] = client.keyed.buckets[i] + redis.keyed.buckets[i];
    }
}

/* Return the enum status that @refusals names, which is the index into the arrays of struct node_refusals. */
static int refusal_cause(const Wbrpc__RefusalCount *refusals)
{
    int cause = NODE_REFUSAL_CAUSES - 1;
    while (cause > 0 && strcmp(status_name(cause), refusals->cause) != 0) {
        cause--;
    }
    return cause;
}

/* The count of @refusals without the connections that a full port has refused: those need other advice. */
static uint64_t refused_requests(const struct node *n, const Wbrpc__RefusalCount *refusals)
{
    if (refusal_cause(refusals) != STATUS_OVERLOADED) {
        return refusals->count;
    }
    return refusals->count - rpc_server_info(n->server).counts.connections_refused -
           node_redis_totals(n).connections_refused;
}

/* Set out->recent_refusals to out->refusals, which must be filled in, less the counts of 10 to 20 s ago. */
static void fill_recent_refusals(const struct node *n, struct arena *arena, Wbrpc__StatusReply *out)
{
    out->recent_refusals = arena_alloc(arena, (out->n_refusals + 1) * sizeof(Wbrpc__RefusalCount *));
    for (size_t i = 0; i < out->n_refusals; i++) {
        uint64_t before = n->refusals.older[refusal_cause(out->refusals[i])];
        uint64_t count = refused_requests(n, out->refusals[i]);
        if (count > before) {
            Wbrpc__RefusalCount *recent = arena_alloc(arena, sizeof *recent);
            *recent = *out->refusals[i];
            recent->count = count - before;
            out->recent_refusals[out->n_recent_refusals++] = recent;
        }
    }
}

void node_age_refusals(struct node *n, uint64_t now_ms)
{
    if (now_ms < n->refusals.due_ms || n->server == NULL || n->stopping) {
        return;
    }
    n->refusals.due_ms = now_ms + REFUSALS_PERIOD_MS;
    memcpy(n->refusals.older, n->refusals.newer, sizeof n->refusals.older);
    struct arena arena;
    arena_init(&arena);
    Wbrpc__StatusReply status = WBRPC__STATUS_REPLY__INIT;
    node_fill_cheap_status(n, &arena, &status);
    for (size_t i = 0; i < status.n_refusals; i++) {
        n->refusals.newer[refusal_cause(status.refusals[i])] = refused_requests(n, status.refusals[i]);
    }
    arena_deinit(&arena);
}

/* ---- The whole status ---- */

void node_fill_cheap_status(const struct node *n, struct arena *arena, Wbrpc__StatusReply *out)
{
    out->node_id = n->config->node_id;
    out->version = (char *)(uintptr_t)WB_VERSION;
    out->uptime_ms = clock_boot_ms() - n->started_ms;
    client_port_list_old_clients(&n->client_port, clock_boot_ms(), arena, out);
    client_watch_fill_status(&n->clients, n->slot_map.groups, clock_boot_ms(), arena, out);
    out->has_unprotected = out->has_folder_in_memory = 1;
    out->folder_in_memory = n->folder_in_memory;
    out->unprotected = n->unprotected;
    if (n->reload_error[0] != '\0') {
        out->reload_error = (char *)(uintptr_t)n->reload_error;
    }
    out->connections = rpc_server_info(n->server).counts.connections;
    out->memory_bytes = node_resident_bytes();
    out->requests = rpc_server_info(n->server).counts.requests;
    out->group_count = n->slot_map.groups;
    out->has_cache_bytes = 1;
    out->cache_bytes = node_memory(n);
    out->has_memory_max_bytes = 1;
    out->memory_max_bytes = n->config->limits.memory_max;
    out->has_dirty_bytes_max = out->has_dirty_entries_max = 1;
    out->dirty_bytes_max = n->budgets.dirty_bytes_max;
    out->dirty_entries_max = n->budgets.dirty_entries_max;
    out->has_database_connections = out->has_database_connections_used = 1;
    out->database_connections = n->slots.max;
    out->database_connections_used = n->slots.used;
    node_fill_database_status(n, out);
    fill_roster_status(raft_host_roster(n->raft), arena, out);
    node_fill_tls_status(n, out);
    fill_outcomes_status(n, arena, out);
    hot_sampler_report(&n->client_port.hot, clock_boot_ms(), arena, out);
    hot_sampler_report(redis_port_hot_sampler(n->redis.port), clock_boot_ms(), arena, out);
    out->upgrade = node_pack_upgrade_status(n, arena);
    fill_held_groups(n, arena, out);
    fill_maps_status(n, arena, out);
    node_fill_nodes_status(n, arena, out);
    fill_peers_status(n, arena, out);
    fill_ports_status(n, arena, out);
    fill_recent_refusals(n, arena, out);
}

/* ---- Callbacks of the client port ---- */

static const char *node_leader_address(void *data, uint32_t group)
{
    const struct node *n = data;
    uint64_t leader_id = raft_host_leader(n->raft, group);
    if (leader_id == n->config->node_id) {
        return NULL; /* this node is elected, but not ready yet: the client will ask again */
    }
    const struct cluster_node *leader = cluster_nodes_find(&n->members, leader_id);
    return leader != NULL ? leader->client : NULL;
}

static void node_fill_topology(void *data, struct arena *arena, Wbrpc__TopologyReply *out)
{
    const struct node *n = data;
    const struct placement *placement = &n->members.placement;
    out->group_count = n->slot_map.groups;
    out->has_groups_at_birth = 1;
    out->groups_at_birth = n->slot_map.born;
    out->has_members_version = 1;
    out->members_version = n->members.version;
    out->n_nodes = n->members.n_nodes;
    out->nodes = arena_alloc(arena, n->members.n_nodes * sizeof(Wbrpc__Node *));
    for (unsigned i = 0; i < n->members.n_nodes; i++) {
        Wbrpc__Node *node = arena_alloc(arena, sizeof *node);
        wbrpc__node__init(node);
        node->id = n->members.nodes[i].id;
        node->client_address = (char *)(uintptr_t)n->members.nodes[i].client;
        node->peer_address = (char *)(uintptr_t)n->members.nodes[i].peer;
        out->nodes[i] = node;
    }
    out->n_groups = n->slot_map.groups;
    out->groups = arena_alloc(arena, n->slot_map.groups * sizeof(Wbrpc__GroupLeader *));
    for (uint32_t i = 0; i < n->slot_map.groups; i++) {
        uint64_t leader_id = raft_host_leader(n->raft, i);
        Wbrpc__GroupLeader *leader = arena_alloc(arena, sizeof *leader);
        wbrpc__group_leader__init(leader);
        leader->group = i;
        leader->leader_id = cluster_nodes_find(&n->members, leader_id) != NULL ? leader_id : 0;
        if (i < placement->n_replica_sets) {
            leader->n_holders = placement->replica_sets[i].n_voters;
            leader->holders = (uint32_t *)(uintptr_t)placement->replica_sets[i].nodes;
        } else if (i >= n->slot_map.born) { /* an offshoot that the list has not counted yet */
            const Wbrpc__GroupLeader *origin = out->groups[slot_origin(n->slot_map.born, i)];
            leader->n_holders = origin->n_holders;
            leader->holders = origin->holders;
        }
        out->groups[i] = leader;
    }
}

static void node_fill_status(void *data, struct arena *arena, Wbrpc__StatusReply *out)
{
    const struct node *n = data;
    node_fill_cheap_status(n, arena, out);
    for (size_t i = 0; i < out->n_groups; i++) {
        const struct state *state = group_state(n->groups[out->groups[i]->group].group);
        out->groups[i]->state_hash = state_hash_is_cheap(state) ? state_hash(state) : 0;
    }
}

static void node_set_database_connections(void *data, unsigned connections)
{
    flush_slots_resize(&((struct node *)data)->slots, connections);
}

static void node_on_slow_client_request(void *node, const struct slow_request *request)
{
    struct node *n = node;
    slow_log_add(&n->slow_log, request);
    redis_port_add_slow(n->redis.port, request);
}

const struct client_port_ops node_client_port_ops = {
    .group = node_group_at,
    .leader_address = node_leader_address,
    .set_database_connections = node_set_database_connections,
    .probe_database = node_measure_database_room,
    .use_server = node_use_server,
    .change_nodes = node_change_nodes,
    .recover = node_recover,
    .begin_again = node_begin_again,
    .slow = node_on_slow_client_request,
    .topology = node_fill_topology,
    .status = node_fill_status,
};
