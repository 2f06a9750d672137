/* The options, the report and the exit code of `wbbench redis`. redis_load.c sends the commands. */
#include "tools/bench/wbbench/redis/redis_bench.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "tools/bench/wbbench/option_table.h"
#include "tools/bench/wbbench/redis/redis_load.h"
#include "tools/bench/wbbench/report.h"

enum { FILL_CLIENTS = 50, FILL_PIPELINE = 16, SEND_WORDS_MAX = 64 };

/* ---- options ---- */

static const char explanation[] =
    "\n"
    "A connection sends its next commands when all those before are answered (closed loop); the time of "
    "each\n"
    "runs from the write to its own answer. With --cluster a connection belongs to one master and draws "
    "keys\n"
    "of its slots. MOVED is counted and followed; every other error is counted by its first word, and any\n"
    "makes the run fail, as does a connection that breaks. A SET with --wait-aof is done when both are\n"
    "answered and WAITAOF says at least 1 and 1. --wait-aof=burst: one WAITAOF in the same write, behind "
    "its\n"
    "SETs; --wait-aof=after: one in a write of its own, when they are answered, which with pipeline 1 is "
    "what\n"
    "a plain client does.\n"
    "With --send, every reply but an error is a success; null and an empty array also count as misses.\n"
    "Exit code: 0 done, 2 wrong usage, 4 there were errors, or no server.";

static const char usage[] =
    "Usage: wbbench redis [OPTIONS]\n\nPuts load on a server, or a cluster, that speaks the Redis "
    "protocol.\n";

/* Parse the argument of --cpu: NAME=PID,PID,... */
static bool parse_kind(const char *text, void *options)
{
    struct redis_options *o = options;
    const char *equals = strchr(text, '=');
    if (o->n_kinds == REDIS_KINDS || equals == NULL || equals == text || equals - text >= REDIS_WORD_BYTES) {
        return false;
    }
    struct redis_kind kind = {.n = 0};
    memcpy(kind.name, text, (size_t)(equals - text));
    for (const char *p = equals; *p != '\0';) {
        char *end;
        long pid = strtol(p + 1, &end, 10);
        if (end == p + 1 || pid < 1 || pid > INT32_MAX || (*end != '\0' && *end != ',') ||
            kind.n == REDIS_KIND_PIDS) {
            return false;
        }
        kind.pids[kind.n++] = (int)pid;
        p = end;
    }
    o->kinds[o->n_kinds++] = kind;
    return true;
}

static bool parse_wait_aof(const char *value, void *options)
{
    struct redis_options *o = options;
    if (value == NULL) {
        o->wait = REDIS_WAIT_EACH;
    } else if (strcmp(value, "burst") == 0) {
        o->wait = REDIS_WAIT_BURST;
    } else if (strcmp(value, "after") == 0) {
        o->wait = REDIS_WAIT_AFTER;
    } else {
        return false;
    }
    return true;
}

static bool parse_redis_command(const char *value, void *options)
{
    struct redis_options *o = options;
    if (strcmp(value, "set") == 0) {
        o->command = REDIS_SET;
    } else if (strcmp(value, "get") == 0) {
        o->command = REDIS_GET;
    } else if (strcmp(value, "eval") == 0) {
        o->command = REDIS_EVAL;
    } else {
        return false;
    }
    return true;
}

static bool parse_send(const char *value, void *options)
{
    struct redis_options *o = options;
    o->command = REDIS_SEND;
    o->send = value;
    unsigned keys = 0;
    unsigned n = 0;
    for (struct bytes word; (word = redis_next_word(&value)).len > 0; n++) {
        if (bytes_equal(word, bytes_from_text("<key>"))) {
            keys++;
        }
    }
    return keys == 1 && n <= SEND_WORDS_MAX;
}

/* Returns what is wrong with this combination of options, or NULL. */
static const char *check_together(const struct redis_options *o)
{
    if (o->common.nodes == NULL || o->common.nodes[0] == '\0') {
        return "no server is given: use --servers HOST:PORT,... or set WBCACHE_REDIS";
    }
    if (o->wait != REDIS_WAIT_NONE && (o->cluster || o->command == REDIS_GET)) {
        return "--wait-aof is for writes to one server, not for --cluster";
    }
    if (o->common.rate != 0 && o->common.rate < o->common.pipeline) {
        return "--rate is less than one --pipeline a second";
    }
    if (o->seconds == 0 && o->requests == 0 && !o->common.fill) {
        return "--seconds 0 without --fill does nothing";
    }
    return NULL;
}

/* Returns what option_table_parse returns. */
static int redis_parse_options(int argc, char **argv, struct redis_options *o)
{
    *o = (struct redis_options){.common = LOAD_OPTIONS_DEFAULT, .warm_up_seconds = 1, .seconds = 10};
    struct load_options *c = &o->common;
    c->nodes = getenv("WBCACHE_REDIS");
    const struct option_row rows[] = {
        {"servers", "HOST:PORT,...", "whom to load, or to ask first (default: $WBCACHE_REDIS)",
            .text = &c->nodes},
        {"cluster", NULL, "ask for CLUSTER SLOTS, and load all masters", .flag = &o->cluster},
        {"command", "set|get|eval", "default set; eval: a rate limiter's script",
            .parse = parse_redis_command, .wants = "set, get or eval"},
        {"send", "WORDS", "or any command, such as 'SET <key> <value> EX 60'", .parse = parse_send,
            .wants = "at most 64 words, of which exactly one is <key>"},
        {"wait-aof", "[burst|after]", "WAITAOF 1 1 behind each SET; or once for a write's SETs, see below",
            .parse = parse_wait_aof, .wants = "nothing, =burst or =after"},
        {"clients", "N", "connections, each of which waits for its answers (default 50)",
            .number = &c->clients, .min = 1, .max = 10000},
        {"pipeline", "P", "commands that a connection sends in one write (default 1)", .number = &c->pipeline,
            .min = 1, .max = 10000},
        {"rate", "N", "at most so many commands a second, in whole pipelines (default: no limit)",
            .number = &c->rate, .min = 1, .max = 100000000},
        {"keys", "K", "different keys, chosen uniformly (default 100000)", .number = &c->keys, .min = 1,
            .max = 100000000},
        {"distinct", NULL, "instead choose no key twice before all have been used", .flag = &o->distinct},
        {"key-prefix", "S", "what keys begin with, before 12 digits (default key:)", .text = &c->key_prefix,
            .max = LIMIT_KEY_BYTES - LOAD_KEY_DIGITS, .wants = "at most 1012 bytes"},
        {"value-bytes", "B", "size of values (default 100)", .number = &c->value_bytes,
            .max = LIMIT_VALUE_BYTES, .wants = "bytes, from 0 to 1048576"},
        {"warm-up", "S", "seconds before the measured ones (default 1)", .number = &o->warm_up_seconds,
            .max = 86400, .wants = "seconds, from 0 to 86400"},
        {"seconds", "S", "how long (default 10); 0: only --fill", .number = &o->seconds, .max = 86400,
            .wants = "seconds, from 0 to 86400"},
        {"requests", "N", "so many commands instead of these two times", .number64 = &o->requests, .min = 1,
            .max = UINT64_MAX - 1, .wants = "a number from 1"},
        {"seed", "N", "of the random choices (default 1)", .number64 = &c->seed, .max = UINT64_MAX,
            .wants = "a number"},
        {"fill", NULL, "first write every key once, unmeasured and without WAITAOF", .flag = &c->fill},
        {"cpu", "NAME=PID,...", "also print the processor time of these processes and their children",
            .parse = parse_kind, .wants = "NAME=PID,PID,..., and is given at most 8 times"},
        {"json", NULL, "the result as one JSON object", .flag = &c->json},
    };
    const struct option_table table = {
        "wbbench redis", usage, explanation, rows, sizeof rows / sizeof *rows, o};
    int code = option_table_parse(&table, argc, argv);
    if (code >= 0) {
        return code;
    }
    const char *wrong = check_together(o);
    if (wrong != NULL) {
        fprintf(stderr, "wbbench: %s\n", wrong);
        return EXIT_USAGE;
    }
    return -1;
}

/* ---- the report ---- */

static const char *operation_name(const struct redis_options *o)
{
    static const char *const waits[] = {"SET", "SET and WAITAOF", "SETs, WAITAOF", "SETs, then WAITAOF"};
    if (o->command == REDIS_SET) {
        return waits[o->wait];
    }
    if (o->command == REDIS_SEND) {
        return "sent";
    }
    return o->command == REDIS_GET ? "GET" : "EVAL";
}

static void print_seconds(const char *name, double seconds, const struct redis_result *r)
{
    if (seconds < 0) {
        printf("  %-34s not known\n", name);
    } else {
        printf("  %-34s %10.2f s, %.2f of a core, %.2f us each\n", name, seconds,
            r->elapsed_ns == 0 ? 0 : seconds * 1e9 / (double)r->elapsed_ns,
            r->ok.count == 0 ? 0 : seconds * 1e6 / (double)r->ok.count);
    }
}

static void redis_report_errors(const struct redis_result *r)
{
    for (unsigned i = 0; i < REDIS_WORDS && r->errors[i].word[0] != '\0'; i++) {
        fprintf(stderr, "wbbench: error %s: %" PRIu64 "\n", r->errors[i].word, r->errors[i].count);
    }
    if (r->last_error[0] != '\0') {
        fprintf(stderr, "wbbench: the last one: %s\n", r->last_error);
    }
}

static void redis_report_text(const struct redis_options *o, const struct redis_result *r)
{
    printf("%u clients, pipeline %u, %u keys (%s), values of %u bytes, %u %s, %.1f s\n", o->common.clients,
        o->common.pipeline, o->common.keys, o->distinct ? "distinct" : "uniform", o->common.value_bytes,
        r->masters, r->masters == 1 ? "server" : "masters", (double)r->elapsed_ns / 1e9);
    report_latencies(operation_name(o), &r->ok, r->elapsed_ns);
    printf("longest pause between two answers: %.1f ms\n", (double)r->longest_pause_ns / 1e6);
    report_count("reads that found no key", r->misses);
    report_count("MOVED", r->moved);
    puts("processor time:");
    print_seconds("this generator", r->generator_seconds, r);
    for (unsigned i = 0; i < o->n_kinds; i++) {
        print_seconds(o->kinds[i].name, r->kind_seconds[i], r);
    }
}

static void redis_report_json(const struct redis_options *o, const struct redis_result *r)
{
    json_t *errors = json_object(), *cpu = json_object();
    for (unsigned i = 0; i < REDIS_WORDS && r->errors[i].word[0] != '\0'; i++) {
        json_object_set_new(errors, r->errors[i].word, json_integer((json_int_t)r->errors[i].count));
    }
    json_object_set_new(cpu, "generator", json_real(r->generator_seconds));
    for (unsigned i = 0; i < o->n_kinds; i++) {
        json_object_set_new(
            cpu, o->kinds[i].name, r->kind_seconds[i] < 0 ? json_null() : json_real(r->kind_seconds[i]));
    }
    json_t *root = json_pack(
        "{s:s, s:i, s:i, s:I, s:i, s:i, s:f, s:f, s:o, s:f, s:I, s:I, s:I, s:o, s:s, s:o}", "command",
        operation_name(o), "clients", (int)o->common.clients, "pipeline", (int)o->common.pipeline, "keys",
        (json_int_t)o->common.keys, "value_bytes", (int)o->common.value_bytes, "masters", (int)r->masters,
        "seconds", (double)r->elapsed_ns / 1e9, "per_second", report_per_second(r->ok.count, r->elapsed_ns),
        "operations", report_latencies_json(&r->ok, r->elapsed_ns), "longest_pause_ms",
        (double)r->longest_pause_ns / 1e6, "total", (json_int_t)r->total, "misses", (json_int_t)r->misses,
        "moved", (json_int_t)r->moved, "errors", errors, "last_error", r->last_error, "cpu_seconds", cpu);
    report_print_json(root);
}

/* ---- the run ---- */

static bool redis_bench_measure(const struct redis_options *options, struct redis_result *result)
{
    char errmsg[512] = "";
    if (!redis_load_run(options, result, errmsg, sizeof errmsg)) {
        fprintf(stderr, "wbbench: the load could not begin: %s\n", errmsg);
        return false;
    }
    redis_report_errors(result);
    return true;
}

/* Write every key once. Any error is a failure. */
static bool redis_bench_fill(const struct redis_options *options, struct redis_result *result)
{
    struct redis_options all = *options;
    if (all.command == REDIS_GET) {
        all.command = REDIS_SET;
    }
    all.wait = REDIS_WAIT_NONE;
    all.each_key_once = true;
    all.requests = 0;
    all.common.rate = 0;
    all.common.clients = all.cluster ? LIMIT_NODES : FILL_CLIENTS; /* at least one for each master */
    all.common.pipeline = FILL_PIPELINE;
    if (!redis_bench_measure(&all, result) || redis_result_failed(result)) {
        return false;
    }
    if (result->total != all.common.keys) {
        fprintf(stderr, "wbbench: only %llu of %u keys could be filled\n", (unsigned long long)result->total,
            all.common.keys);
        return false;
    }
    return true;
}

/* Returns the exit code. With --seconds 0, the report is that of the fill. */
static int redis_bench_run(const struct redis_options *options, struct redis_result *result)
{
    if (options->common.fill && !redis_bench_fill(options, result)) {
        return EXIT_FAILED;
    }
    if ((options->seconds != 0 || options->requests != 0) && !redis_bench_measure(options, result)) {
        return EXIT_FAILED;
    }
    if (options->common.json) {
        redis_report_json(options, result);
    } else {
        redis_report_text(options, result);
    }
    return !redis_result_failed(result) && result->total > 0 ? 0 : EXIT_FAILED;
}

int redis_bench_main(int argc, char **argv)
{
    struct redis_options options;
    int code = redis_parse_options(argc, argv, &options);
    if (code >= 0) {
        return code;
    }
    if (!link_read_access(&options.common.access)) {
        return EXIT_USAGE;
    }
    struct redis_result *result = xcalloc(1, sizeof *result);
    code = redis_bench_run(&options, result);
    client_access_deinit(&options.common.access);
    free(result);
    return code;
}
