#include "node/redis_port/access.h"

#include <stdio.h>
#include <string.h>

#include "node/redis_port/commands/rights.h"
#include "node/redis_port/multi.h"

/* A login whose password is being checked. Lives in the request's arena. */
struct redis_login {
    struct redis_dispatch d;
    struct access_attempt *attempt;
};

/* ---- Rights ---- */

/* Check the queued commands and the watched keys again: a reload may have changed the user's rights. */
static bool may_exec(const struct user *user, const struct redis_client *client)
{
    struct access_credentials unused;
    for (const struct redis_queued *q = client->queue; q != NULL; q = q->next) {
        if (!redis_may_run(user, q->command, q->args, q->n) ||
            redis_forbidden_key(user, q->command, q->args, q->n) != NULL ||
            redis_find_credentials(q->command, q->args, q->n, &unused.name, &unused.password)) {
            return false;
        }
    }
    for (const struct redis_watched *w = client->watched; w != NULL; w = w->next) {
        if (!user_has_key(user, w->key) || !user_may(user, RIGHT_READ)) {
            return false;
        }
    }
    return true;
}

/* Returns false after rejecting the command. */
static bool check_rights(struct redis_dispatch *d)
{
    struct redis_client *client = d->conn->client;
    const struct user *user = redis_user(d->context, client);
    const struct resp_request *request = d->request;
    bool exec = strcmp(d->command->name, "exec") == 0;
    if (exec && user == NULL) {
        redis_abort_exec(d, redis_error_noauth);
    } else if (exec && client->in_multi && !may_exec(user, client)) {
        redis_abort_exec(d, "NOPERM the user's rights have changed since the transaction began");
    } else if (!redis_may_run(user, d->command, request->args, request->n)) {
        char error[128];
        snprintf(error, sizeof error, "NOPERM this user has no permissions to run the '%s' command",
            d->command->name);
        redis_reject_command(d, user == NULL ? redis_error_noauth : error);
    } else if (redis_forbidden_key(user, d->command, request->args, request->n) != NULL) {
        redis_reject_command(
            d, "NOPERM this user has no permissions to access one of the keys used as arguments");
    } else {
        return true;
    }
    return false;
}

/* ---- Logging in ---- */

void redis_update_gate(struct redis_dispatch *d)
{
    struct conn_gate *gate = d->request->gate;
    gate->login = d->conn->client->login;
    gate->unauthenticated = redis_user(d->context, d->conn->client) == NULL;
    gate->attempt = d->conn->login;
}

static void redis_login_done(void *data, bool right)
{
    struct redis_dispatch d = ((struct redis_login *)data)->d; /* a copy: replying frees @data */
    d.conn->login = NULL;
    redis_update_gate(&d);
    redis_conn_resume(d.conn);
    if (right) {
        redis_dispatch_local(&d);
    } else {
        redis_reply_error(&d, redis_error_wrongpass);
    }
}

static void redis_log_in(struct redis_dispatch *d, const struct access_credentials *given)
{
    struct redis_client *client = d->conn->client;
    struct redis_login *login = arena_alloc(&d->request->arena, sizeof *login);
    client->last = d->command;
    login->d = *d;
    login->attempt = access_log_in(d->context->config.access, given, &client->login, redis_login_done, login);
    if (login->attempt == NULL) {
        redis_login_done(login, true); /* the password was accepted without a wait */
    } else {
        d->conn->login = login;
        redis_update_gate(d);
    }
}

void redis_cancel_login(struct redis_conn *c)
{
    if (c->login != NULL) {
        access_cancel(c->login->attempt);
        redis_login_done(c->login, false);
    }
}

bool redis_admit(struct redis_dispatch *d)
{
    if (!access_has_users(d->context->config.access)) {
        return true;
    }
    struct access_credentials given = {.peer = d->conn->client->peer, .port = "redis"};
    if (!redis_find_credentials(d->command, d->request->args, d->request->n, &given.name, &given.password)) {
        return check_rights(d);
    }
    if (d->conn->client->in_multi) { /* EXEC could not wait for the password to be hashed */
        redis_reject_command(d, "ERR Command not allowed inside a transaction");
    } else {
        redis_log_in(d, &given);
    }
    return false;
}
