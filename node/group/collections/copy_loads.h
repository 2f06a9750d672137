/* Loads the copies of mapped collections (copies.h), in pages that follow the table's index. Many small
 * collections share one SELECT. Pure.
 *
 * The pages need no common snapshot. A row that others change meanwhile becomes stale (stale_rows.h). A row
 * that this cluster writes is in the copy's patch: it was dirty before the first page was read, or has
 * applied since. A look at the dirty rows at the end would not do, because a row can be flushed and leave
 * memory after its page was read. */
#ifndef WB_NODE_COPY_LOADS_H
#define WB_NODE_COPY_LOADS_H

#include "node/group/requests/request_queue.h"

/* The copies that wait for their next page. */
struct page_queue {
    struct list copies; /* of copy.link */
    uint32_t queries;   /* in flight */
};

struct copy_loads {
    struct group_context *context;
    struct request_queue *queue;
    struct list gathering;          /* of copy.link: their dirty rows are put into their patches */
    struct page_queue small, large; /* so that a large collection does not hold up small ones */
    struct list postponed;          /* of copy.link: the database has other mappings */
    struct list patching;           /* of copy.link */
    struct list sent;               /* queries */
    uint64_t resume_at_ms, last_token;
    uint64_t selects;
};

void copy_loads_init(struct copy_loads *l, struct request_queue *queue);
void copy_loads_deinit(struct copy_loads *l);
/* Begin to load @key, unless it has a copy, or is no mapped collection. */
void copy_loads_begin(struct copy_loads *l, struct bytes key);
/* Take over the new loads of collections from struct loads, and go on with all. */
void copy_loads_turn(struct copy_loads *l);
/* Events of the loader. */
void copy_loads_on_loaded(struct copy_loads *l, uint64_t token, const struct load_result *result);
void copy_loads_on_failed(struct copy_loads *l, uint64_t token, const struct flush_error *error);

#endif
