/* Nodes that may open few files, and more clients than that: first a node that knows its limit and keeps
 * files for its own work, then one whose limit is lowered while it runs. It logs this once, does not spin,
 * and recovers. */
#include "cluster-tests/harness/attackers/siege.h"

#include <dirent.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>

#include "proto/base/status.h"

enum {
    FILES_MAX = 640,        /* of each process that the test starts */
    MANY_CONNECTIONS = 300, /* more than fit beside a node's own files */
    FILES_SPARE = 12,       /* for the node whose limit is lowered */
    LATE_CONNECTIONS = 60,
    WATCH_MS = 2000,
    AWAIT_MS = 30000,
    CPU_GROWTH_MAX_PERCENT = 15, /* of a core */
};

static unsigned log_lines(struct siege *g, long place, const char *event)
{
    unsigned n = 0;
    while ((place = cluster_log_find(
                &g->scenario->cluster, g->node, place, (const char *const[]){event, NULL})) >= 0) {
        n++;
    }
    return n;
}

/* ---- A node that knows how many files it may open ---- */

static bool some_are_refused(const struct attack_report *r, void *data)
{
    (void)data;
    return r->goodbyes[STATUS_OVERLOADED] > 0 && r->ended == r->goodbyes[STATUS_OVERLOADED];
}

static void a_node_keeps_files_for_its_own_work(struct siege *g)
{
    say("%d connections at nodes that may open %d files", MANY_CONNECTIONS, FILES_MAX);
    assert_int_equal(log_lines(g, 0, " few-files "), 1);
    long place = cluster_log_place(&g->scenario->cluster, g->node);
    struct attacker *a = siege_attack(g, &(struct attack){.connections = MANY_CONNECTIONS});
    siege_await(g, a, "some connections are refused as OVERLOADED", AWAIT_MS, some_are_refused, NULL);
    siege_expect_steady(g, "with too many connections", WATCH_MS);
    struct attack_report r = attacker_report(a);
    siege_say_report(&r);
    attacker_stop(a);
    siege_wait_alone(g);
    assert_int_equal(log_lines(g, place, " clients-at-capacity "), 1);
    assert_int_equal(log_lines(g, place, " accept-failed "), 0);
}

/* ---- A node that runs out of them ---- */

/* Return the limit that allows @pid to open @spare more files: so many descriptors below it are free. */
static rlim_t limit_with_spare(pid_t pid, unsigned spare)
{
    char path[64];
    bool open[FILES_MAX] = {false};
    snprintf(path, sizeof path, "/proc/%d/fd", (int)pid);
    DIR *dir = opendir(path);
    assert_non_null(dir);
    for (struct dirent *entry; (entry = readdir(dir)) != NULL;) {
        unsigned long n = strtoul(entry->d_name, NULL, 10);
        if (entry->d_name[0] != '.' && n < FILES_MAX) {
            open[n] = true;
        }
    }
    closedir(dir);
    rlim_t limit = 0;
    for (; limit < FILES_MAX && (spare > 0 || open[limit]); limit++) {
        spare -= !open[limit];
    }
    return limit;
}

static void limit_files(pid_t pid, rlim_t n)
{
    struct rlimit limit;
    assert_int_equal(prlimit(pid, RLIMIT_NOFILE, NULL, &limit), 0);
    limit.rlim_cur = n;
    assert_int_equal(prlimit(pid, RLIMIT_NOFILE, &limit, NULL), 0);
}

/* Return how much of a core the node uses while only the steady clients call it. */
static unsigned cpu_percent(struct siege *g, const char *when)
{
    uint64_t before_ms = process_cpu_ms(g->pid);
    siege_window_begin(g);
    siege_window_pass(g, WATCH_MS);
    siege_window_end(g, when);
    unsigned percent = (unsigned)((process_cpu_ms(g->pid) - before_ms) * 100 / WATCH_MS);
    say("  the node used %u %% of a core", percent);
    return percent;
}

static bool one_answered(const struct attack_report *r, void *data)
{
    (void)data;
    return r->answers[STATUS_OK] + r->answers[STATUS_NOT_FOUND] > 0;
}

static void expect_new_clients_are_served(struct siege *g)
{
    struct attacker *a = siege_attack(g, &(struct attack){.connections = 1,
                                             .add_more = payload_add_get,
                                             .source = {.keys = 1, .keys_per_request = 1},
                                             .window = 1});
    siege_await(g, a, "a new client is answered", AWAIT_MS, one_answered, NULL);
    attacker_stop(a);
    siege_expect_steady(g, "with files again", WATCH_MS);
}

/* Open more connections to @port than the node has files. @event is logged once. NULL: nothing is logged,
 * because libuv accepts the connections of the peer port, and closes without an error those that it has no
 * file for. */
static void a_node_without_files_waits_for_them(
    struct siege *g, const char *name, const struct sockaddr_in *port, const char *event)
{
    unsigned usual = cpu_percent(g, "before");
    say("node %u may open %d more files, and %d connections to its %s port are opened", g->node, FILES_SPARE,
        LATE_CONNECTIONS, name);
    long place = cluster_log_place(&g->scenario->cluster, g->node);
    limit_files(g->pid, limit_with_spare(g->pid, FILES_SPARE));
    struct attacker *a = siege_attack(
        g, &(struct attack){.addresses = {*port}, .n_addresses = 1, .connections = LATE_CONNECTIONS});
    for (unsigned tries = 0; cpu_percent(g, "without files") > usual + CPU_GROWTH_MAX_PERCENT;) {
        scenario_measure_again(&tries, "the CPU time of a node without files");
    }
    siege_expect_steady(g, "without files", WATCH_MS);
    unsigned lines = event == NULL ? 0 : log_lines(g, place, event);
    struct attack_report r = attacker_report(a);
    siege_say_report(&r);
    attacker_stop(a);
    siege_wait_alone(g);
    say("the connections are closed");
    expect_new_clients_are_served(g);
    limit_files(g->pid, FILES_MAX);
    assert_int_equal(lines, event == NULL ? 0 : 1);
}

SCENARIO_DEFAULTS(.groups = "3", .elections = true);

SCENARIO(a_node_without_files_recovers)
{
    struct siege g;
    const char *const settings[] = {NULL};
    siege_begin(&g, *state, settings);
    a_node_keeps_files_for_its_own_work(&g);
    a_node_without_files_waits_for_them(&g, "client", &g.client, " accept-failed ");
    a_node_without_files_waits_for_them(&g, "peer", &g.peer, NULL);
    siege_end(&g);
    siege_expect_same_leaders(&g);
    g.scenario->passed = true;
}

int main(int argc, char **argv)
{
    /* The nodes inherit the hard limit: tools/cluster raises their soft limit to it. */
    const struct rlimit files = {.rlim_cur = FILES_MAX, .rlim_max = FILES_MAX};
    if (setrlimit(RLIMIT_NOFILE, &files) != 0) {
        perror("few_files: cannot lower the limit of open files");
        return 1;
    }
    return scenario_main(argc, argv);
}
