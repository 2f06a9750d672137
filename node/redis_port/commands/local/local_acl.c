/* The read-only subcommands of ACL. They show the configured users in Redis' notation, without their password
 * hashes. */
#include <string.h>

#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/local/local_util.h"
#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/rights.h"

static const struct user *find_user(const struct redis_node_view *view, struct bytes name)
{
    for (unsigned i = 0;; i++) {
        const struct user *user = view->user_at(view->data, i);
        if (user == NULL || bytes_equal(name, bytes_from_text(user->name))) {
            return user;
        }
    }
}

typedef void user_printer(struct buf *out, const struct user *user);

static void print_user_name(struct buf *out, const struct user *user)
{
    buf_printf(out, "%s", user->name);
}

static void print_key_patterns(struct buf *out, const struct user *user)
{
    buf_printf(out, "~");
    for (unsigned i = 0; i < user->n_prefixes; i++) {
        buf_printf(out, "%s", i > 0 ? "* ~" : "");
        for (const char *at = user->prefixes[i]; *at != '\0'; at++) {
            buf_printf(out, "%s%c", strchr("*?[]\\ ", *at) != NULL ? "\\" : "", *at);
        }
    }
    buf_printf(out, "*");
}

static void print_rights(struct buf *out, const struct user *user)
{
    bool all = user_may(user, RIGHT_READ | RIGHT_WRITE | RIGHT_ADMIN);
    buf_printf(out, "%c@all", all ? '+' : '-');
    for (unsigned right = 1; !all && user_right_name(right) != NULL; right <<= 1) {
        if (user_may(user, right)) {
            buf_printf(out, " +@%s", user_right_name(right));
        }
    }
}

static void print_user_rules(struct buf *out, const struct user *user)
{
    buf_printf(out, "user %s on %s", user->name, user_has_password(user) ? "" : "nopass ");
    print_key_patterns(out, user);
    buf_printf(out, " &* ");
    print_rights(out, user);
}

static void reply_user(struct redis_local_call *c, const struct user *user, user_printer *print)
{
    struct buf text = {0};
    print(&text, user);
    resp_bulk(c->out, buf_bytes(&text));
    buf_deinit(&text);
}

static void reply_users(struct redis_local_call *c, user_printer *print)
{
    unsigned n = 0;
    while (c->view->user_at(c->view->data, n) != NULL) {
        n++;
    }
    resp_array(c->out, n);
    for (unsigned i = 0; i < n; i++) {
        reply_user(c, c->view->user_at(c->view->data, i), print);
    }
}

void redis_local_acl_whoami(struct redis_local_call *c)
{
    resp_text(c->out, c->user->name);
}

void redis_local_acl_users(struct redis_local_call *c)
{
    reply_users(c, print_user_name);
}

void redis_local_acl_list(struct redis_local_call *c)
{
    reply_users(c, print_user_rules);
}

void redis_local_acl_getuser(struct redis_local_call *c)
{
    const struct user *user = find_user(c->view, c->args[2]);
    if (user == NULL) {
        resp_null(c->out);
        return;
    }
    resp_map(c->out, 6);
    resp_text(c->out, "flags");
    resp_set(c->out, user_has_password(user) ? 1 : 2);
    resp_text(c->out, "on");
    if (!user_has_password(user)) {
        resp_text(c->out, "nopass");
    }
    resp_text(c->out, "passwords");
    resp_array(c->out, 0);
    resp_text(c->out, "commands");
    reply_user(c, user, print_rights);
    resp_text(c->out, "keys");
    reply_user(c, user, print_key_patterns);
    resp_text(c->out, "channels");
    resp_text(c->out, "&*");
    resp_text(c->out, "selectors");
    resp_array(c->out, 0);
}

void redis_local_acl_cat(struct redis_local_call *c)
{
    static const char *const categories[] = {"keyspace", "read", "write", "set", "sortedset", "list", "hash",
        "string", "bitmap", "hyperloglog", "geo", "stream", "pubsub", "admin", "fast", "slow", "blocking",
        "dangerous", "connection", "transaction", "scripting"};
    enum { CATEGORIES_N = sizeof categories / sizeof categories[0] };
    if (!local_words_fit(c, 3)) {
        return;
    }
    if (c->n == 2) {
        resp_array(c->out, CATEGORIES_N);
        for (unsigned i = 0; i < CATEGORIES_N; i++) {
            resp_text(c->out, categories[i]);
        }
        return;
    }
    for (unsigned i = 0; i < CATEGORIES_N; i++) {
        if (redis_word_is(c->args[2], categories[i])) {
            local_list_category(c, c->args[2]);
            return;
        }
    }
    local_error_with(c->out, "ERR Unknown category '", c->args[2], "'");
}

void redis_local_acl_log(struct redis_local_call *c)
{
    int64_t count;
    if (!local_words_fit(c, 3)) {
        return;
    }
    if (c->n == 2 || redis_parse_integer(c->args[2], &count)) {
        resp_array(c->out, 0);
    } else if (redis_word_is(c->args[2], "reset")) {
        resp_simple(c->out, "OK");
    } else {
        resp_error(c->out, redis_error_integer);
    }
}

static void reply_dry_run(
    struct redis_local_call *c, const struct user *user, const struct redis_command *command)
{
    const struct bytes *key = redis_forbidden_key(user, command, c->args + 3, c->n - 3);
    struct buf text = {0};
    if (!redis_may_run(user, command, c->args + 3, c->n - 3)) {
        buf_printf(&text, "This user has no permissions to run the '%s' command", command->name);
    } else if (key != NULL) {
        buf_printf(&text, "This user has no permissions to access the '%.*s' key", (int)key->len,
            (const char *)key->data);
    } else {
        resp_simple(c->out, "OK");
        return;
    }
    resp_bulk(c->out, buf_bytes(&text));
    buf_deinit(&text);
}

void redis_local_acl_dryrun(struct redis_local_call *c)
{
    const struct bytes name = c->args[2];
    local_skip_write_id(c, 3);
    const struct bytes *args = c->args + 3;
    uint32_t n = c->n - 3;
    const struct redis_command *command = redis_command_find(args[0]);
    if (command != NULL && n > 1) {
        command = redis_command_sub(command, args, n);
    }
    const struct user *user = find_user(c->view, name);
    if (user == NULL) {
        local_error_with(c->out, "ERR User '", name, "' not found");
    } else if (command == NULL || redis_command_is_refused(command)) {
        local_error_with(c->out, "ERR Command '", args[0], "' not found");
    } else if (!redis_command_arity_fits(command, n)) {
        redis_error_arity(c->out, command);
    } else {
        reply_dry_run(c, user, command);
    }
}
