/* Measures the keys that are noted as near their limits: see near_limits.h. */
#include "node/group/group_context.h"

/* The result has 0 bytes unless this replica has the value of @key in memory. */
static struct near_limit measure_key(const struct group_context *g, struct bytes key, uint64_t stamp_ms)
{
    struct near_limit size = {.key = key, .limit = g->collections.bytes_max, .unit = "bytes"};
    const struct state_entry *e = state_find(&g->state, key);
    const struct collection *c = NULL;
    struct large_head head = {0};
    if (maps_find_collection(g->state.maps, key) != NULL) {
        c = collections_find(&g->collections, key);
    } else if (e == NULL || !e->has_value || state_entry_expired(e, stamp_ms)) {
        return size;
    } else if (e->type == VALUE_STRING) {
        bool large = g->state.level >= LEVEL_LARGE_WRITES && maps_find(g->state.maps, key) == NULL;
        size.bytes = state_entry_value_len(e);
        size.limit = large ? LIMIT_LARGE_VALUE_BYTES : LIMIT_VALUE_BYTES;
    } else if (value_type_is_large(e->type) && large_head_decode(e->type, state_entry_value(e), &head)) {
        if (head.type == VALUE_LIST) {
            return (struct near_limit){
                .key = key, .bytes = head.flat_bytes, .limit = LIMIT_LARGE_VALUE_BYTES, .unit = size.unit};
        }
        c = collections_find_large(&g->collections, head.id);
    }
    if (c != NULL) {
        size.bytes = value_memory(c->value);
    }
    if (is_near_limit(size.bytes, size.limit) || head.members == 0) {
        return size;
    }
    if (is_near_limit(head.members, LIMIT_READ_MEMBERS)) {
        return (struct near_limit){
            key, head.members, LIMIT_READ_MEMBERS, "members that one command can read"};
    }
    return (struct near_limit){key, head.flat_bytes, LIMIT_READ_BYTES, "bytes that one command can read"};
}

void near_limits_note_written(struct group_context *g, struct bytes key)
{
    if (!key_is_inner(key)) {
        struct near_limit size = measure_key(g, key, g->state.stamp_ms);
        near_limits_note(&g->near_limits, key, size.bytes, size.limit);
    }
}

uint32_t near_limits_list(
    const struct group_context *g, uint64_t stamp_ms, struct near_limit out[NEAR_LIMITS_MAX])
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < g->near_limits.n; i++) {
        out[n] = measure_key(g, buf_bytes(&g->near_limits.keys[i]), stamp_ms);
        if (is_near_limit(out[n].bytes, out[n].limit) && state_owns_key(&g->state, out[n].key)) {
            n++;
        }
    }
    return n;
}
