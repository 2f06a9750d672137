/* Test against a real server what a batch does to the rows of mapped tables. */
#include <stdio.h>
#include <string.h>

#include "flush/pg/flush/test/write_probe.h"

#define USERS                                                                                                \
    "CREATE TABLE u (id bigint PRIMARY KEY, name text NOT NULL, city text DEFAULT 'Rome',"                   \
    " visits int NOT NULL DEFAULT 5, secret text DEFAULT 'd', born int DEFAULT 1900);"                       \
    "INSERT INTO u VALUES (1, 'Ann', 'Oslo', 3, 's', NULL), (2, 'Bo', 'Oslo', 3, 's', NULL);"                \
    "SELECT wb.map('u:<id>', 'u', fields => '{name,city,visits}', reads => '{born}');"

/* Create the trigger function f. */
static void create_function(const char *body)
{
    char sql[1024];
    snprintf(
        sql, sizeof sql, "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN %s END $$", body);
    execute(sql);
}

WRITE_TEST(only_changed_columns_are_written)
{
    write_open(USERS "ALTER TABLE u ALTER secret SET NOT NULL, ALTER secret DROP DEFAULT");
    write_update("u:2", "~name=Bo|~city=Stale|visits=9");
    write_update("u:1", "~name=Ann|city=|~visits=3");
    write_commit("01");
    assert_rows("TABLE u", "(1,Ann,\"\",3,s,) (2,Bo,Oslo,9,s,)");
    write_update("u:1", "~name=Ann|city|visits");
    write_update("u:2", "~name=Bo|city|~visits=9");
    write_commit("01");
    assert_rows("TABLE u", "(1,Ann,,5,s,) (2,Bo,,9,s,)");
}

WRITE_TEST(an_unnamed_text_refuses_only_an_insert)
{
    write_open(USERS);
    write_make("u:1", "name=A|~visits=abc|~born=x");
    write_make("u:2", "name=B|~city=Oslo|~visits=3|~born=\xff");
    write_update("u:3", "name=C|~city=\xff");
    write_commit("000");
    write_make("u:3", "name=C|~city=\xff");
    write_make("u:4", "name=D|~visits=abc");
    write_update("u:1", "name=\xff");
    write_refuse("u:1 22021,u:3 22021,u:4 22P02");
    assert_rows("SELECT name FROM u", "(A) (B)");
}

WRITE_TEST(only_made_rows_are_inserted)
{
    write_open(USERS "DELETE FROM u");
    write_make("u:3", "name=C|city");
    write_make("u:4", "name=D|~city=Bern|~visits=1|~born=1999");
    write_update("u:5", "name=E");
    write_commit("010");
    assert_rows("TABLE u", "(3,C,Rome,5,d,1900) (4,D,Bern,1,d,1999)");
}

/* Only the general statement has an INSERT, and so fires the trigger. */
WRITE_TEST(batches_without_made_rows_get_a_simple_statement_that_writes_the_same)
{
    create_function("INSERT INTO general VALUES (1); RETURN NULL;");
    write_open(
        USERS "CREATE TABLE general (n int); CREATE TRIGGER f BEFORE INSERT ON u EXECUTE FUNCTION f()");
    for (int round = 0; round < 4; round++) {
        bool general = round % 2 == 1;
        execute("UPDATE u SET name = 'Ann', city = 'Oslo', visits = 3; DELETE FROM general");
        write_update("u:1", "~name=Ann|city|visits=007");
        write_update("u:3", "name=Gone");
        (general ? write_make : write_update)("u:2", "name=B|~city=Oslo|~visits=3");
        write_commit("001");
        assert_rows("TABLE u", "(1,Ann,,7,s,) (2,B,Oslo,3,s,)");
        assert_rows("SELECT count(*) FROM general", general ? "(1)" : "(0)");
    }
}

/* Only the general statement has an UPDATE, and so fires the trigger. */
WRITE_TEST(batches_of_new_rows_get_a_simple_statement_that_writes_the_same)
{
    create_function("INSERT INTO general VALUES (1); RETURN NULL;");
    write_open(
        USERS "CREATE TABLE general (n int); CREATE TRIGGER f BEFORE UPDATE ON u EXECUTE FUNCTION f()");
    for (int round = 0; round < 4; round++) {
        bool general = round % 2 == 1;
        execute("DELETE FROM u; DELETE FROM general");
        write_make("u:4", "name=D|~city=Bern|~visits=1|~born=1999")->changed_columns |= CHANGED_NEW;
        write_make("u:3", "name=C|city")->changed_columns |= general ? 0 : CHANGED_NEW;
        write_commit("10");
        assert_rows("TABLE u", "(3,C,Rome,5,d,1900) (4,D,Bern,1,d,1999)");
        assert_rows("SELECT count(*) FROM general", general ? "(1)" : "(0)");
    }
    write_make("u:4", "name=X")->changed_columns |= CHANGED_NEW;
    write_make("u:5", "name=E")->changed_columns |= CHANGED_NEW;
    write_refuse("u:4 WB007");
    assert_rows("SELECT name FROM u", "(C) (D) (E)");
}

WRITE_TEST(a_new_row_replaces_one_that_clients_do_not_see)
{
    write_open("CREATE TABLE s (id int PRIMARY KEY, v text); INSERT INTO s VALUES (1, NULL);"
               "CREATE TABLE d (id int PRIMARY KEY, v text, gone timestamptz);"
               "INSERT INTO d VALUES (1, 'old', now()); SELECT wb.map('s:<id>', 's', value => 'v'),"
               " wb.map('d:<id>', 'd', fields => '{v}', deletes => 'gone')");
    write_make("s:1", "a")->changed_columns |= CHANGED_NEW;
    write_make("d:1", "v=b")->changed_columns |= CHANGED_NEW;
    write_commit("11");
    assert_rows("SELECT s.v, d.v AS w, gone FROM s, d", "(a,b,)");
}

WRITE_TEST(a_batch_reports_how_long_it_has_locked_its_rows)
{
    create_function("PERFORM pg_sleep(0.02); RETURN NEW;");
    write_open(USERS "CREATE TRIGGER f BEFORE UPDATE ON u FOR EACH ROW EXECUTE FUNCTION f();"
                     "CREATE TABLE e (v int); SELECT wb.map('e', 'e', appends => '{v}')");
    write_update("u:1", "name=A");
    write_update("u:2", "name=B");
    write_update("plain", "1");
    write_event("e", 1, "v=1");
    write_commit(NULL);
    assert_int_equal(writer.locked_rows, 2);
    assert_in_range(writer.held_us, 40 * 1000, 600 * 1000 * 1000);
}

WRITE_TEST(a_role_needs_only_the_privileges_that_its_mappings_use)
{
    write_open_as("node", NULL,
        "CREATE TABLE a (id int PRIMARY KEY, v int); INSERT INTO a VALUES (1, 1);"
        "CREATE TABLE b (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, v int,"
        " no int GENERATED ALWAYS AS IDENTITY, twice int GENERATED ALWAYS AS (v * 2) STORED);"
        "GRANT SELECT, UPDATE ON a TO node; GRANT SELECT, UPDATE, INSERT ON b TO node;"
        "SELECT wb.map('a:<id>', 'a', fields => '{v}', creates => false, deletes => false),"
        " wb.map('b:<id>', 'b', fields => '{v}', reads => '{no,twice}', deletes => false)");
    write_update("a:1", "v=2");
    write_make("a:2", "v=2");
    write_make("b:7", "v=2");
    write_make("b:8", "v=3|~no=50|~twice=6");
    write_commit("1001");
    assert_rows("TABLE a", "(1,2)");
    assert_rows("TABLE b", "(7,2,1,4) (8,3,50,6)");
    execute("REVOKE ALL ON a FROM node");
    write_update("a:1", "v=3");
    write_fail(FLUSH_ERROR_MAPS, "WB004");
}

WRITE_TEST(a_swallowed_row_is_refused_if_made_and_else_not_exact)
{
    create_function("IF NEW.id = 4 THEN NEW.id = 40; RETURN NEW; END IF; RETURN NULL;");
    write_open(
        USERS "CREATE TRIGGER f BEFORE INSERT OR UPDATE OR DELETE ON u FOR EACH ROW EXECUTE FUNCTION f()");
    write_update("u:1", "name=A|city=B|visits=1");
    write_delete("u:2");
    write_delete("u:9");
    write_commit("001");
    write_make("u:1", "name=A");
    write_make("u:3", "name=C");
    write_make("u:4", "name=D");
    write_refuse("u:1 WB006,u:3 WB006,u:4 WB006");
}

WRITE_TEST(a_suppressed_redundant_update_is_no_missing_row)
{
    write_open("CREATE TABLE s (k text PRIMARY KEY, v text); INSERT INTO s VALUES ('a', 'x');"
               "CREATE TRIGGER z BEFORE UPDATE ON s FOR EACH ROW"
               " EXECUTE FUNCTION suppress_redundant_updates_trigger();"
               "SELECT wb.map('s:<k>', 's', value => 'v')");
    write_make("s:a", "x");
    write_make("s:b", "x");
    write_commit("01");
}

WRITE_TEST(a_refusal_shows_no_unmapped_column)
{
    write_open("CREATE TABLE s (k text PRIMARY KEY, v text CHECK (v <> 'x'), p text DEFAULT 'secret');"
               "SELECT wb.map('s:<k>', 's', value => 'v')");
    write_make("s:a", "x");
    write_fail(FLUSH_ERROR_ROW, "23514");
    assert_non_null(strstr(writer.error.message, "s_v_check"));
    assert_null(strstr(writer.error.message, "secret"));
}

WRITE_TEST(writes_strings_bare_keys_and_partitions)
{
    write_open("CREATE TABLE s (k varchar(9) PRIMARY KEY, v bytea);"
               "CREATE TABLE k (d date, u uuid, PRIMARY KEY (u, d));"
               "CREATE TABLE p (id int2 PRIMARY KEY, v text) PARTITION BY RANGE (id);"
               "CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (-9) TO (0);"
               "CREATE TABLE p2 PARTITION OF p FOR VALUES FROM (0) TO (9);"
               "SELECT wb.map('s:<k>', 's', value => 'v'), wb.map('k:<d>:<u>', 'k', fields => '{}'),"
               " wb.map('p:<id>', 'p', value => 'v')");
    const char *bare = "k:2026-05-01:00000000-0000-0000-0000-00000000000a";
    for (int i = 0; i < 2; i++) {
        write_make("s:a", i == 0 ? "" : "\\x\xff");
        write_make(bare, "");
        write_make("p:-1", i == 0 ? "a" : "b");
        write_make("p:1", "");
        write_commit("1111");
    }
    assert_rows("SELECT k, encode(v, 'hex'), d FROM s, k", "(a,5c78ff,2026-05-01)");
    write_delete(bare);
    write_delete("p:1");
    write_make("p:10", "x");
    write_refuse("p:10 23514");
    assert_rows("TABLE p", "(-1,b)");
    assert_rows("TABLE k", "");
}

WRITE_TEST(writes_the_widest_mapping)
{
    write_open("DO $$ BEGIN EXECUTE (SELECT 'CREATE TABLE w (id int PRIMARY KEY, e timestamptz, v bigint'"
               " || string_agg(', c' || g || ' int', '') || ')' FROM generate_series(1, 255) g); END $$;"
               "SELECT wb.map('w:<id>', 'w', fields => ARRAY(SELECT 'c' || generate_series(1, 56)),"
               " reads => ARRAY(SELECT 'c' || generate_series(57, 255)), expires => 'e', version => 'v')");
    write_make("w:1", "c56=1|~c255=2");
    write_commit("1");
    write_update("w:1", "c56=3|~c255=2");
    write_commit("1");
    assert_rows("SELECT c56, c255 FROM w", "(3,2)");
}

WRITE_TEST(nothing_is_cut_silently)
{
    static const char *const values[] = {
        "a=abcd", "b=1010", "c={abcd}", "d=abcd", "e={abcd}", "f=abcd", "g=1010"};
    write_open("CREATE DOMAIN code AS varchar(3); CREATE TABLE t (id int PRIMARY KEY, a varchar(3), b bit(3),"
               " c varchar(3)[], d code, e code[], f char(3), g varbit(3));"
               "SELECT wb.map('t:<id>', 't', fields => '{*}')");
    for (int i = 0; i < 2; i++) {
        write_make("t:1", "a=abc|b=101|c={abc}|d=abc|e={abc}|f=ab|g=10");
        write_commit("1");
    }
    for (size_t i = 0; i < sizeof values / sizeof values[0]; i++) {
        write_update("t:1", values[i]);
        write_make("t:2", values[i]);
        write_isolate(values[i][0] == 'b' ? "t:1 22026,t:2 22026" : "t:1 22001,t:2 22001");
        write_finish();
    }
    execute("ALTER TABLE t ALTER a TYPE name");
    write_update("t:1", "a=abc");
    write_fail(FLUSH_ERROR_MAPS, "WB004");
    assert_non_null(strstr(write_maps()->all[0].def->broken, "cuts long values"));
}

static struct flush_table_row *expiring(struct flush_table_row *row, uint64_t at_ms, uint64_t changed_columns)
{
    row->row.expires_at_ms = row->expired_by_ms = at_ms;
    row->changed_columns = (row->changed_columns & ~CHANGED_DELETED) | changed_columns;
    return row;
}

WRITE_TEST(an_expired_row_stays_if_others_have_prolonged_it)
{
    write_open("CREATE TABLE t (id int PRIMARY KEY, v text, e timestamptz);"
               "CREATE TABLE n (id int PRIMARY KEY, v text, e timestamptz NOT NULL);"
               "INSERT INTO t SELECT g, 'a', to_timestamp(5.0009) FROM generate_series(1, 4) g;"
               "SELECT wb.map('t:<id>', 't', fields => '{v}', expires => 'e'),"
               " wb.map('n:<id>', 'n', fields => '{v}', expires => 'e')");
    expiring(write_update("t:1", "v=b"), 5000, 0);
    expiring(write_update("t:2", "v=b"), 9000, 0);
    expiring(write_update("t:3", "~v=a"), 5001, CHANGED_EXPIRY);
    expiring(write_update("t:4", "~v=a"), 0, CHANGED_EXPIRY);
    expiring(write_make("t:5", "v=c"), 4000, 0);
    write_make("n:1", "v=c");
    write_commit("101111");
    for (char key[] = "t:1"; key[2] <= '6'; key[2]++) {
        expiring(write_delete(key), 5000, CHANGED_EXPIRED);
    }
    write_commit("110011");
    assert_rows("SELECT id, date_part('epoch', e) FROM t", "(3,5.001) (4,)");
    assert_rows("TABLE n", "(1,c,infinity)");
}

WRITE_TEST(timestamps_without_a_zone_are_in_utc)
{
    write_open("CREATE TABLE t (id int PRIMARY KEY, a text, e timestamp, gone timestamp);"
               "SELECT wb.map('t:<id>', 't', fields => '{a}', expires => 'e', deletes => 'gone')");
    expiring(write_make("t:1", "a=1"), 5000, 0);
    write_commit("1");
    write_delete("t:1");
    write_commit("1");
    assert_rows("SELECT date_part('epoch', e), now() - gone BETWEEN '0' AND '10 min' FROM t", "(5,t)");
}

WRITE_TEST(clocks_are_those_of_the_mappings_zone)
{
    create_function("NEW.fired = now(); RETURN NEW;");
    write_open("CREATE TABLE a (id int PRIMARY KEY, v text, e timestamp, gone timestamp, bumped timestamp,"
               " born timestamp DEFAULT now(), fired timestamp); CREATE TABLE b (LIKE a INCLUDING ALL);"
               "CREATE TRIGGER f BEFORE INSERT ON a FOR EACH ROW EXECUTE FUNCTION f();"
               "SELECT wb.map('a:<id>', 'a', value => 'v', deletes => 'gone', bumps => '{bumped}',"
               " time_zone => 'Asia/Tokyo'), wb.map('b:<id>', 'b', value => 'v')");
    write_make("a:1", "x");
    write_make("b:1", "x");
    write_commit("11");
    write_delete("a:1");
    write_commit("1");
    assert_rows("SELECT round(extract(epoch FROM t - now()) / 3600) FROM a, b,"
                " unnest(ARRAY[a.gone, a.bumped, a.born, a.fired, b.born]) AS t",
        "(0) (9) (9) (9) (9)");
}

WRITE_TEST(in_a_local_zone_texts_stay_in_utc_and_expiries_follow_summer_time)
{
    const char *winter = "t:2026-01-01 00:00:00+00", *summer = "t:2026-07-01 00:00:00+00";
    const uint64_t winter_ms = 1767225600000, summer_ms = 1782864000000;
    write_open("CREATE DOMAIN moment AS timestamptz;"
               "CREATE TABLE t (id timestamptz PRIMARY KEY, at timestamptz, many moment[], e timestamp);"
               "SELECT wb.map('t:<id>', 't', '{at, many}', expires => 'e', time_zone => 'Europe/Oslo')");
    expiring(write_make(winter, "at=2026-01-01 08:00|many={2026-01-01}"), winter_ms, 0);
    expiring(write_make(summer, "at=2026-01-01 08:00:00+00"), summer_ms, 0);
    write_commit("01");
    assert_rows("SELECT at::time, many[1]::time, e FROM t",
        "(08:00:00,,\"2026-07-01 02:00:00\") (08:00:00,00:00:00,\"2026-01-01 01:00:00\")");
    expiring(write_update(summer, "at=2026-01-01 09:00:00+01"), summer_ms, 0);
    write_commit("0");
    expiring(write_update(summer, "at=2026-01-01 10:00:00+00"), summer_ms, 0);
    write_commit("1");
    write_update(summer, "at=never");
    write_refuse("t:2026-07-01 00:00:00+00 22007");
    assert_non_null(strstr(writer.faults[0].message, "never"));
    expiring(write_delete(winter), winter_ms, CHANGED_EXPIRED);
    expiring(write_delete(summer), summer_ms - 1, CHANGED_EXPIRED);
    write_commit("10");
}

WRITE_TEST(dates_and_intervals_mean_what_they_mean_in_the_database)
{
    write_open("CREATE TABLE t (id int PRIMARY KEY, day date, span interval);"
               "SELECT wb.map('t:<id>', 't', '{day, span}')");
    write_make("t:1", "day=03.04.2027");
    write_make("t:2", "day=2027-04-03|span=-1 days +02:00:00");
    write_commit("01");

    struct flush_identity id = probe_cluster(1, 0, 0);
    char dsn[512];
    snprintf(dsn, sizeof dsn, "%s options='-c DateStyle=SQL,YMD -c IntervalStyle=sql_standard'", server.dsn);
    probe_close(&writer);
    probe_open(&writer, dsn, 0, NULL);
    probe_acquire(&writer, &id, 1);
    write_make("t:3", "day=27/04/03|span=-1 2:00");
    write_make("t:4", "span=-1 2:00:00"); /* a load would spell it in another way */
    write_make("t:5", "span=-1 days +02:00:00");
    write_commit("000");
    assert_rows("SELECT id, day - '2027-04-03', extract(epoch FROM span)::int / 3600 FROM t",
        "(1,0,) (2,0,-22) (3,0,-26) (4,,-26) (5,,-22)");
}

WRITE_TEST(an_expiry_may_be_milliseconds)
{
    const uint64_t time_ms = 1500000000123;
    write_open("CREATE TABLE t (id int PRIMARY KEY, v text, e bigint);"
               "CREATE TABLE n (id int PRIMARY KEY, v text, e bigint NOT NULL);"
               "SELECT wb.map('t:<id>', 't', value => 'v', expires => 'e'),"
               " wb.map('n:<id>', 'n', value => 'v', expires => 'e');"
               "INSERT INTO t VALUES (1, 'a', 1500000000), (2, 'a', 1)");
    write_update("t:1", "b");
    expiring(write_update("t:2", "b"), time_ms + 1, CHANGED_EXPIRY);
    expiring(write_make("t:3", "b"), time_ms, 0);
    write_make("t:4", "b");
    expiring(write_make("t:5", "b"), 5000, 0);
    write_make("n:1", "b");
    write_commit("111101");
    for (char key[] = "t:1"; key[2] <= '5'; key[2]++) {
        expiring(write_delete(key), time_ms, CHANGED_EXPIRED);
    }
    write_commit("00101");
    assert_rows("SELECT id, e FROM t", "(1,1500000000) (2,1500000000124) (4,)");
    assert_rows("TABLE n", "(1,b,253402300799000)");
}

WRITE_TEST(keys_may_be_chars_enums_and_timestamps)
{
    const char *key = "k:a:view:2026-05-01 08:00:00.5+00:2026-05-01 10:00:00";
    write_open(
        "CREATE TYPE kind AS ENUM ('view', 'click');"
        "CREATE TABLE k (c char(3), e kind, z timestamptz(1), s timestamp, v text, PRIMARY KEY (c, e, z, s));"
        "SELECT wb.map('k:<c>:<e>:<z>:<s>', 'k', value => 'v')");
    write_make(key, "1");
    write_commit("1");
    write_update(key, "2");
    write_commit("1");
    assert_rows("SELECT e, v FROM k", "(view,2)");
    write_delete(key);
    write_commit("1");
    assert_rows("SELECT count(*) FROM k", "(0)");
}

/* The trigger sees whether a statement has read all rows. */
WRITE_TEST(keys_may_be_bytes_addresses_and_citexts)
{
    create_function("ASSERT (SELECT sum(pg_stat_get_xact_tuples_returned(oid)) < 500 FROM pg_class"
                    " WHERE relnamespace = 'public'::regnamespace); RETURN NULL;");
    write_open("CREATE EXTENSION citext; CREATE DOMAIN mail AS citext;"
               "CREATE TYPE kind AS ENUM ('view'); CREATE DOMAIN a_kind AS kind;"
               "CREATE TABLE k (b bytea, i inet, e a_kind, c citext, v text, PRIMARY KEY (b, i, e, c));"
               "CREATE TABLE m (id mail PRIMARY KEY, v text); INSERT INTO m VALUES ('Ann'), ('Bo');"
               "INSERT INTO m SELECT generate_series(1, 1000)::text;"
               "SELECT wb.map('k:<b>:<i>:<e>:<c>', 'k', value => 'v'), wb.map('m:<id>', 'm', value => 'v')");
    write_make("k:0aff:f::1:view:a", "1");
    write_make("k::10.0.0.1:view:a", "1");
    write_commit("11");
    write_update("k:0aff:f::1:view:a", "2");
    write_delete("k::10.0.0.1:view:a");
    write_commit("11");
    assert_rows("SELECT encode(b, 'hex'), i, v FROM k", "(0aff,f::1,2)");
    write_open("CREATE TRIGGER f AFTER UPDATE OR DELETE ON m EXECUTE FUNCTION f()");
    write_make("m:ann", "1");
    write_delete("m:bo");
    write_make("m:cy", "1");
    write_commit(NULL);
    assert_rows("SELECT * FROM m WHERE id > 'a'", "(Ann,1) (cy,1)");
}

WRITE_TEST(rights_on_the_mapped_columns_suffice)
{
    write_open_as("node", NULL,
        "CREATE TABLE a (id int PRIMARY KEY, v int, secret text); INSERT INTO a VALUES (1, 1), (3, 3);"
        "GRANT SELECT (id, v), UPDATE (v), INSERT (id, v) ON a TO node;"
        "SELECT wb.map('a:<id>', 'a', fields => '{v}', deletes => false)");
    write_update("a:1", "v=2");
    write_make("a:2", "v=2");
    write_commit("11");
    assert_rows("TABLE a", "(1,2,) (2,2,) (3,3,)");
}

WRITE_TEST(soft_deletes_versions_and_bumps)
{
    const char *select = "SELECT a, b, e IS NULL, gone IS NULL, ver, n, at IS NULL FROM t";
    write_open("CREATE TABLE t (id int PRIMARY KEY, a text, b text, e timestamptz, gone timestamptz,"
               " ver bigint, n int, at timestamp);"
               "SELECT wb.map('t:<id>', 't', fields => '{a,b}', expires => 'e', deletes => 'gone',"
               " version => 'ver', bumps => '{n,at}')");
    expiring(write_make("t:1", "a=1|b=1"), 5000, 0);
    write_commit("1");
    assert_rows(select, "(1,1,f,t,7,,f)");
    expiring(write_update("t:1", "a=2|~b=1"), 5000, 0)->row.version = 8;
    write_commit("1");
    assert_rows(select, "(2,1,f,t,8,1,f)");
    for (int i = 0; i < 2; i++) {
        write_delete("t:1")->row.version = 9;
        write_commit("1");
    }
    write_update("t:1", "a=3");
    write_commit("0");
    write_make("t:1", "a=3|~b=\xff");
    write_refuse("t:1 22021");
    assert_rows(select, "(2,1,f,f,9,2,f)");
    write_make("t:1", "a=4")->row.version = 10;
    write_commit("1");
    assert_rows(select, "(4,,t,t,10,3,f)");
}

WRITE_TEST(an_insert_fills_counters_and_created_and_an_update_leaves_created)
{
    write_open("CREATE TABLE a (id int PRIMARY KEY, v text, n int NOT NULL, m int NOT NULL DEFAULT 7,"
               " at timestamp NOT NULL); CREATE TABLE b (LIKE a INCLUDING ALL);"
               "INSERT INTO a VALUES (1, '', 1, 1, '2000-01-01'); INSERT INTO b TABLE a;"
               "SELECT wb.map('a:<id>', 'a', '{*}', bumps => '{n, m}', created => 'at'),"
               " wb.map('b:<id>', 'b', '{v}', reads => '{n, at}', bumps => '{n, m}', created => 'at')");
    write_make("a:1", "v=x");
    write_make("a:2", "v=x");
    write_make("b:1", "v=x");
    write_make("b:2", "v=x");
    write_commit("1100");
    assert_rows("SELECT id, n, m, now() - at < '10 min' FROM (TABLE a UNION ALL TABLE b) AS t",
        "(1,2,2,f) (1,2,2,f) (2,0,7,t) (2,0,7,t)");
}

WRITE_TEST(rows_go_in_the_order_of_references_and_keys)
{
    create_function("INSERT INTO seen (what) VALUES (concat(TG_TABLE_NAME, to_json(NEW)->>'id'));"
                    " RETURN coalesce(NEW, OLD);");
    write_open("CREATE TABLE c (id int PRIMARY KEY, p int); CREATE TABLE p (id int PRIMARY KEY, v int);"
               "ALTER TABLE c ADD FOREIGN KEY (p) REFERENCES p; CREATE TABLE seen (n serial, what text);"
               "INSERT INTO p VALUES (1); INSERT INTO c VALUES (1, 1);"

               "CREATE TRIGGER f BEFORE INSERT OR DELETE ON p FOR EACH ROW EXECUTE FUNCTION f();"
               "CREATE TRIGGER f BEFORE INSERT OR DELETE ON c FOR EACH ROW EXECUTE FUNCTION f();"
               "CREATE TRIGGER f BEFORE INSERT ON wb.entry FOR EACH ROW EXECUTE FUNCTION f();"
               "SELECT wb.map('c:<id>', 'c', value => 'p'), wb.map('p:<id>', 'p', value => 'v')");
    write_delete("p:1");
    write_delete("c:1");
    write_make("plain", "1");
    write_make("c:2", "10");
    write_make("p:10", "1");
    write_make("p:9", "1");
    write_make("p:-3", "1");
    write_commit("110111"); /* the DELETE trigger of p may change c:2 */
    assert_text("SELECT string_agg(what, ' ' ORDER BY n) FROM seen", "p-3 p9 p10 c2 entry c p");
}

WRITE_TEST(a_row_that_may_change_later_is_not_exact)
{
    write_open(
        USERS "CREATE TABLE c (id int PRIMARY KEY, u bigint REFERENCES u ON DELETE SET NULL);"
              "CREATE TABLE s (id int PRIMARY KEY, a int UNIQUE, b int REFERENCES s (a) ON UPDATE CASCADE);"
              "INSERT INTO s VALUES (1, 1, NULL), (2, 2, 1);"
              "SELECT wb.map('c:<id>', 'c', value => 'u'), wb.map('s:<id>', 's', fields => '{a,b}')");
    write_make("c:1", "1");
    write_commit("1");
    write_make("c:2", "2");
    write_delete("u:2");
    write_commit("01");
    write_update("s:1", "a=5");
    write_update("s:2", "a=6|~b=1");
    write_commit("00");
    create_function("UPDATE u SET visits = 0; RETURN NULL;");
    write_open("CREATE TRIGGER f AFTER INSERT ON c FOR EACH ROW EXECUTE FUNCTION f()");
    write_update("u:1", "name=A|city=B|visits=1");
    write_make("c:3", "1");
    write_commit("00");
}

/* The plans are made while the tables are empty. The trigger sees what the transaction has read so far. */
WRITE_TEST(rows_are_found_by_their_key_and_triggers_plan_as_always)
{
    create_function("ASSERT NOT EXISTS (SELECT FROM pg_settings WHERE category LIKE 'Query Tuning%'"
                    " AND setting <> reset_val), 'settings'; ASSERT (SELECT"
                    " sum(pg_stat_get_xact_tuples_returned(oid)) < 500 FROM pg_class"
                    " WHERE relnamespace = 'public'::regnamespace), 'scan'; RETURN coalesce(NEW, OLD);");
    write_open(
        "CREATE TABLE a (id text PRIMARY KEY, v int, gone timestamptz) WITH (autovacuum_enabled = off);"
        "CREATE INDEX ON a (v) WHERE gone IS NULL;"
        "CREATE TABLE b (x int, y int, v int, PRIMARY KEY (x, y)) WITH (autovacuum_enabled = off);"
        "CREATE TABLE c (id int PRIMARY KEY) WITH (autovacuum_enabled = off); ANALYZE a, b, c;"

        "CREATE TRIGGER f BEFORE INSERT OR UPDATE OR DELETE ON b EXECUTE FUNCTION f();"
        "CREATE CONSTRAINT TRIGGER f AFTER INSERT OR UPDATE ON wb.entry INITIALLY DEFERRED"
        " FOR EACH ROW EXECUTE FUNCTION f();"
        "SELECT wb.map('a:<id>', 'a', value => 'v', deletes => 'gone'),"
        " wb.map('b:<x>:<y>', 'b', value => 'v'), wb.map('c:<id>', 'c', fields => '{}')");
    for (int i = 0; i < 2; i++) {
        static const char *const prefixes[] = {"a:", "b:1:", "c:"};
        for (int k = 0; k < 3 * 4; k++) {
            char key[32];
            snprintf(key, sizeof key, "%s%d", prefixes[k / 4], 998 + k % 4);
            if (k % 2 == 0) {
                write_make(key, k < 8 ? "1" : "");
            } else {
                write_delete(key);
            }
        }
        write_make("plain", "1");
        write_commit("111111111111");
        execute("INSERT INTO b SELECT 1, generate_series(1, 999) ON CONFLICT DO NOTHING;"
                "INSERT INTO a SELECT generate_series(1, 999) ON CONFLICT DO NOTHING;"
                "INSERT INTO c SELECT generate_series(1, 999) ON CONFLICT DO NOTHING");
    }
}

WRITE_TEST(batches_follow_each_other_and_may_be_empty)
{
    write_open(USERS);
    write_commit("");
    write_isolate("");
    write_finish();
    write_update("u:1", "name=A");
    write_send(false);
    write_update("u:2", "name=B");
    write_send(false);
    write_heartbeat();
    assert_int_equal(probe_next(&writer), PROBE_COMMITTED);
    assert_int_equal(probe_next(&writer), PROBE_COMMITTED);
    assert_int_equal(probe_next(&writer), PROBE_HEARTBEAT);
    assert_rows("SELECT name FROM u", "(A) (B)");
}

WRITE_TEST(a_changed_table_is_noticed_before_any_row_is_written)
{
    write_open(USERS);
    execute("ALTER TABLE u ALTER visits TYPE bigint");
    write_update("u:1", "visits=5000000000");
    write_fail(FLUSH_ERROR_MAPS, "WB004");
    write_commit(NULL);
    execute("ALTER TABLE u ALTER visits SET DEFAULT 6");
    write_heartbeat();
    probe_assert_failed(&writer, FLUSH_ERROR_MAPS, "");
    write_open("SELECT");
    execute("DROP TABLE u");
    write_delete("u:1");
    write_fail(FLUSH_ERROR_MAPS, "42P01");
    write_heartbeat(); /* with a broken mapping */
    assert_int_equal(probe_next(&writer), PROBE_HEARTBEAT);
}

WRITE_TEST(a_locked_table_is_no_fault_of_rows_and_holds_up_no_heartbeat)
{
    write_open_as("postgres", &(struct pg_limits){.lock_timeout_ms = 200}, USERS);
    PGconn *other = PQconnectdb(server.dsn);
    PQclear(PQexec(other, "BEGIN; SELECT FROM u FOR UPDATE"));
    write_update("u:1", "name=A");
    write_send(true);
    probe_assert_failed(&writer, FLUSH_ERROR_TRANSIENT, "lock timeout");
    assert_true(writer.error.in_rows);
    write_open_as(
        "postgres", &(struct pg_limits){.lock_timeout_ms = 200}, "SELECT FROM wb.flush_state FOR UPDATE");
    PQclear(PQexec(other, "LOCK u"));
    write_heartbeat();
    enum probe_event event = probe_next(&writer);
    if (event == PROBE_HEARTBEAT) {
        write_update("u:1", "name=A");
        write_send(false);
        probe_assert_failed(&writer, FLUSH_ERROR_TRANSIENT, "lock timeout");
    }
    PQfinish(other);
    assert_int_equal(event, PROBE_HEARTBEAT);
    assert_false(writer.error.in_rows);
}

/* ---- Isolation ---- */

WRITE_TEST(a_row_that_others_insert_at_that_moment_is_updated)
{
    write_open(USERS);
    PGconn *other = PQconnectdb(server.dsn);
    PQclear(PQexec(other, "BEGIN; INSERT INTO u VALUES (3, 'Theirs', 'Bern')"));
    write_make("u:3", "name=Ours");
    write_make("u:4", "name=Ours");
    write_send(true);
    probe_run_until_blocked(&writer, 1);
    PQclear(PQexec(other, "COMMIT"));
    PQfinish(other);
    assert_int_equal(probe_next(&writer), PROBE_ISOLATED);
    write_finish();
    assert_rows("SELECT name, city FROM u WHERE id = 3", "(Ours,Bern)");
}

WRITE_TEST(isolation_covers_tables_and_entries_in_one_transaction)
{
    create_function("ASSERT NEW.key <> 'bad'; RETURN NEW;");
    write_open(USERS "CREATE TRIGGER f BEFORE INSERT ON wb.entry FOR EACH ROW EXECUTE FUNCTION f();"
                     "INSERT INTO wb.entry (key, value, version) VALUES ('old', '', 1);"
                     "CREATE TABLE c (u bigint REFERENCES u); INSERT INTO c VALUES (2)");
    write_make("u:3", "name=C|visits=abc");
    write_make("u:4", "name=D");
    write_make("u:5", "name=E")->row.key = bytes_from_text("hash");
    write_delete("u:1");
    write_delete("u:2");
    write_make("bad", "1");
    write_make("good", "");
    write_delete("old");
    write_isolate("u:3 22P02,bad P0004,u:2 23503");
    assert_non_null(strstr(writer.faults[0].message, "abc"));
    assert_rows("SELECT id FROM u", "(1) (2)");
    write_finish();
    assert_rows("SELECT id FROM u", "(2) (4)");
    assert_rows("SELECT encode(key, 'escape'), fields->>'name' FROM wb.entry", "(good,) (hash,E)");
}

WRITE_TEST(rows_that_need_each_other_pass_beside_bad_ones)
{
    write_open(
        "CREATE TABLE m (id int PRIMARY KEY, v int UNIQUE DEFERRABLE);"
        "INSERT INTO m SELECT g, g FROM generate_series(1, 9) g; CREATE TABLE a (id int PRIMARY KEY, v int);"
        "CREATE TABLE b (id int PRIMARY KEY, v int REFERENCES a DEFERRABLE);"
        "ALTER TABLE a ADD FOREIGN KEY (v) REFERENCES b DEFERRABLE;"
        "SELECT wb.map('m:<id>', 'm', value => 'v'), wb.map('a:<id>', 'a', value => 'v'),"
        " wb.map('b:<id>', 'b', value => 'v')");
    write_make("a:1", "1");
    write_make("b:1", "1");
    write_commit("11");
    write_update("m:1", "9");
    write_update("m:9", "1");
    write_isolate("");
    write_finish();
    write_update("m:2", "8");
    write_update("m:3", "abc");
    write_update("m:4", "5");
    write_update("m:8", "2");
    write_make("a:2", "2");
    write_make("a:3", "99");
    write_make("b:2", "2");
    write_refuse(NULL);
    assert_int_equal(writer.n_faults, 3);
    assert_text("SELECT string_agg(v::text, '' ORDER BY id) FROM m", "983456721");
    assert_rows("SELECT * FROM a FULL JOIN b USING (id)", "(1,1,1) (2,2,2)");
}

WRITE_TEST(a_broken_trigger_refuses_only_the_rows_of_its_table)
{
    create_function("RAISE 'no' USING ERRCODE = NEW.v;");
    write_open(USERS
        "CREATE TABLE t (id int PRIMARY KEY, v text);"
        "CREATE TRIGGER f BEFORE INSERT ON t FOR EACH ROW WHEN (NEW.id = 1) EXECUTE FUNCTION f();"
        "CREATE CONSTRAINT TRIGGER g AFTER INSERT ON t INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION f();"
        "CREATE TRIGGER f BEFORE UPDATE ON wb.entry FOR EACH ROW EXECUTE FUNCTION f();"
        "SELECT wb.map('t:<id>', 't', value => 'v')");
    static const char *const codes[] = {"42883", "0A000", "55000", "3F000"};
    for (int i = 0; i < 8; i++) {
        const char *key = i < 4 ? "t:1" : "t:2";
        char text[32];
        snprintf(text, sizeof text, "visits=%d", i);
        write_update("u:1", text);
        write_make(key, codes[i % 4]);
        snprintf(text, sizeof text, "%s %s", key, codes[i % 4]);
        write_refuse(text);
        assert_int_equal(number("SELECT visits FROM u WHERE id = 1"), i);
    }
    /* On table entry it halts, as without mappings. */
    write_make("plain", "1");
    write_commit("");
    write_make("plain", "2");
    write_update("u:1", "visits=1");
    write_fail(FLUSH_ERROR_HALT, "42703");
    write_send(true);
    probe_assert_failed(&writer, FLUSH_ERROR_HALT, "");
}

WRITE_TEST(a_raised_error_refuses_its_row_whatever_the_code)
{
    create_function("IF NEW.v = 'real' THEN BEGIN TRUNCATE t; EXCEPTION WHEN OTHERS THEN RAISE; END; END IF;"
                    "RAISE 'no' USING ERRCODE = NEW.v;");
    write_open(USERS
        "CREATE TABLE t (id int PRIMARY KEY, v text);"
        "CREATE TRIGGER f BEFORE INSERT ON t FOR EACH ROW WHEN (NEW.id = 1) EXECUTE FUNCTION f();"
        "CREATE CONSTRAINT TRIGGER g AFTER INSERT ON t INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION f();"
        "SELECT wb.map('t:<id>', 't', value => 'v')");
    static const char *const codes[] = {
        "53400", "40001", "55P03", "57014", "08006", "28000", "XX001", "WB001"};
    for (int i = 0; i < 16; i++) {
        const char *key = i < 8 ? "t:1" : "t:2";
        char text[64];
        snprintf(text, sizeof text, "visits=%d", i);
        write_update("u:1", text);
        write_make(key, codes[i % 8]);
        snprintf(text, sizeof text, "%s P0001", key);
        write_refuse(text);
        snprintf(text, sizeof text, "no (raised as SQLSTATE %s)", codes[i % 8]);
        assert_string_equal(writer.faults[0].message, text);
        assert_int_equal(number("SELECT visits FROM u WHERE id = 1"), i);
    }
    write_make("t:1", "55P03");
    write_contend("t:1 P0001");
    write_finish();
    /* The server's own error stays what it is, even if the trigger passes it on. */
    write_make("t:1", "real");
    write_fail(FLUSH_ERROR_TRANSIENT, "55006");
    write_send(true);
    probe_assert_failed(&writer, FLUSH_ERROR_TRANSIENT, "");
}

WRITE_TEST(many_bad_rows_leave_few_subtransactions)
{
    write_open(
        "CREATE TABLE t (id int PRIMARY KEY, v int, n int); INSERT INTO t SELECT generate_series(1, 300);"
        "SELECT wb.map('t:<id>', 't', value => 'v', bumps => '{n}')");
    for (int i = 1; i <= 300; i++) {
        char key[32];
        snprintf(key, sizeof key, "t:%d", i);
        write_update(key, i % 2 == 0 ? "1" : "abc");
    }
    write_refuse(NULL);
    assert_int_equal(writer.n_faults, 150);
    assert_rows("SELECT count(*), max(n), count(DISTINCT xmin::text) < 60 FROM t WHERE v = 1", "(150,1,t)");
}

WRITE_TEST(a_trigger_that_cannot_reach_another_server_refuses_its_row)
{
    create_function("PERFORM public.dblink_exec('host=/nonexistent password=x', 'SELECT'); RETURN NEW;");
    write_open(USERS "CREATE EXTENSION IF NOT EXISTS dblink; CREATE TABLE t (id int PRIMARY KEY, v text);"
                     "CREATE TRIGGER f BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION f();"
                     "SELECT wb.map('t:<id>', 't', value => 'v')");
    write_update("u:1", "visits=7");
    write_make("t:1", "a");
    write_refuse("t:1 P0001");
    assert_non_null(strstr(writer.faults[0].message, "08001"));
    assert_int_equal(number("SELECT visits FROM u WHERE id = 1"), 7);
}

WRITE_TEST(a_search_gives_up_on_a_slow_table_but_not_on_its_neighbor)
{
    create_function("PERFORM pg_sleep(0.02); IF NEW.v = 0 THEN RAISE 'no'; END IF; RETURN NEW;");
    write_open(USERS "CREATE TABLE t (id int PRIMARY KEY, v int);"
                     "CREATE TRIGGER f BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION f();"
                     "SELECT wb.map('t:<id>', 't', value => 'v')");
    for (int i = 1; i <= 5; i++) {
        char key[32];
        snprintf(key, sizeof key, "t:%d", i);
        write_make(key, i % 2 == 0 ? "1" : "0");
    }
    write_update("u:1", "visits=7");
    write_search_ms = 20;
    write_refuse("t:1 P0001,t:3 P0001,t:4 WB010,t:5 WB010");
    assert_rows("SELECT t.id, visits FROM t, u WHERE u.id = 1", "(2,7)");
}

WRITE_TEST(a_table_that_refuses_every_row_costs_few_statements)
{
    write_open(
        "CREATE SEQUENCE tries; CREATE TABLE t (id int PRIMARY KEY, v int CHECK (nextval('tries') < 0));"
        "SELECT wb.map('t:<id>', 't', value => 'v')");
    for (int i = 1; i <= 300; i++) {
        char key[32];
        snprintf(key, sizeof key, "t:%d", i);
        write_make(key, "1");
    }
    write_update("good", "1");
    write_refuse(NULL);
    assert_int_equal(writer.n_faults, 300);
    assert_rows("SELECT last_value < 64 FROM tries", "(t)");
    assert_rows("SELECT count(*) FROM wb.entry WHERE key = 'good'", "(1)");
}

WRITE_TEST(a_row_that_is_made_anew_is_deleted_after_the_writes_and_then_inserted)
{
    write_open(USERS "CREATE TABLE c (id int PRIMARY KEY, u bigint REFERENCES u ON DELETE CASCADE);"
                     "INSERT INTO c VALUES (1, 1), (2, 1); SELECT wb.map('c:<id>', 'c', fields => '{u}')");
    write_make("u:1", "name=New")->changed_columns |= CHANGED_DELETED;
    write_update("c:2", "u=2");
    write_commit(NULL);
    assert_rows("SELECT name, secret FROM u", "(Bo,s) (New,d)");
    assert_rows("TABLE c", "(2,2)");
}

#define CHILDREN(action)                                                                                     \
    USERS "CREATE TABLE c (id int PRIMARY KEY, u bigint REFERENCES u ON DELETE " action ");"                 \
          "INSERT INTO c VALUES (1, 1), (2, 2); SELECT wb.map('c:<id>', 'c', fields => '{u}')"

static struct flush_table_row *write_remake(const char *key, const char *fields)
{
    struct flush_table_row *row = write_make(key, fields);
    row->changed_columns |= CHANGED_DELETED;
    return row;
}

WRITE_TEST(rounds_let_a_child_move_between_rows_that_are_made_anew)
{
    write_open(CHILDREN("CASCADE"));
    write_remake("u:2", "name=Second")->delete_round = 1;
    write_update("c:2", "u=1")->write_round = 1;
    write_make("c:3", "u=2")->write_round = 2;
    write_remake("u:1", "name=First");
    write_commit(NULL);
    assert_rows("SELECT name, secret FROM u", "(First,d) (Second,d)");
    assert_rows("TABLE c", "(2,1) (3,2)");
}

WRITE_TEST(an_insert_is_not_tried_if_its_delete_is_refused)
{
    write_open(CHILDREN("NO ACTION")); /* the SQLSTATE of RESTRICT depends on the server's version */
    write_remake("u:1", "name=New");
    write_update("u:2", "name=B");
    write_refuse("u:1 23503,u:1 23503");
    assert_rows("SELECT name, secret FROM u", "(Ann,s) (B,s)");
}

WRITE_TEST(a_restricted_delete_passes_once_its_child_has_gone_in_the_same_search)
{
    write_open("CREATE TABLE t (id int PRIMARY KEY, v int, up int REFERENCES t ON DELETE RESTRICT);"
               "INSERT INTO t VALUES (1, 0, NULL), (2, 0, 1), (3, 0, NULL), (4, 0, 5), (5, 0, NULL);"
               "SELECT wb.map('t:<id>', 't', fields => '{v}')");
    write_delete("t:1");
    write_delete("t:2");
    write_update("t:3", "v=many");
    write_delete("t:4");
    write_delete("t:5");
    write_refuse("t:3 22P02");
    assert_rows("SELECT id FROM t", "(3)");
}

WRITE_TEST(a_delete_is_undone_if_its_insert_is_refused)
{
    write_open(USERS);
    write_remake("u:1", "name=New|visits=many");
    write_refuse("u:1 22P02,u:1 22P02");
    assert_rows("SELECT name FROM u", "(Ann) (Bo)");
}

WRITE_TEST(undoing_a_delete_refuses_the_rows_that_needed_it_and_keeps_the_others)
{
    write_open("CREATE TABLE t (id int PRIMARY KEY, v int UNIQUE CHECK (v > 0));"
               "INSERT INTO t VALUES (1, 1), (2, 2), (3, 3); SELECT wb.map('t:<id>', 't', fields => '{v}')");
    write_remake("t:1", "v=0");
    write_remake("t:2", "v=1");
    write_remake("t:3", "v=4");
    write_make("t:5", "v=5");
    write_refuse("t:1 23514,t:2 23505,t:1 23514,t:2 23505");
    assert_rows("TABLE t", "(1,1) (2,2) (3,4) (5,5)");
}

WRITE_TEST(a_child_that_awaits_its_parent_is_refused)
{
    write_open(CHILDREN("CASCADE"));
    write_make("c:3", "u=1")->awaits_parent = true;
    write_make("c:4", "u=2");
    write_refuse("c:3 23503");
    assert_rows("SELECT id FROM c", "(1) (2) (4)");
}

WRITE_TEST(a_row_is_made_anew_after_its_expiry_unless_others_have_prolonged_it)
{
    write_open("CREATE TABLE t (id int PRIMARY KEY, v text, e timestamptz, admin boolean DEFAULT false);"
               "INSERT INTO t VALUES (1, 'a', to_timestamp(4), true), (2, 'a', to_timestamp(6), true);"
               "SELECT wb.map('t:<id>', 't', value => 'v', expires => 'e')");
    for (char key[] = "t:1"; key[2] <= '2'; key[2]++) {
        struct flush_table_row *row = write_make(key, "b");
        row->changed_columns |= CHANGED_EXPIRY | CHANGED_EXPIRED;
        row->expired_by_ms = 5000;
    }
    write_commit("11");
    assert_rows("TABLE t", "(1,b,,f) (2,b,,t)");
}

WRITE_TEST(a_row_that_is_only_marked_as_deleted_is_marked_and_then_revived)
{
    write_open(
        "CREATE TABLE d (id int PRIMARY KEY, v text, gone timestamptz, n int NOT NULL DEFAULT 0);"
        "INSERT INTO d VALUES (1, 'old'); SELECT wb.map('d:<id>', 'd', fields => '{v}', deletes => 'gone',"
        " bumps => '{n}')");
    write_remake("d:1", "v=new");
    write_commit("1");
    assert_rows("TABLE d", "(1,new,,2)");
}

int main(void)
{
    return test_run_all(write_setup, destroy_server);
}
