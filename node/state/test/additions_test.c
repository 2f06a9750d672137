/* Tests of additions for which random runs are too short, or cannot tell the right result. */
#include "node/state/state_dropped.h"
#include "node/state/test/additions_bench.h"

#define BENCH_TEST(name)                                                                                     \
    static void name##_body(struct bench *b);                                                                \
    TEST(name)                                                                                               \
    {                                                                                                        \
        struct bench b;                                                                                      \
        bench_init(&b);                                                                                      \
        name##_body(&b);                                                                                     \
        bench_deinit(&b);                                                                                    \
    }                                                                                                        \
    static void name##_body(struct bench *b)

enum { A, B }; /* the counters */

/* A counter of row 0 in the database. */
static int stored(const struct bench *b, unsigned counter)
{
    return (int)bench_database(b)->counters[0][counter].value;
}

static size_t add_and_flush(struct bench *b, int amount)
{
    bench_add(b, 0, A, amount, false);
    return bench_flush(b);
}

static void refuse_row(struct bench *b)
{
    bench_begin(b, UINT32_MAX);
    bench_refuse(b, 0);
    bench_settle(b);
}

static void assert_copy(const struct bench *b, unsigned key, const char *expected)
{
    char room[TEST_HASH_TEXT_BYTES];
    assert_string_equal(test_hash_print(value_bytes(state_entry_value(bench_entry(b, key))), room), expected);
}

static void assert_refused(const struct bench *b, unsigned key, const char *words)
{
    const struct state_quarantine *q = state_entry_quarantine(bench_entry(b, key));
    assert_true(q != NULL && strcmp(q->sqlstate, "WB005") == 0 && strstr(q->message, words) != NULL);
}

static void set_level(struct bench *b, uint32_t level)
{
    for (int i = 0; i < BENCH_REPLICAS; i++) {
        b->replicas[i].level = level;
    }
}

/* ---- Rewinds ---- */

BENCH_TEST(rewinds_into_merged_records_are_exact)
{
    enum { BATCHES = STATE_FLUSHED_MAX + 20 };
    unsigned event = bench_append(b);
    for (int i = 0; i < BATCHES; i++) {
        add_and_flush(b, 1);
    }
    assert_int_equal(b->s->retained.n_batches, STATE_FLUSHED_MAX);
    bench_restore_database(b, 15);
    bench_restart(b);
    bench_restore_database(b, 10); /* during the recovery */
    bench_check(b);
    bench_flush(b);
    assert_int_equal(stored(b, A), BATCHES);
    bench_restore_database(b, 5);
    bench_flush(b);
    assert_int_equal(stored(b, A), BATCHES);
    assert_int_equal(bench_database(b)->inserts[event - BENCH_ROWS], 1);
    assert_int_equal(b->s->lost.rows, 0);
}

BENCH_TEST(additions_that_stay_in_an_undone_merged_record_count_when_they_are_trimmed)
{
    for (int i = 0; i < STATE_FLUSHED_MAX + 20; i++) {
        add_and_flush(b, 1);
    }
    bench_restore_database(b, 10);
    bench_retain(b, UINT64_MAX, 0, UINT32_MAX);
    assert_int_equal(b->s->lost.rows, 0);
    bench_restore_database(b, 5);
    assert_in_range(b->s->lost.rows, 5, 10);
}

BENCH_TEST(so_do_those_that_return_with_a_later_database)
{
    set_level(b, LEVEL_RECOUNTED_LOSSES);
    for (int i = 0; i < STATE_FLUSHED_MAX + 20; i++) {
        add_and_flush(b, 1);
    }
    bench_restore_database(b, 10);
    bench_restore_database(b, 15);
    bench_retain(b, UINT64_MAX, 0, UINT32_MAX);
    const uint64_t lost = b->s->lost.rows;
    bench_restore_database(b, 10);
    assert_int_equal(b->s->lost.rows, lost + 5);
}

BENCH_TEST(a_merged_record_is_an_ancestor_only_if_its_newest_batch_is)
{
    size_t standby = add_and_flush(b, 0), primary = add_and_flush(b, 1);
    bench_restore_database(b, standby);
    for (int records = 2; records <= STATE_FLUSHED_MAX; records++) {
        add_and_flush(b, 0);
    }
    bench_restore_database(b, primary);
    bench_flush(b);
    assert_int_equal(stored(b, A), 1);
}

BENCH_TEST(an_addition_that_an_abandoned_database_surely_has_is_no_loss)
{
    size_t standby = add_and_flush(b, 1), primary = add_and_flush(b, 10);
    bench_restore_database(b, standby);
    add_and_flush(b, 100);
    bench_restore_database(b, primary);
    bench_flush(b);
    assert_int_equal(stored(b, A), 111);
    assert_int_equal(b->s->lost.rows, 0);
}

BENCH_TEST(an_addition_that_an_abandoned_database_may_have_is_dropped_and_counted)
{
    size_t standby = add_and_flush(b, 1), primary = add_and_flush(b, 10);
    bench_restore_database(b, standby);
    size_t promoted = add_and_flush(b, 100); /* with the 10, for the second time */
    bench_restore_database(b, primary);
    bench_flush(b);
    bench_restore_database(b, promoted);
    bench_flush(b);
    assert_int_equal(stored(b, A), 111);
    assert_int_equal(b->s->lost.rows, 1);
    assert_int_equal(b->s->lost.causes, LOSS_RETURNED);
}

BENCH_TEST(a_trimmed_addition_that_a_later_database_of_another_fork_lacks_is_counted)
{
    set_level(b, LEVEL_RECOUNTED_LOSSES);
    size_t standby = add_and_flush(b, 1);
    unsigned event = bench_append(b);
    size_t primary = bench_flush(b);
    bench_restore_database(b, standby);
    bench_begin(b, UINT32_MAX);
    bench_set_aside(b, event);
    bench_commit(b);
    bench_confirm(b);
    size_t promoted = b->present;
    bench_restore_database(b, primary);
    bench_retain(b, UINT64_MAX, 0, UINT32_MAX);
    assert_int_equal(b->s->lost.rows, 0);
    bench_restore_database(b, promoted);
    bench_flush(b);
    assert_int_equal(bench_database(b)->inserts[0], 0);
    assert_int_equal(b->s->lost.rows, 1);
}

BENCH_TEST(a_database_with_some_of_the_undone_batches_gets_only_the_others)
{
    size_t first = add_and_flush(b, 1), second = add_and_flush(b, 10);
    add_and_flush(b, 100);
    bench_restore_database(b, first);
    bench_restore_database(b, second);
    assert_true(state_recovering(b->s));
    assert_int_equal(b->s->rewinds.n, 2);
    bench_flush(b);
    assert_int_equal(stored(b, A), 111);
    assert_int_equal(b->s->lost.rows, 0);
}

BENCH_TEST(an_old_set_of_a_busy_row_is_not_repeated)
{
    bench_set(b, 0, A);
    bench_flush(b);
    size_t standby = add_and_flush(b, 1);
    add_and_flush(b, 10);
    b->history[standby].counters[0][A].value += 100; /* by another program */
    bench_restore_database(b, standby);
    bench_flush(b);
    assert_int_equal(stored(b, A), 111);
}

BENCH_TEST(a_delete_does_not_set_the_counters_of_a_row_that_others_have_inserted_since)
{
    size_t standby = add_and_flush(b, 1);
    struct value *loaded = value_create(value_bytes(state_entry_value(bench_entry(b, 0))));
    bench_delete(b, 0);
    bench_flush(b);
    bench_next_entry(b);
    for (int i = 0; i < BENCH_REPLICAS; i++) {
        uint64_t version = find(&b->replicas[i], "k:0")->version;
        state_apply_reload(&b->replicas[i], bytes_from_text("k:0"), version, value_ref(loaded), 7, 0);
    }
    value_unref(loaded);
    b->history[standby].counters[0][A].value += 100;
    bench_restore_database(b, standby);
    bench_flush(b);
    assert_int_equal(stored(b, A), 101);
}

BENCH_TEST(a_row_that_is_deleted_and_made_again_after_a_rewind_gets_the_counters_of_its_copy)
{
    size_t standby = add_and_flush(b, 1);
    bench_delete(b, 0);
    bench_flush(b);
    add_and_flush(b, 10);
    add_and_flush(b, 100);
    bench_retain(b, 0, UINT64_MAX, 3); /* all but the last addition */
    bench_restore_database(b, standby);
    bench_flush(b);
    assert_int_equal(stored(b, A), 110);
}

BENCH_TEST(a_forgotten_row_counts_once_in_a_rewind)
{
    add_and_flush(b, 1);
    add_and_flush(b, 10);
    bench_next_entry(b);
    uint64_t version = bench_entry(b, 0)->version;
    for (int i = 0; i < BENCH_REPLICAS; i++) {
        assert_true(state_apply_forget(&b->replicas[i], bytes_from_text("k:0"), version));
    }
    bench_restore_database(b, 0);
    assert_int_equal(b->s->lost.rows, 1);
}

BENCH_TEST(an_expired_value_from_before_its_mapping_leaves_no_sums)
{
    bench_add(b, 0, A, 1, false);
    for (int i = 0; i < BENCH_REPLICAS; i++) {
        state_apply_changed_columns(&b->replicas[i], bytes_from_text("k:0"), CHANGED_UNCHECKED);
        state_apply_write(&b->replicas[i], 1, bytes_from_text("k:0"), VALUE_STRING, NULL, 0);
        state_apply_changed_columns(&b->replicas[i], bytes_from_text("k:0"), CHANGED_EXPIRED);
    }
    add_and_flush(b, 10);
    assert_int_equal(stored(b, A), 10);
}

BENCH_TEST(such_a_value_that_expires_during_its_batch_deletes_the_row_that_it_makes)
{
    bench_set(b, 0, A);
    for (int i = 0; i < BENCH_REPLICAS; i++) {
        state_apply_changed_columns(&b->replicas[i], bytes_from_text("k:0"), CHANGED_UNCHECKED);
    }
    bench_begin(b, UINT32_MAX);
    bench_next_entry(b);
    for (int i = 0; i < BENCH_REPLICAS; i++) {
        state_apply_write(&b->replicas[i], 0, bytes_from_text("k:0"), VALUE_STRING, NULL, 0);
        state_apply_changed_columns(&b->replicas[i], bytes_from_text("k:0"), CHANGED_EXPIRED);
    }
    assert_true((state_entry_row(bench_entry(b, 0))->changed & CHANGED_EXPIRED) != 0);
}

BENCH_TEST(an_expired_row_is_recorded_only_if_its_expiry_is_unflushed)
{
    struct state *s = b->s;
    for (unsigned row = 0; row < 2; row++) {
        const struct bytes key = bytes_from_text(bench_key(row));
        bench_next_entry(b);
        for (struct state *r = b->replicas; r < b->replicas + BENCH_REPLICAS; r++) {
            r->level = LEVEL_EXPIRY_RECORDS;
            state_apply_write(r, 0, key, VALUE_STRING, NULL, 0);
            state_apply_changed_columns(r, key, CHANGED_EXPIRED | (row == 1 ? CHANGED_EXPIRY : 0));
            state_give_up(r, state_find(r, key), DROP_ALL_COLUMNS, DROP_IN_DOUBT, NULL);
        }
        assert_int_equal(s->records_made, row);
    }
}

BENCH_TEST(a_row_that_others_have_deleted_loses_its_additions)
{
    add_and_flush(b, 1);
    bench_add(b, 0, A, 10, false);
    bench_next_entry(b);
    for (int i = 0; i < BENCH_REPLICAS; i++) {
        state_apply_row_gone(&b->replicas[i], bytes_from_text("k:0"));
        state_apply_write(&b->replicas[i], 0, bytes_from_text("k:0"), VALUE_STRING, NULL, 0);
    }
    bench_database(b)->counters[0][A].value = 0;
    add_and_flush(b, 100);
    assert_int_equal(stored(b, A), 100);
    bench_restore_database(b, 0);
    assert_int_equal(b->s->lost.rows, 1);
}

/* ---- Memory ---- */

BENCH_TEST(a_refused_row_has_at_most_257_additions_waiting)
{
    bench_add(b, 0, A, 1, false);
    refuse_row(b);
    for (int i = 0; i < 300; i++) {
        bench_retry(b, 0);
        bench_add(b, 0, A, 1, false);
        bench_refuse(b, 0);
        bench_settle(b);
    }
    unsigned waiting = 0;
    list_for_each (link, tmp, &state_entry_row(bench_entry(b, 0))->additions) {
        waiting++;
    }
    assert_int_equal(waiting, 257);
    bench_flush(b);
    assert_int_equal(stored(b, A), 301);
}

BENCH_TEST(the_additions_of_a_busy_row_are_trimmed_by_bytes_and_by_age)
{
    bench_retain(b, UINT64_MAX, 1000, 0);
    for (int i = 0; i < 50; i++) {
        add_and_flush(b, 1);
    }
    assert_in_range(b->s->retained.bytes, 1000 - 2 * STATE_ADDITION_BYTES, 1000);
    bench_retain(b, 1, UINT64_MAX, 0);
    assert_true(state_trim_due(b->s, b->s->stamp_ms));
    bench_restart(b);
    add_and_flush(b, 1);
    assert_int_equal(b->s->retained.n_additions, 1);
}

BENCH_TEST(blind_copies_and_events_are_not_loaded_and_end_with_their_retention)
{
    bench_add(b, 0, A, 1, true);
    unsigned event = bench_append(b);
    bench_flush(b);
    bench_map_fields(b, "new5 title2 +a3 +b4");
    bench_restart(b);
    assert_true(list_empty(&b->replicas[0].reloads) && list_empty(&b->replicas[1].reloads));
    assert_true(state_entry_blind(find(&b->replicas[1], "k:0")));
    assert_true(state_entry_is_event(bench_entry(b, event)));
    bench_retain(b, UINT64_MAX, 0, UINT32_MAX);
    assert_int_equal(b->s->keys.entries, 0);
}

/* ---- The quarantine ---- */

BENCH_TEST(the_drop_of_a_counter_keeps_the_other_sums_and_the_stored_ones)
{
    add_and_flush(b, 1);
    bench_add(b, 0, A, 10, false);
    bench_add(b, 0, B, 5, false);
    refuse_row(b);
    assert_true(bench_drop(b, 0, "a"));
    assert_false(bench_drop(b, 0, "a"));
    assert_true(state_entry_blind(bench_entry(b, 0)));
    bench_flush(b);
    assert_int_equal(stored(b, A), 1);
    bench_restore_database(b, 0);
    bench_flush(b);
    assert_int_equal(stored(b, A), 1);
    assert_int_equal(stored(b, B), 5);
    assert_int_equal(b->s->lost.rows, 0);
}

BENCH_TEST(a_rewind_does_not_repeat_the_set_of_a_counter_that_was_dropped_since)
{
    size_t standby = add_and_flush(b, 1);
    bench_set(b, 0, A);
    bench_flush(b);
    bench_add(b, 0, A, 10, false);
    refuse_row(b);
    assert_true(bench_drop(b, 0, "a"));
    bench_flush(b);
    bench_restore_database(b, standby);
    bench_flush(b);
    assert_int_equal(stored(b, A), 1);
    assert_int_equal(b->s->lost.rows, 1);
}

/* ---- New mappings ---- */

BENCH_TEST(an_addition_keeps_its_first_batch_when_its_sums_shrink)
{
    bench_add(b, 0, A, 1, false);
    bench_add(b, 0, B, 1, false);
    bench_begin(b, UINT32_MAX);
    bench_commit(b);
    size_t primary = b->present;
    bench_restore_database(b, 0);
    bench_flush(b);
    bench_map_fields(b, "title2 +a3");
    bench_restore_database(b, primary);
    bench_flush(b);
    assert_int_equal(stored(b, A), 1);
}

BENCH_TEST(a_delete_sets_a_column_that_has_entered_adds_since)
{
    bench_add(b, 1, A, 5, false);
    add_and_flush(b, 5);
    bench_map_fields(b, "title2 #a3 +b4");
    bench_delete(b, 1);
    bench_flush(b);
    bench_add(b, 2, B, 1, false);
    bench_flush(b);
    bench_delete(b, 0);
    bench_map_fields(b, BENCH_FIELDS);
    bench_check(b);
    const struct list *newest = state_entry_row(bench_entry(b, 1))->additions.prev;
    assert_int_equal(list_entry(newest, const struct state_addition, link)->set,
        bench_field(b, A)->bit | bench_field(b, B)->bit);
    add_and_flush(b, 1);
    assert_int_equal(stored(b, A), 1);
}

BENCH_TEST(sums_for_a_column_that_has_left_adds_wait_in_the_quarantine)
{
    bench_add(b, 0, A, 5, true);
    bench_map_fields(b, "title2 #a3 +b4");
    bench_flush(b);
    assert_refused(b, 0, "no longer in adds");
    bench_map_fields(b, BENCH_FIELDS);
    bench_database(b)->counters[0][A].value = 100;
    bench_flush(b);
    assert_int_equal(stored(b, A), 105);
}

BENCH_TEST(a_rewind_repeats_the_set_of_a_column_that_has_entered_adds)
{
    size_t standby = add_and_flush(b, 5);
    bench_map_fields(b, "title2 #a3 +b4");
    bench_set(b, 0, A);
    bench_flush(b);
    bench_map_fields(b, BENCH_FIELDS);
    add_and_flush(b, 1);
    bench_restore_database(b, standby);
    bench_flush(b);
    assert_int_equal(stored(b, A), 1);
}

BENCH_TEST(sums_for_a_column_that_is_no_longer_written_count_as_lost)
{
    add_and_flush(b, 1);
    bench_add(b, 0, A, 10, false);
    bench_add(b, 1, B, 10, false);
    bench_map_fields(b, "title2 =a3 +b4");
    assert_int_equal(b->s->lost.rows, 1);
    bench_restore_database(b, 0);
    assert_int_equal(b->s->lost.rows, 2);
}

BENCH_TEST(flushed_values_of_a_column_that_is_no_longer_written_count_as_lost_in_a_rewind)
{
    b->replicas[0].level = b->replicas[1].level = LEVEL_DROP_RECORDS;
    bench_map_fields(b, "title2 #a3 +b4");
    bench_set(b, 0, A);
    bench_set(b, 1, B);
    bench_flush(b);
    bench_map_fields(b, "title2 =a3 =b4");
    assert_int_equal(b->s->lost.rows, 0);
    bench_restore_database(b, 0);
    assert_int_equal(b->s->lost.rows, 2);
}

BENCH_TEST(a_row_that_loses_its_table_shows_its_sums_and_never_sets_a_counter)
{
    add_and_flush(b, 1);
    bench_add(b, 0, A, 10, false);
    bench_add(b, 1, A, 7, true);
    bench_set(b, 2, B);
    bench_map(b, (struct test_table[]){{0}});
    assert_copy(b, 0, "id=0 title=t +a=10");
    assert_copy(b, 1, "id=1 +a=7"); /* the title of a blind copy is only a default */
    assert_copy(b, 2, "id=2 title=t b=0");
    bench_map_fields(b, BENCH_FIELDS);
    bench_flush(b);
    assert_refused(b, 0, "no column");
    assert_int_equal(stored(b, A), 1);
}

BENCH_TEST(an_event_that_is_unmapped_and_mapped_again_is_inserted_once)
{
    bench_append(b);
    size_t standby = bench_flush(b);
    bench_append(b);
    size_t primary = bench_flush(b);
    bench_restore_database(b, standby);
    bench_map(b, (struct test_table[]){{0}});
    bench_map_fields(b, BENCH_FIELDS);
    bench_flush(b);
    assert_memory_equal(bench_database(b)->inserts, "\1\1", 2);
    bench_restore_database(b, primary);
    bench_flush(b);
    assert_memory_equal(bench_database(b)->inserts, "\1\1", 2);
}

BENCH_TEST(nor_twice_if_its_database_returns_while_it_is_unmapped)
{
    set_level(b, LEVEL_EVENT_ORDER);
    b->replicas[0].stamp_ms = b->replicas[1].stamp_ms = UINT64_C(1) << 42; /* later than the event */
    size_t standby = add_and_flush(b, 1);
    unsigned event = bench_append(b);
    size_t primary = bench_flush(b);
    bench_restore_database(b, standby);
    bench_map(b, (struct test_table[]){{0}});
    bench_restore_database(b, primary);
    bench_map_fields(b, BENCH_FIELDS);
    bench_flush(b);
    assert_int_equal(bench_database(b)->inserts[0], 1);
    assert_refused(b, event, "the table may already have this event");
}

BENCH_TEST(an_event_that_was_dropped_as_lost_does_not_return_by_a_new_mapping)
{
    bench_append(b);
    size_t primary = bench_flush(b);
    bench_restore_database(b, 0);
    bench_restore_database(b, primary);
    bench_map(b, (struct test_table[]){{0}});
    bench_map_fields(b, BENCH_FIELDS);
    bench_flush(b);
    assert_int_equal(bench_database(b)->inserts[0], 1);
}

BENCH_TEST(an_event_does_not_reach_another_table)
{
    unsigned event = bench_append(b);
    bench_map(b, (struct test_table[]){
                     {.prefix = "log:", .fields = "title2", .table = "other", .appends = true}, {0}});
    bench_flush(b);
    assert_refused(b, event, "meant another row");
}
