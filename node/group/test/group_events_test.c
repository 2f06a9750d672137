/* Events in a group: their ids, their flush, and what clients may do with streams and events. */
#include "node/group/group_private.h"
#include "node/group/test/group_tables_test_help.h"

#define VIEWS .prefix = "views:", .fields = "path2 #usr3", .appends = true

/* The key of an event of views:3. */
static const char *event_key(const char *id)
{
    static char key[TEST_HASH_TEXT_BYTES + 16];
    snprintf(key, sizeof key, "{views:3}:%s", id);
    return key;
}

TABLES_TEST(events_are_inserted_in_their_order_and_never_loaded, {VIEWS})
{
    struct call c;
    call_begin(f, &c, "xadd views:3 path /a usr 7; xadd views:3 path /a");
    call_end(f, &c, STATUS_OK, "1000010-1000001");
    fixture_pass(f, 1);
    update_now(f, "xadd views:3 id 3 usr 8", STATUS_OK, "1000011-1000000");
    assert_sends(f, "{views:3}:1000010-1000000 made;{views:3}:1000010-1000001 made;"
                    "{views:3}:1000011-1000000 made;");
    settle_batches(f);
    fixture_pass(f, 100);
    assert_int_equal(f->loads, 0);
    assert_int_equal(group_state(f->group)->retained.n_additions, 3);
}

TABLES_TEST(events_do_not_count_as_locked_rows_of_a_batch, {VIEWS})
{
    f->group->context.config.table_batch_rows = 1;
    update_now(f, "xadd views:3 usr 1; xadd views:3 usr 2", STATUS_OK, NULL);
    assert_sends(f, "{views:3}:1000010-1000000 made;{views:3}:1000010-1000001 made;");
}

/* Lead @term as a node that has made no event yet. No time passes, as if its clock were behind. */
static void lead_anew(struct fixture *f, uint64_t term)
{
    fixture_depose(f);
    f->group->context.event_ms = f->group->context.events_in_ms = 0;
    fixture_elect(f, term, 0);
}

TABLES_TEST(a_new_leader_with_a_slow_clock_replaces_no_event, {VIEWS})
{
    update_now(f, "xadd views:3 usr 1", STATUS_OK, "1000010-1000000");
    lead_anew(f, 2);
    update_now(f, "xadd views:3 usr 2", STATUS_OK, "1000010-2000000");
    assert_int_equal(group_state(f->group)->flush.queued, 2);
}

TABLES_TEST(the_ids_of_a_full_millisecond_go_on_in_the_next, {VIEWS})
{
    update_now(f, "xadd views:3 usr 1", STATUS_OK, "1000010-1000000");
    f->group->context.events_in_ms = 999999;
    update_now(f, "xadd views:3 usr 1", STATUS_OK, "1000010-1999999");
    update_now(f, "xadd views:3 usr 1", STATUS_OK, "1000011-1000000");
}

TABLES_TEST(the_retry_of_an_event_gets_its_first_id, {VIEWS})
{
    uint64_t session = open_session_now(f);
    for (int attempt = 0; attempt < 2; attempt++) {
        struct call c;
        call_init_update(&c, "xadd views:3 usr 1");
        c.r.update.session = session;
        c.r.update.sequence = c.r.update.first_awaited = 1;
        call_submit(f, &c);
        call_end(f, &c, STATUS_OK, "1000010-1000000");
    }
    assert_int_equal(group_state(f->group)->flush.queued, 1);
}

TABLES_TEST(a_client_that_waits_for_the_flush_learns_that_its_event_is_in_quarantine, {VIEWS})
{
    struct call good, bad;
    call_init_update(&bad, "xadd views:3 usr 1");
    call_init_update(&good, "xadd views:3 usr 2");
    good.r.durability = bad.r.durability = GROUP_FLUSHED;
    call_submit(f, &bad);
    call_submit(f, &good);
    fixture_commit(f, UINT32_MAX);
    db_failed(f, FLUSH_ERROR_ROW, "violates check");
    db_taken(f, 0);
    fixture_commit(f, 1); /* the abort */
    if (f->noting) {
        db_heartbeat_done(f);
    }
    fixture_pass(f, 10);
    fixture_commit(f, UINT32_MAX);
    assert_int_equal(f->sent_n, 2);
    uint64_t batch = f->sent[1].id;
    struct flush_fault fault = {.key = bytes_from_text(event_key("1000010-1000000")),
        .sqlstate = "23514",
        .message = "violates check"};
    db_isolated(f, batch, &fault, 1);
    fixture_commit(f, 1);
    assert_false(good.done);
    db_committed(f, batch);
    call_end(f, &good, STATUS_OK, "1000010-1000001");
    call_end(f, &bad, STATUS_QUARANTINED, "violates check");
}

TABLES_TEST(streams_and_events_cannot_be_read_or_changed, {VIEWS})
{
    update_now(f, "xadd views:3 usr 1", STATUS_OK, "1000010-1000000");
    assert_row(f, "views:3", "-");
    assert_row(f, event_key("1000010-1000000"), "-");
    update_now(f, "set views:3 usr 1", STATUS_INVALID, "takes only XADD");
    update_now(f, "set {views:3}:1000010-1000000 usr 2", STATUS_INVALID, "takes only XADD");
    update_now(f, "del {views:3}:1000010-1000000", STATUS_OK, NULL); /* there is no such key */
    assert_int_equal(f->loads, 0);
    assert_sends(f, "{views:3}:1000010-1000000 made;");
}

TABLES_TEST(events_that_do_not_fit_are_refused, {VIEWS})
{
    static const char *const rows[][2] = {{"xadd views:3 other 1", "no column of views: is mapped"},
        {"xadd views:3 usr x", "the field \"usr\""}, {"xadd views:3 id 4", "part of the key"},
        {"xadd views:3 usr 1 usr 2", "given twice"}, {"xadd views:a}b usr 1", "stray braces"},
        {"xadd views:{} usr 1", "stray braces"}, {"xadd {views:3}:1-2 usr 1", "that of an event"}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        update_now(f, rows[i][0], STATUS_INVALID, rows[i][1]);
    }
    char text[LIMIT_KEY_BYTES];
    snprintf(text, sizeof text, "xadd views:%0*d usr 1", MAP_STREAM_BYTES_MAX - 5, 0);
    update_now(f, text, STATUS_INVALID, "at most 980 bytes");
    assert_int_equal(group_state(f->group)->keys.entries, 0);
}

TABLES_TEST(an_event_has_at_most_1_mib_of_values, {VIEWS})
{
    static char text[LIMIT_VALUE_BYTES + 32];
    f->group->context.config.dirty_bytes_max = 4 << 20;
    snprintf(text, sizeof text, "xadd views:3 usr 12 path %0*d", LIMIT_VALUE_BYTES - 1, 0);
    update_now(f, text, STATUS_INVALID, "at most 1048576 bytes");
    text[strlen(text) - 1] = '\0';
    update_now(f, text, STATUS_OK, NULL);
    struct buf snapshot = {0};
    struct state restored;
    state_init(&restored, 1);
    state_snapshot(group_state(f->group), &snapshot);
    assert_int_equal(state_restore(&restored, buf_bytes(&snapshot)), STATUS_OK);
    state_deinit(&restored);
    buf_deinit(&snapshot);
}

TABLES_TEST(an_event_right_after_wb_map_waits_for_the_mapping, {.prefix = "page:", .fields = "title2"})
{
    struct call c;
    call_init_update(&c, "xadd views:3 usr 1");
    call_submit(f, &c);
    fixture_turn(f);
    loader_answer_row(f, NULL, 0);
    call_end(f, &c, STATUS_INVALID, "wb.map needs appends");
    assert_int_equal(group_state(f->group)->keys.absences, 0);
    tables_define(f, (struct test_table[]){{VIEWS}, {0}});
    call_init_update(&c, "xadd views:3 usr 1");
    call_submit(f, &c);
    fixture_turn(f);
    loader_answer_row(f, NULL, 0);
    tables_adopt(f);
    fixture_pass(f, 20);
    call_end(f, &c, STATUS_OK, NULL);
    assert_int_equal(f->loads, 2);
}

TABLES_TEST(the_event_of_a_draft_outlives_the_draft, {VIEWS})
{
    struct call c;
    call_begin_draft(f, &c, "xadd views:3 usr 1");
    group_resume(&c.r);
    call_end(f, &c, STATUS_OK, "1000010-1000000");
    assert_sends(f, "{views:3}:1000010-1000000 made;");
}
