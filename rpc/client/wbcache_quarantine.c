/* libwbcache: the rows that PostgreSQL refuses. */
#include <stdlib.h>

#include "proto/pb.h"
#include "proto/slot.h"
#include "proto/value_type.h"
#include "rpc/client/client.h"

enum {
    LIST_COUNT = 100,
    LIST_COUNT_MAX = 1000,
    DROP_KEYS_MAX = 256, /* in one request: each key needs a log entry */
};

/* wbcache_quarantine.skip is a node's cursor with SKIP_IS_CURSOR. Nodes before 0.6 have no cursor. Then its
 * lower half is the number of rows to skip. The upper half is the number of groups when those rows were
 * listed: after a split the rows have other places, and the group starts over. */
enum { SKIP_GROUPS_SHIFT = 32 };
#define SKIP_IS_CURSOR (UINT64_C(1) << 63)

/* ---- Reading ---- */

static int compare_oldest_first(const void *a, const void *b)
{
    const struct wbcache_quarantined *x = a, *y = b;
    if (x->since_ms != y->since_ms) {
        return x->since_ms > y->since_ms ? -1 : 1;
    }
    return (x->version > y->version) - (x->version < y->version);
}

static int client_show_quarantine(struct wbcache *cache, const Wbrpc__QuarantineReply *reply, uint32_t group,
    const struct wbcache_quarantined **out)
{
    struct wbcache_quarantined *rows = client_show_rows(cache, reply->n_keys, sizeof *rows);
    if (rows == NULL) {
        return client_fail(cache, WBCACHE_NOMEM, "quarantine list: out of memory");
    }
    for (size_t i = 0; i < reply->n_keys; i++) {
        client_show_quarantined(reply->keys[i], group, &rows[i]);
    }
    if (reply->has_cursor) {
        qsort(rows, reply->n_keys, sizeof *rows, compare_oldest_first);
    }
    *out = rows;
    return WBCACHE_OK;
}

int wbcache_quarantine_list(struct wbcache *cache, struct wbcache_quarantine *list)
{
    client_enter(cache);
    list->rows = NULL;
    list->n = 0;
    if (list->done) {
        return WBCACHE_OK;
    }
    int code = client_check_group(cache, "quarantine list", list->group);
    if (code != WBCACHE_OK) {
        return code;
    }
    unsigned count = list->count == 0 ? LIST_COUNT : list->count;
    Wbrpc__Quarantine question = WBRPC__QUARANTINE__INIT;
    question.group = list->group;
    if (list->skip == 0 || list->skip >= SKIP_IS_CURSOR) {
        question.has_cursor = 1;
        question.cursor = list->skip & ~SKIP_IS_CURSOR;
    } else {
        question.has_skip = 1;
        question.skip = (uint32_t)list->skip;
    }
    question.has_count = 1;
    question.count = count < LIST_COUNT_MAX ? count : LIST_COUNT_MAX;
    question.has_values = question.values = list->values;
    const Wbrpc__Response *response;
    code = client_ask_group(cache, "quarantine list", CALL_ADMIN, list->group, WBRPC__REQUEST__OP_QUARANTINE,
        &question.base, &response);
    if (code != WBCACHE_OK) {
        return code;
    }
    const Wbrpc__QuarantineReply *reply = response->quarantine;
    if (reply == NULL) {
        return client_misfit(cache, "quarantine list");
    }
    if (question.has_skip && list->skip >> SKIP_GROUPS_SHIFT != cache->map.group_count) {
        list->skip = 0;
        return WBCACHE_OK;
    }
    code = client_show_quarantine(cache, reply, list->group, &list->rows);
    if (code != WBCACHE_OK) {
        return code;
    }
    list->n = reply->n_keys;
    uint32_t listed = question.skip + (uint32_t)reply->n_keys;
    list->skip = 0;
    if (reply->has_cursor && reply->cursor != 0) {
        list->skip = SKIP_IS_CURSOR | reply->cursor;
    } else if (!reply->has_cursor && reply->n_keys > 0 && listed < reply->total) {
        list->skip = (uint64_t)cache->map.group_count << SKIP_GROUPS_SHIFT | listed;
    } else {
        list->group++;
        list->done = list->group >= cache->map.group_count;
    }
    return WBCACHE_OK;
}

int wbcache_quarantine_get(
    struct wbcache *cache, const void *key, size_t key_len, struct wbcache_quarantined *row)
{
    client_enter(cache);
    *row = (struct wbcache_quarantined){0};
    int code = client_check_key(cache, "quarantine get", key, key_len);
    if (code == WBCACHE_OK) {
        /* Called only to wait for the topology: group 0 always exists. */
        code = client_check_group(cache, "quarantine get", 0);
    }
    if (code != WBCACHE_OK) {
        return code;
    }
    ProtobufCBinaryData one = pb_borrow(bytes_of(key, key_len));
    uint32_t group = cluster_map_group(&cache->map, slot_of(pb_bytes(one)));
    Wbrpc__Quarantine question = WBRPC__QUARANTINE__INIT;
    question.n_keys = 1;
    question.keys = &one;
    question.has_values = question.values = 1;
    const Wbrpc__Response *response;
    do { /* again if a split has moved the key to another group */
        cache->errmsg[0] = '\0';
        question.group = group;
        code = client_ask_key(cache, "quarantine get", CALL_ADMIN, pb_bytes(one),
            WBRPC__REQUEST__OP_QUARANTINE, &question.base, &response);
        group = cluster_map_group(&cache->map, slot_of(pb_bytes(one)));
    } while (code == WBCACHE_CROSS_GROUP && group != question.group);
    if (code != WBCACHE_OK) {
        return code;
    }
    if (response->quarantine == NULL || response->quarantine->n_keys > 1) {
        return client_misfit(cache, "quarantine get");
    }
    if (response->quarantine->n_keys == 0) {
        return client_fail(
            cache, WBCACHE_NOT_FOUND, "quarantine get: NOT_FOUND: the key is not in quarantine");
    }
    client_show_quarantined(response->quarantine->keys[0], group, row);
    return WBCACHE_OK;
}

/* Find @row in the last answer, which is to a request for the quarantine or for a key's status. May be
 * NULL. */
static const Wbrpc__QuarantinedKey *quarantine_find_row(
    const struct wbcache *cache, const struct wbcache_quarantined *row)
{
    const Wbrpc__Response *response = cache->shown != NULL ? cache->shown->response : NULL;
    if (response == NULL) {
        return NULL;
    }
    if (response->n_key_states == 1) {
        return response->key_states[0]->quarantined;
    }
    for (size_t i = 0; response->quarantine != NULL && i < response->quarantine->n_keys; i++) {
        if (bytes_equal(pb_bytes(response->quarantine->keys[i]->key), bytes_of(row->key, row->key_len))) {
            return response->quarantine->keys[i];
        }
    }
    return NULL;
}

const void *wbcache_quarantined_sums(
    const struct wbcache *cache, const struct wbcache_quarantined *row, size_t *len)
{
    const Wbrpc__QuarantinedKey *from = quarantine_find_row(cache, row);
    *len = from != NULL ? from->sums.len : 0;
    return from != NULL ? from->sums.data : NULL;
}

const void *wbcache_quarantined_bounds(
    const struct wbcache *cache, const struct wbcache_quarantined *row, bool upper, size_t *len)
{
    const Wbrpc__QuarantinedKey *from = quarantine_find_row(cache, row);
    ProtobufCBinaryData bounds = {0};
    if (from != NULL) {
        bounds = upper ? from->at_most : from->at_least;
    }
    *len = bounds.len;
    return bounds.data;
}

bool wbcache_quarantined_to_discard(const struct wbcache *cache, const struct wbcache_quarantined *row)
{
    const Wbrpc__QuarantinedKey *from = quarantine_find_row(cache, row);
    return from != NULL && from->to_discard;
}

const char *wbcache_quarantined_type(const struct wbcache *cache, const struct wbcache_quarantined *row)
{
    const Wbrpc__QuarantinedKey *from = quarantine_find_row(cache, row);
    return from != NULL && from->has_type ? value_type_stored_name(from->type) : NULL;
}

/* ---- Retry and drop ---- */

static int quarantine_act(
    struct wbcache *cache, const char *what, Wbrpc__Quarantine *message, uint32_t group, uint64_t *count)
{
    const Wbrpc__Response *response;
    enum call_kind kind = message->action == WBRPC__QUARANTINE_ACTION__RETRY ? CALL_ADMIN : CALL_ADMIN_ONCE;
    message->group = group;
    message->has_action = 1;
    const Wbrpc__Request__OpCase op = WBRPC__REQUEST__OP_QUARANTINE;
    int code;
    if (message->n_keys > 0) {
        code = client_ask_key(cache, what, kind, pb_bytes(message->keys[0]), op, &message->base, &response);
    } else {
        code = client_ask_group(cache, what, kind, group, op, &message->base, &response);
    }
    if (code != WBCACHE_OK) {
        return code;
    }
    if (response->quarantine == NULL) {
        return client_misfit(cache, what);
    }
    *count += response->quarantine->total;
    return WBCACHE_OK;
}

/* Send @message for the keys, group by group. *@count includes what was done before a failure. */
static int quarantine_act_on_keys(struct wbcache *cache, const char *what, Wbrpc__Quarantine *message,
    size_t keys_max, const struct wbcache_key *keys, size_t n, uint64_t *count)
{
    struct client_pieces *p;
    int code = client_pieces_begin(cache, what, keys, n, keys_max, &p);
    if (code != WBCACHE_OK) {
        return code;
    }
    while (code == WBCACHE_OK && client_pieces_next(cache, p)) {
        message->n_keys = p->n_at;
        message->keys = p->at;
        code = client_pieces_end(cache, p, quarantine_act(cache, what, message, p->group, count));
    }
    client_pieces_free(p);
    return code;
}

int wbcache_quarantine_retry(struct wbcache *cache, const struct wbcache_key *keys, size_t n, uint64_t *count)
{
    static const char what[] = "quarantine retry";
    uint64_t unasked = 0;
    count = count != NULL ? count : &unasked;
    *count = 0;
    client_enter(cache);
    Wbrpc__Quarantine message = WBRPC__QUARANTINE__INIT;
    message.action = WBRPC__QUARANTINE_ACTION__RETRY;
    if (n > 0) {
        return quarantine_act_on_keys(cache, what, &message, LIMIT_REQUEST_KEYS, keys, n, count);
    }
    int code = client_check_group(cache, what, 0);
    for (uint32_t group = 0; code == WBCACHE_OK && group < cache->map.group_count; group++) {
        code = quarantine_act(cache, what, &message, group, count);
    }
    return code;
}

static int quarantine_send_drop(struct wbcache *cache, Wbrpc__Quarantine *message,
    const struct wbcache_key *keys, size_t n, uint64_t *count)
{
    static const char what[] = "quarantine drop";
    uint64_t unasked = 0;
    count = count != NULL ? count : &unasked;
    *count = 0;
    client_enter(cache);
    if (n == 0) {
        return client_fail(cache, WBCACHE_INVALID, "%s: name the keys", what);
    }
    return quarantine_act_on_keys(cache, what, message, DROP_KEYS_MAX, keys, n, count);
}

int wbcache_quarantine_drop(struct wbcache *cache, const struct wbcache_key *keys, size_t n, uint64_t *count)
{
    Wbrpc__Quarantine message = WBRPC__QUARANTINE__INIT;
    message.action = WBRPC__QUARANTINE_ACTION__DROP;
    return quarantine_send_drop(cache, &message, keys, n, count);
}

/* DROP_FIELD is a separate action because an older node would ignore the field of a DROP, and drop the whole
 * row. */
int wbcache_quarantine_drop_field(struct wbcache *cache, const struct wbcache_key *keys, size_t n,
    const void *field, size_t field_len, uint64_t *count)
{
    Wbrpc__Quarantine message = WBRPC__QUARANTINE__INIT;
    message.action = WBRPC__QUARANTINE_ACTION__DROP_FIELD;
    message.has_field = 1;
    message.field = pb_borrow(bytes_of(field, field_len));
    return quarantine_send_drop(cache, &message, keys, n, count);
}

int wbcache_erase_records(struct wbcache *cache, const struct wbcache_key *keys, size_t n)
{
    uint64_t count = 0;
    client_enter(cache);
    Wbrpc__Quarantine message = WBRPC__QUARANTINE__INIT;
    message.action = WBRPC__QUARANTINE_ACTION__ERASE_RECORDS;
    return quarantine_act_on_keys(cache, "erase records", &message, 1, keys, n, &count);
}
