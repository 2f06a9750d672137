/* What the commands on sorted sets share. Pure. */
#ifndef WB_NODE_REDIS_ZSETS_H
#define WB_NODE_REDIS_ZSETS_H

#include "node/redis_port/commands/sets/container.h"

/* Parse a score or a weight. False: @text is no number, is NaN, or is too large or too small for a double. */
bool zset_parse_score(struct bytes text, double *out);
/* Return the total size of the names of the @n @members. */
uint64_t zset_name_bytes(const struct set_member *members, uint32_t n);
/* For each of the @n @members, return the index of the first with the same name. The caller frees the
 * result. */
uint32_t *zset_first_of_names(const struct redis_call *c, const struct set_member *members, uint32_t n);
/* Return the scores that the @n @members have in @set (see set_find). The caller frees the result. */
double *zset_find_scores(struct value *set, const struct set_member *members, uint32_t n);
/* Replace the key in argument 1 by the @n different @members, and reply with their number. */
void zset_store(struct redis_call *c, struct set_member *members, uint32_t n);

#endif
