/* The linker puts these functions in the place of the product's, as in sim_defects.c. They only count. */
#include "cluster-tests/sim/sim_cases.h"

#include "node/group/database/invalidation.h"
#include "node/group/requests/queue/request_queue.h"
#include "node/state/rows/state_remake.h"
#include "node/state/state_internal.h"
#include "raft/replica/replica_private.h"

static struct sim_result uncounted;
static struct sim_result *counts = &uncounted;

void sim_cases_count_in(struct sim_result *result)
{
    counts = result != NULL ? result : &uncounted;
}

/* ---- Mapped rows ---- */

__typeof__(invalidation_add_key) __real_invalidation_add_key, __wrap_invalidation_add_key;
void __wrap_invalidation_add_key(struct invalidation *inv, struct bytes key)
{
    const struct state *s = &inv->context->state;
    if (inv->sweep_later && inv->one_table && inv->later_index == s->applied_index) {
        const struct state_entry *e = state_find(s, key);
        counts->keys_beside_sweep += e != NULL && state_entry_batch(e) != NULL;
    }
    __real_invalidation_add_key(inv, key);
}

__typeof__(state_order_rewound) __real_state_order_rewound, __wrap_state_order_rewound;
void __wrap_state_order_rewound(struct state *s, struct state_row *row, uint64_t batch, bool undone)
{
    bool was_awaited = (row->flags & PAST_AWAITED) != 0;
    uint64_t since_us = state_row_past(row)->since_us;
    __real_state_order_rewound(s, row, batch, undone);
    const struct row_past *past = state_row_past(row);
    if ((row->flags & PAST_DELETE_AGAIN) != 0) {
        return;
    }
    if (!undone && was_awaited && past->since_us < since_us) {
        counts->deeper_rewinds++;
    }
    if (!row->entry->has_value && (row->flags & PAST_EXCLUSIVE) == 0 && past->lives.n > 0 &&
        row_lives_at(&past->lives, &s->timeline, batch) == LIFE_NONE) {
        counts->upserts_deleted_again++;
    }
}

static uint64_t count_queued(const struct state *s, bool blind_rows)
{
    uint64_t n = 0;
    list_for_each (link, next, &s->flush.queue) {
        const struct state_pin *pin = state_queue_entry(link)->pin;
        n += blind_rows ? pin->row != NULL && pin->row->blind : pin->counted;
    }
    return n;
}

/* A change of the mappings makes no other rows blind. */
__typeof__(state_apply_maps) __real_state_apply_maps, __wrap_state_apply_maps;
void __wrap_state_apply_maps(struct state *s, struct maps *maps)
{
    const uint64_t counted = count_queued(s, false), blind = count_queued(s, true);
    __real_state_apply_maps(s, maps);
    if (count_queued(s, false) < counted && count_queued(s, true) > blind) {
        counts->increments_adopted++;
    }
}

__typeof__(state_entry_sends_nothing) __real_state_entry_sends_nothing, __wrap_state_entry_sends_nothing;
bool __wrap_state_entry_sends_nothing(const struct state *s, const struct state_entry *e)
{
    bool nothing = __real_state_entry_sends_nothing(s, e);
    if (nothing) {
        counts->unsent_rows_spared++;
    }
    return nothing;
}

/* A write of the load's key was refused if it is neither pending nor applied. */
__typeof__(loads_finish) __real_loads_finish, __wrap_loads_finish;
void __wrap_loads_finish(struct loads *l, struct load *load, struct list *ready)
{
    struct group_context *g = list_entry(l, struct group_context, loads);
    if (load->reloads && load->invalidated && load->written && overlay_find(&g->overlay, load->key) == NULL) {
        const struct state_entry *e = state_find(&g->state, load->key);
        if (e == NULL || !state_entry_dirty(e)) {
            counts->reloads_outlived_writes++;
        }
    }
    __real_loads_finish(l, load, ready);
}

/* ---- Requests ---- */

__typeof__(group_filter_lacks) __real_group_filter_lacks, __wrap_group_filter_lacks;
bool __wrap_group_filter_lacks(const struct group_context *g, struct bytes key)
{
    bool lacks = __real_group_filter_lacks(g, key);
    if (lacks) {
        counts->filter_answers++;
    }
    return lacks;
}

/* ---- Votes ---- */

/* Only roster_hand_over_for_catch_up calls this from another file. */
__typeof__(replica_resign) __real_replica_resign, __wrap_replica_resign;
void __wrap_replica_resign(struct replica *r)
{
    if (r->raft.state == RAFT_LEADER) {
        counts->resignations++;
    }
    __real_replica_resign(r);
}

void sim_cases_leader_ready(const struct sim_replica *leader)
{
    uint64_t ids[LIMIT_REPLICAS];
    unsigned n = replica_voters(&leader->replica, ids), full = 0, early = 0;
    for (unsigned i = 0; i < n; i++) {
        const struct sim_node *node = &leader->node->sim->nodes[ids[i] - 1];
        const struct sim_replica *s = &node->replicas[leader->index];
        if (node->identity.standing == STANDING_VOTER) {
            full++;
        } else if (sim_node_runs(node) && s->held && replica_caught_up(&s->replica)) {
            early++;
        }
    }
    if (full <= n / 2 && full + early > n / 2) {
        counts->elected_by_emptied++;
    }
}
