/* Tests the table of kinds, and what the options of a mapping change in it. */
#include "proto/maps/maps.h"
#include "proto/test/test.h"

static const uint64_t MADE_NEW = CHANGED_MADE | CHANGED_NEW;

static struct map map_of(const Wbmap__Map *def)
{
    return (struct map){.def = def, .kind = map_kind_of(def)};
}

TEST(a_definition_has_one_kind_or_none)
{
    static const struct {
        Wbmap__Map def;
        const char *json_name; /* NULL: invalid */
        unsigned uses;
    } rows[] = {
        {{.id = 1}, "hash", MAP_USE_VALUE | MAP_USE_ADD | MAP_USE_IMPORT},
        {{.is_string = true}, "string", MAP_USE_VALUE | MAP_USE_ADD | MAP_USE_IMPORT},
        {{.appends = true}, "stream", MAP_USE_EVENT},
        {{.collection = VALUE_HASH}, "hash", MAP_USE_MEMBERS | MAP_USE_ADD},
        {{.collection = VALUE_SET}, "set", MAP_USE_MEMBERS | MAP_USE_ADD},
        {{.collection = VALUE_ZSET}, "zset", MAP_USE_MEMBERS | MAP_USE_ADD},
        {{.collection = VALUE_LIST}, NULL, 0},
        {{.collection = 256 + VALUE_SET}, NULL, 0},
        {{.appends = true, .is_string = true}, NULL, 0},
        {{.appends = true, .collection = VALUE_SET}, NULL, 0},
        {{.is_string = true, .collection = VALUE_HASH}, NULL, 0},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct map_kind *kind = map_kind_of(&rows[i].def);
        if (rows[i].json_name == NULL) {
            assert_null(kind);
        } else {
            assert_string_equal(kind->json_name, rows[i].json_name);
            assert_int_equal(kind->uses, rows[i].uses);
        }
    }
}

TEST(a_write_inserts_only_with_creates_and_is_exclusive_only_with_a_sequence)
{
    Wbmap__Map def = {.creates = true, .key_has_sequence = true};
    struct map map = map_of(&def);
    assert_int_equal(map_marks(&map, MAP_WRITE_CHANGE), 0);
    assert_int_equal(map_marks(&map, MAP_WRITE_PUT), CHANGED_MADE);
    assert_int_equal(map_marks(&map, MAP_WRITE_CREATE), MADE_NEW);
    assert_int_equal(map_marks(&map, MAP_WRITE_ADD), CHANGED_BARE);
    def.key_has_sequence = false;
    assert_int_equal(map_marks(&map, MAP_WRITE_CREATE), CHANGED_MADE);
    def.creates = false;
    for (enum map_write write = 0; write < MAP_WRITE_COUNT; write++) {
        assert_int_equal(map_marks(&map, write), write == MAP_WRITE_DELETE ? CHANGED_DELETED : 0);
    }
    assert_false(map_flush_may_insert(&map, MADE_NEW));
}

TEST(a_plain_insert_is_only_for_new_rows_of_a_table_that_hides_none)
{
    static char deleted_at[] = "deleted_at";
    const Wbmap__Map hashes = {.creates = true}, strings = {.creates = true, .is_string = true},
                     soft = {.creates = true, .sql_deleted = deleted_at};
    struct map map = map_of(&hashes);
    assert_true(map_flush_only_inserts(&map, MADE_NEW | CHANGED_FIRST_FIELD));
    assert_false(map_flush_only_inserts(&map, CHANGED_MADE));
    assert_true(map_flush_may_insert(&map, CHANGED_MADE));
    assert_false(map_flush_may_insert(&map, CHANGED_FIRST_FIELD));
    map = map_of(&strings);
    assert_false(map_flush_only_inserts(&map, MADE_NEW));
    map = map_of(&soft);
    assert_false(map_flush_only_inserts(&map, MADE_NEW));
}
