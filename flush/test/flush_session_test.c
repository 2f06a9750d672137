/* A session from start to stop: claim, settling, batches, resting, failures. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/test/flush_session_test_help.h"
#include "proto/test/test.h"

/* ---- Claim ---- */

TEST(a_new_cluster_inspects_claims_and_acquires_the_fence)
{
    struct session_fixture f;
    session_fixture_init(&f, 0);
    session_turn(&f);
    assert_calls(&f, "inspect 0");
    flush_session_events.inspected(&f.s, &(struct flush_inspected){.found = FLUSH_DB_EMPTY});
    session_turn(&f);
    assert_proposed(&f, "GENESIS");
    assert_calls(&f, "");
    f.view.born = true;
    f.view.identity.cluster_id[0] = 9;
    session_turn(&f);
    assert_calls(&f, "claim 9");
    flush_session_events.claimed(&f.s);
    session_turn(&f);
    assert_proposed(&f, "CLAIMED");
    f.view.claimed = true;
    session_turn(&f);
    assert_calls(&f, "acquire 6");
    assert_state(&f, FLUSH_ACQUIRING);
    assert_int_equal(f.s.schema_version, 0);
    flush_session_events.acquired(&f.s, &(struct fence_row){.epoch = 1, .schema_version = 4});
    assert_int_equal(f.s.schema_version, 4);
    session_fixture_deinit(&f);
    assert_calls(&f, "disconnect");
}

TEST(a_late_claim_by_group_0_ends_the_inspection_of_another_group)
{
    struct session_fixture f;
    session_fixture_init(&f, 1);
    session_turn(&f);
    session_pass(&f, f.wake_ms - f.now_ms);
    assert_calls(&f, "inspect 0");
    f.view.born = f.view.claimed = true;
    session_turn(&f);
    assert_calls(&f, "disconnect; acquire 6");
    session_fixture_deinit(&f);
}

TEST(a_foreign_database_halts_a_leader_with_a_valid_lease)
{
    struct session_fixture f;
    session_fixture_init(&f, 0);
    session_turn(&f);
    assert_calls(&f, "inspect 0");
    f.view.lease_valid = true;
    flush_session_events.inspected(
        &f.s, &(struct flush_inspected){.found = FLUSH_DB_FOREIGN, .group_count = 3});
    session_turn(&f);
    assert_calls(&f, "disconnect");
    assert_state(&f, FLUSH_HALTED);
    assert_int_equal(f.wake_ms, START_MS + 5000);
    session_pass(&f, 4999);
    assert_calls(&f, "");
    session_pass(&f, 1);
    assert_calls(&f, "inspect 0");
    session_fixture_deinit(&f);
}

/* ---- Settling ---- */

struct settling {
    uint64_t last, newest, in_flight[2], fence;
    const char *proposed;
};

TEST(the_fence_row_settles_every_batch_in_flight)
{
    static const struct settling rows[] = {
        {4, 7, {5, 7}, 4, "ABORT 5"},                    /* nothing was committed */
        {4, 7, {5, 7}, 5, "FLUSHED 5<-4; ABORT 7"},      /* one was */
        {4, 7, {5, 7}, 7, "FLUSHED 5<-4; FLUSHED 7<-5"}, /* both were */
        {4, 4, {0, 0}, 4, ""},
        {4, 9, {0, 0}, 2, "REWIND 2"}, /* the database went back in time */
        {4, 9, {5, 9}, 0, "REWIND 0"},
        {4, 9, {5, 9}, 3, "REWIND 3"},
        {4, 9, {0, 0}, 9, "REWIND 9"}, /* forward, to a batch that was aborted or rewound */
        {4, 9, {5, 9}, 6, "REWIND 6"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct session_fixture f;
        session_fixture_init(&f, 0);
        f.view = (struct flush_view){
            .born = true, .claimed = true, .last_batch = rows[i].last, .newest_batch = rows[i].newest};
        for (int k = 0; k < 2 && rows[i].in_flight[k] != 0; k++) {
            f.view.in_flight[f.view.n_in_flight++] = rows[i].in_flight[k];
        }
        session_turn(&f);
        on_fence_acquired(&f, rows[i].fence);
        assert_proposed(&f, rows[i].proposed);
        bool settled = rows[i].proposed[0] == '\0';
        assert_state(&f, settled ? FLUSH_ACTIVE : FLUSH_SETTLING);
        /* Nothing more is proposed until that has applied. Then it is settled. */
        f.view.commands_pending = settled ? 0 : 1;
        f.view.rows_due = 1;
        session_turn(&f);
        assert_proposed(&f, settled ? "BEGIN 1" : "");
        f.view.commands_pending = 0;
        apply_settled(&f, rows[i].fence);
        assert_state(&f, FLUSH_ACTIVE);
        session_fixture_deinit(&f);
    }
}

TEST(a_database_newer_than_the_log_halts_the_flush)
{
    struct session_fixture f;
    session_fixture_init(&f, 0);
    f.view = (struct flush_view){.born = true, .claimed = true, .last_batch = 4, .newest_batch = 9};
    session_turn(&f);
    on_fence_acquired(&f, 10);
    assert_state(&f, FLUSH_HALTED);
    assert_non_null(strstr(f.s.last_error.message, "older than the database"));
    assert_calls(&f, "acquire 6; disconnect");
    assert_int_equal(f.wake_ms, START_MS + 5000);
    session_pass(&f, 5000);
    assert_calls(&f, "acquire 6"); /* the operator may have repaired it */
    session_fixture_deinit(&f);
}

TEST(a_begin_that_applies_after_a_disconnect_is_aborted)
{
    struct session_fixture f;
    session_fixture_active(&f);
    f.view.rows_due = 3;
    session_turn(&f);
    assert_proposed(&f, "BEGIN 3");
    on_failed(&f, FLUSH_ERROR_OUTAGE, "", "gone");
    reconnect(&f, 0);
    assert_state(&f, FLUSH_SETTLING);
    assert_proposed(&f, "");
    apply_begin(&f, 8, 3); /* it is not sent */
    assert_calls(&f, "");
    assert_proposed(&f, "ABORT 8");
    apply_settled(&f, 0);
    assert_state(&f, FLUSH_ACTIVE);
    session_fixture_deinit(&f);
}

TEST(a_seen_commit_is_proposed_after_a_disconnect)
{
    struct session_fixture f;
    session_fixture_active(&f);
    begin_and_send(&f, 8, 3);
    assert_calls(&f, "send 8<-0 of 3");
    flush_session_events.committed(&f.s, 8, 1);
    on_failed(&f, FLUSH_ERROR_OUTAGE, "", "gone");
    assert_proposed(&f, "FLUSHED 8<-0");
    session_fixture_deinit(&f);
}

/* ---- Batches ---- */

TEST(full_batches_are_pipelined_and_small_ones_wait)
{
    struct session_fixture f;
    session_fixture_active(&f);
    begin_and_send(&f, 8, 10);
    f.view.rows_due = 10;
    session_turn(&f);
    assert_proposed(&f, ""); /* too small to be sent behind another one */
    f.view.rows_due = BATCH_ROWS;
    f.view.due_full = true;
    session_turn(&f);
    assert_proposed(&f, "BEGIN 64");
    session_turn(&f);
    assert_proposed(&f, ""); /* one BEGIN at a time */
    apply_begin(&f, 9, BATCH_ROWS);
    assert_calls(&f, "send 8<-0 of 10; send 9<-8 of 64");
    f.view.rows_due = BATCH_ROWS;
    session_turn(&f);
    assert_proposed(&f, "BEGIN 64");
    apply_begin(&f, 10, 0); /* it found no rows */
    assert_calls(&f, "");
    f.view.rows_due = BATCH_ROWS;
    session_turn(&f);
    assert_proposed(&f, "BEGIN 64");
    apply_begin(&f, 11, BATCH_ROWS);
    assert_calls(&f, "send 11<-9 of 64");
    f.view.rows_due = BATCH_ROWS;
    session_turn(&f);
    assert_proposed(&f, ""); /* three are in flight */
    flush_session_events.committed(&f.s, 8, 1);
    flush_session_events.committed(&f.s, 9, 2);
    assert_proposed(&f, "FLUSHED 8<-0; FLUSHED 9<-8");
    session_fixture_deinit(&f);
}

/* ---- Resting ---- */

TEST(an_idle_group_releases_a_wanted_connection_until_something_is_due)
{
    struct session_fixture f;
    for (int why = 0; why < 3; why++) {
        session_fixture_active(&f);
        session_pass(&f, 200);
        assert_calls(&f, ""); /* no other group waits */
        f.wanted = true;
        session_turn(&f);
        assert_calls(&f, "release");
        assert_state(&f, FLUSH_RESTING);
        session_turn(&f);
        assert_calls(&f, "");
        f.view.rows_due = why == 0 ? 1 : 0;
        f.view.retries_due = why == 1 ? 1 : 0;
        if (why == 2) {
            assert_true(f.wake_ms > f.now_ms && f.wake_ms < f.now_ms + 60000); /* for a heartbeat */
            f.now_ms = f.wake_ms;
        }
        session_turn(&f);
        assert_calls(&f, "acquire 6");
        on_fence_acquired(&f, 0);
        /* Without a quarantine copy: nothing has failed. */
        assert_calls(&f, why == 2 ? "heartbeat at 0" : "");
        assert_proposed(&f, why == 0 ? "BEGIN 1" : why == 1 ? "RETRY 64" : "");
        session_fixture_deinit(&f);
    }
}

TEST(a_busy_group_keeps_a_wanted_connection_for_a_while)
{
    struct session_fixture f;
    session_fixture_active(&f);
    f.wanted = true;
    begin_and_send(&f, 8, 5);
    f.calls[0] = '\0';
    f.view.rows_due = 5;
    session_pass(&f, 199);
    on_committed(&f, 8);
    assert_proposed(&f, "FLUSHED 8<-0");
    apply_settled(&f, 8);
    assert_proposed(&f, "BEGIN 5"); /* it has not had the connection for long enough */
    apply_begin(&f, 9, 5);
    f.calls[0] = '\0';
    f.view.rows_due = 5;
    f.view.due_full = true;
    session_pass(&f, 1);
    assert_proposed(&f, "");
    assert_calls(&f, ""); /* it first finishes what it began */
    on_committed(&f, 9);
    assert_calls(&f, "");
    assert_proposed(&f, "FLUSHED 9<-8");
    apply_settled(&f, 9);
    assert_calls(&f, "release; acquire 6"); /* behind the groups that wait */
    session_fixture_deinit(&f);
}

TEST(a_heartbeat_that_is_due_comes_before_a_rest)
{
    struct session_fixture f;
    session_fixture_active(&f);
    f.wanted = true;
    session_pass(&f, NOTE_MS);
    assert_calls(&f, "heartbeat at 0");
    on_heartbeat(&f);
    assert_calls(&f, "release");
    session_fixture_deinit(&f);
}

/* With a slow log, one BEGIN follows the other, and no heartbeat is sent while a BEGIN is pending. */
TEST(a_busy_group_gives_its_connection_away_although_a_heartbeat_is_always_due)
{
    struct session_fixture f;
    session_fixture_active(&f);
    f.wanted = true;
    begin_and_send(&f, 8, 5);
    f.calls[0] = '\0';
    f.view.rows_due = 5;
    f.view.overdue = true;
    session_pass(&f, NOTE_MS);
    assert_proposed(&f, "");
    assert_calls(&f, "heartbeat at 8");
    on_committed(&f, 8);
    assert_proposed(&f, "FLUSHED 8<-0");
    apply_settled(&f, 8);
    f.now_ms += NOTE_MS; /* the database is slow, too */
    on_heartbeat(&f);
    assert_calls(&f, "release; acquire 6");
    session_fixture_deinit(&f);
}

/* ---- Failures ---- */

TEST(an_outage_backs_off_with_jitter_and_keeps_its_start_time)
{
    struct session_fixture f;
    uint64_t delay = RETRY_MIN_MS;
    bool jitter = false;
    session_fixture_active(&f);
    for (int i = 0; i < 6; i++) {
        on_failed(&f, FLUSH_ERROR_OUTAGE, "08006", i == 0 ? "first" : "later");
        assert_state(&f, FLUSH_BACKOFF);
        assert_true(f.wake_ms >= f.now_ms + delay / 2 && f.wake_ms <= f.now_ms + delay);
        jitter = jitter || (f.wake_ms != f.now_ms + delay && f.wake_ms != f.now_ms + delay / 2);
        assert_string_equal(f.s.last_error.message, i == 0 ? "first" : "later");
        assert_string_equal(f.s.last_error.sqlstate, "08006");
        assert_int_equal(f.s.error_since_ms, START_MS);
        f.now_ms = f.wake_ms - 1;
        session_turn(&f);
        assert_calls(&f, "");
        session_pass(&f, 1);
        assert_calls(&f, "acquire 6");
        delay = 2 * delay < RETRY_MAX_MS ? 2 * delay : RETRY_MAX_MS;
    }
    assert_true(jitter);
    assert_int_equal(f.s.failures, 6);
    on_fence_acquired(&f, 0);
    on_heartbeat(&f);
    assert_string_equal(f.s.last_error.message, "");
    begin_and_send(&f, 8, 1);
    on_committed(&f, 8);
    f.now_ms += 7;
    on_failed(&f, FLUSH_ERROR_OUTAGE, "08006", "again");
    assert_int_equal(f.s.error_since_ms, f.now_ms - 7);              /* the time of the turn before */
    assert_true(f.s.backoff.retry_at_ms <= f.now_ms + RETRY_MIN_MS); /* a written batch has reset the delay */
    session_fixture_deinit(&f);
}

TEST(a_halted_session_retries_slowly_and_fencing_is_counted)
{
    struct session_fixture f;
    session_fixture_active(&f);
    on_failed(&f, FLUSH_ERROR_HALT, "42P01", "relation does not exist");
    assert_state(&f, FLUSH_HALTED);
    assert_int_equal(f.wake_ms, START_MS + 5000);
    session_pass(&f, 4999);
    assert_calls(&f, "");
    session_pass(&f, 1);
    assert_calls(&f, "acquire 6");
    on_failed(&f, FLUSH_ERROR_FENCED, "WB001", "term 7 holds it");
    assert_state(&f, FLUSH_FENCED);
    assert_int_equal(f.s.fenced_count, 1);
    assert_true(f.wake_ms <= f.now_ms + RETRY_MIN_MS);
    session_pass(&f, RETRY_MIN_MS);
    assert_calls(&f, "acquire 6");
    on_failed(&f, FLUSH_ERROR_PREDECESSOR, "WB002", "not there");
    assert_state(&f, FLUSH_BACKOFF);
    assert_int_equal(f.s.fenced_count, 1);
    session_fixture_deinit(&f);
}

TEST(a_suspicion_acquires_the_fence_again_at_most_every_few_seconds)
{
    struct session_fixture f;
    session_fixture_active(&f);
    flush_session_suspect(&f.s, "a load saw another server");
    session_turn(&f);
    assert_calls(&f, "disconnect");
    assert_state(&f, FLUSH_BACKOFF);
    assert_string_equal(f.s.last_error.message, "a load saw another server");
    flush_session_suspect(&f.s, "and again");
    assert_calls(&f, "");
    reconnect(&f, 0);
    assert_state(&f, FLUSH_ACTIVE);
    assert_calls(&f, "heartbeat at 0 with copy");
    on_heartbeat(&f);
    flush_session_suspect(&f.s, "too soon");
    assert_calls(&f, "");
    assert_state(&f, FLUSH_ACTIVE);
    session_pass(&f, 5000);
    f.calls[0] = '\0';
    flush_session_suspect(&f.s, "late enough");
    assert_calls(&f, "disconnect");
    session_fixture_deinit(&f);
}

TEST(loads_that_were_under_way_do_not_end_the_first_connection_to_another_server)
{
    struct session_fixture f;
    session_fixture_active(&f);
    for (f.incarnation = 1; f.incarnation <= 2; f.incarnation++) {
        on_failed(&f, FLUSH_ERROR_OUTAGE, NULL, "down");
        reconnect(&f, 0);
    }
    flush_session_suspect(&f.s, "new connections reach another server");
    assert_state(&f, FLUSH_ACTIVE);
    session_fixture_deinit(&f);
}

TEST(the_flusher_is_not_called_after_stop)
{
    struct session_fixture f;
    session_fixture_active(&f);
    begin_and_send(&f, 8, 10);
    fail_and_isolate(&f, 0, 8, 12, 10);
    on_isolated(&f, 12, 3, "violates check");
    flush_session_stop(&f.s);
    assert_calls(&f, "disconnect");
    assert_null(flush_session_command(&f.s));
    flush_session_stop(&f.s);
    session_pass(&f, 100000);
    assert_calls(&f, "");
    assert_int_equal(f.wake_ms, UINT64_MAX);
    session_fixture_deinit(&f);
}

/* The fence is acquired each time, and each time the next batch fails. */
TEST(an_error_that_returns_with_every_batch_keeps_its_start_time)
{
    struct session_fixture f;
    session_fixture_active(&f);
    begin_and_send(&f, 8, 5);
    on_failed(&f, FLUSH_ERROR_TRANSIENT, "40P01", "deadlock detected");
    uint64_t since = f.s.error_since_ms;
    for (uint64_t batch = 9; batch < 12; batch++) {
        reconnect(&f, 0);
        flush_session_pop(&f.s); /* ABORT */
        apply_settled(&f, 0);
        on_heartbeat(&f);
        begin_and_send(&f, batch, 5);
        on_failed(&f, FLUSH_ERROR_TRANSIENT, "40P01", "deadlock detected");
    }
    assert_int_equal(f.s.error_since_ms, since);
    session_fixture_deinit(&f);
}
