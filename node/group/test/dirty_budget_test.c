/* When the dirty budget is nearly full, only the tables that fill it are refused. */
#include "node/group/group_private.h"
#include "node/group/test/group_tables_test_help.h"
#include "node/state/test/state_check.h"

#define VIEWS .prefix = "views:", .fields = "path2 #usr3", .appends = true
#define PAGES .prefix = "page:", .fields = "title2 +views3"

enum { KEYS = 170, SHARE = 160, PATIENCE_MS = 5000, TTL_MS = 1000000 };

static struct group_config *config_of(struct fixture *f)
{
    return &f->group->context.config;
}

/* Add events until one is refused. Returns the number of the others. */
static unsigned fill_with_events(struct fixture *f)
{
    for (unsigned n = 0;; n++) {
        struct call c;
        call_update(f, &c, "xadd views:3 path /a");
        if (c.r.status != STATUS_OK) {
            call_end(f, &c, STATUS_OVERLOADED, "no room for more unflushed writes of views:: down");
            return n;
        }
    }
}

static void assert_set(struct fixture *f, const char *key, enum status status)
{
    struct ask set;
    ask_set(f, &set, key, "1", 1);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_done(&set, status);
}

TABLES_TEST(events_in_an_outage_take_almost_all_keys_and_leave_room_for_others, {VIEWS}, {PAGES})
{
    config_of(f)->dirty_entries_max = KEYS;
    db_failed(f, FLUSH_ERROR_OUTAGE, "down");
    assert_int_equal(fill_with_events(f), SHARE);
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    assert_set(f, "session", STATUS_OK);
    update_now(f, "add page:8 views 1; xadd views:3 path /a", STATUS_OVERLOADED, "views");
}

TABLES_TEST(so_they_do_with_the_bytes_also_after_the_tables_were_renumbered, {VIEWS}, {PAGES})
{
    config_of(f)->dirty_bytes_max = 34000;
    db_failed(f, FLUSH_ERROR_OUTAGE, "down");
    fill_with_events(f);
    assert_in_range(group_state(f->group)->flush.dirty_bytes, 31800, 32100);
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    tables_define(f, (struct test_table[]){{PAGES}, {VIEWS}, {0}});
    tables_adopt(f);
    state_check_invariants(group_state(f->group));
    pass_through_snapshot(f);
    assert_set(f, "session", STATUS_OK);
}

/* Set and flush twice as many keys as the budget will hold, and let them expire in an outage. */
static void expire_in_an_outage(struct fixture *f)
{
    for (unsigned i = 0; i < 2 * KEYS; i++) {
        char key[16];
        struct ask set;
        snprintf(key, sizeof key, "session:%u", i);
        ask_update(f, &set,
            &(struct operation){.kind = OPERATION_SET,
                .key = bytes_from_text(key),
                .value = bytes_from_text("1"),
                .expires = true,
                .expire_relative = true,
                .expire_ms = TTL_MS},
            1);
        fixture_turn(f);
        fixture_commit(f, UINT32_MAX);
    }
    while (!state_is_flushed(group_state(f->group))) {
        fixture_pass(f, 300);
        fixture_commit(f, UINT32_MAX);
        while (f->sent_n > 0) {
            db_committed(f, f->sent[0].id);
            flush_batch_deinit(&f->sent[0]);
            memmove(f->sent, f->sent + 1, --f->sent_n * sizeof *f->sent);
        }
    }
    config_of(f)->dirty_entries_max = KEYS;
    db_failed(f, FLUSH_ERROR_OUTAGE, "down");
    for (int turn = 0; turn < 5; turn++) {
        fixture_pass(f, TTL_MS);
        fixture_commit(f, UINT32_MAX);
    }
}

TABLES_TEST(expiries_in_an_outage_leave_room_for_others, {PAGES})
{
    expire_in_an_outage(f);
    assert_in_range(state_unflushed_entries(group_state(f->group)), SHARE, KEYS);
    update_now(f, "add page:7 views 1", STATUS_OK, NULL);
    assert_set(f, "another", STATUS_OVERLOADED);
}

TABLES_TEST(a_table_that_exceeds_a_shrunken_budget_takes_no_room_from_others, {VIEWS})
{
    config_of(f)->dirty_entries_max = KEYS;
    db_failed(f, FLUSH_ERROR_OUTAGE, "down");
    fill_with_events(f);
    config_of(f)->dirty_entries_max = KEYS / 2;
    assert_set(f, "session", STATUS_OK);
    assert_int_equal(fill_with_events(f), 0);
}

static void submit_patiently(struct fixture *f, struct call *c, uint64_t conn_id, const char *text)
{
    call_init_transaction(c, text);
    c->r.conn_id = conn_id;
    c->r.patience_ms = PATIENCE_MS;
    c->r.deadline_ms = f->now_ms + PATIENCE_MS;
    call_submit(f, c);
    fixture_commit(f, UINT32_MAX);
}

TABLES_TEST(a_write_that_waits_for_its_share_holds_up_only_its_own_table, {VIEWS}, {PAGES})
{
    struct call large, small, other;
    config_of(f)->dirty_entries_max = KEYS;
    for (unsigned i = 0; i < SHARE - 1; i++) {
        update_now(f, "xadd views:3 path /a", STATUS_OK, NULL);
    }
    submit_patiently(f, &large, 1, "xadd views:3 path /a; xadd views:3 path /b");
    submit_patiently(f, &small, 2, "xadd views:4 path /a");
    submit_patiently(f, &other, 3, "add page:7 views 1");
    call_end(f, &other, STATUS_OK, NULL);
    assert_false(large.done || small.done);
    fixture_pass(f, 2 * PATIENCE_MS);
    call_end(f, &large, STATUS_OVERLOADED, "unflushed writes of views");
    fixture_commit(f, UINT32_MAX);
    assert_true(small.done);
}
