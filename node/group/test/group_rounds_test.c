/* How a delete that can cascade is ordered with the writes of other groups and other clients. */
#include "node/group/test/row_order_test_help.h"
#include "node/state/rows/state_order.h"
#include "node/state/state_aside.h"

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

CASCADE_TEST(also_while_that_group_connects_again_after_a_refused_row)
{
    struct call del;
    pair_init(f, 0);
    call_init_update(&del, "del user:1");
    del.r.deadline_ms = f->now_ms + 60000;
    call_submit(f, &del);
    run_pair();
    assert_string_equal(pair.other.sent_rows, "post:1 user=2;");
    flush_batch_deinit(&pair.other.sent[--pair.other.sent_n]);
    db_failed(&pair.other, FLUSH_ERROR_ROW, "refused");
    for (int ms = 0; ms < ROUND_LATE_MS + 500; ms += 100) {
        fixture_pass(f, 100);
        fixture_pass(&pair.other, 100);
        run_pair();
    }
    assert_int_equal(del.r.progress.state, REQUEST_WAIT_DATABASE);
    fixture_depose(f);
    pair_deinit();
}

CASCADE_TEST(a_move_that_stays_locked_holds_the_cascades_of_other_groups)
{
    struct group_context *g = &f->group->context;
    struct bytes key = bytes_from_text("post:1");
    load_row(f, "post:1", "user 1");
    update_now(f, "set post:1 user 2", STATUS_OK, NULL);
    const uint64_t batch = assert_sends(f, "post:1 user=2;");
    state_apply_set_aside(&g->state, batch, &key, 1);
    state_apply_flush_abort(&g->state, batch);
    struct round_work work = round_work_begin(g);
    assert_int_equal(round_work_flush(g, &work), ROUND_GOES_ON);
    g->now_ms = f->now_ms += 1001;
    assert_int_equal(round_work_flush(g, &work), ROUND_STOPPED);
}

CASCADE_TEST(also_those_of_its_own_group_in_another_slot)
{
    struct state *s = &f->group->context.state;
    struct bytes keys[] = {bytes_from_text("post:1"), bytes_from_text("user:1")};
    s->level = LEVEL_CASCADES_AFTER_MOVES;
    load_row(f, "post:1", "user 1");
    load_row(f, "user:1", "name Ann");
    s->control.paused = true; /* so that the commands wait for no round */
    update_now(f, "set post:1 user 2", STATUS_OK, NULL);
    update_now(f, "del user:1", STATUS_OK, NULL);
    s->control.paused = false;
    const uint64_t batch = assert_sends(f, "post:1 user=2;user:1 deleted;");
    state_apply_set_aside(s, batch, keys, 1);
    assert_true(state_entry_waiting(state_find(s, keys[1])));
    state_apply_flush_abort(s, batch);

    state_apply_begin(s, s->applied_index + 1, 0);
    state_apply_resume(s, keys[1]);
    state_apply_order(
        s, state_apply_flush_begin(s, 10, 10000), &(struct state_order){UINT64_MAX, UINT64_MAX});
    assert_true(state_entry_waiting(state_find(s, keys[1])));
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

TABLES_TEST(
    the_child_of_a_passing_parent_leaves_the_quarantine_with_the_delete, {USERS}, {POSTS, .not_null = true})
{
    struct call c;
    f->group->context.state.level = LEVEL_ORPHANS_JOIN_BATCH;
    load_row(f, "user:1", NULL);
    load_row(f, "post:1", NULL);
    call_begin(f, &c, "set user:1 name Ann; set post:1 user 1; del user:1");
    run(f);
    refuse_orphan(f, "post:1");
    assert_int_equal(group_state(f->group)->quarantine.n, 0);
    assert_int_equal(group_state(f->group)->records_made, 1);
    run(f);
    call_end(f, &c, STATUS_OK, NULL);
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

CASCADE_TEST(a_pass_gives_up_a_refused_row_that_stays_locked)
{
    struct group_context *g = &f->group->context;
    load_row(f, "post:1", NULL);
    update_now(f, "set post:1 user 9", STATUS_OK, NULL);
    assert_sends(f, "post:1 made user=9;");
    refuse_orphan(f, "post:1");
    struct round_work work = round_work_begin(g);
    round_work_begin_pass(g, &work, 1);
    struct bytes key = bytes_from_text("post:1");
    for (int ms = 0; ms <= 1200; ms += 600) {
        state_apply_begin(&g->state, g->state.applied_index + 1, g->state.stamp_ms + 600);
        const uint64_t retry = state_apply_flush_retry(&g->state, &key, 1)->id;
        state_apply_set_aside(&g->state, retry, &key, 1);
        state_apply_flush_abort(&g->state, retry);
        assert_int_equal(round_work_flush(g, &work), ms < 1200 ? ROUND_GOES_ON : ROUND_REFUSED);
    }
    assert_int_equal(g->skipped_waits, 1);
}

CASCADE_TEST(a_repeated_answer_does_not_keep_a_delete_waiting_for_a_flush_that_hangs)
{
    struct call del;
    pair_init(f, 0);
    update_now(f, "add user:2 name Bo", STATUS_OK, NULL);
    call_init_update(&del, "del user:1");
    del.r.deadline_ms = f->now_ms + 60000;
    call_submit(f, &del);
    run_pair();
    assert_flushes_at_once(&pair.other, "post:1 user=2;");
    for (int ms = 0; ms < ROUND_LATE_MS + 500; ms += 100) {
        fixture_pass(f, 100);
        run_pair();
    }
    assert_int_equal(del.r.progress.state, REQUEST_WAIT_FLUSH);
    fixture_depose(f);
    pair_deinit();
}

static void move_and_delete_in_pause(struct fixture *f)
{
    struct state *s = &f->group->context.state;
    s->control.paused = true;
    update_now(f, "set post:1 user 2", STATUS_OK, NULL);
    update_now(f, "del user:1", STATUS_OK, NULL);
    state_apply_begin(s, s->applied_index + 1, 0);
}

static uint64_t send_parent(struct fixture *f)
{
    f->group->context.state.level = LEVEL_CASCADES_AFTER_MOVES;
    load_row(f, "post:1", "user 1");
    load_row(f, "user:1", "name Ann");
    update_now(f, "set user:1 name Bo", STATUS_OK, NULL);
    return assert_sends(f, "user:1 name=Bo;");
}

CASCADE_TEST(a_delete_does_not_overtake_a_move_in_the_place_of_an_aborted_write)
{
    struct state *s = &f->group->context.state;
    const uint64_t batch = send_parent(f);
    move_and_delete_in_pause(f);
    state_apply_flush_abort(s, batch);
    assert_int_equal(state_apply_flush_begin(s, 1, 10000)->rows, 2);
}

CASCADE_TEST(nor_if_the_batch_is_cut_between_the_two)
{
    struct state *s = &f->group->context.state;
    state_apply_flush_abort(s, send_parent(f));
    move_and_delete_in_pause(f);
    struct state_batch *cut = state_apply_flush_begin_cut(s, 1, 10000);
    assert_int_equal(cut->rows, 1);
    state_apply_order(s, cut, &(struct state_order){UINT64_MAX, UINT64_MAX});
    assert_true(state_entry_waiting(state_find(s, bytes_from_text("user:1"))));
}

CASCADE_TEST(nor_as_the_retry_of_a_refused_write)
{
    struct state *s = &f->group->context.state;
    const struct bytes key = bytes_from_text("user:1");
    send_parent(f);
    refuse_orphan(f, "user:1");
    move_and_delete_in_pause(f);
    struct state_batch *retry = state_apply_flush_retry(s, &key, 1);
    state_apply_order(s, retry, &(struct state_order){UINT64_MAX, UINT64_MAX});
    assert_int_equal(retry->rows, 0);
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

/* The round of this delete retries the other group's @orphan, unless that is NULL. */
static void pair_delete(struct fixture *f, const char *key, const char *orphan)
{
    struct call del;
    char text[32];
    snprintf(text, sizeof text, "del %s", key);
    call_update(f, &del, text);
    run_pair();
    assert_int_equal(pair.other.sent_n, orphan != NULL);
    while (pair.other.sent_n > 0) { /* the first time, that group has a round of its own, too */
        assert_int_equal(del.r.progress.state, REQUEST_WAIT_DATABASE);
        refuse_orphan(&pair.other, orphan);
        run_pair();
    }
    snprintf(text, sizeof text, "%s deleted;", key);
    assert_flushes_at_once(f, text);
    run_pair();
    call_end(f, &del, STATUS_OK, NULL);
}

/* The other group has a new child, post:2, whose parent user:9 is missing. */
static void pair_settle_orphan(struct fixture *f)
{
    pair_init(f, 0);
    load_row(f, "user:3", "name Al");
    load_row(&pair.other, "post:2", NULL);
    update_now(&pair.other, "set post:2 user 9", STATUS_OK, NULL);
    assert_sends(&pair.other, "post:1 user=2;post:2 made user=9;");
    fixture_pass(&pair.other, 600);
    refuse_orphan(&pair.other, "post:2");
    pair_delete(f, "user:1", "post:2");
    pair_delete(f, "user:3", NULL);
}

CASCADE_TEST(nor_does_a_second_round_retry_an_old_orphan_of_another_group)
{
    pair_settle_orphan(f);
    pair_deinit();
}

/* The pipeline was: HSET user:9, HSET post:2 user 9. Its first command comes late. */
static void pair_store_late_parent(struct fixture *f)
{
    pair_settle_orphan(f);
    load_row(f, "user:4", "name Cy");
    load_row(f, "user:9", NULL);
    update_now(f, "set user:9 name Bo", STATUS_OK, NULL);
    assert_sends(f, "user:9 made name=Bo;");
    settle_batches(f);
    load_row(f, "user:9", "name Bo");
}

#define PARENT_TEST(name) TABLES_TEST(name, {USERS, .is_referenced = true, .expires = true}, {POSTS})

PARENT_TEST(but_the_delete_of_a_new_parent_does)
{
    pair_store_late_parent(f);
    pair_delete(f, "user:4", NULL);
    pair_delete(f, "user:9", "post:2");
    pair_deinit();
}

PARENT_TEST(also_under_a_leader_that_has_not_seen_the_parent_come)
{
    pair_settle_orphan(f);
    change_leader(f);
    load_row(f, "user:9", "name Bo");
    pair_delete(f, "user:9", "post:2");
    pair_deinit();
}

/* The expiry asks for no round if that of another command has passed its time. */
PARENT_TEST(and_so_does_the_next_round_if_a_new_parent_expires_soon)
{
    struct call call;
    pair_store_late_parent(f);
    call_init_update(&call, "del user:9");
    call.operations[0].kind = OPERATION_EXPIRE;
    call.operations[0].expires = call.operations[0].expire_relative = true;
    call.operations[0].expire_ms = 1000;
    call_submit(f, &call);
    call_end(f, &call, STATUS_OK, NULL);
    assert_sends(f, "user:9 expiry;");
    settle_batches(f);
    pair_delete(f, "user:4", "post:2");
    pair_deinit();
}

/* The new parent may come late in a third group. The cascade from the old one would delete the child. */
CASCADE_TEST(and_each_round_retries_a_refused_move)
{
    pair_init(f, 0);
    load_row(f, "user:3", "name Al");
    assert_sends(&pair.other, "post:1 user=2;");
    fixture_pass(&pair.other, 600);
    refuse_orphan(&pair.other, "post:1");
    pair_delete(f, "user:3", "post:1");
    pair_delete(f, "user:1", "post:1");
    assert_true(f->group->rounds.of[ROUND_FLUSH].own.is_thorough); /* the move may wait for a settled row */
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

static void transaction_now(struct fixture *f, const char *text)
{
    struct call call;
    call_begin(f, &call, text);
    call_end(f, &call, STATUS_OK, NULL);
}

/* Let time pass, in which both groups flush what they can. Returns the rows that they have sent. */
static const char *pair_flush_all(void)
{
    static char rows[512];
    size_t n = 0;
    for (int i = 0; i < 60; i++) {
        struct fixture *f = i % 2 == 0 ? pair.own : &pair.other;
        fixture_pass(f, 100);
        run_pair();
        n += (size_t)snprintf(rows + n, sizeof rows - n, "%s", f->sent_n > 0 ? f->sent_rows : "");
        settle_batches(f);
    }
    return rows;
}

/* Each group deletes a parent from which the other has moved a child before. */
CASCADE_TEST(if_held_transactions_of_two_groups_wait_for_each_other_one_sends_its_move_ahead)
{
    pair_init(f, 0);
    load_row(f, "post:2", "user 4");
    load_row(f, "user:3", "name Cy");
    load_row(&pair.other, "user:4", "name Al");
    f->group->context.state.control.paused = pair.other.group->context.state.control.paused = true;
    transaction_now(f, "add post:2 user 5; del user:3");
    fixture_pass(&pair.other, 50);
    transaction_now(&pair.other, "add post:1 user 5; del user:4");
    transaction_now(f, "add post:2 user 6; del user:1");
    pair.messages_to_lose = UINT_MAX; /* until both groups have set their transactions aside */
    f->group->context.state.control.paused = pair.other.group->context.state.control.paused = false;
    assert_string_equal(pair_flush_all(), "");
    pair.messages_to_lose = 0;
    assert_string_equal(pair_flush_all(),
        "post:1 made bare user=5;post:2 made bare user=6;user:3 deleted;user:1 deleted;user:4 deleted;");
    pair_deinit();
}

/* Resume @key, and return the batch that follows. */
static struct state_batch *resume_alone(struct state *s, const char *key)
{
    state_apply_begin(s, s->applied_index + 1, 0);
    state_apply_resume(s, bytes_from_text(key));
    state_apply_begin(s, s->applied_index + 1, 0);
    struct state_batch *b = state_apply_flush_begin(s, 10, 10000);
    state_apply_order(s, b, &(struct state_order){UINT64_MAX, UINT64_MAX});
    return b;
}

/* The moves of post:1 enclose a move of post:2, which is locked. The last one comes with a delete. */
static struct state *enclose_locked_move(struct fixture *f, const char *locked_transaction)
{
    struct state *s = &f->group->context.state;
    struct bytes key = bytes_from_text("post:{b}2");
    s->level = LEVEL_CASCADES_AFTER_MOVES;
    load_row(f, "post:{a}1", "user 3");
    load_row(f, "post:{b}2", "user 1");
    load_row(f, "user:{a}1", "name Ann");
    load_row(f, "user:{b}3", "name Cy");
    s->control.paused = true;
    update_now(f, "set post:{a}1 user 4", STATUS_OK, NULL);
    transaction_now(f, locked_transaction);
    transaction_now(f, "add post:{a}1 user 5; del user:{a}1");
    state_apply_begin(s, s->applied_index + 1, 0);
    const uint64_t batch = state_apply_flush_begin(s, 10, 10000)->id;
    state_apply_set_aside(s, batch, &key, 1);
    assert_int_equal(s->flush.batched, 0);
    state_apply_flush_abort(s, batch);
    return s;
}

CASCADE_TEST(a_transaction_with_an_older_move_waits_for_a_locked_move_as_a_whole)
{
    struct state *s = enclose_locked_move(f, "add post:{b}2 user 5");
    assert_int_equal(resume_alone(s, "user:{a}1")->rows, 0);
}

CASCADE_TEST(but_sends_its_move_ahead_if_the_locked_transaction_waits_for_that_move)
{
    struct state *s = enclose_locked_move(f, "add post:{b}2 user 5; del user:{b}3");
    assert_int_equal(resume_alone(s, "user:{a}1")->rows, 1);
    assert_true(state_entry_waiting(state_find(s, bytes_from_text("user:{a}1"))));
}

CASCADE_TEST(a_new_leader_retries_a_delete_in_quarantine)
{
    struct call del;
    pair_init(f, 0);
    call_update(f, &del, "del user:1");
    run_pair();
    assert_flushes_at_once(&pair.other, "post:1 user=2;");
    run_pair();
    refuse_orphan(f, "user:1");
    fixture_depose(f);
    fixture_elect(f, 9, group_state(f->group)->flush.last_batch);
    pair_await_rows(f);
    assert_true(f->sent_n > 0);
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

TABLES_TEST(an_undelete_is_a_move_because_it_resets_the_foreign_key, {USERS},
    {.prefix = "post:", .fields = "user2 title3", .has_parent = true, .deletes_softly = true})
{
    struct call get, del, move, undelete;
    call_begin(f, &get, "get post:3");
    loader_answer_null(f, true);
    call_end(f, &get, STATUS_OK, NULL);
    move_during_delete(f, &del, &move);
    submit_as(f, &undelete, 4, "set post:3 title x");
    assert_false(undelete.done);
    assert_flushes_at_once(f, "user:1 deleted;");
    assert_true(del.done && move.done && undelete.done);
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

CASCADE_TEST(also_if_its_own_group_is_paused)
{
    struct call del;
    pair_begin_cascade(f, &del);
    pair.other.group->context.state.control.paused = true;
    run_pair();
    assert_move_follows_cascade();
    assert_int_equal(pair.other.group->context.skipped_waits, 0);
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
