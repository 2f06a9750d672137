/* Test what wb.map makes of max_age, and what it refuses. */
#include "flush/pg/test/catalog_probe.h"
#include "proto/test/test.h"

#define PARENT            "CREATE TABLE p (id int PRIMARY KEY, code text UNIQUE, n int);"
#define CHILD(references) "CREATE TABLE c (id int PRIMARY KEY, n int, " references ");"
#define CASCADE           PARENT CHILD("p int REFERENCES p ON DELETE CASCADE")
#define MAP_PARENT        "'p:<id>', 'p', '{n}', creates => false"
#define MAP_CHILD         "'c:<id>', 'c', '{n}', creates => false, max_age => 10"

TEST_WITH(the_table_gets_no_trigger_and_older_nodes_are_kept_out, catalog_reset, NULL)
{
    catalog_run("BEGIN;" PARENT "SELECT wb.map(" MAP_PARENT ")");
    catalog_expect("SELECT wb.map(" MAP_PARENT ", max_age => 2.5, replaces => true)", "at most 2.5 s behind");
    assert_string_equal(catalog_run("SELECT count(*) FROM pg_trigger WHERE tgrelid = 'p'::regclass"), "0");
    assert_string_equal(catalog_run("SELECT count(*) FROM wb.check_maps() WHERE pattern IS NOT NULL"), "0");
    catalog_expect("SELECT wb.map(" MAP_PARENT ", max_age => 2.50, watch => false)", "unchanged");
    struct maps *maps = catalog_read();
    assert_true(maps->all[0].def->max_age_ms == 2500 && maps->all[0].def->level == 8);
    maps_unref(maps);
    catalog_run("COMMIT");
    assert_string_equal(catalog_run("SELECT readable_from FROM wb.meta"), "10");
    catalog_check_shown_calls();
    catalog_run("SELECT wb.map(" MAP_PARENT ", replaces => true)");
    assert_string_equal(catalog_run("SELECT count(*) FROM pg_trigger WHERE tgrelid = 'p'::regclass"), "2");
    catalog_run("SELECT wb.unmap('p:<id>'); DROP TABLE p");
}

TEST_WITH(what_a_maximum_age_cannot_serve_is_refused, catalog_reset, NULL)
{
    static const struct map_call calls[] = {
        {PARENT, MAP_PARENT ", max_age => 0", "from 0.1 to 86400"},
        {PARENT, MAP_PARENT ", max_age => 86401", "from 0.1 to 86400"},
        {PARENT, MAP_PARENT ", max_age => 'NaN'", "from 0.1 to 86400"},
        {PARENT, "'p', 'p', appends => '{id}', max_age => 1", "events have no copies"},
        {PARENT, "'p', 'p', members => 'id', max_age => 1", "cannot be combined with members"},
        {CASCADE "SELECT wb.map(" MAP_PARENT ");", MAP_CHILD, "or p:<id> with deletes => false"},
        {CASCADE "SELECT wb.map(" MAP_CHILD ");", MAP_PARENT, "map c:<id> without max_age"},
        {PARENT "CREATE TABLE between_them (id int PRIMARY KEY REFERENCES p ON DELETE CASCADE);" CHILD(
             "b int REFERENCES between_them ON DELETE SET NULL") "SELECT wb.map(" MAP_PARENT ");",
            MAP_CHILD, "by a cascade"},
        {PARENT "CREATE TABLE c (id int PRIMARY KEY, n int, p int) PARTITION BY RANGE (id);"
                "CREATE TABLE c1 PARTITION OF c (FOREIGN KEY (p) REFERENCES p ON DELETE CASCADE) DEFAULT;"
                "SELECT wb.map(" MAP_PARENT ");",
            MAP_CHILD, "by a cascade"},
        {CHILD("c int REFERENCES c ON DELETE CASCADE"), MAP_CHILD, "or c:<id> with deletes => false"},
        {PARENT CHILD("p text REFERENCES p (code) ON UPDATE CASCADE") "SELECT wb.map(" MAP_CHILD ");",
            "'p:<id>', 'p', '{code}'", "without the referenced columns"},
    };
    catalog_check_calls(calls, sizeof calls / sizeof *calls, "ERROR");
}

TEST_WITH(a_cascade_that_no_command_can_start_is_allowed, catalog_reset, NULL)
{
    static const struct map_call calls[] = {
        {CASCADE, MAP_CHILD, "at most 10 s behind"},
        {CASCADE "SELECT wb.map(" MAP_PARENT ", writes => false);", MAP_CHILD, "at most 10 s behind"},
    };
    catalog_check_calls(calls, sizeof calls / sizeof *calls, NULL);
}

TEST_WITH(a_cascade_that_is_added_later_gets_a_warning, catalog_reset, NULL)
{
    catalog_run(
        "BEGIN;" PARENT CHILD("p int") "SELECT wb.map(" MAP_PARENT "), wb.map(" MAP_CHILD ");"
                                       "ALTER TABLE c ADD FOREIGN KEY (p) REFERENCES p ON DELETE CASCADE");
    catalog_expect("SELECT string_agg(message, ' ') FROM wb.check_maps()", "by a cascade, which its copies");
    catalog_run("ROLLBACK");
}

int main(void)
{
    return test_run_all(catalog_start, catalog_stop);
}
