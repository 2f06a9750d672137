#include "tools/bench/wbbench/flush/flush_options.h"

#include <stdio.h>
#include <stdlib.h>

#include "tools/bench/wbbench/flush/flush_figures.h"
#include "tools/bench/wbbench/flush/flush_peer.h"
#include "tools/bench/wbbench/flush/flush_rows.h"
#include "tools/bench/wbbench/option_table.h"

enum { ROWS_MAX = 100000000 };

static const char explanation[] =
    "\n"
    "All rows are written to the cluster, in a random order, while its flush is paused. Then it goes\n"
    "on, and the time runs until the flushed index of every group has reached its last write.\n"
    "The peer writes the same rows, in a random order too, into a table of the same shape "
    "(schema\n" FLUSH_PEER_SCHEMA
    ", dropped at the end): sorted binary arrays, one INSERT .. SELECT unnest ..\n"
    "ON CONFLICT DO UPDATE a transaction, pipelined, with a connection for each group, and batches of\n"
    "1,000, 5,000 and 10,000 rows, of which the fastest counts.\n"
    "Keys that begin with " FLUSH_KEY_PREFIX
    " are the benchmark's: they are deleted at its end. The database's role\n"
    "must be allowed to create a schema. Not beside other load.\n"
    "Exit code: 0 done, 2 wrong usage, 4 it could not be measured.";

static const char usage[] =
    "Usage: wbbench flush [OPTIONS]\n\n"
    "Measures how fast a cluster's flush writes to PostgreSQL, beside the best hand-written batch "
    "upsert.\n";

static bool empty(const char *text)
{
    return text == NULL || text[0] == '\0';
}

int flush_options_parse(int argc, char **argv, struct flush_options *out)
{
    *out = (struct flush_options){.cluster = getenv("WBCACHE_CLUSTER"),
        .database = getenv("WBCACHE_DATABASE"),
        .schema = "wb",
        .keys = 100000,
        .value_bytes = 100,
        .runs = 3};
    const struct option_row rows[] = {
        {"cluster", "HOST:PORT,...", "nodes to ask first (default: $WBCACHE_CLUSTER)", .text = &out->cluster},
        {"database", "DSN", "the cluster's database, as libpq takes it (default: $WBCACHE_DATABASE)",
            .text = &out->database},
        {"schema", "NAME", "where the cluster keeps its tables (default wb)", .text = &out->schema},
        {"keys", "N", "rows that are updated, and inserted (default 100000)", .number = &out->keys, .min = 1,
            .max = ROWS_MAX},
        {"drain", "N", "also drain so many dirty keys that are new to the database, once (default: not)",
            .number = &out->drain, .max = ROWS_MAX},
        {"table", "N", "also map a table of five columns; its batches have at most N rows",
            .number = &out->table_batch_rows, .min = 1, .max = 100000},
        {"only-table", NULL, "measure only the table of --table", .flag = &out->only_table},
        {"value-bytes", "B", "size of values (default 100)", .number = &out->value_bytes,
            .min = FLUSH_MARK_BYTES, .max = 4096, .wants = "bytes, from 8 to 4096"},
        {"runs", "N", "each figure is the median of so many runs, in turns (default 3)", .number = &out->runs,
            .min = 1, .max = FLUSH_RUNS_MAX},
        {"json", NULL, "the result as one JSON object", .flag = &out->json},
    };
    const struct option_table table = {
        "wbbench flush", usage, explanation, rows, sizeof rows / sizeof *rows, out};
    int code = option_table_parse(&table, argc, argv);
    if (code >= 0) {
        return code;
    }
    if (out->only_table && (out->table_batch_rows == 0 || out->drain > 0)) {
        fputs("wbbench: --only-table wants --table, and no --drain\n", stderr);
        return EXIT_USAGE;
    }
    if (empty(out->cluster) || empty(out->database)) {
        fputs("wbbench: flush needs the cluster and its database: use --cluster HOST:PORT,... and --database "
              "DSN, "
              "or set\n  WBCACHE_CLUSTER and WBCACHE_DATABASE (tools/cluster env prints them)\n",
            stderr);
        return EXIT_USAGE;
    }
    return -1;
}
