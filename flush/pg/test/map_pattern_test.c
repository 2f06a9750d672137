/* Give random patterns to wb.map in a real server, and compare its keys with those of proto/maps/map_key.c.
 * WBCACHE_TEST_SEED chooses other patterns. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/test/catalog_probe.h"
#include "proto/test/seed.h"
#include "proto/test/test.h"

#define UUID        "12345678-1234-1234-1234-123456789abc"
#define PICK(texts) (texts)[draw(sizeof(texts) / sizeof(texts)[0])]

enum { ROUNDS = 100, TEXT_BYTES = 512 };

/* Table tN has the key (a), or (a, b). */
static const char *const key_types[][2] = {{"text"}, {"varchar"}, {"int2"}, {"int8"}, {"uuid"}, {"date"},
    {"text", "text"}, {"text", "int4"}, {"int4", "text"}, {"int4", "int2"}, {"date", "uuid"}};
enum { TABLES = sizeof key_types / sizeof key_types[0] };

static const char *const literals[] = {"", "", "", "", ":", ":", ":", "-", "1", "k", "\xc3\xa9"};
static const char *const noise[] = {
    "<", ">", "<a>", "<x>", "'", "\"", "\\", "%", "{", "}", "\n", "$$", "*", "!"};
static const char *const values[] = {"", "0", "1", "-1", "11", "01", "-0", "32768", "-9223372036854775808",
    ":", "1:1", "k", "\xc3\xa9", "2024-02-29", "2023-02-29", "0000-01-01", UUID, UUID};

static uint64_t random_state;
static unsigned keys_reported;

static size_t draw(size_t n)
{
    random_state = random_state * 6364136223846793005U + 1442695040888963407U;
    return (random_state >> 33) % n;
}

static void draw_pattern(size_t table, char out[TEXT_BYTES])
{
    const char *const frame[] = {"k", "<a>", key_types[table][1] == NULL ? "" : "<b>"};
    int len = 0;
    for (int i = 0; i < 9; i++) {
        const char *piece = draw(20) == 0 ? PICK(noise) : i % 3 == 0 ? frame[i / 3] : PICK(literals);
        len += snprintf(out + len, TEXT_BYTES - (size_t)len, "%s", piece);
    }
}

static void check_trigger(const struct map *map, const char *const texts[2], const char *key)
{
    char sql[2 * TEXT_BYTES], expected[TEXT_BYTES + 1];
    catalog_reported();
    snprintf(sql, sizeof sql, "INSERT INTO %s VALUES ('%s', '%s'); DELETE FROM %s", map->def->sql_table,
        texts[0], texts[1], map->def->sql_table);
    catalog_run(sql);
    snprintf(expected, sizeof expected, "%s ", key);
    assert_string_equal(catalog_reported(), expected);
    keys_reported++;
}

/* Put random texts into the placeholders of @map. */
static void check_key(const struct map *map)
{
    const char *texts[2] = {PICK(values)};
    texts[1] = PICK(values);
    struct bytes parts[MAP_KEY_FIELDS_MAX] = {bytes_from_text(texts[0]), bytes_from_text(texts[1])};
    struct buf joined = {0};
    bool is_row = map_join_key(map, parts, &joined);
    char key[TEXT_BYTES], sql[2 * TEXT_BYTES];
    snprintf(key, sizeof key, "%.*s", (int)joined.len, (const char *)joined.data);
    buf_deinit(&joined);
    if (is_row && strcmp(map->def->fields[0]->name, "a") == 0) {
        check_trigger(map, texts, key);
    }
    const struct map *found = maps_find(map->owner, bytes_from_text(key));
    for (const struct map *other = map->owner->all; other < map->owner->all + map->owner->n; other++) {
        assert_int_equal(map_split_key(other, bytes_from_text(key), parts), other == found);
    }
    snprintf(sql, sizeof sql,
        "UPDATE wb.entry SET key = convert_to($q$%s$q$, 'UTF8');"
        "SELECT count(*) FROM wb.map_entries(wb.map_find($q$%s$q$), 1)",
        key, map->def->pattern);
    assert_string_equal(catalog_run(sql), found == map ? "1" : "0");
}

TEST_WITH(a_pattern_is_refused_or_has_keys_of_its_own, catalog_reset, NULL)
{
    char sql[2 * TEXT_BYTES], pattern[TEXT_BYTES];
    catalog_run("SET synchronous_commit = off; SET jit = off");
    for (int i = 0; i < TABLES; i++) {
        const char *b = key_types[i][1];
        snprintf(sql, sizeof sql, "CREATE TABLE t%d (a %s, b %s, PRIMARY KEY (%s))", i, key_types[i][0],
            b == NULL ? "text" : b, b == NULL ? "a" : "a, b");
        catalog_run(sql);
    }
    unsigned overlaps = 0;
    for (int round = 0; round < ROUNDS; round++) {
        size_t table = draw(TABLES);
        draw_pattern(table, pattern);
        snprintf(sql, sizeof sql, "SELECT wb.map($q$%s$q$, 't%zu', '{}', replaces => true)", pattern, table);
        const char *said = catalog_try(sql);
        if (strstr(said, "ERROR ") != NULL) {
            if (strstr(PQerrorMessage(catalog_session), " at RAISE") == NULL) {
                fail_msg("%s: not a refusal: %s", pattern, said);
            }
            overlaps += strstr(said, "could fit both") != NULL;
            continue;
        }
        struct maps *maps = catalog_read();
        catalog_run("INSERT INTO wb.entry VALUES ('', '', 1)");
        for (uint32_t i = 0; i < 4 * maps->n; i++) {
            check_key(&maps->all[i / 4]);
        }
        catalog_run("DELETE FROM wb.entry");
        maps_unref(maps);
    }
    assert_true(overlaps > 0 && keys_reported > 0);
}

int main(void)
{
    random_state = test_seed();
    printf("WBCACHE_TEST_SEED=%llu\n", (unsigned long long)random_state);
    return test_run_all(catalog_start, catalog_stop);
}
