#include "proto/level.h"

#include "proto/base/check.h"

static const int schema_versions[] = {[LEVEL_MIN] = 4,
    [LEVEL_STATE_CHECKS] = 5,
    [LEVEL_TABLES] = 6,
    [LEVEL_NODES] = 6,
    [LEVEL_RELEASE_0_3] = 7,
    [LEVEL_RELEASE_0_4] = 8,
    [LEVEL_RELEASE_0_5] = 9,
    [LEVEL_RELEASE_0_6] = 10};

uint32_t level_max(void)
{
    return sizeof schema_versions / sizeof schema_versions[0] - 1;
}

int level_schema_version(uint32_t level)
{
    CHECK(level >= LEVEL_MIN && level <= level_max());
    return schema_versions[level];
}
