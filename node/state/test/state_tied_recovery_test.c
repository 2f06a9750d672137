/* Tests transactions in the queue after the database refused a row, or went back in time. */
#include "node/state/test/state_test_help.h"

/* ---- Quarantine ---- */

TEST(a_refused_key_is_untied_and_the_others_stay_tied)
{
    struct state s;
    init_retaining(&s);
    put_transaction(&s, 1, "abc");
    begin(&s, 2);
    assert_true(refuse(&s, 3, 2, "a"));
    assert_int_equal(s.flush.tied, 0);
    assert_true(flush_abort(&s, 4, 2));
    assert_flush(&s, "b@1 c@1");
    assert_int_equal(s.flush.tied, 2);
    put_transaction(&s, 5, "ad"); /* the value of `a` waits in the quarantine */
    assert_int_equal(s.flush.tied, 3);
    assert_true(begin_rows(&s, 6, 1));
    assert_flush(&s, "[6: b@1 c@1] d@5");
    state_deinit(&s);
}

TEST(a_refused_key_that_was_written_again_is_untied)
{
    struct state s;
    init_retaining(&s);
    put(&s, 1, "a", "1");
    begin(&s, 2);
    put_transaction(&s, 3, "ab");
    assert_int_equal(s.flush.tied, 2);
    assert_true(refuse(&s, 4, 2, "a"));
    assert_flush(&s, "[2:] b@3");
    assert_int_equal(s.flush.tied, 1);
    assert_true(flushed(&s, 5, 2, 0));
    assert_true(begin_rows(&s, 6, 1));
    assert_flush(&s, "[6: b@3]");
    state_deinit(&s);
}

TEST(a_key_written_during_its_retry_can_be_tied)
{
    for (int refused = 0; refused < 2; refused++) {
        struct state s;
        init_retaining(&s);
        put(&s, 1, "a", "1");
        begin(&s, 2);
        assert_true(refuse(&s, 3, 2, "a"));
        assert_true(flushed(&s, 4, 2, 0));
        assert_true(retry(&s, 5, "a"));
        put_transaction(&s, 6, "ab");
        assert_flush(&s, "[5: a@1] a@6 b@6");
        assert_int_equal(s.flush.tied, 2);
        assert_null(begin(&s, 7));
        if (refused) {
            assert_true(flush_abort(&s, 8, 5));
            assert_flush(&s, "b@6");
            assert_int_equal(s.flush.tied, 1);
        } else {
            assert_true(flushed(&s, 8, 5, 2));
            assert_true(begin_rows(&s, 9, 1));
            assert_flush(&s, "[9: a@6 b@6]");
        }
        state_deinit(&s);
    }
}

TEST(only_queued_keys_can_be_tied)
{
    struct state s;
    init_retaining(&s);
    at(&s, 1);
    put_clean(&s, "clean", "1");
    put_absent(&s, "absent");
    state_apply_tie(&s, bytes_from_text("clean"));
    state_apply_tie(&s, bytes_from_text("absent"));
    state_apply_tie(&s, bytes_from_text("unknown"));
    assert_int_equal(s.flush.tied, 0);
    assert_flush(&s, "");
    state_deinit(&s);
}

/* ---- Rewinds ---- */

TEST(a_rewind_keeps_the_ties_of_queued_keys)
{
    struct state s;
    init_retaining(&s);
    put(&s, 1, "x", "1");
    begin(&s, 2);
    assert_true(flushed(&s, 3, 2, 0));
    put_transaction(&s, 4, "ab");
    begin(&s, 5); /* in flight when the rewind is detected */
    put_transaction(&s, 6, "cd");
    assert_true(rewind_to(&s, 7, 0));
    assert_flush(&s, "x@1 a@1 b@1 c@1 d@1");
    assert_int_equal(s.flush.tied, 4);
    assert_true(begin_rows(&s, 8, 3));
    assert_flush(&s, "[8: x@1] a@1 b@1 c@1 d@1");
    assert_true(flushed(&s, 9, 8, 0));
    assert_true(begin_rows(&s, 10, 1));
    assert_flush(&s, "[10: a@1 b@1 c@1 d@1]");
    assert_int_equal(s.flush.tied, 0);
    state_deinit(&s);
}

/* Until the database has recovered it may have only a part of the undone transaction, but not of a new
 * one. */
TEST(an_undone_batch_is_flushed_again)
{
    struct state s;
    init_retaining(&s);
    put_transaction(&s, 1, "ab");
    begin(&s, 2);
    assert_true(flushed(&s, 3, 2, 0));
    put_transaction(&s, 4, "bc"); /* b is in the database, and queued again */
    assert_true(rewind_to(&s, 5, 0));
    assert_int_equal(s.flush.queued, 3);
    assert_true(find(&s, "c")->tied);
    state_check_invariants(&s);
    assert_true(state_recovering(&s));
    put_transaction(&s, 6, "de"); /* a transaction after the rewind must not be split */
    for (uint64_t index = 7; state_recovering(&s); index += 2) {
        assert_true(begin_rows(&s, index, 1));
        assert_true(flushed(&s, index + 1, index, s.flush.last_batch));
        assert_true((!state_entry_queued(find(&s, "d"))) == (!state_entry_queued(find(&s, "e"))));
    }
    assert_non_null(state_entry_flushed(find(&s, "c")));
    begin(&s, 20);
    assert_int_equal(s.flush.queued, 0);
    assert_int_equal(s.flush.tied, 0);
    state_check_invariants(&s);
    state_deinit(&s);
}

/* A key that is in the database, and queued with a newer value: the tie belongs to the newer value. */
TEST(a_flushed_key_that_is_queued_again_stays_tied_after_a_rewind)
{
    struct state s;
    init_retaining(&s);
    put(&s, 1, "b", "1");
    begin(&s, 2);
    assert_true(flushed(&s, 3, 2, 0));
    put_transaction(&s, 4, "bc");
    assert_int_equal(s.flush.tied, 2);
    assert_true(rewind_to(&s, 5, 0));
    assert_flush(&s, "b@1 c@1");
    assert_true(find(&s, "b")->tied && find(&s, "c")->tied);
    assert_int_equal(s.flush.tied, 2);
    assert_true(begin_rows(&s, 6, 1));
    assert_flush(&s, "[6: b@1 c@1]");
    state_deinit(&s);
}

/* Keys that were tied when they were flushed, and not written since, are no longer tied. */
TEST(a_rewind_ties_nothing_that_was_flushed)
{
    struct state s;
    init_retaining(&s);
    put_transaction(&s, 1, "ab");
    begin(&s, 2);
    assert_true(flushed(&s, 3, 2, 0));
    assert_true(rewind_to(&s, 4, 0));
    assert_flush(&s, "a@1 b@1");
    assert_int_equal(s.flush.tied, 0);
    state_deinit(&s);
}
