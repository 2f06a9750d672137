#include "node/group/admin/split.h"

#include "proto/base/check.h"

enum {
    ROUNDS_MAX = 3,
    SHORT_ROUND_MS = 100, /* after such a round, little is left to flush */
    ROUND_MAX_MS = 10000,
    DRAIN_MAX_MS = 1000,
    RETRY_MS = 5000,
};

void splitter_want(struct splitter *s, const struct group_split *split)
{
    struct group_context *g = s->context;
    bool was_wanted = s->wanted;
    s->wanted = split != NULL && group_serves(g) && g->state.level >= LEVEL_SPLITS &&
                split->offshoot == state_next_offshoot(&g->state, g->config.group) &&
                split->offshoot < LIMIT_GROUPS;
    if (s->wanted) {
        CHECK(
            split->n_voters > 0 && split->n_voters <= LIMIT_REPLICAS); /* or all replicas ignore the Split */
        s->split = *split;
    }
    if (s->wanted != was_wanted) {
        group_wake(g);
    }
}

static enum split_obstacle find_obstacle(const struct group_context *g)
{
    if (g->state.control.paused) {
        return SPLIT_FLUSH_PAUSED;
    }
    if (group_flush_error(g) != NULL) {
        return SPLIT_FLUSH_FAILS;
    }
    if (state_recovering(&g->state)) {
        return SPLIT_RECOVERING;
    }
    return g->state.aside.n > 0 ? SPLIT_ROWS_LOCKED : SPLIT_POSSIBLE;
}

enum split_obstacle splitter_obstacle(const struct splitter *s)
{
    const struct group_context *g = s->context;
    enum split_obstacle obstacle = find_obstacle(g);
    return obstacle == SPLIT_POSSIBLE && g->now_ms < s->retry_at_ms ? SPLIT_FLUSH_SLOW : obstacle;
}

static void end_attempt(struct splitter *s)
{
    if (s->context->drains) {
        group_wake_at(s->context, s->context->now_ms);
    }
    s->context->drains = false;
    s->phase = SPLITTER_IDLE;
    s->rounds = 0;
    s->urgent_index = 0;
}

static void give_up(struct splitter *s)
{
    end_attempt(s);
    s->retry_at_ms = s->context->now_ms + RETRY_MS;
}

static void flush_in_rounds(struct splitter *s)
{
    struct group_context *g = s->context;
    CHECK(s->phase != SPLITTER_DRAINING && s->rounds <= ROUNDS_MAX);
    /* A Split cannot apply while a snapshot is being taken, so requests would be held for that long. */
    if (state_flushed_index(&g->state) < s->urgent_index || g->state.writer != NULL) {
        if (s->phase == SPLITTER_FLUSHING && g->now_ms >= s->since_ms + ROUND_MAX_MS) {
            give_up(s);
        }
        return;
    }
    bool little_is_left = s->rounds > 0 && g->now_ms <= s->since_ms + SHORT_ROUND_MS;
    g->drains = little_is_left || s->rounds == ROUNDS_MAX || state_is_flushed(&g->state);
    s->phase = g->drains ? SPLITTER_DRAINING : SPLITTER_FLUSHING;
    s->rounds++;
    s->since_ms = g->now_ms;
    s->urgent_index = g->state.applied_index;
}

/* Will the state be as it is now when a Split applies that is proposed now? */
static bool log_is_at_rest(const struct splitter *s)
{
    const struct group_context *g = s->context;
    return !overlay_has_open_entry(&g->overlay) && g->overlay.in_flight_count == 0 &&
           s->flush->commands_in_flight == 0 &&
           (g->flush.state == FLUSH_ACTIVE || g->flush.state == FLUSH_RESTING);
}

static void drain_and_propose(struct splitter *s)
{
    struct group_context *g = s->context;
    CHECK(g->drains &&
          !group_is_in_flight(g, g->split)); /* no write may come between the flush and the Split */
    Wblog__Split split = WBLOG__SPLIT__INIT;
    split.offshoot = s->split.offshoot;
    split.n_voters = s->split.n_voters;
    split.voters = s->split.voters;
    s->urgent_index = g->state.applied_index;
    if (log_is_at_rest(s) && state_may_split(&g->state, g->config.group, split.offshoot) &&
        group_propose(g, LOG_COMMAND(SPLIT, split, &split), LOG_ORDINARY, &g->split) == STATUS_OK) {
        end_attempt(s);
    } else if (g->now_ms >= s->since_ms + DRAIN_MAX_MS) {
        give_up(s);
    } else {
        group_wake_at(g, s->since_ms + DRAIN_MAX_MS);
    }
}

static void work_towards_split(struct splitter *s)
{
    if (find_obstacle(s->context) != SPLIT_POSSIBLE && s->phase == SPLITTER_DRAINING) {
        give_up(s); /* or an obstacle that comes and goes would hold requests again and again */
        return;
    }
    if (splitter_obstacle(s) != SPLIT_POSSIBLE) {
        end_attempt(s);
        return;
    }
    if (s->phase != SPLITTER_DRAINING) {
        flush_in_rounds(s);
    }
    if (s->phase == SPLITTER_DRAINING) {
        drain_and_propose(s);
    }
}

void splitter_turn(struct splitter *s)
{
    struct group_context *g = s->context;
    CHECK(g->drains == (s->phase == SPLITTER_DRAINING));
    if (!g->leader_ready) {
        return;
    }
    if (!s->wanted || s->split.offshoot != state_next_offshoot(&g->state, g->config.group)) {
        s->wanted = false;
        end_attempt(s);
    } else if (!group_is_in_flight(g, g->split)) {
        work_towards_split(s);
    }
    if (group_is_in_flight(g, g->split)) {
        CHECK(s->phase == SPLITTER_IDLE);
        flush_session_stop(&g->flush);
    } else if (g->flush.state == FLUSH_OFF) {
        flush_driver_on_leader_ready(s->flush);
    }
}

void splitter_on_leader_ended(struct splitter *s)
{
    s->wanted = false;
    end_attempt(s);
}
