/* The command line of wbsim. */
#ifndef WB_SIM_WBSIM_OPTIONS_H
#define WB_SIM_WBSIM_OPTIONS_H

#include "cluster-tests/sim/sim.h"

struct wbsim_options {
    uint64_t from, to;
    bool has_seeds, tells, is_new, names_features, verbose, counts, shrinks, stops, help;
    const char *history;
    struct sim_config config;
    struct sim_acts only;
};

/* @o is all zero. False: the arguments are wrong, and stderr has the reason. */
bool wbsim_options_parse(int argc, char **argv, struct wbsim_options *o);
void wbsim_print_usage(void);
/* Print the command that makes the run @config. */
void wbsim_print_command(const struct sim_config *config);
/* The feature @i of SIM_FEATURES in @config; NULL behind the last. */
bool *wbsim_feature(struct sim_config *config, unsigned i);

#endif
