/* Tests the comparison of memory with the database while keys change during the load: such changes are never
 * reported as differences. */
#include "node/group/test/group_verify_test_help.h"

TEST(dirty_keys_are_counted_and_not_compared)
{
    struct fixture f;
    struct table t = {0};
    struct admin_ask x;
    struct ask w;
    fixture_init(&f, 0, false, true);
    store_now(&f, &t, "clean", "v");
    store_now(&f, &t, "pending", "v");
    quarantine_now(&f, "quarantined", "v");
    t.last_batch = group_state(f.group)->flush.last_batch;
    set_now(&f, "in-flight", "v");
    fixture_pass(&f, 100);
    fixture_commit(&f, UINT32_MAX);
    set_now(&f, "queued", "v");
    ask_set(&f, &w, "pending", "w", 1);
    fixture_turn(&f); /* in the log, not applied */
    verify_begin(&f, &x);
    assert_int_equal(f.load_keys, 1);
    table_answer_newest(&f, &t);
    assert_int_equal(x.a.compared, 1);
    assert_int_equal(x.a.dirty, 4);
    assert_int_equal(x.a.n_differences, 0);
    assert_admin_done(&x, STATUS_OK);
    fixture_deinit(&f);
}

/* Load a clean key; meanwhile @change happens, and the database reads the row before or after it. */
static void write_during_load(struct fixture *f, struct table *t)
{
    (void)t;
    set_now(f, "k", "new");
}

static void write_and_flush_during_load(struct fixture *f, struct table *t)
{
    store_now(f, t, "k", "new");
}

static void commit_without_an_answer_during_load(struct fixture *f, struct table *t)
{
    set_now(f, "k", "new");
    fixture_pass(f, 100);
    fixture_commit(f, UINT32_MAX);
    table_commit(t, &f->sent[0]); /* the result of the commit is not reported */
}

static void abort_during_load(struct fixture *f, struct table *t)
{
    set_now(f, "k", "new");
    fixture_pass(f, 100);
    fixture_commit(f, UINT32_MAX);
    db_failed(f, FLUSH_ERROR_OUTAGE, "gone");
    fixture_pass(f, 100);
    db_taken(f, t->last_batch);
    fixture_commit(f, UINT32_MAX); /* FlushAbort */
}

static void write_in_the_log_during_load(struct fixture *f, struct table *t)
{
    static struct ask a;
    (void)t;
    ask_set(f, &a, "k", "new", 1);
    fixture_turn(f);
}

static void delete_and_flush_during_load(struct fixture *f, struct table *t)
{
    delete_now(f, "k");
    fixture_pass(f, 100);
    fixture_commit(f, UINT32_MAX);
    table_commit(t, &f->sent[0]);
    settle_batches(f);
}

TEST(changes_during_the_load_are_no_differences)
{
    static void (*const changes[])(struct fixture *f, struct table *t) = {write_during_load,
        write_and_flush_during_load, commit_without_an_answer_during_load, abort_during_load,
        write_in_the_log_during_load, delete_and_flush_during_load};
    for (unsigned i = 0; i < sizeof changes / sizeof changes[0]; i++) {
        for (int after = 0; after < 2; after++) {
            struct fixture f;
            struct table t = {0};
            struct admin_ask x;
            fixture_init(&f, 0, false, true);
            store_now(&f, &t, "k", "old");
            verify_begin(&f, &x);
            assert_true(verify_is_loading(&x, &f));
            struct table snapshot = t;
            changes[i](&f, &t);
            table_answer_newest(&f, after ? &t : &snapshot);
            assert_true(x.done);
            assert_int_equal(x.a.n_differences, 0);
            assert_int_equal(x.a.compared, 0);
            assert_admin_done(&x, STATUS_OK);
            fixture_commit(&f, UINT32_MAX);
            fixture_deinit(&f);
        }
    }
}

/* The absence left memory and came back unchanged: only the version of the row shows that we wrote it. */
GROUP_TEST(an_absence_written_and_deleted_during_the_load_is_loaded_again)
{
    struct table t = {0};
    struct admin_ask x;
    miss_now(f, &t, "k");
    verify_begin(f, &x);
    assert_true(verify_is_loading(&x, f));
    uint64_t token = f->load_token;
    struct buf asked = {0};
    buf_append(&asked, f->load_asked.data, f->load_asked.len);
    store_now(f, &t, "k", "v");
    struct table snapshot = t;
    delete_and_flush_during_load(f, &t);
    assert_null(state_find(group_state(f->group), bytes_from_text("k"))); /* nothing is retained */
    miss_now(f, &t, "k");
    table_answer(f, &snapshot, token, &asked, 0);
    assert_true(verify_is_loading(&x, f));
    table_answer_newest(f, &t);
    assert_int_equal(x.a.compared, 1);
    assert_int_equal(x.a.n_differences, 0);
    assert_admin_done(&x, STATUS_OK);
    buf_deinit(&asked);
}

GROUP_TEST(rows_loaded_before_a_rewind_are_loaded_again)
{
    struct table t = {0};
    struct admin_ask x;
    store_now(f, &t, "k", "v");
    verify_begin(f, &x);
    struct table snapshot = t;
    Wblog__Rewind rewind = WBLOG__REWIND__INIT;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_REWIND;
    entry.rewind = &rewind;
    fixture_apply(f, &entry);
    t = (struct table){0};
    table_answer_newest(f, &snapshot);
    assert_true(verify_is_loading(&x, f));
    table_answer_newest(f, &t);
    /* Nothing was retained, so the database has lost it. */
    assert_int_equal(verify_reported(&x, "k"), DIFFERENCE_MISSING);
    assert_admin_done(&x, STATUS_OK);
}

GROUP_TEST(postponed_rows_are_loaded_again)
{
    struct table t = {0};
    struct admin_ask x;
    char key[TEXT_MAX];
    for (int i = 0; i < 8; i++) {
        snprintf(key, sizeof key, "k%d", i);
        store_now(f, &t, key, "v");
    }
    row_delete(&t, bytes_from_text("k3"));
    verify_begin(f, &x);
    unsigned loads = f->loads;
    while (!x.done) {
        table_answer(f, &t, f->load_token, &f->load_asked, 2);
    }
    assert_int_equal(f->loads, loads + 3); /* 8, 4, 2, 1 keys */
    assert_int_equal(x.a.compared, 8);
    assert_int_equal(x.a.n_differences, 1);
    assert_int_equal(verify_reported(&x, "k3"), DIFFERENCE_MISSING);
    assert_admin_done(&x, STATUS_OK);
}

GROUP_TEST(a_postponed_key_that_is_written_is_not_loaded_again)
{
    struct table t = {0};
    struct admin_ask x;
    store_now(f, &t, "k", "v");
    verify_begin(f, &x);
    set_now(f, "k", "new");
    fixture_pass(f, 100);
    fixture_commit(f, UINT32_MAX); /* in a batch, which could commit after the next load has read the row */
    unsigned loads = f->loads;
    table_answer(f, &t, f->load_token, &f->load_asked, 1);
    assert_int_equal(f->loads, loads);
    assert_int_equal(x.a.dirty, 1);
    assert_int_equal(x.a.compared, 0);
    assert_admin_done(&x, STATUS_OK);

    store_now(f, &t, "other", "v");
    verify_begin(f, &x);
    struct ask w;
    ask_set(f, &w, "k", "newer", 1); /* while its row is postponed */
    table_answer(f, &t, f->load_token, &f->load_asked, 1);
    assert_int_equal(f->load_keys, 1);
    fixture_commit(f, UINT32_MAX);
    table_answer_newest(f, &t);
    assert_int_equal(x.a.n_differences, 0);
    assert_int_equal(x.a.compared, 1);
    assert_admin_done(&x, STATUS_OK);
}

GROUP_TEST(a_stale_copy_is_not_compared)
{
    struct table t = {0};
    struct admin_ask x;
    struct bytes key = bytes_from_text("k");
    retain(f, 60000, 1 << 20);
    store_now(f, &t, "k", "v");
    group_invalidate_key(f->group, key); /* it is retained, so it stays in memory, but stale */
    assert_non_null(state_find(group_state(f->group), key));
    unsigned loads = f->loads;
    verify_begin(f, &x);
    assert_int_equal(f->loads, loads);
    assert_int_equal(x.a.looked, 1);
    assert_admin_done(&x, STATUS_OK);
    ask_key_status(f, &x, &key, 1);
    fixture_turn(f);
    assert_false(x.a.results[0].in_memory);
    assert_admin_done(&x, STATUS_OK);
}

GROUP_TEST(a_key_that_is_forgotten_during_the_load_is_not_compared)
{
    struct table t = {0}, nothing;
    struct admin_ask x;
    store_now(f, &t, "k", "v");
    verify_begin(f, &x);
    group_evict(f->group, UINT64_MAX);
    nothing = (struct table){.last_batch = t.last_batch};
    table_answer_newest(f, &nothing);
    assert_int_equal(x.a.looked, 1);
    assert_int_equal(x.a.compared, 0);
    assert_int_equal(x.a.n_differences, 0);
    assert_admin_done(&x, STATUS_OK);
}
