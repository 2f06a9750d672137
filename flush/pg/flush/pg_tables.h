/* Send the rows of a batch that has rows of mapped tables, is contended (see flush_batch), or that
 * wb.flush_isolate cannot search, and read their results. The owner (pg_flusher.c) sends BEGIN, the fence
 * check and COMMIT around these rows. A shell. Threading: the loop's thread. */
#ifndef WB_FLUSH_PG_TABLES_H
#define WB_FLUSH_PG_TABLES_H

#include "flush/pg/flush/pg_statements.h"

/* The statements of each mapping (table_write_sql.h). */
enum pg_tables_statement {
    PG_TABLES_WRITE, /* or append */
    PG_TABLES_UPDATE,
    PG_TABLES_INSERT,
    PG_TABLES_WRITE_SUMS,
    PG_TABLES_UPDATE_SUMS,
    PG_TABLES_DELETE,
    PG_TABLES_LOCK_TO_WRITE,
    PG_TABLES_LOCK_TO_DELETE,
    PG_TABLES_FIND_ORPHANS,
    PG_TABLES_STATEMENTS
};

/* What the batches of one connection share. */
struct pg_tables {
    struct pg_connection *conn;
    const struct pg_fence *fence; /* for its SQL */
    const struct pg_holder *holder;
    struct maps *maps; /* the mappings read with the fence; may be NULL */
    uint64_t checks;   /* calls of pg_tables_send_check */
    bool prepared[SCHEMA_SQL_COUNT + PG_TABLES_STATEMENTS * MAPS_MAX];
};

/* Send the check that no mapping and no mapped table has changed. Returns the number of statements. */
int pg_tables_send_check(struct pg_tables *t);

/* Send one statement that sets the transaction's lock timeout: short if the batch @yields, else the session's
 * normal timeout. */
void pg_tables_send_patience(struct pg_tables *t, bool yields);

/* Reclassify an error of a statement that runs the application's triggers or defaults. An error that would
 * otherwise halt the group, such as a missing function, gets the class ROW. */
void pg_tables_blame_rows(struct flush_error *error);
/* Reclassify an error of the statement that locks the tables. A missing table or a missing right gets the
 * class MAPS. */
void pg_tables_blame_mappings(struct flush_error *error);

struct pg_table_batch;

/* @batch is borrowed until pg_table_batch_send_rows returns. @again means that the open transaction has
 * already tried this batch, with rows that have since been set aside. */
struct pg_table_batch *pg_table_batch_create(
    struct pg_tables *t, const struct flush_batch *batch, bool again);
void pg_table_batch_destroy(struct pg_table_batch *b); /* NULL is allowed */

/* Send one statement that locks the batch's tables. The owner calls this for a batch that does not yield, and
 * handles the result itself. */
void pg_table_batch_send_lock(struct pg_table_batch *b);
/* Send the rows; a sync must follow. While pg_table_batch_pending is true, pass each result to
 * pg_table_batch_result, which sends the further tries of an isolating batch. If that returns false, close
 * the connection. */
void pg_table_batch_send_rows(struct pg_table_batch *b);
bool pg_table_batch_pending(const struct pg_table_batch *b);
bool pg_table_batch_result(struct pg_table_batch *b, const PGresult *result, struct flush_error *error);
/* Is the next result of the pending batch that of a table's rows? *@map is then NULL for table entry. */
bool pg_table_batch_runs(const struct pg_table_batch *b, const struct map **map);

/* The arguments for flusher_events.stored and for flusher_events.isolated, borrowed from @b. The bitmap of
 * exact rows is empty if the batch took more than one try. */
struct flush_outcome pg_table_batch_outcome(const struct pg_table_batch *b);
const struct flush_fault *pg_table_batch_faults(struct pg_table_batch *b, uint32_t *n, uint32_t *tries);

#endif
