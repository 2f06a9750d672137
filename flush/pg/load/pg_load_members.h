/* The parameters and the result of table_read_members_sql: pages of mapped collections. */
#ifndef WB_FLUSH_PG_LOAD_MEMBERS_H
#define WB_FLUSH_PG_LOAD_MEMBERS_H

#include "flush/pg/load/pg_load_request.h"

/* Whether @r continues after a member, which needs another statement than a first page does. */
bool pg_load_members_continues(const struct pg_load_request *r);

/* Queue the preparation or the execution of the statement @name. @fence is the text of SCHEMA_LOAD_FENCE. If
 * @r is unreadable, only the fence row is read, and each page of the answer is empty and has a next one. */
void pg_load_members_prepare(
    const struct pg_load_request *r, struct pg_connection *c, const char *name, const char *fence);
void pg_load_members_send(struct pg_load_request *r, struct pg_connection *c, const char *name);

/* Read the answer, like pg_load_answer_read(). */
bool pg_load_members_read(struct pg_load_answer *a, const struct pg_load_request *r, const PGresult *result);

#endif
