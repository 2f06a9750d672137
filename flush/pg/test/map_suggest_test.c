/* Test wb.suggest in a real server: what it proposes for each shape of table, and that wb.map accepts every
 * call that it prints. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/test/catalog_probe.h"
#include "flush/pg/test/test_database.h"
#include "proto/test/test.h"

#define SUGGEST(table) "SELECT string_agg(line, E'\\n') FROM wb.suggest(" table ") AS line"
#define NEWEST         "(SELECT max(oid) FROM pg_class WHERE relkind IN ('r', 'p', 'v'))"
#define STAMPS         "created_at timestamp NOT NULL, updated_at timestamp NOT NULL"

/* What follows CREATE TABLE, and a part of the first suggestion. */
static const char *const shapes[][2] = {
    {"t (id int PRIMARY KEY, name text, lock_version int, " STAMPS ")",
        "-- 1. Rows as hashes; a write inserts a missing row\n"
        "--    lock_version: each write, even a count, makes an editor's save fail\n"
        "SELECT wb.map('t:<id>', 'public.t', fields => '{name}', created => 'created_at',"
        " bumps => '{lock_version,updated_at}', deletes => false);\n"
        "-- Try: HSET t:7 name x"},
    {"t (id serial PRIMARY KEY, views int, deleted_at timestamptz, " STAMPS ")",
        "adds => '{views}', deletes => 'deleted_at', creates => false);\n-- Try: WB.ADD t:7 views 1"},
    {"t (id int PRIMARY KEY, message text NOT NULL, times int, last_seen timestamp, \"firstSeen\" date)",
        "adds => '{times}', highest => '{last_seen}', lowest => '{firstSeen}', creates => false"},
    {"t (id serial PRIMARY KEY, url text, usr int REFERENCES users, hits int DEFAULT 1, UNIQUE (url, usr))",
        "'t:<usr>:<url>', 'public.t', adds => '{hits}', from_zero => '{hits}', deletes => false,"
        " discards => '{orphans}');"},
    {"t (k int PRIMARY KEY, tokens numeric DEFAULT 100, width int CHECK (width >= 0), mode int DEFAULT 0)",
        "adds => '{tokens}', from_zero => '{}', deletes => false);"},
    {"t (id text PRIMARY KEY, usr int, day date, total_tokens int, referrer text, UNIQUE (usr, day))",
        "'t:<usr>:<day>', 'public.t', adds => '{total_tokens}', once => '{id,referrer}', deletes => false);"},
    {"page_view (id serial, usr int REFERENCES users, event uuid UNIQUE, at timestamptz)",
        "appends => '{usr,event}', stamps => 'at', discards => '{orphans,duplicates}');\n-- Try: XADD"},
    {"readings (sensor int, at timestamptz, celsius real, PRIMARY KEY (sensor, at))",
        "appends => '{sensor,at,celsius}', discards => '{duplicates}');"},
    {"t (user_id int, post int, liked_at timestamptz NOT NULL, PRIMARY KEY (user_id, post))",
        "'t:<post>', 'public.t', members => 'user_id', created => 'liked_at');\n-- Try: SADD t:7 7"},
    {"t (player text, game int, points int NOT NULL, best_lap int, PRIMARY KEY (player, game))",
        "score => 'points', adds => '{points}', lowest => '{best_lap}');\n-- Try: ZINCRBY t:7 5 x"},
    {"t (item text, user_id int, quantity int, price numeric NOT NULL, PRIMARY KEY (item, user_id))",
        "value => 'quantity', fields => '{price}');\n-- Try: HSET {t:7}:x quantity 7 price 7"},
    {"sessions (id text PRIMARY KEY, data jsonb, expires_at timestamp)",
        "fields => '{data}', expires => 'expires_at', time_zone => 'UTC');"},
    {"t (id int PRIMARY KEY, name text, \"passwordHash\" text NOT NULL, api_token text UNIQUE, salt bytea)",
        "'t:<id>', 'public.t', fields => '{name}', creates => false, deletes => false);"},
    {"t (id int PRIMARY KEY, m money, c \"char\", g int GENERATED ALWAYS AS (id) STORED, gone int, x text);"
     "ALTER TABLE t DROP gone",
        "fields => '{x}', reads => '{g}', deletes => false);"},
    {"t (a numeric UNIQUE, b int UNIQUE, UNIQUE (b) DEFERRABLE, c int, d text, views int);"
     "CREATE UNIQUE INDEX ON t (c) WHERE c > 0; CREATE UNIQUE INDEX ON t (d COLLATE \"POSIX\");"
     "CREATE UNIQUE INDEX ON t (c, lower(d))",
        "appends => '{a,b,c,d,views}'"},
    {"t (id int PRIMARY KEY, views int);" REPEAT(60, "ALTER TABLE t ADD c%s text"), "adds => '{views}'"},
    {"\"Users\" (id int PRIMARY KEY, x text); SELECT wb.map('users:<id>', 'users', '{}')", "'users_:<id>'"},
    {"\"It's <a>\n{b}\" (\"K\n'=\" int PRIMARY KEY, \"a=b\" text, \"*\" int DEFAULT 0, \"hit\ncount\" int"
     " DEFAULT 1, \"\\\"\",\" text NOT NULL, \"NULL\" int, \"a<b\" int UNIQUE)",
        "-- Try: WB.ADD it_s_a_b_:7 \"hit\\ncount\" 1"},
    {"t (a int, \"b<\nDROP\" int, PRIMARY KEY (a, \"b<\nDROP\"))", "members => E'b<\\nDROP'"},
    {"t (usr int, post int, created_ms bigint, PRIMARY KEY (usr, post))", "A set of"},
    {"t (id serial PRIMARY KEY, a int, b int, n int, UNIQUE (a, b));" REPEAT(
         4, "ALTER TABLE t ADD c%s text NOT NULL"),
        "'t:<id>', 'public.t', adds => '{n}', creates => false"},
    {"t (id int PRIMARY KEY, time_read int DEFAULT 0, uses int)", "adds => '{time_read,uses}'"},
    {"members (room int, usr int, n int, PRIMARY KEY (room, usr))", "adds => '{n}', creates => false"},
    {"t (a int, b int, body text NOT NULL, n int, PRIMARY KEY (a, b))", "adds => '{n}', creates => false"},
    {"t (player int PRIMARY KEY, elo int NOT NULL)", "score => 'elo', deletes => false);"},
    {"stat_minutely (probe int, ts int, ping real NOT NULL, up int NOT NULL, PRIMARY KEY (probe, ts))",
        "ping: WB.ADD sets it; name it in adds if it is a counter\n"
        "SELECT wb.map('stat_minutely:<probe>:<ts>', 'public.stat_minutely', fields => '{ping}',"
        " adds => '{up}'"},
    {"history_int (item int, clock int, value int, PRIMARY KEY (item, clock))", "Events"},
    {"t (id serial PRIMARY KEY, boss int, name text, pid int NOT NULL, last_seen date, UNIQUE (boss, name))",
        "'t:<id>'"},
    {"votes (post int, usr int, score int NOT NULL, PRIMARY KEY (post, usr))", "Try: ZADD"},
    {"t (bus int PRIMARY KEY, name text, ts timestamp)", "fields => '{name,ts}'"},
    {"t (host int PRIMARY KEY, disk_space_available real DEFAULT 0)", "fields => '{disk_space_available}'"},
    {"t (id serial PRIMARY KEY, views int, " STAMPS ")", "updated_at: stays as it is"},
    {"counter (id int PRIMARY KEY, timestamp bigint DEFAULT 0, total int)", "--    total: WB.ADD adds to it"},
    {"station_status (id int PRIMARY KEY, num_available int)", "fields => '{num_available}'"},
    {"kv_latest (k int PRIMARY KEY, ts bigint, v text)", "highest => '{ts}', follows => '{v}'"},
    {"t (key text PRIMARY KEY, points int NOT NULL)", "'t:<key>', 'public.t', adds => '{points}'"},

    /* The keys say more than the names of the other columns. */
    {"t (id serial PRIMARY KEY, user_id int NOT NULL UNIQUE, data json)", "'t:<user_id>'"},
    {"site_stats (site int PRIMARY KEY, images int, active_users int)", "adds => '{images}', deletes"},
    {"t (id serial PRIMARY KEY, username text, reply text, authdate timestamptz)", "Events"},
    {"t (node text PRIMARY KEY, load int NOT NULL, last_checkin_time bigint)",
        "fields => '{load}', highest => '{last_checkin_time}', deletes => false);"},
    {"sessions (id text PRIMARY KEY, payload text NOT NULL, last_activity int)",
        "fields => '{payload}', highest => '{last_activity}');"},
    {"t (nic int, date timestamp, rx bigint, UNIQUE (nic, date))", "adds => '{rx}'"},
    {"t (id serial PRIMARY KEY, time timestamp, retries int DEFAULT 0)", "Events"},
    {"t (id serial PRIMARY KEY, name text, battery int, last_seen date, last_job int)",
        "fields => '{battery,last_job}', highest => '{last_seen}', creates => false"},
    {"reactions (user_id int, note int, emoji text NOT NULL, UNIQUE (user_id, note))", "A set of user_id"},
    {"t (src inet, dst inet, day date, bytes int, PRIMARY KEY (src, dst, day))",
        "'t:<src>|<dst>|<day>', 'public.t', adds => '{bytes}'"},

    /* Money and stock are never cut off at 0, created or deleted. */
    {"t (id int PRIMARY KEY, balance int CHECK (balance >= 0))",
        "adds => '{balance}', creates => false, deletes => false);\n-- Try: HGET t:7 balance"},
    {"t (shop int, sku text, on_hand int, PRIMARY KEY (shop, sku))", "on_hand: an increment can overdraw"},
    {"stocks (shop int, sku text, quantity int, PRIMARY KEY (shop, sku))",
        "'public.stocks', adds => '{quantity}', creates => false, deletes => false);"},
    {"t (shop int, sku text, bestand int, PRIMARY KEY (shop, sku))", "Rows as hashes"},

    /* Every row of a rollup or a log is new. */
    {"t (site int, minute timestamptz, region text NOT NULL, hits int, PRIMARY KEY (site, minute))",
        "fields => '{region}', adds => '{hits}', deletes => false);"},
    {"t (id serial PRIMARY KEY, minute bigint UNIQUE, note text, hits int)",
        "'t:<minute>', 'public.t', fields => '{note}', adds => '{hits}', deletes => false);"},
    {"t (id serial PRIMARY KEY, model text NOT NULL, tokens int DEFAULT 0, created_at timestamptz)",
        "appends => '{model,tokens}', stamps => 'created_at');"},
    {"t (id serial PRIMARY KEY, op int, created_ms bigint)", "appends => '{op,created_ms}');"},
    {"t (a int, ts int, x text NOT NULL, n int, PRIMARY KEY (a, ts))", "adds => '{n}', deletes => false);"},
    {"log_entries (id serial PRIMARY KEY, ip_hash text NOT NULL, n int)", "appends => '{ip_hash,n}');"},
    {"events (id serial PRIMARY KEY, title text, views int DEFAULT 0)", "adds => '{views}'"},

    /* Positions are no counts, and counts are no edits. */
    {"t (usr int, room int, read_seq int DEFAULT 0, last_page int DEFAULT 0, PRIMARY KEY (usr, room))",
        "read_seq: a lower value is ignored\n"
        "SELECT wb.map('t:<usr>:<room>', 'public.t', fields => '{last_page}', highest => '{read_seq}',"
        " deletes => false);"},
    {"t (id int PRIMARY KEY, views int, lock_version int)", "adds => '{views}', deletes => false);"},

    /* What belongs to a latest or best value follows it. */
    {"latest_readings (device int PRIMARY KEY, at timestamptz NOT NULL, value real NOT NULL, unit text)",
        "highest => '{at}', follows => '{value,unit}', deletes => false);"},
    {"t (id serial PRIMARY KEY, last_name text, bio text, last_seen timestamptz, last_ip inet)",
        "highest => '{last_seen}', follows => '{last_ip}', creates => false"},
    {"high_scores (game int, player int, score int NOT NULL, replay text, PRIMARY KEY (game, player))",
        "score => 'score', highest => '{score}', follows => '{replay}');\n"
        "-- Try: HSET {high_scores:7}:7 score 7 replay x"},
    {"t (id int PRIMARY KEY, first_seen date, last_seen date, last_ip inet)",
        "lowest => '{first_seen}', deletes => false);"},

    /* What differs from SQL is said. */
    {"t (url text, host text, day date, hits int, PRIMARY KEY (url, host, day))",
        "host must not contain |\n"
        "--    hits: WB.ADD adds to it; a reading or a time belongs in fields\n"
        "SELECT wb.map('t:<day>:<host>|<url>'"},
    {"t (id int PRIMARY KEY, likes int CHECK (likes >= 0))", "CHECK t_likes_check: tested only at the flush"},
    {"t (id int PRIMARY KEY, email text UNIQUE, bio text)", "email: a duplicate is acknowledged"},
    {"t (a int, b int, PRIMARY KEY (a, b)); ALTER TABLE line ADD a int, ADD b int,"
     " ADD FOREIGN KEY (a, b) REFERENCES t ON DELETE CASCADE",
        "DEL deletes all rows of the key\n--    public.line: a delete cascades"},
    {"t (id int PRIMARY KEY, views int); CREATE TRIGGER g BEFORE UPDATE ON t FOR EACH ROW"
     " EXECUTE FUNCTION suppress_redundant_updates_trigger()",
        "trigger g: runs at the flush, as the nodes' role, and once for many writes"},
};

/* SQL, and all that is said of the last table that it creates. */
static const char *const refusals[][2] = {
    {"CREATE VIEW \"v\n\" AS SELECT 1", "-- public.\"v \" is a view: map its table"},
    {"CREATE TABLE p (k int) PARTITION BY LIST (k); CREATE TABLE t PARTITION OF p DEFAULT",
        "-- public.t is a partition: map the partitioned table"},
    {"CREATE TABLE t (x int, password text NOT NULL)",
        "-- public.t has no unique key with a column to write, and no event could fill it: "
        "secrets are left out"},
    {"CREATE TABLE t (x int); SELECT wb.map('t', 't', appends => '{x}')",
        "-- public.t is mapped already: see wb.maps"},
    {"CREATE TABLE log (id serial PRIMARY KEY, token text NOT NULL, n int)",
        "-- public.log seems to be a log, but no event could fill it: secrets are left out"},
    {"CREATE TABLE t (id serial PRIMARY KEY, minute timestamptz, hits int)",
        "-- public.t seems to hold a rollup: give it a unique index on the plain columns that name a row, "
        "and ask again"},
    {"CREATE TABLE payments (id int PRIMARY KEY, total numeric)",
        "-- public.payments seems to hold records of money, which belong in the application's transaction: "
        "leave it to SQL"},
    {"CREATE TABLE jobs (id int PRIMARY KEY, attempts int DEFAULT 0)",
        "-- public.jobs seems to hold work, locks or ids that programs claim in transactions: "
        "leave it to SQL"},
    {"CREATE TABLE ids (kind text PRIMARY KEY, next_value int)",
        "-- public.ids seems to hold work, locks or ids that programs claim in transactions: "
        "leave it to SQL"},
    {"CREATE TABLE user_roles (usr int, role int, PRIMARY KEY (usr, role))",
        "-- public.user_roles seems to hold access rights, which every client of the cache could then "
        "change: leave it to SQL"},
};

/* Each line is empty, a comment, or a call that wb.map accepts and that can fill a new row. */
static void check_lines(char *lines)
{
    for (char *rest, *line = strtok_r(lines, "\n", &rest); line != NULL; line = strtok_r(NULL, "\n", &rest)) {
        if (strncmp(line, "-- ", 3) == 0) {
            continue;
        }
        catalog_run("SAVEPOINT unmapped");
        const char *said = catalog_run(line);
        if (strstr(said, "without a default") != NULL || strstr(said, "say from_zero") != NULL ||
            strstr(said, "say discards") != NULL) {
            fail_msg("%s: %s", line, said);
        }
        catalog_run("ROLLBACK TO unmapped");
    }
}

TEST_WITH(the_likely_call_comes_first_and_each_call_is_accepted, catalog_reset, NULL)
{
    catalog_run("ALTER DEFAULT PRIVILEGES GRANT USAGE ON SEQUENCES TO nodes");
    for (size_t i = 0; i < sizeof shapes / sizeof *shapes; i++) {
        char sql[1024];
        snprintf(sql, sizeof sql, "BEGIN; SET LOCAL TimeZone = 'Asia/Tokyo'; CREATE TABLE %s", shapes[i][0]);
        catalog_run(sql);
        char *lines = strdup(catalog_run(SUGGEST(NEWEST)));
        const char *found = strstr(lines, shapes[i][1]), *second = strstr(lines, "\n\n");
        if (found == NULL || (second != NULL && found > second)) {
            fail_msg("%s: %s", shapes[i][0], lines);
        }
        check_lines(lines);
        free(lines);
        catalog_run("ROLLBACK");
    }
}

TEST_WITH(one_line_says_why_a_table_has_no_suggestion, catalog_reset, NULL)
{
    for (size_t i = 0; i < sizeof refusals / sizeof *refusals; i++) {
        catalog_run("BEGIN");
        catalog_run(refusals[i][0]);
        assert_string_equal(catalog_run(SUGGEST(NEWEST)), refusals[i][1]);
        catalog_run("ROLLBACK");
    }
    assert_string_equal(catalog_run(SUGGEST("'wb.entry'")), "-- wb.entry is not a table of the application");
}

TEST_WITH(it_needs_no_right_on_any_table_no_lock_and_no_write, catalog_reset, NULL)
{
    catalog_run("CREATE TABLE t (id int PRIMARY KEY, likes int DEFAULT 0 CHECK (likes >= 0));"
                "SELECT wb.map('u:<id>', 'users', '{}');"
                "CREATE ROLE guest; GRANT USAGE ON SCHEMA wb, public TO guest");
    catalog_run("BEGIN; LOCK t");
    char *said = query("BEGIN READ ONLY; SET ROLE guest; SET lock_timeout = '1ms';" SUGGEST("'t'"));
    assert_non_null(strstr(said, "adds => '{likes}'"));
    free(said);
    assert_text("SET ROLE guest;" SUGGEST("'users'"), "-- public.users is mapped already: see wb.maps");
}

int main(void)
{
    return test_run_all(catalog_start, catalog_stop);
}
