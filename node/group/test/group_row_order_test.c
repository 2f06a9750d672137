/* Commands that do not commute with other writes: what they wait for, and what their batches contain. */
#include "node/group/test/row_order_test_help.h"
#include "node/state/test/state_check.h"

#define HANDLES .prefix = "user:", .fields = "name2 !handle3"

/* ---- Deletes ---- */

CASCADE_TEST(a_delete_follows_the_flush_of_earlier_writes_and_is_answered_after_its_own)
{
    struct call del;
    load_row(f, "user:1", "name Ann");
    load_row(f, "post:1", "user 1");
    update_now(f, "set post:1 user 2", STATUS_OK, NULL);
    call_update(f, &del, "del user:1");
    assert_flushes_at_once(f, "post:1 user=2;");
    assert_false(del.done);
    assert_flushes_at_once(f, "user:1 deleted;");
    call_end(f, &del, STATUS_OK, NULL);
    assert_int_equal(f->group->context.skipped_waits, 0);
}

TABLES_TEST(so_does_a_delete_whose_dependents_are_not_mapped, {USERS, .is_referenced = true})
{
    struct call del;
    load_row(f, "user:1", "name Ann");
    call_update(f, &del, "del user:1");
    assert_false(del.done);
    assert_flushes_at_once(f, "user:1 deleted;");
    call_end(f, &del, STATUS_OK, NULL);
}

CASCADE_TEST(a_delete_of_a_row_without_dependents_does_not_wait)
{
    load_row(f, "post:1", "user 1");
    update_now(f, "del post:1", STATUS_OK, NULL);
    assert_int_equal(f->sent_n, 0);
}

CASCADE_TEST(only_its_key_and_its_connection_wait_for_a_delete)
{
    struct call del, child, rewrite, other;
    load_row(f, "user:1", "name Ann");
    load_row(f, "user:2", "name Al");
    load_row(f, "post:1", NULL);
    call_update(f, &del, "del user:1");
    call_update(f, &child, "set post:1 user 2");
    run(f);
    call_init_update(&rewrite, "set user:1 name Bo");
    call_init_update(&other, "set user:2 name Cy");
    rewrite.r.conn_id = 2;
    other.r.conn_id = 3;
    call_submit(f, &rewrite);
    call_submit(f, &other);
    call_end(f, &other, STATUS_OK, NULL);
    assert_true(!del.done && !child.done && !rewrite.done);
    assert_flushes_at_once(f, "user:1 deleted;");
    call_end(f, &del, STATUS_OK, NULL);
    group_on_leader_ended(f->group);
}

CASCADE_TEST(a_pipeline_of_deletes_shares_its_batches)
{
    struct call first, second;
    load_row(f, "user:1", "name Ann");
    load_row(f, "user:2", "name Al");
    call_init_update(&first, "del user:1");
    group_submit(f->group, &first.r);
    call_update(f, &second, "del user:2");
    assert_flushes_at_once(f, "user:1 deleted;user:2 deleted;");
    assert_true(first.done && second.done);
}

CASCADE_TEST(a_delete_does_not_overtake_a_child_that_waits_for_its_row)
{
    struct call child, del;
    load_row(f, "user:1", "name Ann");
    call_update(f, &child, "set post:1 user 1");
    call_update(f, &del, "del user:1");
    run(f);
    assert_int_equal(f->sent_n, 0);
    answer_load(f, NULL);
    assert_flushes_at_once(f, "post:1 made user=1;");
    assert_flushes_at_once(f, "user:1 deleted;");
    assert_true(child.done && del.done);
}

CASCADE_TEST(nor_a_read_of_a_child)
{
    struct call get, del;
    load_row(f, "user:1", "name Ann");
    call_begin(f, &get, "get post:1");
    call_update(f, &del, "del user:1");
    run(f);
    assert_int_equal(f->sent_n, 0);
    answer_load(f, "user 1");
    assert_flushes_at_once(f, "user:1 deleted;");
    assert_true(get.done && del.done);
}

CASCADE_TEST(a_child_does_not_overtake_a_delete_that_waits_for_its_row)
{
    struct call del, child;
    load_row(f, "post:1", NULL);
    call_update(f, &del, "del user:1");
    call_update(f, &child, "set post:1 user 2");
    answer_load(f, "name Ann");
    assert_false(child.done);
    assert_flushes_at_once(f, "user:1 deleted;");
    assert_true(child.done && del.done);
}

TABLES_TEST(nor_does_it_overtake_the_insert_of_a_parent_with_soft_deletes,
    {USERS, .deletes_softly = true, .is_referenced = true}, {POSTS})
{
    struct call parent, child;
    load_row(f, "post:1", NULL);
    call_update(f, &parent, "set user:1 name Ann");
    call_update(f, &child, "set post:1 user 1");
    assert_false(child.done);
    answer_load(f, NULL);
    assert_true(child.done && parent.done);
}

/* All children wake with the first load, and so come before the parents of the second. */
CASCADE_TEST(a_pipeline_of_new_parents_and_children_needs_few_turns)
{
    enum { CALLS = 40 };
    struct call calls[CALLS];
    char texts[CALLS][32];
    uint64_t first_load = 0;
    load_row(f, "post:1", NULL);
    for (int i = 0; i < CALLS; i++) {
        snprintf(texts[i], sizeof texts[i], i % 2 == 0 ? "set user:%d name Al" : "set post:1 user %d", i / 2);
        call_update(f, &calls[i], texts[i]);
        first_load = i == 0 ? f->load_token : first_load;
    }
    fixture_pass(f, 2); /* misses gather this long */
    assert_int_equal(f->load_keys, CALLS / 2 - 1);
    const struct load_result no_rows = {.fence_found = true,
        .last_batch = group_state(f->group)->flush.last_batch,
        .maps_generation = f->db_maps->generation};
    group_loader_events.loaded(f->group, first_load, &no_rows);
    group_loader_events.loaded(f->group, f->load_token, &no_rows);
    const uint64_t turns = f->group->order.queue->ready.turns;
    run(f);
    assert_true(calls[CALLS - 1].done);
    assert_in_range(f->group->order.queue->ready.turns - turns, 1, 2);
}

/* ---- When the flush does not come ---- */

static void delete_behind_batch(struct fixture *f, struct call *del)
{
    load_row(f, "user:1", NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    call_init_update(del, "del user:1");
    del->r.deadline_ms = f->now_ms + 60000;
    call_submit(f, del);
    run(f);
    assert_string_equal(f->sent_rows, "user:1 made name=Bo;");
    assert_false(del->done);
}

CASCADE_TEST(a_delete_stops_waiting_when_the_database_stays_away)
{
    struct call del;
    delete_behind_batch(f, &del);
    flush_batch_deinit(&f->sent[--f->sent_n]);
    db_failed(f, FLUSH_ERROR_OUTAGE, "failed");
    run(f);
    assert_false(del.done);
    assert_int_equal(f->group->context.skipped_waits, 0);
    fixture_pass(f, 1000);
    run(f);
    call_end(f, &del, STATUS_OK, NULL);
    assert_true(f->group->context.skipped_waits > 0);
}

CASCADE_TEST(a_delete_stops_waiting_for_a_flush_that_hangs)
{
    struct call del;
    delete_behind_batch(f, &del);
    fixture_pass(f, ROUND_LATE_MS - 50);
    run(f);
    assert_false(del.done);
    fixture_pass(f, 50);
    run(f);
    assert_int_equal(del.r.progress.state, REQUEST_WAIT_FLUSH);
    fixture_pass(f, ROUND_LATE_MS);
    call_end(f, &del, STATUS_OK, NULL);
}

CASCADE_TEST(a_delete_keeps_waiting_for_a_slow_flush)
{
    struct call del;
    f->group->context.config.flush.batch_rows = 1;
    load_row(f, "user:1", "name Ann");
    load_row(f, "post:1", "user 1");
    load_row(f, "post:2", "user 1");
    update_now(f, "set post:1 user 2", STATUS_OK, NULL);
    update_now(f, "set post:2 user 2", STATUS_OK, NULL);
    call_init_update(&del, "del user:1");
    del.r.deadline_ms = f->now_ms + 60000;
    call_submit(f, &del);
    run(f);
    fixture_pass(f, ROUND_LATE_MS - 100);
    settle_batch(f);
    fixture_pass(f, ROUND_LATE_MS - 100);
    run(f);
    assert_int_equal(del.r.progress.state, REQUEST_WAIT_DATABASE);
    group_on_leader_ended(f->group);
}

CASCADE_TEST(a_delete_whose_leader_ends_is_answered_by_the_next_after_its_flush)
{
    struct ask del;
    const struct operation operation = {.kind = OPERATION_DEL, .key = bytes_from_text("user:1")};
    const uint64_t session = open_session_now(f);
    load_row(f, "user:1", "name Ann");
    ask_once(f, &del, &operation, session, 1, false);
    run(f);
    assert_int_equal(del.r.progress.state, REQUEST_WAIT_FLUSH);
    change_leader(f);
    assert_done(&del, STATUS_UNKNOWN);
    ask_once(f, &del, &operation, session, 1, true);
    run(f);
    assert_false(del.done);
    assert_flushes_at_once(f, "user:1 deleted;");
    assert_done(&del, STATUS_OK);
}

/* ---- Unique values ---- */

TABLES_TEST(a_change_of_a_unique_column_follows_the_flush_of_earlier_writes, {HANDLES})
{
    struct call take;
    load_row(f, "user:1", "handle a");
    load_row(f, "user:2", "handle b");
    call_update(f, &take, "set user:1 handle spare");
    run(f);
    call_end(f, &take, STATUS_OK, NULL);
    call_update(f, &take, "set user:2 handle a");
    assert_false(take.done);
    assert_flushes_at_once(f, "user:1 handle=spare;");
    call_end(f, &take, STATUS_OK, NULL);
}

TABLES_TEST(a_pipeline_shares_its_round_until_a_value_changes_hands_or_a_row_changes_again, {HANDLES})
{
    const char *const texts[] = {
        "set user:1 handle x", "set user:2 handle y", "set user:3 handle a", "set user:3 handle z"};
    struct call calls[4];
    load_row(f, "user:1", "handle a");
    load_row(f, "user:2", "handle b");
    load_row(f, "user:3", "handle c");
    for (int i = 0; i < 4; i++) {
        call_init_update(&calls[i], texts[i]);
        group_submit(f->group, &calls[i].r);
    }
    assert_flushes_at_once(f, "user:1 handle=x;user:2 handle=y;");
    assert_flushes_at_once(f, "user:3 handle=a;");
    group_on_leader_ended(f->group);
}

/* user:1 is @stored, or NULL. An earlier command of the pipeline frees the spare value, but reaches another
 * group late, after the round of another client. */
static void assert_second_change_retries_first(struct fixture *f, const char *stored, const char *first)
{
    struct call take;
    load_row(f, "user:2", "handle b");
    load_row(f, "user:1", stored);
    call_update(f, &take, "set user:1 handle spare");
    run(f);
    call_end(f, &take, STATUS_OK, NULL);
    assert_sends(f, first);
    fixture_pass(f, 600);
    refuse_row(f, "user:1", SQLSTATE_DUPLICATE);
    call_update(f, &take, "set user:2 handle c");
    run(f);
    refuse_row(f, "user:1", SQLSTATE_DUPLICATE);
    run(f);
    call_end(f, &take, STATUS_OK, NULL);

    call_update(f, &take, "set user:1 handle b");
    assert_flushes_at_once(f, "user:2 handle=c;");
    assert_false(take.done);
    assert_flushes_at_once(f, first);
    answer_load(f, "handle spare");
    call_end(f, &take, STATUS_OK, NULL);
}

TABLES_TEST(a_second_change_of_a_unique_column_retries_the_first_one_after_other_rounds, {HANDLES})
{
    assert_second_change_retries_first(f, "handle a", "user:1 handle=spare;");
}

TABLES_TEST(also_if_the_first_one_inserts_the_row, {HANDLES})
{
    assert_second_change_retries_first(f, NULL, "user:1 made handle=spare;");
}

TABLES_TEST(inserts_and_writes_that_keep_a_unique_value_do_not_wait, {HANDLES})
{
    load_row(f, "user:1", "handle a");
    load_row(f, "user:2", NULL);
    update_now(f, "set user:2 handle b", STATUS_OK, NULL);
    update_now(f, "set user:1 handle a name Ann", STATUS_OK, NULL);
    update_now(f, "set user:2 name Bo", STATUS_OK, NULL);
    assert_int_equal(f->sent_n, 0);
}

TABLES_TEST(a_new_row_is_inserted_before_its_foreign_key_can_close_a_circle, {POSTS, .restricts = true})
{
    struct call close;
    load_row(f, "post:1", NULL);
    load_row(f, "post:2", NULL);
    update_now(f, "set post:1 user 1", STATUS_OK, NULL);
    update_now(f, "set post:2 user 1", STATUS_OK, NULL);
    call_update(f, &close, "set post:1 user 2");
    assert_false(close.done);
    assert_flushes_at_once(f, "post:1 made user=1;post:2 made user=1;");
    group_on_leader_ended(f->group);
}

/* ---- Soft deletes ---- */

#define SOFT_TEST(name)   TABLES_TEST(name, {USERS, .deletes_softly = true})
#define WRITES_AND_DELETE "user:1 deleted after name=Bo visits+=2;"

static void write_and_delete(struct fixture *f, uint32_t level)
{
    f->group->context.state.level = level;
    load_row(f, "user:1", "name Ann visits 5");
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    update_now(f, "incr user:1 visits 2", STATUS_OK, NULL);
    update_now(f, "del user:1", STATUS_OK, NULL);
}

SOFT_TEST(a_soft_delete_sends_the_writes_before_it_once)
{
    write_and_delete(f, LEVEL_LAST_COPIES);
    pass_through_snapshot(f);
    assert_sends(f, WRITES_AND_DELETE);
    pass_through_snapshot(f);
    fail_batch(f, FLUSH_ERROR_OUTAGE);
    assert_sends(f, WRITES_AND_DELETE);
    settle_batches(f);
    assert_int_equal(group_state(f->group)->flush.dirty_bytes, 0);
}

SOFT_TEST(a_rewind_repeats_the_writes_before_a_flushed_soft_delete)
{
    write_and_delete(f, LEVEL_LAST_COPIES);
    assert_sends(f, WRITES_AND_DELETE);
    settle_batches(f);
    pass_through_snapshot(f);
    rewind_group(f, 0);
    assert_sends(f, "user:1 deleted after made bare name=Bo visits+=2;");
    assert_int_equal(group_state(f->group)->lost.rows, 0);
}

SOFT_TEST(also_those_of_an_earlier_batch_but_no_increment_twice)
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    load_row(f, "user:1", "name Ann visits 5");
    update_now(f, "incr user:1 visits 1", STATUS_OK, NULL);
    uint64_t survives = assert_sends(f, "user:1 visits+=1;");
    settle_batches(f);
    fixture_pass(f, 10);
    answer_load(f, "name Ann visits 6");
    update_now(f, "incr user:1 visits 2", STATUS_OK, NULL);
    assert_sends(f, "user:1 visits+=2;");
    settle_batches(f);
    fixture_pass(f, 10);
    answer_load(f, "name Ann visits 8");
    update_now(f, "del user:1", STATUS_OK, NULL);
    assert_sends(f, "user:1 deleted;");
    settle_batches(f);
    rewind_group(f, survives);
    assert_sends(f, "user:1 deleted after made bare visits+=2;");
}

SOFT_TEST(a_database_that_comes_back_keeps_the_counters_of_the_deleted_row)
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    load_row(f, "user:1", NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    update_now(f, "incr user:1 visits 2", STATUS_OK, NULL);
    update_now(f, "del user:1", STATUS_OK, NULL);
    const uint64_t abandoned = assert_sends(f, "user:1 deleted after made name=Bo visits+=2;");
    settle_batches(f);
    rewind_group(f, 0);
    assert_sends(f, "user:1 deleted after made name=Bo visits+=2;");
    settle_batches(f);
    rewind_group(f, abandoned);
    assert_sends(f, "user:1 deleted after made bare name=Bo;"); /* only `bare` spares the counter */
    assert_int_equal(group_state(f->group)->lost.rows, 0);
}

TABLES_TEST(an_expired_row_that_a_rewind_inserts_again_has_its_expiry,
    {USERS, .deletes_softly = true, .expires = true})
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    load_row(f, "user:1", "name Ann ttl 5000");
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    assert_sends(f, "user:1 name=Bo;");
    settle_batches(f);
    fixture_pass(f, 10);
    answer_load(f, "name Bo ttl 4000");
    fixture_pass(f, 5000);
    run(f);
    answer_load(f, "name Bo ttl 0");
    const uint64_t abandoned = assert_sends(f, "user:1 expired;");
    settle_batches(f);
    rewind_group(f, 0);
    assert_sends(f, "user:1 deleted after made bare expiry name=Bo;");
    settle_batches(f);
    rewind_group(f, abandoned); /* it has the expiry, so the same writes would reset the counter */
    pass_through_snapshot(f);
    assert_sends(f, "user:1 deleted after sparing made bare expiry name=Bo;");
    settle_batches(f);
    rewind_group(f, abandoned); /* now it is an ancestor */
    assert_sends(f, "user:1 deleted after sparing made bare expiry name=Bo;");
    assert_int_equal(group_state(f->group)->lost.rows, 0);
}

TABLES_TEST(a_database_that_comes_back_without_that_expiry_may_undelete_an_earlier_life,
    {USERS, .deletes_softly = true, .expires = true})
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    load_row(f, "user:2", "name Cy");
    update_now(f, "del user:2", STATUS_OK, NULL);
    const uint64_t abandoned = assert_sends(f, "user:2 deleted;");
    settle_batches(f);
    rewind_group(f, 0);
    assert_sends(f, "user:2 deleted;");
    settle_batches(f);
    load_row(f, "user:1", "name Ann ttl 5000");
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    assert_sends(f, "user:1 name=Bo;");
    settle_batches(f);
    fixture_pass(f, 10);
    answer_load(f, "name Bo ttl 4000");
    fixture_pass(f, 5000);
    run(f);
    answer_load(f, "name Bo ttl 0");
    assert_sends(f, "user:1 expired;");
    settle_batches(f);
    rewind_group(f, abandoned);
    assert_sends(f, "user:2 deleted;user:1 deleted after made bare expiry name=Bo;");
}

SOFT_TEST(during_an_upgrade_it_sends_only_the_delete)
{
    write_and_delete(f, LEVEL_LAST_COPIES - 1);
    assert_sends(f, "user:1 deleted;");
}

SOFT_TEST(a_row_that_comes_back_gets_none_of_those_writes)
{
    write_and_delete(f, LEVEL_LAST_COPIES);
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    pass_through_snapshot(f);
    assert_sends(f, "user:1 made deleted name=Cy visits=NULL rounds 0/1;");
}

SOFT_TEST(a_new_row_is_inserted_before_its_soft_delete)
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    load_row(f, "user:1", NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    update_now(f, "del user:1", STATUS_OK, NULL);
    assert_sends(f, "user:1 deleted after made name=Bo;");
}

static void delete_while_remake_is_in_flight(struct fixture *f)
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    load_row(f, "user:1", "name Ann visits 5");
    update_now(f, "del user:1", STATUS_OK, NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    assert_sends(f, "user:1 made deleted name=Bo visits=NULL rounds 0/1;");
    update_now(f, "del user:1", STATUS_OK, NULL);
}

SOFT_TEST(a_soft_delete_does_not_repeat_the_remake_that_was_in_flight)
{
    delete_while_remake_is_in_flight(f);
    settle_batches(f);
    assert_sends(f, "user:1 deleted;");
}

SOFT_TEST(unless_that_batch_fails)
{
    delete_while_remake_is_in_flight(f);
    pass_through_snapshot(f);
    fail_batch(f, FLUSH_ERROR_OUTAGE);
    assert_sends(f, "user:1 deleted after made name=Bo visits=NULL;");
}

SOFT_TEST(an_increment_finds_out_whether_sql_has_hidden_or_removed_a_dirty_row)
{
    struct call incr;
    load_row(f, "user:1", "name Ann visits 5");
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    loads_start(&f->group->context.loads, bytes_from_text("user:1"));
    run(f);
    answer_load(f, NULL);
    call_update(f, &incr, "incr user:1 visits 2");
    assert_false(incr.done);
    for (unsigned i = 0, answered = f->loads; i < 10 && !incr.done; i++) {
        run(f);
        settle_batches(f);
        if (f->loads > answered) {
            answered = f->loads;
            answer_load(f, NULL);
        }
    }
    call_end(f, &incr, STATUS_OK, "2");
}

/* Else a later WB.ADD would insert NULL for a field of `once` that it names in vain. */
TABLES_TEST(the_nulls_of_a_last_copy_end_with_it, {USERS, .expires = true})
{
    struct state *s = &f->group->context.state;
    const struct bytes key = bytes_from_text("user:1");
    s->level = LEVEL_LAST_COPIES;
    load_row(f, "user:1", "name Ann ttl 60000");
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    struct state_row *row = state_entry_row(state_find(s, key));
    row->nulls = NULLS_ALL; /* as after a flush that was exact */
    assert_true(open_entry_expire_key(&f->group->entry, key));
    run(f);
    assert_non_null(row->last_copy);
    assert_sends(f, "user:1 deleted after name=Bo;");
    settle_batches(f);
    assert_int_equal(row->nulls, 0);
}

SOFT_TEST(a_last_copy_ends_with_the_retention_of_its_delete)
{
    struct state *s = &f->group->context.state;
    const struct bytes key = bytes_from_text("user:1");
    write_and_delete(f, LEVEL_LAST_COPIES);
    assert_sends(f, WRITES_AND_DELETE);
    settle_batches(f);
    state_apply_write(s, 0, key, VALUE_STRING, NULL, 0); /* as a reload writes it: dirty, without marks */
    state_apply_retention(s, 0, 0);
    state_apply_trim(s, s->flush.last_batch, 1);
    assert_null(state_entry_row(state_find(s, key))->last_copy);
}

/* Returns the batch with user:1 and user:3, whose record is then merged with later ones. */
static uint64_t merge_record_of_delete(struct fixture *f)
{
    write_and_delete(f, LEVEL_STORED_ROWS);
    update_now(f, "add user:3 name Cy", STATUS_OK, NULL);
    const uint64_t stored = assert_sends(f, "user:1 deleted;user:3 made bare name=Cy;");
    settle_batches(f);
    for (int i = 0; i < STATE_FLUSHED_MAX; i++) {
        update_now(f, "add user:2 visits 1", STATUS_OK, NULL);
        assert_sends(f, "user:2 made bare visits+=1;");
        settle_batches(f);
    }
    return stored;
}

TABLES_TEST(a_rewind_into_merged_records_repeats_no_stored_row, {USERS})
{
    const uint64_t stored = merge_record_of_delete(f);
    pass_through_snapshot(f);
    rewind_group(f, stored);
    assert_sends(f, "user:2 made visits+=4096;");
}

TABLES_TEST(a_rewind_repeats_no_row_of_which_the_lost_batch_had_only_a_reload, {USERS})
{
    f->group->context.state.level = LEVEL_STORED_ROWS;
    update_now(f, "add user:1 name Bo", STATUS_OK, NULL);
    const uint64_t stored = assert_sends(f, "user:1 made bare name=Bo;");
    loads_start(&f->group->context.loads, bytes_from_text("user:1"));
    fixture_pass(f, 1);
    loader_answer_row(f, "name Bo visits 3", stored);
    run(f);
    settle_batches(f);
    update_now(f, "add user:2 visits 1", STATUS_OK, NULL);
    assert_sends(f, "user:2 made bare visits+=1;");
    settle_batches(f);
    pass_through_snapshot(f);
    rewind_group(f, stored);
    assert_sends(f, "user:2 made visits+=1;");
}

TABLES_TEST(a_new_mapping_leaves_such_a_row_in_its_own_batch, {USERS})
{
    const uint64_t stored = merge_record_of_delete(f);
    tables_define(f, (struct test_table[]){{.prefix = "user:", .fields = "name2 +visits3 +likes4"}, {0}});
    tables_adopt(f);
    rewind_group(f, stored);
    state_check_invariants(group_state(f->group));
}

/* The addition has waited for loads before its wait for the delete. Then the cascade outdates its row. */
TABLES_TEST(an_addition_gets_new_tries_to_load_its_row_after_another_wait, {USERS},
    {.prefix = "post:", .fields = "user2 @source3", .has_parent = true})
{
    struct call del, add;
    f->group->context.state.level = LEVEL_OWN_COPIES;
    load_row(f, "user:1", "name Ann");
    load_row(f, "post:1", "user 1 source old");
    update_now(f, "set post:1 user 1", STATUS_OK, NULL);
    call_update(f, &del, "del user:1");
    assert_flushes_at_once(f, "post:1 user=1;");
    call_init_update(&add, "add post:1 source new");
    group_submit(f->group, &add.r);
    add.r.progress.loads = 3;
    run(f);
    assert_false(add.done);
    state_find(group_state(f->group), bytes_from_text("post:1"))->maybe_changed = true;
    assert_flushes_at_once(f, "user:1 deleted;");
    call_end(f, &del, STATUS_OK, NULL);
    assert_int_equal(add.r.progress.state, REQUEST_WAIT_LOAD);
    group_on_leader_ended(f->group);
    call_end(f, &add, STATUS_NOT_LEADER, NULL);
}

TABLES_TEST(a_delete_without_dependents_is_tied_to_no_other_row, {USERS})
{
    write_and_delete(f, LEVEL_UNTIED_DELETES);
    assert_int_equal(group_state(f->group)->flush.tied, 0);
}

/* Another remake in the batch moves later deletes to round 1. */
TABLES_TEST(that_insert_precedes_its_children, {USERS, .deletes_softly = true}, {POSTS, .restricts = true})
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    load_row(f, "user:1", NULL);
    load_row(f, "post:1", NULL);
    load_row(f, "post:2", "user 2");
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    update_now(f, "set post:1 user 1", STATUS_OK, NULL);
    update_now(f, "del post:2", STATUS_OK, NULL);
    update_now(f, "set post:2 user 2", STATUS_OK, NULL);
    update_now(f, "del user:1", STATUS_OK, NULL);
    assert_sends(f, "user:1 deleted after made name=Bo rounds 1/0;post:1 made user=1;"
                    "post:2 made deleted user=2 rounds 0/1;");
}

TABLES_TEST(
    so_does_the_insert_of_a_row_that_comes_back, {USERS, .deletes_softly = true}, {POSTS, .restricts = true})
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    load_row(f, "user:1", NULL);
    load_row(f, "post:1", NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    update_now(f, "set post:1 user 1", STATUS_OK, NULL);
    update_now(f, "del user:1", STATUS_OK, NULL);
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    assert_sends(f, "user:1 made deleted name=Cy visits=NULL rounds 0/1;post:1 made user=1 rounds 0/1;");
}

TABLES_TEST(in_an_outage_a_child_that_comes_back_moves_before_the_cascade, {USERS},
    {.prefix = "post:", .fields = "user2 title3", .has_parent = true, .deletes_softly = true})
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    load_row(f, "user:1", "name Ann");
    load_row(f, "post:1", "user 1");
    db_failed(f, FLUSH_ERROR_OUTAGE, "connection refused");
    fixture_pass(f, 1100);
    update_now(f, "del post:1", STATUS_OK, NULL);
    update_now(f, "set post:1 user 2", STATUS_OK, NULL);
    update_now(f, "del user:1", STATUS_OK, NULL);
    update_now(f, "set post:1 title a", STATUS_OK, NULL);
    db_taken(f, 0);
    assert_sends(f, "post:1 made deleted user=2 title=a rounds 0/1;user:1 deleted rounds 1/0;");
}

SOFT_TEST(a_mapping_with_other_fields_sends_only_the_delete)
{
    write_and_delete(f, LEVEL_LAST_COPIES);
    tables_define(
        f, (struct test_table[]){
               {.prefix = "user:", .fields = "admin4 +visits3 name2", .deletes_softly = true}, {0}});
    tables_adopt(f);
    pass_through_snapshot(f);
    assert_sends(f, "user:1 deleted;");
}

SOFT_TEST(it_records_increments_of_a_column_that_has_left_adds)
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    load_row(f, "user:1", "name Ann visits 5");
    update_now(f, "incr user:1 visits 2", STATUS_OK, NULL);
    tables_define(f,
        (struct test_table[]){{.prefix = "user:", .fields = "name2 #visits3", .deletes_softly = true}, {0}});
    tables_adopt(f);
    run(f);
    answer_load(f, "name Ann visits 5");
    update_now(f, "del user:1", STATUS_OK, NULL);
    fixture_pass(f, 100);
    fixture_commit(f, UINT32_MAX);
    assert_int_equal(group_state(f->group)->records_made, 1);
}
