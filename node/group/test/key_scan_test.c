/* The scan and the lease of the key filter, on two groups and a table of numbered keys. */
#include "node/group/database/key_scan.h"

#include "node/group/database/database_reads.h"
#include "node/group/group_host.h"
#include "node/group/key_lookup.h"
#include "proto/test/test.h"

enum { GROUPS = 2, PAGE_ROWS = 1000, BYTES_MIN = 1000, BYTES_MAX = 100000, OTHER_KEYS = 100000 };

struct world {
    struct group_host host;
    struct group_context groups[GROUPS];
    /* the database */
    uint32_t rows; /* it has the keys 0 to rows - 1 */
    uint64_t last_batches[GROUPS];
    uint64_t maps_generation;
    bool down, mapping; /* mapping: wb.map is under way */
    /* the page that waits for its answer */
    bool asked;
    uint32_t first, rows_max;
    unsigned questions;
};

struct key {
    uint8_t data[4];
};

static struct bytes key_of(struct key *room, uint32_t number)
{
    store_be32(room->data, number);
    return bytes_of(room->data, sizeof room->data);
}

static void list_keys(
    void *data, uint64_t token, const struct flush_identity *id, struct bytes first, uint32_t rows_max)
{
    struct world *w = data;
    assert_false(w->asked);
    w->asked = true;
    w->questions++;
    w->first = first.len == 0 ? 0 : load_be32(first.data) + (first.len > sizeof(struct key));
    w->rows_max = rows_max;
}

static void read_changes(void *data, uint64_t token, const struct changes_question *question)
{
    assert_true(question->lease);
    ((struct world *)data)->questions++;
}

static void answer_lease(struct world *w)
{
    struct changes_answer a = {.maps_generation = w->maps_generation, .maps_unlocked = !w->mapping};
    change_watch_on_answer(&w->host.watch, w->down ? NULL : &a);
}

static void answer(struct world *w)
{
    struct key keys[PAGE_ROWS];
    struct load_row rows[PAGE_ROWS];
    struct load_result result = {.rows = rows,
        .fence_found = true,
        .last_batches = w->last_batches,
        .n_last_batches = GROUPS,
        .maps_generation = w->maps_generation};
    for (; result.n < w->rows_max && w->first + result.n < w->rows; result.n++) {
        rows[result.n].key = key_of(&keys[result.n], w->first + result.n);
    }
    assert_true(w->asked);
    w->asked = false;
    key_scan_on_answer(&w->host.key_scan, w->down ? NULL : &result);
}

static void take_turn(struct world *w, unsigned after_ms)
{
    w->groups[0].now_ms = w->groups[1].now_ms = w->host.siblings.now_ms += after_ms;
    key_scan_turn(&w->host.key_scan);
    change_watch_turn(&w->host.watch);
}

/* Let @ms pass, with new keys, and a database that answers at once. */
static void pass(struct world *w, unsigned ms)
{
    for (unsigned i = 0; i < ms; i++) {
        w->host.siblings.filter.wanted = true;
        take_turn(w, 1);
        if (w->asked) {
            answer(w);
        }
        if (w->host.watch.asking) {
            answer_lease(w);
        }
    }
}

static bool lacks(struct world *w, unsigned group, uint32_t number)
{
    struct key room;
    struct key_lookup k;
    key_lookup(&w->groups[group], key_of(&room, number), VIEW_NEWEST, 0, &k);
    return k.state == KEY_ABSENT;
}

/* Check that no row is denied. Returns how many of OTHER_KEYS the filter claims. */
static unsigned count_mistakes(struct world *w)
{
    unsigned mistakes = 0;
    for (uint32_t i = 0; i < w->rows; i++) {
        assert_false(lacks(w, 0, i));
    }
    for (uint32_t i = 0; i < OTHER_KEYS; i++) {
        mistakes += !lacks(w, 0, UINT32_MAX - i);
    }
    return mistakes;
}

/* Let the cache create rows up to @rows, and evict them. */
static void evict_new_rows(struct world *w, uint32_t rows)
{
    struct state *s = &w->groups[0].state;
    for (struct key room; w->rows < rows; w->rows++) {
        state_put_clean(s, key_of(&room, w->rows), VALUE_STRING, value_create(bytes_from_text("v")), 1, 0);
        assert_int_equal(state_evict(s, UINT32_MAX), 1);
    }
}

static int setup(void **state)
{
    static const struct loader_ops loader = {.list_keys = list_keys, .read_changes = read_changes};
    struct world *w = *state = test_calloc(1, sizeof *w);
    group_host_init(&w->host, NULL, NULL);
    for (uint32_t i = 0; i < GROUPS; i++) {
        struct group_context *g = w->host.siblings.all[w->host.siblings.n++] = &w->groups[i];
        group_context_init(g,
            &(struct group_config){.group = i,
                .group_count = GROUPS,
                .flush = {.in_flight = 1,
                    .batch_rows = 1,
                    .batch_bytes = 1,
                    .retry_min_ms = 1,
                    .retry_max_ms = 1,
                    .note_ms = 1},
                .sole_writer = true,
                .key_filter_bytes_min = BYTES_MIN,
                .key_filter_bytes_max = BYTES_MAX},
            &(struct group_env){.loader = &loader, .loader_data = w});
        g->siblings = &w->host.siblings;
        g->state.born = g->state.claimed = true;
        g->state.applied_index = 20;
        g->state.flush.last_batch = w->last_batches[i] = 10;
    }
    w->rows = 10;
    return 0;
}

static int teardown(void **state)
{
    struct world *w = *state;
    group_host_deinit(&w->host);
    for (uint32_t i = 0; i < GROUPS; i++) {
        group_context_deinit(&w->groups[i]);
    }
    test_free(w);
    return 0;
}

TEST_WITH(the_filter_follows_the_size_of_the_table_with_at_most_two_bytes_a_key, setup, teardown)
{
    struct world *w = *state;
    w->rows = 20000;
    pass(w, 1000);
    assert_int_equal(w->host.key_scan.scans, 2); /* the first one has only found the size */
    assert_in_range(key_filter_bytes(&w->host.siblings.filter), 1, 2 * w->rows);
    assert_in_range(count_mistakes(w), 1, OTHER_KEYS / 1000);

    evict_new_rows(w, 27000);
    pass(w, 1000);
    assert_int_equal(w->host.key_scan.scans, 2);
    assert_in_range(count_mistakes(w), 1, OTHER_KEYS / 150);

    evict_new_rows(w, 28000);
    pass(w, 5);
    evict_new_rows(w, 28100); /* during the scan */
    pass(w, 1000);
    assert_int_equal(w->host.key_scan.scans, 3);
    assert_in_range(count_mistakes(w), 1, OTHER_KEYS / 1000);

    evict_new_rows(w, 40000);
    w->rows = 5000;
    pass(w, 1000);
    assert_in_range(key_filter_bytes(&w->host.siblings.filter), 1, 2 * w->rows);
}

TEST_WITH(a_table_beyond_the_largest_filter_is_not_scanned_again_and_again, setup, teardown)
{
    struct world *w = *state;
    w->rows = 2 * BYTES_MAX;
    pass(w, 10000);
    assert_int_equal(w->host.key_scan.scans, 2);
    assert_int_equal(key_filter_bytes(&w->host.siblings.filter), BYTES_MAX);
    assert_in_range(count_mistakes(w), 1, OTHER_KEYS / 2);
}

TEST_WITH(a_page_counts_only_if_each_group_knows_its_batch, setup, teardown)
{
    struct world *w = *state;
    static const uint64_t older = 9, abandoned = 15, not_applied = 25;
    const uint64_t batches[] = {older, abandoned, not_applied};
    for (int i = 0; i < 3; i++) {
        w->last_batches[1] = batches[i];
        pass(w, 1000);
        assert_false(lacks(w, 0, 99));
    }
    w->groups[1].state.applied_index = w->groups[1].state.flush.last_batch = not_applied;
    pass(w, 5);
    assert_true(lacks(w, 0, 99));
}

TEST_WITH(a_group_that_is_uncovered_during_a_scan_waits_for_the_next, setup, teardown)
{
    struct world *w = *state;
    take_turn(w, 1);
    group_filter_uncover(&w->groups[1]);
    answer(w);
    take_turn(w, 1);
    assert_true(w->host.siblings.filter.covers[0]);
    assert_false(w->host.siblings.filter.covers[1]);
    pass(w, 2);
    assert_true(lacks(w, 1, 999));
}

TEST_WITH(the_lease_lasts_while_keys_come_and_ends_before_a_new_mapping, setup, teardown)
{
    struct world *w = *state;
    pass(w, 10);
    for (int i = 0; i < 1000; i++) {
        pass(w, 1);
        assert_true(lacks(w, 0, 99));
    }
    assert_in_range(w->questions, 10, 20);
    w->mapping = true;
    pass(w, KEY_LEASE_MS);
    assert_false(lacks(w, 0, 99));

    w->mapping = false; /* it has committed between a statement's snapshot and its try of the lock */
    take_turn(w, KEY_LEASE_MS);
    answer_lease(w);
    assert_false(lacks(w, 0, 99));
    w->maps_generation = 7;
    pass(w, 1000);
    assert_false(lacks(w, 0, 99));
}

TEST_WITH(an_unused_filter_asks_nothing, setup, teardown)
{
    struct world *w = *state;
    pass(w, 1000);
    take_turn(w, 60000);
    assert_false(w->asked || w->host.watch.asking);
    assert_false(lacks(w, 0, 99));
    take_turn(w, 1);
    answer_lease(w);
    pass(w, 1);
    assert_true(lacks(w, 0, 99));
}

TEST_WITH(a_database_that_is_down_or_silent_needs_no_lease, setup, teardown)
{
    struct world *w = *state;
    pass(w, 1000);
    w->down = true;
    pass(w, 1000);
    assert_true(lacks(w, 0, 99));
    w->down = false;
    w->mapping = true;
    pass(w, 1000);
    assert_false(lacks(w, 0, 99));
    take_turn(w, 100);
    take_turn(w, 900);
    assert_false(lacks(w, 0, 99));
    take_turn(w, 100);
    assert_true(lacks(w, 0, 99));
}

TEST_WITH(with_other_writers_the_lease_needs_all_their_changes, setup, teardown)
{
    struct world *w = *state;
    pass(w, 1000);
    const struct changes_answer a = {.maps_unlocked = true};
    for (int informed = 0; informed < 2; informed++) {
        take_turn(w, KEY_LEASE_MS);
        for (int i = 0; i < 2; i++) {
            key_lease_on_answer(
                &w->host.watch.lease, &w->host.siblings, w->host.siblings.now_ms, &a, informed);
        }
        assert_int_equal(lacks(w, 0, 10), informed);
    }
}

TEST_WITH(with_other_writers_a_database_that_hangs_proves_no_key_new, setup, teardown)
{
    struct world *w = *state;
    for (int sole_writer = 0; sole_writer < 2; sole_writer++) {
        w->groups[0].config.sole_writer = sole_writer;
        w->host.siblings.filter.watched = true;
        pass(w, 1000);
        assert_true(lacks(w, 0, 10));
        take_turn(w, 100);
        take_turn(w, 2000);
        assert_true(w->host.siblings.filter.database_away);
        assert_false(lacks(w, 0, 10));
    }
}

TEST_WITH(a_key_that_is_being_loaded_is_left_to_its_load, setup, teardown)
{
    struct world *w = *state;
    struct key room;
    loads_start(&w->groups[0].loads, key_of(&room, 99));
    pass(w, 1000);
    assert_false(lacks(w, 0, 99));
    loads_cancel_all(&w->groups[0].loads);
    assert_true(lacks(w, 0, 99));
}

TEST_WITH(the_filter_has_only_the_keys_of_groups_that_the_node_holds, setup, teardown)
{
    struct world *w = *state;
    w->groups[0].held = w->groups[0].state.claimed = false;
    w->last_batches[0] = 99; /* no replica here will ever apply it */
    w->rows = 2500;
    pass(w, 1000);
    uint64_t own = 0;
    for (struct key room; w->rows > 0; w->rows--) {
        if (slot_group(slot_of(key_of(&room, w->rows - 1)), GROUPS) == 1) {
            assert_false(lacks(w, 1, w->rows - 1));
            own++;
        }
    }
    assert_int_equal(w->host.key_scan.rows_of_last, own);
    assert_true(w->host.siblings.filter.covers[1] && !w->host.siblings.filter.covers[0]);
    w->groups[1].held = w->groups[1].state.claimed = false;
    w->questions = 0;
    pass(w, 1000);
    assert_int_equal(w->questions, 0);
}
