/* The requests of operators. Each is checked, turned into a struct group_admin and submitted to its group;
 * admin_request_done sends the response. Only node_control is answered without a group. */
#include "node/client_port/client_port_admin.h"

#include <stdlib.h>
#include <string.h>

#include "node/client_port/client_port_internal.h"
#include "node/group/admin/group_admin.h"
#include "proto/limits.h"
#include "proto/pb.h"
#include "rpc/codec/request_codec.h"

/* Upper bounds for the size of a quarantine listing. ROW_BYTES: one encoded row without its key, value and
 * message. FRAME_REST_BYTES: the frame without its rows. */
enum { ROW_BYTES = 128, FRAME_REST_BYTES = 4096 };

/* One operator's request while its group works on it. It lives in the arena of the rpc request. */
struct pending_admin {
    struct group_request r;
    struct group_admin admin;
    struct client_port *port;
    struct rpc_request *rpc;
    uint32_t group;
    uint64_t members_version;            /* for node_change: the version of the resulting list */
    Wbrpc__RecoverReply *recover;        /* NULL: another request */
    Wbrpc__BeginAgainReply *begin_again; /* NULL: another request */
};

/* ---- From the group back to the client ---- */

static void fill_quarantined(const struct admin_key *from, Wbrpc__QuarantinedKey *to)
{
    wbrpc__quarantined_key__init(to);
    to->key = pb_borrow(from->key);
    to->version = from->version;
    to->refused_version = from->refused_version;
    to->sqlstate = (char *)(uintptr_t)from->sqlstate;
    to->message = from->message != NULL ? from->message : (char *)(uintptr_t)"";
    to->attempts = from->attempts;
    to->since_ms = from->since_ms;
    to->refused_ms = from->refused_ms;
    to->retry_in_ms = from->retry_in_ms;
    to->length = from->length;
    to->has_deleted = to->deleted = from->deleted;
    to->has_type = !from->deleted;
    to->type = from->type;
    to->has_sums = from->sums.len > 0;
    to->sums = pb_borrow(buf_bytes(&from->sums));
    to->has_at_least = from->at_least.len > 0;
    to->at_least = pb_borrow(buf_bytes(&from->at_least));
    to->has_at_most = from->at_most.len > 0;
    to->at_most = pb_borrow(buf_bytes(&from->at_most));
    to->has_to_discard = to->to_discard = from->to_discard;
    if (from->value != NULL) {
        to->has_value = 1;
        to->value = pb_borrow(value_bytes(from->value));
    }
}

static Wbrpc__QuarantinedKey *make_quarantined(struct arena *arena, const struct admin_key *from)
{
    Wbrpc__QuarantinedKey *to = arena_alloc(arena, sizeof *to);
    fill_quarantined(from, to);
    return to;
}

static void fill_key(struct arena *arena, const struct admin_key *from, Wbrpc__KeyState *to)
{
    wbrpc__key_state__init(to);
    to->in_memory = from->in_memory;
    if (!from->in_memory) {
        return;
    }
#define SET(field, value) to->has_##field = 1, to->field = (value)
    SET(present, from->present);
    SET(version, from->version);
    SET(length, from->length);
    SET(queued, from->queued);
    SET(evictable, from->evictable);
    if (from->dirty_index != 0) {
        SET(dirty_index, from->dirty_index);
        SET(dirty_ms, from->dirty_ms);
    }
    if (from->in_flight != 0) {
        SET(in_flight, from->in_flight);
    }
    if (from->flushed_in != 0) {
        SET(flushed_in, from->flushed_in);
    }
    if (from->expires_at_ms != 0) {
        SET(expires_at_ms, from->expires_at_ms);
    }
#undef SET
    to->quarantined = from->quarantined ? make_quarantined(arena, from) : NULL;
}

static void fill_key_status(struct pending_admin *p, Wbrpc__Response *response)
{
    struct arena *arena = &p->rpc->arena;
    const struct group_admin *a = &p->admin;
    response->n_key_states = a->n_results;
    response->key_states = arena_alloc(arena, a->n_results * sizeof(Wbrpc__KeyState *));
    for (uint32_t i = 0; i < a->n_results; i++) {
        response->key_states[i] = arena_alloc(arena, sizeof(Wbrpc__KeyState));
        fill_key(arena, &a->results[i], response->key_states[i]);
        Wbrpc__QuarantinedKey *refused = response->key_states[i]->quarantined;
        if (refused != NULL) {
            client_port_hide_error(client_port_user(p->port, p->rpc), &refused->message);
        }
    }
}

static size_t row_bytes(const struct admin_key *row)
{
    return ROW_BYTES + row->key.len + admin_key_sums_bytes(row) +
           (row->message != NULL ? strlen(row->message) : 0) + (row->value != NULL ? row->value->len : 0);
}

/* Fill in as many rows as fit into a frame, but at least one. */
static void fill_quarantine(struct pending_admin *p, Wbrpc__Response *response)
{
    struct arena *arena = &p->rpc->arena;
    const struct group_admin *a = &p->admin;
    Wbrpc__QuarantineReply *reply = arena_alloc(arena, sizeof *reply);
    wbrpc__quarantine_reply__init(reply);
    reply->total = a->total;
    reply->keys = arena_alloc(arena, a->n_results * sizeof(Wbrpc__QuarantinedKey *));
    reply->has_cursor = a->by_cursor;
    reply->cursor = a->cursor;
    size_t bytes = FRAME_REST_BYTES;
    for (uint32_t i = 0; i < a->n_results; i++) {
        bytes += row_bytes(&a->results[i]);
        if (bytes > LIMIT_FRAME_BYTES && i > 0) {
            reply->cursor = a->results[i - 1].cursor;
            break;
        }
        reply->keys[reply->n_keys++] = make_quarantined(arena, &a->results[i]);
    }
    response->quarantine = reply;
}

static void fill_control(struct pending_admin *p, Wbrpc__Response *response)
{
    struct arena *arena = &p->rpc->arena;
    const struct group_admin *a = &p->admin;
    Wbrpc__FlushControlReply *reply = arena_alloc(arena, sizeof *reply);
    Wbrpc__FlushSettings *set = arena_alloc(arena, sizeof *set);
    wbrpc__flush_control_reply__init(reply);
    wbrpc__flush_settings__init(set);
    set->has_paused = set->paused = a->now.paused;
    set->has_rows_per_second = a->now.has_rows_per_second;
    set->rows_per_second = a->now.rows_per_second;
    set->has_batch_rows = a->now.has_batch_rows;
    set->batch_rows = a->now.batch_rows;
    set->has_batch_bytes = a->now.has_batch_bytes;
    set->batch_bytes = a->now.batch_bytes;
    set->has_age_ms = a->now.has_age_ms;
    set->age_ms = a->now.age_ms;
    reply->settings = client_port_pack_flush_settings(arena, &a->settings, a->now.paused, a->rows_per_second);
    reply->set = set;
    reply->has_acknowledged = a->acknowledge_loss;
    reply->acknowledged = a->acknowledged;
    response->flush_control = reply;
}

static Wbrpc__Difference *make_difference(
    struct arena *arena, const struct group_admin *a, const struct admin_difference *from)
{
    Wbrpc__Difference *to = arena_alloc(arena, sizeof *to);
    wbrpc__difference__init(to);
    to->key = pb_borrow(bytes_of(a->names.data + from->key_at, from->key_len));
    to->kind = (Wbrpc__DifferenceKind)from->kind;
    to->version = from->version;
    to->has_row_version = from->row_version != 0;
    to->row_version = from->row_version;
    to->has_mapped = to->mapped = from->mapped;
    return to;
}

static void fill_verify(struct pending_admin *p, Wbrpc__Response *response)
{
    struct arena *arena = &p->rpc->arena;
    const struct group_admin *a = &p->admin;
    Wbrpc__VerifyReply *reply = arena_alloc(arena, sizeof *reply);
    wbrpc__verify_reply__init(reply);
    reply->cursor = client_port_make_cursor(p->port, p->group, a->cursor);
    reply->looked = a->looked;
    reply->compared = a->compared;
    reply->dirty = a->dirty;
    reply->n_differences = a->n_differences;
    reply->differences = arena_alloc(arena, a->n_differences * sizeof(Wbrpc__Difference *));
    for (uint32_t i = 0; i < a->n_differences; i++) {
        reply->differences[i] = make_difference(arena, a, &a->differences[i]);
    }
    response->verify = reply;
}

static void fill_count(struct pending_admin *p, Wbrpc__Response *response)
{
    Wbrpc__QuarantineReply *reply = arena_alloc(&p->rpc->arena, sizeof *reply);
    wbrpc__quarantine_reply__init(reply);
    reply->total = p->admin.total;
    response->quarantine = reply;
}

static void fill_forget_key(struct pending_admin *p, Wbrpc__Response *response)
{
    response->has_forgotten = 1;
    response->forgotten = !p->admin.stays;
}

static void fill_node_change(struct pending_admin *p, Wbrpc__Response *response)
{
    response->has_members_version = 1;
    response->members_version = p->members_version;
    response->recover = p->recover;
    response->begin_again = p->begin_again;
}

static void fill_no_payload(struct pending_admin *p, Wbrpc__Response *response)
{
}

static void admin_request_done(struct group_request *r)
{
    static void (*const fills[])(struct pending_admin *p, Wbrpc__Response *response) = {
        [ADMIN_KEY_STATUS] = fill_key_status,
        [ADMIN_QUARANTINE_LIST] = fill_quarantine,
        [ADMIN_QUARANTINE_RETRY] = fill_count,
        [ADMIN_QUARANTINE_DROP] = fill_count,
        [ADMIN_ERASE_RECORDS] = fill_count,
        [ADMIN_CONTROL] = fill_control,
        [ADMIN_VERIFY] = fill_verify,
        [ADMIN_FORGET] = fill_no_payload,
        [ADMIN_FORGET_KEY] = fill_forget_key,
        [ADMIN_UPGRADE] = fill_no_payload,
        [ADMIN_NODES] = fill_node_change,
    };
    struct pending_admin *p = list_entry(r, struct pending_admin, r);
    Wbrpc__Response response = WBRPC__RESPONSE__INIT;
    client_port_fill_outcome(p->port, p->rpc, r, p->group, &response);
    if (r->status == STATUS_OK) {
        fills[p->admin.kind](p, &response);
    }
    /* The response borrows from p->admin, which can be released only after rpc_reply. But rpc_reply frees the
     * pending request with its arena, so the struct is copied out first. */
    struct group_admin held = p->admin;
    rpc_reply(p->rpc, &response);
    group_admin_deinit(&held);
}

/* ---- From the client to the group ---- */

static struct pending_admin *pending_admin_create(
    struct client_port *port, struct rpc_request *rpc, enum group_admin_kind kind, uint32_t group)
{
    struct pending_admin *p = arena_alloc(&rpc->arena, sizeof *p);
    memset(p, 0, sizeof *p);
    p->port = port;
    p->rpc = rpc;
    p->group = group;
    client_port_init_request(&p->r, rpc, GROUP_ADMIN, admin_request_done);
    group_admin_init(&p->admin);
    p->admin.kind = kind;
    p->r.admin = &p->admin;
    return p;
}

static void submit_admin_request(struct pending_admin *p)
{
    group_submit(p->port->ops->group(p->port->data, p->group), &p->r);
}

/* Make an array of the keys of a message, borrowing their bytes, and find their *@group. If a key is invalid,
 * answer the request and return false. */
static bool parse_admin_keys(struct client_port *port, struct rpc_request *rpc, ProtobufCBinaryData *from,
    size_t n, const struct bytes **out, uint32_t *group)
{
    struct bytes *keys = arena_alloc(&rpc->arena, n * sizeof *keys);
    for (size_t i = 0; i < n; i++) {
        keys[i] = pb_bytes(from[i]);
    }
    *out = keys;
    return client_port_check_keys(port, rpc, client_port_key_in_array, keys, (uint32_t)n, group);
}

static void handle_key_status(struct client_port *port, struct rpc_request *rpc, const Wbrpc__Keys *msg)
{
    const struct bytes *keys;
    uint32_t group = 0;
    if (!client_port_check_count(rpc, msg->n_keys) ||
        !parse_admin_keys(port, rpc, msg->keys, msg->n_keys, &keys, &group)) {
        return;
    }
    struct pending_admin *p = pending_admin_create(port, rpc, ADMIN_KEY_STATUS, group);
    p->admin.keys = keys;
    p->admin.n = (uint32_t)msg->n_keys;
    submit_admin_request(p);
}

/* Check that the action is known and has a permitted number of keys. If not, answer the request and return
 * false. */
static bool check_quarantine_action(struct rpc_request *rpc, const Wbrpc__Quarantine *msg)
{
    if (msg->action > WBRPC__QUARANTINE_ACTION__ERASE_RECORDS) {
        client_port_answer(rpc, STATUS_INVALID, "there is no such action; this node may be older");
        return false;
    }
    if ((msg->action == WBRPC__QUARANTINE_ACTION__DROP_FIELD) != (msg->has_field != 0) ||
        msg->field.len > LIMIT_KEY_BYTES) {
        client_port_answer(
            rpc, STATUS_INVALID, "DROP_FIELD, and no other action, names a field, no longer than a key");
        return false;
    }
    if (msg->action == WBRPC__QUARANTINE_ACTION__ERASE_RECORDS && msg->n_keys != 1) {
        client_port_answer(rpc, STATUS_INVALID, "ERASE_RECORDS names one key");
        return false;
    }
    if (msg->action >= WBRPC__QUARANTINE_ACTION__DROP &&
        (msg->n_keys == 0 || msg->n_keys > ADMIN_DROP_KEYS_MAX)) {
        client_port_answer(rpc, STATUS_INVALID, "a request drops 1 to 256 keys, by name");
        return false;
    }
    if (msg->has_cursor && (msg->n_keys > 0 || msg->skip > 0 || msg->count == 0)) {
        client_port_answer(rpc, STATUS_INVALID, "a cursor needs a count, and excludes keys and skip");
        return false;
    }
    return msg->n_keys == 0 || client_port_check_count(rpc, msg->n_keys);
}

static void handle_quarantine(struct client_port *port, struct rpc_request *rpc, const Wbrpc__Quarantine *msg)
{
    static const enum group_admin_kind kinds[] = {
        [WBRPC__QUARANTINE_ACTION__LIST] = ADMIN_QUARANTINE_LIST,
        [WBRPC__QUARANTINE_ACTION__RETRY] = ADMIN_QUARANTINE_RETRY,
        [WBRPC__QUARANTINE_ACTION__DROP] = ADMIN_QUARANTINE_DROP,
        [WBRPC__QUARANTINE_ACTION__DROP_FIELD] = ADMIN_QUARANTINE_DROP,
        [WBRPC__QUARANTINE_ACTION__ERASE_RECORDS] = ADMIN_ERASE_RECORDS,
    };
    const struct bytes *keys;
    uint32_t group = msg->group;
    if (!client_port_check_group(port, rpc, msg->group) || !check_quarantine_action(rpc, msg) ||
        !parse_admin_keys(port, rpc, msg->keys, msg->n_keys, &keys, &group)) {
        return;
    }
    if (group != msg->group) {
        client_port_answer(
            rpc, STATUS_CROSS_GROUP, "the keys are of another group than the one that is named");
        return;
    }
    struct pending_admin *p = pending_admin_create(port, rpc, kinds[msg->action], group);
    p->admin.keys = keys;
    p->admin.n = (uint32_t)msg->n_keys;
    p->admin.skip = msg->skip;
    p->admin.by_cursor = msg->has_cursor;
    p->admin.cursor = msg->cursor;
    p->admin.count = msg->count < ADMIN_LIST_COUNT_MAX ? msg->count : ADMIN_LIST_COUNT_MAX;
    p->admin.values = msg->values;
    p->admin.has_field = msg->has_field;
    p->admin.field = pb_bytes(msg->field);
    submit_admin_request(p);
}

static void parse_flush_settings(const Wbrpc__FlushSettings *from, struct group_admin *to)
{
    to->set = true;
    to->has_paused = from->has_paused;
    to->control = (struct state_control){.paused = from->paused,
        .has_rows_per_second = from->has_rows_per_second,
        .has_batch_rows = from->has_batch_rows,
        .has_batch_bytes = from->has_batch_bytes,
        .has_age_ms = from->has_age_ms,
        .rows_per_second = from->rows_per_second,
        .batch_rows = from->batch_rows,
        .batch_bytes = from->batch_bytes,
        .age_ms = from->age_ms};
}

static void handle_flush_control(
    struct client_port *port, struct rpc_request *rpc, const Wbrpc__FlushControl *msg)
{
    if (!client_port_check_group(port, rpc, msg->group)) {
        return;
    }
    struct pending_admin *p = pending_admin_create(port, rpc, ADMIN_CONTROL, msg->group);
    if (msg->set != NULL) {
        parse_flush_settings(msg->set, &p->admin);
    }
    p->admin.reset = msg->reset;
    p->admin.acknowledge_loss = msg->acknowledge_loss;
    submit_admin_request(p);
}

static void handle_verify(struct client_port *port, struct rpc_request *rpc, const Wbrpc__Verify *msg)
{
    uint64_t cursor;
    if (!client_port_check_group(port, rpc, msg->group) ||
        !client_port_parse_cursor(port, rpc, msg->group, msg->cursor, &cursor)) {
        return;
    }
    struct pending_admin *p = pending_admin_create(port, rpc, ADMIN_VERIFY, msg->group);
    p->admin.cursor = cursor;
    p->admin.prefix = msg->has_prefix ? pb_bytes(msg->prefix) : bytes_of(NULL, 0);
    p->admin.count = client_port_limit_looks(msg->count);
    p->admin.one_in = msg->one_in < 1 ? 1 : msg->one_in;
    submit_admin_request(p);
}

static void handle_forget(struct client_port *port, struct rpc_request *rpc, const Wbrpc__Forget *msg)
{
    const struct bytes *keys;
    uint32_t group = 0;
    if (!client_port_check_count(rpc, msg->n_keys)) {
        return;
    }
    if (msg->n_versions != msg->n_keys) {
        client_port_answer(rpc, STATUS_INVALID, "each key to forget has its version");
        return;
    }
    if (!parse_admin_keys(port, rpc, msg->keys, msg->n_keys, &keys, &group)) {
        return;
    }
    struct pending_admin *p = pending_admin_create(port, rpc, ADMIN_FORGET, group);
    p->admin.keys = keys;
    p->admin.n = (uint32_t)msg->n_keys;
    p->admin.versions = msg->versions;
    submit_admin_request(p);
}

static void handle_forget_key(struct client_port *port, struct rpc_request *rpc, ProtobufCBinaryData key)
{
    const struct bytes *keys;
    uint32_t group = 0;
    if (parse_admin_keys(port, rpc, &key, 1, &keys, &group)) {
        struct pending_admin *p = pending_admin_create(port, rpc, ADMIN_FORGET_KEY, group);
        p->admin.keys = keys;
        p->admin.n = 1;
        submit_admin_request(p);
    }
}

static void handle_upgrade(struct client_port *port, struct rpc_request *rpc, const Wbrpc__Upgrade *msg)
{
    struct pending_admin *p = pending_admin_create(port, rpc, ADMIN_UPGRADE, 0);
    p->admin.hold = msg->hold;
    submit_admin_request(p);
}

static void handle_node_change(
    struct client_port *port, struct rpc_request *rpc, const Wbrpc__NodeChange *msg)
{
    struct pending_admin *p = pending_admin_create(port, rpc, ADMIN_NODES, 0);
    if (!group_leads(port->ops->group(port->data, 0))) {
        p->r.status = STATUS_NOT_LEADER;
        admin_request_done(&p->r);
        return;
    }
    struct cluster_nodes_change change = {
        .action = (enum cluster_nodes_action)(msg->action & ~(uint32_t)REQUEST_ACTION_WITH_ZONE),
        .id = msg->id,
        .new_id = msg->new_id,
        .peer = msg->peer_address,
        .client = msg->client_address,
        .redis = msg->redis_address,
        .zone = msg->zone,
        .groups = msg->groups,
        .replicas = msg->replicas,
        .guarded = msg->guarded};
    struct cluster_nodes *next = arena_alloc(&rpc->arena, sizeof *next);
    char why[LIMIT_REFUSAL_BYTES];
    enum cluster_nodes_verdict verdict = port->ops->change_nodes(port->data, &change, next, why);
    if (verdict == NODES_REFUSED || verdict == NODES_NOT_NOW) {
        p->r.status = verdict == NODES_REFUSED ? STATUS_INVALID : STATUS_UNAVAILABLE;
        p->r.message = why;
        admin_request_done(&p->r);
        return;
    }
    p->admin.members = verdict == NODES_CHANGED ? next : NULL;
    p->members_version = next->version;
    submit_admin_request(p);
}

static Wbrpc__RecoverReply *make_recover_reply(struct arena *arena, const struct recovery *from)
{
    Wbrpc__RecoverReply *reply = arena_alloc(arena, sizeof *reply);
    wbrpc__recover_reply__init(reply);
    reply->has_ask_node = from->ask_id != 0;
    reply->ask_node = from->ask_id;
    reply->n_groups = from->n_groups;
    reply->groups = arena_alloc(arena, (from->n_groups + 1) * sizeof(Wbrpc__RecoveredGroup *));
    for (uint32_t i = 0; i < from->n_groups; i++) {
        Wbrpc__RecoveredGroup *to = reply->groups[i] = arena_alloc(arena, sizeof *to);
        wbrpc__recovered_group__init(to);
        to->group = from->groups[i].group;
        to->survivor = from->groups[i].survivor_id;
        to->keeps_log = from->groups[i].keeps_log;
        to->has_may_lack_split = to->may_lack_split = from->groups[i].may_lack_split;
        to->has_is_behind = to->is_behind = from->groups[i].is_behind;
        to->fresh_as_of_ms = from->groups[i].fresh_as_of_ms;
    }
    return reply;
}

static void handle_recover(struct client_port *port, struct rpc_request *rpc, const Wbrpc__Recover *msg)
{
    if (msg->n_lost > LIMIT_NODES) {
        client_port_answer(rpc, STATUS_INVALID, "more nodes are named than a cluster can have");
        return;
    }
    struct node_ids lost = {0};
    for (size_t i = 0; i < msg->n_lost; i++) {
        node_ids_add(&lost, msg->lost[i]);
    }
    struct pending_admin *p = pending_admin_create(port, rpc, ADMIN_NODES, 0);
    struct recovery *plan = arena_alloc(&rpc->arena, sizeof *plan);
    enum cluster_nodes_verdict verdict = port->ops->recover(port->data, &lost, msg->accept_loss, plan);
    if (verdict == NODES_REFUSED || verdict == NODES_NOT_NOW) {
        p->r.status = verdict == NODES_REFUSED ? STATUS_INVALID : STATUS_UNAVAILABLE;
        p->r.message = plan->why;
        admin_request_done(&p->r);
        return;
    }
    p->recover = make_recover_reply(&rpc->arena, plan);
    p->members_version = plan->next.version;
    if (verdict == NODES_CHANGED && msg->accept_loss && !recovery_restarts_first_group(plan)) {
        p->admin.members = &plan->next;
        submit_admin_request(p);
    } else {
        p->r.status = STATUS_OK;
        admin_request_done(&p->r);
    }
}

static void handle_begin_again(
    struct client_port *port, struct rpc_request *rpc, const Wbrpc__BeginAgain *msg)
{
    if (msg->has_cluster_id && msg->cluster_id.len != CLUSTER_ID_BYTES) {
        client_port_answer(rpc, STATUS_INVALID, "a cluster's id has 16 bytes");
        return;
    }
    struct pending_admin *p = pending_admin_create(port, rpc, ADMIN_NODES, 0);
    char why[LIMIT_REFUSAL_BYTES];
    p->r.status = STATUS_NOT_LEADER;
    if (group_leads(port->ops->group(port->data, 0))) {
        p->begin_again = arena_alloc(&rpc->arena, sizeof *p->begin_again);
        enum cluster_nodes_verdict verdict = port->ops->begin_again(
            port->data, msg->has_cluster_id ? msg->cluster_id.data : NULL, &rpc->arena, p->begin_again, why);
        p->r.status = STATUS_OK;
        if (verdict == NODES_REFUSED || verdict == NODES_NOT_NOW) {
            p->r.status = verdict == NODES_REFUSED ? STATUS_INVALID : STATUS_UNAVAILABLE;
            p->r.message = why;
        }
    }
    admin_request_done(&p->r);
}

static void handle_node_control(
    struct client_port *port, struct rpc_request *rpc, const Wbrpc__NodeControl *msg)
{
    if (msg->probe_database && !msg->has_database_connections && port->ops->probe_database != NULL) {
        port->ops->probe_database(port->data);
        client_port_answer(rpc, STATUS_OK, NULL);
    } else if (msg->use_server != NULL) {
        const char *refusal = port->ops->use_server(port->data, msg->use_server);
        client_port_answer(rpc, refusal == NULL ? STATUS_OK : STATUS_INVALID, refusal);
    } else if (!msg->has_database_connections) {
        client_port_answer(rpc, STATUS_INVALID, "it says nothing that this version knows to change");
    } else if (msg->database_connections < 1 || msg->database_connections > ADMIN_DATABASE_CONNECTIONS_MAX) {
        client_port_answer(
            rpc, STATUS_INVALID, "a node has 1 to 256 connections to the database for its flushes");
    } else if (port->ops->set_database_connections == NULL) {
        client_port_answer(rpc, STATUS_INVALID,
            "this node cannot change its connections while it runs: set flush.connections and restart it");
    } else {
        port->ops->set_database_connections(port->data, msg->database_connections);
        client_port_answer(rpc, STATUS_OK, NULL);
    }
}

bool client_port_is_admin_request(Wbrpc__Request__OpCase op)
{
    return op == WBRPC__REQUEST__OP_KEY_STATUS || op == WBRPC__REQUEST__OP_QUARANTINE ||
           op == WBRPC__REQUEST__OP_FLUSH_CONTROL || op == WBRPC__REQUEST__OP_VERIFY ||
           op == WBRPC__REQUEST__OP_FORGET || op == WBRPC__REQUEST__OP_NODE_CONTROL ||
           op == WBRPC__REQUEST__OP_UPGRADE || op == WBRPC__REQUEST__OP_FORGET_KEY ||
           op == WBRPC__REQUEST__OP_NODE_CHANGE || op == WBRPC__REQUEST__OP_RECOVER ||
           op == WBRPC__REQUEST__OP_BEGIN_AGAIN;
}

void client_port_handle_admin_request(struct client_port *port, struct rpc_request *rpc)
{
    const Wbrpc__Request *msg = rpc->msg;
    switch (msg->op_case) {
    case WBRPC__REQUEST__OP_KEY_STATUS:
        handle_key_status(port, rpc, msg->key_status);
        return;
    case WBRPC__REQUEST__OP_QUARANTINE:
        handle_quarantine(port, rpc, msg->quarantine);
        return;
    case WBRPC__REQUEST__OP_FLUSH_CONTROL:
        handle_flush_control(port, rpc, msg->flush_control);
        return;
    case WBRPC__REQUEST__OP_VERIFY:
        handle_verify(port, rpc, msg->verify);
        return;
    case WBRPC__REQUEST__OP_FORGET:
        handle_forget(port, rpc, msg->forget);
        return;
    case WBRPC__REQUEST__OP_FORGET_KEY:
        handle_forget_key(port, rpc, msg->forget_key->key);
        return;
    case WBRPC__REQUEST__OP_NODE_CHANGE:
        handle_node_change(port, rpc, msg->node_change);
        return;
    case WBRPC__REQUEST__OP_RECOVER:
        handle_recover(port, rpc, msg->recover);
        return;
    case WBRPC__REQUEST__OP_BEGIN_AGAIN:
        handle_begin_again(port, rpc, msg->begin_again);
        return;
    case WBRPC__REQUEST__OP_UPGRADE:
        handle_upgrade(port, rpc, msg->upgrade);
        return;
    default:
        handle_node_control(port, rpc, msg->node_control);
    }
}
