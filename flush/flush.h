/* The data that the node, the flush's core and its shell exchange: rows, batches, the fence, errors. */
#ifndef WB_FLUSH_FLUSH_H
#define WB_FLUSH_FLUSH_H

#include <stdbool.h>

#include "proto/base/buf.h"
#include "proto/id_marks.h"
#include "proto/limits.h"
#include "proto/maps/maps.h"
#include "proto/progress.h"
#include "proto/servers.h"
#include "proto/slot.h"
#include "proto/value_type.h"

/* ---- Rows and batches ---- */

/* One key's newest value, to be upserted or deleted. Borrows from the cache state. */
struct flush_row {
    struct bytes key;
    struct bytes value; /* unless it is a string: its encoded fields (proto/fields.h) */
    uint8_t type;       /* enum value_type */
    bool deleted;
    bool is_new; /* a hint: table entry probably lacks the key. Only from schema version 8 on */
    uint64_t version;
    uint64_t expires_at_ms; /* since 1970; 0: never */
};

/* A row of a mapped table. The caller has checked that the mapping is not broken, that the mapping allows
 * this write, and that the value fits the mapping. */
struct flush_table_row {
    const struct map *map;
    struct flush_row row;
    /* A mask of the changed columns, with the CHANGED_* flags of proto/maps/maps.h.
     *   - A write (never 0): a bit for each field to update, and any of CHANGED_EXPIRY, CHANGED_MADE and
     *     CHANGED_NEW. With the flag of a delete as well, the row is deleted and then inserted again. With
     *     CHANGED_BARE as well as CHANGED_MADE, an insert gives the unchanged columns their defaults, and a
     *     row that is marked as deleted stays as it is.
     *   - An event: CHANGED_MADE. Its key has its time (map_split_event_key).
     *   - A delete: CHANGED_DELETED deletes the row in any case; CHANGED_EXPIRED alone deletes it only if its
     *     expiry in the database is expired_by_ms or earlier. */
    uint64_t changed_columns;
    /* Not 0: the delete is a soft one or an expiry, and follows a write with this mask. The value, the expiry
     * and the sums are those of that write. */
    uint64_t last_writes;
    uint64_t nulls; /* the absent fields that an insert leaves NULL: see NULLS_ALL */
    uint64_t expired_by_ms;
    uint64_t made_ms; /* for the column of `created`, since 1970; 0: the time of the flush */
    /* The rounds of the batch (tables/table_write.h) in which the row is deleted, and written. */
    uint32_t delete_round, write_round;
    bool blind;         /* with CHANGED_BARE: the copy is a guess, and need not be compared with the row */
    bool lacks_fields;  /* the value lacks fields of the copy, so the row is never reported as exact */
    bool marks_expiry;  /* a soft delete with CHANGED_DELETED also sets the row's expiry to the present */
    bool hides_at_once; /* the write of last_writes marks the row as deleted, so it is never live */
    bool spares_lapsed; /* with CHANGED_BARE, that write does not even bring back a row that has expired */
    bool awaits_row; /* if the row is missing, refuse the write (SQLSTATE_MISSING) instead of giving it up */
    bool awaits_parent; /* refuse the write, as a foreign key would if the row's parent were missing */
    /* Encoded (proto/maps/sums.h): what to add to counters. Their bits are among the changed columns. A
     * counter with its bit and without a sum is set to its text. An insert gives every other counter its
     * default plus its sum, never its text, which only tells whether the row was stored exactly. */
    struct bytes sums;
    uint32_t place; /* the row's position in the batch: its bit in the bitmap of flusher_events.stored */
};

static inline bool flush_table_row_deletes(const struct flush_table_row *r)
{
    return r->row.deleted || (r->changed_columns & CHANGED_DELETES) != 0;
}

/* The round in which @r is written. The insert of a row that is deleted first is never in the delete's
 * round. */
static inline uint32_t flush_table_row_write_round(const struct flush_table_row *r)
{
    return flush_table_row_deletes(r) && r->write_round <= r->delete_round ? r->delete_round + 1
                                                                           : r->write_round;
}

/* What every fenced transaction writes into the group's fence row, for SQL readers. */
struct flush_heartbeat {
    int64_t fresh_as_of_us; /* since 1970, by the server's clock; 0: unchanged */
    uint64_t quarantined;   /* the number of quarantined keys */
    uint64_t lost;          /* rows that a rewind could not restore; an operator resets the count */
    bool recovering;        /* the database went back in time, and does not have all rows again yet */
    /* Groups without a connection whose fence rows this heartbeat also checks, or NULL. Only
     * flusher_ops.heartbeat uses it. */
    struct flush_shared *shared;
    struct progress progress; /* only in a batch and its finish, and only if the schema has the column */
};

/* A resting group (one without a connection) whose fence row is checked by another group's heartbeat. The
 * flusher confirms the group, and advances its fresh_as_of, if the fence row is not locked and still has the
 * values given here. */
struct flush_resting {
    uint32_t group;
    uint64_t term, epoch, last_batch;
    int64_t server_us; /* confirm only on the server that started at this time; 0: on any server */
    struct flush_heartbeat heartbeat;
    bool confirmed; /* set by the flusher */
};

/* The resting groups that share a fence heartbeat. The flusher borrows this struct until the heartbeat has
 * ended. */
struct flush_shared {
    struct flush_resting *rows;
    uint32_t n;
    int64_t server_us; /* the server's start time; set by the flusher if it confirms a row */
    int64_t clock_us;  /* the clock that heartbeat_done reported; 0 before that event */
};

/* The rows of one batch as PostgreSQL's binary arrays, sorted by key. The arrays are copies, so the cache may
 * change while the batch is being written. */
struct flush_batch {
    uint64_t id;          /* the log index of its FlushBegin */
    uint64_t predecessor; /* the last_batch that the fence row must have before this batch */
    bool isolate;         /* find the rows that the database refuses, and write the others */
    /* The batch waits only briefly for locks of other applications. After that wait, an ordinary batch fails
     * with SQLSTATE_LOCKED; an isolating batch leaves out the locked rows, and reports them as faults with
     * that code. */
    bool yields;
    /* Locks of other applications are likely, so probe for locked rows before writing. A row that takes
     * longer than the statement timeout counts as locked. Implies `isolate` and `yields`. */
    bool contended;
    bool retry;         /* the rows come from the quarantine: try each, even if many rows of its table fail */
    bool hurried;       /* other tables wait behind a backlog: give up soon on a table that refuses rows */
    unsigned search_ms; /* give up on a table that refuses rows after this long; 0: never */
    struct flush_heartbeat heartbeat;
    uint32_t upserts;
    uint32_t hashes; /* how many of the upserts have fields: all that are no strings */
    bool has_types;  /* some upsert is a set, a sorted set or a list */
    uint32_t deletes;
    struct buf keys;   /* bytea[] */
    struct buf values; /* bytea[]; NULL for a hash; for a set, a sorted set or a list, the name of its type */
    struct buf versions; /* int8[] */
    struct buf expires;  /* timestamptz[], NULL for never */
    struct buf fields;   /* bytea[], JSON text (fields_json.h), NULL for a string; empty without hashes */
    struct buf news;     /* bool[]: flush_row.is_new; without any bytes unless a plain INSERT pays */
    struct buf deleted;  /* bytea[]: keys to delete */
    struct buf dropped;  /* bytea[]: records for wb.dropped, as JSON; without any bytes if there are none */
    uint32_t n_dropped;
    /* The rows of mapped tables, unsorted, and borrowed until flusher_ops.send returns. Their mappings equal
     * fence_row.maps of the last acquire. */
    const struct flush_table_row *table_rows;
    uint32_t n_table_rows;
    uint32_t n_built; /* private to flush_batch.c, like the next */
    struct sorted_row *sorted;
};

/* What the database has made of the mapped rows of a batch. Borrowed. */
struct flush_outcome {
    struct bytes exact; /* a bit for each place: the row is stored exactly as it was sent; may be too short */
    uint32_t duplicates; /* the events that were skipped, as `discards` allows */
};

/* ---- Quarantine ---- */

/* A row that the database refused. Borrowed from the event. */
struct flush_fault {
    struct bytes key;
    char sqlstate[6];
    const char *message; /* one line */
};

/* One row of the quarantine copy. Borrowed. */
struct flush_quarantined {
    struct bytes key;
    struct bytes value;
    uint8_t type; /* enum value_type */
    bool deleted;
    uint64_t version;
    uint64_t since_ms; /* since 1970: the time of the key's oldest write that the database lacks */
    uint64_t refused_ms;
    uint32_t attempts;
    const char *sqlstate;
    const char *message;
    struct bytes sums; /* a hash with what waits to be added to each counter (sums_to_fields); may be empty */
};
/* The quarantine copy: the group's quarantined keys, for SQL readers. A new copy replaces all rows of the
 * group in table quarantine. */
struct flush_quarantine {
    const struct flush_quarantined *rows;
    uint32_t n;
};
enum { FLUSH_QUARANTINE_ROWS_MAX = 10000 }; /* further rows are not copied */

/* ---- The fence ---- */

/* The cluster and the group, as the fence row names them. */
struct flush_identity {
    uint8_t cluster_id[CLUSTER_ID_BYTES];
    uint32_t group_count; /* at the cluster's birth */
    uint32_t group;
    uint64_t version_base;
    /* Only for an acquire: how many groups this group knows to exist. The acquire first gives each of them
     * that has no fence row a copy of its origin's row. */
    uint32_t groups_known;
};

/* A group that has split off may lack a fence row: just after the split, or if the database went back to
 * before it. The row of its nearest ancestor then describes its keys, too. Return the group whose row
 * describes @group, if the first @rows groups have rows. @rows is at least @born. */
static inline uint32_t flush_describing_group(uint32_t born, uint32_t rows, uint32_t group)
{
    while (group >= rows) {
        group = slot_origin(born, group);
    }
    return group;
}

/* The server that a connection has reached. All zero: not known. */
struct flush_server {
    struct server_id id;
    uint64_t started_s; /* since 1970; differs between copies of a server that run at the same time */
};

/* The fence row at the moment when it was acquired. */
struct fence_row {
    uint64_t epoch;      /* the epoch that this acquire has written */
    uint64_t last_batch; /* the group's newest batch that the database has committed */
    int64_t clock_us;    /* the server's clock_timestamp(), since 1970 */
    /* A hash of the server's start time, and of the file of the fence rows. A restore or failover changes
     * it, so one incarnation never goes back in time. 0: not known. */
    uint64_t incarnation;
    struct id_survey ids; /* borrowed */
    int schema_version;
    struct flush_server server;
    struct progress progress; /* of last_batch, if that has recorded any */
    struct maps *maps;        /* borrowed; NULL: generation 0 */
    /* The last_batch of every group, indexed by group; UINT64_MAX for a group without a fence row. Borrowed;
     * may be NULL. */
    const uint64_t *last_batches;
    uint32_t n_last_batches; /* at least the number of groups at birth */
};

/* What a new cluster finds in the database before it claims it. */
enum flush_inspection {
    FLUSH_DB_EMPTY,   /* no fence rows; the schema may exist */
    FLUSH_DB_OURS,    /* the fence rows are this cluster's */
    FLUSH_DB_FOREIGN, /* the fence rows are another cluster's */
};
struct flush_inspected {
    enum flush_inspection found;
    /* The next two fields describe the cluster that owns the fence rows; not set for FLUSH_DB_EMPTY. */
    uint8_t cluster_id[CLUSTER_ID_BYTES];
    uint32_t group_count;
    uint64_t version_ceiling; /* above every version that the found cluster has written; 0 when empty */
    bool may_have_flag;       /* nodes of the found cluster run with --adopt, or may do so */
};

/* ---- Errors ---- */

enum flush_error_class {
    FLUSH_ERROR_OUTAGE, /* connection, shutdown, resources, read-only, in recovery: back off, and try again */
    FLUSH_ERROR_TRANSIENT,   /* deadlock, serialization: try again */
    FLUSH_ERROR_ROW,         /* data or constraint: some row of the batch is bad */
    FLUSH_ERROR_FENCED,      /* the fence row has another term, epoch or cluster */
    FLUSH_ERROR_PREDECESSOR, /* the batch before this one failed */
    FLUSH_ERROR_HALT,        /* needs an operator: a missing permission, table, column or row, another schema
                                version or cluster */
    FLUSH_ERROR_MAPS,        /* the mappings or their tables have changed since the fence was acquired */
};
struct flush_error {
    enum flush_error_class class;
    char sqlstate[6];  /* "" if the connection itself failed */
    bool in_rows;      /* the error came from writing the batch's rows or from COMMIT, not the fence check */
    uint64_t hidden;   /* a hash of the full message, to compare errors whose `message` omits details; or 0 */
    char message[512]; /* one line: what happened, and what to do if that is known */
};

#endif
