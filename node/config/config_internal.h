/* What the files config*.c share while a configuration is loaded. */
#ifndef WB_NODE_CONFIG_INTERNAL_H
#define WB_NODE_CONFIG_INTERNAL_H

#include <confuse.h>

#include "node/config/config.h"
#include "node/config/config_text.h"

#define KIB UINT64_C(1024)
#define MIB (1024 * KIB)
#define TIB (1024 * 1024 * MIB)

#define MEMORY_MAX_LEAST (16 * MIB)

/* The default of an option that config_derive_limits() computes. */
enum { DERIVED = 0 };
enum { ADDRESSES_MAX = 3 * LIMIT_REPLICAS, GIVEN_MAX = 256 + 5 * USERS_MAX };

/* An address from a node section, kept to find duplicates. */
struct seen_address {
    char *text; /* owned */
    int line;
};

/* The state while one file, or the environment, is read. */
struct config_reader {
    const char *path;
    cfg_t *root;
    struct config_findings findings;
    char *errmsg;
    size_t len;
    bool failed;
    char *warning; /* owned; see struct config */
    struct config *config;
    struct config_memory memory;
    struct buf secret; /* the content of the secret's file that was read last */
    int node_id_line;
    bool ordinal; /* node_id = ordinal */
    struct seen_address addresses[ADDRESSES_MAX];
    unsigned n_addresses;
    const cfg_opt_t *given[GIVEN_MAX]; /* options that the file has set so far */
    unsigned n_given;
    /* NULL for a file. For the environment: the names of variables, which messages show in place of the
     * lines 1, 2, 3, ... Owned. */
    char **places;
    unsigned n_places;
};

/* A hidden option of every section, through which the callbacks find the struct config_reader. The file
 * cannot set the option, because its name is not a word of libconfuse's syntax. */
#define CONTEXT "(context)"

static inline struct config_reader *reader_of(cfg_t *cfg)
{
    return (void *)cfg_getopt(cfg, CONTEXT)->simple_value.ptr;
}

/* config_instance.c: let the options *_listen of an instance keep their hosts, and take its announced
 * ports. */
void config_follow_announced_ports(struct config *config);

/* ---- config_errors.c: only the first error and the first warning are kept ---- */

/* Report an error in @line. Returns false. */
bool config_error(struct config_reader *reader, int line, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Report an error from a callback of libconfuse, in the line that is being read. Returns -1, as the callback
 * must. */
int config_refuse(cfg_t *cfg, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Set config.warning. */
void config_warn(struct config_reader *reader, int line, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Add to config.advice. */
void config_advise(struct config_reader *reader, int line, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void config_on_confuse_error(cfg_t *cfg, const char *format, va_list args);
/* Return @text for use in a message, or "..." if it looks like a connection string, which may have a
 * password. */
const char *config_shown(const char *text);
bool config_is_given(const struct config_reader *reader, const cfg_opt_t *opt);
/* Record that the file sets @opt. If it has set @opt before, report an error and return true: libconfuse
 * would silently use the last value. */
bool config_given_twice(cfg_t *cfg, const cfg_opt_t *opt);

/* ---- config_environment.c ---- */

/* Set the options of reader.root from the variables WBNODE_* in @environment, in place of parsing a file. */
bool config_read_variables(struct config_reader *reader, char *const *environment);
/* The line for a mistake of the top-level @key that shows only after all options are read: the last line of a
 * file, or one that stands for the key's variable. */
int config_line_of(struct config_reader *reader, const char *key);

/* ---- config_secrets.c ---- */

/* Is @opt the option @name, or NAME_file? */
bool config_is_option(const cfg_opt_t *opt, const char *name);
/* For a callback of libconfuse: return @text, unless @opt is an option NAME_file. Then @text is a path, and
 * the result is the secret in that file, valid until the next call. NULL: an error was reported. */
const char *config_resolve_secret(cfg_t *cfg, const cfg_opt_t *opt, const char *text);
/* Set *@out to the value of @name or NAME_file, or to NULL. Both together are an error. */
bool config_get_secret(struct config_reader *reader, cfg_t *section, const char *name, char **out);
/* Advise if the connection string @dsn names a password file that libpq cannot use. */
void config_check_passfile(struct config_reader *reader, int line, const char *dsn);

/* ---- config_users.c ---- */

/* Put the options of a section `user` into @opts, and return their number. */
size_t config_user_options(cfg_opt_t *opts);
bool config_read_users(struct config_reader *reader, cfg_t *cfg, struct config *out);

/* ---- config_nodes.c ---- */

int config_parse_address(cfg_t *cfg, cfg_opt_t *opt, const char *text, void *result);
/* Read the nodes and the addresses to listen on. node_id and allow_few_nodes must be in @out already. */
bool config_read_nodes(struct config_reader *reader, cfg_t *cfg, struct config *out);
void config_free_nodes(struct config *config);

/* ---- config_tls.c ---- */

/* Put the options of the section `tls` into @opts, and return their number. */
size_t config_tls_options(cfg_opt_t *opts);
bool config_read_tls(struct config_reader *reader, cfg_t *cfg, struct tls_policy *out);
/* Warn if the certificate at @path has expired or is not valid yet. */
void config_check_validity(
    struct config_reader *reader, int line, const char *path, struct tls_validity valid);

/* ---- config_peers.c ---- */

size_t config_peers_options(cfg_opt_t *opts);
/* Read the section `peers`. The nodes and the section `tls` must be in @out already. */
bool config_read_peers(struct config_reader *reader, cfg_t *cfg, struct config *out);

/* ---- config_rules.c ---- */

void config_derive_limits(struct config *c, struct config_memory memory);
bool config_check_numbers(struct config_reader *reader, cfg_t *cfg, const struct config *c);

#endif
