/* Parses the words of one command, and runs the command.
 *
 * wbclient's own options may follow the command, but a key or a value may look like an option. The rule: if
 * the words are valid arguments as they stand, they are all arguments. Otherwise as few options as necessary
 * are taken out, from the end. So `set k --json` stores the value "--json", and `set k v --json` prints
 * JSON. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/limits.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/output.h"
#include "tools/wbclient/suggest.h"

enum option {
    OPTION_JSON,
    OPTION_FLUSHED,
    OPTION_HELP,
    OPTION_DEADLINE,
    OPTION_CLUSTER,
    OPTION_USER,
    OPTION_PASSWORD_FILE,
    OPTION_TLS,
    OPTIONS = OPTION_TLS + TLS_OPTIONS
};

static const char *const option_names[OPTIONS] = {"--json", "--flushed", "--help", "--deadline", "--cluster",
    "--user", "--password-file", "--tls", "--tls-ca", "--tls-cert", "--tls-key", "--tls-server-name"};

struct command_line {
    const struct command *command;
    struct bytes *args; /* the arguments without wbclient's options; malloc'd */
    size_t n;
    struct bytes options[OPTIONS]; /* each option's value; `data` is NULL if the option is not given */
};

/* If @args begin with one of wbclient's options, store it in @options. Returns the number of words that the
 * option takes up, or 0. */
static size_t option_parse(const struct bytes *args, size_t n, struct bytes *options)
{
    for (size_t i = 0; i < OPTIONS; i++) {
        size_t len = strlen(option_names[i]), words = i >= OPTION_DEADLINE && i != OPTION_TLS ? 2 : 1;
        if (args[0].len < len || memcmp(args[0].data, option_names[i], len) != 0) {
            continue;
        }
        if (args[0].len == len && n >= words) {
            options[i] = args[words - 1];
            return words;
        }
        if (words == 2 && args[0].data[len] == '=') {
            options[i] = bytes_of(args[0].data + len + 1, args[0].len - len - 1);
            return 1;
        }
    }
    return 0;
}

/* The index of the first word that looks like one of wbclient's options, or @n. The word after --prefix is
 * never an option. */
static size_t option_find(const struct bytes *args, size_t n)
{
    struct bytes ignored[OPTIONS];
    for (size_t i = 0; i < n; i += args_is(args[i], "--prefix") ? 2 : 1) {
        if (option_parse(args + i, n - i, ignored) > 0) {
            return i;
        }
    }
    return n;
}

/* Find the first of @args that looks like a mistyped option, and return the option that was probably meant.
 * Returns no bytes if there is none. */
static struct bytes option_meant(const struct command *c, const struct bytes *args, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (args[i].len < 2 || args[i].data[0] != '-') {
            continue;
        }
        struct suggestion meant = {.typed = bytes_of(args[i].data, strcspn((const char *)args[i].data, "="))};
        suggest_options(&meant, c->arguments);
        suggest_options(&meant, c->details);
        for (size_t j = 0; j < OPTIONS; j++) {
            suggest_word(&meant, bytes_from_text(option_names[j]));
        }
        if (meant.edits > 0) {
            return meant.best;
        }
    }
    return bytes_of(NULL, 0);
}

bool command_takes_any(const struct bytes *args, size_t n)
{
    return true;
}

bool command_takes_pairs(const struct bytes *args, size_t n)
{
    return n % 2 == 0;
}

/* Whether @args are valid arguments of @c. If not, p->problem says why. */
static bool command_accepts(const struct command *c, struct plan *p, const struct bytes *args, size_t n)
{
    if (n > c->args_max && c->args_max >= LIMIT_REQUEST_KEYS) {
        return plan_refuse(
            p, "%s takes at most %zu arguments, not %zu: use several commands", c->name, c->args_max, n);
    }
    bool fits = n >= c->args_min && n <= c->args_max;
    if (fits && c->plan != NULL) {
        return c->plan(p, args, n);
    }
    if (fits && (option_find(args, n) == n || (c->takes != NULL && c->takes(args, n)))) {
        return true;
    }
    return plan_refuse(p, "usage: %s %s", c->name, c->arguments);
}

/* Divide @args into the arguments and the options of @line. Words before index @from are always arguments. */
static void command_line_split(struct command_line *line, const struct bytes *args, size_t n, size_t from)
{
    memset(line->options, 0, sizeof line->options);
    line->n = 0;
    for (size_t i = 0; i < n;) {
        size_t taken = i >= from ? option_parse(args + i, n - i, line->options) : 0;
        if (taken == 0) {
            line->args[line->n++] = args[i++];
        }
        i += taken;
    }
}

int command_set_deadline(struct session *s, struct bytes word)
{
    uint64_t ms;
    if (!args_number(word, 86400000, &ms) || ms == 0) {
        return session_usage(s, "--deadline must be a number of milliseconds from 1 to 86400000");
    }
    s->deadline_ms = (unsigned)ms;
    return EXIT_DONE;
}

static int command_line_apply(struct session *s, const struct bytes *options)
{
    if (options[OPTION_JSON].data != NULL) {
        s->json = true;
    }
    if (options[OPTION_FLUSHED].data != NULL) {
        s->flushed = true;
    }
    if (options[OPTION_CLUSTER].data != NULL) {
        if (s->shell) {
            return session_usage(s, "--cluster can be given only when wbclient is started");
        }
        s->cluster = (const char *)options[OPTION_CLUSTER].data;
    }
    const char *user = (const char *)options[OPTION_USER].data;
    const char *password_file = (const char *)options[OPTION_PASSWORD_FILE].data;
    if (s->shell && (user != NULL || password_file != NULL)) {
        return session_usage(s, "--user and --password-file can be given only when wbclient is started");
    }
    if (user != NULL) {
        s->user = user;
    }
    if (password_file != NULL) {
        s->password_file = password_file;
    }
    for (size_t i = 0; i < TLS_OPTIONS; i++) {
        if (options[OPTION_TLS + i].data == NULL) {
            continue;
        }
        if (s->shell) {
            return session_usage(s, "the options for TLS can be given only when wbclient is started");
        }
        s->tls[i] = (const char *)options[OPTION_TLS + i].data;
    }
    if (options[OPTION_DEADLINE].data != NULL) {
        return command_set_deadline(s, options[OPTION_DEADLINE]);
    }
    return EXIT_DONE;
}

/* Split @args into arguments and options. First try all words as arguments; then take out more and more
 * options, from the end, until the remaining words are valid arguments. Then apply the options to @s. Returns
 * an exit code. */
static int command_line_parse(
    struct session *s, struct command_line *line, const struct bytes *args, size_t n)
{
    struct plan p = {0};
    struct bytes ignored[OPTIONS];
    for (size_t from = n + 1; from-- > 0;) {
        bool amid_arguments = from > 0 && from < line->command->args_min;
        if (from < n && (amid_arguments || option_parse(args + from, n - from, ignored) == 0)) {
            continue;
        }
        command_line_split(line, args, n, from);
        p = (struct plan){0};
        if (line->options[OPTION_HELP].data != NULL ||
            command_accepts(line->command, &p, line->args, line->n)) {
            return command_line_apply(s, line->options);
        }
    }
    if (line->options[OPTION_JSON].data != NULL) {
        s->json = true; /* report the error as JSON */
    }
    return session_usage(s, "%s", p.problem);
}

static int command_line_execute(struct session *s, const struct command_line *line)
{
    const struct command *c = line->command;
    if (line->options[OPTION_HELP].data != NULL) {
        struct bytes name = bytes_from_text(c->name);
        return command_help(s, &name, 1);
    }
    size_t doubtful = option_find(line->args, line->n);
    if (doubtful < line->n && s->line == 0 && (doubtful == 0 || doubtful >= c->args_min)) {
        session_say(s, "note: %s is taken as a key or value here; as an option it goes before `%s`",
            (const char *)line->args[doubtful].data, c->name);
    }
    int result = EXIT_DONE;
    if (!c->offline) {
        result = session_connect(s);
    }
    if (result != EXIT_DONE) {
        return result;
    }
    if (c->plan == NULL) {
        return c->run(s, line->args, line->n);
    }
    size_t step = c->each ? 1 : line->n;
    for (size_t i = 0; i < line->n && s->signal == 0; i += step) {
        if (i > 0 && status_cluster_is_away(s)) {
            return output_worse(
                result, session_fail(s, WBCACHE_UNAVAILABLE,
                            "the cluster is away: %zu of the keys were not tried", line->n - i));
        }
        struct plan p = {.flushed = s->flushed};
        (void)c->plan(&p, line->args + i, step); /* command_line_parse has checked the words */
        result = output_worse(result, key_call_run(s, &p.call));
    }
    return result;
}

static int command_line_handle(struct session *s, const struct bytes *words, size_t n, bool execute)
{
    struct command_line line = {.command = command_find(words[0])};
    if (line.command == NULL) {
        return command_report_unknown(s, words[0]);
    }
    const struct session before = *s; /* the options hold for this command only */
    line.args = xcalloc(n, sizeof *line.args);
    s->meant = option_meant(line.command, words + 1, n - 1);
    int result = command_line_parse(s, &line, words + 1, n - 1);
    if (result == EXIT_DONE && execute) {
        result = command_line_execute(s, &line);
    }
    if (s->meant.len > 0 && s->line == 0 && (line.command->plan != NULL || line.command->takes != NULL)) {
        session_say(s, "note: a word like an option was taken as a key or value; did you mean %.*s?",
            (int)s->meant.len, (const char *)s->meant.data);
    }
    free(line.args);
    s->meant = before.meant;
    s->json = before.json;
    s->flushed = before.flushed;
    s->deadline_ms = before.deadline_ms;
    return result;
}

int command_run(struct session *s, const struct bytes *words, size_t n)
{
    return command_line_handle(s, words, n, true);
}

int command_check(struct session *s, const struct bytes *words, size_t n)
{
    return command_line_handle(s, words, n, false);
}

bool command_plan(struct plan *p, const struct bytes *words, size_t n)
{
    const struct command *c = command_find(words[0]);
    return c != NULL && c->plan != NULL && (!c->each || n == 2) && command_accepts(c, p, words + 1, n - 1);
}
