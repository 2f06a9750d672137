/* A table is mapped with max_age: it gets no trigger, and reads follow SQL within that time. The nodes do not
 * watch, so nothing but the age can bring a change in. */
#include "cluster-tests/harness/tables/app.h"

#include <string.h>

#include "cluster-tests/harness/tables/counters.h"
#include "cluster-tests/harness/tables/watch_status.h"

#define POSTS                                                                                                \
    "CREATE TABLE posts (id int PRIMARY KEY, title text, views bigint NOT NULL DEFAULT 0, seen int);"        \
    "INSERT INTO posts SELECT i, 'a', 0, 5 FROM generate_series(1, 10) AS i;"
#define MAP_POSTS(more)                                                                                      \
    "SELECT wb.map('post:<id>', 'posts', fields => '{title}', adds => '{views}', highest => '{seen}', " more \
    ")"

static uint64_t old_copies_used(struct app *a)
{
    struct wbcache_status *status = cluster_status(a->cluster);
    uint64_t n = 0;
    for (unsigned node = 1; node <= a->cluster->nodes; node++) {
        n += watch_status_of(status, node).old_copies_used;
    }
    wbcache_status_free(status);
    return n;
}

APP_TEST(reads_follow_sql_without_a_trigger_or_a_warning)
{
    struct app *a = *state;
    app_change(a, POSTS MAP_POSTS("max_age => 0.2, listed => true"));
    assert_null(strstr(a->warnings, "stale"));
    sql(a, "SELECT count(*) FROM pg_trigger WHERE tgrelid = 'posts'::regclass", "0");
    sql(a, "SELECT watch, max_age FROM wb.maps", "max_age|0.2");
    cache_on_each_node(a, "HGET post:1 title", "a");
    cache(a, "EXISTS post:11", "0");
    sql(a, "UPDATE posts SET title = 'b'; DELETE FROM posts WHERE id > 1; INSERT INTO posts VALUES (11)", "");
    cache_on_leaders(a, "KEYS post:*", "post:1 post:11");
    cache_on_each_node(a, "HGET post:1 title", "b");
    cache_soon(a, "EXISTS post:11", "1");
}

APP_TEST(a_write_just_after_sql_is_not_lost_in_a_young_copy)
{
    struct app *a = *state;
    app_change(a, POSTS MAP_POSTS("max_age => 3600, creates => false"));
    cache(a, "EXISTS post:11", "0");
    cache(a, "EXISTS post:12", "0");
    cache(a, "HGET post:1 seen", "5");
    cache(a, "HGET post:2 seen", "5");
    cache(a, "HDEL post:3 title", "1");
    flushed(a, "post:3");
    sql(a, "INSERT INTO posts VALUES (11), (12); UPDATE posts SET seen = 0, title = 'b'", "");
    cache(a, "HGET post:1 seen", "5");
    cache(a, "HINCRBY post:11 views 1", "1");
    cache(a, "DEL post:12", "1");
    cache(a, "HSET post:1 title a seen 3", "0");
    cache(a, "WB.ADD post:2 views 1 seen 3", "OK");
    cache(a, "HDEL post:3 title", "1");
    all_flushed(a);
    sql(a, "SELECT * FROM posts WHERE id NOT BETWEEN 4 AND 10 ORDER BY id",
        "1|a|0|3 2|b|1|3 3|NULL|0|0 11|b|1|0");
}

/* Each copy has 5 when SQL sets 100. */
APP_TEST(a_write_that_is_computed_from_a_young_copy_does_not_undo_sql)
{
    static const char *const writes[][2] = {{"INCRBY n:1 1", "101"}, {"INCRBYFLOAT n:2 1", "101"},
        {"APPEND n:3 7", "4"}, {"GETSET n:4 7", "100"}, {"GETDEL n:5", "100"}, {"DELIFEQ n:6 5", "0"},
        {"DEL n:12", "0"}, {"COPY n:7 {n:7}copy", "1"}, {"GET {n:7}copy", "100"},
        {"HINCRBY post:1 title 1", "101"},
        {"EVAL return(redis.call('SET','n:8',2*redis.call('GET','n:8'))) 0", "OK"}};
    struct app *a = *state;
    app_change(a, "CREATE TABLE numbers AS SELECT generate_series(1, 12) AS id, 5 AS n;"
                  "ALTER TABLE numbers ADD PRIMARY KEY (id);"
                  "SELECT wb.map('n:<id>', 'numbers', value => 'n', max_age => 3600);" POSTS
                  "UPDATE posts SET title = '5';" MAP_POSTS("max_age => 3600"));
    cache(a, "HGET post:1 title", "5");
    for (int id = 1; id <= 12; id++) {
        cache(a, TEXT("GET n:%d", id), "5");
    }
    sql(a, "UPDATE numbers SET n = CASE WHEN id < 12 THEN 100 END; UPDATE posts SET title = '100'", "");
    for (size_t i = 0; i < sizeof writes / sizeof *writes; i++) {
        cache(a, writes[i][0], writes[i][1]);
    }
    cache(a, "WATCH n:9", "OK");
    cache(a, "GET n:9", "5");
    transaction(a, "n:9", (const char *const[]){"SET n:9 6", NULL}, "nil");
    transaction(a, "n:11", (const char *const[]){"GET n:11", "SET n:11 0", NULL}, "100 OK");
    const struct wbcache_op op = {
        .kind = WBCACHE_OP_APPEND, .key = "n:10", .key_len = 4, .value = "1", .value_len = 1};
    struct wbcache_result result;
    assert_int_equal(wbcache_do(a->library, &op, &result), WBCACHE_OK);
    all_flushed(a);
    sql(a, "SELECT n FROM numbers ORDER BY id", "101 101 1007 7 100 100 200 100 1001 0 NULL");
}

APP_TEST(a_write_that_ignores_the_copy_needs_no_load)
{
    static const char *const writes[][2] = {{"WB.ADD post:1 seen 9", "OK"},
        {"HSET post:1 title b seen 10", "0"}, {"WB.ADD post:1 seen 11", "OK"},
        {"HINCRBY post:1 views 1", "1"}, {"HSET post:1 views 7", "0"}, {"HINCRBY post:1 views 1", "8"}};
    struct app *a = *state;
    app_change(a, POSTS MAP_POSTS("max_age => 3600"));
    cache(a, "HGET post:1 title", "a");
    const uint64_t before = old_copies_used(a);
    app_pause_flush(a, true);
    sql(a, "BEGIN; LOCK TABLE posts", "");
    for (size_t i = 0; i < sizeof writes / sizeof *writes; i++) {
        cache(a, writes[i][0], writes[i][1]);
    }
    assert_int_equal(old_copies_used(a), before);
    sql(a, "COMMIT", "");
    app_pause_flush(a, false);
}

APP_TEST(the_first_addition_after_an_update_looks_for_the_row_but_can_do_without)
{
    struct app *a = *state;
    app_change(a, POSTS MAP_POSTS("max_age => 3600"));
    app_pause_flush(a, true);
    cache(a, "HINCRBY post:1 views 100", "100");
    cache(a, "HINCRBY post:2 views 100", "100");
    sql(a, "DELETE FROM posts WHERE id = 1", "");
    cache(a, "WB.ADD post:1 views 1", "OK");
    const uint64_t before = old_copies_used(a);
    sql(a, "BEGIN; LOCK TABLE posts", "");
    cache(a, "WB.ADD post:2 views 1", "OK");
    assert_int_equal(old_copies_used(a), before + 1);
    sql(a, "COMMIT", "");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "SELECT views FROM posts WHERE id <= 2 ORDER BY id", "1 101");
}

APP_TEST(a_write_whose_reply_promises_the_row_finds_that_sql_has_deleted_it)
{
    struct app *a = *state;
    const struct wbcache_op op = {
        .kind = WBCACHE_OP_HSET, .key = "post:1", .key_len = 6, .level = WBCACHE_FLUSHED};
    app_change(a, POSTS MAP_POSTS("max_age => 3600"));
    cache(a, "HGET post:1 title", "a");
    sql(a, "DELETE FROM posts", "");
    struct wbcache_result result;
    assert_int_equal(
        wbcache_do_fields(a->library, &op, &(struct wbcache_field){"title", 5, "b", 1}, 1, &result),
        WBCACHE_OK);
    sql(a, "SELECT id, title FROM posts", "1|b");
}

APP_TEST(a_cascade_that_is_added_later_is_seen_long_before_the_maximum_age)
{
    struct app *a = *state;
    app_change(a,
        POSTS "CREATE TABLE blogs (id int PRIMARY KEY, name text); INSERT INTO blogs VALUES (1, 'b');"
              "SELECT wb.map('blog:<id>', 'blogs', '{name}', watch => false);" MAP_POSTS("max_age => 3600"));
    app_change(a, "ALTER TABLE posts ADD blog int DEFAULT 1 REFERENCES blogs ON DELETE CASCADE");
    cache(a, "EXISTS post:1", "1");
    cache(a, "DEL blog:1", "1");
    cache_soon(a, "EXISTS post:1", "0");
}

APP_TEST(a_write_finds_that_sql_has_expired_its_row)
{
    struct app *a = *state;
    app_change(a,
        POSTS "ALTER TABLE posts ADD ends timestamptz DEFAULT now() + '1 day';"
              "ALTER TABLE posts ALTER ends DROP DEFAULT;" MAP_POSTS("max_age => 3600, expires => 'ends'"));
    for (int id = 1; id <= 5; id++) {
        cache(a, TEXT("HGET post:%d title", id), "a");
    }
    sql(a, "UPDATE posts SET ends = now() - interval '1 s'", "");
    cache(a, "EXPIRE post:1 3600", "0");
    cache(a, "PERSIST post:2", "0");
    cache(a, "HSET post:3 title b", "1");
    cache(a, "HINCRBY post:4 views 1", "1");
    cache(a, "WB.ADD post:5 views 2", "OK");
    all_flushed(a);
    sql(a, "SELECT id, title, views FROM posts WHERE (ends < now()) IS NOT TRUE ORDER BY id",
        "3|b|0 4|NULL|1 5|NULL|2");
}

APP_TEST(a_plain_set_replaces_a_row_that_sql_has_expired)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE tokens (id int PRIMARY KEY, v text, unmapped text, ends timestamptz);"
                  "INSERT INTO tokens VALUES (1, 'a', 'old');"
                  "SELECT wb.map('token:<id>', 'tokens', value => 'v', expires => 'ends', max_age => 3600)");
    cache(a, "GET token:1", "a");
    sql(a, "UPDATE tokens SET ends = now() - interval '1 s'", "");
    cache(a, "SET token:1 b", "OK");
    flushed(a, "token:1");
    sql(a, "TABLE tokens", "1|b|NULL|NULL");
}

APP_TEST(a_row_that_sql_has_deleted_does_not_pass_on_what_was_set_once)
{
    struct app *a = *state;
    app_change(a,
        POSTS "SELECT wb.map('post:<id>', 'posts', once => '{title}', adds => '{views}', max_age => 3600)");
    cache(a, "HGET post:1 title", "a");
    sql(a, "DELETE FROM posts", "");
    cache(a, "WB.ADD post:1 views 1 title b", "OK");
    flushed(a, "post:1");
    sql(a, "SELECT id, title, views FROM posts", "1|b|1");
}

APP_TEST(a_transaction_does_not_take_a_row_that_sql_has_removed_for_a_soft_deleted_one)
{
    struct app *a = *state;
    app_change(
        a, POSTS "ALTER TABLE posts ADD gone timestamptz;" MAP_POSTS("max_age => 0.1, deletes => 'gone'"));
    app_pause_flush(a, true);
    cache(a, "HINCRBY post:1 views 100", "100");
    sql(a, "DELETE FROM posts", "");
    cache_soon(a, "EXISTS post:1", "0");
    app_pause_flush(a, false);
    transaction(a, "post:1", (const char *const[]){"EXISTS post:1", "WB.ADD post:1 views 1", NULL}, "0 OK");
    all_flushed(a);
    sql(a, "SELECT id, views FROM posts", "1|1");
}

APP_TEST(a_cached_row_expires_when_sql_says_so)
{
    struct app *a = *state;
    app_change(
        a, POSTS "ALTER TABLE posts ADD ends timestamptz;" MAP_POSTS("max_age => 3600, expires => 'ends'"));
    cache(a, "HGET post:1 title", "a");
    cache(a, "HINCRBY post:2 views 1", "1");
    cache(a, "EXISTS post:11", "0");
    all_flushed(a);
    sql(a, "INSERT INTO posts VALUES (11); UPDATE posts SET ends = now()", "");
    sql_soon(a, "SELECT count(*) FROM posts", "0");
}

APP_TEST(counts_stay_exact_while_busy_rows_are_loaded_again)
{
    struct app *a = *state;
    app_change(a, POSTS MAP_POSTS("max_age => 0.1"));
    struct counters *hot =
        counters_start(a, &(struct counters_config){.prefix = "post:", .field = "views", .keys = 10});
    for (unsigned round = 1; round <= 5; round++) {
        counters_await(hot, 300 * round);
        sql(a, TEXT("UPDATE posts SET title = '%u' WHERE id = 1", round), "");
        cache_soon(a, "HGET post:1 title", TEXT("%u", round));
    }
    counters_stop(hot);
    all_flushed(a);
    counters_expect(hot, "SELECT id, views FROM posts");
}

APP_TEST(a_locked_table_is_served_from_old_copies_and_the_status_says_so)
{
    struct app *a = *state;
    app_change(a, POSTS MAP_POSTS("max_age => 0.1"));
    cache(a, "HINCRBY post:1 views 1", "1");
    flushed(a, "post:1");
    const uint64_t before = old_copies_used(a);
    sql(a, "BEGIN; LOCK TABLE posts; UPDATE posts SET views = views + 100; SELECT pg_sleep(0.1)", "");
    cache(a, "HGET post:1 views", "1");
    assert_int_equal(old_copies_used(a), before + 1);
    sql(a, "COMMIT", "");
    cache_soon(a, "HGET post:1 views", "101");
}

int main(int argc, char **argv)
{
    struct app app = {.unwatched = true};
    return app_main(&app, argc, argv);
}
