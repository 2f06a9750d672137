/* The layout of entries: their size, and what survives when they move. */
#include "node/state/test/state_test_help.h"

static struct value *filled(int len, char fill)
{
    char content[1000];
    memset(content, fill, sizeof content);
    return len < 0 ? NULL : value_create(bytes_of(content, (size_t)len));
}

static void assert_filled(const struct value *value, int len, char fill)
{
    struct value *want = filled(len, fill);
    assert_true(
        want == NULL || value == NULL ? value == want : bytes_equal(value_bytes(value), value_bytes(want)));
    value_unref(want);
}

TEST(a_flushed_key_of_116_bytes_takes_less_than_190)
{
    enum { KEYS = 20000 };
    struct state s;
    state_init(&s, 1);
    at(&s, 1);
    for (uint32_t i = 0; i < KEYS; i++) {
        char key[20];
        snprintf(key, sizeof key, "key:%012" PRIu32, i);
        state_apply_write(&s, i, bytes_from_text(key), VALUE_STRING, filled(100, 'v'), 0);
    }
    assert_true(s.memory.bytes > KEYS * (168 + sizeof(struct state_pin)));
    begin(&s, 2);
    flushed(&s, 3, 2, 0);
    state_check_invariants(&s);
    assert_int_equal(s.memory.clean_bytes, KEYS * 168);
    assert_int_equal(state_memory_of_key(16, true, 100), 168);
    assert_int_equal(pool_bytes(s.memory.pins), 0);
    assert_true(s.memory.bytes < KEYS * 190);
    state_deinit(&s);
}

enum stage { QUEUED, BATCHED, QUARANTINED, RETAINED, CLEAN, STAGES };
enum { EXPIRES_BEFORE = 1, EXPIRES_AFTER = 2, HELD = 4, VARIANTS = 8 };

/* Write a value of @before bytes (-1: a delete), bring it to @stage, and write one of @after bytes. */
static void overwrite(const char *key, int before, int after, int stage, int variant)
{
    struct state s;
    state_init(&s, 1);
    state_apply_retention(&s, UINT64_MAX, stage == CLEAN ? 0 : UINT64_MAX);
    put_clean_until(&s, "other", "1", 50);
    at(&s, 1);
    state_apply_write(
        &s, 0, bytes_from_text(key), VALUE_STRING, filled(before, 'a'), variant & EXPIRES_BEFORE ? 60 : 0);
    struct value *held = variant & HELD && before >= 0 ? value_ref(state_entry_value(find(&s, key))) : NULL;
    assert_true(stage < BATCHED || begin(&s, 2) != NULL);
    assert_true(stage != QUARANTINED || refuse(&s, 3, 2, key));
    assert_true(stage < RETAINED || flushed(&s, 3, 2, 0));
    at(&s, 4);
    uint64_t expires_at_ms = variant & EXPIRES_AFTER && after >= 0 ? 40 : 0;
    state_apply_write(&s, 0, bytes_from_text(key), VALUE_STRING, filled(after, 'b'), expires_at_ms);
    state_check_invariants(&s);
    assert_filled(state_entry_value(find(&s, key)), after, 'b');
    assert_int_equal(state_entry_expires_at_ms(find(&s, key)), expires_at_ms);
    assert_ptr_equal(state_next_expiring(&s), find(&s, expires_at_ms != 0 ? key : "other"));
    state_deinit(&s);
    assert_filled(held, variant & HELD ? before : -1, 'a');
    value_unref(held);
}

TEST(every_shape_can_follow_every_other)
{
    enum { MAX = STATE_INSIDE_BYTES_MAX };
    static const int lengths[] = {-1, 0, 4, 88, 100, MAX, MAX + 1, 1000};
    static const size_t key_lengths[] = {0, 1, 16, MAX, MAX + 1, LIMIT_KEY_BYTES};
    enum { LENGTHS = sizeof lengths / sizeof lengths[0] };
    for (size_t k = 0; k < sizeof key_lengths / sizeof key_lengths[0]; k++) {
        char key[LIMIT_KEY_BYTES + 1] = "";
        memset(key, 'k', key_lengths[k]);
        for (int pair = 0; pair < LENGTHS * LENGTHS; pair++) {
            for (int i = 0; i < STAGES * VARIANTS; i++) {
                overwrite(key, lengths[pair / LENGTHS], lengths[pair % LENGTHS], i / VARIANTS, i % VARIANTS);
            }
        }
    }
}

TEST(a_key_can_be_written_with_its_own_value)
{
    struct state s;
    state_init(&s, 1);
    put(&s, 1, "k", "vvv");
    for (uint32_t i = 1; i < 5; i++) {
        struct value *own = value_ref(state_entry_value(find(&s, "k")));
        state_apply_write(&s, i, bytes_from_text("k"), VALUE_STRING, own, i % 3);
        assert_filled(state_entry_value(find(&s, "k")), 3, 'v');
        state_check_invariants(&s);
    }
    state_deinit(&s);
}

static struct bytes numbered_key(uint32_t i, char room[20])
{
    snprintf(room, 20, "key:%012" PRIu32, i);
    return bytes_from_text(room);
}

static uint64_t entry_pools_bytes(const struct state *s)
{
    uint64_t bytes = 0;
    for (size_t i = 0; i < STATE_ENTRY_SIZES; i++) {
        if (s->memory.entry_pools[i] != NULL) {
            bytes += pool_bytes(s->memory.entry_pools[i]);
        }
    }
    return bytes;
}

enum { SPARSE_KEYS = 24000, KEPT_EACH = 4 };

/* Add clean keys with values of @len bytes (-1: absences), and forget three of four, so that no block
 * empties. */
static void make_sparse(struct state *s, int len, uint64_t expires_at_ms)
{
    char room[20];
    for (uint32_t i = 0; i < SPARSE_KEYS; i++) {
        if (len < 0 && expires_at_ms != 0) {
            state_put_null_row(s, numbered_key(i, room), expires_at_ms);
        } else if (len < 0) {
            state_put_absent(s, numbered_key(i, room));
        } else {
            state_put_clean(s, numbered_key(i, room), VALUE_STRING, filled(len, (char)i), 1, expires_at_ms);
        }
    }
    for (uint32_t i = 0; i < SPARSE_KEYS; i++) {
        if (i % KEPT_EACH != 0) {
            state_forget(s, state_find(s, numbered_key(i, room)));
        }
    }
}

TEST(compaction_frees_the_room_of_dropped_keys_and_keeps_the_order_of_eviction)
{
    static const int lengths[] = {-1, 100, STATE_INSIDE_BYTES_MAX + 1};
    for (size_t shape = 0; shape < 2 * sizeof lengths / sizeof lengths[0]; shape++) {
        struct state s;
        state_init(&s, 1);
        int len = lengths[shape / 2];
        make_sparse(&s, len, shape % 2 * 1000);
        uint64_t before = entry_pools_bytes(&s);
        at(&s, 1);
        assert_true(entry_pools_bytes(&s) > before / 2); /* one call does only a part */
        for (uint64_t index = 2; index < 10; index++) {
            at(&s, index);
        }
        assert_true(entry_pools_bytes(&s) < before * 3 / 10);
        state_check_invariants(&s);
        for (uint32_t i = 0; i < SPARSE_KEYS; i += KEPT_EACH) {
            char room[20];
            const struct state_entry *e = state_find(&s, numbered_key(i, room));
            assert_filled(state_entry_value(e), len, (char)i);
            assert_int_equal(state_entry_row_expires_at_ms(e), shape % 2 * 1000);
            assert_int_equal(state_evict(&s, 1), 1);
            assert_null(state_find(&s, numbered_key(i, room)));
        }
        assert_int_equal(entry_pools_bytes(&s), 0);
        state_deinit(&s);
    }
}

TEST(compaction_moves_pinned_entries_and_leaves_references_valid)
{
    static struct value *held[SPARSE_KEYS];
    struct state s;
    state_init(&s, 1);
    at(&s, 1);
    make_sparse(&s, 100, 0);
    char room[20];
    for (uint32_t i = 0; i < SPARSE_KEYS; i += KEPT_EACH) {
        if (i % 3 == 0) { /* the write below leaves this value in a record that is no entry */
            held[i] = value_ref(state_entry_value(state_find(&s, numbered_key(i, room))));
        }
        state_apply_write(&s, i, numbered_key(i, room), VALUE_STRING, filled(100, (char)i), 0);
        if (i % 3 == 1) {
            held[i] = value_ref(state_entry_value(state_find(&s, numbered_key(i, room))));
        }
    }
    uint64_t hash = state_hash(&s);
    struct pool *pool = s.memory.entry_pools[state_memory_of_key(16, true, 100) / POOL_ALIGN];
    assert_true(pool_is_sparse(pool));
    while (pool_is_sparse(pool)) {
        state_entries_compact(&s);
    }
    state_check_invariants(&s);
    assert_int_equal(state_hash(&s), hash);
    state_deinit(&s);
    for (uint32_t i = 0; i < SPARSE_KEYS; i += KEPT_EACH) {
        assert_filled(held[i], i % 3 < 2 ? 100 : -1, (char)i);
        value_unref(held[i]);
    }
}

TEST(a_value_with_too_many_references_is_copied)
{
    struct value *v = filled(3, 'v');
    v->refs = VALUE_REFS_MAX;
    struct value *copy = value_ref(v);
    assert_int_equal(v->refs, VALUE_REFS_MAX);
    v->refs = 1;
    value_unref(v);
    assert_filled(copy, 3, 'v');
    value_unref(copy);
}

TEST(a_pool_reuses_records_and_frees_empty_blocks)
{
    enum { N = 20000 };
    static uint64_t *records[N];
    struct pool *p = pool_create(2 * sizeof(uint64_t));
    for (uint64_t i = 0; i < N; i++) {
        records[i] = pool_alloc(p);
        records[i][1] = i;
    }
    uint64_t full = pool_bytes(p);
    for (uint64_t i = N / 2; i < N; i += 2) {
        pool_free(records[i]);
    }
    for (uint64_t i = N / 2; i < N; i += 2) {
        records[i] = pool_alloc(p);
        records[i][1] = i;
    }
    assert_int_equal(pool_bytes(p), full);
    for (uint64_t i = 0; i < N; i++) {
        assert_int_equal(records[i][1], i);
        pool_free(records[i]);
        assert_true(i < N / 2 || pool_bytes(p) < full * 2 / 3);
    }
    assert_int_equal(pool_bytes(p), 0);
    pool_release(p);
}
