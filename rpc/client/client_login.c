/* The login: the Auth request with which each connection begins, and the handling of a refusal. */
#include <stdio.h>
#include <string.h>

#include "proto/pb.h"
#include "rpc/client/client.h"

int client_login_init(struct wbcache *cache, const struct wbcache_settings *settings)
{
    char why[sizeof cache->errmsg];
    if (!client_access_init(&cache->access, settings, why, sizeof why)) {
        return client_fail(cache, WBCACHE_INVALID, "open: %s", why);
    }
    if (!cache->access.logs_in) {
        return WBCACHE_OK;
    }
    Wbrpc__Auth auth = WBRPC__AUTH__INIT;
    auth.user = pb_borrow(bytes_from_text(cache->access.user));
    auth.password = pb_borrow(bytes_from_text(cache->access.password));
    request_body(&cache->login, WBRPC__REQUEST__OP_AUTH, &auth.base);
    return cache->login.failed ? client_no_memory(cache, "open") : WBCACHE_OK;
}

void client_login_deinit(struct wbcache *cache)
{
    if (cache->login.len > 0) {
        explicit_bzero(cache->login.data, cache->login.len);
    }
    buf_deinit(&cache->login);
    client_access_deinit(&cache->access);
}

/* Should the waiting @call end because the node of @conn refuses our login? */
static bool call_is_denied(struct wbcache *cache, const struct call *call, const struct client_conn *conn)
{
    const struct client_conn *route = client_call_route(cache, call);
    return route == NULL || route == conn || (call->stale && !client_conn_usable(route));
}

static void login_denied(struct wbcache *cache, struct client_conn *conn, int code, uint64_t now_ms)
{
    char message[CLIENT_MESSAGE_BYTES];
    snprintf(message, sizeof message, "%.110s %s", cache->map.nodes[conn->node].address,
        code == WBCACHE_NO_AUTH ? "wants a user and a password" : "refuses the user or the password");
    if (cache->map.group_count == 0) {
        cache->denied = client_fail(cache, code, "open: %s: %s", status_name(code), message);
    }
    client_conn_lose(cache, conn, status_text(code), false, now_ms);
    conn->retry_at_ms = now_ms + CLIENT_GOODBYE_MS;
    for (struct list *it = cache->waiting.next; it != &cache->waiting; it = it->next) {
        struct call *call = list_entry(it, struct call, link);
        if (call_is_denied(cache, call, conn)) {
            client_call_finish(cache, call, call->perhaps_done ? WBCACHE_UNKNOWN : code, message);
            it = &cache->waiting; /* ending a call can end others, so start over */
        }
    }
}

bool client_login_check(
    struct wbcache *cache, struct client_conn *conn, const Wbrpc__Response *response, uint64_t now_ms)
{
    if (response->topology != NULL && response->topology->login_needed) {
        login_denied(cache, conn, WBCACHE_NO_AUTH, now_ms);
        return false;
    }
    /* INVALID counts as success: the node is too old to have users. */
    if (response->id != CLIENT_LOGIN_ID || response->status == STATUS_OK ||
        response->status == STATUS_INVALID) {
        return true;
    }
    if (response->status == STATUS_WRONG_PASSWORD) {
        login_denied(cache, conn, WBCACHE_WRONG_PASSWORD, now_ms);
    } else {
        client_conn_lose(cache, conn, status_text((int)response->status), true, now_ms);
    }
    return false;
}
