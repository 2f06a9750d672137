/* What the files of set commands share. Pure. */
#ifndef WB_NODE_REDIS_SETS_H
#define WB_NODE_REDIS_SETS_H

#include "node/redis_port/commands/sets/container.h"

/* Call this before copying the names of @n @members. Returns false after replying with an error that ends
 * with @advice if they are too long. */
bool sets_afford_names(
    struct redis_call *c, const struct set_member *members, uint32_t n, const char *advice);
/* Return all members of @set, which may be NULL, in an array that the caller frees. */
struct set_member *sets_all(struct value *set);
/* Reply with @n @members as a set. */
void sets_reply(struct redis_call *c, const struct set_member *members, uint32_t n);

#endif
