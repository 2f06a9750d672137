/* Hostile clients of the Redis port of one node, which leads a group: half commands, huge lengths, endless
 * transactions, pipelines whose replies are not read, clients that leave before they are answered, also
 * while the database is away. The node's memory stays within its limits, no leader is replaced, and all
 * calls of the other clients succeed (how long they took is printed). */
#include "cluster-tests/harness/attackers/siege.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/address.h"
#include "cluster-tests/harness/clients/redis_ask.h"
#include "cluster-tests/harness/clients/redis_call.h"

#define MIB ((uint64_t)1024 * 1024)

enum {
    CONNECTIONS_MAX = 1000,
    FRAME_TIMEOUT_MS = 2000,
    ATTACK_MS = 1000,
    FIELDS = 1000,
    FIELD_BYTES = 1000,
    HASHES = 4,
    WAITERS = 300,
    WAITS = 64,
    AWAIT_MS = 30000,
    CONNECTIONS_ALONE = 2, /* the test's own */
    TURNS_PER_SECOND = 10000,
};

/* limits.client_bytes as it is set below. MULTI may keep as much again, and over the limit each connection
 * may hold its share (rpc/server/rpc_server.h). */
#define CLIENT_BYTES (64 * MIB)
#define SHARE_BYTES  (64 * 1024)
/* malloc's pools and what they lose between large buffers that come and go, replies that are being written,
 * the log in memory. */
#ifdef __SANITIZE_ADDRESS__
#define SLACK_BYTES (64 * MIB + 512 * MIB) /* the sanitizer keeps freed memory for a while */
#else
#define SLACK_BYTES (64 * MIB)
#endif
#define GROWTH_MAX (2 * CLIENT_BYTES + CONNECTIONS_MAX * SHARE_BYTES + SLACK_BYTES)

/* ---- Payloads ---- */

/* A connection sends @begin once, and @repeat @times times. K at the start of a word stands for a key of the
 * group. */
struct redis_attack {
    const char *what;
    unsigned connections;
    const char *begin, *repeat;
    unsigned times;
    bool leaves; /* and comes back */
};

static const struct redis_attack attacks[] = {
    {"half a command", 900, "*3\r\n$3\r\nSET\r\n$1\r\na\r\n$100000\r\n", "0123456789", 500, false},
    {"a length of 512 MiB", 300, "*2\r\n$4\r\nECHO\r\n$536870912\r\n", "0123456789abcdef", 60000, false},
    {"invalid lengths", 300, "*3\r\n$3\r\nSET\r\n$99999999999\r\n", "", 0, true},
    {"a million empty arguments", 100, "*1000000\r\n", "$0\r\n\r\n", 1000000, false},
    {"2,147,483,647 arguments", 300, "*2147483647\r\n", "$0\r\n\r\n", 200000, false},
    {"a line without an end", 300, "SET a ", "\\x\"'", 20000, false},
    {"MULTI, and 40,000 small commands", 500, "MULTI\r\n", "*3\r\n$3\r\nSET\r\n$1\r\nK\r\n$1\r\nz\r\n", 40000,
        false},
    {"MULTI, and large commands", 200, "MULTI\r\n", "ECHO 0123456789012345678901234567890123456789\r\n",
        80000, false},
    {"WATCH of many keys", 300, "", "WATCH K K1 K2 K3 K4 K5 K6 K7\r\n", 400, false},
    {"500,000 PINGs", 20, "", "PING\r\n", 500000, false},
    {"500,000 GETs", 20, "", "GET K\r\n", 500000, false},
    {"hashes of 1 MiB", 100, "", "HGETALL Khash0\r\nHGETALL Khash1\r\nHGETALL Khash2\r\nHGETALL Khash3\r\n",
        100, false},
    {"unknown commands", 100, "",
        "SUBSCRIBE x\r\nMONITOR\r\nDEBUG SLEEP 9\r\nEVAL x 0\r\nFLUSHALL\r\nSHUTDOWN\r\n", 5000, false},
    {"HTTP", 200, "POST / HTTP/1.1\r\nHost: x\r\n\r\n", "", 0, true},
    {"long replies", 50, "", "KEYS *\r\nCLUSTER NODES\r\nCOMMAND DOCS\r\nCLIENT LIST\r\nINFO\r\n", 200,
        false},
    {"WATCH, MULTI, EXEC, WB.WAITFLUSH, then leave", 300,
        "WATCH K\r\nMULTI\r\nINCR K\r\nGET Knobody\r\nEXEC\r\nWB.WAITFLUSH K 0\r\n", "", 0, true},
};

/* Append @text, with @key in the place of each K that begins a word. */
static void add_with_key(struct buf *out, const char *text, const char *key)
{
    for (const char *c = text; *c != '\0'; c++) {
        bool here = *c == 'K' && c > text && (c[-1] == ' ' || c[-1] == '\n');
        buf_append(out, here ? key : c, here ? strlen(key) : 1);
    }
}

/* Append @a->repeat @a->times times. A key's length, written as $1 before it, is corrected. */
static void add_repeated(struct buf *out, const struct redis_attack *a, const char *key)
{
    struct buf once;
    char text[256], length[48];
    const char *bulk = strstr(a->repeat, "$1\r\nK");
    buf_init(&once);
    snprintf(text, sizeof text, "%s", a->repeat);
    if (bulk != NULL) {
        snprintf(length, sizeof length, "$%zu\r\nK", strlen(key));
        snprintf(text, sizeof text, "%.*s%s%s", (int)(bulk - a->repeat), a->repeat, length, bulk + 5);
    }
    add_with_key(&once, text, key);
    for (unsigned i = 0; i < a->times; i++) {
        buf_append(out, once.data, once.len);
    }
    buf_deinit(&once);
}

/* ---- Attacks ---- */

static struct sockaddr_in redis_address(struct siege *g)
{
    char all[REDIS_ASK_ADDRESSES_BYTES], *at = all;
    struct sockaddr_in address;
    redis_ask_addresses(&g->scenario->cluster, all);
    for (unsigned node = 1; node < g->node; node++) {
        at += strcspn(at, ",") + 1;
    }
    at[strcspn(at, ",")] = '\0';
    assert_true(address_parse(at, &address));
    return address;
}

static void attack_redis_port(
    struct siege *g, const struct sockaddr_in *address, const struct redis_attack *a)
{
    struct buf payload;
    buf_init(&payload);
    add_with_key(&payload, a->begin, g->prefix);
    add_repeated(&payload, a, g->prefix);
    siege_window_begin(g);
    struct attacker *attacker = siege_attack(g, &(struct attack){.addresses = {*address},
                                                    .n_addresses = 1,
                                                    .connections = a->connections,
                                                    .reading = ATTACK_NEVER_READS,
                                                    .payload = buf_bytes(&payload),
                                                    .leaves = a->leaves,
                                                    .turns_per_second = a->leaves ? TURNS_PER_SECOND : 0});
    siege_window_pass(g, ATTACK_MS);
    attacker_stop(attacker);
    buf_deinit(&payload);
    (void)siege_window_end(g, a->what);
    uint64_t growth = siege_growth_bytes(g);
    say("    %u connections; the node grew by %" PRIu64 " MiB; allowed: %" PRIu64 " MiB", a->connections,
        growth / MIB, GROWTH_MAX / MIB);
    assert_true(growth <= GROWTH_MAX);
}

static void store_hashes(struct siege *g, struct redis_ask *a)
{
    char value[FIELD_BYTES + 1], key[64], field[16];
    memset(value, 'v', FIELD_BYTES);
    value[FIELD_BYTES] = '\0';
    for (unsigned i = 0; i < HASHES; i++) {
        snprintf(key, sizeof key, "%shash%u", g->prefix, i);
        for (unsigned j = 0; j < FIELDS; j += 25) {
            const char *words[REDIS_ASK_WORDS_MAX] = {"HSET", key};
            char fields[25][sizeof field];
            for (unsigned k = 0; k < 25; k++) {
                snprintf(fields[k], sizeof fields[k], "f%u", j + k);
                words[2 + 2 * k] = fields[k];
                words[3 + 2 * k] = value;
            }
            redis_ask_expect(a, words, ":25");
        }
    }
}

/* ---- Waiting for the database ---- */

static bool only_the_test_is_connected(struct cluster *c, void *data)
{
    (void)c;
    struct reply r = redis_ask(data, (const char *const[]){"INFO", "clients", NULL});
    const char *at = memmem(r.text.data, r.text.len, "connected_clients:", strlen("connected_clients:"));
    assert_non_null(at);
    return strtoul(at + strlen("connected_clients:"), NULL, 10) <= CONNECTIONS_ALONE;
}

static void clients_that_leave_while_they_wait_are_forgotten(
    struct siege *g, const struct sockaddr_in *address, struct redis_ask *a)
{
    const struct redis_attack waits = {
        "WB.WAITFLUSH without the database, then leave", WAITERS, "", "WB.WAITFLUSH K 0\r\n", WAITS, true};
    char key[64];
    cluster_pg_stop(&g->scenario->cluster, false);
    snprintf(key, sizeof key, "%s", g->prefix);
    /* So INFO is asked at that node. */
    redis_ask_expect(a, (const char *const[]){"SET", key, "x", NULL}, "+OK");
    attack_redis_port(g, address, &waits);
    cluster_wait(&g->scenario->cluster, "the node has closed the connections of the clients that left",
        AWAIT_MS, only_the_test_is_connected, a);
    cluster_pg_start(&g->scenario->cluster);
}

SCENARIO_DEFAULTS(.groups = "3", .elections = true);

SCENARIO(hostile_clients_of_the_redis_port_disturb_no_others)
{
    struct siege g;
    struct redis_ask a;
    char timeout[48];
    snprintf(timeout, sizeof timeout, "limits.frame_timeout_ms=%d", FRAME_TIMEOUT_MS);
    const char *const settings[] = {"limits.client_bytes=64MiB", "limits.connections=1000", timeout, NULL};
    siege_begin(&g, *state, settings);
    struct sockaddr_in address = redis_address(&g);
    redis_ask_init(&a, &g.scenario->cluster);
    store_hashes(&g, &a);
    for (size_t i = 0; i < sizeof attacks / sizeof attacks[0]; i++) {
        attack_redis_port(&g, &address, &attacks[i]);
    }
    clients_that_leave_while_they_wait_are_forgotten(&g, &address, &a);
    siege_end(&g);
    siege_expect_same_leaders(&g);
    redis_ask_deinit(&a);
    g.scenario->passed = true;
}
