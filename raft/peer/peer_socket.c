#include "raft/peer/peer_socket.h"

#include <stdlib.h>

#include "proto/base/check.h"

bool peer_socket_write_setup(uv_stream_t *stream, struct peer_setup *o)
{
    CHECK(!o->output.failed);
    const uv_buf_t all = {.base = (char *)o->output.data, .len = o->output.len};
    bool written = all.len == 0 || uv_try_write(stream, &all, 1) == (int)all.len;
    buf_clear(&o->output);
    return written;
}

struct peer_socket peer_socket_take(uv_stream_t *stream, struct peer_setup *o)
{
    uv_read_stop(stream);
    struct peer_socket socket = {.stream = stream, .tls = o->tls, .proof = o->proof};
    o->tls = NULL;
    buf_move(&socket.input, &o->input);
    return socket;
}

static void socket_closed_cb(uv_handle_t *handle)
{
    free(handle);
}

void peer_socket_close_stream(uv_stream_t *stream)
{
    uv_close((uv_handle_t *)stream, socket_closed_cb);
}

void peer_socket_close(struct peer_socket *socket)
{
    tls_stream_destroy(socket->tls);
    buf_deinit(&socket->input);
    peer_socket_close_stream(socket->stream);
}
