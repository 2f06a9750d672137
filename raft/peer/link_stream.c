#include "raft/peer/link_stream.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/list.h"
#include "raft/libraft/background_free.h"

enum {
    READ_BYTES = 256 * 1024,
    /* Most links of a large cluster carry only reports. A link reads this much at once until that is too
     * little. */
    FIRST_READ_BYTES = 15 * 1024,
    KEPT_BUFFER_BYTES = 1024 * 1024, /* a larger buffer is freed when a tick finds it empty */
    WRITES_PER_FLUSH = 32,           /* a few megabytes; then the loop gets a turn */
    /* An idle stream sends this many pings within silence_ms. */
    PINGS_PER_SILENCE = 4,
};
#define SNAPSHOT_BYTES_MAX (UINT64_C(1) << 40) /* as much memory as a node can be configured with */

struct outgoing_snapshot {
    struct list link;
    uint32_t group;
    struct raft_io_send *req;
    struct raft_message message;
    struct bytes rest;
};

struct link_stream {
    struct link_stream_config config;
    uv_stream_t *socket;
    uv_idle_t awake; /* keeps the loop from sleeping while there is something to flush */
    unsigned open;   /* the number of handles that are not closed yet */
    bool closing;

    struct tls_stream *tls; /* NULL: plain text; tls_input and tls_output are then unused */
    struct buf tls_input;   /* room for one read */
    struct buf tls_output;  /* between writes it holds only what TLS sends by itself, such as alerts */

    struct buf input;
    size_t read_bytes;
    bool has_early_input; /* bytes arrived together with the ack, and are not decoded yet */
    struct link_decoder decoder;
    unsigned silent_ms;
    bool owes_ack[LIMIT_GROUPS]; /* the group has received a snapshot, and SNAPSHOT_ACK is not sent yet */
    bool status_wanted;          /* this end has asked for a status at least once */
    bool status_sent;            /* this end has sent its status since the last tick */

    struct buf output;
    struct buf writing; /* not empty: the socket was full, and libuv writes the rest */
    uv_write_t write;
    struct link_queue entries;
    /* The time since this end last wrote, counted in ticks. */
    unsigned quiet_ms;
    struct list unsent;  /* the outgoing_snapshots that have pieces left to send */
    struct list unacked; /* the outgoing_snapshots that are sent, and wait for SNAPSHOT_ACK */
    unsigned pieces_in_flight;
};

static void stream_break(struct link_stream *s, const char *why)
{
    if (!s->closing) {
        link_stream_close(s);
        s->config.ops->broken(s->config.data, why);
    }
}

/* ---- Writing ---- */

/* A snapshot does not overtake entries of its group. */
static bool piece_is_due(const struct link_stream *s)
{
    return !list_empty(&s->unsent) && s->pieces_in_flight < LINK_PIECES_IN_FLIGHT &&
           !link_queue_has_group(
               &s->entries, list_entry(s->unsent.next, struct outgoing_snapshot, link)->group);
}

static bool flush_is_due(const struct link_stream *s)
{
    return !s->closing && s->writing.len == 0 &&
           (s->output.len > 0 || !link_queue_is_empty(&s->entries) || piece_is_due(s));
}

static void decode_input(struct link_stream *s);

static void stream_awake_cb(uv_idle_t *idle)
{
    struct link_stream *s = idle->data;
    if (s->has_early_input) {
        decode_input(s);
    }
}

/* While there is work, keep the loop awake, so that link_stream_flush is called again without an event. */
static void schedule_flush(struct link_stream *s)
{
    if (flush_is_due(s) || (s->has_early_input && !s->closing)) {
        uv_idle_start(&s->awake, stream_awake_cb);
    } else {
        uv_idle_stop(&s->awake);
    }
}

static void finish_outgoing_snapshot(struct list *node, int status)
{
    struct outgoing_snapshot *snapshot = list_entry(node, struct outgoing_snapshot, link);
    struct raft_io_send *req = snapshot->req;
    list_remove(node);
    free(snapshot);
    req->cb(req, status);
}

/* Append the next piece of the first unsent snapshot. The InstallSnapshot message precedes the first
 * piece. */
static void append_piece(struct link_stream *s)
{
    struct outgoing_snapshot *snapshot = list_entry(s->unsent.next, struct outgoing_snapshot, link);
    if (snapshot->rest.len == snapshot->message.install_snapshot.data.len) {
        if (snapshot->message.install_snapshot.term < s->config.ops->term(s->config.data, snapshot->group)) {
            finish_outgoing_snapshot(&snapshot->link, RAFT_CANCELED);
            return;
        }
        link_encode_message(snapshot->group, &snapshot->message, &s->output);
    }
    link_encode_piece(snapshot->group, &snapshot->rest, &s->output);
    s->pieces_in_flight++;
    if (snapshot->rest.len == 0) {
        list_push_back(&s->unacked, list_pop_front(&s->unsent));
    }
}

static void stream_written_cb(uv_write_t *write, int status)
{
    struct link_stream *s = write->handle->data;
    if (status != 0) {
        stream_break(s, uv_strerror(status));
    }
    buf_clear(&s->writing);
    s->entries.writes_done++;
    schedule_flush(s);
}

/* Write the output buffer, and return libuv's status. uv_try_write is tried first, because uv_write would
 * need another turn of the loop for its callback. */
static int write_output(struct link_stream *s)
{
    CHECK(!s->output.failed);
    struct buf *wire = &s->output;
    if (s->tls != NULL) {
        wire = &s->tls_output;
        if (tls_stream_send(s->tls, buf_bytes(&s->output), wire) != STATUS_OK) {
            return UV_EPROTO;
        }
        buf_clear(&s->output);
    }
    uv_buf_t rest = {.base = (char *)wire->data, .len = wire->len};
    s->entries.writes_begun++;
    int n = uv_try_write(s->socket, &rest, 1);
    if (n == UV_EAGAIN) {
        n = 0;
    }
    if (n < 0 || (size_t)n == rest.len) {
        buf_clear(wire);
        s->entries.writes_done++;
        return n < 0 ? n : 0;
    }
    rest.base += n;
    rest.len -= (size_t)n;
    struct buf empty = s->writing;
    s->writing = *wire;
    *wire = empty;
    return uv_write(&s->write, s->socket, &rest, 1, stream_written_cb);
}

void link_stream_flush(struct link_stream *s)
{
    if (!flush_is_due(s)) {
        return;
    }
    s->quiet_ms = 0;
    for (unsigned i = 0; i < WRITES_PER_FLUSH && flush_is_due(s); i++) {
        link_queue_take(&s->entries, &s->output);
        if (piece_is_due(s)) {
            append_piece(s);
        }
        if (s->output.len == 0) {
            continue;
        }
        int rv = write_output(s);
        if (rv != 0) {
            stream_break(s, uv_strerror(rv));
        }
    }
    schedule_flush(s);
}

void link_stream_send(
    struct link_stream *s, uint32_t group, struct raft_io_send *req, const struct raft_message *message)
{
    if (message->type == RAFT_INSTALL_SNAPSHOT) {
        const struct raft_buffer *data = &message->install_snapshot.data;
        struct outgoing_snapshot *snapshot = xmalloc(sizeof *snapshot);
        *snapshot = (struct outgoing_snapshot){
            .group = group, .req = req, .message = *message, .rest = bytes_of(data->base, data->len)};
        list_push_back(&s->unsent, &snapshot->link);
    } else if (s->output.len >= LINK_QUEUE_BYTES) {
        req->cb(req, RAFT_NOCONNECTION);
    } else if (message->type == RAFT_APPEND_ENTRIES) {
        bool accepted = link_queue_add(&s->entries, group, *message, &s->output);
        req->cb(req, accepted ? 0 : RAFT_NOCONNECTION);
    } else {
        link_queue_set_term(&s->entries, group, s->config.ops->term(s->config.data, group));
        link_encode_message(group, message, &s->output);
        req->cb(req, 0);
    }
    schedule_flush(s);
}

void link_stream_tell_restoring(struct link_stream *s)
{
    link_encode_signal(0, LINK_RESTORING, &s->output);
    schedule_flush(s);
}

void link_stream_tell_busy(struct link_stream *s)
{
    link_encode_signal(0, LINK_BUSY, &s->output);
    if (s->writing.len == 0) {
        (void)write_output(s); /* after a failure, the next write or read breaks the stream */
    }
    schedule_flush(s);
}

void link_stream_request_status(struct link_stream *s)
{
    s->status_wanted = true;
    link_encode_signal(0, LINK_STATUS_REQUEST, &s->output);
    schedule_flush(s);
}

void link_stream_send_opaque(struct link_stream *s, enum link_kind kind, struct bytes body)
{
    if (s->output.len < LINK_QUEUE_BYTES) {
        link_encode_opaque(kind, body, &s->output);
        schedule_flush(s);
    }
}

static void stream_send_status(struct link_stream *s)
{
    if (s->status_sent || s->output.len >= LINK_QUEUE_BYTES || s->config.ops->write_status == NULL) {
        return;
    }
    s->status_sent = true;
    struct buf status;
    buf_init(&status);
    s->config.ops->write_status(s->config.data, &status);
    if (status.len > 0 && status.len <= LINK_STATUS_BYTES_MAX) {
        link_encode_status(buf_bytes(&status), &s->output);
    }
    buf_deinit(&status);
}

/* ---- Reading ---- */

bool link_stream_receives_snapshot(const struct link_stream *s)
{
    return s->decoder.snapshot.has_message || memchr(s->owes_ack, true, s->config.group_count) != NULL;
}

static void stream_on_frame(struct link_stream *s, struct link_frame *frame)
{
    if (frame->kind == LINK_PIECE) {
        link_encode_signal(frame->group, LINK_PIECE_ACK, &s->output);
        s->owes_ack[frame->group] = frame->has_message;
    } else if (frame->kind == LINK_PIECE_ACK && s->pieces_in_flight > 0) {
        s->pieces_in_flight--;
    } else if (frame->kind == LINK_RESTORING) {
        s->config.ops->peer_restores(s->config.data);
    } else if (frame->kind == LINK_BUSY && s->config.ops->peer_is_busy != NULL) {
        s->config.ops->peer_is_busy(s->config.data);
    } else if (frame->kind == LINK_STATUS_REQUEST) {
        stream_send_status(s);
    } else if (frame->kind == LINK_STATUS && s->status_wanted) {
        s->config.ops->on_status(s->config.data, frame->status);
    } else if ((frame->kind == LINK_REPORT || frame->kind == LINK_ROUND) &&
               s->config.ops->on_opaque != NULL) {
        s->config.ops->on_opaque(s->config.data, frame->kind, frame->status);
    } else if (frame->kind == LINK_SNAPSHOT_ACK) {
        list_for_each (node, tmp, &s->unacked) {
            if (list_entry(node, struct outgoing_snapshot, link)->group == frame->group) {
                finish_outgoing_snapshot(node, 0);
            }
        }
    }
    if (frame->has_message) {
        s->config.ops->receive(s->config.data, frame->group, &frame->message);
    }
}

static void stream_alloc_cb(uv_handle_t *handle, size_t suggested, uv_buf_t *buf)
{
    struct link_stream *s = handle->data;
    struct buf *target = s->tls != NULL ? &s->tls_input : &s->input;
    *buf = uv_buf_init((char *)buf_reserve(target, s->read_bytes), (unsigned)s->read_bytes);
}

static void decode_input(struct link_stream *s)
{
    s->has_early_input = false;
    struct bytes rest = buf_bytes(&s->input);
    struct link_frame frame;
    enum status status = STATUS_AGAIN;
    while (!s->closing && (status = link_decode(&s->decoder, &rest, &frame)) == STATUS_OK) {
        stream_on_frame(s, &frame);
    }
    if (status != STATUS_AGAIN) {
        stream_break(
            s, status == STATUS_NOMEM ? "no memory for a large message" : "the peer sent a malformed frame");
    } else if (rest.len < s->input.len) {
        buf_consume(&s->input, s->input.len - rest.len);
    }
    schedule_flush(s);
}

static void stream_read_cb(uv_stream_t *socket, ssize_t n, const uv_buf_t *buf)
{
    struct link_stream *s = socket->data;
    if (n < 0) {
        stream_break(s, n == UV_EOF ? "the peer closed the connection" : uv_strerror((int)n));
        return;
    }
    s->silent_ms = 0;
    if ((size_t)n == s->read_bytes) {
        s->read_bytes = READ_BYTES;
    }
    if (s->tls == NULL) {
        s->input.len += (size_t)n;
    } else if (tls_stream_receive(s->tls, bytes_of(buf->base, (size_t)n), &s->input, &s->tls_output) !=
               STATUS_OK) {
        stream_break(s, tls_stream_error(s->tls));
        return;
    }
    decode_input(s);
}

/* ---- Open, tick, close ---- */

struct link_stream *link_stream_open(const struct link_stream_config *config, struct peer_socket *socket)
{
    struct link_stream *s = xmalloc(sizeof *s);
    *s = (struct link_stream){
        .config = *config,
        .socket = socket->stream,
        .tls = socket->tls,
        .input = socket->input,
        .read_bytes = FIRST_READ_BYTES,
        .has_early_input = socket->input.len > 0,
        .open = 2,
        .decoder = {.group_count = config->group_count, .snapshot_bytes_max = SNAPSHOT_BYTES_MAX},
    };
    link_queue_init(&s->entries, config->peer_supports_parts);
    list_init(&s->unsent);
    list_init(&s->unacked);
    CHECK(uv_idle_init(s->socket->loop, &s->awake) == 0);
    s->awake.data = s->socket->data = s;
    /* Ignore a failure: nothing arrives then, and link_stream_tick breaks the stream as silent. */
    (void)uv_read_start(s->socket, stream_alloc_cb, stream_read_cb);
    schedule_flush(s);
    return s;
}

static void release_large_buffer(struct link_stream *s, struct buf *b)
{
    if (b->len == 0 && b->cap > KEPT_BUFFER_BYTES) {
        background_free(s->socket->loop, b->data, b->cap);
        buf_init(b);
    }
}

void link_stream_tick(struct link_stream *s, unsigned tick_ms)
{
    s->silent_ms += tick_ms;
    s->quiet_ms += tick_ms;
    s->status_sent = false;
    link_queue_tick(&s->entries, tick_ms);
    if (s->silent_ms > s->config.silence_ms) {
        stream_break(s, "the peer is silent");
        return;
    }
    bool receives = link_stream_receives_snapshot(s);
    for (uint32_t g = 0; receives && g < s->config.group_count; g++) {
        if (s->owes_ack[g] && !s->config.ops->installing(s->config.data, g)) {
            s->owes_ack[g] = false;
            link_encode_signal(g, LINK_SNAPSHOT_ACK, &s->output);
        }
    }
    release_large_buffer(s, &s->input);
    release_large_buffer(s, &s->output);
    release_large_buffer(s, &s->writing);
    release_large_buffer(s, &s->tls_output);
    if (s->output.len == 0 && s->quiet_ms >= s->config.silence_ms / PINGS_PER_SILENCE) {
        link_encode_signal(0, LINK_PING, &s->output);
    }
    schedule_flush(s);
}

static void stream_handle_closed_cb(uv_handle_t *handle)
{
    struct link_stream *s = handle->data;
    if (--s->open > 0) {
        return;
    }
    link_decoder_deinit(&s->decoder);
    link_queue_deinit(&s->entries);
    buf_deinit(&s->input);
    buf_deinit(&s->output);
    buf_deinit(&s->writing);
    buf_deinit(&s->tls_input);
    buf_deinit(&s->tls_output);
    tls_stream_destroy(s->tls);
    free(s->socket);
    free(s);
}

void link_stream_close(struct link_stream *s)
{
    if (s->writing.len == 0 && s->output.len > 0) {
        (void)write_output(s);
    }
    s->closing = true;
    list_splice_back(&s->unacked, &s->unsent);
    list_for_each (node, tmp, &s->unacked) {
        finish_outgoing_snapshot(node, RAFT_NOCONNECTION);
    }
    uv_close((uv_handle_t *)s->socket, stream_handle_closed_cb);
    uv_close((uv_handle_t *)&s->awake, stream_handle_closed_cb);
}
