#include "node/redis_port/pipeline_order.h"

#include <stdlib.h>
#include <string.h>

#include "node/redis_port/keyed.h"
#include "proto/base/alloc.h"

enum { UNIQUE_KEY_WORDS = 512 };

static const struct maps *find_node_maps(const struct redis_context *context)
{
    const struct maps *maps = NULL;
    for (uint32_t g = 0; maps == NULL && g < context->map.groups; g++) {
        maps = group_state(redis_group_at(context, g))->maps;
    }
    return maps;
}

/* HDEL has the flag, too, but leaves the row of a hash. */
static bool command_may_delete_row(const struct redis_command *command, const struct map *map)
{
    return command->script != REDIS_NO_SCRIPT ||
           (command->key_flags != NULL && strstr(command->key_flags, "delete") != NULL &&
               (command->run != redis_hdel || map_allows(map, MAP_USE_MEMBERS)));
}

static bool command_may_change_unique_value(const struct redis_queued *q, const struct map *map)
{
    if (map == NULL || map->unique_bits == 0) {
        return false;
    }
    bool names_one = map->kind->key_type != VALUE_HASH || map_allows(map, MAP_USE_MEMBERS) ||
                     command_may_delete_row(q->command, map);
    for (size_t i = 2; !names_one && i < q->n; i++) {
        const struct map_field *field = map_find_field(map, q->args[i]);
        names_one = field != NULL && (field->bit & map->unique_bits) != 0;
    }
    return names_one;
}

/* Note @key in the Bloom filter *@seen, which may be NULL. Returns whether it may have been there. */
static bool note_key(uint64_t **seen, struct bytes key)
{
    const uint64_t hash = bytes_hash(key, 0), word = (hash >> 32) % UNIQUE_KEY_WORDS;
    const uint64_t mask =
        UINT64_C(1) << (hash & 63) | UINT64_C(1) << (hash >> 6 & 63) | UINT64_C(1) << (hash >> 12 & 63);
    if (*seen == NULL) {
        *seen = xcalloc(UNIQUE_KEY_WORDS, sizeof **seen);
    }
    const bool known = ((*seen)[word] & mask) == mask;
    (*seen)[word] |= mask;
    return known;
}

/* @seen is NULL with one group. */
static unsigned class_of_command(const struct maps *maps, const struct redis_queued *q, uint64_t **seen)
{
    if (seen == NULL && q->command->script != REDIS_NO_SCRIPT) {
        return ORDER_ORDINARY; /* most scripts delete no row, and within a group nothing overtakes a script */
    }
    const uint32_t n =
        redis_command_may_write(q->command) ? redis_command_keys(q->command, q->args, q->n, NULL, 0) : 0;
    unsigned class = ORDER_ORDINARY;
    for (uint32_t i = 0; i < n; i++) {
        const struct bytes key = q->args[redis_command_key_at(q->command, i)];
        const struct map *map = maps_find(maps, key);
        unsigned of_key = ORDER_ORDINARY;
        const bool may_delete = map_has_dependents(map) && command_may_delete_row(q->command, map);
        if (may_delete || (seen != NULL && map_expiry_cascades(map))) {
            bool commutes = (!may_delete || q->command->run == redis_del) && !map->references_itself;
            of_key = commutes ? ORDER_FIRST_TABLE + map->index : ORDER_ALONE;
        }
        if (command_may_change_unique_value(q, map) &&
            ((map->def->updates_cascade && !may_delete) || (seen != NULL && note_key(seen, key)))) {
            of_key = ORDER_ALONE;
        }
        class = i == 0 || of_key == class ? of_key : ORDER_ALONE;
    }
    return class;
}

unsigned redis_order_class(const struct redis_dispatch *d, const struct redis_queued *queue)
{
    const struct maps *maps = find_node_maps(d->context);
    if (maps == NULL || !maps->any_ordered || d->conn->client->relayed) {
        return ORDER_ORDINARY;
    }
    uint64_t **seen = d->context->map.groups == 1 ? NULL : &d->conn->unique_keys;
    if (list_empty(&d->conn->pending) && d->conn->relays == 0) {
        free(d->conn->unique_keys);
        d->conn->unique_keys = NULL;
    }
    if (queue == NULL) {
        return class_of_command(maps,
            &(struct redis_queued){.command = d->command, .args = d->request->args, .n = d->request->n},
            seen);
    }
    while (queue != NULL && class_of_command(maps, queue, seen) == ORDER_ORDINARY) {
        queue = queue->next;
    }
    return queue != NULL ? ORDER_ALONE : ORDER_ORDINARY;
}
