/* Entries that are rows of mapped tables (proto/maps/maps.h). Other programs write these tables, too. So the
 * flush writes only the columns that commands have changed, and the resulting row can differ from the copy in
 * memory. A mask (CHANGED_* in maps.h) records the changed columns, and whether the row was created or
 * deleted. */
#ifndef WB_NODE_STATE_ROWS_H
#define WB_NODE_STATE_ROWS_H

#include "node/state/rows/state_last_copy.h"
#include "node/state/state_split.h"

/* The bits of state_row.flags. They are in snapshots. */
enum {
    PAST_WRITTEN = 1,      /* commands have changed the row since its last flush */
    PAST_DELETING = 2,     /* its batch in flight deletes the row */
    PAST_DELETE_AGAIN = 4, /* after a rewind, the database lacks a delete that was flushed */
    PAST_AWAITED = 8,      /* a rewind has undone its flush, and other rows may have to wait for it */
    PAST_STORING = 16,     /* its batch in flight inserts or updates the row */
    PAST_ENDING = 32,      /* the last write in its batch is a delete, even if none is sent */
    PAST_EXCLUSIVE = 64,   /* once written with CHANGED_NEW: the application may insert the same key */
    /* counted in state.lost.rows: a row with this key may be ours or the application's */
    PAST_DOUBTFUL = 128,
    PAST_DELETE_ABORTED = 256,   /* a batch with its delete was aborted, but may have committed elsewhere */
    PAST_EXPIRED = 512,          /* only with soft deletes: its newest write is the delete by its expiry */
    PAST_COMMANDED = 1024,       /* all replicas have its `commanded`; only while a command is unflushed */
    PAST_EXPIRY_RETURNED = 2048, /* with PAST_EXPIRED: a database has come back that may have that delete */
};

/* The deletes of a key that the database has not seen yet, from level 6 on: see state_remake.h. */
struct row_remake {
    uint64_t deleted; /* the version of the newest delete that is in no batch; 0: there is none */
    uint64_t batched; /* the same for the row's batch in flight */
    uint32_t delete_round, write_round; /* in that batch */
    uint64_t expired_by_ms; /* not 0: the only such delete applies just to a row that had expired by then */
};

/* What a rewind must know about the earlier flushes of a row: see state_order.h. Times are those of the
 * database's clock. In each field, 0 stands for none. */
struct row_past {
    struct row_lives lives;
    uint64_t deleted_us; /* the time of its last delete */
    /* The next three fields are kept only for tables that cascading deletes can reach. They ignore a flush
     * that only repeats an undone one. */
    uint64_t previous_in; /* the batch of its second-to-last flush */
    uint64_t flushed_us;  /* the time of its last flush */
    uint64_t since_us;    /* a lower bound of the time of its earliest undone flush */
    struct row_remake remake;
    uint64_t made_ms; /* only with `created`: the log timestamp of the write that may have made the row */
    /* The batch of the write before the newest whole value. If the database turns out to lack that batch,
     * the earlier write inserts the row, and the `omitted` fields of the whole value are NULL. */
    uint64_t replaced_in, omitted;
    /* The fields with a computed DEFAULT that no command has named since the key's last hard delete. */
    uint64_t unnamed;
    uint64_t expired_in; /* with PAST_EXPIRED: the first batch that has stored that delete */
};

/* The fields that a row does not need while it is only updated, unless a cascade can reach it. They would
 * triple the size of each row, so a row gets them when it first needs one, and then keeps them. */
struct row_extra {
    struct pool_mark mark;
    struct state_row *row;
    uint64_t overwritten_at;   /* local: the index of a rewind that found a flushed field set anew */
    uint64_t deleted_stamp_ms; /* local: the log's time at its newest delete; 0: unknown */
    /* with PAST_AWAITED: in state.rewinds.redeletes if PAST_DELETE_AGAIN, else in state.rewinds.rewrites */
    struct list undone;
    /* local, and only in a member of a collection: see state_collections.h */
    struct list siblings;
    struct sibling_rows *siblings_of;
    struct row_past past;
};

/* What an entry of a mapped key has while it is dirty or retained. */
struct state_row {
    struct pool_mark mark;
    bool needs_reload; /* the copy may differ from the row, and must be loaded before it is used */
    bool incomplete;   /* with needs_reload: the copy may even lack fields that the row has */
    /* With incomplete: the row was added to without being known, so even the counters of the copy are wrong.
     * The row is loaded only if a client reads it, or a rewind would write its old fields. */
    bool blind;
    /* A command has brought the row back, and no load was merged since. So the copy may lack the columns that
     * the row has kept: see node/group/requests/rows/revived_rows.h. */
    bool revived;
    bool had_value; /* local: before the write that is being applied */
    bool missing;   /* local: see state_entry_lacks_row. The key reads as absent */
    struct state_entry *entry;
    const struct map *map; /* of state.maps */
    /* Masks of changed columns: */
    uint64_t changed;    /* of the writes that are in no batch yet */
    uint64_t batched;    /* of the writes in its batch in flight */
    uint64_t kept;       /* of the flushed writes that a rewind would have to repeat */
    uint64_t commanded;  /* the version of its newest write that was no mere reload; 0: unknown */
    uint64_t flushed_in; /* the batch of its last flush, which a merged record does not tell; 0: unknown */
    uint64_t flags;      /* PAST_* */
    uint64_t nulls;      /* the fields that are NULL if the copy lacks them: see NULLS_ALL */
    struct row_copy *last_copy; /* owned, or NULL: see state_last_copy.h */
    struct row_copy *own_copy;  /* owned, or NULL: see state_own_copy.h */
    struct list additions;      /* of state_addition.link */
    struct list reload;         /* local: in state.reloads, or empty */
    struct row_extra *extra;    /* owned; NULL counts as all zero, and replicas may differ in that */
};

/* The extra fields of @row, all zero if it has none. Do not keep the result across state_row_extend. */
static inline const struct row_extra *state_row_extra(const struct state_row *row)
{
    static const struct row_extra none;
    return row->extra != NULL ? row->extra : &none;
}
static inline const struct row_past *state_row_past(const struct state_row *row)
{
    return &state_row_extra(row)->past;
}

/* Is @row in state.rewinds.redeletes or state.rewinds.rewrites? */
static inline bool state_row_is_awaited(const struct state_row *row)
{
    return row->extra != NULL && !list_empty(&row->extra->undone);
}

/* The version by which the dirty @row is ordered among other rows. A reload does not raise it. */
static inline uint64_t state_row_version(const struct state_row *row)
{
    return (row->flags & PAST_COMMANDED) != 0 ? row->commanded : row->entry->version;
}

static inline void state_row_note_command(const struct state *s, struct state_row *row)
{
    row->commanded = row->entry->version;
    row->flags |= s->level >= LEVEL_COMMAND_VERSIONS ? PAST_COMMANDED : 0;
}

/* Is @row soft-deleted by its expiry, so that an increment may revive it? The masks cannot tell: they also
 * have CHANGED_DELETED if the expiry was not flushed, or if DEL came earlier. */
static inline bool state_row_has_expired_softly(const struct state_row *row)
{
    return (row->flags & PAST_EXPIRED) != 0 && map_expires_softly(row->map);
}

/* The number of the table of the dirty entry @e: the index of its mapping, or STATE_TABLE_ENTRY. */
static inline uint32_t state_entry_table(const struct state_entry *e)
{
    return state_entry_row(e) != NULL ? e->pin->row->map->index : STATE_TABLE_ENTRY;
}

/* Does @e need a reload, because PostgreSQL may have stored its row differently than the copy says? */
static inline bool state_entry_needs_reload(const struct state_entry *e)
{
    return state_entry_row(e) != NULL && state_entry_row(e)->needs_reload;
}

/* Will the next flush leave out @e (may be NULL), because it is in quarantine, or waits for a lock? */
static inline bool state_entry_is_stuck(const struct state_entry *e)
{
    return e != NULL && (state_entry_quarantine(e) != NULL || state_entry_aside(e) != NULL);
}

/* Is @e (may be NULL) a revived copy? Not after a flush that has stored exactly the copy. */
static inline bool state_entry_is_revived(const struct state_entry *e)
{
    return e != NULL && state_entry_row(e) != NULL && e->pin->row->revived &&
           (state_entry_dirty(e) || state_entry_needs_reload(e));
}

/* Is @e a mapped row that is known to have all of its DEFAULTs, so that an absent field is NULL? */
bool state_entry_has_defaults(const struct state_entry *e);

/* Must a rewind know whether a command has brought @row back? Increments alone must not bring back a row
 * that is marked as deleted. */
static inline bool state_row_guards_revival(const struct state *s, const struct state_row *row)
{
    return s->level >= LEVEL_ROW_BIRTHS && row->map->def->sql_deleted != NULL;
}

/* Do additions wait for a row of @map that is missing? Its INSERT may be about to commit. */
static inline bool state_row_may_wait(const struct state *s, const struct map *map)
{
    return s->level >= LEVEL_NARROW_DISCARDS && !map->def->creates && map_allows(map, MAP_USE_VALUE);
}

/* Has @e (may be NULL) additions that wait for their row, which is known to be missing? */
static inline bool state_entry_lacks_row(const struct state_entry *e)
{
    return e != NULL && state_entry_row(e) != NULL && state_entry_row(e)->missing;
}

/* The parent in the @n'th reference of a row of @map was deleted before its insert. Does giving up the row's
 * write have the effect of the cascade? Not if the row would get a NULL. Nor if the table may still have it
 * under another parent, which @is_first_row of its key rules out. */
bool state_orphan_can_be_given_up(const struct map *map, size_t n, bool is_first_row);

/* The next refused child @after another (NULL: the first) that the commit of @b gives up, or NULL. */
struct state_quarantine *state_next_outlived_orphan(
    const struct state *s, const struct state_batch *b, const struct state_quarantine *after);

/* Is @e (may be NULL) a blind copy? */
static inline bool state_entry_blind(const struct state_entry *e)
{
    return e != NULL && state_entry_row(e) != NULL && state_entry_row(e)->blind;
}
/* Is @e an event, which no client can read and which is never loaded? */
static inline bool state_entry_is_event(const struct state_entry *e)
{
    return state_entry_row(e) != NULL && state_entry_row(e)->map->kind->appended;
}

/* Replace the mappings, and convert dirty and retained entries. The reference to @maps passes to the state.
 * No batch may be in flight. */
void state_apply_maps(struct state *s, struct maps *maps);
/* The fields of `highest`, `lowest`, `follows` and `reads` that an insert with the @changed_columns must not
 * take from the copy: they may be those of a row that is gone. @changed_columns includes the fields that the
 * insert leaves NULL. @row may be NULL. */
uint64_t state_row_stale_fields(
    const struct state *s, const struct map *map, const struct state_row *row, uint64_t changed_columns);
/* Is @field, which is no key, in that result? The fields of `reads` have no bits: they are unless it is 0. */
static inline bool field_is_stale(const struct map_field *field, uint64_t stale_fields)
{
    return (stale_fields & (field->bit != 0 ? field->bit : UINT64_MAX)) != 0;
}
/* Add the mask @changed_columns to the changed columns of @key, which was just written. */
void state_apply_changed_columns(struct state *s, struct bytes key, uint64_t changed_columns);
/* @key was just written without a mask or sums: the leader has merged the loaded row into its dirty copy. */
void state_apply_merged_row(struct state *s, struct bytes key);
/* The write of @key that was just applied has left a revived copy. */
void state_apply_revived(struct state *s, struct bytes key);
/* Call this before applying a delete of @key that has no mask. Such a delete reports that another program has
 * deleted the row, so our unflushed and retained changes to the row are given up. */
void state_apply_row_gone(struct state *s, struct bytes key);
/* The bit of @exact (see state_apply_flushed) for the row at @place in its batch. */
static inline bool state_row_is_exact(struct bytes exact, size_t place)
{
    return place / 8 < exact.len && (exact.data[place / 8] >> place % 8 & 1) != 0;
}
/* Replace the retained copy of @key by the row that the leader has loaded, unless the key is dirty or its
 * version is not @old_version. A copy that is not retained is dropped instead. The reference to @value passes
 * to the state; NULL: there is no row. */
void state_apply_reload(struct state *s, struct bytes key, uint64_t old_version, struct value *value,
    uint64_t version, uint64_t expires_at_ms);

/* The mask with which @e, which has just entered a batch, is sent: see flush_table_row. 0: there is nothing
 * to send. */
uint64_t state_row_to_send(const struct state_entry *e);
/* The bits that a row which takes the place of a deleted one is sent with, whatever commands have named. */
uint64_t state_row_columns_of_new_life(const struct state_entry *e);
/* Like state_row_to_send, the mask of the writes from the last copy of @e, before its delete. */
uint64_t state_row_last_writes(const struct state_entry *e);
/* May the @changed_columns of @row insert it? An addition may, unless the row is known from an earlier flush:
 * else a busy counter would make its refused children due with each of its batches. */
bool state_row_may_insert(const struct state_row *row, uint64_t changed_columns);
/* May the unflushed writes of @e (may be NULL) insert its row? */
bool state_entry_is_to_be_inserted(const struct state_entry *e);

/* Is @e a clean copy or an absence from before the mappings changed or the database went back in time,
 * or of a key that has gone to a child? Then it must not be used. */
static inline bool state_entry_outdated(const struct state *s, const struct state_entry *e)
{
    if (s->has_foreign && !e->pinned && !state_owns_key(s, state_entry_key(e))) {
        return true;
    }
    if (e->maps_epoch == s->maps_epoch) {
        return false;
    }
    const bool is_of_large_value = value_type_is_large(e->type) || key_is_inner(state_entry_key(e));
    return e->mapped || maps_find(s->maps, state_entry_key(e)) != NULL || (is_of_large_value && !e->pinned);
}
/* Make all clean copies and absences of mapped keys and of large values outdated. Call this after a rewind:
 * the database may lack the row of such a copy, and a write that builds on the copy would update nothing. And
 * the head and the buckets of a large value must be of the same age. */
void state_outdate_copies(struct state *s);
/* Drop outdated entries in a part of the table. @cursor and the result are as in state_scan. */
uint64_t state_drop_outdated(struct state *s, uint64_t cursor, uint32_t steps);

#endif
