/* Mapped keys that are deleted and written again before a flush, and their children. */
#include "node/group/group_host.h"
#include "node/group/group_private.h"
#include "node/group/test/group_tables_test_help.h"
#include "node/state/rows/state_remake.h"

#define USERS .prefix = "user:", .fields = "name2 +visits3"
#define POSTS .prefix = "post:", .fields = "user2", .has_parent = true
#define OWNED .prefix = "post:", .fields = "user2", .has_parent = true, .restricts = true
#define ANEW  "user:1 made deleted name=Bo visits=NULL"

/* Run the updates in @texts, which ends with NULL, as requests that share one log entry. */
static void pipeline(struct fixture *f, const char *const *texts)
{
    static struct call calls[12];
    size_t n = 0;
    for (; texts[n] != NULL; n++) {
        call_init_update(&calls[n], texts[n]);
        group_submit(f->group, &calls[n].r);
    }
    call_end(f, &calls[n - 1], STATUS_OK, NULL);
}
#define PIPELINE(f, ...) pipeline(f, (const char *const[]){__VA_ARGS__, NULL})

static void remake_user(struct fixture *f)
{
    load_row(f, "user:1", "name Ann visits 5");
    update_now(f, "del user:1", STATUS_OK, NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
}

TABLES_TEST(a_delete_and_a_write_are_both_sent_and_only_once, {USERS})
{
    remake_user(f);
    pass_through_snapshot(f);
    assert_sends(f, ANEW " rounds 0/1;");
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    settle_batches(f);
    assert_sends(f, "user:1 name=Cy;");
}

TABLES_TEST(one_log_entry_keeps_them_apart, {USERS})
{
    load_row(f, "user:1", "name Ann");
    PIPELINE(f, "set user:1 name Al", "del user:1", "set user:1 name Bo");
    assert_sends(f, ANEW " rounds 0/1;");
}

TABLES_TEST(
    the_record_of_a_late_addition_does_not_replace_the_pending_delete, {USERS, .without_creates = true})
{
    f->group->context.state.level = LEVEL_DROP_RECORDS;
    load_row(f, "user:1", "name Ann");
    PIPELINE(f, "del user:1", "add user:1 visits 1");
    assert_sends(f, "user:1 deleted;");
}

TABLES_TEST(in_one_transaction_they_are_an_update, {USERS})
{
    struct call c;
    load_row(f, "user:1", "name Ann");
    call_begin(f, &c, "del user:1; add user:1 name Bo");
    call_end(f, &c, STATUS_OK, NULL);
    assert_sends(f, "user:1 made bare name=Bo visits=NULL;");
}

TABLES_TEST(below_level_6_they_are_an_update, {USERS})
{
    f->group->context.state.level = LEVEL_RELEASE_0_3;
    remake_user(f);
    assert_sends(f, "user:1 made name=Bo visits=NULL;");
}

TABLES_TEST(a_counter_begins_anew, {USERS})
{
    load_row(f, "user:1", "name Ann visits 5");
    PIPELINE(f, "incr user:1 visits 1", "del user:1", "add user:1 visits 2", "incr user:1 visits 1");
    assert_sends(f, "user:1 made deleted name=NULL visits=3 rounds 0/1;");
}

TABLES_TEST(an_aborted_batch_keeps_the_delete, {USERS})
{
    remake_user(f);
    assert_sends(f, ANEW " rounds 0/1;");
    pass_through_snapshot(f);
    fail_batch(f, FLUSH_ERROR_OUTAGE);
    assert_sends(f, ANEW " rounds 0/1;");
}

TABLES_TEST(a_write_joins_the_delete_of_an_aborted_batch_but_not_of_a_flushed_one, {USERS})
{
    load_row(f, "user:1", "name Ann");
    update_now(f, "del user:1", STATUS_OK, NULL);
    assert_sends(f, "user:1 deleted;");
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    fail_batch(f, FLUSH_ERROR_OUTAGE);
    assert_sends(f, ANEW " rounds 0/1;");
    update_now(f, "del user:1", STATUS_OK, NULL);
    settle_batches(f);
    assert_sends(f, "user:1 deleted;");
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    settle_batches(f);
    assert_sends(f, "user:1 made name=Cy;");
}

TABLES_TEST(a_rewind_repeats_the_delete_only_if_the_database_lacks_it, {USERS})
{
    remake_user(f);
    uint64_t remade = assert_sends(f, ANEW " rounds 0/1;");
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    settle_batches(f);
    assert_sends(f, "user:1 name=Bo;");
    settle_batches(f);
    rewind_group(f, remade);
    assert_sends(f, "user:1 made name=Bo;");
    settle_batches(f);
    rewind_group(f, 0);
    assert_sends(f, ANEW ";");
}

TABLES_TEST(the_deleted_row_that_a_rewind_brings_back_is_not_merged_into_the_copy,
    {.prefix = "user:", .fields = "name2 =city3"})
{
    load_row(f, "user:1", "name Ann city Rome");
    update_now(f, "del user:1", STATUS_OK, NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    assert_sends(f, "user:1 made deleted name=Bo rounds 0/1;");
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    settle_batches(f);
    rewind_group(f, 0);
    f->group->context.state.control.paused = true;
    tables_define(f, (struct test_table[]){{.prefix = "user:", .fields = "name2 =city3 age4"}, {0}});
    tables_adopt(f); /* the masks no longer tell of the delete */
    loads_cancel_all(&f->group->context.loads);
    fixture_pass(f, 20);
    loader_answer_row(f, "name Ann city Rome", 0);
    fixture_commit(f, UINT32_MAX);
    char room[TEST_HASH_TEXT_BYTES];
    assert_string_equal(test_hash_print(value_bytes(state_entry_value(
                                            state_find(group_state(f->group), bytes_from_text("user:1")))),
                            room),
        "id=1 name=Bo");
}

/* The application may have inserted a row between the two deletes. */
TABLES_TEST(a_rewind_repeats_a_delete_although_the_cache_had_left_no_row_before_it, {USERS})
{
    load_row(f, "user:1", "name Ann");
    update_now(f, "del user:1", STATUS_OK, NULL);
    uint64_t deleted = assert_sends(f, "user:1 deleted;");
    settle_batches(f);
    struct call c;
    call_init_update(&c, "set user:1 name Cy");
    call_submit(f, &c);
    loader_answer_row(f, NULL, deleted);
    fixture_commit(f, UINT32_MAX);
    call_end(f, &c, STATUS_OK, NULL);
    update_now(f, "del user:1", STATUS_OK, NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    assert_sends(f, ANEW " rounds 0/1;");
    settle_batches(f);
    rewind_group(f, deleted);
    assert_sends(f, ANEW ";");
}

TABLES_TEST(a_delete_that_a_rewind_cannot_repeat_for_an_insert_of_others_is_counted,
    {.prefix = "user:", .fields = "name2"})
{
    load_row(f, "user:1", "name Ann");
    update_now(f, "del user:1", STATUS_OK, NULL);
    assert_sends(f, "user:1 deleted;");
    settle_batches(f);
    load_row(f, "user:1", "name Other");
    rewind_group(f, 0);
    assert_int_equal(group_state(f->group)->lost.rows, 1);
}

TABLES_TEST(a_replaced_mapping_keeps_the_delete, {USERS})
{
    remake_user(f);
    tables_define(f, (struct test_table[]){{.prefix = "user:", .fields = "name2 +visits3 admin4"}, {0}});
    tables_adopt(f);
    loader_answer_row(f, "name Ann admin true", 0);
    assert_sends(f, ANEW " admin=NULL rounds 0/1;");
}

TABLES_TEST(a_set_looks_whether_the_row_has_expired,
    {.prefix = "s:", .fields = "v2", .is_string = true, .expires = true})
{
    struct ask set;
    struct load_row row = {
        .key = bytes_from_text("s:1"), .value = bytes_from_text("old"), .expires_at_ms = 1};
    ask_set(f, &set, "s:1", "new", 1);
    fixture_turn(f);
    assert_int_equal(f->loads, 1);
    group_loader_events.loaded(f->group, f->load_token,
        &(struct load_result){.rows = &row, .n = 1, .fence_found = true, .maps_generation = 1});
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_done(&set, STATUS_OK);
    assert_sends(f, "s:1 made expiry expired v=new rounds 0/1;");
}

#define SESSIONS .prefix = "s:", .fields = "v2", .is_string = true, .expires = true

/* SET s:1 while the database is away. Returns the time of the write. */
static uint64_t set_blindly(struct fixture *f)
{
    struct ask set;
    db_failed(f, FLUSH_ERROR_OUTAGE, "failed");
    ask_set(f, &set, "s:1", "new", 1);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_done(&set, STATUS_OK);
    assert_int_equal(f->loads, 0);
    uint64_t stamp_ms = group_state(f->group)->stamp_ms;
    pass_through_snapshot(f);
    fixture_pass(f, 10);
    db_taken(f, group_state(f->group)->flush.last_batch);
    return stamp_ms;
}

TABLES_TEST(a_blind_set_deletes_a_row_that_had_expired_by_then_and_a_rewind_does_not, {SESSIONS})
{
    f->group->context.state.level = LEVEL_BLIND_EXPIRIES;
    uint64_t stamp_ms = set_blindly(f);
    assert_sends(f, "s:1 made expiry expired v=new rounds 0/1;");
    const struct state_entry *e = state_find(group_state(f->group), bytes_from_text("s:1"));
    assert_int_equal(state_row_past(state_entry_row(e))->remake.expired_by_ms, stamp_ms);
    fail_batch(f, FLUSH_ERROR_OUTAGE);
    assert_sends(f, "s:1 made expiry expired v=new rounds 0/1;");
    settle_batches(f);
    rewind_group(f, 0);
    assert_sends(f, "s:1 made expiry v=new;");
    assert_int_equal(group_state(f->group)->lost.rows, 1);
}

TABLES_TEST(a_delete_after_a_blind_set_has_no_condition, {SESSIONS})
{
    struct ask set;
    set_blindly(f);
    update_now(f, "del s:1", STATUS_OK, NULL);
    ask_set(f, &set, "s:1", "newer", 1);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_done(&set, STATUS_OK);
    assert_sends(f, "s:1 made expiry deleted v=newer rounds 0/1;");
}

/* ---- Children ---- */

TABLES_TEST(only_a_child_that_is_written_after_the_delete_follows_the_insert, {USERS}, {OWNED})
{
    load_row(f, "user:1", "name Ann");
    load_row(f, "post:old", NULL);
    load_row(f, "post:new", NULL);
    load_row(f, "post:moved", "user 1");
    PIPELINE(f, "set post:old user 1", "set post:new user 1", "del user:1", "set user:1 name Bo",
        "set post:new user 1", "set post:moved user 2");
    assert_sends(
        f, "post:old made user=1;post:new made user=1 rounds 0/1;" ANEW " rounds 0/1;post:moved user=2;");
}

TABLES_TEST(a_delete_follows_the_child_that_was_moved_away_from_it, {USERS}, {OWNED})
{
    load_row(f, "user:2", "name Al");
    load_row(f, "post:1", "user 2");
    remake_user(f);
    PIPELINE(f, "set post:1 user 1", "del user:2");
    assert_sends(f, ANEW " rounds 0/1;post:1 user=1 rounds 0/1;user:2 deleted rounds 1/0;");
}

TABLES_TEST(a_child_waits_for_a_parent_of_a_later_batch, {USERS}, {OWNED})
{
    load_row(f, "post:1", NULL);
    update_now(f, "set post:1 user 2", STATUS_OK, NULL);
    remake_user(f);
    update_now(f, "set post:1 user 1", STATUS_OK, NULL);
    f->group->context.config.flush.batch_rows = 1;
    fixture_pass(f, 100);
    fixture_commit(f, 1);
    assert_string_equal(f->sent_rows, "post:1 made user=1 waits;");
}

TABLES_TEST(also_if_its_reference_is_only_read_and_so_not_sent, {USERS},
    {.prefix = "post:", .fields = "=user2 title3", .has_parent = true, .restricts = true})
{
    struct call put;
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    load_row(f, "post:1", "user 1 title a");
    update_now(f, "set post:1 title b", STATUS_OK, NULL);
    remake_user(f);
    call_begin(f, &put, "set post:1 title c");
    call_end(f, &put, STATUS_OK, NULL);
    f->group->context.config.flush.batch_rows = 1;
    fixture_pass(f, 100);
    fixture_commit(f, 1);
    assert_string_equal(f->sent_rows, "post:1 made title=c waits;");
}

static void assert_child_waits_for_other_group(
    struct fixture *f, const struct test_table *tables, void (*change_user)(struct fixture *f))
{
    struct fixture other;
    fixture_init(&other, 0, false, true);
    tables_begin(&other, tables);
    change_user(&other);
    load_row(f, "post:1", NULL);
    update_now(f, "set post:1 user 1", STATUS_OK, NULL);
    struct group_siblings siblings = {.n = 1, .all = {&other.group->context}};
    fixture_pass(f, 100);
    f->group->context.siblings = &siblings;
    list_init(&siblings.awake);
    fixture_commit(f, 1);
    f->group->context.siblings = NULL;
    assert_string_equal(f->sent_rows, "post:1 made user=1 waits;");
    maps_unref(other.db_maps);
    fixture_deinit_idle(&other);
}

TABLES_TEST(a_child_waits_for_a_parent_of_another_group, {USERS}, {OWNED})
{
    assert_child_waits_for_other_group(f, (struct test_table[]){{USERS}, {OWNED}, {0}}, remake_user);
}

/* ---- Deletes that cascade, while commands cannot wait for the flush ---- */

#define CASCADE_TEST(name) TABLES_TEST(name, {USERS}, {POSTS})

static void pause_flush(struct fixture *f, bool paused)
{
    f->group->context.state.control.paused = paused;
    fixture_turn(f);
}

static void delete_user(struct fixture *f)
{
    load_row(f, "user:1", "name Ann");
    pause_flush(f, true);
    update_now(f, "del user:1", STATUS_OK, NULL);
    f->group->context.state.control.paused = false;
    f->group->rounds.of[ROUND_REFLECT].ended_index = UINT64_MAX; /* the tests begin after the round */
}

CASCADE_TEST(a_read_does_not_overtake_a_write_that_loads_a_row_with_an_unflushed_delete)
{
    struct call set, read;
    load_row(f, "post:1", "user 1");
    delete_user(f);
    struct state_row *row = state_entry_row(state_find(group_state(f->group), bytes_from_text("user:1")));
    row->needs_reload = true;
    call_update(f, &set, "set user:1 name Bo");
    assert_int_equal(set.r.progress.state, REQUEST_WAIT_LOAD);
    call_begin(f, &read, "get post:1");
    assert_int_equal(read.r.progress.state, REQUEST_WAIT_LOAD);
    row->needs_reload = false;
    group_on_leader_ended(f->group);
}

TABLES_TEST(a_read_after_the_delete_does_not_make_a_child_a_later_one, {USERS},
    {.prefix = "post:", .fields = "user2 +likes3", .has_parent = true})
{
    load_row(f, "user:1", "name Ann");
    pause_flush(f, true);
    PIPELINE(f, "add post:1 user 1 likes 1", "del user:1");
    load_row(f, "post:1", "user 1 likes 5");
    pause_flush(f, false);
    fixture_pass(f, 100);
    fixture_commit(f, UINT32_MAX);
    assert_non_null(strstr(f->sent_rows, "post:1 made"));
    assert_null(strstr(f->sent_rows, "waits"));
}

CASCADE_TEST(a_reloaded_delete_keeps_its_place_before_a_child)
{
    f->group->context.state.level = LEVEL_COMMAND_VERSIONS;
    load_row(f, "post:1", NULL);
    delete_user(f);
    pause_flush(f, true);
    update_now(f, "set post:1 user 1", STATUS_OK, NULL);
    tables_define(
        f, (struct test_table[]){{.prefix = "user:", .fields = "name2 +visits3 age4"}, {POSTS}, {0}});
    tables_adopt(f);
    loader_answer_row(f, "name Ann", 0);
    fixture_commit(f, UINT32_MAX);
    const struct state_entry *user = state_find(group_state(f->group), bytes_from_text("user:1"));
    const struct state_entry *post = state_find(group_state(f->group), bytes_from_text("post:1"));
    assert_true(user->version > post->version);
    assert_true(state_remake_holds_child(user, post->version, true, true));
}

TABLES_TEST(a_reloaded_child_keeps_its_place_before_a_delete_also_in_a_snapshot, {USERS},
    {.prefix = "post:", .fields = "user2 +likes3", .has_parent = true, .restricts = true})
{
    f->group->context.state.level = LEVEL_COMMAND_VERSIONS;
    load_row(f, "user:2", "name Al");
    pause_flush(f, true);
    remake_user(f);
    PIPELINE(f, "add post:1 user 1", "del user:2");
    load_row(f, "post:1", "user 2 likes 5");
    pass_through_snapshot(f);
    pause_flush(f, false);
    fixture_pass(f, 100);
    fixture_commit(f, UINT32_MAX);
    assert_non_null(strstr(f->sent_rows, "user:2 deleted rounds 1/0;"));
}

CASCADE_TEST(the_expiry_of_a_queued_parent_shares_its_batch_with_the_children_behind_it)
{
    load_row(f, "user:1", "name Ann");
    load_row(f, "post:1", NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    update_now(f, "set post:1 user 1", STATUS_OK, NULL);
    assert_true(open_entry_expire_key(&f->group->entry, bytes_from_text("user:1")));
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    struct state *s = &f->group->context.state;
    state_apply_begin(s, s->applied_index + 1, s->stamp_ms);
    assert_int_equal(state_apply_flush_begin(s, 1, UINT32_MAX)->rows, 2);
}

CASCADE_TEST(a_write_to_an_old_child_inserts_it_after_the_cascade)
{
    load_row(f, "post:1", "user 1");
    delete_user(f);
    assert_sends(f, "user:1 deleted;");
    settle_batches(f);
    load_row(f, "user:1", NULL);
    PIPELINE(f, "set user:1 name Bo", "set post:1 user 1");
    assert_sends(f, "user:1 made name=Bo;post:1 made bare user=1;");
}

CASCADE_TEST(only_a_child_that_is_inserted_after_the_delete_is_kept_from_the_cascade)
{
    load_row(f, "user:1", "name Ann");
    load_row(f, "post:old", NULL);
    load_row(f, "post:new", NULL);
    load_row(f, "post:kept", "user 1");
    pause_flush(f, true);
    PIPELINE(f, "set post:old user 1", "del user:1", "set post:new user 1", "set post:kept user 1");
    pause_flush(f, false);
    assert_sends(f, "post:old made user=1;user:1 deleted;post:new made user=1 waits;post:kept user=1;");
}

CASCADE_TEST(a_transaction_replaces_a_parent_without_waiting)
{
    struct call c;
    load_row(f, "user:1", "name Ann");
    call_begin(f, &c, "del user:1; add user:1 name Bo");
    call_end(f, &c, STATUS_OK, NULL);
}

CASCADE_TEST(a_write_is_refused_while_its_delete_cannot_be_flushed)
{
    delete_user(f);
    f->group->context.state.control.paused = true;
    update_now(f, "set user:1 name Bo", STATUS_DATABASE_DOWN, "the flush is paused");
    f->group->context.state.control.paused = false;
    assert_sends(f, "user:1 deleted;");
    flush_batch_deinit(&f->sent[--f->sent_n]);
    db_failed(f, FLUSH_ERROR_OUTAGE, "failed");
    fixture_pass(f, 300);
    update_now(f, "set user:1 name Bo", STATUS_DATABASE_DOWN, "the table cannot be written");
}

CASCADE_TEST(a_write_that_times_out_releases_its_connection)
{
    struct call set, next;
    load_row(f, "user:2", "name Al");
    delete_user(f);
    call_init_update(&set, "set user:1 name Bo");
    set.r.deadline_ms = f->now_ms + 50;
    call_submit(f, &set);
    call_update(f, &next, "set user:2 name Cy");
    assert_false(next.done);
    fixture_pass(f, 100);
    call_end(f, &set, STATUS_TIMEOUT, "a delete that cascades");
    fixture_turn(f);
    call_end(f, &next, STATUS_OK, NULL);
}

CASCADE_TEST(a_new_child_waits_for_the_delete_of_another_group)
{
    assert_child_waits_for_other_group(f, (struct test_table[]){{USERS}, {POSTS}, {0}}, delete_user);
}

CASCADE_TEST(a_write_waits_for_a_delete_that_a_rewind_has_undone)
{
    struct call set;
    delete_user(f);
    assert_sends(f, "user:1 deleted;");
    settle_batches(f);
    load_row(f, "user:1", NULL);
    rewind_group(f, 0);
    call_update(f, &set, "set user:1 name Bo");
    assert_string_equal(f->sent_rows, "user:1 deleted;");
    assert_false(set.done);
    group_on_leader_ended(f->group);
    assert_int_equal(set.r.status, STATUS_NOT_LEADER);
}

static void assert_rewind_deletes_unseen_life(struct fixture *f)
{
    delete_user(f);
    uint64_t deleted = assert_sends(f, "user:1 deleted;");
    settle_batches(f);
    load_row(f, "user:1", NULL);
    update_now(f, "set user:1 name Ann", STATUS_OK, NULL);
    assert_sends(f, "user:1 made name=Ann;");
    settle_batches(f);
    delete_user(f);
    assert_sends(f, "user:1 deleted;");
    settle_batches(f);
    load_row(f, "user:1", NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    assert_sends(f, "user:1 made name=Bo;");
    settle_batches(f);
    rewind_group(f, deleted);
    assert_sends(f, ANEW ";");
}

/* Without that delete, a child of Ann would join Bo. */
CASCADE_TEST(a_rewind_repeats_the_delete_of_a_life_that_the_database_never_had)
{
    assert_rewind_deletes_unseen_life(f);
}

/* Otherwise the repeated delete would cascade to the row that the soft delete leaves. */
TABLES_TEST(a_soft_deleted_child_waits_for_the_remake_of_its_parent, {USERS}, {POSTS, .deletes_softly = true})
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    load_row(f, "post:1", NULL);
    delete_user(f);
    assert_sends(f, "user:1 deleted;");
    settle_batches(f);
    load_row(f, "user:1", NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    assert_sends(f, "user:1 made name=Bo;");
    settle_batches(f);
    update_now(f, "set post:1 user 1", STATUS_OK, NULL);
    mark_exact(f, assert_sends(f, "post:1 made user=1;"));
    settle_batches(f);
    update_now(f, "del post:1", STATUS_OK, NULL);
    assert_sends(f, "post:1 deleted;");
    settle_batches(f);
    rewind_group(f, 0);
    assert_sends(f, ""); /* the child was flushed twice, so it first counts as older than the delete */
    settle_batch(f);
    assert_string_equal(f->sent_rows, ANEW ";");
    settle_batch(f);
    fixture_pass(f, 100); /* rows that are set aside are retried five times a second */
    assert_sends(f, "post:1 deleted after made user=1;");
}

/* Ann may have updated a row that another program had inserted. Bo would inherit its unmapped columns. */
TABLES_TEST(a_rewind_repeats_that_delete_without_cascades, {USERS})
{
    f->group->context.state.level = LEVEL_UNSEEN_LIVES;
    assert_rewind_deletes_unseen_life(f);
}

/* Another program inserts Ann on the old primary. Her delete reaches only the promoted standby. */
static void remake_on_standby_and_return(struct fixture *f)
{
    delete_user(f);
    uint64_t old_primary = assert_sends(f, "user:1 deleted;");
    settle_batches(f);
    load_row(f, "user:1", NULL);
    update_now(f, "set user:1 name Ann", STATUS_OK, NULL);
    update_now(f, "del user:1", STATUS_OK, NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    rewind_group(f, 0);
    assert_sends(f, ANEW " rounds 0/1;");
    settle_batches(f);
    rewind_group(f, old_primary);
}

TABLES_TEST(a_delete_is_repeated_on_an_old_primary_that_had_no_row_of_ours, {USERS})
{
    f->group->context.state.level = LEVEL_UNSEEN_LIVES;
    remake_on_standby_and_return(f);
    assert_sends(f, ANEW ";");
}

/* Replicas that still run 0.4 must reach the same state. */
TABLES_TEST(that_delete_is_not_repeated_during_an_upgrade, {USERS})
{
    f->group->context.state.level = LEVEL_UNSEEN_LIVES - 1;
    remake_on_standby_and_return(f);
    assert_sends(f, "user:1 made name=Bo visits=NULL;");
}

CASCADE_TEST(a_child_that_was_flushed_after_the_cascade_is_only_updated)
{
    delete_user(f);
    assert_sends(f, "user:1 deleted;");
    settle_batches(f);
    load_row(f, "user:1", NULL);
    load_row(f, "post:1", NULL);
    update_now(f, "set post:1 user 1", STATUS_OK, NULL);
    assert_sends(f, "post:1 made user=1;");
    settle_batches(f);
    load_row(f, "post:1", "user 1");
    update_now(f, "set post:1 user 1", STATUS_OK, NULL);
    assert_sends(f, "post:1 user=1;");
}

/* Does the answer to a read of user:1 say that its absent fields are NULL? */
static bool read_has_defaults(struct fixture *f)
{
    struct ask a;
    ask_hash(f, &a, "user:1", 1);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_done(&a, STATUS_OK);
    assert_true(a.result.found);
    bool has_defaults = a.result.number == 1;
    operation_result_clear(&a.result);
    return has_defaults;
}

TABLES_TEST(a_busy_new_row_may_lack_its_defaults_until_it_is_reloaded, {USERS})
{
    struct call recreate;
    f->group->context.state.level = LEVEL_INSERTED_NULLS;
    load_row(f, "user:1", "name Ann");
    assert_true(read_has_defaults(f));

    call_init_update(&recreate, "del user:1; set user:1 name Bo");
    call_submit(f, &recreate);
    assert_false(read_has_defaults(f)); /* pending */
    call_end(f, &recreate, STATUS_OK, NULL);
    assert_false(read_has_defaults(f)); /* queued */
    assert_sends(f, ANEW " rounds 0/1;");
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    settle_batches(f);
    assert_false(read_has_defaults(f)); /* flushed, but not reloaded */

    fixture_pass(f, 10);
    loader_answer_row(f, "name Bo visits 7", group_state(f->group)->flush.last_batch);
    fixture_commit(f, UINT32_MAX);
    update_now(f, "add user:1 visits 1", STATUS_OK, NULL);
    assert_true(read_has_defaults(f));
}

TABLES_TEST(a_row_that_an_addition_begins_during_the_flush_of_a_delete_may_lack_its_defaults, {USERS})
{
    f->group->context.state.level = LEVEL_DEFAULTS_AFTER_DELETES;
    load_row(f, "user:1", "name Ann");
    update_now(f, "del user:1", STATUS_OK, NULL);
    const uint64_t batch = assert_sends(f, "user:1 deleted;");
    update_now(f, "add user:1 visits 1", STATUS_OK, NULL);
    mark_exact(f, batch);
    settle_batch(f);
    assert_false(read_has_defaults(f));
}

/* SQL has deleted the row, so the flush of an addition inserts a new one. */
TABLES_TEST(a_row_that_an_addition_has_inserted_may_lack_its_defaults_until_the_merge_applies, {USERS})
{
    f->group->context.state.level = LEVEL_INSERTED_NULLS;
    load_row(f, "user:1", "visits 1");
    update_now(f, "add user:1 visits 1", STATUS_OK, NULL);
    fixture_pass(f, 100);
    fixture_commit(f, UINT32_MAX);
    settle_batches(f);
    load_row(f, "user:1", "visits 2");
    update_now(f, "add user:1 visits 1", STATUS_OK, NULL);
    assert_true(read_has_defaults(f));

    fixture_pass(f, 100);
    fixture_commit(f, UINT32_MAX);
    update_now(f, "add user:1 visits 1", STATUS_OK, NULL);
    settle_batches(f);
    assert_false(read_has_defaults(f));
    fixture_pass(f, 10);
    loader_answer_row(f, "name nobody visits 1", group_state(f->group)->flush.last_batch);
    assert_false(read_has_defaults(f)); /* the merge is pending */
    assert_true(read_has_defaults(f));
}
