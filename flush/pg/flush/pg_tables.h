/* Send the rows of a batch with mapped tables, or of a contended one, and read their results. The owner
 * (pg_flusher.c) sends BEGIN, the fence and COMMIT around them. A shell. Threading: the loop's thread. */
#ifndef WB_FLUSH_PG_TABLES_H
#define WB_FLUSH_PG_TABLES_H

#include "flush/pg/flush/pg_fence.h"

/* The statements of each mapping: write, delete, and the lock for each. */
enum { PG_TABLES_STATEMENTS = 4 };

/* What the batches of one connection share. */
struct pg_tables {
    struct pg_connection *conn;
    const struct pg_fence *fence; /* for its SQL */
    struct maps *maps;            /* of the acquire; may be NULL */
    bool prepared[SCHEMA_SQL_COUNT + PG_TABLES_STATEMENTS * MAPS_MAX];
};

/* Send the check that no mapping and no mapped table has changed. Returns the number of statements. */
int pg_tables_send_check(struct pg_tables *t);

/* Send one statement that sets the lock timeout of the transaction: short if it @yields, else the usual. */
void pg_tables_send_patience(struct pg_tables *t, bool yields);

/* Reclassify an error of a statement that runs the application's triggers or defaults: one that would halt
 * the group, as a missing function does, only refuses rows. */
void pg_tables_blame_rows(struct flush_error *error);
/* The same for the statement that locks the tables: one of them is gone, or forbidden. */
void pg_tables_blame_mappings(struct flush_error *error);

struct pg_table_batch;

/* @batch is borrowed until pg_table_batch_send_rows returns. @again: the open transaction has had it before,
 * with more rows. */
struct pg_table_batch *pg_table_batch_create(
    struct pg_tables *t, const struct flush_batch *batch, bool again);
void pg_table_batch_destroy(struct pg_table_batch *b); /* NULL is allowed */

/* For a batch that does not yield: send one statement that locks the tables. Its result is the owner's. */
void pg_table_batch_send_lock(struct pg_table_batch *b);
/* Send the rows; a sync must follow. Their results go to pg_table_batch_result as long as the batch is
 * pending. An isolating batch sends further tries from there. False: close the connection. */
void pg_table_batch_send_rows(struct pg_table_batch *b);
bool pg_table_batch_pending(const struct pg_table_batch *b);
bool pg_table_batch_result(struct pg_table_batch *b, const PGresult *result, struct flush_error *error);

/* The outcome, borrowed from @b: for flusher_events.stored, or for flusher_events.isolated. Nothing is
 * known to be exact after more than one try. */
struct bytes pg_table_batch_exact(const struct pg_table_batch *b);
const struct flush_fault *pg_table_batch_faults(struct pg_table_batch *b, uint32_t *n, uint32_t *tries);

#endif
