/* A simulated node, as node/process/node.c is in the product. Its loop turns some time after an event, so
 * that several events are handled in one turn, as under load. */
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/sim_cases.h"
#include "cluster-tests/sim/tables/sim_tables.h"
#include "cluster-tests/sim/tables/table_watch.h"
#include "cluster-tests/sim/workloads/sim_filter.h"
#include "cluster-tests/sim/workloads/sim_large.h"
#include "cluster-tests/sim/workloads/sim_recover.h"
#include "cluster-tests/sim/workloads/sim_relay.h"
#include "cluster-tests/sim/workloads/sim_scale.h"
#include "node/group/group_private.h"
#include "node/state/snapshots/snapshot_format.h"
#include "node/state/test/state_check.h"
#include "proto/base/arena.h"
#include "proto/base/check.h"
#include "proto/log_entry.h"

enum {
    TURN_DELAY_MAX_US = 400,
    WAKE_MIN_US = 50,
    EVICT_CALLS_MAX = 8,
    CONTACT_SLACK_MS = 2,
    CHECK_EVERY = 16, /* entries: the invariants cost a pass over everything */
};

uint64_t sim_node_now_ms(const struct sim_node *n)
{
    return n->sim->clock.now_us / 1000 + n->boot_offset_ms;
}

bool sim_node_runs(const struct sim_node *n)
{
    return n->alive && !n->crashing && !n->exited;
}

uint64_t sim_wall_ms(const struct sim *sim, int64_t offset_ms)
{
    return fake_db_true_us(&sim->clock) / 1000 + (uint64_t)offset_ms;
}

/* The wall clock of most nodes, as in node/process/node_group.c. */
static uint64_t node_wall_ms(struct sim_node *n)
{
    const struct cluster_clock *clock = &n->roster.clock;
    uint64_t now_ms = sim_node_now_ms(n);
    uint64_t wall_ms = cluster_clock_wall_ms(clock, sim_wall_ms(n->sim, n->wall_offset_ms), now_ms);
    for (uint32_t g = 0; clock->n_peers != n->clocks_known && g < n->n_groups; g++) {
        group_advance_clock(n->replicas[g].group, now_ms, wall_ms);
    }
    n->clocks_known = clock->n_peers;
    return wall_ms;
}

static uint64_t node_group_now_ms(void *data)
{
    return sim_node_now_ms(data);
}

/* ---- The environment of a group ---- */

static enum status env_propose(void *data, struct bytes entry, bool essential, uint64_t *index)
{
    struct sim_replica *s = data;
    if (!essential && sim_faults_log_is_full(s->node->sim)) {
        return STATUS_NO_SPACE;
    }
    enum status status = essential ? replica_propose_essential(&s->replica, entry, index)
                                   : replica_propose(&s->replica, entry, index);
    if (status == STATUS_OK) {
        sim_large_proposed(s, *index);
    }
    return status;
}

static enum status env_barrier(void *data, uint64_t token)
{
    struct sim_replica *s = data;
    return replica_barrier(&s->replica, token);
}

/* Check the age of the last contact with a leader: something must have arrived since. (libraft also
 * restarts the timer behind it while it waits for its disk.) */
static uint64_t env_contact_age_ms(void *data)
{
    struct sim_replica *s = data;
    struct sim *sim = s->node->sim;
    if (!s->held) {
        return UINT32_MAX;
    }
    if (s->closed) {
        return 0; /* it has crashed: nobody gets the answer */
    }
    uint64_t age_ms = replica_contact_age_ms(&s->replica), now_us = sim->clock.now_us;
    uint64_t heard_us = s->io.heard_us > s->led_us ? s->io.heard_us : s->led_us;
    if (list_empty(&s->io.operations) && now_us - heard_us > (age_ms + CONTACT_SLACK_MS) * 1000) {
        sim_history_fail(&sim->history,
            "node %u group %u says that it heard from its leader %llu ms ago, but nothing has reached it for "
            "%llu ms",
            s->node->index, s->index, (unsigned long long)age_ms,
            (unsigned long long)(now_us - heard_us) / 1000);
    }
    return age_ms;
}

static struct group_log_progress env_log_progress(void *data)
{
    struct sim_replica *s = data;
    struct replica_info info = {0};
    if (!s->node->crashing && s->held) {
        replica_info(&s->replica, &info);
    }
    return (struct group_log_progress){.now_us = s->node->sim->clock.now_us + 1000 * s->node->boot_offset_ms,
        .last_index = info.last_index,
        .stored_index = info.stored_index,
        .commit_index = info.commit_index};
}

static bool env_keeps_up(void *data)
{
    struct sim_replica *s = data;
    return !s->node->crashing && s->held && !replica_replaying(&s->replica) && replica_keeps_up(&s->replica);
}

static bool env_lease_valid(void *data)
{
    struct sim_replica *s = data;
    return s->node->sim->config->node_defect == SIM_NO_LEASE || (s->held && replica_lease_valid(&s->replica));
}

static void env_random(void *data, void *out, unsigned len)
{
    struct sim_replica *s = data;
    uint8_t *bytes = out;
    for (unsigned i = 0; i < len; i++) {
        bytes[i] = (uint8_t)sim_random(&s->node->sim->clock, 256);
    }
}

static bool env_group0_identity(void *data, struct flush_identity *out)
{
    struct sim_replica *s = data;
    return group_identity(s->node->replicas[0].group, out);
}

static bool env_wants_seed(void *data, const struct group_split *split)
{
    struct sim_replica *s = data;
    return roster_wants_seed(&s->node->roster, split->child, split->voters, split->n_voters);
}

static void env_seed(
    void *data, const struct group_split *split, uint64_t index, struct buf *snapshot, bool leads)
{
    struct sim_replica *s = data;
    struct replica_seed seed = {
        .at.index = index, .n_voters = split->n_voters, .snapshot = *snapshot, .campaigns = leads};
    memcpy(seed.voters, split->voters, sizeof seed.voters);
    *snapshot = (struct buf){0};
    roster_seed(&s->node->roster, split->child, &seed);
    sim_scale_seeded(s, split->child);
}

static const struct group_report *env_leader_report(void *data, uint32_t group)
{
    struct sim_replica *s = data;
    return roster_leader_report(&s->node->roster, group);
}

static struct last_heard env_last_heard(void *data, uint32_t group)
{
    struct sim_replica *s = data;
    return roster_last_heard(&s->node->roster, group);
}

/* ---- Events of a replica ---- */

/* Trace the entries of the flush, which explain most failures. */
static void trace_entry(const struct sim_replica *s, uint64_t index, const Wblog__Entry *entry)
{
    struct sim *sim = s->node->sim;
    const struct state *state = group_state(s->group);
    const char *what = NULL;
    uint64_t batch = 0;
    switch (entry->command_case) {
    case WBLOG__ENTRY__COMMAND_FLUSH_BEGIN:
        what = entry->flush_begin->n_quarantined > 0 ? "RETRY" : "BEGIN";
        batch = index;
        break;
    case WBLOG__ENTRY__COMMAND_FLUSHED:
        what = "FLUSHED";
        batch = entry->flushed->batch;
        break;
    case WBLOG__ENTRY__COMMAND_FLUSH_ABORT:
        what = "ABORT";
        batch = entry->flush_abort->from_batch;
        break;
    case WBLOG__ENTRY__COMMAND_QUARANTINE:
        what = "QUARANTINE";
        batch = entry->quarantine->batch;
        break;
    case WBLOG__ENTRY__COMMAND_SET_ASIDE:
        what = "SET ASIDE";
        batch = entry->set_aside->batch;
        break;
    case WBLOG__ENTRY__COMMAND_REWIND:
        what = "REWIND";
        batch = entry->rewind->last_batch;
        break;
    default:
        break;
    }
    if (what != NULL) {
        sim_trace(sim,
            "group %u: at %llu %s %llu; last %llu, F %llu, %llu queued, %u in flight, %llu in quarantine, "
            "%llu aside, %llu lost",
            s->index, (unsigned long long)index, what, (unsigned long long)batch,
            (unsigned long long)state->flush.last_batch, (unsigned long long)state_flushed_index(state),
            (unsigned long long)state->flush.queued, state->flush.batch_count,
            (unsigned long long)state->quarantine.n, (unsigned long long)state->aside.n,
            (unsigned long long)state->lost.rows);
    }
}

static void on_first_apply(const struct sim_replica *s, uint64_t index, struct bytes raw)
{
    struct arena arena;
    Wblog__Entry *entry;
    arena_init(&arena);
    CHECK(log_entry_decode(raw, &arena, &entry) == STATUS_OK);
    trace_entry(s, index, entry);
    sim_level_check_entry(s, index, entry);
    sim_tables_applied(s, entry);
    sim_faults_applied(s, entry);
    sim_large_applied(s, entry);
    s->node->sim->writes_logged +=
        entry->command_case == WBLOG__ENTRY__COMMAND_WRITES ? entry->writes->n_writes : 0;
    sim_members_applied(s);
    if (group_groups_known(s->group) > s->node->sim->n_groups) {
        sim_scale_split(s);
        sim_relay_split(s);
    }
    arena_deinit(&arena);
}

static void on_apply(void *data, uint64_t index, struct bytes entry)
{
    struct sim_replica *s = data;
    struct sim *sim = s->node->sim;
    if (s->node->exited) {
        return;
    }
    if (sim_recover_has_begun(sim)) {
        sim_recover_apply(s, index, entry);
        return;
    }
    if (index > sim->history.groups[s->index].newest) {
        sim_tables_applying(s, index, entry);
        sim_large_applying(s, index, entry);
    }
    group_on_apply(s->group, index, entry, s->starting ? 0 : sim_node_now_ms(s->node));
    if (sim_defect_base_was_missing()) {
        sim_history_fail(&sim->history, "node %u group %u: a change at %llu lacks its base", s->node->index,
            s->index, (unsigned long long)index);
    }
    if (index > sim->history.groups[s->index].newest) {
        on_first_apply(s, index, entry);
    }
    roster_note_groups(&s->node->roster, group_groups_known(s->group));
    roster_reach_level(&s->node->roster, group_state(s->group)->level);
    sim_level_check_replica(s);
    sim_history_applied(&sim->history, s->index, index, entry, group_state(s->group));
    if (index % CHECK_EVERY == 0 && !sim->history.failed) {
        state_check_invariants(group_state(s->group));
        sessions_check(&group_state(s->group)->sessions);
    }
    uint32_t in_flight = group_state(s->group)->flush.batch_count;
    sim->result->deep_pipelines += in_flight > 1;
    if (sim->config->changing_age && !group_state(s->group)->control.has_age_ms) {
        struct group_info info;
        group_info(s->group, sim_node_now_ms(s->node), &info);
        sim->result->ages_raised += info.settings.age_ms > sim->group_config.flush.age_ms;
    }
}

static void on_snapshot(void *data, struct buf *out)
{
    struct sim_replica *s = data;
    /* libraft gives the snapshot its commit index. */
    uint64_t applied = group_state(s->group)->applied_index, commit = raft_commit_index(&s->replica.raft);
    if (applied > commit) {
        sim_history_fail(&s->node->sim->history,
            "node %u group %u: a snapshot of index %llu is taken of the state at %llu", s->node->index,
            s->index, (unsigned long long)commit, (unsigned long long)applied);
    }
    if (s->replica.ops->snapshot_step == NULL) {
        state_snapshot(group_state(s->group), out);
        return;
    }
    s->snapshot_hash = state_hash(group_state(s->group));
    group_begin_snapshot(s->group, &s->snapshot, out);
}

static void on_snapshot_release(void *data)
{
    snapshot_writer_deinit(&((struct sim_replica *)data)->snapshot);
}

static bool on_snapshot_step(void *data, uint64_t work)
{
    struct sim_replica *s = data;
    if (!snapshot_writer_step(&s->snapshot, work)) {
        return false;
    }
    snapshot_writer_fill(&s->snapshot);
    if (load_le64(s->snapshot.out->data + HASH_AT) != s->snapshot_hash) {
        sim_history_fail(&s->node->sim->history, "node %u group %u: a snapshot differs from its state",
            s->node->index, s->index);
    }
    on_snapshot_release(s);
    return true;
}

static bool on_may_apply(void *data, struct bytes entry)
{
    return group_may_apply(((struct sim_replica *)data)->group, entry);
}

static bool on_restore_step(void *data, struct bytes snapshot, uint64_t work)
{
    return group_prepare_restore(((struct sim_replica *)data)->group, snapshot, work);
}

static enum status on_restore(void *data, struct bytes snapshot)
{
    struct sim_replica *s = data;
    struct sim *sim = s->node->sim;
    if (s->node->exited || !roster_reach_level(&s->node->roster, state_snapshot_level(snapshot))) {
        return STATUS_OK;
    }
    enum status status = group_on_restore(s->group, snapshot);
    sim_level_check_replica(s);
    if (status == STATUS_OK) {
        roster_note_groups(&s->node->roster, group_groups_known(s->group));
        sim->result->snapshots_installed += !s->starting;
        sim_trace(sim, "node %u group %u: restored to %llu", s->node->index, s->index,
            (unsigned long long)group_state(s->group)->applied_index);
        if (!sim_recover_has_begun(sim)) {
            sim_history_restored(&sim->history, s->index, group_state(s->group));
        }
    } else {
        sim_history_fail(
            &sim->history, "node %u group %u: a snapshot cannot be restored", s->node->index, s->index);
    }
    return status;
}

static void on_leader_ready(void *data, uint64_t term)
{
    struct sim_replica *s = data;
    struct sim *sim = s->node->sim;
    sim->result->leaderships++;
    s->ready_term = term;
    sim_trace(
        sim, "node %u group %u: leadership of term %llu", s->node->index, s->index, (unsigned long long)term);
    group_advance_clock(s->group, sim_node_now_ms(s->node), node_wall_ms(s->node));
    group_on_leader_ready(s->group, term, sim_node_now_ms(s->node));
    change_watch_on_leader_ready(&s->node->host.watch, s->index);
    sim_cases_leader_ready(s);
    sim_tables_leader_ready(s);
}

static void on_leader_ended(void *data)
{
    struct sim_replica *s = data;
    s->ready_term = 0;
    sim_trace(s->node->sim, "node %u group %u: leadership ends", s->node->index, s->index);
    group_on_leader_ended(s->group);
}

static void on_barrier_done(void *data, uint64_t token)
{
    struct sim_replica *s = data;
    group_on_barrier(s->group, token);
}

static bool on_finish_requests(void *data, bool give_up)
{
    return group_finish_requests(((struct sim_replica *)data)->group, give_up);
}

static void on_report(void *data, struct group_report *out)
{
    group_report(((struct sim_replica *)data)->group, out);
}

static const struct replica_ops node_group_ops = {
    .apply = on_apply,
    .snapshot = on_snapshot,
    .restore = on_restore,
    .leader_ready = on_leader_ready,
    .leader_ended = on_leader_ended,
    .barrier_done = on_barrier_done,
    .finish_requests = on_finish_requests,
    .report = on_report,
};

static const struct replica_ops node_group_ops_in_steps = {
    .apply = on_apply,
    .snapshot = on_snapshot,
    .snapshot_step = on_snapshot_step,
    .may_apply = on_may_apply,
    .snapshot_release = on_snapshot_release,
    .restore_step = on_restore_step,
    .restore = on_restore,
    .leader_ready = on_leader_ready,
    .leader_ended = on_leader_ended,
    .barrier_done = on_barrier_done,
    .finish_requests = on_finish_requests,
    .report = on_report,
};

/* ---- The loop ---- */

static void on_wake(struct sim_event *event)
{
    (void)event; /* a turn follows every event of this process */
}

/* Check that the flush has not halted: only time travel to before a wb.map needs an operator. */
static void check_not_halted(const struct sim_replica *s)
{
    struct sim *sim = s->node->sim;
    if (s->ready_term == 0) {
        return;
    }
    struct group_info info;
    group_info(s->group, sim_node_now_ms(s->node), &info);
    if (info.leader_ready && strcmp(info.flush_state, "halted") == 0 &&
        !(sim->history.travelled && strstr(info.flush_error, "mappings of generation") != NULL)) {
        sim_history_fail(&sim->history, "node %u group %u: the flush is halted: %s", s->node->index, s->index,
            info.flush_error);
    }
}

/* Evict at random, and when the group is above its limit. One call may not suffice, as the table shrinks
 * step by step. What remains above the limit must be dirty. */
static void evict_entries(struct sim_replica *s)
{
    struct sim *sim = s->node->sim;
    const struct state *state = group_state(s->group);
    uint64_t entries = state->keys.entries + state->keys.absences, most = sim->group_memory_bytes;
    if (sim_chance(&sim->clock, sim->evict_permille)) {
        group_evict(s->group, sim_between(&sim->clock, 1, 2 * group_memory(s->group)));
    }
    for (unsigned calls = 0; group_memory(s->group) > most && calls < EVICT_CALLS_MAX; calls++) {
        group_evict(s->group, group_memory(s->group) - most);
    }
    sim->result->evicted += entries - (state->keys.entries + state->keys.absences);
    if (group_memory(s->group) > most && state->memory.clean_bytes > 0) {
        sim_history_fail(&sim->history,
            "node %u group %u: it has %llu bytes, %llu of them clean, and may have %llu", s->node->index,
            s->index, (unsigned long long)group_memory(s->group),
            (unsigned long long)state->memory.clean_bytes, (unsigned long long)most);
    }
}

static void create_known_groups(struct sim_node *n, uint32_t groups);

static void on_turn(struct sim_event *event)
{
    struct sim_node *n = list_entry(event, struct sim_node, turn);
    struct sim *sim = n->sim;
    uint64_t now_ms = sim_node_now_ms(n);
    uint64_t wall_ms = node_wall_ms(n);
    uint64_t wake_ms = UINT64_MAX;
    for (uint32_t g = 0; g < n->n_groups; g++) {
        struct sim_replica *s = &n->replicas[g];
        if (!s->held) {
            continue;
        }
        bool led = s->ready_term != 0;
        if (replica_step_snapshot(&s->replica)) {
            wake_ms = now_ms;
        }
        replica_poll(&s->replica);
        wake_ms = replica_replaying(&s->replica) ? now_ms : wake_ms;
        s->led_us = led || s->ready_term != 0 ? sim->clock.now_us : s->led_us;
    }
    roster_poll(&n->roster, now_ms);
    sim_roster_check_early_votes(n);
    create_known_groups(n, roster_slot_map(&n->roster).groups);
    sim_scale_want_splits(n);
    for (uint32_t g = 0; g < n->n_groups; g++) {
        sim_history_check_late_losses(&sim->history, g, group_state(n->replicas[g].group));
    }
    sim_relay_begin_turn(n, now_ms);
    uint64_t at_ms = group_host_turn(&n->host, now_ms, wall_ms);
    wake_ms = sim_relay_end_turn(n, at_ms < wake_ms ? at_ms : wake_ms);
    table_watch_end_turn(n);
    sim_level_drive(n, now_ms);
    for (uint32_t g = 0; g < n->n_groups; g++) {
        check_not_halted(&n->replicas[g]);
        evict_entries(&n->replicas[g]);
        sim->has_skipped_waits = sim->has_skipped_waits || n->replicas[g].group->context.skipped_waits > 0;
    }
    sim_filter_check(n);
    sim_cancel(&sim->clock, &n->wake);
    if (wake_ms != UINT64_MAX) {
        uint64_t delay_us = wake_ms > now_ms ? (wake_ms - now_ms) * 1000 : WAKE_MIN_US;
        sim_schedule(&sim->clock, &n->wake, &n->process, delay_us, on_wake);
    }
    sim_members_turn(n, now_ms);
    sim->turned = n;
}

void sim_node_schedule_turn(struct sim_node *n)
{
    if (sim_node_runs(n) && !sim_scheduled(&n->turn)) {
        sim_schedule(
            &n->sim->clock, &n->turn, &n->process, sim_random(&n->sim->clock, TURN_DELAY_MAX_US), on_turn);
    }
}

bool sim_replica_has_group(const struct sim_replica *s)
{
    return sim_node_runs(s->node) && s->index < s->node->n_groups;
}

/* ---- Life and death ---- */

static void node_group_create(struct sim_replica *s)
{
    struct sim_node *n = s->node;
    struct sim *sim = n->sim;
    struct group_config group = sim->group_config;
    group.group = s->index;
    group.node_id = n->index + 1;
    group.hash_seed = sim_random(&sim->clock, UINT64_MAX);
    group.random_seed = (uint32_t)sim_random(&sim->clock, UINT32_MAX);
    struct group_env env = {
        .data = s,
        .propose = env_propose,
        .barrier = env_barrier,
        .lease_valid = env_lease_valid,
        .contact_age_ms = env_contact_age_ms,
        .keeps_up = env_keeps_up,
        .log_progress = env_log_progress,
        .random = env_random,
        .group0_identity = env_group0_identity,
        .wants_seed = env_wants_seed,
        .seed = env_seed,
        .leader_report = env_leader_report,
        .last_heard = env_last_heard,
        .send_round = sim_rounds_send,
        .flusher = &fake_flusher_ops,
        .flusher_data = &s->flusher,
        .loader = &fake_loader_ops,
        .loader_data = &s->loader,
    };
    s->group = group_create(&group, &env);
    group_host_add(&n->host, s->group);
    n->n_groups++;
    fake_flusher_init(&s->flusher, &sim->db, &n->slots, &n->process, group_flusher_events(),
        group_flusher_events_data(s->group));
    fake_loader_init(&s->loader, &sim->db, &n->process, &group_loader_events, s->group);
    s->flusher.servers = s->loader.servers = &n->host.siblings.servers;
}

static void create_known_groups(struct sim_node *n, uint32_t groups)
{
    CHECK(groups <= n->sim->n_groups);
    while (n->n_groups < groups) {
        struct sim_replica *s = &n->replicas[n->n_groups];
        node_group_create(s);
        group_set_held(s->group, false);
    }
}

static void delete_folder(struct sim_replica *s)
{
    sim_disk_deinit(&s->disk);
    sim_disk_init(&s->disk);
}

static void node_group_init_replica(struct sim_replica *s)
{
    struct sim_node *n = s->node;
    struct sim *sim = n->sim;
    sim_io_init(&s->io, &sim->clock, &sim->net, &s->disk, &n->process, s->index, n->index);
    s->io.time_offset_ms = n->boot_offset_ms;
    s->held = true;
    s->kept_unopened = false;
    s->closed = false;
    s->change_index = 0;
    s->ready_term = 0;
    s->led_us = sim->clock.now_us; /* as if it had heard from a leader at its start */
    struct replica_config config = sim->replica_config;
    config.group = s->index;
    config.node_id = n->index + 1;
    config.address = sim_io_address(n->index);
    config.seed = (unsigned)sim_random(&sim->clock, UINT32_MAX);
    config.now_ms = node_group_now_ms;
    config.now_data = n;
    const struct replica_ops *ops =
        config.snapshot_step_work != 0 ? &node_group_ops_in_steps : &node_group_ops;
    CHECK(replica_init(&s->replica, &config, &s->io.io, ops, s) == STATUS_OK);
}

static void node_group_start(struct sim_replica *s, const struct replica_peer *peers)
{
    struct sim_node *n = s->node;
    struct sim *sim = n->sim;
    s->starting = true;
    /* Files differ only if members change. Then the roster founds the groups, as in the product. */
    if (replica_start(&s->replica, peers, sim->members != NULL ? 0 : sim->n_nodes) != STATUS_OK) {
        sim_history_fail(&sim->history, "node %u group %u does not start: %s", n->index, s->index,
            replica_errmsg(&s->replica));
    }
    s->starting = false;
}

void sim_node_boot(struct sim_node *n)
{
    CHECK(!n->alive);
    struct sim *sim = n->sim;
    sim_cancel(&sim->clock, &n->recovery);
    if (!sim_members_prepare_start(n)) {
        return;
    }
    sim_level_draw_release(n);
    sim_trace(sim, "node %u: starts, and can run level %u", n->index, n->level_max);
    n->exited = false;
    n->alive = true;
    n->clocks_known = 0;
    n->pace = (struct placement_pace){0};
    n->process_id = ++sim->processes_started;
    n->boot_offset_ms = sim_between(&sim->clock, 1000, 100000);
    group_host_init(&n->host, NULL, NULL);
    table_watch_boot(n);
    fake_slots_init(&n->slots, (unsigned)sim_between(&sim->clock, 1, sim->n_groups));
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        struct sim_replica *s = &n->replicas[g];
        bool starts = roster_starts_with(&n->copy.members, &n->identity, n->index + 1, sim->n_born, g);
        if (n->wiped || (!starts && g < n->copy.members.placement.n_replica_sets) ||
            sim_scale_seed_replaces_log(s)) {
            delete_folder(s); /* like the product, keep the vote of a child that is not counted yet */
        }
        s->kept_unopened = !starts && s->disk.term != 0;
        if (starts) {
            create_known_groups(n, g);
            node_group_create(s);
            node_group_init_replica(s);
        }
    }
    create_known_groups(n, sim->n_born);
    n->wiped = false;
    struct replica_peer peers[LIMIT_NODES];
    sim_roster_start(n, peers, sim_members_draw_file(n, peers));
    for (uint32_t g = 0; g < n->n_groups; g++) {
        if (n->replicas[g].held) {
            node_group_start(&n->replicas[g], peers);
        }
    }
    roster_start(&n->roster, &n->folder_history, n->sightings);
    sim_node_schedule_turn(n);
}

/* Release the memory of a process that has crashed, once all its replicas have closed. */
static void release_if_closed(struct sim_node *n)
{
    for (uint32_t g = 0; g < n->n_groups; g++) {
        if (!n->replicas[g].closed) {
            return;
        }
    }
    uint64_t now_ms = sim_node_now_ms(n);
    for (uint32_t g = 0; g < n->n_groups; g++) {
        struct sim_replica *s = &n->replicas[g];
        group_turn(s->group, now_ms, sim_wall_ms(n->sim, 0)); /* answer the requests that are left */
        fake_loader_deinit(&s->loader);                       /* ... for which it may have started loads */
    }
    for (uint32_t g = 0; g < n->n_groups; g++) {
        struct sim_replica *s = &n->replicas[g];
        group_destroy(s->group);
        s->group = NULL;
        s->held = false;
    }
    n->n_groups = 0;
    sim_relay_released(n);
    roster_deinit(&n->roster);
    n->sim->result->key_scans += n->host.key_scan.scans;
    group_host_deinit(&n->host);
    n->alive = false;
    n->crashing = false;
}

static void node_group_closed(struct replica *r)
{
    struct sim_replica *s = list_entry(r, struct sim_replica, replica);
    s->closed = true;
    sim_io_deinit(&s->io);
    if (s->node->crashing) {
        release_if_closed(s->node);
    } else {
        group_set_held(s->group, false);
        delete_folder(s);
        sim_node_schedule_turn(s->node);
    }
}

struct replica *sim_node_open_replica(void *node, uint32_t group)
{
    struct sim_node *n = node;
    struct sim_replica *s = &n->replicas[group];
    if (!s->closed || n->exited) {
        return NULL;
    }
    sim_trace(n->sim, "node %u group %u: opens, by list %llu", n->index, group,
        (unsigned long long)n->roster.copy.members.version);
    n->sim->result->replicas_opened++;
    create_known_groups(n, group + 1);
    group_set_held(s->group, true);
    node_group_init_replica(s);
    node_group_start(s, NULL);
    sim_scale_opened(s);
    return &s->replica;
}

void sim_node_drop_replica(void *node, uint32_t group)
{
    struct sim_node *n = node;
    struct sim_replica *s = &n->replicas[group];
    if (n->exited) {
        return;
    }
    sim_trace(n->sim, "node %u group %u: is dropped, by list %llu", n->index, group,
        (unsigned long long)n->roster.copy.members.version);
    n->sim->result->replicas_dropped++;
    sim_scale_check_drop(s);
    s->held = false;
    replica_close(&s->replica, node_group_closed);
}

void sim_node_crash(struct sim_node *n)
{
    CHECK(n->alive && !n->crashing);
    struct sim *sim = n->sim;
    sim_trace(sim, "node %u: crashes", n->index);
    sim->result->crashes++;
    n->crashing = true;
    sim_relay_crashed(n);
    sim_cancel(&sim->clock, &n->turn);
    sim_cancel(&sim->clock, &n->wake);
    sim_cancel(&sim->clock, &n->recovery);
    for (uint32_t g = 0; g < n->n_groups; g++) {
        struct sim_replica *s = &n->replicas[g];
        if (s->held && !n->exited) {
            sim_io_crash(&s->io);
        }
        fake_flusher_deinit(&s->flusher);
        fake_loader_deinit(&s->loader);
        if (s->held) {
            replica_close(&s->replica, node_group_closed);
        }
    }
    sim_process_resume(&sim->clock, &n->process);
    release_if_closed(n);
}

void sim_node_exit(struct sim_node *n)
{
    for (uint32_t g = 0; sim_node_runs(n) && g < n->n_groups; g++) {
        if (n->replicas[g].held) {
            sim_io_crash(&n->replicas[g].io);
        }
    }
    n->exited = true;
    n->sim->exited = n;
}

void sim_node_pause(struct sim_node *n)
{
    sim_trace(n->sim, "node %u: pauses", n->index);
    sim_process_pause(&n->process);
}

void sim_node_resume(struct sim_node *n)
{
    sim_trace(n->sim, "node %u: resumes", n->index);
    sim_cancel(&n->sim->clock, &n->recovery);
    sim_process_resume(&n->sim->clock, &n->process);
}

void sim_node_init(struct sim *sim, unsigned index)
{
    struct sim_node *n = &sim->nodes[index];
    n->sim = sim;
    n->index = index;
    sim_process_init(&n->process, n);
    n->identity = identity_of_new_folder(sim_random(&sim->clock, UINT64_MAX));
    n->wall_offset_ms = (int64_t)sim_between(&sim->clock, 0, 4000) - 2000;
    for (uint32_t g = 0; g < SIM_GROUPS_MAX; g++) {
        n->replicas[g].node = n;
        n->replicas[g].closed = true;
        n->replicas[g].index = g;
        sim_disk_init(&n->replicas[g].disk);
    }
}

void sim_node_deinit(struct sim_node *n)
{
    CHECK(!n->alive);
    for (uint32_t g = 0; g < n->sim->n_groups; g++) {
        sim_disk_deinit(&n->replicas[g].disk);
    }
}
