#include "raft/libraft/disk_io.h"

#include <errno.h>
#include <linux/aio_abi.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { AIO_EVENTS_AT_START = 16 }; /* libraft takes one for each open segment */

bool disk_io_check_aio(char *errmsg, size_t len)
{
    aio_context_t context = 0;
    if (syscall(SYS_io_setup, (long)AIO_EVENTS_AT_START, &context) == 0) {
        syscall(SYS_io_destroy, context);
        return true;
    }
    int error = errno;
    const char *advice =
        "Emulators such as qemu-user lack it: use the programs or the image for this machine's processor. "
        "A sandbox or a seccomp profile must allow io_setup, io_submit, io_getevents and io_destroy";
    if (error == EAGAIN) {
        advice = "This machine has used up fs.aio-max-nr: raise it with sysctl";
    }
    snprintf(errmsg, len, "a node needs Linux AIO, and io_setup fails: %s. %s (docs/start/requirements.md)",
        strerror(error), advice);
    return false;
}

static int idle_transport_init(struct raft_uv_transport *transport, raft_id id, const char *address)
{
    return 0;
}

static int idle_transport_listen(struct raft_uv_transport *transport, raft_uv_accept_cb cb)
{
    return 0;
}

static int idle_transport_connect(struct raft_uv_transport *transport, struct raft_uv_connect *req,
    raft_id id, const char *address, raft_uv_connect_cb cb)
{
    return RAFT_NOCONNECTION;
}

static void idle_transport_close(struct raft_uv_transport *transport, raft_uv_transport_close_cb cb)
{
    cb(transport);
}

int disk_io_init(struct raft_io *io, struct raft_uv_transport *transport, uv_loop_t *loop, const char *folder)
{
    *transport = (struct raft_uv_transport){
        .version = 1,
        .init = idle_transport_init,
        .listen = idle_transport_listen,
        .connect = idle_transport_connect,
        .close = idle_transport_close,
    };
    int rv = raft_uv_init(io, loop, folder, transport);
    if (rv != 0) {
        return rv;
    }
    /* libraft's automatic recovery would drop acknowledged entries in order to load a damaged log. */
    raft_uv_set_auto_recovery(io, false);
    raft_uv_set_tracer(io, NULL);
    return 0;
}

static void stop_turn_handle(uv_handle_t *handle, void *raft_uv)
{
    if (handle->type == UV_PREPARE && handle->data == raft_uv) {
        uv_prepare_stop((uv_prepare_t *)handle);
    } else if (handle->type == UV_CHECK && handle->data == raft_uv) {
        uv_check_stop((uv_check_t *)handle);
    }
}

void disk_io_stop_turn_handles(struct raft_io *io, uv_loop_t *loop)
{
    uv_walk(loop, stop_turn_handle, io->impl);
}
