/* Clients of three fronts send pipelines, while leaders change, old leaders stay unaware, connections break
 * and frames are late. Each client has keys of its own, so its replies must be those of a server that runs
 * its commands one by one. Only TRYAGAIN may fail a command, which must then have had no effect.
 *
 * WBCACHE_TEST_SEED chooses the first seed. A failure prints its seed. */
#include <inttypes.h>
#include <string.h>

#include "node/redis_port/commands/number.h"
#include "node/redis_port/parts.h"
#include "node/redis_port/test/relay_cluster.h"
#include "proto/test/seed.h"

enum { SEEDS = 150, STEPS = 2500, CLIENTS = 6, KEYS = 3, COMMANDS = 50 };

enum command_kind { INCR, GET, SET, SCRIPT, EXEC, COMMAND_KINDS };

struct sent_command {
    enum command_kind kind;
    unsigned key, value;
    const struct redis_call_of_test *call;
};

struct client {
    struct redis_bench *node;
    void *conn;
    struct sent_command sent[COMMANDS];
    unsigned n;
};

struct run {
    uint64_t seed, random;
    bool has_short_rounds; /* of one or two replies; and clients stop reading */
    struct relay_cluster cluster;
    struct client clients[CLIENTS];
    unsigned commands, overtaken;
};

static unsigned draw(struct run *run, unsigned n)
{
    return (unsigned)(redis_random_next(&run->random) % n);
}

static const struct redis_call_of_test *send_on_key(
    struct run *run, struct client *client, const char *before, unsigned key, const char *after)
{
    char words[128];
    snprintf(words, sizeof words, "%s c%u:%u%s", before, (unsigned)(client - run->clients), key, after);
    return redis_bench_send(client->node, client->conn, words);
}

static void send_command(struct run *run, struct client *client, enum command_kind kind, unsigned key)
{
    struct sent_command *s = &client->sent[client->n++];
    *s = (struct sent_command){.kind = kind, .key = key, .value = client->n * 1000};
    char value[16];
    snprintf(value, sizeof value, " %u", s->value);
    if (kind == EXEC) {
        redis_bench_send(client->node, client->conn, "MULTI");
        send_on_key(run, client, "INCR", key, "");
        send_on_key(run, client, "INCR", (key + 1) % KEYS, "");
        s->call = redis_bench_send(client->node, client->conn, "EXEC");
        return;
    }
    static const char *const before[] = {"INCR", "GET", "SET", "EVAL return(redis.call('incr',KEYS[1])) 1"};
    s->call = send_on_key(run, client, before[kind], key, kind == SET ? value : "");
}

static void send_pipeline(struct run *run)
{
    struct client *client = &run->clients[draw(run, CLIENTS)];
    for (unsigned n = 1 + draw(run, 4); n > 0 && client->n < COMMANDS - KEYS; n--) {
        send_command(run, client, (enum command_kind)draw(run, COMMAND_KINDS), draw(run, KEYS));
    }
}

static void take_step(struct run *run)
{
    struct relay_cluster *c = &run->cluster;
    unsigned a = draw(run, RELAY_NODES), b = (a + 1 + draw(run, 2)) % RELAY_NODES, what = draw(run, 1000);
    if (what < 45) {
        send_pipeline(run);
    } else if (what < 350) {
        redis_bench_turn(&c->nodes[a]);
    } else if (what < 750) {
        enum relay_side side = draw(run, 2) == 0 ? RELAY_FRONT : RELAY_BACK;
        for (unsigned n = 1 + draw(run, 8); n > 0 && relay_cluster_deliver(c, a, b, side); n--) {
        }
    } else if (what < 820) {
        relay_cluster_commit(c, 1);
    } else if (what < 840) {
        relay_cluster_catch_up(c, a);
    } else if (what < 880) {
        relay_cluster_inform(c, a);
    } else if (what < 886) {
        relay_cluster_elect(c, a, draw(run, 2));
    } else if (what < 892 && c->nodes[a].relay_states[b] == RELAY_OPEN) {
        relay_cluster_break(c, a, b);
    } else if (what < 950 && c->nodes[a].relay_states[b] != RELAY_OPEN) {
        relay_cluster_reopen(c, a, b);
    } else if (what >= 990 && run->has_short_rounds) {
        c->nodes[a].unread_conn = run->clients[draw(run, CLIENTS)].conn;
    } else {
        relay_cluster_pass(c, 3);
    }
}

static void heal(struct relay_cluster *c)
{
    for (unsigned a = 0; a < RELAY_NODES; a++) {
        relay_cluster_inform(c, a);
        c->nodes[a].unread_conn = NULL;
        for (unsigned b = 0; b < RELAY_NODES; b++) {
            if (a != b && c->nodes[a].relay_states[b] != RELAY_OPEN) {
                relay_cluster_reopen(c, a, b);
            }
        }
    }
    for (unsigned i = 0; i < 4; i++) {
        relay_cluster_settle(c);
    }
}

/* Run @s on @values, in which 0 is an absent key, and write the reply that it must have had. */
static void model_command(const struct sent_command *s, unsigned values[KEYS], char *reply, size_t len)
{
    unsigned *value = &values[s->key];
    if (s->kind == SET) {
        *value = s->value;
        snprintf(reply, len, "+OK\r\n");
    } else if (s->kind == EXEC) {
        unsigned first = ++*value, second = ++values[(s->key + 1) % KEYS];
        snprintf(reply, len, "*2\r\n:%u\r\n:%u\r\n", first, second);
    } else if (s->kind != GET) {
        snprintf(reply, len, ":%u\r\n", ++*value);
    } else if (*value == 0) {
        snprintf(reply, len, "$-1\r\n");
    } else {
        snprintf(reply, len, "$%d\r\n%u\r\n", snprintf(NULL, 0, "%u", *value), *value);
    }
}

static void check_client(struct run *run, const struct client *client)
{
    unsigned values[KEYS] = {0};
    for (unsigned i = 0; i < client->n; i++) {
        const struct sent_command *s = &client->sent[i];
        const char *got = s->call->done ? (const char *)s->call->reply.data : "no reply";
        char wanted[64];
        run->commands++;
        if (strncmp(got, "-TRYAGAIN ", 10) == 0) {
            run->overtaken++;
            continue;
        }
        model_command(s, values, wanted, sizeof wanted);
        if (strcmp(got, wanted) != 0) {
            fail_msg("seed %" PRIu64 ", client %u, command %u of kind %d: %s instead of %s", run->seed,
                (unsigned)(client - run->clients), i, s->kind, got, wanted);
        }
    }
}

static void run_seed(struct run *run)
{
    struct relay_cluster *c = &run->cluster;
    run->random = run->seed;
    relay_cluster_init(c);
    run->has_short_rounds = run->seed % 2 == 1;
    for (unsigned i = 0; run->has_short_rounds && i < RELAY_NODES; i++) {
        c->nodes[i].port->context.config.round_bytes = 6;
    }
    for (unsigned i = 0; i < CLIENTS; i++) {
        run->clients[i] = (struct client){
            .node = &c->nodes[i % RELAY_NODES], .conn = relay_cluster_connect(c, i % RELAY_NODES)};
    }
    for (unsigned i = 0; i < STEPS; i++) {
        take_step(run);
    }
    heal(c);
    for (unsigned i = 0; i < CLIENTS * KEYS; i++) { /* the last reads show a write that ran late */
        send_command(run, &run->clients[i / KEYS], GET, i % KEYS);
    }
    relay_cluster_settle(c);
    for (unsigned i = 0; i < CLIENTS; i++) {
        check_client(run, &run->clients[i]);
        redis_bench_disconnect(run->clients[i].node, run->clients[i].conn);
    }
    relay_cluster_deinit(c);
}

TEST(each_command_runs_once_and_in_the_order_of_its_keys)
{
    static struct run run;
    for (unsigned i = 0; i < SEEDS; i++) {
        run.seed = test_seed() + i;
        run_seed(&run);
    }
    print_message("%u commands, of which %u were overtaken\n", run.commands, run.overtaken);
    assert_in_range(run.overtaken, 1, run.commands / 10);
}
