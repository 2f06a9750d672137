/* The log entries that wait for one connection (link_stream.h). Pure.
 *
 * Entries go straight to the connection's output while that is small. Else they wait here, in a queue for
 * each group, one frame for each entry. The groups take turns, and a large frame leaves in parts. All other
 * messages overtake these queues.
 *
 * libraft takes a gap for a loss, and sends everything again. So:
 * - A group's queue has consecutive entries of one leader's term, and they leave in order.
 * - A heartbeat that overtakes entries names the entry before them, which the peer has been sent.
 * - Entries are dropped before a message of a later term can overtake them. The peer would reject them in
 *   that term, and libraft would take the rejection for one of its present messages. */
#ifndef WB_RAFT_LINK_QUEUE_H
#define WB_RAFT_LINK_QUEUE_H

#include "proto/base/list.h"
#include "raft/peer/link_codec.h"

/* With so much waiting, a group that has a queue already loses further entries. */
enum { LINK_QUEUE_BYTES = 32 * 1024 * 1024 };

struct link_group_queue {
    struct list turn; /* in link_queue.turns while it has frames */
    struct list frames;
    /* The entries that were accepted last, without a gap. The frames are the end of this range. */
    raft_term term;
    raft_index prev_index, last_index;
    uint64_t write_number; /* of the last write that takes any of them */
};

struct link_queue {
    bool sends_parts; /* else the peer gets whole frames */
    size_t bytes;
    /* The owner counts the writes of its output. */
    uint64_t writes_begun, writes_done;
    struct list turns;
    struct link_group_queue groups[LIMIT_GROUPS];
};

void link_queue_init(struct link_queue *q, bool sends_parts);
void link_queue_deinit(struct link_queue *q);

/* Copy the AppendEntries @message to @output, or to the queue of @group. False: entries are lost. */
bool link_queue_add(struct link_queue *q, uint32_t group, struct raft_message message, struct buf *output);
/* Drop the entries of @group unless they were sent in @term. */
void link_queue_set_term(struct link_queue *q, uint32_t group, raft_term term);
/* Move about LINK_PIECE_BYTES to @output, from the groups whose turn it is. */
void link_queue_take(struct link_queue *q, struct buf *output);

bool link_queue_is_empty(const struct link_queue *q);
bool link_queue_has_group(const struct link_queue *q, uint32_t group);

#endif
