/* The processes that wbdev starts, and the signals that it waits for. No child outlives wbdev. */
#ifndef WB_TOOLS_WBDEV_CHILD_H
#define WB_TOOLS_WBDEV_CHILD_H

#include <pwd.h>
#include <signal.h>
#include <stdbool.h>

/* The descriptor at which a child finds its child.folder. */
#define CHILD_FOLDER "/proc/self/fd/200"

struct child {
    char log[4200];            /* its output is appended here; "": it shares wbdev's terminal and output */
    const char *input;         /* the file for its standard input, if it has a log; NULL: none */
    const char *folder;        /* to open as CHILD_FOLDER; NULL: none */
    const struct passwd *user; /* NULL: wbdev's user */
    int orphan_signal;         /* what the child gets when wbdev dies */
    pid_t pid;                 /* 0: it does not run */
    int exit_code;             /* as a shell reports it */
};

/* Block the signals that child_await_signal takes. Call this first. */
void child_block_signals(void);
/* Wait up to @timeout_ms, or until a child ends. Returns true if SIGINT, SIGTERM or SIGHUP came; *@info then
 * describes the signal. If @info is NULL, the signal stays pending, for a caller further up. */
bool child_await_signal(unsigned timeout_ms, siginfo_t *info);

/* Run @argv, which ends with NULL. If the program cannot be run, the child ends with 127 and a message. */
void child_start(struct child *child, const char *const *argv);
bool child_runs(struct child *child);
/* Send @signal, if the child runs. */
void child_signal(struct child *child, int signal);
/* Wait for the child's end. It is killed after 20 s. */
void child_finish(struct child *child);
/* Complain that the program @name has ended, and show the end of its log. Returns false. */
bool child_report_end(const struct child *child, const char *name);

#endif
