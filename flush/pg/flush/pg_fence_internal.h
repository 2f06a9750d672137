/* What pg_fence.c, pg_fence_acquire.c and pg_fence_migrate.c share. */
#ifndef WB_FLUSH_PG_FENCE_INTERNAL_H
#define WB_FLUSH_PG_FENCE_INTERNAL_H

#include "flush/pg/flush/pg_fence.h"

/* Send a statement; @ps may be NULL. */
void pg_fence_send(
    struct pg_fence *f, struct pg_connection *c, enum schema_sql which, const struct pg_params *ps);
void pg_fence_send_text(struct pg_fence *f, struct pg_connection *c, enum schema_sql which, const char *text);
/* Send the step to @version. False if there is none. */
bool pg_fence_send_step(struct pg_fence *f, struct pg_connection *c, int version);

/* Set the error. Returns PG_FENCE_FAILED. */
enum pg_fence_step pg_fence_fail(struct pg_fence *f, enum flush_error_class class, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* The same for a table whose content or definition is not ours. */
enum pg_fence_step pg_fence_fail_damaged(struct pg_fence *f, const char *table);
/* The same for a database without our fence rows. */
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
/* After the SQL error f->error: if an earlier result of the pipeline explains it better, set that error
 * instead and return PG_FENCE_FAILED. Otherwise return PG_FENCE_CONTINUE. */
enum pg_fence_step pg_fence_acquire_explain(struct pg_fence *f);

/* pg_fence_migrate.c: the same for a migration, which begins like an inspection. */
enum pg_fence_step pg_fence_migrate_synced(struct pg_fence *f, struct pg_connection *c);
enum pg_fence_step pg_fence_migrate_explain(struct pg_fence *f);

#endif
