#include "node/state/state_large.h"

#include <stdlib.h>

#include "node/state/state_dropped.h"
#include "node/state/state_internal.h"
#include "node/state/values/large_value.h"
#include "proto/base/alloc.h"
#include "proto/slot.h"

static bool entry_is_part(const struct state_entry *e)
{
    return key_is_part(state_entry_key(e));
}

struct bytes state_large_owner(const struct state *s, struct bytes key)
{
    struct inner_key room;
    struct large_anchor anchor;
    const struct state_entry *e =
        key_is_part(key) ? state_find(s, inner_key_make(INNER_ANCHOR, inner_key_id(key), 0, &room)) : NULL;
    return state_entry_present(e) && large_anchor_decode(value_bytes(state_entry_value(e)), &anchor)
               ? anchor.owner
               : key;
}

/* ---- Cut batches ---- */

static bool entry_may_hide_members(const struct state_entry *e)
{
    return state_entry_is_head(e) || (!e->has_value && entry_is_part(e));
}

bool state_large_needs_order(const struct state *s, uint32_t rows)
{
    for (struct list *link = s->flush.queue.next; link != &s->flush.queue && rows-- > 0; link = link->next) {
        if (entry_may_hide_members(state_queue_entry(link))) {
            return s->level >= LEVEL_WHOLE_VALUES;
        }
    }
    return false;
}

/* The rows of a slot that go first, by the index at which they became dirty. A delete does not tell its key,
 * which may have another id or a flat value by now. So the order is kept for whole slots. */
struct slot_order {
    uint64_t keys_upto, parts_upto;
};

static struct slot_order *slot_order_of(struct slot_order *slots, const struct state_entry *e)
{
    return &slots[slot_of(state_entry_key(e))];
}

static void raise_index(uint64_t *index, uint64_t to)
{
    *index = to > *index ? to : *index;
}

/* @e gets the age of the @oldest row, which keeps the queue sorted. */
static void take_from_queue(struct state_entry *e, const struct dirty_place *oldest, struct list *to)
{
    e->pin->queued.first_dirty = oldest->first_dirty;
    e->pin->queued.dirty_stamp_ms = oldest->dirty_stamp_ms;
    list_remove(&e->pin->queued.link);
    list_push_back(to, &e->pin->queued.link);
}

static void take_keys(
    struct state *s, struct slot_order *slots, const struct dirty_place *oldest, struct list *to)
{
    list_for_each (link, tmp, &s->flush.queue) {
        struct state_entry *e = state_queue_entry(link);
        if (e->has_value && e->type != VALUE_STRING && !e->mapped && !entry_is_part(e) &&
            e->pin->queued.first_dirty <= slot_order_of(slots, e)->keys_upto) {
            raise_index(
                &slot_order_of(slots, e)->parts_upto, state_entry_is_head(e) ? state_entry_written(s, e) : 0);
            take_from_queue(e, oldest, to);
        }
    }
}

static void take_new_parts(
    struct state *s, struct slot_order *slots, const struct dirty_place *oldest, struct list *to)
{
    list_for_each (link, tmp, &s->flush.queue) {
        struct state_entry *e = state_queue_entry(link);
        if (e->has_value && e->pin->created && entry_is_part(e) &&
            e->pin->queued.first_dirty <= slot_order_of(slots, e)->parts_upto) {
            take_from_queue(e, oldest, to);
        }
    }
}

void state_large_order_queue(struct state *s, uint32_t rows)
{
    if (!state_large_needs_order(s, rows)) {
        return;
    }
    CHECK(s->writer == NULL && "see state_flush_begin_reorders");
    struct slot_order *slots = xcalloc(SLOT_COUNT, sizeof *slots);
    for (struct list *link = s->flush.queue.next; link != &s->flush.queue && rows-- > 0; link = link->next) {
        const struct state_entry *e = state_queue_entry(link);
        if (entry_may_hide_members(e)) {
            raise_index(&slot_order_of(slots, e)->keys_upto,
                e->has_value ? e->pin->queued.first_dirty : state_entry_written(s, e));
        }
    }
    const struct dirty_place oldest = state_queue_entry(s->flush.queue.next)->pin->queued;
    struct list keys, ordered;
    list_init(&keys);
    list_init(&ordered);
    take_keys(s, slots, &oldest, &keys);
    if (!list_empty(&keys)) {
        take_new_parts(s, slots, &oldest, &ordered);
        list_splice_back(&ordered, &keys);
        list_splice_back(&ordered, &s->flush.queue);
        list_splice_back(&s->flush.queue, &ordered);
        s->flush.reordered_index = s->applied_index;
    }
    free(slots);
}

/* ---- Rewinds ---- */

bool state_large_undo(const struct state *s, struct state_entry *e)
{
    if (s->level >= LEVEL_WHOLE_VALUES && entry_is_part(e)) {
        e->pin->created = true; /* the database may lack the row again */
        e->pin->had_no_row = false;
    }
    return s->level >= LEVEL_WHOLE_VALUES && (entry_is_part(e) || state_entry_is_head(e));
}

static void withhold_entry(struct state *s, struct state_entry *e, uint64_t first_dirty, uint64_t stamp_ms)
{
    if (state_entry_withheld(e) || e->mapped || (!state_entry_is_head(e) && !entry_is_part(e))) {
        return;
    }
    if (state_entry_queued(e)) {
        state_aside_leave(s, e);
        state_unqueue(s, e);
    } else {
        state_quarantine_leave(s, e);
    }
    struct state_quarantine *q = state_quarantine_enter(
        s, e, first_dirty, stamp_ms, SQLSTATE_WITHHELD, bytes_from_text(STATE_WITHHELD_TEXT));
    q->attempts = 1;
    q->refused_stamp_ms = s->stamp_ms;
    q->refused_version = e->version;
}

void state_large_withhold(struct state *s)
{
    if (s->level < LEVEL_WHOLE_VALUES) {
        return;
    }
    list_for_each (link, tmp, &s->quarantine.rows) {
        const struct state_quarantine *q = list_entry(link, struct state_quarantine, link);
        withhold_entry(s, q->entry, q->first_dirty, q->dirty_stamp_ms);
    }
    list_for_each (link, tmp, &s->flush.queue) {
        struct state_entry *e = state_queue_entry(link);
        withhold_entry(s, e, e->pin->queued.first_dirty, e->pin->queued.dirty_stamp_ms);
    }
}

const struct state_entry *state_large_withheld_head(const struct state *s)
{
    list_for_each (link, tmp, &s->quarantine.rows) {
        const struct state_quarantine *q = list_entry(link, struct state_quarantine, link);
        if (q->withheld && !entry_is_part(q->entry)) {
            return q->entry;
        }
    }
    return NULL;
}

/* Forget the withheld parts of @id, and record their members as writes of the key of @w. */
static void give_up_parts(
    struct state *s, struct dropped_write w, struct large_id id, state_forgotten_fn *forgotten, void *data)
{
    w.detail = NULL;
    list_for_each (link, tmp, &s->quarantine.rows) {
        struct state_entry *e = list_entry(link, struct state_quarantine, link)->entry;
        const struct bytes key = state_entry_key(e);
        if (!state_entry_withheld(e) || !key_is_part(key) || !large_id_equal(inner_key_id(key), id)) {
            continue;
        }
        if (e->has_value && key_is_inner_of(key, INNER_BUCKET)) {
            w.type = e->type;
            w.value = state_entry_value(e);
            state_add_record(s, &w, e->version);
        }
        forgotten(data, key);
        state_forget_dirty(s, e);
    }
}

bool state_large_parts_given_up(const struct state_entry *e)
{
    return state_entry_withheld(e) && state_entry_quarantine(e)->attempts > 1;
}

void state_apply_incomplete(struct state *s, struct bytes key, uint64_t version, const char *detail,
    state_forgotten_fn *forgotten, void *data)
{
    struct dropped_write w = {.reason = DROP_INCOMPLETE, .detail = detail, .key = key};
    struct state_entry *e = state_find(s, key);
    struct large_head head;
    if (state_entry_withheld(e) && e->version == version) {
        if (state_entry_quarantine(e)->attempts++ > 1) {
            state_forget_dirty(s, e);
            return;
        }
        if (state_entry_is_head(e) && large_head_decode(e->type, state_entry_value(e), &head)) {
            give_up_parts(s, w, head.id, forgotten, data);
        }
    }
    state_add_record(s, &w, s->applied_index);
    state_count_lost(s, 1, LOSS_INCOMPLETE);
    CHECK(key.len <= sizeof s->lost.incomplete.key);
    if (key.len > 0) {
        memcpy(s->lost.incomplete.key, key.data, key.len);
    }
    s->lost.incomplete.key_len = (uint32_t)key.len;
    s->lost.incomplete.index = s->applied_index;
}

void state_apply_release(struct state *s, state_forgotten_fn *forgotten, void *data)
{
    if (state_large_withheld_head(s) != NULL) {
        return;
    }
    list_for_each (link, tmp, &s->quarantine.rows) {
        struct state_entry *e = list_entry(link, struct state_quarantine, link)->entry;
        if (state_entry_withheld(e)) {
            forgotten(data, state_entry_key(e));
            state_forget_dirty(s, e);
        }
    }
}

bool state_large_may_be_salvaged(const struct state *s, const struct state_entry *e)
{
    return (s->lost.causes & LOSS_INCOMPLETE) != 0 && e->type != VALUE_STRING &&
           large_flat_bytes(e->type, state_entry_value(e)) > LIMIT_VALUE_BYTES / 2 &&
           state_entry_written(s, e) <= s->lost.incomplete.repaired_index;
}
