#include "proto/maps/map_merge.h"

static const struct map_merge plain[] = {
    [WBMAP__FIELD__MERGE__PLAIN] = {.name = "fields"},
    [WBMAP__FIELD__MERGE__HIGHEST] = {.name = "highest", .bound = BOUND_AT_LEAST},
    [WBMAP__FIELD__MERGE__LOWEST] = {.name = "lowest", .bound = BOUND_AT_MOST},
    [WBMAP__FIELD__MERGE__ONCE] = {.name = "once", .only_inserted = true},
    [WBMAP__FIELD__MERGE__FOLLOWS] = {.name = "follows", .follows = true},
};

static const struct map_merge counters[] = {
    [WBMAP__FIELD__MERGE__PLAIN] = {.name = "adds", .adds = true},
    [WBMAP__FIELD__MERGE__NONNEGATIVE] = {.name = "nonnegative", .adds = true, .bound = BOUND_AT_LEAST},
};

const struct map_merge *map_merge_of(const Wbmap__Field *def)
{
    size_t at = (size_t)def->merge;
    if (def->role != WBMAP__FIELD__ROLE__WRITTEN) {
        return at == WBMAP__FIELD__MERGE__PLAIN ? &plain[at] : NULL;
    }
    if (def->adds) {
        return at < sizeof counters / sizeof counters[0] ? &counters[at] : NULL;
    }
    return at < sizeof plain / sizeof plain[0] && plain[at].name != NULL ? &plain[at] : NULL;
}
