#include "cluster-tests/harness/cluster.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster-tests/harness/guardian.h"
#include "cluster-tests/harness/scenario.h"
#include "proto/base/alloc.h"

enum { NODES = 3, GONE_MS = 90000, OUTPUT_BYTES = 16384 };

/* ---- tools/cluster ---- */

/* Read the start of the file @name in the cluster's folder. A missing file is empty. */
static void read_folder_file(const struct cluster *c, const char *name, char *text, size_t text_len)
{
    char path[192];
    snprintf(path, sizeof path, "%s/%s", c->dir, name);
    FILE *f = fopen(path, "r");
    size_t len = f == NULL ? 0 : fread(text, 1, text_len - 1, f);
    text[len] = '\0';
    if (f != NULL) {
        fclose(f);
    }
}

int cluster_tool(struct cluster *c, const char *const *arguments, char *output, size_t output_len)
{
    char path[192];
    snprintf(path, sizeof path, "%s/tool-output", c->dir);
    int code = guardian_run_tool(c->dir, arguments, path);
    read_folder_file(c, "tool-output", output, output_len);
    return code;
}

static void tool_or_fail(struct cluster *c, const char *const *arguments)
{
    char *output = xmalloc(OUTPUT_BYTES);
    int code = cluster_tool(c, arguments, output, OUTPUT_BYTES);
    if (code != 0) {
        printf("%s\n", output);
        free(output);
        fail_msg("tools/cluster %s ended with %d", arguments[0], code);
    }
    free(output);
}

static void tool_with_node(struct cluster *c, const char *command, unsigned node)
{
    char number[16];
    snprintf(number, sizeof number, "%u", node);
    tool_or_fail(c, (const char *const[]){command, number, NULL});
}

/* Copy the value of the line NAME='VALUE' of @text. The values that we need contain no quotes. */
static bool find_assignment(const char *text, const char *name, char *out, size_t out_len)
{
    size_t name_len = strlen(name);
    for (const char *line = text; line != NULL && *line != '\0';) {
        const char *end = strchr(line, '\n');
        size_t len = end == NULL ? strlen(line) : (size_t)(end - line);
        if (len > name_len && strncmp(line, name, name_len) == 0 && line[name_len] == '=') {
            const char *value = line + name_len + 1;
            size_t value_len = len - name_len - 1;
            if (value_len >= 2 && value[0] == '\'' && value[value_len - 1] == '\'') {
                value++;
                value_len -= 2;
            }
            snprintf(out, out_len, "%.*s", (int)value_len, value);
            return true;
        }
        line = end == NULL ? NULL : end + 1;
    }
    return false;
}

void cluster_refresh(struct cluster *c)
{
    char *output = xmalloc(OUTPUT_BYTES);
    int code = cluster_tool(c, (const char *const[]){"env", NULL}, output, OUTPUT_BYTES);
    char pids[12 * CLUSTER_NODES_MAX] = "";
    char pg_pid[32] = "0";
    bool complete = code == 0 &&
                    find_assignment(output, "WBCACHE_CLUSTER", c->addresses, sizeof c->addresses) &&
                    find_assignment(output, "WBCACHE_DATABASE", c->database, sizeof c->database) &&
                    find_assignment(output, "WBCACHE_PIDS", pids, sizeof pids) &&
                    find_assignment(output, "WBCACHE_PG_PID", pg_pid, sizeof pg_pid);
    find_assignment(output, "WBCACHE_NETNS", c->netns, sizeof c->netns);
    if (!complete) {
        printf("%s\n", output);
    }
    free(output);
    if (!complete) {
        fail_msg("the output of tools/cluster env is incomplete; it ended with %d", code);
    }
    c->pg_pid = (pid_t)strtol(pg_pid, NULL, 10);
    char *next = pids;
    for (unsigned node = 1; node <= c->nodes; node++) {
        c->pids[node] = (pid_t)strtol(next, &next, 10);
    }
}

/* ---- Start and stop ---- */

/* @command: "start" and up to 7 further arguments, which @options override. */
static void start_with(struct cluster *c, const char *const *command, const struct cluster_options *options)
{
    const char *arguments[24 + 2 * CLUSTER_SETTINGS_MAX];
    unsigned n = 0;
    for (; command[n] != NULL; n++) {
        arguments[n] = command[n];
    }
    if (options != NULL) {
        if (options->database != NULL) {
            arguments[n++] = "--database";
            arguments[n++] = options->database;
        }
        if (options->groups != NULL) {
            arguments[n++] = "--groups";
            arguments[n++] = options->groups;
        }
        if (options->zones != NULL) {
            arguments[n++] = "--zones";
            arguments[n++] = options->zones;
        }
        if (options->adopt) {
            arguments[n++] = "--adopt";
        }
        if (options->accept_loss) {
            arguments[n++] = "--accept-loss";
        }
        if (options->no_wait) {
            arguments[n++] = "--no-wait";
        }
        if (options->netns) {
            arguments[n++] = "--netns";
        }
        if (options->wbnode != NULL) {
            arguments[n++] = "--wbnode";
            arguments[n++] = options->wbnode;
        }
        for (unsigned i = 0; i < CLUSTER_SETTINGS_MAX && options->settings[i] != NULL; i++) {
            arguments[n++] = "--set";
            arguments[n++] = options->settings[i];
        }
    }
    arguments[n] = NULL;
    tool_or_fail(c, arguments);
    cluster_refresh(c);
}

static void start_first_time(struct cluster *c, const struct cluster_options *options)
{
    const char *command[8] = {"start"};
    unsigned n = 1;
    if (!scenario_defaults.old_release) {
        command[n++] = "--as-packaged";
    }
    if (!scenario_defaults.elections) {
        command[n++] = "--set";
        command[n++] = "raft.election_timeout_ms=2000";
    }
    if (scenario_defaults.groups != NULL) {
        command[n++] = "--groups";
        command[n] = scenario_defaults.groups;
    }
    start_with(c, command, options);
}

static unsigned read_groups_at_birth(const struct cluster *c)
{
    char text[1024], groups[16];
    read_folder_file(c, "cluster.conf", text, sizeof text);
    assert_true(find_assignment(text, "groups", groups, sizeof groups));
    return (unsigned)strtoul(groups, NULL, 10);
}

void cluster_start(struct cluster *c, const struct cluster_options *options)
{
    const char *tmp = getenv("TMPDIR");
    snprintf(c->dir, sizeof c->dir, "%s/wbcache-test-XXXXXX", tmp == NULL || strlen(tmp) > 40 ? "/tmp" : tmp);
    if (mkdtemp(c->dir) == NULL) {
        c->dir[0] = '\0';
        fail_msg("cannot create a folder in %s", tmp == NULL ? "/tmp" : tmp);
    }
    chmod(c->dir, 0711); /* for PostgreSQL's user */
    c->started = true;
    c->nodes = NODES;
    c->guardian_fd = guardian_start(c->dir);
    say("starting three nodes and PostgreSQL in %s", c->dir);
    start_first_time(c, options);
    c->groups = c->groups_at_birth = read_groups_at_birth(c);
    say("  ready; groups: %u", c->groups);
}

void cluster_start_again(struct cluster *c, const struct cluster_options *options)
{
    start_with(c, WORDS("start"), options);
}

void cluster_start_node(struct cluster *c, unsigned node, const struct cluster_options *options)
{
    char number[16];
    snprintf(number, sizeof number, "%u", node);
    start_with(c, WORDS("start", number), options);
}

void cluster_grow(struct cluster *c, unsigned nodes)
{
    assert_in_range(nodes, c->nodes, CLUSTER_NODES_MAX);
    tool_with_node(c, "grow", nodes);
    c->nodes = nodes;
    cluster_refresh(c);
}

void cluster_scale(struct cluster *c, unsigned groups)
{
    tool_with_node(c, "scale", groups);
    c->groups = groups;
}

void cluster_end(struct cluster *c, bool keep)
{
    if (!c->started) {
        return;
    }
    wbcache_close(c->control);
    c->control = NULL;
    char *output = xmalloc(OUTPUT_BYTES);
    int code = cluster_tool(c, (const char *const[]){keep ? "stop" : "destroy", NULL}, output, OUTPUT_BYTES);
    if (code != 0) {
        printf("%s\n", output);
    }
    free(output);
    guardian_end(c->guardian_fd);
    if (keep || code != 0) {
        say("the cluster's folder with all logs is kept: %s", c->dir);
    } else {
        guardian_remove_folder(c->dir);
    }
    c->started = false;
}

void cluster_kill(struct cluster *c, unsigned node)
{
    tool_with_node(c, "kill", node);
    c->pids[node] = 0;
}

void cluster_pause(struct cluster *c, unsigned node)
{
    tool_with_node(c, "pause", node);
}

void cluster_resume(struct cluster *c, unsigned node)
{
    tool_with_node(c, "resume", node);
}

void cluster_cut(struct cluster *c, unsigned node)
{
    tool_with_node(c, "cut", node);
}

void cluster_heal(struct cluster *c, unsigned node)
{
    tool_with_node(c, "heal", node);
}

void cluster_stop_node(struct cluster *c, unsigned node)
{
    tool_with_node(c, "stop", node);
    c->pids[node] = 0;
}

void cluster_empty_folder(struct cluster *c, unsigned node)
{
    char folder[192];
    snprintf(folder, sizeof folder, "%s/node-%u", c->dir, node);
    assert_int_equal(c->pids[node], 0);
    guardian_remove_folder(folder);
    assert_int_equal(mkdir(folder, 0700), 0);
}

void cluster_restart(struct cluster *c, unsigned node)
{
    tool_with_node(c, "restart", node);
    cluster_refresh(c);
}

static bool nothing_runs(struct cluster *c, void *data)
{
    (void)data;
    cluster_refresh(c);
    bool running = c->pg_pid != 0;
    for (unsigned node = 1; node <= c->nodes; node++) {
        running = running || c->pids[node] != 0;
    }
    return !running;
}

void cluster_kill_everything(struct cluster *c)
{
    cluster_refresh(c); /* the tool compares start times, so no pid is that of another process */
    for (unsigned node = 1; node <= c->nodes; node++) {
        if (c->pids[node] > 0) {
            kill(c->pids[node], SIGKILL);
        }
    }
    if (c->pg_pid > 0) {
        kill(c->pg_pid, SIGQUIT); /* PostgreSQL's immediate shutdown */
    }
    cluster_wait(c, "all processes are gone", GONE_MS, nothing_runs, NULL);
}

void cluster_pg_stop(struct cluster *c, bool immediate)
{
    tool_or_fail(c, (const char *const[]){"pg-stop", immediate ? "--immediate" : NULL, NULL});
    c->pg_pid = 0;
}

void cluster_pg_start(struct cluster *c)
{
    tool_or_fail(c, (const char *const[]){"pg-start", NULL});
    cluster_refresh(c);
}

void cluster_pg_restart(struct cluster *c, bool immediate)
{
    tool_or_fail(c, (const char *const[]){"pg-restart", immediate ? "--immediate" : NULL, NULL});
    cluster_refresh(c);
}
