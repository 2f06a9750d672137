#include "proto/test/test.h"

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>

enum { TESTS_MAX = 256 };

static struct CMUnitTest tests[TESTS_MAX];
static int lines[TESTS_MAX];
static size_t n_tests;

void test_register(struct CMUnitTest test, int line)
{
    const char *only = getenv("WBCACHE_TEST_ONLY");
    if (only != NULL && fnmatch(only, test.name, 0) != 0) {
        return;
    }
    if (n_tests == TESTS_MAX) {
        fprintf(stderr, "more than %d tests in one program\n", TESTS_MAX);
        exit(1);
    }
    /* Constructors run in no defined order. */
    size_t at = n_tests++;
    for (; at > 0 && lines[at - 1] > line; at--) {
        tests[at] = tests[at - 1];
        lines[at] = lines[at - 1];
    }
    tests[at] = test;
    lines[at] = line;
}

int test_run_all(CMFixtureFunction setup, CMFixtureFunction teardown)
{
    if (n_tests == 0) {
        fprintf(stderr, "no test is registered, or none matches WBCACHE_TEST_ONLY\n");
        return 1;
    }
    /* The function behind cmocka_run_group_tests, which takes only an array of a fixed size. */
    return _cmocka_run_group_tests("tests", tests, n_tests, setup, teardown);
}

bool test_is_timed(void)
{
    return getenv("WBCACHE_TEST_TIMED") != NULL;
}
