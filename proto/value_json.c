#include "proto/value_json.h"

#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/fields.h"
#include "proto/scores.h"

static json_t *value_part_json(struct bytes b, bool hex)
{
    if (b.len == 0) {
        return json_string("");
    }
    if (!hex) {
        return json_stringn((const char *)b.data, b.len);
    }
    char *digits = xmalloc(2 * b.len + 1);
    bytes_to_hex(b, digits);
    json_t *text = json_stringn(digits, 2 * b.len);
    free(digits);
    return text;
}

static json_t *hash_json(struct bytes hash, bool hex)
{
    json_t *object = json_object();
    struct field f;
    for (size_t at = 0; fields_next(hash, &at, &f);) {
        json_t *name = value_part_json(f.name, hex);
        CHECK(json_object_set_new(object, json_string_value(name), value_part_json(f.value, hex)) == 0);
        json_decref(name);
    }
    return object;
}

static json_t *members_json(struct bytes members, bool hex)
{
    json_t *array = json_array();
    struct field f;
    char room[SCORE_TEXT_BYTES];
    for (size_t at = 0; fields_next(members, &at, &f);) {
        json_t *member = value_part_json(f.name, hex);
        if (f.value.len == SCORE_BYTES) {
            struct bytes score = score_print(score_load(f.value.data), room);
            member = json_pack("[oo]", member, value_part_json(score, false));
        }
        CHECK(json_array_append_new(array, member) == 0);
    }
    return array;
}

json_t *value_json(uint8_t type, struct bytes value, bool hex)
{
    if (type == VALUE_STRING) {
        return value_part_json(value, hex);
    }
    return type == VALUE_HASH ? hash_json(value, hex) : members_json(value, hex);
}
