/* The DEFAULTs of new rows: those that PostgreSQL computes, and those of compared columns. */
#include "node/group/test/row_order_test_help.h"
#include "node/state/state_internal.h"

/* ---- Computed DEFAULTs ---- */

#define COMPUTED_TEST(name) TABLES_TEST(name, {.prefix = "user:", .fields = "name2 ~rank3"})

/* @incr, of another connection, then waits for the batch that inserts the row. */
static void increment_new_row(struct fixture *f, struct call *incr)
{
    load_row(f, "user:1", NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    call_init_update(incr, "incr user:1 rank 1");
    incr->r.conn_id = 2;
    incr->r.deadline_ms = f->now_ms + 60000;
    call_submit(f, incr);
    run(f);
    assert_string_equal(f->sent_rows, "user:1 made name=Bo;");
}

COMPUTED_TEST(an_increment_also_waits_for_a_row_that_another_client_has_made_again)
{
    struct call incr;
    increment_new_row(f, &incr);
    update_now(f, "del user:1", STATUS_OK, NULL);
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    settle_batches(f);
    run(f);
    answer_load(f, "name Bo rank 40");
    assert_flushes_at_once(f, "user:1 made deleted name=Cy rank=NULL rounds 0/1;");
    answer_load(f, "name Cy rank 70");
    call_end(f, &incr, STATUS_OK, "71");
}

TABLES_TEST(a_bound_waits_for_a_row_that_an_addition_has_made_after_its_round,
    {.prefix = "score:", .fields = "name2 !mail3 ^best4", .initial = "10"})
{
    struct call set;
    load_row(f, "score:1", "name Ann mail a best 20");
    update_now(f, "del score:1", STATUS_OK, NULL);
    call_init_update(&set, "set score:1 best 3");
    set.r.conn_id = 2;
    call_submit(f, &set);
    assert_flushes_at_once(f, "score:1 deleted;");
    update_now(f, "add score:1 name Cy", STATUS_OK, NULL);
    answer_load(f, NULL); /* of the deleted row */
    answer_load(f, NULL); /* of the added one */
    assert_flushes_at_once(f, "score:1 made bare name=Cy;");
    answer_load(f, "name Cy best 5");
    call_end(f, &set, STATUS_OK, NULL);
    assert_sends(f, "score:1 best>=3;");
}

TABLES_TEST(a_bound_waits_for_a_row_that_was_made_before_the_level_rose,
    {.prefix = "score:", .fields = "name2 ^best3", .initial = "10"})
{
    struct call set;
    load_row(f, "score:1", NULL);
    update_now(f, "set score:1 name Ann", STATUS_OK, NULL);
    f->group->context.state.level = LEVEL_BOUNDS_MEET_DEFAULTS;
    call_update(f, &set, "set score:1 best 3");
    assert_flushes_at_once(f, "score:1 made name=Ann;");
    answer_load(f, "name Ann best 10");
    call_end(f, &set, STATUS_OK, NULL);
    assert_sends(f, "score:1 best>=3;");
}

/* Returns the batch that has inserted the second row of user:1, which is not loaded yet. */
static uint64_t flush_second_life(struct fixture *f)
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    load_row(f, "user:1", "name Ann");
    update_now(f, "set user:1 rank 5", STATUS_OK, NULL);
    assert_sends(f, "user:1 rank=5;");
    update_now(f, "del user:1", STATUS_OK, NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    settle_batches(f);
    const uint64_t batch = assert_sends(f, "user:1 made deleted name=Bo rank=NULL rounds 0/1;");
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    settle_batches(f);
    return batch;
}

COMPUTED_TEST(a_rewind_leaves_the_default_that_the_insert_of_a_second_life_has_computed)
{
    const uint64_t inserted = flush_second_life(f);
    assert_sends(f, "user:1 name=Cy;");
    settle_batches(f);
    pass_through_snapshot(f);
    rewind_group(f, inserted);
    assert_sends(f, "user:1 made name=Cy;");
}

COMPUTED_TEST(a_mapping_with_soft_deletes_must_reset_that_column_of_the_first_life)
{
    flush_second_life(f);
    assert_sends(f, "user:1 name=Cy;");
    settle_batches(f);
    tables_define(
        f, (struct test_table[]){{.prefix = "user:", .fields = "name2 ~rank3", .deletes_softly = true}, {0}});
    tables_adopt(f);
    rewind_group(f, 0);
    assert_sends(f, "user:1 made name=Cy rank=NULL;");
}

#define WHOLE "user:1 made name=Bo rank=NULL;"

static void write_whole_value(struct fixture *f)
{
    struct call put;
    call_begin(f, &put, "set user:1 name Bo");
    call_end(f, &put, STATUS_OK, NULL);
}

/* Returns the batch that inserts user:1 from a whole value. It is still in flight. */
static uint64_t send_whole_value(struct fixture *f)
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    load_row(f, "user:1", NULL);
    write_whole_value(f);
    return assert_sends(f, WHOLE);
}

/* Returns the batch that had inserted user:1, and that a rewind has undone. Its repetition is in flight. */
static uint64_t undo_whole_value(struct fixture *f)
{
    const uint64_t inserted = send_whole_value(f);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL); /* a busy key is not reloaded */
    settle_batches(f);
    rewind_group(f, 0);
    assert_sends(f, WHOLE);
    pass_through_snapshot(f);
    return inserted;
}

COMPUTED_TEST(a_field_that_a_whole_value_lacks_is_repeated_only_if_its_batch_is_lost)
{
    const uint64_t inserted = send_whole_value(f);
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    settle_batches(f);
    assert_sends(f, "user:1 name=Cy;");
    settle_batches(f);
    pass_through_snapshot(f);
    rewind_group(f, inserted);
    assert_sends(f, "user:1 made name=Cy;");
    settle_batches(f);
    rewind_group(f, 0);
    assert_sends(f, "user:1 made name=Cy rank=NULL;");
}

COMPUTED_TEST(and_not_if_the_database_with_that_batch_returns)
{
    const uint64_t inserted = undo_whole_value(f);
    rewind_group(f, inserted);
    assert_sends(f, "user:1 made name=Bo;");
    assert_int_equal(group_state(f->group)->lost.rows, 0);
}

COMPUTED_TEST(nor_if_it_returns_after_the_repetition)
{
    const uint64_t inserted = undo_whole_value(f);
    settle_batches(f);
    rewind_group(f, inserted);
    assert_sends(f, "user:1 made name=Bo;");
    settle_batches(f);
    rewind_group(f, 0);
    assert_sends(f, WHOLE);
}

COMPUTED_TEST(but_a_later_whole_value_still_resets_the_field)
{
    const uint64_t inserted = undo_whole_value(f);
    write_whole_value(f);
    rewind_group(f, inserted);
    assert_sends(f, WHOLE);
}

COMPUTED_TEST(and_a_later_text_is_still_written)
{
    const uint64_t inserted = undo_whole_value(f);
    update_now(f, "add user:1 rank 9", STATUS_OK, NULL);
    rewind_group(f, inserted);
    assert_sends(f, "user:1 made name=Bo rank=9;");
}

COMPUTED_TEST(the_field_counts_as_lost_if_a_returned_database_may_have_its_batch)
{
    const uint64_t aborted = send_whole_value(f);
    fail_batch(f, FLUSH_ERROR_OUTAGE);
    assert_sends(f, WHOLE);
    settle_batches(f);
    rewind_group(f, aborted);
    assert_sends(f, "user:1 made name=Bo;");
    assert_int_equal(group_state(f->group)->lost.rows, 1);
}

#define WHOLE_WITH_COUNTER "user:1 made name=Bo rank=NULL visits=NULL;"
#define CONSTANT_TEST(name, ...)                                                                             \
    TABLES_TEST(name, {.prefix = "user:", .fields = "name2 #rank3 +visits4", .initial = "5", __VA_ARGS__})

static const struct state_row *find_row(struct fixture *f)
{
    return state_entry_row(state_find(group_state(f->group), bytes_from_text("user:1")));
}

static uint64_t field_bit(const struct state_row *row, const char *name)
{
    return map_find_field(row->map, bytes_from_text(name))->bit;
}

static void assert_waits_for_whole_value(
    struct fixture *f, const char *text, const char *answer, const char *sent)
{
    struct call c;
    load_row(f, "user:1", NULL);
    write_whole_value(f);
    call_update(f, &c, text);
    assert_flushes_at_once(f, WHOLE_WITH_COUNTER);
    answer_load(f, "name Bo rank 5 visits 5");
    call_end(f, &c, STATUS_OK, answer);
    assert_sends(f, sent);
}

CONSTANT_TEST(an_increment_awaits_the_constant_default_that_a_whole_value_may_get, .not_null = false)
{
    assert_waits_for_whole_value(f, "incr user:1 rank 1", "6", "user:1 rank=6;");
}

CONSTANT_TEST(also_between_the_flush_of_a_busy_row_and_its_reload, .not_null = false)
{
    struct call incr;
    write_whole_value(f);
    assert_sends(f, WHOLE_WITH_COUNTER);
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    settle_batches(f);
    call_update(f, &incr, "incr user:1 rank 1");
    run(f);
    assert_false(incr.done);
    assert_flushes_at_once(f, "user:1 name=Cy;");
    answer_load(f, "name Bo rank 5 visits 5"); /* the flush has overtaken this load */
    answer_load(f, "name Cy rank 5 visits 5");
    call_end(f, &incr, STATUS_OK, "6");
}

CONSTANT_TEST(so_does_an_addition, .not_null = false)
{
    assert_waits_for_whole_value(f, "add user:1 visits 1", NULL, "user:1 made bare visits+=1;");
}

CONSTANT_TEST(a_column_that_is_not_null_has_that_default_at_once, .not_null = true)
{
    write_whole_value(f);
    update_now(f, "incr user:1 visits 1", STATUS_OK, "6");
}

CONSTANT_TEST(a_whole_value_removes_the_fields_of_a_row_that_is_not_yet_inserted, .not_null = false)
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    update_now(f, "add user:1 name Ann", STATUS_OK, NULL);
    write_whole_value(f);
    update_now(f, "incr user:1 rank 1", STATUS_OK, "1");
    const struct state_row *row = find_row(f);
    assert_int_equal(row->nulls & row->map->sum_bits, row->map->sum_bits);
}

/* Would an insert of user:1 leave NULL in the fields that its copy lacks? */
static bool insert_leaves_null(struct fixture *f)
{
    const struct state_row *row = find_row(f);
    return nulls_among(row->nulls, row->map->sum_bits) != 0;
}

CONSTANT_TEST(a_whole_value_inserts_defaults_if_sql_has_deleted_its_cached_row, .not_null = false)
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    load_row(f, "user:1", "name Ann rank 1 visits 2");
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    write_whole_value(f);
    assert_false(insert_leaves_null(f));
}

CONSTANT_TEST(also_after_a_removal_in_its_transaction, .not_null = false)
{
    struct call c;
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    load_row(f, "user:1", "name Ann rank 1 visits 2");
    call_begin(f, &c, "get user:1; hdel user:1 rank -; set user:1 name Bo");
    call_end(f, &c, STATUS_OK, NULL);
    assert_false(insert_leaves_null(f));
}

/* Returns the batch of an addition to user:1. It is in flight, and a whole value has followed it. */
static uint64_t replace_sent_addition(struct fixture *f)
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    update_now(f, "add user:1 name Ann", STATUS_OK, NULL);
    const uint64_t added = assert_sends(f, "user:1 made bare name=Ann;");
    write_whole_value(f);
    pass_through_snapshot(f);
    assert_false(insert_leaves_null(f));
    return added;
}

CONSTANT_TEST(but_null_if_the_batch_of_an_earlier_insert_fails, .not_null = false)
{
    replace_sent_addition(f);
    fail_batch(f, FLUSH_ERROR_OUTAGE);
    assert_sends(f, WHOLE_WITH_COUNTER);
    assert_true(insert_leaves_null(f));
}

CONSTANT_TEST(also_if_the_retention_of_the_row_ends_meanwhile, .not_null = false)
{
    update_now(f, "add user:1 name Al", STATUS_OK, NULL);
    const uint64_t flushed = assert_sends(f, "user:1 made bare name=Al;");
    settle_batches(f);
    replace_sent_addition(f);
    retain(f, 0, 0);
    state_apply_trim(&f->group->context.state, flushed, 100);
    assert_null(state_entry_flushed(find_row(f)->entry));
    fail_batch(f, FLUSH_ERROR_OUTAGE);
    assert_sends(f, WHOLE_WITH_COUNTER);
    assert_true(insert_leaves_null(f));
}

CONSTANT_TEST(or_if_a_rewind_undoes_that_batch, .not_null = false)
{
    const uint64_t added = replace_sent_addition(f);
    settle_batches(f);
    assert_sends(f, WHOLE_WITH_COUNTER);
    settle_batches(f);
    rewind_group(f, added);
    assert_sends(f, WHOLE_WITH_COUNTER);
    assert_false(insert_leaves_null(f));
    settle_batches(f);
    rewind_group(f, 0);
    assert_true(insert_leaves_null(f));
}

CONSTANT_TEST(also_if_the_whole_value_came_before_the_reload_of_the_inserted_row, .not_null = false)
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    write_whole_value(f);
    assert_sends(f, WHOLE_WITH_COUNTER);
    settle_batches(f);
    write_whole_value(f);
    assert_false(insert_leaves_null(f));
    rewind_group(f, 0);
    assert_true(insert_leaves_null(f));
}

CONSTANT_TEST(but_not_if_a_delete_comes_between, .not_null = false)
{
    replace_sent_addition(f);
    update_now(f, "del user:1", STATUS_OK, NULL);
    write_whole_value(f);
    fail_batch(f, FLUSH_ERROR_OUTAGE);
    assert_sends(f, "user:1 made deleted name=Bo rank=NULL visits=NULL rounds 0/1;");
    assert_false(insert_leaves_null(f));
}

CONSTANT_TEST(two_whole_values_of_one_log_entry_leave_null, .not_null = false)
{
    struct call first, second;
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    call_init_transaction(&first, "set user:1 name Ann");
    group_submit(f->group, &first.r);
    call_begin(f, &second, "set user:1 name Bo");
    call_end(f, &second, STATUS_OK, NULL);
    assert_true(insert_leaves_null(f));
}

CONSTANT_TEST(also_if_the_second_is_of_a_draft, .not_null = false)
{
    struct call first, second;
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    load_row(f, "user:1", "name Ann");
    call_begin_draft(f, &second, "set user:1 name Bo");
    call_init_transaction(&first, "set user:1 name Ann");
    first.r.conn_id = 2;
    group_submit(f->group, &first.r);
    group_resume(&second.r);
    call_end(f, &second, STATUS_OK, NULL);
    assert_true(insert_leaves_null(f));
}

CONSTANT_TEST(so_do_two_of_one_transaction, .not_null = false)
{
    struct call c;
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    call_begin(f, &c, "set user:1 name Ann; set user:1 name Bo");
    call_end(f, &c, STATUS_OK, NULL);
    assert_true(insert_leaves_null(f));
}

CONSTANT_TEST(the_failed_batch_of_the_whole_value_itself_leaves_no_null, .not_null = false)
{
    replace_sent_addition(f);
    settle_batches(f);
    assert_sends(f, WHOLE_WITH_COUNTER);
    fail_batch(f, FLUSH_ERROR_OUTAGE);
    assert_sends(f, WHOLE_WITH_COUNTER);
    assert_false(insert_leaves_null(f));
}

CONSTANT_TEST(a_new_mapping_keeps_the_fields_that_a_rewind_makes_null, .not_null = false)
{
    replace_sent_addition(f);
    settle_batches(f);
    assert_sends(f, WHOLE_WITH_COUNTER);
    settle_batches(f);
    tables_define(
        f, (struct test_table[]){
               {.prefix = "user:", .fields = "#first1 name2 #rank3 +visits4", .initial = "5"}, {0}});
    tables_adopt(f);
    rewind_group(f, 0);
    const struct state_row *row = find_row(f);
    assert_int_equal(row->nulls, field_bit(row, "rank") | field_bit(row, "visits"));
}

CONSTANT_TEST(without_creates_an_omitted_field_is_null_at_once, .without_creates = true)
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    load_row(f, "user:1", "name Ann rank 1 visits 2");
    update_now(f, "put user:1 name Bo; incr user:1 rank 1", STATUS_OK, "1");
}

TABLES_TEST(but_a_highest_column_keeps_its_default,
    {.prefix = "user:", .fields = "name2 #rank3 ^best4", .initial = "5"})
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    write_whole_value(f);
    write_whole_value(f);
    const struct state_row *row = find_row(f);
    assert_int_equal(row->nulls, field_bit(row, "rank"));
    struct call c;
    load_row(f, "user:2", "name Ann");
    call_begin(f, &c, "set user:2 name Bo rank 3; hdel user:2 rank -");
    call_end(f, &c, STATUS_OK, NULL);
}

#define BEST .prefix = "user:", .fields = "name2 ^best3", .initial = "10"

TABLES_TEST(a_whole_value_keeps_the_null_of_a_highest_column_in_a_new_row, {BEST})
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    load_row(f, "user:1", NULL);
    update_now(f, "set user:1 name Ann", STATUS_OK, NULL);
    update_now(f, "hdel user:1 best -", STATUS_OK, NULL);
    write_whole_value(f);
    assert_true(insert_leaves_null(f));
    struct call c;
    call_begin(f, &c, "set user:1 name Bo; set user:1");
    call_end(f, &c, STATUS_OK, NULL);
    assert_true(insert_leaves_null(f));
}

TABLES_TEST(also_if_the_insert_was_sent_and_fails, {BEST})
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    load_row(f, "user:1", NULL);
    update_now(f, "set user:1 name Ann", STATUS_OK, NULL);
    assert_sends(f, "user:1 made name=Ann;");
    update_now(f, "hdel user:1 best -", STATUS_OK, NULL);
    write_whole_value(f);
    assert_false(insert_leaves_null(f));
    fail_batch(f, FLUSH_ERROR_OUTAGE);
    assert_sends(f, "user:1 made name=Bo best=NULL;");
    assert_true(insert_leaves_null(f));
}

TABLES_TEST(a_whole_value_has_the_default_after_its_transaction_has_made_and_deleted_the_row, {BEST})
{
    struct call c;
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    load_row(f, "user:1", NULL);
    call_begin(f, &c, "set user:1 name Ann; del user:1; set user:1 name Bo");
    call_end(f, &c, STATUS_OK, NULL);
    update_now(f, "add user:1 best 1", STATUS_OK, NULL);
    assert_row(f, "user:1", "id=1 name=Bo best=10");
}

static void assert_load_finds_no_row(struct fixture *f, const char *copy)
{
    struct call c;
    call_begin(f, &c, "get user:1");
    answer_load(f, NULL);
    call_end(f, &c, STATUS_OK, copy);
}

TABLES_TEST(a_load_that_finds_no_row_gives_that_default_to_a_whole_value_that_is_still_pending, {BEST})
{
    struct call put;
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    load_row(f, "user:1", "name Ann best 33");
    update_now(f, "set user:1 name Al", STATUS_OK, NULL);
    assert_sends(f, "user:1 name=Al;");
    settle_batches(f);
    run(f);
    answer_load(f, "name Al best 33");
    call_begin(f, &put, "set user:1 name Bo");
    loads_start(&f->group->context.loads, bytes_from_text("user:1"));
    fixture_pass(f, 5);
    assert_true(insert_leaves_null(f)); /* of the row before the whole value */
    loader_answer_row(f, NULL, group_state(f->group)->flush.last_batch);
    call_end(f, &put, STATUS_OK, NULL);
    assert_row(f, "user:1", "id=1 name=Bo best=10");
}

TABLES_TEST(a_blind_whole_value_gets_that_default_when_a_load_finds_no_row, {BEST})
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    write_whole_value(f);
    assert_load_finds_no_row(f, "id=1 name=Bo best=10");
}

TABLES_TEST(which_then_beats_a_later_addition, {BEST})
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    write_whole_value(f);
    update_now(f, "add user:1 best 3", STATUS_OK, NULL);
    assert_load_finds_no_row(f, "id=1 name=Bo best=10");
}

TABLES_TEST(and_its_followers, {.prefix = "user:", .fields = "name2 ^best3 >note4", .initial = "10"})
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    write_whole_value(f);
    update_now(f, "add user:1 best 3 note x", STATUS_OK, NULL);
    assert_load_finds_no_row(f, "id=1 name=Bo best=10 note=10");
}

TABLES_TEST(an_insert_takes_bounds_and_reads_from_the_copy_only_after_a_rewind,
    {.prefix = "user:", .fields = "name2 ^best3 =slug4"})
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    f->prints_copies = true;
    load_row(f, "user:1", "name Ann best 33 slug ann");
    write_whole_value(f);
    assert_sends(f, "user:1 made name=Bo;");
    settle_batches(f);
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES - 1;
    rewind_group(f, 0);
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    assert_sends(f, "user:1 made name=Bo (best=33) (slug=ann);");
}

TABLES_TEST(but_not_the_value_that_inserts_the_row, {BEST})
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    update_now(f, "put user:1 name Bo best 3", STATUS_OK, NULL);
    assert_load_finds_no_row(f, "id=1 name=Bo best=3");
}

CONSTANT_TEST(a_rewind_leaves_the_constant_default_of_a_whole_value, .not_null = false)
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    write_whole_value(f);
    const uint64_t inserted = assert_sends(f, WHOLE_WITH_COUNTER);
    update_now(f, "add user:1 name Cy", STATUS_OK, NULL);
    settle_batches(f);
    assert_sends(f, "user:1 made bare name=Cy;");
    settle_batches(f);
    rewind_group(f, inserted);
    assert_sends(f, "user:1 made name=Cy;");
}

CONSTANT_TEST(also_that_of_a_counter_if_the_database_returns, .not_null = false)
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    write_whole_value(f);
    const uint64_t inserted = assert_sends(f, WHOLE_WITH_COUNTER);
    settle_batches(f);
    rewind_group(f, 0);
    assert_sends(f, WHOLE_WITH_COUNTER);
    settle_batches(f);
    rewind_group(f, inserted);
    assert_sends(f, "user:1 made name=Bo;");
}

CONSTANT_TEST(a_transaction_cannot_increment_what_its_whole_value_omits, .not_null = false)
{
    struct call c;
    call_begin(f, &c, "set user:1 name Bo; add user:1 visits 1");
    call_end(f, &c, STATUS_INVALID, "lacks a field with a DEFAULT");
}

CONSTANT_TEST(nor_remove_a_field_after_it_even_if_the_row_is_cached, .not_null = false)
{
    struct call c;
    load_row(f, "user:1", "name Ann rank 1 visits 2");
    call_begin(f, &c, "set user:1 name Bo rank 3; hdel user:1 rank -");
    call_end(f, &c, STATUS_INVALID, "lacks a field with a DEFAULT");
}

CONSTANT_TEST(but_an_update_can_since_each_of_its_writes_is_logged, .not_null = false)
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    load_row(f, "user:1", "name Ann rank 1 visits 2");
    update_now(f, "put user:1 name Bo; hdel user:1 rank -; incr user:1 rank 1", STATUS_OK, "1");
    assert_int_equal(find_row(f)->nulls, field_bit(find_row(f), "rank"));
}

TABLES_TEST(a_new_row_has_the_constant_default_of_an_omitted_once_column_at_once,
    {.prefix = "user:", .fields = "name2 @first3", .initial = "5"})
{
    load_row(f, "user:1", NULL);
    write_whole_value(f);
    assert_row(f, "user:1", "id=1 name=Bo first=5");
}

COMPUTED_TEST(an_update_cannot_increment_an_omitted_field_after_another_write)
{
    load_row(f, "user:1", NULL);
    update_now(f, "put user:1 name Bo; set user:1 name Cy; incr user:1 rank 1", STATUS_INVALID,
        "lacks a field with a DEFAULT");
}

CONSTANT_TEST(after_a_delete_in_its_transaction_a_whole_value_has_the_defaults, .not_null = false)
{
    struct call c;
    load_row(f, "user:1", "name Ann rank 1 visits 2");
    call_begin(f, &c, "del user:1; set user:1 name Bo");
    call_end(f, &c, STATUS_OK, NULL);
    assert_sends(f, "user:1 made name=Bo rank=5 visits=5;");
}

TABLES_TEST(a_bound_in_the_addition_of_an_omitted_field_is_still_repeated,
    {.prefix = "user:", .fields = "name2 ~rank3 ^best4"})
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    write_whole_value(f);
    update_now(f, "add user:1 best 9", STATUS_OK, NULL);
    const uint64_t aborted = assert_sends(f, "user:1 made name=Bo rank=NULL best>=9;");
    fail_batch(f, FLUSH_ERROR_OUTAGE);
    assert_sends(f, "user:1 made name=Bo rank=NULL best>=9;");
    settle_batches(f);
    rewind_group(f, aborted);
    assert_sends(f, "user:1 made name=Bo best>=9;");
}

TABLES_TEST(a_field_is_still_known_as_omitted_after_a_long_outage_has_joined_its_addition,
    {.prefix = "user:", .fields = "name2 ~rank3 ^best4"})
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    load_row(f, "user:1", "name Ann best 1");
    update_now(f, "set user:1 best 9", STATUS_OK, NULL);
    uint64_t aborted = 0, sent = assert_sends(f, "user:1 best>=9;");
    write_whole_value(f);
    for (unsigned i = 0; i <= STATE_UNSTORED_MAX; i++) {
        update_now(f, "add user:1 best 9", STATUS_OK, NULL);
        fail_batch(f, FLUSH_ERROR_OUTAGE);
        aborted = sent;
        sent = assert_sends(f, "user:1 made name=Bo rank=NULL best>=9;");
    }
    settle_batches(f);
    rewind_group(f, aborted);
    assert_sends(f, "user:1 made name=Bo best>=9;");
    assert_int_equal(group_state(f->group)->lost.rows, 1);
}

TABLES_TEST(a_whole_value_keeps_the_fields_of_reads, {.prefix = "user:", .fields = "name2 =slug3"})
{
    struct call c;
    write_whole_value(f);
    call_begin(f, &c, "get user:1");
    assert_false(c.done);
    answer_load(f, "name Ann slug ann");
    call_end(f, &c, STATUS_OK, "id=1 name=Bo slug=ann");
}

COMPUTED_TEST(a_rewind_repeats_the_null_of_a_transaction_that_has_replaced_the_row)
{
    const uint64_t inserted = flush_second_life(f);
    f->group->context.state.control.paused = true;
    struct call c;
    call_begin(f, &c, "del user:1; add user:1 name Di");
    call_end(f, &c, STATUS_OK, NULL);
    f->group->context.state.control.paused = false;
    assert_sends(f, "user:1 made bare name=Di rank=NULL;");
    settle_batches(f);
    rewind_group(f, inserted);
    assert_sends(f, "user:1 made name=Di rank=NULL;");
}

COMPUTED_TEST(it_loads_a_busy_row_until_no_flush_comes_between)
{
    struct call incr;
    increment_new_row(f, &incr);
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    settle_batches(f);
    run(f);
    for (int i = 0; i < 5; i++) {
        assert_sends(f, "user:1 name=Cy;");
        update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
        settle_batches(f);
        answer_load(f, "name Cy rank 40");
        assert_false(incr.done);
    }
    answer_load(f, "name Cy rank 40");
    call_end(f, &incr, STATUS_OK, "41");
}

/* The insert of user:1 is flushed, and its retention ends at once. The write @set of that row is still in the
 * log, behind the Flushed. */
static void trim_new_row_beneath(struct fixture *f, struct call *set)
{
    f->group->context.state.level = LEVEL_FLUSH_ROUNDS;
    retain(f, 0, 0);
    load_row(f, "user:1", NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    db_committed(f, assert_sends(f, "user:1 made name=Bo;"));
    flush_batch_deinit(&f->sent[--f->sent_n]);
    fixture_pass(f, 1);
    call_init_update(set, "set user:1 name Cy");
    call_submit(f, set);
    fixture_commit(f, 1);
    assert_null(state_find(group_state(f->group), bytes_from_text("user:1")));
}

static void assert_increment_awaits_default(struct fixture *f)
{
    struct call incr;
    call_init_update(&incr, "incr user:1 rank 1");
    incr.r.conn_id = 2;
    incr.r.deadline_ms = f->now_ms + 60000;
    call_submit(f, &incr);
    assert_flushes_at_once(f, "user:1 name=Cy;");
    answer_load(f, "name Cy rank 40");
    call_end(f, &incr, STATUS_OK, "41");
}

COMPUTED_TEST(an_increment_awaits_the_default_if_the_row_was_trimmed_beneath_a_write)
{
    struct call set;
    trim_new_row_beneath(f, &set);
    call_end(f, &set, STATUS_OK, NULL);
    assert_increment_awaits_default(f);
}

COMPUTED_TEST(also_while_that_write_is_pending)
{
    struct call set;
    trim_new_row_beneath(f, &set);
    assert_increment_awaits_default(f);
}

COMPUTED_TEST(a_load_in_that_moment_completes_the_pending_write)
{
    struct call set;
    trim_new_row_beneath(f, &set);
    loads_start(&f->group->context.loads, bytes_from_text("user:1"));
    fixture_pass(f, 5);
    answer_load(f, "name Bo rank 40");
    update_now(f, "incr user:1 rank 1", STATUS_OK, "41");
}

COMPUTED_TEST(an_increment_awaits_the_default_under_a_leader_whose_snapshot_lacks_the_reload)
{
    f->group->context.state.level = LEVEL_FLUSH_ROUNDS;
    load_row(f, "user:1", NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    assert_sends(f, "user:1 made name=Bo;");
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    settle_batches(f);
    pass_through_snapshot(f);
    change_leader(f);
    assert_increment_awaits_default(f);
}

COMPUTED_TEST(an_increment_of_a_loaded_null_does_not_wait)
{
    f->group->context.state.level = LEVEL_FLUSH_ROUNDS;
    load_row(f, "user:1", "name Ann");
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    update_now(f, "incr user:1 rank 1", STATUS_OK, "1");
}

COMPUTED_TEST(a_retained_row_that_sql_has_changed_is_loaded_at_once_and_before_an_addition)
{
    struct call add;
    f->group->context.state.level = LEVEL_FLUSH_ROUNDS;
    load_row(f, "user:1", "name Ann rank 1");
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    assert_sends(f, "user:1 name=Bo;");
    settle_batches(f);
    run(f);
    answer_load(f, "name Bo rank 1");
    const unsigned loads = f->loads;
    invalidation_add_key(&f->group->invalidation, bytes_from_text("user:1"));
    run(f);
    assert_int_equal(f->loads, loads + 1);
    call_update(f, &add, "add user:1 name Cy");
    assert_false(add.done);
    answer_load(f, NULL);
    call_end(f, &add, STATUS_OK, NULL);
}

/* ---- Compared columns ---- */

#define SCORES .prefix = "score:", .fields = "name2 ^best3", .initial = "10"

/* SQL may insert the row first, and must then keep its own value. */
TABLES_TEST(a_new_row_sends_no_bound_that_no_command_has_written, {SCORES})
{
    load_row(f, "score:1", NULL);
    update_now(f, "set score:1 name Ann", STATUS_OK, NULL);
    assert_sends(f, "score:1 made name=Ann;");
}

TABLES_TEST(a_value_in_the_batch_of_the_insert_loses_to_the_default, {SCORES})
{
    f->group->context.state.level = LEVEL_BOUNDS_MEET_DEFAULTS;
    load_row(f, "score:1", NULL);
    update_now(f, "set score:1 name Ann", STATUS_OK, NULL);
    update_now(f, "set score:1 best 3", STATUS_OK, NULL);
    assert_sends(f, "score:1 made name=Ann best>=3|DEFAULT;");
}

TABLES_TEST(so_does_one_for_a_row_that_sql_has_deleted_after_its_flush, {SCORES})
{
    f->group->context.state.level = LEVEL_BOUNDS_MEET_DEFAULTS;
    load_row(f, "score:1", "name Ann best 20");
    update_now(f, "set score:1 name Bo", STATUS_OK, NULL);
    loads_start(&f->group->context.loads, bytes_from_text("score:1"));
    fixture_pass(f, 5);
    loader_answer_row(f, NULL, 0);
    fixture_commit(f, UINT32_MAX);
    assert_sends(f, "");
    settle_batches(f);
    load_row(f, "score:1", NULL);
    update_now(f, "add score:1 name Cy", STATUS_OK, NULL);
    update_now(f, "set score:1 best 3", STATUS_OK, NULL);
    assert_sends(f, "score:1 made bare name=Cy best>=3|DEFAULT;");
}

TABLES_TEST(so_does_one_after_an_addition_that_may_insert_the_row_again, {SCORES})
{
    f->group->context.state.level = LEVEL_BOUNDS_MEET_DEFAULTS;
    load_row(f, "score:1", "name Ann best 20");
    update_now(f, "add score:1 name Bo", STATUS_OK, NULL);
    update_now(f, "add score:1 best 3", STATUS_OK, NULL);
    assert_sends(f, "score:1 made bare name=Bo best>=3|DEFAULT;");
    settle_batches(f);
    update_now(f, "add score:1 best 3", STATUS_OK, NULL); /* the first write gives the column its value */
    update_now(f, "add score:1 best 4", STATUS_OK, NULL);
    assert_sends(f, "score:1 made bare best>=4;");
}

TABLES_TEST(so_does_one_that_joins_that_addition_only_after_a_failed_batch_or_a_rewind, {SCORES})
{
    f->group->context.state.level = LEVEL_BOUNDS_MEET_DEFAULTS;
    update_now(f, "add score:1 name Bo", STATUS_OK, NULL);
    assert_sends(f, "score:1 made bare name=Bo;");
    update_now(f, "add score:1 best 3", STATUS_OK, NULL);
    fail_batch(f, FLUSH_ERROR_OUTAGE);
    pass_through_snapshot(f);
    assert_sends(f, "score:1 made bare name=Bo best>=3|DEFAULT;");
    settle_batches(f);
    rewind_group(f, 0);
    assert_sends(f, "score:1 made name=Bo best>=3|DEFAULT;");
}

TABLES_TEST(but_not_if_a_batch_begins_between_them, {SCORES})
{
    struct call add;
    f->group->context.state.level = LEVEL_BOUNDS_MEET_DEFAULTS;
    load_row(f, "score:1", "name Ann best 20");
    update_now(f, "add score:1 name Bo", STATUS_OK, NULL);
    f->now_ms += f->group->context.config.flush.age_ms;
    fixture_turn(f); /* proposes the batch */
    call_update(f, &add, "add score:1 best 3");
    call_end(f, &add, STATUS_OK, NULL);
    assert_string_equal(f->sent_rows, "score:1 made bare name=Bo;");
    settle_batches(f);
    assert_sends(f, "score:1 made bare best>=3;");
}

TABLES_TEST(nor_if_the_first_addition_names_the_column, {SCORES})
{
    f->group->context.state.level = LEVEL_BOUNDS_MEET_DEFAULTS;
    update_now(f, "add score:1 best 3", STATUS_OK, NULL);
    update_now(f, "add score:1 name Bo", STATUS_OK, NULL);
    update_now(f, "add score:1 best 2", STATUS_OK, NULL);
    assert_sends(f, "score:1 made bare name=Bo best>=3;");
}

TABLES_TEST(also_if_the_level_has_risen_after_that_addition, {SCORES})
{
    update_now(f, "add score:1 best 3", STATUS_OK, NULL);
    f->group->context.state.level = LEVEL_BOUNDS_MEET_DEFAULTS;
    update_now(f, "add score:1 name Bo", STATUS_OK, NULL);
    assert_sends(f, "score:1 made bare name=Bo best>=3;");
}

TABLES_TEST(a_whole_value_without_the_column_gives_a_new_row_its_default, {SCORES})
{
    struct call put;
    f->group->context.state.level = LEVEL_BOUNDS_MEET_DEFAULTS;
    load_row(f, "score:1", "name Ann best 20");
    update_now(f, "del score:1", STATUS_OK, NULL);
    call_begin(f, &put, "set score:1 name Bo");
    call_end(f, &put, STATUS_OK, NULL);
    update_now(f, "set score:1 best 3", STATUS_OK, NULL);
    assert_sends(f, "score:1 made deleted name=Bo best=10 rounds 0/1;");
}

TABLES_TEST(a_new_mapping_keeps_which_columns_the_first_addition_has_left_out, {SCORES})
{
    f->group->context.state.level = LEVEL_BOUNDS_MEET_DEFAULTS;
    update_now(f, "add score:1 name Bo", STATUS_OK, NULL);
    update_now(f, "add score:1 best 3", STATUS_OK, NULL);
    tables_define(f,
        (struct test_table[]){{.prefix = "score:", .fields = "first1 name2 ^best3", .initial = "10"}, {0}});
    tables_adopt(f);
    assert_sends(f, "score:1 made bare name=Bo best>=3|DEFAULT;");
}

TABLES_TEST(the_default_also_beats_the_value_of_a_draft_whose_absent_key_is_evicted, {SCORES})
{
    struct state *s = &f->group->context.state;
    const struct bytes key = bytes_from_text("score:1"),
                       pair[] = {bytes_from_text("best"), bytes_from_text("3")};
    struct call c;
    s->level = LEVEL_BOUNDS_MEET_DEFAULTS;
    load_row(f, "score:1", NULL);
    call_begin_draft(f, &c, "get score:1; add score:1 name Ann");
    state_forget(s, state_find(s, key));
    assert_true(transaction_add(c.draft, key, pair, 1));
    group_resume(&c.r);
    fixture_turn(f);
    loader_answer_row(f, NULL, 0);
    call_end(f, &c, STATUS_OK, NULL);
    assert_sends(f, "score:1 made bare name=Ann best>=3|DEFAULT;");
}

TABLES_TEST(a_load_that_finds_no_row_ignores_a_follower_that_has_lost_to_the_default,
    {.prefix = "user:", .fields = "name2 ^best3 >note4", .initial = "10"})
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    update_now(f, "add user:1 name Ann", STATUS_OK, NULL);
    update_now(f, "add user:1 best 3 note lost", STATUS_OK, NULL);
    update_now(f, "add user:1 best 20", STATUS_OK, NULL);
    assert_load_finds_no_row(f, "id=1 name=Ann best=20 note=10");
}

TABLES_TEST(a_load_that_finds_no_row_keeps_the_default_that_has_won, {SCORES})
{
    struct call c;
    f->group->context.state.level = LEVEL_BOUNDS_MEET_DEFAULTS;
    load_row(f, "score:1", NULL);
    call_begin(f, &c, "get score:1; add score:1 name Ann; add score:1 best 3");
    call_end(f, &c, STATUS_OK, NULL);
    loads_start(&f->group->context.loads, bytes_from_text("score:1"));
    fixture_pass(f, 5);
    loader_answer_row(f, NULL, 0);
    fixture_commit(f, UINT32_MAX);
    assert_row(f, "score:1", "id=1 name=Ann best=10");
}
