/* The arguments of wb.map, and wb.unmap, for a role that is no superuser. The nodes do not watch, so that a
 * copy leaves memory only when a test says so. */
#include "cluster-tests/harness/tables/app.h"

#include <inttypes.h>
#include <string.h>

APP_TEST(a_mapping_without_writes_only_reads)
{
    struct app *a = *state;
    app_create_users(a);
    app_change(a, "REVOKE INSERT, UPDATE, DELETE ON users FROM shop; " MAP_USERS(", writes => false"));
    cache(a, "HGET user:42 name", "Ann");
    cache(a, "HSET user:42 name Bo", "ERR *writes => false*");
    cache(a, "HSET user:43 name Bo", "ERR *writes => false*");
    cache(a, "HDEL user:42 city", "ERR *writes => false*");
    cache(a, "DEL user:42", "ERR *writes => false*");
    cache(a, "RENAME user:42 {user:42}:old", "ERR *writes => false*");
    assert_int_equal(wbcache_del(a->library, "user:42", 7, NULL), WBCACHE_INVALID);
    all_flushed(a);
    sql(a, "TABLE users", "42|Ann|Oslo|3|NULL|NULL|s|" ANN_CREATED_AT);
    verified(a, "user:42", "");
}

APP_TEST(a_mapping_without_creates_and_deletes_only_updates)
{
    struct app *a = *state;
    app_create_users(a);
    app_change(
        a, "REVOKE INSERT, DELETE ON users FROM shop; " MAP_USERS(", creates => false, deletes => false"));
    cache(a, "HSET user:43 name Bo", "ERR *creates => false*");
    cache(a, "DEL user:42", "ERR *deletes => false*");
    cache(a, "EXPIRE user:42 0", "ERR *");
    cache(a, "HSET user:42 name Bo", "0");
    all_flushed(a);
    sql(a, "SELECT id, name FROM users", "42|Bo");
}

APP_TEST(a_string_is_one_column)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE page (slug text PRIMARY KEY, body text, author text DEFAULT 'nobody'); "
                  "INSERT INTO page VALUES ('home', 'Hi', 'Ann'), ('old', 'x', 'Bo'), ('draft', NULL, 'Cy'); "
                  "CREATE TABLE hits (day date PRIMARY KEY, n bigint NOT NULL); "
                  "SELECT wb.map('page:<slug>', 'page', value => 'body'); "
                  "SELECT wb.map('hits:<day>', 'hits', value => 'n')");
    cache(a, "GET page:home", "Hi");
    cache(a, "GET page:draft", "nil");
    cache(a, "APPEND page:home !", "3");
    cache(a, "SET page:draft soon", "OK");
    cache(a, "SET page:a:b new", "OK");
    cache(a, "DEL page:old", "1");
    cache(a, "HSET page:other body x", "*must be a string*");
    cache(a, "SET hits:2026-05-01 007", "OK");
    all_flushed(a);
    sql(a, "TABLE page ORDER BY slug", "a:b|new|nobody draft|soon|Cy home|Hi!|Ann");
    cache(a, "INCR hits:2026-05-01", "8");
    cache(a, "INCR hits:2026-05-02", "1");
    all_flushed(a);
    sql(a, "TABLE hits ORDER BY day", "2026-05-01|8 2026-05-02|1");
}

APP_TEST(without_creates_a_string_gets_its_first_value)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE t (id int PRIMARY KEY, n numeric(5,2)); INSERT INTO t VALUES (1), (2), (3); "
                  "SELECT wb.map('n:<id>', 't', value => 'n', creates => false)");
    cache(a, "GET n:1", "nil");
    cache(a, "SET n:1 5", "OK");
    cache(a, "DECR n:2", "-1");
    assert_int_equal(wbcache_incr(a->library, "n:3", 3, 7, NULL, NULL), WBCACHE_OK);
    cache(a, "SET n:4 5", "ERR *creates => false*");
    assert_int_equal(wbcache_set(a->library, "n:4", 3, "5", 1, NULL), WBCACHE_INVALID);
    all_flushed(a);
    cache(a, "GET n:1", "5.00");
    cache(a, "INCRBY n:1 2", "7");
    cache(a, "DEL n:2", "1");
    assert_int_equal(wbcache_incr(a->library, "n:3", 3, 1, NULL, NULL), WBCACHE_OK);
    all_flushed(a);
    cache(a, "SET n:2 5", "ERR *creates => false*");
    sql(a, "TABLE t ORDER BY id", "1|7.00 3|8.00");
}

APP_TEST(what_a_column_cannot_hold_is_refused_at_once)
{
    struct app *a = *state;
    int64_t sum;
    app_change(a, "CREATE TABLE t (id varchar(3) PRIMARY KEY, n smallint, price numeric(4,2) DEFAULT 1.00, "
                  "note text); SELECT wb.map('t:<id>', 't', fields => '{n, price, note}')");
    cache(a, "HSET t:a n x note y", "ERR the field \"n\" of public.t takes an integer from -32768 to 32767");
    cache(a, "HSET t:a note caf\xe9", "ERR *takes UTF-8 without NUL");
    cache(a, "HSET t:abcd n 1", "ERR *takes at most 3 characters");
    cache(a, "HINCRBY t:a price 4", "5");
    cache(a, "HSET t:a n 32767", "1");
    cache(a, "HINCRBY t:a n 1", "ERR *takes an integer*");
    assert_int_equal(wbcache_hincr(a->library, "t:b", 3, "price", 5, 1, NULL, NULL), WBCACHE_OK);
    all_flushed(a);
    cache(a, "HINCRBY t:a price 95", "ERR *numeric(4,2)");
    cache(a, "HINCRBY t:a price 1", "6");
    assert_int_equal(wbcache_hincr(a->library, "t:b", 3, "price", 5, 98, NULL, NULL), WBCACHE_INVALID);
    assert_int_equal(wbcache_hincr(a->library, "t:b", 3, "price", 5, 1, &sum, NULL), WBCACHE_OK);
    assert_int_equal(sum, 3);
    cache(a, "HINCRBYFLOAT t:b price 0.5", "3.5");
    cache(a, "HINCRBY t:b price 1", "ERR hash value is not an integer");
    all_flushed(a);
    sql(a, "TABLE t ORDER BY id", "a|32767|6.00|NULL b|NULL|3.50|NULL");
}

APP_TEST(no_write_creates_a_key_that_misses_its_row)
{
    struct app *a = *state;
    cache(a, "SET {k}:007 old", "OK");
    all_flushed(a);
    app_change(a,
        "CREATE TABLE k (id int PRIMARY KEY, v text); SELECT wb.map('{k}:<id>', 'k', value => 'v'); "
        "CREATE TABLE p (a text, b text, v text, PRIMARY KEY (a, b)); "
        "INSERT INTO p VALUES ('a', 'b:c', 'old'); SELECT wb.map('p:<a>:<b>', 'p', value => 'v')");
    forgotten(a, "{k}:007");
    cache(a, "SET {k}:007 new", "OK");
    cache(a, "EXPIRE {k}:007 100", "1");
    cache(a, "SET {k}:+7 x", "ERR *row of public.k: spell it \"{k}:7\"");
    cache(a, "COPY {k}:007 {k}:07", "ERR *spell it*");
    cache(a, "RENAME {k}:007 {k}:07", "ERR *spell it*");
    cache(a, "MSET {k}:1 x {k}:02 x", "ERR *spell it*");
    cache(a, "EVAL redis.call('incr',KEYS[1]) 1 {k}:07", "ERR *spell it*");
    assert_int_equal(wbcache_set(a->library, "{k}:07", 6, "x", 1, NULL), WBCACHE_INVALID);
    assert_non_null(strstr(wbcache_errmsg(a->library), "spell it"));
    cache(a, "PERSIST {k}:007", "1");
    cache(a, "RENAME {k}:007 {k}:7", "OK");
    cache(a, "SET {k}:007 again", "ERR *spell it*");
    cache(a, "SET {k}:7:cart x", "OK");
    cache(a, "SET p:a:b:c new", "OK");
    cache(a, "SET p:a:b:d new", "ERR *more than one way*");
    all_flushed(a);
    sql(a, "TABLE k", "7|new");
    sql(a, "TABLE p", "a|b:c|new");
    sql(a, "SELECT encode(key, 'escape') FROM wb.entry", "{k}:7:cart");
}

static void map_users_with_expiry(struct app *a)
{
    app_create_users(a);
    app_change(a, "ALTER TABLE users ADD until timestamptz; CREATE INDEX ON users (until); " MAP_USERS(
                      ", expires => 'until'"));
}

APP_TEST(the_expiry_is_a_column_that_only_expire_and_persist_name)
{
    struct app *a = *state;
    map_users_with_expiry(a);
    cache(a, "TTL user:42", "-1");
    sql(a, "UPDATE users SET city = 'Bergen'", "");
    cache(a, "PEXPIREAT user:42 4102444800123", "1");
    flushed(a, "user:42");
    sql(a, "SELECT city, until FROM users", "Bergen|2100-01-01 00:00:00.123+00");
    forgotten(a, "user:42");
    cache(a, "PEXPIRETIME user:42", "4102444800123");
    sql(a, "UPDATE users SET until = '2100-01-02'", "");
    cache(a, "HSET user:42 city Rome", "0");
    flushed(a, "user:42");
    cache(a, "EXPIRETIME user:42", "4102531200");
    cache(a, "PERSIST user:42", "1");
    flushed(a, "user:42");
    sql(a, "SELECT city, until FROM users", "Rome|NULL");
}

APP_TEST(expired_rows_are_deleted_in_memory_or_not)
{
    struct app *a = *state;
    map_users_with_expiry(a);
    sql(a,
        "INSERT INTO users (id, name, until) VALUES (1, 'in memory', NULL), (2, 'forgotten', NULL), "
        "(3, 'never read', now()), (4, 'read too late', '2001-01-01'), (5, 'stays', 'infinity')",
        "");
    cache(a, "EXISTS user:4", "0");
    cache(a, "PEXPIRE user:1 700", "1");
    cache(a, "PEXPIRE user:2 700", "1");
    flushed(a, "user:2");
    forgotten(a, "user:2");
    sql_soon(a, "SELECT id FROM users ORDER BY id", "5 42");
    cache(a, "EXISTS user:1", "0");
    cache(a, "EXISTS user:2", "0");
}

APP_TEST(a_row_whose_value_is_null_has_its_expiry_like_any_other)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE hits (id int PRIMARY KEY, n int, until timestamptz);"
                  "SELECT wb.map('hits:<id>', 'hits', value => 'n', adds => '{n}', expires => 'until')");
    app_pause_flush(a, true);
    sql(a,
        "INSERT INTO hits SELECT i, NULL,"
        " CASE WHEN i <= 3 THEN timestamptz '2100-01-01' ELSE '2001-01-01' END"
        " FROM generate_series(1, 6) AS i",
        "");
    cache(a, "INCR hits:1", "1");
    cache(a, "EXPIRETIME hits:1", "4102444800");
    cache(a, "WB.ADD hits:2 n 2", "OK");
    cache(a, "EXPIRETIME hits:2", "4102444800");
    cache(a, "SET hits:3 3 KEEPTTL", "OK");
    cache(a, "PERSIST hits:3", "1");
    cache(a, "INCRBY hits:4 4", "4");
    cache(a, "WB.ADD hits:5 n 5", "OK");
    app_pause_flush(a, false);
    sql(a, "INSERT INTO hits VALUES (7, NULL, now() + '0.5 s')", "");
    cache(a, "EXISTS hits:6", "0");
    cache(a, "EXISTS hits:7", "0");
    sql_soon(a, "SELECT until < now() - interval '0.1 s' FROM hits WHERE id = 7", "t");
    cache(a, "INCRBY hits:7 7", "7");
    all_flushed(a);
    sql(a, "SELECT id, n, until IS NULL FROM hits ORDER BY id",
        "1|1|f 2|2|f 3|3|t 4|4|t 5|5|t 6|NULL|f 7|7|t");
}

APP_TEST(a_row_whose_expiry_others_have_extended_stays)
{
    struct app *a = *state;
    map_users_with_expiry(a);
    app_pause_flush(a, true);
    sql(a, "UPDATE users SET until = now() + '0.5 s'", "");
    cache_soon(a, "EXISTS user:42", "0");
    sql(a, "UPDATE users SET until = '2100-01-01'", "");
    app_pause_flush(a, false);
    cache_soon(a, "EXPIRETIME user:42", "4102444800");
    sql(a, "SELECT name FROM users", "Ann");

    say("it also gets the writes that were unflushed when its key expired");
    app_pause_flush(a, true);
    sql(a, "INSERT INTO users (id, name, until) VALUES (43, 'Al', now() + '3 s')", "");
    cache(a, "HSET user:43 name Bo", "0");
    cache_soon(a, "EXISTS user:43", "0");
    sql(a, "UPDATE users SET until = '2100-01-01'", "");
    app_pause_flush(a, false);
    cache_soon(a, "EXPIRETIME user:43", "4102444800");
    sql(a, "SELECT name FROM users WHERE id = 43", "Bo");
}

static uint64_t version_of(struct app *a, const char *key)
{
    const struct wbcache_op op = {.kind = WBCACHE_OP_HGETALL, .key = key, .key_len = strlen(key)};
    struct wbcache_result result;
    assert_int_equal(wbcache_do_fields(a->library, &op, NULL, 0, &result), WBCACHE_OK);
    return result.version;
}

APP_TEST(a_version_column_keeps_the_version_of_a_write)
{
    struct app *a = *state;
    app_create_users(a);
    app_change(a, "ALTER TABLE users ADD row_version bigint; " MAP_USERS(", version => 'row_version'"));
    say("while the column is NULL, the version is derived");
    assert_true(version_of(a, "user:42") >= UINT64_C(1) << 62);
    uint64_t first, second;
    assert_int_equal(wbcache_hincr(a->library, "user:42", 7, "visits", 6, 1, NULL, &first), WBCACHE_OK);
    flushed(a, "user:42");
    sql(a, "SELECT row_version FROM users", TEXT("%" PRIu64, first));
    forgotten(a, "user:42");
    assert_int_equal(version_of(a, "user:42"), first);
    assert_int_equal(wbcache_hincr(a->library, "user:42", 7, "visits", 6, 1, NULL, &second), WBCACHE_OK);
    assert_true(second > first);
    flushed(a, "user:42");
    sql(a, "SELECT visits, row_version FROM users", TEXT("5|%" PRIu64, second));
    verified(a, "user:42", "");
}

APP_TEST(a_soft_delete_marks_the_row_and_a_new_hash_revives_it)
{
    struct app *a = *state;
    app_create_users(a);
    app_change(a, "ALTER TABLE users ADD deleted_at timestamptz; " MAP_USERS(", deletes => 'deleted_at'"));
    cache(a, "DEL user:42", "1");
    flushed(a, "user:42");
    sql(a, "SELECT name, city, deleted_at IS NOT NULL FROM users", "Ann|Oslo|t");
    forgotten(a, "user:42");
    cache(a, "EXISTS user:42", "0");
    cache(a, "HSET user:42 name New", "1");
    flushed(a, "user:42");
    sql(a, "SELECT name, city, visits, secret, deleted_at FROM users", "New|NULL|0|s|NULL");
}

APP_TEST(bumps_let_the_applications_optimistic_lock_see_the_cache)
{
    struct app *a = *state;
    app_create_users(a);
    app_change(a,
        "ALTER TABLE users ADD lock_version int NOT NULL DEFAULT 7, ADD updated_at timestamptz; " MAP_USERS(
            ""));
    assert_non_null(strstr(a->warnings, "lock_version"));
    app_change(a, MAP_USERS(", bumps => '{lock_version, updated_at}', replaces => true"));
    cache(a, "HSET user:42 city Bergen", "0");
    flushed(a, "user:42");
    sql(a, "SELECT city, lock_version, updated_at > now() - interval '1 h' FROM users", "Bergen|8|t");
}

APP_TEST(keys_of_the_pattern_are_refused_or_moved_into_the_table)
{
    struct app *a = *state;
    app_create_users(a);
    cache(a, "HSET user:1 name Bo price 2", "2");
    cache(a, "HSET user:2 name Cy", "1");
    cache(a, "SET user:2:cart tea", "OK");
    cache(a, "EXISTS user:42", "0");
    all_flushed(a);
    sql(a, MAP_USERS(""), "ERROR * 2 *moves => true*");
    app_change(a, MAP_USERS(", moves => true"));
    sql(a, "SELECT id, name, price FROM users ORDER BY id", "1|Bo|2.00 2|Cy|NULL 42|Ann|NULL");
    sql(a, "SELECT convert_from(key, 'UTF8') FROM wb.entry", "user:2:cart");
    cache(a, "HGETALL user:1", "created_at=* id=1 name=Bo price=2.00 visits=0");
    cache(a, "EXISTS user:42", "1");
}

APP_TEST(a_new_mapping_takes_unflushed_writes_but_no_deletes)
{
    struct app *a = *state;
    app_create_users(a);
    app_pause_flush(a, true);
    cache(a, "HSET user:1 name Bo", "1");
    cache(a, "SET user:2 text", "OK");
    cache(a, "HSET user:42 name Cached", "1");
    cache(a, "DEL user:42", "1");
    sql(a, MAP_USERS(""), "user:<id> *");
    app_pause_flush(a, false);
    quarantined(a, "user:2", "WB005 *");
    app_settle(a);
    sql(a, "SELECT id, name FROM users ORDER BY id", "1|Bo 42|Ann");
    sql(a, "SELECT count(*) FROM wb.entry", "0");
    cache(a, "HGET user:42 name", "Ann");
}

APP_TEST(after_unmap_the_keys_are_ordinary_and_the_rows_stay)
{
    struct app *a = *state;
    app_map_users(a);
    cache(a, "HSET user:42 city Bergen", "0");
    flushed(a, "user:42");
    app_change(a, "SELECT wb.unmap('user:<id>')");
    cache(a, "EXISTS user:42", "0");
    cache(a, "SET user:42 text", "OK");
    flushed(a, "user:42");
    sql(a, "SELECT convert_from(value, 'UTF8') FROM wb.entry", "text");
    cache(a, "DEL user:42", "1");
    flushed(a, "user:42");
    sql(a, "SELECT name, city FROM users", "Ann|Bergen");
    sql(a, "SELECT count(*) FROM pg_trigger WHERE tgrelid = 'users'::regclass", "0");
}

/* user:1 is only in the table, user:2 was written, user:42 was read, and cart is an ordinary key. */
static void use_three_rows_and_a_key(struct app *a, const char *mapping)
{
    app_create_users(a);
    sql(a, "INSERT INTO users (id, name) VALUES (1, 'Bo'), (2, 'Cy')", "");
    app_change(a, mapping);
    cache(a, "HSET user:2 city Rome", "1");
    cache(a, "HGET user:42 name", "Ann");
    cache(a, "SET cart tea", "OK");
    all_flushed(a);
}

static void expect_flushall_to_spare_the_rows(struct app *a)
{
    cache(a, "HSET user:3 name Dirty", "1");
    cache_on_leaders(a, "FLUSHALL", "");
    all_flushed(a);
    cache(a, "EXISTS cart", "0");
    sql(a, "SELECT id FROM users ORDER BY id", "1 2 3 42");
    cache(a, "HGET user:42 name", "Ann");
}

APP_TEST(rows_are_not_listed_and_flushall_spares_them)
{
    struct app *a = *state;
    use_three_rows_and_a_key(a, MAP_USERS(""));
    cache_on_leaders(a, "DBSIZE", "1");
    cache_on_leaders(a, "RANDOMKEY", "cart");
    cache_on_leaders(a, "SCAN", "cart");
    cache_on_leaders(a, "SCAN MATCH user:*", "");
    cache_on_leaders(a, "KEYS *", "cart");
    expect_flushall_to_spare_the_rows(a);
    cache_on_leaders(a, "DBSIZE", "0");
    cache_on_leaders(a, "RANDOMKEY", "");
}

APP_TEST(listed_rows_are_listed_and_flushall_spares_them_too)
{
    struct app *a = *state;
    use_three_rows_and_a_key(a, MAP_USERS(", listed => true"));
    cache_on_leaders(a, "DBSIZE", "3"); /* those in memory */
    cache_on_leaders(a, "SCAN", "cart user:1 user:2 user:42");
    cache_on_leaders(a, "SCAN COUNT 1", "cart user:1 user:2 user:42");
    cache_on_leaders(a, "SCAN MATCH user:4*", "user:42");
    cache_on_leaders(a, "SCAN TYPE hash", "user:1 user:2 user:42");
    cache_on_leaders(a, "KEYS *", "cart user:1 user:2 user:42");
    expect_flushall_to_spare_the_rows(a);
    cache_on_leaders(a, "RANDOMKEY", "user:*");
}

int main(int argc, char **argv)
{
    struct app app = {.unwatched = true,
        .plain_role = true,
        .settings = {"allow_flushdb=true", "flush.expiry_sweep_ms=200"}};
    return app_main(&app, argc, argv);
}
