/* Reads the undamaged part of a group's log, for a rescue: the newest snapshot that can be restored, and the
 * entries that follow it, up to the first damage or gap. Unlike log_check.h it refuses no folder, and needs
 * neither the term nor the vote. Pure; log_folder.h reads the files. */
#ifndef WB_RAFT_LOG_SALVAGE_H
#define WB_RAFT_LOG_SALVAGE_H

#include "raft/libraft/log_check.h"

struct log_salvage {
    /* False: @snapshot cannot be used, and nothing has changed. */
    bool (*restore)(void *data, struct bytes snapshot);
    /* Called for each command, in log order. The last commands may never have been committed. False: @command
     * was not applied; stop reading. */
    bool (*apply)(void *data, uint64_t index, struct bytes command);
    void *data;
    /* Results: */
    uint64_t last_index, last_term; /* 0: there is no log */
    /* The log was committed at least up to this index. The field is set before the first call of `apply`, and
     * may be beyond last_index. */
    uint64_t committed_index;
    bool may_have_gap; /* entries may be missing before the next one that `apply` gets */
    char damage[320];  /* the first reason why the log may be incomplete; "": none */
};

/* Only the fields `files`, `n_files`, `read` and `data` of @folder are used. A file that cannot be read
 * counts as damage. */
void log_salvage(struct log_salvage *salvage, struct log_check *folder);

#endif
