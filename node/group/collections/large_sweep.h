/* Deletes the buckets of large values (node/state/values/large_value.h) whose head is gone: it was deleted,
 * overwritten, has expired, or was never written.
 *
 * A pass lists the group's anchors in wb.entry, and walks twice over each page of them. In the first walk, a
 * transaction of the leader's own reads the key that the anchor names. If that key has no head of the
 * anchor's id, it never will. The second walk begins when this is flushed, so PostgreSQL has all buckets. It
 * first reads the key's row, because a restore can bring a head back beneath a clean copy. Then it lists and
 * deletes the buckets in steps, and then the anchor. Passes end when a group has no large value.
 *
 * A backup from between two cut batches has *stray* buckets, which their head does not name. So after a
 * rewind the second walk also visits the live values, and deletes their strays. Pure. */
#ifndef WB_NODE_LARGE_SWEEP_H
#define WB_NODE_LARGE_SWEEP_H

#include "node/group/requests/queue/request_queue.h"

enum { SWEEP_PAGE_ANCHORS = 64, SWEEP_STEP_BUCKETS = 1024 };

/* The buckets of one id that a key names. */
struct named_buckets {
    bool has_head;
    uint32_t first, end;
};

struct large_sweep {
    struct group_context *context;
    struct request_queue *queue;
    enum { SWEEP_RESTING, SWEEP_LISTING, SWEEP_BETWEEN_STEPS, SWEEP_IN_STEP } state;
    uint64_t due_ms; /* of the next pass or step */
    /* Passes go on until one has found nothing although the flush had reached this log index at its start. */
    uint64_t needed_index;
    uint64_t flushed_index; /* at the start of the pass */
    uint64_t last_batch;    /* the database must have it for the pending listing */
    uint32_t found;         /* anchors in this pass */
    /* The state.rewinds.stamp_ms up to which strays are deleted: now, and if this pass is completed. */
    uint64_t tidied_stamp_ms, tidies_stamp_ms;

    struct inner_key page[SWEEP_PAGE_ANCHORS];
    uint32_t n, at;
    uint64_t dead;    /* a bit for each anchor of the page that had no head in the first walk */
    uint64_t due;     /* a bit for each anchor of the page that the second walk has yet to visit */
    bool second_walk; /* it needs the flush to have reached awaited_index */
    uint64_t awaited_index;
    uint64_t rewound_stamp_ms;            /* state.rewinds.stamp_ms when the page was listed */
    uint32_t buckets[SWEEP_STEP_BUCKETS]; /* the numbers that the next step deletes */
    uint32_t n_buckets, next_bucket;
    struct group_request r;
    struct bytes key;                                       /* page[at] */
    enum { STEP_DONE, STEP_HAS_MORE, STEP_UNCERTAIN } step; /* what the last step has left of this anchor */
    struct named_buckets stored;                            /* by the owner's row, with OWNER_LOADED */
    enum { OWNER_UNKNOWN, OWNER_KNOWN, OWNER_LOADED } owner_state; /* in the second walk */
    struct bytes owner;                                            /* in `room` */
    uint8_t room[LIMIT_KEY_BYTES];
};

/* An anchor may have been written up to the log index @index. */
void large_sweep_need(struct large_sweep *s, uint64_t index);
void large_sweep_turn(struct large_sweep *s);
/* The answer to a listing or a load with SWEEP_TOKEN; NULL: it has failed. */
void large_sweep_on_listed(struct large_sweep *s, const struct load_result *result);

#endif
