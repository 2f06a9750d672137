#include "node/group/database/database_reads.h"

#include "node/state/values/value_hash.h"
#include "proto/base/check.h"

void database_load_keys(
    struct group_context *g, uint64_t token, const struct map *map, const struct bytes *keys, uint32_t n)
{
    struct flush_identity id;
    CHECK(group_claimed_identity(g, &id));
    if (map == NULL) {
        g->env.loader->load(g->env.loader_data, token, &id, keys, n);
    } else {
        g->env.loader->load_table(g->env.loader_data, token, &id, map, keys, n);
    }
}

const char *database_check_result(
    struct group_context *g, const struct load_result *result, uint64_t last_batch)
{
    if (result->in_recovery) {
        return "the database is a standby: connect its primary";
    }
    if (result->fence_found && result->last_batch >= last_batch) {
        return NULL;
    }
    const char *why = result->fence_found ? "the database is behind what this cluster has written to it"
                                          : "the database has no fence row of this cluster";
    if (g->leader_ready) {
        flush_session_suspect(&g->flush, why);
    }
    return why;
}

bool database_is_ahead(const struct group_context *g, const struct load_result *result)
{
    return g->leader_ready && result->last_batch > g->state.flush.last_batch &&
           state_batch_find(&g->state, result->last_batch) == NULL;
}

bool database_check_maps(struct group_context *g, const struct load_result *result, uint32_t maps_changes)
{
    g->ages.database_generation = result->maps_generation;
    g->ages.misfit_maps = 0;
    if (result->maps_generation != maps_generation(g->state.maps)) {
        flush_session_check_maps(&g->flush);
        return false;
    }
    return maps_changes == g->maps_changes;
}

uint64_t database_row_version(const struct load_row *row)
{
    if (row->version != 0) {
        return row->version;
    }
    return UINT64_C(1) << 62 | bytes_hash(row->value, row->expires_at_ms) >> 2;
}

bool database_row_equals_entry(const struct load_row *row, const struct state_entry *e)
{
    if (row == NULL || !e->has_value) {
        return row == NULL && !e->has_value;
    }
    return (row->version == 0 || e->version == row->version) &&
           state_entry_expires_at_ms(e) == row->expires_at_ms && e->type == row->type &&
           value_same(row->type, value_bytes(state_entry_value(e)), row->value);
}
