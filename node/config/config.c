/* Reads the configuration with libconfuse. Each option is a row of a table: its type, default and range. A
 * single value is checked in the callback that parses it, because libconfuse knows the line number only
 * there; rules between options are checked at the end (config_nodes.c, config_rules.c). */
#include "node/config/config.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "flush/pg/pg_dsn.h"
#include "node/config/config_internal.h"
#include "node/config/config_values.h"
#include "proto/base/alloc.h"
#include "proto/base/buf.h"
#include "proto/base/check.h"

/* ---- The options ---- */

enum number_kind {
    NUMBER_COUNT, /* digits */
    NUMBER_MS,    /* digits */
    NUMBER_SIZE,  /* digits, optionally with KiB, MiB, GiB or TiB */
};

struct number_option {
    const char *section; /* "root" for the top level of the file, as libconfuse calls it */
    const char *name;
    size_t at;   /* in struct config */
    size_t size; /* of the member: unsigned or uint64_t */
    enum number_kind kind;
    uint64_t standard; /* the default */
    uint64_t min;
    uint64_t max;
};

#define MEMBER(member)    offsetof(struct config, member), sizeof(((struct config *)0)->member)
#define TOP(name)         "root", #name, MEMBER(name)
#define IN(section, name) #section, #name, MEMBER(section.name)

enum { MINUTE_MS = 60 * 1000, DAY_MS = 24 * 60 * MINUTE_MS };

static const struct number_option numbers[] = {
    {TOP(node_id), NUMBER_COUNT, 0, 1, UINT32_MAX}, /* 0: not given */
    {TOP(groups), NUMBER_COUNT, 3, 1, LIMIT_GROUPS},
    {TOP(slow_request_ms), NUMBER_MS, 1000, 0, DAY_MS},
    {TOP(name_wait_ms), NUMBER_MS, MINUTE_MS, 0, DAY_MS},
    {IN(raft, election_timeout_ms), NUMBER_MS, 300, 50, MINUTE_MS},
    {IN(raft, heartbeat_ms), NUMBER_MS, 50, 5, MINUTE_MS},
    {IN(raft, snapshot_log_bytes), NUMBER_SIZE, DERIVED, 4 * KIB, TIB},
    /* The minimum must exceed the 32 entries that libraft sends to a follower at a time. With less, a leader
     * that missed the follower's answers and then takes a snapshot crashes, or never brings that follower up
     * to date. */
    {IN(raft, snapshot_trailing), NUMBER_COUNT, 8192, 64, 10 * 1000 * 1000},
    {IN(raft, spread_stable_ms), NUMBER_MS, 3000, 0, DAY_MS},
    {IN(raft, upgrade_wait_ms), NUMBER_MS, MINUTE_MS, 0, DAY_MS},
    {IN(raft, gather_ms), NUMBER_MS, 2, 0, 100},
    {IN(raft, state_check_ms), NUMBER_MS, 30000, 0, DAY_MS},
    {IN(flush, age_ms), NUMBER_MS, 500, 0, DAY_MS},
    {IN(flush, age_max_ms), NUMBER_MS, 0, 0, DAY_MS},
    {IN(flush, batch_rows), NUMBER_COUNT, 5000, 1, 100 * 1000},
    {IN(flush, table_batch_rows), NUMBER_COUNT, DERIVED, 1, 100 * 1000},
    {IN(flush, batch_bytes), NUMBER_SIZE, DERIVED, 4 * KIB, 128 * MIB},
    {IN(flush, in_flight), NUMBER_COUNT, 2, 1, 16},
    {IN(flush, retry_min_ms), NUMBER_MS, 50, 1, DAY_MS},
    {IN(flush, retry_max_ms), NUMBER_MS, 3000, 1, DAY_MS},
    {IN(flush, connect_timeout_ms), NUMBER_MS, 3000, 1, DAY_MS},
    {IN(flush, lock_timeout_ms), NUMBER_MS, 5000, 0, DAY_MS},
    {IN(flush, statement_timeout_ms), NUMBER_MS, 60000, 0, DAY_MS},
    {IN(flush, expiry_sweep_ms), NUMBER_MS, 5000, 0, DAY_MS},
    {IN(flush, note_ms), NUMBER_MS, 1000, 10, MINUTE_MS},
    {IN(flush, retention_s), NUMBER_COUNT, 120, 0, DAY_MS / 1000},
    {IN(flush, retention_bytes), NUMBER_SIZE, DERIVED, 4 * KIB, TIB},
    {IN(flush, connections), NUMBER_COUNT, 4, 1, 256},
    {IN(flush, quarantine_retry_min_ms), NUMBER_MS, 1000, 1, DAY_MS},
    {IN(flush, quarantine_retry_max_ms), NUMBER_MS, 5 * MINUTE_MS, 1, DAY_MS},
    {IN(redis, request_timeout_ms), NUMBER_MS, 5000, 10, DAY_MS},
    {IN(redis, leader_wait_ms), NUMBER_MS, 1500, 0, DAY_MS},
    {IN(redis, slowlog_ms), NUMBER_MS, 10, 1, DAY_MS},
    {IN(redis, script_ms), NUMBER_MS, 100, 10, MINUTE_MS},
    {IN(limits, memory_max), NUMBER_SIZE, DERIVED, MEMORY_MAX_LEAST, TIB},
    {IN(limits, nodes_in_cgroup), NUMBER_COUNT, 1, 1, 1000},
    {IN(limits, dirty_bytes), NUMBER_SIZE, DERIVED, 64 * KIB, TIB},
    {IN(limits, dirty_entries), NUMBER_COUNT, DERIVED, 1, UINT64_C(1000) * 1000 * 1000},
    {IN(limits, sessions), NUMBER_COUNT, 10000, 1, 1000 * 1000},
    {IN(limits, session_bytes), NUMBER_SIZE, DERIVED, 4 * KIB, TIB},
    {IN(limits, write_id_s), NUMBER_COUNT, 60, 1, DAY_MS / 1000},
    {IN(limits, write_id_bytes), NUMBER_SIZE, DERIVED, 256 * KIB, 1024 * MIB},
    {IN(limits, connections), NUMBER_COUNT, 10000, 1, 1000 * 1000},
    {IN(limits, requests_per_connection), NUMBER_COUNT, 4096, 1, 1000 * 1000},
    {IN(limits, output_bytes), NUMBER_SIZE, DERIVED, 4 * KIB, TIB},
    {IN(limits, client_bytes), NUMBER_SIZE, DERIVED, MIB, TIB},
    {IN(limits, idle_timeout_ms), NUMBER_MS, 0, 0, DAY_MS},
    {IN(limits, frame_timeout_ms), NUMBER_MS, 10000, 0, DAY_MS},
    {IN(limits, disk_free_min_bytes), NUMBER_SIZE, 256 * MIB, 0, TIB},
};
enum { NUMBERS = sizeof numbers / sizeof numbers[0] };

struct text_option {
    const char *name;     /* all are at the top level */
    const char *standard; /* the default; NULL: it must be given */
    bool (*good)(const char *text);
    const char *must_be;
};
static bool is_reachable_or_empty(const char *text)
{
    return config_is_address_or_empty(text) && config_host_kind(text) != HOST_ANY;
}

static const struct text_option texts[] = {
    {"cluster", "wbcache", config_is_cluster_name, "1 to 64 letters, digits, '.', '_' or '-'"},
    {"data_dir", NULL, config_is_not_empty, "the path of a folder"},
    {"database", NULL, config_is_not_empty,
        "a connection string, such as \"host=db1 dbname=shop user=wbcache\""},
    {"schema", "wb", config_is_identifier,
        "1 to 63 lower case letters, digits or '_', and not begin with a digit"},
    {"log_level", "info", config_is_log_level, "error, warn, info or debug"},
    {"join", "", config_is_address_or_empty, CONFIG_ADDRESS_FORM},
    {"peer_listen", "", config_is_address_or_empty, CONFIG_ADDRESS_FORM},
    {"client_listen", "", config_is_address_or_empty, CONFIG_ADDRESS_FORM},
    {"redis_listen", "", config_is_address_or_empty, CONFIG_ADDRESS_FORM},
    {"redis_plain_listen", "", config_is_port_or_address_or_empty,
        "a port on 127.0.0.1, or " CONFIG_ADDRESS_FORM},
    {"redis_plain_announce", "", is_reachable_or_empty, CONFIG_ADDRESS_FORM ", and not 0.0.0.0"},
    {"http_listen", "", config_is_port_or_address_or_empty, "a port on 127.0.0.1, or " CONFIG_ADDRESS_FORM},
};
enum { TEXTS = sizeof texts / sizeof texts[0] };

/* The sections that hold only numbers. The sections node, user, peers and tls have their own config_*.c. */
static const char *const sections[] = {"raft", "flush", "redis", "limits"};
enum { SECTIONS = sizeof sections / sizeof sections[0] };

/* libconfuse accepts the end of the file as the end of an open section. To find a missing }, this option is
 * appended to the text: every section knows the option, but only the top level accepts it. */
#define END "end-of-file"
enum { FILE_BYTES_MAX = 1024 * 1024, READ_BYTES = 16 * 1024 };
_Static_assert(NUMBERS + TEXTS + ADDRESSES_MAX + 16 <= GIVEN_MAX, "room for every option");

/* ---- Callbacks that parse values ---- */

/* node_id = ordinal: the id follows from the host name. */
static int parse_ordinal(cfg_t *cfg, long *id)
{
    char host[HOST_NAME_MAX + 1] = "";
    uint64_t ordinal;
    if (gethostname(host, sizeof host) != 0 || !config_parse_ordinal(host, UINT32_MAX - 1, &ordinal)) {
        return config_refuse(cfg,
            "node_id is ordinal, but the host name \"%s\" does not end with - and a number, as wbcache-0 "
            "does for node 1: change the host name, or set node_id to a number",
            host);
    }
    *id = (long)ordinal + 1;
    return 0;
}

static int parse_number_option(cfg_t *cfg, cfg_opt_t *opt, const char *text, void *result)
{
    const struct number_option *row = NULL;
    for (size_t i = 0; i < NUMBERS; i++) {
        if (strcmp(numbers[i].section, cfg->name) == 0 && strcmp(numbers[i].name, opt->name) == 0) {
            row = &numbers[i];
        }
    }
    CHECK(row != NULL);
    if (config_given_twice(cfg, opt)) {
        return -1;
    }
    if (strcmp(opt->name, "node_id") == 0) {
        reader_of(cfg)->node_id_line = cfg->line;
        if (strcmp(text, "ordinal") == 0) {
            reader_of(cfg)->ordinal = true;
            return parse_ordinal(cfg, result);
        }
    }
    bool size = row->kind == NUMBER_SIZE;
    uint64_t n;
    bool parsed;
    if (size) {
        parsed = config_parse_size(text, &n);
    } else {
        parsed = config_parse_digits(text, strlen(text), UINT64_MAX, &n);
    }
    if (!parsed || n < row->min || n > row->max) {
        static const char *const units[] = {[NUMBER_COUNT] = "",
            [NUMBER_MS] = " in milliseconds",
            [NUMBER_SIZE] = " in bytes (or with KiB, MiB, GiB)"};
        return config_refuse(cfg, "%s must be a %s from %" PRIu64 " to %" PRIu64 "%s, not \"%s\"", opt->name,
            size ? "size" : "whole number", row->min, row->max, units[row->kind], config_shown(text));
    }
    *(long *)result = (long)n;
    return 0;
}

/* Refuse a data_dir such as "~/data", because nothing expands the ~. But accept it if a folder of that
 * literal name exists: a node may already have its data there. */
static bool check_folder_name(cfg_t *cfg, const char *path)
{
    if ((path[0] != '~' && path[0] != '$' && !config_begins_with_typographic_quote(path)) ||
        access(path, F_OK) == 0) {
        return true;
    }
    return config_error(reader_of(cfg), cfg->line,
        "data_dir begins with ~, $ or a typographic quote, which would be part of the folder's name: write "
        "the whole path, or \"${HOME}/...\" in double quotes");
}

static int parse_text_option(cfg_t *cfg, cfg_opt_t *opt, const char *text, void *result)
{
    const struct text_option *row = NULL;
    for (size_t i = 0; i < TEXTS; i++) {
        if (config_is_option(opt, texts[i].name)) {
            row = &texts[i];
        }
    }
    CHECK(row != NULL);
    if (config_given_twice(cfg, opt)) {
        return -1;
    }
    text = config_resolve_secret(cfg, opt, text);
    if (text == NULL) {
        return -1;
    }
    if (!row->good(text)) {
        return config_refuse(cfg, "%s must be %s, not \"%s\"", opt->name, row->must_be, config_shown(text));
    }
    char why[256];
    if (config_is_option(opt, "database") && !pg_dsn_check(text, why, sizeof why)) {
        return config_refuse(cfg, "database: %s%s", why,
            strstr(text, "\xc2\xa0") != NULL ? " (it has a no-break space: type its blanks again)" : "");
    }
    if (config_is_option(opt, "database")) {
        config_check_passfile(reader_of(cfg), cfg->line, text);
    }
    if (strcmp(opt->name, "data_dir") == 0 && !check_folder_name(cfg, text)) {
        return -1;
    }
    *(const char **)result = text; /* libconfuse copies it */
    return 0;
}

static int parse_bool_option(cfg_t *cfg, cfg_opt_t *opt, const char *text, void *result)
{
    if (config_given_twice(cfg, opt)) {
        return -1;
    }
    int yes = cfg_parse_boolean(text);
    if (yes < 0) {
        return config_refuse(cfg, "%s must be true or false, not \"%s\"", opt->name, config_shown(text));
    }
    *(cfg_bool_t *)result = yes ? cfg_true : cfg_false;
    return 0;
}

static int parse_end_marker(cfg_t *cfg, cfg_opt_t *opt, const char *text, void *result)
{
    if (strcmp(cfg->name, "root") != 0) {
        return config_refuse(cfg, "section %s is not closed", cfg->name);
    }
    *(long *)result = 0;
    return config_given_twice(cfg, opt) ? -1 : 0;
}

/* ---- The keys that the file sets. A reload compares their hashes to find what has changed. ---- */

static uint64_t hash_values(cfg_opt_t *opt)
{
    uint64_t hash = 0;
    for (unsigned i = 0; i < cfg_opt_size(opt); i++) {
        if (opt->type == CFGT_STR) {
            hash = bytes_hash(bytes_from_text(cfg_opt_getnstr(opt, i)), hash);
        } else {
            long n = opt->type == CFGT_BOOL ? (long)cfg_opt_getnbool(opt, i) : cfg_opt_getnint(opt, i);
            hash = bytes_hash(bytes_of(&n, sizeof n), hash);
        }
    }
    return hash;
}

static void add_keys(const struct config_reader *reader, cfg_t *section, struct config *out)
{
    for (cfg_opt_t *opt = section->opts; opt->name != NULL; opt++) {
        if (!config_is_given(reader, opt)) {
            continue;
        }
        struct config_key *key = &out->keys[out->n_keys++];
        key->hash = hash_values(opt);
        if (section == reader->root) {
            snprintf(key->name, sizeof key->name, "%s", opt->name);
        } else if (section->title == NULL) {
            snprintf(key->name, sizeof key->name, "%s.%s", section->name, opt->name);
        } else {
            snprintf(key->name, sizeof key->name, "%s.%s.%s", section->name, section->title, opt->name);
        }
    }
}

static void read_given_keys(const struct config_reader *reader, struct config *out)
{
    out->keys = xcalloc(reader->n_given, sizeof *out->keys);
    add_keys(reader, reader->root, out);
    for (cfg_opt_t *opt = reader->root->opts; opt->name != NULL; opt++) {
        for (unsigned i = 0; opt->type == CFGT_SEC && i < cfg_opt_size(opt); i++) {
            add_keys(reader, cfg_opt_getnsec(opt, i), out);
        }
    }
}

const struct config_key *config_find_key(const struct config *config, const char *name)
{
    for (unsigned i = 0; i < config->n_keys; i++) {
        if (strcmp(config->keys[i].name, name) == 0) {
            return &config->keys[i];
        }
    }
    return NULL;
}

/* ---- Reading the file ---- */

enum { OPTIONS_MAX = NUMBERS + TEXTS + 16 };

static cfg_opt_t context_option(struct config_reader *reader)
{
    cfg_opt_t opt = CFG_PTR_CB(CONTEXT, NULL, CFGF_NONE, NULL, NULL);
    opt.simple_value.ptr = (void *)reader;
    return opt;
}

/* Append the numeric options of @section to the @n options in @opts, and then the hidden options that every
 * section has. */
static void add_numbers(cfg_opt_t *opts, size_t n, const char *section, struct config_reader *reader)
{
    for (size_t i = 0; i < NUMBERS; i++) {
        if (strcmp(numbers[i].section, section) == 0) {
            opts[n++] = (cfg_opt_t)CFG_INT_CB(
                numbers[i].name, (long)numbers[i].standard, CFGF_NONE, parse_number_option);
        }
    }
    opts[n++] = (cfg_opt_t)CFG_INT_CB(END, 0, CFGF_NONE, parse_end_marker);
    opts[n++] = context_option(reader);
    opts[n++] = (cfg_opt_t)CFG_END();
    CHECK(n <= OPTIONS_MAX);
}

/* Describe the file to libconfuse, which copies the descriptions. */
static cfg_t *create_config_parser(struct config_reader *reader)
{
    cfg_opt_t sub[SECTIONS][OPTIONS_MAX];
    cfg_opt_t top[OPTIONS_MAX];
    cfg_opt_t node[] = {CFG_STR_CB("peer", NULL, CFGF_NONE, config_parse_address),
        CFG_STR_CB("client", NULL, CFGF_NONE, config_parse_address),
        CFG_STR_CB("redis", NULL, CFGF_NONE, config_parse_address),
        CFG_INT_CB(END, 0, CFGF_NONE, parse_end_marker), context_option(reader), CFG_END()};
    size_t n = 0;
    for (size_t i = 0; i < TEXTS; i++) {
        top[n++] = (cfg_opt_t)CFG_STR_CB(texts[i].name, texts[i].standard, CFGF_NONE, parse_text_option);
    }
    top[n++] = (cfg_opt_t)CFG_STR_CB("database_file", NULL, CFGF_NONE, parse_text_option);
    top[n++] = (cfg_opt_t)CFG_BOOL_CB("allow_few_nodes", cfg_false, CFGF_NONE, parse_bool_option);
    top[n++] = (cfg_opt_t)CFG_BOOL_CB("allow_flushdb", cfg_false, CFGF_NONE, parse_bool_option);
    top[n++] = (cfg_opt_t)CFG_BOOL_CB("delete_on_refused_set", cfg_false, CFGF_NONE, parse_bool_option);
    top[n++] = (cfg_opt_t)CFG_BOOL_CB("watch", cfg_false, CFGF_NONE, parse_bool_option);
    top[n++] = (cfg_opt_t)CFG_BOOL_CB("sole_writer", cfg_false, CFGF_NONE, parse_bool_option);
    top[n++] = (cfg_opt_t)CFG_BOOL_CB("quorum_reads", cfg_false, CFGF_NONE, parse_bool_option);
    top[n++] = (cfg_opt_t)CFG_SEC("node", node, CFGF_MULTI | CFGF_TITLE | CFGF_NO_TITLE_DUPES);
    cfg_opt_t user[OPTIONS_MAX];
    add_numbers(user, config_user_options(user), "user", reader);
    top[n++] = (cfg_opt_t)CFG_SEC("user", user, CFGF_MULTI | CFGF_TITLE | CFGF_NO_TITLE_DUPES);
    for (size_t i = 0; i < SECTIONS; i++) {
        add_numbers(sub[i], 0, sections[i], reader);
        /* MULTI, so that a second section is reported instead of replacing the first. */
        top[n++] = (cfg_opt_t)CFG_SEC(sections[i], sub[i], CFGF_MULTI);
    }
    cfg_opt_t peers[OPTIONS_MAX];
    add_numbers(peers, config_peers_options(peers), "peers", reader);
    top[n++] = (cfg_opt_t)CFG_SEC("peers", peers, CFGF_MULTI);
    cfg_opt_t tls[OPTIONS_MAX];
    add_numbers(tls, config_tls_options(tls), "tls", reader);
    top[n++] = (cfg_opt_t)CFG_SEC("tls", tls, CFGF_MULTI);
    add_numbers(top, n, "root", reader);
    cfg_t *cfg = cfg_init(top, CFGF_NONE);
    CHECK(cfg != NULL);
    reader->root = cfg;
    cfg_set_error_function(cfg, config_on_confuse_error);
    return cfg;
}

static void read_number_options(cfg_t *cfg, struct config *out)
{
    for (size_t i = 0; i < NUMBERS; i++) {
        const struct number_option *row = &numbers[i];
        cfg_t *section = NULL;
        if (strcmp(row->section, "root") == 0) {
            section = cfg;
        } else if (cfg_size(cfg, row->section) > 0) {
            section = cfg_getnsec(cfg, row->section, 0);
        }
        uint64_t n = section != NULL ? (uint64_t)cfg_getint(section, row->name) : row->standard;
        char *at = (char *)out + row->at;
        if (row->size == sizeof(uint64_t)) {
            memcpy(at, &n, sizeof n);
        } else {
            CHECK(row->size == sizeof(unsigned) && n <= UINT32_MAX);
            unsigned small = (unsigned)n;
            memcpy(at, &small, sizeof small);
        }
    }
}

static bool check_single_sections(struct config_reader *reader, cfg_t *cfg)
{
    for (size_t i = 0; i < SECTIONS; i++) {
        if (cfg_size(cfg, sections[i]) > 1) {
            return config_error(
                reader, cfg_getnsec(cfg, sections[i], 1)->line, "section %s is given twice", sections[i]);
        }
    }
    return true;
}

static bool check_required_options(struct config_reader *reader, cfg_t *cfg, const struct config *c)
{
    if (c->node_id == 0 && cfg_size(cfg, "node") > 0) {
        return config_error(
            reader, config_line_of(reader, "node_id"), "node_id is missing: which of the nodes is this one?");
    }
    char *database;
    if (!config_get_secret(reader, cfg, "database", &database)) {
        return false;
    }
    for (size_t i = 0; i < TEXTS; i++) {
        bool is_database = strcmp(texts[i].name, "database") == 0;
        if ((is_database ? database : cfg_getstr(cfg, texts[i].name)) == NULL) {
            return config_error(reader, config_line_of(reader, texts[i].name), "%s is missing: it must be %s",
                texts[i].name, texts[i].must_be);
        }
    }
    return true;
}

static void read_text_options(cfg_t *cfg, struct config *out)
{
    out->cluster = xstrdup(cfg_getstr(cfg, "cluster"));
    out->join = cfg_getstr(cfg, "join")[0] != '\0' ? xstrdup(cfg_getstr(cfg, "join")) : NULL;
    out->redis_plain_announce = xstrdup(cfg_getstr(cfg, "redis_plain_announce"));
    out->data_dir = xstrdup(cfg_getstr(cfg, "data_dir"));
    const char *from_file = cfg_getstr(cfg, "database_file");
    out->database = xstrdup(from_file != NULL ? from_file : cfg_getstr(cfg, "database"));
    out->schema = xstrdup(cfg_getstr(cfg, "schema"));
    out->log_level = (enum log_level)log_level_parse(cfg_getstr(cfg, "log_level"));
}

/* Append the content of the file to @out. (When libconfuse reads a file itself, a read error ends the
 * process.) */
static enum status read_config_file(struct config_reader *reader, struct buf *out)
{
    FILE *file = fopen(reader->path, "re");
    size_t n = 1;
    while (file != NULL && n > 0 && out->len <= FILE_BYTES_MAX) {
        uint8_t *room = buf_reserve(out, READ_BYTES);
        CHECK(room != NULL);
        n = fread(room, 1, READ_BYTES, file);
        out->len += n;
    }
    enum status status = STATUS_OK;
    if (file == NULL || ferror(file)) {
        snprintf(reader->errmsg, reader->len, "%s: cannot be read: %s", reader->path, strerror(errno));
        status = STATUS_IO;
    }
    if (file != NULL) {
        fclose(file);
    }
    return status;
}

static bool parse_config_text(struct config_reader *reader, cfg_t *cfg, struct buf *text)
{
    if (text->len > FILE_BYTES_MAX) {
        return config_error(reader, 1, "this is no configuration file: it is longer than 1 MiB");
    }
    if (!config_text_decode(text)) {
        return config_error(reader, 1, "this is no text in UTF-8 or UTF-16: save the file as UTF-8");
    }
    config_text_scan((char *)text->data, getenv, &reader->findings);
    if (reader->findings.lost_protection_line != 0) {
        return config_error(reader, reader->findings.lost_protection_line,
            "this comment is not closed, and hides a section user, tls or peers: */ is missing");
    }
    if (reader->findings.ignored.line != 0) {
        config_warn(reader, reader->findings.ignored.line, "%s", reader->findings.ignored.message);
    }
    if (text->len > 0 && text->data[text->len - 1] != '\n') {
        buf_append_u8(text, '\n');
    }
    buf_append(text, END " = 0", sizeof END " = 0"); /* with its terminator */
    CHECK(!text->failed);
    if (cfg_parse_buf(cfg, (const char *)text->data) != CFG_SUCCESS) {
        return config_error(reader, cfg->line, "this is not understood");
    }
    return !reader->failed;
}

static bool read_config(struct config_reader *reader, cfg_t *cfg, struct config *out)
{
    read_number_options(cfg, out);
    if (reader->memory.is_limited) {
        reader->memory.bytes /= out->limits.nodes_in_cgroup;
    }
    config_derive_limits(out, reader->memory);
    out->variable_line = reader->findings.variable_line;
    out->ordinal = reader->ordinal;
    out->allow_few_nodes = cfg_getbool(cfg, "allow_few_nodes") == cfg_true;
    out->allow_flushdb = cfg_getbool(cfg, "allow_flushdb") == cfg_true;
    out->delete_on_refused_set = cfg_getbool(cfg, "delete_on_refused_set") == cfg_true;
    out->watch = cfg_getbool(cfg, "watch") == cfg_true;
    out->sole_writer = cfg_getbool(cfg, "sole_writer") == cfg_true;
    out->quorum_reads = cfg_getbool(cfg, "quorum_reads") == cfg_true;
    if (!check_single_sections(reader, cfg) || !check_required_options(reader, cfg, out) ||
        !config_read_nodes(reader, cfg, out) || !config_check_numbers(reader, cfg, out) ||
        !config_read_tls(reader, cfg, &out->tls) || !config_read_peers(reader, cfg, out)) {
        return false;
    }
    if (!config_read_users(reader, cfg, out)) {
        return false;
    }
    read_text_options(cfg, out);
    read_given_keys(reader, out);
    return true;
}

/* Load the file @path; or, if @environment is not NULL, its variables, which messages then call @path. */
static enum status load_from_source(const char *path, char *const *environment, struct config_memory memory,
    struct config *out, char *errmsg, size_t len)
{
    struct config config = {.from_environment = environment != NULL};
    struct config_reader reader = {
        .path = path, .errmsg = errmsg, .len = len, .config = &config, .memory = memory};
    struct buf text;
    buf_init(&text);
    enum status status = environment != NULL ? STATUS_OK : read_config_file(&reader, &text);
    if (status == STATUS_OK) {
        cfg_t *cfg = create_config_parser(&reader);
        bool parsed = environment != NULL ? config_read_variables(&reader, environment)
                                          : parse_config_text(&reader, cfg, &text);
        if (parsed && read_config(&reader, cfg, &config)) {
            config.path = xstrdup(path);
            config.warning = reader.warning;
            *out = config;
        } else {
            config_deinit(&config);
            free(reader.warning);
            status = STATUS_INVALID;
        }
        cfg_free(cfg);
    }
    for (unsigned i = 0; i < reader.n_addresses; i++) {
        free(reader.addresses[i].text);
    }
    for (unsigned i = 0; i < reader.n_places; i++) {
        free(reader.places[i]);
    }
    free(reader.places);
    buf_deinit(&reader.secret);
    buf_deinit(&text);
    return status;
}

enum status config_load(const char *path, struct config *out, char *errmsg, size_t len)
{
    return config_load_for_memory(path, config_available_memory(""), out, errmsg, len);
}

enum status config_load_for_memory(
    const char *path, struct config_memory memory, struct config *out, char *errmsg, size_t len)
{
    return load_from_source(path, NULL, memory, out, errmsg, len);
}

enum status config_load_environment(char *const *environment, struct config *out, char *errmsg, size_t len)
{
    return load_from_source("environment", environment, config_available_memory(""), out, errmsg, len);
}

enum status config_load_again(const struct config *old, struct config *out, char *errmsg, size_t len)
{
    if (old->from_environment) {
        return config_load_environment(environ, out, errmsg, len);
    }
    return config_load(old->path, out, errmsg, len);
}

void config_deinit(struct config *config)
{
    config_free_nodes(config);
    free(config->join);
    for (unsigned i = 0; i < config->n_founders; i++) {
        free(config->founders[i]);
    }
    for (unsigned i = 0; i < CONFIG_PORTS; i++) {
        free(config->listen[i]);
    }
    for (unsigned i = 0; i < config->n_users; i++) {
        user_deinit(&config->users[i]);
    }
    free(config->users);
    free(config->keys);
    free(config->warning);
    for (unsigned i = 0; i < config->n_advice; i++) {
        free(config->advice[i]);
    }
    free(config->path);
    free(config->cluster);
    free(config->redis_plain_announce);
    free(config->data_dir);
    free(config->database);
    free(config->schema);
    peer_trust_deinit(&config->peers);
    tls_context_unref(config->tls.context);
    *config = (struct config){0};
}

const struct config_node *config_find_node(const struct config *config, uint64_t id)
{
    for (unsigned i = 0; i < config->n_nodes; i++) {
        if (config->nodes[i].id == id) {
            return &config->nodes[i];
        }
    }
    return NULL;
}

const struct config_node *config_self(const struct config *config)
{
    return config_find_node(config, config->node_id);
}
