/* The flat form of sets and sorted sets, behind the functions of the same names in value_set.h. Pure. */
#ifndef WB_NODE_VALUE_SET_FLAT_H
#define WB_NODE_VALUE_SET_FLAT_H

#include "node/state/values/value_form.h"
#include "proto/scores.h"

double flat_set_find(struct value *set, struct bytes name);
void flat_set_find_all(struct value *set, const struct bytes *names, uint32_t n, double *scores);
uint32_t flat_set_rank(struct value *set, struct set_member m, bool inclusive);
void flat_set_range(struct value *set, uint32_t first, uint32_t n, struct set_member *out);
uint64_t flat_set_scan(struct value *set, uint32_t cursor, uint32_t steps,
    void (*visit)(void *data, struct set_member m), void *data);
struct value *flat_set_change(struct value *set, uint8_t type, const struct set_member *changes, uint32_t n);

struct set_member flat_set_member(struct field field);
/* Append the field for @m to @out. */
void flat_set_add(struct buf *out, uint8_t type, struct set_member m);
/* The size of that field. */
size_t flat_set_member_bytes(uint8_t type, struct bytes name);

#endif
