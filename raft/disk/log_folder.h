/* Looks at a group's folder before libraft does, whose loader cuts, renames and removes files while it reads,
 * and cannot tell an interrupted change from damage. The rules are in log_check.h. Blocking calls. */
#ifndef WB_RAFT_LOG_FOLDER_H
#define WB_RAFT_LOG_FOLDER_H

#include <stdbool.h>
#include <stddef.h>

#include "proto/base/log.h"
#include "proto/base/status.h"
#include "raft/disk/log_salvage.h"

struct log_folder {
    char path[1024];
    /* Called before a torn end is cut that includes entries which this node has acknowledged. */
    void (*before_loss)(void *data);
    void *data;
    bool may_be_empty; /* see log_check */
    /* The caller sets the fields above. */
    bool was_empty;      /* at the start */
    uint64_t mark_index; /* what the mark on disk says */
};

/* Finish what a kill or a power cut has interrupted, durably. May itself be interrupted at any point.
 * CORRUPT: the folder is damaged, and was not changed. IO. @errmsg then names the file and the way out. */
enum status log_folder_recover(
    struct log_folder *folder, const struct logger *logger, char *errmsg, size_t errmsg_len);

/* Read what is whole in the group's folder @path, and change nothing. */
void log_folder_salvage(const char *path, struct log_salvage *salvage);

/* Note that the log is committed and durable up to @index. Does not wait for the disk. A failure is ignored:
 * an older mark is still true. */
void log_folder_mark(struct log_folder *folder, uint64_t index);

#endif
