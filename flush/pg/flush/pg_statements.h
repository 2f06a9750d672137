/* Send the statements of a fenced transaction, which an acquire has prepared (pg_fence.h), with parameters
 * from our structs. libpq copies the parameters: nothing is borrowed after return. A shell. Threading: the
 * loop's thread. */
#ifndef WB_FLUSH_PG_STATEMENTS_H
#define WB_FLUSH_PG_STATEMENTS_H

#include "flush/pg/flush/pg_fence.h"

/* What each fenced transaction presents to prove that this connection holds the fence. */
struct pg_holder {
    struct flush_identity id;
    uint64_t epoch;
    uint64_t lock;         /* pg_fence_lock() */
    const char *sums_sql;  /* SCHEMA_UPDATE_QUARANTINE_SUMS, borrowed; NULL if the schema is too old for it */
    const char *typed_sql; /* SCHEMA_UPSERT_TYPED, likewise */
    const char *advance_sql; /* SCHEMA_ADVANCE_BATCH, borrowed */
    const char *insert_sql;  /* SCHEMA_INSERT_NEW, borrowed */
    char *const *unprepared; /* pg_fence.sql if the acquire has spared table entry; else NULL */
};

/* Check that @holder holds the fence and that the last batch is @predecessor; then store @batch and
 * @heartbeat in the fence row. For a heartbeat, @batch equals @predecessor. Sends one statement, whose result
 * is the server's clock. */
void pg_send_advance(struct pg_connection *c, const struct pg_holder *holder, uint64_t predecessor,
    uint64_t batch, const struct flush_heartbeat *heartbeat);
/* Upsert the rows in @ps, which has the parameters of SCHEMA_UPSERT, SCHEMA_UPSERT_TYPED or
 * SCHEMA_INSERT_NEW. Sends one statement. */
void pg_send_upsert(struct pg_connection *c, const struct pg_holder *holder, const struct pg_params *ps);
/* Likewise for SCHEMA_DELETE. */
void pg_send_delete(struct pg_connection *c, const struct pg_holder *holder, const struct pg_params *ps);
/* Upsert and delete the rows of @b. Returns the number of statements. */
int pg_send_rows(struct pg_connection *c, const struct pg_holder *holder, const struct flush_batch *b);
/* Like pg_send_rows, but the server skips the rows that it refuses with a SQLSTATE matching @refusals
 * (flush_error_row_pattern()), and returns these rows as the last statement's result. @immediate is the text
 * of SCHEMA_CONSTRAINTS_IMMEDIATE. Returns the number of statements. */
int pg_send_isolating(
    struct pg_connection *c, const struct flush_batch *b, const char *immediate, const char *refusals);
/* Replace the group's rows in table quarantine with @copy, unless that is NULL. Returns the number of
 * statements. */
int pg_send_quarantine(
    struct pg_connection *c, const struct pg_holder *holder, const struct flush_quarantine *copy);
/* Send one statement that confirms the resting groups of @shared. Pass its result, if successful, to
 * pg_read_resting. */
void pg_send_resting(
    struct pg_connection *c, const struct pg_fence *fence, const struct flush_shared *shared);
void pg_read_resting(const PGresult *result, struct flush_shared *shared);

#endif
