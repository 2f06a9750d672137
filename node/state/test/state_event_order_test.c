/* Tests that events keep their order when some are set aside, and that none waits for ever. */
#include "node/state/state_aside.h"
#include "node/state/test/state_test_help.h"
#include "node/state/test/state_test_tables.h"

/* Events are numbered from 0, in the order of their writes. */
struct stream {
    struct state s;
    unsigned n;
    char stored[64]; /* the digits of the flushed events; each batch is sorted, as the flush does */
};

static struct bytes event_key(unsigned event)
{
    static char key[32];
    snprintf(key, sizeof key, "{log:1}:1-%u", event);
    return bytes_from_text(key);
}

static void next_entry(struct stream *t)
{
    at(&t->s, t->s.applied_index + 1);
}

static void stream_init(struct stream *t)
{
    *t = (struct stream){.n = 0};
    init_retaining(&t->s);
    t->s.level = LEVEL_RELEASE_0_3;
    next_entry(t);
    state_apply_maps(
        &t->s, test_tables_create(
                   1, (struct test_table[]){{.prefix = "log:", .fields = "a2", .appends = true}, {0}}));
}

/* Write @n events in one log entry. */
static void append(struct stream *t, unsigned n, bool tied)
{
    struct buf hash = {0};
    map_join_value(t->s.maps->all, (struct bytes[]){bytes_from_text("1"), bytes_from_text("a")}, &hash);
    next_entry(t);
    for (unsigned i = 0; i < n; i++, t->n++) {
        state_apply_write(&t->s, i, event_key(t->n), VALUE_HASH, value_create(buf_bytes(&hash)), 0);
        state_apply_changed_columns(&t->s, event_key(t->n), CHANGED_MADE);
        if (tied) {
            state_apply_tie(&t->s, event_key(t->n));
        }
    }
    buf_deinit(&hash);
}

/* Resume the events with these @digits. */
static void resume_events(struct stream *t, const char *digits)
{
    next_entry(t);
    for (; *digits != '\0'; digits++) {
        state_apply_resume(&t->s, event_key((unsigned)(*digits - '0')));
    }
}

enum { UNLOCKED = 99 };

/* Flush a batch of about @rows_max events, of which @locked meets a lock. Then restore a snapshot. */
static void flush_events(struct stream *t, uint32_t rows_max, unsigned locked)
{
    struct bytes key = event_key(locked);
    next_entry(t);
    struct state_batch *b = state_apply_flush_begin(&t->s, rows_max, UINT64_MAX);
    assert_non_null(b);
    state_apply_order(&t->s, b, &(struct state_order){UINT64_MAX, UINT64_MAX});
    next_entry(t);
    state_apply_set_aside(&t->s, b->id, &key, 1);
    for (unsigned i = 0; i < t->n; i++) {
        if (state_entry_batch(state_find(&t->s, event_key(i))) == b) {
            t->stored[strlen(t->stored)] = (char)('0' + i);
        }
    }
    assert_true(flushed(&t->s, t->s.applied_index + 1, b->id, t->s.flush.last_batch));
    state_check_invariants(&t->s);
    struct buf snapshot = {0};
    state_snapshot(&t->s, &snapshot);
    assert_int_equal(state_restore(&t->s, buf_bytes(&snapshot)), STATUS_OK);
    buf_deinit(&snapshot);
}

TEST(later_events_wait_behind_a_locked_one)
{
    struct stream t;
    stream_init(&t);
    append(&t, 4, false);
    flush_events(&t, 9, 1);
    append(&t, 1, false);
    flush_events(&t, 9, UNLOCKED);
    assert_string_equal(t.stored, "0");
    resume_events(&t, "1234");
    flush_events(&t, 2, 1);
    flush_events(&t, 2, UNLOCKED); /* resumed, but the first two wait again */
    assert_string_equal(t.stored, "0");
    append(&t, 1, false);
    resume_events(&t, "12");
    flush_events(&t, 9, UNLOCKED);
    assert_string_equal(t.stored, "012");
    append(&t, 1, false);
    resume_events(&t, "345");
    flush_events(&t, 9, UNLOCKED);
    assert_string_equal(t.stored, "0123456");
    state_deinit(&t.s);
}

TEST(transactions_wait_whole_behind_a_locked_one)
{
    struct stream t;
    stream_init(&t);
    append(&t, 2, true);
    append(&t, 2, true);
    flush_events(&t, 9, 1);
    append(&t, 2, true);
    flush_events(&t, 9, UNLOCKED);
    append(&t, 2, true);
    resume_events(&t, "0");
    flush_events(&t, 9, UNLOCKED);
    assert_string_equal(t.stored, "0123");
    resume_events(&t, "46");
    flush_events(&t, 9, UNLOCKED);
    assert_string_equal(t.stored, "01234567");
    state_deinit(&t.s);
}

TEST(a_transaction_and_an_event_between_its_own_do_not_wait_for_each_other)
{
    struct stream t;
    stream_init(&t);
    append(&t, 2, true);
    append(&t, 1, false);
    append(&t, 2, true);
    flush_events(&t, 9, 0);
    resume_events(&t, "0");
    flush_events(&t, 9, UNLOCKED);
    resume_events(&t, "2");
    flush_events(&t, 9, UNLOCKED);
    assert_string_equal(t.stored, "01342");
    state_deinit(&t.s);
}

TEST(a_rewind_puts_lost_events_before_waiting_ones)
{
    struct stream t;
    stream_init(&t);
    t.s.level = LEVEL_EVENT_ORDER;
    append(&t, 4, false);
    flush_events(&t, 9, 2);
    append(&t, 1, false);
    assert_true(rewind_to(&t.s, t.s.applied_index + 1, 0));
    flush_events(&t, 9, 0);
    for (int i = 0; i < 5; i++) { /* as the leader does */
        next_entry(&t);
        state_apply_resume(
            &t.s, state_entry_key(list_entry(t.s.aside.all.next, struct state_aside, link)->pin->entry));
        flush_events(&t, 1, UNLOCKED);
    }
    assert_string_equal(t.stored, "0101234");
    state_deinit(&t.s);
}

TEST(a_rewind_sorts_the_events_of_a_batch_with_a_resumed_one)
{
    struct stream t;
    stream_init(&t);
    t.s.level = LEVEL_EVENT_ORDER;
    append(&t, 1, false);
    flush_events(&t, 9, 0);
    append(&t, 1, false);
    resume_events(&t, "0");
    flush_events(&t, 9, UNLOCKED);
    assert_true(rewind_to(&t.s, t.s.applied_index + 1, 0));
    flush_events(&t, 1, UNLOCKED);
    flush_events(&t, 1, UNLOCKED);
    assert_string_equal(t.stored, "0101");
    state_deinit(&t.s);
}

/* The rewind of an older level leaves the marks in the order 2, 3, 0, 1. */
TEST(events_do_not_wait_for_each_other_in_a_circle)
{
    struct stream t;
    stream_init(&t);
    append(&t, 4, false);
    flush_events(&t, 9, 2);
    assert_true(rewind_to(&t.s, t.s.applied_index + 1, 0));
    flush_events(&t, 9, 0);
    t.s.level = LEVEL_EVENT_ORDER;
    for (int i = 0; i < 4 && t.s.aside.n > 0; i++) {
        resume_events(&t, "2031");
        while (t.s.flush.queued > 0) {
            flush_events(&t, 2, UNLOCKED);
        }
    }
    assert_int_equal(t.s.aside.n, 0);
    state_deinit(&t.s);
}
