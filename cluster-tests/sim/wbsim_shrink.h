/* Makes a failing run small, and tells what is left of it. */
#ifndef WB_SIM_WBSIM_SHRINK_H
#define WB_SIM_WBSIM_SHRINK_H

#include "cluster-tests/sim/sim.h"

/* Like sim_run, but in a child process, so that a failed CHECK or an endless loop is a failure like any
 * other. */
void wbsim_run_apart(const struct sim_config *config, struct sim_result *result);
/* Leave features and acts out of @config for as long as it fails like @result, which becomes the last such
 * failure. @config then points to @room. */
void wbsim_shrink(struct sim_config *config, struct sim_result *result, struct sim_acts *room);
/* Run @config again, and print the last lines of its trace that bear on @failure. */
void wbsim_tell(struct sim_config config, const char *failure);

#endif
