/* The end of retention in a group that has nothing to flush. */
#include "node/group/test/group_invalidate_test_help.h"

enum { BEYOND_RETENTION_MS = 2000 * 1000 };

static void init_with_retained_key(struct fixture *f, uint32_t number)
{
    fixture_init(f, 0, false, true);
    Wblog__Level level = WBLOG__LEVEL__INIT;
    level.level = number;
    Wblog__Entry e = WBLOG__ENTRY__INIT;
    e.command_case = WBLOG__ENTRY__COMMAND_LEVEL;
    e.level = &level;
    fixture_apply(f, &e);
    retain(f);
    set_flushed(f, "k", "v");
}

static uint64_t retained_after(struct fixture *f, uint64_t ms, bool database_answers)
{
    fixture_pass(f, ms);
    if (database_answers) {
        db_heartbeat_done(f);
    }
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    check_invariants(f);
    return group_state(f->group)->retained.n;
}

TEST(retention_ends_only_when_the_database_answers)
{
    struct fixture f;
    init_with_retained_key(&f, LEVEL_IDLE_TRIM);
    unsigned proposals = f.proposals;
    assert_int_equal(retained_after(&f, 2000, true), 1);
    assert_int_equal(retained_after(&f, BEYOND_RETENTION_MS, false), 1);
    assert_int_equal(retained_after(&f, 1, true), 0);
    assert_int_equal(retained_after(&f, 2000, true), 0);
    assert_int_equal(f.proposals, proposals + 1);
    assert_in_memory(&f, "k", "v");
    fixture_deinit(&f);
}

static uint64_t covered_ms(const struct fixture *f)
{
    struct group_info info;
    group_info(f->group, f->now_ms, &info);
    return info.retention_covers_ms;
}

/* This takes 200 ms. The retention has room for ten such values. */
static void set_large(struct fixture *f, const char *key)
{
    static char value[100 * 1000];
    memset(value, 'v', sizeof value - 1);
    set_flushed(f, key, value);
    flush_batch_deinit(&f->sent[--f->sent_n]);
}

TEST(the_status_tells_how_much_time_the_bytes_of_the_retention_cover)
{
    struct fixture f;
    init_with_retained_key(&f, LEVEL_IDLE_TRIM);
    uint64_t whole_ms = group_state(f.group)->retained.max_ms;
    for (int i = 0; i < 30; i++) {
        set_large(&f, "busy");
    }
    assert_int_equal(covered_ms(&f), whole_ms);
    for (char key[] = "a"; key[0] <= 'z'; key[0]++) {
        set_large(&f, key);
    }
    assert_in_range(covered_ms(&f), 1800, 2200);
    retained_after(&f, 5000, true);
    assert_in_range(covered_ms(&f), 6800, 7200);
    retained_after(&f, BEYOND_RETENTION_MS, true);
    assert_int_equal(covered_ms(&f), whole_ms);
    fixture_deinit(&f);
}

TEST(an_answer_just_before_a_failure_ends_no_retention)
{
    struct fixture f;
    init_with_retained_key(&f, LEVEL_IDLE_TRIM);
    fixture_pass(&f, BEYOND_RETENTION_MS);
    group_flusher_events()->heartbeat_done(group_flusher_events_data(f.group), 1);
    db_failed(&f, FLUSH_ERROR_OUTAGE, "gone");
    assert_int_equal(retained_after(&f, 1, false), 1);
    fixture_deinit(&f);
}

TEST(retention_lasts_at_a_level_without_trims)
{
    struct fixture f;
    init_with_retained_key(&f, LEVEL_STATE_CHECKS);
    assert_int_equal(retained_after(&f, BEYOND_RETENTION_MS, true), 1);
    fixture_deinit(&f);
}
