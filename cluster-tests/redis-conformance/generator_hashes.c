/* The commands on hashes, for generator.c. */
#include "cluster-tests/redis-conformance/generator_family.h"

static const struct form hash_forms[] = {
    {18, "HSET <hash> <field-values>", 0, 0, 0},
    {4, "HMSET <hash> <field-values>", 0, 0, 0},
    {5, "HSETNX <hash> <field> <hash-value>", 0, 0, 0},
    {8, "HGET <hash> <field>", 0, 0, 0},
    {6, "HMGET <hash> <fields>", 0, 0, 0},
    {10, "HGETALL <hash>", 0, COMPARE_PAIRS, 0},
    {8, "HDEL <hash> <fields>", 0, 0, 0},
    {4, "HEXISTS <hash> <field>", 0, 0, 0},
    {5, "HLEN <hash>", 0, 0, 0},
    {6, "HKEYS <hash>", 0, COMPARE_ANY_ORDER, 0},
    {6, "HVALS <hash>", 0, COMPARE_ANY_ORDER, 0},
    {4, "HSTRLEN <hash> <field>", 0, 0, 0},
    {8, "HINCRBY <hash> <field> <integer>", 0, 0, 0},
    {8, "HINCRBYFLOAT <hash> <field> <float>", 0, 0, 0},
    {6, "HSCAN <hash> 0 <scan-options>", 0, COMPARE_SCANNED_PAIRS, 0},
    {1, "HSCAN <hash> <integer> <scan-options>", COMPARE_EXACT, COMPARE_KIND, 0},
    {3, "HRANDFIELD <same>", COMPARE_DRAWN, COMPARE_DRAWN, DRAWN | NOT_IN_MULTI},
    {4, "HRANDFIELD <same> <count>", COMPARE_DRAWN, COMPARE_DRAWN, DRAWN | NOT_IN_MULTI},
    {4, "HRANDFIELD <same> <count> WITHVALUES", COMPARE_DRAWN, COMPARE_DRAWN, DRAWN | NOT_IN_MULTI},
    {0},
};

const struct family family_hashes = {hash_forms, NULL, {0, "HGETALL <same>", 0, COMPARE_PAIRS, 0}};
