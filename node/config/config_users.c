/* The sections `user NAME { ... }`. No message shows a value: it may be a password in the wrong place. */
#include <stdlib.h>
#include <string.h>

#include "node/access/password.h"
#include "node/config/config_internal.h"
#include "node/config/config_values.h"
#include "proto/base/alloc.h"

static unsigned right_named(const char *name)
{
    for (unsigned right = 1; user_right_name(right) != NULL; right <<= 1) {
        if (strcmp(name, user_right_name(right)) == 0) {
            return right;
        }
    }
    return 0;
}

static int parse_user_option(cfg_t *cfg, cfg_opt_t *opt, const char *text, void *result)
{
    /* libconfuse calls this for each item of a list, so look for a duplicate only at the first item. */
    if (opt->nvalues <= 1 && config_given_twice(cfg, opt)) {
        return -1;
    }
    text = config_resolve_secret(cfg, opt, text);
    if (text == NULL) {
        return -1;
    }
    size_t len = strlen(text);
    if (config_is_option(opt, "password") && (len == 0 || len > USER_PASSWORD_BYTES_MAX)) {
        return config_refuse(cfg, "%s must have 1 to %d bytes", opt->name, USER_PASSWORD_BYTES_MAX);
    }
    if (config_is_option(opt, "password_hash") && !password_is_hash(text)) {
        return config_refuse(cfg, "%s must be all that wbnode --hash-password prints", opt->name);
    }
    if (strcmp(opt->name, "nopass") == 0 && cfg_parse_boolean(text) < 0) {
        return config_refuse(cfg, "nopass must be true or false");
    }
    if (strcmp(opt->name, "rights") == 0 && right_named(text) == 0) {
        return config_refuse(cfg, "rights must be a list of read, write and admin, such as {read, write}");
    }
    if (strcmp(opt->name, "prefixes") == 0 && (len == 0 || len > LIMIT_KEY_BYTES || text[len - 1] == '*' ||
                                                  config_begins_with_typographic_quote(text))) {
        return config_refuse(cfg,
            "a prefix is the first 1 to %d bytes of keys, without a * at its end, as in {\"cart:\"}; for all "
            "keys leave prefixes out",
            LIMIT_KEY_BYTES);
    }
    *(const char **)result = text;
    return 0;
}

size_t config_user_options(cfg_opt_t *opts)
{
    const cfg_opt_t own[] = {
        CFG_STR_CB("password", NULL, CFGF_NONE, parse_user_option),
        CFG_STR_CB("password_hash", NULL, CFGF_NONE, parse_user_option),
        CFG_STR_CB("password_file", NULL, CFGF_NONE, parse_user_option),
        CFG_STR_CB("password_hash_file", NULL, CFGF_NONE, parse_user_option),
        CFG_STR_CB("nopass", NULL, CFGF_NONE, parse_user_option),
        CFG_STR_LIST_CB("rights", NULL, CFGF_NONE, parse_user_option),
        CFG_STR_LIST_CB("prefixes", NULL, CFGF_NONE, parse_user_option),
    };
    memcpy(opts, own, sizeof own);
    return sizeof own / sizeof own[0];
}

static bool is_given(cfg_t *section, const char *name)
{
    return (cfg_getopt(section, name)->flags & CFGF_MODIFIED) != 0;
}

static bool read_user(struct config_reader *reader, cfg_t *section, struct user *out)
{
    struct user user = {.name = section->title, .n_prefixes = cfg_size(section, "prefixes")};
    if (!config_get_secret(reader, section, "password", &user.password) ||
        !config_get_secret(reader, section, "password_hash", &user.password_hash)) {
        return false;
    }
    bool nopass = is_given(section, "nopass") && cfg_parse_boolean(cfg_getstr(section, "nopass")) == 1;
    if (!config_is_cluster_name(user.name)) {
        return config_error(
            reader, section->line, "a user's name must be 1 to 64 letters, digits, '.', '_' or '-'");
    }
    if ((user.password != NULL) + (user.password_hash != NULL) + nopass != 1) {
        return config_error(reader, section->line,
            "user %s needs exactly one of password_file, password_hash, password_hash_file, password and "
            "nopass = true",
            user.name);
    }
    if (!is_given(section, "rights")) {
        return config_error(
            reader, section->line, "user %s needs rights, such as {read, write}, or {} for none", user.name);
    }
    if (user.n_prefixes > USER_PREFIXES_MAX || (user.n_prefixes == 0 && is_given(section, "prefixes"))) {
        return config_error(reader, section->line,
            "user %s must have 1 to %d prefixes; for all keys leave prefixes out", user.name,
            USER_PREFIXES_MAX);
    }
    for (unsigned i = 0; i < cfg_size(section, "rights"); i++) {
        user.rights |= right_named(cfg_getnstr(section, "rights", i));
    }
    for (unsigned i = 0; i < user.n_prefixes; i++) {
        user.prefixes[i] = cfg_getnstr(section, "prefixes", i);
    }
    if ((user.rights & RIGHT_ADMIN) != 0 && user.n_prefixes > 0) {
        return config_error(reader, section->line,
            "user %s cannot have both admin and prefixes, as an admin's commands concern all keys: "
            "make two users",
            user.name);
    }
    user_copy(out, &user);
    return true;
}

bool config_read_users(struct config_reader *reader, cfg_t *cfg, struct config *out)
{
    unsigned n = cfg_size(cfg, "user");
    if (n > USERS_MAX) {
        return config_error(
            reader, cfg_getnsec(cfg, "user", USERS_MAX)->line, "at most %d users are allowed", USERS_MAX);
    }
    const struct config_findings *found = &reader->findings;
    /* With users, text that libconfuse drops is an error: an unset ${NAME} could shorten a password or a
     * prefix. */
    if (n > 0 && found->ignored.line != 0) {
        return config_error(reader, found->ignored.line, "%s", found->ignored.message);
    }
    if (found->plain_password_line != 0) {
        return config_error(reader, found->plain_password_line,
            "a password does not belong in this file: set password_file, or password_hash to what wbnode "
            "--hash-password prints, or password = \"${NAME}\" in double quotes and without a default");
    }
    out->users = xcalloc(n + 1, sizeof *out->users);
    for (; out->n_users < n; out->n_users++) {
        if (!read_user(reader, cfg_getnsec(cfg, "user", out->n_users), &out->users[out->n_users])) {
            return false;
        }
    }
    return true;
}
