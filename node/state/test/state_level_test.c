/* What depends on the feature level: snapshots, session ids, digests. */
#include <string.h>

#include "node/state/state.h"
#include "node/state/test/state_check.h"
#include "proto/test/test.h"

static void init_cluster(struct state *s, uint8_t id_byte, uint32_t level)
{
    uint8_t id[CLUSTER_ID_BYTES];
    memset(id, id_byte, sizeof id);
    state_init(s, id_byte);
    state_apply_begin(s, 1, 1000);
    state_apply_genesis(s, id, 1, 0);
    state_apply_level(s, level);
}

static uint64_t open_session_at(struct state *s, uint64_t index)
{
    state_apply_begin(s, index, 1000);
    uint64_t id = state_session_id(s, 3);
    sessions_apply_open(&s->sessions, id);
    assert_true(sessions_apply_result(&s->sessions, id, 1, 1, index, STATUS_OK, bytes_from_text("r")));
    return id;
}

/* Replace @s by its own snapshot, whose format is returned. */
static int reload(struct state *s)
{
    struct buf b;
    buf_init(&b);
    state_snapshot(s, &b);
    assert_int_equal(state_snapshot_level(buf_bytes(&b)), s->level);
    assert_int_equal(state_restore(s, buf_bytes(&b)), s->level <= level_max() ? STATUS_OK : STATUS_HALTED);
    int format = b.data[7];
    buf_deinit(&b);
    return format;
}

TEST(sessions_and_a_hold_survive_snapshots_of_both_formats)
{
    struct state s;
    init_cluster(&s, 0xff, 1);
    uint64_t old_id = open_session_at(&s, 5);
    assert_int_equal(old_id, 5 << 16 | 3);
    state_apply_level_hold(&s, true);
    assert_int_equal(reload(&s), 3);
    state_apply_level(&s, 2);
    assert_int_equal(s.level, 1);

    state_apply_level_hold(&s, false);
    state_apply_level(&s, 2);
    state_apply_level(&s, 1);
    uint64_t new_id = open_session_at(&s, 6);
    assert_int_equal(reload(&s), 4);
    assert_true(sessions_known(&s.sessions, old_id) && sessions_known(&s.sessions, new_id));

    state_apply_level(&s, level_max() + 1);
    reload(&s);
    state_deinit(&s);
}

TEST(clusters_with_equal_logs_and_version_bases_share_no_session_id)
{
    struct state a, b;
    init_cluster(&a, 1, 2);
    init_cluster(&b, 2, 2);
    assert_int_not_equal(open_session_at(&a, 5), open_session_at(&b, 5));
    state_deinit(&a);
    state_deinit(&b);
}

/* The digest after a log entry @entry that writes @n values of 1 MiB, filled with @fill. */
static uint64_t digest_after(const char *entry, uint32_t n, int fill)
{
    static uint8_t value[LIMIT_VALUE_BYTES];
    memset(value, fill, sizeof value);
    struct state s;
    init_cluster(&s, 1, 2);
    state_apply_begin(&s, 2, 1000);
    state_apply_hash(&s, bytes_from_text(entry));
    for (uint32_t i = 0; i < n; i++) {
        state_apply_write(&s, i, bytes_of(&i, sizeof i), 0, value_create(bytes_of(value, sizeof value)), 0);
    }
    uint64_t digest = state_digest(&s);
    reload(&s);
    assert_int_equal(state_digest(&s), digest);
    state_deinit(&s);
    return digest;
}

TEST(digests_tell_other_values_logs_and_sizes)
{
    assert_int_equal(digest_after("a", 1, 'x'), digest_after("a", 1, 'x'));
    assert_int_not_equal(digest_after("a", 1, 'x'), digest_after("a", 1, 'y'));
    assert_int_not_equal(digest_after("a", 0, 'x'), digest_after("b", 0, 'x'));
    uint64_t large = digest_after("a", 33, 'x');
    assert_int_not_equal(large, digest_after("b", 33, 'x'));
    assert_int_not_equal(large, digest_after("a", 34, 'x'));
}

TEST(the_list_of_nodes_needs_its_level_and_survives_a_snapshot)
{
    struct cluster_nodes m = {.version = 1};
    struct buf encoded;
    struct state s;
    cluster_nodes_insert(&m, 7, "a:1", "a:2", "a:3");
    buf_init(&encoded);
    cluster_nodes_encode(&m, &encoded);
    init_cluster(&s, 1, LEVEL_TABLES);
    assert_false(state_apply_nodes(&s, buf_bytes(&encoded)));
    state_apply_level(&s, LEVEL_NODES);
    assert_true(state_apply_nodes(&s, buf_bytes(&encoded)));
    assert_int_equal(reload(&s), 6);
    assert_string_equal(cluster_nodes_find(s.members, 7)->redis, "a:3");
    buf_deinit(&encoded);
    state_deinit(&s);
}
