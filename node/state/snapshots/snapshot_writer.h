/* Takes a snapshot in slices, while the log goes on applying. The bytes are those that state_snapshot would
 * have given at the beginning. There are three phases:
 *
 * 1. All lists but the queue are encoded. Nothing may apply meanwhile. These lists have limits of their own,
 *    which do not grow with the dirty budget, except for the quarantine and the keys that are set aside.
 * 2. The queue is encoded. Log entries may apply if they take keys only from the head of the queue, add keys
 *    only at its tail, and call snapshot_writer_save before they change a queued key.
 * 3. Any thread joins the parts, copies the large values of phase 1, and computes the checksum. */
#ifndef WB_NODE_SNAPSHOT_WRITER_H
#define WB_NODE_SNAPSHOT_WRITER_H

#include "node/state/snapshots/state_snapshot.h"
#include "proto/base/arena.h"
#include "proto/base/hash_table.h"

struct snapshot_writer {
    struct state *state; /* NULL from phase 3 on */
    struct buf *out;
    uint64_t index; /* the applied index at the beginning */
    /* phase 1 */
    struct snapshot_walk walk;
    struct buf rest; /* all that follows the queue in the message */
    struct snapshot_draft rest_draft;
    /* phase 2 */
    struct list *next; /* in the queue */
    uint64_t left;     /* keys that are still to be encoded, from `next` on */
    struct hash_table saved;
    struct arena saved_memory;
    size_t rest_at; /* where `rest` belongs in `out` */
};

/* Begin a snapshot of @s in the empty @out. @w must not move, and @s must live until the last step or until
 * snapshot_writer_deinit. */
void snapshot_writer_begin(struct snapshot_writer *w, struct state *s, struct buf *out);
/* Do about @work (snapshot_encoding_work). True: phase 2 has ended, and the output has its final length. */
bool snapshot_writer_step(struct snapshot_writer *w, uint64_t work);
/* Phase 3. Call this once, on any thread. */
void snapshot_writer_fill(struct snapshot_writer *w);
/* Call this on the state's thread, after phase 3, or instead of it to give the snapshot up. */
void snapshot_writer_deinit(struct snapshot_writer *w);

/* ---- For the code that applies the log. state.writer is set during phases 1 and 2. ---- */

static inline bool snapshot_writer_holds_all(const struct snapshot_writer *w)
{
    return w->walk.part < SNAPSHOT_PARTS;
}
/* Keep the present encoding of @e (may be NULL), if the snapshot still needs it. */
void snapshot_writer_save(struct snapshot_writer *w, const struct state_entry *e);
/* Call this before @e, the head of the queue, leaves the queue. */
void snapshot_writer_pass(struct snapshot_writer *w, const struct state_entry *e);

/* Call this before anything changes in @e, or in its row. */
static inline void state_before_change(const struct state *s, const struct state_entry *e)
{
    if (s->writer != NULL) {
        snapshot_writer_save(s->writer, e);
    }
}

#endif
