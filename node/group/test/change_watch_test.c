/* The watch of a node with one group, and answers that the test makes up. */
#include "node/group/database/change_watch.h"

#include "node/group/database/database_reads.h"
#include "node/group/database/xact_set.h"
#include "node/group/group_host.h"
#include "node/group/group_private.h"
#include "node/group/test/group_tables_test_help.h"

enum { EPOCH = 7, ROWS_MAX = 3, ASK_MS = 60 };

struct world {
    struct group_host host;
    struct fixture f;
    struct changes_answer answer; /* the next one */
};

static void pass(struct world *w, uint64_t ms)
{
    w->f.now_ms += ms;
    group_host_turn(&w->host, w->f.now_ms, w->f.now_ms);
}

static void await_question(struct world *w)
{
    for (int i = 0; !w->host.watch.asking; i++) {
        assert_in_range(i, 0, 10000);
        pass(w, 1);
    }
}

/* Answer the next question with these changes; all transactions below @next have ended, except @open. */
static void tell(struct world *w, uint64_t next, uint64_t open, const struct change *changes, uint32_t n)
{
    await_question(w);
    struct changes_answer a = w->answer;
    a.ended = (struct xact_set){.next = next, .open = &open, .n_open = open != 0 ? 1 : 0};
    a.recorded = changes;
    a.n_recorded = n;
    group_loader_events.loaded(w->f.group, CHANGES_TOKEN, &(struct load_result){.changes = &a});
    pass(w, 0);
    pass(w, 1);
}

static void fail_question(struct world *w)
{
    await_question(w);
    group_loader_events.load_failed(w->f.group, CHANGES_TOKEN, &(struct flush_error){0});
}

static const struct state_entry *entry(const struct fixture *f, const char *key)
{
    return state_find(group_state(f->group), bytes_from_text(key));
}

static struct change change(uint64_t xact, const char *key)
{
    return (struct change){.xact = xact, .key = bytes_from_text(key)};
}

static void keep_copies(struct world *w, const char *const *keys)
{
    for (; *keys != NULL; keys++) {
        state_put_clean(&w->f.group->context.state, bytes_from_text(*keys), VALUE_STRING,
            value_create(bytes_from_text("v")), 1, 0);
    }
}

#define KEEP(w, ...) keep_copies(w, (const char *const[]){__VA_ARGS__, NULL})

/* Which of the keys a, b and c are in memory. */
static void assert_copies(struct world *w, const char *expected)
{
    char found[4] = "";
    for (char key[] = "a"; key[0] <= 'c'; key[0]++) {
        if (entry(&w->f, key) != NULL) {
            found[strlen(found)] = key[0];
        }
    }
    assert_string_equal(found, expected);
}

static int setup(void **state)
{
    struct world *w = *state = test_calloc(1, sizeof *w);
    fixture_init(&w->f, 0, false, true);
    group_host_init(&w->host, NULL, NULL);
    group_host_add(&w->host, w->f.group);
    w->f.group->context.state.level = LEVEL_CHANGE_RECORD;
    w->host.watch.mode = WATCH_CHANGES;
    w->host.watch.rows_max = ROWS_MAX;
    w->host.watch.rest_after_ms = UINT32_MAX;
    w->host.siblings.used_ms = w->f.now_ms;
    w->answer = (struct changes_answer){.triggers = {.on_entry = true}, .epoch = EPOCH};
    tell(w, 10, 5, NULL, 0);
    KEEP(w, "a", "b", "c");
    return 0;
}

static int teardown(void **state)
{
    struct world *w = *state;
    group_host_wake_all(&w->host);
    group_host_deinit(&w->host);
    fixture_deinit(&w->f);
    maps_unref(w->f.db_maps);
    test_free(w);
    return 0;
}

#define WATCH_TEST(name) TEST_WITH(name, setup, teardown)

WATCH_TEST(changed_keys_are_dropped_and_a_failed_question_drops_none)
{
    struct world *w = *state;
    fail_question(w);
    assert_false(change_watch_hears_tables(&w->host.watch));
    tell(w, 12, 0, (struct change[]){change(5, "a"), change(11, "c")}, 2);
    assert_copies(w, "b");
    assert_true(change_watch_hears_tables(&w->host.watch));
}

WATCH_TEST(a_full_answer_is_continued_at_once_from_its_last_transaction)
{
    struct world *w = *state;
    tell(w, 20, 0, (struct change[]){change(5, "a"), change(12, "x"), change(12, "y")}, ROWS_MAX);
    assert_copies(w, "bc");
    assert_true(w->host.watch.asking);
    assert_true(xact_set_has(w->host.watch.seen, 5) && xact_set_has(w->host.watch.seen, 11));
    assert_false(xact_set_has(w->host.watch.seen, 12));
    tell(w, 20, 0, (struct change[]){change(12, "x"), change(12, "y"), change(12, "z")}, ROWS_MAX);
    assert_copies(w, ""); /* that transaction will never fit */
    assert_true(xact_set_has(w->host.watch.seen, 12));
}

WATCH_TEST(an_endless_backlog_is_given_up)
{
    struct world *w = *state;
    for (uint64_t xact = 10; !xact_set_has(w->host.watch.seen, 999); xact += 2) {
        assert_copies(w, "abc");
        assert_in_range(xact, 10, 100);
        tell(w, 1000, 0, (struct change[]){change(xact, "x"), change(xact + 1, "x"), change(xact + 2, "x")},
            3);
    }
    assert_copies(w, "");
}

WATCH_TEST(all_copies_go_when_a_transaction_ends_that_the_record_may_lack)
{
    struct world *w = *state;
    w->answer.complete_from = 10;
    tell(w, 12, 5, NULL, 0);
    assert_copies(w, "abc");
    tell(w, 12, 0, NULL, 0);
    assert_copies(w, "");
    KEEP(w, "a");
    w->answer.complete_from = 13;
    tell(w, 14, 0, NULL, 0);
    assert_copies(w, "");
}

WATCH_TEST(copies_stay_during_a_gap_and_go_after_it_unless_nothing_is_watched)
{
    struct world *w = *state;
    w->answer.epoch = 0;
    tell(w, 12, 0, NULL, 0);
    assert_copies(w, "abc");
    assert_false(change_watch_hears_tables(&w->host.watch));
    w->answer.epoch = EPOCH;
    tell(w, 12, 0, NULL, 0);
    assert_copies(w, "");
    KEEP(w, "a");
    w->answer = (struct changes_answer){.epoch = EPOCH + 1};
    tell(w, 12, 0, NULL, 0);
    assert_copies(w, "a");
    pass(w, 1000);
    assert_false(w->host.watch.asking);
    assert_int_equal(change_watch_lag_ms(&w->host.watch, w->f.now_ms), 0);
    change_watch_ask_soon(&w->host.watch);
    pass(w, 1);
    assert_true(w->host.watch.asking);
}

WATCH_TEST(a_whole_table_spares_the_copies_of_others)
{
    struct world *w = *state;
    tables_begin(&w->f, (struct test_table[]){{.prefix = "t:", .fields = "v2", .is_string = true}, {0}});
    KEEP(w, "a", "t:1");
    uint64_t map_id = w->f.db_maps->all[0].def->id;
    tell(w, 11, 5, &(struct change){.xact = 10, .map_id = map_id}, 1);
    assert_true(entry(&w->f, "a") != NULL && entry(&w->f, "t:1") == NULL);
    KEEP(w, "t:1");
    tell(w, 12, 5, &(struct change){.xact = 11}, 1);
    assert_true(entry(&w->f, "a") == NULL && entry(&w->f, "t:1") != NULL);
    KEEP(w, "a");
    tell(w, 13, 5, (struct change[]){{.xact = 12}, {.xact = 12, .map_id = map_id}}, 2);
    assert_true(entry(&w->f, "a") == NULL && entry(&w->f, "t:1") == NULL);
}

/* Row t:1 has a = 1 in the table, and an unflushed b = 2. */
static void make_dirty_row(struct world *w)
{
    struct call call;
    tables_begin(&w->f, (struct test_table[]){{.prefix = "t:", .fields = "a2 b3"}, {0}});
    call_init_update(&call, "set t:1 b 2");
    call_submit(&w->f, &call);
    loader_answer_row(&w->f, "a 1 b 1", 0);
    call_end(&w->f, &call, STATUS_OK, NULL);
}

static void change_dirty_row(struct world *w)
{
    make_dirty_row(w);
    unsigned loads = w->f.loads;
    tell(w, 11, 5, (struct change[]){change(10, "t:1")}, 1);
    assert_int_equal(w->f.loads, loads + 1);
    assert_row(&w->f, "t:1", "id=1 a=1 b=2");
}

WATCH_TEST(a_row_with_unflushed_writes_takes_the_change_before_its_flush)
{
    struct world *w = *state;
    change_dirty_row(w);
    loader_answer_row(&w->f, "a 9 b 1", 0);
    pass(w, 5);
    assert_true(change_watch_lag_ms(&w->host.watch, w->f.now_ms) > ASK_MS);
    fixture_commit(&w->f, UINT32_MAX);
    assert_row(&w->f, "t:1", "id=1 a=9 b=2");
    pass(w, 5);
    pass(w, 0);
    assert_int_equal(change_watch_lag_ms(&w->host.watch, w->f.now_ms), 11);
}

static void assert_lag_lasts_until_refresh(struct world *w)
{
    pass(w, 5);
    assert_true(change_watch_lag_ms(&w->host.watch, w->f.now_ms) > ASK_MS);
    loader_answer_row(&w->f, "a 9 b 1", 0);
    pass(w, 5);
    fixture_commit(&w->f, UINT32_MAX);
    assert_row(&w->f, "t:1", "id=1 a=9 b=2");
    pass(w, 5);
    pass(w, 0);
    assert_true(change_watch_lag_ms(&w->host.watch, w->f.now_ms) < ASK_MS);
}

WATCH_TEST(a_dirty_row_is_refreshed_after_a_gap)
{
    struct world *w = *state;
    make_dirty_row(w);
    w->answer.epoch++;
    tell(w, 11, 5, NULL, 0);
    assert_lag_lasts_until_refresh(w);
}

WATCH_TEST(so_is_a_row_that_has_changed_and_was_added_to_during_its_load)
{
    struct world *w = *state;
    struct call get;
    tables_begin(&w->f, (struct test_table[]){{.prefix = "t:", .fields = "a2 b3"}, {0}});
    w->answer.triggers.on_tables = true;
    tell(w, 10, 5, NULL, 0);
    call_init_transaction(&get, "get t:1");
    get.r.conn_id = 99;
    call_submit(&w->f, &get);
    tell(w, 11, 5, (struct change[]){change(10, "t:1")}, 1);
    update_now(&w->f, "add t:1 b 2", STATUS_OK, NULL);
    loader_answer_row(&w->f, "a 1 b 1", 0);
    call_end(&w->f, &get, STATUS_OK, NULL);
    assert_lag_lasts_until_refresh(w);
}

WATCH_TEST(the_lag_outlasts_the_last_trigger_until_dirty_rows_are_refreshed)
{
    struct world *w = *state;
    make_dirty_row(w);
    w->answer.triggers = (struct change_triggers){0};
    w->answer.missed = true;
    tell(w, 11, 5, NULL, 0);
    assert_lag_lasts_until_refresh(w);
}

WATCH_TEST(a_new_leader_refreshes_its_dirty_rows)
{
    struct world *w = *state;
    make_dirty_row(w);
    tell(w, 11, 5, NULL, 0);
    change_watch_on_leader_ready(&w->host.watch, 0);
    pass(w, 0);
    assert_lag_lasts_until_refresh(w);
}

WATCH_TEST(a_whole_table_refreshes_a_pending_write_whose_copy_was_evicted)
{
    struct world *w = *state;
    struct state *s = &w->f.group->context.state;
    struct call call;
    tables_begin(&w->f, (struct test_table[]){{.prefix = "t:", .fields = "a2 b3"}, {0}});
    call_init_update(&call, "set t:1 b 2");
    call_submit(&w->f, &call);
    loader_answer_row(&w->f, "a 1 b 1", 0);
    pass(w, 1);
    state_forget(s, state_find(s, bytes_from_text("t:1")));
    tell(w, 11, 5, &(struct change){.xact = 10, .map_id = w->f.db_maps->all[0].def->id}, 1);
    call_end(&w->f, &call, STATUS_OK, NULL);
    assert_lag_lasts_until_refresh(w);
}

WATCH_TEST(a_row_is_refreshed_although_others_load_it_without_a_pause)
{
    struct world *w = *state;
    struct loads *loads = &w->f.group->context.loads;
    make_dirty_row(w);
    loads_start(loads, bytes_from_text("t:1"));
    tell(w, 11, 5, (struct change[]){change(10, "t:1")}, 1);
    for (int i = 0; i < 4; i++) {
        loader_answer_row(&w->f, "a 1 b 1", 0);
        loads_start(loads, bytes_from_text("t:1"));
        pass(w, 5);
    }
    assert_true(list_empty(&w->f.group->context.refreshes.all));
}

WATCH_TEST(a_merge_that_the_log_refuses_is_repeated)
{
    struct world *w = *state;
    change_dirty_row(w);
    unsigned loads = w->f.loads;
    w->f.propose_status = STATUS_NO_SPACE;
    loader_answer_row(&w->f, "a 9 b 1", 0);
    pass(w, 5);
    pass(w, 5);
    assert_int_equal(w->f.loads, loads + 1);
}

WATCH_TEST(a_refresh_that_fails_is_repeated_and_keeps_the_watch_late)
{
    struct world *w = *state;
    change_dirty_row(w);
    unsigned loads = w->f.loads;
    loader_fail(&w->f, "locked");
    for (int i = 0; w->f.loads == loads; i++) {
        assert_in_range(i, 0, 20);
        tell(w, 11, 5, NULL, 0);
    }
    assert_true(change_watch_lag_ms(&w->host.watch, w->f.now_ms) > 1000);
    assert_row(&w->f, "t:1", "id=1 a=1 b=2");
}

WATCH_TEST(a_new_leader_uses_its_copies_only_while_the_database_is_away)
{
    struct world *w = *state;
    fail_question(w);
    change_watch_on_leader_ready(&w->host.watch, 0);
    pass(w, 1);
    assert_copies(w, "abc");
    assert_int_equal(change_watch_lag_ms(&w->host.watch, w->f.now_ms), w->f.now_ms);
    tell(w, 10, 5, NULL, 0);
    assert_copies(w, "");
    assert_int_equal(change_watch_lag_ms(&w->host.watch, w->f.now_ms), 1);
    KEEP(w, "a");
    change_watch_on_leader_ready(&w->host.watch, 0);
    pass(w, 1);
    assert_copies(w, "");
}

WATCH_TEST(the_lag_is_known_again_when_that_leader_is_deposed)
{
    struct world *w = *state;
    fail_question(w);
    change_watch_on_leader_ready(&w->host.watch, 0);
    fixture_depose(&w->f);
    pass(w, 1);
    assert_int_equal(change_watch_lag_ms(&w->host.watch, w->f.now_ms), ASK_MS + 1);
}

WATCH_TEST(the_time_beyond_the_promise_is_counted)
{
    struct world *w = *state;
    const struct change_watch *watch = &w->host.watch;
    for (int i = 0; i < 20; i++) {
        tell(w, 10, 5, NULL, 0);
    }
    assert_int_equal(change_watch_late_ms(watch, w->f.now_ms), 0);
    await_question(w);
    assert_int_equal(change_watch_lag_ms(watch, w->f.now_ms), ASK_MS);
    w->f.now_ms += 500; /* without a turn, as in a process that is paused */
    assert_int_equal(change_watch_late_ms(watch, w->f.now_ms), ASK_MS + 500 - WATCH_PROMISE_MS);
    tell(w, 10, 5, NULL, 0);
    assert_int_equal(
        change_watch_lag_ms(watch, w->f.now_ms), 501); /* the answer was as old as its question */
    tell(w, 10, 5, NULL, 0);
    assert_in_range(change_watch_lag_ms(watch, w->f.now_ms), 0, 2);
    assert_int_equal(change_watch_late_ms(watch, w->f.now_ms), ASK_MS + 501 - WATCH_PROMISE_MS);
}

/* Let the watch come to rest, and then read key a half a second after a question. */
static void read_at_rest(struct world *w, struct ask *read)
{
    w->host.watch.rest_after_ms = 1000;
    while (!w->host.siblings.watch_rests) {
        tell(w, 10, 5, NULL, 0);
    }
    tell(w, 10, 5, NULL, 0);
    pass(w, 500);
    assert_false(w->host.watch.asking);
    assert_int_equal(change_watch_lag_ms(&w->host.watch, w->f.now_ms), WATCH_PROMISE_MS);
    ask_get(&w->f, read, "a", 1);
    assert_int_equal(group_host_turn(&w->host, w->f.now_ms, w->f.now_ms), w->f.now_ms);
    pass(w, 0);
    assert_true(w->host.watch.asking && !read->done);
}

WATCH_TEST(the_first_read_after_a_rest_waits_for_the_changes)
{
    struct world *w = *state;
    struct ask read;
    read_at_rest(w, &read);
    tell(w, 11, 5, (struct change[]){change(10, "a")}, 1);
    loader_answer(&w->f, "a", "new", 0);
    pass(w, 0);
    assert_got(&read, "new");
    assert_int_equal(change_watch_late_ms(&w->host.watch, w->f.now_ms), 0);
}

WATCH_TEST(a_silent_database_delays_that_read_only_briefly_and_makes_the_watch_late)
{
    struct world *w = *state;
    struct ask read;
    read_at_rest(w, &read);
    pass(w, 249);
    assert_false(read.done);
    pass(w, 1);
    assert_got(&read, "v");
    assert_int_equal(change_watch_lag_ms(&w->host.watch, w->f.now_ms), 751);
    assert_true(change_watch_late_ms(&w->host.watch, w->f.now_ms) > 0);
}

WATCH_TEST(the_lag_includes_a_sweep)
{
    struct world *w = *state;
    for (uint32_t i = 0; i < 100000; i++) {
        state_put_clean(&w->f.group->context.state, bytes_of((const uint8_t *)&i, sizeof i), VALUE_STRING,
            value_create(bytes_from_text("v")), 1, 0);
    }
    w->answer.missed = true;
    tell(w, 10, 5, NULL, 0);
    assert_true(w->f.group->invalidation.sweeping);
    assert_true(change_watch_lag_ms(&w->host.watch, w->f.now_ms) > ASK_MS);
    while (w->f.group->invalidation.sweeping) {
        pass(w, 0);
    }
    pass(w, 0);
    assert_int_equal(change_watch_lag_ms(&w->host.watch, w->f.now_ms), 1);
}

WATCH_TEST(the_key_filter_outlasts_a_failed_question_but_not_a_gap)
{
    struct world *w = *state;
    struct key_filter *filter = &w->host.siblings.filter;
    filter->covers[0] = true;
    fail_question(w);
    tell(w, 10, 5, NULL, 0);
    assert_true(filter->covers[0] && filter->watched);
    w->answer.epoch++;
    tell(w, 10, 5, NULL, 0);
    assert_false(filter->covers[0]);
    filter->covers[0] = true;
    w->answer.triggers.on_entry = false;
    tell(w, 10, 5, NULL, 0);
    assert_false(filter->covers[0] || filter->watched);
}

/* ---- Sets of transactions ---- */

enum { XACTS = 6 };

/* Bit i says whether the set has transaction i. With @loose, `next` is as high as possible. */
static struct xact_set set_of_bits(unsigned bits, bool loose, uint64_t open[XACTS])
{
    struct xact_set set = {.open = open};
    while (set.next < XACTS && (loose || bits >> set.next != 0)) {
        if ((bits >> set.next & 1) == 0) {
            open[set.n_open++] = set.next;
        }
        set.next++;
    }
    return set;
}

TEST(all_small_sets_of_transactions_behave_like_bits)
{
    uint64_t open[XACTS], other_open[XACTS];
    for (unsigned a = 0; a < 2 << XACTS; a++) {
        for (unsigned b = 0; b < 2 << XACTS; b++) {
            for (unsigned limit = 0; limit <= XACTS + 1; limit++) {
                struct xact_set set = {0}, other = set_of_bits(b >> 1, b & 1, other_open);
                unsigned sum = a >> 1 | (b >> 1 & ((1U << limit) - 1));
                xact_set_assign(&set, set_of_bits(a >> 1, a & 1, open));
                assert_int_equal(xact_set_gains_below(set, other, limit), sum != a >> 1);
                xact_set_add_below(&set, other, limit);
                for (unsigned xact = 0; xact <= XACTS; xact++) {
                    assert_int_equal(xact_set_has(set, xact), sum >> xact & 1);
                }
                xact_set_deinit(&set);
            }
        }
    }
}

WATCH_TEST(a_node_without_triggers_asks_at_once_when_the_level_ends_the_notifications)
{
    struct world *w = *state;
    w->f.group->context.state.level = LEVEL_RELEASE_0_3;
    w->answer = (struct changes_answer){.notifies = true};
    tell(w, 10, 5, NULL, 0);
    pass(w, 100);
    assert_false(w->host.watch.asking);
    w->f.group->context.state.level = LEVEL_CHANGE_RECORD;
    pass(w, 1);
    assert_true(w->host.watch.asking);
}

/* ---- Writes that change nothing ---- */

/* Send the @n @deletes of t:1, which the copy lacks, during a question that is too early for them. */
static void delete_absent_row(struct world *w, struct call *deletes, size_t n)
{
    tables_begin(&w->f, (struct test_table[]){{.prefix = "t:", .fields = "a2"}, {0}});
    w->answer.triggers.on_tables = true;
    tell(w, 10, 5, NULL, 0);
    state_put_absent(&w->f.group->context.state, bytes_from_text("t:1"));
    await_question(w);
    for (size_t i = 0; i < n; i++) {
        call_init_update(&deletes[i], "del t:1");
        group_submit(w->f.group, &deletes[i].r);
    }
    pass(w, 0);
    tell(w, 10, 5, NULL, 0);
    pass(w, 2);
    assert_false(w->host.watch.asking);
    pass(w, 1);
    assert_true(w->host.watch.asking && !deletes[0].done);
}

WATCH_TEST(a_delete_finds_the_row_that_sql_has_just_inserted)
{
    struct world *w = *state;
    struct call del;
    delete_absent_row(w, &del, 1);
    tell(w, 11, 5, (struct change[]){change(10, "t:1")}, 1);
    loader_answer_row(&w->f, "a 1", 0);
    call_end(&w->f, &del, STATUS_OK, NULL);
    assert_sends(&w->f, "t:1 deleted;");
}

WATCH_TEST(a_pipeline_that_changes_nothing_needs_one_question)
{
    struct world *w = *state;
    struct call deletes[20];
    delete_absent_row(w, deletes, 20);
    tell(w, 10, 5, NULL, 0);
    for (size_t i = 0; i < 20; i++) {
        call_end(&w->f, &deletes[i], STATUS_OK, NULL);
    }
    assert_false(state_entry_dirty(entry(&w->f, "t:1")));
}

WATCH_TEST(a_silent_database_delays_only_the_first_write_that_changes_nothing)
{
    struct world *w = *state;
    struct call del;
    delete_absent_row(w, &del, 1);
    pass(w, 250);
    call_end(&w->f, &del, STATUS_OK, NULL);
    update_now(&w->f, "del t:1", STATUS_OK, NULL);
}

/* ---- Cascades ---- */

/* Flush a delete of user:1, during a question that is too early for its cascade. */
static void delete_parent(struct world *w, struct call *del)
{
    struct fixture *f = &w->f;
    tables_begin(f, (struct test_table[]){{.prefix = "user:", .fields = "name2"},
                        {.prefix = "post:", .fields = "user2", .has_parent = true}, {0}});
    w->answer.triggers.on_tables = true;
    tell(w, 10, 5, NULL, 0);
    load_row(f, "user:1", "name Ann");
    load_row(f, "post:1", "user 1");
    call_update(f, del, "del user:1");
    pass(w, 1);
    fixture_commit(f, UINT32_MAX);
    assert_string_equal(f->sent_rows, "user:1 deleted;");
    await_question(w);
    settle_batches(f);
    tell(w, 10, 5, NULL, 0);
    pass(w, 5);
    assert_true(w->host.watch.asking && !del->done);
}

WATCH_TEST(a_delete_is_answered_when_the_watch_has_reported_its_cascade)
{
    struct world *w = *state;
    struct call del;
    delete_parent(w, &del);
    tell(w, 11, 5, (struct change[]){change(10, "post:1")}, 1);
    call_end(&w->f, &del, STATUS_OK, NULL);
    assert_null(entry(&w->f, "post:1"));
}

WATCH_TEST(also_if_the_watch_must_first_connect_again)
{
    struct world *w = *state;
    struct call del;
    delete_parent(w, &del);
    fail_question(w);
    await_question(w);
    assert_false(del.done);
    tell(w, 11, 5, (struct change[]){change(10, "post:1")}, 1);
    call_end(&w->f, &del, STATUS_OK, NULL);
    assert_null(entry(&w->f, "post:1"));
}

WATCH_TEST(a_delete_does_not_wait_long_for_a_silent_watch)
{
    struct world *w = *state;
    struct call del;
    delete_parent(w, &del);
    pass(w, 950);
    assert_false(del.done);
    pass(w, 60);
    call_end(&w->f, &del, STATUS_OK, NULL);
}
