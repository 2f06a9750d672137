#include "raft/libraft/snapshot_sender.h"

#include <inttypes.h>
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "raft/libraft/background_free.h"

struct snapshot_transfer {
    struct list link;
    struct snapshot_sender *sender;
    struct raft_io_snapshot_get get;
    struct raft_io_send send;
    struct raft_message message;
};

static void transfer_sent_cb(struct raft_io_send *send, int status)
{
    struct snapshot_transfer *t = send->data;
    struct raft_install_snapshot *install = &t->message.install_snapshot;
    const struct guarded_io_config *config = &t->sender->guard.config;
    if (status == 0) {
        log_info(config->logger, "snapshot-sent", "group=%" PRIu32 " peer=%llu index=%llu bytes=%zu",
            config->group, t->message.server_id, install->last_index, install->data.len);
    }
    raft_configuration_close(&install->conf);
    background_free(t->sender->loop, install->data.base, install->data.len);
    list_remove(&t->link);
    free(t);
}

/* The snapshot may be newer than the one that libraft decided to send. guarded_io then corrects the term in
 * the message. */
static void transfer_read_cb(struct raft_io_snapshot_get *get, struct raft_snapshot *snapshot, int status)
{
    struct snapshot_transfer *t = get->data;
    struct raft_install_snapshot *install = &t->message.install_snapshot;
    CHECK(status == 0 && snapshot->n_bufs == 1);
    install->last_index = snapshot->index;
    install->conf = snapshot->configuration;
    install->conf_index = snapshot->configuration_index;
    install->data = snapshot->bufs[0];
    raft_free(snapshot->bufs);
    raft_free(snapshot);
    CHECK(t->sender->inner.send(&t->sender->guard.io, &t->send, &t->message, transfer_sent_cb) == 0);
}

static bool transfer_is_under_way(struct snapshot_sender *s, raft_id peer_id)
{
    list_for_each (node, tmp, &s->transfers) {
        if (list_entry(node, struct snapshot_transfer, link)->message.server_id == peer_id) {
            return true;
        }
    }
    return false;
}

static int sender_send(
    struct raft_io *io, struct raft_io_send *req, const struct raft_message *message, raft_io_send_cb cb)
{
    struct snapshot_sender *s = (struct snapshot_sender *)io;
    if (message->type != RAFT_INSTALL_SNAPSHOT) {
        return s->inner.send(io, req, message, cb);
    }
    if (!transfer_is_under_way(s, message->server_id)) {
        struct snapshot_transfer *t = xmalloc(sizeof *t);
        *t = (struct snapshot_transfer){.sender = s, .get.data = t, .send.data = t, .message = *message};
        list_push_back(&s->transfers, &t->link);
        CHECK(s->inner.snapshot_get(io, &t->get, transfer_read_cb) == 0);
    }
    cb(req, 0);
    return 0;
}

static int sender_get_placeholder(
    struct raft_io *io, struct raft_io_snapshot_get *req, raft_io_snapshot_get_cb cb)
{
    struct raft_snapshot *placeholder = guarded_io_empty_snapshot();
    /* libraft asserts that the snapshot is no older than the one that it wants. */
    placeholder->index = UINT64_MAX;
    cb(req, placeholder, 0);
    return 0;
}

void snapshot_sender_wrap(struct snapshot_sender *s, uv_loop_t *loop)
{
    s->loop = loop;
    s->inner = s->guard.io;
    list_init(&s->transfers);
    s->guard.io.send = sender_send;
    s->guard.io.snapshot_get = sender_get_placeholder;
}
