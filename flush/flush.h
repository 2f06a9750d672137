/* The data that the node, the flush's core and its shell exchange: rows, batches, the fence, errors. */
#ifndef WB_FLUSH_FLUSH_H
#define WB_FLUSH_FLUSH_H

#include <stdbool.h>

#include "proto/base/buf.h"
#include "proto/limits.h"
#include "proto/maps.h"
#include "proto/value_type.h"

/* ---- Rows and batches ---- */

/* One key's newest value, to be upserted or deleted. Borrows from the cache state. */
struct flush_row {
    struct bytes key;
    struct bytes value; /* of a hash: its encoded fields (proto/fields.h) */
    uint8_t type;       /* enum value_type */
    bool deleted;
    uint64_t version;
    uint64_t expires_at_ms; /* since 1970; 0: never */
};

/* A row of a mapped table. Its mapping is not broken and allows the write, and its value fits the mapping. */
struct flush_table_row {
    const struct map *map;
    struct flush_row row;
    /* A write: the bits of the fields to update, NAMED_EXPIRY, NAMED_MADE, NAMED_NEW; not 0. With
     * NAMED_DELETED, the row is deleted with the batch's deletes, and inserted after them.
     * A delete: NAMED_DELETED, or NAMED_EXPIRED if the row must stay unless it expires at row.expires_at_ms
     * or earlier. */
    uint64_t named;
    uint32_t place; /* its bit in flusher_events.stored */
};

/* What every fenced transaction writes into the group's fence row, for SQL readers. */
struct flush_heartbeat {
    int64_t fresh_as_of_us;      /* since 1970, by the server's clock; 0: unchanged */
    uint64_t quarantined;        /* keys */
    uint64_t lost;               /* rows, until an operator acknowledges them */
    bool recovering;             /* the database went back in time, and does not have all rows again yet */
    struct flush_shared *shared; /* NULL, except perhaps for flusher_ops.heartbeat */
};

/* A group of the same cluster that has no connection. It is confirmed, and gets its fresh_as_of, if its fence
 * row is not locked, and all else is as said here. */
struct flush_resting {
    uint32_t group;
    uint64_t term, epoch, last_batch;
    int64_t server_us; /* when the server started; 0: any server */
    struct flush_heartbeat heartbeat;
    bool confirmed; /* set by the flusher */
};

/* The groups that share a fence heartbeat. The flusher borrows it until the heartbeat has ended. */
struct flush_shared {
    struct flush_resting *rows;
    uint32_t n;
    int64_t server_us; /* set by the flusher, if it confirms a row */
    int64_t clock_us;  /* of heartbeat_done; 0 before */
};

/* The rows of one batch as PostgreSQL's binary arrays, sorted by key. Owned, so the cache may change. */
struct flush_batch {
    uint64_t id;          /* the log index of its FlushBegin */
    uint64_t predecessor; /* the batch that the fence row must name before */
    bool isolate;         /* find the rows that the database refuses, and write the others */
    /* Do not wait for the locks of others: fail with SQLSTATE_LOCKED, or, if isolating, leave out the rows
     * that need such a lock, and report them as faults with that code. */
    bool yields;
    /* It yields and is isolating, and such locks are likely: look for them first. A row that takes longer
     * than the statement timeout counts as locked. */
    bool contended;
    bool retry; /* its rows were refused before: try each one, however many fail */
    struct flush_heartbeat heartbeat;
    uint32_t upserts;
    uint32_t hashes; /* of the upserts */
    uint32_t deletes;
    struct buf keys;     /* bytea[] */
    struct buf values;   /* bytea[], NULL for a hash */
    struct buf versions; /* int8[] */
    struct buf expires;  /* timestamptz[], NULL for never */
    struct buf fields;   /* bytea[], JSON text (fields_json.h), NULL for a string; empty without hashes */
    struct buf deleted;  /* bytea[]: keys to delete */
    /* In no order. Borrowed until flusher_ops.send returns. Their mappings equal those of the fence_row. */
    const struct flush_table_row *table_rows;
    uint32_t n_table_rows;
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
    uint64_t since_ms; /* since 1970: the oldest write that the database does not have */
    uint64_t refused_ms;
    uint32_t attempts;
    const char *sqlstate;
    const char *message;
};
/* The quarantine copy: it replaces all rows of the group in table quarantine. */
struct flush_quarantine {
    const struct flush_quarantined *rows;
    uint32_t n;
};
enum { FLUSH_QUARANTINE_ROWS_MAX = 10000 }; /* more are not copied */

/* ---- The fence ---- */

/* The cluster and the group, as the fence row names them. */
struct flush_identity {
    uint8_t cluster_id[CLUSTER_ID_BYTES];
    uint32_t group_count;
    uint32_t group;
    uint64_t version_base;
};

/* The fence row at the moment when it was acquired. */
struct fence_row {
    uint64_t epoch;      /* the new one */
    uint64_t last_batch; /* decides every COMMIT whose result is unknown */
    int64_t clock_us;    /* the server's clock_timestamp(), since 1970 */
    int schema_version;
    struct maps *maps; /* borrowed; NULL: generation 0 */
    /* The last_batch of every group, by its number; UINT64_MAX if it has no row. Borrowed; may be NULL. */
    const uint64_t *last_batches;
};

/* What a new cluster finds in the database before it claims it. */
enum flush_inspection {
    FLUSH_DB_EMPTY,   /* no fence rows; the schema may exist */
    FLUSH_DB_OURS,    /* the fence rows are this cluster's */
    FLUSH_DB_FOREIGN, /* another cluster's */
};
struct flush_inspected {
    enum flush_inspection found;
    uint8_t cluster_id[CLUSTER_ID_BYTES]; /* unless empty, as the next one */
    uint32_t group_count;
    uint64_t version_ceiling; /* above every version that the found cluster has written; 0 when empty */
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
    bool in_rows;      /* the batch's own rows caused it, behind the fence */
    uint64_t hidden;   /* a hash of what was left out of the message, or 0 */
    char message[512]; /* one line: what happened, and, if that is known, what to do */
};

#endif
