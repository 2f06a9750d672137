/* A connection's input buffer: bytes in, complete frames out. Used by client and server; the Redis and HTTP
 * ports parse the bytes themselves instead of asking for frames. Pure.
 *
 * The buffer grows only with bytes that have arrived, never by an announced length: its size is at most
 * max(CONN_INPUT_KEEP_BYTES, twice what was received of the current frame + CONN_INPUT_FIRST_BYTES). */
#ifndef WB_RPC_CONN_INPUT_H
#define WB_RPC_CONN_INPUT_H

#include "proto/base/buf.h"
#include "proto/base/status.h"

enum {
    CONN_INPUT_FIRST_BYTES = 4 * 1024, /* room for the first read, and the least room for any */
    CONN_INPUT_KEEP_BYTES = 64 * 1024, /* the most that a connection keeps between frames */
};

struct conn_input {
    struct buf buf; /* received; the first `consumed` bytes have been handed out */
    size_t consumed;
    size_t frame_max; /* longest payload */
    bool filled;      /* the last read filled the buffer: the next one gets more room */
    bool failed;      /* a frame had an invalid length: what follows it cannot be parsed */
};

void conn_input_init(struct conn_input *in, size_t frame_max);
void conn_input_deinit(struct conn_input *in);
/* Drop all received bytes. */
void conn_input_clear(struct conn_input *in);

/* Return where to store the next received bytes, and how many in *@room, at least CONN_INPUT_FIRST_BYTES.
 * Invalidates frames handed out before. NULL: no memory. */
uint8_t *conn_input_room(struct conn_input *in, size_t *room);
/* By how much conn_input_room may grow the buffer. */
size_t conn_input_growth(const struct conn_input *in);
/* Record that @len bytes were stored at the position that conn_input_room returned. */
void conn_input_received(struct conn_input *in, size_t len);

/* Get the payload of the next complete frame, borrowed until conn_input_room or _clear. Returns AGAIN if more
 * bytes are needed. Returns TOO_BIG for a length of 0 or above frame_max, and so does every later call. */
enum status conn_input_next(struct conn_input *in, struct bytes *payload);

/* For protocols without frames: all unconsumed bytes, borrowed until conn_input_room or _clear. */
struct bytes conn_input_rest(const struct conn_input *in);
/* Consume the first @len of those bytes; they stay valid until conn_input_room or _clear. */
void conn_input_consume(struct conn_input *in, size_t len);
/* Hand the buffer's memory over to the empty @to, so that pointers to consumed bytes stay valid. The bytes
 * that are not consumed yet are copied to a new buffer. */
void conn_input_detach(struct conn_input *in, struct buf *to);

/* How many bytes are received and not consumed. */
size_t conn_input_pending(const struct conn_input *in);
/* Would conn_input_next return a frame? */
bool conn_input_whole(const struct conn_input *in);

/* Free memory; frames that were handed out become invalid. A buffer that grew for a big frame is replaced by
 * a small one if few bytes are pending. With @all, so is any buffer that has grown, and none is left if
 * nothing is pending.
 * Call this after handling input: conn_input_room trims too, but only when the peer sends again. */
void conn_input_trim(struct conn_input *in, bool all);

#endif
