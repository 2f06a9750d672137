#include "raft/group_io.h"

#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "raft/disk/data_dir.h"
#include "raft/libraft/internals.h"
#include "raft/libraft/memory_append.h"
#include "raft/libraft/snapshot_check.h"
#include "raft/peer/link_codec.h"

/* @at_once: the append may end before this returns. That is forbidden within a call of libraft. */
static void pass_on_append(struct group_io *g, bool at_once)
{
    struct waiting_append a = g->append;
    if (a.req == NULL) {
        return;
    }
    g->append.req = NULL;
    raft_io_append_cb cb = a.req->cb;
    int rv;
    if (at_once) {
        rv = memory_append(&g->uv, &g->io, a.req, a.entries, a.n, cb);
    } else {
        rv = g->uv.append(&g->io, a.req, a.entries, a.n, cb);
    }
    if (rv != 0) {
        cb(a.req, rv);
    }
}

void group_io_write(struct group_io *g)
{
    pass_on_append(g, g->in_memory);
}

/* Like every call that changes the log, this one first passes on the append that waits: the disk must get
 * libraft's calls in their order. */
static int group_io_append(struct raft_io *io, struct raft_io_append *req, const struct raft_entry entries[],
    unsigned n, raft_io_append_cb cb)
{
    struct group_io *g = (struct group_io *)io;
    pass_on_append(g, false);
    if (raft_state(io->data) != RAFT_LEADER && !g->in_memory) {
        return g->uv.append(io, req, entries, n, cb);
    }
    req->cb = cb;
    g->append = (struct waiting_append){.req = req, .entries = entries, .n = n};
    return 0;
}

static int group_io_truncate(struct raft_io *io, raft_index index)
{
    struct group_io *g = (struct group_io *)io;
    pass_on_append(g, false);
    return g->uv.truncate(io, index);
}

/* A call of snapshot_put that waits while a thread of the pool writes the snapshot's bytes into memory. */
struct snapshot_fill {
    uv_work_t work; /* the first member */
    uv_sem_t done;
    struct replica *replica;
    struct group_io *io; /* NULL: the snapshot has been passed on to the disk already */
    unsigned trailing;
    struct raft_io_snapshot_put *put;
    const struct raft_snapshot *snapshot;
};

static void snapshot_fill_work_cb(uv_work_t *work)
{
    struct snapshot_fill *f = (struct snapshot_fill *)work;
    f->replica->ops->snapshot_fill(f->replica->data);
    uv_sem_post(&f->done);
}

/* Wait for the filling thread, if it still runs, and pass the snapshot on to the disk. */
static void put_filled_snapshot(struct group_io *g)
{
    struct snapshot_fill *f = g->fill;
    uv_sem_wait(&f->done);
    g->fill = NULL;
    f->io = NULL;
    f->replica->ops->snapshot_release(f->replica->data);
    int rv = g->uv.snapshot_put(&g->io, f->trailing, f->put, f->snapshot, f->put->cb);
    if (rv != 0) {
        f->put->cb(f->put, rv);
    }
}

static void snapshot_fill_done_cb(uv_work_t *work, int status)
{
    struct snapshot_fill *f = (struct snapshot_fill *)work;
    if (f->io != NULL) {
        put_filled_snapshot(f->io);
    }
    uv_sem_destroy(&f->done);
    free(f);
}

static int group_io_snapshot_put(struct raft_io *io, unsigned trailing, struct raft_io_snapshot_put *req,
    const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb cb)
{
    struct group_io *g = (struct group_io *)io;
    struct replica *r = libraft_user_data_of_io(io);
    pass_on_append(g, false);
    if (!replica_owns_snapshot(r, snapshot) || r->ops->snapshot_fill == NULL) {
        return g->uv.snapshot_put(io, trailing, req, snapshot, cb);
    }
    CHECK(g->fill == NULL);
    req->cb = cb;
    g->fill = xmalloc(sizeof *g->fill);
    *g->fill =
        (struct snapshot_fill){.replica = r, .io = g, .trailing = trailing, .put = req, .snapshot = snapshot};
    CHECK(uv_sem_init(&g->fill->done, 0) == 0);
    CHECK(uv_queue_work(g->loop, &g->fill->work, snapshot_fill_work_cb, snapshot_fill_done_cb) == 0);
    return 0;
}

/* Blocks until a pending snapshot is filled and passed on, so that raft_uv knows all requests that it has to
 * cancel. */
static void group_io_close(struct raft_io *io, raft_io_close_cb cb)
{
    struct group_io *g = (struct group_io *)io;
    pass_on_append(g, false);
    if (g->fill != NULL) {
        put_filled_snapshot(g);
    }
    if (g->check != NULL) {
        snapshot_check_abandon(g->check);
        g->check = NULL;
    }
    g->uv.close(io, cb);
}

/* A leader of release 0.3 or older sends its file unchecked, again and again. */
static void received_snapshot_checked_cb(void *data, struct raft_message *message, bool intact)
{
    struct group_io *g = data;
    g->check = NULL;
    if (intact) {
        g->receive(&g->io, message);
    } else if (message->install_snapshot.last_index != g->refused_index) {
        g->refused_index = message->install_snapshot.last_index;
        log_error(g->guard.config.logger, "snapshot-refused",
            "group=%" PRIu32 " peer=%llu index=%llu text=\"the leader's snapshot has arrived damaged\" "
            "action=\"if this node does not catch up, stop that peer, so that another node leads, and "
            "check its disk\"",
            g->group, message->server_id, g->refused_index);
    }
}

void group_io_receive(struct group_io *g, struct raft_message *message)
{
    const struct replica *r = libraft_user_data_of_io(&g->io);
    if (message->type != RAFT_INSTALL_SNAPSHOT) {
        g->receive(&g->io, message);
        if (raft_state(g->io.data) != RAFT_LEADER) {
            group_io_write(g); /* now, because the next message would pass the append on to the pool */
        }
    } else if (g->check == NULL) {
        g->check = snapshot_check_begin(g->loop, r->ops, message, received_snapshot_checked_cb, g);
    } else {
        link_message_release(message); /* the leader sends a dropped snapshot again */
    }
}

bool group_io_checks_snapshot(const struct group_io *g)
{
    return g->check != NULL;
}

static int group_io_send(
    struct raft_io *io, struct raft_io_send *req, const struct raft_message *message, raft_io_send_cb cb)
{
    struct group_io *g = (struct group_io *)io;
    req->cb = cb;
    links_send(g->links, g->group, req, message);
    return 0;
}

static int group_io_start(struct raft_io *io, unsigned msecs, raft_io_tick_cb tick, raft_io_recv_cb receive)
{
    struct group_io *g = (struct group_io *)io;
    g->tick = tick;
    g->receive = receive;
    /* raft_uv's own timer never fires, because the host ticks all groups together. */
    int rv = g->uv.start(io, UINT_MAX, NULL, receive);
    disk_io_stop_turn_handles(io, g->loop);
    return rv;
}

int group_io_init(struct group_io *g, const struct guarded_io_config *config, uv_loop_t *loop,
    const char *folder, struct links *links)
{
    int rv = disk_io_init(&g->io, &g->transport, loop, folder);
    if (rv != 0) {
        return rv;
    }
    g->group = config->group;
    g->loop = loop;
    g->links = links;
    g->in_memory = data_dir_is_in_memory(folder);
    g->fill = NULL;
    g->check = NULL;
    g->refused_index = 0;
    g->append.req = NULL;
    g->uv = g->io;
    g->io.append = group_io_append;
    g->io.truncate = group_io_truncate;
    g->io.send = group_io_send;
    g->io.start = group_io_start;
    g->io.snapshot_put = group_io_snapshot_put;
    g->io.close = group_io_close;
    guarded_io_wrap(&g->guard, config);
    snapshot_sender_wrap(&g->sender, loop);
    return 0;
}
