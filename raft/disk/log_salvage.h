/* Reads as much of a group's log as is whole, for a rescue: the newest snapshot that can be restored, and the
 * entries behind it up to the first damage or gap. Unlike log_check.h it refuses nothing, and needs neither
 * term nor vote. Pure; log_folder.h reads the files. */
#ifndef WB_RAFT_LOG_SALVAGE_H
#define WB_RAFT_LOG_SALVAGE_H

#include "raft/disk/log_check.h"

struct log_salvage {
    /* False: @snapshot cannot be used, and nothing has changed. */
    bool (*restore)(void *data, struct bytes snapshot);
    /* For each command, in order. The last ones may never have been committed. False ends the log
     * before @command. */
    bool (*apply)(void *data, uint64_t index, struct bytes command);
    void *data;
    /* Results: */
    uint64_t last_index, last_term; /* 0: there is no log */
    /* The log was committed at least up to here. It is known before the first `apply`, and may be beyond
     * last_index. */
    uint64_t committed_index;
    bool may_have_gap; /* entries may be missing before those that are applied from now on */
    char damage[320];  /* the first reason why the log may be incomplete; "": none */
};

/* Of @folder only `files`, `n_files`, `read` and `data` are used. A file that cannot be read is damage. */
void log_salvage(struct log_salvage *salvage, struct log_check *folder);

#endif
