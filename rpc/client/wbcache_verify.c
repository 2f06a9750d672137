/* libwbcache, for operators: compare memory with PostgreSQL, one group after the other, in steps like a
 * scan. */
#include <stdlib.h>

#include "proto/pb.h"
#include "rpc/client/client.h"

enum { VERIFY_COUNT = 1000 };
/* With one_group, the comparison goes on in the groups that have split off from `group`. This cursor, which
 * no node gives, says that of_group is finished, and that another such group follows. */
enum { CURSOR_NEXT_PART = 1 };

static uint32_t verify_next_part(const struct wbcache *cache, const struct wbcache_verify *verify)
{
    return cluster_map_next_part(&cache->map, verify->group, cache->groups_told, verify->of_group);
}

static void verify_end_group(const struct wbcache *cache, struct wbcache_verify *verify)
{
    if (verify->one_group && verify_next_part(cache, verify) < cache->map.group_count) {
        verify->cursor = CURSOR_NEXT_PART;
    } else if (!verify->one_group && verify->group + 1 < cache->map.group_count) {
        verify->group++;
    } else {
        verify->done = true;
    }
}

static int client_show_verify(
    struct wbcache *cache, const Wbrpc__VerifyReply *reply, struct wbcache_verify *verify)
{
    struct wbcache_difference *rows = client_show_rows(cache, reply->n_differences, sizeof *rows);
    if (rows == NULL) {
        return client_fail(cache, WBCACHE_NOMEM, "verify: out of memory");
    }
    for (size_t i = 0; i < reply->n_differences; i++) {
        const Wbrpc__Difference *from = reply->differences[i];
        rows[i] = (struct wbcache_difference){.kind = (enum wbcache_difference_kind)from->kind,
            .group = verify->of_group,
            .key = from->key.len > 0 ? (const void *)from->key.data : "",
            .key_len = from->key.len,
            .version = from->version,
            .row_version = from->row_version};
    }
    verify->differences = rows;
    verify->n = reply->n_differences;
    verify->looked = reply->looked;
    verify->compared = reply->compared;
    verify->dirty = reply->dirty;
    verify->cursor = reply->cursor;
    if (reply->cursor == 0) {
        verify_end_group(cache, verify);
    }
    return WBCACHE_OK;
}

static void verify_reset_step(const struct wbcache *cache, struct wbcache_verify *verify)
{
    verify->differences = NULL;
    verify->n = 0;
    verify->looked = verify->compared = verify->dirty = 0;
    verify->anew = false;
    if (verify->cursor == CURSOR_NEXT_PART) {
        /* If the application has asked for the number of groups meanwhile, the part is no longer known. */
        uint32_t part = verify_next_part(cache, verify);
        verify->done = part >= cache->map.group_count;
        verify->of_group = verify->done ? verify->of_group : part;
        verify->cursor = 0;
    } else if (!verify->one_group || verify->of_group < verify->group) {
        verify->of_group = verify->group;
    }
}

int wbcache_verify_step(struct wbcache *cache, struct wbcache_verify *verify)
{
    client_enter(cache);
    verify_reset_step(cache, verify);
    if (verify->done) {
        return WBCACHE_OK;
    }
    int code = client_check_key(cache, "verify", verify->prefix, verify->prefix_len);
    if (code == WBCACHE_OK) {
        code = client_check_group(cache, "verify", verify->group);
    }
    if (code != WBCACHE_OK) {
        return code;
    }
    Wbrpc__Verify question = WBRPC__VERIFY__INIT;
    question.group = verify->of_group;
    question.cursor = verify->cursor;
    question.has_prefix = verify->prefix_len > 0;
    question.prefix = pb_borrow(bytes_of(verify->prefix, verify->prefix_len));
    question.has_count = 1;
    question.count = verify->count != 0 ? verify->count : VERIFY_COUNT;
    question.has_one_in = verify->one_in > 1;
    question.one_in = verify->one_in;
    const Wbrpc__Response *response;
    code = client_ask_group(
        cache, "verify", CALL_ADMIN, verify->of_group, WBRPC__REQUEST__OP_VERIFY, &question.base, &response);
    if (verify->cursor != 0 && cache->shown != NULL && client_cursor_is_unknown(cache->shown)) {
        cache->errmsg[0] = '\0';
        verify->cursor = 0;
        verify->anew = true;
        return WBCACHE_OK;
    }
    if (code != WBCACHE_OK) {
        return code;
    }
    if (response->verify == NULL) {
        return client_misfit(cache, "verify");
    }
    return client_show_verify(cache, response->verify, verify);
}

bool wbcache_difference_is_mapped(const struct wbcache *cache, size_t i)
{
    const Wbrpc__Response *response = cache->shown != NULL ? cache->shown->response : NULL;
    const Wbrpc__VerifyReply *reply = response != NULL ? response->verify : NULL;
    return reply != NULL && i < reply->n_differences && reply->differences[i]->mapped;
}

struct counts {
    uint64_t looked, compared, dirty;
};

static void verify_add_counts(struct counts *to, struct counts more)
{
    to->looked += more.looked;
    to->compared += more.compared;
    to->dirty += more.dirty;
}

int wbcache_verify_all(struct wbcache *cache, struct wbcache_verify *verify,
    int (*on_step)(void *data, const struct wbcache_verify *step), void *data)
{
    /* The current group is counted separately, because its comparison may start over. */
    struct counts all = {0}, group = {0};
    int code = WBCACHE_OK;
    while (code == WBCACHE_OK && !verify->done) {
        code = wbcache_verify_step(cache, verify);
        if (code != WBCACHE_OK) {
            break;
        }
        if (verify->anew) {
            group = (struct counts){0};
        }
        verify_add_counts(&group, (struct counts){verify->looked, verify->compared, verify->dirty});
        if (verify->cursor <= CURSOR_NEXT_PART && !verify->anew) {
            verify_add_counts(&all, group);
            group = (struct counts){0};
        }
        if (on_step != NULL) {
            code = on_step(data, verify);
        }
    }
    verify_add_counts(&all, group);
    verify->differences = NULL;
    verify->n = 0;
    verify->looked = all.looked;
    verify->compared = all.compared;
    verify->dirty = all.dirty;
    return code;
}
