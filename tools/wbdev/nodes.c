/* Configures, starts, watches and stops the nodes. They are ordinary wbnode processes. */
#include "tools/wbdev/nodes.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "proto/base/buf.h"
#include "proto/base/clock.h"
#include "proto/level.h"
#include "proto/problems/problems.h"

enum { START_PATIENCE_MS = 60000, FLUSH_PATIENCE_MS = 10000, REFUSALS_SHOWN = 5, LONG_PATH = PATH_MAX + 32 };

/* wbnode is beside wbdev in the build, and in sbin once it is installed. */
static bool find_wbnode(char out[LONG_PATH])
{
    char own[PATH_MAX];
    if (realpath("/proc/self/exe", own) == NULL) {
        return complain("cannot read /proc/self/exe: %s", strerror(errno));
    }
    *strrchr(own, '/') = '\0';
    snprintf(out, LONG_PATH, "%s/wbnode", own);
    if (access(out, X_OK) != 0) {
        snprintf(out, LONG_PATH, "%s/../sbin/wbnode", own);
    }
    return access(out, X_OK) == 0 ||
           complain("wbnode is neither in %s nor in ../sbin. Build or install it with wbdev", own);
}

/* The folder and the database come from the environment: so they need no quoting, and no file has the
 * password. */
static bool write_node_config(const char *path, unsigned id, const struct settings *settings, bool is_open)
{
    FILE *file = fopen(path, "we");
    if (file == NULL) {
        return complain("cannot write %s: %s", path, strerror(errno));
    }
    const unsigned *ports = settings->ports;
    fprintf(file,
        "# Written by wbdev at each start.\n"
        "cluster = \"wbdev\"\nnode_id = %u\ndata_dir = \"${WBDEV_FOLDER}/node-%u\"\n"
        "database = \"${WBDEV_DATABASE}\"\nschema = \"%s\"\n"
        "groups = 1\nallow_flushdb = true\nwatch = true\nsole_writer = true\n"
        "flush { age_max_ms = 2000 }\nredis { request_timeout_ms = 4000 }\n"
        "limits { disk_free_min_bytes = \"16MiB\" nodes_in_cgroup = %d }\n",
        id, id, settings->schema, NODES + 1 /* a part for PostgreSQL */);
    static const char section[] =
        "node \"%u\" { peer = \"127.0.0.1:%u\" client = \"%s:%u\" redis = \"%s:%u\" }\n";
    fprintf(file, section, 1U, ports[PORT_PEER], settings->host, ports[PORT_CLIENT], settings->host,
        ports[PORT_CLUSTER]);
    fprintf(file, section, 2U, ports[PORT_PEER_2], "127.0.0.1", ports[PORT_CLIENT_2], "127.0.0.1",
        ports[PORT_CLUSTER_2]);
    fprintf(file, section, 3U, ports[PORT_PEER_3], "127.0.0.1", ports[PORT_CLIENT_3], "127.0.0.1",
        ports[PORT_CLUSTER_3]);
    if (id == 1 && is_open) {
        fprintf(file, "redis_plain_listen = \"%s:%u\"\n", settings->listen, ports[PORT_PLAIN]);
    }
    if (id == 1) {
        fprintf(file, "client_listen = \"%s:%u\"\n", settings->listen, ports[PORT_CLIENT]);
        fprintf(file, "http_listen = \"%s:%u\"\n", settings->listen, ports[PORT_HTTP]);
        fprintf(file, "redis_listen = \"%s:%u\"\n", settings->listen, ports[PORT_CLUSTER]);
    }
    return fclose(file) == 0 || complain("cannot write %s: %s", path, strerror(errno));
}

bool nodes_have_data(const struct folder *folder)
{
    char path[LONG_PATH];
    snprintf(path, sizeof path, "%s/node-1", folder->path);
    return access(path, F_OK) == 0;
}

bool nodes_run(struct nodes *nodes)
{
    for (unsigned i = 0; i < NODES; i++) {
        if (!child_runs(&nodes->processes[i])) {
            return child_report_end(&nodes->processes[i], "wbnode");
        }
    }
    return true;
}

/* What the nodes say about their group. */
struct group_news {
    bool is_led; /* all nodes know a leader that is ready */
    bool serves; /* and it holds the fence, and a new cluster has raised its level */
    bool halted;
    uint64_t unwritten;  /* keys that PostgreSQL lacks */
    uint64_t generation; /* of the mappings */
    char flush_error[600];
    char cluster_id[CLUSTER_ID_CHARS + 1];
};

static struct group_news ask_for_group_news(struct wbcache *cache)
{
    struct group_news news = {0};
    struct wbcache_status *status = NULL;
    size_t answers = wbcache_status(cache, &status) == WBCACHE_OK ? status->n_nodes : 0;
    unsigned with_leader = 0;
    for (size_t i = 0; i < answers; i++) {
        if (status->nodes[i].code != WBCACHE_OK || status->nodes[i].n_groups == 0) {
            continue;
        }
        const struct wbcache_group_status *g = &status->nodes[i].groups[0];
        if (g->leader_id != 0) {
            with_leader++;
        }
        if (g->leader_id == status->nodes[i].node_id) {
            bool flushes = strcmp(g->flush_state, "active") == 0 || strcmp(g->flush_state, "paused") == 0;
            news.is_led = g->ready;
            bool has_risen = wbcache_group_details(status, i, 0)->level > LEVEL_OF_GENESIS;
            news.serves = flushes && g->epoch > 0 && has_risen;
            news.generation = wbcache_maps(status)->generation;
            news.halted = strcmp(g->flush_state, "halted") == 0;
            news.unwritten = g->dirty_entries + g->quarantined;
            snprintf(news.flush_error, sizeof news.flush_error, "%s", g->flush_error);
            snprintf(news.cluster_id, sizeof news.cluster_id, "%s", status->nodes[i].cluster_id);
        }
    }
    news.is_led = news.is_led && with_leader == NODES;
    news.serves = news.serves && news.is_led;
    wbcache_status_free(status);
    return news;
}

bool nodes_have_leader(struct nodes *nodes)
{
    return ask_for_group_news(nodes->cache).is_led;
}

/* Connect through node 2, whose port no other program can have had. */
static bool connect_to_nodes(struct nodes *nodes, const struct settings *settings)
{
    char address[32];
    snprintf(address, sizeof address, "127.0.0.1:%u", settings->ports[PORT_CLIENT_2]);
    const struct wbcache_options options = {.deadline_ms = FLUSH_PATIENCE_MS};
    if (wbcache_open(&nodes->cache, address, &options) != WBCACHE_OK) {
        wbcache_close(nodes->cache);
        nodes->cache = NULL;
    }
    return nodes->cache != NULL;
}

static bool await_serving_nodes(struct nodes *nodes, const struct settings *settings, bool had_data)
{
    uint64_t deadline_ms = clock_boot_ms() + START_PATIENCE_MS;
    struct group_news news = {0};
    while (!news.serves) {
        if (news.halted && had_data) {
            return complain("the nodes cannot use the database: %s\nIf %s was made with another database, or "
                            "another run has used this one since, delete the folders node-* there, or the "
                            "container's volume. Their unflushed writes are then lost",
                news.flush_error, settings->data);
        }
        if (news.halted) {
            return complain("the nodes cannot use the database: %s", news.flush_error);
        }
        if (clock_boot_ms() > deadline_ms) {
            return complain("the nodes are not ready after a minute; %s%s. %s",
                settings->data != NULL ? "their logs are in " : "--data keeps their logs",
                settings->data != NULL ? settings->data : "", news.flush_error);
        }
        if (child_await_signal(20, NULL)) {
            return complain("interrupted");
        }
        if (!nodes_run(nodes)) {
            return false;
        }
        if (nodes->cache != NULL || connect_to_nodes(nodes, settings)) {
            news = ask_for_group_news(nodes->cache);
        }
    }
    memcpy(nodes->cluster_id, news.cluster_id, sizeof nodes->cluster_id);
    return true;
}

static bool start_one_node(struct nodes *nodes, unsigned id)
{
    const struct nodes_setup *setup = &nodes->setup;
    char program[LONG_PATH], config[LONG_PATH], adopt[64];
    snprintf(adopt, sizeof adopt, "--adopt=%s", setup->adopt_id);
    snprintf(config, sizeof config, "%s/node-%u.conf", setup->folder->path, id);
    if (!find_wbnode(program) || !write_node_config(config, id, setup->settings, setup->is_open)) {
        return false;
    }
    struct child *process = &nodes->processes[id - 1];
    *process = (struct child){.orphan_signal = SIGKILL};
    snprintf(process->log, sizeof process->log, "%s/node-%u.log", setup->folder->path, id);
    setenv("WBDEV_FOLDER", setup->folder->path, 1);
    setenv("WBDEV_DATABASE", setup->database, 1);
    setenv("WBDEV_CLUSTER_ID", setup->new_id, 1);
    child_start(process,
        (const char *[]){program, "--config", config, *setup->adopt_id != '\0' ? adopt : NULL, NULL});
    unsetenv("WBDEV_FOLDER");
    unsetenv("WBDEV_DATABASE");
    unsetenv("WBDEV_CLUSTER_ID");
    return true;
}

bool nodes_start(struct nodes *nodes, struct nodes_setup setup)
{
    nodes->setup = setup;
    bool had_data = nodes_have_data(setup.folder);
    for (unsigned id = 1; id <= NODES; id++) {
        if (!start_one_node(nodes, id)) {
            return false;
        }
    }
    return await_serving_nodes(nodes, setup.settings, had_data);
}

/* A reload cannot open a port, and a new cluster needs all its nodes. So node 1 starts a second time. */
bool nodes_open(struct nodes *nodes)
{
    if (nodes->setup.is_open) {
        return true;
    }
    nodes->setup.is_open = true;
    child_signal(&nodes->processes[0], SIGKILL);
    child_finish(&nodes->processes[0]);
    return start_one_node(nodes, 1) && await_serving_nodes(nodes, nodes->setup.settings, false);
}

bool nodes_await_maps(struct nodes *nodes, uint64_t generation)
{
    for (uint64_t deadline_ms = clock_boot_ms() + START_PATIENCE_MS; nodes_run(nodes);) {
        struct group_news news = ask_for_group_news(nodes->cache);
        if (news.serves && news.generation >= generation) {
            return true;
        }
        if (clock_boot_ms() > deadline_ms) {
            return complain("the nodes do not use the mappings after a minute. %s", news.flush_error);
        }
        if (child_await_signal(20, NULL)) {
            return complain("interrupted");
        }
    }
    return false;
}

static void name_refused_rows(struct wbcache *cache)
{
    struct wbcache_quarantine list = {.count = REFUSALS_SHOWN};
    wbcache_quarantine_list(cache, &list); /* on failure, the list is empty */
    for (size_t i = 0; i < list.n; i++) {
        struct buf text = {0};
        buf_append(&text, list.rows[i].key, list.rows[i].key_len);
        buf_printf(&text, ": %s", list.rows[i].message);
        problem_make_printable(&text);
        complain("PostgreSQL refuses the key %s", (const char *)text.data);
        buf_deinit(&text);
    }
}

bool nodes_flush(struct nodes *nodes, bool kept)
{
    child_signal(&nodes->processes[0], SIGTERM); /* it has the clients, who may still write */
    child_finish(&nodes->processes[0]);
    int code = wbcache_flush(nodes->cache);
    struct group_news news = ask_for_group_news(nodes->cache);
    if (code == WBCACHE_OK && news.unwritten == 0) {
        return true;
    }
    name_refused_rows(nodes->cache);
    const char *cause = news.flush_error;
    if (cause[0] == '\0') {
        cause =
            code == WBCACHE_OK ? "they are in quarantine, or clients still write" : "the flush is not done";
    }
    return complain("keys that PostgreSQL lacks: %" PRIu64 " (%s). %s", news.unwritten, cause,
        kept ? "The next start with this --data has them" : "They are lost; --data would have kept them");
}

/* SIGKILL loses nothing. After SIGTERM the leader would try for two seconds to hand over. */
void nodes_stop(struct nodes *nodes)
{
    wbcache_close(nodes->cache);
    for (unsigned i = 0; i < NODES; i++) {
        child_signal(&nodes->processes[i], SIGKILL);
    }
    for (unsigned i = 0; i < NODES; i++) {
        child_finish(&nodes->processes[i]);
    }
}
