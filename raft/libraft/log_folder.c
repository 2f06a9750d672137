#include "raft/libraft/log_folder.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "proto/base/alloc.h"
#include "proto/base/buf.h"
#include "raft/libraft/log_check.h"

#define WAY_OUT                                                                                              \
    "move this node's data folder aside and start it again. The other nodes then bring it up to date; see "  \
    "docs/operate/recovery.md"

struct recovery {
    const char *path;
    const struct logger *logger;
    DIR *dir;
    struct log_check check;
    uint8_t *content; /* of the file that was read last */
    size_t content_cap;
    char *errmsg;
    size_t errmsg_len;
};

/* Always returns false, for the caller to return. */
static bool report_errno(struct recovery *r, const char *verb, const char *name)
{
    snprintf(r->errmsg, r->errmsg_len, "cannot %s %s/%s: %s. If that cannot be repaired, " WAY_OUT, verb,
        r->path, name, strerror(errno));
    return false;
}

static bool list_log_files(struct recovery *r)
{
    struct log_check *check = &r->check;
    for (size_t cap = 0;;) {
        errno = 0;
        const struct dirent *entry = readdir(r->dir);
        if (entry == NULL) {
            if (errno != 0) {
                return report_errno(r, "list", "");
            }
            return true;
        }
        if (check->n_files == cap) {
            cap = 2 * cap + 16;
            check->files = xrealloc(check->files, cap * sizeof *check->files);
        }
        if (log_file_parse(entry->d_name, &check->files[check->n_files])) {
            check->n_files++;
        }
    }
}

static bool read_whole(struct recovery *r, int fd, struct bytes *out)
{
    struct stat st;
    if (fstat(fd, &st) != 0) {
        return false;
    }
    size_t size = (size_t)st.st_size;
    if (size > r->content_cap) {
        free(r->content);
        r->content = xmalloc(size);
        r->content_cap = size;
    }
    for (size_t len = 0; len < size;) {
        errno = EIO; /* the error to report if the file ends early */
        ssize_t n = read(fd, r->content + len, size - len);
        if (n <= 0 && errno != EINTR) {
            return false;
        }
        if (n > 0) {
            len += (size_t)n;
        }
    }
    *out = bytes_of(r->content, size);
    return true;
}

static bool read_log_file(void *data, const char *name, struct bytes *out)
{
    struct recovery *r = data;
    int fd = openat(dirfd(r->dir), name, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return report_errno(r, "open", name);
    }
    bool done = read_whole(r, fd, out);
    if (!done) {
        report_errno(r, "read", name);
    }
    close(fd);
    return done;
}

static bool sync_names(struct recovery *r)
{
    if (fsync(dirfd(r->dir)) != 0) {
        return report_errno(r, "sync", "");
    }
    return true;
}

static bool remove_log_file(struct recovery *r, const struct log_file *file)
{
    log_warn(r->logger, "log-repaired", "removed=\"%s/%s\" reason=\"%s\"", r->path, file->name, file->remove);
    if (unlinkat(dirfd(r->dir), file->name, 0) != 0) {
        return report_errno(r, "remove", file->name);
    }
    return sync_names(r);
}

/* Cut an open segment to its valid batches. Trailing zeros are cut too, because libraft fails if exactly 8
 * bytes of them are left. libraft itself removes the files that become empty. */
static bool cut_open_segment(struct recovery *r, const struct log_file *file)
{
    bool torn = file->scan.tail != SEGMENT_TAIL_CLEAN;
    if (torn) {
        log_warn(r->logger, "log-cut",
            "file=\"%s/%s\" offset=%zu last_index=%" PRIu64 " reason=\"the last write is incomplete\"",
            r->path, file->name, file->scan.valid_bytes, r->check.last_index);
    }
    int fd = openat(dirfd(r->dir), file->name, O_WRONLY | O_CLOEXEC);
    if (fd < 0) {
        return report_errno(r, "open", file->name);
    }
    off_t len = file->scan.entries > 0 ? (off_t)file->scan.valid_bytes : 0;
    bool done = ftruncate(fd, len) == 0 && (!torn || fsync(fd) == 0);
    if (!done) {
        report_errno(r, "cut", file->name);
    }
    close(fd);
    return done;
}

static bool repair_log_files(struct recovery *r)
{
    /* A killed process may have given a snapshot its name without syncing the folder. The repairs remove
     * segments that the snapshot replaces, so that name must be durable first. */
    bool done = r->check.n_files == 0 || sync_names(r);
    for (size_t i = 0; done && i < r->check.n_files; i++) {
        const struct log_file *file = &r->check.files[i];
        if (file->remove != NULL) {
            done = remove_log_file(r, file);
        } else if (file->kind == LOG_FILE_OPEN) {
            done = cut_open_segment(r, file);
        }
    }
    return done;
}

enum status log_folder_recover(
    struct log_folder *folder, const struct logger *logger, char *errmsg, size_t errmsg_len)
{
    struct recovery r = {.path = folder->path, .logger = logger, .errmsg = errmsg, .errmsg_len = errmsg_len};
    r.check = (struct log_check){.read = read_log_file, .data = &r, .may_be_empty = folder->may_be_empty};
    r.dir = opendir(folder->path);
    if (r.dir == NULL) {
        report_errno(&r, "open", "");
        return STATUS_IO;
    }
    bool done = list_log_files(&r) && log_check(&r.check);
    bool loses_entries = done && r.check.last_index < r.check.mark_index;
    if (loses_entries) {
        folder->before_loss(folder->data);
    }
    if (done) {
        done = repair_log_files(&r);
    }
    closedir(r.dir);
    free(r.content);
    free(r.check.files);
    if (r.check.damage[0] != '\0') {
        snprintf(errmsg, errmsg_len, "the log on disk is corrupt (%s: %s): " WAY_OUT, r.path, r.check.damage);
        return STATUS_CORRUPT;
    }
    folder->was_empty = r.check.last_index == 0;
    folder->mark_index = loses_entries ? 0 : r.check.mark_index;
    return done ? STATUS_OK : STATUS_IO;
}

void log_folder_salvage(const char *path, struct log_salvage *salvage)
{
    char unused[1];
    struct recovery r = {.path = path, .errmsg = unused, .errmsg_len = sizeof unused};
    r.check = (struct log_check){.read = read_log_file, .data = &r};
    r.dir = opendir(path);
    if (r.dir != NULL && list_log_files(&r)) {
        log_salvage(salvage, &r.check);
    } else {
        snprintf(salvage->damage, sizeof salvage->damage, "it cannot be listed: %s", strerror(errno));
    }
    if (r.dir != NULL) {
        closedir(r.dir);
    }
    free(r.content);
    free(r.check.files);
}

void log_folder_mark(struct log_folder *folder, uint64_t index)
{
    if (index <= folder->mark_index) {
        return;
    }
    char path[sizeof folder->path + sizeof LOG_MARK_NAME];
    snprintf(path, sizeof path, "%s/" LOG_MARK_NAME, folder->path);
    int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    if (fd < 0) {
        return;
    }
    uint8_t mark[LOG_MARK_BYTES];
    store_le64(mark, index);
    store_le64(mark + 8, ~index);
    if (write(fd, mark, sizeof mark) == sizeof mark) {
        folder->mark_index = index;
    }
    close(fd);
}

/* libraft writes the file metadata1 when it starts a log, and never removes that file. */
bool log_folder_has_log(const char *path)
{
    char file[PATH_MAX];
    snprintf(file, sizeof file, "%s/metadata1", path);
    return access(file, F_OK) == 0 || errno != ENOENT;
}

int log_folder_try_snapshot_file(const char *path, bool *created)
{
    char file[PATH_MAX];
    snprintf(file, sizeof file, "%s/probe.tmp", path);
    unlink(file);
    int fd = open(path, O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);
    *created = fd >= 0;
    if (fd < 0) {
        return errno;
    }
    char unnamed[32];
    snprintf(unnamed, sizeof unnamed, "/proc/self/fd/%d", fd);
    int error = 0;
    if (linkat(AT_FDCWD, unnamed, AT_FDCWD, file, AT_SYMLINK_FOLLOW) != 0) {
        error = errno;
    }
    close(fd);
    unlink(file);
    return error;
}
