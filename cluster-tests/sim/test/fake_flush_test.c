/* The fake tables must not drift from PostgreSQL. Each batch of some seeds also goes through the real flush
 * to a real server with the same rows. Both must refuse it, or leave the same rows. */
#include <inttypes.h>
#include <libpq-fe.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/fakes/fake_flush.h"
#include "cluster-tests/sim/sim.h"
#include "flush/pg/flush/test/write_probe.h"

/* The simulator's time is in 2023, so its past is also the server's. Its future is moved by a century. */
#define YEAR_MS    (UINT64_C(365) * 24 * 3600 * 1000)
#define CENTURY_MS (100 * YEAR_MS)

static PGconn *connection;
static uint64_t seed;
static bool has_tables;
static unsigned committed, refused;

static uint64_t time_for_server(const struct fake_flush *f, uint64_t ms)
{
    return ms > f->now_ms ? ms + CENTURY_MS : ms;
}

static uint64_t time_from_server(const struct fake_flush *f, uint64_t ms)
{
    if (ms > CENTURY_MS) {
        return ms - CENTURY_MS;
    }
    return ms > f->now_ms + YEAR_MS ? f->now_ms / 1000 * 1000 : ms; /* now() */
}

/* Run and release @sql. */
static PGresult *run_sql(struct buf *sql)
{
    PGresult *result = PQexec(connection, (const char *)sql->data);
    assert_string_equal(PQresultErrorMessage(result), "");
    buf_deinit(sql);
    return result;
}

/* ---- The mappings ---- */

/* What the nodes go by. */
static void describe_map(const struct map *map, struct buf *out)
{
    const Wbmap__Map *d = map->def;
    buf_printf(out, "seed %" PRIu64 " %s: %d%d%d%d %d%d%d%d%d, %zu references;", seed, d->pattern, d->creates,
        d->deletes, d->is_string, d->appends, d->cascades, d->is_referenced, d->deletes_cascade,
        d->key_has_sequence, d->records_drops, d->n_references);
    for (const struct map_field *f = map->fields; f < map->fields + map->n_fields; f++) {
        if (f->bit != 0) {
            buf_printf(out, " %s=%.*s %" PRIx64 " %d%d%d%d%d", f->def->name, (int)f->initial.len,
                f->initial.len > 0 ? (const char *)f->initial.data : "", f->bit, f->def->adds,
                (int)f->def->merge, f->def->not_null, f->def->is_unique, f->def->is_cascaded);
        }
    }
}

static void create_tables(const struct fake_schema *schema)
{
    struct buf sql = {0}, real = {0}, fake = {0};
    for (unsigned i = 0; i < 2 * FAKE_TABLES; i++) {
        if (schema->tables[i % FAKE_TABLES].kind != KIND_NONE) {
            (i < FAKE_TABLES ? fake_schema_table_sql : fake_schema_map_sql)(schema, i % FAKE_TABLES, &sql);
        }
    }
    write_open((const char *)sql.data);
    struct maps *maps = fake_schema_maps(schema, false);
    assert_int_equal(maps_count(maps), maps_count(write_maps()));
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        buf_clear(&real);
        buf_clear(&fake);
        describe_map(maps_find(write_maps(),
                         fake_row_key(schema, fake_row_of(0, (unsigned)maps->all[i].def->id - 1, 0))),
            &real);
        describe_map(&maps->all[i], &fake);
        assert_string_equal((const char *)real.data, (const char *)fake.data);
    }
    maps_unref(maps);
    buf_deinit(&sql);
    buf_deinit(&real);
    buf_deinit(&fake);
}

/* ---- The rows ---- */

static void put_insert(const struct fake_flush *f, unsigned row, struct buf *sql)
{
    const struct fake_tuple *tuple = &f->before->all[row];
    buf_printf(sql, "INSERT INTO %c VALUES (%u, '%c'", 'p' + fake_row_table(row), fake_row_id(row),
        'w' + row % FAKE_MEMBERS);
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        buf_printf(sql, tuple->cells[c] != FAKE_NULL ? ", %" PRId64 : ", NULL", tuple->cells[c]);
    }
    buf_printf(sql, ", nullif(%" PRIu64 ", 0), %s, %s);", time_for_server(f, tuple->expires_ms),
        tuple->hidden ? "now()" : "NULL", tuple->old ? "true" : "NULL");
}

static void fill_tables(const struct fake_flush *f)
{
    struct buf sql = {0};
    for (unsigned table = 0; table < FAKE_TABLES; table++) {
        if (f->schema->tables[table].kind != KIND_NONE) {
            buf_printf(&sql, "DELETE FROM %c;", 'p' + table);
        }
    }
    for (unsigned row = 0; row < FAKE_ROWS; row++) {
        if (f->before->all[row].exists && fake_row_is_possible(f->schema, row)) {
            put_insert(f, row, &sql);
        }
    }
    PQclear(run_sql(&sql));
}

static int64_t result_cell(const PGresult *result, int i, unsigned column)
{
    return PQgetisnull(result, i, (int)column) ? FAKE_NULL
                                               : strtoll(PQgetvalue(result, i, (int)column), NULL, 10);
}

/* The tuple of a stream gets the events of this batch added. */
static void read_table(const struct fake_flush *f, unsigned table, struct fake_rows *rows)
{
    enum { ID = FAKE_COLUMNS, MEMBER, EXPIRES, DELETED, OLD };
    struct buf sql = {0};
    buf_printf(&sql,
        "SELECT a, b, c, d, e, f, id, coalesce(ascii(member) - ascii('w'), 0),"
        " coalesce(expires, 0), deleted, old FROM %c",
        'p' + table);
    PGresult *result = run_sql(&sql);
    for (int i = 0; i < PQntuples(result); i++) {
        struct fake_tuple *tuple = &rows->all[fake_row_of(
            (unsigned)result_cell(result, i, ID), table, (unsigned)result_cell(result, i, MEMBER))];
        tuple->exists = true;
        if (f->schema->tables[table].kind == KIND_STREAM) {
            tuple->cells[0]++;
            for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
                tuple->cells[1] += result_cell(result, i, c) != FAKE_NULL ? result_cell(result, i, c) : 0;
            }
            continue;
        }
        tuple->expires_ms = time_from_server(f, (uint64_t)result_cell(result, i, EXPIRES));
        tuple->hidden = !PQgetisnull(result, i, DELETED);
        tuple->old = !PQgetisnull(result, i, OLD);
        for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
            tuple->cells[c] = result_cell(result, i, c);
        }
    }
    PQclear(result);
}

static void compare_tables(const struct fake_flush *f)
{
    struct fake_rows rows = {0};
    for (unsigned row = 0; row < FAKE_ROWS; row++) {
        if (fake_table_of(f->schema, row)->kind == KIND_STREAM) {
            rows.all[row] = f->before->all[row];
        }
    }
    for (unsigned table = 0; table < FAKE_TABLES; table++) {
        if (f->schema->tables[table].kind != KIND_NONE) {
            read_table(f, table, &rows);
        }
    }
    for (unsigned row = 0; row < FAKE_ROWS; row++) {
        if (fake_tuples_differ(&rows.all[row], &f->after.all[row]) != 0) {
            fail_msg("seed %" PRIu64 ", %s: PostgreSQL makes %s of %s, but the fake %s", seed,
                fake_row_key(f->schema, row).data, fake_tuple_describe(&rows.all[row]).chars,
                fake_tuple_describe(&f->before->all[row]).chars,
                fake_tuple_describe(&f->after.all[row]).chars);
        }
    }
}

/* ---- A batch ---- */

/* A row that is not exact is loaded again, which is always safe. So the fake may call more rows exact. */
static void compare_exact_rows(const struct fake_flush *f)
{
    for (size_t i = 0; i < f->n && i + 1 < sizeof writer.exact; i++) {
        const struct flush_table_row *w = &f->writes[i];
        if (writer.exact[i] == '1' && !w->map->kind->appended && !f->cascaded[fake_row_of_key(w->row.key)] &&
            !fake_flush_is_exact(&f->after, w)) {
            fail_msg("seed %" PRIu64 ", %.*s with the mask %" PRIx64 ": only the real flush calls it exact",
                seed, (int)w->row.key.len, w->row.key.data, w->changed_columns);
        }
    }
}

static void on_try(const struct fake_flush *f)
{
    if (!has_tables) {
        create_tables(f->schema);
        has_tables = true;
    }
    fill_tables(f);
    for (const struct flush_table_row *w = f->writes; w < f->writes + f->n; w++) {
        struct flush_table_row *sent = write_add(w->row.key, w->row.value, w->changed_columns);
        *sent = *w;
        sent->row.expires_at_ms = time_for_server(f, w->row.expires_at_ms);
        sent->expired_by_ms = time_for_server(f, w->expired_by_ms);
    }
    if (f->violation.sqlstate == NULL) {
        write_commit(NULL);
        compare_tables(f);
        compare_exact_rows(f);
        committed++;
        return;
    }
    write_isolate(NULL);
    if (writer.n_faults == 0) {
        fail_msg("seed %" PRIu64 ", %.*s: only the fake refuses it, with %s", seed,
            (int)f->writes[f->refused].row.key.len, f->writes[f->refused].row.key.data,
            f->violation.sqlstate);
    }
    if (f->n == 1) {
        assert_string_equal(writer.faults[0].sqlstate, f->violation.sqlstate);
    }
    write_finish();
    refused++;
}

TEST(the_fake_flush_does_what_the_real_one_does)
{
    enum { SEEDS = 40 };
    connection = PQconnectdb(server.dsn);
    PQclear(PQexec(connection, "SET session_replication_role = replica")); /* no foreign key is checked */
    for (seed = 1; seed <= SEEDS; seed++) {
        const struct sim_config config = {.seed = seed,
            .steps = 10,
            .tables = true,
            .watch = true,
            .max_age = seed % 4 == 0,
            .names_faults = true,
            .faults = 1U << FAULT_OUTAGE | 1U << FAULT_REFUSAL | 1U << FAULT_TRAVEL,
            .on_try = on_try};
        struct sim_result result;
        sim_run(&config, &result);
        assert_string_equal(result.failure, "");
        write_teardown(NULL);
        has_tables = false;
    }
    PQfinish(connection);
    print_message("%u batches were committed, and %u refused\n", committed, refused);
    assert_true(committed > 20 * SEEDS && refused > 0);
}

int main(void)
{
    return test_run_all(write_setup, destroy_server);
}
