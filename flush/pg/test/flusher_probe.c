#include "flush/pg/test/flusher_probe.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "flush/schema.h"
#include "proto/test/test.h"

static void record(struct probe *p, enum probe_event kind, uint64_t batch)
{
    assert_false(p->in_call);
    assert_true(p->events < 64);
    p->kinds[p->events] = kind;
    p->batches[p->events++] = batch;
    if (p->disconnect_in_next) {
        p->disconnect_in_next = false;
        probe_disconnect(p);
    }
    if (p->in_next != NULL) {
        void (*call)(void *data) = p->in_next;
        p->in_next = NULL;
        call(p->in_next_data);
    }
}

static void on_inspected(void *data, const struct flush_inspected *found)
{
    struct probe *p = data;
    p->inspected = *found;
    record(p, PROBE_INSPECTED, 0);
}

static void on_claimed(void *data)
{
    record(data, PROBE_CLAIMED, 0);
}

static void on_acquired(void *data, const struct fence_row *row)
{
    struct probe *p = data;
    p->row = *row;
    record(p, PROBE_ACQUIRED, 0);
}

static void on_committed(void *data, uint64_t batch, int64_t clock_us)
{
    struct probe *p = data;
    p->clock_us = clock_us;
    record(p, PROBE_COMMITTED, batch);
}

static void on_stored(void *data, uint64_t batch, struct flush_outcome outcome)
{
    struct probe *p = data;
    struct bytes exact = outcome.exact;
    (void)batch;
    p->duplicates = outcome.duplicates;
    for (size_t i = 0; i < 8 * exact.len && i < sizeof p->exact - 1; i++) {
        p->exact[i] = (exact.data[i / 8] >> i % 8 & 1) != 0 ? '1' : '0';
    }
}

static void on_timed(void *data, uint32_t rows, int64_t held_us)
{
    struct probe *p = data;
    p->locked_rows = rows;
    p->held_us = held_us;
}

static void on_isolated(void *data, uint64_t batch, const struct flush_fault *faults, uint32_t n)
{
    struct probe *p = data;
    p->n_faults = n;
    for (uint32_t i = 0; i < n && i < PROBE_FAULTS_MAX; i++) {
        struct probe_fault *copy = &p->faults[i];
        snprintf(
            copy->key, sizeof copy->key, "%.*s", (int)faults[i].key.len, (const char *)faults[i].key.data);
        snprintf(copy->sqlstate, sizeof copy->sqlstate, "%s", faults[i].sqlstate);
        snprintf(copy->message, sizeof copy->message, "%s", faults[i].message);
    }
    record(p, PROBE_ISOLATED, batch);
}

static void on_heartbeat(void *data, int64_t clock_us)
{
    struct probe *p = data;
    p->clock_us = clock_us;
    record(p, PROBE_HEARTBEAT, 0);
}

static void on_failed(void *data, const struct flush_error *error)
{
    struct probe *p = data;
    p->error = *error;
    record(p, PROBE_FAILED, 0);
}

static const struct flusher_events events = {
    .inspected = on_inspected,
    .claimed = on_claimed,
    .acquired = on_acquired,
    .stored = on_stored,
    .timed = on_timed,
    .committed = on_committed,
    .isolated = on_isolated,
    .heartbeat_done = on_heartbeat,
    .failed = on_failed,
};

void probe_open(struct probe *p, const char *dsn, uint32_t group, const struct pg_limits *limits)
{
    probe_open_schema(p, dsn, group, limits, NULL);
}

void probe_open_schema(
    struct probe *p, const char *dsn, uint32_t group, const struct pg_limits *limits, const char *schema)
{
    *p = (struct probe){.events = 0};
    assert_int_equal(uv_loop_init(&p->loop), 0);
    struct pg_flusher_config config = {.dsn = dsn, .schema = schema, .node_id = 7, .group = group};
    if (limits != NULL) {
        config.limits = *limits;
    }
    p->flusher = pg_flusher_create(&p->loop, &config, &events, p);
    assert_non_null(p->flusher);
}

struct flush_identity probe_open_fresh(
    struct probe *p, const char *dsn, uint32_t group, const struct pg_limits *limits)
{
    struct flush_identity id = probe_cluster(1, group, 0);
    execute("DROP SCHEMA IF EXISTS wb CASCADE");
    probe_open(p, dsn, group, NULL); /* on a slow machine, the schema takes longer than a test's limits */
    probe_claim(p, &id, FLUSH_DB_EMPTY, NULL);
    assert_int_equal(probe_next(p), PROBE_CLAIMED);
    if (limits != NULL) {
        probe_close(p);
        probe_open(p, dsn, group, limits);
    }
    probe_acquire(p, &id, 1);
    return id;
}

static void on_closed(void *data)
{
    struct probe *p = data;
    assert_false(p->in_call);
    p->flusher = NULL;
}

void probe_close(struct probe *p)
{
    unsigned before = p->events;
    p->in_call = true;
    pg_flusher_close(p->flusher, on_closed, p);
    p->in_call = false;
    uv_run(&p->loop, UV_RUN_DEFAULT);
    assert_null(p->flusher);
    assert_int_equal(p->events, before);
    assert_int_equal(uv_loop_close(&p->loop), 0);
}

static void on_guard(uv_timer_t *timer)
{
    *(bool *)timer->data = true;
}

struct awaited_count {
    const unsigned *count;
    unsigned wanted;
};

/* A turn runs its timers before it polls, and would block even if one of them gave the awaited event. */
static void stop_if_counted(uv_prepare_t *prepare)
{
    const struct awaited_count *awaited = prepare->data;
    if (*awaited->count >= awaited->wanted) {
        uv_stop(prepare->loop);
    }
}

void run_until(uv_loop_t *loop, const unsigned *count, unsigned wanted)
{
    bool late = false;
    uv_timer_t guard;
    uv_timer_init(loop, &guard);
    guard.data = &late;
    uv_update_time(loop);
    uv_timer_start(&guard, on_guard, 60000, 0);
    struct awaited_count awaited = {count, wanted};
    uv_prepare_t prepare;
    uv_prepare_init(loop, &prepare);
    prepare.data = &awaited;
    uv_prepare_start(&prepare, stop_if_counted);
    while (*count < wanted && !late) {
        uv_run(loop, UV_RUN_ONCE);
    }
    uv_close((uv_handle_t *)&prepare, NULL);
    uv_close((uv_handle_t *)&guard, NULL);
    uv_run(loop, UV_RUN_NOWAIT); /* close them before this stack frame ends */
    assert_false(late);
}

enum probe_event probe_next(struct probe *p)
{
    run_until(&p->loop, &p->events, p->seen + 1);
    return p->kinds[p->seen++];
}

static void fail_with_error(const struct probe *p)
{
    fail_msg("%s %s: %s", flush_error_class_name(p->error.class), p->error.sqlstate, p->error.message);
}

void probe_assert_committed(struct probe *p, uint64_t batch)
{
    if (probe_next(p) != PROBE_COMMITTED) {
        fail_with_error(p);
    }
    assert_true(p->batches[p->seen - 1] == batch);
}

void probe_assert_failed(struct probe *p, enum flush_error_class class, const char *words)
{
    assert_int_equal(probe_next(p), PROBE_FAILED);
    if (p->error.class != class || strstr(p->error.message, words) == NULL) {
        fail_with_error(p);
    }
}

void probe_turn(struct probe *p)
{
    uv_run(&p->loop, UV_RUN_NOWAIT);
}

void probe_run_until_blocked(struct probe *p, int n)
{
    while (number("SELECT count(*) FROM pg_locks WHERE NOT granted") < n) {
        probe_turn(p);
    }
}

void probe_inspect(struct probe *p, const struct flush_identity *id)
{
    p->in_call = true;
    pg_flusher_ops.inspect(p->flusher, id->cluster_id);
    p->in_call = false;
}

void probe_claim(struct probe *p, const struct flush_identity *id, enum flush_inspection expected,
    const struct flush_identity *expected_id)
{
    struct flush_inspected found = {.found = expected};
    if (expected_id != NULL) {
        memcpy(found.cluster_id, expected_id->cluster_id, CLUSTER_ID_BYTES);
        found.group_count = expected_id->group_count;
    }
    p->in_call = true;
    pg_flusher_ops.claim(p->flusher, id, &found);
    p->in_call = false;
}

void probe_start_acquire(struct probe *p, const struct flush_identity *id, uint64_t term)
{
    p->in_call = true;
    pg_flusher_ops.acquire(p->flusher, id, term);
    p->in_call = false;
}

void probe_acquire(struct probe *p, const struct flush_identity *id, uint64_t term)
{
    probe_start_acquire(p, id, term);
    if (probe_next(p) != PROBE_ACQUIRED) {
        fail_with_error(p);
    }
}

static void send_rows(
    struct probe *p, uint64_t id, uint64_t predecessor, struct flush_row *rows, uint32_t n, bool isolate)
{
    struct flush_batch batch;
    flush_batch_init(&batch);
    flush_batch_build(&batch, id, predecessor, rows, n);
    batch.isolate = isolate;
    p->in_call = true;
    pg_flusher_ops.send(p->flusher, &batch);
    p->in_call = false;
    assert_int_equal(batch.keys.len, 0);
    flush_batch_deinit(&batch);
}

void probe_send(struct probe *p, uint64_t id, uint64_t predecessor, struct flush_row *rows, uint32_t n)
{
    send_rows(p, id, predecessor, rows, n, false);
}

void probe_isolate(
    struct probe *p, uint64_t id, uint64_t predecessor, struct flush_row *rows, uint32_t n, uint32_t refused)
{
    send_rows(p, id, predecessor, rows, n, true);
    if (probe_next(p) != PROBE_ISOLATED) {
        fail_with_error(p);
    }
    assert_true(p->batches[p->seen - 1] == id);
    assert_int_equal(p->n_faults, refused);
}

void probe_finish(
    struct probe *p, const struct flush_heartbeat *heartbeat, const struct flush_quarantine *copy)
{
    bool was = p->in_call;
    p->in_call = true;
    pg_flusher_ops.finish(p->flusher, heartbeat, copy);
    p->in_call = was;
}

void probe_heartbeat(struct probe *p, const struct flush_heartbeat *heartbeat,
    const struct flush_quarantine *copy, uint64_t last_batch)
{
    p->in_call = true;
    pg_flusher_ops.heartbeat(p->flusher, heartbeat, copy, last_batch);
    p->in_call = false;
}

void probe_disconnect(struct probe *p)
{
    bool was = p->in_call;
    p->in_call = true;
    pg_flusher_ops.disconnect(p->flusher);
    p->in_call = was;
}

void probe_create_base_schema(void)
{
    execute("DROP SCHEMA IF EXISTS wb CASCADE");
    char *sql = schema_step_sql(SCHEMA_VERSION_BASE, "wb");
    execute(sql);
    free(sql);
    execute("INSERT INTO wb.flush_state SELECT g, repeat('01', 16)::uuid, 3, 0, 0, 0, 0"
            " FROM generate_series(0, 2) AS g");
}

struct flush_identity probe_cluster(uint8_t name, uint32_t group, uint64_t version_base)
{
    struct flush_identity id = {.group_count = 3, .group = group, .version_base = version_base};
    memset(id.cluster_id, name, CLUSTER_ID_BYTES);
    return id;
}

struct flush_row probe_row(const char *key, const char *value, uint64_t version)
{
    return (struct flush_row){
        .key = bytes_from_text(key), .value = bytes_from_text(value), .version = version};
}
