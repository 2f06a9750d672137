/* The end of a run: without faults the cluster must settle, and its state, the database and the clients'
 * results must agree. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cluster-tests/history/counter_sum.h"
#include "cluster-tests/history/linear.h"
#include "cluster-tests/sim/tables/sim_tables.h"
#include "cluster-tests/sim/workloads/sim_large.h"
#include "cluster-tests/sim/workloads/sim_members.h"
#include "cluster-tests/sim/workloads/sim_relay.h"
#include "node/state/test/state_check.h"
#include "proto/base/check.h"

enum {
    SETTLE_MS = 60000,
    SETTLE_WRITES_MAX = 30000, /* a minute of endless writes would take hours to simulate */
    READ_MS = 10000,
    CHUNK_MS = 50,
    SOON_MS = 20000, /* keys that expire within this time must be deleted first */
};

struct sim_replica *sim_ready_leader(struct sim *sim, uint32_t group)
{
    struct sim_replica *found = NULL;
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        struct sim_node *n = &sim->nodes[i];
        struct sim_replica *s = &n->replicas[group];
        if (n->alive && !n->crashing && s->ready_term != 0 &&
            (found == NULL || s->ready_term > found->ready_term)) {
            found = s;
        }
    }
    return found;
}

/* Find a key of @group that has expired, or will soon, and is not deleted. NULL: none. */
static const struct sim_key *find_key_to_expire(const struct sim *sim, uint32_t group)
{
    for (unsigned k = 0; k < sim->n_keys; k++) {
        const struct sim_key *key = &sim->history.keys[k];
        const struct sim_record *r = sim_history_newest(&sim->history, k);
        if (key->group == group && r != NULL && !key->lost &&
            sim_record_expired(r, sim->history.groups[group].stamp_ms + SOON_MS)) {
            return key;
        }
    }
    return NULL;
}

/* Does the quarantine copy have exactly the keys that are in quarantine? */
static bool quarantine_copy_matches(const struct sim *sim, uint32_t group, const struct state *state)
{
    uint64_t n = 0;
    for (size_t i = 0; i < sim->db.content.n_quarantine; i++) {
        const struct fake_quarantine_row *shown = &sim->db.content.quarantine[i];
        if (shown->group != group) {
            continue;
        }
        const struct state_entry *e = state_find(state, buf_bytes(&shown->key));
        if (e == NULL || state_entry_quarantine(e) == NULL || e->version != shown->version ||
            strcmp(state_entry_quarantine(e)->sqlstate, shown->sqlstate) != 0) {
            return false;
        }
        n++;
    }
    return n == state->quarantine.n;
}

/* Compare the fence row with the group's state. Returns what differs, or NULL. */
static const char *find_disagreement(const struct sim *sim, uint32_t group, const struct state *state)
{
    const struct fake_fence *fence = &sim->db.content.fences[group];
    if (!fence->present) {
        return "the fence row";
    }
    if (fence->last_batch != state->flush.last_batch) {
        return "the last batch";
    }
    if (fence->quarantined != state->quarantine.n || !quarantine_copy_matches(sim, group, state)) {
        return "the quarantine";
    }
    if (fence->lost != state->lost.rows) {
        return "what was lost";
    }
    return fence->recovering                             ? "recovering"
           : fence->fresh_as_of_us < sim->faults_over_us ? "how fresh it is"
                                                         : NULL;
}

/* Is there a ready leader, with all replicas at its log index, everything flushed and expired (but for
 * refused rows), and the right fence row? */
static bool group_settled(struct sim *sim, uint32_t group)
{
    struct sim_replica *leader = sim_ready_leader(sim, group);
    if (leader == NULL) {
        return false;
    }
    const struct state *state = group_state(leader->group);
    if (!state->claimed || state->level != level_max() || state_unflushed_entries(state) != 0 ||
        state->flush.batch_count != 0 || !sim_operators_settings_are_default(state) ||
        find_disagreement(sim, group, state) != NULL) {
        return false;
    }
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        struct sim_node *n = &sim->nodes[i];
        const struct sim_replica *s = &n->replicas[group];
        if (sim_node_is_member(n) &&
            (!n->alive || (s->held && group_state(s->group)->applied_index != state->applied_index))) {
            return false;
        }
    }
    return find_key_to_expire(sim, group) == NULL &&
           (!sim->repaired || sim_history_quarantine_size(&sim->history, group) == 0);
}

static bool is_settled(struct sim *sim)
{
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        if (!group_settled(sim, g)) {
            return false;
        }
    }
    return list_empty(&sim->ops) && sim_roster_find_without_vote(sim) == NULL &&
           sim_members_find_unsettled(sim) == NULL && sim_tables_find_unsettled(sim) == NULL &&
           sim_large_find_unsettled(sim) == NULL;
}

static void fail_unsettled(struct sim *sim)
{
    for (size_t i = 0; i < sim->db.content.n_quarantine; i++) {
        const struct fake_quarantine_row *q = &sim->db.content.quarantine[i];
        sim_trace(sim, "%.*s: in quarantine with %s, after %u attempts", (int)q->key.len, q->key.data,
            q->sqlstate, q->attempts);
    }
    for (uint32_t g = sim->n_born; g < sim->n_groups; g++) {
        if (sim_ready_leader(sim, g) == NULL) { /* which also keeps its origin and its nodes from settling */
            sim_history_fail(
                &sim->history, "the offshoot %" PRIu32 " has no leader long after the last fault", g);
        }
    }
    sim_roster_check_all_vote(sim);
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        struct sim_replica *leader = sim_ready_leader(sim, g);
        if (leader == NULL) {
            sim_history_fail(&sim->history, "group %" PRIu32 " has no leader long after the last fault", g);
        } else if (sim->levels[g] != level_max()) {
            sim_history_fail(
                &sim->history, "the level of group %" PRIu32 " has not risen long after the last fault", g);
        } else if (!group_settled(sim, g)) {
            struct group_info info;
            const struct sim_key *key = find_key_to_expire(sim, g);
            const char *differs = find_disagreement(sim, g, group_state(leader->group));
            group_info(leader->group, sim_node_now_ms(leader->node), &info);
            sim_history_fail(&sim->history,
                "group %" PRIu32 " does not settle: node %u, flush %s (%s), applied %" PRIu64
                ", flushed %" PRIu64 ", dirty %" PRIu64 ", batches %" PRIu64 ", quarantine %" PRIu64
                ", lost %" PRIu64 "; %s is to expire; the database does not agree on %s",
                g, leader->node->index, info.flush_state, info.flush_error, info.applied_index,
                info.flushed_index, info.dirty_entries, info.batches_in_flight, info.quarantined, info.lost,
                key == NULL ? "nothing" : key->name, differs == NULL ? "nothing" : differs);
        }
    }
    if (sim_members_find_unsettled(sim) != NULL) {
        sim_history_fail(&sim->history, "%s long after the last fault", sim_members_find_unsettled(sim));
    }
    if (sim_tables_find_unsettled(sim) != NULL) {
        sim_history_fail(&sim->history, "%s long after the last fault", sim_tables_find_unsettled(sim));
    }
    if (sim_large_find_unsettled(sim) != NULL) {
        sim_history_fail(&sim->history, "%s long after the last fault", sim_large_find_unsettled(sim));
    }
    sim_history_fail(&sim->history, "requests are not answered long after the last fault");
}

bool sim_settle(struct sim *sim)
{
    uint64_t end_us = sim->clock.now_us + (uint64_t)SETTLE_MS * 1000;
    const uint64_t writes = sim->writes_logged;
    do {
        uint64_t began_us = sim->clock.now_us;
        if (!sim_run_until(sim, began_us + (uint64_t)CHUNK_MS * 1000)) {
            return false;
        }
        sim->clock.now_us += (uint64_t)CHUNK_MS * 1000 * (sim->clock.now_us == began_us); /* no event */
        if (sim->writes_logged > writes + SETTLE_WRITES_MAX) {
            sim_history_fail(&sim->history, "the cluster goes on writing although its clients have stopped");
            return false;
        }
        if (sim->scale != NULL && sim->clock.now_us > end_us - (uint64_t)SETTLE_MS * 1000 / 2) {
            sim_members_supply_node(sim);
        }
    } while (!is_settled(sim) && sim->clock.now_us < end_us);
    if (sim_members_majority_is_lost(sim) && !is_settled(sim)) {
        sim->result->majorities_lost++;
        return false;
    }
    if (!is_settled(sim)) {
        fail_unsettled(sim);
    }
    return !sim->history.failed;
}

/* Did @r write @row? */
static bool row_matches(const struct fake_row *row, const struct sim_record *r)
{
    if (r == NULL || r->value == NULL) {
        return row == NULL;
    }
    return row != NULL && row->version == r->version && row->expires_at_ms == r->expires_at_ms &&
           row->type == r->type && value_same(r->type, buf_bytes(&row->value), value_bytes(r->value));
}

/* Check that the database has the newest write of each key, or an older one if the key is in quarantine or
 * lost. */
static void compare_database(struct sim *sim)
{
    for (unsigned k = 0; k < sim->n_keys; k++) {
        const struct sim_key *key = &sim->history.keys[k];
        const struct sim_record *newest = sim_history_newest(&sim->history, k);
        const struct fake_row *row = fake_db_find(&sim->db, bytes_from_text(key->name));
        bool changed_columns = newest != NULL && (key->quarantined || key->excused >= newest->version);
        const struct sim_record *expected =
            changed_columns ? sim_history_version(key, key->db_version) : newest;
        if (!row_matches(row, expected)) {
            sim_history_fail(&sim->history,
                "%s: after everything was flushed the database has version %" PRIu64 ", not version %" PRIu64
                "; the newest write is version %" PRIu64 "%s",
                key->name, row == NULL ? 0 : row->version, expected == NULL ? 0 : expected->version,
                newest == NULL ? 0 : newest->version,
                newest != NULL && newest->value != NULL ? "" : " (a delete, or none)");
        }
    }
}

/* Check that a read of each key returns its newest write, which is not older than any acknowledged one. */
static void read_everything(struct sim *sim)
{
    sim->group_memory_bytes = UINT64_MAX; /* keys that are read together must fit in memory together */
    sim->evict_permille = 0;
    for (unsigned k = 0; k < sim->n_keys; k++) {
        struct sim_key *key = &sim->history.keys[k];
        const struct sim_record *newest = sim_history_newest(&sim->history, k);
        uint64_t version = newest == NULL ? 0 : newest->version;
        if (newest != NULL && version < key->acknowledged) {
            sim_history_fail(&sim->history,
                "%s: version %" PRIu64 " was acknowledged, the newest is %" PRIu64, key->name,
                key->acknowledged, version);
        }
        if (version > key->floor && !key->lost) {
            key->floor = version;
            key->gone = false;
        }
        struct sim_replica *leader = sim_ready_leader(sim, key->group);
        CHECK(leader != NULL);
        sim_read(sim, k, leader->node->index);
    }
    uint64_t reads = sim->history.reads;
    uint64_t end_us = sim->clock.now_us + (uint64_t)READ_MS * 1000;
    while (!list_empty(&sim->ops) && sim->clock.now_us < end_us &&
           sim_run_until(sim, sim->clock.heap[0]->at_us)) {
    }
    if (sim->history.reads - reads != sim->n_keys) {
        sim_history_fail(&sim->history, "only %" PRIu64 " of %u keys could be read at the end",
            sim->history.reads - reads, sim->n_keys);
    }
}

/* Check that each counter is the sum of its acknowledged increments and of some of the unknown ones. */
static void check_counters(struct sim *sim)
{
    if (sim->config->outage_minutes != 0) {
        return; /* there is no clients' history */
    }
    for (unsigned k = 0; k < sim->n_keys; k++) {
        const struct sim_key *key = &sim->history.keys[k];
        const struct sim_record *newest = sim_history_newest(&sim->history, k);
        if (key->kind != SIM_COUNTER || newest == NULL || key->lost) {
            continue;
        }
        int64_t value = sim_history_number(value_bytes(newest->value));
        struct counter_sum sum = counter_sum(&sim->client_history, bytes_from_text(key->name), value);
        if (!sum.possible) {
            sim_history_fail(&sim->history,
                "%s is %" PRId64 ", but its %" PRIu64 " acknowledged increments add up to %" PRId64
                ", and no part of the %" PRIu64 " unknown ones explains the difference",
                key->name, value, sum.acknowledged_count, sum.acknowledged, sum.unknown_count);
        }
    }
}

static bool something_is_lost(const struct sim *sim)
{
    for (unsigned k = 0; k < sim->n_keys; k++) {
        if (sim->history.keys[k].lost) {
            return true;
        }
    }
    return false;
}

/* Check that the clients' history is linearizable. This uses nothing of the log. */
static void check_client_history(struct sim *sim)
{
    if (something_is_lost(sim)) {
        return;
    }
    /* Keys that are too hard within these limits are checked by the log only. */
    static const struct linear_limits limits = {.steps_max = 100000, .memory_bytes_max = 32 * 1024 * 1024};
    struct linear_report report;
    if (linear_check(&sim->client_history, &limits, &report) == LINEAR_NOT_LINEARIZABLE) {
        sim_history_fail(&sim->history, "the clients' history is not linearizable: %.*s",
            (int)report.explanation.len, (const char *)report.explanation.data);
    }
    sim->result->checked += report.keys - report.keys_too_hard;
    sim->result->too_hard += report.keys_too_hard;
    linear_report_deinit(&report);
}

/* Check that replicas at one log index have the same state. */
static void compare_replicas(struct sim *sim)
{
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        const struct state *first = group_state(sim_ready_leader(sim, g)->group);
        for (unsigned i = 0; i < sim->n_nodes; i++) {
            if (!sim_node_runs(&sim->nodes[i]) || !sim->nodes[i].replicas[g].held) {
                continue;
            }
            const struct state *other = group_state(sim->nodes[i].replicas[g].group);
            if (first->applied_index == other->applied_index && state_hash(first) != state_hash(other)) {
                sim_history_fail(&sim->history,
                    "group %" PRIu32 ": the leader and node %u have different states at the end", g, i);
            }
        }
    }
}

void sim_compare(struct sim *sim)
{
    compare_replicas(sim);
    compare_database(sim);
    read_everything(sim);
    sim_tables_compare(sim);
    sim_large_compare(sim);
    check_counters(sim);
    check_client_history(sim);
    sim_relay_finish(sim);
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        for (uint32_t g = 0; sim_node_runs(&sim->nodes[i]) && g < sim->nodes[i].n_groups; g++) {
            state_check_invariants(group_state(sim->nodes[i].replicas[g].group));
            sessions_check(&group_state(sim->nodes[i].replicas[g].group)->sessions);
        }
    }
}
