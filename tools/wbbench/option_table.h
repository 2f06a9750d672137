/* What the command lines of all benchmarks share: getopt's table and the help are made of rows, and each
 * benchmark has wbclient's options for the login and for TLS. Those only set their environment variable, so
 * that the client library and client_access.h find them there. */
#ifndef WB_TOOLS_WBBENCH_OPTION_TABLE_H
#define WB_TOOLS_WBBENCH_OPTION_TABLE_H

#include <stddef.h>

struct option_row {
    const char *name;
    const char *argument; /* NULL: none; in brackets: may be left out */
    int id;
    const char *help;
};

struct option_table {
    const char *command; /* as it is typed: "wbbench redis" */
    const char *usage;   /* the help before the options */
    const char *explanation;
    const struct option_row *rows;
    size_t n_rows;
    /* NULL when @value is fine, else what is wanted. */
    const char *(*parse_one)(int id, const char *value, void *options);
};

/* -1: go on; otherwise exit with that code, everything was said. */
int option_table_parse(const struct option_table *table, int argc, char **argv, void *options);

#endif
