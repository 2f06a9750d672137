/* Queries about features that do not exist here: modules, functions and channels. Tools send these queries to
 * every server, so they get empty answers instead of errors. */
#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/local/local_util.h"
#include "node/redis_port/commands/number.h"

void redis_local_module_list(struct redis_local_call *c)
{
    resp_array(c->out, 0);
}

void redis_local_function_list(struct redis_local_call *c)
{
    bool with_code = false, named = false;
    for (uint32_t i = 2; i < c->n; i++) {
        if (!with_code && redis_word_is(c->args[i], "withcode")) {
            with_code = true;
        } else if (!named && redis_word_is(c->args[i], "libraryname")) {
            named = true;
            if (++i == c->n) {
                resp_error(c->out, "ERR library name argument was not given");
                return;
            }
        } else {
            local_error_with(c->out, "ERR Unknown argument ", c->args[i], "");
            return;
        }
    }
    resp_array(c->out, 0);
}

void redis_local_function_stats(struct redis_local_call *c)
{
    resp_map(c->out, 2);
    resp_text(c->out, "running_script");
    resp_null(c->out);
    resp_text(c->out, "engines");
    resp_map(c->out, 0);
}

void redis_local_pubsub_channels(struct redis_local_call *c)
{
    if (local_words_fit(c, 3)) {
        resp_array(c->out, 0);
    }
}

void redis_local_pubsub_numpat(struct redis_local_call *c)
{
    resp_integer(c->out, 0);
}

void redis_local_pubsub_numsub(struct redis_local_call *c)
{
    resp_array(c->out, 2 * (size_t)(c->n - 2));
    for (uint32_t i = 2; i < c->n; i++) {
        resp_bulk(c->out, c->args[i]);
        resp_integer(c->out, 0);
    }
}
