/* A result belongs either to the current fence operation (pg_fence.h), or to the oldest transaction in the
 * list `sent`; the two never overlap. Every failure closes the connection, which rolls back whatever was not
 * committed. The session then acquires the fence again to learn which batches are in the database. */
#include "flush/pg/flush/pg_flusher.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_batch.h"
#include "flush/flush_error.h"
#include "flush/pg/flush/pg_fence.h"
#include "flush/pg/flush/pg_statements.h"
#include "flush/pg/flush/pg_tables.h"
#include "flush/pg/pg_client.h"
#include "flush/pg/pg_connection_internal.h"
#include "flush/pg/pg_result.h"
#include "flush/pg/pg_time.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "proto/base/list.h"

enum sent_kind {
    SENT_BATCH,     /* BEGIN, advance, rows, the clock (if locked_rows is not 0), COMMIT */
    SENT_ISOLATE,   /* BEGIN, advance, SET CONSTRAINTS, rows; the transaction stays open */
    SENT_FINISH,    /* advance (to the same batch), quarantine copy, COMMIT */
    SENT_HEARTBEAT, /* BEGIN, advance (to the same batch), mappings, quarantine, resting groups, COMMIT */
};
/* The statements of one call of flusher.h, until all of them are answered. The "advance" is the statement
 * that checks and updates the fence row (pg_send_advance). */
struct sent {
    struct list link; /* in pg_flusher.sent */
    enum sent_kind kind;
    uint64_t id; /* of the batch; for a heartbeat, of the last batch */
    /* How many results are due, not counting the results that `tables` consumes. */
    int statements;
    int advance; /* the index of the advance among the statements; -1 if a batch is sent again */
    int answered;
    bool locks_first; /* the statement before the advance locks the tables */
    int64_t clock_us;
    uint32_t locked_rows; /* for flusher_events.timed, like held_us */
    int64_t held_us;
    struct flush_shared *shared; /* of a heartbeat, or NULL */
    /* For a batch that is contended or has rows of mapped tables: sends the rows, and consumes their results.
     * Otherwise NULL. A batch that is sent again has no other statements. */
    struct pg_table_batch *tables;
};

struct pg_flusher {
    struct pg_client client;
    const struct flusher_events *events;
    void *data;
    uint32_t group;

    struct flush_slots *slots; /* NULL: no limit */
    struct flush_slot slot;
    bool ready;            /* the connection is ready */
    bool holds_fence;      /* the connection has acquired the fence and prepared the batches' statements */
    struct pg_fence fence; /* the current operation, if it is not PG_FENCE_NONE */
    struct list sent;      /* oldest first */
    uint64_t isolated;     /* the batch whose transaction is open until `finish`; 0: none */
    bool impatient;        /* the last batch yields, so its transaction has a short lock timeout */
    struct pg_table_batch *isolated_tables; /* the rows of the isolated batch, or NULL */
    struct buf dropped;      /* flush_batch.dropped of the last batch; it is sent just before COMMIT */
    uint64_t heartbeats;     /* how many were sent */
    bool heartbeat_pending;  /* a heartbeat is not answered yet */
    bool knows_young_ids;    /* the connection has asked for them */
    bool end_holders;        /* the last acquire timed out while it waited for the row's lock */
    char *refusals;          /* flush_error_row_pattern() */
    struct pg_holder holder; /* valid while the fence is held */
    struct pg_tables tables; /* valid while the fence is held */
    bool failure_logged;     /* log only the first failure after a success */
    /* pg_result_blame_raise has found a refusal. wb.flush_isolate cannot tell these, so pg_tables searches
     * from now on. */
    bool trigger_raises;
    uint64_t counted_us; /* the last call of pg_flusher_count_time */
};

/* ---- the time of each table ---- */

static bool sent_awaits_table_rows(const struct sent *sent)
{
    return sent->tables != NULL && sent->answered > sent->advance && pg_table_batch_pending(sent->tables);
}

/* Is the server working on the rows of a table? *@map is then NULL for table entry. */
static bool sent_runs_table(const struct sent *sent, const struct map **map)
{
    if (sent->tables != NULL) {
        return sent_awaits_table_rows(sent) && pg_table_batch_runs(sent->tables, map);
    }
    *map = NULL;
    return sent->answered > sent->advance &&
           (sent->kind == SENT_ISOLATE ||
               (sent->kind == SENT_BATCH && sent->answered < sent->statements - 1));
}

void pg_flusher_count_time(struct pg_flusher *f)
{
    const struct pg_site *site = f->client.config.site;
    const struct map *map;
    uint64_t now_us = clock_boot_ns() / 1000;
    if (!list_empty(&f->sent) && site != NULL && site->tables != NULL &&
        sent_runs_table(list_entry(f->sent.next, struct sent, link), &map)) {
        table_counts_of(site->tables, map)->total.flush_us += now_us - f->counted_us;
    }
    f->counted_us = now_us;
}

/* ---- closing and failing ---- */

static void sent_free(struct sent *sent)
{
    pg_table_batch_destroy(sent->tables);
    free(sent);
}

/* Close the connection and drop everything pending, without an event. */
static void flusher_reset(struct pg_flusher *f)
{
    pg_client_disconnect(&f->client);
    f->ready = false;
    f->holds_fence = false;
    pg_fence_reset(&f->fence);
    for (struct list *node; (node = list_pop_front(&f->sent)) != NULL;) {
        sent_free(list_entry(node, struct sent, link));
    }
    pg_table_batch_destroy(f->isolated_tables);
    f->isolated_tables = NULL;
    maps_unref(f->tables.maps);
    f->tables = (struct pg_tables){.maps = NULL};
    f->isolated = 0;
    f->heartbeat_pending = false;
    if (f->slots != NULL) {
        flush_slots_release(f->slots, &f->slot);
    }
}

static void flusher_log_ended_backends(const struct pg_flusher *f)
{
    for (int i = 0; i < f->fence.n_ended; i++) {
        log_warn(f->client.config.logger, "flush-backend-ended",
            "group=%" PRIu32 " backend=%d reason=\"a transaction of this group kept the fence row locked\"",
            f->group, f->fence.ended[i]);
    }
}

/* Whether an acquire may have waited for a lock in vain: lock_timeout (55P03), or a shorter
 * statement_timeout (57014). */
static bool is_wait_timeout(const struct flush_error *error)
{
    return strcmp(error->sqlstate, SQLSTATE_LOCKED) == 0 || strcmp(error->sqlstate, SQLSTATE_SLOW) == 0;
}

/* Disconnect, log, and fire `failed`. @error is copied first, because it may point into state that the reset
 * clears. */
static void flusher_fail(struct pg_flusher *f, const struct flush_error *error)
{
    struct flush_error copy = *error;
    f->fence.spares_entry = is_wait_timeout(&copy);
    if (f->fence.operation == PG_FENCE_ACQUIRE) {
        flusher_log_ended_backends(f);
        f->end_holders = is_wait_timeout(&copy);
    }
    flusher_reset(f);
    if (copy.class == FLUSH_ERROR_MAPS) {
        log_info(f->client.config.logger, "flush-maps-changed", "group=%" PRIu32 " message=\"%s\"", f->group,
            copy.message);
    } else if (!f->failure_logged && strcmp(copy.sqlstate, SQLSTATE_MISSING) != 0) {
        f->failure_logged = true;
        log_warn(f->client.config.logger, "flush-connection-failed",
            "group=%" PRIu32 " class=%s sqlstate=%s message=\"%s\"", f->group,
            flush_error_class_name(copy.class), copy.sqlstate, copy.message);
    }
    f->events->failed(f->data, &copy);
}

/* ---- events of the connection ---- */

static void flusher_on_ready(void *data)
{
    struct pg_flusher *f = data;
    f->ready = true;
    if (f->fence.operation != PG_FENCE_NONE) {
        pg_fence_begin(&f->fence, f->client.conn);
    }
}

static void flusher_on_lost(void *data, const struct flush_error *error)
{
    struct pg_flusher *f = data;
    if (f->fence.operation == PG_FENCE_NONE && list_empty(&f->sent) && !f->holds_fence) {
        flusher_reset(f); /* the connection was idle, and no call is waiting for an event */
        return;
    }
    flusher_fail(f, error);
}

static const char *sent_name(enum sent_kind kind)
{
    return kind == SENT_HEARTBEAT ? "the heartbeat after batch" : "batch";
}

/* Correct the class of @error by the statement of @sent that failed. Only the statements for a batch's rows,
 * and its COMMIT, can fail because of a row. A ROW error anywhere else, or one that isolation has not caught,
 * becomes HALT: otherwise the flush would isolate rows for ever, and find none. */
static void flusher_classify_error(
    struct pg_flusher *f, const struct sent *sent, const PGresult *result, struct flush_error *error)
{
    bool commit = sent->kind == SENT_FINISH && sent->answered == sent->statements;
    if (sent->locks_first && sent->answered == sent->advance) {
        pg_tables_blame_mappings(error);
    } else if ((sent->kind == SENT_BATCH || sent->kind == SENT_ISOLATE) &&
               sent->answered - 1 > sent->advance) {
        error->in_rows = true;
        if (sent->tables != NULL) { /* COMMIT has failed, which runs the deferred triggers */
            pg_tables_blame_rows(error);
        }
    }
    if ((error->in_rows || commit) && pg_result_blame_raise(result, sent->tables != NULL, error)) {
        f->trigger_raises = true;
        return;
    }
    if (error->class != FLUSH_ERROR_ROW || commit || (error->in_rows && sent->kind == SENT_BATCH)) {
        return;
    }
    struct flush_error was = *error;
    flush_error_set(error, FLUSH_ERROR_HALT, was.sqlstate,
        "%s (no row of the batch is at fault: something was added to schema %s that refuses this)",
        was.message, f->fence.schema);
}

/* Check the result of a statement of @sent. The tag of a successful COMMIT is COMMIT; after an error in
 * the transaction it is ROLLBACK. */
static bool sent_check_result(struct sent *sent, const PGresult *result, struct flush_error *error)
{
    sent->answered++;
    bool last = sent->answered == sent->statements && sent->kind != SENT_ISOLATE;
    int64_t clock;
    if (!pg_result_ok(result)) {
        char what[64];
        snprintf(what, sizeof what, "%s %" PRIu64, sent_name(sent->kind), sent->id);
        pg_result_write_error(result, what, error);
        return false;
    }
    if (last && !pg_result_tag_is(result, "COMMIT")) {
        flush_error_set(error, FLUSH_ERROR_OUTAGE, NULL, "%s %" PRIu64 ": the server answered COMMIT with %s",
            sent_name(sent->kind), sent->id, PQcmdStatus((PGresult *)(uintptr_t)result));
        return false;
    }
    if (sent->shared != NULL && sent->answered == sent->statements - 1) {
        pg_read_resting(result, sent->shared);
    }
    if (sent->locked_rows > 0 && sent->answered == sent->statements - 1 &&
        pg_result_int8(result, 0, 0, &clock)) {
        sent->held_us = pg_time_to_unix_us(clock) - sent->clock_us;
    }
    if (sent->answered - 1 == sent->advance) {
        if (!pg_result_int8(result, 0, 0, &clock)) {
            flush_error_set(error, FLUSH_ERROR_OUTAGE, NULL,
                "%s %" PRIu64 ": the server gave no usable answer about its clock", sent_name(sent->kind),
                sent->id);
            return false;
        }
        sent->clock_us = pg_time_to_unix_us(clock);
    }
    return true;
}

static void flusher_report_faults(
    struct pg_flusher *f, uint64_t id, const struct flush_fault *faults, uint32_t n, uint32_t tries)
{
    /* Do not log a yielding batch that has passed its first try, or was stopped by its probes for locks. */
    if (tries > 1 || (n > 0 && tries > 0) || !f->impatient) {
        log_info(f->client.config.logger, "flush-isolated",
            "group=%" PRIu32 " batch=%" PRIu64 " refused=%" PRIu32 " tries=%" PRIu32, f->group, id, n, tries);
    }
    f->isolated = id;
    f->events->isolated(f->data, id, faults, n);
}

/* Report the rows that flush_isolate has returned. */
static void flusher_on_isolated(struct pg_flusher *f, uint64_t id, const PGresult *result)
{
    int rows = PQntuples(result);
    uint32_t n = 0;
    struct flush_fault *faults = xcalloc((size_t)rows + 1, sizeof *faults);
    struct flush_error *errors = xcalloc((size_t)rows + 1, sizeof *errors); /* hold the faults' messages */
    int32_t tries = 0;
    bool odd = !pg_result_int4(result, 0, 0, &tries);
    for (int i = 0; i < rows && !odd && !pg_result_is_null(result, i, 1); i++) {
        struct bytes state, words;
        odd = !pg_result_bytes(result, i, 1, &faults[n].key) || !pg_result_bytes(result, i, 2, &state) ||
              !pg_result_bytes(result, i, 3, &words) || state.len != sizeof faults[n].sqlstate - 1;
        if (!odd) {
            memcpy(faults[n].sqlstate, state.data, state.len);
            flush_error_set(
                &errors[n], FLUSH_ERROR_ROW, NULL, "%.*s", (int)words.len, (const char *)words.data);
            faults[n].message = errors[n].message;
            n++;
        }
    }
    if (odd) {
        struct flush_error error;
        flush_error_set(&error, FLUSH_ERROR_OUTAGE, NULL,
            "batch %" PRIu64 ": the server gave no usable answer about the rows that it refuses", id);
        flusher_fail(f, &error);
    } else {
        flusher_report_faults(f, id, faults, n, (uint32_t)tries);
    }
    free(errors);
    free(faults);
}

/* Report that all statements of @sent have succeeded. */
static void flusher_on_sent_done(struct pg_flusher *f, struct sent *sent, const PGresult *result)
{
    switch (sent->kind) {
    case SENT_BATCH:
    case SENT_FINISH:
        if (sent->locked_rows > 0) {
            f->events->timed(f->data, sent->locked_rows, sent->held_us);
        }
        if (sent->tables != NULL && f->events->stored != NULL) {
            f->events->stored(f->data, sent->id, pg_table_batch_outcome(sent->tables));
        }
        if (f->holds_fence) { /* the event `stored` may have disconnected */
            f->events->committed(f->data, sent->id, sent->clock_us);
        }
        return;
    case SENT_ISOLATE:
        if (sent->tables != NULL) {
            uint32_t n, tries;
            const struct flush_fault *faults = pg_table_batch_faults(sent->tables, &n, &tries);
            f->isolated_tables = sent->tables;
            sent->tables = NULL;
            flusher_report_faults(f, sent->id, faults, n, tries);
        } else {
            flusher_on_isolated(f, sent->id, result);
        }
        return;
    case SENT_HEARTBEAT:
        f->heartbeat_pending = false;
        f->events->heartbeat_done(f->data, sent->clock_us);
        return;
    }
    CHECK(false);
}

static void flusher_on_sent_result(struct pg_flusher *f, PGresult *result)
{
    CHECK(!list_empty(&f->sent)); /* pg_connection gives each statement one result */
    struct sent *sent = list_entry(f->sent.next, struct sent, link);
    struct flush_error error;
    bool ok;
    pg_flusher_count_time(f);
    if (sent_awaits_table_rows(sent)) {
        ok = pg_table_batch_result(sent->tables, result, &error);
    } else {
        ok = sent_check_result(sent, result, &error);
    }
    if (!ok) {
        flusher_classify_error(f, sent, result, &error);
        flusher_fail(f, &error);
    } else if (sent->answered == sent->statements && !sent_awaits_table_rows(sent)) {
        list_remove(&sent->link);
        flusher_on_sent_done(f, sent, result);
        sent_free(sent);
    }
    PQclear(result);
}

static void flusher_use_version_7(struct pg_flusher *f)
{
    f->holder.sums_sql = f->fence.sql[SCHEMA_UPDATE_QUARANTINE_SUMS];
    f->holder.typed_sql = f->fence.sql[SCHEMA_UPSERT_TYPED];
}

static void flusher_log_takeover(const struct pg_flusher *f, const struct pg_fence *claim)
{
    if (claim->expected.found != FLUSH_DB_FOREIGN) {
        return;
    }
    char old_id[CLUSTER_ID_TEXT_BYTES], new_id[CLUSTER_ID_TEXT_BYTES];
    cluster_id_text(claim->expected.cluster_id, old_id);
    cluster_id_text(claim->id.cluster_id, new_id);
    log_warn(f->client.config.logger, "database-taken-over",
        "old_cluster=%s new_cluster=%s detail=\"the old cluster can never write to this database again\"",
        old_id, new_id);
}

static void flusher_log_acquired(struct pg_flusher *f, const struct pg_fence *ended)
{
    char server[SERVER_ID_TEXT_BYTES];
    log_info(f->client.config.logger, "fence-taken",
        "group=%" PRIu32 " term=%" PRIu64 " epoch=%" PRIu64 " last_batch=%" PRIu64 " backend=%d server=%s",
        f->group, ended->term, ended->row.epoch, ended->row.last_batch,
        pg_connection_backend_pid(f->client.conn), server_id_text(ended->row.server.id, server));
}

static void flusher_on_fence_step(struct pg_flusher *f, enum pg_fence_step step)
{
    if (step == PG_FENCE_CONTINUE) {
        return;
    }
    if (step == PG_FENCE_FAILED) {
        flusher_fail(f, &f->fence.error);
        return;
    }
    f->failure_logged = false;
    if (f->fence.operation == PG_FENCE_ACQUIRE) {
        flusher_log_ended_backends(f);
    }
    struct pg_fence ended = f->fence; /* a copy: the event below may begin another operation */
    pg_fence_reset(&f->fence);
    if (f->slots != NULL && ended.operation != PG_FENCE_ACQUIRE) {
        flusher_reset(f); /* release the slot: the next call may come much later */
    }
    switch (ended.operation) {
    case PG_FENCE_INSPECT:
        f->events->inspected(f->data, &ended.inspected);
        return;
    case PG_FENCE_CLAIM:
        flusher_log_takeover(f, &ended);
        f->events->claimed(f->data);
        return;
    case PG_FENCE_ACQUIRE:
        f->holds_fence = true;
        f->knows_young_ids = false;
        f->end_holders = false;
        if (f->client.config.site != NULL) {
            f->client.config.site->fence_acquired = true;
        }
        f->tables = (struct pg_tables){.conn = f->client.conn,
            .fence = &f->fence,
            .holder = &f->holder,
            .maps = maps_ref(ended.row.maps)};
        f->holder = (struct pg_holder){.id = ended.id,
            .epoch = ended.row.epoch,
            .lock = pg_fence_lock(f->fence.schema, &ended.id),
            .advance_sql = f->fence.sql[SCHEMA_ADVANCE_BATCH],
            .insert_sql = f->fence.sql[SCHEMA_INSERT_NEW],
            .unprepared = ended.spares_entry ? f->fence.sql : NULL};
        if (ended.row.schema_version >= SCHEMA_VERSION_SUMS) {
            flusher_use_version_7(f);
        }
        ended.row.server = pg_connection_server(f->client.conn);
        flusher_log_acquired(f, &ended);
        f->events->acquired(f->data, &ended.row);
        return;
    case PG_FENCE_MIGRATE:
    case PG_FENCE_NONE:
        break;
    }
    CHECK(false);
}

static void flusher_on_result(void *data, PGresult *result)
{
    struct pg_flusher *f = data;
    if (f->fence.operation != PG_FENCE_NONE) {
        flusher_on_fence_step(f, pg_fence_result(&f->fence, result));
    } else {
        flusher_on_sent_result(f, result);
    }
}

static void flusher_on_synced(void *data)
{
    struct pg_flusher *f = data;
    if (f->fence.operation != PG_FENCE_NONE) {
        flusher_on_fence_step(f, pg_fence_synced(&f->fence, f->client.conn));
    }
}

static const struct pg_connection_events connection_events = {
    .ready = flusher_on_ready,
    .result = flusher_on_result,
    .synced = flusher_on_synced,
    .lost = flusher_on_lost,
};

/* ---- flusher.h ---- */

static void flusher_connect(void *data)
{
    struct pg_flusher *f = data;
    pg_client_connect(&f->client);
}

static void flusher_begin_fence_operation(struct pg_flusher *f, enum pg_fence_operation kind)
{
    CHECK(!f->client.closing && f->fence.operation == PG_FENCE_NONE && list_empty(&f->sent) &&
          f->isolated == 0);
    if (f->holds_fence) {
        flusher_reset(f); /* reconnect: an acquire cannot prepare its statements twice on a connection */
    }
    f->fence.operation = kind;
    if (f->client.conn == NULL) {
        if (f->slots == NULL || flush_slots_acquire(f->slots, &f->slot)) {
            flusher_connect(f);
        }
    } else if (f->ready) {
        pg_fence_begin(&f->fence, f->client.conn);
    }
}

static void flusher_inspect(void *flusher, const uint8_t cluster_id[CLUSTER_ID_BYTES])
{
    struct pg_flusher *f = flusher;
    memcpy(f->fence.id.cluster_id, cluster_id, CLUSTER_ID_BYTES);
    flusher_begin_fence_operation(f, PG_FENCE_INSPECT);
}

static void flusher_claim(
    void *flusher, const struct flush_identity *id, const struct flush_inspected *expected)
{
    struct pg_flusher *f = flusher;
    CHECK(id->group_count > 0 && id->group_count <= LIMIT_GROUPS && id->version_base <= INT64_MAX);
    f->fence.id = *id;
    f->fence.expected = *expected;
    flusher_begin_fence_operation(f, PG_FENCE_CLAIM);
}

static void flusher_acquire(void *flusher, const struct flush_identity *id, uint64_t term)
{
    struct pg_flusher *f = flusher;
    CHECK(id->group == f->group && term <= INT64_MAX);
    f->fence.id = *id;
    f->fence.term = term;
    f->fence.end_holders = f->end_holders;
    flusher_begin_fence_operation(f, PG_FENCE_ACQUIRE);
}

static struct sent *flusher_add_sent(struct pg_flusher *f, enum sent_kind kind, uint64_t id)
{
    struct sent *sent = xcalloc(1, sizeof *sent);
    sent->kind = kind;
    sent->id = id;
    list_push_back(&f->sent, &sent->link);
    return sent;
}

static void flusher_send_dropped(struct pg_flusher *f, struct sent *sent)
{
    if (f->dropped.len > 0) {
        struct pg_params ps = {.n = 0};
        pg_params_bytes(&ps, PG_OID_BYTEA_ARRAY, buf_bytes(&f->dropped));
        pg_connection_query(f->client.conn, f->fence.sql[SCHEMA_RECORD_DROPPED], &ps);
        sent->statements++;
    }
    buf_deinit(&f->dropped);
}

/* Without sequences, the upkeep only trims wb.dropped, which can wait. */
static void flusher_send_upkeep(struct pg_flusher *f, struct sent *sent)
{
    enum { HEARTBEATS_PER_TRIM = 60 };
    bool due = ++f->heartbeats % HEARTBEATS_PER_TRIM == 0 || maps_have_sequence(f->tables.maps);
    if (due && f->fence.row.schema_version >= SCHEMA_VERSION_DROPPED) {
        struct pg_params ps = {.n = 0};
        pg_params_int8(&ps, f->fence.row.ids.incarnation);
        pg_params_int8(&ps, f->fence.row.ids.site);
        pg_connection_query(f->client.conn, f->fence.sql[SCHEMA_UPKEEP], &ps);
        sent->statements++;
    }
}

static void flusher_send_commit(struct pg_flusher *f, struct sent *sent, const struct flush_batch *batch)
{
    pg_connection_request_results(f->client.conn);
    flusher_send_dropped(f, sent);
    for (uint32_t i = 0; i < batch->n_table_rows; i++) {
        if (!batch->table_rows[i].map->kind->appended) {
            sent->locked_rows++;
        }
    }
    if (sent->locked_rows > 0) {
        pg_connection_query(f->client.conn, "SELECT pg_catalog.clock_timestamp()", NULL);
        sent->statements++;
    }
    pg_connection_execute(f->client.conn, PG_STATEMENT_COMMIT, NULL);
    sent->statements++;
}

static void flusher_send_first(struct pg_flusher *f, struct sent *sent, const struct flush_batch *batch)
{
    pg_connection_execute(f->client.conn, PG_STATEMENT_BEGIN, NULL);
    sent->advance = 1;
    if (batch->n_table_rows > 0 || batch->contended || (batch->isolate && f->trigger_raises)) {
        sent->tables = pg_table_batch_create(&f->tables, batch, false);
    }
    sent->locks_first = sent->tables != NULL && !batch->yields;
    if (sent->locks_first) { /* tables before the fence row: the lock order of ALTER TABLE and wb.map */
        pg_table_batch_send_lock(sent->tables);
        sent->advance++;
    }
    pg_send_advance(f->client.conn, &f->holder, batch->predecessor, batch->id, &batch->heartbeat);
    sent->statements = sent->advance + 1;
    if (sent->tables == NULL) {
        pg_connection_request_results(f->client.conn);
    }
    if (sent->tables == NULL && batch->yields) {
        pg_tables_send_patience(&f->tables, true);
        sent->statements++;
    }
    if (sent->tables != NULL) {
        pg_table_batch_send_rows(sent->tables);
    } else if (batch->isolate) {
        sent->statements +=
            pg_send_isolating(f->client.conn, batch, f->fence.sql[SCHEMA_CONSTRAINTS_IMMEDIATE], f->refusals);
    } else {
        sent->statements += pg_send_rows(f->client.conn, &f->holder, batch);
    }
    if (!batch->isolate) {
        flusher_send_commit(f, sent, batch);
    }
}

/* Send an isolated batch again without its locked rows, inside the transaction that is still open. */
static void flusher_send_again(struct pg_flusher *f, struct sent *sent, const struct flush_batch *batch)
{
    CHECK(batch->id == f->isolated && batch->isolate && batch->yields && f->isolated_tables != NULL);
    pg_table_batch_destroy(f->isolated_tables);
    f->isolated_tables = NULL;
    f->isolated = 0;
    sent->advance = -1;
    sent->tables = pg_table_batch_create(&f->tables, batch, true);
    pg_table_batch_send_rows(sent->tables);
}

static void flusher_send(void *flusher, struct flush_batch *batch)
{
    struct pg_flusher *f = flusher;
    CHECK(f->holds_fence && batch->id > batch->predecessor && batch->id <= INT64_MAX);
    CHECK(!batch->isolate || list_empty(&f->sent));
    struct sent *sent = flusher_add_sent(f, batch->isolate ? SENT_ISOLATE : SENT_BATCH, batch->id);
    f->impatient = batch->yields;
    buf_deinit(&f->dropped);
    f->dropped = batch->dropped;
    buf_init(&batch->dropped);
    if (batch->has_types) { /* the schema may have been migrated since the fence was acquired */
        flusher_use_version_7(f);
    }
    if (f->isolated != 0) {
        flusher_send_again(f, sent, batch);
    } else {
        flusher_send_first(f, sent, batch);
    }
    pg_connection_sync(f->client.conn);
    flush_batch_deinit(batch);
    flush_batch_init(batch);
}

static void flusher_finish(
    void *flusher, const struct flush_heartbeat *heartbeat, const struct flush_quarantine *copy)
{
    struct pg_flusher *f = flusher;
    CHECK(f->holds_fence && f->isolated != 0);
    struct sent *sent = flusher_add_sent(f, SENT_FINISH, f->isolated);
    sent->tables = f->isolated_tables;
    f->isolated_tables = NULL;
    f->isolated = 0;
    if (f->impatient) {
        pg_tables_send_patience(&f->tables, false);
        sent->advance = 1;
    }
    pg_send_advance(f->client.conn, &f->holder, sent->id, sent->id, heartbeat);
    sent->statements = sent->advance + 1 + pg_send_quarantine(f->client.conn, &f->holder, copy) + 1;
    flusher_send_dropped(f, sent);
    pg_connection_execute(f->client.conn, PG_STATEMENT_COMMIT, NULL);
    pg_connection_sync(f->client.conn);
}

static void flusher_on_young_ids(void *site, const PGresult *result)
{
    struct id_marks *young_ids = &((struct pg_site *)site)->young_ids;
    struct bytes encoded;
    if (pg_result_bytes(result, 0, 0, &encoded) && !id_marks_decode(encoded, young_ids)) {
        young_ids->n = 0;
    }
}

/* The first heartbeat marks the sequences of new mappings. Until the node has read that, all their ids are
 * young, and the periodic check comes only seconds later. */
static void flusher_ask_for_young_ids(struct pg_flusher *f)
{
    if (!f->knows_young_ids && f->client.config.site != NULL && maps_have_sequence(f->tables.maps)) {
        f->knows_young_ids = true;
        pg_connection_ask(f->client.conn, f->fence.sql[SCHEMA_YOUNG_IDS], NULL, flusher_on_young_ids,
            f->client.config.site);
    }
}

static void flusher_heartbeat(void *flusher, const struct flush_heartbeat *heartbeat,
    const struct flush_quarantine *copy, uint64_t last_batch)
{
    struct pg_flusher *f = flusher;
    CHECK(f->holds_fence && f->isolated == 0 && !f->heartbeat_pending && last_batch <= INT64_MAX);
    struct sent *sent = flusher_add_sent(f, SENT_HEARTBEAT, last_batch);
    f->heartbeat_pending = true;
    pg_connection_execute(f->client.conn, PG_STATEMENT_BEGIN, NULL);
    pg_send_advance(f->client.conn, &f->holder, last_batch, last_batch, heartbeat);
    sent->advance = 1;
    sent->statements = 2 + pg_tables_send_check(&f->tables);
    sent->statements += pg_send_quarantine(f->client.conn, &f->holder, copy) + 1;
    flusher_send_upkeep(f, sent);
    sent->shared = heartbeat->shared;
    if (sent->shared != NULL) {
        pg_send_resting(f->client.conn, &f->fence, sent->shared);
        sent->statements++;
    }
    pg_connection_execute(f->client.conn, PG_STATEMENT_COMMIT, NULL);
    pg_connection_sync(f->client.conn);
    flusher_ask_for_young_ids(f);
}

static void flusher_disconnect(void *flusher)
{
    flusher_reset(flusher);
}

static void flusher_release(void *flusher)
{
    struct pg_flusher *f = flusher;
    CHECK(list_empty(&f->sent) && f->isolated == 0 && f->fence.operation == PG_FENCE_NONE);
    flusher_reset(f);
}

static bool flusher_wanted(void *flusher)
{
    const struct pg_flusher *f = flusher;
    return f->slots != NULL && flush_slots_wanted(f->slots);
}

const struct flusher_ops pg_flusher_ops = {
    .inspect = flusher_inspect,
    .claim = flusher_claim,
    .acquire = flusher_acquire,
    .send = flusher_send,
    .finish = flusher_finish,
    .heartbeat = flusher_heartbeat,
    .disconnect = flusher_disconnect,
    .release = flusher_release,
    .wanted = flusher_wanted,
};

/* ---- create and close ---- */

static void flusher_free(void *owner)
{
    struct pg_flusher *f = owner;
    free(f->refusals);
    buf_deinit(&f->dropped);
    pg_fence_deinit(&f->fence);
    free(f);
}

struct pg_flusher *pg_flusher_create(
    uv_loop_t *loop, const struct pg_flusher_config *config, const struct flusher_events *events, void *data)
{
    const char *schema = config->schema == NULL ? SCHEMA_DEFAULT_NAME : config->schema;
    if (!schema_name_valid(schema)) {
        return NULL;
    }
    struct pg_flusher *f = xcalloc(1, sizeof *f);
    char name[64]; /* SCHEMA_CROWDED_OUT recognizes flush connections by this name */
    snprintf(name, sizeof name, "wbcache node=%" PRIu64 " group=%" PRIu32, config->node_id, config->group);
    const struct pg_connection_config connection = {.loop = loop,
        .dsn = config->dsn,
        .site = config->site,
        .application_name = name,
        .limits = config->limits,
        .rule = {.servers = config->servers, .schema = schema},
        .logger = config->logger};
    pg_client_init(&f->client, &connection, &connection_events, f, flusher_free);
    f->events = events;
    f->data = data;
    f->group = config->group;
    f->slots = config->slots;
    flush_slot_init(&f->slot, flusher_connect, f);
    f->refusals = flush_error_row_pattern();
    pg_fence_init(&f->fence, schema);
    list_init(&f->sent);
    return f;
}

void pg_flusher_close(struct pg_flusher *f, void (*cb)(void *data), void *data)
{
    flusher_reset(f);
    pg_client_close(&f->client, cb, data);
}

uint32_t pg_flusher_max_connections(const struct pg_flusher *f)
{
    return (uint32_t)f->fence.max_connections;
}
