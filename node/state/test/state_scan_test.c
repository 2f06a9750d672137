/* Tests scans of a table that changes between the calls. */
#include "node/state/test/state_test_help.h"

#include "node/state/state_table.h"

enum { KEYS_MAX = 40000 };

struct fixture {
    struct state s;
    uint32_t seen[KEYS_MAX]; /* by key: how often it was visited */
    uint64_t visits;
};

static struct bytes number_key(uint32_t i, char room[16])
{
    return bytes_of(room, (size_t)snprintf(room, 16, "%" PRIu32, i));
}

static void insert(struct state *s, uint32_t i)
{
    char room[16];
    state_put_clean(s, number_key(i, room), VALUE_STRING, text_value("v"), 1, 0);
}

static void erase(struct state *s, uint32_t i)
{
    char room[16];
    state_forget(s, state_find(s, number_key(i, room)));
}

static void visit_key(void *data, const struct state_entry *e)
{
    struct fixture *f = data;
    char text[16] = "";
    assert_true(e->key_len < sizeof text && state_entry_present(e));
    memcpy(text, e->key, e->key_len);
    unsigned long i = strtoul(text, NULL, 10);
    assert_true(i < KEYS_MAX);
    f->seen[i]++;
    f->visits++;
}

static int make_fixture(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    state_init(&f->s, 77);
    *state = f;
    return 0;
}

static int free_fixture(void **state)
{
    struct fixture *f = *state;
    state_deinit(&f->s);
    free(f);
    return 0;
}

static uint64_t scan(struct fixture *f, uint64_t cursor, uint32_t steps)
{
    return state_scan(&f->s, cursor, steps, visit_key, f);
}

/* Scan from start to end, without changes in between. Returns the number of calls. */
static uint64_t scan_all(struct fixture *f, uint32_t steps)
{
    memset(f->seen, 0, sizeof f->seen);
    uint64_t calls = 0;
    uint64_t cursor = 0;
    do {
        f->visits = 0;
        cursor = scan(f, cursor, steps);
        calls++;
    } while (cursor != 0);
    return calls;
}

TEST_WITH(a_scan_of_an_empty_state_ends, make_fixture, free_fixture)
{
    struct fixture *f = *state;
    assert_int_equal(scan(f, 0, UINT32_MAX), 0);
    assert_true(scan_all(f, 1) <= STATE_TABLE_BUCKETS_MIN);
    assert_true(scan_all(f, 0) <= STATE_TABLE_BUCKETS_MIN);
    assert_int_equal(f->visits, 0);
}

TEST_WITH(a_scan_visits_exactly_the_present_keys, make_fixture, free_fixture)
{
    struct fixture *f = *state;
    for (uint32_t n = 0; n < 3000; n += 1 + n / 4) {
        for (uint32_t i = (uint32_t)f->s.keys.entries; i < n; i++) {
            insert(&f->s, i);
        }
        for (uint32_t steps = 1; steps <= 1000; steps *= 10) {
            scan_all(f, steps);
            for (uint32_t i = 0; i < KEYS_MAX; i++) {
                assert_int_equal(f->seen[i], i < n);
            }
        }
    }
}

TEST_WITH(tombstones_and_absences_are_not_visited, make_fixture, free_fixture)
{
    struct fixture *f = *state;
    put(&f->s, 1, "1", "dirty");
    put(&f->s, 2, "2", NULL);
    put_absent(&f->s, "3");
    put_clean(&f->s, "4", "clean");
    begin(&f->s, 5);
    put(&f->s, 6, "5", NULL);
    put(&f->s, 7, "6", "dirty");
    assert_int_equal(scan(f, 0, UINT32_MAX), 0);
    const uint32_t want[] = {0, 1, 0, 0, 1, 0, 1, 0};
    assert_memory_equal(f->seen, want, sizeof want);
}

TEST_WITH(a_call_takes_at_most_the_given_steps_and_one_chain, make_fixture, free_fixture)
{
    struct fixture *f = *state;
    for (uint32_t i = 0; i < 20000; i++) {
        insert(&f->s, i);
        if (i % 501 != 0) {
            continue;
        }
        for (uint32_t steps = 1; steps <= 1000; steps *= 10) {
            f->visits = 0;
            scan(f, 0, steps);
            /* two chains; at load 1, 20 entries in one bucket do not happen */
            assert_true(f->visits < steps + 40);
        }
    }
}

/* Each step is an entry or an empty bucket. An entry of the smaller array is examined once for each bucket of
 * the larger one that covers its own: four times after shrinking. */
static uint64_t calls_max(const struct state_table *t, uint32_t steps)
{
    return (t->main.count + t->old.count + 4 * (t->main.count + t->old.count) +
               4 * (t->main.used + t->old.used)) /
               steps +
           1;
}

TEST_WITH(the_number_of_calls_is_bounded_by_the_table, make_fixture, free_fixture)
{
    struct fixture *f = *state;
    for (uint32_t i = 0; i < 20000; i++) {
        insert(&f->s, i);
        if (i % 1001 == 0) {
            assert_true(scan_all(f, 100) <= calls_max(f->s.table, 100));
        }
    }
    bool resizing = false;
    for (uint32_t i = 0; i < 20000; i++) {
        erase(&f->s, i);
        resizing = resizing || f->s.table->old.heads != NULL;
        if (i % 1001 == 0) {
            assert_true(scan_all(f, 100) <= calls_max(f->s.table, 100));
        }
    }
    assert_true(resizing);
}

static uint64_t next_random(uint64_t *random)
{
    uint64_t z = (*random += UINT64_C(0x9e3779b97f4a7c15));
    z = (z ^ (z >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ (z >> 27)) * UINT64_C(0x94d049bb133111eb);
    return z ^ (z >> 31);
}

/* Counters, to verify that the scans ran during resizes. */
struct tally {
    uint64_t calls_amid_growth, calls_amid_shrinking; /* calls while there were two arrays */
    uint64_t scans_over_growth, scans_over_shrinking; /* scans during which the size of the table changed */
    uint64_t stayed;                                  /* keys that existed throughout, over all scans */
};

struct keys {
    bool present[KEYS_MAX];
    bool stayed[KEYS_MAX];   /* existed since the scan's first call */
    uint32_t came[KEYS_MAX]; /* how often it appeared since then */
};

/* Add or remove a key, mostly towards @goal keys. Keys below @kept are never removed. */
static void change(struct fixture *f, struct keys *k, uint64_t *random, uint64_t goal, uint32_t kept)
{
    bool more = f->s.keys.entries < goal;
    more = next_random(random) % 8 == 0 ? !more : more;
    uint32_t key = (uint32_t)(next_random(random) % KEYS_MAX);
    for (uint32_t tries = 0; tries < 64 && k->present[key] == more; tries++) {
        key = (key + 1) % KEYS_MAX;
    }
    if (k->present[key] == more || (!more && key < kept)) {
        return;
    }
    if (more) {
        insert(&f->s, key);
        k->came[key]++;
    } else {
        erase(&f->s, key);
        k->stayed[key] = false;
    }
    k->present[key] = more;
}

/* Scan while keys are added and removed between the calls. A key that exists from the first call to the last
 * must be visited exactly once, any other at most once for each time it appeared. */
static void scan_among_changes(struct fixture *f, struct keys *k, uint64_t *random, struct tally *tally)
{
    const struct state_table *t = f->s.table;
    memcpy(k->stayed, k->present, sizeof k->stayed);
    memset(k->came, 0, sizeof k->came);
    memset(f->seen, 0, sizeof f->seen);
    uint32_t steps = 1 + (uint32_t)(next_random(random) % (t->main.count / 4));
    uint32_t kept = (uint32_t)(next_random(random) % 1000);
    uint64_t goal = 0;
    size_t least = t->main.count;
    size_t most = least;
    uint64_t cursor = 0;
    uint64_t calls = 0;
    do {
        tally->calls_amid_growth += t->old.count != 0 && t->old.count < t->main.count;
        tally->calls_amid_shrinking += t->old.count > t->main.count;
        cursor = scan(f, cursor, steps);
        /* at the largest size of the table */
        assert_true(++calls <= (5 * (65536 + 65536) + 4 * KEYS_MAX) / steps + 1);
        if (calls == 1 || next_random(random) % 8 == 0) {
            goal = next_random(random) % (UINT64_C(32) << next_random(random) % 11);
        }
        for (uint64_t n = next_random(random) % (f->s.keys.entries / 4 + 64); n > 0 && cursor != 0; n--) {
            change(f, k, random, goal, kept);
        }
        least = t->main.count < least ? t->main.count : least;
        most = t->main.count > most ? t->main.count : most;
        tally->scans_over_growth += cursor == 0 && t->main.count > least;
        tally->scans_over_shrinking += cursor == 0 && t->main.count < most;
    } while (cursor != 0);
    for (uint32_t i = 0; i < KEYS_MAX; i++) {
        assert_true(!k->stayed[i] || f->seen[i] == 1);
        assert_true(f->seen[i] <= 1 + k->came[i]);
        tally->stayed += k->stayed[i];
    }
}

TEST_WITH(keys_that_stay_are_visited_once_during_resizes, make_fixture, free_fixture)
{
    struct fixture *f = *state;
    struct keys *k = calloc(1, sizeof *k);
    assert_non_null(k);
    struct tally tally = {0};
    uint64_t random = 2024;
    for (uint32_t n = 0; n < 1000; n++) {
        scan_among_changes(f, k, &random, &tally);
        if (n % 20 == 0) {
            state_check_invariants(&f->s);
        }
    }
    assert_true(tally.calls_amid_growth > 100 && tally.calls_amid_shrinking > 100);
    assert_true(tally.scans_over_growth > 50 && tally.scans_over_shrinking > 50);
    assert_true(tally.stayed > 100000);
    free(k);
}

/* Go through all sizes of a table, growing and shrinking, within one scan each. */
TEST_WITH(a_scan_continues_over_many_resizes, make_fixture, free_fixture)
{
    struct fixture *f = *state;
    for (uint32_t i = 0; i < 100; i++) {
        insert(&f->s, i);
    }
    uint32_t high = 100;
    memset(f->seen, 0, sizeof f->seen);
    size_t least = f->s.table->main.count;
    uint64_t cursor = 0;
    uint64_t calls = 0;
    do { /* growing */
        cursor = scan(f, cursor, 64);
        assert_true(++calls < 10000);
        for (uint32_t n = 0; n < 1000 && high < KEYS_MAX; n++) {
            insert(&f->s, high++);
        }
    } while (cursor != 0);
    size_t most = f->s.table->main.count;
    assert_true(most >= 256 * least);
    for (uint32_t i = 0; i < 100; i++) {
        assert_int_equal(f->seen[i], 1);
    }
    memset(f->seen, 0, sizeof f->seen);
    do { /* shrinking */
        cursor = scan(f, cursor, 200);
        for (uint32_t n = 0; n < 1000 && high > 100; n++) {
            erase(&f->s, --high);
        }
    } while (cursor != 0);
    assert_true(f->s.table->main.count <= most / 64);
    for (uint32_t i = 0; i < 100; i++) {
        assert_int_equal(f->seen[i], 1);
    }
}

TEST_WITH(any_number_is_a_valid_cursor, make_fixture, free_fixture)
{
    struct fixture *f = *state;
    const uint64_t edges[] = {
        1, 2, UINT64_MAX, UINT64_MAX - 1, UINT64_C(1) << 63, (UINT64_C(1) << 63) - 1, UINT64_MAX << 32};
    uint64_t random = 5;
    for (uint32_t i = 0; i < 5000; i++) {
        insert(&f->s, i);
        if (i % 16 >= 8) {
            continue;
        }
        uint64_t cursor = i % 8 < 7 ? edges[i % 8] : next_random(&random);
        uint64_t calls = 0;
        memset(f->seen, 0, 5000 * sizeof f->seen[0]);
        do {
            uint64_t next = scan(f, cursor, 1000);
            assert_true(next == 0 || next > cursor); /* so that the scan ends */
            assert_true(++calls <= calls_max(f->s.table, 1000));
            cursor = next;
        } while (cursor != 0);
        for (uint32_t k = 0; k <= i; k += 97) {
            assert_true(f->seen[k] <= 1);
        }
    }
    assert_int_equal(scan(f, UINT64_MAX, 1), 0);
}

/* A restore replaces the table, but keeps the seed: a scan under way must visit keys that are in both. */
TEST_WITH(a_scan_continues_after_a_restore, make_fixture, free_fixture)
{
    struct fixture *f = *state;
    char room[16];
    at(&f->s, 1);
    for (uint32_t i = 0; i < 3000; i++) {
        state_apply_write(&f->s, i, number_key(i, room), VALUE_STRING, text_value("v"), 0);
    }
    for (uint32_t i = 3000; i < 30000; i++) {
        insert(&f->s, i); /* these disappear, so the new table is smaller */
    }
    struct buf raw;
    buf_init(&raw);
    state_snapshot(&f->s, &raw);
    uint64_t cursor = scan(f, 0, 9000);
    assert_true(cursor != 0);
    assert_int_equal(state_restore(&f->s, buf_bytes(&raw)), STATUS_OK);
    assert_int_equal(f->s.keys.entries, 3000);
    while (cursor != 0) {
        cursor = scan(f, cursor, 100);
    }
    for (uint32_t i = 0; i < 3000; i++) {
        assert_int_equal(f->seen[i], 1);
    }
    buf_deinit(&raw);
}

static void visit_key_of_database(void *data, const struct state_entry *e)
{
    struct fixture *f = data;
    f->seen[e->version]++;
    f->visits++;
}

TEST_WITH(a_scan_covers_the_tables_of_all_databases_while_they_grow, make_fixture, free_fixture)
{
    static const char *const prefixes[] = {"", "~db1:", "~db1:", "~db1:", "~db1:", "~db15:"};
    struct fixture *f = *state;
    uint64_t cursor = 0;
    enum { STAYING = 3000 };
    for (uint32_t i = 1; i <= STAYING || cursor != 0; i++) {
        char key[32];
        snprintf(key, sizeof key, "%s%u", prefixes[i % 6], i);
        state_put_clean(&f->s, bytes_from_text(key), VALUE_STRING, text_value("v"), i, 0);
        if (i >= STAYING) {
            cursor = state_scan(&f->s, cursor, 5, visit_key_of_database, f);
        }
    }
    for (uint32_t i = 1; i <= STAYING; i++) {
        assert_int_equal(f->seen[i], 1);
    }
    assert_true(f->s.keys.entries > STAYING + 100); /* the largest table has grown at 2,048 keys */
    f->visits = 0;
    assert_int_equal(
        state_scan_databases(&f->s, key_databases_except(15), 0, UINT32_MAX, visit_key_of_database, f), 0);
    assert_int_equal(f->visits, f->s.keys.listed_in[15]);
}
