/* What fails, and when: drawn from the seed. To add a fault, add a case to disturb_nodes or
 * disturb_database, and undo it in on_heal or sim_faults_heal. */
#include <string.h>

#include "cluster-tests/sim/workloads/sim_collections.h"
#include "cluster-tests/sim/workloads/sim_counters.h"
#include "cluster-tests/sim/workloads/sim_shop.h"
#include "cluster-tests/sim/workloads/sim_members.h"

enum {
    LAG_STEPS = 4,
    LAG_STEP_US = 200 * 1000,
    LAG_STEP_EVERY_US = 450 * 1000,
    ADVERSARY_MAX_US = 2000 * 1000,
    CLOCK_STEP_MAX_US = 2000 * 1000,
    OUTAGE_MAX_US = 20 * 1000 * 1000,
    EVERY_MIN_US = 5 * 1000,
    EVERY_MAX_US = 300 * 1000,
    SHOP_SLOWER = 3, /* its clerks need several flushes between two faults */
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

/* Draw a node that leads a group, or any node. */
static struct sim_node *leading_node(struct sim *sim)
{
    uint32_t g = (uint32_t)sim_random(&sim->clock, sim->n_groups);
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

static void crash_all_nodes(struct sim *sim)
{
    for (unsigned i = 0; i < sim->n_nodes; i++) {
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

static struct fake_text draw_key_to_lock(struct sim *sim)
{
    struct sim_clock *c = &sim->clock;
    struct fake_text key = {""};
    if (sim->shop != NULL && sim_chance(c, 600)) {
        return shop_key(sim_shop_draw_busy_row(sim->shop));
    }
    if (sim->collections != NULL) {
        return member_row_key(sim_collections_draw_row(sim->collections));
    }
    if (sim->signups != NULL) {
        return account_key(sim->db.content.accounts.sequence);
    }
    if (sim->counters != NULL) {
        return counter_key(
            sim_chance(c, 400) ? sim->counters->hot_page : (unsigned)sim_random(c, COUNTER_PAGES));
    }
    if (sim->table != NULL && sim_chance(c, 600)) {
        struct bytes user = fake_user_key((unsigned)sim_random(c, FAKE_USERS));
        memcpy(key.chars, user.data, user.len);
    } else {
        memcpy(key.chars, sim->history.keys[sim_random(c, sim->n_keys)].name, SIM_KEY_BYTES);
    }
    return key;
}

void sim_faults_lock_rows(struct sim *sim)
{
    for (uint64_t n = sim_between(&sim->clock, 1, FAKE_LOCKED_ROWS_MAX); n > 0; n--) {
        struct fake_text key = draw_key_to_lock(sim);
        sim_trace(sim, "database: another client locks %s", key.chars);
        fake_db_lock_key(&sim->db, bytes_from_text(key.chars));
    }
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

/* ---- Drawing the next fault ---- */

static void take_database_down(struct sim *sim)
{
    sim_trace(sim, "database: down");
    fake_db_set_down(&sim->db, true);
}

static void disturb_database(struct sim *sim)
{
    switch (sim_random(&sim->clock, 8)) {
    case 0:
        take_database_down(sim);
        break;
    case 1:
    case 2:
        sim_rows_refuse(sim);
        break;
    case 3:
    case 4:
        lock_database(sim);
        break;
    case 5:
    case 6:
        travel_in_time(sim);
        break;
    default:
        set_server_clock(sim);
        break;
    }
}

static void disturb_nodes(struct sim *sim)
{
    switch (sim_random(&sim->clock, 15)) {
    case 0:
        sim_faults_crash(sim, any_node(sim));
        break;
    case 1:
    case 2:
    case 3:
        sim_faults_crash(sim, leading_node(sim));
        break;
    case 4:
        if (sim_chance(&sim->clock, 300)) {
            crash_all_nodes(sim);
        }
        break;
    case 5:
    case 6: {
        struct sim_node *n = leading_or_any_node(sim);
        pause_node(sim, n, draw_time_us(sim));
        break;
    }
    case 7:
    case 8:
        cut_links(sim);
        break;
    case 9:
        sim->net.loss_permille = (unsigned)sim_random(&sim->clock, 200);
        sim->net.latency_max_us = 1000 * sim_between(&sim->clock, 2, 60);
        break;
    case 10:
    case 11:
        transfer_leadership(sim);
        break;
    case 12:
        slow_disk(sim);
        break;
    case 13:
        set_clock(sim);
        break;
    default:
        start_lag(sim);
        break;
    }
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

static void on_fault(struct sim_event *event);

static void schedule_fault(struct sim *sim)
{
    uint64_t most_us = sim->config->outage_minutes != 0 ? OUTAGE_EVERY_MAX_US : EVERY_MAX_US;
    most_us *= sim->shop != NULL || sim->counters != NULL || sim->signups != NULL ||
                       sim->collections != NULL || sim->large != NULL
                   ? SHOP_SLOWER
                   : 1;
    sim_schedule(&sim->clock, &sim->fault, NULL, sim_between(&sim->clock, EVERY_MIN_US, most_us), on_fault);
}

static void on_fault(struct sim_event *event)
{
    struct sim *sim = list_entry(event, struct sim, fault);
    bool outage = sim->config->outage_minutes != 0;
    if (sim->faults_left == 0) {
        return;
    }
    sim->faults_left -= !outage;
    if (sim->lagged) {
        schedule_fault(sim);
        return;
    }
    uint64_t die = sim->config->lean ? sim_between(&sim->clock, 30, 99) : sim_random(&sim->clock, 100);
    if (die < 2 || (outage && die < 6)) {
        sim_fault_free_begin(sim); /* the next fault is drawn at its end */
        return;
    }
    if (((sim->shop != NULL || sim->collections != NULL || sim->large != NULL) && die < 10) ||
        ((sim->counters != NULL || sim->signups != NULL) && die < 14)) {
        travel_in_time(sim);
    } else if (die < (outage ? 80 : 30)) {
        disturb_database(sim);
    } else if (die < 90) {
        disturb_nodes(sim);
    } else if (die < 97 && sim->wipes) {
        lose_folder(sim);
    } /* else nothing happens */
    if (has_lasting_fault(sim) && !sim_scheduled(&sim->healing)) {
        sim_schedule(&sim->clock, &sim->healing, NULL, draw_fault_duration_us(sim), on_heal);
    }
    schedule_fault(sim);
}

void sim_faults_continue(struct sim *sim)
{
    schedule_fault(sim);
}

void sim_faults_start(struct sim *sim)
{
    struct fake_db *db = &sim->db;
    db->cut_permille = (unsigned)sim_random(&sim->clock, 40);
    db->transient_permille = (unsigned)sim_random(&sim->clock, 20);
    db->slow_permille = (unsigned)sim_random(&sim->clock, 60);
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
