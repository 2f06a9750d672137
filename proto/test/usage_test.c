#include <stdlib.h>

#include "proto/maps/table_counts.h"
#include "proto/test/test.h"
#include "proto/usage.h"

#define TEXT(literal) ((char *)(uintptr_t)(literal))

static uint64_t *writes_of(struct table_counts *all, uint64_t id, uint32_t index)
{
    return &table_counts_of(all, &(struct map){.def = &(Wbmap__Map){.id = id}, .index = index})->total.writes;
}

TEST(counts_follow_their_mappings_while_groups_number_them_differently)
{
    struct table_counts *all = calloc(1, sizeof *all);
    for (uint64_t first = 1; first < 300; first++) { /* in each round one mapping ends, and one is new */
        for (uint32_t i = 0; i < MAPS_MAX; i++) {
            *writes_of(all, first + i, i) = first + i;
        }
        assert_int_equal(*writes_of(all, first + MAPS_MAX, 0), 0);
        for (uint32_t i = 1; i < MAPS_MAX; i++) {
            assert_int_equal(*writes_of(all, first + i, MAPS_MAX - i), first + i);
            assert_int_equal(*writes_of(all, first + i, i), first + i);
        }
    }
    free(all);
}

TEST(nodes_add_up_and_trouble_comes_first)
{
    Wbrpc__TableWork idle = {0}, busy = {.writes = 100};
    Wbrpc__TableStatus rows[] = {
        {.pattern = TEXT("idle"), .total = &busy, .recent = &idle},
        {.total = &busy, .recent = &busy, .dirty_keys = 2, .oldest_dirty_ms = 7, .dropped = 3},
        {.pattern = TEXT("refusing"), .total = &idle, .recent = &idle, .quarantined = 1},
    };
    Wbrpc__HotName hot[] = {{.name = TEXT("a"), .per_second = 1}, {.name = TEXT("b"), .per_second = 2}};
    Wbrpc__StatusReply status = {.n_tables = 3,
        .tables = (Wbrpc__TableStatus *[]){&rows[0], &rows[1], &rows[2]},
        .recent_ms = 5000,
        .n_hot_keys = 2,
        .hot_keys = (Wbrpc__HotName *[]){&hot[0], &hot[1]}};
    struct usage u = {0};
    usage_add(&u, &status);
    status.recent_ms = 10000;
    usage_add(&u, &status);
    usage_rank(&u);
    assert_int_equal(u.n_tables, 3);
    assert_string_equal(u.tables[0].pattern, "refusing");
    const struct usage_table *t = &u.tables[1];
    assert_true(t->pattern == NULL && t->dirty_keys == 4 && t->oldest_dirty_ms == 7 && t->dropped == 3);
    assert_float_equal(t->total.writes, 200, 0);
    assert_float_equal(t->per_second.writes, 30, 0.001);
    assert_string_equal(u.keys.all[0].name, "b");
    assert_float_equal(u.keys.all[0].per_second, 4, 0);
}
