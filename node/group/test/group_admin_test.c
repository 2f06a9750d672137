/* Tests queries of operators: the state of keys and the quarantine. Also that only a leader answers admin
 * requests, and in time. */
#include "node/group/test/group_admin_test_help.h"

/* ---- The state of a key ---- */

GROUP_TEST(key_status_follows_a_key_through_its_life)
{
    struct ask w;
    retain(f, 60000, 1 << 20);
    assert_false(key_status_of(f, "k").in_memory);
    ask_set(f, &w, "k", "value", 1);
    fixture_turn(f);
    assert_false(key_status_of(f, "k").in_memory); /* in the log, but not applied */
    fixture_commit(f, UINT32_MAX);
    fixture_pass(f, 30);
    struct admin_key k = key_status_of(f, "k");
    assert_true(k.in_memory && k.present && k.queued && !k.evictable && !k.quarantined);
    assert_int_equal(k.version, w.result.version);
    assert_int_equal(k.length, 5);
    assert_int_equal(k.dirty_index, w.r.index);
    assert_int_equal(k.dirty_ms, 30);
    assert_int_equal(k.in_flight, 0);
    fixture_pass(f, 70);
    fixture_commit(f, UINT32_MAX); /* FlushBegin */
    k = key_status_of(f, "k");
    assert_int_equal(k.in_flight, f->sent[0].id);
    assert_false(k.queued);
    assert_int_equal(k.dirty_index, w.r.index);
    set_now(f, "k", "other");
    k = key_status_of(f, "k");
    assert_int_equal(k.in_flight, f->sent[0].id);
    assert_true(k.queued);
    assert_int_equal(k.dirty_index, w.r.index); /* the oldest */
    db_committed(f, f->sent[0].id);
    fixture_commit(f, UINT32_MAX);
    k = key_status_of(f, "k");
    assert_int_equal(k.in_flight, 0);
    assert_int_equal(k.flushed_in, f->sent[0].id);
    assert_true(k.queued && k.dirty_index > w.r.index);
    flush_now(f);
    k = key_status_of(f, "k");
    assert_true(k.present && !k.queued && k.dirty_index == 0 && k.dirty_ms == 0);
    assert_int_equal(k.flushed_in, f->sent[1].id);
    assert_false(k.evictable); /* retained */
}

GROUP_TEST(key_status_distinguishes_absent_deleted_expired_and_unknown)
{
    struct ask a;
    ask_get(f, &a, "absent", 1);
    fixture_turn(f);
    loader_answer(f, NULL, NULL, 0);
    assert_got(&a, NULL);
    struct admin_key k = key_status_of(f, "absent");
    assert_true(k.in_memory && !k.present && k.evictable);
    assert_int_equal(k.version, 0);
    set_now(f, "gone", "v");
    ask_del(f, &a, "gone", 1);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    k = key_status_of(f, "gone");
    assert_true(k.in_memory && !k.present && k.queued && !k.evictable);
    assert_int_equal(k.version, a.result.version);
    ask_get(f, &a, "old", 1);
    fixture_turn(f);
    loader_answer_expiring(f, "old", "v", f->now_ms + 10, 0);
    assert_got(&a, "v");
    k = key_status_of(f, "old");
    assert_true(k.present && k.evictable);
    assert_int_equal(k.expires_at_ms, f->now_ms + 10);
    f->now_ms += 10;
    k = key_status_of(f, "old"); /* expired; its delete has not applied */
    assert_true(k.in_memory && !k.present);
}

GROUP_TEST(key_status_explains_a_quarantined_key)
{
    quarantine_now(f, "bad", "v");
    f->now_ms += 100;
    struct admin_key k = key_status_of(f, "bad");
    assert_true(k.quarantined && k.present && !k.queued && !k.evictable);
    assert_string_equal(k.sqlstate, "23514");
    assert_int_equal(k.refused_version, k.version);
    assert_int_equal(k.attempts, 1);
    assert_int_equal(k.refused_ms, 100);
    assert_true(k.since_ms >= 100 && k.dirty_ms == k.since_ms && k.dirty_index != 0);
    assert_int_equal(k.retry_in_ms, 900);
}

GROUP_TEST(key_status_that_exceeds_a_message_is_rejected)
{
    struct admin_ask x;
    quarantine_now(f, "bad", "v");
    enum { N = 40000 }; /* more than the client port would accept */
    struct bytes *keys = calloc(N, sizeof *keys);
    assert_non_null(keys);
    for (int i = 0; i < N; i++) {
        keys[i] = bytes_from_text("bad");
    }
    ask_key_status(f, &x, keys, N);
    fixture_turn(f);
    assert_admin_done(&x, STATUS_TOO_BIG);
    free(keys);
}

/* ---- The quarantine ---- */

GROUP_TEST(the_list_shows_the_quarantine_oldest_first)
{
    struct admin_ask x;
    char key[16];
    for (int i = 0; i < 5; i++) {
        snprintf(key, sizeof key, "q%d", i);
        quarantine_now(f, key, "value");
    }
    ask_quarantine(f, &x, ADMIN_QUARANTINE_LIST, NULL, 0);
    x.a.skip = 1;
    x.a.count = 3;
    fixture_turn(f);
    assert_true(x.done);
    assert_int_equal(x.a.total, 5);
    assert_int_equal(x.a.n_results, 3);
    for (int i = 0; i < 3; i++) {
        snprintf(key, sizeof key, "q%d", i + 1);
        assert_true(bytes_equal(x.a.results[i].key, bytes_from_text(key)));
        assert_true(x.a.results[i].quarantined);
        assert_string_equal(x.a.results[i].message, "it does not fit");
        assert_null(x.a.results[i].value);
        assert_int_equal(x.a.results[i].length, 5);
    }
    assert_admin_done(&x, STATUS_OK);
    struct bytes keys[] = {bytes_from_text("q4"), bytes_from_text("healthy"), bytes_from_text("q0")};
    ask_quarantine(f, &x, ADMIN_QUARANTINE_LIST, keys, 3);
    fixture_turn(f);
    assert_int_equal(x.a.n_results, 2);
    assert_true(bytes_equal(x.a.results[0].key, keys[0]));
    assert_true(bytes_equal(x.a.results[1].key, keys[2]));
    assert_admin_done(&x, STATUS_OK);
}

GROUP_TEST(a_list_ends_at_the_message_limit_and_keeps_its_values)
{
    struct admin_ask x;
    char key[16];
    char *big = malloc(LIMIT_VALUE_BYTES + 1);
    assert_non_null(big);
    memset(big, 'x', LIMIT_VALUE_BYTES);
    big[LIMIT_VALUE_BYTES] = '\0';
    for (int i = 0; i < 5; i++) {
        snprintf(key, sizeof key, "q%d", i);
        quarantine_now(f, key, big);
    }
    ask_quarantine(f, &x, ADMIN_QUARANTINE_LIST, NULL, 0);
    x.a.values = true;
    fixture_turn(f);
    assert_int_equal(x.a.total, 5);
    assert_int_equal(x.a.n_results, 3); /* a frame is 4 MiB */
    struct admin_ask drop;
    struct bytes q0 = bytes_from_text("q0");
    ask_quarantine(f, &drop, ADMIN_QUARANTINE_DROP, &q0, 1);
    fixture_turn(f);
    fixture_commit(f, 1);
    assert_admin_done(&drop, STATUS_OK);
    assert_int_equal(x.a.results[0].value->len, LIMIT_VALUE_BYTES);
    assert_int_equal(x.a.results[0].value->data[0], 'x');
    assert_admin_done(&x, STATUS_OK);
    free(big);
}

GROUP_TEST(retry_makes_the_given_keys_or_all_due_at_once)
{
    struct admin_ask x;
    quarantine_now(f, "a", "v");
    quarantine_now(f, "b", "v");
    uint64_t last = f->last_index;
    fixture_turn(f);
    assert_int_equal(f->last_index, last); /* not due by itself yet */
    struct bytes keys[] = {bytes_from_text("a"), bytes_from_text("healthy")};
    ask_quarantine(f, &x, ADMIN_QUARANTINE_RETRY, keys, 2);
    fixture_turn(f);
    assert_int_equal(x.a.total, 1);
    assert_admin_done(&x, STATUS_OK);
    assert_int_equal(f->last_index, last + 1);
    fixture_commit(f, 1);
    assert_int_not_equal(key_status_of(f, "a").in_flight, 0);
    assert_int_equal(key_status_of(f, "b").in_flight, 0);
    ask_quarantine(f, &x, ADMIN_QUARANTINE_RETRY, NULL, 0);
    fixture_turn(f);
    assert_int_equal(x.a.total, 2);
    assert_admin_done(&x, STATUS_OK);
    assert_int_equal(key_status_of(f, "b").retry_in_ms, 0);
}

/* ---- Lease, deadline, leadership ---- */

TEST(without_a_lease_an_answer_waits_for_a_barrier)
{
    static const enum group_admin_kind kinds[] = {
        ADMIN_KEY_STATUS, ADMIN_QUARANTINE_LIST, ADMIN_QUARANTINE_RETRY, ADMIN_CONTROL, ADMIN_VERIFY};
    for (unsigned i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        struct fixture f;
        struct admin_ask x;
        fixture_init(&f, 0, false, true);
        f.lease = false;
        ask_admin_init(&x, kinds[i]);
        ask_admin(&f, &x);
        fixture_turn(&f);
        assert_false(x.done);
        assert_int_equal(f.barriers, 1);
        group_on_barrier(f.group, f.barrier_token);
        fixture_turn(&f);
        if (kinds[i] == ADMIN_VERIFY) { /* the barrier must be proposed after the query */
            assert_false(x.done);
            group_on_barrier(f.group, f.barrier_token);
            fixture_turn(&f);
        }
        assert_admin_done(&x, STATUS_OK);
        ask_admin(&f, &x);
        fixture_turn(&f);
        fixture_depose(&f);
        assert_admin_done(&x, STATUS_NOT_LEADER);
        fixture_deinit(&f);
    }
}

GROUP_TEST(a_follower_rejects_admin_requests)
{
    struct admin_ask x;
    fixture_depose(f);
    ask_admin_init(&x, ADMIN_CONTROL);
    x.a.reset = true;
    ask_admin(f, &x);
    fixture_turn(f);
    assert_admin_done(&x, STATUS_NOT_LEADER);
}

GROUP_TEST(a_deadline_distinguishes_unknown_from_not_done)
{
    struct admin_ask logged, blocked, unproved;
    ask_pause(f, &logged, true);
    fixture_turn(f);
    ask_pause(f, &blocked, false);
    fixture_turn(f);
    f->lease = false;
    ask_admin_init(&unproved, ADMIN_KEY_STATUS);
    ask_admin(f, &unproved);
    fixture_turn(f);
    fixture_pass(f, 10000);
    assert_admin_done(&logged, STATUS_UNKNOWN);
    assert_admin_done(&blocked, STATUS_TIMEOUT);
    assert_admin_done(&unproved, STATUS_TIMEOUT);
    f->lease = true;
    fixture_commit(f, UINT32_MAX);
    assert_true(group_state(f->group)->control.paused);
}
