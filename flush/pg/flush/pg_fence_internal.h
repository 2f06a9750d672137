/* What pg_fence.c and pg_fence_acquire.c share. */
#ifndef WB_FLUSH_PG_FENCE_INTERNAL_H
#define WB_FLUSH_PG_FENCE_INTERNAL_H

#include "flush/pg/flush/pg_fence.h"

/* Send a statement; @ps may be NULL. */
void pg_fence_send(
    struct pg_fence *f, struct pg_connection *c, enum schema_sql which, const struct pg_params *ps);
void pg_fence_send_text(struct pg_fence *f, struct pg_connection *c, enum schema_sql which, const char *text);

/* Set f->error. Returns PG_FENCE_FAILED. */
enum pg_fence_step pg_fence_fail(struct pg_fence *f, enum flush_error_class class, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Fail because the content or the definition of @table is not what this program creates. */
enum pg_fence_step pg_fence_fail_damaged(struct pg_fence *f, const char *table);
/* Fail because the database has no fence rows of this cluster. */
enum pg_fence_step pg_fence_fail_missing(struct pg_fence *f);

/* Check the result of SCHEMA_SELECT_SERVER: only a writable primary may continue. */
enum pg_fence_step pg_fence_check_server(struct pg_fence *f, const PGresult *result, bool *table_exists);
/* Check the schema's version and readable_from, which are the first columns of the first row. */
enum pg_fence_step pg_fence_check_version(struct pg_fence *f, const PGresult *result);
/* Check that the pipeline has ended with a COMMIT. Returns PG_FENCE_DONE or PG_FENCE_FAILED. */
enum pg_fence_step pg_fence_check_commit(struct pg_fence *f);
bool pg_fence_same_cluster(const uint8_t a[CLUSTER_ID_BYTES], const uint8_t b[CLUSTER_ID_BYTES]);

/* pg_fence_acquire.c: what pg_fence_begin and pg_fence_synced do for an acquire. */
void pg_fence_acquire_begin(struct pg_fence *f, struct pg_connection *c);
enum pg_fence_step pg_fence_acquire_synced(struct pg_fence *f, struct pg_connection *c);
/* Call after an SQL error was stored in f->error. If an earlier result of the pipeline shows the real cause,
 * such as a standby or a missing schema, replace the error and return PG_FENCE_FAILED. Otherwise return
 * PG_FENCE_CONTINUE. */
enum pg_fence_step pg_fence_acquire_explain(struct pg_fence *f);

#endif
