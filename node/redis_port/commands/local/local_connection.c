/* Small commands about a connection or a node: PING, HELLO, AUTH, SELECT, TIME, WAIT and the like. */
#include <stdio.h>
#include <string.h>

#include "node/redis_port/commands/local/cluster_view.h"
#include "node/redis_port/commands/database.h"
#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/local/local_util.h"
#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/rights.h"

void redis_local_ping(struct redis_local_call *c)
{
    if (c->n > 2) {
        redis_error_arity(c->out, c->command);
    } else if (c->client->n_subscriptions > 0 && c->client->protocol == 2) {
        resp_array(c->out, 2);
        resp_text(c->out, "pong");
        resp_bulk(c->out, c->n == 2 ? c->args[1] : bytes_from_text(""));
    } else if (c->n == 2) {
        resp_bulk(c->out, c->args[1]);
    } else {
        resp_simple(c->out, "PONG");
    }
}

void redis_local_echo(struct redis_local_call *c)
{
    resp_bulk(c->out, c->args[1]);
}

/* Check that the client is now logged in as @user. If users are configured, the port has checked the password
 * before it runs the command. Otherwise any password is right for the default user. Returns false after
 * replying with an error. */
static bool log_in(struct redis_local_call *c, struct bytes user)
{
    if (c->user == NULL || !bytes_equal(user, bytes_from_text(c->user->name))) {
        resp_error(c->out, redis_error_wrongpass);
        return false;
    }
    return true;
}

void redis_local_auth(struct redis_local_call *c)
{
    if (c->n > 3) {
        resp_error(c->out, redis_error_syntax);
    } else if (c->n == 2 || log_in(c, c->args[1])) {
        resp_simple(c->out, "OK");
    }
}

struct hello {
    int64_t protocol;
    const struct bytes *user, *name; /* NULL: not given */
};

static bool parse_hello(struct redis_local_call *c, struct hello *out)
{
    *out = (struct hello){.protocol = c->out->protocol};
    if (c->n < 2) {
        return true;
    }
    if (!redis_parse_integer(c->args[1], &out->protocol)) {
        resp_error(c->out, "ERR Protocol version is not an integer or out of range");
        return false;
    }
    if (out->protocol < 2 || out->protocol > 3) {
        resp_error(c->out, "NOPROTO unsupported protocol version");
        return false;
    }
    for (uint32_t i = 2; i < c->n;) {
        uint32_t more = c->n - 1 - i;
        if (redis_word_is(c->args[i], "auth") && more >= 2) {
            out->user = &c->args[i + 1];
            i += 3;
        } else if (redis_word_is(c->args[i], "setname") && more >= 1) {
            out->name = &c->args[i + 1];
            i += 2;
        } else {
            local_error_with(c->out, "ERR Syntax error in HELLO option '", c->args[i], "'");
            return false;
        }
    }
    return true;
}

bool redis_find_credentials(const struct redis_command *command, const struct bytes *args, uint32_t n,
    struct bytes *name, struct bytes *password)
{
    if (command->local == redis_local_auth) {
        *name = n == 3 ? args[1] : bytes_from_text(USER_DEFAULT);
        *password = args[n - 1];
        return n <= 3;
    }
    if (command->local != redis_local_hello) {
        return false;
    }
    struct buf error = {0};
    struct resp_writer out = {.out = &error, .protocol = 2};
    struct hello hello;
    bool found = parse_hello(&(struct redis_local_call){.args = args, .n = n, .out = &out}, &hello) &&
                 hello.user != NULL;
    buf_deinit(&error);
    if (found) {
        *name = hello.user[0];
        *password = hello.user[1];
    }
    return found;
}

void redis_local_hello(struct redis_local_call *c)
{
    struct hello hello;
    if (!parse_hello(c, &hello)) {
        return;
    }
    if (hello.user != NULL && !log_in(c, *hello.user)) {
        return;
    }
    if (c->user == NULL) {
        resp_error(c->out,
            "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO AUTH "
            "<user> <pass> option can be used to authenticate the client and select the RESP "
            "protocol version at the same time");
        return;
    }
    if (c->client->plain && c->view->plain_nodes->is_cut_off) {
        resp_error(c->out, REDIS_ASK_ANOTHER_NODE); /* Lettuce asks only the first sentinel that greets it */
        return;
    }
    if (hello.name != NULL && !local_set_client_text(c, &c->client->name, *hello.name, "Client names")) {
        return;
    }
    c->client->protocol = (unsigned)hello.protocol;
    c->out->protocol = (unsigned)hello.protocol;
    resp_map(c->out, 7);
    resp_text(c->out, "server");
    resp_text(c->out, "redis");
    resp_text(c->out, "version");
    resp_text(c->out, LOCAL_REDIS_VERSION);
    resp_text(c->out, "proto");
    resp_integer(c->out, hello.protocol);
    resp_text(c->out, "id");
    resp_integer(c->out, (int64_t)c->client->id);
    resp_text(c->out, "mode");
    resp_text(c->out, c->client->plain ? "standalone" : "cluster");
    resp_text(c->out, "role");
    bool master = c->client->plain || cluster_view_master(c->view, c->view->self) == c->view->self;
    resp_text(c->out, master ? "master" : "replica");
    resp_text(c->out, "modules");
    resp_array(c->out, 0);
}

static void select_database(struct redis_local_call *c)
{
    const char *error = redis_database_parse(c->args[1], &c->client->database);
    if (error != NULL) {
        resp_error(c->out, error);
    } else {
        resp_simple(c->out, "OK");
    }
}

void redis_local_select(struct redis_local_call *c)
{
    int64_t index;
    if (c->client->plain) {
        select_database(c);
    } else if (!redis_parse_integer(c->args[1], &index)) {
        resp_error(c->out, redis_error_integer);
    } else if (index < INT32_MIN || index > INT32_MAX) {
        resp_error(c->out, "ERR value is out of range, value must between -2147483648 and 2147483647");
    } else if (index != 0) {
        resp_error(c->out, "ERR SELECT is not allowed in cluster mode");
    } else {
        resp_simple(c->out, "OK");
    }
}

void redis_local_readonly(struct redis_local_call *c)
{
    c->client->readonly = true;
    resp_simple(c->out, "OK");
}

void redis_local_readwrite(struct redis_local_call *c)
{
    c->client->readonly = false;
    resp_simple(c->out, "OK");
}

void redis_local_asking(struct redis_local_call *c)
{
    c->client->asking = true;
    resp_simple(c->out, "OK");
}

void redis_local_time(struct redis_local_call *c)
{
    char text[24];
    resp_array(c->out, 2);
    snprintf(text, sizeof(text), "%llu", (unsigned long long)(c->view->now_us / 1000000));
    resp_text(c->out, text);
    snprintf(text, sizeof(text), "%llu", (unsigned long long)(c->view->now_us % 1000000));
    resp_text(c->out, text);
}

void redis_local_wait(struct redis_local_call *c)
{
    int64_t replicas, timeout_ms;
    if (!redis_parse_integer(c->args[1], &replicas)) {
        resp_error(c->out, redis_error_integer);
    } else if (redis_parse_timeout(c->out, c->args[2], &timeout_ms)) {
        resp_integer(c->out, c->view->replicas_acknowledged);
    }
}

void redis_local_waitaof(struct redis_local_call *c)
{
    int64_t disks, replicas, timeout_ms;
    if (!redis_parse_integer(c->args[1], &disks)) {
        resp_error(c->out, redis_error_integer);
    } else if (disks < 0 || disks > 1) {
        resp_error(c->out, "ERR value is out of range, value must between 0 and 1");
    } else if (!redis_parse_integer(c->args[2], &replicas) || replicas < 0) {
        resp_error(c->out, "ERR value is out of range, must be positive");
    } else if (redis_parse_timeout(c->out, c->args[3], &timeout_ms)) {
        resp_array(c->out, 2);
        resp_integer(c->out, 1);
        resp_integer(c->out, c->view->replicas_acknowledged);
    }
}

void redis_local_refused(struct redis_local_call *c)
{
    char name[64];
    local_spell_name(c->command->name, name, sizeof(name));
    resp_error_of(c->out, "ERR %s is not supported: %s", name, c->command->note);
}
