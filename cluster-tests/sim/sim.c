#include "cluster-tests/sim/tables/sim_tables.h"
#include "cluster-tests/sim/tables/table_watch.h"
#include "cluster-tests/sim/workloads/sim_filter.h"
#include "cluster-tests/sim/workloads/sim_large.h"
#include "cluster-tests/sim/workloads/sim_recover.h"
#include "cluster-tests/sim/workloads/sim_relay.h"
#include "cluster-tests/sim/workloads/sim_scale.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/sim_cases.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    STEPS_DEFAULT = 60,
    STEPS_LEAN = 25,
    LINES_BYTES_MAX = 256 * 1024 * 1024,
    RETENTION_BYTES_DEFAULT = 64 * 1024 * 1024, /* never reached */
    ENDLESS_RETENTION_MS = 24 * 3600 * 1000,
    MINUTE_US = 60 * 1000 * 1000
};

void sim_trace(struct sim *sim, const char *format, ...)
{
    struct sim_result *result = sim->result;
    if (sim->trace_off) {
        return;
    }
    char line[SIM_TRACE_BYTES];
    int len = snprintf(line, SIM_TRACE_BYTES, "%6" PRIu64 ".%03" PRIu64 " ms  ", sim->clock.now_us / 1000,
        sim->clock.now_us % 1000);
    va_list args;
    va_start(args, format);
    vsnprintf(line + len, SIM_TRACE_BYTES - (size_t)len, format, args);
    va_end(args);
    result->trace_hash = bytes_hash(bytes_from_text(line), result->trace_hash);
    if (sim->config->trace != NULL) {
        fprintf(sim->config->trace, "%s\n", line);
    }
}

bool sim_act_begins(struct sim *sim, enum sim_act_kind kind)
{
    uint64_t number = sim->result->acts[kind]++, name = number * SIM_ACT_KINDS + kind;
    const struct sim_acts *only = sim->config->only;
    sim_clock_seed_event(&sim->clock, bytes_hash(bytes_of(&name, sizeof name), sim->config->seed));
    return only == NULL || (number < SIM_ACTS_MAX && only->has[kind][number]);
}

bool sim_retains_all(const struct sim *sim)
{
    return sim->group_config.retention_ms == ENDLESS_RETENTION_MS;
}

void sim_features_draw(struct sim_config *config)
{
    struct sim_clock clock;
    sim_clock_init(&clock, ~config->seed);
#define X(name, option, permille, text) config->name = sim_chance(&clock, permille);
    SIM_FEATURES(X)
#undef X
    sim_clock_deinit(&clock);
}

uint32_t sim_group_of(const struct sim *sim, struct bytes key)
{
    return slot_map_group((struct slot_map){sim->n_born, sim->n_groups}, slot_of(key));
}

static void on_commit(void *data, const struct fake_commit *commit)
{
    struct sim *sim = data;
    sim_trace(sim, "database: group %u batch %" PRIu64 " of %zu rows, without %zu", commit->group,
        commit->batch, commit->n, commit->n_refused);
    sim_travel_check_commit(sim, commit->group);
    sim_tables_committed(sim, commit);
    sim_faults_strike(sim, AT_COMMIT, commit->group);
    sim_whole_before_commit(sim, commit);
    sim_history_check_commit(&sim->history, commit);
    sim->result->pairs_torn += sim_history_check_pairs(&sim->history, commit);
}

static void on_changed(void *data, uint32_t group)
{
    struct sim *sim = data;
    sim_history_check_fence(&sim->history, group);
    sim_whole_after_commit(sim);
    sim_tables_fence_changed(sim, group);
}

/* Draw the sizes and times of this run. They are small, so that limits are reached often. */
static void draw_configuration(struct sim *sim)
{
    struct sim_clock *c = &sim->clock;
    sim->n_nodes = sim->n_founders = sim_chance(c, 150) ? 5 : 3;
    sim->n_groups = (unsigned)sim_between(c, 1, 3);
    sim->n_clients = (unsigned)sim_between(c, 2, SIM_CLIENTS_MAX);
    sim->n_keys = (unsigned)sim_between(c, 4, 24);
    sim->db.clock_offset_us = (int64_t)sim_between(c, 0, 8000000) - 4000000;
    sim->db.lock_timeout_us = sim_between(c, 100000, 1000000);
    sim->db.idle_timeout_us = sim_between(c, 500000, 3000000);
    sim->evict_permille = sim_chance(c, 300) ? 0 : (unsigned)sim_between(c, 1, 200);
    sim->group_memory_bytes = sim_chance(c, 300) ? sim_between(c, 500, 5000) : UINT64_MAX;
    sim->sessions_are_few = sim_chance(c, 250);
    bool outages = sim->config->outage_minutes != 0;
    sim->written_once = sim_chance(c, 60) && !outages;
    if (sim->written_once) {
        sim->n_keys = SIM_KEYS_MAX;
    }
    sim->operated = sim_chance(c, 600);
    sim->mixed = sim_chance(c, 400);
    sim->upgrade_wait_ms = sim_between(c, 0, 2000);
    sim->group_config = (struct group_config){
        .group_count = sim->n_groups,
        .flush = {.age_ms = (unsigned)sim_between(c, 0, 60),
            .batch_rows = (uint32_t)sim_between(c, 1, 8),
            .batch_bytes = sim_between(c, 40, 4000),
            .in_flight = (unsigned)sim_between(c, 1, 5),
            .retry_min_ms = 5,
            .retry_max_ms = 200,
            .note_ms = (unsigned)sim_between(c, 20, 1000)},
        .dirty_bytes_max = sim_chance(c, 200) ? 200 : 1000000,
        .dirty_entries_max = 2000,
        .entry_target_bytes = sim_chance(c, 300) ? 200 : 0,
        .entries_in_flight = (unsigned)sim_between(c, 1, 8),
        .change_bytes_min = sim->config->seed % 2 == 0 ? 1 : 0, /* values are small here */
        .sessions_max = SESSIONS_DEFAULT,
        .session_bytes_max = SESSION_BYTES_DEFAULT,
        .write_id_ms = sim->config->ids ? UINT32_MAX : 0, /* longer than any jump of a clock */
        .write_id_bytes = WRITE_IDS_BYTES_DEFAULT,
        .expiry_sweep_ms = (unsigned)sim_between(c, 20, 1000),
        .retention_ms = sim_chance(c, 300) ? sim_between(c, 1, 500) : sim_between(c, 2000, 60000),
        .retention_bytes = sim_chance(c, 200) ? sim_between(c, 1, 4000) : RETENTION_BYTES_DEFAULT,
        .quarantine_retry_min_ms = (unsigned)sim_between(c, 5, 100),
        .quarantine_retry_max_ms = (unsigned)sim_between(c, 200, 2000),
        .genesis_level = sim->mixed ? LEVEL_MIN : LEVEL_OF_GENESIS,
        .state_check_ms = (unsigned)sim_between(c, 200, 3000),
        .quorum_reads = sim_chance(c, 150),
    };
    if (sim->sessions_are_few) {
        sim->group_config.sessions_max = sim_between(c, 1, 6);
        sim->group_config.session_bytes_max = sim_between(c, 1, 3000);
    }
    /* As on nodes with little memory. The seed itself decides, so that all other draws stay as they are. */
    const bool memory_is_short = sim->config->seed % 7 == 4;
    if (memory_is_short) {
        sim->group_config.filler_bytes = (size_t)40 << (sim->config->seed / 7 % 4);
    }
    sim->replica_config = (struct replica_config){
        .short_log = memory_is_short,
        .election_timeout_ms = 300,
        .heartbeat_ms = 30,
        .snapshot_log_bytes = sim_between(c, 500, 20000),
        /* At least twice the entries that may be in flight to a follower, as the product's configuration
         * requires. */
        .snapshot_trailing = (unsigned)sim_between(c, 8, 50),
        .max_inflight = 4,
        .replay_slice_bytes = sim_chance(c, 600) ? sim_between(c, 1, 500) : 0,
        /* A quarter of the seeds take and restore snapshots by one element in each turn. */
        .snapshot_step_work = sim->config->seed % 4 == 3 ? 1 : 0,
        .start_delay_ms = 300,
    };
}

/* Leave out what costs time and does not concern Raft. */
static void make_lean(struct sim *sim)
{
    sim->n_groups = sim->group_config.group_count = sim_chance(&sim->clock, 100) ? 2 : 1;
    sim->n_clients = 2;
    sim->n_keys = 4;
    sim->evict_permille = 0;
    sim->group_memory_bytes = UINT64_MAX;
    sim->written_once = sim->operated = sim->mixed = false;
    sim->upgrade_wait_ms = 0;
    sim->group_config.genesis_level = LEVEL_OF_GENESIS;
    sim->group_config.expiry_sweep_ms = 1000;
    sim->group_config.flush.note_ms = 300;
    sim->replica_config.heartbeat_ms = 60;
    sim->replica_config.snapshot_log_bytes = sim_between(&sim->clock, 500, 5000);
    sim->replica_config.snapshot_trailing = (unsigned)sim_between(&sim->clock, 8, 20);
}

/* Run the next event, and schedule the turn of the loop that follows it. */
static void run_next_event(struct sim *sim)
{
    struct sim_process *process;
    sim->turned = NULL;
    CHECK(sim_step(&sim->clock, &process));
    if (sim->exited != NULL) {
        sim_faults_crash(sim, sim->exited);
        sim->exited = NULL;
    }
    if (process != NULL && sim->turned == NULL) {
        sim_node_schedule_turn(process->owner);
    }
}

bool sim_run_until(struct sim *sim, uint64_t until_us)
{
    while (sim->clock.n > 0 && sim->clock.heap[0]->at_us <= until_us && !sim->history.failed) {
        run_next_event(sim);
    }
    return !sim->history.failed;
}

/* Crash everything and release it. Nothing is checked any more. */
static void sim_tear_down(struct sim *sim)
{
    struct sim_process *process;
    sim->trace_off = true;
    sim_cancel(&sim->clock, &sim->wiping);
    sim_cancel(&sim->clock, &sim->strike);
    sim_cancel(&sim->clock, &sim->fault);
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        struct sim_node *n = &sim->nodes[i];
        if (n->alive && !n->crashing) {
            sim_node_crash(n);
        }
        sim_cancel(&sim->clock, &n->recovery);
        while (n->alive) {
            CHECK(sim_step(&sim->clock, &process));
            for (unsigned j = 0; j < sim->n_nodes; j++) {
                sim_cancel(&sim->clock, &sim->nodes[j].recovery);
            }
        }
    }
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        sim_node_deinit(&sim->nodes[i]);
    }
    sim_relay_deinit(sim);
    sim_scale_deinit(sim);
    sim_recover_deinit(sim);
    free(sim->members);
    sim_tables_deinit(sim);
    table_watch_deinit(sim);
    sim_large_deinit(sim);
    sim_greetings_deinit(sim);
    sim_rounds_deinit(sim);
    sim_ops_deinit(sim);
    sim_scripts_deinit(sim);
    for (unsigned i = 0; i < sim->n_clients; i++) {
        sim_client_deinit(&sim->clients[i]);
    }
    CHECK(list_empty(&sim->commands));
    sim_operators_deinit(sim);
    sim_travel_deinit(sim);
    fake_db_deinit(&sim->db);
    sim_net_deinit(&sim->net);
}

void sim_result_add(struct sim_result *sum, const struct sim_result *r)
{
    sum->majorities_lost += r->majorities_lost;
#define X(name, text) sum->name += r->name;
    SIM_ALL_COUNTS(X)
#undef X
}

static void fill_result(struct sim *sim)
{
    struct sim_result *r = sim->result;
    r->failed = sim->history.failed;
    memcpy(r->failure, sim->history.failure, sizeof r->failure);
    r->virtual_ms = sim->clock.now_us / 1000;
    r->writes = sim->history.writes;
    r->expired = sim->history.expired;
    r->reads = sim->history.reads;
    r->commits = sim->db.commits;
    r->flushed_rows = sim->history.flushed_rows;
    r->lost_answers = sim->db.lost_answers;
    r->fences_acquired = sim->db.fences_acquired;
    r->fence_waits = sim->db.fence_waits;
    r->refused_by_fence = sim->db.refused;
    r->isolations = sim->db.isolations;
    r->faults = sim->db.faults;
    r->commit_refusals = sim->db.commit_refusals;
    r->heartbeats = sim->db.heartbeats;
    r->lock_timeouts = sim->db.lock_timeouts;
    r->yields = sim->db.yields;
    r->rows_yielded = sim->db.rows_yielded;
    r->sent_again = sim->db.sent_again;
    r->rows_taken = sim->db.rows_taken;
    r->member_pages = sim->db.member_pages;
    r->buckets_loaded = sim->db.buckets_loaded;
    r->terminated = sim->db.terminated;
    r->slot_waits = sim->db.slot_waits;
    r->fences_copied = sim->db.fences_copied;
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        r->quarantined += sim->history.groups[g].quarantines;
        r->dropped += sim->history.groups[g].drops;
        r->rewinds += sim->history.groups[g].rewinds;
        r->lost_rows += sim->history.groups[g].losses;
        r->many_keys += sim->history.groups[g].many_keys;
        r->entries += sim->history.groups[g].newest;
    }
    sim_trace(sim,
        "%s: %" PRIu64 " writes, %" PRIu64 " acknowledged, %" PRIu64 " reads, %" PRIu64 " commits of %" PRIu64
        " rows, %" PRIu64 " lost answers, %" PRIu64 " leaderships, %" PRIu64 " crashes",
        r->failed ? "FAILED" : "passed", r->writes, r->acknowledged, r->reads, r->commits, r->flushed_rows,
        r->lost_answers, r->leaderships, r->crashes);
}

static struct sim *sim_create(const struct sim_config *config, struct sim_result *result)
{
    struct sim *sim = xcalloc(1, sizeof *sim);
    sim->config = config;
    sim->result = result;
    sim_clock_init(&sim->clock, config->seed);
    sim_net_init(&sim->net, &sim->clock);
    fake_db_init(&sim->db, &sim->clock);
    sim->db.defect = config->defect;
    sim->db.keeps_progress = config->seed % 2 == 0;
    sim->db.on_commit = on_commit;
    sim->db.on_changed = on_changed;
    sim->db.on_data = sim;
    sim->db.on_try = config->on_try;
    sim->db.refuses = sim_rows_refused;
    sim->db.refuses_data = sim;
    list_init(&sim->ops);
    list_init(&sim->greetings);
    list_init(&sim->rounds);
    for (uint32_t g = 0; g < SIM_GROUPS_MAX; g++) {
        sim->levels[g] = LEVEL_MIN;
    }
    draw_configuration(sim);
    if (config->lean) {
        make_lean(sim);
    }
    sim->group_config.flush.few_rows = config->seed % 4 == 3 ? FLUSH_FEW_ROWS : 0;
    if (config->changing_age) {
        struct flush_settings *flush = &sim->group_config.flush;
        flush->age_ms = (unsigned)sim_between(&sim->clock, 20, 100);
        flush->age_max_ms = flush->age_ms + (unsigned)sim_between(&sim->clock, 1, 700);
        flush->busy_rows_per_second = (unsigned)sim_between(&sim->clock, 1, 30);
    }
    if (config->slow_connects) {
        sim->db.connect_us = 700 * 1000;
    }
    sim_faults_draw(sim);
    if (sim->travels && sim_chance(&sim->clock, config->tables || config->large ? 600 : 100)) {
        sim->group_config.retention_ms = ENDLESS_RETENTION_MS;
        sim->group_config.retention_bytes = RETENTION_BYTES_DEFAULT;
    }
    if (config->scale) {
        sim->n_groups = sim->group_config.group_count = sim_chance(&sim->clock, 600) ? 1 : 3;
        sim->mixed = false;
        sim->upgrade_wait_ms = 0;
        sim->group_config.genesis_level = LEVEL_OF_GENESIS;
    }
    sim->n_born = sim->n_groups;
    sim_history_init(&sim->history, sim->n_keys, sim->n_groups);
    sim->history.db = &sim->db;
    sim->history.retention_is_by_time = sim->group_config.retention_bytes == RETENTION_BYTES_DEFAULT;
    for (unsigned k = 0; sim->written_once && k < sim->n_keys; k++) {
        sim->history.keys[k].kind = SIM_PLAIN;
    }
    history_init(&sim->client_history, LINES_BYTES_MAX);
    return sim;
}

void sim_run(const struct sim_config *given, struct sim_result *result)
{
    struct sim_config implied = *given, *config = &implied;
    config->scale = config->scale || config->recover;
    config->lean = config->lean || config->recover;
    memset(result, 0, sizeof *result);
    /* These defects are to prove the oracle, but an invariant of row_order.c would end the run first. */
    checks_invariants =
        config->node_defect != SIM_DELETE_OVERTAKES && config->node_defect != SIM_CASCADE_UNAWAITED;
    struct sim *sim = sim_create(config, result);
    sim_members_start(sim);
    sim_scale_start(sim);
    sim_relay_start(sim);
    table_watch_start(sim);
    sim_tables_start(sim);
    sim_large_start(sim);
    sim_filter_start(sim);
    sim_recover_start(sim);
    sim_defect_set(config->node_defect);
    sim_cases_count_in(result);
    sim_trace(sim, "seed %" PRIu64 ": %u nodes, %u groups, %u keys, %u clients", config->seed, sim->n_nodes,
        sim->n_groups, sim->n_keys, sim->n_clients);
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        sim_node_init(sim, i);
        sim_node_boot(&sim->nodes[i]);
    }
    for (unsigned i = 0; i < sim->n_clients; i++) {
        sim_client_init(sim, i);
    }
    bool is_short = (config->lean && !config->scale) || config->tables || config->large || config->recover;
    sim->faults_left = config->steps != 0 ? config->steps : is_short ? STEPS_LEAN : STEPS_DEFAULT;
    sim_faults_start(sim);
    sim_travel_start(sim);
    sim_operators_start(sim);
    sim_clock_reseed(&sim->clock, config->seed ^ (config->timing + UINT64_C(1)) << 40);
    uint64_t end_us = (uint64_t)config->outage_minutes * MINUTE_US;
    while ((end_us != 0 ? sim->clock.now_us < end_us : sim->faults_left > 0) &&
           sim_run_until(sim, sim->clock.heap[0]->at_us)) {
    }
    sim->faults_over = true;
    if (sim->history.has_table) {
        sim->group_memory_bytes = UINT64_MAX; /* a request ends only when its keys fit in together */
        sim->evict_permille = 0;              /* the last reads must find the copies that the run has left */
    }
    sim_members_stop(sim);
    if (!sim->history.failed) {
        sim_faults_stop(sim);
        sim->faults_over_us = fake_db_clock_us(&sim->db);
        /* Statements that the database delayed before are answered by then, if only with an error. */
        sim_run_until(sim, sim->clock.now_us + sim->db.slow_max_us);
        if (!sim->history.failed && sim_settle(sim)) {
            sim_compare(sim);
            sim_recover_run(sim);
        }
    }
    if (sim->history.failed) {
        sim_scale_trace_replicas(sim);
    }
    fill_result(sim);
    sim_tear_down(sim);
    sim_cases_count_in(NULL);
    if (config->history != NULL) {
        /* The caller checks the stream for errors. */
        (void)history_write(&sim->client_history, config->history);
    }
    history_deinit(&sim->client_history);
    sim_history_deinit(&sim->history);
    sim_clock_deinit(&sim->clock);
    free(sim);
}
