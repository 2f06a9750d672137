/* Takes the settings from environment variables instead of a file:
 *
 *     WBNODE_KEY    WBNODE_SECTION_KEY    WBNODE_SECTION_TITLE_KEY    WBNODE_NODES
 *
 * The names come from the description of the file, so a new option needs no code here. A value goes straight
 * to the callback of its option, and never through the file's syntax: it cannot set another option.
 *
 * The checks report a line. Here a line is the number of a variable's name in reader.places. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "node/config/config_internal.h"
#include "node/config/config_values.h"
#include "proto/address.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

#define PREFIX          "WBNODE_"
#define NAME_CHARACTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

enum { VARIABLE_NAME_BYTES_MAX = 128, VARIABLES_MAX = 2048 };
enum { NO_VARIABLE_LINE = 1 }; /* for what concerns no single variable */

/* ---- Places ---- */

/* Return a new line that messages show as @name. */
static int add_place(struct config_reader *reader, const char *name)
{
    reader->places = xrealloc(reader->places, (reader->n_places + 1) * sizeof *reader->places);
    reader->places[reader->n_places++] = xstrdup(name);
    return (int)reader->n_places;
}

int config_line_of(struct config_reader *reader, const char *key)
{
    if (reader->places == NULL) {
        return reader->root->line;
    }
    char name[2 * VARIABLE_NAME_BYTES_MAX];
    snprintf(name, sizeof name, PREFIX "%s", key);
    for (char *c = name; *c != '\0'; c++) {
        *c = (char)toupper((unsigned char)*c);
    }
    return add_place(reader, name);
}

/* ---- Setting an option ---- */

/* Return the section of the kind @opt with @title, which is NULL for a kind without titles. The section is
 * created at its first use. */
static cfg_t *open_section(struct config_reader *reader, cfg_opt_t *opt, const char *title)
{
    cfg_t *section = title != NULL ? cfg_opt_gettsec(opt, title) : cfg_opt_getnsec(opt, 0);
    if (section != NULL) {
        return section;
    }
    cfg_value_t *created = cfg_setopt(reader->root, opt, title);
    CHECK(created != NULL);
    char key[VARIABLE_NAME_BYTES_MAX + 8];
    if (title != NULL) {
        snprintf(key, sizeof key, "%s_%s_*", opt->name, title);
    } else {
        snprintf(key, sizeof key, "%s_*", opt->name);
    }
    created->section->line = config_line_of(reader, key);
    return created->section;
}

static char *copy_item(struct bytes item)
{
    char *text = xcalloc(item.len + 1, 1);
    memcpy(text, item.data, item.len);
    return text;
}

static void set_list(struct config_reader *reader, cfg_t *section, cfg_opt_t *opt, const char *value)
{
    opt->flags |= CFGF_MODIFIED; /* an empty list is given, too */
    struct bytes rest = bytes_from_text(value), item;
    while (value[0] != '\0' && !reader->failed && address_list_next(&rest, &item)) {
        char *text = copy_item(item);
        cfg_setopt(section, opt, text);
        free(text);
    }
}

/* Is @value in the file's syntax, which the checks' messages show? A prefix may begin with a hash tag. */
static bool looks_like_list_of_file(const cfg_opt_t *opt, const char *value)
{
    return value[0] == '{' && (value[1] == '"' || strcmp(opt->name, "prefixes") != 0);
}

/* The option's callback checks @value, and reports a mistake in @line. */
static void set_from_variable(
    struct config_reader *reader, int line, cfg_t *section, cfg_opt_t *opt, const char *value)
{
    int section_line = section->line;
    section->line = line;
    if (config_is_given(reader, opt)) {
        config_error(reader, line, "%s is given twice%s", opt->name,
            strcmp(section->name, "node") == 0 ? ": use either " PREFIX "NODES, or " PREFIX
                                                 "NODE_1_PEER and so on"
                                               : "");
    } else if ((opt->flags & CFGF_LIST) != 0 && looks_like_list_of_file(opt, value)) {
        config_error(reader, line, "in a variable, write a list without braces and quotes, as in a,b");
    } else if ((opt->flags & CFGF_LIST) != 0) {
        set_list(reader, section, opt, value);
    } else {
        cfg_setopt(section, opt, value);
    }
    section->line = section_line;
}

/* WBNODE_NODES: the hosts of the nodes 1, 2, 3, ..., which all have the usual ports. */
static void set_nodes_from_hosts(struct config_reader *reader, int line, const char *hosts)
{
    static const struct {
        const char *option;
        int number;
    } ports[] = {{"peer", 7201}, {"client", 7101}, {"redis", 6380}};
    struct bytes rest = bytes_from_text(hosts), host;
    for (unsigned id = 1; !reader->failed && address_list_next(&rest, &host); id++) {
        char title[16];
        snprintf(title, sizeof title, "%u", id);
        cfg_t *section = open_section(reader, cfg_getopt(reader->root, "node"), title);
        for (size_t i = 0; i < sizeof ports / sizeof ports[0] && !reader->failed; i++) {
            struct buf address = {0};
            buf_printf(&address, "%.*s:%d", (int)host.len, (const char *)host.data, ports[i].number);
            CHECK(!address.failed);
            const char *text = (const char *)address.data;
            if (config_is_address(text)) {
                set_from_variable(reader, line, section, cfg_getopt(section, ports[i].option), text);
            } else {
                config_error(reader, line,
                    "item %u is no host: write names or addresses (IPv6 in brackets) with commas between "
                    "them, and without ports. For other ports, set " PREFIX "NODE_1_PEER and so on instead",
                    id);
            }
            buf_deinit(&address);
        }
    }
}

/* ---- From a name to an option ---- */

/* If @key, which is SECTION_KEY or SECTION_TITLE_KEY, names an option of the sections of the kind @kind, set
 * that option and return true. A title may have '_', because no option's name ends with another's. */
static bool set_in_section(
    struct config_reader *reader, int line, cfg_opt_t *kind, const char *key, const char *value)
{
    size_t kind_len = strlen(kind->name);
    if (strncmp(key, kind->name, kind_len) != 0 || key[kind_len] != '_') {
        return false;
    }
    const char *rest = key + kind_len + 1;
    bool titled = (kind->flags & CFGF_TITLE) != 0;
    for (const cfg_opt_t *opt = kind->subopts; opt->name != NULL; opt++) {
        int before = (int)strlen(rest) - (int)strlen(opt->name); /* the length of "TITLE_" */
        bool fits = titled ? before >= 2 && rest[before - 1] == '_' : before == 0;
        if (fits && strcmp(rest + before, opt->name) == 0) {
            char title[VARIABLE_NAME_BYTES_MAX];
            snprintf(title, sizeof title, "%.*s", titled ? before - 1 : 0, rest);
            cfg_t *section = open_section(reader, kind, titled ? title : NULL);
            set_from_variable(reader, line, section, cfg_getopt(section, opt->name), value);
            return true;
        }
    }
    return false;
}

/* @key is a variable's name without the prefix, in lower case. Returns false if there is no such setting. */
static bool set_by_key(struct config_reader *reader, int line, const char *key, const char *value)
{
    if (strcmp(key, "nodes") == 0) {
        set_nodes_from_hosts(reader, line, value);
        return true;
    }
    for (cfg_opt_t *opt = reader->root->opts; opt->name != NULL; opt++) {
        if (opt->type != CFGT_SEC && strcmp(opt->name, key) == 0) {
            set_from_variable(reader, line, reader->root, opt, value);
            return true;
        }
        if (opt->type == CFGT_SEC && set_in_section(reader, line, opt, key, value)) {
            return true;
        }
    }
    return false;
}

/* Does another program set the variable @name? Kubernetes sets these for a service wbnode or wbnode-*:
 * *_SERVICE_HOST, *_SERVICE_PORT*, *_PORT_6379_TCP*, and *_PORT=tcp://... The systemd service has
 * WBNODE_OPTIONS. */
static bool belongs_to_others(const char *name, const char *value)
{
    for (const char *at = strstr(name, "_PORT"); at != NULL; at = strstr(at + 1, "_PORT")) {
        const char *next = at + strlen("_PORT");
        if ((next[0] == '_' && isdigit((unsigned char)next[1])) ||
            (next[0] == '\0' && strstr(value, "://") != NULL)) {
            return true;
        }
    }
    return strstr(name, "_SERVICE_HOST") != NULL || strstr(name, "_SERVICE_PORT") != NULL ||
           strcmp(name, PREFIX "OPTIONS") == 0;
}

/* @entry is NAME=VALUE. No message shows more than the name: the value may be a secret. */
static void read_variable(struct config_reader *reader, const char *entry)
{
    size_t len = strspn(entry, NAME_CHARACTERS);
    char name[VARIABLE_NAME_BYTES_MAX + 1], key[VARIABLE_NAME_BYTES_MAX + 1] = "";
    snprintf(name, sizeof name, "%.*s", (int)len, entry);
    int line = add_place(reader, name);
    if (entry[len] != '=' || len > VARIABLE_NAME_BYTES_MAX) {
        if (!belongs_to_others(name, "")) {
            config_error(reader, line,
                "a variable's name begins like this, but is not made of at most %d capitals, digits and '_'",
                VARIABLE_NAME_BYTES_MAX);
        }
        return;
    }
    for (size_t i = strlen(PREFIX); i < len; i++) {
        key[i - strlen(PREFIX)] = (char)tolower((unsigned char)name[i]);
    }
    const char *value = entry + len + 1;
    if (!set_by_key(reader, line, key, value) && !belongs_to_others(name, value)) {
        config_error(reader, line,
            "no such setting. A name is " PREFIX "KEY, " PREFIX "SECTION_KEY or " PREFIX
            "SECTION_TITLE_KEY, with the keys of wbnode.conf.example (docs/reference/settings.md)");
    }
}

static int compare_entries(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

bool config_read_variables(struct config_reader *reader, char *const *environment)
{
    add_place(reader, reader->path);
    reader->root->line = NO_VARIABLE_LINE;
    const char *entries[VARIABLES_MAX];
    size_t n = 0;
    for (; *environment != NULL; environment++) {
        if (strncmp(*environment, PREFIX, strlen(PREFIX)) != 0) {
            continue;
        }
        if (n == VARIABLES_MAX) {
            return config_error(
                reader, NO_VARIABLE_LINE, "more than %d variables begin with " PREFIX, VARIABLES_MAX);
        }
        entries[n++] = *environment;
    }
    /* Container engines pass variables in any order. All nodes must get the same lists from them. */
    qsort(entries, n, sizeof entries[0], compare_entries);
    for (size_t i = 0; i < n && !reader->failed; i++) {
        read_variable(reader, entries[i]);
    }
    return !reader->failed;
}
