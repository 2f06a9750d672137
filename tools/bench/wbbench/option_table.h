/* The option parser of all three benchmarks. A benchmark lists its options as rows; getopt's table and the
 * help are made from the rows. The parser adds wbclient's options for the login and for TLS. These options
 * only set environment variables, which the client library and client_access.h read. */
#ifndef WB_TOOLS_WBBENCH_OPTION_TABLE_H
#define WB_TOOLS_WBBENCH_OPTION_TABLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { EXIT_USAGE = 2, EXIT_FAILED = 4 };

struct option_row {
    const char *name;
    const char *argument; /* as the help shows it. NULL: a flag. In brackets: the argument is optional. */
    const char *help;
    /* Where the argument goes. Exactly one of the next five fields is set. */
    bool *flag;
    const char **text;
    unsigned *number;
    uint64_t *number64;
    bool (*parse)(const char *argument, void *options); /* gets option_table.options; false: invalid */
    uint64_t min, max; /* the range of a number. For a text, a max other than 0 limits its length. */
    const char *wants; /* ends the error "--NAME wants ..."; NULL: "a number from MIN to MAX" */
};

struct option_table {
    const char *command;     /* as it is typed: "wbbench redis" */
    const char *usage;       /* the help before the options */
    const char *explanation; /* the help after the options */
    const struct option_row *rows;
    size_t n_rows;
    void *options;
};

/* Returns -1 if the benchmark should run. Any other result is the exit code: the help, the version or an
 * error has been printed. */
int option_table_parse(const struct option_table *table, int argc, char **argv);

#endif
