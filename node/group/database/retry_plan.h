/* What a leader knows about the rows of its quarantine. Private to quarantine_retry.c and its parts. */
#ifndef WB_NODE_RETRY_PLAN_H
#define WB_NODE_RETRY_PLAN_H

#include "node/group/database/quarantine_retry.h"

enum { RETRY_ROWS_MAX = 256, PARENT_BUCKETS = 4096 };

/* A row that a quarantined row references, and that the database may lack. */
struct parent {
    struct list link; /* in retry_plan.parents; empty once it has arrived */
    struct parent *next;
    struct retry *child;
    const struct state *state; /* this node's replica of the parent's group */
    size_t key_len;
    uint8_t key[];
};

/* A row of the quarantine. */
struct retry {
    struct state_quarantine *q; /* see state_quarantine.holder; NULL: the row has left the quarantine */
    struct list link;           /* in retry_plan.rows */
    struct list due_link;
    struct list *due_in;     /* retry_plan.due or `given_up`, or the `due` of its table; NULL: none */
    uint64_t since_stamp_ms; /* when the plan first saw it refused */
    struct parent *parents;
    uint32_t attempts; /* q->attempts at the time when `parents` were found */
    bool waits;        /* a parent is still to be inserted, and does not wait for this row itself */
    bool in_cycle;     /* its chain of missing parents leads back to this row */
    bool woken;        /* a parent has arrived since the last refused attempt began */
    bool sent;         /* an attempt has begun since `woken` was set */
    bool chosen;       /* for the batch that is being put together */
    bool given_up;     /* its last refusal is final, as far as retry_is_given_up agrees */
};

struct retry_table {
    struct list due; /* due rows that may go only in a sample */
    /* The table's most frequent SQLSTATE, by majority vote: each refusal with this code adds one to
     * `refusals`, each other one subtracts one. The count restarts when a row that was refused with this code
     * is accepted. */
    char sqlstate[6];
    uint32_t refusals;
    bool passed; /* such a row was accepted: reset `refusals` once its batch's refusals are counted */
    uint64_t mended_stamp_ms; /* when the table last stopped refusing all rows */
};

struct retry_plan {
    uint32_t maps_changes; /* group_context.maps_changes; new mappings end the plan */
    struct list rows;      /* the sweep takes the first, and makes it the last */
    uint64_t n_rows;
    struct list due;      /* due rows that may go in a full-size batch */
    struct list given_up; /* rows to discard */
    bool fresh;           /* its refusals are older than the plan, and may be outdated */

    uint64_t changes;     /* state.quarantine.changes when the sweep began */
    bool outdated;        /* another sweep is needed */
    uint64_t unswept;     /* rows that the sweep has yet to visit */
    uint64_t sweep_at_ms; /* when the sweep may go on */
    uint64_t next_ms;     /* the earliest due time of the rows scheduled since the sweep began */

    bool sampling; /* the last batch was a sample */
    uint64_t sample_at_ms;
    uint32_t sampled_table;
    struct retry_table tables[MAPS_MAX];
    struct list parents[PARENT_BUCKETS]; /* by their keys */
};

static inline struct retry *retry_of(const struct state_quarantine *q)
{
    return q == NULL || q->holder == NULL ? NULL : list_entry(q->holder, struct retry, q);
}

/* ---- retry_parents.c ---- */

struct bytes retry_parent_key(const struct parent *p);
struct list *retry_parent_bucket(const struct quarantine_retries *rs, struct bytes key);
bool quarantine_is_orphan(const struct state_quarantine *q);
void retry_find_parents(struct quarantine_retries *rs, struct retry *r);
void retry_free_parents(struct retry *r);
/* The first parent of @r that is still to be inserted, and not by the batch that is being put together. */
const struct state_entry *retry_missing_parent(const struct retry *r);
void retry_check_parents(struct retry *r);

/* ---- retry_timing.c ---- */

/* The table of @q; NULL if it is no mapped row, or if there is no plan. */
struct retry_table *retry_table_of(const struct quarantine_retries *rs, const struct state_quarantine *q);
void retry_table_count(struct retry_table *table, const char *sqlstate);
/* If the database accepts a refused row although neither the row nor its parents have changed, the table must
 * have been repaired. */
void retry_note_passed(struct quarantine_retries *rs, const struct state_quarantine *q);
uint64_t retry_due_in_ms(struct quarantine_retries *rs, const struct state_quarantine *q, bool *in_sample);
/* Is the last refusal of @r final? */
bool retry_gives_up(const struct quarantine_retries *rs, const struct retry *r);
/* May @r be discarded with its writes up to @version? A write since the refusal may have mended the row. But
 * a hot row always has such writes, so they protect it only for a third of the wait more. */
bool retry_is_given_up(const struct quarantine_retries *rs, const struct retry *r, uint64_t version);

#endif
