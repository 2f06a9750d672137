/* Loads mapped collections (collections.h), in pages that follow the table's index. Many small
 * collections share one SELECT. Pure.
 *
 * The pages need no common snapshot. A row that others change meanwhile is noted in changed_members.h. A
 * row that this cluster writes is in the collection's patch: it was dirty before the first page was read, or
 * has applied since. A look at the dirty rows at the end would not do, because a row can be flushed and leave
 * memory after its page was read. */
#ifndef WB_NODE_COLLECTION_LOADS_H
#define WB_NODE_COLLECTION_LOADS_H

#include "node/group/database/invalidation.h"
#include "node/group/requests/queue/request_queue.h"

/* The collections that wait for their next page. */
struct page_queue {
    struct list collections; /* of collection.link */
    uint32_t queries;        /* in flight */
};

struct collection_loads {
    struct group_context *context;
    struct request_queue *queue;
    const struct invalidation *invalidation;
    struct list gathering;          /* of collection.link: their dirty rows are put into their patches */
    struct page_queue small, large; /* so that a large collection does not hold up small ones */
    struct list postponed;          /* of collection.link: the database has other mappings or batches */
    struct list patching;           /* of collection.link */
    struct list sent;               /* queries */
    uint64_t resume_at_ms, last_token;
    uint64_t selects;
};

void collection_loads_init(struct collection_loads *l, struct request_queue *queue);
void collection_loads_deinit(struct collection_loads *l);
/* Begin to load @key, unless it is in memory, or is no mapped collection. */
void collection_loads_begin(struct collection_loads *l, struct bytes key);
/* Take over the new loads of collections from struct loads, and go on with all. */
void collection_loads_turn(struct collection_loads *l);
/* Events of the loader. */
void collection_loads_on_loaded(struct collection_loads *l, uint64_t token, const struct load_result *result);
void collection_loads_on_failed(struct collection_loads *l, uint64_t token, const struct flush_error *error);

#endif
