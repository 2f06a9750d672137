/* Others write to a mapped table, and the nodes do not watch: copies are stale, but no flush undoes a change
 * to a column that no command has named. */
#include "cluster-tests/harness/tables/app.h"

#include <string.h>

#include "cluster-tests/harness/tables/counters.h"

static void make_a_stale_copy(struct app *a)
{
    app_map_users(a);
    sql(a, "SELECT watch FROM wb.maps", "UNWATCHED");
    cache(a, "HGET user:42 city", "Oslo");
    sql(a, "UPDATE users SET city = 'Bergen'", "");
    cache(a, "HGET user:42 city", "Oslo");
}

APP_TEST(map_warns_of_stale_reads_and_the_triggers_record_nothing)
{
    struct app *a = *state;
    make_a_stale_copy(a);
    assert_non_null(strstr(a->warnings, "reads of user:<id> will be stale"));
    sql(a, "SELECT count(*) FROM wb.change", "0");
}

APP_TEST(a_stale_copy_does_not_overwrite_a_column_that_was_not_named)
{
    struct app *a = *state;
    make_a_stale_copy(a);
    cache(a, "HSET user:42 visits 9", "0");
    flushed(a, "user:42");
    sql(a, "SELECT city, visits FROM users", "Bergen|9");
    cache(a, "HGET user:42 city", "Bergen");
}

APP_TEST(a_named_column_is_written_even_if_the_copy_had_that_value)
{
    struct app *a = *state;
    make_a_stale_copy(a);
    cache(a, "HSET user:42 city Oslo", "0");
    flushed(a, "user:42");
    sql(a, "SELECT city FROM users", "Oslo");
}

APP_TEST(a_change_of_a_stale_copy_does_not_bring_a_deleted_row_back)
{
    struct app *a = *state;
    make_a_stale_copy(a);
    sql(a, "DELETE FROM users", "");
    cache(a, "HINCRBY user:42 visits 1", "4");
    flushed(a, "user:42");
    sql(a, "SELECT count(*) FROM users", "0");
    cache(a, "EXISTS user:42", "0");
}

APP_TEST(forget_drops_a_clean_copy_but_no_row_and_no_write)
{
    struct app *a = *state;
    make_a_stale_copy(a);
    verified(a, "user:42", "user:42");
    cache(a, "WB.FORGET user:42", "1");
    cache(a, "HGET user:42 city", "Bergen");
    cache_on_each_node(a, "HGET user:42 city", "Bergen");

    app_pause_flush(a, true);
    cache(a, "HSET user:42 visits 9", "0");
    cache(a, "WB.FORGET user:42", "0");
    app_pause_flush(a, false);
    flushed(a, "user:42");
    sql(a, "SELECT city, visits FROM users", "Bergen|9");

    app_change(a, "UPDATE users SET city = 'Rome'; SELECT wb.forget('user:<id>')");
    cache_on_each_node(a, "HGET user:42 city", "Rome");
}

APP_TEST(a_key_that_is_written_all_the_time_shows_another_writers_column)
{
    struct app *a = *state;
    app_map_users(a);
    sql(a, "INSERT INTO users (id, name) SELECT i, 'N' FROM generate_series(1, 10) i", "");
    struct counters *hot =
        counters_start(a, &(struct counters_config){.prefix = "user:", .field = "visits", .keys = 10});
    counters_await(hot, 1000);
    sql(a, "UPDATE users SET city = 'Bergen' WHERE id = 1", "");
    cache_soon(a, "HGET user:1 city", "Bergen");
    sql(a, "UPDATE users SET city = NULL, name = 'Bo' WHERE id = 1", "");
    cache_soon(a, "HMGET user:1 city name", "nil Bo");
    counters_stop(hot);
    all_flushed(a);
    counters_expect(hot, "SELECT id, visits FROM users WHERE id <= 10");
}

int main(int argc, char **argv)
{
    struct app app = {.unwatched = true};
    return app_main(&app, argc, argv);
}
