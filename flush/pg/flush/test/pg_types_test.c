/* Test sets, sorted sets and lists in table entry of a real server: their JSON, loading them again, rows of
 * others, and older schemas. */
#include <float.h>
#include <math.h>
#include <stdlib.h>

#include "flush/pg/test/flusher_probe.h"
#include "flush/pg/test/loader_probe.h"
#include "flush/schema.h"
#include "proto/fields.h"
#include "proto/scores.h"
#include "proto/test/test.h"

static struct probe flusher;
static struct loader_probe loader;
static uint64_t last_batch;
static struct buf built[4];

static int open_schema_7(void **state)
{
    struct flush_identity id = probe_open_fresh(&flusher, server.dsn, 0, NULL);
    loader_probe_open(&loader, server.dsn, &id, NULL);
    return 0;
}

static void migrate_to(int version)
{
    char *sql = schema_step_sql(version, "wb");
    execute(sql);
    free(sql);
}

static int open_schema_6(void **state)
{
    struct flush_identity id = probe_cluster(1, 0, 0);
    probe_create_base_schema();
    migrate_to(5);
    migrate_to(6);
    probe_open(&flusher, server.dsn, 0, NULL);
    probe_acquire(&flusher, &id, 1);
    loader_probe_open(&loader, server.dsn, &id, NULL);
    return 0;
}

static int close_probes(void **state)
{
    loader_probe_close(&loader);
    probe_close(&flusher);
    for (size_t i = 0; i < sizeof built / sizeof built[0]; i++) {
        buf_deinit(&built[i]);
        buf_init(&built[i]);
    }
    last_batch = 0;
    return 0;
}

static void add_member(struct buf *out, uint8_t type, struct bytes name, double score)
{
    uint8_t encoded[SCORE_BYTES];
    score_store(encoded, score);
    fields_add(out, name, bytes_of(encoded, type == VALUE_ZSET ? SCORE_BYTES : 0));
}

static struct flush_row finish_row(const char *key, uint8_t type, struct buf *value, uint32_t n)
{
    fields_end(value, n);
    if (type == VALUE_ZSET) {
        fields_sort_by_score(value);
    }
    assert_true(fields_valid_as(type, buf_bytes(value)) && value->len <= LIMIT_VALUE_BYTES);
    return (struct flush_row){
        .key = bytes_from_text(key), .value = buf_bytes(value), .type = type, .version = 1};
}

/* A row whose members are the characters of @names, with the @scores. It lives until the next of @type. */
static struct flush_row small_row(const char *key, uint8_t type, const char *names, const double *scores)
{
    struct buf *value = &built[type - VALUE_HASH];
    uint32_t n = 0;
    buf_clear(value);
    fields_begin(value);
    for (; names[n] != '\0'; n++) {
        add_member(value, type, bytes_of(names + n, 1), scores != NULL ? scores[n] : 0);
    }
    return finish_row(key, type, value, n);
}

static void flush_rows(struct flush_row *rows, uint32_t n)
{
    probe_send(&flusher, last_batch + 1, last_batch, rows, n);
    probe_assert_committed(&flusher, ++last_batch);
}

static void compare_loaded(void *data, const struct load_row *loaded)
{
    const struct flush_row *row = data;
    assert_int_equal(loaded->type, row->type);
    if (row->type == VALUE_SET || row->type == VALUE_HASH) {
        assert_true(fields_equal(loaded->value, row->value));
    } else {
        assert_true(bytes_equal(loaded->value, row->value));
    }
}

/* The key of @row is a C string. */
static void assert_loads(struct flush_row row)
{
    loader.on_row = compare_loaded;
    loader.on_row_data = &row;
    assert_int_equal(loader_probe_one(&loader, (const char *)row.key.data)->result.n, 1);
    loader.on_row = NULL;
}

#define ALL_ROWS                                                                                             \
    "SELECT string_agg(concat_ws(' ', encode(key, 'escape'), type, fields), '; ' ORDER BY key) FROM "

TEST_WITH(each_type_has_its_json_and_is_loaded_as_it_was_written, open_schema_7, close_probes)
{
    const double scores[] = {10, -0.0, 0, 5e-324, INFINITY, -INFINITY, 0.1, -DBL_MAX};
    struct flush_row rows[] = {small_row("h", VALUE_HASH, "a", NULL), probe_row("k", "set", 1),
        small_row("l", VALUE_LIST, "b\xff\"b", NULL),
        small_row("s", VALUE_SET,
            "\xff"
            "a",
            NULL),
        small_row("z", VALUE_ZSET, "abcdefg\xff", scores)};
    flush_rows(rows, 2);
    assert_text("SELECT readable_from FROM wb.meta", "5");
    flush_rows(rows, 5);
    assert_text("SELECT readable_from FROM wb.meta", "7");
    assert_text(ALL_ROWS "wb.entry WHERE key < 'z'",
        "h {\"a\": \"\"}; k; l list [\"b\", \"\\\\xff\", \"\\\"\", \"b\"];"
        " s set {\"a\": \"\", \"\\\\xff\": \"\"}");
    assert_text("SELECT string_agg(m.value::float8::text, ' ' ORDER BY m.value::float8, m.key)"
                " FROM wb.entry AS e, jsonb_each_text(e.fields) AS m WHERE e.type = 'zset'",
        "-Infinity -1.7976931348623157e+308 -0 0 5e-324 0.1 10 Infinity");
    for (size_t i = 0; i < 5; i++) {
        assert_loads(rows[i]);
    }
}

TEST_WITH(a_key_changes_its_type_in_ordinary_and_isolating_batches, open_schema_7, close_probes)
{
    const struct flush_row rows[] = {small_row("k", VALUE_SET, "a", NULL),
        small_row("k", VALUE_HASH, "a", NULL), small_row("k", VALUE_LIST, "aa", NULL),
        probe_row("k", "list", 1), small_row("k", VALUE_HASH, "a", NULL),
        small_row("k", VALUE_ZSET, "a", NULL)};
    for (uint32_t isolated = 0; isolated <= 2;
        isolated++) { /* one row is written by another statement than two */
        for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
            struct flush_row batch[] = {rows[i], probe_row("other", "", 1)};
            flusher.events = flusher.seen = 0;
            if (isolated == 0) {
                flush_rows(batch, 1);
            } else {
                probe_isolate(&flusher, last_batch + 1, last_batch, batch, isolated, 0);
                probe_finish(&flusher, &(struct flush_heartbeat){0}, NULL);
                probe_assert_committed(&flusher, ++last_batch);
            }
            assert_loads(rows[i]);
        }
    }
}

/* A row of 1 MiB whose members have @name_bytes each, and are no text. */
static struct flush_row largest_row(uint8_t type, size_t name_bytes)
{
    struct buf *value = &built[0];
    size_t member_bytes = 2 + name_bytes + (type == VALUE_ZSET ? SCORE_BYTES : 0);
    uint32_t n = 0;
    buf_clear(value);
    fields_begin(value);
    for (; value->len + member_bytes <= LIMIT_VALUE_BYTES; n++) {
        const uint8_t name[] = {(uint8_t)(0xf8 | n >> 16), (uint8_t)(n >> 8), (uint8_t)n};
        add_member(value, type, bytes_of(name, name_bytes), -1.2345678901234567e-100 * (n % 1000 + 1));
    }
    return finish_row("k", type, value, n);
}

TEST_WITH(the_values_with_the_longest_json_are_loaded_as_they_were_written, open_schema_7, close_probes)
{
    const struct {
        uint8_t type;
        size_t name_bytes;
    } cases[] = {{VALUE_LIST, 0}, {VALUE_LIST, 1}, {VALUE_SET, 3}, {VALUE_ZSET, 3}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct flush_row row = largest_row(cases[i].type, cases[i].name_bytes);
        flush_rows(&row, 1);
        assert_loads(row);
    }
}

TEST_WITH(rows_of_others_are_loaded_if_they_fit_their_type, open_schema_7, close_probes)
{
    execute(
        "INSERT INTO wb.entry (key, version, expires_at, type, fields)"
        " SELECT k::bytea, 1, '2000-01-01', t, f::jsonb FROM (VALUES"
        " ('z', 'zset', '{\"a\": 2.50, \"b\": \"-inf\", \"c\": 1e3, \"d\": null}'),"
        " ('s', 'set', '{\"a\": true, \"b\": \"\"}'), ('array', 'set', '[\"b\", \"a\"]'),"
        " ('l', 'list', '[2, null, \"1\"]'), ('h', 'hash', '{\"a\": \"\"}'),"
        " ('0', 'zset', '{\"a\": \"NaN\"}'), ('1', 'zset', '{\"a\": \"\"}'), ('2', 'zset', '{\"a\": 1e400}'),"
        " ('3', 'set', '[1, 1]'), ('4', 'zset', '[1]'), ('5', 'list', '{\"a\": 1}'), ('6', 'list', '[]'),"
        " ('7', 'stream', '{\"a\": 1}'), ('8', 'list', '\"a\"')) AS v (k, t, f)");
    assert_loads(small_row("z", VALUE_ZSET, "abc", (const double[]){2.5, -INFINITY, 1000}));
    assert_loads(small_row("s", VALUE_SET, "ab", NULL));
    assert_loads(small_row("array", VALUE_SET, "ab", NULL));
    assert_loads(small_row("l", VALUE_LIST, "21", NULL));
    assert_loads(small_row("h", VALUE_HASH, "a", NULL));
    for (char key[] = "0"; key[0] <= '8'; key[0]++) {
        assert_int_equal(loader_probe_one(&loader, key)->result.bad_n, 1);
    }
    /* The search for expired rows reads neither scores nor elements. */
    execute("DELETE FROM wb.entry WHERE key <= '3'");
    loader_probe_find(&loader, 1, UINT64_C(1700000000000), 100);
    loader_probe_run(&loader, loader.events + 1);
    assert_int_equal(loader.answers[1].keys_n, 5);
}

static void append_type(void *data, const struct load_row *row)
{
    buf_append_u8(data, (uint8_t)('0' + row->type));
}

static void assert_listed_types(const char *expected)
{
    struct buf types = {0};
    const struct load_range range = {
        .first = bytes_from_text("a"), .last = bytes_from_text("z"), .rows_max = 9};
    struct flush_identity id = probe_cluster(1, 0, 0);
    loader.on_row = append_type;
    loader.on_row_data = &types;
    pg_loader_ops.list(loader.loader, 1, &id, &range);
    loader_probe_run(&loader, loader.events + 1);
    loader.on_row = NULL;
    assert_true(bytes_equal(buf_bytes(&types), bytes_from_text(expected)));
    buf_deinit(&types);
}

TEST_WITH(connections_from_before_the_migration_write_load_and_list_types, open_schema_6, close_probes)
{
    struct flush_row rows[] = {probe_row("a", "v", 1), small_row("b", VALUE_HASH, "a", NULL),
        small_row("c", VALUE_SET, "a", NULL), small_row("d", VALUE_ZSET, "a", NULL),
        small_row("e", VALUE_LIST, "a", NULL)};
    flush_rows(rows, 2);
    assert_loads(rows[1]);
    assert_listed_types("01");
    migrate_to(7);
    flush_rows(rows, 5);
    assert_loads(rows[3]);
    assert_listed_types("01234");
    rows[1].key = rows[2].key;
    flush_rows(&rows[1], 1);
    assert_loads(rows[1]);
}

TEST_WITH(an_older_schema_never_gets_a_set_as_a_hash, open_schema_6, close_probes)
{
    struct flush_row row = small_row("s", VALUE_SET, "a", NULL);
    struct flush_identity id = probe_cluster(1, 0, 0);
    probe_send(&flusher, 1, 0, &row, 1);
    probe_assert_failed(&flusher, FLUSH_ERROR_HALT, "type");
    probe_acquire(&flusher, &id, 1);
    probe_isolate(&flusher, 1, 0, &row, 1, 1);
}

TEST_WITH(the_quarantine_shows_the_type, open_schema_7, close_probes)
{
    struct flush_row rows[] = {small_row("k", VALUE_ZSET, "a", NULL), small_row("k", VALUE_LIST, "a", NULL),
        small_row("k", VALUE_HASH, "a", NULL)};
    const char *const expected[] = {"k zset {\"a\": \"0\"}", "k list [\"a\"]", "k {\"a\": \"\"}"};
    for (uint32_t i = 0; i < 3; i++) {
        const struct flush_quarantined refused = {.key = rows[i].key,
            .value = rows[i].value,
            .type = rows[i].type,
            .version = i + 1,
            .sqlstate = "23514",
            .message = "no"};
        probe_heartbeat(&flusher, &(struct flush_heartbeat){0}, &(struct flush_quarantine){&refused, 1}, 0);
        assert_int_equal(probe_next(&flusher), PROBE_HEARTBEAT);
        assert_text(ALL_ROWS "wb.quarantine", expected[i]);
    }
}

TEST_WITH(a_mapping_of_rows_does_not_move_a_set, open_schema_7, close_probes)
{
    struct flush_row row = small_row("t:1", VALUE_SET, "a", NULL);
    flush_rows(&row, 1);
    execute("CREATE TABLE t (id int PRIMARY KEY, a text);"
            "DO $$ BEGIN PERFORM wb.map('t:<id>', 't', fields => '{a}', moves => true);"
            " EXCEPTION WHEN OTHERS THEN INSERT INTO t VALUES (0, SQLERRM); END $$");
    assert_text("SELECT a FROM t", "key t:1 cannot be moved to public.t: it is a set");
    execute("DROP TABLE t");
}

int main(void)
{
    return test_run_all(start_server, destroy_server);
}
