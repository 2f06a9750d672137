#include "node/group/admin/verify.h"

#include <stdlib.h>
#include <string.h>

#include "node/group/collections/member_rows.h"
#include "node/group/database/database_reads.h"
#include "node/state/state_table.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    LOAD_KEYS_MAX = 1000,
    LOAD_KEY_BYTES_MAX = 256 * 1024,
    /* A request stops collecting at this many bytes of values: with large values it would not finish before
     * its deadline. */
    VALUE_BYTES_MAX = 16 * 1024 * 1024,
    /* The table is scanned in pieces of this many steps, to be able to stop between them. */
    PIECE_STEPS = 16,
};

/* Seed of the hash that selects a sample of the keys: the same on every node. */
#define SAMPLE_SEED UINT64_C(0x7665726966790001)

struct item {
    size_t key_at; /* in verify.keys */
    uint32_t key_len;
    uint64_t version; /* of the entry when the load was sent; 0 for an absence */
    uint32_t table;   /* see verify_table_of */
    bool suspect;     /* its row has differed once */
};

struct verify {
    struct buf keys;
    struct item *items; /* in the order in which they are loaded */
    uint32_t n, cap;
    uint32_t finished; /* items before this one are finished */
    uint32_t loading;  /* how many items from `finished` on are in the load under way */
    bool assembles;    /* it has asked for trees, and waits for them as long as its deadline allows */
    /* The state of the group when the load under way was sent. */
    uint64_t last_batch;
    uint64_t applied_index;
    uint64_t rewinds;
    uint32_t maps_changes;
    const struct map *map; /* of the keys that are selected for a load */
};

void verify_free(struct verify *v)
{
    if (v != NULL) {
        buf_deinit(&v->keys);
        free(v->items);
        free(v);
    }
}

static struct bytes item_key(const struct verify *v, const struct item *item)
{
    return bytes_of(v->keys.data + item->key_at, item->key_len);
}

static void verify_add_item(struct verify *v, struct item item)
{
    if (v->n == v->cap) {
        v->cap = v->cap == 0 ? 256 : v->cap * 2;
        v->items = xrealloc(v->items, v->cap * sizeof *v->items);
    }
    v->items[v->n++] = item;
}

/* ---- Collecting keys ---- */

enum comparability { COMPARABLE, DIRTY, SKIPPED };

/* Can @e be compared with its row? */
static enum comparability comparability_of(const struct group_context *g, const struct state_entry *e)
{
    if (e == NULL || group_doubts_entry(g, e) || state_entry_outdated(&g->state, e)) {
        return SKIPPED;
    }
    if (state_entry_dirty(e) || overlay_find(&g->overlay, state_entry_key(e)) != NULL) {
        return DIRTY;
    }
    if (map_has_max_age(maps_find(g->state.maps, state_entry_key(e)))) {
        return SKIPPED; /* it may differ */
    }
    if (state_entry_blind(e) || state_entry_is_event(e)) {
        return SKIPPED; /* it is only retained, and answers no read */
    }
    return state_entry_needs_reload(e) ? DIRTY : COMPARABLE;
}

struct collector {
    struct group_context *g;
    struct group_admin *a;
    uint64_t value_bytes;
};

static bool key_is_selected(const struct group_admin *a, struct bytes key)
{
    if (!bytes_begin_with(key, a->prefix)) {
        return false;
    }
    return a->one_in <= 1 || bytes_hash(key, SAMPLE_SEED) % a->one_in == 0;
}

/* 0 for wb.entry, else 1 + the index of the mapping. */
static uint32_t verify_table_of(const struct group_context *g, struct bytes key)
{
    const struct map *map = maps_find(g->state.maps, key);
    return map == NULL ? 0 : map->index + 1;
}

static int item_order(const void *a, const void *b)
{
    const struct item *x = a, *y = b;
    if (x->table != y->table) {
        return (int)x->table - (int)y->table;
    }
    return (x->key_at > y->key_at) - (x->key_at < y->key_at);
}

/* An assembly finds out whether the large value in @e is whole. */
static void check_large_value(struct collector *c, const struct state_entry *e)
{
    struct collections *collections = &c->g->collections;
    struct large_head head;
    if (state_entry_is_head(e) && large_head_decode(e->type, state_entry_value(e), &head) &&
        c->g->state.quarantine.withheld == 0 && head.flat_bytes <= collections_tree_bytes_max(collections) &&
        collections_find_large(collections, head.id) == NULL) {
        collections_add_large(collections, &head, state_entry_key(e), NULL);
        c->a->verify->assembles = true;
        c->value_bytes += head.flat_bytes;
    }
}

static void collect_entry(void *data, const struct state_entry *e)
{
    struct collector *c = data;
    struct verify *v = c->a->verify;
    struct bytes key = state_entry_key(e);
    c->a->looked++;
    if (!key_is_selected(c->a, key) || key_is_inner_of(key, INNER_DROPPED)) {
        return;
    }
    enum comparability comparability = comparability_of(c->g, e);
    if (comparability == DIRTY) {
        c->a->dirty++;
    } else if (comparability == COMPARABLE) {
        verify_add_item(v, (struct item){.key_at = v->keys.len,
                               .key_len = e->key_len,
                               .version = e->version,
                               .table = verify_table_of(c->g, key)});
        buf_append(&v->keys, key.data, key.len);
        c->value_bytes += state_entry_value_len(e);
        check_large_value(c, e);
    }
}

/* Collect keys piece by piece. The limits are checked only between pieces, because a cursor cannot point into
 * a bucket. */
static void collect_keys(struct group_context *g, struct group_admin *a)
{
    struct collector c = {.g = g, .a = a};
    uint32_t count = a->count < LIMIT_SCAN_LOOKS ? a->count : LIMIT_SCAN_LOOKS;
    uint32_t steps = 0;
    do {
        a->cursor = state_table_scan(g->state.table, a->cursor, PIECE_STEPS, collect_entry, &c);
        steps += PIECE_STEPS;
    } while (a->cursor != 0 && steps < count && c.value_bytes < VALUE_BYTES_MAX);
    CHECK(!a->verify->keys.failed);
    if (a->verify->n > 1) { /* sort by table, because each load reads from one table */
        qsort(a->verify->items, a->verify->n, sizeof(struct item), item_order);
    }
}

/* ---- Loading rows ---- */

/* Select the next items that can still be compared, with their current versions, for a load. Returns their
 * number. */
static uint32_t select_next_keys(
    struct group_context *g, struct group_admin *a, struct bytes keys[LOAD_KEYS_MAX])
{
    struct verify *v = a->verify;
    uint32_t n = 0, at = v->finished;
    size_t bytes = 0;
    for (; at < v->n && n < LOAD_KEYS_MAX && bytes < LOAD_KEY_BYTES_MAX; at++) {
        struct item item = v->items[at];
        const struct map *map = maps_find(g->state.maps, item_key(v, &item));
        if (n > 0 && map != v->map) {
            break;
        }
        v->map = map;
        const struct state_entry *e = state_find(&g->state, item_key(v, &item));
        enum comparability comparability = comparability_of(g, e);
        if (comparability == DIRTY) {
            a->dirty++;
        } else if (comparability == COMPARABLE) {
            item.version = e->version;
            v->items[v->finished + n] = item;
            keys[n++] = item_key(v, &item);
            bytes += item.key_len;
        }
    }
    if (at > v->finished + n) { /* close the gap of items that were skipped */
        memmove(&v->items[v->finished + n], &v->items[at], (v->n - at) * sizeof *v->items);
        v->n -= at - v->finished - n;
    }
    v->loading = n;
    return n;
}

static void load_next_keys(struct verifier *vf, struct group_request *r)
{
    struct group_context *g = vf->context;
    struct group_admin *a = r->admin;
    struct verify *v = a->verify;
    struct bytes keys[LOAD_KEYS_MAX];
    uint32_t n = select_next_keys(g, a, keys);
    if (n == 0) {
        request_answer(r, STATUS_OK, NULL);
        return;
    }
    if (v->map != NULL && v->map->def->broken != NULL) {
        request_finish(r, STATUS_DATABASE_DOWN, v->map->def->broken);
        return;
    }
    v->maps_changes = g->maps_changes;
    v->last_batch = g->state.flush.last_batch;
    v->applied_index = g->state.applied_index;
    v->rewinds = g->state.rewinds.n;
    a->token = VERIFY_TOKEN | ++vf->last_token;
    request_move(r, REQUEST_WAIT_ADMIN, &vf->queue->admin);
    database_load_keys(g, a->token, v->map, keys, n);
}

static bool verify_limit_reached(struct request_queue *queue)
{
    unsigned n = 0;
    list_for_each (it, next, &queue->live) {
        const struct group_request *r = list_entry(it, struct group_request, live);
        if (r->op == GROUP_ADMIN && r->admin->verify != NULL && ++n == ADMIN_VERIFY_MAX) {
            return true;
        }
    }
    return false;
}

void verifier_evaluate(struct verifier *vf, struct group_request *r)
{
    struct group_context *g = vf->context;
    struct group_admin *a = r->admin;
    if (a->verify == NULL) {
        if (verify_limit_reached(vf->queue)) {
            request_finish(
                r, STATUS_UNAVAILABLE, "too many comparisons of this group are running; try again later");
            return;
        }
        a->verify = xcalloc(1, sizeof *a->verify);
        buf_init(&a->verify->keys);
        collect_keys(g, a);
    }
    enum { LOADS_MS = 1000 };
    if (a->verify->assembles && g->collections.bytes > g->collections.ready_bytes &&
        g->now_ms + LOADS_MS < r->deadline_ms) {
        request_move(r, REQUEST_WAIT_DATABASE, &vf->queue->database_waits);
        return;
    }
    load_next_keys(vf, r);
}

/* ---- Comparing ---- */

/* What the database returned for one key. */
struct row_reply {
    struct bytes key;
    enum { REPLY_ROW, REPLY_BAD, REPLY_LATER } what;
    const struct load_row *row; /* REPLY_ROW */
};

static int row_reply_order(const void *a, const void *b)
{
    return bytes_compare(((const struct row_reply *)a)->key, ((const struct row_reply *)b)->key);
}

/* Sort everything in @result by key. The caller frees it. */
static struct row_reply *sort_answer(const struct load_result *result, size_t *n)
{
    size_t all = (size_t)result->n + result->bad_n + result->later_n;
    struct row_reply *row_reply = xcalloc(all + 1, sizeof *row_reply);
    *n = 0;
    for (uint32_t i = 0; i < result->n; i++) {
        row_reply[(*n)++] = (struct row_reply){result->rows[i].key, REPLY_ROW, &result->rows[i]};
    }
    for (uint32_t i = 0; i < result->bad_n; i++) {
        row_reply[(*n)++] = (struct row_reply){result->bad[i], REPLY_BAD, NULL};
    }
    for (uint32_t i = 0; i < result->later_n; i++) {
        row_reply[(*n)++] = (struct row_reply){result->later[i], REPLY_LATER, NULL};
    }
    qsort(row_reply, *n, sizeof *row_reply, row_reply_order);
    return row_reply;
}

static bool expiry_has_passed(uint64_t expires_at_ms, uint64_t stamp_ms)
{
    return expires_at_ms != 0 && expires_at_ms <= stamp_ms;
}

/* Is @e a member of a mapped sorted set, with the score and the other fields of @row? The texts of the score
 * may differ, as 10 and 10.00 do. */
static bool row_has_same_score(const struct state *s, const struct state_entry *e, const struct load_row *row)
{
    const struct map *map = e->mapped ? maps_find(s->maps, state_entry_key(e)) : NULL;
    struct bytes text;
    double ours, theirs;
    if (map == NULL || map->kind->columns != MAP_COLUMNS_SCORE ||
        !score_parse(member_text_of_row(map, state_entry_value(e), e->type), &ours) ||
        !fields_find(row->value, map_value_field(map)->name, &text) || !score_parse(text, &theirs)) {
        return false;
    }
    struct value *respelled = member_make_row(map, state_entry_key(e), state_entry_value(e), text);
    bool same = ours == theirs && value_same(VALUE_HASH, value_bytes(respelled), row->value);
    value_unref(respelled);
    return same;
}

/* How does the row (NULL: there is none; @bad: it is unreadable) differ from @e? An expired value counts as
 * missing. */
static enum admin_difference_kind row_difference(const struct state *s, const struct state_entry *e,
    const struct load_row *row, bool bad, uint64_t stamp_ms)
{
    bool ours = e->has_value && !expiry_has_passed(state_entry_expires_at_ms(e), stamp_ms);
    bool theirs = bad || (row != NULL && !expiry_has_passed(row->expires_at_ms, stamp_ms));
    if (!ours && !theirs) {
        return DIFFERENCE_NONE;
    }
    if (!e->has_value) {
        return DIFFERENCE_UNEXPECTED;
    }
    if (bad) {
        return DIFFERENCE_CHANGED;
    }
    if (row == NULL) {
        return DIFFERENCE_MISSING;
    }
    if (!e->mapped && row->version < e->version) {
        return DIFFERENCE_OLDER;
    }
    bool same = database_row_equals_entry(row, e) || row_has_same_score(s, e, row);
    return same ? DIFFERENCE_NONE : DIFFERENCE_CHANGED;
}

/* Did the flush write the row while it was being loaded? */
static bool row_written_during_load(
    const struct group_context *g, const struct verify *v, const struct load_row *row)
{
    return row != NULL && row->version >= state_version(&g->state, v->applied_index + 1, 0) &&
           row->version < state_version(&g->state, g->state.applied_index + 1, 0);
}

static void add_difference(struct group_admin *a, const struct state_entry *e,
    enum admin_difference_kind kind, const struct load_row *row)
{
    uint32_t n = a->n_differences;
    if ((n & (n - 1)) == 0) { /* full: its capacity is the next power of two */
        a->differences = xrealloc(a->differences, (n == 0 ? 1 : 2 * (size_t)n) * sizeof *a->differences);
    }
    a->differences[a->n_differences++] = (struct admin_difference){
        .key_at = a->names.len,
        .key_len = e->key_len,
        .kind = kind,
        .mapped = e->mapped,
        .version = e->version,
        .row_version = row == NULL ? 0 : database_row_version(row),
    };
    buf_append(&a->names, e->key, e->key_len);
    CHECK(!a->names.failed);
}

/* Compare @item with its row. False: it must be loaded again. */
static bool compare_key(struct group_context *g, struct group_admin *a, struct item *item,
    const struct row_reply *row_reply, uint64_t stamp_ms)
{
    const struct state_entry *e = state_find(&g->state, item_key(a->verify, item));
    enum comparability comparability = comparability_of(g, e);
    if (comparability == DIRTY || (comparability == COMPARABLE && e->version != item->version)) {
        a->dirty++; /* a changed version means that the key was dirty meanwhile */
        return true;
    }
    if (comparability == SKIPPED) {
        return true;
    }
    if (row_reply != NULL && row_reply->what == REPLY_LATER) {
        return false;
    }
    const struct load_row *row = row_reply == NULL ? NULL : row_reply->row;
    enum admin_difference_kind kind =
        row_difference(&g->state, e, row, row_reply != NULL && row_reply->what == REPLY_BAD, stamp_ms);
    if (kind != DIFFERENCE_NONE && row_written_during_load(g, a->verify, row)) {
        return false;
    }
    if (kind != DIFFERENCE_NONE && e->mapped && !item->suspect) {
        item->suspect = true; /* load it once more: a mapped row has no version that would reveal a flush */
        return false;
    }
    a->compared++;
    if (kind != DIFFERENCE_NONE) {
        add_difference(a, e, kind, row);
    }
    return true;
}

static void compare_loaded_keys(
    struct group_context *g, struct group_admin *a, const struct load_result *result)
{
    struct verify *v = a->verify;
    uint64_t stamp_ms = group_stamp(g);
    bool rewound = g->state.rewinds.n != v->rewinds;
    size_t n;
    struct row_reply *row_reply = sort_answer(result, &n);
    uint32_t end = v->finished + v->loading;
    for (; v->finished < end; v->finished++) {
        struct item item = v->items[v->finished];
        struct row_reply key = {.key = item_key(v, &item)};
        const struct row_reply *found =
            n == 0 ? NULL : bsearch(&key, row_reply, n, sizeof *row_reply, row_reply_order);
        if (rewound || !compare_key(g, a, &item, found, stamp_ms)) {
            verify_add_item(v, item);
        }
    }
    v->loading = 0;
    free(row_reply);
}

/* ---- Events of the loader ---- */

/* Find the request that waits for the load @token, which has ended. */
static struct group_request *verify_request_of_load(struct verifier *vf, uint64_t token)
{
    list_for_each (it, next, &vf->queue->admin) {
        struct group_request *r = list_entry(it, struct group_request, link);
        if (r->admin->token == token) {
            r->admin->token = 0;
            return r;
        }
    }
    return NULL; /* its deadline has passed, or leadership has ended */
}

void verifier_on_loaded(struct verifier *vf, uint64_t token, const struct load_result *result)
{
    struct group_context *g = vf->context;
    struct group_request *r = verify_request_of_load(vf, token);
    if (r == NULL) {
        return;
    }
    const char *unusable = database_check_result(g, result, r->admin->verify->last_batch);
    if (unusable != NULL) {
        request_finish(r, STATUS_DATABASE_DOWN, unusable);
        return;
    }
    if (!database_check_maps(g, result, r->admin->verify->maps_changes)) {
        request_finish(r, STATUS_UNAVAILABLE, "the mappings are changing; try again");
        return;
    }
    compare_loaded_keys(g, r->admin, result);
    request_make_ready(r);
}

void verifier_on_failed(struct verifier *vf, uint64_t token, const struct flush_error *error)
{
    struct group_request *r = verify_request_of_load(vf, token);
    if (r != NULL) {
        request_finish(r, STATUS_DATABASE_DOWN, error->message);
    }
}
