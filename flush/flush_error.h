/* What the flush does about an error of PostgreSQL. Pure. */
#ifndef WB_FLUSH_FLUSH_ERROR_H
#define WB_FLUSH_FLUSH_ERROR_H

#include <stdarg.h>

#include "flush/flush.h"

/* This cache's own codes. The first two are raised by flush_advance (flush/sql/current/fence.sql). */
#define SQLSTATE_FENCED      "WB001"
#define SQLSTATE_PREDECESSOR "WB002"
#define SQLSTATE_HALT        "WB003"
#define SQLSTATE_MAPS        "WB004"
#define SQLSTATE_SWALLOWED   "WB006" /* a trigger has skipped a new row; the row is refused */
#define SQLSTATE_TAKEN       "WB007" /* another application has inserted the key first (CHANGED_NEW) */
/* No server sends these two: see flush_error_other_server. */
#define SQLSTATE_SERVER_LEFT "WB020"
#define SQLSTATE_SERVER_NEW  "WB021"
/* PostgreSQL's lock_not_available and query_canceled: lock_timeout and statement_timeout. */
#define SQLSTATE_LOCKED        "55P03"
#define SQLSTATE_SLOW          "57014"
#define SQLSTATE_NO_CONNECTION "53300" /* too_many_connections */
#define SQLSTATE_RAISED        "P0001" /* raise_exception */

/* How the message of each row begins that a search has refused without a try. */
#define FLUSH_UNTRIED_TEXT "not tried yet"

/* Return the class of @sqlstate (five characters; NULL or "" if the connection itself failed). An unknown
 * code counts as an outage, because trying again loses no data. For statements that may run triggers, see
 * flush_error_is_refusal instead. */
enum flush_error_class flush_error_classify(const char *sqlstate);

/* Whether a write that fails with @sqlstate was refused because of its data. That is so if the class is ROW,
 * and also if the code is unknown, since a trigger may raise any code. */
bool flush_error_is_refusal(const char *sqlstate);

/* Whether @sqlstate is one of this cache's own codes, whose messages never quote a client's values. */
bool flush_error_is_ours(const char *sqlstate);

/* Write a sentence to @out that says why a row was refused, without quoting the row's values. @name, unless
 * empty, names the object that refused the row, and @kind is "constraint" or "column". */
enum { FLUSH_SUMMARY_BYTES = 256 };
void flush_error_summary(
    const char *sqlstate, const char *kind, struct bytes name, char out[FLUSH_SUMMARY_BYTES]);
/* Like flush_error_summary, but take the name from PostgreSQL's @message for a quarantined row. The name is
 * found only in an English message. */
void flush_error_summary_of(const char *sqlstate, const char *message, char out[FLUSH_SUMMARY_BYTES]);

/* Return a pattern for SQL's SIMILAR TO that matches exactly the codes for which flush_error_is_refusal is
 * true. malloc'd for the caller. */
char *flush_error_row_pattern(void);

/* "outage", "transient", "row", "fenced", "predecessor", "halt", "maps". */
const char *flush_error_class_name(enum flush_error_class class);

/* Fill @e. @sqlstate may be NULL. The message becomes one line, without white space at its ends, and is
 * cut at the field's size, but not within a character. */
void flush_error_set(struct flush_error *e, enum flush_error_class class, const char *sqlstate,
    const char *format, ...) __attribute__((format(printf, 4, 5)));

/* Write @cluster_id like a uuid of PostgreSQL: 36 characters and a 0. */
enum { CLUSTER_ID_TEXT_BYTES = 37 };
void cluster_id_text(const uint8_t cluster_id[CLUSTER_ID_BYTES], char out[CLUSTER_ID_TEXT_BYTES]);

/* Say that the server @id is not the current one of @servers. An outage: the current one may answer next. */
void flush_error_other_server(struct flush_error *error, const struct servers *servers, struct server_id id);

#endif
