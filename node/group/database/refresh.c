#include "node/group/database/refresh.h"

#include <stdlib.h>
#include <string.h>

#include "node/group/group_context.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum { STEP_MS = 4, STEP_ROWS = 1000 };

enum refresh_state { REFRESH_DUE, REFRESH_LOADING, REFRESH_APPLYING };

struct refresh {
    struct hash_link in_table;
    struct list link;
    struct list first; /* in refreshes.firsts, or empty */
    enum refresh_state state;
    uint64_t heard_ms;
    uint64_t later_heard_ms; /* of a change since the load began; 0: there is none */
    bool has_tried;          /* a load was started since the row's last report */
    bool was_in_batch;       /* at the last merge */
    uint64_t index;          /* REFRESH_APPLYING: of an entry at or behind the merge; 0: not known yet */
    struct bytes key;
    uint8_t key_data[];
};

static void refresh_unlink(struct refreshes *r, struct refresh *row)
{
    if (!list_empty(&row->first) && row->link.next != &r->all) {
        struct refresh *next = list_entry(row->link.next, struct refresh, link);
        if (next->heard_ms == row->heard_ms) {
            list_insert_before(&next->first, &row->first);
        }
    }
    list_remove(&row->first);
    list_remove(&row->link);
}

static void refresh_end(struct refreshes *r, struct refresh *row)
{
    hash_table_remove(&r->by_key, &row->in_table);
    refresh_unlink(r, row);
    free(row);
}

void refreshes_deinit(struct refreshes *r)
{
    list_for_each (it, next, &r->all) {
        refresh_end(r, list_entry(it, struct refresh, link));
    }
    hash_table_deinit(&r->by_key);
}

static uint64_t refresh_hash(const struct group_context *g, struct bytes key)
{
    return bytes_hash(key, g->config.hash_seed);
}

static struct refresh *refreshes_find(const struct group_context *g, struct bytes key)
{
    if (list_empty(&g->refreshes.all)) {
        return NULL;
    }
    struct hash_link *it = hash_table_first(&g->refreshes.by_key, refresh_hash(g, key));
    while (it != NULL && !bytes_equal(list_entry(it, struct refresh, in_table)->key, key)) {
        it = hash_table_next(it);
    }
    return it != NULL ? list_entry(it, struct refresh, in_table) : NULL;
}

static void refresh_make_due(struct refreshes *r, struct refresh *row, uint64_t heard_ms)
{
    refresh_unlink(r, row);
    struct list *place = &r->all, *first = r->firsts.prev;
    while (first != &r->firsts && list_entry(first, struct refresh, first)->heard_ms > heard_ms) {
        place = &list_entry(first, struct refresh, first)->link;
        first = first->prev;
    }
    if (first == &r->firsts || list_entry(first, struct refresh, first)->heard_ms < heard_ms) {
        list_insert_before(&row->first, first->next);
    }
    list_insert_before(&row->link, place);
    row->state = REFRESH_DUE;
    row->heard_ms = heard_ms;
    INVARIANT(refreshes_heard_ms(r) <= heard_ms && "the lag includes this row");
}

static bool key_has_unflushed_writes(const struct group_context *g, struct bytes key)
{
    const struct state_entry *e = state_find(&g->state, key);
    return (e != NULL && state_entry_dirty(e)) || overlay_find(&g->overlay, key) != NULL;
}

static bool key_is_in_batch(const struct group_context *g, struct bytes key)
{
    const struct state_entry *e = state_find(&g->state, key);
    return e != NULL && state_entry_batch(e) != NULL;
}

/* Will a read load @key anyway? Not so for a blind member: a collection that is loaded takes its value. And
 * the load of a read would not bring the columns that a batch has set. After the batch, an addition would
 * take the copy of a deleted row for a stored one: see addition_wants_key. */
static bool read_loads_anyway(const struct group_context *g, const struct map *map, struct bytes key)
{
    const struct pending_write *w = overlay_find(&g->overlay, key);
    const struct state_entry *e = state_find(&g->state, key);
    const struct state_row *row = e != NULL ? state_entry_row(e) : NULL;
    if (row != NULL && (row->batched & ~(map->insert_differs ? 0 : CHANGED_BARE)) != 0) {
        return false;
    }
    return !map_allows(map, MAP_USE_MEMBERS) && (w != NULL ? w->blind : state_entry_blind(e));
}

static bool map_is_refreshed(const struct map *map)
{
    return map->kind->read_back && map->def->broken == NULL && !map_has_max_age(map);
}

bool refreshes_begin_for_a_table(const struct maps *from, const struct maps *to)
{
    for (uint32_t i = 0; i < maps_count(from); i++) {
        for (uint32_t k = 0; k < maps_count(to) && !map_is_refreshed(&from->all[i]); k++) {
            if (map_is_refreshed(&to->all[k]) &&
                strcmp(from->all[i].def->pattern, to->all[k].def->pattern) == 0) {
                return true;
            }
        }
    }
    return false;
}

/* NULL if the row of @key cannot be loaded, or has a maximum age instead. The key of a collection, which is
 * dirty if it was written before its mapping, has no row. */
static const struct map *readable_map(const struct group_context *g, struct bytes key)
{
    const struct map *map = maps_find(g->state.maps, key);
    return map != NULL && map_is_refreshed(map) && maps_find_collection(g->state.maps, key) == NULL ? map
                                                                                                    : NULL;
}

void refreshes_add(struct group_context *g, struct bytes key, uint64_t heard_ms)
{
    if (heard_ms == 0 || !g->leader_ready || !key_has_unflushed_writes(g, key) ||
        readable_map(g, key) == NULL) {
        return;
    }
    struct refresh *row = refreshes_find(g, key);
    if (row == NULL) {
        row = xmalloc(sizeof *row + key.len);
        *row = (struct refresh){.key = bytes_of(memcpy(row->key_data, key.data, key.len), key.len)};
        list_init(&row->link);
        list_init(&row->first);
        hash_table_insert(&g->refreshes.by_key, &row->in_table, refresh_hash(g, key));
        refresh_make_due(&g->refreshes, row, heard_ms);
    } else if (heard_ms < row->heard_ms) { /* a sweep has come to a row that was reported meanwhile */
        refresh_make_due(&g->refreshes, row, heard_ms);
        row->was_in_batch = false;
    } else if (row->state == REFRESH_DUE) {
        row->was_in_batch = false;
    } else if (row->later_heard_ms == 0 || heard_ms < row->later_heard_ms) {
        row->later_heard_ms = heard_ms;
    }
    row->has_tried = false;
    group_wake_at(g, g->refreshes.next_at_ms);
}

void refreshes_on_merged(struct group_context *g, struct bytes key)
{
    struct refresh *row = refreshes_find(g, key);
    if (row != NULL && row->state == REFRESH_LOADING) {
        row->state = REFRESH_APPLYING;
        row->index = 0;
        row->was_in_batch = key_is_in_batch(g, key);
    } else if (row != NULL && row->state == REFRESH_DUE && !row->was_in_batch) {
        /* Any later load is new enough. Requests that keep loading leave no gap for one of our own. */
        row->state = REFRESH_LOADING;
        row->later_heard_ms = 0;
    }
}

void refreshes_note_changed_member(struct group_context *g, struct bytes key)
{
    const struct refresh *row = refreshes_find(g, key);
    if (row != NULL) {
        changed_members_add_reported(&g->changed_members, g->state.maps, key, row->heard_ms);
    } else {
        changed_members_add(&g->changed_members, g->state.maps, key);
    }
}

void refreshes_on_refused(struct refreshes *r)
{
    list_for_each (it, next, &r->all) {
        struct refresh *row = list_entry(it, struct refresh, link);
        if (row->state == REFRESH_APPLYING) {
            row->state = REFRESH_DUE;
            row->was_in_batch = false;
        }
    }
}

/* A load that is under way may be older than the change, so the refresh waits for its end. */
static void refresh_start_load(struct group_context *g, struct refresh *row, const struct map *map)
{
    INVARIANT(g->leader_ready && row->state != REFRESH_APPLYING);
    if (loads_find(&g->loads, row->key) != NULL) {
        return;
    }
    if (read_loads_anyway(g, map, row->key)) {
        refresh_end(&g->refreshes, row);
        return;
    }
    row->state = REFRESH_DUE;
    /* Somebody has committed to the table, so the lock that has made a load fail may have ended. */
    const bool may_load = !row->has_tried || !group_table_is_away(g, map);
    if (may_load && !(row->was_in_batch && key_is_in_batch(g, row->key))) {
        loads_start(&g->loads, row->key);
        row->has_tried = true;
        row->state = REFRESH_LOADING;
        row->later_heard_ms = 0;
    }
}

static void refresh_await_merge(struct group_context *g, struct refresh *row)
{
    const struct pending_write *w = overlay_find(&g->overlay, row->key);
    if (w != NULL && row->index == 0) {
        row->index = w->proposal->index;
    }
    if (w != NULL && (row->index == 0 || g->state.applied_index < row->index)) {
        return;
    }
    if (row->was_in_batch) {
        row->state = REFRESH_DUE;
        row->was_in_batch = row->later_heard_ms == 0;
    } else if (row->later_heard_ms != 0) {
        refresh_make_due(&g->refreshes, row, row->later_heard_ms);
    } else {
        refresh_end(&g->refreshes, row);
    }
}

void refreshes_turn(struct group_context *g, void (*on_clean)(struct group_context *g, struct bytes key))
{
    struct refreshes *r = &g->refreshes;
    if (list_empty(&r->all)) {
        return;
    }
    unsigned rows = g->now_ms >= r->next_at_ms ? STEP_ROWS : 0;
    if (rows > 0) {
        r->next_at_ms = g->now_ms + STEP_MS;
    }
    for (struct list *it = r->all.next, *next; it != &r->all && rows > 0; it = next, rows--) {
        struct refresh *row = list_entry(it, struct refresh, link);
        const struct map *map = readable_map(g, row->key);
        next = it->next;
        if (!g->leader_ready || map == NULL || !key_has_unflushed_writes(g, row->key)) {
            changed_members_add_reported(&g->changed_members, g->state.maps, row->key, row->heard_ms);
            on_clean(g, row->key);
            refresh_end(r, row);
        } else if (row->state == REFRESH_APPLYING) {
            refresh_await_merge(g, row);
        } else {
            refresh_start_load(g, row, map);
        }
    }
    group_wake_at(g, r->next_at_ms);
}

uint64_t refreshes_heard_ms(const struct refreshes *r)
{
    return list_empty(&r->all) ? UINT64_MAX : list_entry(r->all.next, struct refresh, link)->heard_ms;
}

uint64_t refreshes_heard_of_key_ms(const struct group_context *g, struct bytes key)
{
    const struct refresh *row = refreshes_find(g, key);
    return row != NULL ? row->heard_ms : UINT64_MAX;
}
