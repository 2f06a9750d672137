/* The values of sets and sorted sets, in both forms (value_form.h), which callers need not tell apart.
 *
 * In all functions @set NULL is a set without members, and @type is VALUE_SET or VALUE_ZSET. Names that are
 * returned are borrowed from @set. Pure. */
#ifndef WB_NODE_VALUE_SET_H
#define WB_NODE_VALUE_SET_H

#include <math.h>

#include "node/state/values/value_form.h"
#include "proto/scores.h"

/* The score that stands for no member. Test for it with isnan. */
#define SET_ABSENT ((double)NAN)

static inline uint32_t set_count(const struct value *set)
{
    return value_count(set);
}
/* The score of the member @name (0 in a set), or SET_ABSENT. */
double set_find(struct value *set, struct bytes name);
/* set_find for @n names, in about O(n + count) for a flat @set, or O(n log count) for a tree. */
void set_find_all(struct value *set, const struct bytes *names, uint32_t n, double *scores);

/* For a sorted set: how many members come before @m, which need not be a member. With @inclusive, @m itself
 * is counted, too. If m.name.data is NULL, only scores are compared. */
uint32_t set_rank(struct value *set, struct set_member m, bool inclusive);
/* Get the @n members from the rank @first on; @first + @n is at most set_count. The ranks of a set that is
 * not sorted are in an arbitrary order, which is fixed for one value. A call takes O(n + log count), or for a
 * flat @set up to O(count). */
void set_range(struct value *set, uint32_t first, uint32_t n, struct set_member *out);
/* Visit about @steps members from @cursor on (0: from the start), and return the next cursor, or 0 at the
 * end. A member that is there from the first call to the last is visited at least once, also if the set
 * changes its form, or is built anew on another node, between the calls. Any number is a valid cursor. */
uint64_t set_scan(struct value *set, uint64_t cursor, uint32_t steps,
    void (*visit)(void *data, struct set_member m), void *data);

/* Give each of the @n members in @changes its score, or remove it if that is SET_ABSENT. Of several changes
 * of one name the last counts. Returns a reference to the result, which has the form of @set (flat for NULL)
 * and may exceed LIMIT_VALUE_BYTES; NULL if no member is left. @set keeps its content. */
struct value *set_change(struct value *set, uint8_t type, const struct set_member *changes, uint32_t n);
/* Like set_change, but takes over the reference to @set, and so can change a tree in place. The names of
 * @changes must not be borrowed from @set. */
struct value *set_change_owned(struct value *set, uint8_t type, const struct set_member *changes, uint32_t n);
/* Like set_change, for one member of trees that are not shared with another value. */
void set_trees_change(struct value_trees *trees, uint8_t type, struct set_member m);

#endif
