/* Deletes expired keys that no request asks for. Pure.
 *
 * The leader finds expired keys in memory by the state's heap, and logs their deletes. An expired row in the
 * database whose key is not in memory is found by a periodic search, loaded, and then deleted in the same
 * way. One search serves all groups that the node leads. SQL cannot select the rows of a group, so a search
 * makes a pass over all expired rows of a table, page by page, and leaves those of other nodes alone. */
#ifndef WB_NODE_EXPIRY_H
#define WB_NODE_EXPIRY_H

#include "node/group/group_siblings.h"
#include "proto/maps/maps.h"

struct load_batch;

/* Of one group. */
struct expiry {
    struct open_entry *entry;
    uint64_t next_at_ms; /* when expired keys in memory are deleted next */
};

/* The pass over the expired rows of one table. */
struct expiry_pass {
    uint64_t next_at_ms; /* of the next page */
    bool goes_on;        /* that page is not the first */
    uint64_t own_rows;   /* rows so far that this node can delete */
    uint64_t idle_rows;  /* rows of full pages that had no such row */
    /* The keys of further pages that the last answer had; the array is at the start of their memory. */
    struct bytes *ahead; /* owned; NULL: none */
    uint32_t ahead_at, ahead_n;
};

/* Of all groups of a node. */
struct expiry_search {
    struct group_siblings *groups;
    struct expiry_pass passes[1 + MAPS_MAX]; /* wb.entry, then the mappings; the index is the token */
    uint64_t next_at_ms;
    uint64_t asked_ms;
    uint32_t page_keys;
    uint32_t unanswered; /* queries in flight, one for each table */
    uint32_t last_group; /* whose loader, clock and mappings the last search used */
};

/* Delete expired keys in memory. */
void expiry_turn(struct expiry *x);
/* Delete the expired copies of mapped rows that the answered @batch has confirmed as expired or missing. */
void expiry_on_loaded(struct open_entry *entry, const struct load_batch *batch);

/* Search the database for expired rows, if that is due. Returns when it is due next. */
uint64_t expiry_search_turn(struct expiry_search *s);
void expiry_search_deinit(struct expiry_search *s);
/* The database has reported @keys as expired: one page, or several. */
void expiry_search_on_found(struct expiry_search *s, uint64_t token, const struct bytes *keys, uint32_t n);

#endif
