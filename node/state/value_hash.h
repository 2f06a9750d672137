/* Find, set and remove fields in the value of a hash (proto/fields.h). In a large hash, an index spares the
 * walk over all fields. In all functions, @hash NULL is a hash without fields. Pure. */
#ifndef WB_NODE_VALUE_HASH_H
#define WB_NODE_VALUE_HASH_H

#include "node/state/value.h"
#include "proto/fields.h"

/* Like fields_find and fields_find_all. */
bool value_hash_find(struct value *hash, struct bytes name, struct bytes *value);
void value_hash_find_all(struct value *hash, const struct bytes *names, uint32_t n, struct bytes *values);

/* Like fields_set and fields_remove. Both return a reference to the result, which may exceed
 * LIMIT_VALUE_BYTES, or NULL if no field is left. @hash keeps its content. */
struct value *value_hash_set(struct value *hash, const struct field *fields, uint32_t n, uint32_t *added);
struct value *value_hash_remove(struct value *hash, const struct bytes *names, uint32_t n, uint32_t *removed);

/* The offset of the field that contains the byte at offset @at, or the end of the last field if none does.
 * The search starts at @from, the offset of that field or of an earlier one. @hash is not NULL. */
size_t value_hash_field_start(struct value *hash, size_t from, size_t at);

#endif
