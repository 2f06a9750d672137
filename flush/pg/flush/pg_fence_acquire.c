/* Acquire the fence: write our term and a new epoch into the group's fence row. One pipeline: BEGIN; check
 * the server; lock the group's advisory lock; INSERT the missing rows of groups that have split off; UPDATE
 * the row; SELECT the row, to explain an UPDATE that matched nothing; read the mappings; prepare the batches'
 * statements; COMMIT. If the last attempt found the row locked, an extra pipeline first terminates the
 * backends that hold the lock. */
#include <inttypes.h>

#include "flush/flush_error.h"
#include "flush/pg/flush/pg_fence_internal.h"
#include "flush/pg/pg_result.h"
#include "flush/pg/pg_time.h"
#include "proto/base/check.h"

/* Indexes of the pipeline's results. */
enum {
    RESULT_BEGIN,
    RESULT_SERVER,
    RESULT_MARK,
    RESULT_ADD,
    RESULT_UPDATE,
    RESULT_LOOK,
    RESULT_OPEN,
    RESULT_MAPS
};

uint64_t pg_fence_lock(const char *schema, const struct flush_identity *id)
{
    uint64_t lock = bytes_hash(bytes_from_text(schema), id->group);
    return bytes_hash(bytes_of(id->cluster_id, CLUSTER_ID_BYTES), lock);
}

static bool acquire_is_ending_holders(const struct pg_fence *f)
{
    return f->end_holders && f->pipeline == 0;
}

static void acquire_end_holders(struct pg_fence *f, struct pg_connection *c)
{
    struct pg_params ps = {.n = 0};
    pg_params_int4(&ps, f->id.group);
    pg_params_uuid(&ps, f->id.cluster_id);
    pg_params_int4(&ps, f->id.group_count);
    pg_params_int8(&ps, f->term);
    pg_params_int8(&ps, pg_fence_lock(f->schema, &f->id));
    pg_fence_send(f, c, SCHEMA_END_HOLDERS, &ps);
    pg_connection_sync(c);
}

static void acquire_holders_ended(struct pg_fence *f, const PGresult *result)
{
    for (int i = 0; i < PQntuples(result) && f->n_ended < PG_FENCE_ENDED_MAX; i++) {
        int32_t pid;
        if (pg_result_int4(result, i, 0, &pid)) {
            f->ended[f->n_ended++] = pid;
        }
    }
}

/* Prepare the statements inside the transaction, so that a missing table or a wrong type rolls it back. */
static void acquire_prepare_statements(struct pg_fence *f, struct pg_connection *c)
{
    static const struct {
        const char *name;
        enum schema_sql sql;
        Oid types[PG_PARAMS_MAX];
        int n;
    } statements[] = {
        {PG_STATEMENT_BEGIN, SCHEMA_BEGIN, {0}, 0},
        {PG_STATEMENT_COMMIT, SCHEMA_COMMIT, {0}, 0},
        {PG_STATEMENT_ADVANCE, SCHEMA_ADVANCE,
            {PG_OID_INT4, PG_OID_UUID, PG_OID_INT4, PG_OID_INT8, PG_OID_INT8, PG_OID_INT8, PG_OID_INT8,
                PG_OID_TIMESTAMPTZ, PG_OID_INT8, PG_OID_INT8, PG_OID_BOOL},
            11},
        {PG_STATEMENT_UPSERT, SCHEMA_UPSERT,
            {PG_OID_BYTEA_ARRAY, PG_OID_BYTEA_ARRAY, PG_OID_INT8_ARRAY, PG_OID_TIMESTAMPTZ_ARRAY}, 4},
        {PG_STATEMENT_UPSERT_HASHES, SCHEMA_UPSERT_HASHES,
            {PG_OID_BYTEA_ARRAY, PG_OID_BYTEA_ARRAY, PG_OID_INT8_ARRAY, PG_OID_TIMESTAMPTZ_ARRAY,
                PG_OID_BYTEA_ARRAY},
            5},
        {PG_STATEMENT_DELETE, SCHEMA_DELETE, {PG_OID_BYTEA_ARRAY}, 1},
        {PG_STATEMENT_ISOLATE, SCHEMA_ISOLATE,
            {PG_OID_BYTEA_ARRAY, PG_OID_BYTEA_ARRAY, PG_OID_INT8_ARRAY, PG_OID_TIMESTAMPTZ_ARRAY,
                PG_OID_BYTEA_ARRAY, PG_OID_BYTEA_ARRAY, PG_OID_TEXT},
            7},
        {PG_STATEMENT_QUARANTINE_DELETE, SCHEMA_TRIM_QUARANTINE, {PG_OID_INT4, PG_OID_BYTEA_ARRAY}, 2},
        {PG_STATEMENT_QUARANTINE, SCHEMA_UPSERT_QUARANTINE,
            {PG_OID_INT4, PG_OID_BYTEA_ARRAY, PG_OID_BOOL_ARRAY, PG_OID_BYTEA_ARRAY, PG_OID_INT4_ARRAY,
                PG_OID_INT8_ARRAY, PG_OID_TEXT_ARRAY, PG_OID_TEXT_ARRAY, PG_OID_INT4_ARRAY,
                PG_OID_TIMESTAMPTZ_ARRAY, PG_OID_TIMESTAMPTZ_ARRAY, PG_OID_BYTEA_ARRAY},
            12},
    };
    for (size_t i = 0; i < sizeof statements / sizeof statements[0]; i++) {
        const enum schema_sql sql = statements[i].sql;
        bool locks_entry = sql == SCHEMA_UPSERT || sql == SCHEMA_UPSERT_HASHES || sql == SCHEMA_DELETE;
        if (!locks_entry || !f->spares_entry) {
            pg_connection_prepare(c, statements[i].name, f->sql[sql], statements[i].types, statements[i].n);
        }
    }
}

/* Only a cluster that has split needs the right to insert. The others send a statement that does nothing, so
 * that the results keep their places. */
static void acquire_add_fences(struct pg_fence *f, struct pg_connection *c)
{
    if (f->id.groups_known <= f->id.group_count) {
        pg_connection_query(c, "SELECT", NULL);
        return;
    }
    struct pg_params ps = {.n = 0};
    pg_params_uuid(&ps, f->id.cluster_id);
    pg_params_int4(&ps, f->id.group_count);
    pg_params_int4(&ps, f->id.groups_known);
    pg_fence_send(f, c, SCHEMA_ADD_FENCES, &ps);
}

static void acquire_send(struct pg_fence *f, struct pg_connection *c)
{
    struct pg_params mark = {.n = 0}, update = {.n = 0}, look = {.n = 0};
    pg_params_int8(&mark, pg_fence_lock(f->schema, &f->id));
    pg_params_int4(&update, f->id.group);
    pg_params_uuid(&update, f->id.cluster_id);
    pg_params_int4(&update, f->id.group_count);
    pg_params_int8(&update, f->term);
    pg_params_int4(&update, SCHEMA_VERSION_BASE);
    pg_params_int4(&update, SCHEMA_VERSION);
    pg_params_int4(&look, f->id.group);

    pg_fence_send(f, c, SCHEMA_BEGIN, NULL);
    pg_fence_send_text(f, c, SCHEMA_SELECT_SERVER, f->state_table);
    pg_fence_send(f, c, SCHEMA_MARK_BACKEND, &mark);
    acquire_add_fences(f, c);
    pg_fence_send(f, c, SCHEMA_ACQUIRE_FENCE, &update);
    pg_fence_send(f, c, SCHEMA_SELECT_FENCE, &look);
    pg_fence_send(f, c, SCHEMA_OPEN_MAPS, NULL);
    pg_fence_send(f, c, SCHEMA_FETCH_MAPS, NULL);
    acquire_prepare_statements(f, c);
    pg_fence_send(f, c, SCHEMA_COMMIT, NULL);
    pg_connection_sync(c);
}

/* Explain why the UPDATE has found no row. */
static enum pg_fence_step acquire_fail_refused(struct pg_fence *f, const PGresult *look)
{
    uint8_t cluster_id[CLUSTER_ID_BYTES];
    int32_t group_count;
    int64_t term;
    enum pg_fence_step step = pg_fence_check_version(f, look);
    if (step != PG_FENCE_CONTINUE) {
        return step;
    }
    if (pg_result_is_null(look, 0, 2)) {
        return pg_fence_fail_missing(f);
    }
    if (!pg_result_uuid(look, 0, 2, cluster_id) || !pg_result_int4(look, 0, 3, &group_count) ||
        !pg_result_int8(look, 0, 4, &term)) {
        return pg_fence_fail_damaged(f, "table flush_state");
    }
    char found_id[CLUSTER_ID_TEXT_BYTES], our_id[CLUSTER_ID_TEXT_BYTES];
    cluster_id_text(cluster_id, found_id);
    cluster_id_text(f->id.cluster_id, our_id);
    if (!pg_fence_same_cluster(cluster_id, f->id.cluster_id)) {
        return pg_fence_fail(f, FLUSH_ERROR_HALT,
            "the database belongs to another cluster now (%s; ours is %s), which has adopted it; or it is"
            " a backup from before ours. Put the right database back, or stop this cluster"
            " (docs/operate/backup.md)",
            found_id, our_id);
    }
    if ((uint32_t)group_count != f->id.group_count) {
        return pg_fence_fail(f, FLUSH_ERROR_HALT,
            "the fence rows of our cluster %s name %" PRId32 " groups, we have %" PRIu32
            ": somebody changed table flush_state by hand; restore it",
            found_id, group_count, f->id.group_count);
    }
    if ((uint64_t)term > f->term) {
        return pg_fence_fail(f, FLUSH_ERROR_FENCED,
            "a leader of term %" PRId64 " holds the fence of group %" PRIu32 ", ours is term %" PRIu64, term,
            f->id.group, f->term);
    }
    return pg_fence_fail(f, FLUSH_ERROR_TRANSIENT,
        "the fence row of group %" PRIu32 " changed while this node was acquiring it", f->id.group);
}

/* Read the int8[] with the last batch of every group. Each element is a length of 4 bytes and a value of
 * 8. */
static bool acquire_read_last_batches(struct pg_fence *f, const PGresult *updated, uint32_t *n)
{
    enum { ELEMENT_BYTES = 4 + 8 };
    struct bytes array;
    if (!pg_result_bytes(updated, 0, 3, &array) ||
        array.len < PG_ARRAY_HEADER_BYTES + (size_t)f->id.group_count * ELEMENT_BYTES ||
        array.len > PG_ARRAY_HEADER_BYTES + (size_t)LIMIT_GROUPS * ELEMENT_BYTES) {
        return false;
    }
    *n = (uint32_t)((array.len - PG_ARRAY_HEADER_BYTES) / ELEMENT_BYTES);
    for (size_t i = 0; i < *n; i++) {
        const uint8_t *at = array.data + PG_ARRAY_HEADER_BYTES + i * ELEMENT_BYTES + 4;
        f->last_batches[i] = (uint64_t)load_be32(at) << 32 | load_be32(at + 4);
    }
    return true;
}

static void acquire_name_site(struct fence_row *row, struct bytes database, struct server_id server)
{
    uint64_t timeline = server.system ^ ((uint64_t)server.timeline << 32 | server.mark);
    row->ids.site = bytes_hash(database, timeline);
    row->ids.incarnation = (row->incarnation ^ row->ids.site) | 1;
}

void pg_fence_acquire_begin(struct pg_fence *f, struct pg_connection *c)
{
    f->n_ended = 0;
    if (f->end_holders) {
        acquire_end_holders(f, c);
    } else {
        acquire_send(f, c);
    }
}

enum pg_fence_step pg_fence_acquire_synced(struct pg_fence *f, struct pg_connection *c)
{
    if (acquire_is_ending_holders(f)) {
        acquire_holders_ended(f, f->results[0]);
        acquire_send(f, c);
        return PG_FENCE_CONTINUE;
    }
    enum pg_fence_step step = pg_fence_check_commit(f);
    if (step != PG_FENCE_DONE) {
        return step;
    }
    const PGresult *updated = f->results[RESULT_UPDATE];
    int64_t epoch, last_batch, clock, incarnation;
    uint32_t n_last_batches;
    if (PQntuples(updated) == 0) {
        return acquire_fail_refused(f, f->results[RESULT_LOOK]);
    }
    if (PQntuples(updated) != 1 || !pg_result_int8(updated, 0, 0, &epoch) ||
        !pg_result_int8(updated, 0, 1, &last_batch) || !pg_result_int8(updated, 0, 2, &clock) || epoch < 0 ||
        !pg_result_int8(updated, 0, 4, &incarnation) || last_batch < 0 ||
        !acquire_read_last_batches(f, updated, &n_last_batches)) {
        return pg_fence_fail_damaged(f, "table flush_state");
    }
    int32_t version;
    if (!pg_result_int4(f->results[RESULT_LOOK], 0, 0, &version) ||
        !pg_result_int4(f->results[RESULT_LOOK], 0, 5, &f->max_connections)) {
        return pg_fence_fail_damaged(f, "table meta");
    }
    struct bytes encoded;
    struct maps *maps = NULL;
    if (pg_result_bytes(f->results[RESULT_MAPS], 0, 0, &encoded)) {
        maps = maps_decode(encoded);
        if (maps == NULL) {
            return pg_fence_fail_damaged(f, "table mapping");
        }
    }
    maps_unref(f->row.maps);
    f->row = (struct fence_row){.epoch = (uint64_t)epoch,
        .last_batch = (uint64_t)last_batch,
        .clock_us = pg_time_to_unix_us(clock),
        .incarnation = (uint64_t)incarnation,
        .schema_version = version,
        .maps = maps,
        .last_batches = f->last_batches,
        .n_last_batches = n_last_batches};
    if (pg_result_bytes(f->results[RESULT_MAPS], 0, 1, &encoded)) {
        buf_clear(&f->id_rows);
        buf_append(&f->id_rows, encoded.data, encoded.len);
        CHECK(!f->id_rows.failed);
        f->row.ids.rows = buf_bytes(&f->id_rows);
    }
    if (pg_result_bytes(f->results[RESULT_MAPS], 0, 2, &encoded)) {
        struct server_id server = pg_connection_server(c).id;
        int64_t first_start;
        if (server_id_is_start(server) && pg_result_int8(f->results[RESULT_MAPS], 0, 3, &first_start)) {
            server.system = (uint64_t)first_start;
        }
        acquire_name_site(&f->row, encoded, server);
    }
    if (pg_result_bytes(updated, 0, 5, &encoded)) {
        progress_decode(encoded, f->row.last_batch, &f->row.progress);
    }
    return PG_FENCE_DONE;
}

enum pg_fence_step pg_fence_acquire_explain(struct pg_fence *f)
{
    if (acquire_is_ending_holders(f) || f->n_results <= RESULT_SERVER) {
        return PG_FENCE_CONTINUE;
    }
    bool table_exists = false;
    struct flush_error error = f->error;
    if (pg_fence_check_server(f, f->results[RESULT_SERVER], &table_exists) == PG_FENCE_FAILED) {
        return PG_FENCE_FAILED;
    }
    if (!table_exists) {
        return pg_fence_fail_missing(f);
    }
    if (f->n_results > RESULT_LOOK && pg_fence_check_version(f, f->results[RESULT_LOOK]) == PG_FENCE_FAILED) {
        return PG_FENCE_FAILED;
    }
    f->error = error;
    return PG_FENCE_CONTINUE;
}
