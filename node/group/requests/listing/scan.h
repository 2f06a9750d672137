/* Evaluates scans: one step over the keys in memory, or one step of a listing of all keys. Pure. */
#ifndef WB_NODE_SCAN_H
#define WB_NODE_SCAN_H

#include "node/group/requests/queue/request_queue.h"

struct scans {
    struct group_context *context;
    struct request_queue *queue;
    uint64_t last_token; /* of the newest page */
    uint32_t pages;      /* that the database was asked for, and has not answered */
};

/* Evaluate @r, a GROUP_SCAN. */
void scans_evaluate(struct scans *s, struct group_request *r);
/* Events of the loader, for a token with LISTING_TOKEN. */
void scans_on_page(struct scans *s, uint64_t token, const struct load_result *result);
void scans_on_page_failed(struct scans *s, uint64_t token, const struct flush_error *error);

#endif
