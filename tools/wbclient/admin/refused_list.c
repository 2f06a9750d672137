#include "tools/wbclient/admin/refused_list.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "tools/wbclient/output.h"

struct quarantine_details quarantine_details(
    const struct wbcache *cache, const struct wbcache_quarantined *row)
{
    struct quarantine_details details = {.to_discard = wbcache_quarantined_to_discard(cache, row)};
    details.sums.data = wbcache_quarantined_sums(cache, row, &details.sums.len);
    details.at_least.data = wbcache_quarantined_bounds(cache, row, false, &details.at_least.len);
    details.at_most.data = wbcache_quarantined_bounds(cache, row, true, &details.at_most.len);
    return details;
}

static struct bytes list_copy(struct bytes list)
{
    return list.len == 0 ? bytes_of(NULL, 0)
                         : bytes_of(memcpy(xmalloc(list.len), list.data, list.len), list.len);
}

static struct refused refused_copy(const struct wbcache_quarantined *row, struct quarantine_details details)
{
    struct refused r = {.key = xmalloc(row->key_len + 1),
        .key_len = row->key_len,
        .message = xstrdup(row->message),
        .details = {list_copy(details.sums), list_copy(details.at_least), list_copy(details.at_most),
            details.to_discard},
        .group = row->group,
        .attempts = row->attempts,
        .since_ms = row->since_ms,
        .refused_ms = row->refused_ms,
        .retry_in_ms = row->retry_in_ms,
        .version = row->version,
        .refused_version = row->refused_version,
        .deleted = row->deleted,
        .length = row->length};
    memcpy(r.key, row->key, row->key_len);
    snprintf(r.sqlstate, sizeof r.sqlstate, "%s", row->sqlstate);
    return r;
}

static void refused_deinit(struct refused *r)
{
    free(r->key);
    free(r->message);
    free((void *)(uintptr_t)r->details.sums.data);
    free((void *)(uintptr_t)r->details.at_least.data);
    free((void *)(uintptr_t)r->details.at_most.data);
}

void refused_list_free(struct refused_list *list)
{
    for (size_t i = 0; i < list->n; i++) {
        refused_deinit(&list->rows[i]);
    }
    free(list->rows);
    *list = (struct refused_list){0};
}

static int compare_refused_by_key(const void *a, const void *b)
{
    const struct refused *x = a, *y = b;
    return bytes_compare(bytes_of(x->key, x->key_len), bytes_of(y->key, y->key_len));
}

struct refused *refused_find(const struct refused_list *list, struct bytes key)
{
    struct refused want = {.key = (uint8_t *)(uintptr_t)key.data, .key_len = key.len};
    return list->n == 0 ? NULL : bsearch(&want, list->rows, list->n, sizeof want, compare_refused_by_key);
}

int refused_list_load(struct session *s, struct refused_list *out)
{
    struct wbcache_quarantine list = {.count = 1000};
    size_t cap = 0;
    *out = (struct refused_list){0};
    while (!list.done) {
        int code = wbcache_quarantine_list(s->cache, &list);
        if (code != WBCACHE_OK) {
            refused_list_free(out);
            return code;
        }
        for (size_t i = 0; i < list.n; i++) {
            if (out->n == cap) {
                cap = cap == 0 ? 64 : 2 * cap;
                out->rows = xrealloc(out->rows, cap * sizeof *out->rows);
            }
            out->rows[out->n++] = refused_copy(&list.rows[i], quarantine_details(s->cache, &list.rows[i]));
        }
    }
    if (out->n > 1) {
        qsort(out->rows, out->n, sizeof *out->rows, compare_refused_by_key);
    }
    size_t kept = out->n > 0 ? 1 : 0;
    for (size_t i = 1; i < out->n; i++) {
        if (compare_refused_by_key(&out->rows[i], &out->rows[kept - 1]) == 0) {
            refused_deinit(&out->rows[i]);
        } else {
            out->rows[kept++] = out->rows[i];
        }
    }
    out->n = kept;
    return WBCACHE_OK;
}

int compare_refused_by_age(const void *a, const void *b)
{
    const struct refused *x = a, *y = b;
    if (x->since_ms == y->since_ms) {
        return compare_refused_by_key(a, b);
    }
    return x->since_ms < y->since_ms ? 1 : -1;
}

size_t refused_pending_keys(const struct refused_list *list, struct wbcache_key *keys)
{
    size_t n = 0;
    for (size_t i = 0; i < list->n; i++) {
        if (!list->rows[i].settled) {
            keys[n++] = (struct wbcache_key){.key = list->rows[i].key, .key_len = list->rows[i].key_len};
        }
    }
    return n;
}

int refused_list_select(struct session *s, struct refused_list *list, const struct bytes *keys, size_t n)
{
    int worst = EXIT_DONE;
    for (size_t i = 0; i < list->n; i++) {
        list->rows[i].settled = true;
    }
    for (size_t i = 0; i < n; i++) {
        struct refused *row = refused_find(list, keys[i]);
        if (row != NULL) {
            row->settled = false;
            continue;
        }
        worst = EXIT_NOT_FOUND;
        if (s->json) {
            json_t *o = json_pack("{s:s}", "outcome", "not-in-quarantine");
            output_set_bytes(o, "key", keys[i]);
            session_print_json(o);
        } else {
            output_quoted(keys[i]);
            puts(" is not in quarantine");
        }
    }
    return worst;
}
