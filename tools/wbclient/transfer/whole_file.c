#include "tools/wbclient/transfer/whole_file.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "proto/base/alloc.h"

int whole_file_open(struct whole_file *f, const char *path)
{
    static const char suffix[] = ".partial-XXXXXX";
    struct stat old;
    bool exists = path != NULL && stat(path, &old) == 0;
    *f = (struct whole_file){0};
    if (path == NULL || (exists && !S_ISREG(old.st_mode))) {
        f->out = stdout;
        if (path != NULL) {
            f->out = fopen(path, "we");
        }
        return f->out != NULL ? 0 : errno;
    }
    if (exists) {
        f->path = realpath(path, NULL); /* replace the target of a symbolic link, not the link */
    } else {
        f->path = xstrdup(path);
    }
    if (f->path == NULL) {
        return errno;
    }
    size_t size = strlen(f->path) + sizeof suffix;
    f->partial = xmalloc(size);
    snprintf(f->partial, size, "%s%s", f->path, suffix);
    int fd = -1;
    if (!exists || access(path, W_OK) == 0) { /* refuse a read-only file, which rename would replace */
        fd = mkstemp(f->partial);
    }
    if (fd >= 0) {
        f->out = fdopen(fd, "w");
    }
    if (f->out != NULL) {
        (void)fchmod(fd, exists ? old.st_mode & 0777 : 0600); /* not every file system has modes */
        return 0;
    }
    int error = errno;
    if (fd >= 0) {
        close(fd);
        unlink(f->partial);
    }
    free(f->path);
    free(f->partial);
    return error;
}

int whole_file_close(struct whole_file *f, bool complete)
{
    bool publish = complete && f->partial != NULL;
    int error = 0;
    if (fflush(f->out) != 0 || (publish && fsync(fileno(f->out)) != 0)) {
        error = errno;
    }
    if (f->out != stdout && fclose(f->out) != 0 && error == 0) {
        error = errno;
    }
    if (publish && error == 0 && rename(f->partial, f->path) != 0) {
        error = errno;
    }
    if (f->partial != NULL && (!complete || error != 0)) {
        unlink(f->partial);
    }
    free(f->path);
    free(f->partial);
    return error;
}
