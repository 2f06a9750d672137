/* The seed of a random test. It is fixed, unless WBCACHE_TEST_SEED names another, as tools/explore does. */
#ifndef WB_PROTO_TEST_SEED_H
#define WB_PROTO_TEST_SEED_H

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Return WBCACHE_TEST_SEED, or else 1. Exits if the variable is not a valid seed. */
static inline uint64_t test_seed(void)
{
    const char *text = getenv("WBCACHE_TEST_SEED");
    if (text == NULL || *text == '\0') {
        return 1;
    }
    size_t digits = strspn(text, "0123456789");
    uint64_t seed = strtoull(text, NULL, 10);
    if (text[digits] != '\0' || digits > 19 || seed == 0) {
        fprintf(stderr, "WBCACHE_TEST_SEED is '%s': give a number above 0, of at most 19 digits\n", text);
        exit(2);
    }
    return seed;
}

#endif
