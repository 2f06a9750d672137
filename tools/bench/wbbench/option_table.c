#include "tools/bench/wbbench/option_table.h"

#include <errno.h>
#include <getopt.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/check.h"
#include "wb_version.h"

static const struct {
    const char *name, *argument, *variable, *help;
} access_rows[] = {
    {"user", "NAME", "WBCACHE_USER", "log in as NAME"},
    {"password-file", "FILE", "WBCACHE_PASSWORD_FILE", "with this password instead of $WBCACHE_PASSWORD"},
    {"tls", NULL, "WBCACHE_TLS", "connect with TLS; each of the next four implies it"},
    {"tls-ca", "FILE", "WBCACHE_TLS_CA", "the CAs to trust instead of the system's"},
    {"tls-cert", "FILE", "WBCACHE_TLS_CERT", "this client's certificate"},
    {"tls-key", "FILE", "WBCACHE_TLS_KEY", "its key, unless it is in the certificate's file"},
    {"tls-server-name", "NAME", "WBCACHE_TLS_SERVER_NAME", "expect NAME in certificates, not the host"},
};

enum { ACCESS_ROWS = sizeof access_rows / sizeof *access_rows, OPTIONS_MAX = 40 };
/* What getopt_long returns. For row i of a table, it returns GOT_ACCESS_ROW + i or GOT_ROW + i. */
enum { GOT_HELP = 'h', GOT_PASSWORD = 'P', GOT_VERSION = 'V', GOT_ACCESS_ROW = 256, GOT_ROW = 512 };

static void print_option_name(const char *name, const char *argument)
{
    char left[64];
    snprintf(left, sizeof left, "--%s %s", name, argument != NULL ? argument : "");
    printf("  %-28s ", left);
}

static void option_table_help(const struct option_table *table)
{
    puts(table->usage);
    for (size_t i = 0; i < table->n_rows; i++) {
        print_option_name(table->rows[i].name, table->rows[i].argument);
        puts(table->rows[i].help);
    }
    for (size_t i = 0; i < ACCESS_ROWS; i++) {
        print_option_name(access_rows[i].name, access_rows[i].argument);
        printf("%s ($%s%s)\n", access_rows[i].help, access_rows[i].variable,
            access_rows[i].argument == NULL ? "=1" : "");
    }
    print_option_name("version", NULL);
    puts("print the version and the commit");
    print_option_name("help", NULL);
    puts("this text");
    puts(table->explanation);
}

static struct option getopt_row(const char *name, const char *argument, size_t got)
{
    int has_argument = no_argument;
    if (argument != NULL) {
        has_argument = argument[0] == '[' ? optional_argument : required_argument;
    }
    return (struct option){name, has_argument, NULL, (int)got};
}

static void set_access_variable(const char *variable, const char *value)
{
    CHECK(setenv(variable, value != NULL ? value : "1", 1) == 0);
    if (strcmp(variable, "WBCACHE_PASSWORD_FILE") == 0) {
        unsetenv("WBCACHE_PASSWORD");
    }
}

static bool option_store_number(const struct option_row *row, const char *text)
{
    char *end;
    errno = 0;
    unsigned long long v = strtoull(text, &end, 10);
    if (text[0] < '0' || text[0] > '9' || *end != '\0' || errno != 0 || v < row->min || v > row->max) {
        return false;
    }
    if (row->number != NULL) {
        *row->number = (unsigned)v;
    } else {
        *row->number64 = v;
    }
    return true;
}

/* Returns false if @argument is invalid. */
static bool option_store(const struct option_row *row, const char *argument, void *options)
{
    if (row->flag != NULL) {
        *row->flag = true;
        return true;
    }
    if (row->text != NULL) {
        *row->text = argument;
        return row->max == 0 || strlen(argument) <= row->max;
    }
    if (row->parse != NULL) {
        return row->parse(argument, options);
    }
    return option_store_number(row, argument);
}

static void option_print_invalid(const struct option_row *row)
{
    if (row->wants != NULL) {
        fprintf(stderr, "wbbench: --%s wants %s\n", row->name, row->wants);
    } else {
        fprintf(stderr, "wbbench: --%s wants a number from %" PRIu64 " to %" PRIu64 "\n", row->name, row->min,
            row->max);
    }
}

int option_table_parse(const struct option_table *table, int argc, char **argv)
{
    /* --password exists only to be refused: otherwise getopt would take it as short for --password-file. */
    struct option all[OPTIONS_MAX] = {getopt_row("help", NULL, GOT_HELP),
        getopt_row("password", "[]", GOT_PASSWORD), getopt_row("version", NULL, GOT_VERSION)};
    size_t n = 3;
    CHECK(n + ACCESS_ROWS + table->n_rows < OPTIONS_MAX);
    for (size_t i = 0; i < ACCESS_ROWS; i++) {
        all[n++] = getopt_row(access_rows[i].name, access_rows[i].argument, GOT_ACCESS_ROW + i);
    }
    for (size_t i = 0; i < table->n_rows; i++) {
        all[n++] = getopt_row(table->rows[i].name, table->rows[i].argument, GOT_ROW + i);
    }
    int got;
    while ((got = getopt_long(argc, argv, "h", all, NULL)) >= GOT_ACCESS_ROW) {
        if (got < GOT_ROW) {
            set_access_variable(access_rows[got - GOT_ACCESS_ROW].variable, optarg);
            continue;
        }
        const struct option_row *row = &table->rows[got - GOT_ROW];
        if (!option_store(row, optarg, table->options)) {
            option_print_invalid(row);
            return EXIT_USAGE;
        }
    }
    if (got == GOT_HELP) {
        option_table_help(table);
        return 0;
    }
    if (got == GOT_VERSION) {
        puts("wbbench " WB_VERSION_TEXT);
        return 0;
    }
    if (got == GOT_PASSWORD) {
        fputs("wbbench: ps would show a password here: use --password-file or WBCACHE_PASSWORD\n", stderr);
    } else if (got == -1 && optind < argc) {
        fprintf(stderr, "wbbench: unexpected '%s'; see %s --help\n", argv[optind], table->command);
    } else if (got == -1) {
        return -1;
    }
    return EXIT_USAGE;
}
