/* CONFIG GET. Clients and tools read settings of Redis to adapt to a server, so each gets the value that
 * describes wbcache best. None can be set. */
#include <string.h>

#include "node/redis_port/commands/glob.h"
#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/local/local_util.h"
#include "node/redis_port/commands/local/stats.h"

/* A parameter of Redis. Exactly one of `text`, `number` and `of_view` gives its value. */
struct parameter {
    const char *name, *text;
    uint64_t (*number)(const struct redis_node_view *view);
    const char *(*of_view)(const struct redis_node_view *view);
};

static uint64_t maxmemory(const struct redis_node_view *view)
{
    return view->memory_max_bytes;
}

static uint64_t maxclients(const struct redis_node_view *view)
{
    return view->connections_max;
}

static uint64_t port(const struct redis_node_view *view)
{
    return view->port;
}

static uint64_t plain_port(const struct redis_node_view *view)
{
    return view->plain_port;
}

static uint64_t timeout_s(const struct redis_node_view *view)
{
    return view->idle_timeout_s;
}

/* The followers that must have a write before it is acknowledged. */
static uint64_t replicas_to_write(const struct redis_node_view *view)
{
    return view->replicas_acknowledged;
}

static uint64_t bulk_max(const struct redis_node_view *view)
{
    return LIMIT_LARGE_VALUE_BYTES;
}

static uint64_t slow_us(const struct redis_node_view *view)
{
    return view->stats->slow_us;
}

static uint64_t slow_ms(const struct redis_node_view *view)
{
    return view->stats->slow_us / 1000;
}

static uint64_t slowlog_entries(const struct redis_node_view *view)
{
    return REDIS_SLOWLOG_ENTRIES;
}

static const char *host(const struct redis_node_view *view)
{
    return view->nodes[view->self].host;
}

static const char *dir(const struct redis_node_view *view)
{
    return view->data_dir;
}

static const struct parameter parameters[] = {
    {"activedefrag", "no", NULL, NULL},
    {"aof-use-rdb-preamble", "no", NULL, NULL},
    {"appendfsync", "always", NULL, NULL},
    {"appendonly", "yes", NULL, NULL},
    {"bind", NULL, NULL, host},
    {"cluster-allow-reads-when-down", "no", NULL, NULL},
    {"cluster-announce-ip", NULL, NULL, host},
    {"cluster-enabled", "yes", NULL, NULL},
    {"cluster-require-full-coverage", "no", NULL, NULL},
    {"daemonize", "no", NULL, NULL},
    {"databases", "1", NULL, NULL},
    {"dir", NULL, NULL, dir},
    {"hash-max-listpack-entries", "512", NULL, NULL},
    {"hash-max-listpack-value", "64", NULL, NULL},
    {"hash-max-ziplist-entries", "512", NULL, NULL},
    {"hash-max-ziplist-value", "64", NULL, NULL},
    {"io-threads", "1", NULL, NULL},
    {"latency-monitor-threshold", NULL, slow_ms, NULL},
    {"latency-tracking", "yes", NULL, NULL},
    {"maxclients", NULL, maxclients, NULL},
    {"maxmemory", NULL, maxmemory, NULL},
    {"maxmemory-policy", "noeviction", NULL, NULL},
    {"min-replicas-to-write", NULL, replicas_to_write, NULL},
    {"min-slaves-to-write", NULL, replicas_to_write, NULL},
    {"notify-keyspace-events", "", NULL, NULL},
    {"port", NULL, port, NULL},
    {"proto-max-bulk-len", NULL, bulk_max, NULL},
    {"replica-read-only", "yes", NULL, NULL},
    {"replica-serve-stale-data", "yes", NULL, NULL},
    {"requirepass", "", NULL, NULL},
    {"save", "", NULL, NULL},
    {"set-max-intset-entries", "512", NULL, NULL},
    {"slave-read-only", "yes", NULL, NULL},
    {"slave-serve-stale-data", "yes", NULL, NULL},
    {"slowlog-log-slower-than", NULL, slow_us, NULL},
    {"slowlog-max-len", NULL, slowlog_entries, NULL},
    {"timeout", NULL, timeout_s, NULL},
    {"tls-port", "0", NULL, NULL},
    {"unixsocket", "", NULL, NULL},
    {"zset-max-listpack-entries", "128", NULL, NULL},
    {"zset-max-listpack-value", "64", NULL, NULL},
};

enum { PARAMETERS_N = sizeof(parameters) / sizeof(parameters[0]) };

/* The parameters that have other values on the plain port. */
static const struct parameter plain_parameters[] = {
    {"cluster-announce-ip", "", NULL, NULL},
    {"cluster-enabled", "no", NULL, NULL},
    {"databases", "16", NULL, NULL},
    {"port", NULL, plain_port, NULL},
};

static const struct parameter *parameter_for(const struct redis_client *client, const struct parameter *usual)
{
    for (size_t i = 0; client->plain && i < sizeof plain_parameters / sizeof plain_parameters[0]; i++) {
        if (strcmp(plain_parameters[i].name, usual->name) == 0) {
            return &plain_parameters[i];
        }
    }
    return usual;
}

/* Return whether @text has a wildcard. If not, it is a plain name, which the reply repeats in the client's
 * spelling. */
static bool is_pattern(struct bytes text)
{
    for (size_t i = 0; i < text.len; i++) {
        if (strchr("*?[", text.data[i]) != NULL && text.data[i] != 0) {
            return true;
        }
    }
    return false;
}

struct found {
    bool asked_for;
    struct bytes name; /* as in the reply */
};

/* Mark the parameters that the argument @asked names. */
static void find_parameters(struct bytes asked, struct found *found)
{
    /* Longer patterns match nothing: all names are much shorter. */
    enum { PATTERN_BYTES_MAX = 256 };
    uint8_t lower[PATTERN_BYTES_MAX];
    if (asked.len > sizeof(lower)) {
        return;
    }
    struct bytes pattern = local_lower(asked, lower);
    bool wild = is_pattern(asked);
    for (unsigned i = 0; i < PARAMETERS_N; i++) {
        struct bytes name = bytes_from_text(parameters[i].name);
        if (found[i].asked_for) {
            continue;
        }
        if (wild && redis_glob(pattern, name)) {
            found[i] = (struct found){true, name};
        } else if (!wild && bytes_equal(pattern, name)) {
            found[i] = (struct found){true, asked};
        }
    }
}

static void reply_parameter(struct redis_local_call *c, const struct parameter *parameter)
{
    if (parameter->number != NULL) {
        resp_number_text(c->out, (int64_t)parameter->number(c->view));
    } else if (parameter->of_view != NULL) {
        resp_text(c->out, parameter->of_view(c->view));
    } else {
        resp_text(c->out, parameter->text);
    }
}

void redis_local_config_get(struct redis_local_call *c)
{
    struct found found[PARAMETERS_N] = {0};
    size_t n = 0;
    for (uint32_t a = 2; a < c->n; a++) {
        find_parameters(c->args[a], found);
    }
    for (unsigned i = 0; i < PARAMETERS_N; i++) {
        if (found[i].asked_for) {
            n++;
        }
    }
    resp_map(c->out, n);
    for (unsigned i = 0; i < PARAMETERS_N; i++) {
        if (found[i].asked_for) {
            resp_bulk(c->out, found[i].name);
            reply_parameter(c, parameter_for(c->client, &parameters[i]));
        }
    }
}
