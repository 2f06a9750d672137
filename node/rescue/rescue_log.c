/* The journal is a series of records: CRC of the rest (4 bytes), length of the content (4), content. The
 * first record is a struct journal_header, the others are log entries. */
#include "node/rescue/rescue_log.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "flush/pg/flush/pg_flusher.h"
#include "flush/pg/load/pg_loader.h"
#include "node/rescue/rescue_file.h"
#include "node/state/state_split.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"
#include "proto/log_entry.h"
#include "proto/pb.h"
#include "raft/libraft/crc.h"
#include "raft/libraft/log_folder.h"

/* How far the journal's indexes and its term are above those of the log: see rescue_log.h. */
#define INDEX_GAP (UINT64_C(1) << 32)
enum { TERM_GAP = 1 << 20, RECORD_PREFIX_BYTES = 8 };

const char rescue_behind_reason[] = "PostgreSQL is ahead of the folder, and may have a newer row";

struct journal_header {
    uint8_t log_term[8], log_index[8]; /* where the log ended */
    uint8_t term[8];
};

static void journal_path(const char *folder, uint32_t group, char path[PATH_MAX])
{
    snprintf(path, PATH_MAX, "%s/rescue-%" PRIu32, folder, group);
}

static void journal_add_record(struct buf *out, struct bytes content)
{
    size_t at = out->len;
    buf_append_be32(out, 0);
    buf_append_be32(out, (uint32_t)content.len);
    buf_append(out, content.data, content.len);
    CHECK(!out->failed);
    store_be32(out->data + at, crc_compute(out->data + at + 4, out->len - at - 4, 0));
}

/* Get the record at *@at, and advance *@at. False: there is no record, or it was not written completely. */
static bool journal_next_record(struct bytes journal, size_t *at, struct bytes *content)
{
    if (journal.len - *at < RECORD_PREFIX_BYTES) {
        return false;
    }
    const uint8_t *record = journal.data + *at;
    size_t len = load_be32(record + 4);
    if (len > journal.len - *at - RECORD_PREFIX_BYTES || len == 0 ||
        crc_compute(record + 4, len + 4, 0) != load_be32(record)) {
        return false;
    }
    *content = bytes_of(record + RECORD_PREFIX_BYTES, len);
    *at += RECORD_PREFIX_BYTES + len;
    return true;
}

static struct journal_header journal_make_header(const struct rescue_log *log, uint64_t term)
{
    struct journal_header header;
    store_le64(header.log_term, log->salvage.last_term);
    store_le64(header.log_index, log->salvage.last_index);
    store_le64(header.term, term);
    return header;
}

/* If @encoded settles the log, note the undecided keys before it drops them. */
static void journal_note_undecided(struct rescue_log *log, struct bytes encoded)
{
    struct arena arena;
    arena_init(&arena);
    Wblog__Entry *entry;
    struct progress progress;
    if (log_entry_decode(encoded, &arena, &entry) == STATUS_OK &&
        entry->command_case == WBLOG__ENTRY__COMMAND_REWIND &&
        progress_decode(pb_bytes(entry->rewind->progress), entry->rewind->last_batch, &progress)) {
        FILE *out = open_memstream(&log->undecided_lines, &log->undecided_len);
        CHECK(out != NULL);
        log->undecided =
            rescue_file_add_undecided_keys(out, group_state(log->group), &progress, rescue_behind_reason);
        CHECK(fclose(out) == 0);
    }
    arena_deinit(&arena);
}

/* Add @entry, with the stamp of the log's end, to the @records. */
static void journal_add_entry(const struct rescue_log *log, struct buf *records, Wblog__Entry *entry)
{
    struct buf encoded = {0};
    entry->stamp_ms = group_state(log->group)->stamp_ms;
    log_entry_encode(entry, &encoded);
    journal_add_record(records, buf_bytes(&encoded));
    buf_deinit(&encoded);
}

/* Apply the entries of @records from @at on. Returns where they end. */
static size_t journal_apply(struct rescue_log *log, struct bytes records, size_t at, uint64_t now_ms)
{
    for (struct bytes entry; journal_next_record(records, &at, &entry);) {
        if (log->applied_index == log->salvage.last_index + INDEX_GAP) {
            journal_note_undecided(log, entry);
        }
        group_on_apply(log->group, ++log->applied_index, entry, now_ms);
    }
    return at;
}

/* Replay the journal, if it continues this log, and return whether it does. If @fence is given, the journal
 * must also have the fence's term: a journal of another term never acquired this fence, or has lost it
 * since. */
static bool journal_replay(struct rescue_log *log, const struct surveyed_fence *fence)
{
    char path[PATH_MAX];
    journal_path(log->folder, log->index, path);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }
    struct stat st;
    void *map = MAP_FAILED;
    if (fstat(fd, &st) == 0) {
        map = mmap(NULL, (size_t)st.st_size, PROT_READ, MAP_PRIVATE, fd, 0);
    }
    close(fd);
    if (map == MAP_FAILED) {
        return false;
    }
    struct bytes journal = bytes_of(map, (size_t)st.st_size), found;
    size_t at = 0;
    bool counts = journal_next_record(journal, &at, &found) && found.len == sizeof(struct journal_header);
    if (counts) {
        uint64_t term = load_le64(found.data + offsetof(struct journal_header, term));
        struct journal_header expected = journal_make_header(log, fence != NULL ? fence->term : term);
        counts = bytes_equal(found, bytes_of(&expected, sizeof expected));
        log->term = counts ? term : 0;
    }
    if (counts) {
        log->valid_bytes = journal_apply(log, journal, at, 0);
    }
    munmap(map, journal.len);
    return counts;
}

static bool journal_write(const struct rescue_log *log, struct bytes records)
{
    for (size_t at = 0; at < records.len;) {
        ssize_t n = write(log->fd, records.data + at, records.len - at);
        if (n < 0 && errno != EINTR) {
            return false;
        }
        if (n > 0) {
            at += (size_t)n;
        }
    }
    return fdatasync(log->fd) == 0;
}

/* ---- The group's surroundings ---- */

static enum status rescue_propose(void *data, struct bytes entry, bool essential, uint64_t *index)
{
    struct rescue_log *log = data;
    journal_add_record(&log->proposed, entry);
    *index = ++log->last_index;
    return STATUS_OK;
}

/* A rescue never has a lease, and no barrier completes. So the flush never advances fresh_as_of, which is
 * right: acknowledged writes may be missing from this log. */
static bool rescue_lease_valid(void *data)
{
    return false;
}

static enum status rescue_barrier(void *data, uint64_t token)
{
    return STATUS_OK;
}

static void rescue_random(void *data, void *out, unsigned len)
{
    random_bytes(out, len);
}

/* A group without a usable log writes nothing in a rescue, so no row waits for it (state_order.h). */
static const struct group_report *rescue_leader_report(void *data, uint32_t group)
{
    static const struct group_report idle = {.rewrites_us = UINT64_MAX, .redeletes_us = UINT64_MAX};
    return &idle;
}

struct rescue_log *rescue_log_create_empty(const struct group_config *config)
{
    struct rescue_log *log = xcalloc(1, sizeof *log);
    const struct group_env env = {.data = log,
        .propose = rescue_propose,
        .barrier = rescue_barrier,
        .lease_valid = rescue_lease_valid,
        .random = rescue_random,
        .leader_report = rescue_leader_report,
        .loader = &pg_loader_ops,
        .flusher = &pg_flusher_ops};
    log->index = config->group;
    log->group = group_create(config, &env);
    log->fd = -1;
    return log;
}

void rescue_log_destroy(struct rescue_log *log)
{
    if (log->fd >= 0) {
        close(log->fd);
    }
    group_destroy(log->group);
    buf_deinit(&log->proposed);
    buf_deinit(&log->settling);
    free(log->undecided_lines);
    free(log);
}

/* ---- Loading ---- */

static bool rescue_restore(void *data, struct bytes snapshot)
{
    struct rescue_log *log = data;
    bool restored = group_on_restore(log->group, snapshot) == STATUS_OK;
    log->complete_ms = group_state(log->group)->stamp_ms;
    return restored;
}

static bool maps_have_additions(const struct maps *maps)
{
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        if (map_has_additions(&maps->all[i])) {
            return true;
        }
    }
    return false;
}

/* Can @command do harm if entries before it are missing? A change (value_change.h) may lack its base. A batch
 * would get a wrong id, and the fence row could no longer tell which sums and events the database has. */
static bool command_needs_whole_log(const struct state *state, struct bytes command)
{
    struct arena arena;
    arena_init(&arena);
    Wblog__Entry *entry;
    bool decoded = log_entry_decode(command, &arena, &entry) == STATUS_OK, needs = false;
    if (decoded && entry->command_case == WBLOG__ENTRY__COMMAND_FLUSH_BEGIN) {
        needs = maps_have_additions(state->maps);
    } else if (decoded && entry->command_case == WBLOG__ENTRY__COMMAND_WRITES) {
        for (size_t i = 0; i < entry->writes->n_writes; i++) {
            if (entry->writes->writes[i]->has_change) {
                needs = true;
            }
        }
    }
    arena_deinit(&arena);
    return needs;
}

static bool rescue_apply(void *data, uint64_t index, struct bytes command)
{
    struct rescue_log *log = data;
    const struct state *state = group_state(log->group);
    /* Stop at a feature level that this build cannot run, and where a gap in the log would matter. */
    if (state->level > level_max() ||
        (log->salvage.may_have_gap && command_needs_whole_log(state, command))) {
        return false;
    }
    group_on_apply(log->group, index, command, 0);
    group_evict(log->group, UINT64_MAX); /* a rescue needs no clean keys */
    /* If this entry is committed, every write that was acknowledged before its timestamp is earlier in the
     * log. */
    if (index <= log->salvage.committed_index) {
        log->complete_ms = state->stamp_ms;
    }
    return true;
}

/* Has this log flushed @batch? Old records of flushed batches are merged, so the oldest record may stand for
 * earlier batches, too. */
static bool state_has_flushed(const struct state *state, uint64_t batch)
{
    list_for_each (it, next, &state->retained.batches) {
        uint64_t id = list_entry(it, struct retained_batch, link)->id;
        if (batch == id || (batch < id && it == state->retained.batches.next)) {
            return true;
        }
    }
    return batch == state->flush.last_batch;
}

/* Does the database's last batch belong to this log? An equal id is not enough for a batch in flight: its
 * entry may never have been committed, and a leader of a later term may have begun another batch at the same
 * index. */
static bool rescue_knows_batch(const struct rescue_log *log, const struct surveyed_fence *fence)
{
    const struct state *state = group_state(log->group);
    if (state_has_flushed(state, fence->last_batch)) {
        return true;
    }
    return state_batch_find(state, fence->last_batch) != NULL &&
           (fence->last_batch <= log->salvage.committed_index || fence->term <= log->salvage.last_term ||
               fence->term == log->term);
}

/* Settle the log by @progress, if that is possible. */
static bool rescue_settle(struct rescue_log *log, const struct progress *progress)
{
    if (!state_progress_fits(group_state(log->group), progress) || log->salvage.may_have_gap ||
        progress->batch > log->salvage.last_index + PROGRESS_INDEX_DISTANCE_MAX) {
        return false;
    }
    uint8_t room[PROGRESS_BYTES_MAX];
    Wblog__Rewind rewind = WBLOG__REWIND__INIT;
    rewind.last_batch = progress->batch;
    rewind.has_progress = true;
    rewind.progress = pb_borrow(progress_encode(progress, room));
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_REWIND;
    entry.rewind = &rewind;
    journal_add_entry(log, &log->settling, &entry);
    journal_apply(log, buf_bytes(&log->settling), 0, 0);
    return true;
}

static enum rescue_verdict rescue_judge(
    struct rescue_log *log, const struct fence_survey *survey, uint32_t groups)
{
    const struct surveyed_fence *fence = &survey->groups[log->index];
    struct flush_identity id;
    if (!group_identity(log->group, &id)) {
        return RESCUE_NO_LOG;
    }
    if (id.group_count != survey->group_count ||
        memcmp(id.cluster_id, survey->cluster_id, CLUSTER_ID_BYTES) != 0) {
        journal_replay(log, NULL); /* keys that an earlier rescue wrote are not dirty any more */
        return RESCUE_FOREIGN;
    }
    bool continues = journal_replay(log, fence);
    /* A log that has missed a split still has keys of the offshoot, which may have written them since. */
    bool missed_split = state_next_offshoot(group_state(log->group), log->index) < groups;
    if (!missed_split && !continues && rescue_settle(log, &fence->progress)) {
        return RESCUE_FITS;
    }
    if (missed_split || !rescue_knows_batch(log, fence)) {
        return RESCUE_BEHIND;
    }
    return continues ? RESCUE_CONTINUES : RESCUE_FITS;
}

static void replica_path(const char *folder, uint32_t group, char path[PATH_MAX])
{
    snprintf(path, PATH_MAX, "%s/group-%" PRIu32, folder, group);
}

bool rescue_folder_holds(const char *folder, uint32_t group)
{
    char path[PATH_MAX];
    replica_path(folder, group, path);
    return access(path, F_OK) == 0 || errno != ENOENT;
}

struct rescue_log *rescue_log_load(
    const char *folder, const struct group_config *config, const struct fence_survey *survey, uint32_t groups)
{
    struct rescue_log *log = rescue_log_create_empty(config);
    char path[PATH_MAX];
    replica_path(folder, log->index, path);
    log->folder = folder;
    log->salvage = (struct log_salvage){.restore = rescue_restore, .apply = rescue_apply, .data = log};
    log_folder_salvage(path, &log->salvage);
    log->applied_index = log->salvage.last_index + INDEX_GAP;
    log->verdict = rescue_judge(log, survey, groups);
    log->last_index = log->applied_index;
    return log;
}

/* Raft's rule for elections: the log that goes further has every committed entry of the other. */
bool rescue_log_goes_further(const struct rescue_log *a, const struct rescue_log *b)
{
    if (a->salvage.last_term != b->salvage.last_term) {
        return a->salvage.last_term > b->salvage.last_term;
    }
    return a->salvage.last_index > b->salvage.last_index;
}

/* ---- Leading ---- */

static bool journal_sync_name(const char *folder)
{
    int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }
    bool synced = fsync(fd) == 0;
    close(fd);
    return synced;
}

/* Choose the term, and write the header. The term is random, so that two rescues on different machines get
 * different terms, and one fences the other. */
static bool journal_begin(struct rescue_log *log, uint64_t fence_term)
{
    uint32_t random;
    random_bytes(&random, sizeof random);
    log->term = (fence_term > log->salvage.last_term ? fence_term : log->salvage.last_term) + TERM_GAP +
                random % TERM_GAP;
    struct journal_header header = journal_make_header(log, log->term);
    struct buf record = {0};
    journal_add_record(&record, bytes_of(&header, sizeof header));
    buf_append(&record, log->settling.data, log->settling.len);
    bool written = journal_write(log, buf_bytes(&record)) && journal_sync_name(log->folder);
    buf_deinit(&record);
    return written;
}

/* Propose the default flush settings: an operator may have paused the flush, or limited its rate. */
static void rescue_reset_flush_control(struct rescue_log *log)
{
    Wblog__FlushControl control = WBLOG__FLUSH_CONTROL__INIT;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_FLUSH_CONTROL;
    entry.flush_control = &control;
    journal_add_entry(log, &log->proposed, &entry);
    log->last_index++;
}

bool rescue_log_open_journal(struct rescue_log *log, const struct surveyed_fence *fence)
{
    char path[PATH_MAX];
    journal_path(log->folder, log->index, path);
    log->fd = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    if (log->fd < 0 || ftruncate(log->fd, (off_t)log->valid_bytes) != 0) {
        return false;
    }
    if (log->verdict != RESCUE_CONTINUES && !journal_begin(log, fence->term)) {
        return false;
    }
    rescue_reset_flush_control(log);
    return rescue_log_commit(log);
}

bool rescue_log_commit(struct rescue_log *log)
{
    if (log->proposed.len == 0) {
        return true;
    }
    struct buf records = {0};
    buf_move(&records, &log->proposed);
    bool written = journal_write(log, buf_bytes(&records));
    if (written) {
        journal_apply(log, buf_bytes(&records), 0, clock_boot_ms());
    }
    buf_deinit(&records);
    return written;
}

bool rescue_folder_mark(const char *folder, uint32_t group)
{
    char path[PATH_MAX];
    journal_path(folder, group, path);
    int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    return fd >= 0 && close(fd) == 0 && journal_sync_name(folder);
}

bool rescue_log_exists(const char *folder)
{
    for (uint32_t group = 0; group < LIMIT_GROUPS; group++) {
        char path[PATH_MAX];
        journal_path(folder, group, path);
        if (access(path, F_OK) == 0) {
            return true;
        }
    }
    return false;
}
