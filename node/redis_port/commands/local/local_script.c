/* SCRIPT EXISTS, FLUSH and KILL. They affect only this node; the plain port passes the last two on. */
#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/local/script_store.h"

void redis_local_script_exists(struct redis_local_call *c)
{
    resp_array(c->out, c->n - 2);
    for (uint32_t i = 2; i < c->n; i++) {
        struct script *script = script_store_find(c->view->scripts, c->args[i]);
        resp_integer(c->out, script != NULL);
        script_unref(script);
    }
}

bool redis_script_flush_is_valid(const struct bytes *args, uint32_t n)
{
    return n == 2 || (n == 3 && (redis_word_is(args[2], "sync") || redis_word_is(args[2], "async")));
}

void redis_local_script_flush(struct redis_local_call *c)
{
    if (!redis_script_flush_is_valid(c->args, c->n)) {
        resp_error(c->out, "ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        return;
    }
    script_store_clear(c->view->scripts);
    resp_simple(c->out, "OK");
}

void redis_local_script_kill(struct redis_local_call *c)
{
    if (c->view->kill_scripts(c->view->data)) {
        resp_simple(c->out, "OK");
    } else {
        resp_error(c->out, "NOTBUSY No scripts in execution right now.");
    }
}
