/* The transactions of the fake database: checks under the lock, and the COMMIT. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/fakes/fake_fields.h"
#include "cluster-tests/sim/fakes/fake_server.h"
#include "flush/flush_batch.h"
#include "flush/flush_error.h"
#include "flush/pg/pg_time.h"
#include "flush/schema.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum { LOST_COMMIT_PERMILLE = 100 };
enum { OID_BYTEA = 17, OID_INT8 = 20, OID_TIMESTAMPTZ = 1184 };
static const struct fake_refusal row_is_locked = {
    FAKE_AT_STATEMENT, SQLSTATE_LOCKED, "could not obtain lock"};

/* ---- The rows of a batch ---- */

/* Reads PostgreSQL's binary arrays in array_recv's format (see flush/flush_batch.c). */
struct array {
    struct bytes rest;
    uint32_t n;
};

static uint32_t read_be32(struct bytes *b)
{
    CHECK(b->len >= 4);
    uint32_t v = load_be32(b->data);
    *b = bytes_of(b->data + 4, b->len - 4);
    return v;
}

static struct array array_open(const struct buf *content, uint32_t type)
{
    struct array a = {.rest = buf_bytes(content)};
    uint32_t dimensions = read_be32(&a.rest);
    CHECK(dimensions <= 1);
    CHECK(read_be32(&a.rest) <= 1);
    CHECK(read_be32(&a.rest) == type);
    if (dimensions == 1) {
        a.n = read_be32(&a.rest);
        CHECK(read_be32(&a.rest) == 1);
    }
    return a;
}

/* False: NULL. */
static bool array_next(struct array *a, struct bytes *out)
{
    uint32_t len = read_be32(&a->rest);
    if (len == UINT32_MAX) {
        return false;
    }
    CHECK(len <= a->rest.len);
    *out = bytes_of(a->rest.data, len);
    a->rest = bytes_of(a->rest.data + len, a->rest.len - len);
    return true;
}

/* A string has its value in @values, and NULL in @fields unless that is empty. A hash has it the other way
 * round. Other types have their name in @values. */
static void decode_value(struct array *values, struct array *fields, struct buf *hash, struct fake_write *w)
{
    struct bytes json;
    bool has_value = array_next(values, &w->value);
    bool has_fields = fields->n > 0 && array_next(fields, &json);
    CHECK(has_value || has_fields);
    if (has_fields) {
        w->type = has_value ? VALUE_SET : VALUE_HASH;
        while (has_value && !bytes_equal(w->value, bytes_from_text(value_type_stored_name(w->type)))) {
            CHECK(w->type < VALUE_LARGE_LIST);
            w->type++;
        }
        fake_fields_read(w->type, json, hash);
        w->value = buf_bytes(hash);
    }
}

void statement_decode_batch(struct statement *st)
{
    const struct flush_batch *batch = &st->batch;
    struct array keys = array_open(&batch->keys, OID_BYTEA), values = array_open(&batch->values, OID_BYTEA);
    struct array versions = array_open(&batch->versions, OID_INT8);
    struct array expires = array_open(&batch->expires, OID_TIMESTAMPTZ);
    struct array fields = array_open(&batch->fields, OID_BYTEA);
    struct array deleted = array_open(&batch->deleted, OID_BYTEA);
    CHECK(keys.n == batch->upserts && values.n == keys.n && versions.n == keys.n && expires.n == keys.n);
    CHECK(deleted.n == batch->deletes && fields.n == (batch->hashes > 0 ? keys.n : 0));
    size_t n = (size_t)keys.n + deleted.n;
    struct fake_write *writes = xcalloc(n + 1, sizeof *writes);
    st->hashes = xcalloc((size_t)keys.n + 1, sizeof *st->hashes);
    for (size_t i = 0; i < keys.n; i++) {
        struct bytes number;
        CHECK(array_next(&keys, &writes[i].key));
        decode_value(&values, &fields, &st->hashes[i], &writes[i]);
        CHECK(array_next(&versions, &number) && number.len == 8);
        writes[i].version = load_be64(number.data);
        if (array_next(&expires, &number)) {
            CHECK(number.len == 8);
            writes[i].expires_at_ms = pg_time_to_unix_ms((int64_t)load_be64(number.data));
        }
    }
    for (size_t i = keys.n; i < n; i++) {
        CHECK(array_next(&deleted, &writes[i].key));
        writes[i].deleted = true;
    }
    CHECK(keys.rest.len == 0 && values.rest.len == 0 && versions.rest.len == 0 && expires.rest.len == 0);
    CHECK(fields.rest.len == 0 && deleted.rest.len == 0);
    st->writes = writes;
    st->n_writes = n;
}

static bool is_refused(const struct fake_db *db, const struct fake_write *w, struct fake_refusal *why)
{
    return db->refuses != NULL && db->refuses(db->refuses_data, w, why);
}

/* Try the mapped rows of the current batch, without changing the tables. */
static bool tables_accept(const struct backend *b, struct fake_flush *f)
{
    const struct fake_db *db = b->db;
    f->schema = &db->content.schema;
    f->before = &db->content.tuples;
    f->writes = b->current->table_rows;
    f->n = b->current->n_table_rows;
    f->now_ms = (uint64_t)fake_db_clock_us(db) / 1000;
    return f->n == 0 || fake_flush_try(f);
}

static bool table_row_meets_lock(const struct fake_db *db, const struct flush_table_row *w)
{
    for (unsigned i = 0; i < db->n_locked_keys; i++) {
        int row = fake_row_of_key(bytes_from_text(db->locked_keys[i].chars));
        if (row >= 0 && fake_flush_locks(&db->content.schema, &db->content.tuples, w, (unsigned)row)) {
            return true;
        }
    }
    return db->rows_locked;
}

/* ---- Checks ---- */

static struct fake_fence *current_fence(struct backend *b)
{
    return &b->db->content.fences[b->current->identity.group];
}

static void send_answer(struct backend *b, const struct answer *content)
{
    if (b->client != NULL) {
        fake_flusher_answer(b->client, content);
    } else {
        fake_faults_free(content->faults, content->n_faults);
    }
}

void transaction_fail(
    struct backend *b, enum flush_error_class class, const char *sqlstate, const char *message)
{
    struct answer failed = {.kind = ANSWER_FAILED,
        .lock_timeout = b->current->kind == STATEMENT_ACQUIRE && strcmp(sqlstate, "55P03") == 0};
    fake_error(&failed.error, class, sqlstate, message);
    bool passed =
        class != FLUSH_ERROR_FENCED && class != FLUSH_ERROR_PREDECESSOR && class != FLUSH_ERROR_MAPS;
    failed.error.in_rows =
        b->current->kind == STATEMENT_BATCH && passed && b->db->locks[b->current->identity.group].holder == b;
    b->db->refused += !passed;
    send_answer(b, &failed);
}

static bool fence_is_ours(const struct fake_fence *fence, const struct flush_identity *id)
{
    return fence->present && fence->group_count == id->group_count &&
           memcmp(fence->cluster_id, id->cluster_id, CLUSTER_ID_BYTES) == 0;
}

static bool acquire_permitted(struct backend *b)
{
    const struct statement *st = b->current;
    const struct fake_fence *fence = fake_content_describing_fence(&b->db->content, &st->identity);
    if (b->db->on_dial != NULL && b->client != NULL && !b->db->on_dial(b->db->on_data, b->client->servers)) {
        transaction_fail(b, FLUSH_ERROR_OUTAGE, "", "the connection goes to another server");
    } else if (!fence->present) {
        transaction_fail(b, FLUSH_ERROR_HALT, "WB003", "the fence row is missing");
    } else if (!fence_is_ours(fence, &st->identity)) {
        transaction_fail(b, FLUSH_ERROR_HALT, "WB003", "another cluster's fence row");
    } else if (fence == current_fence(b) && fence->term > st->term) {
        transaction_fail(b, FLUSH_ERROR_FENCED, "WB001", "a later term holds the fence row");
    } else {
        return true;
    }
    return false;
}

static bool fence_permits(struct backend *b, uint64_t last_batch)
{
    const struct statement *st = b->current;
    const struct fake_fence *fence = current_fence(b);
    if (!fence_is_ours(fence, &st->identity) || fence->epoch != st->epoch) {
        transaction_fail(b, FLUSH_ERROR_FENCED, "WB001", "another epoch holds the fence row");
    } else if (fence->last_batch != last_batch) {
        transaction_fail(b, FLUSH_ERROR_PREDECESSOR, "WB002", "the batch before this one is not there");
    } else {
        return true;
    }
    return false;
}

static bool mapping_has_changed(const struct backend *b)
{
    const struct statement *st = b->current;
    return (st->kind == STATEMENT_HEARTBEAT || st->kind == STATEMENT_BATCH) &&
           b->db->content.schema.generation != st->generation;
}

bool transaction_permitted(struct backend *b)
{
    struct statement *st = b->current;
    st->clock_us = fake_db_clock_us(b->db);
    if (b->db->standby) {
        transaction_fail(b, FLUSH_ERROR_OUTAGE, "25006", "the database is a standby");
        return false;
    }
    switch (st->kind) {
    case STATEMENT_ACQUIRE:
        return acquire_permitted(b);
    case STATEMENT_BATCH:
        return b->db->defect == FAKE_DB_NO_FENCE || fence_permits(b, st->batch.predecessor);
    case STATEMENT_HEARTBEAT:
        return fence_permits(b, st->last_batch);
    default:
        return true;
    }
}

bool transaction_meets_lock(const struct backend *b)
{
    const struct statement *st = b->current;
    for (size_t i = 0; i < st->n_writes; i++) {
        if (fake_db_key_is_locked(b->db, st->writes[i].key)) {
            return true;
        }
    }
    for (size_t i = 0; i < st->n_table_rows; i++) {
        if (table_row_meets_lock(b->db, &st->table_rows[i])) {
            return true;
        }
    }
    return false;
}

/* ---- COMMIT ---- */

/* Give each group that has split off, and has no fence row, a copy of its origin's. */
static void add_fences(struct fake_db *db, const struct flush_identity *id)
{
    uint32_t groups = id->groups_known;
    if (db->defect == FAKE_DB_FENCES_LATE) {
        groups = id->group + 1;
    }
    for (uint32_t g = fake_content_fence_rows(&db->content, id); g < groups; g++) {
        struct fake_fence *fence = &db->content.fences[g];
        fake_fence_copy(fence, &db->content.fences[slot_origin(id->group_count, g)]);
        fence->term = fence->lost = fence->progress.batch = 0;
        db->fences_copied++;
        if (db->defect == FAKE_DB_FENCES_EMPTY) {
            fence->last_batch = fence->n_batches = 0;
        }
    }
}

static void commit_acquire(struct backend *b)
{
    add_fences(b->db, &b->current->identity);
    struct fake_fence *fence = current_fence(b);
    fence->term = b->current->term;
    fence->epoch++;
    b->db->fences_acquired++;
    struct answer taken = {.kind = ANSWER_ACQUIRED,
        .schema = b->db->content.schema,
        .sequence = b->db->content.sequence,
        .n_last_batches = fake_content_fence_rows(&b->db->content, &b->current->identity),
        .row = {.schema_version = SCHEMA_VERSION,
            .server.id = b->db->id,
            .epoch = fence->epoch,
            .incarnation = 1 + (uint64_t)b->db->restores,
            .last_batch = fence->last_batch,
            .clock_us = b->current->clock_us}};
    if (fence->progress.batch == fence->last_batch) {
        taken.row.progress = fence->progress;
    }
    for (unsigned g = 0; g < SIM_GROUPS_MAX; g++) {
        fence = &b->db->content.fences[g];
        taken.last_batches[g] = fence->present ? fence->last_batch : UINT64_MAX;
    }
    send_answer(b, &taken);
}

static void store_heartbeat(struct backend *b, const struct flush_heartbeat *heartbeat)
{
    struct statement *st = b->current;
    struct fake_fence *fence = current_fence(b);
    if (heartbeat->fresh_as_of_us != 0) {
        fence->fresh_as_of_us = heartbeat->fresh_as_of_us;
    }
    fence->quarantined = heartbeat->quarantined;
    fence->lost = heartbeat->lost;
    fence->recovering = heartbeat->recovering;
    if (heartbeat->progress.batch != 0 && b->db->keeps_progress) {
        fence->progress = heartbeat->progress;
    }
    if (st->has_copy) {
        fake_content_set_quarantine(&b->db->content, st->identity.group, st->copy, st->n_copy);
        st->copy = NULL;
        st->n_copy = 0;
    }
}

static void report_change(struct backend *b)
{
    if (b->db->on_changed != NULL) {
        b->db->on_changed(b->db->on_data, b->current->identity.group);
    }
}

static struct fake_record *read_records(struct statement *st)
{
    struct fake_record *records = arena_alloc(&st->arena, (st->batch.n_dropped + 1) * sizeof *records);
    struct array texts =
        st->batch.n_dropped > 0 ? array_open(&st->batch.dropped, OID_BYTEA) : (struct array){0};
    for (uint32_t i = 0; i < st->batch.n_dropped; i++) {
        struct bytes json;
        CHECK(array_next(&texts, &json));
        records[i] = fake_record_parse(json);
    }
    return records;
}

/* The triggers record what a cascade changes, but not the flush's own rows. */
static void store_tuples(struct fake_db *db, const struct fake_flush *f)
{
    struct fake_changes *changes = &db->changes;
    fake_changes_begin(changes, 0);
    for (unsigned row = 0; row < FAKE_ROWS; row++) {
        db->content.tuples.all[row] = f->after.all[row];
        db->content.tuples.all[row].old = f->after.all[row].exists;
        if (f->cascaded[row] && fake_row_is_possible(f->schema, row) &&
            fake_table_of(f->schema, row)->max_age_ms == 0) {
            fake_changes_add(
                changes, changes->n_running - 1, fake_row_table(row) + 1, fake_row_key(f->schema, row));
        }
    }
    fake_changes_end(changes, changes->n_running - 1);
}

static void write_rows(struct backend *b)
{
    struct statement *st = b->current;
    struct fake_db *db = b->db;
    db->commits++;
    if (db->defect == FAKE_DB_LOSES_COMMITS && sim_chance(db->clock, LOST_COMMIT_PERMILLE)) {
        st->n_writes = 0;
    }
    struct fake_flush tables;
    CHECK(tables_accept(b, &tables));
    if (db->on_try != NULL && tables.n > 0) {
        db->on_try(&tables);
    }
    if (db->on_commit != NULL) {
        const struct fake_commit commit = {.group = st->identity.group,
            .batch = st->batch.id,
            .writes = st->writes,
            .n = st->n_writes,
            .refused = st->refused,
            .n_refused = st->n_refused,
            .tables = &tables,
            .records = read_records(st),
            .n_records = st->batch.n_dropped};
        db->on_commit(db->on_data, &commit);
    }
    for (size_t i = 0; i < st->n_writes; i++) {
        const struct fake_write *w = &st->writes[i];
        if (w->deleted) {
            fake_content_erase(&db->content, w->key);
        } else {
            const struct flush_row row = {.key = w->key,
                .value = w->value,
                .type = w->type,
                .version = w->version,
                .expires_at_ms = w->expires_at_ms};
            fake_content_upsert(&db->content, &row);
        }
    }
    if (tables.n > 0) {
        store_tuples(db, &tables);
    }
    fake_fence_advance(current_fence(b), st->batch.id);
}

static void send_committed(struct backend *b)
{
    struct answer committed = {
        .kind = ANSWER_COMMITTED, .batch = b->current->batch.id, .clock_us = b->current->clock_us};
    committed.has_exact = b->current->batch.n_table_rows > 0 && !b->current->batch.isolate;
    for (size_t i = 0; i < b->current->n_table_rows; i++) {
        const struct flush_table_row *w = &b->current->table_rows[i];
        if (w->place < 8 * sizeof committed.exact && fake_flush_is_exact(&b->db->content.tuples, w)) {
            committed.exact[w->place / 8] |= (uint8_t)(1U << w->place % 8);
        }
    }
    send_answer(b, &committed);
}

/* Find a row of the batch that is refused. */
static bool find_refused_row(const struct backend *b, struct fake_refusal *why)
{
    const struct statement *st = b->current;
    for (size_t i = 0; i < st->n_writes; i++) {
        if (is_refused(b->db, &st->writes[i], why)) {
            return true;
        }
    }
    for (size_t i = 0; i < st->n_table_rows; i++) {
        if (is_refused(b->db, &(struct fake_write){.key = st->table_rows[i].row.key}, why)) {
            return true;
        }
    }
    struct fake_flush tables;
    if (tables_accept(b, &tables)) {
        return false;
    }
    if (b->db->on_try != NULL) {
        b->db->on_try(&tables);
    }
    *why =
        (struct fake_refusal){FAKE_AT_STATEMENT, tables.violation.sqlstate, "a row does not fit its table"};
    return true;
}

/* Leave the row of @w out of the batch. The log must name those that are not just locked. */
static void add_fault(struct statement *st, const struct fake_write *w, const struct fake_refusal *why)
{
    struct fake_fault *f = &st->faults[st->n_faults++];
    buf_append(&f->key, w->key.data, w->key.len);
    memcpy(f->sqlstate, why->sqlstate, sizeof f->sqlstate);
    snprintf(f->message, sizeof f->message, "%s", why->message);
    if (why != &row_is_locked) {
        st->refused[st->n_refused++] = *w;
    }
}

static bool must_yield(const struct backend *b, struct bytes key)
{
    return b->current->batch.yields && fake_db_key_is_locked(b->db, key);
}

static void remove_table_row(struct statement *st, size_t at, const struct fake_refusal *why)
{
    add_fault(st, &(struct fake_write){.key = st->table_rows[at].row.key}, why);
    st->table_rows[at] = st->table_rows[--st->n_table_rows];
}

/* As table_write_search.c, which waits for more refusals: leave out the rows that follow the refused row
 * @at. */
static void remove_untried_rows(struct backend *b, size_t at)
{
    static const struct fake_refusal untried = {FAKE_AT_STATEMENT, SQLSTATE_UNTRIED, "not tried yet"};
    struct statement *st = b->current;
    const struct map *map = st->table_rows[at].map;
    for (size_t i = st->n_table_rows;
        --i > at && b->db->gives_up && st->batch.hurried && !map_rows_must_keep_order(map);) {
        if (st->table_rows[i].map == map) {
            remove_table_row(st, i, &untried);
        }
    }
}

static void remove_refused_table_rows(struct backend *b)
{
    struct statement *st = b->current;
    struct fake_refusal why;
    for (size_t i = st->n_table_rows; i-- > 0;) {
        if (st->batch.yields && table_row_meets_lock(b->db, &st->table_rows[i])) {
            remove_table_row(st, i, &row_is_locked);
        } else if (is_refused(b->db, &(struct fake_write){.key = st->table_rows[i].row.key}, &why)) {
            remove_untried_rows(b, i);
            remove_table_row(st, i, &why);
        }
    }
    for (struct fake_flush tables; !tables_accept(b, &tables);) {
        char message[2 * FAKE_TEXT_BYTES];
        snprintf(message, sizeof message, "it violates \"%s\"", tables.violation.constraint.chars);
        b->db->rows_taken += strcmp(tables.violation.sqlstate, SQLSTATE_TAKEN) == 0;
        remove_untried_rows(b, tables.refused);
        remove_table_row(st, tables.refused,
            &(struct fake_refusal){FAKE_AT_STATEMENT, tables.violation.sqlstate, message});
    }
}

/* Move locked and refused rows from the batch to its faults: all, or only those that isolating can find. */
static void remove_refused_rows(struct backend *b, bool all)
{
    struct statement *st = b->current;
    size_t kept = 0, rows = st->n_writes + st->batch.n_table_rows;
    st->faults = xcalloc(rows + 1, sizeof *st->faults);
    st->refused = xcalloc(rows + 1, sizeof *st->refused);
    for (size_t i = 0; i < st->n_writes; i++) {
        struct fake_refusal why;
        if (must_yield(b, st->writes[i].key)) {
            add_fault(st, &st->writes[i], &row_is_locked);
        } else if (is_refused(b->db, &st->writes[i], &why) && (all || why.when != FAKE_COMMIT_ONLY)) {
            add_fault(st, &st->writes[i], &why);
        } else {
            st->writes[kept++] = st->writes[i];
        }
    }
    st->n_writes = kept;
    remove_refused_table_rows(b);
}

static void commit_batch(struct backend *b)
{
    struct fake_refusal why;
    if (b->current->batch.yields && transaction_meets_lock(b)) {
        b->db->yields++;
        transaction_fail(b, FLUSH_ERROR_TRANSIENT, row_is_locked.sqlstate, row_is_locked.message);
        return;
    }
    if (b->db->defect == FAKE_DB_SKIPS_BAD_ROWS) {
        remove_refused_rows(b, true);
    } else if (find_refused_row(b, &why)) {
        b->db->commit_refusals += why.when != FAKE_AT_STATEMENT;
        transaction_fail(b, FLUSH_ERROR_ROW, why.sqlstate, why.message);
        return;
    }
    write_rows(b);
    store_heartbeat(b, &b->current->batch.heartbeat);
    send_committed(b);
    report_change(b);
}

/* Find the bad rows of the batch, and leave its transaction open. */
static void isolate_batch(struct backend *b)
{
    struct statement *st = b->current;
    struct answer isolated = {.kind = ANSWER_ISOLATED, .batch = st->batch.id};
    remove_refused_rows(b, false);
    b->db->isolations++;
    b->db->faults += st->n_refused;
    b->db->rows_yielded += st->n_faults - st->n_refused;
    st->isolated = true;
    if (b->db->defect == FAKE_DB_COMMITS_ISOLATED && !st->committed) {
        write_rows(b);
        st->committed = true;
    }
    if (b->db->defect == FAKE_DB_HIDES_FAULTS) {
        st->n_refused = 0;
    } else {
        isolated.faults = st->faults;
        isolated.n_faults = st->n_faults;
        st->faults = NULL;
        st->n_faults = 0;
    }
    send_answer(b, &isolated);
}

/* Commit an isolating batch, with the heartbeat of the statement that ends it. */
static void commit_isolated(struct backend *b)
{
    struct statement *st = b->current;
    struct fake_refusal why;
    struct fake_flush tables;
    st->isolated = false;
    if (!tables_accept(b, &tables)) {
        /* Another group has changed a row that this batch has locked. Its rows are applied only now. */
        transaction_fail(b, FLUSH_ERROR_TRANSIENT, "40P01", "deadlock detected");
        return;
    }
    if (!st->committed) {
        for (size_t i = 0; i < st->n_writes; i++) {
            if (is_refused(b->db, &st->writes[i], &why) && why.when == FAKE_COMMIT_ONLY) {
                b->db->commit_refusals++;
                b->db->hid_refusal[st->identity.group] = true;
                transaction_fail(b, FLUSH_ERROR_ROW, why.sqlstate, why.message);
                return;
            }
        }
        write_rows(b);
    }
    store_heartbeat(b, &st->heartbeat);
    send_committed(b);
    report_change(b);
}

static void confirm_resting(struct backend *b, struct flush_shared *shared)
{
    struct fake_db *db = b->db;
    shared->server_us = 1 + db->restores;
    for (uint32_t i = 0; i < shared->n; i++) {
        struct flush_resting *r = &shared->rows[i];
        struct fake_fence *fence = &db->content.fences[r->group];
        r->confirmed = db->locks[r->group].holder == NULL && !db->locks[r->group].foreign &&
                       fence_is_ours(fence, &b->current->identity) && fence->term == r->term &&
                       fence->epoch == r->epoch && fence->last_batch == r->last_batch &&
                       fence->quarantined == r->heartbeat.quarantined && fence->lost == r->heartbeat.lost &&
                       fence->recovering == r->heartbeat.recovering &&
                       (r->server_us == 0 || r->server_us == shared->server_us);
        if (r->confirmed && r->heartbeat.fresh_as_of_us > fence->fresh_as_of_us) {
            fence->fresh_as_of_us = r->heartbeat.fresh_as_of_us;
            if (db->on_changed != NULL) {
                db->on_changed(db->on_data, r->group);
            }
        }
    }
}

static void commit_heartbeat(struct backend *b)
{
    if (b->client != NULL && b->current->heartbeat.shared != NULL) { /* it is borrowed from the client */
        confirm_resting(b, b->current->heartbeat.shared);
    }
    store_heartbeat(b, &b->current->heartbeat);
    b->db->heartbeats++;
    fake_sequence_mark(&b->db->content.sequence, 1 + (uint64_t)b->db->restores);
    struct answer noted = {.kind = ANSWER_HEARTBEAT, .clock_us = b->current->clock_us};
    send_answer(b, &noted);
    report_change(b);
}

static struct flush_inspected inspect_fences(
    const struct fake_db *db, const uint8_t cluster_id[CLUSTER_ID_BYTES])
{
    struct flush_inspected found = {.found = FLUSH_DB_EMPTY};
    for (unsigned g = 0; g < SIM_GROUPS_MAX; g++) {
        const struct fake_fence *fence = &db->content.fences[g];
        if (fence->present) {
            memcpy(found.cluster_id, fence->cluster_id, CLUSTER_ID_BYTES);
            found.group_count = fence->group_count;
            found.version_ceiling = db->content.version_ceiling;
            found.found = memcmp(fence->cluster_id, cluster_id, CLUSTER_ID_BYTES) == 0 ? FLUSH_DB_OURS
                                                                                       : FLUSH_DB_FOREIGN;
        }
    }
    return found;
}

static void commit_claim(struct backend *b)
{
    const struct flush_identity *id = &b->current->identity;
    const struct flush_inspected *expected = &b->current->expected;
    struct flush_inspected now = inspect_fences(b->db, id->cluster_id);
    if (now.found != expected->found && now.found != FLUSH_DB_OURS) {
        transaction_fail(
            b, FLUSH_ERROR_TRANSIENT, "40001", "the fence rows changed since they were looked at");
        return;
    }
    for (unsigned g = 0; g < SIM_GROUPS_MAX; g++) {
        struct fake_fence *fence = &b->db->content.fences[g];
        if (g >= id->group_count) {
            fence->present = fence->present && now.found == FLUSH_DB_OURS; /* a late claim leaves offshoots */
        } else if (!fence_is_ours(fence, id)) {
            fence->present = true;
            memcpy(fence->cluster_id, id->cluster_id, CLUSTER_ID_BYTES);
            fence->group_count = id->group_count;
            fence->term = 0;
            fence->epoch++;
            fence->last_batch = 0;
            fence->n_batches = 0;
            fence->fresh_as_of_us = 0;
        }
    }
    struct answer claimed = {.kind = ANSWER_CLAIMED};
    send_answer(b, &claimed);
}

void transaction_end(struct backend *b)
{
    struct statement *st = b->current;
    if (mapping_has_changed(b)) {
        transaction_fail(b, FLUSH_ERROR_MAPS, "WB004", "the mappings or their tables have changed");
        return;
    }
    switch (st->kind) {
    case STATEMENT_INSPECT: {
        struct answer inspected = {
            .kind = ANSWER_INSPECTED, .inspected = inspect_fences(b->db, st->identity.cluster_id)};
        send_answer(b, &inspected);
        return;
    }
    case STATEMENT_CLAIM:
        commit_claim(b);
        return;
    case STATEMENT_ACQUIRE:
        commit_acquire(b);
        return;
    case STATEMENT_BATCH:
        if (st->isolated) {
            commit_isolated(b);
        } else if (st->batch.isolate) {
            isolate_batch(b);
        } else {
            commit_batch(b);
        }
        return;
    case STATEMENT_HEARTBEAT:
        commit_heartbeat(b);
        return;
    case STATEMENT_FINISH:
        CHECK(!"a finish ends the batch before it");
    }
}
