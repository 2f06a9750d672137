/* Keeps a pipeline's writes of children behind the write of their parent, when these are in different groups.
 *
 * After DEL order:7, an HSET order:7 waits at its leader for the cascade (group/requests/cascade_wait.h). If
 * the following HSET line:7:1 ran meanwhile, the cascade would remove the line. Two rules prevent that:
 *
 *   - A write of a key that this front has just deleted runs alone. That holds back all later commands, also
 *     reads, and scripts that compute the parent's id.
 *   - The front cannot know of other deletes, such as those through another node. So a write of a child waits
 *     while its connection has an unanswered write of that child's parent. */
#ifndef WB_NODE_REDIS_PORT_CASCADE_ORDER_H
#define WB_NODE_REDIS_PORT_CASCADE_ORDER_H

#include "node/redis_port/pending.h"

enum { DELETE_BUCKETS = 4096, PARENT_BUCKETS = 16384 };

/* One for each front; zero at first. Keys that share a bucket only cause a needless wait. */
struct cascade_order {
    uint64_t delete_until_ms[DELETE_BUCKETS]; /* until when a delete is recent, by the hash of its key */
    uint32_t unanswered[PARENT_BUCKETS];      /* writes of parents, by the hash of client and key */
};

/* A list of the parents that one command writes. Lives in the request's arena. */
struct parent_write;

/* Note @d, which is about to be relayed. For EXEC, @queue is the transaction; else NULL. Adds to *@writes,
 * which cascade_order_end takes when @d has its reply. Returns whether @d must run alone. */
bool cascade_order_begin(struct cascade_order *order, const struct redis_dispatch *d,
    const struct redis_queued *queue, struct parent_write **writes);
void cascade_order_end(struct redis_conn *c, const struct parent_write *writes);
/* Must @d, whose keys do not have their stored names yet, wait for a parent? */
bool cascade_order_holds(
    const struct cascade_order *order, const struct redis_dispatch *d, const struct redis_queued *queue);

/* Can a delete of the stored @key cascade in the database? */
bool redis_key_starts_cascades(const struct redis_context *context, struct bytes key);

#endif
