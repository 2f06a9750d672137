/* Logins and rights on the client port. A user's key prefixes are checked in client_port_check_keys. */
#include "node/client_port/client_port_internal.h"
#include "proto/base/check.h"
#include "proto/maps.pb-c.h"
#include "proto/pb.h"

/* The rights that each operation needs. On a node with users, an operation without a row is refused to
 * everybody. */
static const uint8_t operation_rights[CLIENT_PORT_OPERATIONS] = {
    [WBRPC__REQUEST__OP_AUTH] = RIGHT_PUBLIC,
    [WBRPC__REQUEST__OP_TOPOLOGY] = RIGHT_PUBLIC, /* see client_port_hide_topology */
    [WBRPC__REQUEST__OP_STATUS] = RIGHT_LOGIN,
    [WBRPC__REQUEST__OP_FLUSH] = RIGHT_LOGIN,
    [WBRPC__REQUEST__OP_WAIT] = RIGHT_LOGIN,
    [WBRPC__REQUEST__OP_GET] = RIGHT_READ,
    [WBRPC__REQUEST__OP_EXISTS] = RIGHT_READ,
    [WBRPC__REQUEST__OP_INSPECT] = RIGHT_READ,
    [WBRPC__REQUEST__OP_HGET] = RIGHT_READ,
    [WBRPC__REQUEST__OP_MEMBERS] = RIGHT_READ,
    [WBRPC__REQUEST__OP_PAGE] = RIGHT_READ,
    [WBRPC__REQUEST__OP_SCAN] = RIGHT_READ,
    [WBRPC__REQUEST__OP_SCAN_ALL] = RIGHT_READ,
    [WBRPC__REQUEST__OP_KEY_STATUS] = RIGHT_READ,
    [WBRPC__REQUEST__OP_OPEN_SESSION] = RIGHT_WRITE,
    [WBRPC__REQUEST__OP_SET] = RIGHT_WRITE,
    [WBRPC__REQUEST__OP_DEL] = RIGHT_WRITE,
    [WBRPC__REQUEST__OP_APPEND] = RIGHT_WRITE,
    [WBRPC__REQUEST__OP_EXPIRE] = RIGHT_WRITE,
    [WBRPC__REQUEST__OP_HSET] = RIGHT_WRITE,
    [WBRPC__REQUEST__OP_HREPLACE] = RIGHT_WRITE,
    [WBRPC__REQUEST__OP_REPLACE_MEMBERS] = RIGHT_WRITE,
    [WBRPC__REQUEST__OP_ADD_MEMBERS] = RIGHT_WRITE,
    [WBRPC__REQUEST__OP_HDEL] = RIGHT_WRITE,
    [WBRPC__REQUEST__OP_ADD] = RIGHT_WRITE,
    [WBRPC__REQUEST__OP_APPEND_ROW] = RIGHT_WRITE,
    [WBRPC__REQUEST__OP_FORGET_KEY] = RIGHT_WRITE,
    [WBRPC__REQUEST__OP_INCR] = RIGHT_READ | RIGHT_WRITE,
    [WBRPC__REQUEST__OP_HINCR] = RIGHT_READ | RIGHT_WRITE,
    [WBRPC__REQUEST__OP_QUARANTINE] = RIGHT_ADMIN,
    [WBRPC__REQUEST__OP_VERIFY] = RIGHT_ADMIN,
    [WBRPC__REQUEST__OP_FORGET] = RIGHT_ADMIN,
    [WBRPC__REQUEST__OP_FLUSH_CONTROL] = RIGHT_ADMIN,
    [WBRPC__REQUEST__OP_NODE_CONTROL] = RIGHT_ADMIN,
    [WBRPC__REQUEST__OP_UPGRADE] = RIGHT_ADMIN,
    [WBRPC__REQUEST__OP_NODE_CHANGE] = RIGHT_ADMIN,
    [WBRPC__REQUEST__OP_RECOVER] = RIGHT_ADMIN,
    [WBRPC__REQUEST__OP_BEGIN_AGAIN] = RIGHT_ADMIN,
};

/* ---- Rights ---- */

const struct user *client_port_user(const struct client_port *port, const struct rpc_request *rpc)
{
    return access_has_users(port->access) ? access_user(port->access, &rpc->gate->login) : &user_unrestricted;
}

static unsigned request_rights(const Wbrpc__Request *msg)
{
    bool returns_old = (msg->op_case == WBRPC__REQUEST__OP_SET && msg->set->return_old) ||
                       (msg->op_case == WBRPC__REQUEST__OP_DEL && msg->del->return_old);
    unsigned rights = operation_rights[msg->op_case];
    if (returns_old) {
        rights |= RIGHT_READ;
    }
    return rights;
}

bool client_port_check_rights(struct client_port *port, struct rpc_request *rpc)
{
    if (!access_has_users(port->access)) {
        return true;
    }
    const struct user *user = client_port_user(port, rpc);
    unsigned rights = request_rights(rpc->msg);
    if (user_may(user, rights)) {
        return true;
    }
    if (user == NULL) {
        client_port_answer(rpc, STATUS_NO_AUTH,
            "this node wants a user and a password, which older versions of libwbcache cannot send: see "
            "docs/operate/access.md");
        return false;
    }
    unsigned missing = rights & ~user->rights;
    const char *name = user_right_name(missing & -missing); /* the lowest bit */
    char message[USER_NAME_BYTES_MAX + 64];
    snprintf(
        message, sizeof message, "user %s lacks the right %s", user->name, name != NULL ? name : "for this");
    client_port_answer(rpc, STATUS_NO_PERMISSION, message);
    return false;
}

/* The default user's tag is 0, which leaves its sequence numbers as they are on a node without users. So open
 * sessions remain valid when users are first configured. */
bool client_port_own_sequence(
    const struct client_port *port, struct rpc_request *rpc, struct group_request *r)
{
    if (!access_has_users(port->access)) {
        return true;
    }
    if (r->update.sequence >= UINT32_MAX) {
        client_port_answer(rpc, STATUS_SESSION_EXPIRED, "the session's sequences are used up: open another");
        return false;
    }
    struct bytes name = bytes_from_text(client_port_user(port, rpc)->name);
    uint64_t tag = bytes_equal(name, bytes_from_text(USER_DEFAULT)) ? 0 : bytes_hash(name, 0) | 1;
    r->update.sequence |= tag << SESSION_TAG_SHIFT;
    r->update.first_awaited |= tag << SESSION_TAG_SHIFT;
    r->update.tagged = true;
    return true;
}

/* ---- What not everybody sees ---- */

/* The topology request of an unauthenticated client is not refused, because an older library, which cannot
 * log in, would treat the refusal like no answer and retry until its deadline. The reply claims instead that
 * this node leads all groups. The library then sends its first real call here, and reports that call's
 * NO_AUTH to the application. The same holds for a library that is too old for a placement. */
void client_port_hide_topology(const struct client_port *port, Wbrpc__TopologyReply *topology)
{
    for (size_t i = 0; i < topology->n_nodes; i++) {
        if (topology->nodes[i]->id == port->node_id) {
            topology->nodes[0] = topology->nodes[i];
        }
    }
    topology->n_nodes = 1;
    topology->nodes[0]->peer_address = topology->nodes[0]->client_address;
    topology->group_count = port->slot_map->born;
    topology->n_groups = port->slot_map->born;
    for (size_t i = 0; i < topology->n_groups; i++) {
        topology->groups[i]->leader_id = port->node_id;
        topology->groups[i]->n_holders = 0;
    }
    topology->has_members_version = topology->has_cluster_tag = 0;
}

void client_port_hide_error(const struct user *user, char **error)
{
    *error = (char *)(uintptr_t)user_database_error(user, *error);
}

static void hide_mapping_errors(const struct user *user, struct arena *arena, ProtobufCBinaryData *encoded)
{
    Wbmap__Maps *maps = (Wbmap__Maps *)pb_unpack(&wbmap__maps__descriptor, pb_bytes(*encoded), arena);
    CHECK(maps != NULL); /* cannot fail: these bytes were decoded when they applied */
    for (size_t i = 0; i < maps->n_maps; i++) {
        client_port_hide_error(user, &maps->maps[i]->broken);
    }
    encoded->data = arena_alloc(arena, wbmap__maps__get_packed_size(maps));
    encoded->len = wbmap__maps__pack(maps, encoded->data);
}

void client_port_hide_status(const struct user *user, struct arena *arena, Wbrpc__StatusReply *status)
{
    for (size_t i = 0; i < status->n_groups; i++) {
        client_port_hide_error(user, &status->groups[i]->flush_error);
        client_port_hide_error(user, &status->groups[i]->incomplete_key);
        for (size_t k = 0; k < status->groups[i]->n_near_limits; k++) {
            client_port_hide_error(user, &status->groups[i]->near_limits[k]->key);
        }
    }
    for (size_t i = 0; i < status->n_tables; i++) {
        client_port_hide_error(user, &status->tables[i]->locked_key);
    }
    if (!user_sees_all_rows(user)) {
        status->n_hot_keys = status->n_hot_clients = 0;
    }
    if (status->upgrade != NULL) {
        client_port_hide_error(user, &status->upgrade->schema_error);
    }
    if (status->reload_error != NULL && !user_may(user, RIGHT_ADMIN)) { /* it may quote the configuration */
        status->reload_error = (char *)(uintptr_t)"(shown to admins)";
    }
    for (size_t i = 0; i < status->n_old_clients && !user_may(user, RIGHT_ADMIN); i++) {
        status->old_clients[i] = (char *)(uintptr_t)"(shown to admins)";
    }
    for (size_t i = 0; i < status->n_cross_slot_clients && !user_may(user, RIGHT_ADMIN); i++) {
        status->cross_slot_clients[i] = (char *)(uintptr_t)"(shown to admins)";
    }
    if (status->has_maps && !user_sees_all_rows(user)) {
        hide_mapping_errors(user, arena, &status->maps);
    }
}

/* ---- Logging in ---- */

/* A login while its password is checked. It lives in the arena of its request. */
struct pending_login {
    struct rpc_request *rpc;
    struct access_attempt *attempt;
};

static void client_login_done(void *data, bool right)
{
    struct rpc_request *rpc = ((struct pending_login *)data)->rpc;
    rpc->gate->attempt = NULL;
    if (right) {
        rpc->gate->unauthenticated = false;
    }
    client_port_answer(rpc, right ? STATUS_OK : STATUS_WRONG_PASSWORD, NULL);
}

void client_port_log_in(struct client_port *port, struct rpc_request *rpc)
{
    struct access_credentials given = {.name = pb_bytes(rpc->msg->auth->user),
        .password = pb_bytes(rpc->msg->auth->password),
        .peer = rpc->gate->peer,
        .port = "client"};
    struct pending_login *login = arena_alloc(&rpc->arena, sizeof *login);
    login->rpc = rpc;
    login->attempt = access_log_in(port->access, &given, &rpc->gate->login, client_login_done, login);
    rpc->gate->attempt = login;
    if (login->attempt == NULL) { /* accepted at once */
        client_login_done(login, true);
    }
}

void client_port_on_close(void *data, struct conn_gate *gate)
{
    struct pending_login *login = gate->attempt;
    if (login != NULL) {
        access_cancel(login->attempt);
        client_login_done(login, false);
    }
}
