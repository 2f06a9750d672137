/* A group with the seed of a recovery: what it keeps, and when it begins to serve. */
#include "node/group/test/group_tables_test_help.h"
#include "node/state/test/state_check.h"
#include "node/state/state_progress.h"
#include "node/state/state_recovery.h"
#include "proto/cluster/recovery.h"
#include "proto/loss.h"

#define RECOVERY_TEST(name) TABLES_TEST(name, {.prefix = "unused:", .fields = "title2"})

enum { FLOOR_INDEX = 1000000, FLOOR_TERM = 1000 };

/* Replace the state by its seed, and lead. The fence is not acquired yet. */
static void seed_at_and_lead(struct fixture *f, struct log_floor floor, bool keeps_log, uint32_t groups)
{
    static struct cluster_nodes list;
    const struct state *s = group_state(f->group);
    list = (struct cluster_nodes){.version = 9,
        .placement = {.replicas = 3, .born = 1, .n_replica_sets = 1, .version_base = s->version_base}};
    cluster_nodes_insert(&list, 1, "a:1", "a:2", NULL);
    memcpy(list.placement.cluster_id, s->cluster_id, CLUSTER_ID_BYTES);
    list.placement.replica_sets[0] = (struct replica_set){.nodes = {1},
        .n_voters = 1,
        .n_nodes = 1,
        .moving = true,
        .floor = floor,
        .seeder = 1,
        .keeps_log = keeps_log};
    struct buf seed = {0};
    fixture_depose(f);
    state_snapshot_recovered(s, &list, 0, groups, &seed);
    assert_int_equal(group_on_restore(f->group, buf_bytes(&seed)), STATUS_OK);
    buf_deinit(&seed);
    assert_int_equal(s->members->version, 9);
    f->last_index = floor.index;
    group_on_leader_ready(f->group, floor.term + 1, f->now_ms);
    fixture_turn(f);
}

static void seed_and_lead(struct fixture *f, bool keeps_log, uint32_t groups)
{
    seed_at_and_lead(f, (struct log_floor){FLOOR_TERM, FLOOR_INDEX}, keeps_log, groups);
}

static void prove(struct fixture *f, uint64_t fence_batch)
{
    db_taken(f, fence_batch);
    fixture_commit(f, UINT32_MAX);
    assert_true(group_flushes(f->group));
    assert_false(group_state(f->group)->unproven);
    assert_int_equal(group_state(f->group)->flush.last_batch, fence_batch);
    assert_int_equal(maps_count(group_state(f->group)->maps), 1);
    state_check_invariants(group_state(f->group));
}

static bool has_key(const struct fixture *f, const char *key)
{
    return state_find(group_state(f->group), bytes_from_text(key)) != NULL;
}

RECOVERY_TEST(the_keys_are_served_only_when_the_fence_row_fits)
{
    struct ask get, stale;
    set_now(f, "k", "v");
    seed_and_lead(f, true, 1);
    ask_get(f, &get, "k", 1);
    ask_stale(f, &stale, "k");
    fixture_turn(f);
    assert_done(&get, STATUS_UNAVAILABLE);
    assert_done(&stale, STATUS_UNAVAILABLE);
    prove(f, 0);
    ask_get(f, &get, "k", 1);
    fixture_turn(f);
    assert_got(&get, "v");
}

RECOVERY_TEST(a_later_batch_in_the_fence_row_drops_keys_and_sessions)
{
    open_session_now(f);
    set_now(f, "k", "old");
    seed_and_lead(f, true, 1);
    prove(f, FLOOR_INDEX / 2);
    assert_false(has_key(f, "k"));
    assert_int_equal(group_state(f->group)->sessions.count, 0);
    assert_int_equal(group_state(f->group)->members->version, 9);

    /* The database goes back to a time of which the group knows nothing. */
    fixture_depose(f);
    fixture_elect(f, FLOOR_TERM + 2, FLOOR_INDEX / 4);
    fixture_commit(f, UINT32_MAX);
    assert_true(group_state(f->group)->lost.rows > 0);
    state_check_invariants(group_state(f->group));

    /* Nobody has acknowledged that loss, so it outlasts both ways in which a recovery drops the keys. */
    uint64_t lost = group_state(f->group)->lost.rows;
    seed_at_and_lead(f, (struct log_floor){2 * FLOOR_TERM, 2 * FLOOR_INDEX}, false, 1);
    assert_int_equal(group_state(f->group)->lost.rows, lost);
    prove(f, FLOOR_INDEX / 4);
    assert_int_equal(group_state(f->group)->lost.rows, lost);
}

static void assert_wait(struct fixture *f, uint64_t index, enum status status)
{
    struct ask wait;
    ask_wait(f, &wait, index);
    fixture_turn(f);
    assert_done(&wait, status);
}

RECOVERY_TEST(writes_from_before_a_recovery_are_neither_confirmed_nor_counted)
{
    const struct state *s = group_state(f->group);
    set_now(f, "k", "v");
    uint64_t known = s->applied_index;
    seed_at_and_lead(f, (struct log_floor){FLOOR_TERM, known + RECOVERY_FLOOR_INDEX_GAP}, false, 1);
    prove(f, known - 1);
    assert_wait(f, known, STATUS_LOST);
    assert_wait(f, known + 1000, STATUS_LOST);
    assert_wait(f, s->applied_index, STATUS_OK);

    fixture_depose(f);
    fixture_elect(f, FLOOR_TERM + 2, 1);
    fixture_commit(f, UINT32_MAX);
    assert_true(state_loss_causes(s) & LOSS_UNCOUNTED);
}

static uint64_t flush_without_retention(struct fixture *f, const char *key)
{
    retain(f, 0, 0);
    set_now(f, key, "v");
    uint64_t index = group_state(f->group)->applied_index;
    flush_now(f);
    return index;
}

RECOVERY_TEST(a_write_that_a_rewind_has_lost_is_not_confirmed)
{
    const struct state *s = group_state(f->group);
    group_raise_level(f->group, LEVEL_LOSS_CAUSES);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    uint64_t lost = flush_without_retention(f, "lost");
    assert_wait(f, lost, STATUS_OK);
    rewind_group(f, 0);
    assert_wait(f, flush_without_retention(f, "later"), STATUS_OK);
    assert_wait(f, lost, STATUS_LOST);
    assert_false(state_loss_causes(s) & LOSS_UNCOUNTED);
    rewind_group(f, 0);
    assert_true(state_loss_causes(s) & LOSS_UNCOUNTED);
}

/* The record of a batch that has taken the head of the queue. */
static struct progress record_of_next_batch(const struct fixture *f)
{
    struct state leader;
    struct buf snapshot = {0};
    struct progress record;
    state_init(&leader, 0);
    state_snapshot(group_state(f->group), &snapshot);
    assert_int_equal(state_restore(&leader, buf_bytes(&snapshot)), STATUS_OK);
    state_apply_begin(&leader, FLOOR_INDEX / 2, 0);
    state_progress_make(&leader, state_apply_flush_begin(&leader, 1, UINT64_MAX), &record);
    state_deinit(&leader);
    buf_deinit(&snapshot);
    return record;
}

static void prove_by_record(struct fixture *f, struct progress record)
{
    seed_and_lead(f, true, 1);
    group_flusher_events()->acquired(group_flusher_events_data(f->group),
        &(struct fence_row){
            .epoch = 9, .last_batch = record.batch, .maps = group_state(f->group)->maps, .progress = record});
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_true(group_flushes(f->group));
    assert_int_equal(group_state(f->group)->flush.last_batch, record.batch);
    state_check_invariants(group_state(f->group));
}

static void write_two_keys_at_the_level_of_records(struct fixture *f)
{
    group_raise_level(f->group, LEVEL_FLUSH_PROGRESS);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    set_now(f, "taken", "old");
    set_now(f, "left", "v");
}

RECOVERY_TEST(a_later_batch_with_a_record_drops_only_what_it_has_taken)
{
    write_two_keys_at_the_level_of_records(f);
    prove_by_record(f, record_of_next_batch(f));
    assert_true(!has_key(f, "taken") && has_key(f, "left"));
}

RECOVERY_TEST(a_record_from_after_a_rewind_drops_all_keys)
{
    write_two_keys_at_the_level_of_records(f);
    struct progress record = record_of_next_batch(f);
    record.basis++;
    prove_by_record(f, record);
    assert_false(has_key(f, "left"));
}

RECOVERY_TEST(a_proven_group_halts_at_a_later_batch)
{
    set_now(f, "k", "v");
    seed_and_lead(f, true, 1);
    prove(f, 0);
    fixture_depose(f);
    fixture_elect(f, FLOOR_TERM + 2, FLOOR_INDEX / 2);
    fixture_commit(f, UINT32_MAX);
    assert_true(has_key(f, "k") && !group_flushes(f->group));
}

RECOVERY_TEST(a_seed_without_a_log_gets_the_mappings_before_it_serves)
{
    set_now(f, "k", "v");
    seed_and_lead(f, false, 1);
    assert_false(has_key(f, "k"));
    db_taken(f, 0);
    while (maps_count(group_state(f->group)->maps) == 0) {
        assert_true(group_state(f->group)->unproven);
        assert_int_equal(fixture_commit(f, 1), 1);
    }
    fixture_commit(f, UINT32_MAX);
    assert_true(group_flushes(f->group));
}

RECOVERY_TEST(a_log_that_has_missed_a_split_is_dropped)
{
    set_now(f, "k", "v");
    seed_and_lead(f, true, 2);
    assert_false(has_key(f, "k"));
    assert_int_equal(group_state(f->group)->slots.range.end, SLOT_COUNT / 2);
    prove(f, 0);
}
