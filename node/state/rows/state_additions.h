/* Additions: the parts of a mapped row's change that must reach the database exactly once. These are the sums
 * of its merged columns (proto/maps/sums.h), and the insert of an event. Everything else that a flush writes
 * may be repeated.
 *
 *   open      collects increments; only the newest addition of a row can be open
 *   sent      a batch has closed it. Each batch with the row carries all of its additions that are not stored
 *   stored    that batch is in the database. The addition is retained, apart from the others of its row
 *
 * After a rewind to batch L, an addition
 *   - is stored if the database has the batch that stored it, also one that an earlier rewind has undone;
 *   - is due again if it was first sent after L, or if the present database descends from batch L;
 *   - is otherwise dropped, and counted in state.lost.rows. A database has come back that was given up, and
 *     may have it. An addition that has only bounds is due again instead.
 *
 * A counter can also be set, like any field. Its bit is then among the row's changed columns, and the flush
 * sends the copy's text and ignores the sums. A stored addition remembers that bit instead of state_row.kept:
 * `kept` lasts as long as a key is busy, so any rewind would repeat a set of last week.
 *
 * A whole value, as of an import, also names the fields that it lacks. The first flush may give such an
 * **omitted** field its DEFAULT, which a second would overwrite with NULL or compute anew. So the field's bit
 * is in an addition, too, and a rewind leaves the bit in the row's mask only while that addition is due. */
#ifndef WB_NODE_STATE_ADDITIONS_H
#define WB_NODE_STATE_ADDITIONS_H

#include <stdlib.h>

#include "node/state/rows/state_rows.h"
#include "proto/maps/sums.h"

/* The overhead of an addition, as dirty_bytes and retained_bytes count it. All replicas must agree on it. */
enum { STATE_ADDITION_BYTES = 80 };
/* Beyond this many additions of a row that are not stored, the oldest two are joined. A busy row in
 * quarantine would otherwise grow with each attempt. */
enum { STATE_UNSTORED_MAX = 256 };
/* That number. The simulator replaces this function at link time. */
uint32_t state_unstored_max(void);

/* An addition whose sums have at most this many bytes is in a pool. */
enum { STATE_SMALL_SUMS_BYTES = 8 };

struct state_addition {
    struct pool_mark mark;
    uint32_t len;
    struct list link;   /* in state_row.additions: the oldest first, so the stored ones come first */
    struct list stored; /* in state.retained.additions, by stored_in; empty unless it is stored */
    struct state_row *row;
    uint64_t first_sent; /* the first batch that carried it; 0: it is open */
    uint64_t stored_in;  /* 0: it is not stored */
    uint64_t undone_in;  /* from level 6 on: the first batch that stored it and was undone; 0: none */
    /* The omitted fields. If it is stored, also the counters that the batch has set; CHANGED_MADE for a
     * revival; CHANGED_DELETES for a delete that sets the counters only when its last copy ends. */
    uint64_t set;
    uint8_t sums[]; /* encoded (proto/maps/sums.h); none for an event */
};

static inline struct bytes state_addition_sums(const struct state_addition *a)
{
    return bytes_of(a->sums, a->len);
}

static inline void state_addition_free_memory(struct state_addition *a)
{
    if (a->len <= STATE_SMALL_SUMS_BYTES) {
        pool_free(a);
    } else {
        free(a);
    }
}

/* Add the encoded @sums, which may be empty, to the row of @key, which was just written. @blind: the write
 * was made without knowing the row. */
void state_apply_sums(struct state *s, struct bytes key, struct bytes sums, bool blind);

/* Does @row have an addition that is open; one that is not stored? */
bool state_row_has_open_addition(const struct state_row *row);
bool state_row_has_due_addition(const struct state_row *row);
/* Set @sums to what the database lacks of @row. @has_batch: the database has the row's batch in flight. */
void state_row_due_sums(const struct state_row *row, bool has_batch, struct sums *sums);
/* Set @sums to the due sums that the batch in flight of @row carries. */
void state_row_sent_sums(const struct state_row *row, struct sums *sums);
/* Set @sums to what a flush adds to @row: its due sums, without those of counters that the flush sets. */
void state_row_sums(const struct state_row *row, struct sums *sums);

/* ---- For operators. Both replace the content of @out by a hash (proto/fields.h). ---- */

/* One @part of the state_row_sums of @e, as by sums_to_fields. */
void state_describe_sums(const struct state_entry *e, enum bound_kind part, struct buf *out);
/* The key's columns, and the fields that unflushed writes have set; the result has the bits of these fields,
 * also of those that are now NULL. The value of @row must fit its mapping. */
uint64_t state_describe_changes(const struct state_row *row, struct buf *out);

#endif
