/* The operations on the fence rows and their schema: inspect, claim, acquire and migrate. Each operation is a
 * few pipelines on one pg_connection. The owner (pg_flusher.c, pg_migrator.c) passes the results in, and
 * learns when the operation has ended. A connection runs one operation at a time. */
#ifndef WB_FLUSH_PG_FENCE_H
#define WB_FLUSH_PG_FENCE_H

#include "flush/pg/pg_connection.h"
#include "flush/schema.h"

enum pg_fence_operation {
    PG_FENCE_NONE,
    PG_FENCE_INSPECT,
    PG_FENCE_CLAIM,
    PG_FENCE_ACQUIRE,
    PG_FENCE_MIGRATE
};
enum pg_fence_step { PG_FENCE_CONTINUE, PG_FENCE_DONE, PG_FENCE_FAILED };
enum { PG_FENCE_RESULTS_MAX = 32, PG_FENCE_ENDED_MAX = 8 };

struct pg_fence {
    /* Set by pg_fence_init; owned. */
    char *sql[SCHEMA_SQL_COUNT];
    char *schema_name; /* as configured */
    char *schema;      /* quoted */
    char *state_table; /* quoted */
    /* The request. The owner sets it before pg_fence_begin. */
    enum pg_fence_operation operation;
    struct flush_identity id;        /* inspect: only cluster_id */
    struct flush_inspected expected; /* claim */
    uint64_t term;                   /* acquire */
    bool end_holders;   /* acquire: first terminate the group's backends that keep the fence row locked */
    bool spares_entry;  /* acquire: prepare no statement on table entry, which others may have locked */
    int wanted_version; /* migrate: apply one step if the schema is older */
    /* The outcome: `inspected` or `row`, or else `error`. */
    struct flush_inspected inspected;
    struct fence_row row;                /* owns its maps, until the next acquire has succeeded */
    struct buf id_rows;                  /* of row.ids */
    uint64_t last_batches[LIMIT_GROUPS]; /* the storage of row.last_batches */
    int32_t max_connections;             /* acquire: see SCHEMA_SELECT_FENCE */
    struct flush_error error;
    int ended[PG_FENCE_ENDED_MAX]; /* acquire: process IDs of terminated backends; set even after a failure */
    int n_ended;
    int version;   /* migrate: the schema's version, even after a failure; 0: unknown, or another cluster's */
    bool migrated; /* migrate: a step was applied */
    /* Private. */
    int pipeline;                            /* the number of the current pipeline, from 0 */
    PGresult *results[PG_FENCE_RESULTS_MAX]; /* of the current pipeline; owned */
    int n_results;
};

/* Statements that an acquire prepares for the batches. */
#define PG_STATEMENT_BEGIN             "wb_begin"
#define PG_STATEMENT_ADVANCE           "wb_advance"
#define PG_STATEMENT_UPSERT            "wb_upsert"
#define PG_STATEMENT_UPSERT_HASHES     "wb_upsert_hashes"
#define PG_STATEMENT_DELETE            "wb_delete"
#define PG_STATEMENT_ISOLATE           "wb_isolate"
#define PG_STATEMENT_QUARANTINE_DELETE "wb_mirror_delete"
#define PG_STATEMENT_QUARANTINE        "wb_mirror"
#define PG_STATEMENT_COMMIT            "wb_commit"

/* Return the number of the advisory lock that each flush transaction of the group holds in shared mode, so
 * that a new leader finds their backends in pg_locks. The number depends only on the quoted @schema, the
 * cluster and the group, and must be the same in all releases. */
uint64_t pg_fence_lock(const char *schema, const struct flush_identity *id);

/* @schema is a valid name, and is copied. */
void pg_fence_init(struct pg_fence *f, const char *schema);
void pg_fence_deinit(struct pg_fence *f);

/* Send the first pipeline on the ready connection @c. */
void pg_fence_begin(struct pg_fence *f, struct pg_connection *c);
/* Pass in each result (the call takes it over) and each answered sync. After PG_FENCE_FAILED the owner must
 * close the connection. */
enum pg_fence_step pg_fence_result(struct pg_fence *f, PGresult *result);
enum pg_fence_step pg_fence_synced(struct pg_fence *f, struct pg_connection *c);
/* Drop the operation, whether it has ended or not. */
void pg_fence_reset(struct pg_fence *f);

#endif
