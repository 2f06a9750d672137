/* What the tests that run whole seeds share. Each function fails the test with the seed and its failure. */
#ifndef WB_SIM_TEST_SEEDS_H
#define WB_SIM_TEST_SEEDS_H

#include "cluster-tests/sim/sim.h"
#include "proto/test/test.h"

/* Check that the seeds from @first to @last pass in runs like @mode, and set @sum to their counts. */
void assert_seeds_pass(struct sim_config mode, uint64_t first, uint64_t last, struct sim_result *sum);
/* Check that @seed passes, and gives the same run twice. */
void assert_seed_repeats(struct sim_config mode, uint64_t seed);
/* Check that a seed from @first on fails with @words (may be empty) under the defect in @mode, and passes
 * without the defect. Some defects show in only one run of hundreds, so a test starts at a seed that is known
 * to find its defect. When a change shifts the runs and a test gets slow, take the seed that it prints. */
void assert_defect_caught(struct sim_config mode, uint64_t first, const char *words);

/* For a list of counts in sim.h, where `sum` is a sim_result. */
#define ASSERT_REACHED(name, text) assert_true(sum.name > 0);

#endif
