#include "node/redis_port/relay/share.h"

#include "node/redis_port/commands/command.h"
#include "proto/base/check.h"

static struct relay_message script_message(const struct script *script)
{
    return (struct relay_message){
        .kind = RELAY_SCRIPT, .script_is_loaded = script->loaded, .body = script_text(script)};
}

/* A peer that does not read gets nothing more. Its connection will be replaced, and it then gets all. Each
 * connection has its own copy of a script, so more than BUDGETS_MAX peers share as many budgets. */
static void send_to_peers(struct redis_share *share, const struct relay_message *m)
{
    enum { BUDGETS_MAX = 8 };
    const struct redis_port_config *config = &share->context->config;
    size_t unsent_max = config->client_bytes;
    if (share->n_peers > BUDGETS_MAX) {
        unsent_max = unsent_max / share->n_peers * BUDGETS_MAX;
    }
    for (unsigned i = 0; i < share->n_peers; i++) {
        if (config->ops->relay_unsent_bytes(config->data, share->peers[i], RELAY_FRONT) <= unsent_max) {
            share->send(share->data, share->peers[i], m);
        }
    }
}

void redis_share_on_opened(struct redis_share *share, uint64_t node_id)
{
    CHECK(share->n_peers < LIMIT_NODES);
    share->peers[share->n_peers++] = node_id;
    struct script_store *store = &share->context->scripts;
    for (unsigned loaded = 0; loaded < 2; loaded++) {
        list_for_each (it, next, &store->by_use[loaded]) {
            const struct script *script = list_entry(it, struct script, by_use);
            if (script->shared) {
                struct relay_message m = script_message(script);
                share->send(share->data, node_id, &m);
            }
        }
    }
}

void redis_share_on_closed(struct redis_share *share, uint64_t node_id)
{
    for (unsigned i = 0; i < share->n_peers; i++) {
        if (share->peers[i] == node_id) {
            share->peers[i] = share->peers[--share->n_peers];
            return;
        }
    }
}

/* Return a reference, or NULL if the script is refused. The node that runs its command reports why. */
static struct script *store_script(struct redis_share *share, struct bytes text, bool loaded)
{
    struct buf error = {0};
    struct script *script = script_store_add(
        &share->context->scripts, text, loaded, &(struct resp_writer){.out = &error, .protocol = 2});
    buf_deinit(&error);
    return script;
}

void redis_share_script(
    struct redis_share *share, const struct redis_command *command, const struct bytes *args)
{
    struct script *script = NULL;
    bool load = command->script == REDIS_SCRIPT_LOAD;
    if (command->script == REDIS_SCRIPT_SHA) {
        script = script_store_find(&share->context->scripts, args[1]); /* it is in use, so it must stay */
    } else if (command->script != REDIS_NO_SCRIPT) {
        script = store_script(share, args[load ? 2 : 1], load);
    }
    /* SCRIPT LOAD is always passed on: the client may have had NOSCRIPT from a leader that has evicted it. */
    if (script != NULL && (load || !script->shared)) {
        script->shared = true;
        struct relay_message m = script_message(script);
        send_to_peers(share, &m);
    }
    script_unref(script);
}

void redis_share_flush(struct redis_share *share)
{
    send_to_peers(share, &(struct relay_message){.kind = RELAY_SCRIPT_FLUSH});
}

void redis_share_receive(struct redis_share *share, const struct relay_message *m)
{
    if (m->kind == RELAY_SCRIPT_FLUSH) {
        script_store_clear(&share->context->scripts);
        return;
    }
    struct script *script = store_script(share, m->body, m->script_is_loaded != 0);
    if (script != NULL) {
        script->shared = true;
    }
    script_unref(script);
}
