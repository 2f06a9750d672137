/* The encoder of snapshots, which can stop after any element of a list and go on later. For node/state
 * only. */
#ifndef WB_NODE_STATE_SNAPSHOT_H
#define WB_NODE_STATE_SNAPSHOT_H

#include "node/state/snapshots/snapshot_draft.h"

/* The parts of the message, in their order. */
enum snapshot_part {
    PART_SCALARS,
    PART_QUEUE,
    PART_BATCHES,
    PART_SESSIONS,
    PART_RESULTS,
    PART_SESSION_LIMITS,
    PART_QUARANTINE,
    PART_FLUSHED,
    PART_SETTINGS,
    PART_ASIDE,
    PART_WAITING,
    PART_SLOTS,
    PART_WRITE_IDS,
    PART_WRITE_ID_LIMITS,
    SNAPSHOT_PARTS
};

/* What is encoded next. All zero: the start of the message. */
struct snapshot_walk {
    enum snapshot_part part;
    struct list *next; /* in the list of that part; NULL: the first element */
};

/* The work of encoding an element of @bytes, in the unit of replica_config.snapshot_step_work: roughly half
 * a nanosecond. */
static inline uint64_t snapshot_encoding_work(size_t bytes)
{
    return 128 + 2 * (uint64_t)bytes;
}

/* Encode elements into @draft until about @work is done. True: the message has ended. The replicated part of
 * @s must not change between the calls. */
bool snapshot_walk_step(
    struct snapshot_walk *walk, const struct state *s, struct snapshot_draft *draft, uint64_t work);
/* Encode PART_SCALARS, or one element of PART_QUEUE. */
void snapshot_put_scalars(const struct state *s, struct buf *out);
void snapshot_put_queued(const struct state_entry *e, struct snapshot_draft *draft);
/* Prefetch what a walk over the queue needs after @link. */
void snapshot_fetch_queued(const struct state *s, struct list *link);

/* Append a header to @out, and reserve about the size of the whole snapshot. */
void snapshot_put_header(const struct state *s, struct buf *out);
/* Append a whole snapshot to the output of @draft, which has its values. */
void snapshot_put_whole(const struct state *s, struct snapshot_draft *draft);
/* Set length and hash in the header of the snapshot at @data. */
void snapshot_seal(uint8_t *data, size_t len);

#endif
