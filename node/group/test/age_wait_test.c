/* Copies with a maximum age: when a request waits for a load, when rows are loaded ahead, and what is served
 * while the database is away. */
#include "node/group/group_host.h"
#include "node/group/group_private.h"
#include "node/group/test/group_tables_test_help.h"

enum { MAX_AGE_MS = 8000 };
#define PAGES .prefix = "page:", .fields = "title2 +views3", .max_age_ms = MAX_AGE_MS
#define USERS .prefix = "user:", .fields = "+visits2"

static uint64_t last_batch(const struct fixture *f)
{
    return group_state(f->group)->flush.last_batch;
}

static void begin_with_row(struct fixture *f)
{
    f->group->context.config.flush.age_ms = 3600000;
    load_row(f, "page:7", "title a views 1");
}

/* Read page:7, which must wait for a load that finds @fields. */
static void assert_loads(struct fixture *f, const char *fields, const char *expected)
{
    struct call c;
    const unsigned loads = f->loads;
    call_begin(f, &c, "get page:7");
    assert_true(!c.done && f->loads == loads + 1);
    loader_answer_row(f, fields, last_batch(f));
    call_end(f, &c, STATUS_OK, expected);
}

TABLES_TEST(a_copy_that_nobody_uses_is_loaded_only_by_the_next_read, {PAGES})
{
    begin_with_row(f);
    const unsigned loads = f->loads;
    fixture_pass(f, MAX_AGE_MS / 2 - 1);
    assert_row(f, "page:7", "id=7 title=a views=1");
    fixture_pass(f, MAX_AGE_MS / 2 + 1);
    assert_int_equal(f->loads, loads);
    assert_loads(f, "title b views 5", "id=7 title=b views=5");
    fixture_pass(f, MAX_AGE_MS);
    assert_loads(f, NULL, "-");
    fixture_pass(f, MAX_AGE_MS);
    assert_loads(f, "title c views 0", "id=7 title=c views=0");
}

TABLES_TEST(the_age_counts_from_the_time_when_the_load_was_sent, {PAGES})
{
    struct call c;
    call_begin(f, &c, "get page:7");
    fixture_pass(f, 400);
    loader_answer_row(f, "title a views 1", last_batch(f));
    call_end(f, &c, STATUS_OK, NULL);
    fixture_pass(f, MAX_AGE_MS - 400);
    assert_loads(f, "title b views 1", "id=7 title=b views=1");
}

TABLES_TEST(copies_in_use_are_loaded_together_before_they_are_due, {PAGES})
{
    begin_with_row(f);
    load_row(f, "page:8", "title a views 1");
    const unsigned loads = f->loads;
    fixture_pass(f, MAX_AGE_MS / 2);
    assert_row(f, "page:7", "id=7 title=a views=1");
    fixture_pass(f, MAX_AGE_MS / 16);
    assert_row(f, "page:8", "id=8 title=a views=1");
    assert_int_equal(f->loads, loads);
    fixture_pass(f, MAX_AGE_MS / 16);
    assert_true(f->loads == loads + 1 && f->load_keys == 2);
    update_now(f, "incr page:7 views 1", STATUS_OK, "2");
}

TABLES_TEST(a_load_ahead_keeps_unflushed_writes_and_spares_the_wait, {PAGES})
{
    begin_with_row(f);
    fixture_pass(f, MAX_AGE_MS / 2);
    update_now(f, "set page:7 title mine; incr page:7 views 2", STATUS_OK, NULL);
    fixture_pass(f, MAX_AGE_MS / 8);
    loader_answer_row(f, "title theirs views 100", last_batch(f));
    fixture_commit(f, UINT32_MAX);
    fixture_pass(f, MAX_AGE_MS / 2 - 1);
    assert_row(f, "page:7", "id=7 title=mine views=102");
    f->group->context.config.flush.age_ms = 0;
    assert_sends(f, "page:7 title=mine views+=2;");
}

TABLES_TEST(a_read_of_another_client_does_not_skip_the_merge, {PAGES})
{
    struct call c;
    begin_with_row(f);
    update_now(f, "incr page:7 views 1", STATUS_OK, "2");
    fixture_pass(f, MAX_AGE_MS);
    call_init_transaction(&c, "get page:7");
    c.r.conn_id = 2;
    call_submit(f, &c);
    loader_answer_row(f, "title b views 1", last_batch(f));
    call_end(f, &c, STATUS_OK, "id=7 title=b views=2");
}

TABLES_TEST(a_merge_that_the_log_refuses_confirms_nothing, {PAGES})
{
    begin_with_row(f);
    update_now(f, "incr page:7 views 1", STATUS_OK, "2");
    fixture_pass(f, MAX_AGE_MS / 2);
    assert_row(f, "page:7", "id=7 title=a views=2");
    fixture_pass(f, MAX_AGE_MS / 8);
    f->propose_status = STATUS_NO_SPACE;
    loader_answer_row(f, "title b views 1", last_batch(f));
    f->propose_status = STATUS_OK;
    fixture_pass(f, MAX_AGE_MS / 2);
    assert_loads(f, "title b views 1", "id=7 title=b views=2");
}

/* Returns the batch. */
static uint64_t read_old_row_during_its_flush(struct fixture *f, struct call *c)
{
    begin_with_row(f);
    update_now(f, "set page:7 title mine", STATUS_OK, NULL);
    f->group->context.config.flush.age_ms = 0;
    const uint64_t batch = assert_sends(f, "page:7 title=mine;");
    fixture_pass(f, MAX_AGE_MS);
    call_begin(f, c, "get page:7");
    return batch;
}

TABLES_TEST(a_column_of_a_committed_batch_is_confirmed_only_after_the_flush, {PAGES})
{
    struct call c;
    const uint64_t batch = read_old_row_during_its_flush(f, &c);
    loader_answer_row(f, "title later views 1", batch);
    assert_false(c.done);
    mark_exact(f, batch);
    db_committed(f, batch);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    fixture_pass(f, 10);
    loader_answer_row(f, "title later views 1", batch);
    call_end(f, &c, STATUS_OK, "id=7 title=later views=1");
}

TABLES_TEST(an_addition_needs_no_load_and_causes_none, {PAGES})
{
    begin_with_row(f);
    const unsigned loads = f->loads;
    for (int i = 0; i < 8; i++) {
        fixture_pass(f, MAX_AGE_MS / 4);
        update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    }
    assert_int_equal(f->loads, loads);
    assert_loads(f, "title a views 100", "id=7 title=a views=108");
}

TABLES_TEST(an_addition_does_not_bring_back_the_increments_of_a_deleted_row, {PAGES})
{
    struct call c;
    begin_with_row(f);
    update_now(f, "incr page:7 views 100", STATUS_OK, NULL);
    call_update(f, &c, "add page:7 views 1");
    assert_false(c.done);
    loader_answer_row(f, NULL, last_batch(f));
    call_end(f, &c, STATUS_OK, NULL);
    assert_row(f, "page:7", "id=7 views=1");
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
}

TABLES_TEST(
    nor_those_of_a_string, {.prefix = "hits:", .fields = "+n2", .is_string = true, .max_age_ms = MAX_AGE_MS})
{
    struct call c;
    f->group->context.config.flush.age_ms = 3600000;
    load_row(f, "hits:7", "n 1");
    update_now(f, "incr hits:7 - 100", STATUS_OK, "101");
    call_begin(f, &c, "add hits:7 n 1");
    assert_false(c.done);
    loader_answer_row(f, NULL, last_batch(f));
    call_end(f, &c, STATUS_OK, NULL);
    assert_row(f, "hits:7", "1");
}

TABLES_TEST(a_write_does_not_go_by_a_young_absence, {PAGES})
{
    static const char *const writes[][3] = {
        {"page:1", "del page:1", "-"}, {"page:2", "incr page:2 views 1", "id=2 title=new views=6"}};
    for (size_t i = 0; i < 2; i++) {
        struct call c;
        load_row(f, writes[i][0], NULL);
        assert_row(f, writes[i][0], "-");
        call_update(f, &c, writes[i][1]);
        assert_false(c.done);
        loader_answer_row(f, "title new views 5", last_batch(f));
        call_end(f, &c, STATUS_OK, NULL);
        assert_row(f, writes[i][0], writes[i][2]);
    }
}

TABLES_TEST(a_pipeline_loads_its_old_copies_together, {PAGES})
{
    struct call first, second;
    begin_with_row(f);
    load_row(f, "page:8", "title a views 1");
    fixture_pass(f, MAX_AGE_MS);
    call_init_transaction(&first, "get page:7");
    group_submit(f->group, &first.r);
    call_begin(f, &second, "get page:8");
    assert_int_equal(f->load_keys, 2);
    loader_fail(f, "connection refused");
    fixture_pass(f, 10);
    call_end(f, &first, STATUS_OK, "id=7 title=a views=1");
    call_end(f, &second, STATUS_OK, "id=8 title=a views=1");
}

TABLES_TEST(a_silent_database_delays_one_request_and_not_the_next, {PAGES})
{
    struct call c;
    begin_with_row(f);
    fixture_pass(f, MAX_AGE_MS);
    call_update(f, &c, "incr page:7 views 1");
    fixture_pass(f, AGE_WAIT_MAX_MS - 10);
    assert_false(c.done);
    fixture_pass(f, 10);
    call_end(f, &c, STATUS_OK, "2");
    update_now(f, "incr page:7 views 1", STATUS_OK, "3");
}

TABLES_TEST(a_write_that_goes_by_a_young_copy_waits_for_a_load_and_fails_with_it, {PAGES})
{
    struct call c;
    begin_with_row(f);
    call_update(f, &c, "incr page:7 title 1");
    fixture_pass(f, 2 * AGE_WAIT_MAX_MS);
    assert_false(c.done);
    loader_answer_row(f, "title 1000 views 1", last_batch(f));
    call_end(f, &c, STATUS_OK, "1001");
    call_update(f, &c, "incr page:7 title 1");
    loader_fail(f, "connection refused");
    fixture_pass(f, 10);
    call_end(f, &c, STATUS_DATABASE_DOWN, "table with max_age");
    update_now(f, "incr page:7 title 1", STATUS_DATABASE_DOWN, "table with max_age");
}

TABLES_TEST(a_pipeline_of_writes_that_go_by_copies_shares_its_loads, {PAGES})
{
    struct call calls[3];
    const char *const writes[] = {"incr page:1 title 1", "incr page:2 title 1", "incr page:3 title 1"};
    load_row(f, "page:1", "title 1 views 1");
    load_row(f, "page:2", "title 1 views 1");
    load_row(f, "page:3", "title 1 views 1");
    for (size_t i = 0; i < 3; i++) {
        call_init_update(&calls[i], writes[i]);
        group_submit(f->group, &calls[i].r);
    }
    fixture_turn(f);
    assert_int_equal(f->load_keys, 3);
    loader_fail(f, "connection refused");
    fixture_pass(f, 10);
    for (size_t i = 0; i < 3; i++) {
        call_end(f, &calls[i], STATUS_DATABASE_DOWN, NULL);
    }
}

TABLES_TEST(writes_that_ignore_the_copy_go_on_throughout_an_outage, {PAGES})
{
    begin_with_row(f);
    f->group->context.table_away_until_ms[0] = UINT64_MAX;
    fixture_pass(f, 10 * MAX_AGE_MS);
    update_now(f, "set page:7 title b", STATUS_OK, NULL);
    update_now(f, "incr page:7 views 1", STATUS_OK, "2");
    update_now(f, "del page:7", STATUS_DATABASE_DOWN, "table with max_age");
}

TABLES_TEST(an_addition_that_may_insert_does_not_go_by_a_blind_copy,
    {.prefix = "page:", .fields = "@title2 +views3", .max_age_ms = MAX_AGE_MS})
{
    struct call c;
    update_now(f, "add page:7 title old views 1", STATUS_OK, NULL);
    db_committed(f, assert_sends(f, "page:7 made bare title=old views+=1;"));
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    call_update(f, &c, "add page:7 title new views 1");
    assert_false(c.done);
    loader_answer_row(f, NULL, last_batch(f));
    fixture_commit(f, UINT32_MAX);
    call_end(f, &c, STATUS_OK, NULL);
    assert_sends(f, "page:7 made bare title=new views+=1;");
}

TABLES_TEST(an_outage_does_not_let_a_copy_pass_on_what_was_set_once,
    {.prefix = "page:", .fields = "@title2 +views3", .max_age_ms = MAX_AGE_MS})
{
    begin_with_row(f);
    load_row(f, "page:8", NULL);
    f->group->context.table_away_until_ms[0] = UINT64_MAX;
    update_now(f, "add page:7 title new views 1", STATUS_DATABASE_DOWN, "table with max_age");
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    update_now(f, "add page:8 title new views 1", STATUS_OK, NULL);
}

TABLES_TEST(an_addition_to_a_string_depends_on_the_expiry_of_its_row,
    {.prefix = "note:", .fields = "text2", .is_string = true, .expires = true, .max_age_ms = MAX_AGE_MS})
{
    struct call c;
    load_row(f, "note:7", NULL);
    f->group->context.table_away_until_ms[0] = UINT64_MAX;
    call_begin(f, &c, "add note:7 text a");
    call_end(f, &c, STATUS_DATABASE_DOWN, "table with max_age");
}

TABLES_TEST(so_does_an_addition_that_a_whole_value_follows, {PAGES, .expires = true})
{
    struct call c;
    begin_with_row(f);
    f->group->context.table_away_until_ms[0] = UINT64_MAX;
    call_begin(f, &c, "add page:7 views 1; set page:7 title b");
    call_end(f, &c, STATUS_DATABASE_DOWN, "table with max_age");
}

TABLES_TEST(mappings_that_the_log_does_not_get_delay_one_request_and_not_the_next, {PAGES})
{
    struct call c;
    begin_with_row(f);
    fixture_pass(f, MAX_AGE_MS);
    tables_define(f, (struct test_table[]){{PAGES}, {0}});
    call_begin(f, &c, "get page:7");
    for (unsigned waited_ms = 0; waited_ms < AGE_WAIT_MAX_MS; waited_ms += 100) {
        assert_false(c.done);
        loader_answer_row(f, "title b views 1", last_batch(f));
        fixture_pass(f, 100);
    }
    call_end(f, &c, STATUS_OK, "id=7 title=a views=1");
    assert_row(f, "page:7", "id=7 title=a views=1");
}

TABLES_TEST(a_request_waits_for_as_long_as_other_loads_are_answered, {PAGES})
{
    struct call c;
    begin_with_row(f);
    fixture_pass(f, MAX_AGE_MS);
    call_init_transaction(&c, "get page:7");
    c.r.conn_id = 2;
    call_submit(f, &c);
    const uint64_t token = f->load_token;
    fixture_pass(f, AGE_WAIT_MAX_MS - 10);
    load_row(f, "page:8", "title a views 1");
    fixture_pass(f, AGE_WAIT_MAX_MS - 10);
    assert_false(c.done);
    f->load_token = token;
    f->load_asked.data[f->load_asked.len - 1] = '7';
    loader_answer_row(f, "title b views 1", last_batch(f));
    call_end(f, &c, STATUS_OK, "id=7 title=b views=1");
}

TABLES_TEST(a_request_gives_up_a_row_that_no_load_confirms, {PAGES})
{
    struct call c;
    const uint64_t batch = read_old_row_during_its_flush(f, &c);
    for (unsigned waited_ms = 0; waited_ms < AGE_WAIT_MAX_MS; waited_ms += 10) {
        assert_false(c.done);
        loader_answer_row(f, "title later views 1", batch);
        fixture_pass(f, 10);
    }
    call_end(f, &c, STATUS_OK, "id=7 title=mine views=1");
}

TABLES_TEST(a_new_leader_loads_each_copy_first, {PAGES})
{
    begin_with_row(f);
    fixture_depose(f);
    fixture_elect(f, 2, last_batch(f));
    assert_loads(f, "title b views 1", "id=7 title=b views=1");
}

TABLES_TEST(a_lower_max_age_holds_at_once_for_a_row_with_unflushed_writes, {PAGES})
{
    begin_with_row(f);
    update_now(f, "incr page:7 views 1", STATUS_OK, "2");
    tables_define(
        f, (struct test_table[]){{.prefix = "page:", .fields = "title2 +views3", .max_age_ms = 100}, {0}});
    tables_adopt(f);
    struct call c;
    call_begin(f, &c, "get page:7");
    assert_false(c.done);
    loader_answer_row(f, "title b views 1", last_batch(f));
    call_end(f, &c, STATUS_OK, "id=7 title=b views=2");
    fixture_pass(f, 100);
    assert_loads(f, "title c views 1", "id=7 title=c views=2");
}

TABLES_TEST(a_load_that_was_planned_ends_with_its_mapping, {PAGES}, {USERS})
{
    begin_with_row(f);
    update_now(f, "add user:1 visits 1", STATUS_OK, NULL); /* without any copy, the ages would be freed */
    fixture_pass(f, MAX_AGE_MS / 2);
    assert_row(f, "page:7", "id=7 title=a views=1");
    tables_define(f, (struct test_table[]){{USERS}, {0}});
    tables_adopt(f);
    const unsigned loads = f->loads;
    fixture_pass(f, MAX_AGE_MS / 4);
    assert_int_equal(f->loads, loads);
}

static void note_end_of_step(struct group_request *r)
{
    list_entry(r, struct ask, r)->done = true;
}

TABLES_TEST(a_listing_does_not_go_by_an_absence_in_an_adopted_database, {PAGES, .listed = true})
{
    const struct load_row row = {.key = bytes_from_text("page:7"), .type = VALUE_HASH};
    struct key_listing at = {0};
    size_t listed_bytes = 0;
    f->group->context.state.version_base = 1000;
    load_row(f, "page:7", NULL);
    while (at.pass != LISTING_DONE) {
        struct ask step = {.scan = {.listing = &at, .looks = 3},
            .r = {.op = GROUP_SCAN, .scan = &step.scan, .deadline_ms = UINT64_MAX, .done = note_end_of_step}};
        group_submit(f->group, &step.r);
        fixture_turn(f);
        loader_answer_pages(f, &(struct load_result){.rows = &row,
                                   .n = at.table != 0,
                                   .fence_found = true,
                                   .last_batch = last_batch(f),
                                   .maps_generation = maps_generation(f->db_maps)});
        assert_done(&step, STATUS_OK);
        listed_bytes += step.scan.keys.len;
        buf_deinit(&step.scan.keys);
    }
    assert_true(listed_bytes > row.key.len);
}

TABLES_TEST(ages_leave_memory_with_their_copies_and_with_time, {PAGES})
{
    const struct copy_ages *ages = &f->group->context.ages;
    begin_with_row(f);
    assert_true(ages->bytes > 0);
    group_evict(f->group, UINT32_MAX);
    fixture_turn(f);
    assert_int_equal(ages->bytes, 0);
    begin_with_row(f);
    fixture_pass(f, 3 * MAX_AGE_MS);
    assert_int_equal(ages->bytes, 0);
}

/* ---- A switch between triggers and a maximum age ---- */

#define WATCHED_PAGES .prefix = "page:", .fields = "title2 +views3"

/* Make page:7 dirty on a node that watches, and change the mappings in the database to @tables. */
static void begin_switch(struct fixture *f, struct group_host *host, const struct test_table *tables)
{
    group_host_init(host, NULL, NULL);
    group_host_add(host, f->group);
    host->siblings.heard_ms = f->now_ms;
    f->group->context.config.flush.age_ms = 3600000;
    load_row(f, "page:7", "title 5 views 1");
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    tables_define(f, tables);
}

static void end_switch(struct fixture *f, struct group_host *host)
{
    group_host_wake_all(host);
    group_host_deinit(host);
    f->group->context.siblings = NULL;
}

/* wb.map has notified the watch. */
static void start_refresh(struct fixture *f)
{
    const unsigned loads = f->loads;
    group_invalidate_all(f->group);
    for (int turns = 0; f->loads == loads; turns++) {
        assert_in_range(turns, 0, 3);
        fixture_pass(f, 10);
    }
}

static void answer_all_loads(struct fixture *f)
{
    for (int turns = 0; turns < 10; turns++) {
        if (f->group->context.loads.n > 0) {
            loader_answer_row(f, "title 100 views 1", last_batch(f));
        }
        fixture_commit(f, UINT32_MAX);
        fixture_pass(f, 10);
    }
}

static void assert_write_waits_for_new_mapping(struct fixture *f)
{
    struct call c;
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    call_update(f, &c, "incr page:7 title 1");
    assert_false(c.done);
    tables_adopt(f);
    fixture_pass(f, 10);
    assert_false(c.done);
    loader_answer_row(f, "title 100 views 1", last_batch(f));
    call_end(f, &c, STATUS_OK, "101");
}

TABLES_TEST(a_write_does_not_go_by_a_copy_whose_triggers_may_be_gone, {WATCHED_PAGES})
{
    struct group_host host;
    begin_switch(f, &host, (struct test_table[]){{PAGES}, {0}});
    start_refresh(f);
    loader_answer_row(f, "title 100 views 1", last_batch(f));
    assert_write_waits_for_new_mapping(f);
    end_switch(f, &host);
}

TABLES_TEST(the_same_holds_if_the_migration_has_also_renamed_a_column, {WATCHED_PAGES})
{
    struct group_host host;
    begin_switch(f, &host, (struct test_table[]){{PAGES}, {0}});
    start_refresh(f);
    group_loader_events.load_failed(
        f->group, f->load_token, &(struct flush_error){.class = FLUSH_ERROR_MAPS});
    assert_write_waits_for_new_mapping(f);
    end_switch(f, &host);
}

TABLES_TEST(a_script_that_began_with_the_triggers_runs_again, {WATCHED_PAGES})
{
    struct group_host host;
    struct call c;
    begin_switch(f, &host, (struct test_table[]){{PAGES}, {0}});
    call_begin_draft(f, &c, "hdel page:7 title -");
    start_refresh(f);
    loader_answer_row(f, "title 100 views 1", last_batch(f));
    group_resume(&c.r);
    fixture_turn(f);
    assert_non_null(c.draft);
    group_resume(&c.r);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_false(c.done);
    fixture_depose(f);
    end_switch(f, &host);
}

TABLES_TEST(a_write_waits_for_the_refresh_that_the_change_of_another_mapping_has_delayed, {WATCHED_PAGES})
{
    struct group_host host;
    struct call c;
    begin_switch(f, &host, (struct test_table[]){{WATCHED_PAGES}, {USERS}, {0}});
    start_refresh(f);
    loader_answer_row(f, "title 100 views 1", last_batch(f));
    tables_adopt(f);
    state_put_absent(&f->group->context.state, bytes_from_text("page:8"));
    call_update(f, &c, "del page:8");
    assert_true(c.done && c.r.progress.relies_on_copy); /* other rows are still left to the watch */
    call_update(f, &c, "incr page:7 title 1");
    answer_all_loads(f);
    call_end(f, &c, STATUS_OK, "101");
    assert_false(copy_ages_apply(&f->group->context));
    end_switch(f, &host);
}

TABLES_TEST(the_watch_does_not_wait_for_a_table_with_a_maximum_age, {PAGES})
{
    struct group_host host;
    begin_switch(f, &host, (struct test_table[]){{PAGES}, {0}});
    group_invalidate_all(f->group);
    fixture_pass(f, 10);
    assert_true(invalidation_heard_ms(&f->group->invalidation) == UINT64_MAX);
    end_switch(f, &host);
}

TABLES_TEST(new_triggers_are_trusted_only_after_the_refresh_of_dirty_rows, {PAGES})
{
    struct group_host host;
    struct call c;
    begin_switch(f, &host, (struct test_table[]){{WATCHED_PAGES}, {0}});
    tables_adopt(f);
    call_update(f, &c, "incr page:7 title 1");
    assert_false(c.done);
    answer_all_loads(f);
    call_end(f, &c, STATUS_OK, "101");
    update_now(f, "incr page:7 title 1", STATUS_OK, "102");
    end_switch(f, &host);
}

/* In an outage, a write may build on the copy before its reload, which then no longer holds up reads. */
TABLES_TEST(
    the_lag_includes_dirty_rows_whose_changes_were_reported_before_the_new_triggers_were_known, {PAGES})
{
    struct group_host host;
    begin_switch(f, &host, (struct test_table[]){{WATCHED_PAGES}, {0}});
    const uint64_t reported_ms = f->now_ms;
    group_invalidate_key(f->group, bytes_from_text("page:7"));
    fixture_pass(f, 10);
    tables_adopt(f);
    assert_true(invalidation_heard_ms(&f->group->invalidation) <= reported_ms);
    answer_all_loads(f);
    assert_true(invalidation_heard_ms(&f->group->invalidation) == UINT64_MAX);
    end_switch(f, &host);
}

TABLES_TEST(new_triggers_do_not_let_an_old_copy_pass_on_what_was_set_once,
    {.prefix = "page:", .fields = "@title2 +views3", .max_age_ms = MAX_AGE_MS})
{
    struct call c;
    load_row(f, "page:7", "title old views 1");
    update_now(f, "incr page:7 views 1", STATUS_OK, NULL);
    const uint64_t batch = assert_sends(f, "page:7 views+=1;");
    mark_exact(f, batch);
    db_committed(f, batch);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    tables_define(f, (struct test_table[]){{.prefix = "page:", .fields = "@title2 +views3"}, {0}});
    tables_adopt(f);
    call_update(f, &c, "add page:7 title new views 1");
    assert_false(c.done);
    loader_answer_row(f, NULL, last_batch(f));
    fixture_commit(f, UINT32_MAX);
    call_end(f, &c, STATUS_OK, NULL);
    assert_sends(f, "page:7 made bare title=new views+=1;");
}

TABLES_TEST(a_reported_row_is_refreshed_at_once_after_a_lock_of_its_table, {WATCHED_PAGES})
{
    struct group_host host;
    begin_switch(f, &host, (struct test_table[]){{WATCHED_PAGES}, {0}});
    const unsigned loads = f->loads;
    for (unsigned reports = 1; reports <= 3; reports++) {
        group_invalidate_key(f->group, bytes_from_text("page:7"));
        fixture_pass(f, 10);
        assert_int_equal(f->loads, loads + reports);
        group_loader_events.load_failed(
            f->group, f->load_token, &(struct flush_error){.class = FLUSH_ERROR_TRANSIENT});
        fixture_pass(f, 100);
        assert_int_equal(f->loads, loads + reports); /* only a report says that the lock may have ended */
    }
    end_switch(f, &host);
}
