#include "cluster-tests/sim/workloads/sim_recover.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/state/state_recovery.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "raft/roster/nodes_survey.h"

enum {
    WRITE_EVERY_MAX_US = 40 * 1000,
    SILENCE_MS = 4000, /* see recovery_view.silence_ms */
    ASK_EVERY_MS = 200,
    CUT_OFF_MS = 8000,  /* for this long the operator tries to recover from nodes that are only cut off */
    PATIENCE_MS = 8000, /* then the operator repeats the command */
    RECOVERY_MS = 60 * 1000,
    DOWN_MAX_MS = 9000,
    MISHAPS_MAX = 3,
};

/* How the nodes that the operator names as lost have failed. */
enum sim_loss { SIM_LOSS_DEAD, SIM_LOSS_CUT_OFF, SIM_LOSS_FROZEN };

static bool is_lost(const struct sim_node *n)
{
    return node_ids_has(&n->sim->recover->lost, n->index + 1);
}

static bool remains(const struct sim_node *n)
{
    return sim_node_is_member(n) && !is_lost(n);
}

static struct sim_node *draw_remaining_node(struct sim *sim)
{
    struct sim_node *n;
    do {
        n = &sim->nodes[sim_random(&sim->clock, sim->n_nodes)];
    } while (!remains(n));
    return n;
}

/* ---- The nodes ---- */

void sim_recover_apply(struct sim_replica *s, uint64_t index, struct bytes entry)
{
    struct sim_node *n = s->node;
    struct sim *sim = n->sim;
    uint32_t known = group_groups_known(s->group);
    group_on_apply(s->group, index, entry, s->starting ? 0 : sim_node_now_ms(n));
    uint32_t groups = group_groups_known(s->group);
    if (groups > known && groups > sim->n_born && index > sim->recover->splits[groups - 1].index) {
        sim_trace(sim, "group %" PRIu32 ": at %" PRIu64 " group %" PRIu32 " splits off", s->index, index,
            groups - 1);
        sim->recover->splits[groups - 1] = (struct log_floor){s->replica.raft.current_term, index};
    }
    if (groups > sim->n_groups) {
        sim->n_groups = groups;
    }
    roster_note_groups(&n->roster, groups);
    roster_reach_level(&n->roster, group_state(s->group)->level);
    sim_recover_check_state(s);
}

/* As node/process/node_recover.c does. */
static void make_seed(void *data, const struct roster *roster, uint32_t group, struct buf *out)
{
    struct sim_node *n = data;
    const struct state *state = group_state(n->replicas[group].group);
    sim_trace(n->sim, "node %u group %" PRIu32 ": makes its seed at %" PRIu64, n->index, group,
        state->applied_index);
    if (n->identity.standing != STANDING_VOTER) {
        sim_history_fail(&n->sim->history, "node %u makes a seed although it has lost its folder", n->index);
    }
    state_snapshot_recovered(state, &roster->copy.members, group,
        sim_recover_spoil_groups(state, group, roster->groups_known), out);
}

void sim_recover_turn(struct sim_node *n)
{
    struct sim *sim = n->sim;
    struct sim_recover *r = sim->recover;
    const struct cluster_nodes *list = &n->roster.copy.members;
    if (!sim_node_runs(n)) {
        return;
    }
    if (list->version > sim->members->list.version && !is_lost(n)) {
        sim_trace(sim, "list %" PRIu64 ", first on node %u", list->version, n->index);
        sim->members->list = *list;
    }
    bool seeded =
        r->seeded_processes[n->index] == n->process_id && r->seeded_versions[n->index] == list->version;
    if (!seeded && !is_lost(n)) {
        sim_recover_check_list(n);
    }
    if (!seeded && roster_seed_recovered(&n->roster, make_seed, n)) {
        r->seeded_processes[n->index] = n->process_id;
        r->seeded_versions[n->index] = list->version;
    }
    sim_recover_check_node(n);
}

/* ---- The clients ---- */

static void write_some_key(struct sim *sim)
{
    struct sim_recover *r = sim->recover;
    unsigned key = r->key_step * (unsigned)sim_random(&sim->clock, SIM_RECOVER_KEYS / r->key_step);
    uint32_t slot = slot_of(bytes_from_text(r->names[key]));
    for (struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
        if (!sim_node_runs(n) || n->process.paused) {
            continue;
        }
        struct sim_replica *s =
            &n->replicas[slot_map_group((struct slot_map){sim->n_born, n->n_groups}, slot)];
        if (s->held && s->ready_term != 0) {
            sim_recover_write(s, key);
        }
    }
}

static void pass_time(struct sim *sim, uint64_t ms)
{
    uint64_t until_us = sim->clock.now_us + 1000 * ms;
    for (uint64_t at_us = sim->clock.now_us; at_us < until_us && !sim->history.failed;) {
        at_us += sim_between(&sim->clock, 1000, WRITE_EVERY_MAX_US);
        if (sim_run_until(sim, at_us < until_us ? at_us : until_us) && sim->recover->key_step != 0) {
            write_some_key(sim);
        }
    }
}

static void pass_up_to(struct sim *sim, uint64_t ms)
{
    pass_time(sim, 1 + sim_random(&sim->clock, ms));
}

/* ---- The disaster ---- */

static void cut_between(struct sim *sim, unsigned a, unsigned b)
{
    sim_net_cut(&sim->net, a, b, true);
    sim_net_cut(&sim->net, b, a, true);
}

static void kill_for_good(struct sim_node *n)
{
    if (n->alive && !n->crashing) {
        sim_node_crash(n);
    }
    sim_cancel(&n->sim->clock, &n->recovery);
}

/* If the only list was lost with its folders, the emptied nodes start from their files. */
static void forget_lost_first_list(struct sim *sim)
{
    for (const struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
        if (!is_lost(n) && n->copy.members.version > 0) {
            return;
        }
    }
    sim->members->list = sim->recover->file;
}

static void empty_folder(struct sim_node *n)
{
    sim_faults_crash(n->sim, n);
    sim_recover_note_wipe(n);
    sim_roster_wipe(n);
    for (uint32_t g = 0; g < SIM_GROUPS_MAX; g++) {
        n->replicas[g].wiped_index = 0; /* it may vote without those entries */
    }
    forget_lost_first_list(n->sim);
}

/* A majority of the voters of some group, as bits. At least one node is left out. */
static uint32_t draw_victims(struct sim *sim)
{
    struct sim_replica *leader = sim_ready_leader(sim, (uint32_t)sim_random(&sim->clock, sim->n_groups));
    uint64_t voters[LIMIT_REPLICAS];
    unsigned n = replica_voters(&leader->replica, voters), count = n - n / 2;
    if (count + 1 < sim->members->list.n_nodes && count < n && sim_chance(&sim->clock, 200)) {
        count++;
    }
    uint32_t victims = 0;
    while ((unsigned)__builtin_popcount(victims) < count) {
        victims |= UINT32_C(1) << (voters[sim_random(&sim->clock, n)] - 1);
    }
    /* In a cluster that has shrunk to two nodes, a removed node is still the third voter. */
    const bool takes_all = (unsigned)__builtin_popcount(victims) >= sim->members->list.n_nodes;
    return takes_all ? victims & ~(UINT32_C(1) << leader->node->index) : victims;
}

/* Make the next list. It differs only by its version, unless it asks for another group. */
static void change_list(struct sim *sim, bool splits)
{
    struct sim_replica *leader = sim_ready_leader(sim, 0);
    if (leader == NULL) {
        return;
    }
    struct cluster_nodes next = sim->members->list;
    next.version++;
    if (splits && sim->n_groups < SIM_GROUPS_MAX) {
        next.placement.paused = false;
        next.placement.groups_wanted = sim->n_groups + 1;
    }
    group_propose_nodes(leader->group, &next);
    sim_node_schedule_turn(leader->node);
}

/* Let the survivors miss writes, batches, lists or a split, or have many writes that the database lacks. */
static void lead_up_to_disaster(struct sim *sim, uint32_t victims, bool splits)
{
    pass_up_to(sim, 500);
    if (splits) {
        change_list(sim, true);
        pass_up_to(sim, 200);
    } else if (sim_chance(&sim->clock, 500)) {
        sim_trace(sim, "database: down");
        fake_db_set_down(&sim->db, true);
        pass_up_to(sim, 500);
    }
    for (uint64_t left = sim_random(&sim->clock, 3); left > 0; left--) {
        unsigned behind = draw_remaining_node(sim)->index;
        for (unsigned i = 0; (victims >> behind & 1) == 0 && i < sim->n_nodes; i++) {
            cut_between(sim, behind, i);
        }
        if (sim_chance(&sim->clock, 300)) {
            change_list(sim, false);
        }
        pass_up_to(sim, sim_chance(&sim->clock, 500) ? 100 : 1200);
    }
}

static void strike(struct sim *sim, uint32_t victims, enum sim_loss loss)
{
    struct sim_recover *r = sim->recover;
    sim_net_heal(&sim->net);
    fake_db_set_down(&sim->db, false);
    for (struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
        bool two_would_remain = r->lost.n + 2 < sim->members->list.n_nodes;
        if ((victims >> n->index & 1) == 0) {
            continue;
        }
        if (two_would_remain && (loss != SIM_LOSS_DEAD || sim_chance(&sim->clock, 500))) {
            sim_trace(sim, "node %u: is lost", n->index);
            node_ids_add(&r->lost, n->index + 1);
        } else {
            empty_folder(n);
        }
    }
    for (struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
        for (unsigned i = 0; is_lost(n) && i < sim->n_nodes; i++) {
            if (!is_lost(&sim->nodes[i])) {
                cut_between(sim, n->index, i);
            }
        }
        if (is_lost(n) && loss == SIM_LOSS_FROZEN) {
            sim_node_pause(n);
        } else if (!sim_node_is_member(n) || (is_lost(n) && loss == SIM_LOSS_DEAD)) {
            kill_for_good(n);
        }
    }
    forget_lost_first_list(sim);
    r->key_step = 2;
    for (uint32_t g = 0; g < SIM_GROUPS_MAX; g++) {
        r->changed_us[g] = sim->clock.now_us; /* the watch begins */
    }
}

static void end_lost_nodes(struct sim *sim)
{
    for (unsigned i = 0; i < sim->recover->lost.n; i++) {
        kill_for_good(&sim->nodes[sim->recover->lost.ids[i] - 1]);
    }
}

static void crash_for_a_while(struct sim_node *n, uint64_t ms)
{
    if (sim_node_runs(n)) {
        sim_node_crash(n);
        sim_faults_start_later(n, 1000 * ms);
    }
}

static void empty_unless_last(struct sim_node *n)
{
    for (const struct sim_node *other = n->sim->nodes; other < n->sim->nodes + n->sim->n_nodes; other++) {
        if (other != n && remains(other) && other->identity.standing == STANDING_VOTER) {
            empty_folder(n);
            return;
        }
    }
}

/* Empty a node again that has just got a seed, and has no vote yet. */
static void empty_after_seed(struct sim *sim)
{
    for (unsigned waited_ms = 0; waited_ms < 1000 && !sim->history.failed; waited_ms++) {
        for (struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
            if (remains(n) && sim_node_runs(n) && n->identity.standing != STANDING_VOTER &&
                n->replicas[0].disk.snapshot_index > RECOVERY_FLOOR_INDEX_GAP) {
                empty_unless_last(n);
                return;
            }
        }
        sim_run_until(sim, sim->clock.heap[0]->at_us + 1000);
    }
}

static void cause_mishap(struct sim *sim)
{
    if (sim_chance(&sim->clock, 300)) {
        empty_after_seed(sim);
        return;
    }
    const struct sim_recover *r = sim->recover;
    struct sim_node *n = draw_remaining_node(sim);
    if (r->n_restarts > 0 && sim_chance(&sim->clock, 500)) {
        n = &sim->nodes[r->restarts[r->n_restarts - 1].seeder_id - 1];
    }
    pass_up_to(sim, sim_chance(&sim->clock, 600) ? 10 : 700);
    if (sim_chance(&sim->clock, 500)) {
        empty_unless_last(n);
    } else {
        crash_for_a_while(n, sim_random(&sim->clock, sim_chance(&sim->clock, 500) ? 200 : DOWN_MAX_MS));
    }
}

static struct sim_node *find_best_survivor(struct sim *sim)
{
    struct sim_node *best = draw_remaining_node(sim);
    for (struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
        if (remains(n) && !n->wiped &&
            log_floor_is_below(sim_disk_end(&best->replicas[0].disk), sim_disk_end(&n->replicas[0].disk))) {
            best = n;
        }
    }
    return best;
}

/* Let the lost nodes go on and flush, while the remaining ones cannot elect their new leaders. */
static void thaw_lost_nodes(struct sim *sim)
{
    for (struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
        for (unsigned i = 0; !is_lost(n) && i < sim->n_nodes; i++) {
            cut_between(sim, n->index, i);
        }
        if (is_lost(n)) {
            sim_node_resume(n);
        }
    }
    pass_up_to(sim, 2000);
    end_lost_nodes(sim);
    sim_net_heal(&sim->net);
}

/* ---- The operator ---- */

static void on_fence_changed(void *data, uint32_t group)
{
    struct sim *sim = data;
    sim->recover->changed_us[group] = sim->clock.now_us;
    sim_recover_note_fence(sim, group);
}

static void view_fence_rows(const struct sim *sim, struct recovery_view *view)
{
    const struct fake_fence *fences = sim->db.content.fences;
    view->silence_ms = SILENCE_MS;
    memcpy(view->cluster_id, fences[0].cluster_id, CLUSTER_ID_BYTES);
    view->version_base = sim->history.groups[0].version_base;
    for (uint32_t g = 0; g < SIM_GROUPS_MAX; g++) {
        if (!fences[g].present) {
            continue;
        }
        bool silent = sim->clock.now_us >= sim->recover->changed_us[g] + UINT64_C(1000) * SILENCE_MS;
        view->fences[g] = (struct recovery_fence){.term = fences[g].term,
            .last_batch = fences[g].last_batch,
            .has_progress = fences[g].last_batch != 0 && fences[g].progress.batch == fences[g].last_batch,
            .use = silent ? RECOVERY_FENCE_SILENT : RECOVERY_FENCE_WATCHED};
        if (g >= view->groups) {
            view->groups = g + 1;
        }
    }
}

/* As node/process/node_recover.c does. */
static enum cluster_nodes_verdict plan_on(struct sim_node *n, struct recovery *plan)
{
    plan->ask_id = 0;
    if (!sim_node_runs(n) || n->roster.copy.cluster_tag == 0) {
        return NODES_NOT_NOW;
    }
    struct group_report own[LIMIT_GROUPS];
    struct recovery_view view = {0};
    const struct cluster_nodes *list = &n->roster.copy.members;
    if (list->version == 0) {
        list = &n->sim->recover->file;
    }
    roster_view_nodes(&n->roster, own, &view);
    view_fence_rows(n->sim, &view);
    sim_recover_spoil_view(list, &n->sim->recover->lost, &view);
    enum cluster_nodes_verdict verdict = recovery_plan(list, &n->sim->recover->lost, &view, plan);
    if (verdict == NODES_CHANGED) {
        sim_recover_spoil_plan(&view, plan);
    } else if (verdict != NODES_UNCHANGED) {
        sim_trace(n->sim, "node %u: recover: %s", n->index, plan->why);
    }
    return verdict;
}

static void accept_plan(struct sim_node *n, const struct recovery *plan)
{
    sim_recover_check_plan(n->sim, plan);
    n->sim->recover->planned_version = plan->next.version;
    if (recovery_restarts_first_group(plan)) {
        roster_set_nodes(&n->roster, &plan->next, sim_node_now_ms(n));
    } else {
        group_propose_nodes(n->replicas[0].group, &plan->next);
    }
    sim_node_schedule_turn(n);
}

/* Other operators ask the other nodes at the same moment, before the list of @first has reached them. */
static void ask_beside(const struct sim_node *first)
{
    struct sim *sim = first->sim;
    for (struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
        struct recovery plan;
        if (n != first && remains(n) && plan_on(n, &plan) == NODES_CHANGED) {
            accept_plan(n, &plan);
        }
    }
}

/* Run `wbclient recover --accept-loss` once. Returns whether groups got a new start. */
static bool ask_to_recover(struct sim *sim)
{
    struct sim_node *n = draw_remaining_node(sim);
    struct recovery plan;
    enum cluster_nodes_verdict verdict = plan_on(n, &plan);
    if (plan.ask_id != 0) {
        n = &sim->nodes[plan.ask_id - 1];
        verdict = is_lost(n) ? NODES_NOT_NOW : plan_on(n, &plan);
    }
    if (verdict != NODES_CHANGED) {
        return false;
    }
    accept_plan(n, &plan);
    ask_beside(n);
    return true;
}

static bool ask_for(struct sim *sim, uint64_t ms)
{
    for (uint64_t asked_ms = 0; asked_ms < ms && !sim->history.failed; asked_ms += ASK_EVERY_MS) {
        if (ask_to_recover(sim)) {
            return true;
        }
        pass_time(sim, ASK_EVERY_MS);
    }
    return false;
}

/* The first attempt, while the lost nodes may still run. Returns whether it was accepted. */
static bool recover_beside_lost_nodes(struct sim *sim, enum sim_loss loss)
{
    if (sim_chance(&sim->clock, 500)) {
        /* Two draws in one call would be made in another order on arm64, or by clang. */
        uint64_t down_ms = sim_between(&sim->clock, DOWN_MAX_MS / 3, DOWN_MAX_MS);
        crash_for_a_while(find_best_survivor(sim), down_ms);
    }
    bool accepted = ask_for(sim, CUT_OFF_MS);
    if (accepted && loss == SIM_LOSS_FROZEN) {
        thaw_lost_nodes(sim);
        /* Its cuts can lose a list that was only proposed. The command then fails, and is repeated. */
        accepted = sim->members->list.version >= sim->recover->planned_version;
    }
    end_lost_nodes(sim);
    return accepted;
}

static bool wait_until_settled(struct sim *sim, uint64_t ms)
{
    for (uint64_t waited_ms = 0; waited_ms < ms && !sim->history.failed; waited_ms += ASK_EVERY_MS) {
        if (sim_recover_find_unsettled(sim) == NULL) {
            return true;
        }
        pass_time(sim, ASK_EVERY_MS);
    }
    return false;
}

/* A recovery is refused while a node is down that is not lost. So the operator's patience begins later. */
static void wait_for_remaining_nodes(struct sim *sim)
{
    for (const struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
        for (uint64_t ms = 0; remains(n) && !sim_node_runs(n) && ms < RECOVERY_MS; ms += ASK_EVERY_MS) {
            pass_time(sim, ASK_EVERY_MS);
        }
    }
}

static void recover_until_settled(struct sim *sim, bool accepted)
{
    if (!accepted) {
        wait_for_remaining_nodes(sim);
        (void)ask_for(sim, PATIENCE_MS);
    }
    bool undisturbed = true;
    for (unsigned i = 0; i < MISHAPS_MAX && sim_chance(&sim->clock, 600); i++) {
        cause_mishap(sim);
        undisturbed = false;
    }
    pass_up_to(sim, 1500);
    sim->recover->key_step = 0;
    uint64_t end_us = sim->clock.now_us + UINT64_C(1000) * (undisturbed ? PATIENCE_MS : RECOVERY_MS);
    while (!wait_until_settled(sim, PATIENCE_MS) && !sim->history.failed) {
        if (sim->clock.now_us > end_us) {
            sim_history_fail(&sim->history, "%s long after the recovery", sim_recover_find_unsettled(sim));
        } else if (ask_to_recover(sim)) {
            sim->result->recoveries_repeated++;
            if (undisturbed) {
                sim_history_fail(&sim->history, "the recovery must be repeated without another fault");
            }
        }
    }
}

/* ---- A run ---- */

void sim_recover_start(struct sim *sim)
{
    if (!sim->config->recover) {
        return;
    }
    struct sim_recover *r = sim->recover = xcalloc(1, sizeof *r);
    r->file = sim->members->list;
    list_init(&r->writes);
    for (unsigned key = 0; key < SIM_RECOVER_KEYS; key++) {
        snprintf(r->names[key], sizeof r->names[key], "saved%u", key);
    }
    if (sim->config->seed % 3 != 0) {
        sim->scale->groups = 0;
    }
    if (sim->config->seed % 3 == 1) {
        sim_members_stop(sim);
    }
}

static void begin_recovery_part(struct sim *sim)
{
    struct sim_recover *r = sim->recover;
    sim_trace(sim, "the part with a recovery begins");
    r->begun = true;
    r->key_step = 1;
    r->was_placed = cluster_nodes_are_placed(&sim->members->list);
    sim->db.on_commit = sim_recover_check_commit;
    sim->db.on_changed = on_fence_changed;
    for (uint32_t g = 0; g < SIM_GROUPS_MAX; g++) {
        r->splits[g].index = sim->scale->of[g].split_index;
    }
    sim_recover_set_defect(sim->config->node_defect);
}

void sim_recover_run(struct sim *sim)
{
    if (sim->recover == NULL || sim->history.failed) {
        return;
    }
    begin_recovery_part(sim);
    uint32_t victims = draw_victims(sim);
    bool splits = sim->recover->was_placed && sim_chance(&sim->clock, 500);
    enum sim_loss loss = SIM_LOSS_DEAD;
    if (!splits && sim_chance(&sim->clock, 400)) {
        loss = sim_chance(&sim->clock, 500) ? SIM_LOSS_CUT_OFF : SIM_LOSS_FROZEN;
    }
    lead_up_to_disaster(sim, victims, splits);
    sim->recover->list_version = sim->members->list.version;
    strike(sim, victims, loss);
    recover_until_settled(sim, recover_beside_lost_nodes(sim, loss));
    if (!sim->history.failed) {
        sim_recover_compare(sim);
    }
    sim_recover_set_defect(SIM_SOUND);
}

void sim_recover_deinit(struct sim *sim)
{
    if (sim->recover != NULL) {
        list_for_each (link, tmp, &sim->recover->writes) {
            free(list_entry(link, struct sim_recover_write, link));
        }
        free(sim->recover);
    }
}
