/* libwbcache: scans, one group after the other. */
#include <stdlib.h>
#include <string.h>

#include "proto/pb.h"
#include "rpc/client/client.h"

enum { SCAN_COUNT = 1000 };

static struct call *scan_begin_step(
    struct wbcache *cache, const struct wbcache_scan *scan, Wbrpc__Request__OpCase op)
{
    struct call *call = client_call_new(cache, CALL_SCAN, CALL_OF_BLOCKING);
    if (call == NULL) {
        return NULL;
    }
    Wbrpc__Scan question = WBRPC__SCAN__INIT;
    question.group = scan->group;
    question.cursor = scan->cursor;
    question.has_prefix = scan->prefix_len > 0;
    question.prefix = pb_borrow(bytes_of(scan->prefix, scan->prefix_len));
    question.has_count = 1;
    question.count = scan->count != 0 ? scan->count : SCAN_COUNT;
    if (scan->stale) {
        request_body_stale(&call->body);
    }
    request_body(&call->body, op, &question.base);
    call->by_group = true;
    call->group = scan->group;
    call->stale = scan->stale;
    if (scan->stale && scan->cursor != 0 && scan->node < cache->n_conns) {
        call->node = (int)scan->node; /* the node that gave the cursor */
    }
    call->deadline_ms = client_now_ms() + cache->options.deadline_ms;
    if (client_call_begin(cache, call, client_now_ms()) != WBCACHE_OK) {
        client_call_free(cache, call);
        return NULL;
    }
    return call;
}

bool client_cursor_is_unknown(const struct call *call)
{
    if (call->code != WBCACHE_INVALID || call->response == NULL) {
        return false;
    }
    if (call->response->has_cursor_unknown) {
        return call->response->cursor_unknown;
    }
    /* An older node does not send cursor_unknown, so recognise the error by its text. */
    return strncmp(call->message, "the scan", strlen("the scan")) == 0;
}

/* Only the node that gave a cursor can continue from it. The group's scan starts over if that node has
 * restarted, has lost its leadership, or is unreachable. */
static bool scan_must_restart(const struct call *call)
{
    return client_cursor_is_unknown(call) ||
           (call->node != CLUSTER_MAP_NO_NODE && call->code == WBCACHE_UNAVAILABLE);
}

static int scan_show_keys(struct wbcache *cache, const struct call *call, struct wbcache_scan *scan)
{
    const Wbrpc__ScanReply *reply = call->response->scan;
    free(cache->scan_keys);
    cache->scan_keys = reply->n_keys == 0 ? NULL : calloc(reply->n_keys, sizeof *cache->scan_keys);
    if (cache->scan_keys == NULL && reply->n_keys > 0) {
        return client_fail(cache, WBCACHE_NOMEM, "scan: out of memory");
    }
    for (size_t i = 0; i < reply->n_keys; i++) {
        cache->scan_keys[i].key = reply->keys[i].len > 0 ? (const void *)reply->keys[i].data : "";
        cache->scan_keys[i].key_len = reply->keys[i].len;
    }
    scan->keys = cache->scan_keys;
    scan->n = reply->n_keys;
    scan->cursor = reply->cursor;
    scan->node = (unsigned)call->conn->node;
    if (reply->cursor == 0) {
        scan->group++;
        scan->done = scan->group >= cache->map.group_count;
    }
    return WBCACHE_OK;
}

static int scan_step(struct wbcache *cache, struct wbcache_scan *scan, Wbrpc__Request__OpCase op)
{
    client_enter(cache);
    scan->keys = NULL;
    scan->n = 0;
    if (scan->done) {
        return WBCACHE_OK;
    }
    int code = client_check_key(cache, "scan", scan->prefix, scan->prefix_len);
    if (code == WBCACHE_OK) {
        code = client_need_topology(cache, client_now_ms() + cache->options.deadline_ms);
    }
    if (code != WBCACHE_OK) {
        return code;
    }
    if (scan->group >= cache->map.group_count) {
        return client_fail(cache, WBCACHE_INVALID, "scan: zero the struct to begin");
    }
    struct call *call = scan_begin_step(cache, scan, op);
    if (call == NULL) {
        return client_fail(cache, WBCACHE_NOMEM, "scan: out of memory");
    }
    client_run_blocking(cache);
    cache->shown = call;
    if (scan_must_restart(call)) {
        scan->cursor = 0; /* the group's keys are returned again */
        return WBCACHE_OK;
    }
    code = client_outcome(cache, "scan", call);
    if (code == WBCACHE_OK) {
        return scan_show_keys(cache, call, scan);
    }
    if (call->node != CLUSTER_MAP_NO_NODE) {
        scan->cursor = 0; /* the node does not answer: if the caller continues, ask another one */
    }
    return code;
}

int wbcache_scan(struct wbcache *cache, struct wbcache_scan *scan)
{
    return scan_step(cache, scan, WBRPC__REQUEST__OP_SCAN);
}

int wbcache_scan_all(struct wbcache *cache, struct wbcache_scan *scan)
{
    return scan_step(cache, scan, WBRPC__REQUEST__OP_SCAN_ALL);
}
