#include "node/group/database/expiry.h"

#include "node/group/requests/open_entry.h"
#include "proto/slot.h"

enum {
    EXPIRE_EVERY_MS = 10,
    EXPIRE_KEYS_MAX = 2048, /* entries of the heap that one turn examines */
    SEARCH_KEYS = 1000,     /* that one search of a table returns */
    /* Expiry starts no load while this many keys are loading: clients' misses come first. */
    EXPIRY_LOADS_MAX = 4096,
    SEARCH_SOON_MS = 20, /* the pause after a search that has not found all expired rows */
    HEAP_DEPTH_MAX = 64,
};

/* ---- Keys in memory ---- */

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
        key_lookup(entry->context, load->key, VIEW_NEWEST, stamp_ms, &k);
        if (key_must_expire(&k)) {
            /* If the log has no room, the key is loaded again later. */
            open_entry_expire_key(entry, load->key);
        }
    }
}

static bool may_load_to_expire(const struct group_context *g, struct bytes key)
{
    if (g->loads.n >= EXPIRY_LOADS_MAX) {
        return false;
    }
    const struct map *map = maps_find(g->state.maps, key);
    return map == NULL || (!group_table_is_away(g, map) && !group_table_is_full(g, map, key.len) &&
                              !group_over_budget(g, key.len, g->loads.n + 1));
}

/* Delete the expired entry @e, or load its row first. False: there is no room for more deletes now. */
static bool expire_entry(struct open_entry *entry, const struct state_entry *e, uint64_t stamp_ms)
{
    struct group_context *g = entry->context;
    struct bytes key = state_entry_key(e);
    struct key_lookup k;
    key_lookup(g, key, VIEW_NEWEST, stamp_ms, &k);
    if (k.pending != NULL) {
        return true;
    }
    if (key_must_load(&k)) { /* another program may have changed the expiry in the database */
        if (may_load_to_expire(g, key)) {
            loads_start(&g->loads, key);
        }
        return true;
    }
    if (!state_entry_dirty(e) && group_over_budget(g, key.len, 1)) {
        return false; /* the delete can wait: reads do not see the key anyway */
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
        if (state_entry_expires_at_ms(s->expiring[at]) > stamp_ms) {
            continue;
        }
        if (!expire_entry(entry, s->expiring[at], stamp_ms)) {
            return;
        }
        for (uint32_t child = 2 * at + 2; child > 2 * at; child--) {
            if (child < s->expiring_n && n < HEAP_DEPTH_MAX) {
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

static bool group_takes_expired_rows(const struct group_context *g)
{
    return group_serves(g) && !group_requests_are_held(g) && g->loads.n < EXPIRY_LOADS_MAX &&
           !group_over_budget(g, 0, SEARCH_KEYS);
}

static void search_all_tables(struct expiry_search *s, struct group_context *g)
{
    group_wake(g);
    uint64_t stamp_ms = stamp_now(&g->stamps, s->groups->now_ms, s->groups->wall_ms);
    s->unanswered = 1;
    g->env.loader->find_expired(g->env.loader_data, 0, stamp_ms, SEARCH_KEYS);
    for (uint32_t i = 0; i < maps_count(g->state.maps); i++) {
        const struct map *map = &g->state.maps->all[i];
        if (map->def->sql_expires != NULL && !group_table_is_away(g, map) &&
            !group_table_is_full(g, map, 0)) {
            s->unanswered++;
            g->env.loader->find_expired_in_table(g->env.loader_data, 0, map, stamp_ms, SEARCH_KEYS);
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
    /* The groups take turns, so that one with old mappings or a slow clock does not hide rows forever. */
    for (uint32_t i = 0; i < groups->n && s->unanswered == 0; i++) {
        s->last_group = (s->last_group + 1) % groups->n;
        if (group_takes_expired_rows(groups->all[s->last_group])) {
            search_all_tables(s, groups->all[s->last_group]);
        }
    }
    s->next_at_ms = groups->now_ms + interval_ms;
    return s->next_at_ms;
}

/* Only start loads here: a row may have changed since the search, and is deleted only if the loaded row has
 * expired, too. */
void expiry_search_on_found(struct expiry_search *s, const struct bytes *keys, uint32_t n)
{
    if (s->unanswered > 0) {
        s->unanswered--;
    }
    uint32_t stuck = 0; /* rows that cannot be deleted now */
    for (uint32_t i = 0; i < n; i++) {
        struct group_context *g = s->groups->all[slot_group(slot_of(keys[i]), s->groups->n)];
        const struct map *map = maps_find(g->state.maps, keys[i]);
        if (group_filter_lacks(g, keys[i]) && state_find(&g->state, keys[i]) == NULL) {
            group_filter_add(g, keys[i]); /* else a row that was inserted unseen would be found for ever */
        }
        struct key_lookup k;
        key_lookup(g, keys[i], VIEW_NEWEST, g->state.stamp_ms, &k);
        if ((k.entry != NULL && state_entry_quarantine(k.entry) != NULL) ||
            (map != NULL && group_table_is_full(g, map, 0)) || group_over_budget(g, 0, SEARCH_KEYS)) {
            stuck++;
        } else if (k.state == KEY_NOT_LOADED && group_takes_expired_rows(g)) {
            group_wake(g);
            loads_start(&g->loads, keys[i]);
        }
    }
    /* A full answer means that more rows have expired, so search again soon. But not if half of the rows are
     * stuck: the search would mostly find those again. */
    if (n == SEARCH_KEYS && stuck < SEARCH_KEYS / 2) {
        s->next_at_ms = s->groups->now_ms + SEARCH_SOON_MS;
    }
}
