/* Ends the withholding of large values after a rewind beyond the retention (node/state/state_large.h). Pure.
 *
 * For one head after the other, a transaction of the leader's own writes the value to its key. A withheld
 * head does not pass its id on, so all buckets are written anew: from the tree in memory, or else from the
 * withheld buckets and those of the database. If these are not whole, the withheld buckets are given up, and
 * the value is salvaged (large_salvage.h). If that fails too, the head is given up, and its key keeps its
 * row.
 *
 * When the new values are flushed, the withheld parts are forgotten. Until then, clients wait if they need
 * buckets. */
#ifndef WB_NODE_LARGE_REPAIR_H
#define WB_NODE_LARGE_REPAIR_H

#include "node/group/collections/large_salvage.h"
#include "node/group/requests/queue/request_queue.h"

struct large_repair {
    struct request_queue *queue;
    struct group_request r;
    enum { REPAIR_IDLE, REPAIR_WRITING, REPAIR_GIVING_UP } state;
    struct bytes key;              /* in `room` */
    uint64_t version;              /* of its head */
    struct large_salvage *salvage; /* for that head; may be NULL */
    uint64_t rewinds;              /* state.rewinds.n when `r` was submitted */
    uint64_t due_ms;
    uint64_t written_index; /* no head has been withheld since this index; 0: not known */
    uint8_t room[LIMIT_KEY_BYTES];
};

void large_repair_deinit(struct large_repair *p);
void large_repair_turn(struct large_repair *p);

/* Add to @rewind the clean heads that it may lose, and whose trees are in memory. */
void large_repair_add_heads(const struct group_context *g, struct arena *arena, Wblog__Rewind *rewind);
/* Propose that the value with the head of @version in @key lacks members. */
enum status large_repair_propose_loss(
    struct group_context *g, struct bytes key, uint64_t version, char *detail);

#endif
