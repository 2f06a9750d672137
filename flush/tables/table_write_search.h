/* The search for the refused rows of a batch with mapped tables: which rows to try next. A try is a
 * subtransaction, which stays if the database accepts it. Pure.
 *
 *   1. Bisection, from the whole batch down to single rows.
 *   2. Rows that only lacked another row's change (a reference, a unique value) are tried together. If that
 *      fails, those that had the same error alone are left out, and the rest is tried again.
 *
 * Step 1 gives a table up after TABLE_SEARCH_STREAK refusals in a row with one SQLSTATE, as when a partition
 * is missing: its other rows are refused untried. */
#ifndef WB_FLUSH_TABLE_WRITE_SEARCH_H
#define WB_FLUSH_TABLE_WRITE_SEARCH_H

#include "flush/flush.h"

enum { TABLE_SEARCH_STREAK = 32 };

struct table_refusal {
    struct flush_error error;
    bool dependent; /* the row may pass together with others */
};

struct table_search {
    /* The current try. */
    uint32_t *rows; /* rising */
    uint32_t n;
    bool rewind; /* roll back all earlier tries first */
    /* Set by the owner, after init. */
    const uint8_t *tables; /* the number of each row's table; borrowed. NULL: no table is given up */
    uint8_t thorough_from; /* tables with this number or a higher one are given up only for locks */
    /* The outcome. */
    struct table_refusal **refusals; /* by row; NULL: it is written */
    uint32_t tries;
    /* Private. */
    uint32_t n_rows;
    uint32_t at;       /* the rows before it are decided */
    uint32_t ends[72]; /* a stack: where the ranges end that are still to try */
    uint32_t depth;
    uint32_t kept; /* subtransactions */
    bool no_rewinds;
    uint32_t streak, streak_row; /* refusals in a row that were like that of this row */
    uint32_t joint_rows;         /* tried in step 2 */
};

/* Begin with a try of all @n_rows rows. */
void table_search_init(struct table_search *s, uint32_t n_rows);
void table_search_deinit(struct table_search *s);

/* Record that @row is refused, without a try. */
void table_search_refuse(
    struct table_search *s, uint32_t row, const struct flush_error *error, bool dependent);
/* Record the result of the current try, and choose the next. @error is NULL if it was accepted; @deferred
 * says that a deferred constraint raised it. False: the search has ended. */
bool table_search_next(struct table_search *s, const struct flush_error *error, bool deferred);

#endif
