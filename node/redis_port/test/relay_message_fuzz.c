/* A libFuzzer target for what one node reads of another on a relay connection: a message, the commands in its
 * body, and a body that is merged as a reply. Build and run with tools/fuzz.
 *
 * What is decoded must encode to bytes that decode and encode to the same bytes again. */
#include "node/redis_port/relay/message.h"
#include "node/redis_port/relay/split.h"
#include "proto/base/check.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* Decode @frame and encode it to @out, with or without commands in its body. */
static bool encode_again(struct bytes frame, struct buf *out)
{
    struct relay_message m;
    if (!relay_message_decode(frame, &m)) {
        return false;
    }
    struct arena arena = {0};
    struct relay_commands commands;
    relay_message_encode_head(&m, out);
    if (relay_commands_decode(m.body, &arena, &commands)) {
        relay_commands_encode(&commands, out);
    } else {
        buf_append(out, m.body.data, m.body.len);
    }
    arena_deinit(&arena);
    return true;
}

static void merge_halves(struct bytes replies)
{
    struct relay_piece pieces[2] = {0};
    uint32_t piece_of_key[] = {0, 1, 0};
    size_t half = replies.len / 2;
    buf_append(&pieces[0].reply, replies.data, half);
    buf_append(&pieces[1].reply, replies.data + half, replies.len - half);
    for (enum relay_merge merge = RELAY_MERGE_OK; merge <= RELAY_MERGE_ANY; merge++) {
        struct relay_split split = {.merge = merge,
            .writes = true,
            .pieces = pieces,
            .n = 2,
            .piece_of_key = piece_of_key,
            .n_keys = merge == RELAY_MERGE_BY_KEY ? 3 : 0};
        struct buf out = {0};
        relay_merge(&split, replies.len, &(struct resp_writer){.out = &out, .protocol = 2});
        CHECK(out.len > 0);
        buf_deinit(&out);
    }
    buf_deinit(&pieces[0].reply);
    buf_deinit(&pieces[1].reply);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct buf once = {0}, twice = {0};
    if (encode_again(bytes_of(data, size), &once)) {
        CHECK(encode_again(buf_bytes(&once), &twice));
        CHECK(bytes_equal(buf_bytes(&once), buf_bytes(&twice)));
    }
    buf_deinit(&once);
    buf_deinit(&twice);
    if (size >= 2) {
        merge_halves(bytes_of(data, size));
    }
    return 0;
}
