/* Expiry. The leader finds expired keys in memory by the state's heap, and proposes their deletion. An
 * expired row in the database whose key is not in memory is loaded first, and then deleted in the same
 * way. One search for such rows serves all groups that the node leads. */
#include "node/group/group_internal.h"
#include "proto/slot.h"

enum {
    EXPIRE_EVERY_MS = 10,
    EXPIRE_KEYS_MAX = 2048, /* expired keys that one turn examines */
    SWEEP_KEYS = 1000,
    SWEEP_LOADS_MAX = 4096, /* above that, clients' misses come first */
    SWEEP_SOON_MS = 20,
    HEAP_DEPTH_MAX = 64,
};

bool group_entry_is_usable(struct group *g, struct bytes key)
{
    const struct state_entry *e = group_find_fresh(g, key);
    return e != NULL &&
           (!e->mapped || state_entry_expires_at_ms(e) == 0 ||
               state_entry_expires_at_ms(e) > group_stamp(g) ||
               (state_entry_row(e) != NULL && ((state_entry_row(e)->changed | state_entry_row(e)->batched) &
                                                  (NAMED_EXPIRY | NAMED_DELETED | NAMED_EXPIRED)) != 0));
}

void group_expire_loaded(struct group *g, const struct load_batch *batch)
{
    uint64_t stamp_ms = group_stamp(g);
    list_for_each (it, next, &batch->loads) {
        const struct load *load = list_entry(it, struct load, link);
        const struct load_row *row = load->row;
        if (!load->dead && (row == NULL || (row->expires_at_ms != 0 && row->expires_at_ms <= stamp_ms))) {
            group_expire_if_due(g, load->key, stamp_ms); /* without room, the key is loaded again */
        }
    }
}

static bool may_load_to_expire(const struct group *g, struct bytes key)
{
    const struct map *map = maps_find(g->state.maps, key);
    return g->loads.n < SWEEP_LOADS_MAX &&
           (map == NULL || (!group_table_is_away(g, map) && !group_table_is_full(g, map, key.len) &&
                               !group_over_budget(g, key.len, g->loads.n + 1)));
}

/* Delete expired keys. They form a tree at the top of the heap. */
static void expire_keys_in_memory(struct group *g)
{
    uint64_t stamp_ms = group_stamp(g);
    const struct state_entry *first = state_next_expiring(&g->state);
    if (first == NULL) {
        return;
    }
    if (state_entry_expires_at_ms(first) > stamp_ms) {
        group_wake_at(g, g->now_ms + (state_entry_expires_at_ms(first) - stamp_ms));
        return;
    }
    if (g->now_ms < g->expire_at_ms) {
        group_wake_at(g, g->expire_at_ms);
        return;
    }
    g->expire_at_ms = g->now_ms + EXPIRE_EVERY_MS;
    group_wake_at(g, g->expire_at_ms);
    uint32_t todo[HEAP_DEPTH_MAX];
    unsigned n = 0, examined = 0;
    todo[n++] = 0;
    while (n > 0 && examined++ < EXPIRE_KEYS_MAX) {
        uint32_t at = todo[--n];
        const struct state_entry *e = g->state.expiring[at];
        if (state_entry_expires_at_ms(e) > stamp_ms) {
            continue;
        }
        const struct pending_write *w = overlay_find(&g->overlay, state_entry_key(e));
        if (w == NULL && !group_entry_is_usable(g, state_entry_key(e))) {
            /* Load it first: its expiry may have been changed in the database. */
            if (may_load_to_expire(g, state_entry_key(e))) {
                loads_start(&g->loads, state_entry_key(e));
            }
        } else if (w == NULL) {
            bool more = !state_entry_dirty(e);
            if (more && group_over_budget(g, e->key_len, 1)) {
                return; /* try later; reads ignore the expired key anyway */
            }
            if (group_expire_key(g, state_entry_key(e)) == NO_ROOM) {
                return;
            }
        }
        for (uint32_t child = 2 * at + 2; child > 2 * at; child--) {
            if (child < g->state.expiring_n && n < HEAP_DEPTH_MAX) {
                todo[n++] = child;
            }
        }
    }
}

void group_drive_expiry(struct group *g)
{
    enum status status;
    const char *message;
    if (group_serves(g, &status, &message)) {
        expire_keys_in_memory(g);
    }
}

static bool group_takes_expired_rows(const struct group *g)
{
    enum status status;
    const char *message;
    return group_serves(g, &status, &message) && !group_writes_are_held(g) && g->loads.n < SWEEP_LOADS_MAX &&
           !group_over_budget(g, 0, SWEEP_KEYS);
}

static void search_all_tables(struct group_host *host, struct group *g)
{
    group_wake(g);
    uint64_t stamp_ms = stamp_now(&g->stamps, host->now_ms, host->wall_ms);
    host->searches = 1;
    g->env.loader->find_expired(g->env.loader_data, 0, stamp_ms, SWEEP_KEYS);
    for (uint32_t i = 0; i < maps_count(g->state.maps); i++) {
        const struct map *map = &g->state.maps->all[i];
        if (map->def->sql_expires != NULL && !group_table_is_away(g, map) &&
            !group_table_is_full(g, map, 0)) {
            host->searches++;
            g->env.loader->find_expired_in_table(g->env.loader_data, 0, map, stamp_ms, SWEEP_KEYS);
        }
    }
}

uint64_t group_host_sweep_expired(struct group_host *host)
{
    unsigned interval_ms = host->groups[0]->config.expiry_sweep_ms;
    if (interval_ms == 0 || host->searches > 0) {
        return UINT64_MAX;
    }
    if (host->now_ms < host->sweep_at_ms) {
        return host->sweep_at_ms;
    }
    /* The groups take turns, so that one with old mappings or a slow clock does not hide rows for ever. */
    for (uint32_t i = 0; i < host->n && host->searches == 0; i++) {
        host->searcher = (host->searcher + 1) % host->n;
        if (group_takes_expired_rows(host->groups[host->searcher])) {
            search_all_tables(host, host->groups[host->searcher]);
        }
    }
    host->sweep_at_ms = host->now_ms + interval_ms;
    return host->sweep_at_ms;
}

/* Load the rows that the database reported as expired. They may have changed since, so only the loaded row
 * decides. */
void group_expired_found(void *data, uint64_t token, const struct bytes *keys, uint32_t n)
{
    struct group_host *host = ((struct group *)data)->host;
    (void)token;
    host->searches -= host->searches > 0;
    uint32_t stuck = 0;
    for (uint32_t i = 0; i < n; i++) {
        struct group *g = host->groups[slot_group(slot_of(keys[i]), host->n)];
        const struct state_entry *e = state_find(&g->state, keys[i]);
        const struct map *map = maps_find(g->state.maps, keys[i]);
        if ((e != NULL && state_entry_quarantine(e) != NULL) ||
            (map != NULL && group_table_is_full(g, map, 0)) || group_over_budget(g, 0, SWEEP_KEYS)) {
            stuck++;
        } else if (group_takes_expired_rows(g) && overlay_find(&g->overlay, keys[i]) == NULL &&
                   group_find_fresh(g, keys[i]) == NULL) {
            group_wake(g);
            loads_start(&g->loads, keys[i]);
        }
    }
    /* Rows that cannot be deleted would be found again and again. */
    if (n == SWEEP_KEYS && stuck < SWEEP_KEYS / 2) {
        host->sweep_at_ms = host->now_ms + SWEEP_SOON_MS;
    }
}
