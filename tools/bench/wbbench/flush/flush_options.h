/* The command line of `wbbench flush`, and its help. */
#ifndef WB_TOOLS_WBBENCH_FLUSH_OPTIONS_H
#define WB_TOOLS_WBBENCH_FLUSH_OPTIONS_H

#include <stdbool.h>

struct flush_options {
    const char *cluster;
    const char *database;
    const char *schema;
    unsigned keys;
    unsigned drain;            /* rows in the large backlog of --drain; 0: no drain is measured */
    unsigned table_batch_rows; /* the nodes' flush.table_batch_rows; 0: no mapped table is measured */
    unsigned value_bytes;
    unsigned runs;
    bool only_table; /* leave out the table `entry` */
    bool json;
};

/* Parse the arguments, of which the first is the word `flush`. Strings are borrowed from @argv and the
 * environment. Returns -1 if the benchmark should run, or else the exit code. */
int flush_options_parse(int argc, char **argv, struct flush_options *out);

#endif
