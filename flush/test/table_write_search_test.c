/* When a search gives up on a table, and what it says of the rows that it has not tried. */
#include "flush/tables/table_write_search.h"

#include <string.h>

#include "flush/flush_error.h"
#include "proto/test/test.h"

enum { ROWS = 2000 };

struct search_case {
    unsigned every; /* the database refuses one row in so many */
    const char *sqlstate;
    bool hurried, discarding, ordered, retry;
    unsigned tried, untried; /* the outcome: refused rows with that SQLSTATE, and with SQLSTATE_UNTRIED */
    unsigned tries_max;
    unsigned try_ms;
};

/* The last row is a good one of another table. */
static void check_case(const struct search_case *c)
{
    static const uint8_t tables[ROWS + 1] = {[ROWS] = 1};
    struct table_search s;
    struct flush_error error;
    flush_error_set(&error, FLUSH_ERROR_ROW, c->sqlstate, "refused");
    table_search_init(&s, ROWS + 1);
    s.tables = tables;
    s.thorough_from = c->retry ? 0 : MAPS_MAX;
    s.hurried = c->hurried;
    s.search_ms = 1000;
    s.discarding = c->discarding;
    s.ordered = c->ordered;
    bool fails;
    do {
        fails = false;
        for (uint32_t i = 0; i < s.n; i++) {
            fails = fails || (s.rows[i] < ROWS && s.rows[i] % c->every == 0);
        }
        table_search_count_time(&s, (uint64_t)c->try_ms * 1000);
    } while (table_search_next(&s, fails ? &error : NULL, false));
    unsigned tried = 0, untried = 0;
    for (uint32_t i = 0; i < ROWS; i++) {
        const char *sqlstate = s.refusals[i] != NULL ? s.refusals[i]->error.sqlstate : "";
        tried += strcmp(sqlstate, c->sqlstate) == 0;
        untried += strcmp(sqlstate, SQLSTATE_UNTRIED) == 0;
    }
    assert_null(s.refusals[ROWS]);
    assert_int_equal(tried, c->tried);
    assert_int_equal(untried, c->untried);
    assert_in_range(s.tries, 1, c->tries_max);
    table_search_deinit(&s);
}

TEST(a_search_gives_up_on_a_table_only_where_that_is_safe)
{
    static const struct search_case cases[] = {
        {1, "23514", .tried = ROWS, .tries_max = 80},
        {2, "23514", .tried = 256, .untried = ROWS - 511, .tries_max = 1000},
        {2, "23514", .hurried = true, .tried = 32, .untried = ROWS - 63, .tries_max = 130},
        {100, "23514", .hurried = true, .tried = 20, .tries_max = 400},
        {1, "23505", .hurried = true, .discarding = true, .tried = 32, .untried = ROWS - 32, .tries_max = 80},
        {2, "23514", .hurried = true, .ordered = true, .tried = ROWS / 2, .tries_max = 2 * ROWS},
        {1, "23514", .retry = true, .tried = ROWS, .tries_max = 2 * ROWS},
        {2, "23514", .try_ms = 1000, .tried = 2, .untried = ROWS - 3, .tries_max = 20},
        {ROWS, "23514", .try_ms = 1000, .tried = 1, .tries_max = 30},
        {2, "23514", .try_ms = 1000, .ordered = true, .tried = ROWS / 2, .tries_max = 2 * ROWS},
        {2, "23514", .try_ms = 1000, .retry = true, .tried = ROWS / 2, .tries_max = 2 * ROWS},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        check_case(&cases[i]);
    }
}
