/* A copy of the state is left behind, the leader goes on, and the copy is then settled by the record of the
 * database's last batch.
 *
 * In the random runs, the n'th increment of a counter adds 4^n, so each digit of the stored value tells how
 * often one increment has arrived. WBCACHE_TEST_SEED is their first seed. */
#include "node/state/state_progress.h"
#include "node/state/test/additions_bench.h"
#include "proto/base/alloc.h"
#include "proto/test/seed.h"

static void collection_state(const struct state *from, struct state *to)
{
    struct buf snapshot = {0};
    state_snapshot(from, &snapshot);
    state_init(to, 0);
    assert_int_equal(state_restore(to, buf_bytes(&snapshot)), STATUS_OK);
    buf_deinit(&snapshot);
}

/* ---- Single cases ---- */

struct pair {
    struct state leader, folder;
    struct progress record;
};

static void pair_init(struct pair *p)
{
    init_retaining(&p->leader);
    p->leader.level = LEVEL_FLUSH_PROGRESS;
}

static struct state_batch *begin_in_term(struct state *s, uint64_t index, uint32_t rows)
{
    assert_true(begin_rows(s, index, rows));
    state_batch_find(s, index)->term = 1;
    return state_batch_find(s, index);
}

static void count_key(void *data, const struct state_entry *e)
{
    (*(unsigned *)data)++;
}

/* Settle the folder by the record of @batch, as it is encoded. Returns the number of undecided keys. */
static unsigned settle_by(struct pair *p, const struct state_batch *batch)
{
    uint8_t room[PROGRESS_BYTES_MAX];
    struct progress made;
    unsigned undecided = 0;
    state_progress_make(&p->leader, batch, &made);
    assert_false(progress_decode(progress_encode(&made, room), batch->id + 1, &p->record));
    assert_true(progress_decode(progress_encode(&made, room), batch->id, &p->record));
    state_progress_visit_undecided(&p->folder, &p->record, count_key, &undecided);
    at(&p->folder, 1000);
    state_apply_progress(&p->folder, &p->record);
    assert_int_equal(p->folder.flush.last_batch, batch->id);
    return undecided;
}

static void pair_deinit(struct pair *p)
{
    state_deinit(&p->leader);
    state_deinit(&p->folder);
}

TEST(a_batch_may_end_within_a_log_entry_and_outdates_what_is_retained)
{
    struct pair p;
    pair_init(&p);
    put(&p.leader, 1, "r", "retained");
    begin_in_term(&p.leader, 2, 1);
    flushed(&p.leader, 3, 2, 0);
    at(&p.leader, 4);
    for (uint32_t i = 0; i < 3; i++) {
        state_apply_write(&p.leader, i, bytes_of(&"abc"[i], 1), 0, text_value("old"), 0);
    }
    sessions_apply_open(&p.leader.sessions, state_session_id(&p.leader, 0));
    collection_state(&p.leader, &p.folder);
    put(&p.leader, 5, "a", NULL);
    put(&p.leader, 6, "c", "new");
    assert_int_equal(settle_by(&p, begin_in_term(&p.leader, 7, 1)), 0);
    assert_flush(&p.folder, "b@4 c@4");
    assert_true(find(&p.folder, "a") == NULL && find(&p.folder, "r") == NULL);
    assert_int_equal(p.folder.sessions.count, 0);
    pair_deinit(&p);
}

TEST(a_row_that_has_left_the_last_batch_of_the_log_stays_dirty)
{
    struct pair p;
    pair_init(&p);
    put(&p.leader, 1, "a", "written");
    put(&p.leader, 2, "b", "refused");
    put(&p.leader, 3, "c", "locked");
    struct state_batch *batch = begin_in_term(&p.leader, 4, 3);
    collection_state(&p.leader, &p.folder);
    refuse(&p.leader, 5, 4, "b");
    at(&p.leader, 6);
    state_apply_set_aside(&p.leader, 4, &(struct bytes){(const uint8_t *)"c", 1}, 1);
    assert_int_equal(settle_by(&p, batch), 0);
    assert_flush(&p.folder, "b@2 c@3");
    assert_non_null(state_entry_flushed(find(&p.folder, "a")));
    pair_deinit(&p);
}

TEST(an_uncommitted_write_does_not_replace_that_of_the_next_leader)
{
    struct pair p;
    pair_init(&p);
    put(&p.leader, 1, "x", "committed");
    collection_state(&p.leader, &p.folder);
    p.folder.stamp_ms = stamp_of(500);
    put(&p.folder, 3, "a", "never committed");
    put(&p.folder, 4, "b", "never committed");
    put(&p.leader, 2, "b", "new");
    put(&p.leader, 3, "a", "new");
    assert_int_equal(settle_by(&p, begin_in_term(&p.leader, 5, 2)), 2);
    assert_flush(&p.folder, "");
    pair_deinit(&p);
}

TEST(with_too_many_skipped_keys_only_those_that_were_not_taken_or_are_listed_stay)
{
    enum { REFUSED = PROGRESS_SKIPPED_MAX + 2, BATCH = 200 };
    struct pair p;
    char key[16];
    pair_init(&p);
    for (unsigned i = 1; i <= REFUSED + 2; i++) {
        snprintf(key, sizeof key, "k%u", i);
        put(&p.leader, i, key, "v");
    }
    collection_state(&p.leader, &p.folder);
    struct state_batch *batch = begin_in_term(&p.leader, BATCH, REFUSED + 1);
    for (unsigned i = 1; i <= REFUSED; i++) {
        snprintf(key, sizeof key, "k%u", i);
        refuse(&p.leader, BATCH + i, BATCH, key);
    }
    assert_int_equal(settle_by(&p, batch), 3);
    assert_int_equal(p.folder.flush.queued, PROGRESS_SKIPPED_MAX + 1);
    state_check_invariants(&p.folder);
    pair_deinit(&p);
}

/* ---- Random runs ---- */

enum { RUNS = 1500, STEPS_MAX = 60, INCREMENTS_MAX = 60, DATABASES_MAX = 2 * STEPS_MAX + 2 };

/* What may happen in a run. TAIL: the copy's last entries are never committed. */
enum { SETS = 1, ABORTS = 2, SKIPS = 4, TAIL = 8, REWINDS = 16, ALL_TROUBLES = 31 };

struct side {
    struct bench bench;
    uint64_t term;
    bool isolating; /* its only batch may lose rows, and gets its record when it commits */
    struct progress records[BENCH_IN_FLIGHT];
    unsigned begun;
};

struct run {
    struct side leader, copy;
    uint64_t seed, random;
    unsigned troubles;
    unsigned increments[BENCH_ROWS][BENCH_COUNTERS];
    /* Rows with a write that the copy lacks: in memory, in each row's batch, and in each database. */
    bool later[BENCH_ROWS], later_sent[BENCH_ROWS], later_stored[DATABASES_MAX][BENCH_ROWS];
    struct progress stored[DATABASES_MAX];
    bool undecided[BENCH_KEYS];
    /* What was acknowledged when the copy was made. */
    struct bench_counter acknowledged[BENCH_ROWS][BENCH_COUNTERS];
    unsigned n_events;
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

static unsigned roll_key(struct run *r, const struct bench *b)
{
    unsigned back = roll(r, 8);
    return back < 3 && back < b->n_events ? BENCH_ROWS + b->n_events - 1 - back : roll(r, BENCH_ROWS);
}

static void step_write(struct run *r, struct side *side)
{
    struct bench *b = &side->bench;
    unsigned row = roll(r, BENCH_ROWS), counter = roll(r, BENCH_COUNTERS), kind = roll(r, 12);
    if (kind >= 9 && side == &r->leader && b->n_events < BENCH_EVENTS) {
        bench_append(b);
        return;
    }
    if (kind == 0 && (r->troubles & SETS) != 0) {
        bench_delete(b, row);
    } else if (kind == 1 && (r->troubles & SETS) != 0) {
        bench_set(b, row, counter);
    } else if (r->increments[row][counter] < INCREMENTS_MAX) {
        bench_add(b, row, counter, (__int128)1 << 2 * r->increments[row][counter]++, false);
    }
    r->later[row] = r->later[row] || side == &r->leader;
}

static void step_begin(struct run *r, struct side *side)
{
    struct bench *b = &side->bench;
    if (side->isolating || b->s->flush.batch_count == BENCH_IN_FLIGHT) {
        return;
    }
    bool isolates = (r->troubles & SKIPS) != 0 && bench_uncommitted(b) == NULL && roll(r, 2) == 0;
    if (isolates && b->s->quarantine.n > 0 && roll(r, 2) == 0) {
        bench_retry(b, roll_key(r, b));
    } else {
        bench_begin(b, 1 + roll(r, 4));
    }
    const struct state_batch *batch = state_batch_find(b->s, b->s->applied_index);
    if (batch == NULL) {
        return;
    }
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        state_batch_find(s, s->applied_index)->term = side->term;
    }
    side->isolating = isolates;
    state_progress_make(b->s, batch, &side->records[side->begun++ % BENCH_IN_FLIGHT]);
    for (unsigned row = 0; side == &r->leader && row < BENCH_ROWS; row++) {
        if (bench_entry(b, row) != NULL && state_entry_batch(bench_entry(b, row)) == batch) {
            r->later_sent[row] = r->later[row];
        }
    }
}

static void step_commit(struct run *r)
{
    struct side *side = &r->leader;
    struct bench *b = &side->bench;
    const struct state_batch *batch = bench_uncommitted(b);
    if (batch == NULL) {
        return;
    }
    size_t before = b->present;
    bench_commit(b);
    r->stored[b->present] = side->records[side->records[0].batch == batch->id ? 0 : 1];
    if (side->isolating) {
        state_progress_make(b->s, batch, &r->stored[b->present]);
        side->isolating = false;
    }
    assert_in_run(r, r->stored[b->present].batch == batch->id);
    for (unsigned row = 0; row < BENCH_ROWS; row++) {
        bool sent = bench_entry(b, row) != NULL && state_entry_batch(bench_entry(b, row)) == batch;
        r->later_stored[b->present][row] = r->later_stored[before][row] || (sent && r->later_sent[row]);
    }
}

static void step_skip(struct run *r, struct side *side)
{
    struct bench *b = &side->bench;
    unsigned kind = roll(r, 3), key = roll_key(r, b);
    if (kind == 0) {
        bench_next_entry(b);
        for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
            state_apply_resume(s, bytes_from_text(bench_key(key)));
        }
    } else if (side->isolating && kind == 1) {
        bench_refuse(b, key);
    } else if (side->isolating) {
        bench_set_aside(b, key);
    }
}

static void step_settle(struct run *r, bool new_term)
{
    bench_settle(&r->leader.bench);
    r->leader.isolating = false;
    r->leader.term += new_term;
}

static void take_step(struct run *r, struct side *side)
{
    struct bench *b = &side->bench;
    unsigned kind = roll(r, 40);
    if (kind < 14) {
        step_write(r, side);
    } else if (kind < 22) {
        step_begin(r, side);
    } else if (kind < 28) {
        step_skip(r, side);
    } else if (kind < 33) {
        bench_confirm(b);
    } else if (side == &r->copy) {
        return; /* a batch commits only when its entries are committed */
    } else if (kind < 38) {
        step_commit(r);
    } else if (kind == 38 && (r->troubles & ABORTS) != 0) {
        step_settle(r, roll(r, 2) == 0);
    } else if (kind == 39 && (r->troubles & (REWINDS | SETS)) == REWINDS && roll(r, 2) == 0) {
        b->present = bench_database(b)->parent;
        step_settle(r, false);
    }
}

static void take_steps(struct run *r, struct side *side, unsigned n)
{
    for (; n > 0; n--) {
        take_step(r, side);
    }
}

static void give_database(struct run *r)
{
    struct bench *to = &r->copy.bench;
    to->history = xrealloc(to->history, sizeof *to->history);
    to->history[0] = *bench_database(&r->leader.bench);
    to->n_history = 1;
    to->present = 0;
}

static void make_copy(struct run *r)
{
    struct bench *from = &r->leader.bench, *to = &r->copy.bench;
    r->copy = r->leader;
    to->s = to->replicas;
    to->history = NULL;
    give_database(r);
    for (struct state *s = to->replicas; s < to->replicas + BENCH_REPLICAS; s++) {
        collection_state(from->s, s);
        s->stamp_ms += (r->troubles & TAIL) != 0 ? 1000000 : 0; /* two leaders give two stamps */
    }
    memcpy(r->acknowledged, from->acknowledged, sizeof r->acknowledged);
    r->n_events = from->n_events;
    memset(r->later, 0, sizeof r->later);
    memset(r->later_sent, 0, sizeof r->later_sent);
    memset(r->later_stored, 0, sizeof r->later_stored);
}

static void note_undecided(void *data, const struct state_entry *e)
{
    struct run *r = data;
    assert_in_run(r, (r->troubles & (ABORTS | SKIPS | TAIL | REWINDS)) != 0);
    for (unsigned key = 0; key < BENCH_KEYS; key++) {
        r->undecided[key] = r->undecided[key] || bench_entry(&r->copy.bench, key) == e;
    }
}

static void check_row(struct run *r, unsigned row)
{
    const struct bench_database *before = bench_database(&r->leader.bench);
    const struct bench_database *after = bench_database(&r->copy.bench);
    const unsigned __int128 twos = ~(unsigned __int128)0 / 3 * 2;
    bool newer = r->later_stored[r->leader.bench.present][row];
    assert_in_run(r, !newer || after->exists[row] == before->exists[row]);
    for (unsigned c = 0; c < BENCH_COUNTERS; c++) {
        __int128 value = after->counters[row][c].value, acknowledged = r->acknowledged[row][c].value;
        assert_in_run(r, ((unsigned __int128)value & twos) == 0);
        if (newer || r->undecided[row]) {
            assert_in_run(r, value == before->counters[row][c].value);
        } else if ((r->troubles & TAIL) == 0) {
            assert_in_run(r, value == acknowledged);
        } else if ((r->troubles & SETS) == 0) {
            assert_in_run(r, (value & acknowledged) == acknowledged);
        }
    }
}

/* Returns false if the record does not fit the copy. */
static bool settle_and_check(struct run *r)
{
    struct bench *b = &r->copy.bench;
    const struct progress *record = &r->stored[r->leader.bench.present];
    if (!state_progress_fits(b->s, record)) {
        return false;
    }
    give_database(r);
    state_progress_visit_undecided(b->s, record, note_undecided, r);
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        at(s, s->applied_index + 1000);
        state_apply_progress(s, record);
        s->flush.database_clock_us = 0; /* as in the bench's Flushed entries */
    }
    bench_check(b);
    bench_restart(b);
    bench_flush(b);
    for (unsigned row = 0; row < BENCH_ROWS; row++) {
        check_row(r, row);
    }
    for (unsigned i = 0; i < r->n_events; i++) {
        unsigned inserts = bench_database(b)->inserts[i];
        assert_in_run(r, inserts == 1 || (inserts == 0 && r->undecided[BENCH_ROWS + i]));
    }
    return true;
}

TEST(no_row_goes_back_and_each_addition_arrives_once_or_is_undecided)
{
    unsigned settled = 0;
    for (uint64_t first = test_seed(), seed = first; seed < first + RUNS; seed++) {
        struct run *r = xcalloc(1, sizeof *r);
        r->seed = r->random = seed;
        r->troubles = roll(r, ALL_TROUBLES + 1);
        bench_init(&r->leader.bench);
        r->leader.term = 1;
        r->leader.bench.replicas[0].level = r->leader.bench.replicas[1].level = LEVEL_FLUSH_PROGRESS;
        take_steps(r, &r->leader, roll(r, STEPS_MAX));
        make_copy(r);
        if ((r->troubles & TAIL) != 0) {
            take_steps(r, &r->copy, 1 + roll(r, 12));
            step_settle(r, true);
        }
        take_steps(r, &r->leader, roll(r, roll(r, STEPS_MAX) + 1));
        settled += settle_and_check(r);
        bench_deinit(&r->copy.bench);
        bench_deinit(&r->leader.bench);
        free(r);
    }
    assert_true(settled > RUNS / 4);
}
