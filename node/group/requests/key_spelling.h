/* Finds keys that a write must not create, because the write would miss the row that the client means:
 *   - ordinary keys that would be rows if they were spelled as PostgreSQL prints them, such as user:007,
 *   - mapped keys that can be split into their columns in more than one way.
 * Only a leader's evaluation asks, never an apply, so a release may change the answers without a new feature
 * level. Pure. */
#ifndef WB_NODE_KEY_SPELLING_H
#define WB_NODE_KEY_SPELLING_H

#include "proto/limits.h"
#include "proto/maps.h"

/* Is @key such a key? Then @refusal, which may be NULL, gets words for the client. @map is what
 * maps_find returns for @key. */
bool key_is_misleading(
    const struct maps *maps, const struct map *map, struct bytes key, char refusal[LIMIT_REFUSAL_BYTES + 1]);

#endif
