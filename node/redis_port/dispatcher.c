#include "node/redis_port/dispatcher.h"

#include <string.h>

#include "node/redis_port/pipeline_order.h"
#include "node/redis_port/commands/database.h"
#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/write_id.h"
#include "node/redis_port/access.h"
#include "node/redis_port/clear.h"
#include "node/redis_port/relay/envelope.h"
#include "node/redis_port/keyed.h"
#include "node/redis_port/multi.h"
#include "node/redis_port/oversize.h"
#include "node/redis_port/own.h"
#include "node/redis_port/reset.h"
#include "node/redis_port/scan.h"
#include "node/redis_port/script.h"

/* ---- Commands that change the connection ---- */

static void dispatch_quit(struct redis_dispatch *d)
{
    redis_conn_quit_after(d->conn, d->request);
    redis_reply_ok(d);
}

static void dispatch_reset(struct redis_dispatch *d)
{
    /* RESET ends CLIENT REPLY OFF and is answered. After CLIENT REPLY SKIP it stays silent. */
    if (d->conn->client->reply_mode == REDIS_REPLY_OFF) {
        d->silent = false;
    }
    redis_discard_transaction(d->conn);
    redis_client_reset(d->conn->client);
    redis_update_gate(d);
    struct resp_writer w = redis_writer(d);
    resp_simple(&w, "RESET");
    redis_reply(d);
}

static void dispatch_client_reply(struct redis_dispatch *d)
{
    struct redis_client *client = d->conn->client;
    struct resp_writer w = redis_writer(d);
    struct bytes mode = d->request->args[2];
    if (redis_word_is(mode, "on")) {
        client->reply_mode = REDIS_REPLY_ON;
        d->silent = false;
        resp_simple(&w, "OK");
    } else if (redis_word_is(mode, "off")) {
        client->reply_mode = REDIS_REPLY_OFF;
        d->silent = true;
    } else if (redis_word_is(mode, "skip")) {
        client->skip_next = client->reply_mode != REDIS_REPLY_OFF;
        d->silent = true;
    } else {
        resp_error(&w, redis_error_syntax);
    }
    redis_reply(d);
}

/* ---- Routes: which part runs a command, and when ---- */

enum route_target {
    TO_KEYED,
    TO_SCRIPT,
    TO_LOCAL,
    TO_LEADERS_LOCAL, /* a local command that a plain client must get answered by the leaders */
    TO_SCAN,
    TO_KEYS,
    TO_FLUSHDB,
    TO_WB_RESET,
    TO_MULTI,
    TO_EXEC,
    TO_DISCARD,
    TO_WATCH,
    TO_UNWATCH,
    TO_QUIT,
    TO_RESET,
    TO_CLIENT_REPLY,
    TO_FLUSHED,
    TO_WAITFLUSH,
    TO_FORGET,
    TO_LAG,
    TO_UNSUPPORTED,
};

enum route_rule {
    /* Wait for the reply to an earlier WATCH of the connection. The WATCH may still be waiting to read its
     * keys' versions, and would not notice a write that overtook it. */
    RUN_AFTER_WATCH = 1 << 0,
    /* Wait for all earlier replies of the connection, in order to see what those commands have written. */
    RUN_AFTER_REPLIES = 1 << 1,
    RUN_WITHIN_BUDGET = 1 << 2, /* may be expensive: wait for the next turn if this turn's work is spent */
    RUN_IN_MULTI = 1 << 3,      /* inside MULTI, run at once instead of being queued */
    RUN_NOT_IN_MULTI = 1 << 4,  /* inside MULTI, be rejected instead of being queued */
};

struct route {
    enum route_target target;
    unsigned rules; /* enum route_rule */
};

/* The session commands, whose rows in the command table have no function. */
static const struct {
    const char *name;
    struct route route;
} session_routes[] = {
    {"multi", {TO_MULTI, RUN_IN_MULTI}},
    {"exec", {TO_EXEC, RUN_IN_MULTI | RUN_AFTER_WATCH | RUN_WITHIN_BUDGET}},
    {"discard", {TO_DISCARD, RUN_IN_MULTI}},
    {"watch", {TO_WATCH, RUN_IN_MULTI | RUN_AFTER_WATCH}},
    {"unwatch", {TO_UNWATCH, 0}},
    {"quit", {TO_QUIT, RUN_IN_MULTI}},
    {"reset", {TO_RESET, RUN_IN_MULTI}},
    {"client|reply", {TO_CLIENT_REPLY, RUN_NOT_IN_MULTI}},
    {"flushall", {TO_FLUSHDB, RUN_NOT_IN_MULTI | RUN_AFTER_REPLIES}},
    {"flushdb", {TO_FLUSHDB, RUN_NOT_IN_MULTI | RUN_AFTER_REPLIES}},
    {"wb.reset", {TO_WB_RESET, RUN_NOT_IN_MULTI | RUN_AFTER_REPLIES}},
    {"wb.flushed", {TO_FLUSHED, RUN_NOT_IN_MULTI | RUN_AFTER_REPLIES}},
    {"wb.waitflush", {TO_WAITFLUSH, RUN_NOT_IN_MULTI | RUN_AFTER_REPLIES}},
    {"wb.forget", {TO_FORGET, RUN_NOT_IN_MULTI | RUN_AFTER_REPLIES}},
    {"wb.lag", {TO_LAG, RUN_NOT_IN_MULTI | RUN_AFTER_REPLIES}},
};

static struct route find_local_route(const struct redis_command *command)
{
    redis_local_function *local = command->local;
    struct route route = {TO_LOCAL, 0};
    if (local == redis_local_scan) {
        route.target = TO_SCAN;
    } else if (local == redis_local_keys) {
        route.target = TO_KEYS;
    } else if (local == redis_local_dbsize || local == redis_local_randomkey ||
               local == redis_local_script_kill) {
        route.target = TO_LEADERS_LOCAL;
    }
    if ((command->flags & REDIS_FAST) == 0) {
        route.rules |= RUN_WITHIN_BUDGET;
    }
    if ((command->flags & REDIS_READONLY) != 0 || local == redis_local_script_exists ||
        local == redis_local_script_flush) {
        route.rules |= RUN_AFTER_REPLIES;
    }
    /* Refuse these inside MULTI: an EXEC may be evaluated several times, and they cannot be undone. */
    if (local == redis_local_script_flush || local == redis_local_script_kill ||
        local == redis_local_client_kill) {
        route.rules |= RUN_NOT_IN_MULTI;
    }
    if (local == redis_local_subscribe || local == redis_local_unsubscribe) {
        route.rules |= RUN_NOT_IN_MULTI | RUN_AFTER_REPLIES; /* messages do not wait for replies */
    }
    return route;
}

static struct route find_route(const struct redis_command *command)
{
    if (command->run != NULL) {
        return (struct route){TO_KEYED, RUN_AFTER_WATCH};
    }
    if (command->script != REDIS_NO_SCRIPT) {
        return (struct route){TO_SCRIPT, RUN_AFTER_WATCH | RUN_WITHIN_BUDGET};
    }
    if (command->local != NULL) {
        return find_local_route(command);
    }
    for (size_t i = 0; i < sizeof session_routes / sizeof session_routes[0]; i++) {
        if (strcmp(session_routes[i].name, command->name) == 0) {
            return session_routes[i].route;
        }
    }
    return (struct route){TO_UNSUPPORTED, RUN_AFTER_WATCH};
}

static void pass_to_target(
    struct redis_dispatcher *dispatcher, struct redis_dispatch *d, enum route_target target)
{
    struct redis_pendings *pendings = dispatcher->pendings;
    switch (target) {
    case TO_KEYED:
        redis_dispatch_keyed(pendings, d);
        break;
    case TO_SCRIPT:
        redis_dispatch_script(pendings, dispatcher->jobs, d);
        break;
    case TO_LOCAL:
    case TO_LEADERS_LOCAL:
        redis_dispatch_local(d);
        break;
    case TO_SCAN:
        redis_dispatch_scan(dispatcher->walks, d);
        break;
    case TO_KEYS:
        redis_dispatch_keys(dispatcher->walks, d);
        break;
    case TO_FLUSHDB:
        redis_dispatch_flushdb(dispatcher->walks, d);
        break;
    case TO_WB_RESET:
        redis_dispatch_wb_reset(dispatcher->walks, d);
        break;
    case TO_MULTI:
        redis_dispatch_multi(d);
        break;
    case TO_EXEC:
        redis_dispatch_exec(pendings, dispatcher->jobs, dispatcher->front, d);
        break;
    case TO_DISCARD:
        redis_dispatch_discard(d);
        break;
    case TO_WATCH:
        redis_dispatch_watch(pendings, dispatcher->front, d);
        break;
    case TO_UNWATCH:
        redis_dispatch_unwatch(d);
        break;
    case TO_QUIT:
        dispatch_quit(d);
        break;
    case TO_RESET:
        dispatch_reset(d);
        break;
    case TO_CLIENT_REPLY:
        dispatch_client_reply(d);
        break;
    case TO_FLUSHED:
        redis_dispatch_flushed(pendings, d);
        break;
    case TO_WAITFLUSH:
        redis_dispatch_waitflush(pendings, d);
        break;
    case TO_FORGET:
        redis_dispatch_forget(pendings, d);
        break;
    case TO_LAG:
        redis_dispatch_lag(pendings, d);
        break;
    case TO_UNSUPPORTED:
        redis_reply_error(d, "ERR this command is not supported");
        break;
    }
}

/* Relay a plain client's command if it needs a group. Returns false if this node can run it. WATCH and EXEC
 * relay themselves. */
static bool pass_to_front(
    struct redis_dispatcher *dispatcher, struct redis_dispatch *d, enum route_target target)
{
    const struct resp_request *request = d->request;
    uint32_t groups = d->context->map.groups;
    switch (target) {
    case TO_SCRIPT:
        redis_share_script(dispatcher->share, d->command, request->args);
        /* With several groups a script without KEYS may use no key at all. */
        if (d->command->script == REDIS_SCRIPT_LOAD ||
            (groups > 1 && redis_command_keys(d->command, request->args, request->n, NULL, 0) == 0)) {
            return false;
        }
        redis_relay_keyed(dispatcher->front, d);
        return true;
    case TO_KEYED:
    case TO_FLUSHED:
    case TO_LAG:
        redis_relay_keyed(dispatcher->front, d);
        return true;
    case TO_FORGET:
        redis_relay_forget(dispatcher->front, d);
        return true;
    case TO_WAITFLUSH:
        redis_relay_flush_wait(dispatcher->front, d);
        return true;
    case TO_SCAN:
        redis_relay_scan(
            dispatcher->front, d, redis_scan_group(request->args[1], dispatcher->front->lanes.map.groups));
        return true;
    case TO_KEYS:
    case TO_FLUSHDB:
    case TO_WB_RESET:
    case TO_LEADERS_LOCAL:
        redis_relay_to_all(dispatcher->front, d);
        return true;
    case TO_EXEC:
        for (const struct redis_queued *q = d->conn->client->queue; q != NULL; q = q->next) {
            redis_share_script(dispatcher->share, q->command, q->args);
        }
        return false;
    default:
        if (d->command->local == redis_local_script_flush &&
            redis_script_flush_is_valid(request->args, request->n)) {
            redis_share_flush(dispatcher->share);
        }
        return false;
    }
}

/* Is @target one that a front relays? The others need a socket, or the settings of the real connection. */
static bool is_for_back(enum route_target target)
{
    switch (target) {
    case TO_LOCAL:
    case TO_MULTI:
    case TO_DISCARD:
    case TO_UNWATCH:
    case TO_QUIT:
    case TO_RESET:
    case TO_CLIENT_REPLY:
        return false;
    default:
        return true;
    }
}

/* ---- Finding a command in the table ---- */

/* Return whether the command @name is really a line of an HTTP request. A web page can make a browser send a
 * request with commands in its body, so such a connection is closed without a reply, as in Redis. */
static bool is_http(struct bytes name)
{
    return redis_word_is(name, "post") || redis_word_is(name, "host:");
}

static void reject_unknown(struct redis_dispatch *d)
{
    struct resp_writer w = redis_writer(d);
    const struct bytes *args = d->request->args;
    const char *why = redis_refusal(args[0]);
    if (is_http(args[0])) {
        redis_conn_quit_after(d->conn, d->request);
        d->silent = true;
        redis_reply(d);
        return;
    }
    redis_client_fail_multi(d->conn->client);
    if (why != NULL) {
        resp_error_of(
            &w, "ERR unknown command '%.*s': %s", (int)args[0].len, (const char *)args[0].data, why);
    } else {
        redis_error_unknown(&w, args, d->request->n);
    }
    redis_reply(d);
}

static void reject_arity(struct redis_dispatch *d, const struct redis_command *command)
{
    d->command = command;
    d->rejected = true;
    if (strcmp(command->name, "exec") == 0) {
        redis_abort_exec(d, "wrong number of arguments for 'exec' command");
        return;
    }
    struct resp_writer w = redis_writer(d);
    redis_client_fail_multi(d->conn->client);
    redis_error_arity(&w, command);
    redis_reply(d);
}

/* redis_command_find with a cache, so that the few commands that an application uses need no search. */
static const struct redis_command *find_recent_command(struct redis_dispatcher *dispatcher, struct bytes name)
{
    uint32_t hash = 0;
    for (size_t i = 0; i < name.len; i++) {
        hash = hash * 31 + name.data[i];
    }
    const struct redis_command **row = &dispatcher->recent[hash % REDIS_RECENT_COMMANDS];
    if (*row == NULL || strlen((*row)->name) != name.len || !redis_word_is(name, (*row)->name)) {
        *row = redis_command_find(name);
    }
    return *row;
}

/* Set d->command to the row of the command or subcommand. If there is no such row, or the number of arguments
 * is wrong, reject the command and return false. */
static inline bool find_command_row(struct redis_dispatcher *dispatcher, struct redis_dispatch *d)
{
    const struct bytes *args = d->request->args;
    uint32_t n = d->request->n;
    const struct redis_command *command = find_recent_command(dispatcher, args[0]);
    if (command == NULL) {
        reject_unknown(d);
        return false;
    }
    d->command = redis_command_sub(command, args, n);
    if (d->command == NULL && n > 1) {
        struct resp_writer w = redis_writer(d);
        redis_client_fail_multi(d->conn->client);
        redis_error_unknown_sub(&w, args, n);
        redis_reply(d);
        return false;
    }
    if (d->command == NULL || !redis_command_arity_fits(d->command, n)) {
        reject_arity(d, d->command == NULL ? command : d->command);
        return false;
    }
    return true;
}

/* Take WB.ONCE and its id off the arguments, and find the command that follows. */
static bool unwrap_command(struct redis_dispatcher *dispatcher, struct redis_dispatch *d)
{
    struct resp_request *request = d->request;
    const size_t id_len = request->args[1].len;
    request->args += REDIS_ID_ARGS;
    request->n -= REDIS_ID_ARGS;
    d->has_id = true;
    if (!find_command_row(dispatcher, d)) {
        return false;
    }
    if (!redis_command_takes_id(d->command)) {
        redis_reject_command(d, "ERR WB.ONCE takes a command of Redis with keys, WB.ADD, a script, or EXEC");
    } else if (id_len > 0 && id_len <= REDIS_WRITE_ID_BYTES_MAX) {
        return true;
    } else if (strcmp(d->command->name, "exec") == 0) {
        redis_abort_exec(d, "the id of WB.ONCE must have 1 to 256 bytes");
    } else {
        redis_reject_command(d, "ERR the id of WB.ONCE must have 1 to 256 bytes");
    }
    return false;
}

static bool find_command(struct redis_dispatcher *dispatcher, struct redis_dispatch *d)
{
    return find_command_row(dispatcher, d) &&
           ((d->command->flags & REDIS_WRAPS) == 0 || unwrap_command(dispatcher, d));
}

/* ---- Dispatching ---- */

/* Return whether the command is meant for the queue of an open MULTI. */
static bool is_for_queue(const struct redis_client *client, struct route route)
{
    return client->in_multi && (route.rules & RUN_IN_MULTI) == 0;
}

/* Return whether the command must wait for earlier replies on its connection. */
static bool must_wait_for_replies(const struct redis_dispatch *d, struct route route, unsigned order_class)
{
    const struct redis_conn *c = d->conn;
    if (is_for_queue(c->client, route)) {
        return false;
    }
    if ((c->jobs > 0 || c->relays > 0) && (d->command->flags & REDIS_NO_AUTH) != 0) {
        return true; /* AUTH, HELLO and RESET would change the user under a script or a relayed command */
    }
    if ((route.rules & RUN_AFTER_WATCH) != 0 && c->watching) {
        return true;
    }
    return (!list_empty(&c->pending) || c->relays > 0) &&
           ((route.rules & RUN_AFTER_REPLIES) != 0 || order_class != c->order_class ||
               order_class == ORDER_ALONE ||
               (route.target == TO_EXEC && c->client->multi_lists_keys && !c->client->relayed));
}

/* Return why the command cannot be queued in a transaction, or NULL. */
static const char *queue_refusal(const struct redis_dispatch *d, struct route route)
{
    static const char not_allowed[] = "ERR Command not allowed inside a transaction";
    const struct redis_command *command = d->command;
    if ((route.rules & RUN_NOT_IN_MULTI) != 0 || (command->flags & REDIS_NO_MULTI) != 0) {
        return not_allowed;
    }
    if (!d->conn->client->plain || command->local == NULL) {
        return NULL;
    }
    /* A plain client's transaction runs at a leader, which has neither its connection nor the other
     * groups. */
    if ((command->flags & REDIS_NO_AUTH) != 0 || strncmp(command->name, "client|", strlen("client|")) == 0) {
        return not_allowed;
    }
    if (route.target != TO_LOCAL && d->context->map.groups > 1) {
        return "ERR Command not allowed inside a transaction, unless the cluster has groups = 1";
    }
    return NULL;
}

static void dispatch_command(
    struct redis_dispatcher *dispatcher, struct redis_dispatch *d, struct route route)
{
    d->conn->client->last = d->command;
    if (!is_for_queue(d->conn->client, route)) {
        if (!redis_is_at_front(d) || !pass_to_front(dispatcher, d, route.target)) {
            pass_to_target(dispatcher, d, route.target);
        }
        return;
    }
    const char *refusal = queue_refusal(d, route);
    if (refusal != NULL) {
        redis_reject_command(d, refusal);
    } else {
        redis_queue_command(d);
    }
}

/* Give the keys of a plain client's command their stored names. Returns false after rejecting the command. */
static bool enter_database(struct redis_dispatch *d)
{
    struct resp_request *request = d->request;
    const struct redis_client *client = d->conn->client;
    if (!client->plain) {
        return true;
    }
    const char *error =
        redis_database_store_keys(client->database, d->command, request->args, request->n, &request->arena);
    if (error != NULL) {
        redis_reject_command(d, error);
    }
    return error == NULL;
}

static struct redis_dispatch begin_dispatch(
    const struct redis_dispatcher *dispatcher, struct redis_conn *c, struct resp_request *request)
{
    return (struct redis_dispatch){.context = dispatcher->context,
        .view = dispatcher->view,
        .meter = dispatcher->meter,
        .conn = c,
        .request = request};
}

static void drop_queued_reply(struct resp_request *request)
{
    buf_clear(&request->reply);
}

/* Give the connection @c of the back the transaction that a front has sent with EXEC. Its commands pass the
 * same checks as at the front; if one fails, so does EXEC. */
static void restore_transaction(
    struct redis_dispatcher *dispatcher, struct redis_conn *c, const struct relay_commands *commands)
{
    struct resp_request step = {.on_reply = drop_queued_reply};
    redis_client_begin_multi(c->client);
    for (const struct redis_queued *q = commands->queue; q != NULL; q = q->next) {
        struct redis_dispatch d = begin_dispatch(dispatcher, c, &step);
        step.args = q->args;
        step.n = q->n;
        c->client->database = q->database;
        if (find_command(dispatcher, &d) && is_for_queue(c->client, find_route(d.command))) {
            dispatch_command(dispatcher, &d, find_route(d.command));
        } else {
            redis_client_fail_multi(c->client);
        }
    }
    arena_deinit(&step.arena);
    buf_deinit(&step.reply);
    for (const struct redis_watched *w = commands->watched; w != NULL; w = w->next) {
        redis_client_watch(c->client, w->key, w->version);
    }
    redis_conn_update_multi_bytes(c);
}

static void dispatch_relayed(
    struct redis_dispatcher *dispatcher, struct redis_dispatch *d, struct route route)
{
    const struct redis_envelope *envelope = redis_envelope_of(d);
    struct redis_conn *c = d->conn;
    c->client->protocol = envelope->protocol;
    c->client->login = envelope->login;
    c->client->database = envelope->commands.command.database;
    c->client->group = envelope->group;
    c->client->groups = envelope->groups;
    if (!is_for_back(route.target)) {
        redis_reply_error(d, "ERR this command cannot be relayed");
        return;
    }
    if (redis_group_has_split(d->context, envelope->group, envelope->groups) ||
        (route.target == TO_LEADERS_LOCAL && !group_leads(redis_group_at(d->context, envelope->group)))) {
        d->request->not_run = true;
        redis_reply_error(d, redis_error_cluster_down);
        return;
    }
    if (route.target == TO_EXEC) {
        restore_transaction(dispatcher, c, &envelope->commands);
    }
    if (redis_admit(d)) {
        dispatch_command(dispatcher, d, route);
    }
    if (c->client->in_multi) { /* EXEC was rejected */
        redis_discard_transaction(c);
    }
}

/* A command that has waited to run alone stays alone, although the earlier keys are forgotten. */
static unsigned find_order_class(const struct redis_dispatch *d, struct route route)
{
    struct redis_conn *c = d->conn;
    if (is_for_queue(c->client, route)) {
        return c->order_class;
    }
    const unsigned class = redis_order_class(d, route.target == TO_EXEC ? c->client->queue : NULL);
    if (!c->is_retry) {
        c->runs_alone = class == ORDER_ALONE;
    }
    return c->runs_alone ? ORDER_ALONE : class;
}

/* Run or queue the command in @request. Returns false, with the client unchanged, if it must be held. */
static bool dispatch_request(
    struct redis_dispatcher *dispatcher, struct redis_conn *c, struct resp_request *request)
{
    struct redis_client *client = c->client;
    struct redis_dispatch d = begin_dispatch(dispatcher, c, request);
    bool skipped = client->skip_next, asking = client->asking;
    d.silent = c->quitting || skipped || client->reply_mode == REDIS_REPLY_OFF;
    if (c->quitting) {
        redis_reply(&d);
        return true;
    }
    if (c->run_alone > 0 || c->walking || c->login != NULL) {
        return false;
    }
    client->skip_next = false;
    if (!client->relayed && redis_word_is(request->args[0], "quit")) { /* with any arguments, as in Redis */
        d.command = redis_command_find(request->args[0]);
        dispatch_quit(&d);
        return true;
    }
    if (!find_command(dispatcher, &d)) {
        return true;
    }
    struct route route = find_route(d.command);
    if (client->in_multi && redis_is_oversize(request)) {
        route.rules |= RUN_IN_MULTI; /* EXEC will run nothing */
    }
    bool over_budget = (route.rules & RUN_WITHIN_BUDGET) != 0 && redis_turn_work_is_spent(d.context);
    if (over_budget) {
        /* Ask for a retry in the next turn. redis_conn_resume would not, while `held` is still empty. */
        c->resume = true;
        dispatcher->conns->resume = true;
    }
    const unsigned order_class = find_order_class(&d, route);
    c->is_retry = over_budget || must_wait_for_replies(&d, route, order_class);
    if (c->is_retry) {
        client->skip_next = skipped;
        if (d.has_id) {
            request->args -= REDIS_ID_ARGS;
            request->n += REDIS_ID_ARGS;
        }
        return false;
    }
    if (client->relayed) {
        dispatch_relayed(dispatcher, &d, route);
    } else if (enter_database(&d) && redis_admit(&d)) {
        c->order_class = order_class;
        dispatch_command(dispatcher, &d, route);
    }
    /* ASKING holds for one command, or for a whole transaction. */
    if (asking && !client->in_multi) {
        client->asking = false;
    }
    return true;
}

/* ---- Held commands ---- */

/* Lives in the request's arena. */
struct held_request {
    struct list link; /* in redis_conn.held */
    struct resp_request *request;
};

void redis_dispatcher_on_request(struct redis_dispatcher *dispatcher, struct resp_request *request)
{
    struct redis_conn *c = request->client;
    if (list_empty(&c->held)) {
        if (dispatch_request(dispatcher, c, request)) {
            return;
        }
        list_push_back(&dispatcher->held_conns, &c->link);
    }
    struct held_request *h = arena_alloc(&request->arena, sizeof *h);
    h->request = request;
    list_push_back(&c->held, &h->link);
}

void redis_dispatcher_on_refused(struct redis_conn *c)
{
    /* Make the open transaction fail. If commands are held, they may include MULTI or EXEC, so the refused
     * command's transaction is unknown: then `refused` makes all transactions among them fail. */
    c->refused = !list_empty(&c->held);
    if (!c->refused) {
        redis_client_fail_multi(c->client);
    }
}

void redis_dispatcher_on_close(struct redis_dispatcher *dispatcher, struct redis_conn *c)
{
    c->closed = true;
    redis_pendings_cancel_flush_waits(dispatcher->pendings, c);
    while (!list_empty(&c->held)) {
        redis_send_reply(list_entry(list_pop_front(&c->held), struct held_request, link)->request, true);
    }
    list_remove(&c->link);
    redis_cancel_login(c);
    redis_conn_release_multi_bytes(c);
    redis_conn_unref(c);
}

void redis_dispatcher_on_abandoned(struct redis_dispatcher *dispatcher, struct redis_conn *c)
{
    c->client->has_given_up = true;
    redis_pendings_withdraw(c);
    redis_lanes_on_abandoned(&dispatcher->front->lanes, c);
}

/* The time of the held commands of the relayed @c does not run while earlier commands are served. */
static void renew_held_requests(struct redis_conn *c)
{
    list_for_each (it, next, &c->held) {
        struct redis_envelope *e =
            list_entry(list_entry(it, struct held_request, link)->request, struct redis_envelope, request);
        if (!deadline_wants_renewal(e->deadline_ms, e->patience_ms, c->served_ms)) {
            return; /* nor do the younger ones */
        }
        e->renew(e, c->served_ms + e->patience_ms);
    }
}

/* Run the held commands of @c until one must wait again. */
static void dispatch_held_requests(struct redis_dispatcher *dispatcher, struct redis_conn *c)
{
    c->resume = false;
    c->refs++; /* a command may close the connection, and this loop still needs it */
    if (c->client->relayed) {
        renew_held_requests(c);
    }
    while (!list_empty(&c->held)) {
        struct list *node = c->held.next;
        struct resp_request *request = list_entry(node, struct held_request, link)->request;
        list_remove(node);
        if (!dispatch_request(dispatcher, c, request)) {
            list_push_front(&c->held, node);
            break;
        }
        if (c->refused) {
            redis_client_fail_multi(c->client);
        }
    }
    if (list_empty(&c->held)) {
        list_remove(&c->link);
        c->refused = false;
    }
    redis_conn_unref(c);
}

void redis_dispatcher_turn(struct redis_dispatcher *dispatcher)
{
    if (!dispatcher->conns->resume) {
        return;
    }
    struct list now;
    list_init(&now);
    dispatcher->conns->resume = false;
    list_for_each (it, next, &dispatcher->held_conns) {
        if (list_entry(it, struct redis_conn, link)->resume) {
            list_remove(it);
            list_push_back(&now, it);
        }
    }
    while (!list_empty(&now) && !redis_turn_work_is_spent(dispatcher->context)) {
        struct redis_conn *c = list_entry(list_pop_front(&now), struct redis_conn, link);
        list_push_back(&dispatcher->held_conns, &c->link);
        dispatch_held_requests(dispatcher, c);
    }
    if (!list_empty(&now)) {
        dispatcher->conns->resume = true;
    }
    list_splice_front(&dispatcher->held_conns, &now); /* those not tried go first in the next turn */
}

void redis_dispatcher_stop(struct redis_dispatcher *dispatcher)
{
    struct list fronts;
    list_init(&fronts);
    while (!list_empty(&dispatcher->held_conns)) {
        struct redis_conn *c = list_entry(list_pop_front(&dispatcher->held_conns), struct redis_conn, link);
        if (c->client->plain && !c->client->relayed) {
            list_push_back(&fronts, &c->link);
            continue;
        }
        while (!list_empty(&c->held)) {
            struct held_request *h = list_entry(list_pop_front(&c->held), struct held_request, link);
            struct redis_dispatch d = begin_dispatch(dispatcher, c, h->request);
            redis_conn_quit_after(c, d.request);
            redis_reply_error(&d, redis_error_cluster_down);
        }
    }
    list_splice_back(&dispatcher->held_conns, &fronts);
}
