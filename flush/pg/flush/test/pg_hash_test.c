/* Test hashes in a real server: their JSON, loading them again, encodings, refused ones. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/test/flusher_probe.h"
#include "flush/pg/test/loader_probe.h"
#include "flush/pg/test/test_database.h"
#include "proto/base/alloc.h"
#include "proto/fields.h"
#include "proto/test/seed.h"
#include "proto/test/test.h"

/* ---- a flusher and a loader of one database ---- */

static void assert_in(const char *database, const char *sql, const char *expected)
{
    char *text = query_in(database, sql);
    assert_string_equal(text, expected);
    free(text);
}

struct test {
    struct probe p;
    struct loader_probe w;
    struct flush_identity id;
    uint64_t batch; /* the last one */
};

static void open_in(struct test *t, const char *database)
{
    char dsn[256];
    snprintf(dsn, sizeof dsn, "%s dbname=%s", server.dsn, database);
    t->id = probe_cluster(1, 0, 0);
    t->batch = 0;
    free(query_in(database, "SET client_min_messages = warning; DROP SCHEMA IF EXISTS wb CASCADE"));
    probe_open(&t->p, dsn, 0, NULL);
    probe_claim(&t->p, &t->id, FLUSH_DB_EMPTY, NULL);
    assert_int_equal(probe_next(&t->p), PROBE_CLAIMED);
    probe_acquire(&t->p, &t->id, 1);
    loader_probe_open(&t->w, dsn, &t->id, NULL);
}

static void open_test(struct test *t)
{
    open_in(t, "postgres");
}

static void close_test(struct test *t)
{
    loader_probe_close(&t->w);
    probe_close(&t->p);
}

static void write_rows(struct test *t, struct flush_row *rows, uint32_t n)
{
    probe_send(&t->p, t->batch + 1, t->batch, rows, n);
    probe_assert_committed(&t->p, ++t->batch);
}

static void isolate_rows(struct test *t, struct flush_row *rows, uint32_t n, uint32_t refused)
{
    probe_isolate(&t->p, t->batch + 1, t->batch, rows, n, refused);
    probe_finish(&t->p, &(struct flush_heartbeat){0}, NULL);
    probe_assert_committed(&t->p, ++t->batch);
}

/* Build a hash from @n texts: names, each followed by its value. */
static void build_hash(struct buf *out, const char *const *texts, uint32_t n)
{
    buf_init(out);
    fields_begin(out);
    for (uint32_t i = 0; i < n; i += 2) {
        fields_add(out, bytes_from_text(texts[i]), bytes_from_text(texts[i + 1]));
    }
    fields_end(out, n / 2);
    assert_true(fields_valid(buf_bytes(out)));
}

static struct flush_row hash_row(const char *key, const struct buf *hash, uint64_t version)
{
    return (struct flush_row){
        .key = bytes_from_text(key), .value = buf_bytes(hash), .type = VALUE_HASH, .version = version};
}

/* Return @row as a quarantined one. */
static struct flush_quarantined refused(const struct flush_row *row)
{
    return (struct flush_quarantined){.key = row->key,
        .value = row->value,
        .type = row->type,
        .version = row->version,
        .sqlstate = "23514",
        .message = "no"};
}

static void copy_row(void *data, const struct load_row *row)
{
    buf_clear(data);
    buf_append(data, row->value.data, row->value.len);
}

/* Load @key, which must exist, into the empty @out. */
static void load(struct test *t, const char *key, struct buf *out)
{
    t->w.on_row = copy_row;
    t->w.on_row_data = out;
    const struct loader_answer *a = loader_probe_one(&t->w, key);
    t->w.on_row = NULL;
    assert_int_equal(a->result.n, 1);
}

static void assert_hash(struct test *t, const char *key, const struct buf *expected)
{
    struct buf found;
    buf_init(&found);
    load(t, key, &found);
    assert_int_equal(t->w.answers[0].type, VALUE_HASH);
    assert_true(fields_valid(buf_bytes(&found)));
    assert_true(fields_equal(buf_bytes(&found), buf_bytes(expected)));
    buf_deinit(&found);
}

static void assert_string(struct test *t, const char *key, const char *expected)
{
    const struct loader_answer *a = loader_probe_one(&t->w, key);
    assert_int_equal(a->result.n, 1);
    assert_int_equal(a->type, VALUE_STRING);
    assert_string_equal(a->value, expected);
}

/* ---- JSON ---- */

TEST(a_hash_becomes_a_json_object_of_strings)
{
    static const char *const texts[] = {
        "name", "Ann \xc3\x84rger \"x\"", "photo", "\xff\xd8\x01", "odd", "\\x41", "empty", ""};
    struct test t;
    struct buf hash;
    open_test(&t);
    build_hash(&hash, texts, 8);
    struct flush_row row = hash_row("user:1", &hash, 7);
    write_rows(&t, &row, 1);
    assert_text("SELECT fields->>'name' FROM wb.entry WHERE value IS NULL", texts[1]);
    assert_text("SELECT (fields->>'photo')::bytea FROM wb.entry", "\\xffd801");
    assert_text("SELECT convert_from((fields->>'odd')::bytea, 'UTF8') FROM wb.entry", "\\x41");
    assert_text(
        "SELECT count(*) FROM wb.entry, jsonb_each(fields) AS f WHERE jsonb_typeof(f.value) = 'string'", "4");
    assert_hash(&t, "user:1", &hash);
    assert_int_equal(t.w.answers[0].version_sum, 7);
    buf_deinit(&hash);
    close_test(&t);
}

TEST(a_key_can_change_between_string_and_hash)
{
    static const char *const texts[] = {"f", "1"}, *const others[] = {"g", "2", "h", "3"};
    struct test t;
    struct buf hash, other;
    open_test(&t);
    build_hash(&hash, texts, 2);
    build_hash(&other, others, 4);
    struct flush_row rows[] = {probe_row("a", "string", 1), hash_row("b", &hash, 2), probe_row("c", "", 3)};
    write_rows(&t, rows, 3);
    assert_string(&t, "a", "string");
    assert_hash(&t, "b", &hash);
    assert_string(&t, "c", "");
    for (int isolating = 0; isolating < 2; isolating++) {
        void (*write)(struct test *, struct flush_row *, uint32_t) = write_rows;
        struct flush_row back[] = {hash_row("a", &other, 4), probe_row("b", "now a string", 5)};
        if (isolating == 0) {
            write(&t, back, 2);
        } else {
            isolate_rows(&t, back, 2, 0);
        }
        assert_hash(&t, "a", &other);
        assert_string(&t, "b", "now a string");
        /* A batch without hashes uses another statement. */
        struct flush_row strings[] = {probe_row("a", "again", 6)};
        write(&t, strings, 1);
        assert_string(&t, "a", "again");
        assert_text("SELECT count(*) FROM wb.entry WHERE fields IS NOT NULL", "0");
        struct flush_row hashes[] = {hash_row("b", &hash, 7)};
        write(&t, hashes, 1);
        assert_hash(&t, "b", &hash);
    }
    struct flush_row gone[] = {hash_row("b", &hash, 9), hash_row("a", &hash, 10)};
    gone[0].deleted = true;
    write_rows(&t, gone, 2);
    assert_int_equal(loader_probe_one(&t.w, "b")->result.n, 0);
    assert_hash(&t, "a", &hash);
    buf_deinit(&other);
    buf_deinit(&hash);
    close_test(&t);
}

TEST(a_row_has_either_a_value_or_fields)
{
    struct test t;
    open_test(&t);
    static const char *const rows[] = {"INSERT INTO wb.entry VALUES ('k', NULL, 1)",
        "INSERT INTO wb.entry VALUES ('k', 'v', 1, NULL, '{}')"};
    for (int i = 0; i < 2; i++) {
        PGconn *conn = PQconnectdb(server.dsn);
        PGresult *result = PQexec(conn, rows[i]);
        assert_string_equal(PQresultErrorField(result, PG_DIAG_SQLSTATE), "23514");
        PQclear(result);
        PQfinish(conn);
    }
    close_test(&t);
}

/* ---- random and long hashes ---- */

static uint64_t random_state;

static uint32_t next_random(uint32_t below)
{
    random_state = random_state * UINT64_C(6364136223846793005) + 1442695040888963407u;
    return (uint32_t)(random_state >> 33) % below;
}

/* Write letters, UTF-8 text, or any bytes. */
static struct bytes random_bytes(uint8_t *out, uint32_t max)
{
    uint32_t n = next_random(max + 1), kind = next_random(3);
    size_t len = 0;
    while (len < n) {
        if (kind == 1 && len + 2 <= n && next_random(4) == 0) {
            out[len++] = 0xc3;
            out[len++] = (uint8_t)(0x80 + next_random(64));
        } else {
            static const char care[] = "\\x\"\n\x01{}'";
            out[len++] = (uint8_t)(kind == 2             ? next_random(256)
                                   : next_random(3) == 0 ? (uint32_t)care[next_random(sizeof care - 1)]
                                                         : 'a' + next_random(26));
        }
    }
    return bytes_of(out, len);
}

static void random_hash(struct buf *out)
{
    enum { FIELDS_MAX = 20, BYTES_MAX = 40 };
    static uint8_t bytes[2 * FIELDS_MAX][BYTES_MAX];
    struct field fields[FIELDS_MAX];
    uint32_t n = 1 + next_random(FIELDS_MAX);
    for (uint32_t i = 0; i < n; i++) {
        fields[i].name = random_bytes(bytes[2 * i], BYTES_MAX);
        fields[i].value = random_bytes(bytes[2 * i + 1], BYTES_MAX);
    }
    buf_init(out);
    fields_set(bytes_of(NULL, 0), fields, n, out);
}

enum { ROUND_KEYS = 400 };
struct round {
    struct buf values[ROUND_KEYS];
    bool is_hash[ROUND_KEYS];
    unsigned found;
};

static void check_row(void *data, const struct load_row *row)
{
    struct round *round = data;
    uint32_t i = load_be32(row->key.data);
    assert_true(row->key.len == 4 && i < ROUND_KEYS);
    assert_int_equal(row->type, round->is_hash[i] ? VALUE_HASH : VALUE_STRING);
    if (round->is_hash[i]) {
        assert_true(fields_valid(row->value));
        assert_true(fields_equal(row->value, buf_bytes(&round->values[i])));
    } else {
        assert_true(bytes_equal(row->value, buf_bytes(&round->values[i])));
    }
    round->found++;
}

TEST(random_hashes_are_loaded_as_they_were_written)
{
    random_state = test_seed();
    printf("WBCACHE_TEST_SEED=%llu\n", (unsigned long long)random_state);
    struct test t;
    struct round *round = xcalloc(1, sizeof *round);
    static uint8_t keys[ROUND_KEYS][4];
    static struct flush_row rows[ROUND_KEYS];
    static struct bytes names[ROUND_KEYS];
    open_test(&t);
    t.w.on_row = check_row;
    t.w.on_row_data = round;
    for (unsigned times = 0; times < 5; times++) {
        for (uint32_t i = 0; i < ROUND_KEYS; i++) {
            uint8_t bytes[40];
            round->is_hash[i] = next_random(4) > 0;
            buf_deinit(&round->values[i]);
            if (round->is_hash[i]) {
                random_hash(&round->values[i]);
            } else {
                struct bytes value = random_bytes(bytes, sizeof bytes);
                buf_append(&round->values[i], value.data, value.len);
            }
            store_be32(keys[i], i);
            names[i] = bytes_of(keys[i], 4);
            rows[i] = (struct flush_row){.key = names[i],
                .value = buf_bytes(&round->values[i]),
                .type = round->is_hash[i] ? VALUE_HASH : VALUE_STRING,
                .version = times + 1};
        }
        if (times % 2 == 0) {
            write_rows(&t, rows, ROUND_KEYS);
        } else {
            isolate_rows(&t, rows, ROUND_KEYS, 0);
        }
        round->found = 0;
        loader_probe_load(&t.w, 0, names, ROUND_KEYS);
        loader_probe_run(&t.w, t.w.events + 1);
        assert_int_equal(round->found, ROUND_KEYS);
    }
    for (uint32_t i = 0; i < ROUND_KEYS; i++) {
        buf_deinit(&round->values[i]);
    }
    free(round);
    close_test(&t);
}

/* The longest hash in our format, and the one that is longest as JSON: many short names that are not
 * UTF-8. */
TEST(the_longest_hashes_are_loaded_as_they_were_written)
{
    struct test t;
    struct buf hash;
    open_test(&t);
    for (int many = 0; many < 2; many++) {
        uint32_t n = 0;
        uint8_t *bytes = xcalloc(LIMIT_VALUE_BYTES, 1);
        buf_init(&hash);
        fields_begin(&hash);
        if (many) {
            for (uint8_t name[3] = {0xff, 0, 0}; hash.len + 5 <= LIMIT_VALUE_BYTES; n++) {
                name[1] = (uint8_t)(n >> 8);
                name[2] = (uint8_t)n;
                name[0] = (uint8_t)(0xf8 + (n >> 16));
                fields_add(&hash, bytes_of(name, 3), bytes_of(NULL, 0));
            }
        } else {
            fields_add(&hash, bytes_from_text("n"), bytes_of(bytes, LIMIT_VALUE_BYTES - 4 - 2 - 3));
            n = 1;
            assert_int_equal(hash.len, LIMIT_VALUE_BYTES);
        }
        fields_end(&hash, n);
        struct flush_row row = hash_row("long", &hash, 1);
        write_rows(&t, &row, 1);
        assert_hash(&t, "long", &hash);
        free(bytes);
        buf_deinit(&hash);
    }
    close_test(&t);
}

/* ---- encodings ---- */

static void create_database(const char *name)
{
    char sql[256];
    snprintf(sql, sizeof sql,
        "CREATE DATABASE %s TEMPLATE template0 ENCODING '%s' LC_COLLATE 'C' LC_CTYPE 'C'", name, name);
    execute(sql);
}

/* In an ordinary batch, an isolating one and a quarantine copy. */
TEST(only_hashes_that_the_encoding_cannot_represent_are_refused)
{
    static const char *const fine[] = {"caf\xc3\xa9", "\xc3\xbc", "bytes", "\xff"},
                             *const unknown[] = {"price", "\xe2\x82\xac 5", "tab", "\t"},
                             *const ascii[] = {"a", "\n"};
    struct test t;
    struct buf good, bad, plain;
    build_hash(&good, fine, 4);
    build_hash(&bad, unknown, 4);
    build_hash(&plain, ascii, 2);
    create_database("latin1");
    open_in(&t, "latin1");
    struct flush_row rows[] = {hash_row("a", &good, 1), hash_row("b", &bad, 2), hash_row("c", &good, 3)};
    probe_send(&t.p, 1, 0, rows, 3);
    probe_assert_failed(&t.p, FLUSH_ERROR_ROW, "does not fit its type");
    assert_string_equal(t.p.error.sqlstate, "22P05");
    assert_true(t.p.error.in_rows);
    probe_acquire(&t.p, &t.id, 1);
    probe_isolate(&t.p, 1, 0, rows, 3, 1);
    assert_string_equal(t.p.faults[0].key, "b");
    assert_string_equal(t.p.faults[0].sqlstate, "22P05");
    const struct flush_row ascii_row = hash_row("p", &plain, 4);
    const struct flush_quarantined shown[] = {refused(&rows[1]), refused(&rows[0]), refused(&ascii_row)};
    probe_finish(
        &t.p, &(struct flush_heartbeat){.quarantined = 3}, &(struct flush_quarantine){.rows = shown, .n = 3});
    probe_assert_committed(&t.p, 1);
    assert_hash(&t, "a", &good);
    assert_hash(&t, "c", &good);
    assert_int_equal(loader_probe_one(&t.w, "b")->result.n, 0);
    assert_in("latin1", "SELECT octet_length(fields->>'caf\xc3\xa9') FROM wb.entry WHERE key = 'a'", "1");
    /* The quarantine copy omits fields that this encoding may lack. */
    assert_in("latin1",
        "SELECT string_agg(key || ':' || coalesce(fields::text, 'NULL') || value_bytes, ' '"
        " ORDER BY key) FROM (SELECT convert_from(key, 'UTF8') AS key, fields, value_bytes FROM"
        " wb.quarantine) AS q",
        "a:NULL21 b:NULL22 p:{\"a\": \"\\n\"}8");
    close_test(&t);
    buf_deinit(&good);
    buf_deinit(&bad);
    buf_deinit(&plain);
}

TEST(a_sql_ascii_database_stores_and_returns_any_bytes)
{
    static const char *const texts[] = {"price", "\xe2\x82\xac 5", "bytes", "\xff"}, *const theirs[] = {
                                                                                         "f", "\xff\xe9"};
    struct test t;
    struct buf hash, other;
    build_hash(&hash, texts, 4);
    build_hash(&other, theirs, 2);
    create_database("sql_ascii");
    open_in(&t, "sql_ascii");
    struct flush_row row = hash_row("ours", &hash, 1);
    write_rows(&t, &row, 1);
    assert_hash(&t, "ours", &hash);
    assert_in("sql_ascii", "SELECT fields->>'price' FROM wb.entry", texts[1]);
    free(query_in("sql_ascii", "SET client_encoding = sql_ascii; INSERT INTO wb.entry VALUES"
                               " ('theirs', NULL, 1, NULL, jsonb_build_object('f', E'\\xff\\xe9'))"));
    assert_hash(&t, "theirs", &other);
    const struct flush_quarantined shown = refused(&row);
    probe_heartbeat(&t.p, &(struct flush_heartbeat){.quarantined = 1},
        &(struct flush_quarantine){.rows = &shown, .n = 1}, 1);
    assert_int_equal(probe_next(&t.p), PROBE_HEARTBEAT);
    assert_in("sql_ascii", "SELECT fields->>'price' FROM wb.quarantine", texts[1]);
    close_test(&t);
    buf_deinit(&hash);
    buf_deinit(&other);
}

/* The byte 0x81 is unassigned in WIN1252. */
TEST(a_row_that_cannot_be_converted_to_utf8_fails_alone)
{
    static const char *const names[] = {"a", "b", "c"};
    struct test t;
    struct bytes keys[3];
    create_database("win1252");
    open_in(&t, "win1252");
    free(query_in("win1252", "INSERT INTO wb.entry VALUES ('a', NULL, 1, NULL, '{\"f\": \"1\"}'),"
                             " ('b', NULL, 2, NULL,"
                             " jsonb_build_object('f', convert_from('\\x81', 'WIN1252'))),"
                             " ('c', 'v', 4, NULL, NULL)"));
    for (int i = 0; i < 3; i++) {
        keys[i] = bytes_from_text(names[i]);
    }
    loader_probe_load(&t.w, 1, keys, 3);
    loader_probe_run(&t.w, t.w.events + 1);
    assert_int_equal(t.w.answers[1].version_sum, 1);
    assert_int_equal(loader_probe_load_later(&t.w, 1), 2);
    loader_probe_load(&t.w, 2, &keys[2], 1); /* after the load that fails, on the same connection */
    loader_probe_run(&t.w, t.w.events + 2);
    assert_true(t.w.answers[1].failed);
    assert_non_null(strstr(t.w.answers[1].error.message, "has no equivalent in encoding \"UTF8\""));
    assert_int_equal(t.w.answers[2].version_sum, 4);
    assert_string(&t, "c", "v"); /* without a reconnection */
    close_test(&t);
}

/* ---- refused hashes ---- */

TEST(a_refused_hash_is_isolated_and_shown_in_quarantine)
{
    static const char *const texts[] = {"age", "12"}, *const bads[] = {"age", "-1", "raw", "\xff"};
    struct test t;
    struct buf fine, bad;
    build_hash(&fine, texts, 2);
    build_hash(&bad, bads, 4);
    open_test(&t);
    execute("ALTER TABLE wb.entry ADD CHECK ((fields->>'age')::int >= 0)");
    static struct flush_row rows[40];
    static char keys[40][8];
    for (unsigned i = 0; i < 40; i++) {
        snprintf(keys[i], sizeof keys[i], "k%02u", i);
        rows[i] = i == 31      ? hash_row(keys[i], &bad, i + 1)
                  : i % 3 == 0 ? probe_row(keys[i], "a string", i + 1)
                               : hash_row(keys[i], &fine, i + 1);
        rows[i].deleted = i == 20;
    }
    probe_isolate(&t.p, 1, 0, rows, 40, 1);
    assert_string_equal(t.p.faults[0].key, "k31");
    assert_string_equal(t.p.faults[0].sqlstate, "23514");
    struct flush_quarantined shown[] = {refused(&rows[31]), refused(&rows[0]), refused(&rows[1])};
    shown[2].deleted = true;
    probe_finish(
        &t.p, &(struct flush_heartbeat){.quarantined = 3}, &(struct flush_quarantine){.rows = shown, .n = 3});
    probe_assert_committed(&t.p, 1);
    t.batch = 1;
    assert_text("SELECT count(*) || ' ' || count(fields) FROM wb.entry", "38 24");
    assert_text("SELECT fields::text || value_bytes FROM wb.quarantine WHERE key = 'k31' AND value IS NULL",
        "{\"age\": \"-1\", \"raw\": \"\\\\xff\"}17");
    assert_text("SELECT convert_from(value, 'UTF8') || coalesce(fields::text, '') FROM wb.quarantine"
                " WHERE key = 'k00'",
        "a string");
    assert_text(
        "SELECT (value IS NULL AND fields IS NULL AND value_bytes IS NULL) FROM wb.quarantine WHERE deleted",
        "t");
    /* The value becomes a string. */
    shown[0].type = VALUE_STRING;
    shown[0].value = bytes_from_text("s");
    shown[0].version++;
    probe_heartbeat(&t.p, &(struct flush_heartbeat){.quarantined = 1},
        &(struct flush_quarantine){.rows = shown, .n = 1}, 1);
    assert_int_equal(probe_next(&t.p), PROBE_HEARTBEAT);
    assert_text(
        "SELECT convert_from(value, 'UTF8') || count(fields) FROM wb.quarantine GROUP BY value", "s0");
    close_test(&t);
    buf_deinit(&fine);
    buf_deinit(&bad);
}

/* ---- JSON written by others ---- */

TEST(json_written_by_others_is_loaded_as_text)
{
    static const char *const expected[] = {"n", "12.50", "b", "true", "o", "{\"x\": [1, null]}", "hex",
        "\x0a\xff", "no", "\\xzz", "odd", "\\x123", "up", "\xab"};
    struct test t;
    struct buf hash;
    build_hash(&hash, expected, 14);
    open_test(&t);
    execute("INSERT INTO wb.entry VALUES ('k', NULL, 5, NULL,"
            " '{\"n\": 12.50, \"b\": true, \"o\": {\"x\": [1, null]}, \"gone\": null,"
            " \"hex\": \"\\\\x0aff\", \"no\": \"\\\\xzz\", \"odd\": \"\\\\x123\", \"up\": \"\\\\xAB\"}')");
    assert_hash(&t, "k", &hash);
    buf_deinit(&hash);
    close_test(&t);
}

/* Insert expired rows: invalid ones, and two valid hashes. */
static void insert_invalid_rows(void)
{
    execute("ALTER TABLE wb.entry DROP CONSTRAINT entry_has_value_or_fields;"
            "INSERT INTO wb.entry VALUES ('bad1', NULL, 1, '2000-01-01', '{}'),"
            " ('bad2', NULL, 1, '2000-01-01', '[1]'),"
            " ('bad3', NULL, 1, '2000-01-01', '\"text\"'), ('bad4', NULL, 1, '2000-01-01', '{\"a\": null}'),"
            " ('bad5', NULL, 1, '2000-01-01', jsonb_build_object('a', repeat('v', 16777207))),"
            " ('bad6', 'v', 1, '2000-01-01', '{\"a\": 1}'), ('bad7', NULL, 0, '2000-01-01', '{\"a\": 1}'),"
            " ('bad8', NULL, 1, '2000-01-01', 'null'),"
            " ('bad9', NULL, 1, '2000-01-01', jsonb_build_object('a', repeat('v', 20000000))),"
            " ('good1', NULL, 3, '2000-01-02', '{\"a\": null, \"b\": 1}'),"
            " ('good2', NULL, 4, '2000-01-03', jsonb_build_object('a', repeat('v', 16777206)));"
            /* The same name in two spellings. */
            "INSERT INTO wb.entry VALUES ('twice', NULL, 1, NULL, '{\"a\": 1, \"\\\\x61\": 2}')");
}

TEST(invalid_fields_are_reported_and_other_rows_are_loaded)
{
    static const char *const names[] = {"bad1", "bad2", "bad3", "bad4", "bad5", "bad6", "bad7", "bad8",
        "bad9", "twice", "good1", "good2", "none"};
    struct test t;
    struct bytes keys[13];
    open_test(&t);
    insert_invalid_rows();
    for (int i = 0; i < 13; i++) {
        keys[i] = bytes_from_text(names[i]);
    }
    loader_probe_load(&t.w, 1, keys, 13);
    loader_probe_run(&t.w, 1);
    const struct loader_answer *a = &t.w.answers[1];
    assert_false(a->failed);
    unsigned bad = 0, rows = 0, versions = 0;
    for (;;) { /* the long ones are `later` */
        a = &t.w.answers[1];
        bad += a->result.bad_n;
        rows += a->result.n;
        versions += (unsigned)a->version_sum;
        if (loader_probe_load_later(&t.w, 1) == 0) {
            break;
        }
        loader_probe_run(&t.w, t.w.events + 1);
    }
    assert_int_equal(bad, 10);
    assert_int_equal(rows, 2);
    assert_int_equal(versions, 7);
    for (int i = 0; i < 10; i++) {
        assert_int_equal(loader_probe_one(&t.w, names[i])->result.bad_n, 1);
    }
    close_test(&t);
}

TEST(expired_hashes_are_found_among_invalid_rows)
{
    struct test t;
    open_test(&t);
    insert_invalid_rows();
    execute("INSERT INTO wb.entry SELECT 'n' || int4send(g), NULL, g, '1999-01-01', '{}'"
            " FROM generate_series(1, 200) g");
    loader_probe_find(&t.w, 1, UINT64_C(1200000000000), 4);
    loader_probe_run(&t.w, 1);
    const struct loader_answer *a = &t.w.answers[1];
    /* The first two are invalid, too, but the search does not check hashes that occupy more than 8 KiB. */
    assert_int_equal(a->keys_n, 4);
    assert_string_equal(a->keys[0] + 3, a->keys[0][3] == '5' ? "5" : "9");
    assert_string_equal(a->keys[1] + 3, a->keys[0][3] == '5' ? "9" : "5");
    assert_string_equal(a->keys[2], "good1");
    assert_string_equal(a->keys[3], "good2");
    close_test(&t);
}

int main(void)
{
    return test_run_all(start_server, destroy_server);
}
