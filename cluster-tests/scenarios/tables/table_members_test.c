/* Sets, sorted sets and hashes whose members are rows: what reaches the table, what other writers change, and
 * what the operator's tools say. */
#include "cluster-tests/harness/tables/app.h"

#include <fnmatch.h>
#include <stdio.h>

#include "cluster-tests/harness/clients/redis_bulk.h"
#include "cluster-tests/harness/program.h"

#define SCORES(type)                                                                                         \
    "CREATE TABLE scores (game int, player text, points " type " NOT NULL DEFAULT 100"                       \
    " CONSTRAINT fair CHECK (points < 1000000), PRIMARY KEY (game, player));"                                \
    "INSERT INTO scores VALUES (7, 'ann', 10), (7, 'bo', 20), (8, 'ann', 1);"
#define MAP_BOARD(more)                                                                                      \
    "SELECT wb.map('board:<game>', 'scores', members => 'player', score => 'points'" more ");"
#define ADDS    ", adds => '{points}'"
#define CROWD   "INSERT INTO scores SELECT 9, 'p' || n, n FROM generate_series(0, 11999) AS n;"
#define BOARD_7 "ZRANGE board:7 0 -1 WITHSCORES"
#define ROWS_7  "SELECT player, points FROM scores WHERE game = 7 ORDER BY 1"

/* Run @statement without a notification. A cache that shows its effect has loaded the rows again. */
#define UNNOTICED(statement) "BEGIN; SET LOCAL wbcache.flushing = on; " statement "; COMMIT"

static void expect_client(struct app *a, const char *const *words, int status, const char *pattern)
{
    char output[4096];
    int found = program_wbclient(a->cluster, words, output, sizeof output);
    say("%s", output);
    if (found != status || fnmatch(pattern, output, FNM_NOESCAPE) != 0) {
        fail_msg("expected %d and \"%s\", found %d", status, pattern, found);
    }
}

APP_TEST(commands_insert_update_and_delete_rows)
{
    struct app *a = *state;
    sql(a, SCORES("bigint") MAP_BOARD(""), "board:<game> is a sorted set *");
    app_change(a,
        "CREATE TABLE likes (post int, user_id bigint, at timestamptz NOT NULL, PRIMARY KEY (post, user_id));"
        "CREATE TABLE items (sku text PRIMARY KEY, quantity int); INSERT INTO items VALUES ('none', NULL);"
        "SELECT wb.map('likes:{<post>}', 'likes', members => 'user_id', created => 'at'),"
        " wb.map('stock', 'items', members => 'sku', value => 'quantity')");
    cache(a, "ZINCRBY board:7 15 ann", "25");
    cache(a, "ZADD board:7 5 cy", "1");
    cache(a, "ZREM board:7 bo", "1");
    cache(a, "SADD likes:{42} 9 10 11", "3");
    cache(a, "SREM likes:{42} 10", "1");
    cache(a, "SADD likes:{42} 007", "ERR*");
    cache(a, "HGETALL stock", "");
    cache(a, "HSET stock A-113 3 B 4 none 5", "3");
    cache(a, "HDEL stock B", "1");
    all_flushed(a);
    sql(a, ROWS_7, "ann|25 cy|5");
    sql(a, "SELECT post, user_id FROM likes ORDER BY 2", "42|9 42|11");
    sql(a, "SELECT * FROM items ORDER BY 2", "A-113|3 none|5");
    cache(a, "DEL board:7", "1");
    cache(a, "DEL likes:{42}", "1");
    cache(a, "DEL stock", "1");
    all_flushed(a);
    sql(a, "SELECT game FROM scores UNION ALL SELECT post FROM likes UNION ALL SELECT quantity FROM items",
        "8");
    sql(a, "SELECT count(*) FROM wb.entry", "0");
}

APP_TEST(only_changed_members_are_written_and_only_changed_rows_are_read)
{
    struct app *a = *state;
    app_map_users(a);
    app_change(a, SCORES("bigint") CROWD MAP_BOARD("") "SELECT wb.watch(true)");
    cache(a, "ZCARD board:9", "12000");
    redis_bulk(a->cluster, "ZINCRBY board:9 20000 p#", 0, 1000);
    all_flushed(a);
    sql_soon(a, "SELECT n_tup_upd, n_tup_del FROM pg_stat_user_tables WHERE relname = 'scores'", "1000|0");
    sql(a, "SELECT count(*) FROM scores WHERE points >= 20000", "1000");

    sql(a, UNNOTICED("UPDATE scores SET points = -1 WHERE player = 'p11999'"), "");
    sql(a, "UPDATE scores SET points = 30000 WHERE player = 'p5000'", "");
    cache_soon(a, "ZREVRANK board:9 p5000", "0");
    sql(a, "UPDATE scores SET points = points + 40000 WHERE points BETWEEN 6000 AND 7999", "");
    cache_soon(a, "ZCOUNT board:9 40000 +inf", "2000");
    cache(a, "ZSCORE board:9 p11999", "11999");

    say("a TRUNCATE of another table leaves the board in memory");
    sql(a, "INSERT INTO wb.entry VALUES ('{board:9}other', 'there', 1)", "");
    cache_soon(a, "GET {board:9}other", "there");
    sql(a, "TRUNCATE wb.entry", "");
    cache_soon(a, "GET {board:9}other", "nil");
    app_change(a, "TRUNCATE users");
    cache(a, "ZSCORE board:9 p11999", "11999");
}

APP_TEST(a_refused_member_delays_no_other_and_can_be_mended)
{
    struct app *a = *state;
    app_change(a, SCORES("bigint") MAP_BOARD(""));
    app_pause_flush(a, true);
    redis_bulk(a->cluster, "ZADD board:9 # p#", 0, 1000);
    cache(a, "ZADD board:9 1000000 p500", "0");
    cache(a, "ZADD board:7 1000000 ann 21 bo", "0");
    app_pause_flush(a, false);
    quarantined(a, "{board:9}:p500", "23514 *fair*");
    quarantined(a, "{board:7}:ann", "23514 *fair*");
    sql_soon(a, "SELECT count(*) FROM scores WHERE game = 9", "999");
    sql_soon(a, ROWS_7, "ann|10 bo|21");
    cache(a, "ZREVRANK board:9 p500", "0");
    cache(a, "ZADD board:9 500 p500", "0");
    expect_client(a, WORDS("quarantine", "drop", "{board:7}:ann", "--yes"), 0, "1 dropped*");
    all_flushed(a);
    sql(a, "SELECT count(*), sum(points) FROM scores WHERE game = 9", "1000|499500");
    cache_soon(a, BOARD_7, "ann 10 bo 21");
}

APP_TEST(what_others_change_appears)
{
    struct app *a = *state;
    app_change(a, SCORES("bigint") MAP_BOARD(""));
    cache(a, BOARD_7, "ann 10 bo 20");
    cache(a, "EXISTS board:9", "0");
    sql(a, "INSERT INTO scores VALUES (7, 'cy', 15), (9, 'di', 1)", "");
    cache_soon(a, BOARD_7, "ann 10 cy 15 bo 20");
    cache_soon(a, "EXISTS board:9", "1");
    sql(a, "UPDATE scores SET game = 9, player = 'bob' WHERE player = 'bo'", "");
    cache_soon(a, BOARD_7, "ann 10 cy 15");
    cache_soon(a, "ZRANGE board:9 0 -1", "di bob");
    sql(a, "DELETE FROM scores WHERE player = 'cy'", "");
    cache_soon(a, BOARD_7, "ann 10");

    say("others delete a row whose update waits");
    app_pause_flush(a, true);
    cache(a, "ZINCRBY board:9 1 di", "2");
    sql(a, "DELETE FROM scores WHERE player = 'di'", "");
    app_pause_flush(a, false);
    all_flushed(a);
    cache_soon(a, "ZRANGE board:9 0 -1", "bob");
    sql(a, "SELECT player FROM scores WHERE game = 9", "bob");
    sql(a, "TRUNCATE scores", "");
    cache_soon(a, "EXISTS board:7", "0");
    cache_soon(a, "EXISTS board:9", "0");
}

APP_TEST(increments_add_to_those_of_others_and_the_column_rounds)
{
    struct app *a = *state;
    app_change(a, SCORES("numeric(10, 2)") MAP_BOARD(ADDS ", watch => false"));
    app_pause_flush(a, true);
    cache(a, "ZINCRBY board:7 5 ann", "15");
    cache(a, "ZINCRBY board:7 3 cy", "3");
    cache(a, "ZINCRBY board:7 4 di", "4");
    cache(a, "ZADD board:7 1.005 bo", "0");
    sql(a, "UPDATE scores SET points = points + 100; INSERT INTO scores VALUES (7, 'di', 40)", "");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, ROWS_7, "ann|115.00 bo|1.01 cy|3.00 di|44.00");
    cache_soon(a, BOARD_7, "bo 1.01 cy 3 di 44 ann 115");

    say("verify compares scores, and not their texts");
    cache(a, "ZADD board:7 5 ed", "1");
    all_flushed(a);
    expect_client(a, WORDS("verify"), 0, "*all equal*");
    sql(a, "UPDATE scores SET points = 6 WHERE player = 'ed'", "");
    expect_client(a, WORDS("verify"), 8, "*{board:7}:ed*1 difference*");
}

APP_TEST(the_options_refuse_commands_and_the_tools_know_collections)
{
    struct app *a = *state;
    app_change(a, SCORES("bigint") MAP_BOARD(", writes => false"));
    cache(a, "ZINCRBY board:7 1 ann", "ERR*");
    cache(a, "DEL board:7", "ERR*");
    cache(a, BOARD_7, "ann 10 bo 20");
    app_change(a, MAP_BOARD(ADDS ", creates => false, deletes => false, replaces => true"));
    cache(a, "ZADD board:7 11 ann 1 cy", "ERR*");
    cache(a, "ZREM board:7 ann", "ERR*");
    cache(a, "ZINCRBY board:7 2 ann", "12");
    all_flushed(a);
    sql(a, ROWS_7, "ann|12 bo|20");

    expect_client(a, WORDS("maps"), 0,
        "board:<game>: sorted sets in public.scores\n  key      game: integer\n  members  player: text\n"
        "  score    points: bigint\n  adds     points\n*");
    expect_client(
        a, WORDS("--json", "maps"), 0, "*\"type\":\"zset\"*\"members\":\"player\",\"score\":\"points\"*");
    expect_client(a, WORDS("maps", "--sql", "--moves"), 0, "*members => 'player'*replaces => true);\n*");
    expect_client(a, WORDS("key-status", "board:7"), 4, "*is a mapped collection*");
    expect_client(a, WORDS("key-status", "{board:7}:ann"), 0, "*table         public.scores*");
    expect_client(a, WORDS("scan", "board:"), 0, "*board:<game> are left out*with members*");

    const char *path = TEXT("%s/scores.csv", a->cluster->dir);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    fputs("game,player,points\n007,cy,1\n", file);
    assert_int_equal(fclose(file), 0);
    expect_client(a, WORDS("import", path, "--pattern", "board:<game>"), 4, "*import does not write*");
    expect_client(
        a, WORDS("import", path, "--pattern", "{board:<game>}:<player>"), 4, "*import does not write*");
}

APP_TEST(the_next_leader_lays_the_dirty_members_over_the_rows)
{
    struct app *a = *state;
    app_change(a, SCORES("bigint") CROWD MAP_BOARD(ADDS));
    app_pause_flush(a, true);
    cache(a, "ZINCRBY board:9 20000 p1", "20001");
    cache(a, "ZREM board:9 p11999 p0", "2");
    cache(a, "ZINCRBY board:9 -1 new", "-1");
    unsigned leader = cluster_leader(a->cluster, app_group_of(a, "board:9"));
    cluster_kill(a->cluster, leader);
    cluster_other_leader(a->cluster, app_group_of(a, "board:9"), leader);
    cluster_restart(a->cluster, leader);
    cluster_wait_ready(a->cluster);
    redis_client_drop(&a->redis.client, leader - 1);
    cache_soon(a, "ZCARD board:9", "11999");
    cache(a, "ZREVRANGE board:9 0 1 WITHSCORES", "p1 20001 p11998 11998");
    cache(a, "ZRANGE board:9 0 1", "new p2");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "SELECT count(*), min(points), max(points) FROM scores WHERE game = 9", "11999|-1|20001");
}

APP_TEST(odd_members_and_scores_reach_the_table)
{
    struct app *a = *state;
    app_change(a,
        "CREATE TABLE scores (game text, player text, points bigint NOT NULL, PRIMARY KEY (game, player));"
        "INSERT INTO scores VALUES ('a', 'big', 9007199254740993);" MAP_BOARD(ADDS));
    cache(a, "ZADD board:a 2 b}:m", "1");
    cache(a, "ZINCRBY board:a 1 big", "9007199254740992");
    cache(a, "WB.LAG board:a", "group *");
    all_flushed(a);
    sql(a, "SELECT * FROM scores ORDER BY 3", "a|b}:m|2 a|big|9007199254740994");
}

APP_TEST(a_board_that_others_change_in_bulk_is_loaded_again)
{
    struct app *a = *state;
    app_change(a, SCORES("bigint") MAP_BOARD(""));
    cache(a, "ZCARD board:7", "2");
    sql(a, UNNOTICED("UPDATE scores SET points = 11 WHERE player = 'ann'"), "");
    sql(a, "INSERT INTO scores SELECT 7, 'p' || n, n FROM generate_series(1, 20000) AS n", "");
    cache_soon(a, "ZSCORE board:7 ann", "11");
    cache(a, "ZCARD board:7", "20002");
}

APP_TEST(a_large_board_is_copied_to_a_value)
{
    struct app *a = *state;
    app_change(a, SCORES("bigint") CROWD MAP_BOARD(""));
    cache(a, "COPY board:9 {board:9}copy", "1");
    cache(a, "ZREVRANGE {board:9}copy 0 0 WITHSCORES", "p11999 11999");
    sql(a, "INSERT INTO scores SELECT 10, rpad(n::text, 500, '.'), n FROM generate_series(1, 2200) AS n", "");
    cache(a, "RENAME board:10 {board:10}old", "OK");
    cache(a, "ZCARD board:10", "0");
    all_flushed(a);
    sql(a, "SELECT count(*) FROM wb.entry_member WHERE key = '{board:10}old'", "2200");
    cache(a, "DEL {board:10}old", "1");
    sql_soon(a, "SELECT count(*) FROM wb.entry WHERE key LIKE '~part~:%'", "0");
}

APP_TEST(a_row_that_others_make_too_large_ends_its_hash)
{
    struct app *a = *state;
    app_change(a,
        "CREATE TABLE notes (name text PRIMARY KEY, body text); INSERT INTO notes VALUES ('a', 'old');"
        "SELECT wb.map('notes', 'notes', members => 'name', value => 'body')");
    cache(a, "HGET notes a", "old");
    sql(a, "UPDATE notes SET body = repeat('x', 1100000)", "");
    cache_soon(a, "HGET notes a", "TOOBIG*at most 1 MiB*");
}

APP_TEST(after_unmap_dirty_members_are_ordinary_keys)
{
    struct app *a = *state;
    app_change(a, SCORES("bigint") MAP_BOARD(""));
    app_pause_flush(a, true);
    cache(a, "ZADD board:7 11 ann", "0");
    cache(a, "ZREM board:7 bo", "1");
    sql(a, "SELECT wb.unmap('board:<game>')", "*");
    app_pause_flush(a, false);
    app_settle(a);
    all_flushed(a);
    sql(a, "SELECT convert_from(key, 'UTF8'), fields ->> 'points' FROM wb.entry", "{board:7}:ann|11");
    sql(a, ROWS_7, "ann|10 bo|20");
    cache(a, "EXISTS board:7", "0");
}

APP_TEST(without_postgresql_only_loaded_collections_work)
{
    struct app *a = *state;
    app_change(a, SCORES("bigint") MAP_BOARD(ADDS));
    cache(a, BOARD_7, "ann 10 bo 20");
    cluster_pg_stop(a->cluster, false);
    cache(a, "ZCARD board:8", "DATABASEDOWN*");
    cache(a, "ZADD board:8 1 cy", "DATABASEDOWN*");
    cache(a, "ZINCRBY board:7 15 ann", "25");
    cache(a, "ZADD board:7 1 cy", "1");
    cache(a, "ZREM board:7 bo", "1");
    cache(a, BOARD_7, "cy 1 ann 25");
    cluster_pg_start(a->cluster);
    app_reconnect(a);
    all_flushed(a);
    sql(a, "SELECT * FROM scores ORDER BY 1, 2", "7|ann|25 7|cy|1 8|ann|1");
    cache_soon(a, "ZCARD board:8", "1");
    cache_soon(a, BOARD_7, "cy 1 ann 25");
}

int main(int argc, char **argv)
{
    struct app a = {0};
    return app_main(&a, argc, argv);
}
