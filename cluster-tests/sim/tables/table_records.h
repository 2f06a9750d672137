/* Checks the records for wb.dropped. An operator repeats the writes from them, so they must say what the
 * commands said. sim_tables_compare checks their sums. */
#ifndef WB_SIM_TABLE_RECORDS_H
#define WB_SIM_TABLE_RECORDS_H

#include "cluster-tests/sim/tables/table_events.h"
#include "cluster-tests/sim/tables/table_oracle.h"

/* Check the records that applying @entry has made in @state, and report them to @o and @events. */
void table_records_check(struct table_oracle *o, struct table_events *events, const Wblog__Entry *entry,
    const struct state *state);

#endif
