#include "node/state/test/state_snapshot_test_help.h"

const uint8_t snapshot_cluster_id[CLUSTER_ID_BYTES] = {1, 2, 3};

bool record_result(struct state *s, uint64_t session, uint64_t sequence, uint64_t first_awaited,
    uint64_t index, enum status status, const char *results)
{
    return sessions_apply_result(
        &s->sessions, session, sequence, first_awaited, index, status, bytes_from_text(results));
}

/* Three sessions, by last use: 6.0, 2.0 with floor 3, 2.1. Their results, by age: 2.1's 1st, 2.0's 4th (with
 * a status and no bytes), 2.1's 7th. The limits are set. */
static void build_sessions(struct state *s)
{
    sessions_apply_limits(&s->sessions, 3, 2000);
    sessions_apply_open(&s->sessions, level1_session_id(2, 0));
    sessions_apply_open(&s->sessions, level1_session_id(2, 1));
    sessions_apply_open(&s->sessions, level1_session_id(6, 0));
    assert_true(record_result(s, level1_session_id(2, 1), 1, 1, 3, STATUS_OK, "first"));
    assert_true(record_result(s, level1_session_id(2, 0), 4, 3, 7, STATUS_CONDITION_FAILED, ""));
    assert_true(record_result(s, level1_session_id(2, 1), 7, 1, 7, STATUS_OK, "seventh"));
}

void build_snapshot_state(struct state *s)
{
    state_init(s, 5);
    build_sessions(s);
    at(s, 1);
    state_apply_genesis(s, snapshot_cluster_id, 3, UINT64_C(1) << 60);
    put(s, 2, "a", "one");
    put(s, 3, "b", "two");
    begin(s, 4);
    put(s, 5, "c", NULL);
    begin(s, 6);
    put(s, 7, "a", "newer");
    at(s, 8);
    state_apply_write(s, 0, bytes_from_text("d"), VALUE_HASH, text_value(""), 77);
    at(s, 9);
    state_apply_write(s, 3, bytes_from_text("e"), 1, NULL, 0);
    at(s, 10);
    state_apply_claimed(s);
    put_clean(s, "clean", "v");
    put_absent(s, "none");
    assert_flush(s, "[4: a@2 b@3] [6: c@5] a@7 d@8 e@9");
}

struct buf snapshot_of(const struct state *s)
{
    struct buf out;
    buf_init(&out);
    state_snapshot(s, &out);
    assert_false(out.failed);
    return out;
}

void assert_same_snapshot(const struct state *s, struct bytes want)
{
    struct buf got = snapshot_of(s);
    assert_true(bytes_equal(buf_bytes(&got), want));
    buf_deinit(&got);
}
