/* Values as JSON, in the format that `wbclient export` and a rescue write, and `wbclient import` reads. Pure.
 * Column entry.fields has another format: see proto/fields_json.h. */
#ifndef WB_PROTO_VALUE_JSON_H
#define WB_PROTO_VALUE_JSON_H

#include <jansson.h>

#include "proto/base/bytes.h"
#include "proto/value_type.h"

/* Make new JSON of @value, an encoded value of @type: a string, an object for a hash, and for other types an
 * array of members, or of pairs of member and score. Older versions refuse an array, where they would take an
 * object for a hash. With @hex, all but the scores is hexadecimal. Without @hex, the caller has checked that
 * all is UTF-8, and that the name of no field of a hash has a NUL. */
json_t *value_json(uint8_t type, struct bytes value, bool hex);

#endif
