/* A node's data folder: a lock, so that one process at a time uses it; a small identity file, so that nobody
 * starts another node or cluster on it; a subfolder per group for libraft. A shell: blocking calls.
 *
 *   lock        flock(2) is held on it as long as the folder is open
 *   identity    wbcache-data 2 / cluster=NAME / node=ID / groups=N, a line each; then the lines of
 *               identity.h, which format 1 does not have
 *   members     see members_copy.h
 *   starts      struct folder_history
 *   peers       the sightings of the peers' folders; not synced, and ignored if damaged
 *   group-N/    libraft's files, and the mark of log_check.h */
#ifndef WB_RAFT_DATA_DIR_H
#define WB_RAFT_DATA_DIR_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "proto/base/status.h"
#include "raft/disk/folder_history.h"
#include "raft/disk/identity.h"
#include "raft/members/members_copy.h"

struct data_dir {
    char *path;
    int lock_fd;
    char owner[384];                               /* the lines of the identity file that never change */
    struct identity identity;                      /* as it was found */
    struct members_copy copy;                      /* likewise; zeroed if there is none */
    struct folder_history history;                 /* likewise */
    struct folder_sighting sightings[LIMIT_NODES]; /* likewise */
};

struct data_dir_owner {
    const char *cluster; /* printable, no line ends, at most 255 bytes; borrowed */
    uint64_t node_id;
    uint32_t group_count;
    uint64_t node_ids[LIMIT_NODES]; /* of the cluster, then zeros */
};

/* Create what is missing, lock, and read the identity or write one into a new folder. A folder of format 1
 * stays so until data_dir_save.
 * INVALID: another process has it, or it belongs to somebody else. IO: the system refused something.
 * @errmsg then says what and what to do. On success data_dir_close() must follow. */
enum status data_dir_open(struct data_dir *d, const char *path, const struct data_dir_owner *owner,
    char *errmsg, size_t errmsg_len);

struct data_dir_contents {
    uint64_t node_id; /* 0, like all the rest: the folder is new */
    uint32_t level;
    enum standing standing;
    struct members_copy copy;
};

/* Whether data_dir_open could use @path for @owner, as far as that shows without writing. Takes no lock.
 * A node_id of 0 stands for that of the folder. @out may be NULL. */
enum status data_dir_check(const char *path, const struct data_dir_owner *owner,
    struct data_dir_contents *out, char *errmsg, size_t errmsg_len);

/* Replace the identity file, durably. IO, with @errmsg. */
enum status data_dir_save(
    const struct data_dir *d, const struct identity *identity, char *errmsg, size_t errmsg_len);
/* The same for the file `members`. */
enum status data_dir_save_members(
    const struct data_dir *d, const struct members_copy *copy, char *errmsg, size_t errmsg_len);
/* The same for the file `starts`. */
enum status data_dir_save_history(
    const struct data_dir *d, const struct folder_history *history, char *errmsg, size_t errmsg_len);
/* Overwrite the file `peers`. Does not wait for the disk. A failure is ignored: older sightings are still
 * true. */
void data_dir_save_sightings(const struct data_dir *d, const struct folder_sighting sightings[LIMIT_NODES]);

/* The folder of @group, without a trailing slash. Returns false when @len is too small. */
bool data_dir_group_path(const struct data_dir *d, uint32_t group, char *out, size_t len);

/* Bytes that an unprivileged process may still write to the folder's file system. IO when that cannot be
 * told. */
enum status data_dir_free_bytes(const struct data_dir *d, uint64_t *out);

/* Gives the lock back. */
void data_dir_close(struct data_dir *d);

#endif
