/* Snapshots that are taken and restored in slices, with random log entries of every kind in between. A
 * failure prints its seed, and WBCACHE_TEST_SEED names the first seed. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/group/group.h"
#include "node/state/snapshots/snapshot_format.h"
#include "node/state/snapshots/snapshot_writer.h"
#include "node/state/test/state_check.h"
#include "node/state/test/state_fuzz_commands.h"
#include "proto/test/test.h"

enum { SEEDS = 150, ROUNDS = 40, CHOICES = 12, WORK_OF_ONE_ELEMENT = 1 };

struct run {
    uint64_t seed, random;
    struct group *group;
    struct buf entry;
};

static uint64_t random_below(struct run *r, uint64_t n)
{
    r->random = bytes_hash(bytes_of(&r->seed, sizeof r->seed), r->random);
    return r->random % n;
}

static struct group *create_group(void)
{
    static const struct flusher_ops no_flusher;
    static const struct loader_ops no_loader;
    const struct group_config config = {.group_count = 3, .node_id = 1, .flush = {.in_flight = 1}};
    return group_create(&config, &(struct group_env){.flusher = &no_flusher, .loader = &no_loader});
}

/* Apply a command, if a leader could propose it and it need not wait for a snapshot. */
static bool try_command(struct run *r, size_t command, struct bytes choices)
{
    const struct state *s = group_state(r->group);
    struct arena arena;
    arena_init(&arena);
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.stamp_ms = s->stamp_ms + (random_below(r, 20) == 0 ? random_below(r, 20000) : 1);
    fuzz_command_make(command, s, choices, &arena, &entry);
    buf_clear(&r->entry);
    log_entry_encode(&entry, &r->entry);
    bool applies = a_leader_proposes(&entry, s) && group_may_apply(r->group, buf_bytes(&r->entry));
    arena_deinit(&arena);
    if (applies) {
        group_on_apply(r->group, s->applied_index + 1, buf_bytes(&r->entry), 1);
    }
    return applies;
}

/* Try @n commands, most of them writes and flushes. Returns how many were applied. */
static uint64_t try_random_commands(struct run *r, uint64_t n)
{
    static const Wblog__Entry__CommandCase usual[] = {WBLOG__ENTRY__COMMAND_WRITES,
        WBLOG__ENTRY__COMMAND_WRITES, WBLOG__ENTRY__COMMAND_WRITES, WBLOG__ENTRY__COMMAND_FLUSH_BEGIN,
        WBLOG__ENTRY__COMMAND_FLUSHED};
    uint64_t applied = 0;
    for (uint64_t i = 0; i < n; i++) {
        uint8_t choices[CHOICES];
        for (unsigned k = 0; k < CHOICES; k++) {
            choices[k] = random_below(r, 3) == 0 ? 0 : (uint8_t)random_below(r, 256);
        }
        size_t command = random_below(r, fuzz_command_count());
        if (random_below(r, 2) == 0) {
            command = fuzz_command_find(usual[random_below(r, sizeof usual / sizeof usual[0])]);
        }
        if (try_command(r, command, bytes_of(choices, CHOICES))) {
            applied++;
        }
    }
    return applied;
}

static void run_init(struct run *r, uint64_t seed)
{
    static const Wblog__Entry__CommandCase first[] = {WBLOG__ENTRY__COMMAND_GENESIS,
        WBLOG__ENTRY__COMMAND_LEVEL, WBLOG__ENTRY__COMMAND_LIMITS, WBLOG__ENTRY__COMMAND_MAPS};
    *r = (struct run){.seed = seed, .group = create_group()};
    for (size_t i = 0; i < sizeof first / sizeof first[0]; i++) {
        assert_true(try_command(r, fuzz_command_find(first[i]), bytes_of(NULL, 0)));
    }
}

static void run_deinit(struct run *r)
{
    group_destroy(r->group);
    buf_deinit(&r->entry);
}

static uint64_t first_seed(void)
{
    const char *text = getenv("WBCACHE_TEST_SEED");
    return text != NULL ? strtoull(text, NULL, 10) : 1;
}

/* Returns the number of entries that were applied between the slices. */
static uint64_t take_and_compare(struct run *r)
{
    struct buf expected = {0}, taken = {0};
    struct snapshot_writer writer;
    uint64_t applied = 0;
    state_snapshot(group_state(r->group), &expected);
    group_begin_snapshot(r->group, &writer, &taken);
    while (!snapshot_writer_step(&writer, WORK_OF_ONE_ELEMENT)) {
        applied += try_random_commands(r, snapshot_writer_holds_all(&writer) ? 1 : random_below(r, 8));
    }
    try_random_commands(r, 4);
    snapshot_writer_fill(&writer);
    snapshot_writer_deinit(&writer);
    if (!bytes_equal(buf_bytes(&taken), buf_bytes(&expected))) {
        fail_msg("seed %" PRIu64 ": the snapshot of index %" PRIu64 " differs", r->seed, writer.index);
    }
    buf_deinit(&expected);
    buf_deinit(&taken);
    return applied;
}

TEST(a_snapshot_has_the_state_of_its_beginning_whatever_applies_meanwhile)
{
    uint64_t applied = 0;
    for (uint64_t seed = first_seed(); seed < first_seed() + SEEDS; seed++) {
        struct run r;
        run_init(&r, seed);
        for (unsigned round = 0; round < ROUNDS; round++) {
            try_random_commands(&r, 10);
            applied += take_and_compare(&r);
        }
        state_check_invariants(group_state(r.group));
        run_deinit(&r);
    }
    assert_true(applied > SEEDS * ROUNDS);
}

TEST(a_snapshot_that_is_given_up_holds_no_entry_back)
{
    struct run r;
    run_init(&r, 1);
    try_random_commands(&r, 100);
    struct buf taken = {0};
    struct snapshot_writer writer;
    group_begin_snapshot(r.group, &writer, &taken);
    assert_int_equal(try_random_commands(&r, 10), 0);
    snapshot_writer_deinit(&writer);
    assert_true(try_random_commands(&r, 10) > 0);
    buf_deinit(&taken);
    run_deinit(&r);
}

/* Prepare the restore of @snapshot in the smallest steps, which must leave the state of @group alone. */
static enum status restore_in_steps(struct group *group, struct bytes snapshot)
{
    uint64_t before = state_hash(group_state(group));
    while (!group_prepare_restore(group, snapshot, WORK_OF_ONE_ELEMENT)) {
    }
    assert_int_equal(state_hash(group_state(group)), before);
    return group_on_restore(group, snapshot);
}

TEST(a_restore_in_steps_changes_the_state_only_at_its_end_and_only_if_all_is_well)
{
    for (uint64_t seed = first_seed(); seed < first_seed() + SEEDS / 10; seed++) {
        struct run r;
        run_init(&r, seed);
        struct group *follower = create_group();
        struct buf raw = {0};
        for (unsigned round = 0; round < ROUNDS; round++) {
            try_random_commands(&r, 20);
            buf_clear(&raw);
            state_snapshot(group_state(r.group), &raw);
            assert_int_equal(restore_in_steps(follower, buf_bytes(&raw)), STATUS_OK);
            raw.data[HEADER_BYTES + random_below(&r, raw.len - HEADER_BYTES)] ^= 1;
            assert_int_equal(restore_in_steps(follower, buf_bytes(&raw)), STATUS_CORRUPT);
            assert_int_equal(state_hash(group_state(follower)), state_hash(group_state(r.group)));
        }
        group_prepare_restore(follower, buf_bytes(&raw), WORK_OF_ONE_ELEMENT);
        group_destroy(follower); /* in the middle of a restore */
        buf_deinit(&raw);
        run_deinit(&r);
    }
}
