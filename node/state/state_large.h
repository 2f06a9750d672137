/* Keeps large values (values/large_value.h) whole in the database, from level 7 on. Pure.
 *
 * **A cut batch** has only a part of a transaction. The rows of a value then go in this order: new buckets,
 * the head, deletes. The old head does not name the new buckets, and the new head not the deleted ones.
 *
 * **A rewind beyond the retention** may have lost any bucket. So all dirty heads and parts are *withheld*:
 * they wait in quarantine, and are never flushed. The leader writes each value again under a new id if it can
 * get all members (node/group/collections/large_repair.h). Otherwise the members of the backup stay. */
#ifndef WB_NODE_STATE_LARGE_H
#define WB_NODE_STATE_LARGE_H

#include "node/state/state.h"

#define SQLSTATE_WITHHELD   "WB009"
#define STATE_WITHHELD_TEXT "the restored database may lack members: the cache is writing the value again"

static inline bool state_entry_withheld(const struct state_entry *e)
{
    return e != NULL && state_entry_quarantine(e) != NULL && state_entry_quarantine(e)->withheld;
}

/* The key to which the part @key belongs, borrowed from its anchor. If that is not in memory, or @key is no
 * part: @key. */
struct bytes state_large_owner(const struct state *s, struct bytes key);

/* Would state_large_order_queue have to look beyond the first @rows of the queue? */
bool state_large_needs_order(const struct state *s, uint32_t rows);
/* Reorder the queue so that a batch can end anywhere within the first @rows. */
void state_large_order_queue(struct state *s, uint32_t rows);

/* Call this if the batch of @e has not written it, or is undone. Returns whether @e is a head or a part. */
bool state_large_undo(const struct state *s, struct state_entry *e);
/* No batch may be in flight, and no key that is set aside may wait. */
void state_large_withhold(struct state *s);

/* Is called with the key of each dirty part that is forgotten. */
typedef void state_forgotten_fn(void *data, struct bytes key);

/* The value @key lacks members: count and record that. If its head is withheld with @version, also give up
 * its parts. A second such call only gives up the head. */
void state_apply_incomplete(struct state *s, struct bytes key, uint64_t version, const char *detail,
    state_forgotten_fn *forgotten, void *data);
/* Is @e a withheld head whose parts were given up? */
bool state_large_parts_given_up(const struct state_entry *e);
/* Forget the withheld parts, unless a head is still withheld. */
void state_apply_release(struct state *s, state_forgotten_fn *forgotten, void *data);
/* While a loss of members is reported: may the repair have given @e the members of a backup? */
bool state_large_may_be_salvaged(const struct state *s, const struct state_entry *e);
/* A head that is withheld, or NULL. */
const struct state_entry *state_large_withheld_head(const struct state *s);

#endif
