/* Stores a hash as PostgreSQL does, which does not keep the order of the fields. */
#ifndef WB_SIM_FAKE_FIELDS_H
#define WB_SIM_FAKE_FIELDS_H

#include "proto/base/buf.h"

/* Parse the JSON text @json (see proto/fields_json.h) into @out (empty), with the fields in the order of
 * jsonb: by the length of their names, then by their bytes. A list keeps its order. Aborts if @json is no
 * value of @type. */
void fake_fields_read(uint8_t type, struct bytes json, struct buf *out);

#endif
