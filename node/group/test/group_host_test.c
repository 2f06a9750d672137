/* Two groups of one node: which get a turn, and the search and the heartbeat that they share. */
#include "node/group/group_host.h"

#include "node/group/group_private.h"
#include "node/group/test/group_fixture.h"

struct two {
    struct group_host host;
    struct fixture active, resting;
    unsigned turns[2];
};

static void count_turn(void *data, uint32_t group, uint64_t now_ms)
{
    ((struct two *)data)->turns[group]++;
}

static void pass(struct two *t, uint64_t ms)
{
    uint64_t now_ms = t->active.now_ms = t->resting.now_ms += ms;
    for (int i = 0; i < 3 && group_host_turn(&t->host, now_ms, now_ms) <= now_ms; i++) {
    }
}

static int setup(void **state)
{
    struct two *t = *state = test_calloc(1, sizeof *t);
    fixture_init(&t->active, 0, false, true);
    db_heartbeat_done(&t->active);
    fixture_init(&t->resting, 1, false, false);
    t->resting.group0_known = group_identity(t->active.group, &t->resting.group0);
    t->resting.group0.group_count = 2;
    fixture_make_ready(&t->resting);
    t->resting.wanted = true;
    db_heartbeat_done(&t->resting);
    assert_int_equal(t->resting.releases, 1);
    group_host_init(&t->host, count_turn, t);
    group_host_add(&t->host, t->active.group);
    group_host_add(&t->host, t->resting.group);
    pass(t, 0);
    return 0;
}

static int teardown(void **state)
{
    struct two *t = *state;
    group_host_wake_all(&t->host);
    fixture_deinit(&t->active);
    fixture_deinit(&t->resting);
    group_host_deinit(&t->host);
    test_free(t);
    return 0;
}

TEST_WITH(a_group_without_work_gets_no_turn, setup, teardown)
{
    struct two *t = *state;
    struct ask set;
    pass(t, 10);
    pass(t, 10);
    assert_int_equal(t->turns[1], 1);
    ask_set(&t->resting, &set, "a", "v", 1);
    pass(t, 0);
    assert_int_equal(fixture_commit(&t->resting, UINT32_MAX), 1);
    pass(t, 0);
    assert_int_equal(t->host.memory, group_memory(t->active.group) + group_memory(t->resting.group));
    unsigned turns = t->turns[1];
    pass(t, 99);
    assert_int_equal(t->turns[1], turns);
    pass(t, 1); /* the row is due */
    assert_int_equal(t->resting.db_call, DB_TAKE);
}

TEST_WITH(one_search_finds_the_expired_rows_of_all_groups, setup, teardown)
{
    struct two *t = *state;
    struct fixture *groups[] = {&t->active, &t->resting};
    const char *names[] = {"b", "a"};
    struct bytes keys[] = {bytes_from_text(names[0]), bytes_from_text(names[1])};
    pass(t, 6000);
    assert_int_equal(t->active.expired_searches + t->resting.expired_searches, 1); /* one at a time */
    group_loader_events.expired_found(t->resting.group, 0, keys, 2);
    pass(t, 0);
    for (int i = 0; i < 2; i++) {
        struct fixture *f = groups[i];
        assert_int_equal(f->expired_searches, 1); /* they take turns */
        assert_int_equal(f->load_keys, 1);        /* the row may have been written since, so it is loaded */
        loader_answer_expiring(f, names[i], "v", f->now_ms - 5, 0);
        pass(t, 20);
        fixture_commit(f, UINT32_MAX);
        const struct state_entry *e = state_find(group_state(f->group), keys[i]);
        assert_non_null(e);
        assert_true(!state_entry_present(e) && state_entry_dirty(e));
    }
}

TEST_WITH(a_group_with_a_small_dirty_budget_takes_expired_rows_too, setup, teardown)
{
    struct two *t = *state;
    const struct bytes key = bytes_from_text("b");
    t->active.group->context.config.dirty_entries_max = 64;
    pass(t, 6000);
    group_loader_events.expired_found(t->resting.group, 0, &key, 1);
    pass(t, 0);
    assert_int_equal(t->active.load_keys, 1);
}

/* Answer the search with @n keys of group 1. */
static void find_keys_of_group_1(struct two *t, uint32_t n)
{
    static char names[4000][16];
    static struct bytes keys[4000];
    static unsigned number;
    for (uint32_t i = 0; i < n; i++) {
        snprintf(names[i], sizeof names[i], "{a}%u", number++);
        keys[i] = bytes_from_text(names[i]);
    }
    group_loader_events.expired_found(t->active.group, 0, keys, n);
}

TEST_WITH(a_search_passes_the_rows_of_other_nodes_once_and_then_rests_longer, setup, teardown)
{
    struct two *t = *state;
    struct fixture *f = &t->active;
    group_set_held(t->resting.group, false);
    find_keys_of_group_1(t, 0);
    pass(t, 5000);
    assert_false(f->expired_page.goes_on);
    assert_int_equal(f->expired_page.keys_max, 2000); /* the node holds half of the groups */
    f->expired_searches = 0;
    find_keys_of_group_1(t, 2000);
    pass(t, 20);
    assert_int_equal(f->expired_searches, 1);
    assert_true(f->expired_page.goes_on);
    find_keys_of_group_1(t, 5);
    assert_int_equal(f->load_keys + t->resting.load_keys, 0);
    pass(t, 3 * 5000 - 1);
    assert_int_equal(f->expired_searches, 1);
    pass(t, 1);
    assert_int_equal(f->expired_searches, 2);
    assert_false(f->expired_page.goes_on);
}

/* Make more than a quarter of the budget dirty. */
static void fall_behind(struct two *t, struct fixture *f, const char *key)
{
    static char big[300 * 1024];
    struct ask set;
    memset(big, 'x', sizeof big - 1);
    ask_set(f, &set, key, big, 1);
    pass(t, 0);
    fixture_commit(f, UINT32_MAX);
    assert_done(&set, STATUS_OK);
}

/* Answer with a full page, and return whether the next search goes on. */
static bool goes_on_after_full_page(struct two *t)
{
    t->active.expired_searches = t->resting.expired_searches = 0;
    find_keys_of_group_1(t, 1000);
    pass(t, 100);
    assert_int_equal(t->active.expired_searches + t->resting.expired_searches, 1);
    return (t->active.expired_searches > 0 ? &t->active : &t->resting)->expired_page.goes_on;
}

TEST_WITH(a_group_whose_flush_is_behind_takes_only_first_pages_and_stops_no_other, setup, teardown)
{
    struct two *t = *state;
    const struct loads *loads = &t->host.siblings.all[1]->loads;
    fall_behind(t, &t->resting, "a");
    assert_true(goes_on_after_full_page(t));
    assert_int_equal(loads->n, 1000);
    assert_true(goes_on_after_full_page(t));
    assert_int_equal(loads->n, 1000);
    fall_behind(t, &t->active, "b");
    assert_false(goes_on_after_full_page(t));
}

TEST_WITH(an_answer_of_several_pages_is_taken_page_by_page, setup, teardown)
{
    struct two *t = *state;
    const struct loads *loads = &t->host.siblings.all[1]->loads;
    t->active.expired_searches = t->resting.expired_searches = 0;
    find_keys_of_group_1(t, 3000);
    for (unsigned pages = 1; pages <= 3; pages++) {
        assert_int_equal(loads->n, pages * 1000);
        assert_int_equal(t->active.expired_searches + t->resting.expired_searches, 0);
        pass(t, 20);
    }
    assert_int_equal(t->active.expired_searches + t->resting.expired_searches, 1);
    assert_true(t->active.expired_page.goes_on || t->resting.expired_page.goes_on);
    find_keys_of_group_1(t, 2000); /* the host is destroyed with a page ahead */
}

/* Answer the next heartbeat, and return the fresh_as_of that it had for the resting group. */
static int64_t heartbeat(struct two *t, bool confirmed)
{
    pass(t, 1000);
    struct flush_shared *shared = t->active.said.shared;
    assert_non_null(shared);
    assert_int_equal(shared->n, 1);
    shared->rows[0].confirmed = confirmed;
    shared->server_us = 7;
    int64_t fresh_us = shared->rows[0].heartbeat.fresh_as_of_us;
    db_heartbeat_done(&t->active);
    pass(t, 0);
    return fresh_us;
}

TEST_WITH(a_resting_group_stays_fresh_until_its_row_differs, setup, teardown)
{
    struct two *t = *state;
    assert_int_equal(heartbeat(t, true), 0); /* the server is not known yet */
    for (int i = 0; i < 20; i++) {
        int64_t fresh_us = heartbeat(t, true);
        assert_in_range(fresh_us / 1000, t->resting.now_ms - 4000, t->resting.now_ms - 1000);
        assert_int_equal(t->resting.db_call, DB_NONE);
    }
    heartbeat(t, false);
    assert_int_equal(t->resting.db_call, DB_TAKE);
}

TEST_WITH(a_resting_group_without_a_lease_publishes_nothing, setup, teardown)
{
    struct two *t = *state;
    t->resting.lease = false;
    for (int i = 0; i < 3; i++) {
        assert_int_equal(heartbeat(t, true), 0);
    }
    assert_int_equal(t->resting.barriers, 1);
    t->resting.lease = true;
    group_on_barrier(t->resting.group, t->resting.barrier_token);
    pass(t, 0);
    assert_int_not_equal(heartbeat(t, true), 0);
}

TEST_WITH(a_resting_group_connects_if_no_other_takes_it_along, setup, teardown)
{
    struct two *t = *state;
    heartbeat(t, true);
    fixture_depose(&t->active);
    pass(t, 3000);
    assert_int_equal(t->resting.db_call, DB_TAKE);
}

TEST_WITH(a_group_that_is_not_held_is_empty_refuses_all_and_gets_no_turn, setup, teardown)
{
    struct two *t = *state;
    struct ask stale;
    struct group *group = t->resting.group;
    set_now(&t->resting, "a", "v");
    uint32_t epoch = group_cursor_epoch(group);
    group_set_held(group, false);
    assert_true(group_groups_known(group) == 0 && group_state(group)->keys.entries == 0);
    assert_int_not_equal(group_cursor_epoch(group), epoch);
    ask_stale(&t->resting, &stale, "a");
    pass(t, 0);
    assert_done(&stale, STATUS_NOT_LEADER);
    unsigned turns = t->turns[1];
    group_invalidate_all(group);
    pass(t, 3000);
    assert_int_equal(t->turns[1], turns);
}
