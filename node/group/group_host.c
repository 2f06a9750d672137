#include "node/group/group_host.h"

#include "node/group/group_private.h"
#include "proto/base/check.h"

enum { SLEEP_MAX_MS = 1000 };

static uint64_t earlier(uint64_t a_ms, uint64_t b_ms)
{
    return a_ms < b_ms ? a_ms : b_ms;
}

/* ---- Changes by others ---- */

/* The key's group may have split off from a replica here that has not applied the split yet. */
void group_host_invalidate_key(struct group_host *host, struct bytes key)
{
    uint32_t born = host->siblings.all[0]->config.group_count;
    uint32_t group = group_siblings_group_of(&host->siblings, key);
    group_invalidate_key(host->groups[group], key);
    while (group >= born && group_groups_known(host->groups[slot_origin(born, group)]) <= group) {
        group = slot_origin(born, group);
        group_invalidate_key(host->groups[group], key);
    }
}

static void host_invalidate_table(struct group_host *host, uint64_t map_id)
{
    if (map_id == 0 && host->siblings.filter.watched) {
        group_siblings_uncover(&host->siblings);
    }
    for (uint32_t i = 0; i < host->siblings.n; i++) {
        group_invalidate_table(host->groups[i], map_id);
    }
}

static void host_invalidate_all(struct group_host *host)
{
    if (host->siblings.filter.watched) {
        group_siblings_uncover(&host->siblings);
    }
    for (uint32_t i = 0; i < host->siblings.n; i++) {
        group_invalidate_all(host->groups[i]);
    }
}

static uint64_t host_reflected_ms(const struct group_host *host)
{
    uint64_t since_ms = UINT64_MAX;
    for (uint32_t i = 0; i < host->siblings.n; i++) {
        const struct group *group = host->groups[i];
        if (group->context.leader_ready) {
            since_ms = earlier(since_ms, invalidation_heard_ms(&group->invalidation));
        }
    }
    return since_ms;
}

static void host_doubt_copies(struct group_host *host, uint32_t group)
{
    group_doubt_copies(host->groups[group]);
}

static const struct change_watch_ops watch_ops = {.invalidate_key = group_host_invalidate_key,
    .invalidate_table = host_invalidate_table,
    .invalidate_all = host_invalidate_all,
    .doubt_copies = host_doubt_copies,
    .reflected_ms = host_reflected_ms};

/* ---- Rounds ---- */

void group_host_on_round(struct group_host *host, uint64_t node_id, struct bytes message)
{
    struct round_message m;
    for (uint32_t i = 0, n = round_message_decode(message, &m) ? host->siblings.n : 0; i < n; i++) {
        if (m.answer == ROUND_NO_ANSWER || m.asker == i) {
            flush_rounds_on_message(&host->groups[i]->rounds, node_id, &m);
        }
    }
}

/* ---- Groups and their turns ---- */

void group_host_init(
    struct group_host *host, void (*turned)(void *data, uint32_t group, uint64_t now_ms), void *data)
{
    *host = (struct group_host){.turned = turned, .data = data, .expiry_search.groups = &host->siblings};
    host->key_scan.groups = &host->siblings;
    host->watch = (struct change_watch){.groups = &host->siblings, .ops = &watch_ops, .host = host};
    list_init(&host->siblings.awake);
}

void group_host_deinit(struct group_host *host)
{
    expiry_search_deinit(&host->expiry_search);
    key_scan_deinit(&host->key_scan);
    change_watch_deinit(&host->watch);
}

void group_host_add(struct group_host *host, struct group *group)
{
    struct group_context *g = &group->context;
    CHECK(g->config.group == host->siblings.n && group->host == NULL);
    group->host = host;
    g->siblings = &host->siblings;
    host->groups[host->siblings.n] = group;
    host->siblings.all[host->siblings.n++] = g;
    list_push_back(&host->siblings.awake, &g->awake_link);
    group_share_servers(g);
}

void group_host_wake_all(struct group_host *host)
{
    for (uint32_t i = 0; i < host->siblings.n; i++) {
        group_wake(host->siblings.all[i]);
    }
}

static void wake_due_groups(struct group_host *host)
{
    host->wake_ms = UINT64_MAX;
    for (uint32_t i = 0; i < host->siblings.n; i++) {
        struct group_context *g = host->siblings.all[i];
        if (g->wake_ms <= host->siblings.now_ms) {
            group_wake(g);
        } else if (list_empty(&g->awake_link)) {
            host->wake_ms = earlier(host->wake_ms, g->wake_ms);
        }
    }
}

/* A group whose flush has or wants a connection stays awake: the flusher's events go directly to the session
 * and wake nobody, and the session must notice when other groups wait for its connection. */
static bool group_may_sleep(const struct group *group)
{
    enum flush_session_state flush = group->context.flush.state;
    return list_empty(&group->queue.live) && (flush == FLUSH_OFF || flush == FLUSH_RESTING);
}

static void visit_group(struct group_host *host, struct group *group)
{
    struct group_context *g = &group->context;
    watch_wait_review(&group->evaluator.watch_wait, &host->watch);
    young_id_wait_review(&group->evaluator.young_id_wait, &host->watch);
    type_wait_review(&group->evaluator.type_wait, host->siblings.now_ms);
    group_turn(group, host->siblings.now_ms, host->siblings.wall_ms);
    type_wait_hurry(&group->evaluator.type_wait);
    young_id_wait_hurry(&group->evaluator.young_id_wait);
    watch_wait_hurry(&group->evaluator.watch_wait, &host->watch);
    if (host->turned != NULL) {
        host->turned(host->data, g->config.group, host->siblings.now_ms);
    }
    group_count_memory(group);
    if (group_may_sleep(group)) {
        list_remove(&g->awake_link);
        /* Wake at the next full second at the latest, so that all sleeping groups share one wake-up. */
        if (g->held) {
            group_wake_at(g, (host->siblings.now_ms / SLEEP_MAX_MS + 1) * SLEEP_MAX_MS);
        }
        host->wake_ms = earlier(host->wake_ms, g->wake_ms);
    }
}

uint64_t group_host_turn(struct group_host *host, uint64_t now_ms, uint64_t wall_ms)
{
    host->siblings.now_ms = now_ms;
    host->siblings.wall_ms = wall_ms;
    if (now_ms >= host->wake_ms) {
        wake_due_groups(host);
    }
    if (host->servers_changes != host->siblings.servers.changes) {
        host->servers_changes = host->siblings.servers.changes;
        group_host_wake_all(host);
    }
    uint64_t wake_ms = earlier(expiry_search_turn(&host->expiry_search), key_scan_turn(&host->key_scan));
    wake_ms = earlier(wake_ms, change_watch_turn(&host->watch));
    struct list due, *link;
    list_init(&due);
    list_splice_back(&due, &host->siblings.awake);
    host->siblings.woken = false;
    while ((link = list_pop_front(&due)) != NULL) {
        struct group_context *g = list_entry(link, struct group_context, awake_link);
        list_push_back(&host->siblings.awake, link);
        visit_group(host, host->groups[g->config.group]);
        wake_ms = earlier(wake_ms, g->wake_ms);
    }
    bool again = host->siblings.woken || host->servers_changes != host->siblings.servers.changes ||
                 change_watch_must_wake(&host->watch);
    return again ? now_ms : earlier(wake_ms, host->wake_ms);
}
