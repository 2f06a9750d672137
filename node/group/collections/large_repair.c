#include "node/group/collections/large_repair.h"

#include "node/group/requests/transaction_internal.h"
#include "node/state/state_large.h"
#include "proto/base/check.h"
#include "proto/pb.h"

enum { RETRY_MS = 100, REWIND_HEADS_MAX = 4096 };

void large_repair_add_heads(const struct group_context *g, struct arena *arena, Wblog__Rewind *rewind)
{
    const struct state *s = &g->state;
    const uint64_t lost_from = state_rewind_loses_from(s, rewind->last_batch);
    if (s->level < LEVEL_WHOLE_VALUES || lost_from == 0) {
        return;
    }
    rewind->heads = arena_alloc(arena, REWIND_HEADS_MAX * sizeof(Wblog__Write *));
    list_for_each (it, next, &g->collections.ready) {
        const struct collection *c = list_entry(it, struct collection, link);
        const struct state_entry *e = c->large != NULL ? state_find(s, collection_owner(c)) : NULL;
        struct large_head head;
        if (e == NULL || !state_entry_is_head(e) || state_entry_dirty(e) || e->mapped ||
            state_entry_outdated(s, e) || e->version < state_version(s, lost_from, 0) ||
            overlay_find(&g->overlay, state_entry_key(e)) != NULL || rewind->n_heads == REWIND_HEADS_MAX ||
            !large_head_decode(e->type, state_entry_value(e), &head) ||
            !large_head_has_tree(&head, c->value)) {
            continue;
        }
        Wblog__Write *w = rewind->heads[rewind->n_heads++] = arena_alloc(arena, sizeof *w);
        wblog__write__init(w);
        w->has_value = w->has_type = w->has_expires_at_ms = 1;
        w->key = pb_borrow(state_entry_key(e));
        w->value = pb_borrow(value_bytes(state_entry_value(e)));
        w->type = e->type;
        w->expires_at_ms = state_entry_expires_at_ms(e);
    }
}

enum status large_repair_propose_loss(
    struct group_context *g, struct bytes key, uint64_t version, char *detail)
{
    Wblog__Incomplete loss = WBLOG__INCOMPLETE__INIT;
    loss.key = pb_borrow(key);
    loss.version = version;
    loss.detail = detail;
    return group_propose(g, LOG_COMMAND(INCOMPLETE, incomplete, &loss), LOG_ESSENTIAL, &g->hold);
}

void large_repair_deinit(struct large_repair *p)
{
    large_salvage_destroy(p->salvage);
    p->salvage = NULL;
}

/* Was the last request submitted for the withheld @head, as it and the database are now? */
static bool repair_is_for(const struct large_repair *p, const struct state_entry *head)
{
    return head->version == p->version && p->rewinds == p->queue->context->state.rewinds.n &&
           (p->salvage != NULL) == state_large_parts_given_up(head);
}

static enum status evaluate_repair(struct group_request *r, struct transaction *t)
{
    const struct large_repair *p = list_entry(r, struct large_repair, r);
    const struct key_lookup *k = transaction_lookup(t, r->keys[0]);
    if (k->pending != NULL || !state_entry_withheld(k->entry) || !repair_is_for(p, k->entry)) {
        return STATUS_CONDITION_FAILED;
    }
    if (p->salvage != NULL) {
        return large_salvage_evaluate(p->salvage, t, state_entry_expires_at_ms(k->entry));
    }
    /* With an expiry in the past, this is a delete. */
    transaction_put(t, r->keys[0], k->entry->type, value_ref(state_entry_value(k->entry)),
        state_entry_expires_at_ms(k->entry));
    return STATUS_OK;
}

static void repair_done(struct group_request *r)
{
    struct large_repair *p = list_entry(r, struct large_repair, r);
    const bool is_final =
        r->status == STATUS_CORRUPT || r->status == STATUS_INVALID || r->status == STATUS_TOO_BIG;
    p->state = is_final ? REPAIR_GIVING_UP : REPAIR_IDLE;
    p->due_ms = p->queue->context->now_ms + (is_final || r->status == STATUS_OK ? 0 : RETRY_MS);
    group_wake(p->queue->context);
}

static void submit_repair(struct large_repair *p, const struct state_entry *head)
{
    INVARIANT(state_entry_withheld(head) && p->state != REPAIR_WRITING);
    p->key = bytes_of(memcpy(p->room, head->key, head->key_len), head->key_len);
    if (!repair_is_for(p, head)) {
        large_salvage_destroy(p->salvage);
        p->salvage = state_large_parts_given_up(head) ? large_salvage_create(p->key, head) : NULL;
    }
    p->version = head->version;
    p->rewinds = p->queue->context->state.rewinds.n;
    p->r = (struct group_request){.op = GROUP_TRANSACTION,
        .own = true,
        .conn_id = GROUP_OWN_CONN_ID - 1,
        .n = 1,
        .keys = &p->key,
        .transaction = {.evaluate = evaluate_repair},
        .done = repair_done};
    if (p->salvage != NULL) {
        large_salvage_prepare(p->salvage, p->queue->context, &p->r);
    }
    p->state = REPAIR_WRITING;
    p->written_index = 0;
    request_queue_submit(p->queue, &p->r);
    group_wake_at(p->queue->context, p->queue->context->now_ms);
}

static void release_when_flushed(struct large_repair *p)
{
    struct group_context *g = p->queue->context;
    if (p->written_index == 0) {
        p->written_index = p->queue->urgent_index = g->state.applied_index;
    }
    if (state_passed_index(&g->state) >= p->written_index) {
        Wblog__Release release = WBLOG__RELEASE__INIT;
        (void)group_propose(g, LOG_COMMAND(RELEASE, release, &release), LOG_ESSENTIAL, &g->hold);
    }
}

void large_repair_turn(struct large_repair *p)
{
    static char detail[] =
        "a restore beyond the retention has lost writes, so this value has only members of the backup";
    struct group_context *g = p->queue->context;
    if (p->state == REPAIR_WRITING) {
        return;
    }
    if (g->state.quarantine.withheld == 0 || !group_serves(g)) {
        if (p->salvage != NULL) {
            large_repair_deinit(p);
        }
        p->state = REPAIR_IDLE;
        p->written_index = 0;
        return;
    }
    if (g->now_ms >= p->due_ms) {
        const struct state_entry *head = state_large_withheld_head(&g->state);
        p->due_ms = g->now_ms + RETRY_MS;
        if (head == NULL) {
            release_when_flushed(p);
        } else if (p->state != REPAIR_GIVING_UP || !repair_is_for(p, head)) {
            submit_repair(p, head);
        } else if (overlay_find(&g->overlay, p->key) == NULL) {
            (void)large_repair_propose_loss(g, p->key, p->version, detail);
        }
    }
    group_wake_at(g, p->due_ms);
}
