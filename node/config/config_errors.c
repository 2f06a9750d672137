/* Errors, warnings and advice about a configuration. Each message names the file and the line, or the
 * variable, and the cause. No message shows any part of a password or secret. */
#include <stdarg.h>
#include <string.h>
#include <strings.h>

#include "node/config/config_internal.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum { MESSAGE_BYTES = 1024 };

static void write_located(
    const struct config_reader *reader, int line, const char *message, char *out, size_t len)
{
    if (reader->places != NULL) {
        CHECK(line >= 1 && (unsigned)line <= reader->n_places);
        snprintf(out, len, "%s: %s", reader->places[line - 1], message);
    } else {
        snprintf(out, len, "%s:%d: %s", reader->path, line, message);
    }
}

/* If our own scan (config_text.h) found a mistake that explains the error, report that mistake instead. */
static void set_first_error(struct config_reader *reader, int line, const char *format, va_list args)
{
    if (reader->failed) {
        return;
    }
    reader->failed = true;
    const struct config_findings *found = &reader->findings;
    const struct config_finding *cause = found->ignored.line == line ? &found->ignored : NULL;
    if (found->syntax.line != 0 && found->syntax.line <= line) {
        cause = &found->syntax;
    }
    char message[MESSAGE_BYTES];
    vsnprintf(message, sizeof message, format, args);
    write_located(reader, cause != NULL ? cause->line : line, cause != NULL ? cause->message : message,
        reader->errmsg, reader->len);
}

bool config_error(struct config_reader *reader, int line, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    set_first_error(reader, line, format, args);
    va_end(args);
    return false;
}

int config_refuse(cfg_t *cfg, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    set_first_error(reader_of(cfg), cfg->line, format, args);
    va_end(args);
    return -1;
}

static char *locate_message(const struct config_reader *reader, int line, const char *format, va_list args)
{
    char message[MESSAGE_BYTES], located[2 * MESSAGE_BYTES];
    vsnprintf(message, sizeof message, format, args);
    write_located(reader, line, message, located, sizeof located);
    return xstrdup(located);
}

void config_warn(struct config_reader *reader, int line, const char *format, ...)
{
    if (reader->warning != NULL) {
        return;
    }
    va_list args;
    va_start(args, format);
    reader->warning = locate_message(reader, line, format, args);
    va_end(args);
}

void config_advise(struct config_reader *reader, int line, const char *format, ...)
{
    struct config *config = reader->config;
    if (config->n_advice == CONFIG_ADVICE_MAX) {
        return;
    }
    va_list args;
    va_start(args, format);
    config->advice[config->n_advice++] = locate_message(reader, line, format, args);
    va_end(args);
}

void config_log_advice(const struct config *config, const struct logger *logger)
{
    for (unsigned i = 0; i < config->n_advice; i++) {
        log_warn(logger, "config-advice", "detail=\"%s\"", config->advice[i]);
    }
}

const char *config_shown(const char *text)
{
    return strpbrk(text, "=@\n") != NULL || strstr(text, "://") != NULL ? "..." : text;
}

static bool has_option(const cfg_opt_t *opts, const char *name, int (*compare)(const char *, const char *))
{
    for (; opts != NULL && opts->name != NULL; opts++) {
        if (compare(opts->name, name) == 0) {
            return true;
        }
    }
    return false;
}

/* Does @name look like the name of an option? Other text in that place may be a secret that was pasted there,
 * and must not be shown. */
static bool may_be_option(const char *name)
{
    size_t len = strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_-.");
    return name[len] == '\0' && len < PEER_SECRET_BYTES_MIN;
}

static void explain_unknown_option(cfg_t *cfg, const char *name)
{
    const cfg_opt_t *top = reader_of(cfg)->root->opts;
    char sections[128] = "";
    for (const cfg_opt_t *opt = top; opt->name != NULL; opt++) {
        if (has_option(opt->subopts, name, strcmp)) {
            size_t used = strlen(sections);
            snprintf(sections + used, sizeof sections - used, "%s%s", used > 0 ? " or " : "", opt->name);
        }
    }
    if (has_option(cfg->opts, name, strcasecmp)) {
        config_refuse(cfg, "no such option '%s': names are in lower case", name);
    } else if (has_option(top, name, strcmp)) {
        config_refuse(
            cfg, "%s belongs outside of section %s: move it, or close that section with }", name, cfg->name);
    } else if (sections[0] != '\0') {
        config_refuse(cfg, "%s belongs in section %s", name, sections);
    } else {
        config_refuse(cfg, "no such option '%s'", may_be_option(name) ? name : "...");
    }
}

/* libconfuse's own messages quote the token at which it stopped. Replace them where that token could be a
 * secret, or where we can say more. */
void config_on_confuse_error(cfg_t *cfg, const char *format, va_list args)
{
    struct config_reader *reader = reader_of(cfg);
    const char *unknown = NULL; /* the name of an unknown option, if that is the error */
    if (strcmp(format, "no such option '%s'") == 0) {
        unknown = va_arg(args, const char *);
    }
    bool secret =
        cfg->line >= reader->findings.secret_first_line && cfg->line <= reader->findings.secret_last_line;
    if (secret && (unknown == NULL || strcmp(unknown, "database") != 0)) {
        config_refuse(cfg, "the line of database is not understood (and not shown, for its password): the "
                           "value needs quotes, and a \\ before each \" and \\ in it");
    } else if (strcmp(cfg->name, "peers") == 0 &&
               (unknown == NULL || unknown[strspn(unknown, "abcdefghijklmnopqrstuvwxyz_")] != '\0')) {
        config_refuse(cfg, "this line of section peers is not understood (and not shown, for its secret): "
                           "write NAME = \"VALUE\"");
    } else if (strcmp(cfg->name, "user") == 0) {
        config_refuse(cfg, "this is not understood (and not shown, as it may be a password): a user has "
                           "password_file = '...', rights = {...} and prefixes = {...}, and ends with }");
    } else if (unknown != NULL) {
        explain_unknown_option(cfg, unknown);
    } else if (strstr(format, "escape") != NULL || strstr(format, "octal") != NULL) {
        config_refuse(cfg, "a \\ in a text begins an escape sequence: write \\\\ for a plain one");
    } else {
        set_first_error(reader, cfg->line, format, args);
    }
}

bool config_is_given(const struct config_reader *reader, const cfg_opt_t *opt)
{
    for (unsigned i = 0; i < reader->n_given; i++) {
        if (reader->given[i] == opt) {
            return true;
        }
    }
    return false;
}

bool config_given_twice(cfg_t *cfg, const cfg_opt_t *opt)
{
    struct config_reader *reader = reader_of(cfg);
    if (config_is_given(reader, opt)) {
        config_refuse(cfg, "%s is given twice", opt->name);
        return true;
    }
    if (reader->n_given == sizeof reader->given / sizeof reader->given[0]) {
        config_refuse(
            cfg, "too many sections: each but node may be given once, and user %d times", USERS_MAX);
        return true;
    }
    reader->given[reader->n_given++] = opt;
    return false;
}
