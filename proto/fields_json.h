/* The format of a hash in column entry.fields: a JSON object with string values, for SQL readers. Pure.
 *
 *   text (UTF-8 without NUL) that does not begin with \x   as it is
 *   any other name or value                                \x and two lower-case hexadecimal digits for
 *                                                          each byte, which SQL reads by ::bytea
 *
 * So each JSON string decodes in only one way, and two different field names never collide.
 *
 * A set is such an object with empty values, and a sorted set one with the texts of its scores. A list is an
 * array of strings. */
#ifndef WB_PROTO_FIELDS_JSON_H
#define WB_PROTO_FIELDS_JSON_H

#include "proto/fields.h"
#include "proto/value_type.h"

/* JSON text is at most this many times as long as the encoded hash: a control character becomes \u00xx. */
enum { FIELDS_JSON_GROWTH_MAX = 6 };

/* Append @encoded, a value of @type, as JSON text in UTF-8, with its fields in their order. Sets
 * @out->failed if there is no memory. */
void fields_json_append(uint8_t type, struct bytes encoded, struct buf *out);
/* Append @b as a JSON string: in the form with \x if it is no text, or with @in_hex. */
void fields_json_append_text(struct bytes b, bool in_hex, struct buf *out);

/* Encode a value of @type from @n fields, and append it to the empty @out. @texts has 2 * @n elements: name,
 * value, name, value, and so on; the values of a set or a list are ignored. A text that begins with \x but
 * does not continue with pairs of hexadecimal digits (of either case) is used unchanged.
 *
 * Returns false, and leaves @out undefined, if this cache cannot have written the value: it has no field, has
 * one name twice (such as "a" and "\x61") and is no list, has a score that is no number, or is longer than
 * LIMIT_LARGE_VALUE_BYTES when encoded. Sets @out->failed if there is no memory. */
bool fields_json_read(uint8_t type, const struct bytes *texts, uint32_t n, struct buf *out);

#endif
