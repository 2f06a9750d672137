#include "node/group/collections/preload.h"

#include "proto/pb.h"

enum {
    PRELOAD_KEYS_MAX = 256,
    LARGE_COLLECTION_BYTES =
        512 * 1024, /* about 10,000 members; smaller collections load within milliseconds */
    IN_USE_MS = 60000,
    PRELOADED_MS = 60000, /* a follower keeps a collection this long */
    SIZE_LIMITS_MAX = 4,  /* all together take at most this many times the limit of one */
    COLLECTIONS_LOOKED_AT_MAX = 100000,
};

uint64_t preload_propose(struct preload *p, uint64_t node_id)
{
    struct group_context *g = p->loads->context;
    ProtobufCBinaryData keys[PRELOAD_KEYS_MAX];
    Wblog__Preload preload = WBLOG__PRELOAD__INIT;
    preload.node_id = node_id;
    preload.keys = keys;
    uint64_t bytes = 0, looked = 0;
    for (const struct list *it = g->collections.ready.prev; it != &g->collections.ready; it = it->prev) {
        const struct collection *c = list_entry(it, const struct collection, link);
        if (preload.n_keys == PRELOAD_KEYS_MAX || bytes >= SIZE_LIMITS_MAX * g->collections.bytes_max ||
            c->used_ms + IN_USE_MS < g->now_ms || ++looked > COLLECTIONS_LOOKED_AT_MAX) {
            break;
        }
        if (c->bytes >= LARGE_COLLECTION_BYTES && c->map != NULL) {
            keys[preload.n_keys++] = pb_borrow(c->key);
            bytes += c->bytes;
        }
    }
    struct log_mark mark = {0};
    if (preload.n_keys > 0 && g->leader_ready) {
        group_propose(g, LOG_COMMAND(PRELOAD, preload, &preload), LOG_ESSENTIAL, &mark);
    }
    return mark.index;
}

void preload_on_applied(struct preload *p, const Wblog__Entry *entry)
{
    struct group_context *g = p->loads->context;
    if (entry->preload->node_id != g->config.node_id) {
        return;
    }
    p->index = g->state.applied_index;
    /* Ignore an old entry, as in the replay of the log after a restart. */
    for (size_t i = 0; i < entry->preload->n_keys && entry->stamp_ms + PRELOADED_MS > g->wall_ms; i++) {
        struct collection *c = collections_find(&g->collections, pb_bytes(entry->preload->keys[i]));
        if (c == NULL) {
            collection_loads_begin(p->loads, pb_bytes(entry->preload->keys[i]));
        } else if (c->state == COLLECTION_READY) {
            collection_touch(&g->collections, c, g->now_ms);
        }
    }
}

uint64_t preload_done_index(const struct preload *p)
{
    const struct collections *collections = &p->loads->context->collections;
    return collections->bytes == collections->ready_bytes ? p->index : 0;
}

void preload_turn(struct preload *p)
{
    struct group_context *g = p->loads->context;
    while (!g->leader_ready && g->now_ms > PRELOADED_MS &&
           collections_evict_one(&g->collections, g->now_ms - PRELOADED_MS) > 0) {
    }
}
