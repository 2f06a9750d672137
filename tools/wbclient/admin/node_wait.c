#include "tools/wbclient/admin/node_wait.h"

#include <inttypes.h>
#include <string.h>

#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/output.h"

enum { POLL_MS = 100, PROGRESS_MS = 1000 };

/* Set w->why to "node @id @what", such as "node 2 does not answer". Returns false. */
static bool wait_for_node(struct node_wait *w, uint64_t id, const char *what)
{
    snprintf(w->why, sizeof w->why, "node %" PRIu64 " %s", id, what);
    return false;
}

static bool leader_has_noticed(const struct wbcache_status *status)
{
    const struct wbcache_group_details *leader = node_view_leader(status, 0);
    for (size_t i = 0; leader != NULL && i < status->n_nodes; i++) {
        uint64_t id = status->nodes[i].node_id;
        if (!node_view_holds(status, id, 0)) {
            continue;
        }
        bool heard = (node_ids_have(leader->voters, id) || node_ids_have(leader->standbys, id)) &&
                     !node_ids_have(leader->silent, id);
        if (heard != (status->nodes[i].code == WBCACHE_OK)) {
            return false;
        }
    }
    return leader != NULL;
}

/* Whether node @id is up to date in every group that it holds, and may vote. Call only if every group has a
 * ready leader. */
static bool node_keeps_up(struct node_wait *w, uint64_t id)
{
    const struct wbcache_node_status *node = node_view_answer(w->status, id);
    if (node == NULL) {
        return wait_for_node(w, id, "does not answer");
    }
    uint32_t count = status_group_count(w->status);
    if (node->group_count != count || count > LIMIT_GROUPS) {
        return wait_for_node(w, id, "has another number of groups");
    }
    for (uint32_t group = 0; group < count; group++) {
        if (w->indexes[group] == 0) {
            w->indexes[group] = status_leader(w->status, group).group->commit_index;
        }
    }
    for (uint32_t group = 0; group < count; group++) {
        if (!node_view_holds(w->status, id, group)) {
            continue;
        }
        const struct wbcache_group_status *ours = &node->groups[group];
        const struct wbcache_group_status *leader = status_leader(w->status, group).group;
        char what[96];
        if (ours->term != leader->term || ours->leader_id == 0 ||
            node_ids_have(node_view_leader(w->status, group)->silent, id)) {
            snprintf(what, sizeof what, "has no contact with the leader of group %" PRIu32, group);
            return wait_for_node(w, id, what);
        }
        if (ours->applied_index < w->indexes[group]) {
            snprintf(what, sizeof what, "is %s log entries behind in group %" PRIu32,
                human_count(w->indexes[group] - ours->applied_index).s, group);
            return wait_for_node(w, id, what);
        }
    }
    const char *standing = wbcache_node_details(w->status, (size_t)(node - w->status->nodes))->standing;
    if (strcmp(standing, "voter") != 0 || node_view_is_joining(w->status, id)) {
        return wait_for_node(w, id, "began with an empty folder, and may not vote yet");
    }
    return true;
}

static bool node_is_in_cluster(const struct wbcache_status *status, uint64_t id)
{
    bool known = node_view_member(status, id) != NULL;
    for (size_t i = 0; i < status->n_nodes; i++) {
        known = known || status->nodes[i].node_id == id;
    }
    return known;
}

static bool restart_may_go_on(struct node_wait *w)
{
    const struct wbcache_status *status = w->status;
    for (unsigned i = 0; i < w->ids.n; i++) {
        if (!node_is_in_cluster(status, w->ids.ids[i])) {
            w->hopeless = node_view_leader(status, 0) != NULL; /* with no leader, the list may be outdated */
            return wait_for_node(w, w->ids.ids[i], "is not in the cluster: see `wbclient node list`");
        }
    }
    bool settled = node_view_settled(status, w->why);
    if (status_ready_groups(status) < status_group_count(status)) {
        return false;
    }
    for (unsigned i = 0; i < w->ids.n; i++) {
        if (!node_keeps_up(w, w->ids.ids[i])) {
            return false;
        }
    }
    if (!settled) {
        return false;
    }
    for (size_t i = 0; i < status->n_nodes; i++) {
        uint64_t id = status->nodes[i].node_id;
        if (node_view_votes(status, id) > 0 && !node_keeps_up(w, id)) {
            return false;
        }
    }
    return true;
}

/* While the list has fewer than three voters, the groups keep their old voters until another node is added.
 * The caller then does not wait for the groups to follow the list, which could take for ever. */
static bool list_has_enough_voters(const struct wbcache_status *status)
{
    unsigned voters = 0;
    for (size_t i = 0; wbcache_member(status, i) != NULL; i++) {
        if (wbcache_member(status, i)->voter) {
            voters++;
        }
    }
    return voters >= 3;
}

static bool groups_have_followed(struct node_wait *w)
{
    const struct wbcache_placement *placement = wbcache_placement(w->status);
    if (placement == NULL) {
        return !list_has_enough_voters(w->status) || node_view_settled(w->status, w->why);
    }
    if (w->goal == NODE_GOAL_SCALED) {
        w->hopeless = placement->paused;
        return node_view_scaled(w->status, w->why);
    }
    for (unsigned i = 0; i < w->ids.n; i++) {
        if (node_view_held_groups(w->status, w->ids.ids[i]) > 0) {
            char progress[NODE_VIEW_TEXT_BYTES] = "";
            (void)node_view_scaled(w->status, progress);
            snprintf(w->why, sizeof w->why, "node %" PRIu64 " still holds a group; %.580s", w->ids.ids[i],
                progress);
            return false;
        }
    }
    return true;
}

/* A recovered group serves only when its leader has compared the log with the fence row. */
static bool all_groups_flush(struct node_wait *w)
{
    for (uint32_t g = 0; g < status_group_count(w->status); g++) {
        const struct wbcache_group_status *led = status_leader(w->status, g).group;
        if (led == NULL || !led->ready) {
            snprintf(w->why, sizeof w->why, "group %" PRIu32 " has no leader", g);
            return false;
        }
        if (strcmp(led->flush_state, "active") != 0 && strcmp(led->flush_state, "resting") != 0) {
            snprintf(w->why, sizeof w->why, "group %" PRIu32 " waits for PostgreSQL%s%.500s", g,
                led->flush_error[0] != '\0' ? ": " : "", led->flush_error);
            return false;
        }
    }
    return true;
}

static bool goal_is_reached(struct node_wait *w)
{
    if (w->goal == NODE_GOAL_NOTICED) {
        return leader_has_noticed(w->status);
    }
    if (w->goal == NODE_GOAL_READY) {
        return restart_may_go_on(w);
    }
    if (wbcache_members_version(w->status) < w->version) {
        snprintf(w->why, sizeof w->why, "no node that answers has the new list");
        return false;
    }
    if (w->goal == NODE_GOAL_SERVING) {
        return all_groups_flush(w);
    }
    if (w->goal != NODE_GOAL_LISTED && !groups_have_followed(w)) {
        return false;
    }
    for (unsigned i = 0; w->goal == NODE_GOAL_GONE && i < w->ids.n; i++) {
        if (node_view_member(w->status, w->ids.ids[i]) != NULL) {
            return wait_for_node(w, w->ids.ids[i], "is still listed");
        }
    }
    return true;
}

size_t node_wait_option(const struct bytes *args, size_t n, struct node_wait *w)
{
    if (n == 0 || w->timeout_ms != 0 || w->goal == NODE_GOAL_LISTED) {
        return 0;
    }
    if (args_is(args[0], "--no-wait") && w->goal != NODE_GOAL_READY) {
        w->goal = NODE_GOAL_LISTED;
        return 1;
    }
    uint64_t timeout_s;
    if (n > 1 && args_is(args[0], "--timeout") && args_number(args[1], NODE_WAIT_MAX_S, &timeout_s) &&
        timeout_s > 0) {
        w->timeout_ms = timeout_s * 1000;
        return 2;
    }
    return 0;
}

/* Each poll asks every node, so a large cluster is polled less often. */
static unsigned poll_pause_ms(const struct wbcache_status *status)
{
    return status == NULL ? POLL_MS : POLL_MS * (1 + (unsigned)status->n_nodes / 10);
}

bool node_wait_run(struct session *s, struct node_wait *w)
{
    uint64_t timeout_ms = w->timeout_ms != 0 ? w->timeout_ms : UINT64_C(1000) * NODE_WAIT_DEFAULT_S;
    uint64_t said_ms = session_now_ms(), until_ms = said_ms + timeout_ms, newest_version = 0;
    char said[sizeof w->why] = "";
    for (;; session_sleep_ms(poll_pause_ms(w->status))) {
        wbcache_status_free(w->status);
        if (wbcache_status(s->cache, &w->status) != WBCACHE_OK) {
            snprintf(w->why, sizeof w->why, "no node answers");
        } else if (goal_is_reached(w)) {
            return true;
        } else if (w->timeout_ms == 0 && wbcache_placement(w->status) != NULL &&
                   wbcache_members_version(w->status) > newest_version) {
            newest_version = wbcache_members_version(w->status);
            until_ms = session_now_ms() + timeout_ms;
        }
        uint64_t now_ms = session_now_ms();
        if (w->hopeless || now_ms >= until_ms || s->signal != 0) {
            return false;
        }
        if (!s->json && now_ms - said_ms >= PROGRESS_MS && strcmp(said, w->why) != 0) {
            session_say(s, "waiting: %s", w->why);
            memcpy(said, w->why, sizeof said);
            said_ms = now_ms;
        }
    }
}

int node_wait_for_change(struct session *s, struct node_wait *w)
{
    if (node_wait_run(s, w)) {
        return EXIT_DONE;
    }
    if (w->hopeless) {
        return session_fail(
            s, WBCACHE_INVALID, "%s. The change is stored, and waits for `wbclient scale resume`", w->why);
    }
    return session_fail(s, WBCACHE_TIMEOUT,
        "%s. The cluster goes on with the change; repeat the command to wait again", w->why);
}

int node_wait_report_failed_change(struct session *s, int code)
{
    int result = output_failure(s, code);
    if (s->unanswered && !s->json) {
        session_say(s, "the change may have been made all the same; it is safe to repeat the command");
    }
    return result;
}

static void report_ready(const struct session *s, const struct wbcache_status *status, uint64_t id)
{
    const char *role = node_view_role(status, id);
    if (s->json) {
        session_print_json(json_pack("{s:b, s:I, s:s}", "ok", 1, "id", (json_int_t)id, "role", role));
    } else {
        printf("OK: node %" PRIu64 " is a %s and up to date, as are all voters\n", id, role);
    }
}

int command_ready(struct session *s, const struct bytes *args, size_t n)
{
    struct node_wait w = {.goal = NODE_GOAL_READY};
    if (!args_ids(args[0], &w.ids) || node_wait_option(args + 1, n - 1, &w) != n - 1) {
        return session_usage(
            s, "usage: ready IDS [--timeout SECONDS], with 1 to %d seconds", NODE_WAIT_MAX_S);
    }
    int result = EXIT_DONE;
    if (!node_wait_run(s, &w)) {
        result = session_fail(s, w.hopeless ? WBCACHE_INVALID : WBCACHE_TIMEOUT, "not ready: %s", w.why);
    }
    for (unsigned i = 0; result == EXIT_DONE && i < w.ids.n; i++) {
        report_ready(s, w.status, w.ids.ids[i]);
    }
    wbcache_status_free(w.status);
    return result;
}
