/* status and lag: the statuses of all nodes, combined for the whole cluster. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "tools/wbclient/admin/advice.h"
#include "tools/wbclient/admin/brief.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/admin/node_view.h"
#include "tools/wbclient/output.h"
#include "tools/wbclient/admin/status_view.h"
#include "tools/wbclient/tls.h"

struct view status_leader(const struct wbcache_status *status, uint32_t group)
{
    struct view best = {NULL, NULL};
    for (size_t i = 0; i < status->n_nodes; i++) {
        const struct wbcache_node_status *node = &status->nodes[i];
        const struct wbcache_group_status *g = group < node->n_groups ? &node->groups[group] : NULL;
        if (g != NULL && strcmp(g->role, "leader") == 0 &&
            (best.group == NULL || g->term > best.group->term)) {
            best = (struct view){node, g};
        }
    }
    return best;
}

uint32_t status_group_count(const struct wbcache_status *status)
{
    uint32_t count = 0;
    for (size_t i = 0; i < status->n_nodes; i++) {
        if (status->nodes[i].code == WBCACHE_OK && status->nodes[i].group_count > count) {
            count = status->nodes[i].group_count;
        }
    }
    return count < LIMIT_GROUPS ? count : LIMIT_GROUPS;
}

uint32_t status_ready_groups(const struct wbcache_status *status)
{
    uint32_t ready = 0;
    for (uint32_t group = 0; group < status_group_count(status); group++) {
        const struct wbcache_group_status *g = status_leader(status, group).group;
        if (g != NULL && g->ready) {
            ready++;
        }
    }
    return ready;
}

uint64_t status_lag(const struct wbcache_group_status *g)
{
    return g->applied_index > g->flushed_index ? g->applied_index - g->flushed_index : 0;
}

const char *status_advice(const struct wbcache_group_status *g)
{
    return problem_flush_advice(
        strcmp(g->flush_state, "halted") == 0 ? "halt" : g->flush_error_class, g->flush_error);
}

const struct wbcache_group_details *status_replica(
    const struct wbcache_status *status, size_t node, uint32_t group)
{
    const struct wbcache_group_details *details = wbcache_group_details(status, node, group);
    return details != NULL && details->held ? details : NULL;
}

uint32_t status_groups_held(const struct wbcache_status *status, const struct wbcache_node_status *node)
{
    const struct wbcache_node_details *details = wbcache_node_details(status, (size_t)(node - status->nodes));
    return details != NULL ? details->groups_held : 0;
}

uint64_t status_set_aside(const struct wbcache_status *status, uint32_t group)
{
    const struct wbcache_node_status *leader = status_leader(status, group).node;
    return leader != NULL ? status_replica(status, (size_t)(leader - status->nodes), group)->set_aside : 0;
}

const struct wbcache_upgrade_status *status_upgrade(const struct wbcache_status *status)
{
    const struct wbcache_node_status *leader = status_leader(status, 0).node;
    return leader != NULL ? wbcache_node_details(status, (size_t)(leader - status->nodes))->upgrade : NULL;
}

/* ---- Printing for people ---- */

/* What follows the line of a node that answers. */
static const char *node_remark(const struct wbcache_status *status, const struct wbcache_node_status *node)
{
    if (status_groups_held(status, node) == 0) {
        return "  no group";
    }
    return node_view_votes(status, node->node_id) == 0 ? "  standby" : "";
}

/* On all ports for clients. An older node reports only its client port. */
static uint64_t count_connections(const struct wbcache_status *status, size_t node)
{
    struct arena arena;
    arena_init(&arena);
    const Wbrpc__StatusReply *reply = advice_reply(status, node, &arena);
    uint64_t sum = 0;
    for (size_t i = 0; reply != NULL && i < reply->n_ports; i++) {
        sum += reply->ports[i]->connections;
    }
    arena_deinit(&arena);
    return sum > 0 ? sum : status->nodes[node].connections;
}

int status_address_width(const struct wbcache_status *status)
{
    int width = 24;
    for (size_t i = 0; i < status->n_nodes; i++) {
        width = output_widen(width, status->nodes[i].client_address);
    }
    return width;
}

static void print_nodes(const struct wbcache_status *status, const struct brief *brief)
{
    int width = status_address_width(status);
    printf("%-5s %-*s %-6s %-9s %11s %10s %18s %7s\n", "node", width, "address", "up", "uptime",
        "connections", "memory", "cache", "to db");
    for (size_t i = 0; i < status->n_nodes; i++) {
        if (brief_hides_node(brief, i)) {
            continue;
        }
        const struct wbcache_node_status *n = &status->nodes[i];
        char id[24] = "?", database[24] = "-";
        if (n->node_id != 0) {
            snprintf(id, sizeof id, "%" PRIu64, n->node_id);
        }
        if (n->code == WBCACHE_OK) {
            char cache[80] = "-";
            if (n->memory_max_bytes != 0) { /* the cached keys, as a share of memory_max */
                snprintf(cache, sizeof cache, "%s (%.0f %%)", human_bytes(n->cache_bytes).s,
                    100.0 * (double)n->cache_bytes / (double)n->memory_max_bytes);
            }
            if (n->database_connections != 0) {
                snprintf(database, sizeof database, "%" PRIu32 "/%" PRIu32, n->database_connections_used,
                    n->database_connections);
            }
            printf("%-5s %-*s %-6s %-9s %11" PRIu64 " %10s %18s %7s%s\n", id, width, n->client_address, "yes",
                human_ms(n->uptime_ms).s, count_connections(status, i), human_bytes(n->memory_bytes).s, cache,
                database, node_remark(status, n));
        } else {
            printf("%-5s %-*s no     (%s)\n", id, width, n->client_address, wbcache_code_name(n->code));
        }
    }
}

static void print_group_header(void)
{
    printf("\n%-5s %-9s %-5s %6s %10s %10s %8s %8s %10s %8s  %s\n", "group", "role", "node", "term",
        "applied", "flushed", "lag", "dirty", "bytes", "oldest", "flush");
}

static void print_group_status(const struct wbcache_node_status *node, const struct wbcache_group_status *g)
{
    bool paused = g->settings.paused && strcmp(g->flush_state, "active") == 0;
    bool leader = strcmp(g->role, "leader") == 0;
    printf("%-5" PRIu32 " %-9s %-5" PRIu64 " %6" PRIu64 " %10" PRIu64 " %10" PRIu64 " %8" PRIu64 " %8" PRIu64
           " %10s %8s  %s%s\n",
        g->group, leader && !g->ready ? "starting" : g->role, node->node_id, g->term, g->applied_index,
        g->flushed_index, status_lag(g), g->dirty_entries, human_bytes(g->dirty_bytes).s,
        human_ms(g->oldest_dirty_ms).s, paused ? "paused" : g->flush_state,
        leader && !g->ready ? " (not ready)" : "");
}

static void print_followers(const struct wbcache_status *status, uint32_t group, struct view leader)
{
    for (size_t i = 0; i < status->n_nodes; i++) {
        const struct wbcache_node_status *node = &status->nodes[i];
        const struct wbcache_group_details *replica = status_replica(status, i, group);
        if (replica != NULL && node != leader.node) {
            struct wbcache_group_status shown = node->groups[group];
            if (node_ids_have(replica->standbys, node->node_id)) {
                shown.role = "standby";
            }
            print_group_status(node, &shown);
        }
    }
}

static void print_groups(const struct wbcache_status *status, const struct brief *brief, bool all)
{
    uint32_t n = status_group_count(status);
    print_group_header();
    for (uint32_t group = 0; group < n; group++) {
        if (brief_hides_group(brief, group)) {
            continue;
        }
        struct view leader = status_leader(status, group);
        if (leader.group != NULL) {
            print_group_status(leader.node, leader.group);
        } else {
            printf("%-5" PRIu32 " no leader answers\n", group);
        }
        if (all) {
            print_followers(status, group, leader);
        }
    }
}

/* End a line with the time that the retention covers. */
static void print_retention(const struct wbcache_group_details *g)
{
    if (g->retention_ms == 0) { /* also of a node that is too old to tell */
        puts("  -");
    } else if (g->retention_covers_ms < g->retention_ms) {
        printf("  %s of %s\n", human_ms(g->retention_covers_ms).s, human_ms(g->retention_ms).s);
    } else {
        printf("  %s\n", human_ms(g->retention_ms).s);
    }
}

/* Print up to which time PostgreSQL has each group's writes. That time comes from PostgreSQL's clock, and
 * "ago" compares it with this machine's clock. */
static void print_freshness(const struct wbcache_status *status)
{
    uint64_t now_ms = session_wall_ms();
    printf("\n%-5s %-27s %9s %9s %11s %8s %10s %10s %8s  %s\n", "group", "PostgreSQL is fresh as of", "ago",
        "set aside", "quarantined", "lost", "retained", "bytes", "batches", "covers");
    for (uint32_t group = 0; group < status_group_count(status); group++) {
        struct view leader = status_leader(status, group);
        const struct wbcache_group_status *g = leader.group;
        if (g == NULL) {
            continue;
        }
        bool known = g->fresh_as_of_ms != 0 && !g->recovering;
        const char *unknown = g->recovering ? "not before it has recovered" : "not known yet";
        uint64_t age_ms = now_ms > g->fresh_as_of_ms ? now_ms - g->fresh_as_of_ms : 0;
        printf("%-5" PRIu32 " %-27s %9s %9" PRIu64 " %11" PRIu64 " %8" PRIu64 " %10" PRIu64 " %10s %8" PRIu64,
            group, known ? human_time(g->fresh_as_of_ms).s : unknown, known ? human_age(age_ms).s : "-",
            status_set_aside(status, group), g->quarantined, g->lost, g->retained,
            human_bytes(g->retained_bytes).s, g->retained_batches);
        print_retention(status_replica(status, (size_t)(leader.node - status->nodes), group));
    }
}

/* Print the flush age of each group that is being written, and what that age saves. */
static void print_coalescing(const struct wbcache_status *status)
{
    const char *before = "\n";
    for (uint32_t group = 0; group < status_group_count(status); group++) {
        struct view leader = status_leader(status, group);
        if (leader.group == NULL) {
            continue;
        }
        uint64_t writes =
            status_replica(status, (size_t)(leader.node - status->nodes), group)->writes_per_100_rows;
        if (writes != 0) {
            printf("%sgroup %" PRIu32 ": the flush age is %s, and %.1f writes become one row\n", before,
                group, human_age(leader.group->settings.age_ms).s, (double)writes / 100);
            before = "";
        }
    }
}

/* Print for how long the groups that have write ids remember them. */
static void print_write_ids(const struct wbcache_status *status)
{
    const char *before = "\n";
    for (uint32_t group = 0; group < status_group_count(status); group++) {
        struct view leader = status_leader(status, group);
        if (leader.group == NULL) {
            continue;
        }
        const struct wbcache_group_details *g =
            status_replica(status, (size_t)(leader.node - status->nodes), group);
        if (g->write_ids != 0) {
            printf("%sgroup %" PRIu32 ": write ids are remembered for %s; there are %" PRIu64 ", in %s\n",
                before, group, human_ms(g->write_id_covers_ms).s, g->write_ids,
                human_bytes(g->write_id_bytes).s);
            before = "";
        }
    }
}

/* Print up to which time PostgreSQL has the writes of all groups. */
static void print_common_freshness(const struct wbcache_status *status)
{
    uint64_t fresh_ms = UINT64_MAX;
    for (uint32_t group = 0; group < status_group_count(status); group++) {
        const struct wbcache_group_status *g = status_leader(status, group).group;
        uint64_t known_ms = g != NULL && !g->recovering ? g->fresh_as_of_ms : 0;
        fresh_ms = known_ms < fresh_ms ? known_ms : fresh_ms;
    }
    if (fresh_ms == 0) {
        puts("Not every group can tell how fresh PostgreSQL is");
    } else {
        printf("PostgreSQL is fresh as of %s\n", human_time(fresh_ms).s);
    }
}

/* Print what the `discards` of mappings have given up in all groups, if anything. */
static void print_discards(const struct wbcache_status *status)
{
    uint64_t orphans = 0, duplicates = 0, waiting = 0;
    for (uint32_t group = 0; group < status_group_count(status); group++) {
        const struct wbcache_node_status *leader = status_leader(status, group).node;
        if (leader != NULL) {
            const struct wbcache_group_details *g =
                status_replica(status, (size_t)(leader - status->nodes), group);
            orphans += g->discarded_orphans;
            duplicates += g->discarded_duplicates;
            waiting += g->quarantined_to_discard;
        }
    }
    if (orphans + duplicates + waiting > 0) {
        printf("discarded orphans: %s  duplicates: %s  waiting in quarantine: %s\n", human_count(orphans).s,
            human_count(duplicates).s, human_count(waiting).s);
    }
}

struct dropped_counts status_dropped(const struct wbcache_status *status)
{
    struct dropped_counts most = {0};
    struct arena arena;
    arena_init(&arena);
    for (size_t i = 0; i < status->n_nodes; i++) {
        const Wbrpc__StatusReply *reply = advice_reply(status, i, &arena);
        if (reply != NULL && reply->has_dropped) {
            most.known = true;
            most.dropped = reply->dropped > most.dropped ? reply->dropped : most.dropped;
            most.in_doubt = reply->in_doubt > most.in_doubt ? reply->in_doubt : most.in_doubt;
        }
    }
    arena_deinit(&arena);
    return most;
}

static void print_dropped(const struct wbcache_status *status)
{
    struct dropped_counts counts = status_dropped(status);
    if (counts.dropped > 0 || counts.in_doubt > 0) {
        printf("dropped and recorded: %s  in doubt: %s\n", human_count(counts.dropped).s,
            human_count(counts.in_doubt).s);
    }
}

/* This is an operator's choice, so it is not among the problems. */
static void print_folders_in_memory(const struct wbcache_status *status)
{
    uint64_t ids[LIMIT_NODES];
    size_t n = 0;
    struct arena arena;
    arena_init(&arena);
    for (size_t i = 0; i < status->n_nodes && n < LIMIT_NODES; i++) {
        const Wbrpc__StatusReply *reply = advice_reply(status, i, &arena);
        if (reply != NULL && reply->folder_in_memory) {
            ids[n++] = reply->node_id;
        }
    }
    arena_deinit(&arena);
    if (n > 0) {
        struct buf nodes = {0};
        problem_write_ranges(ids, n, &nodes);
        printf("data folder in memory on node%s %s: unflushed writes can be lost if a majority loses power\n",
            n > 1 ? "s" : "", (const char *)nodes.data);
        buf_deinit(&nodes);
    }
}

static void print_briefly(const struct wbcache_status *status)
{
    struct problems problems;
    struct brief brief;
    advice_find(status, &problems);
    brief_choose(status, &problems, &brief);
    size_t up = 0;
    for (size_t i = 0; i < status->n_nodes; i++) {
        if (status->nodes[i].code == WBCACHE_OK) {
            up++;
        }
    }
    printf("nodes up: %zu/%zu  groups ready: %" PRIu32 "/%" PRIu32 "%s\n", up, status->n_nodes,
        status_ready_groups(status), status_group_count(status), problems.n == 0 ? "  no problems" : "");
    problems_deinit(&problems);
    advice_print(status);
    if (brief.hidden_nodes < status->n_nodes) {
        putchar('\n');
        print_nodes(status, &brief);
    }
    if (brief.hidden_groups < status_group_count(status)) {
        print_groups(status, &brief, false);
    }
    struct buf sums = {0};
    buf_printf(&sums, "\n");
    if (brief.hidden_nodes > 0) {
        brief_write_nodes(&brief, status, &sums);
        buf_printf(&sums, "\n");
    }
    if (brief.hidden_groups > 0) {
        brief_write_groups(&brief, status, &sums);
        buf_printf(&sums, "\n");
    }
    fputs((const char *)sums.data, stdout);
    buf_deinit(&sums);
    print_common_freshness(status);
    print_discards(status);
    print_dropped(status);
    print_folders_in_memory(status);
    puts("`wbclient status --all` lists every node and group");
}

/* ---- The commands ---- */

bool status_cluster_is_away(struct session *s)
{
    if (s->unanswered && s->cache != NULL) {
        struct wbcache_status *status;
        wbcache_set_deadline(s->cache, 0); /* the library's default: the user's deadline may be too short */
        s->unanswered = wbcache_status(s->cache, &status) != WBCACHE_OK || status_ready_groups(status) == 0;
        wbcache_set_deadline(s->cache, s->deadline_ms);
        wbcache_status_free(status);
    }
    return s->unanswered;
}

int command_status(struct session *s, const struct bytes *args, size_t n)
{
    bool all = n == 1;
    if (all && !bytes_equal(args[0], bytes_from_text("--all"))) {
        return session_usage(s, "usage: status [--all]");
    }
    struct wbcache_status *status;
    int code = wbcache_status(s->cache, &status);
    if (code != WBCACHE_OK) {
        wbcache_status_free(status);
        return output_failure(s, code);
    }
    if (s->json) {
        session_print_json(status_json(status));
    } else if (!all && brief_suits(status)) {
        print_briefly(status);
    } else {
        const struct brief nothing_hidden = {0};
        print_nodes(status, &nothing_hidden);
        print_groups(status, &nothing_hidden, all);
        print_freshness(status);
        print_coalescing(status);
        print_write_ids(status);
        print_discards(status);
        print_dropped(status);
        print_folders_in_memory(status);
        tls_print_status(status);
        advice_print(status);
    }
    bool serves = status_ready_groups(status) == status_group_count(status);
    wbcache_status_free(status);
    return serves ? EXIT_DONE : EXIT_FAILED;
}

struct lag {
    uint64_t entries;
    uint64_t dirty_entries;
    uint64_t dirty_bytes;
    uint64_t oldest_ms;
    uint32_t unled; /* groups without a leader, whose lag is unknown */
};

static void lag_add(struct lag *total, const struct wbcache_group_status *g)
{
    total->entries += status_lag(g);
    total->dirty_entries += g->dirty_entries;
    total->dirty_bytes += g->dirty_bytes;
    if (g->oldest_dirty_ms > total->oldest_ms) {
        total->oldest_ms = g->oldest_dirty_ms;
    }
}

static void print_lag_line(const char *what, const struct lag *l)
{
    printf("%-8s %8" PRIu64 " entries behind, %8" PRIu64 " dirty keys, %10s, oldest %s\n", what, l->entries,
        l->dirty_entries, human_bytes(l->dirty_bytes).s, human_ms(l->oldest_ms).s);
}

static json_t *group_lag_json(const struct lag *l)
{
    json_t *o = json_object();
    json_set_u64(o, "lag_entries", l->entries);
    json_set_u64(o, "dirty_entries", l->dirty_entries);
    json_set_u64(o, "dirty_bytes", l->dirty_bytes);
    json_set_u64(o, "oldest_dirty_ms", l->oldest_ms);
    return o;
}

int command_lag(struct session *s, const struct bytes *args, size_t n)
{
    struct wbcache_status *status;
    int code = wbcache_status(s->cache, &status);
    if (code != WBCACHE_OK) {
        wbcache_status_free(status);
        return output_failure(s, code);
    }
    struct lag total = {0};
    json_t *groups = json_array();
    for (uint32_t group = 0; group < status_group_count(status); group++) {
        struct view leader = status_leader(status, group);
        struct lag one = {.unled = leader.group == NULL};
        if (leader.group != NULL) {
            lag_add(&one, leader.group);
            lag_add(&total, leader.group);
        }
        total.unled += one.unled;
        if (s->json) {
            json_t *o = group_lag_json(&one);
            json_set_u64(o, "group", group);
            json_object_set_new(o, "known", json_boolean(!one.unled));
            json_array_append_new(groups, o);
        } else {
            char name[24];
            snprintf(name, sizeof name, "group %" PRIu32, group);
            if (one.unled) {
                printf("%-8s has no leader: its lag is not known\n", name);
            } else {
                print_lag_line(name, &one);
            }
        }
    }
    if (s->json) {
        session_print_json(json_pack(
            "{s:o, s:o, s:i}", "groups", groups, "total", group_lag_json(&total), "unled", (int)total.unled));
    } else {
        json_decref(groups);
        print_lag_line(total.unled == 0 ? "total" : "known", &total);
    }
    wbcache_status_free(status);
    return total.unled == 0 ? EXIT_DONE : EXIT_FAILED;
}
