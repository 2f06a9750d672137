#include "node/group/collections/collection_loads.h"

#include <stdlib.h>

#include "node/group/database/database_reads.h"
#include "node/state/rows/state_collections.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    QUERY_COLLECTIONS_MAX = 100,
    SMALL_PAGES = 2, /* a collection counts as small for this many pages */
    SMALL_QUERIES_MAX = 16,
    LARGE_QUERIES_MAX = 2,
    PATCH_ROWS_IN_TURN = 4096,
    TOO_LARGE_MS = 60000,
};

static const char too_large_text[] = "a mapped collection can take at most an eighth of limits.memory_max, "
                                     "and the value of a member at most 1 MiB";

/* A SELECT in flight. */
struct page_query {
    struct list link; /* in collection_loads.sent */
    struct page_queue *queue;
    uint64_t token, last_batch;
    uint32_t maps_changes;
    uint32_t rows_max, n;
    struct collection *collections[QUERY_COLLECTIONS_MAX]; /* NULL: dropped */
};

void collection_loads_init(struct collection_loads *l, struct request_queue *queue)
{
    *l = (struct collection_loads){.context = queue->context, .queue = queue};
    list_init(&l->gathering);
    list_init(&l->small.collections);
    list_init(&l->large.collections);
    list_init(&l->postponed);
    list_init(&l->patching);
    list_init(&l->sent);
}

void collection_loads_deinit(struct collection_loads *l)
{
    collections_drop_all(&l->context->collections);
    list_for_each (it, next, &l->sent) {
        free(list_entry(it, struct page_query, link));
    }
}

/* ---- The requests that wait ---- */

static void answer_waiters(struct collection_loads *l, const struct collection *c)
{
    if (c->state == COLLECTION_READY) {
        request_queue_end_collecting(l->queue, c->key, STATUS_OK, NULL);
    } else if (c->state == COLLECTION_TOO_LARGE) {
        request_queue_end_collecting(l->queue, c->key, STATUS_TOO_BIG, too_large_text);
    }
}

static void fail_collection(struct collection_loads *l, struct collection *c, const char *message)
{
    request_queue_end_collecting(l->queue, c->key, STATUS_DATABASE_DOWN, message);
    collection_drop(&l->context->collections, c);
}

/* Free what was loaded of @c, and remember that it is too large. */
static void refuse_collection(struct collection_loads *l, struct collection *c)
{
    struct group_context *g = l->context;
    request_queue_end_collecting(l->queue, c->key, STATUS_TOO_BIG, too_large_text);
    collection_drop(&g->collections, c);
    collection_end_load(
        &g->collections, collections_add(&g->collections, c->map, c->key), COLLECTION_TOO_LARGE, g->now_ms);
}

/* ---- The beginning ---- */

static void patch_dirty_row(void *data, const struct state_entry *e)
{
    const struct collection_loads *l = data;
    struct group_context *g = l->context;
    struct bytes key = state_entry_key(e);
    invalidation_before_copied(l->invalidation, key);
    /* A blind copy of a member with further fields lacks only those. */
    if (!state_entry_blind(e) || map_has_member_fields(state_entry_row(e)->map)) {
        collections_on_row_applied(&g->collections, g->state.maps, key, state_entry_value(e), e->type, false);
    }
    /* A batch in flight may have committed, and others may have changed the row after that. */
    if (state_entry_needs_reload(e) || state_entry_batch(e) != NULL) {
        changed_members_add(&g->changed_members, g->state.maps, key);
    }
}

void collection_loads_begin(struct collection_loads *l, struct bytes key)
{
    struct group_context *g = l->context;
    const struct map *map = maps_find_collection(g->state.maps, key);
    if (map == NULL || !map_collection_is_sound(map, key) || collections_find(&g->collections, key) != NULL ||
        !state_owns_key(&g->state, key)) {
        return;
    }
    struct collection *c = collections_add(&g->collections, map, key);
    c->seq = g->overlay.last_seq;
    c->ahead_batch = g->leader_ready ? 0 : UINT64_MAX;
    c->load->steps_left = state_collection_steps(&g->state, key);
    list_push_front(&l->gathering, &c->link);
}

static void gather_dirty_rows(struct collection_loads *l)
{
    struct group_context *g = l->context;
    for (uint64_t steps_max = PATCH_ROWS_IN_TURN; steps_max > 0 && !list_empty(&l->gathering);) {
        struct collection *c = list_entry(list_pop_front(&l->gathering), struct collection, link);
        uint64_t steps = c->load->steps_left < steps_max ? c->load->steps_left : steps_max;
        steps_max -= steps;
        c->load->steps_left -= steps;
        list_push_back(c->load->steps_left > 0 ? &l->gathering : &l->small.collections, &c->link);
        state_collection_visit(&g->state, c->key, steps, patch_dirty_row, l); /* may drop all collections */
    }
    if (!list_empty(&l->gathering)) {
        group_wake_at(g, g->now_ms);
    }
}

/* Serve @load, a new load of a collection of @map. */
static void adopt_load(struct collection_loads *l, struct load *load, const struct map *map)
{
    struct group_context *g = l->context;
    loads_collect(&g->loads, load);
    if (!state_owns_key(&g->state, load->key)) {
        request_queue_end_collecting(l->queue, load->key, STATUS_OK, NULL);
        return;
    }
    if (!map_collection_is_sound(map, load->key)) {
        request_queue_end_collecting(l->queue, load->key, STATUS_INVALID,
            "the members of this collection can get no keys: its key is too long, or has a brace or a "
            "separator in a placeholder");
        return;
    }
    struct collection *c = collections_find(&g->collections, load->key);
    if (c != NULL && c->state == COLLECTION_TOO_LARGE && g->now_ms >= c->used_ms + TOO_LARGE_MS) {
        collection_drop(&g->collections, c); /* makes the load new again */
    } else if (c != NULL) {
        answer_waiters(l, c);
    } else {
        collection_loads_begin(l, load->key);
    }
}

static void adopt_new_loads(struct collection_loads *l)
{
    struct group_context *g = l->context;
    struct list others, *link;
    list_init(&others);
    while ((link = list_pop_front(&g->loads.fresh)) != NULL) {
        struct load *load = list_entry(link, struct load, link);
        const struct map *map = maps_find_collection(g->state.maps, load->key);
        list_push_back(&others, link);
        if (map != NULL) {
            adopt_load(l, load, map);
        }
    }
    list_splice_back(&g->loads.fresh, &others);
}

/* ---- Pages ---- */

/* Unless the index ends with the member, each page costs the database as much as the whole collection. */
static uint32_t rows_of_page(const struct group_context *g, const struct map *map, uint32_t pages)
{
    static const uint32_t in_order[SMALL_PAGES + 1] = {100, 1000, 5000};
    static const uint32_t sorted[SMALL_PAGES + 1] = {100, 5000, 50000};
    const Wbmap__Field *member = map->fields[map->n_keys - 1].def;
    const uint32_t *rows =
        member->has_index_position && member->index_position + 1 < map->n_keys ? sorted : in_order;
    if (g->config.collection_page_rows != 0) {
        return g->config.collection_page_rows;
    }
    return rows[pages < SMALL_PAGES ? pages : SMALL_PAGES];
}

/* Ask for the next page of the first collection in @queue. A first page is shared with collections of the
 * same table. */
static void send_page_query(struct collection_loads *l, struct page_queue *queue)
{
    struct group_context *g = l->context;
    struct collection *first = list_entry(queue->collections.next, struct collection, link);
    if (first->map->def->broken != NULL) {
        fail_collection(l, first, first->map->def->broken);
        return;
    }
    struct page_query *q = xmalloc(sizeof *q);
    *q = (struct page_query){.queue = queue,
        .token = COLLECTION_TOKEN | ++l->last_token,
        .last_batch = g->state.flush.last_batch,
        .maps_changes = g->maps_changes,
        .rows_max = first->load->rows_max != 0 ? first->load->rows_max
                                               : rows_of_page(g, first->map, first->load->pages)};
    struct bytes keys[QUERY_COLLECTIONS_MAX], after = {0};
    if (first->load->pages > 0) {
        after = first->load->after.len > 0 ? buf_bytes(&first->load->after) : bytes_from_text("");
    }
    list_for_each (it, next, &queue->collections) {
        struct collection *c = list_entry(it, struct collection, link);
        if (c == first || (c->map == first->map && c->load->pages == 0)) {
            list_remove(it);
            c->load->slot = &q->collections[q->n];
            q->collections[q->n] = c;
            keys[q->n++] = c->key;
        }
        if (after.data != NULL || q->n == QUERY_COLLECTIONS_MAX) {
            break;
        }
    }
    list_push_back(&l->sent, &q->link);
    queue->queries++;
    l->selects++;
    struct flush_identity id;
    CHECK(group_claimed_identity(g, &id));
    g->env.loader->load_members(
        g->env.loader_data, q->token, &id, first->map, keys, q->n, after, q->rows_max);
}

/* Have the page of @c from @after on read. @from is the queue of its last page. */
static void want_next_page(
    struct collection_loads *l, struct collection *c, struct page_queue *from, struct bytes after)
{
    buf_clear(&c->load->after);
    buf_append(&c->load->after, after.data, after.len);
    CHECK(!c->load->after.failed);
    /* Begun loads come first, so that few half-loaded collections take memory. */
    list_push_front(++c->load->pages < SMALL_PAGES ? &l->small.collections : &l->large.collections, &c->link);
    if (from == &l->large) {
        send_page_query(l, from); /* now, so that the database reads it while the last page is put in */
    }
}

static void take_member_page(struct collection_loads *l, struct collection *c, const struct page_query *q,
    const struct load_page *page)
{
    struct group_context *g = l->context;
    if (page->too_large && q->rows_max > 1) {
        c->load->rows_max = (q->rows_max + 3) / 4;
        list_push_front(&q->queue->collections, &c->link);
        return;
    }
    if (page->after.data != NULL) {
        want_next_page(l, c, q->queue, page->after);
    } else {
        c->state = COLLECTION_PATCHING;
        list_push_back(&l->patching, &c->link);
    }
    collection_put(&g->collections, c, page->members, page->n);
    if (page->too_large || !collections_fit(&g->collections, c->value)) {
        refuse_collection(l, c);
    }
}

/* ---- The patch ---- */

/* Lay up to @rows_max rows of the patch over @c. Returns their number. */
static uint32_t patch_collection(struct group_context *g, struct collection *c, uint32_t rows_max)
{
    uint32_t left = c->load->patch.n - c->load->patched, n = left < rows_max ? left : rows_max;
    struct field *members = xmalloc((n + 1) * sizeof *members);
    for (uint32_t i = 0; i < n; i++) {
        const struct transaction_write *row = &c->load->patch.all[c->load->patched++];
        struct bytes collection;
        CHECK(map_split_member_key(c->map, row->key, &collection, &members[i].name));
        members[i].value = member_text_of_row(c->map, row->value, row->type);
    }
    collection_put(&g->collections, c, members, n);
    free(members);
    return n;
}

static void patch_collections(struct collection_loads *l)
{
    struct group_context *g = l->context;
    uint32_t rows_max = PATCH_ROWS_IN_TURN;
    list_for_each (it, next, &l->patching) {
        struct collection *c = list_entry(it, struct collection, link);
        rows_max -= patch_collection(g, c, rows_max);
        if (c->load->patched < c->load->patch.n) {
            group_wake_at(g, g->now_ms);
        } else if (overlay_newest_upto(&g->overlay, c->seq) != NULL) {
            continue; /* an entry in flight may have rows that were written to it before it was dropped */
        } else if (collections_fit(&g->collections, c->value)) {
            collection_end_load(&g->collections, c, COLLECTION_READY, g->now_ms);
            answer_waiters(l, c);
        } else {
            refuse_collection(l, c);
        }
    }
}

/* ---- The turn ---- */

void collection_loads_turn(struct collection_loads *l)
{
    struct group_context *g = l->context;
    if (g->state.maps != NULL && g->state.maps->any_collections) {
        patch_collections(l);
        adopt_new_loads(l);
        gather_dirty_rows(l);
    }
    if (g->now_ms >= l->resume_at_ms) {
        list_splice_back(&l->small.collections, &l->postponed);
    } else {
        group_wake_at(g, l->resume_at_ms);
    }
    while (l->small.queries < SMALL_QUERIES_MAX && !list_empty(&l->small.collections)) {
        send_page_query(l, &l->small);
    }
    while (l->large.queries < LARGE_QUERIES_MAX && !list_empty(&l->large.collections)) {
        send_page_query(l, &l->large);
    }
    if (collections_free_dropped(&g->collections)) {
        group_wake_at(g, g->now_ms + 1);
    }
}

/* ---- Events of the loader ---- */

/* End @q. Each of its collections gets its page of @result, or else fails with @message, unless it
 * may be @postponed. */
static void end_page_query(struct collection_loads *l, struct page_query *q, const struct load_result *result,
    const char *message, bool postponed)
{
    for (uint32_t i = 0; i < q->n; i++) {
        struct collection *c = q->collections[i];
        if (c == NULL) {
            continue;
        }
        c->load->slot = NULL;
        if (message == NULL) {
            c->ahead_batch = c->ahead_batch == UINT64_MAX ? result->last_batch : c->ahead_batch;
            take_member_page(l, c, q, &result->pages[i]);
        } else if (postponed && c->load->attempts++ < LOAD_POSTPONED_MAX) {
            list_push_back(&l->postponed, &c->link);
            l->resume_at_ms = l->context->now_ms + LOAD_POSTPONE_MS;
        } else {
            fail_collection(l, c, message);
        }
    }
    q->queue->queries--;
    list_remove(&q->link);
    free(q);
}

static struct page_query *find_page_query(const struct collection_loads *l, uint64_t token)
{
    for (struct list *it = l->sent.next;; it = it->next) {
        CHECK(it != &l->sent && "each load has exactly one answer");
        if (list_entry(it, struct page_query, link)->token == token) {
            return list_entry(it, struct page_query, link);
        }
    }
}

void collection_loads_on_loaded(struct collection_loads *l, uint64_t token, const struct load_result *result)
{
    struct page_query *q = find_page_query(l, token);
    const char *unusable = database_check_result(l->context, result, q->last_batch);
    if (unusable == NULL && !database_check_maps(l->context, result, q->maps_changes)) {
        end_page_query(
            l, q, NULL, "the database has other mappings than the cluster: see `wbclient status`", true);
    } else if (unusable == NULL && database_is_ahead(l->context, result)) {
        end_page_query(l, q, NULL, DATABASE_AHEAD_MESSAGE, true);
    } else {
        end_page_query(l, q, result, unusable, false);
    }
}

void collection_loads_on_failed(struct collection_loads *l, uint64_t token, const struct flush_error *error)
{
    if (error->class == FLUSH_ERROR_MAPS) {
        flush_session_check_maps(&l->context->flush);
    }
    end_page_query(l, find_page_query(l, token), NULL, error->message, error->class == FLUSH_ERROR_MAPS);
}
