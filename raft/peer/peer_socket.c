#include "raft/peer/peer_socket.h"

#include <raft.h>

#include "proto/base/check.h"

bool peer_socket_write_opening(uv_stream_t *stream, struct peer_opening *o)
{
    CHECK(!o->output.failed);
    const uv_buf_t all = {.base = (char *)o->output.data, .len = o->output.len};
    bool written = all.len == 0 || uv_try_write(stream, &all, 1) == (int)all.len;
    buf_clear(&o->output);
    return written;
}

struct peer_socket peer_socket_take(uv_stream_t *stream, struct peer_opening *o)
{
    uv_read_stop(stream);
    struct peer_socket socket = {.stream = stream, .tls = o->tls, .way = o->way, .proof = o->proof};
    o->tls = NULL;
    buf_move(&socket.input, &o->input);
    return socket;
}

int peer_socket_fd(const struct peer_socket *socket)
{
    uv_os_fd_t fd;
    CHECK(uv_fileno((const uv_handle_t *)socket->stream, &fd) == 0);
    return fd;
}

uv_stream_t *peer_socket_strip(struct peer_socket *socket)
{
    tls_stream_destroy(socket->tls);
    buf_deinit(&socket->input);
    return socket->stream;
}

void peer_socket_close(struct peer_socket *socket)
{
    uv_close((uv_handle_t *)peer_socket_strip(socket), (uv_close_cb)raft_free);
}
