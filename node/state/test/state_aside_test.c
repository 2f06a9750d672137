/* Tests keys that are set aside: they hold F back, others pass them, and transactions stay whole. */
#include "node/state/test/state_test_help.h"

static void init(struct state *s)
{
    init_retaining(s);
    s->level = LEVEL_SET_ASIDE;
}

static void set_aside(struct state *s, uint64_t index, uint64_t batch, const char *key)
{
    struct bytes keys[] = {bytes_from_text(key)};
    at(s, index);
    state_apply_set_aside(s, batch, keys, 1);
}

static void resume(struct state *s, uint64_t index, const char *key)
{
    at(s, index);
    state_apply_resume(s, bytes_from_text(key));
}

static void put_both(struct state *s, uint64_t index, const char *first, const char *second)
{
    put(s, index, first, "1");
    state_apply_write(s, 1, bytes_from_text(second), VALUE_STRING, text_value("1"), 0);
    state_apply_tie(s, bytes_from_text(first));
    state_apply_tie(s, bytes_from_text(second));
}

static void restore_own_snapshot(struct state *s)
{
    struct buf snapshot = {0};
    state_snapshot(s, &snapshot);
    assert_int_equal(state_restore(s, buf_bytes(&snapshot)), STATUS_OK);
    buf_deinit(&snapshot);
}

TEST(others_pass_a_key_that_holds_the_flushed_index)
{
    struct state s;
    init(&s);
    put(&s, 1, "a", "1");
    put(&s, 2, "b", "1");
    put(&s, 3, "c", "1");
    begin(&s, 4);
    set_aside(&s, 5, 4, "b");
    assert_flush(&s, "[4: a@1 c@3]");
    assert_int_equal(state_flushed_index_after_batches(&s), 1);
    assert_true(flushed(&s, 6, 4, 0));
    assert_int_equal(state_flushed_index(&s), 1);
    assert_int_equal(state_passed_index(&s), 6);
    assert_int_equal(state_oldest_dirty_stamp_ms(&s), stamp_of(2));
    restore_own_snapshot(&s);
    resume(&s, 7, "b");
    begin(&s, 8);
    assert_flush(&s, "[8: b@7]");
    assert_int_equal(state_flushed_index(&s), 1);
    assert_true(flushed(&s, 9, 8, 4));
    assert_int_equal(state_flushed_index(&s), 9);
    assert_true(rewind_to(&s, 10, 4));
    assert_flush(&s, "b@2");
    state_deinit(&s);
}

TEST(a_transaction_waits_whole_and_a_later_one_joins_it)
{
    struct state s;
    init(&s);
    put_both(&s, 1, "{x}a", "{x}b");
    put_both(&s, 2, "{x}b", "{x}c");
    put_both(&s, 3, "{x}d", "{x}e");
    begin(&s, 4);
    set_aside(&s, 5, 4, "{x}a");
    assert_flush(&s, "[4: {x}d@3 {x}e@3]");
    assert_true(flushed(&s, 6, 4, 0));
    restore_own_snapshot(&s);
    put_both(&s, 7, "{x}f", "{x}c");
    assert_true(begin_rows(&s, 8, 1));
    assert_flush(&s, "[8: {x}f@7 {x}a@7 {x}b@7 {x}c@7]");
    state_deinit(&s);
}

static void put_across(struct state *s, uint64_t index, const char *first, const char *second)
{
    put_both(s, index, first, second);
    state_apply_span(s, bytes_from_text(first));
    state_apply_span(s, bytes_from_text(second));
}

TEST(a_transaction_over_several_slots_waits_and_returns_whole)
{
    struct state s;
    init(&s);
    put_across(&s, 1, "a", "{x}b");
    put_both(&s, 2, "{y}1", "{y}2");
    put_both(&s, 3, "{x}b", "{x}c");
    put_across(&s, 4, "d", "e");
    restore_own_snapshot(&s);
    begin(&s, 5);
    set_aside(&s, 6, 5, "a");
    assert_flush(&s, "[5: {y}1@2 {y}2@2 d@4 e@4]");
    assert_true(flushed(&s, 7, 5, 0));
    assert_false(find(&s, "d")->pin->spans_slots);
    restore_own_snapshot(&s);
    resume(&s, 8, "{x}c");
    assert_true(begin_rows(&s, 9, 1));
    assert_flush(&s, "[9: a@8 {x}b@8 {x}c@8]");
    state_deinit(&s);
}

TEST(a_key_that_was_written_again_takes_its_transaction_back_to_the_queue)
{
    struct state s;
    init(&s);
    put_both(&s, 1, "{x}a", "{x}b");
    begin(&s, 2);
    put(&s, 3, "{x}b", "2");
    set_aside(&s, 4, 2, "{x}a");
    assert_true(flushed(&s, 5, 2, 0));
    restore_own_snapshot(&s);
    assert_true(begin_rows(&s, 6, 1));
    assert_flush(&s, "[6: {x}b@3 {x}a@4]");
    assert_int_equal(state_flushed_index(&s), 0);
    state_deinit(&s);
}

TEST(a_refusal_ends_the_mark_and_a_lock_leaves_a_key_in_quarantine)
{
    struct state s;
    init(&s);
    put(&s, 1, "a", "1");
    begin(&s, 2);
    set_aside(&s, 3, 2, "a");
    assert_true(flushed(&s, 4, 2, 0));
    resume(&s, 5, "a");
    begin(&s, 6);
    assert_true(refuse(&s, 7, 6, "a"));
    assert_true(flushed(&s, 8, 6, 2));
    assert_int_equal(state_entry_quarantine(find(&s, "a"))->first_dirty, 1);
    retry(&s, 9, "a");
    set_aside(&s, 10, 9, "a");
    assert_true(flushed(&s, 11, 9, 6));
    state_check_invariants(&s);
    assert_int_equal(s.aside.n, 0);
    assert_int_equal(s.quarantine.n, 1);
    assert_int_equal(state_flushed_index(&s), 11);
    state_deinit(&s);
}
