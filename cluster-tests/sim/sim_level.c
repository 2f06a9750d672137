/* Mixed releases: nodes that can run only the first feature level beside nodes that can run all. The level
 * rises as in node/process/node_upgrade.c, but the fake database needs no migration. */
#include <inttypes.h>

#include "cluster-tests/sim/sim_internal.h"
#include "cluster-tests/sim/workloads/sim_members.h"
#include "node/group/admin/upgrade.h"

enum { OLD_AT_FIRST_PERMILLE = 600, OLD_AT_RESTART_PERMILLE = 200 };

void sim_level_draw_release(struct sim_node *n)
{
    struct sim *sim = n->sim;
    uint32_t before = n->level_max;
    bool old = sim->mixed && !n->exited && !sim->faults_over &&
               sim_chance(&sim->clock, before == 0 ? OLD_AT_FIRST_PERMILLE : OLD_AT_RESTART_PERMILLE);
    n->level_max = old ? LEVEL_MIN : level_max();
    sim->result->downgrades += n->level_max < before;
}

void sim_level_note_offer(struct sim_node *n, uint32_t level)
{
    n->level_offered = level > n->level_offered ? level : n->level_offered;
}

static struct upgrade_plan plan_upgrade(const struct sim_node *n, uint64_t now_ms)
{
    const struct group *first = n->replicas[0].group;
    struct upgrade_view view = {
        .level = group_state(first)->level,
        .held = group_state(first)->level_held,
        .wait_ms = group_upgrade_is_urgent(first) ? 0 : n->sim->upgrade_wait_ms,
        .schema_version = level_schema_version(level_max()),
        .nodes =
            {{.id = n->index + 1, .level_max = n->level_max, .answers = true, .answered_ms = UINT64_MAX}},
        .n_nodes = 1,
    };
    for (unsigned i = 0; i < n->roster.n_peers; i++) {
        const struct roster_peer *peer = &n->roster.peers[i];
        view.nodes[view.n_nodes++] = (struct upgrade_node){
            .id = peer->node_id,
            .level_max = peer->level_max,
            .answers = roster_peer_answers(peer, now_ms),
            .answered_ms = now_ms - peer->answers_since_ms,
        };
    }
    return upgrade_plan(&view);
}

void sim_level_drive(struct sim_node *n, uint64_t now_ms)
{
    struct group *first = n->replicas[0].group;
    struct flush_identity id;
    /* A real node gives a new list to its roster before it gets here; this one does so later in the turn. */
    const struct cluster_nodes *list = group_state(first)->members;
    bool knows_all = list == NULL || list->version <= n->roster.copy.members.version;
    if (knows_all && group_leads(first) && group_identity(first, &id)) {
        struct upgrade_plan plan = plan_upgrade(n, now_ms);
        if (plan.state == UPGRADE_RISING) {
            group_raise_level(first, plan.level);
        }
    }
    /* As in node_drive_upgrade, a node that lacks group 0 also learns the level from its peers' reports. */
    const struct roster *r = &n->roster;
    uint32_t level = r->identity.level > r->reported_level ? r->identity.level : r->reported_level;
    if (n->replicas[0].held && !group_state(first)->unproven) {
        level = group_state(first)->level;
    }
    for (uint32_t g = 0; g < n->n_groups; g++) {
        group_raise_level(n->replicas[g].group, level);
    }
}

/* ---- Checks ---- */

static bool entry_needs_level_2(const Wblog__Entry *entry, uint64_t index)
{
    if (entry->command_case == WBLOG__ENTRY__COMMAND_WRITES) {
        for (size_t i = 0; i < entry->writes->n_outcomes; i++) {
            if (entry->writes->outcomes[i]->session >> 16 > index) {
                return true; /* at level 1 an id begins with the index that opened the session */
            }
        }
    }
    return entry->command_case == WBLOG__ENTRY__COMMAND_STATE_CHECK ||
           entry->command_case == WBLOG__ENTRY__COMMAND_STATE_DIGEST;
}

static void note_level_entry(struct sim *sim, uint32_t group, uint32_t level)
{
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        if (sim_node_is_member(&sim->nodes[i]) && sim->nodes[i].level_offered < level) {
            sim_history_fail(
                &sim->history, "level %" PRIu32 " is in the log, but node %u never offered it", level, i);
        }
    }
    if (group != 0 && level > sim->levels[0]) {
        sim_history_fail(&sim->history, "the level of group %" PRIu32 " rises before that of group 0", group);
    }
    if (group != 0 || !sim->level_held) {
        sim_trace(sim, "group %" PRIu32 ": level %" PRIu32, group, level);
        sim->levels[group] = level;
        sim->result->levels_risen += !sim->faults_over;
    }
}

static uint64_t entry_count_changes(const Wblog__Entry *entry)
{
    uint64_t changes = 0;
    for (size_t i = 0; entry->command_case == WBLOG__ENTRY__COMMAND_WRITES && i < entry->writes->n_writes;
        i++) {
        changes += entry->writes->writes[i]->has_change != 0;
    }
    return changes;
}

void sim_level_check_entry(const struct sim_replica *s, uint64_t index, const Wblog__Entry *entry)
{
    struct sim *sim = s->node->sim;
    uint32_t *level = &sim->levels[s->index];
    uint64_t changes = entry_count_changes(entry);
    sim->result->changes += changes;
    if ((*level < LEVEL_STATE_CHECKS && entry_needs_level_2(entry, index)) ||
        (*level < LEVEL_TABLES && changes > 0)) {
        sim_history_fail(&sim->history,
            "group %" PRIu32 ": the entry at %" PRIu64 " is above the level in force", s->index, index);
    }
    if (entry->command_case == WBLOG__ENTRY__COMMAND_GENESIS && !sim->mixed) {
        *level = sim->group_config.genesis_level;
    } else if (entry->command_case == WBLOG__ENTRY__COMMAND_LEVEL) {
        note_level_entry(sim, s->index, entry->level->level);
    } else if (entry->command_case == WBLOG__ENTRY__COMMAND_LEVEL_HOLD) {
        sim->level_held = entry->level_hold->held;
        sim->result->holds += sim->level_held && *level < level_max();
        sim_trace(sim, "the level is %s", sim->level_held ? "held" : "released");
    }
    if (group_state(s->group)->level != *level) {
        sim_history_fail(&sim->history,
            "group %" PRIu32 ": the level at %" PRIu64 " is %" PRIu32 ", not %" PRIu32 "%s", s->index, index,
            group_state(s->group)->level, *level, sim->level_held ? "; it is held" : "");
    }
}

void sim_level_check_replica(struct sim_replica *s)
{
    struct sim_node *n = s->node;
    const struct group_comparison *c = group_comparison(s->group);
    if (!n->exited && group_state(s->group)->level > n->level_max) {
        sim_history_fail(&n->sim->history, "node %u group %" PRIu32 " goes on at a level that it cannot run",
            n->index, s->index);
    }
    if (c->digest != c->leader_digest) {
        sim_history_fail(&n->sim->history, "node %u group %" PRIu32 " reports a different state at %" PRIu64,
            n->index, s->index, c->index);
    }
    n->sim->result->state_checks += c->index > s->compared_index;
    s->compared_index = c->index;
}
