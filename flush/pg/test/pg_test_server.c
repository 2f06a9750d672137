#include "flush/pg/test/pg_test_server.h"

#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <grp.h>
#include <libpq-fe.h>
#include <limits.h>
#include <pwd.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#ifndef WB_PG_BINDIR
#error "WB_PG_BINDIR: where initdb and postgres are"
#endif

enum { WORDS_MAX = 64 }; /* of a command */

/* In the child: become a user that may run a server, arrange to end with the parent, and write to the log. */
static void become_server_user(const char *dir, pid_t parent)
{
    if (geteuid() == 0) {
        struct passwd *user = getpwnam("postgres");
        if (user == NULL || initgroups(user->pw_name, user->pw_gid) != 0 || setgid(user->pw_gid) != 0 ||
            setuid(user->pw_uid) != 0) {
            _exit(126);
        }
    }
    /* After setuid, which clears it. SIGQUIT is the postmaster's immediate shutdown. */
    prctl(PR_SET_PDEATHSIG, SIGQUIT);
    if (getppid() != parent || chdir(dir) != 0) {
        _exit(126);
    }
    int log = open("log", O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
    if (log < 0 || dup2(log, STDOUT_FILENO) < 0 || dup2(log, STDERR_FILENO) < 0) {
        _exit(126);
    }
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
}

static pid_t spawn(const char *dir, const char *const argv[])
{
    const char *folder = getenv("WBCACHE_PG_BINDIR");
    if (folder == NULL || folder[0] == '\0') {
        folder = WB_PG_BINDIR;
    }
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/%s", folder, argv[0]);
    /* PostgreSQL's programs find each other by their first word. */
    const char *words[WORDS_MAX + 1] = {strchr(argv[0], '/') == NULL ? path : argv[0]};
    for (size_t i = 1; i < WORDS_MAX && argv[i] != NULL; i++) {
        words[i] = argv[i];
    }
    pid_t parent = getpid();
    fflush(NULL);
    pid_t pid = fork();
    if (pid == 0) {
        become_server_user(dir, parent);
        execv(words[0], (char *const *)(uintptr_t)words);
        _exit(127);
    }
    return pid;
}

pid_t pg_test_server_spawn(const struct pg_test_server *s, const char *const argv[])
{
    return spawn(s->dir, argv);
}

static int wait_for(pid_t pid)
{
    int status;
    while (waitpid(pid, &status, 0) < 0) {
        if (errno != EINTR) {
            return -1;
        }
    }
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

static void show_log(const struct pg_test_server *s)
{
    char path[sizeof s->dir + 8];
    char line[512];
    snprintf(path, sizeof path, "%s/log", s->dir);
    FILE *log = fopen(path, "r");
    while (log != NULL && fgets(line, sizeof line, log) != NULL) {
        fputs(line, stderr);
    }
    if (log != NULL) {
        fclose(log);
    }
}

/* Poll: the server does not signal that it is ready. */
static int wait_until_ready(struct pg_test_server *s)
{
    const struct timespec pause = {.tv_nsec = 20 * 1000 * 1000};
    for (int tries = 0; tries < 3000; tries++) {
        if (PQping(s->dsn) == PQPING_OK) {
            return 0;
        }
        if (waitpid(s->pid, NULL, WNOHANG) == s->pid) {
            s->pid = 0;
            break;
        }
        nanosleep(&pause, NULL);
    }
    fprintf(stderr, "the test's PostgreSQL did not start; its log:\n");
    show_log(s);
    return -1;
}

int pg_test_server_restart(struct pg_test_server *s)
{
    /* The statement_timeout is for the tests' own statements, as a failed test may have left a lock. */
    const char *const argv[] = {"postgres", "-D", "data", "-k", s->dir, "-c", "listen_addresses=", "-c",
        "port=5432", "-c", "fsync=off", "-c", "shared_buffers=64MB", "-c", "max_connections=64", "-c",
        "max_wal_size=2GB", "-c", "statement_timeout=60s", "-c", "logging_collector=off", "-c",
        "log_min_messages=warning", "-c", "timezone=UTC", NULL};
    s->pid = spawn(s->dir, argv);
    return s->pid < 0 ? -1 : wait_until_ready(s);
}

static int remove_one(const char *path, const struct stat *info, int type, struct FTW *ftw)
{
    return remove(path);
}

static int copy_folder(const char *from, const char *to)
{
    const char *const argv[] = {"cp", "-a", from, to, NULL};
    pid_t pid;
    if (posix_spawnp(&pid, argv[0], NULL, NULL, (char *const *)(uintptr_t)argv, environ) != 0) {
        return -1;
    }
    return wait_for(pid);
}

static int run_initdb(const struct pg_test_server *s)
{
    const char *const argv[] = {"initdb", "-D", "data", "-U", "postgres", "-A", "trust", "-E", "UTF8",
        "--locale=C", "--no-sync", NULL};
    pid_t pid = spawn(s->dir, argv);
    return pid < 0 ? -1 : wait_for(pid);
}

/* initdb takes a second of processor time. If $WBCACHE_PG_TEMPLATE is set, as tools/check does, the first
 * test leaves a copy of its new data folder beside that path, and the others start from the copy. */
static int make_data_folder(const struct pg_test_server *s)
{
    const char *prefix = getenv("WBCACHE_PG_TEMPLATE");
    if (prefix == NULL || prefix[0] == '\0') {
        return run_initdb(s);
    }
    char data[PATH_MAX], template[PATH_MAX], unfinished[PATH_MAX];
    snprintf(data, sizeof data, "%s/data", s->dir);
    snprintf(template, sizeof template, "%s-trust", prefix);
    snprintf(unfinished, sizeof unfinished, "%s-trust.%d", prefix, (int)getpid());
    if (access(template, F_OK) == 0) {
        return copy_folder(template, data);
    }
    if (run_initdb(s) != 0) {
        return -1;
    }
    /* The rename fails if another test was first. */
    if (copy_folder(data, unfinished) != 0 || rename(unfinished, template) != 0) {
        nftw(unfinished, remove_one, 16, FTW_DEPTH | FTW_PHYS);
    }
    return 0;
}

int pg_test_server_start(struct pg_test_server *s)
{
    *s = (struct pg_test_server){.dir = "/tmp/wb-test-pg-XXXXXX"};
    if (mkdtemp(s->dir) == NULL) {
        fprintf(stderr, "mkdtemp %s: %s\n", s->dir, strerror(errno));
        return -1;
    }
    if (geteuid() == 0) {
        struct passwd *user = getpwnam("postgres");
        if (user == NULL || chown(s->dir, user->pw_uid, user->pw_gid) != 0) {
            fprintf(stderr, "cannot give %s to the user postgres\n", s->dir);
            return -1;
        }
    }
    snprintf(s->dsn, sizeof s->dsn, "host=%s port=5432 user=postgres dbname=postgres", s->dir);
    if (make_data_folder(s) != 0) {
        fprintf(stderr, "initdb failed; its log:\n");
        show_log(s);
        return -1;
    }
    return pg_test_server_restart(s);
}

static void end_with(struct pg_test_server *s, int signal)
{
    if (s->pid > 0) {
        kill(s->pid, signal);
        wait_for(s->pid);
        s->pid = 0;
    }
}

void pg_test_server_stop(struct pg_test_server *s)
{
    end_with(s, SIGINT); /* "fast" */
}

void pg_test_server_kill(struct pg_test_server *s)
{
    end_with(s, SIGQUIT); /* "immediate" */
}

void pg_test_server_destroy(struct pg_test_server *s)
{
    end_with(s, SIGQUIT);
    nftw(s->dir, remove_one, 16, FTW_DEPTH | FTW_PHYS);
}
