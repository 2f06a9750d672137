/* A libFuzzer target for the frames of a link. Build and run with tools/fuzz.
 *
 * The input is taken as a stream, and as changes to a valid stream. A message that is accepted must encode
 * to the bytes that it came from. */
#include "proto/base/check.h"
#include "raft/peer/test/test_messages.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void decode_all(struct bytes input)
{
    struct link_decoder decoder = {.group_count = 3, .snapshot_bytes_max = 4096};
    struct link_frame frame;
    for (struct bytes rest = input; link_decode(&decoder, &rest, &frame) == STATUS_OK; input = rest) {
        CHECK(frame.group < 3 && rest.len < input.len);
        if (frame.kind == LINK_MESSAGE) {
            struct buf again = {0};
            link_encode_message(
                frame.group, frame.has_message ? &frame.message : &decoder.snapshot.message, &again);
            CHECK(bytes_equal(buf_bytes(&again), bytes_of(input.data, input.len - rest.len)));
            buf_deinit(&again);
        }
        if (frame.kind == LINK_PART && frame.has_message) {
            CHECK(frame.message.type == RAFT_APPEND_ENTRIES && decoder.parts[frame.group].len == 0);
        }
        if (frame.has_message) {
            link_message_release(&frame.message);
        }
    }
    link_decoder_deinit(&decoder);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    decode_all(bytes_of(data, size));
    struct buf stream = {0};
    for (size_t i = 0; i < TEST_MESSAGES; i++) {
        test_message_encode(&test_messages[i], &stream);
    }
    test_message_encode_parts(&test_messages[TEST_APPEND], &stream);
    for (size_t i = 0; i + 3 <= size; i += 3) {
        stream.data[(data[i] * 256u + data[i + 1]) % stream.len] = data[i + 2];
    }
    decode_all(buf_bytes(&stream));
    buf_deinit(&stream);
    return 0;
}
