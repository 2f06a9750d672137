/* The frames of a relay connection (relays.h). A frame is its length (4 bytes, big endian), and then that
 * many bytes. An empty frame is a ping. Pure. */
#ifndef WB_RAFT_RELAY_CODEC_H
#define WB_RAFT_RELAY_CODEC_H

#include "proto/base/buf.h"
#include "proto/base/status.h"

/* Append one frame, which consists of @head and @body. Together they have less than 4 GiB. */
void relay_encode(struct bytes head, struct bytes body, struct buf *out);

/* Take a frame from the start of @input.
 * OK: @frame points into the input, and @input is what follows the frame.
 * AGAIN: the frame is not complete yet.
 * CORRUPT: the frame's length is above @bytes_max. */
enum status relay_decode(struct bytes *input, size_t bytes_max, struct bytes *frame);

#endif
