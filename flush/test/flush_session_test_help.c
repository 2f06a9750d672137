#include "flush/test/flush_session_test_help.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_batch.h"
#include "flush/flush_error.h"
#include "proto/test/test.h"

/* ---- The flusher: it records its calls ---- */

static void add_call(struct session_fixture *f, const char *format, ...)
{
    size_t len = strlen(f->calls);
    va_list args;
    va_start(args, format);
    vsnprintf(f->calls + len, sizeof f->calls - len, format, args);
    va_end(args);
    strncat(f->calls, "; ", sizeof f->calls - strlen(f->calls) - 1);
}

static void inspect(void *data, const uint8_t cluster_id[CLUSTER_ID_BYTES])
{
    add_call(data, "inspect %d", cluster_id[0]);
}

static void claim(void *data, const struct flush_identity *id, const struct flush_inspected *expected)
{
    (void)expected;
    add_call(data, "claim %d", id->cluster_id[0]);
}

static void acquire(void *data, const struct flush_identity *id, uint64_t term)
{
    (void)id;
    add_call(data, "acquire %" PRIu64, term);
}

static void send_batch(void *data, struct flush_batch *b)
{
    add_call(data, "%s %" PRIu64 "<-%" PRIu64 " of %u", b->isolate ? "isolate" : "send", b->id,
        b->predecessor, b->upserts);
}

static void finish(void *data, const struct flush_heartbeat *heartbeat, const struct flush_quarantine *copy)
{
    (void)heartbeat;
    add_call(data, "finish%s", copy != NULL ? " with copy" : "");
}

static void heartbeat(void *data, const struct flush_heartbeat *heartbeat,
    const struct flush_quarantine *copy, uint64_t last_batch)
{
    (void)heartbeat;
    add_call(data, "heartbeat at %" PRIu64 "%s", last_batch, copy != NULL ? " with copy" : "");
}

static void disconnect(void *data)
{
    add_call(data, "disconnect");
}

static void release(void *data)
{
    add_call(data, "release");
}

static bool wanted(void *data)
{
    return ((struct session_fixture *)data)->wanted;
}

static const struct flusher_ops flusher = {.inspect = inspect,
    .claim = claim,
    .acquire = acquire,
    .send = send_batch,
    .finish = finish,
    .heartbeat = heartbeat,
    .disconnect = disconnect,
    .release = release,
    .wanted = wanted};

void assert_calls_at(struct session_fixture *f, const char *want, int line)
{
    size_t len = strlen(f->calls);
    f->calls[len >= 2 ? len - 2 : 0] = '\0';
    if (strcmp(f->calls, want) != 0) {
        print_error("called \"%s\", want \"%s\"\n", f->calls, want);
        _fail(__FILE__, line);
    }
    f->calls[0] = '\0';
}

void assert_proposed_at(struct session_fixture *f, const char *want, int line)
{
    static const char *const names[] = {"GENESIS", "CLAIMED", "BEGIN", "FLUSHED", "ABORT", "RETRY",
        "QUARANTINE", "REWIND", "MAPS", "SET_ASIDE", "SERVERS"};
    char got[512] = "";
    const struct flush_command *c;
    while ((c = flush_session_command(&f->s)) != NULL) {
        size_t len = strlen(got);
        len += (size_t)snprintf(got + len, sizeof got - len, "%s%s", len > 0 ? "; " : "", names[c->kind]);
        bool begins = c->kind == FLUSH_COMMAND_BEGIN || c->kind == FLUSH_COMMAND_RETRY;
        if (begins || c->batch != 0 || c->kind == FLUSH_COMMAND_REWIND) {
            len +=
                (size_t)snprintf(got + len, sizeof got - len, " %" PRIu64, begins ? c->rows_max : c->batch);
        }
        if (c->kind == FLUSH_COMMAND_FLUSHED) {
            snprintf(got + len, sizeof got - len, "<-%" PRIu64, c->predecessor);
        } else if (c->kind == FLUSH_COMMAND_QUARANTINE) {
            snprintf(got + len, sizeof got - len, " %u+%u", c->first, c->n);
        }
        flush_session_pop(&f->s);
    }
    if (strcmp(got, want) != 0) {
        print_error("proposed \"%s\", want \"%s\"\n", got, want);
        _fail(__FILE__, line);
    }
}

/* ---- The clock, the log, the database ---- */

void session_turn(struct session_fixture *f)
{
    enum flush_session_state before;
    do {
        before = f->s.state;
        f->wake_ms = flush_session_turn(&f->s, &f->view, f->now_ms);
    } while (f->s.state != before);
    struct flush_heartbeat heartbeat = {0};
    struct flush_quarantine copy = {0};
    if (flush_session_finish_due(&f->s)) {
        flush_session_finish(&f->s, &heartbeat, &copy, f->view.quarantine_changes);
    } else if (flush_session_heartbeat_due(&f->s, &f->view)) {
        bool outdated = flush_session_copy_outdated(&f->s, f->view.quarantine_changes);
        flush_session_heartbeat(&f->s, &heartbeat, outdated ? &copy : NULL, f->view.quarantine_changes);
    }
}

void session_pass(struct session_fixture *f, uint64_t ms)
{
    f->now_ms += ms;
    session_turn(f);
}

void session_fixture_init(struct session_fixture *f, uint32_t group)
{
    const struct flush_settings settings = {.batch_rows = BATCH_ROWS,
        .batch_bytes = 1 << 20,
        .in_flight = 3,
        .retry_min_ms = RETRY_MIN_MS,
        .retry_max_ms = RETRY_MAX_MS,
        .note_ms = NOTE_MS};
    static const uint8_t new_cluster_id[CLUSTER_ID_BYTES] = {9};
    *f = (struct session_fixture){.now_ms = START_MS, .clock_us = 1000};
    flush_session_init(&f->s, &settings, group, 3, false, 4711, &flusher, f);
    flush_session_start(&f->s, 6, new_cluster_id, f->now_ms);
}

void session_fixture_deinit(struct session_fixture *f)
{
    flush_session_stop(&f->s);
    assert_state(f, FLUSH_OFF);
    flush_session_deinit(&f->s);
}

void on_fence_acquired(struct session_fixture *f, uint64_t last_batch)
{
    struct fence_row row = {.epoch = ++f->epoch,
        .last_batch = last_batch,
        .clock_us = f->clock_us++,
        .server.id = f->server,
        .incarnation = f->incarnation};
    flush_session_events.acquired(&f->s, &row);
    session_turn(f);
}

void on_heartbeat(struct session_fixture *f)
{
    flush_session_events.heartbeat_done(&f->s, f->clock_us++);
    session_turn(f);
}

void on_committed(struct session_fixture *f, uint64_t batch)
{
    flush_session_events.committed(&f->s, batch, f->clock_us++);
    session_turn(f);
}

void on_failed(
    struct session_fixture *f, enum flush_error_class class, const char *sqlstate, const char *message)
{
    struct flush_error e;
    flush_error_set(&e, class, sqlstate, "%s", message);
    e.in_rows = class == FLUSH_ERROR_ROW || class == FLUSH_ERROR_TRANSIENT;
    flush_session_events.failed(&f->s, &e);
    session_turn(f);
}

void on_isolated(struct session_fixture *f, uint64_t batch, uint32_t n, const char *message)
{
    struct flush_fault *faults = calloc(n + 1, sizeof *faults);
    assert_non_null(faults);
    for (uint32_t i = 0; i < n; i++) {
        faults[i] =
            (struct flush_fault){.key = bytes_from_text("bad"), .sqlstate = "23514", .message = message};
    }
    flush_session_events.isolated(&f->s, batch, faults, n);
    free(faults);
    session_turn(f);
}

void apply_begin(struct session_fixture *f, uint64_t batch, uint32_t rows)
{
    uint64_t predecessor;
    f->view.applied_index = batch;
    if (rows > 0) {
        f->view.in_flight[f->view.n_in_flight++] = batch;
        f->view.newest_batch = batch;
    }
    if (flush_session_begun(&f->s, batch, rows > 0, &predecessor)) {
        struct flush_batch b;
        flush_batch_init(&b);
        b.id = batch;
        b.predecessor = predecessor;
        b.upserts = rows;
        flush_session_send(&f->s, &b);
    }
    f->view.rows_due = 0;
    session_turn(f);
}

void apply_settled(struct session_fixture *f, uint64_t last_batch)
{
    f->view.last_batch = last_batch;
    f->view.n_in_flight = 0;
    session_turn(f);
}

void session_fixture_active(struct session_fixture *f)
{
    session_fixture_init(f, 0);
    f->view.born = f->view.claimed = true;
    session_turn(f);
    assert_calls(f, "acquire 6");
    on_fence_acquired(f, 0);
    assert_state(f, FLUSH_ACTIVE);
    assert_calls(f, "heartbeat at 0 with copy");
    on_heartbeat(f);
}

void begin_and_send(struct session_fixture *f, uint64_t batch, uint32_t rows)
{
    char want[32];
    f->view.rows_due = rows;
    session_turn(f);
    snprintf(want, sizeof want, "BEGIN %u", rows);
    assert_proposed(f, want);
    apply_begin(f, batch, rows);
}

void reconnect(struct session_fixture *f, uint64_t last_batch)
{
    f->calls[0] = '\0';
    session_pass(f, RETRY_MAX_MS);
    assert_calls(f, "acquire 6");
    on_fence_acquired(f, last_batch);
}

void fail_and_isolate(
    struct session_fixture *f, uint64_t last_batch, uint64_t failed, uint64_t batch, uint32_t rows)
{
    char want[64];
    f->calls[0] = '\0';
    on_failed(f, FLUSH_ERROR_ROW, "23514", "violates check");
    assert_calls(f, "acquire 6"); /* at once: the database itself is well */
    on_fence_acquired(f, last_batch);
    snprintf(want, sizeof want, "ABORT %" PRIu64, failed);
    assert_proposed(f, want);
    apply_settled(f, last_batch);
    on_heartbeat(f); /* the first one of each connection */
    f->calls[0] = '\0';
    begin_and_send(f, batch, rows);
    snprintf(want, sizeof want, "isolate %" PRIu64 "<-%" PRIu64 " of %u", batch, last_batch, rows);
    assert_calls(f, want);
}
