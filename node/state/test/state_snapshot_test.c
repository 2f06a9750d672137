#include "node/state/test/state_snapshot_test_help.h"

#include "node/state/snapshots/snapshot_writer.h"
#include "proto/pb.h"
#include "proto/snapshot.pb-c.h"

TEST(a_restored_state_is_the_same_and_holds_nothing_else)
{
    struct state s, other;
    build_snapshot_state(&s);
    struct buf raw = snapshot_of(&s);
    state_init(&other, 99);
    put(&other, 1000, "other", "x");
    begin(&other, 1001);
    sessions_apply_open(&other.sessions, level1_session_id(2, 1));
    assert_true(record_result(&other, level1_session_id(2, 1), 2, 1, 1000, STATUS_OK, "of another log"));
    put_clean(&other, "a", "stale");
    put_absent(&other, "b");
    assert_int_equal(state_restore(&other, buf_bytes(&raw)), STATUS_OK);
    assert_flush(&other, "[4: a@2 b@3] [6: c@5] a@7 d@8 e@9");
    assert_int_equal(other.applied_index, 10);
    assert_int_equal(other.stamp_ms, stamp_of(10));
    assert_true(other.born && other.claimed);
    assert_memory_equal(other.cluster_id, snapshot_cluster_id, CLUSTER_ID_BYTES);
    assert_int_equal(other.group_count, 3);
    assert_int_equal(other.version_base, UINT64_C(1) << 60);
    assert_int_equal(other.keys.entries, 5);
    assert_int_equal(other.keys.absences, 0);
    assert_int_equal(other.flush.dirty_bytes, s.flush.dirty_bytes);
    assert_null(find(&other, "other"));
    assert_null(find(&other, "clean"));
    const char *keys[] = {"a", "b", "c", "d", "e"};
    for (size_t i = 0; i < 5; i++) {
        struct state_entry *want = find(&s, keys[i]);
        struct state_entry *got = find(&other, keys[i]);
        assert_int_equal(got->version, want->version);
        assert_int_equal(state_entry_expires_at_ms(got), state_entry_expires_at_ms(want));
        assert_int_equal(got->type, want->type);
        assert_true((!got->has_value) == (!want->has_value));
        assert_true(!want->has_value ||
                    bytes_equal(value_bytes(state_entry_value(got)), value_bytes(state_entry_value(want))));
    }
    assert_true(other.sessions.limits_set);
    assert_true(other.sessions.sessions_max == 3 && other.sessions.bytes_max == 2000);
    assert_int_equal(other.sessions.bytes, s.sessions.bytes);
    sessions_check(&other.sessions);
    assert_same_snapshot(&other, buf_bytes(&raw));
    /* It also continues like the original. */
    struct state *both[] = {&s, &other};
    for (size_t i = 0; i < 2; i++) {
        assert_true(flushed(both[i], 11, 4, 0));
        assert_true(flush_abort(both[i], 12, 6));
        put(both[i], 13, "b", "again");
        assert_flush(both[i], "c@5 a@7 d@8 e@9 b@13");
        assert_true(record_result(both[i], level1_session_id(2, 1), 8, 7, 13, STATUS_OK, "eighth"));
        sessions_apply_open(&both[i]->sessions, level1_session_id(13, 0)); /* 6.0 is forgotten */
        sessions_check(&both[i]->sessions);
        assert_int_equal(both[i]->sessions.result_count, 3);
        assert_false(sessions_known(&both[i]->sessions, level1_session_id(6, 0)));
    }
    assert_int_equal(state_hash(&s), state_hash(&other));
    buf_deinit(&raw);
    state_deinit(&s);
    state_deinit(&other);
}

/* Batch 3 has a@1 and b@2, of which a was tied; queued are a@4 and c@4, tied, and d@5. Quarantined is e@1. */
static void build_tied(struct state *s)
{
    const char *keys[] = {"a", "e"};
    state_init(s, 5);
    at(s, 1);
    for (uint32_t i = 0; i < 2; i++) {
        state_apply_write(s, i, bytes_from_text(keys[i]), VALUE_STRING, text_value("1"), 0);
        state_apply_tie(s, bytes_from_text(keys[i]));
    }
    put(s, 2, "b", "1");
    begin(s, 3);
    at(s, 4);
    assert_true(state_apply_quarantine(s, 3, bytes_from_text("e"), "23514", "bad"));
    state_apply_write(s, 0, bytes_from_text("a"), VALUE_STRING, text_value("2"), 0);
    state_apply_write(s, 1, bytes_from_text("c"), VALUE_STRING, NULL, 0);
    state_apply_tie(s, bytes_from_text("a"));
    state_apply_tie(s, bytes_from_text("c"));
    put(s, 5, "d", "1");
    assert_flush(s, "[3: a@1 b@2] a@4 c@4 d@5");
}

TEST(ties_survive_a_restore)
{
    struct state s, other;
    build_tied(&s);
    struct buf raw = snapshot_of(&s);
    state_init(&other, 6);
    assert_int_equal(state_restore(&other, buf_bytes(&raw)), STATUS_OK);
    assert_flush(&other, "[3: a@1 b@2] a@4 c@4 d@5");
    assert_int_equal(other.flush.tied, 2);
    assert_true(find(&other, "a")->tied && find(&other, "a")->tied_batched);
    assert_true(find(&other, "c")->tied && !find(&other, "c")->tied_batched);
    assert_true(!find(&other, "b")->tied && !find(&other, "b")->tied_batched);
    assert_true(!find(&other, "d")->tied && !find(&other, "e")->tied);
    assert_same_snapshot(&other, buf_bytes(&raw));
    struct state *both[] = {&s, &other};
    for (size_t i = 0; i < 2; i++) {
        assert_null(begin(both[i], 6));
        assert_true(flushed(both[i], 7, 3, 0));
        at(both[i], 8);
        assert_non_null(state_apply_flush_begin(both[i], 1, UINT64_MAX));
        assert_flush(both[i], "[8: a@4 c@4] d@5");
        put(both[i], 9, "c", "again");
        assert_int_equal(both[i]->flush.tied, 0);
    }
    assert_int_equal(state_hash(&s), state_hash(&other));
    /* Even if its entry is in the batch, and not in the queue. */
    buf_clear(&raw);
    state_snapshot(&s, &raw);
    assert_int_equal(state_restore(&other, buf_bytes(&raw)), STATUS_OK);
    assert_true(find(&other, "a")->tied_batched && find(&other, "c")->tied_batched);
    assert_true(flush_abort(&other, 10, 8));
    assert_flush(&other, "a@4 c@4 d@5");
    assert_int_equal(other.flush.tied, 2);
    buf_deinit(&raw);
    state_deinit(&s);
    state_deinit(&other);
}

/* States that differ only in a tie have different hashes. */
TEST(a_tie_changes_the_hash)
{
    struct state s;
    state_init(&s, 1);
    put(&s, 1, "a", "1");
    uint64_t untied = state_hash(&s);
    state_apply_tie(&s, bytes_from_text("a"));
    uint64_t tied = state_hash(&s);
    begin(&s, 2);
    uint64_t in_flight = state_hash(&s);
    find(&s, "a")->tied_batched = false;
    assert_true(tied != untied && in_flight != tied && in_flight != state_hash(&s));
    state_deinit(&s);
}

TEST(a_retry_is_answered_as_before_after_a_restore)
{
    struct state s, other;
    const struct session_result *r = NULL;
    build_snapshot_state(&s);
    struct buf raw = snapshot_of(&s);
    state_init(&other, 6);
    assert_int_equal(state_restore(&other, buf_bytes(&raw)), STATUS_OK);
    const struct sessions *now = &other.sessions;
    assert_int_equal(sessions_look(now, level1_session_id(2, 1), 7, &r), SESSION_DONE);
    assert_true(r->index == 7 && r->status == STATUS_OK);
    assert_true(bytes_equal(bytes_of(r->data, r->len), bytes_from_text("seventh")));
    assert_int_equal(sessions_look(now, level1_session_id(2, 0), 4, &r), SESSION_DONE);
    assert_true(r->index == 7 && r->status == STATUS_CONDITION_FAILED && r->len == 0);
    assert_int_equal(sessions_look(now, level1_session_id(2, 0), 2, &r), SESSION_EXPIRED);
    assert_int_equal(sessions_look(now, level1_session_id(2, 0), 3, &r), SESSION_NEW);
    assert_int_equal(sessions_look(now, level1_session_id(6, 0), 1, &r), SESSION_NEW);
    assert_int_equal(sessions_look(now, level1_session_id(6, 1), 1, &r), SESSION_EXPIRED);
    buf_deinit(&raw);
    state_deinit(&s);
    state_deinit(&other);
}

TEST(an_empty_state_can_be_restored)
{
    struct state s, other;
    state_init(&s, 1);
    build_snapshot_state(&other);
    struct buf raw = snapshot_of(&s);
    uint64_t bytes = s.memory.bytes;
    assert_int_equal(state_restore(&other, buf_bytes(&raw)), STATUS_OK);
    assert_flush(&other, "");
    assert_int_equal(other.applied_index, 0);
    assert_int_equal(other.memory.bytes, bytes);
    assert_false(other.born || other.claimed);
    assert_true(other.sessions.count == 0 && other.sessions.result_count == 0);
    assert_true(!other.sessions.limits_set && other.sessions.sessions_max == SESSIONS_DEFAULT &&
                other.sessions.bytes_max == SESSION_BYTES_DEFAULT);
    assert_int_equal(state_hash(&other), state_hash(&s));
    buf_deinit(&raw);
    state_deinit(&s);
    state_deinit(&other);
}

TEST(a_snapshot_is_a_header_and_a_protobuf_message)
{
    struct state s;
    build_snapshot_state(&s);
    struct buf out;
    buf_init(&out);
    buf_append(&out, "before", 6);
    state_snapshot(&s, &out);
    assert_memory_equal(out.data, "beforeWBSNAP\0\3", 14);
    struct bytes message = bytes_of(out.data + 6 + HEADER_BYTES, out.len - 6 - HEADER_BYTES);
    assert_int_equal(load_le64(out.data + 6 + 8), message.len);
    assert_int_equal(load_le64(out.data + 6 + 16), state_hash(&s));
    assert_int_equal(state_hash(&s), bytes_hash(message, 0));
    struct arena arena;
    arena_init(&arena);
    ProtobufCMessage *m = pb_unpack(&wbsnap__snapshot__descriptor, message, &arena);
    assert_non_null(m);
    struct buf packed;
    buf_init(&packed);
    pb_pack(m, &packed);
    assert_true(bytes_equal(buf_bytes(&packed), message));
    buf_deinit(&packed);
    arena_deinit(&arena);
    buf_deinit(&out);
    state_deinit(&s);
}

TEST(big_values_make_the_hash_expensive)
{
    struct state s;
    state_init(&s, 1);
    static uint8_t big[LIMIT_VALUE_BYTES];
    for (uint64_t i = 1; i <= 9; i++) {
        assert_true(state_hash_is_cheap(&s) == (i <= 8));
        char key[8];
        snprintf(key, sizeof key, "k%d", (int)i);
        state_apply_begin(&s, i, i);
        state_apply_write(
            &s, 0, bytes_from_text(key), VALUE_STRING, value_create(bytes_of(big, sizeof big)), 0);
    }
    state_deinit(&s);
}

TEST(sessions_make_the_hash_expensive)
{
    enum { HALF = 5000 };
    struct state s;
    state_init(&s, 1);
    for (uint64_t i = 1; i <= HALF; i++) {
        sessions_apply_open(&s.sessions, level1_session_id(i, 0));
        assert_true(record_result(&s, level1_session_id(i, 0), 1, 1, i, STATUS_OK, "r"));
    }
    assert_true(state_hash_is_cheap(&s));
    sessions_apply_open(&s.sessions, level1_session_id(HALF + 1, 0));
    assert_false(state_hash_is_cheap(&s));
    sessions_apply_limits(&s.sessions, 1, SESSION_BYTES_DEFAULT);
    assert_true(state_hash_is_cheap(&s));
    static uint8_t big[LIMIT_VALUE_BYTES];
    for (uint64_t i = 1; i <= 8; i++) {
        assert_true(state_hash_is_cheap(&s));
        assert_true(sessions_apply_result(&s.sessions, level1_session_id(HALF + 1, 0), i, 1, HALF + i,
            STATUS_OK, bytes_of(big, sizeof big)));
    }
    assert_false(state_hash_is_cheap(&s));
    state_deinit(&s);
}

TEST(only_replicated_data_changes_the_hash)
{
    struct state s;
    build_snapshot_state(&s);
    uint64_t hash = state_hash(&s);
    put_clean(&s, "more", "v");
    state_forget(&s, find(&s, "clean"));
    put_absent(&s, "nothing");
    assert_int_equal(state_hash(&s), hash);
    uint64_t seen[16];
    size_t n = 0;
    seen[n++] = hash;
    at(&s, 11);
    seen[n++] = state_hash(&s);
    state_apply_write(&s, 0, bytes_from_text("d"), VALUE_HASH, text_value("x"), 77);
    seen[n++] = state_hash(&s);
    state_apply_write(&s, 0, bytes_from_text("d"), VALUE_HASH, text_value("x"), 78);
    seen[n++] = state_hash(&s);
    state_apply_write(&s, 0, bytes_from_text("d"), VALUE_STRING, text_value("x"), 78);
    seen[n++] = state_hash(&s);
    state_apply_flush_abort(&s, 6);
    seen[n++] = state_hash(&s);
    state_apply_flushed(&s, 4, 0, bytes_of(NULL, 0));
    seen[n++] = state_hash(&s);
    s.stamp_ms++;
    seen[n++] = state_hash(&s);
    /* the most recently used one now */
    assert_true(record_result(&s, level1_session_id(6, 0), 1, 1, 11, STATUS_OK, "r"));
    seen[n++] = state_hash(&s);
    assert_true(record_result(&s, level1_session_id(6, 0), 2, 1, 11, STATUS_OK, "s"));
    seen[n++] = state_hash(&s);
    assert_true(record_result(&s, level1_session_id(6, 0), 9, 9, 11, STATUS_OK, "t"));
    seen[n++] = state_hash(&s);
    sessions_apply_open(&s.sessions, level1_session_id(11, 0));
    seen[n++] = state_hash(&s);
    sessions_apply_limits(&s.sessions, 3, 2001);
    seen[n++] = state_hash(&s);
    sessions_apply_limits(&s.sessions, 4, 2001);
    seen[n++] = state_hash(&s);
    assert_true(n <= sizeof seen / sizeof seen[0]);
    for (size_t i = 0; i < n; i++) {
        for (size_t k = 0; k < i; k++) {
            assert_true(seen[i] != seen[k]);
        }
    }
    state_deinit(&s);
}

TEST(the_largest_key_and_value_can_be_restored)
{
    static const uint8_t big[LIMIT_VALUE_BYTES];
    struct state s, other;
    state_init(&s, 1);
    at(&s, 1);
    state_apply_write(&s, 0, bytes_of(big, LIMIT_KEY_BYTES), VALUE_STRING,
        value_create(bytes_of(big, LIMIT_VALUE_BYTES)), UINT64_MAX);
    struct buf raw = snapshot_of(&s);
    state_init(&other, 2);
    assert_int_equal(state_restore(&other, buf_bytes(&raw)), STATUS_OK);
    assert_int_equal(
        state_entry_value(state_find(&other, bytes_of(big, LIMIT_KEY_BYTES)))->len, LIMIT_VALUE_BYTES);
    assert_int_equal(state_hash(&other), state_hash(&s));
    buf_deinit(&raw);
    state_deinit(&s);
    state_deinit(&other);
}

#define ONE                       "\1\0\0\0"
#define TWO                       "\2\0\0\0"
#define SCORE(top)                "\10\0\0\0\0\0\0" top
#define ROW(type, encoded, valid) {type, {(const uint8_t *)(encoded), sizeof(encoded) - 1}, valid}

TEST(a_value_is_restored_only_if_it_has_the_encoding_of_its_type)
{
    const struct {
        uint8_t type;
        struct bytes value;
        bool valid;
    } rows[] = {
        ROW(VALUE_LIST, TWO "\1x\0\1x\0", true),
        ROW(VALUE_LIST, TWO "\1x\0", false),
        ROW(VALUE_LIST, ONE "\1x\1y", false),
        ROW(VALUE_LIST, "\0\0\0\0", false),
        ROW(VALUE_SET, TWO "\1y\0\1x\0", true),
        ROW(VALUE_SET, TWO "\1x\0\1x\0", false),
        ROW(VALUE_SET, ONE "\1x\1y", false),
        ROW(VALUE_ZSET, TWO "\0" SCORE("\xf0\xff") "\1x" SCORE("\xf0\x7f"), true), /* the infinities */
        ROW(VALUE_ZSET, TWO "\1x" SCORE("\0\0") "\1y" SCORE("\0\x80"), true),      /* 0 and -0 are equal */
        ROW(VALUE_ZSET, TWO "\1y" SCORE("\0\0") "\1x" SCORE("\0\0"), false),
        ROW(VALUE_ZSET, TWO "\1x" SCORE("\0\x40") "\1y" SCORE("\0\0"), false),
        ROW(VALUE_ZSET, TWO "\1x" SCORE("\0\0") "\1x" SCORE("\0\x40"), false),
        ROW(VALUE_ZSET, ONE "\1x" SCORE("\xf8\x7f"), false), /* NaN */
        ROW(VALUE_ZSET, ONE "\1x\1y", false),
        ROW(VALUE_LARGE_LIST + 1, ONE "\1x\0", false),
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct state s, other;
        state_init(&s, 1);
        state_init(&other, 2);
        at(&s, 1);
        state_apply_write(&s, 0, bytes_from_text("k"), rows[i].type, value_create(rows[i].value), 0);
        struct buf raw = snapshot_of(&s);
        assert_int_equal(state_restore(&other, buf_bytes(&raw)) == STATUS_OK, rows[i].valid);
        assert_int_equal(state_hash(&other) == state_hash(&s), rows[i].valid);
        buf_deinit(&raw);
        state_deinit(&s);
        state_deinit(&other);
    }
}

TEST(a_draft_has_the_values_of_its_beginning)
{
    const char *keys[] = {"retained", "batched", "small", "queued"};
    const size_t lengths[] = {STATE_INSIDE_BYTES_MAX + 1, 3000, STATE_INSIDE_BYTES_MAX, 2000};
    char texts[4][3001] = {{0}};
    for (size_t i = 0; i < 4; i++) {
        memset(texts[i], keys[i][0], lengths[i]);
    }
    struct state s, other;
    state_init(&s, 1);
    s.retained.has_limits = true;
    s.retained.max_ms = s.retained.max_bytes = 1000000;
    put(&s, 1, keys[0], texts[0]);
    begin(&s, 2);
    assert_true(flushed(&s, 3, 2, 0));
    put(&s, 4, keys[1], texts[1]);
    begin(&s, 5);
    put(&s, 6, keys[2], texts[2]);
    put(&s, 7, keys[3], texts[3]);
    struct buf raw;
    struct snapshot_writer writer;
    buf_init(&raw);
    snapshot_writer_begin(&writer, &s, &raw);
    assert_true(snapshot_writer_step(&writer, UINT64_MAX));

    const struct splice change = {.at = 5, .removed = 1, .inserted = bytes_from_text("!")};
    value_unref(value_splice(state_entry_value(find(&s, "queued")), &change, 1));
    state_deinit(&s);
    snapshot_writer_fill(&writer);
    snapshot_writer_deinit(&writer);

    state_init(&other, 2);
    assert_int_equal(state_restore(&other, buf_bytes(&raw)), STATUS_OK);
    for (size_t i = 0; i < 4; i++) {
        const struct value *value = state_entry_value(find(&other, keys[i]));
        assert_true(bytes_equal(value_bytes(value), bytes_from_text(texts[i])));
    }
    buf_deinit(&raw);
    state_deinit(&other);
}
