/* Tests that rows which another program changed are forgotten, reloaded, and never hidden by an older
 * copy. */
#include <stdio.h>

#include "node/group/group_private.h"
#include "node/group/test/group_invalidate_test_help.h"

/* ---- Clean and queued copies ---- */

GROUP_TEST(a_clean_copy_or_an_absence_is_dropped)
{
    struct ask a;
    start_miss(f, &a, "k");
    answer(f, "k", "one", 5);
    assert_got(&a, "one");
    assert_in_memory(f, "k", "one");
    change_row_elsewhere(f, "k");
    assert_null(entry(f, "k"));
    start_miss(f, &a, "k");
    answer(f, "k", NULL, 0);
    assert_got(&a, NULL);
    assert_in_memory(f, "k", NULL);
    change_row_elsewhere(f, "k");
    change_row_elsewhere(f, "never heard of");
    start_miss(f, &a, "k");
    answer(f, "k", "two", 5);
    assert_got(&a, "two");
}

GROUP_TEST(a_queued_key_is_not_invalidated)
{
    set_now(f, "k", "ours");
    change_row_elsewhere(f, "k");
    assert_in_memory(f, "k", "ours");
    begin_batch(f);
    end_batch(f); /* the flush has overwritten the other program's change */
    assert_in_memory(f, "k", "ours");
}

TEST(a_change_during_a_batch_is_noticed_when_it_has_ended)
{
    for (int retained = 0; retained < 2; retained++) {
        struct fixture f;
        struct ask a;
        fixture_init(&f, 0, false, true);
        if (retained) {
            retain(&f);
        }
        set_now(&f, "k", "ours");
        set_now(&f, "other", "ours");
        begin_batch(&f);
        change_row_elsewhere(&f, "k"); /* perhaps after the batch has committed, which we do not know yet */
        assert_in_memory(&f, "k", "ours");
        end_batch(&f);
        fixture_turn(&f);
        check_invariants(&f);
        assert_in_memory(&f, "other", "ours");
        uint64_t version = group_state(f.group)->version_base + 1;
        start_miss(&f, &a, "k");
        answer(&f, "k", "theirs", version);
        fixture_commit(&f, UINT32_MAX); /* Forget */
        fixture_turn(&f);
        if (retained) {
            answer(&f, "k", "theirs", version);
        }
        assert_got(&a, "theirs");
        fixture_deinit(&f);
    }
}

GROUP_TEST(a_write_after_the_change_wins)
{
    set_now(f, "k", "first");
    begin_batch(f);
    change_row_elsewhere(f, "k");
    set_now(f, "k", "second");
    end_batch(f);
    assert_in_memory(f, "k", "second");
    begin_batch(f);
    end_batch(f);
    assert_in_memory(f, "k", "second");
}

/* ---- Retained copies ---- */

GROUP_TEST(a_retained_copy_that_equals_its_row_stays)
{
    struct ask a;
    retain(f);
    set_flushed(f, "k", "ours");
    uint64_t version = entry(f, "k")->version;
    assert_non_null(state_entry_flushed(entry(f, "k")));
    change_row_elsewhere(f, "k");
    unsigned proposals = f->proposals;
    start_miss(f, &a, "k");
    answer(f, "k", "ours", version);
    assert_got(&a, "ours");
    assert_int_equal(f->proposals, proposals);
    assert_in_memory(f, "k", "ours");
    assert_non_null(state_entry_flushed(entry(f, "k")));
}

TEST(a_retained_copy_that_differs_is_removed_by_the_log)
{
    const struct {
        const char *value;
        uint64_t more_version;
    } rows[] = {{"theirs", 0}, {"ours", 1}, {NULL, 0}, {"", 0}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fixture f;
        struct ask a, b;
        fixture_init(&f, 0, false, true);
        retain(&f);
        set_flushed(&f, "k", "ours");
        uint64_t version = entry(&f, "k")->version + rows[i].more_version;
        change_row_elsewhere(&f, "k");
        start_miss(&f, &a, "k");
        unsigned proposals = f.proposals, loads = f.loads;
        answer(&f, "k", rows[i].value, version);
        assert_int_equal(f.proposals, proposals + 1);
        assert_false(a.done);
        start_get(&f, &b, "k"); /* joins the waiting requests */
        fixture_pass(&f, 1000);
        assert_int_equal(f.loads, loads); /* no second load meanwhile */
        assert_int_equal(f.proposals, proposals + 1);
        fixture_commit(&f, UINT32_MAX);
        fixture_turn(&f);
        assert_int_equal(f.loads, loads + 1);
        answer(&f, "k", rows[i].value, version);
        assert_got(&a, rows[i].value);
        assert_got(&b, rows[i].value);
        assert_int_equal(group_state(f.group)->retained.n, 0);
        assert_in_memory(&f, "k", rows[i].value);
        fixture_deinit(&f);
    }
}

GROUP_TEST(a_retained_tombstone_is_compared_too)
{
    struct ask a;
    retain(f);
    set_flushed(f, "k", "ours");
    ask_del(f, &a, "k", 1);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_done(&a, STATUS_OK);
    begin_batch(f);
    end_batch(f);
    assert_in_memory(f, "k", NULL);
    change_row_elsewhere(f, "k");
    start_miss(f, &a, "k");
    answer(f, "k", NULL, 0);
    assert_got(&a, NULL);
    assert_in_memory(f, "k", NULL);
    change_row_elsewhere(f, "k");
    start_miss(f, &a, "k");
    answer(f, "k", "inserted", 3);
    fixture_commit(f, UINT32_MAX);
    fixture_turn(f);
    answer(f, "k", "inserted", 3);
    assert_got(&a, "inserted");
}

GROUP_TEST(a_write_before_the_forget_applies_makes_the_copy_valid)
{
    struct ask a;
    retain(f);
    set_flushed(f, "k", "ours");
    change_row_elsewhere(f, "k");
    start_miss(f, &a, "k");
    answer(f, "k", "theirs", 5);
    set_now(f, "k", "newer"); /* its entry follows the Forget: both apply */
    fixture_turn(f);
    assert_got(&a, "newer");
    assert_in_memory(f, "k", "newer");
    check_invariants(f);
}

GROUP_TEST(conditions_and_increments_reload_the_row)
{
    struct ask a;
    retain(f);
    set_flushed(f, "n", "1");
    uint64_t version = entry(f, "n")->version;
    change_row_elsewhere(f, "n");
    unsigned loads = f->loads;
    ask_incr(f, &a, "n", 1, 1);
    fixture_turn(f);
    assert_int_equal(f->loads, loads + 1);
    answer(f, "n", "10", version);
    fixture_commit(f, UINT32_MAX);
    fixture_turn(f);
    answer(f, "n", "10", version);
    fixture_commit(f, UINT32_MAX);
    assert_done(&a, STATUS_OK);
    assert_int_equal(a.result.number, 11);
}

GROUP_TEST(a_scan_omits_stale_copies)
{
    struct ask a;
    retain(f);
    set_flushed(f, "one", "v");
    set_flushed(f, "two", "v");
    change_row_elsewhere(f, "one");
    ask_scan(f, &a, 0, "", 1000);
    fixture_turn(f);
    assert_done(&a, STATUS_OK);
    assert_int_equal(a.scan.n, 1);
    assert_memory_equal(a.scan.keys.data + 4, "two", 3);
    buf_deinit(&a.scan.keys);
}

GROUP_TEST(a_scan_omits_a_key_that_has_expired_since_the_last_applied_entry)
{
    struct ask a;
    set_flushed(f, "one", "v");
    struct state *s = &f->group->context.state;
    state_apply_write(
        s, 1, bytes_from_text("two"), VALUE_STRING, value_create(bytes_from_text("v")), s->stamp_ms + 1);
    fixture_pass(f, 5); /* the delete is proposed, and does not apply */
    ask_scan(f, &a, 0, "", 1000);
    fixture_turn(f);
    assert_done(&a, STATUS_OK);
    assert_int_equal(a.scan.n, 1);
    buf_deinit(&a.scan.keys);
}

GROUP_TEST(a_stale_read_returns_the_stale_copy)
{
    struct ask a;
    retain(f);
    set_flushed(f, "k", "ours");
    change_row_elsewhere(f, "k");
    fixture_depose(f);
    ask_stale(f, &a, "k");
    fixture_turn(f);
    assert_got(&a, "ours");
}

GROUP_TEST(without_the_database_a_stale_copy_answers_no_read)
{
    struct ask a;
    retain(f);
    set_flushed(f, "k", "ours");
    change_row_elsewhere(f, "k");
    start_miss(f, &a, "k");
    loader_fail(f, "away");
    assert_done(&a, STATUS_DATABASE_DOWN);
}

GROUP_TEST(a_new_leader_loads_each_copy_once_before_its_sweep_reaches_it)
{
    enum { KEYS = 40000 }; /* the sweep takes more turns than this test */
    struct state *state = &f->group->context.state;
    struct ask a;
    retain(f);
    set_flushed(f, "retained", "same");
    uint64_t version = entry(f, "retained")->version;
    char key[16];
    for (unsigned i = 0; i < KEYS; i++) {
        snprintf(key, sizeof key, "k%u", i);
        state_put_clean(state, text(key), VALUE_STRING, value_create(text("old")), 1, 0);
    }
    group_doubt_copies(f->group);
    start_miss(f, &a, "retained");
    answer(f, "retained", "same", version);
    assert_got(&a, "same");
    assert_in_memory(f, "retained", "same");
    for (unsigned i = 0; i == 0 || entry(f, key) == NULL; i++) {
        snprintf(key, sizeof key, "k%u", i);
    }
    start_miss(f, &a, key);
    answer(f, key, "new", 2);
    assert_got(&a, "new");
    assert_true(f->group->invalidation.sweeping);
}

/* ---- Expiry ---- */

GROUP_TEST(an_expired_stale_key_is_reloaded_before_its_delete)
{
    struct ask a;
    retain(f);
    const struct operation set = {.kind = OPERATION_SET,
        .key = text("k"),
        .value = text("v"),
        .expires = true,
        .expire_relative = true,
        .expire_ms = 500};
    ask_update(f, &a, &set, 1);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_done(&a, STATUS_OK);
    begin_batch(f);
    end_batch(f);
    change_row_elsewhere(f, "k"); /* another program removed the expiry */
    uint64_t version = entry(f, "k")->version;
    unsigned loads = f->loads, proposals = f->proposals;
    fixture_pass(f, 1000);
    assert_int_equal(f->loads, loads + 1);
    assert_int_equal(f->proposals, proposals);
    answer(f, "k", "v", version);
    fixture_commit(f, UINT32_MAX); /* Forget */
    fixture_pass(f, 1000);
    assert_null(entry(f, "k"));
    start_miss(f, &a, "k");
    answer(f, "k", "v", version);
    assert_got(&a, "v");
}
