/* Checks the invariant of node/state/values/large_value.h at each commit of the database. */
#include <inttypes.h>

#include "cluster-tests/sim/workloads/sim_large.h"
#include "proto/slot.h"

static void list_names(const struct large_content *content, bool has[LARGE_NAMES])
{
    memset(has, 0, LARGE_NAMES * sizeof *has);
    for (uint32_t i = 0; i < content->n && content->type != VALUE_STRING; i++) {
        if (content->items[i].name < LARGE_NAMES) {
            has[content->items[i].name] = true;
        }
    }
}

/* May @t have replaced a member of @key by another of the same name? */
static bool transaction_may_replace(const struct large_transaction *t, unsigned key)
{
    for (const struct large_command *c = t->commands; c < t->commands + t->n; c++) {
        const bool keeps = c->act == LARGE_ADD || (c->act >= LARGE_COUNT && c->act <= LARGE_READ) ||
                           c->act == LARGE_INSERT || (c->act == LARGE_REMOVE && c->type != VALUE_LIST);
        if ((c->key == key || c->other == key) && !keeps) {
            return true;
        }
    }
    return false;
}

void sim_whole_note_write(
    struct sim_large *l, const struct large_transaction *t, unsigned key, uint64_t index)
{
    const struct large_content *content = l->moments[l->newest].all[key];
    bool has[LARGE_NAMES];
    list_names(content, has);
    for (unsigned name = 0; name < LARGE_NAMES; name++) {
        uint64_t *since = &l->whole.since[key][name];
        if (!has[name] || content->expires_at_ms != 0) {
            *since = 0;
        } else if (*since == 0 || transaction_may_replace(t, key)) {
            *since = index;
        }
    }
}

void sim_whole_note_batch(struct sim_large *l, uint32_t group, const struct state *s)
{
    struct whole_batch *b = &l->whole.batches[l->whole.n_batches++ % WHOLE_BATCHES];
    *b = (struct whole_batch){.group = group,
        .id = s->applied_index,
        .flushed_index = state_flushed_index(s),
        .has_refusals = s->quarantine.n > s->quarantine.withheld || s->aside.n > 0,
        .is_old = s->level < LEVEL_WHOLE_VALUES,
        .recovers = state_recovering(s)};
    list_for_each (it, next, &s->flush.queue) {
        for (unsigned key = 0; key < LARGE_KEYS; key++) {
            b->unflushed |=
                (unsigned)(slot_of(state_entry_key(state_queue_entry(it))) == slot_of(large_key(key))) << key;
        }
    }
}

void sim_whole_before_commit(struct sim *sim, const struct fake_commit *commit)
{
    struct sim_large *l = sim->large;
    for (unsigned i = 0; l != NULL && i < WHOLE_BATCHES; i++) {
        struct whole_batch *b = &l->whole.batches[i];
        if (b->id == commit->batch && b->group == commit->group) {
            b->has_refusals = b->has_refusals || commit->n_refused > 0;
            l->whole.had_refusals = l->whole.had_refusals || b->has_refusals;
            l->whole.committing = b;
        }
    }
    for (unsigned key = 0; l != NULL && key < LARGE_KEYS; key++) {
        struct large_content stored;
        if (sim_group_of(sim, large_key(key)) == commit->group) {
            const struct large_head head = sim_large_read_rows(l, key, &stored);
            list_names(&stored, l->whole.stored[key]);
            if (l->whole.was_torn && head.serial != 0 && head.members != stored.n) {
                l->whole.is_torn[key] = true; /* a restore has brought that state back */
            }
        }
    }
}

static void check_members_stay(
    struct sim_large *l, const struct whole_batch *b, unsigned key, const struct large_content *stored)
{
    bool has[LARGE_NAMES];
    list_names(stored, has);
    for (unsigned name = 0; name < LARGE_NAMES; name++) {
        const uint64_t since = l->whole.since[key][name];
        if (l->whole.stored[key][name] && !has[name] && since != 0 && since <= b->flushed_index) {
            sim_history_fail(&l->sim->history,
                "%s: batch %" PRIu64 " takes away member %u, which still exists", large_key(key).data, b->id,
                name);
        }
    }
}

void sim_whole_after_commit(struct sim *sim)
{
    struct sim_large *l = sim->large;
    const struct whole_batch *b = l != NULL ? l->whole.committing : NULL;
    struct large_head heads[LARGE_KEYS] = {0};
    for (unsigned key = 0; b != NULL && key < LARGE_KEYS; key++) {
        struct large_content stored;
        if (sim_group_of(sim, large_key(key)) != b->group) {
            continue;
        }
        heads[key] = sim_large_read_rows(l, key, &stored);
        const bool is_lost = (l->lost >> key & 1) != 0;
        if (!b->has_refusals && !b->is_old && !b->recovers && !is_lost) {
            check_members_stay(l, b, key, &stored);
        }
        bool is_whole = heads[key].serial == 0 || heads[key].members == stored.n;
        for (unsigned other = 0; other < key && heads[key].serial != 0; other++) {
            is_whole =
                is_whole && (heads[other].serial == 0 || !large_id_equal(heads[other].id, heads[key].id));
        }
        /* A backup from between two cut batches is not whole, and a restore may lose what follows. */
        const bool is_excused = b->has_refusals || b->is_old || stored.expires_at_ms != 0 ||
                                ((l->cuts || l->whole.is_torn[key]) && (b->unflushed >> key & 1) != 0);
        l->whole.is_torn[key] = is_excused && !is_whole;
        if (l->whole.is_torn[key]) {
            l->whole.was_torn = true;
            sim->result->values_torn++;
        } else if (!is_whole && !(is_lost && l->whole.was_torn)) {
            sim_history_fail(&sim->history,
                "%s: batch %" PRIu64 " leaves %u of %u members: the value is not whole", large_key(key).data,
                b->id, stored.n, heads[key].members);
        }
    }
    if (b != NULL) {
        l->whole.committing = NULL;
    }
}
