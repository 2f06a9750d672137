/* libwbcache: mget, mset and mdel. The items are sorted by group and split into parts, each of which is one
 * request. The requests run in parallel. A part whose group has split is sorted and divided again. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/limits.h"
#include "proto/pb.h"
#include "proto/slot.h"
#include "rpc/client/client.h"

enum {
    MGET_PART_KEYS = 1024, /* most keys in one mget request; a request whose answer is too big is halved */
    MGET_PART_BYTES = LIMIT_VALUE_BYTES,
    MANY_BYTES_MAX = LIMIT_LARGE_VALUE_BYTES,
};

struct placed {
    struct wbcache_item *item;
    uint32_t group;
    size_t at; /* index in the caller's array, which keeps the order within a group */
};

struct many {
    struct wbcache *cache;
    const char *what;
    enum wbcache_op_kind kind;
    bool flushed;         /* the writes wait for PostgreSQL */
    struct placed *order; /* n items, by group */
    size_t n;
    struct call **parts; /* one call for each part; allocated for n, the most there can be */
    size_t n_parts;      /* an element of `parts` may be NULL */
    uint64_t deadline_ms;
};

static int compare_by_group(const void *left, const void *right)
{
    const struct placed *a = left;
    const struct placed *b = right;
    if (a->group != b->group) {
        return a->group < b->group ? -1 : 1;
    }
    if (a->at == b->at) {
        return 0;
    }
    return a->at < b->at ? -1 : 1;
}

static int many_check_items(struct wbcache *cache, const char *what, enum wbcache_op_kind kind,
    const struct wbcache_item *items, size_t n)
{
    if (items == NULL && n > 0) {
        return client_fail(cache, WBCACHE_INVALID, "%s: the items are NULL, but their number is not 0", what);
    }
    for (size_t i = 0; i < n; i++) {
        const struct wbcache_item *item = &items[i];
        if ((item->key == NULL && item->key_len > 0) ||
            (kind == WBCACHE_OP_SET && item->value == NULL && item->value_len > 0)) {
            return client_fail(cache, WBCACHE_INVALID, "%s: item %zu has a length, but no bytes", what, i);
        }
        if (item->key_len > LIMIT_KEY_BYTES ||
            (kind == WBCACHE_OP_SET && item->value_len > LIMIT_LARGE_VALUE_BYTES)) {
            return client_fail(cache, WBCACHE_TOO_BIG,
                "%s: item %zu has a key above %d or a value above %d bytes", what, i, LIMIT_KEY_BYTES,
                LIMIT_LARGE_VALUE_BYTES);
        }
    }
    return WBCACHE_OK;
}

static int many_init(struct many *m, struct wbcache *cache, const char *what, enum wbcache_op_kind kind,
    struct wbcache_item *items, size_t n)
{
    CHECK(items != NULL && "check_items refuses it");
    *m = (struct many){.cache = cache, .what = what, .kind = kind, .n = n};
    m->deadline_ms = client_now_ms() + cache->options.deadline_ms;
    int code = client_need_topology(cache, m->deadline_ms);
    if (code != WBCACHE_OK) {
        return code;
    }
    m->order = calloc(n, sizeof *m->order);
    m->parts = calloc(n, sizeof(struct call *));
    if (m->order == NULL || m->parts == NULL) {
        client_fail(cache, WBCACHE_NOMEM, "%s: out of memory", what);
        return WBCACHE_NOMEM;
    }
    for (size_t i = 0; i < n; i++) {
        m->order[i] = (struct placed){.item = &items[i], .at = i};
    }
    return WBCACHE_OK;
}

static void many_deinit(struct many *m)
{
    free(m->order);
    free(m->parts);
}

static void many_pack_keys(struct call *call, enum wbcache_op_kind kind, const struct placed *order, size_t n)
{
    ProtobufCBinaryData *keys = malloc(n * sizeof *keys);
    if (keys == NULL) {
        call->body.failed = true;
        return;
    }
    for (size_t i = 0; i < n; i++) {
        keys[i] = pb_borrow(bytes_of(order[i].item->key, order[i].item->key_len));
    }
    if (kind == WBCACHE_OP_GET) {
        Wbrpc__Keys get = WBRPC__KEYS__INIT;
        get.n_keys = n;
        get.keys = keys;
        request_body(&call->body, WBRPC__REQUEST__OP_GET, &get.base);
    } else {
        Wbrpc__Del del = WBRPC__DEL__INIT;
        del.n_keys = n;
        del.keys = keys;
        request_body(&call->body, WBRPC__REQUEST__OP_DEL, &del.base);
    }
    free(keys);
}

static void many_pack_entries(struct call *call, const struct placed *order, size_t n)
{
    Wbrpc__Set set = WBRPC__SET__INIT;
    Wbrpc__KeyValue *entries = malloc(n * sizeof *entries);
    set.n_entries = n;
    set.entries = malloc(n * sizeof(Wbrpc__KeyValue *));
    if (entries == NULL || set.entries == NULL) {
        call->body.failed = true;
    } else {
        for (size_t i = 0; i < n; i++) {
            const struct wbcache_item *item = order[i].item;
            wbrpc__key_value__init(&entries[i]);
            entries[i].key = pb_borrow(bytes_of(item->key, item->key_len));
            entries[i].value = pb_borrow(bytes_of(item->value, item->value_len));
            set.entries[i] = &entries[i];
        }
        request_body(&call->body, WBRPC__REQUEST__OP_SET, &set.base);
    }
    free(entries);
    free(set.entries);
}

static void many_set_codes(struct many *m, size_t first, size_t n, int code)
{
    for (size_t i = first; i < first + n; i++) {
        m->order[i].item->code = code;
    }
}

/* Send the @n items from @first on as part number @place. Sets their codes to NOMEM when there is no
 * memory. */
static void many_begin_part(struct many *m, size_t place, size_t first, size_t n)
{
    bool read = m->kind == WBCACHE_OP_GET;
    struct call *call = client_call_new(m->cache, read ? CALL_READ : CALL_WRITE, CALL_OF_BLOCKING);
    m->parts[place] = call;
    if (call == NULL) {
        many_set_codes(m, first, n, WBCACHE_NOMEM);
        return;
    }
    const struct wbcache_item *any = m->order[first].item;
    call->op = m->kind;
    call->slot = slot_of(bytes_of(any->key, any->key_len));
    call->n_results = n;
    call->first = first;
    call->n = n;
    call->groups_sorted = m->cache->map.group_count;
    call->deadline_ms = m->deadline_ms;
    if (m->flushed) {
        call->patient = true;
        request_body_level(&call->body, WBRPC__LEVEL__FLUSHED);
    }
    if (m->kind == WBCACHE_OP_SET) {
        many_pack_entries(call, m->order + first, n);
    } else {
        many_pack_keys(call, m->kind, m->order + first, n);
    }
    if (client_call_begin(m->cache, call, client_now_ms()) != WBCACHE_OK) {
        many_set_codes(m, first, n, WBCACHE_NOMEM);
        client_call_free(m->cache, call);
        m->parts[place] = NULL;
    }
}

/* How many items from @first to before @end go into one request; *@bytes is set to their size. */
static size_t many_part_length(const struct many *m, size_t first, size_t end, size_t *bytes)
{
    size_t keys_max = m->kind == WBCACHE_OP_GET ? MGET_PART_KEYS : SIZE_MAX;
    size_t n = 0;
    *bytes = 0;
    while (first + n < end && m->order[first + n].group == m->order[first].group && n < keys_max) {
        const struct wbcache_item *item = m->order[first + n].item;
        size_t more = item->key_len + (m->kind == WBCACHE_OP_SET ? item->value_len : 0);
        if (m->kind == WBCACHE_OP_GET && n > 0 && *bytes + more > MGET_PART_BYTES) {
            break; /* reads are split freely; a group's writes are all or nothing */
        }
        *bytes += more;
        n++;
    }
    return n;
}

/* Sort the items from @first to before @end by group, and send them. The first part gets the number @place,
 * the others new numbers. */
static void many_begin_parts(struct many *m, size_t place, size_t first, size_t end)
{
    for (size_t i = first; i < end; i++) {
        const struct wbcache_item *item = m->order[i].item;
        m->order[i].group = cluster_map_group(&m->cache->map, slot_of(bytes_of(item->key, item->key_len)));
    }
    qsort(m->order + first, end - first, sizeof *m->order, compare_by_group);
    for (size_t n; first < end; first += n) {
        size_t bytes;
        n = many_part_length(m, first, end, &bytes);
        if (m->kind != WBCACHE_OP_GET && n > 1 && (bytes > MANY_BYTES_MAX || n > LIMIT_REQUEST_KEYS)) {
            many_set_codes(m, first, n, WBCACHE_TOO_BIG);
            continue;
        }
        many_begin_part(m, place, first, n);
        if (place == m->n_parts) {
            m->n_parts++;
        }
        place = m->n_parts;
    }
}

static void many_copy_result(const struct call *call, const Wbrpc__Result *result, struct wbcache_item *item)
{
    item->version = result->version;
    item->code = call->code;
    if (call->op != WBCACHE_OP_GET) {
        return;
    }
    if (!result->found) {
        item->code = WBCACHE_NOT_FOUND;
        return;
    }
    char *copy = malloc(result->value.len + 1);
    if (copy == NULL) {
        item->code = WBCACHE_NOMEM;
        return;
    }
    if (result->value.len > 0) {
        memcpy(copy, result->value.data, result->value.len);
    }
    copy[result->value.len] = '\0';
    item->value = copy;
    item->value_len = result->value.len;
}

/* Send part number @place again in pieces, if a split has divided its keys, or if it is a read whose answer
 * was too big for one message. False: the part has its result. */
static bool many_divide_part(struct many *m, size_t place)
{
    struct call *call = m->parts[place];
    if (call == NULL || call->n < 2) {
        return false;
    }
    size_t first = call->first, n = call->n;
    bool split = call->code == WBCACHE_CROSS_GROUP && call->groups_sorted < m->cache->map.group_count;
    if (!split && (call->code != WBCACHE_TOO_BIG || m->kind != WBCACHE_OP_GET)) {
        return false;
    }
    client_call_free(m->cache, call);
    m->parts[place] = NULL;
    if (split) {
        many_begin_parts(m, place, first, first + n);
    } else {
        many_begin_parts(m, place, first, first + n / 2);
        many_begin_parts(m, m->n_parts, first + n / 2, first + n);
    }
    return true;
}

static void many_run_parts(struct many *m)
{
    bool again = true;
    while (again) {
        client_run_blocking(m->cache);
        again = false;
        for (size_t i = 0, n = m->n_parts; i < n; i++) {
            if (many_divide_part(m, i)) {
                again = true;
            }
        }
    }
}

static void many_copy_results(struct many *m)
{
    for (size_t p = 0; p < m->n_parts; p++) {
        struct call *call = m->parts[p];
        if (call == NULL) {
            continue;
        }
        int code = client_outcome(m->cache, m->what, call);
        bool done = code == WBCACHE_OK || code == WBCACHE_NOT_FLUSHED || code == WBCACHE_QUARANTINED;
        if (done && call->response != NULL && call->response->n_results == call->n) {
            for (size_t i = 0; i < call->n; i++) {
                many_copy_result(call, call->response->results[i], m->order[call->first + i].item);
            }
        } else {
            many_set_codes(m, call->first, call->n, code);
        }
        client_call_free(m->cache, call);
    }
}

static int many_call(struct wbcache *cache, const char *what, enum wbcache_op_kind kind, bool flushed,
    struct wbcache_item *items, size_t n)
{
    client_enter(cache);
    for (size_t i = 0; items != NULL && i < n; i++) {
        items[i].version = 0;
        items[i].code = WBCACHE_INVALID;
        if (kind == WBCACHE_OP_GET) {
            items[i].value = NULL;
            items[i].value_len = 0;
        }
    }
    int code = many_check_items(cache, what, kind, items, n);
    struct many m = {0};
    if (code == WBCACHE_OK && n > 0) {
        code = many_init(&m, cache, what, kind, items, n);
    }
    if (code == WBCACHE_OK && n > 0) {
        m.flushed = flushed;
        many_begin_parts(&m, 0, 0, n);
        many_run_parts(&m);
        many_copy_results(&m);
    } else {
        for (size_t i = 0; items != NULL && i < n; i++) {
            items[i].code = code;
        }
    }
    many_deinit(&m);
    for (size_t i = 0; i < n && code == WBCACHE_OK; i++) {
        if (items[i].code != WBCACHE_NOT_FOUND) {
            code = items[i].code;
        }
    }
    if (code != WBCACHE_OK && cache->errmsg[0] == '\0') {
        client_fail(cache, code, "%s: %s: some items were not %s; see each item's code%s", what,
            wbcache_code_name(code), kind == WBCACHE_OP_GET ? "read" : "written",
            code == WBCACHE_TOO_BIG ? " (a group takes 4096 items and 16 MiB of keys and values)" : "");
    }
    return code;
}

int wbcache_mget(struct wbcache *cache, struct wbcache_item *items, size_t n)
{
    return many_call(cache, "mget", WBCACHE_OP_GET, false, items, n);
}

int wbcache_mset(struct wbcache *cache, struct wbcache_item *items, size_t n)
{
    return many_call(cache, "mset", WBCACHE_OP_SET, false, items, n);
}

int wbcache_mdel(struct wbcache *cache, struct wbcache_item *items, size_t n)
{
    return many_call(cache, "mdel", WBCACHE_OP_DEL, false, items, n);
}

int wbcache_mset_flushed(struct wbcache *cache, struct wbcache_item *items, size_t n)
{
    return many_call(cache, "mset", WBCACHE_OP_SET, true, items, n);
}

int wbcache_mdel_flushed(struct wbcache *cache, struct wbcache_item *items, size_t n)
{
    return many_call(cache, "mdel", WBCACHE_OP_DEL, true, items, n);
}
