/* Test against a real server that a batch adds each sum to its counter once, and inserts each event once. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/flush/test/write_probe.h"
#include "flush/tables/table_write_search.h"
#include "proto/base/alloc.h"

#define PAGE_TABLE                                                                                           \
    "CREATE TABLE p (id int PRIMARY KEY, title text DEFAULT 'new', n int DEFAULT 100 CHECK (n >= 0),"        \
    " cost numeric(6, 2), born int DEFAULT 1900, gone timestamptz);"                                         \
    "INSERT INTO p VALUES (1, 'a', 10, NULL, 1), (2, 'b', 20, 1, 2);"
#define PAGE_MAP      "SELECT wb.map('p:<id>', 'p', '{title}', adds => '{n, cost}', reads => '{born}'"
#define PAGES         PAGE_TABLE PAGE_MAP ");"
#define PAGE_ROWS     "SELECT id, title, n, cost, born FROM p"
#define SKIP_FUNCTION "CREATE FUNCTION skip() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';"

#define VIEW_MAP "SELECT wb.map('v:<site>', 'v', appends => '{usr, path}', stamps => 'at');"
#define VIEWS                                                                                                \
    "CREATE TABLE u (id int PRIMARY KEY); INSERT INTO u VALUES (1), (2);"                                    \
    "CREATE TABLE v (id bigint GENERATED ALWAYS AS IDENTITY, site int2, usr int REFERENCES u,"               \
    " path text DEFAULT '/', at timestamptz);" VIEW_MAP
#define PATHS          "SELECT string_agg(path, '' ORDER BY id) FROM v"
#define EVENT(version) "{v:1}:" WRITE_STAMP_MS "-" #version

/* Begin a transaction of another program with @sql. */
static PGconn *other_begin(const char *sql)
{
    PGconn *other = PQconnectdb(server.dsn);
    PQclear(PQexec(other, "BEGIN"));
    PQclear(PQexec(other, sql));
    assert_string_equal(PQerrorMessage(other), "");
    return other;
}

/* Write the rows while another program's transaction with @sql is open; it commits once the batch waits. */
static void write_against(const char *sql)
{
    PGconn *other = other_begin(sql);
    write_send(true);
    probe_run_until_blocked(&writer, 1);
    PQclear(PQexec(other, "COMMIT"));
    PQfinish(other);
    assert_int_equal(probe_next(&writer), PROBE_ISOLATED);
    assert_int_equal(writer.n_faults, 0);
    write_finish();
}

/* ---- New keys of table entry ---- */

static void write_new_keys(const char *prefix, const char *value)
{
    for (int i = 0; i < 40; i++) {
        char key[16];
        snprintf(key, sizeof key, "%s%d", prefix, i);
        write_make(key, value)->row.is_new = true;
    }
}

/* Only ON CONFLICT fires a statement trigger for UPDATE. */
WRITE_TEST(new_keys_are_inserted_and_upserted_if_one_of_them_exists_after_all)
{
    write_open(PAGES "CREATE TABLE upserts (); CREATE FUNCTION upserted() RETURNS trigger LANGUAGE plpgsql AS"
                     " 'BEGIN INSERT INTO public.upserts DEFAULT VALUES; RETURN NULL; END';"
                     "CREATE TRIGGER f AFTER UPDATE ON wb.entry EXECUTE FUNCTION upserted();"
                     "ALTER TABLE wb.entry ADD CONSTRAINT good CHECK (key <> 'd7')");
    write_new_keys("a", "1");
    write_commit(NULL);
    write_new_keys("b", "2");
    write_sums(write_update("p:1", ""), "n=1");
    write_commit(NULL);
    assert_rows("SELECT count(*) FROM upserts", "(0)");

    execute("INSERT INTO wb.entry (key, value, version) VALUES ('c7', 'theirs', 1)");
    write_new_keys("c", "3");
    write_make("a0", "3");
    write_delete("a1");
    write_commit(NULL);
    assert_rows("SELECT count(*) FROM upserts", "(1)");
    write_new_keys("d", "4");
    write_refuse("d7 23514");
    write_new_keys("e", "5");
    write_make("b0", "5");
    write_commit(NULL);
    assert_rows("SELECT encode(value, 'escape'), count(*) FROM wb.entry GROUP BY 1",
        "(1,38) (2,39) (3,41) (4,39) (5,41)");
    execute("TRUNCATE wb.entry; ALTER TABLE wb.entry DROP CONSTRAINT good");
}

/* ---- Counters ---- */

WRITE_TEST(a_counter_is_added_to_or_set_or_left_alone)
{
    write_open(PAGES);
    write_sums(write_update("p:1", "~title=a|~n=15|~cost=0.25|~born=1"), "n=5|cost=0.25");
    write_update("p:2", "~title=b|n=7|~cost=1.00|~born=2");
    write_commit("11");
    execute("UPDATE p SET n = n + 1000");
    write_sums(write_update("p:1", "~title=a|~n=12|~cost=0.25|~born=1"), "n=-3");
    write_update("p:2", "title=c|~n=99999999999|cost|~born=2");
    write_commit("00");
    assert_rows(PAGE_ROWS, "(1,a,1012,0.25,1) (2,c,1007,,2)");
}

WRITE_TEST(an_insert_takes_the_default_plus_the_sum_and_a_bare_one_nothing_unchanged)
{
    write_open(PAGES "DELETE FROM p");
    write_sums(write_make("p:1", "~title=old|~n=99999999999|~cost=5|~born=1"), "n=1");
    write_sums(write_make("p:2", "n=3|~cost=5"), "cost=0.5");
    write_bare("p:3", "~title=old|~n=51|~cost=5|~born=1", "n=1");
    write_bare("p:4", "title=ours|~n=101|~born=1900", "n=1");
    write_bare("p:5", "~title=\xff|~n=101|~born=1900", "n=1");
    write_sums(write_update("p:6", "~n=1"), "n=1");
    write_commit("000100");
    assert_rows(PAGE_ROWS,
        "(1,old,101,,1) (2,new,3,0.50,1900) (3,new,101,,1900) (4,ours,101,,1900) (5,new,101,,1900)");
}

/* Such batches have a statement of their own, which takes integers as such. */
WRITE_TEST(a_batch_of_only_sums_compares_inserts_and_fires_triggers_like_any_other)
{
    write_open(PAGES "CREATE TABLE fired (id int, statement text DEFAULT current_query());"
                     "CREATE FUNCTION fire() RETURNS trigger LANGUAGE plpgsql AS"
                     " 'BEGIN INSERT INTO public.fired VALUES (NEW.id); RETURN NEW; END';"
                     "CREATE TRIGGER f BEFORE UPDATE OF title ON p FOR EACH ROW EXECUTE FUNCTION fire();");
    write_sums(write_update("p:1", "~title=a|~n=15|~born=1"), "n=5");
    write_sums(write_update("p:2", "~title=b|~n=20|~cost=1.50|~born=2"), "cost=0.5");
    write_sums(write_update("p:3", "~n=1"), "n=1"); /* others have deleted it */
    write_commit("110");
    assert_rows("SELECT id, statement LIKE '%int8[])::pg_catalog.text AS s2%' FROM fired", "(1,t) (2,t)");

    write_sums(write_update("p:1", "~title=a|~n=16|~born=7"), "n=1");
    write_sums(write_update("p:2", "~title=b|~cost=2.00|~born=2"), "cost=0.5");
    write_sums(write_make("p:3", "~title=c|~n=101|~born=1900"), "n=1");
    write_bare("p:4", "~title=new|~n=102|~born=1900", "n=2");
    write_bare("p:5", "~title=old|~n=103", "n=3")->blind = true;
    write_commit("00110");

    write_sums(write_update("p:1", "~title=a|~n=017|~born=1"), "n=1"); /* a load would not spell it so */
    write_sums(write_update("p:2", "~title=b|~n=21|~cost=2.00|~born=2"), "n=1");
    write_commit("01");

    write_sums(write_update("p:1", ""), "n=2147483647");
    write_sums(write_update("p:2", ""), "n=-22");
    write_bare("p:3", "", "n=1")->blind = true;
    write_refuse("p:1 22003,p:2 23514");
    assert_rows(PAGE_ROWS, "(1,a,17,,1) (2,b,21,2.00,2) (3,c,102,,1900) (4,new,102,,1900) (5,new,103,,1900)");
}

WRITE_TEST(a_bare_insert_takes_no_identity_and_no_expiry_from_the_copy)
{
    write_open("CREATE TABLE c (id int PRIMARY KEY, no int GENERATED ALWAYS AS IDENTITY, a int NOT NULL,"
               " b int NOT NULL, e timestamptz NOT NULL);"
               "SELECT wb.map('c:<id>', 'c', adds => '{a, b}', reads => '{no}', expires => 'e')");
    write_bare("c:1", "~no=77|~b=9", "a=1")->row.expires_at_ms = 5000;
    write_commit("0");
    assert_rows("TABLE c", "(1,1,1,0,infinity)");
}

WRITE_TEST(a_bare_row_stays_bare_if_its_mapping_has_lost_its_counters)
{
    write_open(PAGE_TABLE "SELECT wb.map('p:<id>', 'p', fields => '{title, n}')");
    write_bare("p:3", "~title=old|n=1", "");
    write_commit("0");
    assert_rows(PAGE_ROWS " WHERE id = 3", "(3,new,1,,1900)");
}

WRITE_TEST(increments_alone_revive_no_row_and_a_revived_row_counts_from_the_default)
{
    write_open(PAGE_TABLE PAGE_MAP
        ", deletes => 'gone'); INSERT INTO p VALUES (3, 'c', 30, 3, 3), (4, 'd', 40, 4, 4),"
        " (5, 'e', 50, 5, 5); CREATE TABLE before AS TABLE p; UPDATE p SET gone = now()");
    write_sums(write_make("p:1", "~title=ours|~n=99999999999"), "cost=1");
    write_bare("p:2", "title=late|~n=21|~cost=1", "n=1");
    write_make("p:3", "n=5");
    write_sums(write_update("p:4", "~n=41"), "n=1");
    write_sums(write_make("p:5", "title=back|~n=101"), "n=1");
    write_commit("00000");
    assert_rows(PAGE_ROWS " WHERE gone IS NULL", "(3,,5,,3) (5,back,101,,5)");
    assert_rows(
        "SELECT count(*) FROM p JOIN before AS b USING (id, title, n) WHERE p.gone IS NOT NULL", "(3)");
}

WRITE_TEST(a_blind_row_revives_an_expired_one_with_the_defaults_of_its_copy)
{
    write_open(PAGE_TABLE
        "ALTER TABLE p ADD ends timestamptz; UPDATE p SET gone = now(), ends = '2001-01-01';" PAGE_MAP
        ", deletes => 'gone', expires => 'ends')");
    write_bare("p:1", "~title=new|~n=101", "n=1")->blind = true;
    write_commit("0");
    assert_rows("SELECT id, title, n FROM p WHERE gone IS NULL", "(1,new,101)");
}

WRITE_TEST(repeated_last_writes_leave_an_expired_row_alone_and_insert_a_missing_one)
{
    write_open(PAGE_TABLE
        "ALTER TABLE p ADD ends timestamptz; UPDATE p SET gone = now(), ends = '2001-01-01';" PAGE_MAP
        ", deletes => 'gone', expires => 'ends'); CREATE TABLE before AS TABLE p");
    write_bare("p:1", "title=new|~n=101", "")->spares_lapsed = true;
    write_bare("p:2", "~title=new|~n=101", "n=1")->spares_lapsed = true;
    write_bare("p:9", "title=ours|~n=101", "n=1")->spares_lapsed = true;
    write_commit(NULL);
    assert_rows("SELECT id, title, n FROM (TABLE p EXCEPT TABLE before) AS changed", "(9,ours,101)");
}

WRITE_TEST(duplicate_events_are_skipped_and_counted_once_whatever_else_is_refused)
{
    write_open_as("node", NULL,
        "CREATE TABLE ev (id int UNIQUE, n int CHECK (n > 0)); INSERT INTO ev VALUES (1, 1);"
        "GRANT INSERT ON ev TO node;"
        "SELECT wb.map('ev', 'ev', appends => '{id, n}', discards => '{duplicates}')");
    write_event("ev", 1, "id=1|n=2");
    write_event("ev", 2, "id=2|n=2");
    write_event("ev", 3, "id=2|n=3");
    write_commit(NULL);
    assert_int_equal(writer.duplicates, 2);
    for (uint64_t i = 1; i <= 9; i++) {
        write_event("ev", 10 + i, i == 5 ? "id=9|n=0" : "id=3|n=4");
    }
    write_refuse(NULL);
    assert_int_equal(writer.duplicates, 7);
    assert_rows("TABLE ev", "(1,1) (2,2) (3,4)");
}

/* In the second round the role may not read the parents, and in the third a policy hides one of them. */
WRITE_TEST(orphans_are_found_by_one_statement_if_that_can_see_their_parents)
{
    static const char *const changes[] = {"SELECT", "REVOKE SELECT ON post FROM node",
        "GRANT SELECT ON post TO node; ALTER TABLE post ENABLE ROW LEVEL SECURITY"};
    write_open_as("node", NULL,
        "CREATE TABLE post (id int PRIMARY KEY); INSERT INTO post VALUES (1);"
        "CREATE TABLE stat (post int PRIMARY KEY REFERENCES post, n int);"
        "CREATE TABLE ev (post int REFERENCES post, n int); GRANT ALL ON post, stat, ev TO node;"
        "SELECT wb.map('s:<post>', 'stat', adds => '{n}', discards => '{orphans}');"
        "SELECT wb.map('ev', 'ev', appends => '{post, n}', discards => '{orphans}')");
    for (uint64_t round = 0; round < 3; round++) {
        execute(changes[round]);
        write_bare("s:1", "", "n=1");
        write_bare("s:2", "", "n=1");
        write_event("ev", 1, "post=1");
        write_event("ev", 2, "post=3");
        write_event("ev", 3, "n=1");
        write_refuse("{ev}:" WRITE_STAMP_MS "-2 23503,s:2 23503");
        assert_int_equal(strstr(writer.faults[0].message, "its parent is missing") != NULL, round == 0);
    }
    assert_rows("TABLE stat", "(1,3)");
    assert_rows("SELECT count(*), count(post) FROM ev", "(6,3)");
}

WRITE_TEST(a_row_whose_parent_is_in_its_batch_is_not_taken_for_an_orphan)
{
    write_open("CREATE TABLE site (id int PRIMARY KEY);"
               "CREATE TABLE post (site int PRIMARY KEY REFERENCES site DEFERRABLE INITIALLY DEFERRED);"
               "CREATE TABLE stat (post int PRIMARY KEY REFERENCES post);"
               "SELECT wb.map(t || ':<' || k || '>', t::regclass, '{}', discards => '{orphans}')"
               "  FROM (VALUES ('site', 'id'), ('post', 'site'), ('stat', 'post')) AS v (t, k)");
    write_make("site:1", "");
    write_make("post:1", "");
    write_make("post:2", "");
    write_make("stat:1", "");
    write_make("stat:2", "");
    write_refuse("post:2 23503,stat:2 23503");
    assert_non_null(strstr(writer.faults[1].message, "its parent is missing"));
    assert_rows("TABLE stat", "(1)");
}

WRITE_TEST(only_the_result_must_fit_the_column)
{
    write_open("CREATE DOMAIN small AS int2;"
               "CREATE TABLE c (id int PRIMARY KEY, s small, b bigint, x numeric, r real, d float8);"
               "INSERT INTO c SELECT g, -32000, -9e18, 1e30, 0.5, 0.1 FROM generate_series(1, 3) AS g;"
               "SELECT wb.map('c:<id>', 'c', adds => '{s, b, x, r, d}')");
    write_sums(write_update("c:1", ""), "s=64000|b=18000000000000000001|x=-1e-18|r=0.25|d=0.2");
    write_sums(write_update("c:2", ""), "s=-769|b=1");
    write_sums(write_update("c:3", ""), "s=1|b=-9e18");
    write_bare("c:4", "", "s=0.5"); /* as after a change of the column's type */
    write_refuse("c:2 22003,c:3 22003,c:4 22P02");
    assert_rows("TABLE c ORDER BY id LIMIT 1",
        "(1,32000,9000000000000000001,"
        "999999999999999999999999999999.999999999999999999,0.75,0.30000000000000004)");
    assert_rows("SELECT DISTINCT s, b FROM c WHERE id > 1", "(-32000,-9000000000000000000)");
}

WRITE_TEST(a_string_counts_on_every_execution_of_its_plan)
{
    write_open_as("node", NULL,
        "CREATE TABLE s (k text PRIMARY KEY, v bigint); INSERT INTO s VALUES ('a', NULL);"
        "GRANT SELECT, INSERT, UPDATE (v) ON s TO node;"
        "SELECT wb.map('s:<k>', 's', value => 'v', adds => '{v}', deletes => false)");
    for (char text[] = "1"; text[0] <= '8'; text[0]++) {
        write_sums(write_make("s:a", text), "v=1");
        write_sums(write_make("s:b", text), "v=1");
        write_commit("11");
    }
    write_update("s:a", "3");
    write_commit("1");
    assert_rows("TABLE s", "(a,3) (b,8)");
}

WRITE_TEST(writes_the_widest_mapping_with_counters)
{
    write_open("DO $$ BEGIN EXECUTE (SELECT 'CREATE TABLE w (id int PRIMARY KEY, e timestamptz, v bigint'"
               " || string_agg(', c' || g || ' int', '') || ')' FROM generate_series(1, 255) g); END $$;"
               "SELECT wb.map('w:<id>', 'w', adds => ARRAY(SELECT 'c' || generate_series(1, 56)),"
               " reads => ARRAY(SELECT 'c' || generate_series(57, 255)), expires => 'e', version => 'v')");
    write_bare("w:1", "~c56=1", "c56=1");
    write_commit("1");
    write_bare("w:1", "~c1=2|~c56=4", "c1=2|c56=3");
    write_commit("1");
}

WRITE_TEST(a_sum_joins_what_others_do_to_the_row_at_that_moment)
{
    /* The trigger skips nothing, but makes the statement ask why a row was not updated. */
    write_open(PAGES SKIP_FUNCTION
        "CREATE TRIGGER f BEFORE UPDATE ON p FOR EACH ROW WHEN (false) EXECUTE FUNCTION skip()");
    write_bare("p:1", "", "n=1");
    write_against("UPDATE p SET n = n + 1000 WHERE id = 1");
    write_bare("p:1", "", "n=1");
    write_bare("p:3", "", "n=1");
    write_against("INSERT INTO p (id, n) VALUES (3, 30)");
    write_bare("p:2", "~title=b|~n=20|~cost=1.00|~born=2", "n=1"); /* the copy equals the deleted row */
    write_against("DELETE FROM p WHERE id = 2");
    assert_rows("SELECT id, n FROM p", "(1,1012) (2,101) (3,31)");
    write_sums(write_update("p:3", ""), "n=1");
    write_against("DELETE FROM p WHERE id = 3");
    assert_rows("SELECT id FROM p", "(1) (2)");
}

WRITE_TEST(a_trigger_that_skips_an_update_refuses_its_sums_unless_they_are_0)
{
    write_open(
        PAGES SKIP_FUNCTION "CREATE TRIGGER f BEFORE UPDATE ON p FOR EACH ROW EXECUTE FUNCTION skip();"
                            "CREATE TABLE q (id int PRIMARY KEY, n int) PARTITION BY RANGE (id);"
                            "CREATE TABLE q1 PARTITION OF q DEFAULT; INSERT INTO q VALUES (1, 1);"
                            "CREATE TRIGGER f BEFORE UPDATE ON q1 FOR EACH ROW EXECUTE FUNCTION skip();"
                            "SELECT wb.map('q:<id>', 'q', adds => '{n}', creates => false)");
    write_sums(write_make("p:1", "~title=a|~n=10|~born=1"), "n=1"); /* the copy equals the row */
    write_sums(write_update("p:2", ""), "n=1");
    write_bare("p:3", "", "n=1");
    write_sums(write_update("q:1", ""), "n=1");
    write_sums(write_update("q:2", ""), "n=1");
    write_refuse("p:1 WB006,p:2 WB006,q:1 WB006");
    write_bare("p:1", "~n=0", "n=0");
    write_commit("0");
    assert_rows("SELECT id, n FROM p", "(1,10) (2,20) (3,101)");
}

WRITE_TEST(two_spellings_of_a_key_do_not_both_reach_its_row)
{
    write_open("CREATE EXTENSION citext; CREATE TABLE s (k citext PRIMARY KEY, n int);"
               "INSERT INTO s VALUES ('é', 0);"
               "SELECT wb.map('s:<k>', 's', adds => '{n}')");
    bool folds = number("SELECT (lower('É') = 'é')::int") == 1; /* depends on the server's locale */
    write_bare("s:é", "", "n=1");
    write_bare("s:É", "", "n=10");
    write_isolate(folds ? "s:É 22023" : "");
    write_finish();
    assert_rows("SELECT sum(n) FROM s", folds ? "(1)" : "(11)");
}

WRITE_TEST(tries_that_are_merged_add_once_and_keep_the_order_of_events)
{
    enum { ROWS = 300, EVERY = 5 };
    write_open(PAGES VIEWS "DELETE FROM p; INSERT INTO p (id) SELECT generate_series(2, 300, 2)");
    for (int i = ROWS; i > 0; i--) {
        char text[32];
        snprintf(text, sizeof text, "p:%d", i);
        write_bare(text, "", i % EVERY == 0 ? "n=-101" : "n=1");
        snprintf(text, sizeof text, "usr=%d|path=%d", i % EVERY == 0 ? 9 : 1, i);
        write_event("v:1", (uint64_t)i, text);
    }
    write_refuse(NULL);
    assert_int_equal(writer.n_faults, 2 * ROWS / EVERY);
    assert_rows("SELECT n, count(*) FROM p GROUP BY n", "(100,30) (101,240)");
    assert_rows("SELECT count(*), array_agg(path ORDER BY id) = array_agg(path ORDER BY path::int) FROM v",
        "(240,t)");
}

WRITE_TEST(a_batch_that_is_sent_again_adds_once)
{
    write_open(PAGES VIEWS);
    PGconn *other =
        other_begin("SELECT FROM p WHERE id = 2 FOR UPDATE; SELECT FROM u WHERE id = 2 FOR UPDATE");
    write_bare("p:1", "", "n=1");
    write_bare("p:2", "", "n=1");
    write_bare("p:3", "", "n=1");
    write_event("v:1", 1, "usr=1|path=a");
    write_event("v:1", 2, "usr=2|path=b");
    write_contend("p:2 55P03");     /* found by a probe */
    write_again(EVENT(2) " 55P03"); /* found by tries, of which others have passed */
    write_again("");
    write_finish();
    PQfinish(other);
    assert_rows("SELECT id, n FROM p", "(1,11) (2,20) (3,101)");
    assert_text(PATHS, "a");
}

/* ---- Members of collections ---- */

#define BOARD(type, more)                                                                                    \
    "CREATE TABLE b (g int, p text, s " type " NOT NULL DEFAULT 100, PRIMARY KEY (g, p));"                   \
    "SELECT wb.map('b:<g>', 'b', members => 'p', score => 's'" more ");"

WRITE_TEST(a_new_member_gets_its_sum_and_not_the_default)
{
    write_open(BOARD("int", ", adds => '{s}'") "INSERT INTO b VALUES (1, 'old', 10)");
    write_sums(write_make("{b:1}:new", "~s=5"), "s=5");
    write_sums(write_make("{b:1}:old", "~s=5"), "s=5");
    write_bare("{b:1}:bare", "~s=7", "s=7");
    write_commit("101");
    assert_rows("TABLE b", "(1,bare,7) (1,new,5) (1,old,15)");
}

/* Insert a score that the column holds under another text, and one that it rounds; then update both. */
static void write_scores(const char *sql, const char *held, const char *rounded)
{
    write_open(sql);
    write_make("{b:1}:a", held);
    write_make("{b:1}:b", rounded);
    write_commit("10");
    write_update("{b:1}:a", rounded);
    write_update("{b:1}:b", held);
    write_commit("01");
}

WRITE_TEST(a_numeric_score_is_exact_unless_it_is_rounded)
{
    write_scores(BOARD("numeric(10, 2)", ""), "s=10", "s=1.005");
}

WRITE_TEST(a_float4_score_is_exact_if_its_text_is_the_same_number)
{
    write_scores(BOARD("float4", ""), "s=1000000.5", "s=16777217");
    write_update("{b:1}:a", "s=0.1");
    write_update("{b:1}:b", "s=1000000");
    write_commit("11");
}

WRITE_TEST(a_float8_score_is_exact_in_any_spelling)
{
    write_open(BOARD("float8", ""));
    write_make("{b:1}:a", "s=1000000000000000");
    write_make("{b:1}:b", "s=-Infinity");
    write_make("{b:1}:c", "s=0.00001");
    write_commit("111");
}

WRITE_TEST(the_rows_of_a_set_have_only_their_key)
{
    write_open("CREATE TABLE a (g int, p text, PRIMARY KEY (g, p)); INSERT INTO a VALUES (1, 'x'), (1, 'y');"
               "CREATE TABLE b (p int PRIMARY KEY, n int NOT NULL, born date); INSERT INTO b VALUES (1, 5);"
               "SELECT wb.map('a:<g>', 'a', members => 'p'),"
               " wb.map('b', 'b', members => 'p', bumps => '{n}', created => 'born')");
    write_make("{a:1}:x", "~p=x");
    write_delete("{a:1}:y");
    write_make("{a:1}:z", "~p=z");
    write_make("{b}:1", "~p=1");
    write_make("{b}:2", "~p=2");
    write_commit("11111");
    assert_rows("TABLE a", "(1,x) (1,z)");
    assert_rows("SELECT p, n, born IS NULL FROM b", "(1,6,t) (2,0,f)");
}

/* ---- Events ---- */

WRITE_TEST(events_need_only_insert_and_come_in_the_order_of_their_versions)
{
    write_open_as("node", NULL,
        "CREATE TABLE v (id bigint GENERATED ALWAYS AS IDENTITY, site int2, usr int,"
        " path text DEFAULT '/', at timestamptz); GRANT INSERT ON v TO node;" VIEW_MAP);
    write_event("v:1", 10, "usr=3|path=");
    write_event("v:-2", 9, "path=b");
    write_event("v:1", 1, "usr=1");
    write_commit(NULL);
    assert_rows("SELECT id, site, usr, path FROM v", "(1,1,1,/) (2,-2,,b) (3,1,3,\"\")");
    assert_text("SELECT DISTINCT at FROM v", "2026-07-01 00:00:00.123+00");
    PGconn *other = other_begin("SELECT FROM v FOR UPDATE");
    write_event("v:1", 11, "path=c");
    write_contend("");
    write_finish();
    PQfinish(other);
    assert_text(PATHS, "/bc");
}

WRITE_TEST(a_stamp_is_a_local_time_or_milliseconds_and_a_stream_needs_no_placeholder)
{
    write_open(
        "CREATE TABLE a (at timestamp, seen timestamptz); CREATE TABLE b (at bigint, raw bytea);"
        "CREATE TABLE c (n serial, x int);"
        "SELECT wb.map('a', 'a', appends => '{seen}', stamps => 'at', time_zone => 'Europe/Oslo'),"
        " wb.map('b', 'b', appends => '{raw}', stamps => 'at'), wb.map('c', 'c', appends => '{n, x}')");
    write_event("a", 1, "seen=2026-01-01 08:00");
    write_event("b", 2, "raw=\xff");
    write_event("c", 3, "x=1");
    write_event("c", 4, "x=2");
    write_commit(NULL);
    assert_rows("SELECT at::time, seen::time FROM a", "(02:00:00.123,08:00:00)");
    assert_rows("SELECT at, encode(raw, 'hex') FROM b", "(" WRITE_STAMP_MS ",ff)");
    assert_rows("TABLE c", "(1,1) (2,2)");
}

WRITE_TEST(a_refused_event_leaves_the_others_in_order_and_a_trigger_may_skip_one)
{
    write_open(VIEWS SKIP_FUNCTION
        "SELECT wb.map('u:<id>', 'u', fields => '{}');"
        "CREATE TRIGGER f BEFORE INSERT ON v FOR EACH ROW WHEN (NEW.path = 'bot') EXECUTE FUNCTION skip()");
    write_event("v:1", 1, "path=a");
    write_event("v:1", 2, "usr=9");
    write_event("v:1", 3, "usr=3|path=b"); /* its parent is in the batch */
    write_event("v:1", 4, "path=\xff");
    write_event("v:1", 5, "path=bot");
    write_event("v:1", 6, "path=c");
    write_make("u:3", "");
    write_refuse(EVENT(2) " 23503," EVENT(4) " 22021");
    assert_text(PATHS, "abc");
}

WRITE_TEST(the_largest_event_arrives_whole)
{
    write_open(VIEWS);
    char *fields = memset(xcalloc(1, LIMIT_VALUE_BYTES + 6), 'x', LIMIT_VALUE_BYTES + 5);
    memcpy(fields, "path=", strlen("path="));
    write_event("v:1", 1, fields);
    free(fields);
    write_commit(NULL);
    assert_int_equal(number("SELECT length(path) FROM v"), LIMIT_VALUE_BYTES);
}

WRITE_TEST(events_without_a_partition_are_given_up_after_few_tries)
{
    enum { EVENTS = 4000 };
    write_open(PAGES "CREATE TABLE v (site int, usr int, path text, at timestamptz) PARTITION BY LIST (site);"
                     "CREATE TABLE v2 PARTITION OF v FOR VALUES IN (2); CREATE SEQUENCE tries;"
                     "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql"
                     " AS $$ BEGIN PERFORM nextval('tries'); RETURN NULL; END $$;"
                     "CREATE TRIGGER f BEFORE INSERT ON v EXECUTE FUNCTION f();" VIEW_MAP);
    write_event("v:2", 0, "path=a");
    for (uint64_t i = 1; i <= EVENTS; i++) {
        write_event("v:1", i, "path=b");
    }
    write_bare("p:1", "", "n=1");
    write_refuse(NULL);
    assert_int_equal(writer.n_faults, EVENTS);
    assert_in_range(number("SELECT last_value FROM tries"), TABLE_SEARCH_STREAK, 3 * TABLE_SEARCH_STREAK);
    assert_rows("SELECT path, n FROM v, p WHERE p.id = 1", "(a,11)");
}

WRITE_TEST(a_locked_table_sets_its_events_aside)
{
    write_open(PAGES VIEWS);
    PGconn *other = other_begin("LOCK v IN SHARE MODE");
    write_event("v:1", 1, "path=a");
    write_event("v:1", 2, "path=b");
    write_bare("p:1", "", "n=1");
    write_contend(EVENT(1) " 55P03," EVENT(2) " 55P03");
    write_again("");
    write_finish();
    PQfinish(other);
    assert_rows("SELECT n, (SELECT count(*) FROM v) FROM p WHERE id = 1", "(11,0)");
}

int main(void)
{
    return test_run_all(write_setup, destroy_server);
}
