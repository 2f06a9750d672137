/* The log entries that wait to be sent on one connection (link_stream.h). Pure.
 *
 * Entries go straight into the connection's output buffer while that buffer is small. Otherwise they wait
 * here, in one queue for each group, with one frame for each entry. The groups take turns, and a large frame
 * is sent in parts. All other messages, such as heartbeats and votes, overtake the queues.
 *
 * libraft treats a gap between messages as a loss, and then sends everything again. Three rules avoid gaps:
 * - A group's queue holds consecutive entries that were sent in one term, and they leave in order.
 * - A heartbeat that overtakes entries gets a lower prev_log_index: that of the last entry before the queue,
 *   which has already been sent.
 * - Queued entries are dropped before a message of a later term can overtake them. The peer would reject them
 *   with that later term, and libraft would take the rejection for the answer to a current message. */
#ifndef WB_RAFT_LINK_QUEUE_H
#define WB_RAFT_LINK_QUEUE_H

#include "proto/base/list.h"
#include "raft/peer/link_codec.h"

/* When this many bytes wait in all queues together, further entries are dropped for each group whose queue is
 * not empty. */
enum { LINK_QUEUE_BYTES = 32 * 1024 * 1024 };

struct link_group_queue {
    struct list turn; /* in link_queue.turns while the group has frames */
    struct list frames;
    /* The latest gapless range of entries that was accepted, from prev_index + 1 to last_index. `frames`
     * holds the end of this range; the beginning has gone to the output already. */
    raft_term term;
    raft_index prev_index, last_index;
    uint64_t write_number; /* the number of the last write to the socket that carries entries of this range */
    uint64_t repeat_ms;    /* by link_queue.now_ms: a large entry of this range is not repeated before */
};

struct link_queue {
    bool sends_parts; /* false: the peer does not understand parts, and gets whole frames */
    size_t bytes;
    uint64_t now_ms; /* the sum of all ticks */
    /* How many writes of the output buffer to the socket have begun, and ended. The queue's owner counts
     * them. */
    uint64_t writes_begun, writes_done;
    /* The groups that have frames, in the order in which they are served. */
    struct list turns;
    struct link_group_queue groups[LIMIT_GROUPS];
};

void link_queue_init(struct link_queue *q, bool sends_parts);
void link_queue_deinit(struct link_queue *q);

/* Copy the AppendEntries @message to @output, or to the queue of @group. False: entries are lost. */
bool link_queue_add(struct link_queue *q, uint32_t group, struct raft_message message, struct buf *output);
/* Drop the queued entries of @group, unless libraft sent them in @term. */
void link_queue_set_term(struct link_queue *q, uint32_t group, raft_term term);
/* Move about LINK_PIECE_BYTES to @output, from the groups whose turn it is. */
void link_queue_take(struct link_queue *q, struct buf *output);

void link_queue_tick(struct link_queue *q, unsigned tick_ms);

bool link_queue_is_empty(const struct link_queue *q);
bool link_queue_has_group(const struct link_queue *q, uint32_t group);

#endif
