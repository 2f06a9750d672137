/* One group during a rescue: its state, rebuilt from the log in one data folder, and the journal that
 * continues that log.
 *
 * The rescue leads the group alone, so that the ordinary flush writes the keys. What that flush proposes goes
 * into a journal, the file rescue-GROUP in the data folder, and applies as soon as it is on disk. A rescue
 * that was interrupted replays its journal, and so writes nothing twice.
 *
 * The journal's term and indexes are far above those of the log. So if a node of the old cluster returns, it
 * is fenced, and never mistakes a batch of the rescue for one of its own.
 *
 * If the database has a batch that the log has not flushed, the journal begins with an entry that settles the
 * log by that batch's record (state_progress.h).
 *
 * The calls block. */
#ifndef WB_NODE_RESCUE_LOG_H
#define WB_NODE_RESCUE_LOG_H

#include "flush/pg/flush/pg_fence_survey.h"
#include "node/group/group.h"
#include "raft/libraft/log_salvage.h"

extern const char rescue_behind_reason[];

/* How a log relates to the database. */
enum rescue_verdict {
    RESCUE_NO_LOG,
    RESCUE_FOREIGN, /* the database belongs to another cluster */
    RESCUE_BEHIND,  /* the database may have newer rows, and its record does not tell which */
    RESCUE_FITS,
    RESCUE_CONTINUES, /* it fits, and an earlier rescue from this folder has acquired the fence */
};

struct rescue_log {
    const char *folder; /* borrowed */
    uint32_t index;     /* of the group */
    struct group *group;
    struct log_salvage salvage;
    enum rescue_verdict verdict;
    uint64_t complete_ms; /* the log has every write acknowledged before this time; 0: no such time */
    /* The keys that the settling has left undecided, as lines of rescue_file.h; owned. */
    uint64_t undecided;
    char *undecided_lines;
    size_t undecided_len;
    /* the journal */
    struct buf settling; /* its first record, if that has applied and is not written yet */
    uint64_t term, last_index, applied_index;
    int fd;              /* -1: not open */
    size_t valid_bytes;  /* the length of the journal's intact part, which was replayed */
    struct buf proposed; /* records that are not written yet */
};

/* Read the log of @config->group in @folder, and compare it with @survey. At least @groups groups exist.
 * Changes no file. Free the result with rescue_log_destroy. */
struct rescue_log *rescue_log_load(const char *folder, const struct group_config *config,
    const struct fence_survey *survey, uint32_t groups);
/* Does @folder have a replica of @group, however damaged? */
bool rescue_folder_holds(const char *folder, uint32_t group);
/* Create a log without any entry. */
struct rescue_log *rescue_log_create_empty(const struct group_config *config);
void rescue_log_destroy(struct rescue_log *log);

/* Does @a end in a later term than @b, or in the same term at a higher index? Both are of one cluster. */
bool rescue_log_goes_further(const struct rescue_log *a, const struct rescue_log *b);

/* Begin or continue the journal. The group may then lead, in log->term. False: see errno. */
bool rescue_log_open_journal(struct rescue_log *log, const struct surveyed_fence *fence);
/* Write what the group has proposed, wait for the disk, and apply it. False: see errno. */
bool rescue_log_commit(struct rescue_log *log);

/* Give @folder an empty journal of @group, unless it has a journal. False: see errno. */
bool rescue_folder_mark(const char *folder, uint32_t group);
/* Has @folder a journal? Then no node may start with it. */
bool rescue_log_exists(const char *folder);

#endif
