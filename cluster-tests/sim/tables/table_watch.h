/* The nodes' watch (node/group/database/change_watch.h), which reads the record of fake_changes.h. Each
 * function does nothing in runs without it. */
#ifndef WB_SIM_TABLE_WATCH_H
#define WB_SIM_TABLE_WATCH_H

#include "cluster-tests/sim/sim_internal.h"

enum { WATCH_ROWS_MAX = 8 }; /* in one answer */

void table_watch_start(struct sim *sim);
void table_watch_deinit(struct sim *sim);
void table_watch_boot(struct sim_node *n);
void table_watch_end_turn(struct sim_node *n);
/* The virtual time up to which @n claims to know all commits. UINT64_MAX without the watch. */
uint64_t table_watch_known_us(const struct sim_node *n);
/* At the end of a period without faults. */
void table_watch_check_lags(struct sim *sim);

#endif
