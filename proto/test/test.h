/* What every test program includes: cmocka, and TEST(), which defines a test and registers it.
 *
 *     TEST(an_empty_queue_has_no_head)
 *     {
 *         assert_null(...);
 *     }
 *
 * Tests run in the order of the file. A program without a main() gets that of test_main.c. The variable
 * WBCACHE_TEST_ONLY selects tests by name, with * and ? as wildcards. */
#ifndef WB_PROTO_TEST_TEST_H
#define WB_PROTO_TEST_TEST_H

#include <setjmp.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* A test with a fixture: @setup stores it in *state before the body runs, @teardown releases it. Either may
 * be NULL. */
#define TEST_WITH(name, setup, teardown)                                                                     \
    static void name(void **state);                                                                          \
    __attribute__((constructor)) static void register_##name(void)                                           \
    {                                                                                                        \
        test_register((struct CMUnitTest){#name, name, setup, teardown, NULL}, __LINE__);                    \
    }                                                                                                        \
    static void name(void **state)

#define TEST(name) TEST_WITH(name, NULL, NULL)

void test_register(struct CMUnitTest test, int line);

/* For a program with its own main(): run the registered tests between @setup and @teardown (may be NULL), and
 * return the number of failures. A run without any test counts as a failure. */
int test_run_all(CMFixtureFunction setup, CMFixtureFunction teardown);

/* Is WBCACHE_TEST_TIMED set? Only then may a test fail because something took too long, or because a leader
 * was replaced without a fault: tools/check --long sets the variable for the tests of wb_timed, which it runs
 * one at a time. Lower bounds, and waits that only end what hangs, hold on any machine and need no guard. */
bool test_is_timed(void);
#define assert_timed(condition) assert_true((condition) || !test_is_timed())

#endif
