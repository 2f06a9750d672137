/* Limit a node's connections for flushing. A slot (unrelated to the slots of keys) is the right to one
 * connection; the node's groups wait for a slot first come, first served. Pure.
 *
 * A group asks for a slot when one of its rows is due, so the group that has waited longest has the oldest
 * rows. No group is forced to give up its slot: each holder polls flush_slots_wanted, and releases the slot
 * between two batches. */
#ifndef WB_FLUSH_FLUSH_SLOTS_H
#define WB_FLUSH_FLUSH_SLOTS_H

#include <stdbool.h>

#include "proto/base/list.h"

struct flush_slots {
    unsigned max, used;
    struct list waiting; /* of flush_slot.link */
};

/* One group's slot, or its place in the queue. */
struct flush_slot {
    struct list link; /* in flush_slots.waiting while it waits */
    bool waiting, held;
    void (*granted)(void *data); /* called when a waiting slot becomes held */
    void *data;
};

void flush_slots_init(struct flush_slots *s, unsigned max);
void flush_slot_init(struct flush_slot *slot, void (*granted)(void *data), void *data);

/* Acquire a slot. Returns true if @slot is held at once. Otherwise it waits; `granted` is called later,
 * from within flush_slots_release of another slot, or flush_slots_resize. */
bool flush_slots_acquire(struct flush_slots *s, struct flush_slot *slot);
/* Release @slot, or stop waiting for it. Does nothing if it is neither held nor waiting. */
void flush_slots_release(struct flush_slots *s, struct flush_slot *slot);
/* Whether a group should release its slot: another group waits, or a resize has left more slots held than the
 * limit allows. */
bool flush_slots_wanted(const struct flush_slots *s);
/* Change the number of slots to @max (at least 1). */
void flush_slots_resize(struct flush_slots *s, unsigned max);

#endif
