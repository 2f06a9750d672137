/* Which node is the odd one, by the reports of a comparison with leader 1 at index 9. */
#include "proto/problems/odd_node.h"
#include "proto/test/test.h"

TEST(a_node_is_named_only_when_the_reports_outvote_it)
{
    static const struct {
        const char *name;
        uint64_t odd_id;
        size_t n;
        struct odd_node_report reports[5];
    } rows[] = {
        {"all agree", 0, 3, {{1, 9, 0}, {2, 9, 0}, {3, 9, 0}}},
        {"one follower differs", 3, 3, {{1, 9, 0}, {2, 9, 0}, {3, 9, 1}}},
        {"the leader is down", 2, 3, {{1, 0, 0}, {2, 9, 1}, {3, 9, 0}}},
        {"all followers differ", 1, 3, {{1, 9, 0}, {2, 9, 1}, {3, 9, 1}}},
        {"the other is down", 0, 3, {{1, 9, 0}, {2, 9, 1}, {3, 0, 0}}},
        {"the other agreed earlier", 0, 3, {{1, 9, 0}, {2, 9, 1}, {3, 5, 0}}},
        {"the other differed earlier", 0, 3, {{1, 9, 0}, {2, 9, 1}, {3, 5, 1}}},
        {"one against one", 0, 2, {{1, 9, 0}, {2, 9, 1}}},
        {"three of five agree", 2, 5, {{1, 9, 0}, {2, 9, 1}, {3, 9, 0}, {4, 9, 0}, {5, 0, 0}}},
        {"two of five agree", 0, 5, {{1, 9, 0}, {2, 9, 1}, {3, 9, 0}, {4, 0, 0}, {5, 0, 0}}},
        {"two of five differ", 0, 5, {{1, 9, 0}, {2, 9, 1}, {3, 9, 1}, {4, 9, 0}, {5, 9, 0}}},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        if (odd_node_find(rows[i].reports, rows[i].n, 9, 1) != rows[i].odd_id) {
            fail_msg("%s", rows[i].name);
        }
    }
}
