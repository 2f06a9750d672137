#include "node/group/admin/upgrade.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "proto/level.h"

static bool node_blocks_upgrade(const struct upgrade_view *view, const struct upgrade_node *node)
{
    return !node->answers || node->level_max <= view->level;
}

struct upgrade_plan upgrade_plan(const struct upgrade_view *view)
{
    bool offered = false, blocked = false;
    uint32_t common = UINT32_MAX;
    uint64_t answered_ms = UINT64_MAX;
    for (unsigned i = 0; i < view->n_nodes; i++) {
        const struct upgrade_node *node = &view->nodes[i];
        offered = offered || node->level_max > view->level;
        blocked = blocked || node_blocks_upgrade(view, node);
        common = node->level_max < common ? node->level_max : common;
        answered_ms = node->answered_ms < answered_ms ? node->answered_ms : answered_ms;
    }
    /* Always ask for this level's schema: an adopted or restored database may have an older one. */
    struct upgrade_plan plan = {.level = view->level, .schema_version = level_schema_version(view->level)};
    if (view->held) {
        plan.state = UPGRADE_HELD;
        return plan;
    }
    if (blocked) {
        plan.state = offered ? UPGRADE_BLOCKED : UPGRADE_CURRENT;
        return plan;
    }
    plan.level = common;
    /* The wait is time for a rollback, and a new cluster has no older release to return to. */
    if (answered_ms < view->wait_ms && view->level != LEVEL_OF_GENESIS) {
        plan.state = UPGRADE_WAITING;
        plan.left_ms = view->wait_ms - answered_ms;
        return plan;
    }
    plan.schema_version = level_schema_version(common);
    plan.state = view->schema_version < plan.schema_version ? UPGRADE_MIGRATING : UPGRADE_RISING;
    return plan;
}

const char *upgrade_state_name(enum upgrade_state state)
{
    static const char *const names[] = {
        [UPGRADE_CURRENT] = "current",
        [UPGRADE_HELD] = "held",
        [UPGRADE_BLOCKED] = "blocked",
        [UPGRADE_WAITING] = "waiting",
        [UPGRADE_MIGRATING] = "migrating",
        [UPGRADE_RISING] = "rising",
    };
    return names[state];
}

static void explain_blocked(const struct upgrade_view *view, char *out, size_t len)
{
    snprintf(out, len, "the level rises when every node can run level %" PRIu32, view->level + 1);
    const char *separator = ":";
    for (unsigned i = 0; i < view->n_nodes; i++) {
        const struct upgrade_node *node = &view->nodes[i];
        if (node_blocks_upgrade(view, node)) {
            size_t at = strlen(out);
            snprintf(out + at, len - at, "%s node %" PRIu64 " %s", separator, node->id,
                node->answers ? "runs an older release" : "does not answer");
            separator = ",";
        }
    }
}

void upgrade_explain(const struct upgrade_view *view, char *out, size_t len)
{
    struct upgrade_plan plan = upgrade_plan(view);
    switch (plan.state) {
    case UPGRADE_CURRENT:
        snprintf(out, len, "no node can run a higher level");
        return;
    case UPGRADE_HELD:
        snprintf(out, len, "level %" PRIu32 " stays until `wbclient upgrade go`", plan.level);
        return;
    case UPGRADE_BLOCKED:
        explain_blocked(view, out, len);
        return;
    case UPGRADE_WAITING:
        snprintf(out, len,
            "the level rises to %" PRIu32 " in %" PRIu64 " s; `wbclient upgrade hold` prevents it",
            plan.level, (plan.left_ms + 999) / 1000);
        return;
    case UPGRADE_MIGRATING:
        snprintf(out, len, "the level rises to %" PRIu32 " when the SQL schema is migrated to version %d",
            plan.level, plan.schema_version);
        return;
    case UPGRADE_RISING:
        snprintf(out, len, "level %" PRIu32 " is being written to the log", plan.level);
        return;
    }
}
