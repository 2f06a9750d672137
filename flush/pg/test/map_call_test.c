/* Test wb.map in a real server: its refusals and warnings, moves, and the triggers that it creates. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/test/catalog_probe.h"
#include "proto/test/test.h"

#define USERS  "'u:<id>', 'users', "
#define ALL    USERS "'{*}'"
#define MAP    "SELECT wb.map(" ALL ");"
#define ALTER  "ALTER TABLE users "
#define PARTS  "CREATE TABLE p (id int PRIMARY KEY) PARTITION BY LIST (id);"
#define ENTRY  "INSERT INTO wb.entry (version, key, value, fields, expires_at) VALUES "
#define CITEXT "CREATE EXTENSION citext;"

static const struct map_call refusals[] = {
    {"", "NULL, 'users', '{}'", "must not be NULL"},
    {"", ALL ", watch => NULL", "must not be NULL"},
    {"", "'u', 'users', '{}'", "1 to 8 placeholders"},
    {"", "repeat('u<id>', 9), 'users', '{}'", "1 to 8 placeholders"},
    {"", "repeat('u', 253) || '<id>', 'users', '{}'", "at most 256 bytes"},
    {"", "'<id>', 'users', '{}'", "begin with a literal"},
    {"", "'u:<id', 'users', '{}'", "must enclose"},
    {"", "'l:<owner><no>', 'line', '{}'", "adjacent"},
    {"", "'u:<id>0', 'users', '{}'", "a digit follows"},
    {"", "'u:<id>:<id>', 'users', '{}'", "\"id\" is named twice"},
    {"", "'u:<id>', 'users'", "name the columns"},
    {"", ALL ", value => 'name'", "name the columns"},
    {"", USERS "'{NULL}'", "not be NULL"},
    {"", USERS "ARRAY[repeat('f', 255) || '=n']", "1 to 256 bytes"},
    {"", USERS "'{n}', reads => '{m=n}'", "column \"n\" is named twice"},
    {"", USERS "'{n}', bumps => '{n}'", "column \"n\" is named twice"},
    {"", USERS "'{id=n}'", "field \"id\" is named twice"},
    {"", USERS "'{Name}'",
        "42703 field \"Name\": public.users has no column \"Name\"; did you mean \"name\""},
    {"", USERS "'{xmin}'", "has no column"},
    {REPEAT(53, ALTER "ADD c%s int"), ALL, "at most 56"},
    {REPEAT(252, ALTER "ADD c%s int"), USERS "reads => '{*}'", "at most 256 fields"},
    {REPEAT(64, "CREATE TABLE t%s (k int PRIMARY KEY); SELECT wb.map('%1$s:<k>', 't%1$s', '{}')"), ALL,
        "at most 64"},
    {REPEAT(1, ALTER "ALTER name SET DEFAULT '%200000s'"), ALL, "400,000 bytes"},
    {"", ALL ", expires => 'n'", "expires needs a timestamptz"},
    {"INSERT INTO users (id, big) VALUES (1, 0), (2, 1800000000)", ALL ", expires => 'big'", "has seconds"},
    {"", ALL ", expires => 'at', deletes => false", "needs writes and deletes"},
    {"", ALL ", deletes => 'n'", "deletes needs a timestamptz"},
    {ALTER "ALTER at SET NOT NULL", ALL ", deletes => 'at'", "is NOT NULL"},
    {"", ALL ", version => 'n'", "needs a bigint"},
    {"", ALL ", bumps => '{name}'", "bumps needs an integer"},
    {"", ALL ", bumps => '{n}', writes => false", "bumps needs writes"},
    {"", ALL ", time_zone => 'Mars'", "time_zone 'Mars' is unknown"},
    {"SET LOCAL TimeZone = 'Asia/Tokyo';" ALTER "ALTER at TYPE timestamp", ALL ", expires => 'at'",
        "say time_zone => 'Asia/Tokyo'"},
    {"", ALL ", time_zone => '+02:00'", "is an offset"},
    {"", ALL ", time_zone => 'UTC+2'", "is an offset"},
    {"", ALL ", created => 'n'", "created needs a timestamptz"},
    {"", ALL ", created => 'at', creates => false", "created needs writes and creates"},
    {"", "'l:<no>', 'line', '{}'", "no unique index on (no)"},
    {"CREATE UNIQUE INDEX ON line (no) WHERE no > 0", "'l:<no>', 'line', '{}'", "no unique index"},
    {"CREATE UNIQUE INDEX ON line (owner) INCLUDE (no)", "'l:<no>', 'line', '{}'", "no unique index"},
    {"CREATE TABLE t (k text NOT NULL); CREATE UNIQUE INDEX ON t (k COLLATE \"POSIX\")", "'t<k>', 't', '{}'",
        "no unique index"},
    {ALTER "ADD UNIQUE (id) DEFERRABLE", ALL, "no unique index"},
    {ALTER "ALTER id TYPE numeric", ALL, "1.0 and 1.00"},
    {ALTER "ALTER id TYPE cidr USING '::'", ALL, "cannot be part of a key"},
    {CITEXT "CREATE TABLE t (k citext NOT NULL); CREATE UNIQUE INDEX ON t (k text_ops)", "'t<k>', 't', '{}'",
        "no unique index of the key compares it"},
    {CITEXT "ALTER TABLE line ALTER no TYPE citext", "'l:<owner>:<no>', 'line', '{}', listed => true",
        "cannot be listed"},
    {"CREATE TABLE t (k inet PRIMARY KEY); SELECT wb.map('t<k>', 't', '{}')", "'t::<id>', 'users', '{}'",
        "could fit both"},
    {"", "'u:<at>.5', 'users', '{}'", "a digit or dot follows"},
    {"CREATE TABLE t (k timestamp PRIMARY KEY); SELECT wb.map('t<k>', 't', '{}')",
        "'t2026-01-01 10:00:<id>', 'users', '{}'", "could fit both"},
    {"REVOKE SELECT ON users FROM nodes; GRANT SELECT (id, n) ON users TO nodes", USERS "'{n, name}'",
        "lacks SELECT (name) on public.users"},
    {"REVOKE UPDATE ON users FROM nodes; GRANT UPDATE (id) ON users TO nodes", USERS "'{n}'", "UPDATE (n)"},
    {"REVOKE INSERT ON users FROM nodes; GRANT INSERT (n) ON users TO nodes", USERS "'{n}'", "INSERT (id)"},
    {ALTER "ADD g int GENERATED ALWAYS AS (n) STORED", USERS "'{g}'", "name it in reads"},
    {ALTER "ADD g int NOT NULL GENERATED ALWAYS AS (n) STORED", "'u<g>', 'users', '{}'", "creates => false"},
    {ALTER "ADD g int GENERATED BY DEFAULT AS IDENTITY", USERS "'{g}'", "name it in reads"},
    {"CREATE DOMAIN d AS money;" ALTER "ADD m d[]", ALL, "leave the column out"},
    {ALTER "ADD l public.line", ALL, "leave the column out"},
    {"CREATE VIEW v AS TABLE users", "'v:<id>', 'v', '{}'", "public.v is a view"},
    {"CREATE FOREIGN DATA WRAPPER w; CREATE SERVER s FOREIGN DATA WRAPPER w;"
     "CREATE FOREIGN TABLE f (id int) SERVER s",
        "'f:<id>', 'f', '{}'", "foreign table"},
    {"", "'u:<id>', 'users_pkey', '{}'", "not a table"},
    {"", "'m:<id>', 'wb.mapping', '{}'", "not a table of the application"},
    {"CREATE TEMP TABLE t (id int)", "'t:<id>', 't', '{}'", "temporary"},
    {ALTER "SET UNLOGGED", ALL, "public.users is UNLOGGED"},
    {PARTS "CREATE UNLOGGED TABLE q PARTITION OF p DEFAULT", "'p<id>', 'p', '{}'", "that is UNLOGGED"},
    {PARTS "CREATE TABLE q PARTITION OF p DEFAULT", "'q<id>', 'q', '{}'", "is a partition"},
    {ALTER "ENABLE ROW LEVEL SECURITY", ALL, "role nodes is subject to it"},
    {ALTER "OWNER TO nodes, ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY", ALL, "BYPASSRLS"},
    {"CREATE RULE r AS ON DELETE TO users DO INSTEAD NOTHING", ALL, "has rules"},
    {"CREATE TABLE heir () INHERITS (users)", ALL, "INHERITS"},
    {"REVOKE UPDATE ON users FROM nodes", ALL, "role nodes lacks UPDATE on public.users"},
    {"REVOKE USAGE ON SCHEMA public FROM nodes", ALL, "lacks USAGE on schema public"},
    {ALTER "ADD s serial", USERS "'{}'", "lacks USAGE on sequence public.users_s_seq"},
    {"CREATE SCHEMA s; CREATE TYPE s.e AS ENUM ();" ALTER "ADD e s.e", ALL, "schema of type s.e"},
    {"SET ROLE nodes", ALL, "only the owner of public.users"},
    {ALTER "OWNER TO app; GRANT USAGE ON SCHEMA wb TO app; SET ROLE app", ALL, "SELECT wb.allow_map('app')"},
    {"SET TRANSACTION ISOLATION LEVEL REPEATABLE READ", ALL, "READ COMMITTED"},
    {MAP, ALL ", listed => true", "say replaces => true"},
    {"ALTER TABLE wb.mapping DISABLE TRIGGER ALL", ALL, "ENABLE ALWAYS TRIGGER wbcache_commit"},
    {MAP, "'v:<id>', 'users', '{}'", "mapped already, as u:<id>"},
    {MAP ALTER "RENAME TO v", "'v:<id>', 'v', '{}'", "triggers of another mapping"},
    {MAP "CREATE TABLE t (k text PRIMARY KEY)", "'u<k>7', 't', '{}'", "could fit both"},
    {ENTRY "(1, 'u:1', '', NULL, NULL), (1, 'u:-2', '', NULL, NULL)", ALL,
        "2 keys of u:<id> are in wb.entry"},
    {"INSERT INTO wb.entry SELECT ('u:' || i)::bytea, '', 1 FROM generate_series(0, 20000) AS i",
        ALL ", moves => true", "more than 20,000 keys"},
    {ENTRY "(1, 'u:1', '', NULL, NULL)", ALL ", moves => true", "it is a string"},
    {ENTRY "(1, 'u:1', NULL, '{\"x\":1}', NULL)", ALL ", moves => true", "\"x\" is not in fields"},
    {ENTRY "(1, 'u:1', NULL, '{\"id\":2}', NULL)", ALL ", moves => true", "differs from the key"},
    {ENTRY "(1, 'u:1', NULL, '{\"n\":1}', '2999-1-1')", ALL ", moves => true", "it expires"},
    {ENTRY "(1, 'u:1', NULL, '{\"n\":1}', NULL)", ALL ", moves => true, creates => false", "has no row"},
    {ENTRY "(1, 'u:1', 'long', NULL, NULL);" ALTER "ADD c varchar(3)", USERS "value => 'c', moves => true",
        "22001 key u:1 cannot be moved"},
};

#define LOCAL       "SET LOCAL TimeZone = 'Europe/London';" ALTER "ALTER at TYPE timestamp"
#define FOREIGN_KEY "ALTER TABLE line ADD FOREIGN KEY (owner) REFERENCES users"

static const struct map_call warnings[] = {
    {MAP FOREIGN_KEY, "'l:<owner>:<no>', 'line', '{}'", "different slots; use {u:<owner>}:line:<no>"},
    {"SELECT wb.map('l:<owner>:<no>', 'line', '{}');" FOREIGN_KEY, ALL, "different slots"},
    {ALTER "ADD boss bigint REFERENCES users", ALL, "waits in quarantine"},
    {FOREIGN_KEY " ON DELETE CASCADE", ALL, "by ON DELETE CASCADE, of public.line"},
    {ALTER "ADD UNIQUE (name)", ALL, "users_name_key is not DEFERRABLE"},
    {ALTER "ALTER id ADD GENERATED ALWAYS AS IDENTITY", ALL, "do not advance users_id_seq"},
    {"CREATE TABLE t (id serial PRIMARY KEY)", "'t<id>', 't', '{}'", "do not advance t_id_seq"},
    {ALTER "ADD lock_version int", USERS "'{n}'", "name it in bumps if each write should make"},
    {ALTER "ADD lock_version int", USERS "'{name}', adds => '{n}'", "each write, even a count, should"},
    {ALTER "ALTER name SET NOT NULL", USERS "'{n}'", "new keys stay in quarantine"},
    {"", ALL ", expires => 'at'", "no index on (at)"},
    {MAP LOCAL, ALL ", deletes => 'at', replaces => true", "users (at) has no time zone"},
    {MAP LOCAL, ALL ", bumps => '{at}', replaces => true", "time_zone => 'Europe/London'"},
    {MAP LOCAL ", ALTER at SET DEFAULT now()", USERS "'{n}', replaces => true",
        "users (at) has no time zone"},
    {MAP LOCAL ", ADD day date DEFAULT CURRENT_DATE", ALL ", replaces => true", "(day) has no time zone"},
};

static const struct map_call accepted[] = {
    {LOCAL, ALL, "shows"},
    {LOCAL, ALL ", bumps => '{at}', time_zone => 'UTC'", "shows"},
    {LOCAL "; SET LOCAL TimeZone = UTC; CREATE INDEX ON users (at)", ALL ", expires => 'at'", "shows"},
    {MAP FOREIGN_KEY, "'{u:<owner>}:line:<no>', 'line', '{}'", "DEL deletes the row"},
    {MAP, "'u:<no>:<owner>', 'line', '{}'", "(no, owner)"},
    {MAP ALTER "RENAME id TO k", "'u:<k>', 'users', '{}', replaces => true", "(k)"},
    {MAP "DROP TABLE users; CREATE TABLE users (id uuid PRIMARY KEY)", ALL ", replaces => true", "(id)"},
    {FOREIGN_KEY " ON DELETE CASCADE", ALL ", deletes => 'at'", "(id, name, n, big); DEL marks"},
    {ALTER "ADD UNIQUE (name) DEFERRABLE", ALL ", deletes => false", "DEL is refused"},
    {ALTER "ADD lock_version int", USERS "reads => '{lock_version}', bumps => '{lock_version}'", "(id, lock"},
    {ALTER "ADD lock_version int, ADD updated_at date", USERS "adds => '{n}', highest => '{at}'", "shows"},
    {ALTER "ADD g int GENERATED ALWAYS AS (n) STORED", USERS "'{x=n, *}'", "(id, x, name, big, at, g)"},
    {REPEAT(52, ALTER "ADD c%s int"), ALL, "c52)"},
    {"REVOKE INSERT, UPDATE, DELETE ON users FROM nodes", ALL ", writes => false", "read only"},
    {ALTER "OWNER TO nodes, ENABLE ROW LEVEL SECURITY; SET ROLE nodes", ALL, "shows"},
    {ALTER "OWNER TO app; GRANT nodes TO app; SET ROLE app", ALL, "shows"},
};

static const struct map_call refusals_with_icu[] = {
    {"CREATE COLLATION c (provider = icu, locale = 'und', deterministic = false);" ALTER
     "ALTER id TYPE text COLLATE c",
        ALL, "nondeterministic"}};

TEST_WITH(what_cannot_work_is_refused, catalog_reset, NULL)
{
    catalog_check_calls(refusals, sizeof refusals / sizeof refusals[0], "ERROR");
    if (number("SELECT count(*) FROM pg_collation WHERE collprovider = 'i'") > 0) { /* a build with ICU */
        catalog_check_calls(refusals_with_icu, 1, "ERROR");
    }
    catalog_expect("SELECT wb.unmap('x')", "no mapping has the pattern 'x'");
    catalog_expect("SELECT wb.forget('x')", "no mapping has the pattern 'x'");
}

TEST_WITH(only_what_may_surprise_gets_a_warning, catalog_reset, NULL)
{
    catalog_check_calls(warnings, sizeof warnings / sizeof warnings[0], "WARNING");
    catalog_check_calls(accepted, sizeof accepted / sizeof accepted[0], NULL);
}

TEST_WITH(entries_move_into_their_rows, catalog_reset, NULL)
{
    catalog_run(ALTER
        "ADD b bytea; INSERT INTO users VALUES (1, 'stays', 5);"
        "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM FROM line; RETURN NEW; END';"
        "CREATE TRIGGER f BEFORE INSERT ON users FOR EACH ROW EXECUTE FUNCTION f(); SET TimeZone = UTC;" ENTRY
        "(7, 'u:1', NULL, '{\"b\":\"\\\\xff00\"}', NULL),"
        "(8, 'u:2', NULL, '{\"name\":\"\\\\x5c7827\",\"b\":\"a\"}', '2999-1-1'),"
        "(9, 'u:3', 'expired', NULL, '2000-1-1'), (9, 'u:04', 'ordinary', NULL, NULL)");
    catalog_expect("SELECT wb.map(" ALL ", expires => 'at', version => 'big', bumps => '{n}', moves => true)",
        "2 keys moved");
    catalog_expect("SELECT string_agg(concat_ws(' ', id, name, n, big, at, b), '|' ORDER BY id) FROM users",
        "1 stays 6 7 \\xff00|2 \\x' 8 2999-01-01 00:00:00+00 \\x61");
    assert_text("SELECT encode(string_agg(key, ' '), 'escape') FROM wb.entry", "u:04");
}

TEST_WITH(an_expiry_moves_into_milliseconds, catalog_reset, NULL)
{
    catalog_run(ENTRY "(1, 'u:1', '', NULL, '2999-01-01 00:00:00.001Z'), (1, 'u:2', '', NULL, 'infinity');"
                      "SELECT wb.map(" USERS "value => 'name', expires => 'big', moves => true)");
    assert_text("SELECT array_agg(big ORDER BY id) FROM users", "{32472144000001,253402300799000}");
    assert_int_equal(catalog_acquire()->all[0].def->level, 5);
}

TEST_WITH(a_moved_entry_fills_created_and_counters_only_in_a_new_row, catalog_reset, NULL)
{
    catalog_run(
        ALTER "ALTER n SET NOT NULL; INSERT INTO users (id, n) VALUES (1, 5);" ENTRY
              "(1, 'u:1', '', NULL, NULL), (1, 'u:2', '', NULL, NULL);"
              "SELECT wb.map(" USERS "value => 'name', bumps => '{n}', created => 'at', moves => true)");
    assert_text("SELECT string_agg((n, at IS NULL)::text, ' ' ORDER BY id) FROM users", "(6,t) (0,f)");
    const Wbmap__Map *def = catalog_acquire()->all[0].def;
    assert_int_equal(def->level, 5);
    assert_non_null(strstr(def->sql_call, "bumps => '{n}', created => 'at'"));
}

TEST_WITH(the_zone_is_the_given_one_or_the_former_one_or_the_callers, catalog_reset, NULL)
{
    /* Debian 13 has the zone CET only with the package tzdata-legacy. */
    catalog_run("SELECT set_config('TimeZone', min(name), false) FROM pg_timezone_names"
                " WHERE name IN ('CET', 'Europe/Brussels')");
    catalog_expect(ALTER "ADD seen timestamp; SELECT wb.map(" ALL ", bumps => '{seen}')",
        "takes this session's, Europe/Brussels");
    catalog_run("SET TimeZone = 'Asia/Tokyo'; SELECT wb.map(" ALL ", replaces => true)");
    const Wbmap__Map *def = catalog_acquire()->all[0].def;
    assert_string_equal(def->time_zone, "Europe/Brussels");
    assert_int_equal(def->level, 5);
    assert_non_null(strstr(def->sql_call, "time_zone => 'Europe/Brussels'"));
    catalog_expect(
        "SELECT wb.map(" ALL ", time_zone => 'Etc/UTC', replaces => true); SHOW TimeZone", "Tokyo");
    def = catalog_acquire()->all[0].def;
    assert_true(def->time_zone == NULL && !def->has_level);
    assert_non_null(strstr(def->sql_call, "time_zone => 'UTC'"));
}

TEST_WITH(moved_dates_and_intervals_mean_what_they_mean_to_the_caller, catalog_reset, NULL)
{
    catalog_run(ALTER "ADD day date, ADD span interval;" ENTRY
                      "(1, 'u:1', NULL, '{\"day\":\"03.04.2027\", \"span\":\"-1 2:00\"}', NULL);"
                      "SET LOCAL DateStyle = DMY; SET LOCAL IntervalStyle = sql_standard;"
                      "SELECT wb.map(" USERS "'{day, span}', moves => true)");
    assert_text("SELECT (day = '2027-04-03', span = '-26 hours') FROM users WHERE id = 1", "(t,t)");
}

TEST_WITH(entries_move_in_the_zone_of_the_mapping, catalog_reset, NULL)
{
    catalog_run(ALTER "ADD ends timestamp, ADD made timestamp DEFAULT now();" ENTRY
                      "(1, 'u:1', NULL, '{\"at\": \"2026-01-01 08:00\", \"n\": 1}', '2999-01-01Z');"
                      "SELECT wb.map(" ALL ", expires => 'ends', time_zone => 'Asia/Tokyo', moves => true)");
    assert_text(
        "SELECT concat_ws('|', at, n, ends, round(extract(epoch FROM made - now()) / 3600)) FROM users",
        "2026-01-01 08:00:00+00|1|2999-01-01 09:00:00|9");
}

static void reports(const char *sql, const char *keys)
{
    catalog_run(sql);
    assert_string_equal(catalog_reported(), keys);
}

TEST_WITH(changes_of_mapped_columns_are_reported_whatever_is_altered, catalog_reset, NULL)
{
    reports(ALTER "OWNER TO app, ADD j json; SELECT wb.map(" USERS "'{n, j}', deletes => 'at')", "* ");
    reports("SELECT wb.forget('u:<id>')", "* ");
    reports("SET ROLE app; INSERT INTO users VALUES (1), (2)", "u:1 u:2 ");
    reports("DELETE FROM users WHERE id = 2", "u:2 ");
    reports("UPDATE users SET j = '{}'", "u:1 ");
    reports("UPDATE users SET name = 'x', j = '{}'", "");
    reports("UPDATE users SET at = now()", "u:1 ");
    reports("UPDATE users SET id = 3", "u:1 u:3 ");
    reports(ALTER "ALTER n TYPE text; UPDATE users SET n = 'a'", "u:3 ");
    reports(ALTER "RENAME n TO m; UPDATE users SET m = 'b'", "u:3 ");
    reports(ALTER "DROP j; UPDATE users SET m = 'c'", "u:3 ");
    reports(ALTER "RENAME id TO k; UPDATE users SET m = 'd'", "* ");
    reports("TRUNCATE users", "* ");
    reports("RESET ROLE; SELECT wb.unmap('u:<id>')", "* * "); /* a notification, and a record */
    reports("INSERT INTO users VALUES (1)", "");
}

TEST_WITH(a_session_that_is_older_than_a_widened_key_reports_only_its_rows, catalog_reset, NULL)
{
    reports("SELECT wb.map('l:<owner>:<no>', 'line', '{}')", "* ");
    reports("INSERT INTO line VALUES (1, 1); UPDATE line SET no = 2", "l:1:1 l:1:2 ");
    execute("ALTER TABLE line ALTER no TYPE bigint");
    reports("INSERT INTO line VALUES (2, 5000000000)", "l:2:5000000000 ");
    reports("UPDATE line SET no = 3 WHERE owner = 1", "l:1:2 l:1:3 ");
    reports("DELETE FROM line WHERE owner = 1", "l:1:3 ");
    reports("TRUNCATE line", "* ");
}

TEST_WITH(partitions_report_under_any_settings, catalog_reset, NULL)
{
    reports("CREATE TABLE p (loop date, t text, PRIMARY KEY (loop, t)) PARTITION BY LIST (t);"
            "CREATE TABLE a PARTITION OF p FOR VALUES IN ('a'); ALTER TABLE p OWNER TO app;"
            "SELECT wb.map('p:<loop>:<t>', 'p', '{}')",
        "* ");
    reports("SET session_replication_role = replica; SET ROLE app; SET DateStyle = German;"
            "CREATE TABLE b (t text NOT NULL, loop date NOT NULL); ALTER TABLE p ATTACH PARTITION b DEFAULT;"
            "INSERT INTO p VALUES ('2026-05-01', 'a')",
        "p:2026-05-01:a ");
    reports("UPDATE p SET t = 'b'", "p:2026-05-01:a p:2026-05-01:b ");
    reports("INSERT INTO b VALUES (repeat('x', 5000), 'infinity')", "");
}

TEST_WITH(the_flush_reports_only_what_it_sets_off, catalog_reset, NULL)
{
    reports(FOREIGN_KEY " ON DELETE CASCADE;" MAP "SELECT wb.map('l:<owner>:<no>', 'line', '{}')", "* ");
    reports("SET wbcache.flushing = on; INSERT INTO users VALUES (1); INSERT INTO line VALUES (1, 2)", "");
    reports("DELETE FROM users", "l:1:2 ");
}

TEST_WITH(the_view_says_whether_a_table_is_watched, catalog_reset, NULL)
{
    catalog_expect(MAP "SELECT watch FROM wb.maps", "UNWATCHED");
    catalog_expect("SET application_name = 'wbcache node=1 watch'; SELECT watch FROM wb.maps", "watched");
    catalog_expect(ALTER "DISABLE TRIGGER wbcache_truncated; SELECT watch FROM wb.maps", "UNWATCHED");
    catalog_expect("SELECT message FROM wb.check_maps()", "a trigger is missing or disabled");
    catalog_expect(ALTER "ENABLE TRIGGER ALL; SELECT message FROM wb.check_maps()", "without ALWAYS");
}

TEST_WITH(a_mapping_without_watch_leaves_the_table_alone, catalog_reset, NULL)
{
    catalog_run(MAP "SELECT wb.map(" ALL ", watch => false, replaces => true)");
    assert_text("SELECT count(*) FROM pg_trigger WHERE tgrelid = 'users'::regclass", "0");
    assert_text("SELECT wb.map_triggers_state(m) FROM wb.mapping AS m", "0");
    catalog_expect("SELECT watch FROM wb.maps", "UNWATCHED");
    catalog_expect("SELECT call FROM wb.maps", "watch => false");
    catalog_expect("SELECT message FROM wb.check_maps()", "watch => false");
    assert_non_null(strstr(catalog_acquire()->all[0].def->sql_call, "watch => false"));
}

TEST_WITH(a_virtual_column_follows_its_sources, catalog_reset, NULL)
{
    if (PQserverVersion(catalog_session) < 180000) {
        print_message("not applicable: virtual columns came with PostgreSQL 18\n");
        return;
    }
    catalog_run(ALTER "ADD v int; INSERT INTO users VALUES (1); SELECT wb.map(" USERS "reads => '{v}')");
    catalog_run(ALTER "DROP v, ADD v int GENERATED ALWAYS AS (n * 2) VIRTUAL");
    catalog_expect("SELECT message FROM wb.check_maps()", "virtual column");
    reports("SELECT wb.map(" USERS "reads => '{v}', replaces => true)", "* * ");
    reports("UPDATE users SET n = 1", "u:1 ");
    reports("UPDATE users SET n = 1", "");
    catalog_expect("SET application_name = 'wbcache node=1 watch'; SELECT watch FROM wb.maps", "watched");
}

TEST_WITH(keys_of_chars_enums_and_timestamps_move_and_are_reported, catalog_reset, NULL)
{
    catalog_run(
        "CREATE TYPE kind AS ENUM ('view', 'click');"
        "CREATE TABLE k (c char(3), e kind, z timestamptz(1), s timestamp, v text, PRIMARY KEY (c, e, z, s));"
        "SET TimeZone = 'Asia/Tokyo'; SET DateStyle = German;"
        "INSERT INTO wb.entry SELECT format('k:%s:%s:2026-05-01 08:00:00%s+00:2026-05-01 10:00:00', c, e, f)"
        "::bytea, 'v', 1 FROM unnest('{a, \"a \", abcd}'::text[]) AS c, unnest('{view, no}'::text[]) AS e,"
        " unnest('{.5, .50, .55}'::text[]) AS f");
    catalog_expect("SELECT wb.map('k:<c>:<e>:<z>:<s>', 'k', value => 'v', moves => true)", "; 1 keys moved");
    catalog_reported();
    reports("UPDATE k SET v = 'w'", "k:a:view:2026-05-01 08:00:00.5+00:2026-05-01 10:00:00 ");
    assert_text("SELECT readable_from FROM wb.meta", "7");
    const Wbmap__Map *def = catalog_acquire()->all[0].def;
    assert_null(def->broken);
    assert_int_equal(def->level, 5);
    assert_int_equal(def->fields[1]->n_labels, 2);
    catalog_expect("ALTER TABLE k ALTER c TYPE char(2); SELECT broken FROM wb.maps", "from character(3)");
}

TEST_WITH(keys_of_bytes_addresses_and_citexts_move_and_are_reported, catalog_reset, NULL)
{
    catalog_run(
        CITEXT "CREATE TYPE kind AS ENUM ('view'); CREATE DOMAIN a_kind AS kind;"
               "CREATE TABLE k (b bytea, i inet, e a_kind, c citext, v text, PRIMARY KEY (b, i, e, c));"
               "INSERT INTO k VALUES ('\\x0aff', 'f::1', 'view', 'Ann', 'old');"
               "INSERT INTO wb.entry SELECT format('k:%s:%s:view:%s', b, i, c)::bytea, 'v', 1"
               " FROM unnest('{0aff, 0AFF, aff}'::text[]) AS b, unnest('{ann, Ann}'::text[]) AS c,"
               " unnest('{f::1, f::01, 10.0.0.1/8, 10.0.0.1/32, x}'::text[]) AS i");
    catalog_expect("SELECT wb.map('k:<b>:<i>:<e>:<c>', 'k', value => 'v', moves => true)", "; 2 keys moved");
    catalog_reported();
    assert_text("SELECT string_agg(k::text, ' ' ORDER BY i) FROM k",
        "(\"\\\\x0aff\",10.0.0.1/8,view,ann,v) (\"\\\\x0aff\",f::1,view,Ann,v)");
    reports("SET bytea_output = escape; UPDATE k SET v = 'w' WHERE i = 'f::1'", "k:0aff:f::1:view:ann ");
    assert_int_equal(catalog_acquire()->all[0].def->level, 5);
}

TEST_WITH(rights_on_columns_need_newer_nodes, catalog_reset, NULL)
{
    catalog_run("UPDATE wb.meta SET readable_from = 6;" MAP);
    assert_text("SELECT readable_from FROM wb.meta", "6");
    assert_false(catalog_acquire()->all[0].def->has_level);
    catalog_run("REVOKE ALL ON users FROM nodes; GRANT SELECT (id, n), UPDATE (n) ON users TO nodes;"
                "SELECT wb.map(" USERS "'{n}', creates => false, deletes => false, replaces => true)");
    assert_text("SELECT readable_from FROM wb.meta", "7");
    assert_int_equal(catalog_acquire()->all[0].def->level, 5);
}

TEST_WITH(a_key_may_be_widened_but_not_narrowed, catalog_reset, NULL)
{
    catalog_run(ALTER "ALTER id TYPE int;" MAP ALTER "ALTER id TYPE bigint");
    const Wbmap__Map *def = catalog_acquire()->all[0].def;
    assert_null(def->broken);
    assert_int_equal(def->fields[0]->key_type, WBMAP__FIELD__KEY_TYPE__INT8);
    catalog_expect("SELECT message FROM wb.check_maps()", "was widened");
    catalog_expect(ALTER "ALTER id TYPE smallint; SELECT broken FROM wb.maps", "has changed from integer");
    catalog_run(ALTER "ALTER id TYPE varchar(9); SELECT wb.map(" ALL ", replaces => true)");
    catalog_run(ALTER "ALTER id TYPE text");
    assert_null(catalog_acquire()->all[0].def->broken);
}

TEST_WITH(a_key_without_expiry_moves_into_a_not_null_column, catalog_reset, NULL)
{
    catalog_run(
        ALTER "ALTER at SET NOT NULL; CREATE TABLE ms (k int PRIMARY KEY, v text, e bigint NOT NULL);" ENTRY
              "(1, 'u:1', NULL, '{\"n\": 1}', NULL), (1, 'ms:1', 'x', NULL, NULL);"
              "SELECT wb.map(" USERS "'{n}', expires => 'at', moves => true),"
              " wb.map('ms:<k>', 'ms', value => 'v', expires => 'e', moves => true)");
    assert_text("SELECT concat_ws('|', at, e) FROM users, ms", "infinity|253402300799000");
}

TEST_WITH(a_broken_mapping_covers_the_same_keys, catalog_reset, NULL)
{
    catalog_run(ALTER "ALTER id TYPE int;" MAP ALTER "ALTER id TYPE bigint;"
                      "CREATE TYPE mood AS ENUM ('a', 'b'); CREATE TABLE e (m mood PRIMARY KEY, v text);"
                      "CREATE TABLE c (k char(4) PRIMARY KEY, v text);"
                      "SELECT wb.map('e:<m>', 'e', value => 'v'), wb.map('c:<k>', 'c', value => 'v');"
                      "DROP TABLE e, c;" ALTER "RENAME id TO other");
    const struct maps *maps = catalog_acquire();
    const char *const mapped[] = {"u:5000000000", "e:b", "c:abcd"}, *const ordinary[] = {
                                                                        "e:b:1", "c:ab:cart"};
    for (size_t i = 0; i < sizeof mapped / sizeof mapped[0]; i++) {
        const struct map *map = maps_find(maps, bytes_from_text(mapped[i]));
        assert_true(map != NULL && map->def->broken != NULL);
    }
    for (size_t i = 0; i < sizeof ordinary / sizeof ordinary[0]; i++) {
        assert_null(maps_find(maps, bytes_from_text(ordinary[i])));
    }
}

int main(void)
{
    return test_run_all(catalog_start, catalog_stop);
}
