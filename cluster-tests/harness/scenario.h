/* The frame of a scenario: its options, its transcript, and that everything is stopped and removed at its
 * end. A test's body reads as a transcript: say what is done, do it, check what must be seen.
 *
 *     SCENARIO_DEFAULTS(.rounds = 5);
 *
 *     SCENARIO(a_killed_leader_loses_nothing)
 *     {
 *         struct scenario *s = *state;
 *         cluster_start(&s->cluster, NULL);
 *         ...
 *         s->passed = true;
 *     }
 *
 * A program without a main() gets that of scenario_main.c. */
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
    struct load *load;     /* created by the test, stopped by the teardown */
    bool passed;           /* set by the last statement of the test */
};

/* A program sets these with SCENARIO_DEFAULTS; otherwise they are 0, and its clusters have the settings of
 * the packages. */
struct scenario_defaults {
    unsigned rounds, seconds; /* when neither the command line nor the environment gives a value */
    const char *groups;       /* for a program that is about several groups; --groups N overrides it */
    /* The program is about elections, and passes with further ones: it keeps the shipped election timeout.
     * Other programs get 2 s, so that a slow machine does not replace their leaders. */
    bool elections;
    bool old_release; /* the first nodes would refuse the packages' settings: keep those of tools/cluster */
};
extern struct scenario_defaults scenario_defaults;
#define SCENARIO_DEFAULTS(...) struct scenario_defaults scenario_defaults = {__VA_ARGS__}

/* Define a test whose *state is a new struct scenario. */
#define SCENARIO(name) TEST_WITH(name, scenario_setup, scenario_teardown)
int scenario_setup(void **state);
int scenario_teardown(void **state);

/* Read the options and run all tests of the program. Returns the exit code; 2 for an unknown option. */
int scenario_main(int argc, char **argv);

/* Remove the option "@name VALUE", which only this program has, from the arguments. Returns VALUE, or
 * NULL. Call it before scenario_main. */
const char *scenario_take_option(int *argc, char **argv, const char *name);

/* Return @wanted. If false, the test has passed and must return: it is for other options of its program. */
bool scenario_applies(struct scenario *s, bool wanted);

/* Print one line of the transcript, with the time since the program's start. Any thread. */
void say(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Return a number below @below, from the scenario's seed. */
unsigned scenario_random(struct scenario *s, unsigned below);
void pass_ms(unsigned ms);
/* Sleep until @boot_ns (clock_boot_ns). */
void pass_until_ns(uint64_t boot_ns);

/* Count a measurement of time that was over its bound, named @what. Returns after a pause, for the next
 * try; fails the test after the last of SCENARIO_TRIES. Other programs on the machine make things slower
 * and never faster, so one measurement within the bound proves what a test promises. Only for tests of
 * wb_long, or if test_is_timed(). */
void scenario_measure_again(unsigned *tries, const char *what);
enum { SCENARIO_TRIES = 5 };

/* Stop the load and print the outcomes of its writes. Fails the test when a version did not grow. */
void scenario_stop_load(struct scenario *s);

#endif
