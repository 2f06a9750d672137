#include "raft/peer/relay_codec.h"

enum { LENGTH_BYTES = 4 };

void relay_encode(struct bytes head, struct bytes body, struct buf *out)
{
    buf_append_be32(out, (uint32_t)(head.len + body.len));
    buf_append(out, head.data, head.len);
    buf_append(out, body.data, body.len);
}

enum status relay_decode(struct bytes *input, size_t bytes_max, struct bytes *frame)
{
    if (input->len < LENGTH_BYTES) {
        return STATUS_AGAIN;
    }
    size_t len = load_be32(input->data);
    if (len > bytes_max) {
        return STATUS_CORRUPT;
    }
    if (len > input->len - LENGTH_BYTES) {
        return STATUS_AGAIN;
    }
    *frame = bytes_of(input->data + LENGTH_BYTES, len);
    *input = bytes_of(frame->data + len, input->len - LENGTH_BYTES - len);
    return STATUS_OK;
}
