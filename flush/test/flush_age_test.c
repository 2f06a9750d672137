/* The flush age under simulated loads: writes to keys, and a flush that takes each row when it is due. */
#include "flush/flush_age.h"

#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/test/test.h"

enum { KEYS = 1 << 21 };

struct key {
    uint32_t first_dirty_ms, written_ms; /* each millisecond has one log entry; 0: the key is clean */
};

struct model {
    struct flush_settings settings;
    struct flush_demand demand;
    struct flush_age age;
    struct key *keys;
    uint32_t *queue, head, tail; /* a ring of KEYS */
    uint32_t now_ms, next_new_key;
    uint64_t random, rows;
};

/* Writes in each millisecond: to random ones of the first `keys`, and to keys that are written only once. */
struct load {
    unsigned writes, keys, new_keys;
};

static struct model model_create(unsigned age_max_ms)
{
    return (struct model){.settings = {.age_ms = 500, .age_max_ms = age_max_ms},
        .demand = {.dirty_bytes_max = 1000, .dirty_entries_max = 1000},
        .keys = xcalloc(KEYS, sizeof(struct key)),
        .queue = xcalloc(KEYS, sizeof(uint32_t)),
        .random = 1};
}

static void model_destroy(struct model *m)
{
    free(m->keys);
    free(m->queue);
}

static void model_write(struct model *m, uint32_t key)
{
    if (m->keys[key].first_dirty_ms == 0) {
        m->keys[key].first_dirty_ms = m->now_ms;
        m->queue[m->tail++ % KEYS] = key;
    }
    m->keys[key].written_ms = m->now_ms;
}

static void model_flush(struct model *m)
{
    for (; m->head != m->tail; m->head++) {
        struct key *k = &m->keys[m->queue[m->head % KEYS]];
        if (m->now_ms - k->first_dirty_ms < flush_age_ms(&m->age, &m->settings)) {
            return;
        }
        m->rows++;
        m->age.rows++;
        m->age.late_rows += flush_age_row_is_late(k->first_dirty_ms, k->written_ms, m->now_ms);
        k->first_dirty_ms = 0;
    }
}

/* Returns the age after @seconds of @load. */
static unsigned model_run(struct model *m, struct load load, unsigned seconds)
{
    for (unsigned ms = 0; ms < seconds * 1000; ms++) {
        m->now_ms++;
        for (unsigned i = 0; i < load.writes; i++) {
            m->random = m->random * 6364136223846793005U + 1442695040888963407U;
            model_write(m, (uint32_t)(m->random >> 33) % load.keys);
        }
        for (unsigned i = 0; i < load.new_keys; i++) {
            model_write(m, KEYS - 1 - m->next_new_key++);
        }
        flush_age_adapt(&m->age, &m->settings, &m->demand, m->now_ms);
        model_flush(m);
    }
    return flush_age_ms(&m->age, &m->settings);
}

static const struct load busy_rows = {.writes = 4, .keys = 10000};

TEST(the_age_rises_to_its_limit_where_that_saves_rows_and_stays_there)
{
    struct model fixed = model_create(0), m = model_create(5000);
    assert_int_equal(model_run(&m, busy_rows, 16), 5000);
    for (int i = 0; i < 30; i++) {
        assert_int_equal(model_run(&m, busy_rows, 1), 5000);
    }
    assert_int_equal(model_run(&fixed, busy_rows, 46), 500);
    assert_true(2 * m.rows < fixed.rows);
    model_destroy(&fixed);
    model_destroy(&m);
}

/* Such keys are dirty again at once, so their batches come in bursts. */
TEST(the_age_is_steady_with_any_number_of_hot_keys)
{
    for (unsigned keys = 300; keys < 4000; keys += keys / 4) {
        struct model m = model_create(2000);
        unsigned age_ms = model_run(&m, (struct load){.writes = 30, .keys = keys}, 2);
        for (int second = 0; second < 20; second++) {
            unsigned next_ms = model_run(&m, (struct load){.writes = 30, .keys = keys}, 1);
            assert_true(next_ms >= age_ms);
            age_ms = next_ms;
        }
        assert_true(keys < 2000 || age_ms == 2000);
        model_destroy(&m);
    }
}

TEST(the_age_stays_short_where_a_longer_one_saves_little)
{
    const struct load loads[] = {
        {.writes = 50, .keys = 100},                 /* the flush is idle */
        {.new_keys = 20},                            /* events */
        {.writes = 50, .keys = 100, .new_keys = 20}, /* 3.5 writes for each row, but only from hot keys */
        {.writes = 30, .keys = 2000000},
    };
    for (size_t i = 0; i < sizeof loads / sizeof loads[0]; i++) {
        struct model m = model_create(2000);
        for (int second = 0; second < 10; second++) {
            assert_int_equal(model_run(&m, loads[i], 1), 500);
        }
        model_destroy(&m);
    }
}

TEST(the_age_falls_when_the_load_ends_or_no_longer_coalesces)
{
    struct model m = model_create(2000);
    assert_int_equal(model_run(&m, busy_rows, 5), 2000);
    assert_int_equal(model_run(&m, (struct load){0}, 7), 500);
    assert_int_equal(model_run(&m, busy_rows, 5), 2000);
    assert_int_equal(model_run(&m, (struct load){.new_keys = 4}, 9), 500);
    model_destroy(&m);
}

TEST(the_age_does_not_rise_while_a_quarter_of_the_dirty_budget_is_used)
{
    struct model m = model_create(2000);
    m.demand.dirty_bytes = 251;
    assert_int_equal(model_run(&m, busy_rows, 5), 500);
    m.demand.dirty_bytes = 250;
    m.demand.dirty_entries = 251;
    assert_int_equal(model_run(&m, busy_rows, 5), 500);
    m.demand.dirty_entries = 250;
    assert_int_equal(model_run(&m, busy_rows, 5), 2000);
    model_destroy(&m);
}

TEST(a_limit_below_the_age_and_an_age_of_zero_change_nothing)
{
    struct model below = model_create(100), zero = model_create(2000);
    zero.settings.age_ms = 0;
    assert_int_equal(model_run(&below, busy_rows, 5), 500);
    assert_int_equal(model_run(&zero, busy_rows, 5), 0);
    model_destroy(&below);
    model_destroy(&zero);
}
