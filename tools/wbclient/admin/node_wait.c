#include "tools/wbclient/admin/node_wait.h"

#include <inttypes.h>
#include <string.h>

#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"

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
        bool heard = (node_ids_have(leader->voters, id) || node_ids_have(leader->standbys, id)) &&
                     !node_ids_have(leader->silent, id);
        if (heard != (status->nodes[i].code == WBCACHE_OK)) {
            return false;
        }
    }
    return leader != NULL;
}

/* Whether node @id is up to date in every group, and may vote. Call only if every group has a ready
 * leader. */
static bool node_keeps_up(struct node_wait *w, uint64_t id)
{
    const struct wbcache_node_status *node = node_view_answer(w->status, id);
    if (node == NULL) {
        return wait_for_node(w, id, "does not answer");
    }
    uint32_t count = status_group_count(w->status);
    if (node->n_groups != count || count > LIMIT_GROUPS) {
        return wait_for_node(w, id, "has another number of groups");
    }
    for (uint32_t group = 0; group < count && w->indexes[group] == 0; group++) {
        w->indexes[group] = status_leader(w->status, group).group->commit_index;
    }
    for (uint32_t group = 0; group < count; group++) {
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

static bool restart_may_go_on(struct node_wait *w)
{
    const struct wbcache_status *status = w->status;
    bool known = node_view_member(status, w->id) != NULL;
    for (size_t i = 0; i < status->n_nodes; i++) {
        known = known || status->nodes[i].node_id == w->id;
    }
    if (!known) {
        w->hopeless = node_view_leader(status, 0) != NULL; /* with no leader, the list may be outdated */
        return wait_for_node(w, w->id, "is not in the cluster: see `wbclient node list`");
    }
    bool settled = node_view_settled(status, w->why);
    if (status_ready_groups(status) < status_group_count(status) || !node_keeps_up(w, w->id) || !settled) {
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
    if (w->goal != NODE_GOAL_LISTED && list_has_enough_voters(w->status) &&
        !node_view_settled(w->status, w->why)) {
        return false;
    }
    if (w->goal == NODE_GOAL_GONE && node_view_member(w->status, w->id) != NULL) {
        return wait_for_node(w, w->id, "is still listed");
    }
    return true;
}

bool node_wait_run(struct session *s, struct node_wait *w)
{
    uint64_t said_ms = session_now_ms(), until_ms = said_ms + w->timeout_ms;
    char said[sizeof w->why] = "";
    for (;; session_sleep_ms(POLL_MS)) {
        wbcache_status_free(w->status);
        if (wbcache_status(s->cache, &w->status) != WBCACHE_OK) {
            snprintf(w->why, sizeof w->why, "no node answers");
        } else if (goal_is_reached(w)) {
            return true;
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

int command_ready(struct session *s, const struct bytes *args, size_t n)
{
    struct node_wait w = {.goal = NODE_GOAL_READY};
    uint64_t timeout_s = NODE_WAIT_DEFAULT_S;
    bool timed = n == 3 && args_is(args[1], "--timeout") && args_number(args[2], NODE_WAIT_MAX_S, &timeout_s);
    if (!args_number(args[0], UINT32_MAX, &w.id) || (n > 1 && !timed) || timeout_s == 0) {
        return session_usage(s, "usage: ready ID [--timeout SECONDS], with 1 to %d seconds", NODE_WAIT_MAX_S);
    }
    w.timeout_ms = timeout_s * 1000;
    int result = EXIT_DONE;
    if (!node_wait_run(s, &w)) {
        result = session_fail(s, w.hopeless ? WBCACHE_INVALID : WBCACHE_TIMEOUT, "not ready: %s", w.why);
    } else if (s->json) {
        session_print_json(json_pack(
            "{s:b, s:I, s:s}", "ok", 1, "id", (json_int_t)w.id, "role", node_view_role(w.status, w.id)));
    } else {
        printf("OK: node %" PRIu64 " is a %s and up to date, as are all voters\n", w.id,
            node_view_role(w.status, w.id));
    }
    wbcache_status_free(w.status);
    return result;
}
