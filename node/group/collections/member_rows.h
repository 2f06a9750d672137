/* Converts between the members of a mapped collection and their rows. A member's text is its value in a hash,
 * its printed score in a sorted set, and empty in a set. A text whose data is NULL stands for no member.
 * Pure. */
#ifndef WB_NODE_MEMBER_ROWS_H
#define WB_NODE_MEMBER_ROWS_H

#include "node/state/values/value_hash.h"
#include "node/state/values/value_set.h"
#include "proto/maps/maps.h"

/* The text of the member whose row has @value (may be NULL) of @type. It borrows from @value. */
struct bytes member_text_of_row(const struct map *map, const struct value *value, uint8_t type);
/* The text of a member of a set or sorted set that has @score, which may be SET_ABSENT. */
struct bytes member_text_of_score(const struct map *map, double score, char room[SCORE_TEXT_BYTES]);
/* Create the value of the row @key, whose member has @text. Its other fields are those of @copy, or absent if
 * that is NULL. */
struct value *member_make_row(
    const struct map *map, struct bytes key, const struct value *copy, struct bytes text);
/* Give the @n different @members their texts in @collection (may be NULL), whose reference is taken over.
 * Returns the result; NULL if no member is left. */
struct value *members_put(
    const struct map *map, struct value *collection, const struct field *members, uint32_t n);
/* Does @collection (may be NULL) have @member with just this text? */
bool member_is_current(const struct map *map, struct value *collection, struct field member);

#endif
