/* Tests the quarantine: rows that the database refuses. */
#include "node/state/test/state_test_help.h"

/* Batch 4 of a@1, bad@2, c@3; bad is refused at 5, and the rest is in the database at 6. */
static void make_one(struct state *s)
{
    init_retaining(s);
    put(s, 1, "a", "1");
    put(s, 2, "bad", "2");
    put(s, 3, "c", "3");
    begin(s, 4);
    assert_true(refuse(s, 5, 4, "bad"));
    assert_flush(s, "[4: a@1 c@3]");
    assert_true(flushed(s, 6, 4, 0));
}

TEST(a_refused_row_blocks_neither_other_rows_nor_f)
{
    struct state s;
    make_one(&s);
    assert_int_equal(state_flushed_index(&s), 6);
    assert_int_equal(s.quarantine.n, 1);
    struct state_entry *e = find(&s, "bad");
    assert_true(state_entry_dirty(e));
    assert_int_equal(s.flush.dirty_bytes, state_entry_weight(e));
    assert_int_equal(state_entry_quarantine(e)->first_dirty, 2);
    assert_int_equal(state_entry_quarantine(e)->refused_version, e->version);
    assert_int_equal(state_entry_quarantine(e)->attempts, 1);
    assert_string_equal(state_entry_quarantine(e)->sqlstate, "23514");
    assert_string_equal(state_entry_quarantine(e)->message, "violates check");
    assert_int_equal(state_evict(&s, UINT64_MAX), 0);
    state_check_invariants(&s);
    state_deinit(&s);
}

TEST(only_keys_of_the_batch_can_be_quarantined)
{
    struct state s;
    init_retaining(&s);
    put(&s, 1, "a", "1");
    begin(&s, 2);
    put(&s, 3, "b", "2");
    assert_false(refuse(&s, 4, 2, "b"));
    assert_false(refuse(&s, 5, 3, "a"));
    assert_false(refuse(&s, 6, 2, "unknown"));
    assert_int_equal(s.quarantine.n, 0);
    state_deinit(&s);
}

TEST(a_batch_of_bad_rows_only_can_still_be_flushed)
{
    struct state s;
    init_retaining(&s);
    put(&s, 1, "a", "1");
    begin(&s, 2);
    put(&s, 3, "b", "1");
    assert_true(refuse(&s, 4, 2, "a"));
    assert_flush(&s, "[2:] b@3");
    assert_int_equal(state_flushed_index(&s), 2);
    assert_true(flushed(&s, 5, 2, 0));
    assert_int_equal(s.flush.last_batch, 2);
    state_deinit(&s);
}

TEST(a_write_replaces_the_refused_value)
{
    struct state s;
    make_one(&s);
    put(&s, 7, "bad", "good");
    struct state_entry *e = find(&s, "bad");
    assert_flush(&s, "");
    assert_int_equal(s.quarantine.n, 1);
    assert_int_equal(state_flushed_index(&s), 7);
    assert_true(state_entry_quarantine(e)->refused_version != e->version);
    assert_non_null(retry(&s, 8, "bad"));
    assert_int_equal(state_flushed_index(&s), 8); /* F has passed it already */
    assert_true(flushed(&s, 9, 8, 4));
    assert_int_equal(s.quarantine.n, 0);
    assert_int_equal(s.flush.dirty_bytes, 0);
    assert_int_equal(state_entry_flushed(find(&s, "bad"))->id, 8);
    state_check_invariants(&s);
    state_deinit(&s);
}

TEST(a_write_during_a_retry_is_queued)
{
    struct state s;
    make_one(&s);
    assert_non_null(retry(&s, 7, "bad"));
    put(&s, 8, "bad", "newer");
    assert_int_equal(state_flushed_index(&s), 7);
    assert_true(flushed(&s, 9, 7, 4));
    assert_flush(&s, "bad@8");
    assert_int_equal(s.quarantine.n, 0);
    state_deinit(&s);
}

TEST(an_aborted_retry_returns_to_the_quarantine)
{
    struct state s;
    make_one(&s);
    assert_non_null(retry(&s, 7, "bad"));
    put(&s, 8, "bad", "newer");
    assert_true(flush_abort(&s, 9, 7));
    assert_flush(&s, "");
    assert_int_equal(s.quarantine.n, 1);
    assert_int_equal(state_entry_quarantine(find(&s, "bad"))->attempts, 1);
    assert_int_equal(state_flushed_index(&s), 9);
    state_deinit(&s);
}

TEST(a_row_that_is_refused_again_keeps_its_oldest_write)
{
    struct state s;
    make_one(&s);
    assert_non_null(retry(&s, 7, "bad"));
    put(&s, 8, "bad", "newer");
    assert_true(refuse(&s, 9, 7, "bad"));
    const struct state_quarantine *q = state_entry_quarantine(find(&s, "bad"));
    assert_int_equal(q->first_dirty, 2);
    assert_int_equal(q->attempts, 2);
    assert_int_equal(q->refused_version, 0); /* not the newest version */
    assert_int_equal(q->refused_stamp_ms, stamp_of(9));
    assert_true(flushed(&s, 10, 7, 4));
    assert_flush(&s, "");
    assert_int_equal(s.quarantine.n, 1);
    state_deinit(&s);
}

TEST(a_refused_key_waits_with_its_newest_value)
{
    struct state s;
    init_retaining(&s);
    put(&s, 1, "bad", "1");
    begin(&s, 2);
    put(&s, 3, "bad", "2");
    put(&s, 4, "c", "3");
    assert_true(refuse(&s, 5, 2, "bad"));
    assert_flush(&s, "[2:] c@4");
    assert_true(value_bytes(state_entry_value(find(&s, "bad"))).data[0] == '2');
    assert_int_equal(s.flush.dirty_bytes, 3 + 1 + 1 + 1);
    state_deinit(&s);
}

TEST(a_dropped_key_is_forgotten)
{
    struct state s;
    make_one(&s);
    uint64_t version = find(&s, "bad")->version;
    at(&s, 7);
    assert_false(state_apply_quarantine_drop(&s, bytes_from_text("bad"), version + 1));
    assert_false(state_apply_quarantine_drop(&s, bytes_from_text("a"), find(&s, "a")->version));
    assert_non_null(retry(&s, 8, "bad"));
    assert_false(state_apply_quarantine_drop(&s, bytes_from_text("bad"), version));
    assert_true(flush_abort(&s, 9, 8));
    assert_true(state_apply_quarantine_drop(&s, bytes_from_text("bad"), version));
    assert_null(find(&s, "bad"));
    assert_int_equal(s.quarantine.n, 0);
    assert_int_equal(s.flush.dirty_bytes, 0);
    state_check_invariants(&s);
    state_deinit(&s);
}

TEST(a_retry_that_a_rewind_undoes_is_dirty_from_its_oldest_write_on)
{
    struct state s;
    make_one(&s);
    put(&s, 7, "d", "4");
    begin(&s, 8);
    assert_true(flushed(&s, 9, 8, 4));
    assert_non_null(retry(&s, 10, "bad"));
    assert_true(flushed(&s, 11, 10, 8));
    at(&s, 12);
    assert_true(state_apply_rewind(&s, 4));
    assert_flush(&s, "d@2 bad@2");
    assert_int_equal(state_flushed_index(&s), 1);
    state_deinit(&s);
}

TEST(a_key_in_quarantine_stays_there_in_a_rewind)
{
    struct state s;
    init_retaining(&s);
    put(&s, 1, "bad", "good once");
    begin(&s, 2);
    assert_true(flushed(&s, 3, 2, 0));
    put(&s, 4, "bad", "no more");
    begin(&s, 5);
    assert_true(refuse(&s, 6, 5, "bad"));
    assert_true(flushed(&s, 7, 5, 2));
    at(&s, 8);
    assert_true(state_apply_rewind(&s, 0));
    assert_flush(&s, "");
    assert_int_equal(s.quarantine.n, 1);
    assert_int_equal(s.retained.n, 0);
    state_deinit(&s);
}

TEST(a_long_message_is_cut)
{
    struct state s;
    char text[2000];
    memset(text, 'x', sizeof text - 1);
    text[sizeof text - 1] = '\0';
    init_retaining(&s);
    put(&s, 1, "a", "1");
    begin(&s, 2);
    assert_true(state_apply_quarantine(&s, 2, bytes_from_text("a"), "P0001 too long", text));
    text[STATE_FAULT_MESSAGE_MAX] = '\0';
    assert_string_equal(state_entry_quarantine(find(&s, "a"))->message, text);
    assert_string_equal(state_entry_quarantine(find(&s, "a"))->sqlstate, "P0001");
    state_check_invariants(&s);
    state_deinit(&s);
}

/* Every kind of place: x retained, queued; bad in quarantine; worse in a retry, and written since. */
TEST(a_snapshot_contains_the_quarantine)
{
    struct state s, other;
    make_one(&s);
    put(&s, 7, "worse", "1");
    begin(&s, 8);
    assert_true(refuse(&s, 9, 8, "worse"));
    assert_true(flushed(&s, 10, 8, 4));
    put(&s, 11, "gone", NULL);
    begin(&s, 12);
    assert_true(flushed(&s, 13, 12, 8));
    put(&s, 14, "a", "again");
    put(&s, 15, "c", "again");
    assert_non_null(retry(&s, 16, "worse"));
    put(&s, 17, "worse", "2");
    begin(&s, 18);
    put(&s, 19, "c", "and again");
    struct state_control control = {.paused = true, .has_age_ms = true, .age_ms = 7};
    state_apply_control(&s, &control);
    struct buf raw;
    buf_init(&raw);
    state_snapshot(&s, &raw);
    state_init(&other, 3);
    assert_int_equal(state_restore(&other, buf_bytes(&raw)), STATUS_OK);
    assert_int_equal(state_hash(&other), state_hash(&s));
    assert_true(other.control.paused && other.control.has_age_ms && other.control.age_ms == 7);
    struct state *both[] = {&s, &other};
    for (int i = 0; i < 2; i++) {
        state_check_invariants(both[i]);
        assert_flush(both[i], "[16: worse@7] [18: a@14 c@15] worse@17 c@19");
        assert_int_equal(both[i]->quarantine.n, 2);
        assert_int_equal(both[i]->retained.n, 3);
        assert_true(flushed(both[i], 20, 16, 12));
        assert_true(flush_abort(both[i], 21, 18));
        assert_flush(both[i], "a@14 c@15 worse@17");
        at(both[i], 22);
        assert_true(state_apply_rewind(both[i], 4));
        assert_flush(both[i], "gone@7 worse@7 a@7 c@7");
    }
    assert_int_equal(state_hash(&other), state_hash(&s));
    buf_deinit(&raw);
    state_deinit(&s);
    state_deinit(&other);
}

TEST(a_dropped_key_whose_older_value_is_lost_is_counted)
{
    struct state s;
    state_init(&s, 1);
    state_apply_retention(&s, 1000000, 0);
    put(&s, 1, "bad", "good once");
    put(&s, 2, "c", "1");
    state_apply_retention(&s, 1000000, 2 * (STATE_RETAINED_BYTES + 100));
    begin(&s, 3);
    assert_true(flushed(&s, 4, 3, 0));
    put(&s, 5, "bad", "no more");
    begin(&s, 6);
    assert_true(refuse(&s, 7, 6, "bad"));
    state_apply_retention(&s, 1000000, 0);
    assert_true(flushed(&s, 8, 6, 3)); /* "good once" is in the database, but no longer remembered */
    at(&s, 9);
    assert_true(state_apply_quarantine_drop(&s, bytes_from_text("bad"), find(&s, "bad")->version));
    at(&s, 10);
    assert_true(state_apply_rewind(&s, 0));
    assert_int_equal(s.lost.rows, 2); /* "good once" and c */
    state_deinit(&s);
}
