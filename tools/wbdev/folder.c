/* A folder that is kept has a lock file, which also marks the folder as wbdev's. A temporary folder has a
 * cleaner: a process that waits for the end of a pipe, and then deletes the folder. wbdev and its servers
 * hold the pipe open, so the cleaner starts when the last of them has ended, in whatever way. */
#include "tools/wbdev/folder.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/wbdev/wbdev.h"

static const char lock_name[] = "wbdev.lock";

static bool open_temporary_folder(struct folder *folder)
{
    const char *parent = getenv("TMPDIR");
    char name[PATH_MAX];
    snprintf(name, sizeof name, "%s/wbdev-XXXXXX", parent != NULL && parent[0] != '\0' ? parent : "/tmp");
    int ends[2];
    if (pipe(ends) != 0 || mkdtemp(name) == NULL || realpath(name, folder->path) == NULL) {
        return complain("cannot make the folder %s: %s. Set TMPDIR, or use --data", name, strerror(errno));
    }
    pid_t cleaner = fork();
    if (cleaner < 0) {
        complain("cannot start a process: %s", strerror(errno));
        rmdir(folder->path);
        return false;
    }
    if (cleaner == 0) {
        setsid();
        close(ends[1]);
        dup2(ends[0], STDIN_FILENO);
        execl("/bin/sh", "sh", "-c", "read -r line; command -p rm -rf -- \"$0\"", folder->path, (char *)NULL);
        _exit(EXIT_FAILURE);
    }
    close(ends[0]);
    folder->cleaner = cleaner;
    folder->cleaner_pipe = ends[1];
    return true;
}

static bool is_empty_folder(const char *path)
{
    DIR *dir = opendir(path);
    if (dir == NULL) {
        return false;
    }
    unsigned entries = 0;
    for (const struct dirent *entry = readdir(dir); entry != NULL; entry = readdir(dir)) {
        const char *name = entry->d_name;
        if (strcmp(name, ".") != 0 && strcmp(name, "..") != 0 && strcmp(name, "lost+found") != 0) {
            entries++;
        }
    }
    closedir(dir);
    return entries == 0;
}

bool folder_open(struct folder *folder, const char *path)
{
    if (path == NULL) {
        return open_temporary_folder(folder);
    }
    if ((mkdir(path, 0700) != 0 && errno != EEXIST) || realpath(path, folder->path) == NULL) {
        return complain("cannot make the folder %s: %s. Give --data another", path, strerror(errno));
    }
    char lock[PATH_MAX + sizeof lock_name];
    snprintf(lock, sizeof lock, "%s/%s", folder->path, lock_name);
    /* The descriptor stays open until wbdev ends. */
    int fd = open(lock, O_RDWR | O_CLOEXEC | (is_empty_folder(path) ? O_CREAT : 0), 0600);
    if (fd < 0 && errno == ENOENT) {
        return complain("%s has files that are not wbdev's. Give --data a new or empty folder", path);
    }
    if (fd < 0) {
        return complain("cannot open %s: %s. Give --data a folder of your own", lock, strerror(errno));
    }
    struct stat status;
    if (fstat(fd, &status) == 0 && status.st_uid != geteuid()) { /* root can open any user's lock */
        close(fd);
        return complain(
            "%s has the data of another user. Run wbdev as that user, or give --data another folder", path);
    }
    if (flock(fd, LOCK_EX | LOCK_NB) != 0) {
        close(fd);
        return complain("another wbdev uses %s. Stop that one, or give --data another folder", path);
    }
    return true;
}

void folder_close(struct folder *folder)
{
    if (folder->cleaner != 0) {
        close(folder->cleaner_pipe);
        waitpid(folder->cleaner, NULL, 0);
    }
}
