#include "node/group/admin/cluster_commands.h"

#include "proto/base/check.h"
#include "proto/pb.h"

/* How long an upgrade stays urgent: enough to migrate the schema, but over before another release is
 * installed. */
enum { URGENT_MS = 10 * 1000 };

void cluster_commands_raise_level(struct cluster_commands *c, uint32_t level)
{
    struct group_context *g = c->context;
    /* A list in flight may add a node, which the caller has not asked yet. A recovered group rises before it
     * serves: without its log it begins at LEVEL_RECOVERY, and the database's mappings may need more. */
    if (level <= g->state.level || g->state.level_held || group_is_in_flight(g, c->level) ||
        group_is_in_flight(g, c->members) || !g->leader_ready || !g->state.claimed) {
        return;
    }
    group_wake(g);
    Wblog__Level command = WBLOG__LEVEL__INIT;
    command.level = level;
    /* If the log refuses the command, the caller decides again in its next turn. */
    (void)group_propose(g, LOG_COMMAND(LEVEL, level, &command), LOG_ESSENTIAL, &c->level);
}

enum status cluster_commands_propose_nodes(struct cluster_commands *c, const struct cluster_nodes *next)
{
    struct buf encoded;
    buf_init(&encoded);
    cluster_nodes_encode(next, &encoded);
    CHECK(!encoded.failed);
    Wblog__Entry *entry = LOG_COMMAND(MEMBERS, members, pb_borrow(buf_bytes(&encoded)));
    enum status status = group_propose(c->context, entry, LOG_ESSENTIAL, &c->members);
    buf_deinit(&encoded);
    return status;
}

void cluster_commands_offer_nodes(struct cluster_commands *c, const struct cluster_nodes *next)
{
    struct group_context *g = c->context;
    if (g->state.level >= LEVEL_NODES && !group_is_in_flight(g, c->members) && group_serves(g)) {
        group_wake(g);
        /* If it is refused, the caller decides again later. */
        (void)cluster_commands_propose_nodes(c, next);
    }
}

void cluster_commands_urge_upgrade(struct cluster_commands *c)
{
    c->urgent_until_ms = c->context->now_ms + URGENT_MS;
}

bool cluster_commands_upgrade_is_urgent(const struct cluster_commands *c)
{
    return c->context->now_ms < c->urgent_until_ms;
}
