/* Runs with --bad-table: at times, one mapped table refuses all its rows. Other tables must go on. They are
 * not held up: a period without faults often has such a table, and ends with the usual checks of the flush.
 * And they are not refused: the dirty budget is small, and each answer that it has no room is checked. */
#ifndef WB_SIM_TABLE_TROUBLE_H
#define WB_SIM_TABLE_TROUBLE_H

#include "cluster-tests/sim/sim_internal.h"

/* Each function does nothing in other runs. Call this one before the nodes start. */
void table_trouble_start(struct sim *sim);
/* Perhaps let a table refuse all its rows for @duration_us. */
void table_trouble_begin(struct sim *sim, uint64_t duration_us);
void table_trouble_deinit(void);

#endif
