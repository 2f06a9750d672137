/* The mappings of a group. They come from the database, through the flush session, into the log. No request
 * is evaluated while they are on their way, so each write applies under the mappings that checked it. */
#include <string.h>

#include "node/group/group_internal.h"
#include "proto/base/check.h"
#include "proto/pb.h"

enum {
    SWEEP_STEPS = 4096,   /* in one turn */
    QUARANTINE_SHARE = 4, /* the refused rows of one table may take this part of the dirty budget */
};

bool group_writes_are_held(const struct group *g)
{
    const struct flush_command *command = flush_session_command(&g->session);
    return g->leader_ready &&
           ((command != NULL && command->kind == FLUSH_COMMAND_MAPS) ||
               (g->tables.hold_term == g->term && g->tables.hold_index > g->state.applied_index));
}

bool group_propose_maps(struct group *g)
{
    if (g->overlay.open != NULL && !proposal_empty(g->overlay.open)) {
        return false;
    }
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_MAPS;
    entry.maps = pb_borrow(g->session.maps != NULL ? g->session.maps->encoded : bytes_from_text(""));
    if (group_propose_entry(g, &entry, 0, true, &g->tables.hold_index) != STATUS_OK) {
        return false;
    }
    g->tables.hold_term = g->term;
    return true;
}

void group_apply_maps(struct group *g, struct bytes encoded)
{
    struct maps *maps = maps_decode(encoded);
    CHECK(maps != NULL || encoded.len == 0);
    state_apply_maps(&g->state, maps);
    g->tables = (struct group_tables){.changes = g->tables.changes + 1, .sweeping = true};
}

void group_drop_outdated(struct group *g)
{
    if (g->tables.sweeping) {
        g->tables.cursor = state_drop_outdated(&g->state, g->tables.cursor, SWEEP_STEPS);
        g->tables.sweeping = g->tables.cursor != 0;
        group_wake_at(g, g->now_ms + 1);
    }
}

bool group_table_is_away(const struct group *g, const struct map *map)
{
    const struct flush_error *error = &g->session.last_error;
    return map->def->broken != NULL || g->now_ms < g->tables.away_until_ms[map->index] ||
           (error->message[0] != '\0' && error->class == FLUSH_ERROR_OUTAGE);
}

/* The rows of a table are taken to be of one size. */
bool group_table_is_full(const struct group *g, const struct map *map, size_t bytes)
{
    uint64_t rows = g->state.quarantined_rows[map->index] + g->state.waiting_rows[map->index],
             bytes_max = g->config.dirty_bytes_max / QUARANTINE_SHARE;
    return rows > g->config.dirty_entries_max / QUARANTINE_SHARE ||
           (rows * bytes > bytes_max && g->state.dirty_bytes > bytes_max);
}

bool group_refuse_if_table_is_full(struct group *g, struct group_request *r, struct bytes key, size_t len)
{
    const struct state *s = &g->state;
    const struct map *map = s->quarantined + s->waiting_entries == 0 ? NULL : maps_find(s->maps, key);
    if (map == NULL) {
        return false;
    }
    const struct state_entry *e = state_find(s, key);
    if ((e != NULL && state_entry_dirty(e)) || !group_table_is_full(g, map, key.len + len)) {
        return false;
    }
    if (s->waiting_rows[map->index] > s->quarantined_rows[map->index]) {
        group_explain_refusal(
            r, "too many rows of %s wait for locks that others hold: see pg_locks", map->def->sql_table);
    } else {
        group_explain_refusal(r, "too many rows of %s are in quarantine: %s", map->def->sql_table,
            map->def->broken != NULL ? map->def->broken : "see `wbclient quarantine list`");
    }
    group_finish(g, r, STATUS_OVERLOADED, r->refusal);
    return true;
}
