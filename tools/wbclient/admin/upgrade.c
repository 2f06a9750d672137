/* upgrade: show the cluster's feature level, hold it, or let it rise. Each action then prints the state of
 * the upgrade. */
#include <inttypes.h>
#include <string.h>

#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/output.h"
#include "tools/wbclient/admin/brief.h"
#include "tools/wbclient/admin/status_view.h"

enum { POLL_MS = 200 };

/* The cluster's feature level: the lowest level of any group. A level never falls, so a group's level is the
 * highest that any of its replicas reports. A group that reports none is left out. */
static uint32_t upgrade_level_in_force(const struct wbcache_status *status)
{
    uint32_t lowest = 0;
    for (uint32_t group = 0; group < status_group_count(status); group++) {
        uint32_t level = 0;
        for (size_t i = 0; i < status->n_nodes; i++) {
            const struct wbcache_group_details *replica = status_replica(status, i, group);
            if (replica != NULL && replica->level > level) {
                level = replica->level;
            }
        }
        if (level != 0 && (lowest == 0 || level < lowest)) {
            lowest = level;
        }
    }
    return lowest;
}

/* The state of upgrades from the leader of group 0, or the state "unknown" with the reason. */
static struct wbcache_upgrade_status upgrade_describe(const struct wbcache_status *status)
{
    const struct wbcache_upgrade_status *upgrade = status_upgrade(status);
    if (upgrade != NULL) {
        return *upgrade;
    }
    const struct wbcache_group_status *leader = status_leader(status, 0).group;
    return (struct wbcache_upgrade_status){
        .state = "unknown",
        .detail = leader != NULL && leader->ready
                      ? "the leader of group 0 runs a version without feature levels"
                      : "group 0 has no ready leader; see `wbclient status`",
        .schema_error = "",
    };
}

static bool upgrade_is_complete(const struct wbcache_status *status)
{
    uint32_t level = upgrade_level_in_force(status);
    for (size_t i = 0; i < status->n_nodes; i++) {
        const struct wbcache_node_details *node = wbcache_node_details(status, i);
        if (node != NULL && node->level_max > level) {
            return false;
        }
    }
    /* The leader of group 0 must agree: it may know of a higher level on a node that does not answer us. */
    return strcmp(upgrade_describe(status).state, "current") == 0;
}

/* ---- Printing ---- */

static json_t *upgrade_json(const struct wbcache_status *status)
{
    struct wbcache_upgrade_status upgrade = upgrade_describe(status);
    json_t *o = json_object();
    json_set_u64(o, "level", upgrade_level_in_force(status));
    output_set_bytes(o, "state", bytes_from_text(upgrade.state));
    output_set_bytes(o, "detail", bytes_from_text(upgrade.detail));
    json_object_set_new(o, "held", json_boolean(upgrade.held));
    json_set_u64(o, "schema_version", upgrade.schema_version);
    output_set_bytes(o, "schema_error", bytes_from_text(upgrade.schema_error));
    json_t *nodes = json_array();
    for (size_t i = 0; i < status->n_nodes; i++) {
        const struct wbcache_node_details *details = wbcache_node_details(status, i);
        json_t *node = json_object();
        json_set_u64(node, "id", status->nodes[i].node_id);
        json_object_set_new(node, "address", json_string(status->nodes[i].client_address));
        json_object_set_new(node, "version", json_string(status->nodes[i].version));
        json_set_u64(node, "level_min", details != NULL ? details->level_min : 0);
        json_set_u64(node, "level_max", details != NULL ? details->level_max : 0);
        json_array_append_new(nodes, node);
    }
    json_object_set_new(o, "nodes", nodes);
    return o;
}

static void upgrade_print_cell(const char *text, size_t width)
{
    output_labeled(" ", text);
    printf("%*s", (int)(width - strnlen(text, width)), "");
}

static void upgrade_print_nodes(const struct wbcache_status *status)
{
    int width = status_address_width(status);
    printf("%-5s %-*s %-12s %s\n", "node", width, "address", "version", "levels");
    for (size_t i = 0; i < status->n_nodes; i++) {
        const struct wbcache_node_status *node = &status->nodes[i];
        const struct wbcache_node_details *details = wbcache_node_details(status, i);
        printf("%-5" PRIu64, node->node_id);
        upgrade_print_cell(node->client_address, (size_t)width);
        if (details == NULL) {
            printf(" does not answer (%s)\n", wbcache_code_name(node->code));
            continue;
        }
        upgrade_print_cell(node->version, 12);
        if (details->level_min != details->level_max) {
            printf(" %" PRIu32 " to", details->level_min);
        }
        printf(" %" PRIu32 "\n", details->level_max);
    }
}

static bool nodes_run_alike(const struct wbcache_status *status, size_t a, size_t b)
{
    const struct wbcache_node_details *first = wbcache_node_details(status, a);
    const struct wbcache_node_details *second = wbcache_node_details(status, b);
    if (first == NULL || second == NULL) {
        return first == second;
    }
    return first->level_min == second->level_min && first->level_max == second->level_max &&
           strcmp(status->nodes[a].version, status->nodes[b].version) == 0;
}

/* Print one line for all nodes that run the same version. */
static void upgrade_print_versions(const struct wbcache_status *status)
{
    printf("%-13s %-8s %s\n", "version", "levels", "nodes");
    bool printed[LIMIT_NODES] = {0};
    for (size_t i = 0; i < status->n_nodes; i++) {
        if (printed[i]) {
            continue;
        }
        uint64_t ids[LIMIT_NODES];
        size_t n = 0;
        for (size_t k = i; k < status->n_nodes; k++) {
            if (nodes_run_alike(status, i, k)) {
                printed[k] = true;
                ids[n++] = status->nodes[k].node_id;
            }
        }
        const struct wbcache_node_details *details = wbcache_node_details(status, i);
        const char *version = details != NULL ? status->nodes[i].version : "no answer";
        char levels[32] = "-";
        if (details != NULL) {
            snprintf(
                levels, sizeof levels, "%" PRIu32 " to %" PRIu32, details->level_min, details->level_max);
        }
        struct buf ranges = {0};
        problem_write_ranges(ids, n, &ranges);
        output_labeled("", version);
        printf("%*s %-8s %s\n", (int)(13 - strnlen(version, 13)), "", levels, (const char *)ranges.data);
        buf_deinit(&ranges);
    }
}

static void upgrade_print(const struct wbcache_status *status)
{
    struct wbcache_upgrade_status upgrade = upgrade_describe(status);
    printf("level   %" PRIu32, upgrade_level_in_force(status));
    output_labeled("\nstate   ", upgrade.state);
    output_labeled(": ", upgrade.detail);
    const char *held = "not known";
    if (status_upgrade(status) != NULL) {
        held = upgrade.held ? "yes" : "no";
    }
    printf("\nheld    %s\n", held);
    if (upgrade.schema_version != 0) {
        printf("schema  version %" PRIu32, upgrade.schema_version);
    } else {
        printf("schema  version not known");
    }
    if (upgrade.schema_error[0] != '\0') {
        output_labeled("; the migration failed: ", upgrade.schema_error);
    }
    puts("\n");
    if (brief_suits(status)) {
        upgrade_print_versions(status);
    } else {
        upgrade_print_nodes(status);
    }
}

/* Print @status; with @timed_out, also that `go` has failed. Returns the exit code. */
static int upgrade_report(struct session *s, const struct wbcache_status *status, bool timed_out)
{
    const char *message = "the upgrade is not complete; its state says what is in the way. The hold was "
                          "released all the same: the level rises as soon as it can, unless you run "
                          "`wbclient upgrade hold`";
    if (s->json) {
        json_t *o = upgrade_json(status);
        if (timed_out) {
            json_object_set_new(o, "error", json_string("TIMEOUT"));
            json_object_set_new(o, "message", json_string(message));
        }
        session_print_json(o);
    } else {
        upgrade_print(status);
        if (timed_out) {
            fflush(stdout);
            session_say(s, "TIMEOUT: %s", message);
        }
    }
    return timed_out ? EXIT_FAILED : EXIT_DONE;
}

/* ---- The actions ---- */

static int upgrade_show(struct session *s)
{
    struct wbcache_status *status;
    int code = wbcache_status(s->cache, &status);
    int result;
    if (code == WBCACHE_OK) {
        result = upgrade_report(s, status, false);
    } else {
        result = output_failure(s, code);
    }
    wbcache_status_free(status);
    return result;
}

/* Wait until the upgrade is complete. Keep waiting even in the state "blocked": that state may be outdated,
 * or be caused by a node that is just starting. */
static int upgrade_await(struct session *s, uint64_t until_ms)
{
    for (;;) {
        session_sleep_ms(POLL_MS);
        struct wbcache_status *status;
        int code = wbcache_status(s->cache, &status);
        bool complete = code == WBCACHE_OK && upgrade_is_complete(status);
        if (complete || session_now_ms() >= until_ms || s->signal != 0) {
            int result;
            if (code == WBCACHE_OK) {
                result = upgrade_report(s, status, !complete);
            } else {
                result = session_report(s, code, "the hold was released, but no node answers now");
            }
            wbcache_status_free(status);
            return result;
        }
        /* Repeat the `go` request, which makes the leader raise the level without its usual minute of
         * waiting. The earlier request may have expired, or the leader may have changed. */
        if (code == WBCACHE_OK && strcmp(upgrade_describe(status).state, "waiting") == 0) {
            (void)wbcache_upgrade_control(s->cache, false);
        }
        wbcache_status_free(status);
    }
}

int command_upgrade(struct session *s, const struct bytes *args, size_t n)
{
    if (n == 0 || (n == 1 && args_is(args[0], "status"))) {
        return upgrade_show(s);
    }
    uint64_t timeout_s = 0;
    bool timed =
        n == 3 && args_is(args[1], "--timeout") && args_number(args[2], 86400, &timeout_s) && timeout_s > 0;
    bool hold = n == 1 && args_is(args[0], "hold");
    bool go = (n == 1 || timed) && args_is(args[0], "go");
    if (!hold && !go) {
        return session_usage(s, "usage: upgrade [status], upgrade hold, or upgrade go [--timeout SECONDS]");
    }
    uint64_t until_ms = session_now_ms() + (timed ? timeout_s * 1000 : s->deadline_ms);
    int code = wbcache_upgrade_control(s->cache, hold);
    if (code != WBCACHE_OK) {
        return output_failure(s, code);
    }
    if (hold) {
        return upgrade_show(s);
    }
    return upgrade_await(s, until_ms);
}
