/* A soft-deleted row comes back, and is read before its flush: see revived_rows.h. */
#include "node/group/test/row_order_test_help.h"
#include "node/state/test/state_check.h"

#define REVIVED_TEST(name)                                                                                   \
    TABLES_TEST(name, {.prefix = "user:", .fields = "name2 @source3 =slug4 ^best5", .deletes_softly = true})

#define LIVE_ROW   "name Ann source ad slug a"
#define HIDDEN_ROW LIVE_ROW " hidden yes"

/* No command waits for a paused flush, so the rows stay as unflushed as those that wait for a lock. */
static void load_and_pause(struct fixture *f, const char *fields)
{
    f->group->context.state.level = LEVEL_REVIVED_COPIES;
    load_row(f, "user:1", fields);
    f->group->context.state.control.paused = true;
}

static void assert_loaded_row(struct fixture *f, const char *stored, const char *expected)
{
    struct call get;
    call_begin(f, &get, "get user:1");
    run(f);
    assert_false(get.done);
    answer_load(f, stored);
    call_end(f, &get, STATUS_OK, expected);
    assert_row(f, "user:1", expected);
    state_check_invariants(group_state(f->group));
}

static void assert_resumed_flush_sends(struct fixture *f, const char *rows)
{
    f->group->context.state.control.paused = false;
    assert_sends(f, rows);
}

REVIVED_TEST(a_read_gets_the_kept_columns_and_the_flush_does_not_send_them)
{
    load_and_pause(f, HIDDEN_ROW);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    pass_through_snapshot(f);
    assert_loaded_row(f, HIDDEN_ROW, "id=1 name=Bo source=ad slug=a");
    assert_resumed_flush_sends(f, "user:1 made name=Bo;");
}

REVIVED_TEST(also_if_the_delete_is_unflushed)
{
    load_and_pause(f, LIVE_ROW);
    update_now(f, "del user:1", STATUS_OK, NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    assert_loaded_row(f, LIVE_ROW, "id=1 name=Bo source=ad slug=a");
    assert_resumed_flush_sends(f, "user:1 made deleted name=Bo source=NULL best=NULL rounds 0/1;");
}

REVIVED_TEST(the_transaction_that_undeletes_the_row_gets_them_from_the_live_row)
{
    struct call c;
    load_and_pause(f, LIVE_ROW);
    update_now(f, "del user:1", STATUS_OK, NULL);
    call_begin(f, &c, "set user:1 name Bo; get user:1");
    run(f);
    answer_load(f, LIVE_ROW);
    call_end(f, &c, STATUS_OK, "id=1 name=Bo source=ad slug=a");
}

REVIVED_TEST(a_write_while_the_table_is_away_leaves_the_copy_marked)
{
    struct group_context *g = &f->group->context;
    load_and_pause(f, HIDDEN_ROW);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    g->table_away_until_ms[0] = UINT64_MAX;
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    g->table_away_until_ms[0] = 0;
    assert_loaded_row(f, HIDDEN_ROW, "id=1 name=Cy source=ad slug=a");
}

REVIVED_TEST(a_follower_leaves_a_stale_read_of_the_marked_copy_to_the_leader)
{
    struct call get;
    load_and_pause(f, HIDDEN_ROW);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    fixture_depose(f);
    call_init_transaction(&get, "get user:1");
    get.r.stale = true;
    call_submit(f, &get);
    call_end(f, &get, STATUS_NOT_LEADER, NULL);
}

REVIVED_TEST(a_new_leader_knows_the_mark)
{
    struct call set, get;
    f->group->context.state.level = LEVEL_REVIVED_COPIES;
    call_update(f, &set, "set user:1 name Bo");
    answer_load(f, HIDDEN_ROW);
    assert_int_equal(f->sent_n, 1);
    assert_false(set.done);
    change_leader(f);
    call_begin(f, &get, "get user:1");
    run(f);
    assert_false(get.done);
    assert_flushes_at_once(f, "user:1 made name=Bo;");
    answer_load(f, "name Bo source ad slug a");
    call_end(f, &get, STATUS_OK, "id=1 name=Bo source=ad slug=a");
}

/* HSETNX has brought the row back. The flush sends such a copy whole, and not its sums. */
REVIVED_TEST(the_copy_from_before_the_load_gives_only_the_kept_columns)
{
    const struct bytes key = bytes_from_text("user:1");
    load_and_pause(f, HIDDEN_ROW);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    state_entry_row(state_find(group_state(f->group), key))->changed |= CHANGED_NEW;
    assert_loaded_row(f, HIDDEN_ROW, "id=1 name=Bo source=ad slug=a");
    update_now(f, "set user:1 best 7", STATUS_OK, NULL);
    char text[TEST_HASH_TEXT_BYTES];
    const struct row_copy sent =
        state_row_copy_to_send(state_entry_row(state_find(group_state(f->group), key)));
    test_hash_print(value_bytes(sent.value), text);
    value_unref(sent.value);
    assert_string_equal(text, "id=1 name=Bo best=7");
}

REVIVED_TEST(the_columns_are_also_taken_from_a_row_that_the_batch_in_flight_has_brought_back)
{
    load_and_pause(f, HIDDEN_ROW);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    state_entry_row(state_find(group_state(f->group), bytes_from_text("user:1")))->changed |= CHANGED_NEW;
    assert_loaded_row(f, "name Bo source ad slug a", "id=1 name=Bo source=ad slug=a");
}

/* The request has had its round already, before another client created and deleted the row. */
REVIVED_TEST(a_row_comes_back_only_after_its_insert)
{
    struct call set;
    f->group->context.state.level = LEVEL_REVIVED_COPIES;
    load_row(f, "user:1", NULL);
    f->group->rounds.of[ROUND_FLUSH].begun = f->group->rounds.of[ROUND_FLUSH].ended = 1;
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    update_now(f, "del user:1", STATUS_OK, NULL);
    call_init_update(&set, "set user:1 source ad");
    group_submit(f->group, &set.r);
    set.r.progress.round = 1;
    assert_flushes_at_once(f, "user:1 deleted after made name=Bo;");
    answer_load(f, "name Bo hidden yes");
    answer_load(f, "name Bo hidden yes");
    assert_flushes_at_once(f, "user:1 made source=ad;");
    call_end(f, &set, STATUS_OK, NULL);
}

REVIVED_TEST(a_new_mapping_keeps_the_mark)
{
    load_and_pause(f, HIDDEN_ROW);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    f->group->context.state.control.paused = false;
    tables_define(
        f, (struct test_table[]){
               {.prefix = "user:", .fields = "name2 @source3 =slug4", .deletes_softly = true}, {0}});
    tables_adopt(f);
    assert_true(state_entry_is_revived(state_find(group_state(f->group), bytes_from_text("user:1"))));
}

REVIVED_TEST(a_new_row_is_read_without_a_load)
{
    load_and_pause(f, NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    assert_row(f, "user:1", "id=1 name=Bo");
}

TABLES_TEST(a_string_that_comes_back_lacks_the_bound_of_a_flushed_addition_that_has_missed_it,
    {.prefix = "best:", .fields = "^n2", .is_string = true, .deletes_softly = true})
{
    struct call c;
    update_now(f, "add best:1 n 5", STATUS_OK, NULL);
    assert_sends(f, "best:1 made bare n>=5;");
    settle_batches(f);
    f->group->context.table_away_until_ms[0] = UINT64_MAX;
    call_init_update(&c, "del best:1");
    c.operations[0].kind = OPERATION_SET;
    c.operations[0].value = bytes_from_text("2");
    call_submit(f, &c);
    call_end(f, &c, STATUS_OK, NULL);
    f->group->context.table_away_until_ms[0] = 0;
    call_begin(f, &c, "get best:1");
    loader_answer_null(f, true);
    call_end(f, &c, STATUS_OK, "2");
    assert_sends(f, "best:1 made n>=2;");
}
