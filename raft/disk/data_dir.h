/* A node's data folder. A lock ensures that only one process uses the folder at a time. The identity file
 * ensures that no other node or cluster is started on it. All calls block.
 *
 *   lock        flock(2) is held on this file as long as the folder is open
 *   identity    the lines "wbcache-data 2", "cluster=NAME", "node=ID" and "groups=N", followed by the lines
 *               of identity.h. Format 1 has only the first four lines
 *   members     the list of members: see stored_nodes.h
 *   starts      the last starts of this node: struct folder_history
 *   peers       the peers' last known positions (struct folder_sighting); not synced, ignored if damaged
 *   clients     written by the node: see node/process/client_watch.h
 *   group-N/    libraft's files, and the mark of log_check.h */
#ifndef WB_RAFT_DATA_DIR_H
#define WB_RAFT_DATA_DIR_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "proto/base/status.h"
#include "raft/disk/folder_history.h"
#include "raft/disk/identity.h"
#include "raft/roster/stored_nodes.h"

struct data_dir {
    char *path;
    int lock_fd;
    char owner[384]; /* the lines of the identity file that never change */
    /* The contents of the files when the folder was opened. A new folder gets a new identity; for the other
     * files, a missing one leaves its field zeroed. */
    struct identity identity;
    struct stored_nodes copy;
    struct folder_history history;
    struct folder_sighting sightings[LIMIT_NODES];
};

/* The node that a folder belongs to. */
struct data_dir_owner {
    const char *cluster; /* printable, no line ends, at most 255 bytes; borrowed */
    uint64_t node_id;
    uint32_t group_count;
    /* All nodes of the cluster, then zeros; needed for a folder of format 1. */
    uint64_t node_ids[LIMIT_NODES];
};

/* Create missing folders, take the lock, and read the identity, or write one into a new folder. A folder of
 * format 1 keeps that format until data_dir_save.
 * INVALID: another process has the lock, the folder belongs to another node or cluster, or a file is damaged.
 * IO: a system call failed. In both cases @errmsg says what is wrong and what to do.
 * On success data_dir_close() must follow. */
enum status data_dir_open(struct data_dir *d, const char *path, const struct data_dir_owner *owner,
    char *errmsg, size_t errmsg_len);

struct data_dir_contents {
    uint64_t node_id; /* 0: the folder is new, and the other fields are 0 too */
    uint32_t level;
    enum standing standing;
    struct stored_nodes copy;
};

/* Check whether data_dir_open could use @path for @owner, as far as that can be told without writing. Takes
 * no lock. If @owner->node_id is 0, a folder of any node id is accepted. @out may be NULL. */
enum status data_dir_check(const char *path, const struct data_dir_owner *owner,
    struct data_dir_contents *out, char *errmsg, size_t errmsg_len);

/* Durably replace the file `identity`. IO: @errmsg says what has failed. */
enum status data_dir_save(
    const struct data_dir *d, const struct identity *identity, char *errmsg, size_t errmsg_len);
/* Durably replace the file `members`. Fails like data_dir_save. */
enum status data_dir_save_nodes(
    const struct data_dir *d, const struct stored_nodes *copy, char *errmsg, size_t errmsg_len);
/* Durably replace the file `starts`. Fails like data_dir_save. */
enum status data_dir_save_history(
    const struct data_dir *d, const struct folder_history *history, char *errmsg, size_t errmsg_len);
/* Overwrite the file `peers`. Does not wait for the disk. A failure is ignored: older sightings are still
 * true. */
void data_dir_save_sightings(const struct data_dir *d, const struct folder_sighting sightings[LIMIT_NODES]);

/* Write the path of @group's folder to @out, without a trailing slash. False: @len is too small. */
bool data_dir_group_path(const struct data_dir *d, uint32_t group, char *out, size_t len);

/* Under a placement, groups come and go: create @group's folder unless it exists, or delete it if it does.
 * IO: @errmsg says what has failed. */
enum status data_dir_make_group(const struct data_dir *d, uint32_t group, char *errmsg, size_t errmsg_len);
enum status data_dir_delete_group(const struct data_dir *d, uint32_t group, char *errmsg, size_t errmsg_len);

/* IO: this user may not read one of the node's files in @path, which must not be mistaken for damage.
 * data_dir_open and data_dir_check include this check. */
enum status data_dir_check_rights(const char *path, char *errmsg, size_t errmsg_len);

/* Is @path on tmpfs, which a reboot empties? */
bool data_dir_is_in_memory(const char *path);

/* How many bytes an unprivileged process may still write to the folder's file system. IO: not known. */
enum status data_dir_free_bytes(const struct data_dir *d, uint64_t *out);

/* Release the lock, and free what @d holds. */
void data_dir_close(struct data_dir *d);

#endif
