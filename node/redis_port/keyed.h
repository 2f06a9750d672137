/* Commands with keys, such as GET and SET: finds the keys and their slot, and runs the command as a
 * transaction of the slot's group. */
#ifndef WB_NODE_REDIS_PORT_KEYED_H
#define WB_NODE_REDIS_PORT_KEYED_H

#include "node/redis_port/pending.h"

void redis_dispatch_keyed(struct redis_pendings *pendings, struct redis_dispatch *d);

/* Return NULL if the command @d may use keys of the slots @a and @b together, or else the error. */
const char *redis_slots_error(const struct redis_dispatch *d, uint16_t a, uint16_t b);

/* Up to this many keys of a command fit on the caller's stack, and need no memory from the arena. */
enum { REDIS_FEW_KEYS = 8 };
/* Find the keys of a command and their common slot, and return the number of keys. *@at is set to their
 * indexes in the arguments, stored in @few or in the request's arena. Returns 0 after rejecting the command,
 * for example because the slots differ. */
uint32_t redis_find_keys(
    struct redis_dispatch *d, const uint32_t **at, uint32_t few[REDIS_FEW_KEYS], uint16_t *slot);
/* Like redis_find_keys, but give the keys themselves, sorted and distinct. *@uses must have room for
 * the keys if they are at most REDIS_FEW_KEYS; if there are more, it is pointed to memory in the request's
 * arena. */
uint32_t redis_find_key_uses(struct redis_dispatch *d, struct redis_key_use **uses, uint16_t *slot);
/* The order of sorted keys, for qsort and bsearch on struct redis_key_use. */
int redis_compare_key_uses(const void *a, const void *b);
/* Sort @uses and merge equal keys. Returns how many are left. */
uint32_t redis_merge_keys(struct redis_key_use *uses, uint32_t n);

/* Run one keyed command within the transaction @t of @p. Returns STATUS_TOO_BIG if the reply would be too
 * large. */
enum status redis_run_keyed(struct redis_pending *p, const struct redis_command *command,
    const struct bytes *args, uint32_t n, struct transaction *t, struct resp_writer *w);

#endif
