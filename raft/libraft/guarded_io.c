#include "raft/libraft/guarded_io.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "raft/peer/link_codec.h"

/* An empty AppendEntries is left out if it follows another AppendEntries within a quarter of a heartbeat. */
enum { APPEND_QUIET_DIVISOR = 4 };

/* Each disk request of libraft (`outer`) is replaced by one of ours (`req`), so that the result is seen here
 * first. */
struct guarded_append {
    struct raft_io_append req;
    struct raft_io_append *outer;
    struct guarded_io *g;
};

struct guarded_put {
    struct raft_io_snapshot_put req;
    struct raft_io_snapshot_put *outer;
    struct guarded_io *g;
};

struct guarded_get {
    struct raft_io_snapshot_get req;
    struct raft_io_snapshot_get *outer;
};

static struct guarded_io *guard_of(struct raft_io *io)
{
    return (struct guarded_io *)(void *)io;
}

_Noreturn static void fatal(struct guarded_io *g, const char *what, int status)
{
    const char *remedy = "repair the disk";
    if (status == RAFT_TOOMANY) { /* a new segment got no context for Linux AIO */
        remedy = "raise fs.aio-max-nr with sysctl";
    }
    log_error(g->config.logger, "raft-disk-failed",
        "group=%" PRIu32
        " call=%s status=%d error=\"%s\" detail=\"%s\" action=\"the node stops, so that nothing is "
        "acknowledged that is not on disk; %s and start it again\"",
        g->config.group, what, status, raft_strerror(status), g->io.errmsg, remedy);
    abort();
}

/* ---- calls that do not end ---- */

static void pending_begin(struct guarded_pending *p)
{
    if (p->count++ == 0) {
        p->stalled_ms = 0;
    }
}

static void pending_end(struct guarded_pending *p)
{
    p->count--;
    p->stalled_ms = 0;
}

static void pending_pass(struct guarded_pending *p, uint64_t ms)
{
    if (p->count > 0) {
        p->stalled_ms += ms;
    } else {
        p->stalled_ms = 0;
    }
}

/* When a write to a segment fails, libraft leaves one of these two texts in the io's message, and reports the
 * failure nowhere else. A quarter of a second later it repeats the write with a wrong pointer. A tick comes
 * earlier, and finds the text. */
static bool write_has_failed(const struct guarded_io *g)
{
    return strncmp(g->io.errmsg, "write failed", strlen("write failed")) == 0 ||
           strncmp(g->io.errmsg, "short write", strlen("short write")) == 0;
}

static void check_appends(struct guarded_io *g)
{
    if (g->appends.count == 0) {
        return;
    }
    if (write_has_failed(g)) {
        fatal(g, "append", RAFT_IOERR);
    }
    if (g->appends.stalled_ms >= GUARDED_IO_APPEND_MS_MAX) {
        log_error(g->config.logger, "raft-disk-stalled",
            "group=%" PRIu32 " pending=%u ms=%" PRIu64
            " text=\"the disk has taken no write for so long: it is full, or it hangs\" action=\"the node "
            "stops; make space on its disk, or repair it, and start it again\"",
            g->config.group, g->appends.count, g->appends.stalled_ms);
        abort();
    }
}

static void check_puts(struct guarded_io *g)
{
    if (g->puts.stalled_ms < GUARDED_IO_SNAPSHOT_MS_MAX) {
        return;
    }
    g->puts.stalled_ms = 0; /* log again if the stall lasts as long once more */
    log_error(g->config.logger, "raft-snapshot-stalled",
        "group=%" PRIu32
        " ms=%d text=\"a snapshot cannot be written: the disk is full, or it hangs; until then "
        "the log grows\" action=\"make space on this node's disk\"",
        g->config.group, GUARDED_IO_SNAPSHOT_MS_MAX);
}

static void guarded_tick(struct raft_io *io)
{
    struct guarded_io *g = guard_of(io);
    uint64_t now_ms = g->config.now_ms(g->config.now_data);
    uint64_t passed_ms = g->ticked_ms == 0 ? 0 : now_ms - g->ticked_ms;
    g->ticked_ms = now_ms;
    /* Count at most two ticks. While the process was stopped or the loop was busy, the disk's answers could
     * not arrive either, so that time is no sign of a stalled disk. */
    uint64_t counted_ms = passed_ms < 2u * g->tick_ms ? passed_ms : 2u * g->tick_ms;
    pending_pass(&g->appends, counted_ms);
    pending_pass(&g->puts, counted_ms);
    if (!g->closing) {
        check_appends(g);
        check_puts(g);
    }
    g->ticking = true;
    g->tick(io);
    g->ticking = false;
}

/* ---- time ---- */

static raft_time guarded_time(struct raft_io *io)
{
    struct guarded_io *g = guard_of(io);
    return g->config.now_ms(g->config.now_data);
}

/* ---- send and receive ---- */

static int peer_position(const struct guarded_io *g, uint64_t id)
{
    for (unsigned i = 0; i < g->n_peers; i++) {
        if (g->peers[i].id == id) {
            return (int)i;
        }
    }
    return -1;
}

/* Can @message be left out? libraft may send an empty AppendEntries for each result that it gets, because its
 * heartbeat timeout is 1 ms (see replica_open.c). In a busy group that doubles the number of messages.
 * Directly after another AppendEntries, such a message only tells the commit index, which the next entry or
 * heartbeat tells too. */
static bool is_superfluous(const struct guarded_io *g, int position, const struct raft_message *message)
{
    const struct raft_append_entries *a = &message->append_entries;
    const struct guarded_sent *last = &g->peers[position].sent;
    return message->type == RAFT_APPEND_ENTRIES && a->n_entries == 0 && !g->ticking && last->end != 0 &&
           last->term == a->term && last->end == a->prev_log_index &&
           g->config.now_ms(g->config.now_data) - last->ms < g->tick_ms / APPEND_QUIET_DIVISOR;
}

static void note_sent(struct guarded_io *g, int position, const struct raft_message *message)
{
    const struct raft_append_entries *a = &message->append_entries;
    if (message->type == RAFT_APPEND_ENTRIES) {
        g->peers[position].sent = (struct guarded_sent){.ms = g->config.now_ms(g->config.now_data),
            .term = a->term,
            .end = a->prev_log_index + a->n_entries,
            .end_term = a->n_entries > 0 ? a->entries[a->n_entries - 1].term : a->prev_log_term,
            .commit = a->leader_commit};
    }
}

/* Correct a field that libraft gets wrong in the messages that it sends. */
static void correct_outgoing(const struct guarded_io *g, struct raft_message *message)
{
    /* libraft leaves last_log_index uninitialised when it rejects entries of an older term. For all other
     * rejections it sets the value that is computed here. */
    if (message->type == RAFT_APPEND_ENTRIES_RESULT && message->append_entries_result.rejected > 0) {
        raft_index last = raft_last_index(g->io.data), before = message->append_entries_result.rejected - 1;
        message->append_entries_result.last_log_index = last < before ? last : before;
    }
}

static int guarded_send(
    struct raft_io *io, struct raft_io_send *req, const struct raft_message *message, raft_io_send_cb cb)
{
    struct guarded_io *g = guard_of(io);
    req->cb = cb;
    if (g->closing) { /* for example a snapshot that was being read when the close began */
        cb(req, RAFT_CANCELED);
        return 0;
    }
    int position = peer_position(g, message->server_id);
    if (position < 0) {
        cb(req, RAFT_NOCONNECTION);
        return 0;
    }
    if (is_superfluous(g, position, message)) {
        cb(req, 0);
        return 0;
    }
    note_sent(g, position, message);
    struct raft_message corrected = *message;
    correct_outgoing(g, &corrected);
    /* Messages are routed by server_id. libraft's pointer to the address dangles if the configuration has
     * changed while a snapshot was read. */
    corrected.server_address = NULL;
    int rv = g->inner.send(io, req, &corrected, cb);
    if (rv != 0) {
        cb(req, rv);
    }
    return 0;
}

static void announcement_sent_cb(struct raft_io_send *req, int status)
{
    free(req);
}

bool guarded_io_announce_commit(struct guarded_io *g, uint64_t now_ms)
{
    struct raft *raft = g->io.data;
    bool waits = false;
    for (unsigned i = 0; i < g->n_peers && raft->state == RAFT_LEADER; i++) {
        struct guarded_sent *sent = &g->peers[i].sent;
        if (sent->commit >= sent->end || sent->end != raft->commit_index ||
            sent->term != raft->current_term) {
            continue;
        }
        if (sent->committed_ms == 0) {
            sent->committed_ms = now_ms;
        }
        if (now_ms < sent->committed_ms + GUARDED_IO_ANNOUNCE_MS) {
            waits = true;
            continue;
        }
        struct raft_message message = {
            .type = RAFT_APPEND_ENTRIES,
            .server_id = g->peers[i].id,
            .append_entries = {.term = sent->term,
                .prev_log_index = sent->end,
                .prev_log_term = sent->end_term,
                .leader_commit = sent->end},
        };
        /* Forget the last message to this peer, or is_superfluous could drop the announcement. */
        *sent = (struct guarded_sent){0};
        guarded_send(&g->io, xcalloc(1, sizeof(struct raft_io_send)), &message, announcement_sent_cb);
    }
    return waits;
}

static bool snapshot_would_collide(const struct raft *r)
{
    return r->legacy.snapshot_taking || r->legacy.snapshot_install || r->snapshot.installing;
}

/* Two messages of an older term get a false answer from libraft: an InstallSnapshot, and an AppendEntries
 * that begins at index 1. The answer reports success, with libraft's current term and an uninitialised index.
 * The sender may be the leader of that term by then, and would believe the answer. */
static bool would_be_falsely_acknowledged(const struct raft *r, const struct raft_message *m)
{
    if (m->type == RAFT_INSTALL_SNAPSHOT) {
        return m->install_snapshot.term < r->current_term;
    }
    return m->type == RAFT_APPEND_ENTRIES && m->append_entries.prev_log_index == 0 &&
           m->append_entries.term < r->current_term;
}

static void guarded_recv(struct raft_io *io, struct raft_message *message)
{
    struct guarded_io *g = guard_of(io);
    int position = peer_position(g, message->server_id);
    if (position >= 0) {
        g->peers[position].heard_ms = g->config.now_ms(g->config.now_data);
    }
    if ((message->type == RAFT_INSTALL_SNAPSHOT && snapshot_would_collide(io->data)) ||
        would_be_falsely_acknowledged(io->data, message)) {
        link_message_release(message);
        return;
    }
    g->recv(io, message);
}

static int guarded_start(struct raft_io *io, unsigned msecs, raft_io_tick_cb tick, raft_io_recv_cb recv)
{
    struct guarded_io *g = guard_of(io);
    g->recv = recv;
    g->tick = tick;
    g->tick_ms = msecs;
    return g->inner.start(io, msecs, guarded_tick, guarded_recv);
}

/* ---- disk ---- */

static int guarded_set_term(struct raft_io *io, raft_term term)
{
    struct guarded_io *g = guard_of(io);
    int rv = g->inner.set_term(io, term);
    if (rv != 0) {
        fatal(g, "set_term", rv);
    }
    return 0;
}

static int guarded_set_vote(struct raft_io *io, raft_id server_id)
{
    struct guarded_io *g = guard_of(io);
    int rv = g->inner.set_vote(io, server_id);
    if (rv != 0) {
        fatal(g, "set_vote", rv);
    }
    return 0;
}

static int guarded_truncate(struct raft_io *io, raft_index index)
{
    struct guarded_io *g = guard_of(io);
    /* libraft calls truncate before each append. Nothing is cut if @index directly follows the last
     * append. */
    bool cuts = index != g->next_index;
    g->next_index = index;
    /* End the process if the disk has no room for the cut. The old entries would silently stay in their
     * segment, and the next start would load them in front of their replacements. */
    if (cuts && g->config.has_room != NULL && !g->config.has_room(g->config.room_data)) {
        fatal(g, "truncate", RAFT_NOSPACE);
    }
    if (cuts && g->config.before_cut != NULL) {
        g->config.before_cut(g->config.room_data, g->config.group, index);
    }
    int rv = g->inner.truncate(io, index);
    if (rv != 0) {
        fatal(g, "truncate", rv);
    }
    return 0;
}

static void appended_cb(struct raft_io_append *req, int status)
{
    struct guarded_append *append = req->data;
    struct raft_io_append *outer = append->outer;
    pending_end(&append->g->appends);
    if (status != 0 && !append->g->closing) {
        fatal(append->g, "append", status);
    }
    free(append);
    outer->cb(outer, status);
}

static int guarded_append(struct raft_io *io, struct raft_io_append *req, const struct raft_entry entries[],
    unsigned n, raft_io_append_cb cb)
{
    struct guarded_io *g = guard_of(io);
    struct guarded_append *append = xmalloc(sizeof *append);
    *append = (struct guarded_append){.outer = req, .g = g};
    append->req.data = append;
    req->cb = cb;
    if (g->appends.count == 0) {
        g->io.errmsg[0] = '\0'; /* so that check_appends sees no text from before this write */
    }
    /* Zero the payload of each barrier, which libraft leaves uninitialised. Otherwise old heap contents would
     * go to the disk and to all peers. */
    for (unsigned i = 0; i < n; i++) {
        if (entries[i].type == RAFT_BARRIER) {
            memset(entries[i].buf.base, 0, entries[i].buf.len);
        }
    }
    if (g->next_index != 0) {
        g->next_index += n;
    }
    pending_begin(&g->appends);
    int rv = g->inner.append(io, &append->req, entries, n, appended_cb);
    if (rv != 0) {
        fatal(g, "append", rv);
    }
    return 0;
}

static void put_cb(struct raft_io_snapshot_put *req, int status)
{
    struct guarded_put *put = req->data;
    struct raft_io_snapshot_put *outer = put->outer;
    pending_end(&put->g->puts);
    if (status != 0 && !put->g->closing) {
        fatal(put->g, "snapshot_put", status);
    }
    free(put);
    outer->cb(outer, status);
}

static int guarded_snapshot_put(struct raft_io *io, unsigned trailing, struct raft_io_snapshot_put *req,
    const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb cb)
{
    struct guarded_io *g = guard_of(io);
    struct guarded_put *put = xmalloc(sizeof *put);
    *put = (struct guarded_put){.outer = req, .g = g};
    put->req.data = put;
    req->cb = cb;
    pending_begin(&g->puts);
    int rv = g->inner.snapshot_put(io, trailing, &put->req, snapshot, put_cb);
    if (rv != 0 && !g->closing) {
        fatal(g, "snapshot_put", rv);
    }
    if (rv != 0) {
        pending_end(&g->puts);
        free(put);
    }
    return rv;
}

struct raft_snapshot *guarded_io_empty_snapshot(void)
{
    struct raft_snapshot *snapshot = raft_calloc(1, sizeof *snapshot);
    CHECK(snapshot != NULL);
    snapshot->bufs = raft_calloc(1, sizeof *snapshot->bufs);
    CHECK(snapshot->bufs != NULL);
    snapshot->n_bufs = 1;
    raft_configuration_init(&snapshot->configuration);
    return snapshot;
}

static void got_cb(struct raft_io_snapshot_get *req, struct raft_snapshot *snapshot, int status)
{
    struct guarded_get *get = req->data;
    struct raft_io_snapshot_get *outer = get->outer;
    free(get);
    if (status != 0) {
        /* After a failed read libraft would free a configuration that it never set. */
        raft_free(snapshot); /* its contents are undefined */
        snapshot = guarded_io_empty_snapshot();
    }
    outer->cb(outer, snapshot, 0);
}

static int guarded_snapshot_get(
    struct raft_io *io, struct raft_io_snapshot_get *req, raft_io_snapshot_get_cb cb)
{
    struct guarded_io *g = guard_of(io);
    struct guarded_get *get = xmalloc(sizeof *get);
    *get = (struct guarded_get){.outer = req};
    get->req.data = get;
    req->cb = cb;
    int rv = g->inner.snapshot_get(io, &get->req, got_cb);
    if (rv != 0) {
        fatal(g, "snapshot_get", rv);
    }
    return 0;
}

static void guarded_close(struct raft_io *io, raft_io_close_cb cb)
{
    struct guarded_io *g = guard_of(io);
    g->closing = true;
    g->inner.close(io, cb);
}

void guarded_io_set_peers(struct guarded_io *g, const struct replica_peer *peers, unsigned n_peers)
{
    CHECK(n_peers <= LIMIT_NODES);
    struct guarded_peer next[LIMIT_NODES];
    for (unsigned i = 0; i < n_peers; i++) {
        int known = peer_position(g, peers[i].id);
        next[i] = known >= 0 ? g->peers[known] : (struct guarded_peer){.id = peers[i].id};
    }
    memcpy(g->peers, next, n_peers * sizeof next[0]);
    g->n_peers = n_peers;
}

void guarded_io_wrap(struct guarded_io *g, const struct guarded_io_config *config)
{
    g->config = *config;
    g->config.peers = NULL;
    g->inner = g->io;
    g->recv = NULL;
    g->tick = NULL;
    g->tick_ms = 0;
    g->ticked_ms = 0;
    g->appends = (struct guarded_pending){0};
    g->puts = (struct guarded_pending){0};
    g->closing = false;
    g->next_index = 0;
    g->n_peers = 0;
    guarded_io_set_peers(g, config->peers, config->n_peers);
    g->io.time = guarded_time;
    g->io.send = guarded_send;
    g->io.start = guarded_start;
    g->io.set_term = guarded_set_term;
    g->io.set_vote = guarded_set_vote;
    g->io.truncate = guarded_truncate;
    g->io.append = guarded_append;
    g->io.snapshot_put = guarded_snapshot_put;
    g->io.snapshot_get = guarded_snapshot_get;
    g->io.close = guarded_close;
}
