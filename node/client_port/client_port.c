/* The requests of applications: reads, updates, scans, waits and sessions. Each is checked, turned into a
 * struct group_request and submitted to the group of its keys; client_request_done sends the response. Begin
 * at client_port_on_request, at the end of this file. */
#include "node/client_port/client_port_internal.h"

#include <stdio.h>
#include <string.h>

#include "node/client_port/client_port_admin.h"
#include "node/state/values/value_hash.h"
#include "proto/fields.h"
#include "proto/limits.h"
#include "proto/pb.h"
#include "rpc/codec/request_codec.h"

enum request_kind {
    REQUEST_GET,
    REQUEST_HGET,
    REQUEST_MEMBERS,
    REQUEST_PAGE,
    REQUEST_EXISTS,
    REQUEST_INSPECT,
    REQUEST_UPDATE,
    REQUEST_EXPIRE,
    REQUEST_SCAN,
    REQUEST_WAIT,
    REQUEST_SESSION,
};

/* One request while its group works on it. It lives in the arena of the rpc request. */
struct pending_request {
    struct group_request r;
    enum request_kind kind;
    struct client_port *port;
    struct rpc_request *rpc;
    uint32_t group;
    uint32_t cursor_epoch; /* of a scan's group, when the step began */
};

/* The position of a scan_all, which is too large for a cursor. The port keeps it in client_port.cursors, and
 * gives the client a number for it. */
struct scan_position {
    uint32_t group, cursor_epoch;
    struct key_listing listing;
};

/* ---- From the group back to the client ---- */

static void fill_result(
    const struct pending_request *p, const struct operation_result *from, Wbrpc__Result *to)
{
    wbrpc__result__init(to);
    to->found = from->found;
    if (from->version != 0) {
        to->has_version = 1;
        to->version = from->version;
    }
    if (from->value != NULL) {
        to->has_value = 1;
        to->value = pb_borrow(value_bytes(from->value));
    }
    if (from->has_number) {
        to->has_number = 1;
        to->number = from->number;
    }
    if (from->has_length && p->kind != REQUEST_EXISTS) {
        to->has_type = 1;
        to->type = from->type;
        to->has_length = 1;
        to->length = from->length;
    }
    bool of_members = p->kind == REQUEST_MEMBERS || p->kind == REQUEST_PAGE;
    if (of_members && from->found) {
        to->has_type = 1;
        to->type = from->type;
    }
    if (p->kind == REQUEST_HGET && p->rpc->msg->hget->has_field && from->value != NULL) {
        struct bytes value = {0};
        to->found = to->has_value = value_hash_find(from->value, pb_bytes(p->rpc->msg->hget->field), &value);
        to->value = pb_borrow(value);
    }
    bool with_ttl = p->kind == REQUEST_INSPECT || p->kind == REQUEST_HGET || of_members;
    if (from->expires_at_ms != 0 && (with_ttl || p->kind == REQUEST_EXPIRE)) {
        to->has_expires_at_ms = 1;
        to->expires_at_ms = from->expires_at_ms;
    }
    if (from->expires_at_ms != 0 && with_ttl) {
        to->has_ttl_ms = 1;
        to->ttl_ms = from->expires_at_ms > p->r.stamp_ms ? from->expires_at_ms - p->r.stamp_ms : 0;
    }
}

static void fill_results(const struct pending_request *p, Wbrpc__Response *response)
{
    struct arena *arena = &p->rpc->arena;
    Wbrpc__Result *results = arena_alloc(arena, p->r.n * sizeof *results);
    Wbrpc__Result **list = arena_alloc(arena, p->r.n * sizeof(Wbrpc__Result *));
    for (uint32_t i = 0; i < p->r.n; i++) {
        fill_result(p, &p->r.results[i], &results[i]);
        list[i] = &results[i];
    }
    response->n_results = p->r.n;
    response->results = list;
}

static uint64_t next_scan_cursor(const struct pending_request *p)
{
    struct key_listing *listing = p->r.scan->listing;
    if (listing == NULL) {
        return client_port_make_cursor(p->port, p->group, p->r.scan->cursor);
    }
    if (listing->pass == LISTING_DONE) {
        return 0;
    }
    struct bytes position = bytes_of(list_entry(listing, struct scan_position, listing),
        offsetof(struct scan_position, listing) + listing_bytes(listing));
    return cursors_add(&p->port->cursors, position, p->port->cursor_serial++);
}

/* Fill in the keys that a scan found, borrowed from its buffer. */
static void fill_scan(const struct pending_request *p, Wbrpc__ScanReply *reply)
{
    const struct group_scan *scan = p->r.scan;
    ProtobufCBinaryData *keys = arena_alloc(&p->rpc->arena, scan->n * sizeof *keys);
    size_t at = 0;
    const struct user *user = client_port_user(p->port, p->rpc);
    struct bytes wanted = pb_bytes(p->rpc->msg->scan->prefix); /* msg->scan and msg->scan_all share a union */
    for (uint32_t i = 0; i < scan->n; i++) {
        struct bytes key = group_scan_next_key(scan, &at);
        if (user_has_key(user, key) && bytes_begin_with(key, wanted)) {
            keys[reply->n_keys++] = pb_borrow(key);
        }
    }
    reply->keys = keys;
    reply->cursor = next_scan_cursor(p);
}

static bool has_results(enum status status)
{
    return status == STATUS_OK || status == STATUS_NOT_FLUSHED || status == STATUS_QUARANTINED ||
           status == STATUS_CONDITION_FAILED;
}

static void fill_response(const struct pending_request *p, Wbrpc__Response *response, Wbrpc__ScanReply *scan)
{
    const struct group_request *r = &p->r;
    client_port_fill_outcome(p->port, p->rpc, r, p->group, response);
    if (has_results(r->status)) {
        fill_results(p, response);
    }
    if (r->status == STATUS_OK && r->op == GROUP_OPEN_SESSION) {
        response->has_session = 1;
        response->session = r->index;
    } else if (r->index != 0) {
        response->has_index = 1;
        response->index = r->index;
    }
    if (r->status == STATUS_OK && r->op == GROUP_SCAN) {
        fill_scan(p, scan);
        response->scan = scan;
    }
    if (r->status == STATUS_OK && r->stale) {
        response->has_age_ms = 1;
        response->age_ms = r->age_ms;
    }
}

static void client_request_done(struct group_request *r)
{
    struct pending_request *p = list_entry(r, struct pending_request, r);
    Wbrpc__Response response = WBRPC__RESPONSE__INIT;
    Wbrpc__ScanReply scan = WBRPC__SCAN_REPLY__INIT;
    if (r->op == GROUP_SCAN && client_port_user(p->port, p->rpc) == NULL) {
        /* Refuse the scan if a reload has ended the login. Otherwise fill_scan would drop all keys, and the
         * client would take the empty page for a valid one. */
        r->status = STATUS_NO_AUTH;
        r->message = "the user was removed, or got another password, during the scan";
    }
    if (r->op == GROUP_SCAN && p->cursor_epoch != client_port_cursor_epoch(p->port, p->group)) {
        buf_deinit(&r->scan->keys);
        client_port_refuse_cursor(p->rpc);
        return;
    }
    fill_response(p, &response, &scan);
    /* The response borrows the values and the scanned keys, so they can be released only after rpc_reply. But
     * rpc_reply frees the pending request with its arena, so their references are copied out first. */
    uint32_t n = r->n;
    struct value *few[8];
    struct value **values = few;
    struct buf scanned;
    struct arena held;
    arena_init(&held);
    buf_init(&scanned);
    if (n > 8) {
        values = arena_alloc(&held, n * sizeof *values);
    }
    for (uint32_t i = 0; i < n; i++) {
        values[i] = r->results[i].value;
    }
    if (r->op == GROUP_SCAN) {
        buf_move(&scanned, &r->scan->keys);
    }
    rpc_reply(p->rpc, &response);
    for (uint32_t i = 0; i < n; i++) {
        value_unref(values[i]);
    }
    buf_deinit(&scanned);
    arena_deinit(&held);
}

/* ---- From the client to the group ---- */

static struct pending_request *pending_request_create(
    struct client_port *port, struct rpc_request *rpc, enum request_kind kind, enum group_op op, uint32_t n)
{
    struct pending_request *p = arena_alloc(&rpc->arena, sizeof *p);
    memset(p, 0, sizeof *p);
    p->port = port;
    p->rpc = rpc;
    p->kind = kind;
    client_port_init_request(&p->r, rpc, op, client_request_done);
    p->r.n = n;
    if (n > 0) {
        p->r.results = arena_alloc(&rpc->arena, n * sizeof *p->r.results);
        memset(p->r.results, 0, n * sizeof *p->r.results);
    }
    return p;
}

static void submit_client_request(struct pending_request *p, uint32_t group)
{
    p->group = group;
    group_submit(p->port->ops->group(p->port->data, group), &p->r);
}

static struct bytes key_of_operation(const void *items, uint32_t i)
{
    return ((const struct operation *)items)[i].key;
}

static void handle_read(
    struct client_port *port, struct rpc_request *rpc, enum request_kind kind, const Wbrpc__Keys *msg)
{
    uint32_t group = 0;
    if (!client_port_check_count(rpc, msg->n_keys)) {
        return;
    }
    uint32_t n = (uint32_t)msg->n_keys;
    struct bytes *keys = arena_alloc(&rpc->arena, n * sizeof *keys);
    for (uint32_t i = 0; i < n; i++) {
        keys[i] = pb_bytes(msg->keys[i]);
    }
    if (!client_port_check_keys(port, rpc, client_port_key_in_array, keys, n, &group)) {
        return;
    }
    struct pending_request *p = pending_request_create(port, rpc, kind, GROUP_READ, n);
    p->r.stale = rpc->msg->stale;
    p->r.read.inspect = kind == REQUEST_EXISTS || kind == REQUEST_INSPECT;
    p->r.read.type = kind == REQUEST_HGET ? VALUE_HASH : VALUE_STRING;
    p->r.read.members = kind == REQUEST_MEMBERS;
    if (kind == REQUEST_PAGE) {
        p->r.read.page = true;
        p->r.read.cursor = rpc->msg->page->cursor;
    } else if (kind == REQUEST_HGET && rpc->msg->hget->has_field) {
        p->r.read.has_field = true;
        p->r.read.field = pb_bytes(rpc->msg->hget->field);
    }
    p->r.keys = keys;
    submit_client_request(p, group);
}

/* Copy the position of a scan_all into the request's arena. If the cursor is unknown, answer the request and
 * return false. */
static bool find_listing(
    struct client_port *port, struct rpc_request *rpc, const Wbrpc__Scan *msg, struct key_listing **out)
{
    struct scan_position *at = arena_alloc(&rpc->arena, sizeof *at);
    uint32_t epoch = client_port_cursor_epoch(port, msg->group);
    *at = (struct scan_position){.group = msg->group, .cursor_epoch = epoch};
    if (msg->cursor != 0 && (!cursors_use(&port->cursors, msg->cursor, at) || at->group != msg->group ||
                                at->cursor_epoch != epoch)) {
        client_port_refuse_cursor(rpc);
        return false;
    }
    *out = &at->listing;
    return true;
}

static void handle_scan(struct client_port *port, struct rpc_request *rpc, const Wbrpc__Scan *msg, bool all)
{
    if (!client_port_check_group(port, rpc, msg->group)) {
        return;
    }
    uint64_t cursor = 0;
    struct key_listing *listing = NULL;
    if (all && !find_listing(port, rpc, msg, &listing)) {
        return;
    }
    if (!all && !client_port_parse_cursor(port, rpc, msg->group, msg->cursor, &cursor)) {
        return;
    }
    struct pending_request *p = pending_request_create(port, rpc, REQUEST_SCAN, GROUP_SCAN, 0);
    p->r.stale = rpc->msg->stale;
    p->cursor_epoch = client_port_cursor_epoch(port, msg->group);
    p->r.scan = arena_alloc(&rpc->arena, sizeof *p->r.scan);
    *p->r.scan = (struct group_scan){.cursor = cursor,
        .listing = listing,
        .prefix = user_listing_prefix(client_port_user(port, rpc), pb_bytes(msg->prefix), &rpc->arena),
        .looks = client_port_limit_looks(msg->count)};
    buf_init(&p->r.scan->keys);
    submit_client_request(p, msg->group);
}

static void handle_wait(struct client_port *port, struct rpc_request *rpc, uint32_t group, uint64_t index)
{
    if (!client_port_check_group(port, rpc, group)) {
        return;
    }
    struct pending_request *p = pending_request_create(port, rpc, REQUEST_WAIT, GROUP_WAIT, 0);
    p->r.wait_index = index;
    submit_client_request(p, group);
}

static void handle_open_session(struct client_port *port, struct rpc_request *rpc, uint32_t group)
{
    if (client_port_check_group(port, rpc, group)) {
        submit_client_request(
            pending_request_create(port, rpc, REQUEST_SESSION, GROUP_OPEN_SESSION, 0), group);
    }
}

/* ---- Updates ---- */

/* Check the condition of an update. If it is invalid, answer the request and return false. */
static bool check_update_condition(struct rpc_request *rpc, Wbrpc__Condition condition, bool has_version)
{
    if (condition > WBRPC__CONDITION__VERSION) {
        client_port_answer(rpc, STATUS_INVALID, "there is no such condition; this node may be older");
        return false;
    }
    if ((condition == WBRPC__CONDITION__VERSION) != has_version) {
        client_port_answer(
            rpc, STATUS_INVALID, "a version goes with the condition VERSION, and the other way round");
        return false;
    }
    return true;
}

static bool check_expiry(struct rpc_request *rpc, bool has_after, bool has_at)
{
    if (has_after && has_at) {
        client_port_answer(rpc, STATUS_INVALID, "an expiry is after a time or at a time, not both");
        return false;
    }
    return true;
}

static void set_expiry(struct operation *op, bool has_after, uint64_t after_ms, bool has_at, uint64_t at_ms)
{
    op->expires = has_after || has_at;
    op->expire_relative = has_after;
    op->expire_ms = has_after ? after_ms : at_ms;
}

static void submit_update(struct client_port *port, struct rpc_request *rpc, enum request_kind kind,
    const struct operation *operations, uint32_t n)
{
    const Wbrpc__Request *msg = rpc->msg;
    uint32_t group = 0;
    if (!client_port_check_keys(port, rpc, key_of_operation, operations, n, &group)) {
        return;
    }
    if (msg->level > WBRPC__LEVEL__FLUSHED) {
        client_port_answer(rpc, STATUS_INVALID, "there is no such level; this node may be older");
        return;
    }
    struct pending_request *p = pending_request_create(port, rpc, kind, GROUP_UPDATE, n);
    p->r.update.operations = operations;
    p->r.durability = msg->level == WBRPC__LEVEL__FLUSHED ? GROUP_FLUSHED : GROUP_REPLICATED;
    if (msg->once != NULL) {
        p->r.update.session = msg->once->session;
        p->r.update.sequence = msg->once->sequence;
        p->r.update.first_awaited = msg->once->first_awaited;
        p->r.update.retry = msg->once->retry;
        if (!client_port_own_sequence(port, rpc, &p->r)) {
            return;
        }
    }
    submit_client_request(p, group);
}

/* If the value of @op is too long whatever its key and the feature level are, answer the request and return
 * false. */
static bool check_value_size(struct rpc_request *rpc, const struct operation *op)
{
    bool is_string = op->kind == OPERATION_SET || op->kind == OPERATION_APPEND;
    bool is_one_field = op->kind == OPERATION_HASH && fields_count(op->value) == 1;
    size_t most = is_string || is_one_field ? LIMIT_LARGE_VALUE_BYTES : LIMIT_VALUE_BYTES;
    if (op->value.len <= most) {
        return true;
    }
    char words[LIMIT_REFUSAL_BYTES];
    snprintf(words, sizeof words, "the %s has too many bytes: %zu, and the limit is %zu",
        is_string ? "string" : "list of fields", op->value.len, most);
    client_port_answer(rpc, STATUS_TOO_BIG, words);
    return false;
}

static void handle_set(struct client_port *port, struct rpc_request *rpc, const Wbrpc__Set *msg)
{
    if (!client_port_check_count(rpc, msg->n_entries) ||
        !check_update_condition(rpc, msg->condition, msg->has_version) ||
        !check_expiry(rpc, msg->has_expire_after_ms, msg->has_expire_at_ms)) {
        return;
    }
    uint32_t n = (uint32_t)msg->n_entries;
    struct operation *ops = arena_alloc(&rpc->arena, n * sizeof *ops);
    for (uint32_t i = 0; i < n; i++) {
        ops[i] = (struct operation){.kind = OPERATION_SET,
            .key = pb_bytes(msg->entries[i]->key),
            .value = pb_bytes(msg->entries[i]->value),
            .condition = (enum operation_condition)msg->condition,
            .if_version = msg->version,
            .return_old = msg->return_old,
            .keep_expiry = msg->keep_expiry,
            .no_default_expiry = msg->no_default_expiry};
        set_expiry(&ops[i], msg->has_expire_after_ms, msg->expire_after_ms, msg->has_expire_at_ms,
            msg->expire_at_ms);
        if (!check_value_size(rpc, &ops[i])) {
            return;
        }
    }
    submit_update(port, rpc, REQUEST_UPDATE, ops, n);
}

static void handle_del(struct client_port *port, struct rpc_request *rpc, const Wbrpc__Del *msg)
{
    if (!client_port_check_count(rpc, msg->n_keys) ||
        !check_update_condition(rpc, msg->condition, msg->has_version)) {
        return;
    }
    if (msg->condition == WBRPC__CONDITION__ABSENT) {
        client_port_answer(
            rpc, STATUS_INVALID, "what is not there cannot be deleted: the condition is PRESENT or VERSION");
        return;
    }
    uint32_t n = (uint32_t)msg->n_keys;
    struct operation *ops = arena_alloc(&rpc->arena, n * sizeof *ops);
    for (uint32_t i = 0; i < n; i++) {
        ops[i] = (struct operation){.kind = OPERATION_DEL,
            .key = pb_bytes(msg->keys[i]),
            .condition = (enum operation_condition)msg->condition,
            .if_version = msg->version,
            .return_old = msg->return_old};
    }
    submit_update(port, rpc, REQUEST_UPDATE, ops, n);
}

static void handle_expire(struct client_port *port, struct rpc_request *rpc, const Wbrpc__Expire *msg)
{
    if (!client_port_check_count(rpc, msg->n_keys) || !check_expiry(rpc, msg->has_after_ms, msg->has_at_ms)) {
        return;
    }
    if (msg->only_if > WBRPC__EXPIRE_IF__EARLIER) {
        client_port_answer(rpc, STATUS_INVALID, "there is no such condition; this node may be older");
        return;
    }
    uint32_t n = (uint32_t)msg->n_keys;
    struct operation *ops = arena_alloc(&rpc->arena, n * sizeof *ops);
    for (uint32_t i = 0; i < n; i++) {
        ops[i] = (struct operation){.kind = OPERATION_EXPIRE,
            .key = pb_bytes(msg->keys[i]),
            .only_if = (enum operation_expire_if)msg->only_if};
        set_expiry(&ops[i], msg->has_after_ms, msg->after_ms, msg->has_at_ms, msg->at_ms);
    }
    submit_update(port, rpc, REQUEST_EXPIRE, ops, n);
}

static bool event_fits(struct bytes list)
{
    size_t value_bytes = 0, at = 0;
    for (struct field field; fields_next(list, &at, &field);) {
        value_bytes += field.value.len;
    }
    return value_bytes <= LIMIT_VALUE_BYTES && list.len <= LIMIT_EVENT_BYTES;
}

static void submit_single_update(
    struct client_port *port, struct rpc_request *rpc, const struct operation *operation)
{
    struct operation *op = arena_alloc(&rpc->arena, sizeof *op);
    *op = *operation;
    if (op->kind == OPERATION_APPEND_ROW && !event_fits(op->value)) {
        client_port_answer(rpc, STATUS_TOO_BIG, "an event has at most 1 MiB of values, and 2 KiB of names");
    } else if (op->kind == OPERATION_APPEND_ROW || check_value_size(rpc, op)) {
        submit_update(port, rpc, REQUEST_UPDATE, op, 1);
    }
}

static void handle_incr(struct client_port *port, struct rpc_request *rpc, const Wbrpc__Incr *msg)
{
    struct operation op = {.kind = OPERATION_INCR, .key = pb_bytes(msg->key), .delta = msg->delta};
    submit_single_update(port, rpc, &op);
}

static void handle_append(struct client_port *port, struct rpc_request *rpc, const Wbrpc__Append *msg)
{
    struct operation op = {
        .kind = OPERATION_APPEND, .key = pb_bytes(msg->key), .value = pb_bytes(msg->value)};
    submit_single_update(port, rpc, &op);
}

static void handle_hash_write(
    struct client_port *port, struct rpc_request *rpc, enum operation_hash hash, const Wbrpc__HashWrite *msg)
{
    if (!check_update_condition(rpc, msg->condition, msg->has_version) ||
        !check_expiry(rpc, msg->has_expire_after_ms, msg->has_expire_at_ms)) {
        return;
    }
    struct operation op = {.kind = OPERATION_HASH,
        .hash = hash,
        .members_type = msg->type,
        .key = pb_bytes(msg->key),
        .value = pb_bytes(msg->fields),
        .delta = msg->delta,
        .condition = (enum operation_condition)msg->condition,
        .if_version = msg->version,
        .keep_expiry = msg->keep_expiry,
        .no_default_expiry = msg->no_default_expiry};
    set_expiry(&op, msg->has_expire_after_ms, msg->expire_after_ms, msg->has_expire_at_ms, msg->expire_at_ms);
    if (!operation_hash_valid(&op)) {
        client_port_answer(
            rpc, STATUS_INVALID, "`fields` must list at least one field; for hincr exactly one");
    } else if (operation_is_on_members(&op) && !operation_members_valid(&op)) {
        client_port_answer(rpc, STATUS_INVALID,
            "`type` is a set or a list, whose fields have no values, or a sorted set, whose scores have 8 "
            "bytes and are not NaN");
    } else if (hash == HASH_DEL && op.expires) {
        client_port_answer(rpc, STATUS_INVALID, "hdel takes no expiry: use expire");
    } else {
        submit_single_update(port, rpc, &op);
    }
}

static void handle_row_write(
    struct client_port *port, struct rpc_request *rpc, enum operation_kind kind, const Wbrpc__RowWrite *msg)
{
    struct operation op = {.kind = kind, .key = pb_bytes(msg->key), .value = pb_bytes(msg->fields)};
    if (!operation_hash_valid(&op)) {
        client_port_answer(rpc, STATUS_INVALID, "`fields` must list at least one field");
        return;
    }
    submit_single_update(port, rpc, &op);
}

/* ---- Topology and status ---- */

static void reply_topology(struct client_port *port, struct rpc_request *rpc)
{
    Wbrpc__Response response = WBRPC__RESPONSE__INIT;
    Wbrpc__TopologyReply topology = WBRPC__TOPOLOGY_REPLY__INIT;
    port->ops->topology(port->data, &rpc->arena, &topology);
    for (uint32_t g = 0; g < port->slot_map->groups && !topology.has_cluster_tag; g++) {
        struct flush_identity id;
        if (group_identity(port->ops->group(port->data, g), &id)) { /* only a group that is held has it */
            topology.has_cluster_tag = 1;
            topology.cluster_tag = load_le64(id.cluster_id);
        }
    }
    topology.has_login_needed = topology.login_needed = client_port_user(port, rpc) == NULL;
    if (topology.login_needed || client_port_is_too_old(port, rpc)) {
        client_port_hide_topology(port, &topology);
    }
    response.topology = &topology;
    rpc_reply(rpc, &response);
}

static void reply_status(struct client_port *port, struct rpc_request *rpc)
{
    Wbrpc__Response response = WBRPC__RESPONSE__INIT;
    Wbrpc__StatusReply status = WBRPC__STATUS_REPLY__INIT;
    port->ops->status(port->data, &rpc->arena, &status);
    client_port_hide_status(client_port_user(port, rpc), &rpc->arena, &status);
    response.node = &status;
    rpc_reply(rpc, &response);
}

static void handle_client_request(
    struct client_port *port, struct rpc_request *rpc, const Wbrpc__Request *msg)
{
    switch (msg->op_case) {
    case WBRPC__REQUEST__OP_GET:
        handle_read(port, rpc, REQUEST_GET, msg->get);
        return;
    case WBRPC__REQUEST__OP_EXISTS:
        handle_read(port, rpc, REQUEST_EXISTS, msg->exists);
        return;
    case WBRPC__REQUEST__OP_INSPECT:
        handle_read(port, rpc, REQUEST_INSPECT, msg->inspect);
        return;
    case WBRPC__REQUEST__OP_SET:
        handle_set(port, rpc, msg->set);
        return;
    case WBRPC__REQUEST__OP_DEL:
        handle_del(port, rpc, msg->del);
        return;
    case WBRPC__REQUEST__OP_INCR:
        handle_incr(port, rpc, msg->incr);
        return;
    case WBRPC__REQUEST__OP_APPEND:
        handle_append(port, rpc, msg->append);
        return;
    case WBRPC__REQUEST__OP_EXPIRE:
        handle_expire(port, rpc, msg->expire);
        return;
    case WBRPC__REQUEST__OP_HGET:
        handle_read(port, rpc, REQUEST_HGET, &(Wbrpc__Keys){.n_keys = 1, .keys = &msg->hget->key});
        return;
    case WBRPC__REQUEST__OP_HSET:
        handle_hash_write(port, rpc, HASH_SET, msg->hset);
        return;
    case WBRPC__REQUEST__OP_HREPLACE:
        handle_hash_write(port, rpc, HASH_REPLACE, msg->hreplace);
        return;
    case WBRPC__REQUEST__OP_HDEL:
        handle_hash_write(port, rpc, HASH_DEL, msg->hdel);
        return;
    case WBRPC__REQUEST__OP_HINCR:
        handle_hash_write(port, rpc, HASH_INCR, msg->hincr);
        return;
    case WBRPC__REQUEST__OP_MEMBERS:
        handle_read(port, rpc, REQUEST_MEMBERS, &(Wbrpc__Keys){.n_keys = 1, .keys = &msg->members->key});
        return;
    case WBRPC__REQUEST__OP_REPLACE_MEMBERS:
        handle_hash_write(port, rpc, HASH_REPLACE_MEMBERS, msg->replace_members);
        return;
    case WBRPC__REQUEST__OP_PAGE:
        handle_read(port, rpc, REQUEST_PAGE, &(Wbrpc__Keys){.n_keys = 1, .keys = &msg->page->key});
        return;
    case WBRPC__REQUEST__OP_ADD_MEMBERS:
        handle_hash_write(port, rpc, HASH_ADD_MEMBERS, msg->add_members);
        return;
    case WBRPC__REQUEST__OP_ADD:
        handle_row_write(port, rpc, OPERATION_ADD, msg->add);
        return;
    case WBRPC__REQUEST__OP_APPEND_ROW:
        handle_row_write(port, rpc, OPERATION_APPEND_ROW, msg->append_row);
        return;
    case WBRPC__REQUEST__OP_SCAN:
        handle_scan(port, rpc, msg->scan, false);
        return;
    case WBRPC__REQUEST__OP_SCAN_ALL:
        handle_scan(port, rpc, msg->scan_all, true);
        return;
    case WBRPC__REQUEST__OP_FLUSH:
        handle_wait(port, rpc, msg->flush->group, 0);
        return;
    case WBRPC__REQUEST__OP_WAIT:
        handle_wait(port, rpc, msg->wait->group, msg->wait->index);
        return;
    case WBRPC__REQUEST__OP_OPEN_SESSION:
        handle_open_session(port, rpc, msg->open_session->group);
        return;
    case WBRPC__REQUEST__OP_TOPOLOGY:
        reply_topology(port, rpc);
        return;
    case WBRPC__REQUEST__OP_STATUS:
        reply_status(port, rpc);
        return;
    default:
        client_port_answer(rpc, STATUS_INVALID, "this version does not know the request");
    }
}

void client_port_on_request(void *data, struct rpc_request *rpc)
{
    struct client_port *port = data;
    const Wbrpc__Request *msg = rpc->msg;
    if (!client_port_check_rights(port, rpc)) {
        return;
    }
    if (msg->op_case == WBRPC__REQUEST__OP_AUTH) {
        client_port_log_in(port, rpc);
        return;
    }
    if (!msg->has_groups_known && !client_port_check_old_client(port, rpc)) {
        return;
    }
    if (port->closing && msg->op_case != WBRPC__REQUEST__OP_STATUS &&
        msg->op_case != WBRPC__REQUEST__OP_TOPOLOGY) {
        client_port_answer(rpc, STATUS_SHUTTING_DOWN, NULL);
        return;
    }
    bool update = request_is_write(msg), admin = client_port_is_admin_request(msg->op_case);
    if ((msg->once != NULL && !update) || (msg->stale && (update || admin))) {
        client_port_answer(rpc, STATUS_INVALID, "`once` goes with writes, `stale` with reads");
        return;
    }
    if (msg->once != NULL && (msg->once->session == 0 || msg->once->first_awaited == 0 ||
                                 msg->once->first_awaited > msg->once->sequence)) {
        client_port_answer(
            rpc, STATUS_INVALID, "a sequence begins at 1 and is not below the first awaited one");
        return;
    }
    if (admin) {
        client_port_handle_admin_request(port, rpc);
    } else {
        handle_client_request(port, rpc, msg);
    }
}
