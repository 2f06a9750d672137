/* Random commands against a simple model (state_test_model.h). Each seed runs the model and two replicas,
 * which apply the same log but have different clean copies and absences. Each replica also evicts, touches
 * and scans on its own, and is replaced by a snapshot of the other now and then.
 *
 * After each step,
 * - both replicas must agree with the model, and F with its meaning;
 * - the replicas must have the same hash;
 * - no version of the database may have only a part of a transaction.
 *
 * A failure prints its seed. Arguments: a seed, to run it alone; or a first seed and a number of seeds. */
#include "node/state/test/state_model_steps.h"
#include "proto/test/seed.h"

enum {
    SEEDS = 48,
    STEPS = 2000,
};

static uint64_t first_seed, seeds = SEEDS; /* set by main */

/* Sums over all seeds: the random steps must have caused these. */
static struct {
    uint64_t transactions, waited, ended_early, ended_late;
} tie_effects;

static void flush_oldest(struct run *r)
{
    uint64_t batch = r->m.batches[0].id, predecessor = r->m.last_batch;
    step_entry(r);
    assert_true(model_flushed(&r->m, batch, predecessor));
    for (int i = 0; i < 2; i++) {
        assert_true(state_apply_flushed(&r->replicas[i], batch, predecessor, bytes_of(NULL, 0)));
    }
}

/* Flush everything. Then nothing may be dirty, F is the applied index, the database has every write that is
 * not excused, and evicting the clean copies frees all memory. */
static void flush_everything_and_check(struct run *r)
{
    struct model *m = &r->m;
    step_entry(r);
    model_flush_abort(m, 0);
    for (int i = 0; i < 2; i++) {
        state_apply_flush_abort(&r->replicas[i], 0);
    }
    while (m->n_queue > 0 || m->n_marks > 0) {
        step_entry(r);
        bool retry = m->n_marks > 0;
        char room[16];
        struct bytes name = model_key(retry ? m->marks[0].key : 0, room);
        assert_true(
            retry ? model_flush_retry(m, &m->marks[0].key, 1) : model_flush_begin(m, UINT32_MAX, UINT64_MAX));
        for (int i = 0; i < 2; i++) {
            struct state *s = &r->replicas[i];
            assert_non_null(retry ? state_apply_flush_retry(s, &name, 1)
                                  : state_apply_flush_begin(s, UINT32_MAX, UINT64_MAX));
        }
        flush_oldest(r);
    }
    for (uint32_t k = 0; k < m->keys; k++) {
        uint64_t last = m->key[k].n_writes == 0 ? 0 : m->key[k].writes[m->key[k].n_writes - 1];
        assert_true(model_row(m, k)->index == last || m->key[k].excused >= last);
    }
    step_entry(r); /* flush one more row, to end the retention of all others */
    struct model_value v = {.index = m->applied_index, .version = m->version_base + (m->applied_index << 16)};
    model_write(m, 0, v);
    m->retention_ms = m->retention_bytes = 0;
    for (int i = 0; i < 2; i++) {
        char room[16];
        state_apply_retention(&r->replicas[i], 0, 0);
        state_apply_write(&r->replicas[i], 0, model_key(0, room), 0, NULL, 0);
    }
    step_entry(r);
    assert_true(model_flush_begin(m, UINT32_MAX, UINT64_MAX));
    for (int i = 0; i < 2; i++) {
        assert_non_null(state_apply_flush_begin(&r->replicas[i], UINT32_MAX, UINT64_MAX));
    }
    flush_oldest(r);
    for (int i = 0; i < 2; i++) {
        struct state *s = &r->replicas[i];
        model_assert_agrees(s, m);
        assert_int_equal(state_flushed_index(s), s->applied_index);
        assert_false(state_recovering(s));
        assert_int_equal(s->flush.dirty_bytes, 0);
        assert_int_equal(s->retained.n, 0);
        state_evict(s, UINT64_MAX);
        assert_int_equal(s->keys.entries, 0);
        assert_int_equal(s->memory.clean_bytes, 0);
        assert_int_equal(memory(s), r->empty_bytes);
    }
    assert_int_equal(state_hash(&r->replicas[0]), state_hash(&r->replicas[1]));
}

static void check_transactions(struct run *r)
{
    if (r->checked_version != r->m.present) {
        r->checked_version = r->m.present;
        model_check_transactions(&r->m);
    }
}

static void check_step(struct run *r, bool hashes)
{
    check_transactions(r);
    for (int i = 0; i < 2; i++) {
        model_assert_agrees(&r->replicas[i], &r->m);
        scan_watch(&r->scans[i], &r->replicas[i], r->m.keys);
    }
    if (hashes) {
        assert_int_equal(state_hash(&r->replicas[0]), state_hash(&r->replicas[1]));
    }
    uint64_t f = state_flushed_index(&r->replicas[0]);
    assert_true(f <= model_flushed_index_by_meaning(&r->m));
    assert_true(r->rewinds_done > 0 || f == model_flushed_index_by_meaning(&r->m));
    /* F may only decrease by a rewind, until it has recovered. */
    assert_true(f >= r->flushed_index || state_recovering(&r->replicas[0]));
    assert_true(r->rewinds_done > 0 || !state_recovering(&r->replicas[0]));
    r->flushed_index = f > r->flushed_index ? f : r->flushed_index;
}

static void run_seed(uint64_t seed)
{
    static const uint32_t sizes[] = {3, 8, 24, KEYS_MAX};
    struct run *r = calloc(1, sizeof *r);
    assert_non_null(r);
    r->random = seed;
    r->rewinds = seed % 3 != 0;
    r->any_version = seed % 3 == 2;
    r->write_once = !r->any_version && seed % 5 == 0;
    r->ties = seed % 7 > 1;
    model_init(&r->m, r->write_once ? KEYS_MAX : sizes[seed % 4], seed << 50);
    model_apply_begin(&r->m, 1, 1000);
    for (int i = 0; i < 2; i++) {
        const uint8_t cluster_id[CLUSTER_ID_BYTES] = {9};
        state_init(&r->replicas[i], seed + (uint64_t)i);
        r->empty_bytes = memory(&r->replicas[i]);
        state_apply_begin(&r->replicas[i], 1, 1000);
        state_apply_genesis(&r->replicas[i], cluster_id, 3, r->m.version_base);
    }
    set_random_retention(r);
    for (uint32_t n = 0; n < STEPS; n++) {
        step_random(r);
        check_step(r, n % 16 == 0);
    }
    tie_effects.transactions += r->m.n_transactions;
    tie_effects.waited += r->m.waited;
    tie_effects.ended_early += r->m.ended_early;
    tie_effects.ended_late += r->m.ended_late;
    assert_true(r->scans_done > 10 && (r->write_once || r->m.keys <= sizes[1] || r->evicted > 10));
    flush_everything_and_check(r);
    for (int i = 0; i < 2; i++) {
        state_deinit(&r->replicas[i]);
    }
    model_deinit(&r->m);
    free(r);
}

static uint64_t seed_running; /* 0: none */

/* Print the seed; also runs after a failure. */
static int print_seed(void **state)
{
    if (seed_running != 0) {
        print_message(
            "the last seed was %" PRIu64 ": give it as the argument to run it alone\n", seed_running);
    }
    return 0;
}

TEST_WITH(replicas_agree_with_the_model_after_every_step, NULL, print_seed)
{
    for (uint64_t i = 0; i < seeds; i++) {
        seed_running = first_seed + i;
        run_seed(first_seed + i);
    }
    if (seeds >= SEEDS) {
        assert_true(tie_effects.transactions > 1000 && tie_effects.waited > 100);
        assert_true(tie_effects.ended_early > 100 && tie_effects.ended_late > 100);
    }
    seed_running = 0;
}

int main(int argc, char **argv)
{
    first_seed = test_seed();
    if (argc > 1) {
        first_seed = strtoull(argv[1], NULL, 10);
        seeds = argc > 2 ? strtoull(argv[2], NULL, 10) : 1;
    }
    return test_run_all(NULL, NULL);
}
