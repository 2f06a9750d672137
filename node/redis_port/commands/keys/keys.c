/* Commands for keys of any type. RENAME and COPY keep the type and the expiry. */
#include "node/redis_port/commands/command.h"
#include "node/redis_port/commands/database.h"
#include "node/redis_port/commands/number.h"

static bool is_there(struct redis_call *c, struct bytes key)
{
    struct transaction_value now;
    transaction_get(c->t, key, &now);
    return now.value != NULL;
}

/* DEL and UNLINK. They do not differ here, because deleting is always fast. */
void redis_del(struct redis_call *c)
{
    int64_t deleted = 0;
    for (uint32_t i = 1; i < c->n; i++) {
        if (is_there(c, c->args[i])) { /* false if an earlier argument was the same key */
            transaction_delete(c->t, c->args[i]);
            deleted++;
        } else {
            transaction_rely_on_copy(c->t, c->args[i]);
        }
    }
    resp_integer(c->out, deleted);
}

/* A key that is named twice counts twice. */
void redis_exists(struct redis_call *c)
{
    int64_t there = 0;
    for (uint32_t i = 1; i < c->n; i++) {
        if (is_there(c, c->args[i])) {
            there++;
        }
    }
    resp_integer(c->out, there);
}

/* In Redis, TOUCH also updates the time of a key's last use. No such time is kept here. */
void redis_touch(struct redis_call *c)
{
    redis_exists(c);
}

void redis_type(struct redis_call *c)
{
    struct transaction_value now;
    transaction_get(c->t, c->args[1], &now);
    resp_simple(c->out, now.value != NULL ? value_type_name(now.type) : "none");
}

/* Write the value, type and expiry of @from, which are those of args[1], to @to. */
static void put_as(struct redis_call *c, struct bytes to, const struct transaction_value *from)
{
    transaction_show_fields(c->t, c->args[1], NULL, 0, 0);
    transaction_put(c->t, to, from->type, value_ref(from->value), from->expires_at_ms);
}

/* Rename args[1] to args[2]; with @only_absent, only if args[2] does not exist. Returns 1 if the key was
 * renamed, 0 if @only_absent forbids it or both names are equal, and -1 after replying that there is no such
 * key. */
static int rename_key(struct redis_call *c, bool only_absent)
{
    struct bytes from = c->args[1], to = c->args[2];
    struct transaction_value now;
    transaction_get(c->t, from, &now);
    if (now.value == NULL) {
        resp_error(c->out, "ERR no such key");
        return -1;
    }
    if (bytes_equal(from, to) || (only_absent && is_there(c, to))) {
        return 0;
    }
    put_as(c, to, &now);
    transaction_delete(c->t, from);
    if (only_absent) {
        transaction_expect_absent(c->t, to);
    }
    return 1;
}

void redis_rename(struct redis_call *c)
{
    if (rename_key(c, false) >= 0) {
        resp_simple(c->out, "OK");
    }
}

void redis_renamenx(struct redis_call *c)
{
    int renamed = rename_key(c, true);
    if (renamed >= 0) {
        resp_integer(c->out, renamed);
    }
}

void redis_copy(struct redis_call *c)
{
    struct bytes from = c->args[1], to = c->args[2];
    bool replace = false;
    unsigned database = 0; /* stays 0 on the plain port: see redis_database_store_keys */
    for (uint32_t i = 3; i < c->n; i++) {
        if (redis_word_is(c->args[i], "replace")) {
            replace = true;
        } else if (redis_word_is(c->args[i], "db") && i + 1 < c->n) {
            const char *error = redis_database_parse(c->args[++i], &database);
            if (error != NULL) {
                resp_error(c->out, error);
                return;
            }
        } else {
            resp_error(c->out, redis_error_syntax);
            return;
        }
    }
    if (database != 0) {
        resp_error(c->out, "ERR Copying to another database is not allowed in cluster mode");
        return;
    }
    if (bytes_equal(from, to)) {
        resp_error(c->out, "ERR source and destination objects are the same");
        return;
    }
    struct transaction_value now;
    transaction_get(c->t, from, &now);
    if (now.value == NULL || (!replace && is_there(c, to))) {
        resp_integer(c->out, 0);
        return;
    }
    put_as(c, to, &now);
    if (!replace) {
        transaction_expect_absent(c->t, to);
    }
    resp_integer(c->out, 1);
}
