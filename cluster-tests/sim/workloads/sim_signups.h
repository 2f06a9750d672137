/* Runs in which the application inserts and deletes the rows of fake_accounts.h, while clients add to them
 * through the cache (wbsim --signups). The checks: no row and no read has an increment that was meant for
 * another owner of its id; and each acknowledged increment ends in its row, or in wb.dropped, once, or counts
 * as lost.
 *
 * Each function does nothing in other runs. */
#ifndef WB_CLUSTER_TESTS_SIM_SIGNUPS_H
#define WB_CLUSTER_TESTS_SIM_SIGNUPS_H

#include "cluster-tests/sim/sim_internal.h"

/* Call it before the nodes start: it changes the configuration. */
void sim_signups_start(struct sim *sim);
void sim_signups_deinit(struct sim *sim);
/* Call it when @replica is the first to have applied a log entry. */
void sim_signups_applied(const struct sim_replica *replica);
/* At the end of the run: are all requests answered, and are the quarantines empty? */
bool sim_signups_are_settled(struct sim *sim);
void sim_signups_compare(struct sim *sim);

#endif
