/* Builds the node's key filter (key_filter.h) by reading all keys of wb.entry, a page at a time, with pauses.
 * It keeps the keys of the groups that the node holds. A scan begins when the filter does not cover one of
 * them, or has the wrong size; the old filter serves meanwhile. Pure.
 *
 * A page counts only if it comes from the database that each group's state describes. A follower may be
 * behind that database, so the scan waits until the follower has applied the batch that the page names. */
#ifndef WB_NODE_KEY_SCAN_H
#define WB_NODE_KEY_SCAN_H

#include "flush/loader.h"
#include "node/group/group_siblings.h"
#include "proto/base/buf.h"

/* The page that was asked for last. */
struct key_page {
    bool answered;                       /* and not yet checked */
    uint64_t batch_min[LIMIT_GROUPS];    /* state.flush.last_batch when the page was asked for */
    uint64_t last_batches[LIMIT_GROUPS]; /* of the database */
    uint32_t n, kept;                    /* its keys, and those of groups that the node holds */
    struct buf next_first;               /* where the following page begins */
};

struct key_scan {
    struct group_siblings *groups;
    bool asking; /* for a page */
    uint64_t asked_ms;
    uint64_t next_at_ms; /* of the next page or scan */

    uint64_t began_ms;
    struct buf first; /* the lowest key of the next page */
    uint64_t rows;    /* kept of the pages so far */
    struct key_page page;
    uint64_t rows_of_last, scans; /* of completed scans */
};

void key_scan_deinit(struct key_scan *s);
/* Returns when the next turn is due. */
uint64_t key_scan_turn(struct key_scan *s);
/* The answer to loader_ops.list_keys; @result is NULL if it has failed. */
void key_scan_on_answer(struct key_scan *s, const struct load_result *result);

#endif
