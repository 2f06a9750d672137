/* What single commands do to merged columns, to rows that are marked as deleted, and to members with fields.
 * The nodes do not watch, so that a copy stays as outdated as a test makes it. */
#include "cluster-tests/harness/tables/app.h"

#include <stdio.h>
#include <string.h>

#include "cluster-tests/harness/program.h"

#define COMMANDS(...) ((const char *const[]){__VA_ARGS__, NULL})

APP_TEST(highest_and_lowest_are_merged_with_the_row_at_the_flush)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE e (id int PRIMARY KEY, times int NOT NULL DEFAULT 0, top numeric(6,2), "
                  "first_seen timestamptz DEFAULT '2000-01-01', last_seen timestamptz); "
                  "SELECT wb.map('e:<id>', 'e', adds => '{times}', highest => '{last_seen, top}', "
                  "lowest => '{first_seen}')");
    app_pause_flush(a, true);
    cache(a, "WB.ADD e:1 times 1 last_seen 2027-01-05T10:00:00Z first_seen 2027-01-05T10:00:00Z", "OK");
    cache(a, "WB.ADD e:1 times 1 last_seen 2027-01-05T10:30:00+01 first_seen 2027-01-05T10:30:00+01", "OK");
    cache(a, "HSET e:1 top 9.999", "1");
    cache(a, "HSET e:1 top 9", "0");
    cache(a, "HMGET e:1 top first_seen last_seen", "10.00 2027-01-05 09:30:00+00 2027-01-05 10:00:00+00");
    cache(a, "HSET e:1 last_seen now", "ERR *is in highest, and takes a time such as*");
    cache(a, "HINCRBY e:1 top 1", "ERR *is in highest, and cannot be incremented");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "TABLE e", "1|2|10.00|2027-01-05 09:30:00+00|2027-01-05 10:00:00+00");

    /* Neither a reset nor a later time by SQL is undone by the copy. */
    sql(a, "UPDATE e SET top = 0, last_seen = '2028-01-01'", "");
    cache(a, "HSET e:1 top 3 last_seen 2027-06-01", "0");
    all_flushed(a);
    sql(a, "SELECT top, last_seen FROM e", "3.00|2028-01-01 00:00:00+00");
    cache(a, "HDEL e:1 top", "1");
    cache(a, "WB.ADD e:1 top -1", "OK");
    all_flushed(a);
    sql(a, "SELECT top FROM e", "-1.00");
    verified(a, "e:1", "");
}

APP_TEST(the_default_of_a_new_row_is_compared_although_it_is_not_flushed_yet)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE lap (id int PRIMARY KEY, name text, best int DEFAULT 500); "
                  "SELECT wb.map('lap:<id>', 'lap', fields => '{name}', lowest => '{best}')");
    app_pause_flush(a, true);
    cache(a, "HSET lap:1 name a", "1");
    cache(a, "HSET lap:1 best 840", "0");
    cache(a, "HSET lap:2 best 840", "1");
    cache(a, "HGET lap:1 best", "500");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "TABLE lap ORDER BY id", "1|a|500 2|NULL|840");
}

APP_TEST(a_row_that_sql_inserts_first_gets_the_value_that_has_lost_to_the_default)
{
    struct app *a = *state;
    app_change(a,
        "CREATE TABLE run (id int PRIMARY KEY, name text, best int DEFAULT 500, car text DEFAULT '-'); "
        "CREATE FUNCTION skip_run() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END'; "
        "CREATE TRIGGER t BEFORE UPDATE ON run FOR EACH ROW WHEN (OLD.id = 5) EXECUTE FUNCTION skip_run(); "
        "SELECT wb.map('run:<id>', 'run', fields => '{name}', lowest => '{best}', follows => '{car}')");
    app_pause_flush(a, true);
    for (int id = 1; id <= 5; id++) {
        cache(a, TEXT("HSET run:%d name a", id), "1");
        cache(a, TEXT("HSET run:%d best 840 car red", id), "0");
    }
    cache(a, "HSET run:4 best 400 car green", "0");
    sql(a, "INSERT INTO run VALUES (1, 'a', 700, 'blue'), (2, 'a', 900, 'blue'), (5, 'a', 900, 'blue')", "");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "TABLE run ORDER BY id", "1|a|700|blue 2|a|840|red 3|a|500|- 4|a|400|green 5|a|900|blue");
    sql(a, "SELECT reason, sums ->> 'best' FROM wb.dropped WHERE mapping = 'run:<id>'", "skipped|840");
}

APP_TEST(a_blind_set_does_not_show_a_time_that_the_row_is_past)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE u (id int PRIMARY KEY, seen date); INSERT INTO u VALUES (1, '2027-03-01'); "
                  "SELECT wb.map('seen:<id>', 'u', value => 'seen', highest => '{seen}')");
    app_pause_flush(a, true);
    cache(a, "SET seen:1 2027-01-01", "OK");
    cache(a, "WB.ADD seen:2 seen 2027-01-02", "OK");
    cache(a, "SET seen:2 2027-01-01", "OK");
    cache(a, "GET seen:1", "2027-03-01");
    cache(a, "GET seen:2", "2027-01-02");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "TABLE u ORDER BY id", "1|2027-03-01 2|2027-01-02");
}

APP_TEST(each_increment_of_a_nonnegative_counter_stops_at_zero)
{
    struct app *a = *state;
    int64_t count;
    app_change(a,
        "CREATE TABLE p (id int PRIMARY KEY, likes int NOT NULL DEFAULT 0 CHECK (likes >= 0)); "
        "INSERT INTO p VALUES (1, 1), (2, 5); SELECT wb.map('p:<id>', 'p', nonnegative => '{likes}')");
    app_pause_flush(a, true);
    for (int id = 1; id <= 3; id++) {
        cache(a, TEXT("WB.ADD p:%d likes -3", id), "OK");
        cache(a, TEXT("WB.ADD p:%d likes 1", id), "OK");
    }
    cache(a, "HGET p:1 likes", "1");
    cache(a, "HINCRBY p:4 likes -1", "0");
    assert_int_equal(wbcache_hincr(a->library, "p:4", 3, "likes", 5, -2, &count, NULL), WBCACHE_OK);
    assert_int_equal(count, 0);
    cache(a, "HSET p:4 likes -1", "ERR *cannot be set below 0");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "TABLE p ORDER BY id", "1|1 2|3 3|1 4|0");
}

APP_TEST(once_is_given_by_the_write_that_inserts_the_row)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE v (id text PRIMARY KEY, path text UNIQUE, referrer text, used date); "
                  "INSERT INTO v VALUES ('old', 'a', NULL); "
                  "SELECT wb.map('v:<path>', 'v', fields => '{used}', once => '{id, referrer}'); "
                  "INSERT INTO v VALUES ('no key', NULL)");
    cache(a, "WB.ADD v:a id x referrer r used 2027-01-01", "OK");
    cache(a, "WB.ADD v:b id y referrer first", "OK");
    cache(a, "WB.ADD v:b id z referrer second used 2027-01-02", "OK");
    cache(a, "HGETALL v:a", "id=old path=a used=2027-01-01");
    cache(a, "HSET v:b referrer third", "0");
    cache(a, "HGET v:b referrer", "first");
    all_flushed(a);
    sql(a, "TABLE v ORDER BY path", "old|a|NULL|2027-01-01 y|b|first|2027-01-02 no key|NULL|NULL|NULL");
}

APP_TEST(an_increment_leaves_a_row_that_is_marked_as_deleted)
{
    struct app *a = *state;
    app_change(a,
        "CREATE TABLE page (id int PRIMARY KEY, title text, views int NOT NULL DEFAULT 0, gone timestamptz); "
        "INSERT INTO page SELECT i, 'Home', 500 FROM generate_series(1, 4) i; "
        "SELECT wb.map('page:<id>', 'page', fields => '{title}', adds => '{views}', deletes => 'gone')");
    cache(a, "EXISTS page:3", "1");
    cache(a, "DEL page:4", "1");
    sql(a, "UPDATE page SET gone = now() WHERE id < 4", "");
    app_pause_flush(a, true);
    for (int id = 1; id <= 5; id++) {
        cache(a, id == 2 ? "HINCRBY page:2 views 1" : TEXT("WB.ADD page:%d views 1 title New", id),
            id == 2 ? "ERR *marked as deleted*" : "OK");
    }
    cache(a, "EXISTS page:1", "0");
    cache(a, "HINCRBY page:1 views 1", "ERR *marked as deleted*");
    cache(a, "HINCRBY page:4 views 1", "ERR *marked as deleted*");
    app_pause_flush(a, false);
    all_flushed(a);
    cache(a, "EXISTS page:3", "0");
    cache(a, "HSET page:2 title Back", "1");
    all_flushed(a);
    sql(a, "SELECT id, title, views, gone IS NULL FROM page ORDER BY id",
        "1|Home|500|f 2|Back|0|t 3|Home|500|f 4|Home|500|f 5|New|1|t");

    say("the row is inserted and deleted after an increment has found it missing");
    app_pause_flush(a, true);
    cache(a, "HINCRBY page:6 views 1", "1");
    cache(a, "WB.ADD page:6 title New", "OK");
    cache(a, "HINCRBY page:7 views 1", "1");
    sql(a, "INSERT INTO page VALUES (6, 'Home', 500, now())", "");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "SELECT id, title, views, gone IS NULL FROM page WHERE id > 5 ORDER BY id",
        "6|Home|500|f 7|NULL|1|t");
}

static void expire_now(struct app *a, const char *key)
{
    cache(a, TEXT("PEXPIRE %s 1", key), "1");
    cache_soon(a, TEXT("EXISTS %s", key), "0");
}

static void count_anew_after_unflushed_expiries(struct app *a, const char *table, const char *type)
{
    app_change(a,
        TEXT("CREATE TABLE %s (id int PRIMARY KEY, n int NOT NULL DEFAULT 0, ends %s, gone timestamptz); "
             "INSERT INTO %s SELECT i, 500, NULL, CASE i WHEN 4 THEN now() END FROM generate_series(1, 6) i; "
             "SELECT wb.map('%s:<id>', '%s', adds => '{n}', expires => 'ends', deletes => 'gone',"
             " time_zone => 'Asia/Tokyo')",
            table, type, table, table, table));
    app_pause_flush(a, true);
    cache(a, TEXT("HSET %s:4 n 9", table), "1");
    cache(a, TEXT("HINCRBY %s:7 n 9", table), "9");
    for (int id = 1; id <= 7; id++) {
        expire_now(a, TEXT("%s:%d", table, id));
    }
    cache(a, TEXT("HINCRBY %s:1 n 1", table), "1");
    cache(a, TEXT("HINCRBY %s:7 n 7", table), "7");
    cache(a, TEXT("HSET %s:6 n 9", table), "1");
    cache(a, TEXT("DEL %s:6", table), "1");
    app_pause_flush(a, false);
    all_flushed(a);
    sql_soon(a, TEXT("SELECT id, ends IS NULL FROM %s WHERE gone IS NOT NULL ORDER BY id", table),
        "2|f 3|f 4|f 5|f 6|t");
    cache(a, TEXT("HINCRBY %s:2 n 2", table), "2");
    cache(a, TEXT("WB.ADD %s:3 n 3", table), "OK");
    cache(a, TEXT("HINCRBY %s:4 n 4", table), "4");
    forgotten(a, TEXT("%s:5", table));
    cache(a, TEXT("HINCRBY %s:5 n 5", table), "5");
    cache(a, TEXT("HINCRBY %s:6 n 6", table), "ERR *marked as deleted*");
    all_flushed(a);
    sql(a, TEXT("SELECT n FROM %s WHERE gone IS NULL AND ends IS NULL ORDER BY id", table), "1 2 3 4 5 7");
}

APP_TEST(an_increment_revives_a_row_that_expired_before_its_expiry_was_flushed)
{
    count_anew_after_unflushed_expiries(*state, "zoned", "timestamptz");
    count_anew_after_unflushed_expiries(*state, "rounded", "timestamp(0)");
    count_anew_after_unflushed_expiries(*state, "millis", "bigint");
}

APP_TEST(a_new_row_counts_from_its_default_or_from_zero)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE h (id int PRIMARY KEY, n int NOT NULL DEFAULT 1, credits int DEFAULT 100); "
                  "SELECT wb.map('h:<id>', 'h', adds => '{n, credits}')");
    assert_non_null(strstr(a->warnings, "public.h.n has DEFAULT 1"));
    app_change(a,
        "SELECT wb.map('h:<id>', 'h', adds => '{n, credits}', from_zero => '{n}', replaces => true); "
        "CREATE TABLE s (id int PRIMARY KEY, n int DEFAULT 10); INSERT INTO s VALUES (1, NULL); "
        "SELECT wb.map('s:<id>', 's', value => 'n', adds => '{n}', from_zero => '{}')");
    assert_null(strstr(a->warnings, "DEFAULT"));
    cache(a, "WB.ADD h:1 n 1 credits -1", "OK");
    cache(a, "HINCRBY h:2 n 1", "1");
    cache(a, "INCR s:1", "1");
    cache(a, "INCR s:2", "11");
    all_flushed(a);
    sql(a, "TABLE h ORDER BY id", "1|1|99 2|1|100");
    sql(a, "TABLE s ORDER BY id", "1|1 2|11");
}

APP_TEST(moves_does_not_put_buffered_increments_in_the_place_of_a_total)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 9000), (2, 0)");
    cache(a, "INCRBY n:1 3", "3");
    cache(a, "INCRBY n:2 4", "4");
    all_flushed(a);
    const char *call = "SELECT wb.map('n:<id>', 't', value => 'n', adds => '{n}', moves => true)";
    sql(a, call, "ERROR 22023 key n:1 cannot be moved*has a count already*");
    cache(a, "DEL n:1", "1");
    all_flushed(a);
    app_change(a, call);
    sql(a, "TABLE t ORDER BY id", "1|9000 2|4");
}

APP_TEST(a_key_without_an_expiry_gets_the_default_of_its_column)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE s (id int PRIMARY KEY, v text, ends timestamptz DEFAULT now() + '1 day'); "
                  "CREATE TABLE z (id int PRIMARY KEY, v text, ends bigint NOT NULL DEFAULT 0); "
                  "CREATE TABLE n (id int PRIMARY KEY, v text, ends timestamp DEFAULT now()); "
                  "SELECT wb.map(t || ':<id>', t::regclass, value => 'v', expires => 'ends') "
                  "FROM unnest('{s, z, n}'::text[]) AS t");
    cache(a, "SET s:1 a", "OK");
    cache(a, "SET s:2 a EX 100", "OK");
    cache(a, "PERSIST s:2", "1");
    cache(a, "SET z:1 a EX 100", "OK");
    cache(a, "SET z:1 b", "OK");
    cache(a, "SET n:1 a", "OK");
    all_flushed(a);
    cache(a, "SET s:1 b", "OK");
    cache(a, "TTL s:1", "86???");
    all_flushed(a);
    sql(a, "SELECT id, v, ends > now() + '23 hours' FROM s ORDER BY id", "1|b|t 2|a|NULL");
    sql(a, "TABLE z", "1|b|0");
    sql(a, "TABLE n", "1|a|NULL"); /* that default would have deleted the row at once */
}

APP_TEST(a_like_is_created_at_the_time_of_its_command_whatever_the_order_of_the_index)
{
    struct app *a = *state;
    app_change(a,
        "CREATE TABLE likes (usr int, post int, at timestamptz NOT NULL DEFAULT now(), UNIQUE (usr, post)); "
        "CREATE INDEX ON likes (post); "
        "INSERT INTO likes SELECT i / 2, i % 2 FROM generate_series(0, 11999) i; "
        "INSERT INTO likes VALUES (NULL, 1), (1, NULL); "
        "SELECT wb.map('likes:<post>', 'likes', members => 'usr', created => 'at')");
    app_pause_flush(a, true);
    sql(a, "CREATE TABLE mark AS SELECT now() AS before", "");
    cache(a, "SADD likes:1 7000", "1");
    cache(a, "SCARD likes:1", "6001");
    sql(a, "SELECT pg_sleep(1)", ""); /* the time that must not pass for the row */
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a,
        "SELECT at BETWEEN before - interval '0.1 s' AND now() - interval '0.9 s' "
        "FROM likes, mark WHERE usr = 7000",
        "t");
}

APP_TEST(a_score_is_never_stored_rounded)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE b (name text PRIMARY KEY, points bigint NOT NULL); "
                  "INSERT INTO b VALUES ('a', 9007199254740993), ('b', 1152921504606846976); "
                  "SELECT wb.map('board', 'b', members => 'name', score => 'points')");
    cache(a, "ZINCRBY board -5 a", "ERR *below 2^53");
    cache(a, "ZINCRBY board 1 b", "ERR *below 2^53");
    cache(a, "ZADD board 9007199254740993 c", "ERR *below 2^53");
    cache(a, "WB.ADD {board}:c points 9007199254740993", "OK");
    cache(a, "ZCARD board", "3");
    all_flushed(a);
    sql(a, "SELECT points FROM b WHERE name <> 'b'", "9007199254740993 9007199254740993");
}

APP_TEST(a_member_has_fields_under_its_own_key)
{
    struct app *a = *state;
    app_change(a,
        "CREATE TABLE line (cart int, sku text, n int NOT NULL DEFAULT 1, price numeric(6,2), "
        "note text DEFAULT '-', PRIMARY KEY (cart, sku)); INSERT INTO line VALUES (7, 'fig', 2, 1.5, 'x'); "
        "SELECT wb.map('cart:<cart>', 'line', members => 'sku', value => 'n', fields => '{price, note}', "
        "nonnegative => '{n}')");
    app_pause_flush(a, true);
    cache(a, "HSET {cart:7}:kiwi n 3 price 0.40", "2");
    cache(a, "HINCRBY cart:7 fig 1", "3");
    cache(a, "HINCRBY cart:7 kiwi -5", "0");
    cache(a, "HGETALL {cart:7}:fig", "cart=7 n=3 note=x price=1.50 sku=fig");
    cache(a, "HGETALL {cart:7}:kiwi", "cart=7 n=0 note=- price=0.40 sku=kiwi");
    transaction(a, "cart:7",
        COMMANDS("HSET cart:7 plum 1", "HSET {cart:7}:plum price 2", "HINCRBY {cart:7}:plum n 4",
            "HGET cart:7 plum"),
        "1 1 5 5");
    cache(a, "WB.ADD {cart:7}:pear n 2 price 3", "OK");
    cache(a, "DEL {cart:7}:kiwi", "1");
    cache(a, "HGETALL cart:7", "fig=3 pear=2 plum=5");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "SELECT sku, n, price, note FROM line ORDER BY sku", "fig|3|1.50|x pear|2|3.00|- plum|5|2.00|-");
    verified(a, "{cart:7}:plum", "");
    sql(a, "SELECT call FROM wb.maps",
        "*value => 'n', fields => '{price,note}', adds => '{n}', nonnegative => '{n}'*");
}

/* Each script begins with a collection that is not loaded. The long one runs as a draft. */
APP_TEST(a_script_sees_a_member_alike_under_both_keys)
{
    struct app *a = *state;
    static const char *const pauses[] = {"0", "3e6"};
    app_change(a,
        "CREATE TABLE b (game int, name text, points int NOT NULL, team text, PRIMARY KEY (game, name)); "
        "INSERT INTO b SELECT g, 'ann', 5, 'red' FROM generate_series(0, 1) g; "
        "SELECT wb.map('b:<game>', 'b', members => 'name', score => 'points', fields => '{team}')");
    for (int i = 0; i < 2; i++) {
        cache(a,
            TEXT("EVAL for\ti=1,%s\tdo\tend;local\tr,k=redis.call,KEYS[1];"
                 "r('HSET',k..':bob','points',1,'team','blue');"
                 "r('ZINCRBY','b:%d',2,'ann');return{r('HGET',k..':ann','team'),r('HGET',k..':ann','points'),"
                 "r('ZCARD','b:%d')} 1 {b:%d}",
                pauses[i], i, i, i),
            "red 7 2");
    }
    all_flushed(a);
    sql(a, "SELECT DISTINCT name, points, team FROM b ORDER BY 1", "ann|7|red bob|1|blue");
}

APP_TEST(a_board_keeps_the_highest_score_of_each_member)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE b (name text PRIMARY KEY, best int NOT NULL, games int NOT NULL DEFAULT 0); "
                  "SELECT wb.map('board', 'b', members => 'name', score => 'best', highest => '{best}', "
                  "adds => '{games}')");
    cache(a, "ZADD board 10 a 5 b", "2");
    cache(a, "ZADD board 7 a 6 b", "0");
    cache(a, "WB.ADD {board}:b best 20 games 1", "OK");
    cache(a, "ZRANGE board 0 -1 WITHSCORES", "a 10 b 20");
    all_flushed(a);
    sql(a, "TABLE b ORDER BY name", "a|10|0 b|20|1");
}

APP_TEST(a_member_that_equals_its_copy_still_raises_the_row)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE b (name text PRIMARY KEY, best int NOT NULL); "
                  "SELECT wb.map('best', 'b', members => 'name', value => 'best', highest => '{best}')");
    cache(a, "HSET best ann 70", "1");
    all_flushed(a);
    sql(a, "UPDATE b SET best = 0", "");
    cache(a, "HSET best ann 70", "0");
    all_flushed(a);
    sql(a, "TABLE b", "ann|70");
}

#define MAP_DEVICES(more) "SELECT wb.map('d:<id>', 'd', highest => '{at}', " more ", replaces => true)"

static void map_devices(struct app *a)
{
    app_change(a,
        "CREATE TABLE d (id int PRIMARY KEY, at int, value int CHECK (value <> 13), "
        "unit text NOT NULL DEFAULT 'C', raw bytea); "
        "INSERT INTO d SELECT generate_series(1, 3), 10, 1; " MAP_DEVICES("follows => '{value, unit, raw}'"));
}

APP_TEST(following_columns_are_written_if_their_command_wins_or_ties)
{
    struct app *a = *state;
    map_devices(a);
    app_pause_flush(a, true);
    cache(a, "WB.ADD d:1 at 9 value 2 unit lost", "OK");
    cache(a, "WB.ADD d:1 at 12 value 3", "OK");
    cache(a, "WB.ADD d:1 at 11 value 4 raw lost", "OK");
    cache(a, "WB.ADD d:2 at 10 value 2 unit F raw x", "OK");
    cache(a, "WB.ADD d:2 at 12 value 3", "OK");
    cache(a, "WB.ADD d:2 value 4 at 12", "OK");
    cache(a, "HMGET d:2 at value unit", "12 4 F");
    cache(a, "HSET d:3 at 9 value 2", "0");
    cache(a, "HMGET d:3 at value", "10 1");
    cache(a, "WB.ADD d:4 at 5 value 2", "OK");
    cache(a, "WB.ADD d:4 at 4 value 3 unit lost", "OK");
    cache(a, "HSET d:3 value 5", "ERR *follows \"at\": write both in one command");
    cache(a, "WB.ADD d:5 value 5", "ERR *write both in one command");
    cache(a, "HINCRBY d:3 value 1", "ERR *is in follows, and cannot be incremented");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "SELECT at, value, unit, encode(raw, 'escape') FROM d ORDER BY id",
        "12|3|C|NULL 12|4|F|x 10|1|C|NULL 5|2|C|NULL");
    verified(a, "d:1", "");

    /* The row decides, and not the copy. */
    sql(a, "UPDATE d SET at = CASE id WHEN 1 THEN 0 ELSE 99 END, value = 0 WHERE id <= 2", "");
    cache(a, "HSET d:1 at 5 value 7", "0");
    cache(a, "HSET d:2 at 50 value 7", "0");
    transaction(a, "d:3",
        COMMANDS("HDEL d:3 at value unit raw", "WB.ADD d:3 at 2 value 8", "WB.ADD d:3 at 1 value 9"),
        "3 OK OK");
    all_flushed(a);
    sql(a, "SELECT at, value FROM d ORDER BY id", "5|7 99|0 2|8 5|2");
}

APP_TEST(the_best_run_of_a_member_keeps_its_data)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE b (name text PRIMARY KEY, best numeric(5,1) NOT NULL, run jsonb, tries int); "
                  "SELECT wb.map('laps', 'b', members => 'name', score => 'best', lowest => '{best}', "
                  "follows => '{run}', adds => '{tries}')");
    cache(a, "WB.ADD {laps}:ann best 60 run 1 tries 1", "OK");
    all_flushed(a);
    cache(a, "WB.ADD {laps}:ann best 60.04 run 2 tries 1", "OK");
    cache(a, "WB.ADD {laps}:ann best 61 run 3 tries 1", "OK");
    cache(a, "ZSCORE laps ann", "60");
    cache(a, "HGET {laps}:ann run", "2");
    all_flushed(a);
    sql(a, "TABLE b", "ann|60.0|2|3");
}

APP_TEST(times_tie_as_their_column_rounds_them_and_long_texts_follow)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE d (id int PRIMARY KEY, at timestamp(0), value text); " MAP_DEVICES(
                      "follows => '{value}'"));
    cache(a, "WB.ADD d:1 at 2027-01-05T10:00:01.4 value a", "OK");
    all_flushed(a);
    const char *script = "redis.call('WB.ADD',KEYS[1],'at',ARGV[1],'value',string.rep('x',ARGV[2]))";
    cache(a, TEXT("EVAL %s 1 d:1 2027-01-05T10:00:00.6 65537", script), "*at most 65536 bytes*");
    cache(a, TEXT("EVAL %s 1 d:1 2027-01-05T10:00:00.6 65536", script), "nil");
    all_flushed(a);
    sql(a, "SELECT at, length(value) FROM d", "2027-01-05 10:00:01|65536");
}

APP_TEST(waiting_texts_go_on_following_under_a_new_mapping)
{
    struct app *a = *state;
    map_devices(a);
    cache(a, "WB.ADD d:1 at 11 value 13 unit F", "OK");
    cache(a, "WB.ADD d:2 at 11 value 13 unit F", "OK");
    quarantined(a, "d:1", "23514*");
    quarantined(a, "d:2", "23514*");
    cache(a, "WB.ADD d:1 at 12", "OK");
    app_change(a, MAP_DEVICES("fields => '{raw, name=unit}', follows => '{unit, value}'"));
    cache(a, "WB.ADD d:1 at 11 name lost", "OK");
    app_change(a, "ALTER TABLE d DROP CONSTRAINT d_value_check; UPDATE d SET at = 20 WHERE id = 2");
    all_flushed(a);
    sql(a, "SELECT at, value, unit FROM d WHERE id <= 2 ORDER BY id", "12|13|F 20|1|C");
    sql(a, MAP_DEVICES("follows => '{unit}', lowest => '{value}'"),
        "ERROR *exactly one column in highest or lowest*");
}

APP_TEST(a_waiting_text_is_recorded_and_not_set_if_its_column_follows_no_more)
{
    struct app *a = *state;
    map_devices(a);
    app_pause_flush(a, true);
    cache(a, "WB.ADD d:1 at 5 value 2 unit late", "OK");
    sql(a, MAP_DEVICES("fields => '{value}', once => '{unit}'"), "*");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "SELECT at, value, unit FROM d WHERE id = 1", "10|1|C");
    sql(a, "SELECT sums ->> 'value', sums ->> 'unit' FROM wb.dropped WHERE key = 'd:1'", "2|late");
}

APP_TEST(waiting_updates_are_recorded_if_only_inserts_write_their_columns_now)
{
    struct app *a = *state;
    app_change(a,
        "CREATE TABLE o (id int PRIMARY KEY, top int, name text); INSERT INTO o VALUES (1, 1, 'a'); "
        "SELECT wb.map('o:<id>', 'o', fields => '{name}', highest => '{top}')");
    app_pause_flush(a, true);
    cache(a, "HSET o:1 top 5 name b", "0");
    sql(a, "SELECT wb.map('o:<id>', 'o', once => '{name, top}', replaces => true)", "*");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "TABLE o", "1|1|a");
    sql(a, "SELECT sums ->> 'top', fields ->> 'name' FROM wb.dropped WHERE key = 'o:1'", "5|b");
}

APP_TEST(a_waiting_text_of_once_does_not_become_a_reading)
{
    struct app *a = *state;
    map_devices(a);
    app_change(a, MAP_DEVICES("once => '{value}'"));
    app_pause_flush(a, true);
    cache(a, "WB.ADD d:1 at 5 value 2", "OK");
    sql(a, MAP_DEVICES("follows => '{value}'"), "*");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "SELECT at, value FROM d WHERE id = 1", "10|1");
}

/* Row 1 has 100 in each column. Send @commands under the mapping @before, and flush them under @after. */
static void remap_waiting(struct app *a, const char *before, const char *const *commands, const char *after)
{
    app_change(a, TEXT("CREATE TABLE r (id int PRIMARY KEY, v int, w int, n int, gone timestamptz);"
                       "INSERT INTO r VALUES (1, 100, 100, 100); DELETE FROM wb.dropped;"
                       "SELECT wb.map('r:<id>', 'r', %s)",
                      before));
    app_pause_flush(a, true);
    for (; *commands != NULL; commands++) {
        cache(a, *commands, "[O0-9]*");
    }
    sql(a, TEXT("SELECT wb.map('r:<id>', 'r', %s, replaces => true)", after), "*");
    app_pause_flush(a, false);
    app_settle(a);
}

APP_TEST(increments_of_a_former_counter_wait_and_count_once)
{
    struct app *a = *state;
    remap_waiting(a, "adds => '{v, w}'", COMMANDS("HINCRBY r:2 v 5", "WB.ADD r:1 w 5"),
        "fields => '{v}', once => '{w}'");
    quarantined(a, "r:1", "WB005*");
    cache(a, "HINCRBY r:2 v 1", "6");
    app_change(a, "SELECT wb.map('r:<id>', 'r', adds => '{v, w}', replaces => true)");
    all_flushed(a);
    sql(a, "SELECT v, w, (SELECT count(*) FROM wb.dropped) FROM r ORDER BY id", "100|105|0 6|NULL|0");
}

APP_TEST(a_text_that_was_never_compared_with_its_row_is_recorded_and_not_set)
{
    struct app *a = *state;
    remap_waiting(a, "once => '{v}', highest => '{w}', adds => '{n}'", COMMANDS("WB.ADD r:1 v 7 w 8 n 1"),
        "fields => '{w}', adds => '{v, n}'");
    all_flushed(a);
    sql(a, "SELECT v, w, n, fields ->> 'v', sums ->> 'w' FROM r, wb.dropped", "100|100|101|7|8");
}

APP_TEST(a_decrement_that_has_stopped_at_zero_is_recorded_if_the_floor_goes)
{
    struct app *a = *state;
    remap_waiting(
        a, "nonnegative => '{v, w}'", COMMANDS("HINCRBY r:1 v -500", "HINCRBY r:1 w -1"), "adds => '{v, w}'");
    all_flushed(a);
    sql(a, "SELECT v, w, sums ->> 'v' FROM r, wb.dropped", "100|99|-500");
}

APP_TEST(a_waiting_soft_delete_does_not_remove_its_row)
{
    struct app *a = *state;
    remap_waiting(a, "fields => '{v}', deletes => 'gone'", COMMANDS("DEL r:1"), "fields => '{v}'");
    all_flushed(a);
    sql(a, "SELECT v, deleted FROM r, wb.dropped", "100|t");
}

APP_TEST(hdel_gives_a_merged_column_its_default_with_or_without_a_flush)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE d (id int PRIMARY KEY, at int NOT NULL DEFAULT 10, value int,"
                  " n int NOT NULL DEFAULT 5);"
                  "INSERT INTO d SELECT generate_series(1, 2), 20, 1, 9; " MAP_DEVICES(
                      "follows => '{value}', adds => '{n}', from_zero => '{}'"));
    cache(a, "HDEL d:1 at value n", "3");
    all_flushed(a);
    cache(a, "WB.ADD d:1 at 3 value 2 n 1", "OK");
    transaction(a, "d:2", COMMANDS("HDEL d:2 at value n", "WB.ADD d:2 at 3 value 2 n 1"), "3 OK");
    all_flushed(a);
    sql(a, "TABLE d ORDER BY id", "1|10|NULL|6 2|10|NULL|6");

    app_change(a, "ALTER TABLE d ALTER at SET DEFAULT 10 + random()");
    cache(a, "HDEL d:1 at value", "ERR *cannot be deleted*");
}

APP_TEST(hdel_takes_only_a_whole_reading)
{
    struct app *a = *state;
    map_devices(a);
    cache(a, "HDEL d:1 value", "ERR *can only be deleted together");
    cache(a, "HDEL d:1 at", "ERR *can only be deleted together");
    transaction(a, "d:2", COMMANDS("HDEL d:2 at value unit raw", "HGET d:2 unit"), "3 C");
    sql(a, "UPDATE d SET at = 99 WHERE id = 1", "");
    cache(a, "WB.ADD d:1 at 5 value 2", "OK");
    all_flushed(a);
    sql(a, "SELECT at, value FROM d WHERE id <= 2 ORDER BY id", "99|1 NULL|NULL");

    app_change(a, "ALTER TABLE d ALTER at SET DEFAULT 0, ALTER value SET DEFAULT 7");
    transaction(a, "d:9", COMMANDS("HSET d:9 at 1 value 2", "HDEL d:9 at value unit raw"), "2 3");
    all_flushed(a);
    sql(a, "SELECT at, value, unit FROM d WHERE id = 9", "NULL|NULL|C");
}

APP_TEST(an_imported_empty_cell_follows_too)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE d (id int PRIMARY KEY, at real, value int DEFAULT 7, note text DEFAULT 'n'); "
                  "INSERT INTO d SELECT generate_series(1, 3), 10, 1; " MAP_DEVICES(
                      "follows => '{value}', fields => '{note}'"));
    const char *path = TEXT("%s/readings.csv", a->cluster->dir);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    fputs("id,at,value,note\n1,5,,x\n2,5,,\n3,20,,x\n4,1,,x\n", file);
    fclose(file);
    char said[4096];
    assert_int_equal(
        program_wbclient(a->cluster, WORDS("import", path, "--pattern", "d:<id>"), said, sizeof said), 4);
    assert_non_null(strstr(said, "use --replace"));
    assert_int_equal(program_wbclient(a->cluster, WORDS("import", path, "--pattern", "d:<id>", "--replace"),
                         said, sizeof said),
        0);
    transaction(a, "d:5", COMMANDS("WB.ADD d:5 at 61.200001 value 1", "WB.ADD d:5 at 61.2 value 2"), "OK OK");
    all_flushed(a);
    sql(a, "SELECT at, value, note FROM d ORDER BY id", "10|1|x 10|1|NULL 20|NULL|x 1|NULL|x 61.2|2|n");
}

int main(int argc, char **argv)
{
    static struct app a = {.unwatched = true, .plain_role = true};
    return app_main(&a, argc, argv);
}
