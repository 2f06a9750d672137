/* What fails, and when: drawn from the seed. To add a fault, add a row to `faults`, and
 * undo it in on_heal or sim_faults_heal. */
#include <string.h>

#include "cluster-tests/sim/tables/sim_tables.h"
#include "cluster-tests/sim/workloads/sim_members.h"

enum {
    LAG_STEPS = 4,
    LAG_STEP_US = 200 * 1000,
    LAG_STEP_EVERY_US = 450 * 1000,
    ADVERSARY_MAX_US = 2000 * 1000,
    CLOCK_STEP_MAX_US = 2000 * 1000,
    OUTAGE_MAX_US = 20 * 1000 * 1000,
    BLACKOUT_BEHIND_MS = 5000,
    STRIKE_MAX_US = 3000,
    MOVE_LOCKED_PERMILLE = 300,
    EVERY_MIN_US = 5 * 1000,
    EVERY_MAX_US = 300 * 1000,
    OUTAGE_EVERY_MAX_US = 3000 * 1000,
};

static void on_restart(struct sim_event *event)
{
    struct sim_node *n = list_entry(event, struct sim_node, recovery);
    if (n->crashing) { /* its memory is still being released */
        sim_schedule(&n->sim->clock, &n->recovery, NULL, 100, on_restart);
        return;
    }
    if (!n->alive) {
        sim_node_boot(n);
    }
}

void sim_faults_start_later(struct sim_node *n, uint64_t delay_us)
{
    sim_cancel(&n->sim->clock, &n->recovery);
    sim_schedule(&n->sim->clock, &n->recovery, NULL, delay_us, on_restart);
}

static void on_resume(struct sim_event *event)
{
    sim_node_resume(list_entry(event, struct sim_node, recovery));
}

static struct sim_node *any_node(struct sim *sim)
{
    return &sim->nodes[sim_draw_node(sim)];
}

/* A node that leads the group at which the fault is aimed, or any node. */
static struct sim_node *leading_node(struct sim *sim)
{
    uint32_t g = sim->struck_group;
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        struct sim_node *n = &sim->nodes[i];
        if (n->alive && n->replicas[g].ready_term != 0) {
            return n;
        }
    }
    return any_node(sim);
}

static uint64_t draw_time_us(struct sim *sim)
{
    /* Mostly short, sometimes longer than an election. */
    return 1000 * (sim_chance(&sim->clock, 300) ? sim_between(&sim->clock, 300, 2000)
                                                : sim_between(&sim->clock, 1, 200));
}

void sim_faults_crash(struct sim *sim, struct sim_node *n)
{
    if (n->alive && !n->crashing) {
        sim_node_crash(n);
        sim_schedule(&sim->clock, &n->recovery, NULL, draw_time_us(sim), on_restart);
    }
}

static void crash_node(struct sim *sim)
{
    sim_faults_crash(sim, sim_chance(&sim->clock, 750) ? leading_node(sim) : any_node(sim));
}

/* The nodes may start again with clocks that are behind. The next leader then repeats the log's last
 * stamp. */
static void crash_all_nodes(struct sim *sim)
{
    int64_t behind_ms = sim_chance(&sim->clock, 500) ? BLACKOUT_BEHIND_MS : 0;
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        sim->nodes[i].wall_offset_ms -= behind_ms;
        sim_faults_crash(sim, &sim->nodes[i]);
    }
}

static struct sim_node *leading_or_any_node(struct sim *sim)
{
    return sim_chance(&sim->clock, 500) ? leading_node(sim) : any_node(sim);
}

static void pause_node(struct sim *sim, struct sim_node *n, uint64_t duration_us)
{
    if (n->alive && !n->crashing && !n->process.paused) {
        sim_node_pause(n);
        sim_schedule(&sim->clock, &n->recovery, NULL, duration_us, on_resume);
    }
}

static void cut_links(struct sim *sim)
{
    unsigned from = sim_chance(&sim->clock, 600) ? leading_node(sim)->index : any_node(sim)->index;
    bool both = sim_chance(&sim->clock, 500);
    bool isolate = sim_chance(&sim->clock, 500);
    for (unsigned to = 0; to < sim->n_nodes; to++) {
        if (isolate || sim_chance(&sim->clock, 400)) {
            sim_net_cut(&sim->net, from, to, true);
            if (both) {
                sim_net_cut(&sim->net, to, from, true);
            }
        }
    }
    sim_trace(sim, "network: node %u is cut off%s%s", from, isolate ? "" : " from some",
        both ? "" : ", outwards only");
}

static void transfer_leadership(struct sim *sim)
{
    struct sim_node *n = any_node(sim);
    uint32_t g = (uint32_t)sim_random(&sim->clock, sim->n_groups);
    if (n->alive && !n->crashing && !n->process.paused && n->replicas[g].ready_term != 0) {
        uint64_t to = sim_random(&sim->clock, sim->n_nodes + 1);
        sim_trace(sim, "node %u group %u: hands over to %llu", n->index, g, (unsigned long long)to);
        (void)replica_transfer(&n->replicas[g].replica, to); /* it may refuse */
        sim_node_schedule_turn(n);
    }
}

static void slow_disk(struct sim *sim)
{
    struct sim_node *n = any_node(sim);
    for (uint32_t g = 0; n->alive && g < sim->n_groups; g++) {
        n->replicas[g].io.disk_min_us = SIM_DISK_MIN_US;
        n->replicas[g].io.disk_max_us = 1000 * sim_between(&sim->clock, 3, 100);
    }
}

/* End the faults of network and database. Crashed and paused nodes recover at a time of their own. */
static void on_heal(struct sim_event *event)
{
    struct sim *sim = list_entry(event, struct sim, healing);
    sim_trace(sim, "network and database are healed");
    sim_net_heal(&sim->net);
    sim_cancel(&sim->clock, &sim->lag);
    sim->lagged = false;
    sim->net.loss_permille = 0;
    sim->net.latency_max_us = 2000;
    fake_db_set_down(&sim->db, false);
    sim_travel_end_standby(sim);
}

/* Let a leader receive its messages later and later, so slowly that it stays ready; then cut it off. So it
 * is the last one to notice the next leader, and has much in flight that is long committed. */
static void on_lag(struct sim_event *event)
{
    struct sim *sim = list_entry(event, struct sim, lag);
    struct sim_net *net = &sim->net;
    bool last = sim->lag_step++ == LAG_STEPS;
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        if (last) {
            sim_net_cut(net, sim->lagging, i, true);
        } else {
            net->detour_us[i][sim->lagging] += LAG_STEP_US;
        }
    }
    sim_trace(sim, last ? "network: node %u is cut off, outwards only" : "network: node %u receives late",
        sim->lagging);
    if (!last) {
        sim_schedule(&sim->clock, &sim->lag, NULL, LAG_STEP_EVERY_US, on_lag);
    } else {
        sim_cancel(&sim->clock, &sim->healing);
        sim_schedule(&sim->clock, &sim->healing, NULL, 1000 * sim_between(&sim->clock, 700, 1500), on_heal);
    }
}

static void start_lag(struct sim *sim)
{
    if (!sim->lagged && !sim_scheduled(&sim->healing)) {
        sim->lagged = true;
        sim->lagging = leading_node(sim)->index;
        sim->lag_step = 0;
        sim_schedule(&sim->clock, &sim->lag, NULL, 0, on_lag);
    }
}

void sim_faults_wipe(struct sim *sim, struct sim_node *n)
{
    if (sim_members_have_quorums(sim, n)) {
        sim_faults_crash(sim, n);
        sim_roster_wipe(n);
    }
}

/* Wipe a node that went on. Without the leader, it could make a majority with the one left behind. */
static void on_wipe(struct sim_event *event)
{
    struct sim *sim = list_entry(event, struct sim, wiping);
    uint64_t other = sim->left_behind + sim_between(&sim->clock, 1, sim->n_nodes - 1);
    sim_faults_wipe(sim, &sim->nodes[other % sim->n_nodes]);
    struct sim_replica *leader = sim_ready_leader(sim, (uint32_t)sim_random(&sim->clock, sim->n_groups));
    if (leader != NULL && sim_chance(&sim->clock, 500)) {
        sim_faults_crash(sim, leader->node);
    }
}

/* Pause a leader or cut a node off, and wipe another node when the rest has gone on without it. */
static void leave_behind_and_wipe(struct sim *sim)
{
    bool pauses = sim_chance(&sim->clock, 500);
    struct sim_node *n = pauses ? leading_node(sim) : any_node(sim);
    uint64_t delay_us = 1000 * sim_between(&sim->clock, 50, 1200), duration_us = delay_us + draw_time_us(sim);
    if (pauses) {
        pause_node(sim, n, duration_us);
    } else {
        for (unsigned i = 0; i < sim->n_nodes; i++) {
            sim_net_cut(&sim->net, n->index, i, true);
            sim_net_cut(&sim->net, i, n->index, true);
        }
        sim_trace(sim, "network: node %u is cut off", n->index);
        sim_cancel(&sim->clock, &sim->healing);
        sim_schedule(&sim->clock, &sim->healing, NULL, duration_us, on_heal);
    }
    sim->left_behind = n->index;
    sim_schedule(&sim->clock, &sim->wiping, NULL, delay_us, on_wipe);
}

static void lose_folder(struct sim *sim)
{
    struct sim_node *without_vote = sim_roster_find_without_vote(sim);
    if (without_vote != NULL && sim_chance(&sim->clock, 200)) {
        sim_faults_wipe(sim, without_vote);
    } else if (without_vote != NULL || sim_scheduled(&sim->wiping) || sim_chance(&sim->clock, 400)) {
        sim_faults_wipe(sim, leading_or_any_node(sim));
    } else {
        leave_behind_and_wipe(sim);
    }
}

/* Set a node's clock, sometimes far off. */
static void set_clock(struct sim *sim)
{
    struct sim_node *n = any_node(sim);
    int64_t most_ms = sim_chance(&sim->clock, 200) ? 600 * 1000 : 3000;
    n->wall_offset_ms = (int64_t)sim_between(&sim->clock, 0, 2 * (uint64_t)most_ms) - most_ms;
    sim->result->clocks_set++;
    sim_trace(sim, "node %u: its clock is set, to %lld ms ahead", n->index, (long long)n->wall_offset_ms);
}

/* Unlock what a client outside the cluster had locked. */
static void on_foreign_lock_released(struct sim_event *event)
{
    struct sim *sim = list_entry(event, struct sim, adversary);
    sim_trace(sim, "database: other clients have no locks");
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        fake_db_lock_fence(&sim->db, g, false);
    }
    fake_db_lock_rows(&sim->db, false);
}

static struct bytes draw_key_to_lock(struct sim *sim)
{
    if (sim->tables != NULL && sim_chance(&sim->clock, 700)) {
        return sim_tables_draw_key(sim);
    }
    return bytes_from_text(sim->history.keys[sim_random(&sim->clock, sim->n_keys)].name);
}

static void lock_key(struct sim *sim, struct bytes key)
{
    sim_trace(sim, "database: another client locks %s", key.data);
    fake_db_lock_key(&sim->db, key);
}

void sim_faults_lock_rows(struct sim *sim)
{
    for (uint64_t n = sim_between(&sim->clock, 1, FAKE_LOCKED_ROWS_MAX); n > 0; n--) {
        lock_key(sim, draw_key_to_lock(sim));
    }
}

void sim_faults_lock_moved_row(struct sim *sim, struct bytes key)
{
    if (sim_scheduled(&sim->fault) && !sim_scheduled(&sim->adversary) &&
        sim->fault_weights[FAULT_LOCK] != 0 && sim_chance(&sim->clock, MOVE_LOCKED_PERMILLE) &&
        sim_act_begins(sim, ACT_STRIKE)) {
        lock_key(sim, key);
        sim->result->moves_locked++;
        sim_schedule(&sim->clock, &sim->adversary, NULL, ADVERSARY_MAX_US, on_foreign_lock_released);
    }
    sim->clock.event_state = 0;
}

static void lock_database(struct sim *sim)
{
    if (sim_scheduled(&sim->adversary)) {
        return;
    }
    uint32_t g = (uint32_t)sim_random(&sim->clock, sim->n_groups + 1);
    if (sim_chance(&sim->clock, 500)) {
        sim_faults_lock_rows(sim);
    } else if (g < sim->n_groups) {
        sim_trace(sim, "database: another client locks the fence row of group %u", g);
        fake_db_lock_fence(&sim->db, g, true);
    } else {
        sim_trace(sim, "database: another client locks all tables");
        fake_db_lock_rows(&sim->db, true);
    }
    sim_schedule(&sim->clock, &sim->adversary, NULL, sim_between(&sim->clock, 1000, ADVERSARY_MAX_US),
        on_foreign_lock_released);
}

/* Replace the database by another copy, sometimes as a standby at first, and sometimes with a change of
 * leader. */
static void travel_in_time(struct sim *sim)
{
    bool standby = sim_chance(&sim->clock, 300);
    if (sim->config->double_failovers) {
        sim_travel(sim, false);
    }
    if (sim_travel(sim, standby) && sim_chance(&sim->clock, 400)) {
        sim_faults_crash(sim, leading_node(sim));
    }
}

static void set_server_clock(struct sim *sim)
{
    sim->db.clock_offset_us += (int64_t)sim_random(&sim->clock, CLOCK_STEP_MAX_US);
}

static void take_database_down(struct sim *sim)
{
    sim_trace(sim, "database: down");
    fake_db_set_down(&sim->db, true);
}

static void pause_some_node(struct sim *sim)
{
    struct sim_node *n = leading_or_any_node(sim);
    pause_node(sim, n, draw_time_us(sim));
}

static void lose_messages(struct sim *sim)
{
    sim_trace(sim, "network: slow, and loses messages");
    sim->net.loss_permille = (unsigned)sim_random(&sim->clock, 200);
    sim->net.latency_max_us = 1000 * sim_between(&sim->clock, 2, 60);
}

bool sim_faults_log_is_full(struct sim *sim)
{
    if (sim->faults_over || sim->fault_free || !sim_chance(&sim->clock, sim->log_full_permille)) {
        return false;
    }
    sim->result->entries_refused++;
    return true;
}

/* ---- Drawing the faults ---- */

static const struct {
    const char *name;
    unsigned usual_weight;
    void (*begin)(struct sim *sim); /* NULL: see sim_faults_chance */
} faults[SIM_FAULTS] = {
    [FAULT_CRASH] = {"crash", 16, crash_node},
    [FAULT_BLACKOUT] = {"blackout", 2, crash_all_nodes},
    [FAULT_PAUSE] = {"pause", 8, pause_some_node},
    [FAULT_CUT] = {"cut", 8, cut_links},
    [FAULT_LOSS] = {"loss", 4, lose_messages},
    [FAULT_LAG] = {"lag", 4, start_lag},
    [FAULT_HAND_OVER] = {"hand-over", 8, transfer_leadership},
    [FAULT_DISK] = {"slow-disk", 4, slow_disk},
    [FAULT_CLOCK] = {"clock", 4, set_clock},
    [FAULT_WIPE] = {"wipe", 5, lose_folder},
    [FAULT_OUTAGE] = {"outage", 4, take_database_down},
    [FAULT_REFUSAL] = {"refusal", 7, sim_rows_refuse},
    [FAULT_LOCK] = {"lock", 7, lock_database},
    [FAULT_TRAVEL] = {"travel", 9, travel_in_time},
    [FAULT_SERVER_CLOCK] = {"server-clock", 3, set_server_clock},
    [FAULT_MIGRATION] = {"migration", 6, sim_tables_migrate},
    [FAULT_CALM] = {"calm", 1, sim_fault_free_begin},
    [FAULT_FLAKY] = {"flaky-database", 1, NULL},
    [FAULT_FULL_LOG] = {"full-log", 1, NULL},
    [FAULT_RELAY] = {"broken-relay", 1, NULL},
    [FAULT_STOP] = {"stop", 1, NULL},
};

const char *sim_fault_name(enum sim_fault fault)
{
    return faults[fault].name;
}

void sim_faults_draw(struct sim *sim)
{
    static const unsigned most_permille[SIM_MOMENTS] = {[AT_WRITE] = 10,
        [AT_COMMIT] = 30,
        [AT_QUARANTINE] = 100,
        [AT_REWIND] = 500,
        [AT_MAPPING] = 500,
        [AT_SPLIT] = 900};
    const struct sim_config *config = sim->config;
    struct sim_clock *c = &sim->clock;
    unsigned absent_permille = sim_chance(c, 600) ? 0 : (unsigned)sim_random(c, 1000);
    for (unsigned f = 0; f < SIM_FAULTS; f++) {
        unsigned weight = sim_weight(c, faults[f].usual_weight),
                 usual = faults[f].usual_weight * SIM_WEIGHT_UNIT;
        bool is_of_database = f >= FAULT_OUTAGE && f < FAULT_FLAKY;
        if (sim_chance(c, absent_permille) || (config->lean && is_of_database)) {
            weight = 0;
        }
        if (config->names_faults) {
            weight = (config->faults >> f & 1) != 0 ? usual : 0;
        } else if (is_of_database && config->outage_minutes != 0) {
            weight = 8 * usual;
        }
        sim->fault_weights[f] = weight;
    }
    for (unsigned moment = 0; moment < SIM_MOMENTS; moment++) {
        sim->strike_permille[moment] =
            sim_chance(c, 400) ? (unsigned)sim_random(c, most_permille[moment]) : 0;
    }
    sim->travels = sim->fault_weights[FAULT_TRAVEL] != 0;
    /* Mapped rows and large values need several flushes between two faults. */
    sim->fault_every_max_us = config->outage_minutes != 0
                                  ? OUTAGE_EVERY_MAX_US
                                  : (config->tables || config->large ? 3 : 1) * (uint64_t)EVERY_MAX_US;
}

unsigned sim_faults_chance(struct sim *sim, enum sim_fault fault, unsigned most_permille)
{
    bool acts = sim_act_begins(sim, ACT_FAULT) && sim->fault_weights[fault] != 0;
    unsigned permille = acts ? (unsigned)sim_random(&sim->clock, most_permille) : 0;
    sim->clock.event_state = 0;
    if (permille > 0) {
        sim_trace(sim, "fault for the whole run: %s, %u permille", faults[fault].name, permille);
    }
    return permille;
}

static bool has_lasting_fault(const struct sim *sim)
{
    bool foul = sim->db.down || sim->db.standby || sim->net.loss_permille > 0;
    for (unsigned i = 0; i < sim->n_nodes * SIM_NODES_MAX; i++) {
        foul = foul || sim->net.cut[i / SIM_NODES_MAX][i % SIM_NODES_MAX];
    }
    return foul;
}

static uint64_t draw_fault_duration_us(struct sim *sim)
{
    if (sim->config->outage_minutes != 0 && sim_chance(&sim->clock, 200)) {
        return sim_random(&sim->clock, OUTAGE_MAX_US);
    }
    return sim_chance(&sim->clock, 400) ? 1000 * sim_between(&sim->clock, 300, 1200) : draw_time_us(sim);
}

/* Begin one of the faults below @end, or none. */
static void begin_fault(struct sim *sim, enum sim_fault end)
{
    unsigned weights[SIM_FAULTS];
    memcpy(weights, sim->fault_weights, sizeof weights);
    weights[end] = 10 * SIM_WEIGHT_UNIT;
    unsigned fault = sim_pick(&sim->clock, weights, end + 1);
    if (fault != end && !sim->lagged) {
        faults[fault].begin(sim);
    }
    if (has_lasting_fault(sim) && !sim_scheduled(&sim->healing) && !sim->lagged) {
        sim_schedule(&sim->clock, &sim->healing, NULL, draw_fault_duration_us(sim), on_heal);
    }
}

static void on_fault(struct sim_event *event)
{
    struct sim *sim = list_entry(event, struct sim, fault);
    if (sim->faults_left == 0) {
        return;
    }
    sim->faults_left -= sim->config->outage_minutes == 0;
    bool acts = sim_act_begins(sim, ACT_FAULT);
    sim_faults_continue(sim);
    sim->struck_group = (uint32_t)sim_random(&sim->clock, sim->n_groups);
    if (acts) {
        begin_fault(sim, FAULT_FLAKY);
    }
}

static void on_strike(struct sim_event *event)
{
    struct sim *sim = list_entry(event, struct sim, strike);
    if (sim_scheduled(&sim->fault) && sim_act_begins(sim, ACT_STRIKE)) {
        sim->result->strikes_at_moments++;
        begin_fault(sim, FAULT_CALM);
    }
}

void sim_faults_strike(struct sim *sim, enum sim_moment moment, uint32_t group)
{
    struct sim_clock *c = &sim->clock;
    if (sim_scheduled(&sim->fault) && !sim_scheduled(&sim->strike) &&
        sim_chance(c, sim->strike_permille[moment])) {
        sim->struck_group = group;
        sim_schedule(c, &sim->strike, NULL, sim_chance(c, 500) ? 0 : sim_random(c, STRIKE_MAX_US), on_strike);
    }
}

void sim_faults_applied(const struct sim_replica *s, const Wblog__Entry *entry)
{
    /* A leader sends a batch, with its COMMIT, when it has applied FlushBegin. */
    static const Wblog__Entry__CommandCase commands[SIM_MOMENTS] = {[AT_WRITE] = WBLOG__ENTRY__COMMAND_WRITES,
        [AT_COMMIT] = WBLOG__ENTRY__COMMAND_FLUSH_BEGIN,
        [AT_QUARANTINE] = WBLOG__ENTRY__COMMAND_QUARANTINE,
        [AT_REWIND] = WBLOG__ENTRY__COMMAND_REWIND,
        [AT_MAPPING] = WBLOG__ENTRY__COMMAND_MAPS,
        [AT_SPLIT] = WBLOG__ENTRY__COMMAND_SPLIT};
    for (unsigned moment = 0; moment < SIM_MOMENTS; moment++) {
        if (entry->command_case == commands[moment]) {
            sim_faults_strike(s->node->sim, moment, s->index);
        }
    }
}

void sim_faults_continue(struct sim *sim)
{
    sim_schedule(&sim->clock, &sim->fault, NULL,
        sim_between(&sim->clock, EVERY_MIN_US, sim->fault_every_max_us), on_fault);
}

void sim_faults_start(struct sim *sim)
{
    struct fake_db *db = &sim->db;
    db->cut_permille = sim_faults_chance(sim, FAULT_FLAKY, 40);
    db->transient_permille = sim_faults_chance(sim, FAULT_FLAKY, 20);
    db->slow_permille = sim_faults_chance(sim, FAULT_FLAKY, 60);
    sim->log_full_permille = sim_faults_chance(sim, FAULT_FULL_LOG, 40);
    db->slow_max_us = 1000 * sim_between(&sim->clock, 20, sim->config->lean ? 20 : 3000);
    sim_schedule(&sim->clock, &sim->fault, NULL, 1000 * sim_between(&sim->clock, 100, 1500), on_fault);
}

void sim_faults_heal(struct sim *sim)
{
    sim_cancel(&sim->clock, &sim->fault);
    sim_cancel(&sim->clock, &sim->healing);
    sim_cancel(&sim->clock, &sim->lag);
    sim_cancel(&sim->clock, &sim->adversary);
    sim_cancel(&sim->clock, &sim->wiping);
    on_heal(&sim->healing);
    on_foreign_lock_released(&sim->adversary);
    sim->db.cut_permille = 0;
    sim->db.transient_permille = 0;
    sim->db.slow_permille = 0;
    /* A flush connects anew after each refused batch, and whenever groups take turns on a connection. So slow
     * connects are a lasting fault: they delay batches, and with them the refresh of their rows. */
    sim->db.connect_us = 0;
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        struct sim_node *n = &sim->nodes[i];
        sim_node_resume(n);
        for (uint32_t g = 0; g < sim->n_groups; g++) {
            n->replicas[g].io.disk_min_us = SIM_DISK_MIN_US;
            n->replicas[g].io.disk_max_us = SIM_DISK_MAX_US;
        }
        if (!n->alive || n->crashing) {
            sim_schedule(&sim->clock, &n->recovery, NULL, 1, on_restart);
        }
    }
}

void sim_faults_stop(struct sim *sim)
{
    sim->faults_left = 0;
    sim_cancel(&sim->clock, &sim->fault_free_end);
    sim->fault_free = false;
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        if (sim->nodes[i].level_max < level_max()) {
            sim_faults_crash(sim, &sim->nodes[i]); /* it comes back upgraded */
        }
    }
    sim_faults_heal(sim);
    sim_travel_stop(sim);
    if (sim_chance(&sim->clock, 500)) {
        sim_rows_repair(sim);
    }
}
