/* Tests the comparison of memory with the database: each kind of difference is found, keys are selected
 * correctly, and failures end a request. */
#include "node/group/test/group_verify_test_help.h"

/* ---- Differences ---- */

GROUP_TEST(equal_keys_are_not_reported)
{
    struct table t = {0};
    struct admin_ask x;
    store_now(f, &t, "a", "1");
    store_now(f, &t, "b", "2");
    miss_now(f, &t, "absent");
    verify_begin(f, &x);
    assert_true(verify_is_loading(&x, f));
    assert_int_equal(f->load_keys, 3);
    table_answer_newest(f, &t);
    assert_int_equal(x.a.looked, 3);
    assert_int_equal(x.a.compared, 3);
    assert_int_equal(x.a.dirty, 0);
    assert_int_equal(x.a.n_differences, 0);
    assert_int_equal(x.a.cursor, 0);
    assert_admin_done(&x, STATUS_OK);
}

GROUP_TEST(each_kind_of_difference_is_found)
{
    struct table t = {0};
    struct admin_ask x;
    char key[TEXT_MAX];
    retain(f, 60000, 1 << 20);
    for (int i = 0; i < 9; i++) {
        snprintf(key, sizeof key, "k%d", i);
        store_now(f, &t, key, "value");
    }
    miss_now(f, &t, "absent");
    miss_now(f, &t, "absent-bad");
    delete_now(f, "k8");
    fixture_pass(f, 100);
    fixture_commit(f, UINT32_MAX);
    table_commit(&t, &f->sent[0]);
    settle_batches(f); /* a tombstone, retained */
    uint64_t version = row_find(&t, bytes_from_text("k1"))->version;
    row_delete(&t, bytes_from_text("k0"));
    row_find(&t, bytes_from_text("k1"))->version--;
    /* no write of ours has such a high version */
    row_find(&t, bytes_from_text("k2"))->version += UINT64_C(1) << 40;
    row_text(row_find(&t, bytes_from_text("k3"))->value, bytes_from_text("other"));
    row_find(&t, bytes_from_text("k4"))->expires_at_ms = f->now_ms + 1000;
    /* expired in the database, but not in memory */
    row_find(&t, bytes_from_text("k5"))->expires_at_ms = f->now_ms - 1;
    row_find(&t, bytes_from_text("k6"))->bad = true;
    row_put(&t, bytes_from_text("k8"), bytes_from_text("back"), 1);
    row_put(&t, bytes_from_text("absent"), bytes_from_text("there"), UINT64_C(1) << 40);
    row_put(&t, bytes_from_text("absent-bad"), bytes_from_text("there"), 1)->bad = true;
    verify_begin(f, &x);
    table_answer_newest(f, &t);
    assert_true(x.done);
    assert_int_equal(x.a.compared, 11);
    assert_int_equal(x.a.n_differences, 10);
    assert_int_equal(verify_reported(&x, "k0"), DIFFERENCE_MISSING);
    assert_int_equal(verify_reported(&x, "k1"), DIFFERENCE_OLDER);
    assert_int_equal(verify_reported(&x, "k2"), DIFFERENCE_CHANGED);
    assert_int_equal(verify_reported(&x, "k3"), DIFFERENCE_CHANGED);
    assert_int_equal(verify_reported(&x, "k4"), DIFFERENCE_CHANGED);
    assert_int_equal(verify_reported(&x, "k5"), DIFFERENCE_CHANGED);
    assert_int_equal(verify_reported(&x, "k6"), DIFFERENCE_CHANGED);
    assert_int_equal(verify_reported(&x, "k7"), DIFFERENCE_NONE);
    assert_int_equal(verify_reported(&x, "k8"), DIFFERENCE_UNEXPECTED);
    assert_int_equal(verify_reported(&x, "absent"), DIFFERENCE_UNEXPECTED);
    assert_int_equal(verify_reported(&x, "absent-bad"), DIFFERENCE_UNEXPECTED);
    for (uint32_t i = 0; i < x.a.n_differences; i++) {
        const struct admin_difference *d = &x.a.differences[i];
        if (d->kind == DIFFERENCE_OLDER) {
            assert_int_equal(d->version, version);
            assert_int_equal(d->row_version, version - 1);
        }
        if (d->kind == DIFFERENCE_MISSING) {
            assert_int_equal(d->row_version, 0);
        }
    }
    assert_admin_done(&x, STATUS_OK);
}

GROUP_TEST(expired_on_both_sides_counts_as_equal)
{
    struct table t = {0};
    struct admin_ask x;
    struct ask a;
    const char *keys[] = {"kept", "gone", "changed", "revived"};
    for (int i = 0; i < 4; i++) {
        row_put(&t, bytes_from_text(keys[i]), bytes_from_text("v"), 10)->expires_at_ms = f->now_ms + 50;
        ask_get(f, &a, keys[i], 1);
        fixture_turn(f);
        table_answer_newest(f, &t);
        assert_got(&a, "v");
    }
    miss_now(f, &t, "absent");
    verify_begin(f, &x);
    assert_true(verify_is_loading(&x, f));
    f->propose_status = STATUS_NO_SPACE; /* their deletes are not proposed */
    f->now_ms += 50;
    row_delete(&t, bytes_from_text("gone"));
    row_text(row_find(&t, bytes_from_text("changed"))->value, bytes_from_text("other"));
    row_find(&t, bytes_from_text("revived"))->expires_at_ms = 0;
    row_put(&t, bytes_from_text("absent"), bytes_from_text("v"), 11)->expires_at_ms = f->now_ms;
    fixture_turn(f);
    table_answer_newest(f, &t);
    assert_int_equal(x.a.compared, 5);
    assert_int_equal(x.a.n_differences, 1);
    assert_int_equal(verify_reported(&x, "revived"), DIFFERENCE_CHANGED);
    assert_admin_done(&x, STATUS_OK);
}

GROUP_TEST(prefix_and_sample_select_the_keys)
{
    struct table t = {0};
    struct admin_ask x;
    char key[TEXT_MAX];
    for (int i = 0; i < 60; i++) {
        snprintf(key, sizeof key, "%c%d", i < 30 ? 'a' : 'b', i);
        row_put(&t, bytes_from_text(key), bytes_from_text("v"), 5);
        struct ask a;
        ask_get(f, &a, key, 1);
        fixture_turn(f);
        table_answer_newest(f, &t);
        assert_got(&a, "v");
    }
    ask_admin_init(&x, ADMIN_VERIFY);
    x.a.count = 3000;
    x.a.prefix = bytes_from_text("b");
    ask_admin(f, &x);
    fixture_turn(f);
    assert_int_equal(f->load_keys, 30);
    table_answer_newest(f, &t);
    assert_int_equal(x.a.looked, 60);
    assert_int_equal(x.a.compared, 30);
    assert_admin_done(&x, STATUS_OK);
    unsigned chosen[2];
    for (int i = 0; i < 2; i++) {
        ask_admin_init(&x, ADMIN_VERIFY);
        x.a.count = 3000;
        x.a.one_in = 4;
        ask_admin(f, &x);
        fixture_turn(f);
        chosen[i] = f->load_keys;
        table_answer_newest(f, &t);
        assert_admin_done(&x, STATUS_OK);
    }
    assert_int_equal(chosen[0], chosen[1]);
    assert_true(chosen[0] > 0 && chosen[0] < 40);
}

GROUP_TEST(consecutive_requests_visit_every_key_once)
{
    struct admin_ask x;
    char key[TEXT_MAX];
    enum { N = 5000 };
    for (int i = 0; i < N; i++) {
        snprintf(key, sizeof key, "k%d", i);
        struct ask a;
        ask_get(f, &a, key, 1);
        fixture_turn(f);
        loader_answer(f, key, "v", 0);
        assert_got(&a, "v");
    }
    uint64_t cursor = 0, looked = 0;
    unsigned steps = 0, loads = 0;
    do {
        ask_admin_init(&x, ADMIN_VERIFY);
        x.a.count = UINT32_MAX; /* reduced to 3000 */
        x.a.cursor = cursor;
        ask_admin(f, &x);
        fixture_turn(f);
        while (!x.done) {
            assert_true(f->load_keys <= 1000);
            loads++;
            loader_answer(f, NULL, NULL, 0); /* none of the rows exists */
        }
        assert_int_equal(x.a.n_differences, x.a.compared);
        assert_int_equal(x.a.looked, x.a.compared);
        looked += x.a.looked;
        cursor = x.a.cursor;
        assert_admin_done(&x, STATUS_OK);
        steps++;
    } while (cursor != 0);
    assert_int_equal(looked, N);
    assert_true(steps > 1 && loads > steps);
}

GROUP_TEST(a_request_ends_early_with_large_values)
{
    struct admin_ask x;
    char key[TEXT_MAX];
    enum { N = 100 };
    char *big = malloc(LIMIT_VALUE_BYTES + 1);
    assert_non_null(big);
    memset(big, 'x', LIMIT_VALUE_BYTES);
    big[LIMIT_VALUE_BYTES] = '\0';
    for (int i = 0; i < N; i++) {
        struct ask a;
        snprintf(key, sizeof key, "k%d", i);
        ask_get(f, &a, key, 1);
        fixture_turn(f);
        loader_answer(f, key, big, 0);
        assert_got(&a, big);
    }
    verify_begin(f, &x);
    assert_true(f->load_keys >= 16 && f->load_keys < 64);
    loader_answer(f, NULL, NULL, 0);
    assert_int_not_equal(x.a.cursor, 0);
    assert_admin_done(&x, STATUS_OK);
    free(big);
}

/* ---- Failures ---- */

TEST(an_unsuitable_database_ends_the_comparison)
{
    const struct load_result results[] = {
        {.in_recovery = true, .fence_found = true, .last_batch = UINT64_MAX}, {.fence_found = false},
        {.fence_found = true, .last_batch = 1}};
    for (unsigned i = 0; i < 3; i++) {
        struct fixture f;
        struct table t = {0};
        struct admin_ask x;
        fixture_init(&f, 0, false, true);
        store_now(&f, &t, "k", "v");
        verify_begin(&f, &x);
        unsigned disconnects = f.disconnects;
        group_loader_events.loaded(f.group, f.load_token, &results[i]);
        fixture_turn(&f);
        assert_true(x.had_message);
        assert_int_equal(x.a.n_differences, 0);
        assert_admin_done(&x, STATUS_DATABASE_DOWN);
        assert_int_equal(f.disconnects, disconnects + (i == 0 ? 0 : 1)); /* the fence is acquired again */
        fixture_deinit(&f);
    }
}

GROUP_TEST(a_failed_load_ends_the_comparison_with_its_message)
{
    struct table t = {0};
    struct admin_ask x;
    store_now(f, &t, "k", "v");
    verify_begin(f, &x);
    loader_fail(f, "no route");
    assert_true(x.had_message);
    assert_admin_done(&x, STATUS_DATABASE_DOWN);
}

TEST(rows_that_arrive_after_the_request_ended_are_ignored)
{
    for (int leadership = 0; leadership < 2; leadership++) {
        struct fixture f;
        struct table t = {0};
        struct admin_ask x;
        fixture_init(&f, 0, false, true);
        store_now(&f, &t, "k", "v");
        verify_begin(&f, &x);
        assert_true(verify_is_loading(&x, &f));
        if (leadership) {
            fixture_depose(&f);
        } else {
            fixture_pass(&f, 10000);
        }
        assert_admin_done(&x, leadership ? STATUS_NOT_LEADER : STATUS_TIMEOUT);
        if (leadership) {
            fixture_elect(&f, 2, t.last_batch);
        }
        t.n = 0;
        table_answer_newest(&f, &t);
        group_loader_events.load_failed(
            f.group, f.load_token, &(struct flush_error){.class = FLUSH_ERROR_OUTAGE});
        fixture_deinit(&f);
    }
}

/* Another leader may have written the row since, so the result needs the lease. */
TEST(without_a_lease_the_result_waits_for_a_barrier)
{
    for (int deposed = 0; deposed < 2; deposed++) {
        struct fixture f;
        struct table t = {0};
        struct admin_ask x;
        fixture_init(&f, 0, false, true);
        store_now(&f, &t, "k", "v");
        verify_begin(&f, &x);
        f.lease = false;
        row_find(&t, bytes_from_text("k"))->version++;
        table_answer_newest(&f, &t);
        assert_false(x.done);
        assert_int_equal(f.barriers, 1);
        if (deposed) {
            fixture_depose(&f);
            assert_admin_done(&x, STATUS_NOT_LEADER);
        } else {
            group_on_barrier(f.group, f.barrier_token);
            fixture_turn(&f);
            assert_int_equal(verify_reported(&x, "k"), DIFFERENCE_CHANGED);
            assert_admin_done(&x, STATUS_OK);
        }
        fixture_deinit(&f);
    }
}

GROUP_TEST(the_number_of_concurrent_comparisons_is_limited)
{
    struct table t = {0};
    struct admin_ask x[ADMIN_VERIFY_MAX + 1];
    store_now(f, &t, "k", "v");
    for (int i = 0; i <= ADMIN_VERIFY_MAX; i++) {
        verify_begin(f, &x[i]);
    }
    assert_admin_done(&x[ADMIN_VERIFY_MAX], STATUS_UNAVAILABLE);
    for (int i = ADMIN_VERIFY_MAX - 1; i >= 0; i--) { /* in any order */
        table_answer(f, &t, x[i].a.token, &f->load_asked, 0);
        assert_int_equal(x[i].a.compared, 1);
        assert_admin_done(&x[i], STATUS_OK);
    }
    verify_begin(f, &x[0]);
    table_answer_newest(f, &t);
    assert_admin_done(&x[0], STATUS_OK);
}
