/* Which server a connection has reached, and whether the cluster may use that server (proto/servers.h).
 * Threading: the loop's thread. */
#ifndef WB_FLUSH_PG_IDENTIFY_H
#define WB_FLUSH_PG_IDENTIFY_H

#include "flush/pg/pg_connection.h"

/* Send the question on @conn, which is not in pipeline mode yet. Two results follow, and the second one has
 * the answer. False: libpq has an error. */
bool pg_identify_send(PGconn *conn, const struct pg_server_rule *rule);
/* Take one of the results. False: it is an error, and @error is set. */
bool pg_identify_read(const PGresult *result, const struct pg_server_rule *rule, struct flush_server *server,
    bool *read_only, struct flush_error *error);
/* False: @rule refuses the server @id, and @error is set. */
bool pg_identify_admits(const struct pg_server_rule *rule, struct server_id id, struct flush_error *error);

#endif
