/* Find the rows that the database refuses in a batch with mapped tables: this module chooses which rows to
 * try next. A try is a subtransaction, which is kept if the database accepts it. Pure.
 *
 *   1. Bisect, from the whole batch down to single rows.
 *   2. Some rows fail alone only because they need another row's change, such as two rows that swap a unique
 *      value. Try all such rows together. If that fails, the cause is each row that got the same error when
 *      tried alone: leave those rows out, and try the rest again.
 *   3. If the delete of a row was accepted, but the insert that follows it was refused, refuse the delete,
 *      too, roll all tries back, and begin again. The retry repeats both, and would otherwise delete a row
 *      that the application has inserted meanwhile. A write before a refused soft delete is undone likewise.
 *
 * Step 1 gives up on a table after TABLE_SEARCH_STREAK consecutive refusals with one SQLSTATE, as when a
 * partition is missing. The table's remaining rows are then refused without a try, with that SQLSTATE. It
 * also gives up after TABLE_SEARCH_REFUSALS_MAX refusals of any kind, or TABLE_SEARCH_STREAK in a hurried
 * batch, and at a refusal that comes after `search_ms` of the table's own tries since its first. Many
 * of the remaining rows may then be good, so they get SQLSTATE_UNTRIED, which nothing discards. */
#ifndef WB_FLUSH_TABLE_WRITE_SEARCH_H
#define WB_FLUSH_TABLE_WRITE_SEARCH_H

#include "flush/flush.h"

enum { TABLE_SEARCH_STREAK = 32, TABLE_SEARCH_REFUSALS_MAX = 256 };

struct table_refusal {
    struct flush_error error;
    bool dependent; /* the row may pass together with others */
};

struct table_search {
    /* The current try. */
    uint32_t *rows; /* indexes of rows, ascending */
    uint32_t n;     /* 0 only with `rewind` */
    bool rewind;    /* roll back all earlier tries first */
    /* Set by the owner, after init. */
    const uint8_t *tables; /* the table number of each row; borrowed. NULL: never give up on a table */
    /* See table_write.followers. Both are refused if one is. Borrowed; may be NULL. */
    const uint32_t *followers;
    uint8_t thorough_from; /* from this table number on, only a streak of locked rows gives a table up */
    /* A bit for each table below 64 that may discard orphans and duplicates: no untried row may count as
     * one. */
    uint64_t discarding;
    uint64_t ordered;   /* likewise, for map_rows_must_keep_order: no row gets SQLSTATE_UNTRIED */
    bool hurried;       /* see flush_batch */
    unsigned search_ms; /* likewise */
    /* The outcome. */
    struct table_refusal **refusals; /* indexed by row; NULL: the row is written */
    uint32_t tries;
    /* Private. */
    uint32_t n_rows;
    uint32_t at;       /* step 1 has decided all rows before this index */
    uint32_t ends[72]; /* a stack: the end of each range that is still to be tried */
    uint32_t depth;
    uint32_t kept; /* accepted tries since `rewind` was last set */
    bool no_rewinds;
    uint32_t streak, streak_row; /* consecutive refusals with the table and SQLSTATE of streak_row */
    uint32_t refused[MAPS_MAX];  /* rows of each table that step 1 has refused alone, not for a lock */
    uint64_t spent_us[MAPS_MAX]; /* in tries of that table alone, since the first of these refusals */
    uint32_t joint_rows;         /* the sum of the rows of all tries in step 2 */
};

/* Begin with a try of all @n_rows rows. */
void table_search_init(struct table_search *s, uint32_t n_rows);
void table_search_deinit(struct table_search *s);

/* Record that @row is refused, without a try. */
void table_search_refuse(
    struct table_search *s, uint32_t row, const struct flush_error *error, bool dependent);
/* The first try has failed. Choose it again, without the rows that were refused since. */
void table_search_repeat(struct table_search *s);
/* Record how long the current try took, before table_search_next. Needs `tables`. */
void table_search_count_time(struct table_search *s, uint64_t took_us);
/* Record the result of the current try, and choose the next try. @error is NULL if the try was accepted;
 * @deferred says that a deferred constraint raised the error. Returns false when the search has ended. */
bool table_search_next(struct table_search *s, const struct flush_error *error, bool deferred);

#endif
