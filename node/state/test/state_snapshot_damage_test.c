/* Tests that a damaged or impossible snapshot is rejected, and changes nothing. */
#include "node/state/test/state_snapshot_test_help.h"

#include "proto/pb.h"
#include "proto/snapshot.pb-c.h"

/* Correct the length and the hash in the header. */
static void seal(struct buf *snapshot)
{
    size_t len = snapshot->len - HEADER_BYTES;
    store_le64(snapshot->data + 8, len);
    store_le64(snapshot->data + 16, bytes_hash(bytes_of(snapshot->data + HEADER_BYTES, len), 0));
}

/* A state that must not change, whatever snapshot it rejects. */
struct witness {
    struct state s;
    struct state before; /* its scalar fields */
    struct buf raw;
};

static void witness_init(struct witness *w)
{
    state_init(&w->s, 3);
    put(&w->s, 1, "w", "1");
    put_clean(&w->s, "mine", "2");
    w->before = w->s;
    w->raw = snapshot_of(&w->s);
}

static void witness_refuses(struct witness *w, struct bytes snapshot, const char *what, size_t where)
{
    enum status status = state_restore(&w->s, snapshot);
    bool format = snapshot.len >= HEADER_BYTES && memcmp(snapshot.data, "WBSNAP", 7) == 0 &&
                  (snapshot.data[7] < 3 || snapshot.data[7] > level_max() + 2);
    if (status != (format ? STATUS_HALTED : STATUS_CORRUPT)) {
        fail_msg("%s (%zu): %s", what, where, status_name(status));
    }
    assert_memory_equal(&w->s, &w->before, sizeof w->s);
}

static void witness_deinit(struct witness *w)
{
    assert_non_null(find(&w->s, "mine"));
    state_check_invariants(&w->s);
    assert_same_snapshot(&w->s, buf_bytes(&w->raw));
    buf_deinit(&w->raw);
    state_deinit(&w->s);
}

TEST(every_truncation_and_extension_is_rejected)
{
    struct state s;
    build_snapshot_state(&s);
    struct buf raw = snapshot_of(&s);
    struct witness w;
    witness_init(&w);
    for (size_t len = 0; len < raw.len; len++) {
        uint8_t *exact = malloc(len > 0 ? len : 1); /* so that a sanitizer detects a read beyond it */
        assert_non_null(exact);
        memcpy(exact, raw.data, len);
        witness_refuses(&w, bytes_of(exact, len), "truncated to", len);
        assert_false(state_snapshot_is_intact(bytes_of(exact, len)));
        free(exact);
    }
    buf_append_u8(&raw, 0);
    witness_refuses(&w, buf_bytes(&raw), "extended", 0);
    raw.len--;
    assert_int_equal(state_restore(&s, buf_bytes(&raw)), STATUS_OK);
    buf_deinit(&raw);
    witness_deinit(&w);
    state_deinit(&s);
}

TEST(every_flipped_bit_is_rejected)
{
    struct state s;
    build_snapshot_state(&s);
    struct buf raw = snapshot_of(&s);
    struct witness w;
    witness_init(&w);
    for (size_t bit = 0; bit < raw.len * 8; bit++) {
        raw.data[bit / 8] ^= (uint8_t)(1u << bit % 8);
        witness_refuses(&w, buf_bytes(&raw), "flipped bit", bit);
        raw.data[bit / 8] ^= (uint8_t)(1u << bit % 8);
    }
    buf_deinit(&raw);
    witness_deinit(&w);
    state_deinit(&s);
}

TEST(the_check_without_a_restore_finds_every_flipped_bit_at_each_level)
{
    for (uint32_t level = LEVEL_MIN; level <= level_max(); level++) {
        struct state s;
        state_init(&s, 1);
        put(&s, 1, "a", "1");
        s.level = level;
        struct buf raw = snapshot_of(&s);
        assert_true(state_snapshot_is_intact(buf_bytes(&raw)));
        for (size_t bit = 0; bit < raw.len * 8; bit++) {
            raw.data[bit / 8] ^= (uint8_t)(1u << bit % 8);
            assert_false(state_snapshot_is_intact(buf_bytes(&raw)));
            raw.data[bit / 8] ^= (uint8_t)(1u << bit % 8);
        }
        buf_deinit(&raw);
        state_deinit(&s);
    }
}

/* A small random generator with the same numbers on every machine. */
static uint64_t next_random(uint64_t *seed)
{
    uint64_t z = (*seed += UINT64_C(0x9e3779b97f4a7c15));
    z = (z ^ (z >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ (z >> 27)) * UINT64_C(0x94d049bb133111eb);
    return z ^ (z >> 31);
}

TEST(a_snapshot_of_another_format_is_rejected)
{
    struct state s;
    state_init(&s, 1);
    put(&s, 1, "a", "1"); /* its message is also valid in format 1 */
    struct buf raw = snapshot_of(&s);
    struct witness w;
    witness_init(&w);
    raw.data[7] = 1;
    witness_refuses(&w, buf_bytes(&raw), "format", 1);
    raw.data[7] = 4;
    witness_refuses(&w, buf_bytes(&raw), "format", 4);
    raw.data[7] = 3;
    assert_int_equal(state_restore(&s, buf_bytes(&raw)), STATUS_OK);
    buf_deinit(&raw);
    witness_deinit(&w);
    state_deinit(&s);
}

/* Damage the message and correct its checksum: if it is still accepted, it must be a sound state that gives
 * exactly these bytes. */
TEST(damage_with_a_valid_checksum_is_rejected_or_harmless)
{
    struct state s;
    build_snapshot_state(&s);
    struct buf good = snapshot_of(&s);
    struct witness w;
    witness_init(&w);
    unsigned accepted = 0;
    for (uint64_t seed = 1; seed <= 30000; seed++) {
        uint64_t random = seed;
        struct buf raw = snapshot_of(&s);
        for (uint64_t n = next_random(&random) % 3 + 1; n > 0; n--) {
            raw.data[HEADER_BYTES + next_random(&random) % (raw.len - HEADER_BYTES)] =
                (uint8_t)next_random(&random);
        }
        if (next_random(&random) % 4 == 0) {
            raw.len = HEADER_BYTES + next_random(&random) % (raw.len - HEADER_BYTES);
        }
        seal(&raw);
        struct state restored;
        state_init(&restored, seed);
        enum status status = state_restore(&restored, buf_bytes(&raw));
        if (status == STATUS_OK) {
            accepted++;
            state_check_invariants(&restored);
            sessions_check(&restored.sessions);
            assert_same_snapshot(&restored, buf_bytes(&raw));
        } else {
            witness_refuses(&w, buf_bytes(&raw), "sealed damage, seed", seed);
        }
        state_deinit(&restored);
        buf_deinit(&raw);
    }
    assert_true(accepted > 0 && accepted < 30000);
    buf_deinit(&good);
    witness_deinit(&w);
    state_deinit(&s);
}

/* ---- Snapshots that no replica can have written ---- */

static Wbsnap__Batch no_places = {.base = PROTOBUF_C_MESSAGE_INIT(&wbsnap__batch__descriptor), .id = 10};
static uint8_t big[LIMIT_LARGE_VALUE_BYTES + 1];
static ProtobufCMessageUnknownField unknown_field = {
    .tag = 99, .wire_type = PROTOBUF_C_WIRE_TYPE_VARINT, .len = 1, .data = (uint8_t *)"\1"};

/* X(what is wrong, the code that changes the message `m` of build_snapshot_state() accordingly) */
#define SESSION_DAMAGES(X)                                                                                   \
    X("session 0", m->sessions[0]->id = 0)                                                                   \
    X("session of log entry 0", m->sessions[0]->id = 7)                                                      \
    X("session of the future", m->sessions[0]->id = level1_session_id(11, 0))                                \
    X("session of the far future", m->sessions[0]->id = UINT64_MAX)                                          \
    X("session twice", m->sessions[0]->id = m->sessions[2]->id)                                              \
    X("floor 0", m->sessions[0]->floor = 0)                                                                  \
    X("a session with results is missing", m->n_sessions = 2)                                                \
    X("unknown field of a session", m->sessions[1]->base.n_unknown_fields = 1;                               \
        m->sessions[1]->base.unknown_fields = &unknown_field)                                                \
    X("result of no session", m->outcomes[0]->session = level1_session_id(3, 0))                             \
    X("result twice", m->outcomes[2]->sequence = 1)                                                          \
    X("sequence 0", m->outcomes[1]->sequence = 0)                                                            \
    X("sequence too high", m->outcomes[1]->sequence = UINT64_MAX)                                            \
    X("results not in order", m->outcomes[0]->index = 8)                                                     \
    X("result at 0", m->outcomes[0]->index = 0)                                                              \
    X("result before its session", m->outcomes[0]->index = 1)                                                \
    X("result in the future", m->outcomes[2]->index = 11)                                                    \
    X("default status written out", m->outcomes[0]->has_status = 1)                                          \
    X("empty results written out", m->outcomes[1]->has_results = 1)                                          \
    X("no limit of sessions", m->has_sessions_max = 0)                                                       \
    X("no limit of bytes", m->has_session_bytes_max = 0)                                                     \
    X("a limit of 0 sessions", m->sessions_max = 0)                                                          \
    X("a limit of 0 bytes", m->session_bytes_max = 0)                                                        \
    X("both limits 0", m->sessions_max = m->session_bytes_max = 0)                                           \
    X("more sessions than allowed", m->sessions_max = 2)                                                     \
    X("more sessions than half of the bytes", m->n_outcomes = 0;                                             \
        m->session_bytes_max = 6 * SESSION_BYTES - 1)                                                        \
    X("more bytes than allowed", m->session_bytes_max = 2000;                                                \
        m->outcomes[2]->results = pb_borrow(bytes_of(big, 2000)))
#define DAMAGES(X)                                                                                           \
    X("cluster id of 15 bytes", m->cluster_id.len = 15)                                                      \
    X("no cluster id", m->has_cluster_id = 0)                                                                \
    X("no group count", m->has_group_count = 0)                                                              \
    X("no version base", m->has_version_base = 0)                                                            \
    X("no groups", m->group_count = 0)                                                                       \
    X("too many groups", m->group_count = LIMIT_GROUPS + 1)                                                  \
    X("claimed as false", m->claimed = 0)                                                                    \
    X("claimed and not born", m->has_cluster_id = m->has_group_count = m->has_version_base = 0)              \
    X("last_batch in the future", m->n_batches = 0; m->flush->last_batch = 11)                               \
    X("last_batch of a batch in flight", m->flush->last_batch = 4)                                           \
    X("applied before what is queued", m->applied_index = 8)                                                 \
    X("stamp before what is queued", m->stamp_ms = stamp_of(8))                                              \
    SESSION_DAMAGES(X)                                                                                       \
    X("unknown field", m->base.n_unknown_fields = 1; m->base.unknown_fields = &unknown_field)                \
    X("unknown field within", m->queue[0]->base.n_unknown_fields = 1;                                        \
        m->queue[0]->base.unknown_fields = &unknown_field)                                                   \
    X("key twice in the queue", m->queue[2]->key = m->queue[1]->key)                                         \
    X("too big a key", m->queue[2]->key = pb_borrow(bytes_of(big, LIMIT_KEY_BYTES + 1)))                     \
    X("too big a value", m->queue[1]->value = pb_borrow(bytes_of(big, LIMIT_LARGE_VALUE_BYTES + 1)))         \
    X("too big a type", m->queue[1]->type = 256)                                                             \
    X("default type written out", m->queue[0]->has_type = 1)                                                 \
    X("tied as false", m->queue[0]->has_tied = 1)                                                            \
    X("tied as false in a batch", m->batches[0]->places[0]->has_tied = 1)                                    \
    X("an entry of a batch that is tied",                                                                    \
        m->batches[0]->places[1]->entry->has_tied = m->batches[0]->places[1]->entry->tied = 1)               \
    X("default expiry written out", m->queue[0]->has_expires_at_ms = 1)                                      \
    X("expiry of a delete", m->queue[2]->has_expires_at_ms = 1; m->queue[2]->expires_at_ms = 9)              \
    X("no version", m->queue[1]->version = 0)                                                                \
    X("first_dirty 0 in the queue", m->queue[0]->first_dirty = 0)                                            \
    X("first_dirty not in order", m->queue[1]->first_dirty = 6)                                              \
    X("first_dirty in the future", m->queue[2]->first_dirty = 11)                                            \
    X("stamps not in order", m->queue[1]->dirty_stamp_ms = stamp_of(6))                                      \
    X("stamp in the future", m->queue[2]->dirty_stamp_ms = stamp_of(11))                                     \
    X("two stamps of one index", m->queue[2]->first_dirty = 8)                                               \
    X("queue before the batches", m->batches[1]->id = 9; m->batches[1]->places[0]->first_dirty = 8;          \
        m->batches[1]->places[0]->entry->first_dirty = 8;                                                    \
        m->batches[1]->places[0]->dirty_stamp_ms = m->batches[1]->places[0]->entry->dirty_stamp_ms =         \
            stamp_of(8))                                                                                     \
    X("batch without places", m->batches[1] = &no_places)                                                    \
    X("batch ids not rising", m->batches[1]->id = 4)                                                         \
    X("batch in the future", m->batches[1]->id = 11)                                                         \
    X("batch from before its rows", m->batches[1]->id = 5)                                                   \
    X("place with first_dirty 0", m->batches[0]->places[0]->first_dirty = 0)                                 \
    X("places not in order", m->batches[0]->places[0]->first_dirty = 4; m->batches[0]->id = 5)               \
    X("batches not in order", m->batches[1]->places[0]->first_dirty = 2;                                     \
        m->batches[1]->places[0]->entry->first_dirty = 2)                                                    \
    X("place with the entry missing", m->batches[0]->places[1]->entry = NULL)                                \
    X("place with the entry missing, queued before the batch", m->batches[1]->places[0]->entry = NULL;       \
        m->batches[1]->id = 8; m->batches[1]->places[0]->key = m->queue[0]->key;                             \
        m->batches[0]->places[0] = m->batches[0]->places[1]; m->batches[0]->n_places = 1)                    \
    X("key in two batches", m->batches[1]->places[0]->entry = NULL;                                          \
        m->batches[1]->places[0]->key = m->queue[0]->key)                                                    \
    X("key in two batches, described twice", m->batches[1]->places[0]->key =                                 \
                                                 m->batches[1]->places[0]->entry->key =                      \
                                                     m->batches[0]->places[1]->key)                          \
    X("key described in queue and batch",                                                                    \
        m->batches[0]->places[1]->key = m->batches[0]->places[1]->entry->key = m->queue[1]->key)             \
    X("place and entry of two keys", m->batches[0]->places[1]->key = m->queue[0]->key)                       \
    X("place and entry of two indexes", m->batches[0]->places[1]->entry->first_dirty = 2)                    \
    X("place and entry of two stamps", m->batches[0]->places[1]->entry->dirty_stamp_ms++)

TEST(impossible_snapshots_are_rejected)
{
    struct state s;
    build_snapshot_state(&s);
    struct buf good = snapshot_of(&s);
    struct witness w;
    witness_init(&w);
    struct bytes message = bytes_of(good.data + HEADER_BYTES, good.len - HEADER_BYTES);
#define DAMAGE(what, how)                                                                                    \
    {                                                                                                        \
        struct arena arena;                                                                                  \
        arena_init(&arena);                                                                                  \
        Wbsnap__Snapshot *m = (Wbsnap__Snapshot *)pb_unpack(&wbsnap__snapshot__descriptor, message, &arena); \
        assert_non_null(m);                                                                                  \
        how;                                                                                                 \
        struct buf raw;                                                                                      \
        buf_init(&raw);                                                                                      \
        buf_append(&raw, good.data, HEADER_BYTES);                                                           \
        pb_pack(&m->base, &raw);                                                                             \
        seal(&raw);                                                                                          \
        witness_refuses(&w, buf_bytes(&raw), what, 0);                                                       \
        buf_deinit(&raw);                                                                                    \
        arena_deinit(&arena);                                                                                \
    }
    DAMAGES(DAMAGE)
#undef DAMAGE
    buf_deinit(&good);
    witness_deinit(&w);
    state_deinit(&s);
}
