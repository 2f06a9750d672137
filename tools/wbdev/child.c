/* Starts and ends child processes. wbdev has no signal handlers: its signals are blocked, and awaited. */
#include "tools/wbdev/child.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "proto/base/clock.h"
#include "tools/wbdev/wbdev.h"

enum { FOLDER_FD = 200, FINISH_PATIENCE_MS = 20000, LOG_TAIL_BYTES = 2000, EXIT_NOT_RUN = 127 };

static sigset_t awaited_signals(void)
{
    sigset_t set;
    sigemptyset(&set);
    sigaddset(&set, SIGINT);
    sigaddset(&set, SIGTERM);
    sigaddset(&set, SIGCHLD);
    struct sigaction hangup;
    if (sigaction(SIGHUP, NULL, &hangup) == 0 && hangup.sa_handler != SIG_IGN) { /* nohup ignores it */
        sigaddset(&set, SIGHUP);
    }
    return set;
}

void child_block_signals(void)
{
    signal(SIGCHLD, SIG_DFL); /* if the parent has left it ignored, there would be no exit codes */
    sigset_t set = awaited_signals();
    sigaddset(&set, SIGPIPE); /* the reader of the addresses may close the pipe */
    sigprocmask(SIG_BLOCK, &set, NULL);
}

bool child_await_signal(unsigned timeout_ms, siginfo_t *info)
{
    const sigset_t set = awaited_signals();
    const struct timespec timeout = {.tv_sec = timeout_ms / 1000, .tv_nsec = timeout_ms % 1000 * 1000000L};
    int signal = sigtimedwait(&set, info, &timeout);
    bool stops = signal > 0 && signal != SIGCHLD;
    if (stops && info == NULL) {
        raise(signal);
    }
    return stops;
}

static bool open_as_descriptor(int fd, const char *path, int flags)
{
    int opened = open(path, flags | O_CLOEXEC, 0600);
    return opened >= 0 && dup2(opened, fd) >= 0;
}

/* In the new process. Returns false with errno set. */
static bool prepare_child(const struct child *child)
{
    /* In a session of its own, a server does not get the terminal's Ctrl-C, and can still flush. */
    if (child->log[0] != '\0' &&
        (setsid() < 0 || !open_as_descriptor(STDERR_FILENO, child->log, O_WRONLY | O_CREAT | O_APPEND) ||
            dup2(STDERR_FILENO, STDOUT_FILENO) < 0 ||
            !open_as_descriptor(STDIN_FILENO, child->input != NULL ? child->input : "/dev/null", O_RDONLY))) {
        return false;
    }
    if (child->folder != NULL && !open_as_descriptor(FOLDER_FD, child->folder, O_RDONLY | O_DIRECTORY)) {
        return false;
    }
    const struct passwd *user = child->user;
    if (user != NULL && (chdir("/") != 0 || setgroups(0, NULL) != 0 || setgid(user->pw_gid) != 0 ||
                            setuid(user->pw_uid) != 0)) {
        return false;
    }
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
    return prctl(PR_SET_PDEATHSIG, child->orphan_signal) == 0; /* last, because setuid clears it */
}

void child_start(struct child *child, const char *const *argv)
{
    pid_t parent = getpid();
    child->exit_code = EXIT_NOT_RUN;
    child->pid = fork();
    if (child->pid < 0) {
        complain("cannot start %s: %s", argv[0], strerror(errno));
        child->pid = 0;
    } else if (child->pid == 0) {
        if (prepare_child(child) && getppid() == parent) {
            execvp(argv[0], (char *const *)argv);
        }
        complain("cannot run %s: %s", argv[0], strerror(errno));
        _exit(EXIT_NOT_RUN);
    }
}

bool child_runs(struct child *child)
{
    int status;
    if (child->pid != 0 && waitpid(child->pid, &status, WNOHANG) == child->pid) {
        child->exit_code = WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
        child->pid = 0;
    }
    return child->pid != 0;
}

void child_signal(struct child *child, int signal)
{
    if (child_runs(child)) {
        kill(child->pid, signal);
    }
}

void child_finish(struct child *child)
{
    uint64_t deadline_ms = clock_boot_ms() + FINISH_PATIENCE_MS;
    while (child_runs(child)) {
        if (clock_boot_ms() > deadline_ms) {
            kill(child->pid, SIGKILL);
        }
        poll(NULL, 0, 5);
    }
}

bool child_report_end(const struct child *child, const char *name)
{
    char tail[LOG_TAIL_BYTES + 1] = "";
    FILE *log = fopen(child->log, "re");
    if (log != NULL) {
        if (fseek(log, -LOG_TAIL_BYTES, SEEK_END) == 0) {
            (void)!fscanf(log, "%*[^\n]\n"); /* skip the rest of a line */
        }
        tail[fread(tail, 1, LOG_TAIL_BYTES, log)] = '\0';
        fclose(log);
    }
    return complain("%s has ended with the code %d. The end of its log:\n%s", name, child->exit_code, tail);
}
