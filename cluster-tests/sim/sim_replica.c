#include "cluster-tests/sim/sim_replica.h"

#include <string.h>

#include "cluster-tests/sim/sim_cases.h"
#include "cluster-tests/sim/tables/sim_tables.h"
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
    CONTACT_SLACK_MS = 2,
    CHECK_EVERY = 16, /* entries: the invariants cost a pass over everything */
};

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
    if (s->ready_term == 0 && list_empty(&s->io.operations) &&
        now_us - heard_us > (age_ms + CONTACT_SLACK_MS) * 1000) {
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
    return roster_wants_seed(&s->node->roster, split->offshoot, split->voters, split->n_voters);
}

static void env_seed(
    void *data, const struct group_split *split, uint64_t index, struct buf *snapshot, bool leads)
{
    struct sim_replica *s = data;
    struct replica_seed seed = {
        .at.index = index, .n_voters = split->n_voters, .snapshot = *snapshot, .campaigns = leads};
    memcpy(seed.voters, split->voters, sizeof seed.voters);
    *snapshot = (struct buf){0};
    roster_seed(&s->node->roster, split->offshoot, &seed);
    sim_scale_seeded(s, split->offshoot);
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

struct group_env sim_replica_env(struct sim_replica *s)
{
    return (struct group_env){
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
    case WBLOG__ENTRY__COMMAND_FLUSH_CONTROL:
        sim_trace(sim, "group %u: at %llu an operator leaves its flush %s", s->index,
            (unsigned long long)index, state->control.paused ? "paused" : "running");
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
    struct sim_group_history *log = &sim->history.groups[s->index];
    const bool is_first = index > log->newest;
    if (is_first) {
        on_first_apply(s, index, entry);
    }
    roster_note_groups(&s->node->roster, group_groups_known(s->group));
    roster_reach_level(&s->node->roster, group_state(s->group)->level);
    sim_level_check_replica(s);
    sim_history_applied(&sim->history, s->index, index, entry, group_state(s->group));
    if (is_first && index < log->n) {
        log->points[index].applied_us = sim->clock.now_us;
    }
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
    group_advance_clock(s->group, sim_node_now_ms(s->node), sim_node_wall_ms(s->node));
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

const struct replica_ops *sim_replica_ops(bool in_steps)
{
    return in_steps ? &node_group_ops_in_steps : &node_group_ops;
}
