/* Judges the files of a group's folder: tells what a kill or a power cut leaves from damage, and decides on
 * the repairs. Pure; log_folder.h reads the files and changes them.
 *
 * The rules follow from the order in which libraft 0.22.1 works:
 * - An open segment does not store its first index. It follows the last closed one, or else the snapshot.
 * - Before a snapshot gets its name, and before the log is truncated, all used segments are closed.
 * - After a leader's snapshot got its name, all segments are removed, oldest first.
 * - Truncation writes a shorter copy of a segment, then removes it and all later ones, oldest first.
 * - Nothing is appended until such a removal is durable. */
#ifndef WB_RAFT_LOG_CHECK_H
#define WB_RAFT_LOG_CHECK_H

#include "raft/libraft/segment_scan.h"

/* Our own file among libraft's: an index up to which the log was committed and durable, then its complement.
 * It lags, and may be missing. Only this tells a sector that was lost from one that was never written. */
#define LOG_MARK_NAME "stored"
enum { LOG_MARK_BYTES = 16, LOG_FILE_NAME_BYTES = 80 };

enum log_file_kind {
    LOG_FILE_METADATA,
    LOG_FILE_MARK,
    LOG_FILE_SNAPSHOT, /* data or .meta */
    LOG_FILE_OPEN,
    LOG_FILE_CLOSED,
    LOG_FILE_KINDS,
};

struct log_file {
    char name[LOG_FILE_NAME_BYTES];
    enum log_file_kind kind;
    uint64_t number; /* of metadata or an open segment; a snapshot's index; a closed segment's first one */
    uint64_t last;   /* a closed segment's last index; a snapshot's time */
    uint64_t term;   /* of a snapshot */
    /* Set by log_check: */
    struct segment_scan scan; /* an open segment must be cut to its valid bytes */
    const char *remove;       /* why the file must be removed, or NULL */
};

/* False: @name is not a file of the log. */
bool log_file_parse(const char *name, struct log_file *out);
/* Sort by kind, then oldest first. */
void log_files_sort(struct log_file *files, size_t n);
/* The index in the file LOG_MARK_NAME; 0: it is damaged. */
uint64_t log_mark_parse(struct bytes content);

struct log_check {
    struct log_file *files; /* borrowed */
    size_t n_files;
    /* @out is valid until the next call. False ends the check, with `damage` empty. */
    bool (*read)(void *data, const char *name, struct bytes *out);
    void *data;
    bool may_be_empty; /* the node may have stopped before it got its first entry */
    /* Results: */
    uint64_t last_index; /* after the repairs */
    uint64_t mark_index; /* 0: there is no mark */
    char damage[320];
};

/* False: nothing may be changed, and libraft must not load the folder. Else `files` is in the order of the
 * repairs: if these end after any file, the next check arrives at the same log. */
bool log_check(struct log_check *check);

#endif
