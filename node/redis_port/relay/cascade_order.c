#include "node/redis_port/relay/cascade_order.h"

#include <string.h>

#include "node/redis_port/commands/database.h"
#include "node/redis_port/keyed.h"

enum {
    RECENT_DELETE_MS = 2000,
    NODES_WITH_ALL_GROUPS = 3, /* in a larger cluster, a node may lack a group */
    SEARCHED_ARGS_MAX = 256,   /* a longer write of a child waits for all parents, which saves the search */
};

struct parent_write {
    uint32_t *unanswered;
    struct parent_write *next;
};

static const struct maps *find_node_maps(const struct redis_context *context)
{
    const struct maps *maps = NULL;
    for (uint32_t g = 0; maps == NULL && g < context->map.groups; g++) {
        maps = group_state(redis_group_at(context, g))->maps;
    }
    return maps;
}

bool redis_key_starts_cascades(const struct redis_context *context, struct bytes key)
{
    const struct map *map = maps_find(find_node_maps(context), key);
    return map != NULL && map_starts_cascades(map);
}

static uint32_t count_written_keys(const struct redis_queued *q)
{
    return redis_command_may_write(q->command) ? redis_command_keys(q->command, q->args, q->n, NULL, 0) : 0;
}

static size_t parent_bucket(const struct redis_conn *c, struct bytes key)
{
    return bytes_hash(key, c->client->id) % PARENT_BUCKETS;
}

/* ---- Parents ---- */

bool cascade_order_begin(struct cascade_order *order, const struct redis_dispatch *d,
    const struct redis_queued *queue, struct parent_write **writes)
{
    const struct maps *maps = d->context->map.groups > 1 ? find_node_maps(d->context) : NULL;
    if (maps == NULL || !maps->any_start_cascades) {
        return false;
    }
    const struct redis_queued own = {.command = d->command, .args = d->request->args, .n = d->request->n};
    bool follows_delete = false;
    for (const struct redis_queued *q = queue != NULL ? queue : &own; q != NULL; q = q->next) {
        for (uint32_t i = 0, n = count_written_keys(q); i < n; i++) {
            struct bytes key = q->args[redis_command_key_at(q->command, i)];
            if (!redis_key_starts_cascades(d->context, key)) {
                continue;
            }
            uint64_t *until_ms = &order->delete_until_ms[bytes_hash(key, 0) % DELETE_BUCKETS];
            if (q->command->run == redis_del) {
                if (queue == NULL) { /* MULTI, DEL, HSET, EXEC is a common update, and starts no cascade */
                    *until_ms = redis_dispatch_ms(d) + RECENT_DELETE_MS;
                }
                continue;
            }
            follows_delete = follows_delete || *until_ms > d->context->now_ms;
            struct parent_write *w = arena_alloc(&d->request->arena, sizeof *w);
            *w = (struct parent_write){&order->unanswered[parent_bucket(d->conn, key)], *writes};
            *writes = w;
            (*w->unanswered)++;
            d->conn->parent_writes++;
        }
    }
    return follows_delete;
}

void cascade_order_end(struct redis_conn *c, const struct parent_write *writes)
{
    for (; writes != NULL; writes = writes->next) {
        (*writes->unanswered)--;
        c->parent_writes--;
    }
}

/* ---- Children ---- */

struct child_write {
    const struct redis_queued *q;
    const struct map *map;
    struct bytes key, key_texts[MAP_KEY_FIELDS_MAX];
};

/* Return the text of field @i, from the key or from behind the field's name. Its data is NULL if any argument
 * may be that text, as the member in SADD, the value in SET, or an argument of a script. */
static struct bytes find_field_text(const struct child_write *child, uint32_t i)
{
    const struct redis_queued *q = child->q;
    struct bytes text = {0};
    if (i < child->map->n_keys) {
        return child->key_texts[i].len > 0 ? child->key_texts[i] : text;
    }
    for (uint32_t k = 2 + q->n % 2; q->command->script == REDIS_NO_SCRIPT && k + 1 < q->n; k += 2) {
        if (bytes_equal(q->args[k], child->map->fields[i].name)) {
            text = q->args[k + 1];
        }
    }
    return text;
}

/* An event is an insert, which row_awaits_parent holds back if the flushing node has the parent's group. */
static bool parent_is_awaited(const struct cascade_order *order, const struct redis_dispatch *d,
    const struct child_write *child, struct bytes parent)
{
    const struct slot_map slots = d->context->map;
    return order->unanswered[parent_bucket(d->conn, parent)] > 0 &&
           slot_map_group(slots, slot_of(parent)) != slot_map_group(slots, slot_of(child->key)) &&
           (!child->map->kind->appended || d->context->n_nodes > NODES_WITH_ALL_GROUPS);
}

/* May the @n'th reference of @child point to a parent in another group whose write has no reply yet? */
static bool reference_awaits_parent(const struct cascade_order *order, const struct redis_dispatch *d,
    const struct child_write *child, size_t n)
{
    const struct redis_queued *q = child->q;
    const Wbmap__Reference *reference = child->map->def->references[n];
    struct bytes texts[MAP_FIELDS_MAX], *unknown = NULL;
    for (size_t i = 0; i < reference->n_fields && reference->fields[i] < child->map->n_fields; i++) {
        struct bytes *text = &texts[reference->fields[i]];
        *text = find_field_text(child, reference->fields[i]);
        if (text->data == NULL && unknown != NULL) {
            return q->command->script != REDIS_NO_SCRIPT; /* no other command sets two unnamed fields */
        }
        if (text->data == NULL) {
            unknown = text;
        }
    }
    struct buf parent = {0};
    /* Without a key, as for the id 007 or a foreign key to other columns, any parent may be meant. */
    bool awaits = unknown == NULL && (!map_parent_key(child->map, n, texts, &parent) ||
                                         parent_is_awaited(order, d, child, buf_bytes(&parent)));
    for (uint32_t k = 1; unknown != NULL && !awaits && k < q->n; k++) {
        *unknown = q->args[k];
        awaits = unknown->len <= LIMIT_KEY_BYTES && map_parent_key(child->map, n, texts, &parent) &&
                 parent_is_awaited(order, d, child, buf_bytes(&parent));
    }
    buf_deinit(&parent);
    return awaits;
}

/* The mapping of the row, collection or stream @key, if a cascade can reach its rows; else NULL. */
static const struct map *find_child_map(const struct maps *maps, struct bytes key)
{
    const struct map *map = maps_find(maps, key);
    map = map != NULL ? map : maps_find_collection(maps, key);
    map = map != NULL ? map : maps_find_stream(maps, key);
    return map != NULL && map->def->cascades ? map : NULL;
}

static bool command_awaits_parent(
    const struct cascade_order *order, const struct redis_dispatch *d, const struct redis_queued *q)
{
    for (uint32_t i = 0, n = q->command->run == redis_del ? 0 : count_written_keys(q); i < n; i++) {
        struct child_write child = {.q = q, .key = q->args[redis_command_key_at(q->command, i)]};
        child.map = find_child_map(find_node_maps(d->context), child.key);
        if (child.map == NULL || !map_split_key(child.map, child.key, child.key_texts)) {
            continue;
        }
        for (size_t r = 0; r < child.map->def->n_references; r++) {
            if (q->n > SEARCHED_ARGS_MAX || reference_awaits_parent(order, d, &child, r)) {
                return true;
            }
        }
    }
    return false;
}

bool cascade_order_holds(
    const struct cascade_order *order, const struct redis_dispatch *d, const struct redis_queued *queue)
{
    if (d->conn->parent_writes == 0) {
        return false;
    }
    struct arena arena;
    arena_init(&arena);
    struct redis_queued own = {.command = d->command, .args = d->request->args, .n = d->request->n};
    if (d->conn->client->database != 0) {
        size_t bytes = own.n * sizeof *own.args;
        own.args = memcpy(arena_alloc(&arena, bytes), own.args, bytes);
        (void)redis_database_store_keys(d->conn->client->database, own.command, own.args, own.n, &arena);
    }
    bool holds = false;
    for (const struct redis_queued *q = queue != NULL ? queue : &own; !holds && q != NULL; q = q->next) {
        holds = command_awaits_parent(order, d, q);
    }
    arena_deinit(&arena);
    return holds;
}
