/* The member step. A group is three strings with a letter for each node; node 1 leads.
 *   roles, target   Voter, standby, p for spare, - for absent
 *   health          . fit, x silent, b behind, n without a vote */
#include <stdio.h>
#include <string.h>

#include "proto/test/test.h"
#include "raft/roster/configuration_step.h"

static const char role_letters[] = "-psV";

struct situation {
    struct configuration_view view;
    struct configuration_target target;
};

static struct situation situation_of(const char *roles, const char *health, const char *target)
{
    struct situation s = {{.index = 1, .committed = true, .leader_id = 1, .last_index = 100}, {.version = 1}};
    for (unsigned i = 0; roles[i] != '\0'; i++) {
        if (roles[i] != '-') {
            s.view.servers[s.view.n_servers++] = (struct configuration_server){.id = i + 1,
                .role = (enum configuration_role)(strchr(role_letters, roles[i]) - role_letters),
                .answers = health[i] != 'x',
                .match = s.view.last_index - CONFIG_LAG_MAX - (health[i] == 'b')};
        }
        if (target[i] != '-') {
            s.target.nodes[s.target.n_nodes++] =
                (struct configuration_target_node){i + 1, target[i] == 'V', health[i] == 'n'};
        }
    }
    return s;
}

static void assert_step(const struct situation *s, const char *expected)
{
    struct configuration_step step = configuration_next_step(&s->view, &s->target);
    const char *word = step.action == CONFIG_DO_ASSIGN     ? configuration_role_name(step.role)
                       : step.action == CONFIG_DO_TRANSFER ? "transfer"
                                                           : configuration_wait_name(step.wait);
    char text[32];
    snprintf(text, sizeof text, "%s %u", word, (unsigned)step.node_id);
    assert_string_equal(text, expected);
}

TEST(each_situation_has_its_step)
{
    static const char *const replica_sets[][4] = {
        {"VVVs", "..xx", "VVVs", "settled 0"},
        {"VVV-", "...x", "VVVs", "spare 4"},
        {"VVVp", "...x", "VVVs", "standby 4"},
        {"VVVs", "....", "VVV-", "absent 4"},
        {"VVVs", "....", "VV-V", "voter 4"},
        {"VVVs", "..x.", "VV-V", "absent 3"},
        {"VVVs", "..x.", "VVsV", "voter 4"},
        {"VVVs", "..xb", "VV-V", "behind 4"},
        {"VVVs", "...n", "VV-V", "no-vote 4"},
        {"VVVs", "..x.", "VV-s", "too-few-voters 3"},
        {"VVVs", ".bx.", "VV-V", "behind 2"},
        {"VVVV", "....", "VVsV", "spare 3"},
        {"VVVV", ".x..", "VVsV", "silent 2"},
        {"VVVV", ".n..", "VVsV", "no-vote 2"},
        {"VVVV", "....", "sVVV", "transfer 2"},
        {"VVVVV", ".....", "sVVVs", "spare 5"},
        {"VVVVV", "....x", "VVVss", "spare 5"},
        {"VVVss", "...x.", "VVVVV", "voter 5"},
        {"VVVVVs", ".....x", "VVVVsV", "silent 6"},
    };
    for (size_t i = 0; i < sizeof replica_sets / sizeof *replica_sets; i++) {
        struct situation s = situation_of(replica_sets[i][0], replica_sets[i][1], replica_sets[i][2]);
        assert_step(&s, replica_sets[i][3]);
    }
}

TEST(a_silent_voter_that_may_return_goes_only_after_the_promotion)
{
    struct situation s = situation_of("VVVs", "..x.", "VV-V");
    s.target.leavers_may_return = true;
    assert_step(&s, "voter 4");
}

/* Server 2 was replaced while it was only cut off from the leader of group 0. It will end at any moment. */
TEST(a_voter_that_may_return_is_not_removed_in_place_of_one_that_is_gone)
{
    struct situation s = situation_of("VVVs", "..x.", "V--V");
    s.target.leavers_may_return = true;
    node_ids_add(&s.target.gone, 2);
    assert_step(&s, "voter 4");
    s = situation_of("VVVs", ".x..", "V--V");
    s.target.leavers_may_return = true;
    node_ids_add(&s.target.gone, 2);
    assert_step(&s, "absent 2");
}

TEST(nothing_changes_unless_the_leader_is_sure)
{
    struct situation s = situation_of("VVVs", "..x.", "VV-V");
    s.view.just_elected = true;
    assert_step(&s, "silent 3");
    s.view.committed = false;
    assert_step(&s, "changing 0");
    s.view.leader_id = 0;
    assert_step(&s, "not-leader 0");
    s.view.version = 2;
    assert_step(&s, "old-list 0");
}

static void assert_safe(char *roles, const char *health, const char *target)
{
    struct situation s = situation_of(roles, health, target);
    struct configuration_step step = configuration_next_step(&s.view, &s.target);
    assert_int_equal(step.wait == CONFIG_SETTLED, strcmp(roles, target) == 0);
    size_t at = step.node_id - 1;
    if (step.action == CONFIG_DO_TRANSFER) {
        assert_true(at != 0 && roles[at] == 'V' && health[at] == '.' && target[at] == 'V');
    }
    if (step.action != CONFIG_DO_ASSIGN || (roles[at] != 'V' && step.role != CONFIG_VOTER)) {
        return;
    }
    roles[at] = role_letters[step.role];
    unsigned voters = 0, fit = 0, silent = 0;
    for (unsigned i = 0; roles[i] != '\0'; i++) {
        voters += roles[i] == 'V';
        fit += roles[i] == 'V' && health[i] == '.';
        silent += roles[i] == 'V' && health[i] == 'x';
    }
    assert_true(at != 0 && voters >= 2 && fit > voters / 2);
    assert_true(step.role == CONFIG_VOTER || health[at] == 'x' || (silent == 0 && voters >= 3));
}

TEST(no_target_for_five_nodes_costs_the_quorum)
{
    for (unsigned n = 0; n < 3 * 27 * 27 * 27 * 27; n++) {
        char roles[6] = "V", health[6] = ".", target[6] = {"Vs-"[n % 3]};
        for (unsigned i = 1, rest = n / 3; i < 5; i++, rest /= 27) {
            roles[i] = "Vs-"[rest % 3];
            health[i] = ".xb"[rest / 3 % 3];
            target[i] = "Vs-"[rest / 9 % 3];
        }
        assert_safe(roles, health, target);
    }
}
