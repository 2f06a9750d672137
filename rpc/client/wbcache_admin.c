/* libwbcache, for operators: key status, flush control, upgrades, changes of nodes, forget. Also the helpers
 * that wbcache_quarantine.c and wbcache_verify.c use. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/cluster/cluster_nodes_change.h"
#include "proto/pb.h"
#include "proto/slot.h"
#include "rpc/client/client.h"

/* The keys of one request have at most this size, far below the limit for a frame. */
enum { PIECE_BYTES_MAX = 1024 * 1024 };

/* ---- Asking ---- */

int client_misfit(struct wbcache *cache, const char *what)
{
    return client_fail(cache, WBCACHE_INTERNAL, "%s: the node's answer does not fit the request", what);
}

/* Pack @message into @call, whose destination must be set, send the call and wait for its end. If @call is
 * NULL, because its allocation failed, report NOMEM. */
static int client_ask(struct wbcache *cache, const char *what, struct call *call, Wbrpc__Request__OpCase op,
    const ProtobufCMessage *message, const Wbrpc__Response **out)
{
    if (cache->shown != NULL) { /* the answer to the previous request */
        client_call_free(cache, cache->shown);
        cache->shown = NULL;
    }
    if (call == NULL) {
        return client_no_memory(cache, what);
    }
    uint64_t now_ms = client_now_ms();
    request_body(&call->body, op, message);
    call->deadline_ms = now_ms + cache->options.deadline_ms;
    if (client_call_begin(cache, call, now_ms) != WBCACHE_OK) {
        client_call_free(cache, call);
        return client_no_memory(cache, what);
    }
    client_run_blocking(cache);
    cache->shown = call;
    int code = client_outcome(cache, what, call);
    if (code == WBCACHE_OK && out != NULL) {
        *out = call->response;
    }
    return code;
}

int client_ask_group(struct wbcache *cache, const char *what, enum call_kind kind, uint32_t group,
    Wbrpc__Request__OpCase op, const ProtobufCMessage *message, const Wbrpc__Response **out)
{
    struct call *call = client_call_new(cache, kind, CALL_OF_BLOCKING);
    if (call != NULL) {
        call->by_group = true;
        call->group = group;
    }
    return client_ask(cache, what, call, op, message, out);
}

int client_ask_key(struct wbcache *cache, const char *what, enum call_kind kind, struct bytes key,
    Wbrpc__Request__OpCase op, const ProtobufCMessage *message, const Wbrpc__Response **out)
{
    struct call *call = client_call_new(cache, kind, CALL_OF_BLOCKING);
    if (call != NULL) {
        call->slot = slot_of(key);
    }
    return client_ask(cache, what, call, op, message, out);
}

static int client_need_topology_now(struct wbcache *cache)
{
    return client_need_topology(cache, client_now_ms() + cache->options.deadline_ms);
}

int client_check_group(struct wbcache *cache, const char *what, unsigned group)
{
    int code = client_need_topology_now(cache);
    if (code == WBCACHE_OK && group >= cache->map.group_count) {
        client_refresh_topology(cache, (uint64_t)group + 1);
    }
    if (code == WBCACHE_OK && group >= cache->map.group_count) {
        return client_fail(cache, WBCACHE_INVALID, "%s: there is no group %u; they are 0 to %u", what, group,
            cache->map.group_count - 1);
    }
    return code;
}

void *client_show_rows(struct wbcache *cache, size_t n, size_t size)
{
    free(cache->shown_rows);
    cache->shown_rows = calloc(n > 0 ? n : 1, size);
    return cache->shown_rows;
}

int wbcache_group_count(struct wbcache *cache, unsigned *count)
{
    client_enter(cache);
    int code = client_need_topology_now(cache);
    if (code != WBCACHE_OK) {
        return code;
    }
    if (cache->map.placed || client_now_ms() >= cache->refresh_at_ms) {
        client_refresh_topology(cache, 0);
    }
    *count = cache->groups_told = cache->map.group_count;
    return WBCACHE_OK;
}

/* ---- Many keys, group by group ---- */

int client_pieces_begin(struct wbcache *cache, const char *what, const struct wbcache_key *keys, size_t n,
    size_t keys_max, struct client_pieces **out)
{
    for (size_t i = 0; i < n; i++) {
        int code = client_check_key(cache, what, keys[i].key, keys[i].key_len);
        if (code != WBCACHE_OK) {
            return code;
        }
    }
    int code = client_need_topology_now(cache);
    if (code != WBCACHE_OK) {
        return code;
    }
    struct client_pieces *p = calloc(1, sizeof *p);
    uint32_t *groups = calloc(n > 0 ? n : 1, sizeof *groups);
    if (p == NULL || groups == NULL) {
        free(p);
        free(groups);
        return client_no_memory(cache, what);
    }
    for (size_t i = 0; i < n; i++) {
        groups[i] = cluster_map_group(&cache->map, slot_of(bytes_of(keys[i].key, keys[i].key_len)));
    }
    p->keys = keys;
    p->n = n;
    p->groups = groups;
    p->group_count = cache->map.group_count;
    p->keys_max = keys_max;
    *out = p;
    return WBCACHE_OK;
}

bool client_pieces_next(struct wbcache *cache, struct client_pieces *p)
{
    size_t bytes = 0;
    p->n_at = 0;
    for (; p->group < p->group_count; p->group++, p->next = 0) {
        for (; p->next < p->n; p->next++) {
            const struct wbcache_key *key = &p->keys[p->next];
            if (p->groups[p->next] != p->group) {
                continue;
            }
            if (p->n_at == p->keys_max || (p->n_at > 0 && bytes + key->key_len > PIECE_BYTES_MAX)) {
                return true; /* the next piece of this group begins with this key */
            }
            bytes += key->key_len;
            p->items[p->n_at] = p->next;
            p->at[p->n_at++] = pb_borrow(bytes_of(key->key, key->key_len));
        }
        if (p->n_at > 0) {
            return true; /* the next call finds no more keys of this group, and moves on */
        }
    }
    return false;
}

int client_pieces_end(struct wbcache *cache, struct client_pieces *p, int code)
{
    if (code != WBCACHE_CROSS_GROUP || p->group_count >= cache->map.group_count) {
        return code;
    }
    p->next = p->items[0];
    p->group_count = cache->map.group_count;
    /* Only for the keys that are still to do. A split never gives a key a lower group. */
    for (size_t i = 0; i < p->n; i++) {
        if (p->groups[i] > p->group || (p->groups[i] == p->group && i >= p->next)) {
            p->groups[i] =
                cluster_map_group(&cache->map, slot_of(bytes_of(p->keys[i].key, p->keys[i].key_len)));
        }
    }
    cache->errmsg[0] = '\0';
    return WBCACHE_OK;
}

void client_pieces_free(struct client_pieces *p)
{
    free(p->groups);
    free(p);
}

/* ---- One key ---- */

void client_show_quarantined(
    const Wbrpc__QuarantinedKey *from, uint32_t group, struct wbcache_quarantined *to)
{
    *to = (struct wbcache_quarantined){.group = group,
        .key = from->key.len > 0 ? (const void *)from->key.data : "",
        .key_len = from->key.len,
        .version = from->version,
        .refused_version = from->refused_version,
        .sqlstate = from->sqlstate,
        .message = from->message,
        .attempts = from->attempts,
        .since_ms = from->since_ms,
        .refused_ms = from->refused_ms,
        .retry_in_ms = from->retry_in_ms,
        .deleted = from->deleted,
        .length = from->length};
    if (from->has_value) {
        to->value = from->value.len > 0 ? (const void *)from->value.data : "";
        to->value_len = from->value.len;
    }
}

static int client_show_key_state(
    struct wbcache *cache, const Wbrpc__KeyState *from, struct wbcache_key_state *to)
{
    to->in_memory = from->in_memory;
    to->present = from->present;
    to->version = from->version;
    to->length = from->length;
    to->dirty_index = from->dirty_index;
    to->dirty_ms = from->dirty_ms;
    to->in_flight = from->in_flight;
    to->queued = from->queued;
    to->flushed_in = from->flushed_in;
    to->evictable = from->evictable;
    to->expires_at_ms = from->expires_at_ms;
    if (from->quarantined == NULL) {
        return WBCACHE_OK;
    }
    struct wbcache_quarantined *row = client_show_rows(cache, 1, sizeof *row);
    if (row == NULL) {
        return client_fail(cache, WBCACHE_NOMEM, "key status: out of memory");
    }
    client_show_quarantined(from->quarantined, to->group, row);
    to->quarantined = row;
    return WBCACHE_OK;
}

int wbcache_key_status(
    struct wbcache *cache, const void *key, size_t key_len, struct wbcache_key_state *state)
{
    client_enter(cache);
    *state = (struct wbcache_key_state){0};
    int code = client_check_key(cache, "key status", key, key_len);
    if (code == WBCACHE_OK) {
        code = client_need_topology_now(cache);
    }
    if (code != WBCACHE_OK) {
        return code;
    }
    ProtobufCBinaryData one = pb_borrow(bytes_of(key, key_len));
    Wbrpc__Keys keys = WBRPC__KEYS__INIT;
    keys.n_keys = 1;
    keys.keys = &one;
    const Wbrpc__Response *response;
    code = client_ask_key(
        cache, "key status", CALL_ADMIN, pb_bytes(one), WBRPC__REQUEST__OP_KEY_STATUS, &keys.base, &response);
    state->group = cluster_map_group(&cache->map, slot_of(pb_bytes(one)));
    if (code != WBCACHE_OK) {
        return code;
    }
    if (response->n_key_states != 1) {
        return client_misfit(cache, "key status");
    }
    return client_show_key_state(cache, response->key_states[0], state);
}

/* ---- How a group flushes ---- */

struct wbcache_flush_settings client_settings(const Wbrpc__FlushSettings *from)
{
    struct wbcache_flush_settings to = {0};
    if (from != NULL) {
        to = (struct wbcache_flush_settings){.has_paused = from->has_paused,
            .has_rows_per_second = from->has_rows_per_second,
            .has_batch_rows = from->has_batch_rows,
            .has_batch_bytes = from->has_batch_bytes,
            .has_age_ms = from->has_age_ms,
            .paused = from->paused,
            .rows_per_second = from->rows_per_second,
            .batch_rows = from->batch_rows,
            .batch_bytes = from->batch_bytes,
            .age_ms = from->age_ms};
    }
    return to;
}

static void pack_flush_settings(const struct wbcache_flush_settings *from, Wbrpc__FlushSettings *to)
{
    wbrpc__flush_settings__init(to);
    to->has_paused = from->has_paused;
    to->paused = from->paused;
    to->has_rows_per_second = from->has_rows_per_second;
    to->rows_per_second = from->rows_per_second;
    to->has_batch_rows = from->has_batch_rows;
    to->batch_rows = from->batch_rows;
    to->has_batch_bytes = from->has_batch_bytes;
    to->batch_bytes = from->batch_bytes;
    to->has_age_ms = from->has_age_ms;
    to->age_ms = from->age_ms;
}

/* Send @control to @group, and to the groups that have split off from it since the application last learned
 * their number. @state (may be NULL) gets the answer of @group; *@acknowledged the sum of all answers. */
static int control_flush_of_parts(struct wbcache *cache, const char *what, unsigned group,
    Wbrpc__FlushControl *control, struct wbcache_flush_state *state, uint64_t *acknowledged)
{
    client_enter(cache);
    int code = client_check_group(cache, what, group);
    if (code != WBCACHE_OK) {
        return code;
    }
    enum call_kind kind = control->acknowledge_loss ? CALL_ADMIN_ONCE : CALL_ADMIN;
    for (uint32_t part = group; part < cache->map.group_count;
        part = cluster_map_next_part(&cache->map, group, cache->groups_told, part)) {
        const Wbrpc__Response *response;
        control->group = part;
        code = client_ask_group(
            cache, what, kind, part, WBRPC__REQUEST__OP_FLUSH_CONTROL, &control->base, &response);
        if (code != WBCACHE_OK) {
            return code;
        }
        if (response->flush_control == NULL) {
            return client_misfit(cache, what);
        }
        *acknowledged += response->flush_control->acknowledged;
        if (state != NULL && part == group) {
            state->settings = client_settings(response->flush_control->settings);
            state->set = client_settings(response->flush_control->set);
        }
    }
    return WBCACHE_OK;
}

int wbcache_flush_control(struct wbcache *cache, unsigned group, const struct wbcache_flush_settings *change,
    bool reset, struct wbcache_flush_state *state)
{
    Wbrpc__FlushSettings settings;
    Wbrpc__FlushControl control = WBRPC__FLUSH_CONTROL__INIT;
    control.has_reset = control.reset = reset;
    if (change != NULL) {
        pack_flush_settings(change, &settings);
        control.set = &settings;
    }
    uint64_t acknowledged = 0;
    return control_flush_of_parts(cache, "flush control", group, &control, state, &acknowledged);
}

int wbcache_acknowledge_loss(struct wbcache *cache, unsigned group, uint64_t *rows)
{
    Wbrpc__FlushControl control = WBRPC__FLUSH_CONTROL__INIT;
    control.has_acknowledge_loss = control.acknowledge_loss = 1;
    uint64_t acknowledged = 0;
    int code = control_flush_of_parts(cache, "acknowledge loss", group, &control, NULL, &acknowledged);
    if (code == WBCACHE_OK && rows != NULL) {
        *rows = acknowledged;
    }
    return code;
}

/* Send @control to the node @node_id, or to every node if that is 0. @name begins the messages. */
static int control_nodes(
    struct wbcache *cache, const char *name, uint64_t node_id, Wbrpc__NodeControl *control)
{
    client_enter(cache);
    int code = client_need_topology_now(cache);
    if (code != WBCACHE_OK) {
        return code;
    }
    bool found = false;
    for (unsigned i = 0; i < cache->map.n_nodes; i++) {
        const struct known_node *node = &cache->map.nodes[i];
        if (!node->member || (node_id != 0 && node->id != node_id)) {
            continue;
        }
        found = true;
        char what[64];
        snprintf(what, sizeof what, "%s of node %llu", name, (unsigned long long)node->id);
        struct call *call = client_call_new(cache, CALL_ADMIN, CALL_OF_BLOCKING);
        if (call != NULL) {
            call->node = (int)i;
        }
        int said = client_ask(cache, what, call, WBRPC__REQUEST__OP_NODE_CONTROL, &control->base, NULL);
        if (said != WBCACHE_OK) {
            code = said; /* the handle's message is that of the last failure */
        }
    }
    if (!found) {
        return client_fail(cache, WBCACHE_INVALID, "%s: there is no node %llu in the cluster", name,
            (unsigned long long)node_id);
    }
    return code;
}

int wbcache_database_connections(struct wbcache *cache, uint64_t node_id, unsigned connections)
{
    Wbrpc__NodeControl control = WBRPC__NODE_CONTROL__INIT;
    control.has_database_connections = 1;
    control.database_connections = connections;
    return control_nodes(cache, "database connections", node_id, &control);
}

int wbcache_probe_database(struct wbcache *cache, uint64_t node_id)
{
    Wbrpc__NodeControl control = WBRPC__NODE_CONTROL__INIT;
    control.has_probe_database = control.probe_database = 1;
    return control_nodes(cache, "database probe", node_id, &control);
}

int wbcache_use_server(struct wbcache *cache, const char *server)
{
    client_enter(cache);
    Wbrpc__NodeControl control = WBRPC__NODE_CONTROL__INIT;
    control.use_server = (char *)(uintptr_t)(server != NULL ? server : "");
    int code = client_need_topology_now(cache);
    if (code != WBCACHE_OK) {
        return code;
    }
    /* Any node will do, also without a leader: a recovery may need the server. */
    code = WBCACHE_UNAVAILABLE;
    for (unsigned i = 0; i < cache->map.n_nodes &&
                         (code == WBCACHE_UNAVAILABLE || code == WBCACHE_TIMEOUT || code == WBCACHE_UNKNOWN);
        i++) {
        if (!cache->map.nodes[i].member) {
            continue;
        }
        struct call *call = client_call_new(cache, CALL_ADMIN, CALL_OF_BLOCKING);
        if (call != NULL) {
            call->node = (int)i;
        }
        code = client_ask(cache, "use server", call, WBRPC__REQUEST__OP_NODE_CONTROL, &control.base, NULL);
    }
    return code;
}

/* ---- Upgrades ---- */

int wbcache_upgrade_control(struct wbcache *cache, bool hold)
{
    client_enter(cache);
    int code = client_need_topology_now(cache);
    if (code != WBCACHE_OK) {
        return code;
    }
    Wbrpc__Upgrade upgrade = WBRPC__UPGRADE__INIT;
    upgrade.hold = hold;
    code = client_ask_group(cache, "upgrade", CALL_ADMIN, 0, WBRPC__REQUEST__OP_UPGRADE, &upgrade.base, NULL);
    if (code == WBCACHE_INVALID) { /* no argument can be wrong, so the node does not know the request */
        return client_fail(cache, code,
            "upgrade: INVALID: the leader of group 0 runs a version without feature levels, and does not "
            "know this request; install a newer version on the nodes first");
    }
    return code;
}

/* ---- Nodes ---- */

static int client_change_members(
    struct wbcache *cache, const char *what, const Wbrpc__NodeChange *message, uint64_t *version)
{
    int code = client_need_topology_now(cache);
    if (code != WBCACHE_OK) {
        return code;
    }
    const Wbrpc__Response *response;
    code = client_ask_group(
        cache, what, CALL_ADMIN, 0, WBRPC__REQUEST__OP_NODE_CHANGE, &message->base, &response);
    if (code == WBCACHE_INVALID && cache->shown->response != NULL) {
        return client_fail(cache, code, "%s: INVALID: %s", what,
            cache->shown->response->has_group
                ? cache->shown->message
                : "the leader of group 0 runs a version that cannot change nodes; upgrade all nodes first");
    }
    if (code == WBCACHE_OK && version != NULL) {
        *version = response->members_version;
    }
    return code;
}

int wbcache_change_node_in_zone(
    struct wbcache *cache, const struct wbcache_node_change *change, const char *zone, uint64_t *version)
{
    client_enter(cache);
    if (change == NULL) {
        return client_fail(cache, WBCACHE_INVALID, "node: no change is given");
    }
    Wbrpc__NodeChange message = WBRPC__NODE_CHANGE__INIT;
    message.action = change->action | (zone != NULL ? REQUEST_ACTION_WITH_ZONE : 0);
    message.id = change->id;
    message.has_new_id = change->action == WBCACHE_NODE_REPLACE;
    message.new_id = change->new_id;
    message.peer_address = (char *)(uintptr_t)change->peer_address;
    message.client_address = (char *)(uintptr_t)change->client_address;
    message.redis_address = (char *)(uintptr_t)change->redis_address;
    message.zone = (char *)(uintptr_t)zone;
    return client_change_members(cache, "node", &message, version);
}

int wbcache_change_node(struct wbcache *cache, const struct wbcache_node_change *change, uint64_t *version)
{
    return wbcache_change_node_in_zone(cache, change, NULL, version);
}

static int client_scale(
    struct wbcache *cache, unsigned groups, unsigned replicas, bool guarded, uint64_t *version)
{
    client_enter(cache);
    Wbrpc__NodeChange message = WBRPC__NODE_CHANGE__INIT;
    message.action = NODES_SCALE;
    message.has_groups = groups != 0;
    message.groups = groups;
    message.has_replicas = replicas != 0;
    message.replicas = replicas;
    message.has_guarded = message.guarded = guarded;
    return client_change_members(cache, "scale", &message, version);
}

int wbcache_scale(struct wbcache *cache, unsigned groups, unsigned replicas, uint64_t *version)
{
    return client_scale(cache, groups, replicas, false, version);
}

int wbcache_scale_guarded(struct wbcache *cache, unsigned groups, unsigned replicas, uint64_t *version)
{
    return client_scale(cache, groups, replicas, true, version);
}

int wbcache_scale_pause(struct wbcache *cache, bool paused, uint64_t *version)
{
    client_enter(cache);
    Wbrpc__NodeChange message = WBRPC__NODE_CHANGE__INIT;
    message.action = paused ? NODES_PAUSE : NODES_RESUME;
    return client_change_members(cache, "scale", &message, version);
}

/* ---- Recovery ---- */

static int client_ask_to_recover(
    struct wbcache *cache, unsigned node, const Wbrpc__Recover *message, const Wbrpc__Response **out)
{
    struct call *call = client_call_new(cache, CALL_ADMIN, CALL_OF_BLOCKING);
    if (call != NULL) {
        call->node = (int)node;
    }
    int code = client_ask(cache, "recover", call, WBRPC__REQUEST__OP_RECOVER, &message->base, out);
    if (code == WBCACHE_INVALID) {
        return client_fail(cache, code, "recover: INVALID: %s", cache->shown->message);
    }
    return code == WBCACHE_OK && (*out)->recover == NULL ? client_misfit(cache, "recover") : code;
}

/* The index of a member that is not in @passed, if possible of a connected one; n_nodes: there is none. */
static unsigned client_choose_node(const struct wbcache *cache, const struct node_ids *passed)
{
    unsigned chosen = cache->map.n_nodes;
    for (unsigned i = 0; i < cache->map.n_nodes; i++) {
        if (!cache->map.nodes[i].member || node_ids_has(passed, cache->map.nodes[i].id)) {
            continue;
        }
        if (cache->conns[i].phase == CONN_READY) {
            return i;
        }
        chosen = i < chosen ? i : chosen;
    }
    return chosen;
}

/* The index of the member @id; n_nodes: there is none. */
static unsigned client_find_member(const struct wbcache *cache, uint64_t id)
{
    unsigned i = 0;
    while (i < cache->map.n_nodes && !(cache->map.nodes[i].member && cache->map.nodes[i].id == id)) {
        i++;
    }
    return i;
}

/* Ask the nodes that are not in @passed until one answers, and then the node that it names. Those that fail
 * are added to @passed. */
static int client_ask_decider(struct wbcache *cache, struct node_ids *passed, const Wbrpc__Recover *message,
    const Wbrpc__Response **out)
{
    enum { REDIRECTS_MAX = 2 };
    unsigned node = client_choose_node(cache, passed);
    if (node == cache->map.n_nodes) {
        return client_fail(cache, WBCACHE_INVALID, "recover: no node would be left");
    }
    int code = client_ask_to_recover(cache, node, message, out);
    while (code != WBCACHE_OK && code != WBCACHE_INVALID && passed->n < LIMIT_NODES) {
        node_ids_add(passed, cache->map.nodes[node].id);
        node = client_choose_node(cache, passed);
        if (node == cache->map.n_nodes) {
            return code;
        }
        code = client_ask_to_recover(cache, node, message, out);
    }
    for (unsigned redirects = 0; code == WBCACHE_OK && (*out)->recover->has_ask_node; redirects++) {
        node = client_find_member(cache, (*out)->recover->ask_node);
        if (node == cache->map.n_nodes || redirects == REDIRECTS_MAX) {
            return client_fail(cache, WBCACHE_UNAVAILABLE, "recover: the deciding node changes; try again");
        }
        code = client_ask_to_recover(cache, node, message, out);
    }
    return code;
}

static int client_show_recovered(struct wbcache *cache, const Wbrpc__RecoverReply *reply,
    const struct wbcache_recovered_group **groups, size_t *n_groups)
{
    struct wbcache_recovered_group *rows = client_show_rows(cache, reply->n_groups, sizeof *rows);
    if (rows == NULL) {
        *n_groups = 0;
        return client_no_memory(cache, "recover");
    }
    for (size_t i = 0; i < reply->n_groups; i++) {
        const Wbrpc__RecoveredGroup *from = reply->groups[i];
        rows[i] = (struct wbcache_recovered_group){.group = from->group,
            .survivor_id = from->survivor,
            .keeps_log = from->keeps_log,
            .may_lack_split = from->may_lack_split,
            .is_behind = from->is_behind,
            .fresh_as_of_ms = from->fresh_as_of_ms};
    }
    *groups = rows;
    *n_groups = reply->n_groups;
    return WBCACHE_OK;
}

/* A dry run comes first. If the answer to the request that accepts the loss is lost, the repeated request
 * finds nothing to do, and only the dry run has the times. */
int wbcache_recover(struct wbcache *cache, const uint64_t *lost, size_t n_lost, bool accept_loss,
    const struct wbcache_recovered_group **groups, size_t *n_groups, uint64_t *version)
{
    client_enter(cache);
    *n_groups = 0;
    struct node_ids passed = {0};
    uint32_t ids[LIMIT_NODES];
    for (size_t i = 0; i < n_lost; i++) {
        if (n_lost > LIMIT_NODES || lost[i] > UINT32_MAX) {
            return client_fail(cache, WBCACHE_INVALID, "recover: these are not the ids of a cluster's nodes");
        }
        ids[i] = (uint32_t)lost[i];
        node_ids_add(&passed, lost[i]);
    }
    Wbrpc__Recover message = WBRPC__RECOVER__INIT;
    message.n_lost = n_lost;
    message.lost = ids;
    const Wbrpc__Response *response = NULL;
    int code = client_need_topology_now(cache);
    if (code == WBCACHE_OK) {
        code = client_ask_decider(cache, &passed, &message, &response);
    }
    if (code != WBCACHE_OK || response == NULL) {
        return code;
    }
    code = client_show_recovered(cache, response->recover, groups, n_groups);
    if (accept_loss && *n_groups > 0) {
        message.has_accept_loss = message.accept_loss = true;
        code = client_ask_decider(cache, &passed, &message, &response);
        if (code == WBCACHE_OK && response->recover->n_groups > 0) {
            code = client_show_recovered(cache, response->recover, groups, n_groups);
        }
    }
    if (code == WBCACHE_OK && version != NULL) {
        *version = response->members_version;
    }
    return code;
}

int wbcache_begin_again(struct wbcache *cache, const unsigned char *cluster_id, struct wbcache_owner *owner)
{
    static const char what[] = "begin again";
    client_enter(cache);
    Wbrpc__BeginAgain message = WBRPC__BEGIN_AGAIN__INIT;
    message.has_cluster_id = cluster_id != NULL;
    message.cluster_id = (ProtobufCBinaryData){sizeof owner->cluster_id, (uint8_t *)(uintptr_t)cluster_id};
    const Wbrpc__Response *response = NULL;
    int code = client_need_topology_now(cache);
    if (code == WBCACHE_OK) {
        code = client_ask_group(
            cache, what, CALL_ADMIN, 0, WBRPC__REQUEST__OP_BEGIN_AGAIN, &message.base, &response);
    }
    if (code == WBCACHE_INVALID && cache->shown->response != NULL) {
        return client_fail(cache, code, "%s: INVALID: %s", what,
            cache->shown->response->has_group
                ? cache->shown->message
                : "the nodes run a release before 0.4: start them with --adopt");
    }
    if (code != WBCACHE_OK || response == NULL) {
        return code;
    }
    const Wbrpc__BeginAgainReply *reply = response->begin_again;
    if (reply == NULL || reply->cluster_id.len != sizeof owner->cluster_id) {
        return client_misfit(cache, what);
    }
    *owner = (struct wbcache_owner){.is_ours = reply->is_ours,
        .groups = reply->groups,
        .fresh_as_of_ms = reply->fresh_as_of_ms,
        .quarantined = reply->quarantined};
    memcpy(owner->cluster_id, reply->cluster_id.data, sizeof owner->cluster_id);
    return WBCACHE_OK;
}

/* ---- Forgetting ---- */

static int client_forget_pieces(
    struct wbcache *cache, const struct wbcache_key_version *keys, struct client_pieces *p)
{
    int code = WBCACHE_OK;
    uint64_t *versions = calloc(p->keys_max, sizeof *versions);
    if (versions == NULL) {
        return client_fail(cache, WBCACHE_NOMEM, "forget: out of memory");
    }
    while (code == WBCACHE_OK && client_pieces_next(cache, p)) {
        Wbrpc__Forget message = WBRPC__FORGET__INIT;
        for (size_t i = 0; i < p->n_at; i++) {
            versions[i] = keys[p->items[i]].version;
        }
        message.n_keys = message.n_versions = p->n_at;
        message.keys = p->at;
        message.versions = versions;
        code = client_ask_key(
            cache, "forget", CALL_ADMIN, pb_bytes(p->at[0]), WBRPC__REQUEST__OP_FORGET, &message.base, NULL);
        code = client_pieces_end(cache, p, code);
    }
    free(versions);
    return code;
}

int wbcache_forget(struct wbcache *cache, const struct wbcache_key_version *keys, size_t n)
{
    client_enter(cache);
    struct wbcache_key *plain = calloc(n > 0 ? n : 1, sizeof *plain);
    if (plain == NULL) {
        return client_fail(cache, WBCACHE_NOMEM, "forget: out of memory");
    }
    for (size_t i = 0; i < n; i++) {
        plain[i] = (struct wbcache_key){.key = keys[i].key, .key_len = keys[i].key_len};
    }
    struct client_pieces *p;
    int code = client_pieces_begin(cache, "forget", plain, n, LIMIT_REQUEST_KEYS, &p);
    if (code == WBCACHE_OK) {
        code = client_forget_pieces(cache, keys, p);
        client_pieces_free(p);
    }
    free(plain);
    return code;
}

int wbcache_forget_key(struct wbcache *cache, const void *key, size_t key_len, bool *forgotten)
{
    client_enter(cache);
    int code = client_check_key(cache, "forget", key, key_len);
    if (code == WBCACHE_OK) {
        code = client_need_topology_now(cache);
    }
    if (code != WBCACHE_OK) {
        return code;
    }
    Wbrpc__ForgetKey message = WBRPC__FORGET_KEY__INIT;
    message.key = pb_borrow(bytes_of(key, key_len));
    const Wbrpc__Response *response;
    code = client_ask_key(cache, "forget", CALL_ADMIN, pb_bytes(message.key), WBRPC__REQUEST__OP_FORGET_KEY,
        &message.base, &response);
    if (code == WBCACHE_OK && forgotten != NULL) {
        *forgotten = response->forgotten;
    }
    return code;
}
