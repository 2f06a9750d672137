/* Entries that are rows of mapped tables (proto/maps.h). Others write these tables, too, so the flush writes
 * only the columns that commands have named, and the row that results can differ from the copy in memory. */
#ifndef WB_NODE_STATE_ROWS_H
#define WB_NODE_STATE_ROWS_H

#include "node/state/state.h"

enum {
    PAST_WRITTEN = 1,      /* commands have named something since its last flush */
    PAST_DELETING = 2,     /* its batch deletes it */
    PAST_DELETE_AGAIN = 4, /* the database lacks a delete that was flushed */
    PAST_AWAITED = 8,      /* a rewind has undone it, and other rows may have to wait for it */
    PAST_STORING = 16,     /* its batch leaves a row */
    PAST_ENDING = 32,      /* its batch has a delete as the last write, even if there is no row to delete */
    PAST_EXCLUSIVE = 64,   /* it was once made as NAMED_NEW: the application inserts such keys, too */
    PAST_DOUBTFUL = 128,   /* it is counted in `lost`, because nobody knows whose row the database has */
};

/* What a rewind must know of the flushes of a row: see state_order.h. 0 stands for none. */
struct row_past {
    struct row_lives lives;
    uint64_t deleted_us; /* the time of its last delete */
    /* Only in tables that cascades can reach; flushes that only repeat others do not count: */
    uint64_t previous_in; /* the batch of its last flush but one */
    uint64_t flushed_us;  /* the time of its last flush */
    uint64_t since_us;    /* the time of its earliest flush that was undone, or an earlier one */
    uint64_t flags;
};

/* What an entry of a mapped key has while it is dirty or retained. */
struct state_row {
    struct state_entry *entry;
    const struct map *map; /* of state.maps */
    /* What writes have named: */
    uint64_t changed;   /* those that are in no batch yet */
    uint64_t batched;   /* those of its batch in flight */
    uint64_t kept;      /* those that were flushed since it has been retained */
    bool restated;      /* the copy may differ from the row: load that before the copy is used */
    bool incomplete;    /* restated, and it may lack fields: an increment would count from 0 */
    struct list reload; /* local: in state.reloads, or empty */
    struct list undone; /* with PAST_AWAITED: in state.remakes if PAST_DELETE_AGAIN, else in state.rewrites */
    struct row_past past;
};

/* Must the row be deleted before it is written? */
bool state_row_is_remake(const struct state_row *row);

static inline bool state_entry_restated(const struct state_entry *e)
{
    return state_entry_row(e) != NULL && state_entry_row(e)->restated;
}

/* Replace the mappings; takes over the reference. Dirty and retained entries are converted. */
void state_apply_maps(struct state *s, struct maps *maps);
/* Add @named to the mask of @key, which was just written. */
void state_apply_named(struct state *s, struct bytes key, uint64_t named);
/* Call this before a delete of @key that names nothing: others have deleted the row, and with it what was
 * written to it. */
void state_apply_row_gone(struct state *s, struct bytes key);
/* state_apply_flushed, for a batch with mapped rows. Those without their bit in @exact (see log.proto) are
 * restated, unless they were written since. */
bool state_apply_flushed_exact(struct state *s, uint64_t batch, uint64_t predecessor, struct bytes exact);
/* Put a row in the place of the retained copy of @key, unless that is dirty, or its version is not
 * @old_version. Takes over the reference to @value; NULL: there is no row. */
void state_apply_reload(struct state *s, struct bytes key, uint64_t old_version, struct value *value,
    uint64_t version, uint64_t expires_at_ms);

/* The mask with which @e, which has just entered a batch, is sent: see flush_table_row. 0: there is nothing
 * to send. */
uint64_t state_row_to_send(const struct state_entry *e);

/* Is @e a clean copy or an absence that was made under other mappings? It must not be used. */
static inline bool state_entry_outdated(const struct state *s, const struct state_entry *e)
{
    return e->maps_epoch != s->maps_epoch && (e->mapped || maps_find(s->maps, state_entry_key(e)) != NULL);
}
/* Drop outdated entries in a part of the table. @cursor and the result are as in state_scan. */
uint64_t state_drop_outdated(struct state *s, uint64_t cursor, uint32_t steps);

#endif
