/* Checks, cursors and parts of responses, for the requests of both applications and operators. */
#include "node/client_port/client_port_internal.h"

#include "node/group/admin/group_admin.h"
#include "node/group/group_slots.h"
#include "proto/base/check.h"
#include "proto/limits.h"
#include "proto/slot.h"

/* The deadline of a request that sets none. */
enum { DEADLINE_DEFAULT_MS = 60 * 1000 };

void client_port_answer(struct rpc_request *rpc, enum status status, const char *message)
{
    Wbrpc__Response response = WBRPC__RESPONSE__INIT;
    response.status = status;
    response.message = (char *)(uintptr_t)message;
    rpc_reply(rpc, &response);
}

/* ---- Splits ---- */

static void tell_group_count(const struct rpc_request *rpc, struct slot_map map, Wbrpc__Response *response)
{
    if (map.groups > map.born && map.groups > rpc->msg->groups_known) {
        response->has_group_count = 1;
        response->group_count = map.groups;
    }
}

static void refuse_cross_group(struct rpc_request *rpc, struct slot_map map, const char *message)
{
    Wbrpc__Response response = WBRPC__RESPONSE__INIT;
    response.status = STATUS_CROSS_GROUP;
    response.message = (char *)(uintptr_t)message;
    tell_group_count(rpc, map, &response);
    rpc_reply(rpc, &response);
}

/* Has the client's map a @group that this node does not know yet? Then answer so that the client retries. */
static bool refuse_future_group(const struct client_port *port, struct rpc_request *rpc, uint32_t group)
{
    if (group < port->slot_map->groups || group >= rpc->msg->groups_known) {
        return false;
    }
    Wbrpc__Response response = WBRPC__RESPONSE__INIT;
    response.status = STATUS_NOT_LEADER;
    response.message = (char *)(uintptr_t)"this node does not know the group yet";
    response.has_group = 1;
    response.group = group;
    rpc_reply(rpc, &response);
    return true;
}

/* ---- Cursors ---- */

/* The cursors of state_scan have 0 in their lowest 16 bits. The port puts a tag there, so that it recognises
 * a cursor of another process, of another group, or from before a split or a move. */
enum { CURSOR_TAG_MASK = 0xffff };

uint32_t client_port_cursor_epoch(const struct client_port *port, uint32_t group)
{
    return group_cursor_epoch(port->ops->group(port->data, group));
}

static uint16_t cursor_tag(const struct client_port *port, uint32_t group)
{
    return (uint16_t)(port->scan_tag ^ group ^ client_port_cursor_epoch(port, group) << 8);
}

uint64_t client_port_make_cursor(const struct client_port *port, uint32_t group, uint64_t cursor)
{
    CHECK((cursor & CURSOR_TAG_MASK) == 0);
    return cursor == 0 ? 0 : cursor | cursor_tag(port, group);
}

void client_port_refuse_cursor(struct rpc_request *rpc)
{
    Wbrpc__Response response = WBRPC__RESPONSE__INIT;
    response.status = STATUS_INVALID;
    response.has_cursor_unknown = 1;
    response.cursor_unknown = 1;
    /* Older client libraries do not know cursor_unknown, and test whether the message begins with "the
     * scan". */
    response.message =
        (char *)(uintptr_t)"the scan was begun at another node, or before a restart or a split: begin again";
    rpc_reply(rpc, &response);
}

bool client_port_parse_cursor(
    struct client_port *port, struct rpc_request *rpc, uint32_t group, uint64_t cursor, uint64_t *out)
{
    if (cursor != 0 && (cursor & CURSOR_TAG_MASK) != cursor_tag(port, group)) {
        client_port_refuse_cursor(rpc);
        return false;
    }
    *out = cursor & ~(uint64_t)CURSOR_TAG_MASK;
    return true;
}

uint32_t client_port_limit_looks(uint32_t count)
{
    if (count < 1) {
        return 1;
    }
    return count < LIMIT_SCAN_LOOKS ? count : LIMIT_SCAN_LOOKS;
}

/* ---- Requests and responses ---- */

const struct bytes *client_port_first_key(const struct group_request *r)
{
    if (r->op == GROUP_ADMIN) {
        return r->admin->n > 0 ? r->admin->keys : NULL;
    }
    return r->op == GROUP_UPDATE ? &r->update.operations[0].key : r->keys;
}

void client_port_fill_outcome(const struct client_port *port, const struct rpc_request *rpc,
    const struct group_request *r, uint32_t group, Wbrpc__Response *response)
{
    response->status = r->status;
    response->message =
        (char *)(uintptr_t)user_refusal_message(client_port_user(port, rpc), r->status, r->message);
    response->has_group = 1;
    response->group = group;
    if (r->retry_after_ms != 0) {
        response->has_retry_after_ms = 1;
        response->retry_after_ms = r->retry_after_ms;
    }
    struct slot_map map = group_slot_map(port->ops->group(port->data, group), *port->slot_map);
    tell_group_count(rpc, map, response);
    if (r->status != STATUS_NOT_LEADER) {
        return;
    }
    const struct bytes *key = client_port_first_key(r);
    if (key != NULL && map.groups > map.born) { /* the group may have split while the request waited */
        response->group = slot_map_group(map, slot_of(*key));
    }
    if (response->group < port->slot_map->groups) {
        response->leader = (char *)(uintptr_t)port->ops->leader_address(port->data, response->group);
    }
}

Wbrpc__FlushSettings *client_port_pack_flush_settings(
    struct arena *arena, const struct flush_settings *settings, bool paused, uint64_t rows_per_second)
{
    Wbrpc__FlushSettings *out = arena_alloc(arena, sizeof *out);
    wbrpc__flush_settings__init(out);
    out->has_paused = out->has_rows_per_second = out->has_batch_rows = 1;
    out->has_batch_bytes = out->has_age_ms = 1;
    out->paused = paused;
    out->rows_per_second = rows_per_second;
    out->batch_rows = settings->batch_rows;
    out->batch_bytes = settings->batch_bytes;
    out->age_ms = settings->age_ms;
    return out;
}

void client_port_init_request(struct group_request *r, struct rpc_request *rpc, enum group_op op,
    void (*request_done)(struct group_request *r))
{
    rpc->context = r;
    r->op = op;
    r->conn_id = rpc->conn_id;
    r->deadline_ms =
        rpc->received_ms + (rpc->msg->has_deadline_ms ? rpc->msg->deadline_ms : DEADLINE_DEFAULT_MS);
    r->done = request_done;
}

struct bytes client_port_key_in_array(const void *items, uint32_t i)
{
    return ((const struct bytes *)items)[i];
}

bool client_port_check_keys(struct client_port *port, struct rpc_request *rpc, client_port_key_at *key,
    const void *items, uint32_t n, uint32_t *group)
{
    const struct user *user = client_port_user(port, rpc);
    struct slot_map map = *port->slot_map;
    if (rpc->msg->groups_known > map.groups && rpc->msg->groups_known <= LIMIT_GROUPS) {
        map.groups = rpc->msg->groups_known;
    }
    for (uint32_t i = 0; i < n; i++) {
        struct bytes k = key(items, i);
        if (k.len > LIMIT_KEY_BYTES) {
            char why[LIMIT_REFUSAL_BYTES];
            snprintf(why, sizeof why, "a key has at most %d bytes, not %zu", LIMIT_KEY_BYTES, k.len);
            client_port_answer(rpc, STATUS_TOO_BIG, why);
            return false;
        }
        if (!user_has_key(user, k)) {
            client_port_answer(rpc, STATUS_NO_PERMISSION, "a key is outside the user's prefixes");
            return false;
        }
        uint32_t of_key = slot_map_group(map, slot_of(k));
        if (i > 0 && of_key != *group) {
            refuse_cross_group(rpc, map, NULL);
            return false;
        }
        *group = of_key;
    }
    return !refuse_future_group(port, rpc, *group);
}

bool client_port_check_count(struct rpc_request *rpc, size_t n)
{
    if (n == 0 || n > LIMIT_REQUEST_KEYS) {
        client_port_answer(rpc, STATUS_INVALID, "a request names 1 to 4096 keys");
        return false;
    }
    return true;
}

bool client_port_check_group(const struct client_port *port, struct rpc_request *rpc, uint32_t group)
{
    if (refuse_future_group(port, rpc, group)) {
        return false;
    }
    if (group >= port->slot_map->groups) {
        client_port_answer(rpc, STATUS_INVALID, "there is no such group");
        return false;
    }
    struct slot_map map = group_slot_map(port->ops->group(port->data, group), *port->slot_map);
    if (group_has_split_since(map, group, rpc->msg->groups_known)) {
        refuse_cross_group(rpc, map, "the group has split: ask for the topology");
        return false;
    }
    return true;
}
