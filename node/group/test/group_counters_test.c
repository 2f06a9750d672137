/* Counters in a group: how increments are joined, what the flush gets, and what reads see. */
#include "node/group/group_private.h"
#include "node/group/test/group_tables_test_help.h"
#include "node/state/state_internal.h"
#include "node/state/test/state_check.h"

#define PAGES .prefix = "page:", .fields = "title2 +views3 $cost4 =slug5"
#define HITS  .prefix = "hits:", .fields = "+n2", .is_string = true

static const struct state_entry *page(const struct fixture *f)
{
    return state_find(group_state(f->group), bytes_from_text("page:7"));
}

static uint64_t last_batch(const struct fixture *f)
{
    return group_state(f->group)->flush.last_batch;
}

/* Read page:7, which must be loaded. The database has its @fields, and the batch @batch. */
static void assert_loads_as(struct fixture *f, const char *fields, uint64_t batch, const char *expected)
{
    struct call c;
    unsigned loads = f->loads;
    call_begin(f, &c, "get page:7");
    assert_int_equal(f->loads, loads + 1);
    loader_answer_row(f, fields, batch);
    call_end(f, &c, STATUS_OK, expected);
    state_check_invariants(group_state(f->group));
}

/* ---- Joining ---- */

TABLES_TEST(an_increment_loads_its_row_and_the_flush_adds, {PAGES})
{
    struct call c;
    call_init_update(&c, "incr page:7 views 2");
    call_submit(f, &c);
    loader_answer_row(f, "title a views 40", 0);
    call_end(f, &c, STATUS_OK, "42");
    update_now(f, "incr page:7 views -5; incr page:7 views 10", STATUS_OK, "47");
    assert_sends(f, "page:7 views+=7;");
    update_now(f, "incr page:7 views 1", STATUS_OK, "48");
    settle_batches(f);
    assert_sends(f, "page:7 views+=1;");
}

TABLES_TEST(the_increments_of_one_entry_become_one_write, {PAGES})
{
    static struct call calls[100];
    for (int i = 0; i < 100; i++) {
        call_init_transaction(&calls[i], "add page:7 views 1 views 2; add page:7 cost 0.25");
        group_submit(f->group, &calls[i].r);
    }
    call_end(f, &calls[99], STATUS_OK, NULL);
    assert_int_equal(f->group->writes_applied, 1);
    assert_true(state_entry_blind(page(f)));
    assert_int_equal(f->group->context.overlay.bytes, 0);
    assert_sends(f, "page:7 made bare views+=300 cost+=25;");
}

TABLES_TEST(an_entry_that_the_log_refuses_adds_nothing, {PAGES})
{
    f->propose_status = STATUS_NO_SPACE;
    update_now(f, "add page:7 views 10", STATUS_NO_SPACE, NULL);
    f->propose_status = STATUS_OK;
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    assert_sends(f, "page:7 made bare views+=1;");
}

TABLES_TEST(a_set_wins_until_it_is_flushed, {PAGES})
{
    assert_loads_as(f, "views 40", 0, "id=7 views=40");
    update_now(f, "incr page:7 views 5; set page:7 views 0; incr page:7 views 2", STATUS_OK, "2");
    update_now(f, "add page:7 cost 1", STATUS_OK, NULL);
    assert_sends(f, "page:7 made bare views=2 cost+=1;");
    update_now(f, "incr page:7 views 1", STATUS_OK, "3");
    settle_batches(f);
    assert_sends(f, "page:7 views+=1;");
}

TABLES_TEST(a_delete_sets_all_counters, {PAGES})
{
    struct call c;
    assert_loads_as(f, "title a views 40 cost 1.00", 0, "id=7 title=a views=40 cost=1.00");
    call_begin(f, &c, "add page:7 views 5; del page:7; add page:7 views 2; get page:7");
    call_end(f, &c, STATUS_OK, "id=7 views=2");
    assert_sends(f, "page:7 made bare title=NULL views=2 cost=NULL;");
}

TABLES_TEST(a_key_is_known_once_it_is_written_as_a_whole, {PAGES})
{
    struct call add, del;
    call_init_transaction(&add, "add page:7 views 1");
    call_init_transaction(&del, "add page:7 views 1; del page:7");
    del.blind[0] = true;
    group_submit(f->group, &add.r);
    call_submit(f, &del);
    call_end(f, &del, STATUS_OK, NULL);
    assert_row(f, "page:7", "-");
}

TEST(the_pending_sums_of_a_key_begin_after_its_last_delete)
{
    struct overlay o;
    struct sums sums = {0};
    struct bytes key = bytes_from_text("k"), one = bytes_from_text("\7\2");
    overlay_init(&o, 1);
    overlay_join_sums(&o, overlay_add(&o, key, VALUE_STRING, value_create(key), 0, 1), one);
    overlay_add(&o, key, VALUE_STRING, NULL, 0, 1);
    overlay_join_sums(&o, overlay_add(&o, key, VALUE_STRING, value_create(key), 0, 1), one);
    assert_false(overlay_add_pending_sums(&o, overlay_find(&o, key), &sums));
    assert_true(sums_find(&sums, CHANGED_FIRST_FIELD)->added.whole == 1);
    proposal_destroy(overlay_abandon(&o));
    overlay_deinit(&o);
}

TABLES_TEST(a_draft_adds_once_and_to_the_loaded_row, {PAGES})
{
    struct call c;
    call_begin_draft(f, &c, "add page:7 views 1; add page:7 views 2");
    group_resume(&c.r);
    fixture_turn(f);
    loader_answer_row(f, "views 40", 0);
    assert_false(c.done); /* the first draft has taken the row for absent */
    group_resume(&c.r);
    call_end(f, &c, STATUS_OK, NULL);
    assert_row(f, "page:7", "id=7 views=43");
    assert_sends(f, "page:7 made bare views+=3;");
}

/* ---- Additions to rows that are not known ---- */

TABLES_TEST(an_addition_loads_nothing_before_or_after_its_flush, {PAGES})
{
    update_now(f, "add page:7 views 1 title b id 7", STATUS_OK, NULL);
    assert_sends(f, "page:7 made bare title=b views+=1;");
    settle_batches(f);
    update_now(f, "add page:7 views 2 title c", STATUS_OK, NULL);
    assert_sends(f, "page:7 made bare title=c views+=2;");
    settle_batches(f);
    fixture_pass(f, 100);
    assert_int_equal(f->loads, 0);
}

TABLES_TEST(a_read_adds_the_pending_sums_to_the_row, {PAGES})
{
    struct call first, second, get;
    call_begin(f, &first, "add page:7 views 1");
    call_begin(f, &second, "add page:7 views 10");
    call_begin(f, &get, "get page:7");
    loader_answer_row(f, "title a views 100", 0);
    call_end(f, &get, STATUS_OK, "id=7 title=a views=111");
    assert_false(state_entry_blind(page(f)));
    assert_sends(f, "page:7 made bare views+=11;");
}

TABLES_TEST(one_load_is_enough_if_a_pending_blind_copy_was_right, {PAGES})
{
    struct call add, get;
    call_begin(f, &add, "add page:7 views 1");
    call_begin(f, &get, "get page:7");
    loader_answer_row(f, "views 0", 0);
    call_end(f, &get, STATUS_OK, "id=7 views=1");
}

TABLES_TEST(a_read_adds_the_dirty_sums_and_keeps_the_set_fields, {PAGES, .initial = "5"})
{
    update_now(f, "add page:7 views 1 title b", STATUS_OK, NULL);
    update_now(f, "add page:7 cost -0.5", STATUS_OK, NULL);
    assert_loads_as(f, "title a views 100 slug s", 0, "id=7 title=b views=101 cost=-0.50 slug=s");
}

TABLES_TEST(a_read_of_a_missing_row_adds_to_the_defaults, {PAGES, .initial = "5"})
{
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    assert_loads_as(f, NULL, 0, "id=7 title=5 views=6 cost=5");
}

TABLES_TEST(a_read_adds_a_batch_in_flight_that_its_load_lacks, {PAGES})
{
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    assert_sends(f, "page:7 made bare views+=1;");
    update_now(f, "add page:7 views 10", STATUS_OK, NULL);
    assert_loads_as(f, "views 100", 0, "id=7 views=111");
}

TABLES_TEST(a_read_does_not_add_a_batch_in_flight_that_its_load_has, {PAGES})
{
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    uint64_t batch = assert_sends(f, "page:7 made bare views+=1;");
    update_now(f, "add page:7 views 10", STATUS_OK, NULL);
    assert_loads_as(f, "views 101", batch, "id=7 views=111");
}

TABLES_TEST(nor_does_that_batch_insert_a_row_that_sql_has_deleted_since, {PAGES})
{
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    assert_loads_as(f, NULL, assert_sends(f, "page:7 made bare views+=1;"), "-");
}

TABLES_TEST(an_addition_loads_a_changed_row_again_if_the_first_load_is_useless,
    {.prefix = "page:", .fields = "+views2 ~first3"})
{
    struct call add;
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    assert_sends(f, "page:7 made bare views+=1;");
    settle_batches(f);
    group_invalidate_key(f->group, bytes_from_text("page:7"));
    call_update(f, &add, "add page:7 views 2");
    loads_key_written(&f->group->context.loads, bytes_from_text("page:7"));
    for (int i = 0; i < 3 && !add.done; i++) {
        fixture_pass(f, 2);
        loader_answer_row(f, "views 5 first 9", last_batch(f));
        fixture_commit(f, UINT32_MAX);
    }
    call_end(f, &add, STATUS_OK, NULL);
    assert_row(f, "page:7", "id=7 views=7 first=9");
}

TABLES_TEST(a_read_replaces_a_retained_blind_copy, {PAGES})
{
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    assert_sends(f, "page:7 made bare views+=1;");
    settle_batches(f);
    assert_loads_as(f, "views 101", last_batch(f), "id=7 views=101");
    assert_int_equal(group_state(f->group)->retained.n_additions, 1);
}

TABLES_TEST(a_load_is_repeated_if_the_row_was_flushed_meanwhile, {PAGES})
{
    struct call get;
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    assert_sends(f, "page:7 made bare views+=1;");
    call_begin(f, &get, "get page:7");
    update_now(f, "add page:8 views 1", STATUS_OK, NULL);
    settle_batch(f);
    loader_answer_row(f, "views 100", 0);
    assert_false(get.done);
    loader_answer_row(f, "views 101", last_batch(f));
    call_end(f, &get, STATUS_OK, "id=7 views=101");
}

TABLES_TEST(a_load_that_names_an_unknown_batch_is_repeated, {PAGES})
{
    struct call get;
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    call_begin(f, &get, "get page:7");
    loader_answer_row(f, "views 500", 2);
    fixture_pass(f, 20);
    assert_int_equal(f->loads, 2);
    loader_answer_row(f, "views 100", 0);
    call_end(f, &get, STATUS_OK, "id=7 views=101");
}

TABLES_TEST(such_a_load_is_repeated_without_counters_too, {.prefix = "page:", .fields = "title2"})
{
    struct call get;
    call_begin(f, &get, "get page:7");
    loader_answer_row(f, "title lost", 2);
    fixture_pass(f, 20);
    assert_false(get.done);
    loader_answer_row(f, "title kept", 0);
    call_end(f, &get, STATUS_OK, "id=7 title=kept");
}

TABLES_TEST(a_load_from_before_a_rewind_is_repeated, {PAGES})
{
    struct call get;
    update_now(f, "add page:6 views 1; add page:7 views 1", STATUS_OK, NULL);
    uint64_t undone = assert_sends(f, "page:6 made bare views+=1;page:7 made bare views+=1;");
    settle_batches(f);
    call_begin(f, &get, "get page:7");
    f->group->context.config.flush.batch_rows = 1;
    rewind_group(f, 0);
    fixture_commit(f, UINT32_MAX);
    settle_batch(f);
    assert_true(last_batch(f) > undone && state_entry_dirty(page(f)));
    loader_answer_row(f, "views 101", undone);
    fixture_pass(f, 20);
    loader_answer_row(f, "views 100", last_batch(f));
    call_end(f, &get, STATUS_OK, "id=7 views=101");
}

TABLES_TEST(a_row_that_a_rewind_inserts_again_shows_only_its_sums, {PAGES})
{
    assert_loads_as(f, "title a views 40", 0, "id=7 title=a views=40");
    update_now(f, "incr page:7 views 1", STATUS_OK, "41");
    assert_sends(f, "page:7 views+=1;");
    settle_batches(f);
    loader_fail(f, "connection refused");
    rewind_group(f, 0);
    fixture_pass(f, 1000);
    loader_answer_row(f, NULL, 0);
    fixture_commit(f, UINT32_MAX);
    assert_row(f, "page:7", "id=7 title=a views=1");
}

TABLES_TEST(a_blind_addition_keeps_the_fields_that_a_rewind_must_write, {PAGES})
{
    update_now(f, "add page:7 views 1 title b", STATUS_OK, NULL);
    assert_sends(f, "page:7 made bare title=b views+=1;");
    settle_batches(f);
    struct call first, second;
    call_begin(f, &first, "add page:7 views 10");
    call_begin(f, &second, "add page:7 views 100");
    call_end(f, &second, STATUS_OK, NULL);
    rewind_group(f, 0);
    assert_sends(f, "page:7 made title=b views+=111;");
}

TABLES_TEST(a_read_of_a_blind_copy_fails_while_the_database_is_away, {PAGES})
{
    struct call get;
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    call_begin(f, &get, "get page:7");
    loader_fail(f, "connection refused");
    call_end(f, &get, STATUS_DATABASE_DOWN, NULL);
    update_now(f, "add page:7 views 1; add page:8 views 1", STATUS_OK, NULL);
}

TABLES_TEST(only_the_leader_answers_a_stale_read_of_a_blind_copy, {PAGES})
{
    struct call get;
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    fixture_depose(f);
    call_init_transaction(&get, "get page:7");
    get.r.stale = true;
    call_submit(f, &get);
    assert_true(get.done); /* in one turn, which may be the last of a node that stops */
    call_end(f, &get, STATUS_NOT_LEADER, NULL);
    assert_int_equal(f->loads, 0);
    fixture_elect(f, 2, 0);
    call_init_transaction(&get, "get page:7");
    get.r.stale = true;
    call_submit(f, &get);
    fixture_turn(f);
    loader_answer_row(f, "views 100", 0);
    call_end(f, &get, STATUS_OK, "id=7 views=101");
}

/* ---- Rows that do not exist ---- */

/* Let a load of the dirty page:7 find no row, while a client increments the copy. */
static void miss_row_during_increment(struct fixture *f)
{
    assert_loads_as(f, "views 40", 0, "id=7 views=40");
    update_now(f, "incr page:7 views 1", STATUS_OK, "41");
    loads_start(&f->group->context.loads, bytes_from_text("page:7"));
    fixture_turn(f);
    update_now(f, "incr page:7 views 10", STATUS_OK, "51");
    loader_answer_row(f, NULL, 0);
    fixture_commit(f, UINT32_MAX);
}

TABLES_TEST(a_load_from_before_an_insert_drops_no_later_increment, {PAGES})
{
    miss_row_during_increment(f);
    loader_answer_row(f, "views 0", 0);
    fixture_commit(f, UINT32_MAX);
    assert_row(f, "page:7", "id=7 views=11");
    assert_sends(f, "page:7 views+=11;");
}

TABLES_TEST(writes_wait_while_a_busy_row_is_confirmed_as_deleted, {PAGES})
{
    struct call c;
    miss_row_during_increment(f);
    assert_row(f, "page:7", "id=7 views=51");
    call_init_update(&c, "incr page:7 views 100");
    call_submit(f, &c);
    fixture_commit(f, UINT32_MAX);
    assert_false(c.done);
    loader_answer_row(f, NULL, 0);
    call_end(f, &c, STATUS_OK, "100");
}

TABLES_TEST(writes_go_on_if_a_delete_cannot_be_confirmed, {PAGES})
{
    struct call c;
    miss_row_during_increment(f);
    call_init_update(&c, "incr page:7 views 100");
    call_submit(f, &c);
    loader_fail(f, "connection refused");
    call_end(f, &c, STATUS_OK, "151");
}

TABLES_TEST(without_creates_an_addition_to_a_missing_row_has_no_effect, {PAGES, .without_creates = true})
{
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    assert_loads_as(f, NULL, 0, "-");
    update_now(f, "add page:7 views 2", STATUS_OK, NULL); /* another program may have inserted it since */
    assert_sends(f, "page:7 views+=2;");
}

TABLES_TEST(without_creates_a_transaction_reads_no_row_that_it_only_adds_to, {PAGES, .without_creates = true})
{
    struct call c;
    call_begin(f, &c, "add page:7 views 1; get page:7");
    loader_answer_row(f, NULL, 0);
    call_end(f, &c, STATUS_OK, "-");
}

TABLES_TEST(additions_to_a_missing_row_do_not_starve_its_reader, {PAGES, .without_creates = true})
{
    struct call get, add;
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    call_begin(f, &get, "get page:7");
    call_init_update(&add, "add page:7 views 1");
    add.r.conn_id = 2;
    call_submit(f, &add);
    loader_answer_row(f, NULL, 0);
    call_end(f, &get, STATUS_OK, "-");
    call_end(f, &add, STATUS_OK, NULL);
}

/* Or a rewind would write the title of long ago over what SQL has written since. */
TABLES_TEST(a_busy_blind_copy_follows_the_fields_that_it_once_set, {PAGES})
{
    update_now(f, "add page:7 views 2 title x", STATUS_OK, NULL);
    assert_sends(f, "page:7 made bare title=x views+=2;");
    settle_batches(f);
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    assert_sends(f, "page:7 made bare views+=1;");
    settle_batches(f);
    fixture_pass(f, 20);
    loader_answer_row(f, "title y views 3", last_batch(f));
    assert_row(f, "page:7", "id=7 title=y views=3");
}

TABLES_TEST(without_creates_an_addition_does_not_trust_an_absence, {PAGES, .without_creates = true})
{
    assert_loads_as(f, NULL, 0, "-");
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    assert_loads_as(f, "views 100", 0, "id=7 views=101");
}

TABLES_TEST(without_creates_an_addition_does_not_undo_a_delete, {PAGES, .without_creates = true})
{
    assert_loads_as(f, "views 100", 0, "id=7 views=100");
    update_now(f, "del page:7", STATUS_OK, NULL);
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    assert_sends(f, "page:7 deleted;");
    settle_batches(f); /* the retained delete is to be checked against the table */
    struct call add;
    call_begin(f, &add, "add page:7 views 1");
    loader_answer_row(f, NULL, last_batch(f));
    call_end(f, &add, STATUS_OK, NULL);
    assert_false(state_entry_present(page(f)));
}

TABLES_TEST(an_addition_survives_an_older_load_that_found_no_row, {PAGES, .without_creates = true})
{
    struct call get, add;
    call_begin(f, &get, "get page:7");
    call_init_update(&add, "add page:7 views 1"); /* another program has just inserted the row */
    add.r.conn_id = 2;
    call_submit(f, &add);
    call_end(f, &add, STATUS_OK, NULL);
    loader_answer_row(f, NULL, 0);
    loader_answer_row(f, "views 100", 0);
    call_end(f, &get, STATUS_OK, "id=7 views=101");
    assert_sends(f, "page:7 views+=1;");
}

TABLES_TEST(waiting_increments_go_with_a_row_that_others_delete, {PAGES})
{
    struct call add;
    assert_loads_as(f, "title a views 40", 0, "id=7 title=a views=40");
    update_now(f, "incr page:7 views 1", STATUS_OK, "41");
    assert_sends(f, "page:7 views+=1;");
    update_now(f, "incr page:7 views 10", STATUS_OK, "51");
    settle_batch(f); /* not stored as it was sent, so the row is loaded */
    loader_answer_row(f, NULL, last_batch(f));
    call_begin(f, &add, "add page:7 views 100; get page:7");
    call_end(f, &add, STATUS_OK, "id=7 views=100");
    assert_sends(f, "page:7 made bare views+=100;");
}

TABLES_TEST(a_busy_row_shows_the_counts_of_others, {PAGES})
{
    assert_loads_as(f, "views 0", 0, "id=7 views=0");
    update_now(f, "incr page:7 views 1", STATUS_OK, "1");
    assert_sends(f, "page:7 views+=1;");
    update_now(f, "incr page:7 views 10", STATUS_OK, "11");
    settle_batch(f);
    loader_answer_row(f, "views 101", last_batch(f));
    fixture_commit(f, UINT32_MAX);
    assert_row(f, "page:7", "id=7 views=111");
    assert_sends(f, "page:7 views+=10;");
}

TABLES_TEST(an_addition_loads_a_row_that_can_expire, {PAGES, .expires = true})
{
    struct call add;
    call_begin(f, &add, "add page:7 views 1");
    assert_int_equal(f->loads, 1);
    loader_answer_row(f, "views 100", 0);
    call_end(f, &add, STATUS_OK, NULL);
    assert_row(f, "page:7", "id=7 views=101");
}

TABLES_TEST(an_addition_does_not_expire_with_a_row_that_sql_has_deleted, {PAGES, .expires = true})
{
    struct state *s = &f->group->context.state;
    const struct bytes key = bytes_from_text("page:7");
    load_row(f, "page:7", "views 100 ttl 60000");
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    assert_true(state_entry_expires_at_ms(state_find(s, key)) != 0);
    state_row_request_reload(s, state_entry_row(state_find(s, key)), true);
    fixture_pass(f, 10);
    loader_answer_row(f, NULL, last_batch(f));
    fixture_commit(f, UINT32_MAX);
    assert_row(f, "page:7", "id=7 views=1");
    assert_int_equal(state_entry_expires_at_ms(state_find(s, key)), 0);
}

TABLES_TEST(an_expiry_carries_the_unflushed_writes_because_sql_may_extend_it, {PAGES, .expires = true})
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    load_row(f, "page:7", "views 100 ttl 60000");
    update_now(f, "incr page:7 views 17", STATUS_OK, "117");
    assert_true(open_entry_expire_key(&f->group->entry, bytes_from_text("page:7")));
    fixture_pass(f, 2);
    fixture_commit(f, UINT32_MAX);
    pass_through_snapshot(f);
    const uint64_t before = last_batch(f);
    assert_sends(f, "page:7 deleted after views+=17;");
    assert_int_equal(state_row_to_send(page(f)), CHANGED_EXPIRED);
    settle_batches(f);
    assert_null(state_entry_row(page(f))->last_copy);
    rewind_group(f, before);
    assert_sends(f, "page:7 expired;");
}

TABLES_TEST(a_change_of_a_blind_row_stays_in_the_lag_while_a_batch_sets_its_columns, {PAGES})
{
    struct group_context *g = &f->group->context;
    update_now(f, "add page:7 title a", STATUS_OK, NULL);
    assert_sends(f, "page:7 made bare title=a;");
    refreshes_add(g, bytes_from_text("page:7"), 7);
    fixture_pass(f, 10);
    assert_int_equal(refreshes_heard_ms(&g->refreshes), 7);
    settle_batches(f);
    fixture_pass(f, 10);
    assert_true(refreshes_heard_ms(&g->refreshes) == UINT64_MAX);
}

TABLES_TEST(also_while_a_batch_only_adds_to_it_if_a_later_insert_would_take_once_from_the_copy,
    {.prefix = "page:", .fields = "@first2 +views3"})
{
    struct group_context *g = &f->group->context;
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    assert_sends(f, "page:7 made bare views+=1;");
    refreshes_add(g, bytes_from_text("page:7"), 7);
    fixture_pass(f, 10);
    assert_int_equal(refreshes_heard_ms(&g->refreshes), 7);
    settle_batches(f);
    fixture_pass(f, 10);
    assert_true(page(f)->maybe_changed);
}

/* ---- Strings ---- */

TABLES_TEST(a_new_string_counts_from_its_default, {HITS, .initial = "10"})
{
    struct call c;
    call_init_update(&c, "incr hits:1 - 1");
    call_submit(f, &c);
    loader_answer_row(f, NULL, 0);
    call_end(f, &c, STATUS_OK, "11");
    assert_sends(f, "hits:1 made n+=1;");
}

TABLES_TEST(a_null_value_counts_as_0, {HITS, .initial = "10", .without_creates = true})
{
    struct call c;
    call_init_update(&c, "incr hits:1 - 1");
    call_submit(f, &c);
    loader_answer_null(f, false);
    call_end(f, &c, STATUS_OK, "1");
    update_now(f, "add hits:2 n 2", STATUS_OK, NULL);
    call_begin(f, &c, "get hits:2");
    loader_answer_null(f, false);
    call_end(f, &c, STATUS_OK, "2");
    assert_sends(f, "hits:1 n+=1;hits:2 n+=2;");
}

TABLES_TEST(a_draft_adds_to_a_null_value, {HITS, .initial = "10", .without_creates = true})
{
    struct call c;
    call_begin(f, &c, "get hits:1");
    loader_answer_null(f, false);
    call_end(f, &c, STATUS_OK, "-");
    call_begin_draft(f, &c, "add hits:1 n 2; get hits:1");
    group_resume(&c.r);
    fixture_turn(f);
    call_end(f, &c, STATUS_OK, "2");
    assert_sends(f, "hits:1 n+=2;");
}

TABLES_TEST(a_draft_remembers_a_hidden_row_that_is_evicted, {PAGES, .deletes_softly = true})
{
    struct state *s = &f->group->context.state;
    const struct bytes key = bytes_from_text("page:1"),
                       pair[] = {bytes_from_text("views"), bytes_from_text("2")};
    struct transaction_value now;
    struct call c;
    call_begin(f, &c, "get page:1");
    loader_answer_null(f, true);
    call_end(f, &c, STATUS_OK, "-");
    call_begin_draft(f, &c, "get page:1; add page:1 views 1");
    state_forget(s, state_find(s, key));
    assert_true(transaction_add(c.draft, key, pair, 1));
    transaction_get(c.draft, key, &now);
    assert_null(now.value);
    group_resume(&c.r);
    fixture_turn(f);
    loader_answer_null(f, true);
    call_end(f, &c, STATUS_OK, NULL);
}

TABLES_TEST(a_script_that_may_still_read_a_hidden_row_does_not_add_to_it, {PAGES, .deletes_softly = true})
{
    struct call c;
    call_begin(f, &c, "get page:1");
    loader_answer_null(f, true);
    call_end(f, &c, STATUS_OK, "-");
    call_init_transaction(&c, "add page:1 views 3");
    c.r.transaction.open_keys = true;
    call_submit(f, &c);
    call_end(f, &c, STATUS_OK, NULL);
    assert_false(state_find(&f->group->context.state, bytes_from_text("page:1"))->has_value);
}

TABLES_TEST(a_draft_that_undeletes_an_evicted_row_asks_for_the_kept_columns,
    {.prefix = "page:", .fields = "title2 =slug3", .deletes_softly = true})
{
    struct state *s = &f->group->context.state;
    const struct bytes key = bytes_from_text("page:1");
    struct transaction_value now;
    struct buf no_fields = {0};
    struct call c;
    call_begin(f, &c, "get page:1");
    loader_answer_null(f, true);
    call_end(f, &c, STATUS_OK, "-");
    call_begin_draft(f, &c, "get page:1; add page:1 title a");
    state_forget(s, state_find(s, key));
    fields_begin(&no_fields);
    fields_end(&no_fields, 0);
    transaction_put(c.draft, key, VALUE_HASH, value_create(buf_bytes(&no_fields)), 0);
    transaction_get(c.draft, key, &now);
    assert_int_equal(c.r.progress.row_need, ROW_NEEDS_LOAD);
    buf_deinit(&no_fields);
    transaction_draft_destroy(c.draft);
    group_on_leader_ended(f->group);
    call_end(f, &c, STATUS_NOT_LEADER, NULL);
}

TABLES_TEST(an_addition_to_a_string_does_not_undo_a_soft_delete_whose_copy_is_outdated,
    {HITS, .deletes_softly = true})
{
    struct state *s = &f->group->context.state;
    struct call add;
    load_row(f, "hits:1", "n 5");
    update_now(f, "del hits:1", STATUS_OK, NULL);
    state_row_request_reload(s, state_entry_row(state_find(s, bytes_from_text("hits:1"))), true);
    call_begin(f, &add, "add hits:1 n 2");
    fixture_pass(f, 2);
    loader_answer_row(f, "n 5", last_batch(f));
    fixture_commit(f, UINT32_MAX);
    fixture_pass(f, 2);
    call_end(f, &add, STATUS_OK, NULL);
    assert_false(state_find(s, bytes_from_text("hits:1"))->has_value);
}

TABLES_TEST(a_whole_value_is_not_compared_with_a_row_that_may_have_expired,
    {.prefix = "best:", .fields = "^n2", .is_string = true, .expires = true})
{
    struct call set;
    call_init_update(&set, "del best:1");
    set.operations[0].kind = OPERATION_SET;
    set.operations[0].value = bytes_from_text("3");
    call_submit(f, &set);
    assert_false(set.r.progress.load_for_order); /* so the request fails if the load does */
    loader_answer_row(f, "n 5", last_batch(f));
    call_end(f, &set, STATUS_OK, NULL);
    assert_row(f, "best:1", "5");
}

/* ---- Refusals ---- */

TABLES_TEST(additions_that_do_not_fit_are_refused_as_a_whole, {PAGES})
{
    static const char *const rows[][2] = {{"add page:7 views 1e20", "between -1e20 and 1e20"},
        {"add page:7 views x", "must be a number"}, {"add page:7 Views 1", "did you mean \"views\""},
        {"add page:7 slug s", "mapped in reads"}, {"add page:7 id 8", "part of the key"},
        {"add page:7 title a title b", "given twice"},
        {"add page:8 views 1; add page:7 views x", "must be a number"}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        update_now(f, rows[i][0], STATUS_INVALID, rows[i][1]);
    }
    struct call c;
    call_begin(f, &c, "add page:\xff views 1");
    loader_answer_row(f, NULL, 0);
    call_end(f, &c, STATUS_INVALID, "the key looks like a row");
    assert_int_equal(group_state(f->group)->keys.entries, 0);
}

TABLES_TEST(an_addition_right_after_wb_map_waits_for_the_mapping, {HITS})
{
    struct call c;
    set_now(f, "other", "1");
    call_begin(f, &c, "add other views 1");
    fixture_turn(f);
    loader_fail(f, "connection refused");
    call_end(f, &c, STATUS_INVALID, "wb.map needs adds");
    assert_row(f, "other", "1");

    tables_define(f, (struct test_table[]){{PAGES}, {0}});
    call_begin(f, &c, "add page:7 views 1");
    fixture_turn(f);
    loader_answer_row(f, NULL, 0);
    tables_adopt(f);
    fixture_pass(f, 20);
    loader_answer_row(f, NULL, 0);
    call_end(f, &c, STATUS_OK, NULL);
}

TABLES_TEST(a_new_addition_of_a_dirty_row_needs_room_in_the_dirty_budget, {PAGES})
{
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    assert_sends(f, "page:7 made bare views+=1;");
    const uint64_t dirty = group_state(f->group)->flush.dirty_bytes, left_to_others = (dirty + 15) / 16;
    f->group->context.config.dirty_bytes_max = dirty + STATE_ADDITION_BYTES + left_to_others - 1;
    update_now(f, "add page:7 views 1", STATUS_OVERLOADED, NULL);
    f->group->context.config.dirty_bytes_max++;
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    update_now(f, "add page:7 views 1", STATUS_OK, NULL); /* the addition is open: this one needs no room */
}
