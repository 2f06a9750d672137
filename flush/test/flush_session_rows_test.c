/* How a session handles bad rows: isolation, quarantine, retries, and smaller batches. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "flush/test/flush_session_test_help.h"
#include "proto/level.h"
#include "proto/test/maps_create.h"
#include "proto/test/test.h"

/* ---- Bad rows ---- */

TEST(a_bad_row_is_in_the_log_before_its_batch_commits)
{
    struct session_fixture f;
    session_fixture_active(&f);
    begin_and_send(&f, 8, 10);
    fail_and_isolate(&f, 0, 8, 12, 10);
    f.view.rows_due = BATCH_ROWS;
    f.view.due_full = true;
    session_pass(&f, 10000);
    assert_proposed(&f, ""); /* it is sent alone, without a heartbeat */
    assert_calls(&f, "");
    f.view.rows_due = 0;
    f.view.due_full = false;
    on_isolated(&f, 12, 1, "violates check");
    assert_proposed(&f, "QUARANTINE 12 0+1");
    assert_calls(&f, "");
    flush_session_quarantined(&f.s, 12, 1);
    f.view.quarantine_changes++;
    session_turn(&f);
    assert_calls(&f, "finish with copy");
    session_turn(&f);
    assert_calls(&f, "");
    on_committed(&f, 12);
    assert_proposed(&f, "FLUSHED 12<-0");
    assert_calls(&f, "heartbeat at 12"); /* a heartbeat is due; the quarantine was copied with the batch */
    apply_settled(&f, 12);
    on_heartbeat(&f);
    /* The next one is isolating as well, because there may be more bad rows. It has none. */
    begin_and_send(&f, 14, 5);
    assert_calls(&f, "isolate 14<-12 of 5");
    on_isolated(&f, 14, 0, NULL);
    assert_calls(&f, "finish with copy");
    on_committed(&f, 14);
    assert_proposed(&f, "FLUSHED 14<-12");
    apply_settled(&f, 14);
    begin_and_send(&f, 16, 5);
    assert_calls(&f, "send 16<-14 of 5");
    session_fixture_deinit(&f);
}

TEST(thousands_of_faults_are_proposed_in_parts)
{
    struct session_fixture f;
    enum { FAULTS = 5000 };
    char message[101], want[64];
    memset(message, 'm', 100);
    message[100] = '\0';
    session_fixture_active(&f);
    begin_and_send(&f, 8, 10);
    fail_and_isolate(&f, 0, 8, 12, 10);
    on_isolated(&f, 12, FAULTS, message);
    uint32_t proposed = 0, parts = 0;
    while (proposed < FAULTS) {
        const struct flush_command *c = flush_session_command(&f.s);
        assert_non_null(c);
        assert_int_equal(c->first, proposed);
        assert_true(c->n > 0 && c->n * (3 + 100) < 256 * 1024);
        uint32_t n = c->n;
        snprintf(want, sizeof want, "QUARANTINE 12 %u+%u", proposed, n);
        session_turn(&f);
        assert_proposed(&f, want); /* one part at a time */
        proposed += n;
        parts++;
        session_turn(&f);
        assert_calls(&f, "");
        flush_session_quarantined(&f.s, 12, proposed < FAULTS ? n : n - 1);
    }
    assert_true(parts > 1);
    session_turn(&f);
    assert_calls(&f, "");                   /* the last one has not applied */
    flush_session_quarantined(&f.s, 11, 1); /* another batch's do not count */
    session_turn(&f);
    assert_calls(&f, "");
    flush_session_quarantined(&f.s, 12, 1);
    session_turn(&f);
    assert_calls(&f, "finish with copy");
    session_fixture_deinit(&f);
}

TEST(faults_not_yet_proposed_are_dropped_on_a_disconnect)
{
    struct session_fixture f;
    session_fixture_active(&f);
    begin_and_send(&f, 8, 10);
    fail_and_isolate(&f, 0, 8, 12, 10);
    on_isolated(&f, 12, 2, "violates check");
    on_failed(&f, FLUSH_ERROR_OUTAGE, "", "gone");
    assert_proposed(&f, "");
    flush_session_quarantined(&f.s, 12, 2); /* no effect */
    reconnect(&f, 0);
    assert_proposed(&f, "ABORT 12");
    apply_settled(&f, 0);
    on_heartbeat(&f);
    f.calls[0] = '\0';
    begin_and_send(&f, 15, 10);
    assert_calls(&f, "isolate 15<-0 of 10"); /* there may still be bad rows */
    session_fixture_deinit(&f);
}

TEST(a_row_refused_only_at_commit_is_found_by_halving_the_batch)
{
    struct session_fixture f;
    enum { ROWS = 40, ATTEMPTS_MAX = 2 * 7 };
    uint32_t rows = ROWS;
    uint64_t batch = 8;
    char want[64];
    session_fixture_active(&f);
    for (unsigned attempts = 1;; attempts++, batch++) {
        f.view.rows_due = ROWS;
        session_turn(&f);
        const struct flush_command *c = flush_session_command(&f.s);
        assert_non_null(c);
        assert_true(c->kind == FLUSH_COMMAND_BEGIN && c->rows_max <= rows && attempts <= ATTEMPTS_MAX);
        rows = c->rows_max;
        flush_session_pop(&f.s);
        apply_begin(&f, batch, rows);
        if (f.s.isolation.batch == batch) {
            on_isolated(&f, batch, 0, NULL);
        }
        f.calls[0] = '\0';
        on_failed(&f, FLUSH_ERROR_ROW, "23503", "deferred constraint");
        assert_calls(&f, "acquire 6");
        on_fence_acquired(&f, 0);
        c = flush_session_command(&f.s);
        if (c->kind == FLUSH_COMMAND_QUARANTINE) {
            break;
        }
        snprintf(want, sizeof want, "ABORT %" PRIu64, batch);
        assert_proposed(&f, want);
        apply_settled(&f, 0);
        on_heartbeat(&f);
    }
    assert_int_equal(rows, 1);
    snprintf(want, sizeof want, "QUARANTINE %" PRIu64 " 0+0; ABORT %" PRIu64, batch, batch);
    assert_proposed(&f, want); /* all of its rows, with the last error */
    assert_string_equal(f.s.last_error.message, "deferred constraint");
    session_fixture_deinit(&f);
}

TEST(a_condemned_batch_that_did_commit_is_flushed)
{
    struct session_fixture f;
    session_fixture_active(&f);
    begin_and_send(&f, 8, 1);
    fail_and_isolate(&f, 0, 8, 12, 1);
    on_isolated(&f, 12, 0, NULL);
    on_failed(&f, FLUSH_ERROR_ROW, "23503", "deferred constraint");
    on_fence_acquired(&f, 12);
    assert_proposed(&f, "FLUSHED 12<-0");
    session_fixture_deinit(&f);
}

TEST(a_batch_that_takes_too_long_is_halved_and_grows_again)
{
    struct session_fixture f;
    static const char *const begins[] = {"BEGIN 32", "BEGIN 16", "BEGIN 16", "BEGIN 32", "BEGIN 64"};
    static const uint32_t rows[] = {32, 16, 16, 32, 64};
    uint64_t batch = 8, last = 0;
    session_fixture_active(&f);
    begin_and_send(&f, batch, BATCH_ROWS);
    for (int i = 0; i < 5; i++) {
        if (i < 2) {
            on_failed(&f, FLUSH_ERROR_TRANSIENT, "57014", "canceling statement due to statement timeout");
            reconnect(&f, last);
            char want[32];
            snprintf(want, sizeof want, "ABORT %" PRIu64, batch);
            assert_proposed(&f, want);
        } else if (i > 2) {
            on_committed(&f, batch);
            char want[48];
            snprintf(want, sizeof want, "FLUSHED %" PRIu64 "<-%" PRIu64, batch, last);
            assert_proposed(&f, want);
            last = batch;
        } else {
            /* An error that does not depend on the size. */
            on_failed(&f, FLUSH_ERROR_TRANSIENT, "40P01", "deadlock detected");
            reconnect(&f, last);
            char want[32];
            snprintf(want, sizeof want, "ABORT %" PRIu64, batch);
            assert_proposed(&f, want);
        }
        apply_settled(&f, last);
        if (i <= 2) {
            on_heartbeat(&f);
        }
        f.view.rows_due = BATCH_ROWS;
        f.view.due_full = true;
        session_turn(&f);
        assert_proposed(&f, begins[i]);
        batch += 4;
        apply_begin(&f, batch, rows[i]);
        f.view.due_full = false;
    }
    session_fixture_deinit(&f);
}

/* ---- Batches that are longer than their limit ---- */

enum { WHOLE = false, CUT = true };

/* As many rows are due as a batch may have. The session must propose exactly @want, with @cut. */
static void assert_begins_at(struct session_fixture *f, const char *want, bool cut, int line)
{
    f->view.rows_due = BATCH_ROWS;
    session_turn(f);
    const struct flush_command *c = flush_session_command(&f->s);
    bool got = c != NULL && c->cut;
    assert_proposed_at(f, want, line);
    if (got != cut) {
        print_error("\"%s\" is %s\n", want, got ? "cut" : "not cut");
        _fail(__FILE__, line);
    }
}
#define assert_begins(f, want, cut) assert_begins_at(f, want, cut, __LINE__)

static void assert_retries_at(struct session_fixture *f, const char *want, int line)
{
    f->view.retries_due = 1;
    assert_begins_at(f, want, WHOLE, line);
    f->view.retries_due = 0;
}
#define assert_retries(f, want) assert_retries_at(f, want, __LINE__)

/* The batch has failed, and is not in the database: its rows go back to the queue. */
static void reconnect_and_abort_after(struct session_fixture *f, uint64_t batch, uint64_t last)
{
    char want[32];
    reconnect(f, last);
    snprintf(want, sizeof want, "ABORT %" PRIu64, batch);
    assert_proposed(f, want);
    apply_settled(f, last);
    on_heartbeat(f);
}

static void reconnect_and_abort(struct session_fixture *f, uint64_t batch)
{
    reconnect_and_abort_after(f, batch, 0);
}

static void fail_by_timeout(struct session_fixture *f, uint64_t batch)
{
    on_failed(f, FLUSH_ERROR_TRANSIENT, "57014", "canceling statement due to statement timeout");
    reconnect_and_abort(f, batch);
}

/* Only the COMMIT refuses the batch, whether it is isolating or not. */
static void fail_at_commit(struct session_fixture *f, uint64_t batch)
{
    char want[32];
    if (f->s.isolation.batch == batch) {
        on_isolated(f, batch, 0, NULL);
    }
    f->calls[0] = '\0';
    on_failed(f, FLUSH_ERROR_ROW, "23503", "deferred constraint");
    assert_calls(f, "acquire 6");
    on_fence_acquired(f, 0);
    snprintf(want, sizeof want, "ABORT %" PRIu64, batch);
    assert_proposed(f, want);
    apply_settled(f, 0);
    on_heartbeat(f);
}

static void commit_batch(struct session_fixture *f, uint64_t batch, uint64_t last)
{
    char want[48];
    on_committed(f, batch);
    snprintf(want, sizeof want, "FLUSHED %" PRIu64 "<-%" PRIu64, batch, last);
    assert_proposed(f, want);
    apply_settled(f, batch);
}

/* A batch that was longer than its limit was refused at COMMIT. So the next ones have at most 32 rows, and
 * cut transactions. */
static void session_fixture_cutting(struct session_fixture *f)
{
    session_fixture_active(f);
    assert_begins(f, "BEGIN 64", WHOLE);
    apply_begin(f, 6, 100);
    fail_at_commit(f, 6);
    assert_begins(f, "BEGIN 64", WHOLE);
    apply_begin(f, 8, 100);
    fail_at_commit(f, 8);
    assert_begins(f, "BEGIN 32", CUT); /* half of the limit, not of the batch's length */
}

TEST(slow_batches_that_may_cut_end_with_one_row)
{
    struct session_fixture f;
    static const struct {
        const char *next;
        uint32_t rows;
    } steps[] = {{"BEGIN 16", 32}, {"BEGIN 8", 16}, {"BEGIN 4", 8}, {"BEGIN 2", 4}, {"BEGIN 1", 2},
        {"BEGIN 1", 1}, {"BEGIN 1", 1}};
    uint64_t batch = 12;
    session_fixture_cutting(&f);
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++, batch += 4) {
        apply_begin(&f, batch, steps[i].rows);
        fail_by_timeout(&f, batch);
        assert_begins(&f, steps[i].next, CUT);
    }
    apply_begin(&f, batch, 1);
    on_failed(&f, FLUSH_ERROR_TRANSIENT, "57014", "canceling statement due to statement timeout");
    reconnect(&f, 0);
    char want[64];
    snprintf(want, sizeof want, "QUARANTINE %" PRIu64 " 0+0; ABORT %" PRIu64, batch, batch);
    assert_proposed(&f, want);
    session_fixture_deinit(&f);
}

TEST(a_longer_batch_refused_at_commit_is_cut_down_to_one_row)
{
    struct session_fixture f;
    static const struct {
        const char *begin;
        uint32_t rows;
        bool cut;
    } steps[] = {{"BEGIN 64", 100, WHOLE}, {"BEGIN 32", 32, CUT}, {"BEGIN 16", 16, CUT}, {"BEGIN 8", 8, CUT},
        {"BEGIN 4", 4, CUT}, {"BEGIN 2", 2, CUT}, {"BEGIN 1", 1, CUT}};
    enum { ATTEMPTS = 2 * sizeof steps / sizeof steps[0] }; /* each is isolating at the second attempt */
    uint64_t batch = 8;
    session_fixture_active(&f);
    for (unsigned i = 0;; i++, batch += 4) {
        assert_begins(&f, steps[i / 2].begin, steps[i / 2].cut);
        apply_begin(&f, batch, steps[i / 2].rows);
        if (i == ATTEMPTS - 1) {
            break;
        }
        fail_at_commit(&f, batch);
    }
    on_isolated(&f, batch, 0, NULL);
    on_failed(&f, FLUSH_ERROR_ROW, "23503", "deferred constraint");
    on_fence_acquired(&f, 0);
    char want[64];
    snprintf(want, sizeof want, "QUARANTINE %" PRIu64 " 0+0; ABORT %" PRIu64, batch, batch);
    assert_proposed(&f, want);
    session_fixture_deinit(&f);
}

TEST(a_batch_within_its_limit_is_not_cut)
{
    static const struct {
        const char *begin;
        uint32_t rows;
    } steps[] = {{"BEGIN 64", 64}, {"BEGIN 32", 20}, {"BEGIN 10", 10}, {"BEGIN 5", 2}, {"BEGIN 1", 1}};
    for (int by_commit = 0; by_commit < 2; by_commit++) {
        struct session_fixture f;
        uint64_t batch = 8;
        session_fixture_active(&f);
        for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
            for (int isolating = 0; isolating <= by_commit; isolating++, batch += 4) {
                assert_begins(&f, steps[i].begin, WHOLE);
                apply_begin(&f, batch, steps[i].rows);
                if (i == sizeof steps / sizeof steps[0] - 1) {
                    break;
                }
                (by_commit ? fail_at_commit : fail_by_timeout)(&f, batch);
            }
        }
        session_fixture_deinit(&f);
    }
}

TEST(a_timeout_never_cuts_a_transaction)
{
    struct session_fixture f;
    session_fixture_active(&f);
    assert_begins(&f, "BEGIN 64", WHOLE);
    apply_begin(&f, 8, 4);
    fail_by_timeout(&f, 8);
    assert_begins(&f, "BEGIN 2", WHOLE);
    apply_begin(&f, 12, 3);
    fail_by_timeout(&f, 12);
    assert_begins(&f, "BEGIN 1", WHOLE);
    session_fixture_deinit(&f);
}

/* The newest limit belongs to a batch that has not begun yet. */
TEST(the_limit_of_the_next_batch_does_not_apply_to_the_one_before)
{
    struct session_fixture f;
    session_fixture_active(&f);
    assert_begins(&f, "BEGIN 64", WHOLE);
    apply_begin(&f, 8, 64);
    f.view.rows_due = 10;
    f.view.overdue = true;
    session_turn(&f);
    assert_proposed(&f, "BEGIN 10");
    on_failed(&f, FLUSH_ERROR_TRANSIENT, "57014", "canceling statement due to statement timeout");
    apply_begin(&f, 10, 10); /* it is not sent */
    reconnect_and_abort(&f, 8);
    assert_begins(&f, "BEGIN 32", WHOLE);
    session_fixture_deinit(&f);
}

TEST(deadlocks_and_outages_never_cut_a_transaction)
{
    static const struct {
        enum flush_error_class class;
        const char *sqlstate;
    } errors[] = {
        {FLUSH_ERROR_TRANSIENT, "40P01"}, {FLUSH_ERROR_OUTAGE, ""},
        {FLUSH_ERROR_OUTAGE, "57014"}, /* not caused by its rows */
    };
    for (size_t i = 0; i < sizeof errors / sizeof errors[0]; i++) {
        struct session_fixture f;
        session_fixture_active(&f);
        assert_begins(&f, "BEGIN 64", WHOLE);
        apply_begin(&f, 8, 100);
        on_failed(&f, errors[i].class, errors[i].sqlstate, "it fails");
        on_failed(&f, FLUSH_ERROR_OUTAGE, "", "nobody listens"); /* this is not the batch's fault */
        on_failed(&f, FLUSH_ERROR_OUTAGE, "", "nobody listens");
        reconnect_and_abort(&f, 8);
        for (uint64_t batch = 12; batch <= 40; batch += 4) {
            assert_begins(&f, "BEGIN 64", WHOLE);
            apply_begin(&f, batch, 100);
            on_failed(&f, errors[i].class, errors[i].sqlstate, "it fails");
            reconnect_and_abort(&f, batch);
        }
        assert_begins(&f, "BEGIN 64", WHOLE);
        session_fixture_deinit(&f);
    }
}

TEST(locked_rows_are_set_aside_and_their_batch_is_sent_again)
{
    const struct flush_fault faults[] = {
        {.key = bytes_from_text("child"), .sqlstate = "23503", .message = "its parent is missing"},
        {.key = bytes_from_text("parent"), .sqlstate = "55P03", .message = "locked"}};
    struct session_fixture f;
    session_fixture_active(&f);
    f.view.level = LEVEL_RELEASE_0_3;
    assert_begins(&f, "BEGIN 64", WHOLE);
    apply_begin(&f, 8, 100);
    f.calls[0] = '\0';
    on_failed(&f, FLUSH_ERROR_TRANSIENT, "55P03", "lock timeout");
    assert_calls(&f, "acquire 6"); /* without a pause, and it is no error */
    assert_string_equal(f.s.last_error.message, "");
    on_fence_acquired(&f, 0);
    assert_proposed(&f, "ABORT 8");
    apply_settled(&f, 0);
    on_heartbeat(&f);
    assert_begins(&f, "BEGIN 64", WHOLE);
    apply_begin(&f, 12, 100);
    assert_true(f.s.pacing.contended && flush_session_may_send_again(&f.s));
    flush_session_events.isolated(&f.s, 12, faults, 2);
    session_turn(&f);
    assert_int_equal(flush_session_command(&f.s)->kind, FLUSH_COMMAND_SET_ASIDE);
    assert_int_equal(flush_session_command(&f.s)->n, 1);
    flush_session_pop(&f.s);
    assert_true(flush_session_set_aside(&f.s, 12, 1));
    assert_false(flush_session_finish_due(&f.s));
    on_isolated(&f, 12, 1, "its parent is missing");
    assert_proposed(&f, "QUARANTINE 12 0+1");
    session_fixture_deinit(&f);
}

TEST(batches_are_cut_until_the_queue_is_empty)
{
    struct session_fixture f;
    session_fixture_cutting(&f);
    apply_begin(&f, 12, 32);
    fail_by_timeout(&f, 12);
    assert_begins(&f, "BEGIN 16", CUT);
    apply_begin(&f, 16, 16);
    on_failed(&f, FLUSH_ERROR_OUTAGE, "", "gone");
    reconnect_and_abort(&f, 16);
    assert_begins(&f, "BEGIN 16", CUT);
    apply_begin(&f, 20, 16);
    commit_batch(&f, 20, 0);
    assert_begins(&f, "BEGIN 32", CUT);
    apply_begin(&f, 24, 32);
    f.view.rate_limited = true; /* by the operators' rate limit: many rows may wait */
    commit_batch(&f, 24, 20);
    session_turn(&f);
    assert_begins(&f, "BEGIN 64", CUT); /* there is no limit any more, but rows still wait */
    apply_begin(&f, 28, 64);
    f.view.rate_limited = false;
    commit_batch(&f, 28, 24);
    session_turn(&f);
    assert_begins(&f, "BEGIN 64", WHOLE);
    session_fixture_deinit(&f);
}

TEST(a_new_term_begins_without_cuts)
{
    static const uint8_t new_cluster_id[CLUSTER_ID_BYTES] = {9};
    struct session_fixture f;
    session_fixture_cutting(&f);
    flush_session_stop(&f.s);
    flush_session_start(&f.s, 7, new_cluster_id, f.now_ms);
    f.calls[0] = '\0';
    session_turn(&f);
    assert_calls(&f, "acquire 7");
    on_fence_acquired(&f, 0);
    on_heartbeat(&f);
    assert_begins(&f, "BEGIN 64", WHOLE);
    session_fixture_deinit(&f);
}

TEST(a_retry_is_not_cut_and_does_not_affect_other_batches)
{
    struct session_fixture f;
    session_fixture_cutting(&f);
    apply_begin(&f, 12, 0);
    assert_retries(&f, "RETRY 64");
    apply_begin(&f, 16, 64);
    fail_by_timeout(&f, 16);
    assert_begins(&f, "BEGIN 32", CUT);
    apply_begin(&f, 20, 0);
    f.view.retries_due = 1;
    session_turn(&f);
    assert_proposed(&f, "RETRY 32");
    apply_begin(&f, 24, 32);
    f.view.retries_due = 0;
    on_isolated(&f, 24, 0, NULL);
    commit_batch(&f, 24, 0);
    assert_begins(&f, "BEGIN 32", CUT); /* a successful retry does not relax the limit of others */
    session_fixture_deinit(&f);
}

/* No retry is longer than its limit; if one were, it would not affect ordinary batches. */
TEST(a_retry_longer_than_its_limit_cuts_no_other_batch)
{
    struct session_fixture f;
    session_fixture_active(&f);
    assert_retries(&f, "RETRY 64");
    apply_begin(&f, 8, 100);
    fail_by_timeout(&f, 8);
    assert_begins(&f, "BEGIN 64", WHOLE);
    session_fixture_deinit(&f);
}

/* ---- Retries of quarantined keys ---- */

TEST(a_retry_is_isolated_and_sent_alone)
{
    struct session_fixture f;
    session_fixture_active(&f);
    begin_and_send(&f, 8, 5);
    assert_calls(&f, "send 8<-0 of 5");
    f.view.retries_due = 1;
    session_turn(&f);
    assert_proposed(&f, ""); /* not behind another batch */
    on_committed(&f, 8);
    assert_proposed(&f, "FLUSHED 8<-0");
    apply_settled(&f, 8);
    assert_proposed(&f, "RETRY 64");
    f.view.rows_due = BATCH_ROWS;
    f.view.due_full = true;
    apply_begin(&f, 10, 2);
    assert_calls(&f, "isolate 10<-8 of 2");
    f.view.rows_due = BATCH_ROWS;
    session_turn(&f);
    assert_proposed(&f, ""); /* nothing behind it */
    f.view.rows_due = 0;
    f.view.due_full = false;
    on_isolated(&f, 10, 1, "still bad");
    assert_proposed(&f, "QUARANTINE 10 0+1");
    flush_session_quarantined(&f.s, 10, 1);
    f.view.retries_due = 0;
    session_turn(&f);
    assert_calls(&f, "finish with copy");
    on_committed(&f, 10);
    assert_proposed(&f, "FLUSHED 10<-8");
    apply_settled(&f, 10);
    begin_and_send(&f, 12, 5);
    /* A known bad row that is refused again does not make others isolate. */
    assert_calls(&f, "send 12<-10 of 5");
    session_fixture_deinit(&f);
}

/* The database takes @ms to refuse @refused rows of the isolating @batch, which is then written. */
static void search_for_ms(struct session_fixture *f, uint64_t batch, uint32_t refused, uint64_t ms)
{
    session_pass(f, ms);
    on_isolated(f, batch, refused, "bad");
    flush_session_pop(&f->s); /* QUARANTINE */
    flush_session_quarantined(&f->s, batch, refused);
    session_turn(f);
    commit_batch(f, batch, 0);
}

TEST(a_slow_retry_makes_the_next_one_smaller)
{
    struct session_fixture f;
    session_fixture_active(&f);
    assert_retries(&f, "RETRY 64");
    apply_begin(&f, 8, 64);
    search_for_ms(&f, 8, 64, 1000);
    on_heartbeat(&f);
    f.view.retries_due = 1;
    session_turn(&f);
    assert_proposed(&f, "RETRY 32");
    session_fixture_deinit(&f);
}

TEST(a_slow_retry_with_a_third_of_its_rows_refused_makes_the_next_one_smaller)
{
    struct session_fixture f;
    session_fixture_active(&f);
    assert_retries(&f, "RETRY 64");
    apply_begin(&f, 8, 32);
    search_for_ms(&f, 8, 10, 1000);
    on_heartbeat(&f);
    f.view.retries_due = 1;
    session_turn(&f);
    assert_proposed(&f, "RETRY 16");
    session_fixture_deinit(&f);
}

TEST(retries_begin_small_after_a_slow_search_has_given_up)
{
    struct session_fixture f;
    session_fixture_active(&f);
    begin_and_send(&f, 8, 10);
    fail_and_isolate(&f, 0, 8, 12, 10);
    session_pass(&f, 1000);
    on_isolated(&f, 12, 8, FLUSH_UNTRIED_TEXT);
    flush_session_pop(&f.s); /* QUARANTINE */
    flush_session_quarantined(&f.s, 12, 8);
    session_turn(&f);
    commit_batch(&f, 12, 0);
    on_heartbeat(&f);
    assert_retries(&f, "RETRY 16");
    session_fixture_deinit(&f);
}

TEST(batches_grow_although_each_has_a_refused_row)
{
    struct session_fixture f;
    session_fixture_active(&f);
    begin_and_send(&f, 8, 10);
    fail_and_isolate(&f, 0, 8, 12, 10);
    f.s.pacing.rows_sent = 501;
    search_for_ms(&f, 12, 1, FLUSH_LOCKED_MS / 2);
    assert_int_equal(flush_session_locked_rows(&f.s, f.now_ms, FLUSH_LOCKED_MS), 1000);
    session_fixture_deinit(&f);
}

TEST(retries_alternate_with_other_rows)
{
    struct session_fixture f;
    enum { ROUNDS = 60, GAP_MAX = 10 };
    unsigned retries = 0, since_retry = 0;
    uint64_t last = 0;
    session_fixture_active(&f);
    for (uint64_t batch = 8; batch < 8 + ROUNDS; batch++) {
        f.view.retries_due = 1;
        f.view.rows_due = 3;
        session_turn(&f);
        const struct flush_command *c = flush_session_command(&f.s);
        assert_non_null(c);
        bool retry = c->kind == FLUSH_COMMAND_RETRY;
        assert_true(retry || c->kind == FLUSH_COMMAND_BEGIN);
        assert_false(retry && since_retry == 0 && batch > 8); /* the others are not starved */
        since_retry = retry ? 0 : since_retry + 1;
        assert_true(since_retry <= GAP_MAX); /* nor are they */
        retries += retry;
        flush_session_pop(&f.s);
        f.view.retries_due = 0;
        apply_begin(&f, batch, 1);
        if (retry) {
            on_isolated(&f, batch, 0, NULL);
        }
        on_committed(&f, batch);
        flush_session_pop(&f.s); /* FLUSHED */
        assert_null(flush_session_command(&f.s));
        last = batch;
        apply_settled(&f, last);
        f.calls[0] = '\0';
    }
    assert_true(retries >= 5);
    f.view.retries_due = 1; /* when nothing else is due, retries follow each other */
    for (int i = 0; i < 3; i++) {
        session_turn(&f);
        assert_proposed(&f, "RETRY 64");
        apply_begin(&f, ++last, 0);
    }
    session_fixture_deinit(&f);
}

TEST(a_mapping_waits_for_the_level_that_it_needs)
{
    Wbmap__Field key = WBMAP__FIELD__INIT, *fields[] = {&key};
    key.name = key.sql_column = (char *)"id";
    key.sql_type = (char *)"bpchar";
    Wbmap__Map map = WBMAP__MAP__INIT, *all[] = {&map};
    map.id = 1;
    map.pattern = (char *)"t:<id>";
    map.prefix = (char *)"t:";
    map.sql_table = (char *)"public.t";
    map.fields = fields;
    map.n_fields = 1;
    map.has_level = true;
    map.level = 5;
    Wbmap__Maps message = WBMAP__MAPS__INIT;
    message.generation = 1;
    message.maps = all;
    message.n_maps = 1;
    struct fence_row row = {.epoch = 1, .maps = maps_create(&message)};
    assert_non_null(row.maps);

    struct session_fixture f;
    session_fixture_init(&f, 0);
    f.view.born = f.view.claimed = true;
    f.view.level = 4;
    session_turn(&f);
    flush_session_events.acquired(&f.s, &row);
    session_turn(&f);
    assert_proposed(&f, "");
    assert_state(&f, FLUSH_SETTLING);
    assert_non_null(strstr(f.s.last_error.message, "need feature level 5"));
    f.view.level = 5;
    session_turn(&f);
    assert_int_equal(f.s.commands.n, 1);
    session_fixture_deinit(&f);
    maps_unref(row.maps);
}
