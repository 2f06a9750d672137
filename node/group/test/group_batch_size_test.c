/* How many rows of mapped tables a group asks for when it begins a batch. */
#include "node/group/group_private.h"
#include "node/group/test/group_tables_test_help.h"

#define PAGES .prefix = "page:", .fields = "+views3"

/* Make 1,000 rows dirty, and report a batch that allows 800. */
static void prepare_rows(struct fixture *f)
{
    f->group->context.config.flush.batch_rows = 5000;
    for (int i = 0; i < 1000; i++) {
        char text[64];
        snprintf(text, sizeof text, "add page:%d views 1", i);
        update_now(f, text, STATUS_OK, NULL);
    }
    group_flusher_events()->timed(group_flusher_events_data(f->group), 400, FLUSH_LOCKED_MS * 1000 / 2);
}

static void assert_asks_after(struct fixture *f, uint64_t ms, uint32_t rows)
{
    fixture_pass(f, ms);
    assert_true(f->group->context.flush.pacing.begin_pending);
    assert_int_equal(f->group->context.flush.pacing.rows_asked, rows);
}

TABLES_TEST(a_batch_grows_after_a_quick_one, {PAGES})
{
    prepare_rows(f);
    assert_asks_after(f, 100, 800);
}

TABLES_TEST(without_age_max_a_batch_stays_short_while_the_flush_is_behind, {PAGES})
{
    prepare_rows(f);
    assert_asks_after(f, 500, 800);
}

TABLES_TEST(a_batch_grows_further_while_the_flush_is_behind, {PAGES})
{
    prepare_rows(f);
    f->group->context.config.flush.age_max_ms = 2000;
    assert_asks_after(f, 500, 1000);
}

TABLES_TEST(a_batch_with_triggers_stays_short_while_the_flush_is_behind, {PAGES})
{
    prepare_rows(f);
    f->group->context.config.flush.age_max_ms = 2000;
    ((Wbmap__Map *)(uintptr_t)group_state(f->group)->maps->all[0].def)->after_triggers = true;
    assert_asks_after(f, 500, 800);
}

TABLES_TEST(a_batch_is_small_again_after_a_pause, {PAGES})
{
    prepare_rows(f);
    assert_asks_after(f, 1000, 500);
}

TABLES_TEST(a_batch_is_small_again_after_a_failure, {PAGES})
{
    prepare_rows(f);
    db_failed(f, FLUSH_ERROR_OUTAGE, "gone");
    fixture_pass(f, 100);
    db_taken(f, 0);
    assert_asks_after(f, 0, 500);
}

TABLES_TEST(a_configured_limit_holds_after_a_quick_batch, {PAGES})
{
    f->group->context.config.table_batch_rows = 600;
    prepare_rows(f);
    assert_asks_after(f, 100, 600);
}
