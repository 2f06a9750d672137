#include "node/group/database/recent_cascades.h"

#include "node/group/database/change_watch.h"
#include "node/group/group_context.h"
#include "node/state/rows/state_order.h"

enum { SETTLE_MAX_MS = 2000 };

static uint64_t *cascade_bucket(struct recent_cascades *c, struct bytes key)
{
    return &c->flushed_ms[bytes_hash(key, 0) % CASCADE_BUCKETS];
}

void recent_cascades_add(struct group_siblings *groups, const struct state_batch *batch)
{
    struct recent_cascades *c = &groups->cascades;
    list_for_each (it, next, &batch->places) {
        const struct state_entry *e = state_batch_entry(it);
        if (state_entry_starts_cascade(e)) {
            /* Add 1: a question of the last turn may be older than the commit. */
            *cascade_bucket(c, state_entry_key(e)) = c->newest_ms = groups->now_ms + 1;
        }
    }
}

bool recent_cascades_await(struct recent_cascades *c, struct bytes key)
{
    uint64_t flushed_ms = c->newest_ms > c->settled_ms ? *cascade_bucket(c, key) : 0;
    if (flushed_ms <= c->settled_ms) {
        return false;
    }
    if (c->awaited_ms == 0 || flushed_ms < c->awaited_ms) {
        c->awaited_ms = flushed_ms;
    }
    return true;
}

/* How old must a cascade be to have settled? */
static uint64_t find_settling_age_ms(const struct change_watch *watch)
{
    const struct group_siblings *groups = watch->groups;
    uint64_t age_ms = groups->now_ms - watch->known_ms;
    bool leads_all = true, crosses_slots = false;
    for (uint32_t i = 0; i < groups->n; i++) {
        const struct group_context *g = groups->all[i];
        if (g->leader_ready && changed_members_are_pending(&g->changed_members)) {
            return SETTLE_MAX_MS;
        }
        leads_all = leads_all && g->leader_ready;
        crosses_slots = crosses_slots || (g->state.maps != NULL && g->state.maps->cascades_cross_slots);
    }
    if (crosses_slots && !leads_all && age_ms < WATCH_PROMISE_MS) {
        return WATCH_PROMISE_MS;
    }
    return age_ms < SETTLE_MAX_MS ? age_ms : SETTLE_MAX_MS;
}

bool recent_cascades_turn(struct change_watch *watch)
{
    struct recent_cascades *c = &watch->groups->cascades;
    if (c->settled_ms >= c->newest_ms) {
        return false;
    }
    uint64_t age_ms = find_settling_age_ms(watch);
    if (watch->known_ms == 0) { /* nothing is watched */
        c->settled_ms = c->newest_ms;
    } else if (watch->groups->now_ms > c->settled_ms + age_ms) {
        c->settled_ms = watch->groups->now_ms - age_ms;
    }
    if (c->awaited_ms > c->settled_ms) {
        change_watch_ask_from(watch, c->awaited_ms);
        return false;
    }
    bool awaited = recent_cascades_are_awaited(c);
    c->awaited_ms = 0;
    return awaited;
}
