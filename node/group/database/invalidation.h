/* Invalidation: another program may have changed a row, or any row, so this replica's copies must not answer
 * reads any more, except reads that accept a stale value. Pure.
 *
 * - A clean copy is dropped.
 * - A retained copy is replicated state. It is marked `maybe_changed`, which counts as not loaded
 *   (key_lookup.c), until a load has compared it with the row (read_through.c).
 * - A queued key is left alone: the flush will overwrite the other program's change. But a mapped row
 *   takes the other columns from the table: see refresh.h.
 * - A key in a batch in flight may have been committed before the other program's change, and would then
 *   become clean with an old value. So its invalidation is deferred until the batch has ended.
 *
 * To invalidate all rows, a sweep visits all keys in memory, a part in each turn. A second sweep runs once
 * the batches that were in flight have ended. If all pending sweeps are for one table, they spare the others.
 *
 * A new leader cannot wait for its sweeps: snapshots and the log have no marks, so any of its copies may be
 * older than what the last leader has answered. Until the sweeps end, a copy counts as marked unless this
 * leader has written or loaded it (group_doubts_entry). Dirty rows stay in use. Nobody knows which changes
 * they lack, so the lag is the clock's whole time until they are refreshed. */
#ifndef WB_NODE_INVALIDATION_H
#define WB_NODE_INVALIDATION_H

#include "node/group/group_context.h"

struct invalidation {
    struct group_context *context;
    bool sweeping; /* a sweep over all keys is under way, from `cursor` on */
    bool again;    /* start another sweep after this one */
    uint64_t cursor;
    bool one_table; /* that of `map_id`, as in invalidation_add_table */
    uint64_t map_id;
    /* siblings.heard_ms when this sweep and the next were asked for. UINT64_MAX: the sweep adds nothing to
     * the lag and refreshes nothing, as it is only for doubted copies, or for keys that were in a batch. */
    uint64_t heard_ms, again_heard_ms;
    bool sweep_later; /* start a sweep when the flush has passed `later_index` */
    uint64_t later_index;
    struct deferred_key *first, *last; /* keys that were in a batch in flight when they were invalidated */
    uint32_t n;
    /* A sweep of its own drops the outdated copies. */
    bool drops_outdated;
    uint64_t outdated_cursor;
    uint64_t rewinds; /* state.rewinds.n when that sweep began */
};

void invalidation_deinit(struct invalidation *inv);
void invalidation_add_key(struct invalidation *inv, struct bytes key);
/* @map_id 0: the rows of wb.entry. */
void invalidation_add_table(struct invalidation *inv, uint64_t map_id);
void invalidation_add_all(struct invalidation *inv);
/* Like invalidation_add_all, for a new leader. */
void invalidation_doubt_all(struct invalidation *inv);
/* The earliest siblings.heard_ms of a sweep or an invalidated load that has not ended; UINT64_MAX if none. */
uint64_t invalidation_heard_ms(const struct invalidation *inv);
/* The row of @key has been loaded. Invalidate a doubted copy now, so that the row can take its place. */
void invalidation_before_loaded(struct group_context *g, struct bytes key);
/* A collection takes the dirty row @key. A sweep that comes only after the row's flush would miss that. */
void invalidation_before_copied(const struct invalidation *inv, struct bytes key);
/* Continue the invalidations that could not be completed at once. Call this after the turn's requests. */
void invalidation_turn(struct invalidation *inv);

/* @maps are about to replace the state's mappings. */
void invalidation_before_remapped(struct invalidation *inv, const struct maps *maps);
/* The mappings have changed, the database went back in time, or the group has split. */
void invalidation_on_outdated(struct invalidation *inv);
/* Drop some of the outdated copies: see state_entry_outdated. */
void invalidation_drop_outdated(struct invalidation *inv);

#endif
