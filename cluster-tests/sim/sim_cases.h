/* Counts of cases that happen inside the product, where the simulator's environment cannot see them. */
#ifndef WB_SIM_CASES_H
#define WB_SIM_CASES_H

#include "cluster-tests/sim/sim_internal.h"

/* From now on, count the cases of this process in @result, which is borrowed; NULL: do not count. */
void sim_cases_count_in(struct sim_result *result);
/* Count how @leader, which has just become ready, was elected. */
void sim_cases_leader_ready(const struct sim_replica *leader);

#endif
