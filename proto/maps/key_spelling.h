/* Finds keys that a write must not create, because the write would miss the row that the client means:
 *   - ordinary keys that would be rows if they were spelled as PostgreSQL prints them, such as user:007,
 *   - mapped keys that can be split into their columns in more than one way.
 * This check runs when a leader evaluates a request, never when an entry applies. So a release may change its
 * rules without a new feature level. Pure. */
#ifndef WB_PROTO_KEY_SPELLING_H
#define WB_PROTO_KEY_SPELLING_H

#include "proto/limits.h"
#include "proto/maps/maps.h"

/* Is @key of one of the two kinds above? Then @refusal, which may be NULL, gets a message for the client.
 * @map is what maps_find returns for @key. */
bool key_is_misleading(
    const struct maps *maps, const struct map *map, struct bytes key, char refusal[LIMIT_REFUSAL_BYTES + 1]);
/* Does @text, in whatever spelling, mean the value @part of the key's column @i? */
bool key_part_means(const struct map *map, uint32_t i, struct bytes text, struct bytes part);

#endif
