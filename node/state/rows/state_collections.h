/* Finds the dirty and retained rows of one mapped collection (proto/maps/maps.h) without a walk over all
 * rows. The index is local to a replica, and follows from its rows. */
#ifndef WB_NODE_STATE_COLLECTIONS_H
#define WB_NODE_STATE_COLLECTIONS_H

#include "node/state/rows/state_rows.h"

/* The number of steps that state_collection_visit needs for the present rows of the collection @key. */
uint64_t state_collection_steps(const struct state *s, struct bytes key);
/* Go on with a walk over the rows of @key for @steps, and visit the dirty ones. Rows may come and go between
 * calls. Only one walk of a key may be under way. @visit must not change the state. */
void state_collection_visit(struct state *s, struct bytes key, uint64_t steps,
    void (*visit)(void *data, const struct state_entry *e), void *data);

/* ---- For node/state only ---- */

/* Add @row to the index, if it is a member of a collection; or remove it, if it is in the index. */
void state_collection_add_row(struct state *s, struct state_row *row);
void state_collection_remove_row(struct state *s, struct state_row *row);
/* Free the index, without touching the rows. */
void state_collections_free_all(struct state *s);

#endif
