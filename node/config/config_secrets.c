/* Secrets from files: an option NAME_file gives the value of the option NAME. No message shows the file's
 * content or its path: an operator may have written the secret itself in place of the path. */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "flush/pg/pg_dsn.h"
#include "node/config/config_internal.h"
#include "proto/base/check.h"

#define SUFFIX "_file"
enum { SECRET_FILE_BYTES_MAX = 4096 };

bool config_is_option(const cfg_opt_t *opt, const char *name)
{
    size_t len = strlen(name);
    return strncmp(opt->name, name, len) == 0 &&
           (opt->name[len] == '\0' || strcmp(opt->name + len, SUFFIX) == 0);
}

/* Read the secret from @fd, which is negative if open() has failed. Returns NULL, or what is wrong with the
 * file. */
static const char *read_secret_file(int fd, struct stat *st, struct buf *out)
{
    if (fd < 0 || fstat(fd, st) != 0) {
        return strerror(errno);
    }
    if (!S_ISREG(st->st_mode)) {
        return "it is a folder, pipe or device";
    }
    uint8_t *room = buf_reserve(out, SECRET_FILE_BYTES_MAX + 1);
    CHECK(room != NULL);
    ssize_t n = read(fd, room, SECRET_FILE_BYTES_MAX + 1);
    if (n < 0) {
        return strerror(errno);
    }
    out->len = (size_t)n;
    if (n > SECRET_FILE_BYTES_MAX) {
        return "it is longer than 4 KiB";
    }
    return config_text_trim_secret(out);
}

const char *config_resolve_secret(cfg_t *cfg, const cfg_opt_t *opt, const char *text)
{
    if (strstr(opt->name, SUFFIX) == NULL) {
        return text;
    }
    struct config_reader *reader = reader_of(cfg);
    struct stat st = {0};
    reader->secret.len = 0;
    int fd = open(text, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    const char *mistake = read_secret_file(fd, &st, &reader->secret);
    if (fd >= 0) {
        close(fd);
    }
    if (mistake != NULL) {
        config_refuse(cfg,
            "%s: %s. Name a file that the user of the node can read, with the secret as its only line",
            opt->name, mistake);
        return NULL;
    }
    if ((st.st_mode & (S_IROTH | S_IWOTH)) != 0) {
        config_advise(
            reader, cfg->line, "%s: the file is open to all users: run chmod o-rw on it", opt->name);
    }
    return (const char *)reader->secret.data;
}

bool config_get_secret(struct config_reader *reader, cfg_t *section, const char *name, char **out)
{
    char file_option[64];
    snprintf(file_option, sizeof file_option, "%s" SUFFIX, name);
    char *direct = cfg_getstr(section, name), *from_file = cfg_getstr(section, file_option);
    if (direct != NULL && from_file != NULL) {
        int line = section == reader->root ? config_line_of(reader, name) : section->line;
        return config_error(reader, line, "%s and %s are both given: keep one", name, file_option);
    }
    *out = direct != NULL ? direct : from_file;
    return true;
}

/* libpq ignores a password file that it cannot use, so the mistake would show only later, as a failed
 * connection. */
void config_check_passfile(struct config_reader *reader, int line, const char *dsn)
{
    char *path = pg_dsn_passfile(dsn);
    if (path == NULL) {
        return;
    }
    struct stat st;
    if (stat(path, &st) != 0 || access(path, R_OK) != 0) {
        config_advise(reader, line, "database: the passfile cannot be read: %s", strerror(errno));
    } else if (!S_ISREG(st.st_mode) || (st.st_mode & (S_IRWXG | S_IRWXO)) != 0) {
        config_advise(reader, line,
            "database: libpq ignores the passfile: it must be a plain file of the node's user, of mode 600");
    }
    free(path);
}
