/* Keys that are set aside: their rows cannot be written now, because others have locked them, or because they
 * must come after other rows (state_order.h). Such a key leaves its batch and waits, and later keys pass it.
 * The key is resumed by the leader or by a new write: it then enters the tail of the queue, and may be set
 * aside again.
 *
 *     batched --set aside--> waiting --resumed--> queued --> batched --flushed, or refused--> (no mark)
 *
 * Unlike a key in quarantine, such a key holds the flushed index back, and its transaction stays whole: keys
 * that are tied wait together, and enter the queue together.
 *
 * Events keep their order: an event is set aside behind the earlier events of its slot that are, and the
 * leader resumes the oldest events first. A transaction waits for the order only once, and an event that was
 * resumed does not wait for one. Otherwise a transaction and the events between its own could wait for each
 * other. */
#ifndef WB_NODE_STATE_ASIDE_H
#define WB_NODE_STATE_ASIDE_H

#include "node/state/state.h"

/* The mark of a key that was set aside. The key keeps it until its row is flushed or goes to the
 * quarantine. */
struct state_aside {
    struct list link; /* in state.aside.all */
    /* in state.aside.waiting, or empty. Keys that are tied to each other are neighbours. */
    struct list waiting;
    struct state_pin *pin;
    uint64_t first_dirty; /* index of its oldest write that the database does not have */
    uint64_t dirty_stamp_ms;
    uint64_t index; /* of the log entry that last set it aside, or resumed it */
    uint16_t slot;
    /* Resume it together with its tied neighbours in state.aside.waiting that have the same index, and either
     * the same slot or, like it, state_pin.spans_slots. */
    bool tied;
    bool for_order; /* local: it waits for state_order.h, and not for a lock or a tied row */
    bool behind;    /* only during state_aside_select: an older event of its slot waits outside the batch */
};

static inline bool state_entry_waiting(const struct state_entry *e)
{
    return state_entry_aside(e) != NULL && !list_empty(&e->pin->aside->waiting);
}

/* Set aside those of the @n @keys that are in @batch, and the keys that are tied to them. Keys of a batch of
 * retries stay in quarantine instead. Sorts @keys. */
void state_apply_set_aside(struct state *s, uint64_t batch, struct bytes *keys, size_t n);
/* If @key is waiting, queue it together with the keys that are tied to it. */
void state_apply_resume(struct state *s, struct bytes key);

/* Has a key of a transaction been set aside for which @is_sought holds? @outside_of may be NULL. */
bool state_aside_has_tied(const struct state *s, const struct state_batch *outside_of,
    bool (*is_sought)(const struct state_entry *e));

#endif
