/* Checks and repairs a group's folder before libraft loads it. libraft's loader cuts, renames and removes
 * files while it reads, and cannot tell an interrupted change from damage. The rules are in log_check.h. All
 * calls block. */
#ifndef WB_RAFT_LOG_FOLDER_H
#define WB_RAFT_LOG_FOLDER_H

#include <stdbool.h>
#include <stddef.h>

#include "proto/base/log.h"
#include "proto/base/status.h"
#include "raft/libraft/log_salvage.h"

struct log_folder {
    char path[1024];
    /* Called before a repair cuts off entries that this node has acknowledged. */
    void (*before_loss)(void *data);
    void *data;
    bool may_be_empty; /* see struct log_check */
    /* The caller sets the fields above. */
    bool was_empty;      /* log_folder_recover found neither an entry nor a snapshot */
    uint64_t mark_index; /* the commit index in the file LOG_MARK_NAME; 0: none */
};

/* Durably finish the changes that a kill or a power cut has interrupted. This call may itself be interrupted
 * at any point. CORRUPT: the folder is damaged, and was not changed. IO: a system call failed. In both cases
 * @errmsg names the file and says what to do. */
enum status log_folder_recover(
    struct log_folder *folder, const struct logger *logger, char *errmsg, size_t errmsg_len);

/* Read the undamaged part of the log in the group's folder @path, and change nothing. */
void log_folder_salvage(const char *path, struct log_salvage *salvage);

/* Record in the mark (log_check.h) that the log is committed and durable up to @index. Does not wait for the
 * disk. A failure is ignored, because an older mark is still true. */
void log_folder_mark(struct log_folder *folder, uint64_t index);

/* Has libraft ever started a log in the group's folder @path? Also true if that cannot be checked. */
bool log_folder_has_log(const char *path);

/* Create and remove a file in the folder @path the way libraft creates a snapshot: open it with O_TMPFILE,
 * then link it through /proc. libraft does not try this at its start, and retries a failure for ever.
 * Returns 0 or an errno; *@created says whether the first of the two steps succeeded. */
int log_folder_try_snapshot_file(const char *path, bool *created);

#endif
