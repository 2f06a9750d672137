/* Mapped tables beside an application that inserts into them, locks them, and goes back in time with them. */
#include "cluster-tests/harness/tables/app.h"

#include "cluster-tests/harness/postgres/pg_copy.h"
#include "cluster-tests/harness/program.h"

APP_TEST(a_new_row_overwrites_none_that_the_application_has_inserted)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE orders (id serial PRIMARY KEY, buyer text);"
                  "CREATE TABLE notes (id serial PRIMARY KEY, body text);"
                  "CREATE TABLE tags (name text PRIMARY KEY, owner text);"
                  "SELECT wb.map('order:<id>', 'orders', fields => '{buyer}'),"
                  " wb.map('note:<id>', 'notes', value => 'body'),"
                  " wb.map('tag:<name>', 'tags', fields => '{owner}')");
    app_pause_flush(a, true);
    cache(a, "HSET order:1 buyer cache", "1");
    cache(a, "HSET order:2 buyer cache", "1");
    cache(a, "DEL order:2", "1");
    cache(a, "HSET order:3 buyer cache", "1");
    cache(a, "SET note:1 cache", "OK");
    cache(a, "HSETNX tag:a owner cache", "1");
    cache(a, "HSET tag:b owner cache", "1");
    sql(a,
        "INSERT INTO orders (buyer) VALUES ('sql'), ('sql'); INSERT INTO notes (body) VALUES ('sql');"
        "INSERT INTO tags VALUES ('a', 'sql'), ('b', 'sql')",
        "");
    app_pause_flush(a, false);
    quarantined(a, "order:1", "WB007 *others have inserted*");
    quarantined(a, "note:1", "WB007 *");
    quarantined(a, "tag:a", "WB007 *");
    flushed(a, "order:2");
    flushed(a, "order:3");
    flushed(a, "tag:b");
    sql(a, "TABLE orders ORDER BY id", "1|sql 2|sql 3|cache");
    sql(a, "TABLE notes", "1|sql");
    sql(a, "TABLE tags ORDER BY name", "a|sql b|cache");
    program_wbclient_or_fail(
        a->cluster, WORDS("quarantine", "drop", "--all", "--yes"), a->answer, sizeof a->answer);
    cache_soon(a, "HGET order:1 buyer", "sql");
    cache_soon(a, "HGET order:2 buyer", "sql");
}

#define BALANCES "SELECT balance FROM accounts ORDER BY id"

APP_TEST(a_lock_delays_its_row_and_its_transaction_and_nothing_else)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE accounts (id int PRIMARY KEY, balance int NOT NULL DEFAULT 0);"
                  "INSERT INTO accounts SELECT generate_series(1, 5);"
                  "CREATE TABLE cards (id int PRIMARY KEY, account int REFERENCES accounts);"
                  "SELECT wb.map('{b}:a:<id>', 'accounts', fields => '{balance}'),"
                  " wb.map('{b}:c:<id>', 'cards', fields => '{account}')");
    cache(a, "SET {b}:plain old", "OK");
    flushed(a, "{b}:plain");
    PGconn *locker = sql_connect_or_fail(a->cluster->database);
    sql_run_or_fail(
        locker, "BEGIN; SELECT FROM accounts WHERE id = 1 FOR UPDATE; SELECT FROM wb.entry FOR UPDATE");
    app_pause_flush(a, true);
    transaction(a, "{b}", WORDS("HINCRBY {b}:a:1 balance -5", "HINCRBY {b}:a:2 balance 5"), "-5 5");
    transaction(a, "{b}", WORDS("HINCRBY {b}:a:3 balance -1", "HINCRBY {b}:a:4 balance 1"), "-1 1");
    cache(a, "HSET {b}:c:1 account 1", "1"); /* its foreign key needs the locked row */
    cache(a, "HSET {b}:c:2 account 3", "1");
    cache(a, "SET {b}:plain new", "OK");
    app_pause_flush(a, false);
    sql_soon(a, "SELECT id FROM cards", "2");
    sql(a, BALANCES, "0 0 -1 1 0");

    say("a later transaction joins the one that waits");
    transaction(a, "{b}", WORDS("HINCRBY {b}:a:2 balance -2", "HINCRBY {b}:a:5 balance 2"), "3 2");
    program_wbclient_or_fail(
        a->cluster, WORDS("--flushed", "hset", "{b}:c:3", "account", "4"), a->answer, sizeof a->answer);
    sql(a, BALANCES, "0 0 -1 1 0");
    sql(a, "SELECT (SELECT count(*) FROM wb.quarantine), convert_from(value, 'UTF8') FROM wb.entry", "0|old");
    assert_int_not_equal(
        program_wbclient(a->cluster, WORDS("--deadline", "300", "flush"), a->answer, sizeof a->answer), 0);
    sql_run_or_fail(locker, "ROLLBACK");
    all_flushed(a);
    sql(a, BALANCES, "-5 3 -1 1 2");
    sql(a, "SELECT (SELECT count(*) FROM cards), convert_from(value, 'UTF8') FROM wb.entry", "3|new");

    say("a table is locked as for a migration");
    sql_run_or_fail(locker, "BEGIN; LOCK TABLE cards IN SHARE MODE");
    cache(a, "HSET {b}:c:2 account 5", "0");
    program_wbclient_or_fail(
        a->cluster, WORDS("--flushed", "hset", "{b}:a:1", "balance", "7"), a->answer, sizeof a->answer);
    sql(a, "SELECT account FROM cards WHERE id = 2", "3");
    PQfinish(locker);
    sql_soon(a, "SELECT account FROM cards WHERE id = 2", "5");
}

APP_TEST(deletes_that_cascade_keep_their_order_in_an_older_database)
{
    struct app *a = *state;
    app_change(a,
        "CREATE TABLE folders (id int PRIMARY KEY, name text, secret text);"
        "CREATE TABLE docs (id int PRIMARY KEY, folder int REFERENCES folders ON DELETE CASCADE, body text);"
        "INSERT INTO folders SELECT g, 'old', 's' FROM generate_series(1, 9) AS g;"
        "INSERT INTO docs SELECT g, g, 'work' FROM generate_series(1, 9) AS g;"
        "SELECT wb.map('folder:<id>', 'folders', fields => '{name}'),"
        " wb.map('doc:<id>', 'docs', fields => '{folder}')");
    pg_copy_create(a->cluster, "older");
    cache(a, "HSET folder:10 name new", "1");
    all_flushed(a);
    for (int i = 1; i <= 8; i++) {
        cache(a, TEXT("HSET doc:%d folder 10", i), "0");
    }
    all_flushed(a);
    for (int i = 1; i <= 9; i++) {
        cache(a, TEXT("DEL folder:%d", i), "1");
    }
    all_flushed(a);
    cache(a, "HSET folder:9 name anew", "1");
    all_flushed(a);
    cache(a, "HSET doc:20 folder 9", "1");
    cache(a, "DEL doc:8", "1");
    all_flushed(a);

    cluster_pg_stop(a->cluster, true);
    pg_copy_swap(a->cluster, "newer", "older");
    cluster_pg_start(a->cluster);
    app_reconnect(a);
    sql_soon(a, "TABLE folders ORDER BY id", "9|anew|NULL 10|new|NULL");
    sql_soon(a, "SELECT folder, count(*), count(body) FROM docs GROUP BY 1 ORDER BY 1", "9|1|0 10|7|7");
    all_flushed(a);
    sql(a, "SELECT lost FROM wb.freshness", "0");
}

APP_TEST(a_set_without_postgresql_replaces_only_a_row_that_had_expired)
{
    struct app *a = *state;
    app_change(a,
        "CREATE TABLE s (id int PRIMARY KEY, v text, until timestamptz, admin bool DEFAULT false); "
        "CREATE TABLE p (LIKE s INCLUDING ALL); CREATE TABLE c (p int REFERENCES p ON DELETE CASCADE); "
        "SELECT wb.map('s:<id>', 's', value => 'v', expires => 'until'); "
        "SELECT wb.map('p:<id>', 'p', value => 'v', expires => 'until')");
    app_pause_flush(a, true); /* no sweep deletes the expired row first */
    sql(a, "INSERT INTO s VALUES (1, 'old', '2020-01-01', true), (2, 'old', '2100-01-01', true)", "");
    cluster_pg_stop(a->cluster, false);
    cache(a, "SET s:1 new", "OK");
    cache(a, "SET s:2 new", "OK");
    cache(a, "SET p:1 new", "DATABASEDOWN*");
    cluster_pg_start(a->cluster);
    app_reconnect(a);
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "TABLE s ORDER BY id", "1|new|NULL|f 2|new|NULL|t");
}

APP_TEST(an_increment_that_makes_a_row_neither_undeletes_nor_changes_one_with_its_serial_id)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE pages (id serial PRIMARY KEY, title text, n int, gone timestamptz); "
                  "SELECT wb.map('page:<id>', 'pages', '{title}', adds => '{n}', deletes => 'gone')");
    app_pause_flush(a, true);
    for (int i = 1; i <= 3; i++) {
        cache(a, TEXT("HINCRBY page:%d n 5", i), "5");
        cache(a, TEXT("HSET page:%d title cache", i), "1");
    }
    sql(a, "INSERT INTO pages (title, n, gone) VALUES ('hidden', 1, now()), ('live', 2, NULL)", "");
    app_pause_flush(a, false);
    flushed(a, "page:1");
    quarantined(a, "page:2", "WB007 *");
    flushed(a, "page:3");
    sql(a, "SELECT id, title, n, gone IS NULL FROM pages ORDER BY id", "1|hidden|1|f 2|live|2|t 3|cache|5|t");
    sql(a, "SELECT count(*) FROM wb.dropped WHERE reason = 'deleted'", "1");
    program_wbclient_or_fail(
        a->cluster, WORDS("quarantine", "drop", "--all", "--yes"), a->answer, sizeof a->answer);
}

APP_TEST(without_postgresql_no_command_guesses_the_kept_columns_of_an_undeleted_row)
{
    static const char *const refused[] = {"HGET u:1 source", "HMGET u:1 name slug", "HEXISTS u:1 source",
        "HSTRLEN u:1 slug", "HGETALL u:1", "HKEYS u:1", "HVALS u:1", "HLEN u:1", "HSCAN u:1 0",
        "HRANDFIELD u:1", "HSETNX u:1 source mail", "HSET u:1 source mail", "COPY u:1 {u:1}copy REPLACE"};
    struct app *a = *state;
    app_change(a,
        "CREATE TABLE u (id int PRIMARY KEY, name text, source text DEFAULT 'web', slug text, "
        "gone timestamptz); INSERT INTO u VALUES (1, 'Ann', 'ad', 'a'); "
        "SELECT wb.map('u:<id>', 'u', '{name}', once => '{source}', reads => '{slug}', deletes => 'gone')");
    app_pause_flush(a, true);
    cache(a, "SET {u:1}copy old", "OK");
    cache(a, "DEL u:1", "1");
    cluster_pg_stop(a->cluster, false);
    cache(a, "HSET u:1 name Bo", "1");
    for (size_t i = 0; i < sizeof refused / sizeof *refused; i++) {
        cache(a, refused[i], "DATABASEDOWN*");
    }
    cache(a, "HMSET u:1 source mail", "OK");
    cache(a, "HSET u:1 name Cy", "0");
    cache(a, "HGET u:1 name", "Cy");
    cluster_pg_start(a->cluster);
    app_reconnect(a);
    app_pause_flush(a, false);
    cache_soon(a, "HGET u:1 source", "ad");
    all_flushed(a);
    sql(a, "TABLE u", "1|Cy|ad|a|NULL");
}

int main(int argc, char **argv)
{
    struct app app = {0};
    return app_main(&app, argc, argv);
}
