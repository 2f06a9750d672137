#include "raft/peer/relay_stream.h"

#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "raft/libraft/background_free.h"
#include "raft/peer/relay_codec.h"

enum {
    SLICE_BYTES = 128 * 1024, /* of one write or read; libuv reads at most 32 times in a turn */
    SLICES_PER_FLUSH = 8,
    KEPT_BUFFER_BYTES = 1024 * 1024, /* a larger buffer is freed when a tick finds it empty */
    PINGS_PER_SILENCE = 3,           /* an idle stream sends this many pings within silence_ms */
};

struct relay_stream {
    struct relay_stream_config config;
    uv_stream_t *socket;
    uv_idle_t awake; /* runs while there is work that no event will announce */
    unsigned open;   /* the number of handles that are not closed yet */
    bool closing;
    int error; /* of libuv, from sending; it breaks the stream in the next turn, outside the sender's call */

    struct tls_stream *tls; /* NULL: plain text; the next three buffers are then unused */
    struct buf tls_input;   /* room for one read */
    struct buf tls_output;  /* between writes it holds only what TLS sends by itself, such as alerts */
    struct buf tls_writing; /* the encrypted slice that was written last */

    struct buf input;
    bool has_early_input; /* bytes arrived together with the ack, and are not decoded yet */
    unsigned silent_ms;

    struct buf queued;
    struct buf sending;
    struct bytes unsliced; /* the end of `sending` that no write has begun with */
    bool writing;          /* the socket was full, and libuv writes the rest of a slice */
    uv_write_t write;
    unsigned quiet_ms; /* the time since this end last wrote */
};

static void relay_break(struct relay_stream *s, const char *why, bool bad_frame)
{
    if (!s->closing) {
        relay_stream_close(s);
        s->config.broken(s->config.data, why, bad_frame);
    }
}

static size_t frame_bytes_max(bool from_front)
{
    return from_front ? RELAY_FRONT_FRAME_BYTES_MAX : RELAY_BACK_FRAME_BYTES_MAX;
}

/* ---- Reading ---- */

static void relay_deliver(struct relay_stream *s)
{
    s->has_early_input = false;
    size_t bytes_max = frame_bytes_max(s->config.side == RELAY_BACK);
    struct bytes rest = buf_bytes(&s->input), frame;
    enum status status = STATUS_AGAIN;
    while (!s->closing && (status = relay_decode(&rest, bytes_max, &frame)) == STATUS_OK) {
        if (frame.len > 0 && !s->config.receive(s->config.data, frame)) {
            relay_break(s, "the peer sent a malformed frame", true);
        }
    }
    if (status == STATUS_CORRUPT) {
        relay_break(s, "the peer sent too large a frame", true);
    } else if (rest.len < s->input.len) {
        buf_consume(&s->input, s->input.len - rest.len);
    }
}

static void relay_alloc_cb(uv_handle_t *handle, size_t suggested, uv_buf_t *buf)
{
    struct relay_stream *s = handle->data;
    struct buf *target = s->tls != NULL ? &s->tls_input : &s->input;
    *buf = uv_buf_init((char *)buf_reserve(target, SLICE_BYTES), SLICE_BYTES);
}

static void relay_read_cb(uv_stream_t *socket, ssize_t n, const uv_buf_t *buf)
{
    struct relay_stream *s = socket->data;
    if (n < 0) {
        relay_break(s, n == UV_EOF ? "the peer closed the connection" : uv_strerror((int)n), false);
        return;
    }
    s->silent_ms = 0;
    if (s->tls == NULL) {
        s->input.len += (size_t)n;
    } else if (tls_stream_receive(s->tls, bytes_of(buf->base, (size_t)n), &s->input, &s->tls_output) !=
               STATUS_OK) {
        relay_break(s, tls_stream_error(s->tls), false);
        return;
    }
    relay_deliver(s);
}

/* ---- Writing ---- */

static bool slice_is_due(const struct relay_stream *s)
{
    return !s->closing && !s->writing && s->error == 0 && (s->unsliced.len > 0 || s->queued.len > 0);
}

static void relay_awake_cb(uv_idle_t *idle)
{
    struct relay_stream *s = idle->data;
    if (s->has_early_input) {
        relay_deliver(s);
    }
    relay_stream_flush(s);
    if (s->error != 0) {
        relay_break(s, uv_strerror(s->error), s->error == UV_EMSGSIZE);
    }
}

static void relay_schedule(struct relay_stream *s)
{
    if (!s->closing && (slice_is_due(s) || s->has_early_input || s->error != 0)) {
        uv_idle_start(&s->awake, relay_awake_cb);
    } else {
        uv_idle_stop(&s->awake);
    }
}

static void relay_written_cb(uv_write_t *write, int status)
{
    struct relay_stream *s = write->handle->data;
    s->writing = false;
    if (status != 0) {
        s->error = status;
    }
    relay_schedule(s);
}

/* @to gets the content of @from, and @from gets the memory of @to. */
static void hand_over_content(struct buf *to, struct buf *from)
{
    CHECK(!from->failed);
    struct buf used = *to;
    *to = *from;
    *from = used;
    buf_clear(from);
}

/* Returns libuv's status. uv_try_write is tried first, because uv_write would need another turn of the loop
 * for its callback. */
static int write_slice(struct relay_stream *s)
{
    if (s->unsliced.len == 0) {
        hand_over_content(&s->sending, &s->queued);
        s->unsliced = buf_bytes(&s->sending);
    }
    struct bytes slice =
        bytes_of(s->unsliced.data, s->unsliced.len < SLICE_BYTES ? s->unsliced.len : SLICE_BYTES);
    s->unsliced = bytes_of(slice.data + slice.len, s->unsliced.len - slice.len);
    if (s->tls != NULL) {
        if (tls_stream_send(s->tls, slice, &s->tls_output) != STATUS_OK) {
            return UV_EPROTO;
        }
        hand_over_content(&s->tls_writing, &s->tls_output);
        slice = buf_bytes(&s->tls_writing);
    }
    uv_buf_t rest = {.base = (char *)(uintptr_t)slice.data, .len = slice.len};
    int n = uv_try_write(s->socket, &rest, 1);
    if (n == UV_EAGAIN) {
        n = 0;
    }
    if (n < 0 || (size_t)n == rest.len) {
        return n < 0 ? n : 0;
    }
    rest.base += n;
    rest.len -= (size_t)n;
    s->writing = true;
    return uv_write(&s->write, s->socket, &rest, 1, relay_written_cb);
}

void relay_stream_flush(struct relay_stream *s)
{
    for (unsigned i = 0; i < SLICES_PER_FLUSH && slice_is_due(s); i++) {
        s->quiet_ms = 0;
        s->error = write_slice(s);
    }
    relay_schedule(s);
}

void relay_stream_send(struct relay_stream *s, struct bytes head, struct bytes body)
{
    if (head.len + body.len > frame_bytes_max(s->config.side == RELAY_FRONT)) {
        s->error = UV_EMSGSIZE;
    } else {
        relay_encode(head, body, &s->queued);
    }
    relay_schedule(s);
}

size_t relay_stream_unsent_bytes(const struct relay_stream *s)
{
    return s->queued.len + s->unsliced.len + uv_stream_get_write_queue_size(s->socket);
}

/* ---- Open, tick, close ---- */

struct relay_stream *relay_stream_open(const struct relay_stream_config *config, struct peer_socket *socket)
{
    struct relay_stream *s = xmalloc(sizeof *s);
    *s = (struct relay_stream){
        .config = *config,
        .socket = socket->stream,
        .tls = socket->tls,
        .input = socket->input,
        .has_early_input = socket->input.len > 0,
        .open = 2,
    };
    CHECK(uv_idle_init(s->socket->loop, &s->awake) == 0);
    s->awake.data = s->socket->data = s;
    s->error = uv_read_start(s->socket, relay_alloc_cb, relay_read_cb);
    relay_schedule(s);
    return s;
}

static void relay_free_buffer(struct relay_stream *s, struct buf *b)
{
    background_free(s->socket->loop, b->data, b->cap);
    buf_init(b);
}

static void relay_trim_buffer(struct relay_stream *s, struct buf *b)
{
    if (b->len == 0 && b->cap > KEPT_BUFFER_BYTES) {
        relay_free_buffer(s, b);
    }
}

void relay_stream_tick(struct relay_stream *s, unsigned tick_ms, unsigned patience_ms)
{
    s->silent_ms += tick_ms;
    s->quiet_ms += tick_ms;
    if (s->silent_ms > s->config.silence_ms + patience_ms) {
        relay_break(s, "the peer is silent", false);
        return;
    }
    if (!s->writing && s->unsliced.len == 0) {
        buf_clear(&s->sending);
    }
    relay_trim_buffer(s, &s->input);
    relay_trim_buffer(s, &s->queued);
    relay_trim_buffer(s, &s->sending);
    if (s->quiet_ms >= s->config.silence_ms / PINGS_PER_SILENCE && relay_stream_unsent_bytes(s) == 0) {
        relay_stream_send(s, bytes_of(NULL, 0), bytes_of(NULL, 0));
    }
}

static void relay_handle_closed_cb(uv_handle_t *handle)
{
    struct relay_stream *s = handle->data;
    if (--s->open > 0) {
        return;
    }
    relay_free_buffer(s, &s->input);
    relay_free_buffer(s, &s->queued);
    relay_free_buffer(s, &s->sending);
    buf_deinit(&s->tls_input);
    buf_deinit(&s->tls_output);
    buf_deinit(&s->tls_writing);
    tls_stream_destroy(s->tls);
    free(s->socket);
    free(s);
}

void relay_stream_close(struct relay_stream *s)
{
    relay_stream_flush(s);
    s->closing = true;
    uv_close((uv_handle_t *)s->socket, relay_handle_closed_cb);
    uv_close((uv_handle_t *)&s->awake, relay_handle_closed_cb);
}
