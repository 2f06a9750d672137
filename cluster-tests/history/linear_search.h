/* The search for an order of one key's operations. Pure. */
#ifndef WB_CLUSTER_TESTS_LINEAR_SEARCH_H
#define WB_CLUSTER_TESTS_LINEAR_SEARCH_H

#include "cluster-tests/history/linear.h"
#include "cluster-tests/history/linear_cache.h"
#include "cluster-tests/history/linear_model.h"

/* Where the search is, besides the set of operations done. */
struct linear_position {
    struct linear_state state;
    uint32_t first, end; /* the known operations that can come next are among these; `end` is not */
    uint32_t blocker; /* the remaining known operation that ends first: the next one starts before its end */
};

/* One operation done, and what is needed to undo it. */
struct linear_frame {
    uint32_t op;
    bool no_choice; /* no other operation needs to be tried instead */
    struct linear_position before;
};

struct linear_search {
    struct linear_values values;
    struct linear_op *ops;     /* known ones by start, then unknown ones by request and start */
    uint32_t n_known, n;       /* n: of all */
    uint64_t steps, steps_max; /* operations tried */
    uint32_t unknown_max;      /* orders with more unknown operations are not tried; at first no limit */

    bool *done; /* of each operation */
    struct linear_position at;
    struct linear_frame *frames; /* the way here */
    uint32_t depth;
    uint32_t known_left; /* known operations not done */
    uint64_t done_hash[2];
    struct linear_cache visited;
    bool full; /* no memory is left for `visited` */

    /* For the explanation: the longest order that led nowhere. */
    uint32_t *longest;
    uint32_t longest_len;
    struct linear_position longest_end; /* its blocker cannot follow */
};

/* @events are @n of one key, in any order; they are borrowed until deinit. n is below 2^31. */
void linear_search_init(struct linear_search *s, const struct history_event *const *events, size_t n,
    const struct linear_limits *limits);
enum linear_status linear_search_run(struct linear_search *s);
void linear_search_deinit(struct linear_search *s);

#endif
