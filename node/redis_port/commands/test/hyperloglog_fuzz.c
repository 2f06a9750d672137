/* The strings of HyperLogLogs. An input is tried as it is, as the runs of a sparse string, and repeated as
 * the registers of a dense one. What can be read must come back unchanged from its new string. */
#include <stdlib.h>
#include <string.h>

#include "node/redis_port/commands/strings/hyperloglog.h"
#include "proto/base/check.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void fuzz_sketch_text(struct bytes text, struct bytes element)
{
    struct sketch s = {0}, again = {0};
    uint8_t room[SKETCH_DENSE_BYTES];
    int64_t count = 0;
    if (!sketch_text_is_valid(text) || !sketch_merge(&s, text)) {
        return;
    }
    CHECK(!sketch_text_cached_count(text, &count) || count >= 0);
    bool changed = sketch_add(&s, element);
    CHECK(sketch_text_covers(text, &element, 1) == (s.dense && !changed));
    struct bytes written = sketch_encode(&s, room);
    CHECK(sketch_text_is_valid(written) && !sketch_text_cached_count(written, &count));
    CHECK(sketch_merge(&again, written) && memcmp(s.registers, again.registers, sizeof s.registers) == 0);
    CHECK(sketch_count(&s) > 0);
}

static void fuzz_sketch_form(uint8_t form, size_t len, struct bytes body)
{
    uint8_t *text = calloc(1, len); /* of the exact size */
    memcpy(text, (const uint8_t[]){'H', 'Y', 'L', 'L', form}, 5);
    for (size_t i = SKETCH_HEADER_BYTES; body.len > 0 && i < len; i++) {
        text[i] = body.data[(i - SKETCH_HEADER_BYTES) % body.len];
    }
    fuzz_sketch_text(bytes_of(text, len), body);
    free(text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct bytes input = bytes_of(data, size);
    fuzz_sketch_text(input, input);
    fuzz_sketch_form(1, SKETCH_HEADER_BYTES + size, input);
    fuzz_sketch_form(0, SKETCH_DENSE_BYTES, input);
    return 0;
}
