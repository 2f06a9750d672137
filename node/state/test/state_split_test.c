/* Random writes, refusals, splits and rewinds of a cluster that is born with one group, against a model of
 * the database. In the end the database must have each plain key's last value, and each increment exactly
 * once.
 *
 * WBCACHE_TEST_SEED is the first seed; a failure names the seed that replays it as the first run. */
#include "node/state/test/state_test_help.h"
#include "node/state/test/state_test_tables.h"
#include "proto/test/seed.h"

enum { RUNS = 100, STEPS = 200, GROUPS_MAX = 6, PLAIN_KEYS = 16, KEYS = 32, REPLICAS = 2 };

struct database {
    unsigned values[KEYS]; /* 0: no row */
    uint32_t fence_rows;
    uint64_t last_batches[GROUPS_MAX];
};

struct cluster {
    uint64_t seed, random;
    uint32_t groups;
    struct state replicas[GROUPS_MAX][REPLICAS];
    char keys[KEYS][8];
    unsigned acknowledged[KEYS];
    struct database history[STEPS + 2 * GROUPS_MAX + 1], *db; /* `db` is the newest */
};

#define for_each_replica(s, c, group)                                                                        \
    for (struct state *s = (c)->replicas[group]; s < (c)->replicas[group] + REPLICAS; s++)

static unsigned roll(struct cluster *c, size_t n)
{
    c->random = bytes_hash(bytes_of(&c->random, sizeof c->random), 0);
    return (unsigned)(c->random % n);
}

static uint32_t group_of(const struct cluster *c, unsigned key)
{
    return slot_map_group((struct slot_map){1, c->groups}, slot_of(bytes_from_text(c->keys[key])));
}

static void cluster_init(struct cluster *c, uint64_t seed)
{
    static const uint8_t cluster_id[CLUSTER_ID_BYTES] = {7};
    *c = (struct cluster){.seed = seed, .random = seed, .groups = 1, .db = c->history};
    c->db->fence_rows = 1;
    for (unsigned key = 0; key < KEYS; key++) {
        snprintf(c->keys[key], sizeof c->keys[key], key < PLAIN_KEYS ? "p%u" : "n:%u", key);
    }
    for_each_replica (s, c, 0) {
        state_init(s, seed);
        at(s, 1);
        state_apply_genesis(s, cluster_id, 1, 0);
        state_apply_claimed(s);
        state_apply_level(s, LEVEL_SPLITS);
        state_apply_retention(s, UINT64_MAX, UINT64_MAX);
        state_apply_maps(
            s, test_tables_create(1, (struct test_table[]){{.prefix = "n:", .fields = "+n2"}, {0}}));
    }
}

/* ---- Writes and batches ---- */

static void increment(struct state *s, struct bytes key)
{
    const struct map *map = maps_find(s->maps, key);
    struct bytes texts[MAP_FIELDS_MAX] = {0};
    struct buf row = {0};
    struct sums sums = {0};
    struct sums_room room;
    assert_true(map_split_key(map, key, texts));
    map_join_value(map, texts, &row);
    sums_add(&sums, map->sum_bits, &(struct sum){.added.whole = 1});
    at(s, s->applied_index + 1);
    state_apply_write(s, 0, key, VALUE_HASH, value_create(buf_bytes(&row)), 0);
    state_apply_changed_columns(s, key, CHANGED_BARE);
    state_apply_sums(s, key, sums_encode(&sums, &room), true);
    buf_deinit(&row);
}

static void write_key(struct cluster *c, unsigned key)
{
    char text[2] = {(char)('0' + roll(c, 10))};
    c->acknowledged[key] = key < PLAIN_KEYS ? (unsigned)(text[0] - '0') : c->acknowledged[key] + 1;
    for_each_replica (s, c, group_of(c, key)) {
        if (key < PLAIN_KEYS) {
            put(s, s->applied_index + 1, c->keys[key], text[0] != '0' ? text : NULL);
        } else {
            increment(s, bytes_from_text(c->keys[key]));
        }
    }
}

static void store_key(struct database *db, unsigned key, const struct state_entry *e)
{
    struct sums sums;
    if (key < PLAIN_KEYS) {
        db->values[key] = e->has_value ? value_bytes(state_entry_value(e)).data[0] - (unsigned)'0' : 0;
        return;
    }
    state_row_sums(state_entry_row(e), &sums);
    if (sums.counters != 0) {
        db->values[key] += (unsigned)sums_find(&sums, sums.counters)->added.whole;
    }
}

/* Flush the queue of @group, or its quarantine with @retries. The database refuses the key @bad (KEYS:
 * none). */
static void flush_group(struct cluster *c, uint32_t group, bool retries, unsigned bad)
{
    const struct state *first = c->replicas[group];
    uint64_t batch = first->applied_index + 1;
    struct bytes keys[KEYS];
    for (unsigned key = 0; key < KEYS; key++) {
        keys[key] = bytes_from_text(c->keys[key]);
    }
    for_each_replica (s, c, group) {
        at(s, batch);
        if (retries) {
            state_apply_flush_retry(s, keys, KEYS);
        } else {
            state_apply_flush_begin(s, UINT32_MAX, UINT64_MAX);
        }
        refuse(s, batch + 1, batch, bad < KEYS ? c->keys[bad] : "");
    }
    if (first->flush.batch_count == 0) {
        return;
    }
    c->db[1] = c->db[0];
    c->db++;
    c->db->last_batches[group] = batch;
    for (unsigned key = 0; key < KEYS; key++) {
        const struct state_entry *e = find(first, c->keys[key]);
        if (e != NULL && state_entry_batch(e) != NULL) {
            store_key(c->db, key, e);
        }
    }
    for_each_replica (s, c, group) {
        assert_true(flushed(s, batch + 2, batch, s->flush.last_batch));
    }
}

/* ---- Splits and rewinds ---- */

/* Do what the acquisition of a fence does, for all groups. */
static void acquire_fences(struct cluster *c)
{
    for (; c->db->fence_rows < c->groups; c->db->fence_rows++) {
        c->db->last_batches[c->db->fence_rows] = c->db->last_batches[slot_origin(1, c->db->fence_rows)];
    }
    for (uint32_t group = 0; group < c->groups; group++) {
        for_each_replica (s, c, group) {
            rewind_to(s, s->applied_index + 1, c->db->last_batches[group]);
        }
    }
}

static void try_split(struct cluster *c)
{
    uint32_t offshoot = c->groups, origin = slot_origin(1, offshoot);
    const struct state *first = c->replicas[origin];
    assert_int_equal(state_may_split(first, origin, offshoot), first->flush.queued == 0);
    if (first->flush.queued > 0 || offshoot == GROUPS_MAX) {
        return;
    }
    for (unsigned i = 0; i < REPLICAS; i++) {
        struct state *s = &c->replicas[origin][i];
        struct buf seed = {0};
        at(s, s->applied_index + 1);
        state_snapshot_offshoot(s, offshoot, &seed);
        state_apply_split(s, origin, offshoot);
        state_init(&c->replicas[offshoot][i], i);
        assert_int_equal(state_restore(&c->replicas[offshoot][i], buf_bytes(&seed)), STATUS_OK);
        buf_deinit(&seed);
    }
    c->groups++;
    acquire_fences(c);
}

static void restart_second_replica(struct cluster *c, uint32_t group)
{
    struct buf snapshot = {0};
    assert_int_equal(state_hash(&c->replicas[group][0]), state_hash(&c->replicas[group][1]));
    state_check_invariants(&c->replicas[group][0]);
    state_snapshot(&c->replicas[group][0], &snapshot);
    assert_int_equal(state_restore(&c->replicas[group][1], buf_bytes(&snapshot)), STATUS_OK);
    buf_deinit(&snapshot);
}

/* Returns how often the database went back to before a split. */
static unsigned take_steps(struct cluster *c)
{
    unsigned undone_splits = 0;
    for (unsigned step = 0; step < STEPS; step++) {
        unsigned kind = roll(c, 32), key = roll(c, KEYS);
        if (kind < 16) {
            write_key(c, key);
        } else if (kind < 26) {
            flush_group(c, group_of(c, key), kind == 25, key);
        } else if (kind < 29) {
            try_split(c);
        } else if (kind < 31) {
            restart_second_replica(c, group_of(c, key));
        } else {
            c->db -= roll(c, (size_t)(c->db - c->history) + 1);
            undone_splits += c->db->fence_rows < c->groups ? 1 : 0;
            acquire_fences(c);
        }
    }
    return undone_splits;
}

TEST(both_sides_of_splits_write_again_what_the_database_has_lost)
{
    static struct cluster c;
    unsigned undone_splits = 0;
    for (uint64_t seed = test_seed(); seed < test_seed() + RUNS; seed++) {
        cluster_init(&c, seed);
        undone_splits += take_steps(&c);
        uint64_t lost = 0;
        for (uint32_t group = 0; group < c.groups; group++) {
            flush_group(&c, group, false, KEYS);
            flush_group(&c, group, true, KEYS);
            restart_second_replica(&c, group);
            for_each_replica (s, &c, group) {
                lost += s->lost.rows;
                state_deinit(s);
            }
        }
        if (lost > 0 || memcmp(c.db->values, c.acknowledged, sizeof c.acknowledged) != 0) {
            fail_msg("seed %" PRIu64 ": the database differs, or %" PRIu64 " rows are lost", seed, lost);
        }
    }
    assert_true(undone_splits > RUNS / 2);
}

TEST(the_offshoots_of_a_group_follow_the_order_of_all_splits)
{
    for (uint32_t born = 1; born <= 7; born++) {
        uint32_t known[LIMIT_GROUPS] = {0};
        for (uint32_t offshoot = born; offshoot < LIMIT_GROUPS; offshoot++) {
            uint32_t origin = slot_origin(born, offshoot);
            struct state s = {.born = true, .group_count = born, .slots.groups = known[origin]};
            assert_int_equal(state_next_offshoot(&s, origin), offshoot);
            known[origin] = known[offshoot] = offshoot + 1;
        }
    }
}

TEST(the_list_of_nodes_the_hold_and_the_loss_stay_in_the_origin)
{
    static struct cluster c;
    struct cluster_nodes list = {.version = 1};
    struct buf encoded = {0};
    cluster_nodes_insert(&list, 1, "a:1", "a:2", NULL);
    cluster_nodes_encode(&list, &encoded);
    cluster_init(&c, 1);
    for_each_replica (s, &c, 0) {
        assert_true(state_apply_nodes(s, buf_bytes(&encoded)));
        state_apply_level_hold(s, true);
        s->lost.rows = 3;
    }
    try_split(&c);
    for (uint32_t group = 0; group < 2; group++) {
        for_each_replica (s, &c, group) {
            assert_true((s->members != NULL) == (group == 0) && s->level_held == (group == 0));
            assert_int_equal(s->lost.rows, group == 0 ? 3 : 0);
            state_deinit(s);
        }
    }
    buf_deinit(&encoded);
}
