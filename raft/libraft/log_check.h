/* Checks the files in a group's folder before a start. What a kill or a power cut has left behind can be
 * repaired; any other fault is damage, and the folder is refused. Pure; log_folder.h reads the files and
 * makes the repairs.
 *
 * A closed segment is named after its first and last index. An open segment is one that libraft may still
 * append to. The rules follow from the order in which libraft 0.22.1 works:
 * - An open segment does not store its first index. It follows the last closed segment, or else the snapshot.
 * - libraft closes all used segments before a snapshot's file appears under its final name, and before it
 *   truncates the log.
 * - After a snapshot from a leader has appeared, libraft removes all segments, oldest first.
 * - A truncation writes a shorter copy of a segment, then removes that segment and all later ones, oldest
 *   first.
 * - libraft appends nothing until such a removal is durable. */
#ifndef WB_RAFT_LOG_CHECK_H
#define WB_RAFT_LOG_CHECK_H

#include "raft/libraft/segment_scan.h"

/* The mark is our own file among libraft's. It holds an index up to which the log was committed and durable,
 * followed by the bitwise complement of that index as a check. The mark lags behind the log, and may be
 * missing. Without it, a sector that the disk has lost could not be told from a sector that was never
 * written. */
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
    /* The number in the name of a metadata file or an open segment, the index of a snapshot, or the first
     * index of a closed segment. */
    uint64_t number;
    uint64_t last; /* the last index of a closed segment, or the time in a snapshot's name */
    uint64_t term; /* of a snapshot */
    /* Set by log_check: */
    struct segment_scan scan; /* an open segment must be cut to its valid bytes */
    const char *remove;       /* why the file must be removed, or NULL */
};

/* False: @name is not a file of the log. */
bool log_file_parse(const char *name, struct log_file *out);
/* Sort by kind, then oldest first. */
void log_files_sort(struct log_file *files, size_t n);
/* Parse the @content of the file LOG_MARK_NAME, and return its index; 0: the file is damaged. */
uint64_t log_mark_parse(struct bytes content);

struct log_check {
    struct log_file *files; /* borrowed */
    size_t n_files;
    /* Read the file @name. @out is valid until the next call. False ends the check, and `damage` stays
     * empty. */
    bool (*read)(void *data, const char *name, struct bytes *out);
    void *data;
    bool may_be_empty; /* accept an empty log: the node may have stopped before its first entry */
    /* Results: */
    uint64_t last_index; /* after the repairs */
    uint64_t mark_index; /* 0: there is no mark */
    char damage[320];
};

/* False: the folder is damaged or unreadable; do not repair it, and do not let libraft load it. True: `files`
 * is sorted in the order in which the repairs must be made. If the repairs are interrupted after any file,
 * the next check arrives at the same log. */
bool log_check(struct log_check *check);

#endif
