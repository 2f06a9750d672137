/* What SCAN and KEYS ask for; parsed in local_keyspace.c. Pure. */
#ifndef WB_NODE_REDIS_SCAN_OPTIONS_H
#define WB_NODE_REDIS_SCAN_OPTIONS_H

#include "node/redis_port/commands/command.h"

/* The most keys that one command may handle in one piece, while the event loop does nothing else. A key takes
 * 0.3 to 0.6 us, so this stays well below the election timeout. */
enum { REDIS_ALL_KEYS_MAX = 200000 };
/* The most keys that KEYS returns: as many as one DEL can have. Spring clears its cache with these two. */
enum { REDIS_LISTED_KEYS_MAX = 999999 };

struct scan_options {
    uint64_t cursor;
    const struct bytes *pattern; /* one of the arguments; NULL: any */
    uint32_t skipped_types;      /* a bit for each enum value_type */
    uint32_t count;              /* 1 to LIMIT_SCAN_LOOKS */
};

/* Return the pattern to match keys with, or NULL for all keys. As in Redis, "*" counts as no pattern, so it
 * also selects the empty key, which redis_glob would not match. */
static inline const struct bytes *redis_key_pattern(const struct bytes *argument)
{
    return bytes_equal(*argument, bytes_from_text("*")) ? NULL : argument;
}

/* Parse the arguments of SCAN. Returns NULL, or the error to reply with. */
const char *redis_parse_scan(const struct bytes *args, uint32_t n, struct scan_options *out);

#endif
