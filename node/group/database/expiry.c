#include "node/group/database/expiry.h"

#include <stdlib.h>
#include <string.h>

#include "node/group/dirty_budget.h"
#include "node/group/requests/open_entry.h"
#include "node/group/requests/rounds/row_order.h"
#include "node/state/state_split.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    EXPIRE_EVERY_MS = 10,
    EXPIRE_KEYS_MAX = 2048, /* entries of the heap that one turn examines */
    SEARCH_KEYS = 1000,     /* of the groups that the node holds, in one page of a search */
    PAGE_KEYS_MAX = 8000,   /* of all groups; loads queue behind a page */
    /* Expiry starts no load while this many keys are loading: clients' misses come first. */
    EXPIRY_LOADS_MAX = 4096,
    SEARCH_SOON_MS = 20,     /* the pause after a full page, beside the time that the page took */
    SEARCH_AGAIN_MS = 100,   /* the pause while the flush is behind */
    REST_INTERVALS_MAX = 12, /* see expiry_pass_rest_ms */
    /* Beyond this part of its dirty budget, a group takes only rows of a first page: clients need the
     * rest. */
    BUDGET_DIVISOR = 4,
    HEAP_DEPTH_MAX = 64,
};

/* ---- Keys in memory ---- */

static enum key_view view_of_waiting_requests(const struct load *load)
{
    list_for_each (it, next, &load->waits) {
        if (key_view_of(list_entry(it, struct load_wait, of_load)->request) == VIEW_WRITER) {
            return VIEW_WRITER;
        }
    }
    return VIEW_NEWEST;
}

void expiry_on_loaded(struct open_entry *entry, const struct load_batch *batch)
{
    uint64_t stamp_ms = group_stamp(entry->context);
    list_for_each (it, next, &batch->loads) {
        const struct load *load = list_entry(it, struct load, link);
        const struct load_row *row = load->row;
        bool row_lives = row != NULL && (row->expires_at_ms == 0 || row->expires_at_ms > stamp_ms);
        if (load->dead || row_lives) {
            continue;
        }
        struct key_lookup k;
        key_lookup(entry->context, load->key, view_of_waiting_requests(load), stamp_ms, &k);
        if (key_must_expire(&k) && row_order_may_expire(entry->rounds, k.entry, !list_empty(&load->waits))) {
            /* If the log has no room, the key is loaded again later. */
            open_entry_expire_key(entry, load->key);
        }
    }
}

/* May the table of @map (NULL: wb.entry) get one more delete, after those of the keys that are loading? A
 * stuck table gets none, lest deletes that it refuses take the room of its clients. */
static bool table_takes_expired_row(const struct group_context *g, const struct map *map, struct bytes key)
{
    return (map == NULL || !dirty_budget_table_is_stuck(g, map)) &&
           dirty_budget_has_room(g, dirty_budget_table_of(map), key.len, g->loads.n + 1);
}

static bool may_load_to_expire(const struct group_context *g, struct bytes key)
{
    if (g->loads.n >= EXPIRY_LOADS_MAX) {
        return false;
    }
    const struct map *map = maps_find(g->state.maps, key);
    return (map == NULL || !group_table_is_away(g, map)) && table_takes_expired_row(g, map, key);
}

/* Delete the expired entry @e, or load its row first. False: there is no room for more deletes now. */
static bool expire_entry(struct open_entry *entry, const struct state_entry *e, uint64_t stamp_ms)
{
    struct group_context *g = entry->context;
    struct bytes key = state_entry_key(e);
    struct key_lookup k;
    key_lookup(g, key, VIEW_NEWEST, stamp_ms, &k);
    if (k.pending != NULL || !row_order_may_expire(entry->rounds, e, false)) {
        return true;
    }
    if (key_must_load(&k)) { /* another program may have changed the expiry in the database */
        if (may_load_to_expire(g, key)) {
            loads_start(&g->loads, key);
        }
        return true;
    }
    INVARIANT(k.state != KEY_PRESENT);
    /* map-times.md: a row is read again before it expires, unless the flush will overwrite its expiry. */
    INVARIANT(!e->mapped || state_entry_dirty(e));
    if (!state_entry_dirty(e) && !dirty_budget_has_room(g, STATE_TABLE_ENTRY, key.len, 1)) {
        /* The delete can wait: reads do not see the key anyway. Other tables may have room. */
        return maps_count(g->state.maps) > 0;
    }
    return open_entry_expire_key(entry, key);
}

/* The expired entries form a subtree at the top of the heap, which is walked depth first. */
static void expire_heap_top(struct open_entry *entry, uint64_t stamp_ms)
{
    const struct state *s = &entry->context->state;
    uint32_t todo[HEAP_DEPTH_MAX] = {0};
    unsigned n = 1;
    for (unsigned examined = 0; n > 0 && examined < EXPIRE_KEYS_MAX; examined++) {
        uint32_t at = todo[--n];
        if (state_entry_expires_at_ms(s->keys.expiring[at]) > stamp_ms) {
            continue;
        }
        if (!expire_entry(entry, s->keys.expiring[at], stamp_ms)) {
            return;
        }
        for (uint32_t child = 2 * at + 2; child > 2 * at; child--) {
            if (child < s->keys.expiring_n && n < HEAP_DEPTH_MAX) {
                todo[n++] = child;
            }
        }
    }
}

void expiry_turn(struct expiry *x)
{
    struct group_context *g = x->entry->context;
    if (!group_serves(g)) {
        return;
    }
    uint64_t stamp_ms = group_stamp(g);
    const struct state_entry *first = state_next_expiring(&g->state);
    if (first == NULL) {
        return;
    }
    if (state_entry_expires_at_ms(first) > stamp_ms) {
        group_wake_at(g, g->now_ms + (state_entry_expires_at_ms(first) - stamp_ms));
        return;
    }
    if (g->now_ms >= x->next_at_ms) {
        x->next_at_ms = g->now_ms + EXPIRE_EVERY_MS;
        expire_heap_top(x->entry, stamp_ms);
    }
    group_wake_at(g, x->next_at_ms);
}

/* ---- Rows in the database ---- */

/* Has the dirty budget room for the deletes of a page? Half of a smaller budget is enough. */
static bool group_has_room_for_page(const struct group_context *g)
{
    uint64_t half = g->config.dirty_entries_max / 2;
    return !group_over_budget(g, 0, half < SEARCH_KEYS ? half : SEARCH_KEYS);
}

static bool group_takes_expired_rows(const struct group_context *g)
{
    return group_serves(g) && !group_requests_are_held(g) && g->loads.n < EXPIRY_LOADS_MAX &&
           group_has_room_for_page(g);
}

static bool group_has_budget_to_spare(const struct group_context *g)
{
    const struct group_config *c = &g->config;
    return !group_over_budget(g, c->dirty_bytes_max - c->dirty_bytes_max / BUDGET_DIVISOR,
        c->dirty_entries_max - c->dirty_entries_max / BUDGET_DIVISOR);
}

static bool any_group_has_budget_to_spare(const struct group_siblings *groups)
{
    for (uint32_t i = 0; i < groups->n; i++) {
        if (group_serves(groups->all[i]) && group_has_budget_to_spare(groups->all[i])) {
            return true;
        }
    }
    return false;
}

/* The fewer of the groups a node holds, the larger its pages. At least one group is held. */
static uint32_t expiry_page_keys(const struct group_siblings *groups)
{
    uint32_t keys = SEARCH_KEYS * groups->n / group_siblings_held(groups);
    return keys < PAGE_KEYS_MAX ? keys : PAGE_KEYS_MAX;
}

enum expired_row {
    EXPIRED_ROW_STAYS, /* it is another node's, or cannot be deleted */
    EXPIRED_ROW_WAITS, /* until its group's flush has caught up */
    EXPIRED_ROW_GOES,
};

/* Without triggers, nothing else tells of an expiry that SQL has set. */
static bool copy_may_lack_expiry(const struct group_context *g, const struct map *map, struct bytes key)
{
    enum { JUST_LOADED_MS = 1000 };
    if (!map_has_max_age(map)) {
        return false;
    }
    const struct copy_age *age = copy_ages_find(g, key);
    return age == NULL || g->now_ms >= age->sent.ms + JUST_LOADED_MS;
}

/* Only start a load here: the row may have changed since the search, and is deleted only if the loaded row
 * has expired, too. */
static enum expired_row take_expired_row(struct group_context *g, struct bytes key, bool first_page)
{
    if (group_filter_lacks(g, key) && state_find(&g->state, key) == NULL) {
        group_filter_add(g, key); /* else a row that was inserted unseen would be found for ever */
    }
    if (!group_serves(g) || !state_owns_key(&g->state, key)) {
        return EXPIRED_ROW_STAYS;
    }
    const struct map *map = maps_find(g->state.maps, key);
    struct key_lookup k;
    key_lookup(g, key, VIEW_NEWEST, g->state.stamp_ms, &k);
    if ((k.entry != NULL && state_entry_quarantine(k.entry) != NULL) ||
        !table_takes_expired_row(g, map, key) || !group_has_room_for_page(g)) {
        return EXPIRED_ROW_STAYS;
    }
    const bool is_clean = k.pending == NULL && k.entry != NULL && !state_entry_dirty(k.entry);
    const bool must_load = k.state == KEY_NOT_LOADED || (is_clean && copy_may_lack_expiry(g, map, key));
    if (is_clean && !must_load) {
        return EXPIRED_ROW_STAYS; /* the copy in memory decides */
    }
    if (!first_page && !group_has_budget_to_spare(g)) {
        return EXPIRED_ROW_WAITS;
    }
    if (must_load && group_takes_expired_rows(g)) {
        group_wake(g);
        loads_start(&g->loads, key);
    }
    return EXPIRED_ROW_GOES;
}

/* The time from the end of @pass to the next pass. Rows that stay, such as those of a group without a leader,
 * are read again by each pass. So each SEARCH_KEYS of them add an interval. */
static uint64_t expiry_pass_rest_ms(const struct expiry_pass *pass, unsigned interval_ms)
{
    if (pass->goes_on && pass->own_rows > pass->idle_rows) {
        return SEARCH_SOON_MS; /* the pass was long, and may have passed over rows */
    }
    uint64_t intervals = 1 + pass->idle_rows / SEARCH_KEYS;
    return interval_ms * (intervals < REST_INTERVALS_MAX ? intervals : REST_INTERVALS_MAX);
}

/* Handle one page of @pass, and decide when and where the next begins. */
static void take_expired_page(
    struct expiry_search *s, struct expiry_pass *pass, const struct bytes *keys, uint32_t n)
{
    const struct group_siblings *groups = s->groups;
    uint32_t rows[EXPIRED_ROW_GOES + 1] = {0};
    for (uint32_t i = 0; i < n; i++) {
        struct group_context *g = groups->all[group_siblings_group_of(groups, keys[i])];
        rows[take_expired_row(g, keys[i], !pass->goes_on)]++;
    }
    pass->own_rows += rows[EXPIRED_ROW_GOES];
    if (rows[EXPIRED_ROW_STAYS] == s->page_keys) {
        pass->idle_rows += n;
    }
    if (n == s->page_keys && rows[EXPIRED_ROW_STAYS] < n && !any_group_has_budget_to_spare(groups)) {
        /* Ask for the first page again: it brings no further rows until the flush has deleted its own. */
        *pass = (struct expiry_pass){.next_at_ms = groups->now_ms + SEARCH_AGAIN_MS};
    } else if (n == s->page_keys) {
        pass->goes_on = true;
        pass->next_at_ms = groups->now_ms + SEARCH_SOON_MS + (groups->now_ms - s->asked_ms);
    } else {
        uint64_t rest_ms = expiry_pass_rest_ms(pass, groups->all[0]->config.expiry_sweep_ms);
        *pass = (struct expiry_pass){.next_at_ms = s->asked_ms + rest_ms};
    }
    s->next_at_ms = pass->next_at_ms < s->next_at_ms ? pass->next_at_ms : s->next_at_ms;
}

static void take_page_ahead(struct expiry_search *s, struct expiry_pass *pass)
{
    struct bytes *ahead = pass->ahead, *keys = ahead + pass->ahead_at;
    uint32_t left = pass->ahead_n - pass->ahead_at, n = left < s->page_keys ? left : s->page_keys;
    pass->ahead_at += n;
    take_expired_page(s, pass, keys, n);
    if (n == left || !pass->goes_on) {
        free(ahead);
        pass->ahead = NULL;
    }
}

/* Ask for the next page of each table that is due, and set when the others are. */
static void search_due_tables(struct expiry_search *s, struct group_context *g)
{
    uint64_t now_ms = s->groups->now_ms;
    group_wake(g);
    s->asked_ms = now_ms;
    s->page_keys = expiry_page_keys(s->groups);
    struct expired_page page = {
        .before_ms = stamp_now(&g->stamps, now_ms, s->groups->wall_ms), .keys_max = s->page_keys};
    for (uint32_t i = 0; i <= maps_count(g->state.maps); i++) {
        const struct map *map = i == 0 ? NULL : &g->state.maps->all[i - 1];
        struct expiry_pass *pass = &s->passes[i];
        if (map != NULL && (map->def->sql_expires == NULL || group_table_is_away(g, map) ||
                               dirty_budget_table_is_stuck(g, map))) {
            continue;
        }
        if (now_ms < pass->next_at_ms) {
            s->next_at_ms = pass->next_at_ms < s->next_at_ms ? pass->next_at_ms : s->next_at_ms;
            continue;
        }
        if (pass->ahead != NULL) {
            take_page_ahead(s, pass);
            continue;
        }
        s->unanswered++;
        page.goes_on = pass->goes_on;
        if (map == NULL) {
            g->env.loader->find_expired(g->env.loader_data, i, page);
        } else {
            g->env.loader->find_expired_in_table(g->env.loader_data, i, map, page);
        }
    }
}

uint64_t expiry_search_turn(struct expiry_search *s)
{
    const struct group_siblings *groups = s->groups;
    unsigned interval_ms = groups->all[0]->config.expiry_sweep_ms;
    if (interval_ms == 0 || s->unanswered > 0) {
        return UINT64_MAX;
    }
    if (groups->now_ms < s->next_at_ms) {
        return s->next_at_ms;
    }
    s->next_at_ms = groups->now_ms + interval_ms;
    /* The groups take turns, so that one with old mappings or a slow clock does not hide rows forever. */
    for (uint32_t i = 0; i < groups->n; i++) {
        s->last_group = (s->last_group + 1) % groups->n;
        if (group_takes_expired_rows(groups->all[s->last_group])) {
            search_due_tables(s, groups->all[s->last_group]);
            break;
        }
    }
    return s->next_at_ms;
}

static struct bytes *copy_keys(const struct bytes *keys, uint32_t n)
{
    size_t bytes = n * sizeof *keys;
    for (uint32_t i = 0; i < n; i++) {
        bytes += keys[i].len;
    }
    struct bytes *copy = xmalloc(bytes);
    uint8_t *at = (uint8_t *)(copy + n);
    for (uint32_t i = 0; i < n; i++) {
        copy[i] = bytes_of(memcpy(at, keys[i].data, keys[i].len), keys[i].len);
        at += keys[i].len;
    }
    return copy;
}

void expiry_search_on_found(struct expiry_search *s, uint64_t token, const struct bytes *keys, uint32_t n)
{
    struct expiry_pass *pass = &s->passes[token];
    if (s->unanswered > 0) {
        s->unanswered--;
    }
    uint32_t first = n < s->page_keys ? n : s->page_keys;
    take_expired_page(s, pass, keys, first);
    if (first < n && pass->goes_on) {
        pass->ahead = copy_keys(keys + first, n - first);
        pass->ahead_at = 0;
        pass->ahead_n = n - first;
    }
}

void expiry_search_deinit(struct expiry_search *s)
{
    for (unsigned i = 0; i <= MAPS_MAX; i++) {
        free(s->passes[i].ahead);
    }
}
