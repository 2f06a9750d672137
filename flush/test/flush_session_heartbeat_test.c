/* A session's fence heartbeats, quarantine copies, and published freshness. */
#include "flush/test/flush_session_test_help.h"
#include "proto/test/test.h"

/* ---- Heartbeats ---- */

TEST(heartbeats_are_periodic_and_copy_a_changed_quarantine)
{
    struct session_fixture f;
    session_fixture_active(&f);
    assert_int_equal(f.wake_ms, START_MS + 700);
    session_pass(&f, 699);
    assert_calls(&f, "");
    session_pass(&f, 1);
    assert_calls(&f, "heartbeat at 0");
    session_pass(&f, 5000);
    assert_calls(&f, ""); /* one at a time */
    on_heartbeat(&f);
    assert_calls(&f, "heartbeat at 0");
    on_heartbeat(&f);
    f.view.quarantine_changes++;
    session_turn(&f);
    assert_calls(&f, "heartbeat at 0 with copy"); /* the last copy was long ago */
    on_heartbeat(&f);
    session_pass(&f, 100);
    f.view.quarantine_changes++;
    session_turn(&f);
    assert_calls(&f, "");
    assert_true(f.wake_ms <= f.now_ms + 400);
    session_pass(&f, 399);
    assert_calls(&f, "");
    session_pass(&f, 1);
    assert_calls(&f, "heartbeat at 0 with copy"); /* twice a second at most */
    on_heartbeat(&f);
    assert_calls(&f, "");
    f.view.rows_due = 5;
    session_pass(&f, 700);
    assert_proposed(&f, "BEGIN 5");
    assert_calls(&f, ""); /* the batch comes first: a heartbeat names the last one that was sent */
    apply_begin(&f, 8, 5);
    assert_calls(&f, "send 8<-0 of 5; heartbeat at 8");
    session_fixture_deinit(&f);
}

TEST(the_quarantine_is_copied_again_after_a_reconnect)
{
    struct session_fixture f;
    session_fixture_active(&f);
    on_failed(&f, FLUSH_ERROR_OUTAGE, "", "gone");
    reconnect(&f, 0);
    assert_calls(&f, "heartbeat at 0 with copy"); /* it may be another server */
    session_fixture_deinit(&f);
}

/* ---- Freshness ---- */

TEST(a_clock_value_becomes_a_sample_with_the_next_valid_lease)
{
    struct session_fixture f;
    session_fixture_init(&f, 0);
    f.view.born = f.view.claimed = true;
    f.view.applied_index = 10;
    session_turn(&f);
    on_fence_acquired(&f, 0); /* clock 1000 */
    /* It is not known whether this node was the leader. */
    assert_int_equal(flush_session_fresh(&f.s, 100), 0);
    f.view.applied_index = 20;
    f.view.lease_valid = true;
    session_turn(&f);
    assert_int_equal(flush_session_fresh(&f.s, 19), 0);
    assert_int_equal(flush_session_fresh(&f.s, 20), 1000);
    on_heartbeat(&f); /* clock 1001, also at index 20 */
    assert_int_equal(flush_session_fresh(&f.s, 20), 1001);
    f.view.lease_valid = false;
    session_pass(&f, 700);
    on_heartbeat(&f); /* clock 1002, not checked yet */
    f.view.applied_index = 30;
    assert_int_equal(flush_session_fresh(&f.s, 30), 1001);
    session_pass(&f, 700);
    on_heartbeat(&f); /* clock 1003 replaces it */
    f.view.lease_valid = true;
    session_turn(&f);
    assert_int_equal(flush_session_fresh(&f.s, 29), 1001);
    assert_int_equal(flush_session_fresh(&f.s, 30), 1003);
    session_fixture_deinit(&f);
}

/* Take a sample at @index, and publish it as a batch up to @index would. */
static int64_t publish_at(struct session_fixture *f, uint64_t index)
{
    f->view.applied_index = index;
    session_pass(f, 700);
    on_heartbeat(f);
    return flush_session_fresh(&f->s, index);
}

static int64_t freshness_once_flushed(struct session_fixture *f, uint64_t index)
{
    f->view.flushed_index = index;
    session_turn(f);
    return f->s.published.holds_us;
}

TEST(the_reported_freshness_excludes_batches_in_flight)
{
    struct session_fixture f;
    session_fixture_active(&f);
    f.view.lease_valid = true;
    int64_t idle = publish_at(&f, 20);
    assert_int_equal(freshness_once_flushed(&f, 20), idle);
    int64_t first = publish_at(&f, 30);
    assert_int_equal(freshness_once_flushed(&f, 29), idle);
    int64_t second = publish_at(&f, 40);
    assert_int_equal(freshness_once_flushed(&f, 30), first);
    int64_t third = publish_at(&f, 50);
    assert_int_equal(freshness_once_flushed(&f, 50), third);
    assert_true(0 < idle && idle < first && first < second && second < third);
    session_fixture_deinit(&f);
}

TEST(a_server_clock_that_is_set_back_publishes_nothing_older)
{
    struct session_fixture f;
    session_fixture_active(&f);
    f.view.lease_valid = true;
    f.clock_us = 5000;
    for (uint64_t i = 1; i <= 3; i++) {
        f.view.applied_index = 10 * i;
        session_pass(&f, 700);
        on_heartbeat(&f);
        f.clock_us -= i == 1 ? 1000 : 0; /* 5000, 4001, 4002 */
    }
    assert_int_equal(flush_session_fresh(&f.s, 30), 5000);
    f.clock_us = 5001;
    f.view.applied_index = 40;
    session_pass(&f, 700);
    on_heartbeat(&f);
    assert_int_equal(flush_session_fresh(&f.s, 40), 5001);
    session_fixture_deinit(&f);
}

TEST(many_samples_are_thinned_out_and_stay_true)
{
    struct session_fixture f;
    session_fixture_active(&f);
    f.view.lease_valid = true;
    f.clock_us = 10000;
    for (uint64_t i = 1; i <= 1000; i++) {
        f.view.applied_index = 10 * i; /* sampled with clock 10000 + i - 1 */
        session_pass(&f, 700);
        on_heartbeat(&f);
        assert_true(f.s.freshness.n_samples <= FLUSH_SAMPLES_MAX);
    }
    int64_t before = 0;
    for (uint64_t index = 1000; index <= 10000; index += 7) {
        int64_t fresh = flush_session_fresh(&f.s, index);
        int64_t true_at = 10000 + (int64_t)(index / 10) - 1;
        assert_true(fresh <= true_at && fresh >= before);
        before = fresh;
    }
    assert_int_equal(flush_session_fresh(&f.s, 10000), 10999);
    session_fixture_deinit(&f);
}

TEST(a_sample_does_not_outlive_its_connection)
{
    struct session_fixture f;
    session_fixture_active(&f);
    f.view.lease_valid = true;
    session_turn(&f);
    assert_int_equal(flush_session_fresh(&f.s, 100), 1001);
    on_failed(&f, FLUSH_ERROR_OUTAGE, "", "gone");
    assert_int_equal(flush_session_fresh(&f.s, 100), 0);
    f.clock_us = 500; /* of another server */
    reconnect(&f, 0);
    session_turn(&f);
    assert_int_equal(flush_session_fresh(&f.s, 100), 500);
    session_fixture_deinit(&f);
}

TEST(but_it_outlives_a_refused_row_unless_the_server_changes)
{
    for (uint64_t incarnation = 7; incarnation <= 8; incarnation++) {
        struct session_fixture f;
        session_fixture_active(&f);
        f.view.lease_valid = true;
        f.s.incarnation = 7;
        session_turn(&f);
        on_heartbeat(&f);
        session_turn(&f);
        const int64_t fresh_us = flush_session_fresh(&f.s, 100);
        assert_true(fresh_us > 0);
        f.view.lease_valid = false; /* so there is no new sample */
        begin_and_send(&f, 8, 1);
        on_failed(&f, FLUSH_ERROR_ROW, "23514", "check");
        f.incarnation = incarnation;
        on_fence_acquired(&f, 0);
        assert_int_equal(flush_session_fresh(&f.s, 100), incarnation == 7 ? fresh_us : 0);
        session_fixture_deinit(&f);
    }
}

/* The new server has neither the quarantine copy nor the old one's clock. */
TEST(a_database_replaced_while_the_group_rested_gets_a_new_copy)
{
    struct session_fixture f;
    session_fixture_active(&f);
    f.view.lease_valid = true;
    begin_and_send(&f, 8, 5);
    on_committed(&f, 8);
    flush_session_pop(&f.s);
    apply_settled(&f, 8);
    f.wanted = true;
    session_turn(&f);
    on_heartbeat(&f);
    session_turn(&f);
    f.calls[0] = '\0';
    f.clock_us = 10; /* the new server's clock is behind */
    session_pass(&f, 10000);
    assert_calls(&f, "acquire 6");
    on_fence_acquired(&f, 0);
    assert_proposed(&f, "REWIND 0");
    apply_settled(&f, 0);
    assert_calls(&f, "heartbeat at 0 with copy");
    assert_true(flush_session_fresh(&f.s, 100) <= 10);
    session_fixture_deinit(&f);
}

TEST(so_does_another_server_that_has_all_batches)
{
    struct session_fixture f;
    session_fixture_active(&f);
    f.view.lease_valid = f.wanted = true;
    f.s.incarnation = 7; /* the next acquisition finds another */
    begin_and_send(&f, 8, 5);
    on_committed(&f, 8);
    flush_session_pop(&f.s);
    apply_settled(&f, 8);
    on_heartbeat(&f);
    session_turn(&f);
    assert_int_equal(f.s.state, FLUSH_RESTING);
    f.calls[0] = '\0';
    session_pass(&f, 10000);
    assert_calls(&f, "acquire 6");
    on_fence_acquired(&f, 8);
    assert_calls(&f, "heartbeat at 8 with copy");
    session_fixture_deinit(&f);
}

TEST(an_idle_group_publishes_its_freshness_before_it_rests)
{
    struct session_fixture f;
    session_fixture_active(&f); /* its first heartbeat was sent without a valid lease */
    f.wanted = true;
    session_turn(&f);
    assert_calls(&f, "");
    f.view.lease_valid = true;
    session_turn(&f);
    assert_calls(&f, "heartbeat at 0");
    assert_true(flush_session_fresh(&f.s, 100) > 0);
    on_heartbeat(&f);
    session_turn(&f);
    assert_calls(&f, "release");
    session_fixture_deinit(&f);
}
