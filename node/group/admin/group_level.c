/* Raises the feature level of a group. upgrade.h decides when. */
#include "node/group/group_internal.h"

/* Time for a migration of the schema, but too short to affect the upgrade to a later release. */
enum { URGENT_MS = 10 * 1000 };

void group_raise_level(struct group *g, uint32_t level)
{
    enum status status;
    const char *message;
    bool in_flight = g->level_term == g->term && g->level_index > g->state.applied_index;
    if (level <= g->state.level || g->state.level_held || in_flight || !group_serves(g, &status, &message)) {
        return;
    }
    group_wake(g);
    Wblog__Level command = WBLOG__LEVEL__INIT;
    command.level = level;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_LEVEL;
    entry.level = &command;
    if (group_propose_entry(g, &entry, 0, true, &g->level_index) == STATUS_OK) {
        g->level_term = g->term;
    }
}

void group_urge_upgrade(struct group *g)
{
    g->upgrade_urgent_until_ms = g->now_ms + URGENT_MS;
}

bool group_upgrade_is_urgent(const struct group *g)
{
    return g->now_ms < g->upgrade_urgent_until_ms;
}

int group_schema_version(const struct group *g, uint64_t *epoch)
{
    *epoch = g->session.state == FLUSH_RESTING ? g->session.rest.epoch : g->session.epoch;
    return g->session.schema_version;
}
