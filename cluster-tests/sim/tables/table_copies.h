/* The leaders' copies of mapped rows. */
#ifndef WB_SIM_TABLE_COPIES_H
#define WB_SIM_TABLE_COPIES_H

#include "cluster-tests/sim/tables/table_oracle.h"

/* Get @row as a command would find it in @g. Returns the parts that the copy has; 0: it is not loaded. */
unsigned table_copy_read(
    const struct group_context *g, const struct fake_schema *schema, unsigned row, struct fake_tuple *out);
/* If the leader of the family @id has nothing left to learn, check that its clean copies equal their rows.
 * Returns whether that was so. */
bool table_copies_check(struct table_oracle *o, unsigned id);
/* Does only one of two copies have the member @row: that of its collection, or that of its own key? */
bool table_copies_disagree(const struct group_context *g, const struct fake_schema *schema, unsigned row);

#endif
