/* Tests expiry: who sees expired keys, when their delete is proposed, and what reaches the database. */
#include "node/group/test/group_fixture.h"

static struct operation set_for(const char *key, uint64_t ms)
{
    return (struct operation){.kind = OPERATION_SET,
        .key = bytes_from_text(key),
        .value = bytes_from_text("v"),
        .expires = true,
        .expire_relative = true,
        .expire_ms = ms};
}

static void set_for_now(struct fixture *f, const char *key, uint64_t ms)
{
    struct ask a;
    struct operation set = set_for(key, ms);
    ask_update(f, &a, &set, 99);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_done(&a, STATUS_OK);
}

GROUP_TEST(an_expired_key_disappears_for_readers_and_from_memory)
{
    struct ask before, inspect, after, again;
    set_for_now(f, "k", 5000);
    f->now_ms += 4000;
    ask_get(f, &before, "k", 1);
    ask_exists(f, &inspect, "k", 1);
    fixture_turn(f);
    assert_got(&before, "v");
    assert_int_equal(inspect.result.expires_at_ms - inspect.r.stamp_ms, 1000);
    f->now_ms += 1000;
    ask_get(f, &after, "k", 2);
    fixture_turn(f);
    assert_false(after.done); /* its delete commits first, so no later leader shows the key as alive */
    fixture_commit(f, UINT32_MAX);
    fixture_turn(f);
    assert_got(&after, NULL);
    ask_get(f, &again, "k", 3);
    fixture_turn(f);
    assert_got(&again, NULL);
}

GROUP_TEST(expired_keys_are_deleted_together_without_a_request)
{
    char key[16];
    for (int i = 0; i < 50; i++) {
        snprintf(key, sizeof key, "k%d", i);
        set_for_now(f, key, i < 40 ? 1000 : 100000);
    }
    unsigned before = f->proposals;
    fixture_pass(f, 2000);
    assert_true(f->proposals > before);
    fixture_commit(f, UINT32_MAX);
    for (int i = 0; i < 50; i++) {
        snprintf(key, sizeof key, "k%d", i);
        const struct state_entry *e = state_find(group_state(f->group), bytes_from_text(key));
        assert_int_equal(state_entry_present(e), i >= 40);
    }
    struct group_info info;
    group_info(f->group, f->now_ms, &info);
    assert_int_equal(info.expired, 40);
    assert_int_equal(info.expiring, 10);
}

GROUP_TEST(a_dirty_key_that_expires_does_not_reach_the_database)
{
    set_for_now(f, "k", 20);
    fixture_pass(f, 40); /* below the flush age */
    fixture_commit(f, UINT32_MAX);
    fixture_pass(f, 200);
    fixture_commit(f, UINT32_MAX);
    assert_int_equal(f->sent_n, 1);
    assert_int_equal(f->sent[0].upserts, 0);
    assert_int_equal(f->sent[0].deletes, 1);
}

GROUP_TEST(an_increment_of_an_expired_key_starts_at_zero)
{
    struct ask first, incr;
    struct operation set = set_for("n", 1000);
    set.value = bytes_from_text("41");
    ask_update(f, &first, &set, 1);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    f->now_ms += 1000;
    ask_incr(f, &incr, "n", 1, 1);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_done(&incr, STATUS_OK);
    assert_int_equal(incr.result.number, 1);
    const struct state_entry *e = state_find(group_state(f->group), bytes_from_text("n"));
    assert_int_equal(state_entry_expires_at_ms(e), 0);
}

GROUP_TEST(an_expired_row_is_a_miss_and_is_deleted)
{
    struct ask get;
    ask_get(f, &get, "k", 1);
    fixture_turn(f);
    loader_answer_expiring(f, "k", "old", f->now_ms - 1000, 0);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    fixture_pass(f, 20);
    fixture_commit(f, UINT32_MAX);
    assert_got(&get, NULL);
    fixture_pass(f, 200);
    fixture_commit(f, UINT32_MAX);
    assert_int_equal(f->sent_n, 1);
    assert_int_equal(f->sent[0].deletes, 1);
}

GROUP_TEST(a_follower_uses_committed_stamps_and_deletes_nothing)
{
    struct ask a, b;
    set_for_now(f, "k", 1000);
    group_on_leader_ended(f->group);
    unsigned before = f->proposals;
    fixture_pass(f, 5000);
    ask_stale(f, &a, "k");
    fixture_turn(f);
    assert_got(&a, "v"); /* no committed stamp proves that it has expired */
    assert_int_equal(f->proposals, before);
    group_on_leader_ready(f->group, 2, f->now_ms);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    ask_stale(f, &b, "k");
    fixture_turn(f);
    assert_got(&b, NULL);
}

GROUP_TEST(over_the_dirty_limit_expired_keys_are_hidden_but_not_deleted)
{
    static char big[100 * 1024 + 1];
    char key[16];
    struct ask get;
    state_put_clean((struct state *)(uintptr_t)group_state(f->group), bytes_from_text("k"), VALUE_STRING,
        value_create(bytes_from_text("v")), 1, f->now_ms + 60000);
    memset(big, 'x', sizeof big - 1);
    for (int i = 0; i < 10; i++) {
        snprintf(key, sizeof key, "k%d", i);
        set_now(f, key, big);
    }
    struct ask fill;
    static char rest[24556]; /* up to the last byte of the limit */
    memset(rest, 'y', sizeof rest - 1);
    ask_set(f, &fill, "f", rest, 1);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_done(&fill, STATUS_OK);
    f->now_ms += 61000;
    unsigned before = f->proposals;
    fixture_turn(f);
    struct group_info info;
    group_info(f->group, f->now_ms, &info);
    assert_int_equal(info.expired, 0);
    ask_get(f, &get, "k", 1);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    fixture_turn(f);
    assert_got(&get, NULL);
    group_info(f->group, f->now_ms, &info);
    assert_int_equal(info.expired, 1); /* a read must get the correct answer */
    assert_true(f->proposals > before);
}
