/* The messages about a configuration: each names file, line and cause, and none a part of the password. */
#include <stdarg.h>
#include <string.h>
#include <strings.h>

#include "node/config/config_internal.h"
#include "proto/base/alloc.h"

enum { MESSAGE_BYTES = 1024 };

static void set_first_error(struct load *load, int line, const char *format, va_list args)
{
    if (load->failed) {
        return;
    }
    load->failed = true;
    const struct config_findings *found = &load->findings;
    const struct config_finding *cause = found->ignored.line == line ? &found->ignored : NULL;
    if (found->syntax.line != 0 && found->syntax.line <= line) {
        cause = &found->syntax;
    }
    char message[MESSAGE_BYTES];
    vsnprintf(message, sizeof message, format, args);
    snprintf(load->errmsg, load->len, "%s:%d: %s", load->path, cause != NULL ? cause->line : line,
        cause != NULL ? cause->message : message);
}

bool config_error(struct load *load, int line, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    set_first_error(load, line, format, args);
    va_end(args);
    return false;
}

int config_refuse(cfg_t *cfg, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    set_first_error(load_of(cfg), cfg->line, format, args);
    va_end(args);
    return -1;
}

static char *locate_message(const struct load *load, int line, const char *format, va_list args)
{
    char message[MESSAGE_BYTES], located[2 * MESSAGE_BYTES];
    vsnprintf(message, sizeof message, format, args);
    snprintf(located, sizeof located, "%s:%d: %s", load->path, line, message);
    return xstrdup(located);
}

void config_warn(struct load *load, int line, const char *format, ...)
{
    if (load->warning != NULL) {
        return;
    }
    va_list args;
    va_start(args, format);
    load->warning = locate_message(load, line, format, args);
    va_end(args);
}

void config_advise(struct load *load, int line, const char *format, ...)
{
    struct config *config = load->config;
    if (config->n_advice == CONFIG_ADVICE_MAX) {
        return;
    }
    va_list args;
    va_start(args, format);
    config->advice[config->n_advice++] = locate_message(load, line, format, args);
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

/* Anything else in the place of a name may be a secret that was pasted there. */
static bool may_be_option(const char *name)
{
    size_t len = strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_-.");
    return name[len] == '\0' && len < PEER_SECRET_BYTES_MIN;
}

static void explain_unknown_option(cfg_t *cfg, const char *name)
{
    const cfg_opt_t *top = load_of(cfg)->root->opts;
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

/* libconfuse's messages quote the token at which it stopped. */
void config_on_confuse_error(cfg_t *cfg, const char *format, va_list args)
{
    struct load *load = load_of(cfg);
    const char *unknown = strcmp(format, "no such option '%s'") == 0 ? va_arg(args, const char *) : NULL;
    bool secret =
        cfg->line >= load->findings.secret_first_line && cfg->line <= load->findings.secret_last_line;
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
        set_first_error(load, cfg->line, format, args);
    }
}

bool config_is_given(const struct load *load, const cfg_opt_t *opt)
{
    for (unsigned i = 0; i < load->n_given; i++) {
        if (load->given[i] == opt) {
            return true;
        }
    }
    return false;
}

bool config_given_twice(cfg_t *cfg, const cfg_opt_t *opt)
{
    struct load *load = load_of(cfg);
    if (config_is_given(load, opt)) {
        config_refuse(cfg, "%s is given twice", opt->name);
        return true;
    }
    if (load->n_given == sizeof load->given / sizeof load->given[0]) {
        config_refuse(
            cfg, "too many sections: each but node may be given once, and user %d times", USERS_MAX);
        return true;
    }
    load->given[load->n_given++] = opt;
    return false;
}
