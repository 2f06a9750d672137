/* Constraints of mapped tables, and tables that are altered: a refused row waits in quarantine, harms no
 * other, and is written when the cause is gone. */
#include "cluster-tests/harness/tables/app.h"

#include <string.h>

#include "cluster-tests/harness/group_sums.h"
#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/tables/counters.h"

APP_TEST(an_incomplete_row_waits_until_a_command_brings_the_rest)
{
    struct app *a = *state;
    app_map_users(a);
    cache(a, "HSET user:51 city Oslo", "1");
    quarantined(a, "user:51", "23502 *name*");
    sql(a, "SELECT count(*) FROM users WHERE id = 51", "0");
    cache(a, "HSET user:51 name Cy", "1");
    sql_soon(a, "SELECT name, city FROM users WHERE id = 51", "Cy|Oslo");
    all_flushed(a);
    sql_soon(a, "SELECT count(*) FROM wb.quarantine", "0");
}

APP_TEST(one_bad_row_among_5000_is_the_only_one_refused)
{
    struct app *a = *state;
    enum { KEYS = 5000, AT_ONCE = 500, BAD = 2345 };
    app_create_users(a);
    app_change(a, "ALTER TABLE users ADD CHECK (visits >= 0); " MAP_USERS(""));
    app_pause_flush(a, true);
    for (unsigned i = 1; i <= KEYS; i++) {
        const char *key = TEXT("%s:%u", i % 50 == 0 ? "plain" : "user", i);
        const struct wbcache_op op = {.kind = WBCACHE_OP_HSET, .key = key, .key_len = strlen(key)};
        const struct wbcache_field fields[] = {
            {"name", 4, key, op.key_len}, {"visits", 6, i == BAD ? "-12" : "123", 3}};
        assert_int_equal(wbcache_send_fields(a->library, &op, fields, 2, NULL), WBCACHE_OK);
        for (unsigned pending = i % AT_ONCE == 0 ? AT_ONCE : 0; pending > 0; pending--) {
            struct wbcache_reply reply;
            assert_int_equal(wbcache_receive(a->library, &reply, APP_WAIT_MS), WBCACHE_OK);
            assert_int_equal(reply.result.code, WBCACHE_OK);
        }
    }
    app_pause_flush(a, false);
    quarantined(a, TEXT("user:%d", BAD), "23514 *visits*");
    group_sums_wait_quarantined(a->cluster, 1, APP_WAIT_MS);
    sql(a, "SELECT count(*), bool_and(visits = 123 AND name = 'user:' || id) FROM users", "4899|t");
    sql(a, "SELECT count(*) FROM wb.entry", "100");
    sql_soon(a, "SELECT convert_from(key, 'UTF8'), sqlstate FROM wb.quarantine", TEXT("user:%d|23514", BAD));
}

/* The lines come first by name and by the time of their mapping. Each try to insert one draws a number. */
static void map_orders(struct app *a, const char *line_pattern)
{
    app_change(a, TEXT("CREATE TABLE orders (id int PRIMARY KEY, customer text); "
                       "CREATE TABLE line (order_id int REFERENCES orders ON DELETE CASCADE, no int, "
                       "sku text, try serial, PRIMARY KEY (order_id, no)); "
                       "SELECT wb.map('%s', 'line', fields => '{sku}'); "
                       "SELECT wb.map('order:<id>', 'orders', fields => '{customer}')",
                      line_pattern));
}

APP_TEST(an_order_and_its_line_arrive_in_one_transaction_at_the_first_try)
{
    struct app *a = *state;
    map_orders(a, "{order:<order_id>}:line:<no>");
    assert_null(strstr(a->warnings, "different slots"));
    say("batches have one row, unless a transaction needs more");
    const struct wbcache_flush_settings small = {.has_batch_rows = true, .batch_rows = 1};
    assert_int_equal(
        wbcache_flush_control(a->library, app_group_of(a, "order:7"), &small, false, NULL), WBCACHE_OK);
    long place = cluster_log_place(a->cluster, 0);
    transaction(a, "order:7",
        WORDS("HSET {order:7}:line:1 sku tea", "SET {order:7}:note x", "HSET order:7 customer Ann"),
        "1 OK 1");
    flushed(a, "order:7");
    sql(a, "SELECT customer, sku, try, o.xmin = l.xmin, o.xmin = e.xmin FROM orders o, line l, wb.entry e",
        "Ann|tea|1|t|t");
    assert_int_equal(cluster_log_find(a->cluster, 0, place, WORDS("violates")), -1);
}

APP_TEST(a_line_in_another_slot_waits_for_its_order)
{
    struct app *a = *state;
    map_orders(a, "line:<order_id>:<no>");
    assert_non_null(strstr(a->warnings, "public.line references public.orders, but their keys lie in "
                                        "different slots; use {order:<order_id>}:line:<no>"));
    assert_true(a->cluster->groups == 1 || app_group_of(a, "order:7") != app_group_of(a, "line:7:3"));
    cache(a, "HSET line:7:3 sku tea", "1");
    quarantined(a, "line:7:3", "23503 *");
    cache(a, "HSET order:7 customer Ann", "1");
    sql_soon(a, "SELECT customer, sku FROM orders, line", "Ann|tea");
    all_flushed(a);
}

APP_TEST(rows_that_a_delete_cascades_to_leave_the_cache)
{
    struct app *a = *state;
    map_orders(a, "{order:<order_id>}:line:<no>");
    assert_non_null(strstr(a->warnings, "ON DELETE CASCADE"));
    transaction(a, "order:7", WORDS("HSET order:7 customer Ann", "HSET {order:7}:line:1 sku tea"), "1 1");
    flushed(a, "order:7");
    sql(a, "INSERT INTO line VALUES (7, 2, 'jam')", "");
    cache(a, "HGETALL {order:7}:line:1", "no=1 order_id=7 sku=tea");
    cache(a, "HGETALL {order:7}:line:2", "no=2 order_id=7 sku=jam");
    cache(a, "DEL order:7", "1");
    flushed(a, "order:7");
    cache_soon(a, "HGETALL {order:7}:line:1", "");
    cache_soon(a, "HGETALL {order:7}:line:2", "");
    sql(a, "SELECT count(*) FROM line", "0");
}

APP_TEST(an_order_that_is_made_anew_has_only_the_lines_that_were_written_since)
{
    struct app *a = *state;
    map_orders(a, "{order:<order_id>}:line:<no>");
    sql(a, "INSERT INTO orders VALUES (7, 'Ann'); INSERT INTO line VALUES (7, 1, 'old'), (7, 2, 'old')", "");
    app_pause_flush(a, true);
    cache(a, "HSET {order:7}:line:3 sku old", "1");
    cache(a, "DEL order:7", "1");
    cache(a, "HSET {order:7}:line:4 sku jam", "1");
    app_pause_flush(a, false);
    transaction(a, "order:7", WORDS("HSET {order:7}:line:5 sku oil", "HSET order:7 customer Bo"), "1 1");
    cache(a, "HSET {order:7}:line:2 sku tea", "1");
    sql_soon(a, "SELECT customer, no, sku FROM orders, line ORDER BY no", "Bo|2|tea Bo|4|jam Bo|5|oil");
    all_flushed(a);
}

APP_TEST(an_order_is_made_anew_only_after_its_cascade_so_that_a_line_by_any_foreign_key_stays)
{
    struct app *a = *state;
    app_change(a,
        "CREATE TABLE orders (id int PRIMARY KEY, code text UNIQUE); "
        "CREATE TABLE line (id int PRIMARY KEY, code text REFERENCES orders (code) ON DELETE CASCADE);"
        "INSERT INTO orders VALUES (7, 'a'); INSERT INTO line VALUES (1, 'a'); "
        "SELECT wb.map('line:<id>', 'line', fields => '{code}'); "
        "SELECT wb.map('order:<id>', 'orders', fields => '{code}')");
    cache(a, "DEL order:7", "1");
    cache(a, "HSET order:7 code a", "1");
    sql(a, "SELECT count(*) FROM line", "0");
    cache(a, "HSET line:2 code a", "1");
    sql_soon(a, "SELECT orders.id, line.id FROM orders JOIN line USING (code)", "7|2");
    all_flushed(a);
}

/* Send @pipeline to the plain port, and free it. */
static void run_pipeline(struct app *a, struct buf *pipeline, int commands)
{
    char addresses[REDIS_ASK_ADDRESSES_BYTES];
    struct redis_client plain;
    struct reply reply;
    redis_ask_plain_addresses(a->cluster, addresses);
    redis_client_init(&plain, addresses, false);
    assert_true(redis_client_connect(&plain, 0) && redis_client_send(&plain, 0, buf_bytes(pipeline)));
    for (int i = 0; i < commands; i++) {
        assert_true(redis_client_receive(&plain, 0, APP_WAIT_MS, &reply));
    }
    redis_client_deinit(&plain);
    buf_deinit(pipeline);
}

APP_TEST(lines_in_other_slots_stay_if_they_follow_their_new_order_in_a_pipeline)
{
    enum { ORDERS = 30 };
    struct app *a = *state;
    map_orders(a, "line:<order_id>:<no>");
    sql(a,
        TEXT("INSERT INTO orders SELECT generate_series(1, %d); INSERT INTO line SELECT id, 1 FROM orders",
            ORDERS),
        "");
    struct buf pipeline = {0};
    for (int i = 1; i <= ORDERS; i++) {
        cache(a, TEXT("EXISTS line:%d:1", i), "1");
        buf_printf(&pipeline, "DEL order:%d\r\nHSET order:%d customer Bo\r\n", i, i);
        buf_printf(&pipeline, "HSET line:%d:1 sku tea\r\nHSET line:%d:2 sku tea\r\n", i, i);
    }
    run_pipeline(a, &pipeline, 4 * ORDERS);
    all_flushed(a);
    sql(a, "SELECT count(sku) FROM line", TEXT("%d", 2 * ORDERS));
}

APP_TEST(lines_stay_if_they_follow_their_new_order_in_a_pipe_into_wbclient)
{
    struct app *a = *state;
    map_orders(a, "line:<order_id>:<no>");
    app_change(a, "ALTER TABLE orders ADD until timestamptz; "
                  "SELECT wb.map('order:<id>', 'orders', value => 'customer', expires => 'until', "
                  "replaces => true)");
    sql(a, "INSERT INTO orders SELECT generate_series(1, 30); INSERT INTO line SELECT id, 1 FROM orders", "");
    struct buf script = {0};
    for (int i = 1; i <= 30; i++) {
        const char *deletes[] = {
            TEXT("DEL order:%d", i), TEXT("mdel order:0 order:%d", i), TEXT("set order:%d Ann pxat 1", i)};
        buf_printf(&script, "exists line:%d:1\n%s\n", i, deletes[i % 3]);
        buf_printf(&script, "set order:%d Bo\nhset line:%d:1 sku tea\n", i, i);
    }
    buf_append(&script, "", 1);
    assert_int_equal(program_wbclient_pipe(a->cluster, (const char *)script.data), 0);
    buf_deinit(&script);
    all_flushed(a);
    sql(a, "SELECT count(sku) FROM line", "30");
}

/* The deletes come through the cluster port. Each kind of child names its order in another way. */
APP_TEST(children_follow_their_new_order_in_a_pipeline_that_lacks_the_delete)
{
    enum { KINDS = 8, ORDERS = 8 * KINDS };
    struct app *a = *state;
    map_orders(a, "line:<order_id>:<no>");
    app_change(a,
        "CREATE TABLE note (id int PRIMARY KEY, order_id int REFERENCES orders ON DELETE CASCADE); "
        "CREATE TABLE memo (id int PRIMARY KEY, order_id int REFERENCES orders ON DELETE CASCADE); "
        "CREATE TABLE load (truck int, order_id int REFERENCES orders ON DELETE CASCADE, "
        "PRIMARY KEY (truck, order_id)); "
        "CREATE TABLE scan (order_id int REFERENCES orders ON DELETE CASCADE, place text); "
        "SELECT wb.map('note:<id>', 'note', '{order_id}'), wb.map('~db1:memo:<id>', 'memo', '{order_id}'), "
        "wb.map('truck:<truck>', 'load', members => 'order_id'), "
        "wb.map('scans:<order_id>', 'scan', appends => '{place}')");
    sql(a,
        TEXT("INSERT INTO orders SELECT generate_series(1, %d); INSERT INTO line SELECT id, 1 FROM orders; "
             "INSERT INTO note SELECT -id, id FROM orders; INSERT INTO memo TABLE note; "
             "INSERT INTO load TABLE note",
            ORDERS),
        "");
    for (int i = 1; i <= ORDERS; i++) {
        const struct {
            const char *commands;
            int replies;
        } children[KINDS] = {
            {TEXT("HSET line:%d:1 sku tea", i), 1},
            {TEXT("HSET note:%d order_id %d", -i, i), 1},
            {TEXT("MULTI\r\nPING\r\nHSET note:%d order_id %d\r\nEXEC", -i, i), 4},
            {TEXT("EVAL \"return redis.call('HSET', KEYS[1], 'order_id', ARGV[1])\" 1 note:%d %d", -i, i), 1},
            {TEXT("SELECT 1\r\nHSET memo:%d order_id %d", -i, i), 2},
            {TEXT("HSET note:%d order_id 00%d", -i, i), 1},
            {TEXT("SADD truck:%d %d", -i, i), 1},
            {TEXT("XADD scans:%d * place dock", i), 1},
        };
        cache(a, TEXT("EXISTS line:%d:1", i), "1");
        cache(a, TEXT("EXISTS note:%d", -i), "1");
        cache(a, TEXT("EXISTS ~db1:memo:%d", -i), "1");
        cache(a, TEXT("SCARD truck:%d", -i), "1");
        cache(a, TEXT("DEL order:%d", i), "1");
        struct buf pipeline = {0};
        buf_printf(&pipeline, "HSET order:%d customer Bo\r\n%s\r\n", i, children[i % KINDS].commands);
        run_pipeline(a, &pipeline, 1 + children[i % KINDS].replies);
    }
    all_flushed(a);
    sql_soon(a,
        "SELECT count(sku), (SELECT count(*) FROM note), (SELECT count(*) FROM memo), "
        "(SELECT count(*) FROM load), (SELECT count(*) FROM scan) FROM line",
        "8|32|8|8|8");
}

APP_TEST(a_pipelined_line_follows_its_new_order_by_any_foreign_key)
{
    struct app *a = *state;
    app_change(a,
        "CREATE TABLE orders (id int PRIMARY KEY, code int UNIQUE); "
        "CREATE TABLE line (id int PRIMARY KEY, code int REFERENCES orders (code) ON DELETE CASCADE); "
        "INSERT INTO orders SELECT i, -i FROM generate_series(1, 10) AS i; INSERT INTO line TABLE orders; "
        "SELECT wb.map('line:<id>', 'line', '{code}'), wb.map('order:<id>', 'orders', '{code}')");
    for (int i = 1; i <= 10; i++) {
        struct buf pipeline = {0};
        cache(a, TEXT("EXISTS line:%d", i), "1");
        buf_printf(&pipeline, "MULTI\r\nDEL order:%d\r\nEXEC\r\n", i);
        buf_printf(&pipeline, "HSET order:%d code %d\r\nHSET line:%d code %d\r\n", i, -i, i, -i);
        run_pipeline(a, &pipeline, 5);
    }
    all_flushed(a);
    sql(a, "SELECT count(*) FROM line", "10");
}

/* Each of the @orders has line 1 and tag 1. The table twin is a copy of those children. */
static void map_orders_with_twins(struct app *a, int orders)
{
    map_orders(a, "{order:<order_id>}:line:<no>");
    app_change(
        a, TEXT("CREATE TABLE tag (order_id int REFERENCES orders ON DELETE CASCADE, no int, "
                "PRIMARY KEY (order_id, no)); INSERT INTO orders SELECT generate_series(1, %d); "
                "INSERT INTO line SELECT id, 1, 'old' FROM orders; INSERT INTO tag SELECT id, 1 FROM orders; "
                "CREATE VIEW child AS SELECT order_id, no, sku FROM line UNION SELECT *, 'tag' FROM tag; "
                "CREATE TABLE twin AS TABLE child; "
                "CREATE UNIQUE INDEX ON twin (order_id, no, (sku = 'tag')); "
                "SELECT wb.map('{order:<order_id>}:tags', 'tag', members => 'no')",
               orders));
}

/* Append a command for the order @id, and do the same to the table twin. */
static void append_step(struct app *a, struct buf *pipeline, int id, char step)
{
    int no = step == 'l' || step == 't' ? 2 : 1;
    if (step == 'O') {
        buf_printf(pipeline, "HSET order:%d customer Bo\r\n", id);
    } else if (step == 'D') {
        buf_printf(pipeline, "DEL order:%d\r\n", id);
        sql_run_or_fail(a->conn, "DELETE FROM twin WHERE order_id = %d", id);
    } else if (step == 'T' || step == 't') {
        buf_printf(pipeline, "SADD {order:%d}:tags %d\r\n", id, no);
        sql_run_or_fail(a->conn, "INSERT INTO twin VALUES (%d, %d, 'tag') ON CONFLICT DO NOTHING", id, no);
    } else {
        buf_printf(pipeline, "HSETNX {order:%d}:line:%d sku new\r\n", id, no);
        sql_run_or_fail(a->conn, "INSERT INTO twin VALUES (%d, %d, 'new') ON CONFLICT DO NOTHING", id, no);
    }
}

/* D deletes the order, and O makes it. L and T add its old line and tag, l and t new ones. */
APP_TEST(a_pipeline_around_a_cascade_does_what_sql_does_whichever_rows_are_in_memory)
{
    static const char *const shapes[] = {"DOT", "DOL", "lD", "tDO", "DlO", "DOlDOL", "ltDOlt"};
    enum { SHAPES = sizeof shapes / sizeof shapes[0], ORDERS = 4 * SHAPES };
    struct app *a = *state;
    map_orders_with_twins(a, ORDERS);
    for (int id = 1; id <= ORDERS; id++) {
        const char *shape = shapes[(id - 1) / 4];
        if (id % 2 == 0) {
            cache(a, TEXT("EXISTS order:%d", id), "1");
        }
        if (id % 4 >= 2) {
            cache(a, TEXT("EXISTS {order:%d}:line:1 {order:%d}:line:2 {order:%d}:tags", id, id, id), "2");
        }
        struct buf pipeline = {0};
        for (const char *step = shape; *step != '\0'; step++) {
            append_step(a, &pipeline, id, *step);
        }
        run_pipeline(a, &pipeline, (int)strlen(shape));
    }
    sql_soon(a, "(TABLE twin EXCEPT TABLE child) UNION (TABLE child EXCEPT TABLE twin) ORDER BY 1", "");
    all_flushed(a);
}

APP_TEST(a_long_pipeline_makes_and_deletes_orders_with_lines)
{
    enum { ORDERS = 300 };
    struct app *a = *state;
    map_orders(a, "{order:<order_id>}:line:<no>");
    struct buf pipeline = {0};
    for (int i = 1; i <= ORDERS; i++) {
        buf_printf(&pipeline, "HSET order:%d customer Bo\r\nHSET {order:%d}:line:1 sku tea\r\n", i, i);
        buf_printf(&pipeline, "DEL order:%d\r\n", i - 1);
    }
    run_pipeline(a, &pipeline, 3 * ORDERS);
    all_flushed(a);
    sql(a, "SELECT id, sku FROM orders LEFT JOIN line ON id = order_id", TEXT("%d|tea", ORDERS));
}

APP_TEST(an_order_that_expires_before_its_first_flush_takes_its_lines_along)
{
    struct app *a = *state;
    map_orders(a, "{order:<order_id>}:line:<no>");
    app_change(a, "ALTER TABLE orders ADD until timestamptz; SELECT wb.map('order:<id>', 'orders', "
                  "fields => '{customer}', expires => 'until', replaces => true)");
    transaction(a, "order:7",
        WORDS("HSET order:7 customer Ann", "HSET {order:7}:line:1 sku tea", "PEXPIRE order:7 5"), "1 1 1");
    all_flushed(a);
    transaction(a, "order:8",
        WORDS("HSET order:8 customer Ann", "HSET {order:8}:line:1 sku tea", "PEXPIRE order:8 1"), "1 1 1");
    cache_soon(a, "HSETNX order:8 customer Bo", "1");
    sql_soon(a, "SELECT id, customer, sku FROM orders LEFT JOIN line ON id = order_id", "8|Bo|NULL");
    all_flushed(a);
}

APP_TEST(members_that_a_cascade_has_deleted_unnoticed_are_inserted_again)
{
    struct app *a = *state;
    map_orders(a, "line:<order_id>:<no>");
    static const char *const options[] = {"", ", score => 'n'", ", value => 'n'"};
    for (int i = 0; i < 3; i++) {
        app_change(a, TEXT("CREATE TABLE t%d (id int REFERENCES orders ON DELETE CASCADE, m int, "
                           "n int NOT NULL DEFAULT 9, PRIMARY KEY (id, m)); "
                           "SELECT wb.map('t%d:<id>', 't%d', members => 'm', watch => false%s)",
                          i, i, i, options[i]));
    }
    for (int life = 1; life <= 2; life++) {
        const char *added = life == 1 ? "1" : "[01]";
        cache(a, "HSET order:7 customer Ann", "1");
        cache(a, "SADD t0:7 1 1", added);
        cache(a, "SADD t0:7 1 2 1", added);
        cache(a, "ZADD t1:7 5 1", added);
        cache(a, "HSET t2:7 1 6", added);
        all_flushed(a);
        sql(a, "TABLE t0 UNION TABLE t1 UNION TABLE t2 ORDER BY n, m", "7|1|5 7|1|6 7|1|9 7|2|9");
        cache(a, "DEL order:7", "1");
    }
}

APP_TEST(without_a_cascade_an_unchanged_member_does_not_undo_a_later_delete_by_sql)
{
    struct app *a = *state;
    map_orders_with_twins(a, 1);
    app_pause_flush(a, true);
    cache(a, "SADD {order:1}:tags 1 2 1", "1");
    sql(a, "DELETE FROM tag", "");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "SELECT no FROM tag ORDER BY no", "2");
}

APP_TEST(an_order_cannot_be_made_anew_while_its_delete_is_refused)
{
    struct app *a = *state;
    map_orders(a, "line:<order_id>:<no>");
    sql(a,
        "CREATE TABLE bill (order_id int REFERENCES orders); INSERT INTO orders VALUES (7, 'Ann');"
        "INSERT INTO bill VALUES (7)",
        "");
    cache(a, "DEL order:7", "1");
    quarantined(a, "order:7", "23503 *bill*");
    cache(a, "HSET order:7 customer Bo", "*the delete is in quarantine*");
    sql(a, "DELETE FROM bill", "");
    all_flushed(a);
    cache(a, "HSET order:7 customer Bo", "1");
}

#define DEFER_MAIL "ALTER TABLE users DROP CONSTRAINT users_mail_key, ADD UNIQUE (mail) DEFERRABLE"

/* MULTI needs both keys in one slot. */
static void map_two_users_with_mail(struct app *a)
{
    app_change(a,
        "UPDATE users SET mail = 'a@x'; INSERT INTO users (id, name, mail) VALUES (44, 'Bo', 'b@x'); "
        "SELECT wb.map('{user}:<id>', 'users', fields => '{name, mail}')");
}

APP_TEST(two_rows_exchange_a_deferrable_unique_value_in_one_step)
{
    struct app *a = *state;
    app_create_users(a);
    sql(a, DEFER_MAIL, "");
    map_two_users_with_mail(a);
    transaction(a, "{user}:42", WORDS("HSET {user}:42 mail b@x", "HSET {user}:44 mail a@x"), "0 0");
    flushed(a, "{user}:42");
    sql(a, "SELECT id, mail FROM users ORDER BY id", "42|b@x 44|a@x");
    sql(a, "SELECT count(DISTINCT xmin::text) FROM users", "1");
}

APP_TEST(an_exchange_waits_until_its_constraint_is_deferrable)
{
    struct app *a = *state;
    app_create_users(a);
    map_two_users_with_mail(a);
    assert_non_null(strstr(a->warnings, "users_mail_key is not DEFERRABLE"));
    transaction(a, "{user}:42", WORDS("HSET {user}:42 mail b@x", "HSET {user}:44 mail a@x"), "0 0");
    quarantined(a, "{user}:42", "23505 *");
    quarantined(a, "{user}:44", "23505 *");
    sql(a, "SELECT id, mail FROM users ORDER BY id", "42|a@x 44|b@x");
    app_change(a, DEFER_MAIL);
    assert_int_equal(wbcache_quarantine_retry(a->library, NULL, 0, NULL), WBCACHE_OK);
    all_flushed(a);
    sql(a, "SELECT id, mail FROM users ORDER BY id", "42|b@x 44|a@x");
}

APP_TEST(a_duplicate_unique_value_never_changes_a_strangers_row)
{
    struct app *a = *state;
    app_map_users(a);
    sql(a, "INSERT INTO users (id, name, mail) VALUES (2, 'Two', 'a@x') RETURNING *, xmin", "2|Two|*");
    const char *before = TEXT("%s", a->answer);
    cache(a, "HSET user:60 name N mail a@x", "2");
    quarantined(a, "user:60", "23505 *");
    sql(a, "SELECT *, xmin FROM users WHERE id <> 42", before);
}

APP_TEST(a_column_that_became_shorter_cuts_no_value)
{
    struct app *a = *state;
    app_map_users(a);
    cache(a, "HSET user:42 city Rome price 1.25", "1");
    flushed(a, "user:42");
    app_pause_flush(a, true);
    cache(a, "HSET user:42 city Bergen", "0");
    sql(a, "ALTER TABLE users ALTER city TYPE varchar(4), ALTER price TYPE numeric(10,1)", "");
    app_pause_flush(a, false);
    cache_soon(a, "HGET user:42 price", "1.3");
    quarantined(a, "user:42", "22001 *");
    cache(a, "HSET user:42 city Tromso", "ERR *at most 4 characters");
    sql(a, "SELECT city FROM users", "Rome");
}

#define RENAME_CITY "ALTER TABLE users RENAME city TO town"
#define MAP_TOWN                                                                                             \
    "SELECT wb.map('user:<id>', 'users', fields => '{name, visits, city=town}', replaces => true)"

/* The load counts in the very column that is renamed. */
static struct counters *count_in_city(struct app *a)
{
    app_create_users(a);
    app_change(a, "INSERT INTO users (id, name) SELECT i, 'N' FROM generate_series(1, 40) i; " MAP_USERS(""));
    struct counters *users = counters_start(
        a, &(struct counters_config){.prefix = "user:", .field = "city", .keys = 40, .pause_ms = 1});
    sql_soon(a, "SELECT count(city) FROM users WHERE id <= 10", "10");
    return users;
}

static void expect_counts_in_town(struct app *a, struct counters *users)
{
    counters_await(users, 100);
    counters_stop(users);
    all_flushed(a);
    counters_expect(users, "SELECT id, town FROM users WHERE id <= 40");
}

APP_TEST(a_renamed_column_stops_only_its_table_until_it_is_mapped_again)
{
    struct app *a = *state;
    struct counters *others = counters_start(
        a, &(struct counters_config){.prefix = "plain:", .field = "n", .keys = 40, .pause_ms = 1});
    struct counters *users = count_in_city(a);
    sql(a, RENAME_CITY "; SELECT clock_timestamp()", "2*");
    sql_soon(a, TEXT("SELECT fresh_as_of > '%s' FROM wb.freshness", a->answer), "t");
    sql_soon(
        a, "SELECT DISTINCT left(convert_from(key, 'UTF8'), 5), sqlstate FROM wb.quarantine", "user:|42703");
    sql(a, "SELECT message FROM wb.check_maps() WHERE severity = 'ERROR'", "*public.users*city*");
    counters_await(others, 100);
    counters_stop(others);
    app_settle(a);
    counters_expect(others, "SELECT substr(convert_from(key, 'UTF8'), 7), fields->>'n' FROM wb.entry");

    sql(a, MAP_TOWN, "user:<id> *");
    sql_soon(a, "SELECT count(*) FROM wb.quarantine", "0");
    expect_counts_in_town(a, users);
}

APP_TEST(a_column_renamed_and_mapped_in_one_transaction_quarantines_nothing)
{
    struct app *a = *state;
    struct counters *users = count_in_city(a);
    long places[CLUSTER_NODES_MAX + 1] = {0};
    for (unsigned node = 1; node <= a->cluster->nodes; node++) {
        places[node] = cluster_log_place(a->cluster, node);
    }
    sql(a, "BEGIN; " RENAME_CITY, "");
    say("a batch or a load meets the lock");
    sql_soon(a, "SELECT count(*) > 0 FROM pg_locks WHERE relation = 'users'::regclass AND NOT granted", "t");
    app_change(a, MAP_TOWN "; COMMIT");
    expect_counts_in_town(a, users);
    for (unsigned node = 1; node <= a->cluster->nodes; node++) {
        assert_int_equal(cluster_log_find(a->cluster, node, places[node], WORDS("warn", " quarantine ")), -1);
    }
}

int main(int argc, char **argv)
{
    struct app app = {0};
    return app_main(&app, argc, argv);
}
