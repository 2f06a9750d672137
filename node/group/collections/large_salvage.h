/* Writes a withheld large value with the members that the restored database has for its id (large_repair.h).
 * The row of its key would not do: it lacks a later RENAME, and a later change of the expiry.
 *
 * Each step is one request. The first reads the anchor, the next ones the buckets, and the last writes.
 * Pure. */
#ifndef WB_NODE_LARGE_SALVAGE_H
#define WB_NODE_LARGE_SALVAGE_H

#include "node/group/requests/queue/request_queue.h"

struct large_salvage;

/* @key, that of @head, is borrowed. */
struct large_salvage *large_salvage_create(struct bytes key, const struct state_entry *head);
/* @s may be NULL. */
void large_salvage_destroy(struct large_salvage *s);
/* Give @r the keys of the next step. The first is the head's. */
void large_salvage_prepare(struct large_salvage *s, struct group_context *g, struct group_request *r);
/* May be repeated within a step. CORRUPT: the database has no such value. */
enum status large_salvage_evaluate(struct large_salvage *s, struct transaction *t, uint64_t expires_at_ms);

#endif
