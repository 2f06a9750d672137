#include "node/group/database/copy_ages.h"

#include <stdlib.h>

#include "node/group/group_context.h"
#include "proto/base/alloc.h"

enum {
    GATHER_DIVISOR = 8, /* a background load waits for others for this part of the maximum age, */
    GATHER_MAX_MS = 1000,
    LOADS_MAX = 256,     /* and while this many keys are loading: clients' misses queue behind them */
    OUTLIVES_MS = 10000, /* a request that is older than the load can still use an age that has passed */
    FREED_IN_TURN_MAX = 4096,
    OVERHEAD_BYTES = 24, /* of malloc and the hash table */
};

void copy_ages_init(struct copy_ages *a)
{
    *a = (struct copy_ages){.load_at_ms = UINT64_MAX};
    list_init(&a->all);
    list_init(&a->wanted);
}

static void copy_age_free(struct copy_ages *a, struct copy_age *age)
{
    a->bytes -= sizeof *age + age->key_len + OVERHEAD_BYTES;
    hash_table_remove(&a->by_key, &age->in_table);
    list_remove(&age->link);
    list_remove(&age->wanted);
    free(age);
}

void copy_ages_deinit(struct copy_ages *a)
{
    list_for_each (it, next, &a->all) {
        copy_age_free(a, list_entry(it, struct copy_age, link));
    }
    hash_table_deinit(&a->by_key);
}

void copy_ages_forget(struct copy_ages *a)
{
    a->epoch++;
    memset(a->silent_since_ms, 0, sizeof a->silent_since_ms);
}

void copy_ages_on_remapped(struct group_context *g)
{
    g->ages.misfit_maps = 0;
    g->ages.remapped_ms = g->leader_ready ? g->now_ms : 0;
}

static uint64_t find_outdated_maps(const struct group_context *g)
{
    static_assert(MAPS_MAX <= 64);
    return g->ages.database_generation > maps_generation(g->state.maps) ? UINT64_MAX : g->ages.misfit_maps;
}

uint64_t copy_ages_switching_maps(const struct group_context *g)
{
    if (!g->leader_ready || g->siblings == NULL || g->siblings->heard_ms == 0) {
        return 0;
    }
    return g->ages.remapped_ms != 0 ? UINT64_MAX : find_outdated_maps(g);
}

bool copy_ages_apply_to(const struct group_context *g, const struct map *map)
{
    return map_has_max_age(map) || (map != NULL && (copy_ages_switching_maps(g) >> map->index & 1) != 0 &&
                                       map->kind->read_back && !map_allows(map, MAP_USE_MEMBERS));
}

bool copy_ages_apply_to_key(const struct group_context *g, const struct map *map, struct bytes key)
{
    return map_has_max_age(map) || (find_outdated_maps(g) >> map->index & 1) != 0 ||
           refreshes_heard_of_key_ms(g, key) < g->ages.remapped_ms;
}

bool copy_ages_apply(const struct group_context *g)
{
    return maps_have_max_age(g->state.maps) || copy_ages_switching_maps(g) != 0;
}

static struct copy_age *find_in_any_epoch(const struct copy_ages *a, struct bytes key, uint64_t hash)
{
    for (struct hash_link *it = hash_table_first(&a->by_key, hash); it != NULL; it = hash_table_next(it)) {
        struct copy_age *age = list_entry(it, struct copy_age, in_table);
        if (bytes_equal(bytes_of(age->key, age->key_len), key)) {
            return age;
        }
    }
    return NULL;
}

void copy_ages_confirm(struct group_context *g, const struct load *load)
{
    struct copy_ages *a = &g->ages;
    const struct bytes key = load->key;
    const struct map *map = maps_have_max_age(g->state.maps) ? maps_find(g->state.maps, key) : NULL;
    if (!map_has_max_age(map)) {
        return;
    }
    const uint64_t hash = bytes_hash(key, g->config.hash_seed);
    struct copy_age *age = find_in_any_epoch(a, key, hash);
    if (age == NULL) {
        age = xmalloc(sizeof *age + key.len);
        *age = (struct copy_age){.key_len = (uint16_t)key.len};
        memcpy(age->key, key.data, key.len);
        hash_table_insert(&a->by_key, &age->in_table, hash);
        a->bytes += sizeof *age + key.len + OVERHEAD_BYTES;
        list_init(&age->wanted);
    } else {
        list_remove(&age->link);
        list_remove(&age->wanted);
    }
    list_push_back(&a->all, &age->link);
    age->sent = load->sent;
    age->max_age_ms = map->def->max_age_ms;
    age->epoch = a->epoch;
    a->confirmations++;
    if (overlay_find(&g->overlay, key) != NULL) {
        a->pending_seq = g->overlay.last_seq;
    }
}

void copy_ages_on_loads_sent(struct group_context *g, const struct map *map)
{
    uint64_t *since_ms = &g->ages.silent_since_ms[map->index];
    *since_ms = *since_ms != 0 ? *since_ms : g->now_ms;
}

void copy_ages_on_loads_ended(struct group_context *g, const struct map *map)
{
    g->ages.silent_since_ms[map->index] = loads_table_is_pending(&g->loads, map) ? g->now_ms : 0;
}

uint64_t copy_ages_silent_ms(const struct group_context *g, const struct map *map)
{
    const uint64_t since_ms = g->ages.silent_since_ms[map->index];
    return since_ms != 0 ? g->now_ms - since_ms : 0;
}

struct copy_age *copy_ages_find(const struct group_context *g, struct bytes key)
{
    struct copy_age *age = find_in_any_epoch(&g->ages, key, bytes_hash(key, g->config.hash_seed));
    return age != NULL && age->epoch == g->ages.epoch ? age : NULL;
}

const struct copy_age *copy_ages_use(struct group_context *g, struct bytes key)
{
    struct copy_ages *a = &g->ages;
    struct copy_age *age = copy_ages_find(g, key);
    if (age == NULL) {
        return NULL;
    }
    if (g->now_ms >= age->sent.ms + age->max_age_ms / 2 && list_empty(&age->wanted) &&
        loads_find(&g->loads, key) == NULL) {
        const uint32_t gather_ms = age->max_age_ms / GATHER_DIVISOR;
        const uint64_t at_ms = g->now_ms + (gather_ms < GATHER_MAX_MS ? gather_ms : GATHER_MAX_MS);
        a->load_at_ms = at_ms < a->load_at_ms ? at_ms : a->load_at_ms;
        list_push_back(&a->wanted, &age->wanted);
    }
    return age;
}

bool copy_ages_need_pending(const struct group_context *g, const struct map *map)
{
    return map_has_max_age(map) && overlay_newest_upto(&g->overlay, g->ages.pending_seq) != NULL;
}

static void load_wanted_copies(struct group_context *g)
{
    struct copy_ages *a = &g->ages;
    while (!list_empty(&a->wanted) && g->loads.n < LOADS_MAX) {
        const struct copy_age *age = list_entry(list_pop_front(&a->wanted), struct copy_age, wanted);
        const struct bytes key = bytes_of(age->key, age->key_len);
        if (age->epoch == a->epoch && !group_table_is_away(g, maps_find(g->state.maps, key))) {
            loads_start(&g->loads, key);
        }
    }
    if (list_empty(&a->wanted)) {
        a->load_at_ms = UINT64_MAX;
    }
}

/* Eviction leaves the ages of its copies behind, so there must not be more ages than copies. */
static bool oldest_age_is_useless(const struct group_context *g)
{
    const struct copy_ages *a = &g->ages;
    const struct copy_age *age = list_entry(a->all.next, struct copy_age, link);
    const uint64_t copies = g->state.keys.entries + g->state.keys.absences + g->overlay.newest_writes.links;
    return age->epoch != a->epoch || g->now_ms >= age->sent.ms + age->max_age_ms + OUTLIVES_MS ||
           a->by_key.links > copies;
}

void copy_ages_turn(struct group_context *g)
{
    struct copy_ages *a = &g->ages;
    if (a->remapped_ms != 0 && (!g->leader_ready || refreshes_heard_ms(&g->refreshes) >= a->remapped_ms)) {
        a->remapped_ms = 0;
    }
    for (int i = 0; i < FREED_IN_TURN_MAX && !list_empty(&a->all) && oldest_age_is_useless(g); i++) {
        copy_age_free(a, list_entry(a->all.next, struct copy_age, link));
    }
    if (g->now_ms >= a->load_at_ms) {
        load_wanted_copies(g); /* the rest follows in the turn after the answer */
    } else {
        group_wake_at(g, a->load_at_ms);
    }
}
