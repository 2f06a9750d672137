/* Migrate the schema of a running cluster by the steps in flush/sql/. Each step is one transaction that
 * waits at most SCHEMA_STEP_LOCK_TIMEOUT_MS for a lock; other nodes and operators may migrate at the same
 * time. A run has a connection of its own. The caller retries, and logs failures. A shell. Threading:
 * the loop's thread. */
#ifndef WB_FLUSH_PG_MIGRATOR_H
#define WB_FLUSH_PG_MIGRATOR_H

#include "flush/pg/pg_connection.h"

struct pg_migrator;

struct pg_migrator_config {
    const char *dsn, *schema; /* copied; schema NULL: the default */
    struct pg_site *site;     /* may be NULL; borrowed */
    uint64_t node_id;         /* for application_name */
    struct pg_limits limits;
    const struct servers *servers; /* see struct pg_server_rule */
    const struct logger *logger;   /* may be NULL; borrowed */
};

/* Heap object; NULL if the schema's name is not valid. @done fires at the end of each run, and may start
 * another run or close the migrator. It receives the schema's current @version (0 if that is unknown, or if
 * the database is not this cluster's), and a borrowed @error (NULL on success). */
struct pg_migrator *pg_migrator_create(uv_loop_t *loop, const struct pg_migrator_config *config,
    void (*done)(void *data, int version, const struct flush_error *error), void *data);

/* Bring the schema to at least @version, if the server is a primary with the fence row of @id (copied). One
 * run at a time; `done` fires once, never inside the call. */
void pg_migrator_run(struct pg_migrator *m, const struct flush_identity *id, int version);

/* Free the migrator, then call @cb (may be NULL) from the loop. `done` does not fire any more; a step that
 * was sent may still commit. */
void pg_migrator_close(struct pg_migrator *m, void (*cb)(void *data), void *data);

/* schema_install_sql for the user that @dsn itself names; NULL if it names none. libpq's defaults are not
 * used, because they would be those of the administrator who asks. */
char *pg_migrator_install_sql(const char *dsn, const char *schema);

#endif
