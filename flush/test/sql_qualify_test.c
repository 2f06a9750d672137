#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "flush/sql_qualify.h"

#define OP(name) "OPERATOR(pg_catalog." name ")"

/* Statements are put together from parts, so a second pass must change nothing. */
static void expect(const char *sql, const char *qualified)
{
    char *once = sql_qualify(sql), *twice = sql_qualify(once);
    assert_string_equal(once, qualified);
    assert_string_equal(twice, qualified);
    free(once);
    free(twice);
}

static void expect_unchanged(const char *sql)
{
    expect(sql, sql);
}

static void bare_names_get_the_schema(void **state)
{
    (void)state;
    expect("SELECT a ->> 'b' <> $1", "SELECT a " OP("->>") " 'b' " OP("<>") " $1");
    expect("SELECT (- a) * (b - 1)", "SELECT (" OP("-") " a) " OP("*") " (b " OP("-") " 1)");
    expect("SELECT now(), \"left\"(a, -1)", "SELECT pg_catalog.now(), pg_catalog.\"left\"(a, -1)");
    expect("SELECT f(days => 1)", "SELECT pg_catalog.f(days => 1)");
    expect("SELECT $1::int8[], a::\"char\"", "SELECT $1::pg_catalog.int8[], a::pg_catalog.\"char\"");
    expect("SELECT a COLLATE \"C\"", "SELECT a COLLATE pg_catalog.\"C\"");
}

static void other_schemas_stay(void **state)
{
    (void)state;
    expect_unchanged("SELECT app.f(a::app.mood), \"A b\".\"g\"(a::\"A b\".t) OPERATOR(app.=) b");
}

static void the_grammar_stays(void **state)
{
    (void)state;
    expect_unchanged("SELECT *, t.*, * FROM UNNEST($1, $2) AS t (a, b), pg_catalog.count(*), coalesce(a, 1)");
    expect_unchanged("SELECT a::character varying(5), a::timestamp(3) with time zone, a::double precision");
    expect_unchanged("SELECT a::numeric(9,2), a::interval day to second(3), a::integer[], 1.5");
    expect_unchanged("CREATE TABLE s.t (a int) WITH (fillfactor = 25)");
    expect("UPDATE s.t SET a = b = c, \"d\" = 1 WHERE e = 2 RETURNING *",
        "UPDATE s.t SET a = b " OP("=") " c, \"d\" = 1 WHERE e " OP("=") " 2 RETURNING *");
}

static void what_users_wrote_stays(void **state)
{
    (void)state;
    expect_unchanged("SELECT 'f(a = b)::c', 'it''s = ', E'\\' = ''\\\\', t.\"a\"\" = f(b\", '\"', t.\"'\"");
    expect("SELECT '\\' = E'\\\\' = ''", "SELECT '\\' " OP("=") " E'\\\\' " OP("=") " ''");
    expect("SELECT a -- it's = f()\n= b", "SELECT a -- it's = f()\n" OP("=") " b");
    expect_unchanged("SELECT E'unfinished = \\");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(bare_names_get_the_schema),
        cmocka_unit_test(other_schemas_stay),
        cmocka_unit_test(the_grammar_stays),
        cmocka_unit_test(what_users_wrote_stays),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
