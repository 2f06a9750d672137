#include "node/group/admin/replica_compare.h"

/* A replica that catches up applies many checks at once. After computing a digest, it skips the checks of the
 * next eighth of the interval. */
enum { SKIP_DIVISOR = 8 };

/* A command that the log refuses is not repeated: the next check comes after the interval anyway. */
void replica_compare_turn(struct replica_compare *c)
{
    struct group_context *g = c->context;
    uint64_t interval_ms = g->config.state_check_ms;
    if (c->due_ms == 0) { /* spread the checks of a node's groups over half of the interval */
        uint32_t n = g->config.group_count;
        c->due_ms = g->now_ms + interval_ms - interval_ms / 2 * (g->config.group % n) / n;
    }
    if (!g->leader_ready || interval_ms == 0 || g->state.level < LEVEL_STATE_CHECKS) {
        return;
    }
    if (c->digest_due) {
        c->digest_due = false;
        Wblog__StateDigest digest = WBLOG__STATE_DIGEST__INIT;
        digest.index = c->index;
        digest.digest = c->digest;
        (void)group_propose(g, LOG_COMMAND(STATE_DIGEST, state_digest, &digest), LOG_ORDINARY, NULL);
    } else if (g->now_ms >= c->due_ms) {
        c->due_ms = g->now_ms + interval_ms;
        Wblog__StateCheck check = WBLOG__STATE_CHECK__INIT;
        (void)group_propose(g, LOG_COMMAND(STATE_CHECK, state_check, &check), LOG_ORDINARY, NULL);
    }
    group_wake_at(g, c->due_ms);
}

void replica_compare_on_check(struct replica_compare *c, bool ours, uint64_t now_ms)
{
    struct group_context *g = c->context;
    if (now_ms == 0 || now_ms < c->not_before_ms || g->config.state_check_ms == 0) {
        return;
    }
    c->index = g->state.applied_index;
    c->digest = state_digest(&g->state);
    c->digest_due = ours;
    c->due_ms = now_ms + g->config.state_check_ms;
    c->not_before_ms = now_ms + g->config.state_check_ms / SKIP_DIVISOR;
}

void replica_compare_on_digest(struct replica_compare *c, const Wblog__Entry *entry)
{
    if (entry->state_digest->index == c->index) {
        c->last = (struct group_comparison){
            .index = c->index,
            .leader_id = entry->node_id,
            .digest = c->digest,
            .leader_digest = entry->state_digest->digest,
        };
    }
}
