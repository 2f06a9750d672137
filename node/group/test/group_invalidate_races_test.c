/* Tests invalidations during a load, a batch, a retry or a sweep, and when leadership ends meanwhile. */
#include "node/group/test/group_invalidate_test_help.h"

/* ---- Loads under way ---- */

GROUP_TEST(an_invalidated_load_is_used_once_and_not_kept)
{
    struct ask a, b;
    start_miss(f, &a, "k");
    change_row_elsewhere(f, "k");
    start_get(f, &b, "k");
    answer(f, "k", "older", 5);
    assert_got(&a, "older");
    assert_got(&b, "older");
    assert_null(entry(f, "k"));
    start_miss(f, &a, "k");
    answer(f, "k", "newer", 5);
    assert_got(&a, "newer");
    assert_in_memory(f, "k", "newer");
}

GROUP_TEST(a_row_that_changes_all_the_time_can_be_read)
{
    struct ask a;
    retain(f);
    set_flushed(f, "k", "ours");
    change_row_elsewhere(f, "k");
    for (int i = 0; i < 5; i++) {
        start_miss(f, &a, "k");
        change_row_elsewhere(f, "k");
        answer(f, "k", "theirs", 5);
        change_row_elsewhere(f, "k");
        if (fixture_commit(f, UINT32_MAX) > 0) { /* the retained copy, the first time */
            fixture_turn(f);
            change_row_elsewhere(f, "k");
            answer(f, "k", "theirs", 5);
        }
        assert_got(&a, "theirs");
    }
}

GROUP_TEST(an_invalidated_comparison_leaves_the_copy_stale)
{
    struct ask a;
    retain(f);
    set_flushed(f, "k", "ours");
    uint64_t version = entry(f, "k")->version;
    change_row_elsewhere(f, "k");
    start_miss(f, &a, "k");
    change_row_elsewhere(f, "k");
    answer(f, "k", "ours", version);
    assert_got(&a, "ours");
    start_miss(f, &a, "k");
    answer(f, "k", "ours", version);
    assert_got(&a, "ours");
    assert_in_memory(f, "k", "ours");
}

/* The rewind makes the key dirty, so the write itself needs no load. */
GROUP_TEST(a_write_after_a_rewind_does_not_overtake_the_read_before_it)
{
    struct ask get, set;
    retain(f);
    set_flushed(f, "k", "old");
    change_row_elsewhere(f, "k");
    start_miss(f, &get, "k");
    db_failed(f, FLUSH_ERROR_OUTAGE, "connection refused");
    fixture_pass(f, 10);
    db_taken(f, 0);
    fixture_commit(f, 1);
    ask_set(f, &set, "k", "new", 1);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_false(set.done);
    loader_fail(f, "connection refused");
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_done(&get, STATUS_DATABASE_DOWN);
    assert_done(&set, STATUS_OK);
}

/* ---- Leadership ---- */

GROUP_TEST(waiting_for_a_forget_ends_with_the_leadership)
{
    struct ask a;
    retain(f);
    set_flushed(f, "k", "ours");
    change_row_elsewhere(f, "k");
    start_miss(f, &a, "k");
    answer(f, "k", "theirs", 5);
    fixture_depose(f);
    assert_done(&a, STATUS_NOT_LEADER);
    fixture_elect(f, 2, group_state(f->group)->flush.last_batch); /* while the Forget is in flight */
    start_miss(f, &a, "k");
    answer(f, "k", "theirs", 5);
    fixture_commit(f, UINT32_MAX); /* both */
    fixture_turn(f);
    answer(f, "k", "theirs", 5);
    assert_got(&a, "theirs");
}

GROUP_TEST(a_forget_that_cannot_be_proposed_fails_the_read)
{
    struct ask a;
    retain(f);
    set_flushed(f, "k", "ours");
    change_row_elsewhere(f, "k");
    start_miss(f, &a, "k");
    f->propose_status = STATUS_NOT_LEADER;
    answer(f, "k", "theirs", 5);
    assert_done(&a, STATUS_NOT_LEADER);
    f->propose_status = STATUS_OK;
    start_miss(f, &a, "k");
    answer(f, "k", "theirs", 5);
    fixture_commit(f, UINT32_MAX);
    fixture_turn(f);
    answer(f, "k", "theirs", 5);
    assert_got(&a, "theirs");
}

GROUP_TEST(many_changed_copies_are_forgotten_together)
{
    enum { KEYS = 600 }; /* more keys than one log entry contains */
    retain(f);
    static struct ask asks[KEYS];
    static char keys[KEYS][16];
    for (int i = 0; i < KEYS; i++) {
        snprintf(keys[i], sizeof keys[i], "k%d", i);
        ask_set(f, &asks[i], keys[i], "ours", 1);
    }
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    while (group_state(f->group)->flush.dirty_bytes > 0) { /* ten a batch */
        fixture_pass(f, 200);
        fixture_commit(f, UINT32_MAX);
        for (; f->sent_n > 0; f->sent_n--) { /* the oldest first */
            db_committed(f, f->sent[0].id);
            fixture_commit(f, UINT32_MAX);
            flush_batch_deinit(&f->sent[0]);
            memmove(&f->sent[0], &f->sent[1], (f->sent_n - 1) * sizeof f->sent[0]);
        }
    }
    for (int i = 0; i < KEYS; i++) {
        change_row_elsewhere(f, keys[i]);
        ask_get(f, &asks[i], keys[i], 1);
    }
    fixture_turn(f);
    unsigned proposals = f->proposals;
    answer(f, NULL, NULL, 0);
    assert_int_equal(f->proposals, proposals + 3);
    uint64_t token = f->load_token + 1;
    fixture_commit(f, UINT32_MAX);
    fixture_pass(f, 2); /* misses gather this long */
    for (uint64_t last = f->load_token; token <= last; token++) {
        f->load_token = token;
        answer(f, NULL, NULL, 0);
    }
    for (int i = 0; i < KEYS; i++) {
        assert_got(&asks[i], NULL);
    }
    assert_int_equal(group_state(f->group)->retained.n, 0);
}

/* ---- Sweeps ---- */

GROUP_TEST(after_a_truncate_no_clean_copy_answers_reads)
{
    struct ask a;
    start_miss(f, &a, "loaded");
    answer(f, "loaded", "v", 5);
    assert_got(&a, "v");
    start_miss(f, &a, "absent");
    answer(f, "absent", NULL, 0);
    assert_got(&a, NULL);
    retain(f);
    set_flushed(f, "retained", "v");
    set_now(f, "dirty", "v");
    start_miss(f, &a, "on its way");
    group_invalidate_all(f->group);
    run_until_idle(f);
    answer(f, "on its way", "older", 5);
    assert_got(&a, "older");
    fixture_turn(f);
    check_invariants(f);
    assert_in_memory(f, "dirty", "v");
    const char *const keys[] = {"loaded", "absent", "on its way", "retained"};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        start_miss(f, &a, keys[i]);
        answer(f, keys[i], NULL, 0);
        if (fixture_commit(f, UINT32_MAX) > 0) {
            fixture_turn(f);
            answer(f, keys[i], NULL, 0);
        }
        assert_got(&a, NULL);
    }
}

GROUP_TEST(keys_in_a_batch_are_invalidated_when_it_has_ended)
{
    struct ask a;
    retain(f);
    set_now(f, "k", "ours");
    begin_batch(f);
    group_invalidate_all(f->group);
    run_until_idle(f);
    assert_in_memory(f, "k", "ours");
    end_batch(f);
    run_until_idle(f);
    start_miss(f, &a, "k");
    answer(f, "k", "ours", entry(f, "k")->version);
    assert_got(&a, "ours");
    assert_in_memory(f, "k", "ours");
}

GROUP_TEST(a_large_table_is_swept_in_parts)
{
    enum { KEYS = 20000, AT_ONCE = 1000 };
    static struct ask asks[AT_ONCE];
    static char keys[AT_ONCE][16];
    for (int i = 0; i < KEYS; i += AT_ONCE) {
        for (int k = 0; k < AT_ONCE; k++) {
            snprintf(keys[k], sizeof keys[k], "k%d", i + k);
            ask_get(f, &asks[k], keys[k], 1);
        }
        fixture_turn(f);
        answer(f, NULL, NULL, 0);
        for (int k = 0; k < AT_ONCE; k++) {
            assert_got(&asks[k], NULL);
        }
    }
    assert_int_equal(group_state(f->group)->keys.absences, KEYS);
    group_invalidate_all(f->group);
    fixture_turn(f);
    uint64_t left = group_state(f->group)->keys.absences;
    assert_in_range(left, 1, KEYS - 1);
    /* Some of these are added where the sweep has already been. */
    for (int k = 0; k < AT_ONCE; k++) {
        snprintf(keys[k], sizeof keys[k], "late%d", k);
        ask_get(f, &asks[k], keys[k], 1);
    }
    fixture_turn(f);
    answer(f, NULL, NULL, 0);
    for (int k = 0; k < AT_ONCE; k++) {
        assert_got(&asks[k], NULL);
    }
    assert_true(group_state(f->group)->keys.absences > 0);
    group_invalidate_all(f->group); /* again, before the first sweep ends */
    run_until_idle(f);
    assert_int_equal(group_state(f->group)->keys.absences, 0);
}

GROUP_TEST(a_change_during_a_retry_is_noticed)
{
    struct ask a;
    retain(f);
    set_now(f, "k", "ours");
    begin_batch(f);
    Wblog__Fault fault = WBLOG__FAULT__INIT, *faults[] = {&fault};
    fault.key = (ProtobufCBinaryData){.data = (uint8_t *)(uintptr_t)"k", .len = 1};
    fault.sqlstate = (char *)(uintptr_t)"23514";
    fault.message = (char *)(uintptr_t)"no";
    Wblog__Quarantine quarantine = WBLOG__QUARANTINE__INIT;
    quarantine.batch = batch(f);
    quarantine.n_faults = 1;
    quarantine.faults = faults;
    Wblog__Entry e = WBLOG__ENTRY__INIT;
    e.command_case = WBLOG__ENTRY__COMMAND_QUARANTINE;
    e.quarantine = &quarantine;
    /* On a follower, which applies the batches of another leader. */
    fixture_depose(f);
    fixture_apply(f, &e);
    assert_non_null(state_entry_quarantine(entry(f, "k")));
    Wblog__Flushed flushed = WBLOG__FLUSHED__INIT;
    flushed.batch = batch(f);
    flushed.predecessor = group_state(f->group)->flush.last_batch;
    wblog__entry__init(&e);
    e.command_case = WBLOG__ENTRY__COMMAND_FLUSHED;
    e.flushed = &flushed;
    fixture_apply(f, &e);
    ProtobufCBinaryData key = fault.key;
    Wblog__FlushBegin begin = WBLOG__FLUSH_BEGIN__INIT;
    begin.rows_max = 1;
    begin.bytes_max = 100;
    begin.n_quarantined = 1;
    begin.quarantined = &key;
    wblog__entry__init(&e);
    e.command_case = WBLOG__ENTRY__COMMAND_FLUSH_BEGIN;
    e.flush_begin = &begin;
    fixture_apply(f, &e);
    uint64_t retry = f->last_index;
    assert_true(state_entry_batch(entry(f, "k")) != NULL && state_entry_batch(entry(f, "k"))->retry);
    change_row_elsewhere(f, "k");
    group_invalidate_all(f->group);
    run_until_idle(f);
    check_invariants(f);
    flushed.predecessor = flushed.batch;
    flushed.batch = retry;
    wblog__entry__init(&e);
    e.command_case = WBLOG__ENTRY__COMMAND_FLUSHED;
    e.flushed = &flushed;
    fixture_apply(f, &e);
    assert_false(state_entry_dirty(entry(f, "k")));
    run_until_idle(f);
    assert_true(entry(f, "k")->maybe_changed);
    fixture_elect(f, 2, retry);
    start_miss(f, &a, "k");
    answer(f, "k", "ours", entry(f, "k")->version);
    assert_got(&a, "ours");
}
