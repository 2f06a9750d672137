/* Connects each group of a node with its surroundings. A group is pure, and acts only through callbacks: this
 * file passes them to the replica, the flusher and the shared loader, passes their events back to the group,
 * and supplies the wall clock. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "node/group/stamp.h"
#include "node/process/node_internal.h"
#include "node/rescue/rescue.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "raft/peer/links.h"

enum { LOAD_TOKEN_BITS = 48 };
/* One mapped collection may take this part of memory_max. */
enum { COLLECTION_DIVISOR = 8 };
/* From these sizes on, a log entry or a batch is announced: see raft_host_announce_work. */
enum { LONG_ENTRY_BYTES = 512 * 1024, LONG_BATCH_BYTES = 8 * 1024 * 1024, LONG_BATCH_ROWS = 16384 };

/* ---- Calls of a group ---- */

struct replica *node_group_replica(const struct node_group *g)
{
    return raft_host_replica(g->node->raft, g->index);
}

struct group *node_group_at(void *node, uint32_t group)
{
    return ((struct node *)node)->groups[group].group;
}

static void node_group_announce_work(void *data)
{
    raft_host_announce_work(((struct node_group *)data)->node->raft);
}

static enum status node_group_propose(void *data, struct bytes entry, bool essential, uint64_t *index)
{
    if (entry.len >= LONG_ENTRY_BYTES) {
        node_group_announce_work(data);
    }
    if (essential) {
        return replica_propose_essential(node_group_replica(data), entry, index);
    }
    return replica_propose(node_group_replica(data), entry, index);
}

static enum status node_group_barrier(void *data, uint64_t token)
{
    return replica_barrier(node_group_replica(data), token);
}

static bool node_group_lease_valid(void *data)
{
    return node_group_replica(data) != NULL && replica_lease_valid(node_group_replica(data));
}

static uint64_t node_group_contact_age_ms(void *data)
{
    struct replica *replica = node_group_replica(data);
    return replica != NULL ? replica_contact_age_ms(replica) : UINT32_MAX;
}

static bool node_group_keeps_up(void *data)
{
    struct replica *replica = node_group_replica(data);
    return replica != NULL && !replica_replaying(replica) && replica_keeps_up(replica);
}

static struct group_log_progress node_group_log_progress(void *data)
{
    const struct node_group *g = data;
    struct replica_info info = {0};
    /* The server is NULL at the end of a stop, when the host is being closed. */
    if (g->node->server != NULL && node_group_replica(g) != NULL) {
        replica_info(node_group_replica(g), &info);
    }
    return (struct group_log_progress){.now_us = clock_boot_ns() / 1000,
        .last_index = info.last_index,
        .stored_index = info.stored_index,
        .commit_index = info.commit_index};
}

static void node_group_random(void *data, void *out, unsigned len)
{
    random_bytes(out, len);
}

static bool node_group_cluster_identity(void *data, struct flush_identity *out)
{
    const struct node_group *g = data;
    return group_identity(g->node->groups[0].group, out);
}

static bool node_group_wants_seed(void *data, const struct group_split *split)
{
    const struct node_group *g = data;
    return roster_wants_seed(
        raft_host_roster(g->node->raft), split->offshoot, split->voters, split->n_voters);
}

static void node_group_seed(
    void *data, const struct group_split *split, uint64_t index, struct buf *snapshot, bool leads)
{
    const struct node_group *g = data;
    struct replica_seed seed = {
        .at.index = index, .n_voters = split->n_voters, .snapshot = *snapshot, .campaigns = leads};
    memcpy(seed.voters, split->voters, sizeof seed.voters);
    buf_init(snapshot);
    roster_seed(raft_host_roster(g->node->raft), split->offshoot, &seed);
}

static void node_group_send_round(void *data, uint64_t node_id, struct bytes message)
{
    struct node *n = ((struct node_group *)data)->node;
    links_send_round(raft_host_links(n->raft), node_id, message);
    if (node_id == 0 || node_id == n->config->node_id) {
        group_host_on_round(&n->host, n->config->node_id, message);
    }
}

static const struct group_report *node_group_leader_report(void *data, uint32_t group)
{
    const struct node_group *g = data;
    return g->node->server != NULL ? roster_leader_report(raft_host_roster(g->node->raft), group) : NULL;
}

static struct last_heard node_group_last_heard(void *data, uint32_t group)
{
    const struct node_group *g = data;
    return g->node->server != NULL ? roster_last_heard(raft_host_roster(g->node->raft), group)
                                   : (struct last_heard){0};
}

/* All groups share one loader. To route each result back, the group's index is put into the upper bits of the
 * request's token; group_token removes it again. */
static uint64_t loader_token(const struct node_group *g, uint64_t token)
{
    CHECK(token >> LOAD_TOKEN_BITS == 0);
    return (uint64_t)g->index << LOAD_TOKEN_BITS | token;
}

static void node_group_load(
    void *data, uint64_t token, const struct flush_identity *id, const struct bytes *keys, uint32_t n)
{
    const struct node_group *g = data;
    pg_loader_ops.load(g->node->loader, loader_token(g, token), id, keys, n);
}

static void node_group_find_expired(void *data, uint64_t token, struct expired_page page)
{
    const struct node_group *g = data;
    pg_loader_ops.find_expired(g->node->loader, loader_token(g, token), page);
}

static void node_group_list(
    void *data, uint64_t token, const struct flush_identity *id, const struct load_range *range)
{
    const struct node_group *g = data;
    pg_loader_ops.list(g->node->loader, loader_token(g, token), id, range);
}

static void node_group_list_keys(
    void *data, uint64_t token, const struct flush_identity *id, struct bytes first, uint32_t rows_max)
{
    const struct node_group *g = data;
    pg_loader_ops.list_keys(g->node->loader, loader_token(g, token), id, first, rows_max);
}

static void node_group_read_changes(void *data, uint64_t token, const struct changes_question *question)
{
    const struct node_group *g = data;
    pg_loader_ops.read_changes(g->node->loader, loader_token(g, token), question);
}

static void node_group_load_table(void *data, uint64_t token, const struct flush_identity *id,
    const struct map *map, const struct bytes *keys, uint32_t n)
{
    const struct node_group *g = data;
    pg_loader_ops.load_table(g->node->loader, loader_token(g, token), id, map, keys, n);
}

static void node_group_find_expired_in_table(
    void *data, uint64_t token, const struct map *map, struct expired_page page)
{
    const struct node_group *g = data;
    pg_loader_ops.find_expired_in_table(g->node->loader, loader_token(g, token), map, page);
}

static void node_group_list_table(void *data, uint64_t token, const struct flush_identity *id,
    const struct map *map, struct bytes after, uint32_t rows_max)
{
    const struct node_group *g = data;
    pg_loader_ops.list_table(g->node->loader, loader_token(g, token), id, map, after, rows_max);
}

static void node_group_load_nodes(void *data, uint64_t token, const struct flush_identity *id,
    const struct map *map, const struct bytes *keys, uint32_t n, struct bytes after, uint32_t rows_max)
{
    const struct node_group *g = data;
    pg_loader_ops.load_members(g->node->loader, loader_token(g, token), id, map, keys, n, after, rows_max);
}

static const struct loader_ops node_group_loader_ops = {.load = node_group_load,
    .find_expired = node_group_find_expired,
    .list = node_group_list,
    .list_keys = node_group_list_keys,
    .read_changes = node_group_read_changes,
    .load_table = node_group_load_table,
    .find_expired_in_table = node_group_find_expired_in_table,
    .list_table = node_group_list_table,
    .load_members = node_group_load_nodes};

static uint64_t group_token(uint64_t token)
{
    return token & ((UINT64_C(1) << LOAD_TOKEN_BITS) - 1);
}

static void node_on_loaded(void *data, uint64_t token, const struct load_result *result)
{
    const struct node *n = data;
    group_loader_events.loaded(n->groups[token >> LOAD_TOKEN_BITS].group, group_token(token), result);
}

static void node_on_load_failed(void *data, uint64_t token, const struct flush_error *error)
{
    struct node *n = data;
    if (error->class != FLUSH_ERROR_ROW) {
        n->probe.wanted = true;
    }
    group_loader_events.load_failed(n->groups[token >> LOAD_TOKEN_BITS].group, group_token(token), error);
}

static void node_on_expired_found(void *data, uint64_t token, const struct bytes *keys, uint32_t n)
{
    const struct node *node = data;
    group_loader_events.expired_found(
        node->groups[token >> LOAD_TOKEN_BITS].group, group_token(token), keys, n);
}

static void node_on_changes_notified(void *data)
{
    change_watch_ask_soon(&((struct node *)data)->host.watch);
}

static const struct loader_events node_loader_events = {.changes_notified = node_on_changes_notified,
    .loaded = node_on_loaded,
    .load_failed = node_on_load_failed,
    .expired_found = node_on_expired_found};

/* ---- The groups' wall clock ---- */

/* The shortest time between two warnings that the local clock is off. */
enum { CLOCK_EVENT_MS = 10 * 60 * 1000 };

/* Log when the clock of most nodes, which now shows @wall_ms, has been set. */
static void node_log_clock_step(struct node *n, uint64_t now_ms, uint64_t wall_ms)
{
    int64_t step_ms = (int64_t)(wall_ms - now_ms - n->wall_offset_ms);
    if (n->wall_offset_ms != 0 && (step_ms > STAMP_STEP_MS || step_ms < -STAMP_STEP_MS)) {
        log_warn(n->logger, "clock-stepped", "step_ms=%" PRId64 " detail=\"%s\"", step_ms,
            step_ms > 0
                ? "most clocks were set forward, and keys expire by the new time"
                : "most clocks were set back; the groups' time runs slower until they have caught up");
    }
    n->wall_offset_ms = wall_ms - now_ms;
}

uint64_t node_wall_ms(struct node *n)
{
    const struct cluster_clock *clock = &raft_host_roster(n->raft)->clock;
    uint64_t now_ms = clock_boot_ms(), own_ms = clock_wall_ms();
    uint64_t wall_ms = cluster_clock_wall_ms(clock, own_ms, now_ms);
    if (clock->n_peers != n->clocks_known) {
        /* Let the groups' timestamps jump ahead when another peer's clock becomes known. With only two clocks
         * the earlier one was used, and it may have been the wrong one. */
        n->clocks_known = clock->n_peers;
        for (uint32_t i = 0; i < n->slot_map.groups; i++) {
            group_advance_clock(n->groups[i].group, now_ms, wall_ms);
        }
        n->wall_offset_ms = 0;
    }
    if (wall_ms != 0) {
        node_log_clock_step(n, now_ms, wall_ms);
    }
    if (wall_ms != 0 && wall_ms != own_ms && now_ms >= n->clock_event_ms) {
        n->clock_event_ms = now_ms + CLOCK_EVENT_MS;
        log_warn(n->logger, "clock-off",
            "offset_ms=%" PRId64 " peers=%u detail=\"this node's clock differs from its peers', and is not "
            "used: check the nodes' clocks\"",
            (int64_t)(own_ms - wall_ms), clock->n_peers);
    }
    return wall_ms;
}

/* When this node becomes the leader of @g, advance the group's log timestamps to the cluster's wall clock.
 * They may have stood still while the group had no leader. */
static void node_set_leader_clock(const struct node_group *g)
{
    uint64_t wall_ms = node_wall_ms(g->node), now_ms = clock_boot_ms();
    struct group_info info;
    group_advance_clock(g->group, now_ms, wall_ms);
    group_info(g->group, now_ms, &info);
    if (info.clock_ahead_ms > 0) {
        log_warn(g->node->logger, "clock-off",
            "group=%" PRIu32 " offset_ms=%" PRId64
            " detail=\"the nodes' clocks are behind the group's time stamps: check the nodes' clocks\"",
            g->index, -(int64_t)info.clock_ahead_ms);
    }
}

/* ---- Events of a replica ---- */

static void node_group_on_apply(void *data, uint64_t index, struct bytes entry)
{
    const struct node_group *g = data;
    bool replayed = g->node->replaying || index <= g->replay_until;
    if (entry.len >= LONG_ENTRY_BYTES && !replayed) {
        node_group_announce_work(data);
        node_note_long_entry(g->node, entry.len);
    }
    group_on_apply(g->group, index, entry, replayed ? 0 : clock_boot_ms());
    const struct state *s = group_state(g->group);
    if (s->lost.incomplete.index == index && !replayed) {
        node_log_incomplete(g);
    }
    const struct state_batch *begun = s->flush.newest_batch == index ? state_batch_find(s, index) : NULL;
    if (begun != NULL && (begun->bytes >= LONG_BATCH_BYTES || begun->rows >= LONG_BATCH_ROWS) && !replayed) {
        node_group_announce_work(data);
    }
    roster_reach_level(raft_host_roster(g->node->raft), group_state(g->group)->level);
    roster_note_groups(raft_host_roster(g->node->raft), group_groups_known(g->group));
}

static bool node_group_may_apply(void *data, struct bytes entry)
{
    return group_may_apply(((struct node_group *)data)->group, entry);
}

static void node_group_on_snapshot(void *data, struct buf *out)
{
    struct node_group *g = data;
    group_begin_snapshot(g->group, &g->snapshot, out);
}

static bool node_group_step_snapshot(void *data, uint64_t work)
{
    return snapshot_writer_step(&((struct node_group *)data)->snapshot, work);
}

static void node_group_fill_snapshot(void *data)
{
    snapshot_writer_fill(&((struct node_group *)data)->snapshot);
}

static void node_group_release_snapshot(void *data)
{
    snapshot_writer_deinit(&((struct node_group *)data)->snapshot);
}

static bool node_group_step_restore(void *data, struct bytes snapshot, uint64_t work)
{
    return group_prepare_restore(((struct node_group *)data)->group, snapshot, work);
}

static enum status node_group_on_restore(void *data, struct bytes snapshot)
{
    const struct node_group *g = data;
    roster_reach_level(raft_host_roster(g->node->raft), state_snapshot_level(snapshot));
    enum status status = group_on_restore(g->group, snapshot);
    roster_note_groups(raft_host_roster(g->node->raft), group_groups_known(g->group));
    return status;
}

static void node_group_on_leader_ready(void *data, uint64_t term)
{
    const struct node_group *g = data;
    node_set_leader_clock(g);
    group_on_leader_ready(g->group, term, clock_boot_ms());
    change_watch_on_leader_ready(&g->node->host.watch, g->index);
}

static void node_group_on_leader_ended(void *data)
{
    group_on_leader_ended(((const struct node_group *)data)->group);
}

static void node_group_on_barrier_done(void *data, uint64_t token)
{
    group_on_barrier(((const struct node_group *)data)->group, token);
}

static uint64_t node_group_on_prepare_transfer(void *data, uint64_t node_id)
{
    return group_prepare_transfer(((const struct node_group *)data)->group, node_id);
}

static uint64_t node_group_prepared_index(void *data)
{
    return group_prepared_index(((const struct node_group *)data)->group);
}

static bool node_group_finish_requests(void *data, bool give_up)
{
    return group_finish_requests(((const struct node_group *)data)->group, give_up);
}

static void node_group_report(void *data, struct group_report *out)
{
    group_report(((const struct node_group *)data)->group, out);
}

const struct replica_ops node_group_replica_ops = {
    .report = node_group_report,
    .prepare_transfer = node_group_on_prepare_transfer,
    .prepared_index = node_group_prepared_index,
    .finish_requests = node_group_finish_requests,
    .apply = node_group_on_apply,
    .snapshot = node_group_on_snapshot,
    .snapshot_step = node_group_step_snapshot,
    .may_apply = node_group_may_apply,
    .snapshot_fill = node_group_fill_snapshot,
    .snapshot_release = node_group_release_snapshot,
    .snapshot_is_intact = state_snapshot_is_intact,
    .restore_step = node_group_step_restore,
    .restore = node_group_on_restore,
    .leader_ready = node_group_on_leader_ready,
    .leader_ended = node_group_on_leader_ended,
    .barrier_done = node_group_on_barrier_done,
};

/* ---- Creating the groups ---- */

struct pg_limits node_database_limits(const struct config *config)
{
    return (struct pg_limits){
        .connect_timeout_ms = config->flush.connect_timeout_ms,
        .lock_timeout_ms = config->flush.lock_timeout_ms,
        .statement_timeout_ms = config->flush.statement_timeout_ms,
        .flush_connections = config->n_nodes * config->flush.connections,
    };
}

static struct flush_settings config_flush_settings(const struct config *config)
{
    return (struct flush_settings){
        .age_ms = config->flush.age_ms,
        .age_max_ms = config->flush.age_max_ms,
        .few_rows = FLUSH_FEW_ROWS,
        .batch_rows = config->flush.batch_rows,
        .batch_bytes = config->flush.batch_bytes,
        .in_flight = config->flush.in_flight,
        .retry_min_ms = config->flush.retry_min_ms,
        .retry_max_ms = config->flush.retry_max_ms,
        .note_ms = config->flush.note_ms,
    };
}

static void node_on_group_turned(void *data, uint32_t group, uint64_t now_ms)
{
    struct node *n = data;
    node_follow_level(&n->groups[group]);
    node_log_events(&n->groups[group], now_ms);
}

static struct group_config node_group_config(const struct config *config, uint32_t i, bool adopt)
{
    struct group_config group = {
        .group = i,
        .group_count = config->groups,
        .node_id = config->node_id,
        .adopt = adopt,
        .quorum_reads = config->quorum_reads,
        .flush = config_flush_settings(config),
        .table_batch_rows = config->flush.table_batch_rows,
        .dirty_bytes_max = config->limits.dirty_bytes,
        .collection_bytes_max = config->limits.memory_max / COLLECTION_DIVISOR,
        .dirty_entries_max = config->limits.dirty_entries,
        .transaction_bytes_max = config->bounds.request_bytes,
        .filler_bytes = config->bounds.log_entry_bytes,
        .retention_ms = (uint64_t)config->flush.retention_s * 1000,
        .retention_bytes = config->flush.retention_s == 0 ? 0 : config->flush.retention_bytes,
        .quarantine_retry_min_ms = config->flush.quarantine_retry_min_ms,
        .quarantine_retry_max_ms = config->flush.quarantine_retry_max_ms,
        .sessions_max = config->limits.sessions,
        .session_bytes_max = config->limits.session_bytes,
        .write_id_ms = config->limits.write_id_s * UINT64_C(1000),
        .write_id_bytes = config->limits.write_id_bytes,
        .expiry_sweep_ms = config->flush.expiry_sweep_ms,
        .genesis_level = LEVEL_OF_GENESIS,
        .gather_ms = config->raft.gather_ms,
        .state_check_ms = config->raft.state_check_ms,
    };
    random_bytes(&group.hash_seed, sizeof group.hash_seed);
    random_bytes(&group.random_seed, sizeof group.random_seed);
    return group;
}

static struct pg_flusher_config node_flusher_config(
    const struct config *config, uint32_t i, struct flush_slots *slots, const struct logger *logger)
{
    return (struct pg_flusher_config){
        .dsn = config->database,
        .schema = config->schema,
        .node_id = config->node_id,
        .group = i,
        .limits = node_database_limits(config),
        .slots = slots,
        .logger = logger,
    };
}

int node_rescue(const struct config *config, char *const *folders, unsigned n_folders, bool dry_run,
    struct server_id use_server)
{
    return rescue_run(&(struct rescue_config){.folders = n_folders > 0 ? folders : &config->data_dir,
        .n_folders = n_folders > 0 ? n_folders : 1,
        .dry_run = dry_run,
        .use_server = use_server,
        .group = node_group_config(config, 0, false),
        .flusher = node_flusher_config(config, 0, NULL, NULL),
        .connections = config->flush.connections});
}

/* A filter that is larger than its keys need makes fewer mistakes. While a filter is built, there are two. */
static void configure_key_filter(const struct config *config, struct group_config *group)
{
    enum { SMALLEST_BYTES = 2000000, SMALLEST_DIVISOR = 64, LARGEST_DIVISOR = 8 };
    uint64_t smallest = config->limits.memory_max / SMALLEST_DIVISOR;
    uint64_t largest = config->limits.memory_max / LARGEST_DIVISOR;
    group->sole_writer = config->sole_writer;
    group->key_filter_bytes_min = smallest < SMALLEST_BYTES ? smallest : SMALLEST_BYTES;
    group->key_filter_bytes_max = largest < BLOOM_BYTES_MAX ? largest : BLOOM_BYTES_MAX;
}

static void node_create_group(struct node *n, uint32_t i)
{
    struct node_group *g = &n->groups[i];
    g->node = n;
    g->index = i;
    struct group_config group = node_group_config(n->config, i, n->adopt);
    group.new_cluster_id = n->new_cluster_id;
    configure_key_filter(n->config, &group);
    struct pg_flusher_config flusher = node_flusher_config(n->config, i, &n->slots, n->logger);
    flusher.site = &n->site;
    flusher.servers = node_servers(n);
    struct group_env env = {
        .data = g,
        .propose = node_group_propose,
        .barrier = node_group_barrier,
        .lease_valid = node_group_lease_valid,
        .contact_age_ms = node_group_contact_age_ms,
        .announce_work = node_group_announce_work,
        .keeps_up = node_group_keeps_up,
        .log_progress = node_group_log_progress,
        .random = node_group_random,
        .group0_identity = node_group_cluster_identity,
        .wants_seed = node_group_wants_seed,
        .seed = node_group_seed,
        .leader_report = node_group_leader_report,
        .last_heard = node_group_last_heard,
        .send_round = node_group_send_round,
        .flusher = &pg_flusher_ops,
        .loader = &node_group_loader_ops,
        .loader_data = g,
    };
    /* The group and its flusher point to each other, so group_set_flusher is called once both exist. */
    g->group = group_create(&group, &env);
    g->flusher =
        pg_flusher_create(n->loop, &flusher, group_flusher_events(), group_flusher_events_data(g->group));
    CHECK(g->flusher != NULL); /* pg_loader_create has accepted the same schema name */
    group_set_flusher(g->group, g->flusher);
    group_host_add(&n->host, g->group);
    group_set_held(g->group, false);
}

/* The part of one group in a budget that the configuration has set to @each for each of the groups at birth.
 * A node with more groups than that may use up to @usual_total for all of them. */
static uint64_t share_of_budget(const struct node *n, uint32_t held, uint64_t each, uint64_t usual_total)
{
    uint64_t total = each * n->slot_map.born;
    if (held > n->slot_map.born && usual_total > total) {
        total = usual_total < each * held ? usual_total : each * held;
    }
    return (total + held - 1) / held;
}

void node_share_budgets(struct node *n)
{
    const struct placement *p = &n->members.placement;
    uint32_t most = 0;
    for (unsigned i = 0; i < n->members.n_nodes; i++) {
        uint32_t held = 0;
        for (uint32_t g = 0; g < p->n_replica_sets; g++) {
            if (replica_set_names(&p->replica_sets[g], n->members.nodes[i].id)) {
                held++;
            }
        }
        most = held > most ? held : most;
    }
    if (most == 0) {
        return;
    }
    /* The usual totals are those of config_derive_limits. */
    uint64_t memory = n->config->limits.memory_max;
    struct group_config budgets = node_group_config(n->config, 0, false);
    budgets.dirty_bytes_max = share_of_budget(n, most, budgets.dirty_bytes_max, memory / 2);
    budgets.dirty_entries_max = share_of_budget(n, most, budgets.dirty_entries_max, memory / 1024);
    budgets.session_bytes_max = share_of_budget(n, most, budgets.session_bytes_max, memory / 16);
    budgets.write_id_bytes = share_of_budget(n, most, budgets.write_id_bytes, memory / 16);
    budgets.retention_bytes = share_of_budget(n, most, budgets.retention_bytes, memory / 32);
    n->budgets = budgets;
    for (uint32_t i = 0; i < n->slot_map.groups; i++) {
        group_set_budgets(n->groups[i].group, &budgets);
    }
    uint64_t log_bytes = config_log_budget(memory, most);
    raft_host_set_log_bytes(n->raft, share_of_budget(n, most, n->config->raft.snapshot_log_bytes, log_bytes));
}

void node_grow_groups(struct node *n, uint32_t groups)
{
    if (n->slot_map.groups >= groups) {
        return;
    }
    while (n->slot_map.groups < groups) {
        node_create_group(n, n->slot_map.groups++);
    }
    node_share_budgets(n);
}

void *node_on_replica_opens(void *node, uint32_t group)
{
    struct node *n = node;
    node_grow_groups(n, group + 1);
    group_set_held(n->groups[group].group, true);
    return &n->groups[group];
}

void node_on_replica_dropped(void *node, uint32_t group)
{
    struct node_group *g = &((struct node *)node)->groups[group];
    group_set_held(g->group, false);
    g->replay_until = 0;
}

bool node_create_groups(struct node *n)
{
    const struct config *config = n->config;
    node_keep_small_heap(config);
    pg_site_init(&n->site, config->database);
    struct pg_loader_config loader = {
        .dsn = config->database,
        .site = &n->site,
        .schema = config->schema,
        .node_id = config->node_id,
        .group_count = config->groups,
        .size = &n->database_size,
        .servers = node_servers(n),
        .limits = node_database_limits(config),
        .backoff_min_ms = config->flush.retry_min_ms,
        .backoff_max_ms = config->flush.retry_max_ms,
        .logger = n->logger,
        .watch = {.watches = config->watch, .entry_trigger_optional = config->sole_writer},
    };
    n->loader = pg_loader_create(n->loop, &loader, &node_loader_events, n);
    if (n->loader == NULL) {
        return false;
    }
    flush_slots_init(&n->slots, config->flush.connections);
    group_host_init(&n->host, node_on_group_turned, n);
    n->host.siblings.young_ids = &n->site.young_ids;
    n->site.tables = &n->host.siblings.tables;
    n->host.watch.mode = config->watch ? WATCH_CHANGES : WATCH_UPGRADE;
    n->groups = xcalloc(LIMIT_GROUPS, sizeof *n->groups);
    n->budgets = node_group_config(config, 0, false);
    node_grow_groups(n, config->groups);
    return true;
}
