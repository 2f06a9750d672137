/* The state of one wbclient process: its options, its connection, and how it reports errors. Unrelated to a
 * client's session in the cluster. */
#ifndef WB_TOOLS_WBCLIENT_SESSION_H
#define WB_TOOLS_WBCLIENT_SESSION_H

#include <signal.h>
#include <stdbool.h>
#include <stdio.h>

#include <jansson.h>

#include "proto/base/bytes.h"
#include "rpc/client/wbcache.h"

enum exit_code {
    EXIT_DONE = 0,
    EXIT_NOT_FOUND = 1, /* a key does not exist */
    EXIT_USAGE = 2,
    EXIT_UNKNOWN = 3, /* a write may or may not have happened */
    EXIT_FAILED = 4,
    EXIT_CONDITION = 5,   /* the condition does not hold; nothing was done */
    EXIT_NOT_FLUSHED = 6, /* done and replicated, but not in the database by the deadline */
    EXIT_QUARANTINED = 7, /* done and replicated, but the database refuses the row */
    EXIT_DIFFERENT = 8,   /* verify: memory and database differ, and were not made equal */
};

/* --tls, --tls-ca, and so on. */
enum tls_option {
    TLS_OPTION_ON,
    TLS_OPTION_CA,
    TLS_OPTION_CERT,
    TLS_OPTION_KEY,
    TLS_OPTION_SERVER_NAME,
    TLS_OPTIONS
};

struct session {
    const char *cluster; /* NULL: the environment variable WBCACHE_CLUSTER */
    unsigned deadline_ms;
    const char *user, *password_file; /* NULL: the library reads the environment */
    const char *tls[TLS_OPTIONS];     /* NULL: not given */
    bool json;
    bool flushed;          /* writes are answered when they are in the database */
    bool terminal;         /* standard output is a terminal */
    bool shell;            /* commands are read from standard input */
    struct wbcache *cache; /* NULL until a command needs it; see session_connect */
    bool no_pipeline;      /* send a line only when the previous line has been answered */
    uint64_t line;         /* the current input line, for messages; 0: none */
    const char *last_hint; /* the advice printed last, so that it is not repeated for each line */
    struct bytes meant;    /* a "did you mean" suggestion for the next session_usage, or empty */
    bool unanswered;       /* a call got no answer; see status_cluster_is_away */
    bool progress_shown;   /* a progress line is on standard error; erase it before printing */
    bool stdout_taken;     /* an export writes to standard output, so JSON reports go to standard error */
    uint64_t progress_ms;  /* when the progress line was last drawn */
    volatile sig_atomic_t signal; /* the signal that has interrupted the command, or 0 */
};

/* From now on, the signal @number sets s->signal and interrupts the library's calls instead of ending the
 * process. */
void session_catch(struct session *s, int number);
/* Call session_catch for SIGINT, SIGTERM and SIGHUP. Does nothing if s->shell is set. */
void session_catch_endings(struct session *s);
/* Print a line on standard error, with the program's name and s->line. */
void session_say(struct session *s, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* If standard error is a terminal, show "@count keys @what" there, until the next message or
 * session_progress_end. */
void session_progress(struct session *s, uint64_t count, const char *what);
void session_progress_end(struct session *s);
/* Print a failure that wbclient itself has detected. Unlike session_report, adds no advice. Returns the exit
 * code. */
int session_fail(struct session *s, int code, const char *format, ...) __attribute__((format(printf, 3, 4)));
/* Like session_print_json, but adds s->line, and prints to standard error if s->stdout_taken. */
void session_report_json(struct session *s, json_t *object);
/* Milliseconds since 1970. */
uint64_t session_wall_ms(void);

/* The addresses from --cluster or WBCACHE_CLUSTER, or NULL. */
const char *session_cluster(const struct session *s);
/* Open s->cache if necessary, and give it the deadline. Returns an exit code; errors have been printed. */
int session_connect(struct session *s);
void session_disconnect(struct session *s);
/* The exit code for the library's result @code. */
int session_exit_code(int code);
/* Print a failed call and what to do about it. @message may be NULL. Returns the exit code. */
int session_report(struct session *s, int code, const char *message);
/* Like session_report, with the constant text @advice instead of the usual advice for @code. */
int session_report_with_advice(struct session *s, int code, const char *message, const char *advice);
/* Print what is wrong with the command line. Returns EXIT_USAGE. */
int session_usage(struct session *s, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Print @object as one line and release it. */
void session_print_json(json_t *object);
/* For commands that poll: a monotonic clock, and a pause. */
uint64_t session_now_ms(void);
void session_sleep_ms(unsigned ms);

#endif
