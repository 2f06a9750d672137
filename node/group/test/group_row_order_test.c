/* Commands that do not commute with other writes: what they wait for, and what their batches contain. */
#include "node/group/group_private.h"
#include "node/group/test/group_tables_test_help.h"

#define USERS   .prefix = "user:", .fields = "name2 +visits3"
#define POSTS   .prefix = "post:", .fields = "user2", .has_parent = true
#define HANDLES .prefix = "user:", .fields = "name2 !handle3"

#define CASCADE_TEST(name) TABLES_TEST(name, {USERS}, {POSTS})

/* Let the group do all that needs no answer of the database. */
static void run(struct fixture *f)
{
    for (int i = 0; i < 3; i++) {
        if (f->noting) {
            db_heartbeat_done(f);
        }
        fixture_pass(f, 1);
        fixture_commit(f, UINT32_MAX);
    }
}

/* A batch with @rows must be sent long before the flush is due. It commits. */
static void assert_flushes_at_once(struct fixture *f, const char *rows)
{
    run(f);
    assert_int_equal(f->sent_n, 1);
    assert_string_equal(f->sent_rows, rows);
    settle_batches(f);
    run(f);
}

static void answer_load(struct fixture *f, const char *fields)
{
    loader_answer_row(f, fields, group_state(f->group)->flush.last_batch);
    run(f);
}

static void change_leader(struct fixture *f)
{
    fixture_depose(f);
    while (f->sent_n > 0) {
        flush_batch_deinit(&f->sent[--f->sent_n]);
    }
    fixture_elect(f, 2, group_state(f->group)->flush.last_batch);
}

/* ---- Deletes ---- */

CASCADE_TEST(a_delete_follows_the_flush_of_earlier_writes_and_is_answered_after_its_own)
{
    struct call del;
    load_row(f, "user:1", "name Ann");
    load_row(f, "post:1", "user 1");
    update_now(f, "set post:1 user 2", STATUS_OK, NULL);
    call_update(f, &del, "del user:1");
    assert_flushes_at_once(f, "post:1 user=2;");
    assert_false(del.done);
    assert_flushes_at_once(f, "user:1 deleted;");
    call_end(f, &del, STATUS_OK, NULL);
    assert_int_equal(f->group->context.skipped_waits, 0);
}

TABLES_TEST(so_does_a_delete_whose_dependents_are_not_mapped, {USERS, .is_referenced = true})
{
    struct call del;
    load_row(f, "user:1", "name Ann");
    call_update(f, &del, "del user:1");
    assert_false(del.done);
    assert_flushes_at_once(f, "user:1 deleted;");
    call_end(f, &del, STATUS_OK, NULL);
}

CASCADE_TEST(a_delete_of_a_row_without_dependents_does_not_wait)
{
    load_row(f, "post:1", "user 1");
    update_now(f, "del post:1", STATUS_OK, NULL);
    assert_int_equal(f->sent_n, 0);
}

CASCADE_TEST(only_its_key_and_its_connection_wait_for_a_delete)
{
    struct call del, child, rewrite, other;
    load_row(f, "user:1", "name Ann");
    load_row(f, "user:2", "name Al");
    load_row(f, "post:1", NULL);
    call_update(f, &del, "del user:1");
    call_update(f, &child, "set post:1 user 2");
    run(f);
    call_init_update(&rewrite, "set user:1 name Bo");
    call_init_update(&other, "set user:2 name Cy");
    rewrite.r.conn_id = 2;
    other.r.conn_id = 3;
    call_submit(f, &rewrite);
    call_submit(f, &other);
    call_end(f, &other, STATUS_OK, NULL);
    assert_true(!del.done && !child.done && !rewrite.done);
    assert_flushes_at_once(f, "user:1 deleted;");
    call_end(f, &del, STATUS_OK, NULL);
    group_on_leader_ended(f->group);
}

CASCADE_TEST(a_pipeline_of_deletes_shares_its_batches)
{
    struct call first, second;
    load_row(f, "user:1", "name Ann");
    load_row(f, "user:2", "name Al");
    call_init_update(&first, "del user:1");
    group_submit(f->group, &first.r);
    call_update(f, &second, "del user:2");
    assert_flushes_at_once(f, "user:1 deleted;user:2 deleted;");
    assert_true(first.done && second.done);
}

CASCADE_TEST(a_delete_does_not_overtake_a_child_that_waits_for_its_row)
{
    struct call child, del;
    load_row(f, "user:1", "name Ann");
    call_update(f, &child, "set post:1 user 1");
    call_update(f, &del, "del user:1");
    run(f);
    assert_int_equal(f->sent_n, 0);
    answer_load(f, NULL);
    assert_flushes_at_once(f, "post:1 made user=1;");
    assert_flushes_at_once(f, "user:1 deleted;");
    assert_true(child.done && del.done);
}

CASCADE_TEST(a_child_does_not_overtake_a_delete_that_waits_for_its_row)
{
    struct call del, child;
    load_row(f, "post:1", NULL);
    call_update(f, &del, "del user:1");
    call_update(f, &child, "set post:1 user 2");
    answer_load(f, "name Ann");
    assert_false(child.done);
    assert_flushes_at_once(f, "user:1 deleted;");
    assert_true(child.done && del.done);
}

/* ---- When the flush does not come ---- */

static void delete_behind_batch(struct fixture *f, struct call *del)
{
    load_row(f, "user:1", NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    call_init_update(del, "del user:1");
    del->r.deadline_ms = f->now_ms + 60000;
    call_submit(f, del);
    run(f);
    assert_string_equal(f->sent_rows, "user:1 made name=Bo;");
    assert_false(del->done);
}

CASCADE_TEST(a_delete_stops_waiting_when_the_database_stays_away)
{
    struct call del;
    delete_behind_batch(f, &del);
    flush_batch_deinit(&f->sent[--f->sent_n]);
    db_failed(f, FLUSH_ERROR_OUTAGE, "failed");
    run(f);
    assert_false(del.done);
    assert_int_equal(f->group->context.skipped_waits, 0);
    fixture_pass(f, 1000);
    run(f);
    call_end(f, &del, STATUS_OK, NULL);
    assert_true(f->group->context.skipped_waits > 0);
}

CASCADE_TEST(a_delete_stops_waiting_for_a_flush_that_hangs)
{
    struct call del;
    delete_behind_batch(f, &del);
    fixture_pass(f, ROUND_LATE_MS - 50);
    run(f);
    assert_false(del.done);
    fixture_pass(f, 50);
    run(f);
    assert_int_equal(del.r.progress.state, REQUEST_WAIT_FLUSH);
    fixture_pass(f, ROUND_LATE_MS);
    call_end(f, &del, STATUS_OK, NULL);
}

CASCADE_TEST(a_delete_keeps_waiting_for_a_slow_flush)
{
    struct call del;
    f->group->context.config.flush.batch_rows = 1;
    load_row(f, "user:1", "name Ann");
    load_row(f, "post:1", "user 1");
    load_row(f, "post:2", "user 1");
    update_now(f, "set post:1 user 2", STATUS_OK, NULL);
    update_now(f, "set post:2 user 2", STATUS_OK, NULL);
    call_init_update(&del, "del user:1");
    del.r.deadline_ms = f->now_ms + 60000;
    call_submit(f, &del);
    run(f);
    fixture_pass(f, ROUND_LATE_MS - 100);
    settle_batch(f);
    fixture_pass(f, ROUND_LATE_MS - 100);
    run(f);
    assert_int_equal(del.r.progress.state, REQUEST_WAIT_DATABASE);
    group_on_leader_ended(f->group);
}

CASCADE_TEST(a_delete_whose_leader_ends_is_answered_by_the_next_after_its_flush)
{
    struct ask del;
    const struct operation operation = {.kind = OPERATION_DEL, .key = bytes_from_text("user:1")};
    const uint64_t session = open_session_now(f);
    load_row(f, "user:1", "name Ann");
    ask_once(f, &del, &operation, session, 1, false);
    run(f);
    assert_int_equal(del.r.progress.state, REQUEST_WAIT_FLUSH);
    change_leader(f);
    assert_done(&del, STATUS_UNKNOWN);
    ask_once(f, &del, &operation, session, 1, true);
    run(f);
    assert_false(del.done);
    assert_flushes_at_once(f, "user:1 deleted;");
    assert_done(&del, STATUS_OK);
}

/* ---- Other groups ---- */

static struct {
    struct fixture other;
    struct group_siblings siblings;
    struct fixture *own;
    unsigned messages_to_lose;
} pair;

static void deliver_round(void *data, uint64_t node_id, struct bytes message)
{
    struct round_message m;
    assert_true(round_message_decode(message, &m));
    if (pair.messages_to_lose > 0) {
        pair.messages_to_lose--;
        return;
    }
    for (uint32_t group = 0; group < 2; group++) {
        if (m.answer == ROUND_NO_ANSWER || m.asker == group) {
            flush_rounds_on_message(&(group == 0 ? pair.own : &pair.other)->group->rounds, 1, &m);
        }
    }
}

static void run_pair(void)
{
    for (int i = 0; i < 2; i++) {
        run(pair.own);
        run(&pair.other);
    }
}

/* The other group has an unflushed child of user:1. */
static void pair_init(struct fixture *f, unsigned messages_to_lose)
{
    pair.own = f;
    pair.messages_to_lose = messages_to_lose;
    fixture_init(&pair.other, 0, false, true);
    tables_begin(&pair.other, (struct test_table[]){{USERS}, {POSTS}, {0}});
    load_row(&pair.other, "post:1", "user 1");
    update_now(&pair.other, "set post:1 user 2", STATUS_OK, NULL);
    load_row(f, "user:1", "name Ann");
    pair.siblings = (struct group_siblings){.n = 2, .all = {&f->group->context, &pair.other.group->context}};
    list_init(&pair.siblings.awake);
    for (uint32_t group = 0; group < 2; group++) {
        struct group_context *g = pair.siblings.all[group];
        g->config.group = group;
        list_init(&g->awake_link);
        g->siblings = &pair.siblings;
        g->state.level = LEVEL_FLUSH_ROUNDS;
        g->env.send_round = deliver_round;
    }
}

static void pair_deinit(void)
{
    for (uint32_t group = 0; group < 2; group++) {
        list_remove(&pair.siblings.all[group]->awake_link);
        pair.siblings.all[group]->siblings = NULL;
    }
    maps_unref(pair.other.db_maps);
    fixture_deinit_idle(&pair.other);
}

static void pair_end_delete(struct call *del)
{
    assert_int_equal(pair.own->sent_n, 0);
    assert_flushes_at_once(&pair.other, "post:1 user=2;");
    assert_flushes_at_once(pair.own, "user:1 deleted;");
    assert_false(del->done); /* the other group has yet to drop the copies of children */
    run_pair();
    call_end(pair.own, del, STATUS_OK, NULL);
    pair_deinit();
}

CASCADE_TEST(a_delete_waits_for_the_writes_of_another_group)
{
    struct call del;
    pair_init(f, 0);
    call_update(f, &del, "del user:1");
    run_pair();
    pair_end_delete(&del);
}

CASCADE_TEST(a_lost_question_is_asked_again)
{
    struct call del;
    pair_init(f, 1);
    call_update(f, &del, "del user:1");
    run_pair();
    assert_int_equal(pair.other.sent_n, 0);
    fixture_pass(f, 100);
    pair_end_delete(&del);
}

/* The database refuses @key, the only row of the batch in flight, as an orphan. */
static void refuse_orphan(struct fixture *f, const char *key)
{
    assert_int_equal(f->sent_n, 1);
    if (!f->sent[0].isolate) {
        fail_batch(f, FLUSH_ERROR_ROW);
        run(f);
        assert_true(f->sent_n == 1 && f->sent[0].isolate);
    }
    db_isolated(f, f->sent[0].id,
        &(struct flush_fault){.key = bytes_from_text(key), .sqlstate = "23503", .message = "no"}, 1);
    fixture_commit(f, UINT32_MAX);
    db_committed(f, f->sent[0].id);
    flush_batch_deinit(&f->sent[--f->sent_n]);
    fixture_commit(f, UINT32_MAX);
}

/* The child in the other group is refused, while this group is slow to insert its parent. */
static void pair_overtake_parent(struct fixture *f, struct call *del)
{
    pair_init(f, 0);
    load_row(f, "user:2", NULL);
    update_now(f, "set user:2 name Bo", STATUS_OK, NULL);
    call_init_update(del, "del user:1");
    del->r.deadline_ms = f->now_ms + 60000;
    call_submit(f, del);
    run_pair();
    for (int i = 0; i < 20; i++) {
        if (pair.other.sent_n > 0) {
            refuse_orphan(&pair.other, "post:1");
        }
        fixture_pass(f, 50);
        fixture_pass(&pair.other, 50);
        run_pair();
    }
    assert_int_equal(group_state(pair.other.group)->quarantine.n, 1);
    assert_flushes_at_once(f, "user:2 made name=Bo;");
    for (int i = 0; i < 10 && pair.other.sent_n == 0; i++) {
        run_pair();
    }
    assert_int_equal(del->r.progress.state, REQUEST_WAIT_DATABASE);
}

CASCADE_TEST(a_delete_waits_for_a_child_that_has_overtaken_a_slow_parent)
{
    struct call del;
    pair_overtake_parent(f, &del);
    pair_end_delete(&del);
}

CASCADE_TEST(it_stops_waiting_when_a_pass_has_stored_nothing)
{
    struct call del;
    pair_overtake_parent(f, &del);
    refuse_orphan(&pair.other, "post:1");
    run_pair();
    assert_flushes_at_once(f, "user:1 deleted;");
    run_pair();
    call_end(f, &del, STATUS_OK, NULL);
    pair_deinit();
}

CASCADE_TEST(only_one_round_retries_an_old_orphan)
{
    struct call del;
    load_row(f, "user:1", "name Ann");
    load_row(f, "user:2", "name Al");
    load_row(f, "post:1", NULL);
    update_now(f, "set post:1 user 9", STATUS_OK, NULL);
    assert_sends(f, "post:1 made user=9;");
    fixture_pass(f, 600);
    refuse_orphan(f, "post:1");
    call_update(f, &del, "del user:1");
    run(f);
    refuse_orphan(f, "post:1");
    assert_flushes_at_once(f, "user:1 deleted;");
    call_end(f, &del, STATUS_OK, NULL);
    call_update(f, &del, "del user:2");
    assert_flushes_at_once(f, "user:2 deleted;");
    call_end(f, &del, STATUS_OK, NULL);
}

CASCADE_TEST(nor_does_a_second_round_retry_an_old_orphan_of_another_group)
{
    struct call del;
    pair_init(f, 0);
    load_row(f, "user:3", "name Al");
    assert_sends(&pair.other, "post:1 user=2;");
    fixture_pass(&pair.other, 600);
    refuse_orphan(&pair.other, "post:1");
    call_update(f, &del, "del user:1");
    run_pair();
    refuse_orphan(&pair.other, "post:1");
    run_pair();
    assert_flushes_at_once(f, "user:1 deleted;");
    run_pair();
    call_end(f, &del, STATUS_OK, NULL);
    call_update(f, &del, "del user:3");
    run_pair();
    assert_flushes_at_once(f, "user:3 deleted;");
    run_pair();
    call_end(f, &del, STATUS_OK, NULL);
    pair_deinit();
}

/* Let time pass, in which this group sends no row. */
static void pair_pass(uint64_t ms)
{
    for (uint64_t passed = 0; passed < ms; passed += 100) {
        fixture_pass(pair.own, 100);
        fixture_pass(&pair.other, 100);
        run_pair();
        if (pair.own->sent_n > 0) {
            assert_string_equal(pair.own->sent_rows, "");
            settle_batches(pair.own);
        }
    }
}

/* Let time pass until @f sends rows. */
static void pair_await_rows(struct fixture *f)
{
    for (int i = 0; i < 50 && (f->sent_n == 0 || strcmp(f->sent_rows, "") == 0); i++) {
        settle_batches(f);
        fixture_pass(f, 100);
        run_pair();
    }
}

CASCADE_TEST(a_delete_from_a_pause_is_flushed_after_the_earlier_writes_of_another_group)
{
    struct call again;
    uint32_t awaited = 0;
    pair_init(f, 0);
    f->group->context.state.control.paused = pair.other.group->context.state.control.paused = true;
    update_now(f, "del user:1", STATUS_OK, NULL);
    f->group->context.state.control.paused = false;
    pair_pass(1500);
    assert_true(group_awaits_other(f->group, &awaited) && awaited == 1);
    call_update(f, &again, "set user:1 name Bo");
    pair_pass(100);
    call_end(f, &again, STATUS_DATABASE_DOWN, "the flush of another group has stopped");

    pair.other.group->context.state.control.paused = false;
    pair_pass(500);
    assert_flushes_at_once(&pair.other, "post:1 user=2;");
    pair_await_rows(f);
    assert_string_equal(f->sent_rows, "user:1 deleted;");
    pair_deinit();
}

CASCADE_TEST(a_follower_begins_no_round_for_a_delete_that_is_set_aside)
{
    pair_init(f, 0);
    f->group->context.state.control.paused = pair.other.group->context.state.control.paused = true;
    update_now(f, "del user:1", STATUS_OK, NULL);
    f->group->context.state.control.paused = false;
    pair_pass(1500);
    assert_int_equal(group_state(f->group)->aside.n, 1);
    pair.messages_to_lose = 1;
    fixture_depose(f);
    pair_pass(500);
    assert_int_equal(pair.messages_to_lose, 1);
    pair_deinit();
}

/* ---- Moves during a cascade ---- */

static void submit_as(struct fixture *f, struct call *c, uint64_t conn_id, const char *text)
{
    call_init_update(c, text);
    c->r.conn_id = conn_id;
    c->r.deadline_ms = f->now_ms + 60000;
    call_submit(f, c);
    run(f);
}

/* The batch of @del is in flight, and @move waits for it. */
static void move_during_delete(struct fixture *f, struct call *del, struct call *move)
{
    f->group->context.state.level = LEVEL_FLUSH_ROUNDS;
    f->group->rounds.owed_reflection = 0;
    load_row(f, "user:1", "name Ann");
    load_row(f, "user:2", "name Al");
    load_row(f, "post:1", "user 1");
    load_row(f, "post:2", NULL);
    submit_as(f, del, 2, "del user:1");
    assert_string_equal(f->sent_rows, "user:1 deleted;");
    submit_as(f, move, 3, "set post:1 user 3");
    assert_false(move->done);
}

CASCADE_TEST(only_a_move_waits_for_the_delete_of_another_client)
{
    struct call del, move;
    move_during_delete(f, &del, &move);
    update_now(f, "set post:1 user 1", STATUS_OK, NULL);
    update_now(f, "set post:2 user 2", STATUS_OK, NULL);
    assert_flushes_at_once(f, "user:1 deleted;");
    assert_true(del.done && move.done);
}

CASCADE_TEST(a_waiting_move_comes_before_the_next_delete)
{
    struct call del, move, next;
    move_during_delete(f, &del, &move);
    submit_as(f, &next, 4, "del user:2");
    assert_flushes_at_once(f, "user:1 deleted;");
    assert_true(del.done && move.done && !next.done);
    assert_flushes_at_once(f, "post:1 user=3;");
    assert_flushes_at_once(f, "user:2 deleted;");
    assert_true(next.done);
}

CASCADE_TEST(a_move_stops_waiting_for_a_cascade_that_hangs)
{
    struct call del, move;
    move_during_delete(f, &del, &move);
    fixture_pass(f, ROUND_LATE_MS);
    run(f);
    assert_true(del.done && move.done);
}

CASCADE_TEST(a_new_leader_flushes_an_inherited_delete_before_a_move)
{
    struct call del, move;
    move_during_delete(f, &del, &move);
    change_leader(f);
    submit_as(f, &move, 3, "set post:1 user 3");
    assert_false(move.done);
    assert_flushes_at_once(f, "user:1 deleted;");
    assert_true(move.done);
}

static void pair_init_for_move(struct fixture *f)
{
    pair_init(f, 0);
    pair.other.group->rounds.owed_reflection = 0;
    pair.other.group->rounds.knows_guards = true;
    load_row(&pair.other, "post:2", "user 1");
}

/* The other group has flushed for @del, whose batch is in flight. */
static void pair_begin_cascade(struct fixture *f, struct call *del)
{
    pair_init_for_move(f);
    call_update(f, del, "del user:1");
    assert_flushes_at_once(&pair.other, "post:1 user=2;");
    run(f);
    assert_string_equal(f->sent_rows, "user:1 deleted;");
}

static bool pair_finishes(const struct call *c)
{
    run_pair();
    run_pair();
    return c->done;
}

static void assert_follows_cascade(const struct call *move)
{
    assert_false(pair_finishes(move));
    assert_flushes_at_once(pair.own, "user:1 deleted;");
    assert_true(pair_finishes(move));
}

static void assert_move_follows_cascade(void)
{
    struct call move;
    submit_as(&pair.other, &move, 2, "set post:2 user 2");
    assert_follows_cascade(&move);
}

CASCADE_TEST(a_move_waits_for_a_delete_in_another_group)
{
    struct call del;
    pair_begin_cascade(f, &del);
    assert_move_follows_cascade();
    assert_true(del.done);
    pair_deinit();
}

CASCADE_TEST(also_under_a_leader_that_has_not_seen_the_guard)
{
    struct call del;
    pair_begin_cascade(f, &del);
    change_leader(&pair.other);
    assert_move_follows_cascade();
    assert_int_equal(pair.other.group->context.skipped_waits, 0);
    pair_deinit();
}

CASCADE_TEST(also_if_a_new_leader_flushes_the_delete_after_its_guard_has_fallen)
{
    struct call del;
    pair_begin_cascade(f, &del);
    change_leader(f);
    fixture_pass(&pair.other, ROUND_LATE_MS);
    pair_await_rows(f);
    assert_move_follows_cascade();
    pair_deinit();
}

CASCADE_TEST(also_if_the_delete_is_not_logged_when_the_new_leader_asks)
{
    struct call del, move;
    pair_init_for_move(f);
    load_row(f, "user:2", "name Al");
    update_now(f, "set user:2 name Bo", STATUS_OK, NULL);
    submit_as(f, &del, 2, "del user:1");
    assert_flushes_at_once(&pair.other, "post:1 user=2;");
    change_leader(&pair.other);
    submit_as(&pair.other, &move, 2, "set post:2 user 2");
    assert_flushes_at_once(f, "user:2 name=Bo;");
    assert_follows_cascade(&move);
    pair_deinit();
}

CASCADE_TEST(also_if_both_leaders_are_new_and_the_old_batch_may_still_commit)
{
    struct call del, move;
    pair_begin_cascade(f, &del);
    const uint64_t batch = f->sent[0].id;
    change_leader(&pair.other);
    fixture_depose(f);
    flush_batch_deinit(&f->sent[--f->sent_n]);
    group_on_leader_ready(f->group, 2, f->now_ms);
    submit_as(&pair.other, &move, 2, "set post:2 user 2");
    assert_false(pair_finishes(&move));
    db_taken(f, batch);
    assert_true(pair_finishes(&move));
    pair_deinit();
}

CASCADE_TEST(also_for_a_delete_from_a_pause)
{
    pair_init_for_move(f);
    f->group->context.state.control.paused = pair.other.group->context.state.control.paused = true;
    update_now(f, "del user:1", STATUS_OK, NULL);
    f->group->context.state.control.paused = false;
    pair_pass(1500);
    pair.other.group->context.state.control.paused = false;
    pair_pass(500);
    assert_flushes_at_once(&pair.other, "post:1 user=2;");
    pair_await_rows(f);
    assert_move_follows_cascade();
    pair_deinit();
}

/* ---- Unique values ---- */

TABLES_TEST(a_change_of_a_unique_column_follows_the_flush_of_earlier_writes, {HANDLES})
{
    struct call take;
    load_row(f, "user:1", "handle a");
    load_row(f, "user:2", "handle b");
    call_update(f, &take, "set user:1 handle spare");
    run(f);
    call_end(f, &take, STATUS_OK, NULL);
    call_update(f, &take, "set user:2 handle a");
    assert_false(take.done);
    assert_flushes_at_once(f, "user:1 handle=spare;");
    call_end(f, &take, STATUS_OK, NULL);
}

TABLES_TEST(a_pipeline_shares_its_round_until_a_value_changes_hands_or_a_row_changes_again, {HANDLES})
{
    const char *const texts[] = {
        "set user:1 handle x", "set user:2 handle y", "set user:3 handle a", "set user:3 handle z"};
    struct call calls[4];
    load_row(f, "user:1", "handle a");
    load_row(f, "user:2", "handle b");
    load_row(f, "user:3", "handle c");
    for (int i = 0; i < 4; i++) {
        call_init_update(&calls[i], texts[i]);
        group_submit(f->group, &calls[i].r);
    }
    assert_flushes_at_once(f, "user:1 handle=x;user:2 handle=y;");
    assert_flushes_at_once(f, "user:3 handle=a;");
    group_on_leader_ended(f->group);
}

TABLES_TEST(inserts_and_writes_that_keep_a_unique_value_do_not_wait, {HANDLES})
{
    load_row(f, "user:1", "handle a");
    load_row(f, "user:2", NULL);
    update_now(f, "set user:2 handle b", STATUS_OK, NULL);
    update_now(f, "set user:1 handle a name Ann", STATUS_OK, NULL);
    update_now(f, "set user:2 name Bo", STATUS_OK, NULL);
    assert_int_equal(f->sent_n, 0);
}

TABLES_TEST(a_new_row_is_inserted_before_its_foreign_key_can_close_a_circle, {POSTS, .restricts = true})
{
    struct call close;
    load_row(f, "post:1", NULL);
    load_row(f, "post:2", NULL);
    update_now(f, "set post:1 user 1", STATUS_OK, NULL);
    update_now(f, "set post:2 user 1", STATUS_OK, NULL);
    call_update(f, &close, "set post:1 user 2");
    assert_false(close.done);
    assert_flushes_at_once(f, "post:1 made user=1;post:2 made user=1;");
    group_on_leader_ended(f->group);
}

/* ---- Computed DEFAULTs ---- */

#define COMPUTED_TEST(name) TABLES_TEST(name, {.prefix = "user:", .fields = "name2 ~rank3"})

/* @incr, of another connection, then waits for the batch that inserts the row. */
static void increment_new_row(struct fixture *f, struct call *incr)
{
    load_row(f, "user:1", NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    call_init_update(incr, "incr user:1 rank 1");
    incr->r.conn_id = 2;
    incr->r.deadline_ms = f->now_ms + 60000;
    call_submit(f, incr);
    run(f);
    assert_string_equal(f->sent_rows, "user:1 made name=Bo;");
}

COMPUTED_TEST(an_increment_also_waits_for_a_row_that_another_client_has_made_again)
{
    struct call incr;
    increment_new_row(f, &incr);
    update_now(f, "del user:1", STATUS_OK, NULL);
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    settle_batches(f);
    run(f);
    answer_load(f, "name Bo rank 40");
    assert_flushes_at_once(f, "user:1 made deleted name=Cy rank=NULL rounds 0/1;");
    answer_load(f, "name Cy rank 70");
    call_end(f, &incr, STATUS_OK, "71");
}

COMPUTED_TEST(it_loads_a_busy_row_until_no_flush_comes_between)
{
    struct call incr;
    increment_new_row(f, &incr);
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    settle_batches(f);
    run(f);
    for (int i = 0; i < 5; i++) {
        assert_sends(f, "user:1 name=Cy;");
        update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
        settle_batches(f);
        answer_load(f, "name Cy rank 40");
        assert_false(incr.done);
    }
    answer_load(f, "name Cy rank 40");
    call_end(f, &incr, STATUS_OK, "41");
}

/* ---- Soft deletes ---- */

#define SOFT_TEST(name)   TABLES_TEST(name, {USERS, .deletes_softly = true})
#define WRITES_AND_DELETE "user:1 deleted after name=Bo visits+=2;"

static void write_and_delete(struct fixture *f, uint32_t level)
{
    f->group->context.state.level = level;
    load_row(f, "user:1", "name Ann visits 5");
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    update_now(f, "incr user:1 visits 2", STATUS_OK, NULL);
    update_now(f, "del user:1", STATUS_OK, NULL);
}

SOFT_TEST(a_soft_delete_sends_the_writes_before_it_once)
{
    write_and_delete(f, LEVEL_LAST_COPIES);
    pass_through_snapshot(f);
    assert_sends(f, WRITES_AND_DELETE);
    pass_through_snapshot(f);
    fail_batch(f, FLUSH_ERROR_OUTAGE);
    assert_sends(f, WRITES_AND_DELETE);
    settle_batches(f);
    assert_int_equal(group_state(f->group)->flush.dirty_bytes, 0);
}

SOFT_TEST(a_rewind_repeats_the_writes_before_a_flushed_soft_delete)
{
    write_and_delete(f, LEVEL_LAST_COPIES);
    assert_sends(f, WRITES_AND_DELETE);
    settle_batches(f);
    pass_through_snapshot(f);
    rewind_group(f, 0);
    assert_sends(f, "user:1 deleted after made bare name=Bo visits+=2;");
    assert_int_equal(group_state(f->group)->lost.rows, 0);
}

SOFT_TEST(also_those_of_an_earlier_batch_but_no_increment_twice)
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    load_row(f, "user:1", "name Ann visits 5");
    update_now(f, "incr user:1 visits 1", STATUS_OK, NULL);
    uint64_t survives = assert_sends(f, "user:1 visits+=1;");
    settle_batches(f);
    fixture_pass(f, 10);
    answer_load(f, "name Ann visits 6");
    update_now(f, "incr user:1 visits 2", STATUS_OK, NULL);
    assert_sends(f, "user:1 visits+=2;");
    settle_batches(f);
    fixture_pass(f, 10);
    answer_load(f, "name Ann visits 8");
    update_now(f, "del user:1", STATUS_OK, NULL);
    assert_sends(f, "user:1 deleted;");
    settle_batches(f);
    rewind_group(f, survives);
    assert_sends(f, "user:1 deleted after made bare visits+=2;");
}

SOFT_TEST(during_an_upgrade_it_sends_only_the_delete)
{
    write_and_delete(f, LEVEL_LAST_COPIES - 1);
    assert_sends(f, "user:1 deleted;");
}

SOFT_TEST(a_row_that_comes_back_gets_none_of_those_writes)
{
    write_and_delete(f, LEVEL_LAST_COPIES);
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    pass_through_snapshot(f);
    assert_sends(f, "user:1 made deleted name=Cy visits=NULL rounds 0/1;");
}

SOFT_TEST(a_new_row_is_inserted_before_its_soft_delete)
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    load_row(f, "user:1", NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    update_now(f, "del user:1", STATUS_OK, NULL);
    assert_sends(f, "user:1 deleted after made name=Bo;");
}

/* Another remake in the batch moves later deletes to round 1. */
TABLES_TEST(that_insert_precedes_its_children, {USERS, .deletes_softly = true}, {POSTS, .restricts = true})
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    load_row(f, "user:1", NULL);
    load_row(f, "post:1", NULL);
    load_row(f, "post:2", "user 2");
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    update_now(f, "set post:1 user 1", STATUS_OK, NULL);
    update_now(f, "del post:2", STATUS_OK, NULL);
    update_now(f, "set post:2 user 2", STATUS_OK, NULL);
    update_now(f, "del user:1", STATUS_OK, NULL);
    assert_sends(f, "user:1 deleted after made name=Bo rounds 1/0;post:1 made user=1;"
                    "post:2 made deleted user=2 rounds 0/1;");
}

TABLES_TEST(
    so_does_the_insert_of_a_row_that_comes_back, {USERS, .deletes_softly = true}, {POSTS, .restricts = true})
{
    f->group->context.state.level = LEVEL_LAST_COPIES;
    load_row(f, "user:1", NULL);
    load_row(f, "post:1", NULL);
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    update_now(f, "set post:1 user 1", STATUS_OK, NULL);
    update_now(f, "del user:1", STATUS_OK, NULL);
    update_now(f, "set user:1 name Cy", STATUS_OK, NULL);
    assert_sends(f, "user:1 made deleted name=Cy visits=NULL rounds 0/1;post:1 made user=1 rounds 0/1;");
}

SOFT_TEST(a_mapping_with_other_fields_sends_only_the_delete)
{
    write_and_delete(f, LEVEL_LAST_COPIES);
    tables_define(
        f, (struct test_table[]){
               {.prefix = "user:", .fields = "admin4 +visits3 name2", .deletes_softly = true}, {0}});
    tables_adopt(f);
    pass_through_snapshot(f);
    assert_sends(f, "user:1 deleted;");
}
