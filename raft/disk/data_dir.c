#include "raft/disk/data_dir.h"

#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <inttypes.h>
#include <libgen.h>
#include <linux/magic.h>
#include <mntent.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "proto/base/alloc.h"
#include "proto/base/clock.h"
#include "proto/cluster/mode.h"
#include "raft/libraft/log_folder.h"

#define IDENTITY_MAGIC "wbcache-data "

enum { FOLDER_FORMAT = 2, PATH_BYTES_MAX = 768, CLUSTER_BYTES_MAX = 255 };
enum { IDENTITY_BYTES_MAX = 1024 + IDENTITY_TEXT_BYTES_MAX };

struct errmsg {
    char *text;
    size_t len;
};

static enum status data_dir_fail(struct errmsg e, enum status status, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

static enum status data_dir_fail(struct errmsg e, enum status status, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(e.text, e.len, format, args);
    va_end(args);
    return status;
}

static bool join_path(char *out, size_t len, const char *dir, const char *name)
{
    int n = snprintf(out, len, "%s/%s", dir, name);
    return n > 0 && (size_t)n < len;
}

/* Create @path and its missing parents, like mkdir -p. */
static enum status make_folders(const char *path, struct errmsg e)
{
    char partial[PATH_BYTES_MAX];
    size_t len = strlen(path);
    if (len == 0 || len >= sizeof partial) {
        return data_dir_fail(
            e, STATUS_INVALID, "the data folder's path is empty or longer than %d bytes", PATH_BYTES_MAX - 1);
    }
    memcpy(partial, path, len + 1);
    for (size_t i = 1; i <= len; i++) {
        if (partial[i] != '/' && partial[i] != '\0') {
            continue;
        }
        char end = partial[i];
        partial[i] = '\0';
        if (mkdir(partial, 0700) != 0 && errno != EEXIST) {
            return data_dir_fail(e, STATUS_IO, "cannot create the folder %s: %s", partial, strerror(errno));
        }
        partial[i] = end;
    }
    struct stat st;
    if (stat(path, &st) != 0 || !S_ISDIR(st.st_mode)) {
        return data_dir_fail(e, STATUS_IO, "%s is not a folder", path);
    }
    return STATUS_OK;
}

static enum status sync_folder(const char *path, struct errmsg e)
{
    int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0 || fsync(fd) != 0) {
        enum status status =
            data_dir_fail(e, STATUS_IO, "cannot sync the folder %s: %s", path, strerror(errno));
        if (fd >= 0) {
            close(fd);
        }
        return status;
    }
    close(fd);
    return STATUS_OK;
}

static enum status lock_folder(const char *path, int *fd_out, struct errmsg e)
{
    char file[PATH_BYTES_MAX + 16];
    join_path(file, sizeof file, path, "lock");
    int fd = open(file, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (fd < 0) {
        return data_dir_fail(e, STATUS_IO, "cannot open %s: %s", file, strerror(errno));
    }
    if (flock(fd, LOCK_EX | LOCK_NB) != 0) {
        int error = errno;
        close(fd);
        if (error == EWOULDBLOCK) {
            return data_dir_fail(e, STATUS_INVALID,
                "another process uses the data folder %s: stop it, or give this node its own", path);
        }
        return data_dir_fail(e, STATUS_IO, "cannot lock %s: %s", file, strerror(error));
    }
    *fd_out = fd;
    return STATUS_OK;
}

/* Write the type of the file system that holds @path, such as "ext4", to @out. */
static void file_system_name(const char *path, char *out, size_t len)
{
    snprintf(out, len, "unknown");
    FILE *mounts = setmntent("/proc/self/mounts", "re");
    if (mounts == NULL) {
        return;
    }
    char *real = realpath(path, NULL);
    char line[4096];
    size_t longest = 0;
    for (struct mntent m; real != NULL && getmntent_r(mounts, &m, line, sizeof line) != NULL;) {
        size_t n = strlen(m.mnt_dir);
        if (n >= longest && strncmp(real, m.mnt_dir, n) == 0 &&
            (n == 1 || real[n] == '/' || real[n] == '\0')) {
            longest = n;
            snprintf(out, len, "%s", m.mnt_type);
        }
    }
    free(real);
    endmntent(mounts);
}

/* Refuse a file system on which libraft could never write a snapshot. */
static enum status probe_snapshot_files(const char *path, struct errmsg e)
{
    bool created;
    int error = log_folder_try_snapshot_file(path, &created);
    if (error == 0) {
        return STATUS_OK;
    }
    if (error == ENOSPC || error == EDQUOT || error == EACCES || error == EIO) {
        return data_dir_fail(e, STATUS_IO, "cannot create a file in %s: %s", path, strerror(error));
    }
    char name[64];
    file_system_name(path, name, sizeof name);
    return data_dir_fail(e, STATUS_IO,
        "the file system of the data folder %s (%s) cannot hold snapshots: %s fails: %s. Put the folder on "
        "ext4, XFS or btrfs; in a container, on a volume",
        path, name, created ? "a link through /proc, which must be mounted," : "O_TMPFILE", strerror(error));
}

static enum status write_file(const char *path, struct bytes content, struct errmsg e)
{
    int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (fd < 0) {
        return data_dir_fail(e, STATUS_IO, "cannot create %s: %s", path, strerror(errno));
    }
    bool written = write(fd, content.data, content.len) == (ssize_t)content.len && fsync(fd) == 0;
    int error = errno;
    close(fd);
    if (!written) {
        return data_dir_fail(e, STATUS_IO, "cannot write %s: %s", path, strerror(error));
    }
    return STATUS_OK;
}

/* Write under a temporary name and rename, so that a crash leaves either the old file or the whole new
 * one. */
static enum status replace_file(const char *path, const char *name, struct bytes content, struct errmsg e)
{
    char temporary[PATH_BYTES_MAX + 16];
    char file[PATH_BYTES_MAX + 16];
    snprintf(temporary, sizeof temporary, "%s/%s.tmp", path, name);
    join_path(file, sizeof file, path, name);
    enum status status = write_file(temporary, content, e);
    if (status != STATUS_OK) {
        return status;
    }
    if (rename(temporary, file) != 0) {
        return data_dir_fail(e, STATUS_IO, "cannot rename %s: %s", temporary, strerror(errno));
    }
    return sync_folder(path, e);
}

/* *@len is the size of @out before the call, and the number of bytes read after it. A missing file gives OK
 * and 0 bytes. An empty file is an error. */
static enum status read_file(const char *path, const char *name, void *out, size_t *len, struct errmsg e)
{
    char file[PATH_BYTES_MAX + 16];
    join_path(file, sizeof file, path, name);
    size_t room = *len;
    *len = 0;
    int fd = open(file, O_RDONLY | O_CLOEXEC);
    if (fd < 0 && errno == ENOENT) {
        return STATUS_OK;
    }
    if (fd < 0) {
        return data_dir_fail(e, STATUS_IO, "cannot open %s: %s", file, strerror(errno));
    }
    ssize_t n = read(fd, out, room);
    int error = errno;
    close(fd);
    if (n <= 0) {
        return data_dir_fail(
            e, STATUS_IO, "cannot read %s: %s", file, n == 0 ? "it is empty" : strerror(error));
    }
    *len = (size_t)n;
    return STATUS_OK;
}

static enum status read_identity(const char *path, char *text, size_t room, struct errmsg e)
{
    size_t len = room - 1;
    enum status status = read_file(path, "identity", text, &len, e);
    text[len] = '\0';
    return status;
}

static enum status read_stored_nodes(struct data_dir *d, uint64_t node_id, struct errmsg e)
{
    uint8_t content[STORED_NODES_BYTES_MAX];
    size_t len = sizeof content;
    enum status status = read_file(d->path, "members", content, &len, e);
    if (len > 0 &&
        (!stored_nodes_parse(bytes_of(content, len), &d->copy) ||
            (d->copy.members.version > 0 && cluster_nodes_find(&d->copy.members, node_id) == NULL))) {
        return data_dir_fail(e, STATUS_INVALID,
            "%s/members is damaged: delete this file. If the configuration has no node sections, start with "
            "--join once",
            d->path);
    }
    return status;
}

enum status data_dir_save_nodes(
    const struct data_dir *d, const struct stored_nodes *copy, char *errmsg, size_t errmsg_len)
{
    struct buf content = {0};
    stored_nodes_encode(copy, &content);
    enum status status = replace_file(
        d->path, "members", buf_bytes(&content), (struct errmsg){.text = errmsg, .len = errmsg_len});
    buf_deinit(&content);
    return status;
}

enum status data_dir_save(
    const struct data_dir *d, const struct identity *identity, char *errmsg, size_t errmsg_len)
{
    char lines[IDENTITY_TEXT_BYTES_MAX];
    char text[IDENTITY_BYTES_MAX];
    identity_print(identity, lines);
    snprintf(text, sizeof text, IDENTITY_MAGIC "%d\n%s%s", FOLDER_FORMAT, d->owner, lines);
    return replace_file(
        d->path, "identity", bytes_from_text(text), (struct errmsg){.text = errmsg, .len = errmsg_len});
}

static enum status fail_damaged(const struct data_dir *d, const char *what, struct errmsg e)
{
    return data_dir_fail(e, STATUS_INVALID,
        "the data folder %s %s: move it aside and start this node again. The other nodes then bring it up "
        "to date; see docs/operate/recovery.md",
        d->path, what);
}

/* ---- Files of numbers: a hash, then a struct's uint64_t fields, all little endian ---- */

enum { NUMBERS_BYTES_MAX = 8192 };
_Static_assert(8 + sizeof(struct folder_history) < NUMBERS_BYTES_MAX &&
                   8 + LIMIT_NODES * sizeof(struct folder_sighting) < NUMBERS_BYTES_MAX,
    "they fit");

static struct bytes encode_numbers(const void *numbers, size_t size, uint8_t out[NUMBERS_BYTES_MAX])
{
    for (size_t at = 0; at < size; at += 8) {
        uint64_t number;
        memcpy(&number, (const uint8_t *)numbers + at, 8);
        store_le64(out + 8 + at, number);
    }
    store_le64(out, bytes_hash(bytes_of(out + 8, size), 0));
    return bytes_of(out, 8 + size);
}

/* False: the file is damaged or unreadable. A missing file returns true. @numbers is changed only if the file
 * is intact. */
static bool read_numbers(const struct data_dir *d, const char *name, void *numbers, size_t size)
{
    uint8_t content[NUMBERS_BYTES_MAX];
    size_t len = sizeof content;
    enum status status = read_file(d->path, name, content, &len, (struct errmsg){0});
    if (len != 8 + size || load_le64(content) != bytes_hash(bytes_of(content + 8, size), 0)) {
        return status == STATUS_OK && len == 0;
    }
    for (size_t at = 0; at < size; at += 8) {
        uint64_t number = load_le64(content + 8 + at);
        memcpy((uint8_t *)numbers + at, &number, 8);
    }
    return true;
}

enum status data_dir_save_history(
    const struct data_dir *d, const struct folder_history *history, char *errmsg, size_t errmsg_len)
{
    uint8_t content[NUMBERS_BYTES_MAX];
    return replace_file(d->path, "starts", encode_numbers(history, sizeof *history, content),
        (struct errmsg){.text = errmsg, .len = errmsg_len});
}

void data_dir_save_sightings(const struct data_dir *d, const struct folder_sighting sightings[LIMIT_NODES])
{
    char file[PATH_BYTES_MAX + 16];
    join_path(file, sizeof file, d->path, "peers");
    int fd = open(file, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    if (fd < 0) {
        return;
    }
    uint8_t content[NUMBERS_BYTES_MAX];
    size_t n = LIMIT_REPLICAS; /* the size that earlier releases read */
    for (size_t i = n; i < LIMIT_NODES; i++) {
        n = sightings[i].node_id != 0 ? LIMIT_NODES : n;
    }
    struct bytes bytes = encode_numbers(sightings, n * sizeof *sightings, content);
    bool written = write(fd, bytes.data, bytes.len) > 0 && ftruncate(fd, (off_t)bytes.len) == 0;
    (void)written;
    close(fd);
}

/* ---- The identity ---- */

/* For a message: join the three lines that name the owner into one printable line, in place. */
static const char *owner_as_one_line(char *lines)
{
    unsigned line_ends = 0;
    for (char *c = lines; *c != '\0'; c++) {
        if (*c == '\n' && ++line_ends == 3) {
            *c = '\0';
            break;
        }
        if (!isprint((unsigned char)*c)) {
            *c = ' ';
        }
    }
    return lines;
}

/* A folder of format 1 stores no identity. Its node has always voted, and may have met every other node. */
static void assume_identity_of_format_1(struct identity *identity, const struct data_dir_owner *owner)
{
    identity->standing = STANDING_VOTER;
    for (unsigned i = 0; i < LIMIT_NODES && owner->node_ids[i] != 0; i++) {
        if (owner->node_ids[i] != owner->node_id) {
            identity_remember(identity, owner->node_ids[i], FOLDER_ID_OF_FORMAT_1, true);
        }
    }
}

/* Check the owner in @text, the content of the identity file, and set d->identity from it. Then read the
 * files `starts`, `peers` and `members`. A folder of format 1 keeps the random id that d->identity has. */
static enum status parse_identity_file(
    struct data_dir *d, const struct data_dir_owner *owner, char *text, struct errmsg e)
{
    long format = 0;
    if (strncmp(text, IDENTITY_MAGIC, strlen(IDENTITY_MAGIC)) == 0) {
        format = strtol(text + strlen(IDENTITY_MAGIC), &text, 10);
    }
    if (format < 1 || *text++ != '\n') {
        return fail_damaged(d, "has a damaged identity file", e);
    }
    if (format > FOLDER_FORMAT) {
        return data_dir_fail(e, STATUS_INVALID,
            "the data folder %s has format %ld, and this wbnode reads formats 1 to %d: start a newer release",
            d->path, format, FOLDER_FORMAT);
    }
    if (strncmp(text, d->owner, strlen(d->owner)) != 0) {
        return data_dir_fail(e, STATUS_INVALID,
            "the data folder %s belongs to \"%s\" and not to \"%s\": use its own configuration, or another "
            "folder; cluster name, node id and group count never change",
            d->path, owner_as_one_line(text), owner_as_one_line(d->owner));
    }
    text += strlen(d->owner);
    if (format == 1 && *text == '\0') {
        assume_identity_of_format_1(&d->identity, owner);
    } else if (format == 1 || !identity_parse(text, &d->identity)) {
        return fail_damaged(d, "has a damaged identity file", e);
    }
    if (!read_numbers(d, "starts", &d->history, sizeof d->history)) {
        return fail_damaged(d, "has a damaged or unreadable file \"starts\"", e);
    }
    if (!read_numbers(d, "peers", d->sightings, LIMIT_REPLICAS * sizeof *d->sightings)) {
        read_numbers(d, "peers", d->sightings, sizeof d->sightings);
    }
    return read_stored_nodes(d, owner->node_id, e);
}

/* In how many of the first @group_count groups has a log been started? */
static uint32_t count_group_logs(const struct data_dir *d, uint32_t group_count)
{
    uint32_t n = 0;
    for (uint32_t g = 0; g < group_count; g++) {
        char path[PATH_BYTES_MAX + 32];
        data_dir_group_path(d, g, path, sizeof path);
        if (log_folder_has_log(path)) {
            n++;
        }
    }
    return n;
}

static void set_owner_lines(struct data_dir *d, const struct data_dir_owner *owner)
{
    snprintf(d->owner, sizeof d->owner, "cluster=%s\nnode=%" PRIu64 "\ngroups=%" PRIu32 "\n", owner->cluster,
        owner->node_id, owner->group_count);
}

/* Write the identity into a folder that has none. */
static enum status begin_folder(const struct data_dir *d, struct errmsg e)
{
    char path[PATH_BYTES_MAX + 32];
    data_dir_group_path(d, 0, path, sizeof path);
    if (access(path, F_OK) == 0) {
        return fail_damaged(d, "holds a log but no identity file", e);
    }
    join_path(path, sizeof path, d->path, "members");
    unlink(path); /* remove a list of members that an earlier owner of the folder may have left */
    return data_dir_save(d, &d->identity, e.text, e.len);
}

static enum status load_identity(struct data_dir *d, const struct data_dir_owner *owner, struct errmsg e)
{
    set_owner_lines(d, owner);
    uint64_t random;
    random_bytes(&random, sizeof random);
    d->identity = identity_of_new_folder(random);
    char text[IDENTITY_BYTES_MAX];
    enum status status = read_identity(d->path, text, sizeof text, e);
    if (status != STATUS_OK) {
        return status;
    }
    if (text[0] == '\0') {
        return begin_folder(d, e);
    }
    status = parse_identity_file(d, owner, text, e);
    if (status == STATUS_OK && d->identity.standing == STANDING_VOTER &&
        cluster_rules(&d->copy.members)->each_node_holds_all &&
        count_group_logs(d, owner->group_count) < owner->group_count) {
        d->identity.standing = STANDING_CATCHING_UP; /* the log of some group is gone */
        return data_dir_save(d, &d->identity, e.text, e.len);
    }
    return status;
}

/* Create the folders of the groups from @first to before @end. */
static enum status make_group_folders(const struct data_dir *d, uint32_t first, uint32_t end, struct errmsg e)
{
    for (uint32_t g = first; g < end; g++) {
        char path[PATH_BYTES_MAX + 32];
        if (!data_dir_group_path(d, g, path, sizeof path)) {
            return data_dir_fail(e, STATUS_INVALID, "the data folder's path is too long");
        }
        if (mkdir(path, 0700) != 0 && errno != EEXIST) {
            return data_dir_fail(e, STATUS_IO, "cannot create the folder %s: %s", path, strerror(errno));
        }
    }
    return sync_folder(d->path, e);
}

enum status data_dir_make_group(const struct data_dir *d, uint32_t group, char *errmsg, size_t errmsg_len)
{
    return make_group_folders(d, group, group + 1, (struct errmsg){.text = errmsg, .len = errmsg_len});
}

/* Delete the folder @path and its files, if it exists. */
static enum status delete_folder(const char *path, struct errmsg e)
{
    DIR *dir = opendir(path);
    if (dir != NULL) {
        for (const struct dirent *file; (file = readdir(dir)) != NULL;) {
            unlinkat(dirfd(dir), file->d_name, 0); /* rmdir reports what is left */
        }
        closedir(dir);
    }
    if (rmdir(path) != 0 && errno != ENOENT) {
        return data_dir_fail(e, STATUS_IO, "cannot delete the folder %s: %s", path, strerror(errno));
    }
    return STATUS_OK;
}

/* The folder is renamed first, so that a crash leaves the whole log or none. */
enum status data_dir_delete_group(const struct data_dir *d, uint32_t group, char *errmsg, size_t errmsg_len)
{
    struct errmsg e = {.text = errmsg, .len = errmsg_len};
    char path[PATH_BYTES_MAX + 32], deleted[PATH_BYTES_MAX + 32];
    data_dir_group_path(d, group, path, sizeof path);
    join_path(deleted, sizeof deleted, d->path, "deleted");
    enum status status = delete_folder(deleted, e);
    if (status != STATUS_OK || access(path, F_OK) != 0) {
        return status;
    }
    if (rename(path, deleted) != 0) {
        return data_dir_fail(e, STATUS_IO, "cannot rename %s: %s", path, strerror(errno));
    }
    status = sync_folder(d->path, e);
    return status == STATUS_OK ? delete_folder(deleted, e) : status;
}

static bool valid_cluster(const char *cluster)
{
    size_t len = strlen(cluster);
    if (len == 0 || len > CLUSTER_BYTES_MAX) {
        return false;
    }
    for (size_t i = 0; i < len; i++) {
        if (!isprint((unsigned char)cluster[i])) {
            return false;
        }
    }
    return true;
}

/* Check the entries of the folder @path that match @pattern, and all that is in them, to @depth levels. */
static enum status check_entries(const char *path, const char *pattern, unsigned depth, struct errmsg e)
{
    DIR *dir = opendir(path);
    if (dir == NULL) {
        return STATUS_OK;
    }
    enum status status = STATUS_OK;
    for (const struct dirent *entry; status == STATUS_OK && (entry = readdir(dir)) != NULL;) {
        char file[2 * PATH_BYTES_MAX];
        struct stat st;
        if (fnmatch(pattern, entry->d_name, FNM_EXTMATCH | FNM_PERIOD) != 0 ||
            !join_path(file, sizeof file, path, entry->d_name) || stat(file, &st) != 0) {
            continue;
        }
        if (faccessat(AT_FDCWD, file, R_OK, AT_EACCESS) != 0 && errno == EACCES) {
            status = data_dir_fail(e, STATUS_IO,
                "user %u may not read %s, which has owner %u and mode %03o. After a start as another user, "
                "give the data folder back with chown -R, and delete nothing",
                geteuid(), file, st.st_uid, st.st_mode & 0777);
        } else if (depth > 1) {
            status = check_entries(file, "*", depth - 1, e);
        }
    }
    closedir(dir);
    return status;
}

enum status data_dir_check_rights(const char *path, char *errmsg, size_t errmsg_len)
{
    /* Only the node's own files: a volume may also have lost+found, for example. */
    return check_entries(path, "@(lock|identity|starts|peers|members|group-+([0-9]))", 2,
        (struct errmsg){.text = errmsg, .len = errmsg_len});
}

enum status data_dir_open(
    struct data_dir *d, const char *path, const struct data_dir_owner *owner, char *errmsg, size_t errmsg_len)
{
    struct errmsg e = {.text = errmsg, .len = errmsg_len};
    *d = (struct data_dir){.lock_fd = -1};
    if (!valid_cluster(owner->cluster)) {
        return data_dir_fail(
            e, STATUS_INVALID, "the cluster's name must be 1 to %d printable characters", CLUSTER_BYTES_MAX);
    }
    enum status status = make_folders(path, e);
    if (status == STATUS_OK) {
        status = data_dir_check_rights(path, errmsg, errmsg_len);
    }
    if (status != STATUS_OK) {
        return status;
    }
    status = lock_folder(path, &d->lock_fd, e);
    if (status != STATUS_OK) {
        return status;
    }
    d->path = xstrdup(path);
    status = probe_snapshot_files(path, e);
    if (status == STATUS_OK) {
        status = load_identity(d, owner, e);
    }
    if (status == STATUS_OK && cluster_rules(&d->copy.members)->each_node_holds_all) {
        status = make_group_folders(d, 0, owner->group_count, e);
    }
    if (status != STATUS_OK) {
        data_dir_close(d);
    }
    return status;
}

/* Check that this user may write to the folder @path, or, if it does not exist, to its nearest existing
 * parent. */
static enum status check_writable(const char *path, struct errmsg e)
{
    char copy[PATH_BYTES_MAX];
    if ((size_t)snprintf(copy, sizeof copy, "%s", path) >= sizeof copy) {
        return data_dir_fail(e, STATUS_INVALID, "the path is longer than %d bytes", PATH_BYTES_MAX - 1);
    }
    char *nearest = copy;
    struct stat st;
    while (lstat(nearest, &st) != 0 && errno == ENOENT && strcmp(nearest, ".") != 0) {
        nearest = dirname(nearest);
    }
    if (stat(nearest, &st) == 0 && !S_ISDIR(st.st_mode)) {
        return data_dir_fail(e, STATUS_IO, "%s is not a folder", nearest);
    }
    if (access(nearest, W_OK | X_OK) != 0) {
        return data_dir_fail(e, STATUS_IO, "this user cannot write to %s: %s", nearest, strerror(errno));
    }
    return STATUS_OK;
}

enum status data_dir_check(const char *path, const struct data_dir_owner *owner,
    struct data_dir_contents *out, char *errmsg, size_t errmsg_len)
{
    struct errmsg e = {.text = errmsg, .len = errmsg_len};
    char text[IDENTITY_BYTES_MAX] = "";
    enum status status = check_writable(path, e);
    if (status == STATUS_OK) {
        status = data_dir_check_rights(path, errmsg, errmsg_len);
    }
    if (status == STATUS_OK) {
        status = read_identity(path, text, sizeof text, e);
    }
    if (status != STATUS_OK) {
        return status;
    }
    struct data_dir d = {.path = xstrdup(path), .lock_fd = -1};
    const char *node_line = strstr(text, "\nnode=");
    uint64_t found_id = node_line != NULL ? strtoull(node_line + strlen("\nnode="), NULL, 10) : 0;
    struct data_dir_owner expected = *owner;
    expected.node_id = owner->node_id != 0 ? owner->node_id : found_id;
    set_owner_lines(&d, &expected);
    if (text[0] != '\0') {
        status = parse_identity_file(&d, &expected, text, e);
    } else if (count_group_logs(&d, 1) > 0) {
        status = fail_damaged(&d, "holds a log but no identity file", e);
    }
    if (status == STATUS_OK && out != NULL) {
        *out = (struct data_dir_contents){
            .node_id = found_id, .level = d.identity.level, .standing = d.identity.standing, .copy = d.copy};
    }
    data_dir_close(&d);
    return status;
}

bool data_dir_group_path(const struct data_dir *d, uint32_t group, char *out, size_t len)
{
    char name[32];
    snprintf(name, sizeof name, "group-%" PRIu32, group);
    return join_path(out, len, d->path, name);
}

enum status data_dir_free_bytes(const struct data_dir *d, uint64_t *out)
{
    struct statvfs st;
    if (statvfs(d->path, &st) != 0 || st.f_blocks == 0) { /* an unlimited tmpfs has no size */
        return STATUS_IO;
    }
    *out = (uint64_t)st.f_bavail * st.f_frsize;
    return STATUS_OK;
}

bool data_dir_is_in_memory(const char *path)
{
    struct statfs st;
    return statfs(path, &st) == 0 && st.f_type == TMPFS_MAGIC;
}

void data_dir_close(struct data_dir *d)
{
    if (d->lock_fd >= 0) {
        close(d->lock_fd);
    }
    free(d->path);
    *d = (struct data_dir){.lock_fd = -1};
}
