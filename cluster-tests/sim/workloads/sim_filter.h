/* Runs in which the nodes have a key filter (node/group/database/key_filter.h). Both functions do nothing in
 * other runs. */
#ifndef WB_SIM_SIM_FILTER_H
#define WB_SIM_SIM_FILTER_H

#include "cluster-tests/sim/sim_internal.h"

/* Draw the filter's settings, before the nodes boot. */
void sim_filter_start(struct sim *sim);
/* After a turn of @n: no row of the database may be unknown to both its memory and its filter. */
void sim_filter_check(struct sim_node *n);

#endif
