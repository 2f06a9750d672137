#include "cluster-tests/harness/faults.h"

#include <stdio.h>

#include "cluster-tests/harness/clients/asker.h"
#include "cluster-tests/harness/random.h"
#include "cluster-tests/harness/scenario.h"
#include "proto/base/clock.h"

enum {
    FIRST_AFTER_MAX_MS = 300,
    PAUSE_MIN_MS = 100, /* between two faults */
    PAUSE_MAX_MS = 700,
    DOWN_MIN_MS = 30,
    DOWN_MAX_MS = 600,
    STOPPED_MIN_MS = 80,
    STOPPED_MAX_MS = 1200, /* several election timeouts */
    ASK_MS = 200,
    TOOL_OUTPUT_BYTES = 4096,
};

static uint64_t random_between(struct faults *f, unsigned from_ms, unsigned to_ms)
{
    return from_ms + random_below(&f->random, to_ms - from_ms + 1);
}

static unsigned faulty_nodes(const struct faults *f)
{
    unsigned n = 0;
    for (unsigned node = 1; node <= f->cluster->nodes; node++) {
        n += f->nodes[node].state != FAULT_NONE ? 1 : 0;
    }
    return n;
}

static unsigned healthy_node(struct faults *f)
{
    unsigned node;
    do {
        node = 1 + random_below(&f->random, f->cluster->nodes);
    } while (f->nodes[node].state != FAULT_NONE);
    return node;
}

/* Ask a healthy node who leads @group, without waiting for a leader. Returns 0 when it does not know. */
static unsigned leader_of(struct faults *f, unsigned group)
{
    char address[ASKER_KEY_BYTES];
    asker_address(f->cluster, healthy_node(f), address);
    struct raw_client client;
    if (!raw_client_open(&client, address, ASK_MS)) {
        return 0;
    }
    Wbrpc__Request request = WBRPC__REQUEST__INIT;
    Wbrpc__Topology topology = WBRPC__TOPOLOGY__INIT;
    request.op_case = WBRPC__REQUEST__OP_TOPOLOGY;
    request.topology = &topology;
    request.has_groups_known = true;
    const Wbrpc__Response *response = raw_client_ask(&client, &request, ASK_MS);
    unsigned leader = 0;
    if (response != NULL && response->topology != NULL) {
        for (size_t i = 0; i < response->topology->n_groups; i++) {
            const Wbrpc__GroupLeader *g = response->topology->groups[i];
            leader = g->group == group ? (unsigned)g->leader_id : leader;
        }
    }
    raw_client_close(&client);
    return leader;
}

static unsigned choose_victim(struct faults *f)
{
    unsigned leader =
        random_below(&f->random, 5) == 0 ? 0 : leader_of(f, random_below(&f->random, f->cluster->groups));
    bool is_faulty = leader > f->cluster->nodes || f->nodes[leader].state != FAULT_NONE;
    return leader == 0 || is_faulty ? healthy_node(f) : leader;
}

static void cause_fault(struct faults *f)
{
    unsigned already = faulty_nodes(f);
    /* Two faulty nodes of three are rare, and three are another test's. */
    if (already > 1 || (already == 1 && random_below(&f->random, 5) != 0)) {
        return;
    }
    unsigned node = choose_victim(f);
    /* Without a quorum there is no hand-over. */
    unsigned way = random_below(&f->random, already > 0 ? 8 : 10);
    if (way < 4) {
        cluster_kill(f->cluster, node);
        f->nodes[node].state = FAULT_KILLED;
        f->nodes[node].until_ms = clock_boot_ms() + random_between(f, DOWN_MIN_MS, DOWN_MAX_MS);
        f->kills++;
    } else if (way < 8) {
        cluster_pause(f->cluster, node);
        f->nodes[node].state = FAULT_PAUSED;
        f->nodes[node].until_ms = clock_boot_ms() + random_between(f, STOPPED_MIN_MS, STOPPED_MAX_MS);
        f->pauses++;
    } else {
        cluster_stop_node(f->cluster, node);
        f->nodes[node].state = FAULT_STOPPED;
        f->nodes[node].until_ms = clock_boot_ms() + random_between(f, DOWN_MIN_MS, DOWN_MAX_MS);
        f->hand_overs++;
    }
    f->no_quorum += already > 0 ? 1 : 0;
}

/* Start @node without waiting until it answers. */
static void start_node_again(struct faults *f, unsigned node)
{
    char number[16];
    char output[TOOL_OUTPUT_BYTES];
    snprintf(number, sizeof number, "%u", node);
    const char *const arguments[] = {"restart", number, "--no-wait", NULL};
    if (cluster_tool(f->cluster, arguments, output, sizeof output) != 0) {
        fail_msg("node %u could not be started: %s", node, output);
    }
}

static void repair_node(struct faults *f, unsigned node)
{
    if (f->nodes[node].state == FAULT_PAUSED) {
        cluster_resume(f->cluster, node);
    } else if (f->nodes[node].state != FAULT_NONE) {
        start_node_again(f, node);
    }
    f->nodes[node].state = FAULT_NONE;
}

/* Repair the nodes whose time has come. Returns the time of the next repair. */
static uint64_t repair_due_nodes(struct faults *f, uint64_t now_ms)
{
    uint64_t next_ms = UINT64_MAX;
    for (unsigned node = 1; node <= f->cluster->nodes; node++) {
        if (f->nodes[node].state != FAULT_NONE && f->nodes[node].until_ms <= now_ms) {
            repair_node(f, node);
        }
        if (f->nodes[node].state != FAULT_NONE && f->nodes[node].until_ms < next_ms) {
            next_ms = f->nodes[node].until_ms;
        }
    }
    return next_ms;
}

void faults_init(struct faults *f, struct cluster *cluster)
{
    *f = (struct faults){.cluster = cluster, .random = 1};
}

void faults_run(struct faults *f, uint64_t seed, unsigned ms)
{
    f->random = random_state(seed, 0);
    uint64_t end_ms = clock_boot_ms() + ms;
    uint64_t next_fault_ms = clock_boot_ms() + random_below(&f->random, FIRST_AFTER_MAX_MS);
    uint64_t now_ms;
    while ((now_ms = clock_boot_ms()) < end_ms) {
        uint64_t wake_ms = repair_due_nodes(f, now_ms);
        if (now_ms >= next_fault_ms) {
            cause_fault(f);
            next_fault_ms = clock_boot_ms() + random_between(f, PAUSE_MIN_MS, PAUSE_MAX_MS);
            continue;
        }
        wake_ms = wake_ms < next_fault_ms ? wake_ms : next_fault_ms;
        wake_ms = wake_ms < end_ms ? wake_ms : end_ms;
        now_ms = clock_boot_ms();
        if (wake_ms > now_ms) {
            pass_ms((unsigned)(wake_ms - now_ms));
        }
    }
}

void faults_heal(struct faults *f)
{
    for (unsigned node = 1; node <= f->cluster->nodes; node++) {
        repair_node(f, node);
    }
    cluster_wait_ready(f->cluster);
}
