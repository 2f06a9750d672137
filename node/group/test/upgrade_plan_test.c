/* When the feature level rises. */
#include <string.h>

#include "node/group/admin/upgrade.h"
#include "proto/level.h"
#include "proto/test/test.h"

TEST(the_level_rises_only_when_nothing_is_in_the_way)
{
    /* Nodes 1 and 2 can run level 2, and have answered for long. */
    static const struct {
        uint32_t level;
        bool held;
        int schema_version;
        struct upgrade_node third;
        const char *state;
        int schema_wanted;
        const char *words;
    } cases[] = {
        {2, false, 5, {3, 2, false, 0}, "current", 5, "no node"},
        {2, false, 4, {3, 2, true, 60000}, "current", 5, "no node"},
        {2, false, 5, {3, 3, true, 60000}, "blocked", 5, "level 3: node 1 runs an older release, node 2"},
        {1, false, 4, {3, 1, true, 60000}, "blocked", 4, "level 2: node 3 runs an older release"},
        {1, false, 4, {3, 2, false, 60000}, "blocked", 4, "node 3 does not answer"},
        {1, true, 4, {3, 2, true, 60000}, "held", 4, "level 1 stays"},
        {1, false, 4, {3, 2, true, 59999}, "waiting", 4, "rises to 2 in 1 s"},
        {1, false, 4, {3, 2, true, 60000}, "migrating", 5, "version 5"},
        {1, false, 0, {3, 2, true, 60000}, "migrating", 5, "version 5"},
        {1, false, 5, {3, 3, true, 60000}, "rising", 5, "level 2"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct upgrade_view view = {
            .level = cases[i].level,
            .held = cases[i].held,
            .wait_ms = 60000,
            .schema_version = cases[i].schema_version,
            .nodes = {{1, 2, true, UINT64_MAX}, {2, 2, true, 70000}, cases[i].third},
            .n_nodes = 3,
        };
        char words[256];
        upgrade_explain(&view, words, sizeof words);
        assert_string_equal(upgrade_state_name(upgrade_plan(&view).state), cases[i].state);
        assert_int_equal(upgrade_plan(&view).schema_version, cases[i].schema_wanted);
        assert_non_null(strstr(words, cases[i].words));
    }
}

/* However late its schema comes, and whichever node leads by then. */
TEST(a_new_cluster_does_not_wait_for_nodes_that_have_just_started)
{
    struct upgrade_view view = {
        .level = LEVEL_OF_GENESIS,
        .wait_ms = 60000,
        .schema_version = level_schema_version(level_max()),
        .nodes = {{1, level_max(), true, UINT64_MAX}, {2, level_max(), true, 1}, {3, level_max(), true, 0}},
        .n_nodes = 3,
    };
    assert_int_equal(upgrade_plan(&view).state, UPGRADE_RISING);
    view.held = true;
    assert_int_equal(upgrade_plan(&view).state, UPGRADE_HELD);
    view.held = false;
    view.level++;
    assert_int_equal(upgrade_plan(&view).state, UPGRADE_WAITING);
}
