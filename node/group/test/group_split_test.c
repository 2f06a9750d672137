/* Splits: the leader's way to one, the requests that it overtakes, and what each side has afterwards. The
 * first split leaves the keys with the hash tags b and c to the origin, and gives a and d to the offshoot. */
#include "node/group/group_private.h"
#include "node/group/test/group_tables_test_help.h"
#include "node/state/test/state_check.h"

#define SPLIT_TEST(name) TABLES_TEST(name, {.prefix = "unused:", .fields = "title2"})

static const struct group_split first_split = {.offshoot = 1, .voters = {1, 2, 3}, .n_voters = 3};

static const struct state_entry *entry_of(const struct fixture *f, const char *key)
{
    return state_find(group_state(f->group), bytes_from_text(key));
}

static enum split_obstacle obstacle_of(const struct fixture *f)
{
    struct group_report report;
    group_report(f->group, &report);
    return report.split_obstacle;
}

/* Flush what is dirty, until the Split is in the log. */
static void propose_split(struct fixture *f)
{
    group_want_split(f->group, &first_split);
    fixture_turn(f);
    while (!group_is_in_flight(&f->group->context, f->group->context.split)) {
        if (f->sent_n > 0) {
            db_committed(f, f->sent[0].id);
            flush_batch_deinit(&f->sent[--f->sent_n]);
        }
        assert_int_equal(fixture_commit(f, 1), 1);
    }
}

static void commit_split(struct fixture *f)
{
    fixture_commit(f, UINT32_MAX);
    assert_int_equal(group_groups_known(f->group), 2);
    db_taken(f, group_state(f->group)->flush.last_batch);
    state_check_invariants(group_state(f->group));
}

static void split_now(struct fixture *f)
{
    propose_split(f);
    commit_split(f);
}

/* Apply a Split of another leader. */
static void apply_split_of(struct fixture *f, uint32_t offshoot)
{
    uint32_t voter = 1;
    Wblog__Split split = WBLOG__SPLIT__INIT;
    split.offshoot = offshoot;
    split.n_voters = 1;
    split.voters = &voter;
    fixture_apply(f, LOG_COMMAND(SPLIT, split, &split));
}

/* ---- The way to a split ---- */

SPLIT_TEST(each_side_keeps_its_retained_and_quarantined_keys)
{
    struct fixture offshoot;
    quarantine_now(f, "{a}bad", "1");
    quarantine_now(f, "{b}bad", "2");
    set_now(f, "a", "3");
    set_now(f, "b", "4");
    uint64_t version = entry_of(f, "a")->version;
    split_now(f);
    fixture_init_offshoot(&offshoot, f);
    assert_true(entry_of(f, "a") == NULL && entry_of(f, "{a}bad") == NULL);
    assert_true(entry_of(&offshoot, "b") == NULL && entry_of(&offshoot, "{b}bad") == NULL);
    assert_non_null(state_entry_quarantine(entry_of(f, "{b}bad")));
    assert_non_null(state_entry_quarantine(entry_of(&offshoot, "{a}bad")));
    assert_row(f, "b", "4");
    assert_row(&offshoot, "a", "3");
    set_now(&offshoot, "a", "5");
    assert_true(entry_of(&offshoot, "a")->version > version);
    fixture_deinit_idle(&offshoot);
}

SPLIT_TEST(a_change_by_another_program_is_not_forgotten_in_the_offshoot)
{
    struct fixture offshoot;
    struct ask get;
    set_now(f, "a", "old");
    settle_batches(f);
    group_invalidate_key(f->group, bytes_from_text("a"));
    split_now(f);
    fixture_init_offshoot(&offshoot, f);
    group_doubt_copies(offshoot.group);
    ask_get(&offshoot, &get, "a", 1);
    fixture_turn(&offshoot);
    assert_false(get.done);
    loader_fail(&offshoot, "away");
    assert_done(&get, STATUS_DATABASE_DOWN);
    fixture_deinit_idle(&offshoot);
}

SPLIT_TEST(requests_go_on_during_the_first_flush_and_wait_during_the_second)
{
    struct ask ours, theirs;
    set_now(f, "a", "1");
    group_want_split(f->group, &first_split);
    fixture_turn(f);
    set_now(f, "b", "2");
    settle_batch(f);
    ask_get(f, &ours, "b", 1);
    ask_get(f, &theirs, "a", 1);
    propose_split(f);
    fixture_pass(f, 5000); /* a Split in flight is never given up */
    assert_false(ours.done || theirs.done);
    commit_split(f);
    assert_got(&ours, "2");
    assert_done(&theirs, STATUS_NOT_LEADER);
}

SPLIT_TEST(the_flush_is_off_from_the_proposal_until_the_fence_is_acquired_again)
{
    propose_split(f);
    unsigned notes = f->notes;
    fixture_pass(f, 5000);
    assert_true(f->db_call == DB_NONE && f->notes == notes && !group_flushes(f->group));
    commit_split(f);
    assert_true(group_flushes(f->group));
}

SPLIT_TEST(a_slow_flush_ends_the_attempt_after_a_second)
{
    struct ask set, get;
    ask_set(f, &set, "a", "1", 1); /* it is in flight when the leader begins to hold requests */
    group_want_split(f->group, &first_split);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    ask_get(f, &get, "a", 1);
    fixture_pass(f, 999);
    assert_false(get.done);
    fixture_pass(f, 1);
    fixture_turn(f);
    assert_got(&get, "1");
    assert_int_equal(obstacle_of(f), SPLIT_FLUSH_SLOW);
    settle_batches(f);
    assert_int_equal(group_groups_known(f->group), 1);
    group_want_split(f->group, NULL);
    fixture_pass(f, 5000);
    assert_int_equal(obstacle_of(f), SPLIT_POSSIBLE);
    split_now(f);
}

SPLIT_TEST(an_obstacle_is_reported_and_holds_no_request)
{
    struct admin_ask pause;
    db_failed(f, FLUSH_ERROR_OUTAGE, "the database is down");
    group_want_split(f->group, &first_split);
    set_now(f, "a", "1");
    assert_int_equal(obstacle_of(f), SPLIT_FLUSH_FAILS);
    ask_pause(f, &pause, true);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_admin_done(&pause, STATUS_OK);
    assert_int_equal(obstacle_of(f), SPLIT_FLUSH_PAUSED);
}

SPLIT_TEST(a_split_is_ignored_with_dirty_keys_or_with_another_offshoot)
{
    set_now(f, "a", "1");
    apply_split_of(f, 1);
    flush_now(f);
    apply_split_of(f, 2);
    assert_true(group_groups_known(f->group) == 1 && f->seed.len == 0);
    apply_split_of(f, 1);
    apply_split_of(f, 1);
    assert_int_equal(group_groups_known(f->group), 2);
    apply_split_of(f, 2);
    assert_int_equal(group_groups_known(f->group), 3);
}

GROUP_TEST(a_split_is_ignored_below_level_5)
{
    apply_split_of(f, 1);
    assert_int_equal(group_groups_known(f->group), 1);
}

/* ---- Foreign keys ---- */

SPLIT_TEST(foreign_copies_are_never_served_listed_or_expired)
{
    struct ask stale, scan;
    struct state *s = &f->group->context.state;
    for (unsigned i = 0; i < 20000; i++) { /* more than one turn of the sweep drops */
        char key[16];
        snprintf(key, sizeof key, "{a}%u", i);
        struct bytes text = bytes_from_text(key);
        state_put_clean(s, text, VALUE_STRING, value_create(text), 5, f->now_ms + 1);
    }
    split_now(f);
    unsigned proposals = f->proposals;
    ask_stale(f, &stale, "{a}7");
    ask_scan(f, &scan, 0, "", LIMIT_SCAN_LOOKS);
    fixture_pass(f, 1);
    assert_true(state_listed_keys(s) > 0);
    assert_done(&stale, STATUS_NOT_LEADER);
    assert_done(&scan, STATUS_OK);
    assert_int_equal(scan.scan.n, 0);
    for (int i = 0; i < 20; i++) {
        fixture_pass(f, 1);
    }
    assert_true(s->keys.entries == 0 && !s->has_foreign && f->proposals == proposals);
}

SPLIT_TEST(a_load_in_flight_leaves_no_foreign_copy)
{
    struct ask incr, set;
    ask_incr(f, &incr, "a", 1, 1);
    fixture_turn(f);
    propose_split(f);
    ask_set(f, &set, "a", "9", 1);
    commit_split(f);
    assert_done(&incr, STATUS_NOT_LEADER); /* not later than the next request of its connection */
    assert_done(&set, STATUS_NOT_LEADER);
    loader_answer(f, "a", "5", 0);
    assert_null(entry_of(f, "a"));
}

SPLIT_TEST(a_read_that_has_run_keeps_its_answer)
{
    struct ask get;
    set_now(f, "a", "1");
    f->lease = false;
    ask_get(f, &get, "a", 1);
    split_now(f);
    assert_false(get.done);
    f->lease = true;
    group_on_barrier(f->group, f->barrier_token);
    fixture_turn(f);
    assert_got(&get, "1");
}

SPLIT_TEST(a_paused_script_is_refused_and_releases_its_connection)
{
    struct call script;
    struct ask later;
    set_now(f, "a", "1");
    set_now(f, "b", "2");
    call_begin_draft(f, &script, "del a");
    ask_get(f, &later, "b", 1);
    split_now(f);
    transaction_draft_destroy(script.draft);
    call_end(f, &script, STATUS_NOT_LEADER, NULL);
    assert_got(&later, "2");
}

static enum status find_and_delete_a(struct group_request *r, struct transaction *t)
{
    struct bytes key = bytes_from_text("a");
    assert_true(transaction_use_key(t, &key, true));
    transaction_delete(t, key);
    return STATUS_OK;
}

SPLIT_TEST(a_script_that_finds_a_foreign_key_writes_nothing)
{
    struct call script;
    set_now(f, "b", "1");
    split_now(f);
    call_init_transaction(&script, "del b");
    script.r.transaction.evaluate = find_and_delete_a;
    script.r.transaction.open_keys = true;
    call_submit(f, &script);
    call_end(f, &script, STATUS_NOT_LEADER, NULL);
    assert_int_equal(group_state(f->group)->flush.queued, 0);
}

TABLES_TEST(a_foreign_collection_is_dropped_and_not_loaded_again,
    {.prefix = "h{", .fields = "name2 v3", .collection = VALUE_HASH})
{
    struct call get;
    call_begin(f, &get, "get h{a}");
    assert_int_equal(f->member_loads, 1);
    split_now(f);
    call_end(f, &get, STATUS_NOT_LEADER, NULL);
    group_loader_events.loaded(f->group, f->members_token, &(struct load_result){.fence_found = true});
    fixture_turn(f);
    assert_true(f->member_loads == 1 && list_empty(&f->group->context.collections.all));
    assert_int_equal(f->group->context.loads.n, 0);
}

/* ---- Requests about all keys, and waits ---- */

SPLIT_TEST(requests_about_all_keys_are_refused_but_a_wait_for_an_index_is_answered)
{
    struct ask flush, wait, scan;
    struct admin_ask pause;
    set_now(f, "a", "1");
    uint64_t written = f->last_index;
    propose_split(f);
    ask_flush(f, &flush);
    ask_wait(f, &wait, written);
    ask_scan(f, &scan, 0, "", 10);
    ask_pause(f, &pause, true);
    commit_split(f);
    assert_done(&flush, STATUS_NOT_LEADER);
    assert_done(&scan, STATUS_NOT_LEADER);
    assert_admin_done(&pause, STATUS_NOT_LEADER);
    assert_done(&wait, STATUS_OK);
}

SPLIT_TEST(a_write_that_waits_in_quarantine_is_not_told_that_it_is_flushed)
{
    struct ask set;
    quarantine_now(f, "a", "1");
    ask_set(f, &set, "a", "2", 1);
    set.r.durability = GROUP_FLUSHED;
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_false(set.done);
    split_now(f);
    assert_done(&set, STATUS_NOT_FLUSHED);
}

/* Ask for the next page of the listing @at, which has the rows a and b. */
static void list_page(struct fixture *f, struct ask *step, struct key_listing *at)
{
    const struct load_row rows[] = {{.key = bytes_from_text("a")}, {.key = bytes_from_text("b")}};
    ask_scan(f, step, 0, "", 2);
    step->scan.listing = at;
    fixture_turn(f);
    loader_answer_pages(
        f, &(struct load_result){.fence_found = true, .maps_generation = 1, .rows = rows, .n = 2});
    buf_deinit(&step->scan.keys);
}

SPLIT_TEST(a_listing_ends_at_a_split_and_the_next_has_only_own_keys)
{
    struct key_listing before = {0}, after = {0};
    struct ask step;
    list_page(f, &step, &before);
    assert_int_equal(step.scan.n, 2);
    split_now(f);
    list_page(f, &step, &before);
    assert_done(&step, STATUS_INVALID);
    list_page(f, &step, &after);
    assert_true(step.scan.n == 1 && f->page_rows == 4);
}

/* ---- Sessions and events ---- */

SPLIT_TEST(a_retry_finds_its_result_on_both_sides_and_new_sessions_differ)
{
    const struct operation set = {.kind = OPERATION_SET, .key = bytes_from_text("a")};
    struct fixture offshoot;
    struct ask first, again;
    uint64_t session = open_session_now(f);
    ask_once(f, &first, &set, session, 1, false);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    propose_split(f);
    ask_once(f, &again, &set, session, 1, true);
    commit_split(f);
    assert_done(&again, STATUS_OK);
    assert_int_equal(again.result.version, first.result.version);
    ask_once(f, &again, &set, session, 2, true);
    fixture_turn(f);
    assert_done(&again, STATUS_NOT_LEADER);

    fixture_init_offshoot(&offshoot, f);
    ask_once(&offshoot, &again, &set, session, 1, true);
    fixture_turn(&offshoot);
    assert_done(&again, STATUS_OK);
    assert_int_equal(again.result.version, first.result.version);
    assert_int_equal(offshoot.last_index, f->last_index);
    assert_int_not_equal(open_session_now(&offshoot), open_session_now(f));
    fixture_deinit_idle(&offshoot);
}

static void note_session_opened(struct group_request *r)
{
    assert_int_equal(r->status, STATUS_OK);
}

SPLIT_TEST(many_sessions_at_once_take_no_ids_of_the_offshoot)
{
    static struct group_request opens[STATE_SPLIT_SESSIONS_MAX + 1];
    split_now(f);
    for (size_t i = 0; i <= STATE_SPLIT_SESSIONS_MAX; i++) {
        opens[i] = (struct group_request){.op = GROUP_OPEN_SESSION, .done = note_session_opened};
        group_submit(f->group, &opens[i]);
    }
    fixture_turn(f);
    assert_int_equal(fixture_commit(f, UINT32_MAX), 2);
}

TABLES_TEST(the_ids_of_events_rise_in_an_offshoot_whose_terms_begin_again,
    {.prefix = "views:", .fields = "path2", .appends = true})
{
    struct fixture offshoot;
    assert_true(slot_of(bytes_from_text("views:3")) >= SLOT_COUNT / 2);
    fixture_depose(f);
    fixture_elect(f, 7, 0);
    update_now(f, "xadd views:3 path /a", STATUS_OK, "1000010-7000000");
    split_now(f);
    fixture_init_offshoot(&offshoot, f);
    assert_int_equal(group_state(offshoot.group)->retained.n_additions, 1);
    update_now(&offshoot, "xadd views:3 path /b", STATUS_OK, "1000011-2000000");
    fixture_deinit_idle(&offshoot);
}

/* ---- An offshoot that has moved to other nodes ---- */

/* Resume the rows that are set aside, and flush. Returns whether rows are set aside again. */
static bool rows_still_wait(struct fixture *f)
{
    if (f->noting) {
        db_heartbeat_done(f);
    }
    fixture_pass(f, 400);
    fixture_commit(f, UINT32_MAX);
    if (f->db_call == DB_TAKE) {
        db_taken(f, group_state(f->group)->flush.last_batch);
        fixture_commit(f, UINT32_MAX);
    }
    settle_batches(f);
    return group_state(f->group)->aside.n > 0;
}

/* A group that has split, on a node that does not hold the offshoot. */
struct split_node {
    struct group_host host;
    struct fixture offshoot;
};

static void split_node_init(struct fixture *f, struct split_node *n)
{
    split_now(f);
    fixture_init_offshoot(&n->offshoot, f);
    group_host_init(&n->host, NULL, NULL);
    group_host_add(&n->host, f->group);
    group_host_add(&n->host, n->offshoot.group);
}

static void delete_row(struct fixture *f)
{
    struct call del;
    f->group->context.state.control.paused = true; /* else the answer would wait for the flush */
    call_begin(f, &del, "del user:{b}");
    loader_answer_row(f, "name x", 0);
    call_end(f, &del, STATUS_OK, NULL);
    f->group->context.state.control.paused = false;
}

static void split_and_delete_row(struct fixture *f, struct split_node *n)
{
    split_node_init(f, n);
    group_set_held(n->offshoot.group, false);
    delete_row(f);
    assert_true(rows_still_wait(f));
}

static void split_node_deinit(struct fixture *f, struct split_node *n)
{
    f->group->host = NULL;
    f->group->context.siblings = NULL;
    fixture_deinit(&n->offshoot);
    group_host_deinit(&n->host);
}

TABLES_TEST(a_cascading_delete_waits_until_the_other_leader_reports_no_rewrites,
    {.prefix = "user:", .fields = "name2", .cascades = true})
{
    struct split_node n;
    struct group_report report = {.rewrites_us = 5, .redeletes_us = UINT64_MAX};
    split_and_delete_row(f, &n);
    assert_int_equal(obstacle_of(f), SPLIT_ROWS_LOCKED);
    f->report = &report;
    assert_true(rows_still_wait(f));
    report.rewrites_us = UINT64_MAX;
    assert_false(rows_still_wait(f));
    assert_string_equal(f->sent_rows, "user:{b} deleted;");
    split_node_deinit(f, &n);
}

static const uint64_t last_batches[] = {0, 50};

TABLES_TEST(a_silent_group_holds_up_rows_only_if_the_database_may_have_gone_back,
    {.prefix = "user:", .fields = "name2", .cascades = true})
{
    struct split_node n;
    struct group_report own;
    uint32_t awaited = 0;
    f->db_last_batches = last_batches;
    f->last_heard = (struct last_heard){.settled_in = DB_INCARNATION - 1, .last_batch = 50};
    split_and_delete_row(f, &n);
    assert_true(group_awaits_other(f->group, &awaited));
    assert_int_equal(awaited, 1);
    f->last_heard.settled_in = DB_INCARNATION;
    assert_false(rows_still_wait(f));
    assert_string_equal(f->sent_rows, "user:{b} deleted;");

    group_report(f->group, &own);
    assert_int_equal(own.settled_in, DB_INCARNATION);
    f->lease = false;
    group_report(f->group, &own);
    assert_int_equal(own.settled_in, 0);
    split_node_deinit(f, &n);
}

/* As if the snapshot of a machine was put back, with the running server in its memory. */
TABLES_TEST(a_silent_group_whose_last_batch_is_gone_holds_up_rows_in_any_incarnation,
    {.prefix = "user:", .fields = "name2", .cascades = true})
{
    struct split_node n;
    f->db_last_batches = last_batches;
    f->last_heard = (struct last_heard){.settled_in = DB_INCARNATION, .last_batch = 51};
    split_and_delete_row(f, &n);
    assert_true(rows_still_wait(f));
    split_node_deinit(f, &n);
}

/* The offshoot's batch may have committed on the old server. Its rows would then be written again later. */
TABLES_TEST(after_a_failover_a_cascading_delete_waits_for_the_batches_that_others_had_in_flight,
    {.prefix = "user:", .fields = "name2", .cascades = true})
{
    static const uint64_t nothing_stored[] = {0, 0};
    struct split_node n;
    f->db_last_batches = nothing_stored;
    split_node_init(f, &n);
    assert_false(rows_still_wait(f));
    struct state *offshoot = &n.offshoot.group->context.state;
    state_apply_begin(offshoot, offshoot->applied_index + 1, offshoot->stamp_ms);
    state_apply_write(offshoot, 0, bytes_from_text("{a}k"), VALUE_STRING, NULL, 0);
    state_apply_begin(offshoot, offshoot->applied_index + 1, offshoot->stamp_ms);
    uint64_t batch = state_apply_flush_begin(offshoot, 1, 1024)->id;
    delete_row(f);
    f->db_restarts++;
    db_failed(f, FLUSH_ERROR_OUTAGE, "the server has closed the connection");
    for (int i = 0; i < 5; i++) {
        assert_true(rows_still_wait(f));
    }

    state_apply_flush_abort(offshoot, batch);
    assert_false(rows_still_wait(f) && rows_still_wait(f) && rows_still_wait(f));
    assert_string_equal(f->sent_rows, "user:{b} deleted;");
    split_node_deinit(f, &n);
}

/* The first host of `database` does not answer this node, and is replaced while the node still waits. */
TABLES_TEST(a_cascading_delete_waits_for_batches_that_were_flushed_during_a_slow_acquisition,
    {.prefix = "user:", .fields = "name2", .cascades = true})
{
    struct split_node n;
    struct group_report report = {.last_batch = 50, .rewrites_us = UINT64_MAX, .redeletes_us = UINT64_MAX};
    f->db_last_batches = last_batches;
    f->report = &report;
    split_node_init(f, &n);
    group_set_held(n.offshoot.group, false);
    assert_false(rows_still_wait(f));
    delete_row(f);
    db_failed(f, FLUSH_ERROR_OUTAGE, "the server has closed the connection");
    fixture_pass(f, 400);
    assert_int_equal(f->db_call, DB_TAKE);

    report.last_batch = 60;
    f->db_restarts++;
    assert_true(rows_still_wait(f) && rows_still_wait(f));
    report.last_batch = 50; /* the other group has noticed, and has nothing to write again */
    assert_false(rows_still_wait(f) && rows_still_wait(f) && rows_still_wait(f));
    assert_string_equal(f->sent_rows, "user:{b} deleted;");
    split_node_deinit(f, &n);
}

/* The database has a batch of the other group that this node has not heard of, such as one after a rewind. */
TABLES_TEST(a_cascading_delete_does_not_trust_a_replica_or_report_that_is_behind_the_database,
    {.prefix = "user:", .fields = "name2", .cascades = true})
{
    struct split_node n;
    struct group_report report = {.last_batch = 49, .rewrites_us = UINT64_MAX, .redeletes_us = UINT64_MAX};
    f->db_last_batches = last_batches;
    split_node_init(f, &n);
    assert_in_range(group_state(n.offshoot.group)->applied_index, 1, 49);
    delete_row(f);
    assert_true(rows_still_wait(f) && rows_still_wait(f));

    group_set_held(n.offshoot.group, false);
    f->report = &report;
    assert_true(rows_still_wait(f) && rows_still_wait(f));
    report.last_batch = 50;
    assert_false(rows_still_wait(f) && rows_still_wait(f));
    assert_string_equal(f->sent_rows, "user:{b} deleted;");
    split_node_deinit(f, &n);
}

/* Groups that share few connections acquire their fences again for almost every batch. */
TABLES_TEST(a_cascading_delete_does_not_wait_for_ever_for_the_reports_of_a_busy_group,
    {.prefix = "user:", .fields = "name2", .cascades = true})
{
    struct split_node n;
    uint64_t stored[] = {0, 50};
    struct group_report report = {.last_batch = 49, .rewrites_us = UINT64_MAX, .redeletes_us = UINT64_MAX};
    f->db_last_batches = stored;
    f->report = &report;
    split_and_delete_row(f, &n);
    report.last_batch = 59;
    stored[1] = 60;
    db_failed(f, FLUSH_ERROR_OUTAGE, "the server has closed the connection");
    assert_false(rows_still_wait(f) && rows_still_wait(f) && rows_still_wait(f));
    assert_string_equal(f->sent_rows, "user:{b} deleted;");
    split_node_deinit(f, &n);
}
