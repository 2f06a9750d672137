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

TEST(a_flushed_key_of_116_bytes_takes_less_than_200)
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
    assert_true(s.bytes > KEYS * (176 + sizeof(struct state_pin)));
    begin(&s, 2);
    flushed(&s, 3, 2, 0);
    state_check_invariants(&s);
    assert_int_equal(s.clean_bytes, KEYS * 176);
    assert_int_equal(state_memory_of_key(16, true, 100), 176);
    assert_int_equal(pool_bytes(s.pins), 0);
    assert_true(s.bytes < KEYS * 200);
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
    struct pool *p = pool_create(sizeof(uint64_t));
    for (uint64_t i = 0; i < N; i++) {
        records[i] = pool_alloc(p);
        *records[i] = i;
    }
    uint64_t full = pool_bytes(p);
    for (uint64_t i = N / 2; i < N; i += 2) {
        pool_free(p, records[i]);
    }
    for (uint64_t i = N / 2; i < N; i += 2) {
        records[i] = pool_alloc(p);
        *records[i] = i;
    }
    assert_int_equal(pool_bytes(p), full);
    for (uint64_t i = 0; i < N; i++) {
        assert_int_equal(*records[i], i);
        pool_free(p, records[i]);
        assert_true(i < N / 2 || pool_bytes(p) < full * 2 / 3);
    }
    assert_int_equal(pool_bytes(p), 0);
    pool_destroy(p);
}
