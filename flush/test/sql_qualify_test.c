#include <stdlib.h>

#include "flush/sql_qualify.h"
#include "proto/test/test.h"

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

TEST(bare_names_get_the_schema)
{
    expect("SELECT a ->> 'b' <> $1", "SELECT a " OP("->>") " 'b' " OP("<>") " $1");
    expect("SELECT (- a) * (b - 1)", "SELECT (" OP("-") " a) " OP("*") " (b " OP("-") " 1)");
    expect("SELECT now(), \"left\"(a, -1)", "SELECT pg_catalog.now(), pg_catalog.\"left\"(a, -1)");
    expect("SELECT f(days => 1)", "SELECT pg_catalog.f(days => 1)");
    expect("SELECT $1::int8[], a::\"char\"", "SELECT $1::pg_catalog.int8[], a::pg_catalog.\"char\"");
    expect("SELECT a COLLATE \"C\"", "SELECT a COLLATE pg_catalog.\"C\"");
}

TEST(other_schemas_stay)
{
    expect_unchanged("SELECT app.f(a::app.mood), \"A b\".\"g\"(a::\"A b\".t) OPERATOR(app.=) b");
}

TEST(the_grammar_stays)
{
    expect_unchanged("SELECT *, t.*, * FROM UNNEST($1, $2) AS t (a, b), pg_catalog.count(*), coalesce(a, 1)");
    expect_unchanged("SELECT a::character varying(5), a::timestamp(3) with time zone, a::double precision");
    expect_unchanged("SELECT a::numeric(9,2), a::interval day to second(3), a::integer[], 1.5");
    expect_unchanged("CREATE TABLE s.t (a int) WITH (fillfactor = 25)");
    expect("UPDATE s.t SET a = b = c, \"d\" = 1 WHERE e = 2 RETURNING *",
        "UPDATE s.t SET a = b " OP("=") " c, \"d\" = 1 WHERE e " OP("=") " 2 RETURNING *");
}

TEST(what_users_wrote_stays)
{
    expect_unchanged("SELECT 'f(a = b)::c', 'it''s = ', E'\\' = ''\\\\', t.\"a\"\" = f(b\", '\"', t.\"'\"");
    expect("SELECT '\\' = E'\\\\' = ''", "SELECT '\\' " OP("=") " E'\\\\' " OP("=") " ''");
    expect("SELECT a -- it's = f()\n= b", "SELECT a -- it's = f()\n" OP("=") " b");
    expect_unchanged("SELECT E'unfinished = \\");
}
