/* An isolating batch uses three nested savepoints:
 *
 *   wb_batch  before all writes, to undo them if the batch is sent again without its locked rows;
 *   wb_rows   before the first try, to replace many accepted tries by one (table_search.rewind);
 *   wb_try    before the current try, to undo that try if it fails.
 *
 * A contended batch begins with probes: statements that lock its rows without waiting, and return the rows
 * that other transactions hold. If a foreign key refuses the first try, one statement finds the orphans of
 * each table that discards them: they come by the thousand, and bisection takes more than a try for each. */
#include "flush/pg/flush/pg_tables.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "flush/pg/pg_result.h"
#include "flush/tables/table_write.h"
#include "flush/tables/table_write_search.h"
#include "flush/tables/table_write_sql.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"

_Static_assert((int)PG_PARAMS_MAX >= (int)TABLE_WRITE_PARAMS_MAX, "a parameter for each field");

/* How long a batch that yields waits for a lock: long enough for a transaction that is about to commit, and
 * far below deadlock_timeout. Once the batch has met a lock, its further tries wait only YIELD_AT_ONCE_MS. */
enum { YIELD_MS = 50, YIELD_AT_ONCE_MS = 1 };

/* wb.check_altered misses rare changes, such as a new name of a sequence. So one heartbeat in this many
 * checks a mapping in full, each in its turn. */
enum { HEARTBEATS_PER_FULL_CHECK = 10 };

/* A statement whose result has not arrived yet. */
struct step {
    enum step_kind {
        STEP_PLAIN,    /* cannot fail because of a row */
        STEP_ROWS,     /* writes rows of `part` */
        STEP_DEFERRED, /* checks the deferred constraints of a try */
        STEP_TABLES,   /* locks the tables */
        STEP_PROBE,    /* locks the table or the rows of `part` */
        STEP_ORPHANS,  /* finds the orphans of `part` */
    } kind;
    const struct table_part *part;
    bool returns;   /* the result is an array of places */
    bool *prepared; /* for a prepare: its flag in pg_tables.prepared, to clear on failure; else NULL */
};

struct pg_table_batch {
    struct pg_tables *tables;
    uint64_t id;
    bool isolate, yields, contended, again;
    struct table_write write;
    struct table_search search; /* a batch that does not isolate uses only the first try: all rows */
    struct buf steps;           /* of struct step, oldest first */
    /* A bit for each place: the row is stored exactly as it was sent. */
    uint8_t *exact;
    uint8_t *row_tables;             /* the table number of each row, for table_search.tables */
    bool probing;                    /* the rows are being locked, and no try has begun */
    const struct table_part *sought; /* the part whose orphans are being looked for, or NULL */
    bool lock_met;
    uint32_t duplicates; /* the events that the accepted tries have skipped */
    /* The places (uint32_t) whose rows are missing. The first `missing_len` bytes are of accepted tries. */
    struct buf missing;
    size_t missing_len;
    /* The current try. */
    uint64_t try_sent_ns;
    uint32_t try_duplicates;
    bool has_table_rows;
    bool refused;
    bool refused_deferred;
    struct flush_error refusal;
};

void pg_tables_blame_rows(struct flush_error *error)
{
    const char *state = error->sqlstate;
    if (strncmp(state, "42", 2) == 0 || strncmp(state, "0A", 2) == 0 || strncmp(state, "3F", 2) == 0) {
        error->class = FLUSH_ERROR_ROW;
    }
}

void pg_tables_blame_mappings(struct flush_error *error)
{
    pg_tables_blame_rows(error);
    if (error->class == FLUSH_ERROR_ROW) {
        error->class = FLUSH_ERROR_MAPS;
    }
}

static void batch_execute(
    struct pg_table_batch *b, uint32_t number, struct step step, const struct pg_params *ps);

/* Send the check that the @n mappings in @maps and their tables are unchanged. @b is the batch that reads the
 * result, or NULL in a heartbeat. */
static void tables_send_check_of(
    struct pg_tables *t, struct pg_table_batch *b, const struct map *const *maps, uint32_t n)
{
    struct buf ids = {0}, facts = {0}, oids = {0};
    struct pg_params ps = {.n = 0};
    pg_array_begin(&ids, PG_OID_INT8, n, false);
    pg_array_begin(&facts, PG_OID_INT8, n, false);
    pg_array_begin(&oids, PG_OID_INT8, n, false);
    for (uint32_t i = 0; i < n; i++) {
        bool has_turn =
            t->checks % ((uint64_t)n * HEARTBEATS_PER_FULL_CHECK) == (uint64_t)i * HEARTBEATS_PER_FULL_CHECK;
        bool in_full = b == NULL && (has_turn || maps[i]->def->broken != NULL);
        pg_array_int8(&oids, in_full ? 0 : maps[i]->def->table_oid);
        pg_array_int8(&ids, (int64_t)maps[i]->def->id);
        pg_array_int8(&facts, (int64_t)maps[i]->def->facts);
    }
    CHECK(!ids.failed && !facts.failed && !oids.failed);
    pg_params_int8(&ps, t->maps->generation);
    pg_params_bytes(&ps, PG_OID_INT8_ARRAY, buf_bytes(&ids));
    pg_params_bytes(&ps, PG_OID_INT8_ARRAY, buf_bytes(&facts));
    enum schema_sql check = SCHEMA_CHECK_UNCHANGED;
    if (t->fence->row.schema_version >= SCHEMA_VERSION_CHECK_ALTERED) {
        check = SCHEMA_CHECK_ALTERED;
        pg_params_bytes(&ps, PG_OID_INT8_ARRAY, buf_bytes(&oids));
        pg_params_bool(&ps, b == NULL);
    }
    if (b == NULL) {
        pg_connection_query(t->conn, t->fence->sql[check], &ps);
    } else {
        batch_execute(b, check, (struct step){.kind = STEP_PLAIN}, &ps);
    }
    buf_deinit(&oids);
    buf_deinit(&ids);
    buf_deinit(&facts);
}

int pg_tables_send_check(struct pg_tables *t)
{
    const struct map *all[MAPS_MAX];
    uint32_t n = maps_count(t->maps);
    if (n == 0) {
        return 0;
    }
    for (uint32_t i = 0; i < n; i++) {
        all[i] = &t->maps->all[i];
    }
    t->checks++;
    tables_send_check_of(t, NULL, all, n);
    return 1;
}

static void tables_send_lock_timeout(struct pg_tables *t, unsigned most_ms)
{
    unsigned usual_ms = pg_connection_limits(t->conn)->lock_timeout_ms;
    char sql[64];
    snprintf(sql, sizeof sql, "SET LOCAL lock_timeout = %u", usual_ms < most_ms ? usual_ms : most_ms);
    pg_connection_query(t->conn, sql, NULL);
}

void pg_tables_send_patience(struct pg_tables *t, bool yields)
{
    tables_send_lock_timeout(t, yields ? YIELD_MS : UINT_MAX);
}

struct pg_table_batch *pg_table_batch_create(struct pg_tables *t, const struct flush_batch *batch, bool again)
{
    struct pg_table_batch *b = xmalloc(sizeof *b);
    *b = (struct pg_table_batch){.tables = t,
        .id = batch->id,
        .isolate = batch->isolate,
        .yields = batch->yields,
        .contended = batch->contended,
        .again = again};
    table_write_init(&b->write, batch, t->maps);
    table_search_init(&b->search, b->write.n_rows);
    b->exact = xcalloc((b->write.places + 7) / 8 + 1, 1);
    b->row_tables = xmalloc(b->write.n_rows + 1);
    for (uint32_t i = 0; i < b->write.n_rows; i++) {
        const struct map *map = b->write.rows[i].part->map;
        b->row_tables[i] = (uint8_t)(map != NULL ? map->index : MAPS_MAX);
        if (map != NULL && (map->def->discards_orphans || map->def->discards_duplicates)) {
            b->search.discarding |= UINT64_C(1) << map->index;
        }
        if (map != NULL && map_rows_must_keep_order(map)) {
            b->search.ordered |= UINT64_C(1) << map->index;
        }
    }
    b->search.tables = b->row_tables;
    b->search.followers = b->write.followers;
    b->search.thorough_from = batch->retry ? 0 : MAPS_MAX;
    b->search.hurried = batch->hurried;
    b->search.search_ms = batch->search_ms;
    return b;
}

void pg_table_batch_destroy(struct pg_table_batch *b)
{
    if (b != NULL) {
        table_write_deinit(&b->write);
        table_search_deinit(&b->search);
        buf_deinit(&b->steps);
        buf_deinit(&b->missing);
        free(b->exact);
        free(b->row_tables);
        free(b);
    }
}

/* ---- Sending ---- */

/* Take the table locks that a write needs, by preparing a DELETE that is never executed. Parsing a statement
 * takes its locks but checks no rights, whereas LOCK TABLE needs a right on the whole table, and the role may
 * have rights only on columns. A NULL in @maps stands for table entry. */
static void tables_send_lock_of(struct pg_tables *t, const struct map *const *maps, uint32_t n)
{
    struct buf sql = {0};
    for (uint32_t i = 0; i < n; i++) {
        buf_printf(&sql, "%s t%" PRIu32 " AS (DELETE FROM %s%s)", i == 0 ? "WITH" : ",", i,
            maps[i] != NULL ? maps[i]->def->sql_table : t->fence->schema, maps[i] != NULL ? "" : ".entry");
    }
    buf_printf(&sql, " SELECT");
    pg_connection_prepare(t->conn, "", (const char *)sql.data, NULL, 0);
    buf_deinit(&sql);
}

void pg_table_batch_send_lock(struct pg_table_batch *b)
{
    tables_send_lock_of(b->tables, b->write.tables, b->write.n_tables);
}

static void batch_expect(struct pg_table_batch *b, struct step step)
{
    buf_append(&b->steps, &step, sizeof step);
    CHECK(!b->steps.failed);
}

static void batch_send_text(struct pg_table_batch *b, const char *sql)
{
    pg_connection_query(b->tables->conn, sql, NULL);
    batch_expect(b, (struct step){.kind = STEP_PLAIN});
}

static void batch_send_lock_timeout(struct pg_table_batch *b, unsigned ms)
{
    tables_send_lock_timeout(b->tables, ms);
    batch_expect(b, (struct step){.kind = STEP_PLAIN});
}

/* The number of the statement that a step of @kind executes for the rows of @part. */
static uint32_t part_statement(const struct table_part *part, enum step_kind kind)
{
    uint32_t first = SCHEMA_SQL_COUNT + PG_TABLES_STATEMENTS * part->map->index;
    if (kind == STEP_ORPHANS) {
        return first + PG_TABLES_FIND_ORPHANS;
    }
    if (part->deletes) {
        return first + (kind == STEP_PROBE ? PG_TABLES_LOCK_TO_DELETE : PG_TABLES_DELETE);
    }
    if (kind == STEP_PROBE) {
        return first + PG_TABLES_LOCK_TO_WRITE;
    }
    if (part->only_sums) {
        return first + (part->creates ? PG_TABLES_WRITE_SUMS : PG_TABLES_UPDATE_SUMS);
    }
    if (part->all_new) {
        return first + PG_TABLES_INSERT;
    }
    return first + (part->creates ? PG_TABLES_WRITE : PG_TABLES_UPDATE);
}

static char *tables_sql(const struct pg_tables *t, uint32_t number, const struct table_part *part)
{
    if (number < SCHEMA_SQL_COUNT) {
        return xstrdup(t->fence->sql[number]);
    }
    if (number == part_statement(part, STEP_ORPHANS)) {
        return table_write_orphans_sql(part->map);
    }
    if (number == part_statement(part, STEP_PROBE)) {
        return table_write_lock_sql(part->map, part->deletes);
    }
    if (part->deletes) {
        return table_write_delete_sql(part->map, t->fence->schema);
    }
    if (part->map->kind->appended) {
        return table_write_append_sql(part->map, t->fence->schema);
    }
    if (part->only_sums) {
        return table_write_sums_sql(part->map, t->fence->schema, part->creates);
    }
    if (part->all_new) {
        return table_write_insert_sql(part->map, t->fence->schema);
    }
    if (!part->creates) {
        return table_write_update_sql(part->map, t->fence->schema);
    }
    return table_write_sql(part->map, t->fence->schema);
}

/* Execute statement @number, and prepare it first if this connection has not used it yet. The number is an
 * enum schema_sql, or comes from part_statement for the part of @step.
 *
 * A probe keeps no statement that it prepares: if its table is locked, the server skips the prepare, and the
 * next probes have been sent by then. */
static void batch_execute(
    struct pg_table_batch *b, uint32_t number, struct step step, const struct pg_params *ps)
{
    struct pg_tables *t = b->tables;
    char name[32] = "";
    if (t->prepared[number] || !b->probing) {
        snprintf(name, sizeof name, "wb_table_%" PRIu32, number);
    }
    if (!t->prepared[number]) {
        char *sql = tables_sql(t, number, step.part);
        pg_connection_prepare(t->conn, name, sql, NULL, 0);
        free(sql);
        t->prepared[number] = !b->probing;
        batch_expect(
            b, (struct step){.kind = step.kind, .part = step.part, .prepared = &t->prepared[number]});
    }
    pg_connection_execute(t->conn, name, ps);
    batch_expect(b, step);
}

static void batch_execute_on_table(struct pg_table_batch *b, struct step step, const struct pg_params *ps)
{
    struct pg_params settings = {.n = 0};
    pg_params_bool(&settings, table_write_needs_bitmap_scan(step.part->map));
    batch_execute(b, SCHEMA_TABLE_SETTINGS, (struct step){.kind = STEP_PLAIN}, &settings);
    pg_connection_request_results(b->tables->conn); /* for pg_table_batch_runs */
    batch_execute(b, part_statement(step.part, step.kind), step, ps);
}

static void free_arrays(struct buf *arrays, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        buf_deinit(&arrays[i]);
    }
    free(arrays);
}

/* If one of the @n @rows awaits its parent, send a statement that fails in their place, and return true. */
static bool batch_refuse_early_child(struct pg_table_batch *b, const uint32_t *rows, uint32_t n)
{
    uint32_t i = 0;
    while (i < n && !b->write.rows[rows[i]].awaits_parent) {
        i++;
    }
    if (i == n) {
        return false;
    }
    struct buf sql = {0};
    buf_printf(&sql,
        "SELECT %s.map_refuse_row('23503', 'the row waits for its parent, whose key was deleted before "
        "the row was written')",
        b->tables->fence->schema);
    pg_connection_query(b->tables->conn, (const char *)sql.data, NULL);
    buf_deinit(&sql);
    batch_expect(b, (struct step){.kind = STEP_ROWS, .part = b->write.rows[rows[i]].part});
    return true;
}

/* Send the statement for @n rows of one part. */
static void batch_send_part(struct pg_table_batch *b, const uint32_t *rows, uint32_t n)
{
    if (batch_refuse_early_child(b, rows, n)) {
        return;
    }
    const struct table_part *part = b->write.rows[rows[0]].part;
    struct step step = {.kind = STEP_ROWS, .part = part, .returns = part->map != NULL};
    struct buf *arrays = xcalloc(part->n_params, sizeof *arrays);
    struct pg_params ps = {.n = 0};
    for (uint32_t i = 0; i < part->n_params; i++) {
        table_write_param(&b->write, rows, n, i, &arrays[i]);
        pg_params_bytes(&ps, InvalidOid, buf_bytes(&arrays[i])); /* a prepared statement has its types */
    }
    if (part->map == NULL) {
        pg_connection_request_results(b->tables->conn);
        if (part->deletes) {
            pg_send_delete(b->tables->conn, b->tables->holder, &ps);
        } else {
            pg_send_upsert(b->tables->conn, b->tables->holder, &ps);
        }
        batch_expect(b, step);
    } else {
        batch_execute_on_table(b, step, &ps);
        if (part->map->def->time_zone != NULL) {
            batch_send_text(b, "SET LOCAL TimeZone = 'UTC'");
        }
        b->has_table_rows = true;
    }
    free_arrays(arrays, part->n_params);
}

/* End a try: keep its work if it has succeeded, and undo it otherwise. After a success, RELEASE and SAVEPOINT
 * move wb_try past the work, so the ROLLBACK undoes nothing. After a failure the server skips those two
 * statements, so the ROLLBACK undoes the try. Hence all three can be sent before the result is known, and the
 * session never idles in a failed transaction, where the connection's checks would fail. */
static void batch_end_try(struct pg_table_batch *b)
{
    batch_send_text(b, "RELEASE wb_try");
    batch_send_text(b, "SAVEPOINT wb_try");
    pg_connection_sync(b->tables->conn);
    batch_send_text(b, "ROLLBACK TO wb_try");
}

/* Send the statement of @step, which returns some of the @n @rows. It takes their first @n_fields fields. */
static void batch_send_choice(
    struct pg_table_batch *b, struct step step, const uint32_t *rows, uint32_t n, uint32_t n_fields)
{
    struct buf *arrays = xcalloc(1 + n_fields, sizeof *arrays);
    struct pg_params ps = {.n = 0};
    pg_array_begin(&arrays[0], PG_OID_INT4, n, false);
    for (uint32_t i = 0; i < n; i++) {
        pg_array_int4(&arrays[0], rows[i]);
    }
    CHECK(!arrays[0].failed);
    for (uint32_t i = 0; i <= n_fields; i++) {
        if (i > 0) {
            table_write_param(&b->write, rows, n, table_part_first_key(step.part) + i - 1, &arrays[i]);
        }
        pg_params_bytes(&ps, InvalidOid, buf_bytes(&arrays[i]));
    }
    step.returns = true;
    if (step.part->map == NULL) {
        batch_execute(b, SCHEMA_LOCK_ENTRIES, step, &ps);
    } else {
        batch_execute_on_table(b, step, &ps);
    }
    free_arrays(arrays, 1 + n_fields);
}

/* Lock the table of one part, and those of its @n rows that no other transaction holds. */
static void batch_send_probe(struct pg_table_batch *b, const uint32_t *rows, uint32_t n)
{
    const struct table_part *part = b->write.rows[rows[0]].part;
    struct step step = {.kind = STEP_PROBE, .part = part};
    tables_send_lock_of(b->tables, &part->map, 1);
    batch_expect(b, step);
    if (part->map == NULL || !part->map->kind->appended) { /* events have no rows yet */
        batch_send_choice(b, step, rows, n, part->map != NULL ? part->map->n_keys : 1);
    }
    batch_end_try(b);
}

/* If this fails, as without a right to read the parents, the tries find the orphans. */
static void batch_send_orphan_search(struct pg_table_batch *b, const uint32_t *rows, uint32_t n)
{
    const struct map *map = b->sought->map;
    batch_send_choice(b, (struct step){.kind = STEP_ORPHANS, .part = b->sought}, rows, n,
        map->kind->appended ? map->n_fields : map->n_keys);
}

/* Call @send for the rows of each part in the current try, up to the part whose orphans are looked for. */
static void batch_each_part(
    struct pg_table_batch *b, void (*send)(struct pg_table_batch *b, const uint32_t *rows, uint32_t n))
{
    const uint32_t *rows = b->search.rows;
    for (uint32_t first = 0, i = 1; i <= b->search.n; i++) {
        if (i == b->search.n || b->write.rows[rows[i]].part != b->write.rows[rows[first]].part) {
            if (b->write.rows[rows[first]].part == b->sought) {
                batch_send_orphan_search(b, &rows[first], i - first);
                return;
            }
            send(b, &rows[first], i - first);
            first = i;
        }
    }
}

static void batch_send_parts(struct pg_table_batch *b)
{
    if (b->write.deferrable || b->isolate) {
        batch_send_text(b, "SET CONSTRAINTS ALL DEFERRED");
    }
    batch_each_part(b, batch_send_part);
}

static void batch_send_try(struct pg_table_batch *b)
{
    b->try_sent_ns = clock_boot_ns();
    b->has_table_rows = false;
    b->refused = false;
    if (b->search.rewind) {
        b->duplicates = 0;
        b->missing.len = b->missing_len = 0;
        batch_send_text(b, "ROLLBACK TO wb_rows");
        batch_send_text(b, "SAVEPOINT wb_try");
    }
    if (b->lock_met) {
        batch_send_lock_timeout(b, YIELD_AT_ONCE_MS);
    }
    batch_send_parts(b);
    pg_connection_query(b->tables->conn, b->tables->fence->sql[SCHEMA_CONSTRAINTS_IMMEDIATE], NULL);
    batch_expect(b, (struct step){.kind = STEP_DEFERRED});
    batch_end_try(b);
}

static void batch_send_writes(struct pg_table_batch *b)
{
    if (b->yields) {
        batch_send_lock_timeout(b, YIELD_MS);
    }
    if (b->write.n_tables > 0) {
        if (b->yields) { /* lock the tables after the fence row: the short timeout averts a deadlock */
            pg_table_batch_send_lock(b);
            batch_expect(b, (struct step){.kind = STEP_TABLES});
        }
        tables_send_check_of(b->tables, b, b->write.tables, b->write.n_tables);
    }
    if (!b->isolate) {
        batch_send_parts(b);
        return;
    }
    /* First run any deferred trigger of the fence row's update, so that its error is not blamed on a row. */
    batch_send_text(b, b->tables->fence->sql[SCHEMA_CONSTRAINTS_IMMEDIATE]);
    batch_send_text(b, "SET LOCAL " TABLE_WRITE_ISOLATING " = on");
    batch_send_text(b, "SAVEPOINT wb_rows");
    batch_send_text(b, "SAVEPOINT wb_try");
    batch_send_try(b);
}

/* The probes come before the savepoint wb_batch. So the rows that they lock stay locked when the batch is
 * sent again, and other transactions cannot take these rows in between. */
void pg_table_batch_send_rows(struct pg_table_batch *b)
{
    b->probing = b->contended && !b->again;
    if (b->probing) {
        batch_send_lock_timeout(b, YIELD_AT_ONCE_MS);
        batch_send_text(b, "SAVEPOINT wb_try");
        batch_each_part(b, batch_send_probe);
        batch_send_text(b, "RELEASE wb_try");
    }
    if (b->isolate && b->yields) {
        batch_send_text(b, b->again ? "ROLLBACK TO wb_batch" : "SAVEPOINT wb_batch");
    }
    if (!b->probing) {
        batch_send_writes(b);
    }
}

/* ---- Results ---- */

bool pg_table_batch_pending(const struct pg_table_batch *b)
{
    return b->steps.len > 0;
}

bool pg_table_batch_runs(const struct pg_table_batch *b, const struct map **map)
{
    struct step step;
    memcpy(&step, b->steps.data, sizeof step);
    *map = step.part != NULL ? step.part->map : NULL;
    return step.part != NULL;
}

static void batch_set_locked(struct pg_table_batch *b, uint32_t row)
{
    struct flush_error error;
    flush_error_set(&error, FLUSH_ERROR_TRANSIENT, SQLSTATE_LOCKED, "others hold a lock");
    table_search_refuse(&b->search, row, &error, false);
    b->lock_met = true;
}

static void batch_set_orphan(struct pg_table_batch *b, uint32_t row)
{
    struct flush_error error;
    flush_error_set(&error, FLUSH_ERROR_ROW, SQLSTATE_ORPHAN,
        "the row of %s violates a foreign key: its parent is missing",
        b->write.rows[row].part->map->def->sql_table);
    table_search_refuse(&b->search, row, &error, false);
    if (b->write.followers[row] != 0) {
        table_search_refuse(&b->search, b->write.followers[row], &error, false);
    }
}

/* Read an int4[] result. A probe or a search for orphans returns indexes of rows; a write returns the
 * places of the rows that are stored exactly. */
static void batch_read_places(struct pg_table_batch *b, const struct step *step, const PGresult *result)
{
    struct bytes array;
    if (!pg_result_bytes(result, 0, 0, &array)) {
        return;
    }
    for (size_t at = PG_ARRAY_HEADER_BYTES; at + 8 <= array.len && load_be32(array.data + at) == 4; at += 8) {
        uint32_t place = load_be32(array.data + at + 4);
        if (step->kind == STEP_PROBE && place < b->write.n_rows) {
            batch_set_locked(b, place);
        } else if (step->kind == STEP_ORPHANS && place < b->write.n_rows) {
            batch_set_orphan(b, place);
        } else if (place == TABLE_WRITE_DUPLICATE) {
            b->try_duplicates++;
        } else if ((place & TABLE_WRITE_MISSING) != 0) {
            place %= TABLE_WRITE_MISSING;
            buf_append(&b->missing, &place, sizeof place);
            CHECK(!b->missing.failed);
        } else if (step->kind == STEP_ROWS && step->part->final && place < b->write.places) {
            b->exact[place / 8] |= (uint8_t)(1U << place % 8);
        }
    }
}

/* Handle the failure of @step. Returns true if the failure only refuses the current try of an isolating
 * batch. Otherwise the whole batch fails with @error. */
static bool batch_on_error(
    struct pg_table_batch *b, const struct step *step, const PGresult *result, struct flush_error *error)
{
    bool mapped =
        (step->part != NULL && step->part->map != NULL) || (step->kind == STEP_DEFERRED && b->has_table_rows);
    bool of_rows = step->kind != STEP_PLAIN && step->kind != STEP_TABLES;
    struct flush_error found;
    pg_result_write_error(result, NULL, &found);
    if (mapped) {
        pg_tables_blame_rows(&found);
    }
    bool raised = of_rows && pg_result_blame_raise(result, mapped, &found);
    bool locked = b->yields && (strcmp(found.sqlstate, SQLSTATE_LOCKED) == 0 ||
                                   (b->contended && strcmp(found.sqlstate, SQLSTATE_SLOW) == 0));
    if (b->isolate && of_rows && (locked || found.class == FLUSH_ERROR_ROW)) {
        pg_result_refusal(result, mapped, &b->refusal);
        if (raised) {
            pg_result_blame_raise(result, mapped, &b->refusal);
        }
        b->refusal.class = FLUSH_ERROR_ROW;
        b->refused = true;
        b->refused_deferred = step->kind == STEP_DEFERRED;
        if (locked) {
            memcpy(b->refusal.sqlstate, SQLSTATE_LOCKED, sizeof b->refusal.sqlstate);
            b->lock_met = true;
        }
        for (uint32_t i = 0; locked && step->kind == STEP_PROBE && i < b->write.n_rows; i++) {
            if (b->write.rows[i].part == step->part) {
                batch_set_locked(b, i); /* the whole table is locked */
            }
        }
        return true; /* if a probe has failed for another reason, the tries will find the row */
    }
    if (step->kind == STEP_TABLES) {
        pg_tables_blame_mappings(&found);
    }
    flush_error_set(error, found.class, found.sqlstate, "batch %" PRIu64 ": %s", b->id, found.message);
    error->in_rows = of_rows || (step->kind == STEP_TABLES && locked);
    return false;
}

/* Look for the orphans of the next part that allows it. The parts before it are written, because they may
 * have its parents, and are undone again. False: no such part is left. */
static bool batch_seek_orphans(struct pg_table_batch *b)
{
    const struct table_part *part = b->sought != NULL ? b->sought + 1 : b->write.parts;
    const struct table_part *end = b->write.parts + b->write.n_parts;
    while (part < end && (part->map == NULL || part->map->def->sql_is_orphan == NULL || part->deletes)) {
        part++;
    }
    b->sought = part < end ? part : NULL;
    if (b->sought != NULL) {
        batch_send_parts(b);
        pg_connection_sync(b->tables->conn);
        batch_send_text(b, "ROLLBACK TO wb_try");
    }
    return b->sought != NULL;
}

/* Send the next try of an isolating batch, if one is needed. Call when all statements so far are answered. */
static void batch_continue(struct pg_table_batch *b)
{
    bool first_try_has_orphan =
        b->search.tries == 0 && b->refused && strcmp(b->refusal.sqlstate, SQLSTATE_ORPHAN) == 0;
    if (b->probing) {
        b->probing = false;
        if (b->lock_met) {
            return; /* the owner reports the locked rows, and sends the batch again without them */
        }
        batch_send_writes(b);
    } else if (b->sought != NULL) {
        table_search_repeat(&b->search);
        if (!batch_seek_orphans(b)) {
            batch_send_try(b);
        }
    } else if (!first_try_has_orphan || !batch_seek_orphans(b)) {
        table_search_count_time(&b->search, (clock_boot_ns() - b->try_sent_ns) / 1000);
        if (b->write.n_rows == 0 ||
            !table_search_next(&b->search, b->refused ? &b->refusal : NULL, b->refused_deferred)) {
            return;
        }
        batch_send_try(b);
    }
    pg_connection_sync(b->tables->conn);
}

bool pg_table_batch_result(struct pg_table_batch *b, const PGresult *result, struct flush_error *error)
{
    struct step step;
    memcpy(&step, b->steps.data, sizeof step);
    buf_consume(&b->steps, sizeof step);
    if (!pg_result_ok(result)) {
        bool skipped = b->refused && PQresultStatus(result) == PGRES_PIPELINE_ABORTED;
        if (step.prepared != NULL) {
            *step.prepared = false;
        }
        if (!skipped && !batch_on_error(b, &step, result, error)) {
            return false;
        }
    } else if (step.returns) {
        batch_read_places(b, &step, result);
    }
    if (pg_table_batch_pending(b)) {
        return true;
    }
    if (!b->refused) {
        b->duplicates += b->try_duplicates;
        b->missing_len = b->missing.len;
    }
    b->missing.len = b->missing_len;
    b->try_duplicates = 0;
    if (b->isolate) {
        batch_continue(b);
    }
    return true;
}

struct flush_outcome pg_table_batch_outcome(const struct pg_table_batch *b)
{
    bool one_try = !b->isolate || (b->search.tries == 1 && !b->refused && b->missing.len == 0);
    return (struct flush_outcome){
        .exact = bytes_of(b->exact, one_try ? (b->write.places + 7) / 8 : 0), .duplicates = b->duplicates};
}

/* For each place: has an accepted try found no row for it? */
static const bool *batch_list_missing(struct pg_table_batch *b)
{
    bool *missing = memset(arena_alloc(&b->write.arena, b->write.places + 1), 0, b->write.places + 1);
    for (size_t at = 0; at < b->missing.len; at += sizeof(uint32_t)) {
        uint32_t place;
        memcpy(&place, b->missing.data + at, sizeof place);
        missing[place < b->write.places ? place : b->write.places] = true;
    }
    return missing;
}

const struct flush_fault *pg_table_batch_faults(struct pg_table_batch *b, uint32_t *n, uint32_t *tries)
{
    struct flush_fault *faults = arena_alloc(&b->write.arena, (b->write.n_rows + 1) * sizeof *faults);
    *n = 0;
    *tries = b->search.tries;
    const bool *missing = batch_list_missing(b);
    for (uint32_t i = 0; i < b->write.n_rows; i++) {
        const struct table_refusal *refusal = b->search.refusals[i];
        if (refusal != NULL) {
            struct flush_fault *fault = &faults[(*n)++];
            *fault = (struct flush_fault){.key = b->write.rows[i].key, .message = refusal->error.message};
            memcpy(fault->sqlstate, refusal->error.sqlstate, sizeof fault->sqlstate);
        } else if (b->write.rows[i].awaits_row && missing[b->write.rows[i].place]) {
            faults[(*n)++] =
                (struct flush_fault){b->write.rows[i].key, SQLSTATE_MISSING, TABLE_WRITE_MISSING_TEXT};
        }
    }
    return faults;
}
