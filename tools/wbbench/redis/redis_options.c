#include "tools/wbbench/redis/redis_options.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tools/wbbench/option_table.h"

enum option_id {
    O_SERVERS,
    O_CLUSTER,
    O_COMMAND,
    O_WAIT_AOF,
    O_CLIENTS,
    O_PIPELINE,
    O_KEYS,
    O_PREFIX,
    O_VALUE,
    O_WARM_UP,
    O_SECONDS,
    O_SEED,
    O_FILL,
    O_CPU,
    O_JSON,
};

static const struct option_row rows[] = {
    {"servers", "HOST:PORT,...", O_SERVERS, "whom to load, or to ask first (default: $WBCACHE_REDIS)"},
    {"cluster", NULL, O_CLUSTER, "ask for CLUSTER SLOTS, and load all masters"},
    {"command", "set|get|eval", O_COMMAND, "default set; eval: a rate limiter's script"},
    {"wait-aof", "[burst|after]", O_WAIT_AOF,
        "WAITAOF 1 1 behind each SET; or once for a write's SETs, see below"},
    {"clients", "N", O_CLIENTS, "connections, each of which waits for its answers (default 50)"},
    {"pipeline", "P", O_PIPELINE, "commands that a connection sends in one write (default 1)"},
    {"keys", "K", O_KEYS, "different keys, chosen uniformly (default 100000)"},
    {"key-prefix", "S", O_PREFIX, "what keys begin with, before 12 digits (default key:)"},
    {"value-bytes", "B", O_VALUE, "size of values (default 100)"},
    {"warm-up", "S", O_WARM_UP, "seconds before the measured ones (default 1)"},
    {"seconds", "S", O_SECONDS, "how long (default 10); 0: only --fill"},
    {"seed", "N", O_SEED, "of the random choices (default 1)"},
    {"fill", NULL, O_FILL, "first write every key once, unmeasured and without WAITAOF"},
    {"cpu", "NAME=PID,...", O_CPU, "also print the processor time of these processes and their children"},
    {"json", NULL, O_JSON, "the result as one JSON object"},
};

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
    "Exit code: 0 done, 2 wrong usage, 4 there were errors, or no server.";

static const char usage[] =
    "Usage: wbbench redis [OPTIONS]\n\nPuts load on a server, or a cluster, that speaks the Redis "
    "protocol.\n";

static bool redis_options_number(const char *text, uint64_t min, uint64_t max, uint64_t *out)
{
    char *end;
    errno = 0;
    unsigned long long v = strtoull(text, &end, 10);
    if (text[0] < '0' || text[0] > '9' || *end != '\0' || errno != 0 || v < min || v > max) {
        return false;
    }
    *out = v;
    return true;
}

static bool redis_options_unsigned(const char *text, unsigned min, unsigned max, unsigned *out)
{
    uint64_t v;
    if (!redis_options_number(text, min, max, &v)) {
        return false;
    }
    *out = (unsigned)v;
    return true;
}

static bool parse_seconds(const char *text, unsigned *out_ms)
{
    if (!redis_options_unsigned(text, 0, 86400, out_ms)) {
        return false;
    }
    *out_ms *= 1000;
    return true;
}

/* NAME=PID,PID,... */
static bool parse_kind(const char *text, struct redis_load_options *o)
{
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

/* NULL when @value is fine, else what is wanted. */
static const char *redis_options_parse_number(int id, const char *value, struct redis_load_options *o)
{
    switch (id) {
    case O_CLIENTS:
        return redis_options_unsigned(value, 1, 10000, &o->clients) ? NULL : "a number from 1 to 10000";
    case O_PIPELINE:
        return redis_options_unsigned(value, 1, 10000, &o->pipeline) ? NULL : "a number from 1 to 10000";
    case O_KEYS:
        return redis_options_unsigned(value, 1, 100000000, &o->keys) ? NULL : "a number from 1 to 100000000";
    case O_VALUE:
        return redis_options_unsigned(value, 0, LIMIT_VALUE_BYTES, &o->value_bytes)
                   ? NULL
                   : "bytes, from 0 to 1048576";
    case O_WARM_UP:
        return parse_seconds(value, &o->warm_up_ms) ? NULL : "seconds, from 0 to 86400";
    case O_SECONDS:
        return parse_seconds(value, &o->measured_ms) ? NULL : "seconds, from 0 to 86400";
    default:
        return redis_options_number(value, 0, UINT64_MAX, &o->seed) ? NULL : "a number";
    }
}

static const char *redis_options_parse_wait(const char *value, struct redis_load_options *o)
{
    if (value == NULL) {
        o->wait = REDIS_WAIT_EACH;
    } else if (strcmp(value, "burst") == 0) {
        o->wait = REDIS_WAIT_BURST;
    } else if (strcmp(value, "after") == 0) {
        o->wait = REDIS_WAIT_AFTER;
    } else {
        return "nothing, =burst or =after";
    }
    return NULL;
}

static const char *redis_options_parse_one(int id, const char *value, void *options)
{
    struct redis_options *o = options;
    switch (id) {
    case O_SERVERS:
        o->load.servers = value;
        return NULL;
    case O_CLUSTER:
        o->load.cluster = true;
        return NULL;
    case O_COMMAND:
        o->load.command = strcmp(value, "get") == 0    ? REDIS_GET
                          : strcmp(value, "eval") == 0 ? REDIS_EVAL
                                                       : REDIS_SET;
        return o->load.command != REDIS_SET || strcmp(value, "set") == 0 ? NULL : "set, get or eval";
    case O_WAIT_AOF:
        return redis_options_parse_wait(value, &o->load);
    case O_PREFIX:
        o->load.key_prefix = value;
        return strlen(value) <= LIMIT_KEY_BYTES - REDIS_KEY_DIGITS ? NULL : "at most 1012 bytes";
    case O_CPU:
        return parse_kind(value, &o->load) ? NULL : "NAME=PID,PID,..., and is given at most 8 times";
    case O_FILL:
        o->fill = true;
        return NULL;
    case O_JSON:
        o->json = true;
        return NULL;
    default:
        return redis_options_parse_number(id, value, &o->load);
    }
}

/* NULL when they go together. */
static const char *check_together(const struct redis_options *o)
{
    if (o->load.servers == NULL || o->load.servers[0] == '\0') {
        return "no server is given: use --servers HOST:PORT,... or set WBCACHE_REDIS";
    }
    if (o->load.wait != REDIS_WAIT_NONE && (o->load.cluster || o->load.command == REDIS_GET)) {
        return "--wait-aof is for writes to one server, not for --cluster";
    }
    if (o->load.measured_ms == 0 && !o->fill) {
        return "--seconds 0 without --fill does nothing";
    }
    return NULL;
}

int redis_options_parse(int argc, char **argv, struct redis_options *out)
{
    *out = (struct redis_options){.load = {.servers = getenv("WBCACHE_REDIS"),
                                      .clients = 50,
                                      .pipeline = 1,
                                      .keys = 100000,
                                      .key_prefix = "key:",
                                      .value_bytes = 100,
                                      .warm_up_ms = 1000,
                                      .measured_ms = 10000,
                                      .patience_ms = 10000,
                                      .seed = 1}};
    const struct option_table table = {
        "wbbench redis", usage, explanation, rows, sizeof rows / sizeof *rows, redis_options_parse_one};
    int code = option_table_parse(&table, argc, argv, out);
    if (code >= 0) {
        return code;
    }
    const char *wrong = check_together(out);
    if (wrong != NULL) {
        fprintf(stderr, "wbbench: %s\n", wrong);
        return 2;
    }
    return -1;
}
