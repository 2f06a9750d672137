/* libwbcache: opening and closing a handle, error messages, the group of a key. Start with wbcache.h. */
#include "rpc/client/wbcache.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/status.h"
#include "proto/limits.h"
#include "proto/pb.h"
#include "proto/slot.h"
#include "rpc/client/client.h"

/* The public result codes are the protocol's status numbers. */
_Static_assert((int)WBCACHE_UNKNOWN == (int)STATUS_UNKNOWN && (int)WBCACHE_NO_SPACE == (int)STATUS_NO_SPACE &&
                   (int)WBCACHE_CLOSED == (int)STATUS_CLOSED && (int)WBCACHE_AGAIN == (int)STATUS_AGAIN &&
                   (int)WBCACHE_NOT_FLUSHED == (int)STATUS_NOT_FLUSHED &&
                   (int)WBCACHE_SESSION_EXPIRED == (int)STATUS_SESSION_EXPIRED &&
                   (int)WBCACHE_QUARANTINED == (int)STATUS_QUARANTINED &&
                   (int)WBCACHE_NO_PERMISSION == (int)STATUS_NO_PERMISSION &&
                   (int)WBCACHE_LOST == (int)STATUS_LOST,
    "wbcache_result_code follows proto/base/status.h");

/* ---- Messages ---- */

int client_fail(struct wbcache *cache, int code, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(cache->errmsg, sizeof cache->errmsg, format, args);
    va_end(args);
    return code;
}

int client_outcome(struct wbcache *cache, const char *what, const struct call *call)
{
    if (call->code == WBCACHE_OK || call->code == WBCACHE_NOT_FOUND) {
        return call->code;
    }
    const char *text = status_text(call->code);
    bool says_more = call->message[0] != '\0' && strcmp(call->message, text) != 0;
    return client_fail(cache, call->code, "%s: %s: %s%s%s%s", what, status_name(call->code), text,
        says_more ? " (" : "", says_more ? call->message : "", says_more ? ")" : "");
}

const char *wbcache_errmsg(const struct wbcache *cache)
{
    return cache == NULL ? "no memory for a handle" : cache->errmsg;
}

const char *wbcache_code_name(int code)
{
    return status_name(code);
}

const char *wbcache_strerror(int code)
{
    return status_text(code);
}

void client_enter(struct wbcache *cache)
{
    cache->errmsg[0] = '\0';
    if (cache->shown != NULL) {
        client_call_free(cache, cache->shown);
        cache->shown = NULL;
    }
    free(cache->shown_rows);
    cache->shown_rows = NULL;
}

/* ---- Opening and closing ---- */

static int client_add_seeds(struct wbcache *cache, const char *cluster)
{
    struct bytes list = bytes_of(cluster, strlen(cluster));
    struct bytes item;
    while (address_list_next(&list, &item)) {
        int node = cluster_map_add(&cache->map, item);
        if (node == CLUSTER_MAP_NO_NODE) {
            return client_fail(cache, WBCACHE_INVALID,
                "open: '%.*s' is no node's address; write the cluster as HOST:PORT,HOST:PORT,... with at "
                "most %d nodes, and an IPv6 address in brackets",
                item.len > 200 ? 200 : (int)item.len, (const char *)item.data, CLUSTER_MAP_NODES_MAX);
        }
        cache->map.nodes[node].seed = true;
    }
    client_sync_conns(cache);
    return WBCACHE_OK;
}

static unsigned client_option_or_default(unsigned value, unsigned fallback)
{
    return value == 0 ? fallback : value;
}

static int client_fail_unreachable(struct wbcache *cache)
{
    char causes[400] = "";
    size_t len = 0;
    for (unsigned i = 0; i < cache->n_conns && len < sizeof causes; i++) {
        len += (size_t)snprintf(causes + len, sizeof causes - len, "%s%s: %s", i > 0 ? "; " : "",
            cache->map.nodes[i].address, client_conn_trouble(&cache->conns[i], "no answer"));
    }
    return client_fail(
        cache, WBCACHE_UNAVAILABLE, "no node of the cluster could be asked by the deadline (%s)", causes);
}

int client_need_topology(struct wbcache *cache, uint64_t deadline_ms)
{
    cache->denied = WBCACHE_OK;
    while (cache->map.group_count == 0) {
        if (cache->denied != WBCACHE_OK) {
            return cache->denied;
        }
        uint64_t now_ms = client_now_ms();
        if (now_ms >= deadline_ms || cache->interrupted) {
            return client_fail_unreachable(cache);
        }
        client_turn(cache, deadline_ms - now_ms);
        const char *refusal = client_tls_refusal_of_cluster(cache);
        if (refusal != NULL) {
            return client_fail(cache, WBCACHE_TLS_REFUSED, "%s", refusal);
        }
    }
    return WBCACHE_OK;
}

void client_refresh_topology(struct wbcache *cache, uint64_t groups)
{
    unsigned limit_ms = cache->options.deadline_ms;
    uint64_t now_ms = client_now_ms();
    uint64_t until_ms = now_ms + (limit_ms < CLIENT_REFRESH_WAIT_MS ? limit_ms : CLIENT_REFRESH_WAIT_MS);
    cache->ask_at_ms = now_ms;
    cache->wants_topology = true;
    for (; cache->wants_topology && now_ms < until_ms && !cache->interrupted; now_ms = client_now_ms()) {
        client_turn(cache, until_ms - now_ms);
        if (cache->map.placed && cache->map.group_count < groups) {
            cache->wants_topology = true;
        }
    }
    cache->wants_topology = false;
}

int wbcache_open(struct wbcache **out, const char *cluster, const struct wbcache_options *options)
{
    return wbcache_open_with(out, cluster, options, NULL);
}

static int client_use_settings(struct wbcache *cache, const struct wbcache_settings *settings)
{
    if (settings->failed) {
        return client_no_memory(cache, "open");
    }
    return client_login_init(cache, settings);
}

int wbcache_open_with(struct wbcache **out, const char *cluster, const struct wbcache_options *options,
    const struct wbcache_settings *settings)
{
    if (out == NULL) {
        return WBCACHE_INVALID;
    }
    *out = calloc(1, sizeof **out);
    struct wbcache *cache = *out;
    if (cache == NULL) {
        return WBCACHE_NOMEM;
    }
    struct wbcache_options given = options != NULL ? *options : (struct wbcache_options){0};
    cache->options.deadline_ms = client_option_or_default(given.deadline_ms, CLIENT_DEADLINE_MS);
    cache->options.connect_timeout_ms =
        client_option_or_default(given.connect_timeout_ms, CLIENT_CONNECT_TIMEOUT_MS);
    cache->options.pipeline_max = client_option_or_default(given.pipeline_max, CLIENT_PIPELINE_MAX);
    cache->options.no_sessions = given.no_sessions;
    client_sessions_init(cache);
    cluster_map_init(&cache->map);
    list_init(&cache->waiting);
    list_init(&cache->by_deadline);
    list_init(&cache->done);
    list_init(&cache->free_calls);
    if (cluster == NULL) {
        cluster = getenv("WBCACHE_CLUSTER");
    }
    if (cluster == NULL || cluster[0] == '\0') {
        return client_fail(cache, WBCACHE_INVALID,
            "open: no cluster is given; pass \"HOST:PORT,HOST:PORT\" or set WBCACHE_CLUSTER");
    }
    int code = client_use_settings(cache, settings != NULL ? settings : &(struct wbcache_settings){0});
    if (code == WBCACHE_OK) {
        code = client_add_seeds(cache, cluster);
    }
    if (code != WBCACHE_OK) {
        return code;
    }
    return client_need_topology(cache, client_now_ms() + cache->options.deadline_ms);
}

void wbcache_close(struct wbcache *cache)
{
    if (cache == NULL) {
        return;
    }
    client_enter(cache);
    client_calls_drop(cache);
    for (unsigned i = 0; i < cache->n_conns; i++) {
        client_conn_deinit(&cache->conns[i]);
    }
    client_login_deinit(cache);
    free(cache->scan_keys);
    free(cache);
}

void wbcache_set_deadline(struct wbcache *cache, unsigned deadline_ms)
{
    cache->options.deadline_ms = client_option_or_default(deadline_ms, CLIENT_DEADLINE_MS);
}

void wbcache_set_interrupted(struct wbcache *cache, bool interrupted)
{
    if (cache != NULL) {
        cache->interrupted = interrupted;
    }
}

/* ---- Checking arguments ---- */

int client_check_key(struct wbcache *cache, const char *what, const void *key, size_t key_len)
{
    if (key == NULL && key_len > 0) {
        return client_fail(cache, WBCACHE_INVALID, "%s: the key is NULL, but its length is not 0", what);
    }
    if (key_len > LIMIT_KEY_BYTES) {
        return client_fail(cache, WBCACHE_TOO_BIG, "%s: the key has %zu bytes; the limit is %d", what,
            key_len, LIMIT_KEY_BYTES);
    }
    return WBCACHE_OK;
}

int client_check_value(struct wbcache *cache, const char *what, const void *value, size_t value_len)
{
    if (value == NULL && value_len > 0) {
        return client_fail(cache, WBCACHE_INVALID, "%s: the value is NULL, but its length is not 0", what);
    }
    if (value_len > LIMIT_LARGE_VALUE_BYTES) {
        return client_fail(cache, WBCACHE_TOO_BIG, "%s: the value has %zu bytes; the limit is %d", what,
            value_len, LIMIT_LARGE_VALUE_BYTES);
    }
    return WBCACHE_OK;
}

/* ---- The group of a key ---- */

int wbcache_locate(struct wbcache *cache, const void *key, size_t key_len, unsigned *slot, unsigned *group)
{
    client_enter(cache);
    int code = client_check_key(cache, "locate", key, key_len);
    if (code == WBCACHE_OK) {
        code = client_need_topology(cache, client_now_ms() + cache->options.deadline_ms);
    }
    if (code == WBCACHE_OK) {
        uint16_t found = slot_of(bytes_of(key, key_len));
        *slot = found;
        *group = cluster_map_group(&cache->map, found);
    }
    return code;
}
