/* Read-through: sends the misses that have gathered as one SELECT for each table, and puts the answer into
 * memory. A row becomes a clean entry; a missing row is remembered as an absence. Pure. */
#ifndef WB_NODE_READ_THROUGH_H
#define WB_NODE_READ_THROUGH_H

#include "node/group/collections/collection_loads.h"
#include "node/group/requests/open_entry.h"

struct read_through {
    struct group_context *context;
    struct request_queue *queue;
    struct open_entry *entry;
    struct collection_loads *collection_loads;
    uint64_t resume_at_ms;    /* when the postponed loads are sent again */
    uint64_t gather_until_ms; /* how long new loads may wait for the answer to the last SELECT */
    uint64_t selects;
};

/* Finish the held loads that are done, and send the new ones. */
void read_through_turn(struct read_through *t);
/* Events of the loader. */
void read_through_on_loaded(struct read_through *t, uint64_t token, const struct load_result *result);
void read_through_on_failed(struct read_through *t, uint64_t token, const struct flush_error *error);

#endif
