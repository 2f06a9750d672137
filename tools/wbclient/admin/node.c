/* The command `node`: show or change the member list. The leader of group 0 decides whether a change is
 * allowed. */
#include <inttypes.h>
#include <string.h>

#include "proto/members.h"
#include "tools/wbclient/admin/advice.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/admin/node_wait.h"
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
    {"add", "ID --peer HOST:PORT --client HOST:PORT [--redis HOST:PORT]", WBCACHE_NODE_ADD, NODE_GOAL_LISTED},
    {"replace", "OLD NEW [--peer|--client|--redis HOST:PORT]...", WBCACHE_NODE_REPLACE, NODE_GOAL_LISTED},
    {"move", "ID --peer|--client|--redis HOST:PORT...", WBCACHE_NODE_MOVE, NODE_GOAL_LISTED},
    {"drain", "ID [--timeout SECONDS | --no-wait]", WBCACHE_NODE_DRAIN, NODE_GOAL_SETTLED},
    {"undrain", "ID [--timeout SECONDS | --no-wait]", WBCACHE_NODE_UNDRAIN, NODE_GOAL_SETTLED},
    {"remove", "ID [--timeout SECONDS | --no-wait]", WBCACHE_NODE_REMOVE, NODE_GOAL_GONE},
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
        json_array_append_new(nodes, o);
    }
    char why[NODE_VIEW_TEXT_BYTES] = "";
    bool settled = node_view_settled(status, why);
    return json_pack("{s:I, s:b, s:s, s:o, s:o}", "version", (json_int_t)wbcache_members_version(status),
        "settled", settled, "detail", why, "nodes", nodes, "problems", advice_json(status));
}

static void node_list_print(const struct wbcache_status *status)
{
    printf("%-5s %-8s %-8s %-7s %5s %5s  %-18s %-18s %s\n", "node", "state", "role", "answers", "votes",
        "leads", "peer", "client", "redis");
    const struct wbcache_member *m;
    for (size_t i = 0; (m = wbcache_member(status, i)) != NULL; i++) {
        printf("%-5" PRIu64 " %-8s %-8s %-7s %5" PRIu32 " %5" PRIu32 "  %-18s %-18s %s\n", m->id, m->state,
            node_view_role(status, m->id), node_view_answer(status, m->id) != NULL ? "yes" : "no",
            node_view_votes(status, m->id), groups_led_by(status, m->id), m->peer_address, m->client_address,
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

static bool parse_node_id(struct bytes word, uint64_t *id)
{
    return args_number(word, UINT32_MAX, id) && *id != 0;
}

static bool parse_addresses(const struct bytes *args, size_t n, struct wbcache_node_change *c)
{
    for (size_t i = 0; i < n; i += 2) {
        const char **address = NULL;
        if (args_is(args[i], "--peer")) {
            address = &c->peer_address;
        } else if (args_is(args[i], "--client")) {
            address = &c->client_address;
        } else if (args_is(args[i], "--redis")) {
            address = &c->redis_address;
        }
        if (address == NULL || *address != NULL || i + 1 == n ||
            !member_address_is_valid((const char *)args[i + 1].data)) {
            return false;
        }
        *address = (const char *)args[i + 1].data;
    }
    if (c->action == WBCACHE_NODE_ADD) {
        return c->peer_address != NULL && c->client_address != NULL;
    }
    return c->action == WBCACHE_NODE_REPLACE || n > 0;
}

/* Parse the words after the action's name into @c and @w. */
static bool parse_change(
    const struct bytes *args, size_t n, struct wbcache_node_change *c, struct node_wait *w)
{
    size_t ids = c->action == WBCACHE_NODE_REPLACE ? 2 : 1;
    if (n < ids || !parse_node_id(args[0], &c->id) || !parse_node_id(args[ids - 1], &c->new_id)) {
        return false;
    }
    w->id = c->new_id;
    if (w->goal == NODE_GOAL_LISTED) {
        return parse_addresses(args + ids, n - ids, c);
    }
    if (n == 2 && args_is(args[1], "--no-wait")) {
        w->goal = NODE_GOAL_LISTED;
        return true;
    }
    uint64_t timeout_s;
    if (n == 3 && args_is(args[1], "--timeout") && args_number(args[2], NODE_WAIT_MAX_S, &timeout_s)) {
        w->timeout_ms = timeout_s * 1000;
        return timeout_s > 0;
    }
    return n == 1;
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

static void report_change(struct session *s, const struct wbcache_node_change *c, const struct node_wait *w)
{
    const struct wbcache_member *m = node_view_member(w->status, w->id);
    const char *state = m != NULL ? m->state : "gone";
    bool to_start = node_view_is_joining(w->status, w->id) && node_view_answer(w->status, w->id) == NULL;
    if (s->json) {
        session_print_json(json_pack("{s:b, s:I, s:s, s:I, s:s*}", "ok", 1, "id", (json_int_t)w->id, "state",
            state, "version", (json_int_t)wbcache_members_version(w->status), "join",
            to_start ? join_address(w->status) : NULL));
        return;
    }
    printf("OK: ");
    if (c->action == WBCACHE_NODE_REPLACE) {
        printf("node %" PRIu64 " is gone, and ", c->id);
    }
    if (to_start) {
        printf("node %" PRIu64 " is joining. Start it with an empty data folder, and wait for it:\n"
               "  wbnode --config FILE --join %s --id %" PRIu64 "\n"
               "  wbclient ready %" PRIu64 "\n",
            w->id, join_address(w->status), w->id, w->id);
    } else if (c->action == WBCACHE_NODE_MOVE) {
        printf("node %" PRIu64 " has the new addresses. Start it with its data folder.\n", w->id);
    } else {
        printf("node %" PRIu64 " is %s; the voters %s", w->id, state,
            w->goal == NODE_GOAL_LISTED ? "will be" : "are");
        const char *separator = " ";
        for (size_t i = 0; (m = wbcache_member(w->status, i)) != NULL; i++) {
            if (m->voter) {
                printf("%s%" PRIu64, separator, m->id);
                separator = ", ";
            }
        }
        putchar('\n');
    }
}

static int report_failed_change(struct session *s, int code)
{
    int result = output_failure(s, code);
    if (s->unanswered && !s->json) {
        session_say(s, "the change may have been made all the same; it is safe to repeat the command");
    }
    return result;
}

static int node_change(struct session *s, const struct node_action *a, const struct bytes *args, size_t n)
{
    struct wbcache_node_change change = {.action = a->action};
    struct node_wait w = {.goal = a->goal, .timeout_ms = UINT64_C(1000) * NODE_WAIT_DEFAULT_S};
    if (!parse_change(args, n, &change, &w)) {
        return session_usage(s, "usage: node %s %s", a->name, a->arguments);
    }
    struct node_wait notice = {.goal = NODE_GOAL_NOTICED, .timeout_ms = NOTICE_MS};
    (void)node_wait_run(s, &notice);
    wbcache_status_free(notice.status);
    int code = wbcache_change_node(s->cache, &change, &w.version), result = EXIT_DONE;
    if (code != WBCACHE_OK) {
        return report_failed_change(s, code);
    }
    if (node_wait_run(s, &w)) {
        report_change(s, &change, &w);
    } else {
        result = session_fail(s, WBCACHE_TIMEOUT,
            "%s. The cluster goes on with the change; repeat the command to wait again", w.why);
    }
    wbcache_status_free(w.status);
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
