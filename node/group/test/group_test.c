/* Tests how requests are evaluated, packed into log entries, answered and rejected. */
#include "node/group/test/group_fixture.h"

GROUP_TEST(a_set_is_answered_when_its_entry_applies)
{
    struct ask a;
    ask_set(f, &a, "k", "v", 1);
    fixture_turn(f);
    fixture_pass(f, 50);
    assert_false(a.done);
    fixture_commit(f, UINT32_MAX);
    assert_done(&a, STATUS_OK);
    assert_int_equal(a.r.index, f->last_index);
    assert_int_equal(a.result.version, f->last_index << 16);
}

GROUP_TEST(sets_are_collected_while_an_entry_is_in_flight)
{
    struct ask a[6];
    unsigned before = f->proposals;
    for (int i = 0; i < 3; i++) {
        ask_set(f, &a[i], "k", "v", 1);
    }
    fixture_turn(f);
    assert_int_equal(f->proposals, before + 1);
    for (int i = 3; i < 6; i++) {
        ask_set(f, &a[i], "k", "v", 1);
        fixture_turn(f);
    }
    assert_int_equal(f->proposals, before + 1); /* one is in flight */
    fixture_commit(f, 1);
    assert_int_equal(f->proposals, before + 2);
    fixture_commit(f, UINT32_MAX);
    for (int i = 0; i < 6; i++) {
        assert_done(&a[i], STATUS_OK);
    }
    /* versions rise with the position in the entry */
    assert_int_equal(a[1].result.version, a[0].result.version + 1);
    assert_int_equal(a[2].result.version, a[0].result.version + 2);
    assert_true(a[3].result.version > a[2].result.version);
}

GROUP_TEST(a_limited_number_of_full_entries_is_in_flight)
{
    static struct ask a[40];
    static char big[16 * 1024 + 1];
    memset(big, 'x', sizeof big - 1);
    unsigned before = f->proposals;
    for (int i = 0; i < 40; i++) {
        ask_set(f, &a[i], "k", big, 1);
    }
    fixture_turn(f);
    assert_int_equal(f->proposals - before, 8); /* the maximum in flight; the rest waits */
    assert_false(a[39].done);
    while (fixture_commit(f, UINT32_MAX) > 0) {
    }
    assert_in_range(f->proposals - before, 10, 14); /* 640 KiB in entries of at most 64 KiB */
    for (int i = 0; i < 40; i++) {
        assert_done(&a[i], STATUS_OK);
    }
}

GROUP_TEST(a_get_waits_for_an_unapplied_write_of_its_own_connection_only)
{
    struct ask set, own, other;
    set_now(f, "k", "old");
    ask_set(f, &set, "k", "new", 1);
    fixture_turn(f);
    ask_get(f, &own, "k", 1);
    ask_get(f, &other, "k", 2);
    fixture_turn(f);
    assert_false(own.done);
    assert_got(&other, "old");
    fixture_commit(f, 1);
    assert_got(&own, "new");
}

GROUP_TEST(a_get_without_a_lease_needs_a_later_barrier)
{
    struct ask first, second;
    set_now(f, "k", "v");
    f->lease = false;
    ask_get(f, &first, "k", 1);
    fixture_turn(f);
    assert_int_equal(f->barriers, 1);
    assert_false(first.done);
    uint64_t token = f->barrier_token;
    ask_get(f, &second, "k", 1); /* the barrier under way was proposed too early */
    fixture_turn(f);
    assert_int_equal(f->barriers, 1);
    group_on_barrier(f->group, token);
    fixture_turn(f);
    assert_got(&first, "v");
    assert_false(second.done);
    assert_int_equal(f->barriers, 2);
    group_on_barrier(f->group, f->barrier_token);
    fixture_turn(f);
    assert_got(&second, "v");
}

GROUP_TEST(reads_under_the_lease_write_nothing)
{
    set_now(f, "k", "v");
    uint64_t index = f->last_index;
    for (int i = 0; i < 100; i++) {
        struct ask a;
        ask_get(f, &a, "k", 1);
        fixture_turn(f);
        assert_got(&a, "v");
    }
    assert_int_equal(f->last_index, index);
}

GROUP_TEST(many_readers_of_one_missing_key_share_one_load)
{
    static struct ask a[1000];
    for (int i = 0; i < 1000; i++) {
        ask_get(f, &a[i], "k", (uint64_t)i);
        if (i % 100 == 0) {
            fixture_turn(f);
        }
    }
    fixture_turn(f);
    assert_int_equal(f->loads, 1);
    assert_int_equal(f->load_keys, 1);
    loader_answer(f, "k", "row", 0);
    for (int i = 0; i < 1000; i++) {
        assert_got(&a[i], "row");
    }
    struct ask again;
    ask_get(f, &again, "k", 1);
    fixture_turn(f);
    assert_got(&again, "row");
    assert_int_equal(f->loads, 1);
}

GROUP_TEST(misses_of_one_turn_are_one_select)
{
    static struct ask a[500];
    static char keys[500][16];
    for (int i = 0; i < 500; i++) {
        snprintf(keys[i], sizeof keys[i], "k%d", i);
        ask_exists(f, &a[i], keys[i], 1);
    }
    fixture_turn(f);
    assert_int_equal(f->loads, 1);
    assert_int_equal(f->load_keys, 500);
    loader_answer(f, NULL, NULL, 0);
    for (int i = 0; i < 500; i++) {
        assert_got(&a[i], NULL);
    }
    struct ask again; /* absences are remembered */
    ask_exists(f, &again, "k7", 1);
    fixture_turn(f);
    assert_got(&again, NULL);
    assert_int_equal(f->loads, 1);
}

GROUP_TEST(misses_gather_until_the_previous_load_is_answered)
{
    struct ask a, b, c;
    ask_get(f, &a, "a", 1);
    fixture_turn(f);
    assert_int_equal(f->loads, 1);
    ask_get(f, &b, "b", 2);
    fixture_turn(f);
    ask_get(f, &c, "c", 3);
    fixture_turn(f);
    assert_int_equal(f->loads, 1);
    loader_answer(f, "a", "row", 0);
    assert_int_equal(f->loads, 2);
    assert_int_equal(f->load_keys, 2);
    loader_answer(f, "b", "row", 0);
    assert_got(&a, "row");
    assert_got(&b, "row");
    assert_got(&c, NULL);
}

GROUP_TEST(a_load_without_an_answer_delays_other_misses_only_once_and_briefly)
{
    struct ask stuck, b, c;
    ask_get(f, &stuck, "stuck", 1);
    fixture_turn(f);
    uint64_t stuck_token = f->load_token;
    ask_get(f, &b, "b", 2);
    assert_int_equal(group_turn(f->group, f->now_ms, f->now_ms), f->now_ms + 2);
    fixture_pass(f, 2);
    assert_int_equal(f->loads, 2);
    loader_answer(f, "b", "row", 0);
    ask_get(f, &c, "c", 2);
    fixture_turn(f);
    assert_int_equal(f->loads, 3);
    loader_answer(f, "c", "row", 0);
    f->load_token = stuck_token;
    loader_answer(f, "stuck", "row", 0);
    assert_got(&stuck, "row");
    assert_got(&b, "row");
    assert_got(&c, "row");
}

GROUP_TEST(a_row_loaded_before_a_write_never_replaces_it)
{
    struct ask get, set;
    ask_get(f, &get, "k", 1);
    fixture_turn(f);
    ask_set(f, &set, "k", "new", 2);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    loader_answer(f, "k", "old", 0);
    assert_got(&get, "new");
}

GROUP_TEST(a_failed_load_is_reported_and_the_next_read_retries)
{
    struct ask a, b;
    ask_get(f, &a, "k", 1);
    fixture_turn(f);
    loader_fail(f, "connection refused");
    assert_done(&a, STATUS_DATABASE_DOWN);
    ask_get(f, &b, "k", 1);
    fixture_turn(f);
    assert_int_equal(f->loads, 2);
    loader_answer(f, "k", "row", 0);
    assert_got(&b, "row");
}

GROUP_TEST(the_number_of_keys_being_loaded_is_limited)
{
    enum { EACH = 16384, REQUESTS = 7 };
    static struct ask a[REQUESTS];
    static char names[REQUESTS][EACH][8];
    static struct bytes keys[REQUESTS][EACH];
    static struct operation_result results[REQUESTS][EACH];
    for (int i = 0; i < REQUESTS; i++) {
        for (int k = 0; k < EACH; k++) {
            snprintf(names[i][k], sizeof names[i][k], "%d", i * EACH + k);
            keys[i][k] = bytes_from_text(names[i][k]);
        }
        ask_get(f, &a[i], "", 1);
        a[i].r.n = EACH; /* evaluated in the next turn only */
        a[i].r.keys = keys[i];
        a[i].r.results = results[i];
        fixture_turn(f);
        fixture_pass(f, 2000); /* the first requests time out; the database has not answered */
    }
    assert_done(&a[0], STATUS_TIMEOUT);
    assert_false(a[REQUESTS - 2].done);
    assert_done(&a[REQUESTS - 1], STATUS_UNAVAILABLE);
    assert_int_not_equal(a[REQUESTS - 1].r.retry_after_ms, 0);
    fixture_depose(f); /* ends the requests that still wait */
}

GROUP_TEST(del_reports_whether_the_key_existed)
{
    struct ask a, b, c;
    set_now(f, "k", "v");
    ask_del(f, &a, "k", 1);
    ask_del(f, &b, "k", 2); /* sees the first one in the overlay: writes nothing, waits for it */
    fixture_turn(f);
    assert_false(b.done);
    fixture_commit(f, UINT32_MAX);
    fixture_turn(f);
    assert_done(&a, STATUS_OK);
    assert_true(a.result.found);
    assert_int_not_equal(a.r.index, 0);
    assert_done(&b, STATUS_OK);
    assert_false(b.result.found);
    assert_int_equal(b.r.index, 0);
    ask_del(f, &c, "elsewhere", 1); /* must load the key */
    fixture_turn(f);
    assert_int_equal(f->loads, 1);
    loader_answer(f, "elsewhere", "row", 0);
    fixture_commit(f, UINT32_MAX);
    assert_done(&c, STATUS_OK);
    assert_true(c.result.found);
}

GROUP_TEST(when_leadership_ends_writes_are_unknown_and_reads_redirected)
{
    struct ask set, open, get, load, late;
    ask_set(f, &set, "k", "v", 1);
    fixture_turn(f);
    ask_set(f, &open, "l", "v", 1); /* in the open entry, which is never proposed */
    fixture_turn(f);
    ask_get(f, &get, "k", 1);
    ask_get(f, &load, "other", 1);
    fixture_turn(f);
    group_on_leader_ended(f->group);
    assert_done(&set, STATUS_UNKNOWN);
    assert_done(&open, STATUS_NOT_LEADER);
    assert_done(&get, STATUS_NOT_LEADER);
    assert_done(&load, STATUS_NOT_LEADER);
    ask_set(f, &late, "k", "v2", 1);
    fixture_turn(f);
    assert_done(&late, STATUS_NOT_LEADER);
    loader_answer(f, "other", "row", 0); /* too late: must not be kept */
    assert_null(state_find(group_state(f->group), bytes_from_text("other")));
    /* The write commits after all, under the next leader: it applies, and the request is not answered
     * twice. */
    fixture_commit(f, UINT32_MAX);
    assert_non_null(state_find(group_state(f->group), bytes_from_text("k")));
}

GROUP_TEST(writes_of_a_rejected_entry_are_not_executed)
{
    struct ask a, b;
    f->propose_status = STATUS_NO_SPACE;
    ask_set(f, &a, "k", "v", 1);
    ask_set(f, &b, "l", "v", 1);
    fixture_turn(f);
    assert_done(&a, STATUS_NO_SPACE);
    assert_done(&b, STATUS_NO_SPACE);
    f->propose_status = STATUS_OK;
    set_now(f, "k", "v2");
}

GROUP_TEST(a_del_that_saw_a_rejected_write_is_evaluated_again)
{
    struct ask first, set, fill, second;
    static char big[64 * 1024 - 55]; /* after the next write, the entry has no space for one more */
    set_now(f, "k", "v");
    ask_del(f, &first, "k", 1);
    fixture_turn(f);
    memset(big, 'x', sizeof big - 1);
    ask_set(f, &fill, "l", big, 1); /* collected behind the entry in flight */
    ask_set(f, &set, "k", "w", 1);
    fixture_turn(f);
    assert_false(set.done);
    f->propose_status = STATUS_NO_SPACE;
    ask_del(f, &second, "k", 1); /* finds the key, but making room for its write removes it */
    fixture_turn(f);
    assert_done(&set, STATUS_NO_SPACE);
    f->propose_status = STATUS_OK;
    fixture_commit(f, UINT32_MAX);
    fixture_turn(f);
    assert_done(&first, STATUS_OK);
    assert_done(&second, STATUS_OK);
    assert_false(second.result.found);
    assert_int_equal(second.r.index, 0);
}

GROUP_TEST(a_write_that_lost_to_a_rejected_write_does_not_run_behind_its_pipeline)
{
    struct ask first, second, get;
    struct operation_result results[2] = {0};
    const struct operation both[2] = {
        {.kind = OPERATION_DEL, .key = bytes_from_text("k"), .condition = CONDITION_PRESENT},
        {.kind = OPERATION_DEL, .key = bytes_from_text("l")}};
    set_now(f, "k", "v");
    set_now(f, "l", "v");
    f->propose_status = STATUS_NO_SPACE;
    ask_del(f, &first, "k", 1);
    ask_del(f, &second, "k", 2);
    second.r.n = 2;
    second.r.update.operations = both;
    second.r.results = results;
    ask_get(f, &get, "l", 2);
    fixture_turn(f);
    assert_got(&get, "v");
    f->propose_status = STATUS_OK;
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_done(&second, STATUS_NO_SPACE);
}

GROUP_TEST(a_del_that_exceeds_an_entry_is_rejected)
{
    enum { KEYS = 1100 };
    struct ask a = {0};
    static char names[KEYS][1001];
    static struct bytes keys[KEYS];
    static struct operation operations[KEYS];
    static struct operation_result results[KEYS];
    struct state *s = (struct state *)(uintptr_t)group_state(f->group);
    for (int i = 0; i < KEYS; i++) {
        snprintf(names[i], sizeof names[i], "%01000d", i);
        keys[i] = bytes_from_text(names[i]);
        operations[i] = (struct operation){.kind = OPERATION_DEL, .key = keys[i]};
        state_put_clean(s, keys[i], VALUE_STRING, value_create(bytes_from_text("v")), 1, 0);
    }
    ask_del(f, &a, "", 1);
    a.r.n = KEYS; /* evaluated in the next turn only */
    a.r.update.operations = operations;
    a.r.results = results;
    unsigned before = f->proposals;
    fixture_turn(f);
    assert_done(&a, STATUS_TOO_BIG);
    assert_int_equal(f->proposals, before);
}

GROUP_TEST(over_the_dirty_limit_writes_are_rejected_with_a_retry_time)
{
    static char big[100 * 1024 + 1];
    char key[16];
    memset(big, 'x', sizeof big - 1);
    for (int i = 0; i < 10; i++) {
        snprintf(key, sizeof key, "k%d", i);
        set_now(f, key, big);
    }
    struct ask a, get;
    ask_set(f, &a, "one more", big, 1);
    ask_get(f, &get, "k1", 1);
    fixture_turn(f);
    assert_done(&a, STATUS_OVERLOADED);
    assert_int_not_equal(a.r.retry_after_ms, 0);
    assert_got(&get, big);
}

GROUP_TEST(a_deadline_leaves_a_write_unknown_and_a_read_timed_out)
{
    struct ask set, get;
    ask_set(f, &set, "k", "v", 1);
    ask_get(f, &get, "miss", 1);
    fixture_turn(f);
    fixture_pass(f, 9999);
    assert_false(set.done || get.done);
    fixture_pass(f, 30);
    assert_done(&set, STATUS_UNKNOWN);
    assert_done(&get, STATUS_TIMEOUT);
    fixture_commit(f, UINT32_MAX); /* applies late, answers no request */
}

TEST(a_follower_applies_what_the_leader_applies)
{
    struct fixture leader, follower;
    fixture_init(&leader, 0, false, true);
    fixture_init(&follower, 0, false, false);
    group_on_leader_ended(follower.group);
    /* Apply every entry on the follower before the leader applies it. */
    struct ask a[20];
    static char keys[20][8];
    for (int i = 0; i < 20; i++) {
        snprintf(keys[i], sizeof keys[i], "k%d", i % 7);
        ask_set(&leader, &a[i], keys[i], keys[(i * 3) % 20], 1);
        fixture_turn(&leader);
        list_for_each (it, next, &leader.log) {
            const struct logged *l = list_entry(it, struct logged, link);
            if (l->index > group_state(follower.group)->applied_index) {
                group_on_apply(follower.group, l->index, buf_bytes(&l->raw), 1);
            }
        }
        fixture_commit(&leader, 1);
    }
    struct list *only_writes = group_state(leader.group)->flush.queue.next;
    assert_non_null(only_writes);
    assert_int_equal(group_state(leader.group)->flush.queued, group_state(follower.group)->flush.queued);
    list_for_each (it, next, &((struct state *)(uintptr_t)group_state(leader.group))->flush.queue) {
        const struct state_entry *e = state_queue_entry(it);
        const struct state_entry *same = state_find(group_state(follower.group), state_entry_key(e));
        assert_non_null(same);
        assert_true(bytes_equal(value_bytes(state_entry_value(e)), value_bytes(state_entry_value(same))));
        assert_int_equal(e->version, same->version);
        assert_int_equal(state_entry_pin(e)->queued.first_dirty, state_entry_pin(same)->queued.first_dirty);
    }
    fixture_deinit(&follower);
    fixture_deinit(&leader);
}

GROUP_TEST(a_new_leader_waits_for_the_time_of_day_before_it_writes)
{
    struct ask set;
    const uint64_t wall_ms = f->now_ms + 3600000;
    ask_set(f, &set, "k", "v", 1);
    group_turn(f->group, f->now_ms, 0);
    group_turn(f->group, f->now_ms + 10, wall_ms);
    fixture_commit(f, UINT32_MAX);
    assert_done(&set, STATUS_OK);
    assert_int_equal(set.r.stamp_ms, wall_ms);
}

GROUP_TEST(a_leader_without_the_time_of_day_does_not_wait_for_good)
{
    struct ask set;
    ask_set(f, &set, "k", "v", 1);
    assert_true(group_turn(f->group, f->now_ms, 0) <= f->now_ms + 3000);
    group_turn(f->group, f->now_ms += 3000, 0);
    fixture_commit(f, UINT32_MAX);
    assert_done(&set, STATUS_OK);
}

GROUP_TEST(nor_does_a_leader_wait_that_has_known_the_time_of_day)
{
    struct ask set;
    const uint64_t wall_ms = f->now_ms + 3600000;
    group_advance_clock(f->group, f->now_ms, wall_ms);
    ask_set(f, &set, "k", "v", 1);
    group_turn(f->group, f->now_ms, 0);
    fixture_commit(f, UINT32_MAX);
    assert_done(&set, STATUS_OK);
    assert_int_equal(set.r.stamp_ms, wall_ms);
}

GROUP_TEST(stamps_that_are_ahead_of_the_clocks_are_reported)
{
    struct group_info info;
    set_now(f, "k", "v");
    group_info(f->group, f->now_ms, &info);
    assert_int_equal(info.clock_ahead_ms, 0);
    group_advance_clock(f->group, f->now_ms, group_state(f->group)->stamp_ms + 120000);
    group_info(f->group, f->now_ms, &info);
    assert_in_range(info.clock_ahead_ms, 119000, 121000);
}
