/* A command creates a row, while SQL inserts and deletes a row with the same key: see state_own_copy.h. */
#include "node/group/test/row_order_test_help.h"
#include "node/state/test/state_check.h"

#define VISITORS .prefix = "user:", .fields = "name2 city3 @source4", .expires = true
#define SQL_ROW  "city Oslo source sql ttl 60000"

static const struct state_row *visitor(const struct fixture *f)
{
    return state_entry_row(state_find(group_state(f->group), bytes_from_text("user:1")));
}

/* The write that brings the @fields into the copy is not committed yet. */
static void reload_visitor(struct fixture *f, const char *fields)
{
    loads_start(&f->group->context.loads, bytes_from_text("user:1"));
    fixture_pass(f, 1);
    loader_answer_row(f, fields, 0);
}

static void create_visitor(struct fixture *f, const char *command)
{
    f->group->context.state.level = LEVEL_OWN_COPIES;
    f->prints_copies = true;
    load_row(f, "user:1", NULL);
    update_now(f, command, STATUS_OK, NULL);
}

static void meet_row_of_sql(struct fixture *f, const char *command)
{
    create_visitor(f, command);
    reload_visitor(f, SQL_ROW);
    run(f);
    assert_row(f, "user:1", "id=1 name=Bo city=Oslo source=sql");
}

TABLES_TEST(an_insert_has_only_what_commands_have_written, {VISITORS})
{
    meet_row_of_sql(f, "set user:1 name Bo source ad");
    update_now(f, "set user:1 name Cy source mail", STATUS_OK, NULL);
    pass_through_snapshot(f);
    assert_sends(f, "user:1 made name=Cy source=ad;");
    fail_batch(f, FLUSH_ERROR_OUTAGE);
    assert_sends(f, "user:1 made name=Cy source=ad;");
    settle_batches(f);
    assert_null(visitor(f)->own_copy);
    state_check_invariants(group_state(f->group));
}

/* A bare insert ignores the unchanged columns. */
TABLES_TEST(so_has_the_insert_of_an_addition, {VISITORS})
{
    meet_row_of_sql(f, "add user:1 name Bo");
    update_now(f, "set user:1 source ad", STATUS_OK, NULL);
    assert_sends(f, "user:1 made bare name=Bo (city=Oslo) source=NULL (expires);");
}

TABLES_TEST(an_addition_to_the_copy_of_a_deleted_row_does_not_pass_on_what_was_set_once, {VISITORS})
{
    f->group->context.state.level = LEVEL_OWN_COPIES;
    load_row(f, "user:1", "source old");
    update_now(f, "add user:1 name Bo", STATUS_OK, NULL);
    reload_visitor(f, NULL);
    struct call second;
    call_init_update(&second, "add user:1 source new");
    call_submit(f, &second);
    reload_visitor(f, NULL);
    call_end(f, &second, STATUS_OK, NULL);
    assert_row(f, "user:1", "id=1 name=Bo");
    assert_sends(f, "user:1 made bare name=Bo source=NULL;");
}

TABLES_TEST(so_has_the_insert_before_a_soft_delete,
    {.prefix = "user:", .fields = "name2 city3 source4", .expires = true, .deletes_softly = true})
{
    meet_row_of_sql(f, "set user:1 name Bo");
    update_now(f, "del user:1", STATUS_OK, NULL);
    state_check_invariants(group_state(f->group));
    assert_sends(f, "user:1 deleted after made name=Bo;");
}

TABLES_TEST(so_has_the_insert_under_a_new_mapping, {VISITORS})
{
    meet_row_of_sql(f, "set user:1 name Bo source ad");
    tables_define(f, (struct test_table[]){{.prefix = "user:", .fields = "@origin4 name2 city3"}, {0}});
    tables_adopt(f);
    assert_sends(f, "user:1 made origin=ad name=Bo;");
}

TABLES_TEST(reads_lose_the_columns_of_the_row_that_sql_deletes, {VISITORS})
{
    meet_row_of_sql(f, "set user:1 name Bo source ad");
    reload_visitor(f, NULL);
    run(f);
    assert_row(f, "user:1", "id=1 name=Bo source=ad");
    assert_int_equal(state_entry_expires_at_ms(visitor(f)->entry), 0);
}

TABLES_TEST(also_if_the_first_reload_has_not_applied, {VISITORS})
{
    create_visitor(f, "set user:1 name Bo source ad");
    reload_visitor(f, SQL_ROW);
    reload_visitor(f, NULL);
    run(f);
    assert_row(f, "user:1", "id=1 name=Bo source=ad");
}

TABLES_TEST(a_required_column_of_once_can_still_be_given, {VISITORS, .not_null = true})
{
    meet_row_of_sql(f, "set user:1 name Bo");
    reload_visitor(f, NULL);
    run(f);
    update_now(f, "set user:1 source ad", STATUS_OK, NULL);
    assert_sends(f, "user:1 made name=Bo source=ad;");
}

TABLES_TEST(
    a_transaction_that_reads_an_undeleted_row_sends_its_own_columns, {VISITORS, .deletes_softly = true})
{
    struct call c;
    load_row(f, "user:1", "source sql hidden yes");
    call_update(f, &c, "set user:1 source ad; set user:1 name Bo");
    run(f);
    answer_load(f, "source sql hidden yes");
    assert_flushes_at_once(f, "user:1 made name=Bo source=ad;");
    call_end(f, &c, STATUS_OK, NULL);
}

TABLES_TEST(a_value_from_before_its_mapping_stays_as_it_is, {.prefix = "other:", .fields = "name2"})
{
    struct call c;
    f->group->context.state.level = LEVEL_OWN_COPIES;
    call_update(f, &c, "set user:1 name Bo unmapped 1");
    answer_load(f, NULL);
    call_end(f, &c, STATUS_OK, NULL);
    tables_define(f, (struct test_table[]){{VISITORS}, {0}});
    tables_adopt(f);
    reload_visitor(f, NULL);
    reload_visitor(f, NULL);
    run(f);
    assert_row(f, "user:1", "name=Bo unmapped=1");
}

TABLES_TEST(during_an_upgrade_there_is_no_own_copy, {VISITORS})
{
    create_visitor(f, "set user:1 name Bo");
    f->group->context.state.level = LEVEL_OWN_COPIES - 1;
    reload_visitor(f, SQL_ROW);
    run(f);
    assert_sends(f, "user:1 made name=Bo (city=Oslo) (source=sql) (expires);");
}
