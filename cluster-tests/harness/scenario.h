/* The frame of a scenario: its options, its transcript, and that everything is stopped and removed at its
 * end. A test's body reads as a transcript: say what is done, do it, check what must be seen.
 *
 *     static void a_killed_leader_loses_nothing(void **state)
 *     {
 *         struct scenario *s = *state;
 *         cluster_start(&s->cluster, NULL);
 *         ...
 *         s->passed = true;
 *     }
 */
#ifndef WB_CLUSTER_TESTS_SCENARIO_H
#define WB_CLUSTER_TESTS_SCENARIO_H

#include "cluster-tests/harness/cluster.h"
#include "cluster-tests/harness/ledger.h"
#include "cluster-tests/harness/load.h"
#include "proto/test/test.h"

struct scenario_options {
    unsigned rounds;  /* --rounds N, WBCACHE_TEST_ROUNDS */
    unsigned seconds; /* --seconds N or --minutes N, WBCACHE_TEST_SECONDS */
    uint64_t seed;    /* --seed N, WBCACHE_TEST_SEED; else 1 */
    bool keep;        /* --keep: leave the folder also after success */
};

struct scenario {
    struct scenario_options options;
    uint64_t random;
    struct cluster cluster;
    struct cluster other;  /* a second one, for the scenarios that need it */
    struct ledger *ledger; /* created by the test, destroyed by the teardown */
    struct load *load;     /* likewise; stopped first */
    bool passed;           /* set by the last statement of the test */
};

/* Fill @o from the defaults, the environment and the command line. Exits with the usage when an option is
 * unknown. */
void scenario_options(struct scenario_options *o, int argc, char **argv, unsigned rounds, unsigned seconds);

/* Remove the option "@name VALUE", which only this scenario has, from the arguments. Returns VALUE, or
 * NULL. Call it before scenario_options. */
const char *scenario_take_option(int *argc, char **argv, const char *name);

int scenario_setup(void **state);    /* *state: the options */
int scenario_teardown(void **state); /* *state: the scenario */
#define scenario_test(f, options)                                                                            \
    cmocka_unit_test_prestate_setup_teardown(f, scenario_setup, scenario_teardown, options)

/* Print one line of the transcript, with the time since the program's start. Any thread. */
void say(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Return a number below @below, from the scenario's seed. */
unsigned scenario_random(struct scenario *s, unsigned below);
void pass_ms(unsigned ms);
/* Sleep until @boot_ns (clock_boot_ns). */
void pass_until_ns(uint64_t boot_ns);

/* Count a measurement of time that was over its bound, named @what. Returns after a pause, for the next
 * try; fails the test after the last of SCENARIO_TRIES. Other programs on the machine make things slower
 * and never faster, so one measurement within the bound proves what a test promises. */
void scenario_measure_again(unsigned *tries, const char *what);
enum { SCENARIO_TRIES = 5 };

/* Stop the load and print the outcomes of its writes. Fails the test when a version did not grow. */
void scenario_stop_load(struct scenario *s);

#endif
