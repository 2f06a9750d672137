/* The command `node`: show or change the member list. The leader of group 0 decides whether a change is
 * allowed. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "proto/cluster/cluster_nodes.h"
#include "proto/cluster/mode.h"
#include "tools/wbclient/admin/advice.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/admin/node_wait.h"
#include "tools/wbclient/admin/scale_check.h"
#include "tools/wbclient/output.h"

/* The leader needs up to an election timeout to notice that a node was stopped or started. Before sending a
 * change, wait up to this long for the leader to notice, or it might refuse the change on outdated
 * knowledge. */
enum { NOTICE_MS = 3000 };

/* Actions with the goal NODE_GOAL_LISTED take addresses. The other actions take --timeout or --no-wait. */
static const struct node_action {
    const char *name, *arguments;
    enum wbcache_node_action action;
    enum node_goal goal;
} actions[] = {
    {"add", "IDS --peer HOST:PORT --client HOST:PORT [--redis HOST:PORT] [--zone NAME] [--force]",
        WBCACHE_NODE_ADD, NODE_GOAL_LISTED},
    {"replace", "OLD NEW [--peer|--client|--redis HOST:PORT]... [--zone NAME]", WBCACHE_NODE_REPLACE,
        NODE_GOAL_LISTED},
    {"move", "ID [--peer|--client|--redis HOST:PORT]... [--zone NAME]", WBCACHE_NODE_MOVE, NODE_GOAL_LISTED},
    {"drain", "IDS [--timeout SECONDS | --no-wait]", WBCACHE_NODE_DRAIN, NODE_GOAL_DRAINED},
    {"undrain", "IDS [--timeout SECONDS | --no-wait]", WBCACHE_NODE_UNDRAIN, NODE_GOAL_SCALED},
    {"remove", "IDS [--timeout SECONDS | --no-wait]", WBCACHE_NODE_REMOVE, NODE_GOAL_GONE},
};

enum { PORT_PEER, PORT_CLIENT, PORT_REDIS, PORTS };

/* A parsed command. It makes one change for each of wait.ids, in their order. */
struct node_request {
    enum wbcache_node_action action;
    uint64_t replaced;            /* for replace: the old node */
    const char *addresses[PORTS]; /* of the first node; the ports of the others count up. NULL: not given */
    const char *zone;
    bool force;
    struct node_wait wait;
};

/* ---- list ---- */

static uint32_t groups_led_by(const struct wbcache_status *status, uint64_t id)
{
    uint32_t n = 0;
    for (uint32_t group = 0; group < status_group_count(status); group++) {
        const struct wbcache_node_status *leader = status_leader(status, group).node;
        if (leader != NULL && leader->node_id == id) {
            n++;
        }
    }
    return n;
}

static json_t *node_list_json(const struct wbcache_status *status)
{
    json_t *nodes = json_array();
    const struct wbcache_member *m;
    for (size_t i = 0; (m = wbcache_member(status, i)) != NULL; i++) {
        json_t *o = json_pack("{s:I, s:s, s:s, s:b, s:s, s:s, s:s}", "id", (json_int_t)m->id, "state",
            m->state, "role", node_view_role(status, m->id), "answers",
            node_view_answer(status, m->id) != NULL, "peer_address", m->peer_address, "client_address",
            m->client_address, "redis_address", m->redis_address);
        json_set_u64(o, "votes", node_view_votes(status, m->id));
        json_set_u64(o, "leads", groups_led_by(status, m->id));
        json_set_u64(o, "holds", node_view_held_groups(status, m->id));
        json_object_set_new(o, "zone", json_string(m->zone));
        json_array_append_new(nodes, o);
    }
    char why[NODE_VIEW_TEXT_BYTES] = "";
    bool settled = node_view_settled(status, why);
    return json_pack("{s:I, s:b, s:s, s:o, s:o}", "version", (json_int_t)wbcache_members_version(status),
        "settled", settled, "detail", why, "nodes", nodes, "problems", advice_json(status));
}

/* Zones and held groups mean nothing before the first `scale`, and are not shown then. */
static void node_list_print(const struct wbcache_status *status)
{
    bool placed = wbcache_placement(status) != NULL;
    int zone_width = 12, peer_width = 18, client_width = 18;
    const struct wbcache_member *m;
    for (size_t i = 0; (m = wbcache_member(status, i)) != NULL; i++) {
        zone_width = output_widen(zone_width, m->zone);
        peer_width = output_widen(peer_width, m->peer_address);
        client_width = output_widen(client_width, m->client_address);
    }
    printf("%-5s %-8s %-8s %-7s ", "node", "state", "role", "answers");
    if (placed) {
        printf("%-*s %5s ", zone_width, "zone", "holds");
    }
    printf("%5s %5s  %-*s %-*s %s\n", "votes", "leads", peer_width, "peer", client_width, "client",
        "redis (cluster mode)");
    for (size_t i = 0; (m = wbcache_member(status, i)) != NULL; i++) {
        printf("%-5" PRIu64 " %-8s %-8s %-7s ", m->id, m->state, node_view_role(status, m->id),
            node_view_answer(status, m->id) != NULL ? "yes" : "no");
        if (placed) {
            printf("%-*s %5" PRIu32 " ", zone_width, m->zone, node_view_held_groups(status, m->id));
        }
        printf("%5" PRIu32 " %5" PRIu32 "  %-*s %-*s %s\n", node_view_votes(status, m->id),
            groups_led_by(status, m->id), peer_width, m->peer_address, client_width, m->client_address,
            m->redis_address[0] != '\0' ? m->redis_address : "-");
    }
    advice_print(status);
}

static int node_list(struct session *s)
{
    struct wbcache_status *status;
    int code = wbcache_status(s->cache, &status), result = EXIT_DONE;
    if (code != WBCACHE_OK) {
        result = output_failure(s, code);
    } else if (wbcache_member(status, 0) == NULL) {
        result =
            session_fail(s, WBCACHE_INVALID, "the nodes are too old to have a list: see `wbclient status`");
    } else if (s->json) {
        session_print_json(node_list_json(status));
    } else {
        node_list_print(status);
    }
    wbcache_status_free(status);
    return result;
}

/* ---- Changes ---- */

static unsigned long port_of_address(const char *address)
{
    return strtoul(strrchr(address, ':') + 1, NULL, 10);
}

/* Parse the option at the beginning of @args. Returns the number of its words; 0: it is wrong. */
static size_t parse_address_option(const struct bytes *args, size_t n, struct node_request *r)
{
    static const char *const names[PORTS] = {"--peer", "--client", "--redis"};
    if (args_is(args[0], "--force") && r->action == WBCACHE_NODE_ADD) {
        r->force = true;
        return 1;
    }
    const char *value = n > 1 ? (const char *)args[1].data : "";
    if (args_is(args[0], "--zone") && r->zone == NULL && node_zone_is_valid(value)) {
        r->zone = value;
        return 2;
    }
    for (int port = 0; port < PORTS; port++) {
        if (args_is(args[0], names[port]) && r->addresses[port] == NULL && node_address_is_valid(value) &&
            port_of_address(value) + r->wait.ids.n - 1 <= UINT16_MAX) {
            r->addresses[port] = value;
            return 2;
        }
    }
    return 0;
}

static bool parse_addresses(const struct bytes *args, size_t n, struct node_request *r)
{
    for (size_t i = 0, words = 0; i < n; i += words) {
        words = parse_address_option(args + i, n - i, r);
        if (words == 0) {
            return false;
        }
    }
    if (r->action == WBCACHE_NODE_ADD) {
        return r->addresses[PORT_PEER] != NULL && r->addresses[PORT_CLIENT] != NULL;
    }
    return r->wait.ids.n == 1 && (r->action == WBCACHE_NODE_REPLACE || n > 0);
}

/* Parse the words after the action's name into @r. */
static bool parse_change(const struct bytes *args, size_t n, struct node_request *r)
{
    size_t ids = r->action == WBCACHE_NODE_REPLACE ? 2 : 1;
    if (n < ids || !args_ids(args[ids - 1], &r->wait.ids)) {
        return false;
    }
    if (ids == 2 && (!args_number(args[0], UINT32_MAX, &r->replaced) || r->replaced == 0)) {
        return false;
    }
    if (r->wait.goal == NODE_GOAL_LISTED) {
        return parse_addresses(args + ids, n - ids, r);
    }
    return node_wait_option(args + 1, n - 1, &r->wait) == n - 1;
}

/* Make the change for the node r->wait.ids.ids[@i]. Its addresses are written to @addresses. */
static struct wbcache_node_change change_of_node(
    const struct node_request *r, unsigned i, char addresses[PORTS][CLUSTER_NODE_ADDRESS_BYTES])
{
    const char *given[PORTS] = {NULL};
    for (int port = 0; port < PORTS; port++) {
        const char *first = r->addresses[port];
        if (first != NULL) {
            snprintf(addresses[port], CLUSTER_NODE_ADDRESS_BYTES, "%.*s:%lu",
                (int)(strrchr(first, ':') - first), first, port_of_address(first) + i);
            given[port] = addresses[port];
        }
    }
    uint64_t id = r->wait.ids.ids[i];
    return (struct wbcache_node_change){r->action, r->replaced != 0 ? r->replaced : id, id, given[PORT_PEER],
        given[PORT_CLIENT], given[PORT_REDIS]};
}

/* The peer address of a running node that has the newest list. */
static const char *join_address(const struct wbcache_status *status)
{
    const struct wbcache_member *m;
    for (size_t i = 0; (m = wbcache_member(status, i)) != NULL; i++) {
        const struct wbcache_node_status *node = node_view_answer(status, m->id);
        if (node != NULL && wbcache_node_details(status, (size_t)(node - status->nodes))->members_version ==
                                wbcache_members_version(status)) {
            return m->peer_address;
        }
    }
    return "HOST:PORT";
}

static bool node_is_to_start(const struct wbcache_status *status, uint64_t id)
{
    return node_view_is_joining(status, id) && node_view_answer(status, id) == NULL;
}

static void print_voters(const struct node_wait *w)
{
    printf("; the voters %s", w->goal == NODE_GOAL_LISTED ? "will be" : "are");
    const char *separator = " ";
    const struct wbcache_member *m;
    for (size_t i = 0; (m = wbcache_member(w->status, i)) != NULL; i++) {
        if (m->voter) {
            printf("%s%" PRIu64, separator, m->id);
            separator = ", ";
        }
    }
}

static void report_change(struct session *s, const struct node_request *r, uint64_t id)
{
    const struct wbcache_status *status = r->wait.status;
    const struct wbcache_member *m = node_view_member(status, id);
    const char *state = m != NULL ? m->state : "gone";
    bool to_start = node_is_to_start(status, id);
    if (s->json) {
        session_print_json(
            json_pack("{s:b, s:I, s:s, s:I, s:s*}", "ok", 1, "id", (json_int_t)id, "state", state, "version",
                (json_int_t)wbcache_members_version(status), "join", to_start ? join_address(status) : NULL));
        return;
    }
    printf("OK: ");
    if (r->action == WBCACHE_NODE_REPLACE) {
        printf("node %" PRIu64 " is gone, and ", r->replaced);
    }
    bool only_zone = r->addresses[PORT_PEER] == NULL && r->addresses[PORT_CLIENT] == NULL &&
                     r->addresses[PORT_REDIS] == NULL;
    if (to_start) {
        printf("node %" PRIu64 " is joining. Start it with an empty data folder, and wait for it:\n"
               "  wbnode --config FILE --join %s --id %" PRIu64 "\n"
               "  wbclient ready %" PRIu64 "\n",
            id, join_address(status), id, id);
    } else if (r->action == WBCACHE_NODE_MOVE && only_zone) {
        printf("node %" PRIu64 " is in the zone %s\n", id, r->zone);
    } else if (r->action == WBCACHE_NODE_MOVE) {
        printf("node %" PRIu64 " has the new addresses. Start it with its data folder.\n", id);
    } else {
        printf("node %" PRIu64 " is %s", id, state);
        if (wbcache_placement(status) == NULL) {
            print_voters(&r->wait);
        }
        putchar('\n');
    }
}

/* @ids is the word that named the nodes. */
static void report_changes(struct session *s, const struct node_request *r, const char *ids)
{
    const struct node_wait *w = &r->wait;
    bool all_to_start = true;
    for (unsigned i = 0; i < w->ids.n; i++) {
        all_to_start = all_to_start && node_is_to_start(w->status, w->ids.ids[i]);
    }
    if (all_to_start && w->ids.n > 1 && !s->json) {
        printf("OK: nodes %s are joining. Start each with an empty data folder, and wait for them:\n"
               "  wbnode --config FILE --join %s --id ID    (or: systemctl enable --now wbnode@ID)\n"
               "  wbclient ready %s\n",
            ids, join_address(w->status), ids);
        return;
    }
    for (unsigned i = 0; i < w->ids.n; i++) {
        report_change(s, r, w->ids.ids[i]);
    }
}

/* Return an address of @node, an element of @list, that @list has a second time; or NULL. */
static const char *address_used_twice(const struct cluster_nodes *list, const struct cluster_node *node)
{
    const char *own[PORTS] = {node->peer, node->client, node->redis};
    for (unsigned i = 0; i < list->n_nodes; i++) {
        const char *used[PORTS] = {list->nodes[i].peer, list->nodes[i].client, list->nodes[i].redis};
        for (int a = 0; a < PORTS && own[a][0] != '\0'; a++) {
            for (int b = 0; b < PORTS; b++) {
                if (own[a] != used[b] && strcasecmp(own[a], used[b]) == 0) {
                    return own[a];
                }
            }
        }
    }
    return NULL;
}

/* Try the additions of @r on @list, a copy. Returns an exit code. */
static int check_additions(struct session *s, const struct node_request *r, struct cluster_nodes *list)
{
    for (unsigned i = 0; i < r->wait.ids.n; i++) {
        char addresses[PORTS][CLUSTER_NODE_ADDRESS_BYTES];
        struct wbcache_node_change c = change_of_node(r, i, addresses);
        if (cluster_nodes_find(list, c.id) != NULL) {
            continue; /* the command may be repeated */
        }
        if (cluster_nodes_is_gone(list, c.id)) {
            return session_fail(s, WBCACHE_INVALID,
                "node %" PRIu64 " was removed, and an id is never used again: take %" PRIu64, c.id,
                cluster_nodes_next_id(list));
        }
        if (list->n_nodes == LIMIT_NODES) {
            return session_fail(s, WBCACHE_INVALID, "a cluster has at most %d nodes", LIMIT_NODES);
        }
        if ((c.redis_address != NULL) != (list->nodes[0].redis[0] != '\0')) {
            return session_fail(
                s, WBCACHE_INVALID, "give --redis if, and only if, the other nodes have that port");
        }
        const struct cluster_node *added =
            cluster_nodes_insert(list, c.id, c.peer_address, c.client_address, c.redis_address);
        const char *shared = address_used_twice(list, added);
        if (shared != NULL) {
            return session_fail(s, WBCACHE_INVALID,
                "node %" PRIu64 " would get the address %s, which is in use: choose other ports", c.id,
                shared);
        }
    }
    return EXIT_DONE;
}

static int check_retirements(
    struct session *s, const struct node_request *r, const struct cluster_nodes *list)
{
    const struct node_ids *ids = &r->wait.ids;
    for (unsigned i = 0; i < ids->n; i++) {
        if (cluster_nodes_find(list, ids->ids[i]) == NULL && !cluster_nodes_is_gone(list, ids->ids[i])) {
            return session_fail(
                s, WBCACHE_INVALID, "there is no node %" PRIu64 ": see `wbclient node list`", ids->ids[i]);
        }
    }
    unsigned replicas = cluster_up_nodes_min(list), left = 0;
    for (unsigned i = 0; i < list->n_nodes; i++) {
        if (list->nodes[i].state == NODE_UP && !node_ids_has(ids, list->nodes[i].id)) {
            left++;
        }
    }
    if (r->action != WBCACHE_NODE_UNDRAIN && left < replicas) {
        return session_fail(
            s, WBCACHE_INVALID, "%u replicas need %u nodes, %u would be left", replicas, replicas, left);
    }
    return EXIT_DONE;
}

/* More than LIMIT_REPLICAS nodes need a placement: begin one, as `scale --replicas 3` does. */
static int begin_placement(
    struct session *s, const struct wbcache_status *status, const struct node_request *r, unsigned new_nodes)
{
    json_t *reasons = scale_check(status, status_group_count(status), new_nodes, r->force);
    if (json_array_size(reasons) > 0) {
        json_array_insert_new(reasons, 0,
            json_string(
                "more than nine nodes need `wbclient scale`, which is refused (docs/operate/scaling.md)"));
    }
    int result = scale_check_report(s, reasons);
    json_decref(reasons);
    if (result != EXIT_DONE) {
        return result;
    }
    int code = wbcache_scale(s->cache, 0, 3, NULL);
    if (code != WBCACHE_OK) {
        return node_wait_report_failed_change(s, code);
    }
    if (!s->json) {
        session_say(s, "more than nine nodes: from now on each group is on three of them, as after `wbclient "
                       "scale --replicas 3`. This cannot be undone");
    }
    return EXIT_DONE;
}

/* The cluster decides on one node at a time. So look here for the mistakes that would stop a command for
 * several nodes halfway, or after it has begun a placement. Returns an exit code. */
static int prepare_changes(
    struct session *s, const struct wbcache_status *status, const struct node_request *r)
{
    struct cluster_nodes *list = status != NULL ? node_view_list(status) : NULL;
    if (list == NULL) {
        return EXIT_DONE; /* the change itself will say what is wrong */
    }
    int result = EXIT_DONE;
    unsigned before = list->n_nodes;
    if (r->action == WBCACHE_NODE_ADD && (r->wait.ids.n > 1 || before == LIMIT_REPLICAS)) {
        result = check_additions(s, r, list);
    } else if (r->wait.ids.n > 1) {
        result = check_retirements(s, r, list);
    }
    if (result == EXIT_DONE && list->n_nodes > LIMIT_REPLICAS && cluster_rules(list)->each_node_holds_all) {
        result = begin_placement(s, status, r, list->n_nodes - before);
    }
    free(list);
    return result;
}

static int send_changes(struct session *s, struct node_request *r)
{
    for (unsigned i = 0; i < r->wait.ids.n; i++) {
        char addresses[PORTS][CLUSTER_NODE_ADDRESS_BYTES];
        struct wbcache_node_change change = change_of_node(r, i, addresses);
        int code = wbcache_change_node_in_zone(s->cache, &change, r->zone, &r->wait.version);
        if (code != WBCACHE_OK) {
            int result = node_wait_report_failed_change(s, code);
            if (i > 0 && !s->json) {
                session_say(s, "the change was made for the nodes before node %" PRIu64, change.id);
            }
            return result;
        }
    }
    return EXIT_DONE;
}

static void warn_of_few_connections(struct session *s, const struct wbcache_status *status)
{
    struct scale_connections c = scale_check_connections(status, status_group_count(status), 0);
    char why[SCALE_LACK_BYTES];
    if (scale_check_lacks_connections(c, why) && !s->json) {
        session_say(s,
            "the cluster needs %" PRIu32 " connections, and %s: raise max_connections before you start more "
            "nodes",
            c.needed, why);
    }
}

/* In how many zones are nodes up? 0 without a placement, where zones mean nothing. */
static unsigned count_zones_in_use(const struct wbcache_status *status)
{
    unsigned zones = 0;
    const struct wbcache_member *m;
    bool placed = status != NULL && wbcache_placement(status) != NULL;
    for (size_t i = 0; placed && (m = wbcache_member(status, i)) != NULL; i++) {
        bool is_first = m->voter;
        for (size_t j = 0; j < i && is_first; j++) {
            is_first =
                !wbcache_member(status, j)->voter || strcmp(wbcache_member(status, j)->zone, m->zone) != 0;
        }
        if (is_first) {
            zones++;
        }
    }
    return zones;
}

/* Warn if a change has left a group to one zone. The cluster had @zones_before. */
static void warn_of_crowded_zone(
    struct session *s, const struct wbcache_status *status, unsigned zones_before)
{
    if (zones_before < 3 || s->json) {
        return;
    }
    if (count_zones_in_use(status) < 3) {
        session_say(s, "fewer than three zones are left, so the loss of one zone can stop a group");
        return;
    }
    struct problems problems;
    advice_find(status, &problems);
    for (size_t i = 0; i < problems.n; i++) {
        if (problems.items[i].kind == PROBLEM_FEW_ZONES) {
            session_say(s, "one zone has a majority of a group's voters, so its loss can stop that group: "
                           "see `wbclient status`");
        }
    }
    problems_deinit(&problems);
}

static int node_change(struct session *s, const struct node_action *a, const struct bytes *args, size_t n)
{
    struct node_request r = {.action = a->action, .wait.goal = a->goal};
    if (!parse_change(args, n, &r)) {
        return session_usage(s,
            "usage: node %s %s. Ids are from 1 on, in rising ranges such as 4-6,9; ports end at 65535",
            a->name, a->arguments);
    }
    if (r.action == WBCACHE_NODE_ADD) {
        scale_check_measure_room(s);
    }
    struct node_wait notice = {.goal = NODE_GOAL_NOTICED, .timeout_ms = NOTICE_MS};
    (void)node_wait_run(s, &notice);
    int result = prepare_changes(s, notice.status, &r);
    unsigned zones = count_zones_in_use(notice.status);
    wbcache_status_free(notice.status);
    if (result == EXIT_DONE) {
        result = send_changes(s, &r);
    }
    if (result == EXIT_DONE) {
        result = node_wait_for_change(s, &r.wait);
    }
    if (result == EXIT_DONE) {
        report_changes(s, &r, (const char *)args[0].data);
    }
    if (result == EXIT_DONE && r.action == WBCACHE_NODE_ADD) {
        warn_of_few_connections(s, r.wait.status);
    }
    if (result == EXIT_DONE) {
        warn_of_crowded_zone(s, r.wait.status, zones);
    }
    wbcache_status_free(r.wait.status);
    return result;
}

int command_node(struct session *s, const struct bytes *args, size_t n)
{
    if (n == 0 || (n == 1 && args_is(args[0], "list"))) {
        return node_list(s);
    }
    for (size_t i = 0; i < sizeof actions / sizeof *actions; i++) {
        if (args_is(args[0], actions[i].name)) {
            return node_change(s, &actions[i], args + 1, n - 1);
        }
    }
    return session_usage(s, "usage: node list|add|replace|move|drain|undrain|remove ...; see help node");
}
