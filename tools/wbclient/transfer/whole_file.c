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
        f->out = path == NULL ? stdout : fopen(path, "we");
        return f->out != NULL ? 0 : errno;
    }
    f->path = exists ? realpath(path, NULL) : xstrdup(path); /* a symbolic link stays one */
    if (f->path == NULL) {
        return errno;
    }
    size_t size = strlen(f->path) + sizeof suffix;
    f->partial = xmalloc(size);
    snprintf(f->partial, size, "%s%s", f->path, suffix);
    int fd = !exists || access(path, W_OK) == 0 ? mkstemp(f->partial) : -1;
    f->out = fd >= 0 ? fdopen(fd, "w") : NULL;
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
    int error = fflush(f->out) != 0 || (publish && fsync(fileno(f->out)) != 0) ? errno : 0;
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
