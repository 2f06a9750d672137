/* libraft's raft_io on libuv (raft_uv), reduced to the half that reads and writes a group's folder.
 *
 * raft_uv also has a network half, whose decoder trusts the bytes that it reads and is not fuzzed. The
 * transport that raft_uv gets here never makes a connection, so no byte can reach that decoder. The caller
 * replaces the function `send` and delivers received messages itself. Threading: the loop's thread. */
#ifndef WB_RAFT_DISK_IO_H
#define WB_RAFT_DISK_IO_H

#include <raft/uv.h>

/* Check that this process can use Linux AIO, with which libraft writes its log. libraft itself tries that at
 * the start only on a file system with direct I/O. Blocks for about 30 ms. Returns false with the cause and
 * the way out in @errmsg. */
bool disk_io_check_aio(char *errmsg, size_t len);

/* Fill @io with raft_uv on @folder. @transport is memory that must live as long as @io.
 * Returns libraft's status, with a text in @io->errmsg. After success, raft_uv_close must follow. */
int disk_io_init(
    struct raft_io *io, struct raft_uv_transport *transport, uv_loop_t *loop, const char *folder);

/* Stop the two handles that a started raft_uv runs in every turn of the loop. They call the callbacks of
 * proposals and track the disk's capacity. A replica uses neither, and they cost time for each group. */
void disk_io_stop_turn_handles(struct raft_io *io, uv_loop_t *loop);

#endif
