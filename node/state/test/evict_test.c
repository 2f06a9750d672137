#include <stdio.h>
#include <stdlib.h>

#include "node/state/evict.h"
#include "node/state/state.h"
#include "proto/base/alloc.h"
#include "proto/test/test.h"

/* Entries 0..n-1. In these tests key_len is the size of an entry, and version its number. */
struct fixture {
    struct evict *v;
    struct state_entry *entries;
    uint32_t n;
};

static uint32_t sizes_asked;

static uint64_t entry_size(const struct state_entry *e)
{
    sizes_asked++;
    return e->key_len;
}

static uint64_t next_random(uint64_t *state)
{
    uint64_t z = (*state += 0x9e3779b97f4a7c15ULL);
    z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9ULL;
    z = (z ^ (z >> 27)) * 0x94d049bb133111ebULL;
    return z ^ (z >> 31);
}

/* Make @e a new entry, of a key that was never in memory. */
static void make_new(struct fixture *f, uint32_t i)
{
    struct state_entry *e = &f->entries[i];
    uint64_t seed = i;
    *e = (struct state_entry){.version = i, .key_len = 100, .hash = (uint32_t)next_random(&seed)};
    list_init(&e->link);
}

static void fixture_init(struct fixture *f, uint32_t n)
{
    *f = (struct fixture){.v = evict_create(), .n = n};
    f->entries = xcalloc(n, sizeof *f->entries);
    for (uint32_t i = 0; i < n; i++) {
        make_new(f, i);
    }
}

static void fixture_deinit(struct fixture *f)
{
    evict_destroy(f->v);
    free(f->entries);
}

static void add(struct fixture *f, uint32_t i)
{
    evict_add(f->v, &f->entries[i], f->entries[i].key_len);
}

static void add_range(struct fixture *f, uint32_t from, uint32_t to)
{
    for (uint32_t i = from; i < to; i++) {
        add(f, i);
    }
}

static void remove_entry(struct fixture *f, uint32_t i)
{
    evict_remove(f->v, &f->entries[i], f->entries[i].key_len);
}

static void touch(struct fixture *f, uint32_t i)
{
    evict_touch(&f->entries[i]);
}

/* Evict an entry; returns its number, or -1. It can be added again as a new one. */
static int evict_one(struct fixture *f)
{
    struct state_entry *e = evict_choose(f->v, entry_size);
    if (e == NULL) {
        return -1;
    }
    uint32_t i = (uint32_t)e->version;
    remove_entry(f, i);
    make_new(f, i);
    return (int)i;
}

/* Bring exactly the entries 0..n-1 into the main queue, without hits. */
static void fill_main(struct fixture *f, uint32_t n)
{
    add_range(f, 0, n);
    for (uint32_t i = 0; i < n; i++) {
        touch(f, i);
    }
    /* To choose this one, the policy had to examine all others first. */
    add(f, n);
    assert_int_equal(evict_one(f), (int)n);
}

/* ---- Order ---- */

TEST(an_empty_policy_chooses_nothing)
{
    struct fixture f;
    fixture_init(&f, 1);
    assert_int_equal(evict_one(&f), -1);
    add(&f, 0);
    assert_int_equal(evict_one(&f), 0);
    assert_int_equal(evict_one(&f), -1);
    fixture_deinit(&f);
}

TEST(unused_entries_are_evicted_in_order_of_arrival)
{
    struct fixture f;
    fixture_init(&f, 40);
    add_range(&f, 0, 40);
    for (int i = 0; i < 40; i++) {
        assert_int_equal(evict_one(&f), i);
    }
    fixture_deinit(&f);
}

TEST(an_entry_used_once_outlives_newer_ones)
{
    struct fixture f;
    fixture_init(&f, 20);
    add_range(&f, 0, 20);
    touch(&f, 0); /* three uses are no better: the count restarts in the main queue */
    touch(&f, 0);
    touch(&f, 0);
    touch(&f, 7);
    const int order[] = {1, 2, 3, 4, 5, 6, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 0, 7};
    for (uint32_t i = 0; i < 20; i++) {
        assert_int_equal(evict_one(&f), order[i]);
    }
    fixture_deinit(&f);
}

TEST(up_to_three_uses_are_counted)
{
    struct fixture f;
    fixture_init(&f, 10);
    fill_main(&f, 5);
    const uint32_t uses[] = {300, 3, 2, 0, 1};
    for (uint32_t i = 0; i < 5; i++) {
        for (uint32_t k = 0; k < uses[i]; k++) {
            touch(&f, i);
        }
    }
    const int order[] = {3, 4, 2, 0, 1}; /* 0 and 1 have equal rank: the older one first */
    for (uint32_t i = 0; i < 5; i++) {
        assert_int_equal(evict_one(&f), order[i]);
    }
    fixture_deinit(&f);
}

TEST(new_entries_get_a_tenth_of_the_bytes)
{
    struct {
        uint32_t size; /* of the new entry; the main queue has 9 entries of 100 bytes */
        int goes;
    } rows[] = {{99, 0}, {50, 0}, {100, 9}, {5000, 9}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct fixture f;
        fixture_init(&f, 10);
        fill_main(&f, 9);
        f.entries[9].hash = 12345; /* another key: not a ghost */
        f.entries[9].key_len = rows[i].size;
        add(&f, 9);
        assert_int_equal(evict_one(&f), rows[i].goes);
        fixture_deinit(&f);
    }
}

/* ---- Entries that become dirty ---- */

TEST(any_entry_can_be_removed_even_the_next_to_be_evicted)
{
    for (uint32_t gone = 0; gone < 12; gone++) {
        struct fixture f;
        fixture_init(&f, 12);
        fill_main(&f, 6);
        for (uint32_t i = 6; i < 12; i++) {
            f.entries[i].hash += 999; /* of the one that fill_main used: another key */
            add(&f, i);
        }
        remove_entry(&f, gone);
        bool seen[12] = {false};
        for (uint32_t i = 0; i < 11; i++) {
            int went = evict_one(&f);
            assert_true(went >= 0 && (uint32_t)went != gone && !seen[went]);
            seen[went] = true;
        }
        assert_int_equal(evict_one(&f), -1);
        fixture_deinit(&f);
    }
}

TEST(an_entry_keeps_its_rank_while_it_is_dirty)
{
    struct fixture f;
    fixture_init(&f, 100);
    fill_main(&f, 9);
    touch(&f, 3);
    remove_entry(&f, 3); /* dirty */
    remove_entry(&f, 4);
    f.entries[3].key_len = 50; /* with another value */
    add(&f, 3);
    add(&f, 4);
    add_range(&f, 20, 100);
    for (int i = 20; i < 100; i++) {
        assert_int_equal(evict_one(&f), i);
    }
    const int order[] = {0, 1, 2, 5, 6, 7, 8, 4, 3};
    for (uint32_t i = 0; i < 9; i++) {
        assert_int_equal(evict_one(&f), order[i]);
    }
    fixture_deinit(&f);
}

TEST(uses_while_dirty_count)
{
    struct fixture f;
    fixture_init(&f, 20);
    add_range(&f, 0, 20);
    remove_entry(&f, 0);
    touch(&f, 0);
    add(&f, 0);
    for (int i = 1; i < 20; i++) {
        assert_int_equal(evict_one(&f), i);
    }
    assert_int_equal(evict_one(&f), 0);
    fixture_deinit(&f);
}

/* ---- Ghosts ---- */

TEST(an_entry_reloaded_soon_after_eviction_stays)
{
    enum { HELD = 1000, BACK = 500, LATER = 5000 };
    struct fixture f;
    fixture_init(&f, HELD + BACK + LATER);
    add_range(&f, 0, HELD);
    for (uint32_t i = 0; i < BACK; i++) {
        assert_int_equal(evict_one(&f), i);
        add(&f, HELD + i);
    }
    /* They are loaded again, and not used; others are loaded and evicted. */
    for (uint32_t i = 0; i < BACK; i++) {
        assert_true(evict_one(&f) >= BACK);
        add(&f, i);
    }
    uint32_t lost = 0;
    for (uint32_t i = HELD + BACK; i < HELD + BACK + LATER; i++) {
        lost += evict_one(&f) < BACK;
        add(&f, i);
    }
    assert_in_range(lost, 0, BACK / 50); /* some buckets have overflowed */
    fixture_deinit(&f);
}

TEST(an_entry_reloaded_late_counts_as_new)
{
    struct fixture f;
    fixture_init(&f, 20000);
    add_range(&f, 0, 1000);
    assert_int_equal(evict_one(&f), 0);
    for (uint32_t i = 1000; i < 10000; i++) {
        add(&f, i);
        assert_true(evict_one(&f) >= 0);
    }
    add(&f, 0);
    uint32_t rounds = 0;
    for (int went = -1; went != 0; rounds++) {
        add(&f, 10000 + rounds);
        went = evict_one(&f);
    }
    assert_int_equal(rounds, 1000); /* after the 999 others that were there before it */
    fixture_deinit(&f);
}

TEST(the_memory_for_ghosts_is_bounded_and_freed)
{
    struct fixture f;
    fixture_init(&f, 30000);
    uint64_t empty = evict_bytes(f.v);
    uint64_t most = 0;
    for (uint32_t held = 20000; held > 0; held = held * 2 / 3) {
        uint32_t next = 0;
        add_range(&f, 0, held);
        for (uint32_t i = 0; i < 2 * held && i < 10000; i++) {
            next = (uint32_t)evict_one(&f);
            assert_true(evict_bytes(f.v) <= empty + EVICT_ENTRY_BYTES_MAX * (uint64_t)held);
            if (evict_bytes(f.v) - empty > most) {
                most = evict_bytes(f.v) - empty;
            }
            add(&f, next);
        }
        for (uint32_t left = held; left > 0; left--) {
            assert_true(evict_one(&f) >= 0);
            assert_true(evict_bytes(f.v) <= empty + EVICT_ENTRY_BYTES_MAX * (uint64_t)(left - 1));
        }
        assert_int_equal(evict_bytes(f.v), empty);
    }
    assert_true(most >= 4 * 19000); /* it remembered about as many as it held */
    fixture_deinit(&f);
}

TEST(the_memory_for_ghosts_grows_with_the_entries)
{
    struct fixture f;
    fixture_init(&f, 10000);
    uint64_t empty = evict_bytes(f.v);
    add_range(&f, 0, 100);
    assert_int_equal(evict_one(&f), 0);
    assert_in_range(evict_bytes(f.v), empty + 4 * 80, empty + 4 * 100);
    add_range(&f, 100, 10000);
    assert_int_equal(evict_one(&f), 1);
    assert_in_range(evict_bytes(f.v), empty + 4 * 9000, empty + 4 * 10000);
    fixture_deinit(&f);
}

/* ---- Properties ---- */

/* The used entries are used so rarely that a scan passes several times the cache size between two uses. An
 * LRU queue could not tell them from scanned entries. Count how many of them the scan evicts. */
static uint32_t scan(uint32_t distance_of_used)
{
    enum { HELD = 2000, USED = 500, SCANNED = 200000, USE_EVERY = 16 };
    struct fixture f;
    fixture_init(&f, HELD + SCANNED);
    uint64_t random = 7;
    add_range(&f, 0, HELD);
    for (uint32_t i = 0; i < USED; i++) {
        touch(&f, i * distance_of_used);
    }
    uint32_t lost = 0;
    for (uint32_t i = HELD; i < HELD + SCANNED; i++) {
        add(&f, i);
        uint32_t went = (uint32_t)evict_one(&f);
        lost += went % distance_of_used == 0 && went / distance_of_used < USED;
        uint32_t used = (uint32_t)(next_random(&random) % USED) * distance_of_used;
        if (i % USE_EVERY == 0 && f.entries[used].evict_queue != 0) {
            touch(&f, used);
        }
    }
    fixture_deinit(&f);
    return lost;
}

TEST(a_scan_evicts_few_used_entries)
{
    assert_int_equal(scan(4), 0);
    /* A series of used entries reaches the limit of some choices, each of which then evicts a used one. */
    assert_in_range(scan(1), 0, 500 / (EVICT_EXAMINED_MAX - 1));
}

/* All entries were used: a single choice does not examine all of them, and the total work stays bounded. */
TEST(each_choice_examines_a_bounded_number_of_entries)
{
    enum { N = 50000 };
    struct fixture f;
    fixture_init(&f, N);
    add_range(&f, 0, N);
    for (uint32_t i = 0; i < N; i++) {
        touch(&f, i);
        touch(&f, i);
        touch(&f, i);
    }
    uint64_t all = 0;
    for (uint32_t i = 0; i < N; i++) {
        sizes_asked = 0;
        assert_true(evict_one(&f) >= 0);
        assert_true(sizes_asked < EVICT_EXAMINED_MAX);
        all += sizes_asked;
    }
    assert_true(all > 0 && all <= 4 * N); /* each examined entry that stays loses at least one use */
    assert_int_equal(evict_one(&f), -1);
    fixture_deinit(&f);
}

/* The entries that the policy must hold. */
struct model {
    bool held[3000];
    uint32_t n;
};

static void model_step(struct fixture *f, struct model *m, uint64_t random)
{
    uint32_t i = (uint32_t)(random >> 32) % f->n;
    switch (random % 8) {
    case 0:
    case 1:
    case 2:
        if (!m->held[i]) {
            if (f->entries[i].evict_queue == 0) {
                f->entries[i].key_len = 1 + (uint32_t)(random >> 8) % 1000;
            }
            add(f, i);
            m->held[i] = true;
            m->n++;
        }
        break;
    case 3:
        if (m->held[i]) {
            remove_entry(f, i);
            m->held[i] = false;
            m->n--;
            if ((random >> 20) % 2 == 0) { /* deleted; else it was written, and will be clean again */
                make_new(f, i);
            }
        }
        break;
    case 4:
    case 5:
        touch(f, i);
        break;
    default: {
        /* As many evictions as additions, in bursts that sometimes empty it. */
        uint32_t burst = (random >> 16) % 1000 == 0 ? m->n + 1 : 1;
        for (uint32_t k = 0; k < burst; k++) {
            int went = evict_one(f);
            assert_int_equal(went == -1, m->n == 0);
            if (went >= 0) {
                assert_true(m->held[went]);
                m->held[went] = false;
                m->n--;
            }
        }
    }
    }
}

TEST(no_entry_is_lost_or_chosen_twice)
{
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct fixture f;
        struct model m = {0};
        fixture_init(&f, 3000);
        uint64_t empty = evict_bytes(f.v);
        uint64_t random = seed;
        print_message("seed %u\n", (unsigned)seed);
        for (uint32_t step = 0; step < 50000; step++) {
            model_step(&f, &m, next_random(&random));
            assert_true(evict_bytes(f.v) <= empty + m.n * EVICT_ENTRY_BYTES_MAX);
        }
        while (m.n > 0) {
            int went = evict_one(&f);
            assert_true(went >= 0 && m.held[went]);
            m.held[went] = false;
            m.n--;
        }
        assert_int_equal(evict_one(&f), -1);
        assert_int_equal(evict_bytes(f.v), empty);
        fixture_deinit(&f);
    }
}
