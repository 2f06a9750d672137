/* The input is two values: the change between them must make the second of the first, and decoding the second
 * as a change must stay within bounds. */
#include "node/state/values/value_change.h"
#include "proto/base/buf.h"
#include "proto/base/check.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    enum { HEADER_BYTES = 3 };
    if (size < HEADER_BYTES) {
        return 0;
    }
    size_t left = size - HEADER_BYTES, cut = (size_t)(data[1] << 8 | data[2]) % (left + 1);
    struct bytes second = bytes_of(data + HEADER_BYTES + cut, left - cut), encoded;
    struct value_base base = {.value = value_create(bytes_of(data + HEADER_BYTES, cut)),
        .version = second.len >= 8 ? load_le64(second.data) : 0};
    struct value *value = value_create(second);
    struct value_change change;
    struct arena arena;
    arena_init(&arena);
    if (value_change_decode(base, second, &change)) {
        value_unref(value_create_spliced(value_bytes(base.value), change.splices, change.n));
    }
    if (value_change_encode(base, value, data[0] % (VALUE_LIST + 1), &arena, &encoded)) {
        CHECK(value_change_decode(base, encoded, &change));
        struct value *made = value_splice(base.value, change.splices, change.n);
        CHECK(bytes_equal(value_bytes(made), second));
        value_unref(made);
    }
    arena_deinit(&arena);
    value_unref(value);
    value_unref(base.value);
    return 0;
}
