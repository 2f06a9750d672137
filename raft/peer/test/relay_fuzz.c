/* A libFuzzer target for the frames of a relay connection. Build and run with tools/fuzz.
 *
 * The first byte is the limit for a frame, and the rest is the stream. A frame that is accepted must encode
 * to the bytes that it came from, and must be incomplete without its last byte. */
#include "proto/base/check.h"
#include "raft/peer/relay_codec.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    if (size == 0) {
        return 0;
    }
    size_t bytes_max = data[0];
    struct bytes input = bytes_of(data + 1, size - 1), rest = input, frame;
    for (; relay_decode(&rest, bytes_max, &frame) == STATUS_OK; input = rest) {
        CHECK(frame.len <= bytes_max);
        struct buf again = {0};
        size_t half = frame.len / 2;
        relay_encode(bytes_of(frame.data, half), bytes_of(frame.data + half, frame.len - half), &again);
        CHECK(bytes_equal(buf_bytes(&again), bytes_of(input.data, input.len - rest.len)));
        struct bytes cut = bytes_of(again.data, again.len - 1);
        CHECK(relay_decode(&cut, bytes_max, &frame) == STATUS_AGAIN);
        buf_deinit(&again);
    }
    CHECK(rest.len == input.len);
    return 0;
}
