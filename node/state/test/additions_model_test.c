/* Random runs of increments and events against a database with several timelines. The n'th increment of a
 * counter adds 4^n, so each digit of the stored value tells how often one increment has arrived.
 *
 * WBCACHE_TEST_SEED is the first seed; a failure names the seed that replays it as the first run. */
#include "node/state/test/additions_bench.h"
#include "proto/test/seed.h"

enum { RUNS = 150, STEPS_MAX = 240, INCREMENTS_MAX = 60 };

/* What may happen in a run, besides aborts, refusals, locks and going back to ancestors. */
enum { SETS = 1, NEW_MAPS = 2, TRIMS = 4, ABANDONED = 8, DROPS = 16 };

struct run {
    struct bench bench;
    uint64_t seed, random;
    unsigned troubles;
    unsigned increments[BENCH_ROWS][BENCH_COUNTERS];
    bool dropped[BENCH_KEYS];
    bool set_may_repeat;
};

#define assert_in_run(r, condition)                                                                          \
    do {                                                                                                     \
        if (!(condition)) {                                                                                  \
            fail_msg("seed %" PRIu64 ": %s", (r)->seed, #condition);                                         \
        }                                                                                                    \
    } while (0)

static unsigned roll(struct run *r, size_t n)
{
    r->random = bytes_hash(bytes_of(&r->random, sizeof r->random), 0);
    return (unsigned)(r->random % n);
}

/* A row, or one of the newest events. */
static unsigned roll_key(struct run *r)
{
    unsigned back = roll(r, 8);
    return back < 4 && back < r->bench.n_events ? BENCH_ROWS + r->bench.n_events - 1 - back
                                                : roll(r, BENCH_ROWS);
}

static void step_write(struct run *r)
{
    struct bench *b = &r->bench;
    unsigned row = roll(r, BENCH_ROWS), counter = roll(r, BENCH_COUNTERS), kind = roll(r, 16);
    if (kind == 0 && (r->troubles & SETS) != 0) {
        bench_delete(b, row);
    } else if (kind == 1 && (r->troubles & SETS) != 0) {
        bench_set(b, row, counter);
    } else if (kind < 6 && b->n_events < BENCH_EVENTS) {
        bench_append(b);
    } else if (bench_field(b, counter)->def->adds && r->increments[row][counter] < INCREMENTS_MAX) {
        bench_add(b, row, counter, (__int128)1 << 2 * r->increments[row][counter]++, kind % 2 == 0);
    }
}

static void step_restore_database(struct run *r)
{
    struct bench *b = &r->bench;
    size_t to = b->present;
    for (unsigned back = roll(r, 6); back > 0; back--) {
        to = b->history[to].parent;
    }
    if ((r->troubles & ABANDONED) != 0 && roll(r, 2) == 0) {
        to = b->n_history - 1 - roll(r, b->n_history < 12 ? b->n_history : 12);
    }
    bench_restore_database(b, to);
}

static void step_operator(struct run *r)
{
    static const char *const fields[] = {
        BENCH_FIELDS, "+b4 +a3 title2", "new5 title2 +renamed3 $b4", "title2 #a3 +b4"};
    struct bench *b = &r->bench;
    unsigned kind = roll(r, 4), choice = roll(r, 4), key = roll_key(r);
    if (kind == 0 && (r->troubles & NEW_MAPS) != 0) {
        bench_map_fields(b, fields[choice]);
        bench_check(b);
        /* While a column is no counter, each flush of its row is taken for one that has set it. */
        r->set_may_repeat = r->set_may_repeat || choice == 3;
    } else if (kind == 1 && (r->troubles & TRIMS) != 0) {
        bench_retain(b, choice % 2 == 0 ? roll(r, 100) : UINT64_MAX, choice > 0 ? roll(r, 6000) : UINT64_MAX,
            roll(r, 6));
    } else if (kind >= 2 && (r->troubles & DROPS) != 0 &&
               bench_drop(b, key, kind == 2 ? NULL : bench_field(b, choice % 2)->def->name)) {
        r->dropped[key] = true;
    }
}

static void step_flush(struct run *r)
{
    struct bench *b = &r->bench;
    unsigned kind = roll(r, 24);
    if (kind < 6 && b->s->flush.batch_count < BENCH_IN_FLIGHT) {
        bench_begin(b, 1 + roll(r, 8));
    } else if (kind < 9 && b->s->flush.batch_count < BENCH_IN_FLIGHT) {
        bench_retry(b, roll_key(r));
    } else if (kind < 14) {
        bench_commit(b);
    } else if (kind < 19) {
        bench_confirm(b);
    } else if (kind < 21) {
        bench_refuse(b, roll_key(r));
    } else if (kind == 21) {
        bench_set_aside(b, roll_key(r));
    } else if (kind == 22) {
        bench_settle(b);
    } else {
        bench_flush(b);
    }
}

static void check_nothing_twice(struct run *r)
{
    const struct bench_database *db = bench_database(&r->bench);
    const unsigned __int128 twos = ~(unsigned __int128)0 / 3 * 2;
    for (unsigned row = 0; row < BENCH_ROWS; row++) {
        for (unsigned c = 0; c < BENCH_COUNTERS; c++) {
            assert_in_run(r, ((unsigned __int128)db->counters[row][c].value & twos) == 0);
        }
    }
    for (unsigned event = 0; event < r->bench.n_events; event++) {
        assert_in_run(r, db->inserts[event] <= 1);
    }
}

static bool key_has_arrived(const struct bench *b, unsigned key)
{
    const struct bench_database *db = bench_database(b);
    if (key >= BENCH_ROWS) {
        return db->inserts[key - BENCH_ROWS] == 1;
    }
    return db->counters[key][0].value == b->acknowledged[key][0].value &&
           db->counters[key][1].value == b->acknowledged[key][1].value;
}

/* Flush everything. Returns the number of keys that are not as they were acknowledged. */
static unsigned check_end(struct run *r)
{
    struct bench *b = &r->bench;
    bench_map_fields(b, BENCH_FIELDS);
    bench_flush(b);
    check_nothing_twice(r);
    assert_in_run(r, b->s->flush.dirty_bytes == 0);
    unsigned missing = 0;
    for (unsigned key = 0; key < BENCH_ROWS + b->n_events; key++) {
        if (!r->dropped[key] && !key_has_arrived(b, key)) {
            missing++;
        }
    }
    assert_in_run(r, missing <= b->s->lost.rows);
    if ((r->troubles & (TRIMS | ABANDONED | DROPS)) == 0) {
        assert_in_run(r, b->s->lost.rows == 0);
        for (unsigned row = 0; row < BENCH_ROWS && !r->set_may_repeat; row++) {
            assert_in_run(r, !b->set_repeated[row] || b->remade[row]);
        }
    }
    bench_retain(b, UINT64_MAX, 0, UINT32_MAX);
    assert_in_run(r, b->s->retained.bytes == 0 && b->s->retained.n_additions == 0);
    return missing;
}

static unsigned run_seed(uint64_t seed, unsigned troubles)
{
    struct run r = {.seed = seed, .random = seed, .troubles = troubles};
    bench_init(&r.bench);
    for (unsigned steps = roll(&r, STEPS_MAX); steps > 0; steps--) {
        unsigned kind = roll(&r, 32);
        if (kind < 10) {
            step_write(&r);
        } else if (kind < 27) {
            step_flush(&r);
        } else if (kind < 30) {
            step_operator(&r);
        } else if (kind == 30) {
            step_restore_database(&r);
            bench_check(&r.bench);
        } else {
            bench_restart(&r.bench);
        }
        check_nothing_twice(&r);
    }
    unsigned missing = check_end(&r);
    bench_deinit(&r.bench);
    return missing;
}

/* Each seed has the @troubles, and some of the @optional ones. Returns the number of missing keys. */
static unsigned run_seeds(unsigned troubles, unsigned optional)
{
    unsigned missing = 0;
    for (uint64_t seed = test_seed(); seed < test_seed() + RUNS; seed++) {
        missing += run_seed(seed, troubles | (seed & optional));
    }
    return missing;
}

TEST(going_back_any_number_of_times_is_exact)
{
    assert_int_equal(run_seeds(0, SETS | NEW_MAPS), 0);
}

TEST(what_the_retention_has_forgotten_is_counted)
{
    assert_true(run_seeds(TRIMS, SETS | NEW_MAPS) > 0);
}

TEST(abandoned_databases_get_nothing_twice)
{
    assert_true(run_seeds(ABANDONED, SETS | NEW_MAPS | TRIMS) > 0);
}

TEST(drops_from_the_quarantine_harm_no_other_key)
{
    run_seeds(DROPS, SETS | NEW_MAPS | TRIMS | ABANDONED);
}
