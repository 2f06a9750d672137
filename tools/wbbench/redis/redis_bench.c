#include "tools/wbbench/redis/redis_bench.h"

#include <stdio.h>
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "tools/wbbench/link.h"
#include "tools/wbbench/redis/redis_report.h"

enum { EXIT_USAGE = 2, EXIT_FAILED = 4, FILL_CLIENTS = 50, FILL_PIPELINE = 16 };

static bool redis_bench_measure(const struct redis_load_options *options, struct redis_result *result)
{
    char errmsg[512] = "";
    if (!redis_load_run(options, result, errmsg, sizeof errmsg)) {
        fprintf(stderr, "wbbench: the load could not begin: %s\n", errmsg);
        return false;
    }
    redis_report_errors(result);
    return true;
}

static bool redis_bench_fill(const struct redis_load_options *options, struct redis_result *result)
{
    struct redis_load_options all = *options;
    all.command = all.command == REDIS_EVAL ? REDIS_EVAL : REDIS_SET;
    all.wait = REDIS_WAIT_NONE;
    all.each_key_once = true;
    all.clients = FILL_CLIENTS; /* at least one for each master */
    all.pipeline = FILL_PIPELINE;
    if (!redis_bench_measure(&all, result) || redis_result_failed(result)) {
        return false;
    }
    if (result->total != all.keys) {
        fprintf(stderr, "wbbench: only %llu of %u keys could be filled\n", (unsigned long long)result->total,
            (unsigned)all.keys);
        return false;
    }
    return true;
}

int redis_bench_main(int argc, char **argv)
{
    struct redis_options options;
    int rc = redis_options_parse(argc, argv, &options);
    if (rc >= 0) {
        return rc;
    }
    if (!link_read_access(&options.load.access)) {
        return EXIT_USAGE;
    }
    struct redis_result *result = xcalloc(1, sizeof *result);
    rc = EXIT_FAILED;
    if ((!options.fill || redis_bench_fill(&options.load, result)) &&
        (options.load.measured_ms == 0 || redis_bench_measure(&options.load, result))) {
        if (options.json) {
            redis_report_json(&options, result);
        } else {
            redis_report_text(&options, result);
        }
        rc = !redis_result_failed(result) && result->total > 0 ? 0 : EXIT_FAILED;
    }
    client_access_deinit(&options.load.access);
    free(result);
    return rc;
}
