#include "cluster-tests/harness/members.h"

#include <fnmatch.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/verify.h"

enum { KEYS = 1000, WRITES = 30, AWAIT_MS = 90000 };

void members_start_load(struct scenario *s)
{
    s->ledger = ledger_create("members", KEYS);
    s->load = load_start(&(struct load_config){.cluster = s->cluster.addresses,
        .ledger = s->ledger,
        .groups = s->cluster.groups,
        .threads = 16,
        .deadline_ms = 30000,
        .writes_per_second = load_rate(800)});
    assert_true(load_await(s->load, -1, WRITES, AWAIT_MS));
    load_watch_gaps(s->load);
}

void members_await_writes(struct scenario *s)
{
    assert_true(load_await(s->load, -1, WRITES, AWAIT_MS));
    say("  longest time without a write in any group: %" PRIu64 " ms", load_longest_gap_ms(s->load));
    load_watch_gaps(s->load);
}

void members_verify_load(struct scenario *s)
{
    struct load_numbers n = load_numbers(s->load);
    scenario_stop_load(s);
    verify_all(&s->cluster, s->ledger);
    assert_int_equal(n.unknown + n.refused, 0);
}

void members_expect(struct cluster *c, int code, const char *pattern, const char *format, ...)
{
    char line[512], output[32768], *rest = NULL;
    va_list args;
    va_start(args, format);
    vsnprintf(line, sizeof line, format, args);
    va_end(args);
    const char *words[PROGRAM_WORDS_MAX + 1] = {strtok_r(line, " \n", &rest)};
    for (unsigned i = 1; i < PROGRAM_WORDS_MAX; i++) {
        words[i] = strtok_r(NULL, " \n", &rest);
    }
    int ended = program_wbclient(c, words, output, sizeof output);
    if (ended != code || fnmatch(pattern, output, 0) != 0) {
        fail_msg("expected %d and '%s', got %d and: %s", code, pattern, ended, output);
    }
}

void members_join(struct cluster *c, unsigned replaced)
{
    char old[16], arguments[256];
    snprintf(old, sizeof old, "%u", replaced);
    assert_true(c->nodes < CLUSTER_NODES_MAX);
    unsigned id = ++c->nodes;
    assert_int_equal(
        cluster_tool(c, WORDS("add", replaced != 0 ? "--replaces" : NULL, old), arguments, sizeof arguments),
        0);
    for (int i = 0; i < 2; i++) { /* as after a lost answer */
        if (replaced != 0) {
            members_expect(c, 0, "*is gone*is joining*--join*", "node replace %u %u", replaced, id);
        } else {
            members_expect(c, 0, "*is joining*--join*", "node add %s", arguments);
        }
    }
    cluster_start_node(c, id, NULL);
    members_expect(c, 0, "*up to date*", "ready %u", id);
}

/* Its ports are below those that any test is given. */
void members_add_absent(struct cluster *c, unsigned id)
{
    char addresses[3][32];
    for (unsigned i = 0; i < 3; i++) {
        snprintf(addresses[i], sizeof addresses[i], "127.1.%u.%u:%u", id / 256, id % 256, i + 2);
    }
    struct wbcache_node_change add = {WBCACHE_NODE_ADD, id, 0, addresses[0], addresses[1], addresses[2]};
    struct wbcache *cache = cluster_open_cache(c, AWAIT_MS);
    if (wbcache_change_node(cache, &add, NULL) != WBCACHE_OK) {
        fail_msg("%s", wbcache_errmsg(cache));
    }
    wbcache_close(cache);
}

static bool ids_are(struct wbcache_node_ids set, const char *text)
{
    size_t wanted = 0, found = 0;
    for (char *end = NULL; *text != '\0'; text = end, wanted++) {
        uint64_t id = strtoull(text, &end, 10);
        for (size_t i = 0; i < set.n; i++) {
            found += set.ids[i] == id;
        }
    }
    return found == wanted && set.n == wanted;
}

static bool configurations_are(struct cluster *c, void *data)
{
    const char **wanted = data;
    struct wbcache_status *status = cluster_status(c);
    bool all = status != NULL;
    for (size_t i = 0; all && i < status->n_nodes; i++) {
        for (size_t g = 0; g < status->nodes[i].n_groups; g++) {
            const struct wbcache_group_details *replica = wbcache_group_details(status, i, g);
            if (replica->held) {
                all = all && !replica->changing && ids_are(replica->voters, wanted[0]) &&
                      ids_are(replica->standbys, wanted[1]);
            }
        }
    }
    wbcache_status_free(status);
    return all;
}

void members_await(struct cluster *c, const char *voters, const char *standbys)
{
    char what[128];
    snprintf(what, sizeof what, "every replica has the voters {%s} and the standbys {%s}", voters, standbys);
    cluster_wait(c, what, AWAIT_MS, configurations_are, (const char *[]){voters, standbys});
    say("  %s", what);
}
