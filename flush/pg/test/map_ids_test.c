/* Test what wb.map finds out about the source of a table's ids, and what it says if it finds none. */
#include <stdio.h>

#include "flush/pg/test/catalog_probe.h"
#include "proto/test/test.h"

#define TABLE(id) "CREATE TABLE t (id " id " PRIMARY KEY, n int);"
#define MAP       "'t:<id>', 't', '{n}'"
#define COUNTER   "CREATE SEQUENCE c; GRANT SELECT ON c TO nodes;"
#define CHILD     "CREATE TABLE child (k text PRIMARY KEY, t int REFERENCES t);"
#define MAP_CHILD "'child:<k>', 'child', '{t}'"
#define TRIGGER(body)                                                                                        \
    "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN " body "; RETURN NEW; END$$;"           \
    "CREATE TRIGGER f BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION f();"

/* The words are what protects the ids of table t, in the mapping that the call makes. */
static const struct map_call sources[] = {
    {TABLE("serial"), MAP, "t_id_seq"},
    {TABLE("int") "CREATE SEQUENCE t_id_seq;", MAP, "t_id_seq"},
    {TABLE("int") "CREATE SEQUENCE t_seq INCREMENT 50;", MAP, "t_seq"},
    {TABLE("int") "CREATE SEQUENCE c OWNED BY t.id; CREATE SEQUENCE t_seq;", MAP, "c"},
    {COUNTER TABLE("int DEFAULT nextval('c')") "CREATE SEQUENCE t_seq OWNED BY t.id;", MAP, "c"},
    {COUNTER "CREATE DOMAIN d int DEFAULT nextval('c');" TABLE("d"), MAP, "c"},
    {COUNTER TABLE("serial"), MAP ", sequence => 'c'", "c"},
    {TABLE("int DEFAULT pg_backend_pid()"), MAP, "table"},
    {COUNTER TABLE("int DEFAULT nextval('c')::int"), MAP, "c"},
    {COUNTER TABLE("int DEFAULT nextval('c') - 999") "ALTER SEQUENCE c OWNED BY t.id;", MAP, "table"},
    {COUNTER "CREATE DOMAIN d int DEFAULT 7 * nextval('c');" TABLE("d"), MAP, "table"},
    {"CREATE TABLE t (u uuid PRIMARY KEY, id int NOT NULL UNIQUE, n int);", MAP ", creates => false",
        "table"},
    {COUNTER TABLE("int") TRIGGER("NEW.id := nextval('c')"), MAP, "table"},
    {TABLE("int") TRIGGER("NEW.n := 1"), MAP, "nothing"},
    {TABLE("int"), MAP ", creates => false", "table"},
    {TABLE("int"), MAP ", sequence => 'table'", "table"},
    {TABLE("int"), MAP, "nothing"},
    {TABLE("serial"), MAP ", sequence => 'none'", "nothing"},
    {TABLE("int") "CREATE SEQUENCE t_seq INCREMENT -1;", MAP ", creates => false", "nothing"},
    {TABLE("int") CHILD, MAP_CHILD, "table"},
    {TABLE("serial") "CREATE TABLE child (k text PRIMARY KEY, t int) PARTITION BY LIST (k);"
                     "CREATE TABLE part PARTITION OF child (FOREIGN KEY (t) REFERENCES t) DEFAULT;",
        MAP_CHILD, "t_id_seq"},
    {TABLE("int") CHILD "SELECT wb.map(" MAP ");", MAP_CHILD, "nothing"},
    {COUNTER TABLE("int") CHILD "SELECT wb.map(" MAP ", sequence => 'c');", MAP_CHILD, "c"},
    {COUNTER TABLE("int") CHILD "SELECT wb.map(" MAP ", sequence => 'c'); DROP SEQUENCE c;", MAP_CHILD,
        "table"},
};

TEST_WITH(the_source_of_ids_is_found, catalog_reset, NULL)
{
    for (const struct map_call *c = sources; c < sources + sizeof sources / sizeof *sources; c++) {
        char sql[1024];
        snprintf(sql, sizeof sql, "BEGIN; %s SELECT wb.map(%s)", c->before, c->arguments);
        catalog_run(sql);
        assert_string_equal(
            catalog_run("SELECT coalesce((SELECT coalesce(q.sequence::text, 'table')"
                        " FROM (SELECT m FROM wb.mapping AS m ORDER BY pattern LIMIT 1) AS first,"
                        " generate_subscripts((m).columns, 1) AS i, wb.map_sequence(m, i) AS q),"
                        " 'nothing')"),
            c->words);
        catalog_run("ROLLBACK");
    }
}

TEST_WITH(the_user_is_told_of_ids_without_protection, catalog_reset, NULL)
{
    static const struct map_call warnings[] = {
        {COUNTER TABLE("int"), MAP, "say sequence =>"},
        {TABLE("int") "CREATE SEQUENCE t_id_seq; INSERT INTO t VALUES (1000000);", MAP, "has ids ahead of"},
        {COUNTER "CREATE TABLE t (site text, id int, n int, PRIMARY KEY (site, id));",
            "'t:<site>:<id>', 't', '{n}', creates => false", "say sequence =>"},
        {COUNTER TABLE("text DEFAULT 'C' || nextval('c')"), MAP ", creates => false",
            "only ids that are numbers"},
        {TABLE("int") CHILD "REVOKE ALL ON t FROM nodes, app, PUBLIC;", MAP_CHILD,
            "needs SELECT on column id"},
        {TABLE("int") "CREATE SEQUENCE c; REVOKE ALL ON c FROM nodes, PUBLIC;", MAP ", sequence => 'c'",
            "GRANT SELECT ON SEQUENCE public.c"},
    };
    static const struct map_call silent[] = {
        {COUNTER TABLE("int"), MAP ", sequence => 'none'", "shows"},
        {COUNTER TABLE("int"), MAP ", sequence => 'c'", "shows"},
        {COUNTER TABLE("text DEFAULT nextval('c')"), MAP ", creates => false, sequence => 'none'", "shows"},
    };
    static const struct map_call refusals[] = {
        {TABLE("int"), MAP ", sequence => 'missing'", "missing is no rising sequence"},
        {TABLE("int"), MAP ", sequence => 't'", "t is no rising sequence"},
        {COUNTER TABLE("text"), MAP ", sequence => 'c'", "needs a placeholder for an integer"},
    };
    catalog_check_calls(warnings, sizeof warnings / sizeof *warnings, "WARNING");
    catalog_check_calls(silent, sizeof silent / sizeof *silent, NULL);
    catalog_check_calls(refusals, sizeof refusals / sizeof *refusals, "ERROR");
    catalog_expect("BEGIN;" TABLE("int") "SELECT wb.map(" MAP "); SELECT words FROM wb.mapping AS m,"
                                         " wb.map_advice(m, wb.map_facts(m, 'nodes'::regrole)) AS words",
        "say sequence =>");
    catalog_run("ROLLBACK");
}

TEST_WITH(the_shown_call_names_the_sequence, catalog_reset, NULL)
{
    catalog_run("CREATE SEQUENCE \"A.b\"; SELECT wb.map('u:<id>', 'users', '{n}', sequence => '\"A.b\"'),"
                " wb.map('l:<owner>:<no>', 'line', '{}', sequence => 'table')");
    catalog_check_shown_calls();
    catalog_expect("SELECT string_agg(call, '') FROM wb.maps", "sequence => 'public.\"A.b\"'");
}

/* Hibernate fills the step of its sequence with ids. */
TEST_WITH(rows_within_a_step_do_not_end_the_unused_ids, catalog_reset, NULL)
{
    catalog_expect("BEGIN;" TABLE("int") "CREATE SEQUENCE t_seq INCREMENT 50; SELECT nextval('t_seq');"
                                         "INSERT INTO t VALUES (1), (2), (50), (900);"
                                         "SELECT wb.map_unused_ids('t_seq', 't', 'id', true)",
        "(1,900)");
    catalog_run("ROLLBACK");
}

int main(void)
{
    return test_run_all(catalog_start, catalog_stop);
}
