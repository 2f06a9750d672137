/* Read libpq's results: typed columns in binary format, and errors. The readers check that each column exists
 * and has the expected size. */
#ifndef WB_FLUSH_PG_RESULT_H
#define WB_FLUSH_PG_RESULT_H

#include <libpq-fe.h>

#include "flush/flush.h"

/* Set @error from @result, which is PGRES_FATAL_ERROR or otherwise unexpected. @what, if not NULL,
 * precedes the server's message. */
void pg_result_error(const PGresult *result, const char *what, struct flush_error *error);
/* Like pg_result_error, for a statement that may run triggers. A trigger can raise any code, so an unknown
 * SQLSTATE gets the class ROW, unless the error ends the session. */
void pg_result_trigger_error(const PGresult *result, const char *what, struct flush_error *error);
/* Like pg_result_trigger_error, for a statement that writes or commits clients' rows. The message quotes no
 * value, so it is safe for the log and the status. */
void pg_result_write_error(const PGresult *result, const char *what, struct flush_error *error);
/* Like pg_result_trigger_error, for a message that goes into the quarantine and so may quote the refused
 * values. For a row of a @mapped table, details that could show unmapped columns are left out. */
void pg_result_refusal(const PGresult *result, bool mapped, struct flush_error *error);
/* Turn @error, the error of @result, into the refusal of a row if a RAISE or another server has caused it.
 * Returns true if that has changed its class. The error gets SQLSTATE_RAISED, so that nothing later takes it
 * for a lock, a timeout or an outage. An error that a bare RAISE passes on keeps its class.
 *
 * Call this only for statements that write or commit rows: there, this cache's own functions raise nothing
 * but refusals. A trigger of table entry (@mapped is false) may still halt the flush. */
bool pg_result_blame_raise(const PGresult *result, bool mapped, struct flush_error *error);

/* Whether the statement succeeded. */
bool pg_result_ok(const PGresult *result);
/* Whether the statement succeeded with exactly this command tag. */
bool pg_result_tag_is(const PGresult *result, const char *tag);

/* Read a column's value. False if there is no such row or column, or the value is NULL or has another
 * binary size. */
bool pg_result_bool(const PGresult *result, int row, int column, bool *out);
bool pg_result_int4(const PGresult *result, int row, int column, int32_t *out);
bool pg_result_int8(const PGresult *result, int row, int column, int64_t *out);
bool pg_result_uuid(const PGresult *result, int row, int column, uint8_t out[CLUSTER_ID_BYTES]);
/* @out borrows from @result. */
bool pg_result_bytes(const PGresult *result, int row, int column, struct bytes *out);
bool pg_result_is_null(const PGresult *result, int row, int column);

#endif
