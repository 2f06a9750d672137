/* Test the arguments members and score of wb.map in a real server, and what nodes read of them. */
#include "flush/pg/test/catalog_probe.h"
#include "proto/test/test.h"

#define SET(pattern) "'" pattern "', 'sc', members => 'player'"
#define BOARD        SET("board:<game>") ", score => 'points'"
#define MAP(call)    "SELECT wb.map(" call ");"
#define ALTER        "ALTER TABLE sc "
#define INDEX(what)  ALTER "DROP CONSTRAINT sc_pkey; CREATE UNIQUE INDEX ON sc " what
#define RETYPE(type) ALTER "ALTER game TYPE " type " USING NULL;"
#define ENTRY(key)   "INSERT INTO wb.entry (key, value, version) VALUES ('" key "', '', 1);"
#define NAMES        "CREATE TABLE names (k text PRIMARY KEY);"
#define TWIN         "CREATE TABLE twin (LIKE sc INCLUDING ALL);"

#define CHECK_CALLS(calls, level) catalog_check_calls(calls, sizeof(calls) / sizeof(calls)[0], level)

static int reset_with_scores(void **state)
{
    catalog_reset(state);
    catalog_run("CREATE TABLE sc (game int, player text, points int8 NOT NULL DEFAULT 100, note text,"
                " at timestamptz, PRIMARY KEY (game, player));"
                "UPDATE wb.meta SET readable_from = 6");
    return 0;
}

TEST_WITH(collections_that_cannot_work_are_refused, reset_with_scores, NULL)
{
    static const struct map_call calls[] = {
        {"", "'board:<game>', 'sc', score => 'points'", "score needs members"},
        {"", BOARD ", value => 'note'", "either score for a sorted set, or value for a hash"},
        {"", BOARD ", once => '{points}'", "once cannot name the column of value or score"},
        {"", BOARD ", expires => 'at'", "cannot be combined with expires"},
        {"", BOARD ", version => 'points'", "cannot be combined with version"},
        {"", BOARD ", appends => '{note}'", "cannot be combined with appends"},
        {"", BOARD ", stamps => 'at'", "cannot be combined with stamps"},
        {"", BOARD ", listed => true", "cannot be combined with listed"},
        {"", BOARD ", moves => true", "cannot be combined with moves"},
        {"", BOARD ", adds => '{points}', writes => false", "adds needs writes"},
        {"", BOARD ", created => 'at', creates => false", "created needs writes and creates"},
        {"", "'b:<game>', 'sc', members => ''", "members must name a column"},
        {"", "'b:<game>', 'sc', members => 'nope'", "has no column \"nope\""},
        {"", SET("b:<game>:<player>"), "leave it out of the pattern"},
        {"", SET("b:<game>") ", score => 'game'", "named twice"},
        {"", SET("b:<game>") ", score => 'note'", "note is text: score needs an integer, numeric or"},
        {ALTER "ALTER points DROP NOT NULL", BOARD, "points is the score: make it NOT NULL"},
        {ALTER "ADD g int NOT NULL GENERATED ALWAYS AS (1) STORED", SET("b:<game>") ", score => 'g'",
            "is generated: say writes => false"},
        {ALTER "ALTER player TYPE numeric USING 0", BOARD, "cannot be part of a key"},
        {"", SET(""), "name the collection"},
        {"", SET("<game>"), "must begin with a literal"},
        {"", SET("b:{}<game>"), "a member would not have the slot of its collection"},
        {"", SET("b}:<game>"), "braces that are no hash tag"},
        {"", SET("b<a>:<b>:<c>:<d>:<e>:<f>:<g>:<h>"), "at most 7 placeholders"},
        {RETYPE("inet"), SET("{b}:<game>"), "put it inside the hash tag"},
        {"", SET("top"), "has no unique index on (player)"},
        {ENTRY("board:7"), BOARD, "are in wb.entry, such as board:7: delete them"},
        {ENTRY("{board:7}:ann"), BOARD, "are in wb.entry, such as {board:7}:ann: delete them"},
        {MAP("'board:<id>', 'users', '{n}'"), BOARD, "could fit both board:<game> and board:<id>"},
        {MAP("'{board:<owner>}:<no>', 'line', '{}'"), BOARD, "could fit both"},
        {MAP(BOARD), "'board:<id>', 'users', '{n}'", "could fit both board:<id> and board:<game>"},
        {MAP(BOARD) NAMES, "'{<k>', 'names', '{}'", "could fit both"},
        {MAP(BOARD) NAMES, "'board:7', 'names', members => 'k'", "could fit both"},
        {MAP(BOARD) NAMES, "'board:7', 'names', appends => '{k}'", "could fit both"},
    };
    CHECK_CALLS(calls, "ERROR");
}

TEST_WITH(sets_sorted_sets_and_hashes_are_accepted, reset_with_scores, NULL)
{
    static const struct map_call calls[] = {
        {"", SET("b:<game>"), "b:<game> is a set whose members are rows of public.sc (player); a removal"},
        {"", BOARD ", adds => '{points}', bumps => '{at}'",
            "is a sorted set whose members are rows of public.sc (player, points); a removal deletes the "
            "row; increments add to points"},
        {"", SET("b:<game>") ", value => 'note', deletes => 'at'", "(player, note); a removal marks the row"},
        {"", SET("b:<game>") ", value => 'points', writes => false", "is a hash whose"},
        {"", BOARD ", deletes => false, creates => false, watch => false", "removals are refused"},
        {INDEX("(game, player) INCLUDE (points)") ";" ALTER "ADD UNIQUE (player, game)", BOARD, "sorted set"},
        {ALTER "ALTER player TYPE varchar(9) COLLATE \"POSIX\"", BOARD, "sorted set"},
        {INDEX("(player, game)") "; CREATE INDEX ON sc (game)", BOARD, "sorted set"},
        {INDEX("(game, player DESC)"), BOARD, "sorted set"},
        {INDEX("(game, player text_pattern_ops)"), BOARD, "sorted set"},
        {INDEX("(game, player)") ";" ALTER "ALTER player DROP NOT NULL", BOARD, "sorted set"},
        {"", BOARD ", fields => '{note}', reads => '{at}'", "(player, points, note, at)"},
        {"", SET("b:<game>") ", highest => '{points}'",
            "is a set whose members are rows of public.sc (player, points)"},
        {RETYPE("inet"), SET("b:{<game>}"), "is a set"},
        {ENTRY("board:x") ENTRY("{board:7}"), BOARD, "sorted set"},
    };
    CHECK_CALLS(calls, NULL);
}

TEST_WITH(a_collection_without_an_index_is_warned_of, reset_with_scores, NULL)
{
    static const struct map_call calls[] = {{INDEX("(player, game)"), BOARD, "has no index on (game)"}};
    CHECK_CALLS(calls, "WARNING");
}

static void assert_row_key(
    const struct maps *maps, const char *collection, const char *member, const char *key)
{
    uint8_t room[LIMIT_KEY_BYTES];
    const struct map *map = maps_find_collection(maps, bytes_from_text(collection));
    assert_non_null(map);
    assert_true(map_collection_is_sound(map, bytes_from_text(collection)));
    struct bytes joined =
        map_join_member_key(map, bytes_from_text(collection), bytes_from_text(member), room);
    assert_true(bytes_equal(joined, bytes_from_text(key)));
    assert_ptr_equal(maps_find(maps, joined), map);
}

TEST_WITH(nodes_read_the_keys_of_the_rows, reset_with_scores, NULL)
{
    catalog_run(MAP(BOARD ", adds => '{points}'"));
    assert_text("SELECT readable_from FROM wb.meta", "7");
    assert_text("SELECT (pattern, collection, members, fields) FROM wb.maps",
        "(board:<game>,zset,player,\"{game,player,points}\")");
    const struct map *map = &catalog_acquire()->all[0];
    assert_int_equal(map->def->level, 5);
    assert_int_equal(map->def->collection, VALUE_ZSET);
    assert_string_equal(map->def->pattern, "board:<game>");
    assert_int_equal(map->sum_bits, map->fields[2].bit);
    assert_null(map->fields[2].initial.data);

    catalog_run(NAMES TWIN MAP("'all', 'names', members => 'k'")
            MAP("'c:{<game>}:x', 'twin', members => 'player', value => 'note'")
                MAP("'{l}', 'users', members => 'id', value => 'n', adds => '{n}', created => 'at'"));
    const struct maps *maps = catalog_acquire();
    assert_row_key(maps, "board:7", "a}:b", "{board:7}:a}:b");
    assert_row_key(maps, "all", "", "{all}:");
    assert_row_key(maps, "c:{7}:x", "ann", "c:{7}:x:ann");
    assert_row_key(maps, "{l}", "9", "{l}:9");
    assert_int_equal(maps_find_collection(maps, bytes_from_text("all"))->def->collection, VALUE_SET);
    assert_int_equal(maps_find_collection(maps, bytes_from_text("{l}"))->def->collection, VALUE_HASH);
    catalog_check_shown_calls();
}

TEST_WITH(no_member_makes_the_key_of_another_mapping, reset_with_scores, NULL)
{
    catalog_run(
        RETYPE("text") TWIN MAP(SET("u:<game>:in")) MAP("'u:<game>:out', 'twin', members => 'player'"));
    const struct maps *maps = catalog_acquire();
    assert_row_key(maps, "u:a:in", "x:out}:y", "{u:a:in}:x:out}:y");
    assert_row_key(maps, "u:a:out", "x:in}:y", "{u:a:out}:x:in}:y");
}

TEST_WITH(expired_keys_of_both_forms_are_deleted, reset_with_scores, NULL)
{
    catalog_run(ENTRY("board:7") ENTRY("{board:7}:a") "UPDATE wb.entry SET expires_at = 'epoch';" MAP(BOARD));
    assert_text("SELECT count(*) FROM wb.entry", "0");
}

TEST_WITH(others_notify_the_keys_of_the_rows, reset_with_scores, NULL)
{
    catalog_run(MAP(BOARD));
    catalog_reported();
    catalog_run("INSERT INTO sc VALUES (7, 'ann')");
    assert_string_equal(catalog_reported(), "{board:7}:ann ");
    catalog_run("UPDATE sc SET note = 'not mapped'");
    assert_string_equal(catalog_reported(), "");
    catalog_run("UPDATE sc SET game = 8, player = 'bo'");
    assert_string_equal(catalog_reported(), "{board:7}:ann {board:8}:bo ");
    catalog_run("DELETE FROM sc");
    assert_string_equal(catalog_reported(), "{board:8}:bo ");
}

TEST_WITH(a_broken_mapping_keeps_its_keys, reset_with_scores, NULL)
{
    static const char *const changes[][2] = {
        {ALTER "ALTER points DROP NOT NULL", "make it NOT NULL"},
        {ALTER "ALTER points TYPE text", "score needs an integer"},
        {ALTER "DROP points", "has no column"},
        {ALTER "DROP player", "has no column"},
        {INDEX("(player, note)"), "has no unique index"},
        {"DROP TABLE sc", "does not exist"},
    };
    catalog_run(MAP(BOARD));
    for (size_t i = 0; i < sizeof changes / sizeof changes[0]; i++) {
        catalog_run("BEGIN");
        catalog_run(changes[i][0]);
        catalog_expect("SELECT broken FROM wb.maps", changes[i][1]);
        struct maps *maps = catalog_read();
        assert_non_null(maps->all[0].def->broken);
        assert_row_key(maps, "board:7", "ann", "{board:7}:ann");
        maps_unref(maps);
        catalog_run("ROLLBACK");
    }
}

TEST_WITH(advice_on_slots_leaves_the_member_out_of_the_pattern, reset_with_scores, NULL)
{
    static const struct map_call calls[] = {
        {ALTER "ADD FOREIGN KEY (game) REFERENCES users;" MAP("'u:<id>', 'users', '{n}'"), BOARD,
            "use {u:<game>}:sc"},
        {NAMES ALTER "ADD FOREIGN KEY (player) REFERENCES names;" MAP("'n:<k>', 'names', '{}'"), BOARD,
            "a row that is flushed too early waits in quarantine"},
    };
    CHECK_CALLS(calls, "WARNING");
}

int main(void)
{
    return test_run_all(catalog_start, catalog_stop);
}
