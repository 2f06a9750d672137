/* Restores a snapshot in slices. The new state is built beside the old one, which stays in use until
 * state_restore_finish. The old state is then freed in slices too. */
#ifndef WB_NODE_STATE_RESTORE_H
#define WB_NODE_STATE_RESTORE_H

#include "node/state/state.h"

struct state_restore;

/* Begin to read @snapshot, which is borrowed until the last step, into a successor of @s. Never NULL. */
struct state_restore *state_restore_begin(const struct state *s, struct bytes snapshot);
/* Like state_restore_begin, but the successor is the state of a new group. */
struct state_restore *state_restore_begin_empty(const struct state *s);
/* Do about @work, in the unit of snapshot_encoding_work. True: nothing is left to do. */
bool state_restore_step(struct state_restore *r, uint64_t work);
/* Do the remaining steps, and replace @s. The results are those of state_restore. */
enum status state_restore_finish(struct state_restore *r, struct state *s);
/* After state_restore_finish: free some keys of the state that is no longer needed. True: none is left. */
bool state_restore_release(struct state_restore *r);
/* Free all that is left, at any time. NULL is allowed. */
void state_restore_destroy(struct state_restore *r);

#endif
