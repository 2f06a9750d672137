/* Converts the expiry times in commands, in seconds or milliseconds and relative or absolute. Pure. */
#ifndef WB_NODE_REDIS_EXPIRY_H
#define WB_NODE_REDIS_EXPIRY_H

#include <stdbool.h>
#include <stdint.h>

#include "node/redis_port/commands/command.h"

/* The unit of a command's number. */
struct redis_expiry_unit {
    bool seconds;  /* false: milliseconds */
    bool relative; /* counted from now; false: since 1970 */
};

/* Convert @number to milliseconds since 1970, which may be negative. Returns false on overflow. */
bool redis_expiry_at(int64_t number, struct redis_expiry_unit unit, uint64_t now_ms, int64_t *at_ms);
/* Return the time to store for @at_ms, which must be positive. Times beyond OPERATION_EXPIRES_AT_MAX_MS are
 * reduced to that limit. */
uint64_t redis_expiry_stored(int64_t at_ms);
/* "ERR invalid expire time in 'x' command" */
void redis_error_expiry(struct redis_call *c);

#endif
