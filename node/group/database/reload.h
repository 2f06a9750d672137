/* Refreshes cached rows that differ from what PostgreSQL has stored. Pure.
 *
 * PostgreSQL can store a row differently than it was sent: it converts a text, fills in a default, runs a
 * trigger, or has columns that other programs wrote. A clean copy is simply replaced by a load. But dirty and
 * retained copies are replicated state, so only the leader may change them, through the log:
 *
 *   a retained copy   is replaced by a Reload, or removed by a Forget; requests for the key wait meanwhile
 *   a dirty copy      takes from the row the columns that no unflushed write has changed, by a logged write
 *                     for which the flush sends nothing. Counters get the sums that the row lacks
 *
 * Without the refresh of dirty copies, a key that is written all the time would never show what other
 * programs change. */
#ifndef WB_NODE_RELOAD_H
#define WB_NODE_RELOAD_H

#include "node/group/requests/open_entry.h"

struct reloads {
    struct group_context *context;
    uint64_t next_at_ms; /* when loads are started next */
};

/* Start the loads of some rows that need a reload (state.reloads). */
void reloads_start(struct reloads *r);
/* Others have changed the row @key. Load it now if an addition to its retained copy must know whether the row
 * still exists: during an outage, the addition cannot ask. */
void reload_reported_key(struct group_context *g, struct bytes key);
/* As leader, bring the rows of the answered @batch, of a mapped table, into dirty and retained copies.
 * @last_batch is from the fence row that was read with them. */
void reload_rows(struct open_entry *entry, struct load_batch *batch, uint64_t last_batch);
/* As leader, propose to remove the retained copies that differ from their rows in the answered @batch. */
void reload_forget_differing(struct request_queue *queue, struct load_batch *batch);

#endif
