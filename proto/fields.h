/* The value of a hash: its fields in the order in which they were added, encoded as
 *
 *   number of fields    4 bytes, little endian
 *   for each field      length of the name, name, length of the value, value
 *
 * Lengths are varints in their shortest form (varint.h). Names and values can be empty, and contain any
 * bytes. No name occurs twice. Pure. */
#ifndef WB_PROTO_FIELDS_H
#define WB_PROTO_FIELDS_H

#include "proto/base/buf.h"

enum { FIELDS_HEADER_BYTES = 4 };

struct field {
    struct bytes name;
    struct bytes value;
};

/* Is @encoded a complete hash with at least one field, and no name twice? Check input from outside with
 * this; the other functions expect a valid hash. O(n). */
bool fields_valid(struct bytes encoded);
/* Like fields_valid, for a value of the enum value_type @type. False for a string or an unknown type. */
bool fields_valid_as(uint8_t type, struct bytes encoded);
uint32_t fields_count(struct bytes encoded);

/* Get the next field, which is borrowed from @encoded. Begin with *@at 0. False: there is none. */
bool fields_next(struct bytes encoded, size_t *at, struct field *out);
/* Get the value of the field @name. False: there is none. O(n). */
bool fields_find(struct bytes encoded, struct bytes name, struct bytes *value);

/* Look up @n names in one pass. @values[i] becomes the value of @names[i]; its data is NULL only if there is
 * no such field. Expected O(fields + n). */
void fields_find_all(struct bytes encoded, const struct bytes *names, uint32_t n, struct bytes *values);

/* Do both have the same fields with the same values, in any order? Expected O(n). */
bool fields_equal(struct bytes a, struct bytes b);

/* Apply @n @changes to @old (no bytes: a new hash), one after the other, and write the result to the empty
 * @out. An existing field keeps its place and gets the new value; a new field is added at the end. Returns
 * the number of new fields. If memory runs out, @out->failed is set. Expected O(fields + n). */
uint32_t fields_set(struct bytes old, const struct field *changes, uint32_t n, struct buf *out);
/* Write @old without the fields @names to the empty @out. Returns how many fields were removed. If no field
 * is left, @out stays empty. */
uint32_t fields_remove(struct bytes old, const struct bytes *names, uint32_t n, struct buf *out);

/* Write a new hash: begin, add each field, end. The caller makes sure that no name occurs twice. */
void fields_begin(struct buf *out);
void fields_add(struct buf *out, struct bytes name, struct bytes value);
void fields_end(struct buf *out, uint32_t count); /* @out must contain nothing else */
/* Put @encoded, whose values are all scores (scores.h), into the order of a sorted set. */
void fields_sort_by_score(struct buf *encoded);

#endif
