/* Writes to mapped rows that the database has lost, and that the group no longer retains. */
#include "node/group/group_private.h"
#include "node/group/test/group_tables_test_help.h"
#include "node/state/test/state_check.h"

#define PAGES .prefix = "page:", .fields = "title2 +views3"
#define USERS .prefix = "user:", .fields = "name2 city3"

/* Run the update @text, which must load its key, and finds the @fields. */
static void update_loading(struct fixture *f, const char *text, const char *fields)
{
    struct call c;
    unsigned loads = f->loads;
    call_init_update(&c, text);
    call_submit(f, &c);
    assert_int_equal(f->loads, loads + 1);
    loader_answer_row(f, fields, group_state(f->group)->flush.last_batch);
    call_end(f, &c, STATUS_OK, NULL);
}

/* Flush the @rows, which are stored exactly, and do not retain them. Their copies stay in memory. */
static void flush_unretained(struct fixture *f, const char *rows)
{
    retain(f, 0, 0);
    mark_exact(f, assert_sends(f, rows));
    settle_batches(f);
    assert_int_equal(group_state(f->group)->retained.n, 0);
}

TABLES_TEST(a_write_after_the_rewind_inserts_the_row, {USERS}, {PAGES})
{
    update_loading(f, "set user:1 name Ann", NULL);
    update_loading(f, "incr page:7 views 5", NULL);
    flush_unretained(f, "user:1 made name=Ann;page:7 made views+=5;");
    assert_row(f, "user:1", "id=1 name=Ann");
    rewind_group(f, 0);
    assert_true(group_state(f->group)->lost.rows > 0);
    update_loading(f, "set user:1 city Rome", NULL);
    update_loading(f, "incr page:7 views 100", NULL);
    assert_sends(f, "user:1 made city=Rome;page:7 made views+=100;");
    state_check_invariants(group_state(f->group));
}

TABLES_TEST(a_delete_after_the_rewind_finds_the_row_that_is_back, {USERS})
{
    struct call c;
    update_loading(f, "del user:1", "name Ann");
    flush_unretained(f, "user:1 deleted;");
    call_begin(f, &c, "get user:1");
    loader_answer_row(f, NULL, group_state(f->group)->flush.last_batch);
    call_end(f, &c, STATUS_OK, "-");
    rewind_group(f, 0);
    update_loading(f, "del user:1", "name Ann");
    assert_sends(f, "user:1 deleted;");
}

TABLES_TEST(a_write_before_the_rewind_inserts_the_row_from_its_copy, {USERS})
{
    update_loading(f, "set user:1 name Ann", NULL);
    flush_unretained(f, "user:1 made name=Ann;");
    update_now(f, "set user:1 city Rome", STATUS_OK, NULL);
    rewind_group(f, 0);
    assert_sends(f, "user:1 made city=Rome;");
    assert_row(f, "user:1", "id=1 name=Ann city=Rome");
}

TABLES_TEST(no_write_builds_on_a_copy_while_the_rewind_is_under_way, {USERS})
{
    struct call in_flight, open, late;
    update_loading(f, "set user:1 name Ann", NULL);
    update_loading(f, "set user:2 name Bo", NULL);
    update_loading(f, "set user:3 name Cy", NULL);
    flush_unretained(f, "user:1 made name=Ann;user:2 made name=Bo;user:3 made name=Cy;");
    db_failed(f, FLUSH_ERROR_OUTAGE, "connection refused");
    fixture_pass(f, 10);
    call_init_update(&in_flight, "set user:1 city Rome");
    call_submit(f, &in_flight);
    call_init_update(&open, "set user:2 city Oslo");
    call_submit(f, &open);
    db_taken(f, 0);
    fixture_commit(f, 1);
    call_init_update(&late, "set user:3 city Bern");
    call_submit(f, &late);
    unsigned loads = f->loads;
    fixture_commit(f, 2);
    assert_int_equal(group_state(f->group)->flush.last_batch, 0);
    assert_int_equal(f->loads, loads + 1);
    loader_answer_row(f, NULL, 0);
    call_end(f, &late, STATUS_OK, NULL);
    assert_true(in_flight.done && open.done);
    assert_string_equal(f->sent_rows, "user:1 made city=Rome;user:2 made city=Oslo;");
}

TABLES_TEST(a_row_that_was_loaded_before_the_rewind_is_loaded_again, {USERS})
{
    struct call c;
    update_loading(f, "set user:1 name Ann", NULL);
    flush_unretained(f, "user:1 made name=Ann;");
    uint64_t lost = group_state(f->group)->flush.last_batch;
    update_now(f, "set user:1 city Rome", STATUS_OK, NULL);
    call_begin(f, &c, "get user:2");
    rewind_group(f, 0);
    assert_sends(f, "user:1 made city=Rome;");
    mark_exact(f, f->sent[0].id);
    settle_batches(f);
    loader_answer_row(f, "name Bo", lost);
    assert_false(c.done);
    fixture_pass(f, 20);
    loader_answer_row(f, NULL, group_state(f->group)->flush.last_batch);
    call_end(f, &c, STATUS_OK, "-");
}
