/* What the statements of flush/tables/ do to the rows of fake_rows.h. test/fake_flush_test.c compares this
 * with the real flush and a real server. */
#ifndef WB_SIM_FAKE_FLUSH_H
#define WB_SIM_FAKE_FLUSH_H

#include "cluster-tests/sim/fakes/fake_rows.h"
#include "flush/flush.h"

/* One try of the mapped rows of a batch. */
struct fake_flush {
    /* Set by the caller; borrowed. */
    const struct fake_schema *schema;
    const struct fake_rows *before;
    const struct flush_table_row *writes;
    size_t n;
    uint64_t now_ms;
    /* The result. */
    struct fake_violation violation;
    size_t refused;         /* with a violation: its place in `writes` */
    struct fake_rows after; /* without a violation */
    bool cascaded[FAKE_ROWS];
};

/* Returns whether the tables accept all writes. Aborts if a write breaks the contract of flush.h. */
bool fake_flush_try(struct fake_flush *f);
/* See flusher_events.stored. */
bool fake_flush_is_exact(const struct fake_rows *rows, const struct flush_table_row *w);
/* Does @w lock the row @row: its own, its parent, or a child to which it cascades? */
bool fake_flush_locks(const struct fake_schema *schema, const struct fake_rows *rows,
    const struct flush_table_row *w, unsigned row);
/* What @w adds to @column. */
int64_t fake_flush_added(const struct flush_table_row *w, unsigned column);
/* The row that the event @w inserts. */
struct fake_tuple fake_flush_event(const struct fake_schema *schema, const struct flush_table_row *w);

#endif
