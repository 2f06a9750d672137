/* libwbcache: waiting until writes are in the database. */
#include "proto/limits.h"
#include "rpc/client/client.h"

/* Begin a call that waits until @index is flushed. With index 0 it waits for all writes acknowledged so
 * far. */
static struct call *wait_begin_call(
    struct wbcache *cache, uint32_t group, uint64_t index, uint64_t deadline_ms)
{
    struct call *call = client_call_new(cache, CALL_WAIT, CALL_OF_BLOCKING);
    if (call == NULL) {
        return NULL;
    }
    if (index == 0) {
        Wbrpc__Flush flush = WBRPC__FLUSH__INIT;
        flush.group = group;
        request_body(&call->body, WBRPC__REQUEST__OP_FLUSH, &flush.base);
    } else {
        Wbrpc__Wait wait = WBRPC__WAIT__INIT;
        wait.group = group;
        wait.index = index;
        request_body(&call->body, WBRPC__REQUEST__OP_WAIT, &wait.base);
    }
    call->patient = true;
    call->by_group = true;
    call->group = group;
    call->deadline_ms = deadline_ms;
    if (client_call_begin(cache, call, client_now_ms()) != WBCACHE_OK) {
        client_call_free(cache, call);
        return NULL;
    }
    return call;
}

/* Flush the groups from @first to before @end, in parallel. */
static int flush_groups(struct wbcache *cache, uint32_t first, uint32_t end, uint64_t deadline_ms)
{
    struct call *calls[LIMIT_GROUPS];
    for (uint32_t g = first; g < end; g++) {
        calls[g] = wait_begin_call(cache, g, 0, deadline_ms);
    }
    client_run_blocking(cache);
    int code = WBCACHE_OK;
    for (uint32_t g = first; g < end; g++) {
        if (calls[g] == NULL) {
            if (code == WBCACHE_OK) {
                code = client_no_memory(cache, "flush");
            }
            continue;
        }
        if (code == WBCACHE_OK) {
            code = client_outcome(cache, "flush", calls[g]);
        }
        client_call_free(cache, calls[g]);
    }
    return code;
}

int wbcache_flush(struct wbcache *cache)
{
    client_enter(cache);
    uint64_t deadline_ms = client_now_ms() + cache->options.deadline_ms;
    int code = client_need_topology(cache, deadline_ms);
    /* A group that has split says so in its answer. Its offshoots are flushed in the next round. */
    for (uint32_t first = 0, end; code == WBCACHE_OK && first < cache->map.group_count; first = end) {
        end = cache->map.group_count;
        code = flush_groups(cache, first, end, deadline_ms);
    }
    return code;
}

int wbcache_wait(struct wbcache *cache, unsigned group, uint64_t index, uint64_t *flushed_index)
{
    client_enter(cache);
    if (flushed_index != NULL) {
        *flushed_index = 0;
    }
    uint64_t deadline_ms = client_now_ms() + cache->options.deadline_ms;
    int code = client_need_topology(cache, deadline_ms);
    if (code != WBCACHE_OK) {
        return code;
    }
    if (group >= cache->map.group_count) { /* the position may come from another handle */
        client_refresh_topology(cache, (uint64_t)group + 1);
    }
    if (group >= cache->map.group_count || index == 0) {
        return client_fail(cache, WBCACHE_INVALID,
            "wait: a group is a number below %u, and an index begins at 1", cache->map.group_count);
    }
    struct call *call = wait_begin_call(cache, group, index, deadline_ms);
    if (call == NULL) {
        return client_fail(cache, WBCACHE_NOMEM, "wait: out of memory");
    }
    client_run_blocking(cache);
    code = client_outcome(cache, "wait", call);
    if (flushed_index != NULL && call->response != NULL) {
        *flushed_index = call->response->index;
    }
    client_call_free(cache, call);
    return code;
}
