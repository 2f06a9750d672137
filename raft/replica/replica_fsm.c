/* The functions through which libraft uses the replicated state: apply, snapshot and restore. This file also
 * decides when a snapshot is due, and applies the stored log in slices after a start. */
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
    uint64_t limit =
        r->config.snapshot_log_bytes > p->snapshot_bytes ? r->config.snapshot_log_bytes : p->snapshot_bytes;
    /* Raise the limit by 0 to 3/8, depending on group and node. Each snapshot stalls the loop a little, so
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

static int fsm_snapshot(struct raft_fsm *fsm, struct raft_buffer *bufs[], unsigned *n_bufs)
{
    static const uint8_t lz4_magic[4] = {0x04, 0x22, 0x4d, 0x18};
    struct replica *r = fsm->data;
    struct replica_private *p = r->p;
    /* Postpone the snapshot unless the state is exactly at the commit index, with which libraft labels the
     * snapshot. On a follower, a late AppendEntries can move that index below the applied index, and a
     * restart from such a snapshot would apply entries twice. After RAFT_BUSY libraft asks again later. */
    if (raft_last_applied(&r->raft) != raft_commit_index(&r->raft) || replica_replaying(r) ||
        !replica_configuration_fits_snapshot(r)) {
        return RAFT_BUSY;
    }
    uint64_t began_ms = r->config.now_ms(r->config.now_data);
    buf_init(&p->snapshot_buf);
    r->ops->snapshot(r->data, &p->snapshot_buf);
    CHECK(!p->snapshot_buf.failed && p->snapshot_buf.len > 0);
    CHECK(p->snapshot_buf.len < sizeof lz4_magic ||
          memcmp(p->snapshot_buf.data, lz4_magic, sizeof lz4_magic) != 0);
    p->snapshot_view = (struct raft_buffer){.base = p->snapshot_buf.data, .len = p->snapshot_buf.len};
    p->snapshot_bytes = p->snapshot_buf.len;
    uint64_t applied = raft_last_applied(&r->raft);
    raft_set_snapshot_trailing(&r->raft, trailing_entries(r, applied - p->snapshot_index));
    p->compacting = false;
    p->snapshot_index = applied;
    p->log_bytes = 0;
    raft_set_snapshot_threshold(&r->raft, REPLICA_SNAPSHOT_NEVER);
    log_info(r->config.logger, "snapshot",
        "group=%" PRIu32 " index=%" PRIu64 " bytes=%" PRIu64 " stall_ms=%" PRIu64, r->config.group,
        p->snapshot_index, p->snapshot_bytes, r->config.now_ms(r->config.now_data) - began_ms);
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

static int fsm_restore(struct raft_fsm *fsm, struct raft_buffer *buf)
{
    struct replica *r = fsm->data;
    struct replica_private *p = r->p;
    if (p->leadership != LEADERSHIP_NONE) {
        replica_end_leadership(r);
    }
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
    log_info(r->config.logger, "restored", "group=%" PRIu32 " bytes=%zu", r->config.group, buf->len);
    p->snapshot_bytes = buf->len;
    p->log_bytes = 0;
    p->restored = true;
    free_snapshot_memory(r, buf->base, buf->len);
    return 0;
}

/* After a start, libraft applies the whole log in one call, which can take longer than an election timeout.
 * So fsm_apply only queues these entries, and each poll applies a slice of them. The queue points into
 * libraft's log. That is safe because only a snapshot trims the log, and no snapshot is taken or installed
 * while entries wait. */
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

bool replica_replaying(const struct replica *r)
{
    return r->p->replay.queue.len > 0;
}

uint64_t replica_applied_index(struct replica *r)
{
    return replica_replaying(r) ? replay_peek(&r->p->replay).index - 1 : raft_last_applied(&r->raft);
}

void replica_replay(struct replica *r, uint64_t bytes)
{
    struct replay *replay = &r->p->replay;
    for (uint64_t done = 0; replica_replaying(r) && done < bytes;) {
        struct replay_entry entry = replay_peek(replay);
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
    if (!replica_replaying(r) && (is_new || p->leadership == LEADERSHIP_READY)) {
        r->ops->apply(r->data, entry.index, entry.bytes);
        return 0;
    }
    buf_append(&p->replay.queue, &entry, sizeof entry);
    CHECK(!p->replay.queue.failed);
    if (is_new) {
        p->replay.new_bytes += buf->len + ENTRY_OVERHEAD_BYTES;
    }
    return 0;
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
