/* Tests transactions in the queue: the keys of one transaction are flushed in one batch, unless it is too
 * large. */
#include "node/state/test/state_test_help.h"

static bool begin_bytes(struct state *s, uint64_t index, uint64_t bytes_max)
{
    at(s, index);
    return state_apply_flush_begin(s, UINT32_MAX, bytes_max) != NULL;
}

static bool begin_cut(struct state *s, uint64_t index, uint32_t rows_max, uint64_t bytes_max)
{
    at(s, index);
    return state_apply_flush_begin_cut(s, rows_max, bytes_max) != NULL;
}

/* ---- Where a batch ends ---- */

TEST(the_keys_of_a_transaction_are_in_one_batch_whatever_the_limits)
{
    for (int by_bytes = 0; by_bytes < 2; by_bytes++) {
        struct state s;
        init_retaining(&s);
        put_transaction(&s, 1, "ab");
        put(&s, 2, "c", "1");
        assert_int_equal(s.flush.tied, 2);
        assert_true(by_bytes ? begin_bytes(&s, 3, 1) : begin_rows(&s, 3, 1));
        assert_flush(&s, "[3: a@1 b@1] c@2");
        assert_int_equal(s.flush.tied, 0);
        state_deinit(&s);
    }
}

TEST(a_limit_of_no_rows_gives_no_batch)
{
    struct state s;
    init_retaining(&s);
    put_transaction(&s, 1, "ab");
    assert_false(begin_rows(&s, 2, 0));
    assert_flush(&s, "a@1 b@1");
    state_deinit(&s);
}

/* Each row is of 2 bytes. */
TEST(a_batch_ends_before_a_transaction_that_it_cannot_hold)
{
    static const struct {
        uint64_t rows_max;
        const char *want;
    } rows[] = {
        {1, "[5: x@1] y@2 a@3 b@3 z@4"},
        {2, "[5: x@1 y@2] a@3 b@3 z@4"},
        {3, "[5: x@1 y@2] a@3 b@3 z@4"},
        {4, "[5: x@1 y@2 a@3 b@3] z@4"},
        {5, "[5: x@1 y@2 a@3 b@3 z@4]"},
        {100, "[5: x@1 y@2 a@3 b@3 z@4]"},
    };
    for (size_t i = 0; i < 2 * sizeof rows / sizeof rows[0]; i++) {
        struct state s;
        init_retaining(&s);
        put(&s, 1, "x", "1");
        put(&s, 2, "y", "1");
        put_transaction(&s, 3, "ab");
        put(&s, 4, "z", "1");
        uint64_t rows_max = rows[i / 2].rows_max;
        assert_true(i % 2 ? begin_bytes(&s, 5, 2 * rows_max + 1) : begin_rows(&s, 5, (uint32_t)rows_max));
        assert_flush(&s, rows[i / 2].want);
        state_deinit(&s);
    }
}

TEST(older_rows_are_flushed_first_then_the_transaction)
{
    struct state s;
    init_retaining(&s);
    put(&s, 1, "x", "1");
    put_transaction(&s, 2, "ab");
    assert_true(begin_rows(&s, 3, 2));
    assert_flush(&s, "[3: x@1] a@2 b@2");
    assert_int_equal(s.flush.tied, 2);
    assert_true(flushed(&s, 4, 3, 0));
    assert_true(begin_rows(&s, 5, 1));
    assert_flush(&s, "[5: a@2 b@2]");
    state_deinit(&s);
}

TEST(transactions_that_share_keys_go_together)
{
    struct state s;
    init_retaining(&s);
    put_transaction(&s, 1, "ab");
    put_transaction(&s, 2, "bc");
    put_transaction(&s, 3, "cd");
    put_transaction(&s, 4, "ef");
    assert_true(begin_rows(&s, 5, 1));
    assert_flush(&s, "[5: a@1 b@1 c@2 d@3] e@4 f@4");
    assert_int_equal(s.flush.tied, 2);
    state_deinit(&s);
}

/* Its first_dirty, and so its place, comes from the older write. */
TEST(a_transaction_with_an_older_key_includes_the_rows_between)
{
    struct state s;
    init_retaining(&s);
    put(&s, 1, "w", "1");
    put(&s, 2, "a", "1");
    put(&s, 3, "x", "1");
    put_transaction(&s, 4, "ab");
    put(&s, 5, "z", "1");
    assert_true(begin_rows(&s, 6, 2));
    assert_flush(&s, "[6: w@1] a@2 x@3 b@4 z@5");
    assert_true(flushed(&s, 7, 6, 0));
    assert_true(begin_rows(&s, 8, 2));
    assert_flush(&s, "[8: a@2 x@3 b@4] z@5");
    state_deinit(&s);
}

TEST(a_later_single_write_does_not_untie)
{
    struct state s;
    init_retaining(&s);
    put_transaction(&s, 1, "ab");
    put(&s, 2, "a", "2");
    put(&s, 3, "b", NULL);
    assert_int_equal(s.flush.tied, 2);
    assert_true(begin_rows(&s, 4, 1));
    assert_flush(&s, "[4: a@1 b@1]");
    state_deinit(&s);
}

/* A cluster that adopted a database has high versions. */
TEST(a_version_base_makes_no_difference)
{
    const uint8_t cluster_id[CLUSTER_ID_BYTES] = {1};
    struct state s;
    init_retaining(&s);
    at(&s, 1);
    assert_true(state_apply_genesis(&s, cluster_id, 3, UINT64_C(1) << 60));
    put_transaction(&s, 2, "ab");
    put(&s, 3, "c", "1");
    assert_true(begin_rows(&s, 4, 1));
    assert_flush(&s, "[4: a@2 b@2] c@3");
    state_deinit(&s);
}

/* ---- Batches that may split transactions ---- */

/* Each row is of 2 bytes. */
TEST(a_cut_batch_obeys_its_limits)
{
    static const struct {
        uint32_t rows_max;
        uint64_t bytes_max;
        const char *want;
        uint64_t tied;
    } rows[] = {
        {1, UINT64_MAX, "[5: x@1] a@2 b@2 c@2 y@3", 3},
        {2, UINT64_MAX, "[5: x@1 a@2] b@2 c@2 y@3", 2},
        {3, UINT64_MAX, "[5: x@1 a@2 b@2] c@2 y@3", 1},
        {4, UINT64_MAX, "[5: x@1 a@2 b@2 c@2] y@3", 0},
        {UINT32_MAX, 1, "[5: x@1] a@2 b@2 c@2 y@3", 3},
        {UINT32_MAX, 4, "[5: x@1 a@2] b@2 c@2 y@3", 2},
        {UINT32_MAX, 7, "[5: x@1 a@2 b@2] c@2 y@3", 1},
        {3, 4, "[5: x@1 a@2] b@2 c@2 y@3", 2},
        {UINT32_MAX, UINT64_MAX, "[5: x@1 a@2 b@2 c@2 y@3]", 0},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct state s;
        init_retaining(&s);
        put(&s, 1, "x", "1");
        put_transaction(&s, 2, "abc");
        put(&s, 3, "y", "1");
        assert_true(begin_cut(&s, 5, rows[i].rows_max, rows[i].bytes_max));
        assert_flush(&s, rows[i].want);
        assert_int_equal(s.flush.tied, rows[i].tied);
        state_deinit(&s);
    }
}

TEST(the_rest_of_a_cut_transaction_stays_together)
{
    struct state s;
    init_retaining(&s);
    put_transaction(&s, 1, "abc");
    assert_true(begin_cut(&s, 2, 1, UINT64_MAX));
    assert_flush(&s, "[2: a@1] b@1 c@1");
    assert_false(begin_rows(&s, 3, 1)); /* it waits until no batch is in flight */
    assert_true(begin_cut(&s, 4, 1, UINT64_MAX));
    assert_flush(&s, "[2: a@1] [4: b@1] c@1");
    assert_true(flush_abort(&s, 5, 4));
    assert_true(flushed(&s, 6, 2, 0));
    assert_int_equal(s.flush.tied, 2);
    assert_true(begin_rows(&s, 7, 1));
    assert_flush(&s, "[7: b@1 c@1]");
    assert_int_equal(s.flush.tied, 0);
    state_deinit(&s);
}

TEST(an_abort_rejoins_a_cut_transaction)
{
    struct state s;
    init_retaining(&s);
    put_transaction(&s, 1, "abc");
    assert_true(begin_cut(&s, 2, 2, UINT64_MAX));
    assert_flush(&s, "[2: a@1 b@1] c@1");
    assert_int_equal(s.flush.tied, 1);
    assert_true(flush_abort(&s, 3, 2));
    assert_flush(&s, "a@1 b@1 c@1");
    assert_int_equal(s.flush.tied, 3);
    assert_true(begin_rows(&s, 4, 1));
    assert_flush(&s, "[4: a@1 b@1 c@1]");
    state_deinit(&s);
}

TEST(a_cut_batch_ends_before_a_key_that_is_in_flight)
{
    struct state s;
    init_retaining(&s);
    put(&s, 1, "b", "1");
    begin(&s, 2);
    put_transaction(&s, 3, "abc");
    assert_true(begin_cut(&s, 4, UINT32_MAX, UINT64_MAX));
    assert_flush(&s, "[2: b@1] [4: a@3] b@3 c@3");
    assert_int_equal(s.flush.tied, 2);
    assert_false(begin_cut(&s, 5, UINT32_MAX, UINT64_MAX));
    state_deinit(&s);
}

/* ---- While something is in flight ---- */

TEST(nothing_begins_while_another_batch_is_in_flight)
{
    struct state s;
    init_retaining(&s);
    put(&s, 1, "w", "1");
    begin(&s, 2);
    put(&s, 3, "x", "1");
    put_transaction(&s, 4, "ab");
    assert_null(begin(&s, 5));
    assert_flush(&s, "[2: w@1] x@3 a@4 b@4");
    assert_true(flushed(&s, 6, 2, 0));
    assert_non_null(begin(&s, 7));
    assert_flush(&s, "[7: x@3 a@4 b@4]");
    put(&s, 8, "y", "1"); /* only ties in the queue matter, not those in a batch */
    assert_non_null(begin(&s, 9));
    assert_flush(&s, "[7: x@3 a@4 b@4] [9: y@8]");
    state_deinit(&s);
}

TEST(nothing_begins_while_one_of_the_keys_is_in_flight)
{
    struct state s;
    init_retaining(&s);
    put(&s, 1, "b", "1");
    begin(&s, 2);
    put_transaction(&s, 3, "ab");
    assert_null(begin(&s, 4));
    assert_flush(&s, "[2: b@1] a@3 b@3");
    assert_true(flushed(&s, 5, 2, 0));
    assert_true(begin_rows(&s, 6, 1));
    assert_flush(&s, "[6: a@3 b@3]");
    state_deinit(&s);
}

TEST(an_abort_restores_ties)
{
    struct state s;
    init_retaining(&s);
    put_transaction(&s, 1, "ab");
    begin(&s, 2);
    put(&s, 3, "b", "2"); /* it has two places; the one in the queue is not tied */
    assert_int_equal(s.flush.tied, 0);
    assert_true(flush_abort(&s, 4, 2));
    assert_flush(&s, "a@1 b@1");
    assert_int_equal(s.flush.tied, 2);
    assert_true(begin_rows(&s, 5, 1));
    assert_flush(&s, "[5: a@1 b@1]");
    state_deinit(&s);
}

TEST(an_abort_keeps_the_ties_of_later_writes)
{
    struct state s;
    init_retaining(&s);
    put(&s, 1, "a", "1");
    begin(&s, 2);
    put(&s, 3, "x", "1");
    put_transaction(&s, 4, "ab");
    assert_true(flush_abort(&s, 5, 2));
    assert_flush(&s, "a@1 x@3 b@4");
    assert_int_equal(s.flush.tied, 2);
    assert_true(begin_rows(&s, 6, 1));
    assert_flush(&s, "[6: a@1 x@3 b@4]");
    state_deinit(&s);
}

TEST(flushed_keys_are_no_longer_tied)
{
    struct state s;
    init_retaining(&s);
    put_transaction(&s, 1, "ab");
    begin(&s, 2);
    assert_true(flushed(&s, 3, 2, 0));
    put(&s, 4, "a", "2");
    put(&s, 5, "b", "2");
    assert_int_equal(s.flush.tied, 0);
    assert_true(begin_rows(&s, 6, 1));
    assert_flush(&s, "[6: a@4] b@5");
    assert_true(flush_abort(&s, 7, 6));
    assert_int_equal(s.flush.tied, 0);
    state_deinit(&s);
}

/* ---- Transactions that are too large ---- */

/* Write keys "000", "001", ... with rows of @row_bytes; those from @tied_from on are tied. They share one
 * value. */
static void put_large_from(
    struct state *s, uint64_t index, uint32_t n, uint32_t row_bytes, uint32_t tied_from)
{
    uint8_t *content = calloc(1, row_bytes);
    assert_non_null(content);
    at(s, index);
    for (uint32_t i = 0; i < n; i++) {
        char key[16];
        struct bytes name = bytes_of(key, (size_t)snprintf(key, sizeof key, "%03" PRIu32, i));
        struct value *value = i == 0 ? value_create(bytes_of(content, row_bytes - name.len))
                                     : value_ref(state_entry_value(find(s, "000")));
        state_apply_write(s, i, name, VALUE_STRING, value, 0);
        if (i >= tied_from) {
            state_apply_tie(s, name);
        }
    }
    free(content);
}

static void put_large(struct state *s, uint64_t index, uint32_t n, uint32_t row_bytes)
{
    put_large_from(s, index, n, row_bytes, 0);
}

TEST(a_transaction_with_too_many_bytes_is_cut)
{
    enum { MORE = 2, FIT = STATE_WHOLE_BYTES_MAX / LIMIT_VALUE_BYTES };
    struct state s;
    init_retaining(&s);
    put_large(&s, 1, FIT + MORE, LIMIT_VALUE_BYTES);
    assert_true(begin_rows(&s, 2, 1));
    state_check_invariants(&s);
    assert_int_equal(s.flush.batched, FIT);
    assert_int_equal(s.flush.tied, MORE);
    assert_true(flushed(&s, 3, 2, 0));
    assert_true(begin_rows(&s, 4, 1));
    assert_int_equal(s.flush.batched, MORE);
    assert_int_equal(s.flush.queued, 0);
    state_deinit(&s);
}

TEST(one_byte_over_the_limit_cuts_a_transaction)
{
    enum { ROWS = STATE_WHOLE_BYTES_MAX / LIMIT_VALUE_BYTES };
    for (uint32_t more = 0; more < 2; more++) {
        struct state s;
        init_retaining(&s);
        put_large(&s, 1, ROWS, LIMIT_VALUE_BYTES - 1);
        assert_true(s.flush.dirty_bytes == STATE_WHOLE_BYTES_MAX - ROWS);
        char last[2 * ROWS] = ""; /* with this row it has exactly the maximum, or one byte too many */
        memset(last, 'x', ROWS - 1 + more);
        at(&s, 2);
        state_apply_write(&s, 0, bytes_from_text("z"), VALUE_STRING, text_value(last), 0);
        state_apply_write(
            &s, 1, bytes_from_text("000"), VALUE_STRING, value_ref(state_entry_value(find(&s, "001"))), 0);
        state_apply_tie(&s, bytes_from_text("z"));
        assert_true(begin_rows(&s, 3, 1));
        assert_int_equal(s.flush.batched, ROWS + 1 - more);
        assert_int_equal(s.flush.tied, more);
        state_deinit(&s);
    }
}

/* Older rows that fill the limits are flushed first; the transaction stays for the next batch. */
TEST(rows_before_a_too_large_transaction_are_flushed_alone)
{
    struct state s;
    init_retaining(&s);
    put(&s, 1, "w", "1");
    put_large(&s, 2, 130, LIMIT_VALUE_BYTES);
    at(&s, 3);
    assert_non_null(state_apply_flush_begin(&s, UINT32_MAX, STATE_WHOLE_BYTES_MAX));
    assert_int_equal(s.flush.batched, 1);
    assert_non_null(state_entry_batch(find(&s, "w")));
    state_deinit(&s);
}

/* The limits would allow one more row, but it belongs to a transaction that does not fit. */
TEST(a_series_over_the_limit_is_cut_between_transactions)
{
    enum { FIT = STATE_WHOLE_BYTES_MAX / LIMIT_VALUE_BYTES, BEFORE = FIT - 1, TOGETHER = 2 };
    struct state s;
    init_retaining(&s);
    put_large_from(&s, 1, BEFORE + TOGETHER, LIMIT_VALUE_BYTES, BEFORE);
    assert_int_equal(s.flush.tied, TOGETHER);
    assert_true(begin_rows(&s, 2, UINT32_MAX));
    assert_int_equal(s.flush.batched, BEFORE);
    assert_int_equal(s.flush.tied, TOGETHER);
    assert_true(flushed(&s, 3, 2, 0));
    assert_true(begin_rows(&s, 4, 1));
    assert_int_equal(s.flush.batched, TOGETHER);
    state_deinit(&s);
}

/* Each entry shares one key with the previous one, which ties all of them together. */
TEST(a_transaction_with_too_many_rows_is_cut)
{
    enum { MORE = 3 };
    struct state s;
    init_retaining(&s);
    uint64_t index = 0;
    for (uint32_t n = 0; n < STATE_WHOLE_ROWS_MAX + MORE; n++) {
        if (n % LIMIT_ENTRY_WRITES == 0) {
            at(&s, ++index);
            state_apply_write(&s, 0, bytes_of("\0\0\0\0", 4), VALUE_STRING, NULL, 0);
            state_apply_tie(&s, bytes_of("\0\0\0\0", 4));
        }
        uint32_t ordinal = 1 + n % LIMIT_ENTRY_WRITES;
        state_apply_write(&s, ordinal, bytes_of(&n, sizeof n), VALUE_STRING, NULL, 0);
        state_apply_tie(&s, bytes_of(&n, sizeof n));
    }
    assert_int_equal(s.flush.tied, STATE_WHOLE_ROWS_MAX + MORE);
    assert_true(begin_rows(&s, index + 1, 1));
    assert_int_equal(s.flush.batched, STATE_WHOLE_ROWS_MAX);
    assert_int_equal(s.flush.tied, MORE);
    state_deinit(&s);
}
