/* The functions through which libraft uses the replicated state: apply, snapshot and restore. This file also
 * decides when a snapshot is due. libraft expects each of the functions to finish at once, but the loop must
 * not stall. So snapshots are taken and restored in steps, and the stored log is applied in slices after a
 * start, while libraft believes that the work is done. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/check.h"
#include "raft/replica/replica_private.h"

enum {
    /* The log's memory for an entry, beside its payload. So even barriers bring a snapshot nearer. */
    ENTRY_OVERHEAD_BYTES = 64,
    SNAPSHOT_NOW = 1, /* as libraft's threshold: take a snapshot at the next event */
    /* The fewest entries to keep in the log after a snapshot: twice as many as can be in flight. libraft's
     * leader hangs or crashes if a follower trims its log beyond the leader's match index for that
     * follower. */
    TRAILING_MIN = 64,
};

/* The memory that the @entries since the last snapshot take. */
static uint64_t log_bytes_since(const struct replica_private *p, uint64_t entries)
{
    return p->log_bytes + entries * ENTRY_OVERHEAD_BYTES;
}

/* How many entries to keep in the log after a snapshot that covers @entries new ones. Entries range from a
 * hundred bytes to a megabyte, so the number is limited by bytes too: entries of the average size may fill
 * half of snapshot_log_bytes. */
static unsigned trailing_entries(const struct replica *r, uint64_t entries)
{
    uint64_t average = entries == 0 ? 0 : log_bytes_since(r->p, entries) / entries;
    if (average == 0) {
        average = 1;
    }
    uint64_t fit = r->config.snapshot_log_bytes / 2 / average;
    if (fit < TRAILING_MIN || r->p->compacting) {
        fit = TRAILING_MIN;
    }
    return fit < r->config.snapshot_trailing ? (unsigned)fit : r->config.snapshot_trailing;
}

/* Our limit for the log is in bytes, but libraft's threshold counts entries. So the threshold stays out of
 * reach until the bytes say that a snapshot is due, and is then lowered to one entry. */
void replica_snapshot_check_due(struct replica *r)
{
    struct replica_private *p = r->p;
    uint64_t applied = raft_last_applied(&r->raft);
    if (p->restored) {
        p->restored = false;
        p->snapshot_index = applied;
    }
    uint64_t entries = applied > p->snapshot_index ? applied - p->snapshot_index : 0;
    uint64_t by_snapshot = r->config.short_log ? p->snapshot_bytes / 2 : p->snapshot_bytes;
    uint64_t limit = r->config.snapshot_log_bytes > by_snapshot ? r->config.snapshot_log_bytes : by_snapshot;
    /* Raise the limit by 0 to 3/8, depending on group and node. Each snapshot slows the loop a little, so
     * replicas should not all take theirs at the same moment. */
    limit += limit / 8 * ((r->config.group + r->config.node_id) % 4);
    if (log_bytes_since(p, entries) > limit) {
        raft_set_snapshot_threshold(&r->raft, SNAPSHOT_NOW);
    }
}

void replica_compact(struct replica *r)
{
    r->p->compacting = true;
    raft_set_snapshot_threshold(&r->raft, SNAPSHOT_NOW);
}

void replica_hold_snapshots(struct replica *r, bool hold)
{
    r->p->snapshots_held = hold;
}

/* ---- Taking a snapshot ---- */

static void job_begin(struct replica *r, struct snapshot_job job)
{
    CHECK(r->p->job.kind == JOB_NONE);
    r->p->job = job;
    r->p->job.began_ms = replica_now_ms(r);
}

/* Raise *@longest_ms to the time that has passed since @since_ms. */
static void note_duration(const struct replica *r, uint64_t since_ms, uint64_t *longest_ms)
{
    uint64_t passed_ms = replica_now_ms(r) - since_ms;
    if (passed_ms > *longest_ms) {
        *longest_ms = passed_ms;
    }
}

static void job_end_wait(struct replica *r)
{
    struct snapshot_job *job = &r->p->job;
    if (job->waits_since_ms != 0) {
        note_duration(r, job->waits_since_ms, &job->waited_ms);
        job->waits_since_ms = 0;
    }
}

/* Do a step of the snapshot. After the last one, pass on libraft's request to store it, if that waits. */
static void taking_step(struct replica *r, uint64_t began_ms)
{
    static const uint8_t lz4_magic[4] = {0x04, 0x22, 0x4d, 0x18};
    struct replica_private *p = r->p;
    struct snapshot_job *job = &p->job;
    bool ended =
        r->ops->snapshot_step == NULL || r->ops->snapshot_step(r->data, r->config.snapshot_step_work);
    note_duration(r, began_ms, &job->stall_ms);
    if (!ended) {
        return;
    }
    job_end_wait(r);
    job->kind = JOB_NONE;
    CHECK(!p->snapshot_buf.failed && p->snapshot_buf.len > 0);
    CHECK(p->snapshot_buf.len < sizeof lz4_magic ||
          memcmp(p->snapshot_buf.data, lz4_magic, sizeof lz4_magic) != 0);
    p->snapshot_view = (struct raft_buffer){.base = p->snapshot_buf.data, .len = p->snapshot_buf.len};
    p->snapshot_bytes = p->snapshot_buf.len;
    log_info(r->config.logger, "snapshot",
        "group=%" PRIu32 " index=%" PRIu64 " bytes=%" PRIu64 " stall_ms=%" PRIu64 " waited_ms=%" PRIu64
        " took_ms=%" PRIu64,
        r->config.group, p->snapshot_index, p->snapshot_bytes, job->stall_ms, job->waited_ms,
        replica_now_ms(r) - job->began_ms);
    if (job->put != NULL) {
        int rv = p->io_snapshot_put(r->raft.io, job->trailing, job->put, job->snapshot, job->put->cb);
        if (rv != 0) {
            replica_fatal(r, "snapshot_put", rv);
        }
    }
}

/* libraft calls this right after fsm_snapshot. Until the callback it takes no other snapshot, and keeps the
 * log. */
static int replica_io_snapshot_put(struct raft_io *io, unsigned trailing, struct raft_io_snapshot_put *req,
    const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb cb)
{
    struct replica *r = libraft_user_data_of_io(io);
    struct snapshot_job *job = &r->p->job;
    if (job->kind != JOB_TAKING) {
        return r->p->io_snapshot_put(io, trailing, req, snapshot, cb);
    }
    CHECK(replica_owns_snapshot(r, snapshot) && job->put == NULL);
    req->cb = cb;
    job->put = req;
    job->snapshot = snapshot;
    job->trailing = trailing;
    return 0;
}

static int fsm_snapshot(struct raft_fsm *fsm, struct raft_buffer *bufs[], unsigned *n_bufs)
{
    struct replica *r = fsm->data;
    struct replica_private *p = r->p;
    /* Postpone the snapshot unless the state is exactly at the commit index, with which libraft labels the
     * snapshot. On a follower, a late AppendEntries can move that index below the applied index, and a
     * restart from such a snapshot would apply entries twice. After RAFT_BUSY libraft asks again later. */
    if (raft_last_applied(&r->raft) != raft_commit_index(&r->raft) || replica_replaying(r) ||
        !replica_configuration_fits_snapshot(r) || p->snapshots_held) {
        return RAFT_BUSY;
    }
    job_begin(r, (struct snapshot_job){.kind = JOB_TAKING});
    buf_init(&p->snapshot_buf);
    r->ops->snapshot(r->data, &p->snapshot_buf);
    uint64_t applied = raft_last_applied(&r->raft);
    raft_set_snapshot_trailing(&r->raft, trailing_entries(r, applied - p->snapshot_index));
    p->compacting = false;
    p->snapshot_index = applied;
    p->log_bytes = 0;
    raft_set_snapshot_threshold(&r->raft, REPLICA_SNAPSHOT_NEVER);
    taking_step(r, p->job.began_ms);
    *bufs = &p->snapshot_view;
    *n_bufs = 1;
    return 0;
}

bool replica_owns_snapshot(const struct replica *r, const struct raft_snapshot *snapshot)
{
    return snapshot->bufs == &r->p->snapshot_view;
}

static void free_snapshot_memory(struct replica *r, void *block, size_t len)
{
    if (r->config.free_snapshot != NULL) {
        r->config.free_snapshot(r, block, len);
    } else {
        free(block);
    }
}

static int fsm_snapshot_finalize(struct raft_fsm *fsm, struct raft_buffer *bufs[], unsigned *n_bufs)
{
    struct replica *r = fsm->data;
    free_snapshot_memory(r, r->p->snapshot_buf.data, r->p->snapshot_buf.len);
    buf_init(&r->p->snapshot_buf);
    *bufs = NULL;
    *n_bufs = 0;
    return 0;
}

/* ---- Restoring a snapshot ---- */

/* Replace the state by the received snapshot, and return libraft's status. */
static int restoring_end(struct replica *r, uint64_t began_ms)
{
    struct replica_private *p = r->p;
    const struct raft_buffer *buf = &p->job.received;
    p->job.kind = JOB_NONE;
    enum status status = r->ops->restore(r->data, bytes_of(buf->base, buf->len));
    if (status != STATUS_OK) {
        snprintf(p->restore_errmsg, sizeof p->restore_errmsg,
            "the snapshot of %zu bytes cannot be restored: %s", buf->len, status_name((int)status));
        if (status == STATUS_HALTED) {
            snprintf(p->restore_errmsg, sizeof p->restore_errmsg,
                "the snapshot was written by another version of wbnode, which this one cannot read: start "
                "that version, let the cluster write everything to the database, and keep the data folders "
                "until then");
        }
        if (!p->started) {
            return status == STATUS_HALTED ? RAFT_INVALID : RAFT_CORRUPT;
        }
        log_error(r->config.logger, "restore-failed", "group=%" PRIu32 " error=\"%s\"", r->config.group,
            p->restore_errmsg);
        abort();
    }
    note_duration(r, began_ms, &p->job.stall_ms);
    log_info(r->config.logger, "restored",
        "group=%" PRIu32 " bytes=%zu stall_ms=%" PRIu64 " took_ms=%" PRIu64, r->config.group, buf->len,
        p->job.stall_ms, replica_now_ms(r) - p->job.began_ms);
    free_snapshot_memory(r, buf->base, buf->len);
    return 0;
}

static void restoring_step(struct replica *r, uint64_t began_ms)
{
    struct snapshot_job *job = &r->p->job;
    struct bytes snapshot = bytes_of(job->received.base, job->received.len);
    if (r->ops->restore_step(r->data, snapshot, r->config.snapshot_step_work)) {
        restoring_end(r, began_ms);
    } else {
        note_duration(r, began_ms, &job->stall_ms);
    }
}

static int fsm_restore(struct raft_fsm *fsm, struct raft_buffer *buf)
{
    struct replica *r = fsm->data;
    struct replica_private *p = r->p;
    CHECK(!replica_replaying(r));
    if (p->leadership != LEADERSHIP_NONE) {
        replica_end_leadership(r);
    }
    job_begin(r, (struct snapshot_job){
                     .kind = JOB_RESTORING, .received = *buf, .old_index = raft_last_applied(&r->raft)});
    p->replay.contact_ms = 0;
    p->snapshot_bytes = buf->len;
    p->log_bytes = 0;
    p->restored = true;
    /* At the start the loop does not run yet, and a bad snapshot must make replica_start fail. */
    return p->started && r->ops->restore_step != NULL ? 0 : restoring_end(r, p->job.began_ms);
}

bool replica_restoring(const struct replica *r)
{
    return r->p->job.kind == JOB_RESTORING;
}

bool replica_step_snapshot(struct replica *r)
{
    if (r->p->job.kind == JOB_NONE) {
        return false;
    }
    uint64_t began_ms = replica_now_ms(r);
    do {
        if (replica_restoring(r)) {
            restoring_step(r, began_ms);
        } else {
            taking_step(r, began_ms);
        }
    } while (r->p->job.kind != JOB_NONE && replica_now_ms(r) - began_ms < r->config.snapshot_turn_ms);
    return true;
}

/* ---- Applying entries ---- */

/* After a start, libraft applies the whole log in one call, which can take longer than an election timeout.
 * So fsm_apply only queues these entries, and each poll applies a slice of them. Entries that must wait for a
 * snapshot_job are queued too. The queue points into libraft's log. That is safe because only a snapshot
 * trims the log, up to its own index, and no snapshot is begun or installed while entries wait. */
struct replay_entry {
    uint64_t index;
    struct bytes bytes;
};

static struct replay_entry replay_peek(const struct replay *replay)
{
    struct replay_entry entry;
    memcpy(&entry, replay->queue.data + replay->next, sizeof entry);
    return entry;
}

static bool entries_wait(const struct replica *r)
{
    return r->p->replay.queue.len > 0;
}

bool replica_replaying(const struct replica *r)
{
    return entries_wait(r) || replica_restoring(r);
}

uint64_t replica_applied_index(struct replica *r)
{
    if (replica_restoring(r)) {
        return r->p->job.old_index;
    }
    return entries_wait(r) ? replay_peek(&r->p->replay).index - 1 : raft_last_applied(&r->raft);
}

/* Can @entry, the next one, be applied beside the snapshot_job? */
static bool job_admits(struct replica *r, struct bytes entry)
{
    struct snapshot_job *job = &r->p->job;
    if (job->kind == JOB_NONE) {
        return true;
    }
    if (job->kind == JOB_TAKING && r->ops->may_apply(r->data, entry)) {
        job_end_wait(r);
        return true;
    }
    if (job->waits_since_ms == 0) {
        job->waits_since_ms = replica_now_ms(r);
    }
    return false;
}

void replica_replay(struct replica *r, uint64_t bytes)
{
    struct replay *replay = &r->p->replay;
    for (uint64_t done = 0; entries_wait(r) && done < bytes;) {
        struct replay_entry entry = replay_peek(replay);
        if (!job_admits(r, entry.bytes)) {
            break;
        }
        replay->next += sizeof entry;
        if (replay->next == replay->queue.len) {
            buf_deinit(&replay->queue);
            replay->next = 0;
        }
        r->ops->apply(r->data, entry.index, entry.bytes);
        done += entry.bytes.len + ENTRY_OVERHEAD_BYTES;
    }
    replay->new_bytes = 0;
}

static int fsm_apply(struct raft_fsm *fsm, const struct raft_buffer *buf, void **result)
{
    struct replica *r = fsm->data;
    struct replica_private *p = r->p;
    *result = NULL;
    if (p->lost && p->leadership != LEADERSHIP_NONE) {
        /* The node must learn that its leadership has ended before it applies an entry of another leader. */
        replica_end_leadership(r);
    }
    p->log_bytes += buf->len;
    struct replay_entry entry = {raft_last_applied(&r->raft) + 1, bytes_of(buf->base, buf->len)};
    bool is_new = entry.index > p->replay.last_index;
    /* Apply at once unless earlier entries wait, or the entry is from the log that was on disk at the start.
     * A ready leader applies such an old entry at once too, because it answers from its state. */
    if (!entries_wait(r) && (is_new || p->leadership == LEADERSHIP_READY) && job_admits(r, entry.bytes)) {
        r->ops->apply(r->data, entry.index, entry.bytes);
        return 0;
    }
    if (!replica_replaying(r)) {
        p->replay.contact_ms = is_new ? p->contact_ms : 0;
    }
    buf_append(&p->replay.queue, &entry, sizeof entry);
    CHECK(!p->replay.queue.failed);
    if (is_new) {
        p->replay.new_bytes += buf->len + ENTRY_OVERHEAD_BYTES;
    }
    return 0;
}

void replica_fsm_start(struct replica *r)
{
    r->p->io_snapshot_put = r->raft.io->snapshot_put;
    r->raft.io->snapshot_put = replica_io_snapshot_put;
}

void replica_fsm_close(struct replica *r)
{
    struct snapshot_job *job = &r->p->job;
    if (job->kind == JOB_TAKING) {
        r->ops->snapshot_release(r->data);
        job->put->cb(job->put, RAFT_CANCELED);
    } else if (job->kind == JOB_RESTORING) {
        free_snapshot_memory(r, job->received.base, job->received.len);
    }
    job->kind = JOB_NONE;
    if (r->p->io_snapshot_put != NULL) {
        r->raft.io->snapshot_put = r->p->io_snapshot_put;
    }
}

void replica_fsm_init(struct replica *r, struct raft_fsm *fsm)
{
    *fsm = (struct raft_fsm){
        .version = 2,
        .data = r,
        .apply = fsm_apply,
        .snapshot = fsm_snapshot,
        .restore = fsm_restore,
        .snapshot_finalize = fsm_snapshot_finalize,
    };
}
