/* What a connection shares with the checks that it runs between its owner's statements. Both pg_*_check_close
 * functions accept NULL, and stop the check's callbacks; the loop frees the check later. */
#ifndef WB_FLUSH_PG_CONNECTION_INTERNAL_H
#define WB_FLUSH_PG_CONNECTION_INTERNAL_H

#include "flush/pg/pg_connection.h"

/* Send a statement and a sync whose results the owner does not see. When both are answered, @cb borrows the
 * statement's result. @cb does not fire if the connection fails or is closed first. */
void pg_connection_ask(struct pg_connection *c, const char *sql, const struct pg_params *params,
    void (*cb)(void *data, const PGresult *result), void *data);
/* The same for the one statement that has been queued since the last sync. */
void pg_connection_sync_to(
    struct pg_connection *c, void (*cb)(void *data, const PGresult *result), void *data);
/* Report @error to the owner from the loop, not inside the owner's call. Only the first error is reported. */
void pg_connection_fail(struct pg_connection *c, const struct flush_error *error);
/* Send the session's settings. Call this once the check has passed; @pooled if it found a pooler. */
void pg_connection_set_up(struct pg_connection *c, bool pooled);

/* Start the check for a pooler (pg_pooler_check.c). It ends with pg_connection_set_up or pg_connection_fail,
 * and may also fail the connection later. @config is borrowed. @dsn names only the address that @c is
 * connected to, and is copied. */
struct pg_pooler_check *pg_pooler_check_start(
    struct pg_connection *c, const struct pg_connection_config *config, const char *dsn);
void pg_pooler_check_close(struct pg_pooler_check *k);

/* Start the checks of config->checks (pg_server_check.c), at once and then periodically. @config is
 * borrowed. */
struct pg_server_check *pg_server_check_start(
    struct pg_connection *c, const struct pg_connection_config *config);
void pg_server_check_close(struct pg_server_check *k);

#endif
