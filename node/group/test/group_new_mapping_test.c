/* Keys that were written before the leader knew their mapping. */
#include "flush/pg/pg_array.h"
#include "flush/schema.h"
#include "node/group/group_private.h"
#include "node/group/test/group_tables_test_help.h"
#include "node/state/state_dropped.h"

#define PAGES    .prefix = "page:", .fields = "title2"
#define ACCOUNTS .prefix = "account:", .fields = "+credit2"

/* Increment account:1, which wb.entry lacks. */
static void create_account(struct fixture *f)
{
    struct call c;
    call_init_update(&c, "incr account:1 credit 1");
    call_submit(f, &c);
    loader_answer_row(f, NULL, 0);
    call_end(f, &c, STATUS_OK, "1");
}

/* Map the accounts in a replica that has restored the group's snapshot. Would it replace an existing row? */
static bool new_mapping_replaces_row(struct fixture *f)
{
    struct buf snapshot = {0};
    struct state s;
    state_init(&s, 1);
    state_snapshot(group_state(f->group), &snapshot);
    assert_int_equal(state_restore(&s, buf_bytes(&snapshot)), STATUS_OK);
    state_apply_maps(&s, test_tables_create(9, (struct test_table[]){{PAGES}, {ACCOUNTS}, {0}}));
    uint64_t changed = state_entry_row(state_find(&s, bytes_from_text("account:1")))->changed;
    assert_true((changed & CHANGED_MADE) != 0);
    state_deinit(&s);
    buf_deinit(&snapshot);
    return (changed & CHANGED_NEW) == 0;
}

TABLES_TEST(a_key_that_was_taken_for_new_only_inserts_its_row, {PAGES})
{
    create_account(f);
    update_now(f, "incr account:1 credit 1", STATUS_OK, "2");
    assert_false(new_mapping_replaces_row(f));
}

TABLES_TEST(a_delete_after_the_mapping_is_sent_although_the_key_was_taken_for_new, {PAGES})
{
    struct call c;
    create_account(f);
    tables_define(f, (struct test_table[]){{PAGES}, {ACCOUNTS}, {0}});
    tables_adopt(f);
    call_begin(f, &c, "del account:1");
    loader_answer_row(f, "credit 1000", 0);
    fixture_commit(f, UINT32_MAX);
    call_end(f, &c, STATUS_OK, NULL);
    assert_sends(f, "account:1 deleted;");
}

static void map_account_with_soft_deletes(struct fixture *f)
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    create_account(f);
    const struct test_table no_counter = {.prefix = "account:", .fields = "#credit2", .deletes_softly = true};
    tables_define(f, (struct test_table[]){{PAGES}, no_counter, {0}});
    tables_adopt(f);
}

static void delete_account(struct fixture *f)
{
    struct call c;
    call_begin(f, &c, "del account:1");
    loader_answer_row(f, NULL, 0);
    fixture_commit(f, UINT32_MAX);
    call_end(f, &c, STATUS_OK, NULL);
}

TABLES_TEST(a_write_that_a_soft_delete_cannot_carry_is_recorded, {PAGES})
{
    map_account_with_soft_deletes(f);
    delete_account(f);
    assert_int_equal(group_state(f->group)->records_made, 1);
    assert_sends(f, "account:1 deleted;");
}

TABLES_TEST(that_record_is_taken_back_if_the_batch_in_flight_stores_the_write, {PAGES})
{
    struct inner_key room;
    map_account_with_soft_deletes(f);
    const uint64_t batch = assert_sends(f, "account:1 made credit=1;");
    const struct bytes record = dropped_key(bytes_from_text("account:1"), batch, &room);
    delete_account(f);
    assert_true(state_entry_present(state_find(group_state(f->group), record)));
    db_committed(f, batch);
    fixture_commit(f, UINT32_MAX);
    assert_false(state_entry_present(state_find(group_state(f->group), record)));
}

/* Otherwise the next change of the mapping would send its later writes to the quarantine. */
TABLES_TEST(a_key_that_has_expired_is_no_longer_taken_for_new, {PAGES})
{
    struct bytes key = bytes_from_text("account:1");
    struct buf snapshot = {0};
    struct state s;
    create_account(f);
    state_init(&s, 1);
    state_snapshot(group_state(f->group), &snapshot);
    assert_int_equal(state_restore(&s, buf_bytes(&snapshot)), STATUS_OK);
    state_apply_maps(&s, test_tables_create(9, (struct test_table[]){{PAGES}, {ACCOUNTS}, {0}}));
    assert_true(state_find(&s, key)->pin->created);
    state_apply_begin(&s, s.applied_index + 1, s.stamp_ms);
    state_apply_write(&s, 0, key, VALUE_STRING, NULL, 0);
    state_apply_changed_columns(&s, key, CHANGED_EXPIRED);
    assert_false(state_find(&s, key)->pin->created);
    state_deinit(&s);
    buf_deinit(&snapshot);
}

TABLES_TEST(a_key_that_wb_map_has_moved_replaces_its_row, {PAGES})
{
    create_account(f);
    uint64_t batch = assert_sends(f, "");
    update_now(f, "incr account:1 credit 1", STATUS_OK, "2");
    db_committed(f, batch);
    fixture_commit(f, UINT32_MAX);
    assert_true(new_mapping_replaces_row(f));
}

TABLES_TEST(below_its_level_the_log_has_no_mark_of_a_created_key, {PAGES})
{
    f->group->context.state.level = LEVEL_CREATED_KEYS - 1;
    create_account(f);
    assert_true(new_mapping_replaces_row(f));
}

/* Map the accounts as @table. Is the key account:1 then added to its row? */
static bool new_mapping_adds(struct fixture *f, struct test_table table)
{
    tables_define(f, (struct test_table[]){{PAGES}, table, {0}});
    tables_adopt(f);
    return state_row_has_due_addition(
        state_entry_row(state_find(group_state(f->group), bytes_from_text("account:1"))));
}

static void count_in_new_account(struct fixture *f)
{
    f->group->context.state.level = LEVEL_COUNTED_KEYS;
    create_account(f);
    update_now(f, "incr account:1 credit 2", STATUS_OK, "3");
}

TABLES_TEST(the_increments_of_a_key_that_was_taken_for_new_are_added, {PAGES})
{
    struct call first, second;
    count_in_new_account(f);
    assert_sends(f, "");
    call_init_update(&first, "incr account:1 credit 10");
    call_submit(f, &first);
    call_init_update(&second, "incr account:1 credit 20");
    call_submit(f, &second);
    call_end(f, &second, STATUS_OK, NULL);
    call_end(f, &first, STATUS_OK, NULL);
    pass_through_snapshot(f);
    tables_define(f, (struct test_table[]){{PAGES}, {ACCOUNTS}, {0}});
    fail_batch(f, FLUSH_ERROR_MAPS);
    fixture_commit(f, UINT32_MAX);
    assert_string_equal(f->sent_rows, "account:1 made bare credit+=33;");
}

TABLES_TEST(increments_of_a_flushed_key_are_not_added_again, {PAGES})
{
    count_in_new_account(f);
    const uint64_t batch = assert_sends(f, "");
    update_now(f, "incr account:1 credit 1", STATUS_OK, "4");
    db_committed(f, batch);
    fixture_commit(f, UINT32_MAX);
    assert_false(new_mapping_adds(f, (struct test_table){ACCOUNTS}));
}

TABLES_TEST(increments_after_an_unflushed_delete_are_not_added, {PAGES})
{
    struct call c;
    count_in_new_account(f);
    call_begin(f, &c, "del account:1");
    call_end(f, &c, STATUS_OK, NULL);
    update_now(f, "incr account:1 credit 1", STATUS_OK, "1");
    assert_false(new_mapping_adds(f, (struct test_table){ACCOUNTS}));
}

TABLES_TEST(increments_are_not_added_to_a_row_that_may_have_expired, {PAGES})
{
    count_in_new_account(f);
    assert_false(new_mapping_adds(f, (struct test_table){ACCOUNTS, .expires = true}));
}

TABLES_TEST(below_its_level_the_log_has_no_mark_of_increments, {PAGES})
{
    f->group->context.state.level = LEVEL_COUNTED_KEYS - 1;
    create_account(f);
    assert_false(new_mapping_adds(f, (struct test_table){ACCOUNTS}));
}

static void load_absent(struct fixture *f, const char *key)
{
    struct ask a;
    ask_exists(f, &a, key, 1);
    fixture_turn(f);
    loader_answer_row(f, NULL, 0);
    fixture_commit(f, UINT32_MAX);
    assert_true(a.done && !a.result.found);
}

TABLES_TEST(a_created_key_is_sent_as_new_unless_the_delete_of_its_row_is_unflushed, {PAGES})
{
    enum { KEYS = 40, ELEMENT_BYTES = 5 };
    f->group->context.config.flush.batch_rows = 100;
    f->group->context.flush.schema_version = SCHEMA_VERSION;
    struct ask a;
    set_now(f, "a", "blind");
    ask_del(f, &a, "a", 1);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    set_now(f, "a", "again");
    set_now(f, "b", "blind");
    for (int i = 2; i < KEYS; i++) {
        char key[16];
        snprintf(key, sizeof key, "k%d", i);
        load_absent(f, key);
        set_now(f, key, "new");
    }
    fixture_pass(f, 100);
    fixture_commit(f, UINT32_MAX);
    const struct buf *news = &f->sent[f->sent_n - 1].news;
    assert_int_equal(news->len, PG_ARRAY_HEADER_BYTES + KEYS * ELEMENT_BYTES);
    for (int i = 0; i < KEYS; i++) {
        assert_int_equal(news->data[PG_ARRAY_HEADER_BYTES + (i + 1) * ELEMENT_BYTES - 1], i >= 2);
    }
}
