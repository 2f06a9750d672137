/* Replicas compare their states through the log. At a StateCheck each one computes a digest; the leader then
 * proposes its own as a StateDigest. The result is local: it changes nothing that is replicated. */
#include "node/group/group_internal.h"

/* A replica that catches up meets many checks at once. It skips those within this part of the interval. */
enum { SKIP_DIVISOR = 8 };

static void propose_state_digest(struct group *g)
{
    Wblog__StateDigest digest = WBLOG__STATE_DIGEST__INIT;
    digest.index = g->checks.index;
    digest.digest = g->checks.digest;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_STATE_DIGEST;
    entry.state_digest = &digest;
    uint64_t index;
    group_propose_entry(g, &entry, 0, false, &index);
}

static void propose_state_check(struct group *g)
{
    Wblog__StateCheck check = WBLOG__STATE_CHECK__INIT;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_STATE_CHECK;
    entry.state_check = &check;
    uint64_t index;
    group_propose_entry(g, &entry, 0, false, &index);
}

/* A proposal that is refused is not repeated: the next check comes. */
void group_drive_state_check(struct group *g)
{
    struct state_checks *c = &g->checks;
    uint64_t interval_ms = g->config.state_check_ms;
    if (c->due_ms == 0) { /* not all groups of a node in the same turn */
        c->due_ms = g->now_ms + interval_ms - interval_ms / 2 * g->config.group / g->config.group_count;
    }
    if (!g->leader_ready || interval_ms == 0 || g->state.level < LEVEL_STATE_CHECKS) {
        return;
    }
    if (c->digest_due) {
        c->digest_due = false;
        propose_state_digest(g);
    } else if (g->now_ms >= c->due_ms) {
        c->due_ms = g->now_ms + interval_ms;
        propose_state_check(g);
    }
    group_wake_at(g, c->due_ms);
}

void group_apply_state_check(struct group *g, bool ours, uint64_t now_ms)
{
    struct state_checks *c = &g->checks;
    if (now_ms == 0 || now_ms < c->not_before_ms || g->config.state_check_ms == 0) {
        return;
    }
    c->index = g->state.applied_index;
    c->digest = state_digest(&g->state);
    c->digest_due = ours;
    c->due_ms = now_ms + g->config.state_check_ms;
    c->not_before_ms = now_ms + g->config.state_check_ms / SKIP_DIVISOR;
}

void group_apply_state_digest(struct group *g, const Wblog__Entry *entry)
{
    struct state_checks *c = &g->checks;
    if (entry->state_digest->index == c->index) {
        c->last = (struct group_comparison){
            .index = c->index,
            .leader_id = entry->node_id,
            .digest = c->digest,
            .leader_digest = entry->state_digest->digest,
        };
    }
}

const struct group_comparison *group_comparison(const struct group *g)
{
    return &g->checks.last;
}
