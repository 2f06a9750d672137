/* Migrations: an open transaction delays only the table that it changes, and loses no write. */
#include "cluster-tests/harness/tables/app.h"

#define PAGES "SELECT id, views FROM pages ORDER BY id"
#define ENTRIES                                                                                              \
    "SELECT convert_from(key, 'UTF8'), convert_from(value, 'UTF8') FROM wb.entry WHERE key LIKE 'page:%' "   \
    "ORDER BY 1"
#define MAP_PAGES(more) "SELECT wb.map('page:<id>', 'pages', value => 'views'" more ");"

static void create_tables(struct app *a)
{
    app_change(a, "CREATE TABLE pages (id serial PRIMARY KEY, views int); INSERT INTO pages VALUES (1, 100);"
                  "CREATE TABLE others (id int PRIMARY KEY, n int);"
                  "SELECT wb.map('other:<id>', 'others', value => 'n')");
}

static PGconn *migration_begin(struct app *a, const char *statements)
{
    PGconn *migration = sql_connect_or_fail(a->cluster->database);
    say("S BEGIN; %s", statements);
    sql_run_or_fail(migration, "BEGIN; %s", statements);
    return migration;
}

static void migration_end(struct app *a, PGconn *migration, const char *command)
{
    say("S %s", command);
    sql_run_or_fail(migration, "%s", command);
    PQfinish(migration);
    app_settle(a);
    all_flushed(a);
}

/* Load and write a new row of another table. */
static void assert_other_table_goes_on(struct app *a)
{
    const unsigned id = scenario_random(a->scenario, 1000000000);
    cache(a, TEXT("INCR other:%u", id), "1");
    sql_soon(a, TEXT("SELECT n FROM others WHERE id = %u", id), "1");
}

static void assert_other_keys_go_on(struct app *a)
{
    const unsigned id = scenario_random(a->scenario, 1000000000);
    cache(a, TEXT("INCR plain:%u", id), "1");
    sql_soon(a, TEXT("SELECT count(*) FROM wb.entry WHERE key = 'plain:%u'", id), "1");
    assert_other_table_goes_on(a);
}

/* This comes first: soon after a lock, batches look for locks, and so would not reconnect. */
APP_TEST(mapped_tables_do_not_wait_for_a_lock_on_the_entries)
{
    struct app *a = *state;
    create_tables(a);
    cache(a, "SET page:2 old", "OK");
    all_flushed(a);
    PGconn *migration = migration_begin(a, "SELECT wb.watch(true)");
    cache(a, "SET page:1 new", "OK");
    cache(a, "DEL page:2", "1");
    assert_other_table_goes_on(a);
    migration_end(a, migration, "COMMIT");
    sql(a, ENTRIES, "page:1|new");
}

APP_TEST(only_the_table_waits_for_a_transaction_that_is_rolled_back)
{
    static const char *const statements[] = {"SELECT wb.unmap('page:<id>')",
        MAP_PAGES(", listed => true, replaces => true, moves => true"), "DROP TABLE pages",
        "TRUNCATE pages RESTART IDENTITY",
        "SELECT wb.forget('page:<id>'), wb.upgrade_triggers(), wb.anchor_parts(), wb.check_maps()"};
    struct app *a = *state;
    create_tables(a);
    app_change(a, MAP_PAGES(""));
    for (size_t i = 0; i < sizeof statements / sizeof *statements; i++) {
        cache(a, "GET page:1", TEXT("%zu", 100 + i));
        PGconn *migration = migration_begin(a, statements[i]);
        sql(a, "SELECT length(wb.map_encode_all()) > 0", "t"); /* as a flush that connects anew does */
        cache(a, "INCR page:1", TEXT("%zu", 101 + i));
        assert_other_keys_go_on(a);
        migration_end(a, migration, "ROLLBACK");
        sql(a, PAGES, TEXT("1|%zu", 101 + i));
        sql(a, ENTRIES, "");
    }
}

APP_TEST(a_write_that_has_waited_for_unmap_stays_out_of_the_table)
{
    struct app *a = *state;
    create_tables(a);
    app_change(a, MAP_PAGES(", watch => false"));
    PGconn *migration = migration_begin(a, "SELECT wb.unmap('page:<id>')");
    cache(a, "INCR page:1", "101");
    assert_other_keys_go_on(a);
    migration_end(a, migration, "COMMIT");
    sql(a, PAGES, "1|100");
    sql(a, ENTRIES, "page:1|101");
}

/* Key 2 is moved and then written, 3 is only moved, and 4 is flushed behind the move. */
static void write_during_move(struct app *a, const char *end)
{
    create_tables(a);
    cache(a, "SET page:2 20", "OK");
    cache(a, "SET page:3 30", "OK");
    all_flushed(a);
    PGconn *migration = migration_begin(a, MAP_PAGES(", moves => true"));
    cache(a, "INCR page:2", "21");
    cache(a, "SET page:4 40", "OK");
    assert_other_keys_go_on(a);
    sql_soon(a, ENTRIES, "page:2|20 page:3|30 page:4|40");
    migration_end(a, migration, end);
}

APP_TEST(keys_that_are_written_during_their_move_reach_the_table)
{
    struct app *a = *state;
    write_during_move(a, "COMMIT");
    sql(a, PAGES, "1|100 2|21 3|30 4|40");
    sql(a, ENTRIES, "");
}

APP_TEST(keys_stay_entries_if_their_move_is_rolled_back)
{
    struct app *a = *state;
    write_during_move(a, "ROLLBACK");
    sql(a, PAGES, "1|100");
    sql(a, ENTRIES, "page:2|21 page:3|30 page:4|40");
}

/* Until the COMMIT no leader knows the mappings, just as in the moment after it. */
APP_TEST(increments_that_a_leader_took_for_new_keys_add_to_their_rows)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE pages (id serial PRIMARY KEY, views int); INSERT INTO pages VALUES (1, 100);"
                  "CREATE TABLE posts (id int PRIMARY KEY, likes int DEFAULT 7, paid numeric, title text);"
                  "INSERT INTO posts SELECT g, 100, 1, 'old' FROM generate_series(1, 4) AS g");
    app_pause_flush(a, true);
    PGconn *migration = migration_begin(a, MAP_PAGES(", adds => '{views}', creates => false") //
        "SELECT wb.map('post:<id>', 'posts', '{title}', adds => '{likes, paid}')");
    cache(a, "INCRBY page:1 5", "5");
    cache(a, "DECR page:1", "4");
    cache(a, "HINCRBY post:1 likes 2", "2");
    transaction(a, "post:1", WORDS("HINCRBY post:1 likes 1", "HINCRBYFLOAT post:1 paid 0.5"), "3 0.5");
    cache(a, "HINCRBY post:9 likes 2", "2");
    say("these keys are no sums of increments");
    transaction(a, "post:2", WORDS("HSET post:2 likes 5", "HINCRBY post:2 likes 1"), "1 6");
    transaction(a, "post:3", WORDS("HINCRBY post:3 likes 1", "HSET post:3 likes 5"), "1 0");
    cache(a, "HINCRBY post:4 title 1", "1");
    sql_run_or_fail(migration, "COMMIT");
    PQfinish(migration);
    app_pause_flush(a, false);
    app_settle(a);
    cache(a, "HINCRBY post:1 likes 10", "113");
    cache(a, "INCR page:1", "105");
    flushed(a, "page:1");
    flushed(a, "post:1");
    flushed(a, "post:9");
    for (int i = 2; i <= 4; i++) {
        quarantined(a, TEXT("post:%d", i), "WB007 *");
    }
    sql(a, PAGES, "1|105");
    sql(a, "TABLE posts ORDER BY id", "1|113|1.5|old 2|100|1|old 3|100|1|old 4|100|1|old 9|9|NULL|NULL");
}

int main(int argc, char **argv)
{
    struct app app = {0};
    return app_main(&app, argc, argv);
}
