#include "flush/pg/flush/test/write_probe.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "proto/maps/sums.h"

enum { ROWS_MAX = 5000 };

struct probe writer;
unsigned write_search_ms;
static struct maps *maps;
static struct flush_table_row rows[ROWS_MAX];
static uint32_t n_rows;
static struct arena arena; /* their keys and values */
static uint64_t last_batch;
static bool contended;
static const struct flush_heartbeat heartbeat;

int write_setup(void **state)
{
    if (start_server(state) != 0) {
        return -1;
    }
    probe_open_fresh(&writer, server.dsn, 0, NULL);
    probe_close(&writer);
    execute("CREATE ROLE node LOGIN; GRANT ALL ON SCHEMA wb TO node;"
            "GRANT ALL ON ALL TABLES IN SCHEMA wb TO node; ALTER ROLE postgres SET TimeZone = 'UTC';"
            "ALTER ROLE postgres SET client_min_messages = error");
    return 0;
}

static void write_forget_rows(void)
{
    n_rows = 0;
    contended = false;
    arena_deinit(&arena);
    arena_init(&arena);
}

static void write_close(void)
{
    if (writer.flusher != NULL) {
        probe_close(&writer);
    }
    maps_unref(maps);
    maps = NULL;
    write_forget_rows();
}

int write_teardown(void **state)
{
    write_search_ms = 0;
    write_close();
    execute("SELECT wb.unmap(pattern) FROM wb.maps; DROP SCHEMA public CASCADE; CREATE SCHEMA public;"
            "GRANT USAGE ON SCHEMA public TO node; DELETE FROM wb.entry");
    return 0;
}

static void write_acquire(void)
{
    struct flush_identity id = probe_cluster(1, 0, 0);
    probe_acquire(&writer, &id, 1);
    maps_unref(maps);
    maps = maps_ref(writer.row.maps);
    last_batch = writer.row.last_batch;
}

void write_open_as(const char *role, const struct pg_limits *limits, const char *sql)
{
    char dsn[512];
    write_close();
    execute(sql);
    snprintf(dsn, sizeof dsn,
        "%s user=%s options='-c TimeZone=America/New_York -c DateStyle=German -c IntervalStyle=iso_8601"
        " -c extra_float_digits=-3 -c bytea_output=escape -c standard_conforming_strings=off'",
        server.dsn, role);
    probe_open(&writer, dsn, 0, limits);
    write_acquire();
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        if (maps->all[i].def->broken != NULL) {
            fail_msg("%s", maps->all[i].def->broken);
        }
    }
}

void write_open(const char *sql)
{
    write_open_as("postgres", NULL, sql);
}

const struct maps *write_maps(void)
{
    return maps;
}

static struct bytes write_copy(struct bytes from)
{
    return from.len == 0 ? from
                         : bytes_of(memcpy(arena_alloc(&arena, from.len), from.data, from.len), from.len);
}

struct flush_table_row *write_add(struct bytes key, struct bytes value, uint64_t changed_columns)
{
    assert_true(n_rows < ROWS_MAX);
    rows[n_rows] = (struct flush_table_row){.changed_columns = changed_columns,
        .row = {.key = write_copy(key),
            .value = write_copy(value),
            .version = 7,
            .deleted = changed_columns == CHANGED_DELETED}};
    return &rows[n_rows++];
}

struct flush_table_row *write_update(const char *key, const char *fields)
{
    const struct map *map = maps_find(maps, bytes_from_text(key));
    if (map == NULL || map->def->is_string) {
        return write_add(bytes_from_text(key), bytes_from_text(fields), CHANGED_FIRST_FIELD);
    }
    struct bytes texts[MAP_FIELDS_MAX] = {{0}};
    struct buf value = {0};
    uint64_t changed_columns = 0;
    assert_true(map_split_key(map, bytes_from_text(key), texts));
    for (const char *at = fields; *at != '\0'; at += *at == '|') {
        bool unnamed = *at == '~';
        at += unnamed;
        size_t name = strcspn(at, "=|"), len = strcspn(at, "|");
        const struct map_field *field = map_find_field(map, bytes_of(at, name));
        assert_non_null(field);
        changed_columns |= unnamed ? 0 : field->bit;
        if (name < len) {
            texts[field - map->fields] = bytes_of(at + name + 1, len - name - 1);
        }
        at += len;
    }
    map_join_value(map, texts, &value);
    struct flush_table_row *row = write_add(bytes_from_text(key), buf_bytes(&value), changed_columns);
    row->row.type = VALUE_HASH;
    buf_deinit(&value);
    return row;
}

struct flush_table_row *write_make(const char *key, const char *fields)
{
    struct flush_table_row *row = write_update(key, fields);
    row->changed_columns |= CHANGED_MADE;
    return row;
}

struct flush_table_row *write_delete(const char *key)
{
    return write_add(bytes_from_text(key), bytes_of(NULL, 0), CHANGED_DELETED);
}

struct flush_table_row *write_sums(struct flush_table_row *row, const char *sums)
{
    const struct map *map = maps_find(maps, row->row.key);
    struct sums all = {.counters = 0};
    for (const char *at = sums; *at != '\0'; at += *at == '|') {
        size_t name = strcspn(at, "="), len = strcspn(at, "|");
        const struct map_field *field = map_find_field(map, bytes_of(at, name));
        struct sum sum;
        assert_non_null(field);
        struct bytes text = bytes_of(at + name + 1, len - name - 1);
        assert_true(sum_parse(field, text, true, &sum));
        if (field->merge->adds) { /* unrounded, as if the column had had another type */
            assert_true(amount_parse(text, AMOUNT_DIGITS_MAX, AMOUNT_DECIMALS, &sum.added));
        }
        sums_add(&all, field->bit, &sum);
        at += len;
    }
    struct sums_room room;
    row->sums = write_copy(sums_encode(&all, &room));
    row->changed_columns |= all.counters;
    return row;
}

struct flush_table_row *write_bare(const char *key, const char *fields, const char *sums)
{
    struct flush_table_row *row = write_sums(write_make(key, fields), sums);
    row->changed_columns |= CHANGED_BARE;
    return row;
}

void write_event(const char *stream, uint64_t version, const char *fields)
{
    char key[128];
    snprintf(key, sizeof key, "{%s}:" WRITE_STAMP_MS "-%" PRIu64, stream, version);
    struct flush_table_row *row = write_update(key, fields);
    row->changed_columns = CHANGED_MADE;
    row->row.version = version;
}

void write_send(bool isolate)
{
    static struct flush_row entries[ROWS_MAX];
    static struct flush_table_row mapped[ROWS_MAX];
    struct flush_batch batch;
    uint32_t n_entries = 0, n = 0;
    for (uint32_t i = 0; i < n_rows; i++) {
        mapped[n] = rows[i];
        mapped[n].map = maps_find(maps, rows[i].row.key);
        mapped[n].place = n;
        mapped[n].row.key = write_copy(rows[i].row.key);
        mapped[n].row.value = write_copy(rows[i].row.value);
        if (mapped[n].map == NULL) {
            entries[n_entries++] = rows[i].row;
        } else {
            n++;
        }
    }
    flush_batch_init(&batch);
    flush_batch_build(&batch, last_batch + 1, last_batch, entries, n_entries);
    last_batch++;
    batch.isolate = isolate;
    batch.search_ms = write_search_ms;
    batch.yields = batch.contended = contended;
    batch.table_rows = mapped;
    batch.n_table_rows = n;
    writer.events = writer.seen = 0;
    memset(writer.exact, 0, sizeof writer.exact);
    pg_flusher_ops.send(writer.flusher, &batch);
    for (uint32_t i = 0; i < n; i++) { /* they were only borrowed */
        memset((void *)(uintptr_t)mapped[i].row.key.data, '?', mapped[i].row.key.len);
        if (mapped[i].row.value.len > 0) {
            memset((void *)(uintptr_t)mapped[i].row.value.data, '?', mapped[i].row.value.len);
        }
    }
}

void write_commit(const char *exact)
{
    write_send(false);
    probe_assert_committed(&writer, last_batch);
    write_forget_rows();
    if (exact != NULL) {
        writer.exact[strlen(exact)] = '\0';
        assert_string_equal(writer.exact, exact);
    }
}

void write_fail(enum flush_error_class class, const char *sqlstate)
{
    write_send(false);
    probe_assert_failed(&writer, class, "");
    if (sqlstate != NULL) {
        assert_string_equal(writer.error.sqlstate, sqlstate);
    }
    write_acquire();
}

void write_isolate(const char *faults)
{
    char found[PROBE_FAULTS_MAX * 80] = "";
    write_send(true);
    if (probe_next(&writer) != PROBE_ISOLATED) {
        fail_msg("%s", writer.error.message);
    }
    for (uint32_t i = 0; i < writer.n_faults && i < PROBE_FAULTS_MAX; i++) {
        snprintf(found + strlen(found), sizeof found - strlen(found), "%s%s %s", i == 0 ? "" : ",",
            writer.faults[i].key, writer.faults[i].sqlstate);
    }
    if (faults != NULL && strcmp(found, faults) != 0) {
        fail_msg("\"%s\", not \"%s\": %s", found, faults, writer.faults[0].message);
    }
}

void write_contend(const char *faults)
{
    contended = true;
    write_isolate(faults);
}

void write_again(const char *faults)
{
    uint32_t kept = 0;
    assert_true(writer.n_faults <= PROBE_FAULTS_MAX);
    for (uint32_t i = 0; i < n_rows; i++) {
        bool reported = false;
        for (uint32_t k = 0; k < writer.n_faults; k++) {
            reported = reported || bytes_equal(rows[i].row.key, bytes_from_text(writer.faults[k].key));
        }
        if (!reported) {
            rows[kept++] = rows[i];
        }
    }
    n_rows = kept;
    last_batch--;
    write_isolate(faults);
}

void write_finish(void)
{
    probe_finish(&writer, &heartbeat, NULL);
    probe_assert_committed(&writer, last_batch);
    write_forget_rows();
}

void write_refuse(const char *faults)
{
    write_fail(FLUSH_ERROR_ROW, NULL);
    assert_true(writer.error.in_rows);
    write_isolate(faults);
    write_finish();
}

void write_heartbeat(void)
{
    probe_heartbeat(&writer, &heartbeat, NULL, last_batch);
}

void assert_rows(const char *select, const char *expected)
{
    char sql[1024];
    snprintf(sql, sizeof sql, "SELECT string_agg(q::text, ' ' ORDER BY q::text COLLATE \"C\") FROM (%s) q",
        select);
    assert_text(sql, expected);
}
