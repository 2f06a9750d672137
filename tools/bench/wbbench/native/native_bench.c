/* The options, the report and the exit code of plain `wbbench`. native_load.c sends the requests. */
#include "tools/bench/wbbench/native/native_bench.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/status.h"
#include "tools/bench/wbbench/native/native_load.h"
#include "tools/bench/wbbench/option_table.h"
#include "tools/bench/wbbench/report.h"

enum { FILL_PIPELINE_MIN = 16 };

/* ---- options ---- */

static const char usage[] =
    "Usage: wbbench [OPTIONS]\n       wbbench flush [OPTIONS]\n       wbbench redis [OPTIONS]\n\n"
    "Puts load on a wbcache cluster and measures it. `wbbench flush --help`: the speed of its flush.\n"
    "`wbbench redis --help`: load over the Redis protocol.\n";

static const char explanation[] =
    "\n"
    "Only requests answered OK count for throughput and latency; latency runs from the first try to the "
    "answer,\n"
    "redirects and retries included. The load is closed-loop: a client that waits for a slow answer "
    "sends nothing\n"
    "meanwhile, so a pause shows as few slow requests, not as the many that would have come. Look at "
    "the longest\n"
    "pause for that. Exit code: 0 done, 2 wrong usage, 4 no cluster, or nothing was answered OK.";

static bool parse_share(const char *text, double *out)
{
    char *end;
    double v = strtod(text, &end);
    if (end == text || *end != '\0' || !(v >= 0 && v <= 1)) {
        return false;
    }
    *out = v;
    return true;
}

static bool parse_ratio(const char *text, void *options)
{
    struct native_options *o = options;
    return parse_share(text, &o->ratio);
}

static bool parse_theta(const char *text, void *options)
{
    struct native_options *o = options;
    return parse_share(text, &o->theta) && o->theta > 0 && o->theta < 1;
}

static bool parse_distribution(const char *text, void *options)
{
    struct native_options *o = options;
    if (strcmp(text, "uniform") == 0) {
        o->distribution = KEYS_UNIFORM;
    } else if (strcmp(text, "zipf") == 0) {
        o->distribution = KEYS_ZIPF;
    } else if (strcmp(text, "distinct") == 0) {
        o->distribution = KEYS_DISTINCT;
    } else {
        return false;
    }
    return true;
}

/* Returns what option_table_parse returns. */
static int native_parse_options(int argc, char **argv, struct native_options *o)
{
    *o = (struct native_options){.common = LOAD_OPTIONS_DEFAULT, .theta = 0.99, .deadline_ms = 5000};
    struct load_options *c = &o->common;
    c->nodes = getenv("WBCACHE_CLUSTER");
    const struct option_row rows[] = {
        {"cluster", "HOST:PORT,...", "nodes to ask first (default: $WBCACHE_CLUSTER)", .text = &c->nodes},
        {"clients", "N", "closed-loop clients, each with its own connections (default 50)",
            .number = &c->clients, .min = 1, .max = 10000},
        {"pipeline", "P", "requests that each client keeps under way (default 1)", .number = &c->pipeline,
            .min = 1, .max = 10000},
        {"rate", "N", "at most so many requests a second (default: no limit)", .number = &c->rate, .min = 1,
            .max = 100000000},
        {"keys", "K", "different keys (default 100000)", .number = &c->keys, .min = 1, .max = 1U << 31},
        {"key-prefix", "S", "what keys begin with, before 12 digits (default key:)", .text = &c->key_prefix,
            .max = LIMIT_KEY_BYTES - LOAD_KEY_DIGITS, .wants = "at most 1012 bytes"},
        {"value-bytes", "B", "size of values (default 100)", .number = &c->value_bytes,
            .max = LIMIT_VALUE_BYTES, .wants = "bytes, from 0 to 1048576"},
        {"ratio", "R", "share of reads, 0 to 1 (default 0: writes only)", .parse = parse_ratio,
            .wants = "a number from 0 to 1"},
        {"distribution", "NAME", "uniform (default), zipf, or distinct: no key twice until all were used",
            .parse = parse_distribution, .wants = "uniform, zipf or distinct"},
        {"theta", "T", "skew of zipf, above 0 and below 1 (default 0.99)", .parse = parse_theta,
            .wants = "a number between 0 and 1"},
        {"seconds", "S", "how long (default 10, unless --requests is given)", .number = &o->seconds, .min = 1,
            .max = 86400, .wants = "seconds, from 1 to 86400"},
        {"requests", "N", "how many requests", .number64 = &o->requests, .min = 1, .max = UINT64_MAX - 1,
            .wants = "a number from 1"},
        {"deadline", "MS", "of each request (default 5000)", .number = &o->deadline_ms, .min = 1,
            .max = 3600000, .wants = "milliseconds, from 1 to 3600000"},
        {"expire", "MS", "written keys expire after this time (default: never)", .number = &o->expire_ms,
            .min = 1, .max = UINT32_MAX},
        {"no-sessions", NULL, "unlike the library's default, do not write exactly once",
            .flag = &o->no_sessions},
        {"seed", "N", "of the random choices (default 1)", .number64 = &c->seed, .max = UINT64_MAX,
            .wants = "a number"},
        {"fill", NULL, "first set every key once, unmeasured", .flag = &c->fill},
        {"json", NULL, "the result as one JSON object", .flag = &c->json},
    };
    const struct option_table table = {"wbbench", usage, explanation, rows, sizeof rows / sizeof *rows, o};
    int code = option_table_parse(&table, argc, argv);
    if (code >= 0) {
        return code;
    }
    if (c->nodes == NULL || c->nodes[0] == '\0') {
        fputs("wbbench: no cluster is given: use --cluster HOST:PORT,... or set WBCACHE_CLUSTER\n", stderr);
        return EXIT_USAGE;
    }
    if (o->seconds == 0 && o->requests == 0) {
        o->seconds = 10;
    }
    return -1;
}

/* ---- the report ---- */

static const char *distribution_name(const struct native_options *o)
{
    if (o->distribution == KEYS_DISTINCT) {
        return "distinct";
    }
    return o->distribution == KEYS_ZIPF ? "zipf" : "uniform";
}

static void native_report_text(const struct native_options *o, const struct native_result *r)
{
    printf("%u clients, pipeline %u, %u keys (%s), values of %u bytes, %.0f %% reads, %.1f s\n",
        o->common.clients, o->common.pipeline, o->common.keys, distribution_name(o), o->common.value_bytes,
        o->ratio * 100, (double)r->elapsed_ns / 1e9);
    report_latencies("writes", &r->writes, r->elapsed_ns);
    report_latencies("reads", &r->reads, r->elapsed_ns);
    printf("longest pause between two answers: %.1f ms\n", (double)r->longest_pause_ns / 1e6);
    report_count("reads that found no key", r->misses);
    report_count("writes with an unknown outcome", r->unknown);
    report_count("without an answer", r->unanswered);
    for (int i = 0; i < NATIVE_STATUSES; i++) {
        report_count(status_name(i), r->errors[i]);
    }
    report_count("redirects", r->redirects);
    report_count("tried again", r->retries);
    report_count("connections that broke", r->reconnects);
    if (r->last_error[0] != '\0') {
        printf("  last error: %s\n", r->last_error);
    }
}

static void native_report_json(const struct native_options *o, const struct native_result *r)
{
    json_t *errors = json_object();
    for (int i = 0; i < NATIVE_STATUSES; i++) {
        if (r->errors[i] > 0) {
            json_object_set_new(errors, status_name(i), json_integer((json_int_t)r->errors[i]));
        }
    }
    json_t *root = json_pack(
        "{s:i, s:i, s:I, s:s, s:i, s:f, s:f, s:f, s:o, s:o, s:f, s:I, s:I, s:I, s:o, s:I, s:I, s:I}",
        "clients", (int)o->common.clients, "pipeline", (int)o->common.pipeline, "keys",
        (json_int_t)o->common.keys, "distribution", distribution_name(o), "value_bytes",
        (int)o->common.value_bytes, "ratio", o->ratio, "seconds", (double)r->elapsed_ns / 1e9, "per_second",
        report_per_second(r->reads.count + r->writes.count, r->elapsed_ns), "writes",
        report_latencies_json(&r->writes, r->elapsed_ns), "reads",
        report_latencies_json(&r->reads, r->elapsed_ns), "longest_pause_ms",
        (double)r->longest_pause_ns / 1e6, "misses", (json_int_t)r->misses, "unknown", (json_int_t)r->unknown,
        "unanswered", (json_int_t)r->unanswered, "errors", errors, "redirects", (json_int_t)r->redirects,
        "retries", (json_int_t)r->retries, "reconnects", (json_int_t)r->reconnects);
    report_print_json(root);
}

/* ---- the run ---- */

static bool native_measure(const struct native_options *options, struct native_result *result)
{
    char errmsg[512] = "";
    if (!native_load_run(options, result, errmsg, sizeof errmsg)) {
        fprintf(stderr, "wbbench: no node could be asked: %s\n  Check --cluster and that the nodes run.\n",
            errmsg);
        return false;
    }
    return true;
}

/* Set every key once. Keys that could not be set cause a warning, but no failure. */
static bool native_fill(const struct native_options *options, struct native_result *result)
{
    struct native_options fill = *options;
    fill.distribution = KEYS_SEQUENTIAL;
    fill.ratio = 0;
    fill.common.rate = 0;
    fill.seconds = 0;
    fill.requests = fill.common.keys;
    if (fill.common.pipeline < FILL_PIPELINE_MIN) {
        fill.common.pipeline = FILL_PIPELINE_MIN;
    }
    if (!native_measure(&fill, result)) {
        return false;
    }
    if (result->writes.count != fill.common.keys) {
        fprintf(stderr, "wbbench: only %llu of %u keys could be filled\n",
            (unsigned long long)result->writes.count, fill.common.keys);
    }
    return true;
}

/* Returns the exit code. */
static int native_bench_run(const struct native_options *options, struct native_result *result)
{
    if (options->common.fill && !native_fill(options, result)) {
        return EXIT_FAILED;
    }
    if (!native_measure(options, result)) {
        return EXIT_FAILED;
    }
    if (options->common.json) {
        native_report_json(options, result);
    } else {
        native_report_text(options, result);
    }
    return result->reads.count + result->writes.count > 0 ? 0 : EXIT_FAILED;
}

int native_bench_main(int argc, char **argv)
{
    struct native_options options;
    int code = native_parse_options(argc, argv, &options);
    if (code >= 0) {
        return code;
    }
    if (!link_read_access(&options.common.access)) {
        return EXIT_USAGE;
    }
    struct native_result *result = xcalloc(1, sizeof *result);
    code = native_bench_run(&options, result);
    client_access_deinit(&options.common.access);
    free(result);
    return code;
}
