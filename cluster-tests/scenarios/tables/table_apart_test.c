/* A table that refuses many rows holds up no other table, and leaves room for the others in the dirty budget.
 * Its rows arrive once, without an operator. */
#include "cluster-tests/harness/tables/app.h"

#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/clients/redis_bulk.h"
#include "cluster-tests/harness/group_sums.h"
#include "cluster-tests/harness/program.h"

enum { BUDGET = 17000, SHARE = 16000, ROWS = 15000 };

/* All keys have one hash tag, and so one group. The sequence `tries` counts the statements on `page`, and a
 * row of `orders` notes how many came before it. */
static void create_tables(struct app *a, const char *constraint, const char *options)
{
    app_change(
        a, TEXT("CREATE SEQUENCE tries; CREATE FUNCTION count_try() RETURNS trigger LANGUAGE plpgsql"
                " AS $$ BEGIN PERFORM nextval('public.tries'); RETURN NULL; END $$;"
                "CREATE TABLE page (id int PRIMARY KEY, views int NOT NULL DEFAULT 0, CONSTRAINT bad %s);"
                "CREATE TRIGGER count_try BEFORE INSERT ON page EXECUTE FUNCTION count_try();"
                "CREATE TABLE orders (id int PRIMARY KEY, items int, tries bigint DEFAULT nextval('tries'));"
                "SELECT wb.map('{a}page:<id>', 'page', adds => '{views}'%s),"
                " wb.map('{a}order:<id>', 'orders', adds => '{items}')",
               constraint, options));
}

/* Put an order behind ROWS pages, and return the number of statements on `page` that it has waited for. */
static long tries_before_an_order(struct app *a)
{
    app_pause_flush(a, true);
    redis_bulk(a->cluster, "WB.ADD {a}page:# views 1", 0, ROWS);
    cache(a, "WB.ADD {a}order:1 items 1", "OK");
    app_pause_flush(a, false);
    sql_soon(a, "SELECT tries FROM orders", "[1-9]*");
    return strtol(a->answer, NULL, 10);
}

static void repair_and_count(struct app *a, unsigned rows)
{
    sql(a, "ALTER TABLE page DROP CONSTRAINT bad", "");
    all_flushed(a);
    sql(a, "SELECT count(*), min(views), max(views) FROM page", TEXT("%u|1|1", rows));
}

APP_TEST(a_table_that_refuses_all_rows_costs_few_tries_and_takes_only_its_share)
{
    struct app *a = *state;
    create_tables(a, "CHECK (views < 1)", "");
    assert_in_range(tries_before_an_order(a), 1, ROWS / 20);
    redis_bulk(a->cluster, "WB.ADD {a}page:# views 1", ROWS, SHARE - ROWS - 300);
    unsigned rows = SHARE - 300; /* rows that are being retried count twice in a table's share */
    for (cache(a, TEXT("WB.ADD {a}page:%u views 1", rows), "*");
        a->answer[0] == 'O' && a->answer[1] == 'K';) {
        cache(a, TEXT("WB.ADD {a}page:%u views 1", ++rows), "*");
    }
    assert_in_range(rows, SHARE - 300, SHARE);
    cache(a, "WB.ADD {a}page:99999 views 1", "OOM *too many rows of *page* are in quarantine*");
    cache(a, "WB.ADD {a}order:2 items 1", "OK");
    cache(a, "SET {a}session ann", "OK");
    repair_and_count(a, rows);
}

APP_TEST(the_good_rows_of_a_table_that_refuses_every_tenth_arrive_later)
{
    struct app *a = *state;
    create_tables(a, "CHECK (id % 10 <> 0)", "");
    assert_in_range(tries_before_an_order(a), 1, ROWS / 5);
    group_sums_wait_quarantined(a->cluster, ROWS / 10, 4 * APP_WAIT_MS); /* about 10,000 statements */
    sql(a, "SELECT count(*), max(views) FROM page", TEXT("%u|1", ROWS - ROWS / 10));
    repair_and_count(a, ROWS);
}

APP_TEST(dropping_the_refused_rows_of_a_table_spares_the_untried_ones)
{
    struct app *a = *state;
    create_tables(a, "CHECK (id % 10 <> 0)", "");
    tries_before_an_order(a);
    app_pause_flush(a, true);
    int code = program_wbclient(
        a->cluster, WORDS("quarantine", "drop", "--table", "page", "--yes"), a->answer, sizeof a->answer);
    assert_int_equal(code, strstr(a->answer, "left") != NULL ? 5 : 0);
    app_pause_flush(a, false);
    sql(a, "ALTER TABLE page DROP CONSTRAINT bad", "");
    all_flushed(a);
    sql(a, "SELECT count(*) FROM page WHERE id % 10 <> 0", TEXT("%u", ROWS - ROWS / 10));
}

int main(int argc, char **argv)
{
    struct app a = {
        .settings = {TEXT("limits.dirty_entries=%d", BUDGET), "flush.quarantine_retry_max_ms=4000"}};
    return app_main(&a, argc, argv);
}
