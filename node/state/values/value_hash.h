/* Find, set and remove the fields of a hash, in both forms (value_form.h). In a long flat hash, an index
 * spares the walk over all fields. In all functions, @hash NULL is a hash without fields. Pure. */
#ifndef WB_NODE_VALUE_HASH_H
#define WB_NODE_VALUE_HASH_H

#include "node/state/values/value_form.h"

/* Like fields_find and fields_find_all. */
bool value_hash_find(struct value *hash, struct bytes name, struct bytes *value);
void value_hash_find_all(struct value *hash, const struct bytes *names, uint32_t n, struct bytes *values);

/* Visit about @steps fields from @cursor on (0: from the start), and return the next cursor, or 0 at the end.
 * A field that is there from the first call to the last is visited at least once, also if the hash changes
 * its form, or is built anew on another node, between the calls. Any number is a valid cursor. */
typedef void field_visit_fn(void *data, struct field field);
uint64_t value_hash_scan(
    const struct value *hash, uint64_t cursor, uint32_t steps, field_visit_fn *visit, void *data);
/* Convert between a cursor and the member_name_hash at which it starts, which is 2^32 behind all fields. */
uint64_t value_hash_scan_start(uint64_t cursor);
uint64_t value_hash_scan_cursor(uint32_t start);

/* Like fields_set and fields_remove. Both return a reference to the result, which has the form of @hash and
 * may exceed LIMIT_VALUE_BYTES, or NULL if no field is left. @hash keeps its content. */
struct value *value_hash_set(struct value *hash, const struct field *fields, uint32_t n, uint32_t *added);
struct value *value_hash_remove(struct value *hash, const struct bytes *names, uint32_t n, uint32_t *removed);

/* ---- For the flat form of the other types with this encoding ---- */

/* The offset at which a field begins, and the number of fields before it. */
struct field_place {
    size_t at;
    uint32_t rank;
};
#define FIELD_PLACE_FIRST ((struct field_place){.at = FIELDS_HEADER_BYTES})

/* Does @field come before @target? If a field does, all earlier fields must do so. */
typedef bool field_before_fn(const void *target, struct field_place place, struct field field);
/* The place of the first field from @from on that is not @before @target, or the place behind the last. */
struct field_place value_hash_seek(
    struct value *hash, struct field_place from, field_before_fn *before, const void *target);

/* Call this before looking up @n fields that will be changed. It builds the index if that pays. */
void value_hash_prepare_write(struct value *hash, uint32_t n);
/* Return a copy of @old with @splices applied, which leave @count fields; NULL if @count is 0. Each splice
 * inserts one field, removes one, or replaces one by a field of the same name. */
struct value *value_hash_splice(struct value *old, const struct splice *splices, size_t n, uint32_t count);

/* The offset of the field that contains the byte at offset @at, or the end of the last field if none does.
 * The search starts at @from, the offset of that field or of an earlier one. @hash is not NULL. */
size_t value_hash_field_start(struct value *hash, size_t from, size_t at);

#endif
