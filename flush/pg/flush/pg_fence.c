/* Inspect, claim and migrate; the acquire is in pg_fence_acquire.c. An operation collects the results of one
 * pipeline in f->results. When the pipeline's sync is answered, the operation checks those results, and sends
 * the next pipeline or ends. */
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "flush/pg/flush/pg_fence_internal.h"
#include "flush/pg/pg_result.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

void pg_fence_send(
    struct pg_fence *f, struct pg_connection *c, enum schema_sql which, const struct pg_params *ps)
{
    pg_connection_query(c, f->sql[which], ps);
}

void pg_fence_send_text(struct pg_fence *f, struct pg_connection *c, enum schema_sql which, const char *text)
{
    struct pg_params ps = {.n = 0};
    pg_params_text(&ps, text);
    pg_fence_send(f, c, which, &ps);
}

/* Send the step that leads to @version. Returns false if there is no such step. */
static bool fence_send_step(struct pg_fence *f, struct pg_connection *c, int version)
{
    char *sql = schema_step_sql(version, f->schema_name);
    if (sql == NULL) {
        return false;
    }
    pg_connection_query(c, sql, NULL);
    free(sql);
    return true;
}

enum pg_fence_step pg_fence_fail(struct pg_fence *f, enum flush_error_class class, const char *format, ...)
{
    char text[sizeof f->error.message];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    flush_error_set(&f->error, class, NULL, "%s", text);
    return PG_FENCE_FAILED;
}

enum pg_fence_step pg_fence_fail_damaged(struct pg_fence *f, const char *table)
{
    return pg_fence_fail(f, FLUSH_ERROR_HALT,
        "%s in schema %s is not as this version makes it: do not change these tables by hand", table,
        f->schema);
}

enum pg_fence_step pg_fence_fail_missing(struct pg_fence *f)
{
    char our_id[CLUSTER_ID_TEXT_BYTES];
    cluster_id_text(f->id.cluster_id, our_id);
    return pg_fence_fail(f, FLUSH_ERROR_HALT,
        "this database has no fence rows of cluster %s in schema %s; it is not the database that this"
        " cluster filled, or it was emptied: point the node to the right one, or restore it",
        our_id, f->schema);
}

/* ---- checks ---- */

/* A server in recovery may lack recent commits, so nothing that it contains may be used. */
enum pg_fence_step pg_fence_check_server(struct pg_fence *f, const PGresult *result, bool *table_exists)
{
    bool in_recovery, read_only;
    if (!pg_result_bool(result, 0, 0, &in_recovery) || !pg_result_bool(result, 0, 1, &read_only) ||
        !pg_result_bool(result, 0, 2, table_exists)) {
        return pg_fence_fail(f, FLUSH_ERROR_OUTAGE, "the server gave no usable answer about its state");
    }
    if (in_recovery) {
        return pg_fence_fail(f, FLUSH_ERROR_OUTAGE,
            "the server is a standby or still recovering: waiting for a primary;"
            " check the address if it stays so");
    }
    if (read_only) {
        return pg_fence_fail(
            f, FLUSH_ERROR_OUTAGE, "the server is read-only (default_transaction_read_only): waiting");
    }
    return PG_FENCE_CONTINUE;
}

/* ---- the rows of flush_state, as SCHEMA_SELECT_STATE returns them ---- */

struct state_row {
    int32_t group;
    uint8_t cluster_id[CLUSTER_ID_BYTES];
    int32_t group_count;
    int64_t version_base;
    int64_t epoch;
    int64_t last_batch;
};

static bool state_row_read(const PGresult *result, int row, struct state_row *out)
{
    return pg_result_int4(result, row, 0, &out->group) && pg_result_uuid(result, row, 1, out->cluster_id) &&
           pg_result_int4(result, row, 2, &out->group_count) &&
           pg_result_int8(result, row, 3, &out->version_base) &&
           pg_result_int8(result, row, 4, &out->epoch) && pg_result_int8(result, row, 5, &out->last_batch) &&
           out->version_base >= 0 && out->last_batch >= 0 && out->group_count > 0;
}

/* Return a version above all versions that the cluster of @row can have written, up to its last batch and in
 * the next @entries_more log entries; at most INT64_MAX. A version is base + (log index << 16 | ordinal). */
static uint64_t state_row_version_ceiling(const struct state_row *row, uint64_t entries_more)
{
    uint64_t index;
    if (__builtin_add_overflow((uint64_t)row->last_batch, entries_more, &index) ||
        index > (INT64_MAX >> 16) || (uint64_t)row->version_base + (index << 16) > INT64_MAX) {
        return INT64_MAX;
    }
    return (uint64_t)row->version_base + (index << 16);
}

bool pg_fence_same_cluster(const uint8_t a[CLUSTER_ID_BYTES], const uint8_t b[CLUSTER_ID_BYTES])
{
    return memcmp(a, b, CLUSTER_ID_BYTES) == 0;
}

enum pg_fence_step pg_fence_check_version(struct pg_fence *f, const PGresult *result)
{
    int32_t version, readable_from;
    if (!pg_result_int4(result, 0, 0, &version)) {
        return pg_fence_fail_damaged(f, "table meta");
    }
    if (!pg_result_int4(result, 0, 1, &readable_from)) {
        readable_from = version;
    }
    if (version > 0 && version < SCHEMA_VERSION_BASE) {
        return pg_fence_fail(f, FLUSH_ERROR_HALT,
            "schema %s has version %" PRId32
            ", this node writes version %d: a schema below version %d is from"
            " before the first release, and cannot be migrated; use another schema or database",
            f->schema, version, SCHEMA_VERSION, SCHEMA_VERSION_BASE);
    }
    if (version <= 0 || readable_from > SCHEMA_VERSION) {
        return pg_fence_fail(f, FLUSH_ERROR_HALT,
            "schema %s has version %" PRId32 ", this node writes version %d: run the version that fits",
            f->schema, version, SCHEMA_VERSION);
    }
    return PG_FENCE_CONTINUE;
}

/* ---- inspect ---- */

static enum pg_fence_step fence_inspect_rows(struct pg_fence *f, const PGresult *rows)
{
    /* Our new version base must stay above the found cluster's versions, even if that cluster writes 2^32
     * more log entries. */
    const uint64_t entries_more = UINT64_C(1) << 32;
    struct flush_inspected *found = &f->inspected;
    for (int i = 0; i < PQntuples(rows); i++) {
        struct state_row row;
        bool may_have_flag;
        if (!state_row_read(rows, i, &row) || !pg_result_bool(rows, i, 6, &may_have_flag)) {
            return pg_fence_fail_damaged(f, "table flush_state");
        }
        found->may_have_flag = found->may_have_flag || may_have_flag;
        enum flush_inspection is =
            pg_fence_same_cluster(row.cluster_id, f->id.cluster_id) ? FLUSH_DB_OURS : FLUSH_DB_FOREIGN;
        if (found->found == FLUSH_DB_EMPTY || (found->found == FLUSH_DB_OURS && is == FLUSH_DB_FOREIGN)) {
            found->found = is;
            memcpy(found->cluster_id, row.cluster_id, CLUSTER_ID_BYTES);
            found->group_count = (uint32_t)row.group_count;
        }
        uint64_t ceiling = state_row_version_ceiling(&row, entries_more);
        if (ceiling > found->version_ceiling) {
            found->version_ceiling = ceiling;
        }
    }
    return PG_FENCE_DONE;
}

static enum pg_fence_step fence_inspect_synced(struct pg_fence *f, struct pg_connection *c)
{
    if (f->pipeline == 1 && PQntuples(f->results[0]) == 0 && PQntuples(f->results[1]) == 0) {
        return PG_FENCE_DONE; /* from a dump without data */
    }
    if (f->pipeline == 1) {
        enum pg_fence_step step = pg_fence_check_version(f, f->results[0]);
        if (step != PG_FENCE_CONTINUE) {
            return step;
        }
        return fence_inspect_rows(f, f->results[1]);
    }
    bool table_exists = false;
    enum pg_fence_step step = pg_fence_check_server(f, f->results[0], &table_exists);
    f->inspected = (struct flush_inspected){.found = FLUSH_DB_EMPTY};
    if (step == PG_FENCE_CONTINUE && !table_exists) {
        return PG_FENCE_DONE;
    }
    if (step == PG_FENCE_CONTINUE) {
        pg_fence_send(f, c, SCHEMA_SELECT_META, NULL);
        pg_fence_send(f, c, SCHEMA_SELECT_STATE, NULL);
        pg_connection_sync(c);
    }
    return step;
}

/* ---- claim ----
 * One transaction in three pipelines:
 *   1. lock out other claims, and look at the server
 *   2. create what is missing, and lock the fence rows
 *   3. rewrite the rows if necessary, and COMMIT */

static void fence_claim_create_schema(struct pg_fence *f, struct pg_connection *c)
{
    char *sql = schema_create_sql(f->schema_name);
    pg_connection_query(c, sql, NULL);
    free(sql);
}

/* Check one locked fence row. It must belong to this cluster already, or to the cluster whose database we are
 * adopting. */
static enum pg_fence_step fence_claim_check_row(struct pg_fence *f, const struct state_row *row, bool *ours)
{
    char found_id[CLUSTER_ID_TEXT_BYTES], our_id[CLUSTER_ID_TEXT_BYTES];
    cluster_id_text(row->cluster_id, found_id);
    cluster_id_text(f->id.cluster_id, our_id);
    *ours = pg_fence_same_cluster(row->cluster_id, f->id.cluster_id);
    if (*ours && ((uint32_t)row->group_count != f->id.group_count ||
                     (uint64_t)row->version_base != f->id.version_base)) {
        return pg_fence_fail(f, FLUSH_ERROR_HALT,
            "the fence rows of our cluster %s name %" PRId32 " groups and version base %" PRId64
            ", we have %" PRIu32 " and %" PRIu64 ": this database is of another cluster with the same id",
            found_id, row->group_count, row->version_base, f->id.group_count, f->id.version_base);
    }
    if (*ours) {
        return PG_FENCE_CONTINUE;
    }
    if (f->expected.found != FLUSH_DB_FOREIGN) {
        return pg_fence_fail(f, FLUSH_ERROR_HALT,
            "the database belongs to cluster %s, not to ours (%s): use another database or schema,"
            " or take it over with `wbclient recover --begin-again`",
            found_id, our_id);
    }
    if (!pg_fence_same_cluster(row->cluster_id, f->expected.cluster_id)) {
        return pg_fence_fail(f, FLUSH_ERROR_HALT,
            "the database was to be adopted from another cluster, but now cluster %s holds it:"
            " stop that one, then run `wbclient recover --begin-again`",
            found_id);
    }
    if (f->id.version_base < state_row_version_ceiling(row, 1)) {
        return pg_fence_fail(f, FLUSH_ERROR_HALT,
            "cluster %s has written versions that are not below ours (base %" PRIu64 ", its batch %" PRId64
            "): stop it, empty our data folders, and run `wbclient recover --begin-again`",
            found_id, f->id.version_base, row->last_batch);
    }
    return PG_FENCE_CONTINUE;
}

/* Check that the locked rows are those that the caller has inspected, or are already ours, as after a claim
 * whose COMMIT was not answered. Sets *@rewrite if the rows must be replaced, and sets *@epoch above the
 * epochs of all old rows. */
static enum pg_fence_step fence_claim_check_rows(
    struct pg_fence *f, const PGresult *rows, bool *rewrite, uint64_t *epoch)
{
    char our_id[CLUSTER_ID_TEXT_BYTES];
    cluster_id_text(f->id.cluster_id, our_id);
    uint32_t ours = 0;
    int n = PQntuples(rows);
    *epoch = 0;
    for (int i = 0; i < n; i++) {
        struct state_row row;
        bool is_ours;
        if (!state_row_read(rows, i, &row)) {
            return pg_fence_fail_damaged(f, "table flush_state");
        }
        if (fence_claim_check_row(f, &row, &is_ours) == PG_FENCE_FAILED) {
            return PG_FENCE_FAILED;
        }
        if (is_ours) {
            ours++;
        }
        if ((uint64_t)row.epoch >= *epoch) {
            *epoch = (uint64_t)row.epoch + 1;
        }
    }
    *rewrite = ours == 0;
    if (ours == 0 && n == 0 && f->expected.found == FLUSH_DB_OURS) {
        return pg_fence_fail(f, FLUSH_ERROR_HALT,
            "this database has no fence rows of cluster %s any more: it was emptied, or is another one;"
            " point the node to the right one, or restore it",
            our_id);
    }
    if (ours != 0 && (ours != (uint32_t)n || ours != f->id.group_count)) {
        return pg_fence_fail(f, FLUSH_ERROR_HALT,
            "only %" PRIu32 " of %d fence rows are those of our cluster %s, which has %" PRIu32
            " groups: somebody changed table flush_state by hand; restore it",
            ours, n, our_id, f->id.group_count);
    }
    return PG_FENCE_CONTINUE;
}

static enum pg_fence_step fence_claim_lock_rows(struct pg_fence *f, struct pg_connection *c)
{
    enum { BEGIN, CLAIM_LOCK, SERVER, SCHEMA_EXISTS };
    bool table_exists = false, schema_exists = !pg_result_is_null(f->results[SCHEMA_EXISTS], 0, 0);
    enum pg_fence_step step = pg_fence_check_server(f, f->results[SERVER], &table_exists);
    if (step != PG_FENCE_CONTINUE) {
        return step;
    }
    if (!table_exists && f->expected.found == FLUSH_DB_OURS) {
        char our_id[CLUSTER_ID_TEXT_BYTES];
        cluster_id_text(f->id.cluster_id, our_id);
        return pg_fence_fail(f, FLUSH_ERROR_HALT,
            "schema %s has no fence rows of cluster %s any more: it was dropped,"
            " or this is another database; point the node to the right one, or restore it",
            f->schema, our_id);
    }
    if (!table_exists && !schema_exists) {
        pg_fence_send(f, c, SCHEMA_CREATE_SCHEMA, NULL);
    }
    if (!table_exists) {
        fence_claim_create_schema(f, c);
    } else {
        pg_fence_send(f, c, SCHEMA_BEGIN_IF_EMPTY, NULL);
    }
    pg_fence_send(f, c, SCHEMA_SELECT_META, NULL);
    pg_fence_send(f, c, SCHEMA_SELECT_STATE_LOCKED, NULL);
    pg_connection_sync(c);
    return PG_FENCE_CONTINUE;
}

static enum pg_fence_step fence_claim_rewrite_rows(struct pg_fence *f, struct pg_connection *c)
{
    bool rewrite = false;
    uint64_t epoch = 0;
    enum pg_fence_step step = pg_fence_check_version(f, f->results[f->n_results - 2]);
    if (step == PG_FENCE_CONTINUE) {
        step = fence_claim_check_rows(f, f->results[f->n_results - 1], &rewrite, &epoch);
    }
    if (step != PG_FENCE_CONTINUE) {
        return step;
    }
    if (rewrite) {
        struct pg_params ps = {.n = 0};
        pg_params_uuid(&ps, f->id.cluster_id);
        pg_params_int4(&ps, f->id.group_count);
        pg_params_int8(&ps, f->id.version_base);
        pg_params_int8(&ps, epoch);
        pg_fence_send(f, c, SCHEMA_DELETE_STATE, NULL);
        pg_fence_send(f, c, SCHEMA_DELETE_QUARANTINE, NULL); /* the quarantine copy of the adopted cluster */
        pg_fence_send(f, c, SCHEMA_INSERT_STATE, &ps);
    }
    pg_fence_send(f, c, SCHEMA_COMMIT, NULL);
    pg_connection_sync(c);
    return PG_FENCE_CONTINUE;
}

enum pg_fence_step pg_fence_check_commit(struct pg_fence *f)
{
    if (f->n_results == 0 || !pg_result_tag_is(f->results[f->n_results - 1], "COMMIT")) {
        return pg_fence_fail(f, FLUSH_ERROR_OUTAGE, "the server did not commit, and did not say why");
    }
    return PG_FENCE_DONE;
}

static enum pg_fence_step fence_claim_synced(struct pg_fence *f, struct pg_connection *c)
{
    switch (f->pipeline) {
    case 0:
        return fence_claim_lock_rows(f, c);
    case 1:
        return fence_claim_rewrite_rows(f, c);
    default:
        return pg_fence_check_commit(f);
    }
}

/* ---- migrate ----
 * Apply the next step to the schema, unless the schema has the wanted version. The version is read twice:
 * first without the migration lock, so that a role without the right to that lock succeeds if no step is due;
 * then under the lock, because another migration may have run in between. The step and its COMMIT are sent
 * together, so the server never holds the step's locks while it waits for this node. */

enum { PIPELINE_SERVER, PIPELINE_LOOK, PIPELINE_LOCK, PIPELINE_STEP };

static enum pg_fence_step migrate_send_look(struct pg_fence *f, struct pg_connection *c)
{
    struct pg_params ps = {.n = 0};
    pg_params_int4(&ps, f->id.group);
    pg_fence_send(f, c, SCHEMA_SELECT_FENCE, &ps);
    pg_connection_sync(c);
    return PG_FENCE_CONTINUE;
}

/* Read the schema's version from the last result. Returns PG_FENCE_CONTINUE only if a step is due. */
static enum pg_fence_step migrate_check_look(struct pg_fence *f)
{
    const PGresult *look = f->results[f->n_results - 1];
    uint8_t cluster_id[CLUSTER_ID_BYTES];
    int32_t version;
    f->version = 0;
    if (!pg_result_int4(look, 0, 0, &version)) {
        return pg_fence_fail_damaged(f, "table meta");
    }
    if (!pg_result_uuid(look, 0, 2, cluster_id) || !pg_fence_same_cluster(cluster_id, f->id.cluster_id)) {
        return pg_fence_fail_missing(f);
    }
    f->version = version;
    if (version >= f->wanted_version) {
        return PG_FENCE_DONE;
    }
    return pg_fence_check_version(f, look);
}

static enum pg_fence_step migrate_on_server(struct pg_fence *f, struct pg_connection *c)
{
    bool table_exists = false;
    if (pg_fence_check_server(f, f->results[0], &table_exists) == PG_FENCE_FAILED) {
        return PG_FENCE_FAILED;
    }
    if (!table_exists) {
        return pg_fence_fail_missing(f);
    }
    return migrate_send_look(f, c);
}

static enum pg_fence_step migrate_on_look(struct pg_fence *f, struct pg_connection *c)
{
    enum pg_fence_step step = migrate_check_look(f);
    if (step != PG_FENCE_CONTINUE) {
        return step;
    }
    pg_fence_send(f, c, SCHEMA_BEGIN, NULL);
    pg_fence_send(f, c, SCHEMA_MIGRATION_LOCK, NULL);
    return migrate_send_look(f, c);
}

static enum pg_fence_step migrate_on_lock(struct pg_fence *f, struct pg_connection *c)
{
    enum pg_fence_step step = migrate_check_look(f);
    if (step != PG_FENCE_CONTINUE) {
        return step; /* the owner disconnects, which ends the transaction */
    }
    if (!fence_send_step(f, c, f->version + 1)) {
        return pg_fence_fail(f, FLUSH_ERROR_HALT, "this node cannot migrate schema %s beyond version %d",
            f->schema, f->version);
    }
    pg_fence_send(f, c, SCHEMA_COMMIT, NULL);
    pg_connection_sync(c);
    return PG_FENCE_CONTINUE;
}

static enum pg_fence_step migrate_on_step(struct pg_fence *f)
{
    if (pg_fence_check_commit(f) == PG_FENCE_FAILED) {
        return PG_FENCE_FAILED;
    }
    f->version++;
    f->migrated = true;
    return PG_FENCE_DONE;
}

static enum pg_fence_step fence_migrate_synced(struct pg_fence *f, struct pg_connection *c)
{
    switch (f->pipeline) {
    case PIPELINE_SERVER:
        return migrate_on_server(f, c);
    case PIPELINE_LOOK:
        return migrate_on_look(f, c);
    case PIPELINE_LOCK:
        return migrate_on_lock(f, c);
    default:
        return migrate_on_step(f);
    }
}

/* If the lock or the step has failed with an error that halts, the role probably lacks a right: tell the
 * operator how to migrate by hand, and return PG_FENCE_FAILED. */
static enum pg_fence_step fence_migrate_explain(struct pg_fence *f)
{
    if (f->pipeline < PIPELINE_LOCK || f->error.class != FLUSH_ERROR_HALT) {
        return PG_FENCE_CONTINUE;
    }
    struct flush_error error = f->error;
    flush_error_set(&f->error, error.class, error.sqlstate,
        "this node may not migrate schema %s: the owner of its tables or a superuser must run in the database"
        " what wbnode --config FILE --migration %d prints (%s)",
        f->schema, f->version, error.message);
    return PG_FENCE_FAILED;
}

/* ---- all operations ---- */

void pg_fence_init(struct pg_fence *f, const char *schema)
{
    *f = (struct pg_fence){.schema_name = xstrdup(schema),
        .schema = schema_quoted(schema, NULL),
        .state_table = schema_quoted(schema, "flush_state")};
    for (int i = 0; i < SCHEMA_SQL_COUNT; i++) {
        f->sql[i] = schema_sql((enum schema_sql)i, schema);
    }
}

void pg_fence_deinit(struct pg_fence *f)
{
    for (int i = 0; i < SCHEMA_SQL_COUNT; i++) {
        free(f->sql[i]);
    }
    maps_unref(f->row.maps);
    buf_deinit(&f->id_rows);
    free(f->state_table);
    free(f->schema);
    free(f->schema_name);
}

void pg_fence_begin(struct pg_fence *f, struct pg_connection *c)
{
    f->pipeline = 0;
    switch (f->operation) {
    case PG_FENCE_INSPECT:
    case PG_FENCE_MIGRATE:
        pg_fence_send_text(f, c, SCHEMA_SELECT_SERVER, f->state_table);
        pg_connection_sync(c);
        return;
    case PG_FENCE_CLAIM:
        pg_fence_send(f, c, SCHEMA_BEGIN, NULL);
        pg_fence_send_text(f, c, SCHEMA_CLAIM_LOCK, f->schema);
        pg_fence_send_text(f, c, SCHEMA_SELECT_SERVER, f->state_table);
        pg_fence_send_text(f, c, SCHEMA_SCHEMA_EXISTS, f->schema);
        pg_connection_sync(c);
        return;
    case PG_FENCE_ACQUIRE:
        pg_fence_acquire_begin(f, c);
        return;
    case PG_FENCE_NONE:
        break;
    }
    CHECK(false);
}

static void fence_clear_results(struct pg_fence *f)
{
    for (int i = 0; i < f->n_results; i++) {
        PQclear(f->results[i]);
    }
    f->n_results = 0;
}

/* Set the error of @result, with a better explanation if there is one. */
static enum pg_fence_step fence_fail_by_sql(struct pg_fence *f, const PGresult *result)
{
    pg_result_trigger_error(result, NULL, &f->error);
    if (f->operation == PG_FENCE_ACQUIRE && pg_fence_acquire_explain(f) == PG_FENCE_FAILED) {
        return PG_FENCE_FAILED;
    }
    if (f->error.class == FLUSH_ERROR_ROW) {
        f->error.class = FLUSH_ERROR_HALT; /* there is no batch, so none of its rows can be the cause */
    }
    if (f->operation == PG_FENCE_MIGRATE && fence_migrate_explain(f) == PG_FENCE_FAILED) {
        return PG_FENCE_FAILED;
    }
    if (f->operation == PG_FENCE_CLAIM && strcmp(f->error.sqlstate, "42501") == 0) {
        struct flush_error error = f->error;
        flush_error_set(&f->error, error.class, error.sqlstate,
            "%s (schema %s: the role needs its rights there;"
            " wbnode --migration 0 prints a new schema with them)",
            error.message, f->schema);
    } else if (f->error.class == FLUSH_ERROR_HALT) {
        struct flush_error error = f->error;
        flush_error_set(&f->error, error.class, error.sqlstate,
            "%s (schema %s: the role needs its rights there, and the schema all of its tables)",
            error.message, f->schema);
    }
    return PG_FENCE_FAILED;
}

enum pg_fence_step pg_fence_result(struct pg_fence *f, PGresult *result)
{
    if (!pg_result_ok(result)) {
        enum pg_fence_step step = fence_fail_by_sql(f, result);
        PQclear(result);
        return step;
    }
    CHECK(f->n_results < PG_FENCE_RESULTS_MAX);
    f->results[f->n_results++] = result;
    return PG_FENCE_CONTINUE;
}

enum pg_fence_step pg_fence_synced(struct pg_fence *f, struct pg_connection *c)
{
    enum pg_fence_step step;
    if (f->operation == PG_FENCE_INSPECT) {
        step = fence_inspect_synced(f, c);
    } else if (f->operation == PG_FENCE_CLAIM) {
        step = fence_claim_synced(f, c);
    } else if (f->operation == PG_FENCE_MIGRATE) {
        step = fence_migrate_synced(f, c);
    } else {
        step = pg_fence_acquire_synced(f, c);
    }
    fence_clear_results(f);
    f->pipeline++;
    return step;
}

void pg_fence_reset(struct pg_fence *f)
{
    fence_clear_results(f);
    f->operation = PG_FENCE_NONE;
    f->version = 0;
    f->migrated = false;
}
