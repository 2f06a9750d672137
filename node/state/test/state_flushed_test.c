/* Retention, and a database that goes back in time. */
#include "node/state/test/state_test_help.h"

/* Long enough that no row becomes too old; in these tests the stamp rises by 1 with each entry. */
enum { LONG_MS = 1000000 };

static void init_with_retention(struct state *s, uint64_t retention_ms, uint64_t retention_bytes)
{
    state_init(s, 1);
    state_apply_retention(s, retention_ms, retention_bytes);
}

/* Write @key at @index, and flush it with batch @index + 1, known at @index + 2. */
static void put_and_flush(struct state *s, uint64_t index, const char *key, const char *value)
{
    put(s, index, key, value);
    begin(s, index + 1);
    assert_true(flushed(s, index + 2, index + 1, s->flush.last_batch));
}

TEST(flushed_rows_are_retained_until_they_are_too_old)
{
    struct state s;
    init_with_retention(&s, 10, UINT64_MAX);
    put_and_flush(&s, 1, "a", "1");
    put_and_flush(&s, 4, "gone", NULL);
    assert_int_equal(s.retained.n, 2);
    assert_false(state_entry_evictable(find(&s, "a")));
    assert_int_equal(state_evict(&s, UINT64_MAX), 0);
    assert_non_null(find(&s, "gone"));
    put_and_flush(&s, 14, "b", "2"); /* stamp 16: more than 10 after a's 3, not after gone's 6 */
    assert_int_equal(s.retained.n, 2);
    assert_true(state_entry_evictable(find(&s, "a")));
    put_and_flush(&s, 17, "c", "3");
    assert_null(find(&s, "gone"));
    assert_int_equal(state_evict(&s, UINT64_MAX), 1); /* a */
    assert_flush(&s, "");
    state_deinit(&s);
}

TEST(retention_ends_only_when_a_batch_is_flushed)
{
    struct state s;
    init_with_retention(&s, 10, UINT64_MAX);
    put_and_flush(&s, 1, "a", "1");
    put(&s, 1000, "b", "2");
    begin(&s, 1001);
    assert_true(flush_abort(&s, 1002, 1001));
    assert_int_equal(s.retained.n, 1);
    state_deinit(&s);
}

TEST(over_the_memory_limit_the_oldest_rows_are_released)
{
    struct state s;
    init_with_retention(&s, LONG_MS, 2 * (STATE_RETAINED_BYTES + 2));
    put_and_flush(&s, 1, "a", "1");
    put_and_flush(&s, 4, "b", "2");
    put_and_flush(&s, 7, "c", "3");
    assert_true(state_entry_evictable(find(&s, "a")));
    assert_false(state_entry_evictable(find(&s, "b")));
    assert_int_equal(s.retained.n, 2);
    state_deinit(&s);
}

TEST(a_rewind_makes_later_rows_dirty_again_in_order)
{
    struct state s;
    init_with_retention(&s, LONG_MS, UINT64_MAX);
    put_and_flush(&s, 1, "a", "1");  /* batch 2 */
    put_and_flush(&s, 4, "b", "2");  /* batch 5 */
    put_and_flush(&s, 7, "c", NULL); /* batch 8 */
    put_and_flush(&s, 10, "a", "4"); /* batch 11 */
    put(&s, 13, "b", "5");
    assert_int_equal(state_flushed_index(&s), 12);
    assert_true(rewind_to(&s, 14, 2));
    assert_flush(&s, "b@4 c@4 a@4");
    assert_int_equal(state_flushed_index(&s), 3);
    assert_int_equal(s.flush.last_batch, 2);
    assert_int_equal(s.lost.rows, 0);
    assert_int_equal(s.rewinds.n, 1);
    assert_true(state_recovering(&s));
    begin(&s, 15);
    assert_true(flushed(&s, 16, 15, 2));
    assert_false(state_recovering(&s));
    assert_int_equal(state_flushed_index(&s), 16);
    assert_true(value_bytes(state_entry_value(find(&s, "b"))).data[0] == '5');
    state_deinit(&s);
}

TEST(batches_in_flight_are_aborted_by_a_rewind)
{
    struct state s;
    init_with_retention(&s, LONG_MS, UINT64_MAX);
    put_and_flush(&s, 1, "a", "1");
    put(&s, 4, "b", "2");
    begin(&s, 5);
    put(&s, 6, "c", "3");
    begin(&s, 7);
    put(&s, 8, "b", "4");
    assert_true(rewind_to(&s, 9, 0));
    assert_flush(&s, "a@1 b@1 c@1"); /* their older values may have been in the undone batches */
    assert_false(flushed(&s, 10, 5, 0));
    state_deinit(&s);
}

TEST(rows_that_were_not_retained_are_counted_as_lost)
{
    struct state s;
    init_with_retention(&s, LONG_MS, STATE_RETAINED_BYTES + 2);
    put_and_flush(&s, 1, "a", "1");  /* batch 2 */
    put_and_flush(&s, 4, "b", "2");  /* batch 5 */
    put_and_flush(&s, 7, "c", "3");  /* batch 8 */
    put_and_flush(&s, 10, "d", "4"); /* batch 11, the only one that is retained */
    struct state older;
    struct buf raw;
    buf_init(&raw);
    state_snapshot(&s, &raw);
    state_init(&older, 9);
    assert_int_equal(state_restore(&older, buf_bytes(&raw)), STATUS_OK);
    buf_deinit(&raw);
    assert_true(rewind_to(&s, 13, 2));
    assert_int_equal(s.lost.rows, 2); /* b and c */
    assert_int_equal(s.lost.stamp_ms, stamp_of(13));
    assert_flush(&s, "d@4");
    state_apply_loss_acknowledged(&s, 1);
    assert_int_equal(s.lost.rows, 1); /* the other row was lost after the operator's query */
    state_apply_loss_acknowledged(&s, 7);
    assert_int_equal(s.lost.rows, 0);
    assert_true(rewind_to(&older, 13, 8));
    assert_int_equal(older.lost.rows, 0);
    assert_flush(&older, "d@10");
    state_deinit(&s);
    state_deinit(&older);
}

TEST(a_key_that_was_flushed_again_is_not_counted_as_lost)
{
    struct state s;
    init_with_retention(&s, 5, UINT64_MAX);
    put_and_flush(&s, 1, "a", "1"); /* batch 2 */
    put_and_flush(&s, 4, "a", "2"); /* batch 5 */
    put_and_flush(&s, 9, "b", "3"); /* stamp 11: a's record of 6 is not too old by more than 5 */
    assert_true(rewind_to(&s, 12, 0));
    assert_int_equal(s.lost.rows, 0);
    assert_flush(&s, "a@1 b@1");
    state_deinit(&s);
}

TEST(the_newer_database_may_come_back)
{
    struct state s;
    init_with_retention(&s, LONG_MS, UINT64_MAX);
    put_and_flush(&s, 1, "a", "1"); /* batch 2 */
    put_and_flush(&s, 4, "b", "2"); /* batch 5 */
    assert_true(rewind_to(&s, 7, 2));
    assert_true(rewind_to(&s, 8, 5));
    assert_int_equal(s.flush.last_batch, 5);
    assert_flush(&s, "b@4"); /* flushed once more, which is harmless */
    assert_int_equal(s.rewinds.n, 1);
    state_deinit(&s);
}

/* "a" was in batch 2, in 5 again; the first rewind leaves what batch 2 had. */
TEST(a_second_rewind_goes_further_back_for_what_is_dirty_already)
{
    struct state s;
    init_with_retention(&s, LONG_MS, UINT64_MAX);
    put_and_flush(&s, 1, "a", "1"); /* batch 2 */
    put_and_flush(&s, 4, "a", "2"); /* batch 5 */
    assert_true(rewind_to(&s, 7, 2));
    assert_flush(&s, "a@4");
    assert_true(rewind_to(&s, 8, 0));
    assert_flush(&s, "a@1");
    assert_int_equal(s.rewinds.n, 2);
    state_deinit(&s);
}

TEST(a_newer_database_that_came_back_can_lose_rows)
{
    struct state s;
    init_with_retention(&s, LONG_MS, 0);
    put_and_flush(&s, 1, "a", "1"); /* batch 2 */
    put_and_flush(&s, 4, "b", "2"); /* batch 5 */
    assert_true(rewind_to(&s, 7, 2));
    assert_int_equal(s.lost.rows, 1); /* b */
    assert_true(rewind_to(&s, 8, 5));
    state_apply_loss_acknowledged(&s, 1); /* b was in the database again */
    assert_true(rewind_to(&s, 9, 2));
    assert_int_equal(s.lost.rows, 1);
    assert_true(rewind_to(&s, 10, 0));
    assert_int_equal(s.lost.rows, 2); /* b is not counted twice */
    state_deinit(&s);
}

TEST(a_rewind_to_an_unknown_batch_is_ignored)
{
    struct state s;
    init_with_retention(&s, LONG_MS, UINT64_MAX);
    put_and_flush(&s, 1, "a", "1");
    assert_false(rewind_to(&s, 4, 2));
    assert_false(rewind_to(&s, 5, 3));
    assert_flush(&s, "");
    state_deinit(&s);
}

TEST(the_oldest_records_are_merged)
{
    struct state s;
    char key[16];
    enum { BATCHES = STATE_FLUSHED_MAX + 10 };
    init_with_retention(&s, LONG_MS, UINT64_MAX);
    for (uint64_t i = 0; i < BATCHES; i++) {
        snprintf(key, sizeof key, "k%d", (int)i);
        put_and_flush(&s, 1 + 3 * i, key, "v");
    }
    assert_int_equal(s.retained.n_batches, STATE_FLUSHED_MAX);
    assert_int_equal(s.retained.n, BATCHES);
    state_check_invariants(&s);
    assert_true(
        /* a batch within the merged record: more rows than necessary are written again, never fewer */
        rewind_to(&s, 4 * BATCHES, 2));
    assert_int_equal(s.flush.queued, BATCHES);
    assert_int_equal(state_flushed_index(&s), 0);
    assert_int_equal(s.lost.rows, 0);
    state_check_invariants(&s);
    state_deinit(&s);
}

static void restore_from_snapshot(struct state *s)
{
    struct buf raw = {0};
    state_snapshot(s, &raw);
    assert_int_equal(state_restore(s, buf_bytes(&raw)), STATUS_OK);
    buf_deinit(&raw);
    state_check_invariants(s);
}

TEST(rows_from_long_ago_in_a_merged_record_are_lost_only_by_a_rewind_to_before_them)
{
    enum { LATER = 2 * LONG_MS, BATCHES = STATE_FLUSHED_MAX + 10, END = LATER + 3 * BATCHES };
    struct state s;
    char key[16];
    init_with_retention(&s, LONG_MS, UINT64_MAX);
    s.level = LEVEL_LOSS_CAUSES;
    put_and_flush(&s, 1, "old", "1");
    put_and_flush(&s, 4, "too", "2"); /* batch 5 */
    for (uint64_t i = 0; i < BATCHES; i++) {
        snprintf(key, sizeof key, "k%d", (int)i);
        put_and_flush(&s, LATER + 3 * i, key, "v");
    }
    restore_from_snapshot(&s);
    assert_true(rewind_to(&s, END, LATER + 4));
    assert_int_equal(s.lost.rows, 0);
    restore_from_snapshot(&s);
    assert_true(rewind_to(&s, END + 1, 5));
    assert_int_equal(s.lost.rows, 0);
    assert_true(rewind_to(&s, END + 2, 0));
    restore_from_snapshot(&s);
    assert_int_equal(s.lost.rows, 2);
    assert_int_equal(s.lost.causes, LOSS_RETENTION);
    state_apply_loss_acknowledged(&s, 2);
    assert_int_equal(s.lost.causes, 0);
    state_deinit(&s);
}

TEST(a_second_rewind_into_a_merged_record_counts_a_loss_again)
{
    enum { LATER = 2 * LONG_MS, BATCHES = STATE_FLUSHED_MAX + 10, END = LATER + 3 * BATCHES };
    struct state s;
    init_with_retention(&s, LONG_MS, UINT64_MAX);
    s.level = LEVEL_RECOUNTED_LOSSES;
    put_and_flush(&s, 1, "old", "1"); /* batch 2 */
    put_and_flush(&s, 4, "too", "2");
    for (uint64_t i = 0; i < BATCHES; i++) {
        put_and_flush(&s, LATER + 3 * i, "busy", "v");
    }
    assert_true(rewind_to(&s, END, 2));
    state_apply_loss_acknowledged(&s, s.lost.rows);
    restore_from_snapshot(&s);
    assert_true(rewind_to(&s, END + 1, 0));
    assert_true(s.lost.rows > 0);
    state_deinit(&s);
}

TEST(the_loss_of_a_forgotten_copy_is_not_blamed_on_the_retention)
{
    struct state s;
    init_with_retention(&s, LONG_MS, UINT64_MAX);
    s.level = LEVEL_LOSS_CAUSES;
    put_and_flush(&s, 1, "a", "1");
    assert_true(state_apply_forget(&s, bytes_from_text("a"), find(&s, "a")->version));
    restore_from_snapshot(&s);
    assert_true(rewind_to(&s, 4, 0));
    assert_int_equal(s.lost.rows, 1);
    assert_int_equal(s.lost.causes, LOSS_DROPPED);
    state_deinit(&s);
}

/* Merging an undone record with an older one that is not undone must not forget retained rows. */
TEST(records_are_merged_after_a_rewind_too)
{
    struct state s, other;
    char key[16];
    init_with_retention(&s, LONG_MS, UINT64_MAX);
    put_and_flush(&s, 1, "kept", "1");   /* batch 2 */
    put_and_flush(&s, 4, "undone", "2"); /* batch 5 */
    assert_true(rewind_to(&s, 7, 2));
    for (uint64_t i = 0; i < STATE_FLUSHED_MAX; i++) {
        snprintf(key, sizeof key, "k%d", (int)i);
        put_and_flush(&s, 10 + 3 * i, key, "v");
    }
    assert_int_equal(s.retained.n_batches, STATE_FLUSHED_MAX);
    struct buf raw;
    buf_init(&raw);
    state_snapshot(&s, &raw);
    state_init(&other, 9);
    assert_int_equal(state_restore(&other, buf_bytes(&raw)), STATUS_OK);
    buf_deinit(&raw);
    state_check_invariants(&other);
    assert_true(rewind_to(&other, 20 + 3 * STATE_FLUSHED_MAX, 0));
    assert_true(state_entry_dirty(find(&other, "kept")));
    assert_true(state_entry_dirty(find(&other, "undone")));
    assert_int_equal(other.lost.rows, 0);
    assert_int_equal(state_flushed_index(&other), 0);
    state_deinit(&other);
    state_deinit(&s);
}

/* w1@1 is flushed, w2@4 refused; the database goes back to before w1, w2 is accepted, and lost again. */
TEST(a_rewind_backdates_quarantined_keys)
{
    struct state s;
    struct bytes bad[] = {bytes_from_text("bad")};
    init_with_retention(&s, LONG_MS, UINT64_MAX);
    put_and_flush(&s, 1, "bad", "1"); /* batch 2 */
    put(&s, 4, "bad", "2");
    begin(&s, 5);
    at(&s, 6);
    assert_true(state_apply_quarantine(&s, 5, bad[0], "23514", "no"));
    assert_true(flushed(&s, 7, 5, 2));
    assert_true(rewind_to(&s, 8, 0));
    put_and_flush(&s, 9, "other", "3"); /* batch 10 */
    at(&s, 12);
    assert_non_null(state_apply_flush_retry(&s, bad, 1));
    assert_true(flushed(&s, 13, 12, 10));
    assert_true(rewind_to(&s, 14, 10));
    assert_flush(&s, "bad@1");
    assert_int_equal(state_flushed_index(&s), 0);
    state_deinit(&s);
}

TEST(a_retained_copy_can_be_forgotten)
{
    struct state s;
    init_with_retention(&s, LONG_MS, UINT64_MAX);
    put_and_flush(&s, 1, "a", "1");
    uint64_t version = find(&s, "a")->version;
    at(&s, 4);
    assert_false(state_apply_forget(&s, bytes_from_text("a"), version + 1));
    assert_false(state_apply_forget(&s, bytes_from_text("b"), 0));
    assert_true(state_apply_forget(&s, bytes_from_text("a"), version));
    assert_null(find(&s, "a"));
    assert_int_equal(s.retained.n, 0);
    assert_true(rewind_to(&s, 5, 0));
    assert_flush(&s, "");
    put(&s, 6, "d", "1");
    assert_false(state_apply_forget(&s, bytes_from_text("d"), find(&s, "d")->version));
    state_deinit(&s);
}

TEST(a_trim_ends_old_retention_in_parts)
{
    struct state s;
    init_retaining(&s);
    state_apply_retention(&s, stamp_of(50) - stamp_of(0), UINT64_MAX);
    put_transaction(&s, 1, "abc");
    begin(&s, 2);
    flushed(&s, 3, 2, 0);
    put(&s, 40, "young", "1");
    begin(&s, 41);
    flushed(&s, 42, 41, 2);
    assert_false(state_trim_due(&s, stamp_of(53)));
    assert_true(state_trim_due(&s, stamp_of(54)));
    at(&s, 54);
    state_apply_trim(&s, 2, 100); /* about another state of the database */
    assert_int_equal(s.retained.n, 4);
    state_apply_trim(&s, 41, 2);
    assert_int_equal(s.retained.n, 2);
    state_apply_trim(&s, 41, 2);
    assert_int_equal(s.retained.n, 1);
    assert_false(state_trim_due(&s, stamp_of(54)));
    state_check_invariants(&s);
    assert_true(rewind_to(&s, 55, 0));
    assert_int_equal(s.lost.rows, 3);
    state_deinit(&s);
}
