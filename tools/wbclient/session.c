#include "tools/wbclient/session.h"

#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "tools/wbclient/args.h"
#include "tools/wbclient/redis_probe.h"
#include "tools/wbclient/tls.h"
#include "tools/wbclient/words.h"

enum { MESSAGE_BYTES = 8192, PROGRESS_MS = 200, PROBE_AFTER_MS = 250 };

static const char *code_advice(int code)
{
    switch (code) {
    case WBCACHE_UNAVAILABLE:
        return "See `wbclient status`: a majority of the nodes must run, and the addresses must be right.";
    case WBCACHE_UNKNOWN:
        return "Read the key to find out, or repeat the write if doing it twice is harmless.";
    case WBCACHE_TIMEOUT:
        return "Try again, or give more time with --deadline.";
    case WBCACHE_OVERLOADED:
        return "The database is slow or down. See `wbclient lag`, and try again later.";
    case WBCACHE_DATABASE_DOWN:
        return "Only keys in memory can be read until the database is back, or the mapping is repaired.\n"
               "  See `wbclient status`.";
    case WBCACHE_NO_SPACE:
        return "Free space on the disk of the group's leader, which `wbclient status` shows.";
    case WBCACHE_NOT_FLUSHED:
        return "The cluster has it, and writes it as soon as it can. See `wbclient status`.";
    case WBCACHE_QUARANTINED:
        return "The cluster has the write: do not send it again. `wbclient quarantine show KEY` shows why "
               "PostgreSQL refuses it.";
    case WBCACHE_LOST:
        return "Check the row in PostgreSQL, and see `wbclient status`.";
    case WBCACHE_NOT_A_NUMBER:
        return "`wbclient get` or `hget` shows the value; `set` or `hset` replaces it.";
    case WBCACHE_WRONG_TYPE:
        return "`wbclient type KEY` shows the type: `get` reads a string, `hgetall` a hash, "
               "`members` the others.";
    case WBCACHE_WRONG_PASSWORD:
        return "Check user and password. If they are new, see whether each node's log says `reloaded`.";
    case WBCACHE_NO_AUTH:
        return "Give --user and --password-file, or set WBCACHE_USER and WBCACHE_PASSWORD.";
    case WBCACHE_NO_PERMISSION:
        return "Rights and prefixes are in the nodes' configuration: see docs/operate/access.md.";
    case WBCACHE_TLS_REFUSED:
        return "See --tls, --tls-ca, --tls-cert and --tls-server-name in `wbclient --help`,"
               " and docs/operate/tls.md.";
    case WBCACHE_HALTED:
        return "`wbclient status` shows why.";
    case WBCACHE_CLOSED:
    case WBCACHE_IO:
        return "Check the addresses (--cluster or WBCACHE_CLUSTER) and that the nodes run.";
    default:
        return NULL;
    }
}

void session_progress(struct session *s, uint64_t count, const char *what)
{
    if (session_now_ms() - s->progress_ms >= PROGRESS_MS && isatty(STDERR_FILENO)) {
        fprintf(stderr, "\r\033[K%s keys %s", human_count(count).s, what);
        s->progress_ms = session_now_ms();
        s->progress_shown = true;
    }
}

void session_progress_end(struct session *s)
{
    if (s->progress_shown) {
        fputs("\r\033[K", stderr);
        s->progress_shown = false;
    }
}

/* A message can contain bytes from files and nodes. If it is not safe for a terminal or for JSON, replace
 * everything but printable ASCII by '?'. */
static void message_clean(char *text)
{
    if (words_is_utf8(bytes_from_text(text)) && words_harmless(bytes_from_text(text))) {
        return;
    }
    for (; *text != '\0'; text++) {
        if (*text < ' ' || *text > '~') {
            *text = '?';
        }
    }
}

void session_say(struct session *s, const char *format, ...)
{
    char text[MESSAGE_BYTES];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    message_clean(text);
    session_progress_end(s);
    fflush(stdout); /* keep the order when both streams go to one pipe */
    if (s->line != 0) {
        fprintf(stderr, "wbclient: line %llu: %s\n", (unsigned long long)s->line, text);
    } else {
        fprintf(stderr, "wbclient: %s\n", text);
    }
}

void session_report_json(struct session *s, json_t *object)
{
    if (s->line != 0) {
        json_object_set_new(object, "line", json_integer((json_int_t)s->line));
    }
    session_progress_end(s);
    if (s->stdout_taken) {
        (void)json_dumpf(object, stderr, JSON_COMPACT);
        fputc('\n', stderr);
        json_decref(object);
    } else {
        session_print_json(object);
    }
}

static int session_print_error(struct session *s, int code, char *text, const char *hint)
{
    const char *name = wbcache_code_name(code);
    message_clean(text);
    if (s->json) {
        session_report_json(s, json_pack("{s:s, s:s, s:s*}", "error", name, "message", text, "hint", hint));
        return session_exit_code(code);
    }
    session_say(s, "%s: %s", name, text);
    if (hint != NULL && (s->line == 0 || hint != s->last_hint)) {
        fprintf(stderr, "  %s\n", hint);
        s->last_hint = hint;
    }
    return session_exit_code(code);
}

int session_fail(struct session *s, int code, const char *format, ...)
{
    char text[MESSAGE_BYTES];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    return session_print_error(s, code, text, NULL);
}

int session_report(struct session *s, int code, const char *message)
{
    return session_report_with_advice(s, code, message, code_advice(code));
}

int session_report_with_advice(struct session *s, int code, const char *message, const char *advice)
{
    bool unanswered = code == WBCACHE_UNAVAILABLE || code == WBCACHE_NOT_LEADER || code == WBCACHE_TIMEOUT ||
                      code == WBCACHE_UNKNOWN || code == WBCACHE_SHUTTING_DOWN;
    if (unanswered) {
        s->unanswered = true;
    }
    if (s->signal != 0 && unanswered) {
        return session_fail(
            s, code, "interrupted%s", code == WBCACHE_UNKNOWN ? "; the write may or may not happen" : "");
    }
    char text[MESSAGE_BYTES];
    /* Strip a prefix such as "get: TIMEOUT: ", because session_print_error prints the code's name. */
    if (message != NULL && message[0] != '\0') {
        snprintf(text, sizeof text, "%s", words_behind_name(message, wbcache_code_name(code)));
    } else {
        snprintf(text, sizeof text, "%s", wbcache_strerror(code));
    }
    return session_print_error(s, code, text, advice);
}

int session_exit_code(int code)
{
    switch (code) {
    case WBCACHE_OK:
        return EXIT_DONE;
    case WBCACHE_NOT_FOUND:
        return EXIT_NOT_FOUND;
    case WBCACHE_UNKNOWN:
        return EXIT_UNKNOWN;
    case WBCACHE_CONDITION_FAILED:
        return EXIT_CONDITION;
    case WBCACHE_NOT_FLUSHED:
        return EXIT_NOT_FLUSHED;
    case WBCACHE_QUARANTINED:
        return EXIT_QUARANTINED;
    default:
        return EXIT_FAILED;
    }
}

int session_usage(struct session *s, const char *format, ...)
{
    char text[512];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    if (s->meant.len > 0) {
        size_t used = strlen(text);
        snprintf(text + used, sizeof text - used, ". Did you mean %.*s?", (int)s->meant.len,
            (const char *)s->meant.data);
        s->meant.len = 0;
    }
    if (s->json) {
        message_clean(text);
        session_report_json(s, json_pack("{s:s, s:s}", "error", "USAGE", "message", text));
    } else {
        session_say(s, "%s", text);
    }
    return EXIT_USAGE;
}

void session_print_json(json_t *object)
{
    if (object == NULL || json_dumpf(object, stdout, JSON_COMPACT) != 0) {
        fputs("{\"error\":\"INTERNAL\",\"message\":\"the answer cannot be shown as JSON\"}", stdout);
    }
    putchar('\n');
    json_decref(object);
}

uint64_t session_now_ms(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
}

uint64_t session_wall_ms(void)
{
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
}

void session_sleep_ms(unsigned ms)
{
    struct timespec left = {.tv_sec = ms / 1000, .tv_nsec = (long)(ms % 1000) * 1000000};
    while (nanosleep(&left, &left) != 0 && errno == EINTR) {
    }
}

static struct session *catching; /* global, because a signal handler gets no pointer */

static void session_on_signal(int number)
{
    catching->signal = number;
    wbcache_set_interrupted(catching->cache, true);
}

void session_catch(struct session *s, int number)
{
    struct sigaction old, action = {.sa_handler = session_on_signal};
    catching = s;
    /* A signal that is ignored, such as SIGHUP under nohup, stays ignored. */
    if (sigaction(number, NULL, &old) == 0 && old.sa_handler != SIG_IGN) {
        sigaction(number, &action, NULL);
    }
}

void session_catch_endings(struct session *s)
{
    if (!s->shell) {
        session_catch(s, SIGINT);
        session_catch(s, SIGTERM);
        session_catch(s, SIGHUP);
    }
}

/* Connect. A common mistake is to give a node's Redis port, which accepts the connection and stays silent. So
 * try with a short deadline first, then probe for Redis, and only then wait for the rest of the deadline. */
static int session_open(struct session *s, const char *cluster)
{
    uint64_t until_ms = session_now_ms() + s->deadline_ms;
    unsigned first_ms = s->deadline_ms < PROBE_AFTER_MS ? s->deadline_ms : PROBE_AFTER_MS;
    struct wbcache_settings *settings = wbcache_settings_create();
    if (settings == NULL) {
        return session_report(s, WBCACHE_NOMEM, NULL);
    }
    tls_add_settings(s, settings);
    wbcache_settings_set_user(settings, s->user);
    wbcache_settings_set_password_file(settings, s->password_file);
    int code =
        wbcache_open_with(&s->cache, cluster, &(struct wbcache_options){.deadline_ms = first_ms}, settings);
    wbcache_settings_destroy(settings);
    if (code == WBCACHE_UNAVAILABLE && s->signal == 0) {
        if (redis_probe(cluster, first_ms)) {
            return session_fail(s, code,
                "%s speaks the Redis protocol; wbclient needs a node's `client` address, not its `redis` one",
                cluster);
        }
        unsigned groups;
        uint64_t now_ms = session_now_ms();
        wbcache_set_deadline(s->cache, until_ms > now_ms ? (unsigned)(until_ms - now_ms) : 1);
        code = wbcache_group_count(s->cache, &groups);
    }
    if (code == WBCACHE_OK) {
        return EXIT_DONE;
    }
    int result = session_report(s, code, wbcache_errmsg(s->cache));
    return code == WBCACHE_INVALID ? EXIT_USAGE : result; /* INVALID: bad addresses or settings */
}

void session_disconnect(struct session *s)
{
    struct wbcache *cache = s->cache;
    s->cache = NULL; /* before closing, so that the signal handler cannot use a freed handle */
    wbcache_close(cache);
}

const char *session_cluster(const struct session *s)
{
    const char *cluster = s->cluster != NULL ? s->cluster : getenv("WBCACHE_CLUSTER");
    return cluster != NULL && cluster[0] != '\0' ? cluster : NULL;
}

int session_connect(struct session *s)
{
    int result = EXIT_DONE;
    if (s->cache == NULL && session_cluster(s) == NULL) {
        result = session_usage(s, "no cluster is given: use --cluster HOST:PORT,... or set WBCACHE_CLUSTER");
    } else if (s->cache == NULL) {
        char *cluster = args_add_ports(session_cluster(s));
        result = session_open(s, cluster);
        free(cluster);
    }
    if (result == EXIT_DONE) {
        wbcache_set_deadline(s->cache, s->deadline_ms);
    } else {
        s->unanswered = true;
        session_disconnect(s);
    }
    return result;
}
