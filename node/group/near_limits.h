/* Finds the keys in memory that have reached three quarters of their limit, for the status. A group only
 * remembers the last few keys that were seen to be so large, and measures them anew for each status. So
 * nothing has to report that a key has shrunk, expired or left. Pure. */
#ifndef WB_NODE_NEAR_LIMITS_H
#define WB_NODE_NEAR_LIMITS_H

#include "proto/base/buf.h"
#include "proto/limits.h"

struct group_context;

enum { NEAR_LIMITS_MAX = 8 };

/* Zero it to begin. */
struct near_limits {
    struct buf keys[NEAR_LIMITS_MAX]; /* the last one noted first */
    uint32_t n;
};

struct near_limit {
    struct bytes key;
    uint64_t bytes, limit;
    const char *unit; /* of the two numbers */
};

static inline bool is_near_limit(uint64_t bytes, uint64_t limit)
{
    return bytes > 0 && bytes >= limit / 4 * 3;
}

void near_limits_deinit(struct near_limits *near);
/* @key has @bytes of a @limit. */
void near_limits_note(struct near_limits *near, struct bytes key, uint64_t bytes, uint64_t limit);
/* Measure @key, whose write has applied, and note it. */
void near_limits_note_written(struct group_context *g, struct bytes key);
/* Get the keys that are near their limits at @stamp_ms, and return their number. The keys are valid until the
 * group's next turn. */
uint32_t near_limits_list(
    const struct group_context *g, uint64_t stamp_ms, struct near_limit out[NEAR_LIMITS_MAX]);

/* No limit is so low that a string of fewer bytes could be near it. */
enum { NEAR_LIMITS_STRING_BYTES_MIN = LIMIT_VALUE_BYTES / 4 * 3 };

#endif
