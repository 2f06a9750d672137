/* The record of acknowledged writes that the cache gives up, from level 7 on. Pure.
 *
 * A record is a dirty key of its own: an inner key in the slot of the write, whose value is JSON with the
 * columns of wb.dropped. So it is replicated, retained and written again after a rewind like any write. Only
 * its batch treats it differently, and hands it to wb.flush_dropped (flush/sql/current/dropped.sql).
 *
 * What a batch sends and PostgreSQL does not store is recorded by the batch:
 * flush/tables/table_drop_sql.h. */
#ifndef WB_NODE_STATE_DROPPED_H
#define WB_NODE_STATE_DROPPED_H

#include "node/state/state.h"
#include "proto/inner_key.h"
#include "proto/maps/sums.h"

enum drop_reason {
    DROP_ORPHAN,
    DROP_DUPLICATE,
    DROP_MISSING,
    DROP_DELETED,
    DROP_OPERATOR,
    DROP_MAPPING,
    DROP_IN_DOUBT,
    DROP_INCOMPLETE,
    DROP_ERASED, /* no write: see state_apply_erasure */
};

struct state_row;

/* Writes of one key. Borrowed. */
struct dropped_write {
    enum drop_reason reason;
    const char
        *detail; /* may be NULL. It becomes replicated state: its text can change only with the level */
    struct bytes key;
    const struct map *map; /* NULL: a key of wb.entry */
    uint8_t type;
    const struct value *value; /* NULL: a delete */
    bool remakes;              /* the value follows a delete of its row */
    uint64_t expires_at_ms;
    uint64_t changed_columns; /* of a mapped key */
    struct sums sums;         /* likewise */
    /* state_add_record dates the record back by this, so that it sorts before another one of its key. */
    uint32_t earlier_ms;
    /* Evidence for wb.apply_dropped. */
    const struct id_marks *doubts; /* may be NULL: name the fields whose ids these marks doubt */
    const struct state_row *row;   /* NULL: the record has no evidence */
    bool row_goes_on;              /* the key stays dirty, so newer writes can overtake the record */
};

/* The key of a record about @key. @serial tells the records of one key apart. */
struct bytes dropped_key(struct bytes key, uint64_t serial, struct inner_key *room);
/* The value of the record @record_key, for the caller. */
struct value *dropped_value(const struct dropped_write *w, struct bytes record_key, uint64_t stamp_ms);

/* Add the record of @w, with a @serial as for dropped_key. */
struct state_entry *state_add_record(struct state *s, const struct dropped_write *w, uint64_t serial);

/* Queue a record that makes its batch delete the records of @key. Like any record, it follows the earlier
 * ones, and is written again after a rewind. False: a split has given the key to another group. */
bool state_apply_erasure(struct state *s, struct bytes key);

#define DROP_ALL_COLUMNS UINT64_MAX

/* Record the unflushed writes of @e to the @columns (a mask), if it has any. The caller then removes them.
 * What a batch in flight has gets a record of its own. So do sums in doubt that the old server has got. */
void state_give_up(struct state *s, const struct state_entry *e, uint64_t columns, enum drop_reason reason,
    const char *detail);
/* The batch of @e has committed. If its writes were given up meanwhile, take that record back: the batch has
 * stored them, or has made a record itself. */
void state_dropped_flushed(struct state *s, const struct state_entry *e);

#endif
