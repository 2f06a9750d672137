/* Fuzz the conversion of values with fields to JSON and back. For each type, the input is used twice: as an
 * encoded value, if it is a valid one (another library must read its JSON, to the same value), and as texts
 * that others wrote into the table (they must give a valid value, or none). */
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "proto/fields_json.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/limits.h"

static void round_trip(uint8_t type, struct bytes hash)
{
    struct buf json, back;
    buf_init(&json);
    buf_init(&back);
    fields_json_append(type, hash, &json);
    CHECK(!json.failed && json.len <= FIELDS_JSON_GROWTH_MAX * hash.len);
    json_t *object = json_loadb((const char *)json.data, json.len, JSON_REJECT_DUPLICATES, NULL);
    CHECK(object != NULL && json_object_size(object) + json_array_size(object) == fields_count(hash));
    struct bytes *texts = xcalloc(2 * (size_t)fields_count(hash), sizeof *texts);
    uint32_t n = 0;
    for (; n < json_array_size(object); n++) {
        texts[2 * n] = bytes_from_text(json_string_value(json_array_get(object, n)));
    }
    for (void *it = json_object_iter(object); it != NULL; it = json_object_iter_next(object, it)) {
        const json_t *value = json_object_iter_value(it);
        CHECK(json_is_string(value));
        texts[2 * n] = bytes_from_text(json_object_iter_key(it));
        texts[2 * n + 1] = bytes_of(json_string_value(value), json_string_length(value));
        n++;
    }
    CHECK(fields_json_read(type, texts, n, &back) && bytes_equal(hash, buf_bytes(&back)));
    free(texts);
    json_decref(object);
    buf_deinit(&back);
    buf_deinit(&json);
}

/* Each text ends with a newline. */
static void read_texts(uint8_t type, struct bytes in)
{
    struct bytes *texts = xcalloc(in.len + 1, sizeof *texts);
    struct buf hash;
    uint32_t n = 0;
    for (size_t i = 0, from = 0; i < in.len; i++) {
        if (in.data[i] == '\n') {
            texts[n++] = bytes_of(in.data + from, i - from);
            from = i + 1;
        }
    }
    buf_init(&hash);
    bool distinct = true; /* like the names of an object */
    for (uint32_t i = 0; i < n && distinct; i += 2) {
        for (uint32_t k = 0; k < i && distinct; k += 2) {
            distinct = !bytes_equal(texts[i], texts[k]);
        }
    }
    if ((distinct || type == VALUE_SET || type == VALUE_LIST) &&
        fields_json_read(type, texts, n / 2, &hash)) {
        CHECK(fields_valid_as(type, buf_bytes(&hash)) && hash.len <= LIMIT_LARGE_VALUE_BYTES);
        CHECK(fields_count(buf_bytes(&hash)) == n / 2);
        round_trip(type, buf_bytes(&hash));
    }
    buf_deinit(&hash);
    free(texts);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size); /* libFuzzer calls it */

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct bytes in = bytes_of(data, size);
    for (uint8_t type = VALUE_HASH; type <= (uint8_t)VALUE_LIST; type++) {
        if (fields_valid_as(type, in)) {
            round_trip(type, in);
        }
        read_texts(type, in);
    }
    return 0;
}
