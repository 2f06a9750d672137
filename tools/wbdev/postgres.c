/* Makes, starts and stops the private PostgreSQL.
 *
 * PostgreSQL refuses to run as root, and its own user may be unable to reach a folder of root's. So its
 * programs get their folder as an open descriptor, CHILD_FOLDER. The server has a password, because a
 * superuser of the database can run programs as the server's user. */
#include "tools/wbdev/postgres.h"

#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <glob.h>
#include <inttypes.h>
#include <libpq-fe.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "proto/base/clock.h"

enum { LONG_PATH = PATH_MAX + 32 };

/* Find the folder of PostgreSQL's programs: $WBCACHE_PG_BINDIR, Debian's newest version, or one in PATH. */
static bool find_postgres_programs(char out[PATH_MAX])
{
    out[0] = '\0';
    const char *folders = getenv("WBCACHE_PG_BINDIR");
    glob_t found;
    if (folders == NULL || folders[0] == '\0') {
        folders = getenv("PATH");
        if (glob("/usr/lib/postgresql/[1-9][0-9]/bin/initdb", 0, NULL, &found) == 0) {
            const char *newest = found.gl_pathv[found.gl_pathc - 1];
            snprintf(out, PATH_MAX, "%.*s", (int)(strrchr(newest, '/') - newest), newest);
            globfree(&found);
            return true;
        }
    }
    while (folders != NULL && folders[0] != '\0') {
        int length = (int)strcspn(folders, ":");
        char initdb[LONG_PATH];
        snprintf(initdb, sizeof initdb, "%.*s/initdb", length, folders);
        if (access(initdb, X_OK) == 0 && realpath(initdb, out) != NULL) {
            *strrchr(out, '/') = '\0';
            return true;
        }
        folders += length + strspn(folders + length, ":");
    }
    return complain(
        "PostgreSQL's initdb was not found. Install the package postgresql, set WBCACHE_PG_BINDIR "
        "to the folder of initdb, or name a database with --database");
}

static bool give_to_user(const char *path, const struct passwd *user)
{
    if (user != NULL && lchown(path, user->pw_uid, user->pw_gid) != 0) {
        return complain("cannot give %s to the user %s: %s", path, user->pw_name, strerror(errno));
    }
    return true;
}

/* The file is made anew, since @user could have put a link in its place. */
static bool write_line_for_user(const char *path, const char *line, const struct passwd *user)
{
    unlink(path);
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0 || dprintf(fd, "%s\n", line) < 0 || close(fd) != 0) {
        return complain("cannot write %s: %s", path, strerror(errno));
    }
    return give_to_user(path, user);
}

static bool write_new_password(const char *path, const char *given, const struct passwd *user)
{
    uint64_t random[2];
    random_bytes(random, sizeof random);
    char drawn[PASSWORD_CHARS_MAX + 1];
    snprintf(drawn, sizeof drawn, "%016" PRIx64 "%016" PRIx64, random[0], random[1]);
    return write_line_for_user(path, given != NULL ? given : drawn, user);
}

static bool make_postgres_url(struct postgres *pg, const char *password_file, const struct settings *settings)
{
    char password[PASSWORD_CHARS_MAX + 1] = "";
    FILE *file = fopen(password_file, "re");
    if (file == NULL) {
        return complain("cannot read %s: %s", password_file, strerror(errno));
    }
    password[fread(password, 1, PASSWORD_CHARS_MAX, file)] = '\0';
    fclose(file);
    password[strcspn(password, "\n")] = '\0';
    if (settings->postgres_password != NULL && strcmp(settings->postgres_password, password) != 0) {
        return complain("the kept PostgreSQL has the password in %s. Give that as --postgres-password, or "
                        "give --data a new folder",
            password_file);
    }
    snprintf(pg->url, sizeof pg->url, "postgresql://wbcache:%s@%s:%u/postgres?sslmode=disable", password,
        settings->host, settings->ports[PORT_POSTGRES]);
    return true;
}

static int remove_entry(const char *path, const struct stat *status, int kind, struct FTW *walk)
{
    (void)status, (void)kind, (void)walk;
    return remove(path);
}

/* Fill initdb.folder, which may have the remains of an initdb that was killed. */
static bool run_initdb(
    struct child *initdb, const char *programs, const char *password_file, const char *password)
{
    nftw(initdb->folder, remove_entry, 8, FTW_DEPTH | FTW_PHYS);
    if (mkdir(initdb->folder, 0700) != 0) {
        return complain("cannot make the folder %s: %s", initdb->folder, strerror(errno));
    }
    if (!write_new_password(password_file, password, initdb->user) ||
        !give_to_user(initdb->folder, initdb->user)) {
        return false;
    }
    char program[LONG_PATH];
    snprintf(program, sizeof program, "%s/initdb", programs);
    initdb->input = password_file;
    child_start(initdb,
        (const char *[]){program, "--pgdata", CHILD_FOLDER, "--username=wbcache", "--auth=scram-sha-256",
            "--pwfile=/dev/stdin", "--encoding=UTF8", "--locale=C", "--no-sync", NULL});
    initdb->input = NULL;
    while (child_runs(initdb)) {
        if (child_await_signal(1000, NULL)) {
            return complain("interrupted");
        }
    }
    return initdb->exit_code == 0 || child_report_end(initdb, "initdb");
}

static bool run_postgres(struct postgres *pg, const char *programs, const struct settings *settings)
{
    char program[LONG_PATH], rules[LONG_PATH], port_option[32], listen_option[48];
    snprintf(rules, sizeof rules, "%s/pg_hba.conf", pg->process.folder);
    if (settings->exposed && /* initdb's rules admit only the loopback address */
        !write_line_for_user(rules, "host all all all scram-sha-256", pg->process.user)) {
        return false;
    }
    snprintf(listen_option, sizeof listen_option, "--listen_addresses=%s", settings->listen);
    snprintf(program, sizeof program, "%s/postgres", programs);
    snprintf(port_option, sizeof port_option, "--port=%u", settings->ports[PORT_POSTGRES]);
    child_start(&pg->process, (const char *[]){program, "-D", CHILD_FOLDER, port_option, listen_option,
                                  "--unix_socket_directories=", NULL});
    while (PQping(pg->url) != PQPING_OK) {
        if (child_await_signal(10, NULL)) {
            return complain("interrupted");
        }
        if (!child_runs(&pg->process)) {
            return child_report_end(&pg->process, "PostgreSQL");
        }
    }
    return true;
}

bool postgres_start(struct postgres *pg, const struct folder *folder, const struct settings *settings)
{
    char programs[PATH_MAX], data[LONG_PATH], unfinished[LONG_PATH], password_file[LONG_PATH];
    if (!find_postgres_programs(programs)) {
        return false;
    }
    snprintf(data, sizeof data, "%s/postgres", folder->path);
    snprintf(unfinished, sizeof unfinished, "%s/postgres.new", folder->path);
    snprintf(password_file, sizeof password_file, "%s/postgres.password", folder->path);
    struct child *process = &pg->process;
    snprintf(process->log, sizeof process->log, "%s/postgres.log", folder->path);
    process->orphan_signal = SIGQUIT;
    if (geteuid() == 0) {
        process->user = getpwnam("postgres");
        if (process->user == NULL) {
            process->user = getpwnam("nobody");
        }
    }
    process->folder = unfinished;
    bool ok = access(data, F_OK) == 0 ||
              (run_initdb(process, programs, password_file, settings->postgres_password) &&
                  (rename(unfinished, data) == 0 || complain("cannot make %s: %s", data, strerror(errno))));
    process->folder = data;
    ok = ok && make_postgres_url(pg, password_file, settings) && run_postgres(pg, programs, settings);
    process->folder = NULL;
    return ok;
}

void postgres_stop(struct postgres *pg, bool keep_data)
{
    child_signal(&pg->process, keep_data ? SIGINT : SIGQUIT);
    child_finish(&pg->process);
}
